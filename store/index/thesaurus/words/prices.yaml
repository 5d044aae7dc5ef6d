# Prices and terms: buying, renting, licences, service levels, and general words of requests.

price:
  bg: цена, цени, ценоразпис, колко струва, ценови, ценова листа
  cs: cena, ceník, ceny, kolik stojí, cenový
  da: pris, priser, prisliste, hvad koster, prisoplysning, koster
  de: Preis, Preise, Preisliste, kostet, Preisangabe, wie teuer
  el: τιμή, τιμές, τιμοκατάλογος
  en: price, prices, price list, pricing, pricelist
  es: precio, precios, lista de precios, cuánto vale, tarifario, cuánto cuesta
  et: hind, hinnad, hinnakiri, kui palju maksab, hinnakirjad
  fi: hinta, hinnat, hinnasto, paljonko maksaa, hinnoittelu, mitä maksaa
  fr: prix, liste de prix, tarifs, combien coûte, combien ça coûte
  ga: praghas, praghsanna, liosta praghsanna, praghais
  hr: cijena, cijene, cjenik, koliko košta, cijena usluge, cjenici
  hu: ár, árak, árlista, mennyibe kerül, árjegyzék, mibe kerül
  it: prezzo, prezzi, listino prezzi, listino, tariffario, quanto costa
  lt: kaina, kainos, kainoraštis, kainininkas, kainynas, kainoraščio
  lv: cena, cenas, cenrādis, cik maksā, izcenojumi, cenrāži
  mt: prezz, prezzijiet, lista tal-prezzijiet, kemm jiswew, kemm jiswa
  nl: prijs, prijzen, prijslijst, tarief, hoe duur, wat kost het
  pl: cena, ceny, cennik, ile kosztuje
  pt: preço, preços, lista de preços, tabela de preços, quanto custa
  ro: preț, prețuri, listă de prețuri, ?tarif
  sk: cena, ceny, cenník, koľko stojí, cenový, cien
  sl: cena, cene, cenik, koliko stane, cenovni
  sv: pris, priser, prislista, vad kostar, prisuppgift, prissättning, ?kostar
  see: cost, pricing model, price comparison, cheap, price list
  see ga: costas seirbhíse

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
  bg: евтин, изгоден, достъпна цена, най-евтин, по-евтин, ниска цена, изгодни, най-добра цена
  cs: levný, levně, výhodný, nejlevnější, levněji, nízká cena, nejlepší cena
  da: billig, prisbillig, økonomisk fordelagtig, lav pris, lavpris, billigste pris
  de: günstig, billig, preiswert, preisgünstig, Schnäppchen, billigster Anbieter
  el: φθηνός, χαμηλή τιμή, φτηνός, χαμηλού κόστους, ?οικονομικό, φθηνότερη τιμή
  en: cheap, affordable, low-cost, inexpensive, cheaper, cheapest, low price, best price, cheapest price
  es: barato, asequible, bajo coste, low cost, a buen precio, mejor precio
  et: odav, soodne, taskukohane, odavaim, soodsaim, soodsad, taskukohase
  fi: halpa, edullinen, kohtuuhintainen, halvin, edulliset, huokea, kohtuuhintaisen, halvimmat hinnat
  fr: pas cher, bon marché, abordable, moins cher, petit prix, bas prix, à moindre coût, meilleur prix
  ga: inacmhainne, ar chostas íseal, ?saor, ísealchostais, praghas íseal
  hr: jeftin, povoljan, pristupačna cijena, najjeftiniji, jeftiniji, niska cijena, najbolja cijena
  hu: olcsó, kedvező árú, megfizethető, legolcsóbb, alacsony ár, olcsóbb, legolcsóbb ajánlat
  it: a basso costo, conveniente, low cost, prezzi bassi, poco costoso, risparmio prezzo, ?economico, a buon mercato, miglior prezzo
  lt: pigus, nebrangus, įperkamas
  lv: lēts, izdevīgs, pieejama cena, lētākais, lētāks
  mt: irħis, bi prezz baxx, irħas, rħis, orħos, bir-roħs
  nl: goedkoop, voordelig, betaalbaar, goedkoopste, lage prijs, budgetvriendelijk, goedkoopste aanbieder
  pl: tani, niedrogi, przystępna cena, tanio, najtańszy, najtaniej, najlepsza cena
  pt: barato, preço acessível, baixo custo, baixo preço, melhor preço
  ro: ieftin, preț accesibil, cost redus, prețuri mici, preț mic, cel mai bun preț
  sk: lacný, lacno, výhodný, najlacnejší, lacnejšie, nízka cena, nízkych cien, najlepšia cena
  sl: poceni, ugoden, cenovno dostopen, najcenejši, cenejši, nizka cena, najboljša cena
  sv: billig, prisvärd, förmånlig, lågt pris, lågpris
  see: price, discount, free of charge, price comparison, affordable

discount:
  bg: отстъпка, намаление, промоция, намаления
  cs: sleva, akční nabídka, akční ceny, akčních nabídek
  da: rabat, tilbudspris, kampagnepris
  de: Rabatt, Sonderangebot, Angebote
  el: έκπτωση, εκπτώσεις, προσφορά τιμής, ?προσφορές
  en: discount, special offer, reduced price, ?deals
  es: descuento, oferta especial, rebaja, ?oferta, ?promoción
  et: allahindlus, soodustus, sooduspakkumine, allahindlused, soodustused
  fi: alennus, tarjoushinta, ale, alennukset, tarjoukset
  fr: remise, réduction de prix, promotion commerciale, ?réduction, promo
  ga: lascaine, lacáiste, lascainí, sladmhargadh, tairiscint speisialta
  hr: popust, sniženje, akcijska cijena, akcija
  hu: árengedmény, akció, akciós, akciók, leértékelés
  it: sconto, offerta speciale, ?offerta, promozione
  lt: nuolaida, akcinė kaina, akcija prekėms
  lv: atlaide, īpašais piedāvājums, atlaižu
  mt: skont, offerta speċjali, sale, offerta
  nl: korting, aanbieding
  pl: rabat, zniżka, promocja, zniżek, okazja
  pt: desconto, promoção, promoções
  ro: reducere de preț, discount, ofertă specială, ?reducere, ?reduceri, promoție
  sk: zľava, akciová ponuka
  sl: popust, znižanje, akcijska ponudba, akcija, znižano
  sv: rabatt, specialerbjudande, nedsatt pris, rea, erbjudande
  see: cheap, coupon, clearance sale, discount card, price, bulk order
  see el: ευκαιρία
  see et: kampaania
  see sv: kampanj

coupon:
  bg: ваучер, купон
  cs: slevový kupon, kupon
  da: rabatkode, kupon
  de: Gutschein, Rabattcode, Einkaufsgutschein
  el: κουπόνι, εκπτωτικό κουπόνι
  en: coupon, voucher, promo code
  es: cupón, código descuento, ?vale, bonos comercio, bono consumo
  et: sooduskood
  fi: alennuskoodi, kuponki
  fr: bon d'achat, code promo
  ga: dearbhán, dearbháin
  hr: kupon
  hu: kupon, kuponkód
  it: buono sconto, codice sconto, voucher
  lt: kuponas
  lv: kupons
  mt: vawċer, vawċers
  nl: kortingscode, waardebon, kortingsbon
  pl: kupon, ?bon, voucher
  pt: vale de desconto, cupão, código de desconto
  ro: cupon
  sk: zľavový kupón, kupón
  sl: kupon
  sv: rabattkod, kupong
  see: discount, clearance sale
  broader: discount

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
  see: price, online shop, purchasing, to rent, to sell, auction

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
  fr: vendre, vente, à vendre, mettre en vente, vends
  ga: díol, ar díol, díolaim
  hr: prodati, na prodaju, prodavati, prodaje se
  hu: eladni, eladó termék, eladó, árulni
  it: vendere, vendita, in vendita, vendo, mettere in vendita
  lt: parduoti, parduodama, parduodu
  lv: pārdot, pārdod
  mt: tbigħ, għall-bejgħ, jinbiegħ, inbigħ
  nl: verkopen, te koop, verkocht
  pl: sprzedać, na sprzedaż, sprzedawać, sprzedam, sprzedaję, sprzedanie, zbyć
  pt: vender, venda, à venda, vendo, vende-se, pôr à venda
  ro: vinde, vânzare, de vânzare, vând, vând online
  sk: predať, na predaj, predávať, predám, predáva sa
  sl: prodati, naprodaj, prodam, prodajati, na prodaj
  sv: sälja, till salu
  see: sales, to buy, data monetisation, for sale, auction
  see fr: revendre
  see it: rivendere
  see pt: revender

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
  see: rent, leasing, subscription, to buy, sharing economy

data monetisation:
  bg: продажба на данни, монетизация на данни, търговия с данни
  cs: prodej dat, monetizace dat, obchod s daty
  da: salg af data, datahandel
  de: Datenverkauf, Datenhandel, Datenmonetarisierung
  el: πώληση δεδομένων, εμπορία δεδομένων
  en: selling data, buying data, data trading, data monetization, data monetisation
  es: venta de datos, monetización de datos
  et: andmete müük, andmekaubandus, andmete müügi
  fi: datan myynti, datan kaupallistaminen
  fr: monétisation des données, vente de données, achat de données, valorisation des données
  ga: díol sonraí, trádáil sonraí
  hr: prodaja podataka, monetizacija podataka
  hu: adatértékesítés, adatkereskedelem, adatkereskedelmi
  it: monetizzazione dei dati, vendita di dati, acquisto dati, valorizzazione dei dati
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
  see: digital marketplace, to sell, licence, data economy

subscription:
  bg: абонамент, абонаментен план, месечна такса, абонирам се
  cs: předplatné, abonmá, předplatit
  da: abonnement, månedsabonnement, abonnere
  de: Abonnement, Abo, Monatsabo, Abos, abonnieren
  el: συνδρομή, μηνιαία συνδρομή, συνδρομητικός
  en: subscription, monthly subscription, monthly plan, subscribe
  es: suscripción, abono mensual, cuota mensual, suscribirse, ?cuota
  et: tellimusteenus, püsitellimus, kuutasu, abonement, tellimusteenused, püsitellimused
  fi: jatkuva tilaus, kuukausimaksu, kestotilaus, kuukausitilaus, tilausmaksu, kestotilauksen, kuukausitilauksen
  fr: abonnement, formule mensuelle
  ga: síntiús míosúil, suibscríbhinn
  hr: pretplata, mjesečna pretplata, mjesečna naknada
  hu: előfizetés, havidíj, előfizetni
  it: abbonamento, canone mensile
  lt: prenumerata, abonementas, mėnesinis mokestis, prenumeruoti
  lv: abonements, abonēšana, mēneša maksa, abonēt, abonenta maksa
  mt: abbonament, sottoskrizzjoni, subscription
  nl: abonnement, maandabonnement, abonneren, abo
  pl: abonament, subskrypcja, opłata miesięczna, prenumerata
  pt: subscrição, assinatura mensal, mensalidade, subscrever, assinar, assinatura anual, ?assinatura
  ro: abonament, abonament lunar, abonare, mă abonez
  sk: predplatné, mesačný paušál, abonmán
  sl: naročnina, mesečna naročnina, abonma
  sv: abonnemang, prenumeration, månadsabonnemang, abonnera, prenumerera
  see: pricing model, contract, software licence, membership fee
  see cs: měsíční platba, členství měsíčně, měsíčních plateb
  see el: συνδρομητής
  see ga: síntiúsóir, ballraíocht, síntiúsóirí, síntiúsóra, ballraíochta
  see mt: sħubija fi klabb
  see sk: členstvo mesačne

pricing model:
  bg: ценови модел, тарифа
  cs: cenový model, tarif, tarifní
  da: prismodel, takst
  de: Preismodell, Tarif
  el: μοντέλο τιμολόγησης
  en: pricing model, pricing plans
  es: modelo de precios
  et: hinnamudel, hinnapakett, hinnamudeli
  fi: hinnoittelumalli
  fr: modèle tarifaire, grille tarifaire
  ga: samhail phraghsála
  hr: cjenovni model, tarifa
  hu: árazási modell, díjcsomag
  it: modello di prezzo
  lt: kainodaros modelis, tarifas
  lv: cenu modelis, tarifs
  mt: mudell tal-ipprezzar
  nl: prijsmodel, tariefmodel
  pl: model cenowy, taryfa
  pt: modelo de preços, plano de preços
  ro: model de preț
  sk: cenový model, tarifa
  sl: cenovni model, tarifa
  sv: prismodell, prissättningsmodell
  see: price, pay per use, flat rate, subscription, cloud cost management, hourly rate
  see ro: tarif lunar

pay per use:
  bg: плащане според потреблението, такса според ползване
  cs: platba podle spotřeby
  da: betaling efter forbrug, pay per use
  de: nutzungsbasierte Abrechnung, Pay per Use, Abrechnung nach Verbrauch, minutengenaue Abrechnung, verbrauchsabhängige Abrechnung
  el: πληρωμή ανά χρήση
  en: pay per use, pay-as-you-go, usage-based pricing
  es: pago por uso, pago por consumo, pay per use
  et: kasutuspõhine tasu
  fi: käyttöperusteinen hinnoittelu, pay per use
  fr: paiement à l'usage, paiement à l'utilisation, facturation à l'usage
  ga: íoc de réir úsáide
  hr: plaćanje po korištenju, plati po korištenju
  hu: használatalapú díjazás, pay per use
  it: pagamento a consumo, pay per use, tariffa a consumo, prezzo a consumo
  lt: mokėjimas už naudojimą
  lv: maksa par lietojumu
  mt: ħlas skont l-użu
  nl: betalen naar gebruik, pay per use
  pl: płatność za użycie, płać za użycie, płatność za zużycie
  pt: pagamento por utilização, pagar por utilização, pay per use
  ro: plată în funcție de utilizare, plată la utilizare, plătești cât folosești
  sk: platba podľa spotreby
  sl: plačilo po porabi, plačaj po porabi
  sv: betala per användning, pay per use
  see: pricing model, flat rate
  broader: pricing model

flat rate:
  bg: фиксирана цена
  cs: paušální cena
  da: fast pris
  de: Pauschalpreis, Flatrate, Festpreis
  el: σταθερή χρέωση
  en: flat rate, fixed price
  es: tarifa plana, tarifa fija
  et: fikseeritud hind
  fi: kiinteä hinta
  fr: forfait
  ga: ráta comhréidh
  hr: paušal
  hu: átalánydíj, fix ár
  it: tariffa forfettaria, tariffa flat
  lt: fiksuota kaina
  lv: fiksēta maksa
  mt: rata fissa
  nl: vast tarief, vaste prijs
  pl: ryczałt
  pt: tarifa fixa
  ro: tarif fix
  sk: paušál
  sl: pavšal
  sv: fast pris, fastpris
  see: pricing model, pay per use
  broader: pricing model

fee:
  bg: такса, държавна такса, ?такси
  cs: poplatek, poplatky, sazebník
  da: gebyr, gebyrer, betalingspligtig, takstblad
  de: Gebühr, Gebühren, Gebührenordnung, Entgelt, gebührenpflichtig, kostenpflichtig
  el: τέλη, παράβολο, ?τέλος, τέλη δήμου
  en: fee, fees, charges
  es: tasa, tasas, tarifas, ?cuotas, tasa administrativa
  et: lõiv, riigilõiv, teenustasu, tasu
  fi: maksut, palvelumaksu, taksa, maksullinen, käyttömaksu, maksullisen
  fr: redevance, frais, droits à payer
  ga: táille, táillí, muirear, muirir
  hr: pristojba, naknada, pristojbe
  hu: díjszabás, illeték, fizetős, illetékek, díjköteles, ?díjak
  it: tariffa, tariffe, canone
  lt: rinkliava, įkainiai, įkainis, įmoka, mokestis už paslaugą
  lv: nodeva, maksa par pakalpojumu, nodevas
  mt: tariffa, miżata, tariffi
  nl: leges, vergoeding, tarieven, heffing, betaalde dienst, retributie
  pl: opłata, opłaty, należność
  pt: taxas, emolumentos, tarifário, ?taxa
  ro: taxă, taxe
  sk: poplatok, poplatky, sadzobník
  sl: pristojbina, taksa, nadomestilo
  sv: avgift, avgifter, taxa, avgiftsbelagd
  see: price, tax, cost, tuition fee, sales commission
  see fr: frais de dossier
  see mt: dritt tal-applikazzjoni, ħlas tal-applikazzjoni
  see pl: składka, składek
  see sv: betaltjänstavgift

sales commission:
  bg: комисиона, комисионна
  cs: provize
  da: provision
  de: Provision
  el: ?προμήθεια
  en: ?commission
  es: comisiones
  et: vahendustasu
  fi: provisio
  fr: ?commission
  ga: ?coimisiún
  hr: provizija
  hu: jutalék
  it: ?commissione
  lt: komisiniai
  lv: komisijas maksa
  mt: ?kummissjoni
  nl: provisie
  pl: prowizja
  pt: ?comissão, ?comissões
  ro: comision, comisioane
  sk: provízia, provízií
  sl: provizija
  sv: provision
  see: fee, tuition fee

price comparison:
  bg: сравнение на цени, сравняване на цени, сравни цени
  cs: srovnání cen, srovnávač cen, porovnat ceny
  da: prissammenligning, sammenligne priser
  de: Preisvergleich, Preisvergleichsportal, Preise vergleichen
  el: σύγκριση τιμών, συγκρίνω τιμές
  en: price comparison, compare prices, price comparison site, compare quotes
  es: comparación de precios, comparador de precios, comparador
  et: hinnavõrdlus, hinnavõrdlused, võrdle hindu
  fi: hintavertailu, vertaa hintoja
  fr: comparateur de prix, comparaison de prix, comparateur, comparateurs
  ga: comparáid praghsanna
  hr: usporedba cijena, usporediti cijene
  hu: ár-összehasonlítás, árösszehasonlító, árakat összehasonlítani
  it: confronto prezzi, comparatore di prezzi, comparatore
  lt: kainų palyginimas, palyginti kainas
  lv: cenu salīdzinājums, cenu salīdzināšana, salīdzināt cenas
  mt: tqabbil tal-prezzijiet, qabbel il-prezzijiet
  nl: prijsvergelijking, prijzen vergelijken, prijs vergelijken
  pl: porównanie cen, porównywarka cen, porównywarka, porównać ceny, porównywarek
  pt: comparação de preços, comparador de preços, comparador
  ro: comparare prețuri, comparator de prețuri, comparator
  sk: porovnanie cien, porovnávač cien, porovnať ceny
  sl: primerjava cen, primerjati cene
  sv: prisjämförelse, jämföra priser, jämför priser
  see: price, comparison, cheap
  see bg: pazaruvaj
  see cs: Heureka
  see da: Pricerunner
  see de: Check24
  see el: Skroutz
  see fi: Hintaopas
  see hr: Nabava.net
  see hu: Árukereső
  see lt: Kaina24
  see lv: Salidzini.lv
  see nl: Independer
  see pl: Ceneo
  see pt: KuantoKusta
  see sk: Heureka
  see sl: ceneje.si
  see sv: Pricerunner, Prisjakt

