# Health: hospitals, medicine, care, diseases, emergency services.

hospital:
  bg: болница, клиника, МБАЛ, УМБАЛ
  cs: nemocnice, klinika, nemocniční, špitál
  da: hospital, sygehus, klinik
  de: Krankenhaus, Klinik, Spital, Klinikum, Krankenhäuser, Spitäler
  el: νοσοκομείο, κλινική, νοσοκομειακός
  en: hospital, clinic, infirmary
  es: hospital, clínica, hospitalario, centros hospitalarios
  et: haigla, kliinik, kliinikum
  fi: sairaala, klinikka, keskussairaala
  fr: hôpital, clinique, centre hospitalier, hospitalier, CHR
  ga: ospidéal, clinic, ospidéil, clinicí
  hr: bolnica, klinika, bolnički, KBC, klinički bolnički centar
  hu: kórház, klinika, klinikák
  it: ospedale, clinica, ospedaliero, policlinico
  lt: ligoninė, klinika
  lv: slimnīca, klīnika
  mt: sptar, klinika, kliniċi, isptar
  nl: ziekenhuis, kliniek, ziekenhuizen, hospitaal
  pl: szpital, klinika, szpitalny, lecznica
  pt: hospital, clínica, hospitais, centro hospitalar
  ro: spital, clinică, spitalicesc
  sk: nemocnica, klinika, nemocničný, špitál
  sl: bolnišnica, klinika, bolnica, bolnišnični, klinični center
  sv: sjukhus, klinik, lasarett, sjukhuset
  see: health care, patient, emergency department, health facility
  see el: εφημερεύοντα νοσοκομεία
  see et: PERH
  see mt: Mater Dei
  see sl: UKC

health care:
  bg: здравеопазване, здравни грижи, здравен, медицински, здравна система, здравни
  cs: zdravotnictví, zdravotní péče, zdravotní, lékařská péče, zdravotnický
  da: sundhedsvæsen, sundhedspleje, sundhedsydelser, sundhedssektor
  de: Gesundheitswesen, Gesundheitsversorgung, medizinische Versorgung, Gesundheitssystem
  el: υγειονομική περίθαλψη, σύστημα υγείας, περίθαλψη, ?ΕΣΥ
  en: health care, healthcare, health services, health system, medical care, healthcare system, care services
  es: atención sanitaria, asistencia sanitaria, sanidad, ?sanitario, sistema sanitario, cuidados médicos, cuidado de salud
  et: tervishoid, tervishoiuteenus, tervishoiuteenused, arstiabi, tervishoiu
  fi: terveydenhuolto, terveyspalvelut, sairaanhoito, terveydenhoito, ?hoito, terveydenhuollon
  fr: soins de santé, système de santé, ?soins, offre de soins, soins médicaux
  ga: cúram sláinte, seirbhís sláinte, seirbhísí sláinte, FSS, HSE
  hr: zdravstvo, zdravstvena zaštita, zdravstvena skrb, zdravstveni, liječenje u bolnici, medicinski
  hu: egészségügy, egészségügyi ellátás, egészségügyi szolgáltatás, orvosi ellátás, ?ellátás
  it: assistenza sanitaria, sanità, servizio sanitario, cure mediche, SSN, ?sanitario
  lt: sveikatos priežiūra, sveikatos apsauga, sveikatos paslaugos
  lv: veselības aprūpe, ārstniecība, veselības aprūpju
  mt: kura tas-saħħa, servizzi tas-saħħa, kura medika
  nl: gezondheidszorg, ?zorg, zorgstelsel, medische zorg, zorgsector
  pl: opieka zdrowotna, ochrona zdrowia, służba zdrowia, leczenie publiczne, medyczny, zdrowotny, system ochrony zdrowia
  pt: cuidados de saúde, assistência médica, SNS, assistência de saúde, serviço de saúde
  ro: asistență medicală, îngrijire medicală, servicii medicale, sistem medical, servicii de sănătate, îngrijiri medicale
  sk: zdravotníctvo, zdravotná starostlivosť, zdravotný, zdravotnícky, lekárska starostlivosť
  sl: zdravstvo, zdravstvena oskrba, zdravstveno varstvo, zdravstveni, zdravstvene storitve, medicinski
  sv: hälso- och sjukvård, sjukvård, vård, hälsovård
  see: health, hospital
  see et: meditsiin
  see fi: sote
  see lt: medicina
  see lv: medicīna
  see sv: vårdgivare

health:
  bg: здраве, здравето, здравословен, здравословни
  cs: zdraví
  da: sundhed, helbred, sundhedstilstand
  de: Gesundheit, gesundheitlich
  el: υγεία, υγιής
  en: health, healthy
  es: salud
  et: tervis, tervislik, tervise
  fi: terveys, ?terve, terveydentila, terveyden
  fr: santé, sanitaire, santé humaine
  ga: sláinte, folláin, sláintiúil
  hr: zdravlje, zdrav
  hu: egészség, egészséges
  it: salute, benessere e salute
  lt: sveikata, sveikas
  lv: veselība, vesels
  mt: saħħa, b'saħħtu
  nl: gezondheid
  pl: zdrowie, zdrowy, zdrowotność
  pt: saúde, saudável
  ro: sănătate, sanitar
  sk: zdravie
  sl: zdravje, zdrav
  sv: hälsa, hälsosam, frisk, hälsan
  see: health care, public health, health status

public health:
  bg: обществено здраве, обществено здравеопазване
  cs: veřejné zdraví
  da: folkesundhed
  de: öffentliche Gesundheit, Public Health
  el: δημόσια υγεία
  en: public health
  es: salud pública
  et: rahvatervis
  fi: kansanterveys, kansanterveyden
  fr: santé publique, santé de la population
  ga: sláinte phoiblí
  hr: javno zdravlje, javno zdravstvo
  hu: népegészségügy, közegészségügy
  it: salute pubblica, sanità pubblica
  lt: visuomenės sveikata
  lv: sabiedrības veselība
  mt: saħħa pubblika
  nl: volksgezondheid, publieke gezondheid
  pl: zdrowie publiczne
  pt: saúde pública, saúde da população
  ro: sănătate publică
  sk: verejné zdravie, verejné zdravotníctvo
  sl: javno zdravje
  sv: folkhälsa
  see: health, epidemiology, health authority
  see bg: РЗИ
  see cs: hygienická stanice, KHS
  see da: Sundhedsstyrelsen
  see fi: THL
  see hr: HZJZ
  see hu: ÁNTSZ, NNGYK
  see nl: RIVM, Sciensano
  see pt: DGS
  see ro: DSP, Direcția de Sănătate Publică
  see sk: hygienik, ÚVZ, hygienici
  see sl: NIJZ
  see sv: Folkhälsomyndigheten
  broader: health

patient:
  bg: пациент, болен, болни
  cs: pacient, nemocný, pacientka, pacientek
  da: patient
  de: Patient, Patientin, Patientinnen, Patientenzahlen
  el: ασθενής, άρρωστος
  en: patient, sick person
  es: paciente, enfermos
  et: patsient, patsiendid
  fi: potilas, potilaat
  fr: patient
  ga: othar, othair
  hr: pacijent, bolesnik, bolesnici, pacijentica
  hu: beteg, páciens
  it: paziente, malati
  lt: pacientas, ligonis
  lv: pacients, slimnieks
  mt: pazjent, morda, marid
  nl: patiënt
  pl: pacjent, pacjenci, pacjentka, chory, pacjentek, chorzy
  pt: paciente, utente, doente
  ro: pacient, bolnav
  sk: pacient, pacientka, pacientok
  sl: pacient, bolnik, pacientka
  sv: patient
  see: health care, hospital, electronic health record

doctor:
  bg: лекар, доктор, лекарски, докторка
  cs: lékař, doktor, lékařka, doktorka, lékařský, ordinace, lékařek
  da: læge, lægeklinik, doktor
  de: Arzt, Ärztin, Ärzte, Mediziner, Arztpraxis, ?Praxis, Ärzteliste, Ärzteverzeichnis
  el: γιατρός, ιατρός
  en: doctor, physician, medic
  es: médico, ?doctor
  et: arst, arstid, tohter
  fi: lääkäri, lääkäriasema, tohtori
  fr: médecin, ?docteur
  ga: dochtúir, dochtúirí, lia, lianna
  hr: liječnik, doktor, liječnici, doktorica, liječnički
  hu: orvos, doktor, orvosi rendelő
  it: medico, ?dottore, ?dottoressa, medici
  lt: gydytojas, medikas, daktaras
  lv: ārsts, daktere, mediķis
  mt: tabib, tobba, doctor, mediku
  nl: arts, dokter, artsen, artsenpraktijk
  pl: lekarz, lekarka, ?doktor, lekarski, medyk, lekarek
  pt: médico, médica, médicos, doutor, doutora
  ro: medic, doctor
  sk: lekár, doktor, lekárka, doktorka, lekársky, lekárok, doktoriek
  sl: zdravnik, zdravnica, doktor, zdravniški
  sv: läkare, läkarmottagning, doktor
  see: general practitioner, health professional, medical specialist, doctor's practice
  broader: health professional
  see de: Ärztedichte
  see el: ιατρικός
  see ga: leighis

medical specialist:
  bg: лекар специалист
  cs: odborný lékař
  da: speciallæge
  de: Facharzt, Fachärzte
  el: ειδικός ιατρός
  en: medical specialist, specialist doctor
  es: especialista médico, médico especialista, ?especialista
  et: eriarst, eriarsti
  fi: erikoislääkäri
  fr: spécialiste médical, médecin spécialiste
  ga: dochtúir comhairleach
  hr: liječnik specijalist
  hu: szakorvos
  it: ?specialista, medico specialista
  lt: gydytojas specialistas
  lv: ārsts speciālists
  mt: tabib speċjalista
  nl: medisch specialist, arts-specialist
  pl: lekarz specjalista
  pt: médico especialista
  ro: medic specialist
  sk: odborný lekár
  sl: zdravnik specialist
  sv: specialistläkare
  see: doctor
  broader: doctor

general practitioner:
  bg: общопрактикуващ лекар, личен лекар, джипи, джипита, лични лекари
  cs: praktický lékař, praktik, obvoďák, obvodní lékař, praktičtí lékaři, praktici
  da: praktiserende læge, alment praktiserende læge, egen læge, familielæge
  de: Hausarzt, Hausärztin, Allgemeinarzt, Allgemeinmediziner, Hausärzte
  el: οικογενειακός γιατρός, γενικός ιατρός, προσωπικός γιατρός, παθολόγος
  en: general practitioner, GP, family doctor, family physician
  es: médico de cabecera, médico de familia, médico de atención primaria, médico general
  et: perearst, perearstid, perearstikeskus, üldarst, üldarsti
  fi: yleislääkäri, omalääkäri, terveyskeskuslääkäri, perhelääkäri
  fr: médecin généraliste, médecin traitant, généraliste, médecin de famille
  ga: dochtúir teaghlaigh, dochtúir ginearálta, GP, dochtúirí teaghlaigh
  hr: obiteljski liječnik, liječnik opće prakse, doktor opće prakse, ordinacija opće prakse
  hu: háziorvos, háziorvosi rendelő, körzeti orvos
  it: medico di base, medico di famiglia, medico di medicina generale, dottore di famiglia, scelta del medico, MMG
  lt: šeimos gydytojas, bendrosios praktikos gydytojas, terapeutas
  lv: ģimenes ārsts, terapeits
  mt: tabib tal-familja, GP, tobba tal-familja
  nl: huisarts, huisartsen, huisartsenpraktijk, huisdokter
  pl: lekarz rodzinny, lekarz pierwszego kontaktu, lekarz POZ
  pt: médico de família, clínico geral
  ro: medic de familie, doctor de familie, medicină generală
  sk: všeobecný lekár, obvodný lekár, obvoďák
  sl: osebni zdravnik, družinski zdravnik, splošni zdravnik, izbrani zdravnik, splošna ambulanta
  sv: allmänläkare, husläkare, distriktsläkare, vårdcentralsläkare
  see: doctor, health care, primary care
  broader: doctor

health professional:
  bg: здравен работник, медицински персонал, медици
  cs: zdravotník, zdravotnický pracovník, zdravotníci
  da: sundhedspersonale, sundhedsfaglig
  de: Gesundheitsberuf, medizinisches Personal, Heilberuf, Krankenhauspersonal
  el: επαγγελματίας υγείας, υγειονομικό προσωπικό, υγειονομικοί
  en: health professional, health workforce, medical staff, healthcare workers, medical professionals, health workers
  es: profesional sanitario, personal sanitario
  et: tervishoiutöötaja
  fi: terveydenhuollon ammattihenkilö, hoitohenkilöstö
  fr: professionnel de santé, personnel soignant, soignant, personnel médical
  ga: gairmí sláinte, foireann leighis
  hr: zdravstveni djelatnik, zdravstveni radnik
  hu: egészségügyi dolgozó, egészségügyi szakember
  it: professionista sanitario, personale sanitario, operatori sanitari, personale SSN
  lt: sveikatos priežiūros specialistas, medicinos personalas
  lv: ārstniecības persona, medicīnas personāls
  mt: professjonist tas-saħħa
  nl: zorgverlener, zorgpersoneel
  pl: personel medyczny, pracownik medyczny, medycy, personel szpitala
  pt: profissional de saúde, profissionais de saúde, pessoal médico
  ro: personal medical, cadru medical, cadre medicale, personal sanitar
  sk: zdravotnícky pracovník, zdravotník, zdravotníci
  sl: zdravstveni delavec, zdravstveno osebje
  sv: vårdpersonal, hälso- och sjukvårdspersonal
  see: doctor, nurse
  see es: auxiliar de clínica
  see fr: paramédical
  see it: OSS
  see pt: auxiliar de saúde
  see ro: infirmieră

nurse:
  bg: медицинска сестра, сестра
  cs: zdravotní sestra, sestra, sestřička, zdravotních sester, sester, sestřiček
  da: sygeplejerske
  de: Krankenpfleger, Krankenschwester, Pflegefachkraft, Krankenpflegerin, Pflegekraft, Pfleger, Pflegepersonal
  el: νοσηλευτής, νοσοκόμα, νοσηλεύτρια, νοσηλευτικός
  en: nurse, nursing staff
  es: enfermera, enfermero, enfermería
  et: meditsiiniõde, õendus, õed, medõde
  fi: sairaanhoitaja, ?hoitaja
  fr: infirmier, infirmière
  ga: altra, altraí, banaltra, banaltraí
  hr: medicinska sestra, sestra, medicinski tehničar, sestara
  hu: ápoló, ápolónő, ?nővér
  it: infermiere, infermiera, infermieristica
  lt: slaugytojas, slaugytoja, medicinos sesuo, seselė
  lv: medmāsa, medicīnas māsa, māsa
  mt: infermier, infermiera, ners
  nl: verpleegkundige, verpleger, verpleegster, verplegend personeel, ?zuster
  pl: pielęgniarka, pielęgniarz, pielęgniarek, pielęgniarstwo
  pt: enfermeiro, enfermeira, enfermagem
  ro: asistent medical, soră medicală, asistenți medicali, ?soră, asistente medicale
  sk: zdravotná sestra, sestra, sestrička, sestričiek, ošetrovateľka
  sl: medicinska sestra, sestra, medicinski tehnik, sester
  sv: sjuksköterska, sköterska
  see: health professional, nursing care, care assistant, home care
  broader: health professional
  see da: sosu

pharmacy:
  bg: аптека, фармацевт
  cs: lékárna, lékárník, lékáren, lékárníci
  da: apotek
  de: Apotheke
  el: φαρμακείο, φαρμακοποιός
  en: pharmacy, chemist, pharmacist
  es: farmacia, farmacéutico, botica
  et: apteek, apteegid, apteeker
  fi: apteekki, apteekin
  fr: pharmacie, pharmacien, officine
  ga: cógaslann, cógaiseoir, cógaslanna, poitigéir, siopa poitigéara, cógaiseoirí, cógaslainne
  hr: ljekarna, ljekarnik, apoteka, ljekarnici
  hu: gyógyszertár, patika, gyógyszerész, patikák
  it: farmacia, farmacie, farmacista
  lt: vaistinė, vaistininkas
  lv: aptieka, farmaceits
  mt: spiżerija, spiżjar, pharmacy
  nl: apotheek, apotheker
  pl: apteka, farmaceuta, farmaceuci, aptek
  pt: farmácia, farmácias, farmacêutico
  ro: farmacie, farmacist
  sk: lekáreň, lekárne, lekárnik, lekárnici
  sl: lekarna, farmacevt, lekarniški
  sv: apotek, apoteket
  see: medicine, prescription, duty pharmacy, drugstore, medicine shortage, parapharmacy
  see mt: POYC

duty pharmacy:
  bg: денонощна аптека
  cs: lékárenská pohotovost
  da: døgnapotek
  de: Notapotheke, Notdienstapotheke, Apothekennotdienst
  el: εφημερεύοντα φαρμακεία
  en: duty pharmacy, night pharmacy
  es: farmacia de guardia
  et: valveapteek, valveapteegi
  fi: päivystävä apteekki
  fr: pharmacie de garde
  ga: cógaslann ar dualgas
  hr: dežurna ljekarna
  hu: ügyeletes patika
  it: farmacia di turno, turni farmacie
  lt: budinti vaistinė
  lv: dežūraptieka
  mt: spiżerija tal-għassa
  nl: dienstapotheek, apotheek van wacht, wachtapotheek
  pl: apteka całodobowa, apteka dyżurna, dyżury aptek
  pt: farmácia de serviço
  ro: farmacie non-stop, farmacie de gardă
  sk: pohotovostná lekáreň
  sl: dežurna lekarna
  sv: nattöppet apotek
  see: pharmacy
  broader: pharmacy

medicine:
  bg: лекарство, лекарствен продукт, медикамент, хапчета, таблетки, лекарствен
  cs: lék, léčivo, léčivý přípravek, prášky, medikament, tablety léku
  da: lægemiddel, medicin, piller, lægemidler, tabletter, medikament
  de: Arzneimittel, Medikament, Arznei, Tabletten
  el: φάρμακο, φαρμακευτικός
  en: medicine, medication, medicinal product, pharmaceutical, ?pills, ?drugs
  es: medicamento, fármaco, ?medicina, medicinas
  et: ravim, rohud, tablett
  fi: lääke, lääkevalmiste, lääkkeet, pilleri, lääkitys, lääkityksen
  fr: médicament, médoc, ?remède
  ga: cógas, táirge íocshláinte, cógais, leigheas, táibléid, piollaí
  hr: lijek
  hu: gyógyszer, orvosság, tabletta
  it: farmaco, medicinale, ?medicina, farmaci
  lt: vaistas, vaistai, vaistinis preparatas, tabletės, medikamentai, tablečių
  lv: zāles, medikaments, tabletes, tablešu
  mt: mediċina, prodott mediċinali, pilloli, mediċinali
  nl: geneesmiddel, medicijn, medicatie, pillen
  pl: lek, produkt leczniczy, lekarstwo, tabletki, medykament, tabletek
  pt: medicamento, fármaco, medicamentos, remédio, fármacos, medicação
  ro: medicament, leacuri, pastile
  sk: liek, liečivo, tabletky, medikament
  sl: zdravilo, tablete
  sv: läkemedel, medicin, tabletter, läkemedlet, medicinering
  see: pharmacy, prescription, active substance, painkiller

active substance:
  bg: активно вещество
  cs: účinná látka, účinných látek
  da: aktivstof, lægemiddelstof
  de: Wirkstoff
  el: δραστική ουσία
  en: active substance, active ingredient
  es: principio activo
  et: toimeaine
  fi: vaikuttava aine, lääkeaine
  fr: principe actif, substance active
  ga: substaint ghníomhach
  hr: djelatna tvar
  hu: hatóanyag
  it: principio attivo
  lt: veiklioji medžiaga
  lv: aktīvā viela
  mt: sustanza attiva
  nl: werkzame stof
  pl: substancja czynna
  pt: substância ativa, princípio ativo
  ro: substanță activă
  sk: účinná látka, účinných látok
  sl: zdravilna učinkovina, učinkovina
  sv: aktiv substans, verksamt ämne
  see: medicine

medicine shortage:
  bg: недостиг на лекарства
  cs: nedostatek léků, výpadek léků
  da: lægemiddelmangel, medicinmangel
  de: Arzneimittelengpass, Medikamentenmangel, ?Lieferengpass
  el: έλλειψη φαρμάκων
  en: medicine shortage, drug shortage
  es: desabastecimiento de medicamentos, problemas de suministro, falta de medicamentos, medicamentos agotados
  et: ravimite tarneraskus, ravimipuudus
  fi: lääkkeiden saatavuushäiriö, lääkepula
  fr: pénurie de médicaments, rupture de stock
  ga: ganntanas cógas
  hr: nestašica lijekova
  hu: gyógyszerhiány
  it: carenza di farmaci, farmaci carenti, farmaci introvabili
  lt: vaistų trūkumas
  lv: zāļu trūkums
  mt: nuqqas ta' mediċini
  nl: geneesmiddelentekort, medicijntekort
  pl: brak leków, niedobór leków
  pt: rutura de medicamentos, escassez de medicamentos, medicamentos esgotados, falta de medicamentos
  ro: lipsă de medicamente, medicamente lipsă, criză de medicamente
  sk: nedostatok liekov
  sl: pomanjkanje zdravil, motnje v preskrbi
  sv: läkemedelsbrist, restnotering
  see: medicine, pharmacy

prescription:
  bg: рецепта за лекарство, ?рецепта
  cs: lékařský předpis, ?recept, recepty na léky
  da: recept, receptpligtig
  de: ärztliche Verordnung, ?Rezept, rezeptpflichtig, Arztrezepte
  el: ιατρική συνταγή, συνταγογράφηση, συνταγές φαρμάκων
  en: prescription
  es: receta médica, ?receta, prescripción médica, medicamento con receta
  et: ?retsept, retseptiravim
  fi: lääkemääräys, ?resepti, reseptilääke, lääkemääräyksen
  fr: prescription médicale, ?ordonnance, ordonnance médicale
  ga: oideas leighis, oidis leighis, oideas dochtúra
  hr: recept za lijek, ?recept, recepti za lijekove
  hu: vény, ?recept, vényköteles, receptfelírás
  it: ricetta medica, ?ricetta, ?prescrizione
  lt: vaistų receptas, ?receptas, receptiniai vaistai
  lv: zāļu recepte, ?recepte, recepšu zāles, zāļu recepšu
  mt: riċetta tat-tabib, ?riċetta, riċetta tal-mediċina
  nl: doktersvoorschrift, medicatievoorschrift, ?recept, ?voorschrift
  pl: recepta, recepty
  pt: receita médica, prescrição médica, ?receita, prescrição, prescrições
  ro: rețetă medicală, prescripție medicală, ?rețetă, prescripții
  sk: lekársky predpis, ?recept, recepty na lieky
  sl: zdravniški recept, ?recept, recepti za zdravila
  sv: läkemedelsrecept, ?recept, receptbelagt
  see: medicine, pharmacy, electronic prescription
  see da: forny recept
  see en: repeat prescription
  see fi: reseptin uusiminen
  see nl: herhaalrecept
  see ro: rețete compensate
  see sv: förnya recept

electronic prescription:
  bg: електронна рецепта, е-рецепта, електронни рецепти
  cs: eRecept, e-recept
  da: e-recept
  de: E-Rezept, eRezept, E-Rezepte
  el: ηλεκτρονική συνταγογράφηση
  en: e-prescription, electronic prescription
  es: receta electrónica
  et: digiretsept, e-retsept
  fi: sähköinen resepti, e-resepti
  fr: e-prescription
  ga: ríomh-oideas
  hr: e-recept, eRecept
  hu: e-recept, e-receptek
  it: ricetta elettronica, ricetta dematerializzata
  lt: e. receptas
  lv: e-recepte, e-recepšu
  mt: riċetta elettronika
  nl: elektronisch voorschrift
  pl: e-recepta
  pt: receita eletrónica, receita sem papel
  ro: rețetă electronică
  sk: elektronický recept, eRecept
  sl: e-recept
  sv: e-recept, eRecept
  see: prescription
  broader: prescription

vaccination:
  bg: ваксинация, ваксина, имунизация, ваксинирам
  cs: očkování, vakcína, očkovací látka, očkovat, očkovací, vakcinace, očkovacích látek, imunizace
  da: vaccination, vaccine
  de: Impfung, Impfstoff, impfen, geimpft
  el: εμβολιασμός, εμβόλιο, εμβόλια
  en: vaccination, vaccine, immunisation, jab, immunization
  es: vacunación, vacuna
  et: vaktsineerimine, vaktsiin, vaktsineerima, kaitsesüstimine, vaktsineerimise, kaitsesüstimise
  fi: rokotus, rokote, rokotukset
  fr: vaccination, vaccin
  ga: vacsaíniú, vacsaín, vacsaíní, vacsaínithe
  hr: cijepljenje, cjepivo, cijepiti, vakcina
  hu: védőoltás, oltás, vakcina, oltani, beoltás, vakcinák
  it: vaccinazione, vaccino
  lt: skiepijimas, vakcinacija, vakcina, skiepas
  lv: vakcinācija, vakcīna, pote, potēties, potēšana
  mt: tilqim, vaċċin, vaċċini
  nl: vaccinatie, vaccin, inenting, vaccineren, ?prik
  pl: szczepienie, szczepionka, szczepionek, szczepić, immunizacja, zaszczepieni
  pt: vacinação, vacina, vacinações, imunização
  ro: vaccinare, vaccin, vaccinuri, vaccinări
  sk: očkovanie, vakcína, očkovať, vakcinácia, vakcinácií
  sl: cepljenje, cepivo, cepiti, vakcina
  sv: vaccination, vaccin, vaccinera, vaccinera sig
  see: infectious disease, COVID-19, vaccination coverage, booster dose
  see da: børnevaccination
  see de: Impfpass, Kinderimpfungen
  see es: calendario de vacunas
  see fi: piikki
  see ga: instealladh
  see mt: labra
  see pt: boletim de vacinas, plano de vacinação
  see ro: schemă de vaccinare
  see sv: spruta

disease:
  bg: болест, заболяване
  cs: nemoc, onemocnění, choroba, onemocnět
  da: sygdom, syg, lidelse
  de: Krankheit, Erkrankung, krank
  el: ασθένεια, νόσος, νοσήματα, πάθηση, αρρώστια
  en: disease, illness, sickness
  es: enfermedad, enfermedades, patología, dolencia
  et: haigus, haigused, tõbi
  fi: sairaus, tauti, sairaudet, taudit, sairas, taudin
  fr: maladie, pathologie
  ga: galar, tinneas, galair, tinnis, breoiteacht, breoiteachta
  hr: bolest, oboljenje, bolestan
  hu: betegség, ?kór, megbetegedés
  it: malattia, patologia
  lt: liga, susirgimas
  lv: slimība, kaite, kaišu
  mt: marda, kundizzjoni medika
  nl: ziekte, aandoening, ziek, ziektes
  pl: choroba, schorzenie
  pt: doença, patologia, enfermidade
  ro: boală, afecțiune, boli, maladie
  sk: choroba, ochorenie, chorý
  sl: bolezen, bolezni, obolenje, bolan
  sv: sjukdom, sjuk, sjukdomstillstånd, åkomma
  see: health, diagnosis, chronic disease

infectious disease:
  bg: инфекциозна болест, заразна болест, инфекция, зараза
  cs: infekční nemoc, infekce, infekční, nákaza, infekční choroby
  da: infektionssygdom, smitsom sygdom, infektion, smitte, smitsom
  de: Infektionskrankheit, Infektion, ansteckende Krankheit, ansteckend, infiziert
  el: λοιμώδης νόσος, λοίμωξη, μεταδοτική ασθένεια, μεταδοτικά νοσήματα, λοιμώδη νοσήματα
  en: infectious disease, communicable disease, infection, contagious, infectious
  es: enfermedad infecciosa, enfermedad transmisible, infección, enfermedades infecciosas, contagio
  et: nakkushaigus, infektsioon, nakkus, nakkushaigused
  fi: tartuntatauti, infektio, tartunta, tarttuva tauti, tartuntataudin
  fr: maladie infectieuse, infection, contagieux
  ga: galar tógálach, galar ionfhabhtaíoch, ionfhabhtú, galair thógálacha, ionfhabhtaithe
  hr: zarazna bolest, infekcija, zaraza
  hu: fertőző betegség, fertőzés, fertőző, ragály
  it: malattia infettiva, infezione, contagio
  lt: užkrečiamoji liga, infekcija, infekcinės ligos
  lv: infekcijas slimība, infekcija, lipīga slimība
  mt: marda infettiva, infezzjoni
  nl: infectieziekte, besmettelijke ziekte, besmetting, infectie, infecties
  pl: choroba zakaźna, zakażenie, zakaźny, infekcja
  pt: doença infeciosa, doença transmissível, infeção, infeções, contágio, infecção, doença infecciosa
  ro: boală infecțioasă, boală transmisibilă, boli infecțioase, infecție, boli contagioase
  sk: infekčná choroba, prenosné ochorenie, infekcia, infekčný, nákaza, infekcií
  sl: nalezljiva bolezen, okužba, infekcija, nalezljive bolezni
  sv: infektionssjukdom, smittsam sjukdom, smitta, infektion, smittspridning
  see: disease, epidemic, vaccination
  broader: disease

epidemic:
  bg: епидемия
  cs: epidemie, epidemický
  da: epidemi, smitteudbrud
  de: Epidemie, Seuche
  el: επιδημία, επιδημίες
  en: epidemic, outbreak
  es: epidemia, ?brote
  et: epideemia, viiruspuhang, taud
  fi: epidemia, kulkutauti, epidemiat, kulkutaudin
  fr: épidémie
  ga: eipidéim
  hr: epidemija
  hu: járvány
  it: epidemia
  lt: epidemija
  lv: epidēmija
  mt: epidemija
  nl: epidemie, uitbraak
  pl: epidemia, epidemiczny
  pt: epidemia, surto
  ro: epidemie, focar
  sk: epidémia, epidémií
  sl: epidemija
  sv: epidemi, farsot, utbrott
  see: infectious disease, COVID-19, pandemic, quarantine, reproduction number

pandemic:
  bg: пандемия
  cs: pandemie
  da: pandemi
  de: Pandemie
  el: πανδημία
  en: pandemic
  es: pandemia
  et: pandeemia
  fi: pandemia
  fr: pandémie
  ga: paindéim
  hr: pandemija
  hu: világjárvány, pandémia, pandémiák
  it: pandemia
  lt: pandemija
  lv: pandēmija
  mt: pandemija
  nl: pandemie
  pl: pandemia
  pt: pandemia
  ro: pandemie
  sk: pandémia
  sl: pandemija
  sv: pandemi
  see: epidemic, COVID-19
  broader: epidemic

COVID-19:
  bg: COVID-19, коронавирус, ковид, корона, COVID
  cs: COVID-19, koronavirus, covid, korona, koronaviru
  da: COVID-19, coronavirus, corona, covid
  de: COVID-19, Corona, Coronavirus, SARS-CoV-2, Covid, Coronazahlen, Coronafälle
  el: COVID-19, κορονοϊός, κορωνοϊός, covid
  en: COVID-19, coronavirus, SARS-CoV-2, covid, corona
  es: COVID-19, coronavirus, covid
  et: COVID-19, koroonaviirus, covid, koroona
  fi: COVID-19, koronavirus, korona, covid, koronaviruksen
  fr: COVID-19, coronavirus, covid
  ga: COVID-19, coróinvíreas, covid, coróinvíris
  hr: COVID-19, koronavirus, covid, korona
  hu: COVID-19, koronavírus, covid, korona, koronák
  it: COVID-19, coronavirus, covid
  lt: COVID-19, koronavirusas, covid, korona, kovidas
  lv: COVID-19, koronavīruss, covid, kovids, korona
  mt: COVID-19, coronavirus, covid
  nl: COVID-19, coronavirus, corona, covid, coronacijfers
  pl: COVID-19, koronawirus, covid
  pt: COVID-19, coronavírus, covid
  ro: COVID-19, coronavirus, covid
  sk: COVID-19, koronavírus, covid, korona
  sl: COVID-19, koronavirus, covid, korona
  sv: COVID-19, coronavirus, covid, corona
  see: epidemic, vaccination, infectious disease, rapid test, confirmed cases, lockdown
  broader: infectious disease
  see de: Coronatote
  see fi: koronarokotus
  see hu: koronatesztek

influenza:
  bg: грип, инфлуенца
  cs: chřipka, chřipkový, chřipek
  da: influenza
  de: Grippe, Influenza, Grippewelle, Grippefälle
  el: γρίπη
  en: influenza, flu
  es: gripe, gripe estacional
  et: gripp
  fi: influenssa
  fr: grippe, grippe saisonnière
  ga: fliú, flithe
  hr: gripa
  hu: influenza
  it: influenza, influenza stagionale
  lt: gripas
  lv: gripa
  mt: influwenza, flu
  nl: griep, influenza, griepgolf
  pl: grypa
  pt: gripe, gripe sazonal
  ro: gripă
  sk: chrípka, chrípkový, chrípok
  sl: gripa, influenca
  sv: influensa, säsongsinfluensa
  see: infectious disease, vaccination, flu vaccination, common cold
  broader: infectious disease

