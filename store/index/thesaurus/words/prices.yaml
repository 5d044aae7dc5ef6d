# Prices and terms: buying, renting, licences, service levels, and general words of requests.

price:
  bg: цена, цени, ценоразпис, колко струва, ценови, ценова листа
  cs: cena, ceník, ceny, kolik stojí, cenový
  da: pris, priser, prisliste, hvad koster, prisoplysning, koster
  de: Preis, Preise, Preisliste, kostet, Preisangabe, wie teuer
  el: τιμή, τιμές, τιμοκατάλογος
  en: price, prices, price list, pricing, pricelist
  es: precio, precios, lista de precios, cuánto vale, tarifario
  et: hind, hinnad, hinnakiri, kui palju maksab, hinnakirjad
  fi: hinta, hinnat, hinnasto, paljonko maksaa, hinnoittelu, mitä maksaa
  fr: prix, liste de prix, tarifs, combien coûte
  ga: praghas, praghsanna, liosta praghsanna, costas seirbhíse, praghais
  hr: cijena, cijene, cjenik, koliko košta, cijena usluge, cjenici
  hu: ár, árak, árlista, mennyibe kerül, árjegyzék
  it: prezzo, prezzi, listino prezzi, listino, tariffario
  lt: kaina, kainos, kainoraštis, kainininkas, kainynas, kainoraščio
  lv: cena, cenas, cenrādis, cik maksā, izcenojumi, cenrāži
  mt: prezz, prezzijiet, lista tal-prezzijiet, kemm jiswew
  nl: prijs, prijzen, prijslijst, tarief, hoe duur, wat kost het
  pl: cena, ceny, cennik, ile kosztuje
  pt: preço, preços, lista de preços, tabela de preços
  ro: preț, prețuri, listă de prețuri, ?tarif
  sk: cena, ceny, cenník, koľko stojí, cenový, cien
  sl: cena, cene, cenik, koliko stane, cenovni
  sv: pris, priser, prislista, vad kostar, prisuppgift, prissättning, ?kostar
  see: cost, pricing model, price comparison, cheap

free of charge:
  bg: безплатно, безплатен, без заплащане, гратис, free, даром
  cs: zdarma, bezplatný, bezplatně, gratis, free, zadarmo
  da: gratis, uden beregning, omkostningsfri, omkostningsfrit, gratis at bruge, free, vederlagsfri
  de: kostenlos, gratis, kostenfrei, unentgeltlich, umsonst, free
  el: δωρεάν, χωρίς χρέωση, χωρίς κόστος, τζάμπα, ατελώς, δωρεάν χρήση
  en: free of charge, free, complimentary, zero cost, gratis
  es: gratis, gratuito, libre de coste, coste cero
  et: tasuta
  fi: ilmainen, maksuton, ilmaiseksi, veloituksetta, maksutta, maksuttoman
  fr: gratuit, gratuitement, sans frais
  ga: saor in aisce, in aisce
  hr: besplatno, besplatan, bez naknade, gratis, free, džabe, bez plaćanja
  hu: ingyenes, ingyen, díjmentes, térítésmentes, free, költségmentes
  it: gratuito, gratis, gratuitamente, free, a costo zero
  lt: nemokamai, nemokamas, nemokama, dykai
  lv: bezmaksas, par brīvu, par velti
  mt: bla ħlas, b'xejn, mingħajr ħlas, free, gratis
  nl: gratis, kosteloos, zonder kosten, vrij van kosten, free, kosteloze
  pl: bezpłatny, darmowy, za darmo, bezpłatnie, free, gratis
  pt: gratuito, grátis, custo zero
  ro: gratuit, gratis, cost zero
  sk: zadarmo, bezplatný, bezplatne, gratis, free, zdarma
  sl: brezplačno, brezplačen, zastonj, gratis, free, brez plačila
  sv: gratis, kostnadsfri, avgiftsfri, kostnadsfritt, avgiftsfritt, utan kostnad, free
  see: price, trial version, open licence

cheap:
  bg: евтин, изгоден, достъпна цена, най-евтин, по-евтин, ниска цена, изгодни
  cs: levný, levně, výhodný, nejlevnější, levněji, nízká cena
  da: billig, prisbillig, økonomisk fordelagtig, lav pris, lavpris
  de: günstig, billig, preiswert, preisgünstig, Schnäppchen
  el: φθηνός, χαμηλή τιμή, φτηνός, χαμηλού κόστους, ?οικονομικό
  en: cheap, affordable, low-cost, inexpensive, cheaper, cheapest, low price
  es: barato, asequible, bajo coste, low cost, a buen precio
  et: odav, soodne, taskukohane, odavaim, soodsaim, soodsad, taskukohase
  fi: halpa, edullinen, kohtuuhintainen, halvin, edulliset, huokea, kohtuuhintaisen
  fr: pas cher, bon marché, abordable, moins cher, petit prix, bas prix, à moindre coût
  ga: inacmhainne, ar chostas íseal, ?saor, ísealchostais, praghas íseal
  hr: jeftin, povoljan, pristupačna cijena, najjeftiniji, jeftiniji, niska cijena
  hu: olcsó, kedvező árú, megfizethető, legolcsóbb, alacsony ár, olcsóbb
  it: a basso costo, conveniente, low cost, prezzi bassi, poco costoso, risparmio prezzo, ?economico, a buon mercato
  lt: pigus, nebrangus, įperkamas
  lv: lēts, izdevīgs, pieejama cena, lētākais, lētāks
  mt: irħis, bi prezz baxx, irħas, rħis, orħos, bir-roħs
  nl: goedkoop, voordelig, betaalbaar, goedkoopste, lage prijs, budgetvriendelijk
  pl: tani, niedrogi, przystępna cena, tanio, najtańszy, najtaniej
  pt: barato, preço acessível, baixo custo, baixo preço
  ro: ieftin, preț accesibil, cost redus, prețuri mici, preț mic
  sk: lacný, lacno, výhodný, najlacnejší, lacnejšie, nízka cena, nízkych cien
  sl: poceni, ugoden, cenovno dostopen, najcenejši, cenejši, nizka cena
  sv: billig, prisvärd, förmånlig, lågt pris, lågpris
  see: price, discount, free of charge

discount:
  bg: отстъпка, намаление, промоция, ваучер, намаления, разпродажба, купон
  cs: sleva, slevový kupon, akční nabídka, výprodej, akční ceny, kupon, akčních nabídek
  da: rabat, tilbudspris, rabatkode, udsalg, kupon, kampagnepris
  de: Rabatt, Gutschein, Sonderangebot, Rabattcode, Angebote
  el: έκπτωση, εκπτώσεις, προσφορά τιμής, κουπόνι, ?προσφορές, εκπτωτικό κουπόνι, ευκαιρία
  en: discount, special offer, voucher, reduced price, promo code, coupon, ?deals
  es: descuento, oferta especial, cupón, rebaja, ?oferta, ?promoción, código descuento
  et: allahindlus, soodustus, sooduspakkumine, allahindlused, soodustused, sooduskood, kampaania
  fi: alennus, tarjoushinta, alennuskoodi, ale, alennukset, tarjoukset, kuponki
  fr: remise, réduction de prix, promotion commerciale, bon d'achat, ?réduction, promo, code promo
  ga: lascaine, lacáiste, dearbhán, lascainí, sladmhargadh, tairiscint speisialta, dearbháin
  hr: popust, sniženje, akcijska cijena, akcija, rasprodaja, kupon
  hu: árengedmény, akció, kupon, akciós, akciók, leértékelés, kuponkód
  it: sconto, offerta speciale, buono sconto, ?offerta, promozione, saldi, codice sconto
  lt: nuolaida, akcinė kaina, kuponas, išpardavimas, akcija prekėms
  lv: atlaide, īpašais piedāvājums, kupons, izpārdošana, atlaižu
  mt: skont, offerta speċjali, vawċer, sale, vawċers, offerta
  nl: korting, aanbieding, kortingscode, waardebon, kortingsbon, solden, uitverkoop
  pl: rabat, zniżka, promocja, kupon, wyprzedaż, zniżek, okazja
  pt: desconto, promoção, vale de desconto, promoções, saldos, cupão, código de desconto
  ro: reducere de preț, discount, ofertă specială, cupon, ?reducere, ?reduceri, promoție
  sk: zľava, akciová ponuka, zľavový kupón, výpredaj, kupón
  sl: popust, znižanje, akcijska ponudba, kupon, akcija, razprodaja, znižano
  sv: rabatt, specialerbjudande, rabattkod, nedsatt pris, rea, erbjudande, kampanj, kupong
  see: cheap, price, discount card

to buy:
  bg: купувам, покупка, закупуване, купя, купуване, пазарувам, закупя
  cs: koupit, nákup, koupě, kupovat, nakoupit, zakoupit, nakupovat
  da: købe, køb, anskaffelse, købt, indkøbe vare
  de: kaufen, Kauf, Anschaffung, erwerben, gekauft
  el: αγοράζω, αγορά προϊόντος, ?αγορά, αγοράσω
  en: to buy, buy, purchase, purchases, acquire
  es: comprar, compra, adquirir, comprar online
  et: ostma, ostmine, ost, ostan, ostmise
  fi: ostaa, ostaminen, osto, ostamisen
  fr: acheter, achat, acquérir
  ga: ceannaigh, ceannach, ceannachán, ceannaím
  hr: kupiti, kupnja, kupovina, kupujem, kupovati, kupim, nabaviti
  hu: vásárlás, venni, vásárolni, vétel, megvenni, beszerezhető, vesz
  it: comprare, acquisto, acquistare, comperare
  lt: pirkti, pirkimas, įsigyti, perku, nusipirkti
  lv: pirkt, pirkšana, iegādāties, pirkums, pērk, nopirkt
  mt: tixtri, xiri, xtara, jixtri, nixtri
  nl: kopen, aankoop, aanschaffen, gekocht, aanschaf
  pl: kupić, zakup, kupno, nabyć, kupować, kupię, zakupić
  pt: comprar, compra, adquirir
  ro: cumpăra, cumpărare, achiziționare, cumpăr, cumpărături, de cumpărat, unde cumpăr
  sk: kúpiť, nákup, kúpa, kupovať, nakúpiť, zakúpiť, nakupovať
  sl: kupiti, nakup, kupim, kupovati, nakupovati, nakupovanje
  sv: köpa, köp, inköp, köpt, inhandla, anskaffa, införskaffa
  see: price, online shop, purchasing, to rent

to sell:
  bg: продавам, продажба, за продажба, продам, продава се, продаване
  cs: prodat, na prodej, prodávat, prodává se
  da: sælge, til salg, solgt
  de: verkaufen, zu verkaufen, verkauft, zum Verkauf
  el: πώληση, πουλάω, προς πώληση, πωλείται, πωλούνται
  en: to sell, sell, for sale, on sale
  es: vender, en venta, venta, vender por internet, a la venta
  et: müüma, müüa, müügiks, müün
  fi: myydä, myytävänä, kaupan oleva
  fr: vendre, vente, à vendre, revendre, mettre en vente, vends
  ga: díol, ar díol, díolaim
  hr: prodati, na prodaju, prodavati, prodaje se
  hu: eladni, eladó termék, eladó, árulni
  it: vendere, vendita, in vendita, vendo, mettere in vendita, rivendere
  lt: parduoti, parduodama, parduodu
  lv: pārdot, pārdod
  mt: tbigħ, għall-bejgħ, jinbiegħ, inbigħ
  nl: verkopen, te koop, verkocht
  pl: sprzedać, na sprzedaż, sprzedawać, sprzedam, sprzedaję, sprzedanie, zbyć
  pt: vender, venda, à venda, vendo, vende-se, revender, pôr à venda
  ro: vinde, vânzare, de vânzare, vând, vând online
  sk: predať, na predaj, predávať, predám, predáva sa
  sl: prodati, naprodaj, prodam, prodajati, na prodaj
  sv: sälja, till salu
  see: sales, to buy, data monetisation

to rent:
  bg: наемам, под наем, отдаване под наем, наемане, отдавам под наем, давам под наем
  cs: pronajmout, pronájem, půjčit, půjčovna, vypůjčit, zapůjčení, pronajímat
  da: udlejning, udleje, leje ud, til leje, udlejer ud
  de: mieten, Vermietung, Verleih, ausleihen, leihen, Verleihservice
  el: ενοικίαση, ενοικιάζω, μίσθωση, νοικιάζω
  en: to rent, rental, hire, hiring equipment, for rent
  es: alquilar, alquiler de equipos, arrendar, en alquiler, alquilo, se alquila
  et: rentima, rentimine, laenutus, rent, rentida, laenutama, rentimise
  fi: vuokrata, vuokraus, ?lainata, vuokrauksen
  fr: louer, location, prêt de matériel
  ga: fruiliú, ar cíos, léasaigh, fruiligh, fruilithe
  hr: unajmiti, iznajmljivanje, iznajmiti, posuditi, posudba, iznajmljujem
  hu: bérelni, bérbeadás, kölcsönzés, bérlés, kiadó, kölcsönözni, bérbe adni
  it: noleggiare, noleggio, affittare, in affitto, prendere in affitto
  lt: nuomotis, nuomoti, išnuomoti, nuomojama
  lv: iznomāt, noma, iznomāšana, nomāt, iznomā
  mt: tikri, kiri, nikri, jinkera
  nl: huren, verhuur, uitlenen, te huur, gehuurd
  pl: wynająć, wynajem, wypożyczyć, wypożyczalnia, wynajmować, pożyczyć, wypożyczenie
  pt: alugar, aluguer, arrendar, arrenda-se, arrendar equipamento
  ro: închiria, închiriere, de închiriat, închiriez, ofer spre închiriere
  sk: prenajať, prenájom, požičať, požičovňa, vypožičať, prenajímať, požičanie
  sl: najeti, najem, izposoja, izposoditi, oddati v najem, najemati, izposojevalnica
  sv: uthyrning, att hyra, hyra ut, uthyres
  see: rent, leasing, subscription

data monetisation:
  bg: продажба на данни, монетизация на данни, търговия с данни
  cs: prodej dat, monetizace dat, obchod s daty
  da: salg af data, datahandel
  de: Datenverkauf, Datenhandel, Datenmonetarisierung
  el: πώληση δεδομένων, εμπορία δεδομένων
  en: selling data, buying data, data trading
  es: venta de datos
  et: andmete müük, andmekaubandus, andmete müügi
  fi: datan myynti, datan kaupallistaminen
  fr: monétisation des données, vente de données, achat de données
  ga: díol sonraí, trádáil sonraí
  hr: prodaja podataka, monetizacija podataka
  hu: adatértékesítés, adatkereskedelem, adatkereskedelmi
  it: monetizzazione dei dati, vendita di dati, acquisto dati
  lt: duomenų pardavimas, prekyba duomenimis
  lv: datu pārdošana, datu tirdzniecība
  mt: bejgħ ta' data, kummerċ tad-data
  nl: dataverkoop, datahandel, data verkopen
  pl: sprzedaż danych, monetyzacja danych, handel danymi
  pt: monetização de dados, venda de dados, compra de dados
  ro: monetizarea datelor, vânzare de date
  sk: predaj dát, monetizácia dát, obchod s dátami
  sl: prodaja podatkov, monetizacija podatkov
  sv: dataförsäljning, datahandel, sälja data
  see: digital marketplace, to sell, licence

subscription:
  bg: абонамент, абонаментен план, месечна такса, абонирам се
  cs: předplatné, měsíční platba, abonmá, členství měsíčně, předplatit, měsíčních plateb
  da: abonnement, månedsabonnement, abonnere
  de: Abonnement, Abo, Monatsabo, Abos, abonnieren
  el: συνδρομή, μηνιαία συνδρομή, συνδρομητής, συνδρομητικός
  en: subscription, monthly subscription, monthly plan, subscribe, membership fee
  es: suscripción, abono mensual, cuota mensual, suscribirse, ?cuota
  et: tellimusteenus, püsitellimus, kuutasu, abonement, liikmemaks, tellimusteenused, püsitellimused
  fi: jatkuva tilaus, kuukausimaksu, kestotilaus, kuukausitilaus, tilausmaksu, kestotilauksen, kuukausitilauksen
  fr: abonnement, formule mensuelle
  ga: síntiús míosúil, suibscríbhinn, síntiúsóir, ballraíocht, síntiúsóirí, síntiúsóra, ballraíochta
  hr: pretplata, mjesečna pretplata, mjesečna naknada
  hu: előfizetés, havidíj, előfizetni
  it: abbonamento, canone mensile
  lt: prenumerata, abonementas, mėnesinis mokestis, prenumeruoti
  lv: abonements, abonēšana, mēneša maksa, abonēt, abonenta maksa
  mt: abbonament, sottoskrizzjoni, subscription, sħubija fi klabb
  nl: abonnement, maandabonnement, abonneren, abo
  pl: abonament, subskrypcja, opłata miesięczna, prenumerata
  pt: subscrição, assinatura mensal, mensalidade, subscrever, assinar, assinatura anual, ?assinatura
  ro: abonament, abonament lunar, abonare, mă abonez
  sk: predplatné, mesačný paušál, členstvo mesačne, abonmán
  sl: naročnina, mesečna naročnina, abonma
  sv: abonnemang, prenumeration, månadsabonnemang, abonnera, prenumerera
  see: pricing model, contract, software licence

pricing model:
  bg: ценови модел, плащане според потреблението, тарифа, такса според ползване
  cs: cenový model, platba podle spotřeby, tarif, paušální cena, tarifní
  da: prismodel, betaling efter forbrug, takst, fast pris, pay per use
  de: Preismodell, Tarif, nutzungsbasierte Abrechnung, Pauschalpreis, Pay per Use, Flatrate, Abrechnung nach Verbrauch
  el: μοντέλο τιμολόγησης, πληρωμή ανά χρήση
  en: pricing model, pay per use, pay-as-you-go, flat rate, pricing plans
  es: modelo de precios, pago por uso, tarifa plana, pago por consumo, tarifa fija, pay per use
  et: hinnamudel, kasutuspõhine tasu, hinnapakett, hinnamudeli
  fi: hinnoittelumalli, käyttöperusteinen hinnoittelu, kiinteä hinta, pay per use
  fr: modèle tarifaire, paiement à l'usage, forfait, paiement à l'utilisation, grille tarifaire
  ga: samhail phraghsála, íoc de réir úsáide
  hr: cjenovni model, plaćanje po korištenju, paušal, plati po korištenju, tarifa
  hu: árazási modell, használatalapú díjazás, átalánydíj, díjcsomag, fix ár, pay per use
  it: modello di prezzo, pagamento a consumo, tariffa forfettaria, pay per use, tariffa flat
  lt: kainodaros modelis, mokėjimas už naudojimą, tarifas
  lv: cenu modelis, maksa par lietojumu, tarifs
  mt: mudell tal-ipprezzar, ħlas skont l-użu
  nl: prijsmodel, betalen naar gebruik, vast tarief, pay per use, vaste prijs, tariefmodel
  pl: model cenowy, płatność za użycie, taryfa, ryczałt, płać za użycie
  pt: modelo de preços, pagamento por utilização, tarifa fixa, pagar por utilização, pay per use, plano de preços
  ro: model de preț, plată în funcție de utilizare, tarif fix, plată la utilizare, tarif lunar, plătești cât folosești
  sk: cenový model, platba podľa spotreby, paušál, tarifa
  sl: cenovni model, plačilo po porabi, pavšal, plačaj po porabi, tarifa
  sv: prismodell, betala per användning, fast pris, fastpris, pay per use, prissättningsmodell
  see: price, subscription, cloud cost management

fee:
  bg: такса, държавна такса, ?такси, комисиона, комисионна
  cs: poplatek, poplatky, sazebník, provize
  da: gebyr, gebyrer, betalingspligtig, takstblad
  de: Gebühr, Gebühren, Gebührenordnung, Entgelt, gebührenpflichtig, kostenpflichtig
  el: τέλη, παράβολο, ?τέλος, τέλη δήμου
  en: fee, fees, charges, tuition fees, commission
  es: tasa, tasas, tarifas, comisiones, ?cuotas, tasa administrativa
  et: lõiv, riigilõiv, teenustasu, tasu
  fi: maksut, palvelumaksu, taksa, maksullinen, käyttömaksu, maksullisen
  fr: redevance, frais, droits à payer, frais de dossier, droits d'inscription
  ga: táille, táillí, muirear, muirir
  hr: pristojba, naknada, pristojbe, provizija, članarina
  hu: díjszabás, illeték, fizetős, illetékek, díjköteles, ?díjak
  it: tariffa, tariffe, diritti di segreteria, canone, ?commissione
  lt: rinkliava, įkainiai, įkainis, įmoka, mokestis už paslaugą
  lv: nodeva, maksa par pakalpojumu, nodevas
  mt: tariffa, miżata, tariffi, dritt tal-applikazzjoni, ħlas tal-applikazzjoni
  nl: leges, vergoeding, tarieven, heffing, betaalde dienst, retributie
  pl: opłata, opłaty, prowizja, należność, składka, składek
  pt: taxas, emolumentos, tarifário, ?taxa, ?comissão, ?comissões, propinas
  ro: taxă, taxe, comision, comisioane, taxă de înscriere
  sk: poplatok, poplatky, sadzobník, provízia, provízií
  sl: pristojbina, taksa, nadomestilo, provizija
  sv: avgift, avgifter, taxa, avgiftsbelagd, betaltjänstavgift
  see: price, tax, cost

