# Storage: storing, backup, archives, databases, data management, data quality, data sharing, data spaces.

data storage:
  bg: съхранение на данни, хранилище за данни, дисково пространство, място за данни, съхранявам данни, storage
  cs: úložiště, ukládání dat, datové úložiště, disk na data, storage, uložit data, úložný, ukládat
  da: datalagring, lagerplads, opbevaring af data, gemme data, lagring, lagre data, opbevaring, lagre
  de: Datenspeicher, Datenspeicherung, Speicherplatz, Speicher, Daten speichern, Speicherlösung, speichern
  el: αποθήκευση δεδομένων, χώρος αποθήκευσης, αποθήκευση, αποθηκευτικός χώρος, storage
  en: data storage, storage space, disk space, storage, store data, data store
  es: almacenamiento de datos, espacio en disco, almacenamiento, guardar datos, almacenar
  et: andmesalvestus, andmete säilitamine, salvestusruum, salvestamine, storage, salvestamise
  fi: tallennustila, tietojen tallennus, datan tallennus, tallentaa tietoja, tallennus, tallentaa, tallennuksen
  fr: stockage de données, espace de stockage, stockage, stocker des données, ?stocker
  ga: stóráil sonraí, spás stórála, stóráil, stórála
  hr: pohrana podataka, prostor za pohranu, pohrana, storage, spremiti podatke, spremište podataka
  hu: adattárolás, tárhelykapacitás, tárolókapacitás, adatokat tárolni, tárolás, adattároló, tárolni
  it: archiviazione dati, spazio di archiviazione, storage, memorizzazione dati, conservare dati, stoccaggio dati
  lt: duomenų saugojimas, duomenų saugykla, saugojimo vieta, saugykla, duomenų laikymas, storage
  lv: datu glabāšana, datu krātuve, krātuves vieta, krātuve, datu uzglabāšana, storage
  mt: ħżin tad-data, spazju tal-ħżin, ħżin, storage
  nl: gegevensopslag, dataopslag, opslagruimte, opslag, data opslaan, opslaan, gegevens bewaren
  pl: przechowywanie danych, przestrzeń dyskowa, pamięć masowa, miejsce na dane, przechowywać dane, storage, przechowywać
  pt: armazenamento de dados, espaço de armazenamento, armazenamento, guardar dados, armazenar
  ro: stocare de date, stocarea datelor, spațiu de stocare, stochez date, păstrare date, stocare, stoca
  sk: ukladanie dát, dátové úložisko, úložisko, uložiť dáta, storage
  sl: shranjevanje podatkov, hramba podatkov, prostor za shranjevanje, shramba, storage, shraniti podatke, prostor na disku
  sv: datalagring, lagringsutrymme, lagring, lagra data, lagra, spara data
  see: object storage, backup
  see ga: stóras

cloud drive:
  bg: облачен диск
  cs: cloudový disk, sdílený disk, firemní disk
  da: cloud drive
  de: Cloud-Laufwerk, Online-Festplatte, Dateiablage
  el: cloud drive
  en: cloud drive, shared drive
  es: disco en la nube, unidad compartida
  et: pilveketas, pilveketta
  fi: pilvilevy
  fr: ?drive, disque partagé
  ga: cloud drive
  hr: disk u oblaku
  hu: cloud drive
  it: disco cloud, disco condiviso
  lt: cloud drive
  lv: cloud drive
  mt: cloud drive
  nl: cloud drive, gedeelde schijf
  pl: dysk w chmurze, dysk internetowy, dysk firmowy, dysk współdzielony
  pt: cloud drive
  ro: cloud drive
  sk: cloudový disk
  sl: disk v oblaku
  sv: cloud drive
  see: object storage, file sharing, Nextcloud, data storage, Dropbox, Google Drive, OneDrive, data synchronisation
  broader: data storage

Dropbox:
  bg: Dropbox
  cs: Dropbox
  da: Dropbox
  de: Dropbox
  el: Dropbox
  en: Dropbox
  es: Dropbox
  et: Dropbox
  fi: Dropbox
  fr: Dropbox
  ga: Dropbox
  hr: Dropbox
  hu: Dropbox
  it: Dropbox
  lt: Dropbox
  lv: Dropbox
  mt: Dropbox
  nl: Dropbox
  pl: Dropbox
  pt: Dropbox
  ro: Dropbox
  sk: Dropbox
  sl: Dropbox
  sv: Dropbox
  see: cloud drive, file sharing, object storage, Google Drive, OneDrive, Nextcloud
  broader: cloud drive

Google Drive:
  bg: Google Drive
  cs: Google Drive
  da: Google Drive
  de: Google Drive
  el: Google Drive
  en: Google Drive
  es: Google Drive
  et: Google Drive
  fi: Google Drive
  fr: Google Drive
  ga: Google Drive
  hr: Google Drive
  hu: Google Drive
  it: Google Drive
  lt: Google Drive
  lv: Google Drive
  mt: Google Drive
  nl: Google Drive
  pl: Google Drive
  pt: Google Drive
  ro: Google Drive
  sk: Google Drive
  sl: Google Drive
  sv: Google Drive
  see: cloud drive, file sharing, object storage, Dropbox, OneDrive, Nextcloud
  broader: cloud drive

OneDrive:
  bg: OneDrive
  cs: OneDrive
  da: OneDrive
  de: OneDrive
  el: OneDrive
  en: OneDrive
  es: OneDrive
  et: OneDrive
  fi: OneDrive
  fr: OneDrive
  ga: OneDrive
  hr: OneDrive
  hu: OneDrive
  it: OneDrive
  lt: OneDrive
  lv: OneDrive
  mt: OneDrive
  nl: OneDrive
  pl: OneDrive
  pt: OneDrive
  ro: OneDrive
  sk: OneDrive
  sl: OneDrive
  sv: OneDrive
  see: cloud drive, file sharing, object storage, Dropbox, Google Drive, Nextcloud
  broader: cloud drive

Nextcloud:
  bg: Nextcloud
  cs: Nextcloud
  da: Nextcloud
  de: Nextcloud
  el: Nextcloud
  en: Nextcloud
  es: Nextcloud
  et: Nextcloud
  fi: Nextcloud
  fr: Nextcloud
  ga: Nextcloud
  hr: Nextcloud
  hu: Nextcloud
  it: Nextcloud
  lt: Nextcloud
  lv: Nextcloud
  mt: Nextcloud
  nl: Nextcloud
  pl: Nextcloud
  pt: Nextcloud
  ro: Nextcloud
  sk: Nextcloud
  sl: Nextcloud
  sv: Nextcloud
  see: cloud drive, file sharing, object storage, Dropbox, Google Drive, OneDrive
  broader: cloud drive

object storage:
  bg: обектно хранилище, обектно съхранение, S3, облачно хранилище, съхранение в облак, облачно съхранение, cloud storage
  cs: objektové úložiště, S3, cloudové úložiště, online úložiště, cloud storage
  da: objektlager, objektlagring, S3, S3-lager, bucket, object storage, cloudlagring, skylager, online lagring, gemme i skyen, cloud storage
  de: Objektspeicher, Object Storage, S3, S3-Speicher, S3-kompatibel, Bucket, Cloud-Speicher, Cloudspeicher, Online-Speicher, Onlinespeicher, cloud storage
  el: αποθήκευση αντικειμένων, object storage, S3, αποθήκευση στο cloud, αποθήκευση στο νέφος, αποθηκευτικό νέφος, cloud storage
  en: object storage, object store, S3, S3-compatible storage, S3 bucket, bucket storage, buckets, cloud storage, online storage
  es: almacenamiento de objetos, S3, bucket S3, compatible con S3, almacenamiento en la nube, guardar en la nube, cloud storage
  et: objektisalvestus, objektihoidla, S3, pilvesalvestus, pilvesalvestusruum, pilvemälu, cloud storage
  fi: objektitallennus, objektitallennustila, S3, object storage, bucket, S3-tallennus, objektitallennuksen, pilvitallennus, pilvitallennustila, tallentaa pilveen, cloud storage
  fr: stockage objet, stockage d'objets, S3, bucket, compatible S3, stockage en ligne, stockage cloud, stockage dans le cloud, stockage dématérialisé, cloud storage
  ga: stóráil oibiachtaí, S3, néalstóráil, stóráil néil, néalstórála, cloud storage
  hr: objektna pohrana, pohrana objekata, S3, pohrana u oblaku, spremište u oblaku, cloud storage
  hu: objektumtároló, objektumtárolás, S3, object storage, bucket, S3-tárhely, felhőtárhely, felhőtárolás, felhőalapú tárhely, felhőbe menteni, cloud storage
  it: archiviazione a oggetti, object storage, S3, bucket S3, compatibile S3, archiviazione cloud, spazio cloud, cloud storage
  lt: objektų saugykla, objektinė saugykla, S3, debesijos saugykla, saugojimas debesyje, debesų saugykla, cloud storage
  lv: objektu krātuve, objektu glabāšana, S3, mākoņkrātuve, mākoņglabāšana, mākoņa krātuve, cloud storage
  mt: ħżin tal-oġġetti, object storage, S3, ħżin fil-cloud, cloud storage
  nl: objectopslag, object storage, S3, S3-opslag, bucket, cloudopslag, online opslag, online opslaan, opslag in cloud, cloud storage
  pl: obiektowa pamięć masowa, magazyn obiektów, S3, przechowywanie w chmurze, pamięć w chmurze, cloud storage
  pt: armazenamento de objetos, S3, bucket S3, compatível com S3, armazenamento na nuvem, armazenamento em nuvem, cloud storage
  ro: stocare de obiecte, stocare obiect, S3, bucket S3, compatibil S3, stocare în cloud, spațiu în cloud, cloud storage
  sk: objektové úložisko, S3, cloudové úložisko, online úložisko, cloud storage
  sl: objektna shramba, shramba objektov, S3, shramba v oblaku, shranjevanje v oblaku, cloud storage
  sv: objektlagring, objektlager, S3, S3-lagring, bucket, object storage, molnlagring, lagring i molnet, lagra i molnet, spara i molnet, cloud storage
  see: data storage, cloud drive, block storage, file sharing, Dropbox, Google Drive, OneDrive, Nextcloud
  broader: data storage

block storage:
  bg: блоково хранилище, блоково съхранение
  cs: blokové úložiště
  da: bloklager, bloklagring
  de: Blockspeicher, Block Storage, Volume-Speicher
  el: αποθήκευση μπλοκ, block storage
  en: block storage, storage volume
  es: almacenamiento en bloque, volumen de almacenamiento
  et: plokksalvestus, plokkmälu
  fi: lohkotallennus, lohkotallennustila, lohkotallennuksen
  fr: stockage bloc, stockage en mode bloc
  ga: bloc-stóráil, bloc-stórála
  hr: blokovska pohrana, block storage
  hu: blokktároló, blokkalapú tárolás
  it: archiviazione a blocchi, block storage
  lt: blokų saugykla, blokinė saugykla
  lv: bloku krātuve, bloku glabāšana
  mt: ħżin tal-blokki, block storage
  nl: blokopslag, block storage
  pl: blokowa pamięć masowa, magazyn blokowy
  pt: armazenamento em blocos, volume de armazenamento
  ro: stocare de blocuri, stocare bloc
  sk: blokové úložisko
  sl: blokovna shramba, bločna shramba
  sv: blocklagring, blocklager
  see: data storage, virtual machine, object storage, software-defined storage
  broader: data storage
  see bg: диск за виртуална машина
  see en: virtual disk

network storage:
  bg: мрежово хранилище, NAS
  cs: síťové úložiště, NAS
  da: netværkslager, NAS, netværksdrev
  de: Netzwerkspeicher, NAS, Netzlaufwerk
  el: δικτυακή αποθήκευση, NAS, NAS server
  en: network storage, NAS, NAS server
  es: almacenamiento en red, NAS, servidor NAS, disco en red
  et: võrgusalvesti, NAS, võrguketas, võrguketta
  fi: verkkolevy, NAS
  fr: stockage en réseau, NAS, serveur NAS
  ga: stóráil líonra, NAS
  hr: mrežna pohrana, NAS
  hu: hálózati tároló, NAS, hálózati meghajtó
  it: archiviazione di rete, NAS, server NAS
  lt: tinklinė saugykla, NAS
  lv: tīkla krātuve, NAS
  mt: ħżin fin-network, NAS
  nl: netwerkopslag, NAS, netwerkschijf, netwerkschijven
  pl: dysk sieciowy, NAS, serwer NAS, storage sieciowy
  pt: armazenamento em rede, NAS
  ro: stocare în rețea, NAS, server NAS
  sk: sieťové úložisko, NAS
  sl: omrežna shramba, NAS
  sv: nätverkslagring, NAS, nätverksdisk
  see: data storage, file sharing, file server
  broader: data storage
  see cs: SAN
  see da: SAN
  see el: SAN
  see en: SAN
  see es: SAN
  see et: SAN
  see fi: SAN
  see fr: SAN
  see hr: SAN
  see hu: SAN
  see it: SAN
  see lt: SAN
  see pl: SAN
  see pt: SAN
  see ro: SAN
  see sk: SAN
  see sl: SAN
  see sv: SAN

file server:
  bg: файлов сървър
  cs: souborový server
  da: filserver
  de: Dateiserver, Fileserver
  el: διακομιστής αρχείων
  en: file server
  es: servidor de archivos
  et: failiserver
  fi: tiedostopalvelin, tiedostopalvelimen
  fr: serveur de fichiers
  ga: freastalaí comhad
  hr: poslužitelj datoteka
  hu: fájlszerver
  it: file server, server di file
  lt: failų serveris
  lv: datņu serveris, failu serveris
  mt: file server
  nl: bestandsserver, fileserver
  pl: serwer plików
  pt: servidor de ficheiros, servidor de arquivos
  ro: server de fișiere, servere de fișiere
  sk: súborový server
  sl: datotečni strežnik
  sv: filserver
  see: network storage
  broader: network storage

hard disk:
  bg: твърд диск, ?диск, HDD, хард диск
  cs: pevný disk, ?disk, HDD, harddisk
  da: harddisk, HDD
  de: Festplatte, HDD
  el: σκληρός δίσκος, ?δίσκος
  en: hard disk, hard drive, HDD, ?disk
  es: disco duro, ?disco
  et: kõvaketas, kõvakettad, ?ketas, ?ketta
  fi: kiintolevy, kovalevy, HDD
  fr: disque dur, ?disque
  ga: diosca crua, tiomántán crua, dioscaí crua, ?diosca
  hr: tvrdi disk, čvrsti disk, ?disk, HDD
  hu: merevlemez, winchester, HDD, vinyó
  it: disco rigido, hard disk, ?disco
  lt: standusis diskas, kietasis diskas, ?diskas
  lv: cietais disks, ?disks
  mt: hard disk, diska riġida, hard drive, hard disks
  nl: harde schijf, harde schijven, harddisk, HDD
  pl: dysk twardy, ?dyski, HDD
  pt: disco rígido, ?disco
  ro: hard disk, ?hard, harduri, hard disk-uri
  sk: pevný disk, ?disk, HDD
  sl: trdi disk, ?disk, HDD
  sv: hårddisk, HDD
  see: data storage, computer hardware, external drive, SSD, USB stick, disk array
  broader: data storage
  see de: RAID
  see nl: RAID

SSD:
  bg: SSD
  cs: SSD
  da: SSD, SSD-disk
  de: SSD, SSDs
  el: SSD, δίσκος SSD
  en: SSD, solid-state drive
  es: SSD, disco SSD, disco sólido
  et: SSD
  fi: SSD
  fr: SSD, disque SSD
  ga: SSD
  hr: SSD
  hu: SSD
  it: SSD, disco SSD
  lt: SSD
  lv: SSD
  mt: SSD
  nl: SSD, SSD's
  pl: SSD, dysk SSD
  pt: SSD, disco SSD
  ro: unitate SSD, SSD
  sk: SSD
  sl: SSD
  sv: SSD, SSD-disk
  see: hard disk
  broader: data storage

external drive:
  bg: външен диск
  cs: externí disk
  da: ekstern harddisk, eksterne harddiske
  de: externe Festplatte
  el: εξωτερικός δίσκος
  en: external drive, external hard drive
  es: disco duro externo
  et: väline kõvaketas
  fi: ulkoinen kiintolevy, ulkoinen kovalevy
  fr: disque dur externe, disques externes
  ga: tiomántán seachtrach
  hr: vanjski disk
  hu: külső merevlemez
  it: disco esterno, hard disk esterno
  lt: išorinis diskas
  lv: ārējais disks
  mt: diska esterna
  nl: externe schijf, externe harde schijf
  pl: dysk zewnętrzny
  pt: disco portátil, disco externo
  ro: hard disk extern
  sk: externý disk
  sl: zunanji disk
  sv: extern hårddisk
  see: hard disk, data storage, USB stick, memory card
  broader: data storage

USB stick:
  bg: USB памет, флашка, USB флашка
  cs: USB disk, flash disk, flashka, flešku
  da: USB-stik, USB-nøgle
  de: USB-Stick
  el: USB στικ, στικάκι, φλασάκι
  en: USB stick, USB drive
  es: memoria USB, pendrive, pen drive
  et: mälupulk, mälupulgad
  fi: muistitikku, USB-tikku
  fr: clé USB, clef USB
  ga: méaróg USB, méaróg chuimhne
  hr: USB stick, pendrive, USB memorija
  hu: pendrive, USB-kulcs
  it: chiavetta USB, chiavetta, pennetta USB
  lt: USB atmintinė, atmintukas, flash atmintinė
  lv: zibatmiņa, fleška
  mt: USB stick, pen drive
  nl: USB-stick
  pl: pendrive, pamięć USB
  pt: pen USB, pen drive, pens USB
  ro: stick USB, ?stick, stickuri USB, memorie USB
  sk: USB kľúč, pendrive
  sl: USB ključ, pendrive
  sv: USB-minne, USB-sticka
  see: external drive, hard disk, data storage, memory card
  see bg: USB
  see cs: USB
  see da: USB
  see de: Datenträger, USB
  see el: USB
  see en: removable storage
  see es: memoria externa
  see et: USB
  see fi: USB
  see fr: support amovible
  see ga: USB
  see hr: USB
  see hu: adathordozó, USB
  see lt: USB
  see lv: USB
  see mt: USB
  see nl: USB
  see pl: nośnik danych, USB
  see pt: suporte amovível
  see sk: USB
  see sl: USB
  see sv: USB
  broader: data storage

memory card:
  bg: карта памет, SD карта
  cs: paměťová karta
  da: hukommelseskort, SD-kort
  de: Speicherkarte, SD-Karte
  el: κάρτα μνήμης, κάρτα SD
  en: memory card, SD card
  es: tarjeta de memoria, tarjeta SD
  et: mälukaart, mälukaardid
  fi: muistikortti
  fr: carte mémoire, carte SD
  ga: cárta cuimhne
  hr: memorijska kartica, SD kartica
  hu: memóriakártya, SD-kártya
  it: scheda di memoria, scheda SD
  lt: atminties kortelė
  lv: atmiņas karte, atmiņas karšu
  mt: memory card
  nl: geheugenkaart, SD-kaart
  pl: karta pamięci, karta SD
  pt: cartão de memória, cartão SD
  ro: card de memorie, card SD
  sk: pamäťová karta, SD karta
  sl: pomnilniška kartica, SD kartica
  sv: minneskort, SD-kort
  see: external drive, USB stick
  broader: data storage

tape storage:
  bg: лентово устройство, магнитна лента, лентова библиотека
  cs: pásková knihovna, magnetická páska, páskových knihoven, magnetických pásek, páskové úložiště
  da: båndlager, magnetbånd
  de: Bandspeicher, Magnetband, Bandbibliothek
  el: μαγνητική ταινία, βιβλιοθήκη ταινιών, αποθήκευση σε ταινία
  en: tape storage, tape library, magnetic tape
  es: almacenamiento en cinta, cinta magnética
  et: lintsalvestus, magnetlint, magnetlindi
  fi: nauhatallennus, magneettinauha, nauhakirjasto, nauhatallennuksen
  fr: stockage sur bande, bande magnétique
  ga: stóráil téipe, téip mhaighnéadach
  hr: pohrana na vrpci, magnetska vrpca
  hu: szalagos tároló, mágnesszalag, szalagos könyvtár
  it: archiviazione su nastro, nastro magnetico
  lt: juostinė saugykla, magnetinė juosta
  lv: lentes krātuve, magnētiskā lente
  mt: ħżin fuq tejp, tejp manjetiku
  nl: tape-opslag, magneetband
  pl: biblioteka taśmowa, taśma magnetyczna
  pt: armazenamento em fita, fita magnética
  ro: stocare pe bandă, bandă magnetică
  sk: pásková knižnica, magnetická páska, magnetických pások, páskové úložisko
  sl: tračna knjižnica, magnetni trak
  sv: bandlagring, magnetband, bandbibliotek
  see: archive storage, backup
  broader: data storage

archive storage:
  bg: архивно хранилище, студено съхранение
  cs: archivní úložiště, studené úložiště, cold storage
  da: arkivlager, kold lagring, cold storage
  de: Archivspeicher, Langzeitspeicher, Cold Storage
  el: αρχειακή αποθήκευση, ψυχρή αποθήκευση, cold storage
  en: archive storage, cold storage, long-term storage
  es: almacenamiento de archivo, almacenamiento en frío, almacenamiento a largo plazo
  et: arhiivisalvestus, külmsalvestus
  fi: arkistotallennus, kylmätallennus, pitkäaikaistallennus, arkistotallennuksen, kylmätallennuksen
  fr: stockage d'archives, stockage froid, stockage longue durée
  ga: stóráil cartlainne, stóráil fhadtéarmach
  hr: arhivska pohrana, dugotrajna pohrana
  hu: archív tárhely, hideg tárolás, hosszú távú tárolás
  it: archiviazione a freddo, archiviazione a lungo termine, cold storage
  lt: archyvinė saugykla, ilgalaikis saugojimas
  lv: arhīva krātuve, ilgtermiņa glabāšana
  mt: ħżin fit-tul, ħżin tal-arkivju
  nl: archiefopslag, koude opslag, langdurige opslag
  pl: pamięć archiwalna, przechowywanie długoterminowe, zimne dane
  pt: armazenamento de arquivo, armazenamento a longo prazo
  ro: stocare de arhivă, stocare pe termen lung
  sk: archívne úložisko, dlhodobé uloženie
  sl: arhivska shramba, dolgoročna hramba podatkov
  sv: arkivlagring, kall lagring, långtidslagring
  see: data archiving, tape storage, data storage, backup
  broader: data storage

backup:
  bg: резервно копие, архивиране на данни, бекъп, backup, бекъп на данни, архивно копие, резервни копия
  cs: záloha, záloha dat, zálohovat, zálohování, backup
  da: backup, sikkerhedskopi, sikkerhedskopiering, tage backup
  de: Backup, Datensicherung, Sicherungskopie, Backups, ?sichern, Daten sichern, ?Sicherung
  el: αντίγραφο ασφαλείας, αντίγραφα ασφαλείας, backup, εφεδρικά αντίγραφα, μπακάπ
  en: backup, data backup, backup copy
  es: copia de seguridad, copias de seguridad, backup, respaldo, backups, hacer copia
  et: varundus, varukoopia, varundamine, backup, tagavarakoopia, varundamise
  fi: varmuuskopio, varmuuskopiointi, ?varmistus, backup, varmuuskopioida, varmuuskopioinnin, varmistuksen
  fr: sauvegarde, sauvegarde de données, copie de sécurité, backup
  ga: cúltaca, cóip chúltaca, cúltacaíocht, cúltacaigh, cúltacaí, cúltacaíochta
  hr: sigurnosna kopija, sigurnosno kopiranje, backup, bekap, rezervna kopija, sigurnosna pohrana
  hu: biztonsági mentés, biztonsági másolat, adatmentés, ?mentés, ?menteni, backup
  it: backup, copia di sicurezza, salvataggio dati, back up, copie di backup, salvare dati, backups
  lt: atsarginė kopija, atsarginės kopijos, atsarginis kopijavimas, backup, kopijavimas atsarginis, duomenų kopijos
  lv: rezerves kopija, rezerves kopēšana, datu dublēšana, backup, bekaps
  mt: backup, kopja ta' riżerva, backups
  nl: back-up, backup, reservekopie, back-uppen, back-ups, reservekopieën, veiligheidskopie
  pl: kopia zapasowa, kopie zapasowe, backup, kopie bezpieczeństwa, bekap, backupować
  pt: cópia de segurança, cópias de segurança, backup, backups, fazer backup, cópia de dados
  ro: copie de rezervă, copii de siguranță, backup, back-up, salvare date, backup date
  sk: záloha, záloha dát, zálohovať, backup, zálohovanie
  sl: varnostna kopija, varnostno kopiranje, rezervna kopija, backup, narediti kopijo
  sv: säkerhetskopia, säkerhetskopiering, backup, säkerhetskopiera, backa upp
  see: cloud backup, data recovery, disaster recovery, ransomware, archive storage
  see el: αντίγραφο
  see en: save data
  see hr: kopiranje podataka

cloud backup:
  bg: облачен бекъп, архивиране в облак
  cs: cloudové zálohování, online zálohování
  da: cloud-backup, online backup
  de: Cloud-Backup, Online-Backup, Backup as a Service
  el: backup στο cloud, αντίγραφα ασφαλείας στο νέφος, cloud backup, online backup
  en: cloud backup, online backup, backup as a service, BaaS, offsite backup, remote backup, backup to cloud
  es: copia de seguridad en la nube, backup en la nube, copia en la nube, backup online, copia de seguridad online
  et: pilvevarundus, veebivarundus, pilve varundamine, online backup
  fi: pilvivarmuuskopiointi, pilvivarmistus, pilvivarmuuskopioinnin, pilvivarmistuksen
  fr: sauvegarde cloud, sauvegarde en ligne, sauvegarde externalisée, backup cloud, sauvegarde externe, sauvegarde à distance
  ga: cúltaca néil, cúltaca ar líne
  hr: sigurnosna kopija u oblaku, backup u oblaku
  hu: felhőalapú mentés, online biztonsági mentés
  it: backup in cloud, backup online, backup remoto
  lt: atsarginės kopijos debesyje, kopijavimas į debesiją, online backup
  lv: rezerves kopijas mākonī, mākoņa rezerves kopēšana, online backup
  mt: backup fil-cloud, backup onlajn
  nl: cloudback-up, online back-up
  pl: kopia zapasowa w chmurze, backup w chmurze
  pt: cópia de segurança na nuvem, backup na nuvem, backup online, cópia na nuvem
  ro: backup în cloud, copie de rezervă în cloud, backup online
  sk: cloudové zálohovanie, online zálohovanie
  sl: varnostno kopiranje v oblak, varnostna kopija v oblaku
  sv: molnbackup, säkerhetskopiering i molnet
  see: backup, object storage, immutable backup, disaster recovery, backup software
  broader: backup

data recovery:
  bg: възстановяване на данни, възстановяване от архив, възстановя файлове, спасяване на данни
  cs: obnova dat, záchrana dat, obnovit data, obnova souborů
  da: datagendannelse, gendannelse af data, redde data, gendanne filer, gendanne data
  de: Datenrettung, Datenwiederherstellung, ?Wiederherstellung, Daten wiederherstellen, Daten retten
  el: ανάκτηση δεδομένων, επαναφορά δεδομένων, ανάκτηση αρχείων, επαναφορά αρχείων
  en: data recovery, data restore, ?restore, recover data, recover files
  es: recuperación de datos, restauración de datos, recuperar datos, recuperar archivos, restaurar datos
  et: andmete taaste, andmetaaste, andmete taastamine, failide taastamine, kõvaketta taastamine
  fi: tietojen palautus, tietojen pelastus, datan palautus, palauttaa tiedostot, tietojen pelastaminen
  fr: récupération de données, restauration de données, récupération de fichiers, ?restaurer
  ga: athshlánú sonraí, aisghabháil chaillte sonraí
  hr: oporavak podataka, spašavanje podataka, povrat podataka, vratiti podatke, povrat datoteka
  hu: adat-helyreállítás, adatvisszaállítás, elveszett adatok visszaállítása, adatmentés merevlemezről, törölt fájlok visszaállítása, adatvisszanyerés, ?visszaállítani
  it: recupero dati, ripristino dati, recuperare file
  lt: duomenų atkūrimas, duomenų atgavimas, failų atkūrimas, ištrintų failų atkūrimas, disko atkūrimas
  lv: datu atgūšana, datu atjaunošana, failu atjaunošana, izdzēstu failu atjaunošana, cietā diska atjaunošana
  mt: irkupru tad-data, restawr tad-data, data recovery
  nl: gegevensherstel, datarecovery, dataherstel, bestanden terughalen, data herstellen
  pl: odzyskiwanie danych, przywracanie danych, odzyskać dane, odzyskać pliki, odzyskiwanie plików
  pt: recuperação de dados, restauro de dados, recuperar dados, recuperar ficheiros, recuperar fotos
  ro: recuperare de date, restaurarea datelor, recuperez fișiere, recuperare poze
  sk: obnova dát, záchrana dát, obnoviť dáta, obnova súborov
  sl: obnovitev podatkov, reševanje podatkov, obnova podatkov, obnoviti datoteke
  sv: dataräddning, dataåterställning, återställning av data, rädda filer, återskapa filer, återställa data
  see: backup, disaster recovery
  see bg: изтрити файлове, изгубени данни
  see cs: smazané soubory, ztracená data
  see da: slettede filer
  see de: gelöschte Dateien
  see el: χαμένα αρχεία
  see en: deleted files, lost files
  see es: archivos borrados
  see et: kustutatud failid
  see fi: poistetut tiedostot
  see fr: fichiers perdus
  see ga: comhaid chaillte
  see hr: izbrisane datoteke, izgubljeni podaci
  see it: file cancellati, file persi
  see mt: fajls mitlufa
  see nl: verwijderde bestanden
  see pl: usunięte pliki
  see pt: ficheiros apagados
  see ro: fișiere șterse
  see sk: zmazané súbory, stratené dáta
  see sl: izbrisane datoteke, izgubljeni podatki
  see sv: raderade filer

