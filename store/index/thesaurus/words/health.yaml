# Health: hospitals, medicine, care, diseases, emergency services.

hospital:
  bg: болница, клиника, МБАЛ, УМБАЛ
  cs: nemocnice, klinika, nemocniční, špitál
  da: hospital, sygehus, klinik
  de: Krankenhaus, Klinik, Spital, Klinikum, Krankenhäuser, Spitäler
  el: νοσοκομείο, κλινική, νοσοκομειακός, εφημερεύοντα νοσοκομεία
  en: hospital, clinic, infirmary
  es: hospital, clínica, hospitalario, centros hospitalarios
  et: haigla, kliinik, PERH, kliinikum
  fi: sairaala, klinikka, keskussairaala
  fr: hôpital, clinique, centre hospitalier, hospitalier, CHR
  ga: ospidéal, clinic, ospidéil, clinicí
  hr: bolnica, klinika, bolnički, KBC, klinički bolnički centar
  hu: kórház, klinika, klinikák
  it: ospedale, clinica, ospedaliero, policlinico
  lt: ligoninė, klinika
  lv: slimnīca, klīnika
  mt: sptar, klinika, Mater Dei, kliniċi, isptar
  nl: ziekenhuis, kliniek, ziekenhuizen, hospitaal
  pl: szpital, klinika, szpitalny, lecznica, oddział szpitalny
  pt: hospital, clínica, hospitais, centro hospitalar
  ro: spital, clinică, spitalicesc
  sk: nemocnica, klinika, nemocničný, špitál
  sl: bolnišnica, klinika, bolnica, bolnišnični, UKC, klinični center
  sv: sjukhus, klinik, lasarett, sjukhuset
  see: health care, patient, emergency department

health care:
  bg: здравеопазване, здравни грижи, здравен, медицински, здравна система, здравни
  cs: zdravotnictví, zdravotní péče, zdravotní, lékařská péče, zdravotnický
  da: sundhedsvæsen, sundhedspleje, sundhedsydelser, sundhedssektor
  de: Gesundheitswesen, Gesundheitsversorgung, medizinische Versorgung, Gesundheitssystem
  el: υγειονομική περίθαλψη, σύστημα υγείας, περίθαλψη, ?ΕΣΥ
  en: health care, healthcare, health services, health system, medical care, healthcare system, care services
  es: atención sanitaria, asistencia sanitaria, sanidad, ?sanitario, sistema sanitario, cuidados médicos, cuidado de salud
  et: tervishoid, tervishoiuteenus, tervishoiuteenused, arstiabi, meditsiin, tervishoiu
  fi: terveydenhuolto, terveyspalvelut, sote, sairaanhoito, terveydenhoito, ?hoito, terveydenhuollon
  fr: soins de santé, système de santé, ?soins, offre de soins, soins médicaux
  ga: cúram sláinte, seirbhís sláinte, seirbhísí sláinte, FSS, HSE
  hr: zdravstvo, zdravstvena zaštita, zdravstvena skrb, zdravstveni, liječenje u bolnici, medicinski
  hu: egészségügy, egészségügyi ellátás, egészségügyi szolgáltatás, orvosi ellátás, ?ellátás
  it: assistenza sanitaria, sanità, servizio sanitario, cure mediche, SSN, ASL, ?sanitario
  lt: sveikatos priežiūra, sveikatos apsauga, medicina, sveikatos paslaugos
  lv: veselības aprūpe, medicīna, ārstniecība, veselības aprūpju
  mt: kura tas-saħħa, servizzi tas-saħħa, kura medika
  nl: gezondheidszorg, ?zorg, zorginstelling, zorgstelsel, medische zorg, zorgsector
  pl: opieka zdrowotna, ochrona zdrowia, służba zdrowia, leczenie publiczne, medyczny, zdrowotny, system ochrony zdrowia
  pt: cuidados de saúde, assistência médica, SNS, assistência de saúde, serviço de saúde
  ro: asistență medicală, îngrijire medicală, servicii medicale, sistem medical, servicii de sănătate, îngrijiri medicale
  sk: zdravotníctvo, zdravotná starostlivosť, zdravotný, zdravotnícky, lekárska starostlivosť
  sl: zdravstvo, zdravstvena oskrba, zdravstveno varstvo, zdravstveni, zdravstvene storitve, medicinski
  sv: hälso- och sjukvård, sjukvård, vård, hälsovård, vårdgivare
  see: health, hospital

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
  nl: gezondheid, gezondheidstoestand
  pl: zdrowie, zdrowy, zdrowotność
  pt: saúde, saudável
  ro: sănătate, sanitar
  sk: zdravie
  sl: zdravje, zdrav
  sv: hälsa, hälsosam, frisk, hälsan
  see: health care, public health

public health:
  bg: обществено здраве, обществено здравеопазване, РЗИ
  cs: veřejné zdraví, hygienická stanice, KHS
  da: folkesundhed, Sundhedsstyrelsen
  de: öffentliche Gesundheit, Gesundheitsamt, Public Health
  el: δημόσια υγεία
  en: public health
  es: salud pública
  et: rahvatervis
  fi: kansanterveys, THL, kansanterveyden
  fr: santé publique, santé de la population
  ga: sláinte phoiblí
  hr: javno zdravlje, javno zdravstvo, HZJZ
  hu: népegészségügy, közegészségügy, ÁNTSZ, NNGYK
  it: salute pubblica, sanità pubblica
  lt: visuomenės sveikata
  lv: sabiedrības veselība
  mt: saħħa pubblika
  nl: volksgezondheid, publieke gezondheid, GGD, RIVM, Sciensano
  pl: zdrowie publiczne
  pt: saúde pública, DGS, saúde da população
  ro: sănătate publică, DSP, Direcția de Sănătate Publică
  sk: verejné zdravie, verejné zdravotníctvo, hygienik, ÚVZ, hygienici
  sl: javno zdravje, NIJZ
  sv: folkhälsa, Folkhälsomyndigheten
  see: health, epidemiology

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
  see: health care, hospital

doctor:
  bg: лекар, доктор, лекарски, докторка
  cs: lékař, doktor, lékařka, doktorka, lékařský, ordinace, lékařek
  da: læge, speciallæge, lægeklinik, doktor
  de: Arzt, Ärztin, Ärzte, Mediziner, Arztpraxis, ?Praxis, Facharzt, Ärzteliste, Ärzteverzeichnis, Ärztedichte
  el: γιατρός, ιατρός, ιατρικός
  en: doctor, physician, medical specialist, medic
  es: médico, ?doctor, especialista médico
  et: arst, arstid, eriarst, tohter, eriarsti
  fi: lääkäri, lääkäriasema, tohtori, erikoislääkäri
  fr: médecin, ?docteur, spécialiste médical, ?médical
  ga: dochtúir, dochtúirí, lia, lianna, leighis
  hr: liječnik, doktor, liječnici, doktorica, liječnički
  hu: orvos, doktor, szakorvos, orvosi rendelő
  it: medico, ?dottore, ?dottoressa, ?specialista, medici
  lt: gydytojas, medikas, daktaras
  lv: ārsts, daktere, mediķis
  mt: tabib, tobba, doctor, mediku
  nl: arts, dokter, artsen, medisch specialist, artsenpraktijk
  pl: lekarz, lekarka, ?doktor, lekarski, medyk, lekarz specjalista, lekarek
  pt: médico, médica, médicos, médico especialista, doutor, doutora
  ro: medic, doctor, medic specialist
  sk: lekár, doktor, lekárka, doktorka, lekársky, lekárok, doktoriek
  sl: zdravnik, zdravnica, doktor, zdravniški
  sv: läkare, läkarmottagning, doktor, specialistläkare
  see: general practitioner, health professional

general practitioner:
  bg: общопрактикуващ лекар, личен лекар, джипи, джипита, лични лекари
  cs: praktický lékař, praktik, obvoďák, obvodní lékař, praktičtí lékaři, praktici
  da: praktiserende læge, alment praktiserende læge, egen læge, familielæge
  de: Hausarzt, Hausärztin, Allgemeinarzt, Allgemeinmediziner, Hausärzte
  el: οικογενειακός γιατρός, γενικός ιατρός, προσωπικός γιατρός, παθολόγος
  en: general practitioner, GP, family doctor, family physician
  es: médico de cabecera, médico de familia, médico de atención primaria, atención primaria, médico general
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
  nl: huisarts, huisartsen, huisartsenpraktijk, huisartsenpost
  pl: lekarz rodzinny, lekarz pierwszego kontaktu, lekarz POZ, POZ, przychodnia POZ
  pt: médico de família, clínico geral, cuidados primários
  ro: medic de familie, doctor de familie, medicină generală
  sk: všeobecný lekár, obvodný lekár, obvoďák
  sl: osebni zdravnik, družinski zdravnik, splošni zdravnik, izbrani zdravnik, splošna ambulanta
  sv: allmänläkare, husläkare, distriktsläkare, vårdcentralsläkare, primärvård
  see: doctor, health care

health professional:
  bg: здравен работник, медицински персонал, медици
  cs: zdravotník, zdravotnický pracovník, zdravotníci
  da: sundhedspersonale, sundhedsfaglig
  de: Gesundheitsberuf, medizinisches Personal, Heilberuf, Krankenhauspersonal
  el: επαγγελματίας υγείας, υγειονομικό προσωπικό, υγειονομικοί
  en: health professional, health workforce, medical staff, healthcare workers, medical professionals, health workers
  es: profesional sanitario, personal sanitario, auxiliar de clínica
  et: tervishoiutöötaja
  fi: terveydenhuollon ammattihenkilö, hoitohenkilöstö
  fr: professionnel de santé, personnel soignant, soignant, personnel médical, paramédical
  ga: gairmí sláinte, foireann leighis
  hr: zdravstveni djelatnik, zdravstveni radnik
  hu: egészségügyi dolgozó, egészségügyi szakember
  it: professionista sanitario, personale sanitario, operatori sanitari, OSS, personale SSN
  lt: sveikatos priežiūros specialistas, medicinos personalas
  lv: ārstniecības persona, medicīnas personāls
  mt: professjonist tas-saħħa
  nl: zorgverlener, zorgpersoneel
  pl: personel medyczny, pracownik medyczny, medycy, personel szpitala
  pt: profissional de saúde, profissionais de saúde, pessoal médico, auxiliar de saúde
  ro: personal medical, cadru medical, cadre medicale, personal sanitar, infirmieră
  sk: zdravotnícky pracovník, zdravotník, zdravotníci
  sl: zdravstveni delavec, zdravstveno osebje
  sv: vårdpersonal, hälso- och sjukvårdspersonal
  see: doctor, nurse

nurse:
  bg: медицинска сестра, сестра
  cs: zdravotní sestra, sestra, sestřička, zdravotních sester, sester, sestřiček
  da: sygeplejerske, sosu, social- og sundhedsassistent
  de: Krankenpfleger, Krankenschwester, Pflegefachkraft, Krankenpflegerin, Pflegekraft, Pfleger, Pflegepersonal
  el: νοσηλευτής, νοσοκόμα, νοσηλεύτρια, νοσηλευτικός
  en: nurse, nursing staff, nursing assistant
  es: enfermera, enfermero, enfermería, auxiliar de enfermería
  et: meditsiiniõde, õendus, õed, medõde
  fi: sairaanhoitaja, ?hoitaja, lähihoitaja
  fr: infirmier, infirmière, aide-soignant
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
  sv: sjuksköterska, sköterska, undersköterska
  see: health professional, nursing care

pharmacy:
  bg: аптека, фармацевт, денонощна аптека
  cs: lékárna, lékárník, lékáren, lékárníci
  da: apotek, døgnapotek
  de: Apotheke, Notapotheke
  el: φαρμακείο, φαρμακοποιός, εφημερεύοντα φαρμακεία
  en: pharmacy, chemist, pharmacist, drugstore, duty pharmacy
  es: farmacia, farmacéutico, farmacia de guardia, botica
  et: apteek, apteegid, apteeker, valveapteek, valveapteegi
  fi: apteekki, päivystävä apteekki, apteekin
  fr: pharmacie, pharmacien, pharmacie de garde, officine
  ga: cógaslann, cógaiseoir, cógaslanna, poitigéir, siopa poitigéara, cógaiseoirí, cógaslainne
  hr: ljekarna, ljekarnik, apoteka, ljekarnici
  hu: gyógyszertár, patika, gyógyszerész, ügyeletes patika, patikák
  it: farmacia, farmacie, farmacia di turno, farmacista, parafarmacia
  lt: vaistinė, vaistininkas
  lv: aptieka, farmaceits
  mt: spiżerija, spiżjar, pharmacy, POYC
  nl: apotheek, apotheker
  pl: apteka, farmaceuta, apteka całodobowa, farmaceuci, aptek
  pt: farmácia, farmácias, farmácia de serviço, farmacêutico
  ro: farmacie, farmacist, farmacie non-stop, farmacie de gardă
  sk: lekáreň, lekárne, lekárnik, lekárnici
  sl: lekarna, farmacevt, lekarniški
  sv: apotek, apoteket, nattöppet apotek
  see: medicine, prescription

medicine:
  bg: лекарство, лекарствен продукт, медикамент, хапчета, таблетки, лекарствен
  cs: lék, léčivo, léčivý přípravek, prášky, medikament, tablety léku
  da: lægemiddel, medicin, piller, lægemidler, tabletter, medikament
  de: Arzneimittel, Medikament, Arznei, Tabletten
  el: φάρμακο, φαρμακευτικός
  en: medicine, medication, medicinal product, pharmaceutical, ?pills, ?drugs
  es: medicamento, fármaco, ?medicina, medicinas
  et: ravim, rohud, tablett
  fi: lääke, lääkevalmiste, lääkkeet, pilleri, lääkitys, särkylääke, lääkityksen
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
  ro: medicament, leacuri, medicamente compensate, pastile
  sk: liek, liečivo, tabletky, medikament
  sl: zdravilo, tablete
  sv: läkemedel, medicin, tabletter, läkemedlet, medicinering
  see: pharmacy, prescription, active substance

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
  bg: рецепта за лекарство, електронна рецепта, ?рецепта, е-рецепта, електронни рецепти
  cs: lékařský předpis, eRecept, ?recept, recepty na léky, e-recept
  da: recept, forny recept, receptpligtig, e-recept
  de: E-Rezept, ärztliche Verordnung, ?Rezept, rezeptpflichtig, eRezept, E-Rezepte, Arztrezepte
  el: ιατρική συνταγή, συνταγογράφηση, ηλεκτρονική συνταγογράφηση, συνταγές φαρμάκων
  en: prescription, e-prescription, repeat prescription, electronic prescription
  es: receta médica, receta electrónica, ?receta, prescripción médica, medicamento con receta
  et: digiretsept, ?retsept, retseptiravim, e-retsept
  fi: lääkemääräys, sähköinen resepti, ?resepti, e-resepti, reseptin uusiminen, reseptilääke, lääkemääräyksen
  fr: prescription médicale, ?ordonnance, ordonnance médicale, e-prescription
  ga: oideas leighis, oidis leighis, oideas dochtúra
  hr: e-recept, recept za lijek, ?recept, recepti za lijekove, eRecept
  hu: vény, e-recept, ?recept, vényköteles, receptfelírás, e-receptek
  it: ricetta medica, ricetta elettronica, ?ricetta, ricetta dematerializzata, ?prescrizione, impegnativa
  lt: vaistų receptas, e. receptas, ?receptas, receptiniai vaistai
  lv: e-recepte, zāļu recepte, ?recepte, recepšu zāles, e-recepšu, zāļu recepšu
  mt: riċetta tat-tabib, ?riċetta, riċetta tal-mediċina
  nl: doktersvoorschrift, medicatievoorschrift, ?recept, herhaalrecept, ?voorschrift
  pl: recepta, e-recepta, recepty
  pt: receita médica, prescrição médica, ?receita, receita eletrónica, receita sem papel, prescrição, prescrições
  ro: rețetă medicală, prescripție medicală, ?rețetă, rețete compensate, rețetă electronică, prescripții
  sk: lekársky predpis, elektronický recept, ?recept, recepty na lieky, eRecept
  sl: e-recept, zdravniški recept, ?recept, recepti za zdravila
  sv: e-recept, läkemedelsrecept, ?recept, förnya recept, receptbelagt, eRecept
  see: medicine, pharmacy

vaccination:
  bg: ваксинация, ваксина, имунизация, ваксинирам
  cs: očkování, vakcína, očkovací látka, očkovat, očkovací, vakcinace, očkovacích látek, imunizace
  da: vaccination, vaccine, ?stik, børnevaccination
  de: Impfung, Impfstoff, impfen, Impfquote, geimpft, Impfpass, Kinderimpfungen
  el: εμβολιασμός, εμβόλιο, εμβόλια
  en: vaccination, vaccine, immunisation, jab, immunization
  es: vacunación, vacuna, calendario de vacunas
  et: vaktsineerimine, vaktsiin, vaktsineerima, kaitsesüstimine, vaktsineerimise, kaitsesüstimise
  fi: rokotus, rokote, rokotukset, piikki
  fr: vaccination, vaccin, rappel de vaccin
  ga: vacsaíniú, vacsaín, vacsaíní, instealladh, vacsaínithe
  hr: cijepljenje, cjepivo, cijepiti, vakcina
  hu: védőoltás, oltás, vakcina, oltani, beoltás, vakcinák
  it: vaccinazione, vaccino, richiamo vaccino
  lt: skiepijimas, vakcinacija, vakcina, skiepas
  lv: vakcinācija, vakcīna, pote, potēties, potēšana
  mt: tilqim, vaċċin, vaċċini, labra
  nl: vaccinatie, vaccin, inenting, vaccineren, ?prik, vaccinatiegraad
  pl: szczepienie, szczepionka, szczepionek, szczepić, immunizacja, zaszczepieni
  pt: vacinação, vacina, boletim de vacinas, plano de vacinação, vacinações, imunização
  ro: vaccinare, vaccin, vaccinuri, vaccinări, schemă de vaccinare
  sk: očkovanie, vakcína, očkovať, vakcinácia, vakcinácií
  sl: cepljenje, cepivo, cepiti, vakcina
  sv: vaccination, vaccin, vaccinera, spruta, vaccinera sig
  see: infectious disease, COVID-19

disease:
  bg: болест, заболяване
  cs: nemoc, onemocnění, choroba, onemocnět
  da: sygdom, syg, lidelse
  de: Krankheit, Erkrankung, krank
  el: ασθένεια, νόσος, νοσήματα, πάθηση, αρρώστια
  en: disease, illness, sickness
  es: enfermedad, enfermedades, patología, dolencia
  et: haigus, haigused, tõbi
  fi: sairaus, tauti, sairaudet, taudit, sairas, pitkäaikainen sairaus, taudin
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
  see: health, diagnosis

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

epidemic:
  bg: епидемия, пандемия
  cs: epidemie, pandemie, epidemický
  da: epidemi, pandemi, smitteudbrud
  de: Epidemie, Pandemie, Seuche
  el: επιδημία, πανδημία, επιδημίες
  en: epidemic, pandemic, outbreak
  es: epidemia, pandemia, ?brote
  et: epideemia, pandeemia, viiruspuhang, taud
  fi: epidemia, pandemia, kulkutauti, epidemiat, kulkutaudin
  fr: épidémie, pandémie
  ga: eipidéim, paindéim
  hr: epidemija, pandemija
  hu: járvány, világjárvány, pandémia, pandémiák
  it: epidemia, pandemia
  lt: epidemija, pandemija
  lv: epidēmija, pandēmija
  mt: epidemija, pandemija
  nl: epidemie, pandemie, uitbraak
  pl: epidemia, pandemia, epidemiczny
  pt: epidemia, pandemia, surto
  ro: epidemie, pandemie, focar
  sk: epidémia, pandémia, epidémií
  sl: epidemija, pandemija
  sv: epidemi, pandemi, farsot, utbrott
  see: infectious disease, COVID-19

COVID-19:
  bg: COVID-19, коронавирус, ковид, корона, COVID
  cs: COVID-19, koronavirus, covid, korona, koronaviru
  da: COVID-19, coronavirus, corona, covid, coronatest
  de: COVID-19, Corona, Coronavirus, SARS-CoV-2, Covid, Corona-Test, Coronazahlen, Coronafälle, Coronatote
  el: COVID-19, κορονοϊός, κορωνοϊός, covid, rapid test
  en: COVID-19, coronavirus, SARS-CoV-2, covid, corona, covid test
  es: COVID-19, coronavirus, covid, test covid
  et: COVID-19, koroonaviirus, covid, koroona
  fi: COVID-19, koronavirus, korona, covid, koronatesti, koronarokotus, koronaviruksen
  fr: COVID-19, coronavirus, covid
  ga: COVID-19, coróinvíreas, covid, coróinvíris
  hr: COVID-19, koronavirus, covid, korona
  hu: COVID-19, koronavírus, covid, korona, koronateszt, koronák, koronatesztek
  it: COVID-19, coronavirus, covid, tampone covid
  lt: COVID-19, koronavirusas, covid, korona, kovidas
  lv: COVID-19, koronavīruss, covid, kovids, korona
  mt: COVID-19, coronavirus, covid
  nl: COVID-19, coronavirus, corona, covid, coronatest, coronacijfers
  pl: COVID-19, koronawirus, covid
  pt: COVID-19, coronavírus, covid, teste covid
  ro: COVID-19, coronavirus, covid, test covid
  sk: COVID-19, koronavírus, covid, korona
  sl: COVID-19, koronavirus, covid, korona
  sv: COVID-19, coronavirus, covid, corona, covidtest
  see: epidemic, vaccination, infectious disease

influenza:
  bg: грип, настинка, противогрипна ваксина, инфлуенца
  cs: chřipka, nachlazení, chřipkový, očkování proti chřipce, chřipek
  da: influenza, influenzavaccine, forkølelse
  de: Grippe, Influenza, Grippeimpfung, Grippewelle, Erkältung, Grippefälle
  el: γρίπη
  en: influenza, flu, flu jab, flu vaccine
  es: gripe, vacuna de la gripe, gripe estacional
  et: gripp
  fi: influenssa, flunssa, influenssarokotus, nuhakuume, influenssarokotuksen
  fr: grippe, grippe saisonnière, vaccin grippe
  ga: fliú, flithe
  hr: gripa, prehlada, cijepljenje protiv gripe
  hu: influenza, megfázás, influenzaoltás, nátha
  it: influenza, vaccino antinfluenzale, influenza stagionale
  lt: gripas
  lv: gripa
  mt: influwenza, flu
  nl: griep, influenza, griepprik, griepgolf, verkoudheid
  pl: grypa, przeziębienie, szczepienie na grypę
  pt: gripe, vacina da gripe, gripe sazonal
  ro: gripă, vaccin antigripal
  sk: chrípka, nachladnutie, chrípkový, chrípok
  sl: gripa, prehlad, cepljenje proti gripi, influenca
  sv: influensa, influensavaccin, förkylning, säsongsinfluensa
  see: infectious disease, vaccination

cancer:
  bg: онкологично заболяване, онкология, рак, тумор, онкологичен, раково заболяване
  cs: rakovina, onkologie, nádorové onemocnění, nádor, onkolog, onkologický, zhoubný nádor
  da: kræft, onkologi, tumor, brystkræft, kræftsygdom, svulst
  de: Krebs, Krebserkrankung, Krebsregister, Onkologie, Tumor, Brustkrebs, Krebstote, Krebskranke
  el: καρκίνος, ογκολογία, όγκος, ογκολόγος, νεοπλασία
  en: cancer, oncology, tumour, tumor, oncologist, leukaemia, breast cancer
  es: cáncer, oncología, tumor, oncólogo, leucemia, casos de cáncer
  et: vähkkasvaja, onkoloogia, vähk, vähihaige, kasvajad
  fi: syöpä, syöpätauti, rintasyöpä, syövät, syövän hoito, syöpätaudin, rintasyövän
  fr: cancer, oncologie, tumeur, cancers, cancérologie, leucémie
  ga: ailse, siad, oinceolaíocht, oinceolaíochta
  hr: onkologija, zloćudna bolest, rak, tumor, onkolog, onkološki, rak dojke
  hu: rákbetegség, daganat, onkológia, rák, rákos, tumor, mellrák
  it: cancro, tumore, oncologia, leucemia
  lt: onkologija, piktybinis navikas, vėžys, onkologas, navikas, onkologinė liga
  lv: onkoloģija, vēzis, ļaundabīgs audzējs, audzējs, onkologs, onkoloģiska slimība
  mt: kanċer, tumur, onkoloġija, kanser
  nl: kanker, oncologie, tumor, borstkanker, gezwel
  pl: nowotwór, onkologia, rak, ?guz, onkologiczny, zachorowania na raka
  pt: cancro, oncologia, tumor, câncer, leucemia
  ro: cancer, oncologie, tumoră, leucemie
  sk: onkológia, nádorové ochorenie, rakovina, nádor, onkologický, onkológií
  sl: onkologija, rak, rakava bolezen, tumor, onkolog, onkološki
  sv: cancer, onkologi, tumör, bröstcancer, cancersjukdom, tumörer
  see: disease, screening

diabetes:
  bg: диабет, диабетик, инсулин, кръвна захар, диабетици
  cs: cukrovka, diabetes, inzulin, diabetik, diabetologie, cukrovek, diabetu
  da: diabetes, sukkersyge, diabetiker, blodsukker, insulin
  de: Diabetes, Zuckerkrankheit, Blutzucker, Insulin, Zuckerkranke
  el: διαβήτης, σακχαρώδης διαβήτης, ινσουλίνη
  en: diabetes, insulin, blood sugar
  es: diabetes, insulina, azúcar en sangre, diabéticos
  et: diabeet, suhkurtõbi, diabeetik, veresuhkur, diabeedi, veresuhkru
  fi: diabetes, sokeritauti, verensokeri, insuliini, sokeritaudin
  fr: diabète, insuline, glycémie
  ga: diaibéiteas, diaibéitigh, diaibéitis
  hr: dijabetes, šećerna bolest, šećer u krvi, inzulin, dijabetičar, šećerna
  hu: cukorbetegség, diabétesz, cukorbeteg, inzulin, vércukor
  it: diabete, diabetico, insulina, glicemia
  lt: diabetas, cukrinis diabetas, diabetikas, cukraligė
  lv: diabēts, cukura diabēts, diabētiķis, cukurslimība
  mt: dijabete, zokkor fid-demm, dijabetiku
  nl: diabetes, suikerziekte, diabeet, insuline, bloedsuiker
  pl: cukrzyca, cukrzyk, insulina, diabetolog, diabetolodzy
  pt: diabetes, insulina, glicemia
  ro: diabet, diabet zaharat, insulină, glicemie
  sk: cukrovka, diabetes, inzulín, diabetik, diabetológ, cukroviek, diabetici
  sl: sladkorna bolezen, diabetes, sladkorna, inzulin, diabetik, sladkorni bolnik
  sv: diabetes, diabetiker, blodsocker, insulin, sockersjuka
  see: disease, obesity