price comparison:
  bg: сравнение на цени, сравняване на цени, сравни цени, най-добра цена, pazaruvaj
  cs: srovnání cen, srovnávač cen, porovnat ceny, Heureka, nejlepší cena
  da: prissammenligning, sammenligne priser, Pricerunner, billigste pris
  de: Preisvergleich, Preisvergleichsportal, Preise vergleichen, Check24, billigster Anbieter
  el: σύγκριση τιμών, φθηνότερη τιμή, Skroutz, συγκρίνω τιμές
  en: price comparison, compare prices, price comparison site, best price, compare quotes, cheapest price
  es: comparación de precios, comparador de precios, mejor precio, comparador
  et: hinnavõrdlus, hinnavõrdlused, võrdle hindu
  fi: hintavertailu, vertaa hintoja, Hintaopas, halvimmat hinnat
  fr: comparateur de prix, comparaison de prix, meilleur prix, comparateur, comparateurs
  ga: comparáid praghsanna
  hr: usporedba cijena, usporediti cijene, najbolja cijena, Nabava.net
  hu: ár-összehasonlítás, árösszehasonlító, árakat összehasonlítani, Árukereső, legolcsóbb ajánlat
  it: confronto prezzi, comparatore di prezzi, miglior prezzo, comparatore
  lt: kainų palyginimas, palyginti kainas, Kaina24
  lv: cenu salīdzinājums, cenu salīdzināšana, salīdzināt cenas, Salidzini.lv
  mt: tqabbil tal-prezzijiet, qabbel il-prezzijiet
  nl: prijsvergelijking, prijzen vergelijken, prijs vergelijken, goedkoopste aanbieder, Independer
  pl: porównanie cen, porównywarka cen, porównywarka, porównać ceny, Ceneo, najlepsza cena, porównywarek
  pt: comparação de preços, comparador de preços, melhor preço, KuantoKusta, comparador
  ro: comparare prețuri, comparator de prețuri, cel mai bun preț, comparator
  sk: porovnanie cien, porovnávač cien, porovnať ceny, Heureka, najlepšia cena
  sl: primerjava cen, primerjati cene, najboljša cena, ceneje.si
  sv: prisjämförelse, jämföra priser, jämför priser, Pricerunner, Prisjakt
  see: price, comparison

quote:
  bg: оферта, ценова оферта, запитване, оферти, ?предложение, количествена сметка
  cs: cenová nabídka, nezávazná nabídka, ?poptávka, ?nabídka, kalkulace ceny, nacenění, cenových nabídek
  da: pristilbud, tilbudsgivning, forespørgsel, ?tilbud, indhente tilbud, prisoverslag, prisforespørgsel
  de: Kostenvoranschlag, Preisangebot, Anfrage, ?Angebot, Angebot einholen, Preisanfrage, Offerte
  el: οικονομική προσφορά, ζήτηση προσφοράς, ?προσφορά
  en: price quote, quotation, cost estimate, request for quotation, quotes, free quote, RFQ
  es: presupuesto sin compromiso, cotización, solicitud de oferta, pedir presupuesto, presupuesto online, presupuesto gratis
  et: hinnapakkumine, hinnapäring, pakkumine, pakkumised, hinnapakkumised
  fi: hinta-arvio, tarjous, pyydä tarjous, tarjouksen pyytäminen, hintatarjous, tarjouksen, hintatarjouksen
  fr: devis, demande de devis, estimation de prix, devis gratuit, chiffrage
  ga: luachan, meastachán costais, luachana
  hr: ponuda za cijenu, upit za ponudu, predračun, ?ponuda, troškovnik, upit za cijenu, troškovnici
  hu: árajánlat, ajánlatkérés, ajánlat, ajánlatot kérni, árajánlatok, ajánlatok
  it: preventivo, richiesta di preventivo, preventivo gratuito, preventivo online, stima prezzo
  lt: kainos pasiūlymas, sąmata, pasiūlymas, kainos užklausa
  lv: cenas piedāvājums, tāme, piedāvājums
  mt: kwotazzjoni, stima tal-prezz, quotation
  nl: offerte, prijsopgave, offerteaanvraag, offertes, bestek, offerte aanvragen
  pl: oferta cenowa, wycena, zapytanie ofertowe, kosztorys, ?oferta, wycenić
  pt: pedido de orçamento, cotação de preço, orçamento grátis
  ro: ofertă de preț, cerere de ofertă, deviz, cer ofertă, deviz estimativ, ?ofertă
  sk: cenová ponuka, nezáväzná ponuka, ?dopyt, ?ponuka, ocenenie práce, kalkulácia ceny
  sl: predračun, ponudba cene, ?povpraševanje, ?ponudba, povpraševanje za ceno
  sv: offert, prisförslag, offertförfrågan, begära offert, prisförfrågan
  see: price, call for tenders, purchasing

auction:
  bg: аукцион, търг с наддаване, наддаване
  cs: aukce, dražba, aukční, dražit, aukce online, dražeb
  da: auktion, bortauktionere, Lauritz
  de: Auktion, Versteigerung, Zwangsversteigerung, versteigern, eBay
  el: δημοπρασία, πλειστηριασμός, δημοπρασίες
  en: auction, bidding, auction house
  es: subasta, puja, subastas judiciales
  et: oksjon, enampakkumine, enampakkumised
  fi: huutokauppa, nettihuutokauppa, Huuto.net
  fr: vente aux enchères, enchères, commissaire-priseur
  ga: ceant
  hr: dražba, aukcija, licitacija
  hu: árverés, aukció, licit, aukciók, licitálni
  it: asta, asta giudiziaria, aste, aste giudiziarie, all'asta
  lt: aukcionas, varžytynės
  lv: izsole
  mt: irkant
  nl: veiling, veilen, openbare verkoop
  pl: aukcja, licytacja, przetarg na sprzedaż, licytować
  pt: leilão, hasta pública, leilões, leilões judiciais
  ro: licitație cu strigare, vânzare la licitație, licitații online, licitații executări silite, strigare
  sk: aukcia, dražba, aukčný, dražiť, aukcií, dražieb
  sl: dražba, avkcija, licitacija, javna dražba
  sv: auktion, auktionera, Tradera
  see: to buy, to sell

trial version:
  bg: пробна версия, безплатен пробен период, демо, пробен период, тествам, trial, изпробвам
  cs: zkušební verze, bezplatná zkouška, demo, vyzkoušet, zkušební doba, na zkoušku, trial
  da: prøveversion, gratis prøveperiode, demo, prøv gratis, testversion, afprøve, demoversion
  de: Testversion, kostenlos testen, Probeabo, Demo, ausprobieren, Testzugang, Demoversion
  el: δοκιμαστική έκδοση, δωρεάν δοκιμή, δοκιμή, δωρεάν έκδοση, demo
  en: trial version, free trial, demo, test account, try for free, ?try, ?trial
  es: versión de prueba, prueba gratuita, demostración, demo, probar gratis, prueba gratis, período de prueba
  et: prooviversioon, tasuta prooviperiood, demo, prooviperiood
  fi: kokeiluversio, ilmainen kokeilu, demo, kokeile ilmaiseksi, testiversio, kokeilujakso
  fr: version d'essai, essai gratuit, démonstration, démo, période d'essai
  ga: leagan trialach, triail saor in aisce
  hr: probna verzija, besplatno probno razdoblje, demo, isprobati, proba, trial, probni period
  hu: próbaverzió, ingyenes próba, demó, kipróbálni, ingyen kipróbálható, tesztverzió
  it: versione di prova, prova gratuita, demo, ?prova, periodo di prova, provare gratis, demo gratuita
  lt: bandomoji versija, nemokamas išbandymas, demo, bandomasis laikotarpis, išbandyti nemokamai, nemokama versija
  lv: izmēģinājuma versija, bezmaksas izmēģinājums, demo, izmēģināt bez maksas, izmēģinājuma periods
  mt: verżjoni ta' prova, prova b'xejn, free trial, demo
  nl: proefversie, gratis proefperiode, demo, uitproberen, testversie, demoversie, gratis proberen
  pl: wersja próbna, bezpłatny okres próbny, demo, wypróbować, okres próbny, trial, test za darmo
  pt: versão de teste, teste gratuito, demonstração, demo, experimentar grátis, período experimental, teste grátis
  ro: versiune de încercare, perioadă de probă gratuită, demo, probă gratuită, demo gratuit, versiune demo, testare gratuită
  sk: skúšobná verzia, bezplatná skúšobná doba, demo, vyskúšať, na skúšku, trial
  sl: preizkusna različica, brezplačni preizkus, demo, preizkus, poskusna verzija, trial, preizkusiti
  sv: provversion, gratis provperiod, demo, prova gratis, testversion, testa gratis, demoversion
  see: free of charge, subscription

licence:
  bg: лиценз, лицензионни условия, лицензен, лицензни
  cs: licence, licenční podmínky, datová licence, licenční, licenčních podmínek
  da: licens, datalicens, licensvilkår, licenser, brugsret, licensaftale
  de: Lizenz, Datenlizenz, Nutzungsrechte, Lizenzbedingungen
  el: άδεια χρήσης, άδεια χρήσης δεδομένων, άδεια δεδομένων
  en: licence, data licence, license, usage rights
  es: licencia de uso, licencia de datos, derechos de uso, ?licencia
  et: litsents, andmelitsents, kasutusõigus, litsentsid, andmelitsentsi, kasutusõigused
  fi: lisenssi, käyttöoikeus, lisenssiehdot, käyttöoikeuden
  fr: licence, licence de données, droits d'utilisation, licence d'utilisation
  ga: ceadúnas sonraí, cearta úsáide, ?ceadúnas, ceadúnú, ceadúnaithe
  hr: licencija, licencija za podatke, pravo korištenja, licenca, licencijski
  hu: licenc, felhasználási engedély, felhasználási jog, licencszerződés
  it: licenza d'uso, licenza dati, diritti di utilizzo, licenza di utilizzo, ?licenza, ?licenze
  lt: licencija, duomenų licencija, naudojimo teisės, leidimas naudoti
  lv: licence, datu licence, lietošanas tiesības
  mt: liċenzja, liċenzja tad-data, drittijiet tal-użu
  nl: licentie, datalicentie, gebruiksrecht, licenties
  pl: licencja, licencja na dane, prawa do korzystania, licencyjny
  pt: licença de utilização, licença de dados, direitos de utilização, licença de uso
  ro: licență, licență de date, drepturi de utilizare, licență de utilizare
  sk: licencia, dátová licencia, práva na používanie, licenčný, licencií
  sl: licenca, licenca za podatke, pravica do uporabe, licenčni
  sv: licens, datalicens, nyttjanderätt, licenser, licensvillkor, licensavtal
  see: open licence, terms of use, software licence, copyright

open licence:
  bg: отворен лиценз, Криейтив Комънс, CC BY, Creative Commons
  cs: otevřená licence, Creative Commons, CC BY
  da: åben licens, Creative Commons, åbne licenser, CC BY, fri licens
  de: offene Lizenz, freie Lizenz, Creative Commons, Namensnennung, CC BY
  el: ανοικτή άδεια, Creative Commons
  en: open licence, Creative Commons, CC BY, open license, free licence
  es: licencia abierta, Creative Commons, CC BY, licencia libre
  et: avatud litsents, vaba litsents, Creative Commons, avatud litsentsi
  fi: avoin lisenssi, vapaa lisenssi, Creative Commons, avoimet lisenssit, CC BY
  fr: licence ouverte, licence libre, Creative Commons, CC BY, Etalab
  ga: ceadúnas oscailte, Creative Commons
  hr: otvorena licencija, otvorena dozvola, Creative Commons, CC BY
  hu: nyílt licenc, szabad licenc, Creative Commons, CC BY
  it: licenza aperta, licenza libera, Creative Commons, CC BY, IODL
  lt: atviroji licencija, atvira licencija, Creative Commons
  lv: atvērtā licence, atklātā licence, Creative Commons
  mt: liċenzja miftuħa, Creative Commons
  nl: open licentie, vrije licentie, Creative Commons, open licenties, CC BY
  pl: otwarta licencja, wolna licencja, Creative Commons, CC BY
  pt: licença aberta, licença livre, Creative Commons, CC BY
  ro: licență deschisă, licență liberă, Creative Commons, licențe deschise, CC BY
  sk: otvorená licencia, slobodná licencia, Creative Commons, CC BY
  sl: odprta licenca, prosta licenca, Creative Commons, CC BY
  sv: öppen licens, fri licens, Creative Commons, öppna licenser, CC BY
  see: licence, open data, commercial use

terms of use:
  bg: общи условия, условия за ползване, условия, правила за ползване
  cs: podmínky užití, obchodní podmínky, podmínky použití, podmínky, VOP, pravidla užívání, obchodních podmínek
  da: brugsbetingelser, vilkår, handelsbetingelser, brugsvilkår, betingelser, forretningsbetingelser
  de: Nutzungsbedingungen, AGB, Geschäftsbedingungen, Allgemeine Geschäftsbedingungen
  el: όροι χρήσης, γενικοί όροι, όροι χρήσης υπηρεσίας
  en: terms of use, terms and conditions, terms of service, ?terms, conditions of use, general terms
  es: condiciones de uso, términos y condiciones, condiciones generales, condiciones de servicio, términos de uso, condiciones de venta, términos de servicio
  et: kasutustingimused, üldtingimused, kasutajatingimused, tingimused, lepingutingimused
  fi: käyttöehdot, yleiset ehdot, sopimusehdot, käyttöehto, ?ehdot, toimitusehdot
  fr: conditions d'utilisation, CGU, conditions générales, CGV, conditions générales d'utilisation
  ga: téarmaí úsáide, téarmaí agus coinníollacha, coinníollacha
  hr: uvjeti korištenja, opći uvjeti, ?uvjeti, pravila korištenja
  hu: felhasználási feltételek, ÁSZF, általános szerződési feltételek
  it: condizioni d'uso, termini e condizioni, condizioni generali, condizioni di utilizzo, termini di servizio, condizioni di vendita
  lt: naudojimo sąlygos, bendrosios sąlygos, sąlygos
  lv: lietošanas noteikumi, izmantošanas noteikumi, nosacījumi
  mt: termini tal-użu, termini u kundizzjonijiet, kundizzjonijiet, terms and conditions
  nl: gebruiksvoorwaarden, algemene voorwaarden
  pl: warunki korzystania, regulamin usługi, warunki użytkowania, regulamin, warunki umowy, OWU
  pt: termos de utilização, condições de utilização, termos e condições, termos de uso, condições gerais, termos de serviço, condições de venda
  ro: termeni și condiții, condiții de utilizare, termeni de utilizare, ?termeni, condiții generale, condiții de folosire
  sk: podmienky používania, obchodné podmienky, VOP, ?podmienky
  sl: pogoji uporabe, splošni pogoji, ?pogoji, pravila uporabe
  sv: användarvillkor, villkor, allmänna villkor, användningsvillkor, avtalsvillkor
  see: licence, contract

contract:
  bg: договор, рамков договор, договори, договорен, контракт, договорни
  cs: smlouva, rámcová smlouva, smlouvy, smluvní, kontrakt, smluv
  da: kontrakt, aftale, rammeaftale, aftaleperiode
  de: Vertrag, Rahmenvertrag, Vertragslaufzeit, ?Abschluss
  el: σύμβαση, συμφωνία-πλαίσιο, συμβόλαιο, συμφωνία, συμφωνητικό
  en: contract, framework agreement, contract term, contracts, contractual, ?agreement
  es: contrato, acuerdo marco, contratos, contractual, firmar contrato
  et: leping, raamleping, kokkulepe
  fi: sopimus, puitesopimus, sopimuskausi, sopimukset, puitesopimukset, sopimuskauden
  fr: contrat, accord-cadre, durée du contrat, contractuel, signer un contrat
  ga: conradh, creat-chomhaontú, conarthaí, comhaontú, conartha, comhaontaithe
  hr: ugovor, okvirni sporazum, ugovori, ugovorni
  hu: szerződés, keretszerződés, keretmegállapodás, szerződni, megállapodás
  it: contratto, accordo quadro, contratti, contrattuale, firmare un contratto
  lt: sutartis, preliminarioji sutartis, susitarimas, sutarčių
  lv: līgums, vispārīgā vienošanās, vienošanās
  mt: kuntratt, ftehim qafas, ftehim
  nl: contract, overeenkomst, raamovereenkomst, contractduur
  pl: umowa, umowa ramowa, kontrakt
  pt: contrato, acordo-quadro, contratos, contratual, assinar contrato
  ro: contract, acord-cadru, contracte, contractual, semnare contract
  sk: zmluva, rámcová zmluva, zmluvy, zmluvný, kontrakt
  sl: pogodba, okvirni sporazum, pogodbeni
  sv: avtal, kontrakt, ramavtal, avtalstid
  see: terms of use, service level agreement, cancellation

commercial use:
  bg: търговска употреба, повторна употреба, търговско ползване, комерсиален, търговски цели, комерсиални
  cs: komerční využití, opakované použití, komerční použití, komerční
  da: kommerciel brug, videreanvendelse
  de: kommerzielle Nutzung, Weiterverwendung, gewerbliche Nutzung
  el: εμπορική χρήση, περαιτέρω χρήση
  en: commercial use, reuse of data, re-use
  es: uso comercial, reutilización de datos, reutilización, explotación comercial, fines comerciales
  et: äriline kasutus, taaskasutamine, andmete taaskasutus, taaskasutamise, andmete taaskasutused
  fi: kaupallinen käyttö, uudelleenkäyttö
  fr: usage commercial, utilisation commerciale, réutilisation des données
  ga: úsáid tráchtála, athúsáid sonraí
  hr: komercijalna uporaba, ponovna uporaba podataka, komercijalni
  hu: kereskedelmi felhasználás, további felhasználás, adatok újrahasznosítása
  it: uso commerciale, riutilizzo dei dati, riuso, utilizzo commerciale, uso a fini commerciali
  lt: komercinis naudojimas, pakartotinis naudojimas
  lv: komerciāla izmantošana, atkalizmantošana
  mt: użu kummerċjali, użu mill-ġdid
  nl: commercieel gebruik, hergebruik van data
  pl: użytek komercyjny, ponowne wykorzystywanie, wykorzystanie komercyjne, komercyjny, cele komercyjne
  pt: uso comercial, utilização comercial, reutilização de dados, fins comerciais, uso com fins comerciais
  ro: utilizare comercială, reutilizarea datelor, scop comercial, uz comercial
  sk: komerčné použitie, opakované použitie, komerčný
  sl: komercialna uporaba, ponovna uporaba podatkov, komercialni
  sv: kommersiell användning, vidareutnyttjande, återanvändning av data
  see: licence, open licence

cancellation:
  bg: прекратяване на договор, отказ от договор, анулиране, прекратяване, отказвам се, анулирам, връщане на пари
  cs: výpověď smlouvy, odstoupení od smlouvy, storno, výpověď, zrušit, vypovědět, zrušení
  da: opsigelse, fortrydelsesret, annullering, opsige, afbestille, aflyse, opsige abonnement
  de: Kündigung, Kündigungsfrist, Widerruf, Stornierung, stornieren
  el: καταγγελία σύμβασης, ακύρωση, υπαναχώρηση, ακυρώνω, διακοπή συνδρομής
  en: cancellation, notice period, right of withdrawal, refund, terminate contract, unsubscribe, cancel subscription
  es: cancelación, rescisión, reembolso, derecho de desistimiento, cancelar, dar de baja, darse de baja
  et: lepingu lõpetamine, tühistamine, taganemisõigus, tühistama, loobumine, lepingu ülesütlemine, katkestamine
  fi: irtisanominen, peruutus, peruutusoikeus, irtisanoa, peruuttaa, peruuttaminen, peruminen
  fr: résiliation, annulation, délai de rétractation, remboursement, se désabonner
  ga: cealú, aisíocaíocht, fógra foirceanta, cuir ar ceal, aisíocaíochtaí, cealaithe, aisíocaíochta
  hr: otkaz ugovora, raskid ugovora, povrat novca, otkazati, raskinuti, otkazivanje, storno
  hu: felmondás, lemondás, elállási jog, visszatérítés, lemondani, felmondani, törölni foglalást
  it: disdetta, recesso, annullamento, rimborso, disdire, cancellare abbonamento, recedere
  lt: sutarties nutraukimas, atšaukimas, pinigų grąžinimas, atšaukti, atsisakyti, atsisakymas, nutraukti sutartį
  lv: līguma izbeigšana, atcelšana, atteikuma tiesības, atmaksa, atcelt, atteikties, lauzt līgumu
  mt: kanċellazzjoni, rifużjoni, terminazzjoni, ikkanċella, rifond, refund
  nl: opzegging, opzegtermijn, annulering, terugbetaling, herroeping
  pl: wypowiedzenie umowy, rezygnacja, odstąpienie od umowy, zwrot pieniędzy, wypowiedzieć umowę, wypowiedzenie, anulować
  pt: cancelamento, rescisão, reembolso, direito de livre resolução, anular, rescindir, devolução do dinheiro
  ro: reziliere, anulare, rambursare, drept de retragere, renunț la abonament, banii înapoi, rezilia
  sk: výpoveď zmluvy, odstúpenie od zmluvy, storno, výpoveď, zrušiť, vypovedať, zrušenie
  sl: odpoved pogodbe, odstop od pogodbe, preklic, odpoved, odpovedati, preklicati, vračilo denarja
  sv: uppsägning, avbeställning, ångerrätt, återbetalning, säga upp, avboka, säga upp avtal
  see: contract, returns

guarantee:
  bg: гаранция, гаранционен срок, гаранционен, гаранционни
  cs: záruka, záruční doba, garance, záruční, garantovat
  da: garanti, reklamationsret, garanteret
  de: Garantie, Gewährleistung, garantiert
  el: εγγύηση, εγγύηση καλής λειτουργίας, εγγύηση προϊόντος
  en: guarantee, warranty, money-back guarantee
  es: garantía, garantizar
  et: garantii, garantiiaeg, garantiiremont, garantiiaja, garantiiremondi
  fi: takuu, takuuaika, taattu, takuuajan
  fr: garantie, garantie légale
  ga: ráthaíocht, baránta, ráthaíochtaí, ráthaíochta
  hr: jamstvo, garancija, jamstveni rok, jamčiti
  hu: garancia, jótállás, szavatosság, garanciális, garanciák, garantált
  it: garanzia, garanzia legale
  lt: garantija, garantinis laikotarpis, garantinis remontas
  lv: garantija, garantijas laiks
  mt: garanzija, warranty
  nl: garantie, waarborg, garanties, gegarandeerd
  pl: gwarancja, rękojmia, gwarancyjny
  pt: garantia
  ro: garanție, garanție comercială, garanție extinsă
  sk: záruka, záručná doba, garancia, garantovať, záručný, garancií
  sl: garancija, garancijski rok, jamstvo, jamčiti, stvarna napaka
  sv: garanti, garantitid, garanterad
  see: contract, repair, returns

