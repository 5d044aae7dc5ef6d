# Words of statistics: narrow subjects of open data portals.
# See ../../compile.c.

per capita:
  general: true
  de: pro Kopf, je Einwohner
  en: per capita
  es: per cápita, por habitante
  fr: par habitant
  it: pro capite, per abitante
  nl: per inwoner
  pl: na mieszkańca

annual average:
  de: Jahresdurchschnitt, Jahresmittel
  en: annual average
  es: media anual
  fr: moyenne annuelle
  it: media annua
  nl: jaargemiddelde
  pl: średnia roczna
  broader: average

moving average:
  de: gleitender Durchschnitt
  en: moving average
  es: media móvil
  fr: moyenne mobile
  it: media mobile
  nl: voortschrijdend gemiddelde
  pl: średnia krocząca
  broader: average

growth rate:
  de: Wachstumsrate, Veränderungsrate
  en: growth rate, rate of change
  es: tasa de crecimiento, tasa de variación
  fr: taux de croissance
  it: tasso di crescita
  nl: groeipercentage
  pl: tempo wzrostu

previous year:
  de: Vorjahr, letztes Jahr
  en: previous year
  es: año anterior, año pasado
  fr: année précédente
  it: anno precedente
  nl: vorig jaar
  pl: rok poprzedni, zeszły rok

reference date:
  de: Stichtag
  en: reference date
  es: fecha de referencia
  fr: date de référence
  it: data di riferimento
  nl: peildatum
  pl: data odniesienia

reference year:
  de: Berichtsjahr, Bezugsjahr
  en: reference year
  es: año de referencia
  fr: année de référence
  it: anno di riferimento
  nl: referentiejaar
  pl: rok sprawozdawczy

half-year:
  de: Halbjahr, halbjährlich
  en: half-year, half-yearly
  es: semestral
  fr: semestriel
  it: semestrale
  nl: halfjaar
  pl: półrocze

decade:
  de: Jahrzehnt
  en: decade
  es: decenio
  fr: décennie
  it: decennio
  nl: decennium
  pl: dziesięciolecie

century:
  de: Jahrhundert
  en: century, centuries
  es: siglo
  fr: siècle
  it: secolo
  nl: eeuw
  pl: stulecie

day of the week:
  de: Wochentag
  en: day of the week
  es: día de la semana
  fr: jour de la semaine
  it: giorno della settimana
  nl: weekdag
  pl: dzień tygodnia

standard deviation:
  de: Standardabweichung
  en: standard deviation
  es: desviación típica
  fr: écart type
  it: deviazione standard
  nl: standaardafwijking
  pl: odchylenie standardowe

percentile:
  de: Perzentil
  en: percentile
  es: percentil
  fr: centile
  it: percentile
  nl: percentiel
  pl: percentyl

decile:
  de: Dezil
  en: decile
  es: decil de renta
  fr: décile
  it: decile
  nl: deciel
  pl: decyl
  broader: percentile

quintile:
  de: Quintil
  en: quintile
  es: quintil
  fr: quintile
  it: quintile
  nl: kwintiel
  pl: kwintyl
  broader: percentile

cumulative:
  de: kumuliert, kumulativ
  en: cumulative
  es: total acumulado
  fr: cumulé
  it: cumulativo
  nl: cumulatief
  pl: skumulowany, narastająco

response rate:
  de: Rücklaufquote
  en: response rate
  es: tasa de respuesta
  fr: taux de réponse
  it: tasso di risposta
  nl: responspercentage
  pl: odsetek odpowiedzi

survey respondents:
  de: Befragte
  en: survey respondents
  es: personas encuestadas
  fr: personnes interrogées
  it: intervistati
  nl: respondenten
  pl: respondent

methodology:
  de: Methodik, Methodologie
  en: methodology
  es: metodología
  fr: méthodologie
  it: metodologia
  nl: methodologie
  pl: metodologia, metodyka