disaster recovery:
  bg: възстановяване след бедствие, план за възстановяване, disaster recovery
  cs: obnova po havárii, havarijní plán IT, disaster recovery, DR
  da: katastrofegendannelse, disaster recovery
  de: Disaster Recovery, Notfallwiederherstellung, IT-Notfallplan, Katastrophenwiederherstellung
  el: ανάκαμψη από καταστροφή, disaster recovery, σχέδιο ανάκαμψης
  en: disaster recovery, DRaaS, recovery plan, ?DR, disaster recovery plan
  es: recuperación ante desastres, plan de recuperación, disaster recovery, DRP
  et: avariitaaste, katastroofitaaste, taasteplaan
  fi: katastrofipalautus, toipumissuunnitelma, toipuminen häiriöstä, katastrofipalautuksen
  fr: reprise après sinistre, plan de reprise d'activité, PRA, plan de reprise, PRA informatique, DRP
  ga: athshlánú ó thubaiste, plean athshlánaithe
  hr: oporavak od katastrofe, plan oporavka, disaster recovery
  hu: katasztrófa-helyreállítás, katasztrófa utáni helyreállítás
  it: disaster recovery, ripristino di emergenza, piano di ripristino, DR, piano di disaster recovery
  lt: atkūrimas po avarijos, atkūrimo planas
  lv: atkopšana pēc avārijas, atjaunošana pēc avārijas, atkopšanas plāns
  mt: irkupru minn diżastru, disaster recovery
  nl: disaster recovery, noodherstel, herstelplan
  pl: odtwarzanie po awarii, odzyskiwanie po awarii, plan odtwarzania, disaster recovery
  pt: recuperação de desastres, plano de recuperação informática, disaster recovery, DRP
  ro: recuperare după dezastru, plan de recuperare, disaster recovery, DRP
  sk: obnova po havárii, havarijný plán IT, disaster recovery
  sl: okrevanje po katastrofi, obnovitev po nesreči, disaster recovery
  sv: katastrofåterställning, återställningsplan, disaster recovery
  see: backup, availability, data recovery, cloud backup, recovery and resilience plan, recovery site, geo-redundancy
  broader: business continuity

storage snapshot:
  bg: моментна снимка на диск, моментно копие
  cs: snapshot, snímek disku
  da: snapshot, øjebliksbillede
  de: Snapshot, ?Momentaufnahme, Speicher-Snapshot
  el: στιγμιότυπο δίσκου, snapshot
  en: snapshot, volume snapshot, point-in-time copy
  es: instantánea de volumen, snapshot
  et: hetktõmmis, snapshot, snapshoti
  fi: tilannevedos, snapshot, tilannevedoksen
  fr: instantané de volume, snapshot
  ga: grianghraf diosca, snapshot
  hr: snimka stanja, snapshot
  hu: pillanatkép, snapshot
  it: snapshot, istantanea del volume
  lt: momentinė kopija, momentinis atvaizdas
  lv: momentuzņēmums, snapshot
  mt: snapshot
  nl: snapshot, momentopname
  pl: migawka dysku, snapshot, migawka, migawek
  pt: instantâneo de volume, snapshot
  ro: instantaneu de volum, snapshot
  sk: snímka disku, snapshot
  sl: posnetek stanja, snapshot
  sv: ögonblicksbild, snapshot
  see: backup, virtual machine
  broader: backup

data replication:
  bg: репликация на данни, огледално копие
  cs: replikace dat, zrcadlení dat
  da: datareplikering, spejling af data
  de: Datenreplikation, Datenspiegelung, Replikation
  el: αναπαραγωγή δεδομένων, κατοπτρισμός δεδομένων
  en: data replication, replication, data mirroring
  es: replicación de datos, duplicación de datos
  et: andmete dubleerimine, andmete replikatsioon, andmete peegeldamine, andmete dubleerimise, andmete peegeldamise
  fi: tietojen replikointi, datan peilaus
  fr: réplication de données, mise en miroir
  ga: macasamhlú sonraí, scáthánú sonraí
  hr: replikacija podataka, zrcaljenje podataka
  hu: adatreplikáció, adattükrözés
  it: replica dei dati, mirroring dei dati
  lt: duomenų replikavimas, duomenų dubliavimas
  lv: datu replikācija, datu spoguļošana
  mt: replikazzjoni tad-data
  nl: datareplicatie, gegevensreplicatie, spiegeling van data
  pl: replikacja danych, kopia lustrzana danych, replikacja, mirroring
  pt: replicação de dados, espelhamento de dados
  ro: replicarea datelor, oglindirea datelor
  sk: replikácia dát, zrkadlenie dát
  sl: replikacija podatkov, zrcaljenje podatkov
  sv: datareplikering, dataspegling
  see: backup, availability, data synchronisation

data archiving:
  bg: архивиране, дългосрочно архивиране, електронен архив, архивирам, архивиране на документи
  cs: archivace dat, elektronický archiv, archivace, archivovat, archivační
  da: dataarkivering, elektronisk arkiv, arkivering, arkivsystem
  de: Archivierung, Datenarchivierung, elektronisches Archiv, archivieren, Archivsystem, revisionssichere Archivierung
  el: αρχειοθέτηση δεδομένων, ηλεκτρονικό αρχείο, αρχειοθέτηση, αρχειοθετώ
  en: data archiving, archiving, electronic archive, archive data, archive documents
  es: archivado de datos, archivo electrónico, archivar documentos, archivado digital, archivar, archivado
  et: andmete arhiveerimine, digitaalarhiiv, arhiveerimine, arhiveerima, arhiveerimise
  fi: tietojen arkistointi, sähköinen arkisto, arkistointi, arkistoida, arkistointijärjestelmä, arkistoinnin
  fr: archivage de données, archivage électronique, archivage, archivage numérique, archiver, archivage légal
  ga: cartlannú sonraí, cartlannú, cartlann leictreonach, cartlannaithe
  hr: arhiviranje podataka, elektronički arhiv, arhiviranje, arhivirati
  hu: adatarchiválás, elektronikus archívum, archiválás, archiválni, archiváló rendszer
  it: archivio elettronico, archiviazione documenti, archiviazione digitale, archiviazione sostitutiva, conservazione sostitutiva
  lt: duomenų archyvavimas, elektroninis archyvas, archyvavimas
  lv: datu arhivēšana, elektroniskais arhīvs, arhivēšana, arhivēt
  mt: arkivjar tad-data, arkivju elettroniku
  nl: data-archivering, elektronisch archief, archivering, archiefsysteem
  pl: archiwizacja danych, archiwum elektroniczne, archiwizacja, archiwizować, archiwizowanie, archiwum danych
  pt: arquivamento de dados, arquivo eletrónico, ?arquivar, arquivo digital, arquivar documentos
  ro: arhivarea datelor, arhivă electronică, arhivare, arhivare documente
  sk: archivácia dát, elektronický archív, archivácia, archivovať, archivácií
  sl: arhiviranje podatkov, elektronski arhiv, arhiviranje, arhivirati
  sv: dataarkivering, e-arkiv, arkivering, arkivera, arkivsystem
  see: digital preservation, records management, archive storage, document management

digital preservation:
  bg: дигитално съхранение, дългосрочно опазване на данни
  cs: digitální uchovávání, dlouhodobá archivace
  da: digital bevaring, langtidsbevaring
  de: digitale Langzeitarchivierung, Langzeitarchiv, digitale Bewahrung
  el: ψηφιακή διατήρηση, μακροχρόνια διατήρηση
  en: digital preservation, long-term preservation, long-term archive
  es: preservación digital, conservación digital
  et: digitaalne säilitamine, digisäilitus, pikaajaline säilitamine
  fi: pitkäaikaissäilytys, digitaalinen säilyttäminen, pitkäaikaissäilytyksen
  fr: préservation numérique, archivage pérenne, conservation numérique
  ga: caomhnú digiteach, caomhnú fadtéarmach
  hr: digitalno očuvanje, dugoročno očuvanje
  hu: digitális megőrzés, hosszú távú megőrzés
  it: conservazione digitale, conservazione a norma, conservazione documenti, conservazione digitale a norma
  lt: skaitmeninis išsaugojimas, ilgalaikis išsaugojimas
  lv: digitālā saglabāšana, ilgtermiņa saglabāšana
  mt: preservazzjoni diġitali
  nl: digitale duurzaamheid, digitale preservering, langetermijnbewaring
  pl: długoterminowa archiwizacja, ochrona zasobów cyfrowych
  pt: preservação digital, preservação a longo prazo
  ro: conservare digitală, prezervare digitală
  sk: digitálne uchovávanie, dlhodobá archivácia
  sl: digitalno ohranjanje, dolgoročno arhiviranje
  sv: digitalt bevarande, långsiktigt bevarande
  see: data archiving, archive, document digitisation, data repository, web archive
  broader: data archiving

document digitisation:
  bg: сканиране на документи, дигитализация на документи, сканирам, сканиране, цифровизация на документи
  cs: skenování dokumentů, digitalizace dokumentů, skenovat, skenování, naskenovat
  da: scanning af dokumenter, digitalisering af dokumenter, skanne, indscanning, scanne dokumenter, dokumentscanning
  de: Dokumentendigitalisierung, Scandienstleistung, Scannen, einscannen, Scans, Akten scannen
  el: σάρωση εγγράφων, σκανάρισμα, ψηφιοποίηση αρχείου, ψηφιοποίηση εγγράφων
  en: document digitisation, document scanning, scan documents, digitise documents, ?scan
  es: escaneado de documentos, digitalizar documentos, digitalización de documentos
  et: dokumentide digiteerimine, skannimine, skaneerimine, digiteerimine, skannimise, skaneerimise
  fi: asiakirjojen digitointi, skannaus, skannata, digitoida, digitointipalvelu, asiakirjojen skannaus
  fr: dématérialisation, scan, numériser, numérisation de documents
  ga: scanadh doiciméad, digitiú doiciméad, scanadh
  hr: skeniranje dokumenata, skenirati, skeniranje, digitalizacija arhive, digitalizacija dokumenata
  hu: iratok digitalizálása, szkennelés, dokumentumszkennelés, szkennelni, beszkennelés
  it: scansione documenti, dematerializzazione, scansionare, digitalizzazione documenti
  lt: dokumentų skenavimas, skenavimas, dokumentų skaitmenizavimas, dokumentų skaitmeninimas
  lv: dokumentu skenēšana, skenēšana, skenēt, dokumentu digitalizēšana, dokumentu digitalizācija
  mt: diġitalizzazzjoni tad-dokumenti, skennjar tad-dokumenti, scanning, skennjar
  nl: documenten scannen, digitalisering van documenten, scannen, inscannen, digitaliseren van archieven, archief digitaliseren
  pl: skanowanie dokumentów, skanować, skanowanie, digitalizować, digitalizacja dokumentów
  pt: desmaterialização, digitalizar documentos, scan, digitalizar, escanear, digitalização de documentos
  ro: digitizarea documentelor, scanare documente, scanare, digitizare, scanare acte, digitalizarea documentelor
  sk: digitalizácia dokumentov, skenovanie dokumentov, skenovať, naskenovať
  sl: skeniranje dokumentov, skenirati, skeniranje, digitalizacija arhiva, digitalizacija dokumentov
  sv: dokumentdigitalisering, skanning av dokument, scanna, skanna dokument, digitalisera arkiv
  see: document management, text recognition, document scanner, document processing, digital preservation
  see en: paperless

document scanner:
  bg: скенер
  cs: scanner, skener
  da: scanner
  de: Dokumentenscanner, ?Scanner
  el: scanner, σαρωτής, σκάνερ
  en: scanner, document scanner
  es: escáner, escáneres
  et: skanner
  fi: skanneri
  fr: scanner, scanner de documents
  ga: scanóir, scanóirí, scanóra
  hr: skener
  hu: szkenner
  it: scanner
  lt: skeneris, skeneriai
  lv: skeneris
  mt: scanner
  nl: scanner
  pl: skaner
  pt: scanner, scanners
  ro: scanner, scaner
  sk: scanner, skener
  sl: skener, optični bralnik
  sv: skanner
  see: document digitisation

document management:
  bg: управление на документи, документооборот, DMS, система за документооборот, управление на документооборот
  cs: správa dokumentů, systém pro správu dokumentů, DMS, oběh dokumentů
  da: dokumenthåndtering, dokumentstyring, DMS, ESDH, dokumenthåndteringssystem, styre dokumenter
  de: Dokumentenmanagement, Dokumentenverwaltung, DMS, Dokumente verwalten, ECM, DMS-Software, Dokumentenablage
  el: διαχείριση εγγράφων, ηλεκτρονική διακίνηση εγγράφων, DMS, ηλεκτρονική διαχείριση εγγράφων
  en: document management, document management system, DMS, document filing, manage documents, document system
  es: gestión documental, gestor documental, DMS, gestión de documentos, software documental
  et: dokumendihaldus, dokumendihaldussüsteem, DHS, dokumendihaldustarkvara
  fi: asiakirjahallinta, dokumentinhallinta, asiakirjahallintajärjestelmä, dokumenttien hallinta, DMS
  fr: gestion documentaire, gestion électronique de documents, GED, logiciel GED, gestion des documents
  ga: bainistíocht doiciméad, córas bainistíochta doiciméad, DMS
  hr: upravljanje dokumentima, sustav za upravljanje dokumentima, DMS, digitalno uredsko, protok dokumenata
  hu: dokumentumkezelés, dokumentumkezelő rendszer, DMS, dokumentumkezelő, dokumentumok kezelése
  it: gestione documentale, sistema documentale, DMS, gestione documenti, archiviazione documentale, gestionale documentale
  lt: dokumentų valdymas, dokumentų valdymo sistema, DVS, dokumentų valdymo programa
  lv: dokumentu pārvaldība, dokumentu vadības sistēma, DVS, dokumentu aprite, lietvedības sistēma, dokumentu aprišu
  mt: ġestjoni tad-dokumenti, DMS
  nl: documentbeheer, documentmanagement, DMS, documenten beheren, documentbeheersysteem
  pl: zarządzanie dokumentami, elektroniczny obieg dokumentów, EZD, DMS, dokumenty w firmie, system EOD
  pt: gestão documental, gestão de documentos, DMS, gestor documental, gestão de documentação
  ro: managementul documentelor, gestionarea documentelor, DMS, program de documente
  sk: správa dokumentov, systém na správu dokumentov, DMS, obeh dokumentov
  sl: upravljanje dokumentov, dokumentni sistem, DMS, dokumenti v podjetju
  sv: dokumenthantering, dokumenthanteringssystem, DMS, hantera dokument, dokumentsystem
  see: records management, workflow, document digitisation, SharePoint, data archiving

SharePoint:
  bg: SharePoint
  cs: SharePoint
  da: SharePoint
  de: SharePoint
  el: SharePoint
  en: SharePoint
  es: SharePoint
  et: SharePoint
  fi: SharePoint
  fr: SharePoint
  ga: SharePoint
  hr: SharePoint
  hu: SharePoint
  it: SharePoint
  lt: SharePoint
  lv: SharePoint
  mt: SharePoint
  nl: SharePoint
  pl: SharePoint
  pt: SharePoint
  ro: SharePoint
  sk: SharePoint
  sl: SharePoint
  sv: SharePoint
  see: document management
  broader: document management

records management:
  bg: деловодство, деловодна система
  cs: spisová služba, spisových služeb
  da: journalisering, journalsystem, ESDH-system, journalisere
  de: Schriftgutverwaltung, Aktenverwaltung
  el: διαχείριση αρχείων, πρωτόκολλο εγγράφων, ηλεκτρονικό πρωτόκολλο
  en: records management
  es: gestión de expedientes
  et: asjaajamine, dokumendiregister, asjaajamiskord, asjaajamise, asjaajamiskorra
  fi: asianhallinta, sähköinen asianhallinta, diaari, asiankäsittely, kirjaamo
  fr: gestion des archives courantes, records management
  ga: bainistíocht taifead
  hr: uredsko poslovanje, upravljanje spisima
  hu: iratkezelés, iktatás, iktatni, iktatórendszer
  it: protocollo informatico, gestione degli archivi
  lt: raštvedyba, dokumentų registras
  lv: lietvedība, dokumentu reģistrs
  mt: ġestjoni tar-rekords
  nl: archiefbeheer, zaaksysteem, recordsmanagement, dossierbeheer, zaakgericht werken
  pl: zarządzanie dokumentacją, kancelaria elektroniczna
  pt: gestão de registos, gestão de arquivos
  ro: registratură electronică, gestionarea înregistrărilor
  sk: registratúra, správa registratúry
  sl: upravljanje dokumentarnega gradiva, pisarniško poslovanje
  sv: ärendehantering, diarieföring, diarium, diarieför
  see: document management, data archiving, electronic case file, document destruction, filing plan
  broader: document management
  see da: sagsbehandling
  see hu: akták
  see sv: akter

electronic case file:
  bg: електронно досие
  cs: elektronický spis
  da: elektronisk sag
  de: E-Akte, elektronische Akte
  el: ηλεκτρονικός φάκελος
  en: electronic file, case file
  es: expediente electrónico
  et: elektrooniline toimik
  fi: sähköinen asiakirjakansio
  fr: dossier électronique
  ga: comhad leictreonach
  hr: elektronički spis
  hu: elektronikus irat
  it: fascicolo elettronico
  lt: elektroninė byla
  lv: elektroniskā lieta
  mt: fajl elettroniku
  nl: digitaal dossier
  pl: akta elektroniczne
  pt: processo eletrónico
  ro: dosar electronic
  sk: elektronický spis
  sl: elektronski spis
  sv: e-akt
  see: records management
  broader: document management

file sharing:
  bg: споделяне на файлове, обмен на файлове, споделям файлове
  cs: sdílení souborů, sdílet soubory
  da: fildeling, deling af filer, dele filer, dele dokumenter
  de: Dateifreigabe, Dateiaustausch, Filesharing, Dateien teilen, Dateien austauschen, Dateien gemeinsam nutzen
  el: κοινή χρήση αρχείων, διαμοιρασμός αρχείων, μοιράζομαι αρχεία
  en: file sharing, file exchange, share files, share documents, shared folder
  es: compartir archivos, uso compartido de archivos, intercambio de archivos, compartir ficheros, compartir documentos, archivos compartidos
  et: failijagamine, failide jagamine, failivahetus, faile jagama, failijagamise
  fi: tiedostojen jakaminen, tiedostonjako, jakaa tiedostoja, jakaa dokumentteja, tiedostonjaon
  fr: partage de fichiers, échange de fichiers, partage de documents, fichiers partagés
  ga: comhroinnt comhad, malartú comhad
  hr: dijeljenje datoteka, razmjena datoteka, dijeliti datoteke
  hu: fájlmegosztás, fájlcsere, fájlokat megosztani, dokumentummegosztás, fájlcserék
  it: condivisione file, condivisione di file, scambio di file, condividere file, file condivisi, condividere documenti
  lt: failų dalijimasis, keitimasis failais, bendrinami failai, dalintis failais, failų bendrinimas
  lv: failu koplietošana, datņu koplietošana, failu apmaiņa, dalīties ar failiem
  mt: kondiviżjoni tal-fajls, qsim tal-fajls
  nl: bestanden delen, bestandsdeling, bestandsuitwisseling, bestanden uitwisselen, filesharing
  pl: udostępnianie plików, wymiana plików, udostępnić plik, dzielić się plikami
  pt: partilha de ficheiros, troca de ficheiros, partilhar documentos, compartilhar arquivos
  ro: partajare de fișiere, partajarea fișierelor, schimb de fișiere, partajare documente, fișiere partajate
  sk: zdieľanie súborov, výmena súborov, zdieľať súbory
  sl: deljenje datotek, izmenjava datotek, souporaba datotek, deliti datoteke
  sv: fildelning, dela filer, dela dokument, dela filer säkert
  see: object storage, file transfer, collaboration software, Nextcloud, cloud drive, data synchronisation
  see bg: споделяне
  see cs: sdílet
  see hr: dijeliti
  see sk: zdieľať
  see sl: deliti

file transfer:
  bg: прехвърляне на файлове, изпращане на големи файлове, изпращане на файл, изпратя голям файл
  cs: přenos souborů, posílání velkých souborů, poslat velký soubor, poslat soubor
  da: filoverførsel, sende store filer, sende filer, overføre filer
  de: Dateiübertragung, Dateitransfer, große Dateien versenden, Dateien senden
  el: μεταφορά αρχείων, αποστολή μεγάλων αρχείων, αποστολή αρχείων
  en: file transfer, managed file transfer, large file transfer, send large files, send files
  es: transferencia de archivos, envío de archivos grandes, enviar archivos
  et: failiedastus, suurte failide saatmine
  fi: tiedostonsiirto, suurten tiedostojen lähetys, lähettää tiedostoja, tiedostojen siirto
  fr: transfert de fichiers, envoi de gros fichiers, envoyer un fichier
  ga: aistriú comhad
  hr: prijenos datoteka, slanje velikih datoteka, poslati datoteku, poslati veliku datoteku
  hu: fájlátvitel, fájlküldés, nagy fájlok küldése, fájlt küldeni
  it: trasferimento file, invio file di grandi dimensioni, inviare file
  lt: failų perdavimas, didelių failų siuntimas, siųsti didelius failus
  lv: failu pārsūtīšana, datņu pārsūtīšana, lielu failu sūtīšana
  mt: trasferiment tal-fajls
  nl: bestandsoverdracht, grote bestanden versturen, bestanden versturen, bestanden verzenden
  pl: przesyłanie plików, transfer plików, wysyłanie dużych plików, wysłać plik
  pt: transferência de ficheiros, envio de ficheiros grandes, enviar ficheiros
  ro: transfer de fișiere, trimitere fișiere mari, trimit fișiere
  sk: prenos súborov, posielanie veľkých súborov, poslať veľký súbor, poslať súbor
  sl: prenos datotek, pošiljanje velikih datotek, poslati datoteko, poslati veliko datoteko
  sv: filöverföring, skicka stora filer, skicka filer, överföra filer
  see: file sharing, data transfer, FTP, SFTP
  broader: data transfer
  see cs: Úschovna
  see es: archivos grandes
  see fr: gros fichiers
  see it: file pesanti
  see pt: ficheiros grandes
  see ro: fișiere mari

FTP:
  bg: FTP
  cs: FTP
  da: FTP
  de: FTP
  el: FTP
  en: FTP
  es: FTP
  et: FTP
  fi: FTP
  fr: FTP
  ga: FTP
  hr: FTP
  hu: FTP
  it: FTP
  lt: FTP
  lv: FTP
  mt: FTP
  nl: FTP
  pl: FTP
  pt: FTP
  ro: FTP
  sk: FTP
  sl: FTP
  sv: FTP
  see: file transfer, SFTP
  broader: file transfer

SFTP:
  bg: SFTP
  cs: SFTP
  da: SFTP
  de: SFTP
  el: SFTP
  en: SSH file transfer protocol, SFTP
  es: SFTP
  et: SFTP
  fi: SFTP
  fr: SFTP
  ga: SFTP
  hr: SFTP
  hu: SFTP
  it: SFTP
  lt: SFTP
  lv: SFTP
  mt: SFTP
  nl: SFTP
  pl: SFTP
  pt: SFTP
  ro: SFTP
  sk: SFTP
  sl: SFTP
  sv: SFTP
  see: file transfer, secure data exchange, FTP
  broader: file transfer

data synchronisation:
  bg: синхронизация на данни, синхронизиране на файлове, синхронизация, синхронизирам
  cs: synchronizace dat, synchronizace souborů, synchronizovat, synchronizace
  da: datasynkronisering, filsynkronisering, synkronisere, synkronisering, sync
  de: Datensynchronisation, Synchronisierung, Dateisynchronisation, synchronisieren, Sync, Daten abgleichen
  el: συγχρονισμός δεδομένων, συγχρονισμός αρχείων, συγχρονισμός
  en: data synchronisation, data synchronization, file sync, sync, synchronise, sync files
  es: sincronización de datos, sincronización de archivos, sincronizar, sincronización
  et: andmete sünkroonimine, failide sünkroonimine, sünkroonimine, sünkroonimise
  fi: tietojen synkronointi, tiedostojen synkronointi, synkronointi, synkronoida, sync, synkronoinnin
  fr: synchronisation de données, synchronisation de fichiers, synchroniser, synchro
  ga: sioncrónú sonraí, sioncrónú comhad
  hr: sinkronizacija podataka, sinkronizacija datoteka, sinkronizacija, sinkronizirati
  hu: adatszinkronizálás, fájlszinkronizálás, szinkronizálás, szinkronizálni
  it: sincronizzazione dati, sincronizzazione file, sincronizzare
  lt: duomenų sinchronizavimas, failų sinchronizavimas, sinchronizacija, sinchronizuoti
  lv: datu sinhronizācija, failu sinhronizācija, sinhronizācija, sinhronizēt
  mt: sinkronizzazzjoni tad-data
  nl: gegevenssynchronisatie, datasynchronisatie, bestandssynchronisatie, synchroniseren, sync, synchronisatie
  pl: synchronizacja danych, synchronizacja plików, synchronizacja, synchronizować
  pt: sincronização de dados, sincronização de ficheiros, sincronizar, sincronização
  ro: sincronizarea datelor, sincronizare fișiere, sincronizare
  sk: synchronizácia dát, synchronizácia súborov, synchronizovať, synchronizácia, synchronizácií
  sl: sinhronizacija podatkov, sinhronizacija datotek, sinhronizacija, sinhronizirati
  sv: datasynkronisering, filsynkronisering, synkronisera, synka, synkronisering, sync
  see: file sharing, data replication, cloud drive

computer file:
  bg: файл
  cs: soubor
  da: computerfil, fil
  de: Datei
  el: αρχείο υπολογιστή, αρχείο
  en: computer file, files
  es: archivo informático, fichero, ?archivos
  et: fail, failid
  fi: tiedosto
  fr: fichier
  ga: comhad ríomhaire, comhaid, comhad
  hr: datoteka, fajl, datoteci
  hu: fájl, ?állomány
  it: file, files, file computer
  lt: failas
  lv: fails, datne
  mt: fajl tal-kompjuter, fajl, fajls
  nl: bestand, computerbestand
  pl: plik, dokument na dysku
  pt: ficheiro, arquivo de computador, ficheiro informático
  ro: fișier
  sk: súbor
  sl: datoteka
  sv: datafil, datorfil, ?fil
  see: file sharing, data storage, file system, file folder, data compression
  see de: Ordnerstruktur

file system:
  bg: файлова система
  cs: souborový systém
  da: filsystem
  de: Dateisystem
  el: σύστημα αρχείων
  en: file system
  es: sistema de archivos
  et: failisüsteem
  fi: tiedostojärjestelmä
  fr: système de fichiers
  ga: córas comhad
  hr: datotečni sustav
  hu: fájlrendszer
  it: file system
  lt: failų sistema
  lv: failu sistēma
  mt: sistema tal-fajls
  nl: bestandssysteem
  pl: system plików
  pt: sistema de ficheiros
  ro: sistem de fișiere
  sk: súborový systém
  sl: datotečni sistem
  sv: filsystem
  see: computer file, file folder

file folder:
  bg: папка, ?директория
  cs: složka, složek
  da: ?mappe
  de: Ordner
  el: φάκελος αρχείων, φάκελος
  en: folder
  es: carpeta
  et: kaust, kaustad
  fi: kansio
  fr: dossier informatique
  ga: fillteán, fillteáin
  hr: ?mapa
  hu: ?mappa
  it: ?cartella, ?cartelle
  lt: aplankas
  lv: mape, mapju
  mt: folder
  nl: mappen, ?map
  pl: folder, katalog plików
  pt: pasta de ficheiros, ?pastas
  ro: folder, foldere, dosar pe calculator
  sk: priečinok, priečinky
  sl: ?mapa
  sv: mapp
  see: computer file, file system