round-the-clock service:
  bg: денонощно, денонощна поддръжка, 24/7, 24 часа, нон стоп, денонощен
  cs: nonstop, nepřetržitě, 24/7, 24 hodin denně, 24 hodin, non-stop
  da: døgnåben, døgnet rundt, 24/7, 24 timer, døgnvagt, døgnservice
  de: rund um die Uhr, 24-Stunden-Service, 24/7, Bereitschaftsdienst, Tag und Nacht, durchgehend geöffnet
  el: όλο το εικοσιτετράωρο, 24/7, 24ωρο, 24 ώρες, νυχθημερόν
  en: round the clock, 24/7, 24 hours, 24 hours a day, 24h, day and night, always open
  es: las 24 horas, 24/7, servicio permanente, abierto 24 horas, 24h, día y noche
  et: ööpäevaringne, 24/7, 24h, 24 tundi, ööpäev läbi
  fi: ympärivuorokautinen, 24/7, vuorokauden ympäri, 24 h, yötä päivää, ympärivuorokautisen
  fr: 24h sur 24, 24/7, astreinte, 7j/7, jour et nuit
  ga: ar feadh 24 uair, 24/7
  hr: non-stop, 24/7, dežurstvo, 24 sata, nonstop, cijeli dan, 0-24
  hu: éjjel-nappal, 24/7, nonstop, 0-24, 24 órás, éjjel-nappal nyitva
  it: 24 ore su 24, 24/7, reperibilità, h24, sempre aperto, 24h
  lt: visą parą, 24/7, 24 valandos, visą parą dirbanti, visą parą veikiantis
  lv: diennakts, 24/7, 24 stundas
  mt: 24 siegħa, 24/7, ftuħ 24 siegħa
  nl: dag en nacht, 24/7, 24 uur per dag, 24 uur open, nachtservice
  pl: całodobowy, 24/7, całą dobę, całodobowo, non stop, 24h, przez całą dobę
  pt: 24 horas por dia, 24/7, atendimento permanente, 24 horas, 24h, aberto 24 horas, dia e noite
  ro: non-stop, 24/7, permanent disponibil, nonstop, 24 din 24, 24h, deschis non-stop
  sk: nonstop, nepretržite, 24/7, 24 hodín denne, non-stop
  sl: neprekinjeno, 24/7, dežurna služba, 24 ur, non-stop, nonstop
  sv: dygnet runt, 24/7, jourtjänst, dygnet-runt-öppet, 24 timmar, jour, jouröppet
  see: technical support, availability, opening hours

real-time:
  bg: в реално време, на живо, реално време, моментално
  cs: v reálném čase, realtime, okamžitě
  da: realtid, live, sandtid
  de: Echtzeit, in Echtzeit, live, Realtime
  el: σε πραγματικό χρόνο, πραγματικός χρόνος, ζωντανά δεδομένα, ζωντανά, live, real time
  en: real-time, real time, realtime, instant
  es: tiempo real, en tiempo real, datos en directo, al instante, instantáneo
  et: reaalajas, reaalaeg, reaalajaline, live andmed, reaalajalise
  fi: reaaliaikainen, reaaliaika, reaaliaikadata, live, reaaliaikaisesti, reaaliajan
  fr: en temps réel, données en direct, ?instantané
  ga: i bhfíor-am, sonraí beo, fíor-ama
  hr: u stvarnom vremenu, stvarno vrijeme, uživo podaci, real time, trenutačno
  hu: valós idejű, valós idő, élő adatok, real-time, ?élő
  it: tempo reale, in tempo reale, dati in diretta, ?live
  lt: realaus laiko, realiuoju laiku, realus laikas, dabartinis
  lv: reāllaika, reāllaikā, reāllaiks, tiešsaistes dati, live dati
  mt: ħin reali, f'ħin reali, live, bħalissa dirett
  nl: realtime, actuele data, live gegevens, live, real-time
  pl: w czasie rzeczywistym, czas rzeczywisty, na bieżąco, real time, na żywo
  pt: tempo real, em tempo real, dados ao vivo, instantâneo
  ro: timp real, în timp real, date live
  sk: v reálnom čase, reálny čas, živé dáta, okamžite, realtime
  sl: v realnem času, realni čas, sproti, real time, v živo podatki
  sv: realtid, i realtid, live, realtidsuppdaterad
  see: real-time data, up to date, real-time analytics

up to date:
  general: true
  bg: актуален, актуални данни, най-нови данни, ?нов, обновен, най-новите
  cs: aktuální, aktuální data, nejnovější, ?nový, aktualizovaný
  da: aktuel, opdateret, nyeste, ?ny, seneste, ajourført
  de: aktuell, aktuelle Daten, neueste, Aktualität, Stand heute
  el: επικαιροποιημένος, τρέχων, τελευταία στοιχεία, πρόσφατος, επίκαιρος, ενημερωμένος, τελευταία
  en: up to date, current, latest, updated, recent, newest
  es: actualizado, más reciente, datos actuales, últimos datos
  et: ajakohane, värske, praegune, uus info, uusim, viimane, aktuaalne
  fi: ajantasainen, ajankohtainen, uusin, ?uusi, viimeisin, ?tuore, päivitetty
  fr: à jour, actuel, dernières données, récent, actualisé, dernière version
  ga: cothrom le dáta, reatha, is déanaí, nua, nuashonraithe
  hr: ažuran, aktualan, najnoviji, ?nov, ažurirano
  hu: naprakész, aktuális, legfrissebb, ?új, ?friss, frissített, legújabb
  it: aggiornato, attuale, più recente, ultimo aggiornamento, ultimi dati
  lt: naujausias, atnaujintas, aktualus
  lv: aktuāls, jaunākie dati, atjaunināts, jauns, jaunākais, jaunākās, pašreizējs
  mt: aġġornat, attwali, l-aħħar data, ġdid, riċenti, l-aħħar aħbar
  nl: actueel, bijgewerkt, meest recente, nieuwste, recente, up-to-date
  pl: aktualny, najnowszy, zaktualizowany, ?nowy, bieżący
  pt: atualizado, mais recente, dados atuais, atuais, últimos dados
  ro: actualizat, actual, cele mai recente, ultimele date
  sk: aktuálny, najnovší, aktualizovaný, ?nový
  sl: ažuren, aktualen, najnovejši, ?nov, aktualno stanje
  sv: aktuell, uppdaterad, senaste, ?ny, nyaste, färsk, senaste versionen
  see: real-time, update frequency

update frequency:
  bg: честота на обновяване, актуализиране
  cs: frekvence aktualizace, četnost aktualizace
  da: opdateringsfrekvens, opdateringshyppighed
  de: Aktualisierungsfrequenz, Aktualisierungsintervall, regelmäßig aktualisiert
  el: συχνότητα ενημέρωσης, συχνότητα επικαιροποίησης
  en: update frequency, update interval, regularly updated
  es: frecuencia de actualización, periodicidad
  et: uuendamissagedus, ajakohastamise sagedus
  fi: päivitystiheys, päivitysväli, päivitystiheyden
  fr: fréquence de mise à jour, périodicité
  ga: minicíocht nuashonraithe
  hr: učestalost ažuriranja
  hu: frissítési gyakoriság, frissítés gyakorisága
  it: frequenza di aggiornamento, periodicità
  lt: atnaujinimo dažnumas, atnaujinimo periodiškumas
  lv: atjaunināšanas biežums
  mt: frekwenza tal-aġġornament
  nl: updatefrequentie, actualisatiefrequentie
  pl: częstotliwość aktualizacji
  pt: frequência de atualização, periodicidade
  ro: frecvența actualizării, periodicitate
  sk: frekvencia aktualizácie, periodicita aktualizácie
  sl: pogostost posodabljanja, pogostost osveževanja
  sv: uppdateringsfrekvens, uppdateringsintervall, hur ofta uppdateras
  see: daily, up to date, metadata

daily:
  general: true
  bg: ежедневно, дневен, дневни данни, дневни
  cs: denní, denně, denní data, každý den
  da: daglig, dagligt, hver dag, per dag, om dagen
  de: täglich, Tageswerte, tagesaktuell, jeden Tag, Tagesdaten
  el: ημερήσιος, καθημερινά, ημερήσια στοιχεία, ημερησίως
  en: daily, every day, per day, everyday, each day
  es: diario, cada día, diariamente
  et: igapäevane, iga päev, päevane, igapäev, päeviti, igapäevase, päevase
  fi: päivittäinen, päivittäin, joka päivä, päivässä, päiväkohtainen, päivittäisen, päiväkohtaisen
  fr: quotidien, journalier, tous les jours
  ga: laethúil, gach lá, lae
  hr: dnevno, dnevni, svaki dan, svakodnevno
  hu: napi, naponta, minden nap
  it: giornaliero, quotidiano, ogni giorno
  lt: kasdien, kasdienis, dienos duomenys, kiekvieną dieną, dieninis
  lv: ikdienas, katru dienu, dienas dati
  mt: ta' kuljum, kuljum, jum, ġurnata
  nl: dagelijks, elke dag, per dag
  pl: dzienny, codziennie, codzienny, każdego dnia, dobowy
  pt: diário, diariamente, todos os dias, diária
  ro: zilnic, în fiecare zi, cotidian
  sk: denný, denne, každý deň
  sl: dnevno, dnevni, vsak dan
  sv: daglig, dagligen, varje dag, per dag
  see: update frequency, hourly, weekly

hourly:
  general: true
  bg: почасово, ежечасно, часови данни
  cs: hodinový, každou hodinu, hodinová data, po hodině
  da: timeværdier, hver time, timebaseret
  de: stündlich, Stundenwerte, minütlich, jede Stunde
  el: ωριαίος, κάθε ώρα, ωριαία στοιχεία, ανά ώρα
  en: hourly, every hour, per minute
  es: por hora, cada hora, datos horarios
  et: tunnipõhine, iga tund, tunniandmed, tunnikaupa
  fi: tunneittain, tuntikohtainen, tuntidata, tuntikohtaisen
  fr: par heure, toutes les heures, données horaires
  ga: uair an chloig, gach uair, huaire
  hr: satni podaci, svaki sat, po satu, svakih sat vremena
  hu: óránként, óránkénti, órás adatok
  it: ogni ora, dati orari
  lt: kas valandą, valandiniai duomenys, valandinis
  lv: katru stundu, stundas dati
  mt: kull siegħa, fis-siegħa
  nl: per uur, elk uur, uurwaarden
  pl: godzinowy, co godzinę, dane godzinowe, godzinowo
  pt: de hora a hora, a cada hora, dados horários
  ro: în fiecare oră, date orare, din oră în oră
  sk: hodinový, každú hodinu, hodinové údaje, po hodine
  sl: urni podatki, vsako uro, na uro, urno
  sv: timvis, varje timme, timvärden, per timme
  see: daily, real-time

weekly:
  general: true
  bg: седмично, ежеседмично, седмичен
  cs: týdenní, týdně, každý týden
  da: ugentlig, ugentligt, hver uge, om ugen, per uge
  de: wöchentlich, Wochenwerte, jede Woche, pro Woche
  el: εβδομαδιαίος, κάθε εβδομάδα
  en: weekly, every week, per week
  es: semanal, cada semana, semanalmente, todas las semanas
  et: iganädalane, iga nädal, nädalas, iganädalase
  fi: viikoittainen, viikoittain, joka viikko, viikossa, viikoittaisen
  fr: hebdomadaire, chaque semaine
  ga: seachtainiúil, gach seachtain
  hr: tjedno, tjedni, svaki tjedan
  hu: heti, hetente, minden héten
  it: settimanale, ogni settimana
  lt: kas savaitę, savaitinis
  lv: iknedēļas, katru nedēļu
  mt: ta' kull ġimgħa, kull ġimgħa
  nl: wekelijks, elke week, per week
  pl: tygodniowy, co tydzień, cotygodniowy, tygodniowo
  pt: semanal, semanalmente, todas as semanas
  ro: săptămânal, în fiecare săptămână
  sk: týždenný, týždenne, každý týždeň
  sl: tedensko, tedenski, vsak teden
  sv: veckovis, varje vecka, veckodata, per vecka
  see: update frequency, daily, monthly

monthly:
  general: true
  bg: месечно, ежемесечно, месечен
  cs: měsíční, měsíčně, každý měsíc
  da: månedlig, månedligt, hver måned, om måneden, per måned
  de: monatlich, jeden Monat, pro Monat
  el: μηνιαίος, κάθε μήνα, μηνιαίως
  en: monthly, every month, per month
  es: mensual, cada mes, mensualmente
  et: igakuine, iga kuu, kuine
  fi: kuukausittainen, kuukausittain, joka kuukausi, kuukaudessa, kuukausittaisen
  fr: mensuel, chaque mois, par mois
  ga: míosúil, gach mí
  hr: mjesečno, mjesečni, svaki mjesec
  hu: havi, havonta, minden hónapban, havonként, hónap
  it: mensile, ogni mese
  lt: kas mėnesį, mėnesinis, mėnesio duomenys
  lv: ikmēneša, katru mēnesi
  mt: ta' kull xahar, kull xahar, mensili
  nl: maandelijks, elke maand, per maand
  pl: miesięczny, co miesiąc, miesięcznie, comiesięczny
  pt: mensal, mensalmente, todos os meses, mensais
  ro: lunar, în fiecare lună
  sk: mesačný, mesačne, každý mesiac
  sl: mesečno, mesečni, vsak mesec
  sv: månadsvis, varje månad, per månad, månatligen
  see: update frequency, weekly, annual

annual:
  general: true
  bg: годишно, ежегодно, годишен
  cs: roční, ročně, každý rok, každoroční
  da: årlig, årligt, hvert år, om året, per år
  de: jährlich, jedes Jahr, pro Jahr, alljährlich
  el: ετήσιος, κάθε χρόνο, ετησίως, έτος, ετήσια
  en: annual, yearly, every year
  es: anual, cada año, anualmente
  et: iga-aastane, igal aastal, aastane, iga-aastase
  fi: vuosittainen, vuosittain, joka vuosi, vuodessa, vuosittaisen
  fr: annuel, chaque année, par an
  ga: bliantúil, gach bliain, bliana
  hr: godišnje, godišnji, svake godine
  hu: éves, évente, minden évben, évenkénti, évi
  it: annuale, ogni anno, annuo, all'anno
  lt: kasmet, kasmetinis, metinis, metai
  lv: ikgadējs, katru gadu
  mt: annwali, kull sena
  nl: jaarlijks, elk jaar, per jaar
  pl: roczny, co rok, rocznie, coroczny, każdego roku
  pt: anual, anualmente, todos os anos, anuais
  ro: anual, în fiecare an
  sk: ročný, ročne, každý rok, každoročný
  sl: letno, letni, vsako leto
  sv: årlig, årligen, varje år, per år, årsvis
  see: update frequency, monthly

small business:
  bg: малко предприятие, малки и средни предприятия, МСП, малка фирма, малък бизнес, микропредприятие, ЕТ
  cs: malá firma, malé a střední podniky, MSP, drobný podnikatel, mikropodnik, malý podnikatel, živnostníci
  da: lille virksomhed, små og mellemstore virksomheder, SMV, små virksomheder, mindre virksomhed, enkeltmandsvirksomhed
  de: Kleinunternehmen, Mittelstand, KMU, kleine Firma, kleine Unternehmen, Kleinbetrieb, Mittelständler
  el: μικρή επιχείρηση, μικρομεσαίες επιχειρήσεις, ΜΜΕ, μικρομεσαίοι
  en: small business, SME, small and medium-sized enterprises, SMEs, small company, small firms, micro business
  es: pequeña empresa, pyme, pymes, autónomo, microempresa, pequeña y mediana empresa, pequeño negocio
  et: väikeettevõte, väikese ja keskmise suurusega ettevõtted, VKE, väikeettevõtted, väikeettevõtja, väikefirma
  fi: pienyritys, pk-yritys, pienet ja keskisuuret yritykset, pienyritykset, pk-yritykset, mikroyritys, toiminimi
  fr: petite entreprise, PME, TPE, TPE-PME, petites et moyennes
  ga: gnólacht beag, FBM, fiontair bheaga agus mheánmhéide, gnólachtaí beaga, gnó beag, FBManna
  hr: mala tvrtka, mala i srednja poduzeća, MSP, mala firma, mikro poduzeće, obrtnik poduzetnik, mali poduzetnici
  hu: kisvállalkozás, kkv, kis- és középvállalkozások, mikrovállalkozás, kisvállalat, kisvállalkozó, kis cég
  it: piccola impresa, PMI, piccole e medie imprese, PMI italiane, microimpresa, medie imprese
  lt: mažoji įmonė, smulkusis verslas, MVĮ, smulkus verslas, smulkios įmonės, SVV
  lv: mazais uzņēmums, mazie un vidējie uzņēmumi, MVU, mazie uzņēmumi, mazais bizness, mikrouzņēmums
  mt: negozju żgħir, SMEs, intrapriżi żgħar u medji, negozji żgħar, SME, self-employed negozju
  nl: kleine onderneming, mkb, kleinbedrijf, kmo, kleine bedrijven, middenstand, klein bedrijf
  pl: mała firma, MŚP, małe i średnie przedsiębiorstwa, mikroprzedsiębiorstwo, mikrofirma, JDG
  pt: pequena empresa, PME, pequenas e médias empresas, microempresa, pequeno negócio, MEI
  ro: firmă mică, IMM, întreprinderi mici și mijlocii, IMM-uri, microîntreprindere, microîntreprinderi, afacere mică
  sk: malá firma, malé a stredné podniky, MSP, drobný podnikateľ, mikropodnik, malý podnikateľ
  sl: malo podjetje, mala in srednja podjetja, MSP, s.p, mikro podjetje, mali podjetnik
  sv: småföretag, små och medelstora företag, litet företag, små företag, SMF, mindre företag
  see: company, startup, craftsman

large company:
  bg: голямо предприятие, корпорация, международна компания, голяма фирма, концерн, големи компании, акционерно дружество
  cs: velký podnik, korporace, nadnárodní společnost, velká firma, koncern
  da: stor virksomhed, koncern, multinational virksomhed, storvirksomhed, enterprise
  de: Großunternehmen, Konzern, multinationales Unternehmen, Konzerne, Großkonzern, Enterprise, Großbetrieb, Großbetriebe
  el: μεγάλη επιχείρηση, πολυεθνική εταιρεία, όμιλος εταιρειών, πολυεθνική
  en: large company, corporation, multinational, big company, large enterprise
  es: gran empresa, multinacional, grupo empresarial, grandes empresas, corporación, gran compañía, corporaciones
  et: suurettevõte, kontsern, korporatsioon, suurettevõtted, suurfirma
  fi: suuryritys, konserni, monikansallinen yritys, suuryritykset, konsernit, enterprise
  fr: grande entreprise, groupe industriel, multinationale, grand groupe, ETI
  ga: cuideachta mhór, corparáid, cuideachta ilnáisiúnta, cuideachtaí móra
  hr: veliko poduzeće, korporacija, multinacionalna tvrtka, velike tvrtke, velika firma, koncern
  hu: nagyvállalat, konszern, multinacionális cég, nagyvállalatok, multi, enterprise
  it: grande impresa, multinazionale, gruppo aziendale, grande azienda, grandi imprese
  lt: didelė įmonė, korporacija, tarptautinė įmonė, stambus verslas, koncernas
  lv: lielais uzņēmums, korporācija, starptautisks uzņēmums, lielie uzņēmumi, koncerns
  mt: kumpanija kbira, multinazzjonali, kumpaniji kbar, multinational
  nl: grootbedrijf, concern, multinational, grote bedrijven, grootbedrijven, enterprise, grote ondernemingen
  pl: duże przedsiębiorstwo, korporacja, koncern, duże firmy, wielka firma, duże przedsiębiorstwa
  pt: grande empresa, multinacional, grupo empresarial, corporação, grande grupo, multinacionais
  ro: companie mare, corporație, multinațională, corporații, firmă mare
  sk: veľký podnik, korporácia, nadnárodná spoločnosť, veľká firma, koncern, korporácií
  sl: veliko podjetje, korporacija, koncern, velika firma
  sv: storföretag, koncern, multinationellt företag, stora företag, enterprise, storbolag
  see: company, small business

provider:
  bg: доставчик на услуги, изпълнител на услуги, изпълнител
  cs: poskytovatel, poskytovatel služeb
  da: udbyder, tjenesteudbyder, serviceudbyder, tjenesteleverandør
  de: Anbieter, Dienstleister, Dienstanbieter, Dienstleisterin, Serviceanbieter
  el: πάροχος, πάροχος υπηρεσιών, παρέχω υπηρεσίες
  en: provider, service provider
  es: proveedor de servicios, prestador de servicios, suministrador de servicios
  et: pakkuja, teenusepakkuja, teenuseosutaja, osutaja
  fi: palveluntarjoaja, palveluntuottaja, tarjoaja
  fr: prestataire, fournisseur de services, prestataire de services, prestation
  ga: soláthraí seirbhíse, soláthraithe seirbhíse
  hr: pružatelj usluga, davatelj usluga, pružatelj, izvođač
  hu: szolgáltató, szolgáltató cég
  it: fornitore di servizi, prestatore di servizi, prestatori, ?gestore, erogatore di servizi, provider di servizi
  lt: paslaugų teikėjas, teikėjas, paslaugų tiekėjas
  lv: pakalpojumu sniedzējs, sniedzējs, pakalpojumu piegādātājs
  mt: fornitur ta' servizzi, fornitur tas-servizz, service provider
  nl: aanbieder, dienstverlener, dienstaanbieder
  pl: usługodawca, dostawca usług
  pt: prestador de serviços, fornecedor de serviços, provedor de serviços
  ro: furnizor de servicii, prestator de servicii
  sk: poskytovateľ, poskytovateľ služieb
  sl: ponudnik, ponudnik storitev, izvajalec storitev, izvajalec, izvajalca
  sv: leverantör av tjänster, tjänsteleverantör, tjänsteutövare
  see: supplier, European provider

