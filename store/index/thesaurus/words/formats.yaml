# Formats: file formats, documents, interfaces, downloads, languages, images.

file format:
  bg: файлов формат, формат на данните, разширение на файл, вид файл
  cs: formát souboru, datový formát, typ souboru, přípona souboru
  da: filformat, dataformat, filtype, format
  de: Dateiformat, Datenformat, Format, Dateityp
  el: μορφότυπο αρχείου, μορφή αρχείου, τύπος αρχείου
  en: file format, data format, file type, file extension
  es: formato de archivo, formato de fichero, formato de datos, formatos, extensión de archivo
  et: failivorming, andmevorming, failiformaat, failitüüp, formaat, failiformaadi, formaadi
  fi: tiedostomuoto, tiedostoformaatti, tiedostomuodot, tiedostopääte
  fr: format de fichier, format de données, ?formats, extension de fichier
  ga: formáid comhaid, formáid sonraí
  hr: format datoteke, format podataka, vrsta datoteke, nastavak datoteke
  hu: fájlformátum, adatformátum, fájltípus, kiterjesztés, formátum, fájlformátumok, adatformátumok
  it: formato di file, formato dei dati, formati, estensione file
  lt: failo formatas, duomenų formatas, formatas
  lv: faila formāts, datu formāts, formāts
  mt: format tal-fajl, format tad-data
  nl: bestandsformaat, bestandstype, formaat, bestandsextensie
  pl: format pliku, format danych, typ pliku, rozszerzenie pliku
  pt: formato de ficheiro, formato de dados, ?formatos, formato de arquivo, extensão de ficheiro
  ro: format de fișier, format de date, extensie fișier
  sk: formát súboru, formát údajov, prípona súboru
  sl: oblika datoteke, format datoteke, podatkovni format, končnica datoteke, tip datoteke
  sv: filformat, dataformat, format, filtyp, filändelse
  see: computer file, data conversion

spreadsheet:
  bg: електронна таблица, таблица, Excel, XLSX, ексел
  cs: tabulka, tabulkový soubor, Excel, XLSX, excelový, tabulek
  da: regneark, tabel, Excel, Excel-ark, Google Sheets, XLSX, Excel-fil
  de: Tabelle, Tabellenkalkulation, Excel, XLSX, Excel-Datei, Excel-Tabelle, Google Sheets
  el: υπολογιστικό φύλλο, λογιστικό φύλλο, Excel, φύλλο εργασίας, XLSX, xls
  en: spreadsheet, Excel, ?table, XLSX, Excel file, XLS
  es: hoja de cálculo, tabla, Excel, XLS, XLSX, archivo Excel
  et: tabel, arvutustabel, Excel, tabelarvutus, tabelid
  fi: taulukko, taulukkolaskenta, Excel, Excel-tiedosto, Google Sheets, XLSX
  fr: tableur, feuille de calcul, tableau, Excel, XLS, XLSX, fichier Excel
  ga: scarbhileog, tábla, Excel, scarbhileoga, XLSX, scarbhileoige
  hr: proračunska tablica, tablica, Excel, XLSX, tabela
  hu: táblázat, számolótábla, Excel, táblázatok, Excel-tábla, Google Táblázatok, XLSX
  it: foglio di calcolo, tabella, foglio elettronico, Excel, XLS, XLSX, file Excel
  lt: skaičiuoklė, lentelė, Excel, XLSX
  lv: izklājlapa, tabula, Excel, XLSX
  mt: spreadsheet, tabella, Excel, spreadsheets, XLSX
  nl: spreadsheet, rekenblad, tabel, Excel, Excel-bestand, Google Sheets, tabellen
  pl: arkusz kalkulacyjny, tabela, Excel, arkusz, XLSX
  pt: folha de cálculo, tabela, Excel, planilha, XLS, XLSX
  ro: foaie de calcul, tabel, Excel, foi de calcul, XLS, tabele, XLSX
  sk: tabuľka, tabuľkový súbor, Excel, XLSX, excelový, tabuliek
  sl: preglednica, tabela, Excel, XLSX, razpredelnica
  sv: kalkylblad, kalkylark, tabell, Excel, Excel-fil, Google Sheets, XLSX
  see: CSV, data table

machine-readable data:
  bg: машинночетими данни, машинночетим формат
  cs: strojově čitelná data, strojově čitelný formát
  da: maskinlæsbare data, maskinlæsbar
  de: maschinenlesbare Daten, maschinenlesbar
  el: μηχαναγνώσιμα δεδομένα, μηχαναγνώσιμος
  en: machine-readable data, machine-readable, structured data
  es: datos legibles por máquina, legible por máquina, datos estructurados
  et: masinloetavad andmed, masinloetav
  fi: koneluettava, koneluettava data
  fr: données lisibles par machine, lisible par machine, données structurées
  ga: sonraí inléite ag meaisín, sonraí struchtúrtha
  hr: strojno čitljivi podaci, strojno čitljiv
  hu: géppel olvasható adatok, géppel olvasható
  it: dati leggibili da macchina, leggibile da macchina, dati strutturati
  lt: kompiuterio skaitomi duomenys, kompiuterio skaitomas
  lv: mašīnlasāmi dati, mašīnlasāms
  mt: data li tinqara minn magna, data strutturata
  nl: machineleesbare data, machineleesbaar, gestructureerde data
  pl: dane nadające się do odczytu maszynowego, odczyt maszynowy, dane strukturalne
  pt: dados legíveis por máquina, legível por máquina, dados estruturados
  ro: date prelucrabile automat, date lizibile automat, date structurate
  sk: strojovo čitateľné údaje, strojovo čitateľný
  sl: strojno berljivi podatki, strojno berljiv
  sv: maskinläsbara data, maskinläsbar, strukturerade data
  see: file format, open data

