# Security: IT security, encryption, identity, access, attacks, defence, monitoring, emergencies.

cybersecurity:
  bg: киберсигурност, информационна сигурност, cybersecurity, IT сигурност, кибер, кибер сигурност
  cs: kybernetická bezpečnost, kyberbezpečnost, informační bezpečnost, kybernetický, cybersecurity, IT bezpečnost, kyber, bezpečnost, bezpečný
  da: cybersikkerhed, it-sikkerhed, informationssikkerhed, cybersecurity, it-sikkerhedsløsning, computersikkerhed, sikkerhed, ?sikker
  de: Cybersicherheit, IT-Sicherheit, Informationssicherheit, Cybersecurity, Cyber-Sicherheit, IT-Security, Cyberschutz, Sicherheit, sicher
  el: κυβερνοασφάλεια, ασφάλεια πληροφοριών, cybersecurity, κυβερνοασφάλεια εταιρειών, ψηφιακή ασφάλεια, ασφάλεια πληροφορικής
  en: cybersecurity, cyber security, IT security, information security, cyber, infosec, computer security, security, secure
  es: ciberseguridad, seguridad informática, seguridad de la información, seguridad cibernética, ciber seguridad, seguridad digital, seguridad
  et: küberturvalisus, küberturve, infoturve, küberkaitse teenus, cybersecurity, IT-turve, küberkaitse ettevõttele
  fi: kyberturvallisuus, tietoturva, tietoturvallisuus, kyberturva, cybersecurity, IT-turvallisuus, kyberturvallisuuden, turvallisuus, turvallinen
  fr: cybersécurité, sécurité informatique, sécurité de l'information, cyber sécurité, cyber, SSI, sécurité des données informatiques, sécurité, sécurisé
  ga: cibearshlándáil, slándáil faisnéise, cibearshlándála, slándáil ríomhaireachta, cybersecurity, slándáil TF
  hr: kibersigurnost, kibernetička sigurnost, informacijska sigurnost, kibernetički, cybersecurity, IT sigurnost, cyber sigurnost
  hu: kiberbiztonság, információbiztonság, informatikai biztonság, IT-biztonság, kibervédelmi megoldás, cybersecurity, biztonság, biztonságos
  it: cibersicurezza, sicurezza informatica, cybersicurezza, sicurezza delle informazioni, cyber security, cybersecurity, sicurezza cibernetica, sicurezza, sicuro
  lt: kibernetinis saugumas, informacijos saugumas, kibernetinė sauga, IT saugumas, kibersauga, cybersecurity
  lv: kiberdrošība, informācijas drošība, IT drošība, cybersecurity, datordrošība
  mt: ċibersigurtà, sigurtà tal-informazzjoni, cybersecurity, cyber security, sigurtà ċibernetika, sigurtà tal-IT
  nl: cyberbeveiliging, cyberveiligheid, informatiebeveiliging, IT-beveiliging, cybersecurity, cyber security, IT-security, veilig, veiligheid
  pl: cyberbezpieczeństwo, bezpieczeństwo informacji, bezpieczeństwo IT, cybersecurity, cyberochrona, zabezpieczenie IT, bezpieczeństwo w sieci, bezpieczeństwo, bezpieczny
  pt: cibersegurança, segurança informática, segurança da informação, segurança digital, ciber segurança, cybersecurity, segurança cibernética, segurança
  ro: securitate cibernetică, securitate informatică, securitatea informațiilor, cybersecurity, cyber security, securitate IT, cibernetic, securitate, securizat
  sk: kybernetická bezpečnosť, informačná bezpečnosť, kybernetický, cybersecurity, IT bezpečnosť, kyberbezpečnosť
  sl: kibernetska varnost, informacijska varnost, kibernetski, cybersecurity, IT varnost, kibervarnost
  sv: cybersäkerhet, it-säkerhet, informationssäkerhet, cybersecurity, cyberskydd, it-säkerhetslösning, datorsäkerhet, säkerhet, säker
  see: data security, network security, cyberattack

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

encryption:
  bg: криптиране, шифроване, криптография, шифър, криптирам, шифровам, криптографски
  cs: šifrování, kryptografie, šifrovaný, šifrovat, šifra, zašifrovat, kryptografický
  da: kryptering, krypteret, kryptografi, krypterede data, krypteringsprogram
  de: Verschlüsselung, verschlüsselt, Kryptographie, Kryptografie, verschlüsseln, Verschlüsselungssoftware
  el: κρυπτογράφηση, κρυπτογραφία, κρυπτογραφημένος
  en: encryption, encrypted, cryptography, ?cipher
  es: cifrado, encriptación, criptografía, encriptar, criptográfico
  et: krüpteerimine, krüptimine, krüptograafia, krüpteerima, krüpteeritud, krüpteerimise, krüptimise
  fi: salaus, salattu, kryptografia, salata, salakirjoitus, kryptaus, salausohjelma
  fr: chiffrement, cryptage, chiffré, cryptographie, crypter
  ga: criptiú, cripteagrafaíocht, criptithe, cripteagrafaíochta
  hr: enkripcija, šifriranje, kriptografija, šifrirati, enkriptirati, šifra, kriptiranje
  hu: titkosítás, kriptográfia, titkosított, titkosítani, titkosító, titkosító program, kriptográfiai
  it: crittografia, cifratura, cifrato, crittografia dati, criptare, criptato
  lt: šifravimas, kriptografija, užšifruoti, šifruotas
  lv: šifrēšana, kriptogrāfija, šifrēt
  mt: kriptaġġ, kriptografija, encryption, kriptat
  nl: versleuteling, encryptie, versleuteld, cryptografie, encrypten
  pl: szyfrowanie, kryptografia, szyfrowany, szyfrować, zaszyfrować, kryptograficzny, szyfr
  pt: cifragem, encriptação, criptografia, criptografado, encriptar, cifrar
  ro: criptare, criptografie, criptat, criptare date, cifrare
  sk: šifrovanie, kryptografia, šifrovaný, šifrovať, šifra, zašifrovať, kryptografický
  sl: šifriranje, kriptografija, šifrirati, enkripcija, šifra, kriptiranje, šifriran
  sv: kryptering, krypterad, kryptografi, krypteringsprogram
  see: data security, key management, end-to-end encryption

end-to-end encryption:
  bg: криптиране от край до край, end-to-end, E2EE
  cs: koncové šifrování, šifrování mezi koncovými body, end-to-end, E2EE
  da: end-to-end-kryptering
  de: Ende-zu-Ende-Verschlüsselung
  el: διατερματική κρυπτογράφηση
  en: end-to-end encryption, E2EE, zero-knowledge encryption
  es: cifrado de extremo a extremo
  et: otspunktkrüpteerimine, läbivkrüpteerimine, otspunktkrüpteerimise, läbivkrüpteerimise
  fi: päästä päähän -salaus
  fr: chiffrement de bout en bout
  ga: criptiú ó cheann ceann, criptiú ceann go ceann
  hr: šifriranje s kraja na kraj, end-to-end, E2EE
  hu: végpontok közötti titkosítás
  it: crittografia end-to-end, cifratura da punto a punto
  lt: ištisinis šifravimas
  lv: pilnīga šifrēšana, šifrēšana no gala līdz galam
  mt: kriptaġġ minn tarf sa tarf
  nl: eind-tot-eindversleuteling, end-to-end-encryptie, end-to-end versleuteld
  pl: szyfrowanie end-to-end, szyfrowanie od końca do końca, E2EE
  pt: encriptação de ponta a ponta, criptografia de ponta a ponta
  ro: criptare de la un capăt la altul, criptare end-to-end
  sk: šifrovanie medzi koncovými bodmi, end-to-end šifrovanie, end-to-end, E2EE
  sl: šifriranje od konca do konca, end-to-end, E2EE
  sv: totalsträckskryptering, end-to-end-kryptering, end-to-end krypterad
  see: encryption, secure messaging

key management:
  bg: управление на ключове, ключ за криптиране
  cs: správa klíčů, správa šifrovacích klíčů, šifrovací klíč, KMS
  da: nøglehåndtering, krypteringsnøgle, nøglestyring, KMS, Vault
  de: Schlüsselverwaltung, Schlüsselmanagement, KMS, Geheimnisverwaltung, Vault, Schlüssel verwalten
  el: διαχείριση κλειδιών
  en: key management, KMS, encryption key, secrets management
  es: gestión de claves, clave de cifrado, gestión de secretos
  et: võtmehaldus, krüptovõti, krüptovõtme
  fi: avaintenhallinta, salausavain, avainten hallinta, KMS, Vault, salausavaimen
  fr: gestion des clés, clé de chiffrement, gestion des secrets
  ga: bainistíocht eochracha
  hr: upravljanje ključevima, ključ za šifriranje, KMS
  hu: kulcskezelés, titkosítási kulcs, kulcsok kezelése, KMS, Vault
  it: gestione delle chiavi, chiave di cifratura
  lt: raktų valdymas, šifravimo raktas
  lv: atslēgu pārvaldība, šifrēšanas atslēga
  mt: ġestjoni taċ-ċwievet
  nl: sleutelbeheer, encryptiesleutel, sleutels beheren, KMS, Vault
  pl: zarządzanie kluczami, klucz szyfrowania, klucze szyfrujące, KMS
  pt: gestão de chaves, gerenciamento de chaves
  ro: gestionarea cheilor, cheie de criptare
  sk: správa kľúčov, šifrovací kľúč, KMS
  sl: upravljanje ključev, šifrirni ključ, KMS
  sv: nyckelhantering, krypteringsnyckel, hantera nycklar, KMS, Vault, krypteringsnycklar
  see: encryption, hardware security module

hardware security module:
  bg: хардуерен модул за сигурност, HSM
  cs: hardwarový bezpečnostní modul, HSM
  da: hardwaresikkerhedsmodul, HSM
  de: Hardware-Sicherheitsmodul, HSM
  el: μονάδα ασφάλειας υλικού, HSM
  en: hardware security module, HSM, TPM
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
  see: key management, encryption

post-quantum cryptography:
  bg: постквантова криптография, квантова криптография
  cs: postkvantová kryptografie, kvantová kryptografie
  da: postkvantekryptografi, kvantesikker kryptering
  de: Post-Quanten-Kryptographie, quantensichere Verschlüsselung, Quantenkryptographie
  el: μετακβαντική κρυπτογραφία, κβαντική κρυπτογραφία
  en: post-quantum cryptography, quantum-safe encryption, quantum cryptography, quantum key distribution
  es: criptografía poscuántica, criptografía cuántica
  et: kvantkindel krüptograafia, postkvantkrüptograafia
  fi: kvanttiturvallinen salaus, kvanttisalaus, kvanttisalauksen
  fr: cryptographie post-quantique, cryptographie quantique
  ga: cripteagrafaíocht iarchandamach
  hr: postkvantna kriptografija, kvantna kriptografija
  hu: posztkvantum-kriptográfia, kvantumkriptográfia, posztkvantum-kriptográfiai, kvantumkriptográfiai
  it: crittografia post-quantistica, crittografia quantistica
  lt: postkvantinė kriptografija, kvantinė kriptografija
  lv: postkvantu kriptogrāfija, kvantu kriptogrāfija
  mt: kriptografija postkwantistika
  nl: postkwantumcryptografie, kwantumveilige versleuteling
  pl: kryptografia postkwantowa, kryptografia kwantowa
  pt: criptografia pós-quântica, criptografia quântica
  ro: criptografie postcuantică, criptografie cuantică
  sk: postkvantová kryptografia, kvantová kryptografia
  sl: postkvantna kriptografija, kvantna kriptografija
  sv: postkvantkryptografi, kvantsäker kryptering
  see: encryption

electronic signature:
  bg: електронен подпис, цифров подпис, КЕП, подпис, е-подпис, подписвам, квалифициран подпис
  cs: elektronický podpis, digitální podpis, podpis, podepsat, e-podpis, kvalifikovaný podpis, elektronicky podepsat
  da: elektronisk signatur, digital signatur, elektronisk underskrift, underskrift, underskrive, digital underskrift, skrive under
  de: elektronische Signatur, digitale Signatur, Unterschrift, QES, digital unterschreiben, E-Signatur, unterschreiben
  el: ηλεκτρονική υπογραφή, ψηφιακή υπογραφή, υπογραφή εγγράφων, εγκεκριμένη υπογραφή
  en: electronic signature, digital signature, e-signature, qualified signature, ?signature, sign documents, sign online
  es: firma electrónica, firma digital, ?firma, firmar documentos, firma online, AutoFirma, portafirmas
  et: digiallkiri, e-allkiri, elektrooniline allkiri, digiallkirjastamine, DigiDoc, allkirjastamine, digiallkirjad
  fi: sähköinen allekirjoitus, digitaalinen allekirjoitus, allekirjoitus, allekirjoittaa, sähköallekirjoitus, e-allekirjoitus, allekirjoituksen
  fr: signature électronique, signature numérique, signature, signer en ligne, e-signature, signer un document, parapheur électronique
  ga: síniú leictreonach, síniú digiteach, ríomhshíniú, ríomhshínithe, sínigh doiciméad
  hr: elektronički potpis, digitalni potpis, potpis, potpisati, e-potpis, digitalno potpisivanje, kvalificirani potpis
  hu: elektronikus aláírás, digitális aláírás, aláírás, aláírni, e-aláírás, digitálisan aláírni, e-szignó
  it: firma elettronica, firma digitale, ?firma, firmare online, firma remota, firmare documenti
  lt: elektroninis parašas, e. parašas, skaitmeninis parašas, el. parašas, pasirašyti elektroniniu būdu
  lv: elektroniskais paraksts, e-paraksts, digitālais paraksts, eParaksts, parakstīt elektroniski
  mt: firma elettronika, firma diġitali, firma elettronika kwalifikata, iffirma dokumenti, e-signature
  nl: elektronische handtekening, digitale handtekening, handtekening, digitaal ondertekenen, ondertekenen, e-signature
  pl: podpis elektroniczny, podpis cyfrowy, podpis kwalifikowany, podpis, e-podpis, podpisać dokument online, podpisywanie
  pt: assinatura eletrónica, assinatura digital, assinatura eletrônica, assinar documento, assinar online, assinar digitalmente, ?assinatura
  ro: semnătură electronică, semnătură digitală, ?semnătură, semnez electronic, semnare documente, semnătură calificată
  sk: elektronický podpis, digitálny podpis, KEP, podpis, podpísať, e-podpis, kvalifikovaný podpis
  sl: elektronski podpis, e-podpis, digitalni podpis, podpis, podpisati, digitalno podpisovanje, podpis dokumenta
  sv: elektronisk underskrift, elektronisk signatur, e-underskrift, digital signatur, signera, underskrift, e-signering
  see: trust service, digital certificate, electronic seal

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
  pl: pieczęć elektroniczna, e-pieczęć, pieczęć
  pt: selo eletrónico
  ro: sigiliu electronic
  sk: elektronická pečať, e-pečať
  sl: elektronski žig, e-žig
  sv: elektronisk stämpel
  see: electronic signature, trust service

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

digital certificate:
  bg: цифров сертификат, удостоверение за електронен подпис, PKI, SSL сертификат, квалифицирано удостоверение, B-Trust
  cs: digitální certifikát, infrastruktura veřejných klíčů, PKI, SSL certifikát, certifikát pro podpis, kvalifikovaný certifikát
  da: digitalt certifikat, PKI, SSL-certifikat, SSL, TLS-certifikat, Let's Encrypt
  de: digitales Zertifikat, TLS-Zertifikat, Zertifizierungsstelle, PKI, SSL-Zertifikat, SSL, Let's Encrypt
  el: ψηφιακό πιστοποιητικό, υποδομή δημόσιου κλειδιού, PKI
  en: digital certificate, TLS certificate, certificate authority, PKI, SSL certificate, certificate issuer
  es: certificado digital, certificado electrónico, infraestructura de clave pública, PKI, certificado SSL, FNMT, certificado FNMT
  et: digitaalne sertifikaat, avaliku võtme taristu, PKI
  fi: digitaalinen varmenne, varmenne, PKI, SSL-sertifikaatti, SSL, TLS-varmenne, Let's Encrypt
  fr: certificat numérique, certificat électronique, infrastructure à clés publiques, PKI, certificats SSL, Let's Encrypt
  ga: teastas digiteach, bonneagar eochracha poiblí, PKI
  hr: digitalni certifikat, elektronički certifikat, PKI, SSL certifikat, FINA certifikat, kvalificirani certifikat
  hu: digitális tanúsítvány, nyilvános kulcsú infrastruktúra, PKI, SSL-tanúsítvány, SSL, TLS-tanúsítvány, Let's Encrypt
  it: certificato digitale, infrastruttura a chiave pubblica, PKI, certificato SSL
  lt: skaitmeninis sertifikatas, viešojo rakto infrastruktūra, PKI, SSL sertifikatas
  lv: digitālais sertifikāts, publiskās atslēgas infrastruktūra, PKI
  mt: ċertifikat diġitali, PKI
  nl: digitaal certificaat, TLS-certificaat, PKI, SSL-certificaat, SSL, Let's Encrypt
  pl: certyfikat cyfrowy, certyfikat kwalifikowany, infrastruktura klucza publicznego, PKI, certyfikat SSL
  pt: certificado digital, infraestrutura de chaves públicas, PKI, certificados digitais, certificado SSL
  ro: certificat digital, infrastructură de chei publice, PKI, certificat SSL
  sk: digitálny certifikát, infraštruktúra verejných kľúčov, PKI, SSL certifikát, kvalifikovaný certifikát, certifikát pre podpis
  sl: digitalno potrdilo, infrastruktura javnih ključev, PKI, certifikat SSL, SIGENCA, kvalificirano potrdilo, spletno potrdilo
  sv: digitalt certifikat, certifikatutfärdare, PKI, SSL-certifikat, SSL, TLS-certifikat, Let's Encrypt
  see: electronic signature, secure connection, trust service

secure connection:
  bg: защитена връзка, TLS, HTTPS, SSL, криптирана връзка
  cs: zabezpečené připojení, šifrované spojení, TLS, HTTPS, SSL, šifrované připojení
  da: sikker forbindelse, TLS, HTTPS
  de: sichere Verbindung, verschlüsselte Verbindung, TLS, HTTPS, SSL-Verbindung
  el: ασφαλής σύνδεση, TLS, HTTPS, πιστοποιητικό SSL, SSL
  en: secure connection, TLS, SSL, HTTPS
  es: conexión segura, TLS, SSL, HTTPS
  et: turvaline ühendus, TLS, HTTPS, SSL
  fi: suojattu yhteys, salattu yhteys, TLS, HTTPS
  fr: connexion sécurisée, TLS, SSL, HTTPS
  ga: nasc slán, TLS, HTTPS
  hr: sigurna veza, TLS, HTTPS, SSL, šifrirana veza
  hu: biztonságos kapcsolat, TLS, HTTPS
  it: connessione sicura, TLS, SSL, HTTPS
  lt: saugus ryšys, TLS, HTTPS, SSL
  lv: drošs savienojums, TLS, HTTPS, SSL
  mt: konnessjoni sigura, TLS, HTTPS, SSL
  nl: beveiligde verbinding, TLS, HTTPS
  pl: bezpieczne połączenie, TLS, SSL, HTTPS, połączenie szyfrowane
  pt: ligação segura, conexão segura, TLS, HTTPS
  ro: conexiune securizată, TLS, HTTPS
  sk: zabezpečené pripojenie, TLS, HTTPS, SSL, šifrované pripojenie
  sl: varna povezava, TLS, HTTPS, SSL, šifrirana povezava
  sv: säker anslutning, krypterad anslutning, TLS, HTTPS
  see: encryption, digital certificate

password:
  bg: парола, управление на пароли, забравена парола, password
  cs: heslo, správce hesel, hesel, zapomenuté heslo, zapomenutých hesel
  da: adgangskode, kodeord, password, kodeordsmanager, glemt kodeord, pinkode, PIN
  de: Passwort, Kennwort, Passwortmanager, Passwort vergessen, PIN
  el: κωδικός πρόσβασης, διαχείριση κωδικών, password, συνθηματικό, διαχειριστής κωδικών
  en: password, password manager, passphrase, passkey, forgot password
  es: contraseña, gestor de contraseñas, ?clave, clave de acceso, olvidé la contraseña, password
  et: parool, salasõna, paroolihaldur, paroolid
  fi: salasana, salasanojen hallinta, salasanat, unohtunut salasana, PIN-koodi
  fr: mot de passe, gestionnaire de mots de passe, mdp, mot de passe oublié
  ga: pasfhocal, focal faire, pasfhocail, password
  hr: lozinka, zaporka, upravitelj lozinki, šifra za prijavu, zaboravljena lozinka, password
  hu: jelszó, jelszókezelő, jelszavak, elfelejtett jelszó, PIN-kód
  it: password, parola d'ordine, gestore di password, passwords, password dimenticata, password manager
  lt: slaptažodis, slaptažodžių tvarkytuvė, slaptažodžiai
  lv: parole, paroļu pārvaldnieks
  mt: password, kelma sigrieta, passwords
  nl: wachtwoord, wachtwoordbeheerder, paswoord, pincode, wachtwoordkluis, wachtwoord vergeten
  pl: hasło, menedżer haseł, haseł, zapomniane hasło, manager haseł
  pt: palavra passe, senha, gestor de palavras-passe, password, passwords, esqueci a senha
  ro: parolă, manager de parole, am uitat parola, resetare parolă
  sk: heslo, správca hesiel, zabudnuté heslo, hesiel, zabudnutých hesiel
  sl: geslo, upravitelj gesel, pozabljeno geslo, gesel
  sv: lösenord, lösenordshanterare, pinkod, glömt lösenord, kodord, PIN
  see: authentication, two-factor authentication

authentication:
  bg: удостоверяване, автентикация, оторизация, аутентикация
  cs: ověření totožnosti, autentizace, ověřování, autentifikace, ověřit, autorizace
  da: autentificering, godkendelse af bruger, autentifikation, godkende bruger, verificering
  de: Authentifizierung, Authentisierung, authentifizieren, Anmeldeverfahren
  el: επαλήθευση ταυτότητας, αυθεντικοποίηση, έλεγχος ταυτότητας, ταυτοποίηση
  en: authentication, authenticate, authentification
  es: autenticación, autenticar, autentificación, OAuth
  et: autentimine, autentima, isiku tuvastamine, autentimise, isiku tuvastamise
  fi: todennus, todentaminen, tunnistautuminen, tunnistautua, autentikointi, todentaa, todennuksen
  fr: authentification, s'authentifier, OAuth
  ga: fíordheimhniú, fíordheimhnithe
  hr: autentifikacija, provjera autentičnosti, autorizacija, autentikacija
  hu: hitelesítés, felhasználóhitelesítés, azonosítás, autentikáció
  it: autenticazione, autenticarsi, OAuth
  lt: autentifikavimas, tapatumo nustatymas, autentifikacija, autentikavimas
  lv: autentifikācija, autentificēšana, autentificēties
  mt: awtentikazzjoni, authentication
  nl: authenticatie, authenticeren, verificatie
  pl: uwierzytelnianie, uwierzytelnienie, uwierzytelniać, autoryzacja, autentykacja, autentykacja użytkownika
  pt: autenticação, autenticar, OAuth
  ro: autentificare, autentific, autentificări, OAuth
  sk: autentifikácia, autentizácia, overenie totožnosti, overiť, autorizácia, autentifikácií, autorizácií
  sl: avtentikacija, overjanje pristnosti, avtorizacija, preverjanje pristnosti
  sv: autentisering, autentisera, verifiering
  see: two-factor authentication, single sign-on, identity management