consulting:
  bg: консултантски услуги, бизнес консултант, консултант, консултации, съветник, консултиране фирми
  cs: poradenství, konzultace, poradce, konzultant, konzultovat, poradit
  da: rådgivning, konsulent, konsulentydelser, konsulentfirma, rådgiver
  de: Beratung, Unternehmensberatung, Berater, Consulting, Consultant, Beraterin
  el: συμβουλευτικές υπηρεσίες, σύμβουλος επιχειρήσεων, σύμβουλος, consulting
  en: consulting, consultancy, business advice, consultant, advisory, adviser, consulting firm
  es: consultoría, asesoramiento, asesoría, consultor
  et: konsultatsioon, konsultant, nõustamisteenus, konsulteerimine, konsultandid, nõu, nõustamisteenused
  fi: konsultointi, yritysneuvonta, konsultti, neuvonta, konsulttiyritys, neuvonantaja, konsultoinnin
  fr: conseil aux entreprises, cabinet de conseil, consultant, consulting
  ga: comhairleoir gnó, comhairle
  hr: savjetovanje, poslovno savjetovanje, konzultant, savjetnik, konzultacije, konzalting, savjet
  hu: tanácsadás, tanácsadó, üzleti tanácsadás, tanácsadó cég, tanácsot adni
  it: consulenza, consulenza aziendale, consulente, società di consulenza
  lt: konsultavimas, verslo konsultacijos, konsultantas, konsultacijos, patarėjas
  lv: konsultācijas, konsultants, biznesa konsultācijas, konsultēt, padomdevējs
  mt: konsulenza, konsulent, pariri, consultant
  nl: consultancy, bedrijfsadvies, adviseur, adviesbureau, consultant, ?advies, adviseren
  pl: doradztwo, konsulting, doradztwo biznesowe, konsultant, doradca, konsultanci
  pt: consultoria, assessoria, consultor, empresa de consultoria
  ro: consultanță, consultant, consiliere în afaceri, firmă de consultanță, consultant în afaceri
  sk: poradenstvo, konzultácie, poradca, konzultant, konzultovať, poradiť
  sl: svetovanje, poslovno svetovanje, svetovalec, svetovalci, konzultant, posvet, svetovati
  sv: konsulttjänster, företagsrådgivning, konsult, rådgivning, konsultföretag, rådgivare
  see: IT consulting, financial advice, provider

outsourcing:
  bg: аутсорсинг, възлагане на външен изпълнител, външен изпълнител
  cs: outsourcing, externí dodavatel služeb, externí firma, externista
  da: outsourcing, udlicitering, outsource, udlicitere
  de: Outsourcing, Auslagerung, Fremdvergabe, auslagern, outsourcen
  el: εξωτερική ανάθεση, outsourcing, υπεργολαβία
  en: outsourcing, contracting out, subcontracting
  es: externalización, subcontratación, outsourcing, externalizar, subcontratar
  et: väljast tellimine, allhange, sisseostmine, alltöövõtt, outsourcing, allhanke, sisseostmise
  fi: ulkoistus, ulkoistaminen, ulkoistaa, ulkoistuksen, ulkoistamisen
  fr: externalisation, sous-traitance, offshoring
  ga: foinsiú allamuigh
  hr: eksternalizacija, outsourcing, izdvajanje poslova, vanjski suradnik
  hu: kiszervezés, outsourcing, kiszervezni
  it: esternalizzazione, outsourcing, appalto di servizi
  lt: užsakomosios paslaugos, veiklos perdavimas, autsorsingas, outsourcing
  lv: ārpakalpojums, ārpakalpojumi, outsourcing
  mt: esternalizzazzjoni, outsourcing
  nl: uitbesteding, outsourcing
  pl: outsourcing, zlecenie na zewnątrz, outsourcować, zewnętrzna firma, podwykonawstwo
  pt: externalização, subcontratação de serviços, outsourcing, externalizar, terceirização, subcontratação, subcontratar
  ro: externalizare, outsourcing, externalizări
  sk: outsourcing, externé zabezpečenie, externá firma, externista
  sl: zunanje izvajanje, izločanje dejavnosti, outsourcing, zunanji izvajalec
  sv: outsourcing, utkontraktering, utläggning, outsourca, lägga ut
  see: managed service, supplier

access request:
  bg: заявка за достъп, ограничен достъп
  cs: žádost o přístup, omezený přístup
  da: anmodning om adgang, begrænset adgang, anmode om adgang, få adgang
  de: Zugang beantragen, beschränkter Zugang, Zugriff anfragen, Zugang anfordern
  el: αίτημα πρόσβασης, περιορισμένη πρόσβαση
  en: access request, restricted access, request data, request access, ask for access
  es: solicitud de acceso, acceso restringido, solicitar acceso, pedir acceso
  et: juurdepääsutaotlus, andmetele juurdepääs, piiratud juurdepääs, juurdepääsutaotlused
  fi: käyttölupahakemus, rajoitettu pääsy, käyttölupa, pyytää pääsyä, käyttölupahakemuksen, käyttöluvan
  fr: demande d'accès, accès restreint
  ga: iarratas ar rochtain, rochtain shrianta
  hr: zahtjev za pristup, ograničen pristup
  hu: hozzáférési kérelem, korlátozott hozzáférés
  it: richiesta di accesso, accesso limitato, richiedere accesso
  lt: prašymas dėl prieigos, ribota prieiga
  lv: piekļuves pieprasījums, ierobežota piekļuve
  mt: talba għal aċċess, aċċess ristrett
  nl: toegangsverzoek, toegang tot data, beperkte toegang, toegang aanvragen
  pl: wniosek o dostęp, ograniczony dostęp
  pt: pedido de acesso, acesso restrito, solicitar acesso
  ro: cerere de acces, acces restricționat, cer acces, solicitare de acces
  sk: žiadosť o prístup, obmedzený prístup
  sl: zahteva za dostop, omejen dostop
  sv: begäran om åtkomst, begränsad åtkomst, ansöka om åtkomst, begära tillgång
  see: data sharing, licence, freely accessible

freely accessible:
  bg: свободен достъп, публично достъпен, свободно достъпен
  cs: volný přístup, veřejně dostupný, volně dostupný, veřejný přístup
  da: åben adgang, fri adgang, offentligt tilgængelig, frit tilgængelig, uden login
  de: frei zugänglich, freier Zugang, öffentlich zugänglich, ohne Anmeldung, offen zugänglich, ohne Registrierung
  el: ελεύθερη πρόσβαση, δημόσια διαθέσιμο, ελεύθερα διαθέσιμο, δημόσια προσβάσιμο
  en: freely accessible, publicly available, open to public, free access, public access
  es: acceso libre, de acceso público, abierto al público, acceso gratuito
  et: vaba juurdepääs, avalikult kättesaadav
  fi: vapaasti saatavilla, avoin pääsy, julkisesti saatavilla, avoimesti saatavilla, vapaa pääsy, ilman kirjautumista
  fr: accès libre, accessible au public, accès public
  ga: saor-rochtain, ar fáil go poiblí
  hr: slobodan pristup, javno dostupno, slobodno dostupno
  hu: szabad hozzáférés, nyilvánosan elérhető, szabadon hozzáférhető, regisztráció nélkül
  it: accesso libero, disponibile al pubblico, libero accesso, accesso pubblico
  lt: laisva prieiga, viešai prieinamas
  lv: brīva piekļuve, publiski pieejams
  mt: aċċess liberu, disponibbli għall-pubbliku
  nl: vrij toegankelijk, open toegang, openbaar beschikbaar, openbaar toegankelijk, zonder registratie, vrije toegang
  pl: wolny dostęp, publicznie dostępny, ogólnodostępny
  pt: acesso livre, disponível ao público, acesso gratuito, aberto ao público, acesso público
  ro: acces liber, disponibil public, acces public, deschis publicului, acces gratuit
  sk: voľný prístup, verejne dostupný, voľne dostupný
  sl: prost dostop, javno dostopno, prosto dostopen, javno dostopen
  sv: fri tillgång, allmänt tillgänglig, öppet tillgänglig, utan inloggning, fritt tillgänglig
  see: open data, free of charge, open licence

registration:
  bg: регистрация, създаване на профил, записване, регистрирам се, запиша се, вписване
  cs: registrace uživatele, registrace, založení účtu, registrovat se, přihlásit se, přihláška, přihlášek
  da: oprettelse af bruger, tilmelding, registrering, registrere, oprette konto, tilmelde
  de: Registrierung, Benutzerkonto anlegen, registrieren, Konto erstellen, Account anlegen
  el: εγγραφή, δημιουργία λογαριασμού, sign up
  en: registration, sign up, create account, enrolment, ?register, signup
  es: registro de usuario, inscripción, crear cuenta, registrarse, inscribirse, darse de alta, alta de usuario
  et: registreerimine, konto loomine, registreerumine, registreeruma, registreerima, liitumine, registreerimise
  fi: rekisteröityminen, ilmoittautuminen, tilin luominen, rekisteröityä, luo tili, ilmoittautua, rekisteröitymisen
  fr: inscription, création de compte, s'inscrire, créer un compte, enregistrement
  ga: clárú, cruthaigh cuntas, cláraigh, clárúcháin, cláraithe
  hr: registracija korisnika, prijava na tečaj, otvaranje računa, registrirati se, prijava, prijaviti se, registracija
  hu: regisztráció, fiók létrehozása, beiratkozás, regisztrálni, feliratkozás, fiókot létrehozni
  it: registrazione, iscrizione, creare un account, iscriversi
  lt: registracija, paskyros sukūrimas, registruotis, užsiregistruoti
  lv: reģistrācija, konta izveide, pieteikšanās kursiem, reģistrēties, piereģistrēties, reģistrēšanās
  mt: reġistrazzjoni, oħloq kont, irreġistra, reġistra, sign up
  nl: registratie, inschrijving, account aanmaken, registreren, account maken
  pl: rejestracja, założenie konta, ?zapis, zarejestrować się, zapisać się, rejestrować
  pt: registo de utilizador, inscrição, criar conta, inscrições, ?registo, fazer registo
  ro: înregistrare, înscriere, creare cont, mă înscriu, înregistrări, creez cont
  sk: registrácia, založenie účtu, prihlásenie na kurz, registrovať sa, prihlásiť sa, prihláška, registrácií
  sl: registracija, ustvarjanje računa, vpis, registrirati se, prijava, prijaviti se
  sv: registrering, skapa konto, anmälan, registrera, registrera sig, anmäla sig
  see: login, application form

online:
  bg: онлайн, през интернет, дистанционно, online, от разстояние, по интернет
  cs: online, přes internet, na dálku, z domova
  da: online, via internettet
  de: online, im Internet, digital verfügbar
  el: διαδικτυακά, online, εξ αποστάσεως, ηλεκτρονικά online
  en: online, via the internet, remotely
  es: en línea, online, telemático, on line
  et: veebis, interneti kaudu, kaugteel, online
  fi: verkossa, netissä, etänä
  fr: en-ligne, via internet
  ga: ar líne, tríd an idirlíon
  hr: na internetu, putem interneta, online, preko interneta
  hu: online, interneten, távolról
  it: online, via internet, on line, telematico
  lt: internetu, nuotoliniu būdu, online
  lv: tiešsaistē, internetā, attālināti, online
  mt: online, fuq l-internet, onlajn
  nl: online, via internet, op afstand
  pl: online, przez internet, zdalnie, internetowo, przez sieć
  pt: em linha, online, telemático
  ro: online, on-line
  sk: online, cez internet, na diaľku
  sl: na spletu, prek spleta, na daljavo, online, spletno, prek interneta
  sv: på nätet, online, på distans
  see: digital service, internet

offline:
  bg: офлайн, без интернет, offline, без връзка
  cs: offline, bez internetu
  da: offline, uden internet
  de: offline, ohne Internet
  el: εκτός σύνδεσης, χωρίς διαδίκτυο, offline
  en: offline, offline mode
  es: desconectado, fuera de línea, off-line
  et: võrguühenduseta, ilma internetita, offline
  fi: offline, ilman verkkoyhteyttä
  fr: hors-ligne, hors connexion, mode hors ligne
  ga: as líne, gan idirlíon
  hr: izvan mreže, bez interneta, bez mreže
  hu: offline, internet nélkül
  it: offline, off-line
  lt: neprisijungus, be interneto, offline
  lv: bezsaistē, bez interneta, offline
  mt: offline, mingħajr internet, offlajn
  nl: offline, zonder internet
  pl: offline, bez internetu
  pt: offline, sem ligação, desligado da rede, off-line, modo offline
  ro: offline, mod offline, off-line, deconectat
  sk: offline, bez internetu
  sl: brez povezave, brez interneta, offline, brez spleta
  sv: offline, utan internet
  see: online

national:
  bg: национален, общонационален, в цялата страна, цялата страна, в цяла България, държавен, национални
  cs: národní, celostátní, celorepublikový, v celé ČR, v Česku, republikový
  da: national, landsdækkende, hele landet, nationalt, hele Danmark
  de: bundesweit, landesweit, national, österreichweit, deutschlandweit
  el: εθνικός, πανελλαδικός, σε όλη τη χώρα, πανελλαδικά
  en: national, nationwide, countrywide
  es: nacional, a nivel nacional, nacionales, toda España, ?estatal
  et: üleriigiline, riiklik, üleriigilise
  fi: valtakunnallinen, kansallinen, koko maa, koko Suomi, valtakunnalliset, kansallisen
  fr: national, à l'échelle nationale, France entière
  ga: náisiúnta, ar fud na tíre
  hr: nacionalni, državni, cijela zemlja, u cijeloj Hrvatskoj
  hu: országos, nemzeti, egész országban
  it: nazionale, su scala nazionale, nazionali, in tutta Italia
  lt: nacionalinis, visos šalies, šalies mastu, visoje Lietuvoje, valstybinis
  lv: valsts mēroga, nacionāls, visā valstī, visa Latvija, valsts līmeņa, nacionālais
  mt: nazzjonali, madwar il-pajjiż, kullimkien f'Malta
  nl: landelijk, nationaal, heel het land, in heel Nederland
  pl: krajowy, ogólnokrajowy, ogólnopolski, w całej Polsce, w całym kraju, ogólnopolskiego
  pt: nacional, a nível nacional, nacionais, Portugal inteiro, país inteiro
  ro: național, la nivel național, în toată țara, naționale, națională, în toată România
  sk: národný, celoštátny, celoslovenský, na celom Slovensku, na Slovensku
  sl: nacionalni, državni, vsa država, po vsej Sloveniji, celotna Slovenija
  sv: nationell, rikstäckande, hela landet, nationellt, i hela Sverige, riksomfattande
  see: local, Europe, region

local:
  general: true
  bg: местен, местно, близо до мен, наблизо, в района, локален, локални
  cs: místní, lokální, v okolí, poblíž, v mém okolí
  da: lokal, i nærheden, lokalt, på stedet
  de: lokal, in der Nähe, vor Ort, örtlich
  el: τοπικός, κοντά μου
  en: local, nearby, around here, locally, close to home
  es: local, cercano, de proximidad
  et: kohalik, lähedal, lähim teenus
  fi: paikallinen, lähellä, paikalliset, lähialue
  fr: local, près de chez moi, communal, près d'ici
  ga: áitiúil, in aice láimhe, logánta
  hr: lokalni, u blizini, blizu mene, u okolici, mjesni
  hu: helyi, a közelben, közeli, helybeli
  it: locale, locali, vicino a me, vicino a casa, territoriale
  lt: vietinis, netoliese, vietos
  lv: vietējs, tuvumā, netālu, blakus
  mt: lokali, fil-qrib, viċin
  nl: lokaal, in de buurt, plaatselijk, ter plaatse
  pl: lokalny, w pobliżu, miejscowy, w okolicy, blisko mnie, pobliski, niedaleko
  pt: na minha zona, ?local, locais, perto de casa, vizinho, perto daqui
  ro: local, în apropiere, municipal, locale, locală, lângă mine, aproape de mine
  sk: miestny, lokálny, v okolí, blízko mňa, nablízku, v mojom okolí
  sl: lokalni, v bližini, krajevni, blizu mene, v okolici
  sv: lokalt, i närheten, lokal, på plats
  see: region, municipality

international:
  bg: международен, световен, глобален, в чужбина, от чужбина, международни, световни
  cs: mezinárodní, celosvětový, globální, světový, v zahraničí, ze zahraničí
  da: international, verdensomspændende, global, internationalt, globalt, hele verden, udlandet
  de: international, weltweit, global
  el: διεθνής, παγκόσμιος, διεθνώς, παγκοσμίως
  en: international, worldwide, global, ?abroad, ?world, overseas
  es: internacional, mundial, global, ?mundo
  et: rahvusvaheline, ülemaailmne, globaalne, rahvusvahelised, maailm, ülemaailmse, globaalse
  fi: kansainvälinen, maailmanlaajuinen, globaali, ulkomaat, kansainväliset, maailma, maailmanlaajuisen
  fr: international, mondial, monde entier
  ga: idirnáisiúnta, domhanda, domhan
  hr: međunarodni, svjetski, globalni, u inozemstvu, iz inozemstva
  hu: nemzetközi, világméretű, globális, külföldi, külföld, világszerte
  it: internazionale, mondiale, globale, ?mondo, ?estero
  lt: tarptautinis, pasaulinis, pasaulio, užsienio
  lv: starptautisks, pasaules mēroga, globāls, pasaule, ārzemju
  mt: internazzjonali, dinji, globali, barra minn Malta
  nl: internationaal, wereldwijd, buitenland
  pl: międzynarodowy, światowy, globalny, za granicą
  pt: internacional, mundial, global, internacionais, ?mundo, mundiais
  ro: internațional, mondial, global, ?străinătate, ?lume
  sk: medzinárodný, celosvetový, globálny, svetový, v zahraničí, zo zahraničia
  sl: mednarodni, svetovni, globalni, v tujini, iz tujine
  sv: internationell, världsomspännande, global, internationellt, världen, utlandet, utomlands
  see: cross-border, Europe

cross-border:
  bg: трансграничен, презграничен
  cs: přeshraniční
  da: grænseoverskridende, på tværs af grænser
  de: grenzüberschreitend, grenzübergreifend, Grenzregion
  el: διασυνοριακός
  en: cross-border, border region, transnational
  es: transfronterizo, región fronteriza
  et: piiriülene
  fi: rajat ylittävä, rajaseutu, rajaseudun
  fr: transfrontalier, transfrontière
  ga: trasteorann
  hr: prekogranični
  hu: határokon átnyúló, határon átnyúló
  it: transfrontaliero
  lt: tarpvalstybinis, peržengiantis sienas
  lv: pārrobežu
  mt: transfruntier, transkonfinali
  nl: grensoverschrijdend, grensregio
  pl: transgraniczny
  pt: transfronteiriço
  ro: transfrontalier
  sk: cezhraničný
  sl: čezmejni
  sv: gränsöverskridande, gränsregion
  see: international, Europe

multilingual:
  bg: многоезичен, на няколко езика, на български, българска версия, многоезични
  cs: vícejazyčný, mnohojazyčný, v češtině, česká verze
  da: flersproget, på flere sprog, tosproget
  de: mehrsprachig, in mehreren Sprachen
  el: πολύγλωσσος, πολυγλωσσικός
  en: multilingual, in several languages, language versions, bilingual, multiple languages, multi-language
  es: multilingüe, plurilingüe, en varios idiomas, bilingüe, trilingüe
  et: mitmekeelne, mitmekeelse
  fi: monikielinen, usealla kielellä, monikielisen
  fr: multilingue, plurilingue, en plusieurs langues, bilingue
  ga: ilteangach
  hr: višejezični, višejezičan, na hrvatskom, hrvatska verzija
  hu: többnyelvű
  it: multilingue, plurilingue, bilingue
  lt: daugiakalbis, keliomis kalbomis
  lv: daudzvalodu, vairākās valodās
  mt: multilingwi
  nl: meertalig, in meerdere talen
  pl: wielojęzyczny, w wielu językach, po polsku, wersja polska
  pt: multilíngue, plurilingue, em várias línguas, bilingue
  ro: multilingv, bilingv, poliglot
  sk: viacjazyčný, mnohojazyčný, v slovenčine, slovenská verzia, po slovensky
  sl: večjezični, večjezičen, v slovenščini, slovenska verzija, po slovensko
  sv: flerspråkig, på flera språk
  see: translation, software localisation

complete:
  bg: пълен, пълен набор, изчерпателен, цял, цялостен, комплексен, пълни
  cs: úplný, kompletní, ?celý, komplexní
  da: komplet, fuldstændig, komplette
  de: vollständig, komplett, Gesamtbestand, lückenlos, alle Daten
  el: πλήρης, ολοκληρωμένος
  en: complete, comprehensive, full dataset, ?whole, entire, ?full
  es: completo, exhaustivo, conjunto completo, íntegro, ?entero
  et: täielik, terviklik, kompleksne, kogu, kompleksse
  fi: täydellinen, kattava, koko aineisto, kokonaan, täydelliset
  fr: complet, exhaustif, intégral, intégralité
  ga: iomlán, cuimsitheach, iomláin
  hr: potpun, cjelovit, sveobuhvatan, cijeli, kompletan
  hu: teljes, hiánytalan, teljes körű, teljeskörű, mindent tartalmazó
  it: completo, esaustivo, esauriente, integrale
  lt: išsamus, pilnas, visas rinkinys, visas
  lv: pilnīgs, pilns, visaptverošs, pilnais
  mt: komplut, sħiħ, komplet
  nl: volledig, compleet
  pl: kompletny, pełny, kompleksowy
  pt: completo, exaustivo, ?integral, inteiro
  ro: complet, exhaustiv, integral, întreg
  sk: úplný, kompletný, komplexný
  sl: popoln, celovit, celoten, celotno
  sv: fullständig, komplett, heltäckande
  see: data quality, detailed

