# Formats: file formats, documents, interfaces, downloads, languages, images.

file format:
  bg: файлов формат, формат на данните, вид файл
  cs: formát souboru, datový formát, typ souboru
  da: filformat, dataformat, filtype, format
  de: Dateiformat, Datenformat, Format, Dateityp
  el: μορφότυπο αρχείου, μορφή αρχείου, τύπος αρχείου
  en: file format, data format, file type
  es: formato de archivo, formato de fichero, formato de datos, formatos
  et: failivorming, andmevorming, failiformaat, failitüüp, formaat, failiformaadi, formaadi
  fi: tiedostomuoto, tiedostoformaatti, tiedostomuodot
  fr: format de fichier, format de données, ?formats
  ga: formáid comhaid, formáid sonraí
  hr: format datoteke, format podataka, vrsta datoteke
  hu: fájlformátum, adatformátum, fájltípus, formátum, fájlformátumok, adatformátumok
  it: formato di file, formato dei dati, formati
  lt: failo formatas, duomenų formatas, formatas
  lv: faila formāts, datu formāts, formāts
  mt: format tal-fajl, format tad-data
  nl: bestandsformaat, bestandstype, formaat
  pl: format pliku, format danych, typ pliku
  pt: formato de ficheiro, formato de dados, ?formatos, formato de arquivo
  ro: format de fișier, format de date
  sk: formát súboru, formát údajov
  sl: oblika datoteke, format datoteke, podatkovni format, tip datoteke
  sv: filformat, dataformat, format, filtyp
  see: computer file, data conversion
  see bg: разширение на файл
  see cs: přípona souboru
  see en: file extension
  see es: extensión de archivo
  see fi: tiedostopääte
  see fr: extension de fichier
  see hr: nastavak datoteke
  see hu: kiterjesztés
  see it: estensione file
  see nl: bestandsextensie
  see pl: rozszerzenie pliku
  see pt: extensão de ficheiro
  see ro: extensie fișier
  see sk: prípona súboru
  see sl: končnica datoteke
  see sv: filändelse

spreadsheet:
  bg: електронна таблица, ?таблица
  cs: ?tabulka, tabulkový soubor, ?tabulek
  da: regneark, ?tabel
  de: ?Tabelle, Tabellenkalkulation
  el: υπολογιστικό φύλλο, λογιστικό φύλλο, φύλλο εργασίας
  en: spreadsheet, ?table
  es: hoja de cálculo, ?tabla
  et: ?tabel, arvutustabel, tabelarvutus, ?tabelid
  fi: ?taulukko, taulukkolaskenta
  fr: tableur, feuille de calcul, ?tableau
  ga: scarbhileog, ?tábla, scarbhileoga, scarbhileoige
  hr: proračunska tablica, ?tablica, ?tabela
  hu: táblázat, számolótábla, táblázatok
  it: foglio di calcolo, ?tabella, foglio elettronico
  lt: skaičiuoklė, ?lentelė
  lv: izklājlapa, ?tabula
  mt: spreadsheet, ?tabella, spreadsheets
  nl: spreadsheet, rekenblad, ?tabel, ?tabellen
  pl: arkusz kalkulacyjny, ?tabela, ?arkusz
  pt: folha de cálculo, ?tabela, planilha
  ro: foaie de calcul, ?tabel, foi de calcul, ?tabele
  sk: ?tabuľka, tabuľkový súbor, ?tabuliek
  sl: preglednica, ?tabela, razpredelnica
  sv: kalkylblad, kalkylark, ?tabell
  see: CSV, data table, Excel
  see da: Google Sheets
  see de: Google Sheets
  see fi: Google Sheets
  see hu: Google Táblázatok
  see nl: Google Sheets
  see sv: Google Sheets

Excel:
  bg: Excel, ексел, XLSX, XLS
  cs: Excel, excelový, XLSX, XLS
  da: Excel, Excel-ark, Excel-fil, XLSX, XLS
  de: Excel, Excel-Datei, Excel-Tabelle, XLSX, XLS
  el: Excel, xls, XLSX
  en: Excel, Excel file, XLS, XLSX
  es: Excel, archivo Excel, XLS, XLSX
  et: Excel, XLSX, XLS
  fi: Excel, Excel-tiedosto, XLSX, XLS
  fr: Excel, fichier Excel, XLS, XLSX
  ga: Excel, XLSX, XLS
  hr: Excel, XLSX, XLS
  hu: Excel, Excel-tábla, XLSX, XLS
  it: Excel, file Excel, XLS, XLSX
  lt: Excel, XLSX, XLS
  lv: Excel, XLSX, XLS
  mt: Excel, XLSX, XLS
  nl: Excel, Excel-bestand, XLSX, XLS
  pl: Excel, XLSX, XLS
  pt: Excel, XLS, XLSX
  ro: Excel, XLS, XLSX
  sk: Excel, excelový, XLSX, XLS
  sl: Excel, XLSX, XLS
  sv: Excel, Excel-fil, XLSX, XLS
  see: spreadsheet, CSV
  broader: spreadsheet

machine-readable data:
  bg: машинночетими данни, машинночетим формат
  cs: strojově čitelná data, strojově čitelný formát
  da: maskinlæsbare data, maskinlæsbar
  de: maschinenlesbare Daten, maschinenlesbar
  el: μηχαναγνώσιμα δεδομένα, μηχαναγνώσιμος
  en: machine-readable data, machine-readable
  es: datos legibles por máquina, legible por máquina
  et: masinloetavad andmed, masinloetav
  fi: koneluettava, koneluettava data
  fr: données lisibles par machine, lisible par machine
  ga: sonraí inléite ag meaisín
  hr: strojno čitljivi podaci, strojno čitljiv
  hu: géppel olvasható adatok, géppel olvasható
  it: dati leggibili da macchina, leggibile da macchina
  lt: kompiuterio skaitomi duomenys, kompiuterio skaitomas
  lv: mašīnlasāmi dati, mašīnlasāms
  mt: data li tinqara minn magna
  nl: machineleesbare data, machineleesbaar
  pl: dane nadające się do odczytu maszynowego, odczyt maszynowy
  pt: dados legíveis por máquina, legível por máquina
  ro: date prelucrabile automat, date lizibile automat
  sk: strojovo čitateľné údaje, strojovo čitateľný
  sl: strojno berljivi podatki, strojno berljiv
  sv: maskinläsbara data, maskinläsbar
  see: file format, open data, structured data

text document:
  bg: текстов документ
  cs: textový dokument
  da: tekstdokument
  de: Textdokument
  el: έγγραφο κειμένου
  en: text document
  es: documento de texto
  et: tekstidokument, tekstidokumendi
  fi: tekstiasiakirja, tekstidokumentti
  fr: document texte
  ga: cáipéis téacs
  hr: tekstualni dokument
  hu: szöveges dokumentum
  it: documento di testo
  lt: tekstinis dokumentas
  lv: teksta dokuments
  mt: dokument tat-test
  nl: tekstdocument
  pl: dokument tekstowy
  pt: documento de texto
  ro: document text
  sk: textový dokument
  sl: besedilni dokument
  sv: textdokument
  see: PDF, office software, word processor, Microsoft Word
  see en: ODT
  see es: ODT
  see fr: ODT
  see it: ODT
  see pl: pismo
  see pt: ODT

Microsoft Word:
  bg: Word, Word файл, DOCX, Microsoft Word
  cs: Word, dokument Word, DOCX, Microsoft Word
  da: Word, Word-dokument, Word-fil, DOC, DOCX, Microsoft Word
  de: Word, Word-Datei, Word-Dokument, DOC, DOCX, Microsoft Word
  el: Word, κειμενογράφος Word, doc, DOCX, Microsoft Word
  en: ?Word, Word document, DOCX, Microsoft Word
  es: Word, documento Word, archivo Word, DOCX, Microsoft Word
  et: Word, Wordi dokument, DOCX, Microsoft Word
  fi: Word, Word-dokumentti, Word-tiedosto, DOC, DOCX, Microsoft Word
  fr: Word, document Word, fichier Word, DOCX, Microsoft Word
  ga: Word, DOCX, Microsoft Word
  hr: Word, Word dokument, DOCX, Microsoft Word
  hu: Word, Word-dokumentum, Word-fájl, DOC, DOCX, Microsoft Word
  it: Word, documento Word, file Word, DOCX, Microsoft Word
  lt: Word, DOCX, Microsoft Word
  lv: Word, DOCX, Microsoft Word
  mt: Word, DOCX, Microsoft Word
  nl: Word, Word-document, Word-bestand, DOC, DOCX, Microsoft Word
  pl: Word, dokument Word, DOCX, Microsoft Word
  pt: Word, documento Word, ficheiro Word, DOCX, Microsoft Word
  ro: Word, document Word, fișier Word, DOCX, Microsoft Word
  sk: Word, dokument Word, DOCX, Microsoft Word
  sl: Word, Wordov dokument, DOCX, Microsoft Word
  sv: Word, Word-dokument, Word-fil, DOC, DOCX, Microsoft Word
  see: text document, word processor
  broader: text document

plain text:
  bg: обикновен текст, текстов файл
  cs: prostý text, textový soubor
  da: ren tekst, tekstfil, TXT
  de: Klartext, Textdatei, reiner Text, TXT
  el: απλό κείμενο, αρχείο κειμένου, txt
  en: plain text, text file
  es: texto plano, archivo de texto
  et: lihttekst, tekstifail, lihtteksti, tekstifaili
  fi: tekstitiedosto, pelkkä teksti, TXT
  fr: texte brut, fichier texte
  ga: gnáth-théacs, comhad téacs
  hr: običan tekst, tekstualna datoteka
  hu: egyszerű szöveg, szövegfájl, TXT
  it: testo semplice, file di testo
  lt: paprastas tekstas, tekstinis failas
  lv: vienkāršs teksts, teksta fails
  mt: test sempliċi, fajl tat-test
  nl: platte tekst, tekstbestand, TXT
  pl: zwykły tekst, plik tekstowy
  pt: texto simples, ficheiro de texto
  ro: text simplu, fișier text
  sk: obyčajný text, textový súbor
  sl: navadno besedilo, besedilna datoteka
  sv: ren text, textfil, TXT
  see: text document, text corpus, full text
  broader: text document

full text:
  bg: пълен текст
  cs: plný text
  da: fuldtekst
  de: Volltext
  el: πλήρες κείμενο
  en: full text
  es: texto completo
  et: täistekst, täisteksti
  fi: kokoteksti
  fr: texte intégral
  ga: téacs iomlán
  hr: puni tekst
  hu: teljes szöveg
  it: testo completo
  lt: visas tekstas
  lv: pilnteksts
  mt: test sħiħ
  nl: volledige tekst
  pl: pełny tekst
  pt: texto integral
  ro: text integral
  sk: plný text
  sl: polno besedilo
  sv: fulltext
  see: plain text

document:
  bg: документ, документи, официален документ, книжа, документа
  cs: dokument, dokumenty, listina, písemnost, doklad
  da: dokument, dokumenter
  de: Dokument, Dokumente, Unterlagen, Schriftstück
  el: έγγραφο, έγγραφα
  en: document, documents, paperwork, official documents
  es: documento, documentos, documentación, documentos oficiales
  et: dokument, dokumendid
  fi: asiakirja, asiakirjat, dokumentti
  fr: document, documents
  ga: doiciméad, doiciméid, cáipéis, cáipéisí
  hr: dokument, dokumenti, isprava, dokumenata
  hu: dokumentum, dokumentumok, okirat, iratok, okmány, irat, okiratok
  it: documento, documenti, documentazione, documentale
  lt: dokumentas, dokumentai, popieriai
  lv: dokuments, dokumenti
  mt: dokument, dokumenti, karti uffiċjali
  nl: document, documenten, stukken
  pl: dokument, dokumenty, ?akt
  pt: documento, documentos, documentação, documentos oficiais
  ro: document, documente, act oficial, ?acte, ?act, înscris
  sk: dokument, dokumenty, listina, písomnosť, doklad
  sl: dokument, dokumenti, listina, papirji
  sv: dokument, handling, handlingar
  see: document management, reporting, minutes of meeting, PDF
  see es: documental, justificante
  see fr: pièce justificative, justificatif
  see it: allegati, certificati e documenti
  see nl: dossier
  see pt: documental, comprovativo
  see ro: adeverință