quote:
  bg: оферта, ценова оферта, оферти, ?предложение, ?запитване
  cs: cenová nabídka, nezávazná nabídka, ?poptávka, ?nabídka, kalkulace ceny, nacenění, cenových nabídek
  da: pristilbud, tilbudsgivning, ?tilbud, indhente tilbud, prisoverslag, prisforespørgsel, ?forespørgsel
  de: Kostenvoranschlag, Preisangebot, ?Angebot, Angebot einholen, Preisanfrage, Offerte, ?Anfrage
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
  nl: offerte, prijsopgave, offerteaanvraag, offertes, offerte aanvragen
  pl: oferta cenowa, wycena, zapytanie ofertowe, kosztorys, ?oferta, wycenić
  pt: pedido de orçamento, cotação de preço, orçamento grátis
  ro: ofertă de preț, cerere de ofertă, deviz, cer ofertă, deviz estimativ, ?ofertă
  sk: cenová ponuka, nezáväzná ponuka, ?dopyt, ?ponuka, ocenenie práce, kalkulácia ceny
  sl: predračun, ponudba cene, ?povpraševanje, ?ponudba, povpraševanje za ceno
  sv: offert, prisförslag, offertförfrågan, begära offert, prisförfrågan
  see: price, call for tenders, purchasing, cost calculator
  see bg: количествена сметка

auction:
  bg: аукцион, търг с наддаване, наддаване
  cs: aukce, dražba, aukční, dražit, aukce online, dražeb
  da: auktion, bortauktionere
  de: Auktion, Versteigerung, versteigern
  el: δημοπρασία, πλειστηριασμός, δημοπρασίες
  en: auction, bidding
  es: subasta, puja
  et: oksjon, enampakkumine, enampakkumised
  fi: huutokauppa, nettihuutokauppa
  fr: vente aux enchères, enchères
  ga: ceant
  hr: dražba, aukcija, licitacija
  hu: árverés, aukció, licit, aukciók, licitálni
  it: asta, aste, all'asta
  lt: aukcionas, varžytynės
  lv: izsole
  mt: irkant
  nl: veiling, veilen, openbare verkoop
  pl: aukcja, licytacja, przetarg na sprzedaż, licytować
  pt: leilão, hasta pública, leilões
  ro: licitație cu strigare, vânzare la licitație, licitații online, strigare
  sk: aukcia, dražba, aukčný, dražiť, aukcií, dražieb
  sl: dražba, avkcija, licitacija, javna dražba
  sv: auktion, auktionera
  see: to buy, to sell
  see da: Lauritz
  see de: eBay
  see fi: Huuto.net
  see fr: commissaire-priseur
  see pt: leilões judiciais
  see ro: licitații executări silite
  see sv: Tradera

trial version:
  bg: пробна версия, безплатен пробен период, демо, пробен период, тествам, trial, изпробвам
  cs: zkušební verze, bezplatná zkouška, demo, vyzkoušet, zkušební doba, na zkoušku, trial
  da: prøveversion, gratis prøveperiode, demo, prøv gratis, testversion, afprøve, demoversion
  de: Testversion, kostenlos testen, Probeabo, Demo, ausprobieren, Testzugang, Demoversion
  el: δοκιμαστική έκδοση, δωρεάν δοκιμή, δοκιμή, demo
  en: trial version, free trial, demo, test account, try for free, ?try, ?trial
  es: versión de prueba, prueba gratuita, demostración, demo, probar gratis, prueba gratis, período de prueba
  et: prooviversioon, tasuta prooviperiood, demo, prooviperiood
  fi: kokeiluversio, ilmainen kokeilu, demo, kokeile ilmaiseksi, testiversio, kokeilujakso
  fr: version d'essai, essai gratuit, démonstration, démo, période d'essai
  ga: leagan trialach, triail saor in aisce
  hr: probna verzija, besplatno probno razdoblje, demo, isprobati, proba, trial, probni period
  hu: próbaverzió, ingyenes próba, demó, kipróbálni, ingyen kipróbálható, tesztverzió
  it: versione di prova, prova gratuita, demo, ?prova, periodo di prova, provare gratis, demo gratuita
  lt: bandomoji versija, nemokamas išbandymas, demo, bandomasis laikotarpis, išbandyti nemokamai
  lv: izmēģinājuma versija, bezmaksas izmēģinājums, demo, izmēģināt bez maksas, izmēģinājuma periods
  mt: verżjoni ta' prova, prova b'xejn, free trial, demo
  nl: proefversie, gratis proefperiode, demo, uitproberen, testversie, demoversie, gratis proberen
  pl: wersja próbna, bezpłatny okres próbny, demo, wypróbować, okres próbny, trial, test za darmo
  pt: versão de teste, teste gratuito, demonstração, demo, experimentar grátis, período experimental, teste grátis
  ro: versiune de încercare, perioadă de probă gratuită, demo, probă gratuită, demo gratuit, versiune demo, testare gratuită
  sk: skúšobná verzia, bezplatná skúšobná doba, demo, vyskúšať, na skúšku, trial
  sl: preizkusna različica, brezplačni preizkus, demo, preizkus, poskusna verzija, trial, preizkusiti
  sv: provversion, gratis provperiod, demo, prova gratis, testversion, testa gratis, demoversion
  see: free of charge, subscription, probation period
  see el: δωρεάν έκδοση
  see lt: nemokama versija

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
  bg: отворен лиценз
  cs: otevřená licence
  da: åben licens, åbne licenser, fri licens
  de: offene Lizenz, freie Lizenz
  el: ανοικτή άδεια
  en: open licence, open license, free licence
  es: licencia abierta, licencia libre
  et: avatud litsents, vaba litsents, avatud litsentsi
  fi: avoin lisenssi, vapaa lisenssi, avoimet lisenssit
  fr: licence ouverte, licence libre
  ga: ceadúnas oscailte
  hr: otvorena licencija, otvorena dozvola
  hu: nyílt licenc, szabad licenc
  it: licenza aperta, licenza libera
  lt: atviroji licencija, atvira licencija
  lv: atvērtā licence, atklātā licence
  mt: liċenzja miftuħa
  nl: open licentie, vrije licentie, open licenties
  pl: otwarta licencja, wolna licencja
  pt: licença aberta, licença livre
  ro: licență deschisă, licență liberă, licențe deschise
  sk: otvorená licencia, slobodná licencia
  sl: odprta licenca, prosta licenca
  sv: öppen licens, fri licens, öppna licenser
  see: Creative Commons, CC BY, licence, open data, commercial use, attribution
  see fr: Etalab
  see it: IODL
  broader: licence

Creative Commons:
  bg: Creative Commons, Криейтив Комънс
  cs: Creative Commons
  da: Creative Commons
  de: Creative Commons
  el: Creative Commons
  en: Creative Commons
  es: Creative Commons
  et: Creative Commons
  fi: Creative Commons
  fr: Creative Commons
  ga: Creative Commons
  hr: Creative Commons
  hu: Creative Commons
  it: Creative Commons
  lt: Creative Commons
  lv: Creative Commons
  mt: Creative Commons
  nl: Creative Commons
  pl: Creative Commons
  pt: Creative Commons
  ro: Creative Commons
  sk: Creative Commons
  sl: Creative Commons
  sv: Creative Commons
  see: open licence, CC BY, CC0
  broader: open licence

CC BY:
  bg: CC BY
  cs: CC BY
  da: CC BY
  de: CC BY
  el: CC BY
  en: CC BY
  es: CC BY
  et: CC BY
  fi: CC BY
  fr: CC BY
  ga: CC BY
  hr: CC BY
  hu: CC BY
  it: CC BY
  lt: CC BY
  lv: CC BY
  mt: CC BY
  nl: CC BY
  pl: CC BY
  pt: CC BY
  ro: CC BY
  sk: CC BY
  sl: CC BY
  sv: CC BY
  see: Creative Commons, open licence, attribution
  broader: Creative Commons

terms of use:
  bg: общи условия, условия за ползване, условия, правила за ползване
  cs: podmínky užití, obchodní podmínky, podmínky použití, podmínky, VOP, pravidla užívání, obchodních podmínek
  da: brugsbetingelser, vilkår, handelsbetingelser, brugsvilkår, betingelser, forretningsbetingelser
  de: Nutzungsbedingungen, AGB, Geschäftsbedingungen, Allgemeine Geschäftsbedingungen
  el: όροι χρήσης, γενικοί όροι, όροι χρήσης υπηρεσίας
  en: terms of use, terms and conditions, terms of service, ?terms, conditions of use, general terms
  es: condiciones de uso, términos y condiciones, condiciones generales, condiciones de servicio, términos de uso, condiciones de venta, términos de servicio
  et: kasutustingimused, üldtingimused, kasutajatingimused, tingimused, lepingutingimused
  fi: käyttöehdot, yleiset ehdot, sopimusehdot, käyttöehto, ?ehdot
  fr: conditions d'utilisation, CGU, conditions générales, CGV, conditions générales d'utilisation
  ga: téarmaí úsáide, téarmaí agus coinníollacha, coinníollacha
  hr: uvjeti korištenja, opći uvjeti, ?uvjeti, pravila korištenja
  hu: felhasználási feltételek, ÁSZF, általános szerződési feltételek
  it: condizioni d'uso, termini e condizioni, condizioni generali, condizioni di utilizzo, termini di servizio, condizioni di vendita
  lt: naudojimo sąlygos, bendrosios sąlygos, sąlygos
  lv: lietošanas noteikumi, izmantošanas noteikumi, nosacījumi
  mt: termini tal-użu, termini u kundizzjonijiet, kundizzjonijiet, terms and conditions
  nl: gebruiksvoorwaarden, algemene voorwaarden
  pl: warunki korzystania, regulamin usługi, warunki użytkowania, regulamin, warunki umowy
  pt: termos de utilização, condições de utilização, termos e condições, termos de uso, condições gerais, termos de serviço, condições de venda
  ro: termeni și condiții, condiții de utilizare, termeni de utilizare, ?termeni, condiții generale, condiții de folosire
  sk: podmienky používania, obchodné podmienky, VOP, ?podmienky
  sl: pogoji uporabe, splošni pogoji, ?pogoji, pravila uporabe
  sv: användarvillkor, villkor, allmänna villkor, användningsvillkor, avtalsvillkor
  see: licence, contract
  see fi: toimitusehdot
  see pl: OWU

contract:
  bg: договор, договори, договорен, контракт, договорни
  cs: smlouva, smlouvy, smluvní, kontrakt, smluv
  da: kontrakt, aftale
  de: Vertrag
  el: σύμβαση, συμβόλαιο, συμφωνία, συμφωνητικό
  en: contract, contracts, contractual, ?agreement
  es: contrato, contratos, contractual, firmar contrato
  et: leping, kokkulepe
  fi: sopimus, sopimukset
  fr: contrat, contractuel, signer un contrat
  ga: conradh, conarthaí, comhaontú, conartha, comhaontaithe
  hr: ugovor, ugovori, ugovorni
  hu: szerződés, szerződni, megállapodás
  it: contratto, contratti, contrattuale, firmare un contratto
  lt: sutartis, susitarimas, sutarčių
  lv: līgums, vienošanās
  mt: kuntratt, ftehim
  nl: contract, overeenkomst
  pl: umowa, kontrakt
  pt: contrato, contratos, contratual, assinar contrato
  ro: contract, contracte, contractual, semnare contract
  sk: zmluva, zmluvy, zmluvný, kontrakt
  sl: pogodba, pogodbeni
  sv: avtal, kontrakt
  see: terms of use, service level agreement, cancellation, framework agreement, contract term

framework agreement:
  bg: рамков договор
  cs: rámcová smlouva
  da: rammeaftale
  de: Rahmenvertrag, Rahmenvereinbarung
  el: συμφωνία-πλαίσιο
  en: framework agreement, framework contract
  es: acuerdo marco
  et: raamleping
  fi: puitesopimus, puitesopimukset
  fr: accord-cadre
  ga: creat-chomhaontú
  hr: okvirni sporazum
  hu: keretszerződés, keretmegállapodás
  it: accordo quadro
  lt: preliminarioji sutartis
  lv: vispārīgā vienošanās
  mt: ftehim qafas
  nl: raamovereenkomst, raamcontract
  pl: umowa ramowa
  pt: acordo-quadro
  ro: acord-cadru
  sk: rámcová zmluva
  sl: okvirni sporazum
  sv: ramavtal
  see: contract, public procurement, contract term
  broader: contract

contract term:
  bg: срок на договора
  cs: doba trvání smlouvy
  da: aftaleperiode
  de: Vertragslaufzeit
  el: διάρκεια σύμβασης
  en: contract term
  es: duración del contrato
  et: lepinguperiood
  fi: sopimuskausi, sopimuskauden
  fr: durée du contrat
  ga: téarma conartha
  hr: trajanje ugovora
  hu: szerződés időtartama
  it: durata del contratto
  lt: sutarties trukmė
  lv: līguma termiņš
  mt: tul tal-kuntratt
  nl: contractduur
  pl: okres umowy
  pt: duração do contrato
  ro: durata contractului
  sk: doba trvania zmluvy
  sl: trajanje pogodbe
  sv: avtalstid
  see: contract, framework agreement

commercial use:
  bg: търговска употреба, търговско ползване, комерсиален, търговски цели, комерсиални
  cs: komerční využití, komerční použití, komerční
  da: kommerciel brug
  de: kommerzielle Nutzung, gewerbliche Nutzung
  el: εμπορική χρήση
  en: commercial use
  es: uso comercial, explotación comercial, fines comerciales
  et: äriline kasutus
  fi: kaupallinen käyttö
  fr: usage commercial, utilisation commerciale
  ga: úsáid tráchtála
  hr: komercijalna uporaba, komercijalni
  hu: kereskedelmi felhasználás
  it: uso commerciale, utilizzo commerciale, uso a fini commerciali
  lt: komercinis naudojimas
  lv: komerciāla izmantošana
  mt: użu kummerċjali
  nl: commercieel gebruik
  pl: użytek komercyjny, wykorzystanie komercyjne, komercyjny, cele komercyjne
  pt: uso comercial, utilização comercial, fins comerciais, uso com fins comerciais
  ro: utilizare comercială, scop comercial, uz comercial
  sk: komerčné použitie, komerčný
  sl: komercialna uporaba, komercialni
  sv: kommersiell användning
  see: licence, open licence, re-use of information, non-commercial use

re-use of information:
  bg: повторна употреба
  cs: opakované použití
  da: videreanvendelse
  de: Weiterverwendung
  el: περαιτέρω χρήση
  en: re-use, reuse of data
  es: reutilización de datos, reutilización
  et: taaskasutamine, andmete taaskasutus, taaskasutamise, andmete taaskasutused
  fi: uudelleenkäyttö
  fr: réutilisation des données
  ga: athúsáid sonraí
  hr: ponovna uporaba podataka
  hu: további felhasználás, adatok újrahasznosítása
  it: riutilizzo dei dati, riuso
  lt: pakartotinis naudojimas
  lv: atkalizmantošana
  mt: użu mill-ġdid
  nl: hergebruik van data
  pl: ponowne wykorzystywanie
  pt: reutilização de dados
  ro: reutilizarea datelor
  sk: opakované použitie
  sl: ponovna uporaba podatkov
  sv: vidareutnyttjande, återanvändning av data
  see: data reuse, commercial use, open licence, open data law
  broader: data reuse

cancellation:
  bg: прекратяване на договор, анулиране, прекратяване, отказвам се, анулирам
  cs: výpověď smlouvy, storno, výpověď, zrušit, vypovědět, zrušení
  da: opsigelse, annullering, opsige, afbestille, aflyse, opsige abonnement
  de: Kündigung, Stornierung, stornieren
  el: καταγγελία σύμβασης, ακύρωση, ακυρώνω, διακοπή συνδρομής
  en: cancellation, terminate contract, unsubscribe, cancel subscription
  es: cancelación, rescisión, cancelar, dar de baja, darse de baja
  et: lepingu lõpetamine, tühistamine, tühistama, loobumine, lepingu ülesütlemine, katkestamine
  fi: irtisanominen, peruutus, irtisanoa, peruuttaa, peruuttaminen, peruminen
  fr: résiliation, annulation, se désabonner
  ga: cealú, fógra foirceanta, cuir ar ceal, cealaithe
  hr: otkaz ugovora, raskid ugovora, otkazati, raskinuti, otkazivanje, storno
  hu: felmondás, lemondás, lemondani, felmondani, törölni foglalást
  it: disdetta, recesso, annullamento, disdire, cancellare abbonamento, recedere
  lt: sutarties nutraukimas, atšaukimas, atšaukti, atsisakyti, atsisakymas, nutraukti sutartį
  lv: līguma izbeigšana, atcelšana, atcelt, atteikties, lauzt līgumu
  mt: kanċellazzjoni, terminazzjoni, ikkanċella
  nl: opzegging, annulering
  pl: wypowiedzenie umowy, rezygnacja, wypowiedzieć umowę, wypowiedzenie, anulować
  pt: cancelamento, rescisão, anular, rescindir
  ro: reziliere, anulare, renunț la abonament, rezilia
  sk: výpoveď zmluvy, storno, výpoveď, zrušiť, vypovedať, zrušenie
  sl: odpoved pogodbe, preklic, odpoved, odpovedati, preklicati
  sv: uppsägning, avbeställning, säga upp, avboka, säga upp avtal
  see: contract, notice period, refund, right of withdrawal, returns, contract renewal

notice period:
  bg: срок на предизвестие, предизвестие
  cs: výpovědní lhůta
  da: opsigelsesvarsel
  de: Kündigungsfrist
  el: προθεσμία καταγγελίας
  en: notice period
  es: plazo de preaviso
  et: etteteatamistähtaeg
  fi: irtisanomisaika
  fr: délai de préavis
  ga: tréimhse fógra
  hr: otkazni rok
  hu: felmondási idő
  it: termine di preavviso
  lt: įspėjimo terminas
  lv: uzteikuma termiņš
  mt: perjodu ta' avviż
  nl: opzegtermijn
  pl: okres wypowiedzenia
  pt: prazo de aviso prévio
  ro: preaviz
  sk: výpovedná lehota
  sl: odpovedni rok
  sv: uppsägningstid
  see: cancellation, labour law, right of withdrawal, refund

refund:
  bg: връщане на пари
  cs: vrácení peněz
  da: tilbagebetaling
  de: Rückerstattung, Erstattung
  el: επιστροφή χρημάτων
  en: refund, reimbursement
  es: reembolso
  et: raha tagastamine
  fi: rahojen palautus
  fr: remboursement
  ga: aisíocaíocht, aisíocaíochtaí, aisíocaíochta
  hr: povrat novca
  hu: visszatérítés
  it: rimborso
  lt: pinigų grąžinimas
  lv: atmaksa
  mt: rifużjoni, rifond, refund
  nl: terugbetaling
  pl: zwrot pieniędzy, refundacja, zwrot kosztów
  pt: reembolso, devolução do dinheiro
  ro: rambursare, banii înapoi
  sk: vrátenie peňazí
  sl: vračilo denarja
  sv: återbetalning
  see: cancellation, right of withdrawal, notice period