cardiovascular disease:
  bg: сърдечно-съдови заболявания, кардиология, инфаркт, сърце, сърдечен, инфаркт на миокарда, сърдечни
  cs: kardiovaskulární onemocnění, kardiologie, srdeční infarkt, srdce, infarkt, kardiolog, nemoci srdce
  da: hjertesygdom, hjerte-kar-sygdom, kardiologi, hjerte, hjerteanfald, blodprop, hjertestop
  de: Herz-Kreislauf-Erkrankung, Herzkrankheit, Kardiologie, Herzinfarkt, ?Herz
  el: καρδιαγγειακή νόσος, καρδιολογία, καρδιά, καρδιολόγος, έμφραγμα
  en: cardiovascular disease, heart disease, cardiology, heart attack, ?heart, cardiologist, heart failure
  es: enfermedad cardiovascular, cardiología, infarto, ?corazón, cardiólogo, enfermedades del corazón, ataque al corazón
  et: südame-veresoonkonna haigus, kardioloogia, infarkt, süda, kardioloog, südamehaigus, südameinfarkt
  fi: sydän- ja verisuonitauti, sydänsairaus, kardiologia, sydän, sydänkohtaus, sydäninfarkti, sydäntauti
  fr: maladie cardiovasculaire, cardiologie, infarctus, cardiologue, crise cardiaque, ?cœur, insuffisance cardiaque
  ga: galar cardashoithíoch, galar croí, croí, cairdeolaíocht, cairdeolaíochta
  hr: kardiovaskularna bolest, bolest srca, kardiologija, srce, infarkt, kardiolog, srčani udar
  hu: szív- és érrendszeri betegség, szívbetegség, kardiológia, szív, infarktus, szívinfarktus, szívroham
  it: malattia cardiovascolare, cardiologia, infarto, ?cuore, malattie cardiache, scompenso cardiaco
  lt: širdies ir kraujagyslių liga, kardiologija, infarktas, širdis, kardiologas
  lv: sirds un asinsvadu slimība, kardioloģija, infarkts, sirds, kardiologs, sirdslēkme
  mt: mard kardjovaskulari, mard tal-qalb, qalb, kardjologu
  nl: hart- en vaatziekte, hartziekte, cardiologie, ?hart, hartinfarct, hartaanval, cardioloog
  pl: choroba układu krążenia, choroba serca, kardiologia, serce, zawał, zawał serca, kardiolodzy
  pt: doença cardiovascular, cardiologia, enfarte, ?coração, ataque cardíaco, doenças do coração, infarto
  ro: boală cardiovasculară, cardiologie, infarct, ?inimă, boli de inimă, infarct miocardic, boli cardiovasculare
  sk: kardiovaskulárne ochorenie, kardiológia, infarkt, srdce, choroba srdca, kardiológií
  sl: bolezen srca in ožilja, srčno-žilna bolezen, kardiologija, srce, infarkt, kardiolog, srčni infarkt
  sv: hjärt-kärlsjukdom, kardiologi, hjärtinfarkt, hjärta, hjärtsjukdom, hjärtattack, hjärtsvikt
  see: disease, stroke

stroke:
  bg: мозъчен инсулт, инсулт, удар мозъчен
  cs: mozková mrtvice, cévní mozková příhoda, mrtvice
  da: apopleksi, blodprop i hjernen, hjerneblødning, slagtilfælde
  de: Schlaganfall
  el: εγκεφαλικό επεισόδιο, εγκεφαλικό
  en: ?stroke, cerebrovascular accident, brain stroke
  es: ictus, accidente cerebrovascular, derrame cerebral, infarto cerebral, apoplejía
  et: insult, ajuinfarkt
  fi: aivoinfarkti, aivohalvaus, aivoverenkiertohäiriö, aivohalvauksen
  fr: accident vasculaire cérébral, AVC, attaque cérébrale
  ga: stróc
  hr: moždani udar, moždani
  hu: agyvérzés, stroke, szélütés, sztrók
  it: ictus, ictus cerebrale, apoplessia
  lt: insultas
  lv: insults, trieka
  mt: puplesija
  nl: beroerte, herseninfarct, CVA, hersenbloeding
  pl: udar mózgu, udar, ?wylew
  pt: acidente vascular cerebral, AVC, derrame, trombose
  ro: accident vascular cerebral, AVC, accident cerebral, atac cerebral
  sk: cievna mozgová príhoda, mozgová mŕtvica, mŕtvica, porážka mozgu
  sl: možganska kap, kap
  sv: stroke, slaganfall, hjärnblödning
  see: cardiovascular disease, disease

mental health:
  bg: психично здраве, психиатрия, психиатър, психично заболяване, психическо здраве
  cs: duševní zdraví, psychiatrie, psychiatr, psychické zdraví, duševní nemoc
  da: mental sundhed, psykiatri, psykisk sygdom, psykiater, psykisk syg, mentalt helbred
  de: psychische Gesundheit, Psychiatrie, seelische Gesundheit, psychische Erkrankung, Psyche, psychisch krank
  el: ψυχική υγεία, ψυχιατρική, ψυχίατρος, ψυχολογική υποστήριξη
  en: mental health, psychiatry, psychiatrist, mental illness, psychiatric
  es: salud mental, psiquiatría, psiquiatra, enfermedad mental, trastorno mental, enfermos mentales
  et: vaimne tervis, psühhiaatria, psühhiaater, vaimse tervise abi
  fi: mielenterveys, psykiatria, mielenterveysongelmat, psyykkinen, mielenterveyspalvelut, mielenterveyden, psyykkisen
  fr: santé mentale, psychiatrie, troubles psychiques, maladie mentale, ?psy
  ga: meabhairshláinte, síciatracht, síciatraí, sláinte mheabhrach, sláinte intinne
  hr: mentalno zdravlje, psihijatrija, psihijatar, psihička bolest, duševno zdravlje
  hu: mentális egészség, lelki egészség, pszichiátria, pszichiáter, pszichés, lelki problémák, pszichiátriák
  it: salute mentale, psichiatria, disturbi mentali, malattia mentale
  lt: psichikos sveikata, psichiatrija, psichiatras, psichologinė sveikata
  lv: garīgā veselība, psihiskā veselība, psihiatrija, psihiatrs, psihologa palīdzība
  mt: saħħa mentali, psikjatrija, psikjatra, mental health
  nl: geestelijke gezondheid, GGZ, psychiatrie, psychische klachten, mentale gezondheid, psychiater, psychisch
  pl: zdrowie psychiczne, psychiatria, zaburzenia psychiczne, choroba psychiczna, chorzy psychicznie
  pt: saúde mental, psiquiatria, doença mental, perturbação mental, doenças mentais
  ro: sănătate mintală, psihiatrie, psihiatru, boli mintale, boli psihice, sănătate mentală, tulburări psihice
  sk: duševné zdravie, psychiatria, psychiater, psychické zdravie, duševná choroba, psychiatrií
  sl: duševno zdravje, psihiatrija, psihiater, duševna bolezen, duševne motnje
  sv: psykisk hälsa, psykiatri, psykisk ohälsa, psykiska problem, psykiater, må dåligt, BUP
  see: health, psychotherapy

psychotherapy:
  bg: психотерапия, психолог, психотерапевт, психолози
  cs: psychoterapie, psycholog, psychoterapeut, psychologie, terapeut, psychologická pomoc
  da: psykoterapi, psykolog, terapeut, psykologhjælp, psykologi
  de: Psychotherapie, Psychotherapeut, Psychologe, Psychologin, Psychologie, Therapieplatz
  el: ψυχοθεραπεία, ψυχολόγος, ψυχοθεραπευτής
  en: psychotherapy, psychologist, counselling, therapist, psychology, psychotherapist
  es: psicoterapia, psicólogo, psicoterapeuta, terapeuta, psicología
  et: psühhoteraapia, psühholoog, psühholoogiline abi, terapeut
  fi: psykoterapia, psykologi, terapeutti
  fr: psychothérapie, psychologue, psychothérapeute, psychanalyse
  ga: síciteiripe, síceolaí, síceolaithe, teiripeoir, teiripeora
  hr: psihoterapija, psiholog, psihoterapeut, psihologija, terapeut, psihološka pomoć, psiholozi
  hu: pszichoterápia, pszichológus, terapeuta, pszichológia, pszichoterápiák, pszichológiai
  it: psicoterapia, psicologo, bonus psicologo
  lt: psichoterapija, psichologas, psichoterapeutas
  lv: psihoterapija, psihologs, psihoterapeits
  mt: psikoterapija, psikologu, psikoterapista, psychologist
  nl: psychotherapie, psycholoog, therapeut, psychologie
  pl: psychoterapia, psycholog, psychoterapeuta, terapeuta, pomoc psychologiczna, psycholodzy, psychoterapeuci
  pt: psicoterapia, psicólogo, psicoterapeuta
  ro: psihoterapie, psiholog
  sk: psychoterapia, psychológ, psychoterapeut, terapeut, psychoterapií
  sl: psihoterapija, psiholog, psihoterapevt, psihologija, terapevt, psihologinja
  sv: psykoterapi, psykolog, terapeut, KBT, samtalsterapi, psykologi
  see: mental health, therapy

dementia:
  bg: деменция, алцхаймер
  cs: demence, Alzheimerova choroba, Alzheimer
  da: demens, Alzheimer
  de: Demenz, Alzheimer, Demenzkranke
  el: άνοια, Αλτσχάιμερ, Αλτσχάιμερ άνοια, Alzheimer
  en: dementia, Alzheimer, Alzheimer's disease, memory loss
  es: demencia, Alzheimer, enfermedad de Alzheimer, pérdida de memoria
  et: dementsus, Alzheimeri tõbi
  fi: muistisairaus, dementia, Alzheimerin tauti, muistisairauden
  fr: démence, maladie d'Alzheimer, Alzheimer, perte de mémoire
  ga: néaltrú, galar Alzheimer, néaltraithe
  hr: demencija, Alzheimerova bolest, Alzheimer
  hu: demencia, Alzheimer-kór, Alzheimer, demens, demenciák
  it: demenza, Alzheimer, malattia di Alzheimer, perdita di memoria
  lt: demencija, Alzheimerio liga
  lv: demence, Alcheimera slimība
  mt: dimenzja, Alzheimer
  nl: dementie, Alzheimer
  pl: demencja, choroba Alzheimera, Alzheimer, otępienie
  pt: demência, Alzheimer, doença de Alzheimer, perda de memória
  ro: demență, Alzheimer, boala Alzheimer, pierderi de memorie
  sk: demencia, Alzheimerova choroba, Alzheimer
  sl: demenca, Alzheimerjeva bolezen, Alzheimer, demenca pri starejših
  sv: demens, Alzheimers sjukdom, Alzheimer, dement, demenssjukdom
  see: disease, nursing care

emergency medical service:
  bg: спешна помощ, спешна медицинска помощ, линейка, бърза помощ, парамедик
  cs: záchranná služba, záchranka, sanitka, záchranář, záchranných služeb, záchranek, sanitek
  da: ambulance, ambulancetjeneste, akutberedskab, akutlæge, redder, paramediciner
  de: Rettungsdienst, Rettungswagen, Krankenwagen, Notarzt, ?Rettung, ?Ambulanz, Sanitäter, Rettungseinsätze
  el: ασθενοφόρο, ΕΚΑΒ, επείγουσα ιατρική βοήθεια, 166
  en: emergency medical service, ambulance, EMS, paramedic
  es: ambulancia, emergencias médicas, servicio de urgencias médicas, SAMUR, ?061, SAMU
  et: kiirabi, 112, kiirabiauto
  fi: ensihoito, ambulanssi, sairasauto, ensihoitaja, ensihoidon
  fr: ambulance, SAMU, secours médical d'urgence, ambulancier, SMUR
  ga: otharcharr, seirbhís otharchairr, otharcharranna, 999
  hr: hitna pomoć, hitna medicinska pomoć, ambulantna kola, vozilo hitne, spasilac
  hu: mentőszolgálat, mentő, mentőautó, mentőállomás, mentőorvos, mentőszolgálatok
  it: ambulanza, emergenza sanitaria, ?118, 112 ambulanza, soccorso sanitario, interventi 118, emergenza 118
  lt: greitoji pagalba, greitoji medicinos pagalba
  lv: neatliekamā medicīniskā palīdzība, ātrā palīdzība, NMPD, neatliekamā palīdzība
  mt: ambulanza, servizz mediku ta' emerġenza, 112
  nl: ambulance, ambulancedienst, ziekenwagen, ambulances, spoedarts
  pl: pogotowie ratunkowe, karetka, ratownictwo medyczne, ambulans, ratownik medyczny, ?pogotowie, karetek, wyjazdy karetek
  pt: ambulância, emergência médica, INEM, VMER, SAMU, transporte de doentes
  ro: ambulanță, serviciu de ambulanță, SMURD, ?salvare, ambulanța privată
  sk: záchranná služba, sanitka, záchranka, záchranár, rýchla zdravotná pomoc, záchranných služieb, sanitiek
  sl: nujna medicinska pomoč, reševalno vozilo, reševalna služba, rešilec, reševalec, urgentni prevoz, rešilca
  sv: ambulans, ambulanssjukvård, ambulanser, sjuktransport, ambulanspersonal
  see: emergency services, emergency department

emergency services:
  bg: служби за спешно реагиране, спасителни служби, телефон 112, 112
  cs: integrovaný záchranný systém, tísňová linka, 112, 155, 158, 150, IZS
  da: redningstjeneste, alarmcentral, 112, nødopkald, alarm 112, ringe 112
  de: Notdienste, Notruf, Rettungskräfte, Blaulichtorganisationen, 112 Notruf, Einsatzkräfte, Rettungsleitstelle
  el: υπηρεσίες έκτακτης ανάγκης, αριθμός έκτακτης ανάγκης, τηλέφωνα έκτακτης ανάγκης
  en: emergency services, emergency call, rescue services, 112, emergency number, 999, rescue
  es: servicios de emergencia, emergencias, 112, llamada de emergencia, emergencias 112, teléfono de emergencias
  et: hädaabi, päästeteenistus, häirekeskus, 112 hädaabinumber
  fi: hätäkeskus, pelastuspalvelu, hätänumero, 112, hätäpuhelu, pelastaja, hätäkeskuksen
  fr: services d'urgence, numéro d'urgence, secours, numéros d'urgence, 112, appel d'urgence
  ga: seirbhísí éigeandála, 112
  hr: hitne službe, žurne službe, 112, 194, 192, 193, broj za hitne
  hu: segélyhívó, segélyhívás, készenléti szolgálatok, 112, segélyhívó szám, vészhívó
  it: servizi di emergenza, numero di emergenza, soccorso, 112, chiamata di emergenza
  lt: pagalbos tarnybos, skubios pagalbos tarnybos, 112, bendrasis pagalbos centras
  lv: avārijas dienesti, glābšanas dienesti, 112
  mt: servizzi ta' emerġenza, 112 emerġenza
  nl: hulpdiensten, noodnummer, 112, alarmnummer, 112 bellen, hulpverleners
  pl: służby ratunkowe, numer alarmowy, 112, 999, ratunek, ratunku
  pt: serviços de emergência, número de emergência, 112, emergência 112, chamada de emergência, socorro
  ro: servicii de urgență, număr de urgență, 112, apel de urgență, numărul 112, telefon de urgență
  sk: záchranné zložky, tiesňová linka, 112, 155, 158, 150, tiesňové volanie
  sl: službe za nujne primere, klic v sili, 112, 113
  sv: larmcentral, nödnummer, 112, SOS Alarm, ringa 112, blåljus, utryckning
  see: fire brigade, emergency medical service, civil protection

emergency department:
  bg: спешно отделение, спешен кабинет, спешен център
  cs: urgentní příjem, pohotovost
  da: akutmodtagelse, skadestue, akutklinik
  de: Notaufnahme, Notfallambulanz, Notfallaufnahme
  el: τμήμα επειγόντων περιστατικών, επείγοντα, ΤΕΠ, εφημερία
  en: emergency department, emergency room, accident and emergency, A&E, casualty department, hospital emergency
  es: urgencias, servicio de urgencias, urgencias del hospital, urgencia médica
  et: erakorralise meditsiini osakond, EMO, traumapunkt, valvearst, valvearsti
  fi: päivystys, päivystyspoliklinikka, ensiapupoli, päivystyksen, yöpäivystys, yöpäivystyksen
  fr: service des urgences, urgences, service d'urgence, urgences hôpital
  ga: roinn éigeandála, A&E
  hr: hitni prijem, objedinjeni hitni bolnički prijam, OHBP, hitna ambulanta
  hu: sürgősségi osztály, sürgősségi ellátás, sürgősségi, SBO, ügyelet, ügyeleti
  it: pronto soccorso, attesa pronto soccorso, PS ospedale
  lt: skubios pagalbos skyrius, priėmimo skyrius, priimamasis
  lv: uzņemšanas nodaļa, neatliekamās palīdzības nodaļa, traumpunkts, uzņemšana slimnīcā
  mt: dipartiment tal-emerġenza, emerġenza Mater Dei, A&E
  nl: spoedeisende hulp, SEH, spoedgevallendienst, spoed ziekenhuis, eerstehulppost
  pl: szpitalny oddział ratunkowy, SOR, izba przyjęć, ostry dyżur, oddział ratunkowy
  pt: serviço de urgência, urgências, hospital de urgência, urgência hospitalar, pronto-socorro
  ro: unitate de primiri urgențe, UPU, urgențe, camera de gardă, urgență spital, UPU-SMURD, spital de urgență
  sk: urgentný príjem, pohotovosť
  sl: urgenca, urgentni center, dežurni zdravnik
  sv: akutmottagning, akuten, akutsjukhus, akutvård
  see: hospital, emergency medical service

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
  pl: intensywna terapia, OIT, oddział intensywnej terapii, OIOM, respirator
  pt: cuidados intensivos, UCI, UTI
  ro: terapie intensivă, ATI, secție ATI, reanimare, paturi ATI
  sk: intenzívna starostlivosť, JIS
  sl: intenzivna nega, intenzivna terapija
  sv: intensivvård, IVA, intensivvårdsplats
  see: hospital, hospital bed

hospital bed:
  bg: болнично легло, болнични легла
  cs: nemocniční lůžko, lůžková kapacita, nemocničních lůžek
  da: sengeplads, hospitalsseng, sengepladser, senge på hospital
  de: Krankenhausbett, Bettenkapazität, Bettenbelegung, freie Betten, Klinikbetten
  el: νοσοκομειακή κλίνη, κλίνες, κρεβάτια νοσοκομείου
  en: hospital bed, bed capacity, bed occupancy
  es: cama hospitalaria, camas hospitalarias, camas de hospital
  et: haiglavoodi, ravivoodi
  fi: sairaalapaikka, vuodepaikka, sairaalasänky, sairaalasängyn
  fr: lit d'hôpital, capacité en lits, lits hospitaliers
  ga: leaba ospidéil
  hr: bolnički krevet, bolnička postelja
  hu: kórházi ágy, ágyszám, ágyak, ágyszámok
  it: posto letto ospedaliero, ?posti letto, posti letto per disciplina, posti letto per struttura ospedaliera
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
  see: hospital, intensive care

surgery:
  bg: хирургия, хирургическа операция, операция
  cs: chirurgie, chirurgický výkon, operace, chirurg, operovat
  da: kirurgi, operation, operere, kirurg
  de: Chirurgie, chirurgischer Eingriff, ?Operation, operieren, Chirurg, ?OP
  el: χειρουργική, χειρουργείο, χειρουργός, εγχείρηση, επέμβαση
  en: surgery, surgical procedure, surgeon, ?operation, operating theatre
  es: cirugía, intervención quirúrgica, cirujano, operación quirúrgica, quirófano, quirúrgica, quirúrgico
  et: kirurgia, kirurg, operatsioon, lõikus
  fi: kirurgia, leikkaus, leikkaukset, leikata, operaatio
  fr: chirurgie, intervention chirurgicale, chirurgien, opération chirurgicale, bloc opératoire, se faire opérer
  ga: máinliacht, obráid, máinlia, obráidí, máinliachta
  hr: kirurgija, kirurški zahvat, operacija, kirurg, operirati
  hu: sebészet, műtét, műtétek, operáció, műteni, sebészeti
  it: chirurgia, intervento chirurgico, operazione chirurgica, sala operatoria
  lt: chirurgija, chirurgas, operacija
  lv: ķirurģija, ķirurgs, operācija
  mt: kirurġija, operazzjoni, kirurgu
  nl: chirurgie, heelkunde, ?operatie, opereren, chirurg, ?ingreep
  pl: chirurgia, zabieg chirurgiczny, ?operacja, ?zabieg
  pt: cirurgia, cirurgião, operação cirúrgica, bloco operatório, cirurgiões
  ro: chirurgie, intervenție chirurgicală, sală de operație, operații, operație
  sk: chirurgia, chirurgický zákrok, operácia, operovať, chirurgií, operácií
  sl: kirurgija, kirurški poseg, operacija, kirurg
  sv: kirurgi, operation, operera, kirurg, operationskö
  see: hospital, anaesthesia

dentist:
  bg: зъболекар, стоматолог, дентална медицина, зъб, ортодонт, зъболекарски, стоматолози
  cs: zubní lékař, zubař, stomatologie, zuby, rovnátka, dentální hygiena
  da: tandlæge, tandpleje, tænder, tandbøjle, tandklinik, tandlægevagt
  de: Zahnarzt, Zahnärztin, Zahnmedizin, Zähne, Kieferorthopäde, Zahnarztpraxis, Zahnarztpraxen
  el: οδοντίατρος, οδοντιατρική, δόντια
  en: dentist, dental care, ?teeth, ?tooth, orthodontist
  es: dentista, odontología, salud bucodental, dental, ?dientes, odontólogo, ortodoncia
  et: hambaarst, hambaravi, hambaarstid, stomatoloog, hammas, hambad
  fi: hammaslääkäri, hammashoito, suun terveydenhuolto, hampaat, oikomishoito, hammashoitola, hammashoidon
  fr: dentiste, chirurgien-dentiste, soins dentaires, dentaire, ?dents, orthodontiste
  ga: fiaclóir, cúram fiacla, fiaclóirí, fiacla, fiaclóra
  hr: stomatolog, zubar, dentalna medicina, zub, ortodont, stomatologija, stomatolozi
  hu: fogorvos, fogászat, fogak, fogszabályozás, fogászati ügyelet, fogászati
  it: dentista, odontoiatria, ?denti, ortodonzia, apparecchio dentale
  lt: odontologas, dantų gydytojas, stomatologas, odontologija, dantistas, dantys
  lv: zobārsts, zobārstniecība, stomatologs, zobi
  mt: dentist, snien, sinna
  nl: tandarts, tandheelkunde, tandartsen, tanden, orthodontist, tandartspraktijk
  pl: dentysta, stomatolog, stomatologia, dentyści, zęby, ortodonta, stomatolodzy
  pt: dentista, medicina dentária, ?dentes, cheque-dentista, ortodontia
  ro: dentist, stomatolog, stomatologie, ?dinți, cabinet stomatologic, aparat dentar, medic dentist
  sk: zubný lekár, zubár, stomatológia, zuby, strojček na zuby, dentálna hygiena, stomatológií
  sl: zobozdravnik, zobozdravstvo, zobar, zobje, ortodont, zob
  sv: tandläkare, tandvård, tandläkare akut, folktandvården, tänder, tandreglering, tandhygienist
  see: doctor, health care

medical device:
  bg: медицинско изделие, медицинска апаратура
  cs: zdravotnický prostředek, zdravotnická technika
  da: medicinsk udstyr, medicoteknik, medicinsk apparat, medico
  de: Medizinprodukt, Medizintechnik, Medizingerät
  el: ιατροτεχνολογικό προϊόν, ιατρικός εξοπλισμός, ιατρικά μηχανήματα, ιατροτεχνολογικά
  en: medical device, medical equipment, medtech, medical supplies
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
  see: hospital, health care

health insurance:
  bg: здравно осигуряване, здравна каса, НЗОК, здравни осигуровки, допълнително здравно осигуряване
  cs: zdravotní pojištění, zdravotní pojišťovna, VZP, pojišťovny zdravotní, zdravotko, zdravotních pojišťoven
  da: sygesikring, sundhedsforsikring, sygeforsikring, gult kort, sygesikringsbevis
  de: Krankenversicherung, Krankenkasse, Gesundheitskarte, AOK, krankenversichert, Krankenversicherer
  el: ασφάλιση υγείας, ΕΟΠΥΥ, ασφάλεια υγείας, ιδιωτική ασφάλεια υγείας
  en: health insurance, sickness insurance, medical insurance, private health insurance, sickness fund
  es: seguro de enfermedad, seguro médico, seguro de salud, ?mutua, mutualidad
  et: ravikindlustus, tervisekassa, haigekassa, ravikindlustatus, ravikindlustused
  fi: sairausvakuutus, Kela-korvaus, sairauskuluvakuutus, hoitovakuutus, Kela-kortti, sairausvakuutuksen, Kela-korvauksen
  fr: assurance maladie, mutuelle santé, mutuelle, complémentaire santé, remboursement de soins
  ga: árachas sláinte, VHI, cárta leighis
  hr: zdravstveno osiguranje, HZZO, dopunsko osiguranje, dopunsko zdravstveno
  hu: egészségbiztosítás, NEAK, tb, TAJ-kártya, ?társadalombiztosítás
  it: assicurazione sanitaria, assicurazione malattia, polizza sanitaria, polizza salute, ticket sanitario
  lt: sveikatos draudimas, ligonių kasa, PSD, privalomasis sveikatos draudimas, VLK
  lv: veselības apdrošināšana, veselības polise
  mt: assigurazzjoni tas-saħħa, insurance tas-saħħa, health insurance
  nl: zorgverzekering, ziektekostenverzekering, mutualiteit, ziekenfonds, zorgpolis, zorgpremie, zorgverzekeraar
  pl: ubezpieczenie zdrowotne, NFZ, ubezpieczenie medyczne, składka zdrowotna, prywatne ubezpieczenie zdrowotne, składek zdrowotnych
  pt: seguro de saúde, seguro de doença, ADSE, plano de saúde
  ro: asigurare de sănătate, CNAS, asigurări de sănătate, Casa de Asigurări, asigurare medicală
  sk: zdravotné poistenie, zdravotná poisťovňa, VšZP, Dôvera poisťovňa
  sl: zdravstveno zavarovanje, zdravstvena zavarovalnica, ZZZS, dopolnilno zavarovanje, obvezno zdravstveno
  sv: sjukförsäkring, sjukvårdsförsäkring, försäkring för sjukvård
  see: health care