detailed:
  bg: подробен, детайлен, точен, подробности, подробно, прецизен, детайлни
  cs: podrobný, detailní, přesný, detaily
  da: detaljeret, nøjagtig, præcis, præcist
  de: detailliert, genau, hochauflösend, präzise
  el: λεπτομερής, αναλυτικός, ακριβής, ακρίβεια στοιχείων, λεπτομέρειες
  en: detailed, accurate, high-resolution, granular, precise, ?exact
  es: detallado, preciso, alta resolución, minucioso
  et: üksikasjalik, täpne, detailne, täpsed, põhjalik, detailsed
  fi: yksityiskohtainen, tarkka, yksityiskohtaisen
  fr: détaillé, précis, haute résolution
  ga: mionsonraithe, cruinn, sonraí beachta, beacht
  hr: detaljan, precizan, točan, detalji, detaljno, precizno
  hu: részletes, pontos, nagy felbontású
  it: dettagliato, preciso, alta risoluzione, particolareggiato
  lt: detalus, tikslus, didelės raiškos, smulkus aprašymas
  lv: detalizēts, precīzs, augstas izšķirtspējas, sīki
  mt: dettaljat, preċiż, dettaljata
  nl: gedetailleerd, nauwkeurig, hoge resolutie
  pl: szczegółowy, dokładny, wysoka rozdzielczość, precyzyjny
  pt: detalhado, preciso, alta resolução, pormenorizado
  ro: detaliat, precis, rezoluție înaltă, amănunțit
  sk: podrobný, detailný, presný, detaily
  sl: podroben, natančen, visoka ločljivost, podrobnosti, natančno
  sv: detaljerad, noggrann, högupplöst, exakt, precis
  see: complete, data quality

alternative:
  bg: алтернатива, заместител, европейска алтернатива, алтернативен, вместо, алтернативни
  cs: alternativa, náhrada za, alternativní, náhrada
  da: alternativ, erstatning for
  de: Alternative, europäische Alternative, Ersatz für
  el: εναλλακτική λύση, εναλλακτική
  en: alternative, replacement for, substitute
  es: alternativa, sustituto, sustituir
  et: alternatiiv, asendus, asendaja
  fi: vaihtoehto, eurooppalainen vaihtoehto, korvaaja, vaihtoehdon
  fr: alternative, remplacer par
  ga: rogha eile, malairt
  hr: alternativa, zamjena za, alternativni, umjesto
  hu: alternatíva, helyettesítő
  it: alternativa, sostituto, ?sostituire
  lt: alternatyva, pakaitalas, pakeitimas
  lv: alternatīva, aizstājējs
  mt: alternattiva
  nl: alternatief, vervanger
  pl: alternatywa, zamiennik, alternatywny, zamiast
  pt: alternativa, substituto, substituir
  ro: alternativă, înlocuitor, înlocuiesc
  sk: alternatíva, náhrada za, alternatívny, náhrada
  sl: alternativa, nadomestek, alternativni, namesto, nadomestka
  sv: alternativ, ersättare
  see: European provider, vendor lock-in

easy to use:
  bg: лесен за употреба, удобен, прост, лесно, лесен, просто, удобни
  cs: snadné použití, jednoduchý, uživatelsky přívětivý, jednoduše, snadný, intuitivní
  da: brugervenlig, let at bruge, enkel, nem, nemt, enkelt, let at forstå
  de: einfach zu bedienen, benutzerfreundlich, einfach, leicht zu bedienen, unkompliziert, ohne Vorkenntnisse
  el: εύχρηστος, φιλικό προς τον χρήστη, απλός, εύκολος, απλή χρήση
  en: easy to use, user-friendly, simple, for beginners, ?easy, simple to use, beginner friendly
  es: fácil de usar, sencillo, para principiantes, ?fácil, intuitivo, manejable
  et: lihtne kasutada, kasutajasõbralik, lihtne, lihtsad, kerge, mugav
  fi: helppokäyttöinen, käyttäjäystävällinen, aloittelijalle, helppo, yksinkertainen, vaivaton, helppo käyttää
  fr: facile à utiliser, simple, convivial, pour débutants
  ga: éasca le húsáid, simplí, éasca, furasta
  hr: jednostavan za korištenje, jednostavan, za početnike, jednostavno, lagan
  hu: könnyen használható, felhasználóbarát, egyszerű, könnyű, egyszerűen használható, könnyen kezelhető
  it: facile da usare, semplice, per principianti, ?facile, intuitivo, user friendly
  lt: lengva naudoti, paprastas, patogus naudoti, lengvas, patogus
  lv: viegli lietojams, vienkāršs, lietotājam draudzīgs, viegls, ērts
  mt: faċli biex tużah, sempliċi, faċli, sempliċement
  nl: gebruiksvriendelijk, eenvoudig, makkelijk, gemakkelijk, simpel
  pl: łatwy w użyciu, prosty, przyjazny dla użytkownika, łatwy, prosty w obsłudze, intuicyjny, łatwa obsługa
  pt: fácil de usar, simples, para principiantes, ?fácil, intuitivo, ?fáceis, simples de usar
  ro: ușor de utilizat, simplu, pentru începători, ?ușor, simplă, intuitiv, ușor de folosit
  sk: jednoduché použitie, jednoduchý, používateľsky prívetivý, ľahký, intuitívny
  sl: enostaven za uporabo, preprost, uporabniku prijazen, enostaven, lahek, lahka
  sv: lätt att använda, användarvänlig, enkel, enkelt, lättanvänd, okomplicerad
  see: user interface, ready to use

ready to use:
  bg: готов за използване, готово решение, готов, до ключ
  cs: připraveno k použití, hotové řešení, hotový, na klíč
  da: klar til brug, færdig løsning, færdigt produkt, nøglefærdig, standardløsning
  de: gebrauchsfertig, Fertiglösung, schlüsselfertig, sofort einsetzbar, fertige Lösung
  el: έτοιμο προς χρήση, έτοιμη λύση, έτοιμος
  en: ready to use, turnkey, off-the-shelf
  es: listo para usar, llave en mano, solución estándar
  et: kasutusvalmis, valmislahendus, valmis, valmislahendused
  fi: käyttövalmis, valmisratkaisu, avaimet käteen, ?valmis, valmispaketti
  fr: prêt à l'emploi, clé en main, solution standard
  ga: réidh le húsáid
  hr: spreman za korištenje, gotovo rješenje, ključ u ruke, gotov, spremno
  hu: azonnal használható, kész megoldás, kulcsrakész, ?kész, dobozos megoldás
  it: pronto all'uso, chiavi in mano, soluzione standard
  lt: paruoštas naudoti, gatavas sprendimas, paruoštas
  lv: gatavs lietošanai, gatavs risinājums, gatavs
  mt: lest għall-użu, lest
  nl: gebruiksklaar, kant-en-klaar, standaardoplossing, direct te gebruiken
  pl: gotowy do użycia, gotowe rozwiązanie, pod klucz, gotowy, gotowiec, gotowca
  pt: pronto a usar, chave na mão, solução padrão
  ro: gata de utilizare, soluție la cheie
  sk: pripravené na použitie, hotové riešenie, na kľúč, hotový
  sl: pripravljen za uporabo, na ključ, gotova rešitev, pripravljen, gotov izdelek, gotove rešitve
  sv: färdig att använda, nyckelfärdig, standardlösning, färdig lösning
  see: easy to use, custom-made

custom-made:
  bg: по поръчка, индивидуално решение, персонализиран, индивидуален, специално изработен, индивидуални
  cs: na míru, zakázkový, řešení na míru, individuální, přizpůsobený
  da: skræddersyet, specialfremstillet, tilpasset, efter mål, tilpasset løsning, individuel
  de: maßgeschneidert, individuell, Sonderanfertigung, kundenspezifisch, nach Maß, individuelle Lösung, angepasst
  el: κατά παραγγελία, προσαρμοσμένος, εξατομικευμένος, ειδική παραγγελία
  en: custom-made, tailor-made, customised, bespoke, personalised, made to measure, tailored
  es: a medida, personalizado, hecho a medida, customizado
  et: eritellimus, kohandatud, rätsepalahendus, eritellimusel, personaalne, rätsepalahendused, personaalse
  fi: räätälöity, mittatilaustyö, mittatilauksena, räätälöidä, räätälöinti, räätälöidyn, räätälöinnin
  fr: sur mesure, personnalisé, personnalisée
  ga: saincheaptha, déanta de réir ordaithe
  hr: po mjeri, prilagođen, izrađen po narudžbi, individualan, personaliziran, po želji
  hu: egyedi, testre szabott, személyre szabott, egyedi igényre, testreszabott, méretre készített
  it: su misura, personalizzato, ad hoc
  lt: individualus, pritaikytas, pagal užsakymą, personalizuotas
  lv: pēc pasūtījuma, pielāgots, individuāls, personalizēts
  mt: magħmul apposta, personalizzat, custom made, magħmul għalik
  nl: op maat, maatwerk, gepersonaliseerd, aangepast, op maat gemaakt
  pl: na zamówienie, dostosowany, szyty na miarę, indywidualny, spersonalizowany, dedykowane rozwiązanie
  pt: personalizado, feito por medida, personalizável, sob medida
  ro: personalizat, adaptat, făcut după comandă
  sk: na mieru, zákazkový, prispôsobený, individuálny
  sl: po meri, prilagojen, po naročilu, prilagodljiv, individualen, po želji
  sv: skräddarsydd, kundanpassad, specialtillverkad, skräddarsytt, efter mått, anpassad, måttbeställd
  see: software development, ready to use

fast:
  bg: бърз, експресен, скорост, веднага, експресно
  cs: rychlý, expresní, rychlost, ihned, expres
  da: hurtig, ekspres, hastighed
  de: schnell, Express, Geschwindigkeit, rasch
  el: γρήγορος, ταχύς, ταχύτητα, άμεσος
  en: fast, express, quick, speed, rapid, faster
  es: rápido, exprés, velocidad, rápidamente, veloz
  et: kiire, kiirus, kiiresti
  fi: nopea, pika, nopeus, nopeasti, pikainen, nopeat, nopeuden
  fr: rapide, express, vitesse, ?vite, rapidité
  ga: tapa, ?luas, gasta, ?luais
  hr: brz, ekspresni, brzina, odmah, ekspres
  hu: gyors, expressz, sebesség, gyorsabb
  it: veloce, rapido, espresso, velocità
  lt: greitas, skubus, greitis, greičio
  lv: ātrs, ekspress, ātrums
  mt: malajr, ta' malajr, veloċità, veloċi, mgħaġġel, fast
  nl: snel, express, snelheid, snelle, sneller, vlug
  pl: szybki, ekspresowy, prędkość, natychmiast, błyskawiczny, szybkiego
  pt: rápido, expresso, velocidade, rapidamente, veloz
  ro: rapid, expres, viteză, repede
  sk: rýchly, expresný, rýchlosť, ihneď, expres
  sl: hiter, ekspresni, hitrost, hitro, takoj, ekspres
  sv: snabb, express, hastighet, snabbt, kvick
  see: deadline

reliable:
  bg: надежден, проверен, надеждност, сигурен доставчик, стабилен, надеждни, стабилни
  cs: spolehlivý, ověřený, spolehlivost, stabilní, prověřený
  da: pålidelig, driftssikker, pålidelighed, stabil, driftsikker
  de: zuverlässig, verlässlich, ausfallsicher, Zuverlässigkeit, stabil, bewährt
  el: αξιόπιστος, αξιοπιστία
  en: reliable, dependable, reliability, ?stable service
  es: fiable, fiabilidad, de confianza, confiable, confiabilidad
  et: usaldusväärne, töökindel, töökindlus, usaldusväärsed
  fi: luotettava, toimintavarma, luotettavuus, ?vakaa, luotettavuuden
  fr: fiable, fiabilité
  ga: iontaofa, iontaofacht
  hr: pouzdan, pouzdanost, stabilan, provjeren
  hu: megbízható, megbízhatóság, stabil, ?biztos
  it: affidabile, affidabilità, affidabili, sicuro e affidabile
  lt: patikimas, patikimi
  lv: uzticams, drošs pakalpojums
  mt: affidabbli, affidabbiltà, ta' min jafdah
  nl: betrouwbaar, betrouwbaarheid, stabiel
  pl: niezawodny, niezawodność, solidny, stabilny, pewny, sprawdzony
  pt: fiável, fiabilidade, de confiança, fiáveis, confiável, confiáveis, confiabilidade
  ro: fiabil, fiabilitate, de încredere, sigur și fiabil
  sk: spoľahlivý, spoľahlivosť, overený, stabilný
  sl: zanesljiv, zanesljivost, stabilen, preverjen
  sv: pålitlig, tillförlitlig, driftsäker, stabil, driftsäkerhet
  see: availability, service level agreement, data quality

efficiency:
  bg: ефективност, спестяване на разходи, ефикасност, ефективен, ефикасен, ефективни, ефикасни
  cs: efektivita, úspora nákladů, účinnost, efektivní, účinný
  da: effektivitet, omkostningsbesparelse, effektiv, effektivisere, spare tid, besparelse, effektivisering
  de: Effizienz, Kosteneinsparung, Kosten senken, Wirtschaftlichkeit, effizient, Geld sparen, Kosten sparen
  el: αποδοτικότητα, εξοικονόμηση κόστους, αποδοτικός, αποτελεσματικότητα
  en: efficiency, cost saving, reduce costs, save costs, cut costs
  es: eficiencia, ahorro de costes, reducir costes, eficaz, reducción de costes
  et: tõhusus, kulude kokkuhoid, tõhus, efektiivsus, säästlikkus
  fi: tehokkuus, kustannussäästö, tehokas, tehostaa, säästää rahaa, tehokkuuden, tehokkaan
  fr: efficacité, réduction des coûts, économies de coûts
  ga: éifeachtúlacht, coigilt costais
  hr: učinkovitost, ušteda troškova, učinkovit, efikasnost, efikasan
  hu: hatékonyság, költségmegtakarítás, költségcsökkentés, hatékony, költséget csökkenteni
  it: efficienza, risparmio sui costi, riduzione dei costi
  lt: efektyvumas, išlaidų mažinimas, efektyvus, našumas, taupymas išlaidų
  lv: efektivitāte, izmaksu ietaupījums, efektīvs, taupīšana, lietderība
  mt: effiċjenza, tnaqqis tal-ispejjeż
  nl: efficiëntie, kostenbesparing, doelmatigheid, efficiënt, kosten besparen, geld besparen, besparing
  pl: efektywność, oszczędność kosztów, wydajność, wydajny, efektywny, skuteczność
  pt: eficiência, redução de custos, poupança de custos, eficiente, eficaz, reduzir custos
  ro: eficiență, reducerea costurilor, economii la costuri
  sk: efektivita, úspora nákladov, efektívnosť, efektívny, účinný
  sl: učinkovitost, prihranek stroškov, učinkovit, varčno
  sv: effektivitet, kostnadsbesparing, sänka kostnader, effektiv, effektivisera, besparing, effektivisering
  see: cost, optimisation, competitiveness

deadline:
  bg: краен срок, срок, до кога, дедлайн
  cs: lhůta, termín odevzdání, uzávěrka, termín, do kdy, deadline, uzávěrek
  da: frist, tidsfrist, ansøgningsfrist, deadline, sidste frist, senest
  de: Frist, Abgabefrist, Stichtag, Deadline, Abgabetermin
  el: προθεσμία, καταληκτική ημερομηνία, προθεσμίες, διορία
  en: deadline, due date, closing date, last day, cut-off date
  es: fecha límite, plazo de presentación, vencimiento, fecha de entrega, último día, plazo, plazos
  et: tähtaeg, viimane kuupäev, tähtajad, tähtpäev
  fi: määräaika, hakuaika, eräpäivä, deadline, viimeistään, hakuajat, takaraja
  fr: date limite, échéance, délai, délais, date butoir
  ga: spriocdháta, dáta deiridh, spriocdhátaí
  hr: rok, krajnji rok, do kada, deadline, rok za prijavu
  hu: határidő, határidők, beadási határidő
  it: scadenza, termine ultimo, data di scadenza, ?termine, ultimo giorno
  lt: terminas, galutinis terminas, iki kada
  lv: termiņš, beigu termiņš
  mt: skadenza, data tal-għeluq, deadline, data tal-iskadenza
  nl: uiterste datum, einddatum, termijn, deadline, uiterlijk, deadlines, sluitingsdatum
  pl: termin, termin składania, ostateczny termin, do kiedy, deadline, termin składania wniosków
  pt: prazo, data-limite, prazo de entrega, último dia, até quando
  ro: termen limită, termen-limită de depunere, dată limită, ?termene, ultima zi, ?termen
  sk: lehota, termín odovzdania, uzávierka, termín, dokedy, deadline, uzávierok
  sl: rok, končni rok, do kdaj, deadline, rok za oddajo
  sv: tidsfrist, sista dag, slutdatum, deadline, ansökningstid, sista ansökningsdag
  see: fast, call for tenders, digital calendar

delivery time:
  bg: срок на доставка, в наличност, бърза доставка, налично веднага, доставка днес
  cs: dodací lhůta, skladem, ihned k odběru, doba dodání, k okamžitému dodání
  da: leveringstid, på lager
  de: Lieferzeit, Lieferfrist, sofort lieferbar, Lieferbarkeit
  el: χρόνος παράδοσης, άμεσα διαθέσιμο, ετοιμοπαράδοτο, διαθέσιμο σε απόθεμα
  en: delivery time, lead time, shipping time, fast delivery, available immediately
  es: plazo de entrega, disponible en almacén, tiempo de entrega, entrega inmediata
  et: tarneaeg, laos olemas, tarneajad, kohe saadaval
  fi: toimitusaika, heti saatavilla, toimitusajat
  fr: délai de livraison, disponibilité immédiate
  ga: am seachadta, i stoc
  hr: rok isporuke, na zalihi, odmah dostupno, dostupno odmah, dostava u roku
  hu: szállítási idő, szállítási határidő, raktáron, azonnal szállítható
  it: tempi di consegna, disponibile in magazzino
  lt: pristatymo terminas, turime sandėlyje, pristatymo laikas
  lv: piegādes laiks, piegādes termiņš, ir noliktavā, pieejams uzreiz
  mt: ħin tal-kunsinna, fi stokk
  nl: levertijd, levertermijn, op voorraad, direct leverbaar
  pl: czas dostawy, termin dostawy, dostępny od ręki, wysyłka w 24h, dostępny od zaraz, od zaraz
  pt: tempo de entrega, entrega rápida, pronta entrega, disponibilidade imediata
  ro: termen de livrare, livrare rapidă, disponibil imediat
  sk: dodacia lehota, na sklade, ihneď k odberu, dodacia doba
  sl: dobavni rok, na zalogi, takoj na voljo, rok dobave, dobavljivo
  sv: leveranstid, i lager, lagervara
  see: delivery, inventory

project:
  bg: проект, проекти, проектен, проектни
  cs: projekt, projekty, projektový
  da: projekt, projekter
  de: Projekt, Projekte, Vorhaben
  el: έργο, έργα
  en: project, projects, initiative
  es: proyecto, proyectos, iniciativa
  et: projekt, projektid
  fi: projekti, hanke, hankkeet
  fr: projet, projets, initiative, projet local
  ga: tionscadal, tionscadail
  hr: projekt, projekti
  hu: projekt, projektek
  it: progetto, progetti, iniziativa, progettuale
  lt: projektas, projektai
  lv: projekts, projekti
  mt: proġett, proġetti
  nl: project, projecten, initiatief
  pl: projekt, projekty, przedsięwzięcie
  pt: projeto, projetos, iniciativa
  ro: proiect, proiecte, inițiativă
  sk: projekt, projekty, projektový
  sl: projekt, projekti, iniciativa
  sv: projekt, initiativ, projektplan
  see: project management, research project, subsidy

partner:
  bg: партньор, партньорство, сътрудничество, сътруднича
  cs: partner, partnerství, spolupráce, spolupracovat, kooperace
  da: partner, partnerskab, samarbejde, samarbejdspartner
  de: Partner, Partnerschaft, Kooperation, kooperieren, Partnerunternehmen
  el: ?εταίρος, συνεργάτης, συνεργασία, συνεργασίες
  en: partner, partnership, cooperation, collaborate
  es: socio, colaboración, cooperación, alianza, colaborar, cooperar, partner
  et: partner, partnerlus, koostöö, koostööpartner
  fi: kumppani, kumppanuus, yhteistyö, yhteistyökumppani, kumppanit, yhteistyökumppanit, kumppanuuden
  fr: partenaire, partenariat, coopération, collaboration
  ga: comhpháirtí, comhpháirtíocht, comhar, comhoibriú, comhpháirtithe, comhpháirtíochta, comhoibrithe
  hr: partner, partnerstvo, suradnja, surađivati
  hu: partner, partnerség, együttműködés, együttműködő partner
  it: partner, partenariato, collaborazione, cooperazione, partnership
  lt: partneris, partnerystė, bendradarbiavimas, partneriai, bendradarbiauti
  lv: partneris, partnerība, sadarbība, sadarboties
  mt: sieħeb, sħubija, kooperazzjoni, kollaborazzjoni, imsieħba, ?sħab
  nl: partner, partnerschap, samenwerking, samenwerkingspartner, samenwerkingsverband
  pl: partner, partnerstwo, współpraca, partnerzy, współpracować, kooperacja
  pt: parceiro, parceria, cooperação, colaboração, colaborar
  ro: partener, parteneriat, cooperare, colaborare, colaborări
  sk: partner, partnerstvo, spolupráca, spolupracovať, kooperácia, kooperácií
  sl: partner, partnerstvo, sodelovanje, partnerji, sodelovati
  sv: partner, partnerskap, samarbete, samarbetspartner, partners, samverkan
  see: project, supplier

demand:
  bg: търсене, нужда, потребност
  cs: potřeba, ?poptávka
  da: efterspørgsel, behov
  de: Nachfrage, Bedarf, benötigt
  el: ζήτηση, ανάγκη
  en: demand, need
  es: ?demanda, necesidad
  et: nõudlus, vajadus
  fi: kysyntä, tarve, tarpeen
  fr: besoin, besoins, ?demande
  ga: éileamh, riachtanas, riachtanais
  hr: potražnja, potreba
  hu: kereslet, igény, szükséglet, keresletek, szükségletek
  it: domanda di mercato, fabbisogno
  lt: paklausa, poreikis
  lv: pieprasījums, vajadzība
  mt: domanda, ħtieġa
  nl: behoefte, ?vraag
  pl: popyt, zapotrzebowanie, potrzeba
  pt: procura, necessidade, demanda
  ro: cerere de piață, nevoie, nevoi, necesar, necesități
  sk: potreba, ?dopyt, potrieb
  sl: potreba, ?povpraševanje
  sv: efterfrågan, behov
  see: market research, prediction

