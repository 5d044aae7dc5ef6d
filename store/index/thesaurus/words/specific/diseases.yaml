# Diseases, treatments and medical professions: narrow subjects of open data portals.
# See ../../compile.c.

heart failure:
  de: Herzinsuffizienz
  en: heart failure
  es: insuficiencia cardíaca
  fr: insuffisance cardiaque
  it: scompenso cardiaco
  nl: hartfalen
  pl: niewydolność serca
  sv: hjärtsvikt
  see: cardiovascular disease, cardiology, heart attack, heart
  broader: cardiovascular disease

cardiac arrest:
  da: hjertestop
  de: Herzstillstand
  en: cardiac arrest
  es: parada cardíaca
  fr: arrêt cardiaque
  it: arresto cardiaco
  nl: hartstilstand
  pl: zatrzymanie krążenia
  broader: cardiovascular disease

lung cancer:
  de: Lungenkrebs
  en: lung cancer
  es: cáncer de pulmón
  fr: cancer du poumon
  it: tumore del polmone
  nl: longkanker
  pl: rak płuca, rak płuc
  broader: cancer

bowel cancer:
  de: Darmkrebs
  en: bowel cancer, colorectal cancer
  es: cáncer colorrectal, cáncer de colon
  fr: cancer colorectal
  it: tumore del colon
  nl: darmkanker
  pl: rak jelita grubego
  see: bowel cancer screening
  broader: cancer

prostate cancer:
  de: Prostatakrebs
  en: prostate cancer
  es: cáncer de próstata
  fr: cancer de la prostate
  it: tumore della prostata
  nl: prostaatkanker
  pl: rak prostaty
  broader: cancer

cervical cancer:
  de: Gebärmutterhalskrebs
  en: cervical cancer
  es: cáncer de cérvix
  fr: cancer du col utérin
  it: tumore della cervice
  nl: baarmoederhalskanker
  pl: rak szyjki macicy
  broader: cancer

leukaemia:
  de: Leukämie
  en: leukaemia, leukemia
  es: leucemia
  fr: leucémie
  it: leucemia
  nl: leukemie
  pl: białaczka
  pt: leucemia
  ro: leucemie
  see: cancer, oncology, breast cancer
  broader: cancer

pneumonia:
  da: lungebetændelse
  de: Lungenentzündung
  el: πνευμονία
  en: pneumonia
  es: neumonía
  et: kopsupõletik
  fi: keuhkokuume
  fr: pneumonie
  hu: tüdőgyulladás
  it: polmonite
  lt: plaučių uždegimas
  lv: pneimonija
  mt: pnewmonja
  nl: longontsteking
  pl: zapalenie płuc
  sv: lunginflammation
  see: respiratory disease, asthma, lung, COPD, cough, bronchitis
  broader: respiratory disease

bronchitis:
  de: Bronchitis
  el: βρογχίτιδα
  en: bronchitis
  es: bronquitis
  fr: bronchite
  it: bronchite
  nl: bronchitis
  pl: zapalenie oskrzeli
  pt: bronquite
  ro: bronșită
  see: respiratory disease, asthma, lung, COPD, pneumonia, cough
  broader: respiratory disease

chickenpox:
  de: Windpocken
  en: chickenpox, varicella
  es: varicela
  fr: varicelle
  it: varicella
  nl: waterpokken
  pl: ospa wietrzna
  broader: infectious disease

whooping cough:
  de: Keuchhusten
  en: whooping cough, pertussis
  es: tosferina, tos ferina
  fr: coqueluche
  it: pertosse
  nl: kinkhoest
  pl: krztusiec
  broader: infectious disease

mumps:
  de: Mumps
  en: mumps
  es: parotiditis
  fr: oreillons
  it: parotite
  nl: bofvirus
  pl: zapalenie przyusznic
  broader: infectious disease

meningitis:
  de: Hirnhautentzündung, Meningitis
  en: meningitis
  es: meningitis
  fr: méningite
  it: meningite
  nl: hersenvliesontsteking
  pl: zapalenie opon mózgowych
  broader: infectious disease

