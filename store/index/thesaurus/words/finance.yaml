# Finance: banks, payments, insurance, taxes, accounting, budgets, investments.

finance:
  bg: финанси, финансови услуги, финансов
  cs: finance, finanční služby, finanční, finančních služeb
  da: finans, finansielle tjenester, økonomi og finans, finansiel
  de: Finanzen, Finanzdienstleistungen, Finanzwesen, finanziell
  el: χρηματοοικονομικά, χρηματοπιστωτικές υπηρεσίες, ?οικονομικά, οικονομικές υπηρεσίες, χρηματοοικονομικός
  en: finance, financial services, financial
  es: finanzas, servicios financieros, financiero, financiera
  et: rahandus, finantsteenused, finants, finantsid
  fi: rahoitusala, rahoituspalvelut, talousasiat, rahoitus, rahoituksen
  fr: finance, finances, services financiers, financier, financière
  ga: airgeadas, seirbhísí airgeadais, airgeadais
  hr: financije, financijske usluge, financijski
  hu: pénzügy, pénzügyi szolgáltatás
  it: finanza, servizi finanziari, finanziario
  lt: finansai, finansinės paslaugos, finansinis
  lv: finanses, finanšu pakalpojumi, finansiāls
  mt: finanzi, servizzi finanzjarji, finanzjarju
  nl: financiën, financiële diensten, financieel
  pl: finanse, usługi finansowe
  pt: finanças, serviços financeiros, financeiro
  ro: finanțe, servicii financiare, financiar
  sk: financie, finančné služby, finančný, finančných služieb
  sl: finance, finančne storitve, finančni
  sv: finans, finansiella tjänster, ekonomi och finans
  see: bank, payment, insurance, investment, money, fintech
  see da: finansiering
  see es: financiación
  see et: rahandusministeerium
  see fi: rahoittaa
  see hu: finanszírozás
  see nl: financieren
  see sv: finansiering, ekonomitjänster

money:
  bg: пари
  cs: peníze, peněžní
  da: penge
  de: ?Geld
  el: χρήμα
  en: money
  es: dinero
  et: raha
  fi: raha
  fr: ?argent
  ga: airgead, airgid
  hr: novac, novca
  hu: pénz
  it: denaro
  lt: pinigai
  lv: nauda
  mt: flus
  nl: ?geld
  pl: ?pieniądze
  pt: dinheiro
  ro: bani
  sk: peniaze, peňažný
  sl: denar
  sv: pengar
  see: finance

bank:
  bg: банка, банков, банково дело
  cs: banka, bankovnictví, bankovní
  da: pengeinstitut, bank, bankfilial
  de: Bank, Kreditinstitut, Bankfiliale
  el: τράπεζα, τραπεζικές υπηρεσίες, τραπεζικός, κατάστημα τράπεζας
  en: ?bank, banking, credit institution, bank branch
  es: entidad bancaria, banca, ?banco, bancario, sucursal bancaria
  et: pank, pangandus, pangad, pangateenused, pangakontor
  fi: pankki, luottolaitos, pankkikonttori, pankin, luottolaitoksen
  fr: banque, établissement de crédit, agence bancaire, bancaire
  ga: banc, baincéireacht, bainc
  hr: banka, bankarstvo, bankarski, banaka
  hu: bank, bankfiók, hitelintézet, bankok, hitelintézetek
  it: istituto bancario, banca, istituto di credito, bancario, filiale bancaria
  lt: bankas, bankininkystė
  lv: banka, kredītiestāde, kredītiestāžu
  mt: bank, istituzzjoni ta' kreditu, banek, bankarju
  nl: bank, bankwezen, kredietinstelling, bankkantoor
  pl: bank, bankowość
  pt: instituição bancária, banca, ?banco, bancário, agência bancária
  ro: bancă, instituție de credit, bancar, sucursală bancară
  sk: banka, bankovníctvo, bankový
  sl: banka, bančništvo, bančni
  sv: bank, kreditinstitut, bankkontor
  see: finance, bank account, loan, cash machine, savings bank, bank branch
  see hu: takarékszövetkezet, takarékszövetkezetek

bank account:
  bg: банкова сметка, сметка в банка, разплащателна сметка, откриване на сметка
  cs: bankovní účet, účet, běžný účet
  da: bankkonto, konto, konti
  de: Bankkonto, Girokonto, ?Konto, ?Konten
  el: τραπεζικός λογαριασμός, λογαριασμός τράπεζας, άνοιγμα λογαριασμού
  en: bank account, current account, open bank account, business account, checking account
  es: cuenta bancaria, cuenta corriente, abrir una cuenta, cuenta de empresa
  et: pangakonto, arvelduskonto, konto avamine
  fi: pankkitili, ?tili, käyttötili, palkkatili
  fr: compte bancaire, compte courant, ouvrir un compte, compte pro
  ga: cuntas bainc, cuntais bhainc, oscail cuntas
  hr: bankovni račun, tekući račun, račun u banci, žiro račun
  hu: bankszámla, folyószámla, számlavezetés, lakossági számla
  it: conto corrente, conto bancario, aprire un conto, conto online
  lt: banko sąskaita, sąskaitos atidarymas
  lv: bankas konts, norēķinu konts, atvērt kontu
  mt: kont bankarju, kont tal-bank, iftaħ kont
  nl: bankrekening, betaalrekening, ?rekening, zichtrekening
  pl: konto bankowe, rachunek bankowy, ?konto, ?rachunek, konto w banku
  pt: conta bancária, conta à ordem, abrir conta, conta corrente
  ro: cont bancar, cont curent, conturi bancare, cont în bancă, deschidere cont
  sk: bankový účet, bežný účet, účet, založiť účet
  sl: bančni račun, transakcijski račun, TRR, račun na banki, odprtje računa, osebni račun
  sv: bankkonto, lönekonto, ?konto, konton
  see: bank, payment, open banking, IBAN, bank transfer, bank statement
  see da: NemKonto
  see de: Kontogebühren
  see sv: bankgiro

IBAN:
  bg: IBAN
  cs: IBAN, číslo účtu
  da: IBAN, kontonummer, kontonumre
  de: IBAN, Kontonummer, Bankverbindung
  el: IBAN
  en: IBAN, bank account number
  es: IBAN
  et: IBAN
  fi: IBAN, tilinumero
  fr: IBAN, RIB
  ga: IBAN
  hr: IBAN, broj računa
  hu: IBAN, számlaszám, számlaszámok
  it: IBAN
  lt: IBAN
  lv: IBAN
  mt: IBAN
  nl: IBAN, rekeningnummer
  pl: IBAN, numer konta
  pt: IBAN
  ro: IBAN
  sk: IBAN, číslo účtu
  sl: IBAN
  sv: IBAN, kontonummer
  see: bank account

payment:
  bg: плащане, платежни услуги, разплащания, плащам
  cs: platba, platební služby, placení, platit, zaplatit, úhrada, plateb
  da: betaling, betalingstjeneste, betale, indbetaling
  de: Zahlung, Bezahlung, Zahlungsdienst, Zahlungsverkehr
  el: πληρωμή, πληρωμές, υπηρεσίες πληρωμών, πληρώνω
  en: payment, payment service, payment processing, ?pay, pay bill
  es: pago, pagos, servicio de pago, cobrar, cobros
  et: makse, makseteenus, maksmine, maksma, maksevõimalused, makseteenused, maksmise
  fi: maksaminen, ?maksu, maksupalvelu, maksaa, maksamisen
  fr: paiement, service de paiement, payer, paiements, règlement de facture, encaisser, versement
  ga: íocaíocht, seirbhís íocaíochta, íocaíochtaí, íoc, íocaíochta
  hr: plaćanje, platne usluge, platiti, plaćati, uplata, isplata
  hu: fizetés, pénzforgalmi szolgáltatás, fizetni, befizetés, kifizetés
  it: pagamento, servizi di pagamento, saldo fattura
  lt: mokėjimas, mokėjimo paslaugos, mokėti, atsiskaitymas, apmokėjimas
  lv: maksājums, maksājumu pakalpojumi, maksāt, samaksa, norēķini
  mt: pagament, servizz ta' pagament, tħallas
  nl: betaling, betaaldienst, betalingsverkeer, ?betaald, betaalmethode
  pl: płatność, płatności, usługi płatnicze, płacić, zapłata, zapłacić, wpłata
  pt: pagamento, pagamentos, serviço de pagamento, pagar, pagamento de serviços, cobrar
  ro: plată, plăți, servicii de plată, încasare
  sk: platba, platobné služby, platenie, platiť, zaplatiť, úhrada, platieb
  sl: plačilo, plačilne storitve, plačati, plačevanje
  sv: betalning, betaltjänst, betala, betalningssätt
  see: online payment, bank transfer, payment card, invoice
  see da: indbetalingskort

online payment:
  bg: онлайн плащане, електронно плащане, виртуален ПОС
  cs: online platba, platební brána, platby online, platba kartou online
  da: onlinebetaling, betalingsløsning, betale på nettet
  de: Online-Bezahlung, Zahlungsanbieter, Payment, Online-Zahlung, Onlinezahlungen
  el: ηλεκτρονική πληρωμή, online πληρωμή
  en: online payment, payment gateway, e-payment, pay online
  es: pago en línea, pasarela de pago, pago online
  et: internetimakse, makselahendus, makselink, online makse, maksemoodul, makselahendused
  fi: verkkomaksu, maksunvälitys, maksaa netissä
  fr: paiement en ligne, passerelle de paiement, solution de paiement
  ga: íocaíocht ar líne, íoc ar líne, íocaíochtaí ar líne
  hr: internetsko plaćanje, online plaćanje, plaćanje karticom online
  hu: online fizetés, elektronikus fizetés, online bankkártyás fizetés
  it: pagamento online, pagamento elettronico, pagamenti digitali
  lt: mokėjimas internetu, elektroninis mokėjimas, apmokėjimas internetu
  lv: tiešsaistes maksājums, elektroniskie maksājumi, maksājumi internetā
  mt: pagament online, pagament elettroniku, ħlas onlajn, pagamenti onlajn
  nl: online betaling, online betalen
  pl: płatność online, płatność elektroniczna, bramka płatności, płatności internetowe
  pt: pagamento online, pagamento eletrónico, pagar online
  ro: plată online, plată electronică, plătește online
  sk: online platba, platobná brána, platba kartou online
  sl: spletno plačilo, elektronsko plačilo, plačilo prek spleta
  sv: onlinebetalning, e-betalning, betala på nätet
  see: payment, payment card, mobile payment, digital wallet, online shop, PayPal
  broader: payment
  see da: MobilePay, Apple Pay
  see de: Apple Pay
  see el: IRIS
  see es: Bizum
  see fi: MobilePay, Apple Pay
  see hr: KEKS Pay
  see hu: SimplePay, Apple Pay
  see it: pagoPA, Satispay
  see mt: Revolut
  see nl: iDEAL, Bancontact, Apple Pay
  see pl: BLIK, PayU
  see pt: MB Way, Pix
  see ro: ghiseul.ro
  see sl: Flik
  see sv: Swish, Klarna

mobile payment:
  bg: мобилно плащане, плащане с телефон
  cs: mobilní platba, placení mobilem, mobilních plateb
  da: mobilbetaling
  de: mobiles Bezahlen
  el: πληρωμή μέσω κινητού
  en: mobile payment
  es: pago móvil
  et: mobiilimakse
  fi: mobiilimaksu
  fr: paiement mobile
  ga: íocaíocht mhóibíleach
  hr: mobilno plaćanje, plaćanje mobitelom
  hu: mobilfizetés
  it: pagamento mobile
  lt: mobilusis mokėjimas
  lv: mobilais maksājums
  mt: pagament bil-mowbajl
  nl: mobiel betalen
  pl: płatność mobilna
  pt: pagamento móvel
  ro: plată mobilă
  sk: mobilná platba, platba mobilom, mobilných platieb
  sl: mobilno plačilo, plačilo s telefonom
  sv: mobilbetalning
  see: online payment, PayPal
  broader: payment

PayPal:
  bg: PayPal
  cs: PayPal
  da: PayPal
  de: PayPal
  el: PayPal
  en: PayPal
  es: PayPal
  et: PayPal
  fi: PayPal
  fr: PayPal
  ga: PayPal
  hr: PayPal
  hu: PayPal
  it: PayPal
  lt: PayPal
  lv: PayPal
  mt: PayPal
  nl: PayPal
  pl: PayPal
  pt: PayPal
  ro: PayPal
  sk: PayPal
  sl: PayPal
  sv: PayPal
  see: online payment, mobile payment
  broader: online payment

payment card:
  bg: банкова карта, ?карта, банкови карти, плащане с карта
  cs: platební karta, ?karta, platba kartou
  da: betalingskort
  de: Bankkarte, Kartenzahlung
  el: κάρτα πληρωμών, πληρωμές με κάρτα
  en: payment card, card payment, bank card
  es: pago con tarjeta, tarjeta bancaria
  et: pangakaart, maksekaart, pangakaardid, maksekaardi
  fi: maksukortti, pankkikortti
  fr: carte bancaire, carte de paiement, carte bleue, CB, règlement par carte
  ga: cárta bainc, cártaí bainc
  hr: bankovna kartica, ?kartica, platne kartice, plaćanje karticom
  hu: bankkártya, kártyás fizetés
  it: carta di pagamento
  lt: mokėjimo kortelė, banko kortelė, kortelė
  lv: maksājumu karte, bankas karte, maksājumu karšu, bankas karšu, maksāšana ar karti
  mt: karta tal-bank, ħlas bil-karta
  nl: betaalkaart, bankpas, bankkaart
  pl: karta płatnicza, ?karta
  pt: cartão bancário
  ro: card bancar, ?carduri, carduri bancare
  sk: platobná karta, ?karta, platba kartou
  sl: plačilna kartica, bančna kartica, ?kartica, plačilo s kartico
  sv: betalkort, bankkort, kontokort
  see: payment, online payment, cash machine, credit card, debit card, payment terminal
  see da: Visa-kort
  see el: Visa Mastercard
  see fi: Visa-kortti
  see pt: cartão pré-pago
  see ro: card de cumpărături
  see sv: Visa-kort

credit card:
  bg: кредитна карта, кредитни карти
  cs: kreditní karta, kreditka, kreditek
  da: kreditkort
  de: Kreditkarte
  el: πιστωτική κάρτα
  en: credit card
  es: tarjeta de crédito
  et: krediitkaart, krediitkaardid
  fi: luottokortti
  fr: carte de crédit
  ga: cárta creidmheasa, cártaí creidmheasa
  hr: kreditna kartica
  hu: hitelkártya
  it: carta di credito
  lt: kredito kortelė
  lv: kredītkarte, kredītkaršu
  mt: karta ta' kreditu, credit card
  nl: creditcard, kredietkaart
  pl: karta kredytowa
  pt: cartão de crédito, cartões de crédito
  ro: card de credit
  sk: kreditná karta, kreditka
  sl: kreditna kartica
  sv: kreditkort
  see: payment card, debit card
  broader: payment card

debit card:
  bg: дебитна карта
  cs: debetní karta
  da: debetkort, dankort, hævekort
  de: Debitkarte, EC-Karte, Girocard
  el: χρεωστική κάρτα
  en: debit card
  es: tarjeta de débito
  et: deebetkaart
  fi: debit-kortti
  fr: carte de débit
  ga: cárta dochair
  hr: debitna kartica
  hu: betéti kártya
  it: carta di debito, bancomat
  lt: debeto kortelė
  lv: debetkarte
  mt: karta ta' debitu
  nl: debetkaart, pinpas
  pl: karta debetowa, karta bankomatowa
  pt: cartão de débito, cartão multibanco
  ro: card de debit
  sk: debetná karta
  sl: debetna kartica
  sv: debetkort
  see: payment card, credit card
  broader: payment card

bank transfer:
  bg: банков превод, паричен превод, превод на пари, изпращане на пари
  cs: bankovní převod, převod peněz, poslat peníze
  da: bankoverførsel, overføre penge, overførsel, bankoverførsler
  de: Überweisung
  el: τραπεζικό έμβασμα, μεταφορά χρημάτων, έμβασμα
  en: bank transfer, wire transfer, money transfer
  es: transferencia bancaria, transferencias
  et: pangaülekanne, ülekanne, ülekanded
  fi: tilisiirto, rahansiirto, siirtää rahaa, tilisiirrot
  fr: virement bancaire, ?virement
  ga: aistriú bainc, aistriú airgid
  hr: bankovni prijenos, slanje novca
  hu: banki átutalás, átutalás, utalás, utalni, pénzt küldeni
  it: bonifico, bonifici, bonifico bancario
  lt: banko pavedimas, pavedimas
  lv: bankas pārskaitījums, pārskaitījums
  mt: trasferiment bankarju, trasferiment tal-flus, bank transfer
  nl: overschrijving, overboeking, geld overmaken, overmaken
  pl: przelew bankowy, przelew, przelać pieniądze
  pt: transferência bancária, ?transferências
  ro: transfer bancar, virament, transferuri bancare, ordin de plată
  sk: bankový prevod, prevod peňazí, poslať peniaze
  sl: bančno nakazilo, nakazilo, nakazati denar
  sv: banköverföring, överföring av pengar, föra över pengar, girering
  see: payment, bank account, direct debit, instant payment, SEPA, standing order, remittances
  broader: payment
  see hr: uplatnica

standing order:
  bg: периодичен превод
  cs: trvalý příkaz
  da: fast overførsel
  de: Dauerauftrag
  el: πάγια εντολή
  en: standing order
  es: transferencia periódica
  et: püsikorraldus
  fi: toistuva maksu
  fr: virement permanent
  ga: buanordú
  hr: trajni nalog
  hu: rendszeres átutalás
  it: bonifico ricorrente
  lt: periodinis mokėjimas
  lv: regulārais maksājums
  mt: ordni permanenti
  nl: periodieke overboeking
  pl: zlecenie stałe
  pt: ordem permanente
  ro: plată recurentă
  sk: trvalý príkaz
  sl: trajnik
  sv: stående överföring
  see: bank transfer, direct debit, SEPA, instant payment
  broader: bank transfer

direct debit:
  bg: директен дебит
  cs: inkaso
  da: betalingsservice
  de: Lastschrift
  el: άμεση χρέωση
  en: direct debit
  es: domiciliación bancaria, domiciliar recibo
  et: otsekorraldus
  fi: suoraveloitus
  fr: prélèvement automatique, prélèvement
  ga: dochar díreach
  hr: izravno terećenje
  hu: beszedési megbízás
  it: addebito diretto
  lt: tiesioginis debetas
  lv: tiešais debets
  mt: debitu dirett
  nl: automatische incasso
  pl: polecenie zapłaty
  pt: débito direto
  ro: debitare directă
  sk: inkaso
  sl: direktna obremenitev
  sv: autogiro
  see: bank transfer, SEPA, instant payment, standing order
  broader: payment

instant payment:
  bg: незабавно плащане
  cs: okamžitá platba
  da: straksoverførsel
  de: Echtzeitüberweisung
  el: άμεση πληρωμή
  en: instant payment
  es: transferencia inmediata
  et: välkmakse
  fi: pikasiirto
  fr: virement instantané
  ga: íocaíocht mheandrach
  hr: instant plaćanje
  hu: azonnali fizetés
  it: bonifico istantaneo
  lt: momentinis mokėjimas
  lv: zibmaksājums
  mt: pagament istantanju
  nl: instantbetaling
  pl: przelew natychmiastowy
  pt: transferência imediata
  ro: plată instant
  sk: okamžitá platba
  sl: takojšnje plačilo
  sv: direktbetalning
  see: bank transfer, direct debit, SEPA, standing order
  broader: bank transfer

SEPA:
  bg: SEPA
  cs: SEPA
  da: SEPA
  de: SEPA
  el: SEPA
  en: SEPA
  es: SEPA
  et: SEPA
  fi: SEPA
  fr: SEPA
  ga: SEPA
  hr: SEPA
  hu: SEPA
  it: SEPA
  lt: SEPA
  lv: SEPA
  mt: SEPA
  nl: SEPA
  pl: SEPA
  pt: SEPA
  ro: SEPA
  sk: SEPA
  sl: SEPA
  sv: SEPA
  see: bank transfer, direct debit, instant payment, standing order

open banking:
  bg: отворено банкиране
  cs: otevřené bankovnictví
  da: open banking
  de: Open Banking
  el: ανοικτή τραπεζική, open banking
  en: open banking
  es: banca abierta, open banking
  et: avatud pangandus
  fi: avoin pankkitoiminta
  fr: banque ouverte, open banking
  ga: baincéireacht oscailte
  hr: otvoreno bankarstvo
  hu: nyílt bankolás
  it: open banking
  lt: atviroji bankininkystė
  lv: atvērtā banka
  mt: open banking
  nl: open banking
  pl: otwarta bankowość
  pt: open banking, banca aberta
  ro: open banking
  sk: otvorené bankovníctvo
  sl: odprto bančništvo
  sv: öppen bankverksamhet
  see: online banking, PSD2, bank account, fintech, bank, bank statement
  see de: Kontoinformationsdienst
  see en: account information service
  see et: pangalink
  see nl: bankieren

online banking:
  bg: онлайн банкиране, интернет банкиране, мобилно банкиране
  cs: internetové bankovnictví, internetbanking, online banking
  da: netbank, mobilbank, bankapp
  de: Onlinebanking, Online-Banking, Banking-App
  el: ηλεκτρονική τραπεζική, e-banking, web banking
  en: online banking, internet banking, e-banking, mobile banking
  es: banca en línea, banca electrónica, banca online, banca digital
  et: internetipank, netipank, internetipanga, netipanga
  fi: verkkopankki, pankkisovellus, mobiilipankki, nettipankki, verkkopankin
  fr: banque en ligne
  ga: baincéireacht ar líne
  hr: internetsko bankarstvo, internet bankarstvo, mobilno bankarstvo, m-bankarstvo
  hu: netbank, internetbank, mobilbank, banki alkalmazás
  it: home banking, banca online, internet banking
  lt: internetinė bankininkystė, el. bankininkystė, e. bankas, internetinis bankas
  lv: internetbanka, i-banka, interneta banka
  mt: bank elettroniku, internet banking, banking onlajn
  nl: internetbankieren, online bankieren, bankapp
  pl: bankowość internetowa, bankowość elektroniczna, konto internetowe
  pt: homebanking, banco online, internet banking
  ro: internet banking, online banking, mobile banking, bancă online
  sk: internetové bankovníctvo, internetbanking
  sl: spletna banka, spletno bančništvo, e-banka, mobilna banka
  sv: internetbank, nätbank, bankapp
  see: open banking, PSD2

PSD2:
  bg: PSD2
  cs: PSD2
  da: PSD2
  de: PSD2
  el: PSD2
  en: PSD2, Payment Services Directive
  es: PSD2
  et: PSD2
  fi: PSD2
  fr: DSP2
  ga: PSD2
  hr: PSD2
  hu: PSD2
  it: PSD2
  lt: PSD2
  lv: PSD2
  mt: PSD2
  nl: PSD2
  pl: PSD2
  pt: PSD2
  ro: PSD2
  sk: PSD2
  sl: PSD2
  sv: PSD2
  see: open banking, online banking
  broader: EU directive

cash machine:
  bg: банкомат, теглене на пари, теглене в брой
  cs: bankomat, bankomaty, výběr peněz, výběr hotovosti
  da: hæveautomat, pengeautomat, hæve penge
  de: Geldautomat, Bankomat, Geld abheben, Bankautomat
  el: ΑΤΜ, αυτόματη ταμειακή μηχανή, μηχάνημα ΑΤΜ
  en: cash machine, ATM, withdraw cash, cashpoint
  es: cajero automático, ?cajero, sacar dinero, ?cajeros
  et: pangaautomaat, sularahaautomaat, pangaautomaadi, sularahaautomaadi
  fi: pankkiautomaatti, nostaa rahaa, Otto-automaatti, käteisautomaatti, käteisnosto
  fr: distributeur de billets, DAB, distributeur automatique billets, retrait d'argent
  ga: meaisín bainc, ATM, uathmheaisín bainc
  hr: bankomat, podizanje novca, podizanje gotovine
  hu: bankautomata, ATM, pénzfelvétel, pénzautomata, készpénzfelvétel
  it: sportello bancomat, ATM, prelievo, prelevare
  lt: bankomatas
  lv: bankomāts
  mt: ATM, ATMs
  nl: geldautomaat, geld opnemen, bankautomaat
  pl: bankomat, wypłata gotówki
  pt: caixa automático, multibanco, caixas multibanco, levantar dinheiro, ATM
  ro: bancomat, ATM, retragere numerar
  sk: bankomat, výber peňazí, výber hotovosti
  sl: bankomat, dvig gotovine, dvig denarja
  sv: bankomat, uttagsautomat, ta ut pengar, bankomater, kontantuttag
  see: bank, payment, cash, banknote, payment card
  see fi: seteli
  see nl: pinnen
  see pl: wpłatomat

cash:
  bg: пари в брой
  cs: hotovost
  da: kontanter
  de: Bargeld
  el: μετρητά
  en: cash
  es: dinero en efectivo, billetes y monedas, ?efectivo
  et: sularaha
  fi: käteinen
  fr: argent liquide, espèces monétaires, ?liquide
  ga: airgead tirim
  hr: gotovina
  hu: készpénz
  it: contante
  lt: grynieji pinigai, grynieji
  lv: skaidra nauda
  mt: flus kontanti, kontanti
  nl: contant geld, contant, cash
  pl: gotówka, gotówek
  pt: numerário, dinheiro vivo
  ro: numerar, cash, bani cash
  sk: hotovosť
  sl: gotovina
  sv: kontanter
  see: cash machine

currency:
  bg: валута
  cs: měna
  da: valuta
  de: Währung, Devisen
  el: νόμισμα, συνάλλαγμα
  en: currency, foreign currency
  es: divisa, moneda extranjera, ?moneda
  et: valuuta
  fi: valuutta
  fr: devises, monnaie étrangère, ?monnaie
  ga: airgeadra
  hr: valuta
  hu: deviza, valuta
  it: valuta, ?moneta
  lt: valiuta
  lv: valūta
  mt: munita
  nl: valuta, munteenheid, ?munt
  pl: waluta
  pt: moeda estrangeira, divisas, ?moeda
  ro: valută, ?monedă
  sk: mena
  sl: valuta
  sv: valuta
  see: central bank, financial market data, exchange rate, currency exchange, euro currency
  see da: kroner, valutaomregner
  see de: Währungsrechner
  see el: δολάριο
  see en: currency converter
  see fi: kruunu, dollari, valuuttalaskuri
  see hu: forint, dollár
  see lv: dolārs
  see mt: dollaru
  see ro: euro leu
  see sv: kronor

euro currency:
  bg: евро
  cs: ?euro
  da: ?euro
  de: ?Euro
  el: ευρώ
  en: ?euro
  es: ?euro
  et: ?euro
  fi: eurot
  fr: ?euro
  ga: ?euro
  hr: ?euro
  hu: euró
  it: ?euro
  lt: euras
  lv: eiro
  mt: ewro, euro
  nl: ?euro
  pl: ?euro
  pt: ?euro
  ro: ?euro
  sk: ?euro
  sl: evro
  sv: ?euro
  see: currency, exchange rate, currency exchange
  broader: currency

exchange rate:
  bg: обменен курс, валутен курс, курс на еврото, валутни курсове, курс на лева
  cs: směnný kurz, devizový kurz, kurz eura, kurzy měn, kurz koruny
  da: valutakurs, vekselkurs
  de: Wechselkurs, Devisenkurs
  el: συναλλαγματική ισοτιμία, ισοτιμίες
  en: exchange rate
  es: tipo de cambio
  et: valuutakurss, vahetuskurss
  fi: valuuttakurssi
  fr: taux de change
  ga: ráta malairte, rátaí malartaithe
  hr: tečaj valuta, devizni tečaj, tečaj eura, tečajna lista
  hu: árfolyam
  it: tasso di cambio
  lt: valiutos kursas
  lv: valūtas kurss
  mt: rata tal-kambju
  nl: wisselkoers, wisselkoersen
  pl: kurs walut, kurs wymiany, kurs euro, kurs dolara
  pt: taxa de câmbio
  ro: curs valutar, curs de schimb, curs BNR
  sk: výmenný kurz, devízový kurz, kurz eura, kurzy mien
  sl: menjalni tečaj, devizni tečaj, tečaj evra, tečajnica
  sv: växelkurs, valutakurs
  see: currency, currency exchange, euro currency

currency exchange:
  bg: обмяна на валута, чейндж
  cs: směna peněz, směnárna
  da: valutaveksling
  de: Geldwechsel
  el: ανταλλαγή συναλλάγματος
  en: currency exchange, exchange money, forex
  es: cambio de moneda
  et: valuutavahetus
  fi: valuutanvaihto
  fr: change de devises, ?change
  ga: malairt airgeadra
  hr: mjenjačnica
  hu: pénzváltás
  it: cambio valuta, ?cambio
  lt: valiutos keitimas
  lv: valūtas maiņa
  mt: kambju
  nl: geld wisselen
  pl: wymiana walut, kantor
  pt: câmbio
  ro: schimb valutar
  sk: zmenáreň, zmenárne
  sl: menjalnica
  sv: växla pengar
  see: currency, exchange rate, euro currency