publication:
  bg: публикация, публикации, издание, издания
  cs: publikace, tiskovina
  da: publikation, udgivelse, publicere
  de: Publikation, Veröffentlichung, veröffentlichen
  el: δημοσίευση, έκδοση, έντυπες εκδόσεις
  en: publication
  es: publicación, publicaciones
  et: trükis, väljaanne, väljaanded, trükised, publikatsioon
  fi: julkaisu, julkaisut, julkaista
  fr: publication
  ga: foilseachán, foilseacháin
  hr: publikacija
  hu: kiadvány, publikáció, közzététel
  it: pubblicazione, pubblicazioni
  lt: leidinys, publikacija
  lv: publikācija, izdevums
  mt: pubblikazzjoni
  nl: publicatie, publiceren, publicaties
  pl: publikacja
  pt: publicação, publicações
  ro: publicație
  sk: publikácia, publikácií
  sl: publikacija
  sv: publikation, ?skrift, publicera
  see: reporting, scientific publication, book, brochure, magazine
  see lt: leidyba

brochure:
  bg: брошура, листовка
  cs: brožura, leták
  da: pjece, brochure, folder
  de: Broschüre, Flyer
  el: φυλλάδιο
  en: brochure, leaflet, booklet, flyer
  es: folleto, díptico
  et: brošüür
  fi: esite, lehtinen, lehtisen
  fr: brochure, dépliant, flyer, prospectus
  ga: bróisiúr, bileog eolais, leabhráin
  hr: brošura, letak, letci
  hu: brosúra, szórólap, füzet, brosúrák
  it: opuscolo, volantino, brochure, depliant
  lt: brošiūra, lankstinukas
  lv: brošūra, buklets
  mt: fuljett, ktejjeb, leaflet
  nl: brochure, folder, flyer
  pl: broszura, ulotka, ulotek
  pt: folheto, brochura, panfleto
  ro: broșură, pliant, fluturași
  sk: brožúra, leták
  sl: brošura, zgibanka, letak
  sv: broschyr, folder
  see: publication, magazine
  broader: publication

magazine:
  bg: списание
  cs: časopis
  da: tidsskrift
  de: Zeitschrift
  el: ?περιοδικό
  en: magazine, periodical
  es: ?revista
  et: ajakiri
  fi: aikakauslehti
  fr: magazine, revue
  ga: iris, irisí
  hr: časopis
  hu: folyóirat
  it: rivista, periodici
  lt: žurnalas
  lv: žurnāls
  mt: rivista
  nl: tijdschrift
  pl: czasopismo
  pt: ?revista
  ro: ?revistă
  sk: časopis
  sl: revija
  sv: tidskrift
  see: publication, brochure
  broader: publication

press release:
  bg: прессъобщение, съобщение за медиите, прессъобщения
  cs: tisková zpráva, zpráva pro média
  da: pressemeddelelse
  de: Pressemitteilung, Medienmitteilung, Presseinformation, Pressemeldung
  el: δελτίο τύπου, δελτία τύπου, ανακοίνωση τύπου
  en: press release, news release
  es: nota de prensa, comunicado de prensa, ?comunicado
  et: pressiteade, pressiteated
  fi: lehdistötiedote, ?tiedote, mediatiedote
  fr: communiqué de presse
  ga: preaseisiúint, preasráiteas, preaseisiúintí, preasráitis
  hr: priopćenje za medije, priopćenje, izjava za medije
  hu: sajtóközlemény, ?közlemény
  it: comunicato stampa, comunicati stampa
  lt: pranešimas spaudai, pranešimas žiniasklaidai
  lv: preses relīze, paziņojums presei
  mt: stqarrija għall-istampa, stqarrija stampa, press release
  nl: persbericht
  pl: komunikat prasowy, informacja prasowa, ?komunikat, dla prasy
  pt: comunicado de imprensa, nota de imprensa, ?comunicado, press release
  ro: comunicat de presă
  sk: tlačová správa, správa pre médiá
  sl: sporočilo za javnost, novinarsko sporočilo
  sv: pressmeddelande, pressrelease
  see: news, press office
  see bg: за медиите
  see cs: pro novináře
  see en: announcement
  see es: dossier de prensa
  see fr: dossier de presse
  see it: cartella stampa
  see nl: persbericht versturen, nieuwsbericht
  see sl: za medije

minutes of meeting:
  bg: протокол от заседание, стенограма, протокол
  cs: zápis z jednání, ?zápis, protokol z jednání
  da: mødereferat, referat, mødeprotokol, beslutningsreferat
  de: Sitzungsprotokoll, Niederschrift, ?Protokoll
  el: πρακτικά συνεδρίασης, πρακτικά
  en: minutes of meeting, meeting minutes, meeting notes
  es: acta de reunión, ?actas, ?acta, acta del pleno
  et: koosoleku protokoll, istungi protokoll, protokoll, koosolekuprotokoll, protokolli
  fi: pöytäkirja, kokousmuistio, muistio
  fr: procès-verbal, PV, compte rendu réunion
  ga: miontuairiscí
  hr: zapisnik, zapisnik sa sjednice, zapisnici
  hu: jegyzőkönyv, ülésjegyzőkönyv, emlékeztető
  it: verbale, resoconto
  lt: posėdžio protokolas, protokolas
  lv: sēdes protokols, protokols
  mt: minuti tal-laqgħa, minuti
  nl: notulen, besluitenlijst, vergaderverslag, verslag vergadering
  pl: protokół posiedzenia, protokół
  pt: ata, atas, ata da reunião, atas da câmara
  ro: proces-verbal, procese-verbale, minută
  sk: zápisnica
  sl: zapisnik, zapisnik seje
  sv: mötesprotokoll, protokoll, mötesanteckningar, nämndprotokoll
  see: city council, parliament, document, meeting agenda, council resolution, meeting
  see en: proceedings
  see hu: előterjesztés

meeting agenda:
  bg: дневен ред
  cs: program jednání
  da: dagsorden
  de: Tagesordnung, Tagesordnungspunkt
  el: ημερήσια διάταξη
  en: agenda, meeting agenda
  es: orden del día
  et: päevakord, päevakorra
  fi: esityslista
  fr: ordre du jour
  ga: clár oibre cruinnithe
  hr: dnevni red
  hu: napirend
  it: ordine del giorno
  lt: darbotvarkė
  lv: darba kārtība
  mt: aġenda
  nl: agenda vergadering, agendapunt, dagorde
  pl: porządek obrad
  pt: ordem de trabalhos
  ro: ordine de zi
  sk: program zasadnutia
  sl: dnevni red
  sv: dagordning, föredragningslista
  see: minutes of meeting, council meeting, council resolution

council resolution:
  bg: решение на общинския съвет, решения на общинския съвет
  cs: usnesení, usnesení zastupitelstva
  da: byrådsbeslutning
  de: Beschluss, Ratsbeschluss, Ratsbeschlüsse, Beschlüsse
  el: απόφαση δημοτικού συμβουλίου
  en: council resolution, ?resolution, council decision
  es: acuerdo del pleno, acuerdos del pleno, resolución municipal
  et: volikogu otsus
  fi: valtuuston päätös
  fr: délibération, délibérations du conseil, délibérations
  ga: rún comhairle
  hr: zaključak sjednice
  hu: határozat, határozatok
  it: delibera, delibere, deliberazione, deliberazioni
  lt: tarybos sprendimas, savivaldybės sprendimas
  lv: domes lēmums
  mt: riżoluzzjoni tal-kunsill
  nl: raadsbesluit, gemeenteraadsbesluit
  pl: uchwała, uchwał, uchwały rady, uchwały rady miasta, uchwały rady gminy, uchwała rady gminy
  pt: deliberação, deliberações
  ro: hotărâre de consiliu, hotărâri de consiliu, hotărâre de consiliu local, HCL, hotărâri de consiliu local, hotărârea consiliului local
  sk: uznesenie, uznesenie zastupiteľstva
  sl: sklep seje, ?sklepi
  sv: fullmäktigebeslut
  see: minutes of meeting, city council, administrative act, local bylaw, meeting agenda, voting record
  see es: acuerdos junta de gobierno
  see nl: collegebesluit

illustration:
  bg: илюстрация
  cs: ilustrace
  da: illustration
  de: Illustration
  el: εικονογράφηση
  en: illustration
  es: ilustración, ilustraciones
  et: illustratsioon
  fi: kuvitus, kuvituksen
  fr: illustration
  ga: maisiú, léaráidí, maisithe
  hr: ilustracija
  hu: illusztráció
  it: illustrazione
  lt: iliustracija
  lv: ilustrācija
  mt: illustrazzjoni
  nl: illustratie, illustraties
  pl: ilustracja
  pt: ilustração, ilustrações
  ro: ilustrație, ilustrații
  sk: ilustrácia, ilustrácií
  sl: ilustracija
  sv: illustration
  see: chart, visualisation, poster, drawing, pictogram
  see cs: obrázky do knihy
  see el: σκίτσο
  see et: ikoonid
  see lv: ikonas
  see mt: ikoni
  broader: picture

poster:
  bg: плакат
  cs: plakát, plakáty
  da: plakat
  de: Poster, Plakat
  el: αφίσα
  en: poster
  es: póster, pósteres, ?cartel, carteles
  et: plakat, plakatid
  fi: posteri, juliste
  fr: affiche
  ga: póstaer, póstaeir
  hr: plakat
  hu: plakát, plakátok, poszter
  it: ?poster, locandina, ?manifesto
  lt: plakatas
  lv: plakāts
  mt: poster, posters
  nl: poster, affiche
  pl: plakat, afisz
  pt: poster, cartaz
  ro: afiș, afișe
  sk: plagát
  sl: plakat
  sv: poster, affisch
  see: illustration, drawing

logo:
  bg: лого, емблема
  cs: logo, logotyp
  da: logo
  de: Logo, Logos
  el: λογότυπο, έμβλημα, λόγκο
  en: logo
  es: logotipo, logo, logos
  et: logo
  fi: logo
  fr: logo, logos
  ga: lógó, lógónna
  hr: logotip
  hu: logó
  it: logo, loghi
  lt: logotipas
  lv: logotips, ?logo
  mt: logo, logos
  nl: logo, logo's
  pl: logo, logotyp
  pt: logotipo, logo, logos
  ro: siglă, logo, logouri
  sk: logo, logotyp
  sl: logotip
  sv: logotyp, logo
  see: image file, coat of arms, flag, pictogram
  see bg: символ
  see da: symbol
  see de: Symbole
  see fi: symboli
  see hu: jelkép
  see sv: symboler

coat of arms:
  bg: герб
  cs: znak města, erb
  da: byvåben
  de: Wappen
  el: οικόσημο
  en: coat of arms
  es: escudo, escudo heráldico
  et: vapp
  fi: vaakuna
  fr: blason, armoiries
  ga: armas, armais
  hr: grb
  hu: címer
  it: stemma
  lt: herbas
  lv: ģerbonis
  mt: ?arma
  nl: ?wapen, wapenschild, gemeentewapen
  pl: herb, godło
  pt: brasão, brasões
  ro: stemă
  sk: erb
  sl: grb
  sv: kommunvapen
  see: logo, heraldry, flag, pictogram

flag:
  bg: знаме, знамена
  cs: vlajka, vlajek
  da: flag
  de: Flagge, Fahne
  el: σημαία
  en: flag
  es: bandera
  et: lipp, lipud
  fi: ?lippu
  fr: drapeau
  ga: bratach, bratacha
  hr: zastava
  hu: zászló
  it: bandiera, bandiere
  lt: vėliava
  lv: karogs
  mt: bandiera, bnadar
  nl: vlag, vlaggen
  pl: flaga
  pt: bandeira
  ro: steag, steaguri
  sk: vlajka, vlajok
  sl: zastava
  sv: flagga
  see: logo, coat of arms, pictogram

pictogram:
  bg: пиктограма
  cs: piktogram
  da: ikon, piktogram
  de: Piktogramm, Icon
  el: εικονόγραμμα
  en: icon, pictogram
  es: icono, pictograma
  et: piktogramm
  fi: kuvake, ikoni, piktogrammi
  fr: pictogramme, icônes
  ga: picteagram
  hr: piktogram
  hu: piktogram, ikon, piktogramok
  it: ?icona, pittogramma
  lt: piktograma, piktogramos
  lv: piktogramma
  mt: pittogramma
  nl: pictogram, icoon
  pl: piktogram
  pt: ícone, pictograma
  ro: iconiță, pictogramă
  sk: piktogram
  sl: piktogram
  sv: ikon, piktogram
  see: logo, illustration, coat of arms, flag