polio:
  de: Kinderlähmung
  en: polio, poliomyelitis
  es: poliomielitis
  fr: poliomyélite
  it: poliomielite
  nl: kinderverlamming
  pl: poliomyelitis
  broader: infectious disease

tetanus:
  de: Tetanus
  en: tetanus
  es: tétanos
  fr: tétanos
  it: tetano
  nl: tetanus
  pl: tężec
  broader: infectious disease

malaria:
  de: Malaria
  en: malaria
  es: malaria, paludismo
  fr: paludisme
  it: malaria
  nl: malaria
  pl: malaria
  broader: infectious disease

cholera:
  de: Cholera
  en: cholera
  es: ?cólera
  fr: choléra
  it: colera
  nl: cholera
  pl: cholera
  broader: infectious disease

rabies:
  bg: бяс
  cs: vzteklina
  de: Tollwut
  en: rabies
  es: virus de la rabia
  et: marutaud
  fr: virus de la rage
  hr: bjesnoća
  it: virus della rabbia
  nl: hondsdolheid
  pl: wścieklizna
  sk: besnota
  sl: steklina
  see: animal disease, African swine fever, bird flu, foot-and-mouth disease, swine fever, bluetongue
  broader: animal disease

salmonella:
  bg: салмонела
  cs: salmonela
  da: salmonella
  de: Salmonellen
  en: salmonella, salmonellosis
  es: salmonelosis
  fi: salmonella
  fr: salmonellose
  hr: salmonela
  hu: szalmonella
  it: salmonellosi
  nl: salmonella
  pl: salmonelloza, salmonella
  sk: salmonela
  sl: salmonela
  sv: salmonella
  see: food safety, food poisoning, food recall
  broader: bacteria

legionella:
  de: Legionellen
  en: legionella
  es: legionela, legionelosis
  fr: légionellose, légionelle
  it: legionella, legionellosi
  nl: legionella
  pl: legionella, legionelloza
  pt: legionela
  ro: legionella
  see: bacteria, microbiology
  broader: bacteria

mpox:
  de: Affenpocken
  en: mpox, monkeypox
  es: viruela del mono
  fr: variole du singe
  it: vaiolo delle scimmie
  nl: apenpokken
  pl: ospa małpia
  broader: infectious disease

syphilis:
  de: Syphilis
  en: syphilis
  es: sífilis
  fr: syphilis
  it: sifilide
  nl: syfilis
  pl: syfilis
  broader: sexually transmitted infection

diarrhoea:
  de: Durchfall
  en: diarrhoea, diarrhea
  es: diarrea
  fr: diarrhée
  it: diarrea
  nl: diarree
  pl: biegunka
  broader: symptom

sepsis:
  de: Sepsis, Blutvergiftung
  en: sepsis
  es: sepsis
  fr: septicémie
  it: sepsi
  nl: sepsis
  pl: sepsa
  broader: disease

multiple sclerosis:
  de: Multiple Sklerose
  en: multiple sclerosis
  es: esclerosis múltiple
  fr: sclérose en plaques
  it: sclerosi multipla
  nl: multiple sclerose
  pl: stwardnienie rozsiane
  pt: esclerose múltipla
  ro: scleroză multiplă
  see: neurology, brain, epilepsy, migraine headache, Parkinson's disease, headache
  broader: chronic disease

schizophrenia:
  de: Schizophrenie
  en: schizophrenia
  es: esquizofrenia
  fr: schizophrénie
  it: schizofrenia
  nl: schizofrenie
  pl: schizofrenia
  broader: mental illness

eating disorder:
  de: Essstörung
  en: eating disorder
  es: trastorno alimentario
  fr: trouble alimentaire
  it: disturbi alimentari
  nl: eetstoornis
  pl: zaburzenia odżywiania
  see: anorexia
  broader: mental illness

anorexia:
  de: Magersucht
  en: anorexia
  es: anorexia
  fr: anorexie
  it: anoressia
  nl: anorexia
  pl: anoreksja
  see: eating disorder
  broader: eating disorder