cancer:
  bg: онкологично заболяване, рак, тумор, онкологичен, раково заболяване
  cs: rakovina, nádorové onemocnění, nádor, onkologický, zhoubný nádor
  da: kræft, tumor, kræftsygdom, svulst
  de: Krebs, Krebserkrankung, Tumor, Krebskranke
  el: καρκίνος, όγκος, νεοπλασία
  en: cancer, tumour, tumor
  es: cáncer, tumor, casos de cáncer
  et: vähkkasvaja, vähk, vähihaige, kasvajad
  fi: syöpä, syöpätauti, syövät, syöpätaudin
  fr: cancer, tumeur, cancers
  ga: ailse, siad
  hr: zloćudna bolest, rak, tumor, onkološki
  hu: rákbetegség, daganat, rák, rákos, tumor
  it: cancro, tumore
  lt: piktybinis navikas, vėžys, navikas, onkologinė liga
  lv: vēzis, ļaundabīgs audzējs, audzējs, onkoloģiska slimība
  mt: kanċer, tumur, kanser
  nl: kanker, tumor, gezwel
  pl: nowotwór, rak, ?guz, onkologiczny, zachorowania na raka
  pt: cancro, tumor, câncer
  ro: cancer, tumoră
  sk: nádorové ochorenie, rakovina, nádor, onkologický
  sl: rak, rakava bolezen, tumor, onkološki
  sv: cancer, tumör, cancersjukdom, tumörer
  see: disease, oncology, breast cancer, leukaemia, screening, cancer registry
  see de: Krebstote
  see fi: syövän hoito
  broader: disease

oncology:
  bg: онкология
  cs: onkologie, onkolog
  da: onkologi
  de: Onkologie
  el: ογκολογία, ογκολόγος
  en: oncology, oncologist
  es: oncología, oncólogo
  et: onkoloogia
  fi: onkologia
  fr: oncologie, cancérologie
  ga: oinceolaíocht, oinceolaíochta
  hr: onkologija, onkolog
  hu: onkológia
  it: oncologia
  lt: onkologija, onkologas
  lv: onkoloģija, onkologs
  mt: onkoloġija
  nl: oncologie
  pl: onkologia
  pt: oncologia
  ro: oncologie
  sk: onkológia, onkológií
  sl: onkologija, onkolog
  sv: onkologi
  see: cancer, breast cancer, leukaemia

diabetes:
  bg: диабет, диабетик, диабетици
  cs: cukrovka, diabetes, diabetik, cukrovek, diabetu
  da: diabetes, sukkersyge, diabetiker
  de: Diabetes, Zuckerkrankheit, Zuckerkranke
  el: διαβήτης, σακχαρώδης διαβήτης
  en: diabetes
  es: diabetes, diabéticos
  et: diabeet, suhkurtõbi, diabeetik, diabeedi
  fi: diabetes, sokeritauti, sokeritaudin
  fr: diabète
  ga: diaibéiteas, diaibéitigh, diaibéitis
  hr: dijabetes, šećerna bolest, dijabetičar, šećerna
  hu: cukorbetegség, diabétesz, cukorbeteg
  it: diabete, diabetico
  lt: diabetas, cukrinis diabetas, diabetikas, cukraligė
  lv: diabēts, cukura diabēts, diabētiķis, cukurslimība
  mt: dijabete, dijabetiku
  nl: diabetes, suikerziekte, diabeet
  pl: cukrzyca, cukrzyk
  pt: diabetes
  ro: diabet, diabet zaharat
  sk: cukrovka, diabetes, diabetik, cukroviek, diabetici
  sl: sladkorna bolezen, diabetes, sladkorna, diabetik, sladkorni bolnik
  sv: diabetes, diabetiker, sockersjuka
  see: disease, obesity, insulin, blood sugar
  broader: chronic disease
  see cs: diabetologie
  see et: veresuhkru
  see pl: diabetolog, diabetolodzy
  see ro: glicemie
  see sk: diabetológ

cardiovascular disease:
  bg: сърдечно-съдови заболявания
  cs: kardiovaskulární onemocnění, nemoci srdce
  da: hjertesygdom, hjerte-kar-sygdom
  de: Herz-Kreislauf-Erkrankung, Herzkrankheit
  el: καρδιαγγειακή νόσος
  en: cardiovascular disease, heart disease
  es: enfermedad cardiovascular, enfermedades del corazón
  et: südame-veresoonkonna haigus, südamehaigus
  fi: sydän- ja verisuonitauti, sydänsairaus, sydäntauti
  fr: maladie cardiovasculaire
  ga: galar cardashoithíoch, galar croí
  hr: kardiovaskularna bolest, bolest srca
  hu: szív- és érrendszeri betegség, szívbetegség
  it: malattia cardiovascolare, malattie cardiache
  lt: širdies ir kraujagyslių liga
  lv: sirds un asinsvadu slimība
  mt: mard kardjovaskulari, mard tal-qalb
  nl: hart- en vaatziekte, hartziekte
  pl: choroba układu krążenia, choroba serca
  pt: doença cardiovascular, doenças do coração
  ro: boală cardiovasculară, boli de inimă, boli cardiovasculare
  sk: kardiovaskulárne ochorenie, choroba srdca
  sl: bolezen srca in ožilja, srčno-žilna bolezen
  sv: hjärt-kärlsjukdom, hjärtsjukdom
  see: disease, cardiology, heart attack, heart, stroke, heart failure
  see bg: сърдечен, сърдечни
  see da: blodprop
  broader: disease

cardiology:
  bg: кардиология
  cs: kardiologie, kardiolog
  da: kardiologi
  de: Kardiologie
  el: καρδιολογία, καρδιολόγος
  en: cardiology, cardiologist
  es: cardiología, cardiólogo
  et: kardioloogia, kardioloog
  fi: kardiologia
  fr: cardiologie, cardiologue
  ga: cairdeolaíocht, cairdeolaíochta
  hr: kardiologija, kardiolog
  hu: kardiológia
  it: cardiologia
  lt: kardiologija, kardiologas
  lv: kardioloģija, kardiologs
  mt: kardjologu, kardjoloġija
  nl: cardiologie, cardioloog
  pl: kardiologia, kardiolodzy
  pt: cardiologia
  ro: cardiologie
  sk: kardiológia, kardiológií
  sl: kardiologija, kardiolog
  sv: kardiologi
  see: cardiovascular disease, heart attack, heart, heart failure

heart attack:
  bg: инфаркт, инфаркт на миокарда
  cs: srdeční infarkt, infarkt
  da: hjerteanfald
  de: Herzinfarkt, Myokardinfarkt
  el: έμφραγμα
  en: heart attack, myocardial infarction
  es: infarto, ataque al corazón, infarto de miocardio
  et: infarkt, südameinfarkt
  fi: sydänkohtaus, sydäninfarkti
  fr: infarctus, crise cardiaque
  ga: taom croí
  hr: infarkt, srčani udar
  hu: infarktus, szívinfarktus, szívroham
  it: infarto, infarto miocardico
  lt: infarktas
  lv: infarkts, sirdslēkme
  mt: attakk tal-qalb
  nl: hartinfarct, hartaanval
  pl: zawał, zawał serca
  pt: enfarte, ataque cardíaco, infarto
  ro: infarct, infarct miocardic
  sk: infarkt
  sl: infarkt, srčni infarkt
  sv: hjärtinfarkt, hjärtattack
  see: cardiovascular disease, cardiology, heart, heart failure
  broader: cardiovascular disease

heart:
  bg: сърце
  cs: srdce
  da: hjerte
  de: ?Herz
  el: καρδιά
  en: ?heart
  es: ?corazón
  et: süda
  fi: sydän
  fr: ?cœur
  ga: croí
  hr: srce
  hu: szív
  it: ?cuore
  lt: širdis
  lv: sirds
  mt: qalb
  nl: ?hart
  pl: serce
  pt: ?coração
  ro: ?inimă
  sk: srdce
  sl: srce
  sv: hjärta
  see: cardiovascular disease, cardiology, heart attack, heart failure

stroke:
  bg: мозъчен инсулт, инсулт, удар мозъчен
  cs: mozková mrtvice, cévní mozková příhoda, mrtvice
  da: apopleksi, blodprop i hjernen, slagtilfælde
  de: Schlaganfall
  el: εγκεφαλικό επεισόδιο, εγκεφαλικό
  en: ?stroke, cerebrovascular accident, brain stroke
  es: ictus, accidente cerebrovascular, derrame cerebral, infarto cerebral, apoplejía
  et: insult, ajuinfarkt
  fi: aivoinfarkti, aivohalvaus, aivoverenkiertohäiriö, aivohalvauksen
  fr: accident vasculaire cérébral, AVC, attaque cérébrale
  ga: stróc
  hr: moždani udar
  hu: agyvérzés, stroke, szélütés, sztrók
  it: ictus, ictus cerebrale, apoplessia
  lt: insultas
  lv: insults, trieka
  mt: puplesija
  nl: beroerte, herseninfarct, CVA
  pl: udar mózgu, udar, ?wylew
  pt: acidente vascular cerebral, AVC, derrame
  ro: accident vascular cerebral, AVC, accident cerebral, atac cerebral
  sk: cievna mozgová príhoda, mozgová mŕtvica, mŕtvica, porážka mozgu
  sl: možganska kap, kap
  sv: stroke, slaganfall
  see: cardiovascular disease, disease, neurology
  broader: cardiovascular disease
  see da: hjerneblødning
  see hr: moždani
  see nl: hersenbloeding
  see pt: trombose
  see sv: hjärnblödning

mental health:
  bg: психично здраве, психическо здраве
  cs: duševní zdraví, psychické zdraví
  da: mental sundhed, mentalt helbred
  de: psychische Gesundheit, seelische Gesundheit, Psyche
  el: ψυχική υγεία
  en: mental health, mental wellbeing
  es: salud mental, bienestar emocional, bienestar psicológico
  et: vaimne tervis
  fi: mielenterveys, psyykkinen, mielenterveyden, psyykkisen
  fr: santé mentale
  ga: meabhairshláinte, sláinte mheabhrach, sláinte intinne
  hr: mentalno zdravlje, duševno zdravlje
  hu: mentális egészség, lelki egészség, pszichés
  it: salute mentale, benessere psicologico
  lt: psichikos sveikata, psichologinė sveikata
  lv: garīgā veselība, psihiskā veselība
  mt: saħħa mentali, mental health
  nl: geestelijke gezondheid, mentale gezondheid, psychisch
  pl: zdrowie psychiczne, samopoczucie psychiczne, kondycja psychiczna
  pt: saúde mental
  ro: sănătate mintală, sănătate mentală
  sk: duševné zdravie, psychické zdravie
  sl: duševno zdravje
  sv: psykisk hälsa
  see: health, psychotherapy, psychiatry, mental illness, psychiatrist
  broader: health
  see el: ψυχολογική υποστήριξη
  see et: vaimse tervise abi
  see fi: mielenterveyspalvelut
  see lv: psihologa palīdzība
  see nl: GGZ
  see sv: må dåligt, BUP
  see it: stato psicologico

psychiatry:
  bg: психиатрия, психиатър
  cs: psychiatrie, psychiatr
  da: psykiatri, psykiater
  de: Psychiatrie
  el: ψυχιατρική, ψυχίατρος
  en: psychiatry, psychiatrist, psychiatric
  es: psiquiatría, psiquiatra
  et: psühhiaatria, psühhiaater
  fi: psykiatria
  fr: psychiatrie, ?psy
  ga: síciatracht, síciatraí
  hr: psihijatrija, psihijatar
  hu: pszichiátria, pszichiáter, pszichiátriák
  it: psichiatria
  lt: psichiatrija, psichiatras
  lv: psihiatrija, psihiatrs
  mt: psikjatrija, psikjatra
  nl: psychiatrie, psychiater
  pl: psychiatria
  pt: psiquiatria
  ro: psihiatrie, psihiatru
  sk: psychiatria, psychiater, psychiatrií
  sl: psihiatrija, psihiater
  sv: psykiatri, psykiater
  see: mental health, mental illness, psychiatrist
  broader: mental health

mental illness:
  bg: психично заболяване
  cs: duševní nemoc
  da: psykisk sygdom, psykisk syg
  de: psychische Erkrankung, psychisch krank
  el: ψυχική νόσος
  en: mental illness
  es: enfermedad mental, trastorno mental, enfermos mentales
  et: psüühikahäire
  fi: mielenterveysongelmat
  fr: troubles psychiques, maladie mentale
  ga: meabhairghalar
  hr: psihička bolest
  hu: lelki problémák
  it: disturbi mentali, malattia mentale
  lt: psichikos sutrikimas
  lv: psihiska slimība
  mt: mard mentali
  nl: psychische klachten
  pl: zaburzenia psychiczne, choroba psychiczna, chorzy psychicznie
  pt: doença mental, perturbação mental, doenças mentais
  ro: boli mintale, boli psihice, tulburări psihice
  sk: duševná choroba
  sl: duševna bolezen, duševne motnje
  sv: psykisk ohälsa, psykiska problem
  see: mental health, psychiatry, psychiatrist
  broader: disease

psychotherapy:
  bg: психотерапия, психотерапевт
  cs: psychoterapie, psychoterapeut, terapeut
  da: psykoterapi, terapeut
  de: Psychotherapie, Psychotherapeut, Therapieplatz
  el: ψυχοθεραπεία, ψυχοθεραπευτής
  en: psychotherapy, therapist, psychotherapist
  es: psicoterapia, psicoterapeuta, terapeuta
  et: psühhoteraapia, terapeut
  fi: psykoterapia, terapeutti
  fr: psychothérapie, psychothérapeute
  ga: síciteiripe, teiripeoir, teiripeora
  hr: psihoterapija, psihoterapeut, terapeut
  hu: pszichoterápia, terapeuta, pszichoterápiák
  it: psicoterapia
  lt: psichoterapija, psichoterapeutas
  lv: psihoterapija, psihoterapeits
  mt: psikoterapija, psikoterapista
  nl: psychotherapie, therapeut
  pl: psychoterapia, psychoterapeuta, terapeuta, psychoterapeuci
  pt: psicoterapia, psicoterapeuta
  ro: psihoterapie
  sk: psychoterapia, psychoterapeut, terapeut, psychoterapií
  sl: psihoterapija, psihoterapevt, terapevt
  sv: psykoterapi, terapeut, samtalsterapi
  see: mental health, therapy, psychology, psychologist, depression
  broader: therapy
  see cs: psychologická pomoc
  see da: psykologhjælp
  see et: psühholoogiline abi
  see fr: psychanalyse
  see hr: psihološka pomoć
  see it: bonus psicologo
  see pl: pomoc psychologiczna
  see sv: KBT

psychology:
  bg: психолог, психолози
  cs: psycholog, psychologie
  da: psykolog, psykologi
  de: Psychologe, Psychologin, Psychologie
  el: ψυχολόγος
  en: psychologist, psychology
  es: psicólogo, psicología
  et: psühholoog
  fi: psykologi
  fr: psychologue
  ga: síceolaí, síceolaithe
  hr: psiholog, psihologija, psiholozi
  hu: pszichológus, pszichológia, pszichológiai
  it: psicologo
  lt: psichologas
  lv: psihologs
  mt: psikologu, psychologist
  nl: psycholoog, psychologie
  pl: psycholog, psycholodzy
  pt: psicólogo
  ro: psiholog
  sk: psychológ
  sl: psiholog, psihologija, psihologinja
  sv: psykolog, psykologi
  see: psychotherapy, psychologist

dementia:
  bg: деменция
  cs: demence
  da: demens
  de: Demenz, Demenzkranke
  el: άνοια
  en: dementia
  es: demencia
  et: dementsus
  fi: muistisairaus, dementia, muistisairauden
  fr: démence
  ga: néaltrú, néaltraithe
  hr: demencija
  hu: demencia, demens, demenciák
  it: demenza
  lt: demencija
  lv: demence
  mt: dimenzja
  nl: dementie
  pl: demencja, otępienie
  pt: demência
  ro: demență
  sk: demencia
  sl: demenca, demenca pri starejših
  sv: demens, dement, demenssjukdom
  see: disease, nursing care, Alzheimer's disease, neurology
  broader: disease
  see en: memory loss
  see es: pérdida de memoria
  see fr: perte de mémoire
  see it: perdita di memoria
  see pt: perda de memória
  see ro: pierderi de memorie

Alzheimer's disease:
  bg: алцхаймер
  cs: Alzheimerova choroba, Alzheimer
  da: Alzheimer
  de: Alzheimer
  el: Αλτσχάιμερ, Αλτσχάιμερ άνοια, Alzheimer
  en: Alzheimer, Alzheimer's disease
  es: Alzheimer, enfermedad de Alzheimer
  et: Alzheimeri tõbi
  fi: Alzheimerin tauti
  fr: maladie d'Alzheimer, Alzheimer
  ga: galar Alzheimer
  hr: Alzheimerova bolest, Alzheimer
  hu: Alzheimer-kór, Alzheimer
  it: Alzheimer, malattia di Alzheimer
  lt: Alzheimerio liga
  lv: Alcheimera slimība
  mt: Alzheimer
  nl: Alzheimer
  pl: choroba Alzheimera, Alzheimer
  pt: Alzheimer, doença de Alzheimer
  ro: Alzheimer, boala Alzheimer
  sk: Alzheimerova choroba, Alzheimer
  sl: Alzheimerjeva bolezen, Alzheimer
  sv: Alzheimers sjukdom, Alzheimer
  see: dementia
  broader: dementia

emergency medical service:
  bg: спешна помощ, спешна медицинска помощ, линейка, бърза помощ
  cs: záchranná služba, záchranka, sanitka, záchranných služeb, záchranek, sanitek
  da: ambulance, ambulancetjeneste, akutberedskab
  de: Rettungsdienst, Rettungswagen, Krankenwagen, ?Rettung, ?Ambulanz, Rettungseinsätze
  el: ασθενοφόρο, ΕΚΑΒ, επείγουσα ιατρική βοήθεια, 166
  en: emergency medical service, ambulance, EMS
  es: ambulancia, emergencias médicas, servicio de urgencias médicas, SAMUR, ?061, SAMU
  et: kiirabi, kiirabiauto
  fi: ensihoito, ambulanssi, sairasauto, ensihoidon
  fr: ambulance, SAMU, secours médical d'urgence, SMUR
  ga: otharcharr, seirbhís otharchairr, otharcharranna
  hr: hitna pomoć, hitna medicinska pomoć, ambulantna kola, vozilo hitne
  hu: mentőszolgálat, mentő, mentőautó, mentőszolgálatok
  it: ambulanza, emergenza sanitaria, ?118, 112 ambulanza, soccorso sanitario, interventi 118, emergenza 118
  lt: greitoji pagalba, greitoji medicinos pagalba
  lv: neatliekamā medicīniskā palīdzība, ātrā palīdzība, NMPD, neatliekamā palīdzība
  mt: ambulanza, servizz mediku ta' emerġenza
  nl: ambulance, ambulancedienst, ziekenwagen, ambulances
  pl: pogotowie ratunkowe, karetka, ratownictwo medyczne, ambulans, ?pogotowie, karetek, wyjazdy karetek
  pt: ambulância, emergência médica, INEM, VMER, SAMU
  ro: ambulanță, serviciu de ambulanță, SMURD, ?salvare
  sk: záchranná služba, sanitka, záchranka, rýchla zdravotná pomoc, záchranných služieb, sanitiek
  sl: nujna medicinska pomoč, reševalno vozilo, reševalna služba, rešilec, urgentni prevoz, rešilca
  sv: ambulans, ambulanssjukvård, ambulanser
  see: emergency services, emergency department, paramedic, emergency number, patient transport, rescue operation
  broader: emergency services
  see da: akutlæge, redder
  see de: Notarzt
  see hr: spasilac
  see hu: mentőorvos
  see nl: spoedarts
  see ro: ambulanța privată
  see sv: ambulanspersonal

emergency services:
  bg: служби за спешно реагиране, спасителни служби
  cs: integrovaný záchranný systém, IZS
  da: redningstjeneste
  de: Notdienste, Rettungskräfte, Blaulichtorganisationen, Einsatzkräfte
  el: υπηρεσίες έκτακτης ανάγκης
  en: emergency services, rescue services, rescue
  es: servicios de emergencia, emergencias
  et: hädaabi, päästeteenistus
  fi: pelastuspalvelu, hätäpalvelut
  fr: services d'urgence, secours
  ga: seirbhísí éigeandála
  hr: hitne službe, žurne službe
  hu: készenléti szolgálatok
  it: servizi di emergenza, soccorso
  lt: pagalbos tarnybos, skubios pagalbos tarnybos
  lv: avārijas dienesti, glābšanas dienesti
  mt: servizzi ta' emerġenza
  nl: hulpdiensten, hulpverleners
  pl: służby ratunkowe, ratunek, ratunku
  pt: serviços de emergência, socorro
  ro: servicii de urgență
  sk: záchranné zložky
  sl: službe za nujne primere
  sv: blåljus, utryckning, blåljusmyndigheter
  see: fire brigade, emergency medical service, dispatch centre, emergency number, civil protection, emergency call
  see cs: 155, 158, 150
  see fi: pelastaja
  see hr: 194, 192, 193
  see sk: 155, 158, 150
  see sl: 113
  see sv: SOS Alarm

emergency number:
  bg: телефон 112, 112
  cs: tísňová linka, 112
  da: 112, nødopkald, alarm 112, ringe 112
  de: Notruf, 112 Notruf, Notfallnummer
  el: αριθμός έκτακτης ανάγκης, τηλέφωνα έκτακτης ανάγκης
  en: emergency call, 112, emergency number, 999
  es: 112, llamada de emergencia, emergencias 112, teléfono de emergencias
  et: 112 hädaabinumber, 112
  fi: hätänumero, 112, hätäpuhelu
  fr: numéro d'urgence, numéros d'urgence, 112, appel d'urgence
  ga: 112, 999
  hr: 112, broj za hitne
  hu: segélyhívó, segélyhívás, 112, segélyhívó szám, vészhívó
  it: numero di emergenza, 112, chiamata di emergenza
  lt: 112
  lv: 112
  mt: 112 emerġenza, 112
  nl: noodnummer, 112, alarmnummer, 112 bellen
  pl: numer alarmowy, 112, 999
  pt: número de emergência, 112, emergência 112, chamada de emergência
  ro: număr de urgență, 112, apel de urgență, numărul 112, telefon de urgență
  sk: tiesňová linka, 112, tiesňové volanie
  sl: klic v sili, 112
  sv: nödnummer, 112, ringa 112
  see: emergency services, emergency medical service, paramedic, dispatch centre, emergency call

emergency department:
  bg: спешно отделение, спешен кабинет, спешен център
  cs: urgentní příjem, pohotovost
  da: akutmodtagelse, skadestue, akutklinik
  de: Notaufnahme, Notfallambulanz, Notfallaufnahme
  el: τμήμα επειγόντων περιστατικών, επείγοντα, ΤΕΠ, εφημερία
  en: emergency department, emergency room, accident and emergency, A&E, casualty department, hospital emergency
  es: urgencias, servicio de urgencias, urgencias del hospital, urgencia médica, urgencias hospitalarias
  et: erakorralise meditsiini osakond, EMO, traumapunkt
  fi: päivystys, päivystyspoliklinikka, ensiapupoli, päivystyksen, yöpäivystys, yöpäivystyksen
  fr: service des urgences, urgences, service d'urgence, urgences hôpital
  ga: roinn éigeandála, A&E
  hr: hitni prijem, objedinjeni hitni bolnički prijam, OHBP, hitna ambulanta
  hu: sürgősségi osztály, sürgősségi ellátás, sürgősségi, SBO
  it: pronto soccorso, attesa pronto soccorso, PS ospedale, accessi al pronto soccorso
  lt: skubios pagalbos skyrius, priėmimo skyrius, priimamasis
  lv: uzņemšanas nodaļa, neatliekamās palīdzības nodaļa, traumpunkts, uzņemšana slimnīcā
  mt: dipartiment tal-emerġenza, A&E
  nl: spoedeisende hulp, SEH, spoedgevallendienst, spoed ziekenhuis, eerstehulppost
  pl: szpitalny oddział ratunkowy, SOR, izba przyjęć, ostry dyżur, oddział ratunkowy
  pt: serviço de urgência, urgências, hospital de urgência, urgência hospitalar, pronto-socorro
  ro: unitate de primiri urgențe, UPU, urgențe, camera de gardă, urgență spital, UPU-SMURD, spital de urgență
  sk: urgentný príjem, pohotovosť
  sl: urgenca, urgentni center
  sv: akutmottagning, akuten, akutsjukhus, akutvård
  see: hospital, emergency medical service, out-of-hours doctor
  broader: hospital
  see hu: ügyelet, ügyeleti
  see mt: emerġenza Mater Dei
  see it: accessi PS

intensive care:
  bg: интензивно отделение, интензивно лечение
  cs: intenzivní péče, JIP, ARO, jednotka intenzivní péče
  da: intensivafdeling, intensiv behandling, intensiv, intensivsenge
  de: Intensivstation, Intensivmedizin, Intensivbetten
  el: μονάδα εντατικής θεραπείας, ΜΕΘ, εντατική
  en: intensive care, ICU, critical care
  es: cuidados intensivos, UCI, UVI, camas UCI
  et: intensiivravi
  fi: tehohoito, teho-osasto, tehohoidon
  fr: soins intensifs, réanimation, ?réa, lits de réanimation
  ga: dianchúram
  hr: intenzivna njega, intenzivno liječenje
  hu: intenzív osztály, intenzív terápia
  it: terapia intensiva, rianimazione
  lt: intensyvioji terapija, reanimacija
  lv: intensīvā terapija, reanimācija
  mt: kura intensiva, ITU
  nl: intensive care, IC-bedden, ?ic, intensive-careafdeling
  pl: intensywna terapia, OIT, oddział intensywnej terapii, OIOM
  pt: cuidados intensivos, UCI, UTI
  ro: terapie intensivă, ATI, secție ATI, reanimare, paturi ATI
  sk: intenzívna starostlivosť, JIS
  sl: intenzivna nega, intenzivna terapija
  sv: intensivvård, IVA, intensivvårdsplats
  see: hospital, hospital bed, anaesthesia, ventilator

hospital bed:
  bg: болнично легло, болнични легла
  cs: nemocniční lůžko, lůžková kapacita, nemocničních lůžek
  da: sengeplads, hospitalsseng, sengepladser, senge på hospital
  de: Krankenhausbett, Bettenkapazität, freie Betten, Klinikbetten, Betten im Krankenhaus, Krankenhausbetten, Krankenhäuser Betten
  el: νοσοκομειακή κλίνη, κλίνες, κρεβάτια νοσοκομείου
  en: hospital bed, bed capacity, hospital bed capacity
  es: cama hospitalaria, camas hospitalarias, camas de hospital
  et: haiglavoodi, ravivoodi
  fi: sairaalapaikka, vuodepaikka, sairaalasänky, sairaalasängyn
  fr: lit d'hôpital, capacité en lits, lits hospitaliers
  ga: leaba ospidéil
  hr: bolnički krevet, bolnička postelja
  hu: kórházi ágy, ágyszám, ágyak, ágyszámok
  it: posto letto ospedaliero, ?posti letto, posti letto per disciplina, posti letto per struttura ospedaliera, ospedali posti letto, posti letto ospedalieri
  lt: ligoninės lova, lovų skaičius
  lv: slimnīcas gulta, gultu skaits
  mt: sodda tal-isptar
  nl: ziekenhuisbed, beddencapaciteit, ?bedden
  pl: łóżko szpitalne, liczba łóżek, łóżek szpitalnych
  pt: cama hospitalar, camas hospitalares
  ro: pat de spital, paturi de spital
  sk: nemocničné lôžko, lôžková kapacita
  sl: bolnišnična postelja
  sv: vårdplats, vårdplatser, sjukhussäng, sängplatser
  see: hospital, intensive care, bed occupancy, hospital stays
  broader: hospital

surgery:
  bg: хирургия, хирургическа операция, операция
  cs: chirurgie, chirurgický výkon, operace, chirurg, operovat
  da: kirurgi, operation, operere, kirurg
  de: Chirurgie, chirurgischer Eingriff, ?Operation, operieren, Chirurg, ?OP
  el: χειρουργική, χειρουργείο, χειρουργός, εγχείρηση, επέμβαση
  en: surgery, surgical procedure, surgeon, ?operation
  es: cirugía, intervención quirúrgica, cirujano, operación quirúrgica, quirúrgica, quirúrgico
  et: kirurgia, kirurg, operatsioon, lõikus
  fi: kirurgia, leikkaus, leikkaukset, leikata, operaatio
  fr: chirurgie, intervention chirurgicale, chirurgien, opération chirurgicale, se faire opérer
  ga: máinliacht, obráid, máinlia, obráidí, máinliachta
  hr: kirurgija, kirurški zahvat, operacija, kirurg, operirati
  hu: sebészet, műtét, műtétek, operáció, műteni, sebészeti
  it: chirurgia, intervento chirurgico, operazione chirurgica
  lt: chirurgija, chirurgas, operacija
  lv: ķirurģija, ķirurgs, operācija
  mt: kirurġija, operazzjoni, kirurgu
  nl: chirurgie, heelkunde, ?operatie, opereren, chirurg, ?ingreep
  pl: chirurgia, zabieg chirurgiczny, ?operacja, ?zabieg
  pt: cirurgia, cirurgião, operação cirúrgica, cirurgiões
  ro: chirurgie, intervenție chirurgicală, operații, operație
  sk: chirurgia, chirurgický zákrok, operácia, operovať, chirurgií, operácií
  sl: kirurgija, kirurški poseg, operacija, kirurg
  sv: kirurgi, operation, operera, kirurg
  see: hospital, anaesthesia, operating theatre, injury, orthopaedics
  see sv: operationskö

dentist:
  bg: зъболекар, стоматолог, дентална медицина, зъболекарски, стоматолози
  cs: zubní lékař, zubař, stomatologie
  da: tandlæge, tandpleje, tandklinik
  de: Zahnarzt, Zahnärztin, Zahnmedizin, Zahnarztpraxis, Zahnarztpraxen, Zahnklinik
  el: οδοντίατρος, οδοντιατρική
  en: dentist, dental care, dental clinic, dental practice
  es: dentista, odontología, dental, odontólogo, clínica dental
  et: hambaarst, hambaravi, hambaarstid, stomatoloog
  fi: hammaslääkäri, hammashoito, suun terveydenhuolto, hammashoitola, hammashoidon
  fr: dentiste, chirurgien-dentiste, soins dentaires, dentaire, cabinet dentaire
  ga: fiaclóir, cúram fiacla, fiaclóirí, fiaclóra
  hr: stomatolog, zubar, dentalna medicina, stomatologija, stomatolozi
  hu: fogorvos, fogászat, fogászati
  it: dentista, odontoiatria, studio dentistico
  lt: odontologas, dantų gydytojas, stomatologas, odontologija, dantistas
  lv: zobārsts, zobārstniecība, stomatologs
  mt: dentist
  nl: tandarts, tandheelkunde, tandartsen, tandartspraktijk
  pl: dentysta, stomatolog, stomatologia, dentyści, stomatolodzy, gabinet stomatologiczny, gabinet dentystyczny
  pt: dentista, medicina dentária
  ro: dentist, stomatolog, stomatologie, cabinet stomatologic, medic dentist
  sk: zubný lekár, zubár, stomatológia, stomatológií
  sl: zobozdravnik, zobozdravstvo, zobar
  sv: tandläkare, tandvård, folktandvården
  see: doctor, oral health, teeth, orthodontist, health care, dentures
  broader: doctor
  see cs: rovnátka, dentální hygiena
  see da: tandbøjle, tandlægevagt
  see hu: fogászati ügyelet
  see it: apparecchio dentale
  see pt: cheque-dentista
  see ro: aparat dentar
  see sk: strojček na zuby, dentálna hygiena
  see sv: tandhygienist

teeth:
  bg: зъб
  cs: zuby
  da: tænder
  de: Zähne
  el: δόντια
  en: ?teeth, ?tooth
  es: ?dientes
  et: hammas, hambad
  fi: hampaat
  fr: ?dents
  ga: fiacla
  hr: zub
  hu: fogak
  it: ?denti
  lt: dantys
  lv: zobi
  mt: snien, sinna
  nl: tanden
  pl: zęby
  pt: ?dentes
  ro: ?dinți
  sk: zuby
  sl: zobje, zob
  sv: tänder
  see: dentist, oral health, orthodontist

medical device:
  bg: медицинско изделие, медицинска апаратура
  cs: zdravotnický prostředek, zdravotnická technika
  da: medicinsk udstyr, medicoteknik, medicinsk apparat, medico
  de: Medizinprodukt, Medizintechnik, Medizingerät
  el: ιατροτεχνολογικό προϊόν, ιατρικός εξοπλισμός, ιατρικά μηχανήματα, ιατροτεχνολογικά
  en: medical device, medical equipment, medtech
  es: producto sanitario, dispositivo médico, equipo médico, material médico, aparatos médicos
  et: meditsiiniseade, meditsiinitehnika, meditsiiniseadmed
  fi: lääkinnällinen laite, lääketieteellinen laite, lääkintälaite, lääkinnälliset laitteet
  fr: dispositif médical, équipement médical, matériel médical
  ga: feiste leighis, trealamh leighis
  hr: medicinski proizvod, medicinska oprema
  hu: orvostechnikai eszköz, orvosi műszer, orvosi eszköz, gyógyászati eszközök
  it: dispositivo medico, apparecchiatura medica, apparecchi medicali, elettromedicali
  lt: medicinos priemonė, medicininė įranga, medicinos prietaisai, medicinos įranga
  lv: medicīniska ierīce, medicīnas iekārta, medicīnas ierīces, medicīnas preces
  mt: apparat mediku, tagħmir mediku
  nl: medisch hulpmiddel, medische apparatuur, medisch apparaat
  pl: wyrób medyczny, sprzęt medyczny, aparatura medyczna
  pt: dispositivo médico, equipamento médico, material médico
  ro: dispozitiv medical, echipament medical, aparatură medicală
  sk: zdravotnícka pomôcka, zdravotnícka technika, zdravotníckych pomôcok
  sl: medicinski pripomoček, medicinska oprema
  sv: medicinteknisk produkt, medicinteknik, medicinsk utrustning
  see: hospital, health care, medical equipment, assistive device
  see en: medical supplies