constant prices:
  de: konstante Preise, preisbereinigt
  en: constant prices
  es: precios constantes
  fr: prix constants
  it: prezzi costanti
  nl: constante prijzen
  pl: ceny stałe

socio-economic:
  de: sozioökonomisch
  en: socio-economic, socioeconomic
  es: socioeconómico
  fr: socio-économique
  it: socioeconomico
  nl: sociaaleconomisch
  pl: społeczno-ekonomiczny

frequent:
  general: true
  de: häufig, häufigste, häufigsten
  en: frequent
  es: frecuente, frecuentes
  fr: fréquent
  it: frequente
  nl: veelvoorkomend, vaakst
  pl: najczęstsze, najczęściej

weighted average:
  de: gewichteter Mittelwert
  en: weighted average
  es: media ponderada
  fr: moyenne pondérée
  it: media ponderata
  nl: gewogen gemiddelde
  pl: średnia ważona
  broader: average

monthly average:
  de: Monatsmittel
  en: monthly average
  es: media mensual
  fr: moyenne mensuelle
  it: media mensile
  nl: maandgemiddelde
  pl: średnia miesięczna
  broader: average

daily average:
  de: Tagesmittel
  en: daily average
  es: media diaria
  fr: moyenne journalière
  it: media giornaliera
  nl: daggemiddelde
  pl: średnia dobowa
  broader: average

maximum value:
  de: Höchstwert
  en: maximum value
  es: valor máximo
  fr: valeur maximale
  it: valore massimo
  nl: maximumwaarde
  pl: wartość maksymalna

minimum value:
  de: Tiefstwert
  en: minimum value
  es: valor mínimo
  fr: valeur minimale
  it: valore minimo
  nl: minimumwaarde
  pl: wartość minimalna

percentage point:
  de: Prozentpunkt
  en: percentage point
  es: punto porcentual
  fr: point de pourcentage
  it: punto percentuale
  nl: procentpunt
  pl: punkt procentowy

quartile:
  de: Quartil
  en: quartile
  es: cuartil
  fr: quartile
  it: quartile
  nl: kwartiel
  pl: kwartyl
  broader: percentile

base year:
  de: Basisjahr
  en: base year
  es: año base
  fr: année de base
  it: anno base
  nl: basisjaar
  pl: rok bazowy

calendar week:
  de: Kalenderwoche
  en: calendar week
  es: semana natural
  fr: semaine calendaire
  it: settimana di calendario
  nl: kalenderweek
  pl: tydzień kalendarzowy

size class:
  de: Größenklasse
  en: size class
  es: estrato de tamaño
  fr: classe de taille
  it: classe dimensionale
  nl: grootteklasse
  pl: klasa wielkości

income bracket:
  de: Einkommensklasse
  en: income bracket
  es: tramo de renta
  fr: tranche de revenu
  it: fascia di reddito
  nl: inkomensklasse
  pl: przedział dochodów
  see: top earners

household survey:
  de: Haushaltsbefragung
  en: household survey
  es: encuesta de hogares
  fr: enquête ménages
  it: indagine sulle famiglie
  nl: huishoudenquête
  pl: badanie gospodarstw domowych
  see: microcensus
  broader: survey

SPSS:
  de: SPSS
  en: SPSS
  es: SPSS
  fr: SPSS
  it: SPSS
  nl: SPSS
  pl: SPSS
  see: statistical software, statistical analysis
  broader: statistical software

child mortality:
  de: Kindersterblichkeit
  en: child mortality
  es: mortalidad en la niñez
  fr: mortalité des enfants
  it: mortalità dei bambini
  nl: kindersterfte
  pl: umieralność dzieci
  see: infant mortality

economic recovery:
  de: wirtschaftliche Erholung
  en: economic recovery
  es: recuperación económica
  fr: reprise économique
  it: ripresa economica
  nl: economisch herstel
  pl: ożywienie gospodarcze
  see: economic growth