right of withdrawal:
  bg: право на отказ, отказ от договор
  cs: odstoupení od smlouvy
  da: fortrydelsesret
  de: Widerruf, Widerrufsrecht
  el: υπαναχώρηση
  en: right of withdrawal
  es: derecho de desistimiento
  et: taganemisõigus
  fi: peruutusoikeus
  fr: délai de rétractation, droit de rétractation
  ga: ceart tarraingthe siar
  hr: pravo na odustanak
  hu: elállási jog
  it: diritto di recesso
  lt: teisė atsisakyti sutarties
  lv: atteikuma tiesības
  mt: dritt ta' reċess
  nl: herroeping, herroepingsrecht
  pl: odstąpienie od umowy
  pt: direito de livre resolução
  ro: drept de retragere
  sk: odstúpenie od zmluvy
  sl: odstop od pogodbe
  sv: ångerrätt
  see: cancellation, refund, notice period
  broader: consumer protection

guarantee:
  bg: гаранция, гаранционен срок, гаранционен, гаранционни
  cs: záruka, záruční doba, garance, záruční, garantovat
  da: garanti, reklamationsret, garanteret
  de: Garantie, Gewährleistung, garantiert
  el: εγγύηση, εγγύηση καλής λειτουργίας, εγγύηση προϊόντος
  en: guarantee, warranty
  es: garantía, garantizar
  et: garantii, garantiiaeg, garantiiaja
  fi: takuu, takuuaika, taattu, takuuajan
  fr: garantie, garantie légale
  ga: ráthaíocht, baránta, ráthaíochtaí, ráthaíochta
  hr: jamstvo, garancija, jamstveni rok, jamčiti
  hu: garancia, jótállás, szavatosság, garanciális, garanciák, garantált
  it: garanzia, garanzia legale
  lt: garantija, garantinis laikotarpis
  lv: garantija, garantijas laiks
  mt: garanzija, warranty
  nl: garantie, waarborg, garanties, gegarandeerd
  pl: gwarancja, rękojmia, gwarancyjny
  pt: garantia
  ro: garanție, garanție comercială
  sk: záruka, záručná doba, garancia, garantovať, záručný, garancií
  sl: garancija, garancijski rok, jamstvo, jamčiti
  sv: garanti, garantitid, garanterad
  see: contract, repair, returns
  see en: money-back guarantee
  see et: garantiiremont, garantiiremondi
  see lt: garantinis remontas
  see ro: garanție extinsă
  see sl: stvarna napaka

round-the-clock service:
  bg: денонощно, денонощна поддръжка, 24/7, 24 часа, нон стоп, денонощен
  cs: nonstop, nepřetržitě, 24/7, 24 hodin denně, 24 hodin, non-stop
  da: døgnåben, døgnet rundt, 24/7, 24 timer, døgnvagt, døgnservice
  de: rund um die Uhr, 24-Stunden-Service, 24/7, Tag und Nacht, durchgehend geöffnet
  el: όλο το εικοσιτετράωρο, 24/7, 24ωρο, 24 ώρες, νυχθημερόν
  en: round the clock, 24/7, 24 hours, 24 hours a day, 24h, day and night, always open
  es: las 24 horas, 24/7, servicio permanente, abierto 24 horas, 24h, día y noche
  et: ööpäevaringne, 24/7, 24h, 24 tundi, ööpäev läbi
  fi: ympärivuorokautinen, 24/7, vuorokauden ympäri, 24 h, yötä päivää, ympärivuorokautisen
  fr: 24h sur 24, 24/7, 7j/7, jour et nuit
  ga: ar feadh 24 uair, 24/7
  hr: non-stop, 24/7, 24 sata, nonstop, 0-24
  hu: éjjel-nappal, 24/7, nonstop, 0-24, 24 órás, éjjel-nappal nyitva
  it: 24 ore su 24, 24/7, h24, sempre aperto, 24h
  lt: visą parą, 24/7, 24 valandos, visą parą dirbanti, visą parą veikiantis
  lv: diennakts, 24/7, 24 stundas
  mt: 24 siegħa, 24/7, ftuħ 24 siegħa
  nl: dag en nacht, 24/7, 24 uur per dag, 24 uur open
  pl: całodobowy, 24/7, całą dobę, całodobowo, non stop, 24h, przez całą dobę
  pt: 24 horas por dia, 24/7, atendimento permanente, 24 horas, 24h, aberto 24 horas, dia e noite
  ro: non-stop, 24/7, permanent disponibil, nonstop, 24 din 24, 24h, deschis non-stop
  sk: nonstop, nepretržite, 24/7, 24 hodín denne, non-stop
  sl: neprekinjeno, 24/7, 24 ur, non-stop, nonstop
  sv: dygnet runt, 24/7, dygnet-runt-öppet, 24 timmar
  see: technical support, availability, opening hours, at night, emergency
  see de: Bereitschaftsdienst
  see fr: astreinte
  see hr: dežurstvo, cijeli dan
  see it: reperibilità
  see nl: nachtservice
  see sl: dežurna služba
  see sv: jourtjänst, jour, jouröppet

real-time:
  bg: в реално време, на живо, реално време
  cs: v reálném čase, realtime
  da: realtid, live, sandtid
  de: Echtzeit, in Echtzeit, live, Realtime
  el: σε πραγματικό χρόνο, πραγματικός χρόνος, ζωντανά δεδομένα, ζωντανά, live, real time
  en: real-time, real time, realtime, instant
  es: tiempo real, en tiempo real, datos en directo, al instante, instantáneo
  et: reaalajas, reaalaeg, reaalajaline, live andmed, reaalajalise
  fi: reaaliaikainen, reaaliaika, reaaliaikadata, live, reaaliaikaisesti, reaaliajan
  fr: en temps réel, données en direct, ?instantané
  ga: i bhfíor-am, sonraí beo, fíor-ama, fíor-am
  hr: u stvarnom vremenu, stvarno vrijeme, uživo podaci, real time, trenutačno
  hu: valós idejű, valós idő, élő adatok, real-time, ?élő
  it: tempo reale, in tempo reale, dati in diretta, ?live
  lt: realaus laiko, realiuoju laiku, realus laikas
  lv: reāllaika, reāllaikā, reāllaiks, live dati
  mt: ħin reali, f'ħin reali, live, bħalissa dirett
  nl: realtime, actuele data, live gegevens, live, real-time
  pl: w czasie rzeczywistym, czas rzeczywisty, na bieżąco, real time, na żywo
  pt: tempo real, em tempo real, dados ao vivo, instantâneo
  ro: timp real, în timp real, date live
  sk: v reálnom čase, reálny čas, živé dáta, realtime
  sl: v realnem času, realni čas, sproti, real time, v živo podatki
  sv: realtid, i realtid, live, realtidsuppdaterad
  see: real-time data, up to date, real-time analytics
  see bg: моментално
  see cs: okamžitě
  see lt: dabartinis
  see lv: tiešsaistes dati
  see sk: okamžite

up to date:
  general: true
  bg: актуален, актуални данни, най-нови данни, обновен, най-новите
  cs: aktuální, aktuální data, nejnovější, aktualizovaný
  da: aktuel, opdateret, nyeste, seneste, ajourført
  de: aktuell, aktuelle Daten, neueste, Aktualität, Stand heute
  el: επικαιροποιημένος, τρέχων, τελευταία στοιχεία, πρόσφατος, επίκαιρος, ενημερωμένος, τελευταία
  en: up to date, current, latest, updated, recent, newest
  es: actualizado, más reciente, datos actuales, últimos datos
  et: ajakohane, värske, praegune, uus info, uusim, viimane, aktuaalne
  fi: ajantasainen, ajankohtainen, uusin, viimeisin, ?tuore, päivitetty
  fr: à jour, actuel, dernières données, récent, actualisé, dernière version
  ga: cothrom le dáta, reatha, is déanaí, nuashonraithe
  hr: ažuran, aktualan, najnoviji, ažurirano
  hu: naprakész, aktuális, legfrissebb, ?friss, frissített, legújabb
  it: aggiornato, attuale, più recente, ultimo aggiornamento, ultimi dati
  lt: naujausias, atnaujintas, aktualus
  lv: aktuāls, jaunākie dati, atjaunināts, jaunākais, jaunākās, pašreizējs
  mt: aġġornat, attwali, l-aħħar data, riċenti
  nl: actueel, bijgewerkt, meest recente, nieuwste, recente, up-to-date
  pl: aktualny, najnowszy, zaktualizowany, bieżący
  pt: atualizado, mais recente, dados atuais, atuais, últimos dados
  ro: actualizat, actual, cele mai recente, ultimele date
  sk: aktuálny, najnovší, aktualizovaný
  sl: ažuren, aktualen, najnovejši, aktualno stanje
  sv: aktuell, uppdaterad, senaste, nyaste, färsk, senaste versionen
  see: real-time, update frequency, new
  see mt: l-aħħar aħbar

update frequency:
  bg: честота на обновяване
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
  see bg: актуализиране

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
  ga: laethúil, gach lá
  hr: dnevno, dnevni, svaki dan, svakodnevno
  hu: napi, naponta, minden nap
  it: giornaliero, quotidiano, ogni giorno
  lt: kasdien, kasdienis, dienos duomenys, kiekvieną dieną, dieninis
  lv: ikdienas, katru dienu, dienas dati
  mt: ta' kuljum, kuljum
  nl: dagelijks, elke dag, per dag
  pl: dzienny, codziennie, codzienny, każdego dnia, dobowy
  pt: diário, diariamente, todos os dias, diária
  ro: zilnic, în fiecare zi, cotidian
  sk: denný, denne, každý deň
  sl: dnevno, dnevni, vsak dan
  sv: daglig, dagligen, varje dag, per dag
  see: update frequency, hourly, weekly
  see ga: lae
  see mt: jum, ġurnata

hourly:
  general: true
  bg: почасово, ежечасно, часови данни
  cs: hodinový, každou hodinu, hodinová data, po hodině
  da: timeværdier, hver time, timebaseret
  de: stündlich, Stundenwerte, jede Stunde
  el: ωριαίος, κάθε ώρα, ωριαία στοιχεία, ανά ώρα
  en: hourly, every hour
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
  see de: minütlich
  see en: per minute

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
  hu: havi, havonta, minden hónapban, havonként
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
  see: update frequency, weekly, annual, seasonal
  see hu: hónap
  general: true

annual:
  bg: годишно, ежегодно, годишен
  cs: roční, ročně, každý rok, každoroční
  da: årlig, årligt, hvert år, om året, per år
  de: jährlich, jedes Jahr, pro Jahr, alljährlich
  el: ετήσιος, κάθε χρόνο, ετησίως, ετήσια
  en: annual, yearly, every year
  es: anual, cada año, anualmente
  et: iga-aastane, igal aastal, aastane, iga-aastase
  fi: vuosittainen, vuosittain, joka vuosi, vuodessa, vuosittaisen
  fr: annuel, chaque année, par an
  ga: bliantúil, gach bliain
  hr: godišnje, godišnji, svake godine
  hu: éves, évente, minden évben, évenkénti, évi
  it: annuale, ogni anno, annuo, all'anno
  lt: kasmet, kasmetinis, metinis
  lv: ikgadējs, katru gadu
  mt: annwali, kull sena
  nl: jaarlijks, elk jaar, per jaar
  pl: roczny, co rok, rocznie, coroczny, każdego roku
  pt: anual, anualmente, todos os anos, anuais
  ro: anual, în fiecare an
  sk: ročný, ročne, každý rok, každoročný
  sl: letno, letni, vsako leto
  sv: årlig, årligen, varje år, per år, årsvis
  see: update frequency, monthly, seasonal
  see el: έτος
  see ga: bliana
  see lt: metai
  general: true

small business:
  bg: малко предприятие, малки и средни предприятия, МСП, малка фирма, малък бизнес
  cs: malá firma, malé a střední podniky, MSP, drobný podnikatel, malý podnikatel
  da: lille virksomhed, små og mellemstore virksomheder, SMV, små virksomheder, mindre virksomhed
  de: Kleinunternehmen, Mittelstand, KMU, kleine Firma, kleine Unternehmen, Kleinbetrieb, Mittelständler
  el: μικρή επιχείρηση, μικρομεσαίες επιχειρήσεις, ΜΜΕ, μικρομεσαίοι
  en: small business, SME, small and medium-sized enterprises, SMEs, small company, small firms
  es: pequeña empresa, pyme, pymes, pequeña y mediana empresa, pequeño negocio
  et: väikeettevõte, väikese ja keskmise suurusega ettevõtted, VKE, väikeettevõtted, väikeettevõtja, väikefirma
  fi: pienyritys, pk-yritys, pienet ja keskisuuret yritykset, pienyritykset, pk-yritykset
  fr: petite entreprise, PME, TPE-PME, petites et moyennes
  ga: gnólacht beag, FBM, fiontair bheaga agus mheánmhéide, gnólachtaí beaga, gnó beag, FBManna
  hr: mala tvrtka, mala i srednja poduzeća, MSP, mala firma, mali poduzetnici
  hu: kisvállalkozás, kkv, kis- és középvállalkozások, kisvállalat, kisvállalkozó, kis cég
  it: piccola impresa, PMI, piccole e medie imprese
  lt: mažoji įmonė, smulkusis verslas, MVĮ, smulkus verslas, smulkios įmonės, SVV
  lv: mazais uzņēmums, mazie un vidējie uzņēmumi, MVU, mazie uzņēmumi, mazais bizness
  mt: negozju żgħir, SMEs, intrapriżi żgħar u medji, negozji żgħar, SME
  nl: kleine onderneming, mkb, kleinbedrijf, kmo, kleine bedrijven, klein bedrijf
  pl: mała firma, MŚP, małe i średnie przedsiębiorstwa
  pt: pequena empresa, PME, pequenas e médias empresas, pequeno negócio
  ro: firmă mică, IMM, întreprinderi mici și mijlocii, IMM-uri, afacere mică
  sk: malá firma, malé a stredné podniky, MSP, drobný podnikateľ, malý podnikateľ
  sl: malo podjetje, mala in srednja podjetja, MSP, mali podjetnik
  sv: småföretag, små och medelstora företag, litet företag, små företag, SMF, mindre företag
  see: company, startup, craftsman, microenterprise, sole proprietorship, self-employment
  see hr: obrtnik poduzetnik
  see it: PMI italiane, medie imprese
  see mt: self-employed negozju
  see nl: middenstand
  see pt: MEI
  broader: company

microenterprise:
  bg: микропредприятие
  cs: mikropodnik
  da: mikrovirksomhed
  de: Kleinstunternehmen
  el: μικροεπιχείρηση
  en: micro business, microenterprise
  es: microempresa
  et: mikroettevõte
  fi: mikroyritys
  fr: TPE, microentreprise
  ga: micrifhiontar
  hr: mikro poduzeće
  hu: mikrovállalkozás
  it: microimpresa
  lt: labai maža įmonė
  lv: mikrouzņēmums
  mt: mikrointrapriża
  nl: micro-onderneming
  pl: mikroprzedsiębiorstwo, mikrofirma
  pt: microempresa
  ro: microîntreprindere, microîntreprinderi
  sk: mikropodnik
  sl: mikro podjetje
  sv: mikroföretag
  see: small business, sole proprietorship
  see de: Kleingewerbe
  broader: small business

large company:
  bg: голямо предприятие, корпорация, голяма фирма, големи компании
  cs: velký podnik, korporace, velká firma
  da: stor virksomhed, storvirksomhed, enterprise
  de: Großunternehmen, Großkonzern, Enterprise, Großbetrieb, Großbetriebe
  el: μεγάλη επιχείρηση
  en: large company, corporation, big company, large enterprise
  es: gran empresa, grandes empresas, corporación, gran compañía, corporaciones
  et: suurettevõte, korporatsioon, suurettevõtted, suurfirma
  fi: suuryritys, suuryritykset, enterprise
  fr: grande entreprise, grand groupe
  ga: cuideachta mhór, corparáid, cuideachtaí móra
  hr: veliko poduzeće, korporacija, velike tvrtke, velika firma
  hu: nagyvállalat, nagyvállalatok, enterprise
  it: grande impresa, grande azienda, grandi imprese
  lt: didelė įmonė, korporacija, stambus verslas
  lv: lielais uzņēmums, korporācija, lielie uzņēmumi
  mt: kumpanija kbira, kumpaniji kbar
  nl: grootbedrijf, grote bedrijven, grootbedrijven, enterprise, grote ondernemingen
  pl: duże przedsiębiorstwo, korporacja, duże firmy, wielka firma, duże przedsiębiorstwa
  pt: grande empresa, corporação, grande grupo
  ro: companie mare, corporație, corporații, firmă mare
  sk: veľký podnik, korporácia, veľká firma, korporácií
  sl: veliko podjetje, korporacija, velika firma
  sv: storföretag, stora företag, enterprise, storbolag
  see: company, small business, multinational, corporate group
  see fr: ETI
  broader: company

multinational:
  bg: международна компания
  cs: nadnárodní společnost
  da: multinational virksomhed
  de: multinationales Unternehmen, multinationale Unternehmen
  el: πολυεθνική εταιρεία, πολυεθνική
  en: multinational
  es: multinacional
  et: rahvusvaheline ettevõte
  fi: monikansallinen yritys
  fr: multinationale
  ga: cuideachta ilnáisiúnta
  hr: multinacionalna tvrtka
  hu: multinacionális cég, multi
  it: multinazionale
  lt: tarptautinė įmonė
  lv: starptautisks uzņēmums
  mt: multinazzjonali, multinational
  nl: multinational
  pl: korporacja międzynarodowa
  pt: multinacional, multinacionais
  ro: multinațională
  sk: nadnárodná spoločnosť
  sl: multinacionalka
  sv: multinationellt företag
  see: large company, corporate group
  broader: large company

corporate group:
  bg: концерн
  cs: koncern
  da: koncern
  de: Konzern, Konzerne, Unternehmensgruppe
  el: όμιλος εταιρειών
  en: corporate group, business group
  es: grupo empresarial
  et: kontsern
  fi: konserni, konsernit
  fr: groupe industriel, groupe d'entreprises
  ga: grúpa cuideachtaí
  hr: koncern
  hu: konszern
  it: gruppo aziendale, gruppo di imprese
  lt: koncernas
  lv: koncerns
  mt: grupp ta' kumpaniji
  nl: concern
  pl: koncern, grupa kapitałowa
  pt: grupo empresarial
  ro: grup de firme
  sk: koncern
  sl: koncern
  sv: koncern
  see: large company, multinational
  broader: large company