osteoporosis:
  de: Osteoporose
  el: οστεοπόρωση
  en: osteoporosis
  es: osteoporosis
  fr: ostéoporose
  it: osteoporosi
  nl: osteoporose
  pl: osteoporoza
  broader: chronic disease

bone fracture:
  cs: zlomenina
  da: knoglebrud
  de: Knochenbruch
  el: κάταγμα
  en: bone fracture, fracture, broken bone
  es: fractura ósea, fractura
  et: luumurd
  fi: luunmurtuma, murtunut jalka
  fr: fracture osseuse, fracture, os cassé
  hr: prijelom kosti
  hu: csonttörés
  it: frattura ossea, frattura
  lt: kaulo lūžis
  lv: kaula lūzums
  nl: botbreuk
  pl: złamanie kości, złamanie
  pt: fratura, osso partido
  ro: fractură, os rupt
  sk: zlomenina
  sl: zlom kosti
  sv: benbrott
  see: orthopaedics, rheumatism, rheumatology, back pain, arthritis, osteoarthritis
  broader: injury

coeliac disease:
  de: Zöliakie
  en: coeliac disease
  es: celiaquía, celíacos
  fr: maladie cœliaque
  it: celiachia, celiaci
  nl: coeliakie
  pl: celiakia
  see: gluten-free
  broader: chronic disease

thyroid:
  de: Schilddrüse
  en: thyroid
  es: tiroides
  fr: thyroïde
  it: tiroide
  nl: schildklier
  pl: tarczyca

tooth decay:
  de: Karies
  en: tooth decay, caries
  es: caries
  fr: carie dentaire
  it: carie dentale
  nl: tandbederf
  pl: próchnica zębów
  broader: oral health

malnutrition:
  de: Mangelernährung, Unterernährung
  en: malnutrition
  es: desnutrición
  fr: malnutrition
  it: malnutrizione
  nl: ondervoeding
  pl: niedożywienie

birth defect:
  de: Fehlbildung
  en: birth defect, congenital anomaly
  es: anomalías congénitas
  fr: malformation congénitale
  it: malformazioni congenite
  nl: aangeboren afwijking
  pl: wady wrodzone

overdose:
  de: Überdosis
  en: overdose
  es: sobredosis
  fr: surdose
  it: overdose
  nl: overdosis
  pl: przedawkowanie
  see: drug deaths
  broader: poisoning

drug deaths:
  de: Drogentote
  en: drug deaths
  es: muertes por drogas
  fr: décès liés aux drogues
  it: morti per droga
  nl: drugsdoden
  pl: zgony narkotykowe
  see: overdose

heatstroke:
  da: hedeslag
  de: Hitzschlag
  en: heatstroke
  es: golpe de calor
  fr: coup de chaleur
  it: colpo di calore
  nl: hitteberoerte
  pl: udar cieplny
  see: heatwave, heat deaths

caesarean:
  da: kejsersnit
  de: Kaiserschnitt
  en: caesarean, cesarean
  es: cesárea, cesáreas
  fi: keisarileikkaus, keisarileikkauksen
  fr: césarienne
  hu: császármetszés
  it: parto cesareo, parti cesarei, tagli cesarei
  nl: keizersnede
  pl: cesarskie cięcie
  ro: cezariană
  sv: kejsarsnitt
  see: childbirth, maternity ward, obstetrics, delivery room
  broader: childbirth

miscarriage:
  de: Fehlgeburt
  en: miscarriage
  es: aborto espontáneo
  fr: fausse couche
  it: aborto spontaneo
  nl: miskraam
  pl: poronienie

infertility:
  bg: безплодие
  cs: neplodnost
  de: Unfruchtbarkeit
  el: υπογονιμότητα
  en: infertility
  es: infertilidad
  et: viljatus
  fr: infertilité
  hr: neplodnost
  it: infertilità
  lt: nevaisingumas
  lv: neauglība
  nl: onvruchtbaarheid
  pl: niepłodność
  sl: neplodnost
  see: reproductive health, contraception, abortion, assisted reproduction, sex education, condom, IVF