text document:
  bg: текстов документ, Word, DOCX, Word файл
  cs: textový dokument, Word, DOCX, dokument Word
  da: tekstdokument, Word, DOCX, Word-dokument, Word-fil, DOC
  de: Textdokument, Word, Textverarbeitung, DOCX, DOC, Word-Datei, Word-Dokument
  el: έγγραφο κειμένου, Word, DOCX, doc, κειμενογράφος Word
  en: text document, ?Word, word processing, DOCX, word processor, Word document, ODT
  es: documento de texto, Word, DOCX, documento Word, archivo Word, ODT
  et: tekstidokument, Word, DOCX, Wordi dokument, tekstidokumendi
  fi: tekstiasiakirja, tekstidokumentti, Word, DOCX, Word-dokumentti, Word-tiedosto, DOC
  fr: document texte, traitement de texte, Word, DOCX, document Word, fichier Word, ODT
  ga: cáipéis téacs, Word, DOCX
  hr: tekstualni dokument, Word, DOCX, Word dokument
  hu: szöveges dokumentum, Word, DOCX, Word-dokumentum, Word-fájl, DOC
  it: documento di testo, Word, DOCX, documento Word, ODT, file Word
  lt: tekstinis dokumentas, Word, DOCX
  lv: teksta dokuments, Word, DOCX
  mt: dokument tat-test, Word, DOCX
  nl: tekstdocument, Word, DOCX, Word-document, Word-bestand, DOC
  pl: dokument tekstowy, Word, DOCX, pismo, dokument Word
  pt: documento de texto, Word, DOCX, documento Word, ficheiro Word, ODT
  ro: document text, Word, DOCX, document Word, fișier Word
  sk: textový dokument, Word, DOCX, dokument Word
  sl: besedilni dokument, Word, DOCX, Wordov dokument
  sv: textdokument, Word, DOCX, Word-dokument, Word-fil, DOC
  see: PDF, office software

plain text:
  bg: обикновен текст, текстов файл
  cs: prostý text, textový soubor
  da: ren tekst, tekstfil, TXT, ?tekst
  de: Klartext, Textdatei, reiner Text, TXT, ?Text
  el: απλό κείμενο, αρχείο κειμένου, txt
  en: plain text, text file, full text
  es: texto plano, archivo de texto, texto completo
  et: lihttekst, tekstifail, täistekst, lihtteksti, tekstifaili, täisteksti
  fi: tekstitiedosto, pelkkä teksti, kokoteksti, TXT, ?teksti
  fr: texte brut, fichier texte, texte intégral
  ga: gnáth-théacs, comhad téacs, téacs iomlán
  hr: običan tekst, tekstualna datoteka, puni tekst
  hu: egyszerű szöveg, szövegfájl, teljes szöveg, TXT, ?szöveg
  it: testo semplice, file di testo, testo completo
  lt: paprastas tekstas, tekstinis failas, visas tekstas
  lv: vienkāršs teksts, teksta fails, pilnteksts
  mt: test sempliċi, fajl tat-test, test sħiħ
  nl: platte tekst, tekstbestand, volledige tekst, TXT, ?tekst
  pl: zwykły tekst, plik tekstowy, pełny tekst
  pt: texto simples, ficheiro de texto, texto integral
  ro: text simplu, fișier text, text integral
  sk: obyčajný text, textový súbor, plný text
  sl: navadno besedilo, besedilna datoteka, polno besedilo
  sv: ren text, textfil, fulltext, TXT, ?text
  see: text document, text corpus

document:
  bg: документ, документи, официален документ, книжа, документа
  cs: dokument, dokumenty, listina, písemnost, doklad
  da: dokument, dokumenter
  de: Dokument, Dokumente, Unterlagen, Schriftstück, ?Akte
  el: έγγραφο, έγγραφα
  en: document, documents, paperwork, official documents
  es: documento, documentos, documentación, documental, documentos oficiales, justificante
  et: dokument, dokumendid
  fi: asiakirja, asiakirjat, dokumentti
  fr: document, documents, pièce justificative, justificatif, ?attestation
  ga: doiciméad, doiciméid, cáipéis, cáipéisí
  hr: dokument, dokumenti, isprava, dokumenata
  hu: dokumentum, dokumentumok, okirat, iratok, okmány, irat, okiratok
  it: documento, documenti, documentazione, documentale, allegati, certificati e documenti
  lt: dokumentas, dokumentai, popieriai
  lv: dokuments, dokumenti
  mt: dokument, dokumenti, karti uffiċjali
  nl: document, documenten, stukken, dossier
  pl: dokument, dokumenty, ?akt
  pt: documento, documentos, documentação, documental, comprovativo, documentos oficiais
  ro: document, documente, act oficial, ?acte, ?act, înscris, adeverință
  sk: dokument, dokumenty, listina, písomnosť, doklad
  sl: dokument, dokumenti, listina, papirji
  sv: dokument, handling, handlingar
  see: document management, reporting

publication:
  bg: публикация, публикации, издание, брошура, списание, листовка, издания
  cs: publikace, tiskovina, brožura, leták, časopis
  da: publikation, udgivelse, publicere, pjece, brochure, folder
  de: Publikation, Veröffentlichung, Broschüre, veröffentlichen, Flyer
  el: δημοσίευση, έκδοση, φυλλάδιο, έντυπες εκδόσεις, ?περιοδικό
  en: publication, brochure, leaflet, booklet, magazine, flyer
  es: publicación, folleto, publicaciones, ?revista, díptico
  et: trükis, väljaanne, brošüür, ajakiri, väljaanded, trükised, publikatsioon
  fi: julkaisu, esite, julkaisut, julkaista, lehtinen, lehtisen
  fr: publication, brochure, dépliant, flyer, prospectus
  ga: foilseachán, bróisiúr, bileog eolais, foilseacháin, iris, leabhráin, irisí
  hr: publikacija, brošura, letak, časopis, letci
  hu: kiadvány, brosúra, szórólap, publikáció, közzététel, füzet, brosúrák
  it: pubblicazione, opuscolo, pubblicazioni, volantino, brochure, depliant
  lt: leidinys, brošiūra, lankstinukas, žurnalas, publikacija, leidyba
  lv: publikācija, izdevums, brošūra, žurnāls, buklets
  mt: pubblikazzjoni, fuljett, rivista, ktejjeb, leaflet
  nl: publicatie, brochure, folder, publiceren, flyer, publicaties
  pl: publikacja, broszura, ulotka, czasopismo, ulotek
  pt: publicação, folheto, brochura, publicações, panfleto, ?revista
  ro: publicație, broșură, pliant, ?revistă, fluturași
  sk: publikácia, brožúra, leták, časopis, publikácií
  sl: publikacija, brošura, zgibanka, revija, letak
  sv: publikation, broschyr, ?skrift, publicera, tidskrift, folder
  see: reporting, scientific publication, book