health insurance:
  bg: здравно осигуряване, здравна каса, НЗОК, здравни осигуровки
  cs: zdravotní pojištění, zdravotní pojišťovna, pojišťovny zdravotní, zdravotko, zdravotních pojišťoven
  da: sygesikring, sundhedsforsikring, sygeforsikring
  de: Krankenversicherung, Krankenkasse, krankenversichert, Krankenversicherer
  el: ασφάλιση υγείας, ΕΟΠΥΥ, ασφάλεια υγείας
  en: health insurance, sickness insurance, medical insurance, sickness fund
  es: seguro de enfermedad, seguro médico, seguro de salud, ?mutua, mutualidad
  et: ravikindlustus, tervisekassa, haigekassa, ravikindlustatus, ravikindlustused
  fi: sairausvakuutus, Kela-korvaus, sairauskuluvakuutus, hoitovakuutus, sairausvakuutuksen, Kela-korvauksen
  fr: assurance maladie, mutuelle santé, mutuelle
  ga: árachas sláinte
  hr: zdravstveno osiguranje, HZZO
  hu: egészségbiztosítás, NEAK, tb
  it: assicurazione sanitaria, assicurazione malattia, polizza sanitaria, polizza salute
  lt: sveikatos draudimas, ligonių kasa, PSD, privalomasis sveikatos draudimas, VLK
  lv: veselības apdrošināšana, veselības polise
  mt: assigurazzjoni tas-saħħa, insurance tas-saħħa, health insurance
  nl: zorgverzekering, ziektekostenverzekering, mutualiteit, ziekenfonds, zorgpolis, zorgpremie, zorgverzekeraar
  pl: ubezpieczenie zdrowotne, NFZ, ubezpieczenie medyczne, składka zdrowotna, składek zdrowotnych
  pt: seguro de saúde, seguro de doença, plano de saúde
  ro: asigurare de sănătate, CNAS, asigurări de sănătate, Casa de Asigurări, asigurare medicală
  sk: zdravotné poistenie, zdravotná poisťovňa
  sl: zdravstveno zavarovanje, zdravstvena zavarovalnica, ZZZS, obvezno zdravstveno
  sv: sjukförsäkring, sjukvårdsförsäkring, försäkring för sjukvård
  see: health care, health card
  broader: insurance
  see bg: допълнително здравно осигуряване
  see cs: VZP
  see de: AOK
  see el: ιδιωτική ασφάλεια υγείας
  see fr: complémentaire santé, remboursement de soins
  see ga: VHI, cárta leighis
  see hr: dopunsko osiguranje, dopunsko zdravstveno
  see pt: ADSE
  see sk: VšZP, Dôvera poisťovňa
  see sl: dopolnilno zavarovanje

electronic health record:
  bg: електронно здравно досие, здравно досие, НЗИС, здравно досие онлайн, медицински картон
  cs: elektronická zdravotní dokumentace, zdravotnická dokumentace, zdravotní karta, chorobopis
  da: elektronisk patientjournal, patientjournal, EPJ, journal
  de: elektronische Patientenakte, ?ePA, Patientenakte, Krankenakte, ELGA, digitale Patientenakte
  el: ηλεκτρονικός φάκελος υγείας, ιατρικός φάκελος, φάκελος ασθενούς, ηλεκτρονικός φάκελος ασθενούς, MyHealth
  en: electronic health record, EHR, medical record, patient record, health record
  es: historia clínica electrónica, historia clínica, historial médico, historia médica, historial clínico, carpeta de salud
  et: digilugu, elektrooniline terviselugu, haiguslugu, tervise infosüsteem
  fi: potilastieto, sähköinen potilaskertomus, Omakanta, potilaskertomus, potilastiedot, potilaskertomuksen
  fr: dossier médical partagé, dossier patient, dossier médical, DMP, mon espace santé, ?DPI
  ga: taifead sláinte leictreonach, taifead leighis
  hr: elektronički zdravstveni zapis, e-karton, zdravstveni karton, karton
  hu: elektronikus egészségügyi dokumentáció, kórlap, EESZT, betegkarton, kórtörténet, kórtörténetek
  it: fascicolo sanitario elettronico, ?FSE, cartella clinica, cartella clinica elettronica, fascicolo sanitario
  lt: elektroninė sveikatos istorija, ligos istorija, medicinos istorija
  lv: elektroniskā veselības karte, slimības vēsture, veselības karte, veselības karšu
  mt: rekord elettroniku tas-saħħa, rekord mediku, myHealth
  nl: elektronisch patiëntendossier, EPD, medisch dossier, patiëntendossier, zorgdossier
  pl: elektroniczna dokumentacja medyczna, EDM, karta pacjenta, IKP, internetowe konto pacjenta, dokumentacja medyczna, historia choroby
  pt: registo de saúde eletrónico, processo clínico, registo clínico, historial clínico, prontuário
  ro: dosar electronic de sănătate, fișă medicală, dosar medical, istoric medical, dosarul electronic al pacientului
  sk: elektronická zdravotná dokumentácia, elektronická zdravotná knižka, zdravotná karta, chorobopis
  sl: elektronski zdravstveni zapis, zdravstveni karton, karton, zVEM
  sv: patientjournal, elektronisk hälsojournal, journal, 1177 journalen, patientjournaler
  see: health data, patient, telemedicine, eHealth, health data hosting certification, hospital information system
  broader: health data
  see cs: lékařská zpráva
  see da: sundhed.dk, sundhedsplatformen
  see et: terviseportaal, terviseportaali
  see hr: nalazi, portal zdravlja
  see hu: leletek
  see it: referti online
  see sk: lekárska správa
  see sl: izvidi

health data:
  bg: здравни данни, медицински данни
  cs: zdravotní data, zdravotnické údaje
  da: sundhedsdata
  de: Gesundheitsdaten, Patientendaten, medizinische Daten
  el: δεδομένα υγείας, ιατρικά δεδομένα
  en: health data, medical data, patient data
  es: datos de salud, datos sanitarios, datos clínicos
  et: terviseandmed
  fi: terveystiedot, terveysdata
  fr: données de santé, données médicales
  ga: sonraí sláinte
  hr: zdravstveni podaci, medicinski podaci
  hu: egészségügyi adat, egészségügyi adatok, betegadatok
  it: dati sanitari, dati clinici
  lt: sveikatos duomenys
  lv: veselības dati, medicīniskie dati
  mt: data dwar is-saħħa
  nl: gezondheidsgegevens, gezondheidsdata, medische gegevens
  pl: dane medyczne, dane dotyczące zdrowia
  pt: dados de saúde, dados clínicos
  ro: date de sănătate, date medicale
  sk: zdravotné údaje, zdravotnícke dáta
  sl: zdravstveni podatki
  sv: hälsodata, patientdata
  see: electronic health record, health, health data hosting certification, health data space

telemedicine:
  bg: телемедицина, лекар онлайн, онлайн преглед
  cs: telemedicína, lékař online, online lékař
  da: telemedicin, onlinelæge, videokonsultation
  de: Telemedizin, Videosprechstunde, Online-Arzt
  el: τηλεϊατρική, τηλεσυμβουλευτική ιατρική
  en: telemedicine, telehealth, online doctor, video consultation, telehealth service
  es: telemedicina, médico online, consulta online, teleconsulta, videoconsulta
  et: telemeditsiin, videovastuvõtt
  fi: telelääketiede, etävastaanotto, etälääkäri, digiklinikka, chat-lääkäri, telelääketieteen
  fr: télémédecine, téléconsultation, consultation en ligne, médecin en ligne
  ga: teileamhíochaine
  hr: telemedicina, doktor online, liječnik online, online pregled
  hu: telemedicina, online orvos, távkonzultáció, telemedicinák
  it: telemedicina, medico online, televisita, teleconsulto
  lt: telemedicina, nuotolinė konsultacija
  lv: telemedicīna, attālinātā konsultācija
  mt: telemediċina
  nl: telegeneeskunde, online dokter, beeldbellen arts
  pl: telemedycyna, teleporada, lekarz online, e-wizyta, wizyta online
  pt: telemedicina, teleconsulta, consulta online, médico online, videoconsulta, consulta por videochamada
  ro: telemedicină, medic online, consultație online, consultații online, doctor online
  sk: telemedicína, lekár online
  sl: telemedicina, zdravnik na daljavo, zdravnik online
  sv: telemedicin, digital vård, nätläkare, digital läkare, vårdapp, videobesök, digitala vårdbesök
  see: health care, electronic health record, eHealth, remote monitoring, wearable
  broader: eHealth

eHealth:
  bg: дигитално здраве, е-здраве
  cs: elektronické zdravotnictví, eHealth
  da: digital sundhed, e-sundhed
  de: E-Health, digitale Gesundheit, eHealth
  el: ηλεκτρονική υγεία, ehealth
  en: eHealth, digital health
  es: salud digital, eSalud
  et: e-tervis
  fi: eTerveys
  fr: e-santé, santé numérique, esanté
  ga: ríomhshláinte
  hr: e-zdravstvo
  hu: e-egészségügy, e-health
  it: sanità digitale
  lt: e. sveikata, esveikata
  lv: e-veselība, eveselība
  mt: saħħa elettronika
  nl: e-health, digitale zorg, ehealth
  pl: e-zdrowie
  pt: saúde digital
  ro: e-sănătate
  sk: elektronické zdravotníctvo, eHealth, ezdravie
  sl: e-zdravje, eZdravje
  sv: e-hälsa, ehälsa
  see: telemedicine, electronic health record

medical imaging:
  bg: образна диагностика, радиология
  cs: zobrazovací metody, radiologie
  da: billeddiagnostik, radiologi
  de: medizinische Bildgebung, Radiologie
  el: ιατρική απεικόνιση, ακτινολογία, ακτινολόγος
  en: medical imaging, radiology
  es: imagen médica, radiología
  et: piltdiagnostika, radioloogia
  fi: lääketieteellinen kuvantaminen, radiologia
  fr: imagerie médicale, radiologie
  ga: íomháú leighis, raideolaíocht, raideolaíochta
  hr: medicinsko oslikavanje, radiologija
  hu: képalkotó diagnosztika, radiológia
  it: diagnostica per immagini, radiologia
  lt: medicininiai vaizdai, radiologija
  lv: medicīniskā attēldiagnostika, radioloģija
  mt: immaġni medika, radjoloġija
  nl: medische beeldvorming, radiologie
  pl: diagnostyka obrazowa, radiologia
  pt: imagiologia, radiologia
  ro: imagistică medicală, radiologie
  sk: medicínske zobrazovanie, rádiológia
  sl: medicinsko slikanje, radiologija
  sv: bilddiagnostik, radiologi
  see: diagnosis, X-ray, MRI, ultrasound scan, hospital, CT scan
  see bg: скенер на тяло, ехограф
  see da: scanning
  see mt: scan

X-ray:
  bg: рентген, рентгенова снимка
  cs: rentgen
  da: røntgen
  de: Röntgen, Röntgenbild
  el: ακτινογραφία
  en: X-ray
  es: radiografía, rayos X
  et: röntgen, röntgenpilt
  fi: röntgen, röntgenkuva
  fr: radiographie, radio médicale
  ga: X-gha, X-ghathanna
  hr: rendgen
  hu: röntgen, röntgenfelvétel
  it: radiografia
  lt: rentgenas
  lv: rentgens
  mt: raġġi X, x-ray
  nl: röntgen, röntgenfoto
  pl: rentgen, RTG
  pt: radiografia
  ro: radiografie
  sk: röntgen
  sl: rentgen
  sv: röntgen
  see: medical imaging, MRI, CT scan, ultrasound scan
  broader: medical imaging

MRI:
  bg: ЯМР
  cs: magnetická rezonance
  da: MR-scanning
  de: MRT, Kernspintomographie, MRT Geräte
  el: μαγνητική τομογραφία
  en: MRI, magnetic resonance imaging, MRI scan
  es: resonancia magnética, ?resonancia, resonancias
  et: MRT
  fi: magneettikuvaus
  fr: IRM
  ga: MRI
  hr: magnetska rezonancija, MR
  hu: MRI
  it: risonanza magnetica, ?risonanza
  lt: magnetinis rezonansas, MRT
  lv: magnētiskā rezonanse
  mt: MRI
  nl: MRI-scan, MRI
  pl: rezonans magnetyczny
  pt: ressonância magnética, ressonância
  ro: RMN
  sk: magnetická rezonancia, MR
  sl: magnetna resonanca, MR
  sv: magnetkamera, MR
  see: medical imaging, X-ray, CT scan, ultrasound scan
  broader: medical imaging

ultrasound scan:
  bg: ехография
  cs: ultrazvuk, sono
  da: ultralyd
  de: Ultraschall, Ultraschalluntersuchung, Sonographie
  el: υπέρηχος
  en: ultrasound, ultrasound scan
  es: ecografía
  et: ultraheli
  fi: ultraääni
  fr: échographie
  ga: ultrafhuaim
  hr: ultrazvuk
  hu: ultrahang
  it: ecografia
  lt: echoskopija
  lv: USG, ultrasonogrāfija
  mt: ultrasound
  nl: echografie
  pl: USG
  pt: ecografia
  ro: ecografie
  sk: ultrazvuk
  sl: ultrazvok
  sv: ultraljud
  see: medical imaging, X-ray, MRI, CT scan
  broader: medical imaging

diagnosis:
  bg: диагноза, диагностика, диагностичен, диагностични
  cs: diagnóza, diagnostika, diagnostikovat, diagnostický
  da: diagnose
  de: Diagnose, Diagnostik, diagnostizieren
  el: διάγνωση, διαγνωστική
  en: diagnosis, diagnostics, diagnose
  es: ?diagnóstico, diagnóstico médico, diagnosticar
  et: diagnoos, diagnostika, diagnoosid, diagnoosima
  fi: diagnoosi, diagnostiikka
  fr: diagnostic médical, ?diagnostic, diagnostiquer
  ga: diagnóis, fáthmheas, fáthmhis
  hr: dijagnoza, dijagnostika, dijagnosticirati, dijagnostički
  hu: diagnózis, diagnosztika, diagnosztikai
  it: diagnosi, diagnostica, diagnosticare
  lt: diagnozė, diagnostika
  lv: diagnoze, diagnostika, diagnosticēt
  mt: dijanjożi, dijanjosi
  nl: diagnose, diagnostiek
  pl: diagnoza, diagnostyka, ?rozpoznanie, diagnozować
  pt: diagnóstico, diagnosticar
  ro: diagnostic medical, diagnostic, diagnosticare
  sk: diagnóza, diagnostika, diagnostikovať
  sl: diagnoza, diagnostika, diagnosticirati, diagnostični
  sv: diagnos, diagnostik
  see: disease, medical laboratory, ICD-10
  see da: diagnosekoder
  see en: diagnostic test
  see es: pruebas diagnósticas

ICD-10:
  bg: МКБ-10
  cs: MKN-10
  da: ICD-10
  de: ICD-10, Klassifikation der Krankheiten
  el: ICD-10
  en: ICD-10
  es: CIE-10
  et: RHK-10
  fi: tautiluokitus, tautiluokituksen
  fr: CIM-10
  ga: ICD-10
  hr: MKB-10
  hu: BNO
  it: ICD-10
  lt: TLK-10
  lv: SSK-10
  mt: ICD-10
  nl: ICD-10
  pl: ICD-10
  pt: CID-10
  ro: ICD-10
  sk: MKCH-10
  sl: MKB-10
  sv: ICD-10
  see: diagnosis, medical terminology
  broader: medical terminology

medical laboratory:
  bg: медицинска лаборатория
  cs: zdravotnická laboratoř
  da: klinisk laboratorium
  de: medizinisches Labor
  el: ιατρικό εργαστήριο, μικροβιολογικό εργαστήριο
  en: medical laboratory, laboratory test, medical tests, lab tests
  es: laboratorio clínico, análisis clínico
  et: meditsiinilabor, analüüsid
  fi: kliininen laboratorio, laboratoriotutkimus, labrakoe, laboratoriokokeet, laboratoriotutkimuksen
  fr: laboratoire d'analyses médicales, biologie médicale, laboratoire d'analyses, labo médical
  ga: saotharlann leighis
  hr: medicinski laboratorij
  hu: orvosi laboratórium, laborlelet, laborleletek
  it: laboratorio analisi, analisi cliniche
  lt: medicinos laboratorija, tyrimai laboratorijoje
  lv: medicīnas laboratorija
  mt: laboratorju mediku
  nl: medisch laboratorium
  pl: laboratorium medyczne
  pt: laboratório de análises clínicas, análises clínicas, ?análises
  ro: laborator medical, analize medicale, ?analize
  sk: zdravotnícke laboratórium
  sl: medicinski laboratorij
  sv: medicinskt laboratorium, laboratoriemedicin, provtagning
  see: diagnosis, hospital, blood test, blood collection point
  broader: laboratory
  see de: Laborbefund
  see el: μικροβιολόγος
  see et: Synlab
  see lv: E. Gulbja laboratorija

blood test:
  bg: кръвен тест, кръвни изследвания, изследване на кръв, кръвна картина
  cs: krevní test, rozbor krve, odběr krve
  da: blodprøve, tage blodprøve, blodprøvetagning
  de: Blutuntersuchung, Bluttest, Blutwerte, Blutabnahme
  el: εξέταση αίματος, αιματολογικές εξετάσεις
  en: blood test
  es: análisis de sangre, extracción de sangre
  et: vereanalüüs, vereproov, vereanalüüsi
  fi: verikoe, verikokeet
  fr: analyse de sang, prise de sang
  ga: tástáil fola, tástálacha fola
  hr: krvna pretraga, vađenje krvi, krvna slika
  hu: vérvizsgálat, vérvétel, vérkép, vérvizsgálatok
  it: esame del sangue, analisi del sangue, ?prelievi
  lt: kraujo tyrimas
  lv: asins analīzes
  mt: test tad-demm, blood test
  nl: bloedonderzoek, bloedtest, bloedprikken, bloedafname
  pl: badanie krwi, ?morfologia, analiza krwi
  pt: análises ao sangue, exames de sangue
  ro: analize de sânge, recoltare sânge
  sk: krvný test, odber krvi, rozbor krvi
  sl: krvna preiskava, odvzem krvi, pregled krvi
  sv: blodprov, ta blodprov
  see: medical laboratory
  broader: medical laboratory

blood donation:
  bg: кръводаряване, кръводарител, даряване на кръв, дарявам кръв
  cs: dárcovství krve, dárce krve, darovat krev, darování krve
  da: bloddonation, bloddonor, give blod
  de: Blutspende, Blut spenden
  el: αιμοδοσία, αιμοδότης
  en: blood donation, blood donor, donate blood, give blood
  es: donación de sangre, donante de sangre, donar sangre
  et: vereloovutus, veredoonor, veredoonorlus, verd andma
  fi: verenluovutus, luovuttaa verta, verenluovuttaja, verenluovutuksen
  fr: don du sang, donneur de sang
  ga: deonú fola, deontóir fola, fuil a thabhairt, deontóirí fola
  hr: darivanje krvi, darivatelj krvi, darivati krv, dobrovoljni davatelj, davanje krvi
  hu: véradás, véradó, vért adni, véradóállomás
  it: donazione di sangue, donatore di sangue, donare il sangue
  lt: kraujo donorystė, kraujo donoras, duoti kraujo, donorai
  lv: asins ziedošana, asins donors, nodot asinis, donors
  mt: donazzjoni tad-demm, donatur tad-demm, agħti d-demm
  nl: bloeddonatie, bloeddonor, bloed geven
  pl: krwiodawstwo, dawca krwi, oddać krew, honorowy dawca krwi, krwiodawcy
  pt: doação de sangue, dador de sangue, dar sangue, doar sangue
  ro: donare de sânge, donator de sânge, donez sânge
  sk: darovanie krvi, darca krvi, darovať krv
  sl: krvodajalstvo, krvodajalec, darovati kri, krvodajalska akcija, krvodajalca
  sv: blodgivning, blodgivare, ge blod, donera blod
  see: hospital, organ transplant, blood bank, blood group, blood, blood transfusion
  see de: Blutkonserve
  see fi: SPR
  see fr: EFS
  see nl: Sanquin

blood bank:
  bg: кръвен център
  cs: transfuzní stanice
  da: blodbank
  de: Blutbank
  el: τράπεζα αίματος
  en: blood bank
  es: banco de sangre
  et: verekeskus
  fi: veripalvelu
  fr: banque de sang
  ga: banc fola
  hr: banka krvi
  hu: vérellátó
  it: banca del sangue
  lt: kraujo centras
  lv: asins banka
  mt: bank tad-demm
  nl: bloedbank
  pl: bank krwi
  pt: banco de sangue
  ro: centru de transfuzii, centre de transfuzii
  sk: transfúzna stanica
  sl: transfuzijski center
  sv: blodbank, blodcentral
  see: blood donation, blood, blood group

organ transplant:
  bg: трансплантация
  cs: transplantace, transplantace orgánů
  da: transplantation
  de: Transplantation, Organtransplantation
  el: μεταμόσχευση
  en: organ transplant, transplantation
  es: trasplante
  et: elundisiirdamine, siirdamine, elundisiirdamise, siirdamise
  fi: elinsiirto, elinsiirron
  fr: greffe d'organe, transplantation, ?greffe
  ga: trasphlandú orgán
  hr: transplantacija, transplantacija organa
  hu: szervátültetés, transzplantáció
  it: trapianto
  lt: organų transplantacija
  lv: orgānu transplantācija
  mt: trapjant
  nl: orgaantransplantatie
  pl: przeszczep, transplantacja, transplantologia
  pt: transplante, transplantação
  ro: transplant, transplanturi
  sk: transplantácia, transplantácií
  sl: presaditev organov, transplantacija, presaditev, presaditve
  sv: organtransplantation, transplantation
  see: surgery, blood donation, organ donation, organ donor, kidney disease
  broader: surgery
  see da: donorregister, donorregistre
  see de: Organspendeausweis
  see es: ONT
  see fi: elinluovutuskortti
  see nl: donorregister
  see pl: dawca szpiku
  see sv: donationskort

organ donation:
  bg: донорство на органи, донор
  cs: dárcovství orgánů, dárce orgánů
  da: organdonation, organdonor, donor
  de: Organspende
  el: δωρεά οργάνων
  en: organ donation, organ donor, donate organs
  es: donación de órganos, donar órganos, donante de órganos
  et: elundidoonorlus
  fi: elinluovutus, elinluovuttaja, elinluovutuksen
  fr: don d'organes
  ga: deonú orgán
  hr: darivanje organa, donor organa
  hu: szervadományozás, szervdonor, donor
  it: donazione di organi, donare organi
  lt: organų donorystė
  lv: orgānu ziedošana
  mt: donazzjoni tal-organi
  nl: orgaandonatie, orgaandonor, ?donor
  pl: dawstwo narządów
  pt: doação de órgãos, doar órgãos, dador de órgãos
  ro: donare de organe, donator de organe
  sk: darcovstvo orgánov
  sl: darovanje organov, darovalec organov
  sv: organdonation, organdonator
  see: organ transplant, organ donor

clinical trial:
  bg: клинично изпитване, клинично проучване
  cs: klinické hodnocení, klinická studie
  da: klinisk forsøg, klinisk afprøvning
  de: klinische Studie, klinische Prüfung, Arzneimittelstudie
  el: κλινική δοκιμή, κλινική μελέτη
  en: clinical trial, clinical study
  es: ensayo clínico, estudio clínico
  et: kliiniline uuring, ravimiuuring, kliinilised uuringud
  fi: kliininen tutkimus, kliininen lääketutkimus
  fr: essai clinique, étude clinique, essais cliniques
  ga: triail chliniciúil
  hr: kliničko ispitivanje, klinička studija
  hu: klinikai vizsgálat
  it: sperimentazione clinica, studio clinico, trial clinico
  lt: klinikinis tyrimas
  lv: klīniskais pētījums, klīniskie pētījumi
  mt: prova klinika, studju kliniku
  nl: klinische proef, klinisch onderzoek, geneesmiddelenonderzoek
  pl: badanie kliniczne
  pt: ensaio clínico, estudo clínico
  ro: studiu clinic, trial clinic, studii clinice, trialuri clinice
  sk: klinické skúšanie, klinická štúdia
  sl: klinično preskušanje, klinična študija
  sv: klinisk prövning, klinisk studie
  see: medical research, medicine
  broader: medical research

medical research:
  bg: медицински изследвания, медицинска наука
  cs: lékařský výzkum, zdravotnický výzkum
  da: sundhedsforskning, medicinsk forskning
  de: medizinische Forschung, Gesundheitsforschung
  el: ιατρική έρευνα
  en: medical research, health research, biomedical research
  es: investigación médica, investigación biomédica
  et: meditsiiniteadus, terviseuuring
  fi: lääketieteellinen tutkimus, terveystutkimus, terveystutkimuksen
  fr: recherche médicale, recherche en santé, recherche biomédicale
  ga: taighde leighis, taighde sláinte
  hr: medicinska istraživanja, biomedicinska istraživanja
  hu: orvosi kutatás, egészségügyi kutatás
  it: ricerca medica, ricerca biomedica
  lt: medicinos tyrimai, biomedicininiai tyrimai
  lv: medicīniskā pētniecība, medicīnas pētījumi
  mt: riċerka medika
  nl: medisch onderzoek, gezondheidsonderzoek
  pl: badania medyczne, badania biomedyczne
  pt: investigação médica, investigação biomédica, pesquisa médica, investigação em saúde
  ro: cercetare medicală, cercetare biomedicală, cercetări medicale
  sk: lekársky výskum, biomedicínsky výskum
  sl: medicinske raziskave, biomedicinske raziskave
  sv: medicinsk forskning, hälsoforskning
  see: clinical trial, biobank, medical education, health data space
  broader: research

epidemiology:
  bg: епидемиология
  cs: epidemiologie
  da: epidemiologi
  de: Epidemiologie
  el: επιδημιολογία
  en: epidemiology
  es: epidemiología
  et: epidemioloogia
  fi: epidemiologia
  fr: épidémiologie
  ga: eipidéimeolaíocht, eipidéimeolaíochta
  hr: epidemiologija
  hu: epidemiológia, epidemiológiai
  it: epidemiologia
  lt: epidemiologija
  lv: epidemioloģija
  mt: epidemjoloġija
  nl: epidemiologie
  pl: epidemiologia
  pt: epidemiologia
  ro: epidemiologie
  sk: epidemiológia, epidemiológií
  sl: epidemiologija
  sv: epidemiologi
  see: public health, infectious disease, disease frequency
  see pt: vigilância epidemiológica

disease frequency:
  bg: заболеваемост
  cs: nemocnost
  da: sygdomsforekomst
  de: Inzidenz, Krankheitshäufigkeit
  el: επιπολασμός
  en: prevalence, morbidity
  es: prevalencia
  et: haigestumus
  fi: ilmaantuvuus, sairastavuus, ilmaantuvuuden, sairastavuuden
  fr: prévalence
  ga: galracht
  hr: pobol
  hu: megbetegedések száma
  it: prevalenza
  lt: sergamumas
  lv: saslimstība
  mt: morbożità
  nl: prevalentie
  pl: zachorowalność
  pt: prevalência
  ro: morbiditate
  sk: chorobnosť
  sl: obolevnost
  sv: sjukdomsförekomst
  see: epidemiology, morbidity

cause of death:
  bg: причина за смърт
  cs: příčina smrti, příčina úmrtí
  da: dødsårsag
  de: Todesursache, Todesursachenstatistik
  el: αιτία θανάτου, αιτίες θανάτου
  en: cause of death
  es: causa de muerte, causa de defunción, mortalidad por causas
  et: surma põhjus
  fi: kuolemansyy
  fr: cause de décès, causes médicales
  ga: cúis bháis
  hr: uzrok smrti
  hu: halálok
  it: causa di morte
  lt: mirties priežastis
  lv: nāves cēlonis
  mt: kawża tal-mewt
  nl: doodsoorzaak
  pl: przyczyna zgonu
  pt: causa de morte, mortalidade por causas
  ro: cauza decesului, cauză de deces
  sk: príčina smrti, príčina úmrtia
  sl: vzrok smrti
  sv: dödsorsak
  see: epidemiology, disease, death certificate, case fatality

nursing care:
  bg: грижи за болни, сестрински грижи
  cs: ošetřovatelství, ošetřovatelská péče
  da: sygepleje, ?pleje
  de: Pflege
  el: νοσηλευτική φροντίδα
  en: nursing care
  es: cuidados de enfermería
  et: hooldus, õendusabi
  fi: hoiva, hoivapalvelu, hoitaa
  fr: soins infirmiers
  ga: altranas, banaltracht, altranais
  hr: zdravstvena njega
  hu: ápolás, ápolni
  it: assistenza infermieristica
  lt: slauga
  lv: aprūpe, kopšana, aprūpju
  mt: kura infermiera
  nl: verpleging, ?verzorging
  pl: opieka pielęgniarska
  pt: cuidados de enfermagem
  ro: îngrijirea bolnavilor
  sk: ošetrovateľstvo, opatera
  sl: zdravstvena nega
  sv: omvårdnad, omsorg
  see: nursing home, long-term care, elderly care, care level, home care, nurse, care assistant
  see es: ley de dependencia
  see et: hooldaja
  see fr: APA
  see ga: cúramóirí baile
  see hu: idősgondozó
  see lt: prižiūrėtoja
  see mt: carers
  see sk: ošetrovateľ

long-term care:
  bg: дългосрочни грижи
  cs: dlouhodobá péče
  da: langtidspleje, plejekrævende
  de: Langzeitpflege, Pflegebedürftigkeit
  el: μακροχρόνια φροντίδα
  en: long-term care
  es: cuidados de larga duración, ?dependencia
  et: pikaajaline hooldus
  fi: pitkäaikaishoito
  fr: soins de longue durée, ?dépendance, perte d'autonomie
  ga: cúram fadtéarmach
  hr: dugotrajna skrb
  hu: tartós ápolás
  it: assistenza a lungo termine, non autosufficienza
  lt: ilgalaikė priežiūra
  lv: ilgtermiņa aprūpe
  mt: kura fit-tul
  nl: langdurige zorg
  pl: opieka długoterminowa
  pt: cuidados continuados, ?dependentes, unidade de cuidados continuados
  ro: îngrijire de lungă durată
  sk: dlhodobá starostlivosť
  sl: dolgotrajna oskrba
  sv: långtidsvård
  see: nursing care, elderly care
  broader: nursing care

elderly care:
  bg: грижи за възрастни хора
  cs: péče o seniory
  da: ældrepleje, ældreomsorg
  de: Altenpflege
  el: περιποίηση ηλικιωμένων
  en: elderly care, care for elderly
  es: cuidados de mayores
  et: eakate hooldus
  fi: vanhustenhoito, vanhustenhuolto, vanhuspalvelut
  fr: soins aux personnes âgées
  ga: cúram daoine scothaosta
  hr: skrb za starije
  hu: idősgondozás, idősellátás
  it: assistenza anziani
  lt: pagyvenusių žmonių priežiūra
  lv: senioru aprūpe
  mt: kura tal-anzjani
  nl: ouderenzorg, ouderenverzorging
  pl: opieka nad osobami starszymi
  pt: cuidados a idosos
  ro: îngrijirea vârstnicilor, îngrijire bătrâni, îngrijire persoane vârstnice
  sk: starostlivosť o seniorov
  sl: oskrba starejših
  sv: äldreomsorg, äldrevård
  see: nursing care, nursing home, long-term care
  broader: nursing care

nursing home:
  bg: старчески дом, дом за стари хора, дом за възрастни, дом за възрастни хора
  cs: domov pro seniory, domov důchodců, pečovatelský dům, domov seniorů
  da: plejehjem, plejecenter, alderdomshjem, plejebolig, plejecentre
  de: Pflegeheim, Altenheim, Seniorenheim, Altersheim
  el: γηροκομείο, οίκος ευγηρίας, μονάδα φροντίδας ηλικιωμένων
  en: nursing home, care home, retirement home
  es: residencia de mayores, residencia de ancianos, geriátrico, residencia de tercera edad, asilo de ancianos, asilos de ancianos
  et: hooldekodu, vanadekodu
  fi: hoivakoti, vanhainkoti, hoivakodit, vanhainkodin
  fr: EHPAD, maison de retraite, maison de repos
  ga: teach altranais, teach banaltrais, tithe altranais, teach seandaoine
  hr: dom za starije, starački dom, dom umirovljenika
  hu: idősek otthona, idősotthon, öregek otthona, szociális otthon, nyugdíjasotthon
  it: casa di riposo, RSA, residenza sanitaria assistenziale, casa per anziani, ospizio, residenza per anziani, case di riposo, strutture residenziali per anziani, casa residenza anziani
  lt: senelių namai, globos namai, slaugos namai, senelių globos namai, pensionatas
  lv: pansionāts, veco ļaužu pansionāts, sociālās aprūpes centrs, veco ļaužu nams
  mt: dar tal-anzjani, residenza għall-anzjani, djar tal-anzjani, home tal-anzjani
  nl: verpleeghuis, verzorgingshuis, woonzorgcentrum, bejaardentehuis, verpleeghuizen, bejaardenhuis, rusthuis, woonzorgcentra, WZC, rusthuizen
  pl: dom opieki, dom seniora, dom pomocy społecznej, dom starców, DPS, dom spokojnej starości, domy spokojnej starości, zakład opiekuńczo-leczniczy, zakłady opiekuńczo-lecznicze
  pt: lar de idosos, estrutura residencial para idosos, ?lar, residência sénior
  ro: cămin de bătrâni, cămin pentru persoane vârstnice, azil de bătrâni, azile de bătrâni, cămin de seniori
  sk: domov dôchodcov, domov seniorov, zariadenie pre seniorov, DSS pre seniorov, starobinec, domovy dôchodcov, starobinci
  sl: dom za starejše, dom starejših občanov, dom upokojencev, domovi za starejše, dom za ostarele, DSO
  sv: äldreboende, vårdhem, särskilt boende, ålderdomshem
  see: nursing care, home care, assisted living, senior housing, elderly care, care home fees
  see bg: хоспис за възрастни
  see cs: LDN
  see de: Heimbewohner
  see fr: foyer logement
  see mt: San Vinċenz

