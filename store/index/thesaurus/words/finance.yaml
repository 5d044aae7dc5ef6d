# Finance: banks, payments, insurance, taxes, accounting, budgets, investments.

finance:
  bg: финанси, финансови услуги, финансов, пари
  cs: finance, finanční služby, finanční, peníze, peněžní, finančních služeb
  da: finans, finansielle tjenester, økonomi og finans, penge, finansiering, finansiel
  de: Finanzen, Finanzdienstleistungen, Finanzwesen, finanziell, ?Geld
  el: χρηματοοικονομικά, χρηματοπιστωτικές υπηρεσίες, ?οικονομικά, χρήμα, οικονομικές υπηρεσίες, χρηματοοικονομικός
  en: finance, financial services, financial
  es: finanzas, servicios financieros, financiero, financiera, financiación
  et: rahandus, finantsteenused, finants, rahandusministeerium, finantsid
  fi: rahoitusala, rahoituspalvelut, talousasiat, rahoitus, raha, rahoittaa, rahoituksen
  fr: finance, finances, services financiers, financier, financière
  ga: airgeadas, seirbhísí airgeadais, airgead, airgeadais, airgid
  hr: financije, financijske usluge, financijski, novac, novca
  hu: pénzügy, pénzügyi szolgáltatás, pénz, finanszírozás
  it: finanza, servizi finanziari, finanziario
  lt: finansai, finansinės paslaugos, finansinis
  lv: finanses, finanšu pakalpojumi, finansiāls, nauda
  mt: finanzi, servizzi finanzjarji, flus, finanzjarju
  nl: financiën, financiële diensten, financieel, ?geld, financieren
  pl: finanse, usługi finansowe, ?pieniądze
  pt: finanças, serviços financeiros, financeiro
  ro: finanțe, servicii financiare, financiar
  sk: financie, finančné služby, finančný, peniaze, peňažný, finančných služieb
  sl: finance, finančne storitve, finančni, denar
  sv: finans, finansiella tjänster, ekonomi och finans, pengar, finansiering, ekonomitjänster
  see: bank, payment, insurance, investment

bank:
  bg: банка, банков, банково дело
  cs: banka, bankovnictví, bankovní, spořitelna
  da: pengeinstitut, bank, bankfilial, sparekasse
  de: Bank, Sparkasse, Kreditinstitut, Bankfiliale, Volksbank
  el: τράπεζα, τραπεζικές υπηρεσίες, τραπεζικός, κατάστημα τράπεζας
  en: ?bank, banking, credit institution, bank branch, savings bank
  es: entidad bancaria, banca, ?banco, bancario, sucursal bancaria
  et: pank, pangandus, pangad, pangateenused, pangakontor
  fi: pankki, luottolaitos, pankkikonttori, säästöpankki, pankin, luottolaitoksen
  fr: banque, établissement de crédit, agence bancaire, bancaire
  ga: banc, baincéireacht, bainc
  hr: banka, bankarstvo, bankarski, banaka
  hu: bank, bankfiók, hitelintézet, bankok, takarékszövetkezet, hitelintézetek, takarékszövetkezetek
  it: istituto bancario, banca, istituto di credito, bancario, filiale bancaria
  lt: bankas, bankininkystė
  lv: banka, kredītiestāde, kredītiestāžu
  mt: bank, istituzzjoni ta' kreditu, banek, bankarju
  nl: bank, bankwezen, kredietinstelling, spaarbank, bankkantoor
  pl: bank, bankowość
  pt: instituição bancária, banca, ?banco, bancário, agência bancária
  ro: bancă, instituție de credit, bancar, sucursală bancară
  sk: banka, bankovníctvo, bankový
  sl: banka, bančništvo, bančni
  sv: bank, kreditinstitut, bankkontor, sparbank
  see: finance, bank account, loan, cash machine

bank account:
  bg: банкова сметка, IBAN, сметка в банка, разплащателна сметка, откриване на сметка
  cs: bankovní účet, IBAN, účet, číslo účtu, běžný účet
  da: bankkonto, kontonummer, konto, konti, NemKonto, IBAN, kontonumre
  de: Bankkonto, Girokonto, Bankverbindung, IBAN, ?Konto, Kontonummer, ?Konten, Kontogebühren
  el: τραπεζικός λογαριασμός, IBAN, λογαριασμός τράπεζας, άνοιγμα λογαριασμού
  en: bank account, current account, IBAN, open bank account, business account, checking account
  es: cuenta bancaria, cuenta corriente, IBAN, abrir una cuenta, cuenta de empresa
  et: pangakonto, arvelduskonto, IBAN, konto avamine
  fi: pankkitili, tilinumero, IBAN, ?tili, käyttötili, palkkatili
  fr: compte bancaire, compte courant, IBAN, RIB, ouvrir un compte, compte pro
  ga: cuntas bainc, cuntais bhainc, oscail cuntas
  hr: bankovni račun, tekući račun, IBAN, račun u banci, žiro račun, broj računa
  hu: bankszámla, folyószámla, IBAN, számlaszám, számlavezetés, lakossági számla, számlaszámok
  it: conto corrente, conto bancario, IBAN, aprire un conto, conto online
  lt: banko sąskaita, IBAN, sąskaitos atidarymas
  lv: bankas konts, norēķinu konts, atvērt kontu
  mt: kont bankarju, kont tal-bank, iftaħ kont
  nl: bankrekening, betaalrekening, IBAN, rekeningnummer, ?rekening, zichtrekening
  pl: konto bankowe, rachunek bankowy, IBAN, ?konto, ?rachunek, numer konta, konto w banku
  pt: conta bancária, conta à ordem, IBAN, abrir conta, conta corrente
  ro: cont bancar, cont curent, IBAN, conturi bancare, cont în bancă, deschidere cont
  sk: bankový účet, bežný účet, IBAN, účet, číslo účtu, založiť účet
  sl: bančni račun, transakcijski račun, TRR, IBAN, račun na banki, odprtje računa, osebni račun
  sv: bankkonto, lönekonto, kontonummer, ?konto, bankgiro, konton, IBAN
  see: bank, payment, open banking

payment:
  bg: плащане, платежни услуги, разплащания, плащам
  cs: platba, platební služby, placení, platit, zaplatit, úhrada, plateb
  da: betaling, betalingstjeneste, betale, indbetaling, indbetalingskort
  de: Zahlung, Bezahlung, Zahlungsdienst, Zahlungsverkehr
  el: πληρωμή, πληρωμές, υπηρεσίες πληρωμών, πληρώνω
  en: payment, payment service, payment processing, ?pay, pay bill
  es: pago, pagos, servicio de pago, cobrar, cobros
  et: makse, makseteenus, maksmine, maksma, maksevõimalused, makseteenused, maksmise
  fi: maksaminen, ?maksu, maksupalvelu, maksaa, maksamisen
  fr: paiement, service de paiement, règlement par carte, payer, paiements, règlement de facture, encaisser, versement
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

online payment:
  bg: онлайн плащане, електронно плащане, мобилно плащане, плащане с телефон, плащане с карта, виртуален ПОС
  cs: online platba, platební brána, mobilní platba, platby online, platba kartou online, placení mobilem, mobilních plateb
  da: onlinebetaling, betalingsløsning, mobilbetaling, MobilePay, PayPal, Apple Pay, betale på nettet
  de: Online-Bezahlung, Zahlungsanbieter, mobiles Bezahlen, Payment, PayPal, Online-Zahlung, Apple Pay, Onlinezahlungen
  el: ηλεκτρονική πληρωμή, πληρωμή μέσω κινητού, online πληρωμή, πληρωμές με κάρτα, IRIS
  en: online payment, payment gateway, mobile payment, e-payment, PayPal, pay online, Stripe
  es: pago en línea, pasarela de pago, pago móvil, Bizum, PayPal, pago online, Stripe
  et: internetimakse, mobiilimakse, makselahendus, makselink, online makse, maksemoodul, makselahendused
  fi: verkkomaksu, mobiilimaksu, maksunvälitys, MobilePay, PayPal, maksaa netissä, Apple Pay
  fr: paiement en ligne, paiement mobile, passerelle de paiement, PayPal, solution de paiement, Stripe
  ga: íocaíocht ar líne, íocaíocht mhóibíleach, íoc ar líne, íocaíochtaí ar líne
  hr: internetsko plaćanje, mobilno plaćanje, online plaćanje, plaćanje karticom online, KEKS Pay, plaćanje mobitelom
  hu: online fizetés, elektronikus fizetés, mobilfizetés, PayPal, SimplePay, Apple Pay, online bankkártyás fizetés
  it: pagamento online, pagamento elettronico, pagamenti digitali, pagoPA, PayPal, Satispay
  lt: mokėjimas internetu, elektroninis mokėjimas, mobilusis mokėjimas, apmokėjimas internetu
  lv: tiešsaistes maksājums, mobilais maksājums, elektroniskie maksājumi, maksājumi internetā, maksāšana ar karti
  mt: pagament online, pagament elettroniku, ħlas onlajn, pagamenti onlajn, ħlas bil-karta, Revolut
  nl: online betaling, online betalen, mobiel betalen, iDEAL, PayPal, Bancontact, Apple Pay
  pl: płatność online, płatność elektroniczna, płatność mobilna, bramka płatności, BLIK, płatności internetowe, PayU
  pt: pagamento online, pagamento eletrónico, pagamento móvel, MB Way, PayPal, pagar online, Pix
  ro: plată online, plată electronică, plată mobilă, PayPal, plătește online, ghiseul.ro
  sk: online platba, platobná brána, mobilná platba, platba kartou online, platba mobilom, mobilných platieb
  sl: spletno plačilo, elektronsko plačilo, mobilno plačilo, plačilo s telefonom, plačilo prek spleta, Flik
  sv: onlinebetalning, e-betalning, mobilbetalning, Swish, PayPal, Klarna, betala på nätet
  see: payment, payment card, digital wallet, online shop

payment card:
  bg: кредитна карта, дебитна карта, банкова карта, ?карта, банкови карти, кредитни карти
  cs: platební karta, kreditní karta, ?karta, debetní karta, kreditka, kreditek
  da: betalingskort, kreditkort, dankort, Visa-kort, debetkort, hævekort
  de: Kreditkarte, Debitkarte, Bankkarte, Kartenzahlung, EC-Karte, Girocard
  el: πιστωτική κάρτα, χρεωστική κάρτα, κάρτα πληρωμών, Visa Mastercard
  en: credit card, debit card, payment card, card payment, bank card, prepaid card
  es: tarjeta de crédito, tarjeta de débito, pago con tarjeta, tarjeta bancaria, tarjeta prepago
  et: pangakaart, krediitkaart, maksekaart, pangakaardid, krediitkaardid, deebetkaart, maksekaardi
  fi: maksukortti, luottokortti, pankkikortti, debit-kortti, Visa-kortti
  fr: carte bancaire, carte de crédit, carte de paiement, carte bleue, CB
  ga: cárta creidmheasa, cárta dochair, cárta bainc, cártaí bainc, cártaí creidmheasa
  hr: kreditna kartica, debitna kartica, bankovna kartica, ?kartica, platne kartice
  hu: bankkártya, hitelkártya, betéti kártya, kártyás fizetés
  it: carta di credito, carta di debito, bancomat, carta prepagata
  lt: mokėjimo kortelė, kredito kortelė, banko kortelė, kortelė
  lv: maksājumu karte, kredītkarte, bankas karte, debetkarte, maksājumu karšu, kredītkaršu, bankas karšu
  mt: karta ta' kreditu, karta ta' debitu, credit card, karta tal-bank
  nl: creditcard, betaalkaart, bankpas, pinpas, debetkaart, kredietkaart, bankkaart
  pl: karta płatnicza, karta kredytowa, ?karta, karta debetowa, karta bankomatowa
  pt: cartão de crédito, cartão de débito, cartão bancário, cartões de crédito, cartão multibanco, cartão pré-pago
  ro: card bancar, card de credit, card de debit, ?carduri, carduri bancare, card de cumpărături
  sk: platobná karta, kreditná karta, ?karta, debetná karta, kreditka
  sl: plačilna kartica, kreditna kartica, bančna kartica, ?kartica, debetna kartica
  sv: betalkort, kreditkort, bankkort, kontokort, Visa-kort
  see: payment, online payment, cash machine

bank transfer:
  bg: банков превод, паричен превод, директен дебит, превод на пари, изпращане на пари, SEPA
  cs: bankovní převod, inkaso, okamžitá platba, převod peněz, poslat peníze, trvalý příkaz, SEPA
  da: bankoverførsel, straksoverførsel, betalingsservice, overføre penge, overførsel, SEPA, bankoverførsler
  de: Überweisung, SEPA, Lastschrift, Echtzeitüberweisung, Dauerauftrag
  el: τραπεζικό έμβασμα, μεταφορά χρημάτων, άμεση χρέωση, έμβασμα, πάγια εντολή, SEPA
  en: bank transfer, SEPA, direct debit, instant payment, remittance, wire transfer, money transfer
  es: transferencia bancaria, domiciliación bancaria, transferencia inmediata, remesa de dinero, transferencias, SEPA, domiciliar recibo
  et: pangaülekanne, otsekorraldus, välkmakse, ülekanne, ülekanded, püsikorraldus, SEPA
  fi: tilisiirto, SEPA, pikasiirto, suoraveloitus, rahansiirto, siirtää rahaa, tilisiirrot
  fr: virement bancaire, SEPA, prélèvement, virement instantané, ?virement, prélèvement automatique
  ga: aistriú bainc, dochar díreach, aistriú airgid, SEPA
  hr: bankovni prijenos, izravno terećenje, instant plaćanje, uplatnica, slanje novca, trajni nalog, SEPA
  hu: banki átutalás, átutalás, beszedési megbízás, azonnali fizetés, utalás, utalni, pénzt küldeni
  it: bonifico, addebito diretto, bonifico istantaneo, bonifici, SEPA, bonifico bancario
  lt: banko pavedimas, tiesioginis debetas, momentinis mokėjimas, pavedimas, SEPA
  lv: bankas pārskaitījums, zibmaksājums, tiešais debets, pārskaitījums, SEPA, regulārais maksājums
  mt: trasferiment bankarju, debitu dirett, trasferiment tal-flus, bank transfer, SEPA
  nl: overschrijving, SEPA, automatische incasso, instantbetaling, overboeking, geld overmaken, overmaken
  pl: przelew bankowy, przelew, polecenie zapłaty, przelew natychmiastowy, przelać pieniądze, SEPA
  pt: transferência bancária, débito direto, transferência imediata, ?transferências, SEPA
  ro: transfer bancar, debitare directă, plată instant, virament, SEPA, transferuri bancare, ordin de plată
  sk: bankový prevod, inkaso, okamžitá platba, prevod peňazí, poslať peniaze, trvalý príkaz, SEPA
  sl: bančno nakazilo, direktna obremenitev, takojšnje plačilo, nakazilo, nakazati denar, trajnik, SEPA
  sv: banköverföring, autogiro, direktbetalning, överföring av pengar, föra över pengar, SEPA, girering
  see: payment, bank account

open banking:
  bg: отворено банкиране, онлайн банкиране, интернет банкиране, мобилно банкиране, PSD2
  cs: otevřené bankovnictví, internetové bankovnictví, PSD2, internetbanking, online banking
  da: open banking, netbank, mobilbank, PSD2, bankapp
  de: Open Banking, Onlinebanking, Kontoinformationsdienst, PSD2, Online-Banking, Banking-App
  el: ανοικτή τραπεζική, ηλεκτρονική τραπεζική, e-banking, web banking, open banking
  en: open banking, PSD2, online banking, account information service, internet banking, e-banking, mobile banking
  es: banca abierta, banca en línea, banca electrónica, PSD2, banca online, open banking, banca digital
  et: avatud pangandus, internetipank, netipank, pangalink, internetipanga, netipanga
  fi: avoin pankkitoiminta, verkkopankki, PSD2, pankkisovellus, mobiilipankki, nettipankki, verkkopankin
  fr: banque ouverte, open banking, banque en ligne, DSP2
  ga: baincéireacht oscailte, baincéireacht ar líne
  hr: otvoreno bankarstvo, internetsko bankarstvo, internet bankarstvo, mobilno bankarstvo, m-bankarstvo
  hu: nyílt bankolás, netbank, internetbank, PSD2, mobilbank, banki alkalmazás
  it: open banking, home banking, banca online, PSD2, internet banking
  lt: atviroji bankininkystė, internetinė bankininkystė, el. bankininkystė, e. bankas, internetinis bankas
  lv: atvērtā banka, internetbanka, i-banka, interneta banka
  mt: open banking, bank elettroniku, internet banking, banking onlajn
  nl: open banking, internetbankieren, PSD2, online bankieren, bankapp, bankieren
  pl: otwarta bankowość, bankowość internetowa, PSD2, bankowość elektroniczna, konto internetowe
  pt: open banking, banca aberta, homebanking, PSD2, banco online, internet banking
  ro: open banking, internet banking, PSD2, online banking, mobile banking, bancă online
  sk: otvorené bankovníctvo, internetové bankovníctvo, PSD2, internetbanking
  sl: odprto bančništvo, spletna banka, spletno bančništvo, e-banka, mobilna banka, PSD2
  sv: öppen bankverksamhet, internetbank, PSD2, nätbank, bankapp
  see: bank, bank account, fintech

cash machine:
  bg: банкомат, пари в брой, теглене на пари, теглене в брой
  cs: bankomat, hotovost, bankomaty, výběr peněz, výběr hotovosti
  da: hæveautomat, pengeautomat, kontanter, hæve penge
  de: Geldautomat, Bankomat, Bargeld, Geld abheben, Bankautomat
  el: ΑΤΜ, αυτόματη ταμειακή μηχανή, μετρητά, μηχάνημα ΑΤΜ
  en: cash machine, ATM, cash, banknote, withdraw cash, cashpoint
  es: cajero automático, dinero en efectivo, billetes y monedas, ?efectivo, ?cajero, sacar dinero, ?cajeros
  et: pangaautomaat, sularaha, sularahaautomaat, pangaautomaadi, sularahaautomaadi
  fi: pankkiautomaatti, käteinen, seteli, nostaa rahaa, Otto-automaatti, käteisautomaatti, käteisnosto
  fr: distributeur de billets, DAB, argent liquide, espèces monétaires, distributeur automatique billets, retrait d'argent, ?liquide
  ga: meaisín bainc, airgead tirim, ATM, uathmheaisín bainc
  hr: bankomat, gotovina, podizanje novca, podizanje gotovine
  hu: bankautomata, készpénz, ATM, pénzfelvétel, pénzautomata, készpénzfelvétel
  it: sportello bancomat, ATM, contante, banconote, prelievo, prelevare
  lt: bankomatas, grynieji pinigai, grynieji
  lv: bankomāts, skaidra nauda
  mt: ATM, flus kontanti, kontanti, ATMs
  nl: geldautomaat, contant geld, pinnen, geld opnemen, bankautomaat, contant, cash
  pl: bankomat, gotówka, wypłata gotówki, wpłatomat, gotówek
  pt: caixa automático, multibanco, numerário, caixas multibanco, levantar dinheiro, dinheiro vivo, ATM
  ro: bancomat, ATM, numerar, cash, bani cash, retragere numerar
  sk: bankomat, hotovosť, výber peňazí, výber hotovosti
  sl: bankomat, gotovina, dvig gotovine, dvig denarja
  sv: bankomat, uttagsautomat, kontanter, ta ut pengar, bankomater, kontantuttag
  see: bank, payment

currency:
  bg: валута, обменен курс, валутен курс, курс на еврото, чейндж, валутни курсове, курс на лева
  cs: měna, směnný kurz, devizový kurz, kurz eura, kurzy měn, směnárna, kurz koruny
  da: valuta, valutakurs, vekselkurs, euro, kroner, dollar, valutaomregner
  de: Währung, Wechselkurs, Devisen, ?Euro, Währungsrechner, Dollar
  el: νόμισμα, συναλλαγματική ισοτιμία, συνάλλαγμα, ισοτιμίες, ευρώ, δολάριο
  en: currency, exchange rate, forex, exchange money, foreign currency, currency converter
  es: divisa, moneda extranjera, tipo de cambio, ?moneda, cambio de moneda, dólar, dólares
  et: valuuta, valuutakurss, vahetuskurss, euro, valuutavahetus, dollar
  fi: valuutta, valuuttakurssi, eurot, kruunu, dollari, valuuttalaskuri
  fr: devises, taux de change, monnaie étrangère, ?change, ?monnaie, dollar
  ga: airgeadra, ráta malairte, rátaí malartaithe, euro, dollar
  hr: valuta, tečaj valuta, devizni tečaj, mjenjačnica, tečaj eura, tečajna lista
  hu: deviza, valuta, árfolyam, euró, forint, pénzváltás, dollár
  it: valuta, tasso di cambio, cambio valuta, ?moneta, dollaro, ?cambio
  lt: valiuta, valiutos kursas
  lv: valūta, valūtas kurss, eiro, dolārs
  mt: munita, rata tal-kambju, kambju, euro, ewro, dollaru
  nl: valuta, wisselkoers, ?euro, munteenheid, dollar, wisselkoersen, ?munt
  pl: waluta, kurs walut, kurs wymiany, kantor, kurs euro, kurs dolara
  pt: moeda estrangeira, taxa de câmbio, divisas, câmbio, ?moeda, dólar
  ro: valută, curs valutar, curs de schimb, curs BNR, schimb valutar, ?monedă, euro leu
  sk: mena, výmenný kurz, devízový kurz, kurz eura, kurzy mien, zmenáreň, zmenárne
  sl: valuta, menjalni tečaj, devizni tečaj, menjalnica, tečaj evra, tečajnica
  sv: valuta, växelkurs, valutakurs, euro, kronor, dollar, växla pengar
  see: central bank, financial market data

digital euro:
  bg: цифрово евро
  cs: digitální euro
  da: digital euro
  de: digitaler Euro, digitales Zentralbankgeld
  el: ψηφιακό ευρώ
  en: digital euro, CBDC, central bank digital currency
  es: euro digital, moneda digital de banco central
  et: digieuro, digitaalne euro
  fi: digitaalinen euro
  fr: euro numérique, monnaie numérique de banque centrale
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
  see: currency, central bank, payment