press release:
  bg: прессъобщение, съобщение за медиите, за медиите, прессъобщения
  cs: tisková zpráva, zpráva pro média, pro novináře
  da: pressemeddelelse
  de: Pressemitteilung, Medienmitteilung, Presseinformation, Pressemeldung
  el: δελτίο τύπου, δελτία τύπου, ανακοίνωση τύπου
  en: press release, announcement, news release
  es: nota de prensa, comunicado de prensa, comunicado, dossier de prensa
  et: pressiteade, pressiteated
  fi: lehdistötiedote, tiedote, mediatiedote
  fr: communiqué de presse, dossier de presse
  ga: preaseisiúint, preasráiteas, preaseisiúintí, preasráitis
  hr: priopćenje za medije, priopćenje, izjava za medije
  hu: sajtóközlemény, közlemény
  it: comunicato stampa, cartella stampa, comunicati stampa
  lt: pranešimas spaudai, pranešimas žiniasklaidai
  lv: preses relīze, paziņojums presei
  mt: stqarrija għall-istampa, stqarrija stampa, press release
  nl: persbericht, persbericht versturen, nieuwsbericht
  pl: komunikat prasowy, informacja prasowa, komunikat, dla prasy
  pt: comunicado de imprensa, nota de imprensa, comunicado, press release
  ro: comunicat de presă
  sk: tlačová správa, správa pre médiá
  sl: sporočilo za javnost, novinarsko sporočilo, za medije
  sv: pressmeddelande, pressrelease
  see: news

minutes of meeting:
  bg: протокол от заседание, дневен ред, стенограма, протокол
  cs: zápis z jednání, program jednání, usnesení, ?zápis, usnesení zastupitelstva, protokol z jednání
  da: mødereferat, dagsorden, referat, mødeprotokol, beslutningsreferat
  de: Sitzungsprotokoll, Niederschrift, Tagesordnung, Beschluss, Sitzung, ?Protokoll
  el: πρακτικά συνεδρίασης, πρακτικά, ημερήσια διάταξη
  en: minutes of meeting, agenda, proceedings, resolution, meeting minutes, meeting notes
  es: acta de reunión, ?actas, orden del día, ?acta, acta del pleno
  et: koosoleku protokoll, istungi protokoll, päevakord, protokoll, koosolekuprotokoll, päevakorra, protokolli
  fi: pöytäkirja, esityslista, kokousasiakirjat, kokousmuistio, muistio
  fr: procès-verbal, ordre du jour, délibération, PV, compte rendu réunion, délibérations du conseil
  ga: miontuairiscí, clár oibre cruinnithe
  hr: zapisnik, dnevni red, zapisnik sa sjednice, zaključak sjednice, zapisnici
  hu: jegyzőkönyv, napirend, ülésjegyzőkönyv, emlékeztető, előterjesztés, határozat, határozatok
  it: verbale, ordine del giorno, delibera, delibere, resoconto
  lt: posėdžio protokolas, darbotvarkė, protokolas
  lv: sēdes protokols, darba kārtība, protokols
  mt: minuti tal-laqgħa, aġenda, minuti
  nl: notulen, agenda vergadering, besluitenlijst, vergaderverslag, verslag vergadering
  pl: protokół posiedzenia, porządek obrad, uchwała, protokół, zebranie
  pt: ata, atas, ordem de trabalhos, deliberação, ata da reunião, atas da câmara, deliberações
  ro: proces-verbal, ordine de zi, hotărâre de consiliu, procese-verbale, hotărâri de consiliu, minută
  sk: zápisnica, program zasadnutia, uznesenie, uznesenie zastupiteľstva
  sl: zapisnik, dnevni red, zapisnik seje, sklep seje, ?sklepi
  sv: mötesprotokoll, dagordning, föredragningslista, protokoll, mötesanteckningar, nämndprotokoll
  see: city council, parliament, document

illustration:
  bg: илюстрация, плакат, рисунка
  cs: ilustrace, plakát, plakáty, kresba, obrázky do knihy, kreseb
  da: illustration, plakat, tegning
  de: Illustration, Plakat, Zeichnung, Poster
  el: εικονογράφηση, αφίσα, σκίτσο
  en: illustration, poster, ?drawing
  es: ilustración, ?cartel, ilustraciones, ?dibujo, carteles, póster, pósteres
  et: illustratsioon, plakat, plakatid, ikoonid
  fi: kuvitus, juliste, piirros, posteri, kuvituksen, piirroksen
  fr: illustration, affiche, dessin
  ga: póstaer, póstaeir, maisiú, léaráidí, maisithe
  hr: ilustracija, plakat, crtež
  hu: illusztráció, plakát, rajz, poszter, plakátok
  it: illustrazione, ?disegno, ?poster, locandina
  lt: iliustracija, plakatas, piktogramos, piešinys
  lv: ilustrācija, plakāts, ikonas, zīmējums
  mt: illustrazzjoni, poster, posters, tpinġija, ikoni
  nl: illustratie, poster, tekening, affiche, illustraties
  pl: ilustracja, plakat, rysunek, rysunki
  pt: ilustração, cartaz, ?desenho, ilustrações, poster
  ro: ilustrație, afiș, afișe, ?desen, ilustrații
  sk: ilustrácia, plagát, kresba, ilustrácií, kresieb
  sl: ilustracija, plakat, risba
  sv: illustration, affisch, teckning, poster
  see: chart, visualisation