quarantine:
  de: Quarantäne
  en: quarantine
  es: cuarentena
  fr: mise en quarantaine
  it: quarantena
  nl: quarantaine
  pl: kwarantanna
  see: epidemic

lockdown:
  de: Lockdown
  en: lockdown
  es: confinamiento
  fr: confinement
  it: lockdown
  nl: lockdown
  pl: lockdown
  see: COVID-19

curfew:
  de: Ausgangssperre
  en: curfew
  es: toque de queda
  fr: couvre-feu
  it: coprifuoco
  nl: avondklok
  pl: godzina policyjna

rapid test:
  de: Schnelltest
  el: rapid test
  en: rapid test
  es: test rápido
  fr: test rapide
  it: tampone rapido, tamponi rapidi
  nl: sneltest
  pl: szybki test
  see: COVID-19, antigen test, testing centre

antigen test:
  de: Antigentest
  en: antigen test
  es: test de antígenos
  fr: test antigénique
  it: test antigenico
  nl: antigeentest
  pl: test antygenowy
  see: rapid test
  broader: rapid test

vaccination centre:
  de: Impfzentrum, Impfzentren
  en: vaccination centre
  es: centro de vacunación, puntos de vacunación
  fr: centre de vaccination
  it: centro vaccinale, punti vaccinali, punti di somministrazione, hub vaccinali
  nl: vaccinatiecentrum, vaccinatiecentra
  pl: punkt szczepień
  see: vaccination

vaccination coverage:
  de: Impfquote
  en: vaccination coverage, vaccination rate
  es: cobertura vacunal
  fr: couverture vaccinale
  it: copertura vaccinale
  nl: vaccinatiegraad
  pl: wyszczepialność
  see: vaccination

morbidity:
  de: Morbidität
  en: morbidity
  es: morbilidad
  fr: morbidité
  it: morbosità
  nl: morbiditeit
  pl: zachorowalność, zachorowania, zachorowań
  see: disease frequency
  broader: disease frequency

hospital discharge:
  de: Krankenhausentlassung
  en: hospital discharge
  es: altas hospitalarias
  fr: sortie d'hôpital
  it: dimissioni ospedaliere, SDO, dimessi, schede di dimissione ospedaliera
  nl: ziekenhuisontslag
  pl: wypis ze szpitala
  see: hospital stays, hospital admission, diagnosis-related group

length of stay:
  de: Krankenhausverweildauer, Verweildauer im Krankenhaus, ?Verweildauer
  en: length of hospital stay, ?length of stay
  es: estancia media hospitalaria, ?estancia media
  fr: durée d'hospitalisation, ?durée de séjour
  it: degenza media, durata della degenza
  nl: ligduur, opnameduur, ?verblijfsduur
  pl: długość hospitalizacji, długość pobytu w szpitalu, ?długość pobytu
  see: hospital stays
  see it: giornate di degenza

operating theatre:
  de: Operationssaal
  en: operating theatre, operating room
  es: quirófano
  fr: bloc opératoire
  it: sala operatoria
  nl: operatiekamer
  pl: sala operacyjna
  pt: bloco operatório
  ro: sală de operație
  see: surgery

generic drug:
  de: Generika, Generikum
  en: generic drug
  es: medicamento genérico
  fr: médicament générique
  it: farmaco generico
  nl: generiek geneesmiddel
  pl: leki generyczne
  broader: medicine

urology:
  de: Urologie, Urologe
  en: urology, urologist
  es: urología, urólogo
  fr: urologie, urologue
  it: urologia, urologo
  nl: urologie, uroloog
  pl: urologia, urolog

geriatrics:
  de: Geriatrie
  en: geriatrics
  es: geriatría
  fr: gériatrie
  it: geriatria
  nl: geriatrie
  pl: geriatria

podiatrist:
  de: Podologe
  en: podiatrist, chiropodist
  es: podólogo
  fr: podologue
  it: podologo
  nl: podoloog
  pl: podolog
  see de: Fußpflege
  broader: health professional