cryptocurrency:
  bg: криптовалута, криптоактив, биткойн, bitcoin, крипто
  cs: kryptoměna, kryptoaktivum, bitcoin, krypto
  da: kryptovaluta, kryptoaktiv, krypto, bitcoin, Ethereum
  de: Kryptowährung, Bitcoin, Kryptowerte, Krypto, Ethereum
  el: κρυπτονόμισμα, κρυπτοστοιχεία, bitcoin, crypto, μπιτκόιν
  en: cryptocurrency, bitcoin, crypto-asset, crypto, ethereum
  es: criptomoneda, criptoactivo, bitcoin, cripto, bitcoins
  et: krüptoraha, krüptovara, krüptovaluuta, krüpto, bitcoin
  fi: kryptovaluutta, kryptovara, bitcoin, krypto, Ethereum
  fr: cryptomonnaie, crypto-actif, bitcoin, crypto, cryptos
  ga: criptea-airgeadra, cripteashócmhainn, bitcoin, cripteairgeadraí, crypto
  hr: kriptovaluta, kriptoimovina, bitcoin, kripto
  hu: kriptovaluta, kriptoeszköz, bitcoin, kripto, Ethereum, bitcoinok
  it: criptovaluta, criptoattività, bitcoin, crypto, cripto
  lt: kriptovaliuta, kriptoturtas, bitkoinas, bitcoin, kripto
  lv: kriptovalūta, kriptoaktīvi, bitkoins, bitcoin, kripto
  mt: kriptomunita, kriptoassi, bitcoin, crypto, kriptovaluta
  nl: cryptomunt, cryptovaluta, cryptoactiva, bitcoin, crypto, Ethereum
  pl: kryptowaluta, kryptoaktywa, bitcoin, krypto
  pt: criptomoeda, criptoativo, cripto, bitcoin
  ro: criptomonedă, criptoactive, crypto, bitcoin
  sk: kryptomena, kryptoaktíva, bitcoin, krypto
  sl: kriptovaluta, kriptosredstvo, bitcoin, kripto
  sv: kryptovaluta, kryptotillgång, krypto, bitcoin, Ethereum
  see: blockchain, currency, investment

central bank:
  bg: централна банка, парична политика, БНБ, ЕЦБ, Българска народна банка
  cs: centrální banka, měnová politika, ČNB, Česká národní banka
  da: centralbank, nationalbank, pengepolitik
  de: Zentralbank, Notenbank, Geldpolitik, EZB, Bundesbank
  el: κεντρική τράπεζα, νομισματική πολιτική, Τράπεζα της Ελλάδος, ΕΚΤ
  en: central bank, monetary policy, ECB
  es: banco central, política monetaria, BCE, Banco de España
  et: keskpank, rahapoliitika, Eesti Pank, EKP, keskpanga
  fi: keskuspankki, rahapolitiikka, Suomen Pankki, EKP, keskuspankin
  fr: banque centrale, politique monétaire, BCE
  ga: banc ceannais, beartas airgeadaíochta, Banc Ceannais Éireann, BCE
  hr: središnja banka, monetarna politika, narodna banka, HNB, ECB, centralna banka
  hu: központi bank, jegybank, monetáris politika, MNB, Magyar Nemzeti Bank
  it: banca centrale, politica monetaria, BCE, Banca d'Italia
  lt: centrinis bankas, pinigų politika, Lietuvos bankas, ECB
  lv: centrālā banka, monetārā politika, Latvijas Banka, ECB
  mt: bank ċentrali, politika monetarja, BĊE
  nl: centrale bank, monetair beleid, Nederlandsche Bank, ECB, Nationale Bank
  pl: bank centralny, polityka pieniężna, NBP, Narodowy Bank Polski
  pt: banco central, política monetária, BCE, Banco de Portugal, bancos centrais
  ro: bancă centrală, politică monetară, BCE, BNR, Banca Națională
  sk: centrálna banka, menová politika, NBS, ECB, Národná banka Slovenska
  sl: centralna banka, denarna politika, Banka Slovenije, ECB
  sv: centralbank, penningpolitik, riksbank
  see: interest rate, currency, financial supervision

interest rate:
  bg: лихвен процент, лихва, юрибор
  cs: úroková sazba, úrok, úrokové sazby, repo sazba, úrokových sazeb
  da: rente, rentesats, rentesatser
  de: Zins, Zinssatz, Leitzins, Zinsen, Verzinsung
  el: επιτόκιο, τόκος, επιτόκια, Euribor
  en: interest rate, Euribor, yield curve, ?interest, base rate
  es: tipo de interés, euríbor, tasa de interés, ?intereses
  et: intressimäär, intress, Euribor, intressid
  fi: korkotaso, korkoprosentti, viitekorko, euribor, korko, koron nousu, korot
  fr: taux d'intérêt, taux directeur, Euribor, taux immobilier, ?intérêts
  ga: ráta úis, ús, rátaí úis
  hr: kamatna stopa, kamata, euribor
  hu: kamatláb, kamat, kamatok, alapkamat, alapkamatok
  it: tasso di interesse, tassi d'interesse, Euribor, ?interessi, tasso fisso, ?tassi
  lt: palūkanų norma, palūkanos, Euribor
  lv: procentu likme, Euribor, procenti par kredītu
  mt: rata tal-imgħax, imgħax
  nl: rentevoet, rente, rentetarief, interest, rentes, rentestand, rentetarieven
  pl: stopa procentowa, oprocentowanie, odsetki, WIBOR
  pt: taxa de juro, juros, Euribor
  ro: rata dobânzii, dobândă, dobânzi, ROBOR, IRCC
  sk: úroková sadzba, úrok, euribor, úrokových sadzieb
  sl: obrestna mera, obresti, obresti na kredit, euribor
  sv: räntesats, ränta, styrränta, räntan, reporänta
  see: central bank, loan

loan:
  bg: кредит, заем, пари назаем, вземане на кредит
  cs: úvěr, půjčka, půjčit si peníze, úvěrový, půjček
  da: lån, kredit, banklån, låne penge, privatlån, lånetilbud
  de: Kredit, Darlehen, Geld leihen, Privatkredit, Kreditvergabe
  el: δάνειο, πίστωση, δανείζομαι
  en: loan, ?credit, lending, borrow money, personal loan
  es: préstamo, crédito, préstamos, pedir un préstamo, microcrédito
  et: laen, krediit, laenama, krediidi
  fi: laina, luotto, lainata rahaa, lainaraha, kulutuslaina, pankkilaina
  fr: prêt bancaire, crédit, emprunt, ?prêt, emprunter de l'argent, ?crédits
  ga: iasacht airgid, creidmheas, iasacht, iasachtaí, comhar creidmheasa, creidmhis, iasachta
  hr: kredit, zajam, posudba novca, gotovinski kredit, zajmovi
  hu: hitel, kölcsön, kölcsönt felvenni, hitelfelvétel, kölcsönök
  it: prestito, credito, finanziamento bancario, chiedere un prestito, ?finanziamento, ?finanziamenti, impieghi bancari
  lt: paskola, kreditas
  lv: aizdevums, kredīts, aizņemties
  mt: self, kreditu, loan, loans
  nl: lening, krediet, geld lenen, ?lenen
  pl: kredyt, pożyczka, pożyczek, pożyczyć pieniądze, chwilówka, chwilówek
  pt: empréstimo, crédito, empréstimos, pedir empréstimo, crédito pessoal
  ro: împrumut, credit, împrumuturi, credit bancar, credit nevoi personale
  sk: úver, pôžička, požičať si peniaze, úverový, pôžičiek
  sl: posojilo, kredit, izposoja denarja, hitri kredit
  sv: kredit, banklån, ?lån, låna pengar, privatlån
  see: mortgage, interest rate, credit rating, debt

mortgage:
  bg: ипотека, жилищен кредит, ипотечен кредит, кредит за жилище, ипотечни кредити
  cs: hypotéka, hypoteční úvěr, hypo, úvěr na bydlení
  da: boliglån, realkreditlån, realkredit, huslån, boliglånsrente, omlægning af lån
  de: Hypothek, Baufinanzierung, Immobilienkredit, Hauskredit, Baukredit, Immobilienfinanzierung, Immobiliendarlehen, Hypothekenzinsen, Bauzinsen
  el: στεγαστικό δάνειο, υποθήκη, στεγαστικό
  en: mortgage, home loan, house loan
  es: hipoteca, préstamo hipotecario, hipotecario, crédito hipotecario
  et: kodulaen, eluasemelaen, hüpoteek, laen korteri ostuks
  fi: asuntolaina, kiinnitys, asuntolainan korko, asuntolainat, lyhennys, kiinnityksen, lyhennyksen
  fr: prêt immobilier, hypothèque, crédit immobilier, crédit immo, prêt immo, prêt à taux zéro, PTZ
  ga: morgáiste, morgáistí, iasacht tí
  hr: stambeni kredit, hipoteka, kredit za stan
  hu: jelzálog, lakáshitel, jelzáloghitel, lakáskölcsön, babaváró, hitelkalkulátor, CSOK
  it: mutuo, ipoteca, mutuo casa, mutuo prima casa
  lt: būsto paskola, hipoteka, būsto kreditas
  lv: hipotēka, hipotekārais kredīts, mājokļa kredīts, hipotekārais aizdevums, ALTUM garantija
  mt: ipoteka, self għad-dar, home loan, self għax-xiri
  nl: hypotheek, woninglening, hypotheekrente, woonkrediet, huis financieren
  pl: hipoteka, kredyt hipoteczny, kredyt mieszkaniowy, kredyt na mieszkanie
  pt: crédito à habitação, hipoteca, empréstimo para casa, crédito à habitação jovem
  ro: ipotecă, credit ipotecar, credite ipotecare, credit imobiliar, Prima Casă, Noua Casă
  sk: hypotéka, hypotekárny úver, úver na bývanie, hypo
  sl: hipoteka, stanovanjski kredit, kredit za stanovanje, kredit za hišo, hipotekarni kredit
  sv: bolån, hypotekslån, huslån, bolåneränta, bostadslån, amortering
  see: loan, housing

credit rating:
  bg: кредитен рейтинг, кредитоспособност, ЦКР, кредитна история
  cs: hodnocení bonity, úvěrový rating, bonita
  da: kreditvurdering, kreditværdighed, RKI, kreditoplysning, kredittjek
  de: Bonität, Kreditwürdigkeit, Bonitätsprüfung, Rating, Schufa, Schufa-Auskunft, KSV
  el: πιστοληπτική ικανότητα, πιστοληπτική αξιολόγηση, Τειρεσίας
  en: credit rating, credit score, creditworthiness, credit check, credit report
  es: calificación crediticia, solvencia, informe de crédito, rating, ASNEF, historial crediticio, lista de morosos
  et: krediidireiting, krediidivõime, krediidihinnang, krediidiregister, maksehäire
  fi: luottoluokitus, luottokelpoisuus, luottotiedot, maksuhäiriömerkintä, luottotietojen tarkistus, luottokelpoinen, luottoluokituksen
  fr: notation de crédit, solvabilité, score de crédit, scoring, cote de crédit, fichage bancaire
  ga: rátáil chreidmheasa, creidmheasúnacht
  hr: kreditni rejting, kreditna sposobnost, bonitet
  hu: hitelminősítés, hitelképesség, KHR, BAR-lista, hitelképes
  it: rating creditizio, merito creditizio, solvibilità, CRIF, cattivo pagatore, rating
  lt: kredito reitingas, kreditingumas, mokumas, Creditinfo, kredito istorija
  lv: kredītreitings, kredītspēja, kredītvēsture
  mt: klassifikazzjoni tal-kreditu, affidabbiltà kreditizja
  nl: kredietwaardigheid, kredietbeoordeling, kredietrating, BKR, BKR-registratie, kredietcheck
  pl: zdolność kredytowa, ocena kredytowa, rating kredytowy, BIK, scoring
  pt: notação de crédito, solvabilidade, risco de crédito, rating, mapa de responsabilidades, histórico de crédito
  ro: rating de credit, bonitate, scor de credit, birou de credit, istoric de credit, rating
  sk: úverový rating, bonita, úverové hodnotenie
  sl: bonitetna ocena, kreditna sposobnost, bonitetno poročilo
  sv: kreditbetyg, kreditvärdighet, kreditupplysning, kreditprövning, UC, betalningsanmärkning
  see: loan, company, debt

debt:
  bg: задължения, дълг, неплатени вземания, длъжник, колектор, задлъжнялост, длъжници
  cs: dluh, vymáhání pohledávek, exekuce, dlužník, zadlužení, pohledávka, dlužníci
  da: gæld, inkasso, skyldner, gældssanering, gældspost, skylde penge
  de: Schulden, Inkasso, ?Forderungen, verschuldet, Mahnbescheid, Schuldner
  el: οφειλή, χρέος, είσπραξη οφειλών, κόκκινα δάνεια, ληξιπρόθεσμες οφειλές
  en: debt, debt collection, receivables, overdue debt, indebtedness, owe money
  es: deuda, cobro de deudas, morosidad, endeudamiento, deudor, morosos
  et: võlg, võlgnevus, inkasso, võlad, võlgnik, võlanõue, võlgnevused
  fi: velka, perintä, saatavat, velat, velallinen, velkajärjestely, velallisen
  fr: dette, recouvrement, créances, surendettement, endettement
  ga: fiacha, bailiú fiach, MABS
  hr: dug, naplata potraživanja, dužnik, zaduženost, dužnici
  hu: adósság, tartozás, követeléskezelés, adós, behajtás
  it: debito, recupero crediti, indebitamento, sovraindebitamento, debitore
  lt: skola, skolų išieškojimas, skolininkas
  lv: parāds, parādu piedziņa, parādnieks
  mt: dejn, ġbir ta' dejn, djun
  nl: schuld, ?incasso, schulden, schuldeiser, schuldenaar, aanmaning
  pl: dług, windykacja, zadłużenie, dłużnik, komornik długi, dłużnicy
  pt: dívida, cobrança de dívidas, endividamento, devedor
  ro: datorie, recuperare creanțe, creanțe, restanțe, datornic, îndatorare
  sk: dlh, vymáhanie pohľadávok, exekúcia, dlžník, zadlženie, pohľadávka, exekúcií
  sl: dolg, izterjava dolgov, terjatve, dolgovi, dolžnik, zadolženost
  sv: skuld, inkasso, fordringar, skuldsatt, skuldsanering, inkassobolag
  see: loan, public debt, insolvency

insolvency:
  bg: несъстоятелност, фалит, личен фалит, банкрут
  cs: insolvence, konkurs, bankrot, osobní bankrot, oddlužení, úpadek, úpadku
  da: konkurs, insolvens, konkurser, gå konkurs, konkursbo, fallit
  de: Insolvenz, Konkurs, Insolvenzbekanntmachung, pleite, Privatinsolvenz, zahlungsunfähig, insolvent, Firmenpleiten, Unternehmensinsolvenzen
  el: αφερεγγυότητα, πτώχευση, πτωχευτικός, χρεοκοπία, εξωδικαστικός μηχανισμός
  en: insolvency, bankruptcy, ?liquidation, bankrupt
  es: insolvencia, concurso de acreedores, quiebra, bancarrota, suspensión de pagos, ?segunda oportunidad, procedimiento concursal
  et: maksejõuetus, pankrot, pankrotid, pankrotihaldur, saneerimine, saneerimise
  fi: konkurssi, maksukyvyttömyys, mennä konkurssiin, maksukyvytön, maksukyvyttömyyden, maksukyvyttömän
  fr: insolvabilité, faillite, procédure collective, liquidation judiciaire, redressement judiciaire, dépôt de bilan, banqueroute
  ga: dócmhainneacht, féimheacht, féimheachta
  hr: stečaj, insolventnost, osobni stečaj, stečajni, bankrot
  hu: fizetésképtelenség, csődeljárás, felszámolás, csőd, fizetésképtelen, csődbe menni
  it: insolvenza, fallimento, liquidazione giudiziale, procedura fallimentare, concordato preventivo, bancarotta, procedure concorsuali
  lt: nemokumas, bankrotas, bankrutuoti, restruktūrizavimas
  lv: maksātnespēja, bankrots, bankrotēt
  mt: insolvenza, falliment
  nl: faillissement, insolventie, failliet, bankroet, surseance, faling
  pl: upadłość, niewypłacalność, bankructwo, upadłość konsumencka, bankrut, upadłość firmy, bankruci
  pt: insolvência, falência, falido, bancarrota, recuperação judicial
  ro: insolvență, faliment, falit, faliment personal, lichidare firmă
  sk: konkurz, insolventnosť, bankrot, osobný bankrot, oddlženie
  sl: insolventnost, stečaj, osebni stečaj, bankrot
  sv: konkurs, insolvens, konkurser, gå i konkurs, bankrutt, obestånd
  see: debt, company

leasing:
  bg: лизинг, факторинг, лизинг на кола, лизингов
  cs: leasing, faktoring, leasing auta, operativní leasing
  da: leasing, factoring, lease, leasingaftale
  de: Leasing, Factoring, Mietkauf, leasen, Mietkaufvertrag
  el: χρηματοδοτική μίσθωση, leasing, factoring, λίζινγκ
  en: leasing, factoring, hire purchase, car leasing
  es: arrendamiento financiero, leasing, factoring, renting, leasing de vehículos
  et: liising, kapitalirent, faktooring, autoliising, liisima, kapitalirendi
  fi: rahoitusleasing, leasing, factoring, liisaus, liisata, leasingsopimus, liisauksen
  fr: crédit bail, location avec option d'achat, affacturage, LOA, LLD
  ga: léasú airgeadais, fruilcheannach
  hr: leasing, faktoring, lizing, leasing auta, operativni leasing
  hu: lízing, faktoring, lízingelni, autólízing, lízingdíj
  it: locazione finanziaria, leasing, factoring, leasing auto, noleggio operativo
  lt: lizingas, išperkamoji nuoma, faktoringas
  lv: līzings, faktorings
  mt: lokazzjoni finanzjarja, leasing
  nl: financiële lease, leasing, factoring, leasen, afbetaling, leasecontract
  pl: leasing, faktoring, leasing samochodu
  pt: locação financeira, leasing, factoring, renting, ALD, leasing automóvel
  ro: leasing, factoring, leasing auto, leasing operațional
  sk: lízing, leasing, faktoring, leasing auta, operatívny lízing
  sl: lizing, finančni najem, faktoring, leasing, lizing avtomobila
  sv: leasing, avbetalning, factoring, leasa, hyrköp, leasingavtal
  see: loan, to rent

investment:
  bg: инвестиция, инвестиции, инвеститор, инвестирам, инвестиране, инвестиционен, инвестиционни
  cs: investice, investování, investor, investovat, investiční
  da: investering, investor, investere
  de: Investition, Geldanlage, Investor, investieren, Geld anlegen
  el: επένδυση, επενδύσεις, επενδυτής, επενδύω
  en: investment, investor, foreign direct investment
  es: inversión, inversiones, inversor, invertir
  et: investeering, investeerimine, investor, investeerima, investeerimise
  fi: investointi, sijoittaminen, sijoittaja, sijoittaa, investoida, sijoitukset, investoinnit
  fr: investissement, investisseur, placement financier, ?placement
  ga: infheistíocht, infheisteoir, infheistigh, infheistíochtaí, infheisteoirí, infheistíochta, infheisteora
  hr: ulaganje, investicija, ulagač, investirati, ulagati, investitor
  hu: befektetés, beruházás, befektető, befektetni
  it: investimento, investimenti, investitore
  lt: investicija, investicijos, investuotojas, investavimas
  lv: ieguldījums, investīcijas, investors, investēt, ieguldīt
  mt: investiment, investitur, investi
  nl: investering, belegging, investeerder
  pl: inwestycja, inwestycje, inwestor, inwestować, inwestorzy, inwestowanie
  pt: investimento, investimentos, investidor, aplicação financeira
  ro: investiție, investiții, investitor
  sk: investícia, investície, investor, investovať, investičný, investovanie, investícií
  sl: naložba, investicija, vlagatelj, investirati, vlaganje, investitor
  sv: investering, investerare, placera pengar, placering
  see: investment fund, stock exchange, venture capital

stock exchange:
  bg: фондова борса, борсова търговия, борса, БФБ
  cs: burza cenných papírů, burza, burzovní
  da: børs, fondsbørs, aktiemarked, C25, Københavns Fondsbørs, Nasdaq
  de: Börse, Wertpapierbörse, Wertpapierhandel, DAX, Börsenhandel
  el: χρηματιστήριο, χρηματιστήριο Αθηνών, χρηματιστηριακός
  en: stock exchange, stock market, securities trading, ?stocks, share trading, trading shares
  es: bolsa de valores, mercado bursátil, ?bolsa, IBEX 35, bolsa de Madrid, trading, bursátil
  et: börs, väärtpaberibörs, Nasdaq Tallinn, börsi, väärtpaberibörsi
  fi: pörssi, arvopaperikauppa, Helsingin pörssi, osakekauppa, osakemarkkinat, Nasdaq
  fr: bourse de valeurs, marché boursier, ?bourse, Bourse de Paris, CAC 40, Euronext, trading
  ga: stocmhalartán, stocmhargadh, stocmhalartáin
  hr: burza, tržište kapitala, burzovni, ZSE
  hu: tőzsde, értéktőzsde, részvénypiac, tőzsdézés
  it: mercato azionario, borsa valori, ?borsa, Borsa Italiana, Piazza Affari, trading, FTSE MIB
  lt: vertybinių popierių birža, birža, Nasdaq Vilnius
  lv: fondu birža, birža, Nasdaq Riga
  mt: borża, suq tal-ishma
  nl: effectenbeurs, aandelenmarkt, ?beurs, AEX, aandelenbeurs, Euronext, beursgang
  pl: giełda papierów wartościowych, giełda, GPW
  pt: bolsa de valores, mercado bolsista, ?bolsa, Euronext Lisboa, PSI 20, trading
  ro: bursă de valori, piață bursieră, BVB, bursier, trading, ?bursă
  sk: burza cenných papierov, burza, burzový
  sl: borza, borza vrednostnih papirjev, LJSE, borzni
  sv: börs, aktiemarknad, fondbörs, Stockholmsbörsen, börsen, aktiehandel, Nasdaq
  see: share, bond, financial market data