electronic health record:
  bg: електронно здравно досие, здравно досие, НЗИС, здравно досие онлайн, медицински картон
  cs: elektronická zdravotní dokumentace, zdravotnická dokumentace, zdravotní karta, chorobopis, lékařská zpráva
  da: elektronisk patientjournal, patientjournal, EPJ, journal, sundhed.dk, sundhedsplatformen
  de: elektronische Patientenakte, ?ePA, Patientenakte, Krankenakte, ELGA, digitale Patientenakte
  el: ηλεκτρονικός φάκελος υγείας, ιατρικός φάκελος, φάκελος ασθενούς, ηλεκτρονικός φάκελος ασθενούς, MyHealth
  en: electronic health record, EHR, medical record, patient record, health record
  es: historia clínica electrónica, historia clínica, historial médico, historia médica, historial clínico, carpeta de salud
  et: digilugu, elektrooniline terviselugu, haiguslugu, tervise infosüsteem, terviseportaal, terviseportaali
  fi: potilastieto, sähköinen potilaskertomus, potilastietojärjestelmä, Omakanta, potilaskertomus, potilastiedot, potilaskertomuksen
  fr: dossier médical partagé, dossier patient, dossier médical, DMP, mon espace santé, ?DPI
  ga: taifead sláinte leictreonach, taifead leighis
  hr: elektronički zdravstveni zapis, e-karton, zdravstveni karton, karton, nalazi, portal zdravlja
  hu: elektronikus egészségügyi dokumentáció, kórlap, EESZT, leletek, betegkarton, kórtörténet, kórtörténetek
  it: fascicolo sanitario elettronico, ?FSE, cartella clinica, cartella clinica elettronica, referti online, fascicolo sanitario
  lt: elektroninė sveikatos istorija, ligos istorija, e. sveikata, esveikata, medicinos istorija
  lv: elektroniskā veselības karte, slimības vēsture, e-veselība, eveselība, veselības karte, veselības karšu
  mt: rekord elettroniku tas-saħħa, rekord mediku, myHealth
  nl: elektronisch patiëntendossier, EPD, medisch dossier, patiëntendossier, zorgdossier
  pl: elektroniczna dokumentacja medyczna, EDM, karta pacjenta, IKP, internetowe konto pacjenta, dokumentacja medyczna, historia choroby
  pt: registo de saúde eletrónico, processo clínico, registo clínico, historial clínico, prontuário
  ro: dosar electronic de sănătate, fișă medicală, dosar medical, istoric medical, dosarul electronic al pacientului
  sk: elektronická zdravotná dokumentácia, elektronická zdravotná knižka, ezdravie, zdravotná karta, chorobopis, lekárska správa
  sl: elektronski zdravstveni zapis, zdravstveni karton, eZdravje, karton, izvidi, zVEM
  sv: patientjournal, elektronisk hälsojournal, journal, journalsystem, 1177 journalen, patientjournaler
  see: health data, patient, telemedicine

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
  see: electronic health record, health

telemedicine:
  bg: телемедицина, дигитално здраве, лекар онлайн, онлайн преглед, е-здраве
  cs: telemedicína, elektronické zdravotnictví, lékař online, eHealth, online lékař
  da: telemedicin, digital sundhed, e-sundhed, onlinelæge, videokonsultation
  de: Telemedizin, E-Health, digitale Gesundheit, Videosprechstunde, Online-Arzt, eHealth
  el: τηλεϊατρική, ηλεκτρονική υγεία, ehealth, τηλεσυμβουλευτική ιατρική
  en: telemedicine, telehealth, eHealth, digital health, online doctor, video consultation, telehealth service
  es: telemedicina, salud digital, eSalud, médico online, consulta online, teleconsulta, videoconsulta
  et: telemeditsiin, e-tervis, videovastuvõtt
  fi: telelääketiede, etävastaanotto, eTerveys, etälääkäri, digiklinikka, chat-lääkäri, telelääketieteen
  fr: télémédecine, e-santé, téléconsultation, santé numérique, consultation en ligne, médecin en ligne, esanté
  ga: teileamhíochaine, ríomhshláinte
  hr: telemedicina, e-zdravstvo, doktor online, liječnik online, online pregled
  hu: telemedicina, e-egészségügy, online orvos, távkonzultáció, e-health, telemedicinák
  it: telemedicina, sanità digitale, medico online, televisita, teleconsulto
  lt: telemedicina, nuotolinė konsultacija
  lv: telemedicīna, attālinātā konsultācija
  mt: telemediċina, saħħa elettronika
  nl: telegeneeskunde, e-health, digitale zorg, online dokter, beeldbellen arts, ehealth
  pl: telemedycyna, e-zdrowie, teleporada, lekarz online, e-wizyta, wizyta online
  pt: telemedicina, saúde digital, teleconsulta, consulta online, médico online, videoconsulta, consulta por videochamada
  ro: telemedicină, e-sănătate, medic online, consultație online, consultații online, doctor online
  sk: telemedicína, elektronické zdravotníctvo, lekár online, eHealth
  sl: telemedicina, e-zdravje, zdravnik na daljavo, zdravnik online
  sv: telemedicin, e-hälsa, digital vård, nätläkare, digital läkare, vårdapp, ehälsa
  see: health care, electronic health record

medical imaging:
  bg: образна диагностика, рентген, радиология, ЯМР, скенер на тяло, ехограф, рентгенова снимка
  cs: zobrazovací metody, rentgen, radiologie, CT, magnetická rezonance, ultrazvuk, sono
  da: billeddiagnostik, røntgen, radiologi, MR-scanning, ultralyd, CT-scanning, scanning
  de: medizinische Bildgebung, Röntgen, Radiologie, MRT, ?CT, Ultraschall, Röntgenbild
  el: ιατρική απεικόνιση, ακτινολογία, ακτινογραφία, μαγνητική τομογραφία, αξονική, υπέρηχος, ακτινολόγος
  en: medical imaging, X-ray, radiology, MRI, ?scan, ultrasound, CT scan
  es: imagen médica, radiología, radiografía, resonancia magnética, ecografía, rayos X, ?resonancia
  et: piltdiagnostika, röntgen, radioloogia, MRT, ultraheli, kompuutertomograafia, röntgenpilt
  fi: lääketieteellinen kuvantaminen, röntgen, radiologia, magneettikuvaus, ultraääni, röntgenkuva, tietokonetomografia
  fr: imagerie médicale, radiologie, radiographie, IRM, radio médicale, scanner médical, échographie
  ga: íomháú leighis, X-gha, raideolaíocht, MRI, X-ghathanna, ultrafhuaim, raideolaíochta
  hr: medicinsko oslikavanje, rendgen, radiologija, magnetska rezonancija, ultrazvuk, CT, MR
  hu: képalkotó diagnosztika, röntgen, radiológia, MRI, ultrahang, CT, röntgenfelvétel
  it: diagnostica per immagini, radiologia, radiografia, risonanza magnetica, TAC, ecografia, ?risonanza
  lt: medicininiai vaizdai, rentgenas, radiologija, echoskopija, magnetinis rezonansas, MRT, kompiuterinė tomografija
  lv: medicīniskā attēldiagnostika, rentgens, radioloģija, USG, magnētiskā rezonanse, datortomogrāfija, ultrasonogrāfija
  mt: immaġni medika, raġġi X, radjoloġija, x-ray, MRI, scan, ultrasound
  nl: medische beeldvorming, röntgen, radiologie, MRI-scan, echografie, CT-scan, röntgenfoto
  pl: diagnostyka obrazowa, rentgen, radiologia, rezonans magnetyczny, RTG, USG, tomografia
  pt: imagiologia, radiologia, radiografia, ressonância magnética, ecografia, TAC, ressonância
  ro: imagistică medicală, radiologie, radiografie, RMN, ecografie, tomografie, ?CT
  sk: medicínske zobrazovanie, röntgen, rádiológia, CT, magnetická rezonancia, ultrazvuk, MR
  sl: medicinsko slikanje, rentgen, radiologija, magnetna resonanca, ultrazvok, CT, MR
  sv: bilddiagnostik, röntgen, radiologi, magnetkamera, MR, ultraljud, datortomografi
  see: diagnosis, hospital

diagnosis:
  bg: диагноза, диагностика, МКБ-10, диагностичен, диагностични
  cs: diagnóza, diagnostika, MKN-10, diagnostikovat, diagnostický
  da: diagnose, diagnosekoder
  de: Diagnose, Diagnostik, ICD-10, diagnostizieren
  el: διάγνωση, διαγνωστική
  en: diagnosis, diagnostics, ICD-10, diagnose, diagnostic test
  es: ?diagnóstico, diagnóstico médico, CIE-10, diagnosticar, pruebas diagnósticas
  et: diagnoos, diagnostika, RHK-10, diagnoosid, diagnoosima
  fi: diagnoosi, diagnostiikka, tautiluokitus, tautiluokituksen
  fr: diagnostic médical, ?diagnostic, CIM-10, diagnostiquer
  ga: diagnóis, fáthmheas, fáthmhis
  hr: dijagnoza, dijagnostika, MKB-10, dijagnosticirati, dijagnostički
  hu: diagnózis, diagnosztika, BNO, diagnosztikai
  it: diagnosi, diagnostica, diagnosticare
  lt: diagnozė, diagnostika, TLK-10
  lv: diagnoze, diagnostika, SSK-10, diagnosticēt
  mt: dijanjożi, dijanjosi
  nl: diagnose, diagnostiek
  pl: diagnoza, diagnostyka, ICD-10, ?rozpoznanie, diagnozować
  pt: diagnóstico, CID-10, diagnosticar
  ro: diagnostic medical, diagnostic, diagnosticare
  sk: diagnóza, diagnostika, MKCH-10, diagnostikovať
  sl: diagnoza, diagnostika, MKB-10, diagnosticirati, diagnostični
  sv: diagnos, diagnostik, ICD-10
  see: disease, medical laboratory

medical laboratory:
  bg: медицинска лаборатория, кръвен тест, кръвни изследвания, изследване на кръв, кръвна картина
  cs: zdravotnická laboratoř, krevní test, rozbor krve, odběr krve
  da: klinisk laboratorium, blodprøve, tage blodprøve, blodprøvetagning
  de: medizinisches Labor, Blutuntersuchung, Laborbefund, Bluttest, Blutwerte, Blutabnahme
  el: ιατρικό εργαστήριο, μικροβιολογικό εργαστήριο, εξέταση αίματος, μικροβιολόγος, αιματολογικές εξετάσεις
  en: medical laboratory, laboratory test, blood test, medical tests, lab tests
  es: laboratorio clínico, análisis clínico, análisis de sangre, extracción de sangre
  et: meditsiinilabor, vereanalüüs, analüüsid, vereproov, Synlab, vereanalüüsi
  fi: kliininen laboratorio, verikoe, laboratoriotutkimus, verikokeet, labrakoe, laboratoriokokeet, laboratoriotutkimuksen
  fr: laboratoire d'analyses médicales, biologie médicale, analyse de sang, prise de sang, laboratoire d'analyses, labo médical
  ga: saotharlann leighis, tástáil fola, tástálacha fola
  hr: medicinski laboratorij, krvna pretraga, vađenje krvi, krvna slika
  hu: orvosi laboratórium, vérvizsgálat, laborlelet, vérvétel, vérkép, vérvizsgálatok, laborleletek
  it: laboratorio analisi, esame del sangue, analisi del sangue, analisi cliniche, ?prelievi, punti prelievo, centri prelievi
  lt: medicinos laboratorija, kraujo tyrimas, tyrimai laboratorijoje
  lv: medicīnas laboratorija, asins analīzes, E. Gulbja laboratorija
  mt: laboratorju mediku, test tad-demm, blood test
  nl: medisch laboratorium, bloedonderzoek, bloedtest, bloedprikken, bloedafname, prikpost
  pl: laboratorium medyczne, badanie krwi, ?morfologia, analiza krwi, punkty pobrań, punkt pobrań
  pt: laboratório de análises clínicas, análises clínicas, análises ao sangue, ?análises, exames de sangue
  ro: laborator medical, analize medicale, analize de sânge, ?analize, recoltare sânge
  sk: zdravotnícke laboratórium, krvný test, odber krvi, rozbor krvi
  sl: medicinski laboratorij, krvna preiskava, odvzem krvi, pregled krvi
  sv: medicinskt laboratorium, blodprov, laboratoriemedicin, ta blodprov, provtagning
  see: diagnosis, hospital

blood donation:
  bg: кръводаряване, кръводарител, кръвен център, даряване на кръв, кръв, дарявам кръв
  cs: dárcovství krve, dárce krve, transfuzní stanice, darovat krev, darování krve, krev, krve
  da: bloddonation, bloddonor, blodbank, give blod
  de: Blutspende, Blutbank, Blutkonserve, Blut spenden
  el: αιμοδοσία, αιμοδότης, αίμα
  en: blood donation, blood donor, blood bank, donate blood, give blood, blood type
  es: donación de sangre, donante de sangre, banco de sangre, donar sangre, grupo sanguíneo
  et: vereloovutus, veredoonor, verekeskus, veredoonorlus, verd andma
  fi: verenluovutus, veripalvelu, luovuttaa verta, SPR, verenluovuttaja, verenluovutuksen
  fr: don du sang, donneur de sang, banque de sang, EFS, groupe sanguin
  ga: deonú fola, deontóir fola, fuil a thabhairt, deontóirí fola
  hr: darivanje krvi, darivatelj krvi, banka krvi, darivati krv, krv, dobrovoljni davatelj, davanje krvi
  hu: véradás, véradó, vérellátó, vért adni, véradóállomás
  it: donazione di sangue, donatore di sangue, trasfusione, donare il sangue, ?AVIS, gruppo sanguigno
  lt: kraujo donorystė, kraujo donoras, kraujo centras, duoti kraujo, donorai
  lv: asins ziedošana, asins donors, nodot asinis, donors
  mt: donazzjoni tad-demm, donatur tad-demm, bank tad-demm, agħti d-demm
  nl: bloeddonatie, bloeddonor, bloedbank, bloed geven, Sanquin
  pl: krwiodawstwo, dawca krwi, bank krwi, oddać krew, krew, krwi, honorowy dawca krwi, krwiodawcy
  pt: doação de sangue, dador de sangue, banco de sangue, dar sangue, doar sangue, grupo sanguíneo
  ro: donare de sânge, donator de sânge, centru de transfuzii, donez sânge, centre de transfuzii, grupă de sânge, grupe sanguine
  sk: darovanie krvi, darca krvi, darovať krv, krv, transfúzna stanica
  sl: krvodajalstvo, krvodajalec, darovati kri, kri, krvodajalska akcija, transfuzija, krvodajalca
  sv: blodgivning, blodgivare, blodbank, ge blod, donera blod, blodcentral
  see: hospital, organ transplant

organ transplant:
  bg: трансплантация, донорство на органи, донор
  cs: transplantace, dárcovství orgánů, dárce orgánů, transplantace orgánů, kostní dřeň
  da: transplantation, organdonation, organdonor, donorregister, donor, donorregistre
  de: Transplantation, Organspende, Organtransplantation, Organspendeausweis
  el: μεταμόσχευση, δωρεά οργάνων
  en: organ transplant, organ donation, transplantation, organ donor, donate organs
  es: trasplante, donación de órganos, donar órganos, ONT, donante de órganos
  et: elundisiirdamine, elundidoonorlus, siirdamine, elundisiirdamise, siirdamise
  fi: elinsiirto, elinluovutus, elinluovutuskortti, elinluovuttaja, elinsiirron, elinluovutuksen
  fr: greffe d'organe, don d'organes, transplantation, ?greffe
  ga: trasphlandú orgán, deonú orgán
  hr: transplantacija, darivanje organa, transplantacija organa, donor organa
  hu: szervátültetés, szervadományozás, transzplantáció, szervdonor, donor
  it: trapianto, donazione di organi, donare organi
  lt: organų transplantacija, organų donorystė
  lv: orgānu transplantācija, orgānu ziedošana
  mt: trapjant, donazzjoni tal-organi
  nl: orgaantransplantatie, orgaandonatie, orgaandonor, donorregister, ?donor
  pl: przeszczep, transplantacja, dawstwo narządów, transplantologia, dawca szpiku
  pt: transplante, doação de órgãos, doar órgãos, transplantação, dador de órgãos
  ro: transplant, donare de organe, transplanturi, donator de organe
  sk: transplantácia, darcovstvo orgánov, transplantácií
  sl: presaditev organov, darovanje organov, transplantacija, presaditev, darovalec organov, presaditve
  sv: organtransplantation, organdonation, organdonator, donationskort, transplantation
  see: surgery, blood donation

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
  see: clinical trial, biobank

epidemiology:
  bg: епидемиология, заболеваемост
  cs: epidemiologie, nemocnost
  da: epidemiologi, sygdomsforekomst
  de: Epidemiologie, Inzidenz, Krankheitshäufigkeit
  el: επιδημιολογία, επιπολασμός
  en: epidemiology, prevalence, disease surveillance
  es: epidemiología, prevalencia, vigilancia epidemiológica
  et: epidemioloogia, haigestumus
  fi: epidemiologia, ilmaantuvuus, sairastavuus, ilmaantuvuuden, sairastavuuden
  fr: épidémiologie, surveillance épidémiologique, prévalence
  ga: eipidéimeolaíocht, eipidéimeolaíochta
  hr: epidemiologija, pobol
  hu: epidemiológia, megbetegedések száma, epidemiológiai
  it: epidemiologia, prevalenza, sorveglianza epidemiologica
  lt: epidemiologija, sergamumas
  lv: epidemioloģija, saslimstība
  mt: epidemjoloġija
  nl: epidemiologie, prevalentie
  pl: epidemiologia, zachorowalność
  pt: epidemiologia, prevalência, vigilância epidemiológica
  ro: epidemiologie, morbiditate
  sk: epidemiológia, chorobnosť, epidemiológií
  sl: epidemiologija, obolevnost
  sv: epidemiologi, sjukdomsförekomst
  see: public health, infectious disease

cause of death:
  bg: причина за смърт
  cs: příčina smrti, příčina úmrtí
  da: dødsårsag
  de: Todesursache, Todesursachenstatistik
  el: αιτία θανάτου, αιτίες θανάτου
  en: cause of death
  es: causa de muerte, causa de defunción, mortalidad por causas, certificado de defunción
  et: surma põhjus
  fi: kuolemansyy
  fr: cause de décès, causes médicales, certificat de décès
  ga: cúis bháis
  hr: uzrok smrti
  hu: halálok
  it: causa di morte
  lt: mirties priežastis
  lv: nāves cēlonis
  mt: kawża tal-mewt
  nl: doodsoorzaak
  pl: przyczyna zgonu
  pt: causa de morte, certidão de óbito, mortalidade por causas
  ro: cauza decesului, cauză de deces, certificat constatator al decesului
  sk: príčina smrti, príčina úmrtia
  sl: vzrok smrti
  sv: dödsorsak
  see: epidemiology, disease

nursing care:
  bg: грижи за болни, дългосрочни грижи, сестрински грижи
  cs: ošetřovatelství, dlouhodobá péče, ošetřovatelská péče, ošetřovatel
  da: sygepleje, langtidspleje, ældrepleje, ?pleje, ældreomsorg, plejekrævende
  de: Pflege, Altenpflege, Langzeitpflege, Pflegebedürftigkeit, Pflegegrad, Pflegeversicherung
  el: νοσηλευτική φροντίδα, μακροχρόνια φροντίδα, περιποίηση ηλικιωμένων
  en: nursing care, long-term care, elderly care, care for elderly
  es: cuidados de enfermería, cuidados de larga duración, ?dependencia, ley de dependencia, cuidados de mayores
  et: hooldus, pikaajaline hooldus, õendusabi, hooldaja, hooldustöötaja
  fi: hoiva, pitkäaikaishoito, vanhustenhoito, hoivapalvelu, vanhustenhuolto, vanhuspalvelut, hoitaa
  fr: soins infirmiers, soins de longue durée, ?dépendance, perte d'autonomie, APA
  ga: altranas, cúram fadtéarmach, cúramóirí baile, banaltracht, altranais
  hr: dugotrajna skrb, zdravstvena njega
  hu: ápolás, tartós ápolás, idősgondozás, ápolni, idősgondozó, idősellátás
  it: assistenza infermieristica, assistenza a lungo termine, non autosufficienza, assistenza anziani
  lt: slauga, ilgalaikė priežiūra, prižiūrėtoja
  lv: aprūpe, ilgtermiņa aprūpe, kopšana, aprūpju
  mt: kura fit-tul, kura infermiera, carers, kura tal-anzjani
  nl: verpleging, langdurige zorg, ouderenzorg, ?verzorging, ouderenverzorging
  pl: opieka pielęgniarska, opieka długoterminowa
  pt: cuidados continuados, cuidados de enfermagem, ?dependentes, unidade de cuidados continuados, cuidados a idosos
  ro: îngrijire de lungă durată, îngrijirea vârstnicilor, îngrijire bătrâni, îngrijire persoane vârstnice
  sk: ošetrovateľstvo, dlhodobá starostlivosť, ošetrovateľ, opatera
  sl: dolgotrajna oskrba, zdravstvena nega
  sv: omvårdnad, långtidsvård, äldreomsorg, äldrevård, omsorg
  see: nursing home, home care, nurse

nursing home:
  bg: старчески дом, дом за стари хора, хоспис за възрастни, дом за възрастни, дом за възрастни хора
  cs: domov pro seniory, domov důchodců, pečovatelský dům, domov seniorů, LDN
  da: plejehjem, plejecenter, alderdomshjem, ældrebolig, plejebolig, plejecentre
  de: Pflegeheim, Altenheim, Seniorenheim, Altersheim, betreutes Wohnen, Heimbewohner
  el: γηροκομείο, οίκος ευγηρίας, μονάδα φροντίδας ηλικιωμένων
  en: nursing home, care home, retirement home
  es: residencia de mayores, residencia de ancianos, geriátrico, residencia de tercera edad, asilo de ancianos, asilos de ancianos
  et: hooldekodu, vanadekodu
  fi: hoivakoti, vanhainkoti, palvelutalo, hoivakodit, palveluasuminen, senioritalo, vanhainkodin
  fr: EHPAD, maison de retraite, maison de repos, résidence seniors, foyer logement
  ga: teach altranais, teach banaltrais, tithe altranais, teach seandaoine
  hr: dom za starije, starački dom, dom umirovljenika
  hu: idősek otthona, idősotthon, öregek otthona, szociális otthon, nyugdíjasotthon
  it: casa di riposo, RSA, residenza sanitaria assistenziale, casa per anziani, ospizio, residenza per anziani, case di riposo, strutture residenziali per anziani, casa residenza anziani
  lt: senelių namai, globos namai, slaugos namai, senelių globos namai, pensionatas
  lv: pansionāts, veco ļaužu pansionāts, sociālās aprūpes centrs, veco ļaužu nams
  mt: dar tal-anzjani, residenza għall-anzjani, djar tal-anzjani, San Vinċenz, home tal-anzjani
  nl: verpleeghuis, verzorgingshuis, woonzorgcentrum, bejaardentehuis, verpleeghuizen, bejaardenhuis, rusthuis, woonzorgcentra, WZC, rusthuizen
  pl: dom opieki, dom seniora, dom pomocy społecznej, dom starców, DPS, dom spokojnej starości, domy spokojnej starości, zakład opiekuńczo-leczniczy, zakłady opiekuńczo-lecznicze
  pt: lar de idosos, estrutura residencial para idosos, ?lar, residência sénior
  ro: cămin de bătrâni, cămin pentru persoane vârstnice, azil de bătrâni, azile de bătrâni, cămin de seniori
  sk: domov dôchodcov, domov seniorov, zariadenie pre seniorov, DSS pre seniorov, starobinec, domovy dôchodcov, starobinci
  sl: dom za starejše, dom starejših občanov, dom upokojencev, domovi za starejše, dom za ostarele, DSO
  sv: äldreboende, vårdhem, särskilt boende, ålderdomshem, serviceboende, seniorboende
  see: nursing care, home care

home care:
  bg: домашни грижи, домашен патронаж, гледачка, гледане на възрастни
  cs: domácí péče, pečovatelská služba, pečovatelka, péče o seniora, pečovatelských služeb, pečovatelek
  da: hjemmepleje, hjemmehjælp, hjemmesygepleje
  de: häusliche Pflege, ambulanter Pflegedienst, Sozialstation, Pflegedienst, Pflege zu Hause
  el: κατ' οίκον φροντίδα, βοήθεια στο σπίτι, αποκλειστική νοσοκόμα, φροντίδα στο σπίτι
  en: home care, domiciliary care, home help, home carer, meals on wheels
  es: atención domiciliaria, ayuda a domicilio, cuidados a domicilio, SAD, asistencia domiciliaria, teleasistencia, enfermería a domicilio
  et: koduhooldus, koduõendus, koduabiline, koduabilise
  fi: kotihoito, kotipalvelu, kotiapu, kotisairaanhoito, kotihoidon, kotiavun, kotisairaanhoidon
  fr: soins à domicile, aide à domicile, aide ménagère, auxiliaire de vie, SSIAD, portage de repas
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
  see: nursing care, nurse