image file:
  bg: графичен файл
  cs: obrazový soubor
  da: billedfil
  de: Bilddatei
  el: αρχείο εικόνας
  en: image file
  es: archivo de imagen
  et: pildifail, pildifaili
  fi: kuvatiedosto
  fr: fichier image
  ga: comhad íomhá
  hr: slikovna datoteka
  hu: képfájl
  it: file immagine
  lt: vaizdo failas
  lv: attēla fails
  mt: fajl tal-immaġni
  nl: afbeeldingsbestand
  pl: plik graficzny
  pt: ficheiro de imagem
  ro: fișier imagine
  sk: obrazový súbor
  sl: slikovna datoteka
  sv: bildfil
  see: photo, JPEG, PNG, TIFF, vector graphics, GIF, picture
  broader: picture
  see pl: obrazek JPG

JPEG:
  bg: JPEG, JPG
  cs: JPEG, JPG
  da: JPEG, JPG
  de: JPEG, JPG
  el: JPEG, JPG
  en: JPEG, JPG
  es: JPEG, JPG
  et: JPEG, JPG
  fi: JPEG, JPG
  fr: JPEG, JPG
  ga: JPEG, JPG
  hr: JPEG, JPG
  hu: JPEG, JPG
  it: JPEG, JPG
  lt: JPEG, JPG
  lv: JPEG, JPG
  mt: JPEG, JPG
  nl: JPEG, JPG
  pl: JPEG, JPG
  pt: JPEG, JPG
  ro: JPEG, JPG
  sk: JPEG, JPG
  sl: JPEG, JPG
  sv: JPEG, JPG
  see: image file, PNG, TIFF, GIF
  broader: image file

PNG:
  bg: PNG
  cs: PNG
  da: PNG
  de: PNG, PNG-Datei
  el: PNG
  en: PNG
  es: PNG
  et: PNG
  fi: PNG
  fr: PNG
  ga: PNG
  hr: PNG
  hu: PNG
  it: PNG
  lt: PNG
  lv: PNG
  mt: PNG
  nl: PNG
  pl: PNG
  pt: PNG
  ro: PNG
  sk: PNG
  sl: PNG
  sv: PNG
  see: image file, JPEG, TIFF, GIF
  broader: image file

TIFF:
  bg: TIFF
  cs: TIFF
  da: TIFF
  de: TIFF
  el: TIFF
  en: TIFF
  es: TIFF
  et: TIFF
  fi: TIFF
  fr: TIFF
  ga: TIFF
  hr: TIFF
  hu: TIFF
  it: TIFF
  lt: TIFF
  lv: TIFF
  mt: TIFF
  nl: TIFF
  pl: TIFF
  pt: TIFF
  ro: TIFF
  sk: TIFF
  sl: TIFF
  sv: TIFF
  see: image file, JPEG, PNG, GIF
  broader: image file

GIF:
  bg: GIF
  cs: GIF
  da: GIF
  de: GIF
  el: GIF
  en: GIF
  es: GIF
  et: GIF
  fi: GIF
  fr: GIF
  ga: GIF
  hr: GIF
  hu: GIF
  it: GIF
  lt: GIF
  lv: GIF
  mt: GIF
  nl: GIF-bestand
  pl: GIF
  pt: GIF
  ro: GIF
  sk: GIF
  sl: GIF
  sv: GIF
  see: image file, animation, JPEG, PNG, TIFF
  broader: image file

vector graphics:
  bg: векторна графика
  cs: vektorová grafika
  da: vektorgrafik
  de: Vektorgrafik
  el: διανυσματικά γραφικά
  en: vector graphics
  es: gráficos vectoriales
  et: vektorgraafika
  fi: vektorigrafiikka
  fr: image vectorielle, dessin vectoriel
  ga: grafaic veicteora
  hr: vektorska grafika
  hu: vektorgrafika, vektorgrafikai
  it: grafica vettoriale
  lt: vektorinė grafika
  lv: vektorgrafika
  mt: grafika vettorjali
  nl: vectorafbeelding, vectorgrafiek
  pl: grafika wektorowa
  pt: gráficos vetoriais
  ro: grafică vectorială
  sk: vektorová grafika
  sl: vektorska grafika
  sv: vektorgrafik
  see: image file, SVG
  broader: image file

SVG:
  bg: SVG
  cs: SVG
  da: SVG
  de: SVG
  el: SVG
  en: SVG
  es: SVG
  et: SVG
  fi: SVG
  fr: SVG
  ga: SVG
  hr: SVG
  hu: SVG
  it: SVG
  lt: SVG
  lv: SVG
  mt: SVG
  nl: SVG
  pl: SVG
  pt: SVG
  ro: SVG
  sk: SVG
  sl: SVG
  sv: SVG
  see: vector graphics
  broader: vector graphics

technical drawing:
  bg: технически чертеж, чертеж
  cs: technický výkres, výkres
  da: teknisk tegning, CAD-tegning
  de: technische Zeichnung, CAD-Zeichnung
  el: τεχνικό σχέδιο, τεχνικά σχέδια
  en: technical drawing, blueprint
  es: plano técnico, dibujo técnico, ?planos
  et: tehniline joonis, joonis, joonised
  fi: tekninen piirustus, piirustus, piirustukset, CAD-kuva
  fr: dessin technique
  ga: líníocht theicniúil, líníochtaí
  hr: tehnički crtež, nacrt
  hu: műszaki rajz, tervrajz
  it: disegno tecnico
  lt: techninis brėžinys, brėžiniai
  lv: tehniskais rasējums, rasējums
  mt: disinn tekniku
  nl: technische tekening
  pl: rysunek techniczny
  pt: desenho técnico
  ro: desen tehnic
  sk: technický výkres, výkres
  sl: tehnična risba
  sv: teknisk ritning, ritningar, CAD-ritning
  see: computer-aided design, building information modelling, DWG, DXF, building plan

DWG:
  bg: DWG
  cs: DWG
  da: DWG
  de: DWG
  el: DWG
  en: DWG
  es: DWG
  et: DWG
  fi: DWG
  fr: DWG
  ga: DWG
  hr: DWG
  hu: DWG
  it: DWG
  lt: DWG
  lv: DWG
  mt: DWG
  nl: DWG
  pl: DWG
  pt: DWG
  ro: DWG
  sk: DWG
  sl: DWG
  sv: DWG
  see: technical drawing, building plan, DXF
  broader: technical drawing

DXF:
  bg: DXF
  cs: DXF
  da: DXF
  de: DXF
  el: DXF
  en: DXF
  es: DXF
  et: DXF
  fi: DXF
  fr: DXF
  ga: DXF
  hr: DXF
  hu: DXF
  it: DXF
  lt: DXF
  lv: DXF
  mt: DXF
  nl: DXF
  pl: DXF
  pt: DXF
  ro: DXF
  sk: DXF
  sl: DXF
  sv: DXF
  see: technical drawing, building plan, DWG
  broader: technical drawing

building plan:
  bg: строителен чертеж, проект на къща
  cs: stavební výkres, projekt domu
  da: bygningstegning, byggetegning, plantegning
  de: Bauplan, Bauzeichnung, Grundriss
  el: σχέδιο κτιρίου, κάτοψη, αρχιτεκτονικά σχέδια
  en: building plans, construction drawings, house plans
  es: planos de obra
  et: ehitusjoonis, ehitusprojekt, ehitusprojekti
  fi: rakennuspiirustukset, pohjakuva
  fr: plan de construction, plans d'architecte
  ga: pleananna tógála, pleananna tí
  hr: nacrt kuće, projekt kuće
  hu: építési tervrajz, építési terv
  it: planimetria edilizia
  lt: namo projektas
  lv: būvrasējumi, mājas projekts
  mt: pjanti tal-bini, pjanta tad-dar
  nl: bouwtekening, bouwplan, grondplan
  pl: rysunek budowlany, projekt domu, plan budynku
  pt: planta de edifício, plantas de casas, planta de arquitetura
  ro: planuri de construcție, proiect casă, planuri de casă
  sk: stavebný výkres, projekt domu
  sl: gradbeni načrt, načrt hiše, projekt hiše
  sv: byggritning, planlösning, bygglovsritning
  see: technical drawing, architect, DWG, DXF
  broader: technical drawing

animation:
  bg: анимация, анимационен филм, анимационни филми, рисувани филмчета
  cs: animace, animovaný film, kreslený film, animák
  da: animation, tegnefilm
  de: Animation, Zeichentrickfilm
  el: κινούμενα σχέδια, κινούμενη εικόνα, animation
  en: animation, animated film, cartoon, animations, animated video
  es: animación, dibujos animados, animaciones
  et: animatsioon, multifilm, multikas
  fi: animaatio, piirretty
  fr: animation vidéo, film d'animation, dessin animé
  ga: beochan, cartún, cartúin, beochana
  hr: animacija, crtani film, crtić, animirani
  hu: animáció, rajzfilm, rajzfilmok
  it: animazione video, cartone animato, animazione
  lt: animacija, animacinis filmas
  lv: animācija, animācijas filma, multfilma, multenes
  mt: animazzjoni, ?kartun, kartuns
  nl: animatie, tekenfilm
  pl: animacja, film animowany, kreskówka, kreskówek
  pt: filme de animação, desenhos animados, ?animação, animações
  ro: animație, animații, film animat
  sk: animácia, animovaný film, kreslený film, animácií
  sl: animacija, animirani film, risanka, animiran
  sv: animering, animerad film, tecknad film, animationer
  see: video, cinema, GIF, animated film
  broader: video
  see de: Erklärvideo
  see en: explainer video
  see fr: motion design
  see it: motion graphics

e-book:
  bg: електронна книга, ebook, е-книга
  cs: elektronická kniha, e-kniha, ebook
  da: e-bog, ebog
  de: E-Book, elektronisches Buch
  el: ηλεκτρονικό βιβλίο, ebook, ηλεκτρονικά βιβλία
  en: e-book, ebook
  es: libro electrónico, ebook, libro digital
  et: e-raamat, e-raamatud
  fi: e-kirja, sähkökirja
  fr: livre numérique, livre électronique, ebook
  ga: ríomhleabhar, ríomhleabhair
  hr: e-knjiga, elektronička knjiga, ebook
  hu: e-könyv, elektronikus könyv, ebook
  it: libro elettronico, ebook, libri digitali
  lt: elektroninė knyga, el. knyga, e. knyga
  lv: e-grāmata, elektroniskā grāmata
  mt: ktieb elettroniku, ebook, kotba elettroniċi
  nl: e-boek, digitaal boek, e-book, ebook
  pl: książka elektroniczna, ebook, książek elektronicznych
  pt: livro digital, livro eletrónico, ebook, livros digitais
  ro: carte electronică, ebook
  sk: elektronická kniha, e-kniha, ebook
  sl: e-knjiga, elektronska knjiga, ebook
  sv: e-bok, e-böcker, ebok
  see: book, library, EPUB, audiobook, electronic resources
  broader: book
  see cs: čtečka knih
  see da: eReolen
  see de: Kindle
  see fi: lukulaite
  see fr: liseuse
  see hr: čitač knjiga
  see hu: e-könyv-olvasó
  see nl: e-reader
  see pl: czytnik książek
  see pt: e-reader
  see sk: čítačka kníh
  see sl: bralnik knjig
  see sv: läsplatta

EPUB:
  bg: EPUB
  cs: EPUB
  da: EPUB
  de: EPUB
  el: EPUB
  en: EPUB
  es: EPUB
  et: EPUB
  fi: EPUB
  fr: EPUB
  ga: EPUB
  hr: EPUB
  hu: EPUB
  it: EPUB
  lt: EPUB
  lv: EPUB
  mt: EPUB
  nl: EPUB
  pl: EPUB
  pt: EPUB
  ro: EPUB
  sk: EPUB
  sl: EPUB
  sv: EPUB
  see: e-book, audiobook
  broader: e-book