private individual:
  bg: физическо лице, частно лице, за граждани, потребител
  cs: soukromá osoba, spotřebitel, pro občany, soukromník, pro soukromé osoby, soukromníci
  da: privatperson, forbruger, privatkunde
  de: Privatperson, Verbraucher, Privatkunde, für Bürger, privat nutzen
  el: ιδιώτης, καταναλωτής
  en: private individual, consumer, private customer, individuals, private person
  es: particular, consumidor, particulares
  et: eraisik, tarbija, eraklient, erakliendid
  fi: yksityishenkilö, kuluttaja, yksityisasiakas, yksityisasiakkaan
  fr: ?particulier, consommateur
  ga: duine príobháideach, tomhaltóir, tomhaltóirí, duine aonair, tomhaltóra
  hr: fizička osoba, potrošač, privatna osoba, privatno lice
  hu: magánszemély, fogyasztó
  it: privato cittadino, consumatore, privati
  lt: privatus asmuo, vartotojas, privatūs asmenys, fizinis asmuo
  lv: privātpersona, patērētājs, fiziska persona
  mt: individwu privat, konsumatur, individwi
  nl: particulier, consument, privégebruik
  pl: osoba prywatna, konsument, klient indywidualny, konsumenci, dla osób prywatnych, konsumencki, konsumenckiego
  pt: particular, consumidor
  ro: persoană fizică, consumator, consumatori casnici, particular
  sk: súkromná osoba, spotrebiteľ, súkromník, pre súkromné osoby, súkromníci
  sl: fizična oseba, potrošnik, zasebnik
  sv: privatperson, konsument, privatkund
  see: consumer protection, customer

cost of living:
  bg: разходи за живот, издръжка на живота, потребителска кошница, скъпотия, колко струва живота
  cs: životní náklady, spotřební koš, drahota, náklady na život
  da: leveomkostninger, forbrugerpriser, dyrt at leve, rådighedsbeløb
  de: Lebenshaltungskosten, Verbraucherpreise, Warenkorb, Lebenskosten, Lebensmittelkosten
  el: κόστος ζωής, καλάθι καταναλωτή, ακρίβεια, κόστος διαβίωσης
  en: cost of living, consumer prices, living costs, price of living, shopping basket
  es: coste de la vida, cesta de la compra, precios al consumo, precio de la compra
  et: elukallidus, tarbijahinnad, ostukorv
  fi: elinkustannukset, kuluttajahinnat, elämisen kustannukset, kallis elämä
  fr: coût de la vie, prix à la consommation, panier de consommation, vie chère
  ga: costas maireachtála, praghsanna tomhaltóirí
  hr: troškovi života, potrošačka košarica, potrošačke cijene, skupoća, život u Hrvatskoj
  hu: megélhetési költségek, fogyasztói árak, fogyasztói kosár, megélhetés, drágaság
  it: costo della vita, prezzi al consumo, carrello della spesa, caro vita, carovita
  lt: pragyvenimo išlaidos, vartotojų kainos
  lv: dzīves dārdzība, patēriņa cenas
  mt: għoli tal-ħajja, prezzijiet tal-konsumatur, COLA
  nl: kosten van levensonderhoud, consumentenprijzen, levensduurte, dure boodschappen, kosten levensonderhoud
  pl: koszty życia, koszyk inflacyjny, ceny konsumpcyjne, koszty utrzymania, drożyzna
  pt: custo de vida, preços no consumidor, cabaz de compras, preço das compras
  ro: costul vieții, prețuri de consum, coș de consum, costul traiului, coșul zilnic, coșul minim
  sk: životné náklady, spotrebiteľské ceny, spotrebný kôš, drahota, spotrebiteľských cien
  sl: življenjski stroški, cene življenjskih potrebščin, draginja
  sv: levnadskostnader, konsumentpriser, levnadskostnad, dyrt att leva
  see: inflation, price, household spending

fuel price:
  bg: цена на горивата, цени на бензина, цена на дизела, гориво
  cs: ceny pohonných hmot, cena benzinu, cena nafty, cena paliva, pohonné hmoty
  da: brændstofpriser, benzinpris, dieselpris, benzin, diesel
  de: Kraftstoffpreis, Benzinpreis, Spritpreise, Dieselpreis, Tankpreise, Benzin
  el: τιμές καυσίμων, τιμή βενζίνης, βενζίνη τιμή, τιμή πετρελαίου, fuelprices
  en: fuel price, petrol price, diesel price, cheapest petrol, cheap fuel
  es: precio de los carburantes, precio de la gasolina, precio del diésel, gasolina barata, precio del gasoil
  et: kütusehind, bensiini hind, kütusehinnad, kütuse hind, diisli hind, kütusehindu
  fi: polttoaineen hinta, bensan hinta, dieselin hinta, bensa, polttoaineet
  fr: prix des carburants, prix de l'essence, prix du gazole, prix du diesel, essence moins chère
  ga: praghas breosla, praghas peitril
  hr: cijene goriva, cijena benzina, cijena dizela, cijena nafte, gorivo
  hu: üzemanyagár, benzinár, gázolajár, benzin
  it: prezzo carburanti, prezzo benzina, prezzo del gasolio, prezzo diesel, benzina meno cara
  lt: degalų kainos, benzino kaina, kuro kainos, dyzelino kaina
  lv: degvielas cena, benzīna cena, dīzeļdegvielas cena
  mt: prezz tal-fjuwil, prezz tal-petrol, prezz tad-diżil
  nl: brandstofprijs, benzineprijs, brandstofprijzen, benzineprijzen, dieselprijs, benzine, dieselprijzen
  pl: ceny paliw, cena benzyny, cena diesla, cena LPG, paliwo
  pt: preço dos combustíveis, preço da gasolina, preço do gasóleo, preço do diesel, gasolina mais barata, preço dos combustíveis hoje
  ro: prețul carburanților, preț benzină, preț motorină, prețul benzinei, benzină ieftină, preț combustibil, motorină ieftină
  sk: ceny pohonných látok, cena benzínu, cena nafty, cena paliva, pohonné hmoty
  sl: cene goriv, cena bencina, cena nafte, cena dizla, gorivo
  sv: bränslepris, bensinpris, dieselpris, bensin, drivmedelspris, diesel
  see: petrol station, price

sharing economy:
  bg: споделена икономика, размяна, споделяне на вещи
  cs: sdílená ekonomika, výměna věcí, půjčování věcí
  da: byttehandel, låne ting, deleøkonomi, bytte, låne ud, gives væk, ?dele
  de: Tauschbörse, Bibliothek der Dinge, Sharing Economy, verschenken, tauschen, teilen, Verschenkmarkt
  el: ανταλλαγή αντικειμένων, οικονομία διαμοιρασμού
  en: sharing economy, swap, borrow, lending library, share with neighbours, collaborative economy
  es: economía colaborativa, intercambio, trueque, intercambiar, compartir con vecinos, consumo colaborativo
  et: jagamismajandus, vahetuskaup, laenamine, vahetuskauba, laenamise
  fi: jakamistalous, vaihtokauppa, lainaaminen, jakaa, vaihtaa tavaroita, annetaan, lainata tavaroita
  fr: économie collaborative, troc, emprunter, partage entre voisins, économie du partage
  ga: geilleagar comhroinnte, malartú earraí
  hr: ekonomija dijeljenja, razmjena stvari
  hu: megosztáson alapuló gazdaság, csereberélés, kölcsönadás, megosztani, cserélni, ingyen elvihető
  it: economia collaborativa, baratto, scambio oggetti, sharing economy, condivisione tra vicini, prestito oggetti
  lt: dalijimosi ekonomika, mainai
  lv: dalīšanās ekonomika, maiņa, aizņemšanās
  mt: ekonomija kollaborattiva, tpartit
  nl: deeleconomie, ruilen, lenen van spullen, delen, ruilhandel, spullen delen, weggeven
  pl: ekonomia współdzielenia, wymiana rzeczy, pożyczanie
  pt: economia de partilha, troca de bens, permuta, ?trocar, partilha entre vizinhos, economia colaborativa
  ro: economie colaborativă, schimb de bunuri, troc, ?schimb, împrumut între vecini
  sk: zdieľaná ekonomika, výmena vecí, požičiavanie
  sl: delitvena ekonomija, izmenjava stvari, sposojanje
  sv: delningsekonomi, byteshandel, låna saker, byta saker, låna ut, bortskänkes, ?dela
  see: to rent, second-hand goods, car sharing

reseller:
  bg: препродавач, препродажба, партньорска програма, дилър
  cs: přeprodejce, autorizovaný prodejce, partnerský program, prodejce, dealer
  da: videresalg, autoriseret forhandler, partnerprogram, forhandler, reseller
  de: Wiederverkäufer, Reseller, Fachhändler, Partnerprogramm
  el: μεταπωλητής, εξουσιοδοτημένος αντιπρόσωπος
  en: reseller, authorised dealer, partner programme, dealer
  es: revendedor, distribuidor autorizado, programa de socios, ?distribuidores, distribuidor oficial
  et: edasimüüja, volitatud esindaja, partnerprogramm
  fi: jälleenmyyjä, valtuutettu edustaja, kumppaniohjelma, edustaja, reseller
  fr: revendeur, distributeur agréé, programme partenaires
  ga: athdhíoltóir, déileálaí údaraithe, athdhíoltóirí, athdhíoltóra
  hr: preprodavač, ovlašteni zastupnik, partnerski program, zastupnik robe, diler, distributer
  hu: viszonteladó, hivatalos forgalmazó, partnerprogram, forgalmazó, márkakereskedő, partnerprogramok
  it: rivenditore, distributore autorizzato, programma partner
  lt: perpardavėjas, įgaliotasis atstovas, partnerių programa
  lv: tālākpārdevējs, pilnvarotais izplatītājs, partneru programma
  mt: bejjiegħ mill-ġdid, aġent awtorizzat
  nl: wederverkoper, reseller, erkende dealer, partnerprogramma, wederverkoop, dealer
  pl: odsprzedawca, autoryzowany sprzedawca, program partnerski, dystrybutor, dealer, dystrybucja, sprzedawca
  pt: revendedor, distribuidor autorizado, programa de parceiros, distribuidores
  ro: revânzător, distribuitor autorizat, program de parteneriat, distribuitori
  sk: ďalší predajca, autorizovaný predajca, partnerský program, predajca, dealer
  sl: preprodajalec, pooblaščeni zastopnik, partnerski program, zastopnik, distributer, preprodajalca
  sv: auktoriserad återförsäljare, vidareförsäljare, partnerprogram, reseller, återförsäljarnät
  see: provider, wholesale, partner

cost calculator:
  bg: калкулатор на разходи, калкулатор за цени, оценка на разходите, калкулатор, изчисли цена
  cs: kalkulačka nákladů, kalkulačka cen, odhad nákladů, kalkulačka, spočítat cenu, kalkulaček
  da: prisberegner, omkostningsberegner, beregne, beregne pris, lommeregner
  de: Kostenrechner, Preisrechner, Kostenschätzung, berechnen, Kosten berechnen, Kalkulator
  el: υπολογιστής κόστους, εκτίμηση κόστους
  en: cost calculator, price calculator, pricing calculator
  es: calculadora de costes, calculadora de precios, estimación de costes
  et: kulukalkulaator, hinnakalkulaator
  fi: kustannuslaskuri, hintalaskuri, kustannusarvio, laskuri, laskea hinta, laske kustannukset
  fr: calculateur de coûts, simulateur de prix, estimation des coûts
  ga: áireamhán costais, áireamhán praghsanna
  hr: kalkulator troškova, kalkulator cijena, procjena troškova, kalkulator, izračun troškova
  hu: költségkalkulátor, árkalkulátor, költségbecslés, kalkulátor, kiszámolni, számológép
  it: calcolatore dei costi, calcolatore prezzi, stima dei costi
  lt: išlaidų skaičiuoklė, kainų skaičiuoklė
  lv: izmaksu kalkulators, cenu kalkulators, izmaksu aplēse
  mt: kalkulatur tal-ispejjeż, stima tal-ispejjeż
  nl: kostencalculator, prijscalculator, kostenraming, berekenen, kosten berekenen, rekentool
  pl: kalkulator kosztów, kalkulator cen, szacowanie kosztów, kalkulator, obliczyć koszt
  pt: calculadora de custos, simulador de preços, estimativa de custos
  ro: calculator de costuri, calculator de prețuri, estimarea costurilor
  sk: kalkulačka nákladov, cenová kalkulačka, odhad nákladov, kalkulačka, vypočítať cenu, cenových kalkulačiek, kalkulačiek
  sl: kalkulator stroškov, kalkulator cen, ocena stroškov, kalkulator, izračun stroškov
  sv: kostnadskalkylator, priskalkylator, kostnadsberäkning, räkna ut, räkna ut kostnad, kalkylator, räknare
  see: price, quote, cloud cost management

data transfer fee:
  bg: такса за изходящ трафик, такса за трансфер на данни
  cs: poplatek za přenos dat, poplatek za odchozí provoz
  da: gebyr for dataoverførsel, gebyr for udgående trafik
  de: Egress-Gebühren, Datentransferkosten, Wechselgebühren
  el: χρέωση μεταφοράς δεδομένων, χρεώσεις εξόδου
  en: data transfer fee, egress fees, switching charges
  es: tarifa de transferencia de datos, costes de salida de datos
  et: andmeedastustasu, väljuva liikluse tasu
  fi: tiedonsiirtomaksu, siirtomaksut
  fr: frais de transfert de données, frais de sortie, frais d'egress
  ga: táille aistrithe sonraí
  hr: naknada za prijenos podataka, naknada za izlazni promet
  hu: adatátviteli díj, kimenő forgalom díja
  it: costi di trasferimento dati, costi di uscita dei dati
  lt: duomenų perdavimo mokestis, išeinančio srauto mokestis
  lv: datu pārsūtīšanas maksa, izejošās datplūsmas maksa
  mt: tariffa għat-trasferiment tad-data
  nl: kosten voor datatransfer, egresskosten, overstapkosten
  pl: opłata za transfer danych, opłaty za ruch wychodzący
  pt: taxa de transferência de dados, custos de saída de dados
  ro: taxă de transfer de date, costuri de ieșire a datelor
  sk: poplatok za prenos dát, poplatok za odchádzajúce dáta
  sl: stroški prenosa podatkov, nadomestilo za izhodni promet
  sv: dataöverföringsavgift, avgift för utgående trafik
  see: fee, cloud migration, vendor lock-in

prepaid:
  bg: предплатен, предплащане, аванс, капаро, авансово
  cs: předplacený, platba předem, předplatit si, kredit
  da: forudbetalt, forudbetaling, depositum, forskud, taletid, forudbetale
  de: Prepaid, Vorauszahlung, Anzahlung, Kaution, Vorkasse, ?aufladen
  el: προπληρωμένος, προκαταβολή, προπληρωμένη κάρτα
  en: prepaid, advance payment, deposit payment, pre-paid, pay in advance, down payment, ?deposit
  es: prepago, pago por adelantado, anticipo, fianza, ?adelanto
  et: ettemakstud, ettemaks, tagatisraha, ettemaksega
  fi: ennakkomaksu, prepaid, käsiraha, takuuvuokra, vuokravakuus, ennakkoon maksettu, vuokravakuuden
  fr: prépayé, paiement anticipé, acompte, caution, arrhes
  ga: réamhíoctha, réamhíocaíocht, éarlais, réamhíocaíochta
  hr: unaprijed plaćeno, predujam, polog, kaucija, predujmovi, akontacija, prepaid
  hu: előre fizetett, előleg, kaució, feltöltőkártyás, foglaló, előre fizetés
  it: prepagato, pagamento anticipato, acconto, caparra, cauzione, anticipo, ricaricabile
  lt: išankstinis mokėjimas, avansas, užstatas, avansinis, išankstinis apmokėjimas
  lv: priekšapmaksa, avanss, drošības nauda
  mt: imħallas minn qabel, ħlas bil-quddiem, depożitu bil-quddiem, depożitu, prepaid
  nl: vooruitbetaald, vooruitbetaling, aanbetaling, waarborgsom, borg, voorschot, beltegoed
  pl: przedpłata, zaliczka, kaucja, prepaid, zadatek, z góry, zaliczek
  pt: pré-pago, pagamento antecipado, ?sinal, caução, adiantamento, pagamento adiantado, cauções
  ro: preplătit, plată în avans, avans, cauțiune, avansuri, prepay, garanție plătită
  sk: predplatený, platba vopred, kredit
  sl: predplačilo, predplačniški, avans, varščina, kavcija, akontacija
  sv: förskottsbetalning, förbetald, handpenning, förskott, deposition
  see: payment, subscription

quarterly:
  general: true
  bg: тримесечен, на тримесечие, тримесечие, тримесечни
  cs: čtvrtletní, čtvrtletně, kvartální, čtvrtletí, kvartál
  da: kvartalsvis, hvert kvartal
  de: vierteljährlich, Quartal, Quartalszahlen, quartalsweise
  el: τριμηνιαίος, ανά τρίμηνο
  en: quarterly, every quarter, per quarter
  es: trimestral, cada trimestre, trimestre
  et: kvartaalne, kord kvartalis, kvartal, kvartaalse
  fi: neljännesvuosittain, neljännesvuosi, kvartaali, neljännesvuoden
  fr: trimestriel, chaque trimestre, par trimestre
  ga: ráithiúil, gach ráithe
  hr: tromjesečno, kvartalno, tromjesečje, kvartal
  hu: negyedéves, negyedévente, negyedév
  it: trimestrale, ogni trimestre, trimestre
  lt: ketvirtinis, kas ketvirtį, ketvirtis, ketvirčio
  lv: ceturkšņa, reizi ceturksnī, ceturksnis
  mt: ta' kull tliet xhur, trimestrali
  nl: per kwartaal, elk kwartaal
  pl: kwartalny, co kwartał, kwartał
  pt: trimestral, cada trimestre, trimestre
  ro: trimestrial, în fiecare trimestru, trimestru
  sk: štvrťročný, štvrťročne, kvartálny, štvrťrok, kvartál
  sl: četrtletno, četrtletni, četrtletje, kvartal
  sv: kvartalsvis, varje kvartal
  see: monthly, annual, update frequency

seasonal:
  bg: сезонен, сезон, годишно време, лято, зима, летен, зимен
  cs: sezónní, sezóna, roční období, zima, letní, zimní
  da: sæsonbestemt, sæson
  de: saisonal, Saison, jahreszeitlich
  el: εποχικός, εποχικότητα, σεζόν
  en: seasonal, season, time of year
  es: estacional, temporada, de temporada
  et: hooajaline, hooaeg, aastaaeg, suvi, talv, hooajalise
  fi: kausiluonteinen, kausi, vuodenaika, kausiluonteisen, kauden
  fr: saisonnier, saison, saisonnalité
  ga: séasúrach, séasúr, séasúir
  hr: sezonski, sezona, godišnje doba, ljeto, zima, ljetni, zimski
  hu: szezonális, szezon, évszak
  it: stagionale, stagione, stagionalità
  lt: sezoninis, sezonas, metų laikas, vasara, žiema, sezoniška
  lv: sezonāls, sezona, gadalaiks, vasara, ziema
  mt: staġjonali, staġun, sajf, xitwa
  nl: seizoensgebonden, seizoen
  pl: sezonowy, sezon, pora roku, lato, zima, letni
  pt: sazonal, época do ano, sazonalidade, sazonais
  ro: sezonier, sezon, anotimp, anotimpuri
  sk: sezónny, sezóna, ročné obdobie, zima, letný, zimný
  sl: sezonski, sezona, letna doba, poletje, zima, poletni, zimski
  sv: säsongsbetonad, säsong, årstid
  see: annual, monthly

weekend:
  bg: уикенд, събота и неделя, събота, неделя
  cs: víkend, sobota a neděle, víkendový, sobota, neděle, o víkendu
  da: weekend, lørdag og søndag
  de: Wochenende, Samstag, Sonntag
  el: Σαββατοκύριακο, Σάββατο, Κυριακή
  en: weekend, saturday, sunday
  es: fin de semana, sábado, domingo, finde
  et: nädalavahetus, laupäev, pühapäev, nädalavahetused
  fi: viikonloppu, lauantai, sunnuntai
  fr: week-end, samedi, dimanche
  ga: deireadh seachtaine, satharn, domhnach
  hr: vikend, subota, nedjelja
  hu: hétvége, szombat, vasárnap, szombatok
  it: fine settimana, weekend, sabato, domenica, week-end
  lt: savaitgalis, šeštadienis, sekmadienis
  lv: nedēļas nogale, sestdiena, svētdiena
  mt: tmiem il-ġimgħa, is-sibt, il-ħadd, weekend, ħadd
  nl: weekend, zaterdag, zondag
  pl: weekend, sobota, niedziela, w weekend
  pt: fim-de-semana, sábado, domingo, fins-de-semana
  ro: sfârșit de săptămână, weekend, sâmbătă, duminică, week-end, weekenduri
  sk: víkend, sobota, nedeľa, víkendový, cez víkend
  sl: konec tedna, vikend, sobota, nedelja, ob vikendih
  sv: helg, veckoslut, lördag, söndag
  see: opening hours, public holiday