palliative care:
  bg: палиативни грижи, хоспис
  cs: paliativní péče, hospic
  da: palliativ pleje, hospice
  de: Palliativmedizin, Palliativversorgung, Hospiz, Sterbebegleitung
  el: ανακουφιστική φροντίδα, παρηγορητική φροντίδα
  en: palliative care, hospice, end-of-life care, end of life, euthanasia
  es: cuidados paliativos, eutanasia, final de la vida, paliativos
  et: palliatiivne ravi, hospiits
  fi: palliatiivinen hoito, saattohoito, saattohoitokoti, saattohoidon, saattohoitokodin
  fr: soins palliatifs, fin de vie, euthanasie
  ga: cúram maolaitheach, ospís, ospíse, ospísí
  hr: palijativna skrb, hospicij
  hu: palliatív ellátás, hospice
  it: cure palliative, hospice, fine vita, eutanasia
  lt: paliatyvioji pagalba, hospisas
  lv: paliatīvā aprūpe, hospiss
  mt: kura paljattiva
  nl: palliatieve zorg, hospice
  pl: opieka paliatywna, hospicjum, hospicja
  pt: cuidados paliativos, fim de vida, eutanásia
  ro: îngrijiri paliative, hospice, îngrijire paliativă, sfârșitul vieții
  sk: paliatívna starostlivosť, hospic
  sl: paliativna oskrba, hospic
  sv: palliativ vård, hospice
  see: nursing care

rehabilitation:
  bg: рехабилитация
  cs: rehabilitace, rehabilitační, rehabilitační lékař
  da: rehabilitering, genoptræning, genoptræne, rehabiliteringscenter, rehabiliteringscentre
  de: Rehabilitation, Reha, Rehaklinik, ?Kur
  el: αποκατάσταση ασθενών, κέντρο αποκατάστασης, αποθεραπεία
  en: rehabilitation, rehab
  es: rehabilitación médica, ?rehabilitación, recuperación funcional, centro de rehabilitación
  et: taastusravi, rehabilitatsioon, taastusraviarst, sanatoorium, taastusraviarsti
  fi: kuntoutus, kuntoutua, kuntoutuskeskus, kuntoutuksen, kuntoutuskeskuksen
  fr: rééducation, réadaptation, ?SSR, centre de rééducation
  ga: athshlánú, athshlánaithe
  hr: rehabilitacija, toplička rehabilitacija
  hu: rehabilitáció
  it: riabilitazione, centro di riabilitazione, recupero funzionale
  lt: reabilitacija
  lv: rehabilitācija
  mt: riabilitazzjoni
  nl: revalidatie, revalidatiecentrum, revalideren, revalidatiecentra
  pl: rehabilitacja, rehabilitant, sanatorium, turnus rehabilitacyjny, rehabilitanci, sanatoria
  pt: reabilitação médica, ?reabilitação, recuperação física, fisiatria
  ro: reabilitare medicală, recuperare medicală, ?recuperare, centru de recuperare, recuperare după accident
  sk: rehabilitácia, rehabilitačný, rehabilitácií
  sl: rehabilitacija, zdraviliško zdravljenje
  sv: rehabilitering, rehab, rehabilitera
  see: physiotherapy, disability

physiotherapy:
  bg: физиотерапия, кинезитерапия, масаж, физиотерапевт, кинезитерапевт
  cs: fyzioterapie, fyzioterapeut, masáž, masér, fyzio
  da: fysioterapi, fysioterapeut, fys, massage, kiropraktor
  de: Physiotherapie, Krankengymnastik, Ergotherapie, Physiotherapeut, Massage, Physio
  el: φυσικοθεραπεία, φυσικοθεραπευτής, φυσιοθεραπεία
  en: physiotherapy, physical therapy, physiotherapist, physio, physical therapist, osteopath
  es: fisioterapia, fisioterapeuta, fisio, osteópata, masaje terapéutico
  et: füsioteraapia, füsioterapeut, massaaž
  fi: fysioterapia, fysioterapeutti, hieronta, hieroja, fyssari
  fr: kinésithérapie, kinésithérapeute, kiné, masseur-kinésithérapeute, ostéopathe
  ga: fisiteiripe, fisiteiripeoir, suathaireacht, fisiteiripeoirí, fisiteiripeora
  hr: fizioterapija, fizioterapeut, masaža, maser
  hu: fizioterápia, gyógytorna, gyógytornász, masszázs, masszőr, fizioterápiák, gyógytornák, fizikoterápia
  it: fisioterapia, fisioterapista, osteopata, massaggio terapeutico
  lt: fizioterapija, kineziterapija, kineziterapeutas, masažas, fizioterapeutas
  lv: fizioterapija, fizioterapeits, masāža, masieris
  mt: fiżjoterapija, fiżjoterapista, physiotherapy, massaġġi
  nl: fysiotherapie, kinesitherapie, fysiotherapeut, kinesist, fysio, massage
  pl: fizjoterapia, fizjoterapeuta, masaż, masażysta, rehabilitacja kręgosłupa, fizjoterapeuci, masażyści, fizykoterapia
  pt: fisioterapia, fisioterapeuta, osteopata, massagem terapêutica
  ro: fizioterapie, kinetoterapie, masaj terapeutic, kineto
  sk: fyzioterapia, fyzioterapeut, masáž, masér
  sl: fizioterapija, fizioterapevt, masaža, maser
  sv: fysioterapi, fysioterapeut, sjukgymnast, massage, sjukgymnastik, naprapat, fysio
  see: rehabilitation, therapy

therapy:
  bg: терапия, медицинско лечение, лечение, лекувам, лечения
  cs: terapie, léčba, léčení, léčit, léčeb
  da: terapi, medicinsk behandling, behandling, behandle
  de: Therapie, medizinische Behandlung, Heilbehandlung, ?Behandlung, Therapeut
  el: θεραπεία, θεραπευτής
  en: therapy, medical treatment, ?treatment
  es: terapia, tratamiento médico, ?curar, terapéutico
  et: teraapia, haiguse ravi, ravi, raviteenus, raviteenused
  fi: terapia, lääketieteellinen hoito, terapiat, hoitomuoto, hoitomuodon
  fr: traitement médical, thérapie, thérapeutique
  ga: teiripe, cóireáil leighis, cóireáil, teiripí, teiripeoirí, cóireála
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
  see: health care, medicine

pregnancy:
  bg: бременност, женска консултация, бременна
  cs: těhotenství, těhotná, v těhotenství
  da: graviditet, svangerskab, gravid, svangreomsorg
  de: Schwangerschaft, schwanger, Schwangerenberatung
  el: εγκυμοσύνη, κύηση, έγκυος
  en: pregnancy, antenatal care, maternal health, pregnant, expecting baby, prenatal
  es: embarazo, salud materna, gestación, embarazadas
  et: rasedus, rase, rasedustest, rasedustesti
  fi: raskaus, äitiysneuvola, raskaana, odottava äiti, neuvola, raskauksen
  fr: grossesse, santé maternelle, ?enceinte, femme enceinte
  ga: toircheas, torrach, ag iompar clainne, toirchis
  hr: trudnoća, trudnica, trudna
  hu: terhesség, várandósság, terhes, várandós, terhesgondozás, kismama
  it: gravidanza, incinta, donna incinta
  lt: nėštumas, nėščia
  lv: grūtniecība, grūtniece, stāvoklī
  mt: tqala, tqila
  nl: zwangerschap, zwanger, zwangere vrouwen
  pl: ciąża, ciężarna, w ciąży
  pt: gravidez, saúde materna, grávida, gestação, gestante, gestações
  ro: graviditate, ?sarcină, însărcinată, femeie însărcinată
  sk: tehotenstvo, tehotná, v tehotenstve
  sl: nosečnost, noseča, nosečnica
  sv: graviditet, mödravård, gravid, graviditetstest, mödravårdscentral
  see: childbirth, midwife

childbirth:
  bg: раждане, родилно отделение, родилен дом, раждам, родилка, родилен, родилни
  cs: porod, porodnice, rodit, porodní
  da: fødsel, fødeafdeling, kejsersnit, fødegang, føde
  de: Entbindung, Geburtshilfe, Geburtsklinik, Kreißsaal, Kaiserschnitt, gebären
  el: τοκετός, μαιευτήριο, γέννα, μαιευτήρια
  en: childbirth, maternity ward, maternity hospital, obstetrics, give birth, maternity, labour ward
  es: parto, sala de partos, obstetricia, dar a luz, maternidad, ?parir
  et: sünnitus, sünnitusmaja, sünnitama, sünnitusosakond, sünnitusosakonna
  fi: synnytys, synnytyssairaala, synnyttää, keisarileikkaus, synnytykset, keisarileikkauksen
  fr: accouchement, maternité, obstétrique
  ga: breith linbh, ospidéal máithreachais, máithreachas, máithreachais
  hr: porod, rodilište, porodništvo, roditi
  hu: szülés, szülészet, szülni, császármetszés, szülőszoba, szülészeti, szülőszobák
  it: parto, punto nascita, ostetricia, partorire, reparto maternità, nascita in ospedale
  lt: gimdymas, gimdymo namai, akušerija, gimdyti
  lv: dzemdības, dzemdību nams, dzemdēt
  mt: ħlas, ostetriċja, twelid ta' tarbija, welldet
  nl: bevalling, kraamzorg, verloskunde, keizersnede, kraamhulp
  pl: poród, porodówka, położnictwo, oddział położniczy, porodówek
  pt: parto, maternidade, obstetrícia, dar à luz, sala de partos
  ro: naștere, maternitate, obstetrică, naștere naturală, cezariană, nasc
  sk: pôrod, pôrodnica, rodiť, pôrodný
  sl: porod, porodnišnica, roditi, porodni
  sv: förlossning, förlossningsvård, barnafödande, föda barn, BB, kejsarsnitt
  see: pregnancy, midwife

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
  sk: pôrodná asistentka, dula, pôrodných asistentiek
  sl: babica
  sv: barnmorska, barnmorskemottagning
  see: childbirth, pregnancy

paediatrics:
  bg: педиатрия, педиатър, детско здраве, детски лекар
  cs: pediatrie, dětský lékař, pediatr, dětská doktorka, dětští lékaři, dětský doktor, dětských doktorek
  da: pædiatri, børnelæge, børnesundhed, børneafdeling, sundhedsplejerske
  de: Kinderarzt, Pädiatrie, Kinderheilkunde, Kindergesundheit, Kinderärztin, Kinderklinik
  el: παιδιατρική, παιδίατρος
  en: paediatrics, pediatrics, paediatrician, child health
  es: pediatría, pediatra, salud infantil
  et: pediaatria, lastearst, lastearstid
  fi: lastentaudit, lastenlääkäri, lastenneuvola, lastensairaala, lasten lääkäri
  fr: pédiatrie, pédiatre, santé de l'enfant
  ga: péidiatraic, sláinte leanaí
  hr: pedijatrija, pedijatar, dječji liječnik, pedijatri
  hu: gyermekgyógyászat, gyermekorvos, gyerekorvos, gyermekkórház, gyermekgyógyászati
  it: pediatria, pediatra
  lt: pediatrija, vaikų gydytojas, pediatras, vaikų ligos
  lv: pediatrija, bērnu ārsts, pediatrs, bērnu slimnīca
  mt: pedjatrija, pedjatra
  nl: kindergeneeskunde, kinderarts, kinderartsen, kinderziekenhuis, kinderziekenhuizen
  pl: pediatria, pediatra, lekarz dla dzieci, lekarz dziecięcy
  pt: pediatria, pediatra, saúde infantil
  ro: pediatrie, pediatru, medic pediatru
  sk: pediatria, detský lekár, pediater, detská lekárka, pediatrií, detských lekárok
  sl: pediatrija, pediater, otroški zdravnik, pediatri, pediatrinja
  sv: pediatrik, barnläkare, barnhälsovård, BVC, barnsjukhus, barndoktor
  see: doctor, vaccination

gynaecology:
  bg: гинекология, гинеколог, женско здраве, гинеколози
  cs: gynekologie, gynekolog, ženský lékař
  da: gynækologi, gynækolog, kvindesundhed, kvindelæge
  de: Gynäkologie, Frauenarzt, Frauenheilkunde, Frauengesundheit, Frauenärztin, Gynäkologe
  el: γυναικολογία, γυναικολόγος
  en: gynaecology, gynaecologist, women's health, gynecologist, gynecology, gynae
  es: ginecología, ginecólogo, salud de la mujer
  et: günekoloogia, naistearst, günekoloog, naistearstid
  fi: gynekologia, gynekologi, naistentaudit, naistenlääkäri
  fr: gynécologie, gynécologue, santé des femmes, gynéco
  ga: gínéiceolaíocht, sláinte na mban, gínéiceolaíochta
  hr: ginekologija, ginekolog, ginekolozi
  hu: nőgyógyászat, nőgyógyász, nőorvos, nőgyógyászati
  it: ginecologia, ginecologo
  lt: ginekologija, ginekologas
  lv: ginekoloģija, ginekologs
  mt: ġinekoloġija, ġinekologu
  nl: gynaecologie, gynaecoloog, vrouwenarts
  pl: ginekologia, ginekolog, ginekolodzy
  pt: ginecologia, ginecologista, saúde da mulher
  ro: ginecologie, ginecolog, medic ginecolog
  sk: gynekológia, gynekológ, ženský lekár, gynekológií
  sl: ginekologija, ginekolog
  sv: gynekologi, gynekolog, kvinnohälsa, kvinnoklinik, gynekologmottagning, gynmottagning
  see: pregnancy, reproductive health

reproductive health:
  bg: репродуктивно здраве, контрацепция, аборт, инвитро, ин витро, безплодие, сексуално образование
  cs: reprodukční zdraví, antikoncepce, potrat, interrupce, sex, sexuální výchova, neplodnost
  da: reproduktiv sundhed, prævention, abort, fertilitetsbehandling, p-piller, kondom, IVF
  de: reproduktive Gesundheit, Verhütung, Schwangerschaftsabbruch, Kinderwunsch, Abtreibung, Künstliche Befruchtung, Kondom
  el: αναπαραγωγική υγεία, αντισύλληψη, άμβλωση, εξωσωματική, εξωσωματική γονιμοποίηση, αντισυλληπτικά, υπογονιμότητα
  en: reproductive health, contraception, abortion, IVF, birth control, abortion clinic, ?fertility
  es: salud reproductiva, anticoncepción, aborto, reproducción asistida, anticonceptivos, fecundación in vitro, FIV
  et: reproduktiivtervis, rasestumisvastased vahendid, abort, rasestumisvastane, kunstlik viljastamine, viljatus, abordi
  fi: lisääntymisterveys, ehkäisy, abortti, hedelmöityshoito, e-pilleri, kondomi, hedelmöityshoidot
  fr: santé reproductive, contraception, avortement, procréation médicalement assistée, IVG, PMA, pilule
  ga: sláinte atáirgthe, frithghiniúint, ginmhilleadh
  hr: reproduktivno zdravlje, kontracepcija, pobačaj, medicinska oplodnja, umjetna oplodnja, abortus, neplodnost
  hu: reproduktív egészség, fogamzásgátlás, abortusz, meddőségi kezelés, fogamzásgátló, lombik, óvszer
  it: salute riproduttiva, contraccezione, aborto, fecondazione assistita, IVG, interruzione di gravidanza, contraccettivi
  lt: reprodukcinė sveikata, kontracepcija, abortas, pagalbinis apvaisinimas, nevaisingumas, dirbtinis apvaisinimas, kontraceptinės priemonės
  lv: reproduktīvā veselība, kontracepcija, aborts, mākslīgā apaugļošana, neauglība
  mt: saħħa riproduttiva, kontraċezzjoni, abort, IVF
  nl: reproductieve gezondheid, anticonceptie, abortus, vruchtbaarheidsbehandeling, voorbehoedsmiddel, ivf, anticonceptiepil
  pl: zdrowie reprodukcyjne, antykoncepcja, aborcja, in vitro, tabletka po, ?seks, edukacja seksualna
  pt: saúde reprodutiva, contraceção, aborto, procriação medicamente assistida, IVG, interrupção da gravidez, pílula
  ro: sănătatea reproducerii, contracepție, avort, fertilizare in vitro, avorturi, pilulă, FIV
  sk: reprodukčné zdravie, antikoncepcia, potrat, asistovaná reprodukcia, interrupcia, sex, sexuálna výchova
  sl: reproduktivno zdravje, kontracepcija, splav, oploditev z biomedicinsko pomočjo, umetna oploditev, spolnost, neplodnost
  sv: reproduktiv hälsa, preventivmedel, abort, assisterad befruktning, p-piller, IVF, kondom
  see: gynaecology, pregnancy

obesity:
  bg: затлъстяване, наднормено тегло, отслабване, затлъстял
  cs: obezita, nadváha, hubnutí, obézní
  da: overvægt, fedme, svær overvægt, vægttab, tabe sig, slankekur
  de: Adipositas, Übergewicht, Fettleibigkeit, BMI, ?dick
  el: παχυσαρκία, υπερβολικό βάρος, δίαιτα, BMI
  en: obesity, overweight, BMI, lose weight, weight loss
  es: obesidad, sobrepeso, adelgazar, perder peso, IMC, obesos
  et: rasvumine, ülekaalulisus, ülekaal, dieet, kaalulangus, KMI, rasvumise
  fi: lihavuus, ylipaino, laihduttaa, laihdutus, painonhallinta, lihava, lihavuuden
  fr: obésité, surpoids, obèse, perdre du poids, IMC
  ga: murtall, otracht, ramhar, meáchan a chailleadh, otrachta
  hr: pretilost, prekomjerna težina, mršavljenje, debljina, debeo
  hu: elhízás, túlsúly, fogyás, fogyni, túlsúlyos, fogyókúra, fogyókúrák
  it: obesità, sovrappeso, dimagrire, perdere peso
  lt: nutukimas, antsvoris, nutukęs, dieta, KMI, lieknėjimas
  lv: aptaukošanās, liekais svars, diēta, novājēšana, ĶMI
  mt: obeżità, piż żejjed, ħxuna, jitilfu l-piż
  nl: obesitas, overgewicht, ?afvallen, zwaarlijvigheid, te dik
  pl: otyłość, nadwaga, odchudzanie, otyły
  pt: obesidade, excesso de peso, emagrecer, perder peso, IMC, sobrepeso
  ro: obezitate, supraponderalitate, slăbit, slăbire, pierdere în greutate
  sk: obezita, nadváha, chudnutie, obézny
  sl: debelost, prekomerna telesna teža, hujšanje, debel
  sv: fetma, övervikt, obesitas, överviktig, bantning
  see: nutrition, diabetes

nutrition:
  bg: хранене, хранителен режим, хранителни стойности, диета, калории, диетолог
  cs: výživa, nutriční hodnoty, dieta, kalorie, jídelní plán, nutriční poradce
  da: ernæring, næringsindhold, diætist, kalorier, sund mad, næringsstoffer, kost
  de: Ernährung, Nährwert, Diät, Nährstoffe, Ernährungsberatung, Kalorien, gesundes Essen
  el: διατροφή, διατροφική αξία, διατροφολόγος, διαιτολόγος, θερμίδες
  en: nutrition, diet, nutritional value, nutrients, dietitian, nutritionist, calories
  es: nutrición, alimentación saludable, ?dieta, valor nutricional, calorías, comer sano, dietista
  et: toitumine, toiteväärtus, toitumisnõustaja, kalorid, toitumisnõustamine, toitumise, toitumisnõustamise
  fi: ravitsemus, ravintoarvo, ruokavalio, ravitsemusterapeutti, terveellinen ruoka, kalorit, dieetti
  fr: nutrition, alimentation saine, valeur nutritionnelle, diététique, calories, nutritionniste, régime alimentaire
  ga: cothú, aiste bia, cothaitheoir, calraí, bia sláintiúil, cothaithe, cothaitheoirí
  hr: prehrana, nutritivna vrijednost, kalorije, nutricionist, jelovnik, jelovnici, ishrana
  hu: táplálkozás, tápérték, étrend, dietetikus, diéta, kalória, egészséges étkezés
  it: nutrizione, valori nutrizionali, dieta, dietologo, calorie, mangiare sano
  lt: mityba, maistingumas, dietologas, kalorijos
  lv: uzturs, uzturvērtība, dietologs, kalorijas
  mt: nutrizzjoni, dieta, dietista, nutrizzjonist, kaloriji
  nl: ?voeding, voedingswaarde, dieet, diëtist, gezond eten, calorieën, voedingsstoffen
  pl: żywienie, odżywianie, wartość odżywcza, dieta, dietetyk, jadłospis, dietetycy
  pt: nutrição, alimentação saudável, valor nutricional, dieta, nutricionista, comer bem, calorias
  ro: nutriție, alimentație sănătoasă, valoare nutritivă, nutriționist, dietă, calorii, alimentație
  sk: výživa, výživové hodnoty, kalórie, výživový poradca
  sl: prehrana, hranilna vrednost, prehranjevanje, dieta, kalorije, dietetik, jedilnik
  sv: ?kost, näringsvärde, nutrition, näringslära, dietist, näring, kalorier
  see: food, obesity

alcohol:
  bg: алкохол, алкохолизъм, алкохолик, алкохолен, алкохолни
  cs: alkohol, alkoholismus, alkoholik, alkoholici, opilost
  da: alkohol, alkoholmisbrug, alkoholiker, spiritus, alkoholafhængig
  de: Alkohol, Alkoholkonsum, Alkoholismus, alkoholabhängig
  el: αλκοόλ, αλκοολισμός, αλκοολικός, οινόπνευμα
  en: alcohol, alcohol consumption, alcoholism, drinking problem
  es: alcohol, consumo de alcohol, alcoholismo, alcohólicos
  et: alkohol, alkoholism, alkohoolik, alkoholi
  fi: alkoholi, alkoholinkulutus, alkoholismi, viina, alkoholinkulutuksen
  fr: alcool, alcoolisme, consommation d'alcool
  ga: alcól, alcólacht, ólachán, ólacháin
  hr: alkohol, alkoholizam, alkoholičar, liječenje alkoholizma, pijan
  hu: alkohol, alkoholizmus, alkoholista, szeszes ital
  it: alcol, alcolismo, bevande alcoliche, alcool
  lt: alkoholis, alkoholizmas, alkoholikas, degtinė
  lv: alkohols, alkoholisms, alkoholiķis, dzeršana
  mt: alkoħol, alkoħoliżmu, alkoħoliku
  nl: alcohol, alcoholgebruik, alcoholisme, alcoholist, alcoholverslaving
  pl: alkohol, alkoholizm, alkoholik, wódka, alkoholicy, wódek
  pt: álcool, alcoolismo, consumo de álcool, bebidas alcoólicas
  ro: alcool, alcoolism, băuturi alcoolice
  sk: alkohol, alkoholizmus, alkoholik, protialkoholický, alkoholici
  sl: alkohol, alkoholizem, alkoholik, pijan, zdravljenje alkoholizma
  sv: alkohol, alkoholkonsumtion, alkoholism, alkoholist, alkoholmissbruk, sprit
  see: addiction, public health

smoking:
  bg: тютюнопушене, цигари, тютюн, пуша, пушач, никотин
  cs: kouření, tabák, cigarety, nikotin, odvykání kouření, kuřák, kouřit
  da: rygning, tobak, cigaretter, ryge, rygestop, cigaret, vape
  de: Rauchen, Tabak, Zigaretten, Tabakkonsum, E-Zigarette, Raucheranteil
  el: κάπνισμα, τσιγάρο, καπνός, ηλεκτρονικό τσιγάρο
  en: smoking, tobacco use, cigarettes, quit smoking, smoker, tobacco, vaping
  es: tabaquismo, tabaco, fumar, dejar de fumar, cigarrillos, fumador, cigarro
  et: suitsetamine, tubakas, sigaretid, sigaret, suitsetaja, suits
  fi: tupakointi, tupakka, nikotiini, tupakoida, savuke, tupakan polton lopettaminen, sähkötupakka
  fr: tabagisme, tabac, cigarettes, arrêter de fumer, fumer, fumeur
  ga: caitheamh tobac, tobac, toitíní, vapáil, vapála
  hr: pušenje, duhan, cigarete, pušiti, pušač, nikotin
  hu: dohányzás, dohány, cigaretta, dohányozni, cigi, leszokás, e-cigaretta
  it: fumo di tabacco, tabagismo, sigarette, tabacco, smettere di fumare, ?fumo
  lt: rūkymas, tabakas, cigaretės, mesti rūkyti, cigarečių
  lv: smēķēšana, tabaka, cigaretes, smēķēt, vapes, cigarešu
  mt: tipjip, tabakk, sigaretti, vaping, pipi
  nl: roken, tabak, sigaretten, roker, stoppen met roken, vapen
  pl: palenie tytoniu, tytoń, papierosy, nikotyna, rzucić palenie, ?palenie, palacze
  pt: tabagismo, tabaco, fumar, deixar de fumar, cigarros, fumador, fumante
  ro: fumat, tutun, țigări, renunțare la fumat, tutunuri
  sk: fajčenie, tabak, cigarety, nikotín, fajčiar, fajčiť
  sl: kajenje, tobak, cigarete, kaditi, kadilec, nikotin, kadilca
  sv: rökning, tobak, cigaretter, röka, sluta röka, snus
  see: addiction, cancer

