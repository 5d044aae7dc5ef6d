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
  ga: stóráil sonraí, spás stórála, stóráil, stóras, stórála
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
  see: cloud storage, backup, object storage

cloud storage:
  bg: облачно хранилище, съхранение в облак, облачно съхранение, Dropbox, Google Drive, OneDrive, облачен диск
  cs: cloudové úložiště, online úložiště, Dropbox, Google Drive, OneDrive, cloudový disk
  da: cloudlagring, skylager, online lagring, Dropbox, Google Drive, OneDrive, gemme i skyen
  de: Cloud-Speicher, Cloudspeicher, Online-Speicher, Dropbox, Google Drive, OneDrive, Onlinespeicher
  el: αποθήκευση στο cloud, αποθήκευση στο νέφος, αποθηκευτικό νέφος, Dropbox, Google Drive, cloud storage
  en: cloud storage, online storage, cloud drive, Google Drive, Dropbox, OneDrive, Nextcloud
  es: almacenamiento en la nube, disco en la nube, Google Drive, Dropbox, OneDrive, Nextcloud, guardar en la nube
  et: pilvesalvestus, pilvesalvestusruum, pilveketas, pilvemälu, Dropbox, Google Drive, pilveketta
  fi: pilvitallennus, pilvitallennustila, pilvilevy, Dropbox, Google Drive, OneDrive, tallentaa pilveen
  fr: stockage en ligne, stockage cloud, stockage dans le cloud, Google Drive, Dropbox, ?drive, stockage dématérialisé
  ga: néalstóráil, stóráil néil, Dropbox, Google Drive, néalstórála
  hr: pohrana u oblaku, spremište u oblaku, Dropbox, Google Drive, OneDrive, disk u oblaku
  hu: felhőtárhely, felhőtárolás, felhőalapú tárhely, Dropbox, Google Drive, OneDrive, felhőbe menteni
  it: archiviazione cloud, spazio cloud, cloud storage, Google Drive, Dropbox, OneDrive, Nextcloud
  lt: debesijos saugykla, saugojimas debesyje, debesų saugykla, Dropbox, Google Drive
  lv: mākoņkrātuve, mākoņglabāšana, Dropbox, Google Drive, mākoņa krātuve
  mt: ħżin fil-cloud, cloud storage, Dropbox, Google Drive
  nl: cloudopslag, online opslag, Dropbox, Google Drive, OneDrive, online opslaan, opslag in cloud
  pl: dysk w chmurze, przechowywanie w chmurze, pamięć w chmurze, Dropbox, Google Drive, OneDrive, dysk internetowy
  pt: armazenamento na nuvem, armazenamento em nuvem, Google Drive, Dropbox, OneDrive, Nextcloud
  ro: stocare în cloud, spațiu în cloud, Google Drive, Dropbox, OneDrive, Nextcloud
  sk: cloudové úložisko, online úložisko, Dropbox, Google Drive, OneDrive, cloudový disk
  sl: shramba v oblaku, shranjevanje v oblaku, Dropbox, Google Drive, OneDrive, disk v oblaku
  sv: molnlagring, lagring i molnet, Dropbox, Google Drive, OneDrive, lagra i molnet, spara i molnet
  see: data storage, object storage, file sharing

object storage:
  bg: обектно хранилище, обектно съхранение, S3
  cs: objektové úložiště, S3
  da: objektlager, objektlagring, S3, S3-lager, bucket, object storage
  de: Objektspeicher, Object Storage, S3, S3-Speicher, S3-kompatibel, Bucket
  el: αποθήκευση αντικειμένων, object storage, S3
  en: object storage, object store, S3, S3-compatible storage, S3 bucket, bucket storage, buckets
  es: almacenamiento de objetos, S3, bucket S3, compatible con S3
  et: objektisalvestus, objektihoidla, S3
  fi: objektitallennus, objektitallennustila, S3, object storage, bucket, S3-tallennus, objektitallennuksen
  fr: stockage objet, stockage d'objets, S3, bucket, compatible S3
  ga: stóráil oibiachtaí, S3
  hr: objektna pohrana, pohrana objekata, S3
  hu: objektumtároló, objektumtárolás, S3, object storage, bucket, S3-tárhely
  it: archiviazione a oggetti, object storage, S3, bucket S3, compatibile S3
  lt: objektų saugykla, objektinė saugykla, S3
  lv: objektu krātuve, objektu glabāšana, S3
  mt: ħżin tal-oġġetti, object storage, S3
  nl: objectopslag, object storage, S3, S3-opslag, bucket
  pl: obiektowa pamięć masowa, magazyn obiektów, S3
  pt: armazenamento de objetos, S3, bucket S3, compatível com S3
  ro: stocare de obiecte, stocare obiect, S3, bucket S3, compatibil S3
  sk: objektové úložisko, S3
  sl: objektna shramba, shramba objektov, S3
  sv: objektlagring, objektlager, S3, S3-lagring, bucket, object storage
  see: cloud storage, data storage

block storage:
  bg: блоково хранилище, блоково съхранение, диск за виртуална машина
  cs: blokové úložiště
  da: bloklager, bloklagring
  de: Blockspeicher, Block Storage, Volume-Speicher
  el: αποθήκευση μπλοκ, block storage
  en: block storage, storage volume, virtual disk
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
  see: data storage, virtual machine, object storage

network storage:
  bg: мрежово хранилище, файлов сървър, NAS
  cs: síťové úložiště, souborový server, NAS, SAN
  da: netværkslager, filserver, NAS, SAN, Synology, netværksdrev
  de: Netzwerkspeicher, Dateiserver, Fileserver, NAS, Synology, Netzlaufwerk
  el: δικτυακή αποθήκευση, διακομιστής αρχείων, NAS, SAN, NAS server
  en: network storage, file server, NAS, SAN, Synology, NAS server
  es: almacenamiento en red, servidor de archivos, NAS, SAN, Synology, servidor NAS, disco en red
  et: võrgusalvesti, failiserver, NAS, SAN, võrguketas, võrguketta
  fi: verkkolevy, tiedostopalvelin, NAS, SAN, Synology, tiedostopalvelimen
  fr: stockage en réseau, serveur de fichiers, NAS, SAN, Synology, serveur NAS
  ga: stóráil líonra, freastalaí comhad, NAS
  hr: mrežna pohrana, poslužitelj datoteka, NAS, SAN
  hu: hálózati tároló, fájlszerver, NAS, SAN, Synology, hálózati meghajtó
  it: archiviazione di rete, file server, NAS, SAN, Synology, server NAS, server di file
  lt: tinklinė saugykla, failų serveris, NAS, SAN
  lv: tīkla krātuve, datņu serveris, failu serveris, NAS
  mt: ħżin fin-network, file server, NAS
  nl: netwerkopslag, bestandsserver, fileserver, NAS, Synology, netwerkschijf, netwerkschijven
  pl: dysk sieciowy, serwer plików, NAS, SAN, serwer NAS, storage sieciowy
  pt: armazenamento em rede, servidor de ficheiros, NAS, SAN, Synology, servidor de arquivos
  ro: stocare în rețea, server de fișiere, NAS, SAN, Synology, server NAS, servere de fișiere
  sk: sieťové úložisko, súborový server, NAS, SAN
  sl: omrežna shramba, datotečni strežnik, NAS, SAN
  sv: nätverkslagring, filserver, NAS, SAN, Synology, nätverksdisk
  see: data storage, file sharing

hard disk:
  bg: твърд диск, SSD, дисков масив, диск, HDD, хард диск
  cs: pevný disk, SSD, diskové pole, disk, HDD, harddisk
  da: harddisk, SSD, diskarray, HDD, SSD-disk
  de: Festplatte, SSD, RAID, SSDs, HDD
  el: σκληρός δίσκος, SSD, συστοιχία δίσκων, δίσκος, δίσκος SSD
  en: hard disk, hard drive, SSD, disk array, HDD, ?disk
  es: disco duro, SSD, disco sólido, ?disco, disco SSD
  et: kõvaketas, SSD, kettamassiiv, kõvakettad, ketas, ketta
  fi: kiintolevy, kovalevy, SSD, HDD
  fr: disque dur, SSD, baie de disques, disque SSD, ?disque
  ga: diosca crua, tiomántán crua, SSD, dioscaí crua, diosca
  hr: tvrdi disk, čvrsti disk, SSD, disk, HDD
  hu: merevlemez, SSD, lemeztömb, winchester, HDD, vinyó
  it: disco rigido, hard disk, SSD, ?disco, disco SSD
  lt: standusis diskas, kietasis diskas, SSD, diskas
  lv: cietais disks, SSD, disku masīvs, disks
  mt: hard disk, diska riġida, SSD, hard drive, hard disks
  nl: harde schijf, SSD, RAID, harde schijven, harddisk, HDD, SSD's
  pl: dysk twardy, SSD, macierz dyskowa, dyski, dysk SSD, HDD
  pt: disco rígido, SSD, disco externo, ?disco, disco SSD
  ro: hard disk, unitate SSD, SSD, ?hard, harduri, hard disk-uri
  sk: pevný disk, SSD, diskové pole, disk, HDD
  sl: trdi disk, SSD, diskovno polje, disk, HDD
  sv: hårddisk, SSD, diskarray, HDD, SSD-disk
  see: data storage, computer hardware, removable storage

removable storage:
  bg: USB памет, флашка, външен диск, USB, USB флашка, карта памет, SD карта
  cs: USB disk, flash disk, externí disk, flashka, flešku, USB, paměťová karta
  da: USB-stik, ekstern harddisk, hukommelseskort, USB-nøgle, USB, SD-kort, eksterne harddiske
  de: USB-Stick, externe Festplatte, Datenträger, Speicherkarte, USB, SD-Karte
  el: USB στικ, εξωτερικός δίσκος, κάρτα μνήμης, στικάκι, φλασάκι, USB, κάρτα SD
  en: removable storage, USB stick, external drive, memory card, USB drive, external hard drive, SD card
  es: memoria USB, pendrive, tarjeta de memoria, pen drive, memoria externa, disco duro externo, tarjeta SD
  et: mälupulk, väline kõvaketas, mälukaart, USB, mälupulgad, mälukaardid
  fi: muistitikku, ulkoinen kiintolevy, muistikortti, USB-tikku, USB, ulkoinen kovalevy
  fr: clé USB, disque dur externe, carte mémoire, support amovible, disques externes, carte SD, clef USB
  ga: méaróg USB, tiomántán seachtrach, cárta cuimhne, USB, méaróg chuimhne
  hr: USB stick, vanjski disk, memorijska kartica, USB, pendrive, SD kartica, USB memorija
  hu: pendrive, külső merevlemez, memóriakártya, adathordozó, USB-kulcs, USB, SD-kártya
  it: chiavetta USB, disco esterno, scheda di memoria, chiavetta, pennetta USB, hard disk esterno, scheda SD
  lt: USB atmintinė, išorinis diskas, atminties kortelė, USB, atmintukas, flash atmintinė
  lv: zibatmiņa, ārējais disks, atmiņas karte, USB, fleška, atmiņas karšu
  mt: USB stick, diska esterna, memory card, USB, pen drive
  nl: USB-stick, externe schijf, geheugenkaart, USB, externe harde schijf, SD-kaart
  pl: pendrive, dysk zewnętrzny, karta pamięci, nośnik danych, USB, pamięć USB, karta SD
  pt: pen USB, cartão de memória, suporte amovível, pen drive, cartão SD, disco portátil, pens USB
  ro: stick USB, hard disk extern, card de memorie, ?stick, stickuri USB, memorie USB, card SD
  sk: USB kľúč, externý disk, pamäťová karta, USB, SD karta, pendrive
  sl: USB ključ, zunanji disk, pomnilniška kartica, USB, pendrive, SD kartica
  sv: USB-minne, extern hårddisk, minneskort, USB-sticka, USB, SD-kort
  see: hard disk, data storage

tape storage:
  bg: лентово устройство, магнитна лента, лентова библиотека
  cs: pásková knihovna, magnetická páska, LTO, páskových knihoven, magnetických pásek
  da: båndlager, magnetbånd, LTO
  de: Bandspeicher, Magnetband, Bandbibliothek, LTO
  el: μαγνητική ταινία, βιβλιοθήκη ταινιών, LTO
  en: tape storage, tape library, magnetic tape, LTO
  es: almacenamiento en cinta, cinta magnética, LTO
  et: lintsalvestus, magnetlint, LTO, magnetlindi
  fi: nauhatallennus, magneettinauha, nauhakirjasto, nauhatallennuksen
  fr: stockage sur bande, bande magnétique, LTO
  ga: stóráil téipe, téip mhaighnéadach
  hr: pohrana na vrpci, magnetska vrpca, LTO
  hu: szalagos tároló, mágnesszalag, szalagos könyvtár
  it: archiviazione su nastro, nastro magnetico, LTO
  lt: juostinė saugykla, magnetinė juosta, LTO
  lv: lentes krātuve, magnētiskā lente, LTO
  mt: ħżin fuq tejp, tejp manjetiku
  nl: tape-opslag, magneetband, LTO
  pl: biblioteka taśmowa, taśma magnetyczna, LTO
  pt: armazenamento em fita, fita magnética, LTO
  ro: stocare pe bandă, bandă magnetică, LTO
  sk: pásková knižnica, magnetická páska, LTO, magnetických pások
  sl: tračna knjižnica, magnetni trak, LTO
  sv: bandlagring, magnetband, bandbibliotek
  see: archive storage, backup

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
  pl: pamięć archiwalna, zimne dane, przechowywanie długoterminowe
  pt: armazenamento de arquivo, armazenamento a longo prazo
  ro: stocare de arhivă, stocare pe termen lung
  sk: archívne úložisko, dlhodobé uloženie
  sl: arhivska shramba, dolgoročna hramba podatkov
  sv: arkivlagring, kall lagring, långtidslagring
  see: data archiving, tape storage, data storage

backup:
  bg: резервно копие, архивиране на данни, бекъп, backup, бекъп на данни, архивно копие, резервни копия
  cs: záloha, záloha dat, zálohovat, zálohování, backup
  da: backup, sikkerhedskopi, sikkerhedskopiering, tage backup
  de: Backup, Datensicherung, Sicherungskopie, Backups, sichern, Daten sichern, ?Sicherung
  el: αντίγραφο ασφαλείας, αντίγραφα ασφαλείας, backup, αντίγραφο, εφεδρικά αντίγραφα, μπακάπ
  en: backup, data backup, backup copy, save data
  es: copia de seguridad, copias de seguridad, backup, respaldo, backups, hacer copia
  et: varundus, varukoopia, varundamine, backup, tagavarakoopia, varundamise
  fi: varmuuskopio, varmuuskopiointi, varmistus, backup, varmuuskopioida, varmuuskopioinnin, varmistuksen
  fr: sauvegarde, sauvegarde de données, copie de sécurité, backup
  ga: cúltaca, cóip chúltaca, cúltacaíocht, cúltacaigh, cúltacaí, cúltacaíochta
  hr: sigurnosna kopija, sigurnosno kopiranje, backup, bekap, rezervna kopija, kopiranje podataka
  hu: biztonsági mentés, biztonsági másolat, adatmentés, mentés, menteni, backup
  it: backup, copia di sicurezza, salvataggio dati, back up, copie di backup, salvare dati, backups
  lt: atsarginė kopija, atsarginės kopijos, atsarginis kopijavimas, backup, kopijavimas atsarginis
  lv: rezerves kopija, rezerves kopēšana, datu dublēšana, backup, bekaps
  mt: backup, kopja ta' riżerva, backups
  nl: back-up, backup, reservekopie, back-uppen, back-ups, reservekopieën, veiligheidskopie
  pl: kopia zapasowa, kopie zapasowe, backup, kopie bezpieczeństwa, bekap, backupować
  pt: cópia de segurança, cópias de segurança, backup, backups, fazer backup, cópia de dados
  ro: copie de rezervă, copii de siguranță, backup, back-up, salvare date, backup date
  sk: záloha, záloha dát, zálohovať, backup, zálohovanie
  sl: varnostna kopija, varnostno kopiranje, rezervna kopija, backup, narediti kopijo
  sv: säkerhetskopia, säkerhetskopiering, backup, säkerhetskopiera, backa upp
  see: cloud backup, data recovery, disaster recovery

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
  see: backup, cloud storage

data recovery:
  bg: възстановяване на данни, възстановяване от архив, възстановя файлове, изтрити файлове, изгубени данни, спасяване на данни
  cs: obnova dat, záchrana dat, obnovit data, smazané soubory, obnova souborů, ztracená data
  da: datagendannelse, gendannelse af data, redde data, gendanne filer, slettede filer, gendanne data
  de: Datenrettung, Datenwiederherstellung, Wiederherstellung, Daten wiederherstellen, gelöschte Dateien, Daten retten
  el: ανάκτηση δεδομένων, επαναφορά δεδομένων, ανάκτηση αρχείων, επαναφορά αρχείων, χαμένα αρχεία
  en: data recovery, data restore, restore, recover data, deleted files, recover files, lost files
  es: recuperación de datos, restauración de datos, recuperar datos, recuperar archivos, archivos borrados, restaurar datos
  et: andmete taaste, andmetaaste, andmete taastamine, failide taastamine, kustutatud failid, kõvaketta taastamine
  fi: tietojen palautus, tietojen pelastus, datan palautus, palauttaa tiedostot, poistetut tiedostot, tietojen pelastaminen
  fr: récupération de données, restauration de données, fichiers perdus, récupération de fichiers, restaurer
  ga: athshlánú sonraí, aisghabháil chaillte sonraí, comhaid chaillte
  hr: oporavak podataka, spašavanje podataka, povrat podataka, vratiti podatke, izbrisane datoteke, izgubljeni podaci, povrat datoteka
  hu: adat-helyreállítás, adatvisszaállítás, elveszett adatok visszaállítása, adatmentés merevlemezről, törölt fájlok visszaállítása, adatvisszanyerés, visszaállítani
  it: recupero dati, ripristino dati, recuperare file, file cancellati, file persi
  lt: duomenų atkūrimas, duomenų atgavimas, failų atkūrimas, ištrintų failų atkūrimas, disko atkūrimas
  lv: datu atgūšana, datu atjaunošana, failu atjaunošana, izdzēstu failu atjaunošana, cietā diska atjaunošana
  mt: irkupru tad-data, restawr tad-data, fajls mitlufa, data recovery
  nl: gegevensherstel, datarecovery, dataherstel, bestanden terughalen, data herstellen, verwijderde bestanden
  pl: odzyskiwanie danych, przywracanie danych, odzyskać dane, odzyskać pliki, usunięte pliki, odzyskiwanie plików
  pt: recuperação de dados, restauro de dados, recuperar dados, recuperar ficheiros, ficheiros apagados, recuperar fotos
  ro: recuperare de date, restaurarea datelor, recuperez fișiere, fișiere șterse, recuperare poze
  sk: obnova dát, záchrana dát, obnoviť dáta, zmazané súbory, obnova súborov, stratené dáta
  sl: obnovitev podatkov, reševanje podatkov, obnova podatkov, obnoviti datoteke, izbrisane datoteke, izgubljeni podatki
  sv: dataräddning, dataåterställning, återställning av data, rädda filer, återskapa filer, raderade filer, återställa data
  see: backup, disaster recovery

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
  see: backup, availability, data recovery