occupational therapy:
  de: Ergotherapie
  en: occupational therapy
  es: terapia ocupacional
  fr: ergothérapie
  it: terapia occupazionale
  nl: ergotherapie
  pl: terapia zajęciowa
  see: physiotherapy
  broader: therapy

dietitian:
  bg: диетолог
  cs: nutriční poradce
  da: diætist
  de: Ernährungsberater
  el: διατροφολόγος, διαιτολόγος
  en: dietitian, nutritionist
  es: dietista
  et: toitumisnõustaja
  fi: ravitsemusterapeutti
  fr: diététicien, nutritionniste
  ga: cothaitheoir
  hr: nutricionist
  hu: dietetikus
  it: dietista, dietologo
  lt: dietologas
  lv: dietologs
  mt: dietista, nutrizzjonist
  nl: diëtist
  pl: dietetyk, dietetycy
  pt: nutricionista
  ro: nutriționist
  sk: výživový poradca
  sl: dietetik
  sv: dietist
  see: nutrition, nutritional value, calories
  broader: health professional

autopsy:
  de: Obduktion, Autopsie
  en: autopsy
  es: autopsia
  fr: autopsie
  it: autopsia
  nl: autopsie
  pl: sekcja zwłok
  see: forensic medicine

health resort:
  de: Kurort, Heilbad
  en: health resort, spa town
  es: estación termal
  et: sanatoorium
  fr: station thermale
  it: località termale
  nl: kuuroord
  pl: uzdrowisko, sanatorium, sanatoria
  see: rehabilitation, spa

pacemaker:
  de: Herzschrittmacher
  en: pacemaker
  es: marcapasos
  fr: stimulateur cardiaque
  it: pacemaker
  nl: pacemaker
  pl: rozrusznik serca
  broader: medical device

school health:
  de: Schulgesundheit
  en: school health
  es: salud escolar
  fr: santé scolaire
  it: medicina scolastica
  nl: schoolgezondheidszorg
  pl: medycyna szkolna
  see: school doctor, school entry examination
  broader: child health

school doctor:
  de: Schularzt
  en: school doctor
  es: médico escolar
  fr: médecin scolaire
  it: medico scolastico
  nl: schoolarts
  pl: lekarz szkolny
  see: school health
  broader: doctor

anaemia:
  de: Anämie, Blutarmut
  en: anaemia, anemia
  es: anemia
  fr: anémie
  it: anemia
  nl: bloedarmoede
  pl: niedokrwistość
  broader: disease

thrombosis:
  de: Thrombose
  en: thrombosis
  es: trombosis
  fr: thrombose
  it: trombosi
  nl: trombose
  pl: zakrzepica
  broader: cardiovascular disease

cirrhosis:
  de: Leberzirrhose
  en: cirrhosis
  es: cirrosis
  fr: cirrhose
  it: cirrosi
  nl: levercirrose
  pl: marskość wątroby
  broader: disease

glaucoma:
  de: Glaukom
  en: glaucoma
  es: glaucoma
  fr: glaucome
  it: glaucoma
  nl: glaucoom
  pl: jaskra
  broader: disease

cystic fibrosis:
  de: Mukoviszidose
  en: cystic fibrosis
  es: fibrosis quística
  fr: mucoviscidose
  it: fibrosi cistica
  nl: taaislijmziekte
  pl: mukowiscydoza
  broader: rare disease

trisomy 21:
  de: Down-Syndrom
  en: trisomy 21
  es: síndrome de Down
  fr: trisomie 21
  it: sindrome di Down
  nl: downsyndroom
  pl: zespół Downa

dyslexia:
  de: Legasthenie
  en: dyslexia
  es: dislexia
  fr: dyslexie
  it: dislessia
  nl: dyslexie
  pl: dysleksja
  see: learning difficulties

diphtheria:
  de: Diphtherie
  en: diphtheria
  es: difteria
  fr: diphtérie
  it: difterite
  nl: difterie
  pl: błonica
  broader: infectious disease