audiobook:
  bg: аудиокнига, аудио книга
  cs: audiokniha
  da: lydbog
  de: Hörbuch, Hörbücher
  el: audiobook, ακουστικό βιβλίο
  en: audiobook, audio book
  es: audiolibro
  et: audioraamat, audioraamatud
  fi: äänikirja
  fr: livre audio
  ga: closleabhar, closleabhair
  hr: audioknjiga
  hu: hangoskönyv
  it: audiolibro
  lt: audioknyga, garsinė knyga
  lv: audiogrāmata
  mt: audiobook, ktieb bl-awdjo
  nl: luisterboek
  pl: audiobook
  pt: audiolivro
  ro: audiobook, carte audio
  sk: audiokniha
  sl: zvočna knjiga
  sv: ljudbok, ljudböcker
  see: e-book, book, audio, EPUB
  broader: book

language:
  bg: език, езици, езиков
  cs: jazyk, jazyky, řeč, jazykový
  da: sprog
  de: Sprache, Sprachen
  el: γλώσσα, γλώσσες
  en: language, languages
  es: idioma, idiomas, lengua, lingüístico
  et: keel, keeled
  fi: kieli, kielet
  fr: langue, langues
  ga: teanga, teangacha
  hr: jezik, jezici, jezični
  hu: nyelv, nyelvek
  it: lingua, lingue, linguistico
  lt: kalba, kalbos
  lv: valoda, valodas
  mt: lingwa, lingwi
  nl: taal, talen
  pl: język, języki
  pt: língua, línguas, idioma, linguístico
  ro: limbă, limbi, lingvistic
  sk: jazyk, jazyky, jazykový
  sl: jezik, jeziki, jezikovni
  sv: språk
  see: translation, multilingual, language course, official language, linguistics, mother tongue
  see da: sprogbrug

official language:
  bg: официален език
  cs: úřední jazyk
  da: officielt sprog
  de: Amtssprache
  el: επίσημη γλώσσα
  en: official language
  es: lengua oficial
  et: riigikeel, riigikeeled
  fi: virallinen kieli
  fr: langue officielle
  ga: teanga oifigiúil
  hr: službeni jezik
  hu: hivatalos nyelv
  it: lingua ufficiale
  lt: valstybinė kalba
  lv: valsts valoda
  mt: ilsien uffiċjali
  nl: officiële taal
  pl: język urzędowy
  pt: língua oficial
  ro: limbă oficială
  sk: úradný jazyk
  sl: uradni jezik
  sv: officiellt språk
  see: language

character encoding:
  bg: кодиране на символи
  cs: kódování znaků
  da: tegnsæt, tegnkodning
  de: Zeichenkodierung, Zeichensatz
  el: κωδικοποίηση χαρακτήρων
  en: character encoding, character set
  es: codificación de caracteres, juego de caracteres
  et: märgikodeering, märgistik
  fi: merkistö, merkistökoodaus, merkistökoodauksen
  fr: encodage des caractères, jeu de caractères
  ga: ionchódú carachtar
  hr: kodiranje znakova, skup znakova
  hu: karakterkódolás, karakterkészlet, karakterkészletek
  it: codifica dei caratteri, set di caratteri
  lt: ženklų koduotė, koduotė, koduočių
  lv: rakstzīmju kodējums, rakstzīmju kopa
  mt: kodifikazzjoni tal-karattri, sett ta' karattri
  nl: tekencodering, tekenset
  pl: kodowanie znaków, zestaw znaków
  pt: codificação de caracteres, conjunto de caracteres
  ro: codificarea caracterelor, set de caractere
  sk: kódovanie znakov, znaková sada
  sl: kodiranje znakov, nabor znakov
  sv: teckenkodning, teckenuppsättning
  see: file format, language, UTF-8, Unicode, typeface
  see bg: азбука
  see cs: abeceda
  see el: αλφάβητο
  see es: caracteres especiales
  see et: täpitähed
  see ga: aibítir
  see it: caratteri speciali
  see pt: caracteres especiais
  see ro: diacritice

UTF-8:
  bg: UTF-8
  cs: UTF-8
  da: UTF-8
  de: UTF-8
  el: UTF-8
  en: UTF-8
  es: UTF-8
  et: UTF-8
  fi: UTF-8
  fr: UTF-8
  ga: UTF-8
  hr: UTF-8
  hu: UTF-8
  it: UTF-8
  lt: UTF-8
  lv: UTF-8
  mt: UTF-8
  nl: UTF-8
  pl: UTF-8
  pt: UTF-8
  ro: UTF-8
  sk: UTF-8
  sl: UTF-8
  sv: UTF-8
  see: character encoding, typeface
  broader: character encoding

Unicode:
  bg: Unicode
  cs: Unicode
  da: Unicode
  de: Unicode
  el: Unicode
  en: Unicode
  es: Unicode
  et: Unicode
  fi: Unicode
  fr: Unicode
  ga: Unicode
  hr: Unicode
  hu: Unicode
  it: Unicode
  lt: Unicode
  lv: Unicode
  mt: Unicode
  nl: Unicode
  pl: Unicode
  pt: Unicode
  ro: Unicode
  sk: Unicode
  sl: Unicode
  sv: Unicode
  see: character encoding
  broader: character encoding

typeface:
  bg: шрифт
  cs: font, písmo
  da: font, skrifttype
  de: Schriftart, Schriften
  el: γραμματοσειρά
  en: font, typeface
  es: tipo de letra, fuentes tipográficas
  et: font, kirjatüüp
  fi: fontti, kirjasintyyppi
  fr: police de caractères, police d'écriture
  ga: ?cló
  hr: font, pismo slova
  hu: font, betűtípus
  it: ?font, tipo di carattere
  lt: šriftas
  lv: fonts
  mt: font
  nl: fonts, lettertype
  pl: font, czcionka, czcionek
  pt: fontes tipográficas, tipo de letra
  ro: font, fonturi
  sk: font, typ písma, písmo
  sl: font, pisava
  sv: fonter, typsnitt, teckensnitt
  see: character encoding, graphic design, UTF-8

unit of measurement:
  bg: мерна единица, мерни единици, ?мерки
  cs: měrná jednotka, jednotky měření, ?jednotky, měrných jednotek
  da: måleenhed, ?enheder, mål og vægt
  de: Maßeinheit, ?Einheiten, ?Maße
  el: μονάδα μέτρησης, μονάδες μέτρησης, μέτρα και σταθμά
  en: unit of measurement, measurement units
  es: unidad de medida, unidades de medida
  et: mõõtühik, mõõtühikud
  fi: mittayksikkö, mittayksiköt, ?yksiköt
  fr: unité de mesure, unités de mesure
  ga: aonad tomhais
  hr: mjerna jedinica, mjerne jedinice, ?mjere
  hu: mértékegység, mértékegységek
  it: unità di misura
  lt: matavimo vienetas, matavimo vienetai
  lv: mērvienība, mērvienības
  mt: unità ta' kejl
  nl: meeteenheid, maateenheid, ?eenheden, maten en gewichten
  pl: jednostka miary, jednostki miary, ?miary, miary i wagi
  pt: unidade de medida, unidades de medida
  ro: unitate de măsură, unități de măsură
  sk: merná jednotka, merné jednotky, ?jednotky, merných jednotiek
  sl: merska enota, merske enote, ?mere
  sv: måttenhet, måttenheter, mätenhet, ?enheter, mått och vikt
  see: measuring instrument
  see bg: преобразуване на единици
  see cs: převod jednotek
  see da: omregne, omregning
  see de: Umrechnung, Gewichte
  see en: unit conversion, measurement conversion, metric system
  see es: conversión de unidades, kilómetros
  see fi: yksikkömuunnos, mittayksikön muunnos, yksikkömuunnoksen
  see fr: kilomètres, convertir des unités, système métrique
  see hr: pretvorba jedinica
  see hu: átváltás, átváltani
  see it: convertire unità, chilometri
  see nl: omrekenen
  see pl: przelicznik jednostek
  see pt: converter unidades, quilómetros
  see sk: prevod jednotiek
  see sl: pretvorba enot
  see sv: omvandla enheter

calendar:
  bg: календар
  cs: kalendář
  da: kalender, ugekalender
  de: Kalender
  el: ημερολόγιο, ημερολόγια
  en: calendar
  es: calendario, almanaque
  et: kalender, kalendrid
  fi: kalenteri, allakka
  fr: calendrier, agenda
  ga: féilire, féilirí
  hr: kalendar
  hu: naptár
  it: calendario, ?agenda
  lt: kalendorius
  lv: kalendārs
  mt: kalendarju
  nl: kalender, agenda, agenda's
  pl: kalendarz, terminarz
  pt: calendário
  ro: calendar, calendare, ?agendă
  sk: kalendár
  sl: koledar, koledarji
  sv: kalender, almanacka
  see: event, public holiday, digital calendar, iCalendar, calendar date
  see bg: бележник, бележници
  see cs: datum a čas, diář
  see de: Termine
  see hr: rokovnik, rokovnici
  see it: date importanti
  see mt: dati importanti
  see sk: diár
  see sl: rokovnik

iCalendar:
  bg: iCalendar, iCal, ?ICS, календарен файл
  cs: iCalendar, iCal, ?ICS
  da: iCalendar, iCal, ?ICS
  de: iCalendar, iCal, ?ICS, Kalenderdatei
  el: iCalendar, iCal, ?ICS
  en: iCalendar, iCal, ?ICS
  es: iCalendar, iCal, ?ICS
  et: iCalendar, iCal, ?ICS
  fi: iCalendar, iCal, ?ICS
  fr: iCalendar, iCal, ?ICS
  ga: iCalendar, iCal, ?ICS
  hr: iCalendar, iCal, ?ICS
  hu: iCalendar, iCal, ?ICS
  it: iCalendar, iCal, ?ICS
  lt: iCalendar, iCal, ?ICS
  lv: iCalendar, iCal, ?ICS
  mt: iCalendar, iCal, ?ICS
  nl: iCalendar, iCal, ?ICS
  pl: iCalendar, iCal, ?ICS
  pt: iCalendar, iCal, ?ICS
  ro: iCalendar, iCal, ?ICS
  sk: iCalendar, iCal, ?ICS
  sl: iCalendar, iCal, ?ICS
  sv: iCalendar, iCal, ?ICS
  see: calendar, calendar date

calendar date:
  bg: дати
  cs: datum
  da: datoer
  de: Datum
  el: ημερομηνίες, ημερομηνία
  en: dates, ?date
  es: fechas
  et: kuupäevad
  fi: päivämäärät
  fr: ?date
  ga: dátaí, dáta
  hr: datumi
  hu: dátumok
  it: data di calendario
  lt: datos
  lv: datumi
  mt: data tal-kalendarju
  nl: datums
  pl: daty
  pt: datas
  ro: date calendaristice
  sk: dátum
  sl: datumi
  sv: datum
  see: calendar, iCalendar

technical interface:
  bg: интерфейс за данни
  cs: datové rozhraní
  da: datasnitflade, grænseflade
  de: Datenschnittstelle, Datenanbindung, Schnittstelle für Daten
  el: διεπαφή δεδομένων
  en: data interface
  es: interfaz de datos
  et: andmeliides
  fi: tietorajapinta
  fr: interface de données
  ga: comhéadan sonraí
  hr: podatkovno sučelje
  hu: adatinterfész, adatkapcsolat, adatkapcsolatok
  it: interfaccia dati
  lt: duomenų mainų sąsaja
  lv: datu saskarne
  mt: interfaċċja tad-data
  nl: koppelvlak
  pl: interfejs danych
  pt: interface de dados
  ro: interfață de date
  sk: dátové rozhranie
  sl: podatkovni vmesnik
  sv: datagränssnitt
  see: application programming interface, web service, data endpoint
  see en: data feed
  see fr: flux de données
  see it: flusso di dati
  see sv: dataflöde

data endpoint:
  bg: крайна точка
  cs: koncový bod
  da: endepunkt
  de: Endpunkt
  el: τελικό σημείο
  en: endpoint
  es: punto de acceso a datos
  et: otspunkt
  fi: päätepiste
  fr: point d'accès aux données
  ga: críochphointe
  hr: krajnja točka
  hu: végpont, végpontok
  it: endpoint
  lt: galinis taškas, prieigos taškas prie duomenų
  lv: galapunkts
  mt: punt aħħari
  nl: eindpunt
  pl: punkt końcowy
  pt: ponto de acesso a dados
  ro: punct final
  sk: koncový bod
  sl: končna točka
  sv: ändpunkt
  see: technical interface, application programming interface