storage snapshot:
  bg: моментна снимка на диск, моментно копие
  cs: snapshot, snímek disku
  da: snapshot, øjebliksbillede
  de: Snapshot, Speicherabbild, Momentaufnahme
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
  de: Archivierung, Datenarchivierung, elektronisches Archiv, revisionssichere Archivierung, archivieren, Archivsystem
  el: αρχειοθέτηση δεδομένων, ηλεκτρονικό αρχείο, αρχειοθέτηση, αρχειοθετώ
  en: data archiving, archiving, electronic archive, archive data, archive documents
  es: archivado de datos, archivo electrónico, archivar documentos, archivado digital, archivar, archivado
  et: andmete arhiveerimine, digitaalarhiiv, arhiveerimine, arhiveerima, arhiveerimise
  fi: tietojen arkistointi, sähköinen arkisto, arkistointi, arkistoida, arkistointijärjestelmä, arkistoinnin
  fr: archivage de données, archivage électronique, archivage, archivage numérique, archivage légal, archiver
  ga: cartlannú sonraí, cartlannú, cartlann leictreonach, cartlannaithe
  hr: arhiviranje podataka, elektronički arhiv, arhiviranje, arhivirati
  hu: adatarchiválás, elektronikus archívum, archiválás, archiválni, archiváló rendszer
  it: archiviazione sostitutiva, archivio elettronico, conservazione sostitutiva, archiviazione documenti, archiviazione digitale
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
  see: digital preservation, records management, archive storage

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
  see: data archiving, archive, document digitisation

document digitisation:
  bg: сканиране на документи, дигитализация на документи, скенер, сканирам, сканиране
  cs: skenování dokumentů, digitalizace dokumentů, skener, skenovat, skenování, scanner, naskenovat
  da: scanning af dokumenter, digitalisering af dokumenter, scanner, skanne, indscanning, scanne dokumenter
  de: Dokumentendigitalisierung, Scandienstleistung, Scannen, einscannen, Scans, Akten scannen
  el: σάρωση εγγράφων, σαρωτής, σκάνερ, scanner, σκανάρισμα, ψηφιοποίηση αρχείου
  en: document digitisation, document scanning, scanner, scan documents, digitise documents, paperless, ?scan
  es: escaneado de documentos, escáner, digitalizar documentos, escáneres
  et: dokumentide digiteerimine, skannimine, skanner, skaneerimine, digiteerimine, skannimise, skaneerimise
  fi: asiakirjojen digitointi, skannaus, skanneri, skannata, digitoida, digitointipalvelu, asiakirjojen skannaus
  fr: dématérialisation, scanner de documents, scanner, scan, numériser
  ga: scanadh doiciméad, digitiú doiciméad, scanóir, scanóirí, scanadh, scanóra
  hr: skeniranje dokumenata, skener, skenirati, skeniranje, digitalizacija arhive
  hu: iratok digitalizálása, szkennelés, dokumentumszkennelés, szkennelni, szkenner, beszkennelés
  it: scansione documenti, dematerializzazione, scansionare, scanner
  lt: dokumentų skenavimas, skeneris, skenavimas, skeneriai, dokumentų skaitmenizavimas
  lv: dokumentu skenēšana, skeneris, skenēšana, skenēt, dokumentu digitalizēšana
  mt: diġitalizzazzjoni tad-dokumenti, skennjar tad-dokumenti, scanner, scanning, skennjar
  nl: documenten scannen, digitalisering van documenten, scanner, scannen, inscannen, digitaliseren van archieven, archief digitaliseren
  pl: skanowanie dokumentów, skaner, skanować, skanowanie, digitalizować
  pt: desmaterialização, scanner, digitalizar documentos, scan, digitalizar, scanners, escanear
  ro: digitizarea documentelor, scanare documente, scaner, scanare, scanner, digitizare, scanare acte
  sk: digitalizácia dokumentov, skenovanie dokumentov, skener, skenovať, scanner, naskenovať
  sl: skeniranje dokumentov, optični bralnik, skener, skenirati, skeniranje, digitalizacija arhiva
  sv: dokumentdigitalisering, skanning av dokument, skanner, scanna, skanna dokument, digitalisera arkiv
  see: document management, text recognition

document management:
  bg: управление на документи, документооборот, DMS, система за документооборот, управление на документооборот
  cs: správa dokumentů, systém pro správu dokumentů, DMS, oběh dokumentů
  da: dokumenthåndtering, dokumentstyring, DMS, ESDH, dokumenthåndteringssystem, SharePoint, styre dokumenter
  de: Dokumentenmanagement, Dokumentenverwaltung, DMS, Dokumente verwalten, ECM, DMS-Software, Dokumentenablage
  el: διαχείριση εγγράφων, ηλεκτρονική διακίνηση εγγράφων, DMS, ηλεκτρονική διαχείριση εγγράφων
  en: document management, document management system, DMS, SharePoint, document filing, manage documents, document system
  es: gestión documental, gestor documental, DMS, gestión de documentos, SharePoint, software documental
  et: dokumendihaldus, dokumendihaldussüsteem, DHS, dokumendihaldustarkvara
  fi: asiakirjahallinta, dokumentinhallinta, asiakirjahallintajärjestelmä, dokumenttien hallinta, SharePoint, DMS
  fr: gestion documentaire, gestion électronique de documents, GED, logiciel GED, gestion des documents, SharePoint
  ga: bainistíocht doiciméad, córas bainistíochta doiciméad, DMS
  hr: upravljanje dokumentima, sustav za upravljanje dokumentima, DMS, digitalno uredsko, protok dokumenata
  hu: dokumentumkezelés, dokumentumkezelő rendszer, DMS, dokumentumkezelő, SharePoint, dokumentumok kezelése
  it: gestione documentale, sistema documentale, DMS, gestione documenti, SharePoint, archiviazione documentale, gestionale documentale
  lt: dokumentų valdymas, dokumentų valdymo sistema, DVS, dokumentų valdymo programa
  lv: dokumentu pārvaldība, dokumentu vadības sistēma, DVS, dokumentu aprite, lietvedības sistēma, dokumentu aprišu
  mt: ġestjoni tad-dokumenti, DMS
  nl: documentbeheer, documentmanagement, DMS, documenten beheren, SharePoint, documentbeheersysteem
  pl: zarządzanie dokumentami, elektroniczny obieg dokumentów, EZD, DMS, dokumenty w firmie, system EOD
  pt: gestão documental, gestão de documentos, DMS, gestor documental, SharePoint, gestão de documentação
  ro: managementul documentelor, gestionarea documentelor, DMS, SharePoint, program de documente
  sk: správa dokumentov, systém na správu dokumentov, DMS, obeh dokumentov
  sl: upravljanje dokumentov, dokumentni sistem, DMS, dokumenti v podjetju
  sv: dokumenthantering, dokumenthanteringssystem, DMS, hantera dokument, SharePoint, dokumentsystem
  see: records management, workflow, document digitisation

records management:
  bg: деловодство, електронно досие, деловодна система
  cs: spisová služba, elektronický spis, spisových služeb
  da: journalisering, journalsystem, elektronisk sag, ESDH-system, journalisere, sagsbehandling, ?sager
  de: Schriftgutverwaltung, E-Akte, elektronische Akte, Aktenverwaltung
  el: διαχείριση αρχείων, ηλεκτρονικός φάκελος, πρωτόκολλο εγγράφων, ηλεκτρονικό πρωτόκολλο
  en: records management, electronic file, case file
  es: gestión de expedientes, expediente electrónico
  et: asjaajamine, elektrooniline toimik, dokumendiregister, asjaajamiskord, asjaajamise, asjaajamiskorra
  fi: asianhallinta, sähköinen asianhallinta, diaari, asiankäsittely, kirjaamo
  fr: gestion des archives courantes, records management, dossier électronique
  ga: bainistíocht taifead, comhad leictreonach
  hr: uredsko poslovanje, elektronički spis, upravljanje spisima
  hu: iratkezelés, elektronikus irat, iktatás, akták, iktatni, iktatórendszer
  it: protocollo informatico, fascicolo elettronico, gestione degli archivi
  lt: raštvedyba, elektroninė byla, dokumentų registras
  lv: lietvedība, elektroniskā lieta, dokumentu reģistrs
  mt: ġestjoni tar-rekords, fajl elettroniku
  nl: archiefbeheer, zaaksysteem, recordsmanagement, dossierbeheer, zaakgericht werken
  pl: zarządzanie dokumentacją, akta elektroniczne, kancelaria elektroniczna
  pt: gestão de registos, processo eletrónico, gestão de arquivos
  ro: registratură electronică, dosar electronic, gestionarea înregistrărilor
  sk: registratúra, správa registratúry, elektronický spis
  sl: upravljanje dokumentarnega gradiva, elektronski spis, pisarniško poslovanje
  sv: ärendehantering, diarieföring, diarium, e-akt, akter, diarieför
  see: document management, data archiving

file sharing:
  bg: споделяне на файлове, обмен на файлове, споделям файлове, споделяне
  cs: sdílení souborů, sdílený disk, sdílet soubory, sdílet
  da: fildeling, deling af filer, dele filer, Nextcloud, dele dokumenter
  de: Dateifreigabe, Dateiaustausch, Filesharing, Nextcloud, Dateien teilen, Dateien austauschen, Dateien gemeinsam nutzen
  el: κοινή χρήση αρχείων, διαμοιρασμός αρχείων, μοιράζομαι αρχεία, αποστολή αρχείων
  en: file sharing, shared drive, file exchange, share files, share documents, shared folder
  es: compartir archivos, uso compartido de archivos, intercambio de archivos, compartir ficheros, compartir documentos, archivos compartidos
  et: failijagamine, failide jagamine, failivahetus, faile jagama, failijagamise
  fi: tiedostojen jakaminen, tiedostonjako, jakaa tiedostoja, Nextcloud, jakaa dokumentteja, tiedostonjaon
  fr: partage de fichiers, échange de fichiers, partage de documents, fichiers partagés
  ga: comhroinnt comhad, malartú comhad
  hr: dijeljenje datoteka, razmjena datoteka, dijeliti datoteke, dijeliti
  hu: fájlmegosztás, fájlcsere, fájlokat megosztani, Nextcloud, dokumentummegosztás, fájlcserék
  it: condivisione file, condivisione di file, scambio di file, condividere file, file condivisi, condividere documenti
  lt: failų dalijimasis, keitimasis failais, bendrinami failai, dalintis failais, failų bendrinimas
  lv: failu koplietošana, datņu koplietošana, failu apmaiņa, dalīties ar failiem
  mt: kondiviżjoni tal-fajls, qsim tal-fajls
  nl: bestanden delen, bestandsdeling, bestandsuitwisseling, Nextcloud, bestanden uitwisselen, filesharing
  pl: udostępnianie plików, wymiana plików, udostępnić plik, dzielić się plikami
  pt: partilha de ficheiros, troca de ficheiros, partilhar documentos, compartilhar arquivos
  ro: partajare de fișiere, partajarea fișierelor, schimb de fișiere, partajare documente, fișiere partajate
  sk: zdieľanie súborov, výmena súborov, zdieľať súbory, zdieľať
  sl: deljenje datotek, izmenjava datotek, souporaba datotek, deliti datoteke, deliti
  sv: fildelning, dela filer, Nextcloud, dela dokument, dela filer säkert
  see: cloud storage, file transfer, collaboration software

file transfer:
  bg: прехвърляне на файлове, изпращане на големи файлове, FTP, изпращане на файл, изпратя голям файл, WeTransfer, SFTP
  cs: přenos souborů, posílání velkých souborů, FTP, poslat velký soubor, Úschovna, poslat soubor, SFTP
  da: filoverførsel, sende store filer, FTP, WeTransfer, SFTP, sende filer, overføre filer
  de: Dateiübertragung, Dateitransfer, große Dateien versenden, FTP, WeTransfer, SFTP, Dateien senden
  el: μεταφορά αρχείων, αποστολή μεγάλων αρχείων, FTP, WeTransfer, SFTP
  en: file transfer, managed file transfer, large file transfer, FTP, WeTransfer, send large files, send files
  es: transferencia de archivos, envío de archivos grandes, FTP, WeTransfer, enviar archivos, SFTP, archivos grandes
  et: failiedastus, suurte failide saatmine, FTP, WeTransfer, SFTP
  fi: tiedostonsiirto, suurten tiedostojen lähetys, FTP, WeTransfer, SFTP, lähettää tiedostoja, tiedostojen siirto
  fr: transfert de fichiers, envoi de gros fichiers, FTP, WeTransfer, envoyer un fichier, SFTP, gros fichiers
  ga: aistriú comhad, FTP
  hr: prijenos datoteka, slanje velikih datoteka, FTP, poslati datoteku, poslati veliku datoteku, WeTransfer, SFTP
  hu: fájlátvitel, fájlküldés, nagy fájlok küldése, FTP, WeTransfer, SFTP, fájlt küldeni
  it: trasferimento file, invio file di grandi dimensioni, FTP, WeTransfer, inviare file, SFTP, file pesanti
  lt: failų perdavimas, didelių failų siuntimas, FTP, WeTransfer, SFTP, siųsti didelius failus
  lv: failu pārsūtīšana, datņu pārsūtīšana, FTP, WeTransfer, SFTP, lielu failu sūtīšana
  mt: trasferiment tal-fajls, FTP
  nl: bestandsoverdracht, grote bestanden versturen, FTP, WeTransfer, bestanden versturen, SFTP, bestanden verzenden
  pl: przesyłanie plików, transfer plików, FTP, wysyłanie dużych plików, wysłać plik, SFTP, WeTransfer
  pt: transferência de ficheiros, envio de ficheiros grandes, FTP, WeTransfer, enviar ficheiros, SFTP, ficheiros grandes
  ro: transfer de fișiere, trimitere fișiere mari, FTP, WeTransfer, trimit fișiere, SFTP, fișiere mari
  sk: prenos súborov, posielanie veľkých súborov, FTP, poslať veľký súbor, poslať súbor, SFTP
  sl: prenos datotek, pošiljanje velikih datotek, FTP, poslati datoteko, poslati veliko datoteko, WeTransfer, SFTP
  sv: filöverföring, skicka stora filer, FTP, WeTransfer, SFTP, skicka filer, överföra filer
  see: file sharing, data transfer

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
  see: file sharing, data replication

computer file:
  bg: файл, файлова система, папка, ?директория
  cs: soubor, souborový systém, složka, složek
  da: filsystem, computerfil, ?mappe, fil
  de: Datei, Dateisystem, Ordner, Ordnerstruktur
  el: αρχείο υπολογιστή, σύστημα αρχείων, φάκελος αρχείων, φάκελος, αρχείο
  en: computer file, file system, folder, files
  es: archivo informático, fichero, sistema de archivos, carpeta, ?archivos
  et: fail, failisüsteem, kaust, failid, kaustad
  fi: tiedosto, tiedostojärjestelmä, kansio
  fr: fichier, système de fichiers, dossier informatique
  ga: comhad ríomhaire, córas comhad, fillteán, comhaid, fillteáin, comhad
  hr: datoteka, datotečni sustav, ?mapa, fajl, datoteci
  hu: fájl, fájlrendszer, ?állomány, ?mappa
  it: file, file system, ?cartella, files, file computer, ?cartelle
  lt: failas, failų sistema, aplankas
  lv: fails, datne, failu sistēma, mape, mapju
  mt: fajl tal-kompjuter, sistema tal-fajls, fajl, fajls, folder
  nl: bestand, bestandssysteem, computerbestand, mappen, ?map
  pl: plik, system plików, folder, katalog plików, dokument na dysku
  pt: ficheiro, sistema de ficheiros, pasta de ficheiros, arquivo de computador, ?pastas, ficheiro informático
  ro: fișier, sistem de fișiere, folder, foldere, dosar pe calculator
  sk: súbor, súborový systém, priečinok, priečinky
  sl: datoteka, datotečni sistem, ?mapa
  sv: filsystem, datafil, datorfil, ?fil, mapp
  see: file sharing, data storage