two-factor authentication:
  bg: двуфакторно удостоверяване, многофакторно удостоверяване, 2FA, MFA, двустепенна проверка, двуфакторна автентикация
  cs: dvoufázové ověření, dvoufaktorové ověření, vícefaktorové ověření, 2FA, MFA, dvoufázové přihlášení, druhý faktor
  da: tofaktorgodkendelse, multifaktorgodkendelse, 2FA, MFA, totrinsbekræftelse, to-faktor, tofaktor
  de: Zwei-Faktor-Authentifizierung, Mehr-Faktor-Authentifizierung, 2FA, MFA, Zwei-Faktor, Zweifaktor-Authentifizierung, TAN
  el: έλεγχος ταυτότητας δύο παραγόντων, πολυπαραγοντικός έλεγχος ταυτότητας, 2FA, MFA, ταυτοποίηση δύο παραγόντων, OTP
  en: two-factor authentication, multi-factor authentication, 2FA, MFA, two-step verification, 2-factor, OTP
  es: autenticación de dos factores, doble factor, autenticación multifactor, 2FA, MFA, verificación en dos pasos, doble autenticación
  et: kaheastmeline autentimine, mitmikautentimine, 2FA, kaheastmeline, MFA, mitmikautentimise, kaheastmelise
  fi: kaksivaiheinen tunnistautuminen, monivaiheinen tunnistautuminen, kaksivaiheinen todennus, 2FA, MFA, kaksivaiheinen, monivaiheinen todennus
  fr: authentification à deux facteurs, double authentification, authentification multifacteur, 2FA, MFA, double facteur, A2F
  ga: fíordheimhniú dhá fhachtóir, fíordheimhniú ilfhachtóirí, 2FA, MFA
  hr: dvofaktorska autentifikacija, višefaktorska autentifikacija, 2FA, MFA, dvostruka provjera
  hu: kétfaktoros hitelesítés, többtényezős hitelesítés, kétlépcsős azonosítás, 2FA, MFA, kétlépcsős
  it: autenticazione a due fattori, autenticazione a più fattori, 2FA, MFA, doppia autenticazione, OTP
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
  see: authentication, security token

security token:
  bg: хардуерен ключ за сигурност, смарт карта, токен, YubiKey
  cs: bezpečnostní token, čipová karta, token, YubiKey
  da: sikkerhedsnøgle, kodeviser, chipkort, YubiKey, token, passkey, nøglekort
  de: Sicherheitsschlüssel, Chipkarte, Smartcard, YubiKey, Token, Passkey
  el: κλειδί ασφαλείας, έξυπνη κάρτα
  en: security token, security key, smart card, FIDO, tokens, YubiKey
  es: llave de seguridad, tarjeta inteligente, ?token, YubiKey
  et: turvavõti, kiipkaart, turvavõtme, kiipkaardi
  fi: suojausavain, toimikortti, älykortti, YubiKey, token, passkey, tunnuslukulaite
  fr: clé de sécurité, carte à puce, YubiKey
  ga: eochair slándála, cárta cliste
  hr: sigurnosni ključ, pametna kartica, token, YubiKey
  hu: biztonsági kulcs, chipkártya, intelligens kártya, YubiKey, token, passkey
  it: chiave di sicurezza, smart card, token di sicurezza, smartcard, ?token, YubiKey
  lt: saugos raktas, lustinė kortelė
  lv: drošības atslēga, viedkarte, viedkaršu
  mt: ċavetta tas-sigurtà, smart card
  nl: beveiligingssleutel, smartcard, chipkaart, YubiKey, token, passkey
  pl: klucz bezpieczeństwa, karta elektroniczna, karta chipowa, token, YubiKey, karta inteligentna
  pt: chave de segurança, cartão inteligente, ?token, cartões inteligentes, YubiKey
  ro: cheie de securitate, card inteligent, ?token, carduri inteligente, YubiKey
  sk: bezpečnostný kľúč, čipová karta, token, YubiKey
  sl: varnostni ključ, pametna kartica, žeton, YubiKey
  sv: säkerhetsnyckel, smartkort, säkerhetsdosa, YubiKey, bankdosa, token, passkey
  see: two-factor authentication, identity card

single sign-on:
  bg: единен вход, еднократен вход, SSO
  cs: jednotné přihlášení, jednotné přihlašování, SSO
  da: single sign-on, fælles login, SSO
  de: Single Sign-On, Einmalanmeldung, SSO
  el: ενιαία σύνδεση, SSO, single sign-on
  en: single sign-on, SSO, OpenID Connect, SAML
  es: inicio de sesión único, SSO, single sign-on, SAML
  et: ühekordne sisselogimine, ühtne sisselogimine, SSO
  fi: kertakirjautuminen, SSO, kertakirjautumisen
  fr: authentification unique, connexion unique, SSO, SAML, Keycloak
  ga: síniú isteach aonair, SSO
  hr: jedinstvena prijava, SSO
  hu: egyszeri bejelentkezés, SSO
  it: accesso unico, autenticazione unica, SSO, single sign-on, SAML
  lt: vienkartinis prisijungimas, vieningas prisijungimas, SSO
  lv: vienotā pieteikšanās, vienreizējā pierakstīšanās, SSO
  mt: dħul uniku, SSO
  nl: single sign-on, eenmalige aanmelding, SSO
  pl: jednokrotne logowanie, logowanie jednokrotne, SSO
  pt: início de sessão único, login único, SSO, single sign-on, SAML
  ro: autentificare unică, conectare unică, SSO, single sign-on, SAML
  sk: jednotné prihlásenie, SSO
  sl: enotna prijava, SSO
  sv: enkel inloggning, samlad inloggning, SSO
  see: authentication, identity management, login

login:
  bg: вход в системата, потребителски профил, влизане, логин, влизам, вход с парола
  cs: přihlášení, uživatelský účet, login, přihlásit, přihlašování, účet uživatele
  da: login, log ind, brugerkonto, logge på, brugernavn
  de: Anmeldung, Login, Benutzerkonto, Einloggen, Log-in, Account, Konto anmelden
  el: είσοδος χρήστη, σύνδεση χρήστη, λογαριασμός χρήστη, login, σύνδεση λογαριασμού, είσοδος με taxisnet
  en: login, sign in, user account, log in, logon, username, ?account
  es: inicio de sesión, cuenta de usuario, iniciar sesión, login, acceso usuario, nombre de usuario, usuario y contraseña
  et: sisselogimine, kasutajakonto, login, logimine sisse, logi sisse, kasutajatunnus, sisselogimise
  fi: kirjautuminen, käyttäjätili, kirjaudu, kirjautua, login, käyttäjätunnus, sisäänkirjautuminen
  fr: connexion utilisateur, compte utilisateur, ?identifiant, se connecter, connexion au compte
  ga: logáil isteach, cuntas úsáideora, sínigh isteach, login
  hr: prijava u sustav, korisnički račun, login, prijava na račun
  hu: bejelentkezés, felhasználói fiók, belépés, belépni, bejelentkezni, login
  it: accesso utente, account utente, login, ?accedi, ?account, nome utente, ?accesso
  lt: prisijungimas, naudotojo paskyra, prisijungti, login, paskyra
  lv: pieteikšanās, lietotāja konts, ielogoties, pieslēgties, login, pierakstīšanās kontā
  mt: login, kont tal-utent, kont
  nl: inloggen, aanmelden, gebruikersaccount, log in, account, itsme inloggen
  pl: logowanie, konto użytkownika, zalogować się, logować się, login
  pt: iniciar sessão, conta de utilizador, login, entrar na conta, ?utilizador, nome de utilizador, início de sessão
  ro: conectare utilizator, cont de utilizator, login, logare, ?cont, ?conectare, intră în cont
  sk: prihlásenie, používateľský účet, prihlásiť, prihlasovanie, login
  sl: prijava v sistem, uporabniški račun, login, prijaviti v račun, prijava v račun
  sv: inloggning, användarkonto, logga in, login
  see: authentication, password

identity management:
  bg: управление на самоличността, управление на достъпа, IAM, управление на потребители
  cs: správa identit, řízení identit, IAM, správa uživatelů, správa účtů
  da: identitetsstyring, brugerstyring, IAM, Keycloak, identity management, brugeradministration
  de: Identitätsmanagement, Identitätsverwaltung, Benutzerverwaltung, IAM, Keycloak, Nutzerverwaltung
  el: διαχείριση ταυτοτήτων, διαχείριση χρηστών
  en: identity management, identity and access management, IAM, user management
  es: gestión de identidades, gestión de usuarios, IAM
  et: identiteedihaldus, kasutajahaldus
  fi: identiteetinhallinta, käyttäjähallinta, IAM, Keycloak, identity management, käyttäjien hallinta
  fr: gestion des identités, gestion des utilisateurs, IAM, gestion des accès, gestion identités accès
  ga: bainistíocht aitheantais
  hr: upravljanje identitetima, upravljanje korisnicima, IAM, upravljanje računima
  hu: személyazonosság-kezelés, jogosultságkezelés, felhasználókezelés, Keycloak, identity management
  it: gestione delle identità, gestione utenti, IAM, identity management
  lt: tapatybės valdymas, tapatybių valdymas, naudotojų valdymas
  lv: identitātes pārvaldība, lietotāju pārvaldība
  mt: ġestjoni tal-identità
  nl: identiteitsbeheer, gebruikersbeheer, IAM, Keycloak, accounts beheren, identity management
  pl: zarządzanie tożsamością, zarządzanie użytkownikami, IAM, zarządzanie dostępem, zarządzanie kontami
  pt: gestão de identidades, gestão de identidade, IAM, gestão de acessos, gerenciamento de identidades
  ro: gestionarea identităților, managementul identității
  sk: správa identít, správa používateľov, IAM, správa účtov
  sl: upravljanje identitet, upravljanje uporabnikov, IAM, upravljanje računov
  sv: identitetshantering, användarhantering, IAM, Keycloak, hantera användare, identity management
  see: access control, directory service, single sign-on

directory service:
  bg: директорийна услуга, LDAP, Active Directory
  cs: adresářová služba, LDAP, Active Directory, adresářových služeb
  da: katalogtjeneste, LDAP, Active Directory
  de: Verzeichnisdienst, LDAP, Active Directory, AD
  el: υπηρεσία καταλόγου, LDAP, Active Directory
  en: directory service, LDAP, Active Directory, user directory
  es: servicio de directorio, LDAP, Active Directory
  et: kataloogiteenus, LDAP, Active Directory, kataloogiteenused
  fi: hakemistopalvelu, LDAP, Active Directory
  fr: service d'annuaire, LDAP, Active Directory
  ga: seirbhís eolaire, LDAP, Active Directory
  hr: imenički servis, LDAP, Active Directory
  hu: címtárszolgáltatás, LDAP, Active Directory
  it: servizio di directory, LDAP, Active Directory
  lt: katalogo tarnyba, LDAP, Active Directory
  lv: direktoriju pakalpojums, LDAP, Active Directory
  mt: servizz tad-direttorju, LDAP, Active Directory
  nl: directoryservice, LDAP, Active Directory
  pl: usługa katalogowa, LDAP, Active Directory
  pt: serviço de diretório, LDAP, Active Directory
  ro: serviciu de directoare, LDAP, Active Directory
  sk: adresárová služba, LDAP, Active Directory, adresárových služieb
  sl: imeniška storitev, LDAP, Active Directory, imeniške storitve
  sv: katalogtjänst, LDAP, Active Directory
  see: identity management

digital identity:
  bg: цифрова самоличност, електронна идентификация, eID, е-лична карта, електронна самоличност, ПИК
  cs: digitální identita, elektronická identita, elektronická identifikace, bankovní identita, BankID, eObčanka, eID
  da: digital identitet, elektronisk identifikation, MitID, NemID, eID, digitalt id
  de: digitale Identität, elektronische Identität, elektronische Identifizierung, eID, elektronischer Ausweis, ID Austria, BundID
  el: ψηφιακή ταυτότητα, ηλεκτρονική ταυτοποίηση, eID
  en: digital identity, electronic identification, eID, electronic ID, digital ID, e-ID
  es: identidad digital, identificación electrónica, Cl@ve, Cl@ve PIN, identidad electrónica, Clave PIN
  et: digitaalne identiteet, e-identimine, mobiil-ID, eID, Smart-ID, ID-kaardi tarkvara, e-identiteet
  fi: digitaalinen identiteetti, sähköinen tunnistaminen, vahva tunnistautuminen, mobiilivarmenne, pankkitunnukset, sähköinen henkilöllisyys, mobiilivarmenteen
  fr: identité numérique, identification électronique, FranceConnect, France Identité, France Connect, identité en ligne, eID
  ga: aitheantas digiteach, ríomhaitheantas, MyGovID cuntas, ríomhaitheantais
  hr: digitalni identitet, elektronička identifikacija, eID, e-osobna, NIAS
  hu: digitális személyazonosság, elektronikus azonosítás, Ügyfélkapu, DÁP, eSzemélyi, e-személyi
  it: identità digitale, identificazione elettronica, SPID, identità SPID, CIE ID, accesso SPID, eID
  lt: skaitmeninė tapatybė, elektroninė atpažintis, Smart-ID, Mobile-ID, elektroninė tapatybė, mobilus parašas
  lv: digitālā identitāte, elektroniskā identifikācija, eID, Smart-ID
  mt: identità diġitali, identifikazzjoni elettronika, e-ID, eID
  nl: digitale identiteit, elektronische identificatie, DigiD, eHerkenning, digitaal ID
  pl: tożsamość cyfrowa, identyfikacja elektroniczna, profil zaufany, e-dowód, eID, mojeID, węzeł krajowy
  pt: identidade digital, identificação eletrónica, Chave Móvel Digital, CMD, autenticação.gov, id.gov, cartão de cidadão digital
  ro: identitate digitală, identificare electronică, ROeID, identitate electronică, eID
  sk: digitálna identita, elektronická identifikácia, eID, elektronický občiansky
  sl: digitalna identiteta, elektronska identifikacija, SI-PASS, eID, e-osebna, smsPASS
  sv: digital identitet, e-legitimation, BankID, Freja, e-leg, elektronisk identifiering
  see: identity management, digital wallet, identity card

digital wallet:
  bg: цифров портфейл, портфейл за цифрова самоличност, EUDI, портфейл в телефона
  cs: digitální peněženka, peněženka digitální identity, eDoklady, EUDI, digitálních peněženek
  da: digital tegnebog, identitetstegnebog, wallet, ID-tegnebog
  de: digitale Brieftasche, EUDI-Wallet, Identitäts-Wallet, Wallet
  el: ψηφιακό πορτοφόλι, πορτοφόλι ψηφιακής ταυτότητας, Gov.gr Wallet, wallet, πορτοφόλι κινητού
  en: digital wallet, identity wallet, EUDI wallet, e-wallet, ?wallet, EU wallet
  es: cartera digital, cartera de identidad digital, monedero digital, wallet, billetera digital, EUDI Wallet
  et: digikukkur, identiteedikukkur, rahakott telefonis, digirahakott
  fi: digitaalinen lompakko, digilompakko, identiteettilompakko, lompakkosovellus, wallet, lompakkosovelluksen
  fr: portefeuille numérique, portefeuille d'identité numérique, EUDI Wallet, wallet, portefeuille électronique, porte-monnaie électronique
  ga: sparán digiteach, tiachóg digiteach
  hr: digitalna lisnica, lisnica za digitalni identitet, EUDI, digitalni novčanik, mobilni novčanik
  hu: digitális tárca, digitális személyiadat-tárca, wallet, e-tárca
  it: portafoglio digitale, portafoglio di identità digitale, IT Wallet, wallet, EUDI Wallet
  lt: skaitmeninė dėklė, skaitmeninės tapatybės dėklė, skaitmeninė piniginė, el. piniginė, piniginė telefone
  lv: digitālais maks, digitālās identitātes maks, digitālais maciņš
  mt: kartiera diġitali, kartiera tal-identità diġitali, wallet
  nl: digitale portemonnee, identiteitsportemonnee, digitale portefeuille, wallet, ID-wallet
  pl: portfel cyfrowy, portfel tożsamości cyfrowej, mObywatel, e-portfel, portfel elektroniczny, EUDI
  pt: carteira digital, carteira de identidade digital, wallet, carteira eletrónica, EUDI Wallet
  ro: portofel digital, portofel de identitate digitală, wallet, portofel electronic, EUDI Wallet
  sk: digitálna peňaženka, peňaženka digitálnej identity, EUDI, doklady v mobile, digitálnych peňaženiek
  sl: digitalna denarnica, denarnica za digitalno identiteto, EUDI, denarnica v telefonu
  sv: digital plånbok, identitetsplånbok, wallet, EU-plånbok, identitetsplånböcker, EU-plånböcker
  see: digital identity, verifiable credential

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
  bg: проверка на самоличността, KYC, идентификация на клиент
  cs: ověření identity, ověření klienta, KYC, prokázání totožnosti
  da: identitetskontrol, identitetsverificering, identificere, legitimere, KYC
  de: Identitätsprüfung, Identifizierung, Video-Ident, KYC, PostIdent, identifizieren, VideoIdent
  el: εξακρίβωση ταυτότητας, ταυτοποίηση πελάτη, ταυτοποίηση χρήστη, KYC
  en: identity verification, identity check, KYC, know your customer, ID check, ID verification, verify identity
  es: verificación de identidad, comprobación de identidad, KYC, verificar identidad, identificación de clientes, acreditar identidad
  et: isikusamasuse tuvastamine, isikutuvastus, isikusamasuse tuvastamise
  fi: henkilöllisyyden varmistaminen, henkilöllisyyden todentaminen, tunnistaa henkilö, KYC, asiakkaan tunteminen
  fr: vérification d'identité, contrôle d'identité, KYC, vérifier l'identité, pièce d'identité vérifiée
  ga: fíorú aitheantais
  hr: provjera identiteta, provjera klijenta, KYC, potvrda identiteta
  hu: személyazonosság ellenőrzése, ügyfélazonosítás, ügyfél-átvilágítás, azonosítani, KYC, videós azonosítás
  it: verifica dell'identità, identificazione del cliente, KYC, verificare identità, riconoscimento clienti
  lt: tapatybės tikrinimas, kliento pažinimas
  lv: identitātes pārbaude, identitātes verifikācija, identitātes pārbaužu
  mt: verifika tal-identità
  nl: identiteitscontrole, identiteitsverificatie, KYC, legitimatie, identificeren, identificatie
  pl: weryfikacja tożsamości, KYC, potwierdzenie tożsamości, sprawdzenie tożsamości
  pt: verificação de identidade, KYC, verificar identidade, comprovar identidade, identificação de clientes
  ro: verificarea identității, KYC, verific identitatea, identificare clienți
  sk: overenie identity, overenie klienta, KYC
  sl: preverjanje identitete, ugotavljanje istovetnosti, KYC
  sv: identitetskontroll, identitetsverifiering, kundkännedom, identifiera, KYC, legitimering
  see: digital identity, money laundering, age verification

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
  bg: контрол на достъпа, права за достъп, ?достъп
  cs: řízení přístupu, přístupová práva, oprávnění, ?přístup, práva uživatelů
  da: adgangskontrol, adgangsrettigheder, adgangsstyring, rettigheder til brugere, ?adgang, brugerrettigheder
  de: Zugriffskontrolle, Zugriffsrechte, Berechtigung, Zugriffssteuerung, Zugriff
  el: έλεγχος πρόσβασης, δικαιώματα πρόσβασης, εξουσιοδότηση
  en: access control, access rights, permissions, authorization, user rights, user permissions
  es: control de acceso, derechos de acceso, permisos de acceso, permisos de usuario, gestión de accesos
  et: juurdepääsu kontroll, pääsuõigused, juurdepääsuõigus, juurdepääsuõigused
  fi: pääsynhallinta, käyttöoikeudet, käyttövaltuus, käyttöoikeuksien hallinta, pääsyoikeus, käyttövaltuuden, pääsyoikeuden, pääsynvalvonta
  fr: contrôle d'accès, droits d'accès, habilitation
  ga: rialú rochtana, cearta rochtana
  hr: kontrola pristupa, prava pristupa, ?pristup, ovlasti, dozvole pristupa
  hu: hozzáférés-szabályozás, hozzáférési jogosultság, hozzáférés-vezérlés, jogosultság, hozzáférés
  it: controllo degli accessi, diritti di accesso, controllo accessi, permessi di accesso, permessi utente
  lt: prieigos kontrolė, prieigos teisės, vartotojų teisės sistemoje
  lv: piekļuves kontrole, piekļuves tiesības
  mt: kontroll tal-aċċess, drittijiet ta' aċċess
  nl: toegangscontrole, toegangsrechten, toegangsbeheer, rechten beheren, autorisatie
  pl: kontrola dostępu, uprawnienia dostępu, prawa dostępu, ?dostęp, uprawnienia
  pt: controlo de acesso, controle de acesso, permissões de acesso, permissões de utilizador
  ro: controlul accesului, drepturi de acces, permisiuni
  sk: riadenie prístupu, prístupové práva, kontrola prístupu, ?prístup, oprávnenie
  sl: nadzor dostopa, pravice dostopa, dostopne pravice, ?dostop, pravice uporabnikov
  sv: åtkomstkontroll, åtkomsträttigheter, behörighetsstyrning, ?behörighet, åtkomst
  see: identity management, authentication, privileged access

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
  fr: accès à privilèges, comptes à privilèges, bastion d'administration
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

door access system:
  bg: контрол на физическия достъп, система за достъп до сгради, карта за достъп, чип за вход
  cs: přístupový systém, vstupní systém, vstupní karta, elektronický vrátný, turniket
  da: adgangskontrolsystem, adgangskort, nøgle, nøglebrik, adgangsbrik
  de: Zutrittskontrolle, Schließanlage, Zutrittssystem, ?Schlüssel, Türöffner, Zutritt, Schlüsselkarte
  el: σύστημα ελέγχου εισόδου, κάρτα εισόδου
  en: door access system, physical access control, key card, door lock, turnstile, door entry system, keycard
  es: control de acceso físico, tarjeta de acceso, cerradura, torno de acceso
  et: läbipääsusüsteem, uksekaart, ukselukk, uksekaardi, ukseluku
  fi: kulunvalvonta, kulkukortti, lukitusjärjestelmä, avain, avaimet, lukko, kulkuavain
  fr: contrôle d'accès physique, badge d'accès, serrure, ?badge, contrôle des entrées
  ga: rialú rochtana fisicí, cárta rochtana, glas dorais
  hr: sustav kontrole ulaza, pristupna kartica, kartica za vrata, kontrola ulaska
  hu: beléptetőrendszer, beléptető rendszer, belépőkártya, kulcs, ?zár, beléptetés, beléptetőkártya
  it: controllo accessi fisico, badge di accesso, serratura, ?badge, badges, ?tornello
  lt: įeigos kontrolė, praėjimo kontrolė
  lv: caurlaižu sistēma, ieejas kontrole
  mt: kontroll tad-dħul, serratura
  nl: toegangssysteem, toegangspas, deurslot, sleutel, toegangspoort, toegangspassen
  pl: system kontroli wejścia, karta wejściowa, zamek do drzwi, karta dostępu, bramka wejściowa, bramek wejściowych
  pt: controlo de entradas, cartão de acesso, fechadura, torniquete, cartões de acesso
  ro: control acces fizic, cartelă de acces, încuietoare, cartele de acces, turnichet, încuietori
  sk: prístupový systém, vstupná karta, vstupný systém
  sl: sistem pristopne kontrole, pristopna kontrola, vstopna kartica, vstopni sistem, kartica za vrata
  sv: passersystem, passerkort, dörrlås, nyckel, nycklar
  see: alarm system, building security

biometrics:
  bg: биометрия, биометрични данни, пръстов отпечатък, пръстови отпечатъци, биометричен
  cs: biometrie, biometrické údaje, otisk prstu, biometrický, snímání obličeje
  da: biometri, biometriske data, fingeraftryk, fingeraftryksscanner, ansigtsscanning
  de: Biometrie, biometrische Daten, Fingerabdruck, biometrisch
  el: βιομετρία, βιομετρικά δεδομένα, δακτυλικό αποτύπωμα, βιομετρικός
  en: biometrics, biometric data, fingerprint, iris scan
  es: biometría, datos biométricos, huella dactilar, biométrico, huellas dactilares, huella digital
  et: biomeetria, biomeetrilised andmed, sõrmejälg
  fi: biometriikka, biometriset tiedot, sormenjälki, sormenjäljet, sormenjälkitunnistin, sormenjälkitunnistimen
  fr: biométrie, données biométriques, empreinte digitale
  ga: bithmhéadracht, sonraí bithmhéadracha, méarlorg
  hr: biometrija, biometrijski podaci, otisak prsta, otisci prstiju, otisci, biometrijski
  hu: biometria, biometrikus adatok, ujjlenyomat, ujjlenyomatok, ujjlenyomat-olvasó, biometriák
  it: biometria, dati biometrici, impronta digitale
  lt: biometrija, biometriniai duomenys, piršto atspaudas, pirštų antspaudai
  lv: biometrija, biometriskie dati, pirkstu nospiedums
  mt: bijometrija, data bijometrika, marka tas-swaba', fingerprint
  nl: biometrie, biometrische gegevens, vingerafdruk, irisscan
  pl: biometria, dane biometryczne, odcisk palca, biometryczny, skan twarzy
  pt: biometria, dados biométricos, impressão digital, impressões digitais
  ro: biometrie, date biometrice, amprentă digitală, amprente
  sk: biometria, biometrické údaje, odtlačok prsta, odtlačky prstov, biometrický, biometrií
  sl: biometrija, biometrični podatki, prstni odtis, biometrični
  sv: biometri, biometriska uppgifter, fingeravtryck, irisavläsning
  see: face recognition, authentication