linked data:
  bg: свързани данни
  cs: propojená data
  da: linkede data
  de: Linked Data, verknüpfte Daten
  el: διασυνδεδεμένα δεδομένα, linked data
  en: linked data, linked open data
  es: datos enlazados
  et: lingitud andmed
  fi: linkitetty data
  fr: données liées, web de données, linked data
  ga: sonraí nasctha
  hr: povezani podaci
  hu: kapcsolt adatok
  it: dati collegati, linked data
  lt: susietieji duomenys
  lv: saistītie dati
  mt: data konnessa
  nl: gekoppelde data, linked data
  pl: dane powiązane, linked data
  pt: dados ligados
  ro: date interconectate
  sk: prepojené údaje
  sl: povezani podatki
  sv: länkade data
  see: knowledge graph, ontology, graph database, RDF, semantic web

RDF:
  bg: RDF
  cs: RDF
  da: RDF
  de: RDF
  el: RDF
  en: RDF
  es: RDF
  et: RDF
  fi: RDF
  fr: RDF
  ga: RDF
  hr: RDF
  hu: RDF
  it: RDF
  lt: RDF
  lv: RDF
  mt: RDF
  nl: RDF
  pl: RDF
  pt: RDF
  ro: RDF
  sk: RDF
  sl: RDF
  sv: RDF
  see: linked data, semantic web
  broader: linked data

semantic web:
  bg: семантичен уеб
  cs: sémantický web
  da: semantisk web
  de: Semantic Web
  el: σημασιολογικός ιστός
  en: semantic web
  es: web semántica
  et: semantiline veeb
  fi: semanttinen web
  fr: web sémantique
  ga: gréasán séimeantach
  hr: semantički web
  hu: szemantikus web
  it: web semantico
  lt: semantinis žiniatinklis
  lv: semantiskais tīmeklis
  mt: web semantiku
  nl: semantisch web
  pl: sieć semantyczna
  pt: web semântica
  ro: web semantic
  sk: sémantický web
  sl: semantični splet
  sv: semantisk webb
  see: linked data, ontology, RDF

scientific data format:
  bg: научен формат за данни
  cs: vědecký datový formát
  da: videnskabeligt dataformat
  de: wissenschaftliches Datenformat
  el: επιστημονική μορφή δεδομένων
  en: scientific data format
  es: formato de datos científicos
  et: teadusandmete vorming
  fi: tieteellinen dataformaatti
  fr: format de données scientifiques
  ga: formáid sonraí eolaíocha
  hr: znanstveni format podataka
  hu: tudományos adatformátum
  it: formato di dati scientifici
  lt: mokslinių duomenų formatas
  lv: zinātnisko datu formāts
  mt: format ta' data xjentifika
  nl: wetenschappelijk dataformaat
  pl: format danych naukowych
  pt: formato de dados científicos
  ro: format de date științifice
  sk: vedecký dátový formát
  sl: znanstveni podatkovni format
  sv: vetenskapligt dataformat
  see: file format, NetCDF, HDF5, GRIB, climate model

NetCDF:
  bg: NetCDF
  cs: NetCDF
  da: NetCDF
  de: NetCDF
  el: NetCDF
  en: NetCDF
  es: NetCDF
  et: NetCDF
  fi: NetCDF
  fr: NetCDF
  ga: NetCDF
  hr: NetCDF
  hu: NetCDF
  it: NetCDF
  lt: NetCDF
  lv: NetCDF
  mt: NetCDF
  nl: NetCDF
  pl: NetCDF
  pt: NetCDF
  ro: NetCDF
  sk: NetCDF
  sl: NetCDF
  sv: NetCDF
  see: scientific data format, HDF5, GRIB
  broader: scientific data format

HDF5:
  bg: HDF5
  cs: HDF5
  da: HDF5
  de: HDF5
  el: HDF5
  en: HDF5
  es: HDF5
  et: HDF5
  fi: HDF5
  fr: HDF5
  ga: HDF5
  hr: HDF5
  hu: HDF5
  it: HDF5
  lt: HDF5
  lv: HDF5
  mt: HDF5
  nl: HDF5
  pl: HDF5
  pt: HDF5
  ro: HDF5
  sk: HDF5
  sl: HDF5
  sv: HDF5
  see: scientific data format, NetCDF, GRIB
  broader: scientific data format

GRIB:
  bg: GRIB
  cs: GRIB
  da: GRIB
  de: GRIB
  el: GRIB
  en: GRIB
  es: GRIB
  et: GRIB
  fi: GRIB
  fr: GRIB
  ga: GRIB
  hr: GRIB
  hu: GRIB
  it: GRIB
  lt: GRIB
  lv: GRIB
  mt: GRIB
  nl: GRIB
  pl: GRIB
  pt: GRIB
  ro: GRIB
  sk: GRIB
  sl: GRIB
  sv: GRIB
  see: scientific data format, NetCDF, HDF5
  broader: scientific data format

CSV:
  bg: CSV, стойности разделени със запетая
  cs: CSV, hodnoty oddělené čárkou
  da: CSV, kommasepareret fil
  de: CSV, CSV-Datei, kommagetrennte Werte
  el: CSV, αρχείο CSV
  en: CSV, comma-separated values
  es: CSV, archivo CSV, valores separados por comas
  et: CSV, komaga eraldatud väärtused
  fi: CSV, csv-tiedosto, pilkuin erotetut arvot
  fr: CSV, fichier CSV, valeurs séparées par des virgules
  ga: CSV, comhad CSV
  hr: CSV, vrijednosti odvojene zarezom
  hu: CSV, vesszővel tagolt fájl, CSV-fájl
  it: CSV, file CSV, valori separati da virgole
  lt: CSV, kableliais atskirtos reikšmės
  lv: CSV, ar komatu atdalītas vērtības
  mt: CSV, fajl CSV
  nl: CSV, csv-bestand, kommagescheiden bestand
  pl: CSV, plik CSV, wartości rozdzielone przecinkami
  pt: CSV, ficheiro CSV, valores separados por vírgulas
  ro: CSV, fișier CSV, valori separate prin virgulă
  sk: CSV, hodnoty oddelené čiarkou
  sl: CSV, vrednosti ločene z vejico
  sv: CSV, csv-fil, kommaseparerad fil
  see: spreadsheet, file format, TSV, Excel
  broader: spreadsheet

TSV:
  bg: TSV
  cs: TSV
  da: TSV
  de: TSV
  el: TSV
  en: TSV
  es: TSV
  et: TSV
  fi: TSV
  fr: TSV
  ga: TSV
  hr: TSV
  hu: TSV
  it: TSV
  lt: TSV
  lv: TSV
  mt: TSV
  nl: TSV
  pl: TSV
  pt: TSV
  ro: TSV
  sk: TSV
  sl: TSV
  sv: TSV
  see: CSV
  broader: CSV

JSON:
  bg: JSON
  cs: JSON
  da: JSON, json-fil
  de: JSON, JSON-Datei
  el: JSON
  en: JSON, JSON file
  es: JSON, archivo JSON
  et: JSON
  fi: JSON, json-tiedosto
  fr: JSON, fichier JSON
  ga: JSON
  hr: JSON
  hu: JSON, JSON-fájl
  it: JSON, file JSON
  lt: JSON
  lv: JSON
  mt: JSON
  nl: JSON, json-bestand
  pl: JSON, plik JSON
  pt: JSON, ficheiro JSON
  ro: JSON
  sk: JSON
  sl: JSON
  sv: JSON, json-fil
  see: file format, application programming interface, GeoJSON

XML:
  bg: XML
  cs: XML
  da: XML, xml-fil
  de: XML, XML-Datei
  el: XML
  en: XML, XML file
  es: XML, archivo XML
  et: XML
  fi: XML, xml-tiedosto
  fr: XML, fichier XML
  ga: XML
  hr: XML
  hu: XML, XML-fájl
  it: XML, file XML
  lt: XML
  lv: XML
  mt: XML
  nl: XML, xml-bestand
  pl: XML, plik XML
  pt: XML, ficheiro XML
  ro: XML
  sk: XML
  sl: XML
  sv: XML, xml-fil
  see: file format, XSD, GML, SOAP

XSD:
  bg: XSD
  cs: XSD
  da: XSD
  de: XSD
  el: XSD
  en: XSD
  es: XSD
  et: XSD
  fi: XSD
  fr: XSD
  ga: XSD
  hr: XSD
  hu: XSD
  it: XSD
  lt: XSD
  lv: XSD
  mt: XSD
  nl: XSD
  pl: XSD
  pt: XSD
  ro: XSD
  sk: XSD
  sl: XSD
  sv: XSD
  see: XML
  broader: XML

PDF:
  bg: PDF, PDF файл
  cs: PDF, soubor PDF
  da: PDF, pdf-fil
  de: PDF, PDF-Datei, PDF-Dokument
  el: PDF, αρχείο PDF
  en: PDF, PDF file, PDF document
  es: PDF, archivo PDF, documento PDF
  et: PDF, PDF-fail
  fi: PDF, pdf-tiedosto
  fr: PDF, fichier PDF, document PDF
  ga: PDF, comhad PDF
  hr: PDF, PDF datoteka
  hu: PDF, PDF-fájl
  it: PDF, file PDF, documento PDF
  lt: PDF, PDF failas
  lv: PDF, PDF fails
  mt: PDF, fajl PDF
  nl: PDF, pdf-bestand
  pl: PDF, plik PDF
  pt: PDF, ficheiro PDF
  ro: PDF, fișier PDF
  sk: PDF, súbor PDF
  sl: PDF, datoteka PDF
  sv: PDF, pdf-fil
  see: document, text document

HTML:
  bg: HTML, HTML страница
  cs: HTML, webová stránka HTML
  da: HTML, html-side
  de: HTML, HTML-Seite
  el: HTML, σελίδα HTML
  en: HTML, HTML page
  es: HTML, página HTML
  et: HTML, HTML-leht
  fi: HTML, html-sivu
  fr: HTML, page HTML
  ga: HTML, leathanach HTML
  hr: HTML, HTML stranica
  hu: HTML, HTML-oldal
  it: HTML, pagina HTML
  lt: HTML, HTML puslapis
  lv: HTML, HTML lapa
  mt: HTML, paġna HTML
  nl: HTML, html-pagina
  pl: HTML, strona HTML
  pt: HTML, página HTML
  ro: HTML, pagină HTML
  sk: HTML, stránka HTML
  sl: HTML, stran HTML
  sv: HTML, html-sida
  see: website
  see en: HTML table

shapefile:
  bg: shapefile, SHP
  cs: shapefile, SHP
  da: shapefile, SHP, shapefil
  de: shapefile, SHP, Shape-Datei
  el: shapefile, SHP
  en: shapefile, SHP
  es: shapefile, SHP, archivo shape
  et: shapefile, SHP
  fi: shapefile, SHP, shape-tiedosto
  fr: shapefile, SHP, fichier shape
  ga: shapefile, SHP
  hr: shapefile, SHP
  hu: shapefile, SHP
  it: shapefile, SHP, file shape
  lt: shapefile, SHP
  lv: shapefile, SHP
  mt: shapefile, SHP
  nl: shapefile, SHP, shape-bestand
  pl: shapefile, SHP, plik shape
  pt: shapefile, SHP
  ro: shapefile, SHP
  sk: shapefile, SHP
  sl: shapefile, SHP
  sv: shapefile, SHP, shapefil
  see: geodata, GeoPackage
  broader: vector data

GeoPackage:
  bg: GeoPackage, GPKG
  cs: GeoPackage, GPKG
  da: GeoPackage, GPKG
  de: GeoPackage, GPKG
  el: GeoPackage, GPKG
  en: GeoPackage, GPKG
  es: GeoPackage, GPKG
  et: GeoPackage, GPKG
  fi: GeoPackage, GPKG
  fr: GeoPackage, GPKG
  ga: GeoPackage, GPKG
  hr: GeoPackage, GPKG
  hu: GeoPackage, GPKG
  it: GeoPackage, GPKG
  lt: GeoPackage, GPKG
  lv: GeoPackage, GPKG
  mt: GeoPackage, GPKG
  nl: GeoPackage, GPKG
  pl: GeoPackage, GPKG
  pt: GeoPackage, GPKG
  ro: GeoPackage, GPKG
  sk: GeoPackage, GPKG
  sl: GeoPackage, GPKG
  sv: GeoPackage, GPKG
  see: geodata, shapefile
  broader: geodata