database:
  bg: база данни, бази данни, СУБД, бази, database, база от данни
  cs: databáze, databázový systém, DB, databázový
  da: database, databaser, databasesystem
  de: Datenbank, Datenbanken, Datenbanksystem, DB
  el: βάση δεδομένων, βάσεις δεδομένων, database, βάσεις
  en: database, databases, DBMS, DB, data base
  es: base de datos, bases de datos, BBDD, BD
  et: andmebaas, andmebaasisüsteem, andmebaasid, database
  fi: tietokanta, tietokantajärjestelmä
  fr: base de données, bases de données, SGBD, BDD, BD
  ga: bunachar sonraí, bunachair sonraí, bunachar, bunachair, database
  hr: baza podataka, baze podataka, baza, database
  hu: adatbázis, adatbázis-kezelő, DB
  it: database, base di dati, banca dati, DB
  lt: duomenų bazė, duomenų bazės, DBVS, duombazė, database
  lv: datubāze, datu bāze, database
  mt: bażi tad-data, database, databases
  nl: database, databank, gegevensbank, databases
  pl: baza danych, bazy danych, baza, database
  pt: base de dados, bases de dados, banco de dados, BD
  ro: bază de date, baze de date, ?DB
  sk: databáza, databázový systém, DB, databázový
  sl: podatkovna baza, baza podatkov, podatkovna zbirka, baza, database
  sv: databas, databaser, databashanterare
  see: relational database, managed database, data warehouse

relational database:
  bg: релационна база данни, SQL, PostgreSQL, MySQL, Oracle, MariaDB, SQL база
  cs: relační databáze, SQL, PostgreSQL, MySQL, Oracle, MariaDB, SQL databáze
  da: relationsdatabase, SQL, PostgreSQL, MySQL
  de: relationale Datenbank, SQL, PostgreSQL, MySQL
  el: σχεσιακή βάση δεδομένων, SQL, PostgreSQL, MySQL
  en: relational database, SQL, PostgreSQL, MySQL, MariaDB, ?Oracle, SQL Server
  es: base de datos relacional, SQL, PostgreSQL, MySQL, MariaDB, Oracle, SQL Server
  et: relatsiooniline andmebaas, SQL, PostgreSQL, MySQL
  fi: relaatiotietokanta, SQL, PostgreSQL, MySQL
  fr: base de données relationnelle, SQL, PostgreSQL, MySQL, MariaDB, Oracle, SQL Server
  ga: bunachar sonraí coibhneasta, SQL, PostgreSQL, MySQL
  hr: relacijska baza podataka, SQL, PostgreSQL, MySQL, Oracle, MariaDB, SQL baza
  hu: relációs adatbázis, SQL, PostgreSQL, MySQL
  it: database relazionale, SQL, PostgreSQL, MySQL, MariaDB, Oracle, SQL Server
  lt: reliacinė duomenų bazė, SQL, PostgreSQL, MySQL
  lv: relāciju datubāze, SQL, PostgreSQL, MySQL
  mt: bażi tad-data relazzjonali, SQL, PostgreSQL, MySQL
  nl: relationele database, SQL, PostgreSQL, MySQL
  pl: relacyjna baza danych, SQL, PostgreSQL, MySQL, Oracle, bazy SQL, MariaDB
  pt: base de dados relacional, SQL, PostgreSQL, MySQL, MariaDB, Oracle, SQL Server
  ro: bază de date relațională, SQL, PostgreSQL, MySQL, MariaDB, Oracle, SQL Server
  sk: relačná databáza, SQL, PostgreSQL, MySQL, Oracle, MariaDB, SQL databáza
  sl: relacijska podatkovna baza, SQL, PostgreSQL, MySQL, Oracle, MariaDB, baza SQL
  sv: relationsdatabas, SQL, PostgreSQL, MySQL
  see: database, managed database

NoSQL database:
  bg: NoSQL, документна база данни, MongoDB
  cs: NoSQL, dokumentová databáze, MongoDB
  da: NoSQL, dokumentdatabase, MongoDB
  de: NoSQL, Dokumentendatenbank, MongoDB
  el: NoSQL, βάση δεδομένων εγγράφων, MongoDB
  en: NoSQL, document database, key-value store, MongoDB
  es: NoSQL, base de datos documental, MongoDB
  et: NoSQL, dokumendipõhine andmebaas, MongoDB
  fi: NoSQL, dokumenttitietokanta, MongoDB
  fr: NoSQL, base de données documentaire, MongoDB
  ga: NoSQL, bunachar doiciméad, MongoDB
  hr: NoSQL, dokumentna baza podataka, MongoDB
  hu: NoSQL, dokumentumalapú adatbázis, MongoDB
  it: NoSQL, database documentale, MongoDB
  lt: NoSQL, dokumentinė duomenų bazė, MongoDB
  lv: NoSQL, dokumentu datubāze, MongoDB
  mt: NoSQL, bażi tad-data tad-dokumenti, MongoDB
  nl: NoSQL, documentdatabase, MongoDB
  pl: NoSQL, dokumentowa baza danych, MongoDB
  pt: NoSQL, base de dados de documentos, MongoDB
  ro: NoSQL, bază de date documentară, MongoDB
  sk: NoSQL, dokumentová databáza, MongoDB
  sl: NoSQL, dokumentna podatkovna baza, MongoDB
  sv: NoSQL, dokumentdatabas, MongoDB
  see: database, graph database

graph database:
  bg: графова база данни, SPARQL
  cs: grafová databáze, SPARQL
  da: grafdatabase, SPARQL
  de: Graphdatenbank, Triplestore, SPARQL
  el: βάση δεδομένων γράφων, SPARQL
  en: graph database, triple store, SPARQL
  es: base de datos de grafos, SPARQL
  et: graafandmebaas, SPARQL, graafandmebaasi
  fi: graafitietokanta, verkkotietokanta, SPARQL
  fr: base de données orientée graphe, base de graphes, SPARQL
  ga: bunachar sonraí graif, SPARQL
  hr: grafovska baza podataka, SPARQL
  hu: gráfadatbázis, SPARQL
  it: database a grafo, SPARQL
  lt: grafų duomenų bazė, SPARQL
  lv: grafu datubāze, SPARQL
  mt: bażi tad-data tal-graffi, SPARQL
  nl: graafdatabase, SPARQL
  pl: grafowa baza danych, SPARQL
  pt: base de dados de grafos, SPARQL
  ro: bază de date de tip graf, SPARQL
  sk: grafová databáza, SPARQL
  sl: grafna podatkovna baza, SPARQL
  sv: grafdatabas, SPARQL
  see: database, knowledge graph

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
  see: database, platform as a service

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
  cs: databázový dotaz, dotazovací jazyk
  da: databaseforespørgsel, forespørgselssprog
  de: Datenbankabfrage, Abfrage, Abfragesprache
  el: ερώτημα βάσης δεδομένων, γλώσσα ερωτημάτων
  en: database query, query, query language
  es: consulta de datos, consulta de base de datos, lenguaje de consulta
  et: andmebaasipäring, päring, päringukeel, päringukeeled
  fi: tietokantakysely, kyselykieli
  fr: requête de base de données, requête de données, langage de requête
  ga: ceist bhunachair, teanga iarratais
  hr: upit u bazu podataka, upitni jezik
  hu: adatbázis-lekérdezés, lekérdezés, lekérdezőnyelv
  it: interrogazione database, query, linguaggio di interrogazione
  lt: duomenų bazės užklausa, užklausų kalba
  lv: datubāzes vaicājums, vaicājumu valoda
  mt: mistoqsija tal-bażi tad-data, query
  nl: databasequery, zoekopdracht in database, querytaal
  pl: zapytanie do bazy danych, język zapytań
  pt: consulta à base de dados, linguagem de consulta
  ro: interogare bază de date, limbaj de interogare
  sk: databázový dopyt, dopytovací jazyk
  sl: poizvedba v podatkovni bazi, poizvedovalni jezik
  sv: databasfråga, databassökning, frågespråk
  see: database, relational database

vector database:
  bg: векторна база данни, векторно търсене
  cs: vektorová databáze, vektorové vyhledávání
  da: vektordatabase, vektorsøgning
  de: Vektordatenbank
  el: διανυσματική βάση δεδομένων, διανυσματική αναζήτηση
  en: vector database, vector store
  es: base de datos vectorial
  et: vektorandmebaas, vektorotsing, vektorandmebaasi
  fi: vektoritietokanta, vektorihaku, vektorihaun
  fr: base de données vectorielle
  ga: bunachar sonraí veicteoirí, cuardach veicteora
  hr: vektorska baza podataka, vektorsko pretraživanje
  hu: vektoradatbázis, vektoros keresés
  it: database vettoriale
  lt: vektorinė duomenų bazė, vektorinė paieška
  lv: vektoru datubāze, vektoru meklēšana
  mt: bażi tad-data vettorjali
  nl: vectordatabase, vectorzoeken
  pl: wektorowa baza danych, wyszukiwanie wektorowe
  pt: base de dados vetorial, pesquisa vetorial
  ro: bază de date vectorială, căutare vectorială
  sk: vektorová databáza, vektorové vyhľadávanie
  sl: vektorska podatkovna baza, vektorsko iskanje
  sv: vektordatabas, vektorsökning
  see: database, semantic search

time series database:
  bg: база данни за времеви редове, InfluxDB
  cs: databáze časových řad, InfluxDB
  da: tidsseriedatabase, InfluxDB
  de: Zeitreihendatenbank, InfluxDB
  el: βάση δεδομένων χρονοσειρών, InfluxDB
  en: time series database, InfluxDB, TSDB
  es: base de datos de series temporales, InfluxDB
  et: aegridade andmebaas, InfluxDB, aegridade andmebaasi
  fi: aikasarjatietokanta, InfluxDB
  fr: base de données de séries temporelles, InfluxDB
  ga: bunachar sonraí amshraithe, InfluxDB
  hr: baza vremenskih nizova, InfluxDB
  hu: idősor-adatbázis, InfluxDB
  it: database di serie temporali, InfluxDB
  lt: laiko eilučių duomenų bazė, InfluxDB
  lv: laikrindu datubāze, InfluxDB
  mt: bażi tad-data tas-serje temporali, InfluxDB
  nl: tijdreeksdatabase, InfluxDB
  pl: baza danych szeregów czasowych, InfluxDB
  pt: base de dados de séries temporais, InfluxDB
  ro: bază de date pentru serii temporale, InfluxDB
  sk: databáza časových radov, InfluxDB
  sl: podatkovna baza časovnih vrst, InfluxDB
  sv: tidsseriedatabas, InfluxDB
  see: database, time series

data warehouse:
  bg: склад за данни, хранилище за анализи, DWH, data warehouse
  cs: datový sklad, datové sklady, DWH, data warehouse
  da: data warehouse, datavarehus
  de: Data Warehouse, Datenlager, DWH
  el: αποθήκη δεδομένων, data warehouse
  en: data warehouse, data mart, DWH
  es: almacén de datos, data warehouse, DWH, datawarehouse
  et: andmeladu, andmeait, andmelao, andmeaidi
  fi: tietovarasto, tietovarastointi, tietovarastoinnin
  fr: entrepôt de données, data warehouse, datawarehouse, DWH
  ga: stóras sonraí, trádstóras sonraí
  hr: skladište podataka, data warehouse, DWH
  hu: adattárház, adatpiac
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
  see: data lake, business intelligence, database

data lake:
  bg: езеро от данни, data lake
  cs: datové jezero, data lake
  da: datasø, data lake
  de: Data Lake, Datensee, Lakehouse
  el: λίμνη δεδομένων, data lake
  en: data lake, lakehouse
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
  see: data warehouse, big data, object storage

dataset:
  general: true
  bg: набор от данни, набори от данни, масив от данни, dataset, датасет
  cs: datová sada, datové sady, soubor dat, dataset
  da: datasæt, ?data, dataset, datasamling
  de: Datensatz, Datensätze, Datenbestand, Dataset, ?Daten
  el: σύνολο δεδομένων, σύνολα δεδομένων, dataset, στοιχεία, σετ δεδομένων
  en: dataset, data set, datasets
  es: conjunto de datos, conjuntos de datos, dataset, datasets, juego de datos, ?datos
  et: andmestik, andmekogum, andmestikud, andmekogud, dataset, andmed, dataseti
  fi: tietoaineisto, datajoukko, aineisto, ?data, dataset, datasetti
  fr: jeu de données, jeux de données, ensemble de données, dataset, ?données à télécharger
  ga: tacar sonraí, tacair sonraí, tacair, dataset
  hr: skup podataka, skupovi podataka, dataset, set podataka
  hu: adatkészlet, adathalmaz, adatállomány, ?adat, ?adatok, adatsor, adatkészletek
  it: dataset, insieme di dati, set di dati, datasets
  lt: duomenų rinkinys, duomenų rinkiniai, dataset, duomenys
  lv: datu kopa, datu kopas, dati, dataset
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
  bg: портал за данни, портал за отворени данни, data.egov.bg
  cs: datový portál, portál otevřených dat, data.gov.cz
  da: dataportal, portal for åbne data
  de: Datenportal, Open-Data-Portal, GovData
  el: πύλη δεδομένων, πύλη ανοικτών δεδομένων
  en: data portal, open data portal, data hub
  es: portal de datos, portal de datos abiertos
  et: andmeportaal, avaandmete portaal, andmevärav, avaandmete portaalid, andmeportaali
  fi: dataportaali, avoimen datan portaali, avoindata.fi
  fr: portail de données, portail open data, portail opendata
  ga: tairseach sonraí, tairseach sonraí oscailte
  hr: portal podataka, portal otvorenih podataka, data.gov.hr
  hu: adatportál, nyílt adatok portálja
  it: portale dati, portale open data
  lt: duomenų portalas, atvirų duomenų portalas
  lv: datu portāls, atvērto datu portāls
  mt: portal tad-data, portal tad-data miftuħa
  nl: dataportaal, opendataportaal, data.overheid.nl
  pl: portal danych, portal otwartych danych, dane.gov.pl
  pt: portal de dados, portal de dados abertos
  ro: portal de date, portal de date deschise, portaluri de date, data.gov
  sk: dátový portál, portál otvorených dát, data.gov.sk
  sl: podatkovni portal, portal odprtih podatkov, OPSI
  sv: dataportal, portal för öppna data
  see: open data, data catalogue, data platform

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
  bg: платформа за данни, градска платформа за данни
  cs: datová platforma, městská datová platforma
  da: dataplatform, datahub
  de: Datenplattform, urbane Datenplattform
  el: πλατφόρμα δεδομένων
  en: data platform, urban data platform
  es: plataforma de datos
  et: andmeplatvorm
  fi: data-alusta, tietoalusta
  fr: plateforme de données, plateforme de données urbaines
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
  see: data portal, data lake, smart city

data management:
  bg: управление на данни, data management, боравене с данни
  cs: data management, hospodaření s daty
  da: datahåndtering
  de: Datenverwaltung, Daten verwalten
  el: διαχείριση δεδομένων, data management, διαχειρίζομαι δεδομένα
  en: information management, manage data, data administration
  es: gestión de la información, data management, administración de datos
  et: andmete haldamine, andmete haldamise
  fi: datanhallinta
  fr: gestion de données, gérer des données, data management
  ga: bainistíocht sonraí
  hr: upravljanje podacima, data management
  hu: adatmenedzsment
  it: gestione dati, data management, gestire dati
  lt: duomenų valdymas
  lv: datu vadība
  mt: ġestjoni tad-data
  nl: gegevensbeheer, databeheer, datamanagement
  pl: zarządzanie danymi, data management
  pt: gestão de dados, gerenciamento de dados, gerir dados, data management
  ro: gestionarea datelor, managementul datelor, gestiunea datelor, data management
  sk: riadenie dát, data management, manažment dát, manažment údajov
  sl: ravnanje s podatki, data management
  sv: informationshantering
  see: data governance, data quality, data lifecycle

data strategy:
  bg: стратегия за данните, политика за данните
  cs: datová strategie, strategie pro data
  da: datastrategi
  de: Datenpolitik
  el: στρατηγική δεδομένων, πολιτική δεδομένων
  en: data policy
  es: estrategia de datos, política de datos
  et: andmestrateegia, andmepoliitika
  fi: datastrategia, tietostrategia
  fr: stratégie de données, politique de la donnée
  ga: straitéis sonraí, beartas sonraí
  hr: podatkovna strategija, strategija za podatke
  hu: adatstratégia, adatpolitika, adatstratégiák, adatpolitikai
  it: strategia dei dati, strategia sui dati
  lt: duomenų strategija, duomenų politika
  lv: datu stratēģija, datu politika
  mt: strateġija tad-data, strateġija dwar id-data
  nl: datastrategie, databeleid
  pl: strategia danych, polityka danych
  pt: estratégia de dados, política de dados
  ro: strategie de date, strategie privind datele
  sk: dátová stratégia, stratégia údajov
  sl: podatkovna strategija, strategija za podatke
  sv: datastrategi, datapolicy
  see: data governance, IT strategy

data steward:
  bg: стюард на данни, отговорник за данни
  cs: datový kurátor, správce dat, data steward
  da: data steward, dataejer
  de: Data Steward, Datenkurator, Dateneigner
  el: επιμελητής δεδομένων, data steward
  en: data steward, chief data officer, data owner
  es: custodio de datos, responsable de datos, data steward
  et: andmehaldur, andmejuht
  fi: datavastaava, tietovastaava, data steward
  fr: intendant des données, administrateur des données, chief data officer
  ga: maor sonraí, príomhoifigeach sonraí
  hr: upravitelj podataka, skrbnik podataka
  hu: adatgazda, adatfelelős
  it: responsabile dei dati, data steward
  lt: duomenų prižiūrėtojas, duomenų patikėtinis
  lv: datu kurators, datu pārvaldnieks
  mt: data steward, uffiċjal ewlieni tad-data
  nl: datasteward, chief data officer
  pl: opiekun danych, steward danych, kustosz danych
  pt: curador de dados, gestor de dados, data steward
  ro: custode de date, responsabil cu datele
  sk: dátový kurátor, správca dát, data steward
  sl: skrbnik podatkov, podatkovni skrbnik
  sv: dataförvaltare, datasteward
  see: data governance, data management