digital euro:
  bg: цифрово евро
  cs: digitální euro
  da: digital euro
  de: digitaler Euro
  el: ψηφιακό ευρώ
  en: digital euro
  es: euro digital
  et: digieuro, digitaalne euro
  fi: digitaalinen euro
  fr: euro numérique
  ga: euro digiteach
  hr: digitalni euro
  hu: digitális euró
  it: euro digitale
  lt: skaitmeninis euras
  lv: digitālais eiro
  mt: ewro diġitali
  nl: digitale euro
  pl: cyfrowe euro, euro cyfrowe
  pt: euro digital
  ro: euro digital
  sk: digitálne euro
  sl: digitalni evro
  sv: digital euro
  see: currency, central bank, payment, central bank digital currency
  broader: central bank digital currency

central bank digital currency:
  bg: CBDC
  cs: CBDC
  da: CBDC
  de: digitales Zentralbankgeld, CBDC
  el: CBDC
  en: central bank digital currency, CBDC
  es: moneda digital de banco central, CBDC
  et: CBDC
  fi: CBDC
  fr: monnaie numérique de banque centrale, MNBC
  ga: CBDC
  hr: CBDC
  hu: CBDC
  it: CBDC
  lt: CBDC
  lv: CBDC
  mt: CBDC
  nl: CBDC
  pl: CBDC
  pt: CBDC
  ro: CBDC
  sk: CBDC
  sl: CBDC
  sv: CBDC
  see: digital euro

cryptocurrency:
  bg: криптовалута, криптоактив, крипто
  cs: kryptoměna, kryptoaktivum, krypto
  da: kryptovaluta, kryptoaktiv, krypto
  de: Kryptowährung, Kryptowerte, Krypto
  el: κρυπτονόμισμα, κρυπτοστοιχεία, crypto
  en: cryptocurrency, crypto-asset, crypto
  es: criptomoneda, criptoactivo, cripto
  et: krüptoraha, krüptovara, krüptovaluuta, krüpto
  fi: kryptovaluutta, kryptovara, krypto
  fr: cryptomonnaie, crypto-actif, crypto, cryptos
  ga: criptea-airgeadra, cripteashócmhainn, cripteairgeadraí, crypto
  hr: kriptovaluta, kriptoimovina, kripto
  hu: kriptovaluta, kriptoeszköz, kripto
  it: criptovaluta, criptoattività, crypto, cripto
  lt: kriptovaliuta, kriptoturtas, kripto
  lv: kriptovalūta, kriptoaktīvi, kripto
  mt: kriptomunita, kriptoassi, crypto, kriptovaluta
  nl: cryptomunt, cryptovaluta, cryptoactiva, crypto
  pl: kryptowaluta, kryptoaktywa, krypto
  pt: criptomoeda, criptoativo, cripto
  ro: criptomonedă, criptoactive, crypto
  sk: kryptomena, kryptoaktíva, krypto
  sl: kriptovaluta, kriptosredstvo, kripto
  sv: kryptovaluta, kryptotillgång, krypto
  see: blockchain, currency, investment, Bitcoin
  broader: digital assets

Bitcoin:
  bg: биткойн, bitcoin
  cs: bitcoin
  da: bitcoin
  de: Bitcoin
  el: bitcoin, μπιτκόιν
  en: bitcoin
  es: bitcoin, bitcoins
  et: bitcoin
  fi: bitcoin
  fr: bitcoin
  ga: bitcoin
  hr: bitcoin
  hu: bitcoin, bitcoinok
  it: bitcoin
  lt: bitkoinas, bitcoin
  lv: bitkoins, bitcoin
  mt: bitcoin
  nl: bitcoin
  pl: bitcoin
  pt: bitcoin
  ro: bitcoin
  sk: bitcoin
  sl: bitcoin
  sv: bitcoin
  see: cryptocurrency
  broader: cryptocurrency

central bank:
  bg: централна банка
  cs: centrální banka
  da: centralbank, nationalbank
  de: Zentralbank, Notenbank
  el: κεντρική τράπεζα
  en: central bank
  es: banco central
  et: keskpank, keskpanga
  fi: keskuspankki, keskuspankin
  fr: banque centrale
  ga: banc ceannais
  hr: središnja banka, narodna banka, centralna banka
  hu: központi bank, jegybank
  it: banca centrale
  lt: centrinis bankas
  lv: centrālā banka
  mt: bank ċentrali
  nl: centrale bank, Nationale Bank
  pl: bank centralny
  pt: banco central, bancos centrais
  ro: bancă centrală, Banca Națională
  sk: centrálna banka
  sl: centralna banka
  sv: centralbank, riksbank
  see: interest rate, currency, financial supervision, monetary policy, European Central Bank, digital euro
  see bg: БНБ, Българска народна банка
  see cs: ČNB, Česká národní banka
  see de: Bundesbank
  see el: Τράπεζα της Ελλάδος
  see es: Banco de España
  see et: Eesti Pank
  see fi: Suomen Pankki
  see hr: HNB
  see hu: MNB, Magyar Nemzeti Bank
  see it: Banca d'Italia
  see lt: Lietuvos bankas
  see lv: Latvijas Banka
  see nl: Nederlandsche Bank
  see pl: NBP, Narodowy Bank Polski
  see pt: Banco de Portugal
  see ro: BNR
  see sk: NBS, Národná banka Slovenska
  see sl: Banka Slovenije

monetary policy:
  bg: парична политика
  cs: měnová politika
  da: pengepolitik
  de: Geldpolitik
  el: νομισματική πολιτική
  en: monetary policy
  es: política monetaria
  et: rahapoliitika
  fi: rahapolitiikka
  fr: politique monétaire
  ga: beartas airgeadaíochta
  hr: monetarna politika
  hu: monetáris politika
  it: politica monetaria
  lt: pinigų politika
  lv: monetārā politika
  mt: politika monetarja
  nl: monetair beleid
  pl: polityka pieniężna
  pt: política monetária
  ro: politică monetară
  sk: menová politika
  sl: denarna politika
  sv: penningpolitik
  see: central bank, European Central Bank

European Central Bank:
  bg: ЕЦБ, Европейска централна банка
  cs: ECB, Evropská centrální banka
  da: ECB
  de: EZB, Europäische Zentralbank
  el: ΕΚΤ
  en: European Central Bank, ECB
  es: BCE, Banco Central Europeo
  et: EKP, Euroopa Keskpank
  fi: EKP, Euroopan keskuspankki
  fr: BCE, Banque centrale européenne
  ga: BCE
  hr: ECB
  hu: EKB, Európai Központi Bank
  it: BCE, Banca centrale europea
  lt: ECB
  lv: ECB
  mt: BĊE
  nl: ECB, Europese Centrale Bank
  pl: EBC, Europejski Bank Centralny
  pt: BCE, Banco Central Europeu
  ro: BCE
  sk: ECB
  sl: ECB
  sv: ECB
  see: central bank, monetary policy
  broader: central bank

interest rate:
  bg: лихвен процент, лихва
  cs: úroková sazba, úrok, úrokové sazby, úrokových sazeb
  da: rente, rentesats, rentesatser
  de: Zins, Zinssatz, Zinsen, Verzinsung
  el: επιτόκιο, τόκος, επιτόκια
  en: interest rate, ?interest
  es: tipo de interés, tasa de interés, ?intereses
  et: intressimäär, intress, intressid
  fi: korkotaso, korkoprosentti, korko, korot
  fr: taux d'intérêt, ?intérêts
  ga: ráta úis, ús, rátaí úis
  hr: kamatna stopa, kamata
  hu: kamatláb, kamat, kamatok
  it: tasso di interesse, tassi d'interesse, ?interessi, ?tassi
  lt: palūkanų norma, palūkanos
  lv: procentu likme, procenti par kredītu
  mt: rata tal-imgħax, imgħax
  nl: rentevoet, rente, rentetarief, interest, rentes, rentestand, rentetarieven
  pl: stopa procentowa, oprocentowanie, odsetki
  pt: taxa de juro, juros
  ro: rata dobânzii, dobândă, dobânzi
  sk: úroková sadzba, úrok, úrokových sadzieb
  sl: obrestna mera, obresti, obresti na kredit
  sv: räntesats, ränta, räntan
  see: central bank, loan, key interest rate, Euribor, savings
  see en: yield curve
  see fi: viitekorko, koron nousu
  see fr: taux immobilier
  see it: tasso fisso
  see pl: WIBOR
  see ro: ROBOR, IRCC

key interest rate:
  bg: основен лихвен процент
  cs: repo sazba
  da: styringsrente
  de: Leitzins
  el: βασικό επιτόκιο
  en: key interest rate, base rate
  es: tipo de interés oficial
  et: baasintressimäär
  fi: ohjauskorko
  fr: taux directeur
  ga: príomhráta úis
  hr: ključna kamatna stopa
  hu: alapkamat, alapkamatok
  it: tasso di riferimento
  lt: bazinė palūkanų norma
  lv: bāzes procentu likme
  mt: rata bażi
  nl: beleidsrente
  pl: stopa referencyjna
  pt: taxa diretora
  ro: dobândă de politică monetară
  sk: základná úroková sadzba
  sl: ključna obrestna mera
  sv: styrränta, reporänta
  see: interest rate, Euribor
  broader: interest rate

Euribor:
  bg: юрибор, Euribor
  cs: Euribor
  da: Euribor
  de: Euribor
  el: Euribor
  en: Euribor
  es: euríbor
  et: Euribor
  fi: euribor
  fr: Euribor
  ga: Euribor
  hr: euribor
  hu: Euribor
  it: Euribor
  lt: Euribor
  lv: Euribor
  mt: Euribor
  nl: Euribor
  pl: Euribor
  pt: Euribor
  ro: Euribor
  sk: euribor
  sl: euribor
  sv: Euribor
  see: interest rate, key interest rate
  broader: interest rate

loan:
  bg: кредит, заем, пари назаем, вземане на кредит
  cs: úvěr, půjčka, půjčit si peníze, úvěrový, půjček
  da: lån, kredit, banklån, låne penge, lånetilbud
  de: Kredit, Darlehen, Geld leihen, Kreditvergabe
  el: δάνειο, πίστωση, δανείζομαι
  en: loan, ?credit, lending, borrow money
  es: préstamo, crédito, préstamos, pedir un préstamo
  et: laen, krediit, laenama, krediidi
  fi: laina, luotto, lainata rahaa, lainaraha, pankkilaina
  fr: prêt bancaire, crédit, emprunt, ?prêt, emprunter de l'argent, ?crédits
  ga: iasacht airgid, creidmheas, iasacht, iasachtaí, creidmhis, iasachta
  hr: kredit, zajam, posudba novca, zajmovi
  hu: hitel, kölcsön, kölcsönt felvenni, hitelfelvétel, kölcsönök
  it: prestito, credito, finanziamento bancario, chiedere un prestito, ?finanziamento, ?finanziamenti, impieghi bancari
  lt: paskola, kreditas
  lv: aizdevums, kredīts, aizņemties
  mt: self, kreditu, loan, loans
  nl: lening, krediet, geld lenen, ?lenen
  pl: kredyt, pożyczka, pożyczek, pożyczyć pieniądze
  pt: empréstimo, crédito, empréstimos, pedir empréstimo
  ro: împrumut, credit, împrumuturi, credit bancar
  sk: úver, pôžička, požičať si peniaze, úverový, pôžičiek
  sl: posojilo, kredit, izposoja denarja
  sv: kredit, banklån, ?lån, låna pengar
  see: mortgage, interest rate, credit rating, debt, consumer credit, payday loan, microfinance
  see ga: comhar creidmheasa
  see pl: chwilówek

mortgage:
  bg: ипотека, жилищен кредит, ипотечен кредит, кредит за жилище, ипотечни кредити
  cs: hypotéka, hypoteční úvěr, hypo, úvěr na bydlení
  da: boliglån, realkreditlån, realkredit, huslån
  de: Hypothek, Baufinanzierung, Immobilienkredit, Hauskredit, Baukredit, Immobilienfinanzierung, Immobiliendarlehen
  el: στεγαστικό δάνειο, υποθήκη, στεγαστικό
  en: mortgage, home loan, house loan
  es: hipoteca, préstamo hipotecario, hipotecario, crédito hipotecario
  et: kodulaen, eluasemelaen, hüpoteek, laen korteri ostuks
  fi: asuntolaina, kiinnitys, asuntolainat, kiinnityksen
  fr: prêt immobilier, hypothèque, crédit immobilier, crédit immo, prêt immo
  ga: morgáiste, morgáistí, iasacht tí
  hr: stambeni kredit, hipoteka, kredit za stan
  hu: jelzálog, lakáshitel, jelzáloghitel, lakáskölcsön
  it: mutuo, ipoteca, mutuo casa, mutuo prima casa
  lt: būsto paskola, hipoteka, būsto kreditas
  lv: hipotēka, hipotekārais kredīts, mājokļa kredīts, hipotekārais aizdevums
  mt: ipoteka, self għad-dar, home loan, self għax-xiri
  nl: hypotheek, woninglening, woonkrediet, huis financieren
  pl: hipoteka, kredyt hipoteczny, kredyt mieszkaniowy, kredyt na mieszkanie
  pt: crédito à habitação, hipoteca, empréstimo para casa
  ro: ipotecă, credit ipotecar, credite ipotecare, credit imobiliar
  sk: hypotéka, hypotekárny úver, úver na bývanie, hypo
  sl: hipoteka, stanovanjski kredit, kredit za stanovanje, kredit za hišo, hipotekarni kredit
  sv: bolån, hypotekslån, huslån, bostadslån
  see: loan, housing
  broader: loan
  see da: boliglånsrente, omlægning af lån
  see de: Hypothekenzinsen, Bauzinsen
  see fi: asuntolainan korko, lyhennys, lyhennyksen
  see fr: prêt à taux zéro, PTZ
  see hu: babaváró, hitelkalkulátor, CSOK
  see lv: ALTUM garantija
  see nl: hypotheekrente
  see ro: Prima Casă, Noua Casă
  see sv: bolåneränta, amortering

credit rating:
  bg: кредитен рейтинг, кредитоспособност, кредитна история
  cs: hodnocení bonity, úvěrový rating, bonita
  da: kreditvurdering, kreditværdighed, kreditoplysning, kredittjek
  de: Bonität, Kreditwürdigkeit, Bonitätsprüfung, Rating
  el: πιστοληπτική ικανότητα, πιστοληπτική αξιολόγηση
  en: credit rating, credit score, creditworthiness, credit check, credit report
  es: calificación crediticia, solvencia, informe de crédito, rating, historial crediticio
  et: krediidireiting, krediidivõime, krediidihinnang
  fi: luottoluokitus, luottokelpoisuus, luottotiedot, luottotietojen tarkistus, luottokelpoinen, luottoluokituksen
  fr: notation de crédit, solvabilité, score de crédit, scoring, cote de crédit
  ga: rátáil chreidmheasa, creidmheasúnacht
  hr: kreditni rejting, kreditna sposobnost, bonitet
  hu: hitelminősítés, hitelképesség, hitelképes
  it: rating creditizio, merito creditizio, solvibilità, rating
  lt: kredito reitingas, kreditingumas, mokumas, kredito istorija
  lv: kredītreitings, kredītspēja, kredītvēsture
  mt: klassifikazzjoni tal-kreditu, affidabbiltà kreditizja
  nl: kredietwaardigheid, kredietbeoordeling, kredietrating, kredietcheck
  pl: zdolność kredytowa, ocena kredytowa, rating kredytowy, scoring
  pt: notação de crédito, solvabilidade, rating, histórico de crédito
  ro: rating de credit, bonitate, scor de credit, istoric de credit, rating
  sk: úverový rating, bonita, úverové hodnotenie
  sl: bonitetna ocena, kreditna sposobnost, bonitetno poročilo
  sv: kreditbetyg, kreditvärdighet, kreditupplysning, kreditprövning
  see: loan, company, debt, financial risk, credit risk, consumer credit
  see bg: ЦКР
  see da: RKI
  see de: Schufa, Schufa-Auskunft, KSV
  see el: Τειρεσίας
  see es: ASNEF, lista de morosos
  see et: krediidiregister, maksehäire
  see fi: maksuhäiriömerkintä
  see fr: fichage bancaire
  see hu: KHR, BAR-lista
  see it: CRIF, cattivo pagatore
  see lt: Creditinfo
  see nl: BKR, BKR-registratie
  see pl: BIK
  see pt: mapa de responsabilidades
  see ro: birou de credit
  see sv: UC, betalningsanmärkning

debt:
  bg: задължения, дълг, задлъжнялост
  cs: dluh, zadlužení
  da: gæld, gældspost, skylde penge
  de: Schulden, verschuldet
  el: οφειλή, χρέος, ληξιπρόθεσμες οφειλές
  en: debt, overdue debt, indebtedness, owe money
  es: deuda, morosidad, endeudamiento
  et: võlg, võlgnevus, võlad, võlgnevused
  fi: velka, velat
  fr: dette, endettement
  ga: fiacha
  hr: dug, zaduženost
  hu: adósság, tartozás
  it: debito, indebitamento
  lt: skola
  lv: parāds
  mt: dejn, djun
  nl: schuld, schulden
  pl: dług, zadłużenie
  pt: dívida, endividamento
  ro: datorie, restanțe, îndatorare
  sk: dlh, zadlženie
  sl: dolg, dolgovi, zadolženost
  sv: skuld, skuldsatt
  see: loan, public debt, insolvency, debt collection, debtor, receivables, debt enforcement, overindebtedness
  see bg: неплатени вземания, колектор
  see da: gældssanering
  see et: võlanõue
  see fi: velkajärjestely
  see ga: MABS
  see pl: komornik długi
  see sv: skuldsanering

debt collection:
  bg: събиране на вземания
  cs: vymáhání pohledávek
  da: inkasso
  de: Inkasso
  el: είσπραξη οφειλών
  en: debt collection, debt collector
  es: cobro de deudas
  et: inkasso
  fi: perintä, perintätoimisto
  fr: recouvrement, recouvrement de créances
  ga: bailiú fiach, bailiú fiachais
  hr: naplata potraživanja, naplata duga
  hu: követeléskezelés, behajtás
  it: recupero crediti
  lt: skolų išieškojimas
  lv: parādu piedziņa
  mt: ġbir ta' dejn
  nl: ?incasso, incassobureau
  pl: windykacja
  pt: cobrança de dívidas
  ro: recuperare creanțe
  sk: vymáhanie pohľadávok
  sl: izterjava dolgov, izterjava
  sv: inkasso, inkassobolag
  see: debt, debt enforcement, debtor, receivables, bailiff, foreclosure

debtor:
  bg: длъжник, длъжници
  cs: dlužník, dlužníci
  da: skyldner
  de: Schuldner
  el: οφειλέτης
  en: debtor
  es: deudor, morosos
  et: võlgnik
  fi: velallinen, velallisen
  fr: débiteur
  ga: féichiúnaí
  hr: dužnik, dužnici
  hu: adós
  it: debitore
  lt: skolininkas
  lv: parādnieks
  mt: debitur
  nl: schuldenaar
  pl: dłużnik, dłużnicy
  pt: devedor
  ro: datornic
  sk: dlžník
  sl: dolžnik
  sv: gäldenär
  see: debt, debt collection, debt enforcement, receivables

insolvency:
  bg: несъстоятелност, фалит, личен фалит, банкрут
  cs: insolvence, konkurs, bankrot, osobní bankrot, oddlužení, úpadek, úpadku
  da: konkurs, insolvens, konkurser, gå konkurs, fallit
  de: Insolvenz, Konkurs, Insolvenzbekanntmachung, pleite, Privatinsolvenz, zahlungsunfähig, insolvent, Firmenpleiten, Unternehmensinsolvenzen
  el: αφερεγγυότητα, πτώχευση, πτωχευτικός, χρεοκοπία
  en: insolvency, bankruptcy, ?liquidation, bankrupt
  es: insolvencia, concurso de acreedores, quiebra, bancarrota, suspensión de pagos, procedimiento concursal
  et: maksejõuetus, pankrot, pankrotid
  fi: konkurssi, maksukyvyttömyys, mennä konkurssiin, maksukyvytön, maksukyvyttömyyden, maksukyvyttömän
  fr: insolvabilité, faillite, procédure collective, liquidation judiciaire, redressement judiciaire, dépôt de bilan, banqueroute
  ga: dócmhainneacht, féimheacht, féimheachta
  hr: stečaj, insolventnost, osobni stečaj, stečajni, bankrot
  hu: fizetésképtelenség, csődeljárás, felszámolás, csőd, fizetésképtelen, csődbe menni
  it: insolvenza, fallimento, liquidazione giudiziale, procedura fallimentare, concordato preventivo, bancarotta, procedure concorsuali
  lt: nemokumas, bankrotas, bankrutuoti
  lv: maksātnespēja, bankrots, bankrotēt
  mt: insolvenza, falliment
  nl: faillissement, insolventie, failliet, bankroet, surseance, faling
  pl: upadłość, niewypłacalność, bankructwo, upadłość konsumencka, bankrut, upadłość firmy, bankruci
  pt: insolvência, falência, falido, bancarrota, recuperação judicial
  ro: insolvență, faliment, falit, faliment personal
  sk: konkurz, insolventnosť, bankrot, osobný bankrot, oddlženie
  sl: insolventnost, stečaj, osebni stečaj, bankrot
  sv: konkurs, insolvens, konkurser, gå i konkurs, bankrutt, obestånd
  see: debt, company
  see da: konkursbo
  see el: εξωδικαστικός μηχανισμός
  see et: saneerimine, saneerimise
  see ro: lichidare firmă

leasing:
  bg: лизинг, лизингов
  cs: leasing, operativní leasing
  da: leasing, lease, leasingaftale
  de: Leasing, leasen
  el: χρηματοδοτική μίσθωση, leasing, λίζινγκ
  en: leasing
  es: arrendamiento financiero, leasing, renting
  et: liising, kapitalirent, liisima, kapitalirendi
  fi: rahoitusleasing, leasing, liisaus, liisata, leasingsopimus, liisauksen
  fr: crédit bail, location avec option d'achat, LOA, LLD
  ga: léasú airgeadais
  hr: leasing, lizing, operativni leasing
  hu: lízing, lízingelni, lízingdíj
  it: locazione finanziaria, leasing, noleggio operativo
  lt: lizingas, išperkamoji nuoma
  lv: līzings
  mt: lokazzjoni finanzjarja, leasing
  nl: financiële lease, leasing, leasen, leasecontract
  pl: leasing
  pt: locação financeira, leasing, renting, ALD
  ro: leasing, leasing operațional
  sk: lízing, leasing, operatívny lízing
  sl: lizing, finančni najem, leasing
  sv: leasing, leasa, leasingavtal
  see: loan, to rent, factoring, instalment payment
  see cs: leasing auta
  see de: Mietkauf, Mietkaufvertrag
  see en: hire purchase
  see es: leasing de vehículos
  see et: autoliising
  see ga: fruilcheannach
  see hr: leasing auta
  see hu: autólízing
  see pl: leasing samochodu
  see ro: leasing auto
  see sk: leasing auta
  see sl: lizing avtomobila
  see sv: hyrköp

factoring:
  bg: факторинг
  cs: faktoring
  da: factoring
  de: Factoring
  el: factoring
  en: factoring
  es: factoring
  et: faktooring
  fi: factoring
  fr: affacturage
  ga: fachtóireacht
  hr: faktoring
  hu: faktoring
  it: factoring
  lt: faktoringas
  lv: faktorings
  mt: factoring
  nl: factoring
  pl: faktoring
  pt: factoring
  ro: factoring
  sk: faktoring
  sl: faktoring
  sv: factoring
  see: leasing

investment:
  bg: инвестиция, инвестиции, инвестирам, инвестиране, инвестиционен, инвестиционни
  cs: investice, investování, investovat, investiční
  da: investering, investere
  de: Investition, Geldanlage, investieren, Geld anlegen
  el: επένδυση, επενδύσεις, επενδύω
  en: investment
  es: inversión, inversiones, invertir
  et: investeering, investeerimine, investeerima, investeerimise
  fi: investointi, sijoittaminen, sijoittaa, investoida, sijoitukset, investoinnit
  fr: investissement, placement financier, ?placement
  ga: infheistíocht, infheistigh, infheistíochtaí, infheistíochta
  hr: ulaganje, investicija, investirati, ulagati
  hu: befektetés, beruházás, befektetni
  it: investimento, investimenti
  lt: investicija, investicijos, investavimas
  lv: ieguldījums, investīcijas, investēt, ieguldīt
  mt: investiment, investi
  nl: investering, belegging
  pl: inwestycja, inwestycje, inwestować, inwestowanie
  pt: investimento, investimentos, aplicação financeira
  ro: investiție, investiții
  sk: investícia, investície, investovať, investičný, investovanie, investícií
  sl: naložba, investicija, investirati, vlaganje
  sv: investering, placera pengar, placering
  see: investment fund, stock exchange, venture capital, investor

investor:
  bg: инвеститор
  cs: investor
  da: investor
  de: Investor
  el: επενδυτής
  en: investor
  es: inversor
  et: investor
  fi: sijoittaja
  fr: investisseur
  ga: infheisteoir, infheisteoirí, infheisteora
  hr: ulagač, investitor
  hu: befektető
  it: investitore
  lt: investuotojas
  lv: investors
  mt: investitur
  nl: investeerder
  pl: inwestor, inwestorzy
  pt: investidor
  ro: investitor
  sk: investor
  sl: vlagatelj, investitor
  sv: investerare
  see: investment

stock exchange:
  bg: фондова борса, борсова търговия, борса
  cs: burza cenných papírů, burza, burzovní
  da: børs, fondsbørs, aktiemarked
  de: Börse, Wertpapierbörse, Wertpapierhandel, Börsenhandel
  el: χρηματιστήριο, χρηματιστηριακός
  en: stock exchange, stock market, securities trading, ?stocks, share trading, trading shares
  es: bolsa de valores, mercado bursátil, ?bolsa, bursátil
  et: börs, väärtpaberibörs, börsi, väärtpaberibörsi
  fi: pörssi, arvopaperikauppa, osakekauppa, osakemarkkinat
  fr: bourse de valeurs, marché boursier, ?bourse
  ga: stocmhalartán, stocmhargadh, stocmhalartáin
  hr: burza, burzovni
  hu: tőzsde, értéktőzsde, részvénypiac, tőzsdézés
  it: mercato azionario, borsa valori, ?borsa
  lt: vertybinių popierių birža, birža
  lv: fondu birža, birža
  mt: borża, suq tal-ishma
  nl: effectenbeurs, aandelenmarkt, ?beurs, aandelenbeurs
  pl: giełda papierów wartościowych, giełda
  pt: bolsa de valores, mercado bolsista, ?bolsa
  ro: bursă de valori, piață bursieră, bursier, ?bursă
  sk: burza cenných papierov, burza, burzový
  sl: borza, borza vrednostnih papirjev, LJSE, borzni
  sv: börs, aktiemarknad, fondbörs, börsen, aktiehandel
  see: share, bond, financial market data, investment, listed company
  see bg: БФБ
  see da: C25, Københavns Fondsbørs, Nasdaq
  see de: DAX
  see el: χρηματιστήριο Αθηνών
  see es: IBEX 35, bolsa de Madrid, trading
  see et: Nasdaq Tallinn
  see fi: Nasdaq
  see fr: Bourse de Paris, CAC 40, Euronext, trading
  see hr: tržište kapitala, ZSE
  see it: Borsa Italiana, Piazza Affari, trading, FTSE MIB
  see lt: Nasdaq Vilnius
  see lv: Nasdaq Riga
  see nl: AEX, Euronext, beursgang
  see pl: GPW
  see pt: Euronext Lisboa, PSI 20, trading
  see ro: BVB, trading
  see sv: Stockholmsbörsen, Nasdaq

share:
  bg: акции, акция на дружество
  cs: akcie
  da: aktie
  de: Aktie
  el: μετοχή, μετοχές
  en: company shares, equities, ?stock
  es: acciones de empresa, ?acciones, comprar acciones
  et: aktsia
  fi: osake
  fr: ?actions, action en bourse, actions cotées
  ga: scaireanna, scair
  hr: dionica
  hu: részvény
  it: titoli azionari, ?azioni, azione societaria
  lt: akcija, akcijos
  lv: akcijas
  mt: ishma, sehem f'kumpanija
  nl: aandeel, aandelen
  pl: ?akcji, ?udziały
  pt: ?ações, ações cotadas
  ro: ?acțiuni, acțiuni la bursă
  sk: akcie, akcia firmy
  sl: delnica
  sv: aktie
  see: stock exchange, securities, dividend, shareholder, investment, financial market data
  broader: securities