firewall:
  bg: защитна стена, файъруол, firewall
  cs: firewall, brána firewall, UTM
  da: firewall
  de: Firewall, Web Application Firewall
  el: τείχος προστασίας, firewall
  en: firewall, web application firewall, WAF
  es: cortafuegos, firewall, firewalls, WAF
  et: tulemüür, firewall, firewalli
  fi: palomuuri, firewall
  fr: pare-feu, pare-feu applicatif, firewall, parefeu, WAF
  ga: balla dóiteáin, firewall
  hr: vatrozid, firewall
  hu: tűzfal, firewall
  it: firewall, parete tagliafuoco, WAF, firewall aziendale
  lt: ugniasienė, užkarda, firewall
  lv: ugunsmūris, firewall
  mt: firewall, ħajt tan-nar
  nl: firewall
  pl: zapora sieciowa, firewall, zapora ogniowa, ?zapora, UTM
  pt: firewall, barreira de segurança, firewalls, WAF
  ro: paravan de protecție, firewall, firewall-uri, WAF
  sk: firewall, brána firewall, UTM
  sl: požarni zid, firewall, požarni zidovi
  sv: brandvägg, firewall
  see: network security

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
  see: cybersecurity, cloud computing

email security:
  bg: защита на електронната поща, спам филтър, спам, нежелана поща, антиспам
  cs: zabezpečení e-mailu, antispam, spam, spam filtr, nevyžádaná pošta
  da: e-mailsikkerhed, spamfilter, spam, spammail, uønsket mail, junkmail, spamfiltre
  de: E-Mail-Sicherheit, Spamfilter, Spam, Spam-Mails, Spamschutz
  el: ασφάλεια ηλεκτρονικού ταχυδρομείου, φίλτρο ανεπιθύμητων, ανεπιθύμητη αλληλογραφία, spam
  en: email security, spam filter, spam, junk mail, anti-spam, antispam
  es: seguridad del correo electrónico, filtro antispam, correo no deseado, spam, antispam, correo basura
  et: e-posti turvalisus, rämpspost, rämpspostifilter, spämm, spam, rämpsposti
  fi: sähköpostin tietoturva, roskapostisuodatin, roskaposti, spam, roskapostit, roskapostisuodattimen
  fr: sécurité de la messagerie, antispam, pourriel, spam, anti-spam, indésirables, filtre antispam
  ga: slándáil ríomhphoist, turscar, scagaire turscair, spam
  hr: sigurnost e-pošte, neželjena pošta, filtar neželjene pošte, spam, antispam
  hu: e-mail biztonság, levélszemét, spamszűrő, spam, kéretlen levél
  it: sicurezza della posta elettronica, antispam, spam, anti spam, posta indesiderata, filtro antispam
  lt: el. pašto saugumas, brukalas, brukalo filtras, spam, šlamštas
  lv: e-pasta drošība, surogātpasts, spams, mēstules
  mt: sigurtà tal-email, spam
  nl: e-mailbeveiliging, spamfilter, spam, spammail, ongewenste mail
  pl: bezpieczeństwo poczty elektronicznej, filtr antyspamowy, spam, antyspam, filtr spamu, niechciane maile
  pt: segurança de correio eletrónico, antispam, spam, anti-spam, correio não solicitado
  ro: securitatea e-mailului, filtru antispam, spam, antispam, spamuri, mesaje nedorite
  sk: zabezpečenie e-mailu, antispam, spam, spam filter, nevyžiadaná pošta
  sl: varnost e-pošte, neželena pošta, filter neželene pošte, spam, antispam
  sv: e-postsäkerhet, skräppost, skräppostfilter, spam, spamfilter, skräpmejl
  see: phishing, email

endpoint security:
  bg: защита на крайни устройства, EDR, защита на компютър
  cs: ochrana koncových zařízení, zabezpečení koncových bodů, EDR, ochrana počítače
  da: endpointsikkerhed, enhedssikkerhed
  de: Endpoint-Security, Endgeräteschutz, Endpunktsicherheit
  el: προστασία τερματικών συσκευών, ασφάλεια τερματικών, EDR
  en: endpoint security, endpoint protection, EDR
  es: seguridad de dispositivos, protección de endpoints, seguridad del puesto de trabajo, EDR, protección de equipos
  et: lõppseadmete turve, lõppseadmete kaitse, lõppseadmete turbe
  fi: päätelaitteiden suojaus, päätelaiteturvallisuus, päätelaiteturvallisuuden
  fr: sécurité des terminaux, protection des terminaux, EDR
  ga: slándáil críochphointí
  hr: zaštita krajnjih uređaja, zaštita krajnjih točaka, EDR, zaštita računala
  hu: végpontvédelem, végpontbiztonság, végpontvédelmi
  it: sicurezza degli endpoint, protezione dei dispositivi, EDR, sicurezza dispositivi
  lt: galinių įrenginių apsauga
  lv: galiekārtu aizsardzība, galapunktu drošība
  mt: sigurtà tal-apparat
  nl: endpointbeveiliging, apparaatbeveiliging
  pl: ochrona punktów końcowych, ochrona urządzeń końcowych, EDR, ochrona komputera
  pt: segurança de dispositivos, proteção de terminais, EDR, proteção de computadores
  ro: securitatea dispozitivelor, protecția dispozitivelor finale, EDR, protecție calculatoare
  sk: ochrana koncových zariadení, zabezpečenie koncových bodov, EDR, ochrana počítača
  sl: zaščita končnih naprav, varnost končnih točk, EDR, zaščita računalnika
  sv: klientskydd, slutpunktsskydd, enhetssäkerhet
  see: antivirus, cybersecurity

antivirus:
  bg: антивирус, антивирусна програма, антивирусна защита, антивирусен, антивирусни
  cs: antivir, antivirový program, antivirová ochrana, antivirus, antivirový
  da: antivirus, antivirusprogram, virusbeskyttelse, virusprogram, virusscanner
  de: Virenschutz, Antivirus, Virenscanner, Antivirenprogramm, Virenschutzprogramm, Antivirensoftware, Virenscan
  el: πρόγραμμα προστασίας από ιούς, λογισμικό κατά των ιών, antivirus, αντιιικό, αντιικό, προστασία από ιούς
  en: antivirus, virus scanner, virus protection, anti-malware, anti-virus, free antivirus
  es: antivirus, programa antivirus, antivirus gratis, anti virus
  et: viirusetõrje, viirusetõrjeprogramm, antiviirus, viirusekaitse
  fi: virustorjunta, virustorjuntaohjelma, virusturva, antivirus, virustarkistus, F-Secure, antiviruksen
  fr: antivirus, logiciel antivirus, anti-virus, antivirus gratuit
  ga: frithvíreas, bogearraí frithvíreas, antaivíreas, frithvíris, antaivíris
  hr: antivirus, antivirusni program, antivirusna zaštita, zaštita od virusa
  hu: vírusirtó, víruskereső, vírusvédelem, antivírus, vírusirtó program, vírusvédelmi
  it: antivirus, programma antivirus, antivirus gratis, anti-virus
  lt: antivirusinė programa, antivirusas, antivirusinė, apsauga nuo virusų
  lv: antivīruss, pretvīrusu programma
  mt: antivirus, anti-virus, protezzjoni kontra viruses
  nl: antivirus, virusscanner, virusbescherming, antivirussoftware, virusscan, antivirusprogramma
  pl: antywirus, program antywirusowy, ochrona antywirusowa
  pt: antivírus, programa antivírus, antivírus grátis, anti-vírus
  ro: antivirus, program antivirus, antivirus gratuit
  sk: antivírus, antivírusový program, antivir
  sl: protivirusni program, protivirusna zaščita, antivirus, antivirusni program, protivirusni
  sv: antivirus, virusskydd, antivirusprogram, virusprogram, antivirusprogrammet, viruskontroll
  see: malware, endpoint security

malware:
  bg: зловреден софтуер, злонамерен софтуер, компютърен вирус, malware, троянец, вирус в компютъра, троянци
  cs: malware, škodlivý software, počítačový virus, viry v počítači, trojan, zavirovaný počítač
  da: malware, skadelig software, computervirus, virus på computer, trojansk hest, trojaner
  de: Schadsoftware, Malware, Computervirus, Trojaner, Schadprogramm, Computerviren
  el: κακόβουλο λογισμικό, ιός υπολογιστών, malware, trojan
  en: malware, malicious software, computer virus, trojan
  es: programa malicioso, malware, virus informático, software malicioso, troyano, virus de ordenador, malware móvil
  et: pahavara, kurivara, arvutiviirus, troojalane, troojalase
  fi: haittaohjelma, tietokonevirus, troijalainen, virus tietokoneessa, malware, tietokoneviruksen, troijalaisen
  fr: logiciel malveillant, maliciel, virus informatique, malware, cheval de Troie
  ga: bogearraí mailíseacha, víreas ríomhaire, víris ríomhaire, mailísí
  hr: zlonamjerni softver, računalni virus, zloćudni softver, malware, trojanac, virus na računalu, trojanca
  hu: rosszindulatú szoftver, kártevő szoftver, számítógépes vírus, trójai, malware, vírus a gépen, kártevő
  it: malware, software dannoso, virus informatico, trojan, virus computer, software malevolo
  lt: kenkimo programa, kenkėjiška programa, kompiuterių virusas, virusai kompiuteryje, Trojos arklys
  lv: ļaunprogrammatūra, ļaunatūra, datorvīruss, vīruss datorā, trojietis
  mt: malware, softwer malizzjuż, virus tal-kompjuter, softwer malizzjuż virus, viruses tal-kompjuter, trojan
  nl: malware, schadelijke software, computervirus, virussen op computer, trojan, virus computer
  pl: złośliwe oprogramowanie, malware, wirus komputerowy, wirus w komputerze, trojan
  pt: programa malicioso, malware, vírus informático, trojan, software malicioso, vírus no computador
  ro: malware, program malițios, virus informatic, troian, virus calculator
  sk: škodlivý softvér, malvér, počítačový vírus, malware, trojan, vírus v počítači
  sl: zlonamerna programska oprema, zlonamerna koda, računalniški virus, malware, trojanec, virus v računalniku, virusi na računalniku
  sv: skadlig programvara, skadlig kod, datavirus, sabotageprogram, trojan, datorvirus, malware
  see: ransomware, antivirus, cyberattack

ransomware:
  bg: софтуер за откуп, рансъмуер, криптовирус, ransomware, заключени файлове, откуп
  cs: ransomware, vyděračský software, výkupné, zašifrované soubory
  da: ransomware, afpresningssoftware, løsesum, løsepenge
  de: Ransomware, Erpressungstrojaner, Lösegeldforderung, Erpressersoftware, Lösegeld, Verschlüsselungstrojaner
  el: λυτρισμικό, ransomware
  en: ransomware, ransom, data held hostage, ransom attack
  es: ransomware, programa de secuestro, secuestro de datos, rescate de datos
  et: lunavara, ransomware
  fi: kiristysohjelma, kiristyshaittaohjelma, lunnaat, ransomware, lunnasohjelma
  fr: rançongiciel, ransomware, rançon informatique
  ga: bogearraí éirice, ransomware
  hr: ucjenjivački softver, ransomware, otkupnina, zaključane datoteke
  hu: zsarolóvírus, zsarolóprogram, váltságdíj, ransomware, zsarolóprogramok
  it: ransomware, virus del riscatto, riscatto informatico, ransom
  lt: išpirkos reikalaujanti programa, išpirkos virusas, ransomware
  lv: izspiedējvīruss, šifrējošais izspiedējvīruss, ransomware, izspiedējprogrammatūra
  mt: ransomware
  nl: ransomware, gijzelsoftware, losgeld, gegijzelde bestanden
  pl: ransomware, oprogramowanie wymuszające okup, zaszyfrowane pliki, okup
  pt: ransomware, programa de resgate, sequestro de dados, resgate de dados
  ro: ransomware, program de răscumpărare, date blocate, răscumpărare date
  sk: ransomvér, vydieračský softvér, ransomware, výkupné
  sl: izsiljevalska programska oprema, izsiljevalski virus, ransomware, odkupnina
  sv: utpressningsprogram, gisslanprogram, ransomware, lösensumma, utpressningsvirus
  see: malware, cyberattack

phishing:
  bg: фишинг, phishing, фалшив имейл, фалшиви съобщения
  cs: phishing, podvodný e-mail, podvodná SMS
  da: phishing, svindelmail, falsk mail, phishingmail, falske sms'er, smishing
  de: Phishing, Phishing-Mail, gefälschte Mails, Social Engineering
  el: ηλεκτρονικό ψάρεμα, phishing, ψεύτικα email, απάτη μέσω email
  en: phishing, smishing, phishing email, social engineering, fake email, fake SMS, suspicious email
  es: phishing, suplantación de identidad, correo fraudulento, correo falso, SMS falso, smishing
  et: õngitsuskiri, andmepüük, õngitsemine, phishing, õngitsuskirjad, petukiri, õngitsemise
  fi: tietojenkalastelu, kalasteluviesti, huijausviesti, phishing, huijaussähköposti, kalasteluviestit
  fr: hameçonnage, phishing, mail frauduleux, SMS frauduleux, tentative d'hameçonnage
  ga: fioscaireacht, phishing, ríomhphoist bhréige
  hr: phishing, mrežna krađa identiteta, lažni mail, lažni SMS
  hu: adathalászat, adathalász, adathalász levél, phishing, adathalász e-mail, adathalászati
  it: phishing, email truffa, smishing, mail truffa, truffa via email, SMS truffa
  lt: duomenų viliojimas, fišingas, sukčiavimo laiškas, phishing, apgaulingi laiškai
  lv: pikšķerēšana, phishing, krāpnieciski e-pasti, krāpnieciska vēstule
  mt: phishing, emails foloz, messaġġ falz
  nl: phishing, phishingmail, valse mail, nepmail
  pl: phishing, wyłudzanie danych, wyłudzenie, fałszywy e-mail, fałszywy SMS
  pt: phishing, mensagem fraudulenta, email falso, SMS falso, smishing, emails fraudulentos
  ro: phishing, înșelăciune electronică, mesaje false, SMS fals, email fals, SMS-uri false, mail fals
  sk: phishing, podvodný e-mail, podvodná SMS
  sl: lažno predstavljanje, phishing, ribarjenje podatkov, lažna e-pošta, lažni SMS
  sv: nätfiske, phishing, bluffmejl, nätfiskemejl, bluff-sms
  see: online fraud, email security, identity theft

cyberattack:
  bg: кибератака, хакерска атака, хакване
  cs: kybernetický útok, kyberútok, hackerský útok, útok hackerů
  da: cyberangreb, hackerangreb, it-angreb
  de: Cyberangriff, Hackerangriff, Cyberattacke, gehackt
  el: κυβερνοεπίθεση, επίθεση χάκερ, χακάρισμα
  en: cyberattack, cyber attack, hacking, cyber threat, hacked account
  es: ciberataque, ataque informático, ciberamenaza, ataque hacker, hackeo, hackeado
  et: küberrünnak, küberrünne, küberründed, häkkimine, häkkimise
  fi: kyberhyökkäys, tietomurto, hakkerointi, kyberhyökkäykset, tietomurrot, hyökkäys verkossa, hakkeroinnin
  fr: cyberattaque, attaque informatique, piratage, cybermenace, piraté, piratage informatique
  ga: cibirionsaí, cibearionsaí, haiceáil, ionsaí haicéirí, cibearionsaithe, haiceála
  hr: kibernapad, kibernetički napad, hakerski napad, hakirani, cyber napad
  hu: kibertámadás, hackertámadás, feltörték, hackelés, feltörés
  it: attacco informatico, attacco hacker, ciberattacco, cyberattacco
  lt: kibernetinė ataka, kibernetinis išpuolis, kiberataka, įsilaužimas, hakerių ataka
  lv: kiberuzbrukums, hakeru uzbrukums, uzlauzts
  mt: attakk ċibernetiku, ċiberattakk, attakk ċiber, attakki ċibernetiċi, hacking
  nl: cyberaanval, hackaanval, gehackt, hack, cyberaanvallen, hackaanvallen
  pl: cyberatak, atak hakerski, atak, atak na firmę
  pt: ciberataque, ataque informático, ataque hacker, ataque cibernético
  ro: atac cibernetic, atac informatic, atacuri cibernetice, atacuri informatice, spart contul, hackuit
  sk: kybernetický útok, kyberútok, hackerský útok, útok hackerov
  sl: kibernetski napad, hekerski napad, napad hekerjev
  sv: cyberattack, cyberangrepp, dataintrång, hackerattack, it-attack, intrång
  see: cybersecurity, malware, denial-of-service attack, cybercrime

hacker:
  bg: хакер, хакерски, хакнат профил
  cs: hacker, hackerský, hacknutý účet
  da: hacker
  de: Hacker
  el: χάκερ, χάκερς, hacker
  en: hacker, ethical hacker
  es: pirata informático, hacker, hackers, hacking
  et: häkker
  fi: hakkeri, hakkeroida
  fr: pirate informatique, hacker, hackeur, hackers, hacking
  ga: haicéir, haicéirí
  hr: haker, hakerski, hakiran račun
  hu: hacker, hekker, hackelni
  it: pirata informatico, hacker, hacking, hackeraggio
  lt: programišius, įsilaužėlis, hakeris, hakeriai
  lv: hakeris
  mt: hacker, hackers
  nl: hacker
  pl: haker, hakerzy, hakerski, włamanie na konto, hakerskiego
  pt: pirata informático, hacker, hackers, hacking
  ro: hacker, hacking, spărgător de coduri
  sk: hacker, hackerský
  sl: heker, hekerji, hacker, hekerski, vdor v račun
  sv: hackare, hacker, hackers
  see: cyberattack, penetration test

denial-of-service attack:
  bg: отказ от услуга, DDoS атака, DDoS
  cs: útok DDoS, odepření služby, DDoS, DDoS útok
  da: overbelastningsangreb, DDoS-angreb, DDoS
  de: Überlastungsangriff, DDoS-Angriff, DDoS-Schutz, DDoS
  el: επίθεση άρνησης υπηρεσίας, DDoS, επίθεση DDoS
  en: denial-of-service attack, DDoS, DDoS protection, denial of service, DDoS attack, DDoS mitigation, anti-DDoS
  es: ataque de denegación de servicio, protección DDoS, DDoS, ataque DDoS, anti-DDoS
  et: ummistusrünnak, teenusetõkestusrünne, DDoS
  fi: palvelunestohyökkäys, DDoS, DDoS-hyökkäys, DDoS-suojaus, palvelunestohyökkäyksen
  fr: attaque par déni de service, protection anti-DDoS, DDoS, attaque DDoS, anti-DDoS
  ga: ionsaí diúltaithe seirbhíse, DDoS
  hr: napad uskraćivanjem usluge, DDoS napad, DDoS
  hu: túlterheléses támadás, szolgáltatásmegtagadás, DDoS, DDoS-támadás, DDoS-védelem
  it: attacco denial of service, protezione DDoS, DDoS, attacco DDoS
  lt: paslaugos trikdymo ataka, DDoS ataka, DDoS
  lv: pakalpojumatteices uzbrukums, DDoS uzbrukums, DDoS
  mt: attakk ta' ċaħda ta' servizz, DDoS
  nl: DDoS-aanval, DDoS-bescherming, DDoS
  pl: atak DDoS, odmowa usługi, ochrona przed DDoS, DDoS
  pt: ataque de negação de serviço, proteção DDoS, DDoS, ataque DDoS, anti-DDoS
  ro: atac de refuzare a serviciului, protecție DDoS, DDoS, atac DDoS, atacuri DDoS
  sk: útok DDoS, odmietnutie služby, DDoS, DDoS útok
  sl: napad z onemogočanjem storitve, napad DDoS, DDoS
  sv: överbelastningsattack, DDoS-attack, DDoS-skydd, DDoS
  see: cyberattack, network security

cybercrime:
  bg: киберпрестъпност, компютърни престъпления, компютърно престъпление
  cs: kyberkriminalita, kybernetická kriminalita, počítačová kriminalita, kybernetický zločin
  da: it-kriminalitet, cyberkriminalitet
  de: Cyberkriminalität, Cybercrime, Computerkriminalität
  el: κυβερνοέγκλημα, ηλεκτρονικό έγκλημα, Δίωξη Ηλεκτρονικού Εγκλήματος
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
  see: cyberattack, crime, online fraud

online fraud:
  bg: онлайн измама, интернет измама, измама в интернет, фалшив магазин
  cs: internetový podvod, podvodný e-shop, podvody na internetu, podvodné stránky, podvodných stránek
  da: onlinesvindel, internetsvindel, netsvindel, falsk webshop, snydt på nettet, svindel på nettet
  de: Online-Betrug, Internetbetrug, Fake-Shop, Fakeshop, Betrug im Internet
  el: διαδικτυακή απάτη, ηλεκτρονική απάτη, απάτη στο ίντερνετ
  en: online fraud, internet scam, scam, fake shop, scammers, online scam
  es: fraude en línea, estafa por internet, ciberestafa, estafas online, timo por internet, fraude online
  et: internetipettus, netipettus, küberkelmus, petuskeem, petukõne, internetikelmus, internetipettused
  fi: verkkohuijaus, nettihuijaus, nettipetos, huijauskauppa, valeverkkokauppa, nettihuijaukset, verkkohuijauksen
  fr: fraude en ligne, arnaque sur internet, escroquerie en ligne, arnaque, arnaque en ligne, fraude internet
  ga: calaois ar líne, camscéim ar líne, camscéimeanna, scam, caimiléireacht
  hr: internetska prijevara, prijevara na internetu, internet prijevara, lažni webshop
  hu: online csalás, internetes csalás, kamu webshop, netes csalás, internetes átverés
  it: frode online, truffa online, truffa su internet
  lt: sukčiavimas internete, internetinis sukčiavimas, telefoniniai sukčiai, sukčiai internete, apgaulė internete
  lv: krāpšana internetā, interneta krāpšana, telefonkrāpnieki, krāpnieciski zvani, krāpnieki internetā
  mt: frodi online, scam, scams, frodi onlajn, truffa
  nl: internetfraude, online oplichting, internetoplichting, nepwebshop, WhatsApp-fraude, bankhelpdeskfraude
  pl: oszustwo internetowe, fałszywy sklep, oszustwo online, oszust internetowy
  pt: fraude em linha, burla online, golpe na internet, burla na internet, fraude online, golpe online, burla MB Way
  ro: fraudă online, înșelătorie online, înșelătorii online, țepe online, înșelat pe internet, țeapă online
  sk: internetový podvod, online podvod, podvody na internete, falošný e-shop
  sl: spletna prevara, spletna goljufija, lažna trgovina
  sv: nätbedrägeri, internetbedrägeri, bluffbutik, bluffmakare, bedrägeri på nätet, falsk webbutik
  see: fraud, phishing, cybercrime

fraud detection:
  bg: разкриване на измами, предотвратяване на измами
  cs: odhalování podvodů, prevence podvodů
  da: svindeldetektion, svindelforebyggelse
  de: Betrugserkennung, Betrugsprävention
  el: ανίχνευση απάτης, πρόληψη απάτης
  en: fraud detection, fraud prevention
  es: detección de fraude, prevención del fraude
  et: pettuste avastamine, pettuste ennetamine, pettuste avastamise, pettuste ennetamise
  fi: petosten tunnistaminen, petosten torjunta
  fr: détection de fraude, lutte contre la fraude
  ga: brath calaoise, cosc calaoise
  hr: otkrivanje prijevara, sprječavanje prijevara
  hu: csalásfelderítés, csalásmegelőzés
  it: rilevamento delle frodi, prevenzione delle frodi, antifrode
  lt: sukčiavimo nustatymas, sukčiavimo prevencija
  lv: krāpšanas atklāšana, krāpšanas novēršana
  mt: sejbien tal-frodi, prevenzjoni tal-frodi
  nl: fraudedetectie, fraudepreventie, fraudebestrijding
  pl: wykrywanie oszustw, wykrywanie nadużyć, zapobieganie oszustwom
  pt: deteção de fraude, prevenção de fraude
  ro: detectarea fraudelor, prevenirea fraudei
  sk: odhaľovanie podvodov, prevencia podvodov
  sl: odkrivanje goljufij, preprečevanje goljufij
  sv: bedrägeridetektering, bedrägeribekämpning
  see: fraud, anomaly detection