data model:
  bg: модел на данни, модел на данните, схема на данните
  cs: datový model, datové schéma
  da: datamodel, dataskema
  de: Datenmodell, Datenschema, Datenstruktur
  el: μοντέλο δεδομένων, σχήμα δεδομένων
  en: data model, data schema, data structure, data modelling
  es: modelo de datos, esquema de datos, estructura de datos
  et: andmemudel, andmeskeem, andmestruktuur, andmemudeli
  fi: tietomalli, tietorakenne, tietorakenteen
  fr: modèle de données, schéma de données, structure de données
  ga: samhail sonraí, scéimre sonraí
  hr: model podataka, podatkovni model, shema podataka
  hu: adatmodell, adatséma, adatszerkezet, adatszerkezetek
  it: modello dati, schema dei dati, struttura dati
  lt: duomenų modelis, duomenų schema, duomenų struktūra
  lv: datu modelis, datu shēma, datu struktūra
  mt: mudell tad-data, skema tad-data
  nl: datamodel, gegevensmodel, datastructuur
  pl: model danych, schemat danych, struktura danych, schemat, modelowanie danych
  pt: modelo de dados, esquema de dados, estrutura de dados
  ro: model de date, schemă de date, structură de date
  sk: dátový model, dátová schéma, dátová štruktúra
  sl: podatkovni model, shema podatkov, podatkovna struktura
  sv: datamodell, informationsmodell, dataschema
  see: metadata, data dictionary, ontology

data dictionary:
  bg: речник на данните, описание на полетата
  cs: datový slovník, slovník dat
  da: dataordbog, datadefinition
  de: Data Dictionary, Datenwörterbuch, Datenfeldbeschreibung
  el: λεξικό δεδομένων
  en: data dictionary, business glossary, field description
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

master data:
  bg: основни данни, мастър данни, нормативно-справочна информация
  cs: kmenová data, řízení kmenových dat
  da: stamdata, masterdata, grunddata
  de: Stammdaten, Stammdatenmanagement, Stammdatenverwaltung
  el: κύρια δεδομένα, βασικά δεδομένα
  en: master data, master data management, reference data
  es: datos maestros, gestión de datos maestros, datos de referencia
  et: põhiandmed, alusandmed
  fi: ydintieto, master data, perustiedot, ydintiedon
  fr: données de référence, gestion des données de référence, données maîtres, référentiel de données, référentiels
  ga: máistirshonraí, sonraí tagartha
  hr: matični podaci, referentni podaci
  hu: törzsadatok, törzsadatkezelés
  it: dati anagrafici, dati master, master data
  lt: pagrindiniai duomenys, pamatiniai duomenys
  lv: pamatdati, pamatdatu pārvaldība
  mt: data ewlenija, data ta' referenza
  nl: stamgegevens, masterdata, referentiegegevens
  pl: dane podstawowe, dane referencyjne, dane główne
  pt: dados mestres, dados de referência
  ro: date master, date de referință
  sk: kmeňové dáta, kmeňové údaje, referenčné údaje
  sl: matični podatki, glavni podatki, referenčni podatki
  sv: masterdata, grunddata, referensdata
  see: data management, base register

base register:
  bg: основен регистър, базов регистър, публичен регистър, регистър, регистри, публични регистри
  cs: základní registr, veřejný rejstřík, základní registry, rejstřík, registr
  da: grunddataregister, basisregister, offentligt register, grunddataregistre, basisregistre
  de: Basisregister, öffentliches Register, Register, Registermodernisierung, ?Verzeichnis
  el: βασικό μητρώο, δημόσιο μητρώο
  en: base register, base registry, public register, registry
  es: registro base, registro público
  et: põhiregister, alusregister, riiklik register
  fi: perusrekisteri, julkinen rekisteri
  fr: registre de base, registre public, répertoire national
  ga: bunchlár, clár poiblí
  hr: temeljni registar, osnovni registar, javni registar, registar, registri, javni registri
  hu: alapnyilvántartás, közhiteles nyilvántartás
  it: registro di base, registro pubblico, banca dati nazionale
  lt: pagrindinis registras, viešasis registras, valstybės registras
  lv: pamatreģistrs, publiskais reģistrs, valsts reģistrs
  mt: reġistru bażi
  nl: basisregistratie, openbaar register, basisregistraties
  pl: rejestr podstawowy, rejestr publiczny, rejestr państwowy, rejestr
  pt: registo de base, registo público
  ro: registru de bază, registru public
  sk: základný register, referenčný register, verejný register, ?register, registre
  sl: temeljni register, javni register, osnovni register, register, registri, javni registri
  sv: basregister, offentligt register, grunddataregister
  see: master data, database

data integration:
  bg: интеграция на данни, ETL
  cs: datová integrace, integrace dat, ETL
  da: dataintegration, ETL
  de: Datenintegration, ETL, Datenzusammenführung
  el: ενοποίηση δεδομένων, ολοκλήρωση δεδομένων, ETL
  en: data integration, ETL, ELT
  es: integración de datos, ETL
  et: andmete integreerimine, andmeintegratsioon, ETL, andmete integreerimise
  fi: tietojen integrointi, dataintegraatio, ETL
  fr: intégration de données, ETL
  ga: comhtháthú sonraí, ETL
  hr: integracija podataka, ETL
  hu: adatintegráció, ETL
  it: integrazione dei dati, integrazione dati, ETL
  lt: duomenų integravimas, duomenų integracija, ETL
  lv: datu integrācija, ETL
  mt: integrazzjoni tad-data, ETL
  nl: data-integratie, gegevensintegratie, ETL
  pl: integracja danych, ETL, łączenie źródeł danych
  pt: integração de dados, ETL
  ro: integrarea datelor, ETL
  sk: integrácia dát, dátová integrácia, ETL
  sl: integracija podatkov, povezovanje podatkov, ETL
  sv: dataintegration, ETL
  see: data pipeline, data warehouse, system integration

data pipeline:
  bg: поток за обработка на данни, инженеринг на данни
  cs: datová pipeline, datové inženýrství
  da: datapipeline, data engineering
  de: Datenpipeline, Data Engineering, Datenfluss
  el: αγωγός δεδομένων, μηχανική δεδομένων
  en: data pipeline, data engineering, data flow
  es: canalización de datos, ingeniería de datos, flujo de datos, data engineer, data engineering
  et: andmekonveier, andmetehnika, andmevoog
  fi: dataputki, datatekniikka, tietovirta
  fr: pipeline de données, ingénierie des données, data engineer, data engineering
  ga: píblíne sonraí, innealtóireacht sonraí
  hr: podatkovni cjevovod, podatkovno inženjerstvo
  hu: adatcsővezeték, adatfolyamat, data engineering, adatfolyamatok
  it: pipeline di dati, ingegneria dei dati, data engineer, data engineering
  lt: duomenų konvejeris, duomenų inžinerija, duomenų srautas
  lv: datu konveijers, datu inženierija, datu plūsma
  mt: pipeline tad-data, inġinerija tad-data
  nl: datapijplijn, data-engineering, gegevensstroom
  pl: potok danych, inżynieria danych, przepływ danych
  pt: pipeline de dados, engenharia de dados, fluxo de dados, data engineer, data engineering
  ro: conductă de date, ingineria datelor, flux de date, data engineer, data engineering
  sk: dátový tok, dátové inžinierstvo, dátová pipeline
  sl: podatkovni cevovod, podatkovno inženirstvo, podatkovni tok
  sv: datapipeline, data engineering
  see: data integration, data processing, data streaming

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
  ga: sonraí fíor-ama, fíor-am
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
  see: data streaming, sensor data

raw data:
  bg: сурови данни, необработени данни
  cs: surová data, hrubá data, nezpracovaná data
  da: rådata
  de: Rohdaten, Einzeldaten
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
  see: dataset, data processing

data migration:
  bg: миграция на данни, прехвърляне на данни към нова система
  cs: migrace dat, datová migrace
  da: datamigrering, datakonvertering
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
  see: cloud migration, data transfer, legacy system

data transfer:
  bg: пренос на данни, прехвърляне на данни, изпращане на данни, трансфер на данни
  cs: přenos dat, datový přenos, poslat data
  da: dataoverførsel, datatransmission, overføre data, sende data
  de: Datenübertragung, Datentransfer, Datenübermittlung, Daten übertragen, Daten senden
  el: μεταφορά δεδομένων, διαβίβαση δεδομένων, μεταφορά στοιχείων
  en: data transfer, data transmission, data egress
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
  see: data exchange, file transfer

data exchange:
  bg: обмен на данни, електронен обмен на данни, EDI
  cs: výměna dat, elektronická výměna dat, EDI, vyměňovat data
  da: dataudveksling, elektronisk dataudveksling, EDI, udveksle data
  de: Datenaustausch, elektronischer Datenaustausch, EDI, Daten austauschen
  el: ανταλλαγή δεδομένων, ηλεκτρονική ανταλλαγή δεδομένων, EDI
  en: data exchange, electronic data interchange, EDI
  es: intercambio de datos, intercambio electrónico de datos, EDI
  et: andmevahetus, elektrooniline andmevahetus
  fi: tiedonvaihto, tietojenvaihto, palveluväylä, EDI, vaihtaa tietoja, tiedonvaihdon, tietojenvaihdon
  fr: échange de données, échanges de données informatisés, EDI
  ga: malartú sonraí, idirmhalartú leictreonach sonraí, EDI
  hr: razmjena podataka, elektronička razmjena podataka, EDI
  hu: adatcsere, elektronikus adatcsere, EDI, adatcserék
  it: scambio di dati, scambio dati, EDI
  lt: keitimasis duomenimis, duomenų mainai, EDI
  lv: datu apmaiņa, elektroniskā datu apmaiņa, EDI
  mt: skambju tad-data, skambju ta' data, EDI
  nl: gegevensuitwisseling, data-uitwisseling, EDI, gegevens uitwisselen
  pl: wymiana danych, elektroniczna wymiana danych, EDI, wymieniać dane
  pt: intercâmbio de dados, troca de dados, EDI
  ro: schimb de date, schimb electronic de date, EDI
  sk: výmena údajov, výmena dát, EDI
  sl: izmenjava podatkov, elektronska izmenjava podatkov, EDI
  sv: datautbyte, informationsutbyte, EDI, utbyta data
  see: data sharing, interoperability, data transfer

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
  see: data sharing, data space connector, Gaia-X

data space connector:
  bg: конектор за пространство на данни
  cs: konektor datového prostoru, EDC
  da: dataspace-connector, EDC
  de: Datenraum-Konnektor, Konnektor, EDC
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
  bg: услуга за посредничество на данни, посредник на данни
  cs: zprostředkovatel dat
  da: dataformidler, dataformidlingstjeneste
  de: Datenvermittler, Datentreuhand
  el: διαμεσολαβητής δεδομένων, υπηρεσίες διαμεσολάβησης δεδομένων
  en: data intermediation service, data trust
  es: intermediario de datos, servicio de intermediación de datos
  et: andmevahendaja
  fi: datan välittäjä
  fr: intermédiaire de données, tiers de confiance des données
  ga: idirghabhálaí sonraí, seirbhís idirghabhála sonraí
  hr: posrednik podataka
  hu: adatközvetítő
  it: intermediario di dati, servizio di intermediazione dei dati
  lt: duomenų tarpininkas, duomenų tarpininkavimo paslauga
  lv: datu starpnieks, datu starpniecības pakalpojums
  mt: intermedjarju tad-data, servizz ta' intermedjazzjoni tad-data
  nl: databemiddelaar, gegevensmakelaar
  pl: pośrednik danych, usługa pośrednictwa danych, powiernik danych
  pt: intermediário de dados, serviço de intermediação de dados
  ro: intermediar de date, serviciu de intermediere de date
  sk: sprostredkovateľ údajov, sprostredkovanie údajov
  sl: podatkovni posrednik, storitev podatkovnega posredovanja
  sv: dataförmedlare
  see: data sharing, data marketplace

data marketplace:
  bg: пазар на данни, борса за данни, купуване на данни
  cs: tržiště dat, datové tržiště, koupit data
  da: datamarkedsplads
  de: Datenmarktplatz, Datenmarkt, Daten kaufen
  el: αγορά δεδομένων
  en: data marketplace, data market, buy data
  es: mercado de datos, compra de datos
  et: andmeturg, andmete turuplats, andmeturu, andmete turuplatsi
  fi: datamarkkinapaikka, datakauppa
  fr: place de marché de données, marché des données, bourse de données, acheter des données, data marketplace
  ga: margadh sonraí
  hr: tržište podataka, podatkovna tržnica, kupiti podatke
  hu: adatpiactér, adatpiaci platform
  it: mercato dei dati, marketplace di dati
  lt: duomenų rinka, duomenų prekyvietė, duomenų prekyviečių
  lv: datu tirgus, datu tirdzniecības vieta
  mt: suq tad-data
  nl: datamarktplaats, datamarkt
  pl: rynek danych, platforma handlu danymi, kupić dane, giełda danych
  pt: mercado de dados
  ro: piață de date
  sk: trhovisko údajov, dátové trhovisko, kúpiť dáta
  sl: podatkovna tržnica, trg podatkov, kupiti podatke
  sv: datamarknadsplats, datamarknad
  see: data product, data provider, digital marketplace

data provider:
  bg: доставчик на данни, източник на данни
  cs: poskytovatel dat, zdroj dat
  da: dataleverandør, datakilde
  de: Datenanbieter, Datenlieferant, Datenquelle
  el: πάροχος δεδομένων, πηγή δεδομένων
  en: data provider, data supplier, data source
  es: proveedor de datos, fuente de datos
  et: andmepakkuja, andmeallikas
  fi: datan tarjoaja, tietolähde, tiedontuottaja, tietolähteen
  fr: fournisseur de données, source de données, producteur de données
  ga: soláthraí sonraí
  hr: pružatelj podataka, izvor podataka
  hu: adatszolgáltató, adatforrás
  it: fornitore di dati, fonte dei dati, fonte dati
  lt: duomenų teikėjas, duomenų šaltinis
  lv: datu sniedzējs, datu avots
  mt: fornitur tad-data, sors tad-data
  nl: dataleverancier, gegevensleverancier, databron, gegevensbron
  pl: dostawca danych, źródło danych
  pt: fornecedor de dados, fonte de dados
  ro: furnizor de date, sursă de date
  sk: poskytovateľ údajov, zdroj údajov
  sl: ponudnik podatkov, vir podatkov
  sv: dataleverantör, datakälla
  see: data sharing, data publication

data product:
  bg: продукт от данни, данни като услуга
  cs: datový produkt, data jako služba, data mesh
  da: dataprodukt, data som tjeneste
  de: Datenprodukt, Daten als Dienst, Data Mesh
  el: προϊόν δεδομένων, δεδομένα ως υπηρεσία
  en: data product, data as a service, data mesh
  es: producto de datos, datos como servicio
  et: andmetoode, andmed teenusena, andmetooted
  fi: datatuote, data palveluna
  fr: produit de données, données en tant que service, data mesh
  ga: táirge sonraí, sonraí mar sheirbhís
  hr: podatkovni proizvod, podaci kao usluga
  hu: adattermék, adat mint szolgáltatás
  it: prodotto di dati, dati come servizio, data mesh
  lt: duomenų produktas, duomenys kaip paslauga
  lv: datu produkts, dati kā pakalpojums
  mt: prodott tad-data, data bħala servizz
  nl: dataproduct, data als dienst
  pl: produkt danych, dane jako usługa
  pt: produto de dados, dados como serviço
  ro: produs de date, date ca serviciu
  sk: dátový produkt, údaje ako služba
  sl: podatkovni produkt, podatki kot storitev
  sv: dataprodukt, data som tjänst
  see: data marketplace, dataset

data economy:
  bg: икономика на данните, основана на данни
  cs: datová ekonomika, hospodářství založené na datech
  da: dataøkonomi
  de: Datenwirtschaft, Datenökonomie
  el: οικονομία των δεδομένων, οικονομία δεδομένων
  en: data economy, data value, data monetisation
  es: economía de los datos, economía del dato, monetización de datos
  et: andmemajandus
  fi: datatalous, datatalouden
  fr: économie de la donnée, économie des données, valorisation des données
  ga: geilleagar sonraí
  hr: podatkovno gospodarstvo, ekonomija podataka
  hu: adatgazdaság, adatvezérelt gazdaság
  it: economia dei dati, valorizzazione dei dati
  lt: duomenų ekonomika
  lv: datu ekonomika
  mt: ekonomija tad-data
  nl: data-economie, datawaarde
  pl: gospodarka oparta na danych, gospodarka danych
  pt: economia dos dados, economia de dados
  ro: economia datelor, economie bazată pe date
  sk: dátové hospodárstvo, dátová ekonomika
  sl: podatkovno gospodarstvo, podatkovna ekonomija
  sv: dataekonomi
  see: data marketplace, data sharing

data altruism:
  bg: алтруизъм по отношение на данните, даряване на данни
  cs: datový altruismus, darování dat
  da: dataaltruisme, datadonation
  de: Datenaltruismus, Datenspende
  el: αλτρουισμός δεδομένων, δωρεά δεδομένων
  en: data donation
  es: cesión altruista de datos, donación de datos
  et: andmealtruism, andmete annetamine, andmete annetamise
  fi: data-altruismi, datan luovutus
  fr: altruisme en matière de données, don de données
  ga: altrúchas sonraí, bronnadh sonraí
  hr: podatkovni altruizam, darivanje podataka
  hu: adataltruizmus, adatadományozás
  it: donazione di dati
  lt: duomenų altruizmas, duomenų dovanojimas
  lv: datu altruisms, datu ziedošana
  mt: altruwiżmu tad-data, donazzjoni tad-data
  nl: datadonatie
  pl: altruizm danych, dobrowolne udostępnianie danych
  pt: altruísmo de dados, doação de dados
  ro: altruism în materie de date, donare de date
  sk: dátový altruizmus, darovanie údajov
  sl: podatkovni altruizem, darovanje podatkov
  sv: dataaltruism, datadonation
  see: data sharing, data intermediary