addiction:
  bg: наркотици, наркомания, ?зависимост, дрога, наркотичен, наркотични
  cs: závislost na drogách, drogy, ?závislost, narkoman, odvykačka, drogový
  da: afhængighed, narkotika, stofmisbrug, misbrug, afvænning
  de: Sucht, Drogen, Suchtberatung, Drogenabhängigkeit, Suchthilfe, süchtig
  el: ναρκωτικά, τοξικομανία, ?εξάρτηση, απεξάρτηση, ΟΚΑΝΑ, εθισμός
  en: addiction, drug abuse, substance abuse, illicit drugs, drug addict, drug use
  es: adicción, drogas, drogodependencia, toxicomanía, drogadicción, adicto
  et: narkootikumid, uimastid, ?sõltuvus, narko, sõltlane, narkomaan, võõrutusravi
  fi: päihteet, huumeet, päihderiippuvuus, riippuvuus, päihdehoito, addiktio, päihderiippuvuuden
  fr: addiction, drogue, toxicomanie, stupéfiants, dépendance aux drogues
  ga: andúil, drugaí, andúiligh, drugaíocht, drugaíochta
  hr: ovisnost, droge, ovisnik, narkoman, ovisnici
  hu: kábítószer, drog, szenvedélybetegség, ?függőség, függő, drogfüggőség, drogos
  it: droga, tossicodipendenza, stupefacenti, ?dipendenza, ?dipendenze, SERD
  lt: priklausomybė, narkotikai, narkomanija, narkomanas
  lv: narkotikas, narkomānija, ?atkarība, narkomāns, atkarību ārstēšana
  mt: vizzju tad-droga, drogi, vizzju, Caritas, Sedqa
  nl: verslaving, drugs, drugsgebruik, drugsverslaving, verslaafd, verslavingszorg
  pl: uzależnienie, narkotyki, narkomania, nałóg, odwyk
  pt: toxicodependência, droga, estupefacientes, ?dependência, toxicodependente, adição
  ro: droguri, toxicomanie, ?dependență, drog, dependent de droguri, narcotice
  sk: drogy, drogová závislosť, ?závislosť, narkoman, odvykanie
  sl: zasvojenost, droge, ?odvisnost, zasvojen, narkoman, mamila
  sv: narkotika, missbruk, droger, ?beroende, beroendevård, drogberoende, knark
  see: alcohol, smoking, mental health

suicide:
  bg: самоубийство
  cs: sebevražda, sebevražedný
  da: selvmord
  de: Suizid, Selbstmord, Suizidprävention
  el: αυτοκτονία, αυτοκτονίες
  en: suicide, suicide prevention, self-harm
  es: suicidio, suicida, ?024, prevención del suicidio
  et: enesetapp, suitsiid
  fi: itsemurha, itsetuhoisuus, itsetuhoisuuden
  fr: suicide, suicidaire, ?3114, prévention du suicide
  ga: féinmharú, féinmharaithe
  hr: samoubojstvo, suicid
  hu: öngyilkosság
  it: suicidio, prevenzione suicidio
  lt: savižudybė
  lv: pašnāvība
  mt: suwiċidju
  nl: zelfdoding, zelfmoord, suïcide
  pl: samobójstwo, myśli samobójcze
  pt: suicídio, prevenção do suicídio
  ro: suicid, sinucidere, sinucideri, prevenirea suicidului
  sk: samovražda
  sl: samomor
  sv: självmord, suicid, självmordstankar, suicidprevention
  see: mental health, cause of death

allergy:
  bg: алергия, алергени, алергичен, алерголог, алергични
  cs: alergie, alergeny, alergický, alergik, alergolog, alergici
  da: allergi, allergener, allergisk, allergitest
  de: Allergie, Allergene, Lebensmittelallergie
  el: αλλεργία, αλλεργιογόνα, αλλεργίες, αλλεργικός
  en: allergy, allergens, allergic, hay fever
  es: alergia, alérgenos, alérgico
  et: allergia, allergeenid, allergiline, allergoloog, allergilise
  fi: allergia, allergeenit, allerginen, allergiat, yliherkkyys, allergisen, yliherkkyyden
  fr: allergie, allergènes
  ga: ailléirge, ailléirginí, ailléirgí
  hr: alergija, alergeni, alergičan, alergolog, alergolozi
  hu: allergia, allergének, allergiás, allergiák
  it: allergia, allergeni
  lt: alergija, alergenai, alergologas, alergiškas
  lv: alerģija, alergēni, alerģisks, alergologs
  mt: allerġija, allerġeni, allerġiku
  nl: allergie, allergenen, allergisch, allergieën
  pl: alergia, alergeny, alergik, uczulenie, alergolog, alergicy, alergolodzy
  pt: alergia, alergénios
  ro: alergie, alergeni, alergii, alergic, alergolog
  sk: alergia, alergény, alergický, alergik, alergológ, alergií, alergici
  sl: alergija, alergeni, alergičen, alergolog
  sv: allergi, allergener, allergisk, allergiker
  see: pollen, respiratory disease

respiratory disease:
  bg: респираторно заболяване, белодробна болест, астма, бял дроб, бели дробове, пулмолог
  cs: respirační onemocnění, plicní nemoc, astma, CHOPN, plíce, plicní lékař, astmatik
  da: luftvejssygdom, lungesygdom, astma, KOL, lunger, lungebetændelse, hoste
  de: Atemwegserkrankung, Lungenkrankheit, Asthma, COPD, Lunge, Lungenentzündung, Husten
  el: αναπνευστική νόσος, άσθμα, ΧΑΠ, πνευμονολόγος, πνευμονία, βρογχίτιδα
  en: respiratory disease, lung disease, asthma, COPD, lungs, bronchitis, breathing problems
  es: enfermedad respiratoria, asma, EPOC, neumología, pulmón, neumólogo, bronquitis
  et: hingamisteede haigus, kopsuhaigus, astma, kopsuarst, kopsupõletik, kopsuhaigused, kopsuarsti
  fi: hengityselinsairaus, keuhkosairaus, astma, keuhkoahtaumatauti, keuhkot, keuhkokuume, yskä
  fr: maladie respiratoire, asthme, BPCO, pneumologie, poumons, pneumologue, asthmatique
  ga: galar riospráide, asma, plúchadh
  hr: bolest dišnog sustava, plućna bolest, astma, KOPB, pluća, pulmolog, pulmolozi
  hu: légzőszervi betegség, tüdőbetegség, asztma, tüdő, tüdőgyulladás, köhögés, COPD
  it: malattia respiratoria, asma, BPCO, pneumologia, polmoni
  lt: kvėpavimo takų liga, plaučių liga, astma, plaučių uždegimas, pulmonologas, kosulys
  lv: elpceļu slimība, plaušu slimība, astma, plaušas, pneimonija, klepus, pulmonologs
  mt: mard respiratorju, ażma, pulmun, sogħla, pnewmonja
  nl: luchtwegaandoening, longziekte, astma, COPD, ?longen, longontsteking, hoesten
  pl: choroba układu oddechowego, choroba płuc, astma, POChP, płuca, pulmonolog, pulmonolodzy
  pt: doença respiratória, asma, DPOC, pneumologia, pulmões, pulmão, bronquite
  ro: boală respiratorie, astm, BPOC, plămâni, pneumolog, boli respiratorii, bronșită
  sk: respiračné ochorenie, pľúcna choroba, astma, pľúca, pľúcny lekár, astmatik, astmatici
  sl: bolezen dihal, pljučna bolezen, astma, KOPB, pljuča, pulmolog
  sv: luftvägssjukdom, lungsjukdom, astma, ?KOL, lungor, lunginflammation
  see: disease, air quality, allergy

HIV:
  bg: ХИВ, СПИН, полово предавани инфекции, венерически болести
  cs: HIV, AIDS, pohlavně přenosná nemoc, pohlavní nemoci
  da: HIV, AIDS, kønssygdom
  de: HIV, Aids, Geschlechtskrankheit
  el: HIV, AIDS, σεξουαλικώς μεταδιδόμενα νοσήματα, αφροδίσια
  en: HIV, ?AIDS, sexually transmitted infection, STI, STD, HIV test
  es: VIH, sida, enfermedad de transmisión sexual, ?ETS, ?ITS, prueba del VIH
  et: HIV, AIDS, sugulisel teel leviv haigus, suguhaigus, sugulisel teel, suguhaigused
  fi: HIV, AIDS, sukupuolitauti, sukupuolitaudit, klamydia
  fr: VIH, sida, infection sexuellement transmissible, MST, IST, test VIH
  ga: VEID, SEIF, galar gnéas-tarchurtha, HIV, AIDS
  hr: HIV, AIDS, SIDA, spolno prenosiva bolest, spolne bolesti
  hu: HIV, AIDS, nemi betegség
  it: HIV, AIDS, infezione sessualmente trasmissibile, malattie sessualmente trasmissibili, test HIV, MST
  lt: ŽIV, AIDS, lytiškai plintanti infekcija, lytinės ligos
  lv: HIV, AIDS, seksuāli transmisīva slimība, venerisks
  mt: HIV, AIDS, infezzjoni trażmessa sesswalment
  nl: hiv, aids, soa, seksueel overdraagbare aandoening
  pl: HIV, AIDS, choroba przenoszona drogą płciową, choroby weneryczne, wenerolog, wenerolodzy
  pt: VIH, sida, infeção sexualmente transmissível, HIV, DST, teste VIH, AIDS
  ro: HIV, SIDA, boală cu transmitere sexuală, BTS, test HIV, boli cu transmitere sexuală
  sk: HIV, AIDS, pohlavne prenosná choroba, pohlavné choroby
  sl: HIV, AIDS, spolno prenosljiva okužba, spolne bolezni
  sv: hiv, aids, könssjukdom, sexuellt överförd infektion, klamydia
  see: infectious disease, reproductive health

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

measles:
  bg: морбили, дребна шарка
  cs: spalničky, zarděnky
  da: mæslinger, røde hunde
  de: Masern, Röteln, Masernfälle
  el: ιλαρά, ερυθρά
  en: measles, rubella
  es: sarampión, rubéola
  et: leetrid, punetised
  fi: tuhkarokko, vihurirokko
  fr: rougeole, rubéole
  ga: bruitíneach
  hr: ospice, rubeola
  hu: kanyaró, rubeola
  it: morbillo, rosolia
  lt: tymai, raudonukė
  lv: masalas, masaliņas
  mt: ħosba
  nl: mazelen, rodehond
  pl: ?odra, różyczka, różyczek
  pt: sarampo, rubéola
  ro: rujeolă, rubeolă
  sk: osýpky, ružienka, ružienok
  sl: ošpice, rdečke
  sv: mässling, röda hund
  see: infectious disease, vaccination

virus:
  bg: вирусология, ?вирус
  cs: virologie, ?virus, viry
  da: ?virus, virologi
  de: ?Virus, Virologie, Viruserkrankung, Viren, ?Virusinfektion
  el: ιολογία, ?ιός
  en: ?virus, virology, viral disease
  es: ?virus, virología
  et: ?viirus, viroloogia
  fi: ?virus, virologia, virustauti, ?viruksen, virustaudin
  fr: ?virus, virologie
  ga: ?víreas, víreolaíocht, ?víris, víreolaíochta
  hr: ?virus, virologija
  hu: ?vírus, virológia, virológiai
  it: ?virus, virologia
  lt: ?virusas, virusologija
  lv: ?vīruss, virusoloģija
  mt: ?virus, viroloġija
  nl: ?virus, virologie
  pl: ?wirus, wirusologia
  pt: ?vírus, virologia
  ro: ?virus, virusologie
  sk: ?vírus, virológia, virológií
  sl: ?virus, virologija
  sv: ?virus, virologi
  see: infectious disease, bacteria

bacteria:
  bg: бактерии, микробиология
  cs: bakterie, mikrobiologie, bakteriální
  da: bakterier, mikrobiologi, resistente bakterier
  de: Bakterien, Mikrobiologie, Keime, Bakterium
  el: βακτήρια, μικροβιολογία, βακτήριο, μικρόβια
  en: bacteria, microbiology, bacterium, legionella
  es: bacterias, microbiología, legionela
  et: bakterid, mikrobioloogia
  fi: bakteerit, mikrobiologia
  fr: bactéries, microbiologie, légionelle
  ga: baictéir, micribhitheolaíocht, baictéirí, micribhitheolaíochta
  hr: bakterije, mikrobiologija
  hu: baktérium, mikrobiológia, baktériumok, mikrobiológiai
  it: batteri, microbiologia, batterio, legionella
  lt: bakterijos, mikrobiologija
  lv: baktērijas, mikrobioloģija
  mt: batterji, mikrobijoloġija
  nl: bacteriën, microbiologie, bacterie, ziektekiemen
  pl: bakterie, mikrobiologia, bakteryjny, drobnoustroje
  pt: bactérias, microbiologia, legionela
  ro: bacterii, microbiologie, legionella
  sk: baktérie, mikrobiológia, mikrobiológií
  sl: bakterije, mikrobiologija
  sv: bakterier, mikrobiologi, smittämnen
  see: infectious disease, antibiotics

antibiotics:
  bg: антибиотици, антимикробна резистентност, антибиотик
  cs: antibiotika, antimikrobiální rezistence
  da: antibiotika, antibiotikaresistens, penicillin
  de: Antibiotika, Antibiotikaresistenz, resistente Keime, Antibiotikum
  el: αντιβιοτικά, μικροβιακή αντοχή, αντιβίωση
  en: antibiotics, antimicrobial resistance, AMR, antibiotic resistance
  es: antibióticos, resistencia a los antibióticos
  et: antibiootikumid, antibiootikumiresistentsus
  fi: antibiootit, mikrobilääkeresistenssi, penisilliini
  fr: antibiotiques, antibiorésistance, résistance aux antibiotiques
  ga: antaibheathaigh, frithsheasmhacht in aghaidh antaibheathach
  hr: antibiotici, otpornost na antibiotike, antibiotik
  hu: antibiotikum, antibiotikum-rezisztencia, antibiotikumok, penicillin, antibiotikum-rezisztenciák
  it: antibiotici, antibiotico resistenza
  lt: antibiotikai, atsparumas antibiotikams
  lv: antibiotikas, antimikrobiālā rezistence
  mt: antibijotiċi, reżistenza antimikrobika, antibijotiku
  nl: antibiotica, antibioticaresistentie, antibioticum
  pl: antybiotyki, antybiotykooporność
  pt: antibióticos, resistência aos antibióticos
  ro: antibiotice, rezistență la antibiotice
  sk: antibiotiká, antibiotická rezistencia, antibiotikum
  sl: antibiotiki, odpornost proti antibiotikom
  sv: antibiotika, antibiotikaresistens, penicillin, resistenta bakterier
  see: medicine, bacteria

genetics:
  bg: генетика, геном, ДНК, ген, генетичен, генетични изследвания, генетични
  cs: genetika, genom, DNA, geny, genetický, genetické testy
  da: genetik, genom, DNA, gener, gentest, genetisk
  de: Genetik, Genom, DNA, Gentest, Gene, DNS-Analyse
  el: γενετική, γονιδίωμα, DNA, γενομική
  en: genetics, genomics, genome, DNA, ?genes, genetic test
  es: genética, genoma, ADN, genes, prueba genética
  et: geneetika, genoom, geenivaramu, DNA, geenid, geneetiline, geneetilise
  fi: genetiikka, perimä, genomi, DNA, geeni, perinnöllisyys, geenitesti
  fr: génétique, génome, ADN, test ADN
  ga: géineolaíocht, géanóm, DNA, géinte, géineolaíochta
  hr: genetika, genom, DNK, genetski, genetsko testiranje
  hu: genetika, genom, DNS, gének, genetikai, öröklődés, genomok
  it: genetica, genoma, DNA, ?geni, test genetico
  lt: genetika, genomas, DNR, genetinis, genai
  lv: ģenētika, genoms, DNS, gēni, ģenētisks
  mt: ġenetika, ġenoma, DNA
  nl: genetica, genoom, DNA, genen, erfelijk, genetisch
  pl: genetyka, genom, DNA, genetyczny, genomu, badania genetyczne
  pt: genética, genoma, ADN, genes, DNA, teste genético
  ro: genetică, genom, ADN, ?gene, test genetic
  sk: genetika, genóm, DNA, genetický, genetické testy
  sl: genetika, genom, DNK, genetski, genski, genetsko testiranje
  sv: genetik, genom, DNA, arvsmassa, gener, ärftlighet, gentest
  see: biobank, rare disease

biobank:
  bg: биобанка, тъканна банка
  cs: biobanka, tkáňová banka
  da: biobank, vævsbank
  de: Biobank, Gewebebank, Bioprobe
  el: βιοτράπεζα, τράπεζα ιστών
  en: biobank, tissue bank, biological samples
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

rare disease:
  bg: рядка болест
  cs: vzácné onemocnění, vzácná nemoc
  da: sjælden sygdom
  de: seltene Erkrankung, seltene Krankheit, Orphan Drugs
  el: σπάνια νόσος, σπάνια πάθηση
  en: rare disease, orphan disease, orphan drugs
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

screening:
  bg: скрининг, профилактичен преглед, мамография, профилактични прегледи, колоноскопия
  cs: preventivní prohlídka, screening, mamograf, kolonoskopie, preventivních prohlídek
  da: helbredsundersøgelse, kræftscreening, ?screening, mammografi, sundhedstjek, celleprøve
  de: Vorsorgeuntersuchung, Früherkennung, Krebsvorsorge, Mammographie, ?Vorsorge, Mammografie, Check-up
  el: προληπτικός έλεγχος, προληπτική εξέταση, μαστογραφία, check up, τεστ ΠΑΠ
  en: health screening, cancer screening, check-up, ?screening, mammography, smear test, mammogram
  es: cribado, detección precoz, mamografía, detectar cáncer
  et: sõeluuring, tervisekontroll, mammograafia
  fi: seulontatutkimus, terveystarkastus, seulonta, mammografia, papakoe, syöpäseulonta, seulontatutkimuksen
  fr: dépistage, mammographie, dépister
  ga: scagthástáil, scagadh sláinte, BreastCheck, scagthástála
  hr: probir, preventivni pregled, mamografija, kolonoskopija, sistematski pregled
  hu: szűrővizsgálat, ?szűrés, szűrővizsgálatok, mammográfia, rákszűrés, mammográfiai
  it: screening oncologico, prevenzione sanitaria, mammografia, screening, pap test, prevenzione tumori
  lt: profilaktinis patikrinimas, atrankinė patikra, profilaktinė patikra, patikros programos, mamografija
  lv: skrīnings, profilaktiskā apskate, mammogrāfija, profilaktiskās pārbaudes, veselības pārbaude, veselības pārbaužu
  mt: skrinjar tas-saħħa, skrinjar, screening, mammogram
  nl: bevolkingsonderzoek, kankerscreening, preventief onderzoek, uitstrijkje, borstonderzoek, check-up
  pl: badania przesiewowe, badania profilaktyczne, mammografia, profilaktyka raka, cytologia, kolonoskopia
  pt: rastreio, mamografia, rastreio do cancro, papanicolau
  ro: screening medical, depistare, mamografie, screening, Papanicolau, test Babeș-Papanicolau
  sk: skríning, preventívna prehliadka, mamografia, kolonoskopia, preventívnych prehliadok, mamografií
  sl: presejalni program, preventivni pregled, presejanje, mamografija, kolonoskopija, ZORA, SVIT
  sv: hälsokontroll, mammografi, ?screening, cellprov, hälsoundersökning, cellprovtagning
  see: cancer, diagnosis

waiting list:
  bg: листа на чакащи, време за изчакване, чакане за преглед, записване за преглед
  cs: čekací doba, čekací listina, pořadník
  da: venteliste, ventetid, behandlingsgaranti
  de: Warteliste, Wartezeit, Arzttermin
  el: λίστα αναμονής, χρόνος αναμονής, αναμονή
  en: waiting list, hospital waiting time, doctor's appointment, waiting times
  es: lista de espera, tiempo de espera, cita médica, ?espera, listas de espera
  et: ravijärjekord, ooteaeg, järjekord, ravijärjekorra, ooteaja, järjekorra
  fi: hoitojono, jonotusaika, hoitoonpääsy, jonotus, ?jono, jonotusajan, jonotuksen
  fr: liste d'attente, délai d'attente, rendez-vous médical, temps d'attente, ?attente
  ga: liosta feithimh, am feithimh, liostaí feithimh
  hr: lista čekanja, vrijeme čekanja, čekanje na pregled
  hu: várólista, várakozási idő, sorban állás
  it: lista d'attesa, tempi di attesa, prenotazione visite, ?CUP, liste di attesa, liste attesa
  lt: laukimo eilė, laukimo laikas, eilės
  lv: gaidīšanas rinda, gaidīšanas laiks, rindas
  mt: lista ta' stennija, ħin ta' stennija
  nl: wachtlijst, wachttijd
  pl: kolejka do lekarza, lista oczekujących, czas oczekiwania, terminy leczenia, kolejka NFZ
  pt: lista de espera, tempo de espera, espera para consulta, ?espera
  ro: listă de așteptare, timp de așteptare, ?așteptare
  sk: čakacia listina, čakacia doba, čakacie lehoty
  sl: čakalna doba, čakalna vrsta, čakalni seznam
  sv: vårdkö, väntetid, väntelista, köer i vården, vårdgaranti
  see: hospital, health care

first aid:
  bg: първа помощ, аптечка, курс първа помощ
  cs: první pomoc, lékárnička, resuscitace, kurz první pomoci, lékárniček
  da: førstehjælp, førstehjælpskursus, forbindskasse
  de: Erste Hilfe, Ersthelfer, Erste-Hilfe-Kurs, Verbandskasten
  el: πρώτες βοήθειες
  en: first aid, first aid course, first aid kit, CPR
  es: primeros auxilios, reanimación cardiopulmonar, RCP, botiquín
  et: esmaabi
  fi: ensiapu, ensiapukurssi, EA-kurssi, elvytys, ensiavun, elvytyksen
  fr: premiers secours, PSC1, gestes qui sauvent, secourisme, secouriste
  ga: garchabhair
  hr: prva pomoć, kutija prve pomoći, oživljavanje
  hu: elsősegély, elsősegély tanfolyam, elsősegélynyújtás, újraélesztés
  it: primo soccorso, BLS, corso primo soccorso
  lt: pirmoji pagalba
  lv: pirmā palīdzība
  mt: l-ewwel għajnuna
  nl: eerste hulp, EHBO, EHBO-cursus, verbanddoos, BHV
  pl: pierwsza pomoc, kurs pierwszej pomocy, resuscytacja, apteczka, apteczek
  pt: primeiros socorros, suporte básico de vida, curso de socorrismo, socorrista
  ro: prim ajutor, curs de prim ajutor, resuscitare, trusă de prim ajutor
  sk: prvá pomoc, lekárnička, resuscitácia, kurz prvej pomoci, lekárničiek
  sl: prva pomoč, komplet prve pomoči, oživljanje
  sv: första hjälpen, HLR, förbandslåda, HLR-kurs
  see: emergency services, defibrillator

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
  see: first aid, cardiovascular disease

poisoning:
  bg: отравяне, токсикология, отрова, отровен, отровни
  cs: otrava, toxikologie, toxikologické středisko, jed, jedovatý, toxikologických středisek
  da: forgiftning, giftlinjen, toksikologi, ?gift, giftig
  de: Vergiftung, Giftnotruf, Toxikologie, Gift, giftig, Giftinformation
  el: δηλητηρίαση, τοξικολογία, κέντρο δηλητηριάσεων, δηλητήριο, δηλητήρια
  en: poisoning, poison centre, toxicology, poison, poisonous
  es: intoxicación, toxicología, envenenamiento, veneno, intoxicaciones
  et: mürgistus, toksikoloogia, mürk, mürgid
  fi: myrkytys, myrkytystietokeskus, toksikologia, myrkytyksen, myrkytystietokeskuksen, ?myrkky, myrkyt
  fr: intoxication, centre antipoison, toxicologie, empoisonnement, poison, toxique
  ga: nimhiú, tocsaineolaíocht, nimhithe, tocsaineolaíochta, nimh
  hr: trovanje, toksikologija, otrov, otrovan
  hu: mérgezés, toxikológia, toxikológiai, méreg, mérgező
  it: avvelenamento, centro antiveleni, tossicologia, intossicazione, veleni, veleno
  lt: apsinuodijimas, toksikologija, nuodai, nuodas
  lv: saindēšanās, toksikoloģija, inde, indes
  mt: avvelenament, tossikoloġija, velenu
  nl: vergiftiging, antigifcentrum, toxicologie, antigifcentra, ?gif, giftig
  pl: zatrucie, toksykologia, trucizna, otrucie
  pt: intoxicação, centro antivenenos, toxicologia, envenenamento, veneno, intoxicações, CIAV, venenoso
  ro: intoxicație, otrăvire, toxicologie, intoxicații, otrăviri, otravă, otrăvuri
  sk: otrava, toxikológia, jed, jedovatý
  sl: zastrupitev, toksikologija, strup, strupen, zastrupitve
  sv: förgiftning, toxikologi, gift, giftig
  see: hazardous substances, emergency department

injury:
  bg: нараняване, травма, травматология, контузия, рана
  cs: úraz, zranění, traumatologie, poranění, rána
  da: personskade, kvæstelse, traumatologi, skade, sår, tilskadekomne
  de: Verletzung, Unfallchirurgie, Verletzte, Wunde
  el: τραυματισμός, τραύμα, τραυματίες
  en: injury, trauma, ?wound, injured
  es: lesión, traumatismo, heridos
  et: vigastus, trauma, vigastused
  fi: loukkaantuminen, tapaturma, vammautuminen, vamma, haava, loukkaantunut, loukkaantumisen
  fr: blessure, traumatologie, blessés, traumatisme
  ga: gortú, tráma, gortuithe, gortaithe
  hr: ozljeda, traumatologija, rana, nezgoda
  hu: sérülés, trauma, baleseti sebészet, baleset, seb, sérült
  it: lesione, traumatologia, infortunio, trauma, ferite, ferito
  lt: sužalojimas, trauma, traumatologas
  lv: trauma, savainojums, traumatologs
  mt: korriment, trawma, korra
  nl: letsel, verwonding, traumatologie, gewond, blessure, wond
  pl: uraz, obrażenia, traumatologia, kontuzja, ?rana
  pt: ferimento, lesão, traumatismo, lesões, ferida, ferido, feridos
  ro: leziune, traumatism, rănire, ?răni, rănit
  sk: zranenie, úraz, traumatológia, rana, traumatológií
  sl: poškodba, travmatologija, rana, nezgoda
  sv: personskada, skadade, trauma, skada sig, sår, olycksfall
  see: emergency department, surgery