home care:
  bg: домашни грижи, домашен патронаж, гледачка, гледане на възрастни
  cs: domácí péče, pečovatelská služba, pečovatelka, péče o seniora, pečovatelských služeb, pečovatelek
  da: hjemmepleje, hjemmehjælp, hjemmesygepleje
  de: häusliche Pflege, ambulanter Pflegedienst, Sozialstation, Pflegedienst, Pflege zu Hause
  el: κατ' οίκον φροντίδα, βοήθεια στο σπίτι, φροντίδα στο σπίτι
  en: home care, domiciliary care, home help, home carer
  es: atención domiciliaria, ayuda a domicilio, cuidados a domicilio, SAD, asistencia domiciliaria, enfermería a domicilio
  et: koduhooldus, koduõendus, koduabiline, koduabilise
  fi: kotihoito, kotipalvelu, kotiapu, kotisairaanhoito, kotihoidon, kotiavun, kotisairaanhoidon
  fr: soins à domicile, aide à domicile, aide ménagère, auxiliaire de vie, SSIAD
  ga: cúram baile, cúntóir baile, cabhair bhaile
  hr: kućna njega, pomoć u kući, njegovateljica, geronto domaćica, pomoć starijima
  hu: házi ápolás, házi segítségnyújtás, házi gondozás, otthonápolás, házi gondozó, otthoni ápolás
  it: assistenza domiciliare, cure domiciliari, ADI, SAD
  lt: slauga namuose, pagalba namuose, lankomoji priežiūra, integrali pagalba
  lv: aprūpe mājās, mājas aprūpe, mājas aprūpju
  mt: kura fid-dar, għajnuna fid-dar, home help
  nl: thuiszorg, wijkverpleging, thuisverpleging, thuishulp, zorg aan huis, gezinszorg
  pl: opieka domowa, usługi opiekuńcze, opiekunka osób starszych, opieka nad seniorem, pomoc domowa seniora, pielęgniarka domowa, pielęgniarka środowiskowa
  pt: apoio domiciliário, cuidados domiciliários, ajuda domiciliária, apoio ao domicílio, cuidados ao domicílio, apoio domiciliário a idosos
  ro: îngrijire la domiciliu, îngrijiri la domiciliu, asistență la domiciliu, menajeră bătrâni
  sk: domáca starostlivosť, opatrovateľská služba, opatrovateľka, ADOS, opatrovateľských služieb, opatrovateliek
  sl: pomoč na domu, oskrba na domu, patronaža, negovalka, pomoč starejšim doma
  sv: hemtjänst, hemsjukvård, hemhjälp, hemvård, hemtjänstpersonal
  see: nursing care, nurse, meals on wheels, nursing home, informal carer
  broader: nursing care
  see el: αποκλειστική νοσοκόμα

palliative care:
  bg: палиативни грижи, хоспис
  cs: paliativní péče, hospic
  da: palliativ pleje, hospice
  de: Palliativmedizin, Palliativversorgung, Hospiz, Sterbebegleitung
  el: ανακουφιστική φροντίδα, παρηγορητική φροντίδα
  en: palliative care, hospice, end-of-life care, end of life
  es: cuidados paliativos, final de la vida, paliativos
  et: palliatiivne ravi, hospiits
  fi: palliatiivinen hoito, saattohoito, saattohoitokoti, saattohoidon, saattohoitokodin
  fr: soins palliatifs, fin de vie
  ga: cúram maolaitheach, ospís, ospíse, ospísí
  hr: palijativna skrb, hospicij
  hu: palliatív ellátás, hospice
  it: cure palliative, hospice, fine vita
  lt: paliatyvioji pagalba, hospisas
  lv: paliatīvā aprūpe, hospiss
  mt: kura paljattiva
  nl: palliatieve zorg, hospice
  pl: opieka paliatywna, hospicjum, hospicja
  pt: cuidados paliativos, fim de vida
  ro: îngrijiri paliative, hospice, îngrijire paliativă, sfârșitul vieții
  sk: paliatívna starostlivosť, hospic
  sl: paliativna oskrba, hospic
  sv: palliativ vård, hospice
  see: nursing care, euthanasia
  broader: nursing care

rehabilitation:
  bg: рехабилитация
  cs: rehabilitace, rehabilitační, rehabilitační lékař
  da: rehabilitering, genoptræning, genoptræne, rehabiliteringscenter, rehabiliteringscentre
  de: Rehabilitation, Reha, Rehaklinik
  el: αποκατάσταση ασθενών, κέντρο αποκατάστασης, αποθεραπεία
  en: rehabilitation, rehab
  es: rehabilitación médica, ?rehabilitación, recuperación funcional, centro de rehabilitación
  et: taastusravi, rehabilitatsioon, taastusraviarst, taastusraviarsti
  fi: kuntoutus, kuntoutua, kuntoutuskeskus, kuntoutuksen, kuntoutuskeskuksen
  fr: rééducation, réadaptation, ?SSR, centre de rééducation
  ga: athshlánú, athshlánaithe
  hr: rehabilitacija
  hu: rehabilitáció
  it: riabilitazione, centro di riabilitazione, recupero funzionale
  lt: reabilitacija
  lv: rehabilitācija
  mt: riabilitazzjoni
  nl: revalidatie, revalidatiecentrum, revalideren, revalidatiecentra
  pl: rehabilitacja, rehabilitant, turnus rehabilitacyjny, rehabilitanci
  pt: reabilitação médica, ?reabilitação, recuperação física, fisiatria
  ro: reabilitare medicală, recuperare medicală, ?recuperare, centru de recuperare, recuperare după accident
  sk: rehabilitácia, rehabilitačný, rehabilitácií
  sl: rehabilitacija
  sv: rehabilitering, rehab, rehabilitera
  see: physiotherapy, disability, health resort, assistive device, speech therapy
  see hr: toplička rehabilitacija
  see sl: zdraviliško zdravljenje

physiotherapy:
  bg: физиотерапия, кинезитерапия, физиотерапевт, кинезитерапевт
  cs: fyzioterapie, fyzioterapeut, fyzio
  da: fysioterapi, fysioterapeut, fys
  de: Physiotherapie, Krankengymnastik, Physiotherapeut, Physio
  el: φυσικοθεραπεία, φυσικοθεραπευτής, φυσιοθεραπεία
  en: physiotherapy, physical therapy, physiotherapist, physio, physical therapist
  es: fisioterapia, fisioterapeuta, fisio
  et: füsioteraapia, füsioterapeut
  fi: fysioterapia, fysioterapeutti, fyssari
  fr: kinésithérapie, kinésithérapeute, kiné, masseur-kinésithérapeute
  ga: fisiteiripe, fisiteiripeoir, fisiteiripeoirí, fisiteiripeora
  hr: fizioterapija, fizioterapeut
  hu: fizioterápia, gyógytorna, gyógytornász, fizioterápiák, gyógytornák, fizikoterápia
  it: fisioterapia, fisioterapista
  lt: fizioterapija, kineziterapija, kineziterapeutas, fizioterapeutas
  lv: fizioterapija, fizioterapeits
  mt: fiżjoterapija, fiżjoterapista, physiotherapy
  nl: fysiotherapie, kinesitherapie, fysiotherapeut, kinesist, fysio
  pl: fizjoterapia, fizjoterapeuta, fizjoterapeuci, fizykoterapia
  pt: fisioterapia, fisioterapeuta
  ro: fizioterapie, kinetoterapie, kineto
  sk: fyzioterapia, fyzioterapeut
  sl: fizioterapija, fizioterapevt
  sv: fysioterapi, fysioterapeut, sjukgymnast, sjukgymnastik, fysio
  see: rehabilitation, massage, occupational therapy, osteopath, therapy, orthopaedics
  broader: therapy
  see da: kiropraktor
  see pl: rehabilitacja kręgosłupa
  see sv: naprapat

massage:
  bg: масаж
  cs: masáž, masér
  da: massage
  de: Massage
  el: μασάζ
  en: massage
  es: masaje terapéutico, masaje, masajes
  et: massaaž
  fi: hieronta, hieroja
  fr: massage
  ga: suathaireacht
  hr: masaža, maser
  hu: masszázs, masszőr
  it: massaggio terapeutico, massaggio, massaggi
  lt: masažas
  lv: masāža, masieris
  mt: massaġġi
  nl: massage
  pl: masaż, masażysta, masażyści
  pt: massagem terapêutica, massagem, massagens
  ro: masaj terapeutic, masaj
  sk: masáž, masér
  sl: masaža, maser
  sv: massage
  see: physiotherapy, spa, osteopath, sauna, hot spring

therapy:
  bg: терапия, медицинско лечение, лечение, лекувам, лечения
  cs: terapie, léčba, léčení, léčit, léčeb
  da: terapi, medicinsk behandling, behandling, behandle
  de: Therapie, medizinische Behandlung, Heilbehandlung, ?Behandlung
  el: θεραπεία
  en: therapy, medical treatment, ?treatment
  es: terapia, tratamiento médico, ?curar, terapéutico
  et: teraapia, haiguse ravi, ravi, raviteenus, raviteenused
  fi: terapia, lääketieteellinen hoito, terapiat, hoitomuoto, hoitomuodon
  fr: traitement médical, thérapie, thérapeutique
  ga: teiripe, cóireáil leighis, cóireáil, teiripí, cóireála
  hr: terapija, liječenje, liječiti
  hu: terápia, gyógykezelés, terápiák, ?kezelés, gyógyítás
  it: terapia, trattamento medico, terapeutico, ?curare
  lt: terapija, gydymas, terapeutinis
  lv: terapija, ārstēšana, ārstēt, terapeitisks
  mt: terapija, trattament mediku, trattament, kura
  nl: therapie, medische behandeling, therapieën, ?behandeling
  pl: terapia, leczenie, leczyć, kuracja
  pt: terapia, tratamento médico, terapêutico, ?tratamentos, curar
  ro: terapie, tratament medical, ?tratament
  sk: terapia, liečba, liečenie, liečiť, terapií
  sl: terapija, zdravljenje, zdraviti
  sv: terapi, medicinsk behandling, behandling, behandla
  see: health care, medicine, pain, alternative medicine
  see de: Therapeut
  see el: θεραπευτής
  see ga: teiripeoirí

pregnancy:
  bg: бременност, бременна
  cs: těhotenství, těhotná, v těhotenství
  da: graviditet, svangerskab, gravid
  de: Schwangerschaft, schwanger
  el: εγκυμοσύνη, κύηση, έγκυος
  en: pregnancy, pregnant, expecting baby, prenatal
  es: embarazo, gestación, embarazadas
  et: rasedus, rase
  fi: raskaus, raskaana, odottava äiti, raskauksen
  fr: grossesse, ?enceinte, femme enceinte
  ga: toircheas, torrach, ag iompar clainne, toirchis
  hr: trudnoća, trudnica, trudna
  hu: terhesség, várandósság, terhes, várandós, kismama
  it: gravidanza, incinta, donna incinta
  lt: nėštumas, nėščia
  lv: grūtniecība, grūtniece, stāvoklī
  mt: tqala, tqila
  nl: zwangerschap, zwanger, zwangere vrouwen
  pl: ciąża, ciężarna, w ciąży
  pt: gravidez, grávida, gestação, gestante, gestações
  ro: graviditate, ?sarcină, însărcinată, femeie însărcinată
  sk: tehotenstvo, tehotná, v tehotenstve
  sl: nosečnost, noseča, nosečnica
  sv: graviditet, gravid
  see: childbirth, midwife, prenatal care, maternal health
  see bg: женска консултация
  see et: rasedustest, rasedustesti
  see fi: äitiysneuvola, neuvola
  see pt: saúde materna
  see sv: graviditetstest, mödravårdscentral

childbirth:
  bg: раждане, раждам, родилен, родилни
  cs: porod, rodit, porodní
  da: fødsel, føde
  de: Entbindung, gebären
  el: τοκετός, γέννα
  en: childbirth, give birth
  es: parto, dar a luz, ?parir
  et: sünnitus, sünnitama
  fi: synnytys, synnyttää, synnytykset
  fr: accouchement
  ga: breith linbh
  hr: porod, roditi
  hu: szülés, szülni
  it: parto, partorire, nascita in ospedale
  lt: gimdymas, gimdyti
  lv: dzemdības, dzemdēt
  mt: ħlas, twelid ta' tarbija, welldet
  nl: bevalling
  pl: poród
  pt: parto, dar à luz
  ro: naștere, naștere naturală, nasc
  sk: pôrod, rodiť, pôrodný
  sl: porod, roditi, porodni
  sv: förlossning, barnafödande, föda barn
  see: pregnancy, maternity ward, obstetrics, caesarean, midwife, delivery room
  see bg: родилка
  see en: maternity
  see es: maternidad
  see ga: máithreachas, máithreachais
  see nl: kraamzorg, kraamhulp

maternity ward:
  bg: родилно отделение, родилен дом
  cs: porodnice
  da: fødeafdeling, fødegang
  de: Geburtsklinik, Entbindungsstation
  el: μαιευτήριο, μαιευτήρια
  en: maternity ward, maternity hospital, labour ward
  es: unidad de maternidad
  et: sünnitusmaja, sünnitusosakond, sünnitusosakonna
  fi: synnytyssairaala
  fr: maternité
  ga: ospidéal máithreachais
  hr: rodilište
  hu: szülészet
  it: punto nascita, reparto maternità
  lt: gimdymo namai
  lv: dzemdību nams
  mt: sala tal-maternità
  nl: kraamafdeling, materniteit
  pl: porodówka, oddział położniczy, porodówek
  pt: maternidade
  ro: maternitate
  sk: pôrodnica
  sl: porodnišnica
  sv: förlossningsvård, BB
  see: childbirth, delivery room, caesarean, obstetrics

obstetrics:
  bg: акушерство
  cs: porodnictví
  da: obstetrik
  de: Geburtshilfe
  el: μαιευτική
  en: obstetrics
  es: obstetricia
  et: sünnitusabi
  fi: synnytysoppi
  fr: obstétrique
  ga: obstatraic
  hr: porodništvo
  hu: szülészeti
  it: ostetricia
  lt: akušerija
  lv: dzemdniecība
  mt: ostetriċja
  nl: verloskunde
  pl: położnictwo
  pt: obstetrícia
  ro: obstetrică
  sk: pôrodníctvo
  sl: porodništvo
  sv: obstetrik
  see: childbirth, gynaecology, maternity ward, caesarean, delivery room

midwife:
  bg: акушерка
  cs: porodní asistentka, porodních asistentek
  da: jordemoder, jordemødre, jordemoderkonsultation
  de: Hebamme, Geburtshelfer
  el: μαία
  en: midwife, midwifery
  es: matrona, comadrona, partera
  et: ämmaemand
  fi: kätilö
  fr: sage-femme
  ga: cnáimhseach, bean chabhrach
  hr: primalja, babica
  hu: szülésznő
  it: levatrice, ostetrica
  lt: akušerė
  lv: vecmāte
  mt: qabla, midwife
  nl: verloskundige, vroedvrouw
  pl: położna
  pt: parteira, enfermeira obstetra
  ro: moașă, moașe
  sk: pôrodná asistentka, pôrodných asistentiek
  sl: babica
  sv: barnmorska, barnmorskemottagning
  see: childbirth, pregnancy
  see sk: dula
  broader: health professional

paediatrics:
  bg: педиатрия, педиатър, детски лекар
  cs: pediatrie, dětský lékař, pediatr, dětská doktorka, dětští lékaři, dětský doktor, dětských doktorek
  da: pædiatri, børnelæge
  de: Kinderarzt, Pädiatrie, Kinderheilkunde, Kinderärztin
  el: παιδιατρική, παιδίατρος
  en: paediatrics, pediatrics, paediatrician
  es: pediatría, pediatra, médico de niños
  et: pediaatria, lastearst, lastearstid
  fi: lastentaudit, lastenlääkäri, lasten lääkäri
  fr: pédiatrie, pédiatre
  ga: péidiatraic
  hr: pedijatrija, pedijatar, dječji liječnik, pedijatri
  hu: gyermekgyógyászat, gyermekorvos, gyerekorvos, gyermekgyógyászati
  it: pediatria, pediatra
  lt: pediatrija, vaikų gydytojas, pediatras, vaikų ligos
  lv: pediatrija, bērnu ārsts, pediatrs
  mt: pedjatrija, pedjatra
  nl: kindergeneeskunde, kinderarts, kinderartsen
  pl: pediatria, pediatra, lekarz dla dzieci, lekarz dziecięcy
  pt: pediatria, pediatra
  ro: pediatrie, pediatru, medic pediatru
  sk: pediatria, detský lekár, pediater, detská lekárka, pediatrií, detských lekárok
  sl: pediatrija, pediater, otroški zdravnik, pediatri, pediatrinja
  sv: pediatrik, barnläkare, barndoktor
  see: doctor, vaccination, child health, children's hospital, baby clinic, paediatrician
  see da: børneafdeling, sundhedsplejerske

child health:
  bg: детско здраве
  cs: zdraví dětí
  da: børnesundhed
  de: Kindergesundheit
  el: υγεία του παιδιού
  en: child health
  es: salud infantil
  et: laste tervis
  fi: lasten terveys
  fr: santé de l'enfant
  ga: sláinte leanaí
  hr: zdravlje djece
  hu: gyermekegészség
  it: salute infantile
  lt: vaikų sveikata
  lv: bērnu veselība
  mt: saħħa tat-tfal
  nl: gezondheid van kinderen
  pl: zdrowie dzieci
  pt: saúde infantil
  ro: sănătatea copilului
  sk: zdravie detí
  sl: zdravje otrok
  sv: barnhälsa, barnhälsovård
  see: paediatrics, children's hospital
  broader: health

gynaecology:
  bg: гинекология, гинеколог, гинеколози
  cs: gynekologie, gynekolog, ženský lékař
  da: gynækologi, gynækolog, kvindelæge
  de: Gynäkologie, Frauenarzt, Frauenheilkunde, Frauenärztin, Gynäkologe
  el: γυναικολογία, γυναικολόγος
  en: gynaecology, gynaecologist, gynecologist, gynecology, gynae
  es: ginecología, ginecólogo
  et: günekoloogia, naistearst, günekoloog, naistearstid
  fi: gynekologia, gynekologi, naistentaudit, naistenlääkäri
  fr: gynécologie, gynécologue, gynéco
  ga: gínéiceolaíocht, gínéiceolaíochta
  hr: ginekologija, ginekolog, ginekolozi
  hu: nőgyógyászat, nőgyógyász, nőorvos, nőgyógyászati
  it: ginecologia, ginecologo
  lt: ginekologija, ginekologas
  lv: ginekoloģija, ginekologs
  mt: ġinekoloġija, ġinekologu
  nl: gynaecologie, gynaecoloog, vrouwenarts
  pl: ginekologia, ginekolog, ginekolodzy
  pt: ginecologia, ginecologista
  ro: ginecologie, ginecolog, medic ginecolog
  sk: gynekológia, gynekológ, ženský lekár, gynekológií
  sl: ginekologija, ginekolog
  sv: gynekologi, gynekolog, kvinnoklinik, gynekologmottagning, gynmottagning
  see: pregnancy, reproductive health, women's health, obstetrics

reproductive health:
  bg: репродуктивно здраве
  cs: reprodukční zdraví
  da: reproduktiv sundhed
  de: reproduktive Gesundheit
  el: αναπαραγωγική υγεία
  en: reproductive health
  es: salud reproductiva
  et: reproduktiivtervis
  fi: lisääntymisterveys
  fr: santé reproductive
  ga: sláinte atáirgthe
  hr: reproduktivno zdravlje
  hu: reproduktív egészség
  it: salute riproduttiva
  lt: reprodukcinė sveikata
  lv: reproduktīvā veselība
  mt: saħħa riproduttiva
  nl: reproductieve gezondheid
  pl: zdrowie reprodukcyjne
  pt: saúde reprodutiva
  ro: sănătatea reproducerii
  sk: reprodukčné zdravie
  sl: reproduktivno zdravje
  sv: reproduktiv hälsa
  see: infertility, contraception, abortion, assisted reproduction, gynaecology, pregnancy, condom, sex education
  see cs: sex
  see da: p-piller
  see de: Kinderwunsch
  see en: abortion clinic
  see fi: e-pilleri
  see fr: pilule
  see nl: anticonceptiepil
  see pl: tabletka po
  see pt: pílula
  see ro: pilulă
  see sk: sex
  see sl: spolnost
  see sv: p-piller
  broader: health

contraception:
  bg: контрацепция
  cs: antikoncepce
  da: prævention
  de: Verhütung, Verhütungsmittel
  el: αντισύλληψη, αντισυλληπτικά
  en: contraception, birth control, contraceptive
  es: anticoncepción, anticonceptivos
  et: rasestumisvastased vahendid, rasestumisvastane
  fi: ehkäisy
  fr: contraception, contraceptif
  ga: frithghiniúint
  hr: kontracepcija
  hu: fogamzásgátlás, fogamzásgátló
  it: contraccezione, contraccettivi
  lt: kontracepcija, kontraceptinės priemonės
  lv: kontracepcija
  mt: kontraċezzjoni
  nl: anticonceptie, voorbehoedsmiddel
  pl: antykoncepcja
  pt: contraceção
  ro: contracepție
  sk: antikoncepcia
  sl: kontracepcija
  sv: preventivmedel
  see: reproductive health, family planning, abortion, assisted reproduction, infertility, sex education, condom, IVF

abortion:
  bg: аборт
  cs: potrat, interrupce
  da: abort
  de: Schwangerschaftsabbruch, Abtreibung, Schwangerschaftsabbrüche
  el: άμβλωση
  en: abortion, termination of pregnancy
  es: aborto, interrupción voluntaria del embarazo
  et: abort, abordi
  fi: abortti
  fr: avortement, IVG
  ga: ginmhilleadh
  hr: pobačaj, abortus
  hu: abortusz
  it: aborto, IVG, interruzione di gravidanza, interruzione volontaria di gravidanza
  lt: abortas
  lv: aborts
  mt: abort
  nl: abortus, zwangerschapsafbreking
  pl: aborcja, przerywanie ciąży
  pt: aborto, IVG, interrupção da gravidez
  ro: avort, avorturi
  sk: potrat, interrupcia
  sl: splav
  sv: abort
  see: reproductive health, contraception, assisted reproduction, infertility, sex education, condom, IVF

assisted reproduction:
  bg: инвитро, ин витро
  cs: asistovaná reprodukce
  da: fertilitetsbehandling, IVF
  de: Künstliche Befruchtung
  el: εξωσωματική, εξωσωματική γονιμοποίηση
  en: IVF, assisted reproduction, fertility treatment
  es: reproducción asistida, fecundación in vitro, FIV
  et: kunstlik viljastamine
  fi: hedelmöityshoito, hedelmöityshoidot
  fr: procréation médicalement assistée, PMA, procréation assistée
  ga: atáirgeadh cuidithe
  hr: medicinska oplodnja, umjetna oplodnja
  hu: meddőségi kezelés, lombik
  it: fecondazione assistita, procreazione assistita
  lt: pagalbinis apvaisinimas, dirbtinis apvaisinimas
  lv: mākslīgā apaugļošana
  mt: IVF
  nl: vruchtbaarheidsbehandeling, ivf
  pl: in vitro, leczenie niepłodności
  pt: procriação medicamente assistida
  ro: fertilizare in vitro, FIV
  sk: asistovaná reprodukcia
  sl: oploditev z biomedicinsko pomočjo, umetna oploditev
  sv: assisterad befruktning, IVF
  see: reproductive health, IVF, contraception, abortion, infertility, sex education, condom

obesity:
  bg: затлъстяване, наднормено тегло, затлъстял
  cs: obezita, nadváha, obézní
  da: overvægt, fedme, svær overvægt
  de: Adipositas, Übergewicht, Fettleibigkeit, ?dick
  el: παχυσαρκία, υπερβολικό βάρος
  en: obesity, overweight
  es: obesidad, sobrepeso, obesos
  et: rasvumine, ülekaalulisus, ülekaal, rasvumise
  fi: lihavuus, ylipaino, lihava, lihavuuden
  fr: obésité, surpoids, obèse
  ga: murtall, otracht, ramhar, otrachta
  hr: pretilost, prekomjerna težina, debljina, debeo
  hu: elhízás, túlsúly, túlsúlyos
  it: obesità, sovrappeso
  lt: nutukimas, antsvoris, nutukęs
  lv: aptaukošanās, liekais svars
  mt: obeżità, piż żejjed, ħxuna
  nl: obesitas, overgewicht, zwaarlijvigheid, te dik
  pl: otyłość, nadwaga, otyły
  pt: obesidade, excesso de peso, sobrepeso
  ro: obezitate, supraponderalitate
  sk: obezita, nadváha, obézny
  sl: debelost, prekomerna telesna teža, debel
  sv: fetma, övervikt, obesitas, överviktig
  see: nutrition, body weight, weight loss, body mass index, diabetes, physical activity
  see el: δίαιτα
  see et: dieet
  see fi: painonhallinta
  see lt: dieta
  see lv: diēta

weight loss:
  bg: отслабване
  cs: hubnutí
  da: vægttab, tabe sig, slankekur
  de: Gewichtsabnahme, Gewichtsverlust
  el: απώλεια βάρους
  en: lose weight, weight loss
  es: adelgazar, perder peso
  et: kaalulangus
  fi: laihduttaa, laihdutus
  fr: perdre du poids
  ga: meáchan a chailleadh
  hr: mršavljenje
  hu: fogyás, fogyni, fogyókúra, fogyókúrák
  it: dimagrire, perdere peso
  lt: lieknėjimas
  lv: novājēšana
  mt: jitilfu l-piż
  nl: ?afvallen
  pl: odchudzanie
  pt: emagrecer, perder peso
  ro: slăbit, slăbire, pierdere în greutate
  sk: chudnutie
  sl: hujšanje
  sv: bantning
  see: obesity, body mass index

body mass index:
  bg: индекс на телесната маса
  cs: BMI
  da: BMI
  de: BMI
  el: BMI
  en: BMI, body mass index
  es: IMC
  et: KMI
  fi: painoindeksi
  fr: IMC
  ga: BMI
  hr: indeks tjelesne mase
  hu: testtömegindex
  it: indice di massa corporea
  lt: KMI
  lv: ĶMI
  mt: BMI
  nl: BMI
  pl: BMI
  pt: IMC
  ro: IMC
  sk: BMI
  sl: indeks telesne mase
  sv: BMI
  see: obesity, weight loss

nutrition:
  bg: хранене, хранителен режим, диета
  cs: výživa, dieta
  da: ernæring, sund mad, kost
  de: Ernährung, Diät, gesundes Essen
  el: διατροφή
  en: nutrition, diet
  es: nutrición, alimentación saludable, ?dieta, comer sano
  et: toitumine, toitumise
  fi: ravitsemus, ruokavalio, terveellinen ruoka, dieetti
  fr: nutrition, alimentation saine, diététique, régime alimentaire
  ga: cothú, aiste bia, bia sláintiúil, cothaithe
  hr: prehrana, ishrana
  hu: táplálkozás, étrend, diéta, egészséges étkezés
  it: nutrizione, dieta, mangiare sano
  lt: mityba
  lv: uzturs
  mt: nutrizzjoni, dieta
  nl: ?voeding, dieet, gezond eten
  pl: żywienie, odżywianie, dieta
  pt: nutrição, alimentação saudável, dieta, comer bem
  ro: nutriție, alimentație sănătoasă, dietă, alimentație
  sk: výživa
  sl: prehrana, prehranjevanje, dieta
  sv: ?kost, nutrition, näringslära, näring
  see: food, nutritional value, calories, dietitian, obesity
  see cs: jídelní plán
  see da: næringsstoffer
  see de: Nährstoffe, Ernährungsberatung
  see en: nutrients
  see et: toitumisnõustamine, toitumisnõustamise
  see ga: cothaitheoirí
  see hr: jelovnik, jelovnici
  see nl: voedingsstoffen
  see sl: jedilnik

nutritional value:
  bg: хранителни стойности
  cs: nutriční hodnoty
  da: næringsindhold
  de: Nährwert
  el: διατροφική αξία
  en: nutritional value
  es: valor nutricional, información nutricional
  et: toiteväärtus
  fi: ravintoarvo, ravintosisältö, ravintosisällön
  fr: valeur nutritionnelle
  ga: luach cothaitheach
  hr: nutritivna vrijednost
  hu: tápérték
  it: valori nutrizionali
  lt: maistingumas
  lv: uzturvērtība
  mt: valur nutrittiv
  nl: voedingswaarde
  pl: wartość odżywcza
  pt: valor nutricional, informação nutricional
  ro: valoare nutritivă, valori nutriționale
  sk: výživové hodnoty
  sl: hranilna vrednost
  sv: näringsvärde
  see: nutrition, food labelling, food additive, ingredient, Nutri-Score, calories, dietitian

calories:
  bg: калории
  cs: kalorie
  da: kalorier
  de: Kalorien
  el: θερμίδες
  en: calories
  es: calorías
  et: kalorid
  fi: kalorit
  fr: calories
  ga: calraí
  hr: kalorije
  hu: kalória
  it: calorie
  lt: kalorijos
  lv: kalorijas
  mt: kaloriji
  nl: calorieën
  pl: kaloryczność, kalorie
  pt: calorias
  ro: calorii
  sk: kalórie
  sl: kalorije
  sv: kalorier
  see: nutrition, nutritional value, dietitian

alcohol:
  bg: алкохол, алкохолен, алкохолни
  cs: alkohol
  da: alkohol
  de: Alkohol, Alkoholkonsum
  el: αλκοόλ, οινόπνευμα
  en: alcohol, alcohol consumption
  es: alcohol, consumo de alcohol
  et: alkohol, alkoholi
  fi: alkoholi, alkoholinkulutus, alkoholinkulutuksen
  fr: alcool, consommation d'alcool
  ga: alcól, ólachán, ólacháin
  hr: alkohol
  hu: alkohol, szeszes ital
  it: alcol, bevande alcoliche, alcool
  lt: alkoholis
  lv: alkohols, dzeršana
  mt: alkoħol
  nl: alcohol, alcoholgebruik
  pl: alkohol
  pt: álcool, consumo de álcool, bebidas alcoólicas
  ro: alcool, băuturi alcoolice
  sk: alkohol
  sl: alkohol
  sv: alkohol, alkoholkonsumtion
  see: addiction, public health, alcoholism
  see cs: opilost
  see da: spiritus
  see fi: viina
  see hr: liječenje alkoholizma, pijan
  see lt: degtinė
  see pl: wódka, wódek
  see sk: protialkoholický
  see sl: pijan, zdravljenje alkoholizma
  see sv: sprit

alcoholism:
  bg: алкохолизъм, алкохолик
  cs: alkoholismus, alkoholik, alkoholici
  da: alkoholmisbrug, alkoholiker, alkoholafhængig
  de: Alkoholismus, alkoholabhängig
  el: αλκοολισμός, αλκοολικός
  en: alcoholism, drinking problem
  es: alcoholismo, alcohólicos
  et: alkoholism, alkohoolik
  fi: alkoholismi
  fr: alcoolisme
  ga: alcólacht
  hr: alkoholizam, alkoholičar
  hu: alkoholizmus, alkoholista
  it: alcolismo
  lt: alkoholizmas, alkoholikas
  lv: alkoholisms, alkoholiķis
  mt: alkoħoliżmu, alkoħoliku
  nl: alcoholisme, alcoholist, alcoholverslaving
  pl: alkoholizm, alkoholik, alkoholicy
  pt: alcoolismo
  ro: alcoolism
  sk: alkoholizmus, alkoholik, alkoholici
  sl: alkoholizem, alkoholik
  sv: alkoholism, alkoholist, alkoholmissbruk
  see: alcohol, addiction
  broader: addiction

smoking:
  bg: тютюнопушене, цигари, тютюн, пуша, пушач
  cs: kouření, tabák, cigarety, kuřák, kouřit
  da: rygning, tobak, cigaretter, ryge, cigaret
  de: Rauchen, Tabak, Zigaretten, Tabakkonsum, Raucheranteil
  el: κάπνισμα, τσιγάρο, καπνός
  en: smoking, tobacco use, cigarettes, smoker, tobacco
  es: tabaquismo, tabaco, fumar, cigarrillos, fumador, cigarro
  et: suitsetamine, tubakas, sigaretid, sigaret, suitsetaja, suits
  fi: tupakointi, tupakka, tupakoida, savuke
  fr: tabagisme, tabac, cigarettes, fumer, fumeur
  ga: caitheamh tobac, tobac, toitíní
  hr: pušenje, duhan, cigarete, pušiti, pušač
  hu: dohányzás, dohány, cigaretta, dohányozni, cigi
  it: fumo di tabacco, tabagismo, sigarette, tabacco, ?fumo
  lt: rūkymas, tabakas, cigaretės, cigarečių
  lv: smēķēšana, tabaka, cigaretes, smēķēt, cigarešu
  mt: tipjip, tabakk, sigaretti
  nl: roken, tabak, sigaretten, roker
  pl: palenie tytoniu, tytoń, papierosy, ?palenie, palacze
  pt: tabagismo, tabaco, fumar, cigarros, fumador, fumante
  ro: fumat, tutun, țigări, tutunuri
  sk: fajčenie, tabak, cigarety, fajčiar, fajčiť
  sl: kajenje, tobak, cigarete, kaditi, kadilec, kadilca
  sv: rökning, tobak, cigaretter, röka
  see: addiction, cancer, e-cigarette, smoking ban
  see bg: никотин
  see cs: nikotin
  see fi: nikotiini, tupakan polton lopettaminen
  see ga: vapála
  see hr: nikotin
  see lv: vapes
  see mt: pipi
  see pl: nikotyna
  see sk: nikotín
  see sl: nikotin
  see sv: snus