logo:
  bg: лого, герб, знаме, символ, знамена, емблема
  cs: logo, znak města, vlajka, erb, logotyp, vlajek
  da: logo, byvåben, flag, ikon, symbol
  de: Logo, Wappen, Flagge, Piktogramm, Logos, Icon, Symbole
  el: λογότυπο, έμβλημα, σημαία, λόγκο
  en: logo, coat of arms, flag, icon
  es: logotipo, escudo, bandera, icono, logo, logos
  et: logo, vapp, lipp, lipud
  fi: logo, vaakuna, ?lippu, kuvake, ikoni, symboli
  fr: logo, blason, drapeau, pictogramme, logos, icônes, armoiries
  ga: lógó, armas, bratach, lógónna, bratacha, armais
  hr: logotip, grb, zastava
  hu: logó, címer, zászló, jelkép, piktogram, ikon, piktogramok
  it: logo, stemma, bandiera, loghi, ?icona, bandiere
  lt: logotipas, herbas, vėliava
  lv: logotips, ģerbonis, karogs, ?logo
  mt: logo, ?arma, bandiera, logos, bnadar
  nl: logo, ?wapen, vlag, pictogram, logo's, icoon, vlaggen
  pl: logo, herb, flaga, godło, logotyp
  pt: logotipo, brasão, bandeira, ícone, logo, logos, brasões
  ro: siglă, stemă, steag, logo, steaguri, iconiță, logouri
  sk: logo, erb, vlajka, logotyp, vlajok
  sl: logotip, grb, zastava
  sv: logotyp, kommunvapen, flagga, logo, ikon, symboler
  see: image file

image file:
  bg: графичен файл, JPEG, PNG, JPG
  cs: obrazový soubor, JPEG, PNG, JPG
  da: billedfil, JPEG, PNG, JPG, TIFF
  de: Bilddatei, JPEG, PNG, TIFF, JPG, PNG-Datei
  el: αρχείο εικόνας, JPEG, PNG, JPG
  en: image file, JPEG, PNG, TIFF, JPG, GIF
  es: archivo de imagen, JPEG, PNG, TIFF, JPG, GIF
  et: pildifail, JPEG, PNG, pildifaili
  fi: kuvatiedosto, JPEG, PNG, JPG
  fr: fichier image, JPEG, PNG, TIFF, JPG, GIF
  ga: comhad íomhá, JPEG, PNG
  hr: slikovna datoteka, JPEG, PNG, JPG
  hu: képfájl, JPEG, PNG, JPG
  it: file immagine, JPEG, PNG, TIFF, JPG, GIF
  lt: vaizdo failas, JPEG, PNG
  lv: attēla fails, JPEG, PNG
  mt: fajl tal-immaġni, JPEG, PNG
  nl: afbeeldingsbestand, JPEG, PNG, JPG, plaatje
  pl: plik graficzny, JPEG, PNG, JPG, obrazek JPG
  pt: ficheiro de imagem, JPEG, PNG, JPG, GIF
  ro: fișier imagine, JPEG, PNG, JPG, GIF
  sk: obrazový súbor, JPEG, PNG, JPG
  sl: slikovna datoteka, JPEG, PNG, JPG
  sv: bildfil, JPEG, PNG, JPG, TIFF
  see: photo, vector graphics

vector graphics:
  bg: векторна графика, SVG
  cs: vektorová grafika, SVG
  da: vektorgrafik, SVG
  de: Vektorgrafik, SVG
  el: διανυσματικά γραφικά, SVG
  en: vector graphics, SVG
  es: gráficos vectoriales, SVG
  et: vektorgraafika, SVG
  fi: vektorigrafiikka, SVG
  fr: image vectorielle, dessin vectoriel, SVG
  ga: grafaic veicteora, SVG
  hr: vektorska grafika, SVG
  hu: vektorgrafika, SVG, vektorgrafikai
  it: grafica vettoriale, SVG
  lt: vektorinė grafika, SVG
  lv: vektorgrafika, SVG
  mt: grafika vettorjali, SVG
  nl: vectorafbeelding, vectorgrafiek, SVG
  pl: grafika wektorowa, SVG
  pt: gráficos vetoriais, SVG
  ro: grafică vectorială, SVG
  sk: vektorová grafika, SVG
  sl: vektorska grafika, SVG
  sv: vektorgrafik, SVG
  see: image file

technical drawing:
  bg: технически чертеж, строителен чертеж, DWG, чертеж, проект на къща
  cs: technický výkres, stavební výkres, DWG, výkres, projekt domu
  da: teknisk tegning, bygningstegning, DWG, byggetegning, plantegning, CAD-tegning
  de: technische Zeichnung, Bauplan, Bauzeichnung, DWG, Grundriss, CAD-Zeichnung
  el: τεχνικό σχέδιο, σχέδιο κτιρίου, DWG, κάτοψη, αρχιτεκτονικά σχέδια, τεχνικά σχέδια
  en: technical drawing, blueprint, building plans, DWG, construction drawings, house plans, DXF
  es: plano técnico, dibujo técnico, DWG, ?planos, DXF, planos de obra
  et: tehniline joonis, ehitusjoonis, DWG, joonis, joonised, ehitusprojekt, ehitusprojekti
  fi: tekninen piirustus, rakennuspiirustukset, DWG, piirustus, piirustukset, pohjakuva, CAD-kuva
  fr: dessin technique, plan de construction, DWG, plans d'architecte, DXF
  ga: líníocht theicniúil, pleananna tógála, DWG, pleananna tí, líníochtaí
  hr: tehnički crtež, nacrt, DWG, nacrt kuće, projekt kuće
  hu: műszaki rajz, építési tervrajz, DWG, tervrajz, építési terv
  it: disegno tecnico, planimetria edilizia, DWG, DXF
  lt: techninis brėžinys, brėžiniai, DWG, namo projektas
  lv: tehniskais rasējums, būvrasējumi, DWG, rasējums, mājas projekts
  mt: disinn tekniku, pjanti tal-bini, DWG, pjanta tad-dar
  nl: technische tekening, bouwtekening, DWG, bouwplan, grondplan
  pl: rysunek techniczny, rysunek budowlany, DWG, projekt domu, plan budynku
  pt: desenho técnico, planta de edifício, DWG, DXF, plantas de casas, planta de arquitetura
  ro: desen tehnic, planuri de construcție, DWG, proiect casă, planuri de casă, ?schiță
  sk: technický výkres, stavebný výkres, DWG, výkres, projekt domu
  sl: tehnična risba, gradbeni načrt, DWG, načrt hiše, projekt hiše
  sv: teknisk ritning, byggritning, ritningar, DWG, planlösning, CAD-ritning, bygglovsritning
  see: computer-aided design, building information modelling