provider:
  bg: доставчик на услуги, изпълнител на услуги, изпълнител
  cs: poskytovatel, poskytovatel služeb
  da: udbyder, tjenesteudbyder, serviceudbyder, tjenesteleverandør
  de: Anbieter, Dienstleister, Dienstanbieter, Dienstleisterin, Serviceanbieter
  el: πάροχος, πάροχος υπηρεσιών
  en: provider, service provider
  es: proveedor de servicios, prestador de servicios, suministrador de servicios
  et: pakkuja, teenusepakkuja, teenuseosutaja, osutaja
  fi: palveluntarjoaja, palveluntuottaja, tarjoaja
  fr: prestataire, fournisseur de services, prestataire de services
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
  see: supplier, European provider, consulting, reseller
  see el: παρέχω υπηρεσίες
  see fr: prestation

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
  see: IT consulting, financial advice, provider, consultant, hourly rate

outsourcing:
  bg: аутсорсинг, възлагане на външен изпълнител, външен изпълнител
  cs: outsourcing, externí dodavatel služeb, externí firma
  da: outsourcing, udlicitering, outsource, udlicitere
  de: Outsourcing, Auslagerung, Fremdvergabe, auslagern, outsourcen
  el: εξωτερική ανάθεση, outsourcing
  en: outsourcing, contracting out
  es: externalización, subcontratación, outsourcing, externalizar, subcontratar
  et: väljast tellimine, allhange, sisseostmine, outsourcing, allhanke, sisseostmise
  fi: ulkoistus, ulkoistaminen, ulkoistaa, ulkoistuksen, ulkoistamisen
  fr: externalisation, sous-traitance
  ga: foinsiú allamuigh
  hr: eksternalizacija, outsourcing, izdvajanje poslova
  hu: kiszervezés, outsourcing, kiszervezni
  it: esternalizzazione, outsourcing
  lt: užsakomosios paslaugos, veiklos perdavimas, autsorsingas, outsourcing
  lv: ārpakalpojums, ārpakalpojumi, outsourcing
  mt: esternalizzazzjoni, outsourcing
  nl: uitbesteding, outsourcing
  pl: outsourcing, zlecenie na zewnątrz, outsourcować, zewnętrzna firma
  pt: externalização, subcontratação de serviços, outsourcing, externalizar, terceirização, subcontratação, subcontratar
  ro: externalizare, outsourcing, externalizări
  sk: outsourcing, externé zabezpečenie, externá firma
  sl: zunanje izvajanje, izločanje dejavnosti, outsourcing, zunanji izvajalec
  sv: outsourcing, utkontraktering, utläggning, outsourca, lägga ut
  see: managed service, supplier, subcontractor
  see cs: externista
  see hr: vanjski suradnik
  see sk: externista

access request:
  bg: заявка за достъп
  cs: žádost o přístup
  da: anmodning om adgang, anmode om adgang
  de: Zugang beantragen, Zugriff anfragen, Zugang anfordern
  el: αίτημα πρόσβασης
  en: access request, request data, request access, ask for access
  es: solicitud de acceso, solicitar acceso, pedir acceso
  et: juurdepääsutaotlus, juurdepääsutaotlused
  fi: käyttölupahakemus, pyytää pääsyä, käyttölupahakemuksen
  fr: demande d'accès
  ga: iarratas ar rochtain
  hr: zahtjev za pristup
  hu: hozzáférési kérelem
  it: richiesta di accesso, richiedere accesso
  lt: prašymas dėl prieigos
  lv: piekļuves pieprasījums
  mt: talba għal aċċess
  nl: toegangsverzoek, toegang aanvragen
  pl: wniosek o dostęp
  pt: pedido de acesso, solicitar acesso
  ro: cerere de acces, cer acces, solicitare de acces
  sk: žiadosť o prístup
  sl: zahteva za dostop
  sv: begäran om åtkomst, ansöka om åtkomst, begära tillgång
  see: data sharing, licence, freely accessible, restricted access, confidential
  see da: få adgang
  see et: andmetele juurdepääs
  see fi: käyttölupa, käyttöluvan
  see nl: toegang tot data

restricted access:
  bg: ограничен достъп
  cs: omezený přístup
  da: begrænset adgang
  de: beschränkter Zugang
  el: περιορισμένη πρόσβαση
  en: restricted access
  es: acceso restringido
  et: piiratud juurdepääs
  fi: rajoitettu pääsy
  fr: accès restreint
  ga: rochtain shrianta
  hr: ograničen pristup
  hu: korlátozott hozzáférés
  it: accesso limitato
  lt: ribota prieiga
  lv: ierobežota piekļuve
  mt: aċċess ristrett
  nl: beperkte toegang
  pl: ograniczony dostęp
  pt: acesso restrito
  ro: acces restricționat
  sk: obmedzený prístup
  sl: omejen dostop
  sv: begränsad åtkomst
  see: access request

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
  see: open data, free of charge, open licence, access request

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
  hr: registracija korisnika, otvaranje računa, registrirati se, prijava, prijaviti se, registracija
  hu: regisztráció, fiók létrehozása, beiratkozás, regisztrálni, feliratkozás, fiókot létrehozni
  it: registrazione, iscrizione, creare un account, iscriversi
  lt: registracija, paskyros sukūrimas, registruotis, užsiregistruoti
  lv: reģistrācija, konta izveide, reģistrēties, piereģistrēties, reģistrēšanās
  mt: reġistrazzjoni, oħloq kont, irreġistra, reġistra, sign up
  nl: registratie, inschrijving, account aanmaken, registreren, account maken
  pl: rejestracja, założenie konta, ?zapis, zarejestrować się, zapisać się, rejestrować
  pt: registo de utilizador, inscrição, criar conta, inscrições, ?registo, fazer registo
  ro: înregistrare, înscriere, creare cont, mă înscriu, înregistrări, creez cont
  sk: registrácia, založenie účtu, registrovať sa, prihlásiť sa, prihláška, registrácií
  sl: registracija, ustvarjanje računa, vpis, registrirati se, prijava, prijaviti se
  sv: registrering, skapa konto, anmälan, registrera, registrera sig, anmäla sig
  see: login, application form
  see lv: pieteikšanās kursiem
  see sk: prihlásenie na kurz

online:
  bg: онлайн, през интернет, online, по интернет
  cs: online, přes internet
  da: online, via internettet
  de: online, im Internet, digital verfügbar
  el: διαδικτυακά, online, ηλεκτρονικά online
  en: online, via the internet
  es: en línea, online, telemático, on line
  et: veebis, interneti kaudu, online
  fi: verkossa, netissä
  fr: en-ligne, via internet
  ga: ar líne, tríd an idirlíon
  hr: na internetu, putem interneta, online, preko interneta
  hu: online, interneten
  it: online, via internet, on line, telematico
  lt: internetu, online
  lv: tiešsaistē, internetā, online
  mt: online, fuq l-internet, onlajn
  nl: online, via internet
  pl: online, przez internet, internetowo, przez sieć
  pt: em linha, online, telemático
  ro: online, on-line
  sk: online, cez internet
  sl: na spletu, prek spleta, online, spletno, prek interneta
  sv: på nätet, online
  see: digital service, internet, remotely, offline, self-service
  see cs: z domova

remotely:
  bg: дистанционно, от разстояние
  cs: na dálku
  da: remote
  de: remote
  el: εξ αποστάσεως
  en: remotely
  es: remotamente
  et: kaugteel
  fi: etänä
  fr: distanciel
  ga: go cianda
  hr: na daljinu
  hu: távolról
  it: da remoto
  lt: nuotoliniu būdu
  lv: attālināti
  mt: mill-bogħod
  nl: op afstand
  pl: zdalnie
  pt: remotamente
  ro: în regim remote
  sk: na diaľku
  sl: na daljavo
  sv: på distans
  see: online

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
  bg: национален, общонационален, в цялата страна, цялата страна, държавен, национални
  cs: národní, celostátní, celorepublikový, republikový
  da: national, landsdækkende, hele landet, nationalt
  de: bundesweit, landesweit, national
  el: εθνικός, πανελλαδικός, σε όλη τη χώρα, πανελλαδικά
  en: national, nationwide, countrywide
  es: nacional, a nivel nacional, nacionales, ?estatal
  et: üleriigiline, riiklik, üleriigilise
  fi: valtakunnallinen, kansallinen, koko maa, valtakunnalliset, kansallisen
  fr: national, à l'échelle nationale
  ga: náisiúnta, ar fud na tíre
  hr: nacionalni, državni, cijela zemlja
  hu: országos, nemzeti, egész országban
  it: nazionale, su scala nazionale, nazionali
  lt: nacionalinis, visos šalies, šalies mastu, valstybinis
  lv: valsts mēroga, nacionāls, visā valstī, valsts līmeņa, nacionālais
  mt: nazzjonali, madwar il-pajjiż
  nl: landelijk, nationaal, heel het land
  pl: krajowy, ogólnokrajowy, ogólnopolski, w całym kraju, ogólnopolskiego
  pt: nacional, a nível nacional, nacionais, país inteiro
  ro: național, la nivel național, în toată țara, naționale, națională
  sk: národný, celoštátny, celoslovenský
  sl: nacionalni, državni, vsa država
  sv: nationell, rikstäckande, hela landet, nationellt, riksomfattande
  see: local, Europe, region
  see bg: в цяла България
  see cs: v celé ČR, v Česku
  see da: hele Danmark
  see de: österreichweit, deutschlandweit
  see es: toda España
  see fi: koko Suomi
  see fr: France entière
  see hr: u cijeloj Hrvatskoj
  see it: in tutta Italia
  see lt: visoje Lietuvoje
  see lv: visa Latvija
  see mt: kullimkien f'Malta
  see nl: in heel Nederland
  see pl: w całej Polsce
  see pt: Portugal inteiro
  see ro: în toată România
  see sk: na celom Slovensku, na Slovensku
  see sl: po vsej Sloveniji, celotna Slovenija
  see sv: i hela Sverige

local:
  bg: местен, местно, в района, локален, локални
  cs: místní, lokální
  da: lokal, lokalt, på stedet
  de: lokal, vor Ort, örtlich
  el: τοπικός
  en: local, locally
  es: local
  et: kohalik
  fi: paikallinen, paikalliset
  fr: local
  ga: áitiúil, logánta
  hr: lokalni, mjesni
  hu: helyi, helybeli
  it: locale, locali
  lt: vietinis, vietos
  lv: vietējs
  mt: lokali
  nl: lokaal, plaatselijk, ter plaatse
  pl: lokalny, miejscowy
  pt: ?local, locais
  ro: local, locale, locală
  sk: miestny, lokálny
  sl: lokalni, krajevni
  sv: lokalt, lokal, på plats
  see: region, municipality, near me, nearby, national
  see et: lähim teenus
  see fr: communal
  see it: territoriale
  see lv: blakus
  see pt: vizinho
  see ro: municipal
  general: true

near me:
  bg: близо до мен, наблизо
  cs: v okolí, poblíž, v mém okolí
  da: i nærheden
  de: in der Nähe
  el: κοντά μου
  en: nearby, around here, close to home
  es: cercano, de proximidad
  et: lähedal
  fi: lähellä, lähialue
  fr: près de chez moi, près d'ici
  ga: in aice láimhe
  hr: u blizini, blizu mene, u okolici
  hu: a közelben, közeli
  it: vicino a me, vicino a casa
  lt: netoliese
  lv: tuvumā, netālu
  mt: fil-qrib, viċin
  nl: in de buurt
  pl: w pobliżu, w okolicy, blisko mnie, pobliski, niedaleko
  pt: na minha zona, perto de casa, perto daqui
  ro: în apropiere, lângă mine, aproape de mine
  sk: v okolí, blízko mňa, nablízku, v mojom okolí
  sl: v bližini, blizu mene, v okolici
  sv: i närheten
  general: true
  see: local, nearby

international:
  bg: международен, световен, глобален, международни, световни
  cs: mezinárodní, celosvětový, globální, světový
  da: international, verdensomspændende, global, internationalt, globalt, hele verden
  de: international, weltweit, global
  el: διεθνής, παγκόσμιος, διεθνώς, παγκοσμίως
  en: international, worldwide, global, ?world
  es: internacional, mundial, global, ?mundo
  et: rahvusvaheline, ülemaailmne, globaalne, rahvusvahelised, maailm, ülemaailmse, globaalse
  fi: kansainvälinen, maailmanlaajuinen, globaali, kansainväliset, maailma, maailmanlaajuisen
  fr: international, mondial, monde entier
  ga: idirnáisiúnta, domhanda, domhan
  hr: međunarodni, svjetski, globalni
  hu: nemzetközi, világméretű, globális, világszerte
  it: internazionale, mondiale, globale, ?mondo
  lt: tarptautinis, pasaulinis, pasaulio
  lv: starptautisks, pasaules mēroga, globāls, pasaule
  mt: internazzjonali, dinji, globali
  nl: internationaal, wereldwijd
  pl: międzynarodowy, światowy, globalny
  pt: internacional, mundial, global, internacionais, ?mundo, mundiais
  ro: internațional, mondial, global, ?lume
  sk: medzinárodný, celosvetový, globálny, svetový
  sl: mednarodni, svetovni, globalni
  sv: internationell, världsomspännande, global, internationellt, världen
  see: cross-border, Europe, abroad
  see bg: от чужбина
  see cs: ze zahraničí
  see hr: iz inozemstva
  see hu: külföldi
  see lt: užsienio
  see lv: ārzemju
  see sk: zo zahraničia
  see sl: iz tujine

cross-border:
  bg: трансграничен, презграничен
  cs: přeshraniční
  da: grænseoverskridende, på tværs af grænser
  de: grenzüberschreitend, grenzübergreifend
  el: διασυνοριακός
  en: cross-border, transnational
  es: transfronterizo
  et: piiriülene
  fi: rajat ylittävä
  fr: transfrontalier, transfrontière
  ga: trasteorann
  hr: prekogranični
  hu: határokon átnyúló, határon átnyúló
  it: transfrontaliero
  lt: tarpvalstybinis, peržengiantis sienas
  lv: pārrobežu
  mt: transfruntier, transkonfinali
  nl: grensoverschrijdend
  pl: transgraniczny
  pt: transfronteiriço
  ro: transfrontalier
  sk: cezhraničný
  sl: čezmejni
  sv: gränsöverskridande
  see: international, Europe, border region

multilingual:
  bg: многоезичен, на няколко езика, многоезични
  cs: vícejazyčný, mnohojazyčný
  da: flersproget, på flere sprog
  de: mehrsprachig, in mehreren Sprachen
  el: πολύγλωσσος, πολυγλωσσικός
  en: multilingual, in several languages, language versions, multiple languages, multi-language
  es: multilingüe, plurilingüe, en varios idiomas
  et: mitmekeelne, mitmekeelse
  fi: monikielinen, usealla kielellä, monikielisen
  fr: multilingue, plurilingue, en plusieurs langues
  ga: ilteangach
  hr: višejezični, višejezičan
  hu: többnyelvű
  it: multilingue, plurilingue
  lt: daugiakalbis, keliomis kalbomis
  lv: daudzvalodu, vairākās valodās
  mt: multilingwi
  nl: meertalig, in meerdere talen
  pl: wielojęzyczny, w wielu językach
  pt: multilíngue, plurilingue, em várias línguas
  ro: multilingv
  sk: viacjazyčný, mnohojazyčný
  sl: večjezični, večjezičen
  sv: flerspråkig, på flera språk
  see: translation, software localisation, bilingual
  see bg: на български, българска версия
  see cs: v češtině, česká verze
  see da: tosproget
  see es: trilingüe
  see hr: na hrvatskom, hrvatska verzija
  see pl: po polsku, wersja polska
  see pt: bilingue
  see ro: bilingv, poliglot
  see sk: v slovenčine, slovenská verzia, po slovensky
  see sl: v slovenščini, slovenska verzija, po slovensko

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
  bg: подробен, детайлен, подробности, подробно, детайлни
  cs: podrobný, detailní, detaily
  da: detaljeret
  de: detailliert
  el: λεπτομερής, αναλυτικός, λεπτομέρειες
  en: detailed, granular
  es: detallado, minucioso
  et: üksikasjalik, detailne, põhjalik, detailsed
  fi: yksityiskohtainen, yksityiskohtaisen
  fr: détaillé
  ga: mionsonraithe
  hr: detaljan, detalji, detaljno
  hu: részletes
  it: dettagliato, particolareggiato
  lt: detalus, smulkus aprašymas
  lv: detalizēts, sīki
  mt: dettaljat, dettaljata
  nl: gedetailleerd
  pl: szczegółowy
  pt: detalhado, pormenorizado
  ro: detaliat, amănunțit
  sk: podrobný, detailný, detaily
  sl: podroben, podrobnosti
  sv: detaljerad
  see: complete, data quality, accurate, high-resolution

accurate:
  bg: точен, прецизен
  cs: přesný
  da: nøjagtig, præcis, præcist
  de: genau, präzise
  el: ακριβής, ακρίβεια στοιχείων
  en: accurate, precise, ?exact
  es: preciso
  et: täpne, täpsed
  fi: tarkka
  fr: précis
  ga: cruinn, beacht, sonraí beachta
  hr: precizan, točan, precizno
  hu: pontos
  it: preciso
  lt: tikslus
  lv: precīzs
  mt: preċiż
  nl: nauwkeurig
  pl: dokładny, precyzyjny
  pt: preciso
  ro: precis
  sk: presný
  sl: natančen, natančno
  sv: noggrann, exakt, precis
  see: detailed, high-resolution

high-resolution:
  bg: висока разделителна способност
  cs: vysoké rozlišení
  da: høj opløsning
  de: hochauflösend
  el: υψηλή ανάλυση
  en: high-resolution
  es: alta resolución
  et: kõrge eraldusvõime
  fi: korkea resoluutio
  fr: haute résolution
  ga: ardtaifeach
  hr: visoka razlučivost
  hu: nagy felbontású
  it: alta risoluzione
  lt: didelės raiškos
  lv: augstas izšķirtspējas
  mt: riżoluzzjoni għolja
  nl: hoge resolutie
  pl: wysoka rozdzielczość
  pt: alta resolução
  ro: rezoluție înaltă
  sk: vysoké rozlíšenie
  sl: visoka ločljivost
  sv: högupplöst
  see: detailed, accurate