securities:
  bg: ценни книжа
  cs: cenné papíry
  da: værdipapir
  de: Wertpapier
  el: κινητές αξίες
  en: securities
  es: valores mobiliarios
  et: väärtpaber
  fi: arvopaperi
  fr: valeurs mobilières, titres financiers
  ga: urrúis
  hr: vrijednosni papiri
  hu: értékpapír
  it: valori mobiliari
  lt: vertybiniai popieriai
  lv: vērtspapīri
  mt: titoli
  nl: ?effecten
  pl: papiery wartościowe
  pt: valores mobiliários
  ro: valori mobiliare
  sk: cenné papiere
  sl: vrednostni papirji
  sv: värdepapper, värdepappren
  see: share, dividend, shareholder

dividend:
  bg: дивидент
  cs: dividenda
  da: udbytte
  de: Dividende
  el: μέρισμα
  en: dividend
  es: dividendo
  et: dividend, dividendid
  fi: osinko, osingot
  fr: dividende
  ga: díbhinn
  hr: dividenda
  hu: osztalék
  it: dividendo
  lt: dividendai
  lv: dividendes, dividenžu
  mt: dividend
  nl: dividend
  pl: dywidenda
  pt: dividendo, dividendos
  ro: dividend
  sk: dividenda
  sl: dividenda
  sv: utdelning
  see: share, securities, shareholder

bond:
  bg: облигация, облигации
  cs: dluhopis, dluhopisy
  da: obligation, obligationer
  de: Anleihe, Schuldverschreibung
  el: ομόλογο, ομόλογα
  en: ?bond, bond issue
  es: renta fija, ?bonos
  et: võlakiri, võlakirjad
  fi: joukkovelkakirja
  fr: emprunt obligataire
  ga: ?banna
  hr: obveznica, obveznice
  hu: kötvény
  it: obbligazione, bond
  lt: obligacija, obligacijos
  lv: obligācija, obligācijas
  mt: bonds
  nl: obligatie, obligaties
  pl: obligacja
  pt: obrigações financeiras, títulos de dívida, ?obrigações
  ro: obligațiuni
  sk: dlhopis
  sl: obveznica
  sv: obligation, ränteobligation
  see: government bond, corporate bond, green bond, securities, share, public debt, investment
  see el: έντοκα γραμμάτια
  see es: letras del Tesoro
  see hu: PMÁP
  see pt: certificados de aforro
  see ro: titluri de stat Fidelis, Tezaur
  broader: securities

corporate bond:
  bg: корпоративни облигации
  cs: korporátní dluhopis
  da: virksomhedsobligation
  de: Unternehmensanleihe
  el: εταιρικό ομόλογο
  en: corporate bond
  es: deuda corporativa
  et: ettevõtte võlakiri
  fi: yrityksen joukkovelkakirja
  fr: obligations d'entreprise
  ga: banna corparáideach
  hr: korporativna obveznica
  hu: vállalati kötvény
  it: obbligazioni societarie
  lt: įmonių obligacijos
  lv: korporatīvās obligācijas
  mt: bond korporattiv
  nl: bedrijfsobligatie
  pl: obligacje korporacyjne
  pt: obrigações de empresas
  ro: obligațiuni corporative
  sk: podnikový dlhopis
  sl: podjetniška obveznica
  sv: företagsobligation
  see: bond, government bond, green bond
  broader: bond

green bond:
  bg: зелени облигации
  cs: zelený dluhopis
  da: grøn obligation
  de: grüne Anleihe
  el: πράσινο ομόλογο
  en: green bond
  es: bonos verdes
  et: roheline võlakiri
  fi: vihreä joukkolaina
  fr: obligation verte
  ga: banna glas
  hr: zelena obveznica
  hu: zöldkötvény
  it: obbligazioni verdi
  lt: žaliosios obligacijos
  lv: zaļās obligācijas
  mt: bond ekoloġiku
  nl: groene obligatie
  pl: zielone obligacje
  pt: obrigações verdes
  ro: obligațiuni verzi
  sk: zelený dlhopis
  sl: zelena obveznica
  sv: grön obligation
  see: bond, government bond, corporate bond
  broader: bond

government bond:
  bg: държавни ценни книжа
  cs: státní dluhopis
  da: statsobligation
  de: Staatsanleihe
  el: κρατικά ομόλογα
  en: government bond, sovereign bond
  es: bono del Estado, obligaciones del Estado, bonos del Estado
  et: riigivõlakiri
  fi: valtion obligaatio
  fr: obligation d'État, OAT, obligations d'État
  ga: banna rialtais
  hr: državna obveznica
  hu: államkötvény, állampapír
  it: titoli di Stato, BTP
  lt: vyriausybės obligacijos
  lv: valsts obligācijas
  mt: bond tal-gvern
  nl: staatsobligatie, staatslening
  pl: obligacje skarbowe
  pt: obrigações do Estado, títulos do tesouro
  ro: titluri de stat
  sk: štátny dlhopis
  sl: državna obveznica
  sv: statsobligation
  see: bond, public debt, corporate bond, green bond
  see es: letras del Tesoro
  broader: bond

investment fund:
  bg: инвестиционен фонд, взаимен фонд, взаимни фондове
  cs: investiční fond, podílový fond, fondy, podílové fondy
  da: investeringsfond, investeringsforening, investeringsbevis
  de: Investmentfonds, ?Fonds
  el: επενδυτικό κεφάλαιο, αμοιβαίο κεφάλαιο
  en: investment fund, mutual fund, ?funds
  es: fondo de inversión, ?fondos
  et: investeerimisfond, fondid
  fi: sijoitusrahasto, rahasto
  fr: fonds d'investissement, OPCVM, ?fonds, SICAV
  ga: ciste infheistíochta, ciste frithpháirteach
  hr: investicijski fond, fondovi
  hu: befektetési alap
  it: fondo di investimento, fondi comuni, SICAV
  lt: investicinis fondas, investicijų fondas, fondai
  lv: ieguldījumu fonds
  mt: fond ta' investiment
  nl: beleggingsfonds, beleggingsfondsen
  pl: fundusz inwestycyjny
  pt: fundo de investimento, ?fundos
  ro: fond de investiții, fonduri de investiții, fonduri mutuale
  sk: investičný fond, podielový fond, fondy, podielové fondy
  sl: investicijski sklad, vzajemni sklad, skladi
  sv: investeringsfond, fond
  see: investment, share, ETF, wealth management, pension fund
  broader: investment
  see da: indeksfond
  see es: gestora de fondos
  see et: indeksfond
  see fi: indeksirahasto
  see fr: PEA
  see hr: upravljanje fondovima
  see hu: indexalap
  see nl: indexfonds
  see pl: TFI
  see pt: gestor de fundos
  see sv: aktiefond, indexfond

ETF:
  bg: ETF
  cs: ETF
  da: ETF
  de: ETF
  el: ETF
  en: ETF, exchange-traded fund
  es: ETF
  et: ETF
  fi: ETF
  fr: ETF
  ga: ETF
  hr: ETF
  hu: ETF
  it: ETF
  lt: ETF
  lv: ETF
  mt: ETF
  nl: ETF, ETF's
  pl: ETF
  pt: ETF
  ro: ETF
  sk: ETF
  sl: ETF
  sv: ETF
  see: investment fund, wealth management
  broader: investment fund

wealth management:
  bg: управление на активи
  cs: správa aktiv
  da: formueforvaltning
  de: Vermögensverwaltung
  el: διαχείριση κεφαλαίων
  en: wealth management
  es: gestión de patrimonios
  et: varahaldur
  fi: varainhoito, varainhoidon
  fr: gestion de patrimoine
  ga: bainistíocht rachmais
  hr: upravljanje bogatstvom
  hu: vagyonkezelés
  it: gestione patrimoniale, risparmio gestito
  lt: investicijų valdymas
  lv: aktīvu pārvaldīšana
  mt: ġestjoni tal-ġid
  nl: vermogensbeheer
  pl: zarządzanie aktywami
  pt: gestão de patrimónios
  ro: administrarea averii
  sk: správa aktív
  sl: upravljanje premoženja
  sv: förmögenhetsförvaltning
  see: investment fund, ETF

venture capital:
  bg: рисков капитал, venture capital
  cs: rizikový kapitál, venture capital
  da: venturekapital, risikovillig kapital, VC
  de: Wagniskapital, Risikokapital, VC
  el: επιχειρηματικό κεφάλαιο, κεφάλαια επιχειρηματικών συμμετοχών, venture capital
  en: venture capital, VC
  es: capital riesgo
  et: riskikapital, riskikapitali
  fi: riskipääoma, VC
  fr: capital risque, levée de fonds
  ga: caipiteal fiontair
  hr: rizični kapital, venture capital
  hu: kockázati tőke
  it: capitale di rischio, venture capital
  lt: rizikos kapitalas
  lv: riska kapitāls
  mt: kapital ta' riskju
  nl: durfkapitaal, risicokapitaal
  pl: kapitał wysokiego ryzyka, venture capital, VC
  pt: capital de risco
  ro: capital de risc
  sk: rizikový kapitál, venture capital
  sl: tvegani kapital, venture capital
  sv: riskkapital, riskkapitalbolag, VC
  see: startup, investment, private equity, business angel, crowdfunding
  broader: business financing
  see es: ronda de inversión
  see fi: alkupääoma
  see nl: participaties
  see pt: ronda de investimento
  see ro: investitori privați

private equity:
  bg: дялов капитал
  cs: private equity
  da: kapitalfond
  de: Beteiligungskapital, Private Equity
  el: επενδυτικά κεφάλαια συμμετοχών
  en: private equity
  es: capital inversión
  et: erakapital, erakapitali
  fi: pääomasijoitus, pääomasijoituksen
  fr: capital-investissement
  ga: cothromas príobháideach
  hr: private equity
  hu: magántőke, magántőkék
  it: private equity
  lt: privatus kapitalas
  lv: privātais kapitāls
  mt: ekwità privata
  nl: private equity, participatiemaatschappij
  pl: private equity
  pt: private equity
  ro: private equity
  sk: private equity
  sl: zasebni kapital, private equity
  sv: private equity
  see: venture capital, business angel
  broader: investment

business angel:
  bg: бизнес ангел
  cs: business angel
  da: business angel
  de: Business Angel
  el: επιχειρηματικός άγγελος
  en: business angel, angel investor
  es: inversor ángel, business angel
  et: äriingel, ingelinvestor
  fi: bisnesenkeli, enkelisijoittaja
  fr: business angel
  ga: aingeal gnó
  hr: poslovni anđeo
  hu: üzleti angyal
  it: business angel, business angels
  lt: verslo angelas
  lv: biznesa eņģelis
  mt: business angel
  nl: angel investor
  pl: anioł biznesu, aniołowie biznesu
  pt: business angel, business angels
  ro: investitor înger, business angel
  sk: business angel
  sl: poslovni angel
  sv: affärsängel
  see: venture capital, private equity
  broader: investor

crowdfunding:
  bg: групово финансиране, краудфъндинг
  cs: crowdfunding, skupinové financování, sbírka online
  da: crowdfunding, folkefinansiering
  de: Crowdfunding, Schwarmfinanzierung
  el: συμμετοχική χρηματοδότηση, πληθοχρηματοδότηση, crowdfunding
  en: crowdfunding, crowd funding
  es: financiación participativa, micromecenazgo, crowdfunding
  et: ühisrahastus, ühisrahastusplatvorm
  fi: joukkorahoitus, joukkorahoituksen
  fr: financement participatif, crowdfunding, cagnotte, cagnotte en ligne
  ga: sluamhaoiniú, sluamhaoinithe
  hr: skupno financiranje, crowdfunding
  hu: közösségi finanszírozás
  it: crowdfunding, finanziamento collettivo, colletta online
  lt: sutelktinis finansavimas
  lv: kolektīvā finansēšana, pūļa finansējums
  mt: crowdfunding
  nl: crowdfunding
  pl: finansowanie społecznościowe, crowdfunding, zrzutka, zbiórka internetowa, zrzutek, zbiórek internetowych
  pt: financiamento colaborativo, crowdfunding, vaquinha, financiamento coletivo
  ro: finanțare participativă, crowdfunding, finanțare prin mulțime
  sk: crowdfunding, hromadné financovanie
  sl: množično financiranje, crowdfunding
  sv: gräsrotsfinansiering, crowdfunding
  see: venture capital, loan, donation, microfinance
  see cs: Hithit
  see de: Startnext
  see en: peer-to-peer lending
  see es: colecta
  see it: equity crowdfunding
  see pt: campanha de angariação
  see ro: campanie de strângere

microfinance:
  bg: микрофинансиране
  cs: mikrofinancování, mikropůjčka
  da: mikrofinansiering
  de: Mikrofinanzierung, Mikrokredit
  el: μικροπιστώσεις, μικροχρηματοδότηση
  en: microfinance, microcredit
  es: microcréditos, microcrédito
  et: mikrolaen
  fi: mikrolaina
  fr: microcrédit, micro-crédit
  ga: micrea-airgeadas, micrea-airgeadais
  hr: mikrofinanciranje
  hu: mikrohitel
  it: microcredito
  lt: mikrokreditai
  lv: mikrokredīts
  mt: mikrofinanzjament
  nl: microkrediet
  pl: mikrokredyt, mikropożyczka
  pt: microcrédito
  ro: microcredit
  sk: mikrofinancovanie
  sl: mikrokredit
  sv: mikrolån
  see: crowdfunding, loan
  broader: loan

sustainable finance:
  bg: устойчиво финансиране, зелено финансиране
  cs: udržitelné financování, zelené finance
  da: bæredygtig finansiering, grøn finansiering
  de: nachhaltige Finanzen, nachhaltige Geldanlage
  el: βιώσιμη χρηματοδότηση, πράσινη χρηματοδότηση
  en: sustainable finance, green finance
  es: finanzas sostenibles, inversión sostenible, finanzas verdes
  et: kestlik rahandus, roheline rahastamine
  fi: kestävä rahoitus, vihreä rahoitus
  fr: finance durable, finance verte, investissement responsable
  ga: airgeadas inbhuanaithe, airgeadas glas
  hr: održivo financiranje, zeleno financiranje
  hu: fenntartható finanszírozás, zöld pénzügyek
  it: finanza sostenibile, finanza verde
  lt: tvarūs finansai, žalieji finansai
  lv: ilgtspējīgs finansējums, zaļais finansējums
  mt: finanzi sostenibbli, finanzjament ekoloġiku
  nl: duurzame financiering, groene financiering, duurzaam beleggen
  pl: zrównoważone finanse, zielone finansowanie
  pt: financiamento sustentável, finanças verdes
  ro: finanțare durabilă, finanțare verde
  sk: udržateľné financie, zelené financovanie
  sl: trajnostno financiranje, zelene finance
  sv: hållbar finansiering, hållbara investeringar
  see: sustainability reporting, investment, ESG, EU taxonomy

ESG:
  bg: ESG
  cs: ESG
  da: ESG
  de: ESG
  el: κριτήρια ESG
  en: ESG
  es: ESG
  et: ESG
  fi: ESG
  fr: ESG
  ga: ESG
  hr: ESG
  hu: ESG
  it: ESG
  lt: ESG
  lv: ESG
  mt: ESG
  nl: ESG
  pl: ESG
  pt: ESG
  ro: ESG
  sk: ESG
  sl: ESG
  sv: ESG
  see: sustainable finance, EU taxonomy, carbon footprint

EU taxonomy:
  bg: таксономия на ЕС
  cs: taxonomie EU
  da: EU-taksonomi
  de: EU-Taxonomie
  el: ταξινομία της ΕΕ
  en: EU taxonomy
  es: taxonomía de la UE
  et: ELi taksonoomia
  fi: EU-taksonomia
  fr: taxonomie verte, taxonomie européenne
  ga: tacsanomaíocht an AE
  hr: taksonomija EU-a
  hu: uniós taxonómia
  it: tassonomia UE
  lt: ES taksonomija
  lv: Eiropas Savienības taksonomija
  mt: tassonomija tal-UE
  nl: EU-taxonomie
  pl: taksonomia UE
  pt: taxonomia da UE
  ro: taxonomia UE
  sk: taxonómia EÚ
  sl: taksonomija EU
  sv: EU-taxonomi
  see: sustainable finance, sustainability reporting, ESG

sustainability reporting:
  bg: отчитане за устойчивост, доклад за устойчивост, ESG доклад
  cs: zpráva o udržitelnosti, nefinanční výkaznictví, ESG report
  da: bæredygtighedsrapportering, ESG-rapport
  de: Nachhaltigkeitsbericht, Nachhaltigkeitsberichterstattung
  el: έκθεση βιωσιμότητας, υποβολή εκθέσεων βιωσιμότητας, έκθεση ESG
  en: sustainability reporting, sustainability report, non-financial reporting
  es: informe de sostenibilidad, información no financiera, memoria de sostenibilidad, EINF
  et: kestlikkusaruandlus, kestlikkusaruanne, kestlikkusaruande, kestlikkusaruanded
  fi: kestävyysraportointi, vastuullisuusraportti, kestävyysraportoinnin
  fr: rapport de durabilité, reporting extra-financier, rapport RSE, bilan extra-financier
  ga: tuairisciú inbhuanaitheachta
  hr: izvješćivanje o održivosti, izvještaj o održivosti, ESG izvještaj
  hu: fenntarthatósági jelentés
  it: rendicontazione di sostenibilità, bilancio di sostenibilità, report di sostenibilità, bilancio sociale
  lt: tvarumo ataskaita, tvarumo ataskaitų teikimas
  lv: ilgtspējas ziņojums, ilgtspējas ziņošana
  mt: rappurtar dwar is-sostenibbiltà
  nl: duurzaamheidsrapportage, duurzaamheidsverslag
  pl: raportowanie zrównoważonego rozwoju, raport ESG
  pt: relatório de sustentabilidade, relato de sustentabilidade
  ro: raportare privind durabilitatea, raport de sustenabilitate, rapoarte de sustenabilitate
  sk: správa o udržateľnosti, vykazovanie udržateľnosti, ESG report
  sl: trajnostno poročilo, ESG poročilo, poročanje o trajnostnosti
  sv: hållbarhetsrapportering, hållbarhetsredovisning
  see: sustainable finance, annual accounts, carbon footprint, CSRD, EU taxonomy

CSRD:
  bg: CSRD
  cs: CSRD
  da: CSRD
  de: CSRD
  el: CSRD
  en: CSRD, Corporate Sustainability Reporting Directive
  es: CSRD
  et: CSRD
  fi: CSRD
  fr: CSRD
  ga: CSRD
  hr: CSRD
  hu: CSRD
  it: CSRD
  lt: CSRD
  lv: CSRD
  mt: CSRD
  nl: CSRD
  pl: CSRD
  pt: CSRD
  ro: CSRD
  sk: CSRD
  sl: CSRD
  sv: CSRD
  see: sustainability reporting
  broader: EU directive

financial market data:
  bg: борсови данни, данни от финансовите пазари, борсови цени
  cs: burzovní data, data finančních trhů, kurzy akcií
  da: aktiekurser, børskurser, aktiekurs
  de: Finanzmarktdaten, Börsendaten, Aktienkurse, Kursdaten, Börsenkurse, Aktienkurs
  el: χρηματιστηριακά δεδομένα, τιμές μετοχών
  en: financial market data, stock prices, financial data
  es: datos bursátiles, cotizaciones, cotización en bolsa, datos financieros
  et: finantsturu andmed, aktsiahinnad
  fi: markkinadata, osakekurssit, rahoitusmarkkinatiedot
  fr: données boursières, cours de bourse, cours boursiers, cotations, données financières
  ga: sonraí an mhargaidh airgeadais, praghsanna scaireanna
  hr: podaci o financijskim tržištima, cijene dionica
  hu: pénzügyi piaci adatok, tőzsdei árfolyamok, részvényárfolyam, részvényárfolyamok
  it: dati dei mercati finanziari, quotazioni di borsa, ?quotazioni, dati di borsa, quotazione titoli, dati finanziari
  lt: finansų rinkų duomenys, akcijų kainos
  lv: finanšu tirgus dati, akciju cenas
  mt: data tas-suq finanzjarju
  nl: financiële marktdata, beurskoersen, aandelenkoersen
  pl: dane rynków finansowych, notowania giełdowe, kursy akcji, notowania
  pt: dados do mercado financeiro, cotações, cotação, cotações de bolsa, dados financeiros
  ro: cotații bursiere, date despre piețele financiare, date financiare
  sk: dáta finančných trhov, kurzy akcií, burzové údaje
  sl: podatki finančnih trgov, borzni tečaji, tečaji delnic
  sv: finansmarknadsdata, aktiekurser, börskurser
  see: stock exchange, currency, share

commodity price:
  bg: цени на суровините
  cs: ceny komodit
  da: råvarepriser
  de: Rohstoffpreise
  el: τιμές εμπορευμάτων, τιμές πρώτων υλών
  en: commodity prices
  es: precios de las materias primas
  et: tooraine hinnad
  fi: raaka-ainehinnat
  fr: prix des matières premières, cours des matières premières, matières premières cours
  ga: praghsanna tráchtearraí
  hr: cijene sirovina
  hu: nyersanyagárak
  it: prezzi delle materie prime
  lt: žaliavų kainos
  lv: izejvielu cenas
  mt: prezzijiet tal-materja prima
  nl: grondstofprijzen
  pl: ceny surowców
  pt: preços das matérias-primas
  ro: prețurile materiilor prime
  sk: ceny komodít
  sl: cene surovin
  sv: råvarupriser
  see: raw material, price, gold price, commodity exchange, oil price, gold, agricultural prices
  see cs: cena mědi
  see pl: cena miedzi

gold price:
  bg: цена на златото
  cs: cena zlata
  da: guldpris
  de: Goldpreis, Goldkurs
  el: τιμή χρυσού
  en: gold price
  es: precio del oro, cotización del oro
  et: kulla hind
  fi: kullan hinta
  fr: cours de l'or, prix de l'or
  ga: praghas an óir
  hr: cijena zlata
  hu: aranyár
  it: prezzo dell'oro, quotazione oro
  lt: aukso kaina
  lv: zelta cena
  mt: prezz tad-deheb
  nl: goudprijs, goudprijzen
  pl: cena złota
  pt: preço do ouro, cotação do ouro
  ro: prețul aurului
  sk: cena zlata
  sl: cena zlata
  sv: guldpris
  see: commodity price, commodity exchange, gold, oil price
  broader: commodity price

commodity exchange:
  bg: стокова борса
  cs: komoditní burza
  da: råvarebørs
  de: Rohstoffbörse
  el: χρηματιστήριο εμπορευμάτων
  en: commodity exchange
  es: mercado de materias primas
  et: toorainebörs, toorainebörsi
  fi: hyödykemarkkinat
  fr: bourse de marchandises
  ga: malartán tráchtearraí
  hr: robna burza
  hu: árutőzsde
  it: borsa merci
  lt: žaliavų birža
  lv: preču birža
  mt: borża tal-komoditajiet
  nl: grondstoffenmarkt
  pl: giełda towarowa
  pt: mercado de matérias-primas
  ro: bursa de mărfuri
  sk: komoditná burza
  sl: blagovna borza
  sv: råvarubörs
  see: commodity price, gold price, gold, oil price

insurance:
  bg: застраховка, застраховане, застраховам, застрахователен, застрахователна полица, застрахователни
  cs: pojištění, pojistka, pojistit, pojistný, pojistek
  da: forsikring, forsikre, ?police
  de: Versicherung, versichern, Versicherungspolice
  el: ασφάλιση, ασφαλιστήριο, ασφάλειες
  en: insurance, insurance policy
  es: seguro, seguros, póliza
  et: kindlustus, kindlustused, kindlustama
  fi: vakuutus, vakuuttaa, vakuutukset
  fr: assurance, police d'assurance
  ga: árachas, árachais
  hr: osiguranje, polica osiguranja, osigurati, polica
  hu: biztosítás, biztosítást kötni
  it: assicurazione, assicurazioni, polizza
  lt: draudimas, apdrausti
  lv: apdrošināšana, polise, apdrošināt
  mt: assigurazzjoni, polza, insurance
  nl: verzekering, verzekeringspolis, verzekerd, assurantie, ?polis
  pl: ubezpieczenie, polisa, ubezpieczyć, ubezpieczeniowy
  pt: seguro, seguros, apólice
  ro: asigurare, asigurări, poliță
  sk: poistenie, poistka, poistiť, poistný, poistiek
  sl: zavarovanje, polica, zavarovati, zavarovalni
  sv: försäkring, försäkra
  see: insurer, health insurance, car insurance, insurance claim, insurance broker

insurer:
  bg: застраховател
  cs: pojišťovna, pojišťoven
  da: forsikringsselskab
  de: Versicherungsgesellschaft, Versicherer, Versicherungsunternehmen
  el: ασφαλιστική εταιρεία, ασφαλιστής
  en: insurance company, insurer
  es: aseguradora, compañía de seguros, entidad aseguradora
  et: kindlustusselts, kindlustusfirma, kindlustusseltsi
  fi: vakuutusyhtiö
  fr: assureur, compagnie d'assurance
  ga: árachóir, árachóirí, árachóra
  hr: osiguravatelj, osiguravajuće društvo
  hu: biztosító
  it: compagnia assicurativa, imprese di assicurazione, assicuratore
  lt: draudimo bendrovė, draudikas
  lv: apdrošinātājs
  mt: kumpanija tal-assigurazzjoni
  nl: verzekeraar, verzekeringsmaatschappij, verzekeringsonderneming
  pl: ubezpieczyciel, zakład ubezpieczeń
  pt: seguradora
  ro: asigurător
  sk: poisťovňa
  sl: zavarovalnica
  sv: försäkringsbolag
  see: insurance, insurance broker

car insurance:
  bg: автомобилна застраховка, застраховка на кола
  cs: pojištění auta, pojištění vozidla, pojištěních vozidel
  da: bilforsikring
  de: Kfz-Versicherung, Autoversicherung
  el: ασφάλιση αυτοκινήτου, ασφάλεια αυτοκινήτου
  en: car insurance, motor insurance, auto insurance, vehicle insurance, insure car
  es: seguro de coche, seguro de automóvil, seguro auto
  et: autokindlustus, auto kindlustus
  fi: autovakuutus, auton vakuutus, autovakuutuksen
  fr: assurance auto, assurance automobile, assurance voiture, assurance véhicule
  ga: árachas cairr, árachas mótair, árachas gluaisteáin
  hr: autoosiguranje, auto osiguranje, osiguranje auta
  hu: gépjármű-biztosítás, autóbiztosítás
  it: assicurazione auto, assicurazione macchina, polizza auto
  lt: automobilio draudimas, transporto priemonių draudimas
  lv: auto apdrošināšana
  mt: assigurazzjoni tal-karozza, assigurazzjoni tal-vetturi, insurance tal-karozza
  nl: autoverzekering, autopolis
  pl: ubezpieczenie samochodu, ubezpieczenie auta
  pt: seguro automóvel, seguro de carro, seguro auto
  ro: asigurare auto, asigurare mașină, asigurări auto
  sk: poistenie auta
  sl: avtomobilsko zavarovanje, avtozavarovanje, zavarovanje avta
  sv: bilförsäkring, försäkra bilen
  see: insurance, car, comprehensive car insurance, motor liability insurance
  see fr: bonus-malus, constat amiable
  see hr: obvezno osiguranje
  see lt: privalomasis draudimas
  see ro: RCA ieftin
  see sl: obvezno zavarovanje
  see sv: halvförsäkring
  broader: insurance

comprehensive car insurance:
  bg: автокаско, каско
  cs: havarijní pojištění, havarijko
  da: kaskoforsikring, kasko
  de: Kasko, Vollkasko
  el: μικτή ασφάλεια
  en: comprehensive car insurance
  es: seguro a todo riesgo
  et: kaskokindlustus, kasko, kaskokindlustused
  fi: kasko, kaskovakuutus
  fr: assurance tous risques
  ga: árachas cuimsitheach
  hr: kasko osiguranje, kasko
  hu: casco
  it: kasko
  lt: kasko draudimas, kasko
  lv: KASKO
  mt: assigurazzjoni komprensiva
  nl: allrisk
  pl: autocasco, ?AC
  pt: seguro de danos próprios
  ro: CASCO
  sk: havarijné poistenie, kasko
  sl: kasko
  sv: helförsäkring
  see: car insurance, motor liability insurance
  broader: car insurance

motor liability insurance:
  bg: гражданска отговорност, гражданска
  cs: povinné ručení, povinko
  da: ansvarsforsikring til bil
  de: Kfz-Haftpflicht
  el: ασφάλιση αστικής ευθύνης οχημάτων
  en: motor liability insurance
  es: seguro a terceros
  et: liikluskindlustus, liikluskindlustused
  fi: liikennevakuutus, liikennevakuutuksen
  fr: assurance au tiers
  ga: árachas tríú páirtí
  hr: osiguranje od automobilske odgovornosti
  hu: kötelező biztosítás, kgfb
  it: RC auto, RCA
  lt: TPVCAPD
  lv: OCTA
  mt: assigurazzjoni third party
  nl: WA-verzekering
  pl: ubezpieczenie OC, OC, OC samochodu
  pt: seguro contra terceiros
  ro: RCA, asigurare RCA
  sk: povinné zmluvné poistenie, PZP, povinné ručenie
  sl: zavarovanje avtomobilske odgovornosti
  sv: trafikförsäkring
  see: car insurance, comprehensive car insurance
  broader: car insurance