animation:
  bg: анимация, анимационен филм, анимационни филми, рисувани филмчета
  cs: animace, animovaný film, kreslený film, animák
  da: animation, tegnefilm
  de: Animation, Zeichentrickfilm, Erklärvideo
  el: κινούμενα σχέδια, κινούμενη εικόνα, animation, GIF
  en: animation, animated film, explainer video, cartoon, animations, animated video
  es: animación, dibujos animados, animaciones
  et: animatsioon, multifilm, multikas
  fi: animaatio, piirretty
  fr: animation vidéo, film d'animation, dessin animé, motion design
  ga: beochan, cartún, cartúin, beochana
  hr: animacija, crtani film, crtić, animirani
  hu: animáció, rajzfilm, rajzfilmok
  it: animazione video, cartone animato, animazione, motion graphics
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
  see: video, cinema

e-book:
  bg: електронна книга, аудиокнига, ebook, е-книга, аудио книга
  cs: elektronická kniha, e-kniha, audiokniha, ebook, čtečka knih
  da: e-bog, lydbog, ebog, eReolen
  de: E-Book, elektronisches Buch, Hörbuch, EPUB, Kindle
  el: ηλεκτρονικό βιβλίο, ακουστικό βιβλίο, ebook, ηλεκτρονικά βιβλία, audiobook
  en: e-book, ebook, audiobook, EPUB, audio book
  es: libro electrónico, audiolibro, EPUB, ebook, libro digital
  et: e-raamat, audioraamat, e-raamatud, audioraamatud
  fi: e-kirja, äänikirja, lukulaite, sähkökirja
  fr: livre numérique, livre électronique, livre audio, EPUB, ebook, liseuse
  ga: ríomhleabhar, closleabhar, ríomhleabhair, closleabhair
  hr: e-knjiga, elektronička knjiga, audioknjiga, ebook, čitač knjiga
  hu: e-könyv, elektronikus könyv, hangoskönyv, ebook, e-könyv-olvasó
  it: libro elettronico, audiolibro, EPUB, ebook, libri digitali
  lt: elektroninė knyga, el. knyga, garsinė knyga, e. knyga, audioknyga
  lv: e-grāmata, elektroniskā grāmata, audiogrāmata
  mt: ktieb elettroniku, ktieb bl-awdjo, ebook, kotba elettroniċi, audiobook
  nl: e-boek, luisterboek, digitaal boek, e-book, ebook, e-reader
  pl: książka elektroniczna, audiobook, EPUB, ebook, czytnik książek, książek elektronicznych
  pt: livro digital, livro eletrónico, audiolivro, ebook, EPUB, livros digitais, e-reader
  ro: carte electronică, carte audio, EPUB, ebook, audiobook
  sk: elektronická kniha, e-kniha, audiokniha, ebook, čítačka kníh
  sl: e-knjiga, elektronska knjiga, zvočna knjiga, ebook, bralnik knjig
  sv: e-bok, ljudbok, e-böcker, ljudböcker, ebok, läsplatta
  see: book, library

language:
  bg: език, езици, език на документа, езиков
  cs: jazyk, jazyky, řeč, jazykový
  da: sprog, sprogbrug
  de: Sprache, Sprachen, Amtssprache
  el: γλώσσα, γλώσσες, επίσημη γλώσσα
  en: language, languages, official language, linguistics
  es: idioma, idiomas, lengua, lengua oficial, lingüístico
  et: keel, keeled, riigikeel, riigikeeled
  fi: kieli, kielet, virallinen kieli
  fr: langue, langues, langue officielle
  ga: teanga, teangacha, teanga oifigiúil
  hr: jezik, jezici, službeni jezik, jezični
  hu: nyelv, nyelvek, hivatalos nyelv
  it: lingua, lingue, lingua ufficiale, linguistico
  lt: kalba, kalbos, valstybinė kalba
  lv: valoda, valodas, valsts valoda
  mt: lingwa, lingwi, ilsien uffiċjali
  nl: taal, talen, officiële taal
  pl: język, języki, język urzędowy
  pt: língua, línguas, idioma, linguístico, língua oficial
  ro: limbă, limbi, limbă oficială, lingvistic
  sk: jazyk, jazyky, úradný jazyk, jazykový
  sl: jezik, jeziki, uradni jezik, jezikovni
  sv: språk, officiellt språk, språkvetenskap
  see: translation, multilingual, language course