identity theft:
  bg: кражба на самоличност, открадната самоличност
  cs: krádež identity, ukradená identita, zneužití údajů
  da: identitetstyveri
  de: Identitätsdiebstahl, Identitätsmissbrauch
  el: κλοπή ταυτότητας, υποκλοπή ταυτότητας
  en: identity theft, identity fraud, stolen identity
  es: robo de identidad, usurpación de identidad, suplantar identidad, robo de datos personales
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
  pl: kradzież tożsamości, kradzież danych osobowych, zastrzec PESEL
  pt: roubo de identidade, usurpação de identidade, identidade roubada, roubo de dados pessoais
  ro: furt de identitate, identitate furată, furt de date personale
  sk: krádež identity, ukradnutá identita
  sl: kraja identitete, ukradena identiteta
  sv: identitetsstöld, id-kapning, identitetskapning
  see: phishing, data breach

data breach:
  bg: изтичане на данни, нарушение на сигурността на данните, теч на данни, откраднати данни, изтекли данни
  cs: únik dat, únik osobních údajů, ukradená data
  da: databrud, datalæk, lækkede data, stjålne data, datalækage
  de: Datenpanne, Datenleck, Datenschutzverletzung, Datendiebstahl, gestohlene Daten
  el: διαρροή δεδομένων, παραβίαση δεδομένων
  en: data breach, data leak, personal data breach, leaked data, stolen data
  es: violación de datos, filtración de datos, brecha de seguridad, fuga de datos, datos robados, robo de datos, ?filtración
  et: andmeleke, andmelekked, isikuandmetega seotud rikkumine, lekkinud andmed
  fi: tietovuoto, tietoturvaloukkaus, tietovuodot, vuotaneet tiedot, varastetut tiedot, tietoturvaloukkauksen
  fr: violation de données, fuite de données, données volées, vol de données
  ga: sárú sonraí, sceitheadh sonraí, sáruithe sonraí
  hr: povreda podataka, curenje podataka, ukradeni podaci, krađa podataka
  hu: adatszivárgás, adatvédelmi incidens, ellopott adatok, kiszivárgott adatok, adatlopás
  it: violazione dei dati, fuga di dati, data breach, dati rubati, furto di dati, databreach
  lt: duomenų nutekėjimas, duomenų saugumo pažeidimas, duomenų nutekinimas, nutekėję duomenys
  lv: datu noplūde, datu aizsardzības pārkāpums, datu noplūžu
  mt: ksur tad-data, tnixxija ta' data, data breach
  nl: datalek, gegevenslek, gelekte gegevens, gestolen gegevens
  pl: wyciek danych, naruszenie ochrony danych, wyciek, kradzież danych
  pt: violação de dados, fuga de dados, vazamento de dados, dados roubados, roubo de dados
  ro: încălcarea securității datelor, scurgere de date, date furate, scurgeri de date, furt de date
  sk: únik údajov, únik dát, porušenie ochrany údajov, ukradnuté údaje
  sl: kršitev varstva podatkov, uhajanje podatkov, odtekanje podatkov, odtekanje, ukradeni podatki, vdor v podatke
  sv: dataläcka, personuppgiftsincident, dataläckage, läckta uppgifter, stulna uppgifter
  see: data protection, security incident, cyberattack

data loss prevention:
  bg: предотвратяване на загуба на данни, DLP
  cs: ochrana před únikem dat, prevence ztráty dat, DLP
  da: forebyggelse af datatab, datatab, DLP
  de: Schutz vor Datenverlust, Datenverlust, DLP
  el: πρόληψη απώλειας δεδομένων, απώλεια δεδομένων, DLP
  en: data loss prevention, data loss, DLP
  es: prevención de pérdida de datos, pérdida de datos, DLP
  et: andmelekke tõkestus, andmekadu, DLP
  fi: tietovuotojen esto, datan menetys, DLP
  fr: prévention des pertes de données, perte de données, DLP
  ga: cosc ar chailliúint sonraí, cailliúint sonraí, DLP
  hr: sprječavanje gubitka podataka, gubitak podataka, DLP
  hu: adatszivárgás megelőzése, adatvesztés, DLP
  it: prevenzione della perdita di dati, perdita di dati, DLP
  lt: duomenų praradimo prevencija, duomenų praradimas, DLP
  lv: datu zuduma novēršana, datu zudums, DLP
  mt: prevenzjoni tat-telf tad-data, telf ta' data, DLP
  nl: preventie van gegevensverlies, gegevensverlies, DLP
  pl: ochrona przed wyciekiem danych, utrata danych, DLP
  pt: prevenção de perda de dados, perda de dados, DLP
  ro: prevenirea pierderii datelor, pierderea datelor, DLP
  sk: ochrana pred stratou dát, strata dát, DLP
  sl: preprečevanje izgube podatkov, izguba podatkov, DLP
  sv: skydd mot dataförlust, dataförlust, DLP
  see: data security, data breach, backup

data erasure:
  bg: заличаване на данни, изтриване на данни, изтрия данни, изтриване на диск
  cs: bezpečné mazání dat, likvidace dat, výmaz dat, smazat data, smazání dat, vymazat disk
  da: datasletning, sletning af data, slette data, slette, slette harddisk
  de: Datenlöschung, Datenvernichtung, Aktenvernichtung, löschen, Daten löschen, Festplatte löschen
  el: διαγραφή δεδομένων, καταστροφή δεδομένων
  en: data erasure, secure deletion, data destruction, delete data, wipe disk, wipe data
  es: borrado seguro, borrado de datos, destrucción de datos, eliminar datos, formatear disco
  et: andmete kustutamine, andmete hävitamine, andmete kustutamise, andmete hävitamise
  fi: tietojen poistaminen, tietojen tuhoaminen, poistaa tiedot, tyhjentää kovalevy, tuhota tiedot
  fr: effacement des données, suppression de données, destruction de données, effacer un disque, effacement sécurisé
  ga: léirscriosadh sonraí, scriosadh sonraí
  hr: brisanje podataka, uništavanje podataka, obrisati podatke, brisanje diska
  hu: adattörlés, adatmegsemmisítés, törölni, merevlemez törlése
  it: cancellazione dei dati, distruzione dei dati, eliminare dati, formattare disco
  lt: duomenų ištrynimas, duomenų naikinimas
  lv: datu dzēšana, datu iznīcināšana
  mt: tħassir tad-data, qerda tad-data
  nl: gegevenswissing, dataverwijdering, gegevensvernietiging, wissen, gegevens wissen, data verwijderen, harde schijf wissen
  pl: usuwanie danych, niszczenie danych, kasowanie danych, skasować dane, usunąć dane, wymazywanie danych
  pt: eliminação de dados, apagamento de dados, destruição de dados, eliminar dados, formatar disco
  ro: ștergerea datelor, distrugerea datelor, formatare disc
  sk: vymazanie údajov, likvidácia údajov, zmazať dáta, vymazať disk, zmazanie údajov
  sl: izbris podatkov, uničenje podatkov, brisanje podatkov, izbrisati podatke, brisanje diska
  sv: radering av data, dataradering, dataförstöring, radera, radera data, radera hårddisk, ta bort data
  see: data security, right to erasure

vulnerability:
  bg: уязвимост, уязвимости, уязвимост в сигурността, CVE, пробив в сигурността
  cs: zranitelnost, bezpečnostní chyba, CVE, díra v zabezpečení, zranitelný, slabina
  da: sårbarhed, sikkerhedshul, CVE
  de: Sicherheitslücke, Schwachstelle, Schwachstellenscan, CVE
  el: ευπάθεια, κενό ασφαλείας, ευπάθεια λογισμικού, CVE
  en: vulnerability, security flaw, CVE, vulnerability scan, security hole
  es: vulnerabilidad, fallo de seguridad, CVE, agujero de seguridad
  et: turvanõrkus, turvaauk, haavatavus, turvanõrkused, turvaaugud, CVE
  fi: haavoittuvuus, tietoturva-aukko, haavoittuvuudet, CVE
  fr: vulnérabilité, faille de sécurité, CVE, failles
  ga: leochaileacht, leochaileacht slándála
  hr: ranjivost, sigurnosni propust, CVE, propust
  hu: sérülékenység, biztonsági rés, sebezhetőség, biztonsági hiba, CVE
  it: vulnerabilità, falla di sicurezza, CVE, vulnerabilità informatiche, falle
  lt: pažeidžiamumas, saugumo spraga, CVE
  lv: ievainojamība, drošības ievainojamība, drošības caurums, CVE
  mt: vulnerabbiltà, vulnerabbiltajiet, CVE
  nl: kwetsbaarheid, beveiligingslek, CVE
  pl: podatność, luka w zabezpieczeniach, CVE, luka, dziura w zabezpieczeniach
  pt: vulnerabilidade, falha de segurança, CVE, brecha de segurança
  ro: vulnerabilitate, breșă de securitate, breșe de securitate
  sk: zraniteľnosť, bezpečnostná chyba, CVE, diera v zabezpečení, slabina
  sl: ranljivost, varnostna luknja, varnostna ranljivost, CVE
  sv: sårbarhet, säkerhetshål, säkerhetsbrist, säkerhetsluckor, CVE
  see: security update, penetration test, cyberattack

security update:
  bg: актуализация на сигурността, софтуерна корекция, пач, кръпка
  cs: bezpečnostní aktualizace, záplata, patch, záplat
  da: sikkerhedsopdatering, patch, patchning
  de: Sicherheitsupdate, Patch, Patchmanagement, Softwareaktualisierung
  el: ενημέρωση ασφαλείας, διόρθωση ασφαλείας
  en: security update, patch, patch management, software update, security patch
  es: actualización de seguridad, parche de seguridad
  et: turvauuendus, turvapaik, turvauuendused
  fi: tietoturvapäivitys, ohjelmistopäivitys, patch, tietoturvapäivitykset, korjauspäivitys, ohjelmistopäivityksen, korjauspäivityksen
  fr: mise à jour de sécurité, correctif de sécurité
  ga: nuashonrú slándála, paiste slándála
  hr: sigurnosno ažuriranje, sigurnosna zakrpa, patch
  hu: biztonsági frissítés, javítócsomag, patch
  it: aggiornamento di sicurezza, patch di sicurezza
  lt: saugumo naujinys, saugos naujinimas, pataisa
  lv: drošības atjauninājums, ielāps
  mt: aġġornament tas-sigurtà
  nl: beveiligingsupdate, patchbeheer, software-update, patches
  pl: aktualizacja zabezpieczeń, poprawka bezpieczeństwa, łatka, poprawki, patch, łatek
  pt: atualização de segurança, correção de segurança
  ro: actualizare de securitate, corecție de securitate
  sk: bezpečnostná aktualizácia, záplata, patch
  sl: varnostna posodobitev, varnostni popravek, popravek, varnostni popravki, patch, varnostne posodobitve, popravka
  sv: säkerhetsuppdatering, programuppdatering, säkerhetspatch, patch, patchning
  see: vulnerability

penetration test:
  bg: тест за проникване, пентест, pentest
  cs: penetrační test, penetrační testování, pentest, testování bezpečnosti
  da: penetrationstest, pentest, sikkerhedstest, etisk hacker
  de: Penetrationstest, Pentest, Sicherheitstest
  el: δοκιμή διείσδυσης, έλεγχος διείσδυσης, penetration test, pentest
  en: penetration test, pentest, penetration testing, security test, pen test
  es: prueba de penetración, test de intrusión, pentest, pentesting, hacking ético, test de penetración
  et: läbistustest, läbistustestimine, turvatestimine, pentest, penetratsioonitest, läbistustesti, läbistustestimise
  fi: murtotestaus, tunkeutumistestaus, tietoturvatestaus, pentest, pentestaus, tunkeutumistesti, eettinen hakkerointi
  fr: test d'intrusion, test de pénétration, pentest, pen test, hacker éthique
  ga: tástáil treáite, tástáil slándála
  hr: penetracijsko testiranje, penetracijski test, pentest, test probojnosti
  hu: behatolásvizsgálat, behatolási teszt, sérülékenységvizsgálat, pentest, etikus hacker, etikus hackelés, behatolásvizsgálatok
  it: test di penetrazione, penetration test, test di sicurezza, pentest, penetration testing, ethical hacker
  lt: įsiskverbimo testavimas, įsilaužimo testas, saugumo testavimas, pentest, įsilaužimo testavimas
  lv: ielaušanās tests, drošības testēšana, pentests, penetrācijas tests
  mt: test ta' penetrazzjoni, pentest, penetration testing
  nl: penetratietest, pentest, beveiligingstest, pentester, ethisch hacker
  pl: test penetracyjny, testy penetracyjne, pentest, testy bezpieczeństwa
  pt: teste de penetração, teste de intrusão, pentest, hacking ético
  ro: test de penetrare, test de penetrație, pentest, hacking etic, penetration testing
  sk: penetračný test, penetračné testovanie, pentest, testovanie bezpečnosti
  sl: penetracijski test, vdorni test, varnostni test, pentest
  sv: penetrationstest, intrångstest, säkerhetstest, pentest, etisk hackning
  see: vulnerability, security audit

intrusion detection:
  bg: откриване на проникване, IDS
  cs: detekce průniku, detekce narušení, IDS
  da: indtrængningsdetektion, indbrudsdetektion, IDS
  de: Angriffserkennung, Einbruchserkennung, IDS
  el: ανίχνευση εισβολών, IDS
  en: intrusion detection, intrusion prevention, IDS, threat detection
  es: detección de intrusiones, detección de amenazas, IDS
  et: sissetungi tuvastus, ründetuvastus, IDS
  fi: tunkeutumisen havaitseminen, tunkeilijan havaitseminen, IDS
  fr: détection d'intrusion, détection des menaces, IDS
  ga: brath ionraidh, IDS
  hr: otkrivanje upada, detekcija upada, IDS
  hu: behatolásérzékelés, behatolásészlelés, IDS
  it: rilevamento delle intrusioni, rilevamento delle minacce, IDS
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
  see: network security, security operations centre, anomaly detection

security operations centre:
  bg: център за операции по сигурността, SOC, SIEM
  cs: bezpečnostní dohledové centrum, SOC, SIEM
  da: sikkerhedsovervågning, SOC, SIEM
  de: Sicherheitsbetriebszentrum, Security Operations Center, SOC, SIEM
  el: κέντρο επιχειρήσεων ασφαλείας, SOC, SIEM, κέντρο ασφαλείας SOC
  en: security operations centre, security monitoring, SOC, SIEM
  es: centro de operaciones de seguridad, SOC, SIEM
  et: turbekeskus, turvaseire, SOC, SIEM
  fi: tietoturvavalvomo, tietoturvavalvonta, SOC, SIEM
  fr: centre opérationnel de sécurité, supervision de la sécurité, SOC, SIEM
  ga: lárionad oibríochtaí slándála, SOC, SIEM
  hr: sigurnosno-operativni centar, SOC, SIEM
  hu: biztonsági műveleti központ, SOC, SIEM
  it: centro operativo di sicurezza, SOC, SIEM
  lt: saugumo operacijų centras, SOC, SIEM
  lv: drošības operāciju centrs, SOC, SIEM
  mt: ċentru tal-operazzjonijiet tas-sigurtà, SOC, SIEM
  nl: beveiligingscentrum, beveiligingsmonitoring, SOC, SIEM, beveiligingscentra
  pl: centrum operacji bezpieczeństwa, monitorowanie bezpieczeństwa, SOC, SIEM
  pt: centro de operações de segurança, SOC, SIEM
  ro: centru de operațiuni de securitate, SOC, SIEM
  sk: bezpečnostné operačné centrum, bezpečnostný dohľad, SOC, SIEM
  sl: varnostno-operativni center, varnostno operativni center, SOC, SIEM
  sv: säkerhetsövervakning, säkerhetscentral, SOC, SIEM
  see: security incident, intrusion detection, threat intelligence

threat intelligence:
  bg: разузнаване за заплахи, информация за киберзаплахи
  cs: informace o hrozbách, kybernetické hrozby, kybernetických hrozeb
  da: trusselsvurdering, trusselsefterretning, cybertrussel
  de: Bedrohungsanalyse, Bedrohungslage, Threat Intelligence
  el: πληροφορίες για απειλές, ανάλυση απειλών
  en: threat intelligence, threat analysis, threat landscape, indicators of compromise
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
  nl: dreigingsinformatie, dreigingsanalyse, dreigingsbeeld
  pl: analiza zagrożeń, informacje o zagrożeniach
  pt: informação sobre ameaças, análise de ameaças
  ro: informații privind amenințările, analiza amenințărilor
  sk: informácie o hrozbách, analýza hrozieb
  sl: obveščanje o grožnjah, analiza groženj
  sv: hotinformation, hotanalys, hotbild
  see: cyberattack, security operations centre

security incident:
  bg: инцидент със сигурността, киберинцидент, инцидент
  cs: bezpečnostní incident, kybernetický incident, incident
  da: sikkerhedshændelse, cyberhændelse
  de: Sicherheitsvorfall, IT-Notfall, Vorfallmanagement
  el: συμβάν ασφαλείας, περιστατικό ασφαλείας
  en: security incident, incident response, cyber incident, incident management
  es: incidente de seguridad, ciberincidente, respuesta a incidentes
  et: turvaintsident, küberintsident, turvaintsidendi, küberintsidendi
  fi: tietoturvapoikkeama, tietoturvahäiriö, kyberhäiriö
  fr: incident de sécurité, réponse aux incidents, gestion des incidents, incident cyber
  ga: teagmhas slándála, freagairt teagmhais
  hr: sigurnosni incident, kiberincident, odgovor na incidente, incident
  hu: biztonsági incidens, biztonsági esemény, incidenskezelés
  it: incidente di sicurezza, risposta agli incidenti, incidenti informatici, gestione incidenti
  lt: saugumo incidentas, kibernetinis incidentas
  lv: drošības incidents, kiberincidents
  mt: inċident tas-sigurtà, inċident ċibernetiku
  nl: beveiligingsincident, incidentafhandeling
  pl: incydent bezpieczeństwa, cyberincydent, reagowanie na incydenty, incydent, zgłoszenie incydentu
  pt: incidente de segurança, resposta a incidentes, incidente informático
  ro: incident de securitate, răspuns la incidente, incidente cibernetice
  sk: bezpečnostný incident, kybernetický incident, incident
  sl: varnostni incident, kibernetski incident, odziv na incidente, incident
  sv: säkerhetsincident, it-incident, incidenthantering
  see: CERT, data breach, cyberattack

CERT:
  bg: екип за реагиране при инциденти, CERT, CSIRT
  cs: tým pro reakci na incidenty, CERT, CSIRT
  da: beredskabshold, CERT, CSIRT
  de: Computer-Notfallteam, CERT, CSIRT
  el: ομάδα αντιμετώπισης περιστατικών, CERT, CSIRT
  en: CERT, CSIRT, computer emergency response team
  es: equipo de respuesta a incidentes, CERT, CSIRT
  et: intsidentide lahendamise rühm, CERT, CSIRT
  fi: kyberturvallisuuskeskus, CERT, CSIRT, kyberturvallisuuskeskuksen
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
  sl: odzivni center, skupina za odzivanje na incidente, CERT, CSIRT, SI-CERT
  sv: incidenthanteringsteam, CERT, CSIRT
  see: security incident, cybersecurity

digital forensics:
  bg: компютърна криминалистика, цифрова криминалистика
  cs: digitální forenzní analýza, počítačová forenzní analýza
  da: digital efterforskning, it-forensik
  de: IT-Forensik, digitale Forensik
  el: ψηφιακή εγκληματολογία, ψηφιακά πειστήρια
  en: digital forensics, computer forensics, forensics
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
  see: access control, network security

confidential computing:
  bg: поверителни изчисления, доверена среда за изпълнение
  cs: důvěrné výpočty, důvěryhodné prováděcí prostředí
  da: fortrolig databehandling, confidential computing
  de: Confidential Computing, vertrauliches Rechnen, sichere Enklave, vertrauenswürdige Ausführungsumgebung
  el: εμπιστευτική υπολογιστική, εμπιστευτικός υπολογισμός
  en: confidential computing, trusted execution environment, secure enclave, TEE
  es: computación confidencial, entorno de ejecución de confianza
  et: konfidentsiaalarvutus, konfidentsiaalne andmetöötlus
  fi: luottamuksellinen laskenta
  fr: informatique confidentielle, environnement d'exécution de confiance
  ga: ríomhaireacht faoi rún
  hr: povjerljivo računalstvo
  hu: bizalmas számítástechnika, megbízható végrehajtási környezet
  it: confidential computing, calcolo confidenziale, elaborazione riservata
  lt: konfidencialioji kompiuterija, patikima vykdymo aplinka
  lv: konfidenciālā skaitļošana, konfidenciālā datošana
  mt: computing kunfidenzjali
  nl: confidential computing, vertrouwelijke verwerking
  pl: przetwarzanie poufne, zaufane środowisko wykonawcze
  pt: computação confidencial, ambiente de execução confiável
  ro: calcul confidențial, mediu de execuție de încredere
  sk: dôverné výpočty, dôveryhodné vykonávacie prostredie
  sl: zaupno računalništvo
  sv: konfidentiell databehandling, betrodd exekveringsmiljö
  see: encryption, privacy-enhancing technology, cloud security

application security:
  bg: сигурност на приложенията, сигурно програмиране
  cs: bezpečnost aplikací, bezpečný vývoj
  da: applikationssikkerhed, sikker softwareudvikling, DevSecOps
  de: Anwendungssicherheit, sichere Softwareentwicklung, DevSecOps
  el: ασφάλεια εφαρμογών, ασφαλής ανάπτυξη λογισμικού
  en: application security, secure software development, DevSecOps, secure coding
  es: seguridad de aplicaciones, desarrollo seguro, DevSecOps
  et: rakenduste turvalisus, turvaline tarkvaraarendus
  fi: sovellusturvallisuus, turvallinen ohjelmistokehitys, sovellusturvallisuuden
  fr: sécurité des applications, sécurité applicative, développement sécurisé
  ga: slándáil feidhmchlár
  hr: sigurnost aplikacija, sigurni razvoj softvera
  hu: alkalmazásbiztonság, biztonságos szoftverfejlesztés
  it: sicurezza delle applicazioni, sviluppo sicuro
  lt: programų saugumas, saugus programavimas
  lv: lietojumprogrammu drošība, droša programmatūras izstrāde
  mt: sigurtà tal-applikazzjonijiet
  nl: applicatiebeveiliging, veilige softwareontwikkeling
  pl: bezpieczeństwo aplikacji, bezpieczne programowanie
  pt: segurança de aplicações, desenvolvimento seguro
  ro: securitatea aplicațiilor, dezvoltare securizată
  sk: bezpečnosť aplikácií, bezpečný vývoj softvéru
  sl: varnost aplikacij, varen razvoj programske opreme
  sv: applikationssäkerhet, säker programutveckling
  see: software supply chain, vulnerability, software development

software supply chain:
  bg: верига за доставка на софтуер, списък на софтуерните компоненти
  cs: softwarový dodavatelský řetězec, softwarový kusovník, SBOM
  da: softwareforsyningskæde, softwarestykliste, SBOM
  de: Software-Lieferkette, Software-Stückliste, SBOM
  el: εφοδιαστική αλυσίδα λογισμικού, κατάλογος υλικών λογισμικού, SBOM
  en: software supply chain, software bill of materials, SBOM
  es: cadena de suministro de software, lista de materiales de software, SBOM
  et: tarkvara tarneahel, tarkvara koostisosade loend, SBOM
  fi: ohjelmiston toimitusketju, ohjelmiston osaluettelo, SBOM
  fr: chaîne d'approvisionnement logicielle, nomenclature logicielle, SBOM
  ga: slabhra soláthair bogearraí, SBOM
  hr: lanac opskrbe softverom, popis sastavnih dijelova softvera, SBOM
  hu: szoftverellátási lánc, szoftveranyagjegyzék, SBOM
  it: catena di fornitura del software, distinta base del software, SBOM
  lt: programinės įrangos tiekimo grandinė, programinės įrangos komplektavimo žiniaraštis, SBOM
  lv: programmatūras piegādes ķēde, programmatūras materiālu saraksts, SBOM
  mt: katina tal-provvista tas-softwer, SBOM
  nl: softwaretoeleveringsketen, softwarestuklijst, SBOM
  pl: łańcuch dostaw oprogramowania, zestawienie komponentów oprogramowania, SBOM
  pt: cadeia de fornecimento de software, lista de materiais de software, SBOM
  ro: lanț de aprovizionare software, lista componentelor software, SBOM
  sk: dodávateľský reťazec softvéru, softvérový kusovník, SBOM
  sl: dobavna veriga programske opreme, kosovnica programske opreme, SBOM
  sv: programvaruleveranskedja, programvaruförteckning, SBOM
  see: application security, vulnerability