database:
  bg: база данни, бази данни, СУБД, ?бази, database, база от данни
  cs: databáze, databázový systém, DB, databázový
  da: database, databaser, databasesystem
  de: Datenbank, Datenbanken, Datenbanksystem, DB
  el: βάση δεδομένων, βάσεις δεδομένων, database, ?βάσεις
  en: database, databases, DBMS, DB, data base
  es: base de datos, bases de datos, BBDD, BD
  et: andmebaas, andmebaasisüsteem, andmebaasid, database
  fi: tietokanta, tietokantajärjestelmä
  fr: base de données, bases de données, SGBD, BDD, BD
  ga: bunachar sonraí, bunachair sonraí, bunachar, bunachair, database
  hr: baza podataka, baze podataka, ?baza, database
  hu: adatbázis, adatbázis-kezelő, DB
  it: database, base di dati, banca dati, DB
  lt: duomenų bazė, duomenų bazės, DBVS, duombazė, database
  lv: datubāze, datu bāze, database
  mt: bażi tad-data, database, databases
  nl: database, databank, gegevensbank, databases
  pl: baza danych, bazy danych, ?baza, database
  pt: base de dados, bases de dados, banco de dados, BD
  ro: bază de date, baze de date, ?DB
  sk: databáza, databázový systém, DB, databázový
  sl: podatkovna baza, baza podatkov, podatkovna zbirka, ?baza, database
  sv: databas, databaser, databashanterare
  see: relational database, managed database, data warehouse

relational database:
  bg: релационна база данни, SQL база
  cs: relační databáze, SQL databáze
  da: relationsdatabase
  de: relationale Datenbank, SQL-Datenbank
  el: σχεσιακή βάση δεδομένων
  en: relational database, SQL database
  es: base de datos relacional
  et: relatsiooniline andmebaas
  fi: relaatiotietokanta
  fr: base de données relationnelle
  ga: bunachar sonraí coibhneasta
  hr: relacijska baza podataka, SQL baza
  hu: relációs adatbázis
  it: database relazionale
  lt: reliacinė duomenų bazė
  lv: relāciju datubāze
  mt: bażi tad-data relazzjonali
  nl: relationele database
  pl: relacyjna baza danych, bazy SQL
  pt: base de dados relacional
  ro: bază de date relațională
  sk: relačná databáza, SQL databáza
  sl: relacijska podatkovna baza, baza SQL
  sv: relationsdatabas
  see: database, PostgreSQL, MySQL, SQL, managed database, MariaDB
  broader: database

PostgreSQL:
  bg: PostgreSQL, Postgres
  cs: PostgreSQL, Postgres
  da: PostgreSQL, Postgres
  de: PostgreSQL, Postgres
  el: PostgreSQL, Postgres
  en: PostgreSQL, Postgres
  es: PostgreSQL, Postgres
  et: PostgreSQL, Postgres
  fi: PostgreSQL, Postgres
  fr: PostgreSQL, Postgres
  ga: PostgreSQL, Postgres
  hr: PostgreSQL, Postgres
  hu: PostgreSQL, Postgres
  it: PostgreSQL, Postgres
  lt: PostgreSQL, Postgres
  lv: PostgreSQL, Postgres
  mt: PostgreSQL, Postgres
  nl: PostgreSQL, Postgres
  pl: PostgreSQL, Postgres
  pt: PostgreSQL, Postgres
  ro: PostgreSQL, Postgres
  sk: PostgreSQL, Postgres
  sl: PostgreSQL, Postgres
  sv: PostgreSQL, Postgres
  see: relational database, SQL, MySQL, MariaDB, managed database
  broader: relational database

MySQL:
  bg: MySQL
  cs: MySQL
  da: MySQL
  de: MySQL
  el: MySQL
  en: MySQL
  es: MySQL
  et: MySQL
  fi: MySQL
  fr: MySQL
  ga: MySQL
  hr: MySQL
  hu: MySQL
  it: MySQL
  lt: MySQL
  lv: MySQL
  mt: MySQL
  nl: MySQL
  pl: MySQL
  pt: MySQL
  ro: MySQL
  sk: MySQL
  sl: MySQL
  sv: MySQL
  see: relational database, SQL, PostgreSQL, MariaDB, managed database
  broader: relational database

SQL:
  bg: SQL
  cs: SQL
  da: SQL
  de: SQL
  el: SQL
  en: SQL
  es: SQL
  et: SQL
  fi: SQL
  fr: SQL
  ga: SQL
  hr: SQL
  hu: SQL
  it: SQL
  lt: SQL
  lv: SQL
  mt: SQL
  nl: SQL
  pl: SQL
  pt: SQL
  ro: SQL
  sk: SQL
  sl: SQL
  sv: SQL
  see: relational database, PostgreSQL, MySQL, MariaDB
  broader: query language

MariaDB:
  bg: MariaDB
  cs: MariaDB
  da: MariaDB
  de: MariaDB
  el: MariaDB
  en: MariaDB
  es: MariaDB
  et: MariaDB
  fi: MariaDB
  fr: MariaDB
  ga: MariaDB
  hr: MariaDB
  hu: MariaDB
  it: MariaDB
  lt: MariaDB
  lv: MariaDB
  mt: MariaDB
  nl: MariaDB
  pl: MariaDB
  pt: MariaDB
  ro: MariaDB
  sk: MariaDB
  sl: MariaDB
  sv: MariaDB
  see: relational database, SQL, PostgreSQL, MySQL
  broader: relational database

NoSQL database:
  bg: NoSQL
  cs: NoSQL
  da: NoSQL
  de: NoSQL
  el: NoSQL
  en: NoSQL
  es: NoSQL
  et: NoSQL
  fi: NoSQL
  fr: NoSQL
  ga: NoSQL
  hr: NoSQL
  hu: NoSQL
  it: NoSQL
  lt: NoSQL
  lv: NoSQL
  mt: NoSQL
  nl: NoSQL
  pl: NoSQL
  pt: NoSQL
  ro: NoSQL
  sk: NoSQL
  sl: NoSQL
  sv: NoSQL
  see: database, graph database, MongoDB, document database
  see en: key-value store
  broader: database

MongoDB:
  bg: MongoDB
  cs: MongoDB
  da: MongoDB
  de: MongoDB
  el: MongoDB
  en: MongoDB
  es: MongoDB
  et: MongoDB
  fi: MongoDB
  fr: MongoDB
  ga: MongoDB
  hr: MongoDB
  hu: MongoDB
  it: MongoDB
  lt: MongoDB
  lv: MongoDB
  mt: MongoDB
  nl: MongoDB
  pl: MongoDB
  pt: MongoDB
  ro: MongoDB
  sk: MongoDB
  sl: MongoDB
  sv: MongoDB
  see: NoSQL database, document database
  broader: NoSQL database

document database:
  bg: документна база данни
  cs: dokumentová databáze
  da: dokumentdatabase
  de: Dokumentendatenbank
  el: βάση δεδομένων εγγράφων
  en: document database
  es: base de datos documental
  et: dokumendipõhine andmebaas
  fi: dokumenttitietokanta
  fr: base de données documentaire
  ga: bunachar doiciméad
  hr: dokumentna baza podataka
  hu: dokumentumalapú adatbázis
  it: database documentale
  lt: dokumentinė duomenų bazė
  lv: dokumentu datubāze
  mt: bażi tad-data tad-dokumenti
  nl: documentdatabase
  pl: dokumentowa baza danych
  pt: base de dados de documentos
  ro: bază de date documentară
  sk: dokumentová databáza
  sl: dokumentna podatkovna baza
  sv: dokumentdatabas
  see: NoSQL database, MongoDB
  broader: NoSQL database

graph database:
  bg: графова база данни
  cs: grafová databáze
  da: grafdatabase
  de: Graphdatenbank
  el: βάση δεδομένων γράφων
  en: graph database
  es: base de datos de grafos
  et: graafandmebaas, graafandmebaasi
  fi: graafitietokanta, verkkotietokanta
  fr: base de données orientée graphe, base de graphes
  ga: bunachar sonraí graif
  hr: grafovska baza podataka
  hu: gráfadatbázis
  it: database a grafo
  lt: grafų duomenų bazė
  lv: grafu datubāze
  mt: bażi tad-data tal-graffi
  nl: graafdatabase
  pl: grafowa baza danych
  pt: base de dados de grafos
  ro: bază de date de tip graf
  sk: grafová databáza
  sl: grafna podatkovna baza
  sv: grafdatabas
  see: database, knowledge graph, SPARQL, NoSQL database
  broader: database

SPARQL:
  bg: SPARQL
  cs: SPARQL
  da: SPARQL
  de: SPARQL
  el: SPARQL
  en: SPARQL
  es: SPARQL
  et: SPARQL
  fi: SPARQL
  fr: SPARQL
  ga: SPARQL
  hr: SPARQL
  hu: SPARQL
  it: SPARQL
  lt: SPARQL
  lv: SPARQL
  mt: SPARQL
  nl: SPARQL
  pl: SPARQL
  pt: SPARQL
  ro: SPARQL
  sk: SPARQL
  sl: SPARQL
  sv: SPARQL
  see: graph database, linked data
  broader: query language

managed database:
  bg: управлявана база данни, база данни като услуга, DBaaS
  cs: spravovaná databáze, databáze jako služba, DBaaS
  da: administreret database, database som tjeneste, DBaaS, leje database, databasehotel
  de: verwaltete Datenbank, Managed Database, DBaaS, Datenbank mieten, gehostete Datenbank
  el: διαχειριζόμενη βάση δεδομένων, DBaaS
  en: managed database, database as a service, DBaaS
  es: base de datos gestionada, base de datos como servicio, DBaaS
  et: hallatud andmebaas, andmebaas teenusena, DBaaS, hallatud andmebaasi
  fi: hallinnoitu tietokanta, tietokanta palveluna, DBaaS, vuokrattu tietokanta
  fr: base de données managée, base de données en tant que service, DBaaS
  ga: bunachar sonraí bainistithe, DBaaS
  hr: upravljana baza podataka, baza podataka kao usluga, DBaaS
  hu: menedzselt adatbázis, adatbázis mint szolgáltatás, DBaaS
  it: database gestito, database come servizio, DBaaS
  lt: valdoma duomenų bazė, duomenų bazė kaip paslauga, DBaaS
  lv: pārvaldīta datubāze, datubāze kā pakalpojums, DBaaS
  mt: bażi tad-data ġestita, DBaaS
  nl: beheerde database, managed database, DBaaS, database huren, databasehosting
  pl: zarządzana baza danych, baza danych jako usługa, DBaaS
  pt: base de dados gerida, base de dados como serviço, DBaaS
  ro: bază de date gestionată, bază de date ca serviciu, DBaaS
  sk: spravovaná databáza, databáza ako služba, DBaaS
  sl: upravljana podatkovna baza, podatkovna baza kot storitev, DBaaS
  sv: hanterad databas, databas som tjänst, DBaaS, hyra databas, databashotell
  see: database, platform as a service, PostgreSQL, MySQL, relational database
  broader: database

database administration:
  bg: администриране на бази данни, администратор на бази данни
  cs: správa databází, databázový správce
  da: databaseadministration, databaseadministrator
  de: Datenbankadministration, Datenbankverwaltung, Datenbankadministrator
  el: διαχείριση βάσεων δεδομένων, διαχειριστής βάσεων δεδομένων
  en: database administration, database management, DBA
  es: administración de bases de datos, administrador de bases de datos
  et: andmebaasihaldus, andmebaasi administraator
  fi: tietokannan hallinta, tietokantojen ylläpito
  fr: administration de bases de données, administrateur de bases de données
  ga: riarachán bunachar sonraí
  hr: administracija baza podataka, upravljanje bazama podataka
  hu: adatbázis-adminisztráció, adatbázis-üzemeltetés
  it: amministrazione database, amministratore di database
  lt: duomenų bazių administravimas, duomenų bazių valdymas
  lv: datubāzu administrēšana, datubāzu pārvaldība
  mt: amministrazzjoni tal-bażi tad-data
  nl: databasebeheer, databasebeheerder
  pl: administracja bazami danych, administrator baz danych
  pt: administração de bases de dados, gestão de bases de dados
  ro: administrarea bazelor de date, administrator baze de date
  sk: správa databáz, administrátor databáz
  sl: upravljanje podatkovnih baz, skrbnik podatkovnih baz
  sv: databasadministration, databashantering
  see: database, IT operations

database query:
  bg: заявка към база данни, заявка за данни
  cs: databázový dotaz
  da: databaseforespørgsel
  de: Datenbankabfrage, Abfrage
  el: ερώτημα βάσης δεδομένων
  en: database query, query
  es: consulta de datos, consulta de base de datos
  et: andmebaasipäring, päring
  fi: tietokantakysely
  fr: requête de base de données, requête de données
  ga: ceist bhunachair
  hr: upit u bazu podataka
  hu: adatbázis-lekérdezés, lekérdezés
  it: interrogazione database, query
  lt: duomenų bazės užklausa
  lv: datubāzes vaicājums
  mt: mistoqsija tal-bażi tad-data, query
  nl: databasequery
  pl: zapytanie do bazy danych
  pt: consulta à base de dados
  ro: interogare bază de date
  sk: databázový dopyt
  sl: poizvedba v podatkovni bazi
  sv: databasfråga
  see: database, relational database, query language
  see nl: zoekopdracht in database
  see sv: databassökning

query language:
  bg: език за заявки
  cs: dotazovací jazyk
  da: forespørgselssprog
  de: Abfragesprache
  el: γλώσσα ερωτημάτων
  en: query language
  es: lenguaje de consulta
  et: päringukeel, päringukeeled
  fi: kyselykieli
  fr: langage de requête
  ga: teanga iarratais
  hr: upitni jezik
  hu: lekérdezőnyelv
  it: linguaggio di interrogazione
  lt: užklausų kalba
  lv: vaicājumu valoda
  mt: lingwa tal-mistoqsijiet
  nl: querytaal
  pl: język zapytań
  pt: linguagem de consulta
  ro: limbaj de interogare
  sk: dopytovací jazyk
  sl: poizvedovalni jezik
  sv: frågespråk
  see: database query, SQL

vector database:
  bg: векторна база данни
  cs: vektorová databáze
  da: vektordatabase
  de: Vektordatenbank
  el: διανυσματική βάση δεδομένων
  en: vector database, vector store
  es: base de datos vectorial
  et: vektorandmebaas, vektorandmebaasi
  fi: vektoritietokanta
  fr: base de données vectorielle
  ga: bunachar sonraí veicteoirí
  hr: vektorska baza podataka
  hu: vektoradatbázis
  it: database vettoriale
  lt: vektorinė duomenų bazė
  lv: vektoru datubāze
  mt: bażi tad-data vettorjali
  nl: vectordatabase
  pl: wektorowa baza danych
  pt: base de dados vetorial
  ro: bază de date vectorială
  sk: vektorová databáza
  sl: vektorska podatkovna baza
  sv: vektordatabas
  see: database, semantic search, vector search
  broader: database
  see fi: vektorihaun

time series database:
  bg: база данни за времеви редове
  cs: databáze časových řad
  da: tidsseriedatabase
  de: Zeitreihendatenbank
  el: βάση δεδομένων χρονοσειρών
  en: time series database, TSDB
  es: base de datos de series temporales
  et: aegridade andmebaas, aegridade andmebaasi
  fi: aikasarjatietokanta
  fr: base de données de séries temporelles
  ga: bunachar sonraí amshraithe
  hr: baza vremenskih nizova
  hu: idősor-adatbázis
  it: database di serie temporali
  lt: laiko eilučių duomenų bazė
  lv: laikrindu datubāze
  mt: bażi tad-data tas-serje temporali
  nl: tijdreeksdatabase
  pl: baza danych szeregów czasowych
  pt: base de dados de séries temporais
  ro: bază de date pentru serii temporale
  sk: databáza časových radov
  sl: podatkovna baza časovnih vrst
  sv: tidsseriedatabas
  see: database, time series, InfluxDB
  broader: database

InfluxDB:
  bg: InfluxDB
  cs: InfluxDB
  da: InfluxDB
  de: InfluxDB
  el: InfluxDB
  en: InfluxDB
  es: InfluxDB
  et: InfluxDB
  fi: InfluxDB
  fr: InfluxDB
  ga: InfluxDB
  hr: InfluxDB
  hu: InfluxDB
  it: InfluxDB
  lt: InfluxDB
  lv: InfluxDB
  mt: InfluxDB
  nl: InfluxDB
  pl: InfluxDB
  pt: InfluxDB
  ro: InfluxDB
  sk: InfluxDB
  sl: InfluxDB
  sv: InfluxDB
  see: time series database
  broader: time series database

data warehouse:
  bg: склад за данни, хранилище за анализи, DWH, data warehouse
  cs: datový sklad, datové sklady, DWH, data warehouse
  da: data warehouse, datavarehus
  de: Data Warehouse, Datenlager, DWH
  el: αποθήκη δεδομένων, data warehouse
  en: data warehouse, DWH
  es: almacén de datos, data warehouse, DWH, datawarehouse
  et: andmeladu, andmeait, andmelao, andmeaidi
  fi: tietovarasto, tietovarastointi, tietovarastoinnin
  fr: entrepôt de données, data warehouse, datawarehouse, DWH
  ga: stóras sonraí, trádstóras sonraí
  hr: skladište podataka, data warehouse, DWH
  hu: adattárház
  it: data warehouse, magazzino dati, datawarehouse, DWH
  lt: duomenų sandėlis, duomenų talpykla
  lv: datu noliktava, datu noliktavas
  mt: maħżen tad-data, data warehouse
  nl: datawarehouse, datapakhuis, datapakhuizen
  pl: hurtownia danych, magazyn danych, DWH, data warehouse
  pt: armazém de dados, data warehouse, datawarehouse, DWH
  ro: depozit de date, data warehouse, datawarehouse, DWH
  sk: dátový sklad, dátové sklady, DWH, data warehouse
  sl: podatkovno skladišče, skladišče podatkov, DWH, data warehouse
  sv: datalager, informationslager, data warehouse
  see: data lake, business intelligence, database, data integration
  broader: analytical database
  see en: data mart
  see hu: adatpiac

data lake:
  bg: езеро от данни, data lake
  cs: datové jezero, data lake
  da: datasø, data lake
  de: Data Lake, Datensee
  el: λίμνη δεδομένων, data lake
  en: data lake
  es: lago de datos, data lake
  et: andmejärv, data lake
  fi: dataallas, data lake, tietoallas, dataaltaan, tietoaltaan
  fr: lac de données, data lake, datalake
  ga: loch sonraí, data lake
  hr: podatkovno jezero, data lake
  hu: adattó, data lake
  it: data lake, lago di dati, datalake
  lt: duomenų ežeras, data lake
  lv: datu ezers, data lake
  mt: għadira tad-data, data lake
  nl: datameer, data lake
  pl: jezioro danych, data lake
  pt: lago de dados, data lake, datalake
  ro: lac de date, data lake
  sk: dátové jazero, data lake
  sl: podatkovno jezero, data lake
  sv: datasjö, data lake
  see: data warehouse, big data, object storage, data platform

dataset:
  general: true
  bg: набор от данни, набори от данни, масив от данни, dataset, датасет
  cs: datová sada, datové sady, soubor dat, dataset
  da: datasæt, ?data, dataset, datasamling
  de: Datensatz, Datensätze, Datenbestand, Dataset, ?Daten
  el: σύνολο δεδομένων, σύνολα δεδομένων, dataset, ?στοιχεία, σετ δεδομένων
  en: dataset, data set, datasets
  es: conjunto de datos, conjuntos de datos, dataset, datasets, juego de datos, ?datos
  et: andmestik, andmekogum, andmestikud, andmekogud, dataset, ?andmed, dataseti
  fi: tietoaineisto, datajoukko, aineisto, ?data, dataset, datasetti
  fr: jeu de données, jeux de données, ensemble de données, dataset, ?données à télécharger
  ga: tacar sonraí, tacair sonraí, tacair, dataset
  hr: skup podataka, skupovi podataka, dataset, set podataka
  hu: adatkészlet, adathalmaz, adatállomány, ?adat, ?adatok, adatsor, adatkészletek
  it: dataset, insieme di dati, set di dati, datasets
  lt: duomenų rinkinys, duomenų rinkiniai, dataset, ?duomenys
  lv: datu kopa, datu kopas, ?dati, dataset
  mt: sett ta' data, settijiet ta' data, data, dataset, datasets
  nl: dataset, gegevensset, datasets, databestand, data set, ?gegevens
  pl: zbiór danych, zbiory danych, zestaw danych, dataset
  pt: conjunto de dados, conjuntos de dados, dataset, datasets
  ro: set de date, seturi de date, dataset, dataseturi
  sk: dátová sada, súbor údajov, množina údajov, dataset
  sl: zbirka podatkov, nabor podatkov, podatkovni niz, dataset
  sv: datamängd, datamängder, dataset, ?data, datasamling
  see: open data, data catalogue, database

data catalogue:
  bg: каталог на данни, каталог с данни
  cs: katalog dat, datový katalog, katalog datových sad
  da: datakatalog
  de: Datenkatalog, Metadatenkatalog
  el: κατάλογος δεδομένων
  en: data catalogue, data catalog, metadata catalogue
  es: catálogo de datos, data catalog
  et: andmekataloog
  fi: datakatalogi, tietokatalogi, tietoluettelo
  fr: catalogue de données, catalogue de métadonnées, data catalog
  ga: catalóg sonraí
  hr: katalog podataka
  hu: adatkatalógus
  it: catalogo dati, catalogo dei dati, data catalog
  lt: duomenų katalogas
  lv: datu katalogs
  mt: katalgu tad-data
  nl: datacatalogus, gegevenscatalogus, dataregister
  pl: katalog danych
  pt: catálogo de dados, data catalog
  ro: catalog de date, cataloage de date
  sk: katalóg dát, dátový katalóg
  sl: katalog podatkov, podatkovni katalog
  sv: datakatalog
  see: data portal, metadata, dataset

data portal:
  bg: портал за данни, портал за отворени данни
  cs: datový portál, portál otevřených dat
  da: dataportal, portal for åbne data
  de: Datenportal, Open-Data-Portal
  el: πύλη δεδομένων, πύλη ανοικτών δεδομένων
  en: data portal, open data portal
  es: portal de datos, portal de datos abiertos
  et: andmeportaal, avaandmete portaal, avaandmete portaalid, andmeportaali
  fi: dataportaali, avoimen datan portaali
  fr: portail de données, portail open data, portail opendata
  ga: tairseach sonraí, tairseach sonraí oscailte
  hr: portal podataka, portal otvorenih podataka
  hu: adatportál, nyílt adatok portálja
  it: portale dati, portale open data
  lt: duomenų portalas, atvirų duomenų portalas
  lv: datu portāls, atvērto datu portāls
  mt: portal tad-data, portal tad-data miftuħa
  nl: dataportaal, opendataportaal
  pl: portal danych, portal otwartych danych
  pt: portal de dados, portal de dados abertos
  ro: portal de date, portal de date deschise, portaluri de date
  sk: dátový portál, portál otvorených dát
  sl: podatkovni portal, portal odprtih podatkov
  sv: dataportal, portal för öppna data
  see: open data, data catalogue, data platform, data publication
  see bg: data.egov.bg
  see cs: data.gov.cz
  see de: GovData
  see en: data hub
  see et: andmevärav
  see fi: avoindata.fi
  see hr: data.gov.hr
  see nl: data.overheid.nl
  see pl: dane.gov.pl
  see ro: data.gov
  see sk: data.gov.sk
  see sl: OPSI

metadata:
  bg: метаданни
  cs: metadata, metadat
  da: metadata
  de: Metadaten, Datenbeschreibung, Metainformationen
  el: μεταδεδομένα
  en: metadata, data description
  es: metadatos
  et: metaandmed
  fi: metatiedot, metadata, kuvailutiedot
  fr: métadonnées, meta-données
  ga: meiteashonraí
  hr: metapodaci
  hu: metaadatok, metaadat
  it: metadati
  lt: metaduomenys
  lv: metadati
  mt: metadata
  nl: metadata, metagegevens
  pl: metadane
  pt: metadados
  ro: metadate
  sk: metadáta, metaúdaje
  sl: metapodatki
  sv: metadata
  see: data catalogue, data model

data platform:
  bg: платформа за данни
  cs: datová platforma
  da: dataplatform, datahub
  de: Datenplattform
  el: πλατφόρμα δεδομένων
  en: data platform
  es: plataforma de datos
  et: andmeplatvorm
  fi: data-alusta, tietoalusta
  fr: plateforme de données
  ga: ardán sonraí
  hr: podatkovna platforma, platforma za podatke
  hu: adatplatform, adatplatformok
  it: piattaforma dati, piattaforma di dati, data platform
  lt: duomenų platforma
  lv: datu platforma
  mt: pjattaforma tad-data
  nl: dataplatform, gegevensplatform
  pl: platforma danych
  pt: plataforma de dados
  ro: platformă de date
  sk: dátová platforma
  sl: podatkovna platforma
  sv: dataplattform
  see: data portal, data lake, smart city, data virtualisation, data infrastructure

data management:
  bg: управление на данни, data management, боравене с данни
  cs: data management, hospodaření s daty
  da: datahåndtering
  de: Datenverwaltung, Daten verwalten, Datenmanagement
  el: διαχείριση δεδομένων, data management, διαχειρίζομαι δεδομένα
  en: manage data, data administration, data management, information management
  es: data management, administración de datos, gestión de datos, gestión de la información
  et: andmete haldamine, andmete haldamise
  fi: datanhallinta
  fr: gestion de données, gérer des données, data management, gestion des données
  ga: bainistíocht sonraí
  hr: upravljanje podacima, data management
  hu: adatmenedzsment
  it: gestione dati, data management, gestire dati, gestione dei dati
  lt: duomenų valdymas
  lv: datu vadība
  mt: ġestjoni tad-data
  nl: gegevensbeheer, databeheer, datamanagement
  pl: zarządzanie danymi, data management
  pt: gestão de dados, gerenciamento de dados, gerir dados, data management
  ro: gestionarea datelor, managementul datelor, gestiunea datelor, data management
  sk: riadenie dát, data management, manažment dát, manažment údajov
  sl: ravnanje s podatki, data management
  sv: informationshantering, datahantering
  see: data governance, data quality, data lifecycle, data strategy

data strategy:
  bg: стратегия за данните, стратегия за данни
  cs: datová strategie, strategie pro data
  da: datastrategi
  de: Datenstrategie
  el: στρατηγική δεδομένων
  en: data strategy
  es: estrategia de datos
  et: andmestrateegia
  fi: datastrategia, tietostrategia
  fr: stratégie de données
  ga: straitéis sonraí
  hr: podatkovna strategija, strategija za podatke
  hu: adatstratégia, adatstratégiák
  it: strategia dei dati, strategia sui dati
  lt: duomenų strategija
  lv: datu stratēģija
  mt: strateġija tad-data, strateġija dwar id-data
  nl: datastrategie
  pl: strategia danych
  pt: estratégia de dados
  ro: strategie de date, strategie privind datele
  sk: dátová stratégia, stratégia údajov
  sl: podatkovna strategija, strategija za podatke
  sv: datastrategi
  see: data governance, IT strategy, data policy, data management, data lab

data policy:
  bg: политика за данните
  cs: datová politika
  da: datapolitik
  de: Datenpolitik
  el: πολιτική δεδομένων
  en: data policy
  es: política de datos
  et: andmepoliitika
  fi: datapolitiikka
  fr: politique de la donnée
  ga: beartas sonraí
  hr: podatkovna politika
  hu: adatpolitika, adatpolitikai
  it: politica dei dati
  lt: duomenų politika
  lv: datu politika
  mt: politika tad-data
  nl: databeleid, gegevensbeleid
  pl: polityka danych
  pt: política de dados
  ro: politica datelor
  sk: dátová politika
  sl: podatkovna politika
  sv: datapolicy
  see: data strategy, data governance

data steward:
  bg: стюард на данни, отговорник за данни
  cs: datový kurátor, správce dat, data steward
  da: data steward
  de: Data Steward, Datenkurator
  el: επιμελητής δεδομένων, data steward
  en: data steward
  es: custodio de datos, responsable de datos, data steward
  et: andmehaldur
  fi: datavastaava, tietovastaava, data steward
  fr: intendant des données, administrateur des données
  ga: maor sonraí
  hr: upravitelj podataka, skrbnik podataka
  hu: adatgazda, adatfelelős
  it: responsabile dei dati, data steward
  lt: duomenų prižiūrėtojas, duomenų patikėtinis
  lv: datu kurators, datu pārvaldnieks
  mt: data steward
  nl: datasteward
  pl: opiekun danych, steward danych, kustosz danych
  pt: curador de dados, gestor de dados, data steward
  ro: custode de date, responsabil cu datele
  sk: dátový kurátor, správca dát, data steward
  sl: skrbnik podatkov, podatkovni skrbnik
  sv: dataförvaltare, datasteward
  see: data governance, data management, data holder
  see da: dataejer
  see de: Dateneigner
  see en: chief data officer
  see et: andmejuht
  see fr: chief data officer
  see ga: príomhoifigeach sonraí
  see mt: uffiċjal ewlieni tad-data
  see nl: chief data officer