character encoding:
  bg: кодиране на символи, азбука, шрифт, UTF-8
  cs: kódování znaků, písmo, abeceda, font, UTF-8
  da: tegnsæt, tegnkodning, skrifttype, UTF-8, font
  de: Zeichenkodierung, Zeichensatz, Schriftart, Unicode, UTF-8, Schriften
  el: κωδικοποίηση χαρακτήρων, γραμματοσειρά, αλφάβητο, UTF-8
  en: character encoding, character set, font, Unicode
  es: codificación de caracteres, juego de caracteres, tipo de letra, UTF-8, fuentes tipográficas, caracteres especiales
  et: märgikodeering, märgistik, kirjatüüp, font, täpitähed
  fi: merkistö, merkistökoodaus, fontti, UTF-8, kirjasintyyppi, merkistökoodauksen
  fr: encodage des caractères, jeu de caractères, police de caractères, UTF-8, police d'écriture, ?caractères spéciaux
  ga: ionchódú carachtar, ?cló, aibítir
  hr: kodiranje znakova, skup znakova, pismo slova, font, UTF-8
  hu: karakterkódolás, karakterkészlet, betűtípus, UTF-8, font, karakterkészletek
  it: codifica dei caratteri, set di caratteri, tipo di carattere, UTF-8, ?font, caratteri speciali
  lt: ženklų koduotė, koduotė, šriftas, koduočių
  lv: rakstzīmju kodējums, rakstzīmju kopa, fonts
  mt: kodifikazzjoni tal-karattri, sett ta' karattri
  nl: tekencodering, tekenset, lettertype, fonts, UTF-8
  pl: kodowanie znaków, zestaw znaków, czcionka, font, UTF-8, czcionek
  pt: codificação de caracteres, conjunto de caracteres, tipo de letra, UTF-8, fontes tipográficas, caracteres especiais
  ro: codificarea caracterelor, set de caractere, font, UTF-8, fonturi, diacritice
  sk: kódovanie znakov, znaková sada, typ písma, font, UTF-8, písmo
  sl: kodiranje znakov, nabor znakov, pisava, font, UTF-8
  sv: teckenkodning, teckenuppsättning, typsnitt, teckensnitt, UTF-8, fonter
  see: file format, language

unit of measurement:
  bg: мерна единица, мерни единици, мерки, преобразуване на единици
  cs: měrná jednotka, jednotky měření, jednotky, převod jednotek, měrných jednotek
  da: måleenhed, enheder, omregne, omregning, mål og vægt
  de: Maßeinheit, Einheiten, Umrechnung, Maße, Gewichte
  el: μονάδα μέτρησης, μονάδες μέτρησης, μέτρα και σταθμά
  en: unit of measurement, measurement units, unit conversion, measurement conversion, metric system
  es: unidad de medida, unidades de medida, conversión de unidades, kilómetros
  et: mõõtühik, mõõtühikud
  fi: mittayksikkö, mittayksiköt, yksikkömuunnos, mittayksikön muunnos, yksiköt, yksikkömuunnoksen
  fr: unité de mesure, unités de mesure, kilomètres, convertir des unités, système métrique
  ga: aonad tomhais
  hr: mjerna jedinica, mjerne jedinice, pretvorba jedinica, mjere
  hu: mértékegység, mértékegységek, átváltás, átváltani
  it: unità di misura, convertire unità, chilometri
  lt: matavimo vienetas, matavimo vienetai
  lv: mērvienība, mērvienības
  mt: unità ta' kejl
  nl: meeteenheid, maateenheid, eenheden, omrekenen, maten en gewichten
  pl: jednostka miary, jednostki miary, miary, przelicznik jednostek, miary i wagi
  pt: unidade de medida, unidades de medida, converter unidades, quilómetros
  ro: unitate de măsură, unități de măsură
  sk: merná jednotka, merné jednotky, jednotky, prevod jednotiek, merných jednotiek
  sl: merska enota, merske enote, pretvorba enot, mere
  sv: måttenhet, måttenheter, mätenhet, enheter, omvandla enheter, mått och vikt
  see: measuring instrument

calendar:
  bg: календар, календарен файл, дати, бележник, бележници
  cs: kalendář, datum a čas, diář
  da: kalender, datoer, iCal, ugekalender, ICS
  de: Kalender, Kalenderdatei, Termine, iCal, ICS
  el: ημερολόγιο, ημερομηνίες, ημερομηνία, ημερολόγια
  en: calendar, dates, iCalendar, ?date
  es: calendario, fechas, iCalendar, almanaque
  et: kalender, kuupäevad, kalendrid
  fi: kalenteri, päivämäärät, iCal, allakka, ICS
  fr: calendrier, agenda, iCalendar, ICS
  ga: féilire, dátaí, dáta, féilirí
  hr: kalendar, datumi, rokovnik, rokovnici
  hu: naptár, dátumok, iCal, ICS
  it: calendario, date importanti, ?agenda, iCalendar
  lt: kalendorius, datos
  lv: kalendārs, datumi
  mt: kalendarju, dati importanti
  nl: kalender, agenda, datums, iCal, agenda's, ICS
  pl: kalendarz, terminarz, daty
  pt: calendário, datas, iCalendar
  ro: calendar, date calendaristice, calendare, ?agendă
  sk: kalendár, diár, dátum
  sl: koledar, datumi, koledarji, rokovnik
  sv: kalender, datum, iCal, almanacka, ICS
  see: event, public holiday, digital calendar

technical interface:
  bg: интерфейс за данни, крайна точка
  cs: datové rozhraní, koncový bod
  da: datasnitflade, grænseflade, endepunkt
  de: Datenschnittstelle, Endpunkt, Datenanbindung, Schnittstelle für Daten
  el: διεπαφή δεδομένων, τελικό σημείο
  en: data interface, endpoint, data feed
  es: interfaz de datos, punto de acceso a datos
  et: andmeliides, otspunkt
  fi: tietorajapinta, päätepiste
  fr: interface de données, point d'accès aux données, flux de données
  ga: comhéadan sonraí, críochphointe
  hr: podatkovno sučelje, krajnja točka
  hu: adatinterfész, végpont, adatkapcsolat, végpontok, adatkapcsolatok
  it: interfaccia dati, endpoint, flusso di dati
  lt: galinis taškas, prieigos taškas prie duomenų
  lv: datu saskarne, galapunkts
  mt: interfaċċja tad-data, punt aħħari
  nl: koppelvlak, eindpunt
  pl: interfejs danych, punkt końcowy
  pt: interface de dados, ponto de acesso a dados
  ro: interfață de date, punct final
  sk: dátové rozhranie, koncový bod
  sl: podatkovni vmesnik, končna točka
  sv: datagränssnitt, ändpunkt, dataflöde
  see: application programming interface, web service