risk management:
  bg: управление на риска, оценка на риска, анализ на риска, риск, заплаха
  cs: řízení rizik, analýza rizik, hodnocení rizik, riziko, hrozba, hrozeb
  da: risikostyring, risikovurdering, risikoanalyse, ?risiko, ?risici
  de: Risikomanagement, Risikoanalyse, Risikobewertung, Risiko, Risiken
  el: διαχείριση κινδύνων, εκτίμηση κινδύνου, ανάλυση κινδύνου, κίνδυνος, ρίσκο
  en: risk management, risk assessment, risk analysis, ?risk, risk register
  es: gestión de riesgos, evaluación de riesgos, análisis de riesgos, ?riesgo
  et: riskijuhtimine, riskihindamine, riskianalüüs, riskid, riskijuhtimise, riskihindamise
  fi: riskienhallinta, riskinarviointi, riskianalyysi, riski, riskinarvioinnin
  fr: gestion des risques, évaluation des risques, analyse de risques, ?risque, matrice des risques
  ga: bainistíocht riosca, measúnú riosca, riosca, rioscaí
  hr: upravljanje rizicima, procjena rizika, analiza rizika, rizik, rizici, prijetnja
  hu: kockázatkezelés, kockázatértékelés, kockázatelemzés, ?kockázat, ?kockázatok
  it: gestione del rischio, valutazione del rischio, analisi dei rischi, ?rischio
  lt: rizikos valdymas, rizikos vertinimas, rizikos analizė, rizika
  lv: riska pārvaldība, riska novērtējums, riska analīze, risks
  mt: ġestjoni tar-riskju, valutazzjoni tar-riskju, riskju
  nl: risicobeheer, risicobeoordeling, risicoanalyse, risicomanagement, ?risico, risico's, risicomanager
  pl: zarządzanie ryzykiem, ocena ryzyka, analiza ryzyka, ryzyko, zagrożenie
  pt: gestão de riscos, avaliação de riscos, análise de riscos, ?risco, gerenciamento de riscos
  ro: managementul riscurilor, evaluarea riscurilor, analiza riscurilor, ?risc, ?riscuri, evaluare de risc, analiză de risc
  sk: riadenie rizík, hodnotenie rizík, analýza rizík, riziko, hrozba, hrozieb
  sl: obvladovanje tveganj, ocena tveganja, analiza tveganj, tveganje, grožnja
  sv: riskhantering, riskbedömning, riskanalys, ?risk, riskanalyser
  see: business continuity, compliance

business continuity:
  bg: непрекъснатост на дейността, непрекъсваемост на дейността
  cs: kontinuita činností, řízení kontinuity, plán kontinuity
  da: forretningskontinuitet, beredskabsplan for it, kontinuitetsplan, nødplan for it
  de: Betriebskontinuität, Notfallmanagement, Business Continuity, Notfallplan, BCM
  el: επιχειρησιακή συνέχεια, επιχειρηματική συνέχεια
  en: business continuity, continuity plan, contingency plan, ?continuity, business continuity plan, BCP
  es: continuidad de negocio, continuidad del negocio, plan de contingencia, ?continuidad, plan de continuidad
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
  pt: continuidade de negócio, plano de contingência, ?continuidade, plano de continuidade
  ro: continuitatea activității, continuitatea afacerii, plan de urgență IT, ?continuitate, plan de continuitate, planuri de continuitate
  sk: kontinuita činností, plán kontinuity, riadenie kontinuity
  sl: neprekinjeno poslovanje, načrt neprekinjenega poslovanja
  sv: driftskontinuitet, kontinuitetshantering, kontinuitetsplan, kontinuitetsplanering, reservrutiner
  see: disaster recovery, risk management, resilience

resilience:
  bg: устойчивост на кризи, оперативна устойчивост, киберустойчивост
  cs: odolnost, kybernetická odolnost, odolnost vůči krizím
  da: modstandsdygtighed, robusthed, resiliens
  de: Resilienz, Widerstandsfähigkeit, Ausfallsicherheit
  el: ανθεκτικότητα, κυβερνοανθεκτικότητα
  en: resilience, cyber resilience, operational resilience
  es: resiliencia, ciberresiliencia, resiliencia operativa
  et: vastupidavusvõime, kerksus, küberkerksus
  fi: resilienssi, kriisinkestävyys, kyberkestävyys, kriisinkestävyyden, kyberkestävyyden
  fr: résilience, cyberrésilience, résilience opérationnelle
  ga: athléimneacht, cibear-athléimneacht
  hr: otpornost, kiberotpornost, operativna otpornost
  hu: reziliencia, kiberreziliencia, ellenálló képesség, rezilienciák, kiberrezilienciák
  it: resilienza, ciberresilienza, resilienza operativa
  lt: atsparumas, kibernetinis atsparumas, veiklos atsparumas
  lv: noturība, kibernoturība, izturētspēja
  mt: reżiljenza, ċiberreżiljenza
  nl: weerbaarheid, veerkracht, cyberweerbaarheid
  pl: odporność, cyberodporność, odporność operacyjna
  pt: resiliência, ciber-resiliência, resiliência operacional
  ro: reziliență, reziliență cibernetică
  sk: odolnosť, kybernetická odolnosť, reziliencia
  sl: odpornost, kibernetska odpornost
  sv: motståndskraft, resiliens, cyberresiliens
  see: critical infrastructure, business continuity

critical infrastructure:
  bg: критична инфраструктура
  cs: kritická infrastruktura
  da: kritisk infrastruktur, samfundskritisk infrastruktur
  de: kritische Infrastruktur, KRITIS
  el: κρίσιμη υποδομή, κρίσιμες υποδομές, υποδομές ζωτικής σημασίας
  en: critical infrastructure, critical entities
  es: infraestructura crítica, infraestructuras críticas
  et: elutähtis taristu, kriitiline taristu
  fi: kriittinen infrastruktuuri, huoltovarmuus, huoltovarmuuden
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
  bg: обучение по киберсигурност, повишаване на осведомеността
  cs: školení kybernetické bezpečnosti, bezpečnostní školení
  da: sikkerhedskursus, awareness-træning
  de: Sicherheitsschulung, Security-Awareness, IT-Sicherheitsschulung
  el: εκπαίδευση στην κυβερνοασφάλεια, ευαισθητοποίηση σε θέματα ασφάλειας
  en: security awareness training, security awareness, cybersecurity training, phishing simulation, security training, cyber awareness
  es: formación en ciberseguridad, concienciación en seguridad, curso de ciberseguridad, concienciación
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
  pt: formação em cibersegurança, sensibilização para a segurança, curso de cibersegurança, ?sensibilização, formação em segurança
  ro: instruire în securitate cibernetică, conștientizarea securității, curs securitate cibernetică, cursuri de cybersecurity
  sk: školenie kybernetickej bezpečnosti, bezpečnostné povedomie
  sl: usposabljanje za kibernetsko varnost, ozaveščanje o varnosti
  sv: säkerhetsutbildning, säkerhetsmedvetenhet
  see: phishing, cybersecurity

cyber exercise:
  bg: учение по киберсигурност, учение за бедствия
  cs: kybernetické cvičení, krizové cvičení
  da: beredskabsøvelse, cyberøvelse
  de: Krisenübung, Notfallübung, Cyberübung
  el: άσκηση κυβερνοασφάλειας, άσκηση ετοιμότητας
  en: cyber exercise, emergency drill, crisis exercise, cyber range
  es: ciberejercicio, simulacro de emergencia, simulacro
  et: küberõppus, kriisiõppus
  fi: kyberharjoitus, valmiusharjoitus, kyberharjoituksen, valmiusharjoituksen
  fr: exercice de crise, exercice cyber, exercice d'évacuation
  ga: cleachtadh éigeandála, cibearchleachtadh
  hr: kibervježba, vježba civilne zaštite
  hu: kibergyakorlat, katasztrófavédelmi gyakorlat, kibergyakorlatok
  it: esercitazione di emergenza, esercitazione informatica
  lt: kibernetinės pratybos, civilinės saugos pratybos
  lv: kiberdrošības mācības, krīzes mācības
  mt: eżerċizzju ċibernetiku, eżerċizzju ta' emerġenza
  nl: cyberoefening, crisisoefening, rampenoefening
  pl: ćwiczenia cyberbezpieczeństwa, ćwiczenia kryzysowe
  pt: exercício de cibersegurança, simulacro
  ro: exercițiu cibernetic, exercițiu de urgență
  sk: kybernetické cvičenie, krízové cvičenie
  sl: kibernetska vaja, vaja zaščite in reševanja
  sv: cyberövning, krisövning, beredskapsövning
  see: civil protection, security incident

bug bounty:
  bg: програма за възнаграждения за уязвимости, докладване на уязвимости
  cs: odměna za nalezení chyby, hlášení zranitelností
  da: dusør for fejl, rapportering af sårbarheder
  de: Bug-Bounty, Schwachstellenmeldung, Fehlerprämie
  el: πρόγραμμα επιβράβευσης σφαλμάτων, αναφορά ευπαθειών
  en: bug bounty, vulnerability disclosure, responsible disclosure, security.txt
  es: recompensa por errores, divulgación de vulnerabilidades
  et: veapreemia, turvanõrkusest teatamine
  fi: haavoittuvuuspalkkio, haavoittuvuuksien ilmoittaminen, bug bounty
  fr: prime aux bogues, chasse aux bogues, divulgation de vulnérabilités
  ga: duais fabhtanna, nochtadh leochaileachta
  hr: nagrada za pronalazak pogreške, prijava ranjivosti
  hu: hibavadász program, sérülékenység bejelentése
  it: bug bounty, segnalazione di vulnerabilità
  lt: atlygis už rastas spragas, pranešimas apie spragas
  lv: kļūdu medību programma, ziņošana par ievainojamībām
  mt: żvelar ta' vulnerabbiltajiet, bug bounty
  nl: bug bounty, kwetsbaarheid melden
  pl: program nagród za błędy, zgłaszanie podatności, bug bounty
  pt: recompensa por erros, divulgação de vulnerabilidades
  ro: recompense pentru erori, raportarea vulnerabilităților
  sk: odmena za nájdenie chyby, nahlasovanie zraniteľností
  sl: nagrada za odkrite napake, prijava ranljivosti
  sv: buggbelöning, sårbarhetsrapportering
  see: vulnerability, penetration test

industrial security:
  bg: сигурност на промишлени системи, сигурност на интернет на нещата
  cs: bezpečnost průmyslových systémů, zabezpečení internetu věcí
  da: OT-sikkerhed, IoT-sikkerhed
  de: OT-Sicherheit, industrielle Sicherheit, IoT-Sicherheit
  el: ασφάλεια βιομηχανικών συστημάτων, ασφάλεια διαδικτύου των πραγμάτων
  en: industrial security, OT security, ICS security, IoT security
  es: ciberseguridad industrial, seguridad OT, seguridad del internet de las cosas
  et: tööstusautomaatika turve, asjade interneti turve
  fi: teollisuusautomaation tietoturva, IoT-tietoturva
  fr: sécurité des systèmes industriels, cybersécurité industrielle, sécurité de l'internet des objets
  ga: slándáil thionsclaíoch, slándáil idirlíon na rudaí
  hr: sigurnost industrijskih sustava, sigurnost interneta stvari
  hu: ipari kiberbiztonság, ipari rendszerek biztonsága, IoT-biztonság
  it: sicurezza industriale, sicurezza OT, sicurezza IoT
  lt: pramoninių sistemų saugumas, daiktų interneto saugumas
  lv: rūpniecisko sistēmu drošība, lietu interneta drošība
  mt: sigurtà industrijali, sigurtà tal-IoT
  nl: industriële beveiliging, OT-beveiliging, IoT-beveiliging
  pl: bezpieczeństwo systemów przemysłowych, bezpieczeństwo OT, bezpieczeństwo IoT
  pt: segurança industrial, segurança OT, segurança da internet das coisas
  ro: securitatea sistemelor industriale, securitatea internetului obiectelor
  sk: bezpečnosť priemyselných systémov, bezpečnosť internetu vecí
  sl: varnost industrijskih sistemov, varnost interneta stvari
  sv: OT-säkerhet, säkerhet i styrsystem, IoT-säkerhet
  see: industrial control system, cybersecurity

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
  nl: beveiligd berichtenverkeer, veilige communicatie, veilig mailen
  pl: bezpieczna komunikacja, szyfrowany komunikator
  pt: mensagens seguras, comunicações seguras
  ro: mesagerie securizată, comunicații securizate
  sk: bezpečná komunikácia, šifrované správy
  sl: varno sporočanje, varna komunikacija
  sv: säkra meddelanden, säker kommunikation, krypterad chatt
  see: end-to-end encryption

secure data exchange:
  bg: сигурен обмен на данни, защитен обмен на файлове
  cs: bezpečná výměna dat, bezpečný přenos souborů
  da: sikker dataudveksling, sikker filoverførsel
  de: sicherer Datenaustausch, sichere Dateiübertragung, Datentresor
  el: ασφαλής ανταλλαγή δεδομένων, ασφαλής μεταφορά αρχείων
  en: secure data exchange, secure file transfer, data vault, SFTP
  es: intercambio seguro de datos, transferencia segura de archivos
  et: turvaline andmevahetus, X-tee
  fi: turvallinen tiedonvaihto, turvallinen tiedonsiirto
  fr: échange sécurisé de données, transfert sécurisé de fichiers, coffre-fort numérique, partage sécurisé, envoi sécurisé
  ga: malartú slán sonraí
  hr: sigurna razmjena podataka, siguran prijenos datoteka
  hu: biztonságos adatcsere, biztonságos fájlátvitel
  it: scambio sicuro di dati, trasferimento sicuro di file, invio sicuro di file
  lt: saugus keitimasis duomenimis, saugus failų perdavimas
  lv: droša datu apmaiņa, droša failu pārsūtīšana
  mt: skambju sigur ta' data
  nl: veilige gegevensuitwisseling, veilige bestandsoverdracht, digitale kluis
  pl: bezpieczna wymiana danych, bezpieczny transfer plików
  pt: troca segura de dados, transferência segura de ficheiros
  ro: schimb securizat de date, transfer securizat de fișiere
  sk: bezpečná výmena údajov, bezpečný prenos súborov
  sl: varna izmenjava podatkov, varen prenos datotek
  sv: säkert datautbyte, säker filöverföring
  see: data sharing, encryption

privacy-enhancing technology:
  bg: технологии за защита на личните данни, диференциална поверителност
  cs: technologie zvyšující ochranu soukromí, diferenciální soukromí
  da: privatlivsfremmende teknologi, differential privacy
  de: datenschutzfördernde Technik, Differential Privacy, homomorphe Verschlüsselung
  el: τεχνολογία ενίσχυσης της ιδιωτικότητας, διαφορική ιδιωτικότητα
  en: privacy-enhancing technology, differential privacy, homomorphic encryption
  es: tecnología de protección de la privacidad, privacidad diferencial, cifrado homomórfico
  et: privaatsuskaitse tehnoloogia, diferentsiaalprivaatsus
  fi: yksityisyyttä parantava teknologia, differentiaalinen yksityisyys
  fr: technologie protectrice de la vie privée, confidentialité différentielle, chiffrement homomorphe
  ga: teicneolaíocht feabhsaithe príobháideachais
  hr: tehnologija za zaštitu privatnosti, diferencijalna privatnost
  hu: adatvédelmet erősítő technológia, differenciális adatvédelem
  it: tecnologia di tutela della privacy, privacy differenziale, crittografia omomorfica
  lt: privatumą didinanti technologija, diferencinis privatumas
  lv: privātuma uzlabošanas tehnoloģija, diferenciālais privātums
  mt: teknoloġija li ttejjeb il-privatezza
  nl: privacybevorderende technologie, privacyverhogende technologie, differentiële privacy
  pl: technologia zwiększająca prywatność, prywatność różnicowa, szyfrowanie homomorficzne
  pt: tecnologia de reforço da privacidade, privacidade diferencial
  ro: tehnologie de protecție a vieții private, confidențialitate diferențială
  sk: technológia na ochranu súkromia, diferenciálne súkromie
  sl: tehnologija za večjo zasebnost, diferencialna zasebnost
  sv: integritetshöjande teknik, differentiell integritet, homomorf kryptering
  see: anonymisation, data protection, confidential computing

bot protection:
  bg: защита от ботове, CAPTCHA
  cs: ochrana proti botům, CAPTCHA
  da: botbeskyttelse, CAPTCHA
  de: Bot-Schutz, CAPTCHA
  el: προστασία από bots, CAPTCHA
  en: bot protection, CAPTCHA, bot detection
  es: protección contra bots, CAPTCHA, reCAPTCHA, antibots
  et: robotilõks, CAPTCHA
  fi: bottisuojaus, CAPTCHA, bottisuojauksen
  fr: protection contre les robots, CAPTCHA, reCAPTCHA, anti-bot, anti-robot
  ga: cosaint ar róbait, CAPTCHA
  hr: zaštita od botova, CAPTCHA
  hu: botvédelem, CAPTCHA, botvédelmi
  it: protezione dai bot, CAPTCHA, reCAPTCHA, antibot
  lt: apsauga nuo robotų, CAPTCHA
  lv: aizsardzība pret robotiem, CAPTCHA
  mt: protezzjoni kontra l-bots, CAPTCHA
  nl: botbescherming, CAPTCHA
  pl: ochrona przed botami, CAPTCHA
  pt: proteção contra bots, CAPTCHA, reCAPTCHA, antibot
  ro: protecție împotriva boților, CAPTCHA
  sk: ochrana pred botmi, CAPTCHA
  sl: zaščita pred boti, CAPTCHA
  sv: botskydd, CAPTCHA
  see: email security, authentication

disinformation:
  bg: дезинформация, фалшиви новини, фейк новини, fake news, пропаганда, проверка на факти
  cs: dezinformace, falešné zprávy, hoax, fake news, propaganda, ověřování faktů
  da: desinformation, falske nyheder, fake news, misinformation, faktatjek, propaganda
  de: Desinformation, Falschmeldung, Fake News, Faktencheck, Falschnachrichten, Fakenews, Lügen im Netz
  el: παραπληροφόρηση, ψευδείς ειδήσεις, fake news
  en: disinformation, fake news, misinformation, fact-checking, conspiracy theories, propaganda
  es: desinformación, noticias falsas, verificación de datos, bulos, fake news, verificadores, propaganda
  et: desinformatsioon, väärinfo, valeuudised, libauudis, libauudised, propaganda, valeinfo
  fi: disinformaatio, valeuutiset, faktantarkistus, fake news, misinformaatio, valeuutinen, faktantarkistuksen
  fr: désinformation, infox, fausses nouvelles, vérification des faits, fake news, fausse information, fact-checking, propagande
  ga: bréagaisnéis, bréagnuacht, fake news, nuacht bhréige, bréagnuachta
  hr: dezinformacija, lažne vijesti, fake news, propaganda, provjera činjenica
  hu: dezinformáció, álhírek, fake news, tényellenőrzés
  it: disinformazione, notizie false, verifica dei fatti, fake news, bufale, fact checking, propaganda
  lt: dezinformacija, melagingos naujienos, melagienos, fake news, propaganda, netikros naujienos
  lv: dezinformācija, viltus ziņas, fake news, propaganda
  mt: diżinformazzjoni, aħbarijiet foloz, fake news
  nl: desinformatie, nepnieuws, factchecking, fake news, nepberichten, feitencontrole, propaganda
  pl: dezinformacja, fałszywe wiadomości, weryfikacja faktów, fake news, fact-checking, propaganda
  pt: desinformação, notícias falsas, verificação de factos, fake news, boatos, fact-checking, propaganda
  ro: dezinformare, știri false, fake news, știre falsă, dezinformări, propagandă
  sk: dezinformácia, falošné správy, hoax, fake news, propaganda, overovanie faktov, dezinformácií
  sl: dezinformacije, lažne novice, fake news, propaganda, preverjanje dejstev
  sv: desinformation, falska nyheter, faktagranskning, fake news, lögner på nätet, källkritik, propaganda
  see: deepfake, content moderation

content moderation:
  bg: модериране на съдържание, незаконно съдържание, реч на омразата, модерация, hate speech
  cs: moderování obsahu, nezákonný obsah, nenávistné projevy, moderace, hate speech
  da: indholdsmoderering, ulovligt indhold, hadtale, had på nettet, hadefulde kommentarer
  de: Inhaltemoderation, illegale Inhalte, Hassrede, Hass im Netz, Hate Speech
  el: εποπτεία περιεχομένου, παράνομο περιεχόμενο, ρητορική μίσους, ρητορική μίσους διαδίκτυο, λόγος μίσους
  en: content moderation, illegal content, hate speech
  es: moderación de contenidos, contenidos ilícitos, discurso de odio, odio en redes, mensajes de odio
  et: sisu modereerimine, ebaseaduslik sisu, vihakõne
  fi: sisällön moderointi, laiton sisältö, vihapuhe
  fr: modération des contenus, contenus illicites, discours de haine, haine en ligne, modérer des commentaires
  ga: modhnóireacht ábhair, ábhar neamhdhleathach, fuathchaint
  hr: moderiranje sadržaja, nezakonit sadržaj, govor mržnje, moderacija, hate speech
  hu: tartalommoderálás, jogellenes tartalom, gyűlöletbeszéd, gyűlöletbeszédek
  it: moderazione dei contenuti, contenuti illegali, incitamento all'odio, odio online, hate speech
  lt: turinio moderavimas, neteisėtas turinys, neapykantos kalba
  lv: satura moderēšana, nelikumīgs saturs, naida runa
  mt: moderazzjoni tal-kontenut, kontenut illegali, diskors ta' mibegħda
  nl: contentmoderatie, illegale inhoud, haatzaaien, haatberichten, online haat
  pl: moderowanie treści, nielegalne treści, mowa nienawiści, hejt, moderacja
  pt: moderação de conteúdos, conteúdos ilegais, discurso de ódio, ódio online
  ro: moderarea conținutului, conținut ilegal, discurs de ură, ură online, instigare la ură
  sk: moderovanie obsahu, nezákonný obsah, nenávistné prejavy, moderácia, hate speech
  sl: moderiranje vsebin, nezakonita vsebina, sovražni govor, moderiranje, hate speech
  sv: innehållsmoderering, olagligt innehåll, hatpropaganda, näthat, hatbrott på nätet
  see: disinformation, child protection online

