# Plain nouns and adjectives of no particular subject. See ../../../compile.c.

depth:
  de: Tiefe, tief
  en: depth, deep
  es: profundidad, profundo
  fr: profondeur, profond
  it: profondità, profondo
  nl: diepte, diep
  pl: głębokość, głęboki

height:
  de: Höhe
  en: height
  es: altura
  fr: hauteur
  it: altezza
  nl: hoogte
  pl: wysokość

width:
  de: Breite
  en: width
  es: anchura, ancho
  fr: largeur
  it: larghezza
  nl: breedte
  pl: szerokość

length:
  de: Länge
  en: length
  es: longitud
  fr: longueur
  it: lunghezza
  nl: lengte
  pl: długość

weight:
  de: Gewicht
  en: weight
  es: peso
  fr: poids
  it: peso
  nl: gewicht
  pl: ?waga, ciężar

thickness:
  de: Dicke, Mächtigkeit
  en: thickness
  es: espesor, grosor
  fr: épaisseur
  it: spessore
  nl: dikte
  pl: grubość, miąższość

diameter:
  de: Durchmesser
  en: diameter
  es: diámetro
  fr: diamètre
  it: diametro
  nl: diameter
  pl: ?średnica

circumference:
  de: ?Umfang
  en: circumference, girth
  es: circunferencia
  fr: circonférence
  it: circonferenza
  nl: omtrek
  pl: ?obwód

size:
  general: true
  de: Größe
  en: size
  es: tamaño
  fr: taille
  it: dimensione, grandezza
  nl: grootte, omvang
  pl: wielkość, rozmiar

volume:
  general: true
  de: Volumen
  en: volume
  es: volumen
  fr: volume
  it: volume
  nl: volume
  pl: objętość, wolumen

capacity:
  de: Kapazität, Fassungsvermögen
  en: capacity
  es: capacidad, aforo
  fr: capacité
  it: capacità, capienza
  nl: capaciteit
  pl: pojemność

density:
  de: Dichte
  en: density
  es: densidad
  fr: densité
  it: densità
  nl: dichtheid, densiteit
  pl: gęstość, zagęszczenie

colour:
  de: Farbe
  en: colour, color
  es: color
  fr: couleur
  it: colore
  nl: kleur
  pl: kolor, barwa

name:
  de: Name, Namen, Bezeichnung
  en: name, names
  es: ?nombre, denominación
  fr: nom, noms, dénomination
  it: nome, nomi, denominazione
  nl: naam, namen, benaming
  pl: nazwa, nazwy

site:
  general: true
  de: Standort, Standorte
  en: site, sites
  es: emplazamiento, ubicación
  fr: emplacement, ?site
  it: ubicazione, ?sito
  nl: locatie, ligging
  pl: lokalizacja, położenie

station:
  de: Station
  en: station
  es: estación
  fr: station
  it: stazione
  nl: station
  pl: stacja

public:
  general: true
  de: öffentlich
  en: public
  es: público, pública
  fr: public, publique
  it: pubblico, pubblici, pubbliche
  nl: openbaar, openbare, publiek
  pl: publiczny, publiczne

private:
  de: privat
  en: private
  es: privado, privada
  fr: privé, privée
  it: privato, privati
  nl: privé, privaat, private
  pl: prywatny, prywatne

historic:
  de: historisch
  en: historic, historical
  es: histórico
  fr: historique
  it: storico, storici, storiche
  nl: historisch
  pl: historyczny

regional:
  general: true
  de: regional
  en: regional
  es: regional, autonómico
  fr: régional, régionaux
  it: regionale
  nl: regionaal, regionale, gewestelijk
  pl: regionalny

typical:
  general: true
  de: typisch
  en: typical
  es: típico
  fr: typique
  it: tipico, tipici, tipiche
  nl: typisch
  pl: typowy

traditional:
  de: traditionell
  en: traditional
  es: tradicional
  fr: traditionnel
  it: tradizionale
  nl: traditioneel, traditionele
  pl: tradycyjny

closed:
  da: lukket
  de: geschlossen, Schließung
  en: closed, closure
  es: cerrado, cierre
  fi: suljettu
  fr: fermé, fermeture
  hu: zárva
  it: chiuso, chiusura
  nl: gesloten, sluiting
  pl: zamknięty, zamknięcie
  sv: stängt
  see: opening hours

opened:
  general: true
  de: geöffnet, Eröffnung
  en: opened, opening
  es: apertura, inauguración
  fr: ouverture
  it: apertura, inaugurazione
  nl: geopend, opening
  pl: otwarcie

permanent:
  general: true
  de: dauerhaft, ständig
  en: permanent
  es: permanente
  fr: permanent
  it: permanente
  nl: permanent, blijvend
  pl: stały, trwały
  see: long-term, permanently

provisional:
  general: true
  de: vorläufig
  en: provisional, preliminary
  es: provisional
  fr: provisoire
  it: provvisorio
  nl: voorlopig
  pl: wstępny

definitive:
  general: true
  de: endgültig
  en: definitive, final
  es: definitivo
  fr: définitif
  it: definitivo
  nl: definitief, definitieve
  pl: ostateczny

new:
  bg: ?нов
  cs: ?nový
  da: ?ny
  de: neu, neue
  en: new
  es: nuevo, nueva
  fi: ?uusi
  fr: nouveau, nouvelle
  ga: nua
  hr: ?nov
  hu: ?új
  it: nuovo, nuove
  lv: jauns
  mt: ġdid
  nl: nieuw, nieuwe
  pl: nowy, nowe
  sk: ?nový
  sl: ?nov
  sv: ?ny
  general: true
  see: up to date

old:
  de: ?alt, ?alte
  en: old
  es: viejo, ?antiguo
  fr: vieux, ?ancien
  it: vecchio, antico
  nl: oud, oude
  pl: stary, stare

former:
  general: true
  de: ehemalig, ehemalige
  en: former
  es: ?antiguo
  fr: ?ancien
  it: ?ex
  nl: voormalig
  pl: dawny

existing:
  general: true
  de: bestehend, vorhanden
  en: existing
  es: existente
  fr: existant
  it: esistente
  nl: bestaand
  pl: istniejący

future:
  bg: бъдещ
  cs: budoucí
  da: fremtidig
  de: Zukunft, zukünftig, künftig
  el: μελλοντικός
  en: future
  es: futuro
  fr: futur, avenir
  ga: todhchaí
  hr: budući
  hu: jövőbeli
  it: futuro
  lv: nākotnes
  mt: futur
  nl: toekomst, toekomstig
  pl: przyszłość, przyszły
  pt: futuro
  ro: viitor, viitoare
  sk: budúci
  sl: prihodnji
  sv: framtida
  general: true
  see: planned

large:
  general: true
  de: groß, große
  en: large, big
  es: grande
  fr: grand
  it: grande, grandi
  nl: groot, grote
  pl: duży, duże

small:
  general: true
  de: klein, kleine
  en: small
  es: pequeño
  fr: petit
  it: piccolo, piccole
  nl: klein, kleine
  pl: mały, małe

largest:
  general: true
  de: größte
  en: largest, biggest
  es: más grande
  fr: plus grand
  it: più grande
  nl: grootste
  pl: największy, najwięksi

high:
  general: true
  de: hoch
  en: high
  es: alto, elevado
  fr: élevé, ?haut
  it: ?alto, elevato
  nl: hoog, hoge
  pl: wysoki