data model:
  bg: модел на данни, модел на данните, схема на данните
  cs: datový model, datové schéma
  da: datamodel, dataskema
  de: Datenmodell, Datenschema
  el: μοντέλο δεδομένων, σχήμα δεδομένων
  en: data model, data schema, data modelling
  es: modelo de datos, esquema de datos
  et: andmemudel, andmeskeem, andmemudeli
  fi: tietomalli
  fr: modèle de données, schéma de données
  ga: samhail sonraí, scéimre sonraí
  hr: model podataka, podatkovni model, shema podataka
  hu: adatmodell, adatséma
  it: modello dati, schema dei dati
  lt: duomenų modelis, duomenų schema
  lv: datu modelis, datu shēma
  mt: mudell tad-data, skema tad-data
  nl: datamodel, gegevensmodel
  pl: model danych, schemat danych, modelowanie danych
  pt: modelo de dados, esquema de dados
  ro: model de date, schemă de date
  sk: dátový model, dátová schéma
  sl: podatkovni model, shema podatkov
  sv: datamodell, informationsmodell, dataschema
  see: metadata, data dictionary, ontology
  see de: Datenstruktur
  see en: data structure
  see es: estructura de datos
  see et: andmestruktuur
  see fi: tietorakenne, tietorakenteen
  see fr: structure de données
  see hu: adatszerkezet, adatszerkezetek
  see it: struttura dati
  see lt: duomenų struktūra
  see lv: datu struktūra
  see nl: datastructuur
  see pl: struktura danych, schemat
  see pt: estrutura de dados
  see ro: structură de date
  see sk: dátová štruktúra
  see sl: podatkovna struktura

data dictionary:
  bg: речник на данните, описание на полетата
  cs: datový slovník, slovník dat
  da: dataordbog, datadefinition
  de: Data Dictionary, Datenwörterbuch, Datenfeldbeschreibung
  el: λεξικό δεδομένων
  en: data dictionary, field description
  es: diccionario de datos
  et: andmesõnastik
  fi: tietosanasto, tietohakemisto
  fr: dictionnaire de données, glossaire de données
  ga: foclóir sonraí
  hr: rječnik podataka
  hu: adatszótár
  it: dizionario dei dati, glossario dei dati
  lt: duomenų žodynas
  lv: datu vārdnīca
  mt: dizzjunarju tad-data
  nl: datawoordenboek, gegevenswoordenboek
  pl: słownik danych
  pt: dicionário de dados
  ro: dicționar de date
  sk: dátový slovník, slovník dát
  sl: podatkovni slovar, slovar podatkov
  sv: datalexikon, dataordlista
  see: data model, metadata
  see en: business glossary

master data:
  bg: основни данни, мастър данни, нормативно-справочна информация
  cs: kmenová data
  da: stamdata, masterdata, grunddata
  de: Stammdaten
  el: κύρια δεδομένα, βασικά δεδομένα
  en: master data
  es: datos maestros
  et: põhiandmed, alusandmed
  fi: ydintieto, master data, perustiedot, ydintiedon
  fr: données de référence, données maîtres, référentiel de données, référentiels
  ga: máistirshonraí
  hr: matični podaci
  hu: törzsadatok
  it: dati anagrafici, dati master, master data
  lt: pagrindiniai duomenys, pamatiniai duomenys
  lv: pamatdati
  mt: data ewlenija
  nl: stamgegevens, masterdata
  pl: dane podstawowe, dane główne
  pt: dados mestres
  ro: date master
  sk: kmeňové dáta, kmeňové údaje
  sl: matični podatki, glavni podatki
  sv: masterdata, grunddata
  see: data management, base register, master data management, reference data

master data management:
  bg: управление на основни данни
  cs: řízení kmenových dat
  da: stamdatastyring
  de: Stammdatenmanagement, Stammdatenverwaltung
  el: διαχείριση κύριων δεδομένων
  en: master data management
  es: gestión de datos maestros
  et: põhiandmete haldus
  fi: ydintiedon hallinta
  fr: gestion des données de référence
  ga: bainistíocht máistirshonraí
  hr: upravljanje matičnim podacima
  hu: törzsadatkezelés
  it: gestione dei dati master
  lt: pagrindinių duomenų valdymas
  lv: pamatdatu pārvaldība
  mt: ġestjoni tad-data ewlenija
  nl: masterdatamanagement
  pl: zarządzanie danymi podstawowymi
  pt: gestão de dados mestres
  ro: managementul datelor master
  sk: správa kmeňových dát
  sl: upravljanje matičnih podatkov
  sv: masterdatahantering
  see: master data
  broader: data management

base register:
  bg: основен регистър, базов регистър
  cs: základní registr, základní registry
  da: grunddataregister, basisregister, grunddataregistre, basisregistre
  de: Basisregister
  el: βασικό μητρώο
  en: base register, base registry
  es: registro base
  et: põhiregister, alusregister
  fi: perusrekisteri
  fr: registre de base, répertoire national
  ga: bunchlár
  hr: temeljni registar, osnovni registar
  hu: alapnyilvántartás
  it: registro di base, banca dati nazionale
  lt: pagrindinis registras
  lv: pamatreģistrs
  mt: reġistru bażi
  nl: basisregistratie, basisregistraties
  pl: rejestr podstawowy
  pt: registo de base
  ro: registru de bază
  sk: základný register, referenčný register
  sl: temeljni register, osnovni register
  sv: basregister, grunddataregister
  see: master data, database, public register, administrative data
  broader: public register
  see de: Registermodernisierung

public register:
  bg: публичен регистър, регистър, регистри, публични регистри
  cs: veřejný rejstřík, rejstřík, registr
  da: offentligt register
  de: öffentliches Register, Register
  el: δημόσιο μητρώο
  en: public register, registry
  es: registro público
  et: riiklik register
  fi: julkinen rekisteri
  fr: registre public
  ga: clár poiblí
  hr: javni registar, registar, registri, javni registri
  hu: közhiteles nyilvántartás
  it: registro pubblico
  lt: viešasis registras, valstybės registras
  lv: publiskais reģistrs, valsts reģistrs
  mt: reġistru uffiċjali
  nl: openbaar register
  pl: rejestr publiczny, rejestr państwowy, rejestr
  pt: registo público
  ro: registru public
  sk: verejný register, ?register, registre
  sl: javni register, register, registri, javni registri
  sv: offentligt register
  see: base register

data integration:
  bg: интеграция на данни
  cs: datová integrace, integrace dat
  da: dataintegration
  de: Datenintegration, Datenzusammenführung
  el: ενοποίηση δεδομένων, ολοκλήρωση δεδομένων
  en: data integration
  es: integración de datos
  et: andmete integreerimine, andmeintegratsioon, andmete integreerimise
  fi: tietojen integrointi, dataintegraatio
  fr: intégration de données
  ga: comhtháthú sonraí
  hr: integracija podataka
  hu: adatintegráció
  it: integrazione dei dati, integrazione dati
  lt: duomenų integravimas, duomenų integracija
  lv: datu integrācija
  mt: integrazzjoni tad-data
  nl: data-integratie, gegevensintegratie
  pl: integracja danych, łączenie źródeł danych
  pt: integração de dados
  ro: integrarea datelor
  sk: integrácia dát, dátová integrácia
  sl: integracija podatkov, povezovanje podatkov
  sv: dataintegration
  see: data pipeline, data warehouse, system integration, ETL
  see en: ELT

ETL:
  bg: ETL
  cs: ETL
  da: ETL
  de: ETL
  el: ETL
  en: ETL
  es: ETL
  et: ETL
  fi: ETL
  fr: ETL
  ga: ETL
  hr: ETL
  hu: ETL
  it: ETL
  lt: ETL
  lv: ETL
  mt: ETL
  nl: ETL
  pl: ETL
  pt: ETL
  ro: ETL
  sk: ETL
  sl: ETL
  sv: ETL
  see: data integration, data pipeline
  broader: data integration

data pipeline:
  bg: поток за обработка на данни
  cs: datová pipeline
  da: datapipeline
  de: Datenpipeline, Datenfluss
  el: αγωγός δεδομένων
  en: data pipeline, data flow
  es: canalización de datos
  et: andmekonveier, andmevoog
  fi: dataputki, tietovirta
  fr: pipeline de données
  ga: píblíne sonraí
  hr: podatkovni cjevovod
  hu: adatcsővezeték, adatfolyamat, adatfolyamatok
  it: pipeline di dati
  lt: duomenų konvejeris
  lv: datu konveijers
  mt: pipeline tad-data
  nl: datapijplijn, gegevensstroom
  pl: potok danych, przepływ danych
  pt: pipeline de dados
  ro: conductă de date
  sk: dátový tok, dátová pipeline
  sl: podatkovni cevovod, podatkovni tok
  sv: datapipeline
  see: data integration, data processing, data streaming, data engineering, ETL
  see es: flujo de datos, data engineer
  see fr: data engineer
  see it: data engineer
  see lt: duomenų srautas
  see lv: datu plūsma
  see pt: fluxo de dados, data engineer
  see ro: flux de date, data engineer

data engineering:
  bg: инженеринг на данни, инженер по данни
  cs: datové inženýrství, datový inženýr
  da: data engineering
  de: Data Engineering, Dateningenieur
  el: μηχανική δεδομένων
  en: data engineering, data engineer
  es: data engineering, ingeniería de datos, ingeniero de datos
  et: andmetehnika, andmeinsener
  fi: datatekniikka, datainsinööri
  fr: data engineering, ingénierie des données, ingénieur données
  ga: innealtóireacht sonraí
  hr: podatkovno inženjerstvo, podatkovni inženjer
  hu: data engineering, adatmérnök
  it: data engineering, ingegneria dei dati, ingegnere dei dati
  lt: duomenų inžinerija
  lv: datu inženierija
  mt: inġinerija tad-data
  nl: data-engineering, data-engineer
  pl: inżynieria danych, inżynier danych
  pt: data engineering, engenharia de dados, engenheiro de dados
  ro: data engineering, ingineria datelor
  sk: dátové inžinierstvo, dátový inžinier
  sl: podatkovno inženirstvo, podatkovni inženir
  sv: data engineering, dataingenjör
  see: data pipeline, data consulting, data analyst

data streaming:
  bg: поточни данни, стрийминг на данни
  cs: streamování dat, proudová data
  da: datastreaming, datastrømme
  de: Datenstrom, Datenströme, Data Streaming
  el: ροή δεδομένων, συνεχής ροή δεδομένων
  en: data streaming, data stream, event streaming, stream processing
  es: transmisión de datos en tiempo real, procesamiento de flujos
  et: voogandmed, andmete voogedastus
  fi: datavirta, suoratoistodata, datavirrat
  fr: données en continu, traitement de flux, streaming de données, flux temps réel
  ga: sruthú sonraí
  hr: strujanje podataka, tok podataka
  hu: adatfolyam, adatfolyam-feldolgozás, adatfolyamok
  it: streaming di dati, elaborazione di flussi
  lt: srautiniai duomenys, duomenų srautinis siuntimas
  lv: datu straumēšana, straumēti dati
  mt: streaming tad-data
  nl: datastreaming, datastroom
  pl: strumieniowanie danych, przetwarzanie strumieniowe, strumień danych
  pt: streaming de dados, processamento de fluxos
  ro: streaming de date, procesarea fluxurilor
  sk: streamovanie dát, prúdové spracovanie
  sl: pretakanje podatkov, pretočni podatki
  sv: dataströmning, dataström, strömmande data
  see: real-time data, message broker, data pipeline

real-time data:
  bg: данни в реално време, актуални данни на живо
  cs: data v reálném čase, živá data
  da: realtidsdata, live data
  de: Echtzeitdaten, Live-Daten
  el: δεδομένα πραγματικού χρόνου
  en: real-time data, live data
  es: datos en tiempo real
  et: reaalajaandmed, reaalajas andmed
  fi: reaaliaikainen data, reaaliaikaiset tiedot
  fr: données en temps réel
  ga: sonraí fíor-ama
  hr: podaci u stvarnom vremenu, podaci uživo
  hu: valós idejű adatok
  it: dati in tempo reale
  lt: tikralaikiai duomenys, realaus laiko duomenys
  lv: reāllaika dati
  mt: data f'ħin reali
  nl: realtimegegevens, realtimedata, actuele gegevens
  pl: dane w czasie rzeczywistym, dane na żywo, dane live
  pt: dados em tempo real
  ro: date în timp real
  sk: údaje v reálnom čase, dáta v reálnom čase
  sl: podatki v realnem času, podatki v živo
  sv: realtidsdata, realtidsinformation
  see: data streaming, sensor data, parking occupancy, real-time, data update

raw data:
  bg: сурови данни, необработени данни
  cs: surová data, hrubá data, nezpracovaná data
  da: rådata
  de: Rohdaten
  el: πρωτογενή δεδομένα, ανεπεξέργαστα δεδομένα
  en: raw data, unprocessed data
  es: datos brutos, datos sin procesar, datos crudos
  et: toorandmed, algandmed
  fi: raakadata, käsittelemätön data
  fr: données brutes, data brute
  ga: amhshonraí
  hr: neobrađeni podaci, sirovi podaci
  hu: nyers adatok
  it: dati grezzi, dati non elaborati
  lt: neapdoroti duomenys, pirminiai duomenys
  lv: neapstrādāti dati, jēldati
  mt: data mhux ipproċessata, data grezza
  nl: ruwe gegevens, ruwe data
  pl: surowe dane, dane surowe, dane nieprzetworzone
  pt: dados brutos, dados em bruto, dados crus
  ro: date brute, date neprelucrate
  sk: surové údaje, nespracované dáta
  sl: surovi podatki, neobdelani podatki
  sv: rådata
  see: dataset, data processing, microdata, aggregated data

data migration:
  bg: миграция на данни, прехвърляне на данни към нова система
  cs: migrace dat, datová migrace
  da: datamigrering
  de: Datenmigration, Datenübernahme
  el: μετάπτωση δεδομένων, μετεγκατάσταση δεδομένων
  en: data migration, database migration
  es: migración de datos
  et: andmete migratsioon, andmete kolimine, andmesiire, andmete kolimise
  fi: tietojen migraatio, tietojen siirto uuteen järjestelmään, datamigraatio
  fr: migration de données, reprise de données
  ga: imirce sonraí, aistriú sonraí chuig córas nua
  hr: migracija podataka, preseljenje podataka
  hu: adatmigráció, adatköltöztetés
  it: migrazione dati, migrazione dei dati
  lt: duomenų migracija, duomenų perkėlimas
  lv: datu migrācija, datu pārnešana
  mt: migrazzjoni tad-data
  nl: datamigratie, gegevensmigratie
  pl: migracja danych
  pt: migração de dados
  ro: migrarea datelor, migrare de date
  sk: migrácia dát, migrácia údajov
  sl: migracija podatkov, selitev podatkov
  sv: datamigrering, datamigration
  see: cloud migration, data transfer, legacy system, data conversion

data transfer:
  bg: пренос на данни, прехвърляне на данни, изпращане на данни, трансфер на данни
  cs: přenos dat, datový přenos, poslat data
  da: dataoverførsel, datatransmission, overføre data, sende data
  de: Datenübertragung, Datentransfer, Datenübermittlung, Daten übertragen, Daten senden
  el: μεταφορά δεδομένων, διαβίβαση δεδομένων, μεταφορά στοιχείων
  en: data transfer, data transmission
  es: transferencia de datos, transmisión de datos, transferir datos, envío de datos
  et: andmeedastus, andmete edastamine, andmete ülekanne, andmete edastamise, andmete ülekande
  fi: tiedonsiirto, datansiirto, siirtää tietoja, tiedonsiirron, datansiirron
  fr: transfert de données, transmission de données, transférer des données, envoi de données
  ga: aistriú sonraí, tarchur sonraí
  hr: prijenos podataka, poslati podatke
  hu: adatátvitel, adattovábbítás
  it: trasferimento dati, trasmissione dati, invio dati
  lt: duomenų perdavimas
  lv: datu pārsūtīšana, datu pārraide, datu pārraižu
  mt: trasferiment tad-data, trażmissjoni tad-data
  nl: gegevensoverdracht, datatransmissie, dataoverdracht, data verzenden
  pl: przesyłanie danych, transfer danych, transmisja danych, przesłać dane, przesył danych
  pt: transferência de dados, transmissão de dados, transferir dados, envio de dados
  ro: transfer de date, transmitere de date, transferuri de date
  sk: prenos dát, prenos údajov, poslať dáta
  sl: prenos podatkov, poslati podatke, prenašati podatke
  sv: dataöverföring, datatransmission, överföra data, skicka data
  see: data exchange, file transfer, data migration
  see en: data egress

data exchange:
  bg: обмен на данни
  cs: výměna dat, vyměňovat data
  da: dataudveksling, udveksle data
  de: Datenaustausch, Daten austauschen
  el: ανταλλαγή δεδομένων
  en: data exchange
  es: intercambio de datos
  et: andmevahetus
  fi: tiedonvaihto, tietojenvaihto, vaihtaa tietoja, tiedonvaihdon, tietojenvaihdon
  fr: échange de données
  ga: malartú sonraí
  hr: razmjena podataka
  hu: adatcsere, adatcserék
  it: scambio di dati, scambio dati
  lt: keitimasis duomenimis, duomenų mainai
  lv: datu apmaiņa
  mt: skambju tad-data, skambju ta' data
  nl: gegevensuitwisseling, data-uitwisseling, gegevens uitwisselen
  pl: wymiana danych, wymieniać dane
  pt: intercâmbio de dados, troca de dados
  ro: schimb de date
  sk: výmena údajov, výmena dát
  sl: izmenjava podatkov
  sv: datautbyte, informationsutbyte, utbyta data
  see: data sharing, interoperability, data transfer, electronic data interchange, data space connector
  see fi: palveluväylä

electronic data interchange:
  bg: EDI, електронен обмен на данни
  cs: EDI, elektronická výměna dat
  da: EDI, elektronisk dataudveksling
  de: EDI, elektronischer Datenaustausch
  el: EDI, ηλεκτρονική ανταλλαγή δεδομένων
  en: EDI, electronic data interchange
  es: EDI, intercambio electrónico de datos
  et: elektrooniline andmevahetus, EDI
  fi: EDI
  fr: EDI, échanges de données informatisés
  ga: EDI, idirmhalartú leictreonach sonraí
  hr: EDI, elektronička razmjena podataka
  hu: EDI, elektronikus adatcsere
  it: EDI
  lt: EDI
  lv: EDI, elektroniskā datu apmaiņa
  mt: EDI
  nl: EDI
  pl: EDI, elektroniczna wymiana danych
  pt: EDI
  ro: EDI, schimb electronic de date
  sk: EDI
  sl: EDI, elektronska izmenjava podatkov
  sv: EDI
  see: data exchange
  broader: data exchange

data sharing:
  bg: споделяне на данни, съвместно ползване на данни, споделям данни, data sharing
  cs: sdílení dat, sdílení údajů, sdílet data, data sharing
  da: datadeling, deling af data, dele data
  de: Datenteilen, Datenfreigabe, Datenbereitstellung, gemeinsame Datennutzung, Daten teilen, Data Sharing
  el: κοινοχρησία δεδομένων, διαμοιρασμός δεδομένων, κοινή χρήση δεδομένων
  en: data sharing, share data, data collaboration
  es: compartición de datos, compartir datos, data sharing
  et: andmete jagamine, andmejagamine, andmete jagamise, andmejagamise
  fi: tietojen jakaminen, datan jakaminen, jakaa tietoa, jakaa dataa
  fr: partage de données, partage des données, data sharing
  ga: comhroinnt sonraí
  hr: dijeljenje podataka, dijeliti podatke, data sharing
  hu: adatmegosztás, adatok megosztása
  it: condivisione dei dati, condivisione dati, condividere dati, data sharing
  lt: dalijimasis duomenimis, duomenų dalijimasis
  lv: datu kopīgošana, datu koplietošana
  mt: kondiviżjoni tad-data, kondiviżjoni ta' data
  nl: gegevens delen, data delen, datadeling, data sharing
  pl: udostępnianie danych, dzielenie się danymi, dzielić się danymi, udostępniać dane, współdzielenie danych
  pt: partilha de dados, compartilhamento de dados, data sharing
  ro: partajarea datelor, partajare de date, data sharing
  sk: zdieľanie údajov, zdieľanie dát, zdieľať dáta, data sharing
  sl: souporaba podatkov, deljenje podatkov, deliti podatke, data sharing
  sv: datadelning, dela data
  see: data space, data exchange, data provider

data space:
  bg: пространство на данни, общоевропейско пространство на данни, пространства за данни, data space
  cs: datový prostor, datové prostory, data space, data spaces
  da: dataområde, dataområder, data space
  de: Datenraum, Datenräume, Data Space, Dataspace
  el: χώρος δεδομένων, κοινοί ευρωπαϊκοί χώροι δεδομένων, data space
  en: data space, dataspace, common European data space
  es: espacio de datos, espacios de datos, data space, dataspace
  et: andmeruum, Euroopa andmeruum
  fi: data-avaruus, data-avaruudet
  fr: espace de données, espaces de données, data space, dataspace
  ga: spás sonraí, spásanna sonraí
  hr: podatkovni prostor, podatkovni prostori, data space, data spaces
  hu: adattér, közös európai adattér
  it: spazio di dati, spazi di dati, spazio dati, data space, dataspace
  lt: duomenų erdvė, duomenų erdvės
  lv: datu telpa, datu telpas
  mt: spazju tad-data, spazji tad-data
  nl: dataruimte, dataruimten, data space
  pl: przestrzeń danych, przestrzenie danych, data space, data spaces
  pt: espaço de dados, espaços de dados, data space, dataspace
  ro: spațiu de date, spații de date, data space, dataspace
  sk: dátový priestor, dátové priestory, data space, data spaces
  sl: podatkovni prostor, podatkovni prostori, data space, data spaces
  sv: dataområde, dataområden, datarymd
  see: data sharing, data space connector, Gaia-X, data marketplace

data space connector:
  bg: конектор за пространство на данни
  cs: konektor datového prostoru, EDC
  da: dataspace-connector, EDC
  de: Datenraum-Konnektor, ?Konnektor, EDC
  el: συνδετήρας χώρου δεδομένων, EDC
  en: data space connector, dataspace connector, EDC, IDS connector
  es: conector de espacio de datos, EDC
  et: andmeruumi konnektor, EDC
  fi: data-avaruuden liitin, EDC
  fr: connecteur d'espace de données, EDC
  ga: nascóir spáis sonraí, EDC
  hr: konektor podatkovnog prostora, EDC
  hu: adattér-csatlakozó, EDC
  it: connettore per spazi di dati, EDC
  lt: duomenų erdvės jungtis, EDC
  lv: datu telpas savienotājs, EDC
  mt: konnettur tal-ispazju tad-data, EDC
  nl: dataspace-connector, dataruimteconnector, EDC
  pl: konektor przestrzeni danych, EDC
  pt: conector de espaço de dados, EDC
  ro: conector pentru spații de date, EDC
  sk: konektor dátového priestoru, EDC
  sl: konektor podatkovnega prostora, EDC
  sv: dataområdesanslutning, datarymdskoppling, EDC
  see: data space, data exchange

data intermediary:
  bg: услуга за посредничество на данни, посредник на данни, посредник при споделяне на данни
  cs: zprostředkovatel dat, zprostředkování dat
  da: dataformidler, dataformidlingstjeneste, dataformidling
  de: Datenvermittler, Datenvermittlungsdienst, Datentreuhänder, Datentreuhand
  el: διαμεσολαβητής δεδομένων, υπηρεσίες διαμεσολάβησης δεδομένων, διαμεσολάβηση δεδομένων
  en: data intermediation service, data intermediary, data trustee, data trust
  es: intermediario de datos, servicio de intermediación de datos, intermediación de datos
  et: andmevahendaja, andmevahendusteenus, andmevahendusteenused
  fi: datan välittäjä, datanvälityspalvelu
  fr: intermédiaire de données, tiers de confiance des données, intermédiation de données
  ga: idirghabhálaí sonraí, seirbhís idirghabhála sonraí, idirghabháil sonraí
  hr: posrednik podataka, usluga podatkovnog posredovanja
  hu: adatközvetítő, adatközvetítő szolgáltatás
  it: intermediario di dati, servizio di intermediazione dei dati, intermediazione dei dati
  lt: duomenų tarpininkas, duomenų tarpininkavimo paslauga, duomenų tarpininkavimas
  lv: datu starpnieks, datu starpniecības pakalpojums, datu starpniecība
  mt: intermedjarju tad-data, servizz ta' intermedjazzjoni tad-data, intermedjazzjoni tad-data
  nl: databemiddelaar, gegevensmakelaar, databemiddelingsdienst
  pl: pośrednik danych, usługa pośrednictwa danych, pośrednictwo danych, powiernik danych
  pt: intermediário de dados, serviço de intermediação de dados, intermediação de dados
  ro: intermediar de date, serviciu de intermediere de date, intermediere de date
  sk: sprostredkovateľ údajov, sprostredkovanie údajov
  sl: podatkovni posrednik, storitev podatkovnega posredovanja, podatkovno posredovanje
  sv: dataförmedlare, dataförmedlingstjänst
  see: data sharing, data marketplace, Data Governance Act, data altruism, personal data store

data marketplace:
  bg: пазар на данни, борса за данни
  cs: tržiště dat, datové tržiště
  da: datamarkedsplads
  de: Datenmarktplatz, Datenmarkt
  el: αγορά δεδομένων
  en: data marketplace, data market
  es: mercado de datos
  et: andmeturg, andmete turuplats, andmeturu, andmete turuplatsi
  fi: datamarkkinapaikka, datakauppa
  fr: place de marché de données, marché des données, bourse de données, data marketplace
  ga: margadh sonraí
  hr: tržište podataka, podatkovna tržnica
  hu: adatpiactér, adatpiaci platform
  it: mercato dei dati, marketplace di dati
  lt: duomenų rinka, duomenų prekyvietė, duomenų prekyviečių
  lv: datu tirgus, datu tirdzniecības vieta
  mt: suq tad-data
  nl: datamarktplaats, datamarkt
  pl: rynek danych, platforma handlu danymi, giełda danych
  pt: mercado de dados
  ro: piață de date
  sk: trhovisko údajov, dátové trhovisko
  sl: podatkovna tržnica, trg podatkov
  sv: datamarknadsplats, datamarknad
  see: data product, data provider, digital marketplace, data space, data intermediary, data economy
  broader: digital marketplace
  see bg: купуване на данни
  see cs: koupit data
  see de: Daten kaufen
  see en: buy data
  see es: compra de datos
  see fr: acheter des données
  see hr: kupiti podatke
  see pl: kupić dane
  see sk: kúpiť dáta
  see sl: kupiti podatke

data provider:
  bg: доставчик на данни
  cs: poskytovatel dat
  da: dataleverandør
  de: Datenanbieter, Datenlieferant
  el: πάροχος δεδομένων
  en: data provider, data supplier
  es: proveedor de datos
  et: andmepakkuja
  fi: datan tarjoaja, tiedontuottaja
  fr: fournisseur de données, producteur de données
  ga: soláthraí sonraí
  hr: pružatelj podataka
  hu: adatszolgáltató
  it: fornitore di dati
  lt: duomenų teikėjas
  lv: datu sniedzējs
  mt: fornitur tad-data
  nl: dataleverancier, gegevensleverancier
  pl: dostawca danych
  pt: fornecedor de dados
  ro: furnizor de date
  sk: poskytovateľ údajov
  sl: ponudnik podatkov
  sv: dataleverantör
  see: data sharing, data publication, data source, data marketplace

data source:
  bg: източник на данни
  cs: zdroj dat
  da: datakilde
  de: Datenquelle
  el: πηγή δεδομένων
  en: data source
  es: fuente de datos
  et: andmeallikas
  fi: tietolähde, tietolähteen
  fr: source de données
  ga: foinse faisnéise
  hr: izvor podataka
  hu: adatforrás
  it: fonte dei dati, fonte dati
  lt: duomenų šaltinis
  lv: datu avots
  mt: sors tad-data
  nl: databron, gegevensbron
  pl: źródło danych
  pt: fonte de dados
  ro: sursă de date
  sk: zdroj údajov
  sl: vir podatkov
  sv: datakälla
  see: data provider

data product:
  bg: продукт от данни
  cs: datový produkt
  da: dataprodukt
  de: Datenprodukt
  el: προϊόν δεδομένων
  en: data product
  es: producto de datos
  et: andmetoode, andmetooted
  fi: datatuote
  fr: produit de données
  ga: táirge sonraí
  hr: podatkovni proizvod
  hu: adattermék
  it: prodotto di dati
  lt: duomenų produktas
  lv: datu produkts
  mt: prodott tad-data
  nl: dataproduct
  pl: produkt danych
  pt: produto de dados
  ro: produs de date
  sk: dátový produkt
  sl: podatkovni produkt
  sv: dataprodukt
  see: data marketplace, dataset, data as a service, data mesh
  see cs: data mesh

data as a service:
  bg: данни като услуга
  cs: data jako služba
  da: data som tjeneste
  de: Daten als Dienst
  el: δεδομένα ως υπηρεσία
  en: data as a service
  es: datos como servicio
  et: andmed teenusena
  fi: data palveluna
  fr: données en tant que service
  ga: sonraí mar sheirbhís
  hr: podaci kao usluga
  hu: adat mint szolgáltatás
  it: dati come servizio
  lt: duomenys kaip paslauga
  lv: dati kā pakalpojums
  mt: data bħala servizz
  nl: data als dienst
  pl: dane jako usługa
  pt: dados como serviço
  ro: date ca serviciu
  sk: údaje ako služba
  sl: podatki kot storitev
  sv: data som tjänst
  see: data product