addiction:
  bg: наркомания, ?зависимост
  cs: závislost na drogách, ?závislost, narkoman
  da: afhængighed, stofmisbrug, misbrug
  de: Sucht, Drogenabhängigkeit, süchtig
  el: τοξικομανία, ?εξάρτηση, εθισμός
  en: addiction, drug abuse, substance abuse, drug addict
  es: adicción, drogodependencia, toxicomanía, drogadicción, adicto
  et: ?sõltuvus, sõltlane, narkomaan
  fi: päihderiippuvuus, riippuvuus, addiktio, päihderiippuvuuden
  fr: addiction, toxicomanie, dépendance aux drogues
  ga: andúil, andúiligh, drugaíocht, drugaíochta
  hr: ovisnost, ovisnik, narkoman, ovisnici
  hu: szenvedélybetegség, ?függőség, függő, drogfüggőség, drogos
  it: tossicodipendenza, ?dipendenza, ?dipendenze
  lt: priklausomybė, narkomanija, narkomanas
  lv: narkomānija, ?atkarība, narkomāns
  mt: vizzju tad-droga, vizzju
  nl: verslaving, drugsverslaving, verslaafd
  pl: uzależnienie, narkomania, nałóg
  pt: toxicodependência, ?dependência, toxicodependente, adição
  ro: toxicomanie, ?dependență, dependent de droguri
  sk: drogová závislosť, ?závislosť, narkoman
  sl: zasvojenost, ?odvisnost, zasvojen, narkoman
  sv: missbruk, ?beroende, drogberoende
  see: alcohol, smoking, addiction treatment, illegal drugs, mental health, drug use, drug addict
  see cs: odvykačka
  see el: ΟΚΑΝΑ
  see mt: Caritas, Sedqa
  see sk: odvykanie

illegal drugs:
  bg: наркотици, дрога, наркотичен, наркотични
  cs: drogy, drogový
  da: narkotika
  de: Drogen, Rauschgift
  el: ναρκωτικά
  en: illicit drugs, illegal drugs, narcotics
  es: drogas
  et: narkootikumid, uimastid, narko
  fi: päihteet, huumeet
  fr: drogue, stupéfiants, drogues
  ga: drugaí
  hr: droge
  hu: kábítószer, drog
  it: droga, stupefacenti, droghe
  lt: narkotikai
  lv: narkotikas
  mt: drogi
  nl: drugs
  pl: narkotyki
  pt: droga, estupefacientes
  ro: droguri, drog, narcotice
  sk: drogy
  sl: droge, mamila
  sv: narkotika, droger, knark
  see: addiction, drug addict, addiction treatment, cannabis

suicide:
  bg: самоубийство
  cs: sebevražda, sebevražedný
  da: selvmord
  de: Suizid, Selbstmord
  el: αυτοκτονία, αυτοκτονίες
  en: suicide
  es: suicidio, suicida
  et: enesetapp, suitsiid
  fi: itsemurha
  fr: suicide, suicidaire
  ga: féinmharú, féinmharaithe
  hr: samoubojstvo, suicid
  hu: öngyilkosság
  it: suicidio
  lt: savižudybė
  lv: pašnāvība
  mt: suwiċidju
  nl: zelfdoding, zelfmoord, suïcide
  pl: samobójstwo
  pt: suicídio
  ro: suicid, sinucidere, sinucideri
  sk: samovražda
  sl: samomor
  sv: självmord, suicid
  see: mental health, cause of death, self-harm
  see fi: itsetuhoisuus, itsetuhoisuuden
  see pl: myśli samobójcze
  see sv: självmordstankar

allergy:
  bg: алергия, алергичен, алергични
  cs: alergie, alergický, alergik, alergici
  da: allergi, allergisk
  de: Allergie
  el: αλλεργία, αλλεργίες, αλλεργικός
  en: allergy, allergic
  es: alergia, alérgico
  et: allergia, allergiline, allergilise
  fi: allergia, allerginen, allergiat, yliherkkyys, allergisen, yliherkkyyden
  fr: allergie
  ga: ailléirge, ailléirgí
  hr: alergija, alergičan
  hu: allergia, allergiás, allergiák
  it: allergia
  lt: alergija, alergiškas
  lv: alerģija, alerģisks
  mt: allerġija, allerġiku
  nl: allergie, allergisch, allergieën
  pl: alergia, alergik, uczulenie, alergicy
  pt: alergia
  ro: alergie, alergii, alergic
  sk: alergia, alergický, alergik, alergií, alergici
  sl: alergija, alergičen
  sv: allergi, allergisk, allergiker
  see: pollen, respiratory disease, allergens, hay fever
  see bg: алерголог
  see cs: alergolog
  see da: allergitest
  see de: Lebensmittelallergie
  see et: allergoloog
  see hr: alergolog, alergolozi
  see lt: alergologas
  see lv: alergologs
  see pl: alergolog, alergolodzy
  see ro: alergolog
  see sk: alergológ
  see sl: alergolog
  broader: disease

allergens:
  bg: алергени
  cs: alergeny
  da: allergener
  de: Allergene
  el: αλλεργιογόνα
  en: allergens
  es: alérgenos
  et: allergeenid
  fi: allergeenit
  fr: allergènes
  ga: ailléirginí
  hr: alergeni
  hu: allergének
  it: allergeni
  lt: alergenai
  lv: alergēni
  mt: allerġeni
  nl: allergenen
  pl: alergeny
  pt: alergénios
  ro: alergeni
  sk: alergény
  sl: alergeni
  sv: allergener
  see: allergy

respiratory disease:
  bg: респираторно заболяване, белодробна болест
  cs: respirační onemocnění, plicní nemoc
  da: luftvejssygdom, lungesygdom
  de: Atemwegserkrankung, Lungenkrankheit
  el: αναπνευστική νόσος
  en: respiratory disease, lung disease
  es: enfermedad respiratoria
  et: hingamisteede haigus, kopsuhaigus, kopsuhaigused
  fi: hengityselinsairaus, keuhkosairaus
  fr: maladie respiratoire
  ga: galar riospráide
  hr: bolest dišnog sustava, plućna bolest
  hu: légzőszervi betegség, tüdőbetegség
  it: malattia respiratoria
  lt: kvėpavimo takų liga, plaučių liga
  lv: elpceļu slimība, plaušu slimība
  mt: mard respiratorju
  nl: luchtwegaandoening, longziekte
  pl: choroba układu oddechowego, choroba płuc
  pt: doença respiratória
  ro: boală respiratorie, boli respiratorii
  sk: respiračné ochorenie, pľúcna choroba
  sl: bolezen dihal, pljučna bolezen
  sv: luftvägssjukdom, lungsjukdom
  see: disease, asthma, COPD, lung, air quality, allergy, pneumonia, cough
  broader: disease
  see bg: пулмолог
  see cs: plicní lékař
  see el: πνευμονολόγος
  see en: breathing problems
  see et: kopsuarst, kopsuarsti
  see hr: pulmolog, pulmolozi
  see lt: pulmonologas
  see lv: pulmonologs
  see pl: pulmonolodzy
  see ro: pneumolog
  see sk: pľúcny lekár
  see sl: pulmolog

asthma:
  bg: астма
  cs: astma, astmatik
  da: astma
  de: Asthma
  el: άσθμα
  en: asthma
  es: asma
  et: astma
  fi: astma
  fr: asthme, asthmatique
  ga: asma, plúchadh
  hr: astma
  hu: asztma
  it: asma
  lt: astma
  lv: astma
  mt: ażma
  nl: astma
  pl: astma
  pt: asma
  ro: astm
  sk: astma, astmatik, astmatici
  sl: astma
  sv: astma
  see: respiratory disease, lung, COPD, pneumonia, cough, bronchitis
  broader: respiratory disease

HIV:
  bg: ХИВ, СПИН
  cs: HIV, AIDS
  da: HIV, AIDS
  de: HIV, Aids
  el: HIV, AIDS
  en: HIV, ?AIDS
  es: VIH, sida
  et: HIV, AIDS
  fi: HIV, AIDS
  fr: VIH, sida
  ga: VEID, SEIF, HIV, AIDS
  hr: HIV, AIDS, SIDA
  hu: HIV, AIDS
  it: HIV, AIDS
  lt: ŽIV, AIDS
  lv: HIV, AIDS
  mt: HIV, AIDS
  nl: hiv, aids
  pl: HIV, AIDS
  pt: VIH, sida, HIV, AIDS
  ro: HIV, SIDA
  sk: HIV, AIDS
  sl: HIV, AIDS
  sv: hiv, aids
  see: infectious disease, reproductive health, sexually transmitted infection, chlamydia
  see en: HIV test
  see es: prueba del VIH
  see fr: test VIH
  see it: test HIV
  see pl: wenerolog, wenerolodzy
  see pt: teste VIH
  see ro: test HIV
  broader: sexually transmitted infection

sexually transmitted infection:
  bg: полово предавани инфекции, венерически болести
  cs: pohlavně přenosná nemoc, pohlavní nemoci
  da: kønssygdom
  de: Geschlechtskrankheit, sexuell übertragbare Infektion
  el: σεξουαλικώς μεταδιδόμενα νοσήματα, αφροδίσια
  en: sexually transmitted infection, STI, STD
  es: enfermedad de transmisión sexual, ?ETS, ?ITS, infección de transmisión sexual
  et: sugulisel teel leviv haigus, suguhaigus, sugulisel teel, suguhaigused
  fi: sukupuolitauti, sukupuolitaudit
  fr: infection sexuellement transmissible, MST, IST
  ga: galar gnéas-tarchurtha
  hr: spolno prenosiva bolest, spolne bolesti
  hu: nemi betegség
  it: infezione sessualmente trasmissibile, malattie sessualmente trasmissibili, MST
  lt: lytiškai plintanti infekcija, lytinės ligos
  lv: seksuāli transmisīva slimība, venerisks
  mt: infezzjoni trażmessa sesswalment
  nl: soa, seksueel overdraagbare aandoening, geslachtsziekte
  pl: choroba przenoszona drogą płciową, choroby weneryczne
  pt: infeção sexualmente transmissível, DST
  ro: boală cu transmitere sexuală, BTS, boli cu transmitere sexuală
  sk: pohlavne prenosná choroba, pohlavné choroby
  sl: spolno prenosljiva okužba, spolne bolezni
  sv: könssjukdom, sexuellt överförd infektion
  see: HIV
  broader: infectious disease

tuberculosis:
  bg: туберкулоза
  cs: tuberkulóza, TBC
  da: tuberkulose
  de: Tuberkulose, TBC
  el: φυματίωση
  en: tuberculosis, TB
  es: tuberculosis
  et: tuberkuloos
  fi: tuberkuloosi
  fr: tuberculose
  ga: eitinn
  hr: tuberkuloza
  hu: tuberkulózis, tbc
  it: tubercolosi, TBC
  lt: tuberkuliozė
  lv: tuberkuloze
  mt: tuberkulożi
  nl: tuberculose, tbc
  pl: gruźlica
  pt: tuberculose
  ro: tuberculoză, TBC
  sk: tuberkulóza, TBC
  sl: tuberkuloza
  sv: tuberkulos
  see: infectious disease, respiratory disease
  broader: infectious disease

measles:
  bg: морбили, дребна шарка
  cs: spalničky
  da: mæslinger
  de: Masern, Masernfälle
  el: ιλαρά
  en: measles
  es: sarampión
  et: leetrid
  fi: tuhkarokko
  fr: rougeole
  ga: bruitíneach
  hr: ospice
  hu: kanyaró
  it: morbillo
  lt: tymai
  lv: masalas
  mt: ħosba
  nl: mazelen
  pl: ?odra
  pt: sarampo
  ro: rujeolă
  sk: osýpky
  sl: ošpice
  sv: mässling
  see: infectious disease, vaccination, rubella
  broader: infectious disease

rubella:
  bg: рубеола
  cs: zarděnky
  da: røde hunde
  de: Röteln
  el: ερυθρά
  en: rubella
  es: rubéola
  et: punetised
  fi: vihurirokko
  fr: rubéole
  ga: bruitíneach dhearg
  hr: rubeola
  hu: rubeola
  it: rosolia
  lt: raudonukė
  lv: masaliņas
  mt: rubella
  nl: rodehond, rubella
  pl: różyczka, różyczek
  pt: rubéola
  ro: rubeolă
  sk: ružienka, ružienok
  sl: rdečke
  sv: röda hund
  see: measles
  broader: infectious disease

virus:
  bg: ?вирус
  cs: ?virus, viry
  da: ?virus
  de: ?Virus, Viren
  el: ?ιός
  en: ?virus
  es: ?virus
  et: ?viirus
  fi: ?virus, ?viruksen
  fr: ?virus
  ga: ?víreas, ?víris
  hr: ?virus
  hu: ?vírus
  it: ?virus
  lt: ?virusas
  lv: ?vīruss
  mt: ?virus
  nl: ?virus
  pl: ?wirus
  pt: ?vírus
  ro: ?virus
  sk: ?vírus
  sl: ?virus
  sv: ?virus
  see: infectious disease, bacteria, virology
  see de: Viruserkrankung
  see en: viral disease
  see fi: virustauti, virustaudin

virology:
  bg: вирусология
  cs: virologie
  da: virologi
  de: Virologie
  el: ιολογία
  en: virology
  es: virología
  et: viroloogia
  fi: virologia
  fr: virologie
  ga: víreolaíocht, víreolaíochta
  hr: virologija
  hu: virológia, virológiai
  it: virologia
  lt: virusologija
  lv: virusoloģija
  mt: viroloġija
  nl: virologie
  pl: wirusologia
  pt: virologia
  ro: virusologie
  sk: virológia, virológií
  sl: virologija
  sv: virologi
  see: virus
  broader: microbiology

bacteria:
  bg: бактерии
  cs: bakterie, bakteriální
  da: bakterier
  de: Bakterien, Keime, Bakterium
  el: βακτήρια, βακτήριο
  en: bacteria, bacterium
  es: bacterias
  et: bakterid
  fi: bakteerit
  fr: bactéries
  ga: baictéir, baictéirí
  hr: bakterije
  hu: baktérium, baktériumok
  it: batteri, batterio
  lt: bakterijos
  lv: baktērijas
  mt: batterji
  nl: bacteriën, bacterie
  pl: bakterie, bakteryjny
  pt: bactérias
  ro: bacterii
  sk: baktérie
  sl: bakterije
  sv: bakterier
  see: infectious disease, antibiotics, microbiology, legionella, virus
  see da: resistente bakterier
  see el: μικρόβια
  see nl: ziektekiemen
  see pl: drobnoustroje
  see sv: smittämnen

microbiology:
  bg: микробиология
  cs: mikrobiologie
  da: mikrobiologi
  de: Mikrobiologie
  el: μικροβιολογία
  en: microbiology
  es: microbiología
  et: mikrobioloogia
  fi: mikrobiologia
  fr: microbiologie
  ga: micribhitheolaíocht, micribhitheolaíochta
  hr: mikrobiologija
  hu: mikrobiológia, mikrobiológiai
  it: microbiologia
  lt: mikrobiologija
  lv: mikrobioloģija
  mt: mikrobijoloġija
  nl: microbiologie
  pl: mikrobiologia
  pt: microbiologia
  ro: microbiologie
  sk: mikrobiológia, mikrobiológií
  sl: mikrobiologija
  sv: mikrobiologi
  see: bacteria, legionella
  broader: biology

antibiotics:
  bg: антибиотици, антибиотик
  cs: antibiotika
  da: antibiotika
  de: Antibiotika, Antibiotikum
  el: αντιβιοτικά, αντιβίωση
  en: antibiotics
  es: antibióticos
  et: antibiootikumid
  fi: antibiootit
  fr: antibiotiques
  ga: antaibheathaigh
  hr: antibiotici, antibiotik
  hu: antibiotikum, antibiotikumok
  it: antibiotici
  lt: antibiotikai
  lv: antibiotikas
  mt: antibijotiċi, antibijotiku
  nl: antibiotica, antibioticum
  pl: antybiotyki
  pt: antibióticos
  ro: antibiotice
  sk: antibiotiká, antibiotikum
  sl: antibiotiki
  sv: antibiotika
  see: medicine, bacteria, antibiotic resistance
  see da: penicillin
  see fi: penisilliini
  see hu: penicillin
  see sv: penicillin
  broader: medicine

antibiotic resistance:
  bg: антимикробна резистентност
  cs: antimikrobiální rezistence
  da: antibiotikaresistens
  de: Antibiotikaresistenz, resistente Keime
  el: μικροβιακή αντοχή
  en: antimicrobial resistance, AMR, antibiotic resistance
  es: resistencia a los antibióticos
  et: antibiootikumiresistentsus
  fi: mikrobilääkeresistenssi
  fr: antibiorésistance, résistance aux antibiotiques
  ga: frithsheasmhacht in aghaidh antaibheathach
  hr: otpornost na antibiotike
  hu: antibiotikum-rezisztencia, antibiotikum-rezisztenciák
  it: antibiotico resistenza
  lt: atsparumas antibiotikams
  lv: antimikrobiālā rezistence
  mt: reżistenza antimikrobika
  nl: antibioticaresistentie
  pl: antybiotykooporność
  pt: resistência aos antibióticos
  ro: rezistență la antibiotice
  sk: antibiotická rezistencia
  sl: odpornost proti antibiotikom
  sv: antibiotikaresistens, resistenta bakterier
  see: antibiotics

genetics:
  bg: генетика, ген, генетичен, генетични
  cs: genetika, geny, genetický
  da: genetik, gener, genetisk
  de: Genetik, Gene
  el: γενετική
  en: genetics, ?genes
  es: genética, genes
  et: geneetika, geenid, geneetiline, geneetilise
  fi: genetiikka, geeni, perinnöllisyys
  fr: génétique
  ga: géineolaíocht, géinte, géineolaíochta
  hr: genetika, genetski
  hu: genetika, gének, genetikai, öröklődés
  it: genetica, ?geni
  lt: genetika, genetinis, genai
  lv: ģenētika, gēni, ģenētisks
  mt: ġenetika
  nl: genetica, genen, erfelijk, genetisch
  pl: genetyka, genetyczny
  pt: genética, genes
  ro: genetică, ?gene
  sk: genetika, genetický
  sl: genetika, genetski, genski
  sv: genetik, gener, ärftlighet
  see: biobank, rare disease, genome, DNA
  broader: biology
  see de: DNS-Analyse
  see et: geenivaramu

genome:
  bg: геном
  cs: genom
  da: genom
  de: Genom
  el: γονιδίωμα, γενομική
  en: genomics, genome
  es: genoma
  et: genoom
  fi: perimä, genomi
  fr: génome
  ga: géanóm
  hr: genom
  hu: genom, genomok
  it: genoma
  lt: genomas
  lv: genoms
  mt: ġenoma
  nl: genoom
  pl: genom, genomu
  pt: genoma
  ro: genom
  sk: genóm
  sl: genom
  sv: genom, arvsmassa
  see: genetics, DNA
  broader: genetics

DNA:
  bg: ДНК
  cs: DNA
  da: DNA
  de: DNA
  el: DNA
  en: DNA
  es: ADN
  et: DNA
  fi: DNA
  fr: ADN
  ga: DNA
  hr: DNK
  hu: ?DNS, dezoxiribonukleinsav
  it: DNA
  lt: DNR
  lv: ?DNS, dezoksiribonukleīnskābe
  mt: DNA
  nl: DNA
  pl: DNA
  pt: ADN, DNA
  ro: ADN
  sk: DNA
  sl: DNK
  sv: DNA
  see: genetics, genome

biobank:
  bg: биобанка, тъканна банка
  cs: biobanka, tkáňová banka
  da: biobank, vævsbank
  de: Biobank, Gewebebank
  el: βιοτράπεζα, τράπεζα ιστών
  en: biobank, tissue bank
  es: biobanco, banco de tejidos
  et: biopank, koepank, biopanga, koepanga
  fi: biopankki, kudospankki, biopankin, kudospankin
  fr: biobanque, banque de tissus
  ga: bithbhanc
  hr: biobanka, banka tkiva
  hu: biobank, szövetbank
  it: biobanca, banca dei tessuti
  lt: biobankas, audinių bankas
  lv: biobanka, audu banka
  mt: bijobank
  nl: biobank, weefselbank
  pl: biobank, bank tkanek
  pt: biobanco, banco de tecidos
  ro: biobancă, bancă de țesuturi
  sk: biobanka, tkanivová banka
  sl: biobanka, tkivna banka
  sv: biobank, vävnadsbank
  see: medical research, genetics
  see de: Bioprobe
  see en: biological samples

rare disease:
  bg: рядка болест
  cs: vzácné onemocnění, vzácná nemoc
  da: sjælden sygdom
  de: seltene Erkrankung, seltene Krankheit
  el: σπάνια νόσος, σπάνια πάθηση
  en: rare disease, orphan disease
  es: enfermedad rara, enfermedades raras, enfermedades minoritarias
  et: haruldane haigus
  fi: harvinaissairaus, harvinaissairauden
  fr: maladie rare, maladie orpheline
  ga: galar annamh
  hr: rijetka bolest
  hu: ritka betegség
  it: malattia rara
  lt: reta liga
  lv: reta slimība
  mt: mard rari
  nl: zeldzame ziekte
  pl: choroba rzadka
  pt: doença rara
  ro: boală rară, boli rare
  sk: zriedkavá choroba, zriedkavé ochorenie
  sl: redka bolezen
  sv: sällsynt sjukdom, sällsynt diagnos
  see: disease, genetics
  see de: Orphan Drugs
  see en: orphan drugs
  broader: disease

screening:
  bg: скрининг, профилактичен преглед, профилактични прегледи
  cs: preventivní prohlídka, screening, preventivních prohlídek
  da: helbredsundersøgelse, kræftscreening, ?screening, sundhedstjek
  de: Vorsorgeuntersuchung, Früherkennung, Krebsvorsorge, ?Vorsorge, Check-up
  el: προληπτικός έλεγχος, προληπτική εξέταση, check up
  en: health screening, cancer screening, check-up, ?screening
  es: cribado, detección precoz, detectar cáncer
  et: sõeluuring, tervisekontroll
  fi: seulontatutkimus, terveystarkastus, seulonta, syöpäseulonta, seulontatutkimuksen
  fr: dépistage, dépister
  ga: scagthástáil, scagadh sláinte, scagthástála
  hr: probir, preventivni pregled, sistematski pregled
  hu: szűrővizsgálat, ?szűrés, szűrővizsgálatok, rákszűrés
  it: screening oncologico, prevenzione sanitaria, screening, prevenzione tumori
  lt: profilaktinis patikrinimas, atrankinė patikra, profilaktinė patikra, patikros programos
  lv: skrīnings, profilaktiskā apskate, profilaktiskās pārbaudes, veselības pārbaude, veselības pārbaužu
  mt: skrinjar tas-saħħa, skrinjar, screening
  nl: bevolkingsonderzoek, kankerscreening, preventief onderzoek, check-up
  pl: badania przesiewowe, badania profilaktyczne, profilaktyka raka
  pt: rastreio, rastreio do cancro
  ro: screening medical, depistare, screening
  sk: skríning, preventívna prehliadka, preventívnych prehliadok
  sl: presejalni program, preventivni pregled, presejanje
  sv: hälsokontroll, ?screening, hälsoundersökning
  see: cancer, diagnosis, mammography, colonoscopy
  broader: prevention
  see da: celleprøve
  see el: τεστ ΠΑΠ
  see fi: papakoe
  see ga: BreastCheck
  see pt: papanicolau
  see ro: Papanicolau, test Babeș-Papanicolau
  see sl: ZORA, SVIT
  see sv: cellprov, cellprovtagning

mammography:
  bg: мамография
  cs: mamograf
  da: mammografi
  de: Mammographie, Mammografie
  el: μαστογραφία
  en: mammography, mammogram
  es: mamografía
  et: mammograafia
  fi: mammografia
  fr: mammographie
  ga: mamagrafaíocht
  hr: mamografija
  hu: mammográfia, mammográfiai
  it: mammografia
  lt: mamografija
  lv: mammogrāfija
  mt: mammogram
  nl: borstonderzoek, mammografie
  pl: mammografia
  pt: mamografia
  ro: mamografie
  sk: mamografia, mamografií
  sl: mamografija
  sv: mammografi
  see: screening, breast cancer screening, colonoscopy
  broader: screening

waiting list:
  bg: листа на чакащи, време за изчакване, чакане за преглед
  cs: čekací doba, čekací listina, pořadník
  da: venteliste, ventetid
  de: Warteliste, Wartezeit
  el: λίστα αναμονής, χρόνος αναμονής, αναμονή
  en: waiting list, hospital waiting time, waiting times
  es: lista de espera, tiempo de espera, ?espera, listas de espera
  et: ravijärjekord, ooteaeg, järjekord, ravijärjekorra, ooteaja, järjekorra
  fi: hoitojono, jonotusaika, hoitoonpääsy, jonotus, ?jono, jonotusajan, jonotuksen
  fr: liste d'attente, délai d'attente, temps d'attente, ?attente
  ga: liosta feithimh, am feithimh, liostaí feithimh
  hr: lista čekanja, vrijeme čekanja, čekanje na pregled
  hu: várólista, várakozási idő
  it: lista d'attesa, tempi di attesa, liste di attesa, liste attesa
  lt: laukimo eilė, laukimo laikas, eilės
  lv: gaidīšanas rinda, gaidīšanas laiks, rindas
  mt: lista ta' stennija, ħin ta' stennija
  nl: wachtlijst, wachttijd
  pl: kolejka do lekarza, lista oczekujących, czas oczekiwania, terminy leczenia, kolejka NFZ
  pt: lista de espera, tempo de espera, espera para consulta, ?espera
  ro: listă de așteptare, timp de așteptare, ?așteptare
  sk: čakacia listina, čakacia doba, čakacie lehoty
  sl: čakalna doba, čakalna vrsta, čakalni seznam
  sv: vårdkö, väntetid, väntelista, köer i vården
  see: hospital, health care, medical appointment
  see bg: записване за преглед
  see da: behandlingsgaranti
  see hu: sorban állás
  see sv: vårdgaranti

first aid:
  bg: първа помощ
  cs: první pomoc
  da: førstehjælp
  de: Erste Hilfe, Ersthelfer
  el: πρώτες βοήθειες
  en: first aid
  es: primeros auxilios
  et: esmaabi
  fi: ensiapu, ensiavun
  fr: premiers secours, gestes qui sauvent, secourisme, secouriste
  ga: garchabhair
  hr: prva pomoć
  hu: elsősegély, elsősegélynyújtás
  it: primo soccorso
  lt: pirmoji pagalba
  lv: pirmā palīdzība
  mt: l-ewwel għajnuna
  nl: eerste hulp, EHBO
  pl: pierwsza pomoc
  pt: primeiros socorros, socorrista
  ro: prim ajutor
  sk: prvá pomoc
  sl: prva pomoč
  sv: första hjälpen
  see: emergency services, defibrillator, resuscitation, first aid kit
  see bg: аптечка
  see cs: lékárnička, kurz první pomoci, lékárniček
  see da: førstehjælpskursus, forbindskasse
  see de: Erste-Hilfe-Kurs
  see fi: ensiapukurssi, EA-kurssi
  see fr: PSC1
  see hr: kutija prve pomoći
  see it: BLS
  see nl: BHV
  see pl: kurs pierwszej pomocy, apteczek
  see pt: suporte básico de vida, curso de socorrismo
  see ro: curs de prim ajutor, trusă de prim ajutor
  see sk: lekárnička, kurz prvej pomoci, lekárničiek
  see sl: komplet prve pomoči
  see sv: förbandslåda, HLR-kurs

resuscitation:
  bg: кардиопулмонална ресусцитация
  cs: resuscitace
  da: genoplivning
  de: Wiederbelebung
  el: ΚΑΡΠΑ
  en: CPR, resuscitation
  es: reanimación cardiopulmonar, RCP
  et: elustamine
  fi: elvytys, elvytyksen
  fr: réanimation cardio-pulmonaire
  ga: athbheochan chardascamhógach
  hr: oživljavanje
  hu: újraélesztés
  it: rianimazione cardiopolmonare
  lt: gaivinimas
  lv: atdzīvināšana
  mt: risuxxitazzjoni
  nl: reanimatie
  pl: resuscytacja
  pt: reanimação cardiopulmonar
  ro: resuscitare
  sk: resuscitácia
  sl: oživljanje
  sv: HLR
  see: first aid, defibrillator
  broader: first aid

defibrillator:
  bg: дефибрилатор
  cs: defibrilátor, AED
  da: hjertestarter, defibrillator
  de: Defibrillator, AED, Defi, Defis
  el: απινιδωτής
  en: defibrillator, AED
  es: desfibrilador, DEA, DESA
  et: defibrillaator
  fi: defibrillaattori, sydäniskuri
  fr: défibrillateur, DAE, DEA
  ga: dífhibrileoir, dífhibrileoirí, dífhibrileora
  hr: defibrilator, AED
  hu: defibrillátor
  it: defibrillatore, DAE
  lt: defibriliatorius
  lv: defibrilators
  mt: defibrillatur
  nl: AED, defibrillator
  pl: defibrylator, AED
  pt: desfibrilhador, DAE, desfibrilador
  ro: defibrilator
  sk: defibrilátor, AED
  sl: defibrilator, AED
  sv: hjärtstartare, defibrillator
  see: first aid, cardiovascular disease, resuscitation
  broader: medical device

poisoning:
  bg: отравяне
  cs: otrava
  da: forgiftning
  de: Vergiftung
  el: δηλητηρίαση
  en: poisoning
  es: intoxicación, envenenamiento, intoxicaciones
  et: mürgistus
  fi: myrkytys, myrkytyksen
  fr: intoxication, empoisonnement
  ga: nimhiú, nimhithe
  hr: trovanje
  hu: mérgezés
  it: avvelenamento, intossicazione
  lt: apsinuodijimas
  lv: saindēšanās
  mt: avvelenament
  nl: vergiftiging
  pl: zatrucie, otrucie
  pt: intoxicação, envenenamento, intoxicações
  ro: intoxicație, otrăvire, intoxicații, otrăviri
  sk: otrava
  sl: zastrupitev, zastrupitve
  sv: förgiftning
  see: hazardous substances, emergency department, toxicology, poison, toxic, poison centre
  see cs: toxikologické středisko, toxikologických středisek
  see da: giftlinjen
  see el: κέντρο δηλητηριάσεων
  see fi: myrkytystietokeskus, myrkytystietokeskuksen
  see nl: antigifcentra
  see pt: centro antivenenos, CIAV

toxicology:
  bg: токсикология
  cs: toxikologie
  da: toksikologi
  de: Toxikologie
  el: τοξικολογία
  en: toxicology
  es: toxicología
  et: toksikoloogia
  fi: toksikologia
  fr: toxicologie
  ga: tocsaineolaíocht, tocsaineolaíochta
  hr: toksikologija
  hu: toxikológia, toxikológiai
  it: tossicologia
  lt: toksikologija
  lv: toksikoloģija
  mt: tossikoloġija
  nl: toxicologie
  pl: toksykologia
  pt: toxicologia
  ro: toxicologie
  sk: toxikológia
  sl: toksikologija
  sv: toxikologi
  see: poisoning, poison, toxic

poison:
  bg: отрова, отровен, отровни
  cs: jed, jedovatý
  da: ?gift, giftig
  de: Gift, giftig
  el: δηλητήριο, δηλητήρια
  en: poison, poisonous
  es: veneno
  et: mürk, mürgid
  fi: ?myrkky, myrkyt
  fr: poison, toxique
  ga: nimh
  hr: otrov, otrovan
  hu: méreg, mérgező
  it: veleni, veleno
  lt: nuodai, nuodas
  lv: inde, indes
  mt: velenu
  nl: ?gif, giftig
  pl: trucizna
  pt: veneno, venenoso
  ro: otravă, otrăvuri
  sk: jed, jedovatý
  sl: strup, strupen
  sv: gift, giftig
  see: poisoning, toxicology, toxic

injury:
  bg: нараняване, травма, контузия, рана
  cs: úraz, zranění, poranění, rána
  da: personskade, kvæstelse, skade, sår, tilskadekomne
  de: Verletzung, Verletzte, Wunde
  el: τραυματισμός, τραύμα, τραυματίες
  en: injury, trauma, ?wound, injured
  es: lesión, traumatismo, heridos
  et: vigastus, trauma, vigastused
  fi: loukkaantuminen, tapaturma, vammautuminen, vamma, haava, loukkaantunut, loukkaantumisen
  fr: blessure, blessés, traumatisme
  ga: gortú, tráma, gortuithe, gortaithe
  hr: ozljeda, rana
  hu: sérülés, trauma, seb, sérült
  it: lesione, infortunio, trauma, ferite, ferito
  lt: sužalojimas, trauma
  lv: trauma, savainojums
  mt: korriment, trawma, korra
  nl: letsel, verwonding, gewond, blessure, wond
  pl: uraz, obrażenia, kontuzja, ?rana
  pt: ferimento, lesão, traumatismo, lesões, ferida, ferido, feridos
  ro: leziune, traumatism, rănire, ?răni, rănit
  sk: zranenie, úraz, rana
  sl: poškodba, rana
  sv: personskada, skadade, trauma, skada sig, sår
  see: emergency department, surgery, traumatology
  see bg: травматология
  see da: traumatologi
  see hr: traumatologija, nezgoda
  see hu: baleseti sebészet, baleset
  see lt: traumatologas
  see lv: traumatologs
  see sk: traumatológia, traumatológií
  see sl: travmatologija, nezgoda
  see sv: olycksfall