child protection online:
  bg: безопасност на децата онлайн, родителски контрол, кибертормоз, онлайн тормоз, безопасен интернет
  cs: bezpečnost dětí na internetu, rodičovská kontrola, kyberšikana, šikana na internetu, bezpečný internet
  da: børns sikkerhed på nettet, forældrekontrol, digital mobning, mobning, børnesikring, mobning på nettet
  de: Jugendmedienschutz, Kindersicherung, Cybermobbing, Jugendschutz, Kinderschutz im Internet, Mobbing
  el: ασφάλεια παιδιών στο διαδίκτυο, γονικός έλεγχος, διαδικτυακός εκφοβισμός, ασφαλές διαδίκτυο, cyberbullying, σχολικός εκφοβισμός
  en: child protection online, child safety online, parental control, cyberbullying, online bullying, cyber bullying, kids online safety
  es: protección de menores en internet, control parental, ciberacoso, ciberbullying, control de padres, acoso en internet
  et: laste turvalisus internetis, vanemlik järelevalve, küberkiusamine, küberkiusamise
  fi: lasten turvallisuus verkossa, lapsilukko, nettikiusaaminen, kiusaaminen, nettikiusaaminen koulussa, nettikiusaamisen, kiusaamisen
  fr: protection des mineurs en ligne, contrôle parental, cyberharcèlement, contrôle des écrans, harcèlement en ligne, cyber-harcèlement
  ga: sábháilteacht leanaí ar líne, cibearbhulaíocht, cibearbhulaíochta
  hr: sigurnost djece na internetu, roditeljska kontrola, elektroničko nasilje, cyberbullying, siguran internet, nasilje na internetu
  hu: gyermekek online védelme, szülői felügyelet, internetes zaklatás, zaklatás, gyerekzár, online zaklatás
  it: protezione dei minori online, controllo parentale, cyberbullismo, parental control, bullismo online, cyber bullismo
  lt: vaikų saugumas internete, tėvų kontrolė, elektroninės patyčios, patyčios internete, saugus internetas
  lv: bērnu drošība internetā, vecāku kontrole, kiberhuligānisms, drošs internets, kibermobings
  mt: sikurezza tat-tfal online, cyberbullying, bullying onlajn, BeSmartOnline
  nl: online veiligheid van kinderen, ouderlijk toezicht, cyberpesten, pesten, kinderslot, veilig internetten
  pl: bezpieczeństwo dzieci w internecie, kontrola rodzicielska, cyberprzemoc, hejt w szkole, bezpieczny internet
  pt: proteção de menores em linha, controlo parental, ciberbullying, cyberbullying, bullying online
  ro: siguranța copiilor pe internet, control parental, hărțuire cibernetică, cyberbullying, bullying online, hărțuire online
  sk: bezpečnosť detí na internete, rodičovská kontrola, kyberšikana, šikana na internete, bezpečný internet
  sl: varnost otrok na spletu, starševski nadzor, spletno nasilje, varna raba interneta, safe.si, ustrahovanje na spletu
  sv: barns säkerhet på nätet, föräldrakontroll, nätmobbning, mobbning, barnlås, mobbning på nätet
  see: age verification, content moderation, child protection

anonymity:
  bg: анонимност, анонимен достъп, анонимен, анонимно
  cs: anonymita, anonymní přístup, anonymní
  da: anonymitet, anonym adgang
  de: Anonymität, anonymes Surfen, Tor-Netzwerk
  el: ανωνυμία, ανώνυμη περιήγηση, Tor
  en: anonymity, anonymous browsing, Tor
  es: anonimato, navegación anónima
  et: anonüümsus
  fi: anonymiteetti, nimettömyys, nimettömyyden
  fr: anonymat, navigation anonyme
  ga: anaithnideacht, ?gan ainm
  hr: anonimnost, anoniman, anonimno
  hu: anonimitás, névtelenség
  it: anonimato, navigazione anonima
  lt: anonimiškumas, anonimas
  lv: anonimitāte
  mt: anonimità
  nl: anonimiteit, anoniem surfen
  pl: anonimowość, anonimowy, anonimowo
  pt: anonimato, navegação anónima
  ro: anonimat
  sk: anonymita, anonymný
  sl: anonimnost, anonimen, anonimno
  sv: anonymitet, anonym surfning
  see: anonymisation, privacy

video surveillance:
  bg: видеонаблюдение, камера за наблюдение, ?камери, CCTV, охранителна камера, камера за дома
  cs: kamerový systém, kamerový dohled, bezpečnostní kamera, CCTV, kamera na dům, kamerové systémy
  da: videoovervågning, tv-overvågning, overvågningskamera, CCTV, kameraovervågning
  de: Videoüberwachung, Überwachungskamera, Überwachungskameras, Kameraüberwachung, CCTV
  el: βιντεοεπιτήρηση, κάμερα ασφαλείας, κλειστό κύκλωμα τηλεόρασης, CCTV, ?κάμερες
  en: video surveillance, CCTV, surveillance camera, security camera, camera surveillance, CCTV camera
  es: videovigilancia, cámara de vigilancia, cámara de seguridad, ?cámaras, CCTV
  et: videovalve, valvekaamera, turvakaamera, CCTV
  fi: kameravalvonta, valvontakamera, videovalvonta, turvakamera
  fr: vidéosurveillance, vidéoprotection, caméra de surveillance, caméra, vidéo-surveillance
  ga: físfhaireachas, ceamara slándála, CCTV, ceamaraí slándála, físfhaireachais
  hr: videonadzor, nadzorna kamera, CCTV, kamera za kuću, video nadzor, sigurnosna kamera
  hu: térfigyelő kamera, kamerás megfigyelés, biztonsági kamera, térfigyelő kamerák, biztonsági kamerák, kamerarendszer, CCTV
  it: videosorveglianza, telecamera di sorveglianza, telecamere, telecamera, telecamere di sicurezza, TVCC
  lt: vaizdo stebėjimas, stebėjimo kamera, apsaugos kamera, vaizdo kameros, CCTV
  lv: videonovērošana, novērošanas kamera, videokameras, drošības kamera, CCTV
  mt: sorveljanza bil-vidjo, kamera tas-sigurtà, CCTV, kameras
  nl: cameratoezicht, bewakingscamera, camerabewaking, bewakingscamera's, beveiligingscamera, CCTV
  pl: monitoring wizyjny, kamera monitoringu, kamera przemysłowa, monitoring miejski, CCTV, ?kamery, kamera do domu
  pt: videovigilância, câmara de vigilância, videomonitoramento, ?câmaras, CCTV, câmera de segurança
  ro: supraveghere video, cameră de supraveghere, camere video, CCTV, ?camere
  sk: kamerový systém, kamerový dohľad, bezpečnostná kamera, ?kamery, CCTV, kamera na dom, kamerové systémy
  sl: videonadzor, nadzorna kamera, varnostna kamera, CCTV, kamera za hišo, videonadzorni
  sv: kameraövervakning, övervakningskamera, kamerabevakning, säkerhetskamera, bevakningskamera, CCTV
  see: building security, video analysis, face recognition

alarm system:
  bg: алармена система, охранителна система, СОТ, аларма, аларма за дома
  cs: poplašné zařízení, zabezpečovací systém, alarm, alarm do domu, EZS
  da: alarmanlæg, tyverialarm, alarmsystem, alarm, husalarm
  de: Alarmanlage, Einbruchmeldeanlage, Alarmsystem, Alarm, Einbruchalarm
  el: σύστημα συναγερμού, συναγερμός, συναγερμός σπιτιού
  en: alarm system, burglar alarm, intruder alarm, alarm, house alarm
  es: sistema de alarma, alarma antirrobo, alarma, alarma para casa, alarma de hogar
  et: valvesignalisatsioon, häiresüsteem, alarm, signalisatsioon, häire, koduvalve
  fi: hälytysjärjestelmä, murtohälytin, hälytin, hälytys, hälyttimet, murtohälyttimet, kotihälytin
  fr: système d'alarme, alarme anti-intrusion, alarme, alarme maison, télésurveillance
  ga: córas aláraim, aláram buirgléara, aláraim, aláram tí
  hr: alarmni sustav, protuprovalni alarm, alarm, alarm za kuću, alarmni
  hu: riasztórendszer, riasztó, betörésjelző, lakásriasztó, riasztás
  it: sistema di allarme, antifurto, allarme, antifurto casa, impianto di allarme
  lt: signalizacija, apsaugos sistema, aliarmo sistema
  lv: signalizācija, trauksmes sistēma
  mt: sistema ta' allarm, allarm, alarms
  nl: alarmsysteem, inbraakalarm, ?alarm, alarminstallatie, inbraakbeveiliging
  pl: system alarmowy, alarm antywłamaniowy, alarm, alarm domowy
  pt: sistema de alarme, alarme antirroubo, alarme, alarme para casa
  ro: sistem de alarmă, alarmă antiefracție, alarmă, alarmă casă, sisteme de alarmă
  sk: poplašné zariadenie, zabezpečovací systém, alarm, alarm do domu, EZS
  sl: alarmni sistem, protivlomni alarm, alarm, alarm za hišo, alarmni
  sv: larmsystem, inbrottslarm, larm, hemlarm, villalarm
  see: burglary, building security, fire alarm

building security:
  bg: физическа охрана, охрана на сгради, охранителна фирма, охрана, охранител, пазач
  cs: ostraha objektů, fyzická ostraha, bezpečnostní agentura, ochranka, hlídač, ostraha, strážný
  da: vagtselskab, bygningssikkerhed, vagt, sikkerhedsvagt, dørmand, bevogtning, dørmænd
  de: Gebäudesicherheit, Wachschutz, Sicherheitsdienst, Objektschutz, Wachdienst, Security-Dienst, Türsteher
  el: φύλαξη κτιρίων, εταιρεία φύλαξης, φυσική ασφάλεια, σεκιούριτι, security
  en: building security, physical security, security guard, security company, watchman, ?guards, bouncer
  es: seguridad física, vigilante de seguridad, seguridad privada, vigilantes, guardia de seguridad, ?portero
  et: hoone valve, turvafirma, turvamees, füüsiline turve, turvateenus, turvamehed, G4S
  fi: kiinteistöturvallisuus, vartiointi, vartija, fyysinen turvallisuus, järjestyksenvalvoja, turvallisuuspalvelu, vartiointiliike
  fr: sécurité des bâtiments, gardiennage, sécurité privée, agent de sécurité, vigile, ?gardien, société de sécurité
  ga: slándáil foirgneamh, garda slándála, gardaí slándála, comhlacht slándála
  hr: zaštita objekata, tjelesna zaštita, zaštitar, čuvar, osiguranje objekta, zaštitarska tvrtka
  hu: őrzés-védelem, vagyonvédelem, biztonsági őr, vagyonőr, portás, őr, őrzés-védelmi
  it: sicurezza degli edifici, vigilanza privata, guardia giurata, sicurezza fisica, vigilantes, ?vigilanza, ?portiere
  lt: pastatų apsauga, fizinė sauga, apsaugos darbuotojas, apsauga, saugos tarnyba, apsaugininkas
  lv: ēku apsardze, apsardze, apsargs, fiziskā drošība
  mt: sigurtà tal-bini, gwardjan tas-sigurtà, security
  nl: gebouwbeveiliging, bewaking, beveiliger, fysieke beveiliging, beveiligingsbedrijf, bewaker, portier
  pl: ochrona obiektów, ochrona fizyczna, ochroniarz, agencja ochrony, ochrona, ochrona mienia, stróż
  pt: segurança de edifícios, segurança privada, vigilante, segurança física, segurança de prédio, empresa de segurança
  ro: pază și protecție, securitatea clădirilor, agent de pază, securitate fizică, paznic, firmă de pază, bodyguard
  sk: ochrana objektov, strážna služba, súkromná bezpečnostná služba, strážnik objektu, SBS, ochranka, strážnik
  sl: varovanje objektov, varnostnik, fizično varovanje, varovanje, čuvaj, varnostna služba
  sv: fastighetssäkerhet, bevakningsföretag, väktare, fysisk säkerhet, ordningsvakt, vaktbolag, bevakning
  see: video surveillance, alarm system, door access system

burglary:
  bg: кражба, взлом, обир, крадец, крада, крадци
  cs: vloupání, krádež, loupež, zloděj, krást, vloupat, lupič
  da: indbrud, tyveri, røveri, tyv, stjålet, stjæle, indbrudstyv
  de: Einbruch, Diebstahl, Raub, Dieb, gestohlen, stehlen, Wohnungseinbruch, Einbrüche
  el: διάρρηξη, κλοπή, ληστεία, κλέφτης
  en: burglary, theft, robbery, stolen goods, burglar, thief, stolen
  es: robo, hurto, robo con fuerza, ladrones, atraco, robo en viviendas
  et: sissemurdmine, vargus, röövimine, vargused, röövimised, sissemurdmise
  fi: murto, varkaus, ryöstö, varas, varkaudet, varastettu, varastaa
  fr: cambriolage, vol avec effraction, vols et cambriolages, cambrioleur, cambriolé
  ga: buirgléireacht, gadaíocht, robáil, gadaí, goid, buirgléirí, gadaíochta
  hr: provala, krađa, razbojništvo, lopov, ukrasti, provalnik, provalnici
  hu: betörés, lopás, rablás, tolvaj, ellopták, betörő, ellopott
  it: furto, furto con scasso, rapina, ladri, scippo, furti in abitazione
  lt: vagystė, įsilaužimas į būstą, plėšimas, vagis, apvogė
  lv: zādzība, ielaušanās mājoklī, laupīšana, zaglis, apzagts
  mt: serq, serqa, ħalliel, ħallelin
  nl: inbraak, diefstal, woninginbraak, inbreker, dief, gestolen, stelen, inbraken
  pl: włamanie, kradzież, rozbój, złodziej, kraść, złodzieja, włamania
  pt: furto, assalto, roubo, ladrão, ladrões
  ro: furt, spargere, tâlhărie, furturi, hoț, spargeri
  sk: vlámanie, krádež, lúpež, zlodej, kradnúť, vlámať, zlodeja
  sl: vlom, tatvina, rop, tat, ukrasti, vlomilec, vlomilca
  sv: inbrott, stöld, rån, tjuv, stulen, stjäla, inbrottstjuv
  see: crime, alarm system

public safety:
  bg: обществена безопасност, обществен ред
  cs: veřejná bezpečnost, veřejný pořádek
  da: offentlig sikkerhed, offentlig orden, tryghed
  de: öffentliche Sicherheit, innere Sicherheit, Ordnung und Sicherheit
  el: δημόσια ασφάλεια, δημόσια τάξη, ασφάλεια πολιτών
  en: public safety, public security, public order, homeland security
  es: seguridad pública, seguridad ciudadana, orden público, inseguridad, seguridad en la calle
  et: avalik kord, avalik julgeolek, siseturvalisus
  fi: yleinen turvallisuus, yleinen järjestys, sisäinen turvallisuus
  fr: sécurité publique, sécurité intérieure, ordre public, insécurité, maintien de l'ordre
  ga: sábháilteacht phoiblí, slándáil phoiblí
  hr: javna sigurnost, javni red
  hu: közbiztonság, közrend
  it: sicurezza pubblica, ordine pubblico, sicurezza urbana, sicurezza dei cittadini, sicurezza in città
  lt: viešasis saugumas, viešoji tvarka
  lv: sabiedriskā drošība, sabiedriskā kārtība
  mt: sigurtà pubblika, ordni pubbliku
  nl: openbare veiligheid, openbare orde, veiligheid op straat
  pl: bezpieczeństwo publiczne, porządek publiczny
  pt: segurança pública, ordem pública, insegurança, segurança na rua
  ro: siguranță publică, ordine publică, siguranța cetățenilor, siguranță pe stradă
  sk: verejná bezpečnosť, verejný poriadok
  sl: javna varnost, javni red
  sv: allmän säkerhet, allmän ordning, inre säkerhet
  see: police, crime, civil protection

fire:
  bg: пожар, пожари, огън, запалване
  cs: požár, požáry, oheň, ohně
  da: brand, ildebrand, ?ild, bygningsbrand, ?brænder
  de: Brand, Feuer, Brandfall, Großbrand, brennt, Feuerwehreinsatz
  el: πυρκαγιά, φωτιά, φωτιές, πυρκαγιές, εμπρησμός
  en: fire, fires, fire incident, burn, house fire, blaze
  es: incendio, incendios, fuego, quemar, arder
  et: tulekahju, põleng
  fi: tulipalo, palo, rakennuspalo, ?tuli, palaa
  fr: incendie, incendies, feu, ?feux, brûler
  ga: dóiteán, tine, dóiteáin, tinte
  hr: požar, požari, vatra
  hu: tűzeset, tűz, lakástűz, tűzesetek
  it: incendio, incendi, fuoco, bruciare
  lt: gaisras, gaisrai, ugnis, liepsna
  lv: ugunsgrēks, ugunsgrēki, uguns, liesmas
  mt: nar, ħruq, nirien kbar, ħruqija
  nl: brand, brandmelding, brandend, vuur
  pl: pożar, pożary, pali się, ogień
  pt: incêndio, incêndios, fogo, arder, queimar
  ro: incendiu, incendii, foc, focuri, foc în casă, arde
  sk: požiar, požiare, oheň
  sl: požar, požari, ogenj
  sv: brand, eldsvåda, bränder, eld, brinner, villabrand, brandutryckning
  see: fire brigade, fire protection, wildfire

fire protection:
  bg: противопожарна защита, пожарогасител, противопожарен, противопожарни
  cs: požární ochrana, požární bezpečnost, hasicí přístroj, hasičák, požární
  da: brandsikring, brandsikkerhed, brandslukker, ildslukker, brandtæppe, sprinkler
  de: vorbeugender Brandschutz, Feuerlöscher, Löschanlage, Brandschutzverordnung, Sprinkler
  el: πυροπροστασία, πυρασφάλεια, πυροσβεστήρας, πιστοποιητικό πυρασφάλειας
  en: fire protection, fire safety, fire extinguisher, sprinkler, extinguisher, fire prevention
  es: protección contra incendios, extintor, seguridad contra incendios
  et: tuleohutus, tulekustuti, tuleohutuse nõuded
  fi: paloturvallisuus, palontorjunta, sammutin, palosammutin, sammutuspeite, sammuttimet, sprinkleri
  fr: protection incendie, sécurité incendie, extincteur, SSIAP
  ga: sábháilteacht ó dhóiteán, cosaint ar dhóiteán, múchtóir dóiteáin, múchtóirí dóiteáin
  hr: zaštita od požara, vatrogasni aparat, protupožarni, aparat za gašenje
  hu: tűzvédelem, tűzbiztonság, tűzoltó készülék, tűzoltókészülék, poroltó, sprinkler, tűzvédelmi
  it: protezione antincendio, sicurezza antincendio, estintore, antincendio, prevenzione incendi
  lt: priešgaisrinė sauga, gaisrinė sauga, gesintuvas, priešgaisrinės priemonės
  lv: ugunsdrošība, ugunsdzēsības aparāts, ugunsdzēšamie aparāti
  mt: protezzjoni min-nar, sigurtà min-nar, fire extinguisher, apparat tat-tifi
  nl: brandveiligheid, brandpreventie, brandblusser, blusdeken
  pl: ochrona przeciwpożarowa, bezpieczeństwo pożarowe, gaśnica, ppoż, przeciwpożarowy
  pt: proteção contra incêndios, segurança contra incêndios, extintor, prevenção de incêndios, SCIE
  ro: protecție împotriva incendiilor, securitate la incendiu, extinctor, PSI, stingător, autorizație ISU, extinctoare
  sk: požiarna ochrana, ochrana pred požiarmi, hasiaci prístroj, hasičák, požiarny
  sl: požarna varnost, varstvo pred požarom, gasilni aparat, gasilniki, požarni
  sv: brandskydd, brandsäkerhet, brandsläckare, brandfilt, sprinkler, brandskyddskontroll
  see: fire, fire alarm, fire hydrant

fire alarm:
  bg: пожароизвестяване, пожароизвестителна система, детектор за дим, димен датчик, датчик за дим
  cs: požární hlásič, detektor kouře, elektrická požární signalizace, hlásič kouře, EPS, hlásič požáru
  da: brandalarm, røgalarm, røgdetektor, brandmelder
  de: Brandmeldeanlage, Rauchmelder, Feuermelder, Feueralarm, Brandmelder
  el: πυρανίχνευση, ανιχνευτής καπνού, συναγερμός πυρκαγιάς
  en: fire alarm, smoke detector, smoke alarm
  es: alarma de incendios, detector de humo, alarma de humo
  et: tulekahjusignalisatsioon, suitsuandur, vinguandur
  fi: paloilmoitin, palovaroitin, savuilmaisin, palohälytin, palovaroittimet, häkävaroitin, palohälytys
  fr: alarme incendie, détecteur de fumée, DAAF
  ga: aláram dóiteáin, brathadóir deataigh, brathadóirí deataigh, aláram deataigh
  hr: vatrodojava, detektor dima, dojava požara, detektor požara, dimni alarm
  hu: tűzjelző, füstérzékelő, füstjelző, tűzriasztás, szén-monoxid-érzékelő
  it: allarme antincendio, rilevatore di fumo, allarme incendio, sensore fumo
  lt: gaisro signalizacija, dūmų detektorius, dūmų jutiklis
  lv: ugunsgrēka signalizācija, dūmu detektors
  mt: allarm tan-nar, ditekter tad-duħħan, smoke detector
  nl: brandalarm, rookmelder, brandmeldinstallatie, brandmelder, koolmonoxidemelder
  pl: alarm pożarowy, czujnik dymu, sygnalizacja pożarowa, czujnik czadu, czujka dymu
  pt: alarme de incêndio, detetor de fumo, detector de fumaça
  ro: alarmă de incendiu, detector de fum, detectoare de fum, senzor de fum
  sk: požiarny hlásič, detektor dymu, požiarna signalizácia, hlásič dymu, EPS
  sl: požarni alarm, javljalnik požara, detektor dima, dimni alarm, senzor dima
  sv: brandlarm, brandvarnare, rökdetektor, rökvarnare
  see: fire protection, alarm system

fire hydrant:
  bg: пожарен хидрант, хидрант
  cs: hydrant, požární hydrant
  da: brandhane, brandhydrant, hydrant
  de: Hydrant, Löschwasser, Feuerlöschteich, Hydranten
  el: πυροσβεστικός κρουνός, υδροστόμιο
  en: fire hydrant, hydrant, firefighting water
  es: hidrante, boca de incendio, boca de incendios
  et: hüdrant, tuletõrjehüdrant, tuletõrje veevõtukoht, hüdrandid, tuletõrjehüdrandi
  fi: paloposti, sammutusvesi, sammutusveden
  fr: borne incendie, bouche d'incendie, poteau d'incendie, hydrant, poteau incendie
  ga: hiodrant, hiodrant dóiteáin
  hr: hidrant, vatrogasni hidrant
  hu: tűzcsap, oltóvíz
  it: idrante, idrante antincendio, idranti
  lt: gaisrinis hidrantas, hidrantas
  lv: ugunsdzēsības hidrants, hidrants
  mt: idrant, idrant tan-nar
  nl: brandkraan, hydrant, bluswater
  pl: hydrant, hydrant przeciwpożarowy
  pt: boca de incêndio, hidrante, marco de incêndio
  ro: hidrant, hidrant de incendiu
  sk: hydrant, požiarny hydrant
  sl: hidrant, požarni hidrant
  sv: brandpost, brandhydrant, släckvatten
  see: fire brigade, fire protection

disaster:
  bg: бедствие, природно бедствие, авария, бедствия, природни бедствия
  cs: katastrofa, živelní pohroma, mimořádná událost, pohroma, neštěstí
  da: katastrofe, naturkatastrofe
  de: Katastrophe, Naturkatastrophe, Unglück, Katastrophenfall
  el: καταστροφή, φυσική καταστροφή
  en: disaster, natural disaster, catastrophe, calamity
  es: desastre, catástrofe, desastre natural, catástrofe natural, calamidad
  et: katastroof, loodusõnnetus, suurõnnetus, õnnetused, loodusõnnetused, suurõnnetused
  fi: katastrofi, luonnonkatastrofi, suuronnettomuus, onnettomuustilanne, suuronnettomuuden, onnettomuustilanteen
  fr: catastrophe, catastrophe naturelle, sinistre
  ga: tubaiste, tubaiste nádúrtha, tubaistí
  hr: katastrofa, prirodna katastrofa, elementarna nepogoda, nepogoda
  hu: katasztrófa, természeti katasztrófa
  it: disastro, catastrofe, calamità naturale, calamità
  lt: nelaimė, stichinė nelaimė, katastrofa
  lv: katastrofa, dabas katastrofa, dabas stihija, nelaime
  mt: diżastru, diżastru naturali
  nl: natuurramp, ramp, catastrofe
  pl: klęska żywiołowa, katastrofa, katastrofa naturalna, klęska, kataklizm
  pt: catástrofe, desastre natural, calamidade, desastre, desastres naturais
  ro: dezastru, dezastru natural, catastrofă, calamitate, dezastre, dezastre naturale
  sk: katastrofa, živelná pohroma, prírodná katastrofa, pohroma, nešťastie
  sl: naravna nesreča, katastrofa, ?nesreča, ujma
  sv: katastrof, naturkatastrof
  see: civil protection, evacuation, flood, earthquake