alternative:
  bg: алтернатива, заместител, алтернативен, вместо, алтернативни
  cs: alternativa, náhrada za, alternativní, náhrada
  da: alternativ, erstatning for
  de: Alternative, Ersatz für
  el: εναλλακτική λύση, εναλλακτική
  en: alternative, replacement for, substitute
  es: alternativa, sustituto, sustituir
  et: alternatiiv, asendus, asendaja
  fi: vaihtoehto, korvaaja, vaihtoehdon
  fr: alternative, remplacer par
  ga: rogha eile, malairt
  hr: alternativa, zamjena za, alternativni, umjesto
  hu: alternatíva, helyettesítő
  it: alternativa, sostituto, ?sostituire
  lt: alternatyva, pakaitalas
  lv: alternatīva, aizstājējs
  mt: alternattiva
  nl: alternatief, vervanger
  pl: alternatywa, zamiennik, alternatywny, zamiast
  pt: alternativa, substituto, substituir
  ro: alternativă, înlocuitor, înlocuiesc
  sk: alternatíva, náhrada za, alternatívny, náhrada
  sl: alternativa, nadomestek, alternativni, namesto, nadomestka
  sv: alternativ, ersättare
  see: European provider, vendor lock-in, European alternative
  see lt: pakeitimas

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
  see: easy to use, custom-made, installation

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
  bg: бърз, експресен, скорост, експресно
  cs: rychlý, expresní, rychlost, expres
  da: hurtig, ekspres, hastighed
  de: schnell, Express, Geschwindigkeit, rasch
  el: γρήγορος, ταχύς, ταχύτητα
  en: fast, express, quick, speed, rapid, faster
  es: rápido, exprés, velocidad, rápidamente, veloz
  et: kiire, kiirus, kiiresti
  fi: nopea, pika, nopeus, nopeasti, pikainen, nopeat, nopeuden
  fr: rapide, express, vitesse, ?vite, rapidité
  ga: tapa, ?luas, gasta, ?luais
  hr: brz, ekspresni, brzina, ekspres
  hu: gyors, expressz, sebesség, gyorsabb
  it: veloce, rapido, espresso, velocità
  lt: greitas, skubus, greitis, greičio
  lv: ātrs, ekspress, ātrums
  mt: malajr, ta' malajr, veloċità, veloċi, mgħaġġel, fast
  nl: snel, express, snelheid, snelle, sneller, vlug
  pl: szybki, ekspresowy, prędkość, błyskawiczny, szybkiego
  pt: rápido, expresso, velocidade, rapidamente, veloz
  ro: rapid, expres, viteză, repede
  sk: rýchly, expresný, rýchlosť, expres
  sl: hiter, ekspresni, hitrost, hitro, ekspres
  sv: snabb, express, hastighet, snabbt, kvick
  see: deadline, response time
  see bg: веднага
  see cs: ihned
  see el: άμεσος
  see hr: odmah
  see pl: natychmiast
  see sk: ihneď
  see sl: takoj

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
  bg: ефективност, ефикасност, ефективен, ефикасен, ефективни, ефикасни
  cs: efektivita, účinnost, efektivní, účinný
  da: effektivitet, effektiv, effektivisere, effektivisering
  de: Effizienz, Wirtschaftlichkeit, effizient
  el: αποδοτικότητα, αποδοτικός, αποτελεσματικότητα
  en: efficiency
  es: eficiencia, eficaz
  et: tõhusus, tõhus, efektiivsus
  fi: tehokkuus, tehokas, tehostaa, tehokkuuden, tehokkaan
  fr: efficacité
  ga: éifeachtúlacht
  hr: učinkovitost, učinkovit, efikasnost, efikasan
  hu: hatékonyság, hatékony
  it: efficienza
  lt: efektyvumas, efektyvus, našumas
  lv: efektivitāte, efektīvs, lietderība
  mt: effiċjenza
  nl: efficiëntie, doelmatigheid, efficiënt
  pl: efektywność, wydajność, wydajny, efektywny, skuteczność
  pt: eficiência, eficiente, eficaz
  ro: eficiență
  sk: efektivita, efektívnosť, efektívny, účinný
  sl: učinkovitost, učinkovit
  sv: effektivitet, effektiv, effektivisera, effektivisering
  see: cost, optimisation, competitiveness, cost saving
  see da: spare tid
  see et: säästlikkus

cost saving:
  bg: спестяване на разходи
  cs: úspora nákladů
  da: omkostningsbesparelse, besparelse
  de: Kosteneinsparung, Kosten senken, Geld sparen, Kosten sparen
  el: εξοικονόμηση κόστους
  en: cost saving, reduce costs, save costs, cut costs
  es: ahorro de costes, reducir costes, reducción de costes
  et: kulude kokkuhoid
  fi: kustannussäästö, säästää rahaa
  fr: réduction des coûts, économies de coûts
  ga: coigilt costais
  hr: ušteda troškova
  hu: költségmegtakarítás, költségcsökkentés, költséget csökkenteni
  it: risparmio sui costi, riduzione dei costi
  lt: išlaidų mažinimas, taupymas išlaidų
  lv: izmaksu ietaupījums, taupīšana
  mt: tnaqqis tal-ispejjeż
  nl: kostenbesparing, kosten besparen, geld besparen, besparing
  pl: oszczędność kosztów
  pt: redução de custos, poupança de custos, reduzir custos
  ro: reducerea costurilor, economii la costuri
  sk: úspora nákladov
  sl: prihranek stroškov, varčno
  sv: kostnadsbesparing, sänka kostnader, besparing
  see: efficiency

deadline:
  bg: краен срок, срок, до кога, дедлайн
  cs: lhůta, termín odevzdání, uzávěrka, termín, do kdy, deadline, uzávěrek
  da: frist, tidsfrist, ansøgningsfrist, deadline, sidste frist, senest
  de: Frist, Abgabefrist, Stichtag, Deadline, Abgabetermin
  el: προθεσμία, καταληκτική ημερομηνία, προθεσμίες, διορία
  en: deadline, due date, closing date, last day, cut-off date
  es: fecha límite, plazo de presentación, vencimiento, último día, plazo, plazos
  et: tähtaeg, viimane kuupäev, tähtajad, tähtpäev
  fi: määräaika, eräpäivä, deadline, viimeistään, takaraja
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
  pt: prazo, data-limite, último dia, até quando
  ro: termen limită, termen-limită de depunere, dată limită, ?termene, ultima zi, ?termen
  sk: lehota, termín odovzdania, uzávierka, termín, dokedy, deadline, uzávierok
  sl: rok, končni rok, do kdaj, deadline, rok za oddajo
  sv: tidsfrist, sista dag, slutdatum, deadline, sista ansökningsdag
  see: fast, call for tenders, digital calendar, delivery time, duration
  see es: fecha de entrega
  see fi: hakuaika, hakuajat
  see sv: ansökningstid

delivery time:
  bg: срок на доставка
  cs: dodací lhůta, doba dodání
  da: leveringstid
  de: Lieferzeit, Lieferfrist
  el: χρόνος παράδοσης
  en: delivery time, lead time, shipping time
  es: plazo de entrega, tiempo de entrega
  et: tarneaeg, tarneajad
  fi: toimitusaika, toimitusajat
  fr: délai de livraison
  ga: am seachadta
  hr: rok isporuke, dostava u roku
  hu: szállítási idő, szállítási határidő
  it: tempi di consegna
  lt: pristatymo terminas, pristatymo laikas
  lv: piegādes laiks, piegādes termiņš
  mt: ħin tal-kunsinna
  nl: levertijd, levertermijn
  pl: czas dostawy, termin dostawy
  pt: tempo de entrega, prazo de entrega
  ro: termen de livrare
  sk: dodacia lehota, dodacia doba
  sl: dobavni rok, rok dobave
  sv: leveranstid
  see: delivery, inventory, in stock, deadline
  see bg: бърза доставка, доставка днес
  see en: fast delivery
  see pl: wysyłka w 24h, od zaraz
  see pt: entrega rápida
  see ro: livrare rapidă

in stock:
  bg: в наличност, налично веднага
  cs: skladem, ihned k odběru, k okamžitému dodání
  da: på lager
  de: sofort lieferbar, Lieferbarkeit
  el: άμεσα διαθέσιμο, ετοιμοπαράδοτο, διαθέσιμο σε απόθεμα
  en: available immediately
  es: disponible en almacén, entrega inmediata
  et: laos olemas, kohe saadaval
  fi: heti saatavilla
  fr: disponibilité immédiate
  ga: i stoc
  hr: na zalihi, odmah dostupno, dostupno odmah
  hu: raktáron, azonnal szállítható
  it: disponibile in magazzino
  lt: turime sandėlyje
  lv: ir noliktavā, pieejams uzreiz
  mt: fi stokk
  nl: op voorraad, direct leverbaar
  pl: dostępny od ręki, dostępny od zaraz
  pt: pronta entrega, disponibilidade imediata
  ro: disponibil imediat
  sk: na sklade, ihneď k odberu
  sl: na zalogi, takoj na voljo, dobavljivo
  sv: i lager, lagervara
  see: delivery time

project:
  bg: проект, проекти, проектен, проектни
  cs: projekt, projekty, projektový
  da: projekt, projekter
  de: Projekt, Projekte, Vorhaben
  el: έργο, έργα
  en: project, projects
  es: proyecto, proyectos
  et: projekt, projektid
  fi: projekti, hanke, hankkeet
  fr: projet, projets
  ga: tionscadal, tionscadail
  hr: projekt, projekti
  hu: projekt, projektek
  it: progetto, progetti, progettuale
  lt: projektas, projektai
  lv: projekts, projekti
  mt: proġett, proġetti
  nl: project, projecten
  pl: projekt, projekty, przedsięwzięcie
  pt: projeto, projetos
  ro: proiect, proiecte
  sk: projekt, projekty, projektový
  sl: projekt, projekti
  sv: projekt
  see: project management, research project, subsidy, initiative, partner, planned
  see sv: projektplan

partner:
  bg: партньор
  cs: partner
  da: partner, samarbejdspartner
  de: Partner, Partnerunternehmen
  el: ?εταίρος, συνεργάτης
  en: partner
  es: socio, partner
  et: partner, koostööpartner
  fi: kumppani, yhteistyökumppani, kumppanit, yhteistyökumppanit
  fr: partenaire
  ga: comhpháirtí, comhpháirtithe
  hr: partner
  hu: partner, együttműködő partner
  it: partner
  lt: partneris, partneriai
  lv: partneris
  mt: sieħeb, imsieħba, ?sħab
  nl: partner, samenwerkingspartner
  pl: partner, partnerzy
  pt: parceiro
  ro: partener
  sk: partner
  sl: partner, partnerji
  sv: partner, samarbetspartner, partners
  see: project, supplier, partnership, cooperation, reseller

partnership:
  bg: партньорство, сътрудничество, сътруднича
  cs: partnerství, spolupráce, spolupracovat, kooperace
  da: partnerskab, samarbejde
  de: Partnerschaft, Kooperation, kooperieren
  el: συνεργασία, συνεργασίες
  en: partnership, cooperation, collaborate
  es: colaboración, cooperación, alianza, colaborar, cooperar
  et: partnerlus, koostöö
  fi: kumppanuus, yhteistyö, kumppanuuden
  fr: partenariat, coopération, collaboration
  ga: comhpháirtíocht, comhar, comhoibriú, comhpháirtíochta, comhoibrithe
  hr: partnerstvo, suradnja, surađivati
  hu: partnerség, együttműködés
  it: partenariato, collaborazione, cooperazione, partnership
  lt: partnerystė, bendradarbiavimas, bendradarbiauti
  lv: partnerība, sadarbība, sadarboties
  mt: sħubija, kooperazzjoni, kollaborazzjoni
  nl: partnerschap, samenwerking, samenwerkingsverband
  pl: partnerstwo, współpraca, współpracować, kooperacja
  pt: parceria, cooperação, colaboração, colaborar
  ro: parteneriat, cooperare, colaborare, colaborări
  sk: partnerstvo, spolupráca, spolupracovať, kooperácia, kooperácií
  sl: partnerstvo, sodelovanje, sodelovati
  sv: partnerskap, samarbete, samverkan
  see: partner, cooperation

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
  bg: физическо лице, частно лице, за граждани
  cs: soukromá osoba, pro občany, soukromník, pro soukromé osoby, soukromníci
  da: privatperson, privatkunde
  de: Privatperson, Privatkunde, für Bürger
  el: ιδιώτης
  en: private individual, private customer, individuals, private person
  es: particular, particulares
  et: eraisik, eraklient, erakliendid
  fi: yksityishenkilö, yksityisasiakas, yksityisasiakkaan
  fr: ?particulier
  ga: duine príobháideach, duine aonair
  hr: fizička osoba, privatna osoba, privatno lice
  hu: magánszemély
  it: privato cittadino, privati
  lt: privatus asmuo, privatūs asmenys, fizinis asmuo
  lv: privātpersona, fiziska persona
  mt: individwu privat, individwi
  nl: particulier
  pl: osoba prywatna, klient indywidualny, dla osób prywatnych
  pt: particular
  ro: persoană fizică, particular
  sk: súkromná osoba, súkromník, pre súkromné osoby, súkromníci
  sl: fizična oseba, zasebnik
  sv: privatperson, privatkund
  see: consumer protection, customer, consumer, personal use

consumer:
  bg: потребител
  cs: spotřebitel
  da: forbruger
  de: Verbraucher, Konsument
  el: καταναλωτής
  en: consumer
  es: consumidor
  et: tarbija
  fi: kuluttaja
  fr: consommateur
  ga: tomhaltóir, tomhaltóirí, tomhaltóra
  hr: potrošač
  hu: fogyasztó
  it: consumatore
  lt: vartotojas
  lv: patērētājs
  mt: konsumatur
  nl: consument
  pl: konsument, konsumenci, konsumencki, konsumenckiego
  pt: consumidor
  ro: consumator, consumatori casnici
  sk: spotrebiteľ
  sl: potrošnik
  sv: konsument
  see: private individual, consumer protection, customer

cost of living:
  bg: разходи за живот, издръжка на живота, скъпотия, колко струва живота
  cs: životní náklady, drahota, náklady na život
  da: leveomkostninger, dyrt at leve
  de: Lebenshaltungskosten, Lebenskosten
  el: κόστος ζωής, ακρίβεια, κόστος διαβίωσης
  en: cost of living, living costs, price of living
  es: coste de la vida
  et: elukallidus
  fi: elinkustannukset, elämisen kustannukset, kallis elämä
  fr: coût de la vie, vie chère
  ga: costas maireachtála
  hr: troškovi života, skupoća
  hu: megélhetési költségek, megélhetés, drágaság
  it: costo della vita, caro vita, carovita
  lt: pragyvenimo išlaidos
  lv: dzīves dārdzība
  mt: għoli tal-ħajja
  nl: kosten van levensonderhoud, levensduurte, kosten levensonderhoud
  pl: koszty życia, koszty utrzymania, drożyzna
  pt: custo de vida
  ro: costul vieții, costul traiului
  sk: životné náklady, drahota
  sl: življenjski stroški, draginja
  sv: levnadskostnader, levnadskostnad, dyrt att leva
  see: inflation, consumer prices, household spending, shopping basket, price, food prices
  see da: rådighedsbeløb
  see es: precio de la compra
  see hr: život u Hrvatskoj
  see mt: COLA
  see nl: dure boodschappen
  see pl: koszyk inflacyjny
  see pt: preço das compras
  see ro: coșul zilnic, coșul minim

consumer prices:
  bg: потребителски цени
  cs: spotřebitelské ceny
  da: forbrugerpriser
  de: Verbraucherpreise
  el: τιμές καταναλωτή
  en: consumer prices
  es: precios al consumo, precios de consumo
  et: tarbijahinnad
  fi: kuluttajahinnat
  fr: prix à la consommation
  ga: praghsanna tomhaltóirí
  hr: potrošačke cijene
  hu: fogyasztói árak
  it: prezzi al consumo
  lt: vartotojų kainos
  lv: patēriņa cenas
  mt: prezzijiet tal-konsumatur
  nl: consumentenprijzen, consumptieprijzen
  pl: ceny konsumpcyjne, ceny detaliczne
  pt: preços no consumidor
  ro: prețuri de consum
  sk: spotrebiteľské ceny, spotrebiteľských cien
  sl: cene življenjskih potrebščin
  sv: konsumentpriser
  see: cost of living, price index, inflation, price, shopping basket, consumer price index
  broader: price

consumer price index:
  bg: индекс на потребителските цени
  cs: index spotřebitelských cen
  da: forbrugerprisindeks
  de: Verbraucherpreisindex
  el: ΔΤΚ
  en: consumer price index
  es: IPC
  et: tarbijahinnaindeks
  fi: kuluttajahintaindeksi
  fr: indice des prix à la consommation
  ga: praghasinnéacs tomhaltóirí
  hr: indeks potrošačkih cijena
  hu: fogyasztói árindex
  it: indice dei prezzi al consumo
  lt: vartotojų kainų indeksas
  lv: patēriņa cenu indekss
  mt: indiċi tal-prezzijiet għall-konsumatur
  nl: consumentenprijsindex
  pl: wskaźnik cen konsumpcyjnych
  pt: IPC
  ro: indicele prețurilor de consum
  sk: index spotrebiteľských cien
  sl: indeks cen življenjskih potrebščin
  sv: konsumentprisindex
  see: consumer prices, inflation, price increase
  broader: price index

fuel price:
  bg: цена на горивата
  cs: ceny pohonných hmot, cena paliva
  da: brændstofpriser
  de: Kraftstoffpreis, Spritpreise, Tankpreise, Tankstellenpreise
  el: τιμές καυσίμων
  en: fuel price, cheap fuel
  es: precio de los carburantes, precio del combustible, precios de combustibles, gasolineras baratas
  et: kütusehind, kütusehinnad, kütuse hind, kütusehindu
  fi: polttoaineen hinta
  fr: prix des carburants
  ga: praghas breosla
  hr: cijene goriva
  hu: üzemanyagár
  it: prezzo carburanti, prezzi dei carburanti, prezzi carburante
  lt: degalų kainos, kuro kainos
  lv: degvielas cena
  mt: prezz tal-fjuwil
  nl: brandstofprijs, brandstofprijzen
  pl: ceny paliw
  pt: preço dos combustíveis, preço dos combustíveis hoje
  ro: prețul carburanților, preț combustibil
  sk: ceny pohonných látok, cena paliva
  sl: cene goriv
  sv: bränslepris, drivmedelspris
  see: petrol station, price, petrol price, diesel price, fuel, petrol, diesel, oil price
  broader: price
  see el: fuelprices
  see pl: cena LPG
  see sl: cena nafte

petrol price:
  bg: цени на бензина
  cs: cena benzinu
  da: benzinpris
  de: Benzinpreis
  el: τιμή βενζίνης, βενζίνη τιμή
  en: petrol price, cheapest petrol
  es: precio de la gasolina, gasolina barata
  et: bensiini hind
  fi: bensan hinta
  fr: prix de l'essence, essence moins chère
  ga: praghas peitril
  hr: cijena benzina
  hu: benzinár
  it: prezzo benzina, benzina meno cara
  lt: benzino kaina
  lv: benzīna cena
  mt: prezz tal-petrol
  nl: benzineprijs, benzineprijzen
  pl: cena benzyny
  pt: preço da gasolina, gasolina mais barata
  ro: preț benzină, prețul benzinei, benzină ieftină
  sk: cena benzínu
  sl: cena bencina
  sv: bensinpris
  see: fuel price, diesel price, petrol station, fuel, petrol
  broader: fuel price

diesel price:
  bg: цена на дизела
  cs: cena nafty
  da: dieselpris
  de: Dieselpreis
  el: τιμή ντίζελ
  en: diesel price
  es: precio del diésel, precio del gasoil
  et: diisli hind
  fi: dieselin hinta
  fr: prix du gazole, prix du diesel
  ga: praghas díosail
  hr: cijena dizela
  hu: gázolajár
  it: prezzo del gasolio, prezzo diesel
  lt: dyzelino kaina
  lv: dīzeļdegvielas cena
  mt: prezz tad-diżil
  nl: dieselprijs, dieselprijzen
  pl: cena diesla
  pt: preço do gasóleo, preço do diesel
  ro: preț motorină, motorină ieftină
  sk: cena nafty
  sl: cena dizla
  sv: dieselpris
  see: fuel price, petrol price, petrol station, fuel, petrol
  broader: fuel price