occupational health:
  bg: безопасност и здраве при работа, ЗБУТ
  cs: bezpečnost práce, BOZP, bezpečnost práce BOZP
  da: arbejdsmiljø
  de: Arbeitsschutz, Arbeitssicherheit
  el: υγεία και ασφάλεια στην εργασία, ασφάλεια στην εργασία
  en: occupational health, safety at work, health and safety, occupational safety
  es: salud laboral, prevención de riesgos laborales, riesgos laborales, PRL
  et: töötervishoid, tööohutus, töökeskkond, töötervishoiu
  fi: työterveys, työturvallisuus, työsuojelu, työterveyden
  fr: santé au travail, sécurité au travail
  ga: sláinte cheirde, sábháilteacht ag an obair, sláinte agus sábháilteacht
  hr: zaštita na radu, ZNR
  hu: munkavédelem, foglalkozás-egészségügy, munkavédelmi
  it: sicurezza sul lavoro
  lt: darbuotojų sauga ir sveikata, darbų sauga
  lv: darba aizsardzība, arodveselība, darba drošība
  mt: saħħa okkupazzjonali, sigurtà fuq ix-xogħol, saħħa u sigurtà
  nl: arbeidsveiligheid, arbo, veilig werken
  pl: BHP, bezpieczeństwo pracy
  pt: saúde ocupacional, segurança no trabalho, higiene e segurança
  ro: securitate și sănătate în muncă, SSM, protecția muncii
  sk: bezpečnosť a ochrana zdravia pri práci, BOZP, bezpečnosť práce
  sl: varnost in zdravje pri delu, varstvo pri delu, VZD
  sv: arbetsmiljö
  see: health, labour inspection, accident at work, occupational medicine, injury, working conditions
  see cs: bezpečák
  see da: Arbejdstilsynet, sikkerhedsrepræsentant, APV
  see de: Berufsgenossenschaft
  see el: τεχνικός ασφαλείας
  see et: töökeskkonnaspetsialist
  see fi: työturvallisuuskortti
  see ga: HSA
  see hr: liječnički za posao
  see it: INAIL, RSPP
  see lv: obligātā veselības pārbaude
  see mt: OHSA
  see pl: behapowiec, badania okresowe
  see ro: control medicina muncii
  see sl: medicina dela pregled
  see sv: skyddsombud, arbetsmiljöverket

accident at work:
  bg: трудова злополука
  cs: pracovní úraz
  da: arbejdsulykke, arbejdsskade
  de: Arbeitsunfall
  el: εργατικό ατύχημα
  en: occupational accident, workplace accident, work accident
  es: accidente de trabajo, accidente laboral, siniestralidad laboral
  et: tööõnnetus, tööõnnetused
  fi: työtapaturma
  fr: accident du travail
  ga: timpiste oibre
  hr: ozljeda na radu
  hu: munkahelyi baleset, munkabaleset, munkahelyi balesetek
  it: infortunio sul lavoro
  lt: nelaimingas atsitikimas darbe
  lv: nelaimes gadījums darbā
  mt: inċident fuq ix-xogħol
  nl: arbeidsongeval, arbeidsongevallen
  pl: wypadek przy pracy, wypadki przy pracy
  pt: acidente de trabalho, acidente laboral
  ro: accident de muncă
  sk: pracovný úraz
  sl: delovna nesreča
  sv: arbetsolycka, arbetsskada
  see: occupational health, injury, occupational medicine

occupational medicine:
  bg: трудова медицина, СТМ
  cs: pracovní lékařství, závodní lékař
  da: arbejdsmedicin
  de: Arbeitsmedizin, Betriebsarzt
  el: ιατρική της εργασίας, ιατρός εργασίας
  en: occupational medicine
  es: medicina del trabajo
  et: töömeditsiin
  fi: työterveyshuolto
  fr: médecine du travail
  ga: leigheas ceirde
  hr: medicina rada
  hu: üzemorvos
  it: medicina del lavoro, medico del lavoro, medico competente
  lt: darbo medicina
  lv: arodmedicīna
  mt: mediċina okkupazzjonali
  nl: bedrijfsarts, arbodienst
  pl: medycyna pracy
  pt: medicina do trabalho
  ro: medicina muncii, medic de medicina muncii
  sk: pracovné lekárstvo, pracovná zdravotná služba
  sl: medicina dela
  sv: företagshälsovård
  see: occupational health, accident at work
  broader: occupational health

sick leave:
  bg: болничен лист, болнични, болничен, болнични листове, отпуск по болест
  cs: pracovní neschopnost, neschopenka, nemocenská, eNeschopenka, neschopenek
  da: sygefravær, sygemelding, sygemeldt, sygedag, melde sig syg
  de: Krankenstand, Krankschreibung, Arbeitsunfähigkeit, krankgeschrieben, Krankmeldung, AU-Bescheinigung, Krankheitstage
  el: αναρρωτική άδεια, ασθένεια εργαζομένου
  en: sick leave, sickness absence, sick note, off sick, sick days
  es: baja laboral, baja médica, incapacidad temporal, baja por enfermedad, parte de baja, días de baja
  et: haigusleht, töövõimetusleht, haiguslehti, töövõimetuslehti
  fi: sairausloma, sairauspoissaolo, saikku, sairastodistus, sairastodistuksen
  fr: arrêt-maladie, ?arrêt de travail, congé maladie, jours de maladie
  ga: saoire bhreoiteachta, breoiteacht oibre
  hr: bolovanje, doznake
  hu: táppénz, betegszabadság, keresőképtelenség, betegállomány, táppénzes, beteget jelent
  it: congedo per malattia, assenza per malattia, malattia lavoro, certificato di malattia, giorni di malattia
  lt: nedarbingumas, nedarbingumo pažymėjimas, biuletenis
  lv: darbnespējas lapa, slimības lapa, darbnespēja
  mt: leave tal-mard, sick leave, ċertifikat mediku
  nl: ziekteverzuim, ziekteverlof, ziekmelding, ziek melden, arbeidsongeschikt, ziektedagen
  pl: zwolnienie lekarskie, L4, chorobowe, e-ZLA, dni chorobowe
  pt: baixa médica, baixa por doença, ?baixa, certificado de incapacidade, atestado médico
  ro: concediu medical, concedii medicale, concediu de boală
  sk: práceneschopnosť, PN, dočasná pracovná neschopnosť, maródka, ePN, maródok
  sl: bolniška odsotnost, bolniška, bolniški stalež, bolniški list
  sv: sjukfrånvaro, sjukskrivning, sjukskriven, sjukanmälan
  see: health insurance, occupational health, sickness benefit, absenteeism
  broader: absenteeism
  see da: raskmelding
  see et: hooldusleht, hoolduslehti
  see sv: sjuklön, VAB

health centre:
  bg: здравен център, медицински център, поликлиника, ДКЦ, амбулатория, медицински центрове
  cs: zdravotní středisko, poliklinika, ambulance, středisko zdraví, zdravotních středisek
  da: sundhedscenter, lægehus, sundhedshus, sundhedscentre, klinikfællesskab
  de: Gesundheitszentrum, Poliklinik, Ärztehaus, MVZ, Ärztezentrum, Ambulatorium, Gesundheitszentren
  el: κέντρο υγείας, πολυϊατρείο, ιατρείο, ΤΟΜΥ
  en: health centre, health center, outpatient clinic, polyclinic, medical centre
  es: centro de salud, ambulatorio, centro médico, ?CAP
  et: tervisekeskus, polikliinik, tervisekeskused, perearstikeskused
  fi: terveyskeskus, terveysasema, poliklinikka, terveyskeskukset, sotekeskus, sotekeskuksen
  fr: centre de santé, maison de santé, dispensaire, MSP
  ga: ionad sláinte, lárionad leighis, ionaid sláinte
  hr: dom zdravlja, poliklinika, ambulanta
  hu: egészségközpont, rendelőintézet, szakrendelő, SZTK, rendelő, egészségközpontok, rendelőintézetek
  it: casa della comunità, poliambulatorio, ambulatorio, consultorio medico, poliambulatori
  lt: poliklinika, sveikatos centras, ambulatorija
  lv: veselības centrs, poliklīnika, doktorāts
  mt: ċentru tas-saħħa, poliklinika, bereġ, polyclinic, klinika tas-saħħa
  nl: gezondheidscentrum, polikliniek, gezondheidscentra
  pl: przychodnia, ośrodek zdrowia, ośrodki zdrowia
  pt: centro de saúde, policlínica, unidade de saúde, USF, posto de saúde, unidade de saúde familiar
  ro: centru medical, policlinică, ambulatoriu, centre medicale, dispensar
  sk: zdravotné stredisko, poliklinika, ambulancia, ambulancií
  sl: zdravstveni dom, ambulanta, poliklinika, zdravstveni domovi, ZD
  sv: vårdcentral, hälsocentral, ?mottagning, läkarstation
  see: health care, general practitioner, doctor's practice, outpatient clinic, health facility, primary care
  see en: walk-in clinic

prevention:
  bg: профилактика, здравна профилактика, профилактичен, превенция на болести, профилактични
  cs: prevence nemocí, podpora zdraví, prevence, preventivní
  da: forebyggelse, sundhedsfremme
  de: Gesundheitsförderung, ?Prävention, Gesundheitsvorsorge
  el: προαγωγή υγείας, πρόληψη ασθενειών, πρόληψη
  en: disease prevention, health promotion, ?prevention
  es: promoción de la salud, prevención sanitaria, ?prevención, prevención de enfermedades
  et: tervisedendus, haiguste ennetamine, ennetus, ennetamine, ennetustöö, ennetamise
  fi: terveyden edistäminen, ennaltaehkäisy
  fr: prévention santé, promotion de la santé
  ga: cur chun cinn sláinte, cosc galar
  hr: promicanje zdravlja, prevencija bolesti, prevencija, preventivni
  hu: egészségfejlesztés, betegségmegelőzés, prevenció
  it: promozione della salute, prevenzione delle malattie, ?prevenzione, prevenzione salute
  lt: sveikatos stiprinimas, ligų prevencija, prevencija, profilaktika
  lv: veselības veicināšana, slimību profilakse, profilakse, prevencija
  mt: promozzjoni tas-saħħa, prevenzjoni tal-mard, prevenzjoni
  nl: gezondheidsbevordering, ziektepreventie
  pl: profilaktyka zdrowotna, promocja zdrowia, profilaktyka, profilaktyczny
  pt: promoção da saúde, prevenção da doença, ?prevenção, prevenir doenças
  ro: promovarea sănătății, prevenirea bolilor, ?prevenție, ?prevenire
  sk: podpora zdravia, prevencia chorôb, prevencia, preventívny, prevencií
  sl: promocija zdravja, preprečevanje bolezni, preventiva, preventivni
  sv: hälsofrämjande, förebyggande hälsoarbete
  see: public health, screening, vaccination

chronic disease:
  bg: хронично заболяване, хронична болест
  cs: chronické onemocnění, chronická nemoc
  da: kronisk sygdom
  de: chronische Krankheit, chronische Erkrankung
  el: χρόνια νόσος, χρόνια πάθηση
  en: chronic disease, long-term condition, non-communicable disease
  es: enfermedad crónica, enfermedades crónicas, enfermo crónico, ?crónico
  et: krooniline haigus
  fi: krooninen sairaus, pitkäaikaissairaus, pitkäaikaissairauden, pitkäaikainen sairaus
  fr: maladie chronique, affection de longue durée, ALD
  ga: galar ainsealach
  hr: kronična bolest
  hu: krónikus betegség
  it: malattia cronica, cronicità
  lt: lėtinė liga
  lv: hroniska slimība
  mt: marda kronika
  nl: chronische ziekte
  pl: choroba przewlekła
  pt: doença crônica, doente crónico
  ro: boală cronică, boli cronice, bolnavi cronici
  sk: chronické ochorenie
  sl: kronična bolezen
  sv: kronisk sjukdom
  see: disease, diabetes
  broader: disease

kidney disease:
  bg: бъбречно заболяване
  cs: onemocnění ledvin
  da: nyresygdom
  de: Nierenerkrankung
  el: νεφρική νόσος, νεφροπάθεια
  en: kidney disease, kidney failure
  es: enfermedad renal, insuficiencia renal
  et: neeruhaigus, neeruhaigused
  fi: munuaissairaus, munuaissairauden
  fr: maladie rénale, insuffisance rénale
  ga: galar duáin
  hr: bolest bubrega
  hu: vesebetegség
  it: malattia renale, insufficienza renale
  lt: inkstų liga
  lv: nieru slimība
  mt: mard tal-kliewi
  nl: nierziekte
  pl: choroba nerek
  pt: doença renal, insuficiência renal
  ro: boală renală, boli de rinichi, insuficiență renală
  sk: ochorenie obličiek
  sl: ledvična bolezen
  sv: njursjukdom
  see: disease, organ transplant, dialysis, kidney, nephrology
  broader: disease
  see bg: нефролог
  see el: νεφρολόγος
  see hr: nefrolozi
  see lt: nefrologas
  see lv: nefrologs
  see pl: nefrolodzy
  see sk: nefrológ

dialysis:
  bg: диализа
  cs: dialýza
  da: dialyse
  de: Dialyse, Dialysepatienten
  el: αιμοκάθαρση
  en: dialysis, haemodialysis
  es: diálisis, hemodiálisis
  et: dialüüs
  fi: dialyysi
  fr: dialyse
  ga: scagdhealú, scagdhealaithe
  hr: dijaliza
  hu: dialízis
  it: dialisi, emodialisi
  lt: dializė
  lv: dialīze
  mt: dijalisi
  nl: dialyse
  pl: dializa, dializy
  pt: diálise, hemodiálise
  ro: dializă
  sk: dialýza
  sl: dializa
  sv: dialys
  see: kidney disease, kidney

hepatitis:
  bg: хепатит, жълтеница
  cs: žloutenka, hepatitida, žloutenek
  da: leverbetændelse, hepatitis
  de: Hepatitis
  el: ηπατίτιδα
  en: hepatitis
  es: hepatitis
  et: hepatiit, hepatiidi
  fi: maksatulehdus, hepatiitti, maksatulehduksen
  fr: hépatite
  ga: heipitíteas, heipitítis
  hr: hepatitis, žutica
  hu: májgyulladás, hepatitisz
  it: epatite
  lt: hepatitas
  lv: hepatīts
  mt: epatite
  nl: hepatitis
  pl: żółtaczka, wirusowe zapalenie wątroby, WZW, żółtaczek
  pt: hepatite
  ro: hepatită
  sk: žltačka, hepatitída, žltačiek
  sl: hepatitis, zlatenica
  sv: hepatit, gulsot
  see: infectious disease, vaccination, liver
  see de: Gelbsucht, Lebererkrankung
  see en: liver disease
  see nl: leverziekte
  broader: infectious disease

tick-borne disease:
  bg: кърлежови инфекции
  cs: nemoci přenášené klíšťaty
  da: flåtbårne sygdomme
  de: zeckenübertragene Krankheiten
  el: κροτωνογενή νοσήματα
  en: tick-borne disease
  es: enfermedades transmitidas por garrapatas
  et: puukidega levivad haigused
  fi: puutiaisvälitteiset taudit
  fr: maladies à tiques
  ga: galar sceartán-iompartha
  hr: bolesti koje prenose krpelji
  hu: kullancs által terjesztett betegségek
  it: malattie trasmesse da zecche
  lt: erkių platinamos ligos
  lv: ērču pārnēsātās slimības
  mt: mard trażmess mill-qurdien
  nl: tekenziekten
  pl: choroby odkleszczowe
  pt: doenças transmitidas por carraças
  ro: boli transmise de căpușe
  sk: choroby prenášané kliešťami
  sl: klopne bolezni
  sv: fästingburna sjukdomar
  see: infectious disease, Lyme disease, tick-borne encephalitis, ticks, disease
  see bg: енцефалит
  see en: encephalitis
  see et: puugivaktsiin
  see fi: punkkirokote
  see sv: TBE-vaccin
  broader: infectious disease

Lyme disease:
  bg: лаймска болест
  cs: borelióza, borelie
  da: borreliose
  de: Borreliose
  el: νόσος του Lyme
  en: Lyme disease, Lyme, borreliosis
  es: enfermedad de Lyme, Lyme
  et: borrelioos
  fi: borrelioosi
  fr: maladie de Lyme, Lyme
  ga: galar Lyme
  hr: lajmska bolest, borelioza
  hu: Lyme-kór
  it: malattia di Lyme, Lyme
  lt: Laimo liga
  lv: Laima slimība
  mt: marda ta' Lyme
  nl: ziekte van Lyme, lyme
  pl: borelioza
  pt: doença de Lyme, Lyme
  ro: boala Lyme, Lyme
  sk: borelióza
  sl: borelioza, lymska borelioza
  sv: borrelia
  see: tick-borne disease, ticks, tick-borne encephalitis
  broader: tick-borne disease

tick-borne encephalitis:
  bg: кърлежов енцефалит
  cs: klíšťová encefalitida, klíšťovka
  da: TBE
  de: FSME
  el: κροτωνογενής εγκεφαλίτιδα
  en: tick-borne encephalitis
  es: encefalitis por garrapatas
  et: puukentsefaliit
  fi: puutiaisaivotulehdus, TBE
  fr: encéphalite à tiques
  ga: einceifilíteas sceartán-iompartha
  hr: krpeljni meningoencefalitis
  hu: kullancsencephalitis
  it: encefalite da zecche
  lt: erkinis encefalitas
  lv: ērču encefalīts
  mt: enċefalite mill-qurdien
  nl: tekenencefalitis
  pl: kleszczowe zapalenie mózgu, KZM
  pt: encefalite da carraça
  ro: encefalită de căpușă
  sk: kliešťová encefalitída
  sl: klopni meningoencefalitis
  sv: TBE
  see: tick-borne disease, Lyme disease, ticks
  broader: tick-borne disease

ticks:
  bg: кърлеж
  cs: klíště, klíšťata
  da: flåt, skovflåt, flåtbid
  de: Zecken, Zeckenbiss
  el: τσιμπούρι
  en: tick bite, ticks
  es: garrapata
  et: puuk, puugid, puugihammustus
  fi: punkki, punkin purema, punkin
  fr: tique, piqûre de tique
  ga: sceartán, sceartáin
  hr: krpelj
  hu: kullancs, kullancscsípés
  it: zecca, puntura di zecca
  lt: erkė
  lv: ērce
  mt: qurdien
  nl: tekenbeet, ?teken
  pl: kleszcz
  pt: carraça, carrapato
  ro: căpușă, mușcătură de căpușă
  sk: kliešť
  sl: klopi
  sv: fästing, fästingbett
  see: tick-borne disease, Lyme disease, tick-borne encephalitis

eye care:
  bg: офталмология, очен лекар
  cs: oční lékařství, oční lékař
  da: øjenlæge
  de: Augenarzt, Augenheilkunde
  el: οφθαλμολογία, οφθαλμίατρος
  en: eye care, ophthalmology, eye doctor
  es: oftalmología, oculista, oftalmólogo
  et: silmaarst, oftalmoloogia, silmaarsti
  fi: silmälääkäri, silmätaudit
  fr: ophtalmologie, ophtalmologue, ophtalmo
  ga: cúram súl, oftailmeolaíocht
  hr: oftalmologija, očni liječnik, okulist
  hu: szemészet, szemészeti, szemorvos
  it: oculistica, oculista, oftalmologia
  lt: oftalmologija, akių gydytojas, oftalmologas
  lv: oftalmoloģija, acu ārsts, oftalmologs
  mt: oftalmoloġija, kura tal-għajnejn
  nl: oogarts, oogheelkunde, oogartsen
  pl: okulista, okulistyka, okuliści
  pt: oftalmologia, oftalmologista
  ro: oftalmologie, oftalmolog, oculist
  sk: očný lekár, oftalmológia
  sl: oftalmologija, okulist
  sv: ögonläkare, ögonsjukvård
  see: doctor, health care, spectacles, optician, optometrist
  see bg: очни болести, очи, око
  see cs: oči, oko, zrak
  see da: øjensygdom, øjne, synsprøve, kontaktlinser
  see de: Augen, Kontaktlinsen
  see el: μάτια, όραση
  see et: silmad, nägemine
  see fi: silmät, näöntarkastus, piilolinssit
  see fr: yeux
  see ga: súil, radharc, súile
  see hr: oči, oko
  see hu: kontaktlencse, szemvizsgálat
  see lt: akys, regėjimas
  see lv: acis, redze
  see mt: għajnejn, vista
  see nl: ogen, lenzen
  see pl: oczy, wzrok
  see pt: lentes de contacto
  see sk: oči, oko, zrak
  see sl: oči, oko, vid
  see sv: ögon, kontaktlinser, synundersökning

spectacles:
  bg: очила
  cs: brýle
  da: briller
  de: Brille
  el: γυαλιά οράσεως, ?γυαλιά
  en: ?glasses
  es: gafas
  et: prillid
  fi: silmälasit
  fr: lunettes de vue, lunettes
  ga: spéaclaí
  hr: naočale
  hu: szemüveg
  it: occhiali
  lt: akiniai
  lv: brilles
  mt: nuċċalijiet
  nl: bril
  pl: okulary
  pt: óculos
  ro: ochelari
  sk: okuliare
  sl: očala
  sv: glasögon
  see: eye care, optician, optometrist

hearing:
  bg: глух, загуба на слуха, слух
  cs: neslyšící, porucha sluchu, sluch
  da: døv, hørehæmmet, hørelse
  de: Schwerhörigkeit, gehörlos, taub
  el: βαρηκοΐα, κωφός, ακοή
  en: hearing loss, deaf, hearing impaired
  es: pérdida auditiva, sordera, sordo
  et: kuulmislangus, kurt, kuulmine, kuulmise
  fi: kuulovamma, kuuro, kuulo
  fr: surdité, sourd, ?audition
  ga: bodhaire, bodhar
  hr: oštećenje sluha, gluhoća, gluh, sluh
  hu: halláskárosodás, siket
  it: sordità, ipoacusia, udito
  lt: klausos sutrikimas, kurtumas, kurčias, klausa
  lv: dzirdes traucējumi, nedzirdīgs, dzirde
  mt: telf tas-smigħ, truxija, trux, smigħ
  nl: slechthorend, gehoorverlies, doof
  pl: niedosłuch, głuchota, słuch
  pt: surdez, perda auditiva, surdo, audição
  ro: pierderea auzului, surditate, surd, auz
  sk: porucha sluchu, nepočujúci, sluch
  sl: izguba sluha, gluhost, gluh, naglušen
  sv: hörselnedsättning, döv, hörselskadad, hörsel
  see: assistive device, disability, hearing aid, ear nose throat, deaf
  see bg: уши, ухо
  see cs: uši, ucho
  see da: ører
  see en: hearing test
  see fr: audioprothésiste
  see ga: éisteacht, éisteachta
  see hr: uši, uho
  see hu: hallásvizsgálat
  see lv: dziržu
  see mt: widna, widnejn
  see pl: uszy, ucho
  see sk: uši, ucho
  see sl: uho, ušesa
  see sv: öron

hearing aid:
  bg: слухов апарат
  cs: naslouchadlo, sluchadlo
  da: høreapparat
  de: Hörgerät
  el: ακουστικά βαρηκοΐας
  en: hearing aid
  es: audífono
  et: kuuldeaparaat, kuuldeaparaadid
  fi: kuulolaite, kuulokoje
  fr: aide auditive, appareil auditif
  ga: áis éisteachta
  hr: slušni aparat
  hu: hallókészülék, hallókészülékek
  it: apparecchio acustico
  lt: klausos aparatas
  lv: dzirdes aparāts
  mt: apparat tas-smigħ
  nl: hoortoestel, hoorapparaat
  pl: aparat słuchowy
  pt: aparelho auditivo
  ro: aparat auditiv
  sk: načúvací prístroj
  sl: slušni aparat
  sv: hörapparat, hörapparater
  see: hearing, assistive device, ear nose throat
  broader: assistive device

orthopaedics:
  bg: ортопедия
  cs: ortopedie, ortoped
  da: ortopædi, ortopædkirurg
  de: Orthopädie, Orthopäde
  el: ορθοπεδική, ορθοπεδικός
  en: orthopaedics, orthopedics
  es: ortopedia
  et: ortopeedia, ortopeed
  fi: ortopedia
  fr: orthopédie
  ga: ortaipéidic
  hr: ortopedija, ortoped
  hu: ortopédia
  it: ortopedia
  lt: ortopedija, ortopedas
  lv: ortopēdija, ortopēds
  mt: ortopedija
  nl: orthopedie, orthopeed
  pl: ortopedia
  pt: ortopedia
  ro: ortopedie
  sk: ortopédia, ortopédií
  sl: ortopedija, ortoped
  sv: ortopedi, ortoped
  see: surgery, rheumatology, bone fracture, back pain, physiotherapy, rheumatism, osteoarthritis, arthritis
  see bg: счупване, кости, гръбнак
  see cs: kosti, páteř
  see da: brækket ben
  see de: Gelenkersatz
  see el: πόνος στη μέση
  see en: bones
  see es: traumatólogo
  see et: liigesed
  see fi: tekonivel, luut
  see hr: kralježnica, kosti
  see hu: gerinc, törött láb, csont
  see lt: sąnariai
  see lv: locītavas
  see mt: għadam
  see nl: gebroken been
  see pl: kręgosłup
  see sk: kosti, chrbtica
  see sl: hrbtenica, kosti
  see sv: brutet ben

rheumatology:
  bg: ревматология, ревматолог
  cs: revmatologie
  da: reumatologi
  de: Rheumatologie
  el: ρευματολογία
  en: rheumatology
  es: reumatología
  et: reumatoloogia
  fi: reumatologia
  fr: rhumatologie, rhumatologue
  ga: réamaiteolaíocht, réamaiteolaíochta
  hr: reumatologija
  hu: reumatológia
  it: reumatologia
  lt: reumatologija
  lv: reimatoloģija
  mt: rewmatoloġija
  nl: reumatologie
  pl: reumatologia
  pt: reumatologia
  ro: reumatologie
  sk: reumatológia
  sl: revmatologija
  sv: reumatologi
  see: orthopaedics, rheumatism, bone fracture, back pain, arthritis, osteoarthritis

rheumatism:
  bg: ревматизъм
  cs: revma
  da: gigt
  de: Rheuma
  el: ρευματισμοί
  en: rheumatism
  es: reumatismo, reuma
  et: reuma
  fi: reuma
  fr: rhumatisme
  ga: daitheacha
  hr: reuma
  hu: reuma
  it: reumatismi
  lt: reumatas
  lv: reimatisms
  mt: rewmatiżmu
  nl: reuma
  pl: reumatyzm
  pt: reumatismo
  ro: reumatism
  sk: reuma
  sl: revma
  sv: reumatism
  see: rheumatology, arthritis, orthopaedics, osteoarthritis, bone fracture, back pain
  broader: disease

dermatology:
  bg: дерматология
  cs: dermatologie, kožní lékař, kožní
  da: hudlæge, dermatologi
  de: Dermatologie, Hautarzt
  el: δερματολογία, δερματολόγος
  en: dermatology, dermatologist
  es: dermatología, dermatólogo
  et: dermatoloogia, nahaarst, dermatoloog, nahaarsti
  fi: ihotaudit, ihotautilääkäri
  fr: dermatologie, dermatologue, dermato
  ga: deirmeolaíocht, deirmeolaíochta
  hr: dermatologija, dermatolog, dermatolozi
  hu: bőrgyógyászat, bőrgyógyászati
  it: dermatologia, dermatologo
  lt: dermatologija, dermatologas
  lv: dermatoloģija, dermatologs
  mt: dermatoloġija
  nl: dermatologie, huidarts
  pl: dermatologia, dermatolog, dermatolodzy
  pt: dermatologia, dermatologista
  ro: dermatologie, dermatolog
  sk: dermatológia, kožný lekár, dermatológií
  sl: dermatologija, dermatolog
  sv: hudläkare, dermatologi
  see: doctor, disease, skin disease, skin cancer, eczema
  see bg: кожа, екзема, акне, псориазис
  see cs: kůže, ekzém, akné
  see da: hud, eksem, psoriasis
  see de: Haut, Neurodermitis
  see el: δέρμα
  see en: acne
  see es: acné
  see et: nahk
  see fi: iho, ihottuma
  see ga: craiceann
  see hr: ekcem, akne, psorijaza
  see hu: ekcéma
  see lt: oda
  see lv: āda
  see mt: ġilda
  see nl: huid
  see pl: łuszczyca, trądzik
  see pt: eczema, acne
  see ro: acnee, eczemă
  see sk: ekzém, akné, lupienka
  see sl: ekcem, akne, luskavica
  see sv: hud, eksem, psoriasis

skin disease:
  bg: кожни болести
  cs: kožní nemoc
  da: hudsygdom
  de: Hautkrankheit
  el: δερματοπάθεια
  en: skin disease
  es: enfermedad de la piel
  et: nahahaigus, nahahaigused
  fi: ihosairaus, ihosairauden
  fr: maladie de la peau
  ga: galar craicinn
  hr: kožna bolest
  hu: bőrbetegség
  it: malattia della pelle
  lt: odos liga
  lv: ādas slimība
  mt: mard tal-ġilda
  nl: huidziekte
  pl: choroba skóry
  pt: doença de pele
  ro: boală de piele, boli de piele
  sk: kožné ochorenie
  sl: kožna bolezen
  sv: hudsjukdom
  see: dermatology, skin cancer
  broader: disease

neurology:
  bg: неврология
  cs: neurologie, neurolog
  da: neurologi, neurolog
  de: Neurologie, Neurologe
  el: νευρολογία, νευρολόγος
  en: neurology, neurologist
  es: neurología, neurólogo
  et: neuroloogia, neuroloog
  fi: neurologia
  fr: neurologie, neurologue
  ga: néareolaíocht, néareolaíochta
  hr: neurologija, neurolog
  hu: neurológia, ideggyógyászat, neurológus
  it: neurologia
  lt: neurologija, neurologas
  lv: neiroloģija, neirologs
  mt: newroloġija, newrologu
  nl: neurologie, neuroloog
  pl: neurologia
  pt: neurologia
  ro: neurologie
  sk: neurológia, neurológií
  sl: nevrologija, nevrolog
  sv: neurologi, neurolog
  see: disease, brain, epilepsy, Parkinson's disease, dementia, stroke, migraine headache, multiple sclerosis
  see da: hjerneforskning
  see de: Nerven
  see el: νευροεπιστήμη
  see fi: aivotutkimus, hermosto
  see hu: agykutatás
  see pt: neurociência
  see sv: nerver

brain:
  bg: мозък, мозъци
  cs: mozek, mozku
  da: hjerne
  de: Gehirn
  el: εγκέφαλος
  en: brain
  es: cerebro
  et: aju
  fi: aivot
  fr: cerveau
  ga: inchinn
  hr: mozak, mozga
  hu: agy
  it: cervello
  lt: smegenys
  lv: smadzenes
  mt: moħħ
  nl: hersenen
  pl: mózg
  pt: cérebro
  ro: creier
  sk: mozog, mozgu
  sl: možgani
  sv: hjärna
  see: neurology, epilepsy, migraine headache, Parkinson's disease, multiple sclerosis, headache

epilepsy:
  bg: епилепсия
  cs: epilepsie
  da: epilepsi
  de: Epilepsie
  el: επιληψία
  en: epilepsy
  es: epilepsia
  et: epilepsia
  fi: epilepsia
  fr: épilepsie
  ga: titimeas, titimis
  hr: epilepsija
  hu: epilepszia
  it: epilessia
  lt: epilepsija
  lv: epilepsija
  mt: epilessija
  nl: epilepsie
  pl: padaczka, epilepsja, padaczek
  pt: epilepsia
  ro: epilepsie
  sk: epilepsia
  sl: epilepsija
  sv: epilepsi
  see: neurology, brain, migraine headache, Parkinson's disease, multiple sclerosis, headache
  broader: disease

depression:
  bg: депресия
  cs: deprese
  da: depression, deprimeret
  de: Depression, depressiv
  el: κατάθλιψη
  en: depression
  es: depresión, depresión mental, deprimido
  et: depressioon
  fi: masennus, masentunut
  fr: dépression
  ga: dúlagar
  hr: depresija
  hu: depresszió, depressziós
  it: depressione, depresso
  lt: depresija
  lv: depresija
  mt: dipressjoni, dwejjaq
  nl: depressie, depressief, ?somber
  pl: depresja
  pt: depressão mental, depressão, deprimido
  ro: depresie, deprimat
  sk: depresia, depresií
  sl: depresija
  sv: depression, deprimerad, nedstämd
  see: mental health, anxiety, stress, burnout, psychotherapy
  see bg: паническа атака
  see el: κρίση πανικού
  see en: panic attack
  see es: ansiolíticos, ataques de pánico
  see fi: uupumus
  see it: attacchi di panico
  see pl: nerwica
  see pt: ataques de pânico
  see ro: atac de panică, atacuri de panică
  broader: mental illness

anxiety:
  bg: тревожност
  cs: úzkost
  da: angst
  de: Angststörung, Angst
  el: άγχος, αγχώδης διαταραχή
  en: anxiety, anxious, anxiety disorder
  es: ansiedad
  et: ärevus, ärevushäire
  fi: ahdistus, ahdistunut
  fr: anxiété
  ga: imní
  hr: anksioznost, tjeskoba
  hu: szorongás
  it: ansia
  lt: nerimas
  lv: trauksme
  mt: ansjetà
  nl: angststoornis, angst
  pl: zaburzenia lękowe
  pt: ansiedade
  ro: anxietate
  sk: úzkosť
  sl: tesnoba, anksioznost
  sv: ångest
  see: depression, mental health, stress, burnout
  broader: mental illness