occupational health:
  bg: трудова медицина, безопасност и здраве при работа, ЗБУТ, трудова злополука, СТМ
  cs: pracovní lékařství, bezpečnost práce, BOZP, bezpečnost práce BOZP, pracovní úraz, závodní lékař, bezpečák
  da: arbejdsmiljø, arbejdsmedicin, arbejdsulykke, arbejdsskade, Arbejdstilsynet, sikkerhedsrepræsentant, APV
  de: Arbeitsschutz, Arbeitsmedizin, Betriebsarzt, Arbeitsunfall, Arbeitssicherheit, Berufsgenossenschaft
  el: υγεία και ασφάλεια στην εργασία, ιατρική της εργασίας, ασφάλεια στην εργασία, ιατρός εργασίας, τεχνικός ασφαλείας, εργατικό ατύχημα
  en: occupational health, safety at work, occupational accident, health and safety, workplace accident, work accident, occupational safety
  es: salud laboral, prevención de riesgos laborales, accidente de trabajo, accidente laboral, riesgos laborales, PRL, siniestralidad laboral
  et: töötervishoid, tööohutus, tööõnnetus, töökeskkond, tööõnnetused, töökeskkonnaspetsialist, töötervishoiu
  fi: työterveys, työturvallisuus, työtapaturma, työterveyshuolto, työsuojelu, työturvallisuuskortti, työterveyden
  fr: santé au travail, médecine du travail, accident du travail, sécurité au travail
  ga: sláinte cheirde, sábháilteacht ag an obair, HSA, timpiste oibre, sláinte agus sábháilteacht
  hr: zaštita na radu, medicina rada, ZNR, ozljeda na radu, liječnički za posao
  hu: munkavédelem, foglalkozás-egészségügy, munkahelyi baleset, munkabaleset, üzemorvos, munkahelyi balesetek, munkavédelmi
  it: sicurezza sul lavoro, medicina del lavoro, infortunio sul lavoro, medico del lavoro, INAIL, RSPP, medico competente
  lt: darbuotojų sauga ir sveikata, darbo medicina, nelaimingas atsitikimas darbe, darbų sauga
  lv: darba aizsardzība, arodveselība, darba drošība, nelaimes gadījums darbā, obligātā veselības pārbaude
  mt: saħħa okkupazzjonali, sigurtà fuq ix-xogħol, OHSA, inċident fuq ix-xogħol, saħħa u sigurtà
  nl: arbeidsveiligheid, arbo, bedrijfsarts, arbeidsongeval, arbeidsongevallen, arbodienst, veilig werken
  pl: medycyna pracy, BHP, bezpieczeństwo pracy, wypadek przy pracy, behapowiec, wypadki przy pracy, badania okresowe
  pt: saúde ocupacional, segurança no trabalho, acidente de trabalho, medicina do trabalho, higiene e segurança, acidente laboral
  ro: medicina muncii, securitate și sănătate în muncă, accident de muncă, SSM, medic de medicina muncii, protecția muncii, control medicina muncii
  sk: bezpečnosť a ochrana zdravia pri práci, BOZP, pracovné lekárstvo, bezpečnosť práce, pracovný úraz, pracovná zdravotná služba
  sl: varnost in zdravje pri delu, medicina dela, varstvo pri delu, delovna nesreča, VZD, medicina dela pregled
  sv: arbetsmiljö, företagshälsovård, arbetsolycka, skyddsombud, arbetsskada, arbetsmiljöverket
  see: health, injury

sick leave:
  bg: болничен лист, болнични, болничен, болнични листове, отпуск по болест
  cs: pracovní neschopnost, neschopenka, nemocenská, eNeschopenka, neschopenek
  da: sygefravær, sygemelding, sygedagpenge, sygemeldt, sygedag, melde sig syg, raskmelding
  de: Krankenstand, Krankschreibung, Arbeitsunfähigkeit, Krankengeld, krankgeschrieben, Krankmeldung, AU-Bescheinigung
  el: αναρρωτική άδεια, ασθένεια εργαζομένου
  en: sick leave, sickness absence, sick pay, sick note, off sick, sick days
  es: baja laboral, baja médica, incapacidad temporal, baja por enfermedad, parte de baja
  et: haigusleht, töövõimetusleht, haigushüvitis, hooldusleht, haiguslehti, töövõimetuslehti, hoolduslehti
  fi: sairausloma, sairauspoissaolo, sairauspäiväraha, saikku, sairastodistus, sairastodistuksen
  fr: arrêt-maladie, ?arrêt de travail, indemnités journalières, congé maladie
  ga: saoire bhreoiteachta, breoiteacht oibre, sochar breoiteachta
  hr: bolovanje, naknada za bolovanje, doznake
  hu: táppénz, betegszabadság, keresőképtelenség, betegállomány, táppénzes, beteget jelent
  it: congedo per malattia, assenza per malattia, malattia lavoro, certificato di malattia
  lt: nedarbingumas, nedarbingumo pažymėjimas, biuletenis, ligos išmoka
  lv: darbnespējas lapa, slimības lapa, slimības nauda, slimības pabalsts, darbnespēja
  mt: leave tal-mard, sick leave, ċertifikat mediku
  nl: ziekteverzuim, ziekteverlof, ziekmelding, ziek melden, arbeidsongeschikt
  pl: zwolnienie lekarskie, L4, chorobowe, e-ZLA, zasiłek chorobowy
  pt: baixa médica, baixa por doença, ?baixa, certificado de incapacidade, atestado médico
  ro: concediu medical, concedii medicale, concediu de boală
  sk: práceneschopnosť, PN, dočasná pracovná neschopnosť, maródka, ePN, nemocenské, maródok
  sl: bolniška odsotnost, bolniška, bolniški stalež, bolniški list, nadomestilo za bolniško
  sv: sjukfrånvaro, sjukskrivning, sjukpenning, sjukskriven, sjukanmälan, sjuklön, VAB
  see: health insurance, occupational health

health centre:
  bg: здравен център, медицински център, поликлиника, ДКЦ, амбулатория, медицински центрове
  cs: zdravotní středisko, poliklinika, zdravotnické zařízení, ambulance, středisko zdraví, zdravotních středisek
  da: sundhedscenter, lægehus, sundhedshus, sundhedscentre, klinikfællesskab
  de: Gesundheitszentrum, Poliklinik, Ärztehaus, MVZ, Ärztezentrum, Ambulatorium, Gesundheitszentren
  el: κέντρο υγείας, πολυϊατρείο, ιατρείο, ΤΟΜΥ
  en: health centre, health center, outpatient clinic, polyclinic, medical centre, walk-in clinic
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
  pl: przychodnia, ośrodek zdrowia, ośrodki zdrowia, gabinet lekarski
  pt: centro de saúde, policlínica, unidade de saúde, USF, posto de saúde, unidade de saúde familiar
  ro: centru medical, policlinică, cabinet medical, ambulatoriu, centre medicale, dispensar
  sk: zdravotné stredisko, poliklinika, ambulancia, ambulancií
  sl: zdravstveni dom, ambulanta, poliklinika, zdravstveni domovi, ZD
  sv: vårdcentral, hälsocentral, ?mottagning, läkarstation
  see: health care, general practitioner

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
  fi: krooninen sairaus, pitkäaikaissairaus, pitkäaikaissairauden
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

kidney disease:
  bg: бъбречно заболяване, диализа, бъбреци, нефролог
  cs: onemocnění ledvin, dialýza, nefrologie, ledviny, nefrolog
  da: nyresygdom, dialyse
  de: Nierenerkrankung, Dialyse, Nephrologie
  el: νεφρική νόσος, αιμοκάθαρση, νεφρά, νεφρολόγος, νεφροπάθεια
  en: kidney disease, dialysis, nephrology, kidneys, kidney failure
  es: enfermedad renal, diálisis, nefrología, riñón, insuficiencia renal
  et: neeruhaigus, dialüüs, neerud, neeruhaigused
  fi: munuaissairaus, dialyysi, munuaissairauden
  fr: maladie rénale, dialyse, néphrologie, ?reins, insuffisance rénale
  ga: galar duáin, scagdhealú, scagdhealaithe
  hr: bolest bubrega, dijaliza, bubrezi, nefrolog, nefrolozi
  hu: vesebetegség, dialízis
  it: malattia renale, dialisi, nefrologia, reni, insufficienza renale
  lt: inkstų liga, dializė, inkstai, nefrologas
  lv: nieru slimība, dialīze, nieres, nefrologs
  mt: mard tal-kliewi, dijalisi
  nl: nierziekte, dialyse
  pl: choroba nerek, dializa, nerki, nefrolog, nerek, nefrolodzy
  pt: doença renal, diálise, nefrologia, rim, rins, insuficiência renal, hemodiálise
  ro: boală renală, dializă, rinichi, boli de rinichi, nefrologie, insuficiență renală
  sk: ochorenie obličiek, dialýza, obličky, nefrológ
  sl: ledvična bolezen, dializa, ledvice, nefrolog
  sv: njursjukdom, dialys
  see: disease, organ transplant

hepatitis:
  bg: хепатит, черен дроб, жълтеница
  cs: žloutenka, hepatitida, játra, žloutenek
  da: leverbetændelse, hepatitis
  de: Hepatitis, Gelbsucht, Lebererkrankung
  el: ηπατίτιδα
  en: hepatitis, liver disease
  es: hepatitis
  et: hepatiit, hepatiidi
  fi: maksatulehdus, hepatiitti, maksatulehduksen
  fr: hépatite
  ga: heipitíteas, heipitítis
  hr: hepatitis, žutica, jetra
  hu: májgyulladás, hepatitisz
  it: epatite
  lt: hepatitas
  lv: hepatīts
  mt: epatite
  nl: hepatitis, leverziekte
  pl: żółtaczka, wirusowe zapalenie wątroby, WZW, wątroba, żółtaczek
  pt: hepatite
  ro: hepatită
  sk: žltačka, hepatitída, pečeň, žltačiek
  sl: hepatitis, zlatenica, jetra, jeter
  sv: hepatit, gulsot
  see: infectious disease, vaccination

tick-borne disease:
  bg: лаймска болест, кърлеж, енцефалит
  cs: klíště, klíšťová encefalitida, borelióza, klíšťata, klíšťovka, borelie
  da: flåt, borreliose, TBE, skovflåt, flåtbid
  de: Zecken, FSME, Borreliose, Zeckenbiss
  el: νόσος του Lyme, τσιμπούρι
  en: tick-borne disease, Lyme disease, tick bite, encephalitis, ticks, Lyme
  es: garrapata, enfermedad de Lyme, Lyme
  et: puuk, puukentsefaliit, borrelioos, puugid, puugihammustus, puugivaktsiin
  fi: punkki, puutiaisaivotulehdus, borrelioosi, punkin purema, TBE, punkkirokote, punkin
  fr: tique, maladie de Lyme, encéphalite à tiques, Lyme, piqûre de tique
  ga: galar Lyme, sceartán, sceartáin
  hr: krpelj, krpeljni meningoencefalitis, lajmska bolest, borelioza
  hu: kullancs, Lyme-kór, kullancsencephalitis, kullancscsípés
  it: zecca, malattia di Lyme, encefalite da zecche, puntura di zecca, Lyme
  lt: erkė, erkinis encefalitas, Laimo liga
  lv: ērce, ērču encefalīts, Laima slimība
  mt: marda ta' Lyme, qurdien
  nl: tekenbeet, ziekte van Lyme, ?teken, lyme
  pl: kleszcz, borelioza, kleszczowe zapalenie mózgu, KZM
  pt: doença de Lyme, carraça, carrapato, Lyme
  ro: boala Lyme, căpușă, Lyme, mușcătură de căpușă
  sk: kliešť, kliešťová encefalitída, borelióza
  sl: klopi, klopni meningoencefalitis, borelioza, lymska borelioza
  sv: fästing, borrelia, TBE, fästingbett, TBE-vaccin
  see: infectious disease, disease

eye care:
  bg: очни болести, офталмология, очен лекар, очи, око, очила
  cs: oční lékařství, oční lékař, optik, oči, oko, brýle, zrak
  da: øjenlæge, øjensygdom, optiker, øjne, briller, synsprøve, kontaktlinser
  de: Augenarzt, Augenheilkunde, Optiker, Brille, Augen, Kontaktlinsen
  el: οφθαλμολογία, οφθαλμίατρος, γυαλιά οράσεως, μάτια, όραση, ?γυαλιά
  en: eye care, ophthalmology, optician, ?glasses, ?eyes, optometrist, eye doctor
  es: oftalmología, óptica, gafas, oculista, oftalmólogo, ?ojos, ?vista
  et: silmaarst, oftalmoloogia, prillid, silmad, nägemine, optometrist, silmaarsti
  fi: silmälääkäri, silmätaudit, optikko, silmät, silmälasit, näöntarkastus, piilolinssit
  fr: ophtalmologie, opticien, ophtalmologue, lunettes de vue, lunettes, yeux, ophtalmo
  ga: cúram súl, oftailmeolaíocht, radharceolaí, súil, radharc, spéaclaí, súile
  hr: oftalmologija, očni liječnik, optičar, oči, oko, okulist, naočale
  hu: szemészet, látszerész, szemüveg, szemészeti, szemorvos, kontaktlencse, szemvizsgálat
  it: oculistica, oculista, ottico, occhiali, ?occhi, oftalmologia, ?vista
  lt: oftalmologija, akių gydytojas, akiniai, akys, oftalmologas, regėjimas
  lv: oftalmoloģija, acu ārsts, brilles, acis, oftalmologs, optometrists, redze
  mt: oftalmoloġija, kura tal-għajnejn, nuċċalijiet, għajnejn, optician, vista
  nl: oogarts, oogheelkunde, opticien, bril, ogen, oogartsen, lenzen
  pl: okulista, okulistyka, optyk, okulary, oczy, ?oko, wzrok, okuliści
  pt: oftalmologia, oftalmologista, óculos, ótica, ?olhos, ?vista, lentes de contacto
  ro: oftalmologie, oftalmolog, optician, ochelari, ?ochi, oculist, optică medicală
  sk: očný lekár, oftalmológia, okuliare, optik, oči, oko, zrak
  sl: oftalmologija, okulist, očala, optik, oči, oko, vid
  sv: ögonläkare, ögonsjukvård, optiker, glasögon, ögon, kontaktlinser, synundersökning
  see: doctor, health care

hearing:
  bg: слух, слухов апарат, УНГ, уши, ухо, глух
  cs: sluch, naslouchadlo, ORL, uši, ucho, neslyšící, sluchadlo
  da: høreapparat, hørelse, øre-næse-hals-læge, døv, ører, ørelæge, hørehæmmet
  de: Hörgerät, Schwerhörigkeit, HNO-Arzt, gehörlos, taub, Ohrenarzt
  el: ακουστικά βαρηκοΐας, βαρηκοΐα, ωτορινολαρυγγολόγος, ΩΡΛ, ακοή, κωφός
  en: hearing aid, hearing loss, deaf, ear nose throat, hearing impaired, hearing test
  es: audífono, pérdida auditiva, sordera, otorrinolaringología, sordo, ?oído, otorrino
  et: kuulmine, kuuldeaparaat, kuulmislangus, kuuldeaparaadid, kõrvaarst, kurt, kuulmise
  fi: kuulo, kuulolaite, kuulovamma, kuulokoje, kuuro, korvalääkäri
  fr: aide auditive, surdité, ?audition, ORL, audioprothésiste, appareil auditif, sourd
  ga: áis éisteachta, bodhaire, éisteacht, bodhar, éisteachta
  hr: slušni aparat, oštećenje sluha, gluhoća, uši, uho, gluh, sluh
  hu: hallókészülék, halláskárosodás, fül-orr-gégészet, hallókészülékek, fülész, hallásvizsgálat, siket
  it: apparecchio acustico, sordità, ipoacusia, otorinolaringoiatria, udito, otorino, ?orecchio
  lt: klausos aparatas, klausos sutrikimas, kurtumas, klausa, LOR gydytojas, kurčias
  lv: dzirdes aparāts, dzirdes traucējumi, dzirde, LOR ārsts, nedzirdīgs, dziržu
  mt: apparat tas-smigħ, telf tas-smigħ, truxija, trux, widna, widnejn, smigħ
  nl: hoortoestel, slechthorend, gehoorverlies, doof, hoorapparaat, ?oren, kno-arts
  pl: aparat słuchowy, niedosłuch, laryngolog, słuch, uszy, ucho, głuchota
  pt: aparelho auditivo, surdez, perda auditiva, surdo, otorrino, ?ouvido, audição
  ro: aparat auditiv, pierderea auzului, surditate, ORL, surd, auz, ?urechi
  sk: načúvací prístroj, porucha sluchu, sluch, uši, ucho, nepočujúci, ORL
  sl: slušni aparat, izguba sluha, gluhost, uho, ušesa, gluh, naglušen
  sv: hörapparat, hörselnedsättning, hörsel, hörapparater, döv, öron, hörselskadad
  see: assistive device, disability

orthopaedics:
  bg: ортопедия, ревматизъм, счупване, кости, гръбнак, ревматолог
  cs: ortopedie, revmatologie, zlomenina, ortoped, kosti, páteř, revma
  da: ortopædi, gigt, knoglebrud, ortopædkirurg, rygsmerter, ondt i ryggen, brækket ben
  de: Orthopädie, Rheuma, Knochenbruch, Gelenkersatz, Orthopäde, Rückenschmerzen
  el: ορθοπεδική, ορθοπεδικός, ρευματολογία, κάταγμα, οστεοπόρωση, πόνος στη μέση, αρθρίτιδα
  en: orthopaedics, orthopedics, rheumatism, fracture, bones, broken bone, arthritis
  es: ortopedia, traumatología, reumatología, fractura, traumatólogo, ?huesos, artrosis, reumatismo
  et: ortopeedia, reumatoloogia, luumurd, ortopeed, liigesed, seljavalu
  fi: ortopedia, reuma, luunmurtuma, tekonivel, selkäkipu, murtunut jalka, luut
  fr: orthopédie, rhumatologie, fracture, arthrose, os cassé, rhumatologue
  ga: ortaipéidic, réamaiteolaíocht, réamaiteolaíochta
  hr: ortopedija, reumatologija, prijelom kosti, ortoped, kralježnica, kosti, reuma
  hu: ortopédia, reumatológia, csonttörés, hátfájás, gerinc, törött láb, csont
  it: ortopedia, reumatologia, frattura, ?ossa, artrosi
  lt: ortopedija, reumatologija, kaulo lūžis, ortopedas, sąnariai, nugaros skausmas
  lv: ortopēdija, reimatoloģija, kaula lūzums, ortopēds, muguras sāpes, locītavas
  mt: ortopedija, rewmatoloġija, għadam, uġigħ fid-dahar
  nl: orthopedie, reuma, botbreuk, orthopeed, rugpijn, gebroken been
  pl: ortopedia, reumatologia, złamanie kości, ?kości, kręgosłup, złamanie, reumatyzm
  pt: ortopedia, reumatologia, fratura, ?ossos, artrose, osso partido, artrite, reumatismo
  ro: ortopedie, reumatologie, fractură, ?oase, os rupt
  sk: ortopédia, reumatológia, zlomenina, kosti, chrbtica, reuma, ortopédií
  sl: ortopedija, revmatologija, zlom kosti, ortoped, hrbtenica, kosti, revma
  sv: ortopedi, reumatism, benbrott, ortoped, ryggont, ryggvärk, brutet ben
  see: surgery, physiotherapy

dermatology:
  bg: дерматология, кожни болести, кожа, екзема, акне, псориазис
  cs: dermatologie, kožní lékař, kožní nemoc, kůže, kožní, ekzém, akné
  da: hudlæge, hudsygdom, dermatologi, hud, eksem, psoriasis, hudkræft
  de: Dermatologie, Hautarzt, Hautkrankheit, Hautkrebs, Haut, Neurodermitis
  el: δερματολογία, δερματολόγος, δερματοπάθεια, δέρμα
  en: dermatology, skin disease, dermatologist, skin cancer, ?skin, eczema, acne
  es: dermatología, dermatólogo, enfermedad de la piel, ?piel, eczema, acné
  et: dermatoloogia, nahahaigus, nahaarst, nahk, dermatoloog, nahahaigused, nahaarsti
  fi: ihotaudit, ihotautilääkäri, ihosairaus, iho, ihottuma, ihosyöpä, ihosairauden
  fr: dermatologie, dermatologue, maladie de la peau, dermato, ?peau, eczéma
  ga: deirmeolaíocht, galar craicinn, craiceann, deirmeolaíochta
  hr: dermatologija, kožna bolest, dermatolog, ekcem, akne, psorijaza, dermatolozi
  hu: bőrgyógyászat, bőrbetegség, ekcéma, bőrrák, bőrgyógyászati
  it: dermatologia, dermatologo, malattia della pelle, ?pelle, eczema, ?nei
  lt: dermatologija, odos liga, dermatologas, oda
  lv: dermatoloģija, ādas slimība, dermatologs, āda
  mt: dermatoloġija, mard tal-ġilda, ġilda
  nl: dermatologie, huidarts, huidziekte, huid, eczeem, huidkanker
  pl: dermatologia, dermatolog, choroba skóry, ?skóra, łuszczyca, trądzik, dermatolodzy, egzema
  pt: dermatologia, dermatologista, doença de pele, ?pele, eczema, acne
  ro: dermatologie, dermatolog, boală de piele, ?piele, acnee, eczemă, boli de piele
  sk: dermatológia, kožný lekár, kožné ochorenie, ekzém, akné, lupienka, dermatológií
  sl: dermatologija, kožna bolezen, dermatolog, ekcem, akne, luskavica
  sv: hudläkare, hudsjukdom, dermatologi, hud, eksem, psoriasis, hudcancer
  see: doctor, disease

neurology:
  bg: неврология, мозък, епилепсия, мигрена, паркинсон, мозъци
  cs: neurologie, mozek, epilepsie, neurolog, migréna, Parkinson, mozku
  da: neurologi, hjerneforskning, epilepsi, hjerne, migræne, neurolog, Parkinson
  de: Neurologie, Gehirn, Epilepsie, Parkinson, Neurologe, Nerven, Migräne
  el: νευρολογία, εγκέφαλος, επιληψία, νευρολόγος, πάρκινσον, ημικρανία, νευροεπιστήμη
  en: neurology, brain, neuroscience, epilepsy, neurologist, Parkinson's disease, multiple sclerosis
  es: neurología, cerebro, epilepsia, neurociencia, neurólogo, párkinson, esclerosis múltiple
  et: neuroloogia, aju, epilepsia, neuroloog, peavalu, migreen
  fi: neurologia, aivot, epilepsia, aivotutkimus, migreeni, hermosto, Parkinson
  fr: neurologie, cerveau, épilepsie, neurosciences, neurologue, Parkinson, sclérose en plaques
  ga: néareolaíocht, inchinn, titimeas, néareolaíochta, titimis
  hr: neurologija, mozak, epilepsija, neurolog, migrena, Parkinson, mozga
  hu: neurológia, agykutatás, epilepszia, ideggyógyászat, neurológus, idegsebész, migrén
  it: neurologia, cervello, epilessia, neuroscienze, Parkinson, sclerosi multipla
  lt: neurologija, smegenys, epilepsija, neurologas, galvos skausmas, migrena
  lv: neiroloģija, smadzenes, epilepsija, neirologs, migrēna, galvassāpes
  mt: newroloġija, moħħ, epilessija, newrologu, emigranja
  nl: neurologie, hersenen, epilepsie, neuroloog, migraine, Parkinson
  pl: neurologia, mózg, padaczka, epilepsja, migrena, Parkinson, padaczek
  pt: neurologia, cérebro, epilepsia, neurociência, Parkinson, esclerose múltipla
  ro: neurologie, creier, epilepsie, Parkinson, scleroză multiplă
  sk: neurológia, mozog, epilepsia, migréna, Parkinson, neurológií, mozgu
  sl: nevrologija, možgani, epilepsija, nevrolog, migrena, Parkinson
  sv: neurologi, hjärna, epilepsi, neurolog, migrän, nerver, Parkinson
  see: disease, dementia, stroke

depression:
  bg: депресия, тревожност, стрес, паническа атака, бърнаут, стресов
  cs: deprese, úzkost, stres, vyhoření, stresový
  da: angst, stress, depression, deprimeret, udbrændt
  de: Depression, Angststörung, Burnout, Stress, depressiv, Angst
  el: κατάθλιψη, άγχος, στρες, αγχώδης διαταραχή, κρίση πανικού
  en: depression, anxiety, burnout, ?stress, panic attack, anxious
  es: depresión, ansiedad, estrés, depresión mental, deprimido, ansiolíticos, ataques de pánico
  et: depressioon, ärevus, stress, ärevushäire, läbipõlemine, läbipõlemise
  fi: masennus, ahdistus, stressi, uupumus, masentunut, ahdistunut, burnout
  fr: dépression, anxiété, stress, épuisement professionnel, burn-out, burnout
  ga: dúlagar, imní, strus
  hr: depresija, anksioznost, stres, tjeskoba, izgaranje na poslu, stresan
  hu: depresszió, szorongás, stressz, depressziós, kiégés
  it: depressione, ansia, stress, depresso, burnout, attacchi di panico
  lt: depresija, nerimas, stresas, perdegimas
  lv: depresija, trauksme, stress, izdegšana
  mt: dipressjoni, ansjetà, stress, dwejjaq
  nl: depressie, angststoornis, stress, burn-out, depressief, ?somber, angst
  pl: depresja, zaburzenia lękowe, stres, nerwica, wypalenie zawodowe
  pt: ansiedade, stress, depressão mental, depressão, deprimido, ataques de pânico, burnout
  ro: depresie, anxietate, stres, deprimat, atac de panică, burnout, atacuri de panică
  sk: depresia, úzkosť, stres, vyhorenie, stresový, depresií
  sl: depresija, tesnoba, stres, izgorelost, anksioznost, stresen
  sv: ångest, stress, utmattningssyndrom, depression, deprimerad, utbränd, nedstämd
  see: mental health, psychotherapy

autism:
  bg: аутизъм, СДВХ, аутист, аутистичен спектър
  cs: autismus, ADHD, autista
  da: autisme, ADHD
  de: Autismus, ADHS
  el: αυτισμός, ΔΕΠΥ, αυτιστικός
  en: autism, ADHD, neurodiversity, autistic, autism spectrum
  es: autismo, TDAH, autista, ?TEA, hiperactividad
  et: autism, ATH
  fi: autismi, ADHD
  fr: autisme, TDAH, autiste, TSA, hyperactivité
  ga: uathachas, uathachais
  hr: autizam, ADHD, autist, spektar autizma
  hu: autizmus, ADHD
  it: autismo, ADHD, spettro autistico, iperattività, autistico
  lt: autizmas, ADHD
  lv: autisms, UDHS
  mt: awtiżmu, ADHD
  nl: autisme, ADHD
  pl: autyzm, ADHD, autystyczny, spektrum autyzmu
  pt: autismo, PHDA, autista, hiperatividade, TDAH
  ro: autism, ADHD, autist, TSA, copii cu autism
  sk: autizmus, ADHD, autista
  sl: avtizem, ADHD, avtist, spekter avtizma
  sv: autism, adhd
  see: mental health, disability