liability insurance:
  bg: застраховка отговорност
  cs: pojištění odpovědnosti
  da: ansvarsforsikring
  de: Haftpflichtversicherung
  el: ασφάλιση αστικής ευθύνης
  en: liability insurance
  es: seguro de responsabilidad civil, seguro RC
  et: vastutuskindlustus, vastutuskindlustused
  fi: vastuuvakuutus, vastuuvakuutuksen
  fr: assurance responsabilité civile
  ga: árachas dliteanais
  hr: osiguranje od odgovornosti
  hu: felelősségbiztosítás
  it: assicurazione responsabilità civile, polizza RC
  lt: civilinės atsakomybės draudimas
  lv: civiltiesiskās atbildības apdrošināšana
  mt: assigurazzjoni ta' responsabbiltà
  nl: aansprakelijkheidsverzekering
  pl: ubezpieczenie odpowiedzialności cywilnej
  pt: seguro de responsabilidade civil, seguro RC
  ro: asigurare de răspundere civilă
  sk: poistenie zodpovednosti
  sl: zavarovanje odgovornosti
  sv: ansvarsförsäkring
  see: insurance, cyber insurance
  broader: insurance
  see bg: професионална отговорност
  see da: erhvervsforsikring
  see de: Betriebshaftpflicht
  see el: αστική ευθύνη
  see en: business insurance
  see fi: yritysvakuutus, yritysvakuutuksen
  see fr: assurance professionnelle, assurance pro
  see it: assicurazione professionale
  see nl: bedrijfsverzekering
  see pt: seguro profissional
  see ro: răspundere civilă profesională, malpraxis asigurare
  see sv: företagsförsäkring

cyber insurance:
  bg: киберзастраховка
  cs: kybernetické pojištění
  da: cyberforsikring
  de: Cyberversicherung
  el: ασφάλιση κυβερνοχώρου
  en: cyber insurance
  es: ciberseguro
  et: küberkindlustus
  fi: kybervakuutus
  fr: cyberassurance
  ga: cibearárachas
  hr: kibernetičko osiguranje
  hu: kiberbiztosítás
  it: assicurazione cyber
  lt: kibernetinių rizikų draudimas
  lv: kiberrisku apdrošināšana
  mt: assigurazzjoni ċibernetika
  nl: cyberverzekering
  pl: ubezpieczenie cybernetyczne
  pt: seguro cibernético
  ro: asigurare cibernetică
  sk: kybernetické poistenie
  sl: kibernetsko zavarovanje
  sv: cyberförsäkring
  see: liability insurance
  broader: insurance

home insurance:
  bg: имуществена застраховка, застраховка на дома, застраховка на жилище, застраховка имот
  cs: pojištění nemovitosti, pojištění domu, pojištění bytu
  da: husforsikring, familieforsikring, boligforsikring, villaforsikring
  de: Gebäudeversicherung, Wohngebäudeversicherung
  el: ασφάλιση κατοικίας, ασφάλιση περιουσίας, ασφάλεια σπιτιού, ασφάλεια κατοικίας
  en: home insurance, property insurance, household insurance, house insurance
  es: seguro de hogar, seguro de vivienda, seguro de casa
  et: kodukindlustus, varakindlustus, maja kindlustus, korteri kindlustus, kodukindlustused, varakindlustused
  fi: kotivakuutus, kiinteistövakuutus, kotivakuutuksen, kiinteistövakuutuksen
  fr: assurance habitation, assurance logement, assurance maison, assurance multirisque
  ga: árachas tí, árachas maoine, árachas baile
  hr: osiguranje imovine, osiguranje kuće, osiguranje stana
  hu: lakásbiztosítás
  it: assicurazione casa, assicurazione abitazione, polizza casa
  lt: būsto draudimas, turto draudimas, namų draudimas, buto draudimas
  lv: mājokļa apdrošināšana, īpašuma apdrošināšana, mājas apdrošināšana, dzīvokļa apdrošināšana
  mt: assigurazzjoni tad-dar, assigurazzjoni tal-proprjetà, insurance tad-dar
  nl: woonverzekering, opstalverzekering, brandverzekering, woningverzekering
  pl: ubezpieczenie mieszkania, ubezpieczenie domu, ubezpieczenie nieruchomości
  pt: seguro de habitação, seguro multirriscos, seguro da casa, multirriscos
  ro: asigurare de locuință, asigurarea locuinței, asigurare casă, asigurare apartament, asigurare obligatorie locuință
  sk: poistenie nehnuteľnosti, poistenie domu, poistenie bytu
  sl: zavarovanje doma, zavarovanje premoženja, stanovanjsko zavarovanje, zavarovanje hiše, zavarovanje stanovanja
  sv: hemförsäkring, villaförsäkring, villahemförsäkring, bostadsförsäkring
  see: insurance, housing, contents insurance
  see fi: palovakuutus
  see fr: assurance des biens
  see hu: vagyonbiztosítás
  see pl: ubezpieczenie majątkowe
  see ro: PAD
  broader: insurance

contents insurance:
  bg: застраховка на домашно имущество
  cs: pojištění domácnosti
  da: indboforsikring
  de: Hausratversicherung
  el: ασφάλιση περιεχομένου
  en: contents insurance
  es: seguro de contenido
  et: koduse vara kindlustus
  fi: irtaimistovakuutus
  fr: assurance du mobilier
  ga: árachas inneachair
  hr: osiguranje kućanstva
  hu: ingóságbiztosítás
  it: assicurazione del contenuto
  lt: namų turto draudimas
  lv: mantas apdrošināšana
  mt: assigurazzjoni tal-kontenut
  nl: inboedelverzekering
  pl: ubezpieczenie ruchomości domowych
  pt: seguro de recheio
  ro: asigurarea bunurilor
  sk: poistenie domácnosti
  sl: zavarovanje stanovanjske opreme
  sv: lösöreförsäkring
  see: home insurance
  broader: home insurance

life insurance:
  bg: застраховка живот, животозастраховане
  cs: životní pojištění, životko
  da: livsforsikring
  de: Lebensversicherung, Risikolebensversicherung, Lebensversicherer
  el: ασφάλεια ζωής, ασφάλιση ζωής
  en: life insurance, life assurance
  es: seguro de vida
  et: elukindlustus, elukindlustused
  fi: henkivakuutus, henkivakuutuksen
  fr: assurance vie, assurance décès
  ga: árachas saoil
  hr: životno osiguranje
  hu: életbiztosítás
  it: assicurazione vita, assicurazione sulla vita, polizza vita
  lt: gyvybės draudimas
  lv: dzīvības apdrošināšana
  mt: assigurazzjoni tal-ħajja
  nl: levensverzekering
  pl: ubezpieczenie na życie
  pt: seguro de vida
  ro: asigurare de viață, asigurări de viață
  sk: životné poistenie
  sl: življenjsko zavarovanje
  sv: livförsäkring
  see: insurance, pension
  see es: seguro de decesos
  broader: insurance

insurance claim:
  bg: застрахователна щета, застрахователно обезщетение, обезщетение от застраховател, заявяване на щета
  cs: pojistná událost, likvidace škod, hlášení škody
  da: skadesanmeldelse, skadebehandling, forsikringssag, anmelde skade, skadeanmeldelse, erstatning fra forsikring
  de: Schadenmeldung, Versicherungsschaden, Schadenregulierung, Schaden melden, Versicherungsfall, Schadensfall, Schadensfälle
  el: αποζημίωση ασφάλισης, δήλωση ζημίας, ασφαλιστική αποζημίωση, δήλωση ατυχήματος
  en: insurance claim, claims handling, make a claim
  es: siniestro de seguro, reclamación al seguro, parte de accidente, dar parte, ?siniestro
  et: kahjukäsitlus, kindlustushüvitis, kahjuavaldus, kindlustusjuhtum, kahjuavaldused
  fi: vahinkoilmoitus, vakuutuskorvaus, korvaushakemus, ilmoita vahingosta, korvausvaatimus, vahinkoilmoituksen, vakuutuskorvauksen
  fr: sinistre d'assurance, déclaration de sinistre, indemnité d'assurance
  ga: éileamh árachais
  hr: prijava štete, odštetni zahtjev, prijaviti štetu, naknada štete osiguranje
  hu: kárbejelentés, kárrendezés, kárt bejelenteni, káresemény
  it: sinistro assicurativo, denuncia di sinistro, ?sinistri, indennizzo
  lt: draudimo išmoka, žalų administravimas, draudžiamasis įvykis
  lv: apdrošināšanas atlīdzība, atlīdzības pieteikums, apdrošināšanas gadījums
  mt: klejm tal-assigurazzjoni
  nl: schadeclaim, schademelding, schade melden, schadegeval
  pl: zgłoszenie szkody, likwidacja szkód, ubezpieczenie szkoda
  pt: participação de sinistro, sinistro, participar acidente
  ro: daună asigurare, dosar de daună
  sk: poistná udalosť, likvidácia škôd, hlásenie škody
  sl: škodni zahtevek, prijava škode, prijaviti škodo
  sv: skadeanmälan, försäkringsersättning, skadereglering, anmäla skada, försäkringsärende
  see: insurance, traffic accident, damages
  see bg: щета
  see hr: šteta
  see hu: kárfelmérés
  see it: constatazione amichevole
  see lt: žala
  see pl: szkoda komunikacyjna
  see pt: declaração amigável
  see ro: constatare amiabilă, daune
  see sl: škoda

tax:
  bg: данък, данъци, данъчен, данъчно облагане, облагане
  cs: daň, daně, daňový
  da: skat, skatter, afgift, beskatning, betale skat
  de: Steuer, Steuern, Abgaben, Besteuerung, versteuern
  el: φόρος, φόροι, φορολογία, φορολογικός
  en: tax, taxes, taxation, fiscal
  es: impuesto, impuestos, fiscalidad, tributo, tributario, tasas e impuestos
  et: maks, maksud, maksustamine, maksustamise
  fi: vero, verot, verotus, verotuksen
  fr: impôt, impôts, taxe, fiscalité, taxes, fiscal
  ga: cáin, cánachas, cánacha, cánach, cánachais
  hr: porez, porezi, oporezivanje, porezni
  hu: adó, adók, adózás, adózni, adófizetés
  it: tassa, imposta, tasse, tributi, fiscale, tributario
  lt: mokestis, mokesčiai, apmokestinimas, mokestinis
  lv: nodoklis, nodokļi
  mt: taxxa, taxxi, tassazzjoni
  nl: belasting, belastingen, fiscaal, taks
  pl: podatek, podatki, opodatkowanie
  pt: imposto, impostos, fiscalidade, tributo, tributário, fiscais, taxas e impostos
  ro: impozit, impozite, fiscalitate, taxe și impozite, contribuții fiscale
  sk: daň, dane, daňový
  sl: davek, davki, obdavčitev, davčni, obdavčitve
  sv: skatt, skatter, beskattning, beskatta
  see: value added tax, income tax, tax return, tax office, tax rate, taxpayer
  see da: skattekort
  see el: εφορίες και φόροι
  see fi: verokortti
  see sv: skattetabell

value added tax:
  bg: ДДС, данък върху добавената стойност, ставка на ДДС
  cs: DPH, daň z přidané hodnoty, sazba DPH
  da: moms, merværdiafgift, momssats, VAT
  de: Mehrwertsteuer, Umsatzsteuer, MwSt, USt
  el: ΦΠΑ, φόρος προστιθέμενης αξίας, συντελεστής ΦΠΑ
  en: value added tax, VAT
  es: IVA, impuesto sobre el valor añadido, tipo de IVA, impuesto del valor
  et: käibemaks, KM, käibemaksu
  fi: arvonlisävero, ALV, ALV-prosentti, liikevaihtovero
  fr: TVA, taxe sur la valeur ajoutée, taux de TVA
  ga: CBL, cáin bhreisluacha, VAT
  hr: PDV, porez na dodanu vrijednost, stopa PDV-a
  hu: áfa, általános forgalmi adó, áfakulcs, forgalmi adó
  it: IVA, imposta sul valore aggiunto, aliquota IVA
  lt: PVM, pridėtinės vertės mokestis
  lv: PVN, pievienotās vērtības nodoklis
  mt: VAT, taxxa fuq il-valur miżjud
  nl: btw, belasting over de toegevoegde waarde, omzetbelasting, btw-tarief, btw-tarieven
  pl: VAT, podatek od towarów i usług, podatek od wartości dodanej, stawka VAT, podatek VAT
  pt: IVA, imposto sobre o valor acrescentado, taxa de IVA, IVA intracomunitário
  ro: TVA, taxa pe valoarea adăugată, cota de TVA
  sk: DPH, daň z pridanej hodnoty, sadzba DPH
  sl: DDV, davek na dodano vrednost, stopnja DDV, davek DDV
  sv: moms, mervärdesskatt, momssats
  see: tax, invoice, tax number, VAT number
  broader: tax
  see cs: plátce DPH
  see da: momsregistrering, momsangivelse
  see en: sales tax
  see fi: ALV-ilmoituksen
  see hu: áfabevallás
  see ro: plătitor de TVA
  see sk: platca DPH
  see sv: momsdeklaration

income tax:
  bg: данък върху доходите, подоходен данък, ДОД
  cs: daň z příjmů
  da: indkomstskat
  de: Einkommensteuer, Einkommenssteuer
  el: φόρος εισοδήματος, φορολογία εισοδήματος
  en: income tax, tax on income
  es: IRPF, impuesto sobre la renta
  et: tulumaks, tulumaksumäär, tulumaksu
  fi: tulovero, ansiotulovero
  fr: impôt sur le revenu
  ga: cáin ioncaim
  hr: porez na dohodak, dohodak porez
  hu: jövedelemadó, SZJA, személyi jövedelemadó
  it: IRPEF, imposta sul reddito, tassa sul reddito
  lt: pajamų mokestis, GPM, gyventojų pajamų mokestis, pajamų mokesčio
  lv: ienākuma nodoklis, iedzīvotāju ienākuma nodoklis, IIN
  mt: taxxa fuq l-introjtu, income tax
  nl: inkomstenbelasting, personenbelasting
  pl: podatek dochodowy, PIT, podatek PIT, podatek od dochodu
  pt: IRS, imposto sobre o rendimento, imposto de renda
  ro: impozit pe venit
  sk: daň z príjmov, zdanenie príjmu
  sl: dohodnina, davek od dohodkov, dohodninski
  sv: inkomstskatt
  see: tax, tax return, income, corporation tax, wage tax, tax bracket, withholding tax
  broader: tax
  see cs: zdanění mezd
  see da: kommuneskat, topskat, bundskat
  see de: Steuerklasse
  see el: φορολογικοί συντελεστές
  see et: tulumaksuvaba miinimum
  see fi: kunnallisveroprosentti, ansiotulot
  see ga: ÍMAT, MSU
  see hu: kata
  see it: tasse sul lavoro
  see lt: NPD
  see ro: impozit microîntreprindere
  see sv: kommunalskatt, statlig skatt

corporation tax:
  bg: корпоративен данък, данък печалба
  cs: daň z příjmů právnických osob
  da: selskabsskat
  de: Körperschaftsteuer
  el: φόρος εταιρειών
  en: corporate tax, corporation tax
  es: impuesto de sociedades
  et: ettevõtte tulumaks
  fi: yhteisövero
  fr: impôt sur les sociétés
  ga: cáin chorparáideach
  hr: porez na dobit
  hu: társasági adó, TAO
  it: IRES, imposta sulle società
  lt: pelno mokestis, pelno mokesčio
  lv: uzņēmumu ienākuma nodoklis
  mt: taxxa fuq il-kumpaniji
  nl: vennootschapsbelasting
  pl: CIT, podatek CIT, podatek od osób prawnych
  pt: IRC
  ro: impozit pe profit
  sk: daň z príjmov právnických osôb
  sl: davek od dobička
  sv: bolagsskatt
  see: income tax, wage tax, tax bracket, withholding tax
  broader: tax

property tax:
  bg: данък сгради, данък върху недвижимите имоти, данък жилище
  cs: daň z nemovitosti
  da: ejendomsskat, grundskyld, boligskat, ejendomsværdiskat
  de: Grundsteuer
  el: ΕΝΦΙΑ, φόρος ακίνητης περιουσίας, φόρος ακινήτων, τέλη ακίνητης περιουσίας
  en: property tax, council tax, real estate tax, land tax
  es: IBI, impuesto sobre bienes inmuebles, ?contribución, recibo del IBI
  et: maamaks, maamaksu
  fi: kiinteistövero
  fr: taxe foncière
  ga: cáin mhaoine áitiúil, CMÁ, cáin mhaoine
  hr: porez na nekretnine
  hu: építményadó, ingatlanadó, telekadó
  it: IMU, imposta sugli immobili, ICI, tassa sulla casa, imposta municipale
  lt: nekilnojamojo turto mokestis, žemės mokestis, NT mokestis, žemės mokesčio
  lv: nekustamā īpašuma nodoklis, NĪN
  mt: taxxa fuq il-proprjetà
  nl: onroerendezaakbelasting, ozb, onroerende voorheffing, ozb-aanslag
  pl: podatek od nieruchomości
  pt: IMI, imposto municipal sobre imóveis, imposto da casa
  ro: impozit pe clădiri, impozit casă, impozit teren
  sk: daň z nehnuteľností
  sl: davek na nepremičnine, NUSZ
  sv: fastighetsskatt, fastighetsavgift
  see: tax, real estate, property transfer tax, local tax, cadastral value, stamp duty, vehicle tax
  see el: δημοτικά τέλη
  see en: business rates
  see fr: taxe d'habitation
  see hr: komunalna naknada
  see pt: caderneta predial
  see ro: impozite și taxe
  broader: tax

local tax:
  bg: местни данъци
  cs: místní poplatky
  da: kommunale skatter
  de: Gemeindesteuern, Gemeindesteuer, Kommunalsteuer, kommunale Steuern, Kommunalabgaben, Gemeindeabgaben
  el: δημοτικοί φόροι
  en: local tax, municipal tax
  es: tasas municipales, impuestos municipales, impuestos locales, tributos locales
  et: kohalikud maksud
  fi: kunnallisvero
  fr: impôts locaux, fiscalité locale
  ga: cánacha áitiúla
  hr: lokalni porezi
  hu: helyi adó
  it: tributi locali, imposte comunali, tasse comunali
  lt: vietiniai mokesčiai
  lv: vietējie nodokļi
  mt: taxxi lokali
  nl: lokale belastingen, stadsbelasting, gemeentebelasting
  pl: podatki lokalne
  pt: impostos locais
  ro: impozite locale, taxe locale
  sk: miestne dane
  sl: lokalni davki
  sv: lokala skatter
  see: property tax, tax, local charges, tax surcharge, tax bylaw
  broader: tax

excise duty:
  bg: акциз
  cs: spotřební daň
  da: punktafgift
  de: Verbrauchsteuer, Verbrauchssteuer
  el: ειδικός φόρος κατανάλωσης
  en: excise duty
  es: impuestos especiales
  et: aktsiis, aktsiisimaks, aktsiisimaksu
  fi: valmistevero
  fr: accise, droits d'accise
  ga: dleacht mháil
  hr: trošarina, trošarine
  hu: jövedéki adó
  it: accisa, accise
  lt: akcizas, akcizai
  lv: akcīzes nodoklis, akcīze
  mt: dazju tas-sisa, sisa
  nl: accijns, accijnzen
  pl: akcyza, podatek akcyzowy
  pt: imposto especial de consumo
  ro: acciză, accize
  sk: spotrebná daň
  sl: trošarina, trošarine
  sv: punktskatt, accis
  see: tax, customs, environmental tax, vehicle tax, fuel tax, energy tax, tobacco tax, alcohol duty
  see da: registreringsafgift
  broader: tax

vehicle tax:
  bg: данък за кола, данък МПС
  cs: silniční daň
  da: bilafgift, grøn ejerafgift
  de: Kfz-Steuer, Kraftfahrzeugsteuer
  el: τέλη κυκλοφορίας
  en: vehicle tax
  es: impuesto de circulación, impuesto de vehículos, IVTM
  et: automaks, automaksu
  fi: ajoneuvovero, autovero
  fr: taxe sur les véhicules
  ga: mótarcháin
  hr: porez na motorna vozila
  hu: gépjárműadó
  it: bollo auto, tassa automobilistica, tasse automobilistiche, tassa auto
  lt: transporto priemonių mokestis
  lv: transportlīdzekļa ekspluatācijas nodoklis
  mt: taxxa fuq il-vetturi
  nl: motorrijtuigenbelasting, wegenbelasting, verkeersbelasting
  pl: podatek od środków transportowych, podatek od samochodów
  pt: IUC, imposto de circulação, selo do carro, imposto automóvel
  ro: impozit auto, impozit mașină, taxă auto
  sk: daň z motorových vozidiel
  sl: davek na motorna vozila
  sv: fordonsskatt, bilskatt
  see: excise duty, tax, property tax, environmental tax, energy tax, fuel tax
  broader: tax

tax return:
  bg: данъчна декларация, подаване на декларация, годишна данъчна декларация
  cs: daňové přiznání, podání daní, přiznání k dani
  da: selvangivelse
  de: Steuererklärung, Steuer machen
  el: φορολογική δήλωση, Ε1, δήλωση φόρου
  en: tax return, tax declaration, file taxes, self assessment tax
  es: declaración de la renta, declaración de impuestos, borrador de renta, declarar la renta
  et: tuludeklaratsioon, maksudeklaratsioon
  fi: veroilmoitus, veroehdotus, veroilmoituksen
  fr: déclaration de revenus, déclaration d'impôts, déclaration fiscale
  ga: tuairisceán cánach, tuairisceáin chánach
  hr: porezna prijava, prijava poreza
  hu: adóbevallás, bevallás
  it: dichiarazione dei redditi, modello 730, 730, modello redditi
  lt: mokesčių deklaracija, pajamų deklaracija, deklaravimas, deklaracija
  lv: nodokļu deklarācija, gada ienākumu deklarācija, deklarācija
  mt: formola tat-taxxa, dikjarazzjoni tat-taxxa, tax return
  nl: belastingaangifte, aangifte inkomstenbelasting, aangifte doen, belastingbrief, belastingbrieven
  pl: zeznanie podatkowe, deklaracja podatkowa, PIT-37, rozliczenie PIT, rozliczenie podatku, rozliczyć PIT
  pt: declaração de impostos, declaração de IRS, entregar IRS, IRS automático, declarar IRS
  ro: declarație fiscală, declarație de impunere, declarația unică, declarații fiscale
  sk: daňové priznanie, podať daňové, podanie daní
  sl: davčna napoved, davčni obračun, napoved za odmero dohodnine, napoved dohodnine
  sv: inkomstdeklaration, skattedeklaration, deklaration, deklarera
  see: tax, income tax, tax adviser, tax refund, accounting, tax assessment
  see da: forskudsopgørelse, TastSelv, skatteopgørelse
  see el: Ε9
  see es: gestoría
  see et: e-maksuamet, e-maksuameti
  see fi: OmaVero
  see it: CAF
  see lv: EDS
  see pt: reembolso de IRS

tax adviser:
  bg: данъчен консултант
  cs: daňový poradce
  da: skatterådgiver
  de: Steuerberater
  el: φοροτεχνικός
  en: tax adviser, tax consultant
  es: asesor fiscal
  et: maksunõustaja
  fi: veroneuvoja
  fr: conseiller fiscal
  ga: comhairleoir cánach
  hr: porezni savjetnik
  hu: adótanácsadó
  it: commercialista
  lt: mokesčių konsultantas
  lv: nodokļu konsultants
  mt: konsulent tat-taxxa
  nl: belastingadviseur, belastingconsulent
  pl: doradca podatkowy
  pt: consultor fiscal
  ro: consultant fiscal
  sk: daňový poradca
  sl: davčni svetovalec
  sv: skatterådgivare
  see: tax return, tax assessment, tax refund

tax office:
  bg: НАП, данъчна служба, данъчна администрация, данъчни, НАП офис
  cs: finanční úřad, finanční správa, finančák, berňák
  da: skatteforvaltning, skattestyrelsen, Told og Skat
  de: Finanzamt, Steuerverwaltung, Steuerbehörde
  el: εφορία, ΔΟΥ, φορολογική αρχή, ΑΑΔΕ
  en: tax office, tax authority, revenue service, taxman, inland revenue, tax administration
  es: Agencia Tributaria, hacienda, administración tributaria, AEAT, oficina de hacienda
  et: maksuamet, maksu- ja tolliamet, EMTA, maksuameti
  fi: verovirasto, verohallinto, verotoimisto, verottajan toimisto, verohallinnon, verottaja
  fr: service des impôts, administration fiscale, centre des impôts, trésor public, DGFiP
  ga: oifig cánach, na Coimisinéirí Ioncaim, Revenue
  hr: porezna uprava, porezni ured
  hu: adóhatóság, adóhivatal, NAV, Nemzeti Adó-hivatal
  it: agenzia delle entrate, ufficio delle imposte, ufficio tributi, fisco
  lt: mokesčių inspekcija, VMI, mokesčių inspekcijos paslaugos
  lv: valsts ieņēmumu dienests, VID
  mt: uffiċċju tat-taxxa, awtorità tat-taxxa, CFR, Kummissarju tat-Taxxi
  nl: belastingdienst, belastingkantoor, FOD Financiën, fiscale dienst, fiscus
  pl: urząd skarbowy, administracja skarbowa, skarbówka, izba skarbowa, skarbówek, fiskus
  pt: autoridade tributária, serviço de finanças, repartição de finanças, AT, repartições de finanças
  ro: ANAF, administrație fiscală, administrația financiară, Finanțe Publice, fisc
  sk: daňový úrad, finančná správa, daniari
  sl: finančna uprava, FURS, davčni urad, durs, finančni urad
  sv: skatteverket, skattemyndighet
  see: tax, tax return, tax rate
  see el: taxisnet
  see fr: trésorerie municipale
  see ga: ROS
  see hr: ePorezna
  see lt: i.MAS
  see pt: portal das finanças
  see ro: Spațiul Privat Virtual, SPV

tax evasion:
  bg: укриване на данъци, данъчна измама
  cs: daňový únik, daňový podvod, daňové úniky
  da: skatteunddragelse, skattesvig, skattesnyd
  de: Steuerhinterziehung, Steuerbetrug, Steuerflucht
  el: φοροδιαφυγή, φορολογική απάτη
  en: tax evasion, tax fraud
  es: evasión fiscal, fraude fiscal, fraude a hacienda, evadir impuestos, defraudar
  et: maksupettus, maksudest kõrvalehoidumine, maksupettused
  fi: veronkierto, veropetos, verovilppi, veronkierron, veropetoksen
  fr: évasion fiscale, fraude fiscale, ?évasion, fraude aux impôts, fraudeur fiscal
  ga: imghabháil cánach, calaois chánach
  hr: utaja poreza, porezna prijevara
  hu: adócsalás
  it: evasione fiscale, frode fiscale, evasore fiscale, evadere le tasse
  lt: mokesčių vengimas, mokesčių slėpimas
  lv: izvairīšanās no nodokļiem, nodokļu krāpšana
  mt: evażjoni tat-taxxa, frodi tat-taxxa
  nl: belastingontduiking, belastingfraude
  pl: uchylanie się od opodatkowania, oszustwo podatkowe
  pt: evasão fiscal, fraude fiscal, fuga aos impostos, fraudes fiscais
  ro: evaziune fiscală, fraudă fiscală, evazioniști, evaziune
  sk: daňový únik, daňový podvod
  sl: davčna utaja, davčna goljufija
  sv: skatteflykt, skattefusk, skattebrott, skattesmitning
  see: tax, tax avoidance, tax haven, fraud, money laundering
  broader: crime
  see da: sorte penge
  see de: Schwarzgeld
  see fi: pimeät rahat
  see hu: áfacsalás, feketepénz
  see nl: zwart geld
  see sv: svarta pengar

tax avoidance:
  bg: избягване на данъци
  cs: vyhýbání se daňovým povinnostem
  da: skatteundgåelse
  de: Steuervermeidung
  el: φοροαποφυγή
  en: tax avoidance
  es: elusión fiscal
  et: maksude vältimine
  fi: verojen välttely
  fr: optimisation fiscale
  ga: seachaint cánach
  hr: izbjegavanje poreza
  hu: adóelkerülés
  it: elusione fiscale
  lt: agresyvus mokesčių planavimas
  lv: nodokļu apiešana
  mt: evitar tat-taxxa
  nl: belastingontwijking
  pl: unikanie opodatkowania
  pt: elisão fiscal
  ro: evitarea obligațiilor fiscale
  sk: vyhýbanie sa daňovým povinnostiam
  sl: izogibanje davkom
  sv: aggressiv skatteplanering
  see: tax evasion, tax haven