at night:
  bg: през нощта, нощен, нощни услуги, нощни
  cs: noční, v noci
  da: om natten, natlig
  de: nachts, Nacht, nächtlich, Nachtdienst
  el: νυχτερινός, τη νύχτα, διανυκτερεύον, βράδυ, διανυκτερεύοντα
  en: at night, overnight service, night-time, overnight
  es: nocturno, de noche, servicio nocturno
  et: öösel, öine, öö
  fi: yöllä, yöaika, öinen, öisen
  fr: de nuit, nocturne, la nuit
  ga: istoíche, san oíche
  hr: noću, noćni
  hu: éjszakai, éjjel
  it: notturno, di notte, servizio notturno
  lt: naktį, naktinis, naktis, nakčių
  lv: naktī, nakts, nakšu
  mt: billejl, ta' billejl, lejl
  nl: 's nachts, nachtelijk, nachtdienst
  pl: nocny, w nocy
  pt: noturno, à noite, serviço noturno
  ro: noaptea, nocturn, nopți
  sk: nočný, v noci
  sl: ponoči, nočni
  sv: på natten, nattetid, nattlig
  see: round-the-clock service, opening hours

planned:
  bg: планиран, предстоящ, бъдещ, планирам, скоро
  cs: plánovaný, připravovaný, budoucí, plánovat, chystaný, brzy
  da: planlagt, kommende, fremtidig
  de: geplant, zukünftig, bevorstehend, Vorschau
  el: προγραμματισμένος, μελλοντικός, επερχόμενος, σχεδιαζόμενος
  en: planned, upcoming, future, scheduled, coming soon, forthcoming
  es: previsto, próximo, futuro, planificado
  et: planeeritav, tulevane, eelseisev, tulevase
  fi: suunniteltu, tuleva, suunnitteilla, suunnitellun
  fr: prévu, à venir, futur, planifié
  ga: beartaithe, atá le teacht, todhchaí
  hr: planiran, nadolazeći, budući, planirati, uskoro
  hu: tervezett, közelgő, jövőbeli
  it: previsto, futuro, pianificato, prossimamente
  lt: planuojamas, būsimas, numatomas
  lv: plānots, gaidāms, nākotnes
  mt: ippjanat, li jmiss, futur
  nl: gepland, toekomstig, komend
  pl: planowany, nadchodzący, przyszły, plany na przyszłość, planować, wkrótce
  pt: previsto, futuro, ?próximo, planeado
  ro: planificat, viitor, în pregătire, viitoare, urmează
  sk: plánovaný, pripravovaný, budúci, plánovať, čoskoro
  sl: načrtovan, prihodnji, prihajajoči, načrtovati, kmalu
  sv: planerad, kommande, framtida
  see: project, prediction

temporary:
  bg: временен, краткосрочен, за кратко време, временно, за кратко, краткосрочни
  cs: dočasný, krátkodobý, přechodný, na chvíli
  da: midlertidig, kortvarig, korttids, vikar, tidsbegrænset
  de: befristet, vorübergehend, kurzfristig, temporär, zeitweise, zeitlich begrenzt
  el: προσωρινός, βραχυπρόθεσμος
  en: temporary, short-term, time-limited, temporarily, provisional
  es: a corto plazo, provisional, temporalmente
  et: ajutine, lühiajaline, tähtajaline, ajutiselt, lühiajalise, tähtajalise
  fi: väliaikainen, lyhytaikainen, tilapäinen, väliaikaiset, sijaisuus, keikkatyö, lyhytaikaisen
  fr: temporaire, court-terme, provisoire, éphémère
  ga: sealadach, gearrthéarmach
  hr: privremen, kratkoročan, kratkotrajan
  hu: ideiglenes, rövid távú, átmeneti, átmenetileg
  it: temporaneo, a breve termine, provvisorio
  lt: laikinas, trumpalaikis
  lv: pagaidu, īstermiņa, īslaicīgs
  mt: temporanju, għal żmien qasir
  nl: tijdelijk, korte termijn, kortlopend, voorlopig
  pl: tymczasowy, krótkoterminowy, czasowy, tymczasowo, na krótko, chwilowy
  pt: temporário, a curto prazo, provisório, temporária, provisória
  ro: temporar, pe termen scurt, provizoriu, temporare, provizorie
  sk: dočasný, krátkodobý, prechodný, na chvíľu
  sl: začasen, kratkoročen, začasno, kratkotrajen
  sv: tillfällig, kortsiktig, tidsbegränsad, temporär, korttids
  see: duration, long-term

long-term:
  bg: дългосрочен, постоянен, траен, постоянно, дългосрочно, трайни
  cs: dlouhodobý, trvalý, natrvalo
  da: langsigtet, langvarig, permanent
  de: langfristig, dauerhaft, unbefristet
  el: μακροπρόθεσμος, μόνιμος
  en: long-term, permanent, lasting
  es: a largo plazo, permanente, duradero
  et: pikaajaline, alaline, püsiv, pikaajalise, alalise
  fi: pitkäaikainen, pysyvä, pitkän aikavälin, pitkäaikaisen
  fr: à long terme, permanent, pérenne
  ga: fadtéarmach, buan
  hr: dugoročan, trajan, stalan, dugoročno, trajno
  hu: hosszú távú, tartós, állandó
  it: a lungo termine, permanente, duraturo
  lt: ilgalaikis, nuolatinis
  lv: ilgtermiņa, pastāvīgs
  mt: fit-tul, permanenti
  nl: langdurig, lange termijn, permanent
  pl: długoterminowy, stały, trwały, na stałe, długofalowy
  pt: a longo prazo, permanente, duradouro
  ro: pe termen lung, permanent, de durată
  sk: dlhodobý, trvalý, natrvalo
  sl: dolgoročen, trajen, stalen, dolgoročno, trajno
  sv: långsiktig, permanent, varaktig
  see: duration, temporary, historical data

duration:
  bg: продължителност, период, времетраене, колко време, колко трае
  cs: doba trvání, období, délka trvání, jak dlouho, trvání
  da: varighed, periode, løbetid, hvor længe, tidsrum, gyldighedsperiode
  de: Dauer, Laufzeit, Zeitraum, wie lange
  el: διάρκεια, χρονικό διάστημα, ?περίοδος, χρονική διάρκεια
  en: duration, period, time span, length of time, time period
  es: duración, ?periodo, intervalo de tiempo, cuánto dura, ?períodos
  et: kestus, ajavahemik, periood
  fi: kesto, ajanjakso, aikaväli, kuinka kauan, kestoaika, kestoajan
  fr: durée, période, intervalle de temps, combien de temps
  ga: fad ama, tréimhse
  hr: trajanje, razdoblje, vremenski raspon, koliko traje, koliko dugo
  hu: időtartam, időszak, futamidő, mennyi ideig, időtartamok
  it: durata, periodo, intervallo di tempo
  lt: trukmė, laikotarpis
  lv: ilgums, periods, laika posms
  mt: tul ta' żmien, perjodu
  nl: looptijd, duur, periode, tijdvak, hoe lang, tijdsduur
  pl: czas trwania, okres, przedział czasu, jak długo, trwanie
  pt: duração, período, intervalo de tempo, quanto tempo, períodos, quanto tempo demora
  ro: durată, perioadă, interval de timp, durate
  sk: trvanie, obdobie, dĺžka trvania, ako dlho
  sl: trajanje, obdobje, časovni razpon, koliko časa, kako dolgo, obdobij
  sv: varaktighet, löptid, tidsperiod, hur länge, tidslängd, giltighetstid
  see: deadline, time series

installation:
  bg: инсталиране, монтаж, въвеждане в експлоатация, инсталация, инсталирам, монтирам, монтажник
  cs: instalace, montáž, uvedení do provozu, instalovat, nainstalovat, montér, montovat
  da: installation, opsætning, montering, installere, montere, opsætte, installatør
  de: Installation, Montage, Inbetriebnahme, installieren, montieren
  el: τοποθέτηση, θέση σε λειτουργία, εγκατάσταση, εγκατάσταση εξοπλισμού
  en: installation, setup, commissioning, assembly
  es: instalación, puesta en marcha, montaje, instalar, montar
  et: paigaldamine, paigaldus, seadistamine, paigaldaja, paigaldama, seadistus, paigaldamise
  fi: asennus, käyttöönotto, kokoonpano, asentaa, asennukset, asentaja
  fr: installation, mise en service, montage, ?monter
  ga: suiteáil, socrú suas, suiteálaí, suiteála
  hr: instalacija, postavljanje, montaža, instalirati, ugradnja, monter, montirati
  hu: telepítés, beüzemelés, szerelés, felszerelni, beszerelés
  it: installazione, messa in servizio, montaggio, posa in opera, montare
  lt: diegimas, montavimas, įrengimas, montuotojas, įdiegimas, įrengti
  lv: uzstādīšana, montāža, ieviešana ekspluatācijā, uzstādīt, instalācija, montieris
  mt: installazzjoni, tqegħid fis-servizz, installa, installatur, tqegħid
  nl: installatie, inbedrijfstelling, montage, installeren, monteren, plaatsing
  pl: instalacja, montaż, uruchomienie, instalować, zainstalować, montować, instalator
  pt: instalação, montagem, colocação em serviço, instalar, instalações, montar
  ro: instalare, montaj, punere în funcțiune, montare, instalări
  sk: inštalácia, montáž, uvedenie do prevádzky, inštalovať, nainštalovať, montér, montovať
  sl: namestitev, montaža, zagon, instalacija, monter, inštalirati, namestitve
  sv: installation, montering, installera, installatör, montera
  see: software deployment, ready to use

interactive:
  bg: интерактивен, интерактивни
  cs: interaktivní, interaktivní aplikace
  da: interaktiv, klikbar
  de: interaktiv, anklickbar
  el: διαδραστικός
  en: interactive, clickable, explorable
  es: interactivo
  et: interaktiivne
  fi: interaktiivinen, vuorovaikutteinen, interaktiivisen, vuorovaikutteisen
  fr: interactif
  ga: idirghníomhach
  hr: interaktivan, interaktivni
  hu: interaktív
  it: interattivo
  lt: interaktyvus
  lv: interaktīvs
  mt: interattiv
  nl: interactief
  pl: interaktywny
  pt: interativo
  ro: interactiv
  sk: interaktívny
  sl: interaktiven, interaktivni
  sv: interaktiv
  see: visualisation, dashboard

self-service:
  bg: самообслужване
  cs: samoobsluha, samoobslužný
  da: selvbetjening
  de: Selbstbedienung, Selbstbedienungsportal, Self-Service
  el: αυτοεξυπηρέτηση
  en: self-service
  es: autoservicio
  et: iseteenindus
  fi: itsepalvelu
  fr: libre-service, self-service
  ga: féinseirbhís, féinseirbhíse, féinseirbhísí
  hr: samoposluživanje, samousluga
  hu: önkiszolgálás, önkiszolgáló
  it: self-service, sportello self-service
  lt: savitarna
  lv: pašapkalpošanās
  mt: self-service, servizz personali
  nl: zelfbediening, selfservice
  pl: samoobsługa, samoobsługowy
  pt: autosserviço, self-service
  ro: autoservire
  sk: samoobsluha, samoobslužný
  sl: samopostrežba, samopostrežni
  sv: självbetjäning, självservice
  see: online, web portal

confidential:
  bg: поверителен, непубличен, за служебно ползване, поверителни
  cs: důvěrný, neveřejný, interní
  da: fortrolig, ikke-offentlig, intern
  de: vertraulich, nicht öffentlich, intern
  el: εμπιστευτικός, απόρρητος, μη δημόσιος
  en: confidential, non-public, internal use, classified
  es: confidencial, uso interno, clasificado, documentos reservados
  et: konfidentsiaalne, mitteavalik, asutusesiseseks kasutamiseks
  fi: luottamuksellinen, salassa pidettävä, ei-julkinen, luottamuksellisen, ei-julkisen
  fr: confidentiel, non public, usage interne
  ga: faoi rún, neamhphoiblí
  hr: povjerljiv, interni, nejavan
  hu: bizalmas, nem nyilvános, belső használatú
  it: riservato, confidenziale, uso interno, documenti interni
  lt: konfidencialus, neviešas, vidaus naudojimui
  lv: konfidenciāls, ierobežotas pieejamības, iekšējai lietošanai
  mt: kunfidenzjali, mhux pubbliku
  nl: vertrouwelijk, niet openbaar, intern gebruik
  pl: poufny, niejawny, do użytku wewnętrznego
  pt: confidencial, uso interno, documentos reservados
  ro: confidențial, nepublic, uz intern
  sk: dôverný, neverejný, interný
  sl: zaupno, interno, nejavno
  sv: konfidentiell, intern användning
  see: access request, privacy

for the public sector:
  bg: за публичния сектор, за общини, за администрации
  cs: pro veřejný sektor, pro obce, pro úřady
  da: til det offentlige, til kommuner
  de: für Behörden, für Kommunen, für die Verwaltung
  el: για τον δημόσιο τομέα, για δήμους
  en: public sector customers, government customers
  es: clientes públicos, compradores públicos
  et: avalikule sektorile, omavalitsustele
  fi: julkiselle sektorille, kunnille, viranomaisille
  fr: pour le secteur public, clients publics, acheteurs publics
  ga: don earnáil phoiblí, d'údaráis áitiúla
  hr: za javni sektor, za općine, za tijela javne vlasti
  hu: közszférának, önkormányzatoknak, hatóságoknak
  it: clienti pubblici, settore pubblico allargato
  lt: viešajam sektoriui, savivaldybėms
  lv: publiskajam sektoram, pašvaldībām
  mt: għas-settur pubbliku, għall-awtoritajiet pubbliċi
  nl: voor overheden, voor gemeenten, voor de publieke sector
  pl: dla sektora publicznego, dla gmin, dla urzędów
  pt: clientes públicos, compradores públicos
  ro: clienți publici, cumpărători publici
  sk: pre verejný sektor, pre obce, pre úrady
  sl: za javni sektor, za občine, za javne organe
  sv: för offentlig sektor, för kommuner, för myndigheter
  see: public administration, municipality, public procurement

for businesses:
  bg: за фирми, бизнес клиенти, корпоративни клиенти, бизнес, за предприемачи, за бизнеса, B2B
  cs: pro firmy, firemní zákazníci, B2B, byznys, pro podnikatele, podnikání
  da: til erhverv, erhvervskunder, B2B
  de: Geschäftskunden, für Unternehmen, für Firmen, B2B
  el: για επιχειρήσεις, εταιρικοί πελάτες, B2B
  en: business customers, B2B, corporate customers, business use
  es: clientes corporativos, B2B, uso empresarial, clientes empresariales
  et: ettevõtetele, ärikliendid, B2B
  fi: yrityksille, yritysasiakkaat, B2B
  fr: clients professionnels, B2B, professionnels, usage professionnel
  ga: do ghnólachtaí, custaiméirí gnó
  hr: za tvrtke, poslovni korisnici, B2B, biznis, za poduzetnike, poslovni
  hu: cégeknek, üzleti ügyfelek, B2B
  it: clienti business, B2B, clientela aziendale
  lt: verslui, verslo klientai, B2B
  lv: uzņēmumiem, biznesa klienti, B2B
  mt: għan-negozji, klijenti tan-negozju
  nl: voor bedrijven, zakelijke klanten, B2B
  pl: dla firm, klienci biznesowi, B2B, biznes, dla biznesu, dla przedsiębiorców
  pt: clientes empresariais, B2B, uso empresarial
  ro: clienți business, B2B, clienți corporativi
  sk: pre firmy, firemní zákazníci, B2B, biznis, pre podnikateľov, podnikanie
  sl: za podjetja, poslovne stranke, B2B, biznis, za podjetnike, poslovni
  sv: för företag, företagskunder, B2B
  see: company, small business, customer

non-profit:
  bg: с нестопанска цел, нестопанска организация
  cs: neziskový, neziskové, dobročinný, charitativní
  da: almennyttig, nonprofit
  de: gemeinnützig, nicht gewinnorientiert, für Vereine
  el: μη κερδοσκοπικός, μη κερδοσκοπική οργάνωση
  en: non-profit, not-for-profit, charitable
  es: sin ánimo de lucro, sin fines de lucro
  et: mittetulunduslik, kasumit mittetaotlev
  fi: voittoa tavoittelematon, yleishyödyllinen, yleishyödyllisen
  fr: à but non lucratif, sans but lucratif
  ga: neamhbhrabúsach
  hr: neprofitan, neprofitna organizacija
  hu: nonprofit, közhasznú
  it: senza scopo di lucro, non profit, no profit
  lt: ne pelno, pelno nesiekiantis
  lv: bezpeļņas
  mt: mingħajr skop ta' qligħ
  nl: zonder winstoogmerk, non-profit, liefdadig
  pl: non-profit, organizacja non-profit, niekomercyjny
  pt: sem fins lucrativos
  ro: nonprofit, fără scop lucrativ
  sk: neziskový
  sl: neprofiten, neprofitna organizacija
  sv: ideell, icke-vinstdrivande
  see: association, free of charge

price index:
  bg: индекс на цените, ценова динамика, история на цените
  cs: cenový index, vývoj cen, historie cen
  da: prisindeks, prisudvikling, prishistorik
  de: Preisindex, Preisentwicklung, Preisverlauf
  el: εξέλιξη τιμών, ιστορικό τιμών
  en: price index, price trends, price history
  es: índice de precios, evolución de precios, histórico de precios
  et: hinnaindeks, hindade muutus, hinnaajalugu, hinnaindeksi
  fi: hintaindeksi, hintakehitys, hintahistoria, hintakehityksen
  fr: indice des prix, évolution des prix, historique des prix
  ga: praghasinnéacs, treochtaí praghsanna
  hr: indeks cijena, kretanje cijena
  hu: árindex, árak alakulása, ártörténet, ártörténetek
  it: indice dei prezzi, andamento dei prezzi, storico prezzi
  lt: kainų indeksas, kainų pokytis, kainų pokyčio
  lv: cenu indekss, cenu izmaiņas
  mt: indiċi tal-prezzijiet, xejriet tal-prezzijiet
  nl: prijsindex, prijsontwikkeling, prijsverloop
  pl: indeks cen, zmiany cen, historia cen
  pt: índice de preços, evolução dos preços
  ro: indice de preț, evoluția prețurilor, istoric prețuri
  sk: cenový index, vývoj cien, história cien
  sl: indeks cen, gibanje cen
  sv: prisindex, prisutveckling, prishistorik
  see: price, inflation, cost of living

emergency:
  bg: спешен случай, спешно, неотложен, спешен, авариен, неотложни, аварийни
  cs: nouzový, naléhavý, urgentní, nouze, akutní
  da: akut, hastende, nødsituation, nødstilfælde
  de: Notfall, dringend, eilig, Notdienst, Notfallnummer
  el: επείγον, έκτακτη ανάγκη, έκτακτος, επειγόντως
  en: emergency, urgent, immediate
  es: emergencia, urgente, inmediato
  et: hädaolukord, kiireloomuline, pakiline, kiire abi, hädaolukorrad, avariiline, kiireloomulise
  fi: hätätilanne, kiireellinen, hätä, kiire, hätätapaus, hätätilanteen, kiireellisen
  fr: urgence, urgent, immédiat
  ga: éigeandáil, práinneach, práinn, práinne, éigeandála
  hr: hitan slučaj, ?hitno, hitan, hitni slučajevi, nužda
  hu: vészhelyzet, sürgős, vészhelyzetek, baj
  it: emergenza, urgente, immediato, urgenza, immediatamente
  lt: skubus atvejis, neatidėliotinas, kritinis atvejis, skubi pagalba, avarinė tarnyba
  lv: ārkārtas situācija, steidzams, avārijas situācija
  mt: emerġenza, urġenti, urġenza
  nl: noodgeval, dringend, spoed, ?nood, noodgevallen, spoedgeval
  pl: nagły wypadek, pilny, awaryjny, nagły
  pt: emergência, urgente, imediato
  ro: urgență, urgent, imediat
  sk: núdzový, naliehavý, urgentný, núdza, akútny
  sl: nujen primer, nujno, sila, nujni primeri
  sv: nödsituation, brådskande, akut, nödläge, nödfall, bråttom, krissituation
  see: emergency services, round-the-clock service

comparison:
  bg: сравнение, сравняване, сравнителен анализ, сравнявам, съпоставка, сравнения
  cs: srovnání, porovnání, benchmarking, porovnat, srovnat, srovnávat
  da: sammenligning, benchmarking, sammenligne, forskel
  de: Vergleich, vergleichen, Städtevergleich, Benchmarking, Unterschied, versus
  el: σύγκριση, συγκριτική ανάλυση, συγκρίνω, συγκρίσεις
  en: comparison, compare, benchmarking, versus
  es: comparación, comparar, análisis comparativo, comparaciones, comparado, versus
  et: võrdlus, võrdlemine, võrdlusanalüüs, võrdlema, võrdle, võrdlemise, võrdlusanalüüsi
  fi: vertailu, vertailla, vertailutieto, ?ero, vertailutiedon
  fr: comparaison, comparer, analyse comparative, comparer des offres, versus
  ga: comparáid, tagarmharcáil, tagarmharcála
  hr: usporedba, usporediti, usporedna analiza, uspoređivati
  hu: összehasonlítás, összehasonlító elemzés, összehasonlítani, különbség
  it: confronto, confrontare, analisi comparativa
  lt: palyginimas, palyginti, lyginamoji analizė, palygink
  lv: salīdzinājums, salīdzināšana, salīdzinošā analīze, salīdzināt
  mt: tqabbil, paragun, analiżi komparattiva, qabbel, tqabbel
  nl: vergelijking, vergelijken, verschil, versus
  pl: porównanie, porównać, analiza porównawcza, porównywać, zestawić
  pt: comparação, comparar, análise comparativa, comparações, versus
  ro: comparație, comparare, analiză comparativă
  sk: porovnanie, porovnať, benchmarking, porovnávať, zrovnať
  sl: primerjava, primerjati, primerjalna analiza, primerjava ponudb
  sv: jämförelse, jämföra, benchmarking, jämför, skillnad
  see: price comparison, ranking, indicator