data economy:
  bg: икономика на данните
  cs: datová ekonomika, hospodářství založené na datech
  da: dataøkonomi
  de: Datenwirtschaft, Datenökonomie
  el: οικονομία των δεδομένων, οικονομία δεδομένων
  en: data economy
  es: economía de los datos, economía del dato
  et: andmemajandus
  fi: datatalous, datatalouden
  fr: économie de la donnée, économie des données
  ga: geilleagar sonraí
  hr: podatkovno gospodarstvo, ekonomija podataka
  hu: adatgazdaság, adatvezérelt gazdaság
  it: economia dei dati
  lt: duomenų ekonomika
  lv: datu ekonomika
  mt: ekonomija tad-data
  nl: data-economie
  pl: gospodarka oparta na danych, gospodarka danych
  pt: economia dos dados, economia de dados
  ro: economia datelor, economie bazată pe date
  sk: dátové hospodárstvo, dátová ekonomika
  sl: podatkovno gospodarstvo, podatkovna ekonomija
  sv: dataekonomi
  see: data marketplace, data sharing, data monetisation
  see bg: основана на данни
  see en: data value
  see nl: datawaarde

data altruism:
  bg: алтруизъм по отношение на данните, даряване на данни
  cs: datový altruismus, darování dat
  da: dataaltruisme, datadonation
  de: Datenaltruismus, Datenspende
  el: αλτρουισμός δεδομένων, δωρεά δεδομένων
  en: data donation, data altruism
  es: cesión altruista de datos, donación de datos, altruismo de datos
  et: andmealtruism, andmete annetamine, andmete annetamise
  fi: data-altruismi, datan luovutus
  fr: altruisme en matière de données, don de données, altruisme des données
  ga: altrúchas sonraí, bronnadh sonraí
  hr: podatkovni altruizam, darivanje podataka
  hu: adataltruizmus, adatadományozás
  it: donazione di dati, altruismo dei dati
  lt: duomenų altruizmas, duomenų dovanojimas
  lv: datu altruisms, datu ziedošana
  mt: altruwiżmu tad-data, donazzjoni tad-data
  nl: datadonatie, data-altruïsme
  pl: altruizm danych, dobrowolne udostępnianie danych
  pt: altruísmo de dados, doação de dados
  ro: altruism în materie de date, donare de date
  sk: dátový altruizmus, darovanie údajov
  sl: podatkovni altruizem, darovanje podatkov
  sv: dataaltruism, datadonation
  see: data sharing, data intermediary, Data Governance Act
  broader: data sharing

data access:
  bg: достъп до данни
  cs: přístup k datům
  da: dataadgang, adgang til data
  de: Datenzugang, Datenzugriff
  el: πρόσβαση σε δεδομένα
  en: data access, access to data
  es: acceso a datos, acceso a los datos
  et: juurdepääs andmetele
  fi: pääsy tietoihin, tietojen saatavuus
  fr: accès aux données, accéder aux données
  ga: rochtain ar shonraí
  hr: pristup podacima
  hu: adathozzáférés
  it: accesso ai dati
  lt: prieiga prie duomenų
  lv: piekļuve datiem
  mt: aċċess għad-data
  nl: toegang tot gegevens, datatoegang
  pl: dostęp do danych
  pt: acesso a dados, acesso aos dados
  ro: acces la date
  sk: prístup k údajom, prístup k dátam
  sl: dostop do podatkov
  sv: dataåtkomst, tillgång till data
  see: data download, data sharing, access control, data request, data availability

data request:
  bg: искане за данни
  cs: žádost o data
  da: dataanmodning
  de: Datenanfrage
  el: αίτημα για δεδομένα
  en: data request
  es: solicitud de datos
  et: andmepäring
  fi: tietopyyntö, tietopyynnön
  fr: demande de données
  ga: iarratas ar shonraí
  hr: zahtjev za podacima
  hu: adatigénylés
  it: richiesta dati
  lt: duomenų užklausa
  lv: datu pieprasījums
  mt: talba għad-data
  nl: gegevensaanvraag
  pl: wniosek o dane
  pt: pedido de dados
  ro: cerere de date
  sk: žiadosť o údaje
  sl: zahteva za podatke
  sv: databeställning
  see: data access, access request

data download:
  bg: изтегляне на данни, сваляне на данни, изтегляне, сваляне, изтегли, download
  cs: stažení dat, stahování dat, stáhnout, stažení, download, ke stažení
  da: download af data, dataudtræk, downloade, hente data, hente fil
  de: Datendownload, Daten herunterladen, Datenabzug, herunterladen, Download, runterladen
  el: λήψη δεδομένων, κατέβασμα, κατεβάζω, download, λήψη αρχείων
  en: data download, bulk download, data dump, download data, ?download
  es: descarga de datos, descarga masiva, ?descargar
  et: andmete allalaadimine, allalaadimine, lae alla, allalaadimised, download
  fi: tietojen lataus, datan lataaminen, ladata, lataa, lataus, download
  fr: téléchargement de données, télécharger
  ga: íoslódáil sonraí, íoslódáil, íoslódálacha, download, íoslódála
  hr: preuzimanje podataka, preuzeti, preuzimanje, download, skinuti
  hu: adatletöltés, letöltés, letölteni, download
  it: scaricare dati, download dati, ?scaricare, ?download
  lt: duomenų atsisiuntimas, atsisiųsti, parsisiųsti, atsisiuntimas, download, parsisiuntimas
  lv: datu lejupielāde, lejupielāde, lejupielādēt, download, lejupielāžu
  mt: tniżżil tad-data, download, niżżel, tniżżil
  nl: gegevens downloaden, data downloaden, downloaden
  pl: pobieranie danych, pobrać, pobierać, ściągnąć, download, pobranie
  pt: descarregar dados, download de dados, ?descarregar, download, baixar dados
  ro: descărcare date, ?descărcare, download, descărcări
  sk: sťahovanie dát, stiahnutie údajov, stiahnuť, download, na stiahnutie, ?sťahovať
  sl: prenesi podatke, prenesi, prenesti, download
  sv: ladda ner data, datanedladdning, ladda ner, nedladdning, ladda hem, download
  see: data access, dataset, data export, data import

data export:
  bg: експорт на данни
  cs: export dat
  da: dataeksport, eksportere data
  de: Datenexport
  el: εξαγωγή δεδομένων
  en: data export, export data
  es: exportación de datos, exportar datos
  et: andmete eksport
  fi: tietojen vienti
  fr: export de données
  ga: easpórtáil sonraí
  hr: izvoz podataka
  hu: adatexport, adatexportok
  it: esportazione dati
  lt: duomenų eksportas
  lv: datu eksports
  mt: esportazzjoni tad-data
  nl: data-export
  pl: eksport danych
  pt: exportação de dados, exportar dados
  ro: export de date
  sk: export údajov
  sl: izvoz podatkov
  sv: dataexport
  see: data download, data import

data publication:
  bg: публикуване на данни, публикуване на отворени данни
  cs: publikace dat, zveřejňování dat
  da: offentliggørelse af data, datapublicering
  de: Datenveröffentlichung, Daten veröffentlichen
  el: δημοσίευση δεδομένων
  en: data publication, data publishing, publish data
  es: publicación de datos
  et: andmete avaldamine, andmete avalikustamine, andmete avaldamise, andmete avalikustamise
  fi: tietojen julkaiseminen, datan julkaiseminen
  fr: publication de données, mise à disposition des données, publier des données
  ga: foilsiú sonraí
  hr: objava podataka, objavljivanje podataka
  hu: adatközlés, adatok közzététele
  it: pubblicazione dei dati, pubblicazione dati
  lt: duomenų skelbimas, duomenų publikavimas
  lv: datu publicēšana
  mt: pubblikazzjoni tad-data
  nl: gegevenspublicatie, datapublicatie, data publiceren
  pl: publikacja danych, publikowanie danych
  pt: publicação de dados
  ro: publicarea datelor, publicare de date
  sk: zverejňovanie údajov, publikovanie dát
  sl: objava podatkov, objavljanje podatkov
  sv: datapublicering, publicera data
  see: open data, data provider, data portal

data collection:
  bg: събиране на данни, събирам данни
  cs: sběr dat, sbírat data
  da: dataindsamling, indsamle data, samle data, dataopsamling
  de: Datenerhebung, Datenerfassung, Datensammlung, Daten sammeln, Daten erfassen, Daten erheben
  el: συλλογή δεδομένων, συγκέντρωση δεδομένων
  en: data collection, data capture, collect data, gather data, data gathering
  es: recogida de datos, recopilación de datos, recopilar datos, toma de datos, recolección de datos
  et: andmekogumine, andmete kogumine, andmekogumise, andmete kogumise
  fi: tiedonkeruu, tietojen keruu, kerätä tietoa, datan keruu, kerätä dataa
  fr: collecte de données, recueil de données, récolte de données
  ga: bailiú sonraí
  hr: prikupljanje podataka, prikupljati podatke, sakupljanje podataka
  hu: adatgyűjtés, adatfelvétel, adatokat gyűjteni
  it: raccolta dati, raccolta di dati, raccogliere dati, rilevazione dati
  lt: duomenų rinkimas
  lv: datu vākšana
  mt: ġbir tad-data
  nl: gegevensverzameling, dataverzameling, data verzamelen, gegevens verzamelen
  pl: zbieranie danych, gromadzenie danych, zbierać dane
  pt: recolha de dados, coleta de dados, levantamento de dados
  ro: colectare de date, colectarea datelor, culegere de date
  sk: zber údajov, zber dát, zbierať dáta
  sl: zbiranje podatkov, zajem podatkov, zbirati podatke
  sv: datainsamling, insamling av data, samla in data, samla data
  see: survey, data processing, data entry

data entry:
  bg: въвеждане на данни
  cs: zadávání dat
  da: dataindtastning
  de: Dateneingabe
  el: εισαγωγή δεδομένων
  en: data entry
  es: entrada de datos
  et: andmesisestus
  fi: tietojen syöttö
  fr: saisie de données
  ga: iontráil sonraí
  hr: unos podataka
  hu: adatrögzítés
  it: data entry, inserimento dati
  lt: duomenų įvedimas
  lv: datu ievade, datu ievažu
  mt: daħla tad-data
  nl: gegevensinvoer
  pl: wprowadzanie danych
  pt: introdução de dados
  ro: introducere date
  sk: zadávanie údajov
  sl: vnos podatkov
  sv: datainmatning
  see: data collection

data validation:
  bg: валидиране на данни, проверка на данни
  cs: validace dat, ověření dat, kontrola dat
  da: datavalidering, datakontrol
  de: Datenvalidierung, Datenprüfung, Plausibilitätsprüfung
  el: επικύρωση δεδομένων, έλεγχος δεδομένων
  en: data validation, data verification, plausibility check, validate data, data check
  es: validación de datos, validar datos, verificar datos, comprobación de datos
  et: andmete valideerimine, andmete kontroll, andmete valideerimise
  fi: tietojen validointi, tietojen tarkistus, datan validointi
  fr: validation des données, contrôle des données, vérification des données, vérifier des données
  ga: bailíochtú sonraí, fíorú sonraí
  hr: validacija podataka, provjera podataka
  hu: adatvalidálás, adatellenőrzés
  it: validazione dei dati, verifica dei dati, controllo dei dati, verificare dati
  lt: duomenų tikrinimas, duomenų patikra
  lv: datu validācija, datu pārbaude, datu pārbaužu
  mt: validazzjoni tad-data, verifika tad-data
  nl: gegevensvalidatie, datavalidatie, gegevenscontrole
  pl: walidacja danych, weryfikacja danych, sprawdzanie danych, sprawdzić dane
  pt: validação de dados, verificação de dados, validar dados, verificar dados
  ro: validarea datelor, verificarea datelor
  sk: validácia údajov, overovanie údajov, kontrola údajov
  sl: validacija podatkov, preverjanje podatkov
  sv: datavalidering, datakontroll
  see: data quality, data cleaning, data monitoring

data lifecycle:
  bg: жизнен цикъл на данните
  cs: životní cyklus dat
  da: datalivscyklus
  de: Datenlebenszyklus
  el: κύκλος ζωής δεδομένων
  en: data lifecycle
  es: ciclo de vida de los datos
  et: andmete elutsükkel
  fi: tiedon elinkaari
  fr: cycle de vie des données
  ga: saolré sonraí
  hr: životni ciklus podataka
  hu: adatéletciklus
  it: ciclo di vita dei dati
  lt: duomenų gyvavimo ciklas
  lv: datu dzīves cikls
  mt: ċiklu tal-ħajja tad-data
  nl: datalevenscyclus
  pl: cykl życia danych
  pt: ciclo de vida dos dados
  ro: ciclul de viață al datelor
  sk: životný cyklus údajov
  sl: življenjski cikel podatkov
  sv: datalivscykel, datalivscyklar
  see: data management, data erasure, data archiving, data retention period, data versioning

data retention period:
  bg: срок на съхранение
  cs: doba uchovávání, skartační lhůta
  da: opbevaringsperiode, slettefrist
  de: Aufbewahrungsfrist, Löschfrist
  el: περίοδος διατήρησης
  en: data retention, retention period
  es: conservación de datos, plazo de conservación
  et: säilitustähtaeg, säilitustähtaja
  fi: säilytysaika, säilytysajan
  fr: durée de conservation, conservation des données
  ga: coinneáil sonraí, tréimhse choinneála
  hr: rok čuvanja, zadržavanje podataka
  hu: megőrzési idő, adatmegőrzés
  it: periodo di conservazione
  lt: saugojimo terminas
  lv: glabāšanas termiņš
  mt: perjodu ta' żamma
  nl: bewaartermijn, gegevensbewaring
  pl: okres przechowywania, retencja danych
  pt: prazo de conservação
  ro: perioadă de păstrare, retenția datelor
  sk: doba uchovávania, lehota uloženia
  sl: rok hrambe
  sv: lagringstid, gallringsfrist
  see: data lifecycle, data erasure

data deduplication:
  bg: дедупликация, премахване на дублирани данни, дубликати
  cs: deduplikace dat, duplicitní data, duplicity
  da: deduplikering, dubletter
  de: Deduplizierung, Dubletten, Dublettenbereinigung
  el: αφαίρεση διπλοτύπων, διπλότυπα δεδομένα
  en: data deduplication, deduplication, duplicates, duplicate data, remove duplicates, dedupe
  es: deduplicación, datos duplicados, duplicados, eliminar duplicados
  et: dubleeritud andmed, deduplikatsioon, duplikaadid
  fi: kaksoiskappaleiden poisto, deduplikointi, deduplikoinnin
  fr: déduplication, doublons, dédoublonnage, supprimer les doublons
  ga: dídhúbláil, sonraí dúblacha, dídhúblála
  hr: deduplikacija, dvostruki zapisi, duplikati
  hu: deduplikáció, ismétlődő adatok, duplikátumok
  it: deduplicazione, dati duplicati, duplicati, eliminare duplicati
  lt: dublikatų šalinimas, pasikartojantys duomenys
  lv: deduplikācija, dublikāti, datu dublikāti
  mt: dedupplikazzjoni, data dduplikata
  nl: deduplicatie, dubbele gegevens, ontdubbelen
  pl: deduplikacja, duplikaty danych, usuwanie duplikatów, duplikaty, powtarzające się dane
  pt: desduplicação, dados duplicados, ?duplicados, eliminar duplicados
  ro: deduplicare, date duplicate, ?duplicate, elimin duplicate, dubluri
  sk: deduplikácia, duplicitné údaje, duplicity
  sl: deduplikacija, podvojeni podatki, dvojniki, duplikati
  sv: deduplicering, dubbletter
  see: data cleaning, data enrichment, backup, record linkage
  broader: data cleaning

record linkage:
  bg: свързване на данни, свързване на записи
  cs: propojování dat, párování záznamů, propojování záznamů
  da: datasamkøring, sammenkobling af data, datakobling
  de: Datensatzverknüpfung, Datenverknüpfung, Datenabgleich
  el: διασύνδεση δεδομένων, σύζευξη εγγραφών, διασύνδεση εγγραφών
  en: data linkage, entity resolution, record linkage, data matching
  es: vinculación de datos, enlace de registros, vinculación de registros, cruce de datos
  et: andmete sidumine, kirjete sidumine, andmete sidumise, kirjete sidumise, andmete linkimine, andmete linkimise
  fi: tietojen yhdistäminen, tietueiden yhdistäminen, rekisteritietojen yhdistely, aineistojen yhdistäminen
  fr: rapprochement de données, croisement de fichiers, appariement de données, croisement de données
  ga: nascadh sonraí, nascadh taifead
  hr: povezivanje skupova podataka, povezivanje zapisa
  hu: adat-összekapcsolás, rekordösszekapcsolás, adatok összekapcsolása
  it: collegamento di record, incrocio di dati, incrocio dei dati
  lt: duomenų susiejimas, įrašų susiejimas, duomenų sąsaja
  lv: ierakstu sasaiste, ierakstu sasaisšu, datu sasaiste, datu sasaisšu
  mt: tqabbil tar-rekords, konnessjoni tad-data
  nl: gegevenskoppeling, koppelen van bestanden, datakoppeling
  pl: łączenie danych, łączenie rekordów
  pt: ligação de registos, cruzamento de dados
  ro: corelarea înregistrărilor, corelarea datelor
  sk: prepájanie údajov, párovanie záznamov, prepájanie záznamov
  sl: povezovanje podatkovnih zbirk, povezovanje zapisov
  sv: datalänkning, registerlänkning, samkörning av register, datamatchning
  see: data integration, data deduplication, data enrichment

data compression:
  bg: компресиране на данни, компресия, компресиране
  cs: komprese dat, komprese, zabalit soubory
  da: datakomprimering, komprimere, pakke filer
  de: Datenkompression, Datenkomprimierung, komprimieren
  el: συμπίεση δεδομένων
  en: data compression, compression, compress files
  es: compresión de datos, comprimir archivos, comprimir
  et: andmete tihendamine, andmete pakkimine, andmete tihendamise, andmete pakkimise
  fi: tiedon pakkaus, pakattu tiedosto, pakata tiedosto
  fr: compression de données, compresser
  ga: comhbhrú sonraí
  hr: sažimanje podataka, kompresija podataka, kompresija
  hu: adattömörítés, tömörített fájl, tömörítés, tömöríteni
  it: compressione dati, comprimere file, compressione
  lt: duomenų glaudinimas, duomenų suspaudimas
  lv: datu saspiešana
  mt: kompressjoni tad-data
  nl: datacompressie, gegevenscompressie, comprimeren
  pl: kompresja danych, kompresja, spakować pliki
  pt: compressão de dados, comprimir ficheiros, comprimir
  ro: compresia datelor, comprimare de date, comprimare, comprim fișiere
  sk: kompresia dát, kompresia, kompresií
  sl: stiskanje podatkov, stiskanje
  sv: datakomprimering, komprimera
  see: data storage, computer file, ZIP
  see bg: RAR
  see cs: RAR
  see fi: purkaa zip
  see hr: RAR
  see pl: RAR
  see sk: RAR
  see sl: RAR

ZIP:
  bg: ?ZIP, архивиране ZIP
  cs: ?ZIP
  da: ?ZIP, zip-fil
  de: ?ZIP, ZIP-Datei
  el: ?ZIP
  en: ?ZIP, zip file, ZIP archive
  es: ?ZIP, archivo ZIP
  et: ?ZIP
  fi: ?ZIP, zip-tiedosto
  fr: ?ZIP, fichier ZIP
  ga: ?ZIP
  hr: ?ZIP
  hu: ?ZIP, ZIP-fájl
  it: ?ZIP, file ZIP
  lt: ?ZIP
  lv: ?ZIP
  mt: ?ZIP
  nl: ?ZIP, zip-bestand, zippen
  pl: ?ZIP
  pt: ?ZIP, ficheiro ZIP
  ro: ?ZIP, arhivă ZIP
  sk: ?ZIP
  sl: ?ZIP, zip datoteka
  sv: ?ZIP, zip-fil, zippa
  see: data compression
  broader: data compression

data conversion:
  bg: конвертиране на данни, преобразуване на данни, ?конвертор, конвертиране, ?преобразуване, ?конвертирам
  cs: převod dat, konverze dat, transformace dat, ?převést, konvertovat, ?převodník, převod souborů
  da: konvertering af data, datatransformation, konvertere, konvertere fil, omdanne fil, ?konvertering, datakonvertering
  de: Datenkonvertierung, Datenumwandlung, Datentransformation, konvertieren, Datei umwandeln, ?Konverter, ?Converter
  el: μετατροπή δεδομένων, μετασχηματισμός δεδομένων
  en: data conversion, file conversion, data transformation, convert files, convert data, ?converter, file converter
  es: conversión de datos, transformación de datos, convertir archivos, conversor, ?convertir
  et: andmete teisendamine, failide teisendamine, andmete teisendamise, failide teisendamise
  fi: tietojen muunnos, datan muuntaminen, muuntaa tiedosto, konvertoida, ?muunnin, ?konversio
  fr: conversion de données, transformation de données, conversion de fichiers, ?convertir, convertisseur, convertir un fichier
  ga: tiontú sonraí, claochlú sonraí
  hr: pretvorba podataka, konverzija podataka, pretvoriti, ?pretvarač, ?konverter, ?pretvorba
  hu: adatkonverzió, adatátalakítás, fájlkonvertálás, konvertálni, ?átalakítani, ?konvertáló, ?konverter
  it: conversione dati, trasformazione dei dati, conversione file, ?convertire, convertitore, convertire file
  lt: duomenų konvertavimas, duomenų transformavimas
  lv: datu konvertēšana, datu pārveidošana
  mt: konverżjoni tad-data, trasformazzjoni tad-data
  nl: dataconversie, gegevensconversie, datatransformatie, converteren, bestanden omzetten
  pl: konwersja danych, przekształcanie danych, konwersja plików, konwertować, ?konwerter, zamiana formatu, ?konwersja
  pt: conversão de dados, transformação de dados, ?converter, conversor, converter ficheiros
  ro: conversia datelor, transformarea datelor, convertesc, convertor, conversie fișiere, ?conversie
  sk: konverzia údajov, prevod dát, transformácia údajov, konvertovať, ?prevodník, konvertor, prevod súborov
  sl: pretvorba podatkov, konverzija podatkov, pretvoriti, ?pretvornik, ?konverter, ?pretvorba
  sv: datakonvertering, datatransformation, filkonvertering, konvertera, konvertera fil, omvandla fil
  see: data integration, data migration

data virtualisation:
  bg: виртуализация на данни
  cs: virtualizace dat
  da: datavirtualisering
  de: Datenvirtualisierung
  el: εικονικοποίηση δεδομένων
  en: data virtualisation, data virtualization
  es: virtualización de datos
  et: andmete virtualiseerimine, andmete virtualiseerimise
  fi: datan virtualisointi
  fr: virtualisation des données
  ga: fíorúlú sonraí
  hr: virtualizacija podataka
  hu: adatvirtualizáció
  it: virtualizzazione dei dati
  lt: duomenų virtualizavimas
  lv: datu virtualizācija
  mt: virtwalizzazzjoni tad-data
  nl: datavirtualisatie
  pl: wirtualizacja danych
  pt: virtualização de dados
  ro: virtualizarea datelor
  sk: virtualizácia údajov
  sl: virtualizacija podatkov
  sv: datavirtualisering
  see: data integration, data platform, data federation
  see en: data fabric
  broader: data integration

data federation:
  bg: федерирани данни
  cs: federace dat
  da: fødererede data
  de: Datenföderation
  el: ομοσπονδία δεδομένων
  en: data federation
  es: federación de datos
  et: liitandmed
  fi: datafederaatio
  fr: fédération de données
  ga: cónaidhm sonraí
  hr: federacija podataka
  hu: adatföderáció
  it: federazione dei dati
  lt: duomenų federacija
  lv: datu federācija
  mt: federazzjoni tad-data
  nl: datafederatie
  pl: federacja danych
  pt: federação de dados
  ro: federarea datelor
  sk: federácia údajov
  sl: federacija podatkov
  sv: datafederation
  see: data virtualisation
  broader: data integration

data versioning:
  bg: версии на данни, история на версиите
  cs: verzování dat, historie verzí
  da: dataversionering, versionshistorik
  de: Datenversionierung, Versionsverlauf, Dateiversionen
  el: εκδόσεις δεδομένων, ιστορικό εκδόσεων
  en: data versioning, version history, file versioning
  es: versionado de datos, historial de versiones
  et: andmete versioonimine, versiooniajalugu, andmete versioonimise
  fi: datan versiointi, versiohistoria
  fr: versionnage des données, historique des versions
  ga: leaganú sonraí, stair leaganacha
  hr: verzioniranje podataka, povijest verzija
  hu: adatverziózás, verzióelőzmények
  it: versionamento dei dati, cronologia delle versioni
  lt: duomenų versijavimas, versijų istorija
  lv: datu versiju veidošana, versiju vēsture
  mt: verżjonijiet tad-data, storja tal-verżjonijiet
  nl: dataversiebeheer, versiegeschiedenis
  pl: wersjonowanie danych, historia wersji
  pt: versionamento de dados, histórico de versões
  ro: versionarea datelor, istoricul versiunilor
  sk: verziovanie dát, história verzií
  sl: različice podatkov, zgodovina različic
  sv: dataversionering, versionshistorik
  see: data lifecycle, code repository

persistent identifier:
  bg: постоянен идентификатор
  cs: trvalý identifikátor, perzistentní identifikátor
  da: vedvarende identifikator, persistent identifikator
  de: persistenter Identifikator
  el: μόνιμο αναγνωριστικό
  en: persistent identifier, PID
  es: identificador persistente
  et: püsiidentifikaator, püsitunnus
  fi: pysyvä tunniste
  fr: identifiant pérenne
  ga: aitheantóir buan
  hr: trajni identifikator
  hu: állandó azonosító
  it: identificatore persistente
  lt: nuolatinis identifikatorius
  lv: pastāvīgais identifikators
  mt: identifikatur persistenti
  nl: persistente identificator
  pl: trwały identyfikator
  pt: identificador persistente
  ro: identificator persistent
  sk: trvalý identifikátor
  sl: trajni identifikator
  sv: beständig identifierare, persistent identifierare
  see: metadata, research data, DOI
  see bg: идентификатор, UUID
  see cs: identifikátor, UUID
  see de: Kennung, ORCID
  see en: unique identifier
  see fr: identifiant unique
  see hr: identifikator, UUID
  see hu: egyedi azonosító
  see it: identificativo univoco
  see lt: unikalus identifikatorius
  see lv: unikālais identifikators
  see nl: unieke identificatie
  see pl: unikalny identyfikator, identyfikator, UUID
  see ro: identificator unic
  see sk: jedinečný identifikátor, identifikátor, UUID
  see sl: enolični identifikator, identifikator, UUID

DOI:
  bg: ?DOI
  cs: ?DOI
  da: ?DOI
  de: ?DOI
  el: ?DOI
  en: ?DOI, digital object identifier
  es: ?DOI
  et: ?DOI
  fi: ?DOI
  fr: ?DOI
  ga: ?DOI
  hr: ?DOI
  hu: ?DOI
  it: ?DOI
  lt: ?DOI
  lv: ?DOI
  mt: ?DOI
  nl: ?DOI
  pl: ?DOI
  pt: ?DOI
  ro: ?DOI
  sk: ?DOI
  sl: ?DOI
  sv: ?DOI
  see: persistent identifier
  broader: persistent identifier

data repository:
  bg: хранилище за научни данни, репозиторий
  cs: repozitář dat, datový repozitář
  da: datarepositorium, forskningsdatalager
  de: Datenrepositorium, Repositorium, Forschungsdatenrepositorium
  el: αποθετήριο δεδομένων
  en: research repository, data repository
  es: repositorio de datos
  et: andmerepositoorium, andmehoidla, repositoorium
  fi: data-arkisto, datarepositorio
  fr: entrepôt de données de recherche, dépôt de données, dépôt de recherche
  ga: stór sonraí taighde, taisclann sonraí
  hr: repozitorij podataka
  hu: adatrepozitórium, kutatási adattár, repozitórium, adatrepozitóriumok, repozitóriumok
  it: repository di dati, deposito di dati
  lt: mokslinių duomenų archyvas, duomenų repozitoriumas
  lv: datu repozitorijs
  mt: repożitorju tad-data
  nl: datarepository, onderzoeksdata-archief, onderzoeksdata-archieven
  pl: repozytorium danych, repozytoria danych
  pt: repositório de dados
  ro: depozitar de date, repozitoriu de date
  sk: repozitár údajov, dátový repozitár
  sl: podatkovni repozitorij, repozitorij podatkov
  sv: datarepositorium, forskningsdataarkiv
  see: research data, data archiving, digital preservation, institutional repository
  see fr: Recherche Data Gouv

institutional repository:
  bg: институционално хранилище
  cs: institucionální repozitář
  da: institutionelt repository
  de: institutionelles Repositorium, Hochschulschriftenserver, Publikationsserver
  el: ιδρυματικό αποθετήριο
  en: institutional repository
  es: repositorio institucional
  et: institutsionaalne repositoorium
  fi: julkaisuarkisto
  fr: archive ouverte
  ga: taisclann institiúideach
  hr: institucijski repozitorij
  hu: intézményi repozitórium
  it: archivio istituzionale
  lt: institucinė talpykla
  lv: institucionālais repozitorijs
  mt: repożitorju istituzzjonali
  nl: institutionele repository
  pl: repozytorium instytucjonalne
  pt: repositório institucional
  ro: depozit instituțional
  sk: inštitucionálny repozitár
  sl: institucionalni repozitorij
  sv: institutionellt arkiv
  see: data repository, scientific publication
  broader: data repository