data access:
  bg: достъп до данни, искане за данни
  cs: přístup k datům, žádost o data
  da: dataadgang, adgang til data
  de: Datenzugang, Datenzugriff, Datenanfrage
  el: πρόσβαση σε δεδομένα, αίτημα για δεδομένα
  en: data access, access to data, data request
  es: acceso a datos, acceso a los datos, solicitud de datos
  et: juurdepääs andmetele, andmepäring
  fi: pääsy tietoihin, tietojen saatavuus, tietopyyntö, tietopyynnön
  fr: accès aux données, demande de données, accéder aux données
  ga: rochtain ar shonraí, iarratas ar shonraí
  hr: pristup podacima, zahtjev za podacima
  hu: adathozzáférés, adatigénylés
  it: accesso ai dati, richiesta dati
  lt: prieiga prie duomenų, duomenų užklausa
  lv: piekļuve datiem, datu pieprasījums
  mt: aċċess għad-data, talba għad-data
  nl: toegang tot gegevens, datatoegang, gegevensaanvraag
  pl: dostęp do danych, wniosek o dane
  pt: acesso a dados, acesso aos dados, pedido de dados
  ro: acces la date, cerere de date
  sk: prístup k údajom, prístup k dátam, žiadosť o údaje
  sl: dostop do podatkov, zahteva za podatke
  sv: dataåtkomst, tillgång till data, databeställning
  see: data download, data sharing, access control

data download:
  bg: изтегляне на данни, сваляне на данни, експорт на данни, изтегляне, сваляне, изтегли, download
  cs: stažení dat, stahování dat, export dat, stáhnout, stažení, download, ke stažení
  da: download af data, dataudtræk, dataeksport, downloade, hente data, hente fil, eksportere data
  de: Datendownload, Daten herunterladen, Datenexport, Datenabzug, herunterladen, Download, runterladen
  el: λήψη δεδομένων, εξαγωγή δεδομένων, κατέβασμα, κατεβάζω, download, λήψη αρχείων
  en: data download, bulk download, data export, data dump, download data, ?download, export data
  es: descarga de datos, exportación de datos, descarga masiva, ?descargar, exportar datos
  et: andmete allalaadimine, andmete eksport, allalaadimine, lae alla, allalaadimised, download
  fi: tietojen lataus, datan lataaminen, tietojen vienti, ladata, lataa, lataus, download
  fr: téléchargement de données, export de données, télécharger
  ga: íoslódáil sonraí, easpórtáil sonraí, íoslódáil, íoslódálacha, download, íoslódála
  hr: preuzimanje podataka, izvoz podataka, preuzeti, preuzimanje, download, skinuti
  hu: adatletöltés, adatexport, letöltés, letölteni, download, adatexportok
  it: scaricare dati, download dati, esportazione dati, ?scaricare, ?download
  lt: duomenų atsisiuntimas, duomenų eksportas, atsisiųsti, parsisiųsti, atsisiuntimas, download, parsisiuntimas
  lv: datu lejupielāde, datu eksports, lejupielāde, lejupielādēt, download, lejupielāžu
  mt: tniżżil tad-data, esportazzjoni tad-data, download, niżżel, tniżżil
  nl: gegevens downloaden, data downloaden, data-export, downloaden
  pl: pobieranie danych, eksport danych, pobrać, pobierać, ściągnąć, download, pobranie
  pt: descarregar dados, download de dados, exportação de dados, ?descarregar, download, baixar dados, exportar dados
  ro: descărcare date, export de date, ?descărcare, download, descărcări
  sk: sťahovanie dát, stiahnutie údajov, export údajov, stiahnuť, download, na stiahnutie, ?sťahovať
  sl: prenesi podatke, izvoz podatkov, prenesi, prenesti, download
  sv: ladda ner data, datanedladdning, dataexport, ladda ner, nedladdning, ladda hem, download
  see: data access, dataset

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
  bg: събиране на данни, въвеждане на данни, събирам данни
  cs: sběr dat, zadávání dat, sbírat data
  da: dataindsamling, dataindtastning, indsamle data, samle data, dataopsamling
  de: Datenerhebung, Datenerfassung, Datensammlung, Daten sammeln, Daten erfassen, Daten erheben
  el: συλλογή δεδομένων, εισαγωγή δεδομένων, συγκέντρωση δεδομένων
  en: data collection, data capture, data entry, collect data, gather data, data gathering
  es: recogida de datos, recopilación de datos, entrada de datos, recopilar datos, toma de datos, recolección de datos
  et: andmekogumine, andmete kogumine, andmesisestus, andmekogumise, andmete kogumise
  fi: tiedonkeruu, tietojen keruu, tietojen syöttö, kerätä tietoa, datan keruu, kerätä dataa
  fr: collecte de données, saisie de données, recueil de données, récolte de données
  ga: bailiú sonraí, iontráil sonraí
  hr: prikupljanje podataka, unos podataka, prikupljati podatke, sakupljanje podataka
  hu: adatgyűjtés, adatfelvétel, adatrögzítés, adatokat gyűjteni
  it: raccolta dati, raccolta di dati, inserimento dati, raccogliere dati, rilevazione dati, data entry
  lt: duomenų rinkimas, duomenų įvedimas
  lv: datu vākšana, datu ievade, datu ievažu
  mt: ġbir tad-data, daħla tad-data
  nl: gegevensverzameling, dataverzameling, gegevensinvoer, data verzamelen, gegevens verzamelen
  pl: zbieranie danych, gromadzenie danych, wprowadzanie danych, zbierać dane
  pt: recolha de dados, introdução de dados, coleta de dados, levantamento de dados
  ro: colectare de date, colectarea datelor, introducere date, culegere de date
  sk: zber údajov, zber dát, zadávanie údajov, zbierať dáta
  sl: zbiranje podatkov, vnos podatkov, zajem podatkov, zbirati podatke
  sv: datainsamling, insamling av data, datainmatning, samla in data, samla data
  see: survey, data processing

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
  see: data quality, data cleaning

data lifecycle:
  bg: жизнен цикъл на данните, срок на съхранение
  cs: životní cyklus dat, doba uchovávání, skartační lhůta
  da: datalivscyklus, opbevaringsperiode, slettefrist
  de: Datenlebenszyklus, Aufbewahrungsfrist, Löschfrist
  el: κύκλος ζωής δεδομένων, περίοδος διατήρησης
  en: data lifecycle, data retention, retention period
  es: ciclo de vida de los datos, conservación de datos, plazo de conservación
  et: andmete elutsükkel, säilitustähtaeg, säilitustähtaja
  fi: tiedon elinkaari, säilytysaika, säilytysajan
  fr: cycle de vie des données, durée de conservation, conservation des données
  ga: saolré sonraí, coinneáil sonraí, tréimhse choinneála
  hr: životni ciklus podataka, rok čuvanja, zadržavanje podataka
  hu: adatéletciklus, megőrzési idő, adatmegőrzés
  it: ciclo di vita dei dati, periodo di conservazione
  lt: duomenų gyvavimo ciklas, saugojimo terminas
  lv: datu dzīves cikls, glabāšanas termiņš
  mt: ċiklu tal-ħajja tad-data, perjodu ta' żamma
  nl: datalevenscyclus, bewaartermijn, gegevensbewaring
  pl: cykl życia danych, okres przechowywania, retencja danych
  pt: ciclo de vida dos dados, prazo de conservação
  ro: ciclul de viață al datelor, perioadă de păstrare, retenția datelor
  sk: životný cyklus údajov, doba uchovávania, lehota uloženia
  sl: življenjski cikel podatkov, rok hrambe
  sv: datalivscykel, lagringstid, gallringsfrist, datalivscyklar
  see: data management, data erasure, data archiving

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
  see: data cleaning, data enrichment, backup

record linkage:
  bg: свързване на данни
  cs: propojování dat, párování záznamů
  da: datasamkøring, sammenkobling af data
  de: Datensatzverknüpfung
  el: διασύνδεση δεδομένων, σύζευξη εγγραφών
  en: data linkage, entity resolution
  es: vinculación de datos, enlace de registros
  et: andmete sidumine, kirjete sidumine, andmete sidumise, kirjete sidumise
  fi: tietojen yhdistäminen, tietueiden yhdistäminen, rekisteritietojen yhdistely
  fr: rapprochement de données, croisement de fichiers
  ga: nascadh sonraí
  hr: povezivanje skupova podataka
  hu: adat-összekapcsolás, rekordösszekapcsolás
  it: collegamento di record, incrocio di dati
  lt: duomenų susiejimas, įrašų susiejimas
  lv: ierakstu sasaiste, ierakstu sasaisšu
  mt: tqabbil tar-rekords, konnessjoni tad-data
  nl: gegevenskoppeling, koppelen van bestanden
  pl: łączenie danych
  pt: ligação de registos
  ro: corelarea înregistrărilor
  sk: prepájanie údajov, párovanie záznamov
  sl: povezovanje podatkovnih zbirk
  sv: datalänkning, registerlänkning, samkörning av register
  see: data integration, data deduplication

data compression:
  bg: компресиране на данни, архивиране ZIP, компресия, RAR, компресиране
  cs: komprese dat, ZIP, komprese, RAR, zabalit soubory
  da: datakomprimering, ZIP, komprimere, zip-fil, pakke filer
  de: Datenkompression, Datenkomprimierung, ZIP, komprimieren, ZIP-Datei
  el: συμπίεση δεδομένων, ZIP
  en: data compression, compression, ZIP, compress files, zip file
  es: compresión de datos, ZIP, comprimir archivos, archivo ZIP, comprimir
  et: andmete tihendamine, andmete pakkimine, ZIP, andmete tihendamise, andmete pakkimise
  fi: tiedon pakkaus, pakattu tiedosto, ZIP, pakata tiedosto, zip-tiedosto, purkaa zip
  fr: compression de données, ZIP, compresser, fichier ZIP
  ga: comhbhrú sonraí, ZIP
  hr: sažimanje podataka, kompresija podataka, ZIP, kompresija, RAR
  hu: adattömörítés, tömörített fájl, ZIP, tömörítés, tömöríteni, ZIP-fájl
  it: compressione dati, ZIP, comprimere file, file ZIP, compressione
  lt: duomenų glaudinimas, duomenų suspaudimas, ZIP
  lv: datu saspiešana, ZIP
  mt: kompressjoni tad-data, ZIP
  nl: datacompressie, gegevenscompressie, ZIP, comprimeren, zip-bestand, zippen
  pl: kompresja danych, ZIP, kompresja, spakować pliki, RAR
  pt: compressão de dados, ZIP, comprimir ficheiros, ficheiro ZIP, comprimir
  ro: compresia datelor, comprimare de date, ZIP, arhivă ZIP, comprimare, comprim fișiere
  sk: kompresia dát, ZIP, kompresia, RAR, kompresií
  sl: stiskanje podatkov, ZIP, stiskanje, RAR, zip datoteka
  sv: datakomprimering, ZIP, komprimera, zip-fil, zippa
  see: data storage, computer file

data conversion:
  bg: конвертиране на данни, преобразуване на данни, конвертор, конвертиране, преобразуване, конвертирам
  cs: převod dat, konverze dat, transformace dat, převést, konvertovat, převodník, převod souborů
  da: konvertering af data, datatransformation, konvertere, konvertere fil, omdanne fil, konvertering
  de: Datenkonvertierung, Datenumwandlung, Datentransformation, konvertieren, Datei umwandeln, Konverter, Converter
  el: μετατροπή δεδομένων, μετασχηματισμός δεδομένων
  en: data conversion, file conversion, data transformation, convert files, convert data, ?converter, file converter
  es: conversión de datos, transformación de datos, convertir archivos, conversor, ?convertir
  et: andmete teisendamine, failide teisendamine, andmete teisendamise, failide teisendamise
  fi: tietojen muunnos, datan muuntaminen, muuntaa tiedosto, konvertoida, muunnin, konversio
  fr: conversion de données, transformation de données, conversion de fichiers, ?convertir, convertisseur, convertir un fichier
  ga: tiontú sonraí, claochlú sonraí
  hr: pretvorba podataka, konverzija podataka, pretvoriti, pretvarač, konverter, pretvorba
  hu: adatkonverzió, adatátalakítás, fájlkonvertálás, konvertálni, átalakítani, konvertáló, konverter
  it: conversione dati, trasformazione dei dati, conversione file, ?convertire, convertitore, convertire file
  lt: duomenų konvertavimas, duomenų transformavimas
  lv: datu konvertēšana, datu pārveidošana
  mt: konverżjoni tad-data, trasformazzjoni tad-data
  nl: dataconversie, gegevensconversie, datatransformatie, converteren, bestanden omzetten
  pl: konwersja danych, przekształcanie danych, konwersja plików, konwertować, konwerter, zamiana formatu, konwersja
  pt: conversão de dados, transformação de dados, ?converter, conversor, converter ficheiros
  ro: conversia datelor, transformarea datelor, convertesc, convertor, conversie fișiere, ?conversie
  sk: konverzia údajov, prevod dát, transformácia údajov, konvertovať, prevodník, konvertor, prevod súborov
  sl: pretvorba podatkov, konverzija podatkov, pretvoriti, pretvornik, konverter, pretvorba
  sv: datakonvertering, datatransformation, filkonvertering, konvertera, konvertera fil, omvandla fil
  see: data integration, data migration

data virtualisation:
  bg: виртуализация на данни, федерирани данни
  cs: virtualizace dat, federace dat
  da: datavirtualisering, fødererede data
  de: Datenvirtualisierung, Datenföderation
  el: εικονικοποίηση δεδομένων, ομοσπονδία δεδομένων
  en: data virtualisation, data virtualization, data federation, data fabric
  es: virtualización de datos, federación de datos
  et: andmete virtualiseerimine, liitandmed, andmete virtualiseerimise
  fi: datan virtualisointi, datafederaatio
  fr: virtualisation des données, fédération de données
  ga: fíorúlú sonraí, cónaidhm sonraí
  hr: virtualizacija podataka, federacija podataka
  hu: adatvirtualizáció, adatföderáció
  it: virtualizzazione dei dati, federazione dei dati
  lt: duomenų virtualizavimas, duomenų federacija
  lv: datu virtualizācija, datu federācija
  mt: virtwalizzazzjoni tad-data, federazzjoni tad-data
  nl: datavirtualisatie, datafederatie
  pl: wirtualizacja danych, federacja danych
  pt: virtualização de dados, federação de dados
  ro: virtualizarea datelor, federarea datelor
  sk: virtualizácia údajov, federácia údajov
  sl: virtualizacija podatkov, federacija podatkov
  sv: datavirtualisering, datafederation
  see: data integration, data platform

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
  bg: постоянен идентификатор, DOI, идентификатор, UUID
  cs: trvalý identifikátor, perzistentní identifikátor, DOI, identifikátor, UUID
  da: vedvarende identifikator, persistent identifikator, DOI
  de: persistenter Identifikator, DOI, Kennung, ORCID
  el: μόνιμο αναγνωριστικό, DOI
  en: persistent identifier, DOI, PID, unique identifier
  es: identificador persistente, DOI
  et: püsiidentifikaator, püsitunnus, DOI
  fi: pysyvä tunniste, DOI
  fr: identifiant pérenne, identifiant unique, DOI
  ga: aitheantóir buan, DOI
  hr: trajni identifikator, DOI, identifikator, UUID
  hu: állandó azonosító, egyedi azonosító, DOI
  it: identificatore persistente, identificativo univoco, DOI
  lt: nuolatinis identifikatorius, unikalus identifikatorius, DOI
  lv: pastāvīgais identifikators, unikālais identifikators, DOI
  mt: identifikatur persistenti, DOI
  nl: persistente identificator, unieke identificatie, DOI
  pl: trwały identyfikator, unikalny identyfikator, DOI, identyfikator, UUID
  pt: identificador persistente, DOI
  ro: identificator persistent, identificator unic, DOI
  sk: trvalý identifikátor, jedinečný identifikátor, DOI, identifikátor, UUID
  sl: trajni identifikator, enolični identifikator, DOI, identifikator, UUID
  sv: beständig identifierare, persistent identifierare, DOI
  see: metadata, research data

data repository:
  bg: хранилище за научни данни, репозиторий
  cs: repozitář dat, datový repozitář, institucionální repozitář
  da: datarepositorium, forskningsdatalager
  de: Datenrepositorium, Repositorium
  el: αποθετήριο δεδομένων, ιδρυματικό αποθετήριο
  en: research repository, institutional repository
  es: repositorio de datos, repositorio institucional
  et: andmerepositoorium, andmehoidla, repositoorium
  fi: data-arkisto, julkaisuarkisto, datarepositorio
  fr: entrepôt de données de recherche, dépôt de données, archive ouverte, dépôt de recherche, Recherche Data Gouv
  ga: stór sonraí taighde, taisclann sonraí
  hr: repozitorij podataka, institucijski repozitorij
  hu: adatrepozitórium, kutatási adattár, repozitórium, adatrepozitóriumok, repozitóriumok
  it: repository di dati, archivio istituzionale, deposito di dati
  lt: mokslinių duomenų archyvas, institucinė talpykla, duomenų repozitoriumas
  lv: datu repozitorijs, institucionālais repozitorijs
  mt: repożitorju tad-data, repożitorju istituzzjonali
  nl: datarepository, onderzoeksdata-archief, institutionele repository, onderzoeksdata-archieven
  pl: repozytorium danych, repozytorium instytucjonalne, repozytoria danych
  pt: repositório de dados, repositório institucional
  ro: depozitar de date, repozitoriu de date
  sk: repozitár údajov, dátový repozitár
  sl: podatkovni repozitorij, repozitorij podatkov
  sv: datarepositorium, forskningsdataarkiv
  see: research data, data archiving, digital preservation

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
  bg: класификатор, контролиран речник
  cs: číselníky, řízený slovník
  da: kontrolleret vokabular
  de: Codelisten, kontrolliertes Vokabular
  el: κωδικολόγιο, ελεγχόμενο λεξιλόγιο
  en: codelist, controlled vocabulary, classification codes
  es: vocabulario controlado
  et: kontrollitud sõnavara
  fi: kontrolloitu sanasto, koodiluettelo
  fr: vocabulaire contrôlé
  ga: foclóir rialaithe
  hr: popis šifri, kontrolirani rječnik
  hu: kódjegyzék, ellenőrzött szótár
  it: vocabolario controllato
  lt: kontroliuojamas žodynas
  lv: kodu saraksts, kontrolētā vārdnīca
  mt: lista ta' kodiċijiet, vokabularju kkontrollat
  nl: gecontroleerde woordenlijst, waardelijst
  pl: lista kodów, słownik kontrolowany, klasyfikator
  pt: vocabulário controlado
  ro: vocabular controlat
  sk: číselníky, riadený slovník
  sl: seznam kod, nadzorovani slovar
  sv: kodverk, kontrollerad vokabulär
  see: terminology, data model, master data