low:
  general: true
  de: niedrig
  en: low
  es: ?bajo
  fr: faible, ?bas
  it: basso
  nl: ?laag, ?lage
  pl: niski

heavy:
  de: schwer
  en: heavy
  es: pesado
  fr: lourd
  it: pesante
  nl: zwaar, zware
  pl: ciężki

serious:
  de: schwerwiegend
  en: serious, severe
  es: grave
  fr: grave
  it: grave, gravi
  nl: ernstig
  pl: poważny

dangerous:
  de: gefährlich
  en: dangerous, hazardous
  es: peligroso
  fr: dangereux
  it: pericoloso
  nl: gevaarlijk
  pl: niebezpieczny

protected:
  de: geschützt
  en: protected
  es: protegido
  fr: protégé
  it: protetto, tutelato
  nl: beschermd
  pl: chroniony

prohibited:
  de: Verbot, verboten
  en: prohibited, ban, forbidden
  es: prohibido, prohibición
  fr: interdit, interdiction
  it: divieto, vietato
  nl: verbod, verboden
  pl: zakaz, zabroniony

allowed:
  general: true
  de: erlaubt, zulässig
  en: allowed, permitted
  es: permitido
  fr: ?autorisé
  it: consentito
  nl: toegestaan, toegelaten
  pl: dozwolony, dopuszczalny

mandatory:
  de: verpflichtend, obligatorisch
  en: mandatory, compulsory, obligatory
  es: obligatorio
  fr: obligatoire
  it: obbligatorio
  nl: verplicht
  pl: obowiązkowy
  pt: obrigatório
  ro: obligatoriu
  general: true
  see: legal obligation

illegal:
  de: illegal, rechtswidrig
  en: illegal
  es: ilegal
  fr: illégal, illicite
  it: illegale, abusivo
  nl: illegaal, illegale
  pl: nielegalny

official:
  general: true
  de: amtlich, offiziell
  en: official
  es: oficial
  fr: officiel
  it: ufficiale
  nl: officieel, officiële
  pl: oficjalny, urzędowy

approved:
  general: true
  de: genehmigt, bewilligt, zugelassene
  en: approved
  es: aprobado
  fr: approuvé
  it: approvato
  nl: goedgekeurd
  pl: zatwierdzony

rejected:
  de: abgelehnt, Ablehnung
  en: rejected, refused
  es: denegado, rechazado
  fr: rejeté, refusé
  it: respinto, rigettato
  nl: geweigerd, afgewezen
  pl: odrzucony, odmowa

issued:
  general: true
  de: ausgestellt, erteilt
  en: issued
  es: expedido
  fr: délivré
  it: rilasciato
  nl: afgegeven, uitgereikt, verleend
  pl: wydany, wydane

granted:
  general: true
  de: gewährt
  en: granted
  es: concedido, otorgado
  fr: accordé, octroyé
  it: concesso, erogato
  nl: toegekend
  pl: przyznany, udzielony

completed:
  general: true
  de: abgeschlossen, fertiggestellt
  en: completed, finished
  es: finalizado, terminado
  fr: achevé, terminé
  it: completato, concluso
  nl: voltooid, afgerond
  pl: ukończony, zakończony

ongoing:
  general: true
  de: laufend
  en: ongoing, in progress
  es: en curso
  fr: en cours
  it: in corso
  nl: lopend
  pl: w trakcie, trwający

active:
  general: true
  de: aktiv
  en: active
  es: ?activo
  fr: ?actif
  it: attivo, attive
  nl: actief, actieve
  pl: aktywny, czynny

abandoned:
  de: stillgelegt, verlassen
  en: abandoned, disused
  es: abandonado
  fr: abandonné, désaffecté
  it: abbandonato, dismesso
  nl: verlaten
  pl: opuszczony, porzucony

empty:
  de: ?leer
  en: empty
  es: vacío
  fr: vide
  it: vuoto
  nl: leeg, lege
  pl: pusty

occupancy:
  de: Auslastung, Belegung
  en: occupancy, occupancy rate
  es: grado de ocupación, ?ocupación
  fr: taux d'occupation, taux de remplissage
  it: tasso di occupazione dei posti
  nl: bezetting, bezettingsgraad
  pl: obłożenie, zajętość

main:
  general: true
  de: wichtigste
  en: main, principal
  es: principal
  fr: principal, principaux
  it: principale
  nl: belangrijkste, voornaamste
  pl: główny

special:
  general: true
  de: besondere, speziell
  en: special
  es: especial
  fr: spécial
  it: speciale
  nl: bijzonder, speciaal
  pl: specjalny

internal:
  general: true
  de: intern
  en: internal
  es: interno
  fr: interne
  it: interno
  nl: intern
  pl: wewnętrzny

external:
  general: true
  de: extern
  en: external
  es: externo
  fr: externe
  it: esterno
  nl: extern
  pl: zewnętrzny

indoor:
  de: Innenbereich, überdacht
  en: indoor
  es: bajo techo
  fr: en intérieur
  it: al coperto, al chiuso
  nl: overdekt, indoor
  pl: kryty

outdoor:
  de: im Freien, Freiluft
  en: outdoor, open-air
  es: al aire libre
  fr: plein air
  it: all'aperto
  nl: openlucht, outdoor
  pl: plenerowy, na świeżym powietrzu

below ground:
  de: unterirdisch
  en: below ground, subterranean, ?underground
  es: subterráneo, soterrado
  fr: souterrain, enterré
  it: sotterraneo, interrato
  nl: ondergronds
  pl: podziemny

above ground:
  de: oberirdisch
  en: above ground
  es: sobre rasante
  fr: hors sol
  it: fuori terra
  nl: bovengronds
  pl: naziemny, nadziemny

urban:
  general: true
  de: städtisch, urban
  en: urban
  es: urbano
  fr: urbain
  it: urbano
  nl: stedelijk
  pl: miejski

rural:
  de: ländlich
  en: rural
  es: rural
  fr: rural, ruraux
  it: rurale
  nl: ?landelijk, platteland
  pl: wiejski
  see: rural development, rural area, local action group

federal:
  general: true
  de: föderal
  en: federal
  es: federal
  fr: fédéral
  it: federale
  nl: federaal, federale
  pl: federalny

central:
  general: true
  de: zentral
  en: central
  es: central
  fr: central
  it: centrale
  nl: centraal, centrale
  pl: centralny

north:
  de: Norden, nördlich
  en: north, northern
  es: norte
  fr: nord
  it: nord, settentrionale
  nl: noord, noordelijk
  pl: północ, północny

south:
  de: Süden, südlich
  en: south, southern
  es: ?sur
  fr: sud
  it: sud, meridionale
  nl: zuid, zuidelijk
  pl: południe, południowy

east:
  de: Osten, östlich
  en: east, eastern
  es: ?este, oriental
  fr: ?est, oriental
  it: ?est, orientale
  nl: oost, oostelijk
  pl: wschód, wschodni

west:
  de: Westen, westlich
  en: west, western
  es: oeste, occidental
  fr: ouest, occidental
  it: ovest, occidentale
  nl: west, westelijk
  pl: zachód, zachodni

artificial:
  general: true
  de: künstlich
  en: artificial
  es: artificial
  fr: artificiel
  it: artificiale
  nl: kunstmatig
  pl: sztuczny