data management plan:
  bg: план за управление на данните
  cs: plán správy dat, DMP
  da: datahåndteringsplan, data management-plan
  de: Datenmanagementplan, DMP
  el: σχέδιο διαχείρισης δεδομένων, DMP
  en: data management plan, DMP
  es: plan de gestión de datos, PGD
  et: andmehaldusplaan, DMP
  fi: aineistonhallintasuunnitelma, datanhallintasuunnitelma
  fr: plan de gestion des données, PGD
  ga: plean bainistíochta sonraí, DMP
  hr: plan upravljanja podacima, DMP
  hu: adatkezelési terv, DMP
  it: piano di gestione dei dati, DMP
  lt: duomenų valdymo planas, DVP
  lv: datu pārvaldības plāns, DPP
  mt: pjan ta' ġestjoni tad-data, DMP
  nl: datamanagementplan, gegevensbeheerplan, DMP
  pl: plan zarządzania danymi, PZD
  pt: plano de gestão de dados, PGD
  ro: plan de gestionare a datelor, PGD
  sk: plán správy údajov, plán manažmentu dát
  sl: načrt ravnanja s podatki, NRRP
  sv: datahanteringsplan, DMP
  see: research data, data management

controlled vocabulary:
  bg: контролиран речник
  cs: řízený slovník, číselníky
  da: kontrolleret vokabular
  de: kontrolliertes Vokabular, Codelisten
  el: ελεγχόμενο λεξιλόγιο, κωδικολόγιο
  en: controlled vocabulary, codelist
  es: vocabulario controlado
  et: kontrollitud sõnavara
  fi: kontrolloitu sanasto, koodiluettelo
  fr: vocabulaire contrôlé
  ga: foclóir rialaithe
  hr: kontrolirani rječnik, popis šifri
  hu: ellenőrzött szótár, kódjegyzék
  it: vocabolario controllato
  lt: kontroliuojamas žodynas
  lv: kontrolētā vārdnīca, kodu saraksts
  mt: vokabularju kkontrollat, lista ta' kodiċijiet
  nl: gecontroleerde woordenlijst, waardelijst
  pl: słownik kontrolowany, lista kodów
  pt: vocabulário controlado
  ro: vocabular controlat
  sk: riadený slovník, číselníky
  sl: nadzorovani slovar, seznam kod
  sv: kontrollerad vokabulär, kodverk
  see: terminology, data model, master data, statistical classification
  see bg: класификатор
  see en: classification codes
  see pl: klasyfikator

data standard:
  bg: стандарт за данни
  cs: datový standard
  da: datastandard
  de: Datenstandard
  el: πρότυπο δεδομένων
  en: data standard, data standardisation
  es: estándar de datos, normalización de datos
  et: andmestandard
  fi: datastandardi, tietostandardi
  fr: standard de données, norme de données
  ga: caighdeán sonraí
  hr: standard podataka
  hu: adatszabvány
  it: standard dei dati
  lt: duomenų standartas
  lv: datu standarts
  mt: standard tad-data
  nl: datastandaard, gegevensstandaard
  pl: standard danych
  pt: norma de dados
  ro: standard de date
  sk: dátový štandard
  sl: podatkovni standard
  sv: datastandard
  see: interoperability, data model, standard, semantic interoperability
  broader: standard

semantic interoperability:
  bg: семантична съвместимост
  cs: sémantická interoperabilita
  da: semantisk interoperabilitet
  de: semantische Interoperabilität
  el: σημασιολογική διαλειτουργικότητα
  en: semantic interoperability
  es: interoperabilidad semántica
  et: semantiline koosvõime
  fi: semanttinen yhteentoimivuus
  fr: interopérabilité sémantique
  ga: idir-inoibritheacht shéimeantach
  hr: semantička interoperabilnost
  hu: szemantikus interoperabilitás
  it: interoperabilità semantica
  lt: semantinis sąveikumas
  lv: semantiskā sadarbspēja
  mt: interoperabbiltà semantika
  nl: semantische interoperabiliteit
  pl: interoperacyjność semantyczna
  pt: interoperabilidade semântica
  ro: interoperabilitate semantică
  sk: sémantická interoperabilita
  sl: semantična interoperabilnost
  sv: semantisk interoperabilitet
  see: data standard, interoperability
  broader: interoperability

data inventory:
  bg: опис на данните, инвентаризация на данни
  cs: inventura dat, soupis dat, evidence informačních aktiv
  da: dataoversigt, datafortegnelse
  de: Dateninventar, Datenbestandsaufnahme, Datenverzeichnis
  el: απογραφή δεδομένων, μητρώο δεδομένων
  en: data inventory, information asset register, data map
  es: inventario de datos
  et: andmete inventuur
  fi: tietovarantojen luettelo, datainventaario
  fr: inventaire des données, cartographie des données
  ga: fardal sonraí
  hr: popis skupova podataka, inventar podataka
  hu: adatleltár, adatvagyonleltár
  it: inventario dei dati, censimento delle banche dati
  lt: duomenų inventorizacija, duomenų išteklių sąrašas
  lv: datu inventarizācija, datu resursu saraksts
  mt: inventarju tad-data
  nl: gegevensinventaris, datainventarisatie
  pl: inwentaryzacja danych, rejestr zasobów danych
  pt: inventário de dados
  ro: inventar de date, inventarierea datelor
  sk: inventarizácia údajov, súpis dát
  sl: popis podatkov, popis podatkovnih zbirk
  sv: datainventering, informationskartläggning
  see: data catalogue, data management
  see et: andmekirjeldus, andmekirjeldused
  see fi: tietovaranto, tietovarannon

data sharing agreement:
  bg: споразумение за споделяне на данни, договор за данни
  cs: smlouva o sdílení dat, dohoda o sdílení dat
  da: datadelingsaftale, dataaftale
  de: Datenüberlassungsvertrag, Datenvertrag
  el: συμφωνία κοινοχρησίας δεδομένων, σύμβαση δεδομένων
  en: data contract, data licence agreement
  es: acuerdo de compartición de datos, contrato de datos
  et: andmete jagamise leping, andmevahetusleping
  fi: tietojen jakamissopimus, datasopimus, datasopimuksen
  fr: accord de partage de données, contrat de données
  ga: comhaontú comhroinnte sonraí
  hr: sporazum o dijeljenju podataka, ugovor o podacima
  hu: adatmegosztási megállapodás, adatszerződés
  it: accordo di condivisione dei dati, contratto dati
  lt: dalijimosi duomenimis susitarimas, duomenų teikimo sutartis
  lv: datu kopīgošanas līgums, datu apmaiņas līgums
  mt: ftehim dwar il-kondiviżjoni tad-data
  nl: overeenkomst voor gegevensdeling, datadeelovereenkomst, datacontract
  pl: umowa o udostępnianie danych, kontrakt danych
  pt: acordo de partilha de dados, contrato de dados
  ro: acord de partajare a datelor, contract de date
  sk: dohoda o zdieľaní údajov, zmluva o údajoch
  sl: dogovor o souporabi podatkov, podatkovna pogodba
  sv: datadelningsavtal, dataavtal
  see: data sharing, data usage contract, contract
  broader: data usage contract

data ownership:
  bg: собственост върху данните
  cs: vlastnictví dat
  da: dataejerskab, ejerskab over data
  de: Dateneigentum
  el: κυριότητα δεδομένων
  en: data ownership
  es: propiedad de los datos
  et: andmete omand
  fi: datan omistajuus
  fr: propriété des données
  ga: úinéireacht sonraí
  hr: vlasništvo nad podacima
  hu: adattulajdon
  it: proprietà dei dati
  lt: duomenų nuosavybė
  lv: datu īpašumtiesības
  mt: sjieda tad-data
  nl: data-eigendom, eigendom van gegevens
  pl: własność danych
  pt: propriedade dos dados
  ro: proprietatea asupra datelor
  sk: vlastníctvo údajov
  sl: lastništvo podatkov
  sv: dataägande, äganderätt till data
  see: data governance, data sovereignty, data holder

data holder:
  bg: притежател на данни
  cs: vlastník dat, držitel dat
  da: dataindehaver
  de: Dateninhaber
  el: κάτοχος δεδομένων
  en: data holder, data owner
  es: titular de datos
  et: andmevaldaja, andmeomanik
  fi: datan haltija, tiedon omistaja
  fr: détenteur de données
  ga: sealbhóir sonraí
  hr: imatelj podataka
  hu: adattulajdonos, adatbirtokos
  it: titolare dei dati
  lt: duomenų turėtojas
  lv: datu turētājs
  mt: detentur tad-data
  nl: datahouder
  pl: posiadacz danych, właściciel danych
  pt: detentor dos dados
  ro: deținător de date
  sk: držiteľ údajov
  sl: imetnik podatkov
  sv: datainnehavare
  see: data ownership, Data Act, data steward

data literacy:
  bg: грамотност за данни, умения за работа с данни
  cs: datová gramotnost
  da: datakompetence, dataforståelse
  de: Datenkompetenz, Data Literacy
  el: γραμματισμός δεδομένων, δεξιότητες δεδομένων
  en: data literacy, data skills
  es: alfabetización en datos, competencias en datos
  et: andmekirjaoskus, andmepädevus
  fi: datalukutaito, dataosaaminen, datalukutaidon, dataosaamisen
  fr: culture des données, littératie des données, acculturation à la donnée
  ga: litearthacht sonraí
  hr: podatkovna pismenost
  hu: adatműveltség, adatkezelési készségek
  it: alfabetizzazione ai dati, cultura del dato
  lt: duomenų raštingumas
  lv: datu pratība
  mt: litteriżmu tad-data
  nl: datageletterdheid, datavaardigheden
  pl: umiejętność pracy z danymi, kompetencje w zakresie danych
  pt: literacia de dados
  ro: alfabetizare în domeniul datelor, competențe privind datele
  sk: dátová gramotnosť
  sl: podatkovna pismenost
  sv: datakunnighet, datakompetens
  see: digital skills, data science
  broader: digital skills

virtual data room:
  bg: виртуална стая за данни
  cs: virtuální datová místnost, data room
  da: virtuelt datarum, datarum
  de: virtueller Datenraum, Datenraum für Due Diligence
  el: εικονική αίθουσα δεδομένων, data room
  en: virtual data room, data room, VDR
  es: sala de datos virtual, data room
  et: virtuaalne andmetuba, andmetuba
  fi: virtuaalinen datahuone, datahuone
  fr: salle de données virtuelle, data room
  ga: seomra sonraí fíorúil
  hr: virtualna podatkovna soba, data room
  hu: virtuális adatszoba, adatszoba, adatszobák
  it: data room virtuale, data room
  lt: virtualus duomenų kambarys
  lv: virtuālā datu istaba
  mt: kamra tad-data virtwali, data room
  nl: virtuele dataroom, dataroom
  pl: wirtualny pokój danych, data room
  pt: sala de dados virtual, data room
  ro: cameră de date virtuală, data room
  sk: virtuálna dátová miestnosť, data room
  sl: virtualna podatkovna soba, data room
  sv: virtuellt datarum, datarum
  see: file sharing, document management
  see de: Projektraum

digital asset management:
  bg: управление на цифрови активи, DAM, медийна библиотека
  cs: správa digitálních aktiv, DAM, mediální knihovna
  da: digital asset management, mediebibliotek
  de: Digital Asset Management, Medienverwaltung, DAM
  el: διαχείριση ψηφιακών περιουσιακών στοιχείων, DAM, βιβλιοθήκη πολυμέσων
  en: digital asset management, media library
  es: gestión de activos digitales, DAM, biblioteca de medios
  et: digivarade haldus, DAM
  fi: mediapankki, digitaalisten aineistojen hallinta, mediapankin
  fr: gestion des ressources numériques, DAM, médiathèque d'entreprise
  ga: bainistíocht sócmhainní digiteacha, DAM
  hr: upravljanje digitalnom imovinom, DAM
  hu: digitáliseszköz-kezelés, DAM, médiatár
  it: gestione delle risorse digitali, DAM, libreria multimediale
  lt: skaitmeninio turto valdymas, DAM
  lv: digitālo aktīvu pārvaldība, DAM
  mt: ġestjoni tal-assi diġitali, DAM
  nl: digital asset management, ?DAM, mediabibliotheek
  pl: zarządzanie zasobami cyfrowymi, DAM
  pt: gestão de ativos digitais, DAM, biblioteca multimédia
  ro: gestionarea activelor digitale, DAM
  sk: správa digitálnych aktív, DAM
  sl: upravljanje digitalnih sredstev, DAM
  sv: digital tillgångshantering, mediebank, ?DAM
  see: document management, photo, content management system, image bank, photo archive, photo storage
  see cs: mediálních knihoven
  see en: stock photos
  see fr: médiathèque en ligne
  see ga: leabharlann meán
  see mt: librerija tal-midja

image bank:
  bg: банка за изображения
  cs: fotobanka
  da: billedbank
  de: Bilddatenbank
  el: τράπεζα εικόνων
  en: image bank, photo library
  es: banco de imágenes, fototeca
  et: pildipank, pildipanga
  fi: kuvapankki, kuvapankin
  fr: banque d'images, photothèque
  ga: banc íomhánna
  hr: banka slika
  hu: képbank
  it: banca immagini, archivio immagini, archivio fotografico digitale
  lt: vaizdų bankas
  lv: attēlu banka
  mt: bank tal-immaġnijiet
  nl: beeldbank
  pl: bank zdjęć, bank zdjęć firmy
  pt: banco de imagens, fototeca
  ro: bancă de imagini, bibliotecă foto, bancă de poze
  sk: banka obrázkov
  sl: banka slik
  sv: bildbank
  see: digital asset management, photo, historical photos, photo archive

personal data store:
  bg: лично хранилище за данни
  cs: osobní datové úložiště
  da: personligt datalager
  de: persönlicher Datenspeicher, private Datenablage, PIMS
  el: προσωπικός χώρος δεδομένων
  en: personal data store, PIMS
  es: almacén de datos personales
  et: isiklik andmehoidla
  fi: omadata, henkilökohtainen tietovaranto
  fr: espace personnel de données
  ga: stór sonraí pearsanta
  hr: osobno spremište podataka
  hu: személyes adattár
  it: archivio di dati personali
  lt: asmeninė duomenų saugykla
  lv: personas datu krātuve
  mt: ħażna tad-data personali
  nl: persoonlijke datakluis
  pl: osobisty magazyn danych
  pt: repositório de dados pessoais
  ro: depozit personal de date
  sk: osobné úložisko údajov
  sl: osebna podatkovna shramba
  sv: personligt datalager
  see: personal data, data intermediary, personal cloud
  see en: data wallet
  see fi: MyData
  see sv: egna data

personal cloud:
  bg: личен облак
  cs: osobní cloud
  da: personlig cloud
  de: persönliche Cloud
  el: προσωπικό νέφος
  en: personal cloud
  es: nube personal
  et: isiklik pilv
  fi: henkilökohtainen pilvi
  fr: cloud personnel
  ga: néal pearsanta
  hr: osobni oblak
  hu: személyes felhő
  it: cloud personale
  lt: asmeninis debesis
  lv: personīgais mākonis
  mt: cloud personali
  nl: persoonlijke cloud
  pl: chmura osobista
  pt: nuvem pessoal
  ro: cloud personal
  sk: osobný cloud
  sl: osebni oblak
  sv: personligt moln
  see: personal data store, cloud drive
  broader: cloud drive

email archiving:
  bg: архивиране на имейли
  cs: archivace e-mailů, e-mailový archiv
  da: e-mailarkivering, mailarkiv
  de: E-Mail-Archivierung, Mailarchiv, Mails archivieren
  el: αρχειοθέτηση email, αρχειοθέτηση ηλεκτρονικού ταχυδρομείου
  en: email archiving, email archive
  es: archivado de correo, archivo de correo electrónico
  et: e-kirjade arhiveerimine, e-kirjade arhiveerimise
  fi: sähköpostin arkistointi
  fr: archivage des e-mails, archivage de messagerie
  ga: cartlannú ríomhphoist
  hr: arhiviranje e-pošte
  hu: e-mail-archiválás, levelezésarchiválás
  it: archiviazione email, archivio di posta elettronica
  lt: el. laiškų archyvavimas, el. pašto archyvas
  lv: e-pasta arhivēšana
  mt: arkivjar tal-emails
  nl: e-mailarchivering, mailarchief, mailarchieven
  pl: archiwizacja poczty, archiwum poczty elektronicznej
  pt: arquivo de e-mail, arquivamento de correio eletrónico
  ro: arhivarea e-mailurilor, arhivă de e-mail
  sk: archivácia e-mailov, e-mailový archív
  sl: arhiviranje e-pošte
  sv: e-postarkivering, e-postarkiv
  see: data archiving, email
  broader: data archiving

web archive:
  bg: уеб архив, архивиране на уебсайтове
  cs: webový archiv, archivace webu
  da: webarkiv, netarkiv
  de: Webarchiv, Webarchivierung, Internetarchiv
  el: αρχείο ιστού, αρχειοθέτηση ιστοσελίδων
  en: web archive, web archiving, internet archive
  es: archivo web, archivo de internet
  et: veebiarhiiv, veebi arhiveerimine
  fi: verkkoarkisto, verkkoaineistojen arkistointi
  fr: archives du web, archivage du web
  ga: cartlann gréasáin
  hr: arhiv weba, arhiviranje weba
  hu: webarchívum, webarchiválás, webarchívumok
  it: archivio web, archiviazione del web
  lt: interneto archyvas, svetainių archyvavimas
  lv: tīmekļa arhīvs, tīmekļa arhivēšana
  mt: arkivju tal-web
  nl: webarchief, webarchivering, webarchieven
  pl: archiwum internetu, archiwizacja stron
  pt: arquivo da web, arquivo da internet
  ro: arhivă web, arhivarea paginilor web
  sk: webový archív, archivácia webu
  sl: spletni arhiv, arhiviranje spleta
  sv: webbarkiv, webbarkivering
  see: digital preservation, website, archive
  broader: archive

digital safe:
  bg: цифров сейф, електронен сейф
  cs: digitální trezor, digitální sejf
  da: digital boks, digitalt pengeskab
  de: digitaler Tresor, digitales Schließfach, Datentresor
  el: ψηφιακή θυρίδα, ψηφιακό χρηματοκιβώτιο
  en: digital safe, digital vault, secure document storage, data vault
  es: caja fuerte digital, bóveda digital
  et: digitaalne seif, digiseif
  fi: digitaalinen tallelokero, digitaalinen kassakaappi
  fr: coffre-fort électronique, coffre-fort numérique
  ga: taisceadán digiteach
  hr: digitalni sef, digitalni trezor
  hu: digitális széf, dokumentumszéf
  it: cassaforte digitale, cassetta di sicurezza digitale
  lt: skaitmeninis seifas
  lv: digitālais seifs
  mt: sejf diġitali, kaxxaforti diġitali
  nl: digitale datakluis, digitale kluis
  pl: cyfrowy sejf, elektroniczny sejf
  pt: cofre digital, cofre eletrónico
  ro: seif digital
  sk: digitálny trezor, digitálny sejf
  sl: digitalni sef, digitalni trezor
  sv: digitalt bankfack, digitalt valv
  see: document management, encryption, secure data exchange
  see fr: Digiposte

immutable storage:
  bg: непроменимо хранилище, WORM
  cs: neměnné úložiště, WORM
  da: uforanderlig lagring, WORM
  de: unveränderbarer Speicher, WORM
  el: αμετάβλητη αποθήκευση, WORM
  en: immutable storage, WORM
  es: almacenamiento inmutable, WORM
  et: muutmatu salvestus, WORM
  fi: muuttumaton tallennus, WORM
  fr: stockage immuable, WORM
  ga: stóráil dho-athraithe, WORM
  hr: nepromjenjiva pohrana, WORM
  hu: megváltoztathatatlan tárolás, WORM
  it: archiviazione immutabile, WORM
  lt: nekeičiama saugykla, WORM
  lv: nemaināma krātuve, WORM
  mt: ħżin immutabbli, WORM
  nl: onveranderlijke opslag, WORM
  pl: niezmienna pamięć masowa, WORM
  pt: armazenamento imutável, WORM
  ro: stocare imuabilă, WORM
  sk: nemenné úložisko, WORM
  sl: nespremenljiva shramba, WORM
  sv: oföränderlig lagring, WORM
  see: backup, ransomware, data archiving, immutable backup
  see en: object lock
  broader: data storage

immutable backup:
  bg: непроменимо резервно копие
  cs: neměnná záloha
  da: uforanderlig backup
  de: unveränderliches Backup
  el: αμετάβλητο αντίγραφο ασφαλείας
  en: immutable backup
  es: copia inmutable
  et: muutmatu varukoopia
  fi: muuttumaton varmuuskopio
  fr: sauvegarde immuable
  ga: cúltaca do-athraithe
  hr: nepromjenjiva sigurnosna kopija
  hu: módosíthatatlan mentés
  it: backup immutabile
  lt: nekeičiama atsarginė kopija
  lv: nemaināma rezerves kopija
  mt: backup immutabbli
  nl: onveranderbare back-up
  pl: niezmienna kopia zapasowa
  pt: cópia imutável
  ro: backup imuabil
  sk: nemenná záloha
  sl: nespremenljiva varnostna kopija
  sv: oföränderlig säkerhetskopia
  see: immutable storage, backup, ransomware, cloud backup
  broader: backup

software-defined storage:
  bg: софтуерно дефинирано съхранение
  cs: softwarově definované úložiště
  da: softwaredefineret lagring
  de: Software-defined Storage
  el: αποθήκευση οριζόμενη από λογισμικό
  en: software-defined storage
  es: almacenamiento definido por software
  et: tarkvaraline salvestus
  fi: ohjelmistopohjainen tallennus
  fr: stockage défini par logiciel
  ga: stóráil bogearraí-shainithe
  hr: softverski definirana pohrana
  hu: szoftveresen definiált tárolás
  it: storage definito dal software
  lt: programiškai apibrėžta saugykla
  lv: programmatūras definēta krātuve
  mt: ħżin definit mis-software
  nl: softwaregedefinieerde opslag
  pl: pamięć masowa definiowana programowo
  pt: armazenamento definido por software
  ro: stocare definită prin software
  sk: softvérovo definované úložisko
  sl: programsko določena shramba
  sv: programvarudefinierad lagring
  see: data storage, object storage, block storage, Ceph, distributed file system
  broader: data storage

Ceph:
  bg: Ceph
  cs: Ceph
  da: Ceph
  de: Ceph
  el: Ceph
  en: Ceph
  es: Ceph
  et: Ceph
  fi: Ceph
  fr: Ceph
  ga: Ceph
  hr: Ceph
  hu: Ceph
  it: Ceph
  lt: Ceph
  lv: Ceph
  mt: Ceph
  nl: Ceph
  pl: Ceph
  pt: Ceph
  ro: Ceph
  sk: Ceph
  sl: Ceph
  sv: Ceph
  see: software-defined storage, distributed file system
  broader: software-defined storage

distributed file system:
  bg: разпределена файлова система
  cs: distribuovaný souborový systém
  da: distribueret filsystem
  de: verteiltes Dateisystem
  el: κατανεμημένο σύστημα αρχείων
  en: distributed file system
  es: sistema de archivos distribuido
  et: hajusfailisüsteem
  fi: hajautettu tiedostojärjestelmä
  fr: système de fichiers distribué
  ga: córas comhad dáilte
  hr: distribuirani datotečni sustav
  hu: elosztott fájlrendszer
  it: file system distribuito
  lt: paskirstytoji failų sistema
  lv: izkliedēta failu sistēma
  mt: sistema tal-fajls distribwita
  nl: gedistribueerd bestandssysteem
  pl: rozproszony system plików
  pt: sistema de ficheiros distribuído
  ro: sistem de fișiere distribuit
  sk: distribuovaný súborový systém
  sl: porazdeljeni datotečni sistem
  sv: distribuerat filsystem
  see: software-defined storage, file system, Ceph
  broader: file system

sample data:
  bg: примерни данни
  cs: ukázková data
  da: eksempeldata
  de: Beispieldaten, Musterdaten
  el: δείγμα δεδομένων
  en: sample data, demo data
  es: datos de muestra
  et: näidisandmed
  fi: esimerkkidata
  fr: données d'exemple, échantillon de données
  ga: sonraí samplacha
  hr: primjer podataka
  hu: mintaadatok
  it: dati di esempio
  lt: pavyzdiniai duomenys
  lv: parauga dati
  mt: kampjun tad-data
  nl: voorbeelddata
  pl: przykładowe dane
  pt: dados de amostra, dados de exemplo
  ro: date de probă
  sk: ukážkové údaje
  sl: vzorčni podatki
  sv: exempeldata
  see: synthetic data, test environment, test data
  see da: testdata

missing data:
  bg: липсващи данни, непълни данни
  cs: chybějící data, neúplná data
  da: manglende data, ufuldstændige data
  de: fehlende Daten, Datenlücke
  el: ελλιπή δεδομένα
  en: missing data, data gap
  es: datos faltantes, lagunas de datos, datos incompletos
  et: puuduvad andmed, andmelünk
  fi: puuttuvat tiedot, tietoaukko
  fr: données manquantes, lacunes de données
  ga: sonraí ar iarraidh, bearna sonraí
  hr: podaci koji nedostaju
  hu: hiányzó adatok, adathiány
  it: dati mancanti, lacune nei dati
  lt: trūkstami duomenys
  lv: trūkstošie dati
  mt: data nieqsa
  nl: ontbrekende gegevens, datalacune
  pl: brakujące dane, luki w danych
  pt: dados em falta, lacunas de dados
  ro: date lipsă, date incomplete
  sk: chýbajúce údaje
  sl: manjkajoči podatki
  sv: saknade data, databrist, datalucka
  see: data quality, data completeness

data update:
  bg: актуализиране на данни
  cs: aktualizace dat
  da: dataopdatering
  de: Datenaktualisierung
  el: ενημέρωση δεδομένων
  en: data update
  es: actualización de datos
  et: andmete uuendamine, andmete uuendamise
  fi: tietojen päivitys
  fr: actualisation des données
  ga: nuashonrú sonraí
  hr: ažuriranje podataka
  hu: adatfrissítés
  it: aggiornamento dei dati
  lt: duomenų atnaujinimas
  lv: datu atjaunināšana
  mt: aġġornament tad-data
  nl: gegevensactualisatie
  pl: aktualizacja danych
  pt: atualização de dados
  ro: actualizarea datelor
  sk: aktualizácia údajov
  sl: posodabljanje podatkov
  sv: datauppdatering
  see: data quality, real-time data, up to date
  see bg: актуалност на данните
  see cs: aktuálnost dat
  see de: Aktualität der Daten
  see en: data freshness, timeliness
  see et: andmete ajakohasus
  see fi: tietojen ajantasaisuus
  see fr: fraîcheur des données
  see hu: adatok naprakészsége
  see nl: actualiteit van gegevens

metadata harvesting:
  bg: събиране на метаданни, харвестване
  cs: harvestování metadat, sklízení metadat
  da: høstning af metadata, harvesting
  de: Metadaten-Harvesting, Harvesting, ?Harvester
  el: συγκομιδή μεταδεδομένων
  en: metadata harvesting, ?harvester
  es: recolección de metadatos, federación de catálogos
  et: metaandmete korjamine, metaandmete kogumine, metaandmete korjamise, metaandmete kogumise
  fi: metatietojen haravointi, haravointi, haravoinnin
  fr: moissonnage de métadonnées, moissonnage, ?moissonneur
  ga: buain meiteashonraí
  hr: prikupljanje metapodataka, žetva metapodataka
  hu: metaadat-begyűjtés, metaadat-aratás
  it: raccolta di metadati, harvesting
  lt: metaduomenų rinkimas
  lv: metadatu ievākšana
  mt: ġbir tal-metadata
  nl: metadata-harvesting, harvesten
  pl: zbieranie metadanych, harvesting
  pt: recolha de metadados, harvesting
  ro: colectarea metadatelor, recoltarea metadatelor
  sk: zber metaúdajov, harvestovanie
  sl: zbiranje metapodatkov, žetje metapodatkov
  sv: skördning av metadata, metadataskördning
  see: data catalogue, metadata, OAI-PMH

OAI-PMH:
  bg: OAI-PMH
  cs: OAI-PMH
  da: OAI-PMH
  de: OAI-PMH
  el: OAI-PMH
  en: OAI-PMH
  es: OAI-PMH
  et: OAI-PMH
  fi: OAI-PMH
  fr: OAI-PMH
  ga: OAI-PMH
  hr: OAI-PMH
  hu: OAI-PMH
  it: OAI-PMH
  lt: OAI-PMH
  lv: OAI-PMH
  mt: OAI-PMH
  nl: OAI-PMH
  pl: OAI-PMH
  pt: OAI-PMH
  ro: OAI-PMH
  sk: OAI-PMH
  sl: OAI-PMH
  sv: OAI-PMH
  see: metadata harvesting
  broader: metadata harvesting