stress:
  bg: стрес, стресов
  cs: stres, stresový
  da: stress
  de: Stress
  el: στρες
  en: ?stress
  es: estrés
  et: stress
  fi: stressi
  fr: stress
  ga: strus
  hr: stres, stresan
  hu: stressz
  it: stress
  lt: stresas
  lv: stress
  mt: stress
  nl: stress
  pl: stres
  pt: stress
  ro: stres
  sk: stres, stresový
  sl: stres, stresen
  sv: stress
  see: depression, burnout, anxiety

autism:
  bg: аутизъм, аутист, аутистичен спектър
  cs: autismus, autista
  da: autisme
  de: Autismus
  el: αυτισμός, αυτιστικός
  en: autism, autistic, autism spectrum
  es: autismo, autista, ?TEA
  et: autism
  fi: autismi
  fr: autisme, autiste, TSA
  ga: uathachas, uathachais
  hr: autizam, autist, spektar autizma
  hu: autizmus
  it: autismo, spettro autistico, autistico
  lt: autizmas
  lv: autisms
  mt: awtiżmu
  nl: autisme
  pl: autyzm, autystyczny, spektrum autyzmu
  pt: autismo, autista
  ro: autism, autist, TSA, copii cu autism
  sk: autizmus, autista
  sl: avtizem, avtist, spekter avtizma
  sv: autism
  see: mental health, disability, ADHD
  see en: neurodiversity

ADHD:
  bg: СДВХ
  cs: ADHD
  da: ADHD
  de: ADHS
  el: ΔΕΠΥ
  en: ADHD
  es: TDAH, hiperactividad
  et: ATH
  fi: ADHD
  fr: TDAH, hyperactivité
  ga: ADHD
  hr: ADHD
  hu: ADHD
  it: ADHD, iperattività
  lt: ADHD
  lv: UDHS
  mt: ADHD
  nl: ADHD
  pl: ADHD
  pt: PHDA, hiperatividade, TDAH
  ro: ADHD
  sk: ADHD
  sl: ADHD
  sv: adhd
  see: autism

sleep:
  bg: сън, спя, спане
  cs: spánek, spát, spaní, spánku
  da: søvn, sove
  de: Schlaf
  el: ύπνος
  en: sleep
  es: ?sueño, dormir, dormir bien
  et: uni, magamine, magamise
  fi: uni, nukkua, nukkuminen, unen
  fr: sommeil, dormir
  ga: codladh, codlata
  hr: spavanje, spavati
  hu: alvás, aludni
  it: sonno, dormire
  lt: miegas
  lv: miegs
  mt: irqad, rqad
  nl: slaap
  pl: ?sen, spanie, snu
  pt: sono, dormir
  ro: somn, dormit
  sk: spánok, spať, spánku
  sl: spanje, spati
  sv: sömn, sova
  see: health, mental health, sleep disorder, sleep apnoea

sleep disorder:
  bg: безсъние
  cs: nespavost
  da: søvnløshed, søvnproblemer
  de: Schlafstörung, Schlaflosigkeit
  el: αϋπνία
  en: insomnia, sleep disorder, sleeping problems
  es: trastorno del sueño, insomnio
  et: unetus, unehäire
  fi: unettomuus, unihäiriö
  fr: insomnie, troubles du sommeil
  ga: neamhchodladh
  hr: nesanica, poremećaj spavanja
  hu: álmatlanság, alvászavar
  it: insonnia, disturbo del sonno
  lt: nemiga
  lv: bezmiegs
  mt: insomnja
  nl: slapeloosheid, slaapstoornis, slaapproblemen
  pl: bezsenność
  pt: insônia, distúrbios do sono
  ro: insomnie, tulburări de somn
  sk: nespavosť
  sl: nespečnost, nespečen
  sv: sömnlöshet, sömnproblem
  see: sleep

pain:
  bg: болка, боли
  cs: bolest, bolí
  da: smerte, ondt
  de: Schmerzen
  el: πόνος
  en: pain
  es: dolor
  et: valu
  fi: kipu, särky, kivut
  fr: douleur
  ga: ?pian, pianta
  hr: bol
  hu: fájdalom, fájdalmak
  it: dolore
  lt: skausmas
  lv: sāpes
  mt: uġigħ
  nl: pijn, pijnklachten
  pl: ból
  pt: dor, ?dores
  ro: durere
  sk: bolesť, bolí
  sl: bolečina, boli
  sv: smärta, värk, ?ont
  see: therapy, painkiller, migraine headache, headache, anaesthesia, back pain
  see fi: kivunhoidon

painkiller:
  bg: обезболяващо
  cs: analgetikum
  da: smertestillende
  de: Schmerzmittel
  el: αναλγητικό, παυσίπονο
  en: painkiller, analgesic
  es: analgésico
  et: valuvaigisti
  fi: kipulääke, särkylääke
  fr: antidouleur, antalgique
  ga: pianmhúchán, pianmhúcháin
  hr: lijek protiv bolova
  hu: fájdalomcsillapító
  it: antidolorifico, analgesico
  lt: vaistai nuo skausmo
  lv: pretsāpju līdzeklis, pretsāpju zāles
  mt: painkiller
  nl: pijnstiller
  pl: lek przeciwbólowy
  pt: analgésico
  ro: analgezic
  sk: analgetikum, analgetiku
  sl: protibolečinsko zdravilo
  sv: smärtstillande
  see: pain, medicine, headache, back pain, migraine headache
  broader: medicine

migraine headache:
  bg: мигрена
  cs: migréna
  da: migræne
  de: Migräne
  el: ημικρανία
  en: migraine
  es: migraña
  et: migreen
  fi: migreeni
  fr: migraine
  ga: mígréin
  hr: migrena
  hu: migrén
  it: emicrania
  lt: migrena
  lv: migrēna
  mt: emigranja
  nl: migraine
  pl: migrena
  pt: enxaqueca
  ro: migrenă
  sk: migréna
  sl: migrena
  sv: migrän
  see: pain, headache, neurology, brain, epilepsy, Parkinson's disease, multiple sclerosis, painkiller
  broader: headache

anaesthesia:
  bg: анестезия, анестезиология, упойка
  cs: anestezie, anesteziologie, narkóza, uspání, anesteziolog
  da: anæstesi, bedøvelse, narkose
  de: Anästhesie, Narkose
  el: αναισθησία, αναισθησιολογία, αναισθησιολόγος
  en: anaesthesia, anesthesia, anaesthetist
  es: anestesia, anestesiología
  et: anestesioloogia, narkoos, tuimastus, anestesioloog
  fi: anestesia, nukutus, puudutus, nukutuksen, puudutuksen
  fr: anesthésie, anesthésiste
  ga: ainéistéise
  hr: anestezija, anesteziologija
  hu: altatás, érzéstelenítés, aneszteziológia, aneszteziológiai
  it: anestesia, anestesista
  lt: anestezija, anesteziologija, narkozė
  lv: anestēzija, narkoze
  mt: anestesija
  nl: anesthesie, narcose, verdoving
  pl: znieczulenie, anestezjologia, narkoza
  pt: anestesia, anestesiologia
  ro: anestezie, anesteziologie
  sk: anestézia, anestéziológia, narkóza, anestézií, anestéziológií
  sl: anestezija, anesteziologija, narkoza, anesteziolog
  sv: anestesi, narkos, bedövning
  see: surgery, intensive care, pain

hygiene:
  bg: хигиена, хигиенен, хигиенни
  cs: hygiena, hygienický
  da: hygiejne
  de: Hygiene
  el: υγιεινή
  en: hygiene
  es: higiene
  et: hügieen
  fi: hygienia
  fr: hygiène
  ga: sláinteachas, sláinteachais
  hr: higijena
  hu: higiénia, higiéniák
  it: igiene
  lt: higiena
  lv: higiēna
  mt: iġjene
  nl: hygiëne
  pl: higiena
  pt: higiene
  ro: igienă
  sk: hygiena, hygienický
  sl: higiena
  sv: hygien, vårdhygien
  see: infectious disease, hospital, disinfection, hospital infection, protective equipment
  see bg: стерилизация, миене на ръце
  see cs: sterilizace, mytí rukou
  see da: sterilisation, håndvask, håndsprit
  see de: Sterilisation, Hände waschen
  see el: αποστείρωση
  see en: sterilisation, hand sanitiser
  see es: esterilización, gel hidroalcohólico
  see et: steriliseerimine, kätepesu, steriliseerimise
  see fi: sterilointi, käsidesi, käsien pesu
  see fr: stérilisation, gel hydroalcoolique
  see ga: steiriliú, steirilithe
  see hr: sterilizacija, pranje ruku
  see hu: sterilizálás, kézmosás, kézfertőtlenítő
  see it: sterilizzazione
  see lt: sterilizacija
  see lv: sterilizācija
  see mt: sterilizzazzjoni
  see nl: handen wassen
  see pl: sterylizacja, mycie rąk
  see pt: esterilização, álcool gel
  see ro: sterilizare
  see sk: sterilizácia, umývanie rúk
  see sl: sterilizacija, umivanje rok
  see sv: sterilisering, handtvätt, handsprit

disinfection:
  bg: дезинфекция, дезинфектант
  cs: dezinfekce, dezinfikovat, dezinfekční
  da: desinfektion, desinficere
  de: Desinfektion, desinfizieren, Desinfektionsmittel
  el: απολύμανση, αντισηπτικό
  en: disinfection
  es: desinfección, desinfectar
  et: desinfitseerimine, desinfitseerija, desinfitseerimise
  fi: desinfiointi, desinfioida, desinfioinnin
  fr: désinfection
  ga: díghalrú, díghalraithe
  hr: dezinfekcija, dezinficijens, dezinficirati
  hu: fertőtlenítés
  it: disinfezione, disinfettante, sanificazione
  lt: dezinfekcija, dezinfekuoti, dezinfekcinis skystis
  lv: dezinfekcija, dezinficēt
  mt: diżinfettazzjoni
  nl: desinfectie, ontsmetten
  pl: dezynfekcja, dezynfekować, płyn do dezynfekcji
  pt: desinfeção, desinfetante
  ro: dezinfecție
  sk: dezinfekcia, dezinfikovať, dezinfekcií
  sl: razkuževanje, razkužilo, razkužiti
  sv: desinfektion, desinficera
  see: hygiene, hospital infection
  broader: hygiene

protective equipment:
  bg: лични предпазни средства
  cs: ochranné pomůcky, ochranných pomůcek
  da: værnemidler
  de: Schutzausrüstung, ?PSA, Schutzkleidung
  el: μέσα ατομικής προστασίας, ΜΑΠ
  en: protective equipment, PPE
  es: equipo de protección individual, EPI
  et: isikukaitsevahendid
  fi: henkilönsuojain, suojavarusteet, suojavaate
  fr: équipement de protection individuelle, EPI
  ga: trealamh cosanta
  hr: zaštitna oprema
  hu: védőfelszerelés, egyéni védőeszköz
  it: dispositivi di protezione individuale, DPI
  lt: asmeninės apsaugos priemonės
  lv: individuālie aizsardzības līdzekļi
  mt: tagħmir protettiv
  nl: beschermingsmiddelen, PBM
  pl: środki ochrony indywidualnej
  pt: equipamento de proteção individual, EPI
  ro: echipament de protecție
  sk: ochranné pomôcky, ochranných pomôcok
  sl: osebna varovalna oprema
  sv: skyddsutrustning, skyddskläder
  see: hygiene, occupational health, face mask, helmet
  see bg: ръкавици, предпазна каска
  see cs: rukavice
  see da: handsker, arbejdstøj, sikkerhedssko
  see de: Schutzhandschuhe
  see el: γάντια
  see en: safety gloves, hard hat
  see es: guantes, casco de obra
  see et: kindad
  see fi: työvaatteet
  see fr: gants, casque de chantier
  see ga: lámhainní
  see hr: rukavice
  see hu: munkaruha, védőkesztyű
  see it: guanti, casco da lavoro
  see lt: pirštinės
  see lv: cimdi
  see mt: ingwanti
  see nl: veiligheidsschoenen, werkkleding
  see pl: rękawice ochronne, rękawiczki
  see pt: luvas, capacete de obra
  see ro: mănuși, cască de protecție
  see sk: rukavice
  see sl: rokavice
  see sv: skyddshandskar, arbetskläder

face mask:
  bg: маска, предпазна маска
  cs: rouška, respirátor, roušek
  da: mundbind, maske
  de: Atemschutzmaske, ?Maske, FFP2, Mundschutz, Schutzmaske
  el: μάσκα προσώπου, μάσκες
  en: face mask
  es: mascarilla, FFP2
  et: kaitsemask, maskid, respiraator
  fi: hengityssuojain, kasvomaski
  fr: masque chirurgical, masques, masque FFP2, masque de protection
  ga: masc aghaidhe, maisc
  hr: zaštitna maska, maske
  hu: szájmaszk, maszk
  it: mascherina, FFP2, mascherine
  lt: apsauginė kaukė, kaukės, respiratorius
  lv: sejas maska, maskas, respirators
  mt: maskra
  nl: mondkapje, mondmasker
  pl: maseczka, maseczek, maseczki
  pt: máscara cirúrgica, máscaras
  ro: mască de protecție, ?măști, ?mască, măști FFP2
  sk: rúško, respirátor
  sl: zaščitna maska, maske
  sv: munskydd, ansiktsmask
  see: protective equipment, mask mandate, helmet
  broader: protective equipment

side effect:
  bg: нежелана лекарствена реакция, странични ефекти, странична реакция, нежелани реакции
  cs: nežádoucí účinek, vedlejší účinek
  da: bivirkning
  de: Nebenwirkung
  el: ανεπιθύμητη ενέργεια, παρενέργεια
  en: side effect, adverse reaction, adverse effects
  es: efecto secundario, reacción adversa, efectos adversos
  et: kõrvaltoime
  fi: haittavaikutus, sivuvaikutus, haittavaikutukset, sivuvaikutukset
  fr: effet secondaire, effet indésirable
  ga: fo-iarsma, frithghníomh díobhálach
  hr: nuspojava
  hu: mellékhatás
  it: effetto collaterale, reazione avversa
  lt: šalutinis poveikis
  lv: blakusparādība, zāļu blakne
  mt: effett sekondarju
  nl: bijwerking
  pl: działanie niepożądane, skutek uboczny, skutki uboczne
  pt: efeito secundário, reação adversa, efeitos colaterais, reações adversas, efeito colateral
  ro: efect secundar, reacție adversă, reacții adverse, efecte secundare, efecte adverse
  sk: nežiaduci účinok, vedľajší účinok
  sl: neželeni učinek, stranski učinek, neželeni učinki, stranski učinki
  sv: biverkning
  see: medicine, vaccination, pharmacovigilance, medicine authorisation
  see de: Impfschäden

pharmacovigilance:
  bg: лекарствена безопасност
  cs: farmakovigilance
  da: lægemiddelovervågning
  de: Pharmakovigilanz, Arzneimittelsicherheit
  el: φαρμακοεπαγρύπνηση
  en: pharmacovigilance, drug safety
  es: farmacovigilancia
  et: ravimiohutus
  fi: lääketurvallisuus, lääketurvallisuuden
  fr: pharmacovigilance
  ga: faireachas cógas
  hr: farmakovigilancija
  hu: farmakovigilancia, farmakovigilanciák
  it: farmacovigilanza
  lt: farmakologinis budrumas
  lv: farmakovigilance
  mt: farmakoviġilanza
  nl: geneesmiddelenbewaking
  pl: nadzór nad bezpieczeństwem farmakoterapii
  pt: farmacovigilância
  ro: farmacovigilență
  sk: farmakovigilancia
  sl: farmakovigilanca
  sv: läkemedelssäkerhet
  see: side effect

dietary supplement:
  bg: хранителна добавка
  cs: doplněk stravy, doplňky stravy
  da: kosttilskud
  de: Nahrungsergänzungsmittel, Nahrungsergänzung
  el: συμπλήρωμα διατροφής
  en: dietary supplement, food supplement, supplements, nutritional supplements
  es: complemento alimenticio, suplemento alimenticio, suplementos
  et: toidulisand, toidulisandid
  fi: ravintolisä
  fr: complément alimentaire
  ga: forlíonadh bia
  hr: dodatak prehrani, dodaci prehrani, suplementi
  hu: étrend-kiegészítő, étrendkiegészítők
  it: integratore alimentare, integratori, integratori alimentari
  lt: maisto papildas, papildai
  lv: uztura bagātinātājs
  mt: suppliment tal-ikel, supplimenti
  nl: voedingssupplement, supplementen
  pl: suplement diety, suplementy
  pt: suplemento alimentar, suplementos
  ro: supliment alimentar, suplimente, suplimente alimentare
  sk: výživový doplnok, výživové doplnky
  sl: prehransko dopolnilo, dodatki k prehrani
  sv: kosttillskott
  see: nutrition, medicine, vitamins
  see cs: minerály

vitamins:
  bg: витамини
  cs: vitamíny
  da: vitaminer, vitaminpiller
  de: Vitamine
  el: βιταμίνες
  en: vitamins
  es: vitaminas
  et: vitamiinid
  fi: vitamiinit, vitamiini
  fr: vitamines
  ga: vitimíní, vitimín
  hr: vitamini
  hu: vitaminok, vitamin
  it: vitamine
  lt: vitaminai
  lv: vitamīni
  mt: vitamini
  nl: vitaminen
  pl: witaminy
  pt: vitaminas
  ro: vitamine
  sk: vitamíny
  sl: vitamini
  sv: vitaminer
  see: dietary supplement
  broader: dietary supplement

alternative medicine:
  bg: алтернативна медицина
  cs: alternativní medicína
  da: alternativ behandling
  de: Naturheilkunde, Heilpraktiker
  el: εναλλακτική ιατρική, εναλλακτικές θεραπείες
  en: alternative medicine, naturopath
  es: medicina alternativa, medicina natural, naturópata, remedios naturales
  et: alternatiivmeditsiin, loodusravi
  fi: vaihtoehtohoito, vaihtoehtohoidon
  fr: médecine douce, naturopathe
  ga: leigheas malartach
  hr: alternativna medicina, prirodno liječenje
  hu: alternatív gyógyászat, természetgyógyászat, természetgyógyászati
  it: medicina alternativa, naturopata, rimedi naturali
  lt: alternatyvioji medicina, liaudies medicina
  lv: alternatīvā medicīna, tautas medicīna
  mt: mediċina alternattiva
  nl: alternatieve geneeswijze
  pl: medycyna alternatywna, medycyna naturalna
  pt: medicina alternativa, naturopatia, remédios naturais
  ro: medicină alternativă, naturist, remedii naturiste
  sk: alternatívna medicína
  sl: alternativna medicina, naravno zdravljenje
  sv: alternativmedicin
  see: therapy, medicinal plant, homeopathy, acupuncture, health
  see bg: билки, билкар, билка за здраве
  see cs: čínská medicína
  see el: βότανα
  see en: herbal medicine, herbal remedies
  see pt: ervanária
  see ro: plafar
  see sk: čínska medicína, bylinkárstvo

homeopathy:
  bg: хомеопатия
  cs: homeopatie
  da: homøopati
  de: Homöopathie
  el: ομοιοπαθητική
  en: homeopathy, homeopathic
  es: homeopatía
  et: homöopaatia
  fi: homeopatia
  fr: homéopathie
  ga: hoiméapaite
  hr: homeopatija
  hu: homeopátia, homeopátiák
  it: omeopatia
  lt: homeopatija
  lv: homeopātija
  mt: omeopatija
  nl: homeopathie
  pl: homeopatia
  pt: homeopatia
  ro: homeopatie
  sk: homeopatia, homeopatií
  sl: homeopatija
  sv: homeopati
  see: alternative medicine, acupuncture, medicinal plant
  broader: alternative medicine

medical cannabis:
  bg: медицински канабис
  cs: léčebné konopí
  da: medicinsk cannabis
  de: medizinisches Cannabis
  el: φαρμακευτική κάνναβη
  en: medical cannabis
  es: cannabis medicinal
  et: meditsiiniline kanep
  fi: lääkekannabis
  fr: cannabis thérapeutique
  ga: cannabas leighis
  hr: medicinska konoplja
  hu: orvosi kannabisz
  it: cannabis terapeutica
  lt: medicininės kanapės
  lv: medicīniskās kaņepes
  mt: kannabis medika
  nl: medicinale cannabis
  pl: medyczna marihuana, konopie lecznicze
  pt: canábis medicinal
  ro: canabis medicinal
  sk: liečebné konope
  sl: medicinska konoplja
  sv: medicinsk cannabis
  see: medicine, addiction, cannabis
  see bg: CBD
  see cs: CBD
  see hr: CBD
  see pl: CBD
  see sk: CBD
  see sl: CBD
  broader: cannabis

cannabis:
  bg: коноп, марихуана
  cs: konopí, marihuana
  da: cannabis, marihuana
  de: Cannabis, Marihuana
  el: κάνναβη
  en: cannabis, marijuana
  es: marihuana
  et: marihuaana
  fi: kannabis
  fr: cannabis
  ga: cannabas, cannabais
  hr: kanabis, marihuana
  hu: kannabisz, marihuána
  it: marijuana
  lt: kanapės, marihuana
  lv: marihuāna
  mt: kannabis
  nl: wiet, marihuana
  pl: marihuana
  pt: canábis, marijuana, maconha
  ro: canabis, marijuana
  sk: marihuana
  sl: konoplja, marihuana, kanabis
  sv: cannabis, marijuana
  see: medical cannabis, illegal drugs

assistive device:
  bg: помощни средства
  cs: kompenzační pomůcka, kompenzačních pomůcek
  da: hjælpemiddel, hjælpemidler
  de: ?Hilfsmittel
  el: βοήθημα
  en: assistive device, mobility aid
  es: ayudas técnicas, productos de apoyo
  et: abivahend, abivahendid
  fi: apuväline, apuvälineet
  fr: aide technique, matériel PMR
  ga: áis chúnta
  hr: ortopedsko pomagalo
  hu: gyógyászati segédeszköz, segédeszköz
  it: ?ausilio, protesi e ausili
  lt: techninės pagalbos priemonė, kompensuojamoji technika
  lv: tehniskais palīglīdzeklis, tehniskie palīglīdzekļi
  mt: apparat ta' assistenza
  nl: ?hulpmiddel
  pl: sprzęt rehabilitacyjny
  pt: produtos de apoio, ajudas técnicas
  ro: dispozitiv asistiv
  sk: kompenzačná pomôcka, kompenzačných pomôcok
  sl: ortopedski pripomoček
  sv: hjälpmedel
  see: medical device, disability, wheelchair, prosthesis, rehabilitation, hearing
  see bg: патерици
  see cs: vozík, berle
  see de: Hilfsmittelverzeichnis
  see el: πατερίτσες
  see en: crutches
  see es: ortopedia técnica, muletas
  see et: kepid
  see fi: rollaattori, apuvälinelainaamo
  see fr: lit médicalisé
  see hr: štake
  see hu: járókeret, járókeretek
  see it: ortopedia sanitaria
  see lt: vežimėlis, ramentai
  see lv: kruķi
  see nl: kunstbeen
  see pt: andarilho, cama articulada, muletas
  see ro: cârje, cadru de mers
  see sk: vozík, barle
  see sl: voziček, bergle, vozička
  see sv: rullator, hjälpmedelscentral

speech therapy:
  bg: логопед, логопедия
  cs: logopedie, logoped
  da: logopædi, talepædagog
  de: Logopädie, Logopäde, Sprachtherapie
  el: λογοθεραπεία, λογοθεραπευτής
  en: speech therapy, speech therapist
  es: logopedia, logopeda
  et: logopeed, kõneravi, logopeedid
  fi: puheterapia, puheterapeutti
  fr: orthophonie, orthophoniste, logopédie
  ga: teiripe urlabhra, teiripeoir urlabhra
  hr: logoped, logopedija
  hu: logopédia, logopédus, logopédiai
  it: logopedia, logopedista
  lt: logopedas, logopedija
  lv: logopēds, logopēdija
  mt: terapija tat-taħdit, logopedija
  nl: logopedie, logopedist
  pl: logopeda, logopedia, logopedzi
  pt: terapia da fala, terapeuta da fala, fonoaudiologia
  ro: logopedie, logoped, logopezi
  sk: logopédia, logopéd, logopédií
  sl: logopedija, logoped, logopedinja
  sv: logoped, logopedi, talterapi
  see: therapy, rehabilitation
  see bg: заекване
  see cs: koktání
  see es: tartamudez, problemas del habla
  see fr: bégaiement
  see hr: mucanje
  see it: balbuzie
  see pl: jąkanie
  see pt: gaguez
  see ro: bâlbâială
  see sk: zajakávanie
  see sl: jecljanje
  broader: therapy

informal carer:
  bg: болногледач
  cs: neformální pečující
  da: pårørende, omsorgsperson, pårørendestøtte, passe syge forældre
  de: pflegende Angehörige, häusliche Betreuung
  el: φροντιστής
  en: informal carer, family carer, caregiver, carers, caring for relative
  es: cuidador, cuidadora, cuidador familiar, cuidadores familiares
  et: omastehooldaja
  fi: omaishoitaja, omaishoito, omaishoidon
  fr: aidant familial, proche aidant, garde-malade, aidants
  ga: cúramóir, cúramóir teaghlaigh, cúramóirí, cúramóra
  hr: njegovatelj
  hu: gondozó, családi gondozó, hozzátartozó ápolása
  it: caregiver, assistenza familiari, caregiver familiare
  lt: artimasis slaugytojas
  lv: aprūpētājs
  mt: carer, persuna li tieħu ħsieb, carers tal-familja
  nl: mantelzorg, mantelzorger, zorgen voor ouders
  pl: opiekun osoby niepełnosprawnej, opiekun nieformalny, opiekunowie rodzinni
  pt: cuidador informal, cuidadores informais, cuidador, estatuto do cuidador
  ro: îngrijitor
  sk: opatrovateľ
  sl: oskrbovalec družinskega člana
  sv: anhörigvårdare, anhörigstöd
  see: home care, nursing care, disability, personal assistance
  see bg: социален асистент
  see et: hoolduskoormus
  see fi: omaishoidon tuki
  see it: badante, assistente familiare
  see lv: asistents
  see ro: însoțitor

health expenditure:
  bg: разходи за здравеопазване
  cs: výdaje na zdravotnictví
  da: sundhedsudgifter
  de: Gesundheitsausgaben, Krankheitskosten, Gesundheitskosten
  el: δαπάνες υγείας
  en: health expenditure, health spending, healthcare costs
  es: gasto sanitario
  et: tervishoiukulud
  fi: terveydenhuoltomenot, terveysmenot
  fr: dépenses de santé
  ga: caiteachas sláinte
  hr: troškovi zdravstva, izdaci za zdravstvo
  hu: egészségügyi kiadás
  it: spesa sanitaria
  lt: sveikatos priežiūros išlaidos
  lv: veselības aprūpes izdevumi
  mt: nefqa tas-saħħa
  nl: zorgkosten, zorguitgaven
  pl: wydatki na ochronę zdrowia, wydatki na zdrowie
  pt: despesa em saúde
  ro: cheltuieli cu sănătatea
  sk: výdavky na zdravotníctvo
  sl: izdatki za zdravstvo
  sv: hälso- och sjukvårdskostnader, vårdkostnader
  see: health care, health insurance

disease registry:
  bg: регистър на заболяванията
  cs: zdravotnický registr
  da: sygdomsregister, patientregister, sygdomsregistre, patientregistre
  de: Gesundheitsregister, Patientenregister, Krankheitsregister
  el: μητρώο ασθενών
  en: disease registry, patient registry
  es: registro de pacientes, registro de enfermedades
  et: terviseregister
  fi: terveysrekisteri, hoitoilmoitusrekisteri
  fr: registre de patients
  ga: clárlann galar
  hr: registar bolesti
  hu: betegségregiszter
  it: registro di patologia
  lt: ligų registras
  lv: slimību reģistrs, pacientu reģistrs
  mt: reġistru tal-mard
  nl: patiëntenregister
  pl: rejestr chorób
  pt: registo de doenças
  ro: registru de boli
  sk: register chorôb
  sl: register bolezni
  sv: patientregister, kvalitetsregister
  see: health data, epidemiology, cancer registry

cancer registry:
  bg: раков регистър
  cs: onkologický registr
  da: cancerregister, cancerregistre
  de: Krebsregister
  el: μητρώο νεοπλασιών
  en: cancer registry
  es: registro de cáncer
  et: vähiregister
  fi: syöpärekisteri
  fr: registre des cancers
  ga: clárlann ailse
  hr: registar za rak
  hu: rákregiszter
  it: registro tumori
  lt: vėžio registras
  lv: vēža reģistrs
  mt: reġistru tal-kanċer
  nl: kankerregistratie
  pl: rejestr nowotworów
  pt: registo oncológico
  ro: registru de cancer
  sk: národný onkologický register
  sl: register raka
  sv: cancerregister
  see: disease registry, cancer
  broader: disease registry

hospital information system:
  bg: болнична информационна система
  cs: nemocniční informační systém, NIS
  da: hospitalssystem
  de: Krankenhausinformationssystem, KIS
  el: πληροφοριακό σύστημα νοσοκομείου
  en: hospital information system, clinical software
  es: sistema de información hospitalaria
  et: haigla infosüsteem
  fi: sairaalan tietojärjestelmä, asiakas- ja potilastietojärjestelmä, potilastietojärjestelmä
  fr: système d'information hospitalier, SIH
  ga: córas faisnéise ospidéil
  hr: bolnički informacijski sustav
  hu: kórházi informatikai rendszer, kórházi információs rendszer
  it: sistema informativo ospedaliero
  lt: ligoninės informacinė sistema
  lv: slimnīcas informācijas sistēma
  mt: sistema tal-informazzjoni tal-isptar
  nl: ziekenhuisinformatiesysteem, ZIS
  pl: szpitalny system informatyczny
  pt: sistema de informação hospitalar
  ro: sistem informatic spitalicesc
  sk: nemocničný informačný systém, NIS
  sl: bolnišnični informacijski sistem
  sv: vårdinformationssystem, vårdsystem, journalsystem
  see: hospital, electronic health record, FHIR, medical practice software
  broader: eHealth
  see da: sundheds-it
  see es: software médico
  see fr: logiciel médical
  see it: software medico
  see pt: software médico

FHIR:
  bg: FHIR
  cs: FHIR
  da: FHIR
  de: FHIR
  el: FHIR
  en: FHIR
  es: FHIR
  et: FHIR
  fi: FHIR
  fr: FHIR
  ga: FHIR
  hr: FHIR
  hu: FHIR
  it: FHIR
  lt: FHIR
  lv: FHIR
  mt: FHIR
  nl: FHIR
  pl: FHIR
  pt: FHIR
  ro: FHIR
  sk: FHIR
  sl: FHIR
  sv: FHIR
  see: health data, HL7, DICOM, openEHR, electronic health record, medical terminology
  see bg: медицински стандарт
  see de: ISiK
  broader: HL7

HL7:
  bg: HL7
  cs: HL7
  da: HL7
  de: HL7
  el: HL7
  en: HL7
  es: HL7
  et: HL7
  fi: HL7
  fr: HL7
  ga: HL7
  hr: HL7
  hu: HL7
  it: HL7
  lt: HL7
  lv: HL7
  mt: HL7
  nl: HL7
  pl: HL7
  pt: HL7
  ro: HL7
  sk: HL7
  sl: HL7
  sv: HL7
  see: FHIR, DICOM

DICOM:
  bg: DICOM
  cs: DICOM
  da: DICOM
  de: DICOM
  el: DICOM
  en: DICOM
  es: DICOM
  et: DICOM
  fi: DICOM
  fr: DICOM
  ga: DICOM
  hr: DICOM
  hu: DICOM
  it: DICOM
  lt: DICOM
  lv: DICOM
  mt: DICOM
  nl: DICOM
  pl: DICOM
  pt: DICOM
  ro: DICOM
  sk: DICOM
  sl: DICOM
  sv: DICOM
  see: FHIR, medical imaging, HL7

openEHR:
  bg: openEHR
  cs: openEHR
  da: openEHR
  de: openEHR
  el: openEHR
  en: openEHR
  es: openEHR
  et: openEHR
  fi: openEHR
  fr: openEHR
  ga: openEHR
  hr: openEHR
  hu: openEHR
  it: openEHR
  lt: openEHR
  lv: openEHR
  mt: openEHR
  nl: openEHR
  pl: openEHR
  pt: openEHR
  ro: openEHR
  sk: openEHR
  sl: openEHR
  sv: openEHR
  see: FHIR, electronic health record

medical terminology:
  bg: медицинска терминология
  cs: lékařská terminologie
  da: sundhedsterminologi
  de: medizinische Terminologie
  el: ιατρική ορολογία
  en: medical terminology, medical coding
  es: terminología médica, codificación clínica
  et: meditsiiniterminoloogia
  fi: lääketieteen termistö
  fr: terminologie médicale, codage médical
  ga: téarmaíocht leighis
  hr: medicinsko nazivlje
  hu: orvosi terminológia
  it: terminologia medica
  lt: medicinos terminija
  lv: medicīnas terminoloģija
  mt: terminoloġija medika
  nl: medische terminologie
  pl: terminologia medyczna
  pt: terminologia médica
  ro: terminologie medicală
  sk: medicínska terminológia
  sl: medicinska terminologija
  sv: medicinsk terminologi
  see: FHIR, ICD-10, SNOMED CT, LOINC, diagnosis