GeoJSON:
  bg: GeoJSON
  cs: GeoJSON
  da: GeoJSON
  de: GeoJSON
  el: GeoJSON
  en: GeoJSON
  es: GeoJSON
  et: GeoJSON
  fi: GeoJSON
  fr: GeoJSON
  ga: GeoJSON
  hr: GeoJSON
  hu: GeoJSON
  it: GeoJSON
  lt: GeoJSON
  lv: GeoJSON
  mt: GeoJSON
  nl: GeoJSON
  pl: GeoJSON
  pt: GeoJSON
  ro: GeoJSON
  sk: GeoJSON
  sl: GeoJSON
  sv: GeoJSON
  see: geodata, JSON
  broader: vector data

KML:
  bg: KML, KMZ
  cs: KML, KMZ
  da: KML, KMZ
  de: KML, KMZ, Google-Earth-Datei
  el: KML, KMZ
  en: KML, KMZ, Google Earth file
  es: KML, KMZ
  et: KML, KMZ
  fi: KML, KMZ
  fr: KML, KMZ
  ga: KML, KMZ
  hr: KML, KMZ
  hu: KML, KMZ
  it: KML, KMZ
  lt: KML, KMZ
  lv: KML, KMZ
  mt: KML, KMZ
  nl: KML, KMZ
  pl: KML, KMZ
  pt: KML, KMZ
  ro: KML, KMZ
  sk: KML, KMZ
  sl: KML, KMZ
  sv: KML, KMZ
  see: geodata, map
  broader: vector data

GML:
  bg: GML
  cs: GML
  da: GML
  de: GML
  el: GML
  en: GML, geography markup language
  es: GML
  et: GML
  fi: GML
  fr: GML
  ga: GML
  hr: GML
  hu: GML
  it: GML
  lt: GML
  lv: GML
  mt: GML
  nl: GML
  pl: GML
  pt: GML
  ro: GML
  sk: GML
  sl: GML
  sv: GML
  see: geodata, XML
  broader: vector data

GPX track:
  bg: GPX, GPS следа
  cs: GPX, GPS trasa, záznam trasy
  da: GPX, GPS-spor
  de: GPX, GPS-Track, GPX-Datei
  el: GPX, ίχνος GPS
  en: GPX, GPS track, GPX track
  es: GPX, track GPS, ruta GPS
  et: GPX, GPS-rada
  fi: GPX, GPS-jälki, GPS-jäljen
  fr: GPX, trace GPS
  ga: GPX, rian GPS
  hr: GPX, GPS trag
  hu: GPX, GPS-nyomvonal, tracklog
  it: GPX, traccia GPS
  lt: GPX, GPS maršrutas
  lv: GPX, GPS maršruts
  mt: GPX, rotta GPS
  nl: GPX, GPS-track
  pl: GPX, ślad GPS
  pt: GPX, trilho GPS
  ro: GPX, traseu GPS
  sk: GPX, GPS trasa
  sl: GPX, GPS sled
  sv: GPX, GPS-spår
  see: hiking, satellite navigation
  broader: geodata

Parquet:
  bg: Parquet
  cs: Parquet
  da: Parquet
  de: Parquet
  el: Parquet
  en: Parquet, Apache Parquet
  es: Parquet
  et: Parquet
  fi: Parquet
  fr: Parquet
  ga: Parquet
  hr: Parquet
  hu: Parquet
  it: Parquet
  lt: Parquet
  lv: Parquet
  mt: Parquet
  nl: Parquet
  pl: Parquet
  pt: Parquet
  ro: Parquet
  sk: Parquet
  sl: Parquet
  sv: Parquet
  see: file format, big data
  see de: Spaltenformat
  see en: columnar format, Arrow
  see es: formato en columnas
  see fr: format en colonnes

RSS feed:
  bg: RSS, RSS емисия
  cs: RSS, RSS kanál
  da: RSS, RSS-feed, nyhedsfeed
  de: RSS, RSS-Feed, Newsfeed
  el: RSS, ροή RSS
  en: RSS, RSS feed, news feed
  es: RSS, canal RSS, fuente RSS
  et: RSS, RSS-voog
  fi: RSS, RSS-syöte, RSS-syötteen, uutissyöte
  fr: RSS, flux RSS
  ga: RSS, fotha RSS
  hr: RSS, RSS kanal
  hu: RSS, RSS-hírfolyam, hírcsatorna
  it: RSS, feed RSS
  lt: RSS, RSS kanalas
  lv: RSS, RSS plūsma
  mt: RSS, fil RSS
  nl: RSS, RSS-feed, nieuwsfeed
  pl: RSS, kanał RSS
  pt: RSS, feed RSS
  ro: RSS, flux RSS
  sk: RSS, RSS kanál
  sl: RSS, vir RSS
  sv: RSS, RSS-flöde, nyhetsflöde
  see: news, newsletter
  see en: Atom feed
  see fr: fil d'actualité
  see hu: hírcsatornák

GraphQL:
  bg: GraphQL
  cs: GraphQL
  da: GraphQL
  de: GraphQL
  el: GraphQL
  en: GraphQL
  es: GraphQL
  et: GraphQL
  fi: GraphQL
  fr: GraphQL
  ga: GraphQL
  hr: GraphQL
  hu: GraphQL
  it: GraphQL
  lt: GraphQL
  lv: GraphQL
  mt: GraphQL
  nl: GraphQL
  pl: GraphQL
  pt: GraphQL
  ro: GraphQL
  sk: GraphQL
  sl: GraphQL
  sv: GraphQL
  see: application programming interface
  broader: application programming interface

SOAP:
  bg: SOAP
  cs: SOAP
  da: SOAP
  de: SOAP, SOAP-Schnittstelle
  el: SOAP
  en: ?SOAP, SOAP web service
  es: SOAP
  et: SOAP
  fi: SOAP, SOAP-rajapinta
  fr: SOAP, service SOAP
  ga: SOAP
  hr: SOAP
  hu: SOAP
  it: SOAP
  lt: SOAP
  lv: SOAP
  mt: SOAP
  nl: SOAP
  pl: SOAP
  pt: SOAP
  ro: SOAP
  sk: SOAP
  sl: SOAP
  sv: SOAP
  see: web service, XML, WSDL
  broader: web service

WSDL:
  bg: WSDL
  cs: WSDL
  da: WSDL
  de: WSDL
  el: WSDL
  en: WSDL
  es: WSDL
  et: WSDL
  fi: WSDL
  fr: WSDL
  ga: WSDL
  hr: WSDL
  hu: WSDL
  it: WSDL
  lt: WSDL
  lv: WSDL
  mt: WSDL
  nl: WSDL
  pl: WSDL
  pt: WSDL
  ro: WSDL
  sk: WSDL
  sl: WSDL
  sv: WSDL
  see: SOAP

OpenAPI:
  bg: OpenAPI, Swagger
  cs: OpenAPI, Swagger
  da: OpenAPI, Swagger
  de: OpenAPI, Swagger
  el: OpenAPI, Swagger
  en: OpenAPI, Swagger
  es: OpenAPI, Swagger
  et: OpenAPI, Swagger
  fi: OpenAPI, Swagger
  fr: OpenAPI, Swagger
  ga: OpenAPI, Swagger
  hr: OpenAPI, Swagger
  hu: OpenAPI, Swagger
  it: OpenAPI, Swagger
  lt: OpenAPI, Swagger
  lv: OpenAPI, Swagger
  mt: OpenAPI, Swagger
  nl: OpenAPI, Swagger
  pl: OpenAPI, Swagger
  pt: OpenAPI, Swagger
  ro: OpenAPI, Swagger
  sk: OpenAPI, Swagger
  sl: OpenAPI, Swagger
  sv: OpenAPI, Swagger
  see: application programming interface, technical documentation
  see de: API-Spezifikation, Schnittstellenbeschreibung
  see en: API specification, API description
  see es: especificación de API
  see fi: rajapintakuvaus, rajapintakuvauksen
  see fr: spécification d'API
  see it: specifica API
  see nl: API-specificatie
  see pl: specyfikacja API
  see sv: API-specifikation
  broader: application programming interface

OData:
  bg: OData
  cs: OData
  da: OData
  de: OData
  el: OData
  en: OData
  es: OData
  et: OData
  fi: OData
  fr: OData
  ga: OData
  hr: OData
  hu: OData
  it: OData
  lt: OData
  lv: OData
  mt: OData
  nl: OData
  pl: OData
  pt: OData
  ro: OData
  sk: OData
  sl: OData
  sv: OData
  see: application programming interface
  broader: application programming interface

SDMX:
  bg: SDMX
  cs: SDMX
  da: SDMX
  de: SDMX
  el: SDMX
  en: SDMX
  es: SDMX
  et: SDMX
  fi: SDMX
  fr: SDMX
  ga: SDMX
  hr: SDMX
  hu: SDMX
  it: SDMX
  lt: SDMX
  lv: SDMX
  mt: SDMX
  nl: SDMX
  pl: SDMX
  pt: SDMX
  ro: SDMX
  sk: SDMX
  sl: SDMX
  sv: SDMX
  see: statistics, data exchange
  see de: Austauschformat für Statistik
  see en: statistical data exchange
  see fr: échange de données statistiques

DCAT:
  bg: DCAT
  cs: DCAT
  da: DCAT
  de: DCAT
  el: DCAT
  en: DCAT
  es: DCAT
  et: DCAT
  fi: DCAT
  fr: DCAT
  ga: DCAT
  hr: DCAT
  hu: DCAT
  it: DCAT
  lt: DCAT
  lv: DCAT
  mt: DCAT
  nl: DCAT
  pl: DCAT
  pt: DCAT
  ro: DCAT
  sk: DCAT
  sl: DCAT
  sv: DCAT
  see: data catalogue, metadata, DCAT-AP

DCAT-AP:
  bg: DCAT-AP
  cs: DCAT-AP
  da: DCAT-AP
  de: DCAT-AP
  el: DCAT-AP
  en: DCAT-AP
  es: DCAT-AP
  et: DCAT-AP
  fi: DCAT-AP
  fr: DCAT-AP
  ga: DCAT-AP
  hr: DCAT-AP
  hu: DCAT-AP
  it: DCAT-AP
  lt: DCAT-AP
  lv: DCAT-AP
  mt: DCAT-AP
  nl: DCAT-AP
  pl: DCAT-AP
  pt: DCAT-AP
  ro: DCAT-AP
  sk: DCAT-AP
  sl: DCAT-AP
  sv: DCAT-AP
  see: DCAT, data catalogue, metadata
  broader: DCAT

MP3:
  bg: MP3
  cs: MP3
  da: MP3
  de: MP3
  el: MP3
  en: MP3
  es: MP3
  et: MP3
  fi: MP3
  fr: MP3
  ga: MP3
  hr: MP3
  hu: MP3
  it: MP3
  lt: MP3
  lv: MP3
  mt: MP3
  nl: MP3
  pl: MP3
  pt: MP3
  ro: MP3
  sk: MP3
  sl: MP3
  sv: MP3
  see: audio file, audio, music, WAV
  broader: audio file

WAV:
  bg: WAV
  cs: WAV
  da: WAV
  de: WAV
  el: WAV
  en: WAV
  es: WAV
  et: WAV
  fi: WAV
  fr: WAV
  ga: WAV
  hr: WAV
  hu: WAV
  it: WAV
  lt: WAV
  lv: WAV
  mt: WAV
  nl: WAV
  pl: WAV
  pt: WAV
  ro: WAV
  sk: WAV
  sl: WAV
  sv: WAV
  see: audio file, MP3
  broader: audio file

audio file:
  bg: аудио файл, звуков файл
  cs: zvukový soubor
  da: audiofil, lydfil
  de: Audiodatei, Tondatei
  el: ηχητικό αρχείο, αρχείο ήχου
  en: audio file, sound file
  es: archivo de audio
  et: helifail, helifaili, audiofail, audiofaili
  fi: äänitiedosto
  fr: fichier audio
  ga: comhad fuaime
  hr: zvučna datoteka, audio datoteka
  hu: hangfájl
  it: file audio
  lt: garso failas
  lv: audio fails, audiofails
  mt: fajl awdjo
  nl: audiobestand, geluidsbestand
  pl: plik dźwiękowy, plik audio
  pt: ficheiro de áudio
  ro: fișier audio
  sk: zvukový súbor
  sl: zvočna datoteka
  sv: audiofil, ljudfil
  see: MP3, audio, WAV
  broader: audio