automatic:
  general: true
  de: automatisch
  en: automatic
  es: automático
  fr: automatique
  it: automatico
  nl: automatisch
  pl: automatyczny

electric:
  de: elektrisch
  en: electric
  es: eléctrico
  fr: électrique
  it: elettrico, elettriche
  nl: elektrisch
  pl: elektryczny

technical:
  general: true
  de: technisch
  en: technical
  es: técnico
  fr: technique
  it: tecnico, tecniche
  nl: technisch
  pl: techniczny

individual:
  general: true
  de: individuell, einzeln
  en: individual
  es: individual
  fr: individuel
  it: individuale
  nl: individueel, individuele
  pl: indywidualny

collective:
  general: true
  de: kollektiv
  en: collective
  es: colectivo
  fr: collectif
  it: collettivo
  nl: collectief, collectieve
  pl: zbiorowy

mixed:
  de: gemischt
  en: mixed
  es: mixto
  fr: mixte
  it: misto
  nl: gemengd
  pl: mieszany

popular:
  general: true
  de: beliebt, beliebteste
  en: popular
  es: popular
  fr: populaire
  it: più diffusi
  nl: populair, populairste
  pl: popularny, najpopularniejsze
  see: best-selling

best-selling:
  de: meistverkaufte
  en: best-selling
  es: más vendidos
  fr: plus vendus
  it: più venduti
  nl: bestverkochte
  pl: najlepiej sprzedające się
  see: popular

rare:
  general: true
  de: selten
  en: rare
  es: raro
  fr: rare
  it: raro
  nl: zeldzaam, zeldzame
  pl: rzadki

famous:
  de: berühmt
  en: famous
  es: famoso, célebre
  fr: célèbre
  it: famoso, celebre
  nl: beroemd
  pl: słynny

vulnerable:
  de: schutzbedürftig
  en: vulnerable
  es: vulnerable
  fr: vulnérable
  it: vulnerabile
  nl: kwetsbaar, kwetsbare
  pl: wrażliwy

suitable:
  general: true
  de: geeignet, Eignung
  en: suitable, suitability
  es: apto, idoneidad
  fr: aptitude
  it: idoneo, idoneità
  nl: geschikt, geschiktheid
  pl: przydatność

reserved:
  general: true
  de: reserviert
  en: reserved
  es: reservado
  fr: ?réservé
  it: ?riservato
  nl: voorbehouden, gereserveerd
  pl: zarezerwowany

gross:
  general: true
  de: brutto
  en: gross
  es: bruto
  fr: brut
  it: lordo
  nl: bruto
  pl: brutto

net:
  general: true
  de: netto
  en: net
  es: neto
  fr: ?net
  it: netto
  nl: netto
  pl: netto

total:
  general: true
  de: insgesamt, gesamt
  en: total
  es: total
  fr: total
  it: totale, complessivo
  nl: totaal, totale
  pl: ogółem, łącznie

maximum:
  general: true
  de: Maximum, maximal
  en: maximum
  es: máximo
  fr: maximum, maximal
  it: massimo
  nl: maximum, maximaal
  pl: maksymalny, maksimum

minimum:
  general: true
  de: Minimum, minimal
  en: minimum
  es: mínimo
  fr: minimum, minimal
  it: minimo
  nl: minimum, minimaal
  pl: minimalny, minimum

quantity:
  general: true
  de: Menge
  en: quantity
  es: cantidad
  fr: quantité
  it: quantità
  nl: hoeveelheid, hoeveelheden
  pl: ilość

amount:
  general: true
  de: Betrag, Beträge
  en: amount
  es: importe, cuantía
  fr: montant
  it: ?importo, ammontare
  nl: bedrag
  pl: kwota

value:
  general: true
  de: Wert
  en: value
  es: valor
  fr: valeur
  it: valore
  nl: waarde
  pl: wartość

level:
  general: true
  de: Niveau
  en: level
  es: nivel
  fr: niveau
  it: livello
  nl: niveau
  pl: poziom

type:
  general: true
  de: Typ, ?Art
  en: type, kind
  es: tipo, tipología
  fr: type, typologie
  it: tipo, tipologia
  nl: type, ?soort
  pl: rodzaj, typ

category:
  general: true
  de: Kategorie
  en: category
  es: categoría
  fr: catégorie
  it: categoria
  nl: categorie
  pl: kategoria

group:
  general: true
  de: Gruppe
  en: group
  es: grupo
  fr: groupe
  it: gruppo
  nl: groep
  pl: grupa

zone:
  general: true
  de: Zone, Gebiet
  en: zone, ?area
  es: zona, área
  fr: zone
  it: zona, area, aree
  nl: zone, gebied
  pl: strefa, obszar

facility:
  general: true
  de: Einrichtung, Einrichtungen
  en: facility, facilities
  es: equipamiento, instalaciones
  fr: équipement
  it: ?strutture
  nl: voorziening, voorzieningen
  pl: placówka, placówek, obiekt

institution:
  general: true
  de: Institution
  en: institution
  es: institución
  fr: institution
  it: istituzione, ?ente
  nl: instelling
  pl: instytucja

organisation:
  general: true
  de: Organisation
  en: organisation, organization
  es: organización
  fr: organisation, organisme
  it: organizzazione
  nl: organisatie
  pl: organizacja

centre:
  general: true
  de: Zentrum, Zentren
  en: centre, center
  es: centro
  fr: centre
  it: centro, centri
  nl: centrum, centra
  pl: centrum, ośrodek

office:
  de: Büro
  en: office
  es: oficina
  fr: bureau
  it: ufficio, uffici
  nl: kantoor, kantoren
  pl: biuro

branch office:
  de: Filiale, Zweigstelle, Niederlassung
  en: branch office, ?branch
  es: sucursal
  fr: succursale
  it: filiale, succursale
  nl: filiaal, filialen
  pl: filia, ?oddział

entrance:
  de: Eingang, Eingänge
  en: entrance
  es: ?entrada
  fr: entrée
  it: ?ingresso
  nl: ingang
  pl: wejście

exit:
  de: Ausgang, Ausgänge
  en: exit
  es: salida
  fr: sortie
  it: uscita
  nl: uitgang
  pl: wyjście

door:
  bg: врати
  cs: dveře
  da: døre
  de: Tür, Türen
  en: door
  es: ?puerta
  et: uksed
  fi: ovet
  fr: ?porte
  ga: doirse
  hr: vrata
  hu: ajtó
  it: ?porta
  lt: durys
  lv: durvis
  mt: bibien
  nl: deur, deuren
  pl: drzwi
  sk: dvere
  sl: vrata
  sv: dörrar
  see: roof, facade, window, roofer, roof tile

window:
  bg: прозорци
  cs: okna
  da: vinduer
  de: Fenster
  el: παράθυρα
  en: window
  es: ventana, ?ventanas
  et: aknad, aken
  fi: ikkunat, ikkuna
  fr: fenêtre, ?fenêtres
  ga: fuinneoga
  hr: prozori
  hu: ablak, ablakok
  it: finestra, infissi, ?finestre
  lt: langai
  lv: ?logi
  mt: twieqi
  nl: ?raam, ?ramen, venster
  pl: okno, okna, okien
  pt: ?janelas
  ro: ?ferestre
  sk: okná
  sl: okna
  sv: fönster
  see: roof, facade, door, roofer, roof tile