document destruction:
  bg: унищожаване на документи, нарязване на документи
  cs: skartace dokumentů, skartace, skartovat
  da: makulering, dokumentdestruktion
  de: Akten vernichten, Aktenvernichtung
  el: καταστροφή εγγράφων, καταστροφή αρχείων
  en: document destruction, document shredding
  es: destrucción de documentos
  et: dokumentide hävitamine, dokumentide hävitamise
  fi: asiakirjojen tuhoaminen
  fr: destruction de documents, destruction d'archives
  ga: scriosadh doiciméad, mionghearradh doiciméad
  hr: uništavanje dokumenata, uništavanje dokumentacije, uništavanje papira
  hu: iratmegsemmisítés
  it: distruzione documenti
  lt: dokumentų naikinimas
  lv: dokumentu iznīcināšana, dokumentu smalcināšana
  mt: qerda ta' dokumenti
  nl: archiefvernietiging, documentvernietiging, versnipperen, papierversnippering
  pl: niszczenie dokumentów, niszczenie akt
  pt: destruição de documentos
  ro: distrugerea documentelor
  sk: skartácia dokumentov, skartovať, skartácia, skartácií
  sl: uničevanje dokumentov, uničenje dokumentov
  sv: dokumentförstöring
  see: data erasure, records management, paper shredder
  see de: Datenträgervernichtung
  see fi: tietoturvajäte
  see sv: sekretessavfall

paper shredder:
  bg: шредер
  cs: skartovačka
  da: makulator
  de: Aktenvernichter, Schredder
  el: καταστροφέας εγγράφων, καταστροφέας
  en: shredder
  es: destructora de papel
  et: paberihunt, paberipurustaja, paberihundi
  fi: paperisilppuri
  fr: broyeur de documents
  ga: mionghearrthóir, mionghearrthóirí, mionghearrthóra
  hr: uništavač papira
  hu: iratmegsemmisítő
  it: distruggidocumenti
  lt: dokumentų naikiklis, dokumentų smulkintuvas
  lv: papīra smalcinātājs
  mt: shredder
  nl: papierversnipperaar
  pl: niszczarka, niszczarek
  pt: destruidora de papel
  ro: distrugător de documente
  sk: skartovačka
  sl: uničevalnik dokumentov, uničevalnik
  sv: dokumentförstörare
  see: document destruction

physical records storage:
  bg: съхранение на архиви, външен архив на документи
  cs: uložení spisů, spisovna, skladování dokumentů, spisoven
  da: fysisk arkiv, arkivopbevaring
  de: Aktenlagerung, Aktenarchiv, Aktenauslagerung, Dokumentenlagerung
  el: φύλαξη αρχείων, φυσικό αρχείο, αποθήκευση φακέλων
  en: physical records storage, document storage, off-site archive
  es: custodia de documentos, custodia de archivos
  et: paberdokumentide hoiustamine, arhiivihoid, paberdokumentide hoiustamise, arhiivihoiu
  fi: asiakirjojen säilytys, paperiarkisto
  fr: archivage physique, stockage d'archives papier, tiers archivage
  ga: stóráil doiciméad, stóráil taifead páipéir
  hr: čuvanje arhivske građe, skladištenje dokumentacije
  hu: irattárolás, irattár, iratőrzés
  it: archivio cartaceo, custodia documenti, deposito archivi
  lt: dokumentų saugojimas, popierinis archyvas
  lv: dokumentu glabāšana, papīra arhīvs
  mt: ħżin ta' dokumenti, arkivju tal-karti
  nl: papieren archief, archiefopslag van dossiers, fysiek archief
  pl: przechowywanie dokumentów, archiwum papierowe, archiwum zakładowe
  pt: guarda de documentos, custódia de arquivo, arquivo em papel
  ro: depozitare arhivă, păstrarea documentelor, arhivă fizică
  sk: uloženie spisov, skladovanie dokumentov, papierový archív
  sl: hramba dokumentov, fizični arhiv, papirni arhiv
  sv: pappersarkiv, arkivförvaring, fysiskt arkiv
  see: data archiving, archive

contract management:
  bg: управление на договори
  cs: správa smluv, evidence smluv
  da: kontraktstyring, kontrakthåndtering
  de: Vertragsmanagement, Vertragsverwaltung
  el: διαχείριση συμβάσεων, διαχείριση συμβολαίων
  en: contract management, contract lifecycle management, CLM
  es: gestión de contratos
  et: lepingute haldus, lepinguhaldus
  fi: sopimushallinta, sopimustenhallinta, sopimushallintajärjestelmä
  fr: gestion des contrats, gestion contractuelle
  ga: bainistíocht conarthaí
  hr: upravljanje ugovorima, evidencija ugovora
  hu: szerződéskezelés, szerződésnyilvántartás
  it: gestione dei contratti, gestione contratti
  lt: sutarčių valdymas
  lv: līgumu pārvaldība
  mt: ġestjoni tal-kuntratti
  nl: contractbeheer, contractmanagement
  pl: zarządzanie umowami
  pt: gestão de contratos, gerir contratos, software de contratos
  ro: gestionarea contractelor, managementul contractelor, program contracte
  sk: správa zmlúv, evidencia zmlúv
  sl: upravljanje pogodb, evidenca pogodb
  sv: avtalshantering, kontraktshantering
  see: document management, contract, contract register
  see pl: umowy w firmie

high-value dataset:
  bg: набори от данни с висока стойност
  cs: datové sady s vysokou hodnotou
  da: datasæt af høj værdi, værdifulde datasæt
  de: hochwertige Datensätze, High-Value Datasets, HVD
  el: σύνολα δεδομένων υψηλής αξίας
  en: high-value dataset, high-value datasets, HVD
  es: conjuntos de datos de alto valor
  et: väärtuslikud andmestikud, kõrge väärtusega andmestikud
  fi: arvokkaat tietoaineistot
  fr: ensembles de données de forte valeur, jeux de données à forte valeur
  ga: tacair sonraí ardluacha
  hr: skupovi podataka visoke vrijednosti
  hu: nagy értékű adatkészletek
  it: serie di dati di elevato valore, dataset ad alto valore
  lt: didelės vertės duomenų rinkiniai
  lv: augstvērtīgas datu kopas
  mt: settijiet ta' data ta' valur għoli
  nl: hoogwaardige datasets, specifieke hoogwaardige gegevensreeksen, high-value datasets, HVD
  pl: zbiory danych o wysokiej wartości, dane o wysokiej wartości
  pt: conjuntos de dados de elevado valor
  ro: seturi de date cu valoare ridicată
  sk: súbory údajov s vysokou hodnotou, datasety s vysokou hodnotou
  sl: nabori podatkov velike vrednosti
  sv: särskilt värdefulla datamängder, värdefulla datamängder
  see: open data, dataset

sensitive data:
  bg: чувствителни данни, поверителни данни
  cs: citlivá data, důvěrná data
  da: følsomme data, fortrolige data
  de: sensible Daten, vertrauliche Daten
  el: ευαίσθητα δεδομένα, εμπιστευτικά δεδομένα
  en: confidential data, sensitive data
  es: datos sensibles, datos confidenciales
  et: tundlikud andmed, konfidentsiaalsed andmed
  fi: arkaluonteiset tiedot, luottamukselliset tiedot
  fr: données sensibles, données confidentielles
  ga: sonraí íogaire, sonraí rúnda
  hr: osjetljivi podaci, povjerljivi podaci
  hu: érzékeny adatok, bizalmas adatok
  it: dati riservati, dati sensibili
  lt: neskelbtini duomenys, konfidencialūs duomenys, jautrūs duomenys
  lv: sensitīvi dati, konfidenciāli dati
  mt: data sensittiva, data kunfidenzjali
  nl: gevoelige gegevens, vertrouwelijke gegevens
  pl: dane wrażliwe, dane poufne, wrażliwe dane, dane szczególnych kategorii
  pt: dados confidenciais, dados sensíveis
  ro: date sensibile, date confidențiale
  sk: citlivé údaje, dôverné údaje
  sl: občutljivi podatki, zaupni podatki
  sv: känsliga uppgifter, känsliga data, konfidentiella data
  see: personal data, data security
  see fr: données critiques

customer data:
  bg: данни за клиенти, клиентски данни
  cs: data o zákaznících, zákaznická data
  da: kundedata, kundeliste, kunderegister, kunderegistre
  de: Kundendaten, Kundendatenbank, Kundenkartei, Kundenliste
  el: δεδομένα πελατών
  en: customer data, customer database, client data, customer list
  es: datos de clientes, base de datos de clientes, fichero de clientes
  et: kliendiandmed, kliendiandmebaas, kliendiandmebaasi
  fi: asiakastiedot, asiakasdata, asiakasrekisteri, asiakaslista
  fr: données clients, fichier clients, base clients
  ga: sonraí custaiméirí
  hr: podaci o klijentima, podaci o kupcima
  hu: ügyféladatok, ügyféladatbázis, ügyféllista, vevőadatok
  it: dati dei clienti, anagrafica clienti, database clienti
  lt: klientų duomenys, klientų duomenų bazė
  lv: klientu dati, klientu datubāze
  mt: data tal-klijenti
  nl: klantgegevens, klantdata, klantenbestand, klantenlijst
  pl: dane klientów, baza klientów
  pt: dados de clientes, base de dados de clientes, ficheiro de clientes
  ro: date despre clienți, baza de date clienți
  sk: údaje o zákazníkoch, zákaznícke údaje
  sl: podatki o strankah, baza strank
  sv: kunddata, kunduppgifter, kundregister, kundlista, kundregistret
  see: customer relationship management, personal data, usage data
  see en: CDP
  see fr: CDP

unstructured data:
  bg: неструктурирани данни
  cs: nestrukturovaná data
  da: ustrukturerede data
  de: unstrukturierte Daten
  el: αδόμητα δεδομένα
  en: unstructured data
  es: datos desestructurados
  et: struktureerimata andmed
  fi: jäsentämätön data
  fr: données non structurées
  ga: sonraí neamhstruchtúrtha
  hr: nestrukturirani podaci
  hu: strukturálatlan adatok
  it: dati destrutturati
  lt: nestruktūrizuoti duomenys
  lv: nestrukturēti dati
  mt: data mhux strutturata
  nl: ongestructureerde gegevens
  pl: dane nieustrukturyzowane
  pt: dados desestruturados
  ro: date nestructurate
  sk: neštruktúrované údaje
  sl: nestrukturirani podatki
  sv: ostrukturerade data
  see: data model, text mining, structured data

structured data:
  bg: структурирани данни
  cs: strukturovaná data
  da: strukturerede data
  de: strukturierte Daten
  el: δομημένα δεδομένα
  en: structured data
  es: datos estructurados
  et: struktureeritud andmed
  fi: rakenteinen data, strukturoitu tieto
  fr: données structurées
  ga: sonraí struchtúrtha
  hr: strukturirani podaci
  hu: strukturált adatok
  it: dati strutturati
  lt: struktūrizuoti duomenys
  lv: strukturēti dati
  mt: data strutturata
  nl: gestructureerde gegevens, gestructureerde data
  pl: dane ustrukturyzowane, dane strukturalne
  pt: dados estruturados
  ro: date structurate
  sk: štruktúrované údaje
  sl: strukturirani podatki
  sv: strukturerade data
  see: unstructured data, machine-readable data, data model

data infrastructure:
  bg: инфраструктура за данни
  cs: datová infrastruktura
  da: datainfrastruktur
  de: Dateninfrastruktur
  el: υποδομή δεδομένων
  en: data infrastructure
  es: infraestructura de datos
  et: andmetaristu
  fi: datainfrastruktuuri
  fr: infrastructure de données
  ga: bonneagar sonraí
  hr: podatkovna infrastruktura
  hu: adatinfrastruktúra, adatinfrastruktúrai
  it: infrastruttura dati
  lt: duomenų infrastruktūra
  lv: datu infrastruktūra
  mt: infrastruttura tad-data
  nl: data-infrastructuur, gegevensinfrastructuur
  pl: infrastruktura danych
  pt: infraestrutura de dados
  ro: infrastructură de date
  sk: dátová infraštruktúra
  sl: podatkovna infrastruktura
  sv: datainfrastruktur
  see: data platform, data space, IT infrastructure, data architecture

data architecture:
  bg: архитектура на данните
  cs: datová architektura
  da: dataarkitektur
  de: Datenarchitektur
  el: αρχιτεκτονική δεδομένων
  en: data architecture
  es: arquitectura de datos
  et: andmearhitektuur
  fi: tietoarkkitehtuuri, data-arkkitehtuuri
  fr: architecture de données
  ga: ailtireacht sonraí
  hr: arhitektura podataka
  hu: adatarchitektúra, adatarchitektúrák
  it: architettura dei dati
  lt: duomenų architektūra
  lv: datu arhitektūra
  mt: arkitettura tad-data
  nl: data-architectuur
  pl: architektura danych
  pt: arquitetura de dados
  ro: arhitectura datelor
  sk: dátová architektúra
  sl: podatkovna arhitektura
  sv: dataarkitektur
  see: data infrastructure

data consulting:
  bg: консултации за данни
  cs: datové poradenství
  da: datarådgivning
  de: Datenberatung
  el: σύμβουλος δεδομένων
  en: data consulting
  es: consultoría de datos, consultor de datos
  et: andmenõustamine, andmenõustamise
  fi: datakonsultointi, datakonsultoinnin
  fr: conseil en données, consultant data, cabinet data
  ga: comhairleoireacht sonraí
  hr: savjetovanje o podacima
  hu: adattanácsadás
  it: consulenza sui dati
  lt: duomenų konsultacijos
  lv: datu konsultācijas
  mt: konsulenza dwar id-data
  nl: dataconsultancy
  pl: doradztwo w zakresie danych
  pt: consultoria de dados
  ro: consultanță în domeniul datelor
  sk: dátové poradenstvo
  sl: podatkovno svetovanje
  sv: datarådgivning
  see: data science, IT consulting, data analyst, data engineering
  broader: consulting

data analyst:
  bg: анализатор на данни
  cs: datový analytik, datoví analytici
  da: dataanalytiker
  de: Datenanalyst
  el: data analyst, αναλυτής δεδομένων
  en: data analyst
  es: data analyst, analista de datos
  et: andmeanalüütik
  fi: data-analyytikko
  fr: data analyst, analyste de données
  ga: anailísí sonraí, anailísithe sonraí
  hr: data analyst, analitičar podataka
  hu: adatelemző
  it: data analyst, analista dati
  lt: duomenų analitikas
  lv: datu analītiķis
  mt: data analyst, analista tad-data
  nl: data-analist
  pl: analityk danych, analitycy danych
  pt: data analyst, analista de dados
  ro: data analyst, analist de date
  sk: dátový analytik
  sl: podatkovni analitik
  sv: dataanalytiker
  see: data consulting, data analysis, data engineering

data reuse:
  bg: повторно използване на данни
  cs: opětovné použití dat
  da: genbrug af data, videreanvendelse af data
  de: Datenweiterverwendung
  el: περαιτέρω χρήση δεδομένων
  en: data reuse, secondary use of data
  es: uso secundario de datos, reutilizar datos
  et: andmete korduskasutus
  fi: tietojen uudelleenkäyttö, toisiokäyttö
  fr: réutilisation de données, réutiliser des données
  ga: athúsáid na faisnéise
  hr: ponovno korištenje podataka
  hu: adatok újrafelhasználása
  it: riuso dei dati
  lt: pakartotinis duomenų naudojimas
  lv: datu atkalizmantošana
  mt: użu mill-ġdid tad-data
  nl: hergebruik van gegevens, datagebruik
  pl: ponowne wykorzystanie danych
  pt: reutilizar dados
  ro: refolosirea datelor
  sk: opätovné použitie údajov
  sl: vnovična uporaba podatkov
  sv: vidareutnyttjande av data
  see: open data, data sharing, use case
  see bg: използване на данни
  see cs: využití dat, příklady využití dat
  see da: dataanvendelse
  see el: χρήση δεδομένων
  see en: use cases
  see es: caso de uso de datos
  see et: andmete kasutamine, andmete kasutamise
  see fi: datan hyödyntäminen
  see fr: cas d'usage des données
  see ga: cás úsáide sonraí
  see hr: korištenje podataka
  see hu: adatfelhasználás
  see it: caso d'uso dei dati
  see lt: duomenų panaudojimas
  see lv: datu izmantošana
  see mt: użu tad-data
  see pl: wykorzystanie danych
  see pt: utilização de dados
  see ro: utilizarea datelor, cazuri de utilizare
  see sk: využitie údajov
  see sl: uporaba podatkov
  see sv: dataanvändning

spatial database:
  bg: пространствена база данни
  cs: prostorová databáze, geodatabáze
  da: geodatabase, rumlig database
  de: Geodatenbank, räumliche Datenbank
  el: χωρική βάση δεδομένων, γεωβάση
  en: spatial database, geodatabase
  es: base de datos espacial, geodatabase
  et: ruumiandmebaas, geoandmebaas, ruumiandmebaasi, geoandmebaasi
  fi: paikkatietokanta
  fr: base de données spatiale, base de données géographiques
  ga: bunachar sonraí spásúil
  hr: prostorna baza podataka
  hu: téradatbázis, térinformatikai adatbázis
  it: database spaziale, database geografico
  lt: erdvinė duomenų bazė, geoduomenų bazė
  lv: telpisko datu bāze, ģeodatubāze
  mt: bażi tad-data spazjali
  nl: ruimtelijke database, geodatabase
  pl: baza danych przestrzennych, geobaza
  pt: base de dados espacial, base de dados geográfica
  ro: bază de date spațială
  sk: priestorová databáza, geodatabáza
  sl: prostorska podatkovna baza
  sv: rumslig databas, geodatabas
  see: database, geodata, PostGIS
  broader: database

PostGIS:
  bg: PostGIS
  cs: PostGIS
  da: PostGIS
  de: PostGIS
  el: PostGIS
  en: PostGIS
  es: PostGIS
  et: PostGIS
  fi: PostGIS
  fr: PostGIS
  ga: PostGIS
  hr: PostGIS
  hu: PostGIS
  it: PostGIS
  lt: PostGIS
  lv: PostGIS
  mt: PostGIS
  nl: PostGIS
  pl: PostGIS
  pt: PostGIS
  ro: PostGIS
  sk: PostGIS
  sl: PostGIS
  sv: PostGIS
  see: spatial database
  broader: spatial database

electronic document:
  bg: електронен документ, е-документ
  cs: elektronický dokument
  da: elektronisk dokument
  de: elektronisches Dokument
  el: ηλεκτρονικό έγγραφο
  en: electronic document
  es: documento electrónico, documento digital
  et: elektrooniline dokument
  fi: sähköinen asiakirja
  fr: document électronique, document numérique
  ga: doiciméad leictreonach
  hr: elektronički dokument, e-dokument
  hu: elektronikus dokumentum
  it: documento elettronico, documento informatico, documento digitale
  lt: elektroninis dokumentas
  lv: elektronisks dokuments
  mt: dokument elettroniku
  nl: elektronisch document
  pl: dokument elektroniczny, e-dokument
  pt: documento eletrónico, documento digital
  ro: document electronic, acte electronice
  sk: elektronický dokument
  sl: elektronski dokument, e-dokument
  sv: elektroniskt dokument
  see: document management, electronic signature, document template
  see cs: vzor žádosti
  see sk: vzor žiadosti
  see sl: vzorec vloge

document template:
  bg: образец на документ, образец, ?шаблон, образци
  cs: šablona dokumentu, šablona
  da: dokumentskabelon
  de: Dokumentvorlage
  el: πρότυπο εγγράφου
  en: document template
  es: plantilla de documento, plantillas
  et: dokumendimall, dokumendimalli
  fi: asiakirjamalli, asiakirjapohja
  fr: modèle de document
  ga: teimpléad doiciméid
  hr: predložak dokumenta, primjer dokumenta, predložak, predlošci
  hu: dokumentumsablon
  it: modello di documento
  lt: dokumento šablonas
  lv: dokumenta veidne
  mt: mudell ta' dokument
  nl: documentsjabloon
  pl: szablon dokumentu
  pt: modelo de documento
  ro: șablon de document, șabloane de documente
  sk: šablóna dokumentu, ?šablóna
  sl: predloga dokumenta, predloga
  sv: dokumentmall
  see: electronic document

backup software:
  bg: софтуер за архивиране, програма за резервни копия
  cs: zálohovací software, zálohovací program
  da: backupsoftware, backupprogram
  de: Backup-Software, Datensicherungssoftware
  el: λογισμικό αντιγράφων ασφαλείας
  en: backup software, backup solution
  es: software de copia de seguridad, software de backup, programa de backup
  et: varundustarkvara
  fi: varmuuskopiointiohjelma, varmistusohjelmisto
  fr: logiciel de sauvegarde, solution de sauvegarde, outil de sauvegarde
  ga: bogearraí cúltaca
  hr: softver za sigurnosno kopiranje
  hu: biztonsági mentési szoftver, mentési szoftver
  it: software di backup, programma di backup
  lt: atsarginio kopijavimo programa
  lv: rezerves kopēšanas programmatūra
  mt: software tal-backup
  nl: back-upsoftware
  pl: oprogramowanie do backupu, program do kopii zapasowych
  pt: software de cópia de segurança, software de backup, programa de backup
  ro: software de backup, program de backup
  sk: zálohovací softvér, zálohovací program
  sl: programska oprema za varnostno kopiranje
  sv: säkerhetskopieringsprogram, backupprogram
  see: backup, cloud backup, Veeam
  see en: backup appliance
  broader: backup

Veeam:
  bg: Veeam
  cs: Veeam
  da: Veeam
  de: Veeam
  el: Veeam
  en: Veeam
  es: Veeam
  et: Veeam
  fi: Veeam
  fr: Veeam
  ga: Veeam
  hr: Veeam
  hu: Veeam
  it: Veeam
  lt: Veeam
  lv: Veeam
  mt: Veeam
  nl: Veeam
  pl: Veeam
  pt: Veeam
  ro: Veeam
  sk: Veeam
  sl: Veeam
  sv: Veeam
  see: backup software
  broader: backup software

photo storage:
  bg: съхранение на снимки, снимки в облака
  cs: úložiště fotek, fotky v cloudu
  da: fotolagring, gemme billeder, gemme fotos
  de: Fotospeicher, Fotos speichern, Fotocloud, Fotos sichern
  el: αποθήκευση φωτογραφιών, αποθήκευση εικόνων
  en: photo storage, photo backup, store photos, save photos
  es: almacenamiento de fotos, guardar fotos, fotos en la nube
  et: fotode hoiustamine, fotode hoiustamise
  fi: valokuvien tallennus, kuvien tallennus, kuvien säilytys
  fr: stockage de photos, sauvegarder ses photos, stocker ses photos
  ga: stóráil grianghraf
  hr: pohrana fotografija, fotografije u oblaku
  hu: fényképtárolás, képek tárolása, képek mentése
  it: archiviazione foto, salvare foto
  lt: nuotraukų saugykla
  lv: fotoattēlu krātuve
  mt: ħżin tar-ritratti
  nl: foto-opslag, foto's opslaan, foto's bewaren
  pl: przechowywanie zdjęć, zdjęcia w chmurze
  pt: armazenamento de fotos, guardar fotos, fotos na nuvem
  ro: stocare fotografii, stocare poze, salvare poze, poze în cloud
  sk: úložisko fotografií, fotky v cloude
  sl: shranjevanje fotografij, fotografije v oblaku
  sv: bildlagring, fotolagring, spara bilder, spara foton
  see: object storage, photo, digital asset management, photo album
  see bg: Google Photos
  see cs: Google Fotky
  see da: Google Fotos
  see de: Google Fotos
  see el: Google Photos
  see fi: Google Kuvat
  see hr: Google Photos
  see hu: Google Fotók
  see nl: Google Photos
  see pl: Google Photos
  see sk: Google Fotky
  see sl: Google Photos
  see sv: Google Foto
  broader: data storage

photo album:
  bg: онлайн фотоалбум, фотоалбум
  cs: online fotoalbum, fotoalbum
  da: online fotoalbum
  de: Online-Fotoalbum, Fotoalbum
  el: άλμπουμ φωτογραφιών
  en: online photo album, photo album
  es: álbum de fotos en línea, álbum de fotos
  et: veebialbum
  fi: verkkoalbumi
  fr: album photo en ligne, album photos
  ga: albam grianghraf ar líne
  hr: online album, album fotografija
  hu: online fotóalbum
  it: album fotografico online, album foto
  lt: nuotraukų albumas internete
  lv: tiešsaistes fotoalbums
  mt: album tar-ritratti onlajn
  nl: online fotoalbum
  pl: album zdjęć online, album zdjęć
  pt: álbum de fotografias online, álbum de fotos
  ro: album foto online, album foto
  sk: online fotoalbum, fotoalbum
  sl: spletni fotoalbum, fotoalbum
  sv: fotoalbum på nätet
  see: photo storage, photo

measurement data:
  bg: данни от измервания, измервателни данни
  cs: naměřená data, data z měření, měření dat, naměřené hodnoty
  da: måledata, måleresultater, målte værdier, målinger
  de: Messdaten, Messwerte, Messreihe, Messungen
  el: μετρήσεις
  en: measurement data, measurements, readings, measured values, measurement results
  es: datos de medición, mediciones
  et: mõõteandmed, mõõtmistulemused, mõõtmine, mõõtmised, mõõtmisandmed
  fi: mittaustiedot, mittausdata, mittaustulokset, mittaustulos, mittausarvot, mittaukset
  fr: données de mesure, relevés, mesures
  ga: sonraí tomhais, tomhas, tomhais
  hr: mjerni podaci, rezultati mjerenja, mjerenje
  hu: mérési adatok, mért adatok, mért értékek
  it: dati di misura, valori misurati, misurazioni
  lt: matavimo duomenys, matavimų rezultatai, matavimai
  lv: mērījumu dati, mērījumi
  mt: data tal-kejl, kejl, qisien
  nl: meetgegevens, meetwaarden, metingen, meting
  pl: dane pomiarowe, wyniki pomiarów, pomiar, pomiary, pomiarów
  pt: dados de medição, medições
  ro: date de măsurare, măsurători
  sk: namerané údaje, údaje z meraní, meranie, namerané hodnoty
  sl: merilni podatki, meritve, meritev
  sv: mätdata, mätresultat
  see: sensor data, time series
  see bg: измервам
  see cs: měřit
  see hr: mjeriti
  see lv: mērīšana
  see pl: mierzyć
  see sk: merať
  see sl: merjenje

usage data:
  bg: данни за използване, статистика за използване
  cs: data o používání, statistiky využití
  da: brugsdata, brugsstatistik
  de: Nutzungsdaten, Nutzungsstatistik
  el: δεδομένα χρήσης, στατιστικά χρήσης
  en: usage data, usage statistics
  es: datos de uso, estadísticas de uso
  et: kasutusandmed, kasutusstatistika
  fi: käyttötiedot, käyttötilastot
  fr: données d'utilisation, statistiques d'utilisation, données d'usage
  ga: sonraí úsáide, staitisticí úsáide
  hr: podaci o korištenju, statistika korištenja
  hu: használati adatok, használati statisztika
  it: dati di utilizzo, statistiche di utilizzo
  lt: naudojimo duomenys, naudojimo statistika
  lv: lietošanas dati, lietojuma statistika
  mt: data tal-użu, statistika tal-użu
  nl: gebruiksgegevens, gebruiksstatistieken
  pl: dane o użytkowaniu, statystyki użytkowania
  pt: dados de utilização, estatísticas de utilização
  ro: date de utilizare, statistici de utilizare
  sk: údaje o používaní, štatistiky používania
  sl: podatki o uporabi, statistika uporabe
  sv: användningsdata, användningsstatistik
  see: web analytics, customer data
  see en: user data

data import:
  bg: импортиране на данни, зареждане на данни
  cs: import dat, nahrání dat
  da: dataimport, upload af data, ?uploade, importere data
  de: Datenimport, Daten hochladen, Datenupload, ?hochladen, ?Upload, Daten importieren
  el: εισαγωγή αρχείων δεδομένων, μεταφόρτωση δεδομένων
  en: data import, data upload, data ingestion
  es: importación de datos, carga de datos, subir datos
  et: andmete import, andmete üleslaadimine, andmete impordi, andmete üleslaadimise
  fi: tietojen tuonti, datan lataus palveluun, lataa palveluun, ?upload, tuoda tietoja
  fr: import de données, chargement de données, ingestion de données
  ga: iompórtáil sonraí, uaslódáil sonraí
  hr: uvoz podataka, učitavanje podataka
  hu: adatimport, adatfeltöltés, ?feltöltés, ?feltölteni, ?upload, adatimportok
  it: importazione dati, caricamento dati
  lt: duomenų importas, duomenų įkėlimas
  lv: datu imports, datu augšupielāde, datu augšupielāžu
  mt: importazzjoni tad-data, upload tad-data
  nl: gegevensimport, data-import, data uploaden, ?uploaden, importeren van data
  pl: import danych, przesyłanie danych do systemu, ładowanie danych, importować dane, wgrać dane
  pt: importação de dados, carregamento de dados
  ro: import de date, încărcarea datelor
  sk: import údajov, nahrávanie dát
  sl: uvoz podatkov, nalaganje podatkov
  sv: dataimport, ladda upp data, ?ladda upp, ?upload, importera data
  see: data integration, data download, data export