linked data:
  bg: свързани данни, семантичен уеб, RDF
  cs: propojená data, sémantický web, RDF
  da: linkede data, semantisk web, RDF
  de: Linked Data, verknüpfte Daten, Semantic Web, RDF
  el: διασυνδεδεμένα δεδομένα, σημασιολογικός ιστός, RDF, linked data
  en: linked data, linked open data, semantic web, RDF
  es: datos enlazados, web semántica, RDF
  et: lingitud andmed, semantiline veeb, RDF
  fi: linkitetty data, semanttinen web, RDF
  fr: données liées, web sémantique, web de données, RDF, linked data
  ga: sonraí nasctha, gréasán séimeantach, RDF
  hr: povezani podaci, semantički web, RDF
  hu: kapcsolt adatok, szemantikus web, RDF
  it: dati collegati, linked data, web semantico, RDF
  lt: susietieji duomenys, semantinis žiniatinklis, RDF
  lv: saistītie dati, semantiskais tīmeklis, RDF
  mt: data konnessa, web semantiku, RDF
  nl: gekoppelde data, linked data, semantisch web, RDF
  pl: dane powiązane, sieć semantyczna, linked data, RDF
  pt: dados ligados, web semântica, RDF
  ro: date interconectate, web semantic, RDF
  sk: prepojené údaje, sémantický web, RDF
  sl: povezani podatki, semantični splet, RDF
  sv: länkade data, semantisk webb, RDF
  see: knowledge graph, ontology, graph database

scientific data format:
  bg: научен формат за данни, NetCDF
  cs: vědecký datový formát, NetCDF, HDF5
  da: videnskabeligt dataformat, NetCDF, HDF5
  de: wissenschaftliches Datenformat, NetCDF, HDF5, GRIB
  el: επιστημονική μορφή δεδομένων, NetCDF, HDF5
  en: scientific data format, NetCDF, HDF5, GRIB
  es: formato de datos científicos, NetCDF, HDF5, GRIB
  et: teadusandmete vorming, NetCDF, HDF5
  fi: tieteellinen dataformaatti, NetCDF, HDF5, GRIB
  fr: format de données scientifiques, NetCDF, HDF5, GRIB
  ga: formáid sonraí eolaíocha, NetCDF, HDF5
  hr: znanstveni format podataka, NetCDF, HDF5
  hu: tudományos adatformátum, NetCDF, HDF5
  it: formato di dati scientifici, NetCDF, HDF5, GRIB
  lt: mokslinių duomenų formatas, NetCDF, HDF5
  lv: zinātnisko datu formāts, NetCDF, HDF5
  mt: format ta' data xjentifika, NetCDF, HDF5
  nl: wetenschappelijk dataformaat, NetCDF, HDF5, GRIB
  pl: format danych naukowych, NetCDF, HDF5
  pt: formato de dados científicos, NetCDF, HDF5
  ro: format de date științifice, NetCDF, HDF5
  sk: vedecký dátový formát, NetCDF, HDF5
  sl: znanstveni podatkovni format, NetCDF, HDF5
  sv: vetenskapligt dataformat, NetCDF, HDF5, GRIB
  see: file format, climate model

CSV:
  bg: CSV, стойности разделени със запетая
  cs: CSV, hodnoty oddělené čárkou
  da: CSV, kommasepareret fil
  de: CSV, CSV-Datei, kommagetrennte Werte
  el: CSV, αρχείο CSV
  en: CSV, comma-separated values, TSV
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
  see: spreadsheet, file format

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
  see: file format, application programming interface

XML:
  bg: XML
  cs: XML
  da: XML, xml-fil
  de: XML, XML-Datei
  el: XML
  en: XML, XML file, XSD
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
  see: file format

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
  en: HTML, HTML page, HTML table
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

Parquet:
  bg: Parquet
  cs: Parquet
  da: Parquet
  de: Parquet, Spaltenformat
  el: Parquet
  en: Parquet, Apache Parquet, columnar format, Arrow
  es: Parquet, formato en columnas
  et: Parquet
  fi: Parquet
  fr: Parquet, format en colonnes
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

RSS feed:
  bg: RSS, RSS емисия
  cs: RSS, RSS kanál
  da: RSS, RSS-feed, nyhedsfeed
  de: RSS, RSS-Feed, Newsfeed
  el: RSS, ροή RSS
  en: RSS, RSS feed, Atom feed, news feed
  es: RSS, canal RSS, fuente RSS
  et: RSS, RSS-voog
  fi: RSS, RSS-syöte, uutissyöte, RSS-syötteen
  fr: RSS, flux RSS, fil d'actualité
  ga: RSS, fotha RSS
  hr: RSS, RSS kanal
  hu: RSS, RSS-hírfolyam, hírcsatorna, hírcsatornák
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

SOAP:
  bg: SOAP, WSDL
  cs: SOAP, WSDL
  da: SOAP, WSDL
  de: SOAP, WSDL, SOAP-Schnittstelle
  el: SOAP, WSDL
  en: ?SOAP, WSDL, SOAP web service
  es: SOAP, WSDL
  et: SOAP, WSDL
  fi: SOAP, WSDL, SOAP-rajapinta
  fr: SOAP, WSDL, service SOAP
  ga: SOAP, WSDL
  hr: SOAP, WSDL
  hu: SOAP, WSDL
  it: SOAP, WSDL
  lt: SOAP, WSDL
  lv: SOAP, WSDL
  mt: SOAP, WSDL
  nl: SOAP, WSDL
  pl: SOAP, WSDL
  pt: SOAP, WSDL
  ro: SOAP, WSDL
  sk: SOAP, WSDL
  sl: SOAP, WSDL
  sv: SOAP, WSDL
  see: web service, XML