data standard:
  bg: стандарт за данни, семантична съвместимост
  cs: datový standard, sémantická interoperabilita
  da: datastandard, semantisk interoperabilitet
  de: Datenstandard, semantische Interoperabilität
  el: πρότυπο δεδομένων, σημασιολογική διαλειτουργικότητα
  en: data standard, semantic interoperability, data standardisation
  es: estándar de datos, interoperabilidad semántica, normalización de datos
  et: andmestandard, semantiline koosvõime
  fi: datastandardi, tietostandardi, semanttinen yhteentoimivuus
  fr: standard de données, interopérabilité sémantique, norme de données
  ga: caighdeán sonraí, idir-inoibritheacht shéimeantach
  hr: standard podataka, semantička interoperabilnost
  hu: adatszabvány, szemantikus interoperabilitás
  it: standard dei dati, interoperabilità semantica
  lt: duomenų standartas, semantinis sąveikumas
  lv: datu standarts, semantiskā sadarbspēja
  mt: standard tad-data, interoperabbiltà semantika
  nl: datastandaard, gegevensstandaard, semantische interoperabiliteit
  pl: standard danych, interoperacyjność semantyczna
  pt: norma de dados, interoperabilidade semântica
  ro: standard de date, interoperabilitate semantică
  sk: dátový štandard, sémantická interoperabilita
  sl: podatkovni standard, semantična interoperabilnost
  sv: datastandard, semantisk interoperabilitet
  see: interoperability, data model, standard

data inventory:
  bg: опис на данните, инвентаризация на данни
  cs: inventura dat, soupis dat, evidence informačních aktiv
  da: dataoversigt, datafortegnelse
  de: Dateninventar, Datenbestandsaufnahme, Datenverzeichnis
  el: απογραφή δεδομένων, μητρώο δεδομένων
  en: data inventory, information asset register, data map
  es: inventario de datos
  et: andmete inventuur, andmekirjeldus, andmekirjeldused
  fi: tietovarantojen luettelo, tietovaranto, datainventaario, tietovarannon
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

data ownership:
  bg: собственост върху данните, притежател на данни
  cs: vlastnictví dat, vlastník dat, držitel dat
  da: dataejerskab, dataindehaver
  de: Dateneigentum, Dateninhaber
  el: κυριότητα δεδομένων, κάτοχος δεδομένων
  en: data ownership, data holder
  es: propiedad de los datos, titular de datos
  et: andmete omand, andmevaldaja, andmeomanik
  fi: datan omistajuus, datan haltija, tiedon omistaja
  fr: propriété des données, détenteur de données
  ga: úinéireacht sonraí, sealbhóir sonraí
  hr: vlasništvo nad podacima, imatelj podataka
  hu: adattulajdon, adattulajdonos, adatbirtokos
  it: proprietà dei dati, titolare dei dati
  lt: duomenų nuosavybė, duomenų turėtojas
  lv: datu īpašumtiesības, datu turētājs
  mt: sjieda tad-data, detentur tad-data
  nl: data-eigendom, eigendom van gegevens, datahouder
  pl: własność danych, posiadacz danych, właściciel danych
  pt: propriedade dos dados, detentor dos dados
  ro: proprietatea asupra datelor, deținător de date
  sk: vlastníctvo údajov, držiteľ údajov
  sl: lastništvo podatkov, imetnik podatkov
  sv: dataägande, datainnehavare, äganderätt till data
  see: data governance, data sovereignty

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

virtual data room:
  bg: виртуална стая за данни
  cs: virtuální datová místnost, data room
  da: virtuelt datarum, datarum
  de: virtueller Datenraum, Datenraum für Due Diligence, Projektraum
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

digital asset management:
  bg: управление на цифрови активи, медийна библиотека, DAM
  cs: správa digitálních aktiv, mediální knihovna, DAM, mediálních knihoven
  da: digital asset management, mediebibliotek, billedbank
  de: Digital Asset Management, Medienverwaltung, Bilddatenbank, DAM
  el: διαχείριση ψηφιακών περιουσιακών στοιχείων, βιβλιοθήκη πολυμέσων, DAM
  en: digital asset management, media library, image bank, photo library, stock photos
  es: gestión de activos digitales, banco de imágenes, DAM, fototeca, biblioteca de medios
  et: digivarade haldus, pildipank, DAM, pildipanga
  fi: mediapankki, kuvapankki, digitaalisten aineistojen hallinta, mediapankin, kuvapankin
  fr: gestion des ressources numériques, médiathèque en ligne, banque d'images, DAM, photothèque, médiathèque d'entreprise
  ga: bainistíocht sócmhainní digiteacha, leabharlann meán, DAM
  hr: upravljanje digitalnom imovinom, banka slika, DAM
  hu: digitáliseszköz-kezelés, médiatár, képbank, DAM
  it: gestione delle risorse digitali, libreria multimediale, banca immagini, DAM, archivio immagini, archivio fotografico digitale
  lt: skaitmeninio turto valdymas, vaizdų bankas, DAM
  lv: digitālo aktīvu pārvaldība, attēlu banka, DAM
  mt: ġestjoni tal-assi diġitali, librerija tal-midja, DAM
  nl: digital asset management, beeldbank, mediabibliotheek, ?DAM
  pl: zarządzanie zasobami cyfrowymi, bank zdjęć, DAM, bank zdjęć firmy
  pt: gestão de ativos digitais, banco de imagens, DAM, fototeca, biblioteca multimédia
  ro: gestionarea activelor digitale, bancă de imagini, DAM, bibliotecă foto, bancă de poze
  sk: správa digitálnych aktív, banka obrázkov, DAM
  sl: upravljanje digitalnih sredstev, banka slik, DAM
  sv: digital tillgångshantering, bildbank, mediebank, ?DAM
  see: document management, photo, content management system

personal data store:
  bg: лично хранилище за данни, личен облак
  cs: osobní datové úložiště, osobní cloud
  da: personligt datalager, personlig cloud
  de: persönlicher Datenspeicher, private Datenablage, PIMS
  el: προσωπικός χώρος δεδομένων, προσωπικό νέφος
  en: personal data store, personal cloud, data wallet, PIMS
  es: almacén de datos personales, nube personal
  et: isiklik andmehoidla, isiklik pilv
  fi: omadata, henkilökohtainen tietovaranto, MyData
  fr: espace personnel de données, cloud personnel
  ga: stór sonraí pearsanta, néal pearsanta
  hr: osobno spremište podataka, osobni oblak
  hu: személyes adattár, személyes felhő
  it: archivio di dati personali, cloud personale
  lt: asmeninė duomenų saugykla, asmeninis debesis
  lv: personas datu krātuve, personīgais mākonis
  mt: ħażna tad-data personali, cloud personali
  nl: persoonlijke datakluis, persoonlijke cloud
  pl: osobisty magazyn danych, chmura osobista
  pt: repositório de dados pessoais, nuvem pessoal
  ro: depozit personal de date, cloud personal
  sk: osobné úložisko údajov, osobný cloud
  sl: osebna podatkovna shramba, osebni oblak
  sv: personligt datalager, personligt moln, egna data
  see: personal data, data intermediary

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

digital safe:
  bg: цифров сейф, електронен сейф
  cs: digitální trezor, digitální sejf
  da: digital boks, digitalt pengeskab
  de: digitaler Tresor, digitales Schließfach
  el: ψηφιακή θυρίδα, ψηφιακό χρηματοκιβώτιο
  en: digital safe, digital vault, secure document storage
  es: caja fuerte digital, bóveda digital
  et: digitaalne seif, digiseif
  fi: digitaalinen tallelokero, digitaalinen kassakaappi
  fr: coffre-fort électronique, Digiposte
  ga: taisceadán digiteach
  hr: digitalni sef, digitalni trezor
  hu: digitális széf, dokumentumszéf
  it: cassaforte digitale, cassetta di sicurezza digitale
  lt: skaitmeninis seifas
  lv: digitālais seifs
  mt: sejf diġitali, kaxxaforti diġitali
  nl: digitale datakluis
  pl: cyfrowy sejf, elektroniczny sejf
  pt: cofre digital, cofre eletrónico
  ro: seif digital
  sk: digitálny trezor, digitálny sejf
  sl: digitalni sef, digitalni trezor
  sv: digitalt bankfack, digitalt valv
  see: document management, encryption

immutable storage:
  bg: непроменимо хранилище, WORM
  cs: neměnné úložiště, WORM
  da: uforanderlig lagring, WORM
  de: unveränderbarer Speicher, unveränderliches Backup, WORM
  el: αμετάβλητη αποθήκευση, WORM
  en: immutable storage, immutable backup, object lock, WORM
  es: almacenamiento inmutable, copia inmutable, WORM
  et: muutmatu salvestus, WORM
  fi: muuttumaton tallennus, WORM
  fr: stockage immuable, sauvegarde immuable, WORM
  ga: stóráil dho-athraithe, WORM
  hr: nepromjenjiva pohrana, WORM
  hu: megváltoztathatatlan tárolás, módosíthatatlan mentés, WORM
  it: archiviazione immutabile, backup immutabile, WORM
  lt: nekeičiama saugykla, WORM
  lv: nemaināma krātuve, WORM
  mt: ħżin immutabbli, WORM
  nl: onveranderlijke opslag, onveranderbare back-up, WORM
  pl: niezmienna pamięć masowa, niezmienna kopia zapasowa, WORM
  pt: armazenamento imutável, cópia imutável, WORM
  ro: stocare imuabilă, backup imuabil, WORM
  sk: nemenné úložisko, WORM
  sl: nespremenljiva shramba, WORM
  sv: oföränderlig lagring, oföränderlig säkerhetskopia, WORM
  see: backup, ransomware, data archiving

software-defined storage:
  bg: софтуерно дефинирано съхранение, разпределена файлова система, Ceph
  cs: softwarově definované úložiště, distribuovaný souborový systém, Ceph
  da: softwaredefineret lagring, distribueret filsystem, Ceph
  de: Software-defined Storage, verteiltes Dateisystem, Ceph
  el: αποθήκευση οριζόμενη από λογισμικό, κατανεμημένο σύστημα αρχείων, Ceph
  en: software-defined storage, distributed file system, Ceph
  es: almacenamiento definido por software, sistema de archivos distribuido, Ceph
  et: tarkvaraline salvestus, hajusfailisüsteem, Ceph
  fi: ohjelmistopohjainen tallennus, hajautettu tiedostojärjestelmä, Ceph
  fr: stockage défini par logiciel, système de fichiers distribué, Ceph
  ga: stóráil bogearraí-shainithe, córas comhad dáilte, Ceph
  hr: softverski definirana pohrana, distribuirani datotečni sustav, Ceph
  hu: szoftveresen definiált tárolás, elosztott fájlrendszer, Ceph
  it: storage definito dal software, file system distribuito, Ceph
  lt: programiškai apibrėžta saugykla, paskirstytoji failų sistema, Ceph
  lv: programmatūras definēta krātuve, izkliedēta failu sistēma, Ceph
  mt: ħżin definit mis-software, Ceph
  nl: softwaregedefinieerde opslag, gedistribueerd bestandssysteem, Ceph
  pl: pamięć masowa definiowana programowo, rozproszony system plików, Ceph
  pt: armazenamento definido por software, sistema de ficheiros distribuído, Ceph
  ro: stocare definită prin software, sistem de fișiere distribuit, Ceph
  sk: softvérovo definované úložisko, distribuovaný súborový systém, Ceph
  sl: programsko določena shramba, porazdeljeni datotečni sistem, Ceph
  sv: programvarudefinierad lagring, distribuerat filsystem, Ceph
  see: data storage, object storage, block storage

sample data:
  bg: примерни данни, тестови данни
  cs: testovací data, ukázková data
  da: testdata, eksempeldata
  de: Beispieldaten, Musterdaten
  el: δοκιμαστικά δεδομένα, δείγμα δεδομένων
  en: sample data, demo data
  es: datos de muestra
  et: näidisandmed
  fi: esimerkkidata
  fr: données d'exemple, échantillon de données
  ga: sonraí samplacha, sonraí tástála
  hr: testni podaci, primjer podataka
  hu: mintaadatok
  it: dati di esempio
  lt: bandomieji duomenys, pavyzdiniai duomenys
  lv: testa dati, parauga dati
  mt: data tal-ittestjar, kampjun tad-data
  nl: testgegevens, voorbeelddata
  pl: przykładowe dane
  pt: dados de amostra, dados de exemplo
  ro: date de test, date de probă
  sk: testovacie údaje, ukážkové údaje
  sl: vzorčni podatki
  sv: exempeldata
  see: synthetic data, test environment

missing data:
  bg: липсващи данни, непълни данни
  cs: chybějící data, neúplná data, úplnost dat
  da: manglende data, ufuldstændige data
  de: fehlende Daten, Datenlücke, Vollständigkeit der Daten
  el: ελλιπή δεδομένα, πληρότητα δεδομένων
  en: missing data, data gap
  es: datos faltantes, lagunas de datos, datos incompletos
  et: puuduvad andmed, andmelünk, andmete täielikkus
  fi: puuttuvat tiedot, tietoaukko, tietojen kattavuus
  fr: données manquantes, lacunes de données, complétude des données
  ga: sonraí ar iarraidh, bearna sonraí
  hr: podaci koji nedostaju, potpunost podataka
  hu: hiányzó adatok, adathiány, adatteljesség
  it: dati mancanti, lacune nei dati, completezza dei dati
  lt: trūkstami duomenys, duomenų išsamumas
  lv: trūkstošie dati, datu pilnīgums
  mt: data nieqsa, kompletezza tad-data
  nl: ontbrekende gegevens, datalacune, volledigheid van gegevens
  pl: brakujące dane, luki w danych, kompletność danych
  pt: dados em falta, lacunas de dados
  ro: date lipsă, date incomplete
  sk: chýbajúce údaje, úplnosť údajov
  sl: manjkajoči podatki, popolnost podatkov
  sv: saknade data, databrist, datalucka
  see: data quality

data update:
  bg: актуализиране на данни, актуалност на данните
  cs: aktualizace dat, aktuálnost dat
  da: dataopdatering
  de: Datenaktualisierung, Aktualität der Daten
  el: ενημέρωση δεδομένων
  en: data update, data freshness, timeliness
  es: actualización de datos
  et: andmete uuendamine, andmete ajakohasus, andmete uuendamise
  fi: tietojen päivitys, tietojen ajantasaisuus
  fr: actualisation des données, fraîcheur des données
  ga: nuashonrú sonraí
  hr: ažuriranje podataka
  hu: adatfrissítés, adatok naprakészsége
  it: aggiornamento dei dati
  lt: duomenų atnaujinimas
  lv: datu atjaunināšana
  mt: aġġornament tad-data
  nl: gegevensactualisatie, actualiteit van gegevens
  pl: aktualizacja danych
  pt: atualização de dados
  ro: actualizarea datelor
  sk: aktualizácia údajov
  sl: posodabljanje podatkov
  sv: datauppdatering
  see: data quality, real-time data

metadata harvesting:
  bg: събиране на метаданни, харвестване
  cs: harvestování metadat, sklízení metadat
  da: høstning af metadata, harvesting
  de: Metadaten-Harvesting, Harvesting, Harvester
  el: συγκομιδή μεταδεδομένων
  en: metadata harvesting, harvester, OAI-PMH
  es: recolección de metadatos, federación de catálogos
  et: metaandmete korjamine, metaandmete kogumine, metaandmete korjamise, metaandmete kogumise
  fi: metatietojen haravointi, haravointi, haravoinnin
  fr: moissonnage de métadonnées, moissonnage, moissonneur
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
  see: data catalogue, metadata

document destruction:
  bg: унищожаване на документи, шредер, нарязване на документи
  cs: skartace dokumentů, skartace, skartovačka, skartovat
  da: makulering, dokumentdestruktion
  de: Datenträgervernichtung, Aktenvernichter, Schredder, Akten vernichten
  el: καταστροφή εγγράφων, καταστροφέας εγγράφων, καταστροφέας, καταστροφή αρχείων
  en: document destruction, document shredding, shredder
  es: destrucción de documentos, destructora de papel
  et: dokumentide hävitamine, paberihunt, paberipurustaja, dokumentide hävitamise, paberihundi
  fi: asiakirjojen tuhoaminen, tietoturvajäte, paperisilppuri
  fr: destruction de documents, destruction d'archives, broyeur de documents
  ga: scriosadh doiciméad, mionghearradh doiciméad, mionghearrthóir, mionghearrthóirí, mionghearrthóra
  hr: uništavanje dokumenata, uništavanje dokumentacije, uništavač papira, uništavanje papira
  hu: iratmegsemmisítés, iratmegsemmisítő
  it: distruzione documenti, distruggidocumenti
  lt: dokumentų naikinimas, dokumentų naikiklis, dokumentų smulkintuvas
  lv: dokumentu iznīcināšana, papīra smalcinātājs, dokumentu smalcināšana
  mt: qerda ta' dokumenti, shredder
  nl: archiefvernietiging, documentvernietiging, papierversnipperaar, versnipperen, papierversnippering
  pl: niszczenie dokumentów, niszczarka, niszczenie akt, niszczarek
  pt: destruição de documentos, destruidora de papel
  ro: distrugerea documentelor, distrugător de documente
  sk: skartácia dokumentov, skartovačka, skartovať, skartácia, skartácií
  sl: uničevanje dokumentov, uničevalnik dokumentov, uničevalnik, uničenje dokumentov
  sv: dokumentförstöring, sekretessavfall, dokumentförstörare
  see: data erasure, records management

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
  bg: управление на договори, регистър на договорите
  cs: správa smluv, evidence smluv
  da: kontraktstyring, kontrakthåndtering
  de: Vertragsmanagement, Vertragsverwaltung
  el: διαχείριση συμβάσεων, διαχείριση συμβολαίων
  en: contract management, contract lifecycle management, CLM
  es: gestión de contratos
  et: lepingute haldus, lepinguhaldus, lepingute register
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
  pl: zarządzanie umowami, rejestr umów, umowy w firmie
  pt: gestão de contratos, gerir contratos, software de contratos
  ro: gestionarea contractelor, managementul contractelor, program contracte
  sk: správa zmlúv, evidencia zmlúv
  sl: upravljanje pogodb, evidenca pogodb
  sv: avtalshantering, kontraktshantering
  see: document management, contract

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
  en: confidential data
  es: datos sensibles, datos confidenciales
  et: tundlikud andmed, konfidentsiaalsed andmed
  fi: arkaluonteiset tiedot, luottamukselliset tiedot
  fr: données sensibles, données confidentielles, données critiques
  ga: sonraí íogaire, sonraí rúnda
  hr: osjetljivi podaci, povjerljivi podaci
  hu: érzékeny adatok, bizalmas adatok
  it: dati riservati
  lt: neskelbtini duomenys, konfidencialūs duomenys, jautrūs duomenys
  lv: sensitīvi dati, konfidenciāli dati
  mt: data sensittiva, data kunfidenzjali
  nl: gevoelige gegevens, vertrouwelijke gegevens
  pl: dane wrażliwe, dane poufne, wrażliwe dane, dane szczególnych kategorii
  pt: dados confidenciais
  ro: date sensibile, date confidențiale
  sk: citlivé údaje, dôverné údaje
  sl: občutljivi podatki, zaupni podatki
  sv: känsliga uppgifter, känsliga data, konfidentiella data
  see: personal data, data security