share:
  bg: акции, дивидент, ценни книжа, акция на дружество, акционер
  cs: akcie, cenné papíry, dividenda, akcionář
  da: aktie, værdipapir, udbytte, aktiekurs
  de: Aktie, Wertpapier, Dividende
  el: μετοχή, μετοχές, μέρισμα, κινητές αξίες
  en: company shares, equities, securities, dividend, ?stock, shareholder
  es: valores mobiliarios, acciones de empresa, dividendo, ?acciones, comprar acciones
  et: aktsia, väärtpaber, dividend, dividendid
  fi: osake, arvopaperi, osinko, osingot
  fr: valeurs mobilières, titres financiers, dividende, ?actions, action en bourse, actionnaire, actions cotées
  ga: scaireanna, urrúis, díbhinn, scair, scairshealbhóir, scairshealbhóirí, scairshealbhóra
  hr: dionica, vrijednosni papiri, dividenda, dioničar
  hu: részvény, értékpapír, osztalék
  it: titoli azionari, dividendo, ?azioni, azione societaria, quotazione titoli
  lt: akcija, akcijos, vertybiniai popieriai, dividendai, akcininkas
  lv: akcijas, vērtspapīri, dividendes, akcionārs, dividenžu
  mt: ishma, titoli, dividend, sehem f'kumpanija, azzjonist
  nl: aandeel, aandelen, ?effecten, dividend
  pl: ?akcji, papiery wartościowe, dywidenda, akcjonariusz, ?udziały
  pt: valores mobiliários, dividendo, ?ações, acionista, dividendos, ações cotadas
  ro: valori mobiliare, dividend, ?acțiuni, acționar, acțiuni la bursă
  sk: akcie, cenné papiere, dividenda, akcionár, akcia firmy
  sl: delnica, vrednostni papirji, dividenda, delničar
  sv: aktie, värdepapper, utdelning, värdepappren
  see: stock exchange, investment

bond:
  bg: облигация, облигации, държавни ценни книжа
  cs: dluhopis, dluhopisy, státní dluhopis
  da: obligation, obligationer, statsobligation
  de: Anleihe, Staatsanleihe, Schuldverschreibung
  el: ομόλογο, ομόλογα, κρατικά ομόλογα, έντοκα γραμμάτια
  en: government bond, corporate bond, green bond, ?bond
  es: bono del Estado, renta fija, deuda corporativa, bonos verdes, ?bonos, letras del Tesoro, obligaciones del Estado
  et: võlakiri, võlakirjad
  fi: joukkovelkakirja, valtion obligaatio
  fr: obligation d'État, emprunt obligataire, obligation verte, obligations d'entreprise, OAT
  ga: banna rialtais, banna corparáideach
  hr: obveznica, obveznice
  hu: kötvény, államkötvény, állampapír, PMÁP
  it: obbligazione, titoli di Stato, BTP, bond, ?BOT
  lt: obligacija, obligacijos
  lv: obligācija, obligācijas
  mt: bond tal-gvern, bonds
  nl: obligatie, staatsobligatie, obligaties, staatslening
  pl: obligacja, obligacje skarbowe
  pt: obrigações do Estado, obrigações financeiras, títulos de dívida, certificados de aforro, ?obrigações, títulos do tesouro
  ro: obligațiuni, titluri de stat, titluri de stat Fidelis, Tezaur
  sk: dlhopis, štátny dlhopis
  sl: obveznica, državna obveznica
  sv: obligation, statsobligation, ränteobligation
  see: share, public debt, investment

investment fund:
  bg: инвестиционен фонд, взаимен фонд, управление на активи, ETF, взаимни фондове
  cs: investiční fond, podílový fond, správa aktiv, ETF, fondy, podílové fondy
  da: investeringsfond, investeringsforening, formueforvaltning, ETF, indeksfond, investeringsbevis
  de: Investmentfonds, ?Fonds, Vermögensverwaltung, ETF
  el: επενδυτικό κεφάλαιο, αμοιβαίο κεφάλαιο, διαχείριση κεφαλαίων, ETF
  en: investment fund, mutual fund, ETF, wealth management, ?funds
  es: fondo de inversión, gestión de patrimonios, ETF, ?fondos, gestora de fondos
  et: investeerimisfond, varahaldur, ETF, fondid, indeksfond
  fi: sijoitusrahasto, varainhoito, ETF, rahasto, indeksirahasto, varainhoidon
  fr: fonds d'investissement, gestion de patrimoine, OPCVM, ETF, ?fonds, SICAV, PEA
  ga: ciste infheistíochta, ciste frithpháirteach
  hr: investicijski fond, upravljanje fondovima, fondovi, ETF
  hu: befektetési alap, vagyonkezelés, ETF, indexalap
  it: fondo di investimento, fondi comuni, gestione patrimoniale, ETF, risparmio gestito, SICAV
  lt: investicinis fondas, investicijų fondas, fondai, ETF
  lv: ieguldījumu fonds, aktīvu pārvaldīšana, ETF
  mt: fond ta' investiment
  nl: beleggingsfonds, vermogensbeheer, ETF, indexfonds, beleggingsfondsen, ETF's
  pl: fundusz inwestycyjny, zarządzanie aktywami, ETF, TFI
  pt: fundo de investimento, gestão de patrimónios, ETF, ?fundos, gestor de fundos
  ro: fond de investiții, administrarea averii, fonduri de investiții, ETF, fonduri mutuale
  sk: investičný fond, podielový fond, správa aktív, ETF, fondy, podielové fondy
  sl: investicijski sklad, vzajemni sklad, upravljanje premoženja, skladi, ETF
  sv: investeringsfond, aktiefond, förmögenhetsförvaltning, fond, indexfond, ETF
  see: investment, share

venture capital:
  bg: рисков капитал, дялов капитал, venture capital, бизнес ангел
  cs: rizikový kapitál, private equity, business angel, venture capital
  da: venturekapital, risikovillig kapital, kapitalfond, business angel, startkapital, VC
  de: Wagniskapital, Risikokapital, Beteiligungskapital, Business Angel, VC, Startkapital
  el: επιχειρηματικό κεφάλαιο, κεφάλαια επιχειρηματικών συμμετοχών, venture capital, επενδυτικά κεφάλαια συμμετοχών
  en: venture capital, private equity, business angel, VC, seed funding, angel investor
  es: capital riesgo, capital inversión, inversor ángel, business angel, capital semilla, ronda de inversión
  et: riskikapital, erakapital, äriingel, ingelinvestor, riskikapitali, erakapitali
  fi: riskipääoma, pääomasijoitus, bisnesenkeli, enkelisijoittaja, alkupääoma, VC, pääomasijoituksen
  fr: capital risque, capital-investissement, levée de fonds, business angel
  ga: caipiteal fiontair, cothromas príobháideach
  hr: rizični kapital, poslovni anđeo, venture capital, private equity
  hu: kockázati tőke, magántőke, üzleti angyal, magántőkék
  it: capitale di rischio, venture capital, business angel, private equity, business angels
  lt: rizikos kapitalas, verslo angelas
  lv: riska kapitāls, biznesa eņģelis
  mt: kapital ta' riskju
  nl: durfkapitaal, risicokapitaal, participatiemaatschappij, angel investor, startkapitaal, participaties
  pl: kapitał wysokiego ryzyka, venture capital, anioł biznesu, VC, private equity, aniołowie biznesu
  pt: capital de risco, business angel, business angels, ronda de investimento
  ro: capital de risc, investitor înger, business angel, investitori privați
  sk: rizikový kapitál, private equity, business angel, venture capital
  sl: tvegani kapital, zasebni kapital, poslovni angel, venture capital, private equity
  sv: riskkapital, affärsängel, startkapital, riskkapitalbolag, VC
  see: startup, investment, crowdfunding

crowdfunding:
  bg: групово финансиране, краудфъндинг, микрофинансиране
  cs: crowdfunding, skupinové financování, mikrofinancování, mikropůjčka, sbírka online, Hithit
  da: crowdfunding, mikrofinansiering, folkefinansiering
  de: Crowdfunding, Schwarmfinanzierung, Mikrofinanzierung, Startnext
  el: συμμετοχική χρηματοδότηση, πληθοχρηματοδότηση, μικροπιστώσεις, crowdfunding, μικροχρηματοδότηση
  en: crowdfunding, microfinance, peer-to-peer lending, crowd funding
  es: financiación participativa, micromecenazgo, microcréditos, crowdfunding, colecta
  et: ühisrahastus, mikrolaen, ühisrahastusplatvorm
  fi: joukkorahoitus, mikrolaina, joukkorahoituksen
  fr: financement participatif, crowdfunding, microcrédit, cagnotte, cagnotte en ligne, micro-crédit
  ga: sluamhaoiniú, micrea-airgeadas, sluamhaoinithe, micrea-airgeadais
  hr: skupno financiranje, crowdfunding, mikrofinanciranje
  hu: közösségi finanszírozás, mikrohitel
  it: crowdfunding, finanziamento collettivo, microcredito, colletta online, equity crowdfunding
  lt: sutelktinis finansavimas, mikrokreditai
  lv: kolektīvā finansēšana, pūļa finansējums, mikrokredīts
  mt: crowdfunding, mikrofinanzjament
  nl: crowdfunding, microkrediet
  pl: finansowanie społecznościowe, crowdfunding, mikrokredyt, zrzutka, zbiórka internetowa, zrzutek, zbiórek internetowych
  pt: financiamento colaborativo, crowdfunding, microcrédito, vaquinha, financiamento coletivo, campanha de angariação
  ro: finanțare participativă, crowdfunding, microcredit, campanie de strângere, finanțare prin mulțime
  sk: crowdfunding, hromadné financovanie, mikrofinancovanie
  sl: množično financiranje, mikrokredit, crowdfunding
  sv: gräsrotsfinansiering, crowdfunding, mikrolån
  see: venture capital, loan, donation

sustainable finance:
  bg: устойчиво финансиране, зелено финансиране, таксономия на ЕС, ESG
  cs: udržitelné financování, zelené finance, taxonomie EU, ESG
  da: bæredygtig finansiering, grøn finansiering, EU-taksonomi
  de: nachhaltige Finanzen, nachhaltige Geldanlage, EU-Taxonomie, ESG
  el: βιώσιμη χρηματοδότηση, πράσινη χρηματοδότηση
  en: sustainable finance, green finance, ESG, EU taxonomy
  es: finanzas sostenibles, inversión sostenible, finanzas verdes, ESG
  et: kestlik rahandus, roheline rahastamine, ESG
  fi: kestävä rahoitus, vihreä rahoitus, EU-taksonomia
  fr: finance durable, finance verte, investissement responsable, ESG
  ga: airgeadas inbhuanaithe, airgeadas glas
  hr: održivo financiranje, zeleno financiranje, ESG
  hu: fenntartható finanszírozás, zöld pénzügyek, ESG
  it: finanza sostenibile, finanza verde, ESG, tassonomia UE
  lt: tvarūs finansai, žalieji finansai, ESG
  lv: ilgtspējīgs finansējums, zaļais finansējums
  mt: finanzi sostenibbli, finanzjament ekoloġiku
  nl: duurzame financiering, groene financiering, ESG, duurzaam beleggen
  pl: zrównoważone finanse, zielone finansowanie, ESG
  pt: financiamento sustentável, finanças verdes, ESG
  ro: finanțare durabilă, finanțare verde, ESG
  sk: udržateľné financie, zelené financovanie, taxonómia EÚ, ESG
  sl: trajnostno financiranje, zelene finance, ESG
  sv: hållbar finansiering, hållbara investeringar, EU-taxonomi
  see: sustainability reporting, investment

sustainability reporting:
  bg: отчитане за устойчивост, доклад за устойчивост, ESG доклад
  cs: zpráva o udržitelnosti, nefinanční výkaznictví, ESG report
  da: bæredygtighedsrapportering, ESG-rapport
  de: Nachhaltigkeitsbericht, Nachhaltigkeitsberichterstattung, CSRD
  el: έκθεση βιωσιμότητας, υποβολή εκθέσεων βιωσιμότητας, έκθεση ESG
  en: sustainability reporting, sustainability report, CSRD, non-financial reporting
  es: informe de sostenibilidad, información no financiera, CSRD, memoria de sostenibilidad, EINF
  et: kestlikkusaruandlus, kestlikkusaruanne, kestlikkusaruande, kestlikkusaruanded
  fi: kestävyysraportointi, vastuullisuusraportti, kestävyysraportoinnin
  fr: rapport de durabilité, reporting extra-financier, CSRD, rapport RSE, bilan extra-financier, taxonomie verte
  ga: tuairisciú inbhuanaitheachta
  hr: izvješćivanje o održivosti, izvještaj o održivosti, ESG izvještaj, CSRD
  hu: fenntarthatósági jelentés, CSRD
  it: rendicontazione di sostenibilità, bilancio di sostenibilità, CSRD, report di sostenibilità, bilancio sociale
  lt: tvarumo ataskaita, tvarumo ataskaitų teikimas
  lv: ilgtspējas ziņojums, ilgtspējas ziņošana
  mt: rappurtar dwar is-sostenibbiltà
  nl: duurzaamheidsrapportage, duurzaamheidsverslag, CSRD
  pl: raportowanie zrównoważonego rozwoju, raport ESG, CSRD
  pt: relatório de sustentabilidade, relato de sustentabilidade, CSRD
  ro: raportare privind durabilitatea, raport de sustenabilitate, rapoarte de sustenabilitate, CSRD
  sk: správa o udržateľnosti, vykazovanie udržateľnosti, ESG report
  sl: trajnostno poročilo, ESG poročilo, CSRD, poročanje o trajnostnosti
  sv: hållbarhetsrapportering, hållbarhetsredovisning
  see: sustainable finance, annual accounts, carbon footprint

financial market data:
  bg: борсови данни, данни от финансовите пазари, борсови цени
  cs: burzovní data, data finančních trhů, kurzy akcií
  da: aktiekurser, børskurser
  de: Finanzmarktdaten, Börsendaten, Aktienkurse, Kursdaten, Börsenkurse, Aktienkurs
  el: χρηματιστηριακά δεδομένα, τιμές μετοχών
  en: financial market data, stock prices, financial data
  es: datos financieros, datos bursátiles, cotizaciones, cotización en bolsa
  et: finantsturu andmed, aktsiahinnad
  fi: markkinadata, osakekurssit, rahoitusmarkkinatiedot
  fr: données financières, données boursières, cours de bourse, cours boursiers, cotations
  ga: sonraí an mhargaidh airgeadais, praghsanna scaireanna
  hr: podaci o financijskim tržištima, cijene dionica
  hu: pénzügyi piaci adatok, tőzsdei árfolyamok, részvényárfolyam, részvényárfolyamok
  it: dati finanziari, dati dei mercati finanziari, quotazioni di borsa, ?quotazioni, dati di borsa
  lt: finansų rinkų duomenys, akcijų kainos
  lv: finanšu tirgus dati, akciju cenas
  mt: data tas-suq finanzjarju
  nl: financiële marktdata, beurskoersen, aandelenkoersen
  pl: dane rynków finansowych, notowania giełdowe, kursy akcji, notowania
  pt: dados financeiros, dados do mercado financeiro, cotações, cotação, cotações de bolsa
  ro: date financiare, cotații bursiere, date despre piețele financiare
  sk: dáta finančných trhov, kurzy akcií, burzové údaje
  sl: podatki finančnih trgov, borzni tečaji, tečaji delnic
  sv: finansmarknadsdata, aktiekurser, börskurser
  see: stock exchange, currency, share

commodity price:
  bg: цени на суровините, стокова борса, цена на златото, злато
  cs: ceny komodit, komoditní burza, zlato, cena zlata, cena mědi
  da: råvarepriser, råvarebørs, guldpris
  de: Rohstoffpreise, Rohstoffbörse, Goldpreis, Goldkurs
  el: τιμές εμπορευμάτων, τιμές πρώτων υλών, τιμή χρυσού, χρυσός
  en: commodity prices, commodity exchange, gold price
  es: precios de las materias primas, mercado de materias primas, precio del oro, precio del petróleo, cotización del oro
  et: tooraine hinnad, toorainebörs, kulla hind, toorainebörsi
  fi: raaka-ainehinnat, hyödykemarkkinat, kullan hinta
  fr: prix des matières premières, cours des matières premières, cours de l'or, cours du pétrole, prix de l'or, matières premières cours
  ga: praghsanna tráchtearraí, praghas an óir
  hr: cijene sirovina, robna burza, cijena zlata
  hu: nyersanyagárak, árutőzsde, aranyár
  it: prezzi delle materie prime, borsa merci, prezzo dell'oro, quotazione oro, prezzo del petrolio
  lt: žaliavų kainos, žaliavų birža, aukso kaina
  lv: izejvielu cenas, preču birža, zelta cena
  mt: prezzijiet tal-materja prima, prezz tad-deheb
  nl: grondstofprijzen, grondstoffenmarkt, goudprijs, goudprijzen
  pl: ceny surowców, giełda towarowa, cena złota, cena miedzi
  pt: preços das matérias-primas, mercado de matérias-primas, preço do ouro, preço do petróleo, cotação do ouro
  ro: prețurile materiilor prime, bursa de mărfuri, prețul aurului, preț petrol
  sk: ceny komodít, komoditná burza, cena zlata
  sl: cene surovin, blagovna borza, cena zlata
  sv: råvarupriser, råvarubörs, guldpris
  see: raw material, price

insurance:
  bg: застраховка, застраховане, застраховател, застраховам, застрахователен, застрахователна полица, застрахователни
  cs: pojištění, pojišťovna, pojistka, pojistit, pojistný, pojišťoven, pojistek
  da: forsikring, forsikringsselskab, forsikre, ?police
  de: Versicherung, Versicherungsgesellschaft, versichern, Versicherungspolice
  el: ασφάλιση, ασφαλιστική εταιρεία, ασφαλιστήριο, ασφάλειες, ασφαλιστής
  en: insurance, insurer, insurance policy, insurance broker, insurance company
  es: seguro, seguros, aseguradora, póliza, correduría de seguros, compañía de seguros
  et: kindlustus, kindlustusselts, kindlustused, kindlustama, kindlustusfirma, kindlustusseltsi
  fi: vakuutus, vakuutusyhtiö, vakuuttaa, vakuutukset, vakuutettu
  fr: assurance, assureur, police d'assurance, courtier en assurance
  ga: árachas, árachóir, árachais, árachóirí, árachóra
  hr: osiguranje, osiguravatelj, polica osiguranja, osigurati, osiguravajuće društvo, polica
  hu: biztosítás, biztosító, biztosítást kötni
  it: assicurazione, assicurazioni, polizza, compagnia assicurativa
  lt: draudimas, draudimo bendrovė, draudikas, apdrausti
  lv: apdrošināšana, apdrošinātājs, polise, apdrošināt
  mt: assigurazzjoni, kumpanija tal-assigurazzjoni, polza, insurance
  nl: verzekering, verzekeraar, verzekeringspolis, verzekerd, assurantie, ?polis
  pl: ubezpieczenie, ubezpieczyciel, polisa, ubezpieczyć, ubezpieczeniowy
  pt: seguro, seguros, seguradora, apólice, corretor de seguros, mediador de seguros
  ro: asigurare, asigurări, asigurător, poliță, broker de asigurări
  sk: poistenie, poisťovňa, poistka, poistiť, poistný, poistiek
  sl: zavarovanje, zavarovalnica, polica, zavarovati, zavarovalni
  sv: försäkring, försäkringsbolag, försäkra
  see: health insurance, car insurance, insurance claim

car insurance:
  bg: автомобилна застраховка, гражданска отговорност, автокаско, каско, застраховка на кола, гражданска
  cs: povinné ručení, havarijní pojištění, pojištění auta, povinko, havarijko, pojištění vozidla, pojištěních vozidel
  da: bilforsikring, kaskoforsikring, kasko
  de: Kfz-Versicherung, Autoversicherung, Kfz-Haftpflicht, Kasko, Vollkasko
  el: ασφάλιση αυτοκινήτου, ασφάλεια αυτοκινήτου
  en: car insurance, motor insurance, auto insurance, vehicle insurance, insure car
  es: seguro de coche, seguro de automóvil, seguro auto, seguro a terceros
  et: liikluskindlustus, kaskokindlustus, autokindlustus, kasko, auto kindlustus, liikluskindlustused, kaskokindlustused
  fi: autovakuutus, liikennevakuutus, kasko, kaskovakuutus, auton vakuutus, autovakuutuksen, liikennevakuutuksen
  fr: assurance auto, assurance automobile, assurance voiture, bonus-malus, constat amiable, assurance véhicule
  ga: árachas cairr, árachas mótair, árachas gluaisteáin
  hr: autoosiguranje, auto osiguranje, kasko osiguranje, osiguranje auta, kasko, obvezno osiguranje
  hu: gépjármű-biztosítás, kötelező biztosítás, casco, kgfb, ?kötelező, autóbiztosítás
  it: assicurazione auto, RC auto, assicurazione macchina, RCA, polizza auto
  lt: automobilio draudimas, transporto priemonių draudimas, kasko draudimas, kasko, TPVCAPD, privalomasis draudimas
  lv: auto apdrošināšana, OCTA, KASKO
  mt: assigurazzjoni tal-karozza, assigurazzjoni tal-vetturi, insurance tal-karozza
  nl: autoverzekering, WA-verzekering, autopolis, allrisk
  pl: ubezpieczenie OC, ubezpieczenie samochodu, autocasco, OC, ?AC, OC samochodu, ubezpieczenie auta
  pt: seguro automóvel, seguro de carro, seguro auto, seguro contra terceiros
  ro: asigurare auto, RCA, CASCO, asigurare mașină, asigurare RCA, RCA ieftin, asigurări auto
  sk: povinné zmluvné poistenie, PZP, havarijné poistenie, poistenie auta, kasko, povinné ručenie
  sl: avtomobilsko zavarovanje, avtozavarovanje, kasko, zavarovanje avta, obvezno zavarovanje
  sv: bilförsäkring, trafikförsäkring, helförsäkring, halvförsäkring, försäkra bilen
  see: insurance, car