facade:
  bg: фасада
  cs: fasáda
  da: facade
  de: Fassade
  el: πρόσοψη κτιρίου
  en: facade
  es: fachada
  et: fassaad
  fi: julkisivu
  fr: façade
  ga: aghaidh foirgnimh
  hr: fasada
  hu: homlokzat
  it: facciata
  lt: fasadas
  lv: fasāde
  mt: faċċata
  nl: gevel
  pl: elewacja, fasada
  pt: fachada
  ro: fațadă
  sk: fasáda
  sl: fasada
  sv: fasad
  see: roof, window, door, roofer, roof tile

wall:
  de: Mauer, ?Wand
  en: wall
  es: muro, pared
  fr: mur
  it: muro, parete
  nl: muur, muren
  pl: mur, ściana

tower:
  de: Turm, Türme
  en: tower
  es: torre
  fr: ?tour
  it: torre
  nl: toren
  pl: wieża

room:
  de: Zimmer, ?Raum
  en: room
  es: habitación, ?sala
  fr: salle, chambre
  it: stanza, ?sala
  nl: ?kamer, zaal, zalen
  pl: ?pokój, pomieszczenie

seat:
  de: Sitzplatz, Sitzplätze
  en: seat, seats
  es: asiento
  fr: place assise
  it: posti a sedere
  nl: zitplaats
  pl: miejsca siedzące

member:
  general: true
  de: Mitglied
  en: member
  es: miembro
  fr: membre, adhérent
  it: membro, ?soci
  nl: lid, leden
  pl: członek, członkowie
  see: membership

membership:
  de: Mitgliedschaft
  en: membership
  es: membresía
  fr: adhésion
  it: tesseramento
  nl: lidmaatschap
  pl: członkostwo
  see: member

participant:
  general: true
  de: Teilnehmer, Teilnehmende
  en: participant, participants
  es: participante
  fr: participant
  it: partecipante
  nl: deelnemer
  pl: uczestnik, uczestnicy

user:
  general: true
  de: Nutzer, Benutzer
  en: user, users
  es: usuario
  fr: usager, utilisateur
  it: utente, utenza
  nl: gebruiker
  pl: użytkownik, użytkownicy

applicant:
  general: true
  de: Antragsteller
  en: applicant
  es: solicitante
  fr: demandeur
  it: richiedente
  nl: aanvrager
  pl: wnioskodawca

operator:
  general: true
  de: Betreiber
  en: operator
  es: operador
  fr: exploitant, opérateur
  it: gestore
  nl: exploitant, uitbater
  pl: operator

person:
  general: true
  de: Person, Personen
  en: person, persons, people
  es: persona
  fr: personne
  it: persona, persone
  nl: persoon, personen
  pl: osoba, osób

winner:
  de: Gewinner, Sieger, Preisträger
  en: winner
  es: ganador
  fr: lauréat, gagnant
  it: vincitore
  nl: winnaar
  pl: zwycięzca, laureat
  see: award

result:
  general: true
  de: Ergebnis, Ergebnisse
  en: result, results
  es: resultado
  fr: résultat
  it: risultato, esito
  nl: resultaat, resultaten, uitslag
  pl: wynik

cause:
  general: true
  de: Ursache, ?Grund
  en: cause, reason
  es: causa, motivo
  fr: cause, motif
  it: causa, motivo
  nl: oorzaak, oorzaken, reden
  pl: przyczyna, powód

effect:
  general: true
  de: Auswirkung, Wirkung
  en: effect, impact
  es: efecto, impacto
  fr: effet, impact
  it: effetto, impatto
  nl: effect, impact
  pl: wpływ, skutek

purpose:
  general: true
  de: Zweck
  en: purpose
  es: finalidad
  fr: finalité
  it: finalità, scopo
  nl: doel
  pl: ?cel

destination:
  general: true
  de: Zielort
  en: destination
  es: destino
  fr: destination
  it: destinazione
  nl: bestemming
  pl: miejsce docelowe

increase:
  general: true
  de: Zunahme, Anstieg
  en: increase, rise
  es: aumento, incremento
  fr: augmentation, hausse
  it: aumento, incremento
  nl: toename, stijging
  pl: wzrost

decrease:
  general: true
  de: Rückgang, Abnahme, Reduzierung
  en: decrease, decline, reduction
  es: disminución, reducción
  fr: baisse, diminution, réduction
  it: diminuzione, riduzione
  nl: afname, daling, vermindering
  pl: zmniejszenie

change:
  general: true
  de: Änderung, Veränderung
  en: change
  es: cambio, variación
  fr: changement, variation
  it: variazione, cambiamento
  nl: wijziging, verandering
  pl: zmiana

difference:
  da: forskel
  de: Unterschied, Differenz
  en: difference
  es: diferencia
  fi: ?ero
  fr: différence, écart
  hu: különbség
  it: differenza
  nl: verschil
  pl: różnica
  sv: skillnad
  general: true
  see: comparison

distribution:
  general: true
  de: Verteilung
  en: distribution, breakdown
  es: distribución, reparto
  fr: répartition
  it: distribuzione, ripartizione
  nl: verdeling, spreiding
  pl: rozkład, rozmieszczenie

composition:
  general: true
  de: Zusammensetzung
  en: composition
  es: composición
  fr: composition
  it: composizione
  nl: samenstelling
  pl: ?skład

frequency:
  general: true
  de: Häufigkeit
  en: frequency
  es: frecuencia
  fr: fréquence
  it: frequenza
  nl: frequentie
  pl: częstotliwość, częstość

intensity:
  general: true
  de: Intensität
  en: intensity
  es: intensidad
  fr: intensité
  it: intensità
  nl: intensiteit
  pl: natężenie, intensywność

concentration:
  de: Konzentration
  en: concentration
  es: concentración
  fr: concentration
  it: concentrazione
  nl: concentratie
  pl: stężenie

threshold:
  de: Grenzwert, Schwellenwert
  en: threshold, limit value
  es: umbral, valor límite
  fr: seuil, valeur limite
  it: soglia, valore limite
  nl: grenswaarde, drempelwaarde
  pl: wartość graniczna, próg

exceedance:
  de: Überschreitung, Grenzwertüberschreitung
  en: exceedance
  es: superación
  fr: dépassement
  it: superamento
  nl: overschrijding
  pl: przekroczenie, przekroczenia norm

quality:
  general: true
  de: Qualität
  en: quality
  es: calidad
  fr: qualité
  it: qualità
  nl: kwaliteit
  pl: jakość

condition:
  general: true
  de: Zustand, Status
  en: condition, status
  es: ?estado
  fr: ?état
  it: ?stato
  nl: toestand, status
  pl: ?stan

usage:
  general: true
  de: Nutzung, Verwendung
  en: usage, use
  es: uso, utilización
  fr: utilisation, usage
  it: utilizzo, uso
  nl: gebruik
  pl: wykorzystanie, użytkowanie

consumption:
  general: true
  de: Verbrauch, Konsum
  en: consumption
  es: consumo
  fr: consommation
  it: consumo, consumi
  nl: verbruik, consumptie
  pl: zużycie, konsumpcja, spożycie

production:
  general: true
  de: Produktion, Erzeugung
  en: production
  es: producción
  fr: production
  it: ?produzione
  nl: productie
  pl: ?produkcja