OpenAPI:
  bg: OpenAPI, Swagger
  cs: OpenAPI, Swagger
  da: OpenAPI, Swagger
  de: OpenAPI, Swagger, API-Spezifikation, Schnittstellenbeschreibung
  el: OpenAPI, Swagger
  en: OpenAPI, Swagger, API specification, API description
  es: OpenAPI, Swagger, especificación de API
  et: OpenAPI, Swagger
  fi: OpenAPI, Swagger, rajapintakuvaus, rajapintakuvauksen
  fr: OpenAPI, Swagger, spécification d'API
  ga: OpenAPI, Swagger
  hr: OpenAPI, Swagger
  hu: OpenAPI, Swagger
  it: OpenAPI, Swagger, specifica API
  lt: OpenAPI, Swagger
  lv: OpenAPI, Swagger
  mt: OpenAPI, Swagger
  nl: OpenAPI, Swagger, API-specificatie
  pl: OpenAPI, Swagger, specyfikacja API
  pt: OpenAPI, Swagger
  ro: OpenAPI, Swagger
  sk: OpenAPI, Swagger
  sl: OpenAPI, Swagger
  sv: OpenAPI, Swagger, API-specifikation
  see: application programming interface, technical documentation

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

SDMX:
  bg: SDMX
  cs: SDMX
  da: SDMX
  de: SDMX, Austauschformat für Statistik
  el: SDMX
  en: SDMX, statistical data exchange
  es: SDMX
  et: SDMX
  fi: SDMX
  fr: SDMX, échange de données statistiques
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

DCAT:
  bg: DCAT, DCAT-AP
  cs: DCAT, DCAT-AP
  da: DCAT, DCAT-AP
  de: DCAT, DCAT-AP
  el: DCAT, DCAT-AP
  en: DCAT, DCAT-AP
  es: DCAT, DCAT-AP
  et: DCAT, DCAT-AP
  fi: DCAT, DCAT-AP
  fr: DCAT, DCAT-AP
  ga: DCAT, DCAT-AP
  hr: DCAT, DCAT-AP
  hu: DCAT, DCAT-AP
  it: DCAT, DCAT-AP
  lt: DCAT, DCAT-AP
  lv: DCAT, DCAT-AP
  mt: DCAT, DCAT-AP
  nl: DCAT, DCAT-AP
  pl: DCAT, DCAT-AP
  pt: DCAT, DCAT-AP
  ro: DCAT, DCAT-AP
  sk: DCAT, DCAT-AP
  sl: DCAT, DCAT-AP
  sv: DCAT, DCAT-AP
  see: data catalogue, metadata

MP3:
  bg: MP3, WAV, аудио файл
  cs: MP3, WAV, zvukový soubor
  da: MP3, WAV
  de: MP3, WAV, Audiodatei, Tondatei
  el: MP3, WAV
  en: MP3, WAV, audio file, sound file
  es: MP3, WAV, archivo de audio
  et: MP3, WAV, helifail, helifaili
  fi: MP3, WAV, äänitiedosto
  fr: MP3, WAV, fichier audio
  ga: MP3, WAV, comhad fuaime
  hr: MP3, WAV, zvučna datoteka
  hu: MP3, WAV, hangfájl
  it: MP3, WAV, file audio
  lt: MP3, WAV, garso failas
  lv: MP3, WAV, audio fails
  mt: MP3, WAV, fajl awdjo
  nl: MP3, WAV, audiobestand, geluidsbestand
  pl: MP3, WAV, plik dźwiękowy
  pt: MP3, WAV, ficheiro de áudio
  ro: MP3, WAV, fișier audio
  sk: MP3, WAV, zvukový súbor
  sl: MP3, WAV, zvočna datoteka
  sv: MP3, WAV
  see: audio, music

MP4:
  bg: MP4, MPEG, видео файл
  cs: MP4, MPEG, videosoubor
  da: MP4, MPEG, videofil
  de: MP4, MPEG, Videodatei
  el: MP4, MPEG, αρχείο βίντεο
  en: MP4, MPEG, video file
  es: MP4, MPEG, archivo de vídeo
  et: MP4, MPEG, videofail, videofaili
  fi: MP4, MPEG, videotiedosto
  fr: MP4, MPEG, fichier vidéo
  ga: MP4, MPEG, comhad físeáin
  hr: MP4, MPEG, videodatoteka
  hu: MP4, MPEG, videofájl
  it: MP4, MPEG, file video
  lt: MP4, MPEG, vaizdo įrašo failas
  lv: MP4, MPEG, video fails
  mt: MP4, MPEG, fajl tal-vidjo
  nl: MP4, MPEG, videobestand
  pl: MP4, MPEG, plik wideo
  pt: MP4, MPEG, ficheiro de vídeo
  ro: MP4, MPEG, fișier video
  sk: MP4, MPEG, videosúbor
  sl: MP4, MPEG, videodatoteka
  sv: MP4, MPEG, videofil
  see: video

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
  fr: podcast, balado, émission audio
  ga: podchraoladh, podchraoltaí, podcast
  hr: podcast
  hu: podcast, podcastok
  it: podcast, podcast audio
  lt: tinklalaidė, podkastas, podcastas, tinklalaidžių
  lv: podkāsts, aplāde, podcast, raidieraksts, aplāžu
  mt: podcast, podcasts
  nl: podcast
  pl: podcast, audycja
  pt: podcast, podcasts
  ro: podcast, podcasturi
  sk: podcast
  sl: podkast, podcast
  sv: podd, poddradio, podcast
  see: audio, radio and television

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
  el: ολλανδικά, ολλανδική γλώσσα, φλαμανδικά
  en: Dutch, Dutch language, Flemish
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
  nl: Nederlands, Vlaams
  pl: język niderlandzki, niderlandzki, holenderski, niderlandzkiego, holenderskiego
  pt: neerlandês, holandês
  ro: limba neerlandeză, olandeză
  sk: holandčina
  sl: nizozemščina, holandščina
  sv: nederländska, holländska
  see: language, Netherlands, Belgium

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
  ga: Gaeilge, Gaeltacht, Gaeilgeoir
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