data extraction:
  bg: екстракция на данни, автоматично извличане на данни
  cs: extrakce dat, vytěžování dat z dokumentů
  da: dataudtrækning, dataekstraktion
  de: Datenextraktion, Datenauslese
  el: εξαγωγή πληροφοριών από έγγραφα, άντληση δεδομένων
  en: data extraction
  es: extracción de datos
  et: andmete eraldamine, andmete väljavõte, andmete eraldamise
  fi: tietojen poiminta, datan poiminta
  fr: extraction de données
  ga: eastóscadh sonraí
  hr: ekstrakcija podataka, izdvajanje podataka
  hu: adatkinyerés, adatkivonat, adatkivonatok
  it: estrazione dati, estrazione di informazioni
  lt: duomenų išgavimas, duomenų išrinkimas
  lv: datu izgūšana, datu izguve
  mt: estrazzjoni ta' informazzjoni mid-dokumenti
  nl: gegevensextractie, data-extractie
  pl: ekstrakcja danych, wydobywanie danych z dokumentów
  pt: extração de dados
  ro: extragere de informații
  sk: extrakcia údajov, získavanie údajov z dokumentov
  sl: ekstrakcija podatkov, pridobivanje podatkov iz dokumentov
  sv: dataextraktion
  see: web scraping, document processing, data integration
  see fr: extraction d'informations
  see pt: extração de informação

data monitoring:
  bg: мониторинг на данни, наблюдение на данни
  cs: monitoring dat
  da: dataovervågning
  de: Datenüberwachung, Data Observability
  el: παρακολούθηση δεδομένων
  en: data monitoring, data observability
  es: monitorización de datos, observabilidad de datos
  et: andmeseire
  fi: datan seuranta
  fr: surveillance des données, observabilité des données
  ga: monatóireacht sonraí
  hr: praćenje podataka
  hu: adatmonitorozás
  it: monitoraggio dei dati, osservabilità dei dati
  lt: duomenų stebėsena
  lv: datu uzraudzība
  mt: monitoraġġ tad-data
  nl: datamonitoring
  pl: monitorowanie danych
  pt: monitorização de dados, observabilidade de dados
  ro: monitorizarea datelor
  sk: monitorovanie údajov
  sl: spremljanje podatkov
  sv: dataövervakning
  see: data quality, data validation, data profiling

data profiling:
  bg: профилиране на данни
  cs: profilování dat
  da: dataprofilering
  de: Datenprofiling
  el: δημιουργία προφίλ δεδομένων
  en: data profiling
  es: perfilado de datos
  et: andmete profileerimine, andmete profileerimise
  fi: datan profilointi
  fr: profilage de jeux de données
  ga: próifíliú sonraí
  hr: profiliranje podataka
  hu: adatprofilozás
  it: profilazione dei dati
  lt: duomenų profiliavimas
  lv: datu profilēšana
  mt: data profiling
  nl: dataprofilering
  pl: profilowanie danych
  pt: perfilagem de dados
  ro: profilarea datelor
  sk: profilovanie dát
  sl: profiliranje podatkov
  sv: dataprofilering
  see: data monitoring, data quality

data cooperative:
  bg: кооператив за данни
  cs: datové družstvo, datových družstev
  da: datakooperativ
  de: Datengenossenschaft, Datenkooperative
  el: συνεταιρισμός δεδομένων
  en: data cooperative
  es: cooperativa de datos
  et: andmeühistu
  fi: dataosuuskunta
  fr: coopérative de données
  ga: comharchumann sonraí
  hr: podatkovna zadruga
  hu: adatszövetkezet, adatszövetkezetek
  it: cooperativa di dati
  lt: duomenų kooperatyvas
  lv: datu kooperatīvs
  mt: kooperattiva tad-data
  nl: datacoöperatie, gegevenscoöperatie
  pl: spółdzielnia danych, spółdzielnia danych osobowych
  pt: cooperativa de dados
  ro: cooperativă de date
  sk: dátové družstvo
  sl: podatkovna zadruga
  sv: datakooperativ
  see: data sharing, data intermediary
  see da: datafællesskab
  see en: data commons, data community
  see es: comunes de datos
  see fr: communs de données
  see it: beni comuni di dati
  see sv: datagemenskap
  broader: data intermediary

data clean room:
  bg: data clean room
  cs: data clean room
  da: data clean room
  de: Data Clean Room
  el: data clean room
  en: data clean room
  es: data clean room
  et: data clean room
  fi: data clean room
  fr: data clean room
  ga: data clean room
  hr: data clean room
  hu: data clean room
  it: data clean room
  lt: data clean room
  lv: data clean room
  mt: data clean room
  nl: data clean room
  pl: data clean room
  pt: data clean room
  ro: data clean room
  sk: data clean room
  sl: data clean room
  sv: data clean room
  see: privacy-enhancing technology, data sharing, research data, secure processing environment
  see en: safe haven
  broader: secure processing environment

secure processing environment:
  bg: защитена среда за анализ на данни
  cs: bezpečné prostředí pro zpracování dat
  da: sikkert databehandlingsmiljø
  de: sichere Verarbeitungsumgebung
  el: ασφαλές περιβάλλον επεξεργασίας
  en: secure processing environment
  es: entorno de tratamiento seguro
  et: turvaline töötlemiskeskkond
  fi: tietoturvallinen käyttöympäristö
  fr: environnement de traitement sécurisé, bulle sécurisée
  ga: timpeallacht phróiseála shlán
  hr: sigurno okruženje za obradu
  hu: biztonságos adatkezelési környezet
  it: ambiente di trattamento sicuro
  lt: saugi duomenų tvarkymo aplinka
  lv: droša apstrādes vide
  mt: ambjent ta' pproċessar sigur
  nl: beveiligde verwerkingsomgeving
  pl: bezpieczne środowisko przetwarzania
  pt: ambiente de tratamento seguro
  ro: mediu de prelucrare securizat
  sk: bezpečné prostredie spracúvania
  sl: varno okolje za obdelavo
  sv: säker behandlingsmiljö
  see: data clean room

aggregated data:
  bg: обобщени данни, агрегирани данни
  cs: agregovaná data, souhrnná data
  da: aggregerede data
  de: aggregierte Daten, zusammengefasste Daten
  el: συγκεντρωτικά δεδομένα, συγκεντρωτικά στοιχεία
  en: aggregated data, aggregate data, summary data
  es: datos agregados
  et: koondandmed, agregeeritud andmed
  fi: koostetiedot, aggregoitu data
  fr: données agrégées
  ga: sonraí comhiomlána
  hr: agregirani podaci, zbirni podaci
  hu: összesített adatok, aggregált adatok
  it: dati aggregati
  lt: apibendrinti duomenys, agreguoti duomenys, suvestiniai duomenys
  lv: apkopoti dati, agregēti dati
  mt: data aggregata
  nl: geaggregeerde gegevens, geaggregeerde data
  pl: dane zagregowane, dane zbiorcze
  pt: dados agregados
  ro: date agregate
  sk: agregované údaje, súhrnné údaje
  sl: zbirni podatki, agregirani podatki
  sv: aggregerade data, sammanställda data
  see: statistics, raw data

dataset search:
  bg: търсене на данни, намиране на данни
  cs: vyhledávání dat, hledání datových sad
  da: datasøgning, find data
  de: Datensuche, Daten finden
  el: αναζήτηση δεδομένων, εύρεση δεδομένων, βρίσκω δεδομένα
  en: dataset search, find data, data discovery
  es: búsqueda de datos, encontrar datos
  et: andmeotsing, andmete leidmine, andmeid otsima, andmete leidmise
  fi: datan haku, tietoaineistojen haku
  fr: recherche de données, trouver des données
  ga: cuardach sonraí
  hr: pretraživanje podataka, traženje podataka
  hu: adatkeresés
  it: ricerca dati, ricerca di dataset
  lt: duomenų paieška
  lv: datu meklēšana
  mt: tiftix tad-data, fittex data
  nl: data zoeken, gegevens zoeken
  pl: wyszukiwanie danych, znajdowanie danych
  pt: pesquisa de dados, encontrar dados
  ro: căutare de date, găsirea datelor
  sk: vyhľadávanie údajov, hľadanie dát
  sl: iskanje podatkov
  sv: datasökning, hitta data
  see: data catalogue, search engine
  broader: search engine

analytical database:
  bg: аналитична база данни
  cs: analytická databáze
  da: analysedatabase
  de: analytische Datenbank
  el: αναλυτική βάση δεδομένων
  en: analytical database
  es: base de datos analítica
  et: analüütiline andmebaas
  fi: analyyttinen tietokanta
  fr: base de données analytique
  ga: bunachar sonraí anailíseach
  hr: analitička baza podataka
  hu: analitikus adatbázis
  it: database analitico
  lt: analitinė duomenų bazė
  lv: analītiskā datubāze
  mt: bażi tad-data analitika
  nl: analytische database
  pl: analityczna baza danych
  pt: base de dados analítica
  ro: bază de date analitică
  sk: analytická databáza
  sl: analitična podatkovna baza
  sv: analysdatabas
  see: data warehouse, database, OLAP
  see de: spaltenorientierte Datenbank
  see en: columnar database
  broader: database

OLAP:
  bg: OLAP
  cs: OLAP
  da: OLAP
  de: OLAP
  el: OLAP
  en: OLAP
  es: OLAP
  et: OLAP
  fi: OLAP
  fr: OLAP
  ga: OLAP
  hr: OLAP
  hu: OLAP
  it: OLAP
  lt: OLAP
  lv: OLAP
  mt: OLAP
  nl: OLAP
  pl: OLAP
  pt: OLAP
  ro: OLAP
  sk: OLAP
  sl: OLAP
  sv: OLAP
  see: analytical database
  broader: analytical database

data lab:
  bg: лаборатория за данни
  cs: datová laboratoř
  da: datalaboratorium, datalaboratorier
  de: Datenlabor
  el: εργαστήριο δεδομένων
  en: data lab
  es: laboratorio de datos
  et: andmelabor
  fi: datalaboratorio, datalabra
  fr: laboratoire de données, datalab
  ga: saotharlann sonraí
  hr: podatkovni laboratorij
  hu: adatlabor, adatlaboratórium, adatlaboratóriumok
  it: laboratorio dati, data lab
  lt: duomenų laboratorija
  lv: datu laboratorija
  mt: laboratorju tad-data
  nl: datalab, datalaboratorium, datalaboratoria
  pl: laboratorium danych
  pt: laboratório de dados
  ro: laborator de date
  sk: dátové laboratórium
  sl: podatkovni laboratorij
  sv: datalabb, datalaboratorium, datalaboratorier
  see: data science, data strategy
  see bg: експертен център за данни
  see cs: datové kompetenční centrum
  see da: datakompetencecenter, datakompetencecentre
  see de: Datenkompetenzzentrum
  see en: data competence centre, data office
  see es: oficina del dato

filing plan:
  bg: номенклатура на делата, класификационна схема
  cs: spisový plán, spisový a skartační plán
  da: journalplan, emneplan
  de: Aktenplan, Ablagestruktur
  el: σχέδιο ταξινόμησης εγγράφων, αρχειονομικό σχέδιο
  en: filing plan, records classification, file plan
  es: cuadro de clasificación documental
  et: dokumentide liigitusskeem, arhiiviskeem
  fi: tiedonohjaussuunnitelma, arkistonmuodostussuunnitelma
  fr: plan de classement
  ga: plean comhdúcháin
  hr: plan klasifikacijskih oznaka
  hu: irattári terv
  it: titolario di classificazione, piano di classificazione documentale
  lt: dokumentacijos planas
  lv: lietu nomenklatūra
  mt: pjan ta' klassifikazzjoni tal-fajls
  nl: ordeningsplan, archiefordening
  pl: jednolity rzeczowy wykaz akt, wykaz akt
  pt: plano de classificação documental
  ro: nomenclator arhivistic
  sk: registratúrny plán
  sl: klasifikacijski načrt, načrt klasifikacijskih znakov
  sv: dokumenthanteringsplan, klassificeringsplan för handlingar
  see: records management
  see nl: selectielijst

document search:
  bg: търсене в документи
  cs: vyhledávání v dokumentech
  da: dokumentsøgning
  de: Dokumentensuche, Dokumente suchen, Dokumente finden
  el: αναζήτηση εγγράφων
  en: document search, search documents, find documents
  es: búsqueda de documentos, buscador de documentos
  et: dokumendiotsing
  fi: asiakirjahaku, asiakirjahaun
  fr: recherche documentaire, recherche de documents, retrouver un document
  ga: cuardach doiciméad
  hr: pretraživanje dokumenata
  hu: dokumentumkeresés
  it: ricerca documenti
  lt: dokumentų paieška
  lv: dokumentu meklēšana
  mt: tiftix tad-dokumenti
  nl: documenten zoeken
  pl: wyszukiwanie dokumentów, znaleźć dokument, szukanie dokumentów
  pt: pesquisa de documentos
  ro: căutare de documente
  sk: vyhľadávanie dokumentov
  sl: iskanje dokumentov
  sv: dokumentsökning
  see: document management, search engine, e-discovery
  see bg: правно търсене на документи

e-discovery:
  bg: e-discovery
  cs: e-discovery
  da: e-discovery
  de: e-discovery
  el: e-discovery
  en: e-discovery
  es: e-discovery, descubrimiento electrónico
  et: e-discovery
  fi: e-discovery
  fr: e-discovery
  ga: e-discovery
  hr: e-discovery
  hu: e-discovery
  it: e-discovery
  lt: e-discovery
  lv: e-discovery
  mt: e-discovery
  nl: e-discovery
  pl: e-discovery
  pt: e-discovery
  ro: e-discovery
  sk: e-discovery
  sl: e-discovery
  sv: e-discovery
  see: document search
  broader: document search

mobile data collection:
  bg: мобилно събиране на данни
  cs: terénní sběr dat, mobilní sběr dat
  da: feltregistrering, mobil dataindsamling
  de: mobile Datenerfassung, Felderfassung
  el: συλλογή δεδομένων πεδίου
  en: mobile data collection, field data collection
  es: recogida de datos en campo
  et: välitöödel andmete kogumine, mobiilne andmekogumine
  fi: maastotiedonkeruu, mobiili tiedonkeruu
  fr: collecte de données sur le terrain, collecte mobile
  ga: bailiú sonraí allamuigh
  hr: terensko prikupljanje podataka
  hu: terepi adatgyűjtés
  it: raccolta dati sul campo
  lt: lauko duomenų rinkimas
  lv: lauka datu vākšana
  mt: ġbir tad-data fuq il-post
  nl: veldgegevens verzamelen, mobiele gegevensverzameling
  pl: terenowe zbieranie danych
  pt: recolha de dados no terreno
  ro: colectarea datelor pe teren
  sk: terénny zber údajov
  sl: terensko zbiranje podatkov
  sv: fältdatainsamling, mobil datainsamling
  see: data collection, online form
  see bg: теренни данни
  broader: data collection

data availability:
  bg: наличност на данни, достъпност на данните
  cs: dostupnost dat
  da: datatilgængelighed
  de: Datenverfügbarkeit
  el: διαθεσιμότητα δεδομένων
  en: data availability, available data
  es: disponibilidad de datos
  et: andmete kättesaadavus
  fi: aineistojen saatavuus, tiedon saatavuus
  fr: disponibilité des données
  ga: infhaighteacht sonraí
  hr: dostupnost podataka
  hu: adatok elérhetősége
  it: disponibilità dei dati
  lt: duomenų prieinamumas
  lv: datu pieejamība
  mt: disponibbiltà tad-data
  nl: beschikbaarheid van gegevens, databeschikbaarheid
  pl: dostępność danych
  pt: disponibilidade de dados
  ro: disponibilitatea datelor
  sk: dostupnosť údajov, dostupnosť dát
  sl: razpoložljivost podatkov
  sv: datatillgänglighet, tillgänglighet till data
  see: data access, data quality

phone backup:
  bg: архивиране на телефон, бекъп на телефон, архив на телефон
  cs: záloha telefonu, záloha mobilu, zálohovat telefon, zálohovat mobil
  da: backup af telefon, mobilbackup
  de: Handy-Backup, Handy sichern, Handydaten sichern
  el: αντίγραφο ασφαλείας κινητού, backup κινητού
  en: phone backup, mobile backup, back up phone
  es: copia de seguridad del móvil, copia del móvil
  et: telefoni varundamine, telefoni varukoopia
  fi: puhelimen varmuuskopiointi, kännykän varmuuskopio
  fr: sauvegarde de téléphone, sauvegarde mobile
  ga: cúltaca fóin
  hr: sigurnosna kopija mobitela, backup mobitela, kopija mobitela
  hu: telefon biztonsági mentése, telefonmentés, telefon mentése, mobil mentése
  it: backup del telefono, backup del cellulare, salvare dati telefono
  lt: telefono atsarginė kopija, telefono kopija
  lv: tālruņa rezerves kopija
  mt: backup tal-mowbajl
  nl: telefoonback-up, back-up van telefoon, telefoon back-uppen
  pl: kopia zapasowa telefonu, backup telefonu, kopia telefonu
  pt: cópia de segurança do telemóvel, backup do telemóvel
  ro: backup telefon, copie de siguranță telefon, salvare date telefon
  sk: záloha telefónu, záloha mobilu, zálohovať telefón
  sl: varnostna kopija telefona, kopija telefona, backup telefona
  sv: säkerhetskopiera mobilen, mobilbackup, säkerhetskopiera telefon
  see: backup, smartphone
  see bg: копие на контакти
  see en: WhatsApp backup, iPhone backup
  see es: copia de WhatsApp
  see it: backup iPhone
  see pt: backup do WhatsApp
  see ro: backup iPhone, backup WhatsApp
  broader: backup

database backup:
  bg: архивиране на база данни
  cs: záloha databáze
  da: databasebackup
  de: Datenbank-Backup, Datenbanksicherung
  el: αντίγραφο ασφαλείας βάσης δεδομένων
  en: database backup
  es: copia de seguridad de bases de datos
  et: andmebaasi varundus
  fi: tietokannan varmuuskopiointi
  fr: sauvegarde de base de données
  ga: cúltaca bunachair
  hr: sigurnosna kopija baze podataka
  hu: adatbázismentés
  it: backup del database
  lt: duomenų bazės atsarginė kopija
  lv: datubāzes rezerves kopija
  mt: backup tal-bażi tad-data
  nl: databaseback-up
  pl: kopia zapasowa bazy danych
  pt: cópia de segurança da base de dados
  ro: backup bază de date
  sk: záloha databázy
  sl: varnostna kopija podatkovne baze
  sv: databasbackup
  see: backup, database, server backup
  broader: backup

server backup:
  bg: архивиране на сървър
  cs: záloha serveru
  da: serverbackup
  de: Server-Backup
  el: αντίγραφο ασφαλείας διακομιστή
  en: server backup
  es: copia de seguridad del servidor
  et: serveri varundus
  fi: palvelimen varmuuskopiointi
  fr: sauvegarde de serveur
  ga: cúltaca freastalaí
  hr: sigurnosna kopija poslužitelja
  hu: szervermentés
  it: backup del server
  lt: serverio atsarginė kopija
  lv: servera rezerves kopija
  mt: backup tas-server
  nl: serverback-up
  pl: backup serwera
  pt: backup do servidor
  ro: backup server
  sk: záloha servera
  sl: varnostna kopija strežnika
  sv: serverbackup
  see: database backup, backup, server
  broader: backup

search index:
  bg: ?индексиране, индекс за търсене
  cs: vyhledávací index, ?indexování
  da: søgeindeks, ?indeksering
  de: Suchindex, ?Indexierung
  el: ευρετήριο αναζήτησης
  en: search index, ?indexing
  es: índice de búsqueda, ?indexación
  et: otsinguindeks, ?indekseerimine, otsinguindeksi, ?indekseerimise
  fi: hakuindeksi, ?indeksointi, ?indeksoinnin
  fr: index de recherche, ?indexation
  ga: innéacs cuardaigh, ?innéacsú, ?innéacsaithe
  hr: indeks pretraživanja, ?indeksiranje
  hu: keresőindex, ?indexelés
  it: indice di ricerca, ?indicizzazione
  lt: paieškos indeksas, ?indeksavimas
  lv: meklēšanas indekss, ?indeksēšana
  mt: indiċi tat-tiftix, ?indiċjar
  nl: zoekindex, ?indexering
  pl: indeks wyszukiwania, ?indeksowanie
  pt: índice de pesquisa, ?indexação
  ro: index de căutare, ?indexare
  sk: vyhľadávací index, ?indexovanie
  sl: iskalni indeks, ?indeksiranje
  sv: sökindex, ?indexering
  see: search engine, database, Elasticsearch

Elasticsearch:
  bg: Elasticsearch
  cs: Elasticsearch
  da: Elasticsearch
  de: Elasticsearch
  el: Elasticsearch
  en: Elasticsearch
  es: Elasticsearch
  et: Elasticsearch
  fi: Elasticsearch
  fr: Elasticsearch
  ga: Elasticsearch
  hr: Elasticsearch
  hu: Elasticsearch
  it: Elasticsearch
  lt: Elasticsearch
  lv: Elasticsearch
  mt: Elasticsearch
  nl: Elasticsearch
  pl: Elasticsearch
  pt: Elasticsearch
  ro: Elasticsearch
  sk: Elasticsearch
  sl: Elasticsearch
  sv: Elasticsearch
  see: search index
  broader: search engine

data mapping:
  bg: съпоставяне на данни, картографиране на полета
  cs: mapování dat, mapování polí
  da: datamapping, feltmapping
  de: Datenmapping, Datenzuordnung
  el: αντιστοίχιση δεδομένων
  en: data mapping, schema mapping
  es: correspondencia de datos, mapeo de datos
  et: andmete vastendamine, andmevastendus, andmete vastendamise
  fi: tietojen kartoitus, skeemakartoitus, skeemakartoituksen
  fr: correspondance de données, mappage de données
  ga: mapáil sonraí
  hr: mapiranje podataka
  hu: adatleképezés, adatmegfeleltetés
  it: mappatura dei dati
  lt: duomenų atitikties nustatymas, duomenų susiejimas su schema
  lv: datu kartēšana, datu atbilstības noteikšana
  mt: mmappjar tad-data
  nl: datamapping, gegevenstoewijzing
  pl: mapowanie danych
  pt: mapeamento de dados
  ro: maparea datelor
  sk: mapovanie údajov, mapovanie dát
  sl: preslikava podatkov, mapiranje podatkov
  sv: datamappning, datakartläggning
  see: data model, data integration

transaction data:
  bg: данни за транзакции
  cs: transakční data
  da: transaktionsdata
  de: Transaktionsdatensätze, transaktionale Daten
  el: δεδομένα συναλλαγών
  en: transactional data
  es: datos de transacciones
  et: tehinguandmed
  fi: tapahtumatiedot, transaktiotiedot
  fr: données transactionnelles
  ga: sonraí idirbhirt
  hr: podaci o transakcijama
  hu: tranzakciós adatok
  it: dati di transazione, dati transazionali
  lt: sandorių duomenys, operacijų duomenys
  lv: darījumu dati
  mt: data tat-tranżazzjonijiet
  nl: transactiedata
  pl: dane transakcyjne
  pt: dados de transações
  ro: date despre tranzacții, date tranzacționale
  sk: transakčné údaje
  sl: podatki o transakcijah
  sv: transaktionsdata
  see: payment, master data

administrative data:
  bg: административни данни, данни от регистри
  cs: administrativní data, data z registrů
  da: administrative data, registerdata
  de: Verwaltungsdaten, Registerdaten
  el: διοικητικά δεδομένα, δεδομένα μητρώων
  en: administrative data, register data
  es: datos administrativos, datos de registros
  et: haldusandmed, registriandmed
  fi: hallinnolliset tiedot, rekisteritiedot, rekisteriaineisto
  fr: données administratives, données de registres
  ga: sonraí riaracháin
  hr: administrativni podaci, podaci iz registara
  hu: közigazgatási adatok, nyilvántartási adatok
  it: dati amministrativi, dati di registro
  lt: administraciniai duomenys, registrų duomenys
  lv: administratīvie dati, reģistru dati
  mt: data amministrattiva
  nl: administratieve gegevens, registergegevens, registerdata
  pl: dane administracyjne, dane rejestrowe
  pt: dados administrativos, dados de registos
  ro: date administrative, date din registre
  sk: administratívne údaje, údaje z registrov
  sl: administrativni podatki, registrski podatki
  sv: administrativa data, registerdata
  see: base register, public administration, statistics, microdata

open science cloud:
  bg: европейски облак за отворена наука, EOSC
  cs: evropský cloud pro otevřenou vědu, EOSC
  da: europæisk åben videnskabssky, EOSC
  de: Europäische Cloud für offene Wissenschaft, EOSC
  el: ευρωπαϊκό νέφος ανοικτής επιστήμης, EOSC
  en: open science cloud, EOSC
  es: nube europea de la ciencia abierta, EOSC
  et: avatud teaduse pilv, EOSC
  fi: avoimen tieteen pilvi, EOSC
  fr: nuage européen pour la science ouverte, EOSC
  ga: néal na heolaíochta oscailte, EOSC
  hr: europski oblak za otvorenu znanost, EOSC
  hu: európai nyílt tudományosadat-felhő, EOSC
  it: cloud europeo per la scienza aperta, EOSC
  lt: atvirojo mokslo debesija, EOSC
  lv: atvērtās zinātnes mākonis, EOSC
  mt: cloud għax-xjenza miftuħa, EOSC
  nl: openwetenschapscloud, EOSC
  pl: europejska chmura otwartej nauki, EOSC
  pt: nuvem europeia para a ciência aberta, EOSC
  ro: cloud european pentru știința deschisă, EOSC
  sk: európsky cloud pre otvorenú vedu, EOSC
  sl: evropski oblak odprte znanosti, EOSC
  sv: öppna forskningsmolnet, EOSC
  see: research data, research infrastructure, cloud computing, research cloud
  broader: research cloud

research cloud:
  bg: научен облак
  cs: výzkumný cloud
  da: forskningscloud
  de: Forschungscloud
  el: ερευνητικό νέφος
  en: research cloud
  es: nube de investigación
  et: teaduspilv
  fi: tutkimuspilvi
  fr: cloud de recherche
  ga: néal taighde
  hr: istraživački oblak
  hu: kutatói felhő
  it: cloud per la ricerca
  lt: mokslo debesija
  lv: pētniecības mākonis
  mt: cloud tar-riċerka
  nl: onderzoekscloud
  pl: chmura dla nauki
  pt: nuvem de investigação
  ro: cloud pentru cercetare
  sk: výskumný cloud
  sl: raziskovalni oblak
  sv: forskningsmoln
  see: open science cloud, cloud computing
  broader: cloud computing

data journalism:
  bg: журналистика на данни
  cs: datová žurnalistika
  da: datajournalistik
  de: Datenjournalismus
  el: δημοσιογραφία δεδομένων
  en: data journalism
  es: periodismo de datos
  et: andmeajakirjandus
  fi: datajournalismi
  fr: journalisme de données, datajournalisme
  ga: iriseoireacht sonraí
  hr: podatkovno novinarstvo
  hu: adatújságírás
  it: giornalismo dei dati, data journalism
  lt: duomenų žurnalistika
  lv: datu žurnālistika
  mt: ġurnaliżmu tad-data
  nl: datajournalistiek
  pl: dziennikarstwo danych
  pt: jornalismo de dados
  ro: jurnalism de date
  sk: dátová žurnalistika
  sl: podatkovno novinarstvo
  sv: datajournalistik
  see: open data, visualisation, news
  see en: data story, data storytelling
  broader: journalism

video storage:
  bg: съхранение на видео, видеа в облака
  cs: úložiště videí, videa v cloudu
  da: videolagring
  de: Videospeicher, Video-Hosting
  el: αποθήκευση βίντεο, αποθήκευση video
  en: video storage, video hosting, store videos, host videos
  es: almacenamiento de vídeo, alojamiento de vídeos, guardar vídeos
  et: videote salvestus
  fi: videoiden tallennus
  fr: stockage vidéo, hébergement vidéo, héberger des vidéos, hébergeur de vidéos
  ga: stóráil físeán
  hr: pohrana videozapisa, video u oblaku
  hu: videotárolás, videótár
  it: archiviazione video, hosting video
  lt: vaizdo įrašų saugykla
  lv: video krātuve
  mt: ħżin tal-vidjos
  nl: video-opslag, videohosting
  pl: przechowywanie wideo, hosting wideo, filmy w chmurze
  pt: armazenamento de vídeo, guardar vídeos, alojar vídeos
  ro: stocare video, stocare filme
  sk: úložisko videí, videá v cloude
  sl: shranjevanje videoposnetkov, videi v oblaku
  sv: videolagring
  see: object storage, video streaming, video, video archive
  see en: upload videos
  see es: subir vídeos
  see it: caricare video
  see ro: încarc videoclipuri
  broader: data storage

video archive:
  bg: видеоархив
  cs: videoarchiv
  da: videoarkiv
  de: Videoarchiv
  el: αρχείο βιντεοσκοπήσεων
  en: video archive
  es: archivo de vídeos
  et: videoarhiiv
  fi: videoarkisto
  fr: archives vidéo
  ga: cartlann físeán
  hr: videoarhiv
  hu: videóarchívum, videóarchívumok
  it: archivio video
  lt: vaizdo archyvas
  lv: videoarhīvs
  mt: arkivju tal-vidjos
  nl: videoarchief, videoarchieven
  pl: archiwum wideo
  pt: arquivo de vídeo
  ro: arhivă video
  sk: videoarchív
  sl: videoarhiv
  sv: videoarkiv
  see: video storage, archive
  broader: archive