measurement:
  bg: измерване
  cs: měření
  de: Messung, Messungen
  en: measurement
  es: medición
  fi: mittaus
  fr: ?mesure
  hu: mérés
  it: misurazione
  nl: meting
  pl: pomiar
  sv: mätningar
  general: true
  see: measuring instrument, calibration, metrology

damage:
  de: Schaden, Schäden
  en: damage
  es: daño
  fr: dégât, dommage
  it: danno, danni
  nl: schade
  pl: szkoda, szkód, uszkodzenie

loss:
  de: Verlust
  en: loss, losses
  es: pérdida
  fr: perte
  it: perdita
  nl: verlies, verliezen
  pl: strata, straty

shortage:
  de: Mangel, Knappheit
  en: shortage
  es: escasez
  fr: pénurie
  it: carenza
  nl: tekort, schaarste
  pl: niedobór

restriction:
  de: Beschränkung, Einschränkung
  en: restriction
  es: restricción, limitación
  fr: restriction
  it: restrizione, limitazione
  nl: beperking
  pl: ograniczenie

exemption:
  de: Befreiung
  en: exemption
  es: exención
  fr: exonération, dérogation
  it: esenzione, esonero
  nl: vrijstelling, ontheffing
  pl: ?zwolnienie

requirement:
  general: true
  de: Anforderung, Voraussetzung
  en: requirement
  es: requisito
  fr: exigence
  it: requisito
  nl: vereiste
  pl: wymaganie, wymóg

improvement:
  general: true
  de: Verbesserung
  en: improvement
  es: mejora
  fr: amélioration
  it: miglioramento
  nl: verbetering
  pl: poprawa

extension:
  general: true
  de: Erweiterung, Ausbau
  en: extension, expansion
  es: ampliación
  fr: agrandissement, extension
  it: ampliamento
  nl: uitbreiding
  pl: rozbudowa

replacement:
  general: true
  de: Ersatz
  en: replacement
  es: sustitución
  fr: remplacement
  it: sostituzione
  nl: vervanging
  pl: ?wymiana

proposal:
  general: true
  de: Vorschlag, Vorschläge
  en: proposal
  es: propuesta
  fr: proposition
  it: proposta
  nl: voorstel
  pl: propozycja

description:
  general: true
  de: Beschreibung
  en: description
  es: descripción
  fr: description
  it: descrizione
  nl: beschrijving, omschrijving
  pl: opis

overview:
  general: true
  de: Übersicht, Überblick
  en: overview
  es: visión general
  fr: aperçu
  it: panoramica
  nl: overzicht
  pl: zestawienie
  see: summary, text summary

summary:
  de: Zusammenfassung
  en: summary
  es: resumen
  fr: synthèse
  it: riepilogo, sintesi
  nl: samenvatting
  pl: podsumowanie
  see: overview, text summary

list:
  general: true
  de: Liste, Verzeichnis
  en: list
  es: lista, listado
  fr: liste
  it: elenco, elenchi, lista
  nl: lijst
  pl: wykaz, lista

characteristics:
  general: true
  de: Merkmale, Eigenschaften
  en: characteristics
  es: características
  fr: caractéristiques
  it: caratteristiche
  nl: kenmerken
  pl: cechy, charakterystyka

topic:
  general: true
  de: Thema, Themen
  en: topic, theme
  es: tema
  fr: thème
  it: tema, argomento
  nl: thema, onderwerp
  pl: temat

date:
  general: true
  de: Datum
  en: date
  es: fecha
  fr: date
  it: ?data
  nl: datum
  pl: ?data

period:
  general: true
  de: Zeitraum
  en: period
  es: periodo
  fr: période
  it: periodo
  nl: periode
  pl: okres
  see: duration, time period

start:
  general: true
  de: Beginn, Anfang
  en: start, beginning
  es: inicio, comienzo
  fr: début
  it: inizio
  nl: begin, aanvang
  pl: początek, rozpoczęcie

priority:
  general: true
  de: Priorität, vorrangig
  en: priority
  es: prioridad, prioritario
  fr: priorité, prioritaire
  it: priorità, prioritario
  nl: prioriteit, prioritair
  pl: priorytet

potential:
  general: true
  de: Potenzial, Potential
  en: potential
  es: potencial
  fr: potentiel
  it: potenziale
  nl: potentieel, potentie
  pl: potencjał

activity:
  general: true
  de: Aktivität, Tätigkeit
  en: activity, activities
  es: actividad
  fr: activité
  it: attività
  nl: activiteit
  pl: aktywność, działalność

initiative:
  de: Initiative
  en: initiative
  es: iniciativa
  fr: initiative
  it: iniziativa
  nl: initiatief, initiatieven
  pl: inicjatywa
  pt: iniciativa
  ro: inițiativă
  sl: iniciativa
  sv: initiativ
  general: true
  see: project

campaign:
  general: true
  de: Kampagne
  en: campaign
  es: campaña
  fr: ?campagne
  it: ?campagna
  nl: campagne
  pl: kampania

habit:
  de: Gewohnheit
  en: habit, habits
  es: hábito
  fr: habitude
  it: abitudine
  nl: gewoonte
  pl: nawyk

behaviour:
  de: Verhalten
  en: behaviour, behavior
  es: comportamiento, conducta
  fr: comportement
  it: comportamento
  nl: gedrag
  pl: zachowanie

perception:
  de: Wahrnehmung
  en: perception
  es: percepción
  fr: perception
  it: percezione
  nl: perceptie, beleving
  pl: postrzeganie

summer:
  bg: лято
  de: Sommer
  en: summer
  es: verano
  et: suvi
  fr: ?été, estival
  hr: ljeto
  it: ?estate, estivo
  lt: vasara
  lv: vasara
  mt: sajf
  nl: zomer
  pl: ?lato, letni
  sl: poletje
  see: seasonal, winter

winter:
  bg: зима
  cs: zima
  de: Winter
  en: winter
  es: invierno, invernal
  et: talv
  fr: hiver, hivernal
  hr: zima
  it: inverno, invernale
  lt: žiema
  lv: ziema
  mt: xitwa
  nl: winter
  pl: zima, zimowy
  sk: zima
  sl: zima
  see: seasonal, summer

autumn:
  de: Herbst
  en: autumn
  es: otoño
  fr: automne
  it: autunno
  nl: herfst, najaar
  pl: jesień

springtime:
  de: Frühling, Frühjahr
  en: springtime, ?spring
  es: primavera
  fr: printemps
  it: primavera
  nl: lente, voorjaar
  pl: wiosna

morning:
  de: Vormittag, morgens
  en: morning
  es: mañana
  fr: matin
  it: mattina
  nl: ochtend, voormiddag
  pl: rano, poranny

afternoon:
  de: Nachmittag
  en: afternoon
  es: ?tarde
  fr: après-midi
  it: pomeriggio
  nl: namiddag, middag
  pl: popołudnie

evening:
  de: Abend, abends
  el: βράδυ
  en: evening
  es: vespertino
  fr: soir, soirée
  it: ?sera, serale
  nl: avond
  pl: wieczór

working day:
  de: Werktag, Arbeitstag
  en: working day
  es: día laborable
  fr: jour ouvrable, jour ouvré
  it: giorno feriale, giorno lavorativo
  nl: werkdag
  pl: dzień roboczy

