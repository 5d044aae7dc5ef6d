/* The headings of each language, English first. A name that two fields share belongs to the first
 * that has it in a template. */
#include "node/formats/sheet/headings.h"

/* clang-format off */
const struct fc_heading_names fc_heading_names[FC_HEADING_LANGUAGES] = {
    {"en",
     "ID,Identifier,Key,IRI,URI,Dataset ID,Unique ID,Reference|Type,Kind,Offer type|Title,Name,"
     "Dataset,Dataset title,Dataset name,Service name|Description,Abstract,Summary,Notes,"
     "Dataset description|Keywords,Keyword,Tags,Tag|Theme,Themes,Category,Categories,Topic,"
     "Subject|Publisher,Provider,Organisation,Organization,Publisher name,Owner,Data owner,"
     "Agency,Department,Company,Organisation name,Organization name,Company name,Legal name,"
     "Participant|Contact name,Contact,Contact point,Contact person,Maintainer|Contact email,"
     "Email,Email address,Maintainer email,mbox|Web page,Landing page,Website,Homepage,"
     "Web address|Licence,License,Licence URL,License URL,License ID,License title|Download URL,"
     "Download,Download link,File URL,Resource URL,File link,Link to file|Access URL,URL,Link,"
     "Dataset URL|Format,File format,File type,Media type,Data format|Size,File size,Byte size,"
     "Bytes|File title,File name,Distribution title,Resource name|File description,"
     "Distribution description,Resource description|Endpoint URL,Endpoint,API URL,API endpoint,"
     "Service URL|Documentation,Documentation URL,Endpoint description,Data dictionary|Language,"
     "Languages|Place,Country,Countries,Spatial,Spatial coverage,Geographic coverage,Location,"
     "Region|Period start,Start date,Start,From,Temporal start|Period end,End date,End,To,"
     "Temporal end|Published,Issued,Release date,Publication date,Date published,Created|"
     "Modified,Updated,Last updated,Last modified,Last update,Date modified,Modification date,"
     "Date updated,Update date|Update frequency,Frequency,Accrual periodicity,Periodicity|"
     "Version|Access rights,Access,Access level,Public access level|Creator,Author,Authors|"
     "Legislation,Applicable legislation,Legal basis|HVD category|Price,Cost|Currency|"
     "Export token"},
    {"bg",
     "Идентификатор,Код|Тип,Вид|Заглавие,Име,Наименование,Набор от данни|Описание|Ключови думи,"
     "Етикети,Тагове|Тема,Категория|Издател,Организация,Доставчик|Лице за контакт,Контакт|"
     "Имейл за контакт,Имейл,Електронна поща|Уеб страница,Уебсайт|Лиценз|URL за изтегляне,"
     "Връзка за изтегляне|URL за достъп,Връзка,Линк|Формат|Размер|Заглавие на файла,"
     "Име на файла|Описание на файла|Крайна точка|Документация|Език|Място,Държава,Страна|"
     "Начало на периода,Начална дата|Край на периода,Крайна дата|Дата на публикуване|"
     "Дата на промяна,Последна актуализация|Честота на актуализиране,Честота,Периодичност|"
     "Версия|Права за достъп|Автор,Създател|Законодателство|Категория HVD|Цена|Валута|"
     "Маркер на експорта"},
    {"cs",
     "Identifikátor|Typ,Druh|Název,Jméno,Datová sada,Název datové sady|Popis|Klíčová slova,"
     "Štítky|Téma,Kategorie|Poskytovatel,Vydavatel,Organizace|Kontaktní osoba,Kontakt,Kurátor|"
     "Kontaktní e-mail|Webová stránka,Web|Licence,Podmínky užití|URL ke stažení,"
     "Odkaz ke stažení|Přístupové URL,Odkaz|Formát|Velikost|Název souboru|Popis souboru|"
     "Přístupový bod|Dokumentace|Jazyk|Místo,Země,Stát,Územní pokrytí|Začátek období,Od|"
     "Konec období,Do|Datum vydání,Datum zveřejnění|Datum změny,Aktualizováno|"
     "Periodicita aktualizace,Periodicita,Četnost|Verze|Přístupová práva|Autor,Tvůrce|"
     "Právní předpisy|Kategorie HVD|Cena|Měna|Značka exportu"},
    {"da",
     "ID,Identifikator|Type|Titel,Navn,Datasæt|Beskrivelse|Nøgleord,Emneord|Emne,Tema,Kategori|"
     "Udgiver,Organisation,Udbyder|Kontaktperson,Kontakt|Kontakt-e-mail|Webside,Hjemmeside|"
     "Licens|Download-URL|Adgangs-URL|Format,Filformat|Størrelse|Filtitel,Filnavn|"
     "Filbeskrivelse|Endpoint-URL|Dokumentation|Sprog|Sted,Land|Periodens start,Startdato|"
     "Periodens slutning,Slutdato|Udgivet,Udgivelsesdato|Ændret,Opdateret|Opdateringsfrekvens,"
     "Frekvens|Version|Adgangsrettigheder|Ophav,Forfatter|Lovgivning|HVD-kategori|Pris|Valuta|"
     "Eksportmærke"},
    {"de",
     "ID,Kennung,Identifikator,Bezeichner|Typ,Art|Titel,Name,Bezeichnung,Datensatz,Datensatzname|"
     "Beschreibung,Kurzbeschreibung,Zusammenfassung|Schlagwörter,Schlagworte,Schlagwort,"
     "Schlagwoerter,Stichwörter,Stichworte,Schlüsselwörter|Thema,Themen,Kategorie,Kategorien|"
     "Herausgeber,Anbieter,Organisation,Veröffentlichende Stelle,Datenbereitsteller,Firma,"
     "Name der Organisation,Firmenname,Unternehmen,Teilnehmer,Behörde,Amt,Zuständiges Amt,"
     "Zuständige Stelle,Fachbereich|Ansprechperson,Ansprechpartner,Kontakt,Kontaktname|"
     "Kontakt-E-Mail,E-Mail-Adresse,Mailadresse|Webseite,Internetseite,Internetadresse,"
     "Webadresse|Lizenz,Nutzungsbedingungen|Download-URL,Downloadlink,Datei-URL,Link zur Datei,"
     "Dateilink|Zugangs-URL,Zugriffs-URL|Format,Dateiformat|Größe,Dateigröße,Groesse|Dateititel,"
     "Dateiname|Dateibeschreibung|Endpunkt-URL,Endpunkt,Schnittstelle|Dokumentation|Sprache,"
     "Sprachen|Ort,Land,Staat,Gebiet,Räumliche Abdeckung|Zeitraum von,Beginn,Startdatum,Von|"
     "Zeitraum bis,Ende,Enddatum,Bis|Veröffentlicht,Veröffentlicht am,Veröffentlichungsdatum,"
     "Erstellt,Erstellt am|Geändert,Geändert am,Aktualisiert,Änderungsdatum,Letzte Änderung,"
     "Aktualisierungsdatum,Stand,Zuletzt geändert,Zuletzt aktualisiert,Letzte Aktualisierung,"
     "Aktualisiert am|Aktualisierungsfrequenz,Aktualisierung,Aktualisierungsintervall,Häufigkeit,"
     "Frequenz,Turnus|Version|Zugangsrechte,Zugriffsrechte,Zugang|Urheber,Autor,Ersteller|"
     "Rechtsgrundlage|HVD-Kategorie|Preis,Kosten,Gebühr,Gebühren|Währung|Exportmarke"},
    {"el",
     "Αναγνωριστικό,Κωδικός|Τύπος,Είδος|Τίτλος,Όνομα,Ονομασία,Σύνολο δεδομένων|Περιγραφή|"
     "Λέξεις-κλειδιά,Ετικέτες|Θέμα,Κατηγορία|Εκδότης,Φορέας,Οργανισμός,Πάροχος,Επωνυμία,Εταιρεία|"
     "Υπεύθυνος επικοινωνίας,Επικοινωνία|Email επικοινωνίας,Ηλεκτρονικό ταχυδρομείο|Ιστοσελίδα,"
     "Ιστότοπος|Άδεια,Άδεια χρήσης|URL λήψης,Σύνδεσμος λήψης,Σύνδεσμος αρχείου|URL πρόσβασης,"
     "Σύνδεσμος|Μορφότυπος,Μορφή,Μορφή αρχείου,Τύπος αρχείου|Μέγεθος|Τίτλος αρχείου,"
     "Όνομα αρχείου|Περιγραφή αρχείου|Τελικό σημείο|Τεκμηρίωση|Γλώσσα|Τόπος,Χώρα,Περιοχή|"
     "Έναρξη περιόδου,Από|Λήξη περιόδου,Έως|Ημερομηνία δημοσίευσης|Ημερομηνία τροποποίησης,"
     "Τελευταία ενημέρωση,Ημερομηνία ενημέρωσης|Συχνότητα ενημέρωσης,Συχνότητα|Έκδοση|"
     "Δικαιώματα πρόσβασης|Δημιουργός|Νομοθεσία|Κατηγορία HVD|Τιμή,Κόστος|Νόμισμα|"
     "Διακριτικό εξαγωγής"},
    {"es",
     "Identificador,Código|Tipo|Título,Nombre,Conjunto de datos|Descripción,Resumen|"
     "Palabras clave,Etiquetas|Tema,Temática,Categoría,Sector|Publicador,Editor,Organismo,"
     "Organización,Proveedor,Razón social,Empresa,Entidad,Nombre de la organización|"
     "Persona de contacto,Contacto|Correo de contacto,Correo,Correo electrónico|Página web,"
     "Sitio web|Licencia|URL de descarga,Enlace de descarga,Descarga,URL del archivo,"
     "Enlace al archivo|URL de acceso,Enlace|Formato,Formato del archivo|Tamaño,"
     "Tamaño del archivo|Título del archivo,Nombre del archivo|Descripción del archivo|"
     "Punto de acceso|Documentación|Idioma,Idiomas,Lengua|Lugar,País,Cobertura geográfica,"
     "Ámbito geográfico|Inicio del periodo,Fecha de inicio,Desde|Fin del periodo,Fecha de fin,"
     "Hasta|Fecha de publicación,Fecha de creación|Fecha de modificación,Fecha de actualización,"
     "Última actualización|Frecuencia de actualización,Frecuencia,Periodicidad|Versión|"
     "Derechos de acceso|Autor,Creador|Legislación,Normativa|Categoría HVD|Precio,Coste|Moneda|"
     "Marca de exportación"},
    {"et",
     "Identifikaator,Tunnus|Tüüp,Liik|Pealkiri,Nimi,Nimetus,Andmestik|Kirjeldus|Märksõnad,"
     "Võtmesõnad|Teema,Kategooria,Valdkond|Avaldaja,Teabevaldaja,Asutus|Kontaktisik|"
     "Kontakti e-post,E-post|Veebileht,Koduleht|Litsents|Allalaadimise URL|Juurdepääsu URL|"
     "Vorming,Formaat|Suurus,Maht|Faili pealkiri,Faili nimi|Faili kirjeldus|Otspunkt|"
     "Dokumentatsioon|Keel|Koht,Riik|Perioodi algus,Alguskuupäev|Perioodi lõpp,Lõppkuupäev|"
     "Avaldatud|Muudetud,Uuendatud|Uuendamise sagedus,Sagedus|Versioon|Juurdepääsuõigused|Autor,"
     "Looja|Õigusaktid|HVD kategooria|Hind|Valuuta|Ekspordimärgis"},
    {"fi",
     "Tunniste,Tunnus|Tyyppi|Otsikko,Nimi,Nimike,Tietoaineisto,Aineisto|Kuvaus|Avainsanat,"
     "Asiasanat|Aihe,Teema,Kategoria|Julkaisija,Organisaatio,Tuottaja,Organisaation nimi,Yritys,"
     "Yrityksen nimi|Yhteyshenkilö,Ylläpitäjä|Yhteyssähköposti,Sähköposti,Sähköpostiosoite|"
     "Verkkosivu,Kotisivu,Verkkosivut,Kotisivut,WWW-osoite|Lisenssi,Käyttölupa|Latausosoite,"
     "Latauslinkki,Tiedoston osoite|Käyttöosoite,Linkki|Tiedostomuoto,Muoto,Formaatti|Koko,"
     "Tiedoston koko,Tiedostokoko|Tiedoston otsikko,Tiedoston nimi|Tiedoston kuvaus|"
     "Rajapinnan osoite,Rajapinta|Dokumentaatio|Kieli|Paikka,Maa,Alue|Jakson alku,Alkupäivä|"
     "Jakson loppu,Loppupäivä|Julkaistu,Julkaisupäivä|Muokattu,Päivitetty,Viimeksi päivitetty|"
     "Päivitystiheys,Päivitysväli|Versio|Käyttöoikeudet|Tekijä|Lainsäädäntö|HVD-luokka|Hinta|"
     "Valuutta|Vientimerkintä"},
    {"fr",
     "Identifiant,Référence|Type|Titre,Nom,Intitulé,Jeu de données,Nom du jeu de données|"
     "Description,Résumé,Descriptif|Mots-clés,Mot-clé,Mots-clefs,Étiquettes|Thème,Thèmes,"
     "Thématique,Catégorie|Éditeur,Producteur,Diffuseur,Organisme,Fournisseur,Raison sociale,"
     "Nom de l'organisme,Nom de l'organisation,Entreprise,Société,Structure|Nom du contact,"
     "Point de contact,Personne à contacter|Courriel du contact,Courriel,Adresse e-mail,"
     "E-mail de contact,Mél|Page web,Site web,Page d'accueil,Site internet|Licence|"
     "URL de téléchargement,Lien de téléchargement,Téléchargement,Lien du fichier,URL du fichier,"
     "Lien vers le fichier|URL d'accès,Lien|Format,Format du fichier|Taille,Taille du fichier|"
     "Titre du fichier,Nom du fichier|Description du fichier|Point d'accès,URL de l'API|"
     "Documentation|Langue,Langues|Lieu,Pays,Couverture spatiale,Couverture géographique,"
     "Territoire|Début de période,Date de début,Début|Fin de période,Date de fin,Fin|"
     "Date de publication,Publié le,Date de création|Date de modification,Date de mise à jour,"
     "Dernière mise à jour,Mise à jour,Modifié le|Fréquence de mise à jour,Fréquence,Périodicité|"
     "Version|Droits d'accès|Auteur,Créateur|Législation|Catégorie HVD|Prix,Tarif,Coût|Devise,"
     "Monnaie|Jeton d'export"},
    {"ga",
     "Aitheantóir|Cineál|Teideal,Ainm,Tacar sonraí|Cur síos,Tuairisc|Eochairfhocail,Clibeanna|"
     "Téama,Catagóir|Foilsitheoir,Eagraíocht|Ainm teagmhála,Teagmháil|Ríomhphost teagmhála,"
     "Ríomhphost|Leathanach gréasáin,Suíomh gréasáin|Ceadúnas|URL íoslódála|URL rochtana,Nasc|"
     "Formáid|Méid|Teideal an chomhaid|Cur síos ar an gcomhad|Críochphointe|Doiciméadú|Teanga|"
     "Áit,Tír|Tús na tréimhse|Deireadh na tréimhse|Foilsithe|Athraithe,Nuashonraithe|"
     "Minicíocht nuashonraithe,Minicíocht|Leagan|Cearta rochtana|Cruthaitheoir,Údar|"
     "Reachtaíocht|Catagóir HVD|Praghas|Airgeadra|Comhartha easpórtála"},
    {"hr",
     "Identifikator,Oznaka|Vrsta,Tip|Naslov,Naziv,Ime,Skup podataka|Opis|Ključne riječi,Oznake|"
     "Tema,Kategorija|Izdavač,Organizacija,Pružatelj|Osoba za kontakt|E-pošta za kontakt,"
     "E-pošta|Mrežna stranica,Web stranica|Licencija,Licenca,Dozvola|URL za preuzimanje|"
     "URL za pristup,Poveznica|Format|Veličina|Naslov datoteke,Naziv datoteke|Opis datoteke|"
     "Krajnja točka|Dokumentacija|Jezik|Mjesto,Država,Zemlja|Početak razdoblja|Kraj razdoblja|"
     "Datum objave|Datum izmjene,Ažurirano|Učestalost ažuriranja,Učestalost|Verzija,Inačica|"
     "Prava pristupa|Autor|Zakonodavstvo|Kategorija HVD|Cijena|Valuta|Oznaka izvoza"},
    {"hu",
     "Azonosító|Típus|Cím,Név,Megnevezés,Adatkészlet|Leírás|Kulcsszavak,Címkék|Téma,Kategória|"
     "Közzétevő,Kiadó,Szervezet,Szolgáltató|Kapcsolattartó|Kapcsolattartó e-mail,E-mail-cím|"
     "Weboldal,Honlap|Licenc|Letöltési URL,Letöltés|Hozzáférési URL,Hivatkozás|Formátum|Méret|"
     "Fájl címe,Fájlnév|Fájl leírása|Végpont|Dokumentáció|Nyelv|Hely,Ország|Időszak kezdete|"
     "Időszak vége|Közzététel dátuma,Közzétéve|Módosítás dátuma,Módosítva,Frissítve|"
     "Frissítés gyakorisága,Gyakoriság|Verzió|Hozzáférési jogok|Szerző,Létrehozó|Jogszabály|"
     "HVD-kategória|Ár|Pénznem|Exportjelölő"},
    {"it",
     "Identificativo,Identificatore,Codice|Tipo,Tipologia|Titolo,Nome,Denominazione|Descrizione|"
     "Parole chiave,Etichette|Tema,Temi,Categoria|Editore,Titolare,Ente,Organizzazione,Fornitore,"
     "Ragione sociale,Azienda|Referente,Contatto,Punto di contatto|Email di contatto,"
     "Posta elettronica|Pagina web,Sito web,Sito internet|Licenza|URL di download,Link al file|"
     "URL di accesso,Collegamento|Formato|Dimensione|Titolo del file,Nome del file|"
     "Descrizione del file|URL dell'endpoint|Documentazione|Lingua|Luogo,Paese,Nazione,"
     "Copertura geografica|Inizio del periodo,Data di inizio|Fine del periodo,Data di fine|"
     "Data di pubblicazione,Data di rilascio|Data di modifica,Ultima modifica,"
     "Ultimo aggiornamento,Data di aggiornamento|Frequenza di aggiornamento,Frequenza|Versione|"
     "Diritti di accesso|Autore,Creatore|Normativa applicabile|Categoria HVD|Prezzo,Costo|Valuta|"
     "Token di esportazione"},
    {"lt",
     "Identifikatorius,Kodas|Tipas,Rūšis|Pavadinimas,Antraštė,Duomenų rinkinys|Aprašymas,"
     "Aprašas|Raktažodžiai,Raktiniai žodžiai,Žymos|Tema,Kategorija|Skelbėjas,Leidėjas,Teikėjas|"
     "Kontaktinis asmuo|Kontaktinis el. paštas,El. paštas|Tinklalapis,Svetainė|Licencija|"
     "Atsisiuntimo URL|Prieigos URL,Nuoroda|Formatas|Dydis|Failo pavadinimas|Failo aprašymas|"
     "Prieigos taškas|Dokumentacija|Kalba|Vieta,Šalis,Valstybė|Laikotarpio pradžia|"
     "Laikotarpio pabaiga|Paskelbta,Paskelbimo data|Pakeista,Atnaujinta|Atnaujinimo dažnumas,"
     "Dažnumas,Periodiškumas|Versija|Prieigos teisės|Autorius,Kūrėjas|Teisės aktai|"
     "HVD kategorija|Kaina|Valiuta|Eksporto žymė"},
    {"lv",
     "Identifikators|Veids,Tips|Nosaukums,Virsraksts,Datu kopa|Apraksts|Atslēgvārdi,Birkas|Tēma,"
     "Kategorija|Publicētājs,Izdevējs,Iestāde|Kontaktpersona|Saziņas e-pasts,E-pasts|"
     "Tīmekļa lapa,Mājaslapa|Licence|Lejupielādes URL|Piekļuves URL,Saite|Formāts|Izmērs|"
     "Datnes nosaukums|Datnes apraksts|Galapunkts|Dokumentācija|Valoda|Vieta,Valsts|"
     "Perioda sākums|Perioda beigas|Publicēts,Publicēšanas datums|Mainīts,Atjaunināts|"
     "Atjaunināšanas biežums,Biežums|Versija|Piekļuves tiesības|Autors|Tiesību akti|"
     "HVD kategorija|Cena|Valūta|Eksporta marķieris"},
    {"mt",
     "Identifikatur|Tip|Titlu,Isem,Titolu|Deskrizzjoni|Kliem ewlieni,Tikketti|Tema,Kategorija|"
     "Pubblikatur,Organizzazzjoni|Persuna ta' kuntatt,Kuntatt|Email ta' kuntatt|Paġna web,"
     "Sit web|Liċenzja|URL tat-tniżżil|URL tal-aċċess,Ħolqa|Format|Daqs|Titlu tal-fajl|"
     "Deskrizzjoni tal-fajl|URL tal-endpoint|Dokumentazzjoni|Lingwa|Post,Pajjiż|"
     "Bidu tal-perjodu|Tmiem il-perjodu|Data tal-pubblikazzjoni|Data tal-modifika|"
     "Frekwenza tal-aġġornament,Frekwenza|Verżjoni|Drittijiet ta' aċċess|Awtur|Leġiżlazzjoni|"
     "Kategorija HVD|Prezz|Munita|Token tal-esportazzjoni"},
    {"nl",
     "ID,Identificatie,Kenmerk|Type,Soort|Titel,Naam|Beschrijving,Omschrijving,Samenvatting|"
     "Trefwoorden,Sleutelwoorden|Thema,Categorie,Onderwerp|Uitgever,Organisatie,Aanbieder,"
     "Verstrekker,Eigenaar,Bedrijfsnaam,Naam organisatie|Contactpersoon,Contactpunt|"
     "Contact-e-mail,E-mailadres|Webpagina|Licentie|Download-URL|Toegangs-URL|Formaat,"
     "Bestandsformaat|Grootte,Bestandsgrootte|Bestandstitel,Bestandsnaam|Bestandsbeschrijving|"
     "Endpoint-URL|Documentatie|Taal|Plaats,Land,Locatie|Begin periode,Begindatum|Einde periode,"
     "Einddatum|Gepubliceerd,Publicatiedatum|Gewijzigd,Wijzigingsdatum,Bijgewerkt,"
     "Laatst gewijzigd,Laatst bijgewerkt|Updatefrequentie,Frequentie,Wijzigingsfrequentie|Versie|"
     "Toegangsrechten,Toegang|Auteur,Maker|Wetgeving|HVD-categorie|Prijs|Valuta|Exporttoken"},
    {"pl",
     "Identyfikator|Typ,Rodzaj|Tytuł,Nazwa,Zbiór danych,Nazwa zbioru|Opis|Słowa kluczowe,Tagi|"
     "Temat,Kategoria,Kategorie|Wydawca,Dostawca,Instytucja,Organizacja,Nazwa firmy,"
     "Nazwa instytucji,Nazwa organizacji,Nazwa podmiotu,Podmiot|Osoba kontaktowa,Kontakt,"
     "Osoba do kontaktu|E-mail kontaktowy,Adres e-mail|Strona internetowa,Strona WWW,"
     "Adres strony|Licencja|URL pobierania,Link do pobrania,Adres pobierania,Adres pliku,"
     "Link do pliku|URL dostępu,Adres URL|Format,Format pliku|Rozmiar,Rozmiar pliku|Tytuł pliku,"
     "Nazwa pliku|Opis pliku|Punkt końcowy,Adres API|Dokumentacja|Język|Miejsce,Kraj,Państwo,"
     "Obszar|Początek okresu,Data początkowa|Koniec okresu,Data końcowa|Data publikacji,"
     "Data udostępnienia|Data modyfikacji,Data aktualizacji,Ostatnia aktualizacja,"
     "Data ostatniej aktualizacji|Częstotliwość aktualizacji,Częstotliwość|Wersja|Prawa dostępu|"
     "Autor,Twórca|Podstawa prawna|Kategoria HVD|Cena,Koszt,Opłata|Waluta|Znacznik eksportu"},
    {"pt",
     "Identificador|Tipo|Título,Nome,Designação,Conjunto de dados|Descrição,Resumo|"
     "Palavras-chave|Tema,Categoria|Publicador,Entidade,Organização,Fornecedor|"
     "Pessoa de contacto,Contato|E-mail de contacto,Correio eletrónico|Página web,Sítio web|"
     "Licença|URL de transferência,URL de download|URL de acesso,Ligação|Formato|Tamanho|"
     "Título do ficheiro,Nome do ficheiro|Descrição do ficheiro|Ponto de acesso|Documentação|"
     "Idioma,Língua|Local,País|Início do período,Data de início|Fim do período,Data de fim|"
     "Data de publicação|Data de modificação,Data de atualização,Última atualização|"
     "Frequência de atualização,Frequência,Periodicidade|Versão|Direitos de acesso|Autor,"
     "Criador|Legislação|Categoria HVD|Preço|Moeda|Marca de exportação"},
    {"ro",
     "Identificator,Cod|Tip|Titlu,Nume,Denumire,Set de date|Descriere|Cuvinte-cheie,Etichete|"
     "Temă,Categorie,Domeniu|Editor,Organizație,Instituție,Furnizor|Persoană de contact|"
     "E-mail de contact|Pagină web|Licență|URL de descărcare|URL de acces,Legătură|Format|"
     "Dimensiune,Mărime|Titlul fișierului,Nume fișier|Descrierea fișierului|Punct de acces|"
     "Documentație|Limbă|Loc,Țară|Începutul perioadei|Sfârșitul perioadei|Data publicării|"
     "Data modificării,Data actualizării|Frecvența actualizării,Frecvență|Versiune|"
     "Drepturi de acces|Autor|Legislație|Categorie HVD|Preț|Monedă|Marcaj de export"},
    {"sk",
     "Identifikátor|Typ,Druh|Názov,Meno|Opis,Popis|Kľúčové slová,Značky|Téma,Kategória|"
     "Poskytovateľ,Vydavateľ,Organizácia|Kontaktná osoba|Kontaktný e-mail|Webová stránka|"
     "Licencia|URL na stiahnutie,Odkaz na stiahnutie|Prístupová URL,Odkaz|Formát|Veľkosť|"
     "Názov súboru|Opis súboru,Popis súboru|Prístupový bod|Dokumentácia|Jazyk|Miesto,Krajina,"
     "Štát|Začiatok obdobia|Koniec obdobia|Dátum zverejnenia,Dátum vydania|Dátum zmeny,"
     "Aktualizované|Periodicita aktualizácie,Frekvencia|Verzia|Prístupové práva|Autor,Tvorca|"
     "Právne predpisy|Kategória HVD|Cena|Mena|Značka exportu"},
    {"sl",
     "Identifikator|Vrsta,Tip|Naslov,Naziv,Ime,Nabor podatkov|Opis|Ključne besede|Tema,"
     "Kategorija,Področje|Izdajatelj,Organizacija,Ponudnik|Kontaktna oseba|Kontaktna e-pošta|"
     "Spletna stran|Licenca|URL za prenos|URL za dostop,Povezava|Format,Oblika|Velikost|"
     "Naslov datoteke,Ime datoteke|Opis datoteke|Končna točka|Dokumentacija|Jezik|Kraj,Država|"
     "Začetek obdobja|Konec obdobja|Datum objave|Datum spremembe,Posodobljeno|"
     "Pogostost posodabljanja,Pogostost|Različica|Pravice dostopa|Avtor|Zakonodaja|"
     "Kategorija HVD|Cena|Valuta|Oznaka izvoza"},
    {"sv",
     "ID,Identifierare|Typ|Titel,Namn,Datamängd|Beskrivning|Nyckelord,Taggar|Tema,Kategori,Ämne|"
     "Utgivare,Organisation,Leverantör|Kontaktperson|Kontakt-e-post,E-post|Webbsida,Webbplats,"
     "Hemsida|Licens|Nedladdnings-URL,Nedladdningslänk|Åtkomst-URL,Länk|Format|Storlek|Filtitel,"
     "Filnamn|Filbeskrivning|Ändpunkt|Dokumentation|Språk|Plats,Land|Periodens början,"
     "Startdatum|Periodens slut,Slutdatum|Publicerad,Utgivningsdatum|Ändrad,Uppdaterad|"
     "Uppdateringsfrekvens,Frekvens|Version|Åtkomsträttigheter|Upphovsperson,Skapare|"
     "Lagstiftning|HVD-kategori|Pris|Valuta|Exportmärke"},
};
/* clang-format on */