tax haven:
  bg: данъчен рай
  cs: daňový ráj
  da: skattely
  de: Steueroase
  el: φορολογικός παράδεισος
  en: tax haven
  es: paraíso fiscal
  et: maksuparadiis
  fi: veroparatiisi
  fr: paradis fiscal
  ga: tearmann cánach
  hr: porezna oaza
  hu: adóparadicsom
  it: paradiso fiscale
  lt: mokesčių rojus
  lv: nodokļu paradīze
  mt: rifuġju fiskali
  nl: belastingparadijs
  pl: raj podatkowy
  pt: paraíso fiscal
  ro: paradis fiscal
  sk: daňový raj
  sl: davčna oaza
  sv: skatteparadis
  see: tax evasion, tax avoidance

accounting:
  bg: счетоводство, счетоводител, счетоводна къща, счетоводен, счетоводни
  cs: účetnictví, účetní, účetní firma, účtování
  da: regnskab, bogføring, bogholderi, bogføre, bogholder
  de: Buchhaltung, Buchführung, Rechnungswesen, Buchhaltungsbüro, Finanzbuchhaltung, Fibu
  el: λογιστική, λογιστής, λογιστικές υπηρεσίες, λογιστικό γραφείο, λογιστικά
  en: accounting, bookkeeping, accountant
  es: contabilidad, contable, llevar la contabilidad, asesoría contable
  et: raamatupidamine, raamatupidaja, raamatupidamisteenus, raamatupidamisbüroo, raamatupidamise, raamatupidamisteenused
  fi: kirjanpito, taloushallinto, kirjanpitäjä, tilitoimisto, kirjanpitotoimisto, kirjanpidon, taloushallinnon
  fr: comptabilité, tenue de comptes, expert-comptable, compta, comptable
  ga: cuntasaíocht, cuntasóir, cuntasóirí, leabharchoimeád, cuntasaíochta, cuntasóra
  hr: računovodstvo, knjigovodstvo, računovođa, knjigovođa, računovodstveni, računovodstveni servis
  hu: könyvelés, számvitel, könyvelő, könyvelni, könyvelőiroda
  it: contabilità, tenuta dei conti, ragioneria, ragioniere, ragionieri
  lt: buhalterija, buhalterinė apskaita, buhalteris, buhalterinės paslaugos, buhalteriai, apskaita
  lv: grāmatvedība, grāmatvedis, grāmatveži
  mt: kontabilità, accountant, accountants, kontabbiltà, bookkeeping
  nl: boekhouding, accountancy, boekhouder, accountant, boekhoudkantoor, administratiekantoor
  pl: księgowość, rachunkowość, księgowy, biuro rachunkowe, rachunkowy
  pt: contabilidade, contabilista, contabilista certificado, contador, escrituração
  ro: contabilitate, contabil, firmă de contabilitate, expert contabil
  sk: účtovníctvo, účtovník, účtovníčka, účtovná firma, účtovať, účtovníci, účtovníčok
  sl: računovodstvo, knjigovodstvo, računovodja, knjigovodja, računovodski, računovodski servis
  sv: bokföring, redovisning, redovisningskonsult, bokföra, redovisningsbyrå, bokföringsbyrå
  see: annual accounts, invoice, financial audit, business software, accounting software, accountant
  see da: revisor
  see it: prima nota

invoice:
  bg: фактура, фактуриране, издавам фактура
  cs: faktura, fakturace, účet za služby, fakturovat
  da: faktura, fakturering, regning
  de: Rechnung, Rechnungsstellung, Faktura
  el: τιμολόγιο, τιμολόγηση, τιμολόγια, παραστατικά
  en: invoice, billing
  es: factura, facturación
  et: arve, arveldamine, arveldamise
  fi: lasku, laskutus, laskuttaminen, laskutuksen, laskuttamisen
  fr: facture, facturation
  ga: sonrasc, sonraisc, billí
  hr: fakturiranje, ?račun, faktura, izdati račun
  hu: számla, számlázás, számlát kiállítani
  it: fattura, fatturazione, fatture, fatturare
  lt: sąskaita faktūra, sąskaitų išrašymas, sąskaitos
  lv: rēķins, rēķinu izrakstīšana
  mt: fattura, invoice, kont tal-ħlas
  nl: factuur, facturatie
  pl: faktura, fakturowanie, wystawić fakturę, rachunek za usługę, fakturować
  pt: fatura, faturação, fatura-recibo, nota fiscal
  ro: factură, facturare
  sk: faktúra, fakturácia, fakturovať, účet za služby, fakturácií
  sl: fakturiranje, ?račun, faktura, izdati račun
  sv: faktura, fakturering, fakturera kund, räkningar
  see: e-invoicing, payment, accounting, receipt, value added tax, Peppol, XRechnung, ZUGFeRD
  see de: Lieferantenrechnungen
  see lv: pavadzīme
  see nl: UBL, rekeningen betalen

e-invoicing:
  bg: електронна фактура
  cs: elektronická faktura
  da: e-faktura
  de: E-Rechnung
  el: ηλεκτρονικό τιμολόγιο, e-invoicing, ηλεκτρονική τιμολόγηση
  en: e-invoicing, electronic invoice
  es: factura electrónica
  et: e-arve
  fi: verkkolasku, sähköinen lasku
  fr: facture électronique, e-facture
  ga: ríomhshonrascadh
  hr: e-račun
  hu: e-számla, elektronikus számla
  it: fatturazione elettronica
  lt: elektroninė sąskaita
  lv: e-rēķins
  mt: fatturazzjoni elettronika
  nl: e-facturatie, e-factuur
  pl: e-faktura, fakturowanie elektroniczne
  pt: fatura eletrónica
  ro: e-factura, factură electronică
  sk: elektronická faktúra
  sl: e-račun
  sv: e-faktura
  see: invoice, XRechnung, Peppol, invoicing software
  broader: invoice

XRechnung:
  bg: XRechnung
  cs: XRechnung
  da: XRechnung
  de: XRechnung
  el: XRechnung
  en: XRechnung
  es: XRechnung
  et: XRechnung
  fi: XRechnung
  fr: XRechnung
  ga: XRechnung
  hr: XRechnung
  hu: XRechnung
  it: XRechnung
  lt: XRechnung
  lv: XRechnung
  mt: XRechnung
  nl: XRechnung
  pl: XRechnung
  pt: XRechnung
  ro: XRechnung
  sk: XRechnung
  sl: XRechnung
  sv: XRechnung
  see: e-invoicing, invoice
  broader: e-invoicing

Peppol:
  bg: Peppol
  cs: Peppol
  da: Peppol
  de: Peppol
  el: Peppol
  en: Peppol
  es: Peppol
  et: Peppol
  fi: Peppol
  fr: Peppol
  ga: Peppol
  hr: Peppol
  hu: Peppol
  it: Peppol
  lt: Peppol
  lv: Peppol
  mt: Peppol
  nl: Peppol
  pl: Peppol
  pt: Peppol
  ro: Peppol
  sk: Peppol
  sl: Peppol
  sv: Peppol
  see: e-invoicing, invoice
  broader: e-invoicing

receipt:
  bg: касова бележка, разписка, касов бон
  cs: účtenka, stvrzenka, paragon, účtenek, stvrzenek
  da: kvittering, bon, bilag
  de: Quittung, Kassenbon, ?Beleg, Kassenzettel
  el: απόδειξη πληρωμής, απόδειξη
  en: receipt, till receipt
  es: recibo, tique de compra, ?ticket, tique
  et: kviitung, ostutšekk, tšekk, kuludokument
  fi: kuitti, kuitit
  fr: reçu, ticket de caisse, ?reçus, ?ticket, justificatif d'achat
  ga: admháil íocaíochta, admháil, admhálacha, admhála
  hr: potvrda o plaćanju, fiskalni račun
  hu: nyugta, blokk, bizonylat, bizonylatok
  it: ricevuta, scontrino
  lt: kvitas, čekis
  lv: kvīts, čeks
  mt: riċevuta, receipt
  nl: kassabon, betaalbewijs, ?bon, bonnetje, kasticket, kwitantie, ontvangstbewijs
  pl: paragon, pokwitowanie
  pt: recibo, talão, talões, fatura simplificada
  ro: chitanță, bon fiscal, bonuri fiscale, bon, bonuri
  sk: pokladničný blok, potvrdenka, bloček, pokladničný doklad, potvrdeniek
  sl: potrdilo o plačilu, blagajniški račun, paragon
  sv: kvitto, kvitton
  see: invoice, accounting, point of sale, expense claim, travel expenses

expense claim:
  bg: разходи за командировка, командировъчни
  cs: cestovní výdaje, cesťák
  da: rejseafregning, udlæg
  de: Spesenabrechnung, Reisekostenabrechnung
  el: έξοδα ταξιδίου, οδοιπορικά έξοδα
  en: expense claim, travel expenses
  es: nota de gastos, gastos de viaje
  et: kuluaruanne, kuluaruande, kuluaruanded
  fi: matkalasku, kulukorvaus, kulukorvaukset, kululasku
  fr: note de frais
  ga: costais taistil
  hr: putni troškovi, putni nalog
  hu: költségelszámolás, kiküldetés elszámolás
  it: nota spese, rimborso spese
  lt: komandiruotės išlaidos
  lv: komandējuma izdevumi
  mt: spejjeż tal-ivvjaġġar
  nl: onkostendeclaratie, declareren
  pl: rozliczenie delegacji, ?delegacja
  pt: despesas de deslocação, ajudas de custo
  ro: decont de cheltuieli, decont
  sk: cestovné výdavky, cestovný príkaz
  sl: potni stroški, potni nalog
  sv: reseräkning, utlägg, reseersättning, utläggshantering
  see: receipt, travel expenses

annual accounts:
  bg: годишен финансов отчет
  cs: účetní závěrka, účetních závěrek
  da: årsregnskab
  de: Jahresabschluss
  el: οικονομικές καταστάσεις
  en: annual accounts, financial statements
  es: cuentas anuales, estados financieros
  et: majandusaasta aruanne
  fi: tilinpäätös, tilinpäätökset
  fr: comptes annuels, états financiers
  ga: cuntais bhliantúla
  hr: godišnji financijski izvještaj, godišnje financijsko izvješće, GFI
  hu: éves beszámoló, pénzügyi kimutatás
  it: bilancio d'esercizio, bilancio aziendale, ?bilancio, ?bilanci, bilancio di esercizio
  lt: finansinė atskaitomybė
  lv: gada pārskats, finanšu pārskats
  mt: kontijiet annwali
  nl: jaarrekening
  pl: sprawozdanie finansowe
  pt: contas anuais, demonstrações financeiras, relatório e contas
  ro: situații financiare
  sk: účtovná závierka, účtovných závierok
  sl: letni računovodski izkazi
  sv: årsredovisning, bokslut, årsbokslut
  see: accounting, financial audit, annual report, balance sheet, company register, profit and loss account
  broader: financial reporting
  see fr: liasse fiscale
  see pt: balancete, IES

balance sheet:
  bg: счетоводен баланс
  cs: rozvaha
  da: ?balance
  de: ?Bilanz, Vermögensrechnung
  el: ισολογισμός, ετήσιος ισολογισμός
  en: balance sheet
  es: balance contable, ?balance, balance de situación
  et: bilanss
  fi: tase
  fr: bilan comptable, ?bilan
  ga: clár comhardaithe
  hr: bilanca
  hu: ?mérleg
  it: stato patrimoniale
  lt: balansas
  lv: bilance
  mt: karta tal-bilanċ
  nl: ?balans, balansen
  pl: ?bilans
  pt: balanço contabilístico, ?balanço
  ro: bilanț contabil, bilanț, bilanțuri, bilanțul firmei
  sk: súvaha
  sl: bilanca stanja
  sv: balansräkning
  see: annual accounts, annual report, profit and loss account
  broader: annual accounts

annual report:
  bg: годишен доклад
  cs: výroční zpráva
  da: årsrapport, årsberetning
  de: Geschäftsbericht, Jahresbericht
  el: ετήσια έκθεση, απολογισμός
  en: annual report
  es: informe anual
  et: aastaaruanne, aastaaruanded, aastaaruande
  fi: vuosikertomus, toimintakertomus, vuosikertomuksen, toimintakertomuksen
  fr: rapport annuel
  ga: tuarascáil bhliantúil
  hr: godišnje izvješće
  hu: éves jelentés
  it: relazione annuale
  lt: metinė ataskaita
  lv: gada ziņojums
  mt: rapport annwali
  nl: jaarverslag
  pl: raport roczny
  pt: relatório anual
  ro: raport anual
  sk: výročná správa
  sl: letno poročilo
  sv: årsberättelse
  see: annual accounts, balance sheet, profit and loss account
  broader: report

financial audit:
  bg: финансов одит
  cs: účetní audit, finanční audit
  da: regnskabsrevision, finansiel revision
  de: Wirtschaftsprüfung, Wirtschaftsprüfer, Abschlussprüfung, ?Revision
  el: οικονομικός έλεγχος, ορκωτός λογιστής, ορκωτοί ελεγκτές
  en: financial audit, statutory auditor, external audit
  es: auditoría financiera, auditor de cuentas, auditoría de cuentas, auditor financiero
  et: finantsaudit, finantsauditi
  fi: tilintarkastus, tilintarkastaja, tilintarkastuksen
  fr: audit financier, commissaire aux comptes, audit comptable, audit des comptes
  ga: iniúchadh airgeadais
  hr: financijska revizija
  hu: könyvvizsgálat, könyvvizsgáló, könyvvizsgálatok
  it: revisione contabile, revisore dei conti
  lt: finansinis auditas
  lv: finanšu revīzija, zvērināts revidents
  mt: awditjar finanzjarju
  nl: accountantscontrole, financiële audit
  pl: audyt finansowy, biegły rewident, audyt sprawozdania
  pt: auditoria financeira, revisor oficial de contas, revisor de contas, ROC
  ro: audit financiar, cenzor
  sk: finančný audit, účtovný audit
  sl: finančna revizija, revizija letnih izkazov
  sv: ekonomisk revision, räkenskapsrevision
  see: annual accounts, public audit, internal audit, accounting
  broader: audit

internal audit:
  bg: вътрешен одит
  cs: vnitřní audit, interní audit
  da: intern audit, intern revision
  de: internes Audit, interne Revision, Innenrevision
  el: εσωτερικός έλεγχος
  en: internal audit
  es: auditoría interna
  et: siseaudit, siseauditi
  fi: sisäinen tarkastus
  fr: audit interne
  ga: iniúchóireacht inmheánach, iniúchadh inmheánach
  hr: unutarnja revizija, interni audit
  hu: belső ellenőrzés
  it: revisione interna, audit interno
  lt: vidaus auditas
  lv: iekšējais audits
  mt: verifika interna, awditjar intern
  nl: interne audit
  pl: audyt wewnętrzny
  pt: auditoria interna
  ro: audit intern
  sk: interný audit, vnútorný audit
  sl: notranja revizija
  sv: internrevision
  see: financial audit, internal control
  see es: auditorías
  broader: audit

profit:
  bg: печалба
  cs: zisk
  da: overskud, indtjening, gevinst, fortjeneste
  de: Gewinn
  el: κέρδος
  en: profit, ?earnings, profits
  es: beneficio empresarial, ?beneficios, ganancias
  et: kasum
  fi: liikevoitto, voitto
  fr: bénéfice, profits
  ga: brabús, brabúis
  hr: dobit, profit, zarada tvrtke
  hu: nyereség, profit, haszon
  it: utile d'esercizio, profitto, guadagno, ?utili
  lt: pelnas
  lv: peļņa
  mt: profitt, qligħ
  nl: winst, bedrijfsresultaat
  pl: zysk, dochód firmy
  pt: lucro, ganhos
  ro: profit, profituri, câștig
  sk: zisk
  sl: dobiček, dobička
  sv: vinst
  see: business revenue, profitability, cost, annual accounts, sales, profit and loss account, rate of return
  see bg: марж
  see cs: marže, ztráta firmy
  see da: underskud
  see el: ζημίες και κέρδη
  see fi: tappio
  see hr: marža, gubitak
  see hu: veszteség
  see pt: margem de lucro
  see ro: marjă de profit
  see sk: marža
  see sl: marža, izguba
  see sv: förlust

business revenue:
  bg: приходи
  cs: výnosy, příjmy firmy
  da: indtægter
  de: ?Einnahmen, Erlös, ?Ertrag
  el: έσοδα
  en: ?revenue
  es: ?ingresos
  et: tulud
  fi: tuotot
  fr: revenus d'entreprise
  ga: ioncam gnó
  hr: prihodi
  hu: bevétel
  it: ricavi
  lt: įmonės pajamos
  lv: ieņēmumi
  mt: dħul
  nl: ?opbrengsten
  pl: przychody
  pt: ?receitas
  ro: venituri
  sk: výnosy
  sl: prihodki
  sv: intäkter
  see: profit, profit and loss account, rate of return, profitability

profitability:
  bg: рентабилност
  cs: ziskovost
  da: rentabilitet
  de: Rentabilität
  el: κερδοφορία
  en: profitability, profitable
  es: rentabilidad, rentable
  et: kasumlikkus
  fi: kannattavuus, kannattavuuden
  fr: rentabilité, rentable, marge bénéficiaire
  ga: brabúsacht
  hr: profitabilnost
  hu: jövedelmezőség
  it: redditività
  lt: pelningumas
  lv: rentabilitāte
  mt: profittabbiltà
  nl: winstgevendheid, rendabiliteit
  pl: rentowność
  pt: rentabilidade, rentável
  ro: rentabilitate
  sk: ziskovosť
  sl: donosnost, dobičkonosnost
  sv: lönsamhet
  see: profit, rate of return, business revenue, profit and loss account

rate of return:
  bg: доходност
  cs: výnosnost
  da: afkast
  de: Rendite
  el: απόδοση επένδυσης
  en: rate of return, return on investment
  es: retorno de la inversión
  et: tootlus
  fi: sijoituksen tuotto
  fr: retour sur investissement
  ga: toradh ar infheistíocht
  hr: povrat ulaganja
  hu: hozam
  it: ritorno sull'investimento
  lt: investicijų grąža
  lv: ienesīgums
  mt: redditu fuq l-investiment
  nl: ?rendement
  pl: stopa zwrotu
  pt: retorno do investimento
  ro: randamentul investiției
  sk: výnosnosť
  sl: donos naložbe
  sv: avkastning
  see: profitability, profit, business revenue, profit and loss account

payroll:
  bg: ведомост за заплати, ТРЗ
  cs: mzdové účetnictví
  da: lønadministration, lønkørsel
  de: Gehaltsabrechnung, Lohnbuchhaltung, Lohnabrechnung
  el: μισθοδοσία, πληρωμή μισθών
  en: payroll accounting, payrolls, payroll
  es: nómina
  et: palgaarvestus
  fi: palkanlaskenta, palkkahallinto, palkanmaksu, palkkahallinnon
  fr: paie
  ga: párolla
  hr: obračun plaća, isplata plaće
  hu: bérszámfejtés
  it: elaborazione paghe
  lt: darbo užmokesčio apskaita
  lv: algu aprēķins, atalgojuma aprēķins
  mt: payroll
  nl: loonadministratie, salarisadministratie
  pl: lista płac
  pt: processamento salarial, folha de salários, processamento de salários, folha de pagamento
  ro: salarizare, stat de plată
  sk: mzdové účtovníctvo
  sl: obračun plač
  sv: löneadministration, lönehantering
  see: accounting, employment, payslip, salary, human resources software, payroll software, human resources, personnel costs
  see de: Lohnsumme, Beamtengehälter
  see et: palgakalkulaator
  see lv: bruto neto
  see mt: FSS
  see ro: calcul salariu

payslip:
  bg: фиш за заплата
  cs: výplatní páska, výplatních pásek
  da: lønseddel, lønsedler
  de: Lohnzettel
  el: εκκαθαριστικό μισθοδοσίας
  en: payslip, pay slip
  es: recibo de salario
  et: palgateatis
  fi: palkkalaskelma
  fr: bulletin de paie, fiche de paie, fiche de paye, bulletins de salaire
  ga: duillín pá
  hr: platna lista
  hu: bérjegyzék, fizetési jegyzék
  it: busta paga, cedolino
  lt: algalapis
  lv: algas lapiņa
  mt: payslip
  nl: loonstrook, loonbrief
  pl: pasek wynagrodzenia
  pt: recibo de vencimento
  ro: fluturaș de salariu
  sk: výplatná páska, výplatných pások
  sl: plačilna lista
  sv: lönebesked, lönespecifikation
  see: payroll, salary

salary:
  bg: заплата, заплати, възнаграждение, възнаграждения
  cs: mzda, plat, výplata, výplat
  da: løn, lønninger
  de: Gehalt, Lohn, verdienen, verdient, Löhne, Gehälter, Höhe der Löhne, Monatsgehalt
  el: μισθός
  en: salary, wage
  es: salario, sueldo, retribuciones, cuánto gana, cuánto cobra
  et: palk, töötasu, palgad, palga
  fi: palkka, liksa
  fr: salaire, paye
  ga: tuarastal, pá, tuarastail
  hr: plaća
  hu: munkabér, bér
  it: stipendio, salario, retribuzione, stipendi, compensi, emolumenti, trattamento economico
  lt: atlyginimas, darbo užmokestis, alga
  lv: alga, darba samaksa
  mt: salarju, paga
  nl: salaris, loon, salarissen, lonen, bezoldiging, wedde
  pl: płace, wynagrodzenie, pensja, zarobki, ?wypłata, zarabiać, wysokość zarobków, ile zarabia
  pt: salário, vencimento, ordenado
  ro: salariu, salarii, leafă
  sk: mzda, plat, výplata
  sl: plača, zaslužek, izplačilo
  sv: lön
  see: payroll, average wage, income, employment, payslip, personnel costs, minimum wage
  broader: income

fintech:
  bg: финтех, финансови технологии
  cs: fintech, finanční technologie
  da: fintech, finansteknologi
  de: Fintech, Finanztechnologie
  el: fintech, χρηματοοικονομική τεχνολογία
  en: fintech, financial technology
  es: fintech, tecnología financiera
  et: finantstehnoloogia, fintech
  fi: finanssiteknologia, fintech
  fr: fintech, technologie financière
  ga: teicneolaíocht airgeadais, fintech
  hr: fintech, financijska tehnologija
  hu: fintech, pénzügyi technológia
  it: fintech, tecnologia finanziaria
  lt: fintech, finansinės technologijos
  lv: fintech, finanšu tehnoloģijas
  mt: fintech, teknoloġija finanzjarja
  nl: fintech, financiële technologie
  pl: fintech, technologia finansowa
  pt: fintech, tecnologia financeira
  ro: fintech, tehnologie financiară
  sk: fintech, finančné technológie
  sl: fintech, finančna tehnologija
  sv: fintech, finansteknik
  see: open banking, online payment, finance
  see en: embedded finance

financial supervision:
  bg: финансов надзор, банков надзор
  cs: dohled nad finančním trhem, bankovní dohled
  da: finanstilsyn, finansielt tilsyn, banktilsyn
  de: Finanzaufsicht, Bankenaufsicht, BaFin
  el: χρηματοπιστωτική εποπτεία, τραπεζική εποπτεία
  en: financial supervision, banking supervision, financial regulation
  es: supervisión financiera, supervisión bancaria, regulación financiera, CNMV, regulador financiero
  et: finantsjärelevalve, finantsinspektsioon
  fi: finanssivalvonta, pankkivalvonta
  fr: supervision bancaire, surveillance financière, réglementation financière, AMF, ACPR, régulateur financier
  ga: maoirseacht airgeadais, maoirseacht baincéireachta
  hr: financijski nadzor, nadzor banaka
  hu: pénzügyi felügyelet, bankfelügyelet, bankfelügyeleti
  it: vigilanza bancaria, vigilanza finanziaria, regolamentazione finanziaria, CONSOB
  lt: finansų priežiūra, bankų priežiūra
  lv: finanšu uzraudzība, banku uzraudzība
  mt: superviżjoni finanzjarja, superviżjoni bankarja
  nl: financieel toezicht, bankentoezicht
  pl: nadzór finansowy, nadzór bankowy, KNF, Komisja Nadzoru Finansowego
  pt: supervisão financeira, supervisão bancária, CMVM, regulador financeiro
  ro: supraveghere financiară, supraveghere bancară, ASF
  sk: dohľad nad finančným trhom, bankový dohľad
  sl: finančni nadzor, bančni nadzor
  sv: finanstillsyn, finansinspektionen, banktillsyn
  see: central bank, bank, compliance, regulatory reporting
  see cs: bankovní dohled ČNB
  see it: vigilanza assicurativa

public budget:
  bg: бюджет, бюджетен, бюджетни
  cs: rozpočet, rozpočtový, rozpočty
  da: budget, budgetter, offentlige finanser
  de: öffentlicher Haushalt, Haushaltsplan, Haushaltsdaten
  el: προϋπολογισμός
  en: public budget, budget, public finances, government budget, budgets
  es: presupuesto, presupuestos públicos, cuentas públicas
  et: eelarve
  fi: talousarvio, julkinen talous, budjetti
  fr: budget, budget primitif, finances publiques
  ga: buiséad, airgeadas poiblí, buiséid, cáinaisnéis
  hr: proračun, proračunski, budžet
  hu: költségvetés, büdzsé, államháztartás
  it: bilancio pubblico, bilancio di previsione, finanza pubblica
  lt: biudžetas, biudžetinis
  lv: budžets
  mt: baġit, finanzi pubbliċi, budget
  nl: begroting, overheidsfinanciën, overheidsbegroting
  pl: budżet, finanse publiczne
  pt: orçamento, orçamento público
  ro: buget, buget public
  sk: rozpočet, rozpočtový
  sl: proračun, proračunski
  sv: budget, offentliga finanser
  see: municipal budget, state budget, public spending, public debt, tax, municipal finances, revenue, expenditure

state budget:
  bg: държавен бюджет
  cs: státní rozpočet
  da: finanslov
  de: Bundeshaushalt, Staatshaushalt
  el: κρατικός προϋπολογισμός
  en: state budget, national budget
  es: presupuestos generales, presupuestos generales del Estado
  et: riigieelarve
  fi: valtion talousarvio, valtion budjetti
  fr: budget de l'État, loi de finances
  ga: buiséad an stáit
  hr: državni proračun
  hu: állami költségvetés
  it: legge di bilancio, manovra finanziaria, bilancio dello Stato
  lt: valstybės biudžetas
  lv: valsts budžets
  mt: baġit nazzjonali
  nl: rijksbegroting, miljoenennota
  pl: budżet państwa, ustawa budżetowa
  pt: orçamento do Estado, OE
  ro: buget de stat
  sk: štátny rozpočet
  sl: državni proračun
  sv: statsbudget, budgetproposition
  see: public budget, municipal budget, municipal finances
  broader: public budget

municipal budget:
  bg: общински бюджет
  cs: rozpočet obce
  da: kommunebudget, kommunens budget
  de: Stadthaushalt, Gemeindehaushalt, kommunaler Haushalt, Kommunalhaushalt, kommunale Haushaltspläne, Haushalt der Gemeinde, städtischer Haushalt
  el: προϋπολογισμός δήμου
  en: municipal budget, council budget, city budget
  es: presupuesto municipal, presupuesto del ayuntamiento
  et: linna eelarve
  fi: kunnan talousarvio
  fr: budget communal, budget municipal
  ga: buiséad údaráis áitiúil
  hr: proračun grada
  hu: önkormányzati költségvetés
  it: bilancio comunale, bilancio del comune
  lt: savivaldybės biudžetas
  lv: pašvaldības budžets
  mt: baġit tal-kunsill lokali
  nl: gemeentebegroting, stadsbegroting
  pl: budżet gminy, budżet miasta
  pt: orçamento municipal
  ro: buget local, bugetul primăriei
  sk: rozpočet obce
  sl: občinski proračun
  sv: kommunal budget, kommunens budget
  see: public budget, municipal finances, public spending, state budget, final accounts, budget estimate, municipal spending, local government revenue
  broader: public budget

public spending:
  bg: публични разходи, бюджетни разходи, държавни разходи
  cs: veřejné výdaje, výdaje obce
  da: offentlige udgifter
  de: öffentliche Ausgaben, Staatsausgaben, Haushaltsausgaben
  el: δημόσιες δαπάνες, δαπάνες δημοσίου, δημόσια δαπάνη
  en: public spending, government expenditure, public expenditure, spending data
  es: gasto público, gastos del gobierno, gasto municipal
  et: avaliku sektori kulud, riigi kulutused
  fi: julkiset menot, valtion menot
  fr: dépenses publiques, dépenses de l'État, dépenses communales
  ga: caiteachas poiblí, caiteachas rialtais
  hr: javni rashodi, državni rashodi, javna potrošnja
  hu: közkiadások, kormányzati kiadások, állami kiadások
  it: spesa pubblica, spese dello Stato, spese comunali
  lt: viešosios išlaidos, valdžios išlaidos
  lv: valsts izdevumi, budžeta izdevumi
  mt: nefqa pubblika, infiq pubbliku
  nl: overheidsuitgaven, publieke uitgaven
  pl: wydatki publiczne, wydatki budżetowe
  pt: despesa pública, gastos públicos
  ro: cheltuieli publice, cheltuieli bugetare, cheltuieli ale statului
  sk: verejné výdavky, výdavky obce
  sl: javni odhodki, proračunski odhodki, javna poraba
  sv: offentliga utgifter, statens utgifter
  see: public budget, public procurement, subsidy, municipal spending, municipal budget, expenditure
  see de: Steuerverschwendung
  see el: Διαύγεια δαπάνες
  see ro: bani publici