MP4:
  bg: MP4
  cs: MP4
  da: MP4
  de: MP4
  el: MP4
  en: MP4
  es: MP4
  et: MP4
  fi: MP4
  fr: MP4
  ga: MP4
  hr: MP4
  hu: MP4
  it: MP4
  lt: MP4
  lv: MP4
  mt: MP4
  nl: MP4
  pl: MP4
  pt: MP4
  ro: MP4
  sk: MP4
  sl: MP4
  sv: MP4
  see: video, MPEG, video file
  broader: video file

MPEG:
  bg: MPEG
  cs: MPEG
  da: MPEG
  de: MPEG
  el: MPEG
  en: MPEG
  es: MPEG
  et: MPEG
  fi: MPEG
  fr: MPEG
  ga: MPEG
  hr: MPEG
  hu: MPEG
  it: MPEG
  lt: MPEG
  lv: MPEG
  mt: MPEG
  nl: MPEG
  pl: MPEG
  pt: MPEG
  ro: MPEG
  sk: MPEG
  sl: MPEG
  sv: MPEG
  see: video file, MP4
  broader: video file

video file:
  bg: видео файл
  cs: videosoubor
  da: videofil
  de: Videodatei
  el: αρχείο βίντεο
  en: video file
  es: archivo de vídeo
  et: videofail, videofaili
  fi: videotiedosto
  fr: fichier vidéo
  ga: comhad físeáin
  hr: videodatoteka
  hu: videofájl
  it: file video
  lt: vaizdo įrašo failas
  lv: video fails
  mt: fajl tal-vidjo
  nl: videobestand
  pl: plik wideo
  pt: ficheiro de vídeo
  ro: fișier video
  sk: videosúbor
  sl: videodatoteka
  sv: videofil
  see: MP4, video, MPEG
  broader: video

podcast:
  bg: подкаст, podcast
  cs: podcast
  da: podcast
  de: Podcast
  el: podcast, πόντκαστ, podcasts
  en: podcast
  es: podcast, podcasts
  et: taskuhääling, podcast, podcastid
  fi: podcast, podi
  fr: podcast, balado
  ga: podchraoladh, podchraoltaí, podcast
  hr: podcast
  hu: podcast, podcastok
  it: podcast, podcast audio
  lt: tinklalaidė, podkastas, podcastas, tinklalaidžių
  lv: podkāsts, aplāde, podcast, raidieraksts, aplāžu
  mt: podcast, podcasts
  nl: podcast
  pl: podcast
  pt: podcast, podcasts
  ro: podcast, podcasturi
  sk: podcast
  sl: podkast, podcast
  sv: podd, poddradio, podcast
  see: audio, radio and television
  see fr: émission audio
  see pl: audycja
  broader: audio

German:
  bg: немски език, немски
  cs: němčina, německý jazyk
  da: tysk, tysk sprog
  de: Deutsch, deutsche Sprache
  el: γερμανικά, γερμανική γλώσσα, γερμανικός
  en: German, German language
  es: alemán
  et: saksa keel, saksakeelne, saksakeelse
  fi: saksan kieli
  fr: allemand
  ga: Gearmáinis, Gearmáinise
  hr: njemački jezik, njemački
  hu: német nyelv, német
  it: tedesco
  lt: vokiečių kalba, vokiškai
  lv: vācu valoda, vāciski, vācu
  mt: Ġermaniż
  nl: Duits
  pl: język niemiecki, niemiecki, niemieckiego
  pt: alemão
  ro: limba germană, germană
  sk: nemčina, nemecký jazyk
  sl: nemščina, nemški jezik, nemški
  sv: tyska
  see: language, Germany, Austria

English:
  bg: английски език, английски
  cs: angličtina, anglický jazyk, anglický
  da: engelsk
  de: Englisch, englische Sprache
  el: αγγλικά, αγγλική γλώσσα, αγγλικός, English
  en: English, English language
  es: inglés
  et: inglise keel, ingliskeelne, inglise, ingliskeelse
  fi: englannin kieli, englanti
  fr: anglais
  ga: Béarla
  hr: engleski jezik, engleski
  hu: angol nyelv, angol
  it: inglese
  lt: anglų kalba, angliškai
  lv: angļu valoda, angliski, angļu
  mt: Ingliż
  nl: Engels
  pl: język angielski, angielski, angielskiego
  pt: inglês
  ro: limba engleză, engleză
  sk: angličtina, anglický jazyk, anglický
  sl: angleščina, angleški jezik, angleški
  sv: engelska
  see: language, United Kingdom, Ireland

French:
  bg: френски език, френски
  cs: francouzština, francouzský
  da: fransk
  de: Französisch
  el: γαλλικά, γαλλική γλώσσα, γαλλικός
  en: French, French language
  es: francés
  et: prantsuse keel, prantsuskeelne, prantsuse keeled, prantsuskeelse
  fi: ranskan kieli
  fr: français
  ga: Fraincis, Fraincise
  hr: francuski jezik, francuski
  hu: francia nyelv
  it: francese
  lt: prancūzų kalba, prancūziškai
  lv: franču valoda
  mt: Franċiż
  nl: Frans
  pl: język francuski, francuski, francuskiego
  pt: francês
  ro: limba franceză, franceză
  sk: francúzština
  sl: francoščina, francoski
  sv: franska
  see: language, France, Belgium

Italian:
  bg: италиански език, италиански
  cs: italština, italský
  da: italiensk
  de: Italienisch
  el: ιταλικά, ιταλική γλώσσα
  en: Italian, Italian language
  es: italiano
  et: itaalia keel
  fi: italian kieli
  fr: italien
  ga: Iodáilis
  hr: talijanski jezik, talijanski
  hu: olasz nyelv, olasz
  it: italiano
  lt: italų kalba
  lv: itāļu valoda
  mt: Taljan
  nl: Italiaans
  pl: język włoski, włoski, włoskiego
  pt: italiano
  ro: limba italiană, italiană
  sk: taliančina
  sl: italijanščina, italijanski jezik
  sv: italienska
  see: language, Italy

Spanish:
  bg: испански език, испански
  cs: španělština
  da: spansk
  de: Spanisch
  el: ισπανικά, ισπανική γλώσσα
  en: Spanish, Spanish language
  es: español, castellano
  et: hispaania keel
  fi: espanjan kieli
  fr: espagnol
  ga: Spáinnis
  hr: španjolski jezik, španjolski
  hu: spanyol nyelv, spanyol
  it: spagnolo
  lt: ispanų kalba
  lv: spāņu valoda
  mt: Spanjol
  nl: Spaans
  pl: język hiszpański, hiszpański, hiszpańskiego
  pt: espanhol, castelhano
  ro: limba spaniolă, spaniolă
  sk: španielčina
  sl: španščina, španski
  sv: spanska
  see: language, Spain

Portuguese:
  bg: португалски език
  cs: portugalština
  da: portugisisk
  de: Portugiesisch
  el: πορτογαλικά, πορτογαλική γλώσσα
  en: Portuguese, Portuguese language
  es: portugués
  et: portugali keel
  fi: portugalin kieli
  fr: portugais
  ga: Portaingéilis
  hr: portugalski jezik, portugalski
  hu: portugál nyelv, portugál
  it: portoghese
  lt: portugalų kalba
  lv: portugāļu valoda
  mt: Portugiż
  nl: Portugees
  pl: język portugalski, portugalski, portugalskiego
  pt: português
  ro: limba portugheză, portugheză
  sk: portugalčina
  sl: portugalščina
  sv: portugisiska
  see: language, Portugal

Dutch:
  bg: нидерландски език, холандски
  cs: nizozemština, holandština
  da: nederlandsk, hollandsk
  de: Niederländisch, Holländisch
  el: ολλανδικά, ολλανδική γλώσσα
  en: Dutch, Dutch language
  es: neerlandés, holandés
  et: hollandi keel
  fi: hollannin kieli
  fr: néerlandais
  ga: Ollainnis
  hr: nizozemski jezik, nizozemski
  hu: holland nyelv, holland
  it: olandese, neerlandese
  lt: olandų kalba, nyderlandų kalba
  lv: nīderlandiešu valoda, holandiešu valoda
  mt: Olandiż
  nl: Nederlands
  pl: język niderlandzki, niderlandzki, holenderski, niderlandzkiego, holenderskiego
  pt: neerlandês, holandês
  ro: limba neerlandeză, olandeză
  sk: holandčina
  sl: nizozemščina, holandščina
  sv: nederländska, holländska
  see: language, Netherlands, Belgium
  see el: φλαμανδικά
  see en: Flemish
  see nl: Vlaams

Polish:
  bg: полски език, полски
  cs: polština
  da: polsk
  de: Polnisch
  el: πολωνικά, πολωνική γλώσσα
  en: Polish language, ?Polish
  es: polaco
  et: poola keel
  fi: puolan kieli
  fr: polonais
  ga: Polainnis
  hr: poljski jezik, poljski
  hu: lengyel nyelv, lengyel
  it: polacco
  lt: lenkų kalba, lenkiškai
  lv: poļu valoda
  mt: Pollakk
  nl: ?Pools
  pl: język polski, polski, polskiego
  pt: polaco
  ro: limba polonă, poloneză
  sk: poľština
  sl: poljščina
  sv: polska
  see: language, Poland

Czech:
  bg: чешки език
  cs: čeština, český jazyk
  da: tjekkisk
  de: Tschechisch
  el: τσεχικά, τσεχική γλώσσα
  en: Czech, Czech language
  es: checo
  et: tšehhi keel
  fi: tšekin kieli
  fr: tchèque
  ga: Seicis
  hr: češki jezik, češki
  hu: cseh nyelv, cseh
  it: ceco
  lt: čekų kalba
  lv: čehu valoda
  mt: Ċek
  nl: Tsjechisch
  pl: język czeski, czeski, czeskiego
  pt: checo, tcheco
  ro: limba cehă, cehă
  sk: čeština
  sl: češčina
  sv: tjeckiska
  see: language, Czechia

Slovak:
  bg: словашки език
  cs: slovenština
  da: slovakisk
  de: Slowakisch
  el: σλοβακικά, σλοβακική γλώσσα
  en: Slovak, Slovak language
  es: eslovaco
  et: slovaki keel
  fi: slovakin kieli
  fr: slovaque
  ga: Slóvaicis
  hr: slovački jezik, slovački
  hu: szlovák nyelv, szlovák
  it: slovacco
  lt: slovakų kalba
  lv: slovāku valoda
  mt: Slovakk
  nl: Slowaaks
  pl: język słowacki, słowacki, słowackiego
  pt: eslovaco
  ro: limba slovacă, slovacă
  sk: slovenčina, slovenský jazyk
  sl: slovaščina
  sv: slovakiska
  see: language, Slovakia

Hungarian:
  bg: унгарски език
  cs: maďarština
  da: ungarsk
  de: Ungarisch
  el: ουγγρικά, ουγγρική γλώσσα
  en: Hungarian, Hungarian language
  es: húngaro
  et: ungari keel
  fi: unkarin kieli
  fr: hongrois
  ga: Ungáiris
  hr: mađarski jezik, mađarski
  hu: magyar nyelv, magyar
  it: ungherese
  lt: vengrų kalba
  lv: ungāru valoda
  mt: Ungeriż
  nl: Hongaars
  pl: język węgierski, węgierski, węgierskiego
  pt: húngaro
  ro: limba maghiară, maghiară
  sk: maďarčina
  sl: madžarščina
  sv: ungerska
  see: language, Hungary

Romanian:
  bg: румънски език
  cs: rumunština
  da: rumænsk
  de: Rumänisch
  el: ρουμανικά, ρουμανική γλώσσα
  en: Romanian, Romanian language
  es: rumano
  et: rumeenia keel
  fi: romanian kieli
  fr: roumain
  ga: Rómáinis
  hr: rumunjski jezik, rumunjski
  hu: román nyelv, ?román
  it: rumeno, romeno
  lt: rumunų kalba
  lv: rumāņu valoda
  mt: Rumen
  nl: Roemeens
  pl: język rumuński, rumuński, rumuńskiego
  pt: romeno
  ro: limba română, română
  sk: rumunčina
  sl: romunščina
  sv: rumänska
  see: language, Romania