liability insurance:
  bg: застраховка отговорност, професионална отговорност
  cs: pojištění odpovědnosti
  da: ansvarsforsikring, erhvervsforsikring
  de: Haftpflichtversicherung, Betriebshaftpflicht, Cyberversicherung
  el: ασφάλιση αστικής ευθύνης, αστική ευθύνη
  en: liability insurance, professional indemnity, business insurance, cyber insurance
  es: seguro de responsabilidad civil, ciberseguro, seguro RC, responsabilidad civil profesional
  et: vastutuskindlustus, vastutuskindlustused
  fi: vastuuvakuutus, yritysvakuutus, vastuuvakuutuksen, yritysvakuutuksen
  fr: assurance responsabilité civile, assurance professionnelle, cyberassurance, assurance RC pro, responsabilité civile professionnelle, assurance pro
  ga: árachas dliteanais
  hr: osiguranje od odgovornosti
  hu: felelősségbiztosítás
  it: assicurazione responsabilità civile, assicurazione professionale, polizza RC, RC professionale
  lt: civilinės atsakomybės draudimas
  lv: civiltiesiskās atbildības apdrošināšana
  mt: assigurazzjoni ta' responsabbiltà
  nl: aansprakelijkheidsverzekering, bedrijfsverzekering, cyberverzekering
  pl: ubezpieczenie odpowiedzialności cywilnej, OC zawodowe
  pt: seguro de responsabilidade civil, seguro RC, seguro profissional
  ro: asigurare de răspundere civilă, răspundere civilă profesională, malpraxis asigurare
  sk: poistenie zodpovednosti
  sl: zavarovanje odgovornosti
  sv: ansvarsförsäkring, företagsförsäkring
  see: insurance

home insurance:
  bg: имуществена застраховка, застраховка на дома, застраховка на жилище, застраховка имот
  cs: pojištění domácnosti, pojištění nemovitosti, pojištění domu, pojištění bytu
  da: indboforsikring, husforsikring, familieforsikring, boligforsikring, villaforsikring
  de: Hausratversicherung, Gebäudeversicherung, Wohngebäudeversicherung
  el: ασφάλιση κατοικίας, ασφάλιση περιουσίας, ασφάλεια σπιτιού, ασφάλεια κατοικίας
  en: home insurance, property insurance, household insurance, house insurance, contents insurance
  es: seguro de hogar, seguro de vivienda, seguro de casa
  et: kodukindlustus, varakindlustus, maja kindlustus, korteri kindlustus, kodukindlustused, varakindlustused
  fi: kotivakuutus, kiinteistövakuutus, palovakuutus, irtaimistovakuutus, kotivakuutuksen, kiinteistövakuutuksen
  fr: assurance habitation, assurance des biens, assurance logement, assurance maison, assurance multirisque
  ga: árachas tí, árachas maoine, árachas baile
  hr: osiguranje imovine, osiguranje kućanstva, osiguranje kuće, osiguranje stana
  hu: lakásbiztosítás, vagyonbiztosítás
  it: assicurazione casa, assicurazione abitazione, polizza casa
  lt: būsto draudimas, turto draudimas, namų draudimas, buto draudimas
  lv: mājokļa apdrošināšana, īpašuma apdrošināšana, mājas apdrošināšana, dzīvokļa apdrošināšana
  mt: assigurazzjoni tad-dar, assigurazzjoni tal-proprjetà, insurance tad-dar
  nl: woonverzekering, inboedelverzekering, opstalverzekering, brandverzekering, woningverzekering
  pl: ubezpieczenie mieszkania, ubezpieczenie domu, ubezpieczenie majątkowe, ubezpieczenie nieruchomości
  pt: seguro de habitação, seguro multirriscos, seguro da casa, multirriscos
  ro: asigurare de locuință, asigurarea locuinței, asigurare casă, PAD, asigurare apartament, asigurare obligatorie locuință
  sk: poistenie domácnosti, poistenie nehnuteľnosti, poistenie domu, poistenie bytu
  sl: zavarovanje doma, zavarovanje premoženja, stanovanjsko zavarovanje, zavarovanje hiše, zavarovanje stanovanja
  sv: hemförsäkring, villaförsäkring, villahemförsäkring, bostadsförsäkring
  see: insurance, housing

life insurance:
  bg: застраховка живот, животозастраховане
  cs: životní pojištění, životko
  da: livsforsikring
  de: Lebensversicherung, Risikolebensversicherung, Lebensversicherer
  el: ασφάλεια ζωής, ασφάλιση ζωής
  en: life insurance, life assurance
  es: seguro de vida, seguro de decesos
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

insurance claim:
  bg: застрахователна щета, застрахователно обезщетение, обезщетение от застраховател, щета, заявяване на щета
  cs: pojistná událost, likvidace škod, náhrada škody, hlášení škody, odškodnění
  da: skadesanmeldelse, skadebehandling, forsikringssag, anmelde skade, skadeanmeldelse, erstatning fra forsikring
  de: Schadenmeldung, Versicherungsschaden, Schadenregulierung, Schadenersatz, Schaden melden, Versicherungsfall, Schadensfall, Schadensfälle
  el: αποζημίωση ασφάλισης, δήλωση ζημίας, ασφαλιστική αποζημίωση, δήλωση ατυχήματος
  en: insurance claim, claims handling, compensation for damage, make a claim
  es: siniestro de seguro, reclamación al seguro, indemnización, parte de accidente, dar parte, ?siniestro, indemnizaciones
  et: kahjukäsitlus, kindlustushüvitis, kahjuavaldus, kahju hüvitamine, kindlustusjuhtum, kahjuavaldused
  fi: vahinkoilmoitus, vakuutuskorvaus, korvaushakemus, ilmoita vahingosta, korvausvaatimus, vahinkoilmoituksen, vakuutuskorvauksen
  fr: sinistre d'assurance, déclaration de sinistre, indemnisation, indemnité d'assurance
  ga: éileamh árachais
  hr: prijava štete, odštetni zahtjev, šteta, prijaviti štetu, naknada štete osiguranje
  hu: kárbejelentés, kárrendezés, kártérítés, kárt bejelenteni, kárfelmérés, káresemény
  it: sinistro assicurativo, denuncia di sinistro, risarcimento danni, ?sinistri, indennizzo, constatazione amichevole
  lt: draudimo išmoka, žalos atlyginimas, žalų administravimas, žala, draudžiamasis įvykis
  lv: apdrošināšanas atlīdzība, atlīdzības pieteikums, apdrošināšanas gadījums
  mt: klejm tal-assigurazzjoni
  nl: schadeclaim, schademelding, schadevergoeding, schade melden, schadegeval
  pl: zgłoszenie szkody, likwidacja szkód, odszkodowanie, ubezpieczenie szkoda, szkoda komunikacyjna
  pt: participação de sinistro, indemnização, sinistro, participar acidente, declaração amigável, indemnizações
  ro: daună asigurare, despăgubire, dosar de daună, constatare amiabilă, despăgubiri, daune
  sk: poistná udalosť, likvidácia škôd, náhrada škody, hlásenie škody, odškodnenie
  sl: škodni zahtevek, prijava škode, odškodnina, škoda, prijaviti škodo
  sv: skadeanmälan, försäkringsersättning, skadereglering, anmäla skada, försäkringsärende
  see: insurance, traffic accident

tax:
  bg: данък, данъци, данъчен, данъчно облагане, облагане
  cs: daň, daně, daňový
  da: skat, skatter, afgift, beskatning, skatteprocent, betale skat, skattekort
  de: Steuer, Steuern, Abgaben, Besteuerung, versteuern, Steuersatz
  el: φόρος, φόροι, φορολογία, εφορίες και φόροι, φορολογικός
  en: tax, taxes, taxation, fiscal, taxpayer
  es: impuesto, impuestos, fiscalidad, tributo, tributario, tasas e impuestos
  et: maks, maksud, maksustamine, maksumäär, maksuseadus, maksustamise
  fi: vero, verot, verotus, veroprosentti, verottaja, verokortti, verotuksen
  fr: impôt, impôts, taxe, fiscalité, taxes, fiscal
  ga: cáin, cánachas, cánacha, cánach, cánachais
  hr: porez, porezi, oporezivanje, porezni
  hu: adó, adók, adózás, adózni, adókulcs, adófizetés
  it: tassa, imposta, tasse, fisco, tributi, fiscale, tributario
  lt: mokestis, mokesčiai, apmokestinimas, mokestinis
  lv: nodoklis, nodokļi
  mt: taxxa, taxxi, tassazzjoni
  nl: belasting, belastingen, fiscaal, fiscus, taks
  pl: podatek, podatki, opodatkowanie, fiskus
  pt: imposto, impostos, fiscalidade, tributo, tributário, fiscais, taxas e impostos
  ro: impozit, impozite, fiscalitate, taxe și impozite, contribuții fiscale, fisc
  sk: daň, dane, daňový
  sl: davek, davki, obdavčitev, davčni, obdavčitve, davkoplačevalec
  sv: skatt, skatter, beskattning, skattesats, beskatta, skattetabell
  see: value added tax, income tax, tax return, tax office

value added tax:
  bg: ДДС, данък върху добавената стойност, регистрация по ДДС, ставка на ДДС
  cs: DPH, daň z přidané hodnoty, sazba DPH, plátce DPH
  da: moms, merværdiafgift, momssats, momsregistrering, momsangivelse, VAT
  de: Mehrwertsteuer, Umsatzsteuer, MwSt, USt-IdNr, Umsatzsteuer-ID, USt, UID-Nummer
  el: ΦΠΑ, φόρος προστιθέμενης αξίας, συντελεστής ΦΠΑ
  en: value added tax, VAT, VAT number, sales tax
  es: IVA, impuesto sobre el valor añadido, tipo de IVA, impuesto del valor
  et: käibemaks, KMKR, KM, käibemaksu
  fi: arvonlisävero, ALV, ALV-prosentti, ALV-ilmoitus, liikevaihtovero, ALV-ilmoituksen
  fr: TVA, taxe sur la valeur ajoutée, taux de TVA, numéro de TVA, TVA intracommunautaire
  ga: CBL, cáin bhreisluacha, VAT
  hr: PDV, porez na dodanu vrijednost, stopa PDV-a, povrat PDV-a
  hu: áfa, általános forgalmi adó, áfakulcs, áfabevallás, közösségi adószám, forgalmi adó
  it: IVA, imposta sul valore aggiunto, partita IVA, aliquota IVA
  lt: PVM, pridėtinės vertės mokestis
  lv: PVN, pievienotās vērtības nodoklis
  mt: VAT, taxxa fuq il-valur miżjud
  nl: btw, belasting over de toegevoegde waarde, btw-nummer, omzetbelasting, btw-tarief, btw-aangifte, btw-tarieven
  pl: VAT, podatek od towarów i usług, podatek od wartości dodanej, stawka VAT, podatek VAT
  pt: IVA, imposto sobre o valor acrescentado, taxa de IVA, IVA intracomunitário
  ro: TVA, taxa pe valoarea adăugată, cota de TVA, plătitor de TVA
  sk: DPH, daň z pridanej hodnoty, sadzba DPH, platca DPH
  sl: DDV, davek na dodano vrednost, stopnja DDV, davek DDV
  sv: moms, mervärdesskatt, momsregistreringsnummer, momssats, momsdeklaration, momsnummer
  see: tax, invoice

income tax:
  bg: данък върху доходите, корпоративен данък, подоходен данък, ДОД, данък печалба
  cs: daň z příjmů, zdanění mezd
  da: indkomstskat, selskabsskat, kommuneskat, topskat, bundskat
  de: Einkommensteuer, Lohnsteuer, Körperschaftsteuer, Gewerbesteuer, Einkommenssteuer, Steuerklasse
  el: φόρος εισοδήματος, φορολογία εισοδήματος, φορολογικοί συντελεστές, φορολογική κλίμακα
  en: income tax, corporate tax, tax on income
  es: IRPF, impuesto sobre la renta, impuesto de sociedades
  et: tulumaks, tulumaksumäär, tulumaksuvaba miinimum, tulumaksu
  fi: tulovero, yhteisövero, ansiotulovero, kunnallisveroprosentti, ansiotulot, pääomatulovero
  fr: impôt sur le revenu, impôt sur les sociétés, prélèvement à la source
  ga: cáin ioncaim, cáin chorparáideach, ÍMAT, MSU
  hr: porez na dohodak, porez na dobit, porez na plaću, dohodak porez
  hu: jövedelemadó, SZJA, társasági adó, személyi jövedelemadó, kata, szja-visszatérítés, TAO
  it: IRPEF, imposta sul reddito, IRES, tassa sul reddito, tasse sul lavoro
  lt: pajamų mokestis, GPM, pelno mokestis, gyventojų pajamų mokestis, NPD, pajamų mokesčio, pelno mokesčio
  lv: ienākuma nodoklis, iedzīvotāju ienākuma nodoklis, IIN, uzņēmumu ienākuma nodoklis
  mt: taxxa fuq l-introjtu, taxxa fuq il-kumpaniji, income tax
  nl: inkomstenbelasting, vennootschapsbelasting, loonbelasting, personenbelasting, belastingschijven
  pl: podatek dochodowy, PIT, CIT, podatek PIT, podatek CIT, podatek od dochodu
  pt: IRS, imposto sobre o rendimento, IRC, escalões de IRS, retenção na fonte, imposto de renda
  ro: impozit pe venit, impozit pe profit, impozit microîntreprindere
  sk: daň z príjmov, zdanenie príjmu
  sl: dohodnina, davek od dohodkov, dohodninski, davek od dobička
  sv: inkomstskatt, bolagsskatt, kommunalskatt, källskatt, statlig skatt
  see: tax, tax return, income

property tax:
  bg: данък сгради, данък върху недвижимите имоти, местни данъци, данък за кола, данък жилище
  cs: daň z nemovitosti, místní poplatky
  da: ejendomsskat, grundskyld, boligskat, ejendomsværdiskat
  de: Grundsteuer, Hebesatz, Grunderwerbsteuer
  el: ΕΝΦΙΑ, φόρος ακίνητης περιουσίας, δημοτικά τέλη, φόρος ακινήτων, τέλη ακίνητης περιουσίας
  en: property tax, local tax, council tax, real estate tax, land tax, business rates
  es: IBI, impuesto sobre bienes inmuebles, tasas municipales, ?contribución, recibo del IBI, plusvalía municipal
  et: maamaks, kohalikud maksud, maamaksu
  fi: kiinteistövero, kunnallisvero
  fr: taxe foncière, taxe d'habitation, impôts locaux
  ga: cáin mhaoine áitiúil, CMÁ, cáin mhaoine
  hr: porez na nekretnine, komunalna naknada
  hu: építményadó, ingatlanadó, helyi adó, telekadó
  it: IMU, imposta sugli immobili, tributi locali, ICI, tassa sulla casa, imposta municipale, rendita catastale
  lt: nekilnojamojo turto mokestis, žemės mokestis, NT mokestis, žemės mokesčio
  lv: nekustamā īpašuma nodoklis, NĪN
  mt: taxxa fuq il-proprjetà, taxxa tal-boll, stamp duty
  nl: onroerendezaakbelasting, ozb, onroerende voorheffing, ozb-aanslag, kadastraal inkomen
  pl: podatek od nieruchomości, podatki lokalne
  pt: IMI, imposto municipal sobre imóveis, IMT, imposto da casa, caderneta predial
  ro: impozit pe clădiri, impozite locale, impozit casă, taxe locale, impozit teren, impozite și taxe
  sk: daň z nehnuteľností, miestne dane
  sl: davek na nepremičnine, NUSZ
  sv: fastighetsskatt, fastighetsavgift
  see: tax, real estate

excise duty:
  bg: акциз, екологична такса
  cs: spotřební daň, ekologická daň
  da: punktafgift, energiafgift, registreringsafgift, bilafgift, grøn ejerafgift
  de: Verbrauchsteuer, Energiesteuer, Tabaksteuer, Kfz-Steuer, Verbrauchssteuer, Mineralölsteuer
  el: ειδικός φόρος κατανάλωσης, τέλη κυκλοφορίας
  en: excise duty, environmental tax, vehicle tax
  es: impuestos especiales, impuesto de circulación, impuesto ambiental, impuesto de hidrocarburos, impuesto de vehículos
  et: aktsiis, aktsiisimaks, automaks, aktsiisimaksu, automaksu
  fi: valmistevero, ajoneuvovero, autovero, alkoholivero, polttoainevero
  fr: accise, droits d'accise, écotaxe, taxe sur carburants, taxe tabac
  ga: dleacht mháil, mótarcháin
  hr: trošarina, trošarine
  hu: jövedéki adó, gépjárműadó
  it: accisa, accise, bollo auto, accisa benzina, ?bollo
  lt: akcizas, akcizai
  lv: akcīzes nodoklis, akcīze
  mt: dazju tas-sisa, sisa
  nl: accijns, motorrijtuigenbelasting, milieubelasting, wegenbelasting, accijnzen, verkeersbelasting
  pl: akcyza, podatek akcyzowy
  pt: imposto especial de consumo, IUC, imposto de circulação, selo do carro, imposto automóvel
  ro: acciză, accize, impozit auto, impozit mașină, taxă auto
  sk: spotrebná daň, daň z motorových vozidiel
  sl: trošarina, trošarine
  sv: punktskatt, energiskatt, fordonsskatt, alkoholskatt, bilskatt, accis
  see: tax, customs

tax return:
  bg: данъчна декларация, подаване на декларация, годишна данъчна декларация, данъчен консултант
  cs: daňové přiznání, podání daní, daňový poradce, přiznání k dani
  da: selvangivelse, årsopgørelse, forskudsopgørelse, TastSelv, skatteopgørelse
  de: Steuererklärung, Steuerbescheid, Steuerberater, ELSTER, Steuer machen
  el: φορολογική δήλωση, Ε1, δήλωση φόρου, Ε9
  en: tax return, tax declaration, tax adviser, file taxes, tax refund, self assessment tax
  es: declaración de la renta, declaración de impuestos, asesor fiscal, borrador de renta, declarar la renta, gestoría
  et: tuludeklaratsioon, maksudeklaratsioon, maksutagastus, e-maksuamet, maksutagastused, e-maksuameti
  fi: veroilmoitus, verotuspäätös, veroehdotus, veronpalautus, OmaVero, veroilmoituksen, verotuspäätöksen
  fr: déclaration de revenus, déclaration d'impôts, avis d'imposition, déclaration fiscale
  ga: tuairisceán cánach, tuairisceáin chánach, aisíocaíocht cánach
  hr: porezna prijava, prijava poreza, porezni savjetnik, povrat poreza
  hu: adóbevallás, adótanácsadó, bevallás
  it: dichiarazione dei redditi, modello 730, commercialista, 730, CAF, modello redditi
  lt: mokesčių deklaracija, pajamų deklaracija, deklaravimas, deklaracija
  lv: nodokļu deklarācija, gada ienākumu deklarācija, deklarācija, EDS, nodokļu atmaksa
  mt: formola tat-taxxa, dikjarazzjoni tat-taxxa, tax return, refund tat-taxxa
  nl: belastingaangifte, aangifte inkomstenbelasting, belastingadviseur, aangifte doen, belastingconsulent, belastingbrief, belastingbrieven
  pl: zeznanie podatkowe, deklaracja podatkowa, doradca podatkowy, PIT-37, rozliczenie PIT, rozliczenie podatku, rozliczyć PIT
  pt: declaração de impostos, declaração de IRS, entregar IRS, IRS automático, declarar IRS, reembolso de IRS
  ro: declarație fiscală, declarație de impunere, declarația unică, declarații fiscale
  sk: daňové priznanie, podať daňové, daňový poradca, podanie daní
  sl: davčna napoved, davčni obračun, napoved za odmero dohodnine, napoved dohodnine, davčni svetovalec
  sv: inkomstdeklaration, skattedeklaration, deklaration, deklarera, skattebesked
  see: tax, income tax, accounting

tax office:
  bg: НАП, данъчна служба, данъчна администрация, данъчни, НАП офис
  cs: finanční úřad, finanční správa, finančák, berňák
  da: skatteforvaltning, skattestyrelsen, Told og Skat
  de: Finanzamt, Steuerverwaltung, Steuerbehörde
  el: εφορία, ΔΟΥ, φορολογική αρχή, ΑΑΔΕ, taxisnet
  en: tax office, tax authority, revenue service, taxman, inland revenue, tax administration
  es: Agencia Tributaria, hacienda, administración tributaria, AEAT, oficina de hacienda
  et: maksuamet, maksu- ja tolliamet, EMTA, maksuameti
  fi: verovirasto, verohallinto, verotoimisto, verottajan toimisto, verohallinnon
  fr: service des impôts, administration fiscale, centre des impôts, trésor public, trésorerie municipale, DGFiP
  ga: oifig cánach, na Coimisinéirí Ioncaim, Revenue, ROS
  hr: porezna uprava, porezni ured, ePorezna
  hu: adóhatóság, adóhivatal, NAV, Nemzeti Adó-hivatal
  it: agenzia delle entrate, ufficio delle imposte, ufficio tributi
  lt: mokesčių inspekcija, VMI, mokesčių inspekcijos paslaugos, i.MAS
  lv: valsts ieņēmumu dienests, VID
  mt: uffiċċju tat-taxxa, awtorità tat-taxxa, CFR, Kummissarju tat-Taxxi
  nl: belastingdienst, belastingkantoor, FOD Financiën, fiscale dienst
  pl: urząd skarbowy, administracja skarbowa, skarbówka, izba skarbowa, skarbówek
  pt: autoridade tributária, serviço de finanças, repartição de finanças, portal das finanças, AT, repartições de finanças
  ro: ANAF, administrație fiscală, administrația financiară, Spațiul Privat Virtual, SPV, Finanțe Publice
  sk: daňový úrad, finančná správa, daniari
  sl: finančna uprava, FURS, davčni urad, durs, finančni urad
  sv: skatteverket, skattemyndighet
  see: tax, tax return