Saturday:
  bg: събота
  cs: sobota
  de: Samstag, Sonnabend
  el: Σάββατο
  en: Saturday
  es: sábado
  et: laupäev
  fi: lauantai
  fr: samedi
  ga: satharn
  hr: subota
  hu: szombat, szombatok
  it: sabato
  lt: šeštadienis
  lv: sestdiena
  mt: is-sibt
  nl: zaterdag
  pl: sobota
  pt: sábado
  ro: sâmbătă
  sk: sobota
  sl: sobota
  sv: lördag
  see: weekend, Sunday
  broader: weekend

Sunday:
  bg: неделя
  cs: neděle
  de: Sonntag
  el: Κυριακή
  en: Sunday
  es: domingo
  et: pühapäev
  fi: sunnuntai
  fr: dimanche
  ga: domhnach
  hr: nedjelja
  hu: vasárnap
  it: domenica
  lt: sekmadienis
  lv: svētdiena
  mt: il-ħadd
  nl: zondag
  pl: niedziela
  pt: domingo
  ro: duminică
  sk: nedeľa
  sl: nedelja
  sv: söndag
  see: weekend, Saturday
  broader: weekend

abroad:
  bg: в чужбина
  cs: v zahraničí
  da: udlandet
  de: ?Ausland
  en: abroad, overseas
  es: en el extranjero
  fi: ulkomaat
  fr: à l'étranger
  hr: u inozemstvu
  hu: külföld
  it: estero
  mt: barra minn Malta
  nl: buitenland
  pl: zagranica, za granicą
  ro: ?străinătate
  sk: v zahraničí
  sl: v tujini
  sv: utlandet, utomlands
  see: international

shape:
  general: true
  de: ?Form
  en: shape
  es: ?forma
  fr: ?forme
  it: ?forma
  nl: vorm
  pl: kształt

perimeter:
  de: Umring, Umriss
  en: perimeter, outline
  es: perímetro, contorno
  fr: périmètre, contour
  it: perimetro, perimetrazione
  nl: contour, perimeter
  pl: obrys

narrow:
  general: true
  de: schmal
  en: narrow
  es: estrecho
  fr: étroit
  it: stretto
  nl: smal
  pl: wąski

short:
  general: true
  de: kurz
  en: short
  es: corto
  fr: ?court
  it: breve, corto
  nl: kort
  pl: krótki

long:
  general: true
  de: lang
  en: long
  es: largo
  fr: long
  it: ?lungo
  nl: lang
  pl: długi

slow:
  general: true
  de: langsam
  en: slow
  es: lento
  fr: lent
  it: lento
  nl: traag, langzaam
  pl: wolny

steep:
  de: steil
  en: steep
  es: empinado
  fr: escarpé
  it: ripido
  nl: steil
  pl: stromy

clean:
  de: sauber, Sauberkeit
  en: clean, cleanliness
  es: limpio
  fr: propreté
  it: pulito
  nl: netheid, ?schoon
  pl: czystość, czysty

dirty:
  de: schmutzig
  en: dirty
  es: sucio, suciedad
  fr: saleté
  it: sporco
  nl: ?vuil
  pl: brudny

quiet:
  de: ruhig
  en: quiet, calm
  es: tranquilo
  fr: calme, tranquille
  it: tranquillo
  nl: rustig, stil
  pl: cichy

expensive:
  general: true
  de: teuer, teuerste
  en: expensive
  es: caro
  fr: coûteux, cher
  it: costoso
  nl: ?duur
  pl: kosztowny, najdroższe

paid:
  general: true
  de: kostenpflichtig, gebührenpflichtig
  en: paid, chargeable
  es: de pago
  fr: payant
  it: a pagamento
  nl: betalend
  pl: płatny, odpłatny

unpaid:
  general: true
  de: unbezahlt
  en: unpaid
  es: no remunerado
  fr: non rémunéré
  it: non retribuito
  nl: onbetaald
  pl: nieodpłatny

modern:
  general: true
  de: modern
  en: modern
  es: moderno
  fr: moderne
  it: moderno
  nl: modern
  pl: nowoczesny

oldest:
  general: true
  de: älteste
  en: oldest
  es: más antiguo
  fr: plus ancien
  it: più antico
  nl: oudste
  pl: najstarszy

highest:
  general: true
  de: höchste
  en: highest
  es: más alto
  fr: plus élevé
  it: più alto
  nl: hoogste
  pl: najwyższy

lowest:
  general: true
  de: niedrigste
  en: lowest
  es: más bajo
  fr: plus bas
  it: più basso
  nl: laagste
  pl: najniższy

nearby:
  general: true
  de: in der Nähe, nächstgelegen, Nähe
  en: nearby, nearest
  es: cercano
  fr: à proximité, proche
  it: vicino
  nl: nabij, dichtstbijzijnde
  pl: w pobliżu, najbliższy, pobliżu
  see: distance, local, proximity, mileage, near me

additional:
  general: true
  de: zusätzlich, ergänzend
  en: additional, supplementary
  es: adicional, complementario
  fr: supplémentaire, complémentaire
  it: aggiuntivo, integrativo
  nl: aanvullend, bijkomend
  pl: dodatkowy

optional:
  general: true
  de: optional, fakultativ
  en: optional
  es: opcional, optativo
  fr: facultatif
  it: facoltativo
  nl: optioneel, facultatief
  pl: opcjonalny

direct:
  general: true
  de: direkt
  en: direct
  es: directo
  fr: direct
  it: diretto
  nl: direct, rechtstreeks
  pl: bezpośredni

indirect:
  general: true
  de: indirekt
  en: indirect
  es: indirecto
  fr: indirect
  it: indiretto
  nl: indirect
  pl: pośredni

partial:
  general: true
  de: teilweise
  en: partial
  es: parcial
  fr: partiel
  it: parziale
  nl: gedeeltelijk
  pl: częściowy

valid:
  general: true
  de: gültig, Gültigkeit
  en: valid, validity
  es: vigente, válido
  fr: en vigueur, validité
  it: vigente, validità
  nl: geldig, vigerend
  pl: obowiązujący, ważność

expired:
  general: true
  de: abgelaufen
  en: expired, expiry
  es: caducado, caducidad
  fr: expiré, périmé
  it: scaduto
  nl: verlopen, vervallen
  pl: wygasły, przeterminowany

suspended:
  general: true
  de: ausgesetzt, Aussetzung
  en: suspended, suspension
  es: suspendido, suspensión
  fr: suspendu, suspension
  it: sospeso, sospensione
  nl: geschorst, schorsing
  pl: zawieszony, zawieszenie

recognised:
  general: true
  de: anerkannt
  en: recognised, recognized
  es: reconocido
  fr: reconnu, agréé
  it: riconosciuto
  nl: erkend
  pl: uznany

unknown:
  general: true
  de: unbekannt
  en: unknown
  es: desconocido
  fr: inconnu
  it: sconosciuto, ignoto
  nl: onbekend
  pl: nieznany

anonymous:
  general: true
  de: anonym
  en: anonymous
  es: anónimo
  fr: anonyme
  it: anonimo
  nl: anoniem
  pl: anonimowy

independent:
  general: true
  de: unabhängig
  en: independent
  es: independiente
  fr: indépendant
  it: indipendente
  nl: onafhankelijk
  pl: niezależny

positive:
  general: true
  de: positiv
  en: positive
  es: positivo
  fr: positif
  it: positivo
  nl: positief, positieve
  pl: pozytywny, dodatni