sharing economy:
  bg: споделена икономика, споделяне на вещи
  cs: sdílená ekonomika
  da: deleøkonomi
  de: Sharing Economy
  el: οικονομία διαμοιρασμού
  en: sharing economy, share with neighbours, collaborative economy
  es: economía colaborativa, compartir con vecinos, consumo colaborativo
  et: jagamismajandus
  fi: jakamistalous
  fr: économie collaborative, partage entre voisins, économie du partage
  ga: geilleagar comhroinnte
  hr: ekonomija dijeljenja
  hu: megosztáson alapuló gazdaság
  it: economia collaborativa, sharing economy, condivisione tra vicini
  lt: dalijimosi ekonomika
  lv: dalīšanās ekonomika
  mt: ekonomija kollaborattiva
  nl: deeleconomie, spullen delen
  pl: ekonomia współdzielenia
  pt: economia de partilha, partilha entre vizinhos, economia colaborativa
  ro: economie colaborativă
  sk: zdieľaná ekonomika
  sl: delitvena ekonomija
  sv: delningsekonomi
  see: to rent, second-hand goods, car sharing, barter
  see cs: půjčování věcí
  see da: låne ting, låne ud, gives væk
  see de: Bibliothek der Dinge, verschenken, teilen, Verschenkmarkt
  see en: borrow, lending library
  see et: laenamine, laenamise
  see fi: lainaaminen, jakaa, annetaan, lainata tavaroita
  see fr: emprunter
  see hu: kölcsönadás, megosztani, ingyen elvihető
  see it: prestito oggetti
  see lv: aizņemšanās
  see nl: lenen van spullen, delen, weggeven
  see pl: pożyczanie
  see ro: împrumut între vecini
  see sk: požičiavanie
  see sl: sposojanje
  see sv: låna saker, låna ut, bortskänkes

barter:
  bg: размяна
  cs: výměna věcí
  da: byttehandel, bytte
  de: Tauschbörse, tauschen
  el: ανταλλαγή αντικειμένων
  en: barter, swap
  es: trueque, ?intercambio, ?intercambiar
  et: vahetuskaup, vahetuskauba
  fi: vaihtokauppa, vaihtaa tavaroita
  fr: troc
  ga: malartú earraí
  hr: razmjena stvari
  hu: csereberélés, cserélni
  it: baratto, scambio oggetti
  lt: mainai
  lv: maiņa
  mt: tpartit
  nl: ruilen, ruilhandel
  pl: wymiana rzeczy
  pt: troca de bens, permuta, ?trocar
  ro: schimb de bunuri, troc, ?schimb
  sk: výmena vecí
  sl: izmenjava stvari
  sv: byteshandel, byta saker
  see: sharing economy

reseller:
  bg: препродавач, препродажба, дилър
  cs: přeprodejce, autorizovaný prodejce, prodejce, dealer
  da: videresalg, autoriseret forhandler, forhandler, reseller
  de: Wiederverkäufer, Reseller, Fachhändler
  el: μεταπωλητής, εξουσιοδοτημένος αντιπρόσωπος
  en: reseller, authorised dealer, dealer
  es: revendedor, distribuidor autorizado, ?distribuidores, distribuidor oficial
  et: edasimüüja, volitatud esindaja
  fi: jälleenmyyjä, valtuutettu edustaja, reseller
  fr: revendeur, distributeur agréé
  ga: athdhíoltóir, déileálaí údaraithe, athdhíoltóirí, athdhíoltóra
  hr: preprodavač, ovlašteni zastupnik, zastupnik robe, diler, distributer
  hu: viszonteladó, hivatalos forgalmazó, forgalmazó, márkakereskedő
  it: rivenditore, distributore autorizzato
  lt: perpardavėjas, įgaliotasis atstovas
  lv: tālākpārdevējs, pilnvarotais izplatītājs
  mt: bejjiegħ mill-ġdid, aġent awtorizzat
  nl: wederverkoper, reseller, erkende dealer, wederverkoop, dealer
  pl: odsprzedawca, autoryzowany sprzedawca, dystrybutor, dealer
  pt: revendedor, distribuidor autorizado, distribuidores
  ro: revânzător, distribuitor autorizat, distribuitori
  sk: ďalší predajca, autorizovaný predajca, predajca, dealer
  sl: preprodajalec, pooblaščeni zastopnik, zastopnik, distributer, preprodajalca
  sv: auktoriserad återförsäljare, vidareförsäljare, reseller, återförsäljarnät
  see: provider, wholesale, partner, partner programme
  see fi: edustaja
  see pl: dystrybucja, sprzedawca

partner programme:
  bg: партньорска програма
  cs: partnerský program
  da: partnerprogram
  de: Partnerprogramm
  el: πρόγραμμα συνεργατών
  en: partner programme
  es: programa de socios
  et: partnerprogramm
  fi: kumppaniohjelma
  fr: programme partenaires
  ga: clár comhpháirtithe
  hr: partnerski program
  hu: partnerprogram, partnerprogramok
  it: programma partner
  lt: partnerių programa
  lv: partneru programma
  mt: programm għall-imsieħba
  nl: partnerprogramma
  pl: program partnerski
  pt: programa de parceiros
  ro: program de parteneriat
  sk: partnerský program
  sl: partnerski program
  sv: partnerprogram
  see: reseller

cost calculator:
  bg: калкулатор на разходи, калкулатор за цени, изчисли цена
  cs: kalkulačka nákladů, kalkulačka cen, spočítat cenu
  da: prisberegner, omkostningsberegner, beregne pris
  de: Kostenrechner, Preisrechner, Kosten berechnen
  el: υπολογιστής κόστους
  en: cost calculator, price calculator, pricing calculator
  es: calculadora de costes, calculadora de precios
  et: kulukalkulaator, hinnakalkulaator
  fi: kustannuslaskuri, hintalaskuri, laskea hinta, laske kustannukset
  fr: calculateur de coûts, simulateur de prix
  ga: áireamhán costais, áireamhán praghsanna
  hr: kalkulator troškova, kalkulator cijena, izračun troškova
  hu: költségkalkulátor, árkalkulátor
  it: calcolatore dei costi, calcolatore prezzi
  lt: išlaidų skaičiuoklė, kainų skaičiuoklė
  lv: izmaksu kalkulators, cenu kalkulators
  mt: kalkulatur tal-ispejjeż
  nl: kostencalculator, prijscalculator, kosten berekenen
  pl: kalkulator kosztów, kalkulator cen, obliczyć koszt
  pt: calculadora de custos, simulador de preços
  ro: calculator de costuri, calculator de prețuri
  sk: kalkulačka nákladov, cenová kalkulačka, vypočítať cenu, cenových kalkulačiek
  sl: kalkulator stroškov, kalkulator cen, izračun stroškov
  sv: kostnadskalkylator, priskalkylator, räkna ut kostnad
  see: price, quote, cloud cost management, cost estimation, price transparency
  see bg: калкулатор
  see cs: kalkulačka, kalkulaček
  see da: beregne, lommeregner
  see de: berechnen, Kalkulator
  see fi: laskuri
  see hr: kalkulator
  see hu: kalkulátor, kiszámolni, számológép
  see nl: berekenen, rekentool
  see pl: kalkulator
  see sk: kalkulačka, kalkulačiek
  see sl: kalkulator
  see sv: räkna ut, kalkylator, räknare

cost estimation:
  bg: оценка на разходите
  cs: odhad nákladů
  da: omkostningsoverslag
  de: Kostenschätzung
  el: εκτίμηση κόστους
  en: cost estimation
  es: estimación de costes
  et: kulude hindamine
  fi: kustannusarvio
  fr: estimation des coûts
  ga: meastachán ar chostais
  hr: procjena troškova
  hu: költségbecslés
  it: stima dei costi
  lt: išlaidų įvertinimas
  lv: izmaksu aplēse
  mt: stima tal-ispejjeż
  nl: kostenraming
  pl: szacowanie kosztów
  pt: estimativa de custos
  ro: estimarea costurilor
  sk: odhad nákladov
  sl: ocena stroškov
  sv: kostnadsberäkning
  see: cost calculator

data transfer fee:
  bg: такса за изходящ трафик, такса за трансфер на данни
  cs: poplatek za přenos dat, poplatek za odchozí provoz
  da: gebyr for dataoverførsel, gebyr for udgående trafik
  de: Egress-Gebühren, Datentransferkosten, Traffic-Kosten, Egress-Kosten
  el: χρέωση μεταφοράς δεδομένων, χρεώσεις εξόδου
  en: data transfer fee, egress fees, egress costs, egress charges
  es: tarifa de transferencia de datos, costes de salida de datos, costes de egress
  et: andmeedastustasu, väljuva liikluse tasu
  fi: tiedonsiirtomaksu, siirtomaksut
  fr: frais de transfert de données, frais de sortie, frais d'egress
  ga: táille aistrithe sonraí
  hr: naknada za prijenos podataka, naknada za izlazni promet
  hu: adatátviteli díj, kimenő forgalom díja
  it: costi di trasferimento dati, costi di uscita dei dati, costi di egress
  lt: duomenų perdavimo mokestis, išeinančio srauto mokestis
  lv: datu pārsūtīšanas maksa, izejošās datplūsmas maksa
  mt: tariffa għat-trasferiment tad-data
  nl: kosten voor datatransfer, egresskosten, kosten dataverkeer
  pl: opłata za transfer danych, opłaty za ruch wychodzący
  pt: taxa de transferência de dados, custos de saída de dados
  ro: taxă de transfer de date, costuri de ieșire a datelor
  sk: poplatok za prenos dát, poplatok za odchádzajúce dáta
  sl: stroški prenosa podatkov, nadomestilo za izhodni promet
  sv: dataöverföringsavgift, avgift för utgående trafik
  see: fee, cloud migration, vendor lock-in
  broader: fee
  see de: Wechselgebühren
  see en: switching charges
  see nl: overstapkosten

prepaid:
  bg: предплатен, авансово, предплащане
  cs: předplacený, platba předem, předplatit si
  da: forudbetalt, forudbetaling, forudbetale
  de: Prepaid, Vorauszahlung, Vorkasse
  el: προπληρωμένος
  en: prepaid, advance payment, pre-paid, pay in advance
  es: prepago, pago por adelantado
  et: ettemakstud, ettemaks, ettemaksega
  fi: ennakkomaksu, prepaid, ennakkoon maksettu
  fr: prépayé, paiement anticipé
  ga: réamhíoctha, réamhíocaíocht, réamhíocaíochta
  hr: unaprijed plaćeno, prepaid
  hu: előre fizetett, feltöltőkártyás, előre fizetés
  it: prepagato, pagamento anticipato, ricaricabile
  lt: išankstinis mokėjimas, avansinis, išankstinis apmokėjimas
  lv: priekšapmaksa
  mt: imħallas minn qabel, ħlas bil-quddiem, prepaid
  nl: vooruitbetaald, vooruitbetaling
  pl: przedpłata, prepaid, z góry
  pt: pré-pago, pagamento antecipado, pagamento adiantado
  ro: preplătit, plată în avans, prepay
  sk: predplatený, platba vopred
  sl: predplačilo, predplačniški
  sv: förskottsbetalning, förbetald
  see: payment, subscription, security deposit, down payment, advance payment
  see cs: kredit
  see da: taletid
  see el: προπληρωμένη κάρτα
  see nl: beltegoed
  see pt: cauções
  see ro: garanție plătită
  see sk: kredit

down payment:
  bg: капаро, аванс
  cs: záloha na platbu
  da: forskud
  de: Anzahlung
  el: προκαταβολή
  en: down payment, deposit payment, ?deposit
  es: anticipo, ?adelanto
  et: käsiraha
  fi: käsiraha
  fr: acompte, arrhes
  ga: éarlais
  hr: predujam, predujmovi, akontacija
  hu: előleg, foglaló
  it: acconto, caparra, anticipo
  lt: avansas
  lv: avanss
  mt: depożitu bil-quddiem, depożitu
  nl: aanbetaling, voorschot
  pl: zaliczka, zadatek, zaliczek
  pt: ?sinal, adiantamento
  ro: avans, avansuri
  sk: preddavok
  sl: avans, akontacija
  sv: handpenning, förskott
  see: prepaid, security deposit, advance payment
  broader: advance payment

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
  bg: сезонен, сезон, годишно време
  cs: sezónní, sezóna, roční období
  da: sæsonbestemt, sæson
  de: saisonal, Saison, jahreszeitlich
  el: εποχικός, εποχικότητα, σεζόν
  en: seasonal, season, time of year
  es: estacional, temporada, de temporada
  et: hooajaline, hooaeg, aastaaeg, hooajalise
  fi: kausiluonteinen, kausi, vuodenaika, kausiluonteisen, kauden
  fr: saisonnier, saison, saisonnalité
  ga: séasúrach, séasúr, séasúir
  hr: sezonski, sezona, godišnje doba
  hu: szezonális, szezon, évszak
  it: stagionale, stagione, stagionalità
  lt: sezoninis, sezonas, metų laikas, sezoniška
  lv: sezonāls, sezona, gadalaiks
  mt: staġjonali, staġun
  nl: seizoensgebonden, seizoen
  pl: sezonowy, sezon, pora roku
  pt: sazonal, época do ano, sazonalidade, sazonais
  ro: sezonier, sezon, anotimp, anotimpuri
  sk: sezónny, sezóna, ročné obdobie
  sl: sezonski, sezona, letna doba
  sv: säsongsbetonad, säsong, årstid
  see: annual, monthly, summer, winter
  see bg: летен, зимен
  see cs: letní, zimní
  see hr: ljetni, zimski
  see sk: letný, zimný
  see sl: poletni, zimski

weekend:
  bg: уикенд, събота и неделя
  cs: víkend, sobota a neděle, víkendový, o víkendu
  da: weekend, lørdag og søndag
  de: Wochenende
  el: Σαββατοκύριακο
  en: weekend
  es: fin de semana, finde
  et: nädalavahetus, nädalavahetused
  fi: viikonloppu
  fr: week-end
  ga: deireadh seachtaine
  hr: vikend
  hu: hétvége
  it: fine settimana, weekend, week-end
  lt: savaitgalis
  lv: nedēļas nogale
  mt: tmiem il-ġimgħa, weekend
  nl: weekend
  pl: weekend, w weekend
  pt: fim-de-semana, fins-de-semana
  ro: sfârșit de săptămână, weekend, week-end, weekenduri
  sk: víkend, víkendový, cez víkend
  sl: konec tedna, vikend, ob vikendih
  sv: helg, veckoslut
  see: opening hours, public holiday, Saturday, Sunday
  see mt: ħadd

at night:
  bg: през нощта, нощен, нощни услуги, нощни
  cs: noční, v noci
  da: om natten, natlig
  de: nachts, Nacht, nächtlich, Nachtdienst
  el: νυχτερινός, τη νύχτα, διανυκτερεύον, διανυκτερεύοντα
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
  bg: планиран, предстоящ, скоро
  cs: plánovaný, připravovaný, chystaný, brzy
  da: planlagt, kommende
  de: geplant, bevorstehend
  el: προγραμματισμένος, επερχόμενος, σχεδιαζόμενος
  en: planned, upcoming, scheduled, coming soon, forthcoming
  es: previsto, próximo, planificado
  et: planeeritav, tulevane, eelseisev, tulevase
  fi: suunniteltu, tuleva, suunnitteilla, suunnitellun
  fr: prévu, à venir, planifié
  ga: beartaithe, atá le teacht
  hr: planiran, nadolazeći, uskoro
  hu: tervezett, közelgő
  it: previsto, pianificato, prossimamente
  lt: planuojamas, būsimas, numatomas
  lv: plānots, gaidāms
  mt: ippjanat, li jmiss
  nl: gepland, komend
  pl: planowany, nadchodzący, plany na przyszłość, wkrótce
  pt: previsto, ?próximo, planeado
  ro: planificat, în pregătire, urmează
  sk: plánovaný, pripravovaný, čoskoro
  sl: načrtovan, prihajajoči, kmalu
  sv: planerad, kommande
  see: project, prediction, future
  see bg: планирам
  see cs: plánovat
  see de: Vorschau
  see hr: planirati
  see pl: planować
  see sk: plánovať
  see sl: načrtovati

temporary:
  bg: временен, за кратко време, временно, за кратко
  cs: dočasný, přechodný, na chvíli
  da: midlertidig, tidsbegrænset
  de: befristet, vorübergehend, temporär, zeitweise, zeitlich begrenzt
  el: προσωρινός
  en: temporary, time-limited, temporarily, provisional
  es: provisional, temporalmente
  et: ajutine, tähtajaline, ajutiselt, tähtajalise
  fi: väliaikainen, tilapäinen, väliaikaiset
  fr: temporaire, provisoire, éphémère
  ga: sealadach
  hr: privremen
  hu: ideiglenes, átmeneti, átmenetileg
  it: temporaneo, provvisorio
  lt: laikinas
  lv: pagaidu, īslaicīgs
  mt: temporanju
  nl: tijdelijk, voorlopig
  pl: tymczasowy, czasowy, tymczasowo, na krótko, chwilowy
  pt: temporário, provisório, temporária, provisória
  ro: temporar, provizoriu, temporare, provizorie
  sk: dočasný, prechodný, na chvíľu
  sl: začasen, začasno
  sv: tillfällig, tidsbegränsad, temporär
  see: duration, long-term, short-term
  see da: vikar
  see fi: sijaisuus, keikkatyö

short-term:
  bg: краткосрочен, краткосрочни
  cs: krátkodobý
  da: kortvarig, korttids
  de: kurzfristig
  el: βραχυπρόθεσμος
  en: short-term
  es: a corto plazo
  et: lühiajaline, lühiajalise
  fi: lyhytaikainen, lyhytaikaisen
  fr: court-terme
  ga: gearrthéarmach
  hr: kratkoročan, kratkotrajan
  hu: rövid távú
  it: a breve termine
  lt: trumpalaikis
  lv: īstermiņa
  mt: għal żmien qasir
  nl: korte termijn, kortlopend
  pl: krótkoterminowy
  pt: a curto prazo
  ro: pe termen scurt
  sk: krátkodobý
  sl: kratkoročen, kratkotrajen
  sv: kortsiktig, korttids
  see: temporary