SNOMED CT:
  bg: SNOMED CT
  cs: SNOMED CT
  da: SNOMED CT
  de: SNOMED CT
  el: SNOMED CT
  en: SNOMED CT
  es: SNOMED CT
  et: SNOMED CT
  fi: SNOMED CT
  fr: SNOMED CT
  ga: SNOMED CT
  hr: SNOMED CT
  hu: SNOMED CT
  it: SNOMED CT
  lt: SNOMED CT
  lv: SNOMED CT
  mt: SNOMED CT
  nl: SNOMED CT
  pl: SNOMED CT
  pt: SNOMED CT
  ro: SNOMED CT
  sk: SNOMED CT
  sl: SNOMED CT
  sv: SNOMED CT
  see: medical terminology, LOINC
  broader: medical terminology

LOINC:
  bg: LOINC
  cs: LOINC
  da: LOINC
  de: LOINC
  el: LOINC
  en: LOINC
  es: LOINC
  et: LOINC
  fi: LOINC
  fr: LOINC
  ga: LOINC
  hr: LOINC
  hu: LOINC
  it: LOINC
  lt: LOINC
  lv: LOINC
  mt: LOINC
  nl: LOINC
  pl: LOINC
  pt: LOINC
  ro: LOINC
  sk: LOINC
  sl: LOINC
  sv: LOINC
  see: medical terminology, SNOMED CT
  broader: medical terminology

wearable:
  bg: носимо устройство
  cs: nositelná elektronika
  da: wearable
  de: Wearable
  el: φορετή συσκευή
  en: wearable
  es: dispositivo vestible
  et: kantav seade
  fi: puettava laite
  fr: objet connecté santé, technologie portable
  ga: feiste inchaite
  hr: nosivi uređaj
  hu: viselhető eszköz
  it: dispositivo indossabile
  lt: dėvimasis įrenginys
  lv: valkājamā ierīce
  mt: apparat li jintlibes
  nl: wearable
  pl: urządzenie ubieralne
  pt: dispositivo vestível
  ro: dispozitiv purtabil
  sk: nositeľná elektronika
  sl: nosljiva naprava
  sv: kroppsnära teknik
  see: telemedicine, smartwatch, fitness tracker, health app, health data

smartwatch:
  bg: смарт часовник
  cs: chytré hodinky, chytrých hodinek
  da: smartwatch, smartur
  de: Smartwatch
  el: έξυπνο ρολόι, smartwatch
  en: smartwatch, smart watch
  es: reloj inteligente, smartwatch
  et: nutikell, nutikellad
  fi: älykello
  fr: montre connectée
  ga: uaireadóir cliste
  hr: pametni sat
  hu: okosóra, okosórák
  it: smartwatch, orologio intelligente, smart watch
  lt: išmanusis laikrodis, išmanieji laikrodžiai
  lv: viedpulkstenis
  mt: smartwatch, smartwatches
  nl: smartwatch, smartwatches
  pl: smartwatch
  pt: relógio inteligente, smartwatch
  ro: ceas inteligent, smartwatch, ceasuri inteligente
  sk: inteligentné hodinky, inteligentných hodiniek
  sl: pametna ura
  sv: smartklocka, smartwatch
  see: wearable, fitness tracker, health app
  broader: wearable

fitness tracker:
  bg: фитнес гривна
  cs: fitness náramek
  da: fitnesstracker, skridttæller, pulsur
  de: Fitnesstracker, Fitnessarmband
  el: βηματομετρητής
  en: fitness tracker, fitness watch
  es: pulsera de actividad
  et: aktiivsusmonitor
  fi: aktiivisuusranneke, askelmittari, sykemittari
  fr: bracelet connecté
  ga: rianaire aclaíochta
  hr: fitness narukvica
  hu: lépésszámláló, okoskarkötő
  it: braccialetto fitness
  lt: išmanioji apyrankė
  lv: viedaproce
  mt: fitness tracker
  nl: stappenteller, fitnesstracker
  pl: opaska sportowa, opasek sportowych
  pt: pulseira de atividade
  ro: brățară fitness, brățară inteligentă
  sk: fitness náramok
  sl: športna zapestnica
  sv: aktivitetsarmband, stegräknare, pulsklocka
  see: wearable, health app, smartwatch
  broader: wearable

health app:
  bg: здравно приложение
  cs: zdravotní aplikace
  da: sundhedsapp
  de: Gesundheits-App, DiGA, Gesundheitsapp
  el: εφαρμογή υγείας
  en: health app
  es: app de salud
  et: terviserakendus, terviserakendused
  fi: terveyssovellus, terveyssovelluksen
  fr: application de santé
  ga: aip sláinte
  hr: zdravstvena aplikacija
  hu: egészségalkalmazás
  it: app per la salute
  lt: sveikatos programėlė
  lv: veselības lietotne
  mt: app tas-saħħa
  nl: gezondheidsapp
  pl: aplikacja zdrowotna
  pt: aplicação de saúde
  ro: aplicație de sănătate
  sk: zdravotná aplikácia
  sl: zdravstvena aplikacija
  sv: hälsoapp
  see: wearable, eHealth, fitness tracker, smartwatch
  broader: eHealth

search and rescue:
  bg: търсене и спасяване
  cs: pátrání a záchrana
  da: eftersøgning, redningsaktion
  de: Suche und Rettung
  el: έρευνα και διάσωση, διασώστες
  en: search and rescue
  es: búsqueda y rescate, ?rescate, salvamento
  et: otsingu- ja päästetööd, päästeoperatsioon
  fi: etsintä- ja pelastustoiminta
  fr: recherche et sauvetage, sauvetage
  ga: cuardach agus tarrtháil
  hr: traganje i spašavanje
  hu: kutatás-mentés, kutatás és mentés
  it: ricerca e soccorso
  lt: paieška ir gelbėjimas
  lv: meklēšana un glābšana
  mt: tiftix u salvataġġ
  nl: zoek- en reddingsactie, reddingsdienst
  pl: poszukiwanie i ratownictwo
  pt: busca e salvamento, ?resgate, salvamento, busca e resgate
  ro: căutare și salvare, salvatori
  sk: pátranie a záchrana
  sl: iskanje in reševanje
  sv: räddningsinsats, efterforskning och räddning
  see: emergency services, mountain rescue, water rescue, coastguard, civil protection, sea rescue
  broader: emergency services
  see el: ΕΜΑΚ
  see en: lifeboat
  see fr: SNSM, PGHM
  see hr: HGSS
  see nl: KNRM
  see pl: GOPR

mountain rescue:
  bg: планинско спасяване
  cs: horská služba, horských služeb
  da: bjergredning
  de: Bergrettung, Bergwacht
  el: ορεινή διάσωση
  en: mountain rescue
  es: rescate de montaña, socorro en montaña
  et: mägipääste
  fi: vuoristopelastus
  fr: secours en montagne
  ga: tarrtháil sléibhe
  hr: gorska služba spašavanja
  hu: hegyimentés
  it: soccorso alpino
  lt: kalnų gelbėjimo tarnyba
  lv: kalnu glābšanas dienests
  mt: salvataġġ fil-muntanji
  nl: bergredding
  pl: ratownictwo górskie
  pt: resgate em montanha
  ro: salvamont, salvamontiști, salvare montană
  sk: horská záchranná služba
  sl: gorska reševalna služba
  sv: fjällräddning
  see: search and rescue, water rescue, coastguard, sea rescue
  broader: search and rescue

water rescue:
  bg: водно спасяване
  cs: vodní záchranná služba
  da: kystredning
  de: Wasserrettung, Seenotrettung
  el: θαλάσσια διάσωση
  en: water rescue, sea rescue
  es: salvamento marítimo
  et: merepääste, vetelpääste
  fi: meripelastus, meripelastuksen
  fr: sauvetage en mer
  ga: tarrtháil ar muir
  hr: spašavanje na moru
  hu: vízimentés
  it: soccorso in mare
  lt: vandens gelbėtojai
  lv: glābšana uz ūdens
  mt: salvataġġ fil-baħar
  nl: reddingsbrigade
  pl: WOPR
  pt: salvamento marítimo
  ro: salvamar
  sk: vodná záchranná služba
  sl: reševanje iz vode
  sv: sjöräddning
  see: search and rescue, coastguard, mountain rescue, sea rescue
  broader: search and rescue

veterinary medicine:
  bg: ветеринарен лекар, ветеринарна медицина, ветеринар, ветеринарна клиника, ветеринарен, ветеринарни
  cs: veterinář, veterinární lékařství, veterinární ordinace, veterina, zvěrolékař, veterinární
  da: dyrlæge, veterinærmedicin, dyreklinik, dyrehospital
  de: Tierarzt, Tiermedizin, Tierklinik, Tierärztin, Tierarztpraxis
  el: κτηνίατρος, κτηνιατρική, κτηνιατρείο
  en: veterinarian, veterinary medicine, veterinary clinic, animal doctor, ?vet
  es: veterinario, veterinaria, clínica veterinaria
  et: loomaarst, veterinaaria, loomakliinik, loomaarstid, veterinaar
  fi: eläinlääkäri, eläinlääketiede, eläinklinikka, eläinsairaala, eläinlääketieteen
  fr: vétérinaire, médecine vétérinaire, clinique vétérinaire, ?veto
  ga: tréidlia, tréidliacht, tréidlianna, vet, tréidliachta
  hr: veterinar, veterinarska medicina, veterinarska ambulanta, veterinarska stanica, veterinarski
  hu: állatorvos, állatorvosi rendelő, állatkórház, állatklinika, állatklinikák
  it: veterinario, veterinaria, clinica veterinaria
  lt: veterinaras, veterinarija, gyvūnų gydytojas
  lv: veterinārārsts, veterinārija, veterinārs, vetklīnika
  mt: veterinarju, mediċina veterinarja, vet, vets
  nl: dierenarts, diergeneeskunde, dierenartsen, dierenkliniek, veearts
  pl: weterynarz, weterynaria, lecznica dla zwierząt, klinika weterynaryjna, lekarz weterynarii, weterynaryjny
  pt: veterinário, medicina veterinária, clínica veterinária, veterinária
  ro: veterinar, medicină veterinară, cabinet veterinar, medic veterinar, clinică veterinară
  sk: veterinár, veterinárna medicína, veterinárna ambulancia, zverolekár, veterinárny
  sl: veterinar, veterinarska medicina, veterinarji, veterinarska ambulanta, veterinarski
  sv: veterinär, djursjukhus, djurläkare, veterinärer, djurklinik, veterinärklinik
  see: animal disease, animal welfare
  see de: Veterinäramt

physical activity:
  bg: физическа активност, упражнения, спортуване
  cs: pohybová aktivita, cvičení, cvičit, pohyb, zdravý pohyb
  da: fysisk aktivitet, motion, træning, træne, bevægelse
  de: körperliche Aktivität, Fitness, körperliche Bewegung, ?Training, Sport treiben
  el: σωματική δραστηριότητα, φυσική άσκηση, άσκηση, γυμναστική
  en: physical activity, physical exercise, fitness, ?exercise, keep fit
  es: actividad física, ejercicio físico, hacer ejercicio, hacer deporte
  et: kehaline aktiivsus, liikumisharrastus, liikumine, treening, liikumise
  fi: liikunta, fyysinen aktiivisuus, liikkua, treeni, kuntoilu, harjoitus, harjoituksen
  fr: activité physique, exercice physique, sport santé, faire du sport
  ga: gníomhaíocht choirp, aclaíocht, cleachtadh coirp, aclaíochta
  hr: tjelesna aktivnost, tjelovježba, vježbanje, vježbati
  hu: testmozgás, fizikai aktivitás, edzés, edzeni, ?mozgás
  it: attività fisica, esercizio fisico, fare sport, ?movimento fisico
  lt: fizinis aktyvumas, mankšta, judėjimas, treniruotė, treniruočių
  lv: fiziskā aktivitāte, vingrošana, kustība, treniņš
  mt: attività fiżika, eżerċizzju
  nl: lichaamsbeweging, lichamelijke activiteit, fitness
  pl: aktywność fizyczna, ćwiczenia fizyczne, ruch i zdrowie, ?ćwiczenia, ćwiczyć
  pt: atividade física, exercício físico, fazer exercício, fazer desporto
  ro: activitate fizică, exercițiu fizic, ?exerciții, exerciții fizice, ?mișcare, fac sport
  sk: pohybová aktivita, fyzická aktivita, cvičenie, cvičiť, pohyb
  sl: telesna dejavnost, telesna vadba, gibanje za zdravje, vadba, telovadba, telovaditi
  sv: fysisk aktivitet, träning, ?motion, träna, motionera, rörelse
  see: health, obesity, gymnastics, physical education, sedentary lifestyle
  see de: Bewegungsförderung

medical education:
  bg: медицинско образование, медицински университет
  cs: lékařská fakulta, studium medicíny
  da: lægeuddannelse, sundhedsuddannelse, medicinstudie
  de: Medizinstudium, medizinische Fakultät
  el: ιατρική σχολή, ιατρική εκπαίδευση
  en: medical education, medical school
  es: facultad de medicina, formación sanitaria
  et: arstiteaduskond, arstiõpe, arstiteaduskonna, arstiõppe
  fi: lääkärikoulutus, lääketieteellinen tiedekunta, lääkärikoulutuksen
  fr: faculté de médecine, études de médecine
  ga: oideachas leighis, scoil leighis
  hr: medicinski fakultet, studij medicine
  hu: orvosképzés, orvostudományi egyetem
  it: facoltà di medicina, formazione medica
  lt: medicinos studijos, medicinos fakultetas
  lv: medicīnas izglītība, medicīnas fakultāte
  mt: edukazzjoni medika, skola medika
  nl: geneeskundeopleiding, medische faculteit
  pl: studia medyczne, uniwersytet medyczny
  pt: faculdade de medicina, formação médica
  ro: facultate de medicină, educație medicală
  sk: lekárska fakulta, štúdium medicíny
  sl: medicinska fakulteta, študij medicine
  sv: läkarutbildning
  see: doctor, medical research, university hospital, medical students
  see de: Pflegeausbildung

hospital quality:
  bg: качество на здравните грижи
  cs: kvalita zdravotní péče
  da: behandlingskvalitet
  de: Krankenhausqualität, Qualitätssicherung im Krankenhaus
  el: ποιότητα υπηρεσιών υγείας
  en: quality of care, hospital quality
  es: calidad asistencial
  et: ravikvaliteet, ravikvaliteedi
  fi: hoidon laatu
  fr: qualité des soins
  ga: cáilíocht cúraim
  hr: kvaliteta zdravstvene zaštite
  hu: ellátás minősége
  it: qualità delle cure
  lt: paslaugų kokybė ligoninėse
  lv: aprūpes kvalitāte
  mt: kwalità tal-kura
  nl: kwaliteit van zorg
  pl: jakość opieki zdrowotnej
  pt: qualidade dos cuidados
  ro: calitatea îngrijirii
  sk: kvalita zdravotnej starostlivosti
  sl: kakovost zdravstvene oskrbe
  sv: vårdkvalitet
  see: hospital, health care, patient safety, patient satisfaction

patient safety:
  bg: безопасност на пациентите
  cs: bezpečnost pacientů
  da: patientsikkerhed
  de: Patientensicherheit
  el: ασφάλεια ασθενών
  en: patient safety
  es: seguridad del paciente
  et: patsiendiohutus
  fi: potilasturvallisuus, potilasturvallisuuden
  fr: sécurité des patients
  ga: sábháilteacht othar
  hr: sigurnost pacijenata
  hu: betegbiztonság
  it: sicurezza dei pazienti
  lt: pacientų sauga
  lv: pacientu drošība
  mt: sigurtà tal-pazjent
  nl: patiëntveiligheid
  pl: bezpieczeństwo pacjenta
  pt: segurança do doente
  ro: siguranța pacientului
  sk: bezpečnosť pacienta
  sl: varnost pacientov
  sv: patientsäkerhet
  see: hospital quality

blood pressure:
  bg: кръвно налягане, кръвно
  cs: krevní tlak, tlak krve
  da: blodtryk
  de: Blutdruck
  el: αρτηριακή πίεση
  en: blood pressure
  es: tensión arterial, presión arterial
  et: vererõhk, vererõhu
  fi: verenpaine
  fr: tension artérielle
  ga: brú fola
  hr: krvni tlak
  hu: vérnyomás
  it: pressione arteriosa, ?pressione, misurare la pressione
  lt: kraujospūdis, kraujo spaudimas, kraujospūdžio
  lv: asinsspiediens
  mt: pressjoni tad-demm
  nl: bloeddruk
  pl: ciśnienie krwi
  pt: tensão arterial, pressão arterial
  ro: tensiune arterială, ?tensiune
  sk: krvný tlak
  sl: krvni tlak, krvni pritisk
  sv: blodtryck
  see: cardiovascular disease, diagnosis, hypertension, cholesterol
  see bg: апарат за кръвно
  see cs: tlakoměr
  see da: blodtryksmåler
  see de: Blutdruckmessgerät
  see el: πιεσόμετρο
  see et: vererõhuaparaat, vererõhuaparaadi
  see fi: verenpainemittari
  see fr: tensiomètre
  see hr: tlakomjer
  see hu: vérnyomásmérő
  see lt: spaudimo matuoklis
  see nl: bloeddrukmeter
  see pl: ciśnieniomierz
  see ro: tensiometru
  see sk: tlakomer
  see sl: merilnik tlaka
  see sv: blodtrycksmätare

hypertension:
  bg: хипертония, високо кръвно
  cs: hypertenze, vysoký tlak
  da: forhøjet blodtryk
  de: Bluthochdruck, hoher Blutdruck, Hypertonie
  el: υπέρταση, υπέρταση πίεση
  en: hypertension, high blood pressure
  es: hipertensión, tensión alta, hipertenso, presión alta
  et: hüpertensioon
  fi: kohonnut verenpaine, korkea verenpaine
  fr: hypertension, hypertendu
  ga: hipirtheannas, hipirtheannais
  hr: hipertenzija, visok tlak
  hu: magas vérnyomás
  it: ipertensione, pressione alta
  lt: hipertenzija
  lv: hipertensija
  mt: pressjoni għolja
  nl: hoge bloeddruk, hypertensie
  pl: nadciśnienie
  pt: hipertensão, tensão alta, pressão alta, hipertenso
  ro: hipertensiune, hipertensiv, tensiune mare
  sk: hypertenzia, vysoký tlak, hypertenzií
  sl: hipertenzija, visok tlak
  sv: högt blodtryck
  see: blood pressure, cholesterol
  broader: cardiovascular disease

cholesterol:
  bg: холестерол
  cs: cholesterol
  da: kolesterol
  de: Cholesterin
  el: χοληστερίνη, χοληστερόλη
  en: cholesterol
  es: colesterol
  et: kolesterool
  fi: kolesteroli
  fr: cholestérol
  ga: colaistéaról
  hr: kolesterol
  hu: koleszterin
  it: colesterolo
  lt: cholesterolis
  lv: holesterīns
  mt: kolesterol
  nl: cholesterol
  pl: cholesterol
  pt: colesterol
  ro: colesterol
  sk: cholesterol
  sl: holesterol
  sv: kolesterol
  see: blood pressure, hypertension

symptom:
  bg: симптом, признаци на болест
  cs: příznak, symptom, příznaky nemoci
  da: symptom, sygdomstegn
  de: Symptom, Krankheitszeichen, Krankheitsanzeichen
  el: σύμπτωμα
  en: symptom
  es: síntoma
  et: sümptom, haigusnähud
  fi: oire
  fr: symptôme
  ga: siomptóm, airí, airíonna, comharthaí tinnis
  hr: simptom, simptomi, znakovi bolesti
  hu: tünet, tünetek
  it: sintomo
  lt: simptomas
  lv: simptoms
  mt: sintomu
  nl: symptoom, ziekteverschijnsel
  pl: objaw choroby, symptom, objawy, symptomy
  pt: sintoma
  ro: simptom
  sk: príznak choroby, symptóm, príznaky, symptómy
  sl: simptom, bolezenski znak, znaki bolezni, simptomi
  sv: symtom, symptom, sjukdomstecken
  see: diagnosis, disease, fever, cough
  see en: symptom checker
  see fi: oirearvio

chemotherapy:
  bg: химиотерапия
  cs: chemoterapie, chemo
  da: kemoterapi
  de: Chemotherapie
  el: χημειοθεραπεία
  en: chemotherapy, chemo
  es: quimioterapia, quimio
  et: keemiaravi
  fi: solunsalpaajahoito, solunsalpaajahoidon
  fr: chimiothérapie, chimio
  ga: ceimiteiripe
  hr: kemoterapija
  hu: kemoterápia, kemoterápiák
  it: chemioterapia, chemio
  lt: chemoterapija
  lv: ķīmijterapija
  mt: kimoterapija
  nl: chemotherapie
  pl: chemioterapia
  pt: quimioterapia, quimio
  ro: chimioterapie, citostatice, chimio
  sk: chemoterapia, chemoterapií
  sl: kemoterapija
  sv: cytostatika, cellgifter
  see: cancer, therapy, nuclear medicine, radiotherapy
  broader: therapy

radiotherapy:
  bg: лъчетерапия, облъчване при рак
  cs: radioterapie, ozařování, ozáření
  da: strålebehandling
  de: Strahlentherapie
  el: ακτινοθεραπεία
  en: radiotherapy, radiation therapy
  es: radioterapia
  et: kiiritusravi
  fi: sädehoito, sädehoidon
  fr: radiothérapie, ?rayons
  ga: raiditeiripe
  hr: radioterapija, zračenje kod raka
  hu: sugárterápia, sugárterápiák
  it: radioterapia
  lt: spindulinė terapija
  lv: staru terapija
  mt: radjoterapija
  nl: radiotherapie, bestraling
  pl: radioterapia, naświetlania
  pt: radioterapia
  ro: radioterapie
  sk: rádioterapia, ožarovanie, ožiarenie, rádioterapií
  sl: radioterapija, obsevanje
  sv: strålbehandling
  see: chemotherapy, cancer, nuclear medicine
  broader: therapy

biotechnology:
  bg: биотехнология
  cs: biotechnologie
  da: bioteknologi, biotek
  de: Biotechnologie, Biotech
  el: βιοτεχνολογία
  en: biotechnology, biotech
  es: biotecnología, biotecnológico, biotech
  et: biotehnoloogia
  fi: biotekniikka, bioteknologia
  fr: biotechnologie, biotech
  ga: biteicneolaíocht, biteicneolaíochta
  hr: biotehnologija
  hu: biotechnológia, biotechnológiai
  it: biotecnologia, biotecnologie, biotech
  lt: biotechnologija
  lv: biotehnoloģija
  mt: bijoteknoloġija
  nl: biotechnologie
  pl: biotechnologia
  pt: biotecnologia, biotech
  ro: biotehnologie, biotech
  sk: biotechnológia, biotechnológií
  sl: biotehnologija
  sv: bioteknik, bioteknologi
  see: genetics, pharmaceutical industry, life sciences

pharmaceutical industry:
  bg: фармацевтична промишленост, фармацевтичен, фармацевтични
  cs: farmaceutický průmysl, farmaceutický
  da: medicinalindustri, lægemiddelindustri, farmaceutisk industri
  de: Pharmaindustrie, Pharma, Pharmaunternehmen
  el: φαρμακοβιομηχανία, φαρμακευτική βιομηχανία
  en: pharmaceutical industry, pharma, drug company, pharmaceutical company, drug manufacturer
  es: industria farmacéutica, laboratorio farmacéutico
  et: ravimitööstus, farmaatsiatööstus
  fi: lääketeollisuus, lääketeollisuuden
  fr: industrie pharmaceutique, laboratoire pharmaceutique, labos pharmaceutiques, pharma
  ga: tionscal cógaisíochta
  hr: farmaceutska industrija
  hu: gyógyszeripar
  it: industria farmaceutica, case farmaceutiche, azienda farmaceutica
  lt: farmacijos pramonė
  lv: farmācijas nozare, farmācijas rūpniecība
  mt: industrija farmaċewtika
  nl: farmaceutische industrie, farma
  pl: przemysł farmaceutyczny, farmaceutyczny, koncern farmaceutyczny
  pt: indústria farmacêutica, laboratório farmacêutico
  ro: industria farmaceutică, companii farmaceutice, producător de medicamente
  sk: farmaceutický priemysel, farmaceutický
  sl: farmacevtska industrija, farmacevtski
  sv: läkemedelsindustri, läkemedelsföretag
  see: medicine, biotechnology
  see bg: фармация, Софарма
  see cs: farmacie, farmaceut
  see hr: farmacija, farmaceut, Pliva
  see pl: farmacja
  see sk: farmaceut, farmácia, farmácií
  see sl: farmacija, Krka
  broader: industry

health data space:
  bg: европейско пространство на здравни данни
  cs: evropský prostor pro zdravotní data, EHDS
  da: europæisk sundhedsdataområde, EHDS
  de: Gesundheitsdatenraum, EHDS
  el: ευρωπαϊκός χώρος δεδομένων υγείας, EHDS
  en: health data space, EHDS
  es: espacio de datos sanitarios, EEDS
  et: terviseandmeruum, EHDS
  fi: terveysdata-avaruus, EHDS, terveysdata-avaruuden
  fr: espace européen des données de santé, EHDS
  ga: spás sonraí sláinte, EHDS
  hr: prostor zdravstvenih podataka, EHDS
  hu: egészségügyi adattér, EHDS
  it: spazio dei dati sanitari, EHDS
  lt: sveikatos duomenų erdvė, EHDS
  lv: veselības datu telpa, EHDS
  mt: spazju tad-data dwar is-saħħa, EHDS
  nl: gezondheidsdataruimte, EHDS
  pl: przestrzeń danych dotyczących zdrowia, EHDS
  pt: espaço de dados de saúde, EEDS, EHDS
  ro: spațiul datelor de sănătate, EHDS
  sk: priestor zdravotných údajov, EHDS
  sl: zdravstveni podatkovni prostor, EHDS
  sv: hälsodataområde, EHDS
  see: health data, data space, medical research, secondary use of health data
  see de: Forschungsdatenzentrum Gesundheit
  see fr: Health Data Hub, entrepôt de données de santé
  broader: data space

secondary use of health data:
  bg: вторично използване на здравни данни
  cs: sekundární využití zdravotních dat
  da: sekundær brug af sundhedsdata
  de: Sekundärnutzung von Gesundheitsdaten
  el: δευτερογενής χρήση δεδομένων υγείας
  en: secondary use of health data
  es: uso secundario de datos de salud
  et: terviseandmete teisene kasutus
  fi: terveystietojen toisiokäyttö
  fr: utilisation secondaire des données de santé
  ga: úsáid thánaisteach sonraí sláinte
  hr: sekundarna uporaba zdravstvenih podataka
  hu: egészségügyi adatok másodlagos felhasználása
  it: uso secondario dei dati sanitari
  lt: antrinis sveikatos duomenų naudojimas
  lv: veselības datu sekundārā izmantošana
  mt: użu sekondarju tad-data tas-saħħa
  nl: secundair gebruik gezondheidsdata
  pl: wtórne wykorzystywanie danych zdrowotnych
  pt: utilização secundária de dados de saúde
  ro: utilizarea secundară a datelor medicale
  sk: sekundárne použitie zdravotných údajov
  sl: sekundarna uporaba zdravstvenih podatkov
  sv: sekundäranvändning av hälsodata
  see: health data space, health data

medicine authorisation:
  bg: разрешение за употреба на лекарства
  cs: registrace léčiv
  da: markedsføringstilladelse, lægemiddelgodkendelse
  de: Arzneimittelzulassung
  el: άδεια κυκλοφορίας φαρμάκου
  en: medicine authorisation, marketing authorisation
  es: autorización de medicamentos
  et: müügiluba, müügiloa
  fi: myyntilupa, myyntiluvan
  fr: autorisation de mise sur le marché, AMM
  ga: údarú margaíochta
  hr: odobrenje lijeka
  hu: gyógyszerengedélyezés
  it: autorizzazione all'immissione in commercio, AIC
  lt: vaistų registracija
  lv: zāļu reģistrācija
  mt: awtorizzazzjoni ta' mediċini
  nl: geneesmiddelenregistratie
  pl: dopuszczenie do obrotu
  pt: autorização de introdução no mercado
  ro: autorizație de punere pe piață
  sk: registrácia liekov
  sl: dovoljenje za promet z zdravilom
  sv: läkemedelsgodkännande
  see: medicine, side effect, medicines register, package leaflet
  see cs: SÚKL
  see da: produktresume
  see de: Fachinformation
  see el: ΕΟΦ
  see es: ficha técnica, AEMPS
  see it: AIFA
  see pt: Infarmed
  see ro: ANMDMR

medicines register:
  bg: регистър на лекарствата
  cs: databáze léků
  da: lægemiddelregister
  de: Arzneimittelverzeichnis
  el: μητρώο φαρμάκων
  en: medicines register
  es: nomenclátor, CIMA
  et: ravimiregister
  fi: lääketietokanta
  fr: base de données des médicaments
  ga: clár cógas
  hr: baza lijekova
  hu: gyógyszeradatbázis
  it: banca dati farmaci
  lt: vaistų registras
  lv: zāļu reģistrs
  mt: reġistru tal-mediċini
  nl: geneesmiddelendatabank
  pl: rejestr produktów leczniczych
  pt: INFOMED
  ro: nomenclator de medicamente
  sk: databáza liekov
  sl: baza zdravil
  sv: FASS
  see: medicine authorisation, package leaflet

package leaflet:
  bg: листовка за пациента
  cs: příbalový leták
  da: indlægsseddel, indlægssedler
  de: Beipackzettel, Packungsbeilage
  el: φύλλο οδηγιών χρήσης
  en: package leaflet
  es: ?prospecto, prospecto de medicamento
  et: ravimi infoleht
  fi: pakkausseloste
  fr: notice de médicament
  ga: bileog eolais othair
  hr: uputa o lijeku
  hu: betegtájékoztató
  it: bugiardino, foglio illustrativo
  lt: pakuotės lapelis
  lv: lietošanas instrukcija
  mt: fuljett ta' tagħrif
  nl: bijsluiter
  pl: ulotka leku
  pt: folheto informativo, bula
  ro: prospect medicament, prospecte
  sk: príbalový leták
  sl: navodilo za uporabo zdravila
  sv: bipacksedel
  see: medicine authorisation, medicines register

hospital stays:
  bg: хоспитализации
  cs: hospitalizace
  da: indlæggelser, hospitalsindlæggelse
  de: Krankenhausaufenthalte, Krankenhausfälle
  el: νοσηλείες, εισαγωγές σε νοσοκομεία
  en: hospital stays, hospital admissions, hospitalisations
  es: hospitalizaciones, ingresos hospitalarios
  et: haiglaravi, hospitaliseerimine, hospitaliseerimise
  fi: sairaalahoitojaksot, sairaalahoito, sairaalahoidon
  fr: hospitalisations, séjours hospitaliers
  ga: iontrálacha ospidéil
  hr: hospitalizacije, bolničko liječenje
  hu: kórházi ápolás, hospitalizáció
  it: ricoveri ospedalieri, ricovero
  lt: hospitalizacijos, gydymas ligoninėje
  lv: hospitalizācija, stacionārā ārstēšana
  mt: dħul fl-isptar, ammissjonijiet fl-isptar
  nl: ziekenhuisopnames, ziekenhuisopname
  pl: hospitalizacje, leczenie szpitalne, pobyty w szpitalu
  pt: internamentos, internamento hospitalar
  ro: internări, spitalizare, internări în spital, zile de spitalizare
  sk: hospitalizácie, hospitalizácia, hospitalizácií
  sl: hospitalizacije, bolnišnično zdravljenje
  sv: sluten vård, vårdtillfällen, inskrivningar på sjukhus
  see: hospital, hospital bed, diagnosis-related group, hospital discharge, length of stay, hospital admission
  see bg: клинични пътеки
  see fr: PMSI, GHS
  see sl: SPP primeri

health survey:
  bg: здравно проучване
  cs: šetření o zdraví
  da: sundhedsprofil, sundhedsundersøgelse af befolkningen
  de: Gesundheitsbefragung, Gesundheitssurvey, Gesundheitsberichterstattung
  el: έρευνα υγείας
  en: health survey
  es: encuesta de salud
  et: terviseuuringud
  fi: terveyskysely
  fr: enquête santé
  ga: suirbhé sláinte
  hr: zdravstvena anketa
  hu: egészségfelmérés, lakossági egészségfelmérés
  it: indagine sulla salute
  lt: sveikatos apklausa
  lv: veselības apsekojums
  mt: stħarriġ dwar is-saħħa
  nl: gezondheidsenquête, gezondheidsmonitor
  pl: badanie stanu zdrowia
  pt: inquérito de saúde
  ro: anchetă de sănătate
  sk: zisťovanie o zdraví
  sl: anketa o zdravju
  sv: folkhälsoenkät, hälsoenkät
  see: public health, survey, health status, health behaviour
  broader: survey
  see en: health indicators
  see es: indicadores de salud
  see fi: terveysindikaattorit
  see fr: indicateurs de santé
  see it: indicatori di salute

health status:
  bg: здравен статус на населението
  cs: zdravotní stav obyvatel
  da: befolkningens sundhedstilstand
  de: Gesundheitszustand
  el: κατάσταση υγείας
  en: health status
  es: estado de salud
  et: terviseseisund
  fi: väestön terveys
  fr: état de santé de la population, état de santé
  ga: stádas sláinte
  hr: zdravstveno stanje stanovništva
  hu: egészségi állapot
  it: stato di salute
  lt: gyventojų sveikata
  lv: iedzīvotāju veselība
  mt: stat tas-saħħa
  nl: gezondheidstoestand van de bevolking, gezondheidstoestand
  pl: stan zdrowia ludności, stan zdrowia
  pt: estado de saúde
  ro: starea de sănătate a populației
  sk: zdravotný stav obyvateľstva
  sl: zdravstveno stanje prebivalstva
  sv: hälsotillstånd
  see: health survey, health, self-rated health