tax evasion:
  bg: укриване на данъци, данъчна измама
  cs: daňový únik, daňový podvod, daňový ráj, daňové úniky
  da: skatteunddragelse, skattesvig, skattely, skattesnyd, sorte penge
  de: Steuerhinterziehung, Steuerbetrug, Steueroase, Schwarzgeld, Steuerflucht
  el: φοροδιαφυγή, φορολογική απάτη, φοροαποφυγή
  en: tax evasion, tax fraud, tax haven, tax avoidance
  es: evasión fiscal, fraude fiscal, paraíso fiscal, fraude a hacienda, evadir impuestos, defraudar
  et: maksupettus, maksudest kõrvalehoidumine, maksuparadiis, maksupettused
  fi: veronkierto, veropetos, veroparatiisi, verovilppi, pimeät rahat, veronkierron, veropetoksen
  fr: évasion fiscale, fraude fiscale, paradis fiscal, ?évasion, fraude aux impôts, fraudeur fiscal
  ga: imghabháil cánach, calaois chánach
  hr: utaja poreza, porezna prijevara
  hu: adócsalás, adóelkerülés, adóparadicsom, áfacsalás, feketepénz
  it: evasione fiscale, frode fiscale, paradiso fiscale, evasore fiscale, evadere le tasse
  lt: mokesčių vengimas, mokesčių slėpimas
  lv: izvairīšanās no nodokļiem, nodokļu krāpšana
  mt: evażjoni tat-taxxa, frodi tat-taxxa
  nl: belastingontduiking, belastingfraude, belastingparadijs, zwart geld, belastingontwijking
  pl: uchylanie się od opodatkowania, oszustwo podatkowe, raj podatkowy
  pt: evasão fiscal, fraude fiscal, paraíso fiscal, fuga aos impostos, fraudes fiscais
  ro: evaziune fiscală, fraudă fiscală, paradis fiscal, evazioniști, evaziune
  sk: daňový únik, daňový podvod, daňový raj
  sl: davčna utaja, davčna goljufija, davčna oaza
  sv: skatteflykt, skattefusk, skatteparadis, skattebrott, svarta pengar, skattesmitning
  see: tax, money laundering, fraud

accounting:
  bg: счетоводство, счетоводител, счетоводна къща, счетоводен, счетоводни
  cs: účetnictví, účetní, účetní firma, účtování
  da: regnskab, bogføring, bogholderi, bogføre, bogholder, revisor
  de: Buchhaltung, Buchführung, Rechnungswesen, Buchhaltungsbüro
  el: λογιστική, λογιστής, λογιστικές υπηρεσίες, λογιστικό γραφείο, λογιστικά
  en: accounting, bookkeeping, accountant
  es: contabilidad, contable, llevar la contabilidad, asesoría contable
  et: raamatupidamine, raamatupidaja, raamatupidamisteenus, raamatupidamisbüroo, raamatupidamise, raamatupidamisteenused
  fi: kirjanpito, taloushallinto, kirjanpitäjä, tilitoimisto, kirjanpitotoimisto, kirjanpidon, taloushallinnon
  fr: comptabilité, tenue de comptes, expert-comptable, compta, comptable, plan comptable
  ga: cuntasaíocht, cuntasóir, cuntasóirí, leabharchoimeád, cuntasaíochta, cuntasóra
  hr: računovodstvo, knjigovodstvo, računovođa, knjigovođa, računovodstveni, računovodstveni servis
  hu: könyvelés, számvitel, könyvelő, könyvelni, könyvelőiroda
  it: contabilità, tenuta dei conti, ragioneria, ragioniere, prima nota, ragionieri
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
  see: annual accounts, invoice, financial audit, business software

invoice:
  bg: фактура, фактуриране, електронна фактура, издавам фактура
  cs: faktura, fakturace, elektronická faktura, účet za služby, fakturovat
  da: faktura, fakturering, e-faktura, regning, EAN-faktura
  de: Rechnung, Rechnungsstellung, E-Rechnung, Faktura, XRechnung, ZUGFeRD, Lieferantenrechnungen
  el: τιμολόγιο, τιμολόγηση, ηλεκτρονικό τιμολόγιο, τιμολόγια, e-invoicing, ηλεκτρονική τιμολόγηση, παραστατικά
  en: invoice, e-invoicing, billing, Peppol
  es: factura, facturación, factura electrónica
  et: arve, arveldamine, e-arve, arveldamise
  fi: lasku, laskutus, verkkolasku, sähköinen lasku, laskuttaminen, laskutuksen, laskuttamisen
  fr: facture, facturation, facture électronique, e-facture
  ga: sonrasc, ríomhshonrascadh, sonraisc, billí
  hr: fakturiranje, e-račun, ?račun, faktura, izdati račun
  hu: számla, számlázás, e-számla, számlát kiállítani, elektronikus számla
  it: fattura, fatturazione, fatturazione elettronica, fatture, fatturare
  lt: sąskaita faktūra, elektroninė sąskaita, sąskaitų išrašymas, sąskaitos
  lv: rēķins, rēķinu izrakstīšana, e-rēķins, pavadzīme
  mt: fattura, fatturazzjoni elettronika, invoice, kont tal-ħlas
  nl: factuur, facturatie, e-facturatie, e-factuur, UBL, Peppol, rekeningen betalen
  pl: faktura, fakturowanie, e-faktura, wystawić fakturę, rachunek za usługę, fakturować
  pt: fatura, faturação, fatura eletrónica, fatura-recibo, nota fiscal
  ro: factură, facturare, e-factura, factură electronică
  sk: faktúra, fakturácia, elektronická faktúra, fakturovať, účet za služby, fakturácií
  sl: fakturiranje, e-račun, ?račun, faktura, izdati račun
  sv: faktura, fakturering, e-faktura, fakturera kund, Peppol, räkningar
  see: payment, accounting, value added tax, receipt

receipt:
  bg: касова бележка, разписка, разходи за командировка, касов бон, командировъчни
  cs: účtenka, stvrzenka, cestovní výdaje, paragon, cesťák, účtenek, stvrzenek
  da: kvittering, bon, rejseafregning, udlæg, bilag
  de: Quittung, Kassenbon, ?Beleg, Spesenabrechnung, Kassenzettel, Reisekostenabrechnung
  el: απόδειξη πληρωμής, έξοδα ταξιδίου, απόδειξη, οδοιπορικά έξοδα
  en: receipt, travel expenses, expense claim, till receipt
  es: recibo, tique de compra, nota de gastos, ?ticket, tique, gastos de viaje
  et: kviitung, ostutšekk, kuluaruanne, tšekk, kuludokument, kuluaruande, kuluaruanded
  fi: kuitti, matkalasku, kulukorvaus, kuitit, kulukorvaukset, kululasku
  fr: reçu, ticket de caisse, note de frais, ?reçus, ?ticket, justificatif d'achat
  ga: admháil íocaíochta, costais taistil, admháil, admhálacha, admhála
  hr: potvrda o plaćanju, fiskalni račun, putni troškovi, putni nalog
  hu: nyugta, blokk, költségelszámolás, bizonylat, kiküldetés elszámolás, bizonylatok
  it: ricevuta, scontrino, nota spese, rimborso spese
  lt: kvitas, čekis, komandiruotės išlaidos
  lv: kvīts, čeks, komandējuma izdevumi
  mt: riċevuta, spejjeż tal-ivvjaġġar, receipt
  nl: kassabon, betaalbewijs, onkostendeclaratie, ?bon, bonnetje, kasticket, declareren, kwitantie, ontvangstbewijs
  pl: paragon, pokwitowanie, rozliczenie delegacji, ?delegacja
  pt: recibo, talão, despesas de deslocação, talões, fatura simplificada, ajudas de custo
  ro: chitanță, bon fiscal, decont de cheltuieli, bonuri fiscale, decont, bon, bonuri
  sk: pokladničný blok, potvrdenka, cestovné výdavky, bloček, pokladničný doklad, cestovný príkaz, potvrdeniek
  sl: potrdilo o plačilu, blagajniški račun, potni stroški, paragon, potni nalog
  sv: kvitto, reseräkning, utlägg, kvitton, reseersättning, utläggshantering
  see: invoice, accounting, point of sale

annual accounts:
  bg: годишен финансов отчет, счетоводен баланс, годишен доклад
  cs: účetní závěrka, rozvaha, výroční zpráva, účetních závěrek
  da: årsregnskab, årsrapport, ?balance, årsberetning
  de: Jahresabschluss, ?Bilanz, Geschäftsbericht
  el: ετήσιος ισολογισμός, οικονομικές καταστάσεις, ισολογισμός, απολογισμός
  en: annual accounts, financial statements, balance sheet, annual report, profit and loss
  es: cuentas anuales, estados financieros, balance contable, informe anual, ?balance, cuenta de resultados, balance de situación
  et: majandusaasta aruanne, aastaaruanne, bilanss, aastaaruanded, aastaaruande
  fi: tilinpäätös, tase, vuosikertomus, tilinpäätökset, toimintakertomus, vuosikertomuksen, toimintakertomuksen
  fr: comptes annuels, bilan comptable, états financiers, rapport annuel, ?bilan, compte de résultat, liasse fiscale
  ga: cuntais bhliantúla, clár comhardaithe, tuarascáil bhliantúil
  hr: godišnji financijski izvještaj, bilanca, godišnje financijsko izvješće, GFI
  hu: éves beszámoló, ?mérleg, pénzügyi kimutatás, éves jelentés, eredménykimutatás
  it: bilancio d'esercizio, stato patrimoniale, relazione annuale, bilancio aziendale, conto economico, ?bilancio, ?bilanci
  lt: finansinė atskaitomybė, balansas, metinė ataskaita
  lv: gada pārskats, finanšu pārskats, bilance
  mt: kontijiet annwali, rapport annwali, karta tal-bilanċ
  nl: jaarrekening, jaarverslag, ?balans, balansen
  pl: sprawozdanie finansowe, ?bilans, raport roczny
  pt: contas anuais, demonstrações financeiras, balanço contabilístico, relatório e contas, ?balanço, balancete, IES
  ro: situații financiare, bilanț contabil, raport anual, bilanț, bilanțuri, bilanțul firmei, cont de profit
  sk: účtovná závierka, súvaha, výročná správa, účtovných závierok
  sl: letni računovodski izkazi, bilanca stanja, letno poročilo
  sv: årsredovisning, balansräkning, bokslut, årsbokslut, årsberättelse
  see: accounting, financial audit, company register

financial audit:
  bg: финансов одит, вътрешен одит
  cs: účetní audit, finanční audit
  da: regnskabsrevision, finansiel revision
  de: Wirtschaftsprüfung, Wirtschaftsprüfer, Abschlussprüfung, ?Revision
  el: οικονομικός έλεγχος, ορκωτός λογιστής, εσωτερικός έλεγχος, ορκωτοί ελεγκτές
  en: financial audit, internal audit, statutory auditor, external audit
  es: auditoría financiera, auditor de cuentas, auditoría interna, auditoría de cuentas, auditor financiero
  et: finantsaudit, siseaudit, finantsauditi, siseauditi
  fi: tilintarkastus, tilintarkastaja, sisäinen tarkastus, tilintarkastuksen
  fr: audit financier, commissaire aux comptes, audit interne, audit comptable, audit des comptes
  ga: iniúchadh airgeadais
  hr: financijska revizija, unutarnja revizija
  hu: könyvvizsgálat, könyvvizsgáló, belső ellenőrzés, könyvvizsgálatok
  it: revisione contabile, revisore dei conti, revisione interna, collegio sindacale
  lt: finansinis auditas, vidaus auditas
  lv: finanšu revīzija, zvērināts revidents, iekšējais audits
  mt: awditjar finanzjarju
  nl: accountantscontrole, financiële audit, interne audit
  pl: audyt finansowy, biegły rewident, audyt wewnętrzny, audyt sprawozdania
  pt: auditoria financeira, revisor oficial de contas, auditoria interna, revisor de contas, ROC
  ro: audit financiar, audit intern, cenzor
  sk: finančný audit, účtovný audit
  sl: finančna revizija, notranja revizija, revizija letnih izkazov
  sv: ekonomisk revision, räkenskapsrevision, internrevision
  see: annual accounts, public audit

profit:
  bg: печалба, приходи, марж, ?загуба
  cs: zisk, výnosy, marže, příjmy firmy, ztráta firmy
  da: overskud, indtægter, indtjening, underskud, gevinst, fortjeneste, resultatopgørelse
  de: Gewinn, ?Einnahmen, ?Ertrag, Gewinn und Verlust, ?Verlust, Erlös, Rendite
  el: κέρδος, έσοδα, κερδοφορία, ζημίες και κέρδη
  en: profit, ?revenue, ?earnings, profitability, profits, profitable, ?margin
  es: beneficio empresarial, ?ingresos, rentabilidad, ?beneficios, ganancias, rentable
  et: kasum, tulud, kasumlikkus
  fi: liikevoitto, tuotot, kannattavuus, voitto, tappio, tuloslaskelma, kannattavuuden
  fr: bénéfice, rentabilité, revenus d'entreprise, profits, marge bénéficiaire, rentable
  ga: brabús, ioncam gnó, brabúsacht, brabúis
  hr: dobit, prihodi, profit, marža, gubitak, zarada tvrtke
  hu: nyereség, profit, bevétel, jövedelmezőség, haszon, veszteség, hozam
  it: utile d'esercizio, ricavi, profitto, redditività, guadagno, ?utili, ?margine
  lt: pelnas, įmonės pajamos, pelningumas
  lv: peļņa, ieņēmumi, rentabilitāte
  mt: profitt, dħul, qligħ
  nl: winst, bedrijfsresultaat, winstgevendheid, winst en verlies, ?verlies, ?rendement, ?opbrengsten
  pl: zysk, przychody, rentowność, dochód firmy, ?marża
  pt: lucro, ?receitas, rentabilidade, margem de lucro, ganhos, rentável
  ro: profit, venituri, rentabilitate, profituri, câștig, marjă de profit
  sk: zisk, výnosy, ziskovosť, marža, ?strata
  sl: dobiček, prihodki, donosnost, marža, izguba, dobičkonosnost, dobička
  sv: vinst, intäkter, lönsamhet, förlust, resultaträkning, avkastning
  see: sales, cost, annual accounts

payroll:
  bg: заплата, ведомост за заплати, ТРЗ, заплати, възнаграждение, фиш за заплата, възнаграждения
  cs: mzda, mzdové účetnictví, plat, výplata, výplatní páska, výplat, výplatních pásek
  da: løn, lønadministration, lønseddel, lønninger, lønkørsel, lønsedler
  de: Gehalt, Lohn, Gehaltsabrechnung, Lohnbuchhaltung, Lohnzettel, verdienen, verdient, Löhne, Gehälter, Höhe der Löhne, Lohnsumme, Monatsgehalt, Beamtengehälter
  el: μισθοδοσία, μισθός, πληρωμή μισθών
  en: salary, wage, payslip, pay slip
  es: nómina, salario, sueldo, retribuciones, cuánto gana, cuánto cobra
  et: palk, palgaarvestus, töötasu, palgad, palgakalkulaator, palga
  fi: palkanlaskenta, palkka, palkkahallinto, palkkalaskelma, palkanmaksu, liksa, palkkahallinnon
  fr: paie, salaire, bulletin de paie, fiche de paie, fiche de paye, bulletins de salaire, paye
  ga: párolla, tuarastal, pá, tuarastail
  hr: plaća, obračun plaća, platna lista, isplata plaće
  hu: bérszámfejtés, munkabér, bér, bérjegyzék, fizetési jegyzék
  it: busta paga, stipendio, salario, retribuzione, stipendi, cedolino, compensi, emolumenti, trattamento economico
  lt: atlyginimas, darbo užmokestis, algalapis, alga
  lv: alga, darba samaksa, algu aprēķins, atalgojuma aprēķins, bruto neto
  mt: salarju, paga, payroll, payslip, FSS
  nl: loonadministratie, salaris, loon, loonstrook, salarissen, loonbrief, salarisadministratie, lonen, bezoldiging, wedde
  pl: płace, wynagrodzenie, lista płac, pensja, zarobki, ?wypłata, zarabiać, wysokość zarobków, ile zarabia
  pt: salário, vencimento, processamento salarial, ordenado, recibo de vencimento, folha de salários
  ro: salariu, salarizare, stat de plată, salarii, leafă, fluturaș de salariu, calcul salariu
  sk: mzda, mzdové účtovníctvo, plat, výplata, výplatná páska, výplatných pások
  sl: plača, obračun plač, plačilna lista, zaslužek, izplačilo
  sv: lön, löneadministration, lönebesked, lönespecifikation, lönehantering
  see: accounting, employment

fintech:
  bg: финтех, финансови технологии
  cs: fintech, finanční technologie
  da: fintech, finansteknologi
  de: Fintech, Finanztechnologie
  el: fintech, χρηματοοικονομική τεχνολογία
  en: fintech, financial technology, embedded finance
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

financial supervision:
  bg: финансов надзор, банков надзор
  cs: dohled nad finančním trhem, bankovní dohled, bankovní dohled ČNB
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
  it: vigilanza bancaria, vigilanza finanziaria, regolamentazione finanziaria, CONSOB, vigilanza assicurativa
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
  see: central bank, bank, compliance

public budget:
  bg: държавен бюджет, общински бюджет, бюджет, бюджетен, бюджетни
  cs: rozpočet, státní rozpočet, rozpočet obce, rozpočtový, rozpočty
  da: budget, kommunebudget, finanslov, budgetter, offentlige finanser, kommunens budget
  de: öffentlicher Haushalt, Haushaltsplan, Bundeshaushalt, Kommunalfinanzen, Stadthaushalt, Gemeindehaushalt, Haushaltsdaten, Stadtfinanzen
  el: προϋπολογισμός, κρατικός προϋπολογισμός, προϋπολογισμός δήμου
  en: public budget, budget, municipal budget, public finances, government budget, state budget, budgets
  es: presupuesto, presupuestos públicos, presupuesto municipal, presupuestos generales, cuentas públicas
  et: eelarve, riigieelarve, linna eelarve
  fi: talousarvio, valtion talousarvio, julkinen talous, budjetti, valtion budjetti, kunnan talousarvio
  fr: budget, budget primitif, budget communal, finances publiques, budget de l'État, budget municipal
  ga: buiséad, buiséad an stáit, airgeadas poiblí, buiséid, cáinaisnéis
  hr: proračun, državni proračun, proračun grada, proračunski, budžet
  hu: költségvetés, állami költségvetés, önkormányzati költségvetés, büdzsé, államháztartás
  it: bilancio pubblico, bilancio comunale, bilancio di previsione, finanza pubblica, legge di bilancio, manovra finanziaria
  lt: biudžetas, valstybės biudžetas, savivaldybės biudžetas, biudžetinis
  lv: budžets, valsts budžets, pašvaldības budžets
  mt: baġit, finanzi pubbliċi, budget
  nl: begroting, rijksbegroting, gemeentebegroting, overheidsfinanciën, miljoenennota, overheidsbegroting
  pl: budżet, budżet państwa, budżet gminy, finanse publiczne, finanse gminy
  pt: orçamento, orçamento do Estado, orçamento municipal, OE, orçamento público
  ro: buget, buget de stat, buget local, buget public
  sk: rozpočet, štátny rozpočet, rozpočet obce, rozpočtový
  sl: proračun, državni proračun, občinski proračun, proračunski
  sv: budget, statsbudget, kommunal budget, offentliga finanser, budgetproposition, kommunens budget
  see: public spending, tax, public debt

public spending:
  bg: публични разходи, бюджетни разходи, държавни разходи
  cs: veřejné výdaje, výdaje obce
  da: offentlige udgifter
  de: öffentliche Ausgaben, Staatsausgaben, Haushaltsausgaben, Steuerverschwendung
  el: δημόσιες δαπάνες, δαπάνες δημοσίου, δημόσια δαπάνη, Διαύγεια δαπάνες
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
  ro: cheltuieli publice, cheltuieli bugetare, cheltuieli ale statului, bani publici
  sk: verejné výdavky, výdavky obce
  sl: javni odhodki, proračunski odhodki, javna poraba
  sv: offentliga utgifter, statens utgifter
  see: public budget, public procurement, subsidy

public debt:
  bg: държавен дълг, публичен дълг, бюджетен дефицит
  cs: státní dluh, veřejný dluh, schodek rozpočtu, dluh státu
  da: statsgæld, offentlig gæld, budgetunderskud
  de: Staatsverschuldung, Staatsschulden, Haushaltsdefizit, Schuldenbremse
  el: δημόσιο χρέος, δημοσιονομικό έλλειμμα, έλλειμμα, δημοσιονομικός
  en: public debt, government debt, budget deficit
  es: deuda pública, déficit público
  et: riigivõlg, valitsemissektori võlg, eelarvepuudujääk, riigivõla
  fi: valtionvelka, julkinen velka, budjettialijäämä
  fr: dette publique, déficit public
  ga: fiachas poiblí, easnamh buiséid
  hr: javni dug, proračunski manjak
  hu: államadósság, költségvetési hiány
  it: debito pubblico, deficit pubblico
  lt: valstybės skola, biudžeto deficitas
  lv: valsts parāds, budžeta deficīts
  mt: dejn pubbliku, defiċit tal-baġit
  nl: staatsschuld, overheidsschuld, begrotingstekort
  pl: dług publiczny, deficyt budżetowy
  pt: dívida pública, défice orçamental
  ro: datorie publică, deficit bugetar, deficit
  sk: štátny dlh, verejný dlh, rozpočtový deficit
  sl: javni dolg, proračunski primanjkljaj
  sv: statsskuld, offentlig skuld, budgetunderskott
  see: public budget, bond, debt