hourly rate:
  bg: почасова ставка, дневна ставка, хонорар, цена на час, колко на час, надник
  cs: hodinová sazba, denní sazba, honorář, sazba, hodinovka, kolik za hodinu, hodinových sazeb
  da: timepris, dagspris, honorar, timeløn, konsulentpris
  de: Stundensatz, Tagessatz, Honorar, Stundenlohn
  el: ωριαία αμοιβή, ημερήσια αμοιβή
  en: hourly rate, day rate, professional fee, daily rate, price per hour
  es: tarifa por hora, honorarios, tarifa diaria, precio por hora, minuta
  et: tunnihind, päevahind, honorar, tunnitasu, tunnihinna, tunnihindu, päevahinna
  fi: tuntihinta, tuntiveloitus, päivähinta, tuntipalkka, tuntitaksa, palkkio, tuntiveloituksen
  fr: taux horaire, tarif journalier, honoraires, tarif horaire, TJM
  ga: ráta in aghaidh na huaire, ráta laethúil
  hr: satnica, cijena sata, honorar, cijena po satu, koliko po satu, dnevnica
  hu: óradíj, napidíj, honorárium, órabér, honoráriumok
  it: tariffa oraria, tariffa giornaliera, onorario, prezzo orario, parcella, paga oraria
  lt: valandinis įkainis, dienos įkainis, honoraras, valandos kaina, valandinis atlygis
  lv: stundas likme, dienas likme, honorārs
  mt: rata fis-siegħa, rata ta' kuljum
  nl: uurtarief, dagtarief, honorarium, uurloon, uurtarieven, dagtarieven
  pl: stawka godzinowa, stawka dzienna, honorarium, stawka, ile za godzinę, stawek godzinowych, stawek dziennych
  pt: preço por hora, honorários, tarifa diária, valor hora
  ro: tarif orar, tarif zilnic, onorariu, preț pe oră, tarif pe oră
  sk: hodinová sadzba, denná sadzba, honorár, sadzba, hodinovka, koľko za hodinu, hodinových sadzieb
  sl: urna postavka, dnevna postavka, honorar, urna cena, koliko na uro, tarifa dela
  sv: timpris, timarvode, dagspris, timlön, timtaxa, konsultarvode, arvode
  see: price, consulting, pricing model

unit price:
  bg: единична цена, цена на брой, цена без ДДС
  cs: jednotková cena, cena za kus, cena bez DPH
  da: enhedspris, stykpris, pris ekskl. moms
  de: Stückpreis, Einzelpreis, Nettopreis, Grundpreis
  el: τιμή μονάδας, καθαρή τιμή, καθαρή αξία
  en: unit price, price per unit, net price
  es: precio unitario, precio por unidad, precio neto
  et: ühikuhind, tükihind, netohind, ühikuhinna, ühikuhindu, tükihinna, tükihindu
  fi: yksikköhinta, kappalehinta, nettohinta
  fr: prix unitaire, prix à l'unité, prix hors taxes
  ga: praghas aonaid, glanphraghas, glanphraghais
  hr: jedinična cijena, cijena po komadu, neto cijena
  hu: egységár, darabár, nettó ár
  it: prezzo unitario, prezzo al pezzo, prezzo netto
  lt: vieneto kaina, vnt. kaina, kaina be PVM
  lv: vienības cena, cena par gabalu, cena bez PVN
  mt: prezz għal kull unità, prezz nett
  nl: eenheidsprijs, stukprijs, nettoprijs, eenheidsprijzen, stukprijzen, nettoprijzen
  pl: cena jednostkowa, cena za sztukę, cena netto
  pt: preço unitário, preço por unidade, preço líquido
  ro: preț unitar, preț pe bucată, preț net
  sk: jednotková cena, cena za kus, cena bez DPH, jednotkových cien
  sl: cena na enoto, cena na kos, neto cena
  sv: enhetspris, styckpris, nettopris, pris per styck, jämförpris
  see: price, bulk order

bulk order:
  bg: поръчка на едро, минимално количество, отстъпка за количество, големи количества
  cs: hromadná objednávka, minimální odběr, množstevní sleva, velké množství, velkoodběr, hromadných objednávek
  da: storkøb, mængderabat, minimumsordre
  de: Großbestellung, Mengenrabatt, Mindestbestellmenge, Sammelbestellung
  el: μαζική παραγγελία, ελάχιστη ποσότητα παραγγελίας
  en: bulk order, volume discount, minimum order quantity
  es: pedido al por mayor, descuento por volumen, pedido mínimo
  et: hulgitellimus, koguseallahindlus, minimaalne tellimus, hulgitellimused, koguseallahindlused
  fi: suurtilaus, määräalennus, vähimmäistilaus, suurtilauksen, määräalennuksen
  fr: commande en gros, remise sur quantité, quantité minimale de commande
  ga: mórordú, lascaine toirte, mórordaithe
  hr: veća narudžba, količinski popust, minimalna narudžba, kupnja na veliko
  hu: nagy tételű rendelés, mennyiségi kedvezmény, minimális rendelés
  it: ordine all'ingrosso, sconto quantità, ordine minimo
  lt: didmeninis užsakymas, kiekio nuolaida, minimalus užsakymas
  lv: vairumpasūtījums, apjoma atlaide, minimālais pasūtījums
  mt: ordni bl-ingrossa, skont fuq il-volum
  nl: bulkbestelling, volumekorting, minimale afname
  pl: zamówienie hurtowe, rabat ilościowy, minimalne zamówienie, zakup hurtowy, większa ilość
  pt: encomenda em quantidade, desconto de quantidade, encomenda mínima
  ro: comandă en gros, reducere de volum, comandă minimă
  sk: hromadná objednávka, množstevná zľava, minimálny odber, veľké množstvo, veľkoodber, hromadných objednávok
  sl: količinsko naročilo, količinski popust, minimalno naročilo, nakup na veliko
  sv: storbeställning, mängdrabatt, minsta orderkvantitet
  see: wholesale, order, discount

response time:
  bg: време за реакция, време за отговор
  cs: doba odezvy, reakční doba podpory
  da: svartid, responstid
  de: Reaktionszeit, Antwortzeit, Entstörzeit
  el: χρόνος απόκρισης, χρόνος ανταπόκρισης
  en: response time, resolution time, support hours
  es: tiempo de respuesta, tiempo de resolución
  et: reageerimisaeg, vastamisaeg, reageerimisaja, vastamisaja
  fi: vasteaika, vastausaika, ratkaisuaika, vasteajan, vastausajan
  fr: temps de réponse, délai d'intervention, délai de résolution
  ga: am freagartha
  hr: vrijeme odziva, vrijeme odgovora
  hu: válaszidő, reakcióidő
  it: tempo di risposta, tempo di risoluzione
  lt: reagavimo laikas, atsako laikas
  lv: reaģēšanas laiks, atbildes laiks
  mt: ħin ta' rispons
  nl: reactietijd, responstijd, oplostijd
  pl: czas reakcji, czas odpowiedzi
  pt: tempo de resposta, tempo de resolução
  ro: timp de răspuns, timp de reacție
  sk: doba odozvy, reakčný čas
  sl: odzivni čas, čas odziva
  sv: svarstid, responstid, åtgärdstid
  see: service level agreement, technical support, fast

maintenance window:
  bg: планова профилактика, планирано прекъсване
  cs: plánovaná odstávka, plánovaná údržba, plánovaných odstávek
  da: servicevindue, planlagt vedligeholdelse
  de: Wartungsfenster, geplante Wartung
  el: προγραμματισμένη συντήρηση, παράθυρο συντήρησης
  en: maintenance window, planned maintenance, scheduled downtime
  es: ventana de mantenimiento, mantenimiento programado
  et: hooldusaken, plaaniline hooldus, hooldusakna
  fi: huoltokatko, huoltoikkuna
  fr: fenêtre de maintenance, maintenance planifiée
  ga: fuinneog chothabhála, cothabháil sceidealta
  hr: planirano održavanje, termin održavanja
  hu: tervezett karbantartás, karbantartási ablak
  it: finestra di manutenzione, manutenzione programmata
  lt: planiniai priežiūros darbai, planinė priežiūra
  lv: plānota apkope, plānotie uzturēšanas darbi
  mt: manutenzjoni ppjanata
  nl: onderhoudsvenster, gepland onderhoud
  pl: okno serwisowe, planowana przerwa techniczna, okien serwisowych
  pt: janela de manutenção, manutenção programada
  ro: fereastră de mentenanță, întreținere planificată
  sk: plánovaná odstávka, plánovaná údržba, plánovaných odstávok
  sl: načrtovano vzdrževanje, vzdrževalno okno
  sv: servicefönster, planerat underhåll
  see: availability, service outage, service level agreement

contract penalty:
  bg: неустойка, договорна неустойка
  cs: smluvní pokuta, penále
  da: konventionalbod, bod ved misligholdelse
  de: Vertragsstrafe, Pönale, Servicegutschrift
  el: ποινική ρήτρα
  en: contract penalty, service credits, liquidated damages
  es: penalización contractual, cláusula penal
  et: leppetrahv
  fi: sopimussakko, viivästyssakko
  fr: pénalité contractuelle, pénalité de retard, clause pénale
  ga: pionós conartha
  hr: ugovorna kazna
  hu: kötbér
  it: penale contrattuale, clausola penale
  lt: netesybos, sutartinė bauda
  lv: līgumsods
  mt: penali kuntrattwali
  nl: contractuele boete, boetebeding
  pl: kara umowna
  pt: penalização contratual, cláusula penal
  ro: penalitate contractuală, clauză penală
  sk: zmluvná pokuta, penále
  sl: pogodbena kazen
  sv: avtalsvite, vite
  see: contract, service level agreement

non-commercial use:
  bg: некомерсиална употреба, за лична употреба
  cs: nekomerční použití, pro osobní potřebu
  da: ikke-kommerciel brug, privat brug
  de: nicht kommerzielle Nutzung, private Nutzung, nur für Forschung
  el: μη εμπορική χρήση, προσωπική χρήση
  en: non-commercial use, personal use, research use only
  es: uso personal, uso privado
  et: mitteäriline kasutus, isiklik kasutus
  fi: ei-kaupallinen käyttö, yksityiskäyttö
  fr: usage non commercial, utilisation non commerciale, usage personnel
  ga: úsáid neamhthráchtála, úsáid phearsanta
  hr: nekomercijalna uporaba, osobna uporaba
  hu: nem kereskedelmi felhasználás, magáncélú felhasználás
  it: uso personale, uso privato, noncommerciale
  lt: nekomercinis naudojimas, asmeninis naudojimas
  lv: nekomerciāla izmantošana, personīgai lietošanai
  mt: użu mhux kummerċjali, użu personali
  nl: niet-commercieel gebruik, persoonlijk gebruik
  pl: użytek niekomercyjny, użytek osobisty
  pt: uso pessoal, uso privado
  ro: utilizare necomercială, uz personal
  sk: nekomerčné použitie, na osobné použitie
  sl: nekomercialna uporaba, osebna uporaba
  sv: icke-kommersiell användning, privat bruk
  see: commercial use, licence, open licence

attribution:
  bg: посочване на източника, признание на авторството
  cs: uvedení autora, uvedení zdroje, citace dat
  da: kildeangivelse, navngivelse
  de: Quellenangabe, Quellenvermerk, Zitierhinweis
  el: αναφορά πηγής, αναφορά δημιουργού, αναφορά προέλευσης
  en: attribution, source credit, citation
  es: atribución, cita de la fuente, reconocimiento de autoría, mención de autoría
  et: autorile viitamine, allikale viitamine
  fi: lähdemaininta, nimeäminen, viittaustieto, nimeämisen, viittaustiedon
  fr: attribution, mention de la source, citation des données
  ga: sannadh, lua foinse
  hr: navođenje izvora, imenovanje autora
  hu: forrásmegjelölés, nevezd meg
  it: attribuzione, citazione della fonte
  lt: šaltinio nurodymas, priskyrimas
  lv: atsauce uz avotu, atsaukšanās uz avotu
  mt: attribuzzjoni, referenza għas-sors
  nl: naamsvermelding, bronvermelding
  pl: uznanie autorstwa, podanie źródła
  pt: atribuição, menção da fonte, citação da fonte
  ro: atribuire, menționarea sursei
  sk: uvedenie autora, uvedenie zdroja
  sl: navedba vira, priznanje avtorstva
  sv: källhänvisning, erkännande, källangivelse
  see: open licence, copyright

royalty:
  bg: лицензионно възнаграждение, авторски хонорар
  cs: licenční poplatek, autorský honorář
  da: licensafgift, royalties
  de: Lizenzgebühr, Tantiemen
  el: δικαιώματα εκμετάλλευσης, τέλη αδειοδότησης
  en: royalties, licence fee, licensing fee
  es: regalías, canon de licencia, derechos de licencia
  et: litsentsitasu, autoritasu
  fi: lisenssimaksu, rojalti, rojallin
  fr: redevance de licence, droits de licence, royalties
  ga: ríchíosanna, táille ceadúnais
  hr: licencijska naknada, tantijeme
  hu: licencdíj, jogdíj
  it: diritti di licenza, canone di licenza, royalty
  lt: licencinis mokestis, autorinis atlyginimas
  lv: licences maksa, autoratlīdzība
  mt: royalties, tariffa tal-liċenzja
  nl: licentievergoeding, royalty's
  pl: opłata licencyjna, tantiemy
  pt: royalties, direitos de licenciamento
  ro: redevență, taxă de licență
  sk: licenčný poplatok, autorský honorár
  sl: licenčnina, tantieme
  sv: licensavgift, royalty
  see: licence, copyright, fee

parking fee:
  bg: такса за паркиране, цена на паркиране
  cs: parkovné, cena parkování
  da: parkeringstakst, pris for parkering, p-takst, parkeringspriser, parkeringsbillet, betale parkering
  de: Parkgebühren, Parktarif, Parkschein, Parkkosten, Parkuhr, Parkticket, Parkeinnahmen
  el: τέλος στάθμευσης, τιμή πάρκινγκ
  en: parking fee, parking charges, parking tariff
  es: tarifa de aparcamiento, precio del parking
  et: parkimistasu, parkimise hind, parkimise hinna
  fi: pysäköintimaksu, parkkimaksu, parkkilippu, pysäköinnin hinta
  fr: tarif de stationnement, prix du parking
  ga: táille pháirceála
  hr: naknada za parkiranje, cijena parkiranja
  hu: parkolási díj, parkolójegy, mobilparkolás
  it: tariffa parcheggio, costo del parcheggio
  lt: parkavimo mokestis, parkavimo kaina, parkavimo mokesčio
  lv: stāvvietas maksa, autostāvvietas cena
  mt: tariffa tal-parkeġġ
  nl: parkeertarief, parkeergeld, parkeerkosten, parkeertarieven, parkeerkaartje, parkeerprijs, parkeerprijzen
  pl: opłata parkingowa, opłata za parkowanie
  pt: tarifa de estacionamento, preço do estacionamento
  ro: taxă de parcare, tarif de parcare
  sk: parkovné, cena parkovania
  sl: parkirnina, cena parkiranja
  sv: parkeringsavgift, parkeringstaxa, p-avgift, betala parkering, parkeringsbiljett
  see: parking, fee, parking permit

household bills:
  bg: битови сметки, такса смет, цена на водата, сметки за дома, битови разходи
  cs: platby za služby, cena vody, poplatek za odpad, složenky, poplatky za byt
  da: vandpris, forbrugsregninger, renovationsgebyr, vandregning, fællesudgifter, affaldsgebyr
  de: Nebenkosten, Wasserpreis, Müllgebühr, Betriebskosten, Wasserkosten, Wasserrechnung, Nebenkostenabrechnung
  el: λογαριασμοί κοινής ωφέλειας, τιμή νερού, λογαριασμός νερού, λογαριασμοί
  en: household bills, utility costs, water price, waste charges, utility bills
  es: facturas del hogar, precio del agua, tasa de basuras, facturas de casa, recibo del agua, gastos de vivienda, gastos del hogar
  et: kommunaalkulud, vee hind, prügiveo hind
  fi: asumiskulut, veden hinta, jätemaksu, vesimaksu, vesilasku, hoitovastike
  fr: charges locatives, prix de l'eau, taxe d'ordures ménagères, ?charges, charges de logement, provisions sur charges
  ga: billí tí, praghas uisce, táillí dramhaíola
  hr: režije, cijena vode, naknada za odvoz otpada, računi za režije, troškovi stanovanja
  hu: vízdíj, szemétdíj, vízszámla, rezsiköltség, közüzemi számla
  it: bollette, costo dell'acqua, TARI, tassa rifiuti, spese di casa
  lt: komunaliniai mokesčiai, vandens kaina, rinkliava už atliekas
  lv: komunālie maksājumi, ūdens cena, maksa par atkritumiem
  mt: kontijiet tad-dar, prezz tal-ilma
  nl: woonlasten, waterprijs, afvalstoffenheffing, waterrekening, rioolheffing, gemeentelijke belastingen, waterprijzen
  pl: opłaty za media, cena wody, opłata za śmieci, rachunki domowe, opłaty za mieszkanie
  pt: contas domésticas, preço da água, taxa de resíduos, despesas da casa, conta de água e luz, contas da casa
  ro: facturi la utilități, prețul apei, taxă de salubritate, ?întreținere, cheltuieli de întreținere, ?utilități
  sk: poplatky za bývanie, cena vody, poplatok za odpad, inkaso za byt, poplatky za byt
  sl: stroški bivanja, cena vode, komunalne storitve, položnice
  sv: hushållsräkningar, vattenpris, sophämtningsavgift, vattenräkning, sopavgift, driftkostnad, VA-taxa
  see: cost of living, electricity price, rent

contract renewal:
  bg: подновяване на договор, минимален срок на договора
  cs: prodloužení smlouvy, minimální doba smlouvy
  da: kontraktforlængelse, bindingsperiode, forlænge aftale, forlængelse, uden binding
  de: Vertragsverlängerung, Mindestlaufzeit, ohne Mindestlaufzeit, verlängern, Verlängerung
  el: ανανέωση σύμβασης, ελάχιστη διάρκεια σύμβασης
  en: contract renewal, minimum term, no minimum contract, renew contract, cancel anytime
  es: renovación de contrato, permanencia mínima, sin permanencia, renovar contrato, permanencia
  et: lepingu pikendamine, minimaalne lepinguperiood
  fi: sopimuksen uusiminen, määräaikainen sopimus, jatkaa sopimusta, sopimuksen jatkaminen
  fr: renouvellement de contrat, durée minimale, sans engagement
  ga: athnuachan conartha, íostéarma conartha
  hr: produljenje ugovora, minimalno trajanje ugovora
  hu: szerződéshosszabbítás, hűségidő, hűségidő nélkül, hosszabbítás, szerződést meghosszabbítani
  it: rinnovo del contratto, durata minima, senza vincoli
  lt: sutarties pratęsimas, minimalus sutarties terminas
  lv: līguma pagarināšana, minimālais līguma termiņš
  mt: tiġdid tal-kuntratt, terminu minimu
  nl: contractverlenging, minimale looptijd, zonder verplichting, verlengen
  pl: przedłużenie umowy, minimalny okres umowy, bez zobowiązań
  pt: renovação de contrato, fidelização, sem fidelização, renovar contrato, fidelizações, período de fidelização
  ro: reînnoirea contractului, durată minimă, fără obligații, prelungire contract
  sk: predĺženie zmluvy, viazanosť, bez viazanosti
  sl: podaljšanje pogodbe, vezava, brez vezave
  sv: avtalsförlängning, bindningstid, utan bindningstid, förlänga avtal, förlängning
  see: contract, cancellation, subscription

price transparency:
  bg: ценова прозрачност, скрити разходи
  cs: transparentní ceny, skryté náklady
  da: prisgennemsigtighed, skjulte omkostninger
  de: Preistransparenz, versteckte Kosten
  el: διαφάνεια τιμών, κρυφές χρεώσεις
  en: price transparency, hidden costs
  es: transparencia de precios, costes ocultos
  et: hinna läbipaistvus, varjatud kulud
  fi: hintojen läpinäkyvyys, piilokulut
  fr: transparence des prix, coûts cachés
  ga: trédhearcacht praghsanna, costais fholaithe
  hr: transparentnost cijena, skriveni troškovi
  hu: átlátható árak, rejtett költségek
  it: trasparenza dei prezzi, costi nascosti, costi occulti
  lt: kainų skaidrumas, paslėptos išlaidos
  lv: cenu pārredzamība, slēptās izmaksas
  mt: trasparenza fil-prezzijiet, spejjeż moħbija
  nl: prijstransparantie, verborgen kosten
  pl: przejrzystość cen, ukryte koszty
  pt: transparência de preços, custos ocultos
  ro: transparența prețurilor, costuri ascunse
  sk: transparentné ceny, skryté náklady, transparentných cien
  sl: preglednost cen, skriti stroški
  sv: pristransparens, dolda kostnader
  see: price, price comparison, cost calculator

inflation:
  bg: инфлация, поскъпване, инфлационен, инфлационни
  cs: inflace, míra inflace, zdražování
  da: inflation, inflationsrate, prisstigning
  de: Inflation, Inflationsrate, Teuerung, Teuerungsrate, Preissteigerung, Preiserhöhung
  el: πληθωρισμός, πληθωρισμού ποσοστό, ΔΤΚ
  en: inflation, inflation rate, rising prices, price rises, price increase
  es: inflación, tasa de inflación, subida de precios, IPC, encarecimiento
  et: inflatsioon
  fi: inflaatio, hintojen nousu, kallistuminen, hinnankorotus, kallistumisen, hinnankorotuksen
  fr: inflation, taux d'inflation, hausse des prix, augmentation des prix
  ga: boilsciú, ráta boilscithe, boilscithe
  hr: inflacija, stopa inflacije, poskupljenje
  hu: infláció, inflációs ráta, drágulás, áremelkedés, áremelés
  it: inflazione, tasso di inflazione, caro prezzi, aumento dei prezzi, rincari
  lt: infliacija
  lv: inflācija
  mt: inflazzjoni
  nl: inflatie, inflatiecijfer, prijsstijging, duurder
  pl: inflacja, wzrost cen
  pt: inflação, taxa de inflação, subida dos preços, aumento dos preços, IPC
  ro: inflație, rata inflației, scumpiri, creșterea prețurilor, scumpire
  sk: inflácia, miera inflácie, zdražovanie, inflácií
  sl: inflacija, stopnja inflacije, podražitve, draženje
  sv: inflation, inflationstakt, prisökning, prishöjning, dyrare
  see: price index, cost of living, economy