public debt:
  bg: държавен дълг, публичен дълг
  cs: státní dluh, veřejný dluh, dluh státu
  da: statsgæld, offentlig gæld
  de: Staatsverschuldung, Staatsschulden
  el: δημόσιο χρέος
  en: public debt, government debt
  es: deuda pública
  et: riigivõlg, valitsemissektori võlg, riigivõla
  fi: valtionvelka, julkinen velka
  fr: dette publique
  ga: fiachas poiblí
  hr: javni dug
  hu: államadósság
  it: debito pubblico
  lt: valstybės skola
  lv: valsts parāds
  mt: dejn pubbliku
  nl: staatsschuld, overheidsschuld
  pl: dług publiczny
  pt: dívida pública
  ro: datorie publică
  sk: štátny dlh, verejný dlh
  sl: javni dolg
  sv: statsskuld, offentlig skuld
  see: public budget, bond, debt, budget deficit, debt service, government bond
  broader: debt
  see el: δημοσιονομικός

budget deficit:
  bg: бюджетен дефицит
  cs: schodek rozpočtu
  da: budgetunderskud
  de: Haushaltsdefizit, Fehlbetrag
  el: δημοσιονομικό έλλειμμα, έλλειμμα
  en: budget deficit, government deficit
  es: déficit público, déficit presupuestario
  et: eelarvepuudujääk
  fi: budjettialijäämä
  fr: déficit public, déficit budgétaire
  ga: easnamh buiséid
  hr: proračunski manjak
  hu: költségvetési hiány
  it: deficit pubblico, disavanzo
  lt: biudžeto deficitas
  lv: budžeta deficīts
  mt: defiċit tal-baġit
  nl: begrotingstekort, overheidstekort
  pl: deficyt budżetowy, deficyt
  pt: défice orçamental
  ro: deficit bugetar, deficit
  sk: rozpočtový deficit
  sl: proračunski primanjkljaj
  sv: budgetunderskott
  see: public debt, budget surplus

subsidy:
  bg: субсидия, безвъзмездна помощ, финансиране на проекти, грант, безвъзмездни средства
  cs: dotace, granty, finanční podpora, dotační, příspěvek, příspěvku
  da: tilskud, støtteordning, støttemidler, ?støtte, ?pulje, ?fonde
  de: Förderung, Fördermittel, Zuschuss, Subvention, Fördergelder, Beihilfen, Förderprogramm
  el: επιδότηση, επιχορήγηση, χρηματοδοτικά προγράμματα, χρηματοδότηση, ενίσχυση, επιδοτούμενα προγράμματα
  en: subsidy, grant, funding, funding programme, financial support
  es: subvención, subvenciones, ayudas públicas, ayudas económicas, ?ayudas, subsidio
  et: rahaline toetus, subsiidium, toetusmeede, toetus, toetused ettevõtjale, rahastus
  fi: avustus, tukirahoitus, valtionavustus, tuet, avustukset
  fr: subvention, aides publiques, dispositif d'aide, aide financière, subventionner
  ga: deontas, fóirdheontas, maoiniú, deontais, cistiú, fóirdheontais
  hr: bespovratna sredstva, subvencija, potpore, dotacija
  hu: támogatás, pályázati támogatás, vissza nem térítendő támogatás, pályázat, pályázatok, pályázati pénz
  it: sovvenzione, contributi pubblici, ?contributo, incentivi, fondo perduto
  lt: subsidija, dotacija, finansinė parama, parama verslui, finansavimas, ?parama
  lv: subsīdija, dotācija, granti, finansiāls atbalsts, finansējums, atbalsts uzņēmējiem
  mt: sussidju, għotja, skema ta' finanzjament, grant, fondi għan-negozji
  nl: subsidie, subsidieregeling, subsidies, ?premie, steunmaatregel
  pl: dotacja, dofinansowanie, subwencja, grant
  pt: subsídio, subvenção, apoios financeiros, incentivos, ?apoios, subvenções
  ro: subvenție, finanțare nerambursabilă, grant, ajutor financiar, finanțări nerambursabile, granturi, bani nerambursabili
  sk: dotácia, grant, finančná podpora, príspevok, dotácií, príspevku
  sl: subvencija, nepovratna sredstva, sofinanciranje, finančna pomoč, dotacija
  sv: bidrag, finansieringsstöd, statsbidrag, subvention, ?stöd, stöd och bidrag
  see: state aid, EU funds, public spending, grant application, call for proposals, de minimis aid, grant recipient, European Social Fund
  see it: finanziamenti agevolati
  see mt: skemi

state aid:
  bg: държавна помощ
  cs: veřejná podpora
  da: statsstøtte
  de: staatliche Beihilfe
  el: κρατική ενίσχυση, κρατικές ενισχύσεις
  en: state aid
  es: ayuda estatal, ayudas de Estado
  et: riigiabi
  fi: valtiontuki, valtiontuen
  fr: aide d'État
  ga: cabhair stáit
  hr: državna potpora, državne potpore
  hu: állami támogatás
  it: aiuti di Stato, aiuto di Stato, registro nazionale aiuti, RNA aiuti
  lt: valstybės pagalba
  lv: valsts atbalsts
  mt: għajnuna mill-istat
  nl: staatssteun
  pl: pomoc publiczna
  pt: auxílios estatais, auxílio de Estado
  ro: ajutor de stat
  sk: štátna pomoc
  sl: državna pomoč
  sv: statligt stöd
  see: subsidy, competition law, de minimis aid, business grants
  broader: subsidy
  see de: Beihilferecht

de minimis aid:
  bg: помощ de minimis, де минимис
  cs: podpora de minimis, de minimis
  da: de minimis-støtte
  de: De-minimis-Beihilfe
  el: de minimis
  en: de minimis aid
  es: ayudas de minimis
  et: vähese tähtsusega abi
  fi: de minimis -tuki
  fr: aides de minimis
  ga: cabhair de minimis
  hr: de minimis, potpora male vrijednosti
  hu: de minimis támogatás
  it: de minimis, aiuti de minimis
  lt: de minimis pagalba
  lv: de minimis atbalsts
  mt: għajnuna de minimis
  nl: de-minimissteun
  pl: pomoc de minimis, de minimis
  pt: auxílios de minimis
  ro: ajutor de minimis
  sk: pomoc de minimis, de minimis
  sl: pomoč de minimis, de minimis
  sv: stöd av mindre betydelse
  see: state aid, subsidy, business grants
  broader: state aid

EU funds:
  bg: европейски фондове, еврофондове, европейски пари, европроекти, европари
  cs: evropské fondy, fondy EU, dotace EU, eurodotace, dotace z EU
  da: EU-midler, EU-støtte, EU-fonde, EU-tilskud
  de: EU-Fördermittel, EU-Förderung, EU-Gelder
  el: ευρωπαϊκά ταμεία, ΕΣΠΑ, ευρωπαϊκά προγράμματα, κοινοτικά κονδύλια
  en: EU funds, European funds, EU grants
  es: fondos europeos
  et: Euroopa Liidu fondid, ELi toetused, eurotoetus, eurorahad, eurotoetused
  fi: EU-rahoitus, EU-tuki, EU-hankerahoitus, EU-rahat, EU-rahoituksen
  fr: fonds européens, aides européennes
  ga: cistí an AE, cistiú Eorpach, airgead Eorpach
  hr: fondovi EU, europski fondovi, EU novac, EU projekti, EU fondovi
  hu: uniós források, uniós támogatás, EU-s pályázat, EU-s támogatás, uniós pénzek
  it: fondi europei, bandi europei
  lt: ES fondai, ES investicijos, europiniai pinigai, ES parama, Europos fondai
  lv: ?ES fondi, Eiropas fondi
  mt: fondi tal-UE, fondi Ewropej, fondi tal-Unjoni
  nl: Europese fondsen, EU-subsidies, Europese subsidie, EU-fondsen
  pl: fundusze europejskie, fundusze unijne, dotacje unijne, środki unijne, fundusze UE, projekty unijne
  pt: fundos europeus
  ro: fonduri europene, fond european, fonduri UE
  sk: eurofondy, fondy EÚ, európske fondy
  sl: evropska sredstva, evropski skladi, evropski denar, EU sredstva
  sv: EU-fonder, EU-medel, EU-bidrag, EU-stöd
  see: subsidy, structural funds, ERDF, recovery and resilience plan, European Union, European Social Fund, Horizon Europe
  see el: Ταμείο Ανάκαμψης
  see et: taasterahastu
  see pt: Portugal 2030
  see ro: Start-Up Nation
  see sl: kohezija
  broader: subsidy

structural funds:
  bg: структурни фондове
  cs: strukturální fondy
  da: strukturfonde
  de: Strukturfonds
  el: διαρθρωτικά ταμεία
  en: structural funds
  es: fondos estructurales
  et: struktuurifondid
  fi: rakennerahastot
  fr: fonds structurels
  ga: cistí struchtúracha
  hr: strukturni fondovi
  hu: strukturális alapok
  it: fondi strutturali
  lt: struktūriniai fondai
  lv: struktūrfondi
  mt: fondi strutturali
  nl: structuurfondsen
  pl: fundusze strukturalne
  pt: fundos estruturais
  ro: fonduri structurale
  sk: štrukturálne fondy
  sl: strukturni skladi, kohezijska sredstva
  sv: strukturfonder
  see: EU funds, ERDF, European Social Fund, cohesion policy, recovery and resilience plan, Horizon Europe
  broader: EU funds

Horizon Europe:
  bg: Хоризонт Европа
  cs: Horizont Evropa
  da: Horisont Europa, Horizon Europe
  de: Horizont Europa, Horizon Europe
  el: Ορίζων Ευρώπη
  en: Horizon Europe
  es: Horizonte Europa
  et: Euroopa horisont
  fi: Horisontti Eurooppa
  fr: Horizon Europe
  ga: Fís Eorpach
  hr: Obzor Europa
  hu: Horizont Európa
  it: Orizzonte Europa
  lt: Europos horizontas
  lv: Apvārsnis Eiropa
  mt: Orizzont Ewropa
  nl: Horizon Europa, Horizon Europe
  pl: Horyzont Europa
  pt: Horizonte Europa
  ro: Orizont Europa
  sk: Horizont Európa
  sl: Obzorje Evropa
  sv: Horisont Europa
  see: research funding, research project, EU funds, structural funds, recovery and resilience plan, European Social Fund, ERDF
  broader: EU funds

donation:
  bg: дарение, дарения, дарявам
  cs: finanční dar, dar
  da: donation, donere, støtte velgørende formål
  de: Spende, Spenden
  el: δωρεά, δωρεές, δωρίζω
  en: donation, give to charity
  es: donación, donativo, donar
  et: annetus, annetused, annetama
  fi: lahjoitus, lahjoittaa, lahjoitukset
  fr: don, faire un don
  ga: síntiús, deonachán, síntiúis, tabhartas, tabhartais
  hr: donacija, donirati
  hu: adomány, adományozni, adományozás
  it: donazione, donare
  lt: aukojimas, paaukoti, ?parama, aukoti
  lv: ziedojums, ziedojumi, ziedot
  mt: donazzjoni
  nl: donatie, ?gift, doneren, schenking
  pl: darowizna, datek
  pt: doação, donativo, doações, doar
  ro: donație, donații, donez, dona
  sk: finančný dar, dar, darovať
  sl: donacija, donirati
  sv: donation, gåva, skänka, skänka pengar, donera
  see: crowdfunding, association, fundraising, philanthropy, tax designation
  see da: gave
  see fr: donateur
  see hr: humanitarni
  see hu: 1 százalék
  see lv: ziedotājs
  see mt: L-Istrina
  see pt: doador
  see ro: redirecționare impozit
  see sl: humanitarni

fundraising:
  bg: набиране на средства, кампания за дарения
  cs: fundraising, sbírka peněz, sbírka, sbírek
  da: indsamling
  de: Fundraising, Spendenaktion
  el: έρανος
  en: fundraising
  es: recaudación de fondos
  et: annetuste kogumine
  fi: varainhankinta, keräys
  fr: collecte de fonds
  ga: tiomsú airgid
  hr: prikupljanje sredstava
  hu: adománygyűjtés
  it: raccolta fondi
  lt: lėšų rinkimas
  lv: ziedojumu vākšana
  mt: ġbir ta' fondi
  nl: fondsenwerving, geld inzamelen
  pl: zbiórka pieniędzy, ?zbiórka, ?zbiórek
  pt: angariação de fundos
  ro: strângere de fonduri
  sk: zbierka peňazí, zbierka, zbierok
  sl: zbiranje sredstev
  sv: insamling
  see: donation, philanthropy

philanthropy:
  bg: благотворителност, благотворителен
  cs: charita
  da: velgørenhed
  de: Wohltätigkeit
  el: φιλανθρωπία
  en: philanthropy, charity
  es: filantropía
  et: heategevus
  fi: hyväntekeväisyys, hyväntekeväisyyden
  fr: philanthropie
  ga: carthanacht
  hr: dobrotvorni
  hu: jótékonyság
  it: beneficenza
  lt: labdara
  lv: labdarība
  mt: karità
  nl: liefdadigheid, goed doel
  pl: dobroczynność, charytatywny
  pt: filantropia
  ro: filantropie
  sk: charita
  sl: dobrodelnost, dobrodelni
  sv: välgörenhet
  see: donation, association, fundraising, NGO, foundation, non-profit

money laundering:
  bg: изпиране на пари, мерки срещу изпирането на пари, AML, мръсни пари
  cs: praní peněz, praní špinavých peněz, AML, špinavé peníze
  da: hvidvask, hvidvaskning
  de: Geldwäsche, Geldwäscheprävention, AML
  el: ξέπλυμα χρήματος, νομιμοποίηση εσόδων από παράνομες δραστηριότητες, ξέπλυμα, ξέπλυμα μαύρου χρήματος, AML
  en: money laundering, anti-money laundering, AML, laundering
  es: blanqueo de capitales, prevención del blanqueo, lavado de dinero, blanqueo de dinero, blanqueo
  et: rahapesu, rahapesu tõkestamine
  fi: rahanpesu, rahanpesun estäminen
  fr: blanchiment d'argent, lutte contre le blanchiment, LCB-FT, blanchiment
  ga: sciúradh airgid
  hr: pranje novca, sprječavanje pranja novca, AML, prljavi novac
  hu: pénzmosás, pénzmosás elleni küzdelem
  it: riciclaggio di denaro, antiriciclaggio, riciclaggio di soldi, lavaggio di denaro
  lt: pinigų plovimas, pinigų plovimo prevencija
  lv: naudas atmazgāšana, nelikumīgi iegūtu līdzekļu legalizācija
  mt: ħasil tal-flus
  nl: witwassen, antiwitwas, anti-witwasbeleid
  pl: pranie pieniędzy, przeciwdziałanie praniu pieniędzy, AML, brudne pieniądze
  pt: branqueamento de capitais, lavagem de dinheiro, branqueamento, branqueamento de dinheiro, lavagem de capitais
  ro: spălare de bani, combaterea spălării banilor
  sk: pranie špinavých peňazí, legalizácia príjmov, AML, špinavé peniaze
  sl: pranje denarja, preprečevanje pranja denarja, AML, umazan denar
  sv: penningtvätt, åtgärder mot penningtvätt
  see: identity verification, sanctions, fraud
  see es: SEPBLAC
  see fr: TRACFIN
  see ro: bani negri
  broader: crime

sanctions:
  bg: санкции, санкционен списък, международни санкции
  cs: sankce, sankční seznam, mezinárodní sankce
  da: sanktioner, sanktionsliste
  de: Sanktionen, Sanktionsliste
  el: κυρώσεις, κατάλογος κυρώσεων, λίστα κυρώσεων
  en: sanctions, sanctions list
  es: sanciones internacionales, lista de sanciones, sanciones económicas
  et: sanktsioonid, sanktsioonide nimekiri
  fi: pakotteet, pakotelista
  fr: sanctions internationales, liste de sanctions, sanctions économiques
  ga: smachtbhannaí, liosta smachtbhannaí
  hr: sankcije, popis sankcija, međunarodne mjere ograničavanja
  hu: szankciók, szankciós lista, szankció
  it: sanzioni internazionali, elenco sanzioni, sanzioni economiche
  lt: sankcijos, sankcijų sąrašas
  lv: sankcijas, sankciju saraksts
  mt: sanzjonijiet, lista tas-sanzjonijiet
  nl: sancties, sanctielijst, sanctie
  pl: sankcje, lista sankcyjna
  pt: sanções, lista de sanções, sanções económicas
  ro: sancțiuni internaționale, lista sancțiunilor, ?sancțiuni, sancțiuni economice
  sk: sankcie, sankčný zoznam
  sl: sankcije, sankcijski seznam, omejevalni ukrepi
  sv: sanktioner, sanktionslista
  see: money laundering, foreign trade, trade embargo
  see da: sanktioner mod Rusland
  see de: Russland-Sanktionen
  see en: politically exposed person
  see fi: Venäjä-pakotteet
  see hu: Oroszország elleni szankciók
  see nl: sancties tegen Rusland
  see pt: congelamento de bens
  see sv: sanktioner mot Ryssland

trade embargo:
  bg: ембарго
  cs: embargo
  da: embargo
  de: Embargo
  el: εμπάργκο
  en: embargo
  es: embargo comercial
  et: embargo
  fi: kauppasaarto, kauppasaarron
  fr: embargo
  ga: lánchosc
  hr: embargo
  hu: embargó
  it: embargo
  lt: embargas
  lv: embargo
  mt: embargo
  nl: embargo
  pl: embargo
  pt: embargo
  ro: embargo
  sk: embargo
  sl: embargo
  sv: embargo
  see: sanctions
  broader: sanctions

fraud:
  bg: измама, финансова измама, измамник, измамници
  cs: podvod, finanční podvod, podvodník, podvodníci
  da: svindel, svig, bedrageri, svindler, snyd, bedrager
  de: Betrug, Finanzbetrug, Abzocke, Betrugsfälle
  el: απάτη, οικονομική απάτη, απατεώνας
  en: financial fraud, fraud, fraudster, swindle
  es: fraude financiero, estafa, fraude, timo
  et: pettus, finantspettus, pettused, kelmus, finantspettused
  fi: huijaus, petos, huijari, huijaukset
  fr: fraude financière, escroquerie, fraude, escroc
  ga: calaois, calaois airgeadais
  hr: financijska prijevara, prijevara, prevara, prevarant
  hu: pénzügyi csalás, csalás, átverés, csaló
  it: frode finanziaria, truffa, frode, truffatore
  lt: sukčiavimas, finansinis sukčiavimas, apgavystė, sukčiai
  lv: krāpšana, finanšu krāpšana, krāpnieki
  mt: frodi, frodi finanzjarja, frodist, qerq
  nl: fraude, oplichting, oplichter, frauderen
  pl: oszustwo, oszustwo finansowe, oszust, przekręt, naciąganie
  pt: fraude, burla, burlão
  ro: fraudă, fraudă financiară, escrocherie, escroc, țeapă, înșelăciune
  sk: podvod, finančný podvod, podvodník
  sl: goljufija, finančna goljufija, prevara, prevarant, goljuf
  sv: bedrägeri, bedragare, lura, svindel, bluff
  see: fraud detection, money laundering, crime, corruption, embezzlement, economic crime
  see cs: šmejdi
  see sk: úplatky a korupcia
  broader: crime

beneficial owner:
  bg: действителен собственик, действителни собственици
  cs: skutečný majitel, evidence skutečných majitelů
  da: reel ejer, reelle ejere
  de: wirtschaftlich Berechtigter, Transparenzregister
  el: πραγματικός δικαιούχος, μητρώο πραγματικών δικαιούχων
  en: beneficial owner, beneficial ownership register
  es: titular real, registro de titularidades reales
  et: tegelik kasusaaja, tegelikud kasusaajad
  fi: tosiasiallinen edunsaaja, edunsaajarekisteri
  fr: bénéficiaire effectif, registre des bénéficiaires effectifs
  ga: úinéir tairbhiúil
  hr: stvarni vlasnik, registar stvarnih vlasnika
  hu: tényleges tulajdonos, tényleges tulajdonosi nyilvántartás
  it: titolare effettivo, registro dei titolari effettivi, titolari effettivi
  lt: naudos gavėjas, galutinis naudos gavėjas
  lv: patiesais labuma guvējs, patiesie labuma guvēji
  mt: sid benefiċjarju
  nl: uiteindelijk belanghebbende, UBO, UBO-register
  pl: beneficjent rzeczywisty, rejestr beneficjentów rzeczywistych, CRBR
  pt: beneficiário efetivo, registo do beneficiário efetivo
  ro: beneficiar real, registrul beneficiarilor reali
  sk: konečný užívateľ výhod, KÚV
  sl: dejanski lastnik, register dejanskih lastnikov
  sv: verklig huvudman, register över verkliga huvudmän
  see: company register, identity verification, owner, shareholder
  see sk: register partnerov verejného sektora, RPVS

legal entity identifier:
  bg: идентификатор на правния субект, LEI код
  cs: LEI, identifikátor právnické osoby
  da: LEI-kode
  de: LEI, Rechtsträgerkennung
  el: LEI, αναγνωριστικός κωδικός νομικής οντότητας
  en: legal entity identifier, LEI
  es: LEI, identificador de entidad jurídica
  et: LEI, juriidilise isiku tunnus
  fi: LEI-tunnus, oikeushenkilötunnus, LEI-tunnuksen, oikeushenkilötunnuksen
  fr: LEI, identifiant d'entité juridique
  ga: aitheantóir eintitis dhlíthiúil, LEI
  hr: LEI, identifikator pravne osobe
  hu: LEI-kód, jogalany-azonosító
  it: codice LEI, identificativo della persona giuridica, ?LEI
  lt: LEI, juridinio asmens identifikatorius
  lv: LEI, juridiskās personas identifikators
  mt: identifikatur ta' entità ġuridika, LEI
  nl: LEI
  pl: LEI, identyfikator podmiotu prawnego
  pt: código LEI, identificador de entidade jurídica
  ro: LEI, identificator al entității juridice
  sk: LEI, identifikátor právnickej osoby
  sl: LEI, identifikator pravnega subjekta
  sv: LEI
  see: company register, company, company number, tax number
  broader: company number

company number:
  bg: ЕИК
  cs: IČO
  da: CVR-nummer, CVR-numre
  de: Unternehmenskennung, Handelsregisternummer
  el: αριθμός ΓΕΜΗ
  en: company number, business number, company registration number
  es: número de empresa, identificador de empresa
  et: registrikood, registrikoodi
  fi: Y-tunnus
  fr: SIREN, SIRET, numéro SIRET, numéro SIREN, numéro d'entreprise
  ga: uimhir chuideachta
  hr: matični broj subjekta
  hu: cégjegyzékszám, cégjegyzékszámok
  it: codice identificativo azienda
  lt: įmonės kodas
  lv: reģistrācijas numurs
  mt: numru tal-kumpanija
  nl: KvK-nummer, ondernemingsnummer
  pl: REGON
  pt: NIPC
  ro: cod unic de înregistrare
  sk: IČO
  sl: matična številka podjetja
  sv: organisationsnummer
  see: legal entity identifier, tax number, company register

income:
  bg: доход, доходи, доходи на домакинствата
  cs: příjem, příjmy domácností, příjmy, výdělek, výdělku
  da: indkomst, husstandsindkomst, husstandens indkomst
  de: Einkommen, Haushaltseinkommen, Einkünfte, Haushaltsnettoeinkommen, Jahreseinkommen
  el: εισόδημα, εισόδημα νοικοκυριών, οικογενειακό εισόδημα
  en: income, household income, median income, earnings of households
  es: renta de los hogares, ingreso familiar, renta media, ?renta, nivel de ingresos, renta por hogar
  et: sissetulek, leibkonna sissetulek
  fi: tulot, kotitalouksien tulot, ansiot, tulotaso
  fr: revenu, revenu des ménages, revenus, revenu médian
  ga: ioncam, ioncam teaghlaigh, ioncaim
  hr: dohodak, dohodak kućanstva, dohoci, primanja, zarada, dohotka
  hu: jövedelem, háztartási jövedelem, jövedelmek, kereset
  it: reddito, reddito familiare, reddito medio
  lt: pajamos, namų ūkių pajamos
  lv: ienākumi, mājsaimniecību ienākumi
  mt: introjtu, introjtu tal-familja, dħul tal-familja
  nl: inkomen, huishoudinkomen, inkomsten, inkomens, verdiensten
  pl: dochód, dochody gospodarstw domowych, zarobek
  pt: rendimento, rendimento familiar, renda familiar, rendimento médio
  ro: venit, venituri ale gospodăriilor, venituri personale, câștiguri, venit mediu
  sk: príjem, príjmy domácností, príjmy, zárobok, zárobku
  sl: dohodek, dohodek gospodinjstev, dohodki, zaslužki
  sv: inkomst, hushållsinkomst, disponibel inkomst
  see: salary, poverty, income tax, purchasing power, payroll

purchasing power:
  bg: покупателна способност
  cs: kupní síla
  da: købekraft
  de: Kaufkraft
  el: αγοραστική δύναμη
  en: purchasing power
  es: poder adquisitivo
  et: ostujõud
  fi: ostovoima
  fr: pouvoir d'achat
  ga: cumhacht ceannaigh
  hr: kupovna moć
  hu: vásárlóerő
  it: potere d'acquisto
  lt: perkamoji galia
  lv: pirktspēja
  mt: kapaċità tal-akkwist
  nl: koopkracht
  pl: siła nabywcza
  pt: poder de compra
  ro: putere de cumpărare
  sk: kúpna sila
  sl: kupna moč
  sv: köpkraft
  see: income

cost:
  bg: разходи, себестойност, разноски
  cs: náklady, výdaje, nákladový, útrata, útrat
  da: omkostninger, udgifter, koste
  de: Kosten, ?Aufwand, Ausgaben, ?Aufwendungen
  el: κόστος, δαπάνες, έξοδα
  en: costs, expenses, expenditure
  es: coste, costes, gastos, costo, costos
  et: kulud, maksumus, väljaminek, kulutused
  fi: kustannukset, kulut, kustannus, menot
  fr: coût, coûts, dépenses
  ga: costas, costais, speansais, speansas
  hr: trošak, troškovi, izdaci, izdatak, rashodi
  hu: költség, költségek, kiadás, ráfordítás
  it: costo, costi, spese, costare
  lt: išlaidos, sąnaudos, kaštai
  lv: izmaksas, izdevumi, tēriņi
  mt: kost, spejjeż, spiża, infiq
  nl: kosten, uitgaven, kostprijs, onkosten, kostprijzen
  pl: koszt, koszty, wydatki, wydatek
  pt: custo, custos, despesas, ?gastos
  ro: costuri, cheltuieli, cost, ?cheltuială
  sk: náklady, výdavky, výdavok, nákladový, útrata
  sl: strošek, stroški, izdatki, izdatek, odhodki
  sv: kostnad, kostnader, utgifter, omkostnad
  see: price, profit, financial planning, cost accounting, expenditure
  see bg: анализ на разходите
  see nl: duurte

cost accounting:
  bg: управленско счетоводство
  cs: nákladové účetnictví, controlling
  da: økonomistyring
  de: Kostenrechnung, Controlling
  el: κοστολόγηση
  en: cost accounting, ?controlling
  es: control de gestión
  et: kuluarvestus
  fi: kustannuslaskenta
  fr: contrôle de gestion
  ga: cuntasaíocht chostála
  hr: kontroling
  hu: kontrolling
  it: controllo di gestione
  lt: sąnaudų apskaita
  lv: izmaksu uzskaite
  mt: kontabilità tal-ispejjeż
  nl: kostprijsberekening
  pl: rachunek kosztów, ?controlling
  pt: contabilidade de custos
  ro: contabilitate de gestiune
  sk: nákladové účtovníctvo, controlling
  sl: kontroling
  sv: kostnadsredovisning
  see: cost
  broader: accounting

financial planning:
  bg: финансово планиране
  cs: finanční plánování
  da: budgettering, budgetlægning, økonomisk planlægning
  de: Finanzplanung, Budgetierung, ?Budget, Budgetplanung
  el: χρηματοοικονομικός σχεδιασμός
  en: financial planning, budgeting
  es: planificación financiera, plan financiero
  et: finantsplaneerimine, finantsplaneerimise
  fi: taloussuunnittelu, budjetointi, rahoitussuunnitelma, budjetoinnin
  fr: planification financière, prévisionnel financier
  ga: pleanáil airgeadais
  hr: financijsko planiranje
  hu: pénzügyi tervezés, költségvetés tervezése, pénzügyi terv
  it: pianificazione finanziaria, piano finanziario
  lt: finansų planavimas
  lv: finanšu plānošana
  mt: ippjanar finanzjarju
  nl: financiële planning, ?budget, budgetteren, budgetplanning
  pl: planowanie finansowe
  pt: planeamento financeiro, plano financeiro
  ro: planificare financiară, plan financiar
  sk: finančné plánovanie
  sl: finančno načrtovanje
  sv: finansiell planering, budgetering, ekonomisk planering, budgetplanering
  see: cost, cash flow, liquidity, business plan, accounting, public budget, treasury
  see bg: семеен бюджет
  see cs: rodinný rozpočet
  see fr: trésorerie
  see hr: kućni budžet
  see pl: budżet domowy
  see pt: tesouraria
  see sk: rodinný rozpočet
  see sl: družinski proračun