subsidy:
  bg: субсидия, безвъзмездна помощ, финансиране на проекти, грант, безвъзмездни средства
  cs: dotace, granty, finanční podpora, dotační, příspěvek, příspěvku
  da: tilskud, støtteordning, støttemidler, ?støtte, ?pulje, ?fonde, søge tilskud
  de: Förderung, Fördermittel, Zuschuss, Subvention, Fördergelder, Beihilfen
  el: επιδότηση, επιχορήγηση, χρηματοδοτικά προγράμματα, χρηματοδότηση, ενίσχυση, επιδοτούμενα προγράμματα
  en: subsidy, grant, funding, funding programme, financial support
  es: subvención, subvenciones, ayudas públicas, ayudas económicas, ?ayudas, subsidio
  et: rahaline toetus, subsiidium, toetusmeede, toetus, toetused ettevõtjale, rahastus
  fi: avustus, tukirahoitus, rahoitushaku, valtionavustus, tuet, avustukset, tukihakemus
  fr: subvention, aides publiques, dispositif d'aide, aide financière, subventionner
  ga: deontas, fóirdheontas, maoiniú, deontais, cistiú, fóirdheontais
  hr: bespovratna sredstva, subvencija, potpora male vrijednosti, potpore, dotacija
  hu: támogatás, pályázati támogatás, vissza nem térítendő támogatás, pályázat, pályázatok, pályázati pénz
  it: sovvenzione, contributi pubblici, finanziamenti agevolati, bando di finanziamento, ?contributo, incentivi, fondo perduto
  lt: subsidija, dotacija, finansinė parama, parama verslui, finansavimas, ?parama
  lv: subsīdija, dotācija, granti, finansiāls atbalsts, finansējums, atbalsts uzņēmējiem
  mt: sussidju, għotja, skema ta' finanzjament, skemi, grant, fondi għan-negozji
  nl: subsidie, subsidieregeling, subsidies, ?premie, steunmaatregel
  pl: dotacja, dofinansowanie, subwencja, grant
  pt: subsídio, subvenção, apoios financeiros, incentivos, ?apoios, subvenções
  ro: subvenție, finanțare nerambursabilă, grant, ajutor financiar, finanțări nerambursabile, granturi, bani nerambursabili
  sk: dotácia, grant, finančná podpora, príspevok, dotácií, príspevku
  sl: subvencija, nepovratna sredstva, sofinanciranje, razpisi za sredstva, finančna pomoč, dotacija
  sv: bidrag, finansieringsstöd, statsbidrag, subvention, ?stöd, stöd och bidrag, söka bidrag
  see: state aid, EU funds, public spending

state aid:
  bg: държавна помощ, помощ de minimis, де минимис
  cs: veřejná podpora, podpora de minimis, de minimis
  da: statsstøtte
  de: staatliche Beihilfe, De-minimis-Beihilfe, Beihilferecht
  el: κρατική ενίσχυση, κρατικές ενισχύσεις, de minimis
  en: state aid, de minimis aid
  es: ayuda estatal, ayudas de Estado, ayudas de minimis
  et: riigiabi, vähese tähtsusega abi
  fi: valtiontuki, de minimis -tuki, valtiontuen
  fr: aide d'État, aides de minimis
  ga: cabhair stáit
  hr: državna potpora, državne potpore, de minimis
  hu: állami támogatás, de minimis támogatás
  it: aiuti di Stato, aiuto di Stato, de minimis
  lt: valstybės pagalba, de minimis pagalba
  lv: valsts atbalsts, de minimis atbalsts
  mt: għajnuna mill-istat
  nl: staatssteun, de-minimissteun
  pl: pomoc publiczna, pomoc de minimis, de minimis
  pt: auxílios estatais, auxílio de Estado, auxílios de minimis
  ro: ajutor de stat, ajutor de minimis
  sk: štátna pomoc, pomoc de minimis, de minimis
  sl: državna pomoč, pomoč de minimis, de minimis
  sv: statligt stöd, stöd av mindre betydelse
  see: subsidy, competition law

EU funds:
  bg: европейски фондове, структурни фондове, еврофондове, европейски пари, европроекти, европари, ПВУ
  cs: evropské fondy, fondy EU, strukturální fondy, dotace EU, eurodotace, dotace z EU
  da: EU-midler, strukturfonde, EU-støtte, EU-fonde, EU-tilskud, Socialfonden
  de: EU-Fördermittel, Strukturfonds, EFRE, EU-Förderung, ESF, EU-Gelder
  el: ευρωπαϊκά ταμεία, ΕΣΠΑ, διαρθρωτικά ταμεία, ευρωπαϊκά προγράμματα, Ταμείο Ανάκαμψης, κοινοτικά κονδύλια, Ορίζων Ευρώπη
  en: EU funds, structural funds, ERDF, cohesion policy, European funds, Horizon Europe, EU grants
  es: fondos europeos, fondos estructurales, FEDER, fondos Next Generation, fondo social europeo, Horizonte Europa
  et: Euroopa Liidu fondid, ELi toetused, struktuurifondid, eurotoetus, eurorahad, taasterahastu, eurotoetused
  fi: EU-rahoitus, rakennerahastot, EAKR, EU-tuki, EU-hankerahoitus, EU-rahat, EU-rahoituksen
  fr: fonds européens, fonds structurels, FEDER, fonds social européen, FSE, Horizon Europe, aides européennes
  ga: cistí an AE, cistí struchtúracha, cistiú Eorpach, airgead Eorpach
  hr: fondovi EU, europski fondovi, strukturni fondovi, EU novac, EU projekti, EU fondovi, NPOO
  hu: uniós források, uniós támogatás, strukturális alapok, EU-s pályázat, EU-s támogatás, uniós pénzek
  it: fondi europei, fondi strutturali, FESR, PNRR, fondo sociale europeo, bandi europei
  lt: ES fondai, ES investicijos, struktūriniai fondai, europiniai pinigai, ES parama, Europos fondai
  lv: ?ES fondi, struktūrfondi, Eiropas fondi
  mt: fondi tal-UE, fondi strutturali, fondi Ewropej, fondi tal-Unjoni
  nl: Europese fondsen, EU-subsidies, structuurfondsen, EFRO, Europese subsidie, ESF, EU-fondsen
  pl: fundusze europejskie, fundusze unijne, fundusze strukturalne, dotacje unijne, środki unijne, fundusze UE, KPO, projekty unijne
  pt: fundos europeus, fundos estruturais, FEDER, PRR, Portugal 2030, fundo social europeu, FSE
  ro: fonduri europene, fonduri structurale, PNRR, fond european, fonduri UE, Start-Up Nation
  sk: eurofondy, fondy EÚ, štrukturálne fondy, európske fondy, plán obnovy
  sl: evropska sredstva, evropski skladi, kohezijska sredstva, evropski denar, EU sredstva, kohezija
  sv: EU-fonder, EU-medel, strukturfonder, EU-bidrag, ESF, EU-stöd
  see: subsidy, European Union

donation:
  bg: дарение, дарения, набиране на средства, дарявам, благотворителност, благотворителен, кампания за дарения
  cs: finanční dar, sbírka peněz, fundraising, dar, sbírka, charita, sbírek
  da: donation, indsamling, velgørenhed, donere, støtte velgørende formål, gave
  de: Spende, Spenden, Fundraising, Spendenaktion
  el: δωρεά, δωρεές, έρανος, δωρίζω, φιλανθρωπία
  en: donation, fundraising, ?donor, give to charity
  es: donación, donativo, recaudación de fondos, donar, ?donante
  et: annetus, annetused, heategevus, annetama
  fi: lahjoitus, varainhankinta, hyväntekeväisyys, lahjoittaa, lahjoitukset, keräys, hyväntekeväisyyden
  fr: don, collecte de fonds, faire un don, donateur
  ga: síntiús, tiomsú airgid, carthanacht, deonachán, síntiúis, tabhartas, tabhartais
  hr: donacija, prikupljanje sredstava, donirati, dobrotvorni, humanitarni
  hu: adomány, adománygyűjtés, adományozni, adományozás, 1 százalék
  it: donazione, raccolta fondi, beneficenza, donare, 5 per mille, cinque per mille
  lt: aukojimas, paaukoti, ?parama, aukoti
  lv: ziedojums, ziedojumi, labdarība, ziedot, ziedotājs
  mt: donazzjoni, ġbir ta' fondi, karità, L-Istrina
  nl: donatie, ?gift, fondsenwerving, doneren, schenking, geld inzamelen
  pl: darowizna, zbiórka pieniędzy, dobroczynność, ?zbiórka, charytatywny, datek, ?zbiórek
  pt: doação, donativo, angariação de fundos, doações, doar, doador
  ro: donație, donații, strângere de fonduri, donez, dona, redirecționare impozit, sponsorizare
  sk: finančný dar, zbierka peňazí, charita, dar, darovať, zbierka, zbierok
  sl: donacija, zbiranje sredstev, dobrodelnost, donirati, dobrodelni, humanitarni
  sv: donation, gåva, insamling, välgörenhet, skänka, skänka pengar, donera
  see: crowdfunding, association

money laundering:
  bg: изпиране на пари, мерки срещу изпирането на пари, AML, мръсни пари
  cs: praní peněz, praní špinavých peněz, AML, špinavé peníze
  da: hvidvask, hvidvaskning
  de: Geldwäsche, Geldwäscheprävention, AML
  el: ξέπλυμα χρήματος, νομιμοποίηση εσόδων από παράνομες δραστηριότητες, ξέπλυμα, ξέπλυμα μαύρου χρήματος, AML
  en: money laundering, anti-money laundering, AML, laundering
  es: blanqueo de capitales, prevención del blanqueo, lavado de dinero, blanqueo de dinero, blanqueo, SEPBLAC
  et: rahapesu, rahapesu tõkestamine
  fi: rahanpesu, rahanpesun estäminen
  fr: blanchiment d'argent, lutte contre le blanchiment, LCB-FT, blanchiment, TRACFIN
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
  ro: spălare de bani, combaterea spălării banilor, bani negri
  sk: pranie špinavých peňazí, legalizácia príjmov, AML, špinavé peniaze
  sl: pranje denarja, preprečevanje pranja denarja, AML, umazan denar
  sv: penningtvätt, åtgärder mot penningtvätt
  see: identity verification, sanctions, fraud

sanctions:
  bg: санкции, санкционен списък, международни санкции, ембарго
  cs: sankce, sankční seznam, mezinárodní sankce, embargo
  da: sanktioner, sanktionsliste, embargo, sanktioner mod Rusland
  de: Sanktionen, Sanktionsliste, Embargo, Russland-Sanktionen
  el: κυρώσεις, κατάλογος κυρώσεων, εμπάργκο, λίστα κυρώσεων
  en: sanctions, sanctions list, embargo, politically exposed person
  es: sanciones internacionales, lista de sanciones, embargo comercial, sanciones económicas, congelación de activos
  et: sanktsioonid, sanktsioonide nimekiri
  fi: pakotteet, pakotelista, Venäjä-pakotteet, kauppasaarto, kauppasaarron
  fr: sanctions internationales, liste de sanctions, gel des avoirs, embargo, sanctions économiques
  ga: smachtbhannaí, liosta smachtbhannaí
  hr: sankcije, popis sankcija, međunarodne mjere ograničavanja, embargo
  hu: szankciók, szankciós lista, szankció, embargó, Oroszország elleni szankciók
  it: sanzioni internazionali, elenco sanzioni, embargo, sanzioni economiche, congelamento dei beni
  lt: sankcijos, sankcijų sąrašas, embargas
  lv: sankcijas, sankciju saraksts
  mt: sanzjonijiet, lista tas-sanzjonijiet
  nl: sancties, sanctielijst, embargo, sanctie, sancties tegen Rusland
  pl: sankcje, lista sankcyjna, embargo
  pt: sanções, lista de sanções, embargo, sanções económicas, congelamento de bens
  ro: sancțiuni internaționale, lista sancțiunilor, embargo, ?sancțiuni, sancțiuni economice
  sk: sankcie, sankčný zoznam, embargo
  sl: sankcije, sankcijski seznam, omejevalni ukrepi, embargo
  sv: sanktioner, sanktionslista, sanktioner mot Ryssland, embargo
  see: money laundering, foreign trade

fraud:
  bg: измама, финансова измама, корупция, измамник, корупционен, измамници
  cs: podvod, finanční podvod, korupce, podvodník, korupční, šmejdi, podvodníci
  da: svindel, svig, bedrageri, korruption, svindler, snyd, bedrager
  de: Betrug, Finanzbetrug, Korruption, Abzocke, Betrugsfälle
  el: απάτη, οικονομική απάτη, διαφθορά, απατεώνας
  en: financial fraud, embezzlement, corruption, fraud, fraudster, swindle
  es: fraude financiero, estafa, corrupción, fraude, timo, corrupto
  et: pettus, finantspettus, korruptsioon, pettused, kelmus, finantspettused
  fi: talousrikos, kavallus, korruptio, huijaus, petos, huijari, huijaukset
  fr: fraude financière, escroquerie, corruption, fraude, escroc, corrompu
  ga: calaois, calaois airgeadais, éilliú, éillithe
  hr: financijska prijevara, prijevara, korupcija, prevara, prevarant, koruptivan
  hu: pénzügyi csalás, csalás, korrupció, átverés, korrupt, csaló
  it: frode finanziaria, truffa, corruzione, frode, truffatore
  lt: sukčiavimas, finansinis sukčiavimas, korupcija, apgavystė, sukčiai, korupcinis
  lv: krāpšana, finanšu krāpšana, korupcija, krāpnieki
  mt: frodi, frodi finanzjarja, korruzzjoni, frodist, qerq
  nl: fraude, oplichting, corruptie, oplichter, frauderen, corrupt
  pl: oszustwo, oszustwo finansowe, korupcja, oszust, korupcyjny, przekręt, naciąganie
  pt: fraude, burla, corrupção, burlão, corrupto
  ro: fraudă, fraudă financiară, corupție, escrocherie, escroc, țeapă, înșelăciune
  sk: podvod, finančný podvod, korupcia, podvodník, korupčný, úplatky a korupcia, korupcií
  sl: goljufija, finančna goljufija, korupcija, prevara, prevarant, goljuf, koruptiven
  sv: bedrägeri, ekonomisk brottslighet, korruption, bedragare, lura, svindel, bluff
  see: fraud detection, money laundering, crime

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
  sk: konečný užívateľ výhod, register partnerov verejného sektora, KÚV, RPVS
  sl: dejanski lastnik, register dejanskih lastnikov
  sv: verklig huvudman, register över verkliga huvudmän
  see: company register, identity verification

legal entity identifier:
  bg: идентификатор на правния субект, ЕИК, LEI код
  cs: LEI, identifikátor právnické osoby, IČO
  da: LEI-kode, CVR-nummer, CVR-numre
  de: LEI, Rechtsträgerkennung, Unternehmenskennung
  el: LEI, αναγνωριστικός κωδικός νομικής οντότητας
  en: legal entity identifier, LEI, company number, business number, company registration number
  es: LEI, identificador de entidad jurídica, número de empresa, identificador de empresa
  et: LEI, juriidilise isiku tunnus, registrikood, registrikoodi
  fi: LEI-tunnus, oikeushenkilötunnus, Y-tunnus, LEI-tunnuksen, oikeushenkilötunnuksen
  fr: LEI, identifiant d'entité juridique, SIREN, SIRET, numéro SIRET, numéro SIREN, numéro d'entreprise
  ga: aitheantóir eintitis dhlíthiúil, LEI
  hr: LEI, identifikator pravne osobe, OIB
  hu: LEI-kód, jogalany-azonosító, cégjegyzékszám, cégjegyzékszámok
  it: codice LEI, identificativo della persona giuridica, ?LEI, codice identificativo azienda
  lt: LEI, juridinio asmens identifikatorius, įmonės kodas
  lv: LEI, juridiskās personas identifikators, reģistrācijas numurs
  mt: identifikatur ta' entità ġuridika, LEI
  nl: LEI, KvK-nummer, ondernemingsnummer
  pl: LEI, identyfikator podmiotu prawnego, REGON, NIP
  pt: código LEI, identificador de entidade jurídica, NIPC
  ro: LEI, identificator al entității juridice, cod unic de înregistrare, cod fiscal firmă
  sk: LEI, identifikátor právnickej osoby, IČO
  sl: LEI, identifikator pravnega subjekta, matična številka podjetja
  sv: LEI, organisationsnummer
  see: company register, company

income:
  bg: доход, доходи, доходи на домакинствата
  cs: příjem, příjmy domácností, příjmy, výdělek, výdělku
  da: indkomst, husstandsindkomst, husstandens indkomst, købekraft
  de: Einkommen, Haushaltseinkommen, Kaufkraft, Einkünfte, Haushaltsnettoeinkommen, Jahreseinkommen
  el: εισόδημα, εισόδημα νοικοκυριών, οικογενειακό εισόδημα, αγοραστική δύναμη
  en: income, household income, purchasing power, median income, earnings of households
  es: renta de los hogares, ingreso familiar, poder adquisitivo, renta media, ?renta, nivel de ingresos, renta por hogar
  et: sissetulek, leibkonna sissetulek
  fi: tulot, kotitalouksien tulot, ostovoima, ansiot, tulotaso
  fr: revenu, revenu des ménages, pouvoir d'achat, revenus, revenu médian, niveau de vie
  ga: ioncam, ioncam teaghlaigh, ioncaim
  hr: dohodak, dohodak kućanstva, kupovna moć, dohoci, primanja, zarada, dohotka
  hu: jövedelem, háztartási jövedelem, vásárlóerő, jövedelmek, kereset
  it: reddito, reddito familiare, potere d'acquisto, ISEE, reddito medio
  lt: pajamos, namų ūkių pajamos, perkamoji galia
  lv: ienākumi, mājsaimniecību ienākumi, pirktspēja
  mt: introjtu, introjtu tal-familja, dħul tal-familja
  nl: inkomen, huishoudinkomen, koopkracht, inkomsten, inkomens, verdiensten
  pl: dochód, dochody gospodarstw domowych, siła nabywcza, zarobek
  pt: rendimento, rendimento familiar, poder de compra, renda familiar, rendimento médio
  ro: venit, venituri ale gospodăriilor, putere de cumpărare, venituri personale, câștiguri, venit mediu
  sk: príjem, príjmy domácností, kúpna sila, príjmy, zárobok, zárobku
  sl: dohodek, dohodek gospodinjstev, kupna moč, dohodki, zaslužki
  sv: inkomst, hushållsinkomst, köpkraft, disponibel inkomst
  see: payroll, poverty, income tax

cost:
  bg: разходи, себестойност, анализ на разходите, разноски
  cs: náklady, nákladové účetnictví, controlling, výdaje, nákladový, útrata, útrat
  da: omkostninger, udgifter, økonomistyring, koste
  de: Kosten, Kostenrechnung, Controlling, ?Aufwand, Ausgaben, ?Aufwendungen
  el: κόστος, δαπάνες, κοστολόγηση, έξοδα
  en: costs, expenses, cost accounting, ?controlling, expenditure
  es: coste, costes, gastos, control de gestión, costo, costos, cuánto cuesta
  et: kulud, maksumus, kuluarvestus, väljaminek, kulutused
  fi: kustannukset, kulut, kustannuslaskenta, kustannus, menot
  fr: coût, coûts, dépenses, contrôle de gestion, combien ça coûte
  ga: costas, costais, speansais, speansas
  hr: trošak, troškovi, kontroling, izdaci, izdatak, rashodi
  hu: költség, költségek, kontrolling, kiadás, mibe kerül, ráfordítás
  it: costo, costi, spese, controllo di gestione, quanto costa, costare
  lt: išlaidos, sąnaudos, kaštai
  lv: izmaksas, izdevumi, tēriņi
  mt: kost, spejjeż, spiża, infiq, kemm jiswa
  nl: kosten, uitgaven, kostprijs, onkosten, duurte, kostprijzen
  pl: koszt, koszty, wydatki, ?controlling, wydatek
  pt: custo, custos, despesas, quanto custa, ?gastos
  ro: costuri, cheltuieli, cost, ?cheltuială
  sk: náklady, výdavky, controlling, výdavok, nákladový, útrata
  sl: strošek, stroški, kontroling, izdatki, izdatek, odhodki
  sv: kostnad, kostnader, utgifter, omkostnad
  see: price, profit, financial planning

financial planning:
  bg: финансово планиране, паричен поток, ликвидност, кеш флоу, семеен бюджет
  cs: finanční plánování, peněžní tok, likvidita, cash flow, rodinný rozpočet
  da: likviditet, pengestrøm, budgettering, budgetlægning, cashflow, økonomisk planlægning
  de: Finanzplanung, Liquidität, Cashflow, Budgetierung, ?Budget, Budgetplanung
  el: χρηματοοικονομικός σχεδιασμός, ταμειακή ροή, ρευστότητα
  en: financial planning, cash flow, liquidity, budgeting, business plan, cashflow
  es: planificación financiera, flujo de caja, liquidez, tesorería, plan financiero, plan de negocio, cash flow
  et: finantsplaneerimine, rahavoog, likviidsus, finantsplaneerimise
  fi: taloussuunnittelu, kassavirta, maksuvalmius, budjetointi, rahoitussuunnitelma, maksuvalmiuden, budjetoinnin
  fr: planification financière, trésorerie, flux de trésorerie, plan de trésorerie, business plan, prévisionnel financier
  ga: pleanáil airgeadais, sreabhadh airgid
  hr: financijsko planiranje, novčani tok, likvidnost, cash flow, kućni budžet
  hu: pénzügyi tervezés, cash flow, likviditás, költségvetés tervezése, pénzügyi terv
  it: pianificazione finanziaria, flusso di cassa, liquidità, tesoreria, piano finanziario, business plan, cash flow
  lt: finansų planavimas, pinigų srautas, likvidumas
  lv: finanšu plānošana, naudas plūsma, likviditāte
  mt: ippjanar finanzjarju, fluss tal-flus
  nl: financiële planning, kasstroom, liquiditeit, ?budget, budgetteren, cashflow, budgetplanning
  pl: planowanie finansowe, przepływy pieniężne, płynność finansowa, cash flow, budżet domowy
  pt: planeamento financeiro, fluxo de caixa, tesouraria, liquidez, plano financeiro, plano de negócios, cash flow
  ro: planificare financiară, flux de numerar, lichiditate, plan financiar, plan de afaceri, cash flow
  sk: finančné plánovanie, peňažný tok, likvidita, cash flow, rodinný rozpočet
  sl: finančno načrtovanje, denarni tok, likvidnost, cash flow, družinski proračun
  sv: finansiell planering, kassaflöde, likviditet, budgetering, ekonomisk planering, budgetplanering, cashflow
  see: cost, accounting, public budget