emergency plan:
  bg: авариен план, план за действие при бедствия
  cs: havarijní plán, krizový plán, nouzový plán, krizové plány
  da: beredskabsplan, nødplan
  de: Einsatzplan, Alarmplan, Krisenplan, Katastrophenplan, Katastrophenschutzplan, Notfallpläne
  el: σχέδιο έκτακτης ανάγκης, σχέδιο αντιμετώπισης κρίσεων
  en: emergency plan, crisis plan, emergency preparedness, preparedness
  es: plan de emergencia, preparación para emergencias, plan de autoprotección
  et: hädaolukorra plaan, kriisiplaan, kriisivalmidus, kriisideks valmistumine
  fi: valmiussuunnitelma, pelastussuunnitelma
  fr: plan d'urgence, plan de secours, plan communal de sauvegarde, ORSEC
  ga: plean éigeandála, ullmhacht éigeandála
  hr: plan zaštite i spašavanja, krizni plan, plan za izvanredne situacije
  hu: veszélyelhárítási terv, vészhelyzeti terv
  it: piano di emergenza, piano di protezione civile, piano di evacuazione comunale
  lt: ekstremaliųjų situacijų planas, pasirengimas ekstremalioms situacijoms
  lv: ārkārtas rīcības plāns, civilās aizsardzības plāns
  mt: pjan ta' emerġenza, pjan ta' kontinġenza
  nl: noodplan, rampenplan, crisisplan
  pl: plan awaryjny, plan zarządzania kryzysowego, plan kryzysowy, plan kryzysowy firmy
  pt: plano de emergência, preparação para emergências, plano municipal de emergência, medidas de autoproteção
  ro: plan de urgență, plan de intervenție, planuri de urgență, plan de apărare
  sk: havarijný plán, krízový plán, núdzový plán
  sl: načrt zaščite in reševanja, krizni načrt
  sv: beredskapsplan, krisplan
  see: civil protection, evacuation

evacuation:
  bg: евакуация, евакуационен маршрут, евакуирам, евакуационен, евакуационни
  cs: evakuace, úniková cesta, evakuovat, evakuační
  da: evakuering, flugtvej, evakuere, samlingssted
  de: Evakuierung, Fluchtweg, Sammelplatz, Rettungsweg, evakuieren
  el: εκκένωση, οδός διαφυγής, χώρος συγκέντρωσης
  en: evacuation, evacuation route, assembly point, escape route, muster point
  es: evacuación, vía de evacuación, punto de encuentro, evacuar, vías de evacuación, ruta de evacuación
  et: evakuatsioon, evakuatsioonitee
  fi: evakuointi, poistumistie, kokoontumispaikka, evakuoida, hätäpoistuminen, evakuoinnin, poistumisteiden
  fr: évacuation, issue de secours, point de rassemblement
  ga: aslonnú, bealach éalaithe, aslonnaithe
  hr: evakuacija, put za evakuaciju, evakuirati, evakuacijski
  hu: kiürítés, evakuáció, menekülési útvonal, evakuálni, kimenekítés
  it: evacuazione, via di fuga, punto di raccolta
  lt: evakuacija, evakuacijos kelias
  lv: evakuācija, evakuācijas ceļš
  mt: evakwazzjoni
  nl: evacuatie, vluchtroute, verzamelplaats, evacueren, ontruiming, vluchtweg, vluchtroutes
  pl: ewakuacja, droga ewakuacyjna, ewakuować, ewakuacyjny
  pt: evacuação, saída de emergência, ponto de encontro, evacuar, via de evacuação
  ro: evacuare, cale de evacuare, evacuări, căi de evacuare
  sk: evakuácia, úniková cesta, evakuovať, evakuačný, evakuácií, únikových ciest
  sl: evakuacija, evakuacijska pot, evakuirati, evakuacijski
  sv: evakuering, utrymning, utrymningsväg, återsamlingsplats, evakuera, utrymma
  see: disaster, emergency shelter, emergency plan

emergency shelter:
  bg: бомбоубежище, скривалище, защитно съоръжение, бункер, скривалища, бомбоубежища
  cs: protiletecký kryt, úkryt, civilní kryt, kryt, bunkr
  da: beskyttelsesrum, bunker, sikringsrum
  de: Schutzraum, Bunker, Luftschutzkeller, Notunterkunft, Bunkeranlage
  el: καταφύγιο, καταφύγιο πολιτικής άμυνας
  en: emergency shelter, bomb shelter, air-raid shelter, bunker, nuclear shelter, ?shelters
  es: refugio antiaéreo, refugio de emergencia, búnker, refugio nuclear, punto de evacuación
  et: varjumiskoht, varjumiskohti
  fi: pommisuoja, sirpalesuoja
  fr: abri antiaérien, abri d'urgence, bunker, abris, abri antiatomique
  ga: foscadán éigeandála, foscadán aer-ruathair
  hr: sklonište, zaklon, bunker
  hu: óvóhely, bunker
  it: rifugio antiaereo, bunker, ricovero di emergenza, rifugio antiatomico, aree di emergenza, aree di attesa
  lt: slėptuvė, priedangos žemėlapis
  lv: bumbu patvertne
  mt: xelter, xelter tal-gwerra
  nl: schuilkelder, noodopvang, bunker, schuilplaats
  pl: schron, miejsce schronienia, bunkier, ukrycie, bunkry, miejsce ewakuacji
  pt: abrigo antiaéreo, abrigo de emergência, bunker, abrigo nuclear
  ro: adăpost antiaerian, adăpost de protecție civilă, buncăr, buncăre, adăposturi antiaeriene, adăposturi
  sk: protiletecký kryt, úkryt civilnej ochrany, bunker, kryt, úkryt, bunkru
  sl: zaklonišče, bunker, bunkerji
  sv: bunker, bunkrar, skyddsrummen
  see: civil protection, evacuation

alert notification:
  bg: известие, известяване, аларма за събитие, известия, уведомление, предупреждение, напомняне
  cs: upozornění, notifikace, oznámení, upozornit, oznámit, připomínka, připomínek
  da: notifikation, varsling, advisering, advarsel, besked ved alarm, sirenevarsel
  de: Benachrichtigung, Alarmierung, Push-Nachricht, Alarmmeldung, Alert
  el: ειδοποίηση, ειδοποιήσεις, alert, ενημέρωση με μήνυμα
  en: alert notification, notification, alerting
  es: notificación, notificaciones, aviso, ?alertas
  et: teavitus, hoiatusteade, teavitused, teade, hoiatusteated, teated
  fi: ilmoitus, hälytysviesti, ilmoitukset, hälytysviestit, varoitus, notifikaatio, varoituksen
  fr: notification, alerte, notifications, ?prévenir
  ga: fógra, fógraí, foláireamh
  hr: obavijest, upozorenje, obavješćivanje, podsjetnik, podsjetnici
  hu: értesítés, figyelmeztetés, riasztási értesítés
  it: notifica, avviso, notifiche, ?alert
  lt: pranešimas, įspėjimas
  lv: paziņojums, brīdinājums
  mt: notifika, twissija, alert
  nl: melding, notificatie, waarschuwing, notificaties, alert
  pl: powiadomienie, powiadomienia, alert, alarmowanie, przypomnienie
  pt: notificação, notificações, alerta, avisar
  ro: notificare, notificări, alertă, ?avertizare, ?avertizări
  sk: upozornenie, notifikácia, oznámenie, upozorniť, oznámiť, pripomienka, pripomienok
  sl: obvestilo, opozorilo, obveščanje, opomnik
  sv: notis, avisering, varning, larm-sms, notifikation
  see: IT monitoring, public warning

emergency radio:
  bg: радиовръзка за спешни служби, TETRA
  cs: rádiová síť záchranných složek, TETRA
  da: beredskabsradio, SINE, TETRA
  de: Behördenfunk, Digitalfunk, BOS-Funk, TETRA
  el: ραδιοεπικοινωνίες έκτακτης ανάγκης, TETRA
  en: emergency radio, public safety radio, TETRA, mission-critical communication
  es: radio de emergencias, red de emergencias, TETRA
  et: operatiivraadioside, ESTER, TETRA
  fi: viranomaisverkko, viranomaisradio, VIRVE, TETRA
  fr: radio de secours, réseau radio du futur, TETRA
  ga: raidió éigeandála, TETRA
  hr: radiokomunikacija žurnih službi, TETRA
  hu: egységes digitális rádiórendszer, EDR, TETRA
  it: radio di emergenza, rete radio di emergenza, TETRA
  lt: tarnybinis radijo ryšys, TETRA
  lv: operatīvo dienestu radiosakari, TETRA
  mt: radju ta' emerġenza, TETRA
  nl: noodcommunicatie, C2000, TETRA
  pl: łączność służb ratunkowych, łączność krytyczna, TETRA
  pt: rádio de emergência, SIRESP, TETRA
  ro: comunicații radio de urgență, TETRA
  sk: rádiová sieť záchranných zložiek, TETRA
  sl: radijske zveze reševalnih služb, TETRA
  sv: blåljusradio, Rakel, TETRA
  see: emergency services, civil protection

weapon:
  bg: оръжие, огнестрелно оръжие, разрешително за оръжие, оръжия, пистолет, муниции, пушка
  cs: zbraň, střelná zbraň, zbrojní průkaz, pistole, střelivo
  da: våben, skydevåben, våbentilladelse, pistol, gevær, jagtvåben
  de: Waffe, Schusswaffe, Waffenschein, Pistole, Waffenbesitzkarte
  el: όπλο, πυροβόλο όπλο, οπλοφορία, άδεια οπλοφορίας
  en: weapon, firearm, gun licence, gun, rifle
  es: arma, arma de fuego, licencia de armas, armas, pistola, escopeta, armas de fuego
  et: relv, tulirelv, relvaluba, püss, relvaloa
  fi: ase, ampuma-ase, aselupa, pistooli, metsästysase, kivääri, aseluvan
  fr: arme, arme à feu, permis de port d'arme, armes, fusil
  ga: ?arm, arm tine, ceadúnas arm tine, gunna, gunnaí, airm tine
  hr: oružje, vatreno oružje, oružni list, pištolj, streljivo, puška
  hu: fegyver, lőfegyver, fegyvertartási engedély, pisztoly, puska, puskák
  it: arma, arma da fuoco, porto d'armi, armi, pistola, fucile, armi da fuoco
  lt: ginklas, šaunamasis ginklas, leidimas ginklui, šautuvas
  lv: ierocis, šaujamierocis, ieroča atļauja, šautene
  mt: ?arma, arma tan-nar, xkubetta, liċenzja tal-armi
  nl: ?wapen, vuurwapen, wapenvergunning, wapens, pistool, geweer
  pl: broń, broń palna, pozwolenie na broń, pistolet, amunicja, karabin
  pt: arma, arma de fogo, licença de arma, armas, pistola, espingarda, armas de fogo
  ro: armă, armă de foc, permis de armă, arme, pistol, pușcă, arme de foc
  sk: zbraň, strelná zbraň, zbrojný preukaz, pištoľ, strelivo, puška
  sl: orožje, strelno orožje, orožni list, pištola, strelivo, puška
  sv: vapen, skjutvapen, vapenlicens, gevär, pistol, vapenlicenser
  see: crime, armed forces

unexploded ordnance:
  bg: невзривен боеприпас, взривни вещества, експлозив, бомба, сапьор
  cs: nevybuchlá munice, výbušniny, pyrotechnik, bomba, munice, mina, pyrotechnici
  da: ueksploderet ammunition, sprængstof, bombe
  de: Kampfmittel, Blindgänger, Sprengstoff, Bombenfund
  el: πυρομαχικά που δεν έχουν εκραγεί, εκρηκτικά, βόμβα, νάρκες
  en: unexploded ordnance, explosives, bomb disposal, unexploded bomb, bomb, landmine
  es: munición sin explotar, explosivos, artefacto explosivo, bomba sin explotar
  et: lõhkemata lahingumoon, lõhkeaine, demineerimine, pomm, miinid, demineerija, demineerimise
  fi: räjähtämätön ammus, räjähteet, raivaus räjähteistä
  fr: munition non explosée, explosifs, déminage
  ga: ordanás neamhphléasctha, pléascáin, buama, buamaí
  hr: neeksplodirano ubojno sredstvo, eksploziv, razminiranje, bomba, mina, minski sumnjivo
  hu: fel nem robbant lőszer, robbanóanyag, bombahatástalanítás
  it: ordigno inesploso, esplosivi, bonifica bellica
  lt: nesprogusi amunicija, sprogmenys, išminavimas, bomba, minos
  lv: nesprāgusi munīcija, sprāgstvielas, atmīnēšana, bumba, mīnas, spridzeklis
  mt: munizzjon mhux splodut, splussivi, bomba
  nl: niet-ontplofte explosieven, explosieven, explosievenopruiming, niet gesprongen explosieven
  pl: niewybuch, materiały wybuchowe, rozminowanie, bomba, saper, niewypał, mina
  pt: engenho explosivo, explosivos, munições por explodir
  ro: muniție neexplodată, explozivi, deminare
  sk: nevybuchnutá munícia, výbušniny, pyrotechnik, bomba, munícia, mína, pyrotechnici
  sl: neeksplodirana ubojna sredstva, eksploziv, razminiranje, bomba, mina, minsko polje
  sv: oexploderad ammunition, sprängämne, röjning av ammunition
  see: war, public safety

missing person:
  bg: изчезнало лице, издирване, изчезнал
  cs: pohřešovaná osoba, pátrání po osobách, hledané osoby, pohřešovaní, ztracený člověk
  da: savnet person, efterlysning, eftersøgt, forsvundet, savnede personer
  de: vermisste Person, Vermisste, Fahndung
  el: αγνοούμενος, εξαφανισμένο πρόσωπο, καταζητούμενος, εξαφάνιση, Silver Alert, Amber Alert
  en: missing person, missing persons, wanted person, missing people, missing child, lost person
  es: persona desaparecida, desaparecidos, persona buscada
  et: kadunud isik, tagaotsitav, kadunud inimene, kadunud inimesed
  fi: kadonnut henkilö, etsintäkuulutus, kadonnut, kadonneet, etsintäkuulutuksen
  fr: personne disparue, avis de recherche, disparitions, disparu
  ga: duine ar iarraidh, daoine ar iarraidh
  hr: nestala osoba, potraga za osobama, nestao, nestali
  hu: eltűnt személy, körözés, körözött személy, eltűnt, eltűntek
  it: persona scomparsa, persone scomparse, ricercati, scomparso, scomparsi, persone smarrite
  lt: dingęs asmuo, ieškomas asmuo, dingęs žmogus, dingę žmonės, ieškomi asmenys
  lv: pazudusi persona, meklēšanā izsludināta persona, pazudis cilvēks, pazudis bērns, bezvēsts pazudušie, pazuduši cilvēki
  mt: persuna nieqsa, nies neqsin
  nl: vermiste persoon, vermissing, opsporing verzocht, vermist, vermiste kinderen
  pl: osoba zaginiona, zaginieni, poszukiwani, zaginiony, zaginięcie, Itaka
  pt: pessoa desaparecida, desaparecidos
  ro: persoană dispărută, persoane dispărute, persoană urmărită, dispărut, persoane căutate, copil dispărut, copii dispăruți
  sk: nezvestná osoba, hľadaná osoba, pátranie po osobách, nezvestný
  sl: pogrešana oseba, iskana oseba, pogrešan
  sv: försvunnen person, efterlysning, försvunna personer, försvunnen, Missing People, saknad
  see: police, search and rescue

mobile device management:
  bg: управление на мобилни устройства, MDM
  cs: správa mobilních zařízení, MDM
  da: mobilenhedsadministration, enhedsstyring, MDM
  de: Mobilgeräteverwaltung, Geräteverwaltung, MDM
  el: διαχείριση κινητών συσκευών, MDM
  en: mobile device management, MDM, device management
  es: gestión de dispositivos móviles, MDM
  et: mobiilseadmete haldus, seadmehaldus, MDM
  fi: mobiililaitteiden hallinta, laitehallinta, MDM
  fr: gestion des appareils mobiles, gestion de terminaux mobiles, MDM
  ga: bainistíocht gléasanna soghluaiste, MDM
  hr: upravljanje mobilnim uređajima, MDM
  hu: mobileszköz-kezelés, eszközkezelés, MDM
  it: gestione dei dispositivi mobili, MDM
  lt: mobiliųjų įrenginių valdymas, MDM
  lv: mobilo ierīču pārvaldība, MDM
  mt: ġestjoni tal-apparat mobbli, MDM
  nl: beheer van mobiele apparaten, apparaatbeheer, MDM
  pl: zarządzanie urządzeniami mobilnymi, MDM
  pt: gestão de dispositivos móveis, MDM
  ro: gestionarea dispozitivelor mobile, MDM
  sk: správa mobilných zariadení, MDM
  sl: upravljanje mobilnih naprav, MDM
  sv: hantering av mobila enheter, enhetshantering, MDM
  see: endpoint security

blocklist:
  bg: черен списък, списък за блокиране
  cs: blokační seznam, černá listina
  da: blokeringsliste, sortliste
  de: Sperrliste, schwarze Liste, Blockliste
  el: λίστα αποκλεισμού, μαύρη λίστα
  en: blocklist, blacklist, IP reputation, block list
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

espionage:
  bg: шпионаж, индустриален шпионаж, разузнаване, шпионин, ДАНС
  cs: špionáž, průmyslová špionáž, zpravodajská služba, špion, tajná služba, rozvědka, zpravodajských služeb
  da: spionage, industrispionage, efterretningstjeneste, spion, PET
  de: Spionage, Wirtschaftsspionage, Nachrichtendienst, Spion, Geheimdienst, Verfassungsschutz
  el: κατασκοπεία, βιομηχανική κατασκοπεία, μυστικές υπηρεσίες, κατάσκοπος, ΕΥΠ
  en: espionage, industrial espionage, intelligence service, spy, secret service
  es: espionaje, espionaje industrial, servicio de inteligencia, espía, servicios secretos, CNI
  et: spionaaž, tööstusspionaaž, luureteenistus, luure, KAPO, spioon
  fi: vakoilu, yritysvakoilu, tiedustelupalvelu, vakooja, Supo, vakoilla
  fr: espionnage, espionnage industriel, service de renseignement, espion, services secrets, DGSE
  ga: spiaireacht, spiaireacht thionsclaíoch, spiaireachta
  hr: špijunaža, industrijska špijunaža, obavještajna služba, špijun, obavještajni
  hu: kémkedés, ipari kémkedés, titkosszolgálat, kém, titkosszolgálatok
  it: spionaggio, spionaggio industriale, servizi segreti, spia, servizi di intelligence
  lt: šnipinėjimas, pramoninis šnipinėjimas, žvalgybos tarnyba, šnipas, VSD
  lv: spiegošana, rūpnieciskā spiegošana, izlūkdienests, spiegs, VDD
  mt: spjunaġġ, spjunaġġ industrijali
  nl: spionage, bedrijfsspionage, inlichtingendienst, spion, AIVD, geheime dienst
  pl: szpiegostwo, szpiegostwo przemysłowe, wywiad wojskowy, szpieg, wywiad, szpiegowski, szpiedzy
  pt: espionagem, espionagem industrial, serviços secretos, espião, espiões, SIS
  ro: spionaj, spionaj industrial, servicii secrete, spion, ?SRI, servicii de informații
  sk: špionáž, priemyselná špionáž, spravodajská služba, špión, tajná služba, rozviedka, spravodajských služieb
  sl: vohunjenje, industrijsko vohunjenje, obveščevalna služba, vohun, obveščevalci, vohunski
  sv: spionage, industrispionage, underrättelsetjänst, spion, SÄPO
  see: cyberattack, trade secret

security classification:
  bg: класифицирана информация, ниво на секретност
  cs: utajované informace, stupeň utajení
  da: klassificerede oplysninger, klassifikation af oplysninger
  de: Verschlusssache, Geheimhaltungsstufe, Schutzbedarf
  el: διαβαθμισμένες πληροφορίες, βαθμός ασφαλείας
  en: security classification, classified information, confidential information, security clearance
  es: información clasificada, clasificación de seguridad
  et: salastatud teave, riigisaladus
  fi: turvallisuusluokitus, turvallisuusluokiteltu tieto, salassa pidettävä tieto, turvallisuusluokituksen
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
  sv: säkerhetsskyddsklassificerade uppgifter, sekretess, informationsklassning
  see: confidentiality, data security

integrity check:
  bg: проверка на целостта, контролна сума, хеш функция, хеш
  cs: kontrola integrity, kontrolní součet, hashovací funkce, hash
  da: integritetskontrol, kontrolsum, hashfunktion
  de: Integritätsprüfung, Prüfsumme, Hashfunktion, Hashwert
  el: έλεγχος ακεραιότητας, άθροισμα ελέγχου, συνάρτηση κατακερματισμού
  en: integrity check, checksum, hash function, data integrity
  es: integridad de los datos, suma de verificación, función hash
  et: tervikluse kontroll, kontrollsumma, räsifunktsioon
  fi: eheystarkistus, tarkistussumma, tiivistefunktio, eheystarkistuksen
  fr: intégrité des données, somme de contrôle, fonction de hachage
  ga: sláine sonraí, suim sheiceála
  hr: provjera cjelovitosti, kontrolni zbroj, hash funkcija, hash
  hu: sértetlenség ellenőrzése, ellenőrzőösszeg, hasítófüggvény
  it: integrità dei dati, somma di controllo, funzione di hash
  lt: vientisumo tikrinimas, kontrolinė suma, maišos funkcija
  lv: integritātes pārbaude, kontrolsumma, jaucējfunkcija, integritātes pārbaužu
  mt: integrità tad-data, checksum
  nl: integriteitscontrole, controlegetal, hashfunctie, checksum
  pl: integralność danych, suma kontrolna, funkcja skrótu, hash
  pt: integridade dos dados, soma de verificação, função hash
  ro: integritatea datelor, sumă de control, funcție hash
  sk: integrita údajov, kontrolný súčet, hašovacia funkcia, hash
  sl: celovitost podatkov, kontrolna vsota, zgoščevalna funkcija, hash
  sv: integritetskontroll, kontrollsumma, hashfunktion
  see: electronic signature, data security

API key:
  bg: API ключ, токен за достъп
  cs: API klíč, přístupový token
  da: API-nøgle, adgangstoken
  de: API-Schlüssel, Zugriffstoken, API-Token
  el: κλειδί API, διακριτικό πρόσβασης
  en: API key, access token, OAuth, API token
  es: clave de API, token de acceso
  et: API-võti, pääsutõend
  fi: API-avain, käyttöoikeustunnus, API-avaimen, käyttöoikeustunnuksen
  fr: clé d'API, jeton d'accès
  ga: eochair API, ceadchomhartha rochtana
  hr: API ključ, pristupni token
  hu: API-kulcs, hozzáférési token
  it: chiave API, token di accesso
  lt: API raktas, prieigos raktas
  lv: API atslēga, piekļuves marķieris
  mt: ċavetta tal-API, token tal-aċċess
  nl: API-sleutel, toegangstoken
  pl: klucz API, token dostępu
  pt: chave de API, token de acesso
  ro: cheie API, token de acces
  sk: kľúč API, prístupový token
  sl: ključ API, dostopni žeton
  sv: API-nyckel, åtkomsttoken, API-nycklar
  see: authentication, application programming interface

web security:
  bg: сигурност на уебсайтове, защита на уебсайт
  cs: zabezpečení webu, bezpečnost webových stránek
  da: hjemmesidesikkerhed, websikkerhed
  de: Websicherheit, Website-Sicherheit
  el: ασφάλεια ιστοσελίδων, ασφάλεια ιστού
  en: web security, website security, DNSSEC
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
  see: application security, secure connection

security service provider:
  bg: доставчик на услуги за киберсигурност, консултации по киберсигурност
  cs: poskytovatel bezpečnostních služeb, konzultace kybernetické bezpečnosti
  da: it-sikkerhedsrådgivning, sikkerhedsleverandør
  de: Sicherheitsberatung, IT-Sicherheitsdienstleister, Managed Security
  el: πάροχος υπηρεσιών ασφαλείας, συμβουλευτική κυβερνοασφάλειας
  en: security service provider, managed security service, MSSP, security consulting
  es: consultoría de ciberseguridad, servicios gestionados de seguridad, MSSP
  et: küberturbeteenus, turvanõustamine, küberturbeteenused, turvanõustamise
  fi: tietoturvapalvelu, tietoturvakonsultointi, tietoturvakonsultoinnin
  fr: prestataire de cybersécurité, conseil en cybersécurité, services de sécurité gérés
  ga: seirbhís bhainistithe slándála, comhairleoireacht slándála
  hr: pružatelj sigurnosnih usluga, savjetovanje o kibersigurnosti
  hu: kiberbiztonsági szolgáltató, biztonsági tanácsadás
  it: consulenza sulla sicurezza informatica, servizi di sicurezza gestiti
  lt: saugumo paslaugų teikėjas, kibernetinio saugumo konsultacijos
  lv: drošības pakalpojumu sniedzējs, kiberdrošības konsultācijas
  mt: fornitur ta' servizzi tas-sigurtà
  nl: beveiligingsadvies, beheerde beveiligingsdienst
  pl: dostawca usług bezpieczeństwa, doradztwo w zakresie cyberbezpieczeństwa
  pt: consultoria em cibersegurança, serviços de segurança geridos
  ro: servicii de securitate gestionate, consultanță în securitate cibernetică
  sk: poskytovateľ bezpečnostných služieb, poradenstvo v kybernetickej bezpečnosti
  sl: ponudnik varnostnih storitev, svetovanje o kibernetski varnosti
  sv: säkerhetskonsult, säkerhetsleverantör, hanterade säkerhetstjänster
  see: cybersecurity, security operations centre