negative:
  general: true
  de: negativ
  en: negative
  es: negativo
  fr: négatif
  it: negativo
  nl: negatief, negatieve
  pl: negatywny, ujemny

extreme:
  general: true
  de: extrem
  en: extreme
  es: extremo
  fr: extrême
  it: estremo
  nl: extreem, extreme
  pl: ekstremalny, skrajny

urgent:
  general: true
  de: dringend
  en: urgent
  es: urgente
  fr: urgent
  it: urgente
  nl: dringend
  pl: pilny
  see: emergency, urgently

strategic:
  general: true
  de: strategisch
  en: strategic
  es: estratégico
  fr: stratégique
  it: strategico
  nl: strategisch
  pl: strategiczny

experimental:
  general: true
  de: experimentell
  en: experimental
  es: experimental
  fr: expérimental
  it: sperimentale
  nl: experimenteel
  pl: eksperymentalny

thematic:
  general: true
  de: thematisch
  en: thematic
  es: temático
  fr: thématique
  it: tematico
  nl: thematisch
  pl: tematyczny

spatial:
  general: true
  de: räumlich
  en: spatial
  es: espacial
  fr: spatial
  it: spaziale
  nl: ruimtelijk
  pl: przestrzenny

linear:
  general: true
  de: linienförmig, linear
  en: linear
  es: lineal
  fr: linéaire
  it: lineare
  nl: lineair
  pl: liniowy

vertical:
  general: true
  de: vertikal, senkrecht
  en: vertical
  es: vertical
  fr: vertical
  it: verticale
  nl: verticaal
  pl: pionowy

horizontal:
  general: true
  de: horizontal, waagerecht
  en: horizontal
  es: horizontal
  fr: horizontal
  it: orizzontale
  nl: horizontaal
  pl: ?poziomy

commercial:
  general: true
  de: gewerblich, kommerziell
  en: commercial
  es: comercial
  fr: commercial, commerciaux
  it: commerciale
  nl: commercieel, commerciële
  pl: komercyjny, handlowy

administrative:
  general: true
  de: administrativ
  en: administrative
  es: administrativo
  fr: administratif
  it: amministrativo
  nl: administratief, bestuurlijk
  pl: administracyjny

social:
  general: true
  de: sozial
  en: social
  es: social
  fr: social, sociaux
  it: sociale
  nl: sociaal, sociale
  pl: społeczny, socjalny

natural:
  general: true
  de: natürlich
  en: natural
  es: natural
  fr: naturel
  it: naturale
  nl: natuurlijk
  pl: naturalny

human:
  general: true
  de: menschlich
  en: human
  es: humano
  fr: humain
  it: umano
  nl: menselijk
  pl: ludzki

stolen:
  de: gestohlen
  en: stolen
  es: robado, sustraído
  fr: ?volé
  it: rubato
  nl: gestolen
  pl: skradziony
  see: burglary, theft, robbery

damaged:
  de: beschädigt, defekt
  en: damaged, broken
  es: dañado, averiado
  fr: endommagé
  it: danneggiato
  nl: beschadigd, defect
  pl: uszkodzony

red:
  de: rot, rote
  en: red
  es: rojo
  fr: rouge
  it: rosso
  nl: rood, rode
  pl: czerwony

blue:
  de: blau
  en: blue
  es: azul
  fr: bleu
  it: blu, azzurro
  nl: blauw
  pl: niebieski

yellow:
  de: gelb
  en: yellow
  es: amarillo
  fr: jaune
  it: giallo
  nl: geel, gele
  pl: żółty

black:
  de: schwarz
  en: black
  es: negro
  fr: noir
  it: nero
  nl: zwart
  pl: czarny

white:
  de: weiß
  en: white
  es: blanco
  fr: blanc
  it: bianco
  nl: wit, witte
  pl: biały

object:
  general: true
  de: Objekt, Gegenstand
  en: object
  es: objeto
  fr: objet
  it: oggetto
  nl: object, voorwerp
  pl: przedmiot

element:
  general: true
  de: Element
  en: element
  es: elemento
  fr: élément
  it: elemento
  nl: element
  pl: element

section:
  general: true
  de: Abschnitt
  en: section, segment
  es: tramo
  fr: tronçon
  it: ?tratto
  nl: segment, ?vak
  pl: odcinek

layer:
  general: true
  de: Schicht
  en: layer
  es: capa
  fr: couche
  it: strato
  nl: ?laag
  pl: warstwa

corridor:
  de: Korridor
  en: corridor
  es: ?corredor
  fr: corridor, couloir
  it: corridoio
  nl: corridor
  pl: korytarz

buffer zone:
  de: Pufferzone
  en: buffer zone
  es: zona de amortiguamiento
  fr: zone tampon
  it: fascia di rispetto
  nl: bufferzone
  pl: strefa buforowa

catchment area:
  de: Einzugsbereich
  en: catchment area
  es: área de influencia
  fr: zone de chalandise
  it: bacino d'utenza
  nl: verzorgingsgebied
  pl: obszar oddziaływania

surroundings:
  general: true
  de: Umgebung, Umland
  en: surroundings
  es: alrededores
  fr: alentours
  it: dintorni
  nl: omstreken
  pl: okolica

obstacle:
  de: Hindernis
  en: obstacle
  es: obstáculo
  fr: obstacle
  it: ostacolo
  nl: obstakel, hindernis
  pl: przeszkoda

gate:
  de: Tor
  en: gate
  es: portón
  fr: ?portail
  it: cancello
  nl: poort
  pl: brama

meeting point:
  de: Treffpunkt
  en: meeting point
  es: punto de encuentro
  fr: point de rencontre
  it: punto di incontro
  nl: ontmoetingsplaats, ontmoetingsplek
  pl: miejsce spotkań

point of contact:
  de: Ansprechpartner, Anlaufstelle
  en: point of contact, contact person
  es: persona de contacto
  fr: point de contact
  it: referente
  nl: contactpersoon, aanspreekpunt
  pl: osoba kontaktowa

holder:
  general: true
  de: Inhaber
  en: holder
  es: titular
  fr: titulaire
  it: titolare
  nl: houder
  pl: posiadacz

expert:
  general: true
  de: Experte, Sachverständige
  en: expert
  es: experto, perito
  fr: expert
  it: esperto, perito
  nl: deskundige, expert
  pl: ekspert, rzeczoznawca

target group:
  de: Zielgruppe
  en: target group
  es: público objetivo
  fr: public cible
  it: destinatari
  nl: doelgroep
  pl: grupa docelowa

criterion:
  general: true
  de: Kriterium, Kriterien
  en: criterion, criteria
  es: criterio
  fr: critère
  it: criterio
  nl: criterium, criteria
  pl: kryterium, kryteria

method:
  general: true
  de: Methode
  en: method
  es: método
  fr: méthode
  it: metodo
  nl: methode
  pl: metoda

phase:
  general: true
  de: Phase
  en: phase, stage
  es: fase
  fr: phase
  it: fase
  nl: fase
  pl: faza, etap

scenario:
  general: true
  de: Szenario, Szenarien
  en: scenario
  es: ?escenario
  fr: scénario
  it: scenario
  nl: scenario
  pl: scenariusz