scarlet fever:
  de: Scharlach
  en: scarlet fever
  es: escarlatina
  fr: scarlatine
  it: scarlattina
  nl: roodvonk
  pl: szkarlatyna
  broader: infectious disease

scabies:
  de: Skabies
  en: scabies
  es: sarna
  fr: gale sarcoptique
  it: scabbia
  nl: schurft
  pl: świerzb
  broader: infectious disease

head lice:
  de: Kopfläuse
  en: head lice
  es: piojos
  fr: pédiculose
  it: pidocchi
  nl: hoofdluis
  pl: wszawica

dengue:
  de: Denguefieber
  en: dengue
  es: dengue
  fr: dengue
  it: dengue
  nl: knokkelkoorts
  pl: gorączka denga
  pt: dengue
  see: mosquito, tiger mosquito
  broader: infectious disease

gonorrhoea:
  de: Gonorrhö
  en: gonorrhoea, gonorrhea
  es: gonorrea
  fr: gonorrhée
  it: gonorrea
  nl: gonorroe
  pl: rzeżączka
  broader: sexually transmitted infection

gastroenteritis:
  de: Gastroenteritis
  en: gastroenteritis
  es: gastroenteritis
  fr: gastro-entérite
  it: gastroenterite
  nl: buikgriep
  pl: nieżyt żołądkowo-jelitowy
  see: norovirus
  broader: infectious disease

stomach cancer:
  de: Magenkrebs
  en: stomach cancer
  es: cáncer de estómago
  fr: cancer de l'estomac
  it: tumore dello stomaco
  nl: maagkanker
  pl: rak żołądka
  broader: cancer

menopause:
  de: Wechseljahre
  en: menopause
  es: menopausia
  fr: ménopause
  it: menopausa
  nl: menopauze
  pl: menopauza

IVF:
  de: In-vitro-Fertilisation, IVF
  en: IVF, in vitro fertilisation
  es: fecundación in vitro
  fr: fécondation in vitro, FIV
  it: fecondazione in vitro
  nl: ivf
  pl: zapłodnienie in vitro
  see: assisted reproduction, reproductive health, contraception, abortion, infertility, sex education, condom
  broader: assisted reproduction

euthanasia:
  de: Sterbehilfe
  en: euthanasia
  es: eutanasia
  fr: euthanasie
  it: eutanasia
  nl: euthanasie
  pl: eutanazja
  pt: eutanásia
  see: palliative care

colonoscopy:
  bg: колоноскопия
  cs: kolonoskopie
  de: Darmspiegelung
  en: colonoscopy
  es: colonoscopia
  fr: coloscopie
  hr: kolonoskopija
  it: colonscopia
  nl: coloscopie
  pl: kolonoskopia
  sk: kolonoskopia
  sl: kolonoskopija
  see: screening, mammography

hip replacement:
  de: Hüftprothese
  en: hip replacement
  es: prótesis de cadera
  fr: prothèse de hanche
  it: protesi d'anca
  nl: heupprothese
  pl: endoproteza biodra
  broader: surgery

bone marrow:
  cs: kostní dřeň
  de: Knochenmark
  en: bone marrow
  es: médula ósea
  fr: moelle osseuse
  it: midollo osseo
  nl: beenmerg
  pl: szpik kostny

blood group:
  de: Blutgruppe
  en: blood group, blood type
  es: grupo sanguíneo
  fr: groupe sanguin
  it: gruppo sanguigno
  nl: bloedgroep
  pl: grupa krwi
  pt: grupo sanguíneo
  ro: grupă de sânge, grupe sanguine
  see: blood donation, blood bank, blood

cocaine:
  de: Kokain
  en: cocaine
  es: cocaína
  fr: cocaïne
  it: cocaina
  nl: cocaïne
  pl: kokaina
  broader: illegal drugs