Bulgarian:
  bg: български език, български
  cs: bulharština
  da: bulgarsk
  de: Bulgarisch
  el: βουλγαρικά, βουλγαρική γλώσσα
  en: Bulgarian, Bulgarian language
  es: búlgaro
  et: bulgaaria keel
  fi: bulgarian kieli
  fr: bulgare
  ga: Bulgáiris
  hr: bugarski jezik, bugarski
  hu: bolgár nyelv, bolgár
  it: bulgaro
  lt: bulgarų kalba
  lv: bulgāru valoda
  mt: Bulgaru
  nl: Bulgaars
  pl: język bułgarski, bułgarski, bułgarskiego
  pt: búlgaro
  ro: limba bulgară, bulgară
  sk: bulharčina
  sl: bolgarščina
  sv: bulgariska
  see: language, Bulgaria

Greek:
  bg: гръцки език, гръцки
  cs: řečtina
  da: græsk
  de: Griechisch
  el: ελληνικά, ελληνική γλώσσα, νέα ελληνικά
  en: Greek, Greek language
  es: griego
  et: kreeka keel
  fi: kreikan kieli
  fr: grec
  ga: Gréigis
  hr: grčki jezik, grčki
  hu: görög nyelv, görög
  it: greco
  lt: graikų kalba
  lv: grieķu valoda
  mt: Grieg
  nl: Grieks
  pl: język grecki, grecki, greckiego
  pt: grego
  ro: limba greacă, greacă
  sk: gréčtina
  sl: grščina
  sv: grekiska
  see: language, Greece, Cyprus

Croatian:
  bg: хърватски език
  cs: chorvatština
  da: kroatisk
  de: Kroatisch
  el: κροατικά, κροατική γλώσσα
  en: Croatian, Croatian language
  es: croata
  et: horvaadi keel
  fi: kroatian kieli
  fr: croate
  ga: Cróitis
  hr: hrvatski jezik, hrvatski
  hu: horvát nyelv, horvát
  it: croato
  lt: kroatų kalba
  lv: horvātu valoda
  mt: Kroat
  nl: Kroatisch
  pl: język chorwacki, chorwacki, chorwackiego
  pt: croata
  ro: limba croată, croată
  sk: chorvátčina
  sl: hrvaščina, hrvaški jezik
  sv: kroatiska
  see: language, Croatia

Slovenian:
  bg: словенски език
  cs: slovinština
  da: slovensk
  de: Slowenisch
  el: σλοβενικά, σλοβενική γλώσσα
  en: Slovenian, Slovene, Slovenian language
  es: esloveno
  et: sloveeni keel
  fi: sloveenin kieli
  fr: slovène
  ga: Slóivéinis
  hr: slovenski jezik, slovenski
  hu: szlovén nyelv, szlovén
  it: sloveno
  lt: slovėnų kalba
  lv: slovēņu valoda
  mt: Sloven
  nl: Sloveens
  pl: język słoweński, słoweński, słoweńskiego
  pt: esloveno
  ro: limba slovenă, slovenă
  sk: slovinčina
  sl: slovenščina, slovenski jezik
  sv: slovenska
  see: language, Slovenia

Danish:
  bg: датски език
  cs: dánština
  da: dansk, dansk sprog
  de: Dänisch
  el: δανικά, δανική γλώσσα
  en: Danish, Danish language
  es: danés
  et: taani keel
  fi: tanskan kieli
  fr: danois
  ga: Danmhairgis
  hr: danski jezik, danski
  hu: dán nyelv, dán
  it: danese
  lt: danų kalba
  lv: dāņu valoda
  mt: Daniż
  nl: Deens
  pl: język duński, duński, duńskiego
  pt: dinamarquês
  ro: limba daneză, daneză
  sk: dánčina
  sl: danščina
  sv: danska
  see: language, Denmark

Swedish:
  bg: шведски език
  cs: švédština
  da: svensk
  de: Schwedisch
  el: σουηδικά, σουηδική γλώσσα
  en: Swedish, Swedish language
  es: sueco
  et: rootsi keel
  fi: ruotsin kieli
  fr: suédois
  ga: Sualainnis
  hr: švedski jezik, švedski
  hu: svéd nyelv, svéd
  it: svedese
  lt: švedų kalba
  lv: zviedru valoda
  mt: Żvediż
  nl: Zweeds
  pl: język szwedzki, szwedzki, szwedzkiego
  pt: sueco
  ro: limba suedeză, suedeză
  sk: švédčina
  sl: švedščina
  sv: svenska, svenska språket
  see: language, Sweden, Finland

Finnish:
  bg: фински език
  cs: finština
  da: finsk
  de: Finnisch
  el: φινλανδικά, φινλανδική γλώσσα
  en: Finnish, Finnish language
  es: finés, finlandés
  et: soome keel, soomekeelne, soomekeelse
  fi: suomen kieli
  fr: finnois
  ga: Fionlainnis
  hr: finski jezik, finski
  hu: finn nyelv, finn
  it: finlandese
  lt: suomių kalba
  lv: somu valoda
  mt: Finlandiż
  nl: Fins
  pl: język fiński, fiński, fińskiego
  pt: finlandês
  ro: limba finlandeză, finlandeză
  sk: fínčina
  sl: finščina
  sv: finska
  see: language, Finland

Estonian:
  bg: естонски език
  cs: estonština
  da: estisk
  de: Estnisch
  el: εσθονικά, εσθονική γλώσσα
  en: Estonian, Estonian language
  es: estonio
  et: eesti keel, eestikeelne, eestikeelse
  fi: viron kieli
  fr: estonien
  ga: Eastóinis
  hr: estonski jezik, estonski
  hu: észt nyelv, észt
  it: estone
  lt: estų kalba
  lv: igauņu valoda
  mt: Estonjan
  nl: Ests, Estisch
  pl: język estoński, estoński, estońskiego
  pt: estónio
  ro: limba estonă, estonă
  sk: estónčina
  sl: estonščina
  sv: estniska
  see: language, Estonia

Latvian:
  bg: латвийски език
  cs: lotyština
  da: lettisk
  de: Lettisch
  el: λετονικά, λετονική γλώσσα
  en: Latvian, Latvian language
  es: letón
  et: läti keel
  fi: latvian kieli
  fr: letton
  ga: Laitvis
  hr: latvijski jezik, latvijski, letonski
  hu: lett nyelv, ?lett
  it: lettone
  lt: latvių kalba
  lv: latviešu valoda, latviski, latviešu
  mt: Latvjan
  nl: ?Lets
  pl: język łotewski, łotewski, łotewskiego
  pt: letão
  ro: limba letonă, letonă
  sk: lotyština
  sl: latvijščina
  sv: lettiska
  see: language, Latvia

Lithuanian:
  bg: литовски език
  cs: litevština, litevský
  da: litauisk
  de: Litauisch
  el: λιθουανικά, λιθουανική γλώσσα
  en: Lithuanian, Lithuanian language
  es: lituano
  et: leedu keel
  fi: liettuan kieli
  fr: lituanien
  ga: Liotuáinis
  hr: litavski jezik, litavski
  hu: litván nyelv, litván
  it: lituano
  lt: lietuvių kalba, lietuviškai
  lv: lietuviešu valoda
  mt: Litwan
  nl: Litouws
  pl: język litewski, litewski, litewskiego
  pt: lituano
  ro: limba lituaniană, lituaniană
  sk: litovčina
  sl: litovščina
  sv: litauiska
  see: language, Lithuania

Maltese:
  bg: малтийски език
  cs: maltština, maltský
  da: maltesisk
  de: Maltesisch
  el: μαλτέζικα, μαλτέζικη γλώσσα, μαλτέζικος
  en: Maltese, Maltese language
  es: maltés
  et: malta keel
  fi: maltan kieli
  fr: maltais
  ga: Máltais
  hr: malteški jezik, malteški
  hu: máltai nyelv, máltai
  it: maltese
  lt: maltiečių kalba
  lv: maltiešu valoda
  mt: Malti, lingwa Maltija
  nl: Maltees
  pl: język maltański, maltański, maltańskiego
  pt: maltês
  ro: limba malteză, malteză
  sk: maltčina
  sl: malteščina
  sv: maltesiska
  see: language, Malta

Irish:
  bg: ирландски език
  cs: irština
  da: irsk
  de: Irisch, Gälisch
  el: ιρλανδικά, ιρλανδική γλώσσα
  en: Irish, Irish language, Gaelic
  es: irlandés, gaélico
  et: iiri keel
  fi: iirin kieli
  fr: irlandais, gaélique
  ga: Gaeilge
  hr: irski jezik, irski
  hu: ír nyelv, ?ír
  it: irlandese, gaelico
  lt: airių kalba
  lv: īru valoda
  mt: Irlandiż
  nl: Iers
  pl: język irlandzki, irlandzki, irlandzkiego
  pt: irlandês, gaélico
  ro: limba irlandeză, irlandeză
  sk: írčina
  sl: irščina
  sv: iriska
  see: language, Ireland
  see ga: Gaeltacht, Gaeilgeoir

Ukrainian:
  bg: украински език, украински
  cs: ukrajinština, ukrajinský
  da: ukrainsk
  de: Ukrainisch
  el: ουκρανικά, ουκρανική γλώσσα
  en: Ukrainian, Ukrainian language
  es: ucraniano
  et: ukraina keel
  fi: ukrainan kieli
  fr: ukrainien
  ga: Úcráinis
  hr: ukrajinski jezik, ukrajinski
  hu: ukrán nyelv, ukrán
  it: ucraino
  lt: ukrainiečių kalba
  lv: ukraiņu valoda
  mt: Ukren
  nl: Oekraïens
  pl: język ukraiński, ukraiński, ukraińskiego
  pt: ucraniano
  ro: limba ucraineană, ucraineană
  sk: ukrajinčina, ukrajinský
  sl: ukrajinščina, ukrajinski
  sv: ukrainska
  see: language, Ukraine

Russian:
  bg: руски език, руски
  cs: ruština, ruský
  da: russisk
  de: Russisch
  el: ρωσικά, ρωσική γλώσσα
  en: Russian, Russian language
  es: ruso
  et: vene keel, venekeelne, venekeelse
  fi: venäjän kieli
  fr: russe
  ga: Rúisis
  hr: ruski jezik, ruski
  hu: orosz nyelv, orosz
  it: russo
  lt: rusų kalba, rusiškai
  lv: krievu valoda, krieviski, krievu
  mt: Russu
  nl: Russisch
  pl: język rosyjski, rosyjski, rosyjskiego
  pt: russo
  ro: limba rusă, rusă
  sk: ruština
  sl: ruščina, ruski
  sv: ryska
  see: language

Arabic:
  bg: арабски език, арабски
  cs: arabština, arabský
  da: arabisk
  de: Arabisch
  el: αραβικά, αραβική γλώσσα
  en: Arabic, Arabic language
  es: árabe
  et: araabia keel
  fi: arabian kieli
  fr: arabe
  ga: Araibis
  hr: arapski jezik, arapski
  hu: arab nyelv, arab
  it: arabo
  lt: arabų kalba
  lv: arābu valoda
  mt: Għarbi
  nl: Arabisch
  pl: język arabski, arabski, arabskiego
  pt: árabe
  ro: limba arabă, arabă
  sk: arabčina, arabský
  sl: arabščina, arabski
  sv: arabiska
  see: language

Turkish:
  bg: турски език, турски
  cs: turečtina
  da: tyrkisk
  de: Türkisch
  el: τουρκικά, τουρκική γλώσσα
  en: Turkish, Turkish language
  es: turco
  et: türgi keel
  fi: turkin kieli
  fr: turc
  ga: Tuircis
  hr: turski jezik, turski
  hu: török nyelv, török
  it: turco
  lt: turkų kalba
  lv: turku valoda
  mt: Tork
  nl: Turks
  pl: język turecki, turecki, tureckiego
  pt: turco
  ro: limba turcă, turcă
  sk: turečtina
  sl: turščina
  sv: turkiska
  see: language