recommendation:
  general: true
  de: Empfehlung
  en: recommendation
  es: recomendación
  fr: recommandation
  it: raccomandazione
  nl: aanbeveling
  pl: zalecenie, rekomendacja

problem:
  general: true
  de: Problem
  en: problem
  es: problema
  fr: problème
  it: problema
  nl: probleem, knelpunt
  pl: problem

idea:
  general: true
  de: Idee
  en: idea
  es: idea
  fr: idée
  it: idea, idee
  nl: idee, ideeën
  pl: pomysł

question:
  general: true
  de: Frage
  en: question
  es: pregunta
  fr: question
  it: quesito
  nl: ?vraag
  pl: pytanie

answer:
  general: true
  de: Antwort
  en: answer
  es: respuesta
  fr: réponse
  it: risposta
  nl: antwoord
  pl: odpowiedź

need:
  general: true
  de: Bedarf, Bedürfnis
  en: need, needs
  es: necesidad
  fr: ?besoin
  it: fabbisogno, bisogno
  nl: ?behoefte
  pl: potrzeba, zapotrzebowanie

choice:
  general: true
  de: Auswahl
  en: choice, selection
  es: selección
  fr: choix, sélection
  it: scelta, selezione
  nl: keuze, selectie
  pl: ?wybór

preference:
  general: true
  de: Präferenz, Vorliebe
  en: preference
  es: preferencia
  fr: préférence
  it: preferenza
  nl: voorkeur
  pl: preferencja

exception:
  general: true
  de: Ausnahme
  en: exception
  es: excepción
  fr: exception
  it: eccezione, deroga
  nl: uitzondering
  pl: wyjątek

error:
  general: true
  de: Fehler
  en: error
  es: error
  fr: erreur
  it: errore
  nl: fout
  pl: błąd

score:
  general: true
  de: Punktzahl
  en: score
  es: puntuación
  fr: score
  it: punteggio
  nl: score
  pl: punktacja

ratio:
  general: true
  de: Verhältnis
  en: ratio
  es: ratio
  fr: ratio
  it: ?rapporto
  nl: ratio, verhouding
  pl: stosunek

surplus:
  general: true
  de: Überschuss
  en: surplus
  es: excedente
  fr: excédent
  it: eccedenza
  nl: overschot
  pl: nadwyżka

peak:
  general: true
  de: Spitzenwert
  en: peak
  es: ?pico
  fr: ?pic
  it: picco
  nl: piek
  pl: ?szczyt

progress:
  general: true
  de: Fortschritt
  en: progress
  es: progreso, ?avance
  fr: avancement, progrès
  it: avanzamento
  nl: voortgang
  pl: postęp

allocation:
  general: true
  de: Zuteilung, Zuweisung
  en: allocation
  es: asignación
  fr: ?attribution
  it: assegnazione
  nl: toewijzing
  pl: przydział

renewal:
  general: true
  de: Erneuerung
  en: renewal
  es: renovación
  fr: renouvellement
  it: rinnovo
  nl: vernieuwing
  pl: odnowienie

removal:
  general: true
  de: Beseitigung
  en: removal
  es: retirada
  fr: enlèvement
  it: rimozione
  nl: verwijdering
  pl: usuwanie, usunięcie

presence:
  general: true
  de: Vorkommen, Anwesenheit
  en: presence
  es: presencia
  fr: présence
  it: presenza
  nl: aanwezigheid
  pl: obecność, występowanie

exposure:
  general: true
  de: Exposition
  en: exposure
  es: ?exposición
  fr: ?exposition
  it: ?esposizione
  nl: blootstelling
  pl: narażenie

diversity:
  general: true
  de: Vielfalt, Diversität
  en: diversity
  es: diversidad
  fr: diversité
  it: diversità
  nl: diversiteit
  pl: różnorodność

cooperation:
  general: true
  de: Zusammenarbeit, Kooperation
  en: cooperation
  es: cooperación, colaboración
  fr: coopération
  it: collaborazione, cooperazione
  nl: samenwerking
  pl: współpraca
  see: partner, partnership

trust:
  de: Vertrauen
  en: trust
  es: confianza
  fr: confiance
  it: fiducia
  nl: vertrouwen
  pl: zaufanie

pressure:
  de: ?Druck
  en: pressure
  es: presión
  fr: pression
  it: pressione
  nl: ?druk
  pl: ciśnienie

Monday:
  de: Montag
  en: Monday
  es: lunes
  fr: lundi
  it: lunedì
  nl: maandag
  pl: poniedziałek

Tuesday:
  de: Dienstag
  en: Tuesday
  es: martes
  fr: mardi
  it: martedì
  nl: dinsdag
  pl: wtorek

Wednesday:
  de: Mittwoch
  en: Wednesday
  es: miércoles
  fr: mercredi
  it: mercoledì
  nl: woensdag
  pl: środa

Thursday:
  de: Donnerstag
  en: Thursday
  es: jueves
  fr: jeudi
  it: giovedì
  nl: donderdag
  pl: czwartek

Friday:
  de: Freitag
  en: Friday
  es: viernes
  fr: vendredi
  it: venerdì
  nl: vrijdag
  pl: piątek

January:
  general: true
  de: Januar, Jänner
  en: January
  es: enero
  fr: janvier
  it: gennaio
  nl: januari
  pl: styczeń, stycznia

February:
  general: true
  de: Februar
  en: February
  es: febrero
  fr: février
  it: febbraio
  nl: februari
  pl: luty, lutego

March:
  general: true
  de: März
  en: March
  es: marzo
  fr: mars
  it: marzo
  nl: maart
  pl: marzec, marca

April:
  general: true
  de: April
  en: April
  es: abril
  fr: avril
  it: aprile
  nl: april
  pl: kwiecień, kwietnia

May:
  general: true
  de: Mai
  en: May
  es: mayo
  fr: mai
  it: maggio
  nl: mei
  pl: maj

June:
  general: true
  de: Juni
  en: June
  es: junio
  fr: juin
  it: giugno
  nl: juni
  pl: czerwiec, czerwca

July:
  general: true
  de: Juli
  en: July
  es: julio
  fr: juillet
  it: luglio
  nl: juli
  pl: lipiec, lipca

August:
  general: true
  de: August
  en: August
  es: agosto
  fr: août
  it: agosto
  nl: augustus
  pl: sierpień, sierpnia

September:
  general: true
  de: September
  en: September
  es: septiembre
  fr: septembre
  it: settembre
  nl: september
  pl: wrzesień, września

October:
  general: true
  de: Oktober
  en: October
  es: octubre
  fr: octobre
  it: ottobre
  nl: oktober
  pl: październik

November:
  general: true
  de: November
  en: November
  es: noviembre
  fr: novembre
  it: novembre
  nl: november
  pl: listopad

December:
  general: true
  de: Dezember
  en: December
  es: diciembre
  fr: décembre
  it: dicembre
  nl: december
  pl: grudzień, grudnia

registered:
  de: registriert, registrierte, gemeldete, eingetragene
  en: registered
  es: registrado, registrados, registradas
  fr: enregistré
  it: registrato, registrati, registrate
  nl: geregistreerd, geregistreerde
  pl: zarejestrowany, zarejestrowane
  general: true

available:
  de: verfügbar, verfügbare, freie
  en: available
  es: disponible
  fr: disponible
  it: disponibile, disponibili
  nl: beschikbaar, beschikbare
  pl: dostępny, dostępne, wolne
  general: true