long-term:
  bg: дългосрочен, траен, дългосрочно, трайни
  cs: dlouhodobý
  da: langsigtet, langvarig
  de: langfristig
  el: μακροπρόθεσμος
  en: long-term, lasting
  es: a largo plazo, duradero
  et: pikaajaline, pikaajalise
  fi: pitkäaikainen, pitkän aikavälin, pitkäaikaisen
  fr: à long terme
  ga: fadtéarmach
  hr: dugoročan, dugoročno
  hu: hosszú távú, tartós
  it: a lungo termine, duraturo
  lt: ilgalaikis
  lv: ilgtermiņa
  mt: fit-tul
  nl: langdurig, lange termijn
  pl: długoterminowy, trwały, długofalowy
  pt: a longo prazo, duradouro
  ro: pe termen lung, de durată
  sk: dlhodobý
  sl: dolgoročen, dolgoročno
  sv: långsiktig, varaktig
  see: duration, temporary, historical data, permanently, permanent

permanently:
  bg: постоянен, постоянно
  cs: trvalý, natrvalo
  da: permanent
  de: dauerhaft, unbefristet
  el: μόνιμος
  en: permanent
  es: permanente
  et: alaline, püsiv, alalise
  fi: pysyvä
  fr: permanent, pérenne
  ga: buan
  hr: trajan, stalan, trajno
  hu: állandó
  it: permanente
  lt: nuolatinis
  lv: pastāvīgs
  mt: permanenti
  nl: permanent
  pl: stały, na stałe
  pt: permanente
  ro: permanent
  sk: trvalý, natrvalo
  sl: trajen, stalen, trajno
  sv: permanent
  see: long-term, permanent

duration:
  bg: продължителност, времетраене, колко време, колко трае
  cs: doba trvání, délka trvání, jak dlouho, trvání
  da: varighed, løbetid, hvor længe
  de: Dauer, Laufzeit, wie lange
  el: διάρκεια, χρονική διάρκεια
  en: duration, length of time
  es: duración, cuánto dura
  et: kestus
  fi: kesto, kuinka kauan, kestoaika, kestoajan
  fr: durée, combien de temps
  ga: fad ama
  hr: trajanje, koliko traje, koliko dugo
  hu: időtartam, futamidő, mennyi ideig, időtartamok
  it: durata
  lt: trukmė
  lv: ilgums
  mt: tul ta' żmien
  nl: looptijd, duur, hoe lang, tijdsduur
  pl: czas trwania, jak długo, trwanie
  pt: duração, quanto tempo, quanto tempo demora
  ro: durată, durate
  sk: trvanie, dĺžka trvania, ako dlho
  sl: trajanje, koliko časa, kako dolgo
  sv: varaktighet, löptid, hur länge, tidslängd
  see: deadline, time series, time period, period, temporary, long-term
  see da: gyldighedsperiode
  see sv: giltighetstid

time period:
  bg: период
  cs: období
  da: periode, tidsrum
  de: Zeitraum
  el: χρονικό διάστημα, ?περίοδος
  en: period, time span, time period
  es: ?periodo, intervalo de tiempo, ?períodos
  et: ajavahemik, periood
  fi: ajanjakso, aikaväli
  fr: période, intervalle de temps
  ga: tréimhse
  hr: razdoblje, vremenski raspon
  hu: időszak
  it: periodo, intervallo di tempo
  lt: laikotarpis
  lv: periods, laika posms
  mt: perjodu
  nl: periode, tijdvak
  pl: okres, przedział czasu
  pt: período, intervalo de tempo, períodos
  ro: perioadă, interval de timp
  sk: obdobie
  sl: obdobje, časovni razpon, obdobij
  sv: tidsperiod
  see: duration, period

installation:
  bg: инсталиране, монтаж, инсталация, инсталирам, монтирам
  cs: instalace, montáž, instalovat, nainstalovat, montovat
  da: installation, opsætning, montering, installere, montere, opsætte
  de: Installation, Montage, installieren, montieren
  el: τοποθέτηση, εγκατάσταση, εγκατάσταση εξοπλισμού
  en: installation, setup, assembly
  es: instalación, montaje, instalar, montar
  et: paigaldamine, paigaldus, seadistamine, paigaldama, seadistus, paigaldamise
  fi: asennus, asentaa, asennukset
  fr: installation, montage, ?monter
  ga: suiteáil, socrú suas, suiteála
  hr: instalacija, postavljanje, montaža, instalirati, ugradnja, montirati
  hu: telepítés, szerelés, felszerelni, beszerelés
  it: installazione, montaggio, posa in opera, montare
  lt: diegimas, montavimas, įrengimas, įdiegimas, įrengti
  lv: uzstādīšana, montāža, uzstādīt, instalācija
  mt: installazzjoni, installa, tqegħid
  nl: installatie, montage, installeren, monteren, plaatsing
  pl: instalacja, montaż, instalować, zainstalować, montować
  pt: instalação, montagem, instalar, montar
  ro: instalare, montaj, montare, instalări
  sk: inštalácia, montáž, inštalovať, nainštalovať, montovať
  sl: namestitev, montaža, instalacija, inštalirati, namestitve
  sv: installation, montering, installera, montera
  see: software deployment, ready to use, commissioning
  see bg: монтажник
  see cs: montér
  see da: installatør
  see et: paigaldaja
  see fi: kokoonpano, asentaja
  see ga: suiteálaí
  see hr: monter
  see lt: montuotojas
  see lv: montieris
  see mt: installatur
  see pl: instalator
  see pt: instalações
  see sk: montér
  see sl: monter
  see sv: installatör

commissioning:
  bg: въвеждане в експлоатация
  cs: uvedení do provozu
  da: ibrugtagning
  de: Inbetriebnahme
  el: θέση σε λειτουργία
  en: commissioning
  es: puesta en marcha
  et: kasutuselevõtt
  fi: käyttöönotto
  fr: mise en service
  ga: coimisiúnú
  hr: puštanje u rad
  hu: beüzemelés
  it: messa in servizio
  lt: paleidimas eksploatuoti
  lv: ieviešana ekspluatācijā
  mt: tqegħid fis-servizz
  nl: inbedrijfstelling
  pl: uruchomienie
  pt: colocação em serviço
  ro: punere în funcțiune
  sk: uvedenie do prevádzky
  sl: zagon
  sv: idrifttagning
  see: installation

interactive:
  bg: интерактивен, интерактивни
  cs: interaktivní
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
  mt: self-service
  nl: zelfbediening, selfservice
  pl: samoobsługa, samoobsługowy
  pt: autosserviço, self-service
  ro: autoservire
  sk: samoobsluha, samoobslužný
  sl: samopostrežba, samopostrežni
  sv: självbetjäning, självservice
  see: online, web portal
  see mt: servizz personali

confidential:
  bg: поверителен, непубличен, за служебно ползване, поверителни
  cs: důvěrný, neveřejný, interní
  da: fortrolig, ikke-offentlig, intern
  de: vertraulich, nicht öffentlich, intern
  el: εμπιστευτικός, απόρρητος, μη δημόσιος
  en: confidential, non-public, internal use
  es: confidencial, uso interno, documentos reservados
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
  see en: classified
  see es: clasificado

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
  see: public administration, municipality, public procurement, government cloud

for businesses:
  bg: за фирми, бизнес клиенти, корпоративни клиенти, за предприемачи, за бизнеса, B2B
  cs: pro firmy, firemní zákazníci, B2B, pro podnikatele
  da: til erhverv, erhvervskunder, B2B
  de: Geschäftskunden, für Unternehmen, für Firmen, B2B
  el: για επιχειρήσεις, εταιρικοί πελάτες, B2B
  en: business customers, B2B, corporate customers, business use
  es: clientes corporativos, B2B, uso empresarial, clientes empresariales
  et: ettevõtetele, ärikliendid, B2B
  fi: yrityksille, yritysasiakkaat, B2B
  fr: clients professionnels, B2B, usage professionnel
  ga: do ghnólachtaí, custaiméirí gnó
  hr: za tvrtke, poslovni korisnici, B2B, za poduzetnike
  hu: cégeknek, üzleti ügyfelek, B2B
  it: clienti business, B2B, clientela aziendale
  lt: verslui, verslo klientai, B2B
  lv: uzņēmumiem, biznesa klienti, B2B
  mt: għan-negozji, klijenti tan-negozju
  nl: voor bedrijven, zakelijke klanten, B2B
  pl: dla firm, klienci biznesowi, B2B, dla biznesu, dla przedsiębiorców
  pt: clientes empresariais, B2B, uso empresarial
  ro: clienți business, B2B, clienți corporativi
  sk: pre firmy, firemní zákazníci, B2B, pre podnikateľov
  sl: za podjetja, poslovne stranke, B2B, za podjetnike
  sv: för företag, företagskunder, B2B
  see: company, small business, customer
  see bg: бизнес
  see cs: byznys, podnikání
  see fr: professionnels
  see hr: biznis, poslovni
  see pl: biznes
  see sk: biznis, podnikanie
  see sl: biznis, poslovni

non-profit:
  bg: с нестопанска цел, нестопанска организация
  cs: neziskový, neziskové, nezisková organizace, neziskovky
  da: almennyttig, nonprofit
  de: gemeinnützig, nicht gewinnorientiert, gemeinnützige Organisation
  el: μη κερδοσκοπικός, μη κερδοσκοπική οργάνωση
  en: non-profit, not-for-profit, charitable
  es: sin ánimo de lucro, sin fines de lucro, entidad sin ánimo de lucro
  et: mittetulunduslik, kasumit mittetaotlev
  fi: voittoa tavoittelematon, yleishyödyllinen, yleishyödyllisen
  fr: à but non lucratif, sans but lucratif
  ga: neamhbhrabúsach
  hr: neprofitan, neprofitna organizacija
  hu: nonprofit, közhasznú
  it: senza scopo di lucro, non profit, no profit, terzo settore, onlus
  lt: ne pelno, pelno nesiekiantis
  lv: bezpeļņas
  mt: mingħajr skop ta' qligħ
  nl: zonder winstoogmerk, non-profit
  pl: non-profit, organizacja non-profit
  pt: sem fins lucrativos
  ro: nonprofit, fără scop lucrativ
  sk: neziskový, nezisková organizácia, neziskovka
  sl: neprofiten, neprofitna organizacija
  sv: ideell, icke-vinstdrivande
  see: association, free of charge, NGO, foundation, philanthropy
  see cs: dobročinný, charitativní
  see de: für Vereine
  see nl: liefdadig
  see pl: niekomercyjny

price index:
  bg: индекс на цените
  cs: cenový index
  da: prisindeks
  de: Preisindex
  el: τιμάριθμος, δείκτης τιμών
  en: price index
  es: índice de precios
  et: hinnaindeks, hinnaindeksi
  fi: hintaindeksi
  fr: indice des prix
  ga: praghasinnéacs
  hr: indeks cijena
  hu: árindex
  it: indice dei prezzi
  lt: kainų indeksas
  lv: cenu indekss
  mt: indiċi tal-prezzijiet
  nl: prijsindex
  pl: indeks cen
  pt: índice de preços
  ro: indice de preț
  sk: cenový index
  sl: indeks cen
  sv: prisindex
  see: price, inflation, cost of living, price trend, producer prices

price trend:
  bg: ценова динамика, история на цените
  cs: vývoj cen, historie cen
  da: prisudvikling, prishistorik
  de: Preisentwicklung, Preisverlauf
  el: εξέλιξη τιμών, ιστορικό τιμών
  en: price trends, price history
  es: evolución de precios, histórico de precios
  et: hindade muutus, hinnaajalugu
  fi: hintakehitys, hintahistoria, hintakehityksen
  fr: évolution des prix, historique des prix
  ga: treochtaí praghsanna
  hr: kretanje cijena
  hu: árak alakulása, ártörténet, ártörténetek
  it: andamento dei prezzi, storico prezzi
  lt: kainų pokytis, kainų pokyčio
  lv: cenu izmaiņas
  mt: xejriet tal-prezzijiet
  nl: prijsontwikkeling, prijsverloop
  pl: zmiany cen, historia cen
  pt: evolução dos preços
  ro: evoluția prețurilor, istoric prețuri
  sk: vývoj cien, história cien
  sl: gibanje cen
  sv: prisutveckling, prishistorik
  see: price index
  broader: price

emergency:
  bg: спешен случай, авариен, аварийни
  cs: nouzový, nouze
  da: nødsituation, nødstilfælde
  de: Notfall
  el: έκτακτη ανάγκη, έκτακτος
  en: emergency
  es: emergencia
  et: hädaolukord, hädaolukorrad, avariiline
  fi: hätätilanne, hätä, hätätapaus, hätätilanteen
  fr: urgence
  ga: éigeandáil, éigeandála
  hr: hitan slučaj, hitni slučajevi, nužda
  hu: vészhelyzet, vészhelyzetek
  it: emergenza, urgenza
  lt: skubus atvejis, kritinis atvejis
  lv: ārkārtas situācija, avārijas situācija
  mt: emerġenza
  nl: noodgeval, ?nood, noodgevallen, spoedgeval
  pl: nagły wypadek, awaryjny, nagły
  pt: emergência
  ro: urgență
  sk: núdzový, núdza
  sl: nujen primer, nujni primeri
  sv: nödsituation, nödläge, nödfall, krissituation
  see: emergency services, round-the-clock service, urgently, urgent
  see de: Notdienst
  see en: immediate
  see es: inmediato
  see et: kiire abi
  see fr: immédiat
  see hu: baj
  see it: immediato, immediatamente
  see lt: skubi pagalba, avarinė tarnyba
  see pt: imediato
  see ro: imediat
  see sl: sila

urgently:
  bg: спешно, неотложен, спешен, неотложни
  cs: naléhavý, urgentní, akutní
  da: akut, hastende
  de: dringend, eilig
  el: επείγον, επειγόντως
  en: urgent
  es: urgente
  et: kiireloomuline, pakiline, kiireloomulise
  fi: kiireellinen, kiire, kiireellisen
  fr: urgent
  ga: práinneach, práinn, práinne
  hr: ?hitno, hitan
  hu: sürgős
  it: urgente
  lt: neatidėliotinas
  lv: steidzams
  mt: urġenti, urġenza
  nl: dringend, spoed
  pl: pilny
  pt: urgente
  ro: urgent
  sk: naliehavý, urgentný, akútny
  sl: nujno
  sv: brådskande, akut, bråttom
  see: emergency, urgent

comparison:
  bg: сравнение, сравняване, сравнителен анализ, сравнявам, съпоставка, сравнения
  cs: srovnání, porovnání, benchmarking, porovnat, srovnat, srovnávat
  da: sammenligning, benchmarking, sammenligne
  de: Vergleich, vergleichen, Benchmarking, versus
  el: σύγκριση, συγκριτική ανάλυση, συγκρίνω, συγκρίσεις
  en: comparison, compare, benchmarking, versus
  es: comparación, comparar, análisis comparativo, comparaciones, comparado, versus
  et: võrdlus, võrdlemine, võrdlusanalüüs, võrdlema, võrdle, võrdlemise, võrdlusanalüüsi
  fi: vertailu, vertailla, vertailutieto, vertailutiedon
  fr: comparaison, comparer, analyse comparative, versus
  ga: comparáid, tagarmharcáil, tagarmharcála
  hr: usporedba, usporediti, usporedna analiza, uspoređivati
  hu: összehasonlítás, összehasonlító elemzés, összehasonlítani
  it: confronto, confrontare, analisi comparativa
  lt: palyginimas, palyginti, lyginamoji analizė, palygink
  lv: salīdzinājums, salīdzināšana, salīdzinošā analīze, salīdzināt
  mt: tqabbil, paragun, analiżi komparattiva, qabbel, tqabbel
  nl: vergelijking, vergelijken, versus
  pl: porównanie, porównać, analiza porównawcza, porównywać, zestawić
  pt: comparação, comparar, análise comparativa, comparações, versus
  ro: comparație, comparare, analiză comparativă
  sk: porovnanie, porovnať, benchmarking, porovnávať, zrovnať
  sl: primerjava, primerjati, primerjalna analiza
  sv: jämförelse, jämföra, benchmarking, jämför
  see: price comparison, ranking, indicator, difference
  see de: Städtevergleich
  see fr: comparer des offres
  see sl: primerjava ponudb

hourly rate:
  bg: почасова ставка, цена на час, колко на час
  cs: hodinová sazba, hodinovka, kolik za hodinu, hodinových sazeb
  da: timepris
  de: Stundensatz
  el: ωριαία αμοιβή
  en: hourly rate, price per hour
  es: tarifa por hora, precio por hora
  et: tunnihind, tunnitasu, tunnihinna, tunnihindu
  fi: tuntihinta, tuntiveloitus, tuntitaksa, tuntiveloituksen
  fr: taux horaire, tarif horaire
  ga: ráta in aghaidh na huaire
  hr: satnica, cijena sata, cijena po satu, koliko po satu
  hu: óradíj
  it: tariffa oraria, prezzo orario
  lt: valandinis įkainis, valandos kaina
  lv: stundas likme
  mt: rata fis-siegħa
  nl: uurtarief, uurtarieven
  pl: stawka godzinowa, ile za godzinę, stawek godzinowych
  pt: preço por hora, valor hora
  ro: tarif orar, preț pe oră, tarif pe oră
  sk: hodinová sadzba, hodinovka, koľko za hodinu, hodinových sadzieb
  sl: urna postavka, urna cena, koliko na uro
  sv: timpris, timarvode, timtaxa
  see: day rate, professional fee, hourly wage, price, consulting, pricing model
  see bg: надник
  see cs: sazba
  see da: konsulentpris
  see hr: dnevnica
  see pl: stawka
  see sk: sadzba
  see sl: tarifa dela

day rate:
  bg: дневна ставка
  cs: denní sazba
  da: dagspris
  de: Tagessatz
  el: ημερήσια αμοιβή
  en: day rate, daily rate
  es: tarifa diaria
  et: päevahind, päevahinna
  fi: päivähinta
  fr: tarif journalier, TJM
  ga: ráta laethúil
  hr: cijena po danu
  hu: napidíj
  it: tariffa giornaliera
  lt: dienos įkainis
  lv: dienas likme
  mt: rata ta' kuljum
  nl: dagtarief, dagtarieven
  pl: stawka dzienna, stawek dziennych
  pt: tarifa diária
  ro: tarif zilnic
  sk: denná sadzba
  sl: dnevna postavka
  sv: dagspris
  see: hourly rate, professional fee, hourly wage

professional fee:
  bg: хонорар
  cs: honorář
  da: honorar
  de: Honorar
  el: επαγγελματική αμοιβή
  en: professional fee
  es: honorarios, minuta
  et: honorar
  fi: palkkio
  fr: honoraires
  ga: táille ghairmiúil
  hr: honorar
  hu: honorárium, honoráriumok
  it: onorario, parcella
  lt: honoraras
  lv: honorārs
  mt: onorarju
  nl: honorarium
  pl: honorarium
  pt: honorários
  ro: onorariu
  sk: honorár
  sl: honorar
  sv: arvode, konsultarvode
  see: hourly rate, day rate, hourly wage