sleep:
  bg: сън, безсъние, спя, спане
  cs: spánek, nespavost, spát, spaní, spánku
  da: søvn, søvnløshed, sove, søvnproblemer, søvnapnø
  de: Schlaf, Schlafstörung, Schlafapnoe, Schlaflosigkeit
  el: ύπνος, αϋπνία
  en: sleep, insomnia, sleep disorder, sleep apnoea, sleeping problems
  es: trastorno del sueño, insomnio, ?sueño, dormir, apnea del sueño, dormir bien
  et: uni, unetus, unehäire, magamine, magamise
  fi: uni, unettomuus, unihäiriö, nukkua, nukkuminen, uniapnea, unen
  fr: sommeil, insomnie, dormir, apnée du sommeil, troubles du sommeil
  ga: codladh, neamhchodladh, codlata
  hr: spavanje, nesanica, poremećaj spavanja, spavati
  hu: alvás, álmatlanság, alvászavar, aludni, alvási apnoé
  it: sonno, insonnia, disturbo del sonno, dormire, apnea notturna
  lt: miegas, nemiga
  lv: miegs, bezmiegs
  mt: irqad, insomnja, rqad
  nl: slaap, slapeloosheid, slaapstoornis, slaapproblemen, slaapapneu
  pl: ?sen, bezsenność, spanie, snu
  pt: sono, insônia, apneia do sono, distúrbios do sono, dormir
  ro: somn, insomnie, dormit, apnee în somn, tulburări de somn
  sk: spánok, nespavosť, spať, spánku
  sl: spanje, nespečnost, spati, nespečen
  sv: sömn, sömnlöshet, sova, sömnproblem, sömnapné
  see: health, mental health

pain:
  bg: болка, обезболяващо, главоболие, боли, болка в гърба
  cs: bolest, léčba bolesti, analgetikum, bolest hlavy, bolest zad, bolí
  da: smerte, smertebehandling, smertestillende, hovedpine, ondt
  de: Schmerzen, Schmerztherapie, Schmerzmittel, Kopfschmerzen
  el: πόνος, αναλγητικό, παυσίπονο, πονοκέφαλος
  en: pain, pain management, painkiller, back pain, headache, migraine
  es: dolor, tratamiento del dolor, analgésico, dolor de espalda, migraña, dolor de cabeza
  et: valu, valuravi, valuvaigisti
  fi: kipu, kivunhoito, kipulääke, särky, kivut, päänsärky, kivunhoidon
  fr: douleur, antidouleur, antalgique, mal de dos, migraine
  ga: pianmhúchán, ?pian, pianta, pianmhúcháin
  hr: bol, liječenje boli, lijek protiv bolova, glavobolja, bol u leđima
  hu: fájdalom, fájdalomcsillapító, fejfájás, fájdalmak
  it: dolore, terapia del dolore, antidolorifico, mal di schiena, mal di testa, emicrania
  lt: skausmas, skausmo gydymas, vaistai nuo skausmo
  lv: sāpes, pretsāpju līdzeklis, pretsāpju zāles
  mt: uġigħ, painkiller
  nl: pijn, pijnbestrijding, pijnstiller, hoofdpijn, pijnklachten
  pl: ból, leczenie bólu, lek przeciwbólowy, ból głowy, ból pleców
  pt: dor, tratamento da dor, analgésico, ?dores, dor de costas, enxaqueca, dor de cabeça, cefaleia
  ro: durere, terapia durerii, analgezic, dureri de spate, migrenă, durere de cap
  sk: liečba bolesti, bolesť, analgetikum, bolesť hlavy, bolesť chrbta, bolí, analgetiku
  sl: bolečina, zdravljenje bolečine, protibolečinsko zdravilo, glavobol, boli, bolečine v hrbtu
  sv: smärta, smärtlindring, smärtstillande, värk, ?ont, huvudvärk
  see: therapy, anaesthesia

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
  see: surgery, intensive care

hygiene:
  bg: хигиена, дезинфекция, стерилизация, дезинфектант, миене на ръце, хигиенен, хигиенни
  cs: hygiena, dezinfekce, sterilizace, dezinfikovat, dezinfekční, hygienický, mytí rukou
  da: hygiejne, desinfektion, sterilisation, håndvask, håndsprit, desinficere
  de: Hygiene, Desinfektion, Sterilisation, Krankenhausinfektion, desinfizieren, Hände waschen, Desinfektionsmittel
  el: υγιεινή, απολύμανση, αποστείρωση, αντισηπτικό
  en: hygiene, disinfection, sterilisation, hospital infection, hand sanitiser
  es: higiene, desinfección, esterilización, desinfectar, gel hidroalcohólico
  et: hügieen, desinfitseerimine, steriliseerimine, desinfitseerija, kätepesu, desinfitseerimise, steriliseerimise
  fi: hygienia, desinfiointi, sterilointi, käsidesi, käsien pesu, desinfioida, desinfioinnin
  fr: hygiène, désinfection, stérilisation, infection nosocomiale, gel hydroalcoolique
  ga: sláinteachas, díghalrú, steiriliú, sláinteachais, díghalraithe, steirilithe
  hr: higijena, dezinfekcija, sterilizacija, dezinficijens, dezinficirati, pranje ruku
  hu: higiénia, fertőtlenítés, sterilizálás, kézmosás, kézfertőtlenítő, higiéniák
  it: igiene, disinfezione, sterilizzazione, disinfettante, sanificazione
  lt: higiena, dezinfekcija, sterilizacija, dezinfekuoti, dezinfekcinis skystis
  lv: higiēna, dezinfekcija, sterilizācija, dezinficēt
  mt: iġjene, diżinfettazzjoni, sterilizzazzjoni
  nl: hygiëne, desinfectie, sterilisatie, ziekenhuisinfectie, handen wassen, ontsmetten, ?schoonmaakmiddel
  pl: higiena, dezynfekcja, sterylizacja, dezynfekować, płyn do dezynfekcji, mycie rąk
  pt: higiene, desinfeção, esterilização, desinfetante, álcool gel
  ro: igienă, dezinfecție, sterilizare
  sk: hygiena, dezinfekcia, sterilizácia, dezinfikovať, hygienický, umývanie rúk, dezinfekcií
  sl: higiena, razkuževanje, sterilizacija, razkužilo, razkužiti, umivanje rok
  sv: hygien, desinfektion, sterilisering, vårdhygien, handtvätt, desinficera, handsprit
  see: infectious disease, hospital

protective equipment:
  bg: лични предпазни средства, маска, ръкавици, предпазна маска, предпазна каска
  cs: ochranné pomůcky, rouška, respirátor, roušek, rukavice, helma, ochranných pomůcek
  da: værnemidler, mundbind, handsker, arbejdstøj, hjelm, sikkerhedssko, maske
  de: Schutzausrüstung, ?PSA, Atemschutzmaske, Schutzhandschuhe, ?Maske, FFP2, Schutzkleidung
  el: μέσα ατομικής προστασίας, μάσκα προσώπου, μάσκες, γάντια, ΜΑΠ, κράνος
  en: protective equipment, PPE, face mask, safety gloves, hard hat
  es: equipo de protección individual, EPI, mascarilla, FFP2, guantes, casco de obra
  et: isikukaitsevahendid, kaitsemask, maskid, kindad, respiraator, kiiver
  fi: henkilönsuojain, hengityssuojain, kasvomaski, suojavarusteet, suojavaate, työvaatteet, kypärä
  fr: équipement de protection individuelle, EPI, masque chirurgical, masques, masque FFP2, gants, casque de chantier
  ga: trealamh cosanta, masc aghaidhe, maisc, lámhainní, clogad
  hr: zaštitna oprema, zaštitna maska, maske, rukavice, kaciga
  hu: védőfelszerelés, egyéni védőeszköz, szájmaszk, maszk, munkaruha, sisak, védőkesztyű
  it: dispositivi di protezione individuale, DPI, mascherina, FFP2, guanti, casco da lavoro
  lt: asmeninės apsaugos priemonės, apsauginė kaukė, kaukės, pirštinės, respiratorius, šalmas
  lv: individuālie aizsardzības līdzekļi, sejas maska, maskas, cimdi, respirators, ķivere
  mt: tagħmir protettiv, maskra, ingwanti, elmu
  nl: beschermingsmiddelen, mondkapje, mondmasker, PBM, ?helm, veiligheidsschoenen, werkkleding
  pl: środki ochrony indywidualnej, maseczka, rękawice ochronne, maseczek, rękawiczki, kask
  pt: equipamento de proteção individual, EPI, máscara cirúrgica, máscaras, luvas, capacete de obra
  ro: echipament de protecție, mască de protecție, ?măști, ?mască, mănuși, cască de protecție, măști FFP2
  sk: ochranné pomôcky, rúško, respirátor, rukavice, prilba, ochranných pomôcok
  sl: osebna varovalna oprema, zaščitna maska, maske, rokavice, čelada
  sv: skyddsutrustning, munskydd, skyddshandskar, arbetskläder, hjälm, ansiktsmask, skyddskläder
  see: hygiene, occupational health

side effect:
  bg: нежелана лекарствена реакция, странични ефекти, странична реакция, нежелани реакции
  cs: nežádoucí účinek, vedlejší účinek, farmakovigilance
  da: bivirkning, lægemiddelovervågning
  de: Nebenwirkung, Pharmakovigilanz, Arzneimittelsicherheit, Impfschäden
  el: ανεπιθύμητη ενέργεια, παρενέργεια, φαρμακοεπαγρύπνηση
  en: side effect, adverse reaction, pharmacovigilance, drug safety, adverse effects
  es: efecto secundario, reacción adversa, farmacovigilancia, efectos adversos
  et: kõrvaltoime, ravimiohutus
  fi: haittavaikutus, sivuvaikutus, lääketurvallisuus, haittavaikutukset, sivuvaikutukset, lääketurvallisuuden
  fr: effet secondaire, effet indésirable, pharmacovigilance
  ga: fo-iarsma, frithghníomh díobhálach
  hr: nuspojava, farmakovigilancija
  hu: mellékhatás, farmakovigilancia, farmakovigilanciák
  it: effetto collaterale, reazione avversa, farmacovigilanza
  lt: šalutinis poveikis, farmakologinis budrumas
  lv: blakusparādība, zāļu blakne, farmakovigilance
  mt: effett sekondarju, farmakoviġilanza
  nl: bijwerking, geneesmiddelenbewaking
  pl: działanie niepożądane, skutek uboczny, skutki uboczne
  pt: efeito secundário, reação adversa, farmacovigilância, efeitos colaterais, reações adversas, efeito colateral
  ro: efect secundar, reacție adversă, farmacovigilență, reacții adverse, efecte secundare, efecte adverse
  sk: nežiaduci účinok, vedľajší účinok
  sl: neželeni učinek, stranski učinek, farmakovigilanca, neželeni učinki, stranski učinki
  sv: biverkning, läkemedelssäkerhet
  see: medicine, vaccination

dietary supplement:
  bg: хранителна добавка, витамини
  cs: doplněk stravy, vitamíny, doplňky stravy, minerály
  da: kosttilskud, vitaminer, vitaminpiller
  de: Nahrungsergänzungsmittel, Vitamine, Nahrungsergänzung
  el: συμπλήρωμα διατροφής, βιταμίνες
  en: dietary supplement, food supplement, vitamins, supplements, nutritional supplements
  es: complemento alimenticio, suplemento alimenticio, vitaminas, suplementos
  et: toidulisand, vitamiinid, toidulisandid
  fi: ravintolisä, vitamiinit, vitamiini
  fr: complément alimentaire, vitamines
  ga: forlíonadh bia, vitimíní, vitimín
  hr: dodatak prehrani, vitamini, dodaci prehrani, suplementi
  hu: étrend-kiegészítő, vitaminok, vitamin, étrendkiegészítők
  it: integratore alimentare, vitamine, integratori, integratori alimentari
  lt: maisto papildas, vitaminai, papildai
  lv: uztura bagātinātājs, vitamīni
  mt: suppliment tal-ikel, vitamini, supplimenti
  nl: voedingssupplement, vitaminen, supplementen
  pl: suplement diety, witaminy, suplementy
  pt: suplemento alimentar, vitaminas, suplementos
  ro: supliment alimentar, vitamine, suplimente, suplimente alimentare
  sk: výživový doplnok, vitamíny, výživové doplnky
  sl: prehransko dopolnilo, vitamini, dodatki k prehrani
  sv: kosttillskott, vitaminer
  see: nutrition, medicine

alternative medicine:
  bg: алтернативна медицина, хомеопатия, билки, билкар, акупунктура, билка за здраве
  cs: alternativní medicína, homeopatie, léčivé byliny, akupunktura, čínská medicína
  da: alternativ behandling, homøopati, akupunktur
  de: Naturheilkunde, Homöopathie, Heilpraktiker, Akupunktur
  el: εναλλακτική ιατρική, ομοιοπαθητική, βότανα, βελονισμός, εναλλακτικές θεραπείες
  en: alternative medicine, homeopathy, herbal medicine, acupuncture, naturopath, herbal remedies, homeopathic
  es: medicina alternativa, homeopatía, acupuntura, plantas medicinales, medicina natural, naturópata, remedios naturales
  et: alternatiivmeditsiin, homöopaatia, ravimtaimed, nõelravi, loodusravi
  fi: vaihtoehtohoito, homeopatia, akupunktio, vaihtoehtohoidon
  fr: médecine douce, homéopathie, acupuncture, plantes médicinales, naturopathe
  ga: leigheas malartach, hoiméapaite
  hr: alternativna medicina, homeopatija, ljekovito bilje, akupunktura, prirodno liječenje
  hu: alternatív gyógyászat, természetgyógyászat, homeopátia, gyógynövény, természetgyógyászati, homeopátiák, akupunktúra
  it: medicina alternativa, omeopatia, agopuntura, piante officinali, naturopata, erboristeria, rimedi naturali
  lt: alternatyvioji medicina, homeopatija, vaistažolės, akupunktūra, liaudies medicina
  lv: alternatīvā medicīna, homeopātija, ārstniecības augi, akupunktūra, tautas medicīna
  mt: mediċina alternattiva, omeopatija
  nl: alternatieve geneeswijze, homeopathie, acupunctuur, geneeskrachtige kruiden
  pl: medycyna alternatywna, homeopatia, zioła lecznicze, akupunktura, medycyna naturalna
  pt: medicina alternativa, homeopatia, acupuntura, plantas medicinais, naturopatia, ervanária, remédios naturais
  ro: medicină alternativă, homeopatie, plante medicinale, naturist, remedii naturiste, acupunctură, plafar
  sk: alternatívna medicína, homeopatia, liečivé rastliny, akupunktúra, čínska medicína, bylinkárstvo, homeopatií
  sl: alternativna medicina, homeopatija, zdravilne rastline, akupunktura, naravno zdravljenje
  sv: alternativmedicin, homeopati, akupunktur
  see: therapy, health

medical cannabis:
  bg: медицински канабис, коноп, CBD, марихуана
  cs: léčebné konopí, konopí, CBD, marihuana
  da: medicinsk cannabis, cannabis, marihuana
  de: Cannabis, medizinisches Cannabis, Marihuana
  el: φαρμακευτική κάνναβη, κάνναβη
  en: medical cannabis, cannabis, marijuana
  es: cannabis medicinal, marihuana
  et: meditsiiniline kanep, marihuaana
  fi: lääkekannabis, kannabis
  fr: cannabis thérapeutique, cannabis
  ga: cannabas leighis, cannabas, cannabais
  hr: medicinska konoplja, kanabis, marihuana, CBD
  hu: orvosi kannabisz, kannabisz, marihuána
  it: cannabis terapeutica, marijuana
  lt: medicininės kanapės, kanapės, marihuana
  lv: medicīniskās kaņepes, marihuāna
  mt: kannabis medika, kannabis
  nl: medicinale cannabis, wiet, marihuana
  pl: medyczna marihuana, marihuana, CBD, konopie lecznicze
  pt: canábis medicinal, canábis, marijuana, maconha
  ro: canabis medicinal, canabis, marijuana
  sk: liečebné konope, marihuana, CBD
  sl: medicinska konoplja, konoplja, marihuana, CBD, kanabis
  sv: medicinsk cannabis, cannabis, marijuana
  see: medicine, addiction

assistive device:
  bg: помощни средства, протеза, инвалидна количка, патерици
  cs: invalidní vozík, protéza, kompenzační pomůcka, vozík, berle, kompenzačních pomůcek
  da: hjælpemiddel, kørestol, protese, hjælpemidler, rollator
  de: Gehhilfe, Rollstuhl, Prothese, Rollator, ?Hilfsmittel, Hilfsmittelverzeichnis
  el: αναπηρικό αμαξίδιο, τεχνητό μέλος, βοήθημα, αναπηρικό καροτσάκι, πατερίτσες
  en: assistive device, wheelchair, prosthesis, mobility aid, walking frame, crutches, prosthetics
  es: prótesis, ayudas técnicas, ortopedia técnica, andador, productos de apoyo, muletas
  et: abivahend, protees, ratastoolid, abivahendid, kepid
  fi: apuväline, pyörätuoli, proteesi, rollaattori, apuvälineet, apuvälinelainaamo
  fr: prothèse, aide technique, déambulateur, matériel PMR, lit médicalisé
  ga: próistéis, áis chúnta
  hr: proteza, ortopedsko pomagalo, štake
  hu: művégtag, gyógyászati segédeszköz, kerekesszékek, járókeret, tolószék, segédeszköz, járókeretek
  it: protesi, ?ausilio, protesi e ausili, deambulatore, ortopedia sanitaria
  lt: neįgaliojo vežimėlis, protezas, techninės pagalbos priemonė, vežimėlis, ramentai, kompensuojamoji technika
  lv: protēze, tehniskais palīglīdzeklis, tehniskie palīglīdzekļi, kruķi
  mt: prosteżi, apparat ta' assistenza
  nl: rollator, rolstoel, prothese, ?hulpmiddel, kunstbeen
  pl: proteza, sprzęt rehabilitacyjny, wózek dla niepełnosprawnych, ?kule
  pt: prótese, produtos de apoio, andarilho, ajudas técnicas, cama articulada, muletas
  ro: scaun cu rotile, proteză, dispozitiv asistiv, proteze, cârje, cadru de mers
  sk: invalidný vozík, protéza, kompenzačná pomôcka, vozík, barle, kompenzačných pomôcok
  sl: invalidski voziček, proteza, ortopedski pripomoček, voziček, bergle, vozička
  sv: hjälpmedel, rullstol, protes, rullator, hjälpmedelscentral
  see: medical device, disability, rehabilitation

speech therapy:
  bg: логопед, логопедия, заекване
  cs: logopedie, logoped, koktání
  da: logopædi, talepædagog
  de: Logopädie, Logopäde, Sprachtherapie
  el: λογοθεραπεία, λογοθεραπευτής
  en: speech therapy, speech therapist
  es: logopedia, logopeda, tartamudez, problemas del habla
  et: logopeed, kõneravi, logopeedid
  fi: puheterapia, puheterapeutti
  fr: orthophonie, orthophoniste, logopédie, bégaiement
  ga: teiripe urlabhra, teiripeoir urlabhra
  hr: logoped, logopedija, mucanje
  hu: logopédia, logopédus, logopédiai
  it: logopedia, logopedista, balbuzie
  lt: logopedas, logopedija
  lv: logopēds, logopēdija
  mt: terapija tat-taħdit, logopedija
  nl: logopedie, logopedist
  pl: logopeda, logopedia, logopedzi, jąkanie
  pt: terapia da fala, terapeuta da fala, gaguez, fonoaudiologia
  ro: logopedie, logoped, logopezi, bâlbâială
  sk: logopédia, logopéd, zajakávanie, logopédií
  sl: logopedija, logoped, logopedinja, jecljanje
  sv: logoped, logopedi, talterapi
  see: therapy, rehabilitation

informal carer:
  bg: болногледач, личен асистент, социален асистент
  cs: neformální pečující, osobní asistent
  da: pårørende, omsorgsperson, pårørendestøtte, passe syge forældre
  de: pflegende Angehörige, häusliche Betreuung
  el: φροντιστής, προσωπικός βοηθός, προσωπικός βοηθός ΑμεΑ
  en: informal carer, family carer, caregiver, personal assistant, carers, caring for relative
  es: cuidador, cuidadora, asistente personal, cuidador familiar, cuidadores familiares
  et: omastehooldaja, isiklik abistaja, hoolduskoormus
  fi: omaishoitaja, henkilökohtainen apu, omaishoito, omaishoidon tuki, omaishoidon
  fr: aidant familial, proche aidant, garde-malade, aidants
  ga: cúramóir, cúramóir teaghlaigh, cúramóirí, cúramóra
  hr: njegovatelj, osobni asistent
  hu: gondozó, családi gondozó, ápolási díj, hozzátartozó ápolása
  it: caregiver, badante, assistente familiare, assistenza familiari, caregiver familiare
  lt: asmeninis asistentas, artimasis slaugytojas
  lv: aprūpētājs, asistents personai ar invaliditāti, asistents
  mt: carer, persuna li tieħu ħsieb, carers tal-familja
  nl: mantelzorg, mantelzorger, zorgen voor ouders
  pl: opiekun osoby niepełnosprawnej, opiekun nieformalny, asystent osobisty, opiekunowie rodzinni
  pt: cuidador informal, assistente pessoal, cuidadores informais, cuidador, estatuto do cuidador
  ro: îngrijitor, asistent personal, însoțitor
  sk: opatrovateľ, osobný asistent
  sl: oskrbovalec družinskega člana, osebna asistenca
  sv: anhörigvårdare, personlig assistans, anhörigstöd
  see: home care, nursing care, disability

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
  bg: регистър на заболяванията, раков регистър
  cs: zdravotnický registr, onkologický registr
  da: sygdomsregister, cancerregister, patientregister, sygdomsregistre, cancerregistre, patientregistre
  de: Gesundheitsregister, Patientenregister, Krankheitsregister
  el: μητρώο ασθενών, μητρώο νεοπλασιών
  en: disease registry, patient registry, cancer registry
  es: registro de pacientes, registro de cáncer, registro de enfermedades
  et: terviseregister, vähiregister
  fi: terveysrekisteri, syöpärekisteri, hoitoilmoitusrekisteri
  fr: registre de patients, registre des cancers
  ga: clárlann galar, clárlann ailse
  hr: registar bolesti, registar za rak
  hu: betegségregiszter, rákregiszter
  it: registro di patologia, registro tumori
  lt: ligų registras, vėžio registras
  lv: slimību reģistrs, pacientu reģistrs
  mt: reġistru tal-mard, reġistru tal-kanċer
  nl: patiëntenregister, kankerregistratie
  pl: rejestr chorób, rejestr nowotworów
  pt: registo de doenças, registo oncológico
  ro: registru de boli, registru de cancer
  sk: register chorôb, národný onkologický register
  sl: register bolezni, register raka
  sv: patientregister, cancerregister, kvalitetsregister
  see: health data, epidemiology

hospital information system:
  bg: болнична информационна система
  cs: nemocniční informační systém, NIS
  da: hospitalssystem, sundheds-it
  de: Krankenhausinformationssystem, KIS, Praxissoftware, Praxisverwaltungssystem, Arztpraxissoftware
  el: πληροφοριακό σύστημα νοσοκομείου
  en: hospital information system, clinical software, practice management software
  es: sistema de información hospitalaria, software médico
  et: haigla infosüsteem
  fi: sairaalan tietojärjestelmä, asiakas- ja potilastietojärjestelmä
  fr: système d'information hospitalier, SIH, logiciel médical
  ga: córas faisnéise ospidéil
  hr: bolnički informacijski sustav
  hu: kórházi informatikai rendszer, kórházi információs rendszer
  it: sistema informativo ospedaliero, software medico
  lt: ligoninės informacinė sistema
  lv: slimnīcas informācijas sistēma
  mt: sistema tal-informazzjoni tal-isptar
  nl: ziekenhuisinformatiesysteem, ZIS, huisartsinformatiesysteem
  pl: szpitalny system informatyczny
  pt: sistema de informação hospitalar, software médico
  ro: sistem informatic spitalicesc
  sk: nemocničný informačný systém, NIS
  sl: bolnišnični informacijski sistem
  sv: vårdinformationssystem, vårdsystem
  see: hospital, electronic health record, FHIR

FHIR:
  bg: FHIR, HL7, медицински стандарт
  cs: FHIR, HL7, DICOM
  da: FHIR, HL7, DICOM
  de: FHIR, HL7, DICOM, ISiK
  el: FHIR, HL7, DICOM
  en: FHIR, HL7, DICOM, openEHR
  es: FHIR, HL7, DICOM
  et: FHIR, HL7, DICOM
  fi: FHIR, HL7, DICOM
  fr: FHIR, HL7, DICOM
  ga: FHIR, HL7, DICOM
  hr: FHIR, HL7, DICOM
  hu: FHIR, HL7, DICOM
  it: FHIR, HL7, DICOM
  lt: FHIR, HL7, DICOM
  lv: FHIR, HL7, DICOM
  mt: FHIR, HL7, DICOM
  nl: FHIR, HL7, DICOM
  pl: FHIR, HL7, DICOM
  pt: FHIR, HL7, DICOM
  ro: FHIR, HL7, DICOM
  sk: FHIR, HL7, DICOM
  sl: FHIR, HL7, DICOM
  sv: FHIR, HL7, DICOM
  see: health data, electronic health record, medical terminology