customer data:
  bg: данни за клиенти, клиентски данни
  cs: data o zákaznících, zákaznická data
  da: kundedata, kundeliste, kunderegister, kunderegistre
  de: Kundendaten, Kundendatenbank, Kundenkartei, Kundenliste
  el: δεδομένα πελατών
  en: customer data, customer database, CDP, client data, customer list
  es: datos de clientes, base de datos de clientes, fichero de clientes
  et: kliendiandmed, kliendiandmebaas, kliendiandmebaasi
  fi: asiakastiedot, asiakasdata, asiakasrekisteri, asiakaslista
  fr: données clients, fichier clients, base clients, CDP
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
  see: customer relationship management, personal data

unstructured data:
  bg: неструктурирани данни, структурирани данни
  cs: nestrukturovaná data, strukturovaná data
  da: ustrukturerede data, strukturerede data
  de: unstrukturierte Daten, strukturierte Daten
  el: αδόμητα δεδομένα, δομημένα δεδομένα
  en: unstructured data
  es: datos desestructurados
  et: struktureerimata andmed, struktureeritud andmed
  fi: jäsentämätön data, rakenteinen data, strukturoitu tieto
  fr: données non structurées
  ga: sonraí neamhstruchtúrtha
  hr: nestrukturirani podaci, strukturirani podaci
  hu: strukturálatlan adatok, strukturált adatok
  it: dati destrutturati
  lt: nestruktūrizuoti duomenys, struktūrizuoti duomenys
  lv: nestrukturēti dati, strukturēti dati
  mt: data mhux strutturata
  nl: ongestructureerde gegevens, gestructureerde gegevens
  pl: dane nieustrukturyzowane, dane ustrukturyzowane
  pt: dados desestruturados
  ro: date nestructurate
  sk: neštruktúrované údaje, štruktúrované údaje
  sl: nestrukturirani podatki, strukturirani podatki
  sv: ostrukturerade data
  see: data model, text mining

data infrastructure:
  bg: инфраструктура за данни, архитектура на данните
  cs: datová infrastruktura, datová architektura
  da: datainfrastruktur, dataarkitektur
  de: Dateninfrastruktur, Datenarchitektur
  el: υποδομή δεδομένων, αρχιτεκτονική δεδομένων
  en: data infrastructure, data architecture
  es: infraestructura de datos, arquitectura de datos
  et: andmetaristu, andmearhitektuur
  fi: datainfrastruktuuri, tietoarkkitehtuuri, data-arkkitehtuuri
  fr: infrastructure de données, architecture de données
  ga: bonneagar sonraí, ailtireacht sonraí
  hr: podatkovna infrastruktura, arhitektura podataka
  hu: adatinfrastruktúra, adatarchitektúra, adatinfrastruktúrai, adatarchitektúrák
  it: infrastruttura dati, architettura dei dati
  lt: duomenų infrastruktūra, duomenų architektūra
  lv: datu infrastruktūra, datu arhitektūra
  mt: infrastruttura tad-data, arkitettura tad-data
  nl: data-infrastructuur, data-architectuur, gegevensinfrastructuur
  pl: infrastruktura danych, architektura danych
  pt: infraestrutura de dados, arquitetura de dados
  ro: infrastructură de date, arhitectura datelor
  sk: dátová infraštruktúra, dátová architektúra
  sl: podatkovna infrastruktura, podatkovna arhitektura
  sv: datainfrastruktur, dataarkitektur
  see: data platform, data space, IT infrastructure

data consulting:
  bg: консултации за данни, анализатор на данни, инженер по данни
  cs: datové poradenství, datový analytik, datoví analytici, datový inženýr
  da: datarådgivning, dataanalytiker
  de: Datenberatung, Datenanalyst, Dateningenieur
  el: σύμβουλος δεδομένων, αναλυτής δεδομένων, data analyst
  en: data consulting, data analyst, data engineer
  es: consultoría de datos, analista de datos, ingeniero de datos, data analyst, consultor de datos
  et: andmenõustamine, andmeanalüütik, andmeinsener, andmenõustamise
  fi: datakonsultointi, data-analyytikko, datainsinööri, datakonsultoinnin
  fr: conseil en données, analyste de données, ingénieur données, data analyst, consultant data, cabinet data
  ga: comhairleoireacht sonraí, anailísí sonraí, anailísithe sonraí
  hr: savjetovanje o podacima, analitičar podataka, podatkovni inženjer, data analyst
  hu: adattanácsadás, adatelemző, adatmérnök
  it: consulenza sui dati, analista dati, ingegnere dei dati, data analyst
  lt: duomenų konsultacijos, duomenų analitikas
  lv: datu konsultācijas, datu analītiķis
  mt: konsulenza dwar id-data, analista tad-data, data analyst
  nl: dataconsultancy, data-analist, data-engineer
  pl: doradztwo w zakresie danych, analityk danych, inżynier danych, analitycy danych
  pt: consultoria de dados, analista de dados, engenheiro de dados, data analyst
  ro: consultanță în domeniul datelor, analist de date, data analyst
  sk: dátové poradenstvo, dátový analytik, dátový inžinier
  sl: podatkovno svetovanje, podatkovni analitik, podatkovni inženir
  sv: datarådgivning, dataanalytiker, dataingenjör
  see: data science, IT consulting

data reuse:
  bg: използване на данни, повторно използване на данни
  cs: využití dat, opětovné použití dat, příklady využití dat
  da: dataanvendelse, genbrug af data, videreanvendelse af data
  de: Datenweiterverwendung, Anwendungsfall
  el: χρήση δεδομένων, περαιτέρω χρήση δεδομένων
  en: data reuse, data use case, secondary use of data, use cases
  es: caso de uso de datos, uso secundario de datos, reutilizar datos, casos de uso
  et: andmete kasutamine, andmete kasutamise
  fi: tietojen uudelleenkäyttö, datan hyödyntäminen, toisiokäyttö
  fr: réutilisation de données, cas d'usage des données, réutiliser des données
  ga: cás úsáide sonraí
  hr: korištenje podataka
  hu: adatok újrafelhasználása, adatfelhasználás
  it: riuso dei dati, caso d'uso dei dati
  lt: pakartotinis duomenų naudojimas, duomenų panaudojimas
  lv: datu atkalizmantošana, datu izmantošana
  mt: użu mill-ġdid tad-data, użu tad-data
  nl: hergebruik van gegevens, datagebruik
  pl: ponowne wykorzystanie danych, wykorzystanie danych
  pt: utilização de dados, reutilizar dados, casos de uso
  ro: utilizarea datelor, cazuri de utilizare
  sk: opätovné použitie údajov, využitie údajov
  sl: uporaba podatkov
  sv: vidareutnyttjande av data, dataanvändning
  see: open data, data sharing

spatial database:
  bg: пространствена база данни, PostGIS
  cs: prostorová databáze, geodatabáze, PostGIS
  da: geodatabase, rumlig database, PostGIS
  de: Geodatenbank, räumliche Datenbank, PostGIS
  el: χωρική βάση δεδομένων, γεωβάση, PostGIS
  en: spatial database, geodatabase, PostGIS
  es: base de datos espacial, geodatabase, PostGIS
  et: ruumiandmebaas, geoandmebaas, PostGIS, ruumiandmebaasi, geoandmebaasi
  fi: paikkatietokanta, PostGIS
  fr: base de données spatiale, base de données géographiques, PostGIS
  ga: bunachar sonraí spásúil, PostGIS
  hr: prostorna baza podataka, PostGIS
  hu: téradatbázis, térinformatikai adatbázis, PostGIS
  it: database spaziale, database geografico, PostGIS
  lt: erdvinė duomenų bazė, geoduomenų bazė, PostGIS
  lv: telpisko datu bāze, ģeodatubāze, PostGIS
  mt: bażi tad-data spazjali, PostGIS
  nl: ruimtelijke database, geodatabase, PostGIS
  pl: baza danych przestrzennych, geobaza, PostGIS
  pt: base de dados espacial, base de dados geográfica, PostGIS
  ro: bază de date spațială, PostGIS
  sk: priestorová databáza, geodatabáza, PostGIS
  sl: prostorska podatkovna baza, PostGIS
  sv: rumslig databas, geodatabas, PostGIS
  see: database, geodata

electronic document:
  bg: електронен документ, образец на документ, е-документ, образец, ?шаблон, образци
  cs: elektronický dokument, šablona dokumentu, vzor žádosti, šablona
  da: elektronisk dokument, dokumentskabelon
  de: elektronisches Dokument, Dokumentvorlage
  el: ηλεκτρονικό έγγραφο, πρότυπο εγγράφου
  en: electronic document, document template
  es: documento electrónico, plantilla de documento, documento digital, plantillas
  et: elektrooniline dokument, dokumendimall, dokumendimalli
  fi: sähköinen asiakirja, asiakirjamalli, asiakirjapohja
  fr: document électronique, modèle de document, document numérique
  ga: doiciméad leictreonach, teimpléad doiciméid
  hr: elektronički dokument, predložak dokumenta, e-dokument, primjer dokumenta, predložak, predlošci
  hu: elektronikus dokumentum, dokumentumsablon
  it: documento elettronico, documento informatico, modello di documento, documento digitale
  lt: elektroninis dokumentas, dokumento šablonas
  lv: elektronisks dokuments, dokumenta veidne
  mt: dokument elettroniku, mudell ta' dokument
  nl: elektronisch document, documentsjabloon
  pl: dokument elektroniczny, szablon dokumentu, e-dokument
  pt: documento eletrónico, modelo de documento, documento digital
  ro: document electronic, șablon de document, acte electronice, șabloane de documente
  sk: elektronický dokument, šablóna dokumentu, vzor žiadosti, ?šablóna
  sl: elektronski dokument, predloga dokumenta, e-dokument, vzorec vloge, predloga
  sv: elektroniskt dokument, dokumentmall
  see: document management, electronic signature

backup software:
  bg: софтуер за архивиране, програма за резервни копия
  cs: zálohovací software, zálohovací program
  da: backupsoftware, backupprogram
  de: Backup-Software, Datensicherungssoftware
  el: λογισμικό αντιγράφων ασφαλείας
  en: backup software, backup solution, backup appliance
  es: software de copia de seguridad, software de backup, programa de backup, Veeam
  et: varundustarkvara
  fi: varmuuskopiointiohjelma, varmistusohjelmisto
  fr: logiciel de sauvegarde, solution de sauvegarde, Veeam, outil de sauvegarde
  ga: bogearraí cúltaca
  hr: softver za sigurnosno kopiranje
  hu: biztonsági mentési szoftver, mentési szoftver
  it: software di backup, programma di backup, Veeam
  lt: atsarginio kopijavimo programa
  lv: rezerves kopēšanas programmatūra
  mt: software tal-backup
  nl: back-upsoftware
  pl: oprogramowanie do backupu, program do kopii zapasowych
  pt: software de cópia de segurança, software de backup, programa de backup, Veeam
  ro: software de backup, program de backup
  sk: zálohovací softvér, zálohovací program
  sl: programska oprema za varnostno kopiranje
  sv: säkerhetskopieringsprogram, backupprogram
  see: backup, cloud backup

photo storage:
  bg: онлайн фотоалбум, съхранение на снимки, снимки в облака, фотоалбум, Google Photos
  cs: úložiště fotek, online fotoalbum, fotky v cloudu, fotoalbum, Google Fotky
  da: fotolagring, online fotoalbum, gemme billeder, Google Fotos, gemme fotos
  de: Fotospeicher, Online-Fotoalbum, Fotos speichern, Fotocloud, Fotoalbum, Fotos sichern, Google Fotos
  el: αποθήκευση φωτογραφιών, αποθήκευση εικόνων, Google Photos
  en: photo storage, online photo album, photo backup, store photos, photo album, save photos
  es: almacenamiento de fotos, álbum de fotos en línea, guardar fotos, álbum de fotos, fotos en la nube
  et: fotode hoiustamine, veebialbum, fotode hoiustamise
  fi: valokuvien tallennus, verkkoalbumi, Google Kuvat, kuvien tallennus, kuvien säilytys
  fr: stockage de photos, album photo en ligne, album photos, sauvegarder ses photos, stocker ses photos
  ga: stóráil grianghraf, albam grianghraf ar líne
  hr: pohrana fotografija, online album, fotografije u oblaku, album fotografija, Google Photos
  hu: fényképtárolás, online fotóalbum, Google Fotók, képek tárolása, képek mentése
  it: archiviazione foto, album fotografico online, salvare foto, album foto
  lt: nuotraukų saugykla, nuotraukų albumas internete
  lv: fotoattēlu krātuve, tiešsaistes fotoalbums
  mt: ħżin tar-ritratti, album tar-ritratti onlajn
  nl: foto-opslag, online fotoalbum, foto's opslaan, Google Photos, foto's bewaren
  pl: przechowywanie zdjęć, album zdjęć online, zdjęcia w chmurze, album zdjęć, Google Photos
  pt: armazenamento de fotos, álbum de fotografias online, guardar fotos, álbum de fotos, fotos na nuvem
  ro: stocare fotografii, album foto online, stocare poze, album foto, salvare poze, poze în cloud
  sk: úložisko fotografií, online fotoalbum, fotky v cloude, fotoalbum, Google Fotky
  sl: shranjevanje fotografij, spletni fotoalbum, fotografije v oblaku, fotoalbum, Google Photos
  sv: bildlagring, fotolagring, fotoalbum på nätet, spara bilder, Google Foto, spara foton
  see: cloud storage, photo, digital asset management

measurement data:
  bg: данни от измервания, измервателни данни, измервам
  cs: naměřená data, data z měření, měření dat, naměřené hodnoty, měřit
  da: måledata, måleresultater, målte værdier, målinger
  de: Messdaten, Messwerte, Messreihe, Messungen
  el: μετρήσεις
  en: measurement data, measurements, readings, measured values, measurement results
  es: datos de medición, mediciones
  et: mõõteandmed, mõõtmistulemused, mõõtmine, mõõtmised, mõõtmisandmed
  fi: mittaustiedot, mittausdata, mittaustulokset, mittaustulos, mittausarvot, mittaukset
  fr: données de mesure, relevés, mesures
  ga: sonraí tomhais, tomhas, tomhais
  hr: mjerni podaci, rezultati mjerenja, mjerenje, mjeriti
  hu: mérési adatok, mért adatok, mért értékek
  it: dati di misura, valori misurati, misurazioni
  lt: matavimo duomenys, matavimų rezultatai, matavimai
  lv: mērījumu dati, mērījumi, mērīšana
  mt: data tal-kejl, kejl, qisien
  nl: meetgegevens, meetwaarden, metingen, meting
  pl: dane pomiarowe, wyniki pomiarów, pomiar, mierzyć, pomiary, pomiarów
  pt: dados de medição, medições
  ro: date de măsurare, măsurători
  sk: namerané údaje, údaje z meraní, merať, meranie, namerané hodnoty
  sl: merilni podatki, meritve, meritev, merjenje
  sv: mätdata, mätresultat
  see: sensor data, time series

usage data:
  bg: данни за използване, статистика за използване
  cs: data o používání, statistiky využití
  da: brugsdata, brugsstatistik
  de: Nutzungsdaten, Nutzungsstatistik
  el: δεδομένα χρήσης, στατιστικά χρήσης
  en: usage data, usage statistics, user data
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