savings:
  bg: спестявания, депозит, влог, спестявам, спестовна сметка, срочен депозит
  cs: úspory, spoření, vklad, spořit, úspora peněz, spořicí účet, stavební spoření
  da: opsparing, indlån, spare op, opsparingskonto, spare penge, rente på opsparing
  de: Sparen, Sparguthaben, Festgeld, Tagesgeld, Sparbuch, Sparkonto, Ersparnisse
  el: αποταμίευση, καταθέσεις, προθεσμιακή κατάθεση, αποταμιεύω, κατάθεση χρημάτων
  en: savings, savings account, bank deposit, save money, saver
  es: ahorro, cuenta de ahorro, depósito bancario, depósitos a plazo
  et: säästud, hoius, säästukonto, säästmine, hoiused, raha kogumine, säästmise
  fi: säästäminen, talletus, säästöt, säästötili, säästää, säästämisen, talletuksen
  fr: épargne, livret d'épargne, dépôt bancaire, économiser
  ga: coigilteas, cuntas coigiltis, taisce bainc, coigiltis, airgead a shábháil
  hr: štednja, štedni ulog, oročena štednja, štedjeti, štedni račun, štednja u banci
  hu: megtakarítás, betét, lekötött betét, spórolás, spórolni, megtakarítási számla, betétek
  it: risparmio, conto deposito, libretto di risparmio, risparmi, salvadanaio
  lt: santaupos, indėlis, taupymas, taupyti, taupomoji sąskaita
  lv: uzkrājumi, noguldījums, krājkonts, krāt naudu, depozīts bankā
  mt: tfaddil, kont tat-tfaddil, depożitu bankarju, iffranka
  nl: sparen, spaargeld, spaarrekening, spaarrente, spaarboekje, spaarbank rente
  pl: oszczędności, oszczędzanie, lokata bankowa, oszczędzać, lokata, konto oszczędnościowe
  pt: poupança, conta poupança, depósito a prazo, poupar, poupar dinheiro
  ro: economisire, economii personale, depozit bancar, cont de economii, depozite bancare, economii
  sk: úspory, sporenie, vklad, sporiť, sporiaci účet, termínovaný vklad, stavebné sporenie
  sl: varčevanje, prihranki, bančni depozit, hranilna vloga, varčevati, depozit, varčevalni račun
  sv: sparande, sparkonto, insättning, spara pengar, sparande ränta, sparpengar
  see: bank, investment, interest rate

financial advice:
  bg: финансов съветник, финансова грамотност, финансова консултация
  cs: finanční poradenství, finanční gramotnost, dluhové poradenství, finanční poradce
  da: finansiel rådgivning, gældsrådgivning, økonomisk rådgivning, økonomisk rådgiver, privatøkonomi
  de: Finanzberatung, Finanzbildung, Vermögensberatung
  el: χρηματοοικονομικές συμβουλές, χρηματοοικονομικός αλφαβητισμός, οικονομικός σύμβουλος, σύμβουλος επενδύσεων
  en: financial advice, financial literacy, financial adviser, financial advisor
  es: asesoramiento financiero, educación financiera
  et: finantsnõustamine, võlanõustamine, finantskirjaoskus, finantsnõustaja, finantsnõustamise, võlanõustamise
  fi: talousneuvonta, talouslukutaito, talouslukutaidon
  fr: conseil financier, éducation financière, conseil en surendettement, conseiller bancaire
  ga: comhairle airgeadais, litearthacht airgeadais
  hr: financijsko savjetovanje, financijska pismenost, financijski savjetnik
  hu: pénzügyi tanácsadás, pénzügyi tudatosság, adósságkezelési tanácsadás
  it: consulenza finanziaria, educazione finanziaria
  lt: finansinės konsultacijos, finansinis raštingumas
  lv: finanšu konsultācijas, finanšu pratība
  mt: pariri finanzjarji, litteriżmu finanzjarju
  nl: financieel advies, financiële educatie, financieel adviseur, geldzaken, Nibud
  pl: doradztwo finansowe, edukacja finansowa, doradca finansowy
  pt: aconselhamento financeiro, literacia financeira, consultor financeiro, assessor financeiro
  ro: consultanță financiară, educație financiară, consilier financiar
  sk: finančné poradenstvo, finančná gramotnosť, dlhové poradenstvo, finančný poradca
  sl: finančno svetovanje, finančna pismenost, finančni svetovalec
  sv: finansiell rådgivning, budgetrådgivning, skuldrådgivning, ekonomisk rådgivare, privatekonomi
  see: debt, savings, investment

merger:
  bg: сливания и придобивания, сливане на дружества, придобиване на фирма, продажба на фирма, покупка на фирма
  cs: fúze, akvizice, převzetí podniku, prodej firmy, koupě firmy
  da: fusion, virksomhedsoverdragelse, virksomhedskøb, opkøb, virksomhedssalg, generationsskifte, købe virksomhed
  de: Fusion, ?Übernahme, Unternehmensnachfolge, Unternehmensverkauf, Unternehmenskauf, ?Nachfolge, M&A
  el: συγχώνευση, εξαγορά επιχείρησης, εξαγορά εταιρείας
  en: merger, ?acquisition, takeover, business succession, mergers and acquisitions, buy a business, business for sale
  es: fusión de empresas, adquisición de empresas, traspaso de negocio, fusiones y adquisiciones, ?fusión
  et: ühinemine, omandamine, ettevõtte müük, ühinemise, omandamise
  fi: yrityskauppa, fuusio, sukupolvenvaihdos, yritysosto, yrityksen myynti, yrityksen ostaminen, sukupolvenvaihdoksen
  fr: fusion-acquisition, reprise d'entreprise, cession d'entreprise, fusion, acquisition d'entreprise, racheter une entreprise, M&A
  ga: cumasc, éadáil gnó, táthcheangal
  hr: spajanje i preuzimanje, preuzimanje poduzeća, prodaja tvrtke, kupnja tvrtke
  hu: fúzió, felvásárlás, cégfelvásárlás, cégeladás, cégvásárlás, generációváltás
  it: fusione aziendale, acquisizione aziendale, passaggio generazionale, fusioni e acquisizioni, comprare un'azienda
  lt: susijungimas, įmonės įsigijimas, įmonės pardavimas
  lv: apvienošanās, uzņēmumu iegāde, uzņēmumu iegāžu
  mt: amalgamazzjoni, akkwist ta' kumpanija
  nl: fusie, overname, bedrijfsoverdracht, bedrijfsovername, ?overnemen, fusies, M&A
  pl: fuzja, przejęcie firmy, sukcesja firmy, kupno firmy, sprzedaż firmy, fuzje i przejęcia
  pt: fusões e aquisições, aquisição de empresas, transmissão de empresa, fusão de empresas, comprar uma empresa, ?fusão, fusões
  ro: fuziune, achiziție de companii, preluare firmă, fuziuni și achiziții, cumpărare firmă, vânzare firmă
  sk: fúzia, akvizícia, prevzatie podniku, predaj firmy, kúpa firmy, fúzií, akvizícií
  sl: združitev podjetij, prevzem podjetja, združitve in prevzemi, prodaja podjetja, nakup podjetja
  sv: företagsförvärv, fusion, generationsskifte, uppköp, sammanslagning, köpa företag, sälja företag
  see: company, investment, competition law

financial risk:
  bg: финансов риск, кредитен риск, пазарен риск
  cs: finanční riziko, úvěrové riziko, tržní riziko
  da: finansiel risiko, kreditrisiko, markedsrisiko, kreditrisici, markedsrisici
  de: Finanzrisiko, Kreditrisiko, Ausfallrisiko, Marktrisiko
  el: χρηματοοικονομικός κίνδυνος, πιστωτικός κίνδυνος
  en: financial risk, credit risk, market risk
  es: riesgo financiero, riesgo de crédito, riesgo de mercado
  et: finantsrisk, krediidirisk, tururisk
  fi: rahoitusriski, luottoriski, markkinariski
  fr: risque financier, risque de crédit, risque de marché
  ga: riosca airgeadais, riosca creidmheasa
  hr: financijski rizik, kreditni rizik, tržišni rizik
  hu: pénzügyi kockázat, hitelkockázat, piaci kockázat, hitelkockázatok
  it: rischio finanziario, rischio di credito, rischio di mercato
  lt: finansinė rizika, kredito rizika, rinkos rizika
  lv: finanšu risks, kredītrisks, tirgus risks
  mt: riskju finanzjarju, riskju ta' kreditu
  nl: financieel risico, kredietrisico, marktrisico, kredietrisico's, marktrisico's
  pl: ryzyko finansowe, ryzyko kredytowe, ryzyko rynkowe
  pt: risco financeiro, risco de mercado, risco creditício
  ro: risc financiar, risc de credit, risc de piață
  sk: finančné riziko, úverové riziko, trhové riziko
  sl: finančno tveganje, kreditno tveganje, tržno tveganje
  sv: finansiell risk, kreditrisk, marknadsrisk
  see: credit rating, risk management, insurance

bank guarantee:
  bg: банкова гаранция, акредитив
  cs: bankovní záruka, akreditiv
  da: bankgaranti, remburs
  de: Bürgschaft, Bankgarantie, Akkreditiv
  el: εγγυητική επιστολή, τραπεζική εγγύηση, εγγυητική
  en: bank guarantee, letter of credit, trade finance, surety bond
  es: aval bancario, carta de crédito, garantía bancaria, aval
  et: pangagarantii, akreditiiv
  fi: pankkitakaus, remburssi, pankkitakauksen
  fr: garantie bancaire, lettre de crédit, cautionnement, caution bancaire, cautions
  ga: ráthaíocht bainc, litir chreidmheasa
  hr: bankarska garancija, akreditiv, bankovno jamstvo
  hu: bankgarancia, akkreditív, bankgaranciák
  it: garanzia bancaria, fideiussione, lettera di credito, fidejussione
  lt: banko garantija, akredityvas
  lv: bankas garantija, akreditīvs
  mt: garanzija bankarja, ittra ta' kreditu
  nl: bankgarantie, borgstelling, kredietbrief, kredietbrieven, accreditief
  pl: gwarancja bankowa, akredytywa, poręczenie
  pt: garantia bancária, carta de crédito, fiança bancária, aval bancário
  ro: garanție bancară, acreditiv, scrisoare de garanție, garanții bancare, scrisori de garanție
  sk: banková záruka, akreditív
  sl: bančna garancija, akreditiv
  sv: bankgaranti, remburs, borgen
  see: loan, foreign trade

pension fund:
  bg: пенсионен фонд, пенсионно осигуряване, втора пенсия, втори стълб, допълнителна пенсия
  cs: penzijní fond, penzijní spoření, penzijko, penzijní připojištění, důchodové spoření
  da: pensionskasse, pensionsopsparing, arbejdsmarkedspension, ATP
  de: Pensionskasse, Pensionsfonds, private Altersvorsorge, betriebliche Altersvorsorge, Altersvorsorge, Riester, Betriebsrente
  el: συνταξιοδοτικό ταμείο, επαγγελματική ασφάλιση
  en: pension fund, private pension, retirement savings, retirement plan
  es: fondo de pensiones, plan de pensiones, jubilación privada
  et: pensionifond, pensionisammas, pensionifondid, teine sammas
  fi: eläkerahasto, eläkesäästäminen, työeläkeyhtiö, lisäeläke, eläkevakuutus, työeläke, eläkesäästämisen
  fr: fonds de pension, épargne retraite, ?PER, plan d'épargne retraite, retraite complémentaire
  ga: ciste pinsin
  hr: mirovinski fond, mirovinska štednja, drugi mirovinski stup, treći stup, mirovinsko osiguranje
  hu: nyugdíjpénztár, nyugdíjalap
  it: fondo pensione, previdenza complementare, pensione integrativa
  lt: pensijų fondas, pensijų kaupimas, antra pakopa
  lv: pensiju fonds, pensiju plāns, otrais līmenis, pensiju otrais līmenis
  mt: fond tal-pensjoni, pensjoni privata
  nl: pensioenfonds, pensioensparen, pensioenfondsen, pensioenopbouw, lijfrente
  pl: fundusz emerytalny, PPK, OFE, emerytura kapitałowa, IKE, IKZE
  pt: fundo de pensões, PPR, plano poupança reforma, PPRs, reforma complementar
  ro: fond de pensii, pensie privată, fonduri de pensii, pilonul 2, pilonul 3
  sk: dôchodkový fond, dôchodkové sporenie, druhý pilier, tretí pilier, DSS
  sl: pokojninski sklad, pokojninsko varčevanje, drugi steber, pokojninsko zavarovanje
  sv: pensionsfond, tjänstepension, pensionssparande, AP-fond, premiepension
  see: pension, investment fund, savings

consumer credit:
  bg: потребителски кредит, бърз кредит, на изплащане, вноски
  cs: spotřebitelský úvěr, nákup na splátky, splátky, na splátky, rychlá půjčka, rychlých půjček
  da: forbrugslån, afbetaling, kviklån, sms-lån, købe på afbetaling
  de: Verbraucherkredit, Ratenkredit, Ratenzahlung, ?Raten, auf Raten kaufen
  el: καταναλωτικό δάνειο, αγορά με δόσεις, δόσεις, άτοκες δόσεις, προσωπικό δάνειο
  en: consumer credit, instalment payment, buy now pay later, BNPL, pay in instalments, payday loan, instalments
  es: crédito al consumo, pago a plazos, compra a plazos, préstamo personal, minicréditos
  et: tarbijakrediit, järelmaks, väikelaen, järelmaksuga ostmine, tarbimislaen, kiirlaen, tarbijakrediidi
  fi: kulutusluotto, osamaksu, pikavippi, joustoluotto, vippi
  fr: crédit à la consommation, paiement en plusieurs fois, crédit conso, prêt personnel, paiement en 3 fois
  ga: creidmheas tomhaltóirí, íocaíocht i dtráthchodanna
  hr: potrošački kredit, plaćanje na rate, na rate, brzi kredit
  hu: fogyasztási hitel, személyi kölcsön, részletfizetés, áruhitel, gyorskölcsön, személyi hitel, részletre
  it: credito al consumo, pagamento a rate, rateizzazione, prestito personale, ?rate, cessione del quinto, comprare a rate
  lt: vartojimo kreditas, pirkimas išsimokėtinai, išsimokėtinai, vartojimo paskola, lizingas prekėms
  lv: patēriņa kredīts, nomaksa
  mt: kreditu għall-konsumatur, ħlas bin-nifs, ħlas b'pagamenti, self għall-konsum
  nl: consumptief krediet, consumentenkrediet, gespreide betaling, op afbetaling, persoonlijke lening, achteraf betalen
  pl: kredyt konsumencki, sprzedaż ratalna, raty, kredyt gotówkowy, na raty, kredyt ratalny
  pt: crédito ao consumo, pagamento em prestações, crédito ao consumidor, pagar às prestações, ?prestações
  ro: credit de consum, plată în rate, ?rate, cumpărare în rate, IFN
  sk: spotrebiteľský úver, nákup na splátky, splátky, na splátky, rýchla pôžička, rýchlych pôžičiek
  sl: potrošniški kredit, obročno plačilo, na obroke, obroki
  sv: konsumentkredit, delbetalning, snabblån, sms-lån, köpa på avbetalning
  see: loan, debt, credit rating

bank statement:
  bg: банково извлечение, банкови транзакции, извлечение, движение по сметка, извлечения
  cs: výpis z účtu, bankovní transakce, pohyby na účtu
  da: kontoudtog, banktransaktioner, posteringer, kontoudskrift
  de: Kontoauszug, Transaktionsdaten, Kontoumsätze, Kontobewegungen
  el: κίνηση λογαριασμού, τραπεζικές συναλλαγές, αντίγραφο κίνησης λογαριασμού
  en: bank statement, transaction data, bank transactions
  es: extracto bancario, movimientos bancarios, transacciones bancarias, movimientos de cuenta
  et: konto väljavõte, pangatehingud, kontoväljavõte
  fi: tiliote, tilitapahtumat
  fr: relevé de compte, opérations bancaires, données de transaction, relevés bancaires
  ga: ráiteas bainc, idirbhearta bainc
  hr: izvod računa, bankovne transakcije, izvadak računa, promet po računu
  hu: bankszámlakivonat, banki tranzakciók, számlakivonat, számlatörténet, bankszámlakivonatok, számlakivonatok
  it: estratto conto, movimenti bancari, transazioni bancarie, movimenti del conto
  lt: banko išrašas, sąskaitos išrašas, banko operacijos
  lv: konta izraksts, bankas darījumi
  mt: rendikont bankarju, tranżazzjonijiet bankarji
  nl: rekeningafschrift, bankafschrift, transactiegegevens, afschriften, transacties
  pl: wyciąg bankowy, transakcje bankowe, historia rachunku, wyciąg z konta, historia konta
  pt: extrato bancário, transações bancárias, movimentos de conta, extrato de conta
  ro: extras de cont, tranzacții bancare, extrase de cont, extras bancar, tranzacție bancară
  sk: výpis z účtu, bankové transakcie, pohyby na účte
  sl: bančni izpisek, izpisek prometa, bančne transakcije, izpisek, promet na računu, izpiska
  sv: kontoutdrag, banktransaktioner, transaktioner
  see: bank account, open banking

inheritance tax:
  bg: данък наследство, данък върху дарения, данък дарение, данък върху наследството
  cs: dědická daň, darovací daň, daň z dědictví, daň z daru
  da: boafgift, arveafgift, gaveafgift
  de: Erbschaftsteuer, Schenkungsteuer, Vermögensteuer
  el: φόρος κληρονομιάς, φόρος δωρεάς, φόρος γονικής παροχής
  en: inheritance tax, gift tax, wealth tax, capital gains tax
  es: impuesto de sucesiones, impuesto sobre donaciones, impuesto sobre el patrimonio, impuesto de herencia
  et: pärandimaks, kinkemaks, pärandimaksu, kinkemaksu
  fi: perintövero, lahjavero
  fr: droits de succession, impôt sur la fortune, droits de donation, impôt sur la succession, frais de succession, ISF
  ga: cáin oidhreachta, cáin bhronntanais
  hr: porez na nasljedstva i darove, porez na nasljedstvo, porez na darove
  hu: öröklési illeték, ajándékozási illeték
  it: imposta di successione, imposta sulle donazioni, imposta patrimoniale, tassa di successione, tassa sulle donazioni
  lt: paveldimo turto mokestis
  lv: mantojuma nodoklis
  mt: taxxa tal-wirt
  nl: erfbelasting, schenkbelasting, successierechten, vermogensbelasting
  pl: podatek od spadków i darowizn, podatek od spadków, podatek od darowizny
  pt: imposto sobre sucessões, imposto do selo, imposto sobre heranças, imposto de sucessão
  ro: impozit pe moștenire, taxă de succesiune, impozit succesiune, taxe succesorale
  sk: dedičská daň, darovacia daň, daň z dedičstva, daň z daru
  sl: davek na dediščine in darila, davek na dediščino, davek na darila
  sv: arvsskatt, gåvoskatt, förmögenhetsskatt
  see: tax, property tax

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
  hr: turistička pristojba, boravišna pristojba, eVisitor
  hu: idegenforgalmi adó
  it: imposta di soggiorno, tassa di soggiorno, tassa turistica
  lt: pagalvės mokestis, turisto rinkliava, pagalvės mokesčio
  lv: tūrisma nodeva, tūristu nodoklis
  mt: eko-kontribuzzjoni, taxxa turistika
  nl: toeristenbelasting
  pl: opłata miejscowa, opłata uzdrowiskowa, podatek turystyczny, opłata klimatyczna
  pt: taxa turística
  ro: taxă turistică, taxă hotelieră
  sk: daň za ubytovanie, turistická daň, miestny poplatok, daň z ubytovania
  sl: turistična taksa
  sv: turistskatt
  see: tax, tourism

tax relief:
  bg: данъчно облекчение, данъчна отстъпка, облекчение за деца, данъчни облекчения
  cs: daňová úleva, sleva na dani, daňový odpočet, odpočet daně
  da: skattefradrag, fradrag, håndværkerfradrag, kørselsfradrag, befordringsfradrag
  de: Steuervergünstigung, Steuerfreibetrag, steuerlich absetzbar
  el: φορολογική ελάφρυνση, έκπτωση φόρου, φοροαπαλλαγή, φοροελαφρύνσεις, επιστροφή φόρου
  en: tax relief, tax credit, tax deduction, tax exemption, tax break, tax incentive, tax allowance
  es: deducción fiscal, desgravación, exención fiscal, crédito fiscal, deducciones, desgravar, bonificación fiscal, bonificaciones, bonificaciones fiscales
  et: maksusoodustus, tulumaksuvabastus, maksuvabastus, maksusoodustused
  fi: verovähennys, verohelpotus, kotitalousvähennys, verovähennykset, matkakuluvähennys, verohelpotuksen, kotitalousvähennyksen
  fr: crédit d'impôt, déduction fiscale, exonération fiscale, CIR, réduction d'impôt, crédits d'impôt, niche fiscale
  ga: faoiseamh cánach, creidmheas cánach
  hr: porezna olakšica, porezno oslobođenje, olakšica
  hu: adókedvezmény, adómentesség, családi adókedvezmény, adóalap-kedvezmény
  it: credito d'imposta, detrazione fiscale, agevolazione fiscale, detrazioni, bonus fiscale, deduzione fiscale
  lt: mokesčių lengvata, mokestinė lengvata, lengvata, GPM grąžinimas
  lv: nodokļu atvieglojums, nodokļu atlaide, atvieglojumi, attaisnotie izdevumi, nodokļu atlaižu
  mt: ħelsien mit-taxxa, kreditu ta' taxxa, tax credit, eżenzjoni mit-taxxa
  nl: belastingvoordeel, belastingaftrek, heffingskorting
  pl: ulga podatkowa, odliczenie podatkowe, odliczenie od podatku
  pt: benefício fiscal, dedução fiscal, isenção fiscal, benefícios fiscais, deduções, incentivo fiscal, SIFIDE
  ro: scutire de impozit, deducere fiscală, facilități fiscale, deduceri fiscale, scutiri de taxe, scutiri de impozit
  sk: daňová úľava, daňový bonus, odpočet dane, zľava na dani, nezdaniteľná časť
  sl: davčna olajšava, davčna oprostitev, olajšava, davčne oprostitve
  sv: skatteavdrag, skattelättnad, skattereduktion, ROT-avdrag, RUT-avdrag, jobbskatteavdrag
  see: tax, tax return, subsidy