cash flow:
  bg: паричен поток, кеш флоу
  cs: peněžní tok, cash flow
  da: pengestrøm, cashflow
  de: Cashflow
  el: ταμειακή ροή
  en: cash flow, cashflow
  es: flujo de caja, cash flow
  et: rahavoog
  fi: kassavirta
  fr: flux de trésorerie, plan de trésorerie
  ga: sreabhadh airgid
  hr: novčani tok, cash flow
  hu: cash flow
  it: flusso di cassa, cash flow
  lt: pinigų srautas
  lv: naudas plūsma
  mt: fluss tal-flus
  nl: kasstroom, cashflow
  pl: przepływy pieniężne, cash flow
  pt: fluxo de caixa, cash flow
  ro: flux de numerar, cash flow
  sk: peňažný tok, cash flow
  sl: denarni tok, cash flow
  sv: kassaflöde, cashflow
  see: financial planning, liquidity, business plan

liquidity:
  bg: ликвидност
  cs: likvidita
  da: likviditet
  de: Liquidität
  el: ρευστότητα
  en: liquidity
  es: liquidez
  et: likviidsus
  fi: maksuvalmius, maksuvalmiuden
  fr: liquidité
  ga: leachtacht
  hr: likvidnost
  hu: likviditás
  it: liquidità
  lt: likvidumas
  lv: likviditāte
  mt: likwidità
  nl: liquiditeit
  pl: płynność finansowa
  pt: liquidez
  ro: lichiditate
  sk: likvidita
  sl: likvidnost
  sv: likviditet
  see: financial planning, cash flow, business plan

business plan:
  bg: бизнес план
  cs: podnikatelský plán
  da: forretningsplan
  de: Businessplan, Geschäftsplan
  el: επιχειρηματικό σχέδιο
  en: business plan
  es: plan de negocio
  et: äriplaan
  fi: liiketoimintasuunnitelma
  fr: business plan
  ga: plean gnó
  hr: poslovni plan
  hu: üzleti terv
  it: business plan
  lt: verslo planas
  lv: biznesa plāns
  mt: pjan tan-negozju
  nl: ondernemingsplan
  pl: biznesplan
  pt: plano de negócios
  ro: plan de afaceri
  sk: podnikateľský plán
  sl: poslovni načrt
  sv: affärsplan
  see: financial planning, cash flow, liquidity

savings:
  bg: спестявания, спестявам
  cs: úspory, spoření, spořit, úspora peněz
  da: opsparing, spare op, spare penge
  de: Sparen, Sparguthaben, Ersparnisse
  el: αποταμίευση, αποταμιεύω
  en: savings, save money, saver
  es: ahorro
  et: säästud, säästmine, raha kogumine, säästmise
  fi: säästäminen, säästöt, säästää, säästämisen
  fr: épargne, économiser
  ga: coigilteas, coigiltis, airgead a shábháil
  hr: štednja, štedjeti, štednja u banci
  hu: megtakarítás, spórolás, spórolni
  it: risparmio, risparmi
  lt: santaupos, taupymas, taupyti
  lv: uzkrājumi, krāt naudu
  mt: tfaddil, iffranka
  nl: sparen, spaargeld
  pl: oszczędności, oszczędzanie, oszczędzać
  pt: poupança, poupar, poupar dinheiro
  ro: economisire, economii personale, economii
  sk: úspory, sporenie, sporiť
  sl: varčevanje, prihranki, varčevati
  sv: sparande, spara pengar, sparpengar
  see: bank, investment, interest rate, savings account, bank deposit, financial advice
  see it: salvadanaio
  see nl: spaarrente, spaarbank rente
  see sk: stavebné sporenie

savings account:
  bg: спестовна сметка, депозит, влог
  cs: spořicí účet, vklad
  da: opsparingskonto, indlån
  de: Sparkonto, Sparbuch, Tagesgeld
  el: καταθέσεις, κατάθεση χρημάτων
  en: savings account, bank deposit
  es: cuenta de ahorro, depósito bancario
  et: säästukonto, hoius, hoiused
  fi: säästötili, talletus, talletuksen
  fr: livret d'épargne, dépôt bancaire
  ga: cuntas coigiltis, taisce bainc
  hr: štedni račun, štedni ulog
  hu: megtakarítási számla, betét, betétek
  it: conto deposito, libretto di risparmio
  lt: taupomoji sąskaita, indėlis
  lv: krājkonts, noguldījums, depozīts bankā
  mt: kont tat-tfaddil, depożitu bankarju
  nl: spaarrekening, spaarboekje
  pl: konto oszczędnościowe, lokata bankowa, lokata
  pt: conta poupança
  ro: cont de economii, depozit bancar, depozite bancare
  sk: sporiaci účet, vklad
  sl: varčevalni račun, bančni depozit, hranilna vloga, depozit
  sv: sparkonto, insättning
  see: savings, bank deposit
  broader: bank account

financial advice:
  bg: финансов съветник, финансова консултация
  cs: finanční poradenství, finanční poradce
  da: finansiel rådgivning, økonomisk rådgivning, økonomisk rådgiver
  de: Finanzberatung, Vermögensberatung
  el: χρηματοοικονομικές συμβουλές, οικονομικός σύμβουλος, σύμβουλος επενδύσεων
  en: financial advice, financial adviser, financial advisor
  es: asesoramiento financiero
  et: finantsnõustamine, finantsnõustaja, finantsnõustamise
  fi: talousneuvonta
  fr: conseil financier, conseiller bancaire
  ga: comhairle airgeadais
  hr: financijsko savjetovanje, financijski savjetnik
  hu: pénzügyi tanácsadás
  it: consulenza finanziaria
  lt: finansinės konsultacijos
  lv: finanšu konsultācijas
  mt: pariri finanzjarji
  nl: financieel advies, financieel adviseur
  pl: doradztwo finansowe, doradca finansowy
  pt: aconselhamento financeiro, consultor financeiro, assessor financeiro
  ro: consultanță financiară, consilier financiar
  sk: finančné poradenstvo, finančný poradca
  sl: finančno svetovanje, finančni svetovalec
  sv: finansiell rådgivning, budgetrådgivning, ekonomisk rådgivare
  see: debt counselling, financial literacy, savings, investment, debt
  see da: privatøkonomi
  see nl: geldzaken, Nibud
  see sv: privatekonomi

financial literacy:
  bg: финансова грамотност
  cs: finanční gramotnost
  da: finansiel forståelse
  de: Finanzbildung
  el: χρηματοοικονομικός αλφαβητισμός
  en: financial literacy
  es: educación financiera
  et: finantskirjaoskus
  fi: talouslukutaito, talouslukutaidon
  fr: éducation financière
  ga: litearthacht airgeadais
  hr: financijska pismenost
  hu: pénzügyi tudatosság
  it: educazione finanziaria
  lt: finansinis raštingumas
  lv: finanšu pratība
  mt: litteriżmu finanzjarju
  nl: financiële educatie
  pl: edukacja finansowa
  pt: literacia financeira
  ro: educație financiară
  sk: finančná gramotnosť
  sl: finančna pismenost
  sv: finansiell läskunnighet
  see: financial advice, debt counselling

merger:
  bg: сливания и придобивания, сливане на дружества, придобиване на фирма, продажба на фирма, покупка на фирма
  cs: fúze, akvizice, převzetí podniku, prodej firmy, koupě firmy
  da: fusion, virksomhedsoverdragelse, virksomhedskøb, opkøb, virksomhedssalg, købe virksomhed
  de: Fusion, ?Übernahme, Unternehmensverkauf, Unternehmenskauf, M&A
  el: συγχώνευση, εξαγορά επιχείρησης, εξαγορά εταιρείας
  en: merger, ?acquisition, takeover, mergers and acquisitions, buy a business, business for sale
  es: fusión de empresas, adquisición de empresas, traspaso de negocio, fusiones y adquisiciones, ?fusión
  et: ühinemine, omandamine, ettevõtte müük, ühinemise, omandamise
  fi: yrityskauppa, fuusio, yritysosto, yrityksen myynti, yrityksen ostaminen
  fr: fusion-acquisition, cession d'entreprise, fusion, acquisition d'entreprise, racheter une entreprise, M&A
  ga: cumasc, éadáil gnó, táthcheangal
  hr: spajanje i preuzimanje, preuzimanje poduzeća, prodaja tvrtke, kupnja tvrtke
  hu: fúzió, felvásárlás, cégfelvásárlás, cégeladás, cégvásárlás
  it: fusione aziendale, acquisizione aziendale, fusioni e acquisizioni, comprare un'azienda
  lt: susijungimas, įmonės įsigijimas, įmonės pardavimas
  lv: apvienošanās, uzņēmumu iegāde, uzņēmumu iegāžu
  mt: amalgamazzjoni, akkwist ta' kumpanija
  nl: fusie, overname, bedrijfsoverdracht, bedrijfsovername, ?overnemen, fusies, M&A
  pl: fuzja, przejęcie firmy, kupno firmy, sprzedaż firmy, fuzje i przejęcia
  pt: fusões e aquisições, aquisição de empresas, transmissão de empresa, fusão de empresas, comprar uma empresa, ?fusão, fusões
  ro: fuziune, achiziție de companii, preluare firmă, fuziuni și achiziții, cumpărare firmă, vânzare firmă
  sk: fúzia, akvizícia, prevzatie podniku, predaj firmy, kúpa firmy, fúzií, akvizícií
  sl: združitev podjetij, prevzem podjetja, združitve in prevzemi, prodaja podjetja, nakup podjetja
  sv: företagsförvärv, fusion, uppköp, sammanslagning, köpa företag, sälja företag
  see: company, investment, competition law, business succession

business succession:
  bg: приемственост в бизнеса
  cs: nástupnictví ve firmě
  da: generationsskifte
  de: Unternehmensnachfolge, ?Nachfolge, Geschäftsübernahme
  el: διαδοχή επιχείρησης
  en: business succession
  es: sucesión empresarial, traspaso de negocios, relevo empresarial
  et: ettevõtte üleandmine
  fi: sukupolvenvaihdos, sukupolvenvaihdoksen
  fr: transmission d'entreprise, reprise d'entreprise
  ga: comharbas gnó
  hr: prijenos poslovanja
  hu: generációváltás
  it: passaggio generazionale, subingresso, subingressi
  lt: verslo perdavimas
  lv: uzņēmuma pēctecība
  mt: suċċessjoni tan-negozju
  nl: bedrijfsopvolging
  pl: sukcesja firmy, sukcesja firm
  pt: sucessão empresarial
  ro: succesiune în afaceri
  sk: nástupníctvo vo firme
  sl: nasledstvo podjetja
  sv: generationsskifte
  see: merger

financial risk:
  bg: финансов риск
  cs: finanční riziko
  da: finansiel risiko
  de: Finanzrisiko
  el: χρηματοοικονομικός κίνδυνος
  en: financial risk
  es: riesgo financiero
  et: finantsrisk
  fi: rahoitusriski
  fr: risque financier
  ga: riosca airgeadais
  hr: financijski rizik
  hu: pénzügyi kockázat
  it: rischio finanziario
  lt: finansinė rizika
  lv: finanšu risks
  mt: riskju finanzjarju
  nl: financieel risico
  pl: ryzyko finansowe
  pt: risco financeiro
  ro: risc financiar
  sk: finančné riziko
  sl: finančno tveganje
  sv: finansiell risk
  see: credit risk, market risk, risk management, insurance, credit rating, natural hazard insurance

credit risk:
  bg: кредитен риск
  cs: úvěrové riziko
  da: kreditrisiko, kreditrisici
  de: Kreditrisiko, Ausfallrisiko
  el: πιστωτικός κίνδυνος
  en: credit risk
  es: riesgo de crédito
  et: krediidirisk
  fi: luottoriski
  fr: risque de crédit
  ga: riosca creidmheasa
  hr: kreditni rizik
  hu: hitelkockázat, hitelkockázatok
  it: rischio di credito
  lt: kredito rizika
  lv: kredītrisks
  mt: riskju ta' kreditu
  nl: kredietrisico, kredietrisico's
  pl: ryzyko kredytowe
  pt: risco creditício, risco de crédito
  ro: risc de credit
  sk: úverové riziko
  sl: kreditno tveganje
  sv: kreditrisk
  see: financial risk, credit rating, market risk
  broader: financial risk

market risk:
  bg: пазарен риск
  cs: tržní riziko
  da: markedsrisiko, markedsrisici
  de: Marktrisiko
  el: κίνδυνος αγοράς
  en: market risk
  es: riesgo de mercado
  et: tururisk
  fi: markkinariski
  fr: risque de marché
  ga: riosca margaidh
  hr: tržišni rizik
  hu: piaci kockázat
  it: rischio di mercato
  lt: rinkos rizika
  lv: tirgus risks
  mt: riskju tas-suq
  nl: marktrisico, marktrisico's
  pl: ryzyko rynkowe
  pt: risco de mercado
  ro: risc de piață
  sk: trhové riziko
  sl: tržno tveganje
  sv: marknadsrisk
  see: financial risk, credit risk
  broader: financial risk

bank guarantee:
  bg: банкова гаранция
  cs: bankovní záruka
  da: bankgaranti
  de: Bürgschaft, Bankgarantie
  el: εγγυητική επιστολή, τραπεζική εγγύηση, εγγυητική
  en: bank guarantee, surety bond
  es: aval bancario, garantía bancaria, aval
  et: pangagarantii
  fi: pankkitakaus, pankkitakauksen
  fr: garantie bancaire, cautionnement, caution bancaire, cautions
  ga: ráthaíocht bainc
  hr: bankarska garancija, bankovno jamstvo
  hu: bankgarancia, bankgaranciák
  it: garanzia bancaria, fideiussione, fidejussione
  lt: banko garantija
  lv: bankas garantija
  mt: garanzija bankarja
  nl: bankgarantie, borgstelling
  pl: gwarancja bankowa, poręczenie
  pt: garantia bancária, fiança bancária, aval bancário
  ro: garanție bancară, scrisoare de garanție, garanții bancare, scrisori de garanție
  sk: banková záruka
  sl: bančna garancija
  sv: bankgaranti, borgen
  see: loan, foreign trade, letter of credit
  see en: trade finance

letter of credit:
  bg: акредитив
  cs: akreditiv
  da: remburs
  de: Akkreditiv
  el: ενέγγυα πίστωση
  en: letter of credit
  es: carta de crédito
  et: akreditiiv
  fi: remburssi
  fr: lettre de crédit
  ga: litir chreidmheasa
  hr: akreditiv
  hu: akkreditív
  it: lettera di credito
  lt: akredityvas
  lv: akreditīvs
  mt: ittra ta' kreditu
  nl: kredietbrief, kredietbrieven, accreditief
  pl: akredytywa
  pt: carta de crédito
  ro: acreditiv
  sk: akreditív
  sl: akreditiv
  sv: remburs
  see: bank guarantee

pension fund:
  bg: пенсионен фонд
  cs: penzijní fond
  da: pensionskasse
  de: Pensionskasse, Pensionsfonds
  el: συνταξιοδοτικό ταμείο
  en: pension fund
  es: fondo de pensiones
  et: pensionifond, pensionifondid
  fi: eläkerahasto, työeläkeyhtiö
  fr: fonds de pension
  ga: ciste pinsin
  hr: mirovinski fond
  hu: nyugdíjpénztár, nyugdíjalap
  it: fondo pensione
  lt: pensijų fondas
  lv: pensiju fonds
  mt: fond tal-pensjoni
  nl: pensioenfonds, pensioenfondsen
  pl: fundusz emerytalny, OFE
  pt: fundo de pensões
  ro: fond de pensii, fonduri de pensii
  sk: dôchodkový fond, DSS
  sl: pokojninski sklad
  sv: pensionsfond
  see: pension, investment fund, savings, supplementary pension
  see bg: пенсионно осигуряване, втори стълб
  see da: ATP
  see de: Riester
  see et: pensionisammas, teine sammas
  see fi: työeläke
  see hr: drugi mirovinski stup, treći stup, mirovinsko osiguranje
  see lt: antra pakopa
  see lv: otrais līmenis, pensiju otrais līmenis
  see nl: lijfrente
  see pl: PPK, IKE, IKZE
  see ro: pilonul 2, pilonul 3
  see sk: druhý pilier, tretí pilier
  see sl: drugi steber, pokojninsko zavarovanje
  see sv: AP-fond, premiepension

supplementary pension:
  bg: допълнителна пенсия, втора пенсия
  cs: penzijní spoření, penzijko, penzijní připojištění, důchodové spoření
  da: pensionsopsparing, arbejdsmarkedspension
  de: Altersvorsorge, private Altersvorsorge, betriebliche Altersvorsorge, Betriebsrente
  el: επαγγελματική ασφάλιση
  en: private pension, retirement savings, retirement plan
  es: plan de pensiones, jubilación privada
  et: kogumispension
  fi: eläkesäästäminen, lisäeläke, eläkevakuutus, eläkesäästämisen
  fr: épargne retraite, ?PER, plan d'épargne retraite, retraite complémentaire
  ga: pinsean príobháideach
  hr: mirovinska štednja
  hu: kiegészítő nyugdíj
  it: previdenza complementare, pensione integrativa
  lt: pensijų kaupimas
  lv: pensiju plāns
  mt: pensjoni privata
  nl: pensioensparen, pensioenopbouw
  pl: emerytura kapitałowa
  pt: PPR, plano poupança reforma, PPRs, reforma complementar
  ro: pensie privată
  sk: dôchodkové sporenie
  sl: pokojninsko varčevanje
  sv: pensionssparande, tjänstepension
  see: pension fund
  broader: pension

consumer credit:
  bg: потребителски кредит
  cs: spotřebitelský úvěr
  da: forbrugslån, privatlån
  de: Verbraucherkredit, Ratenkredit, Privatkredit
  el: καταναλωτικό δάνειο, προσωπικό δάνειο
  en: consumer credit, personal loan
  es: crédito al consumo, préstamo personal
  et: tarbijakrediit, väikelaen, tarbimislaen, tarbijakrediidi
  fi: kulutusluotto, joustoluotto, kulutuslaina
  fr: crédit à la consommation, crédit conso, prêt personnel
  ga: creidmheas tomhaltóirí
  hr: potrošački kredit, gotovinski kredit
  hu: fogyasztási hitel, személyi kölcsön, áruhitel, személyi hitel
  it: credito al consumo, prestito personale
  lt: vartojimo kreditas, vartojimo paskola
  lv: patēriņa kredīts
  mt: kreditu għall-konsumatur, self għall-konsum
  nl: consumptief krediet, consumentenkrediet, persoonlijke lening
  pl: kredyt konsumencki, kredyt gotówkowy, kredyt ratalny
  pt: crédito ao consumo, crédito ao consumidor, crédito pessoal
  ro: credit de consum, credit nevoi personale
  sk: spotrebiteľský úver
  sl: potrošniški kredit
  sv: konsumentkredit, privatlån
  see: loan, debt, credit rating, instalment payment, payday loan, instalment
  see cs: rychlých půjček
  see el: άτοκες δόσεις
  see en: buy now pay later, BNPL
  see it: cessione del quinto
  see lt: lizingas prekėms
  see nl: achteraf betalen
  see ro: IFN
  see sk: rýchlych pôžičiek
  broader: loan

instalment payment:
  bg: на изплащане, вноски
  cs: nákup na splátky, splátky, na splátky
  da: afbetaling, købe på afbetaling
  de: Ratenzahlung, ?Raten, auf Raten kaufen
  el: αγορά με δόσεις, δόσεις
  en: instalment payment, pay in instalments, instalments
  es: pago a plazos, compra a plazos
  et: järelmaks, järelmaksuga ostmine
  fi: osamaksu
  fr: paiement en plusieurs fois, paiement en 3 fois
  ga: íocaíocht i dtráthchodanna
  hr: plaćanje na rate, na rate
  hu: részletfizetés, részletre
  it: pagamento a rate, rateizzazione, ?rate, comprare a rate
  lt: pirkimas išsimokėtinai, išsimokėtinai
  lv: nomaksa
  mt: ħlas bin-nifs, ħlas b'pagamenti
  nl: gespreide betaling, op afbetaling
  pl: sprzedaż ratalna, raty, na raty
  pt: pagamento em prestações, pagar às prestações, ?prestações
  ro: plată în rate, ?rate, cumpărare în rate
  sk: nákup na splátky, splátky, na splátky
  sl: obročno plačilo, na obroke, obroki
  sv: delbetalning, köpa på avbetalning, avbetalning
  see: consumer credit, leasing, payday loan, instalment
  broader: payment

payday loan:
  bg: бърз кредит
  cs: rychlá půjčka
  da: kviklån, sms-lån
  de: Kurzzeitkredit
  el: δάνειο ημέρας πληρωμής
  en: payday loan
  es: minicréditos
  et: kiirlaen
  fi: pikavippi, vippi
  fr: prêt sur salaire
  ga: iasacht lá pá
  hr: brzi kredit
  hu: gyorskölcsön
  it: prestito veloce
  lt: greitasis kreditas
  lv: ātrais kredīts
  mt: payday loan
  nl: flitskrediet
  pl: chwilówka
  pt: crédito rápido
  ro: credit rapid
  sk: rýchla pôžička
  sl: hitri kredit
  sv: snabblån, sms-lån
  see: consumer credit, loan, instalment payment, instalment
  broader: consumer credit

bank statement:
  bg: банково извлечение, извлечение, извлечения
  cs: výpis z účtu
  da: kontoudtog, kontoudskrift
  de: Kontoauszug
  el: αντίγραφο κίνησης λογαριασμού
  en: bank statement
  es: extracto bancario
  et: konto väljavõte, kontoväljavõte
  fi: tiliote
  fr: relevé de compte, relevés bancaires
  ga: ráiteas bainc
  hr: izvod računa, izvadak računa
  hu: bankszámlakivonat, számlakivonat, bankszámlakivonatok, számlakivonatok
  it: estratto conto
  lt: banko išrašas, sąskaitos išrašas
  lv: konta izraksts
  mt: rendikont bankarju
  nl: rekeningafschrift, bankafschrift, afschriften
  pl: wyciąg bankowy, wyciąg z konta
  pt: extrato bancário, extrato de conta
  ro: extras de cont, extrase de cont, extras bancar
  sk: výpis z účtu
  sl: bančni izpisek, izpisek prometa, izpisek, izpiska
  sv: kontoutdrag
  see: bank account, open banking, bank transactions

bank transactions:
  bg: банкови транзакции, движение по сметка
  cs: bankovní transakce, pohyby na účtu
  da: banktransaktioner, posteringer
  de: Transaktionsdaten, Kontoumsätze, Kontobewegungen
  el: τραπεζικές συναλλαγές, κίνηση λογαριασμού
  en: bank transactions, transaction data
  es: movimientos bancarios, transacciones bancarias, movimientos de cuenta
  et: pangatehingud
  fi: tilitapahtumat
  fr: opérations bancaires, données de transaction
  ga: idirbhearta bainc
  hr: bankovne transakcije, promet po računu
  hu: banki tranzakciók, számlatörténet
  it: movimenti bancari, transazioni bancarie, movimenti del conto
  lt: banko operacijos
  lv: bankas darījumi
  mt: tranżazzjonijiet bankarji
  nl: transactiegegevens, transacties
  pl: transakcje bankowe, historia rachunku, historia konta
  pt: transações bancárias, movimentos de conta
  ro: tranzacții bancare, tranzacție bancară
  sk: bankové transakcie, pohyby na účte
  sl: bančne transakcije, promet na računu
  sv: banktransaktioner, transaktioner
  see: bank statement

inheritance tax:
  bg: данък наследство, данък върху наследството
  cs: dědická daň, daň z dědictví
  da: boafgift, arveafgift
  de: Erbschaftsteuer
  el: φόρος κληρονομιάς
  en: inheritance tax
  es: impuesto de sucesiones, impuesto de herencia
  et: pärandimaks, pärandimaksu
  fi: perintövero
  fr: droits de succession, impôt sur la succession, frais de succession
  ga: cáin oidhreachta
  hr: porez na nasljedstva i darove, porez na nasljedstvo
  hu: öröklési illeték
  it: imposta di successione, tassa di successione
  lt: paveldimo turto mokestis
  lv: mantojuma nodoklis
  mt: taxxa tal-wirt
  nl: erfbelasting, successierechten
  pl: podatek od spadków i darowizn, podatek od spadków
  pt: imposto sobre sucessões, imposto sobre heranças, imposto de sucessão
  ro: impozit pe moștenire, taxă de succesiune, impozit succesiune, taxe succesorale
  sk: dedičská daň, daň z dedičstva
  sl: davek na dediščine in darila, davek na dediščino
  sv: arvsskatt
  see: tax, property tax, wealth tax, gift tax
  broader: tax

gift tax:
  bg: данък върху дарения, данък дарение
  cs: darovací daň, daň z daru
  da: gaveafgift
  de: Schenkungsteuer
  el: φόρος δωρεάς, φόρος γονικής παροχής
  en: gift tax
  es: impuesto sobre donaciones, impuesto de donaciones
  et: kinkemaks, kinkemaksu
  fi: lahjavero
  fr: droits de donation
  ga: cáin bhronntanais
  hr: porez na darove
  hu: ajándékozási illeték
  it: imposta sulle donazioni, tassa sulle donazioni
  lt: dovanų mokestis
  lv: dāvinājuma nodoklis
  mt: taxxa fuq id-donazzjonijiet
  nl: schenkbelasting
  pl: podatek od darowizny, podatek od darowizn
  pt: imposto sobre doações
  ro: impozit pe donații
  sk: darovacia daň, daň z daru
  sl: davek na darila
  sv: gåvoskatt
  see: inheritance tax, wealth tax
  broader: tax

tourist tax:
  bg: туристически данък, туристическа такса
  cs: poplatek z pobytu, turistický poplatek, pobytová taxa, lázeňský poplatek
  da: turistskat, kurtakst
  de: Kurtaxe, Bettensteuer, Gästetaxe
  el: φόρος διαμονής, τουριστικός φόρος, τέλος διανυκτέρευσης, τέλος ανθεκτικότητας
  en: tourist tax, city tax, visitor levy
  es: tasa turística, impuesto turístico
  et: turismimaks, turismimaksu
  fi: matkailijavero, majoitusvero
  fr: taxe de séjour
  ga: cáin turasóireachta
  hr: turistička pristojba, boravišna pristojba
  hu: idegenforgalmi adó
  it: imposta di soggiorno, tassa di soggiorno, tassa turistica
  lt: pagalvės mokestis, turisto rinkliava, pagalvės mokesčio
  lv: tūrisma nodeva, tūristu nodoklis
  mt: eko-kontribuzzjoni, taxxa turistika
  nl: toeristenbelasting
  pl: opłata miejscowa, opłata uzdrowiskowa, podatek turystyczny, opłata klimatyczna
  pt: taxa turística
  ro: taxă turistică, taxă hotelieră
  sk: daň za ubytovanie, turistická daň, daň z ubytovania
  sl: turistična taksa
  sv: turistskatt
  see: tax, tourism
  see hr: eVisitor
  see sk: miestny poplatok
  broader: local tax

tax relief:
  bg: данъчно облекчение, данъчна отстъпка, данъчни облекчения
  cs: daňová úleva, sleva na dani, daňový odpočet, odpočet daně
  da: skattefradrag, fradrag
  de: Steuervergünstigung, Steuerfreibetrag, steuerlich absetzbar
  el: φορολογική ελάφρυνση, έκπτωση φόρου, φοροελαφρύνσεις
  en: tax relief, tax deduction, tax break, tax incentive, tax allowance
  es: deducción fiscal, desgravación, deducciones, desgravar, bonificación fiscal, bonificaciones, bonificaciones fiscales
  et: maksusoodustus, maksusoodustused
  fi: verovähennys, verohelpotus, verovähennykset, verohelpotuksen
  fr: déduction fiscale, réduction d'impôt, niche fiscale
  ga: faoiseamh cánach
  hr: porezna olakšica, olakšica
  hu: adókedvezmény, adóalap-kedvezmény
  it: detrazione fiscale, agevolazione fiscale, detrazioni, bonus fiscale, deduzione fiscale
  lt: mokesčių lengvata, mokestinė lengvata, lengvata
  lv: nodokļu atvieglojums, nodokļu atlaide, atvieglojumi, attaisnotie izdevumi, nodokļu atlaižu
  mt: ħelsien mit-taxxa
  nl: belastingvoordeel, belastingaftrek
  pl: ulga podatkowa, odliczenie podatkowe, odliczenie od podatku
  pt: benefício fiscal, dedução fiscal, benefícios fiscais, deduções, incentivo fiscal
  ro: deducere fiscală, facilități fiscale, deduceri fiscale
  sk: daňová úľava, daňový bonus, odpočet dane, zľava na dani, nezdaniteľná časť
  sl: davčna olajšava, olajšava
  sv: skatteavdrag, skattelättnad, skattereduktion
  see: tax, tax credit, tax exemption, subsidy, tax return, tax deduction
  see bg: облекчение за деца
  see da: håndværkerfradrag, kørselsfradrag, befordringsfradrag
  see et: tulumaksuvabastus
  see fi: kotitalousvähennys, matkakuluvähennys, kotitalousvähennyksen
  see fr: CIR
  see lt: GPM grąžinimas
  see pt: SIFIDE
  see sv: ROT-avdrag, RUT-avdrag, jobbskatteavdrag