medical terminology:
  bg: медицинска терминология, SNOMED CT, LOINC
  cs: lékařská terminologie, SNOMED CT, LOINC
  da: sundhedsterminologi, SNOMED CT, LOINC
  de: medizinische Terminologie, SNOMED CT, LOINC, Klassifikation der Krankheiten
  el: ιατρική ορολογία, SNOMED CT, LOINC
  en: medical terminology, medical coding, SNOMED CT, LOINC
  es: terminología médica, SNOMED CT, LOINC, codificación clínica
  et: meditsiiniterminoloogia, SNOMED CT, LOINC
  fi: lääketieteen termistö, SNOMED CT, LOINC
  fr: terminologie médicale, SNOMED CT, LOINC, codage médical
  ga: téarmaíocht leighis, SNOMED CT, LOINC
  hr: medicinsko nazivlje, SNOMED CT, LOINC
  hu: orvosi terminológia, SNOMED CT, LOINC
  it: terminologia medica, SNOMED CT, LOINC
  lt: medicinos terminija, SNOMED CT, LOINC
  lv: medicīnas terminoloģija, SNOMED CT, LOINC
  mt: terminoloġija medika, SNOMED CT, LOINC
  nl: medische terminologie, SNOMED CT, LOINC
  pl: terminologia medyczna, SNOMED CT, LOINC
  pt: terminologia médica, SNOMED CT, LOINC
  ro: terminologie medicală, SNOMED CT, LOINC
  sk: medicínska terminológia, SNOMED CT, LOINC
  sl: medicinska terminologija, SNOMED CT, LOINC
  sv: medicinsk terminologi, SNOMED CT, LOINC
  see: FHIR, diagnosis

wearable:
  bg: фитнес гривна, здравно приложение
  cs: chytré hodinky, fitness náramek, zdravotní aplikace, chytrých hodinek
  da: sundhedsapp, smartwatch, fitnesstracker, smartur, skridttæller, pulsur
  de: Wearable, Gesundheits-App, DiGA, Fitnesstracker, Smartwatch, Fitnessarmband, Gesundheitsapp
  el: έξυπνο ρολόι, εφαρμογή υγείας, smartwatch, βηματομετρητής
  en: wearable, health app, fitness tracker, smartwatch, smart watch, fitness watch
  es: dispositivo vestible, reloj inteligente, app de salud, smartwatch, pulsera de actividad
  et: nutikell, terviserakendus, nutikellad, aktiivsusmonitor, terviserakendused
  fi: älykello, terveyssovellus, aktiivisuusranneke, askelmittari, sykemittari, terveyssovelluksen
  fr: montre connectée, application de santé, objet connecté santé, bracelet connecté
  ga: aip sláinte, feiste inchaite
  hr: pametni sat, zdravstvena aplikacija
  hu: okosóra, egészségalkalmazás, viselhető eszköz, lépésszámláló, okosórák, okoskarkötő
  it: dispositivo indossabile, smartwatch, app per la salute, orologio intelligente, smart watch, braccialetto fitness
  lt: išmanusis laikrodis, sveikatos programėlė, išmanieji laikrodžiai, išmanioji apyrankė
  lv: viedpulkstenis, veselības lietotne, viedaproce
  mt: apparat li jintlibes, smartwatch, app tas-saħħa, smartwatches
  nl: wearable, gezondheidsapp, smartwatch, stappenteller, fitnesstracker, smartwatches
  pl: smartwatch, opaska sportowa, aplikacja zdrowotna, opasek sportowych
  pt: dispositivo vestível, relógio inteligente, aplicação de saúde, smartwatch, pulseira de atividade
  ro: ceas inteligent, aplicație de sănătate, brățară fitness, smartwatch, ceasuri inteligente, brățară inteligentă
  sk: inteligentné hodinky, zdravotná aplikácia, inteligentných hodiniek
  sl: pametna ura, zdravstvena aplikacija
  sv: smartklocka, hälsoapp, aktivitetsarmband, smartwatch, stegräknare, pulsklocka
  see: telemedicine, health data

search and rescue:
  bg: търсене и спасяване, планинско спасяване, водно спасяване, брегова охрана
  cs: horská služba, pátrání a záchrana, vodní záchranná služba, horských služeb
  da: eftersøgning, kystredning, redningsaktion
  de: Bergrettung, Bergwacht, Wasserrettung, Seenotrettung
  el: έρευνα και διάσωση, ορεινή διάσωση, διασώστες, ΕΜΑΚ, ακτοφυλακή
  en: search and rescue, mountain rescue, lifeboat, coastguard
  es: rescate de montaña, salvamento marítimo, búsqueda y rescate, ?rescate, salvamento, socorro en montaña
  et: otsingu- ja päästetööd, merepääste, vetelpääste, päästeoperatsioon
  fi: etsintä- ja pelastustoiminta, meripelastus, meripelastuksen, merivartiosto
  fr: secours en montagne, sauvetage en mer, recherche et sauvetage, sauvetage, SNSM, PGHM
  ga: cuardach agus tarrtháil, garda cósta, tarrtháil sléibhe
  hr: traganje i spašavanje, gorska služba spašavanja, HGSS, obalna straža
  hu: hegyimentés, vízimentés, kutatás-mentés
  it: soccorso alpino, ricerca e soccorso, soccorso in mare, guardia costiera soccorso, elisoccorso
  lt: paieška ir gelbėjimas, vandens gelbėtojai
  lv: meklēšana un glābšana, glābšana uz ūdens
  mt: tiftix u salvataġġ, salvataġġ fil-baħar
  nl: zoek- en reddingsactie, reddingsbrigade, kustwacht, KNRM, reddingsdienst
  pl: ratownictwo górskie, GOPR, WOPR, poszukiwanie i ratownictwo, straż przybrzeżna
  pt: busca e salvamento, salvamento marítimo, nadador-salvador, ?resgate, salvamento, busca e resgate, guarda costeira
  ro: salvamont, căutare și salvare, salvamar, salvamontiști, salvatori, salvare montană
  sk: horská záchranná služba, pátranie a záchrana
  sl: gorska reševalna služba, iskanje in reševanje
  sv: sjöräddning, fjällräddning, räddningsinsats
  see: emergency services, civil protection

veterinary medicine:
  bg: ветеринарен лекар, ветеринарна медицина, ветеринар, ветеринарна клиника, ветеринарен, ветеринарни
  cs: veterinář, veterinární lékařství, veterinární ordinace, veterina, zvěrolékař, veterinární
  da: dyrlæge, veterinærmedicin, dyreklinik, dyrehospital
  de: Tierarzt, Tiermedizin, Tierklinik, Veterinäramt, Tierärztin, Tierarztpraxis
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

physical activity:
  bg: физическа активност, упражнения, гимнастика, спортуване
  cs: pohybová aktivita, cvičení, cvičit, pohyb, zdravý pohyb
  da: fysisk aktivitet, motion, træning, træne, bevægelse
  de: körperliche Aktivität, Fitness, Bewegungsförderung, körperliche Bewegung, ?Training, Sport treiben
  el: σωματική δραστηριότητα, φυσική άσκηση, άσκηση, γυμναστική
  en: physical activity, physical exercise, fitness, ?exercise, keep fit
  es: actividad física, ejercicio físico, hacer ejercicio, hacer deporte
  et: kehaline aktiivsus, liikumisharrastus, liikumine, võimlemine, treening, liikumise, võimlemise
  fi: liikunta, fyysinen aktiivisuus, liikkua, treeni, kuntoilu, harjoitus, harjoituksen
  fr: activité physique, exercice physique, sport santé, faire du sport
  ga: gníomhaíocht choirp, aclaíocht, cleachtadh coirp, corpoideachas, aclaíochta, corpoideachais
  hr: tjelesna aktivnost, tjelovježba, vježbanje, vježbati, gimnastika
  hu: testmozgás, fizikai aktivitás, edzés, edzeni, ?mozgás
  it: attività fisica, esercizio fisico, fare sport, ginnastica, ?movimento fisico
  lt: fizinis aktyvumas, mankšta, judėjimas, treniruotė, treniruočių
  lv: fiziskā aktivitāte, vingrošana, kustība, treniņš
  mt: attività fiżika, eżerċizzju
  nl: lichaamsbeweging, lichamelijke activiteit, fitness
  pl: aktywność fizyczna, ćwiczenia fizyczne, ruch i zdrowie, ?ćwiczenia, ćwiczyć, gimnastyka
  pt: atividade física, exercício físico, fazer exercício, fazer desporto
  ro: activitate fizică, exercițiu fizic, ?exerciții, exerciții fizice, ?mișcare, fac sport
  sk: pohybová aktivita, fyzická aktivita, cvičenie, cvičiť, pohyb
  sl: telesna dejavnost, telesna vadba, gibanje za zdravje, vadba, telovadba, telovaditi
  sv: fysisk aktivitet, träning, ?motion, träna, motionera, rörelse
  see: health, obesity

medical education:
  bg: медицинско образование, медицински университет
  cs: lékařská fakulta, studium medicíny
  da: lægeuddannelse, sundhedsuddannelse, medicinstudie
  de: Medizinstudium, medizinische Fakultät, Universitätsklinikum, Pflegeausbildung
  el: ιατρική σχολή, ιατρική εκπαίδευση
  en: medical education, medical school, university hospital
  es: facultad de medicina, formación sanitaria, hospital universitario
  et: arstiteaduskond, arstiõpe, arstiteaduskonna, arstiõppe
  fi: lääkärikoulutus, lääketieteellinen tiedekunta, yliopistosairaala, lääkärikoulutuksen
  fr: faculté de médecine, études de médecine, CHU
  ga: oideachas leighis, scoil leighis
  hr: medicinski fakultet, studij medicine
  hu: orvosképzés, orvostudományi egyetem
  it: facoltà di medicina, formazione medica, policlinico universitario
  lt: medicinos studijos, medicinos fakultetas
  lv: medicīnas izglītība, medicīnas fakultāte
  mt: edukazzjoni medika, skola medika
  nl: geneeskundeopleiding, medische faculteit, universitair medisch centrum, UMC
  pl: studia medyczne, uniwersytet medyczny
  pt: faculdade de medicina, formação médica, hospital universitário
  ro: facultate de medicină, rezidențiat, educație medicală
  sk: lekárska fakulta, štúdium medicíny
  sl: medicinska fakulteta, študij medicine
  sv: läkarutbildning, universitetssjukhus
  see: doctor, medical research

hospital quality:
  bg: качество на здравните грижи, безопасност на пациентите
  cs: kvalita zdravotní péče, bezpečnost pacientů
  da: patientsikkerhed, behandlingskvalitet
  de: Krankenhausqualität, Qualitätssicherung im Krankenhaus, Patientensicherheit
  el: ποιότητα υπηρεσιών υγείας, ασφάλεια ασθενών
  en: quality of care, patient safety, hospital quality
  es: calidad asistencial, seguridad del paciente
  et: ravikvaliteet, patsiendiohutus, ravikvaliteedi
  fi: hoidon laatu, potilasturvallisuus, potilasturvallisuuden
  fr: qualité des soins, sécurité des patients
  ga: sábháilteacht othar, cáilíocht cúraim
  hr: kvaliteta zdravstvene zaštite, sigurnost pacijenata
  hu: betegbiztonság, ellátás minősége
  it: qualità delle cure, sicurezza dei pazienti
  lt: pacientų sauga, paslaugų kokybė ligoninėse
  lv: pacientu drošība, aprūpes kvalitāte
  mt: sigurtà tal-pazjent, kwalità tal-kura
  nl: kwaliteit van zorg, patiëntveiligheid
  pl: jakość opieki zdrowotnej, bezpieczeństwo pacjenta
  pt: qualidade dos cuidados, segurança do doente
  ro: calitatea îngrijirii, siguranța pacientului
  sk: kvalita zdravotnej starostlivosti, bezpečnosť pacienta
  sl: kakovost zdravstvene oskrbe, varnost pacientov
  sv: vårdkvalitet, patientsäkerhet
  see: hospital, health care

blood pressure:
  bg: кръвно налягане, хипертония, холестерол, кръвно, апарат за кръвно, високо кръвно
  cs: krevní tlak, hypertenze, cholesterol, tlak krve, tlakoměr, vysoký tlak
  da: blodtryk, forhøjet blodtryk, kolesterol, blodtryksmåler
  de: Blutdruck, Bluthochdruck, Cholesterin, hoher Blutdruck, Blutdruckmessgerät
  el: αρτηριακή πίεση, υπέρταση, χοληστερίνη, υπέρταση πίεση, χοληστερόλη, πιεσόμετρο
  en: blood pressure, hypertension, cholesterol
  es: tensión arterial, presión arterial, hipertensión, colesterol, tensión alta, hipertenso, presión alta
  et: vererõhk, hüpertensioon, kolesterool, vererõhuaparaat, vererõhu, vererõhuaparaadi
  fi: verenpaine, kohonnut verenpaine, kolesteroli, verenpainemittari, korkea verenpaine
  fr: tension artérielle, hypertension, cholestérol, hypertendu, tensiomètre
  ga: brú fola, hipirtheannas, hipirtheannais
  hr: krvni tlak, hipertenzija, kolesterol, tlakomjer, visok tlak
  hu: vérnyomás, magas vérnyomás, koleszterin, vérnyomásmérő
  it: pressione arteriosa, ipertensione, colesterolo, pressione alta, ?pressione, misurare la pressione
  lt: kraujospūdis, hipertenzija, cholesterolis, kraujo spaudimas, spaudimo matuoklis, kraujospūdžio
  lv: asinsspiediens, hipertensija, holesterīns
  mt: pressjoni tad-demm, kolesterol
  nl: bloeddruk, hoge bloeddruk, cholesterol, bloeddrukmeter
  pl: ciśnienie krwi, nadciśnienie, cholesterol, ciśnieniomierz
  pt: tensão arterial, pressão arterial, hipertensão, colesterol, tensão alta, pressão alta, hipertenso
  ro: tensiune arterială, hipertensiune, colesterol, hipertensiv, tensiune mare, tensiometru, ?tensiune
  sk: krvný tlak, hypertenzia, cholesterol, tlakomer, vysoký tlak, hypertenzií
  sl: krvni tlak, hipertenzija, holesterol, krvni pritisk, merilnik tlaka, visok tlak
  sv: blodtryck, högt blodtryck, kolesterol, blodtrycksmätare
  see: cardiovascular disease, diagnosis

symptom:
  bg: симптом, признаци на болест
  cs: příznak, symptom, příznaky nemoci
  da: symptom, feber, sygdomstegn
  de: Symptom, Krankheitszeichen, Krankheitsanzeichen, Fieber
  el: σύμπτωμα, πυρετός, βήχας
  en: symptom, symptom checker, fever, cough
  es: síntoma, fiebre, tos
  et: sümptom, haigusnähud, palavik
  fi: oire, oirearvio, kuume
  fr: symptôme, fièvre, toux
  ga: siomptóm, airí, airíonna, comharthaí tinnis, fiabhras, fiabhrais
  hr: simptom, simptomi, znakovi bolesti
  hu: tünet, tünetek, láz
  it: sintomo, febbre, tosse
  lt: simptomas, karščiavimas
  lv: simptoms, drudzis
  mt: sintomu, deni
  nl: symptoom, ziekteverschijnsel, koorts
  pl: objaw choroby, symptom, objawy, symptomy
  pt: sintoma, febre, tosse
  ro: simptom, febră, tuse
  sk: príznak choroby, symptóm, príznaky, symptómy
  sl: simptom, bolezenski znak, znaki bolezni, simptomi
  sv: symtom, symptom, feber, sjukdomstecken
  see: diagnosis, disease

chemotherapy:
  bg: химиотерапия, лъчетерапия, облъчване при рак
  cs: chemoterapie, radioterapie, ozařování, chemo, ozáření
  da: kemoterapi, strålebehandling
  de: Chemotherapie, Strahlentherapie, Nuklearmedizin
  el: χημειοθεραπεία, ακτινοθεραπεία
  en: chemotherapy, radiotherapy, nuclear medicine, chemo, radiation therapy
  es: quimioterapia, radioterapia, medicina nuclear, quimio
  et: keemiaravi, kiiritusravi
  fi: solunsalpaajahoito, sädehoito, solunsalpaajahoidon, sädehoidon
  fr: chimiothérapie, radiothérapie, médecine nucléaire, chimio, ?rayons
  ga: ceimiteiripe, raiditeiripe
  hr: kemoterapija, radioterapija, zračenje kod raka
  hu: kemoterápia, sugárterápia, kemoterápiák, sugárterápiák
  it: chemioterapia, radioterapia, medicina nucleare, chemio
  lt: chemoterapija, spindulinė terapija
  lv: ķīmijterapija, staru terapija
  mt: kimoterapija, radjoterapija
  nl: chemotherapie, radiotherapie, bestraling
  pl: chemioterapia, radioterapia, naświetlania
  pt: quimioterapia, radioterapia, medicina nuclear, quimio
  ro: chimioterapie, radioterapie, citostatice, chimio
  sk: chemoterapia, rádioterapia, ožarovanie, ožiarenie, chemoterapií, rádioterapií
  sl: kemoterapija, radioterapija, obsevanje
  sv: cytostatika, cellgifter, strålbehandling
  see: cancer, therapy

biotechnology:
  bg: биотехнология, науки за живота
  cs: biotechnologie, biologické vědy
  da: bioteknologi, biotek
  de: Biotechnologie, Biotech
  el: βιοτεχνολογία
  en: biotechnology, biotech
  es: biotecnología, biotecnológico, biotech
  et: biotehnoloogia
  fi: biotekniikka, bioteknologia
  fr: biotechnologie, sciences du vivant, biotech
  ga: biteicneolaíocht, eolaíochtaí beatha, biteicneolaíochta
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
  see: genetics, pharmaceutical industry

pharmaceutical industry:
  bg: фармацевтична промишленост, фармация, фармацевтичен, Софарма, фармацевтични
  cs: farmaceutický průmysl, farmacie, farmaceutický, farmaceut
  da: medicinalindustri, lægemiddelindustri, farmaceutisk industri
  de: Pharmaindustrie, Pharma, Pharmaunternehmen
  el: φαρμακοβιομηχανία, φαρμακευτική βιομηχανία
  en: pharmaceutical industry, pharma, drug company, pharmaceutical company, drug manufacturer
  es: industria farmacéutica, laboratorio farmacéutico
  et: ravimitööstus, farmaatsiatööstus
  fi: lääketeollisuus, lääketeollisuuden
  fr: industrie pharmaceutique, laboratoire pharmaceutique, labos pharmaceutiques, pharma
  ga: tionscal cógaisíochta
  hr: farmaceutska industrija, farmacija, farmaceut, Pliva
  hu: gyógyszeripar
  it: industria farmaceutica, case farmaceutiche, azienda farmaceutica
  lt: farmacijos pramonė
  lv: farmācijas nozare, farmācijas rūpniecība
  mt: industrija farmaċewtika
  nl: farmaceutische industrie, farma
  pl: przemysł farmaceutyczny, farmacja, farmaceutyczny, koncern farmaceutyczny
  pt: indústria farmacêutica, laboratório farmacêutico
  ro: industria farmaceutică, companii farmaceutice, producător de medicamente
  sk: farmaceutický priemysel, farmaceutický, farmaceut, farmácia, farmácií
  sl: farmacevtska industrija, farmacija, farmacevtski, Krka
  sv: läkemedelsindustri, läkemedelsföretag
  see: medicine, biotechnology

health data space:
  bg: европейско пространство на здравни данни
  cs: evropský prostor pro zdravotní data, EHDS, sekundární využití zdravotních dat
  da: europæisk sundhedsdataområde, EHDS, sekundær brug af sundhedsdata
  de: Gesundheitsdatenraum, EHDS, Sekundärnutzung von Gesundheitsdaten, Forschungsdatenzentrum Gesundheit
  el: ευρωπαϊκός χώρος δεδομένων υγείας, EHDS
  en: health data space, EHDS, secondary use of health data
  es: espacio de datos sanitarios, EEDS, uso secundario de datos de salud
  et: terviseandmeruum, EHDS, terviseandmete teisene kasutus
  fi: terveysdata-avaruus, EHDS, terveystietojen toisiokäyttö, terveysdata-avaruuden
  fr: espace européen des données de santé, EHDS, Health Data Hub, entrepôt de données de santé
  ga: spás sonraí sláinte, EHDS
  hr: prostor zdravstvenih podataka, EHDS
  hu: egészségügyi adattér, EHDS
  it: spazio dei dati sanitari, EHDS, uso secondario dei dati sanitari
  lt: sveikatos duomenų erdvė, EHDS
  lv: veselības datu telpa, EHDS
  mt: spazju tad-data dwar is-saħħa, EHDS
  nl: gezondheidsdataruimte, EHDS, secundair gebruik gezondheidsdata
  pl: przestrzeń danych dotyczących zdrowia, EHDS
  pt: espaço de dados de saúde, EEDS, EHDS
  ro: spațiul datelor de sănătate, EHDS
  sk: priestor zdravotných údajov, EHDS
  sl: zdravstveni podatkovni prostor, EHDS
  sv: hälsodataområde, EHDS, sekundäranvändning av hälsodata
  see: health data, data space, medical research

medicine authorisation:
  bg: разрешение за употреба на лекарства, регистър на лекарствата
  cs: registrace léčiv, databáze léků, SÚKL
  da: markedsføringstilladelse, lægemiddelgodkendelse, produktresume, indlægsseddel, medicinpriser, indlægssedler
  de: Arzneimittelzulassung, Arzneimittelverzeichnis, Fachinformation, Beipackzettel, Packungsbeilage
  el: άδεια κυκλοφορίας φαρμάκου, ΕΟΦ
  en: medicine authorisation, marketing authorisation, medicines register, package leaflet
  es: autorización de medicamentos, ficha técnica, nomenclátor, ?prospecto, AEMPS, prospecto de medicamento, CIMA
  et: ravimiregister, müügiluba, ravimi infoleht, müügiloa
  fi: myyntilupa, lääketietokanta, pakkausseloste, myyntiluvan
  fr: autorisation de mise sur le marché, AMM, base de données des médicaments, notice de médicament
  ga: údarú margaíochta, bileog eolais othair
  hr: odobrenje lijeka, baza lijekova, uputa o lijeku
  hu: gyógyszerengedélyezés, gyógyszeradatbázis, betegtájékoztató
  it: autorizzazione all'immissione in commercio, AIC, banca dati farmaci, AIFA, bugiardino, foglio illustrativo
  lt: vaistų registracija, vaistų registras, pakuotės lapelis
  lv: zāļu reģistrs, zāļu reģistrācija, lietošanas instrukcija
  mt: awtorizzazzjoni ta' mediċini, fuljett ta' tagħrif
  nl: geneesmiddelenregistratie, geneesmiddelendatabank, bijsluiter
  pl: rejestr produktów leczniczych, dopuszczenie do obrotu, ulotka leku
  pt: autorização de introdução no mercado, folheto informativo, INFOMED, Infarmed, bula
  ro: autorizație de punere pe piață, nomenclator de medicamente, prospect medicament, ANMDMR, prospecte
  sk: registrácia liekov, databáza liekov, príbalový leták
  sl: dovoljenje za promet z zdravilom, baza zdravil, navodilo za uporabo zdravila
  sv: läkemedelsgodkännande, bipacksedel, FASS
  see: medicine, side effect

hospital stays:
  bg: хоспитализации, клинични пътеки
  cs: hospitalizace, DRG
  da: indlæggelser, hospitalsindlæggelse, DRG
  de: Krankenhausaufenthalte, Krankenhausfälle, Fallpauschalen, DRG
  el: νοσηλείες, εισαγωγές σε νοσοκομεία, ΚΕΝ
  en: hospital stays, hospital admissions, hospitalisations, DRG
  es: hospitalizaciones, ingresos hospitalarios, altas hospitalarias, GRD
  et: haiglaravi, hospitaliseerimine, DRG, hospitaliseerimise
  fi: sairaalahoitojaksot, sairaalahoito, DRG, sairaalahoidon
  fr: hospitalisations, séjours hospitaliers, PMSI, GHS
  ga: iontrálacha ospidéil
  hr: hospitalizacije, bolničko liječenje, DTS
  hu: kórházi ápolás, hospitalizáció, HBCs
  it: ricoveri ospedalieri, ricovero, dimissioni, DRG, SDO, schede di dimissione ospedaliera
  lt: hospitalizacijos, gydymas ligoninėje
  lv: hospitalizācija, stacionārā ārstēšana
  mt: dħul fl-isptar, ammissjonijiet fl-isptar
  nl: ziekenhuisopnames, ziekenhuisopname, DBC
  pl: hospitalizacje, leczenie szpitalne, JGP, pobyty w szpitalu
  pt: internamentos, internamento hospitalar, GDH
  ro: internări, spitalizare, DRG, internări în spital, zile de spitalizare
  sk: hospitalizácie, hospitalizácia, DRG, hospitalizácií
  sl: hospitalizacije, bolnišnično zdravljenje, SPP primeri
  sv: sluten vård, vårdtillfällen, inskrivningar på sjukhus, DRG
  see: hospital, hospital bed

health survey:
  bg: здравно проучване
  cs: šetření o zdraví, zdravotní stav obyvatel
  da: sundhedsprofil, sundhedsundersøgelse af befolkningen
  de: Gesundheitsbefragung, Gesundheitssurvey, Gesundheitsberichterstattung
  el: έρευνα υγείας
  en: health survey, health status, health indicators
  es: encuesta de salud, estado de salud, indicadores de salud
  et: terviseuuringud, tervisekäitumine, tervisekäitumise
  fi: terveyskysely, väestön terveys, terveysindikaattorit
  fr: enquête santé, état de santé de la population, indicateurs de santé
  ga: suirbhé sláinte
  hr: zdravstvena anketa, zdravstveno stanje stanovništva
  hu: egészségfelmérés, lakossági egészségfelmérés, egészségi állapot
  it: indagine sulla salute, stato di salute, indicatori di salute
  lt: sveikatos apklausa, gyventojų sveikata
  lv: veselības apsekojums, iedzīvotāju veselība
  mt: stħarriġ dwar is-saħħa
  nl: gezondheidsenquête, gezondheidsmonitor
  pl: badanie stanu zdrowia, stan zdrowia ludności
  pt: inquérito de saúde, estado de saúde
  ro: anchetă de sănătate, starea de sănătate a populației
  sk: zisťovanie o zdraví, zdravotný stav obyvateľstva
  sl: anketa o zdravju, zdravstveno stanje prebivalstva
  sv: folkhälsoenkät, hälsoenkät, hälsotillstånd
  see: public health, survey