e-cigarette:
  da: vape
  de: E-Zigarette
  el: ηλεκτρονικό τσιγάρο
  en: e-cigarette, vaping
  es: cigarrillo electrónico
  fi: sähkötupakka
  fr: vapotage
  ga: vapáil
  hu: e-cigaretta
  it: sigaretta elettronica
  mt: vaping
  nl: e-sigaret, vapen
  pl: e-papieros
  see: smoking

gambling addiction:
  de: Spielsucht
  en: gambling addiction
  es: ludopatía, ludópatas
  fr: jeu pathologique
  it: ludopatia, gioco d'azzardo patologico
  nl: gokverslaving
  pl: uzależnienie od hazardu
  see: addiction
  broader: addiction

condom:
  da: kondom
  de: Kondom
  en: condom
  es: condón
  fi: kondomi
  fr: préservatif masculin
  hu: óvszer
  it: profilattico
  nl: condoom
  pl: prezerwatywa
  sv: kondom
  see: reproductive health, contraception, abortion, assisted reproduction, infertility, sex education, IVF
  broader: contraception

day hospital:
  de: Tagesklinik
  en: day hospital
  es: hospital de día
  fr: hôpital de jour
  it: day hospital
  nl: dagziekenhuis
  pl: oddział dzienny
  see: outpatient surgery
  broader: hospital

private hospital:
  de: Privatklinik
  en: private hospital
  es: hospital privado, clínicas concertadas, hospitales concertados
  fr: clinique privée
  it: clinica privata, case di cura, casa di cura
  nl: privékliniek
  pl: szpital prywatny, prywatne kliniki, prywatne szpitale
  see: hospital, private medical practice
  broader: hospital
  see it: strutture private accreditate

health card:
  da: sygesikringskort, gult kort, sygesikringsbevis
  de: Gesundheitskarte
  en: health card
  es: tarjeta sanitaria
  fi: Kela-kortti
  fr: carte vitale
  hu: TAJ-kártya
  it: tessera sanitaria
  nl: zorgpas
  pl: karta ubezpieczenia zdrowotnego
  see: health insurance

health district:
  de: Gesundheitsregion
  en: health district
  es: zona básica de salud, área sanitaria, área de salud
  fr: territoire de santé
  it: distretto sanitario
  nl: zorgregio
  pl: okręg zdrowotny
  see: health authority

co-payment:
  de: Zuzahlung
  en: co-payment
  es: copago
  fr: ticket modérateur
  it: ticket sanitario, compartecipazione spesa sanitaria
  nl: remgeld
  pl: dopłata pacjenta
  see: co-payment exemption

co-payment exemption:
  de: Zuzahlungsbefreiung
  en: co-payment exemption
  es: exención de copago
  fr: exonération du ticket modérateur
  it: esenzioni ticket, esenzione per patologia
  nl: vrijstelling eigen bijdrage
  pl: zwolnienie z dopłat
  see: co-payment

air ambulance:
  de: Rettungshubschrauber, Luftrettung
  en: air ambulance
  es: helicóptero sanitario
  fr: hélicoptère sanitaire
  it: elisoccorso
  nl: traumahelikopter
  pl: pogotowie lotnicze
  broader: emergency medical service

patient transport:
  de: Krankentransport
  en: patient transport
  es: transporte sanitario
  fr: transport sanitaire
  it: trasporto sanitario
  nl: ziekenvervoer
  pl: transport sanitarny
  pt: transporte de doentes
  sv: sjuktransport
  see: emergency medical service

contact tracing:
  de: Kontaktnachverfolgung
  en: contact tracing
  es: rastreo de contactos
  fr: traçage des contacts
  it: tracciamento dei contatti
  nl: contactonderzoek
  pl: śledzenie kontaktów

case fatality:
  de: Letalität
  en: case fatality
  es: letalidad
  fr: létalité
  it: letalità
  nl: letaliteit
  pl: śmiertelność przypadków
  see: cause of death

survival rate:
  de: Überlebensrate
  en: survival rate
  es: tasa de supervivencia
  fr: taux de survie
  it: tasso di sopravvivenza
  nl: overlevingskans
  pl: przeżywalność