data import:
  bg: импортиране на данни, зареждане на данни
  cs: import dat, nahrání dat
  da: dataimport, upload af data, uploade, importere data
  de: Datenimport, Daten hochladen, Datenupload, hochladen, Upload, Daten importieren
  el: εισαγωγή αρχείων δεδομένων, μεταφόρτωση δεδομένων
  en: data import, data upload, data ingestion
  es: importación de datos, carga de datos, subir datos
  et: andmete import, andmete üleslaadimine, andmete impordi, andmete üleslaadimise
  fi: tietojen tuonti, datan lataus palveluun, lataa palveluun, upload, tuoda tietoja
  fr: import de données, chargement de données, ingestion de données
  ga: iompórtáil sonraí, uaslódáil sonraí
  hr: uvoz podataka, učitavanje podataka
  hu: adatimport, adatfeltöltés, feltöltés, feltölteni, upload, adatimportok
  it: importazione dati, caricamento dati
  lt: duomenų importas, duomenų įkėlimas
  lv: datu imports, datu augšupielāde, datu augšupielāžu
  mt: importazzjoni tad-data, upload tad-data
  nl: gegevensimport, data-import, data uploaden, uploaden, importeren van data
  pl: import danych, przesyłanie danych do systemu, ładowanie danych, importować dane, wgrać dane
  pt: importação de dados, carregamento de dados
  ro: import de date, încărcarea datelor
  sk: import údajov, nahrávanie dát
  sl: uvoz podatkov, nalaganje podatkov
  sv: dataimport, ladda upp data, ladda upp, upload, importera data
  see: data integration, data download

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
  fr: extraction de données, extraction d'informations
  ga: eastóscadh sonraí
  hr: ekstrakcija podataka, izdvajanje podataka
  hu: adatkinyerés, adatkivonat, adatkivonatok
  it: estrazione dati, estrazione di informazioni
  lt: duomenų išgavimas, duomenų išrinkimas
  lv: datu izgūšana, datu izguve
  mt: estrazzjoni ta' informazzjoni mid-dokumenti
  nl: gegevensextractie, data-extractie
  pl: ekstrakcja danych, wydobywanie danych z dokumentów
  pt: extração de dados, extração de informação
  ro: extragere de informații
  sk: extrakcia údajov, získavanie údajov z dokumentov
  sl: ekstrakcija podatkov, pridobivanje podatkov iz dokumentov
  sv: dataextraktion
  see: web scraping, document processing, data integration

data monitoring:
  bg: мониторинг на данни, наблюдение на данни
  cs: monitoring dat, profilování dat
  da: dataovervågning, dataprofilering
  de: Datenüberwachung, Data Observability, Datenprofiling
  el: παρακολούθηση δεδομένων
  en: data monitoring, data observability, data profiling
  es: monitorización de datos, observabilidad de datos, perfilado de datos
  et: andmeseire, andmete profileerimine, andmete profileerimise
  fi: datan seuranta, datan profilointi
  fr: surveillance des données, observabilité des données, profilage de jeux de données
  ga: monatóireacht sonraí, próifíliú sonraí
  hr: praćenje podataka, profiliranje podataka
  hu: adatmonitorozás, adatprofilozás
  it: monitoraggio dei dati, osservabilità dei dati
  lt: duomenų stebėsena, duomenų profiliavimas
  lv: datu uzraudzība, datu profilēšana
  mt: monitoraġġ tad-data
  nl: datamonitoring, dataprofilering
  pl: monitorowanie danych, profilowanie danych
  pt: monitorização de dados, observabilidade de dados
  ro: monitorizarea datelor, profilarea datelor
  sk: monitorovanie údajov, profilovanie dát
  sl: spremljanje podatkov, profiliranje podatkov
  sv: dataövervakning, dataprofilering
  see: data quality, data validation

data cooperative:
  bg: кооператив за данни
  cs: datové družstvo, datových družstev
  da: datakooperativ, datafællesskab
  de: Datengenossenschaft, Datenkooperative
  el: συνεταιρισμός δεδομένων
  en: data cooperative, data commons, data community
  es: cooperativa de datos, comunes de datos
  et: andmeühistu
  fi: dataosuuskunta
  fr: coopérative de données, communs de données
  ga: comharchumann sonraí
  hr: podatkovna zadruga
  hu: adatszövetkezet, adatszövetkezetek
  it: cooperativa di dati, beni comuni di dati
  lt: duomenų kooperatyvas
  lv: datu kooperatīvs
  mt: kooperattiva tad-data
  nl: datacoöperatie, gegevenscoöperatie
  pl: spółdzielnia danych, spółdzielnia danych osobowych
  pt: cooperativa de dados
  ro: cooperativă de date
  sk: dátové družstvo
  sl: podatkovna zadruga
  sv: datakooperativ, datagemenskap
  see: data sharing, data intermediary

data clean room:
  bg: защитена среда за анализ на данни
  cs: bezpečné prostředí pro zpracování dat, data clean room
  da: sikkert databehandlingsmiljø, data clean room
  de: sichere Verarbeitungsumgebung, Data Clean Room
  el: ασφαλές περιβάλλον επεξεργασίας, data clean room
  en: data clean room, secure processing environment, safe haven
  es: entorno de tratamiento seguro, data clean room
  et: turvaline töötlemiskeskkond
  fi: tietoturvallinen käyttöympäristö, data clean room
  fr: environnement de traitement sécurisé, bulle sécurisée, data clean room
  ga: timpeallacht phróiseála shlán
  hr: sigurno okruženje za obradu, data clean room
  hu: biztonságos adatkezelési környezet, data clean room
  it: ambiente di trattamento sicuro, data clean room
  lt: saugi duomenų tvarkymo aplinka
  lv: droša apstrādes vide
  mt: ambjent ta' pproċessar sigur
  nl: beveiligde verwerkingsomgeving, data clean room
  pl: bezpieczne środowisko przetwarzania, data clean room
  pt: ambiente de tratamento seguro, data clean room
  ro: mediu de prelucrare securizat, data clean room
  sk: bezpečné prostredie spracúvania, data clean room
  sl: varno okolje za obdelavo, data clean room
  sv: säker behandlingsmiljö, data clean room
  see: privacy-enhancing technology, data sharing, research data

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

analytical database:
  bg: аналитична база данни, OLAP
  cs: analytická databáze, OLAP
  da: analysedatabase, OLAP
  de: analytische Datenbank, OLAP, spaltenorientierte Datenbank
  el: αναλυτική βάση δεδομένων, OLAP
  en: analytical database, columnar database, OLAP
  es: base de datos analítica, OLAP
  et: analüütiline andmebaas, OLAP
  fi: analyyttinen tietokanta, OLAP
  fr: base de données analytique, OLAP
  ga: bunachar sonraí anailíseach, OLAP
  hr: analitička baza podataka, OLAP
  hu: analitikus adatbázis, OLAP
  it: database analitico, OLAP
  lt: analitinė duomenų bazė, OLAP
  lv: analītiskā datubāze, OLAP
  mt: bażi tad-data analitika, OLAP
  nl: analytische database, OLAP
  pl: analityczna baza danych, OLAP
  pt: base de dados analítica, OLAP
  ro: bază de date analitică, OLAP
  sk: analytická databáza, OLAP
  sl: analitična podatkovna baza, OLAP
  sv: analysdatabas, OLAP
  see: data warehouse, database

data lab:
  bg: лаборатория за данни, експертен център за данни
  cs: datová laboratoř, datové kompetenční centrum
  da: datalaboratorium, datakompetencecenter, datalaboratorier, datakompetencecentre
  de: Datenlabor, Datenkompetenzzentrum
  el: εργαστήριο δεδομένων
  en: data lab, data competence centre, data office
  es: laboratorio de datos, oficina del dato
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
  nl: ordeningsplan, archiefordening, selectielijst
  pl: jednolity rzeczowy wykaz akt, wykaz akt
  pt: plano de classificação documental
  ro: nomenclator arhivistic
  sk: registratúrny plán
  sl: klasifikacijski načrt, načrt klasifikacijskih znakov
  sv: dokumenthanteringsplan, klassificeringsplan för handlingar
  see: records management

document search:
  bg: търсене в документи, правно търсене на документи
  cs: vyhledávání v dokumentech, e-discovery
  da: dokumentsøgning, e-discovery
  de: Dokumentensuche, E-Discovery, Dokumente suchen, Dokumente finden
  el: αναζήτηση εγγράφων, e-discovery
  en: document search, e-discovery, search documents, find documents
  es: búsqueda de documentos, descubrimiento electrónico, buscador de documentos
  et: dokumendiotsing, e-discovery
  fi: asiakirjahaku, e-discovery, asiakirjahaun
  fr: recherche documentaire, recherche de documents, retrouver un document
  ga: cuardach doiciméad
  hr: pretraživanje dokumenata, e-discovery
  hu: dokumentumkeresés, e-discovery
  it: ricerca documenti, e-discovery
  lt: dokumentų paieška
  lv: dokumentu meklēšana
  mt: tiftix tad-dokumenti
  nl: documenten zoeken, e-discovery
  pl: wyszukiwanie dokumentów, e-discovery, znaleźć dokument, szukanie dokumentów
  pt: pesquisa de documentos
  ro: căutare de documente
  sk: vyhľadávanie dokumentov
  sl: iskanje dokumentov
  sv: dokumentsökning, e-discovery
  see: document management, search engine

mobile data collection:
  bg: мобилно събиране на данни, теренни данни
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
  bg: архивиране на телефон, копие на контакти, бекъп на телефон, архив на телефон
  cs: záloha telefonu, záloha mobilu, zálohovat telefon, zálohovat mobil
  da: backup af telefon, mobilbackup
  de: Handy-Backup, Handy sichern, Handydaten sichern
  el: αντίγραφο ασφαλείας κινητού, backup κινητού
  en: phone backup, mobile backup, back up phone, WhatsApp backup, iPhone backup
  es: copia de seguridad del móvil, copia del móvil, copia de WhatsApp
  et: telefoni varundamine, telefoni varukoopia
  fi: puhelimen varmuuskopiointi, kännykän varmuuskopio
  fr: sauvegarde de téléphone, sauvegarde mobile
  ga: cúltaca fóin
  hr: sigurnosna kopija mobitela, backup mobitela, kopija mobitela
  hu: telefon biztonsági mentése, telefonmentés, telefon mentése, mobil mentése
  it: backup del telefono, backup del cellulare, salvare dati telefono, backup iPhone
  lt: telefono atsarginė kopija, telefono kopija
  lv: tālruņa rezerves kopija
  mt: backup tal-mowbajl
  nl: telefoonback-up, back-up van telefoon, telefoon back-uppen
  pl: kopia zapasowa telefonu, backup telefonu, kopia telefonu
  pt: cópia de segurança do telemóvel, backup do telemóvel, backup do WhatsApp
  ro: backup telefon, copie de siguranță telefon, salvare date telefon, backup iPhone, backup WhatsApp
  sk: záloha telefónu, záloha mobilu, zálohovať telefón
  sl: varnostna kopija telefona, kopija telefona, backup telefona
  sv: säkerhetskopiera mobilen, mobilbackup, säkerhetskopiera telefon
  see: backup, smartphone

database backup:
  bg: архивиране на база данни, архивиране на сървър
  cs: záloha databáze, záloha serveru
  da: databasebackup, serverbackup
  de: Datenbank-Backup, Server-Backup, Datenbanksicherung
  el: αντίγραφο ασφαλείας βάσης δεδομένων
  en: database backup, server backup
  es: copia de seguridad de bases de datos, copia de seguridad del servidor
  et: andmebaasi varundus, serveri varundus
  fi: tietokannan varmuuskopiointi, palvelimen varmuuskopiointi
  fr: sauvegarde de base de données, sauvegarde de serveur
  ga: cúltaca bunachair, cúltaca freastalaí
  hr: sigurnosna kopija baze podataka, sigurnosna kopija poslužitelja
  hu: adatbázismentés, szervermentés
  it: backup del database, backup del server
  lt: duomenų bazės atsarginė kopija, serverio atsarginė kopija
  lv: datubāzes rezerves kopija, servera rezerves kopija
  mt: backup tal-bażi tad-data, backup tas-server
  nl: databaseback-up, serverback-up
  pl: kopia zapasowa bazy danych, backup serwera
  pt: cópia de segurança da base de dados, backup do servidor
  ro: backup bază de date, backup server
  sk: záloha databázy, záloha servera
  sl: varnostna kopija podatkovne baze, varnostna kopija strežnika
  sv: databasbackup, serverbackup
  see: backup, database

search index:
  bg: индексиране, Elasticsearch
  cs: vyhledávací index, indexování, Elasticsearch
  da: søgeindeks, indeksering, Elasticsearch
  de: Suchindex, Indexierung, Elasticsearch
  el: ευρετήριο αναζήτησης, Elasticsearch
  en: search index, indexing, Elasticsearch
  es: índice de búsqueda, indexación, Elasticsearch
  et: otsinguindeks, indekseerimine, Elasticsearch, otsinguindeksi, indekseerimise
  fi: hakuindeksi, indeksointi, Elasticsearch, indeksoinnin
  fr: index de recherche, indexation, Elasticsearch
  ga: innéacs cuardaigh, innéacsú, Elasticsearch, innéacsaithe
  hr: indeks pretraživanja, indeksiranje, Elasticsearch
  hu: keresőindex, indexelés, Elasticsearch
  it: indice di ricerca, indicizzazione, Elasticsearch
  lt: paieškos indeksas, indeksavimas, Elasticsearch
  lv: meklēšanas indekss, indeksēšana, Elasticsearch
  mt: indiċi tat-tiftix, indiċjar, Elasticsearch
  nl: zoekindex, indexering, Elasticsearch
  pl: indeks wyszukiwania, indeksowanie, Elasticsearch
  pt: índice de pesquisa, indexação, Elasticsearch
  ro: index de căutare, indexare, Elasticsearch
  sk: vyhľadávací index, indexovanie, Elasticsearch
  sl: iskalni indeks, indeksiranje, Elasticsearch
  sv: sökindex, indexering, Elasticsearch
  see: search engine, database

data mapping:
  bg: съпоставяне на данни, картографиране на полета
  cs: mapování dat, mapování polí
  da: datamapping, feltmapping
  de: Datenmapping, Datenzuordnung
  el: αντιστοίχιση δεδομένων
  en: data mapping, schema mapping, crosswalk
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
  da: administrative data
  de: Verwaltungsdaten
  el: διοικητικά δεδομένα, δεδομένα μητρώων
  en: administrative data
  es: datos administrativos, datos de registros
  et: haldusandmed
  fi: hallinnolliset tiedot, rekisteritiedot
  fr: données administratives, données de registres
  ga: sonraí riaracháin
  hr: administrativni podaci, podaci iz registara
  hu: közigazgatási adatok, nyilvántartási adatok
  it: dati amministrativi, dati di registro
  lt: administraciniai duomenys, registrų duomenys
  lv: administratīvie dati, reģistru dati
  mt: data amministrattiva
  nl: administratieve gegevens, registergegevens
  pl: dane administracyjne, dane rejestrowe
  pt: dados administrativos, dados de registos
  ro: date administrative, date din registre
  sk: administratívne údaje, údaje z registrov
  sl: administrativni podatki, registrski podatki
  sv: administrativa data
  see: base register, public administration, statistics

open science cloud:
  bg: европейски облак за отворена наука, EOSC
  cs: evropský cloud pro otevřenou vědu, EOSC
  da: europæisk åben videnskabssky, EOSC
  de: Europäische Cloud für offene Wissenschaft, Forschungscloud, EOSC
  el: ευρωπαϊκό νέφος ανοικτής επιστήμης, EOSC
  en: open science cloud, research cloud, EOSC
  es: nube europea de la ciencia abierta, nube de investigación, EOSC
  et: avatud teaduse pilv, teaduspilv, EOSC
  fi: avoimen tieteen pilvi, tutkimuspilvi, EOSC
  fr: nuage européen pour la science ouverte, cloud de recherche, EOSC
  ga: néal na heolaíochta oscailte, EOSC
  hr: europski oblak za otvorenu znanost, EOSC
  hu: európai nyílt tudományosadat-felhő, kutatói felhő, EOSC
  it: cloud europeo per la scienza aperta, cloud per la ricerca, EOSC
  lt: atvirojo mokslo debesija, mokslo debesija, EOSC
  lv: atvērtās zinātnes mākonis, EOSC
  mt: cloud għax-xjenza miftuħa, EOSC
  nl: openwetenschapscloud, onderzoekscloud, EOSC
  pl: europejska chmura otwartej nauki, chmura dla nauki, EOSC
  pt: nuvem europeia para a ciência aberta, EOSC
  ro: cloud european pentru știința deschisă, EOSC
  sk: európsky cloud pre otvorenú vedu, EOSC
  sl: evropski oblak odprte znanosti, EOSC
  sv: öppna forskningsmolnet, forskningsmoln, EOSC
  see: research data, research infrastructure, cloud computing

data journalism:
  bg: журналистика на данни
  cs: datová žurnalistika
  da: datajournalistik
  de: Datenjournalismus
  el: δημοσιογραφία δεδομένων
  en: data journalism, data story, data storytelling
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

video storage:
  bg: съхранение на видео, видеоархив, видеа в облака
  cs: úložiště videí, videoarchiv, videa v cloudu
  da: videolagring, videoarkiv
  de: Videospeicher, Videoarchiv, Video-Hosting
  el: αποθήκευση βίντεο, αποθήκευση video
  en: video storage, video archive, video hosting, store videos, host videos, upload videos
  es: almacenamiento de vídeo, alojamiento de vídeos, guardar vídeos, subir vídeos
  et: videote salvestus, videoarhiiv
  fi: videoiden tallennus, videoarkisto
  fr: stockage vidéo, hébergement vidéo, archives vidéo, héberger des vidéos, hébergeur de vidéos
  ga: stóráil físeán, cartlann físeán
  hr: pohrana videozapisa, videoarhiv, video u oblaku
  hu: videotárolás, videóarchívum, videótár, videóarchívumok
  it: archiviazione video, archivio video, hosting video, caricare video
  lt: vaizdo įrašų saugykla, vaizdo archyvas
  lv: video krātuve, videoarhīvs
  mt: ħżin tal-vidjos, arkivju tal-vidjos
  nl: video-opslag, videoarchief, videohosting, videoarchieven
  pl: przechowywanie wideo, archiwum wideo, hosting wideo, filmy w chmurze
  pt: armazenamento de vídeo, arquivo de vídeo, guardar vídeos, alojar vídeos
  ro: stocare video, arhivă video, stocare filme, încarc videoclipuri
  sk: úložisko videí, videoarchív, videá v cloude
  sl: shranjevanje videoposnetkov, videoarhiv, videi v oblaku
  sv: videolagring, videoarkiv
  see: cloud storage, video streaming, video