public-private partnership:
  bg: публично-частно партньорство
  cs: partnerství veřejného a soukromého sektoru, PPP
  da: offentlig-privat partnerskab, OPP
  de: öffentlich-private Partnerschaft, ÖPP
  el: σύμπραξη δημόσιου και ιδιωτικού τομέα, ΣΔΙΤ
  en: public-private partnership, PPP
  es: colaboración público-privada, CPP
  et: avaliku ja erasektori partnerlus
  fi: julkisen ja yksityisen sektorin kumppanuus
  fr: partenariat public-privé, PPP
  ga: comhpháirtíocht phoiblí-phríobháideach
  hr: javno-privatno partnerstvo
  hu: köz- és magánszféra partnersége, PPP
  it: partenariato pubblico-privato, PPP
  lt: viešojo ir privataus sektorių partnerystė
  lv: publiskā un privātā partnerība
  mt: sħubija pubblika-privata
  nl: publiek-private samenwerking, PPS
  pl: partnerstwo publiczno-prywatne, PPP
  pt: parceria público-privada, PPP
  ro: parteneriat public-privat, PPP
  sk: verejno-súkromné partnerstvo, PPP
  sl: javno-zasebno partnerstvo
  sv: offentlig-privat samverkan, OPS
  see: public procurement, investment, concession contract
  see fi: elinkaarimalli

concession contract:
  bg: концесия
  cs: koncese
  da: koncession
  de: ?Konzession
  el: παραχώρηση, συμβάσεις παραχώρησης
  en: concession contract, public concession
  es: concesión administrativa, concesiones
  et: kontsessioon
  fi: käyttöoikeussopimus, käyttöoikeussopimuksen
  fr: concession de service public, délégation de service public
  ga: lamháltas, lamháltais
  hr: koncesija
  hu: koncesszió
  it: concessione pubblica, concessioni
  lt: koncesija
  lv: koncesija
  mt: konċessjoni
  nl: ?concessie
  pl: ?koncesja
  pt: concessão, concessões
  ro: concesiune
  sk: koncesia, koncesií
  sl: koncesija
  sv: koncession
  see: public-private partnership, contract
  broader: contract

late payment:
  bg: просрочено плащане, неплатена фактура, просрочие
  cs: opožděná platba, nezaplacená faktura, neuhrazená faktura, opožděných plateb
  da: forsinket betaling, ubetalt regning
  de: Zahlungsverzug, offene Rechnung
  el: καθυστέρηση πληρωμών
  en: late payment, unpaid invoice, overdue invoice
  es: impago, facturas impagadas, retraso en pagos, morosidad empresarial
  et: makseviivitus, tasumata arve
  fi: maksuviivästys, maksamaton lasku, maksuviivästyksen
  fr: retard de paiement, impayés, facture impayée
  ga: íocaíocht dhéanach
  hr: kašnjenje u plaćanju, neplaćeni račun, dospjela potraživanja
  hu: késedelmes fizetés, kifizetetlen számla
  it: ritardo di pagamento, fattura non pagata, insoluti, pagamento in ritardo
  lt: pavėluotas mokėjimas
  lv: kavēts maksājums
  mt: ħlas tard
  nl: betalingsachterstand, onbetaalde factuur
  pl: opóźnienie w płatnościach, zatory płatnicze, niezapłacona faktura, zaległości, przeterminowana faktura
  pt: atraso de pagamento, pagamentos em atraso, faturas por pagar
  ro: întârziere la plată, facturi neplătite, facturi restante
  sk: oneskorená platba, nezaplatená faktúra, neuhradená faktúra, oneskorených platieb
  sl: zamuda pri plačilu, neplačan račun, zapadli računi
  sv: sen betalning, obetald faktura, förfallen faktura
  see: invoice, debt, payment terms, payment reminder, payment times
  see da: rykkergebyr
  see nl: wanbetaler

payment terms:
  bg: срок на плащане
  cs: splatnost faktur, splatnost
  da: betalingsfrist
  de: Zahlungsfrist
  el: προθεσμία πληρωμής
  en: payment terms
  es: plazo de pago
  et: maksetähtaeg, maksetähtaja
  fi: maksuaika
  fr: délai de paiement
  ga: téarmaí íocaíochta
  hr: rok plaćanja
  hu: fizetési határidő
  it: termini di pagamento
  lt: mokėjimo terminas
  lv: samaksas termiņš
  mt: termini ta' ħlas
  nl: betaaltermijn
  pl: termin płatności
  pt: prazo de pagamento
  ro: termen de plată
  sk: splatnosť faktúr
  sl: plačilni rok
  sv: betalningsvillkor
  see: late payment, payment reminder, payment times

payment reminder:
  bg: напомняне за плащане
  cs: upomínka
  da: rykker
  de: Mahnung, Zahlungserinnerung
  el: υπενθύμιση πληρωμής
  en: payment reminder
  es: recordatorio de pago
  et: maksemeeldetuletus
  fi: maksumuistutus, maksumuistutukset, karhukirje
  fr: relance client
  ga: meabhrúchán íocaíochta
  hr: opomena za plaćanje
  hu: fizetési felszólítás, felszólítás
  it: sollecito di pagamento
  lt: mokėjimo priminimas
  lv: maksājuma atgādinājums
  mt: tfakkira għall-ħlas
  nl: betalingsherinnering, aanmaning
  pl: wezwanie do zapłaty
  pt: lembrete de pagamento
  ro: somație de plată
  sk: upomienka
  sl: opomin za plačilo
  sv: betalningspåminnelse, påminnelse
  see: late payment, debt, payment terms, payment times

economic crisis:
  bg: финансова криза, икономическа криза
  cs: finanční krize, hospodářská krize
  da: finanskrise, økonomisk krise
  de: Finanzkrise, Wirtschaftskrise
  el: οικονομική κρίση, χρηματοπιστωτική κρίση
  en: financial crisis, economic crisis
  es: crisis económica, crisis financiera
  et: majanduskriis, finantskriis, majanduskriisi, finantskriisi
  fi: talouskriisi, finanssikriisi, lama
  fr: crise économique, crise financière
  ga: géarchéim airgeadais, géarchéim eacnamaíoch
  hr: gospodarska kriza, financijska kriza
  hu: gazdasági válság, pénzügyi válság
  it: crisi economica, crisi finanziaria
  lt: ekonomikos krizė, finansų krizė
  lv: ekonomikas krīze, finanšu krīze
  mt: kriżi ekonomika, kriżi finanzjarja
  nl: economische crisis, financiële crisis
  pl: kryzys gospodarczy, kryzys finansowy
  pt: crise económica, crise financeira
  ro: criză economică, criză financiară
  sk: hospodárska kríza, finančná kríza
  sl: gospodarska kriza, finančna kriza
  sv: ekonomisk kris, finanskris, kris i ekonomin
  see: economy, insolvency, recession
  see bg: криза
  see cs: krize
  see el: κρίση
  see fr: krach
  see hr: kriza
  see hu: válság
  see pl: krach
  see sk: kríza
  see sl: kriza

recession:
  bg: рецесия
  cs: recese
  da: recession, lavkonjunktur
  de: Rezession
  el: ύφεση, ύφεση οικονομίας
  en: recession, economic downturn, slump
  es: recesión, recesión económica
  et: majanduslangus
  fi: taantuma
  fr: récession, récession économique
  ga: cúlú eacnamaíochta
  hr: recesija
  hu: recesszió
  it: recessione
  lt: recesija
  lv: recesija
  mt: reċessjoni
  nl: recessie, economische recessie
  pl: recesja
  pt: recessão, recessões
  ro: recesiune
  sk: recesia, recesií
  sl: recesija
  sv: recession, lågkonjunktur
  see: economic crisis
  broader: economic crisis

travel insurance:
  bg: туристическа застраховка, застраховка пътуване, застраховка за чужбина
  cs: cestovní pojištění, pojištění na cesty, pojištění na dovolenou
  da: rejseforsikring
  de: Reiseversicherung
  el: ταξιδιωτική ασφάλιση, ταξιδιωτική ασφάλεια
  en: travel insurance
  es: seguro de viaje
  et: reisikindlustus, reisikindlustused
  fi: matkavakuutus, matkavakuutuksen
  fr: assurance voyage
  ga: árachas taistil
  hr: putno osiguranje, osiguranje za putovanje, osiguranje u inozemstvu
  hu: utasbiztosítás
  it: assicurazione viaggio
  lt: kelionių draudimas
  lv: ceļojuma apdrošināšana
  mt: assigurazzjoni tal-ivvjaġġar
  nl: reisverzekering
  pl: ubezpieczenie turystyczne, ubezpieczenie podróżne, ubezpieczenie na wakacje, ubezpieczenie na wyjazd
  pt: seguro de viagem
  ro: asigurare de călătorie
  sk: cestovné poistenie, poistenie na dovolenku, poistenie do zahraničia
  sl: turistično zavarovanje, potovalno zavarovanje, zavarovanje v tujini, zavarovanje za potovanje
  sv: reseförsäkring
  see: insurance, tourism
  see bg: медицинска застраховка чужбина
  see de: Auslandskrankenversicherung
  see pl: EKUZ
  broader: insurance

natural hazard insurance:
  bg: застраховка срещу природни бедствия
  cs: pojištění proti živelním pohromám
  da: naturskadeforsikring
  de: Elementarschadenversicherung, Naturgefahrenversicherung
  el: ασφάλιση φυσικών καταστροφών
  en: natural hazard insurance, catastrophe insurance
  es: seguro de catástrofes
  et: loodusõnnetuste kindlustus, loodusõnnetuste kindlustused
  fi: luonnonvahinkovakuutus, luonnonvahinkovakuutuksen
  fr: assurance catastrophe naturelle, CatNat
  ga: árachas tubaistí nádúrtha
  hr: osiguranje od prirodnih katastrofa
  hu: természeti károk biztosítása
  it: assicurazione calamità naturali
  lt: draudimas nuo stichinių nelaimių
  lv: apdrošināšana pret dabas katastrofām
  mt: assigurazzjoni kontra diżastri naturali
  nl: natuurrampverzekering
  pl: ubezpieczenie od klęsk żywiołowych
  pt: seguro contra catástrofes naturais
  ro: asigurare împotriva dezastrelor
  sk: poistenie proti živelným pohromám
  sl: zavarovanje pred naravnimi nesrečami
  sv: naturskadeförsäkring
  see: insurance, flood, financial risk, reinsurance
  see bg: застраховка земетресение, застраховка наводнение
  see cs: pojištění proti povodni
  see da: stormflodsforsikring
  see el: ασφάλεια σεισμού
  see hr: osiguranje od potresa, osiguranje od poplave
  see pl: ubezpieczenie od powodzi
  see sk: poistenie proti povodni
  see sl: zavarovanje pred poplavo
  broader: insurance

reinsurance:
  bg: презастраховане
  cs: zajištění rizik
  da: genforsikring
  de: Rückversicherung
  el: αντασφάλιση
  en: reinsurance
  es: reaseguro
  et: edasikindlustus, edasikindlustused
  fi: jälleenvakuutus, jälleenvakuutuksen
  fr: réassurance, réassureur
  ga: athárachas, athárachais
  hr: reosiguranje
  hu: viszontbiztosítás
  it: riassicurazione
  lt: perdraudimas
  lv: pārapdrošināšana
  mt: riassigurazzjoni
  nl: herverzekering
  pl: reasekuracja
  pt: resseguro
  ro: reasigurare
  sk: zaistenie rizík
  sl: pozavarovanje
  sv: återförsäkring
  see: natural hazard insurance, insurance
  broader: insurance

tax number:
  bg: данъчен номер, идентификационен номер на данъкоплатеца
  cs: daňové identifikační číslo, DIČ, daňové číslo, daňových čísel
  da: skattenummer, SE-nummer, TIN, skattenumre, SE-numre
  de: Steuernummer, Steuer-ID, Steueridentifikationsnummer, TIN
  el: ΑΦΜ, αριθμός φορολογικού μητρώου, αριθμός ΑΦΜ
  en: tax number, tax identification number, TIN, tax ID, fiscal code
  es: NIF, número de identificación fiscal, CIF, número fiscal, identificación fiscal
  et: maksukohustuslase number, maksukohustuslase numbri
  fi: verotunniste, verotunnus, verotunnuksen
  fr: numéro fiscal, numéro d'identification fiscale, numéro d'impôt, NIF
  ga: uimhir aitheantais chánach, UPSP
  hr: porezni broj, porezni identifikacijski broj, OIB broj, OIB
  hu: adószám, adóazonosító jel, adószámok
  it: codice fiscale
  lt: mokesčių mokėtojo kodas
  lv: nodokļu maksātāja numurs
  mt: numru tat-taxxa
  nl: fiscaal nummer, fiscaal identificatienummer, RSIN
  pl: numer identyfikacji podatkowej, numer NIP, NIP
  pt: número de identificação fiscal, número de contribuinte, NIF, CPF, CNPJ
  ro: cod de identificare fiscală, CIF, cod fiscal firmă
  sk: daňové identifikačné číslo, DIČ, daňové číslo, daňových čísiel
  sl: davčna številka
  sv: skatteregistreringsnummer
  see: tax, legal entity identifier, value added tax, VAT number, company number
  see es: NIE
  see it: calcolo codice fiscale, tessera sanitaria codice
  see ro: CNP

VAT number:
  bg: ДДС номер
  cs: DIČ k DPH
  da: momsnummer, momsnumre
  de: USt-ID, USt-IdNr, Umsatzsteuer-ID, UID-Nummer
  el: αριθμός ΦΠΑ
  en: VAT number, VAT registration number
  es: NIF-IVA
  et: KMKR number, KMKR
  fi: ALV-tunnus, ALV-tunnuksen
  fr: numéro de TVA, TVA intracommunautaire
  ga: uimhir CBL
  hr: PDV identifikacijski broj
  hu: közösségi adószám
  it: partita IVA, numero di partita IVA
  lt: PVM mokėtojo kodas
  lv: PVN reģistrācijas numurs
  mt: numru tal-VAT
  nl: btw-nummer, btw-id
  pl: numer VAT
  pt: número de IVA
  ro: număr de TVA
  sk: IČ DPH
  sl: ID za DDV
  sv: VAT-nummer, momsregistreringsnummer, momsnummer
  see: tax number, value added tax
  broader: tax number

regulatory reporting:
  bg: надзорна отчетност
  cs: regulatorní výkaznictví
  da: finansiel indberetning, myndighedsrapportering
  de: Meldewesen, aufsichtliches Reporting
  el: εποπτικές αναφορές
  en: regulatory reporting
  es: información financiera regulada, reporte regulatorio
  et: järelevalvearuandlus
  fi: viranomaisraportointi, viranomaisraportoinnin
  fr: reporting réglementaire
  ga: tuairisciú rialála
  hr: regulatorno izvještavanje
  hu: felügyeleti adatszolgáltatás
  it: segnalazioni di vigilanza
  lt: priežiūros ataskaitos
  lv: uzraudzības pārskati
  mt: rappurtar regolatorju
  nl: toezichtrapportage
  pl: sprawozdawczość regulacyjna
  pt: reporte regulamentar
  ro: raportare de reglementare
  sk: regulačné výkazníctvo
  sl: regulatorno poročanje
  sv: myndighetsrapportering
  see: financial reporting, XBRL, financial supervision, reporting obligation, annual accounts

financial reporting:
  bg: финансова отчетност
  cs: finanční výkaznictví
  da: finansiel rapportering
  de: Finanzberichterstattung
  el: χρηματοοικονομική αναφορά
  en: financial reporting
  es: informes financieros
  et: finantsaruandlus
  fi: talousraportointi, talousraportoinnin
  fr: information financière
  ga: tuairisciú airgeadais
  hr: financijsko izvještavanje
  hu: pénzügyi beszámolás
  it: informativa finanziaria
  lt: finansinių ataskaitų teikimas
  lv: finanšu pārskatu sniegšana
  mt: rappurtar finanzjarju
  nl: financiële verslaggeving
  pl: sprawozdawczość finansowa
  pt: relato financeiro
  ro: raportare financiară
  sk: finančné výkazníctvo
  sl: finančno poročanje
  sv: finansiell rapportering
  see: regulatory reporting, XBRL

XBRL:
  bg: XBRL
  cs: XBRL
  da: XBRL
  de: XBRL
  el: XBRL
  en: XBRL
  es: XBRL
  et: XBRL
  fi: XBRL
  fr: XBRL
  ga: XBRL
  hr: XBRL
  hu: XBRL
  it: XBRL
  lt: XBRL
  lv: XBRL
  mt: XBRL
  nl: XBRL
  pl: XBRL
  pt: XBRL
  ro: XBRL
  sk: XBRL
  sl: XBRL
  sv: XBRL
  see: regulatory reporting, financial reporting
  broader: financial reporting

business financing:
  bg: финансиране на бизнеса
  cs: financování podniku
  da: erhvervsfinansiering
  de: Unternehmensfinanzierung
  el: χρηματοδότηση επιχειρήσεων
  en: business financing, SME finance
  es: financiación empresarial, financiación para pymes, financiar negocio
  et: ettevõtte rahastamine, ettevõtte rahastamise
  fi: yritysrahoitus, yritysrahoituksen
  fr: financement des entreprises
  ga: maoiniú gnó
  hr: financiranje poduzeća
  hu: vállalatfinanszírozás
  it: finanziamento alle imprese, finanziamenti PMI
  lt: verslo finansavimas
  lv: uzņēmuma finansēšana
  mt: finanzjament tan-negozju
  nl: bedrijfsfinanciering
  pl: finansowanie firm, pieniądze na firmę
  pt: financiamento empresarial, financiar negócio, financiamento para PME
  ro: finanțarea afacerilor, finanțare firmă
  sk: financovanie podniku
  sl: financiranje podjetij
  sv: företagsfinansiering
  see: business loan, subsidy, venture capital, startup, loan, working capital
  see da: Vækstfonden, EIFO, kassekredit
  see de: Betriebsmittelkredit, Förderkredit
  see es: ICO
  see fi: Finnvera, yritystuki
  see fr: BPI, aide création entreprise
  see hr: HBOR, HAMAG
  see hu: Széchenyi Kártya
  see pt: linha de crédito
  see ro: IMM Invest
  see sl: SPS
  see sv: Almi

working capital:
  bg: оборотен капитал
  cs: provozní kapitál
  da: driftskapital
  de: Betriebskapital
  el: κεφάλαιο κίνησης
  en: working capital
  es: capital circulante
  et: käibekapital, käibekapitali
  fi: käyttöpääoma
  fr: fonds de roulement
  ga: caipiteal oibre
  hr: obrtna sredstva
  hu: forgótőke, forgótőkék
  it: capitale circolante
  lt: apyvartinis kapitalas
  lv: apgrozāmie līdzekļi
  mt: kapital operatorju
  nl: werkkapitaal
  pl: kapitał obrotowy
  pt: fundo de maneio
  ro: capital de lucru
  sk: prevádzkový kapitál
  sl: obratni kapital
  sv: rörelsekapital
  see: business financing, business loan

business loan:
  bg: бизнес кредит, кредит за фирми, кредит за бизнеса
  cs: podnikatelský úvěr, úvěr pro firmy, půjčka na podnikání
  da: erhvervslån, erhvervskredit
  de: Firmenkredit
  el: επιχειρηματικό δάνειο
  en: business loan, small business loan
  es: préstamo para empresas, préstamos para empresas
  et: ärilaen
  fi: yrityslaina, yrityslainat
  fr: prêt professionnel, prêt entreprise
  ga: iasacht gnó
  hr: poslovni kredit, kredit za tvrtke
  hu: vállalkozói hitel, vállalkozói kölcsön, céghitel
  it: prestito aziendale, prestito per impresa
  lt: verslo paskola
  lv: biznesa kredīts
  mt: self għan-negozju
  nl: zakelijke lening, bedrijfskrediet, zakelijk krediet, ondernemerskrediet
  pl: kredyt dla firm, kredyt firmowy
  pt: crédito às empresas
  ro: credit pentru firme, credit IMM
  sk: podnikateľský úver, úver pre firmy
  sl: poslovno posojilo, kredit za podjetje
  sv: företagslån, företagskredit
  see: business financing, working capital
  broader: loan

digital assets:
  bg: цифрови активи
  cs: digitální aktiva
  da: digitale aktiver
  de: digitale Vermögenswerte
  el: ψηφιακά περιουσιακά στοιχεία, ψηφιακά στοιχεία ενεργητικού
  en: digital assets
  es: activos digitales
  et: digivara
  fi: digitaaliset varat
  fr: actifs numériques
  ga: sócmhainní digiteacha
  hr: digitalna imovina
  hu: digitális vagyon
  it: asset digitali
  lt: skaitmeninis turtas
  lv: digitālie aktīvi
  mt: assi diġitali
  nl: digitale activa
  pl: aktywa cyfrowe
  pt: ativos digitais
  ro: active digitale
  sk: digitálne aktíva
  sl: digitalna sredstva
  sv: digitala tillgångar
  see: cryptocurrency, blockchain, asset tokenisation, NFT, investment

asset tokenisation:
  bg: токенизация на активи
  cs: tokenizace aktiv
  da: tokenisering af aktiver
  de: Tokenisierung
  el: tokenization
  en: tokenised assets, asset tokenisation
  es: tokenización de activos
  et: varade tokeniseerimine, varade tokeniseerimise
  fi: tokenisointi, tokenisoinnin
  fr: tokenisation d'actifs
  ga: téacschomharthú sócmhainní
  hr: tokenizacija imovine
  hu: tokenizáció
  it: tokenizzazione
  lt: turto tokenizavimas
  lv: aktīvu tokenizācija
  mt: tokenizzazzjoni tal-assi
  nl: tokenisatie van activa
  pl: tokenizacja aktywów
  pt: tokenização de ativos
  ro: tokenizarea activelor
  sk: tokenizácia aktív
  sl: tokenizacija sredstev
  sv: tokenisering av tillgångar
  see: digital assets, NFT

NFT:
  bg: NFT
  cs: NFT
  da: NFT
  de: NFT
  el: NFT
  en: NFT, non-fungible token
  es: NFT
  et: NFT
  fi: NFT
  fr: NFT
  ga: NFT
  hr: NFT
  hu: NFT
  it: NFT
  lt: NFT
  lv: NFT
  mt: NFT
  nl: NFT
  pl: NFT
  pt: NFT
  ro: NFT
  sk: NFT
  sl: NFT
  sv: NFT
  see: digital assets, asset tokenisation
  broader: digital assets

grant application:
  bg: кандидатстване за финансиране, кандидатстване за субсидия
  cs: žádost o dotaci, jak získat dotaci
  da: ansøgning om tilskud, søge midler, fondsansøgning, søge puljer, søge tilskud
  de: Förderantrag, Förderung beantragen
  el: αίτηση χρηματοδότησης
  en: grant application, apply for grant, apply for funding
  es: solicitud de subvención, pedir subvención, solicitar ayuda, solicitar subvención
  et: toetuse taotlemine, projekti taotlus, toetuse taotlemise
  fi: avustushakemus, hakea avustusta, hakea rahoitusta, avustushakemuksen, tukihakemus
  fr: demande de subvention, dossier de subvention
  ga: iarratas ar dheontas, iarratas ar mhaoiniú, iarratais ar dheontais
  hr: prijava na natječaj za financiranje, kako dobiti potporu
  hu: támogatási kérelem, pályázni, pályázatírás, pályázatot beadni
  it: domanda di contributo, domanda di finanziamento, partecipare a un bando
  lt: paraiška paramai gauti, paraiškos
  lv: pieteikums finansējumam, projekta pieteikums, pieteikumu iesniegšana
  mt: applikazzjoni għal għotja, applikazzjoni għal fondi
  nl: subsidieaanvraag, subsidie aanvragen
  pl: wniosek o dofinansowanie, wniosek o dotację, jak dostać dotację
  pt: candidatura a financiamento, candidaturas a fundos, ?candidaturas, pedir subsídio
  ro: cerere de finanțare, aplicare fonduri europene, depunere proiecte
  sk: žiadosť o dotáciu, ako získať dotáciu
  sl: vloga za sofinanciranje, kako do subvencije, vloga za subvencijo
  sv: bidragsansökan, ansökan om bidrag, söka stöd, söka projektmedel, söka bidrag
  see: subsidy, EU funds, application form, call for proposals
  see bg: как да кандидатствам
  see de: Förderdatenbank
  see fi: apurahahakemus
  see hu: pályázatfigyelő

call for proposals:
  bg: покана за проекти
  cs: výzva k podávání projektů, dotační výzva, dotačních výzev
  da: puljeopslag
  de: Förderaufruf, Projektaufruf
  el: πρόσκληση υποβολής προτάσεων, προσκλήσεις χρηματοδότησης
  en: call for proposals, funding opportunities, open calls
  es: convocatoria de ayudas, convocatoria de subvenciones
  et: taotlusvoor, projektikonkurss
  fi: ehdotuspyyntö, rahoitusmahdollisuudet, rahoitushaku
  fr: appel à projets, appel à propositions
  ga: glao ar thograí
  hr: poziv na dostavu projektnih prijedloga, natječaj za potpore
  hu: pályázati felhívás, pályázati lehetőség
  it: invito a presentare proposte, bandi di finanziamento, bando di finanziamento, bando contributi
  lt: kvietimas teikti paraiškas
  lv: projektu konkurss
  mt: sejħa għal proposti
  nl: oproep tot voorstellen, subsidieoproep, projectoproep
  pl: nabór wniosków, ?nabory, konkurs ofert
  pt: aviso de abertura de candidaturas, convite à apresentação de propostas, avisos de candidatura
  ro: apel de proiecte
  sk: výzva na predkladanie projektov, výzva na dotáciu
  sl: poziv za predložitev predlogov, razpisi za sredstva
  sv: utlysning, ansökningsomgång
  see: grant application, subsidy

municipal finances:
  bg: общински финанси
  cs: hospodaření obcí
  da: kommunal økonomi, kommuneregnskab
  de: Gemeindefinanzen, Kommunalfinanzen, Stadtfinanzen
  el: οικονομικά των δήμων
  en: municipal finances
  es: hacienda local, finanzas municipales, finanzas locales, cuentas municipales, cuentas del ayuntamiento
  et: omavalitsuse rahandus
  fi: kuntatalous, kuntatalouden
  fr: finances locales, finances communales, comptes des communes
  ga: airgeadas áitiúil
  hr: financije lokalne samouprave
  hu: önkormányzati gazdálkodás
  it: finanza locale, finanze comunali
  lt: savivaldybių finansai
  lv: pašvaldību finanses
  mt: finanzi tal-kunsilli lokali
  nl: gemeentefinanciën
  pl: finanse samorządowe, finanse gminy
  pt: finanças locais, finanças municipais, contas da câmara
  ro: finanțe locale
  sk: hospodárenie obcí
  sl: finance občin
  sv: kommunal ekonomi, kommunalekonomi
  see: municipal budget, public budget, local government revenue, fiscal equalisation, municipality, tax, state budget
  see fi: valtionosuus, valtionosuuden
  see fr: dotation de l'État, dotations, DGF

local government revenue:
  bg: местни приходи
  cs: příjmy obcí
  da: kommunale indtægter
  de: kommunale Einnahmen, Gemeindeeinnahmen, Einnahmen der Gemeinde
  el: έσοδα δήμων
  en: local government revenue, municipal revenue
  es: ingresos municipales, ingresos del ayuntamiento
  et: omavalitsuse tulud
  fi: kuntien tulot
  fr: recettes communales
  ga: ioncam údarás áitiúil
  hr: prihodi općina
  hu: önkormányzati bevételek
  it: entrate comunali, entrate tributarie comunali
  lt: savivaldybės pajamos
  lv: pašvaldības ieņēmumi
  mt: dħul tal-kunsilli lokali
  nl: gemeentelijke inkomsten
  pl: dochody gmin, dochody gminy, dochody miasta
  pt: receitas municipais
  ro: venituri locale
  sk: príjmy obcí
  sl: prihodki občin
  sv: kommunala intäkter
  see: municipal finances, revenue, municipal budget
  broader: municipal finances