public-private partnership:
  bg: публично-частно партньорство, концесия
  cs: partnerství veřejného a soukromého sektoru, koncese, PPP
  da: offentlig-privat partnerskab, OPP, koncession
  de: öffentlich-private Partnerschaft, ÖPP, ?Konzession
  el: σύμπραξη δημόσιου και ιδιωτικού τομέα, ΣΔΙΤ, παραχώρηση, συμβάσεις παραχώρησης
  en: public-private partnership, PPP
  es: colaboración público-privada, concesión administrativa, CPP
  et: avaliku ja erasektori partnerlus, kontsessioon
  fi: julkisen ja yksityisen sektorin kumppanuus, käyttöoikeussopimus, elinkaarimalli, käyttöoikeussopimuksen
  fr: partenariat public-privé, PPP, concession de service public
  ga: comhpháirtíocht phoiblí-phríobháideach, lamháltas, lamháltais
  hr: javno-privatno partnerstvo, koncesija
  hu: köz- és magánszféra partnersége, PPP, koncesszió
  it: partenariato pubblico-privato, PPP, concessione pubblica
  lt: viešojo ir privataus sektorių partnerystė, koncesija
  lv: publiskā un privātā partnerība, koncesija
  mt: sħubija pubblika-privata, konċessjoni
  nl: publiek-private samenwerking, PPS, ?concessie
  pl: partnerstwo publiczno-prywatne, PPP, ?koncesja
  pt: parceria público-privada, PPP, concessão, concessões
  ro: parteneriat public-privat, PPP, concesiune
  sk: verejno-súkromné partnerstvo, PPP, koncesia, koncesií
  sl: javno-zasebno partnerstvo, koncesija
  sv: offentlig-privat samverkan, OPS, koncession
  see: public procurement, investment

late payment:
  bg: просрочено плащане, срок на плащане, неплатена фактура, просрочие
  cs: opožděná platba, splatnost faktur, nezaplacená faktura, neuhrazená faktura, splatnost, opožděných plateb
  da: betalingsfrist, forsinket betaling, rykker, ubetalt regning, rykkergebyr
  de: Zahlungsverzug, Zahlungsfrist, Mahnung, offene Rechnung, Zahlungserinnerung
  el: καθυστέρηση πληρωμών, προθεσμία πληρωμής
  en: late payment, payment terms, payment reminder, unpaid invoice, overdue invoice
  es: plazo de pago, impago, periodo medio de pago, facturas impagadas, retraso en pagos, morosidad empresarial
  et: makseviivitus, maksetähtaeg, tasumata arve, maksetähtaja
  fi: maksuviivästys, maksuaika, maksumuistutus, maksamaton lasku, maksumuistutukset, karhukirje, maksuviivästyksen
  fr: retard de paiement, délai de paiement, impayés, relance client, facture impayée
  ga: íocaíocht dhéanach, téarmaí íocaíochta
  hr: kašnjenje u plaćanju, rok plaćanja, neplaćeni račun, dospjela potraživanja
  hu: késedelmes fizetés, fizetési határidő, kifizetetlen számla, felszólítás, fizetési felszólítás
  it: ritardo di pagamento, termini di pagamento, tempi di pagamento, fattura non pagata, insoluti, pagamento in ritardo, sollecito di pagamento
  lt: pavėluotas mokėjimas, mokėjimo terminas
  lv: kavēts maksājums, samaksas termiņš
  mt: ħlas tard, termini ta' ħlas
  nl: betalingsachterstand, betaaltermijn, betalingsherinnering, onbetaalde factuur, wanbetaler
  pl: opóźnienie w płatnościach, termin płatności, zatory płatnicze, niezapłacona faktura, zaległości, przeterminowana faktura
  pt: atraso de pagamento, prazo de pagamento, pagamentos em atraso, faturas por pagar
  ro: întârziere la plată, termen de plată, facturi neplătite, facturi restante
  sk: oneskorená platba, splatnosť faktúr, nezaplatená faktúra, neuhradená faktúra, oneskorených platieb
  sl: zamuda pri plačilu, plačilni rok, neplačan račun, zapadli računi
  sv: sen betalning, betalningsvillkor, betalningspåminnelse, obetald faktura, påminnelse, förfallen faktura
  see: invoice, debt

economic crisis:
  bg: финансова криза, икономическа криза, криза, рецесия
  cs: finanční krize, hospodářská krize, recese, krize
  da: finanskrise, økonomisk krise, recession, lavkonjunktur
  de: Finanzkrise, Wirtschaftskrise, Rezession, ?Krise
  el: οικονομική κρίση, χρηματοπιστωτική κρίση, ύφεση, κρίση, ύφεση οικονομίας
  en: financial crisis, economic crisis, recession, economic downturn, slump
  es: crisis económica, crisis financiera, recesión, ?crisis, recesión económica
  et: majanduskriis, finantskriis, majanduslangus, majanduskriisi, finantskriisi
  fi: talouskriisi, finanssikriisi, taantuma, lama
  fr: crise économique, crise financière, récession, ?crise, récession économique, krach
  ga: géarchéim airgeadais, géarchéim eacnamaíoch, cúlú eacnamaíochta
  hr: gospodarska kriza, financijska kriza, recesija, kriza
  hu: gazdasági válság, pénzügyi válság, recesszió, válság
  it: crisi economica, crisi finanziaria, recessione, ?crisi
  lt: ekonomikos krizė, finansų krizė, recesija
  lv: ekonomikas krīze, finanšu krīze, recesija
  mt: kriżi ekonomika, kriżi finanzjarja
  nl: economische crisis, financiële crisis, recessie, ?crisis, economische recessie
  pl: kryzys gospodarczy, kryzys finansowy, recesja, ?kryzys, krach
  pt: crise económica, crise financeira, recessão, ?crise, recessões
  ro: criză economică, criză financiară, recesiune, ?criză
  sk: hospodárska kríza, finančná kríza, recesia, kríza, recesií
  sl: gospodarska kriza, finančna kriza, recesija, kriza
  sv: ekonomisk kris, finanskris, lågkonjunktur, recession, kris i ekonomin
  see: economy, insolvency

travel insurance:
  bg: туристическа застраховка, застраховка пътуване, застраховка за чужбина, медицинска застраховка чужбина
  cs: cestovní pojištění, pojištění na cesty, pojištění na dovolenou
  da: rejseforsikring
  de: Reiseversicherung, Auslandskrankenversicherung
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
  pl: ubezpieczenie turystyczne, ubezpieczenie podróżne, ubezpieczenie na wakacje, ubezpieczenie na wyjazd, EKUZ
  pt: seguro de viagem
  ro: asigurare de călătorie
  sk: cestovné poistenie, poistenie na dovolenku, poistenie do zahraničia
  sl: turistično zavarovanje, potovalno zavarovanje, zavarovanje v tujini, zavarovanje za potovanje
  sv: reseförsäkring
  see: insurance, tourism

natural hazard insurance:
  bg: застраховка срещу природни бедствия, презастраховане, застраховка земетресение, застраховка наводнение
  cs: pojištění proti živelním pohromám, zajištění rizik, pojištění proti povodni
  da: stormflodsforsikring, genforsikring
  de: Elementarschadenversicherung, Rückversicherung, Naturgefahrenversicherung
  el: ασφάλιση φυσικών καταστροφών, αντασφάλιση, ασφάλεια σεισμού
  en: natural hazard insurance, catastrophe insurance, reinsurance
  es: seguro de catástrofes, reaseguro
  et: loodusõnnetuste kindlustus, edasikindlustus, loodusõnnetuste kindlustused, edasikindlustused
  fi: luonnonvahinkovakuutus, jälleenvakuutus, luonnonvahinkovakuutuksen, jälleenvakuutuksen
  fr: assurance catastrophe naturelle, réassurance, CatNat, réassureur
  ga: árachas tubaistí nádúrtha, athárachas, athárachais
  hr: osiguranje od prirodnih katastrofa, reosiguranje, osiguranje od potresa, osiguranje od poplave
  hu: természeti károk biztosítása, viszontbiztosítás
  it: assicurazione calamità naturali, riassicurazione
  lt: draudimas nuo stichinių nelaimių, perdraudimas
  lv: apdrošināšana pret dabas katastrofām, pārapdrošināšana
  mt: assigurazzjoni kontra diżastri naturali, riassigurazzjoni
  nl: natuurrampverzekering, herverzekering
  pl: ubezpieczenie od klęsk żywiołowych, reasekuracja, ubezpieczenie od powodzi
  pt: seguro contra catástrofes naturais, resseguro
  ro: asigurare împotriva dezastrelor, reasigurare
  sk: poistenie proti živelným pohromám, zaistenie rizík, poistenie proti povodni
  sl: zavarovanje pred naravnimi nesrečami, pozavarovanje, zavarovanje pred poplavo
  sv: naturskadeförsäkring, återförsäkring
  see: insurance, flood, financial risk

tax number:
  bg: данъчен номер, идентификационен номер на данъкоплатеца, ДДС номер
  cs: daňové identifikační číslo, DIČ, daňové číslo, daňových čísel
  da: skattenummer, momsnummer, SE-nummer, TIN, skattenumre, momsnumre, SE-numre
  de: Steuernummer, Steuer-ID, Steueridentifikationsnummer, USt-ID, TIN
  el: ΑΦΜ, αριθμός φορολογικού μητρώου, αριθμός ΑΦΜ
  en: tax number, tax identification number, TIN, tax ID, fiscal code, VAT registration number
  es: NIF, número de identificación fiscal, CIF, número fiscal, NIE, identificación fiscal
  et: maksukohustuslase number, KMKR number, maksukohustuslase numbri
  fi: verotunniste, verotunnus, ALV-tunnus, verotunnuksen, ALV-tunnuksen
  fr: numéro fiscal, numéro d'identification fiscale, numéro d'impôt, NIF
  ga: uimhir aitheantais chánach, UPSP
  hr: porezni broj, porezni identifikacijski broj, OIB broj
  hu: adószám, adóazonosító jel, adószámok
  it: codice fiscale, numero di partita IVA, calcolo codice fiscale, tessera sanitaria codice
  lt: mokesčių mokėtojo kodas, PVM mokėtojo kodas
  lv: nodokļu maksātāja numurs, PVN reģistrācijas numurs
  mt: numru tat-taxxa, numru tal-VAT
  nl: fiscaal nummer, fiscaal identificatienummer, btw-id, RSIN
  pl: numer identyfikacji podatkowej, numer NIP
  pt: número de identificação fiscal, número de contribuinte, NIF, contribuinte, CPF, CNPJ
  ro: cod de identificare fiscală, CIF, CNP, număr de TVA
  sk: daňové identifikačné číslo, DIČ, daňové číslo, daňových čísiel
  sl: davčna številka
  sv: skatteregistreringsnummer, VAT-nummer
  see: tax, legal entity identifier, value added tax

regulatory reporting:
  bg: финансова отчетност, надзорна отчетност
  cs: regulatorní výkaznictví, finanční výkaznictví
  da: finansiel indberetning, myndighedsrapportering
  de: Meldewesen, Finanzberichterstattung, aufsichtliches Reporting, XBRL
  el: χρηματοοικονομική αναφορά, εποπτικές αναφορές
  en: regulatory reporting, financial reporting, XBRL
  es: información financiera regulada, reporte regulatorio, XBRL
  et: finantsaruandlus, järelevalvearuandlus
  fi: viranomaisraportointi, talousraportointi, XBRL, viranomaisraportoinnin, talousraportoinnin
  fr: reporting réglementaire, information financière, XBRL
  ga: tuairisciú airgeadais, tuairisciú rialála
  hr: financijsko izvještavanje, regulatorno izvještavanje
  hu: pénzügyi beszámolás, felügyeleti adatszolgáltatás
  it: segnalazioni di vigilanza, informativa finanziaria, XBRL
  lt: priežiūros ataskaitos
  lv: finanšu pārskatu sniegšana, uzraudzības pārskati
  mt: rappurtar finanzjarju, rappurtar regolatorju
  nl: financiële verslaggeving, toezichtrapportage, XBRL
  pl: sprawozdawczość finansowa, sprawozdawczość regulacyjna
  pt: relato financeiro, reporte regulamentar, XBRL
  ro: raportare financiară, raportare de reglementare
  sk: finančné výkazníctvo, regulačné výkazníctvo
  sl: finančno poročanje, regulatorno poročanje
  sv: finansiell rapportering, myndighetsrapportering
  see: annual accounts, financial supervision, reporting obligation

business financing:
  bg: финансиране на бизнеса, оборотен капитал, бизнес кредит, кредит за фирми, кредит за бизнеса
  cs: financování podniku, podnikatelský úvěr, provozní kapitál, úvěr pro firmy, půjčka na podnikání
  da: erhvervsfinansiering, erhvervslån, driftskapital, erhvervskredit, Vækstfonden, EIFO, kassekredit
  de: Unternehmensfinanzierung, Firmenkredit, Betriebsmittelkredit, Förderkredit
  el: χρηματοδότηση επιχειρήσεων, επιχειρηματικό δάνειο, κεφάλαιο κίνησης
  en: business financing, business loan, working capital, small business loan, SME finance
  es: financiación empresarial, préstamo para empresas, capital circulante, financiación para pymes, ICO, préstamos para empresas, financiar negocio
  et: ettevõtte rahastamine, ärilaen, käibekapital, ettevõtte rahastamise, käibekapitali
  fi: yritysrahoitus, yrityslaina, käyttöpääoma, yrityslainat, Finnvera, yritystuki, yritysrahoituksen
  fr: financement des entreprises, prêt professionnel, fonds de roulement, prêt entreprise, BPI, aide création entreprise
  ga: maoiniú gnó, iasacht gnó
  hr: financiranje poduzeća, poslovni kredit, obrtna sredstva, kredit za tvrtke, HBOR, HAMAG
  hu: vállalatfinanszírozás, vállalkozói hitel, forgótőke, Széchenyi Kártya, vállalkozói kölcsön, céghitel, forgótőkék
  it: finanziamento alle imprese, prestito aziendale, capitale circolante, finanziamenti PMI, prestito per impresa
  lt: verslo finansavimas, verslo paskola, apyvartinis kapitalas
  lv: uzņēmuma finansēšana, biznesa kredīts, apgrozāmie līdzekļi
  mt: finanzjament tan-negozju, self għan-negozju
  nl: bedrijfsfinanciering, zakelijke lening, werkkapitaal, bedrijfskrediet, zakelijk krediet, ondernemerskrediet
  pl: finansowanie firm, kredyt dla firm, kapitał obrotowy, kredyt firmowy, pieniądze na firmę
  pt: financiamento empresarial, crédito às empresas, fundo de maneio, financiar negócio, financiamento para PME, linha de crédito
  ro: finanțarea afacerilor, credit pentru firme, capital de lucru, finanțare firmă, credit IMM, IMM Invest
  sk: financovanie podniku, podnikateľský úver, prevádzkový kapitál, úver pre firmy
  sl: financiranje podjetij, poslovno posojilo, obratni kapital, kredit za podjetje, SPS
  sv: företagsfinansiering, företagslån, rörelsekapital, företagskredit, Almi
  see: loan, subsidy, venture capital, startup

digital assets:
  bg: токенизация на активи, цифрови активи
  cs: digitální aktiva
  da: tokenisering af aktiver, digitale aktiver
  de: Tokenisierung, digitale Vermögenswerte, NFT
  el: ψηφιακά περιουσιακά στοιχεία, ψηφιακά στοιχεία ενεργητικού
  en: tokenised assets, digital assets, NFT
  es: tokenización de activos, activos digitales, NFT
  et: digivara, varade tokeniseerimine, varade tokeniseerimise
  fi: digitaaliset varat, tokenisointi, NFT, tokenisoinnin
  fr: tokenisation d'actifs, actifs numériques, NFT
  ga: sócmhainní digiteacha, NFT
  hr: tokenizacija imovine, digitalna imovina
  hu: tokenizáció, NFT
  it: tokenizzazione, asset digitali, NFT
  lt: turto tokenizavimas, skaitmeninis turtas
  lv: aktīvu tokenizācija, digitālie aktīvi
  mt: assi diġitali, NFT
  nl: tokenisatie van activa, digitale activa, NFT
  pl: tokenizacja aktywów, aktywa cyfrowe
  pt: tokenização de ativos, ativos digitais, NFT
  ro: tokenizarea activelor, active digitale
  sk: tokenizácia aktív, digitálne aktíva
  sl: tokenizacija sredstev, digitalna sredstva
  sv: tokenisering av tillgångar, digitala tillgångar
  see: cryptocurrency, blockchain, investment

grant application:
  bg: кандидатстване за финансиране, покана за проекти, кандидатстване за субсидия, как да кандидатствам
  cs: žádost o dotaci, výzva k podávání projektů, jak získat dotaci, dotační výzva, dotačních výzev
  da: ansøgning om tilskud, puljeopslag, søge midler, fondsansøgning, søge puljer
  de: Förderantrag, Förderaufruf, Förderprogramm, Förderdatenbank, Förderung beantragen
  el: αίτηση χρηματοδότησης, πρόσκληση υποβολής προτάσεων, προσκλήσεις χρηματοδότησης
  en: grant application, call for proposals, funding opportunities, apply for grant, apply for funding, open calls
  es: solicitud de subvención, convocatoria de ayudas, pedir subvención, solicitar ayuda, convocatoria de subvenciones, solicitar subvención
  et: toetuse taotlemine, taotlusvoor, projektikonkurss, projekti taotlus, toetuse taotlemise
  fi: avustushakemus, ehdotuspyyntö, rahoitusmahdollisuudet, hakea avustusta, hakea rahoitusta, apurahahakemus, avustushakemuksen
  fr: demande de subvention, appel à projets, appel à propositions, dossier de subvention
  ga: iarratas ar dheontas, glao ar thograí, iarratas ar mhaoiniú, iarratais ar dheontais
  hr: prijava na natječaj za financiranje, poziv na dostavu projektnih prijedloga, kako dobiti potporu, natječaj za potpore
  hu: pályázati felhívás, támogatási kérelem, pályázatfigyelő, pályázni, pályázatírás, pályázatot beadni, pályázati lehetőség
  it: domanda di contributo, invito a presentare proposte, bandi di finanziamento, domanda di finanziamento, partecipare a un bando
  lt: paraiška paramai gauti, kvietimas teikti paraiškas, paraiškos
  lv: pieteikums finansējumam, projektu konkurss, projekta pieteikums, pieteikumu iesniegšana
  mt: applikazzjoni għal għotja, sejħa għal proposti, applikazzjoni għal fondi
  nl: subsidieaanvraag, oproep tot voorstellen, subsidieoproep, subsidie aanvragen
  pl: wniosek o dofinansowanie, nabór wniosków, wniosek o dotację, jak dostać dotację, ?nabory
  pt: candidatura a financiamento, aviso de abertura de candidaturas, convite à apresentação de propostas, candidaturas a fundos, ?candidaturas, avisos de candidatura, pedir subsídio
  ro: cerere de finanțare, apel de proiecte, aplicare fonduri europene, depunere proiecte
  sk: žiadosť o dotáciu, výzva na predkladanie projektov, ako získať dotáciu, výzva na dotáciu
  sl: vloga za sofinanciranje, poziv za predložitev predlogov, kako do subvencije, vloga za subvencijo
  sv: bidragsansökan, utlysning, ansökningsomgång, ansökan om bidrag, söka stöd, söka projektmedel
  see: subsidy, EU funds, application form

municipal finances:
  bg: общински финанси, местни приходи
  cs: hospodaření obcí, příjmy obcí
  da: kommunal økonomi, kommuneregnskab
  de: Gemeindefinanzen, Finanzausgleich, kommunale Einnahmen
  el: οικονομικά των δήμων, έσοδα δήμων
  en: municipal finances, local government revenue
  es: hacienda local, finanzas municipales, ingresos municipales, finanzas locales, cuentas municipales
  et: omavalitsuse rahandus, omavalitsuse tulud
  fi: kuntatalous, kuntien tulot, valtionosuus, kuntatalouden, valtionosuuden
  fr: finances locales, finances communales, dotation de l'État, dotations, DGF, comptes des communes
  ga: airgeadas áitiúil, ioncam údarás áitiúil
  hr: financije lokalne samouprave, prihodi općina
  hu: önkormányzati gazdálkodás, önkormányzati bevételek
  it: finanza locale, entrate comunali, finanze comunali, entrate tributarie comunali
  lt: savivaldybių finansai, savivaldybės pajamos
  lv: pašvaldību finanses, pašvaldības ieņēmumi
  mt: finanzi tal-kunsilli lokali
  nl: gemeentefinanciën, gemeentefonds, gemeentelijke inkomsten
  pl: finanse samorządowe, dochody gmin
  pt: finanças locais, receitas municipais, finanças municipais, contas da câmara
  ro: finanțe locale, venituri locale, bugetul primăriei
  sk: hospodárenie obcí, príjmy obcí
  sl: finance občin, prihodki občin
  sv: kommunal ekonomi, kommunalekonomi, skatteutjämning
  see: public budget, municipality, tax