public event safety:
  bg: безопасност на масови прояви, управление на тълпи
  cs: bezpečnost veřejných akcí, řízení davu
  da: sikkerhed ved arrangementer, crowd management
  de: Veranstaltungssicherheit, Besucherlenkung, Crowd Management
  el: ασφάλεια εκδηλώσεων, διαχείριση πλήθους
  en: public event safety, crowd management, event security
  es: seguridad en eventos, control de multitudes
  et: ürituste turvalisus, rahvahulga juhtimine
  fi: tapahtumaturvallisuus, yleisötilaisuuden turvallisuus, tapahtumaturvallisuuden
  fr: sécurité des événements, gestion des foules
  ga: sábháilteacht imeachtaí, bainistíocht slua
  hr: sigurnost javnih okupljanja, upravljanje masom
  hu: rendezvénybiztonság, rendezvénybiztosítás, tömegkezelés
  it: sicurezza degli eventi, gestione della folla
  lt: renginių saugumas, minios valdymas
  lv: pasākumu drošība, pūļa pārvaldība
  mt: sigurtà tal-avvenimenti
  nl: evenementenveiligheid, crowdmanagement
  pl: bezpieczeństwo imprez masowych, zarządzanie tłumem
  pt: segurança de eventos, gestão de multidões
  ro: siguranța evenimentelor, gestionarea mulțimilor
  sk: bezpečnosť podujatí, riadenie davu
  sl: varnost prireditev, upravljanje množic
  sv: evenemangssäkerhet, publiksäkerhet
  see: public safety, event

security architecture:
  bg: архитектура за сигурност, сигурна инфраструктура
  cs: bezpečnostní architektura
  da: sikkerhedsarkitektur
  de: Sicherheitsarchitektur, Security by Design
  el: αρχιτεκτονική ασφαλείας
  en: security architecture, security by design
  es: arquitectura de seguridad, seguridad desde el diseño
  et: turvaarhitektuur
  fi: tietoturva-arkkitehtuuri
  fr: architecture de sécurité, sécurité dès la conception
  ga: ailtireacht slándála
  hr: sigurnosna arhitektura
  hu: biztonsági architektúra
  it: architettura di sicurezza, sicurezza fin dalla progettazione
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
  see: zero trust, cybersecurity

security solution:
  bg: решение за сигурност, софтуер за сигурност
  cs: bezpečnostní software, bezpečnostní řešení
  da: sikkerhedssoftware, sikkerhedsløsning
  de: Sicherheitslösung, Sicherheitssoftware
  el: λογισμικό ασφαλείας, λύση ασφάλειας
  en: security solution, security software, security tool
  es: software de seguridad, solución de seguridad
  et: turvatarkvara, turvalahendus, turvalahendused
  fi: tietoturvaohjelmisto, tietoturvaratkaisu
  fr: logiciel de sécurité, solution de sécurité
  ga: bogearraí slándála, réiteach slándála
  hr: sigurnosni softver, sigurnosno rješenje
  hu: biztonsági szoftver, biztonsági megoldás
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
  sv: säkerhetsprogram, säkerhetslösning
  see: cybersecurity, antivirus, firewall

spyware:
  bg: шпионски софтуер, софтуер за следене
  cs: spyware, špionážní software
  da: spyware, spionsoftware
  de: Spyware, Spionagesoftware, Staatstrojaner
  el: λογισμικό κατασκοπείας, spyware
  en: spyware, stalkerware, surveillance software
  es: programa espía, software espía, spyware
  et: nuhkvara
  fi: vakoiluohjelma
  fr: logiciel espion, espiogiciel, Pegasus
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
  ro: program spion, software spion, programe spion, Pegasus
  sk: spyvér, špionážny softvér, spyware
  sl: vohunska programska oprema, spyware
  sv: spionprogram, spionprogramvara
  see: malware, espionage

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

secure boot:
  bg: сигурно стартиране, доверена платформа
  cs: bezpečné spuštění, zabezpečené zavádění
  da: sikker opstart
  de: sicherer Systemstart, Secure Boot, vertrauenswürdige Hardware
  el: ασφαλής εκκίνηση
  en: secure boot, trusted computing, remote attestation
  es: arranque seguro, computación confiable
  et: turvaline alglaadimine
  fi: turvallinen käynnistys
  fr: démarrage sécurisé, informatique de confiance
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
  see: hardware security module, confidential computing

disk encryption:
  bg: криптиране на диск, криптиране на данни в покой, BitLocker, VeraCrypt
  cs: šifrování disku, šifrování uložených dat, BitLocker, VeraCrypt
  da: diskkryptering
  de: Festplattenverschlüsselung, Datenträgerverschlüsselung, Datenbankverschlüsselung
  el: κρυπτογράφηση δίσκου
  en: disk encryption, encryption at rest, database encryption
  es: cifrado de disco, cifrado en reposo
  et: kettakrüpteerimine, kettakrüpteerimise
  fi: levyn salaus, levysalaus, levysalauksen
  fr: chiffrement de disque, chiffrement au repos
  ga: criptiú diosca
  hr: šifriranje diska, enkripcija diska, BitLocker, VeraCrypt
  hu: lemeztitkosítás
  it: crittografia del disco, cifratura a riposo
  lt: disko šifravimas
  lv: diska šifrēšana
  mt: kriptaġġ tad-disk
  nl: schijfversleuteling
  pl: szyfrowanie dysku, BitLocker, VeraCrypt
  pt: encriptação de disco, criptografia de disco
  ro: criptarea discului
  sk: šifrovanie disku, BitLocker, VeraCrypt
  sl: šifriranje diska, BitLocker, VeraCrypt
  sv: diskkryptering, hårddiskkryptering
  see: encryption, data storage

emergency exit:
  bg: табела за авариен изход, план за евакуация
  cs: únikový východ, evakuační plán
  da: nødudgang, evakueringsplan
  de: Notausgang, Fluchtplan, Evakuierungsplan
  el: έξοδος κινδύνου, σχέδιο εκκένωσης
  en: emergency exit, fire exit, evacuation plan, fire escape
  es: salida de emergencia, plan de evacuación, puerta de emergencia
  et: avariiväljapääs, evakuatsiooniplaan
  fi: hätäuloskäynti, evakuointisuunnitelma, varauloskäynti, hätäuloskäynnit, varauloskäynnin
  fr: sortie de secours, plan d'évacuation
  ga: slí éalaithe, plean aslonnaithe
  hr: izlaz u nuždi, plan evakuacije
  hu: vészkijárat, kiürítési terv, vészkijáratok
  it: uscita di emergenza, piano di evacuazione, uscita di sicurezza
  lt: avarinis išėjimas, evakuacijos planas
  lv: avārijas izeja, evakuācijas plāns
  mt: ħruġ ta' emerġenza, pjan ta' evakwazzjoni
  nl: nooduitgang, ontruimingsplan, ontruimingsplannen
  pl: wyjście ewakuacyjne, plan ewakuacji, wyjście awaryjne
  pt: plano de evacuação, porta de emergência, saída de socorro
  ro: ieșire de urgență, plan de evacuare, ieșire de siguranță
  sk: núdzový východ, evakuačný plán
  sl: zasilni izhod, načrt evakuacije
  sv: nödutgång, utrymningsplan
  see: evacuation, fire protection

emergency supplies:
  bg: държавен резерв, запаси за извънредни ситуации
  cs: státní hmotné rezervy, nouzové zásoby, nouzové zásobování vodou
  da: beredskabslager, nødforsyning, hjemmeberedskab, kriseberedskab, prepping
  de: Notvorrat, Trinkwassernotversorgung, Notbrunnen, Krisenvorsorge
  el: αποθέματα έκτακτης ανάγκης
  en: emergency supplies, stockpile, emergency water supply, emergency kit, prepper
  es: reservas estratégicas, kit de emergencia, suministro de emergencia
  et: tegevusvaru, kriisivaru
  fi: varmuusvarasto, kotivara, 72 tuntia, prepperi
  fr: stocks stratégiques, kit d'urgence, approvisionnement d'urgence
  ga: soláthairtí éigeandála, cúlstoc éigeandála
  hr: robne zalihe, zalihe za krizne situacije
  hu: stratégiai készlet, vészhelyzeti készlet
  it: scorte di emergenza, scorte strategiche
  lt: valstybės rezervas, ekstremalių situacijų atsargos
  lv: valsts materiālās rezerves, krīzes krājumi
  mt: provvisti ta' emerġenza
  nl: noodpakket, noodvoorraad, noodwatervoorziening
  pl: rezerwy strategiczne, zapasy awaryjne
  pt: reservas estratégicas, reservas de emergência
  ro: rezerve de stat, provizii de urgență
  sk: štátne hmotné rezervy, núdzové zásoby
  sl: blagovne rezerve, zaloge za nujne primere
  sv: beredskapslager, krislåda, nödvatten, hemberedskap, prepping, krisberedskap hemma
  see: civil protection, emergency plan

industrial accident:
  bg: промишлена авария, химическа авария
  cs: průmyslová havárie, havárie s únikem nebezpečných látek
  da: industriulykke, kemikalieuheld
  de: Industrieunfall, Störfall, Chemieunfall, Seveso-Betrieb
  el: βιομηχανικό ατύχημα, Seveso
  en: industrial accident, chemical accident, major accident hazard, Seveso site
  es: accidente industrial, accidente químico, establecimiento Seveso
  et: tööstusõnnetus, suurõnnetuse ohuga ettevõte, tööstusõnnetused
  fi: teollisuusonnettomuus, kemikaalionnettomuus, Seveso-laitos, teollisuusonnettomuuden, kemikaalionnettomuuden
  fr: risque technologique, site Seveso
  ga: timpiste thionsclaíoch, suíomh Seveso
  hr: industrijska nesreća, velika nesreća Seveso
  hu: ipari baleset, veszélyes üzem, Seveso
  it: incidente industriale, incidente rilevante, stabilimento Seveso
  lt: pramoninė avarija, Seveso objektas
  lv: rūpnieciskā avārija, Seveso objekts
  mt: inċident industrijali, sit Seveso
  nl: industrieel ongeval, chemisch ongeval, Seveso-bedrijf, Seveso-bedrijven
  pl: awaria przemysłowa, zakład Seveso
  pt: acidente industrial, estabelecimento Seveso
  ro: accident industrial, obiectiv Seveso
  sk: priemyselná havária, závažná priemyselná havária, Seveso
  sl: industrijska nesreča, obrat Seveso
  sv: industriolycka, kemikalieolycka, Sevesoanläggning
  see: hazardous substances, disaster

nuclear emergency:
  bg: ядрена авария, радиационна авария, йодни таблетки
  cs: jaderná havárie, radiační havárie, jódové tablety
  da: atomulykke, strålingsuheld, jodtabletter
  de: Reaktorunfall, nuklearer Notfall, Jodtabletten
  el: πυρηνικό ατύχημα, ραδιολογική έκτακτη ανάγκη
  en: nuclear emergency, nuclear accident, iodine tablets
  es: accidente nuclear, emergencia radiológica, pastillas de yodo
  et: tuumaõnnetus, kiirgusõnnetus, joodtabletid, tuumaõnnetused, kiirgusõnnetused
  fi: ydinonnettomuus, säteilyvaara, joditabletit, ydinonnettomuuden
  fr: accident nucléaire, urgence radiologique, comprimés d'iode
  ga: timpiste núicléach, éigeandáil núicléach
  hr: nuklearna nesreća, radiološka nesreća, jodne tablete
  hu: nukleáris baleset, nukleárisbaleset-elhárítás, jódtabletta
  it: incidente nucleare, emergenza radiologica, pastiglie di iodio
  lt: branduolinė avarija, radiacinė avarija, jodo tabletės
  lv: kodolavārija, radiācijas avārija, joda tabletes
  mt: inċident nukleari, emerġenza nukleari
  nl: kernongeval, nucleair ongeval, jodiumtabletten
  pl: awaria jądrowa, zdarzenie radiacyjne, tabletki jodu
  pt: acidente nuclear, emergência radiológica
  ro: accident nuclear, urgență radiologică, pastile de iod
  sk: jadrová havária, radiačná havária, jódové tablety, jódových tabliet
  sl: jedrska nesreča, radiološka nesreča, jodove tablete
  sv: kärnkraftsolycka, strålningsolycka, jodtabletter
  see: radiation, disaster, public warning

lifeguard:
  bg: спасител на плажа, спасяване на давещи се, удавяне, спасители, удавник, удавници
  cs: plavčík, utonutí, plavčíci, vodní záchranář, tonutí
  da: livredder, drukneulykke, redningskrans
  de: Rettungsschwimmer, Badeaufsicht, Ertrinken, Rettungsring
  el: ναυαγοσώστης, πνιγμός
  en: lifeguard, drowning, lifebuoy, water safety, lifesaver
  es: socorrista, ahogamiento, salvavidas, playa vigilada
  et: vetelpäästja, uppumine, päästerõngas, uppumised
  fi: uimavalvoja, hukkuminen, pelastusrengas, hukkumisen, pelastusrenkaan
  fr: maître-nageur sauveteur, surveillance de baignade, noyade, bouée de sauvetage, maître-nageur, sauveteur, plage surveillée
  ga: garda tarrthála, bá daoine, fáinne tarrthála, gardaí tarrthála
  hr: spasilac na plaži, utapanje, pojas za spašavanje, spasioci, utopiti se
  hu: vízimentő, vízbefulladás, mentőöv
  it: bagnino, annegamento, salvagente, spiaggia sorvegliata
  lt: gelbėtojas paplūdimyje, skendimas, gelbėjimosi ratas, gelbėtojai
  lv: glābējs peldvietā, slīkšana, glābšanas riņķis, glābēji, noslīkt
  mt: lifeguard, għarqa fil-baħar, lifeguards
  nl: strandwacht, verdrinking, reddingsboei
  pl: ratownik wodny, utonięcie, koło ratunkowe, WOPR ratownik, ratownicy
  pt: afogamento, boia de salvação, salva-vidas, praia vigiada
  ro: înec, colac de salvare, plajă supravegheată
  sk: vodný záchranár, plavčík, utopenie, plavčíci, topenie
  sl: reševalec iz vode, utopitev, rešilni obroč, reševalci iz vode, utopitve
  sv: badvakt, drunkning, livboj
  see: search and rescue, bathing place

cybersecurity agency:
  bg: агенция за киберсигурност, ENISA
  cs: úřad pro kybernetickou bezpečnost, NÚKIB, ENISA
  da: Center for Cybersikkerhed, cybersikkerhedsmyndighed, ENISA
  de: Cybersicherheitsbehörde, BSI, ENISA
  el: Εθνική Αρχή Κυβερνοασφάλειας, ENISA, ΕΑΚ κυβερνοασφάλεια
  en: cybersecurity agency, national cyber security centre, ENISA
  es: agencia de ciberseguridad, INCIBE, ENISA
  et: küberturvalisuse keskus, RIA, ENISA
  fi: kyberturvallisuusviranomainen, Traficom, ENISA, kyberturvallisuusviranomaisen
  fr: agence de cybersécurité, ANSSI, ENISA
  ga: an Lárionad Náisiúnta Cibearshlándála, ENISA
  hr: agencija za kibernetičku sigurnost, ENISA
  hu: kiberbiztonsági hatóság, Nemzeti Kibervédelmi Intézet, ENISA
  it: Agenzia per la cybersicurezza nazionale, ACN, ENISA
  lt: Nacionalinis kibernetinio saugumo centras, NKSC, ENISA
  lv: Nacionālais kiberdrošības centrs, ENISA
  mt: aġenzija taċ-ċibersigurtà, ENISA
  nl: Nationaal Cyber Security Centrum, NCSC, ENISA
  pl: agencja cyberbezpieczeństwa, NASK, ENISA
  pt: Centro Nacional de Cibersegurança, CNCS, ENISA
  ro: Directoratul Național de Securitate Cibernetică, DNSC, ENISA
  sk: Národné centrum kybernetickej bezpečnosti, ENISA
  sl: urad za informacijsko varnost, URSIV, ENISA
  sv: Nationellt cybersäkerhetscenter, ENISA
  see: CERT, cybersecurity

email encryption:
  bg: криптиране на електронна поща, PGP
  cs: šifrování e-mailů, PGP
  da: e-mailkryptering, PGP
  de: E-Mail-Verschlüsselung, PGP
  el: κρυπτογράφηση ηλεκτρονικού ταχυδρομείου, PGP
  en: email encryption, encrypted email, PGP
  es: cifrado de correo electrónico, correo cifrado, PGP
  et: e-posti krüpteerimine, PGP
  fi: sähköpostin salaus, salattu sähköposti, PGP
  fr: chiffrement des courriels, messagerie chiffrée, PGP
  ga: criptiú ríomhphoist, PGP
  hr: šifriranje e-pošte, PGP
  hu: e-mail titkosítás, titkosított levelezés, PGP
  it: cifratura della posta elettronica, email cifrata, PGP
  lt: el. pašto šifravimas
  lv: e-pasta šifrēšana, PGP
  mt: kriptaġġ tal-email, PGP
  nl: e-mailversleuteling, versleutelde e-mail, PGP
  pl: szyfrowanie poczty elektronicznej, szyfrowana poczta, PGP, szyfrowane maile
  pt: encriptação de correio eletrónico, email cifrado, PGP
  ro: criptarea e-mailului, PGP
  sk: šifrovanie e-mailov, PGP
  sl: šifriranje e-pošte, PGP
  sv: e-postkryptering, krypterad e-post, PGP
  see: email security, encryption, email

web filter:
  bg: уеб филтър, филтриране на съдържание, блокиране на сайтове
  cs: webový filtr, filtrování obsahu, blokování stránek
  da: webfilter, indholdsfiltrering, webfiltre
  de: Webfilter, Inhaltsfilter, Jugendschutzfilter, DNS-Filter
  el: φίλτρο περιεχομένου, φιλτράρισμα ιστού
  en: web filter, content filter, DNS filtering
  es: filtro web, filtrado de contenidos
  et: veebifilter, sisufilter
  fi: verkkosuodatin, sisällönsuodatus, verkkosuodattimen, sisällönsuodatuksen
  fr: filtrage web, filtre de contenu, filtrage DNS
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
  see: child protection online, network security

crime prevention:
  bg: превенция на престъпността
  cs: prevence kriminality
  da: kriminalitetsforebyggelse, forebyggelse af indbrud
  de: Kriminalprävention, Einbruchschutz
  el: πρόληψη του εγκλήματος
  en: crime prevention, burglary prevention, neighbourhood watch
  es: prevención del delito, prevención de la delincuencia
  et: kuriteoennetus, naabrivalve
  fi: rikostorjunta, rikosten ehkäisy
  fr: prévention de la délinquance, prévention de la criminalité, voisins vigilants, participation citoyenne sécurité
  ga: cosc ar choireacht, faire comharsanachta
  hr: prevencija kriminaliteta
  hu: bűnmegelőzés, polgárőrség
  it: prevenzione della criminalità, controllo di vicinato
  lt: nusikaltimų prevencija, saugi kaimynystė
  lv: noziedzības novēršana, noziegumu novēršana
  mt: prevenzjoni tal-kriminalità
  nl: criminaliteitspreventie, inbraakpreventie, buurtpreventie
  pl: zapobieganie przestępczości, profilaktyka kryminalna
  pt: prevenção da criminalidade
  ro: prevenirea criminalității, prevenirea infracțiunilor
  sk: prevencia kriminality
  sl: preprečevanje kriminalitete, preventiva kriminalitete
  sv: brottsförebyggande arbete, grannsamverkan
  see: crime, public safety, burglary

travel warning:
  bg: предупреждение за пътуване, съвети за пътуващи
  cs: varování před cestami, cestovní doporučení
  da: rejsevejledning, Udenrigsministeriets rejseråd
  de: Reisewarnung, Reisehinweise, Sicherheitshinweise, Auswärtiges Amt
  el: ταξιδιωτική οδηγία, ταξιδιωτικές οδηγίες
  en: travel warning, travel advice, travel advisory, safe to travel, dangerous countries, travel safety
  es: recomendaciones de viaje, alerta de viaje, países peligrosos
  et: reisihoiatus, reisisoovitus, reisihoiatused
  fi: matkustustiedote, matkustusvaroitus, ulkoministeriön matkustusohje, matkustusvaroituksen
  fr: conseils aux voyageurs, alerte voyageurs, pays à risque, voyager en sécurité
  ga: comhairle taistil, rabhadh taistil
  hr: upozorenje za putovanje, savjeti za putovanje
  hu: utazási figyelmeztetés, utazási tanácsok, konzuli tájékoztatás, biztonságos úti cél
  it: avvisi ai viaggiatori, viaggiare sicuri, paesi a rischio, sicurezza in viaggio
  lt: kelionių rekomendacijos, kelionių įspėjimai
  lv: ceļošanas brīdinājums, ieteikumi ceļotājiem
  mt: avviż dwar l-ivvjaġġar
  nl: reisadvies, reiswaarschuwing, reisadviezen, veilig reizen
  pl: ostrzeżenie dla podróżujących, informacje dla podróżujących
  pt: conselhos aos viajantes, aviso de viagem, países perigosos, segurança em viagem
  ro: avertizare de călătorie, alertă de călătorie, țări periculoase
  sk: cestovné odporúčania, varovanie pred cestovaním
  sl: opozorilo za potovanje, varno na pot
  sv: reseavrådan, reseinformation, UD avråder, säkert att resa
  see: foreign affairs, tourism

cyber defence:
  bg: киберотбрана, хибридни заплахи, кибервойна
  cs: kybernetická obrana, hybridní hrozby, hybridních hrozeb
  da: cyberforsvar, hybride trusler, cyberkrig
  de: Cyberabwehr, Cyberverteidigung, hybride Bedrohung, Cyberkrieg
  el: κυβερνοάμυνα, υβριδικές απειλές
  en: cyber defence, cyber warfare, hybrid threats
  es: ciberdefensa, amenazas híbridas, ciberguerra
  et: küberkaitse, hübriidohud
  fi: kyberpuolustus, hybridiuhat, kyberpuolustuksen
  fr: cyberdéfense, menaces hybrides, cyberguerre
  ga: cibearchosaint, bagairtí hibrideacha
  hr: kibernetička obrana, hibridne prijetnje
  hu: kibervédelem, hibrid fenyegetések, kibervédelmi
  it: difesa cibernetica, minacce ibride, cyberdifesa
  lt: kibernetinė gynyba, hibridinės grėsmės
  lv: kiberaizsardzība, hibrīddraudi
  mt: ċiberdifiża, theddid ibridu
  nl: cyberdefensie, hybride dreigingen
  pl: cyberobrona, zagrożenia hybrydowe
  pt: ciberdefesa, ameaças híbridas
  ro: apărare cibernetică, amenințări hibride
  sk: kybernetická obrana, hybridné hrozby, hybridných hrozieb
  sl: kibernetska obramba, hibridne grožnje
  sv: cyberförsvar, hybridhot
  see: armed forces, cyberattack, disinformation

audit trail:
  bg: одитна следа, журнал на достъпа
  cs: auditní stopa, auditní záznam
  da: revisionsspor, adgangslog
  de: Audit-Log, Prüfpfad, Revisionssicherheit
  el: ίχνος ελέγχου, αρχείο καταγραφής πρόσβασης
  en: audit trail, audit log, access log
  es: registro de auditoría, pista de auditoría
  et: auditijälg, kontrolljälg
  fi: kirjausketju, lokivalvonta, käyttöloki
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