unit price:
  bg: единична цена, цена на брой
  cs: jednotková cena, cena za kus
  da: enhedspris, stykpris
  de: Stückpreis, Einzelpreis, Grundpreis
  el: τιμή μονάδας
  en: unit price, price per unit
  es: precio unitario, precio por unidad
  et: ühikuhind, tükihind, ühikuhinna, ühikuhindu, tükihinna, tükihindu
  fi: yksikköhinta, kappalehinta
  fr: prix unitaire, prix à l'unité
  ga: praghas aonaid
  hr: jedinična cijena, cijena po komadu
  hu: egységár, darabár
  it: prezzo unitario, prezzo al pezzo
  lt: vieneto kaina, vnt. kaina
  lv: vienības cena, cena par gabalu
  mt: prezz għal kull unità
  nl: eenheidsprijs, stukprijs, eenheidsprijzen, stukprijzen
  pl: cena jednostkowa, cena za sztukę
  pt: preço unitário, preço por unidade
  ro: preț unitar, preț pe bucată
  sk: jednotková cena, cena za kus, jednotkových cien
  sl: cena na enoto, cena na kos
  sv: enhetspris, styckpris, pris per styck, jämförpris
  see: price, bulk order, net price
  broader: price

net price:
  bg: цена без ДДС
  cs: cena bez DPH
  da: pris ekskl. moms
  de: Nettopreis
  el: καθαρή τιμή, καθαρή αξία
  en: net price
  es: precio neto
  et: netohind
  fi: nettohinta
  fr: prix hors taxes
  ga: glanphraghas, glanphraghais
  hr: neto cijena
  hu: nettó ár
  it: prezzo netto
  lt: kaina be PVM
  lv: cena bez PVN
  mt: prezz nett
  nl: nettoprijs, nettoprijzen
  pl: cena netto
  pt: preço líquido
  ro: preț net
  sk: cena bez DPH
  sl: neto cena
  sv: nettopris
  see: unit price
  broader: price

bulk order:
  bg: поръчка на едро
  cs: hromadná objednávka, velkoodběr, hromadných objednávek
  da: storkøb
  de: Großbestellung, Sammelbestellung
  el: μαζική παραγγελία
  en: bulk order
  es: pedido al por mayor
  et: hulgitellimus, hulgitellimused
  fi: suurtilaus, suurtilauksen
  fr: commande en gros
  ga: mórordú, mórordaithe
  hr: veća narudžba, kupnja na veliko
  hu: nagy tételű rendelés
  it: ordine all'ingrosso
  lt: didmeninis užsakymas
  lv: vairumpasūtījums
  mt: ordni bl-ingrossa
  nl: bulkbestelling
  pl: zamówienie hurtowe, zakup hurtowy
  pt: encomenda em quantidade
  ro: comandă en gros
  sk: hromadná objednávka, veľkoodber, hromadných objednávok
  sl: količinsko naročilo, nakup na veliko
  sv: storbeställning
  see: wholesale, order, discount, volume discount, minimum order, unit price
  broader: order
  see bg: големи количества
  see cs: velké množství
  see pl: większa ilość
  see sk: veľké množstvo

volume discount:
  bg: отстъпка за количество
  cs: množstevní sleva
  da: mængderabat
  de: Mengenrabatt
  el: έκπτωση ποσότητας
  en: volume discount
  es: descuento por volumen
  et: koguseallahindlus, koguseallahindlused
  fi: määräalennus, määräalennuksen
  fr: remise sur quantité
  ga: lascaine toirte
  hr: količinski popust
  hu: mennyiségi kedvezmény
  it: sconto quantità
  lt: kiekio nuolaida
  lv: apjoma atlaide
  mt: skont fuq il-volum
  nl: volumekorting
  pl: rabat ilościowy
  pt: desconto de quantidade
  ro: reducere de volum
  sk: množstevná zľava
  sl: količinski popust
  sv: mängdrabatt
  see: bulk order, minimum order
  broader: discount

minimum order:
  bg: минимално количество
  cs: minimální odběr
  da: minimumsordre
  de: Mindestbestellmenge
  el: ελάχιστη ποσότητα παραγγελίας
  en: minimum order quantity
  es: pedido mínimo
  et: minimaalne tellimus
  fi: vähimmäistilaus
  fr: quantité minimale de commande
  ga: íosordú
  hr: minimalna narudžba
  hu: minimális rendelés
  it: ordine minimo
  lt: minimalus užsakymas
  lv: minimālais pasūtījums
  mt: ordni minima
  nl: minimale afname
  pl: minimalne zamówienie
  pt: encomenda mínima
  ro: comandă minimă
  sk: minimálny odber
  sl: minimalno naročilo
  sv: minsta orderkvantitet
  see: bulk order, volume discount

response time:
  bg: време за реакция, време за отговор
  cs: doba odezvy, reakční doba podpory
  da: svartid, responstid
  de: Reaktionszeit, Antwortzeit
  el: χρόνος απόκρισης, χρόνος ανταπόκρισης
  en: response time
  es: tiempo de respuesta
  et: reageerimisaeg, vastamisaeg, reageerimisaja, vastamisaja
  fi: vasteaika, vastausaika, vasteajan, vastausajan
  fr: temps de réponse, délai d'intervention
  ga: am freagartha
  hr: vrijeme odziva, vrijeme odgovora
  hu: válaszidő, reakcióidő
  it: tempo di risposta
  lt: reagavimo laikas, atsako laikas
  lv: reaģēšanas laiks, atbildes laiks
  mt: ħin ta' rispons
  nl: reactietijd, responstijd
  pl: czas reakcji, czas odpowiedzi
  pt: tempo de resposta
  ro: timp de răspuns, timp de reacție
  sk: doba odozvy, reakčný čas
  sl: odzivni čas, čas odziva
  sv: svarstid, responstid
  see: service level agreement, technical support, fast, resolution time
  see en: support hours

resolution time:
  bg: време за отстраняване
  cs: doba vyřešení
  da: løsningstid
  de: Entstörzeit
  el: χρόνος επίλυσης
  en: resolution time
  es: tiempo de resolución
  et: lahendusaeg
  fi: ratkaisuaika
  fr: délai de résolution
  ga: am réitigh
  hr: vrijeme rješavanja
  hu: hibaelhárítási idő
  it: tempo di risoluzione
  lt: sprendimo laikas
  lv: novēršanas laiks
  mt: ħin ta' riżoluzzjoni
  nl: oplostijd
  pl: czas naprawy
  pt: tempo de resolução
  ro: timp de rezolvare
  sk: doba vyriešenia
  sl: čas odprave napake
  sv: åtgärdstid
  see: response time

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
  de: Vertragsstrafe, Pönale
  el: ποινική ρήτρα
  en: contract penalty, liquidated damages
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
  see de: Servicegutschrift
  see en: service credits

non-commercial use:
  bg: некомерсиална употреба
  cs: nekomerční použití
  da: ikke-kommerciel brug
  de: nicht kommerzielle Nutzung
  el: μη εμπορική χρήση
  en: non-commercial use
  es: NoComercial
  et: mitteäriline kasutus
  fi: ei-kaupallinen käyttö
  fr: usage non commercial, utilisation non commerciale
  ga: úsáid neamhthráchtála
  hr: nekomercijalna uporaba
  hu: nem kereskedelmi felhasználás
  it: noncommerciale
  lt: nekomercinis naudojimas
  lv: nekomerciāla izmantošana
  mt: użu mhux kummerċjali
  nl: niet-commercieel gebruik
  pl: użytek niekomercyjny
  pt: NãoComercial
  ro: utilizare necomercială
  sk: nekomerčné použitie
  sl: nekomercialna uporaba
  sv: icke-kommersiell användning
  see: commercial use, licence, open licence, personal use
  see de: nur für Forschung
  see en: research use only

personal use:
  bg: за лична употреба
  cs: pro osobní potřebu
  da: privat brug
  de: private Nutzung, privat nutzen
  el: προσωπική χρήση
  en: personal use
  es: uso personal, uso privado
  et: isiklik kasutus
  fi: yksityiskäyttö
  fr: usage personnel
  ga: úsáid phearsanta
  hr: osobna uporaba
  hu: magáncélú felhasználás
  it: uso personale, uso privato
  lt: asmeninis naudojimas
  lv: personīgai lietošanai
  mt: użu personali
  nl: persoonlijk gebruik, privégebruik
  pl: użytek osobisty
  pt: uso pessoal, uso privado
  ro: uz personal
  sk: na osobné použitie
  sl: osebna uporaba
  sv: privat bruk
  see: non-commercial use, private individual

attribution:
  bg: посочване на източника, признание на авторството
  cs: uvedení autora, uvedení zdroje, citace dat
  da: kildeangivelse, navngivelse
  de: Quellenangabe, Quellenvermerk, Zitierhinweis, Namensnennung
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
  see: open licence, copyright, CC BY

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
  broader: fee

parking fee:
  bg: такса за паркиране, цена на паркиране
  cs: parkovné, cena parkování
  da: parkeringstakst, pris for parkering, p-takst, parkeringspriser, betale parkering, parkeringsbillet
  de: Parkgebühren, Parktarif, Parkkosten, Parkschein, Parkticket
  el: τέλος στάθμευσης, τιμή πάρκινγκ
  en: parking fee, parking charges, parking tariff
  es: tarifa de aparcamiento, precio del parking
  et: parkimistasu, parkimise hind, parkimise hinna
  fi: pysäköintimaksu, parkkimaksu, pysäköinnin hinta, parkkilippu
  fr: tarif de stationnement, prix du parking
  ga: táille pháirceála
  hr: naknada za parkiranje, cijena parkiranja
  hu: parkolási díj, parkolójegy
  it: tariffa parcheggio, costo del parcheggio
  lt: parkavimo mokestis, parkavimo kaina, parkavimo mokesčio
  lv: stāvvietas maksa, autostāvvietas cena
  mt: tariffa tal-parkeġġ
  nl: parkeertarief, parkeergeld, parkeerkosten, parkeertarieven, parkeerprijs, parkeerprijzen, parkeerkaartje
  pl: opłata parkingowa, opłata za parkowanie, koszt parkowania, ceny parkowania
  pt: tarifa de estacionamento, preço do estacionamento
  ro: taxă de parcare, tarif de parcare
  sk: parkovné, cena parkovania
  sl: parkirnina, cena parkiranja
  sv: parkeringsavgift, parkeringstaxa, p-avgift, betala parkering, parkeringsbiljett
  see: parking, fee, parking permit
  broader: fee
  see de: Parkeinnahmen
  see hu: mobilparkolás

household bills:
  bg: битови сметки, сметки за дома, битови разходи
  cs: platby za služby, složenky, poplatky za byt
  da: forbrugsregninger, fællesudgifter
  de: Nebenkosten, Betriebskosten, Nebenkostenabrechnung
  el: λογαριασμοί κοινής ωφέλειας, λογαριασμοί
  en: household bills, utility costs, utility bills
  es: facturas del hogar, facturas de casa, gastos del hogar
  et: kommunaalkulud
  fi: kotitalouden laskut
  fr: charges locatives, ?charges, charges de logement, provisions sur charges
  ga: billí tí
  hr: režije, računi za režije
  hu: rezsiköltség, közüzemi számla
  it: bollette, spese di casa
  lt: komunaliniai mokesčiai
  lv: komunālie maksājumi
  mt: kontijiet tad-dar
  nl: vaste lasten
  pl: opłaty za media, rachunki domowe, opłaty za mieszkanie
  pt: contas domésticas, despesas da casa, conta de água e luz, contas da casa
  ro: facturi la utilități, ?întreținere, cheltuieli de întreținere
  sk: poplatky za bývanie, inkaso za byt, poplatky za byt
  sl: položnice
  sv: hushållsräkningar
  see: cost of living, electricity price, water price, waste charge, rent, housing costs
  see fi: hoitovastike
  see nl: gemeentelijke belastingen
  see sl: stroški bivanja
  see sv: driftkostnad

water price:
  bg: цена на водата
  cs: cena vody
  da: vandpris, vandregning
  de: Wasserpreis, Wasserkosten, Wasserrechnung
  el: τιμή νερού, λογαριασμός νερού
  en: water price
  es: precio del agua, recibo del agua
  et: vee hind
  fi: veden hinta, vesimaksu, vesilasku
  fr: prix de l'eau
  ga: praghas uisce
  hr: cijena vode
  hu: vízdíj, vízszámla
  it: costo dell'acqua
  lt: vandens kaina
  lv: ūdens cena
  mt: prezz tal-ilma
  nl: waterprijs, waterrekening, waterprijzen
  pl: cena wody
  pt: preço da água
  ro: prețul apei
  sk: cena vody
  sl: cena vode
  sv: vattenpris, vattenräkning, VA-taxa
  see: household bills, waste charge, housing costs
  broader: price

waste charge:
  bg: такса смет
  cs: poplatek za odpad
  da: renovationsgebyr, affaldsgebyr
  de: Müllgebühr, Abfallgebühr
  el: τέλη καθαριότητας
  en: waste charges, waste charge
  es: tasa de basuras
  et: prügiveo hind
  fi: jätemaksu
  fr: taxe d'ordures ménagères, taxe d'enlèvement des ordures
  ga: táillí dramhaíola
  hr: naknada za odvoz otpada
  hu: szemétdíj
  it: TARI, tassa rifiuti
  lt: rinkliava už atliekas
  lv: maksa par atkritumiem
  mt: tariffa tal-iskart
  nl: afvalstoffenheffing
  pl: opłata za śmieci, opłata śmieciowa
  pt: taxa de resíduos
  ro: taxă de salubritate
  sk: poplatok za odpad
  sl: cena odvoza odpadkov
  sv: sophämtningsavgift, sopavgift
  see: household bills, fee, waste collection, water price, housing costs
  broader: fee

contract renewal:
  bg: подновяване на договор
  cs: prodloužení smlouvy
  da: kontraktforlængelse, forlænge aftale, forlængelse
  de: Vertragsverlängerung, verlängern, Verlängerung
  el: ανανέωση σύμβασης
  en: contract renewal, renew contract
  es: renovación de contrato, renovar contrato
  et: lepingu pikendamine
  fi: sopimuksen uusiminen, jatkaa sopimusta, sopimuksen jatkaminen
  fr: renouvellement de contrat
  ga: athnuachan conartha
  hr: produljenje ugovora
  hu: szerződéshosszabbítás, hosszabbítás, szerződést meghosszabbítani
  it: rinnovo del contratto
  lt: sutarties pratęsimas
  lv: līguma pagarināšana
  mt: tiġdid tal-kuntratt
  nl: contractverlenging, verlengen
  pl: przedłużenie umowy
  pt: renovação de contrato, renovar contrato
  ro: reînnoirea contractului, prelungire contract
  sk: predĺženie zmluvy
  sl: podaljšanje pogodbe
  sv: avtalsförlängning, förlänga avtal, förlängning
  see: contract, minimum term, cancellation, subscription, contract amendment
  see da: uden binding
  see de: ohne Mindestlaufzeit
  see en: no minimum contract, cancel anytime
  see es: sin permanencia
  see fi: määräaikainen sopimus
  see fr: sans engagement
  see hu: hűségidő nélkül
  see it: senza vincoli
  see nl: zonder verplichting
  see pl: bez zobowiązań
  see pt: sem fidelização
  see ro: fără obligații
  see sk: bez viazanosti
  see sl: brez vezave
  see sv: utan bindningstid

minimum term:
  bg: минимален срок на договора
  cs: minimální doba smlouvy
  da: bindingsperiode
  de: Mindestlaufzeit
  el: ελάχιστη διάρκεια σύμβασης
  en: minimum term
  es: permanencia mínima, permanencia
  et: minimaalne lepinguperiood
  fi: vähimmäissopimuskausi
  fr: durée minimale
  ga: íostéarma conartha
  hr: minimalno trajanje ugovora
  hu: hűségidő
  it: durata minima
  lt: minimalus sutarties terminas
  lv: minimālais līguma termiņš
  mt: terminu minimu
  nl: minimale looptijd
  pl: minimalny okres umowy
  pt: fidelização, fidelizações, período de fidelização
  ro: durată minimă
  sk: viazanosť
  sl: vezava
  sv: bindningstid
  see: contract renewal
  broader: contract term

price transparency:
  bg: ценова прозрачност
  cs: transparentní ceny
  da: prisgennemsigtighed
  de: Preistransparenz
  el: διαφάνεια τιμών
  en: price transparency
  es: transparencia de precios
  et: hinna läbipaistvus
  fi: hintojen läpinäkyvyys
  fr: transparence des prix
  ga: trédhearcacht praghsanna
  hr: transparentnost cijena
  hu: átlátható árak
  it: trasparenza dei prezzi
  lt: kainų skaidrumas
  lv: cenu pārredzamība
  mt: trasparenza fil-prezzijiet
  nl: prijstransparantie
  pl: przejrzystość cen
  pt: transparência de preços
  ro: transparența prețurilor
  sk: transparentné ceny, transparentných cien
  sl: preglednost cen
  sv: pristransparens
  see: price, price comparison, cost calculator, hidden costs

hidden costs:
  bg: скрити разходи
  cs: skryté náklady
  da: skjulte omkostninger
  de: versteckte Kosten
  el: κρυφές χρεώσεις
  en: hidden costs
  es: costes ocultos
  et: varjatud kulud
  fi: piilokulut
  fr: coûts cachés
  ga: costais fholaithe
  hr: skriveni troškovi
  hu: rejtett költségek
  it: costi nascosti, costi occulti
  lt: paslėptos išlaidos
  lv: slēptās izmaksas
  mt: spejjeż moħbija
  nl: verborgen kosten
  pl: ukryte koszty
  pt: custos ocultos
  ro: costuri ascunse
  sk: skryté náklady
  sl: skriti stroški
  sv: dolda kostnader
  see: price transparency

inflation:
  bg: инфлация, поскъпване, инфлационен, инфлационни
  cs: inflace, míra inflace, zdražování
  da: inflation, inflationsrate, prisstigning
  de: Inflation, Inflationsrate, Teuerung, Teuerungsrate, Preissteigerung
  el: πληθωρισμός, πληθωρισμού ποσοστό
  en: inflation, inflation rate, rising prices, price rises
  es: inflación, tasa de inflación, subida de precios, encarecimiento
  et: inflatsioon
  fi: inflaatio, hintojen nousu, kallistuminen, kallistumisen
  fr: inflation, taux d'inflation, hausse des prix, augmentation des prix
  ga: boilsciú, ráta boilscithe, boilscithe
  hr: inflacija, stopa inflacije, poskupljenje
  hu: infláció, inflációs ráta, drágulás, áremelkedés
  it: inflazione, tasso di inflazione, caro prezzi, aumento dei prezzi, rincari
  lt: infliacija
  lv: inflācija
  mt: inflazzjoni
  nl: inflatie, inflatiecijfer, prijsstijging
  pl: inflacja, wzrost cen
  pt: inflação, taxa de inflação, subida dos preços, aumento dos preços
  ro: inflație, rata inflației, scumpiri, creșterea prețurilor, scumpire
  sk: inflácia, miera inflácie, zdražovanie, inflácií
  sl: inflacija, stopnja inflacije, podražitve, draženje
  sv: inflation, inflationstakt, prisökning
  see: price index, cost of living, economy, consumer prices, price increase, consumer price index
  see nl: duurder
  see sv: dyrare
