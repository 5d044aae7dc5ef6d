# Computing: cloud, servers, hosting, software, development, operations, support, business software.

cloud computing:
  bg: облачни изчисления, облачни услуги, ?облак, клауд, cloud, облачен, в облака
  cs: cloud computing, cloudové služby, cloud, v cloudu, cloudový, cloudových služeb
  da: cloud computing, cloudtjenester, cloud, skyen, cloudløsning, cloud-løsning
  de: Cloud, Cloud-Computing, Cloud-Dienste, Clouddienst, Cloud-Service
  el: υπολογιστικό νέφος, υπηρεσίες cloud, ?νέφος, cloud, cloud computing, ?σύννεφο, νεφοϋπολογιστική
  en: cloud computing, cloud services, ?cloud
  es: computación en la nube, servicios en la nube, ?nube, cloud, la nube, servicios cloud
  et: pilvandmetöötlus, pilveteenused, ?pilv, cloud, pilvetehnoloogia, pilvelahendus, pilveteenus
  fi: pilvipalvelut, pilvilaskenta, ?pilvi, cloud, pilviratkaisu
  fr: informatique en nuage, services cloud, cloud, ?nuage, infonuagique, services en nuage
  ga: néalríomhaireacht, seirbhísí néil, ?néal, cloud, néalseirbhísí
  hr: računalstvo u oblaku, usluge u oblaku, ?oblak, cloud, cloud usluge, u oblaku, oblak računalstvo
  hu: felhőszolgáltatás, számítási felhő, ?felhő, cloud, felhőalapú, felhőmegoldás
  it: cloud computing, servizi cloud, cloud, nuvola informatica
  lt: debesijos paslaugos, debesų kompiuterija, debesija, cloud, debesų paslaugos, debesų technologijos, ?debesis
  lv: mākoņdatošana, mākoņpakalpojumi, ?mākonis, cloud, mākoņa pakalpojumi, mākoņtehnoloģijas, mākoņa risinājumi
  mt: cloud computing, servizzi tal-cloud, cloud
  nl: cloudcomputing, clouddiensten, cloud, in de cloud, cloudoplossing
  pl: chmura obliczeniowa, usługi chmurowe, ?chmura, cloud, cloud computing, chmury obliczeniowej, w chmurze
  pt: computação em nuvem, serviços em nuvem, ?nuvem, cloud, serviços cloud
  ro: cloud computing, servicii cloud, cloud, nor informatic, serviciu cloud
  sk: cloud computing, cloudové služby, cloud, v cloude, cloudový
  sl: računalništvo v oblaku, storitve v oblaku, ?oblak, cloud, oblačne storitve, oblačno računalništvo, v oblaku
  sv: molntjänster, molnbaserade tjänster, ?moln, molnet, cloud, molnlösning
  see: cloud provider, infrastructure as a service, hosting

cloud provider:
  bg: доставчик на облачни услуги, облачен доставчик, ?AWS, ?Azure, клауд доставчик
  cs: poskytovatel cloudu, poskytovatel cloudových služeb, cloudová firma, ?AWS, ?Azure
  da: cloududbyder, cloudleverandør, hyperscaler, ?AWS, ?Azure, cloudoperatør
  de: Cloud-Anbieter, Cloudanbieter, Cloud-Provider, Hyperscaler, ?AWS, ?Azure
  el: πάροχος cloud, πάροχος υπηρεσιών νέφους, cloud provider
  en: cloud provider, cloud service provider, CSP, cloud host, ?AWS, ?Azure, cloud company
  es: proveedor de nube, proveedor cloud, ?AWS, ?Azure
  et: pilveteenuse pakkuja, pilveteenuse osutaja
  fi: pilvipalveluntarjoaja, pilvitoimittaja, pilvioperaattori, ?AWS, ?Azure, hyperscaler
  fr: fournisseur cloud, fournisseur de services cloud, hébergeur cloud, ?OVH, ?AWS, ?Azure
  ga: soláthraí néalseirbhísí, soláthraí néil, cuideachta néil
  hr: pružatelj usluga u oblaku, davatelj usluga u oblaku, cloud provider, ?AWS, ?Azure
  hu: felhőszolgáltató, cloud szolgáltató, ?AWS, ?Azure, hyperscaler
  it: fornitore cloud, provider cloud, ?AWS, ?Azure, ?Aruba
  lt: debesijos paslaugų teikėjas, debesų paslaugų teikėjas, debesijos tiekėjas
  lv: mākoņpakalpojumu sniedzējs, mākoņa pakalpojumu sniedzējs, mākoņa piegādātājs
  mt: fornitur tas-servizzi tal-cloud, fornitur tal-cloud
  nl: cloudprovider, cloudaanbieder, cloudleverancier, hyperscaler, ?AWS, ?Azure, cloudplatform
  pl: dostawca chmury, dostawca usług chmurowych, operator chmury, firma chmurowa, ?AWS, ?Azure
  pt: fornecedor de nuvem, prestador de serviços em nuvem, ?AWS, ?Azure, fornecedor cloud, provedor de nuvem
  ro: furnizor de cloud, furnizor de servicii cloud, ?AWS, ?Azure
  sk: poskytovateľ cloudu, poskytovateľ cloudových služieb, ?AWS, ?Azure, cloudová firma
  sl: ponudnik storitev v oblaku, ponudnik oblaka, ?AWS, ?Azure, oblačni ponudnik
  sv: molnleverantör, molntjänstleverantör, hyperscaler, ?AWS, ?Azure, molnoperatör
  see: cloud computing, IT service provider

public cloud:
  bg: публичен облак, public cloud
  cs: veřejný cloud, public cloud
  da: offentlig cloud, public cloud
  de: Public Cloud, öffentliche Cloud
  el: δημόσιο νέφος, public cloud, δημόσιο cloud
  en: public cloud
  es: nube pública, cloud público
  et: avalik pilv, public cloud
  fi: julkinen pilvi, public cloud
  fr: cloud public
  ga: néal poiblí, public cloud
  hr: javni oblak, public cloud
  hu: nyilvános felhő, publikus felhő, public cloud
  it: cloud pubblico
  lt: viešoji debesija, viešasis debesis, public cloud
  lv: publiskais mākonis, public cloud
  mt: cloud pubbliku
  nl: publieke cloud, public cloud
  pl: chmura publiczna, public cloud
  pt: nuvem pública, cloud pública
  ro: cloud public
  sk: verejný cloud, public cloud
  sl: javni oblak, public cloud
  sv: publikt moln, publika moln, public cloud
  see: cloud computing, private cloud, hybrid cloud

private cloud:
  bg: частен облак, private cloud, собствен облак
  cs: privátní cloud, soukromý cloud, private cloud, vlastní cloud
  da: privat cloud, private cloud, egen cloud
  de: Private Cloud, eigene Cloud, Firmencloud
  el: ιδιωτικό νέφος, private cloud, ιδιωτικό cloud
  en: private cloud, dedicated cloud
  es: nube privada, cloud privado
  et: privaatpilv, private cloud, erapilv
  fi: yksityinen pilvi, private cloud, oma pilvi
  fr: cloud privé, cloud interne, cloud dédié
  ga: néal príobháideach, private cloud
  hr: privatni oblak, private cloud, vlastiti oblak
  hu: privát felhő, magánfelhő, private cloud, saját felhő
  it: cloud privato
  lt: privati debesija, privatus debesis, private cloud
  lv: privātais mākonis, private cloud
  mt: cloud privat
  nl: private cloud, privécloud, eigen cloud
  pl: chmura prywatna, private cloud, własna chmura
  pt: nuvem privada, cloud privada
  ro: cloud privat
  sk: privátny cloud, súkromný cloud, private cloud, vlastný cloud
  sl: zasebni oblak, private cloud, lasten oblak
  sv: privat moln, privata moln, private cloud, eget moln
  see: cloud computing, hybrid cloud, on premises

hybrid cloud:
  bg: хибриден облак
  cs: hybridní cloud
  da: hybrid cloud, hybridcloud
  de: Hybrid Cloud, hybride Cloud
  el: υβριδικό νέφος, υβριδικό cloud, hybrid cloud
  en: hybrid cloud
  es: nube híbrida, cloud híbrido
  et: hübriidpilv, hybrid cloud
  fi: hybridipilvi, hybrid cloud
  fr: cloud hybride
  ga: néal hibrideach
  hr: hibridni oblak, hybrid cloud
  hu: hibrid felhő, hybrid cloud
  it: cloud ibrido
  lt: hibridinė debesija, hibridinis debesis, hybrid cloud
  lv: hibrīdmākonis, hibrīda mākonis, hybrid cloud
  mt: cloud ibridu
  nl: hybride cloud
  pl: chmura hybrydowa, hybrid cloud
  pt: nuvem híbrida, cloud híbrida
  ro: cloud hibrid
  sk: hybridný cloud
  sl: hibridni oblak, hybrid cloud
  sv: hybridmoln, hybrida moln, hybrid cloud
  see: cloud computing, multicloud, private cloud

multicloud:
  bg: мултиоблак, мултиклауд
  cs: multicloud, multi-cloud
  da: multicloud, multi-cloud
  de: Multi-Cloud, Multicloud
  el: πολλαπλά νέφη, multicloud, πολλαπλοί πάροχοι cloud
  en: multicloud, multi-cloud
  es: multinube, multicloud, multi-cloud, multi nube
  et: mitmikpilv, multipilv
  fi: monipilvi
  fr: multicloud, multi cloud
  ga: ilnéal, ilnéil
  hr: višestruki oblak, multicloud
  hu: többfelhős környezet, multicloud
  it: multicloud, multi cloud
  lt: kelių debesų aplinka, multicloud
  lv: vairākmākoņu vide, multicloud
  mt: multicloud, multi-cloud
  nl: multicloud, multi-cloud
  pl: wielochmurowość, multicloud, multi-cloud, wiele chmur
  pt: multinuvem, multicloud, multi-cloud
  ro: multicloud, multi-cloud
  sk: multicloud, multi-cloud
  sl: večoblačno okolje, multicloud
  sv: multimoln, multicloud
  see: hybrid cloud, cloud computing

sovereign cloud:
  bg: суверенен облак, държавен облак, европейски облак, български облак
  cs: suverénní cloud, český cloud, národní cloud, evropský cloud
  da: suveræn cloud, europæisk cloud, dansk cloud, statslig cloud, sovereign cloud
  de: souveräne Cloud, europäische Cloud, deutsche Cloud, EU-Cloud, Sovereign Cloud, Bundescloud
  el: κυρίαρχο νέφος, ευρωπαϊκό νέφος, κυρίαρχο cloud, ευρωπαϊκό cloud, εθνικό cloud
  en: sovereign cloud, European cloud, trusted cloud, EU cloud, sovereign hosting, national cloud
  es: nube soberana, nube europea, cloud soberana, cloud europeo, nube española
  et: suveräänne pilv, Euroopa pilv, riigipilv, Euroopa pilveteenus
  fi: suvereeni pilvi, eurooppalainen pilvi, suomalainen pilvi, kotimainen pilvi, valtion pilvi
  fr: cloud souverain, cloud de confiance, cloud européen, cloud français, hébergement souverain
  ga: néal ceannasach, néal Eorpach, néal rialtais
  hr: suvereni oblak, europski oblak, državni oblak, CDU, hrvatski oblak
  hu: szuverén felhő, európai felhő, magyar felhőszolgáltatás, kormányzati felhő, állami felhő
  it: cloud sovrano, cloud europeo, cloud italiano, cloud nazionale, PSN, Polo Strategico Nazionale
  lt: suvereni debesija, Europos debesija, valstybės debesija, Europos debesis, Lietuviška debesija
  lv: suverēnais mākonis, Eiropas mākonis, valsts mākonis
  mt: cloud sovran, cloud Ewropew
  nl: soevereine cloud, Europese cloud, sovereign cloud, rijkscloud, overheidscloud
  pl: suwerenna chmura, chmura europejska, polska chmura, chmura narodowa
  pt: nuvem soberana, nuvem europeia, cloud soberana, cloud europeia, nuvem portuguesa
  ro: cloud suveran, cloud european, cloud românesc, cloud guvernamental
  sk: suverénny cloud, európsky cloud, slovenský cloud, vládny cloud
  sl: suvereni oblak, evropski oblak, državni oblak, slovenski oblak
  sv: suverän molntjänst, suveränt moln, europeiskt moln, svenskt moln, statligt moln, sovereign cloud
  see: cloud computing, digital sovereignty

digital sovereignty:
  bg: цифров суверенитет, дигитален суверенитет, дигитална независимост
  cs: digitální suverenita, digitální nezávislost
  da: digital suverænitet
  de: digitale Souveränität
  el: ψηφιακή κυριαρχία, ψηφιακή αυτονομία
  en: digital sovereignty, technological sovereignty, tech sovereignty, ?sovereignty, digital independence
  es: soberanía digital, soberanía tecnológica, ?soberanía, independencia digital
  et: digisuveräänsus, digitaalne suveräänsus
  fi: digitaalinen suvereniteetti, digitaalinen itsemääräämisoikeus
  fr: souveraineté numérique, souveraineté, souverain, dépendance aux GAFAM
  ga: ceannasacht dhigiteach
  hr: digitalni suverenitet, digitalna suverenost, digitalna neovisnost
  hu: digitális szuverenitás
  it: sovranità digitale, indipendenza digitale, ?sovranità
  lt: skaitmeninis suverenumas, skaitmeninis suverenitetas
  lv: digitālā suverenitāte
  mt: sovranità diġitali
  nl: digitale soevereiniteit, digitale autonomie
  pl: suwerenność cyfrowa, niezależność cyfrowa, niezależność technologiczna
  pt: soberania digital, ?soberania, independência digital
  ro: suveranitate digitală, ?suveranitate
  sk: digitálna suverenita, digitálna nezávislosť
  sl: digitalna suverenost, digitalna neodvisnost
  sv: digital suveränitet
  see: sovereign cloud, vendor lock-in

vendor lock-in:
  bg: зависимост от доставчик, обвързване с доставчик
  cs: závislost na dodavateli, vendor lock-in, uzamčení u dodavatele
  da: leverandørafhængighed, vendor lock-in, lock-in, leverandørbinding, afhængighed af leverandør
  de: Anbieterabhängigkeit, Vendor-Lock-in, Herstellerbindung, Lock-in, ?Abhängigkeit
  el: εξάρτηση από προμηθευτή, εγκλωβισμός σε πάροχο, vendor lock-in, κλείδωμα σε προμηθευτή
  en: vendor lock-in, lock-in, cloud switching, supplier dependency, vendor dependency
  es: dependencia del proveedor, vendor lock-in, ?cautividad, cliente cautivo
  et: tarnijasõltuvus, müüjalukustus, vendor lock-in
  fi: toimittajaloukku, toimittajariippuvuus, lukkiutuminen, vendor lock-in, toimittajariippuvuuden, lukkiutumisen
  fr: dépendance fournisseur, enfermement propriétaire, réversibilité, lock-in, verrouillage propriétaire, dépendance technologique
  ga: glasáil isteach díoltóra, spleáchas ar sholáthraí
  hr: ovisnost o dobavljaču, vezanost uz dobavljača, vendor lock-in
  hu: szállítói függőség, beszállítói bezártság, vendor lock-in, beszállítófüggőség
  it: dipendenza dal fornitore, lock-in, vendor lock-in, vincolo al fornitore
  lt: priklausomybė nuo tiekėjo, susaistymas su tiekėju, vendor lock-in
  lv: atkarība no piegādātāja, piegādātāja piesaiste, vendor lock-in
  mt: dipendenza fuq il-fornitur, vendor lock-in
  nl: leveranciersafhankelijkheid, vendor lock-in, lock-in, afhankelijkheid van leverancier
  pl: uzależnienie od dostawcy, vendor lock-in, uzależnienie od producenta
  pt: dependência do fornecedor, aprisionamento tecnológico, vendor lock-in, lock-in
  ro: dependență de furnizor, vendor lock-in
  sk: závislosť od dodávateľa, vendor lock-in
  sl: odvisnost od ponudnika, vezanost na ponudnika, vendor lock-in
  sv: leverantörsinlåsning, inlåsningseffekt, inlåsning, leverantörsberoende, lock-in
  see: interoperability, digital sovereignty, cloud migration

infrastructure as a service:
  bg: инфраструктура като услуга, IaaS
  cs: infrastruktura jako služba, IaaS
  da: infrastruktur som tjeneste, IaaS, cloudserver, cloudinfrastruktur
  de: Infrastructure as a Service, IaaS, Cloud-Infrastruktur, Cloud-Server, Infrastruktur mieten
  el: υποδομή ως υπηρεσία, IaaS, υποδομές cloud
  en: infrastructure as a service, IaaS, cloud infrastructure
  es: infraestructura como servicio, IaaS
  et: taristu teenusena, IaaS
  fi: infrastruktuuri palveluna, IaaS, pilvi-infrastruktuuri, pilvipalvelin, pilvipalvelimen
  fr: infrastructure en tant que service, IaaS, infrastructure cloud, infrastructure à la demande
  ga: bonneagar mar sheirbhís, IaaS
  hr: infrastruktura kao usluga, IaaS
  hu: infrastruktúra mint szolgáltatás, IaaS, felhőszerver, felhőinfrastruktúra, felhőinfrastruktúrai
  it: infrastruttura come servizio, IaaS
  lt: infrastruktūra kaip paslauga, IaaS
  lv: infrastruktūra kā pakalpojums, IaaS
  mt: infrastruttura bħala servizz, IaaS
  nl: infrastructuur als dienst, IaaS, cloudserver, cloudinfrastructuur
  pl: infrastruktura jako usługa, IaaS, infrastruktura w chmurze
  pt: infraestrutura como serviço, IaaS
  ro: infrastructură ca serviciu, IaaS
  sk: infraštruktúra ako služba, IaaS
  sl: infrastruktura kot storitev, IaaS
  sv: infrastruktur som tjänst, IaaS, molninfrastruktur, molnserver
  see: cloud computing, virtual machine, server

platform as a service:
  bg: платформа като услуга, PaaS
  cs: platforma jako služba, PaaS
  da: platform som tjeneste, PaaS, udviklingsplatform
  de: Platform as a Service, PaaS, Plattform als Dienst, Entwicklungsplattform
  el: πλατφόρμα ως υπηρεσία, PaaS, πλατφόρμα cloud
  en: platform as a service, PaaS, application platform
  es: plataforma como servicio, PaaS
  et: platvorm teenusena, PaaS
  fi: alusta palveluna, sovellusalusta, PaaS, kehitysalusta
  fr: plateforme en tant que service, PaaS, plateforme à la demande, hébergement d'applications
  ga: ardán mar sheirbhís, PaaS
  hr: platforma kao usluga, PaaS
  hu: platform mint szolgáltatás, PaaS, fejlesztői platform
  it: piattaforma come servizio, PaaS
  lt: platforma kaip paslauga, PaaS
  lv: platforma kā pakalpojums, PaaS
  mt: pjattaforma bħala servizz, PaaS
  nl: platform als dienst, PaaS, ontwikkelplatform
  pl: platforma jako usługa, PaaS, platforma w chmurze
  pt: plataforma como serviço, PaaS
  ro: platformă ca serviciu, PaaS
  sk: platforma ako služba, PaaS
  sl: platforma kot storitev, PaaS
  sv: plattform som tjänst, PaaS, utvecklingsplattform
  see: cloud computing, serverless computing, container orchestration

software as a service:
  bg: софтуер като услуга, SaaS, софтуер в облака, облачен софтуер
  cs: software jako služba, SaaS, cloudový software, software v cloudu
  da: software som tjeneste, SaaS, cloudsoftware, onlineprogram, leje software, SaaS-løsning
  de: Software as a Service, SaaS, Cloud-Software, Software mieten, Mietsoftware, Online-Software
  el: λογισμικό ως υπηρεσία, SaaS, λογισμικό cloud, πρόγραμμα στο cloud
  en: software as a service, SaaS, cloud software, hosted software, online software, SaaS application
  es: software como servicio, SaaS, software en la nube, software online, aplicación SaaS
  et: tarkvara teenusena, SaaS, pilvetarkvara
  fi: ohjelmisto palveluna, pilviohjelmisto, SaaS, SaaS-palvelu, ohjelmistovuokraus, selainpohjainen ohjelmisto, ohjelmistovuokrauksen
  fr: logiciel en tant que service, logiciel en ligne, SaaS, logiciel SaaS, application SaaS, logiciel hébergé
  ga: bogearraí mar sheirbhís, SaaS, bogearraí néil
  hr: softver kao usluga, SaaS, program u oblaku, cloud softver
  hu: szoftver mint szolgáltatás, SaaS, szoftverbérlés, felhőszoftver, online szoftver, SaaS-szolgáltatás
  it: software come servizio, SaaS, software cloud, software in abbonamento, applicazione SaaS
  lt: programinė įranga kaip paslauga, SaaS, programa debesyje
  lv: programmatūra kā pakalpojums, SaaS, mākoņprogramma
  mt: software bħala servizz, SaaS, softwer bħala servizz
  nl: software als dienst, SaaS, cloudsoftware, software huren, online software
  pl: oprogramowanie jako usługa, SaaS, program w chmurze, oprogramowanie w chmurze
  pt: software como serviço, SaaS, software na nuvem, software online, aplicação SaaS
  ro: software ca serviciu, SaaS, software în cloud, aplicație SaaS
  sk: softvér ako služba, SaaS, cloudový softvér, softvér v cloude
  sl: programska oprema kot storitev, SaaS, program v oblaku, oblačna programska oprema
  sv: programvara som tjänst, SaaS, molnprogram, hyra program, SaaS-tjänst, onlineprogram
  see: software, cloud computing, business software

serverless computing:
  bg: безсървърни изчисления, функция като услуга, FaaS, serverless
  cs: serverless, bezserverové výpočty, FaaS
  da: serverless, serverløs databehandling, FaaS
  de: Serverless, serverloses Computing, FaaS, Lambda, Cloud Functions
  el: υπολογιστική χωρίς διακομιστή, serverless, FaaS, lambda
  en: serverless computing, serverless, functions as a service, FaaS
  es: computación sin servidor, serverless, FaaS
  et: serverivaba andmetöötlus, serverless, FaaS
  fi: palvelimeton, palvelimeton laskenta, serverless, FaaS, palvelimettoman
  fr: serverless, FaaS, fonctions serverless
  ga: ríomhaireacht gan freastalaí, FaaS
  hr: računalstvo bez poslužitelja, serverless, FaaS
  hu: kiszolgáló nélküli, szerver nélküli, serverless, FaaS
  it: serverless, funzioni come servizio, FaaS
  lt: beserverė kompiuterija, serverless, FaaS
  lv: bezservera skaitļošana, serverless, FaaS
  mt: computing mingħajr server, serverless, FaaS
  nl: serverless, serverloos, FaaS
  pl: przetwarzanie bezserwerowe, serverless, FaaS, funkcje bezserwerowe
  pt: computação sem servidor, serverless, FaaS
  ro: calcul fără server, serverless, FaaS
  sk: serverless, bezserverové výpočty, FaaS
  sl: brezstrežniško računalništvo, serverless, FaaS
  sv: serverlös, serverless, FaaS
  see: platform as a service, cloud computing

server:
  bg: сървър, сървъри, сървърен, server, сървърни
  cs: server, servery, serverový
  da: server, servere
  de: Server, Serversystem
  el: διακομιστής, εξυπηρετητής, server, σέρβερ, servers
  en: server, server hosting
  es: servidor, servidor de empresa
  et: server, serveriteenus, serveriteenused
  fi: palvelin, serveri, palvelimet, palvelintila
  fr: serveur, serveur informatique
  ga: freastalaí, server, freastalaithe
  hr: poslužitelj, server, serverski
  hu: szerver, kiszolgáló, szervergép
  it: server, server aziendale
  lt: serveris, tarnybinė stotis, serveriai
  lv: serveris
  mt: server, servers
  nl: server
  pl: serwer
  pt: servidor, servidor empresarial
  ro: server, servere, servere de închiriat
  sk: server, servery, serverový
  sl: strežnik, server, strežniški, serverji
  sv: server, servrar, serverdrift, serverlösning
  see: dedicated server, virtual machine, hosting

dedicated server:
  bg: нает сървър, самостоятелен сървър, физически сървър, dedicated server, сървър под наем, наем на сървър
  cs: dedikovaný server, fyzický server, pronájem serveru, bare metal
  da: dedikeret server, fysisk server, egen server, leje server, bare metal
  de: dedizierter Server, Root-Server, Mietserver, Bare Metal, eigener Server, Server mieten, Dedicated Server
  el: αποκλειστικός διακομιστής, dedicated server, αποκλειστικός server
  en: dedicated server, bare metal, physical server, root server
  es: servidor dedicado, servidor físico, bare metal, baremetal
  et: pühendatud server, füüsiline server, rendiserver, serverirent, dedicated server, serverirendi
  fi: dedikoitu palvelin, fyysinen palvelin, oma palvelin, bare metal, vuokrapalvelin, vuokrapalvelimen
  fr: serveur dédié, serveur physique, bare metal, baremetal
  ga: freastalaí tiomnaithe, freastalaí fisiciúil
  hr: namjenski poslužitelj, fizički poslužitelj, dedicirani server, dedicated server, najam servera, bare metal
  hu: dedikált szerver, fizikai szerver, saját szerver, szerverbérlés, bare metal
  it: server dedicato, server fisico, bare metal, baremetal
  lt: dedikuotas serveris, fizinis serveris, dedikuoti serveriai, serverių nuoma
  lv: dedicētais serveris, fiziskais serveris, serveru noma, dedicated serveris
  mt: server iddedikat, server fiżiku
  nl: dedicated server, fysieke server, bare metal, eigen server, server huren
  pl: serwer dedykowany, serwer fizyczny, dedyk, bare metal
  pt: servidor dedicado, servidor físico, bare metal, baremetal
  ro: server dedicat, server fizic, servere dedicate, bare metal
  sk: dedikovaný server, fyzický server, prenájom servera, bare metal
  sl: namenski strežnik, fizični strežnik, najem strežnika, bare metal, fizični server
  sv: dedikerad server, fysisk server, egen server, hyra server, bare metal
  see: server, hosting, colocation

virtual machine:
  bg: виртуална машина, виртуален сървър, VM, VPS, виртуални сървъри, виртуалка
  cs: virtuální stroj, virtuální server, VM, VPS, virtuálka, virtuály
  da: virtuel maskine, virtuel server, VM, VPS, virtual machine
  de: virtuelle Maschine, virtueller Server, VM, VPS, VMs, vServer, VServer mieten
  el: εικονική μηχανή, εικονικός διακομιστής, VM, VPS, VPS server, virtual machine
  en: virtual machine, virtual server, VM, VPS, VMs, virtual private server
  es: máquina virtual, servidor virtual, VM, VPS, servidor privado virtual
  et: virtuaalmasin, virtuaalserver, VM, VPS
  fi: virtuaalikone, virtuaalipalvelin, VM, VPS, virtuaalipalvelimet, virtual machine
  fr: machine virtuelle, serveur virtuel, VM, VPS, serveur privé virtuel
  ga: meaisín fíorúil, freastalaí fíorúil, VM, VPS, meaisíní fíorúla
  hr: virtualni stroj, virtualni poslužitelj, VM, VPS, virtualka, virtualni server
  hu: virtuális gép, virtuális szerver, VM, VPS, VPS-bérlés
  it: macchina virtuale, server virtuale, VM, VPS, VM cloud, server privato virtuale
  lt: virtualioji mašina, virtualus serveris, VM, VPS, virtualūs serveriai
  lv: virtuālā mašīna, virtuālais serveris, VM, VPS, virtuālie serveri
  mt: magna virtwali, server virtwali, VM, VPS, virtual machine
  nl: virtuele machine, virtuele server, VM, VPS, virtuele machines, virtual machine, vserver
  pl: maszyna wirtualna, serwer wirtualny, VM, VPS, wirtualka, wirtualne maszyny, serwer VPS
  pt: máquina virtual, servidor virtual, VM, VPS, máquinas virtuais, servidor privado virtual
  ro: mașină virtuală, server virtual, VM, VPS, servere virtuale, server VPS
  sk: virtuálny stroj, virtuálny server, VM, VPS, virtuálka
  sl: navidezni stroj, virtualni strežnik, VM, VPS, virtualka, virtualni stroj, navidezni strežnik
  sv: virtuell maskin, virtuell server, VM, VPS, virtuella servrar, VPS-server
  see: infrastructure as a service, server, virtualization

virtualization:
  bg: виртуализация, хипервайзор, VMware, Proxmox
  cs: virtualizace, hypervizor, VMware, Proxmox, virtualizovat
  da: virtualisering, hypervisor, VMware, virtualisere, Proxmox
  de: Virtualisierung, Hypervisor, VMware, Proxmox, virtualisieren
  el: εικονικοποίηση, hypervisor, virtualization, VMware
  en: virtualization, virtualisation, hypervisor, VMware, Proxmox
  es: virtualización, hipervisor, VMware, Proxmox, virtualizar
  et: virtualiseerimine, hüperviisor, VMware, virtualiseerima, virtualiseerimise
  fi: virtualisointi, hypervisor, VMware, virtualisoida, Proxmox, virtualisoinnin
  fr: virtualisation, hyperviseur, VMware, Proxmox
  ga: fíorúlú, hipearmhaoirseoir, fíorúlaithe, hipearmhaoirseoirí, hipearmhaoirseora
  hr: virtualizacija, hipervizor, VMware, Proxmox
  hu: virtualizáció, hipervizor, VMware, Proxmox, virtualizálás
  it: virtualizzazione, hypervisor, VMware, Proxmox
  lt: virtualizacija, hipervizorius, VMware, virtualizavimas
  lv: virtualizācija, hipervizors, VMware, virtualizēšana
  mt: virtwalizzazzjoni, hypervisor
  nl: virtualisatie, hypervisor, VMware, virtualiseren, Proxmox
  pl: wirtualizacja, hipernadzorca, hypervisor, wirtualizować, VMware, Proxmox
  pt: virtualização, hipervisor, VMware, Proxmox, virtualizar
  ro: virtualizare, hipervizor, VMware, Proxmox
  sk: virtualizácia, hypervízor, VMware, Proxmox
  sl: virtualizacija, hipervizor, VMware, Proxmox
  sv: virtualisering, hypervisor, VMware, virtualisera, Proxmox
  see: virtual machine, server

software container:
  bg: софтуерен контейнер, Docker, контейнеризация, ?контейнер, Podman
  cs: kontejnerizace, Docker, softwarový kontejner, ?kontejner, Podman
  da: softwarecontainer, Docker, containerteknologi, ?container, Docker-container, Podman
  de: Software-Container, Docker, Containerisierung, ?Container, Docker-Container, Podman
  el: κοντέινερ λογισμικού, Docker, ?κοντέινερ, container, containers
  en: software container, Docker, containerization, ?container, container hosting
  es: contenedor de software, Docker, contenerización, ?contenedor, contenedores Docker
  et: tarkvarakonteiner, Docker, konteineriseerimine, ?konteiner, container, konteineriseerimise
  fi: ohjelmistokontti, Docker, konttiteknologia, ?kontti, Docker-kontti, Podman
  fr: conteneur logiciel, Docker, conteneurisation, ?conteneur, conteneurs Docker, container
  ga: coimeádán bogearraí, Docker, ?coimeádán, coimeádáin bogearraí, ?coimeádáin
  hr: softverski kontejner, Docker, kontejnerizacija, ?kontejner, Podman
  hu: szoftverkonténer, Docker, konténerizáció, ?konténer, Docker-konténer, Podman
  it: container software, Docker, containerizzazione, ?container, containers, contenitori software
  lt: programinis konteineris, Docker, konteinerizacija, ?konteineris, konteineriai, konteinerizavimas
  lv: programmatūras konteiners, Docker, konteinerizācija, ?konteiners
  mt: container tas-software, Docker, ?container
  nl: softwarecontainer, Docker, containerisatie, ?container, Docker-container, Podman
  pl: kontener aplikacji, Docker, konteneryzacja, ?kontener, Podman
  pt: contentor de software, Docker, ?contentor, contêiner, containers
  ro: container software, Docker, containerizare, ?container, containere
  sk: kontajnerizácia, Docker, softvérový kontajner, ?kontajner, Podman
  sl: programski vsebnik, Docker, kontejnerizacija, ?vsebnik, kontejner za aplikacije, Podman
  sv: programvarucontainer, Docker, containerteknik, ?container, Docker-container, containrar, Podman
  see: container orchestration, virtual machine

container orchestration:
  bg: оркестрация на контейнери, Kubernetes, K8s
  cs: orchestrace kontejnerů, Kubernetes, K8s
  da: containerorkestrering, Kubernetes, K8s
  de: Container-Orchestrierung, Kubernetes, K8s
  el: ενορχήστρωση κοντέινερ, Kubernetes, K8s, ορχήστρωση κοντέινερ
  en: container orchestration, Kubernetes, K8s, managed Kubernetes
  es: orquestación de contenedores, Kubernetes, K8s, Kubernetes gestionado, clúster Kubernetes
  et: konteinerite orkestreerimine, Kubernetes, K8s, konteinerite orkestreerimise
  fi: konttien orkestrointi, Kubernetes, K8s
  fr: orchestration de conteneurs, Kubernetes, K8s, Kubernetes managé, cluster Kubernetes
  ga: ceolfhoireann coimeádán, Kubernetes, K8s
  hr: orkestracija kontejnera, Kubernetes, K8s
  hu: konténer-orkesztráció, Kubernetes, K8s
  it: orchestrazione di container, Kubernetes, K8s, cluster Kubernetes, Kubernetes gestito
  lt: konteinerių orkestravimas, Kubernetes, K8s
  lv: konteineru orķestrēšana, Kubernetes, K8s
  mt: orkestrazzjoni tal-containers, Kubernetes, K8s
  nl: containerorkestratie, Kubernetes, K8s
  pl: orkiestracja kontenerów, Kubernetes, K8s, klaster Kubernetes
  pt: orquestração de contentores, Kubernetes, K8s, orquestração de contêineres, cluster Kubernetes
  ro: orchestrarea containerelor, Kubernetes, K8s, cluster Kubernetes
  sk: orchestrácia kontajnerov, Kubernetes, K8s
  sl: orkestracija vsebnikov, Kubernetes, K8s
  sv: containerorkestrering, Kubernetes, K8s
  see: software container, platform as a service

hosting:
  bg: хостинг, хоствам, hosting
  cs: hosting, serverhosting, ?hostování, hosting serveru
  da: hosting, hostingudbyder, hostingfirma
  de: Hosting, Hoster, gehostet
  el: φιλοξενία, hosting, φιλοξενία δεδομένων, χόστινγκ
  en: hosting, hosting provider, hosting company
  es: alojamiento informático, hosting, alojamiento, hospedaje, alojamiento de servidores
  et: serverimajutus, hosting, majutusteenus, veebiserveri majutus, majutusteenused
  fi: hosting, palvelinhotelli, hostaus, ylläpitopalvelu, palvelintilan vuokraus, hostauksen
  fr: hébergement informatique, hébergeur, infogérance d'hébergement, hébergement
  ga: óstáil, óstáil sonraí, hosting, óstach, óstála
  hr: hosting, usluge hostinga, ?udomljavanje
  hu: hosting, tárhelyszolgáltató, hoszting, szerverhoszting
  it: hosting, servizi di hosting, ospitare, hosting gestito
  lt: priegloba, hostingas, talpinimas
  lv: hostings, mitināšana, izvietošana serverī
  mt: hosting, servizz ta' hosting
  nl: hosting, hostingprovider, hosten, gehost, hostingbedrijf, hostingbedrijven
  pl: hosting, usługi hostingowe, host, hostować
  pt: hosting, alojamento informático, alojamento de servidores, hospedagem, ?hospedar
  ro: găzduire, hosting, găzduire site, găzduire servere
  sk: hosting, hostovanie
  sl: hosting, gostovanje v podatkovnem centru, ?gostovanje
  sv: hosting, drift av servrar, hosta, serverhotell, driftpartner
  see: web hosting, server, data centre

web hosting:
  bg: уеб хостинг, хостинг на сайт, хостинг за сайт, WordPress хостинг, хостинг план
  cs: webhosting, hosting webu, hosting stránek, hosting WordPress
  da: webhotel, webhosting, webplads
  de: Webhosting, Webspace, Website hosten, Webhoster, Webspace mieten, Webpaket
  el: φιλοξενία ιστοσελίδων, web hosting, φιλοξενία site
  en: web hosting, website hosting, webspace, webhosting, WordPress hosting, host a website
  es: alojamiento web, hospedaje web, hosting web, hosting WordPress, alojar página web, hosting compartido
  et: veebimajutus, kodulehe majutus, veebihosting, hostimine, hostimise
  fi: webhotelli, verkkosivujen hosting, webhosting, kotisivutila, verkkosivutila
  fr: hébergement web, hébergement de site, hébergeur web, hébergement WordPress, hébergement mutualisé
  ga: óstáil gréasáin, óstáil suíomh gréasáin, óstáil suímh
  hr: web hosting, udomljavanje web stranica, hosting stranica, webhosting, hosting WordPress
  hu: webtárhely, tárhely, weboldal tárhely, webhoszting, tárhelybérlés
  it: hosting web, spazio web, hosting WordPress, hosting sito, hosting condiviso
  lt: svetainių talpinimas, interneto svetainių priegloba, svetainės priegloba, svetainių hostingas
  lv: tīmekļa vietņu mitināšana, web hostings, mājaslapas hostings, mājas lapas hostings
  mt: web hosting, hosting tas-siti web, hosting tal-websajt, hosting ta' website
  nl: webhosting, webruimte, webhoster, website hosten, webruimte huren
  pl: hosting stron, hosting www, serwer na stronę, hosting strony internetowej, hosting WordPress
  pt: alojamento web, hospedagem de sites, alojamento de sites, hospedagem web, alojamento WordPress
  ro: găzduire web, hosting web, găzduire WordPress, hosting site
  sk: webhosting, hosting webu, hosting stránky, hosting WordPress
  sl: spletno gostovanje, gostovanje spletnih strani, gostovanje strani, hosting WordPress, gostovanje domene, web hosting
  sv: webbhotell, webbhosting, webbhotellstjänst, webhotell, webbhost
  see: hosting, website, domain name

data centre:
  bg: център за данни, дейта център, data center, дейтацентър, дата център, ЦОД
  cs: datové centrum, datacentrum, data center, datová centra, ?DC, serverové centrum
  da: datacenter, datacentre, serverfarm, datahal, servercenter, servercentre
  de: Rechenzentrum, Datenzentrum, Rechenzentren, Serverfarm, Data Center, RZ
  el: κέντρο δεδομένων, data center, datacenter
  en: data centre, data center, datacenter, server farm
  es: centro de datos, CPD, data center, centro de proceso, datacenter
  et: andmekeskus, andmekeskused, datacenter, serverikeskus
  fi: datakeskus, konesali, palvelinkeskus, datakeskukset, serverisali, laitesali, palvelinkeskuksen
  fr: centre de données, datacenter, data center, data centre, datacenters, data centers
  ga: ionad sonraí, lárionad sonraí, ionaid sonraí, lárionaid sonraí, data centre
  hr: podatkovni centar, data centar, data center, ?DC, podatkovni centri, serverski centar
  hu: adatközpont, adatközpontok, szerverfarm, szerverpark, datacenter, szerverfarmok
  it: centro dati, data center, CED, datacenter, centro elaborazione dati
  lt: duomenų centras, datacenter
  lv: datu centrs, datacentrs
  mt: ċentru tad-data, data centre, datacentre
  nl: datacenter, datacentrum, rekencentrum, datacentra, data center, serverpark, rekencentra
  pl: centrum danych, serwerownia, data center, centra danych
  pt: centro de dados, data center, datacenter, data centers, datacentre
  ro: centru de date, data center, centre de date, datacenter, data centere
  sk: dátové centrum, datacentrum, data center, ?DC, serverové centrum
  sl: podatkovni center, data center, ?DC, podatkovni centri, strežniški center
  sv: datacenter, datahall, datacentral, datorhall, serverhallar, datacentrum
  see: colocation, hosting, server

colocation:
  bg: колокация, колокиране на сървъри, колокейшън, наем на шкаф
  cs: kolokace, serverhousing, umístění serveru, pronájem racku
  da: colocation, serverhousing, rackplads, leje rack
  de: Colocation, Serverhousing, Serverschrank, Server unterstellen, Housing, Rack mieten
  el: συνεγκατάσταση, colocation, φιλοξενία εξοπλισμού
  en: colocation, server housing, rack space, co-location, colo
  es: colocation, coubicación, housing, alojamiento en rack, housing de servidores
  et: serveriruumi rent, kolokatsioon
  fi: konesalipalvelut, laitetilapalvelu, colocation, palvelimen sijoitus, räkkipaikka
  fr: colocation de serveurs, hébergement sec, colocalisation, housing informatique, location de baie, hébergement de serveurs
  ga: comhlonnú, comhshuíomh freastalaithe, comhlonnaithe
  hr: kolokacija, smještaj poslužitelja, smještaj servera, najam racka
  hu: szerverelhelyezés, kolokáció, rackbérlés, szerverhely
  it: colocation, housing, housing server, affitto rack
  lt: serverių talpinimas, kolokacija
  lv: serveru izvietošana, kolokācija
  mt: kolokazzjoni, colocation
  nl: colocatie, colocation, serverhousing, server plaatsen, rackruimte, rack huren
  pl: kolokacja, miejsce na serwer, wynajem szafy
  pt: colocation, colocalização de servidores, housing, alojamento em bastidor
  ro: colocare servere, colocation, colocare
  sk: kolokácia, serverhousing, umiestnenie servera
  sl: kolokacija, gostovanje strežnikov
  sv: samlokalisering, colocation, serverhall, rackplats, hyra rack, serverplats
  see: data centre, dedicated server

on premises:
  bg: локална инсталация, на място при клиента, собствен сървър, сървър във фирмата, on-premise
  cs: on-premise, vlastní infrastruktura, vlastní server, server ve firmě
  da: on-premises, lokal installation, on-prem, i eget hus, egne servere
  de: On-Premises, eigene Infrastruktur, lokale Installation, On-Prem, im eigenen Haus, lokal installiert, Inhouse
  el: εντός εγκαταστάσεων, on-premises, τοπική εγκατάσταση, ιδιόκτητη υποδομή
  en: on premises, on-premise, self-hosted, own servers, on site installation
  es: instalación local, on premise, en casa del cliente, instalación propia, autoalojado
  et: kohapealne taristu, on-premise, oma taristu
  fi: paikallinen asennus, oma konesali, on-premises, omat palvelimet, omissa tiloissa, on-prem
  fr: auto-hébergé, on premise
  ga: ar an láthair, féinóstáilte
  hr: lokalna infrastruktura, on-premise, vlastiti server, server u firmi
  hu: helyben telepített, on-premise, on-prem, házon belüli
  it: installazione locale, on premise, self-hosted
  lt: vietinė infrastruktūra, on-premise, nuosava infrastruktūra
  lv: lokālā infrastruktūra, on-premise, savos serveros, sava infrastruktūra
  mt: fuq il-post, on-premise
  nl: on-premises, lokale installatie, eigen beheer, on-premise, on-prem, lokaal geïnstalleerd, in eigen huis
  pl: infrastruktura lokalna, on-premise, własny serwer, serwer w firmie
  pt: instalação local, on premise, instalação própria
  ro: infrastructură locală, on-premise, server propriu
  sk: vlastná infraštruktúra, on-premise, vlastný server, server vo firme
  sl: lokalna namestitev, on-premise, lastni strežnik, strežnik v podjetju, lokalne namestitve
  sv: lokal installation, egen drift, on-premise, on-prem, lokalt installerad, i egna lokaler
  see: private cloud, data centre

high-performance computing:
  bg: високопроизводителни изчисления, суперкомпютър, HPC, суперкомпютри
  cs: vysoce výkonné počítání, superpočítač, HPC
  da: supercomputer, high performance computing, HPC, regnetid
  de: Hochleistungsrechnen, Supercomputer, Höchstleistungsrechner, HPC, Großrechenanlage, Rechenzeit
  el: υπολογιστική υψηλών επιδόσεων, υπερυπολογιστής, HPC, υπερυπολογιστική, supercomputer
  en: high-performance computing, supercomputer, supercomputing, HPC, number crunching
  es: computación de alto rendimiento, supercomputador, superordenador, HPC, supercomputación, MareNostrum, cálculo intensivo
  et: kõrgjõudlusega andmetöötlus, superarvuti, HPC
  fi: suurteholaskenta, supertietokone, HPC, CSC
  fr: calcul haute performance, supercalculateur, calcul intensif, HPC, superordinateur
  ga: ríomhaireacht ardfheidhmíochta, sárríomhaire, HPC, sárríomhairí, ICHEC
  hr: računalstvo visokih performansi, superračunalo, HPC, Supek
  hu: nagy teljesítményű számítástechnika, szuperszámítógép, HPC
  it: calcolo ad alte prestazioni, supercomputer, supercalcolo, HPC, supercomputing, Leonardo supercomputer
  lt: didelio našumo kompiuterija, superkompiuteris, HPC, superkompiuteriai
  lv: augstas veiktspējas skaitļošana, superdators, HPC
  mt: computing ta' prestazzjoni għolja, superkompjuter, HPC, superkompjuters
  nl: high-performance computing, supercomputer, HPC, supercomputing, rekentijd
  pl: obliczenia wielkiej skali, superkomputer, HPC, obliczenia dużej mocy
  pt: computação de alto desempenho, supercomputador, HPC, supercomputação, Deucalion, computação avançada
  ro: calcul de înaltă performanță, supercalculator, HPC, supercomputer, supercomputere
  sk: vysokovýkonné počítanie, superpočítač, HPC
  sl: visokozmogljivo računalništvo, superračunalnik, HPC, Vega
  sv: högpresterande datorsystem, superdator, HPC, superdatorer, beräkningsresurser
  see: computing power, graphics processor, quantum computing

computing power:
  bg: изчислителна мощност, изчислителни ресурси
  cs: výpočetní výkon, výpočetní kapacita, výkon počítače
  da: regnekraft, computerkraft, beregningskraft, regnekapacitet
  de: Rechenleistung, Rechenkapazität, Rechenressourcen
  el: υπολογιστική ισχύς, υπολογιστικοί πόροι
  en: computing power, compute, computing capacity
  es: potencia de cálculo, capacidad de cómputo, capacidad de cálculo, potencia informática
  et: arvutusvõimsus, arvutusressurss
  fi: laskentateho, laskentakapasiteetti, laskenta, laskentaresurssit
  fr: puissance de calcul, ressources de calcul, puissance informatique, capacité de calcul
  ga: cumhacht ríomhaireachta, acmhainn ríomhaireachta
  hr: računalna snaga, računalni resursi
  hu: számítási teljesítmény, számítási kapacitás, számítási erőforrás
  it: potenza di calcolo, capacità di calcolo
  lt: skaičiavimo galia, skaičiavimo ištekliai
  lv: skaitļošanas jauda, skaitļošanas resursi
  mt: qawwa tal-computing, kapaċità tal-computing
  nl: rekenkracht, rekencapaciteit, rekenen, compute
  pl: moc obliczeniowa, zasoby obliczeniowe, wydajność obliczeniowa
  pt: poder de computação, capacidade de computação, capacidade de cálculo, potência de cálculo
  ro: putere de calcul, capacitate de calcul
  sk: výpočtový výkon, výpočtová kapacita, výkon počítača
  sl: računska moč, računske zmogljivosti
  sv: beräkningskraft, beräkningskapacitet, datorkraft, beräkningar, datorresurser
  see: high-performance computing, processor, server

processor:
  bg: процесор, CPU
  cs: procesor, CPU
  da: processor, CPU
  de: Prozessor, CPU, Rechenkern
  el: επεξεργαστής, CPU
  en: processor, CPU, vCPU
  es: procesador, CPU, microprocesador
  et: protsessor, CPU
  fi: suoritin, prosessori, CPU, suorittimen
  fr: processeur, CPU, microprocesseur
  ga: próiseálaí, LAP, CPU
  hr: procesor, CPU
  hu: processzor, CPU
  it: processore, CPU, microprocessore
  lt: procesorius, CPU
  lv: procesors, CPU
  mt: proċessur, CPU
  nl: processor, CPU
  pl: procesor, CPU
  pt: processador, CPU, microprocessador
  ro: procesor, CPU, procesoare, microprocesor
  sk: procesor, CPU
  sl: procesor, CPU, procesorji
  sv: processor, CPU
  see: graphics processor, server, computing power

graphics processor:
  bg: графичен процесор, видеокарта, GPU, видеокарти, GPU сървър
  cs: grafický procesor, grafická karta, GPU, grafika GPU
  da: grafikprocessor, grafikkort, GPU, GPU-server, Nvidia
  de: Grafikprozessor, Grafikkarte, GPU, GPUs, Nvidia, GPU-Server
  el: επεξεργαστής γραφικών, κάρτα γραφικών, GPU, GPUs, Nvidia
  en: graphics processor, graphics card, GPU, Nvidia, GPU server, GPU cloud
  es: procesador gráfico, tarjeta gráfica, GPU, Nvidia, servidor GPU
  et: graafikaprotsessor, graafikakaart, GPU, videokaart, graafikakaardid, Nvidia, videokaardi
  fi: grafiikkasuoritin, näytönohjain, GPU, GPU-palvelin, Nvidia, näytönohjaimet, grafiikkasuorittimen
  fr: processeur graphique, carte graphique, GPU, Nvidia, serveur GPU
  ga: próiseálaí grafaice, cárta grafaice, GPU
  hr: grafički procesor, grafička kartica, GPU, GPU server
  hu: grafikus processzor, videokártya, GPU, GPU-szerver, Nvidia, grafikus kártya
  it: processore grafico, scheda grafica, GPU, Nvidia, server GPU, scheda video
  lt: grafikos procesorius, vaizdo plokštė, GPU, Nvidia
  lv: grafiskais procesors, videokarte, GPU, Nvidia, grafiskā karte, videokaršu
  mt: proċessur tal-grafika, GPU, graphics card, kard tal-grafika
  nl: grafische processor, grafische kaart, GPU, videokaart, Nvidia, GPU-server
  pl: procesor graficzny, karta graficzna, GPU, GPU w chmurze, serwer GPU
  pt: processador gráfico, placa gráfica, GPU, placa de vídeo, Nvidia, servidor GPU
  ro: procesor grafic, placă video, GPU, placă grafică, Nvidia, server GPU
  sk: grafický procesor, grafická karta, GPU, GPU server, grafika GPU
  sl: grafični procesor, grafična kartica, GPU, strežnik GPU
  sv: grafikprocessor, grafikkort, GPU, GPU-server, Nvidia, grafikkortet
  see: high-performance computing, processor, artificial intelligence

quantum computing:
  bg: квантови изчисления, квантов компютър
  cs: kvantové počítání, kvantový počítač, kvantové počítače
  da: kvantecomputer, kvanteteknologi
  de: Quantencomputing, Quantencomputer
  el: κβαντική υπολογιστική, κβαντικός υπολογιστής, quantum
  en: quantum computing, quantum computer
  es: computación cuántica, ordenador cuántico, computador cuántico
  et: kvantarvutus, kvantarvuti
  fi: kvanttilaskenta, kvanttitietokone
  fr: informatique quantique, ordinateur quantique
  ga: ríomhaireacht chandamach, ríomhaire candamach
  hr: kvantno računalstvo, kvantno računalo
  hu: kvantumszámítástechnika, kvantumszámítógép, kvantumszámítástechnikai
  it: calcolo quantistico, computer quantistico, quantum computing
  lt: kvantinė kompiuterija, kvantinis kompiuteris
  lv: kvantu skaitļošana, kvantu dators
  mt: computing kwantistiku, kompjuter kwantistiku
  nl: quantumcomputing, quantumcomputer, kwantumcomputer
  pl: obliczenia kwantowe, komputer kwantowy
  pt: computação quântica, computador quântico
  ro: calcul cuantic, calculator cuantic, computer cuantic
  sk: kvantové počítanie, kvantový počítač
  sl: kvantno računalništvo, kvantni računalnik
  sv: kvantberäkning, kvantdator, kvantdatorer
  see: high-performance computing

computer:
  bg: компютър, лаптоп, компютри, PC, настолен компютър, компютърен, компютърни, работна станция
  cs: počítač, notebook, laptop, PC, počítačový, pracovní stanice
  da: computer, bærbar computer, PC, laptop, stationær computer
  de: Computer, Rechner, Laptop, PC, Notebook, PCs
  el: υπολογιστής, φορητός υπολογιστής, λάπτοπ, laptop, PC, κομπιούτερ, Η/Υ
  en: computer, laptop, PC, workstation, computers, notebook computer, desktop computer
  es: ordenador, portátil, computadora, PC, laptop, ordenador portátil
  et: arvuti, sülearvuti, läpakas, laptop, raal, PC, raali
  fi: tietokone, kannettava tietokone, läppäri, pöytäkone, PC, työasema
  fr: ordinateur, ordinateur portable, PC, ordi, laptop
  ga: ríomhaire, ríomhaire glúine, ríomhairí, laptop, PC
  hr: računalo, prijenosno računalo, laptop, kompjuter, PC, radna stanica
  hu: számítógép, laptop, PC, notebook, asztali gép, munkaállomás
  it: computer, portatile, PC, notebook, laptop, pc portatile, ?calcolatore
  lt: kompiuteris, nešiojamasis kompiuteris, kompiuteriai, laptopas, PC, kompas
  lv: dators, klēpjdators, laptops, PC, kompis
  mt: kompjuter, laptop, kompjuters, laptops, PC, computer
  nl: computer, laptop, pc, notebook, werkstation
  pl: komputer, laptop, pecet, PC, notebook, stacja robocza
  pt: computador, portátil, PC, notebook, laptop, computador portátil, portáteis, estação de trabalho
  ro: calculator, laptop, PC, laptopuri, computer, computere
  sk: počítač, notebook, laptop, PC, počítačový
  sl: računalnik, prenosnik, laptop, PC, računalniški, prenosni računalnik
  sv: dator, bärbar dator, PC, datorer, laptop, stationär dator
  see: computer hardware, operating system

computer hardware:
  bg: хардуер, компютърна техника, ?техника, hardware
  cs: hardware, výpočetní technika, železo počítače, technika
  da: hardware, it-udstyr, computerudstyr, it-hardware
  de: Hardware, IT-Geräte, EDV-Ausstattung, EDV-Geräte, Endgeräte
  el: υλικό υπολογιστών, εξοπλισμός πληροφορικής, hardware, υλικό πληροφορικής, ηλεκτρονικός εξοπλισμός
  en: hardware, IT equipment, computer hardware, IT hardware, computer equipment
  es: hardware, equipos informáticos, material informático
  et: riistvara, arvutitehnika, arvutiseadmed, IT-seadmed
  fi: laitteisto, tietotekniikkalaitteet, IT-laitteet, hardware, tietokonelaitteet, IT-laite
  fr: matériel informatique, équipement informatique, hardware, matériel info, parc informatique
  ga: crua-earraí, trealamh ríomhaireachta, trealamh TF, hardware
  hr: hardver, računalna oprema, hardware, oprema računala
  hu: hardver, informatikai eszköz, számítástechnikai eszköz
  it: hardware, apparecchiature informatiche, materiale informatico, attrezzature informatiche
  lt: techninė įranga, kompiuterinė įranga, kompiuterių įranga, aparatinė įranga, kompiuterinė technika
  lv: aparatūra, datortehnika, datoru tehnika, IT aprīkojums, hardware
  mt: hardware, tagħmir tal-IT, ħardwer, tagħmir tal-kompjuter
  nl: hardware, computerapparatuur, apparatuur, IT-apparatuur
  pl: sprzęt komputerowy, sprzęt IT, hardware, ?sprzęt
  pt: hardware, equipamento informático, material informático
  ro: hardware, echipamente IT, componente PC, echipamente de calcul
  sk: hardvér, výpočtová technika, technika, hardware
  sl: strojna oprema, računalniška oprema, hardver, hardware
  sv: hårdvara, it-utrustning, datorutrustning, it-hårdvara, datorer och skärmar
  see: computer, server

operating system:
  bg: операционна система, Linux, Windows, ОС, Ubuntu
  cs: operační systém, Linux, Windows, OS, Ubuntu
  da: operativsystem, styresystem, Linux, Windows, macOS, Ubuntu
  de: Betriebssystem, Linux, Windows, macOS, Ubuntu
  el: λειτουργικό σύστημα, Linux, Windows, Ubuntu
  en: operating system, Linux, Windows, OS, macOS, Ubuntu
  es: sistema operativo, Linux, Windows, macOS, Ubuntu
  et: operatsioonisüsteem, Linux, Windows, opsüsteem, Ubuntu
  fi: käyttöjärjestelmä, Linux, Windows, macOS, Ubuntu
  fr: système d'exploitation, Linux, Windows, macOS, Ubuntu
  ga: córas oibriúcháin, Linux, Windows, córais oibriúcháin, Ubuntu
  hr: operacijski sustav, Linux, Windows, OS, Ubuntu
  hu: operációs rendszer, Linux, Windows, macOS, Ubuntu
  it: sistema operativo, Linux, Windows, macOS, Ubuntu
  lt: operacinė sistema, Linux, Windows, Ubuntu
  lv: operētājsistēma, Linux, Windows, Ubuntu
  mt: sistema operattiva, Linux, Windows, operating system, Ubuntu
  nl: besturingssysteem, Linux, Windows, macOS, Ubuntu, OS
  pl: system operacyjny, Linux, Windows, OS, Ubuntu
  pt: sistema operativo, Linux, Windows, sistema operacional
  ro: sistem de operare, Linux, Windows, sisteme de operare, macOS, Ubuntu
  sk: operačný systém, Linux, Windows, OS, Ubuntu
  sl: operacijski sistem, Linux, Windows, OS, Ubuntu
  sv: operativsystem, Linux, Windows, macOS, Ubuntu
  see: software, server

software:
  bg: софтуер, програма за компютър, ?програма, софтуерен, software, програмен продукт, софтуерни
  cs: software, počítačový program, ?program, ?programy, softwarový, programové vybavení
  da: software, computerprogram, ?program, it-løsning
  de: Software, Computerprogramm, ?Programm, Softwarelösung, Softwareprogramm
  el: λογισμικό, πρόγραμμα υπολογιστή, software, πρόγραμμα
  en: software, computer program, software product
  es: software, programa informático, programa de ordenador, soporte lógico, ?programa, ?programas
  et: tarkvara, arvutiprogramm, programm, softvara
  fi: ohjelmisto, tietokoneohjelma, ohjelma, softa
  fr: logiciel, programme informatique, ?programme, progiciel
  ga: bogearraí, ríomhchlár, ríomhchláir, software, clár ríomhaire, bogearra
  hr: softver, računalni program, ?program, software, programska podrška
  hu: szoftver, számítógépes program, ?program, számítógépprogram, ?programok, számítógépprogramok
  it: software, programma informatico, programma per computer, ?programma, ?programmi
  lt: programinė įranga, kompiuterio programa, programinė, softas, software
  lv: programmatūra, datorprogramma, programma, software, softs
  mt: software, programm tal-kompjuter, softwer, programm
  nl: software, computerprogramma, programmatuur, ?programma, softwareoplossing
  pl: oprogramowanie, program komputerowy, ?program, soft, software
  pt: software, programa informático, programa de computador, ?programa, ?programas
  ro: software, program de calculator, soft, programe de calculator, ?program, ?programe
  sk: softvér, počítačový program, ?program, ?programy, software, softvérový
  sl: programska oprema, računalniški program, ?program, softver, software, programje
  sv: programvara, mjukvara, datorprogram, ?program, software
  see: application, open source software, business software

application:
  bg: приложение, софтуерно приложение, приложения, апликация, уеб приложение
  cs: aplikace, webová aplikace, appka, aplikace na web
  da: applikation, webapplikation, webapp, ?værktøj, ?anvendelse
  de: Webanwendung, Applikation, Softwareanwendung, ?Anwendung, Anwendungssoftware, ?Tool
  el: εφαρμογή, διαδικτυακή εφαρμογή, app, web app
  en: web application, web app, software application, ?application
  es: aplicación informática, aplicación web, ?aplicación, ?aplicaciones, webapp
  et: rakendus, veebirakendus, rakendused, veebirakendused
  fi: sovellus, verkkosovellus, sovellukset, web-sovellus, ?työkalu, verkkosovelluksen, web-sovelluksen
  fr: application, application web, applis web, appli web
  ga: feidhmchlár, feidhmchlár gréasáin, feidhmchláir, app
  hr: aplikacija, web aplikacija, app
  hu: alkalmazás, webalkalmazás, applikáció, ?eszköz
  it: applicazione, applicazione web, web app
  lt: taikomoji programa, žiniatinklio programa, aplikacija, programos internete, app
  lv: lietojumprogramma, tīmekļa lietotne, aplikācija, app
  mt: ?applikazzjoni, applikazzjoni tal-web, application
  nl: applicatie, webapplicatie, ?toepassing, applicaties, webapp, ?tool
  pl: aplikacja, aplikacja internetowa, apka, aplikacja webowa, apek
  pt: aplicação informática, aplicação web, ?aplicação, ?aplicações, aplicativo, web app
  ro: aplicație, aplicație web, aplicații, aplicații web, aplicație informatică
  sk: aplikácia, webová aplikácia, appka, aplikácií
  sl: aplikacija, spletna aplikacija, app
  sv: applikation, webbapplikation, ?tillämpning, webbapp, ?verktyg
  see: software, mobile app

mobile app:
  bg: мобилно приложение, приложение за телефон, Android, iOS
  cs: mobilní aplikace, aplikace do mobilu, Android, iOS, aplikace na telefon
  da: app, mobilapp, Android, iPhone-app, mobilapplikation
  de: App, mobile App, Handy-App, Apps, Handyapp, iPhone-App, Android
  el: εφαρμογή για κινητά, mobile app, Android, iOS
  en: mobile app, app, smartphone app, Android app, iPhone app, phone app
  es: aplicación móvil, app, apps, app Android
  et: mobiilirakendus, äpp, mobiiliäpp, nutirakendus, Android, iOS, mobiilirakendused
  fi: mobiilisovellus, puhelinsovellus, älypuhelinsovellus, appi, mobiiliappi, Android, iPhone-sovellus
  fr: application mobile, appli, applis, application smartphone, app, application Android
  ga: aip, aip mhóibíleach, aipeanna, feidhmchlár móibíleach, Android, iOS
  hr: mobilna aplikacija, aplikacija za mobitel, Android, iOS
  hu: mobilalkalmazás, mobilapp, app, applikációk, telefonos alkalmazás, Android
  it: app, applicazione mobile, applicazione per smartphone, app Android, app mobile
  lt: mobilioji programėlė, programėlė, mobili aplikacija, Android, iOS
  lv: mobilā lietotne, lietotne, mobilā aplikācija, Android, iOS
  mt: app, applikazzjoni mobbli, apps, applikazzjoni tal-mowbajl, Android, iOS
  nl: app, mobiele app, Android, iPhone-app, telefoonapp
  pl: aplikacja mobilna, aplikacja na telefon, apka na telefon, Android, iOS
  pt: aplicação móvel, app, apps, aplicativo móvel, aplicação de telemóvel, aplicações móveis
  ro: aplicație mobilă, aplicații mobile, aplicație de telefon, app, aplicații telefon
  sk: mobilná aplikácia, aplikácia do mobilu, Android, iOS, aplikácia na telefón
  sl: mobilna aplikacija, aplikacija za telefon, Android, iOS
  sv: app, mobilapp, Android, iPhone-app, mobilapplikation
  see: application, smartphone

website:
  bg: уебсайт, интернет страница, сайт, уебстраница, уеб сайт, www, уеб страница
  cs: webové stránky, web, internetové stránky, webovky, ?stránky, www, webová stránka
  da: hjemmeside, website, websted, webside, internetside
  de: Webseite, Website, Homepage, Internetauftritt, Internetseite, Webpräsenz, ?Seite
  el: ιστοσελίδα, ιστότοπος, ιστοσελίδες, site, σάιτ, ιστοχώρος
  en: website, web page, homepage, web site, internet site
  es: sitio web, página web, ?web, ?sitio, página de internet, sede web
  et: veebileht, veebisait, koduleht, kodulehekülg, veebilehekülg, veebilehti, veebisaidi
  fi: verkkosivu, verkkosivusto, kotisivut, nettisivut, www-sivut, sivusto
  fr: site web, site internet, page web, ?site
  ga: suíomh gréasáin, leathanach gréasáin, suíomhanna gréasáin, láithreán gréasáin, suíomh idirlín, leathanaigh ghréasáin
  hr: web stranica, mrežna stranica, web mjesto, internetska stranica, web, ?stranica, internet stranica
  hu: honlap, weboldal, webhely, weblap, internetes oldal, website, ?oldal
  it: sito web, pagina web, sito internet, ?sito, ?siti
  lt: interneto svetainė, svetainė, tinklalapis, puslapis, tinklapis
  lv: tīmekļa vietne, mājaslapa, mājas lapa, vietne, tīmekļvietne, interneta lapa, web lapa
  mt: sit web, paġna web, website, websajt, paġna tal-internet, siti elettroniċi
  nl: website, webpagina, webstek, site, webpagina's, homepage, internetpagina
  pl: strona internetowa, witryna, strona www, strona, WWW, serwis internetowy
  pt: sítio web, página web, site, ?sítio, website, página de internet
  ro: site web, pagină web, site, site-uri, site de internet, website, pagină de internet
  sk: webová stránka, webové sídlo, internetová stránka, web, webovka, ?stránka, www
  sl: spletna stran, spletišče, spletno mesto, splet, ?stran, www
  sv: webbplats, webbsida, hemsida, webbsajt, sajt, webbplatser
  see: web hosting, content management system, web design

open source software:
  bg: софтуер с отворен код, свободен софтуер, отворен код, open source, отворен код софтуер
  cs: open source, svobodný software, otevřený software, opensource
  da: open source, fri software, open source-software, åben kildekode
  de: Open Source, freie Software, quelloffen, Open-Source-Software, OSS, FOSS
  el: λογισμικό ανοικτού κώδικα, ελεύθερο λογισμικό, ανοικτός κώδικας, open source, ανοιχτός κώδικας, ΕΛΛΑΚ, ΕΛ/ΛΑΚ
  en: open source software, open source, free software, FOSS, opensource, libre software, FLOSS
  es: código abierto, software libre, software de fuentes abiertas, open source, opensource, software de código abierto, fuentes abiertas
  et: avatud lähtekood, vaba tarkvara, avatud lähtekoodiga tarkvara, open source, vabavara, avatud kood
  fi: avoin lähdekoodi, vapaa ohjelmisto, open source, avoimen lähdekoodin ohjelmisto
  fr: logiciel libre, open source, code source ouvert, ?libre, opensource, logiciel open source
  ga: foinse oscailte, bogearraí foinse oscailte, saorbhogearraí, open source, bogearraí saora
  hr: softver otvorenog koda, otvoreni kod, slobodni softver, open source
  hu: nyílt forráskód, nyílt forráskódú szoftver, szabad szoftver, open source, nyílt forrású
  it: open source, software libero, codice aperto, opensource, software open source, codice sorgente aperto
  lt: atvirasis kodas, atvirojo kodo programinė įranga, laisvoji programinė įranga, open source, atviro kodo programa
  lv: atvērtais kods, atvērtā koda programmatūra, atvērtā pirmkoda programmatūra, open source, atklātais kods, brīvā programmatūra
  mt: sors miftuħ, software b'sors miftuħ, open source, softwer ħieles, softwer b'sors miftuħ
  nl: open source, opensourcesoftware, vrije software, open source software, open broncode
  pl: otwarte oprogramowanie, wolne oprogramowanie, open source, oprogramowanie open source, otwarty kod, otwartoźródłowy
  pt: código aberto, software livre, open source, opensource, software de código aberto, fonte aberta
  ro: sursă deschisă, software liber, open source, opensource, cod deschis, programe libere, software cu sursă deschisă
  sk: open source, slobodný softvér, otvorený softvér, opensource
  sl: odprta koda, odprtokodna programska oprema, prosto programje, open source, odprtokodno
  sv: öppen källkod, öppen programvara, fri programvara, open source, öppen mjukvara
  see: software, source code

source code:
  bg: изходен код, програмен код, ?код, сорс код
  cs: zdrojový kód, ?kód
  da: kildekode
  de: Quellcode, Quelltext, Programmcode
  el: πηγαίος κώδικας, κώδικας προγράμματος
  en: source code, program code
  es: código fuente
  et: lähtekood, programmikood, lähtekoodi, programmikoodi
  fi: lähdekoodi
  fr: code source, code informatique
  ga: cód foinse
  hr: izvorni kod, ?kod, programski kod
  hu: forráskód, forráskódok
  it: codice sorgente
  lt: pirminis kodas, išeities kodas, programos kodas, programinis kodas, source code
  lv: pirmkods, avotkods, programmas kods
  mt: kodiċi tas-sors, kodiċi sors
  nl: broncode
  pl: kod źródłowy, kod programu, ?kod
  pt: código fonte
  ro: cod sursă, coduri sursă
  sk: zdrojový kód, ?kód
  sl: izvorna koda, ?koda, programska koda
  sv: källkod
  see: code repository, open source software, programming

code repository:
  bg: хранилище за код, Git, контрол на версиите, GitHub, GitLab
  cs: repozitář kódu, Git, správa verzí, GitHub, GitLab, repozitář
  da: koderepositorium, Git, versionsstyring, GitHub, GitLab, repo, versionskontrol
  de: Code-Repository, Git, Versionsverwaltung, GitHub, GitLab, Versionskontrolle, Repo
  el: αποθετήριο κώδικα, Git, έλεγχος εκδόσεων, GitHub, GitLab
  en: code repository, Git, version control, GitHub, GitLab, git hosting
  es: repositorio de código, Git, control de versiones, GitHub, GitLab, repositorio Git
  et: koodihoidla, Git, versioonihaldus, GitHub, GitLab
  fi: koodivarasto, Git, versionhallinta, GitHub, GitLab, repo
  fr: dépôt de code, forge logicielle, Git, gestion de versions, GitHub, GitLab, dépôt Git
  ga: stór cóid, Git, rialú leaganacha
  hr: repozitorij koda, Git, upravljanje verzijama, GitHub, GitLab, repozitorij
  hu: kódtár, Git, verziókezelés, GitHub, GitLab
  it: repository di codice, Git, controllo di versione, GitHub, GitLab, repository Git
  lt: kodo saugykla, Git, versijų valdymas, GitHub, GitLab
  lv: koda repozitorijs, Git, versiju kontrole, GitHub, GitLab
  mt: repożitorju tal-kodiċi, Git, GitHub, GitLab
  nl: coderepository, Git, versiebeheer, GitHub, GitLab, versiecontrole, repo
  pl: repozytorium kodu, Git, kontrola wersji, GitHub, GitLab, repozytorium, repozytoria
  pt: repositório de código, Git, controlo de versões, GitHub, GitLab, controle de versão
  ro: depozit de cod, Git, controlul versiunilor, GitHub, GitLab
  sk: repozitár kódu, Git, správa verzií, GitHub, GitLab, repozitár
  sl: repozitorij kode, Git, upravljanje različic, GitHub, GitLab, repozitorij
  sv: kodförråd, Git, versionshantering, GitHub, GitLab, versionskontroll, repo
  see: source code, software development

programming:
  bg: програмиране, език за програмиране, програмирам, кодиране, Python, Java
  cs: programování, programovací jazyk, programovat, kódování, Python, Java
  da: programmering, programmeringssprog, kodning, Python, Java, programmere, ?kode
  de: Programmierung, Programmieren, Programmiersprache, coden, Python, Java, Coding
  el: προγραμματισμός, γλώσσα προγραμματισμού, Python, Java, κώδικας
  en: programming, coding, programming language, ?Python, ?Java, learn to code
  es: programación informática, lenguaje de programación, programación, ?Python, ?Java, programar
  et: programmeerimine, programmeerimiskeel, programmeerima, kodeerimine, Python, Java, programmeerimise
  fi: ohjelmointi, ohjelmointikieli, koodaus, ohjelmoida, koodata, Python, Java
  fr: programmation informatique, langage de programmation, coder, ?Python, ?Java, programmation, programmer
  ga: ríomhchlárú, teanga ríomhchlárúcháin, códú, cláir, ríomhchláraigh, Python, Java
  hr: programiranje, programski jezik, programirati, kodiranje, Python, Java
  hu: programozás, programozási nyelv, programozni, kódolás, Python, Java
  it: programmazione informatica, linguaggio di programmazione, coding, ?Python, ?Java, programmare, programmazione
  lt: programavimas, programavimo kalba, Python, kodavimas
  lv: programmēšana, programmēšanas valoda, programmēt, Python, Java, kodēšana
  mt: programmar, lingwa tal-ipprogrammar, coding, ipprogrammar, Python, Java
  nl: programmeren, programmeertaal, coderen, Python, Java, coding
  pl: programowanie, język programowania, programować, kodowanie, Python, Java
  pt: programação informática, linguagem de programação, programação, ?Python, ?Java, programar, programações
  ro: programare informatică, limbaj de programare, ?Python, ?Java, ?programare
  sk: programovanie, programovací jazyk, programovať, kódovanie, Python, Java
  sl: programiranje, programski jezik, programirati, kodiranje, Python, Java
  sv: programmering, programmeringsspråk, kodning, koda, Python, Java, programmera
  see: software development, source code

software development:
  bg: разработка на софтуер, софтуерна разработка, разработка на приложения, софтуер по поръчка
  cs: vývoj softwaru, softwarový vývoj, programování aplikací, vývoj aplikací
  da: softwareudvikling, systemudvikling, udvikle software, softwarehus, skræddersyet software
  de: Softwareentwicklung, Software-Entwicklung, Anwendungsentwicklung, Software entwickeln, Individualsoftware, Software programmieren
  el: ανάπτυξη λογισμικού, ανάπτυξη εφαρμογών, software development, κατασκευή λογισμικού, κατασκευή εφαρμογών
  en: software development, application development, custom software, bespoke software, develop software, software project
  es: desarrollo de software, desarrollo de aplicaciones, desarrollo informático, software a medida, desarrollo a medida
  et: tarkvaraarendus, tarkvara arendamine, arendus, programmi tegemine
  fi: ohjelmistokehitys, sovelluskehitys, ohjelmistokehitysprojekti, ohjelmiston kehittäminen, räätälöity ohjelmisto, ohjelmistokehityksen, sovelluskehityksen
  fr: développement logiciel, développement d'applications, développement informatique, développement sur mesure
  ga: forbairt bogearraí, forbairt TF
  hr: razvoj softvera, razvoj aplikacija, izrada aplikacija, izrada softvera, softver po mjeri
  hu: szoftverfejlesztés, alkalmazásfejlesztés, szoftvert fejleszteni, egyedi szoftver, programfejlesztés
  it: sviluppo software, sviluppo di applicazioni, sviluppo informatico, software su misura
  lt: programinės įrangos kūrimas, programų kūrimas, programinės įrangos vystymas, programavimo paslaugos, IT sprendimų kūrimas
  lv: programmatūras izstrāde, programmatūras izveide, programmu izstrāde, IT izstrāde, programmēšanas pakalpojumi, programmatūras izstrāžu, programmatūras izveižu
  mt: żvilupp ta' software, żvilupp ta' softwer, software development
  nl: softwareontwikkeling, applicatieontwikkeling, software ontwikkelen, software laten maken, maatwerksoftware
  pl: tworzenie oprogramowania, rozwój oprogramowania, pisanie programów, software house, programowanie aplikacji
  pt: desenvolvimento de software, desenvolvimento de aplicações, desenvolvimento informático, software à medida, software sob medida
  ro: dezvoltare software, dezvoltare de aplicații, software la comandă, dezvoltare de software
  sk: vývoj softvéru, vývoj aplikácií, programovanie aplikácií, softvér na mieru
  sl: razvoj programske opreme, razvoj aplikacij, izdelava programov, softver po meri
  sv: programvaruutveckling, systemutveckling, mjukvaruutveckling, utveckla system, skräddarsydd programvara, mjukvaruutvecklare
  see: programming, DevOps, software

software developer:
  bg: програмист, разработчик на софтуер, девелопър, разработчик, разработчици
  cs: programátor, vývojář, developer, programátorka, kodér, programátorek
  da: programmør, softwareudvikler, udvikler, developer, it-udvikler
  de: Entwickler, Softwareentwickler, Programmierer, Entwicklerin, Developer
  el: προγραμματιστής, προγραμματιστές, developer, μηχανικός λογισμικού
  en: software developer, programmer, software engineer, developer, coder, devs
  es: programador, desarrollador, developer, programador web
  et: programmeerija, tarkvaraarendaja, arendaja
  fi: ohjelmistokehittäjä, ohjelmoija, koodari, kehittäjä, devaaja
  fr: développeur, programmeur, développeur informatique, développeuse, codeur, dev informatique
  ga: forbróir bogearraí, ríomhchláraitheoir, forbróir, forbróirí, ríomhchláraitheoirí, ríomhchláraitheora, forbróra
  hr: programer, razvojni programer, developer, programerka, softverski inženjer
  hu: szoftverfejlesztő, programozó, fejlesztő
  it: sviluppatore, programmatore, developer, informatico sviluppatore
  lt: programuotojas, programinės įrangos kūrėjas, developeris
  lv: programmētājs, programmatūras izstrādātājs, izstrādātājs, developeris
  mt: żviluppatur tas-software, programmatur, developer, żviluppaturi
  nl: softwareontwikkelaar, programmeur, developer, ontwikkelaar
  pl: programista, deweloper oprogramowania, programiści, developer, deweloper, programistka, programistek
  pt: programador, engenheiro de software, desenvolvedor, developer
  ro: programator, dezvoltator software, developer
  sk: programátor, vývojár, developer, programátorka, programátoriek
  sl: programer, razvijalec programske opreme, programerka, developer, razvijalec, razvijalci
  sv: programmerare, programvaruutvecklare, systemutvecklare, utvecklare, developer
  see: software development, programming

web design:
  bg: уеб дизайн, изработка на уебсайт, изработка на сайт, направа на сайт, уеб дизайнер, нов сайт
  cs: webdesign, tvorba webu, tvorba webových stránek, tvorba stránek, webdesigner, nový web
  da: webdesign, webudvikling, webbureau, få lavet hjemmeside
  de: Webdesign, Webentwicklung, Website erstellen, Webagentur
  el: σχεδιασμός ιστοσελίδων, κατασκευή ιστοσελίδων, web design, δημιουργία ιστοσελίδων, κατασκευή site
  en: web design, web development, website design, web agency, webmaster
  es: diseño web, desarrollo web, hacer página web, crear página web, webmaster
  et: veebidisain, veebiarendus, kodulehe disain, kodulehtede valmistamine, veebiarendaja
  fi: verkkosuunnittelu, verkkokehitys, nettisivujen teko, kotisivujen teko, web-suunnittelija, digitoimisto, verkkokehityksen
  fr: conception de sites web, développement web, webdesign, web design, webmaster, refonte de site, agence web
  ga: dearadh gréasáin, forbairt gréasáin, dearadh suíomhanna gréasáin, dearthóir gréasáin, cruthú suímh
  hr: web dizajn, izrada web stranica, web dizajner, nova web stranica
  hu: webdesign, webfejlesztés, honlapkészítés, weboldalkészítés, honlap készítése, webdizájn, webfejlesztő
  it: web design, sviluppo web, realizzazione siti web, siti web professionali, webmaster, web agency, creazione siti web
  lt: svetainių kūrimas, tinklalapių dizainas, puslapių kūrimas, interneto puslapių kūrimas, web dizainas
  lv: tīmekļa dizains, mājaslapu izstrāde, mājas lapu izstrāde, web dizains, mājas lapas izveide, mājaslapu izstrāžu
  mt: disinn tal-web, żvilupp tal-web, disinn ta' websajt, web design, web developer, ħolqien ta' websajt
  nl: webdesign, webontwikkeling, webdesigner, website laten maken, webbureau
  pl: projektowanie stron, tworzenie stron internetowych, zrobienie strony, zaprojektować stronę, webdesign
  pt: web design, desenvolvimento web, criar site, fazer um site, webdesigner, criação de sites, webmaster
  ro: web design, dezvoltare web, creare site, creare site-uri, realizare site-uri, webdesigner, agenție web
  sk: webdizajn, tvorba webových stránok, tvorba webu, webdizajnér, tvorba stránok
  sl: spletno oblikovanje, izdelava spletnih strani, spletni oblikovalec, nova spletna stran
  sv: webbdesign, webbutveckling, webbyrå, bygga hemsida
  see: website, user interface

application programming interface:
  bg: API, приложен програмен интерфейс, програмен интерфейс, API интерфейс
  cs: API, aplikační programové rozhraní, programové rozhraní, rozhraní API
  da: API, programmeringsgrænseflade, API'er, REST-API, ?snitflade
  de: API, Programmierschnittstelle, Schnittstelle, APIs, REST-API
  el: API, διεπαφή προγραμματισμού εφαρμογών, διεπαφή προγραμματισμού, APIs, REST API
  en: API, application programming interface, programming interface, REST API
  es: API, interfaz de programación, APIs, API REST, interfaz de aplicaciones
  et: API, rakendusliides, programmiliides, rajapinnad, andmeliidestus
  fi: API, ohjelmointirajapinta, rajapinta, REST-rajapinta, API-rajapinta
  fr: API, interface de programmation, APIs, API REST, interface applicative
  ga: API, comhéadan feidhmchláir, APIanna
  hr: API, aplikacijsko programsko sučelje, programsko sučelje, API sučelje, REST API
  hu: API, alkalmazásprogramozási felület, programozási felület, interfész, REST API, API-k
  it: API, interfaccia di programmazione, interfacce API, API REST
  lt: API, taikomųjų programų sąsaja, programavimo sąsaja, programinė sąsaja
  lv: API, lietojumprogrammas saskarne, programmsaskarne, saskarne
  mt: API, interfaċċa għall-ipprogrammar, APIs
  nl: API, programmeerinterface, API's, koppeling, REST-API, interface
  pl: API, interfejs programistyczny, interfejs API, API REST
  pt: API, interface de programação, APIs, API REST
  ro: API, interfață de programare
  sk: API, aplikačné programové rozhranie, programové rozhranie, rozhranie API
  sl: API, programski vmesnik, aplikacijski programski vmesnik, vmesnik API, REST API
  sv: API, programmeringsgränssnitt, applikationsprogrammeringsgränssnitt, API:er, REST-API, gränssnitt
  see: web service, system integration, API management

web service:
  bg: уеб услуга, REST
  cs: webová služba, REST, webových služeb
  da: webservice, webtjeneste, REST
  de: Webservice, Webdienst, REST, RESTful
  el: υπηρεσία ιστού, διαδικτυακή υπηρεσία, REST, web service
  en: web service, REST
  es: servicio web, REST
  et: veebiteenus, REST, veebiteenused
  fi: web-palvelu, verkkopalvelurajapinta, REST, web service
  fr: service web, webservice, REST
  ga: seirbhís gréasáin, REST
  hr: web usluga, web servis, REST
  hu: webszolgáltatás, ?REST
  it: servizio web, web service, REST
  lt: žiniatinklio paslauga, saityno paslauga, REST
  lv: tīmekļa pakalpe, tīmekļa pakalpojums, REST
  mt: servizz tal-web, REST
  nl: webservice, webdienst, REST
  pl: usługa sieciowa, web service, REST
  pt: serviço web, REST
  ro: serviciu web, REST
  sk: webová služba, REST, webových služieb
  sl: spletna storitev, REST, spletne storitve
  sv: webbtjänst, REST, web service
  see: application programming interface, interoperability

API management:
  bg: управление на API, API шлюз
  cs: správa API, API brána
  da: API-styring, API-gateway
  de: API-Management, API-Gateway
  el: διαχείριση API, πύλη API, API gateway
  en: API management, API gateway, API catalogue
  es: gestión de API, pasarela de API
  et: API haldus, API lüüs
  fi: API-hallinta, rajapintahallinta, API-yhdyskäytävä
  fr: gestion des API, passerelle API
  ga: bainistíocht API, geata API
  hr: upravljanje API-jem, API pristupnik
  hu: API-kezelés, API-átjáró
  it: gestione delle API, API gateway
  lt: API valdymas, API sietuvas
  lv: API pārvaldība, API vārteja
  mt: ġestjoni tal-API, API gateway
  nl: API-beheer, API-gateway
  pl: zarządzanie API, brama API
  pt: gestão de API, gateway de API
  ro: gestionarea API, gateway API
  sk: správa API, API brána
  sl: upravljanje API, prehod API
  sv: API-hantering, API-gateway
  see: application programming interface, system integration

software library:
  bg: софтуерна библиотека, програмна библиотека, SDK, фреймуърк
  cs: softwarová knihovna, SDK, framework, softwarových knihoven
  da: softwarebibliotek, programbibliotek, SDK, framework, kodebibliotek
  de: Softwarebibliothek, Programmbibliothek, SDK, Framework, Softwareframework
  el: βιβλιοθήκη λογισμικού, SDK, πλαίσιο λογισμικού, framework
  en: software library, SDK, development kit, ?framework
  es: biblioteca de software, kit de desarrollo, SDK, framework, librería de software
  et: tarkvarateek, tarkvararaamistik, SDK
  fi: ohjelmistokirjasto, ohjelmistokehys, SDK, framework, ohjelmistokehyksen
  fr: bibliothèque logicielle, kit de développement, SDK, framework, librairie logicielle
  ga: leabharlann bogearraí, SDK
  hr: programska biblioteka, razvojni okvir, SDK
  hu: szoftverkönyvtár, programkönyvtár, SDK, keretrendszer, framework, programozói könyvtár
  it: libreria software, kit di sviluppo, SDK, framework
  lt: programų biblioteka, programavimo karkasas, SDK
  lv: programmatūras bibliotēka, izstrādes ietvars, SDK
  mt: librerija tas-software, SDK, framework
  nl: softwarebibliotheek, ontwikkelkit, SDK, framework, library, codebibliotheek
  pl: biblioteka programistyczna, SDK, framework, biblioteka kodu
  pt: biblioteca de software, kit de desenvolvimento, SDK, framework
  ro: bibliotecă software, SDK, framework
  sk: softvérová knižnica, SDK, framework
  sl: programska knjižnica, programsko ogrodje, SDK
  sv: programbibliotek, ramverk för programvara, SDK, kodbibliotek, framework, programvaruramverk
  see: software development, software package

software package:
  bg: софтуерен пакет, регистър на пакети
  cs: softwarový balíček, registr balíčků, npm
  da: softwarepakke, pakkeregister, pakkeregistre
  de: Softwarepaket, Paketverwaltung, Paketregister, Pakete installieren, npm
  el: πακέτο λογισμικού, μητρώο πακέτων
  en: software package, package registry, container registry
  es: paquete de software, registro de paquetes
  et: tarkvarapakett, paketihaldus
  fi: ohjelmistopaketti, paketinhallinta
  fr: paquet logiciel, registre de paquets, registre de conteneurs
  ga: pacáiste bogearraí, clárlann pacáistí
  hr: softverski paket, registar paketa
  hu: szoftvercsomag, csomagkezelő
  it: pacchetto software, registro dei pacchetti
  lt: programinės įrangos paketas, paketų saugykla
  lv: programmatūras pakotne, pakotņu reģistrs
  mt: pakkett ta' software, reġistru tal-pakketti
  nl: softwarepakket, pakketregister, containerregister, npm, pakketbeheer
  pl: pakiet oprogramowania, rejestr pakietów, rejestr kontenerów, npm, paczka oprogramowania
  pt: pacote de software, registo de pacotes
  ro: pachet software, registru de pachete
  sk: softvérový balík, register balíčkov
  sl: programski paket, register paketov
  sv: programpaket, paketregister, pakethantering
  see: software library, software container

microservice:
  bg: микроуслуга, микроуслуги, микросървиси
  cs: mikroslužba, mikroslužby, mikroslužeb
  da: mikroservice, microservices
  de: Microservice, Microservices, Mikrodienst
  el: μικροϋπηρεσία, μικροϋπηρεσίες, microservices
  en: microservice, microservices
  es: microservicio, microservicios
  et: mikroteenus, mikroteenused
  fi: mikropalvelu, mikropalvelut
  fr: microservice, microservices
  ga: micreasheirbhís, micreasheirbhísí, micreasheirbhíse
  hr: mikrousluga, mikroservis
  hu: mikroszolgáltatás, mikroszolgáltatások
  it: microservizio, microservizi
  lt: mikropaslauga, mikropaslaugos
  lv: mikropakalpojums, mikropakalpojumi
  mt: mikroservizz, mikroservizzi
  nl: microservice, microservices
  pl: mikrousługa, mikrousługi, mikroserwis
  pt: microsserviço, microsserviços
  ro: microserviciu, microservicii
  sk: mikroslužba, mikroslužby
  sl: mikrostoritev, mikrostoritve
  sv: mikrotjänst, mikrotjänster
  see: software container, IT architecture

IT architecture:
  bg: ИТ архитектура, корпоративна архитектура, софтуерна архитектура
  cs: architektura IT, podniková architektura, softwarová architektura, podniková IT architektura
  da: it-arkitektur, enterprise-arkitektur, softwarearkitektur
  de: IT-Architektur, Unternehmensarchitektur, Softwarearchitektur
  el: αρχιτεκτονική πληροφορικής, επιχειρησιακή αρχιτεκτονική, αρχιτεκτονική λογισμικού, σχεδίαση συστημάτων
  en: IT architecture, enterprise architecture, software architecture
  es: arquitectura de TI, arquitectura empresarial, arquitectura de software
  et: IT-arhitektuur, tarkvaraarhitektuur, IT arhitekt
  fi: IT-arkkitehtuuri, kokonaisarkkitehtuuri, ohjelmistoarkkitehtuuri
  fr: architecture informatique, architecture d'entreprise, architecture logicielle, architecte informatique
  ga: ailtireacht TF, ailtireacht bogearraí
  hr: IT arhitektura, poslovna arhitektura, arhitektura softvera
  hu: IT-architektúra, vállalati architektúra, szoftverarchitektúra, szoftverarchitektúrák
  it: architettura informatica, architettura aziendale, architettura software
  lt: IT architektūra, organizacijos architektūra, programinės įrangos architektūra, IT architektas
  lv: IT arhitektūra, uzņēmuma arhitektūra, programmatūras arhitektūra
  mt: arkitettura tal-IT, arkitettura tas-software
  nl: IT-architectuur, enterprise-architectuur, softwarearchitectuur
  pl: architektura IT, architektura korporacyjna, architektura oprogramowania
  pt: arquitetura de TI, arquitetura empresarial, arquitetura de software
  ro: arhitectură IT, arhitectură de întreprindere, arhitectură software
  sk: architektúra IT, podniková architektúra, softvérová architektúra
  sl: arhitektura IT, poslovna arhitektura, arhitektura programske opreme
  sv: it-arkitektur, verksamhetsarkitektur, programvaruarkitektur
  see: system integration, microservice

DevOps:
  bg: DevOps, непрекъсната интеграция, CI/CD
  cs: DevOps, průběžná integrace, CI/CD
  da: DevOps, kontinuerlig integration, CI/CD
  de: DevOps, kontinuierliche Integration, CI/CD
  el: DevOps, συνεχής ενσωμάτωση, CI/CD
  en: DevOps, continuous integration, continuous delivery, CI/CD
  es: DevOps, integración continua, entrega continua, CI/CD, pipeline CI
  et: DevOps, pidevintegratsioon, CI/CD
  fi: DevOps, jatkuva integraatio, CI/CD
  fr: DevOps, intégration continue, déploiement continu, CI CD, devsecops, pipeline CI
  ga: DevOps, comhtháthú leanúnach, CI/CD
  hr: DevOps, kontinuirana integracija, CI/CD
  hu: DevOps, folyamatos integráció, CI/CD
  it: DevOps, integrazione continua, CI CD, devsecops, continuous integration
  lt: DevOps, nuolatinis integravimas, CI/CD
  lv: DevOps, nepārtrauktā integrācija, CI/CD
  mt: DevOps, integrazzjoni kontinwa, CI/CD
  nl: DevOps, continue integratie, CI/CD
  pl: DevOps, ciągła integracja, CI/CD, deployment, integracja ciągła
  pt: DevOps, integração contínua, CI/CD, entrega contínua, devsecops
  ro: DevOps, integrare continuă, CI/CD
  sk: DevOps, priebežná integrácia, CI/CD
  sl: DevOps, neprekinjena integracija, CI/CD
  sv: DevOps, kontinuerlig integration, CI/CD
  see: software development, IT automation, software deployment

software testing:
  bg: тестване на софтуер, софтуерно тестване, тестване, тестер, QA
  cs: testování softwaru, testování aplikací, testování, tester, QA
  da: softwaretest, test af software, teste, testautomatisering
  de: Softwaretest, Softwaretests, Testautomatisierung, testen, Softwarequalität
  el: δοκιμή λογισμικού, έλεγχος λογισμικού, testing
  en: software testing, test automation, tester, QA, unit tests, software quality assurance
  es: pruebas de software, automatización de pruebas, testing, test de software, tester, QA
  et: tarkvara testimine, testimine, testija, testimise
  fi: ohjelmistotestaus, testiautomaatio, testata, testaaja, ohjelmistotestauksen
  fr: test logiciel, tests logiciels, recette informatique, tests automatisés, tests unitaires, testeur logiciel, recette applicative
  ga: tástáil bogearraí
  hr: testiranje softvera, testiranje, tester, QA
  hu: szoftvertesztelés, tesztautomatizálás, tesztelés, tesztelő, tesztelni
  it: test del software, collaudo del software, test automatici, software tester
  lt: programinės įrangos testavimas, programų testavimas, testavimas, testuotojas, QA
  lv: programmatūras testēšana, testēšana, testētājs, QA
  mt: ittestjar tas-software, testing
  nl: softwaretesten, testautomatisering, testen, tester
  pl: testowanie oprogramowania, testy automatyczne, testy oprogramowania, tester, testowanie, QA
  pt: teste de software, testes de software, tester, testes automáticos
  ro: testare software, testarea aplicațiilor, testare automată, QA
  sk: testovanie softvéru, testovanie, tester, QA
  sl: testiranje programske opreme, testiranje, tester, QA
  sv: programvarutestning, mjukvarutestning, testautomatisering, testa, mjukvarutest
  see: software development, test environment

test environment:
  bg: тестова среда, ?пясъчник
  cs: testovací prostředí, sandbox
  da: testmiljø, sandbox, ?sandkasse
  de: Testumgebung, Sandbox, Testsystem
  el: δοκιμαστικό περιβάλλον, περιβάλλον δοκιμών, sandbox, staging
  en: test environment, sandbox, staging
  es: entorno de pruebas, sandbox, entorno de test, preproducción
  et: testkeskkond, ?liivakast, sandbox, testserver, testkeskkonna
  fi: testiympäristö, sandbox, ?hiekkalaatikko
  fr: environnement de test, sandbox, ?bac à sable, préproduction, plateforme de test
  ga: timpeallacht tástála, ?bosca gainimh
  hr: testno okruženje, testna okolina, sandbox
  hu: tesztkörnyezet, sandbox, tesztkörnyezeti
  it: ambiente di test, sandbox
  lt: bandomoji aplinka, testavimo aplinka, smėliadėžė, sandbox
  lv: testa vide, sandbox, ?smilškaste, izmēģinājumu vide, ?smilškasšu
  mt: ambjent tal-ittestjar, sandbox
  nl: testomgeving, sandbox
  pl: środowisko testowe, sandbox, ?piaskownica, środowisko deweloperskie, środowisko próbne
  pt: ambiente de teste, ambiente de testes, sandbox
  ro: mediu de testare, sandbox
  sk: testovacie prostredie, sandbox
  sl: testno okolje, sandbox, ?peskovnik
  sv: testmiljö, sandbox, ?sandlåda
  see: software testing, development environment

development environment:
  bg: среда за разработка, IDE
  cs: vývojové prostředí, IDE, vývojářské nástroje
  da: udviklingsmiljø, IDE, kodeeditor, VS Code
  de: Entwicklungsumgebung, IDE, Entwicklerwerkzeuge, Code-Editor, VS Code
  el: περιβάλλον ανάπτυξης, IDE
  en: development environment, IDE, developer tools
  es: entorno de desarrollo, herramientas de desarrollo, editor de código, VS Code
  et: arenduskeskkond, IDE, arenduskeskkonna
  fi: kehitysympäristö, kehitystyökalut, IDE, koodieditori, VS Code
  fr: environnement de développement, outils de développement, IDE, VS Code, éditeur de code
  ga: timpeallacht forbartha, IDE
  hr: razvojno okruženje, razvojni alati, ?IDE
  hu: fejlesztőkörnyezet, fejlesztői eszközök, ?IDE, kódszerkesztő, VS Code, fejlesztőkörnyezeti
  it: ambiente di sviluppo, strumenti di sviluppo, IDE, editor di codice, Visual Studio
  lt: programavimo aplinka, kūrimo aplinka, IDE
  lv: izstrādes vide, izstrādes rīki, IDE
  mt: ambjent tal-iżvilupp, IDE
  nl: ontwikkelomgeving, ontwikkeltools, IDE, code-editor, VS Code, ontwikkelingsomgeving
  pl: środowisko programistyczne, narzędzia programistyczne, IDE, Visual Studio, narzędzia deweloperskie
  pt: ambiente de desenvolvimento, IDE
  ro: mediu de dezvoltare, IDE
  sk: vývojové prostredie, vývojové nástroje, IDE
  sl: razvojno okolje, razvojna orodja, IDE
  sv: utvecklingsmiljö, utvecklingsverktyg, IDE, kodredigerare, VS Code
  see: software development, test environment

low-code:
  bg: low-code, разработка без код, no-code
  cs: low-code, no-code, vývoj bez programování
  da: low-code, no-code
  de: Low-Code, No-Code
  el: low-code, no-code, ανάπτυξη χωρίς κώδικα, χαμηλού κώδικα
  en: low-code
  es: low code, no code, desarrollo sin código, nocode
  et: vähese koodiga arendus, low-code, no-code, koodivaba
  fi: vähäkoodi, low-code, no-code
  fr: low-code, no-code, développement sans code, nocode, lowcode
  ga: ísealchód, gan chód, low-code
  hr: low-code, no-code, razvoj bez kodiranja
  hu: low-code, no-code, kód nélküli fejlesztés
  it: low code, no code, sviluppo senza codice, nocode
  lt: low-code, no-code, kūrimas be programavimo
  lv: low-code, no-code, izstrāde bez koda
  mt: low-code, no-code
  nl: low-code, no-code
  pl: low-code, no-code, programowanie bez kodu
  pt: low code, no code, desenvolvimento sem código
  ro: low-code, no-code, dezvoltare fără cod
  sk: low-code, no-code, vývoj bez kódu
  sl: low-code, no-code, razvoj brez kode
  sv: low-code, no-code, lågkod
  see: software development, workflow

software deployment:
  bg: внедряване на софтуер, инсталиране на софтуер, внедряване, инсталация на програма
  cs: nasazení softwaru, instalace softwaru, instalace programu, implementace, nasazení, implementovat
  da: softwareudrulning, idriftsættelse, installation af software, deployment, udrulle, installere program
  de: Softwareverteilung, Bereitstellung, Softwareinstallation, Deployment, Rollout, Software installieren
  el: εγκατάσταση λογισμικού, διάθεση λογισμικού, deployment, εγκατάσταση προγράμματος
  en: software deployment, software installation, provisioning, rollout, deployment, install software
  es: despliegue de software, instalación de software, desplegar, instalar programa, instalar software
  et: tarkvara juurutamine, tarkvara paigaldus
  fi: ohjelmiston käyttöönotto, ohjelmiston asennus, asentaa ohjelma, julkaisu tuotantoon, deployment
  fr: déploiement logiciel, installation de logiciel, déployer, télédistribution
  ga: imscaradh bogearraí, suiteáil bogearraí
  hr: implementacija softvera, instalacija softvera, implementacija, instalirati program, uvođenje softvera
  hu: szoftvertelepítés, szoftverbevezetés, telepíteni, bevezetés, program telepítése
  it: distribuzione software, installazione software, deploy, deployment
  lt: programinės įrangos diegimas, programų diegimas, programos įdiegimas, diegti
  lv: programmatūras ieviešana, programmatūras uzstādīšana, programmas instalēšana, instalēt
  mt: installazzjoni tas-software, skjerament tas-software
  nl: software-uitrol, software-installatie, software-implementatie, deployment, uitrollen, software installeren
  pl: wdrożenie oprogramowania, instalacja oprogramowania, wdrożenie, wdrażanie, wdrożyć
  pt: implantação de software, instalação de software, instalar programa, instalar software, deploy
  ro: implementare software, instalare software, instalare program, deploy
  sk: nasadenie softvéru, inštalácia softvéru, inštalácia programu, implementácia, nasadenie, implementácií
  sl: uvajanje programske opreme, namestitev programske opreme, namestiti program, uvedba, implementacija
  sv: driftsättning, programvaruinstallation, utrullning av programvara, deploy, utrullning, installera program
  see: DevOps, software update, cloud migration

software update:
  bg: актуализация на софтуер, обновяване на софтуер, надграждане, ъпдейт, актуализация, обновяване, обновление
  cs: aktualizace softwaru, upgrade, nová verze, aktualizace, update, aktualizovat
  da: softwareopdatering, opgradering, opdatering, opdatere
  de: Software-Update, Upgrade, Updates, Aktualisierung, aktualisieren
  el: ενημέρωση λογισμικού, αναβάθμιση λογισμικού, αναβάθμιση, νέα έκδοση
  en: upgrade, new version, update, updates
  es: actualización de software, parche, ?actualización, upgrade, actualizar, actualizaciones
  et: tarkvarauuendus, tarkvara uuendamine, versiooniuuendus, update, tarkvarauuendused, versiooniuuendused
  fi: päivitys, päivitykset, versiopäivitys, päivittää, versiopäivityksen
  fr: mise à jour logicielle, mise à niveau, correctif, mise à jour, patch, upgrade
  ga: nuashonrú bogearraí, uasghrádú, ?paiste, nuashonrú, nuashonruithe, uasghrádaithe
  hr: ažuriranje softvera, nadogradnja, zakrpa, ažuriranje, ažurirati, update
  hu: szoftverfrissítés, verziófrissítés, frissítés, frissíteni, szoftver frissítése
  it: aggiornamento software, patch, upgrade, ?aggiornamento
  lt: programinės įrangos atnaujinimas, naujinimas, atnaujinimai, nauja versija
  lv: programmatūras atjauninājums, jauninājums, atjauninājumi, programmas atjaunināšana, jaunā versija
  mt: aġġornament tas-software, aġġornament, update
  nl: upgrade, patch, updates, updaten, bijwerken
  pl: aktualizacja oprogramowania, aktualizacja, update, zaktualizować program
  pt: atualização de software, ?atualização, ?atualizações, upgrade, patch, atualizar
  ro: actualizare software, upgrade, ?update, actualizări software, actualizare, actualizări
  sk: aktualizácia softvéru, upgrade, aktualizácia, update, aktualizovať, aktualizácií
  sl: posodobitev programske opreme, nadgradnja, posodobitev, posodobitve, update
  sv: programvaruuppdatering, uppgradering, uppdatering, uppdatera
  see: IT maintenance, software deployment

cloud migration:
  bg: миграция към облака, облачна миграция, преминаване към облака
  cs: migrace do cloudu, přechod do cloudu
  da: cloudmigrering, migrering til cloud, flytte til cloud, flytte til skyen, cloudmigration
  de: Cloud-Migration, Cloudmigration, Umzug in die Cloud, Migration in Cloud, Cloud-Umzug, in Cloud umziehen
  el: μετάβαση στο νέφος, μετάβαση στο cloud, cloud migration, μεταφορά στο cloud
  en: cloud migration, move to the cloud, migrate to cloud
  es: migración a la nube, migración cloud, migrar a la nube, pasar a la nube
  et: pilve kolimine, pilvemigratsioon, pilve üleminek, pilve viimine
  fi: pilvimigraatio, pilvisiirtymä, siirto pilveen, siirtyminen pilveen, pilveen siirtyminen
  fr: migration vers le cloud, migration cloud, migrer vers cloud, passage au cloud, move to cloud
  ga: imirce chuig an néal, néalimirce
  hr: migracija u oblak, prelazak u oblak, prijelaz u oblak
  hu: felhőmigráció, felhőbe költözés, felhőbe költözni, átállás felhőre
  it: migrazione al cloud, migrazione cloud, migrare al cloud, passaggio al cloud
  lt: migracija į debesiją, perkėlimas į debesiją, perėjimas į debesį, migracija į debesį
  lv: migrācija uz mākoni, pāreja uz mākoni, pārcelšanās uz mākoni
  mt: migrazzjoni lejn il-cloud
  nl: cloudmigratie, overstap naar cloud, migreren naar cloud, cloud-migratie, verhuizen naar cloud
  pl: migracja do chmury, przeniesienie do chmury, przejście do chmury
  pt: migração para a nuvem, migrar para nuvem, migração cloud, passar para cloud
  ro: migrare în cloud, mutare în cloud
  sk: migrácia do cloudu, prechod do cloudu
  sl: migracija v oblak, selitev v oblak, prehod v oblak
  sv: molnmigrering, flytt till molnet, migrera till molnet, molnflytt, molnresa
  see: cloud computing, data migration, vendor lock-in

digital transformation:
  bg: цифрова трансформация, цифровизация, дигитализация, дигитализиране, дигитален, цифров, дигитални
  cs: digitální transformace, digitalizace, digitalizovat, digitální
  da: digital transformation, digitalisering, digital omstilling, digitalisere, digitaliseringsprojekt
  de: digitale Transformation, Digitalisierung, digitalisieren, digitaler Wandel
  el: ψηφιακός μετασχηματισμός, ψηφιοποίηση, ψηφιακή μετάβαση, ψηφιακός εκσυγχρονισμός
  en: digital transformation, digitalisation, digitization, digitisation, go digital, going paperless
  es: transformación digital, digitalización, digitalizar, kit digital, digitalización de empresas
  et: digipööre, digitaliseerimine, digiüleminek, digitaliseerima, digimuutus, digitaliseerimise
  fi: digitaalinen murros, digitalisaatio, digitalisointi, digitalisoida, digimuutos, digitointi, digitalisoinnin
  fr: transformation numérique, numérisation, transition numérique, digitalisation, transformation digitale, virage numérique
  ga: claochlú digiteach, digitiú, trasdul digiteach, digitithe
  hr: digitalna transformacija, digitalizacija, digitalizirati, digitalni
  hu: digitális átalakulás, digitalizáció, digitális transzformáció, digitalizálni, digitalizálás, digitális átállás
  it: trasformazione digitale, digitalizzazione, innovazione digitale, digitalizzazione aziendale
  lt: skaitmeninė transformacija, skaitmeninimas, skaitmenizacija, skaitmenizavimas, skaitmenizuoti
  lv: digitālā transformācija, digitalizācija, digitalizēt, digitālā pāreja
  mt: trasformazzjoni diġitali, diġitalizzazzjoni, diġitalizzar, bidla diġitali
  nl: digitale transformatie, digitalisering, digitalisatie
  pl: transformacja cyfrowa, cyfryzacja, digitalizacja, transformacja, cyfrowa transformacja
  pt: transformação digital, digitalização, transição digital, digitalizar empresa, digitalização de empresas
  ro: transformare digitală, digitalizare, digitalizarea firmei, digitalizare firme
  sk: digitálna transformácia, digitalizácia, digitalizovať, digitálny, digitalizácií
  sl: digitalna preobrazba, digitalizacija, digitaliziranje, digitalizirati, digitalni
  sv: digital omställning, digitalisering, digital transformation, digitalisera, digital förändring
  see: IT consulting, information technology

information technology:
  bg: информационни технологии, информатика, ИТ, ИКТ, IT, информационен, компютърни технологии
  cs: informační technologie, informatika, IT, ICT, počítače a IT, výpočetní
  da: informationsteknologi, informatik, it, IKT, EDB, informationsteknik
  de: Informationstechnik, Informatik, IKT, IT, EDV, Informationstechnologie
  el: πληροφορική, τεχνολογία πληροφοριών, ΤΠΕ, IT, τεχνολογίες πληροφορικής, υπολογιστές και πληροφορική
  en: information technology, informatics, ICT, computing, computer science, tech
  es: informática, tecnologías de la información, TIC, TI, tecnología informática, IT
  et: infotehnoloogia, informaatika, IKT, IT, arvutiteadus, infotehnoloogiline, infotehnoloogilise
  fi: tietotekniikka, informaatioteknologia, ICT, IT, ATK, tietotekninen, tietoteknisen
  fr: informatique, technologies de l'information, TIC, IT, numérique, DSI
  ga: teicneolaíocht faisnéise, ríomheolaíocht, TFC, TF, IT, ríomhaireacht, ríomheolaíochta
  hr: informacijska tehnologija, informatika, IKT, IT, ICT, računalstvo, informatički
  hu: informatika, információtechnológia, számítástechnika, IKT, IT, számítógépes technológia, informatikai
  it: informatica, tecnologia dell'informazione, TIC, IT, ICT, informatiche
  lt: informacinės technologijos, informatika, IRT, IT, kompiuterija, technologijos
  lv: informācijas tehnoloģijas, informātika, IKT, IT, datorzinātne
  mt: teknoloġija tal-informazzjoni, informatika, ICT, teknoloġija
  nl: informatietechnologie, informatica, ICT, IT, automatiseringsafdeling
  pl: technologia informacyjna, informatyka, teleinformatyka, ICT, IT, informatyczny, komputeryzacja
  pt: informática, tecnologias da informação, TIC, TI, IT
  ro: tehnologia informației, informatică, TIC, IT, tehnologii informatice
  sk: informačné technológie, informatika, IKT, IT, ICT, výpočtový
  sl: informacijska tehnologija, informatika, IKT, IT, ICT, računalništvo
  sv: informationsteknik, informatik, datateknik, IKT, IT, data-IT, ADB
  see: software, digital transformation, IT service provider

IT service provider:
  bg: доставчик на ИТ услуги, ИТ услуги, ИТ компания, IT фирма, компютърна фирма, IT услуги
  cs: poskytovatel IT služeb, IT služby, IT firma, IT společnost, správa počítačů, IT služeb
  da: it-leverandør, it-tjenester, it-serviceudbyder, it-firma, it-partner, it-selskab, it-virksomhed
  de: IT-Dienstleister, IT-Dienstleistungen, Systemhaus, IT-Firma, IT-Service-Anbieter, IT-Unternehmen, IT-Partner
  el: πάροχος υπηρεσιών πληροφορικής, υπηρεσίες πληροφορικής, εταιρεία πληροφορικής, υπηρεσίες IT
  en: IT service provider, IT services, IT company, IT provider, IT firm, IT contractor
  es: proveedor de servicios informáticos, servicios informáticos, servicios de TI, empresa informática, proveedor informático, empresa tecnológica
  et: IT-teenuse pakkuja, IT-teenused, IT-firma, IT-ettevõte, IT teenus
  fi: IT-palveluntarjoaja, IT-palvelut, IT-yritys, IT-talo, IT-kumppani, IT-yrityksen
  fr: prestataire informatique, services informatiques, ESN, SSII, société informatique, entreprise informatique
  ga: soláthraí seirbhísí TF, seirbhísí TF, comhlacht TF, comhlacht ríomhaireachta
  hr: pružatelj IT usluga, IT usluge, informatičke usluge, IT tvrtka, informatička tvrtka, IT firma
  hu: informatikai szolgáltató, informatikai szolgáltatások, IT-szolgáltató, IT-cég, informatikai cég, IT-partner
  it: fornitore di servizi informatici, servizi informatici, servizi IT, azienda informatica, società informatica, assistenza IT
  lt: IT paslaugų teikėjas, IT paslaugos, IT įmonė, IT kompanija, IT aptarnavimas
  lv: IT pakalpojumu sniedzējs, IT pakalpojumi, IT uzņēmums, IT kompānija, IT serviss
  mt: fornitur ta' servizzi tal-IT, servizzi tal-IT, kumpanija tal-IT, support tal-IT
  nl: IT-dienstverlener, IT-diensten, ICT-dienstverlener, IT-bedrijf, ICT-bedrijf, IT-partner, ICT-diensten
  pl: dostawca usług IT, usługi informatyczne, usługi IT, firma informatyczna, firma IT, obsługa informatyczna
  pt: prestador de serviços informáticos, serviços informáticos, serviços de TI, empresa de informática, empresa de TI
  ro: furnizor de servicii IT, servicii IT, servicii informatice, firmă IT, companie IT
  sk: poskytovateľ IT služieb, IT služby, IT firma, správa počítačov, IT služieb
  sl: ponudnik IT storitev, IT storitve, informacijske storitve, IT podjetje, računalniško podjetje
  sv: it-leverantör, it-tjänster, it-konsultbolag, it-företag, it-partner, it-bolag
  see: managed service, IT consulting, cloud provider

IT consulting:
  bg: ИТ консултации, консултантски ИТ услуги, IT консултант
  cs: IT poradenství, IT konzultace, IT konzultant, IT poradce
  da: it-rådgivning, it-konsulent, it-konsulenthus
  de: IT-Beratung, Cloud-Beratung, IT-Berater, IT-Consulting, IT-Consultant
  el: συμβουλευτικές υπηρεσίες πληροφορικής, σύμβουλος πληροφορικής, IT consulting
  en: IT consulting, IT consultancy, cloud consulting, tech consultant
  es: consultoría informática, consultoría de TI, consultoría tecnológica, consultor informático, consultor IT
  et: IT-konsultatsioon, IT-nõustamine, IT konsultant
  fi: IT-konsultointi, IT-konsultti, konsulttitalo, ICT-konsultointi, IT-konsultoinnin, ICT-konsultoinnin
  fr: conseil informatique, conseil en informatique, consultant informatique, consultant IT, conseil IT
  ga: comhairliúchán TF, comhairleoireacht TF
  hr: IT savjetovanje, informatičko savjetovanje, IT savjetnik, IT konzultant
  hu: IT-tanácsadás, informatikai tanácsadás, IT-tanácsadó, informatikai tanácsadó
  it: consulenza informatica, consulenza IT, consulenza ICT
  lt: IT konsultacijos, IT konsultavimas, IT konsultantas
  lv: IT konsultācijas, IT konsultants
  mt: konsulenza tal-IT, konsulent tal-IT, IT consultant
  nl: IT-advies, ICT-advies, IT-consultancy, IT-consultant, ICT-consultancy
  pl: doradztwo informatyczne, konsulting IT, doradztwo IT, doradca IT, konsultant IT
  pt: consultoria informática, consultoria de TI
  ro: consultanță IT, consultanță informatică
  sk: IT poradenstvo, IT konzultácie, IT konzultant, IT poradca
  sl: IT svetovanje, informacijsko svetovanje, IT svetovalec
  sv: it-konsult, it-rådgivning, it-konsulttjänster, konsultbolag inom IT
  see: IT service provider, digital transformation

managed service:
  bg: управлявана услуга, управлявани услуги, ИТ аутсорсинг, managed services
  cs: řízené služby, spravovaná služba, IT outsourcing, managed services, řízených služeb, spravovaných služeb
  da: managed services, driftsaftale, it-outsourcing, MSP, outsourcet drift, hosted it
  de: Managed Service, Managed Services, IT-Outsourcing, IT-Betrieb, MSP, Managed Hosting
  el: διαχειριζόμενη υπηρεσία, διαχειριζόμενες υπηρεσίες, εξωτερική ανάθεση πληροφορικής, managed services, MSP
  en: managed service, managed services, IT outsourcing, MSP, managed IT, managed hosting
  es: servicio gestionado, servicios gestionados, externalización informática, servicio administrado, outsourcing informático, MSP
  et: hallatud teenus, hallatavad teenused, IT sisseostmine, IT partner, IT sisseost, managed services
  fi: hallinnoitu palvelu, hallitut palvelut, IT-ulkoistus, managed service, ulkoistettu IT, palvelinylläpito, IT-ulkoistuksen
  fr: service managé, services managés, infogérance, externalisation informatique, infogérance informatique, services gérés, infogéreur
  ga: seirbhís bhainistithe, seachfhoinsiú TF
  hr: upravljana usluga, upravljane usluge, vanjsko upravljanje IT-jem, managed services, održavanje računala
  hu: menedzselt szolgáltatás, felügyelt szolgáltatás, IT-kiszervezés, MSP, kiszervezett üzemeltetés, managed service
  it: servizio gestito, servizi gestiti, outsourcing informatico, managed services, MSP, outsourcing IT
  lt: valdomos paslaugos, valdoma paslauga, IT nuoma, IT aptarnavimas įmonėms, managed services, IT užsakomosios paslaugos
  lv: pārvaldīts pakalpojums, pārvaldītie pakalpojumi, IT ārpakalpojumi, IT outsourcing, managed services
  mt: servizz ġestit, servizzi ġestiti, esternalizzazzjoni tal-IT
  nl: managed service, beheerde dienst, IT-uitbesteding, IT-beheer, managed services, ICT-beheer, MSP
  pl: usługi zarządzane, usługa zarządzana, outsourcing IT, zarządzana infrastruktura, managed services
  pt: serviço gerido, serviços geridos, externalização informática, managed services, outsourcing de TI, serviços gerenciados
  ro: servicii gestionate, serviciu administrat, externalizare IT, outsourcing IT, managed services
  sk: spravované služby, riadená služba, IT outsourcing, managed services, spravovaných služieb, riadených služieb
  sl: upravljana storitev, upravljane storitve, zunanje izvajanje IT, managed services, vzdrževanje računalnikov
  sv: hanterade tjänster, managerade tjänster, it-outsourcing, it-outsourcingpartner, MSP, managed services
  see: IT service provider, IT operations

IT operations:
  bg: експлоатация на ИТ, системна администрация, ИТ операции, администратор, сисадмин
  cs: provoz IT, správa systémů, správa serverů, administrátor, správa počítačové sítě
  da: it-drift, systemadministration, serverdrift, serveradministration, drift af servere
  de: Systemadministration, Systembetrieb, Serverbetrieb, IT-Administration, Serververwaltung, Administration, Serveradministration
  el: διαχείριση συστημάτων, λειτουργία πληροφορικών συστημάτων, διαχείριση πληροφοριακών συστημάτων
  en: IT operations, system administration, sysadmin
  es: operaciones de TI, administración de sistemas, explotación de sistemas, sysadmin, operación de sistemas
  et: IT-haldus, süsteemihaldus, IT administreerimine
  fi: IT-ylläpito, järjestelmäylläpito, järjestelmänvalvonta, palvelinten ylläpito, ylläpito, sysadmin, IT-ylläpidon
  fr: exploitation informatique, administration système, exploitation IT, sysadmin, administrateur systèmes
  ga: oibríochtaí TF, riarachán córas
  hr: administracija sustava, IT operacije, upravljanje sustavima, sistemac, administrator
  hu: IT-üzemeltetés, rendszerüzemeltetés, szerverüzemeltetés, üzemeltetés, rendszeradminisztráció
  it: amministrazione di sistema, gestione operativa IT, sistemista, gestione sistemi
  lt: IT ūkio priežiūra, sistemų administravimas, IT administravimas, sisteminis administravimas
  lv: IT uzturēšana, sistēmu administrēšana, IT administrēšana
  mt: operazzjonijiet tal-IT, amministrazzjoni tas-sistemi
  nl: systeembeheer, serverbeheer, IT-operaties, beheer van servers, systeemadministratie, server beheren
  pl: administracja systemami, eksploatacja systemów, utrzymanie IT, administrator, administrowanie serwerami
  pt: administração de sistemas, operações de TI, sysadmin
  ro: administrare de sistem, operațiuni IT, sysadmin, administrare servere
  sk: prevádzka IT, správa systémov, správa serverov, administrátor
  sl: sistemska administracija, upravljanje sistemov, delovanje IT, administrator, sysadmin
  sv: it-drift, systemadministration, systemdrift, serveradministration, ?drift, serverhantering
  see: managed service, IT monitoring, IT maintenance

IT maintenance:
  bg: поддръжка на софтуер, техническо обслужване на ИТ
  cs: údržba softwaru, údržba IT
  da: softwarevedligeholdelse, it-vedligeholdelse, systemvedligehold, vedligehold af it
  de: Softwarewartung, Softwarepflege, IT-Wartung
  el: συντήρηση λογισμικού, συντήρηση συστημάτων, συντήρηση υπολογιστών, συμβόλαιο συντήρησης
  en: IT maintenance, software maintenance, system maintenance, computer maintenance
  es: mantenimiento informático, mantenimiento de software
  et: tarkvara hooldus, süsteemihooldus, IT hooldus, arvutihooldus
  fi: ohjelmiston ylläpito, järjestelmähuolto, IT-huolto, järjestelmähuollon, IT-huollon
  fr: maintenance informatique, maintenance logicielle, maintenance applicative, TMA, contrat de maintenance
  ga: cothabháil bogearraí, cothabháil TF
  hr: održavanje softvera, održavanje sustava
  hu: szoftverkarbantartás, rendszerkarbantartás, szoftverkövetés, informatikai karbantartás
  it: manutenzione software, manutenzione informatica
  lt: programinės įrangos priežiūra, sistemų priežiūra, kompiuterių priežiūra, IT priežiūra
  lv: programmatūras uzturēšana, sistēmu uzturēšana, datoru apkope, IT apkope, datoru apkopju
  mt: manutenzjoni tas-software, manutenzjoni tal-IT
  nl: softwareonderhoud, systeemonderhoud, IT-onderhoud
  pl: konserwacja oprogramowania, utrzymanie oprogramowania
  pt: manutenção de software, manutenção informática
  ro: mentenanță software, mentenanță IT, întreținere software, întreținere calculatoare, mentenanță calculatoare
  sk: údržba softvéru, údržba IT
  sl: vzdrževanje programske opreme, vzdrževanje sistemov
  sv: programvaruunderhåll, systemunderhåll, systemförvaltning, it-underhåll
  see: technical support, software update

technical support:
  bg: техническа поддръжка, помощ за потребители, хелпдеск, ?поддръжка, съпорт, helpdesk, компютърна помощ
  cs: technická podpora, helpdesk, uživatelská podpora, ?podpora, support, pomoc s počítačem, zákaznická podpora
  da: teknisk support, helpdesk, it-support, support, it-hjælp, ?hjælp, servicedesk
  de: technischer Support, Helpdesk, IT-Support, Kundendienst, Support, ?Hilfe, Kundensupport
  el: τεχνική υποστήριξη, helpdesk, υποστήριξη χρηστών, υποστήριξη, υποστήριξη πελατών, τεχνικός υπολογιστών, support
  en: technical support, helpdesk, help desk, service desk, tech support, IT support, ?support
  es: soporte técnico, asistencia técnica, servicio de asistencia, soporte informático, asistencia informática, helpdesk, ?soporte
  et: tehniline tugi, kasutajatugi, IT-tugi, klienditugi, helpdesk, arvutiabi, kasutajatoe teenus
  fi: tekninen tuki, IT-tuki, käyttäjätuki, helpdesk, helpdesk-palvelu, ?tuki, ?apu
  fr: support technique, assistance technique, support informatique, centre de services, helpdesk, dépannage à distance, hotline informatique
  ga: tacaíocht theicniúil, deasc chabhrach, helpdesk, cabhair theicniúil, tacaíocht, tacaíochta
  hr: tehnička podrška, korisnička podrška, helpdesk, ?podrška, support, ?pomoć, informatička podrška
  hu: műszaki támogatás, helpdesk, terméktámogatás, ügyféltámogatás, support, ?segítség, IT-support
  it: supporto tecnico, assistenza tecnica, helpdesk, help desk, assistenza informatica, supporto informatico
  lt: techninė pagalba, pagalbos tarnyba, techninis palaikymas, pagalba vartotojams, helpdesk, IT pagalba, klientų palaikymas
  lv: tehniskais atbalsts, lietotāju atbalsts, palīdzības dienests, helpdesk, IT atbalsts, klientu atbalsts, palīdzība lietotājiem
  mt: appoġġ tekniku, helpdesk, support, sapport tekniku, għajnuna teknika
  nl: technische ondersteuning, helpdesk, servicedesk, support, IT-hulp, ?hulp, klantensupport
  pl: wsparcie techniczne, pomoc techniczna, helpdesk, ?pomoc, support, ?wsparcie, serwisant
  pt: suporte técnico, apoio técnico, assistência técnica, helpdesk, suporte informático, apoio informático, suporte de TI
  ro: suport tehnic, asistență tehnică, helpdesk, help desk, suport IT, asistență IT
  sk: technická podpora, helpdesk, používateľská podpora, ?podpora, support, pomoc s počítačom, zákaznícka podpora
  sl: tehnična podpora, tehnična pomoč, podpora uporabnikom, ?podpora, helpdesk, ?pomoč, support
  sv: teknisk support, it-support, helpdesk, kundsupport, support, it-hjälp, ?hjälp
  see: ticket system, IT maintenance, technical documentation

ticket system:
  bg: система за заявки, тикет система, ITSM, тикет, Jira, заявка за поддръжка
  cs: tiketovací systém, správa požadavků, ITSM, tikety, Jira, požadavky uživatelů
  da: ticketsystem, sagsstyring for support, ITSM, sagssystem, Jira, helpdesksystem
  de: Ticketsystem, Störungsmeldung, ITSM, Helpdesk-Software, Jira
  el: σύστημα διαχείρισης αιτημάτων, ticketing, ITSM, σύστημα εισιτηρίων, ticket
  en: ticket system, ticketing system, issue tracking, ITSM, support tickets, issue tracker
  es: sistema de tickets, gestión de incidencias, ITSM, ticketing, tickets de soporte, gestor de incidencias
  et: piletisüsteem, pöördumiste haldus, ITSM, helpdesk tarkvara
  fi: tikettijärjestelmä, palvelupyyntö, ITSM, tiketit, Jira, asiakaspalvelujärjestelmä, tiketöinti
  fr: système de tickets, ITSM, ticketing, outil de ticketing, GLPI, gestion des tickets
  ga: córas ticéad, rianú saincheisteanna, ITSM
  hr: sustav prijava, ticketing sustav, ITSM, ticket, tiket, Jira
  hu: hibajegykezelő, hibabejelentő rendszer, ITSM, Jira, hibajegy, ticketing
  it: sistema di ticketing, gestione dei ticket, ITSM, ticketing, ticket di assistenza, software helpdesk
  lt: užklausų valdymo sistema, incidentų registravimas, ITSM, helpdesk sistema, bilietų sistema
  lv: pieteikumu sistēma, pieteikumu pārvaldība, ITSM, helpdesk sistēma
  mt: sistema tat-tickets, ITSM
  nl: ticketsysteem, meldingensysteem, ITSM, helpdesksoftware, Jira, Topdesk
  pl: system zgłoszeń, obsługa zgłoszeń, ITSM, ticket, zgłoszenia, Jira
  pt: sistema de tickets, gestão de incidentes, ITSM, ticketing, tickets de suporte
  ro: sistem de tichete, gestionarea incidentelor, ITSM, ticketing, tichete de suport
  sk: tiketovací systém, správa požiadaviek, ITSM, tiket, Jira
  sl: sistem zahtevkov, upravljanje zahtevkov, ITSM, zahtevek, ticket, Jira, zahtevka
  sv: ärendehanteringssystem, ärendesystem, ITSM, ärenden, Jira, helpdesksystem
  see: technical support, IT monitoring

technical documentation:
  bg: техническа документация, ръководство за потребителя, наръчник, инструкция, упътване за употреба, ръководство за употреба, документация
  cs: technická dokumentace, uživatelská příručka, návod k použití, návod, manuál, dokumentace, uživatelských příruček
  da: teknisk dokumentation, brugervejledning, manual, brugsanvisning, instruktionsbog
  de: technische Dokumentation, Benutzerhandbuch, Anleitung, Handbuch, Bedienungsanleitung, Gebrauchsanweisung, Tutorial
  el: τεχνική τεκμηρίωση, εγχειρίδιο χρήσης, οδηγός χρήσης, τεκμηρίωση, εγχειρίδιο, οδηγίες χρήσης, manual
  en: technical documentation, user manual, user guide, tutorial, ?manual, ?instructions, documentation
  es: documentación técnica, manual de usuario, guía de usuario, ?manual, instrucciones de uso, tutorial
  et: tehniline dokumentatsioon, kasutusjuhend, kasutusjuhendid, manuaal, dokumentatsioon, manuaali
  fi: tekninen dokumentaatio, käyttöohje, käyttöopas, ohjekirja, manuaali, käyttöoppaan
  fr: documentation technique, manuel d'utilisation, guide d'utilisation, mode d'emploi, notice, manuel, tutoriel
  ga: doiciméadacht theicniúil, lámhleabhar úsáideora, treoir úsáideora, lámhleabhar, treoracha úsáide, lámhleabhair
  hr: tehnička dokumentacija, korisnički priručnik, upute za uporabu, ?upute, priručnik, dokumentacija, upute za korištenje
  hu: műszaki dokumentáció, felhasználói kézikönyv, használati útmutató, használati utasítás, kézikönyv, ?leírás
  it: documentazione tecnica, manuale utente, guida utente, ?manuale, istruzioni per l'uso, tutorial
  lt: techninė dokumentacija, naudotojo vadovas, naudojimo instrukcija, instrukcija, vartotojo vadovas, dokumentacija
  lv: tehniskā dokumentācija, lietotāja rokasgrāmata, lietošanas pamācība, instrukcija, dokumentācija
  mt: dokumentazzjoni teknika, manwal tal-utent, gwida għall-utent, manwal, istruzzjonijiet tal-użu
  nl: technische documentatie, gebruikershandleiding, handleiding, gebruiksaanwijzing, tutorial, instructies
  pl: dokumentacja techniczna, instrukcja obsługi, podręcznik użytkownika, instrukcja, dokumentacja
  pt: documentação técnica, manual do utilizador, guia do utilizador, ?manual, ?manuais, instruções de utilização, manual do usuário, tutorial
  ro: documentație tehnică, manual de utilizare, ghid de utilizare, ?manuale, instrucțiuni de utilizare, tutorial
  sk: technická dokumentácia, používateľská príručka, návod na použitie, návod, manuál, dokumentácia, používateľských príručiek
  sl: tehnična dokumentacija, uporabniški priročnik, navodila za uporabo, priročnik za uporabo, dokumentacija, manual
  sv: teknisk dokumentation, användarhandbok, bruksanvisning, handbok, användarmanual, instruktioner, manual
  see: technical support

IT monitoring:
  bg: мониторинг на системи, наблюдение на сървъри, мониторинг, Zabbix, Grafana
  cs: monitoring systémů, monitoring serverů, dohled nad systémy, monitoring, Zabbix, Grafana, dohled
  da: systemovervågning, serverovervågning, it-overvågning, overvåge servere, overvågning, monitorering
  de: Systemüberwachung, Monitoring, Server-Monitoring, Serverüberwachung, ?überwachen, IT-Überwachung
  el: παρακολούθηση συστημάτων, παρακολούθηση διακομιστών, monitoring
  en: IT monitoring, system monitoring, server monitoring, observability, Grafana, Zabbix, ?monitoring
  es: monitorización de sistemas, supervisión de sistemas, observabilidad, monitorización, monitoreo, Zabbix, Grafana
  et: süsteemiseire, serverite seire, monitooring
  fi: järjestelmien valvonta, palvelinvalvonta, IT-valvonta, monitorointi, palvelinten valvonta, monitoroinnin
  fr: supervision informatique, monitoring, observabilité, supervision, Grafana, Zabbix, outil de monitoring
  ga: monatóireacht córais, monatóireacht freastalaithe
  hr: nadzor sustava, nadzor poslužitelja, monitoring, Zabbix, Grafana
  hu: rendszerfelügyelet, szerverfelügyelet, monitorozás, monitoring, szerverek figyelése, rendszerfelügyeleti, szerverfelügyeleti
  it: monitoraggio dei sistemi, monitoraggio server, osservabilità, monitoraggio IT, Zabbix, Grafana
  lt: sistemų stebėsena, serverių stebėjimas, monitoringas, IT stebėsena
  lv: sistēmu uzraudzība, serveru uzraudzība, monitorings
  mt: monitoraġġ tas-sistemi, monitoraġġ tas-servers
  nl: systeembewaking, servermonitoring, IT-monitoring, monitoring, servers bewaken, systeemmonitoring
  pl: monitorowanie systemów, monitoring serwerów, monitoring IT, monitoring, monitorowanie, Zabbix, Grafana
  pt: monitorização de sistemas, monitorização de servidores, observabilidade, ?monitorização, monitoramento, Zabbix, Grafana
  ro: monitorizarea sistemelor, monitorizare servere, monitorizare IT, Zabbix, Grafana
  sk: monitorovanie systémov, monitoring serverov, monitoring, Zabbix, Grafana
  sl: nadzor sistemov, spremljanje strežnikov, monitoring, Zabbix, Grafana
  sv: systemövervakning, serverövervakning, it-övervakning, övervaka servrar, övervakning, monitorering
  see: IT operations, logging, availability

logging:
  bg: системни дневници, лог файл, логове, журнал на събитията
  cs: logování, systémové protokoly, log, záznam událostí, protokolování
  da: logning, logfil, systemlog, logs
  de: Logging, Logdatei, Protokollierung, Protokolldatei, Logs, Logfiles, Protokolle
  el: αρχεία καταγραφής, καταγραφή συμβάντων, logs, log
  en: logging, log file, event log, log management, logs
  es: registro de eventos, archivo de registro, logs, log, registros del sistema
  et: logimine, logifail, sündmuste logi, logid, logimise, logifaili
  fi: lokitus, lokitiedosto, lokitiedot, lokienhallinta, lokit, lokituksen
  fr: journalisation, fichier journal, journaux d'événements, logs, log, fichiers logs, journaux système
  ga: logáil, comhad loga, logála
  hr: zapisnik događaja, dnevnik događaja, logiranje, logovi, zapisi sustava
  hu: naplózás, naplófájl, eseménynapló, naplók
  it: registro eventi, file di log, log di sistema, logging, registri di sistema, log
  lt: įvykių žurnalas, žurnalo įrašai, registravimo žurnalas, logai
  lv: žurnālfails, notikumu žurnāls, žurnalēšana, logfaili
  mt: reġistru tal-avvenimenti, log file
  nl: logging, logbestand, gebeurtenislogboek, logs, logboek
  pl: logi systemowe, dziennik zdarzeń, rejestrowanie zdarzeń, logowanie zdarzeń, dziennik systemowy
  pt: registo de eventos, ficheiro de registo, logs, log, registos do sistema, registro de eventos
  ro: jurnalizare, fișier jurnal, jurnal de evenimente, loguri, log, jurnale de sistem
  sk: protokolovanie, záznam udalostí, logovanie
  sl: beleženje dogodkov, dnevniška datoteka, dnevnik dogodkov, logi, sistemski dnevnik
  sv: loggning, loggfil, händelselogg, loggar, logghantering
  see: IT monitoring, security incident

availability:
  bg: висока наличност, наличност на услугата, отказоустойчивост, наличност, uptime
  cs: dostupnost služby, vysoká dostupnost, dostupnost, uptime
  da: oppetid, høj tilgængelighed, driftsstabilitet, tilgængelig tjeneste, driftstid
  de: Verfügbarkeit, Hochverfügbarkeit, Uptime, Betriebszeit
  el: διαθεσιμότητα υπηρεσίας, υψηλή διαθεσιμότητα, διαθεσιμότητα, uptime
  en: high availability, uptime, service availability, fault tolerance, ?redundancy, always available
  es: alta disponibilidad, disponibilidad del servicio, tolerancia a fallos, ?disponibilidad, uptime, ?redundancia
  et: kõrgkäideldavus, käideldavus, teenuse kättesaadavus, uptime
  fi: korkea käytettävyys, käytettävyysaika, vikasietoisuus, saatavuus, uptime, käytettävyysajan, vikasietoisuuden
  fr: haute disponibilité, taux de disponibilité, tolérance aux pannes, ?disponibilité, uptime, ?redondance
  ga: ard-infhaighteacht, infhaighteacht seirbhíse, aga fónaimh, infhaighteacht
  hr: visoka dostupnost, dostupnost usluge, dostupnost, uptime
  hu: magas rendelkezésre állás, rendelkezésre állás, üzemidő, elérhetőség, uptime, elérhető
  it: alta disponibilità, disponibilità del servizio, affidabilità del servizio, ?disponibilità, uptime, ?ridondanza
  lt: didelis prieinamumas, paslaugos pasiekiamumas, atsparumas gedimams, uptime, pasiekiamumas
  lv: augsta pieejamība, pakalpojuma pieejamība, uptime
  mt: disponibbiltà għolja, disponibbiltà tas-servizz, disponibbiltà
  nl: hoge beschikbaarheid, uptime, beschikbaarheid van dienst, beschikbaarheid, bedrijfszekerheid
  pl: wysoka dostępność, dostępność usługi, niezawodność systemu, SLA 99, uptime
  pt: alta disponibilidade, disponibilidade do serviço, ?disponibilidade, uptime, ?redundância
  ro: disponibilitate ridicată, disponibilitatea serviciului, ?disponibilitate, uptime, redundanță
  sk: vysoká dostupnosť, dostupnosť služby, dostupnosť, uptime
  sl: visoka razpoložljivost, razpoložljivost storitve, razpoložljivost, uptime
  sv: hög tillgänglighet, drifttid, tjänstetillgänglighet, upptid, ?tillgänglighet
  see: IT monitoring, service outage, scalability

service outage:
  bg: прекъсване на услугата, срив на системата, авария на системата, срив, не работи, повреда
  cs: výpadek služby, výpadek systému, výpadek, porucha, nefunguje, výpadky
  da: systemnedbrud, nedetid, driftsstatus, nedbrud, driftsforstyrrelse, server nede, driftsstop
  de: Systemausfall, Ausfallzeit, Serviceausfall, ?Störung, ?Ausfall, Downtime, Serverausfall
  el: διακοπή υπηρεσίας, βλάβη συστήματος, βλάβη, εκτός λειτουργίας, downtime
  en: service outage, downtime, system failure, service status, ?outage, system down
  es: interrupción del servicio, caída del servicio, avería del sistema, ?caída, avería informática, incidencia informática
  et: teenusekatkestus, süsteemirike, seisak, rike, katkestus, teenus maas, teenusekatkestused
  fi: käyttökatko, palvelukatko, järjestelmävika, katkos, häiriöt, katkoksen
  fr: panne informatique, interruption de service, indisponibilité, ?panne, incident informatique, bug général
  ga: briseadh seirbhíse, aga neamhfhónaimh, briseadh, as feidhm, cliseadh córais
  hr: prekid usluge, ispad sustava, ispad, kvar, ne radi
  hu: szolgáltatáskiesés, üzemzavar, leállás, ?kiesés, szerverleállás, ?kimaradás
  it: interruzione del servizio, disservizio, guasto del sistema, ?guasto, ?down, malfunzionamento
  lt: paslaugos sutrikimas, sistemos gedimas, prastova, gedimas, neveikia, sutrikimas
  lv: pakalpojuma pārtraukums, sistēmas atteice, dīkstāve, bojājums, nestrādā, traucējumi
  mt: interruzzjoni tas-servizz, ħsara fis-sistema, ħsara, sistema wieqfa, downtime
  nl: storing, dienstonderbreking, downtime, uitval, server down, ?panne
  pl: awaria systemu, przerwa w działaniu, przestój, awaria, nie działa, niedostępność
  pt: interrupção do serviço, falha do sistema, avaria informática, serviço em baixo, falha de serviço
  ro: întreruperea serviciului, defecțiune de sistem, ?avarie, serviciu picat, probleme tehnice
  sk: výpadok služby, výpadok systému, výpadok, porucha, nefunguje, výpadku
  sl: izpad storitve, izpad sistema, izpad, okvara, ne deluje
  sv: driftstörning, driftavbrott, systemfel, ?avbrott, driftstopp, serverkrasch, nertid
  see: availability, technical support

scalability:
  bg: мащабируемост, автоматично мащабиране, скалируемост, скалиране
  cs: škálovatelnost, automatické škálování, škálování, škálovat, škálovatelný
  da: skalerbarhed, automatisk skalering, skalere
  de: Skalierbarkeit, Skalierung, Autoscaling, skalieren
  el: κλιμάκωση συστημάτων, επεκτασιμότητα, αυτόματη κλιμάκωση, κλιμακωσιμότητα, κλιμακούμενος
  en: scalability, autoscaling, scalable
  es: escalabilidad, escalado automático, escalable, autoescalado
  et: skaleeritavus, automaatne skaleerimine
  fi: skaalautuvuus, automaattinen skaalaus, skaalautuva, skaalata, skaalautuvuuden
  fr: évolutivité, scalabilité, mise à l'échelle automatique, scalable, autoscaling, montée en charge
  ga: inscálaitheacht, uathscálú, uathscálaithe
  hr: skalabilnost, automatsko skaliranje, skaliranje, skalabilan
  hu: skálázhatóság, automatikus skálázás, skálázható, skálázás
  it: scalabilità, ridimensionamento automatico, autoscaling
  lt: plečiamumas, mastelio keitimas, išplečiamumas, skalavimas
  lv: mērogojamība, automātiska mērogošana
  mt: skalabbiltà, skalar awtomatiku
  nl: schaalbaarheid, autoscaling, schaalbaar, opschalen, schalen
  pl: skalowalność, automatyczne skalowanie, skalowanie, skalowalny, autoskalowanie
  pt: escalabilidade, dimensionamento automático, escalável, autoscaling
  ro: scalabilitate, scalare automată, autoscaling
  sk: škálovateľnosť, automatické škálovanie, škálovanie, škálovateľný
  sl: razširljivost, skalabilnost, samodejno skaliranje, skaliranje, skalabilen
  sv: skalbarhet, automatisk skalning, skala upp, skalbar
  see: cloud computing, availability, load balancer

IT automation:
  bg: автоматизация на ИТ, инфраструктура като код, Terraform, Ansible
  cs: automatizace IT, infrastruktura jako kód, Terraform, Ansible, IaC
  da: it-automatisering, infrastruktur som kode, Terraform, Ansible, konfigurationsstyring
  de: IT-Automatisierung, Infrastructure as Code, Konfigurationsmanagement, Terraform, Ansible
  el: αυτοματοποίηση πληροφορικής, υποδομή ως κώδικας, Terraform, αυτοματοποίηση υποδομών, Ansible
  en: IT automation, infrastructure as code, configuration management, Terraform, Ansible
  es: automatización de TI, infraestructura como código, Terraform, Ansible, infrastructure as code
  et: IT automatiseerimine, taristu koodina, Terraform, Ansible
  fi: IT-automaatio, infrastruktuuri koodina, Terraform, Ansible, konfiguraationhallinta
  fr: automatisation informatique, infrastructure as code, gestion de configuration, Terraform, Ansible, IaC
  ga: uathoibriú TF, bonneagar mar chód, Terraform
  hr: automatizacija IT-ja, infrastruktura kao kod, Terraform, Ansible, IaC
  hu: IT-automatizálás, infrastruktúra mint kód, konfigurációkezelés, Terraform, Ansible
  it: automazione IT, infrastruttura come codice, Terraform, Ansible, infrastructure as code
  lt: IT automatizavimas, infrastruktūra kaip kodas, Terraform
  lv: IT automatizācija, infrastruktūra kā kods, Terraform
  mt: awtomazzjoni tal-IT, infrastruttura bħala kodiċi, Terraform
  nl: IT-automatisering, infrastructuur als code, configuratiebeheer, Terraform, Ansible, automatisch uitrollen
  pl: automatyzacja IT, infrastruktura jako kod, zarządzanie konfiguracją, Terraform, Ansible, automatyzacja infrastruktury, IaC
  pt: automatização de TI, infraestrutura como código, Terraform, Ansible, automação de TI
  ro: automatizare IT, infrastructură ca și cod, Terraform, Ansible
  sk: automatizácia IT, infraštruktúra ako kód, Terraform, Ansible, IaC
  sl: avtomatizacija IT, infrastruktura kot koda, Terraform, Ansible, IaC
  sv: it-automatisering, infrastruktur som kod, konfigurationshantering, Terraform, Ansible
  see: DevOps, workflow, IT operations

booking system:
  bg: онлайн резервация, система за резервации, резервация, резервирам, букинг
  cs: rezervační systém, online rezervace, rezervace, rezervovat, objednávkový systém
  da: bookingsystem, online booking, booking, booke, reservation, reservere, bestille online
  de: Buchungssystem, Reservierungssystem, Buchungssoftware, Reservierung, reservieren, ?Buchung, Online-Buchung
  el: σύστημα κρατήσεων, ηλεκτρονική κράτηση, κρατήσεις, online κρατήσεις, σύστημα ραντεβού
  en: booking system, online booking, reservation system, book online, reservations, booking
  es: sistema de reservas, reserva online, reservar, software de reservas
  et: broneerimissüsteem, veebibroneering, broneering, broneerimine, broneerima, broneerimise
  fi: varausjärjestelmä, verkkovaraus, varaus, varata, varauskalenteri, nettivaraus, verkkovarauksen
  fr: système de réservation, réservation en ligne, réserver, logiciel de réservation
  ga: coinne a chur in áirithe, córas áirithinte, áirithint ar líne, áirithint, in áirithe, áirithintí, coinní ar líne
  hr: rezervacijski sustav, online rezervacija, rezervacija, rezervirati, booking
  hu: foglalási rendszer, online foglalás, foglalás, foglalni, időpontfoglaló, asztalfoglalás
  it: prenotazione online, sistema di prenotazione, prenotazione appuntamenti, prenotare, software prenotazioni
  lt: vizito rezervavimas, rezervavimo sistema, registracija internetu, rezervacija, rezervuoti
  lv: pieraksts tiešsaistē, rezervēšanas sistēma, vizītes pieteikšana, rezervācija, rezervēt, tiešsaistes pieraksts
  mt: prenotazzjoni onlajn, sistema ta' prenotazzjoni, appuntament onlajn, booking, ibbukkja, prenotazzjoni
  nl: afsprakensysteem, online reserveren, reserveringssysteem, reserveren, boekingssysteem
  pl: rezerwacja online, system rezerwacji, rezerwacja, rezerwować, bookowanie
  pt: marcação online, sistema de reservas, agendamento online, reservar, marcações online, sistema de marcações, reservas online
  ro: sistem de rezervări, rezervare online, ?rezervări, ?rezervare, rezervări online, program de rezervări
  sk: rezervačný systém, online rezervácia, rezervácia, rezervovať, rezervácií
  sl: rezervacijski sistem, spletna rezervacija, naročanje na termin, rezervacija, rezervirati
  sv: bokningssystem, onlinebokning, bokning, reservation, reservera, boka
  see: digital calendar, online form

system integration:
  bg: системна интеграция, интеграция на системи, ?интеграция, свързване на системи
  cs: systémová integrace, integrace systémů, integrátor, propojení systémů, napojení systémů
  da: systemintegration, integration af systemer, integrere systemer, integrationer, integrationsplatform
  de: Systemintegration, Systemintegrator, Integrationsplattform, integrieren, Systeme verbinden, Schnittstellenintegration
  el: ολοκλήρωση συστημάτων, ενοποίηση συστημάτων, ολοκλήρωση, διασύνδεση συστημάτων
  en: system integration, integration platform, iPaaS, software integration
  es: integración de sistemas, plataforma de integración, integrador de sistemas, integración de software
  et: süsteemide integreerimine, süsteemiintegratsioon, liidestamine, integratsioon, süsteemide integreerimise, liidestamise
  fi: järjestelmäintegraatio, integraatioalusta, integraatiopalvelu, integroida, integraatiot, järjestelmien yhdistäminen
  fr: intégration de systèmes, plateforme d'intégration, intégrateur, intégration logicielle, intégrateur de solutions, EAI
  ga: comhtháthú córas
  hr: integracija sustava, sistemska integracija, ?integracija, integrator
  hu: rendszerintegráció, rendszerintegrátor, integráció, rendszerek összekapcsolása, integrálni
  it: integrazione di sistemi, piattaforma di integrazione, system integrator, integrazione software
  lt: sistemų integravimas, sistemų integracija, integracija, sistemų sujungimas
  lv: sistēmu integrācija, integrācijas platforma, integrācija, sistēmu sasaiste, sistēmu sasaisšu
  mt: integrazzjoni tas-sistemi
  nl: systeemintegratie, integratieplatform, systeemkoppeling, systemen koppelen, integreren
  pl: integracja systemów, integrator systemów, ?integracja, integrator, integracja aplikacji
  pt: integração de sistemas, plataforma de integração, integrador de sistemas, integração de software
  ro: integrare de sisteme, integrarea sistemelor, integrare software
  sk: systémová integrácia, integrácia systémov, integrátor, prepojenie systémov
  sl: sistemska integracija, povezovanje sistemov, ?integracija, integrator, integracija sistemov
  sv: systemintegration, integrationsplattform, integrera system, integrationer, koppla ihop system
  see: interoperability, application programming interface, middleware

interoperability:
  bg: оперативна съвместимост, съвместимост, съвместим
  cs: interoperabilita, kompatibilita, kompatibilní
  da: interoperabilitet, kompatibilitet, kompatibel, interoperabel
  de: Interoperabilität, Kompatibilität, interoperabel, kompatibel
  el: διαλειτουργικότητα, συμβατότητα, συμβατός, διαλειτουργικός
  en: interoperability, compatibility
  es: interoperabilidad, compatibilidad, compatible
  et: koostalitlusvõime, koosvõime, ühilduvus
  fi: yhteentoimivuus, yhteensopivuus, yhteensopiva, yhteentoimivuuden, yhteensopivuuden
  fr: interopérabilité, compatibilité, interopérable, compatible
  ga: idir-inoibritheacht, comhoiriúnacht
  hr: interoperabilnost, kompatibilnost, kompatibilan
  hu: interoperabilitás, együttműködési képesség, kompatibilitás, kompatibilis
  it: interoperabilità, compatibilità, interoperabile, compatibile
  lt: sąveikumas, suderinamumas, ?sąveika, suderinamas
  lv: sadarbspēja, savietojamība, saderība
  mt: interoperabbiltà, kompatibbiltà
  nl: interoperabiliteit, compatibiliteit, compatibel, interoperabel, uitwisselbaarheid
  pl: interoperacyjność, kompatybilność, kompatybilny, zgodność systemów
  pt: interoperabilidade, compatibilidade, interoperável, compatível, compatíveis
  ro: interoperabilitate, compatibilitate
  sk: interoperabilita, kompatibilita, kompatibilný
  sl: interoperabilnost, združljivost, kompatibilnost, združljiv
  sv: interoperabilitet, kompatibilitet, kompatibel, interoperabel
  see: system integration, vendor lock-in

middleware:
  bg: междинен софтуер, сървър за приложения
  cs: middleware, aplikační server
  da: middleware, applikationsserver
  de: Middleware, Anwendungsserver, Applikationsserver
  el: ενδιάμεσο λογισμικό, διακομιστής εφαρμογών
  en: middleware, application server
  es: middleware, servidor de aplicaciones
  et: vahevara, rakendusserver
  fi: väliohjelmisto, sovelluspalvelin, sovelluspalvelimen
  fr: intergiciel, middleware, serveur d'applications
  ga: meánearraí, freastalaí feidhmchlár
  hr: posrednički softver, aplikacijski poslužitelj, middleware
  hu: köztes szoftver, alkalmazásszerver, middleware
  it: middleware, server applicativo
  lt: tarpinė programinė įranga, taikomųjų programų serveris
  lv: starpprogrammatūra, lietojumprogrammu serveris
  mt: middleware, server tal-applikazzjonijiet
  nl: middleware, applicatieserver
  pl: oprogramowanie pośredniczące, serwer aplikacji, middleware
  pt: middleware, servidor de aplicações
  ro: middleware, server de aplicații
  sk: middleware, aplikačný server
  sl: vmesna programska oprema, aplikacijski strežnik
  sv: mellanprogramvara, applikationsserver
  see: system integration, message broker

message broker:
  bg: опашка за съобщения, брокер на съобщения, Kafka
  cs: fronta zpráv, zprostředkovatel zpráv, Kafka
  da: meddelelseskø, message broker, Kafka
  de: Message Broker, Nachrichtenwarteschlange, Kafka
  el: ουρά μηνυμάτων, message broker, Kafka, RabbitMQ
  en: message broker, message queue, event bus, Kafka
  es: cola de mensajes, intermediario de mensajes, Kafka
  et: sõnumijärjekord, sõnumivahendaja, Kafka, sõnumijärjekorra
  fi: viestijono, viestinvälittäjä, Kafka
  fr: file de messages, courtier de messages, bus de messages, Kafka, RabbitMQ, file d'attente messages
  ga: scuaine teachtaireachtaí, bróicéir teachtaireachtaí, Kafka
  hr: red poruka, posrednik poruka, Kafka
  hu: üzenetsor, üzenetközvetítő, Kafka
  it: coda di messaggi, broker di messaggi, Kafka
  lt: pranešimų eilė, pranešimų tarpininkas, Kafka
  lv: ziņojumu rinda, ziņojumu starpnieks, Kafka
  mt: kju tal-messaġġi, message broker, Kafka
  nl: berichtenwachtrij, message broker, Kafka
  pl: kolejka komunikatów, broker komunikatów, Kafka, RabbitMQ, system kolejkowy
  pt: fila de mensagens, intermediário de mensagens, Kafka
  ro: coadă de mesaje, broker de mesaje, Kafka
  sk: front správ, sprostredkovateľ správ, Kafka
  sl: sporočilna vrsta, posrednik sporočil, Kafka
  sv: meddelandekö, meddelandeförmedlare, Kafka
  see: middleware, data streaming

batch processing:
  bg: пакетна обработка, планиране на задачи
  cs: dávkové zpracování, plánování úloh
  da: batchbehandling, jobplanlægning
  de: Stapelverarbeitung, Batch-Verarbeitung, Job-Scheduling
  el: μαζική επεξεργασία, χρονοπρογραμματισμός εργασιών
  en: batch processing, batch job, job scheduling, cron job
  es: procesamiento por lotes, planificación de tareas, proceso batch, cron, tareas programadas
  et: pakktöötlus, tööde ajastamine, tööde ajastamise
  fi: eräajo, eräkäsittely, töiden ajastus
  fr: traitement par lots, ordonnancement de tâches, traitement batch, cron, ordonnanceur
  ga: baiscphróiseáil, sceidealú jabanna, baiscphróiseála
  hr: skupna obrada, raspoređivanje poslova
  hu: kötegelt feldolgozás, feladatütemezés
  it: elaborazione batch, elaborazione a lotti, pianificazione dei job, ?batch, cron
  lt: paketinis apdorojimas, užduočių planavimas
  lv: pakešapstrāde, uzdevumu plānošana, pakešapstrāžu
  mt: ipproċessar f'lottijiet, batch processing
  nl: batchverwerking, taakplanning
  pl: przetwarzanie wsadowe, harmonogramowanie zadań
  pt: processamento em lote, agendamento de tarefas, processamento batch, cron, tarefas agendadas
  ro: procesare pe loturi, planificarea sarcinilor, cron, procesare batch
  sk: dávkové spracovanie, plánovanie úloh
  sl: paketna obdelava, razporejanje opravil
  sv: batchbearbetning, satsvis bearbetning, jobbschemaläggning
  see: data processing, high-performance computing

distributed computing:
  bg: разпределени изчисления, разпределена система, паралелни изчисления
  cs: distribuované výpočty, distribuovaný systém, paralelní výpočty
  da: distribueret databehandling, distribueret system, parallelle beregninger
  de: verteiltes Rechnen, verteiltes System, Parallelrechnen, Grid-Computing
  el: κατανεμημένη υπολογιστική, κατανεμημένο σύστημα, παράλληλη επεξεργασία
  en: distributed computing, distributed system, parallel computing, grid computing
  es: computación distribuida, sistema distribuido, computación paralela
  et: hajusarvutus, hajussüsteem, paralleelarvutus
  fi: hajautettu laskenta, hajautettu järjestelmä, rinnakkaislaskenta
  fr: calcul distribué, système distribué, calcul parallèle, grille de calcul, grid computing
  ga: ríomhaireacht dháilte, córas dáilte, ríomhaireacht chomhthreomhar
  hr: distribuirano računalstvo, raspodijeljeni sustav, paralelno računanje
  hu: elosztott számítástechnika, elosztott rendszer, párhuzamos számítás
  it: calcolo distribuito, sistema distribuito, calcolo parallelo
  lt: paskirstytieji skaičiavimai, paskirstytoji sistema, lygiagretieji skaičiavimai
  lv: dalītā skaitļošana, izkliedētā sistēma, paralēlā skaitļošana
  mt: computing distribwit, sistema distribwita
  nl: gedistribueerd rekenen, gedistribueerd systeem, parallel rekenen
  pl: przetwarzanie rozproszone, system rozproszony, obliczenia równoległe
  pt: computação distribuída, sistema distribuído, computação paralela
  ro: calcul distribuit, sistem distribuit, calcul paralel
  sk: distribuované výpočty, distribuovaný systém, paralelné výpočty
  sl: porazdeljeno računalništvo, porazdeljeni sistem, vzporedno računanje
  sv: distribuerad databehandling, distribuerat system, parallellberäkning
  see: high-performance computing, cloud federation

cloud federation:
  bg: федерация от облаци, федеративен облак
  cs: federace cloudů, federovaný cloud
  da: føderation af clouds, fødereret cloud
  de: Cloud-Föderation, föderierte Cloud, Cloud-Edge-Kontinuum
  el: ομοσπονδία νεφών, ομόσπονδο νέφος
  en: cloud federation, federated cloud, cloud-edge continuum
  es: federación de nubes, nube federada
  et: pilvede föderatsioon, liitpilv
  fi: pilvifederaatio, federoitu pilvi
  fr: fédération de clouds, cloud fédéré
  ga: cónaidhm néalta, néal cónasctha
  hr: federacija oblaka, federirani oblak
  hu: felhőföderáció, föderált felhő
  it: federazione di cloud, cloud federato
  lt: debesijų federacija, jungtinė debesija
  lv: mākoņu federācija, federatīvs mākonis
  mt: federazzjoni tal-cloud, cloud federat
  nl: cloudfederatie, gefedereerde cloud
  pl: federacja chmur, chmura sfederowana
  pt: federação de nuvens, nuvem federada
  ro: federație de cloud, cloud federat
  sk: federácia cloudov, federovaný cloud
  sl: federacija oblakov, zvezni oblak
  sv: molnfederation, federerat moln
  see: sovereign cloud, edge computing, data space

cloud region:
  bg: облачен регион, зона на наличност
  cs: cloudový region, zóna dostupnosti
  da: cloudregion, tilgængelighedszone
  de: Cloud-Region, Verfügbarkeitszone, Serverstandort
  el: περιοχή νέφους, ζώνη διαθεσιμότητας
  en: cloud region, availability zone, server location
  es: región de nube, zona de disponibilidad
  et: pilveregioon, käideldavustsoon, serveri asukoht
  fi: pilvialue, käytettävyysvyöhyke, palvelinsijainti, palvelinsijainnin
  fr: région cloud, zone de disponibilité, localisation des serveurs
  ga: réigiún néil, crios infhaighteachta
  hr: regija oblaka, zona dostupnosti
  hu: felhőrégió, rendelkezésre állási zóna
  it: regione cloud, zona di disponibilità
  lt: debesijos regionas, prieinamumo zona
  lv: mākoņa reģions, pieejamības zona
  mt: reġjun tal-cloud, żona ta' disponibbiltà
  nl: cloudregio, beschikbaarheidszone, serverlocatie
  pl: region chmury, strefa dostępności
  pt: região de nuvem, zona de disponibilidade
  ro: regiune cloud, zonă de disponibilitate
  sk: cloudový región, zóna dostupnosti
  sl: regija oblaka, območje razpoložljivosti
  sv: molnregion, tillgänglighetszon
  see: data centre, cloud provider

multi-tenancy:
  bg: споделена облачна архитектура, multi-tenant
  cs: multitenance, víceklientská architektura
  da: multitenancy, multi-tenant
  de: Mandantenfähigkeit, mandantenfähig, Multi-Tenancy
  el: πολυμίσθωση, multi-tenancy
  en: multi-tenancy, multi-tenant, tenant isolation
  es: multitenencia, multiinquilino, multi-tenant
  et: mitmikrent, multi-tenancy, mitmikrendi
  fi: monivuokralaisuus, multi-tenant, monivuokralaisuuden
  fr: architecture multi-locataire, multi-tenant
  ga: iltionóntacht, multi-tenant
  hr: višekorisnička arhitektura, multi-tenancy
  hu: többbérlős architektúra, multi-tenant
  it: multitenancy, architettura multi-tenant
  lt: daugelio nuomininkų architektūra, multi-tenant
  lv: vairāknomnieku arhitektūra, multi-tenant
  mt: multi-tenancy, multi-tenant
  nl: multi-tenancy, multi-tenant
  pl: wielodostępność, architektura wielodzierżawna, multi-tenant
  pt: multilocação, multi-tenant
  ro: arhitectură multi-tenant, multi-tenancy
  sk: multitenantná architektúra, multi-tenant
  sl: večnajemniška arhitektura, multi-tenant
  sv: flerkundsarkitektur, multi-tenant
  see: software as a service, cloud computing

virtual desktop:
  bg: виртуален работен плот, отдалечен работен плот, VDI, remote desktop, RDP
  cs: virtuální plocha, vzdálená plocha, VDI, remote desktop, RDP
  da: virtuelt skrivebord, fjernskrivebord, VDI, Citrix, remote desktop, terminalserver, virtuel arbejdsplads
  de: virtueller Desktop, Remote-Desktop, virtueller Arbeitsplatz, VDI, Virtual Desktop, Citrix, Cloud-PC
  el: εικονική επιφάνεια εργασίας, απομακρυσμένη επιφάνεια εργασίας, VDI, απομακρυσμένος υπολογιστής, remote desktop
  en: virtual desktop, remote desktop, desktop as a service, VDI, Citrix, DaaS, virtual workplace
  es: escritorio virtual, escritorio remoto, VDI, Citrix, DaaS
  et: virtuaalne töölaud, kaugtöölaud, VDI, remote desktop, kaugarvuti, kaugtöölaua
  fi: virtuaalityöpöytä, etätyöpöytä, VDI, Citrix, remote desktop, virtuaalinen työasema, virtuaalityöpöydän
  fr: bureau virtuel, bureau à distance, poste de travail virtuel, VDI, Citrix
  ga: deasc fhíorúil, cianduasc, VDI, remote desktop
  hr: virtualna radna površina, udaljena radna površina, VDI, remote desktop, RDP
  hu: virtuális asztal, távoli asztal, VDI, Citrix, remote desktop
  it: desktop virtuale, desktop remoto, VDI, Citrix, DaaS
  lt: virtualus darbalaukis, nuotolinis darbalaukis, VDI, remote desktop
  lv: virtuālā darbvirsma, attālā darbvirsma, VDI, remote desktop
  mt: desktop virtwali, desktop remot, VDI, remote desktop
  nl: virtuele desktop, extern bureaublad, virtuele werkplek, VDI, Citrix, cloudwerkplek, remote desktop
  pl: wirtualny pulpit, zdalny pulpit, VDI, pulpit zdalny, remote desktop, RDP
  pt: ambiente de trabalho virtual, ambiente de trabalho remoto, VDI, desktop virtual, desktop remoto, área de trabalho remota, Citrix
  ro: desktop virtual, desktop la distanță, VDI, Citrix, desktopuri virtuale
  sk: virtuálna plocha, vzdialená plocha, VDI, remote desktop, RDP
  sl: navidezno namizje, oddaljeno namizje, VDI, oddaljena pomoč namizje, remote desktop, RDP
  sv: virtuellt skrivbord, fjärrskrivbord, virtuell arbetsplats, VDI, Citrix, remote desktop, terminalserver
  see: digital workplace, remote maintenance, virtual machine

remote maintenance:
  bg: отдалечена поддръжка, дистанционна поддръжка, отдалечен достъп, TeamViewer, AnyDesk
  cs: vzdálená správa, vzdálená podpora, vzdálený přístup, TeamViewer, AnyDesk
  da: fjernsupport, fjernadgang, fjernvedligeholdelse, TeamViewer, fjernhjælp, fjernstyre computer
  de: Fernwartung, Fernzugriff, Remote-Support, TeamViewer, Remotezugriff, Fernsteuerung PC
  el: απομακρυσμένη υποστήριξη, απομακρυσμένη πρόσβαση, remote support, TeamViewer
  en: remote maintenance, remote support, remote access, remote assistance, TeamViewer
  es: asistencia remota, mantenimiento remoto, acceso remoto, asistencia a distancia, TeamViewer, telemantenimiento
  et: kaughooldus, kaugtugi, kaugjuurdepääs, TeamViewer, kaugtoe
  fi: etähuolto, etätuki, etäkäyttö, TeamViewer, etäyhteys, etähallinta, etähuollon
  fr: télémaintenance, assistance à distance, accès à distance, prise en main, TeamViewer, maintenance à distance, télé-assistance
  ga: cianchothabháil, ciantacaíocht, cianrochtain, TeamViewer, cianchothabhála, ciantacaíochta
  hr: daljinsko održavanje, udaljena podrška, udaljeni pristup, TeamViewer, AnyDesk, daljinska podrška
  hu: távkarbantartás, távsegítség, távoli hozzáférés, TeamViewer, távoli segítség, távelérés
  it: manutenzione remota, assistenza remota, accesso remoto, teleassistenza, TeamViewer, controllo remoto PC
  lt: nuotolinė priežiūra, nuotolinė pagalba, nuotolinė prieiga, TeamViewer, prisijungimas per atstumą
  lv: attālinātā apkope, attālinātais atbalsts, attālā piekļuve, TeamViewer, attālā palīdzība
  mt: manutenzjoni mill-bogħod, appoġġ mill-bogħod, aċċess mill-bogħod, TeamViewer
  nl: onderhoud op afstand, hulp op afstand, toegang op afstand, TeamViewer, overnemen op afstand, externe toegang
  pl: zdalna pomoc, zdalny dostęp, zdalne wsparcie, TeamViewer, AnyDesk, zdalny serwis
  pt: manutenção remota, assistência remota, acesso remoto, assistência à distância, TeamViewer, suporte remoto
  ro: asistență la distanță, mentenanță la distanță, acces de la distanță, suport la distanță, TeamViewer, conectare de la distanță
  sk: vzdialená správa, vzdialená podpora, vzdialený prístup, TeamViewer, AnyDesk
  sl: vzdrževanje na daljavo, podpora na daljavo, oddaljeni dostop, TeamViewer, AnyDesk, oddaljena pomoč
  sv: fjärrsupport, fjärråtkomst, fjärrunderhåll, TeamViewer, fjärrhjälp, fjärrstyra datorn
  see: virtual desktop, technical support

digital workplace:
  bg: дигитално работно място, цифрово работно място, Microsoft 365
  cs: digitální pracoviště, digitální pracovní prostředí, Microsoft 365
  da: digital arbejdsplads, digitalt arbejdsmiljø
  de: digitaler Arbeitsplatz, Digital Workplace, Modern Workplace
  el: ψηφιακός χώρος εργασίας, ψηφιακό γραφείο, Microsoft 365
  en: digital workplace, digital workspace, modern workplace, Microsoft 365, online workspace
  es: puesto de trabajo digital, espacio de trabajo digital, Microsoft 365, puesto digital
  et: digitaalne töökoht, digitaalne töökeskkond
  fi: digitaalinen työpaikka, digitaalinen työympäristö
  fr: environnement de travail numérique, poste de travail numérique, digital workplace, Microsoft 365, espace de travail, poste de travail
  ga: ionad oibre digiteach, spás oibre digiteach
  hr: digitalno radno mjesto, digitalni radni prostor, Microsoft 365
  hu: digitális munkahely, digitális munkakörnyezet
  it: postazione di lavoro digitale, digital workplace, spazio di lavoro digitale, Microsoft 365, postazione di lavoro
  lt: skaitmeninė darbo vieta, skaitmeninė darbo aplinka
  lv: digitālā darbvieta, digitālā darba vide
  mt: post tax-xogħol diġitali
  nl: digitale werkplek, digitale werkomgeving, online werkplek, moderne werkplek
  pl: cyfrowe miejsce pracy, cyfrowe środowisko pracy, Microsoft 365, narzędzia do pracy
  pt: local de trabalho digital, posto de trabalho digital, Microsoft 365, posto digital
  ro: loc de muncă digital, spațiu de lucru digital, Microsoft 365
  sk: digitálne pracovisko, digitálne pracovné prostredie, Microsoft 365
  sl: digitalno delovno mesto, digitalno delovno okolje, Microsoft 365
  sv: digital arbetsplats, digital arbetsmiljö
  see: collaboration software, office software, virtual desktop

business software:
  bg: бизнес софтуер, софтуер за фирми, корпоративен софтуер, програма за фирми
  cs: podnikový software, firemní software, podnikový informační systém, program pro firmy
  da: erhvervssoftware, virksomhedssoftware, forretningssystem, brancheløsning, virksomhedssystem
  de: Unternehmenssoftware, Business-Software, Geschäftsanwendung, Firmensoftware, Branchensoftware, Businesssoftware
  el: επιχειρησιακό λογισμικό, λογισμικό επιχειρήσεων, εμπορική διαχείριση, πρόγραμμα για επιχειρήσεις
  en: business software, enterprise software, business application, company software
  es: software empresarial, software de gestión, aplicación empresarial, programa de gestión, software para empresas, programas para empresas
  et: äritarkvara, ettevõttetarkvara, ettevõtte tarkvara
  fi: yritysohjelmisto, liiketoimintaohjelmisto, ohjelmisto yritykselle
  fr: logiciel d'entreprise, logiciel de gestion, logiciel professionnel, logiciel métier, logiciel pro
  ga: bogearraí gnó, bogearraí fiontair
  hr: poslovni softver, poslovna aplikacija, program za tvrtke, program za firme, poslovni program
  hu: vállalati szoftver, üzleti szoftver, ügyviteli szoftver, céges szoftver, vállalkozói szoftver
  it: software gestionale, software aziendale, applicazione aziendale, gestionale, programma gestionale
  lt: verslo programinė įranga, verslo valdymo programa, verslo programos
  lv: biznesa programmatūra, uzņēmuma programmatūra, biznesa programmas, uzņēmuma vadības programma
  mt: software tan-negozju
  nl: bedrijfssoftware, zakelijke software, bedrijfsapplicatie, software voor bedrijven, branchesoftware
  pl: oprogramowanie dla firm, oprogramowanie biznesowe, program dla firmy
  pt: software empresarial, software de gestão, programa de gestão, software para empresas
  ro: software de afaceri, software pentru firme, aplicație de afaceri, program de gestiune, programe pentru firme, soft de gestiune
  sk: podnikový softvér, podnikový informačný systém, firemný softvér, program pre firmy
  sl: poslovna programska oprema, poslovni programi, program za podjetja
  sv: affärssystem, företagsprogramvara, verksamhetssystem, program för företag, branschsystem
  see: enterprise resource planning, customer relationship management, software

enterprise resource planning:
  bg: ERP, планиране на ресурсите, ERP система, SAP, ERP софтуер
  cs: ERP, plánování podnikových zdrojů, ERP systém, SAP, informační systém ERP
  da: ERP, ERP-system, virksomhedsressourceplanlægning, SAP, Navision, økonomisystem, Business Central
  de: ERP, ERP-System, Warenwirtschaft, Warenwirtschaftssystem, ERP-Software, SAP, Wawi
  el: ERP, σύστημα ERP, ενδοεπιχειρησιακός σχεδιασμός, SAP, εμπορολογιστικό πρόγραμμα
  en: ERP, enterprise resource planning, ERP system, SAP, Odoo, ERP software
  es: ERP, planificación de recursos empresariales, sistema ERP, SAP, Odoo, programa ERP
  et: ERP, majandustarkvara, ettevõtte ressursiplaneerimine, SAP, ettevõtte ressursiplaneerimise
  fi: ERP, toiminnanohjaus, toiminnanohjausjärjestelmä, ERP-järjestelmä, SAP, Netvisor, toiminnanohjauksen
  fr: ERP, progiciel de gestion intégré, PGI, SAP, logiciel ERP, Odoo
  ga: ERP, pleanáil acmhainní fiontair
  hr: ERP, planiranje resursa poduzeća, ERP sustav, SAP, ERP program
  hu: ERP, vállalatirányítási rendszer, integrált vállalatirányítás, ERP-rendszer, SAP, vállalatirányítási szoftver
  it: ERP, sistema ERP, gestionale ERP, SAP, Odoo, software ERP
  lt: ERP, verslo valdymo sistema, išteklių planavimo sistema, Navision, SAP, Rivilė
  lv: ERP, uzņēmuma resursu vadība, resursu vadības sistēma, Horizon
  mt: ERP, ippjanar tar-riżorsi tal-intrapriża, SAP
  nl: ERP, ERP-systeem, ERP-software, Odoo, Exact
  pl: ERP, system ERP, planowanie zasobów przedsiębiorstwa, SAP, oprogramowanie ERP, program ERP
  pt: ERP, sistema ERP, planeamento de recursos empresariais, SAP, PHC, Primavera ERP, Odoo
  ro: ERP, sistem ERP, planificarea resurselor întreprinderii, SAP, Odoo, program ERP
  sk: ERP, ERP systém, plánovanie podnikových zdrojov, SAP
  sl: ERP, sistem ERP, celovita programska rešitev, SAP, ERP sistem, poslovni informacijski sistem
  sv: ERP, ERP-system, resursplaneringssystem, SAP, Odoo, affärssystemet
  see: business software, accounting software, inventory

customer relationship management:
  bg: CRM, управление на клиенти, връзки с клиенти, CRM система, база клиенти
  cs: CRM, řízení vztahů se zákazníky, systém CRM, databáze zákazníků
  da: CRM, kundestyring, kundehåndtering, CRM-system, kundesystem, Salesforce, kundekartotek
  de: CRM, Kundenverwaltung, Kundenbeziehungsmanagement, Kundenmanagement, CRM-System, CRM-Software, Salesforce
  el: CRM, διαχείριση πελατών, διαχείριση πελατειακών σχέσεων, πελατολόγιο, λογισμικό CRM
  en: CRM, customer relationship management, customer management, Salesforce, customer database software, CRM software
  es: CRM, gestión de clientes, gestión de relaciones con clientes, software CRM, Salesforce, relación con clientes
  et: CRM, kliendihaldus, kliendisuhete haldus, kliendibaas, kliendihaldustarkvara, kliendibaasi
  fi: CRM, asiakkuudenhallinta, asiakashallinta, CRM-järjestelmä, asiakashallintajärjestelmä, Salesforce
  fr: CRM, GRC, gestion de la relation client, gestion des clients, relation client, logiciel CRM, Salesforce
  ga: CRM, bainistíocht caidrimh custaiméirí
  hr: CRM, upravljanje odnosima s klijentima, upravljanje kupcima, CRM sustav, baza kupaca
  hu: CRM, ügyfélkapcsolat-kezelés, ügyfélkezelés, CRM-rendszer, ügyfélnyilvántartás, Salesforce
  it: CRM, gestione clienti, gestione delle relazioni con i clienti, software CRM, Salesforce, relazione con clienti
  lt: CRM, ryšių su klientais valdymas, klientų valdymas, klientų duomenų valdymas
  lv: CRM, klientu attiecību pārvaldība, klientu pārvaldība, klientu datu bāze
  mt: CRM, ġestjoni tar-relazzjonijiet mal-klijenti, software tal-klijenti
  nl: CRM, klantbeheer, klantrelatiebeheer, relatiebeheer, CRM-systeem, CRM-software, Salesforce
  pl: CRM, zarządzanie relacjami z klientami, zarządzanie klientami, system CRM, baza kontaktów, program CRM
  pt: CRM, gestão de clientes, gestão da relação com o cliente, software CRM, Salesforce, relação com clientes
  ro: CRM, gestionarea clienților, managementul relațiilor cu clienții, program CRM, Salesforce
  sk: CRM, riadenie vzťahov so zákazníkmi, správa zákazníkov, systém CRM, databáza zákazníkov
  sl: CRM, upravljanje odnosov s strankami, CRM sistem, baza strank CRM
  sv: CRM, kundhantering, kundrelationshantering, CRM-system, kundsystem, Salesforce, säljstöd
  see: business software, marketing software, call centre

accounting software:
  bg: счетоводен софтуер, счетоводна програма, счетоводна програма онлайн, програма за счетоводство
  cs: účetní software, účetní program, účetní systém, účetnictví online, Pohoda
  da: regnskabsprogram, bogføringsprogram, regnskabssystem, bogføringssystem, Dinero, e-conomic
  de: Buchhaltungssoftware, Buchhaltungsprogramm, Finanzbuchhaltung, Buchhaltungssystem, Fibu, DATEV, Lexware
  el: λογιστικό πρόγραμμα, λογισμικό λογιστικής, λογιστικό λογισμικό, απλογραφικά βιβλία
  en: accounting software, bookkeeping software, accounting program
  es: software de contabilidad, programa de contabilidad, programa contable, software contable
  et: raamatupidamistarkvara, raamatupidamisprogramm
  fi: kirjanpito-ohjelma, taloushallinto-ohjelmisto, kirjanpito-ohjelmisto, Procountor, taloushallinto-ohjelma
  fr: logiciel de comptabilité, logiciel comptable, logiciel compta, compta en ligne
  ga: bogearraí cuntasaíochta
  hr: računovodstveni program, računovodstveni softver, program za knjigovodstvo, računovodstvo online, knjigovodstveni program
  hu: könyvelőprogram, számviteli szoftver, könyvelőszoftver, könyvelési program, könyvelőprogramok
  it: software di contabilità, programma di contabilità, gestionale contabilità
  lt: buhalterinė programa, apskaitos programa, Finvalda
  lv: grāmatvedības programma, grāmatvedības programmatūra, Jumis
  mt: software tal-kontabbiltà, softwer tal-kontabilità, accounting software
  nl: boekhoudsoftware, boekhoudprogramma, boekhoudpakket, online boekhouden, boekhoudsysteem
  pl: program księgowy, oprogramowanie księgowe, program do księgowości, księgowość online
  pt: software de contabilidade, programa de contabilidade, programa contabilístico
  ro: software de contabilitate, program de contabilitate, Saga contabilitate, soft contabilitate
  sk: účtovný softvér, účtovný program, účtovníctvo online, účtovný systém
  sl: računovodski program, računovodska programska oprema, računovodstvo online, Vasco, Pantheon
  sv: bokföringsprogram, ekonomisystem, redovisningsprogram, bokföringssystem, Fortnox, Visma
  see: enterprise resource planning, invoicing software, accounting

invoicing software:
  bg: софтуер за фактуриране, програма за фактури, онлайн фактуриране, издаване на фактури, фактури онлайн
  cs: fakturační software, fakturační program, fakturace online, vystavování faktur, iDoklad
  da: faktureringsprogram, fakturaprogram, fakturere, sende faktura, faktureringssystem
  de: Rechnungsprogramm, Rechnungssoftware, Fakturierung, Rechnungen schreiben, Rechnungen erstellen
  el: πρόγραμμα τιμολόγησης, λογισμικό τιμολόγησης, έκδοση τιμολογίων, myDATA, τιμολόγηση online
  en: invoicing software, billing software, online invoicing, create invoices
  es: programa de facturación, software de facturación, facturación online, facturar online, Verifactu
  et: arveldustarkvara, arveprogramm, arvete tegemine, arve koostamine, arvete tegemise
  fi: laskutusohjelma, laskutusohjelmisto, laskuttaa, laskun tekeminen
  fr: logiciel de facturation, facturation en ligne, outil de facturation
  ga: bogearraí sonrascaithe, bogearraí billeála
  hr: program za fakturiranje, program za izdavanje računa, izdavanje računa, računi online, Solo program, fiskalizacija
  hu: számlázóprogram, számlázó szoftver, számlázz, online számlázás, számlakészítő, számlázóprogramok
  it: software di fatturazione, programma per fatture, fatturazione online
  lt: sąskaitų išrašymo programa, sąskaitų programa, sąskaitų faktūrų programa, i.SAF
  lv: rēķinu programma, rēķinu izrakstīšanas programma, rēķinu sagatavošana
  mt: software tal-fatturazzjoni
  nl: facturatiesoftware, factuurprogramma, facturen maken, facturatieprogramma, factureren
  pl: program do fakturowania, program do faktur, fakturowanie online, KSeF, fakturowanie elektroniczne
  pt: software de faturação, programa de faturação, faturação online, software certificado, programa de faturas, emitir faturas
  ro: software de facturare, program de facturare, facturare online
  sk: fakturačný softvér, fakturačný program, fakturácia online, vystavovanie faktúr, SuperFaktúra
  sl: program za izdajo računov, program za fakturiranje, izdaja računov, računi online, izstavljanje računov, Minimax
  sv: faktureringsprogram, fakturaprogram, fakturera, skapa faktura, faktureringssystem
  see: accounting software, invoice

human resources software:
  bg: софтуер за човешки ресурси, програма за заплати, софтуер ТРЗ, HR софтуер
  cs: personální software, mzdový software, HR systém, mzdový program
  da: HR-system, lønsystem, personalesystem, lønprogram, HR-software, personaleadministrationssystem
  de: Personalsoftware, Lohnabrechnung, Personalverwaltung, HR-Software, Lohnsoftware, Personalmanagement, HR
  el: λογισμικό ανθρώπινου δυναμικού, πρόγραμμα μισθοδοσίας, HRMS, πρόγραμμα HR
  en: human resources software, HR software, payroll software, payroll, HRIS, staff software
  es: software de recursos humanos, software de nóminas, programa de nóminas, software RRHH, portal del empleado
  et: personalitarkvara, palgaarvestuse tarkvara, palgaprogramm
  fi: HR-järjestelmä, palkanlaskentaohjelma, henkilöstöhallinnon ohjelmisto, palkkaohjelma, HR, henkilöstöjärjestelmä
  fr: logiciel RH, logiciel de paie, SIRH, logiciel ressources humaines, logiciel congés
  ga: bogearraí acmhainní daonna, bogearraí párolla
  hr: program za ljudske resurse, program za plaće, HR softver, kadrovska evidencija, obračun plaća program
  hu: HR-szoftver, bérszámfejtő program, személyügyi szoftver, bérprogram, HR-rendszer, bérprogramok, bérlista
  it: software risorse umane, software paghe, gestionale HR, programma paghe, gestione personale
  lt: personalo valdymo programa, darbo užmokesčio programa, algų programa, personalo programa
  lv: personāla vadības programma, algu aprēķina programma, algu programma, personāla programma
  mt: software tar-riżorsi umani, software tal-pagi
  nl: HR-software, salarissoftware, personeelssysteem, HR, salarispakket, personeelsadministratie, HR-systeem
  pl: program kadrowo-płacowy, oprogramowanie HR, system kadrowy, program kadrowy, program płacowy, HRM
  pt: software de recursos humanos, processamento de salários, software de RH, programa de salários, folha de pagamento
  ro: software de resurse umane, software de salarizare, program de salarii, Revisal, program salarizare
  sk: personálny softvér, mzdový softvér, HR systém, mzdový program
  sl: kadrovski program, program za obračun plač, kadrovski sistem, obračun plač program
  sv: HR-system, lönesystem, personalsystem, löneprogram, HR-program, personaladministration
  see: business software, time tracking

time tracking:
  bg: отчитане на работното време, присъствена форма, отчет на часове
  cs: docházkový systém, evidence pracovní doby, docházka, píchačky, výkaz práce, docházek
  da: tidsregistrering, timeregistrering, stempelur, timeseddel, registrere arbejdstid, timesedler
  de: Zeiterfassung, Arbeitszeiterfassung, Stechuhr, Zeiterfassungssystem, Stundenzettel, Stempeluhr
  el: καταγραφή ωρών εργασίας, ωρομέτρηση προσωπικού, ψηφιακή κάρτα εργασίας, ωρομέτρηση, παρουσιολόγιο
  en: time tracking, time recording, timesheet, time clock, attendance tracking
  es: control horario, registro de jornada, fichar, fichaje, control de presencia, registro horario
  et: tööaja arvestus, ajaarvestus, töötundide arvestus
  fi: työajanseuranta, tuntikirjaus, leimausjärjestelmä, kellokortti, työaikaseuranta, tuntikirjauksen
  fr: suivi du temps de travail, gestion des temps, pointeuse, badgeuse, feuille de temps, pointage
  ga: taifeadadh ama, rianú ama
  hr: evidencija radnog vremena, radni sati zaposlenika, evidencija rada, karnet sati
  hu: munkaidő-nyilvántartás, jelenléti ív, munkaidő-nyilvántartó, munkaidő mérése, blokkolóóra, blokkolóórák
  it: rilevazione presenze, registrazione orario di lavoro, timbratura, timbracartellino, ?cartellino, badge presenze
  lt: darbo laiko apskaita, darbo laiko žymėjimas, tabelis, darbo valandų apskaita
  lv: darba laika uzskaite, darba stundu uzskaite, tabele
  mt: reġistrazzjoni tal-ħin tax-xogħol
  nl: tijdregistratie, urenregistratie, uren bijhouden, prikklok, urenstaat, tijdsregistratie, urenbriefje
  pl: rejestracja czasu pracy, ewidencja czasu pracy, czas pracy pracowników, RCP, lista obecności
  pt: registo de tempos de trabalho, controlo de assiduidade, controlo de ponto, relógio de ponto, picar o ponto, registo de horas
  ro: pontaj, evidența timpului de lucru, pontaj electronic, fișă de pontaj, condică de prezență
  sk: evidencia pracovného času, dochádzkový systém, dochádzka, výkaz práce, dochádzok
  sl: evidenca delovnega časa, beleženje delovnega časa, delovni čas zaposlenih, registrator časa, ura za evidenco
  sv: tidrapportering, tidredovisning, stämpelklocka, tidrapport, tidrapporteringssystem, rapportera tid
  see: human resources software, project management

project management:
  bg: управление на проекти, управление на задачи, мениджър на проекти, Trello, ръководител проект
  cs: řízení projektů, projektové řízení, správa úkolů, projektový manažer, Trello, úkoly
  da: projektstyring, projektledelse, opgavestyring, projektværktøj, projektplanlægning, Trello, kanban
  de: Projektmanagement, Aufgabenverwaltung, Projektverwaltung, Projektplanung, Kanban, Trello, Aufgabenplaner
  el: διαχείριση έργων, διαχείριση εργασιών, project management
  en: project management, task management, kanban, project planning, Jira, Trello
  es: gestión de proyectos, gestión de tareas, gestor de proyectos, Trello, Jira, jefe de proyecto
  et: projektijuhtimine, projektihaldus, ülesannete haldus, projektijuht, projektide haldamine, projektijuhtimise
  fi: projektinhallinta, projektijohtaminen, tehtävienhallinta, projektityökalu, Trello, kanban, tehtävälista
  fr: gestion de projet, gestion de projets, gestion des tâches, Trello, Jira, chef de projet, suivi de projet
  ga: bainistíocht tionscadal, bainistíocht tascanna, bainisteoir tionscadail, tascanna
  hr: upravljanje projektima, upravljanje zadacima, voditelj projekta, projektni menadžment, Trello, zadaci
  hu: projektmenedzsment, projektkezelés, feladatkezelés, projektvezetés, Trello, kanban, teendőlista
  it: gestione dei progetti, gestione progetti, gestione attività, project management, project manager, Trello, Jira
  lt: projektų valdymas, užduočių valdymas, projektų vadovas, užduočių programa
  lv: projektu vadība, uzdevumu pārvaldība, projektu vadītājs, uzdevumu saraksts
  mt: ġestjoni tal-proġetti, ġestjoni tal-kompiti, project management, maniġer tal-proġett
  nl: projectmanagement, projectbeheer, taakbeheer, projectplanning, kanban, Trello, takenlijst
  pl: zarządzanie projektami, zarządzanie zadaniami, projekty i zadania, Trello, lista zadań, kierownik projektu
  pt: gestão de projetos, gestão de tarefas, gerenciamento de projetos, Trello, Jira, gestor de projetos
  ro: managementul proiectelor, gestionarea proiectelor, gestionarea sarcinilor, manager de proiect, Trello, Jira
  sk: projektové riadenie, riadenie projektov, správa úloh, projektový manažér, Trello
  sl: projektno vodenje, upravljanje projektov, upravljanje nalog, projektni vodja, vodja projekta, naloge, Trello
  sv: projektledning, projekthantering, uppgiftshantering, projektplanering, projektverktyg, kanban, Trello
  see: collaboration software, time tracking

collaboration software:
  bg: софтуер за съвместна работа, екипна работа, Teams, Slack, работа в екип
  cs: software pro spolupráci, týmová spolupráce, groupware, spolupráce online, Teams, Slack
  da: samarbejdsværktøj, samarbejdssoftware, groupware, samarbejde online, ?Teams, Slack, samarbejdsplatform
  de: Kollaborationssoftware, Groupware, Teamarbeit, ?Zusammenarbeit, ?Teams, Slack
  el: λογισμικό συνεργασίας, εργαλεία συνεργασίας, συνεργατικά εργαλεία, Teams, Slack
  en: collaboration software, groupware, collaboration tool, teamwork, Slack, work together online, online collaboration
  es: software colaborativo, herramienta de colaboración, trabajo en equipo, trabajo colaborativo, Slack, colaboración online
  et: koostöötarkvara, rühmatöö tarkvara, Teams, Slack
  fi: yhteistyöohjelmisto, ryhmätyöohjelmisto, tiimityö, Teams, Slack, yhteistyöalusta, tiimityökalu
  fr: outil collaboratif, logiciel collaboratif, travail collaboratif, groupware, Slack, plateforme collaborative, collaboration en ligne
  ga: bogearraí comhoibrithe, uirlis chomhoibrithe, grúpearraí, Teams, Slack
  hr: softver za suradnju, alat za suradnju, timski rad, suradnja online, Teams, Slack
  hu: csoportmunka-szoftver, együttműködési eszköz, csapatmunka, ?Teams, Slack, közös munka, együttműködés online
  it: software di collaborazione, strumenti collaborativi, groupware, lavoro collaborativo, Slack, collaborazione online
  lt: bendradarbiavimo programinė įranga, bendradarbiavimo įrankis, komandinis darbas, Teams, Slack
  lv: sadarbības programmatūra, sadarbības rīks, grupdarba programmatūra, Teams, Slack
  mt: software ta' kollaborazzjoni, għodda ta' kollaborazzjoni, Teams, Slack
  nl: samenwerkingssoftware, samenwerkingstool, groupware, ?Teams, Slack, samenwerkingsplatform, ?samenwerken
  pl: oprogramowanie do współpracy, praca zespołowa, praca grupowa, współpraca online, Teams, Slack, praca w grupie
  pt: software colaborativo, ferramenta de colaboração, trabalho em equipa, trabalho colaborativo, Slack, colaboração online
  ro: software de colaborare, instrument de colaborare, lucru în echipă, Slack, colaborare online
  sk: softvér na spoluprácu, tímová spolupráca, groupware, spolupráca online, Teams, Slack
  sl: programska oprema za sodelovanje, orodje za sodelovanje, skupinsko delo, sodelovanje online, Teams, Slack
  sv: samarbetsverktyg, samarbetsprogram, grupprogramvara, ?Teams, Slack, samarbetsyta, samarbetsplattform
  see: digital workplace, video conferencing, file sharing

office software:
  bg: офис пакет, офис софтуер, текстообработка, Office, LibreOffice, Microsoft Office
  cs: kancelářský balík, kancelářský software, textový editor, Office, LibreOffice, Microsoft Office, Open Office
  da: kontorpakke, kontorprogram, tekstbehandling, Microsoft Office, Microsoft 365, LibreOffice, Office
  de: Office-Paket, Bürosoftware, Microsoft Office, Microsoft 365, LibreOffice, Office
  el: σουίτα γραφείου, εφαρμογές γραφείου, επεξεργαστής κειμένου, Office, LibreOffice, κειμενογράφος
  en: office software, office suite, Microsoft Office, LibreOffice, Office 365
  es: paquete ofimático, ofimática, procesador de textos, Office, Microsoft Office, LibreOffice
  et: kontoritarkvara, tekstitöötlus, Office, kontoriprogrammid
  fi: toimisto-ohjelmisto, toimisto-ohjelmat, tekstinkäsittely, Microsoft Office, Microsoft 365, LibreOffice, Office
  fr: suite bureautique, bureautique, LibreOffice, Microsoft Office, Office 365
  ga: bogearraí oifige, próiseálaí focal, Office, próiseáil focal
  hr: uredski paket, uredski softver, obrada teksta, Office, LibreOffice, Microsoft Office
  hu: irodai programcsomag, irodai szoftver, szövegszerkesztő, Microsoft Office, Microsoft 365, LibreOffice, Office
  it: suite per ufficio, software per ufficio, elaborazione testi, Office, Microsoft Office, LibreOffice, videoscrittura
  lt: biuro programų paketas, raštinės programos, tekstų rengyklė, Office, biuro programos, Word redaktorius
  lv: biroja programmatūra, biroja programmu pakotne, teksta apstrāde, Office, biroja programmas
  mt: software tal-uffiċċju, word processor, Office, softwer tal-uffiċċju
  nl: kantoorsoftware, kantoorpakket, tekstverwerking, Microsoft Office, Microsoft 365, LibreOffice, Office
  pl: pakiet biurowy, oprogramowanie biurowe, edytor tekstu, Office, LibreOffice, OpenOffice, Microsoft Office
  pt: software de escritório, processador de texto, pacote de escritório, Office, Microsoft Office, LibreOffice
  ro: suită de birou, software de birou, procesare de text, Office, Microsoft Office, LibreOffice
  sk: kancelársky balík, kancelársky softvér, textový editor, Office, LibreOffice, Microsoft Office
  sl: pisarniški paket, pisarniška programska oprema, urejevalnik besedil, Office, Word in Excel, LibreOffice, Microsoft Office
  sv: kontorsprogram, kontorspaket, ordbehandling, Microsoft Office, Microsoft 365, LibreOffice, Office
  see: document management, collaboration software, spreadsheet

content management system:
  bg: система за управление на съдържание, CMS, WordPress, Joomla
  cs: redakční systém, systém pro správu obsahu, CMS, WordPress, Joomla
  da: indholdsstyring, indholdsstyringssystem, CMS, WordPress, Umbraco, Drupal, CMS-system
  de: Content-Management-System, Redaktionssystem, Inhaltsverwaltung, CMS, WordPress, TYPO3, Drupal
  el: σύστημα διαχείρισης περιεχομένου, διαχείριση περιεχομένου, CMS, WordPress, Joomla
  en: content management system, content management, CMS, Drupal, Joomla, web CMS
  es: sistema de gestión de contenidos, gestor de contenidos, CMS, WordPress, Drupal, gestor web
  et: sisuhaldussüsteem, sisuhaldus, CMS, WordPress
  fi: sisällönhallintajärjestelmä, julkaisujärjestelmä, CMS, WordPress, Drupal, sisällönhallinta
  fr: système de gestion de contenu, gestion de contenu, CMS, WordPress, Drupal, gestionnaire de contenu
  ga: córas bainistíochta ábhair, CMS, WordPress, bainistíocht ábhair
  hr: sustav za upravljanje sadržajem, upravljanje sadržajem, CMS, WordPress, CMS sustav, Joomla
  hu: tartalomkezelő rendszer, tartalomkezelés, CMS, WordPress, Drupal, Joomla
  it: sistema di gestione dei contenuti, gestione dei contenuti, CMS, WordPress, Drupal, Joomla
  lt: turinio valdymo sistema, turinio valdymas, TVS, CMS, WordPress
  lv: satura pārvaldības sistēma, satura vadības sistēma, CMS, WordPress
  mt: sistema ta' ġestjoni tal-kontenut, CMS, WordPress
  nl: contentmanagementsysteem, contentbeheer, CMS, WordPress, Drupal, TYPO3, Joomla
  pl: system zarządzania treścią, zarządzanie treścią, CMS, WordPress, system CMS, Joomla
  pt: sistema de gestão de conteúdos, gestão de conteúdos, CMS, WordPress, Drupal, gestor de conteúdos
  ro: sistem de gestionare a conținutului, gestionarea conținutului, CMS, WordPress, Drupal
  sk: systém na správu obsahu, redakčný systém, CMS, WordPress, Joomla
  sl: sistem za upravljanje vsebin, upravljanje vsebin, CMS, WordPress, CMS sistem, Joomla
  sv: innehållshanteringssystem, publiceringssystem, CMS, WordPress, Drupal, Sitevision
  see: website, document management

online shop:
  bg: онлайн магазин, електронна търговия, интернет магазин, е-магазин, онлайн пазаруване, e-commerce, магазин онлайн
  cs: internetový obchod, e-shop, elektronický obchod, eshop, online obchod, nakupování online, e-commerce
  da: webshop, netbutik, e-handel, internetbutik, onlinebutik, e-handelsløsning
  de: Onlineshop, Webshop, E-Commerce, Onlinehandel, Internetshop, Shopsystem, Shopsoftware
  el: ηλεκτρονικό κατάστημα, ηλεκτρονικό εμπόριο, e-shop, eshop, online κατάστημα, διαδικτυακό κατάστημα
  en: online shop, online store, e-commerce, webshop, ecommerce, webstore, sell online
  es: tienda online, comercio electrónico, tienda en línea, ecommerce, e-commerce, vender online, comprar por internet
  et: e-pood, veebipood, e-kaubandus, e-poe platvorm, e-poed, internetipood, netipood
  fi: verkkokauppa, sähköinen kaupankäynti, nettikauppa, webshop, verkkokauppa-alusta
  fr: boutique en ligne, commerce électronique, e-commerce, site marchand, site e-commerce, ecommerce, vente en ligne
  ga: siopa ar líne, ríomhthráchtáil, siopadóireacht ar líne, siopaí ar líne, siopa gréasáin, ríomhthrádáil, ríomhthráchtála
  hr: web trgovina, internetska trgovina, e-trgovina, webshop, online trgovina, internet trgovina, e-commerce
  hu: webáruház, webshop, e-kereskedelem, elektronikus kereskedelem, internetes bolt, online bolt, e-kereskedelmi
  it: negozio online, commercio elettronico, e-commerce, ecommerce, vendere online, shop online, acquisti online
  lt: elektroninė parduotuvė, internetinė parduotuvė, elektroninė prekyba, el. parduotuvė, e. parduotuvė, el. prekyba
  lv: interneta veikals, e-komercija, e-veikals, internetveikals, online veikals
  mt: ħanut onlajn, kummerċ elettroniku, online shop, ħanut online, ħwienet onlajn, xiri onlajn, e-commerce
  nl: webwinkel, webshop, e-commerce, onlinewinkel, e-shop, online winkel, webwinkelsoftware
  pl: sklep internetowy, handel elektroniczny, e-commerce, sklep online, ecommerce, e-sklep, zakupy online
  pt: loja online, comércio eletrónico, loja em linha, ecommerce, e-commerce, vender online, compras online
  ro: magazin online, comerț electronic, ecommerce, e-commerce, vânzări online, cumpărături online
  sk: internetový obchod, e-shop, elektronický obchod, eshop, online obchod, nakupovanie online, e-commerce
  sl: spletna trgovina, e-trgovina, elektronsko poslovanje, spletno nakupovanje, webshop, e-commerce, nakup prek spleta
  sv: webbutik, e-handel, nätbutik, webshop, handla på nätet, webbshop
  see: digital marketplace, point of sale

point of sale:
  bg: касов апарат, касов софтуер, POS система, ?каса, фискално устройство
  cs: pokladní systém, pokladna, POS, registrační pokladna, pokladen, registračních pokladen
  da: kassesystem, kasseapparat, POS, kasseterminal
  de: Kassensystem, Registrierkasse, Kassensoftware, POS, ?Kasse, Kassenterminal
  el: ταμειακή μηχανή, ταμειακό σύστημα, POS, ταμειακή, φορολογικός μηχανισμός
  en: point of sale, cash register, POS, ?till, POS system, checkout system
  es: terminal punto de venta, TPV, caja registradora, ?caja, software TPV, punto de venta
  et: kassasüsteem, kassaaparaat, POS, kassa, kassaaparaadid, kassatarkvara
  fi: kassajärjestelmä, kassakone, kassaohjelma, kassa, kassapääte
  fr: caisse enregistreuse, logiciel de caisse, système d'encaissement, caisses, terminal de vente
  ga: pointe díola, scipéad airgid, POS, scipéad, scipéid airgid
  hr: POS sustav, fiskalna blagajna, POS, blagajna, fiskalna kasa
  hu: pénztárgép, kasszarendszer, POS, kassza, online pénztárgép
  it: registratore di cassa, punto cassa, POS, ?cassa, registratore telematico, software cassa
  lt: kasos aparatas, kasos sistema, POS, kasa
  lv: kases aparāts, kases sistēma, POS, kase
  mt: punt tal-bejgħ, cash register, POS, cash registers
  nl: kassasysteem, kassasoftware, POS, kassa, kassa's, kassaterminal
  pl: kasa fiskalna, system POS, system sprzedaży, kasa, POS, kasa online
  pt: ponto de venda, caixa registadora, POS, TPV, software POS, frente de caixa
  ro: casă de marcat, punct de vânzare, POS, program casă de marcat, software POS
  sk: pokladničný systém, registračná pokladnica, POS, pokladňa, pokladnica, eKasa
  sl: davčna blagajna, blagajniški sistem, POS, blagajna
  sv: kassasystem, kassaregister, kassaapparat, kassa, kassaterminal
  see: online shop, retail

inventory software:
  bg: складов софтуер, управление на склад, складова програма
  cs: skladový systém, správa skladu, skladové hospodářství, skladový program, WMS skladu
  da: lagersystem
  de: Bestandsverwaltung, Lagersoftware
  el: διαχείριση αποθήκης, διαχείριση αποθεμάτων, πρόγραμμα αποθήκης, WMS αποθήκης
  en: inventory software, warehouse management, stock management, stock control, inventory management
  es: gestión de almacén, software de inventario
  et: laohaldus, laoprogramm, varude haldus, laotarkvara, laoarvestus
  fi: varasto-ohjelmisto, varastonhallintaohjelma, varastonhallintajärjestelmä
  fr: logiciel de stock
  ga: bainistíocht stoic, bogearraí fardail
  hr: upravljanje skladištem, upravljanje zalihama, skladišno poslovanje, program za skladište
  hu: készletkezelés, készletnyilvántartó program, raktárkezelő program, raktárkészlet-nyilvántartás
  it: gestione delle scorte, software di magazzino
  lt: sandėlio valdymas, atsargų valdymas, sandėlio programa, sandėlio apskaita, sandėlio valdymo sistema
  lv: noliktavas vadība, krājumu pārvaldība, noliktavas programma, noliktavas uzskaite, noliktavas uzskaišu
  mt: ġestjoni tal-istokk, ġestjoni tal-maħżen
  nl: voorraadsoftware, magazijnsoftware
  pl: zarządzanie magazynem, program magazynowy, WMS magazyn, program do magazynu
  pt: gestão de armazém, software de stocks, programa de stock, software de inventário
  ro: gestiunea stocurilor, gestionarea depozitului, program de stocuri, gestiune depozit
  sk: skladové hospodárstvo, správa skladu, riadenie zásob, skladový program, skladový softvér
  sl: upravljanje zalog, vodenje skladišča, skladiščno poslovanje, program za skladišče
  sv: lagerstyrning, lagersystem
  see: enterprise resource planning, warehouse, logistics

marketing software:
  bg: маркетингов софтуер, дигитален маркетинг, SEO, онлайн реклама, оптимизация за търсачки
  cs: marketingový software, digitální marketing, online marketing, SEO, reklama na internetu
  da: marketingsoftware, digital markedsføring, online markedsføring, SEO, søgemaskineoptimering
  de: Marketing-Software, Online-Marketing, digitales Marketing, SEO, Marketing-Automation, Suchmaschinenoptimierung
  el: λογισμικό μάρκετινγκ, ψηφιακό μάρκετινγκ, digital marketing, email marketing, SEO
  en: marketing software, digital marketing, online marketing, SEO, search engine optimisation, marketing automation, search engine optimization
  es: software de marketing, marketing digital, SEO, email marketing, posicionamiento web, mailing, marketing online
  et: turundustarkvara, digiturundus, SEO, e-turundus, kodulehe optimeerimine
  fi: markkinointiohjelmisto, digitaalinen markkinointi, hakukoneoptimointi, SEO, markkinoinnin automaatio, hakukoneoptimoinnin
  fr: logiciel de marketing, marketing numérique, référencement web, SEO, marketing digital, référencement, emailing
  ga: bogearraí margaíochta, margaíocht dhigiteach, SEO, margaíocht ar líne
  hr: marketinški softver, digitalni marketing, SEO, oglašavanje na internetu, internet marketing
  hu: marketingszoftver, digitális marketing, keresőoptimalizálás, SEO, marketing automatizáció
  it: software di marketing, marketing digitale, SEO, email marketing, web marketing, posizionamento Google
  lt: rinkodaros programinė įranga, skaitmeninė rinkodara, SEO, skaitmeninis marketingas, el. pašto rinkodara, interneto marketingas
  lv: mārketinga programmatūra, digitālais mārketings, SEO, interneta mārketings, e-pasta mārketings, digitālā reklāma
  mt: software tal-kummerċjalizzazzjoni, marketing diġitali, digital marketing, SEO, reklami onlajn
  nl: marketingsoftware, digitale marketing, onlinemarketing, SEO, zoekmachineoptimalisatie, marketingautomatisering
  pl: oprogramowanie marketingowe, marketing cyfrowy, SEO, pozycjonowanie stron, marketing internetowy, reklama internetowa
  pt: software de marketing, marketing digital, SEO, email marketing, otimização de sites, mailing
  ro: software de marketing, marketing digital, SEO, email marketing, optimizare SEO, promovare online
  sk: marketingový softvér, digitálny marketing, online marketing, SEO, reklama na internete
  sl: trženjska programska oprema, digitalno trženje, digitalni marketing, SEO, oglaševanje na spletu, spletno oglaševanje
  sv: marknadsföringsprogram, digital marknadsföring, sökmotoroptimering, SEO, onlinemarknadsföring
  see: customer relationship management, newsletter, marketing

workflow:
  bg: работен поток, автоматизация на процеси, работен процес, workflow, RPA
  cs: workflow, pracovní postup, automatizace procesů, postupy práce, RPA
  da: workflow, arbejdsgang, procesautomatisering, automatisere processer, RPA
  de: Workflow, Arbeitsablauf, Prozessautomatisierung, Workflows, Abläufe
  el: ροή εργασιών, αυτοματοποίηση διαδικασιών, ροές εργασίας, workflow
  en: workflow, process automation, workflow automation, RPA, approval process
  es: flujo de trabajo, automatización de procesos, RPA, workflow, automatizar procesos
  et: töövoog, protsesside automatiseerimine, RPA, töövood, protsesside automatiseerimise
  fi: työnkulku, prosessiautomaatio, ohjelmistorobotiikka, työnkulut, prosessien automatisointi, RPA
  fr: flux de travail, workflow, automatisation des processus, RPA, circuit de validation, automatisation de tâches
  ga: sreabhadh oibre, uathoibriú próiseas
  hr: tijek rada, radni tijek, automatizacija procesa, workflow, RPA
  hu: munkafolyamat, folyamatautomatizálás, RPA, munkafolyamatok, folyamatok automatizálása
  it: flusso di lavoro, workflow, automazione dei processi, RPA, workflow aziendale
  lt: darbo eiga, procesų automatizavimas, RPA, automatizavimas procesų
  lv: darbplūsma, procesu automatizācija, RPA, darba plūsma
  mt: fluss tax-xogħol, awtomazzjoni tal-proċessi
  nl: workflow, werkstroom, procesautomatisering, RPA, processen automatiseren, werkproces
  pl: przepływ pracy, obieg pracy, automatyzacja procesów, RPA, workflow, obieg dokumentów
  pt: fluxo de trabalho, automatização de processos, RPA, workflow, automatizar processos
  ro: flux de lucru, automatizarea proceselor, RPA, fluxuri de lucru, workflow
  sk: pracovný postup, workflow, automatizácia procesov, RPA
  sl: delovni tok, potek dela, avtomatizacija procesov, workflow, RPA
  sv: arbetsflöde, processautomatisering, RPA, automatisera processer
  see: business process, document management, IT automation

business process:
  bg: бизнес процес, управление на бизнес процеси, BPM, процеси
  cs: podnikový proces, řízení procesů, BPM, firemní procesy, procesy
  da: forretningsproces, processtyring, BPM, ?processer, arbejdsproces
  de: Geschäftsprozess, Prozessmanagement, BPM, ?Prozesse
  el: επιχειρησιακή διαδικασία, διαχείριση διαδικασιών, BPM, επιχειρησιακές διαδικασίες, διαδικασίες
  en: business process, business process management, process mining, BPM, ?processes, process management
  es: proceso de negocio, gestión de procesos, BPM, procesos empresariales, ?procesos, ?proceso
  et: äriprotsess, protsessijuhtimine, BPM, protsessid, tööprotsess, protsessijuhtimise
  fi: liiketoimintaprosessi, prosessinhallinta, BPM, ?prosessit
  fr: processus métier, gestion des processus, BPM, process, ?processus, processus d'entreprise
  ga: próiseas gnó, bainistíocht próiseas gnó, BPM
  hr: poslovni proces, upravljanje procesima, BPM, procesi
  hu: üzleti folyamat, folyamatmenedzsment, BPM, ?folyamatok, üzleti folyamatok
  it: processo aziendale, gestione dei processi, BPM, ?processi
  lt: verslo procesas, procesų valdymas, BPM, procesai
  lv: biznesa process, procesu vadība, BPM, procesi
  mt: proċess tan-negozju, ġestjoni tal-proċessi, BPM
  nl: bedrijfsproces, procesmanagement, BPM, bedrijfsprocessen, ?processen
  pl: proces biznesowy, zarządzanie procesami, BPM, ?proces
  pt: processo de negócio, gestão de processos, BPM, processos empresariais, ?processos, ?processo
  ro: proces de afaceri, managementul proceselor, BPM, ?procese, procese de afaceri, procese interne
  sk: podnikový proces, riadenie procesov, BPM, firemné procesy, procesy
  sl: poslovni proces, upravljanje procesov, BPM, procesi
  sv: affärsprocess, verksamhetsprocess, processhantering, BPM, ?processer, arbetsprocess
  see: workflow, business software

digital calendar:
  bg: дигитален календар, споделен календар, Google календар
  cs: sdílený kalendář, elektronický kalendář, kalendář Google
  da: delt kalender, digital kalender, Google Kalender, dele kalender
  de: Online-Kalender, gemeinsamer Kalender, Terminkalender, Kalender teilen, Terminplaner
  el: ψηφιακό ημερολόγιο, κοινόχρηστο ημερολόγιο, κοινό ημερολόγιο, ατζέντα
  en: digital calendar, shared calendar, online calendar, Google Calendar, scheduling app
  es: calendario compartido, agenda digital, calendario digital, Google Calendar, agenda compartida, agenda online
  et: jagatud kalender, digitaalne kalender
  fi: jaettu kalenteri, sähköinen kalenteri, Google-kalenteri, yhteinen kalenteri
  fr: agenda partagé, agenda en ligne, calendrier partagé, agenda électronique, Google Agenda
  ga: féilire digiteach, féilire comhroinnte
  hr: dijeljeni kalendar, digitalni kalendar, Google kalendar
  hu: megosztott naptár, online naptár, Google Naptár, naptármegosztás
  it: calendario condiviso, agenda digitale, calendario online, Google Calendar, agenda online
  lt: bendrinamas kalendorius, elektroninis kalendorius, bendras kalendorius, Google kalendorius
  lv: koplietojams kalendārs, digitālais kalendārs, kopīgs kalendārs
  mt: kalendarju diġitali, kalendarju kondiviż
  nl: gedeelde agenda, online agenda, digitale kalender, Google Calendar, agenda delen, agendabeheer
  pl: kalendarz współdzielony, kalendarz online, kalendarz Google, wspólny kalendarz
  pt: calendário partilhado, agenda digital, Google Calendar, calendário online
  ro: calendar partajat, calendar digital, agendă online, Google Calendar, agendă electronică
  sk: zdieľaný kalendár, elektronický kalendár, Google kalendár
  sl: skupni koledar, digitalni koledar, Google koledar
  sv: delad kalender, digital kalender, Google Kalender, planeringskalender
  see: booking system, collaboration software

online form:
  bg: онлайн формуляр, електронен формуляр, онлайн анкета, онлайн въпросник, е-формуляр
  cs: online formulář, elektronický formulář, online dotazník, dotazník online
  da: online formular, digital blanket, spørgeskemaværktøj, webformular, onlineskema, Google Forms
  de: Online-Formular, Web-Formular, Online-Umfrage, Umfragetool, Onlineformular, Webformular, Google Forms
  el: ηλεκτρονική φόρμα, ηλεκτρονικό έντυπο, διαδικτυακό ερωτηματολόγιο, φόρμα, online φόρμα
  en: online form, web form, electronic form, survey tool, Google Forms, online survey, online questionnaire
  es: formulario en línea, formulario electrónico, encuesta en línea, Google Forms, formulario online, encuesta online
  et: veebivorm, e-vorm, veebiküsitlus, online vorm, veebiküsitlused
  fi: verkkolomake, sähköinen lomake, verkkokysely, nettilomake, kyselytyökalu, Google Forms, e-lomake
  fr: formulaire en ligne, formulaire électronique, sondage en ligne, Google Forms, créer un formulaire
  ga: foirm ar líne, foirm leictreonach, suirbhé ar líne, foirmeacha ar líne
  hr: online obrazac, elektronički obrazac, online anketa, obrazac na internetu, online upitnik
  hu: online űrlap, elektronikus űrlap, online kérdőív, Google Űrlapok, kérdőívkészítő, webes űrlap
  it: modulo online, modulo elettronico, questionario online, Google Forms
  lt: internetinė forma, elektroninė forma, internetinė apklausa, forma, anketa internetu
  lv: tiešsaistes veidlapa, elektroniskā veidlapa, tiešsaistes aptauja, anketa internetā, online forma, veidlapas tiešsaistē
  mt: formola onlajn, formola elettronika, stħarriġ onlajn, formola online, online form
  nl: onlineformulier, webformulier, elektronisch formulier, online-enquête, Google Forms, enquêtetool, online vragenlijst
  pl: formularz online, formularz elektroniczny, ankieta internetowa, ankieta online
  pt: formulário online, formulário eletrônico, inquérito online, Google Forms
  ro: formular online, formular electronic, chestionar online, Google Forms, formulare online, chestionare online
  sk: online formulár, elektronický formulár, online dotazník, dotazník online
  sl: spletni obrazec, elektronski obrazec, spletna anketa, obrazec na spletu, spletni vprašalnik
  sv: webbformulär, e-formulär, webbenkät, enkätverktyg, onlineformulär, Google Forms
  see: booking system

call centre:
  bg: кол център, център за обслужване на клиенти, обслужване на клиенти, клиентски център, контактен център
  cs: call centrum, zákaznická linka, zákaznický servis, callcentrum, péče o zákazníky, zákaznické centrum, zákaznických linek
  da: callcenter, kundeservice, kundecenter, kundesupport, kontaktcenter, callcentre, kundecentre
  de: Callcenter, Kundenservice, Contact-Center, Kundenhotline
  el: τηλεφωνικό κέντρο, εξυπηρέτηση πελατών, call center, κέντρο κλήσεων, τηλεφωνική εξυπηρέτηση
  en: call centre, contact centre, customer service, call center, callcenter, customer hotline
  es: centro de llamadas, atención al cliente, centro de contacto, call center, contact center, teleoperador
  et: kõnekeskus, klienditeenindus, kontaktikeskus, call center, infotelefon klientidele
  fi: puhelinpalvelukeskus, asiakaspalvelu, yhteyskeskus, call center, asiakaspalvelukeskus, puhelinpalvelukeskuksen, yhteyskeskuksen
  fr: centre d'appels, service client, centre de contact, call center, téléconseiller, plateforme téléphonique
  ga: lárionad glaonna, seirbhís do chustaiméirí, ionad glaonna, cúram custaiméirí
  hr: pozivni centar, služba za korisnike, korisnička služba, call centar, podrška kupcima, korisnički centar
  hu: telefonos ügyfélszolgálat, call center, kapcsolati központ, ügyfélszolgálat, callcenter, ügyfélszolgálatok
  it: call center, servizio clienti, assistenza clienti, callcenter, contact center, centralinista
  lt: skambučių centras, klientų aptarnavimas, kontaktų centras, call center
  lv: zvanu centrs, klientu apkalpošana, kontaktu centrs, call center
  mt: call centre, servizz għall-klijenti, customer care, ċentru tat-telefonati
  nl: callcenter, klantenservice, contactcenter, klantcontact, klantendienst
  pl: call center, biuro obsługi klienta, obsługa klienta, centrum obsługi klienta, call centre
  pt: centro de atendimento telefónico, apoio ao cliente, call center, callcenter, contact center, atendimento ao cliente
  ro: centru de apeluri, serviciu clienți, call center, callcenter, contact center, relații clienți, operator telefonic
  sk: call centrum, zákaznícka linka, zákaznícky servis, callcentrum, starostlivosť o zákazníkov, zákazníckych liniek
  sl: klicni center, storitve za stranke, kontaktni center, pomoč strankam, podpora strankam
  sv: callcenter, kundtjänst, kontaktcenter, telefonkundtjänst, kundservice, callcentrum, kontaktcentrum
  see: technical support, customer relationship management, telephone system

user interface:
  bg: потребителски интерфейс, потребителско изживяване, UX, UI, ?интерфейс
  cs: uživatelské rozhraní, uživatelská zkušenost, UX, rozhraní, použitelnost
  da: brugerflade, brugergrænseflade, brugeroplevelse, UX, UI
  de: Benutzeroberfläche, Bedienoberfläche, Benutzererlebnis, UX, ?Bedienung, GUI, ?Oberfläche
  el: διεπαφή χρήστη, εμπειρία χρήστη, UX, διεπαφή, UI, χρηστικότητα
  en: user interface, user experience, usability, UX, UI, GUI, ?interface
  es: interfaz de usuario, experiencia de usuario, usabilidad, UX, ?interfaz, interfaz gráfica, UI
  et: kasutajaliides, kasutajakogemus, kasutatavus, UX, UI
  fi: käyttöliittymä, käyttäjäkokemus, käytettävyys, UX, käyttäjäystävällisyys, UI, käyttäjäkokemuksen
  fr: interface utilisateur, expérience utilisateur, ergonomie logicielle, UX, ?interface, design d'interface, UI
  ga: comhéadan úsáideora, taithí úsáideora, UX, comhéadan, UI
  hr: korisničko sučelje, korisničko iskustvo, upotrebljivost, UX, ?sučelje, UI sučelje
  hu: felhasználói felület, felhasználói élmény, használhatóság, UX, kezelőfelület, UI, kezelőfelületek
  it: interfaccia utente, esperienza utente, usabilità, UX, ?interfaccia, UI, interfaccia grafica
  lt: naudotojo sąsaja, vartotojo sąsaja, naudotojo patirtis, UX, UI, dizainas vartotojui, sąsaja
  lv: lietotāja saskarne, lietotāja pieredze, lietojamība, UX, UI, lietotāja interfeiss, saskarnes dizains
  mt: interfaċċa tal-utent, esperjenza tal-utent, UX, interfaċċa, UI
  nl: gebruikersinterface, gebruikerservaring, gebruiksvriendelijkheid, UX, gebruikersomgeving, ?UI, bediening
  pl: interfejs użytkownika, doświadczenie użytkownika, użyteczność, UX, UI, ?interfejs, ergonomia
  pt: interface do utilizador, experiência do utilizador, usabilidade, UX, ?interface, interface gráfica, UI
  ro: interfață de utilizator, interfață utilizator, experiența utilizatorului, UX, ?interfață, interfață grafică, UI
  sk: používateľské rozhranie, používateľská skúsenosť, použiteľnosť, UX, ?rozhranie
  sl: uporabniški vmesnik, uporabniška izkušnja, uporabnost, UX, UI vmesnik, ?vmesnik
  sv: användargränssnitt, användarupplevelse, användbarhet, UX, UI
  see: web design

digital marketplace:
  bg: дигитален пазар, онлайн пазар, магазин за приложения, маркетплейс, OLX
  cs: digitální tržiště, online tržiště, obchod s aplikacemi, marketplace, Aukro
  da: digital markedsplads, online markedsplads, appbutik, markedsplads, app store
  de: digitaler Marktplatz, Online-Marktplatz, Cloud-Marktplatz, App-Store, ?Marktplatz, Marketplace
  el: ψηφιακή αγορά, ηλεκτρονική αγορά, κατάστημα εφαρμογών, marketplace, app store
  en: digital marketplace, online marketplace, cloud marketplace, app store, marketplace
  es: mercado digital, marketplace, tienda de aplicaciones, app store, mercado online
  et: digitaalne turuplats, veebiturg, rakenduste pood, äppide pood, kauplemisplatvorm, veebituru
  fi: digitaalinen markkinapaikka, verkkomarkkinapaikka, sovelluskauppa, markkinapaikka, app store
  fr: place de marché en ligne, place de marché numérique, magasin d'applications, marketplace, app store, places de marché
  ga: margadh digiteach, margadh ar líne, siopa aipeanna, siopa aipeanna gréasáin
  hr: digitalno tržište, internetska tržnica, trgovina aplikacija, marketplace, Njuškalo
  hu: digitális piactér, online piactér, alkalmazásbolt, piactér, app store, alkalmazásboltok
  it: marketplace, mercato digitale, negozio di applicazioni, app store, piattaforma di vendita
  lt: skaitmeninė prekyvietė, elektroninė prekyvietė, programėlių parduotuvė, marketplace, prekyvietė, app store, prekyviečių
  lv: digitālā tirdzniecības vieta, tiešsaistes tirdzniecības vieta, lietotņu veikals, tirdzniecības platforma, marketplace
  mt: suq diġitali, suq onlajn, marketplace, app store
  nl: digitale marktplaats, online marktplaats, appwinkel, marktplaats, marketplace, appstore, app store
  pl: platforma handlowa, internetowa platforma handlowa, sklep z aplikacjami, marketplace, Allegro
  pt: mercado digital, mercado em linha, loja de aplicações, marketplace, app store, mercado online
  ro: piață digitală, piață online, magazin de aplicații, marketplace, app store
  sk: digitálne trhovisko, online trhovisko, obchod s aplikáciami, marketplace
  sl: digitalna tržnica, spletna tržnica, trgovina z aplikacijami, marketplace, Bolha
  sv: digital marknadsplats, marknadsplats online, appbutik, app store, marknadsplats
  see: online shop, digital platform

digital platform:
  bg: дигитална платформа, онлайн платформа, ?платформа
  cs: digitální platforma, online platforma, ?platforma
  da: digital platform, onlineplatform
  de: digitale Plattform, Online-Plattform, Internetplattform, ?Plattform
  el: ψηφιακή πλατφόρμα, διαδικτυακή πλατφόρμα, πλατφόρμα, online πλατφόρμα
  en: digital platform, online platform, ?platform
  es: plataforma digital, plataforma en línea, ?plataforma, plataforma online
  et: digiplatvorm, veebiplatvorm, platvorm
  fi: digitaalinen alusta, verkkoalusta
  fr: plateforme numérique, plateforme en ligne, ?plateforme, plate-forme
  ga: ardán digiteach, ardán ar líne, ardán, ardáin
  hr: digitalna platforma, internetska platforma, ?platforma
  hu: digitális platform, online platform
  it: piattaforma digitale, piattaforma online, ?piattaforma
  lt: skaitmeninė platforma, interneto platforma, platforma
  lv: digitālā platforma, tiešsaistes platforma, platforma
  mt: pjattaforma diġitali, pjattaforma onlajn, pjattaforma
  nl: digitaal platform, onlineplatform
  pl: platforma cyfrowa, platforma internetowa, ?platforma, platforma online
  pt: plataforma digital, plataforma em linha, ?plataforma, plataforma online
  ro: platformă digitală, platformă online, ?platformă
  sk: digitálna platforma, online platforma, ?platforma
  sl: digitalna platforma, spletna platforma, ?platforma
  sv: digital plattform, onlineplattform
  see: web portal, digital marketplace

web portal:
  bg: уеб портал, интернет портал, интранет, портал
  cs: webový portál, internetový portál, intranet, portál
  da: webportal, internetportal, intranet, portal
  de: Webportal, Internetportal, Intranet, Portal, Onlineportal
  el: διαδικτυακή πύλη, πύλη πληροφοριών, ενδοδίκτυο, πύλη, portal, intranet
  en: web portal, online portal, intranet, ?portal, extranet
  es: portal web, portal en línea, intranet, ?portal, extranet
  et: veebiportaal, siseveeb, portaal, portaalid, intranet, siseportaal, veebiportaali
  fi: verkkoportaali, portaali, intranet, ekstranet
  fr: portail web, portail internet, intranet, ?portail, extranet
  ga: tairseach gréasáin, tairseach ar líne, inlíon, tairseach, tairseacha, suíomh inlín
  hr: web portal, internetski portal, intranet, portal, ekstranet
  hu: webportál, internetes portál, intranet, portál
  it: portale web, portale online, intranet, ?portale, extranet
  lt: interneto portalas, portalas, intranetas, savitarnos svetainė
  lv: tīmekļa portāls, interneta portāls, iekštīkls, portāls, intranets
  mt: portal web, portal onlajn, intranet, portal, portals
  nl: webportaal, internetportaal, intranet, portaal
  pl: portal internetowy, portal, intranet, serwis www
  pt: portal web, portal em linha, intranet, ?portal, extranet, ?portais
  ro: portal web, portal online, intranet, ?portal, ?portaluri, extranet
  sk: webový portál, internetový portál, intranet, portál, extranet
  sl: spletni portal, internetni portal, intranet, portal
  sv: webbportal, internetportal, intranät, portal
  see: website, digital platform

software licence:
  bg: софтуерен лиценз, лиценз за софтуер, лиценз за Windows, лицензен ключ
  cs: softwarová licence, licence na software, licence Windows, licenční klíč
  da: softwarelicens, programlicens, licensnøgle, licensstyring, købe licens
  de: Softwarelizenz, Lizenzverwaltung, Lizenzmanagement, Lizenzschlüssel, Lizenz kaufen
  el: άδεια λογισμικού, άδεια χρήσης λογισμικού, κλειδί προϊόντος
  en: software licence, software license, licence management, licence key, license key
  es: licencia de software, gestión de licencias, clave de licencia
  et: tarkvaralitsents, litsentsivõti, tarkvaralitsentsi, litsentsivõtme
  fi: ohjelmistolisenssi, lisenssinhallinta, lisenssiavain, lisenssiavaimen
  fr: licence logicielle, licence de logiciel, gestion des licences, clé de licence
  ga: ceadúnas bogearraí
  hr: softverska licencija, licencija za softver, licenca za softver, licenca za Windows, licencni ključ
  hu: szoftverlicenc, licenckezelés, licenckulcs, licencvásárlás
  it: licenza software, gestione delle licenze, chiave di licenza
  lt: programinės įrangos licencija, programų licencijos, licencijos raktas
  lv: programmatūras licence, programmu licences, licences atslēga
  mt: liċenzja tas-software
  nl: softwarelicentie, licentiebeheer, licentiesleutel, licentie kopen, licentiecode
  pl: licencja na oprogramowanie, licencja oprogramowania, klucz licencyjny
  pt: licença de software, gestão de licenças, chave de licença
  ro: licență software, licențe Windows
  sk: softvérová licencia, licencia na softvér, licencia Windows, licenčný kľúč
  sl: licenca za programsko opremo, programska licenca, licenčni ključ, licenca za Windows
  sv: programvarulicens, licenshantering, licensnyckel, köpa licens, programlicens, licensnycklar
  see: software, open source software

computer-aided design:
  bg: CAD, автоматизирано проектиране, 3D моделиране, AutoCAD, чертане, 3D модел
  cs: CAD, počítačem podporované projektování, 3D modelování, AutoCAD, program na kreslení, 3D model
  da: CAD, computerstøttet design, 3D-modellering, AutoCAD, CAD-program, tegneprogram
  de: CAD, rechnerunterstütztes Konstruieren, Konstruktionssoftware, 3D-Modellierung, AutoCAD, CAD-Software, CAD-Programm
  el: CAD, σχεδίαση με υπολογιστή, τρισδιάστατη μοντελοποίηση, AutoCAD, τρισδιάστατη σχεδίαση, 3D σχεδίαση
  en: CAD, computer-aided design, design software, 3D modelling, AutoCAD, 3D design, CAD software
  es: CAD, diseño asistido por ordenador, modelado 3D, diseño 3D, diseño por ordenador
  et: CAD, raalprojekteerimine, 3D modelleerimine, AutoCAD, projekteerimistarkvara, 3D joonestamine, raalprojekteerimise
  fi: CAD, tietokoneavusteinen suunnittelu, 3D-mallinnus, AutoCAD, CAD-ohjelma, piirto-ohjelma, 3D-mallinnuksen
  fr: CAO, conception assistée par ordinateur, modélisation 3D, AutoCAD, logiciel 3D, DAO
  ga: CAD, dearadh ríomhchuidithe, samhaltú 3T, AutoCAD, dearadh 3T
  hr: CAD, računalno potpomognuto projektiranje, 3D modeliranje, AutoCAD, crtanje nacrta, 3D model
  hu: CAD, számítógéppel segített tervezés, 3D modellezés, AutoCAD, tervezőprogram, CAD-szoftver, tervezőprogramok
  it: CAD, progettazione assistita da computer, modellazione 3D, AutoCAD, software CAD, disegno 3D
  lt: CAD, kompiuterinis projektavimas, 3D modeliavimas, AutoCAD, braižymo programa, projektavimo programa
  lv: CAD, datorizētā projektēšana, 3D modelēšana, AutoCAD, projektēšanas programma, 3D projektēšana
  mt: CAD, disinn megħjun mill-kompjuter, AutoCAD, disinn 3D
  nl: CAD, computerondersteund ontwerpen, 3D-modellering, AutoCAD, CAD-software, tekenprogramma, CAD-tekenen
  pl: CAD, projektowanie wspomagane komputerowo, modelowanie 3D, AutoCAD, program do projektowania, ?modelowanie, projektowanie 3D
  pt: CAD, desenho assistido por computador, modelação 3D, AutoCAD, desenho 3D, modelagem 3D
  ro: CAD, proiectare asistată de calculator, modelare 3D, AutoCAD, proiectare 3D, desenare 3D
  sk: CAD, počítačom podporované navrhovanie, 3D modelovanie, AutoCAD, program na kreslenie, 3D model
  sl: CAD, računalniško podprto načrtovanje, 3D modeliranje, AutoCAD, risanje načrtov, 3D model
  sv: CAD, datorstödd konstruktion, 3D-modellering, AutoCAD, CAD-program, ritprogram
  see: simulation, image processing

graphic design:
  bg: обработка на снимки, графичен дизайн, редактиране на изображения, графичен дизайнер, Photoshop, дизайнер
  cs: úprava fotografií, grafický design, grafický software, grafik, Photoshop, úprava fotek, grafici
  da: billedredigering, grafisk design
  de: Grafiksoftware, Grafikdesign
  el: επεξεργασία φωτογραφιών, γραφιστική, γραφίστας, Photoshop
  en: photo editing, graphic design, Photoshop, photo editor, edit photos, photo retouching
  es: edición de imágenes, retoque fotográfico, diseño gráfico
  et: fototöötlus, graafiline disain, kujundus, kujundaja, Photoshop, graafiline disainer
  fi: graafinen suunnittelu, graafikko, mainosgrafiikka
  fr: retouche photo, édition d'images, graphisme
  ga: eagarthóireacht íomhánna, dearadh grafach, dearthóir grafach, Photoshop
  hr: uređivanje slika, obrada fotografija, grafički dizajn, grafičar, grafika, Photoshop, grafički dizajner
  hu: képszerkesztés, fotószerkesztés, grafikai tervezés, grafikus, arculattervezés
  it: fotoritocco, modifica immagini, grafica
  lt: nuotraukų redagavimas, vaizdų redagavimas, grafinis dizainas, maketavimas, Photoshop, dizaineris
  lv: attēlu rediģēšana, fotoattēlu apstrāde, grafiskais dizains, dizainers, Photoshop, maketēšana, fotoattēlu apstrāžu
  mt: editjar tal-immaġnijiet, disinn grafiku, disinjatur grafiku, graphic designer, Photoshop
  nl: fotobewerking, grafisch ontwerp
  pl: edycja zdjęć, grafika komputerowa, grafik, Photoshop, projekt graficzny, graficy
  pt: edição de imagem, edição de fotografias, design gráfico, Photoshop, editar fotos, editor de imagem
  ro: editare foto, editare de imagini, design grafic, Photoshop, grafician, designer grafic, editare poze
  sk: úprava fotografií, grafický dizajn, grafický softvér, grafik, Photoshop, úprava fotiek, grafici
  sl: urejanje slik, obdelava fotografij, grafično oblikovanje, grafik, Photoshop, grafični oblikovalec
  sv: bildredigering, grafisk formgivning
  see: image processing, photo, video editing

video editing:
  bg: видеомонтаж, видео продукция, рендиране, монтаж на видео, видео монтаж, програма за видео
  cs: střih videa, videoprodukce, renderování, střihač, program na video, editace videa
  da: videoredigering, videoproduktion, rendering, redigere video, klippe film, videoklipning
  de: Videobearbeitung, Videoschnitt, Videoproduktion, Rendering, Videos schneiden, Videos bearbeiten, Schnittprogramm
  el: επεξεργασία βίντεο, μοντάζ βίντεο, παραγωγή βίντεο, μοντάζ, επεξεργασία video
  en: video editing, video production, transcoding, rendering, video editor, edit videos
  es: edición de vídeo, producción de vídeo, renderizado, editar vídeos, editor de vídeo, montaje de vídeo
  et: videotöötlus, videomontaaž, renderdamine, video monteerimine, videotootmine, renderdamise, videotootmise
  fi: videoeditointi, videotuotanto, renderöinti, videoiden muokkaus, videon leikkaus, editoida video, videoeditoinnin
  fr: montage vidéo, production vidéo, transcodage, rendu 3D, monter une vidéo, logiciel de montage, monteur vidéo
  ga: eagarthóireacht físe, léiriú físe, eagarthóireacht físeán, scannánú, scannánaithe
  hr: uređivanje videozapisa, videoprodukcija, renderiranje, montaža videa, program za video, montažer
  hu: videószerkesztés, videóvágás, renderelés, videót vágni, vágóprogram, videókészítés, vágóprogramok
  it: montaggio video, produzione video, rendering, editing video, montare video, videomaker
  lt: vaizdo įrašų montavimas, vaizdo montažas, video montavimas, video montažas, filmavimas
  lv: video montāža, video rediģēšana, renderēšana, video montēšana, filmēšana, video veidošana
  mt: editjar tal-vidjo, produzzjoni tal-vidjo, video editing, iffilmjar
  nl: videobewerking, videomontage, videoproductie, rendering, video's bewerken, filmpjes monteren, video monteren
  pl: montaż wideo, edycja wideo, renderowanie, montaż filmów, edytor wideo, program do montażu
  pt: edição de vídeo, produção de vídeo, renderização, editar vídeo, editor de vídeo, montagem de vídeo
  ro: editare video, montaj video, randare, editare filme
  sk: strih videa, videoprodukcia, renderovanie, strihač, program na video
  sl: urejanje videa, videomontaža, upodabljanje, montaža videa, video montaža, program za video
  sv: videoredigering, videoproduktion, rendering, redigera video, klippa film, videoklippning
  see: image processing, video streaming

game server:
  bg: сървър за игри, Minecraft сървър, онлайн игри
  cs: herní server, Minecraft server, online hry
  da: spilserver
  de: Gameserver
  el: διακομιστής παιχνιδιών, Minecraft, game server
  en: game server, game hosting, Minecraft server
  es: servidor de juegos
  et: mänguserver
  fi: pelipalvelin, pelipalvelimen
  fr: serveur de jeu
  ga: freastalaí cluichí
  hr: poslužitelj igara, Minecraft server, online igre
  hu: játékszerver
  it: server di gioco
  lt: žaidimų serveris, Minecraft serveris
  lv: spēļu serveris, Minecraft serveris
  mt: server tal-logħob
  nl: gameserver, spelserver
  pl: serwer gier, serwer Minecraft, gry online
  pt: servidor de jogos, servidor Minecraft
  ro: server de jocuri, server Minecraft, servere de jocuri
  sk: herný server, Minecraft server, online hry
  sl: igralni strežnik, Minecraft strežnik, spletne igre
  sv: spelserver
  see: game, dedicated server

blockchain:
  bg: блокчейн, разпределен регистър, умен договор, блокчейн технология, smart contract
  cs: blockchain, distribuovaná účetní kniha, chytrý kontrakt
  da: blockchain, distribueret hovedbog, smart kontrakt, smart contract, blockchainteknologi
  de: Blockchain, Distributed Ledger, Smart Contract
  el: αλυσίδα συστοιχιών, blockchain, έξυπνη σύμβαση, μπλοκτσέιν, έξυπνα συμβόλαια, smart contract
  en: blockchain, distributed ledger, smart contract, DLT, web3
  es: cadena de bloques, blockchain, contrato inteligente, smart contract, web3
  et: plokiahel, hajusraamat, nutileping, blockchain, plokiahela tehnoloogia, hajusraamatu
  fi: lohkoketju, hajautettu tilikirja, älysopimus, blockchain, älysopimuksen
  fr: chaîne de blocs, blockchain, registre distribué, contrat intelligent, smart contract, web3
  ga: blocshlabhra, mórleabhar dáilte, conradh cliste, blockchain
  hr: lanac blokova, blockchain, pametni ugovor
  hu: blokklánc, elosztott főkönyv, okosszerződés, blockchain, blockchainok
  it: blockchain, registro distribuito, contratto intelligente, smart contract, web3
  lt: blokų grandinė, paskirstytasis registras, išmanioji sutartis, blockchain, blokų grandinės technologija
  lv: blokķēde, sadalītā virsgrāmata, viedais līgums, blockchain, viedie līgumi, blokķēžu
  mt: blockchain, reġistru distribwit, kuntratt intelliġenti, katina tal-blokok, smart contract
  nl: blockchain, gedistribueerd grootboek, slim contract, smart contract
  pl: łańcuch bloków, blockchain, rozproszony rejestr, inteligentny kontrakt, smart contract, technologia blockchain
  pt: cadeia de blocos, blockchain, contrato inteligente, smart contract, web3
  ro: blockchain, registru distribuit, contract inteligent, smart contract, web3
  sk: blockchain, distribuovaná účtovná kniha, inteligentná zmluva
  sl: veriga podatkovnih blokov, blockchain, pametna pogodba, veriga blokov
  sv: blockkedja, distribuerad liggare, smart kontrakt, blockchain
  see: distributed computing, cryptocurrency

digital skills:
  bg: цифрови умения, дигитални компетентности, ИТ обучение, компютърен курс, компютърни курсове, компютърна грамотност
  cs: digitální dovednosti, digitální kompetence, IT školení, kurz počítačů, počítačové kurzy
  da: digitale færdigheder, digitale kompetencer, it-kursus, edb-kursus, computerkursus, digital dannelse
  de: digitale Kompetenzen, digitale Fähigkeiten, IT-Schulung, Computerkurs, Digitalkompetenz, Medienkompetenz
  el: ψηφιακές δεξιότητες, εκπαίδευση πληροφορικής, ψηφιακός γραμματισμός, μαθήματα υπολογιστών, ECDL
  en: digital skills, digital literacy, IT training, computer course, computer skills, learn computer
  es: competencias digitales, alfabetización digital, formación informática, curso de informática, aprender informática
  et: digioskused, digipädevus, IT-koolitus, arvutikoolitus, arvutikursus, arvutioskus, arvutikoolitused
  fi: digitaidot, digitaalinen osaaminen, IT-koulutus, tietokonekurssi, atk-kurssi, digiosaaminen, IT-koulutuksen
  fr: compétences numériques, culture numérique, formation informatique, apprendre l'informatique, médiation numérique, conseiller numérique, Pix
  ga: scileanna digiteacha, litearthacht dhigiteach, oiliúint TF, cúrsa ríomhaireachta, scileanna ríomhaireachta
  hr: digitalne vještine, digitalna pismenost, informatička edukacija, informatički tečaj, tečaj računala
  hu: digitális készségek, digitális kompetencia, informatikai képzés, számítógépes tanfolyam, informatikai tanfolyam, digitális írástudás
  it: competenze digitali, alfabetizzazione digitale, formazione informatica, corso di informatica, facilitazione digitale, imparare il computer
  lt: skaitmeniniai įgūdžiai, skaitmeninis raštingumas, IT mokymai, kompiuterinis raštingumas, kompiuterių kursai, skaitmeninės kompetencijos
  lv: digitālās prasmes, digitālā pratība, IT apmācība, datorprasmes, datorkursi, digitālās kompetences
  mt: ħiliet diġitali, litteriżmu diġitali, taħriġ fl-IT, kors tal-kompjuter, ħiliet tal-kompjuter, ECDL
  nl: digitale vaardigheden, digitale geletterdheid, IT-training, computerles, computercursus, mediawijsheid, digivaardig
  pl: umiejętności cyfrowe, kompetencje cyfrowe, szkolenie informatyczne, kurs komputerowy, obsługa komputera
  pt: competências digitais, literacia digital, formação informática, curso de informática, competência digital, aprender informática
  ro: competențe digitale, alfabetizare digitală, cursuri IT, curs calculator, cursuri de calculator, învăț calculatorul
  sk: digitálne zručnosti, digitálna gramotnosť, IT školenie, počítačový kurz, počítačové kurzy
  sl: digitalne spretnosti, digitalna pismenost, IT izobraževanje, računalniški tečaj, tečaj računalništva
  sv: digital kompetens, digitala färdigheter, it-utbildning, datorkurs, datakurs, datorvana
  see: e-learning, information technology

embedded system:
  bg: вградена система, вграден софтуер, фърмуер
  cs: vestavěný systém, vestavěný software, firmware
  da: indlejret system, indlejret software, firmware, embedded, embedded software
  de: eingebettetes System, Embedded System, Firmware
  el: ενσωματωμένο σύστημα, υλικολογισμικό, firmware
  en: embedded system, embedded software, firmware
  es: sistema embebido, software embebido, firmware, sistemas empotrados
  et: manussüsteem, sardsüsteem, püsivara, firmware
  fi: sulautettu järjestelmä, sulautettu ohjelmisto, laiteohjelmisto, firmware
  fr: système embarqué, logiciel embarqué, micrologiciel, informatique embarquée, firmware
  ga: córas leabaithe, dochtearraí
  hr: ugrađeni sustav, ugradbeni sustav, ugrađeni softver, firmver
  hu: beágyazott rendszer, beágyazott szoftver, firmware
  it: sistema embedded, sistema integrato, firmware, embedded
  lt: įterptinė sistema, įterptoji sistema, mikroprograminė įranga, firmware
  lv: iegultā sistēma, iegultā programmatūra, aparātprogrammatūra, firmware
  mt: sistema integrata, firmware
  nl: embedded systeem, ingebed systeem, firmware, embedded software
  pl: system wbudowany, oprogramowanie wbudowane, oprogramowanie układowe, firmware
  pt: sistema embebido, software embebido, firmware, sistema embarcado
  ro: sistem încorporat, sistem embedded, firmware, embedded, sisteme încorporate
  sk: vstavaný systém, zabudovaný systém, firmvér
  sl: vgrajeni sistem, vdelana programska oprema, strojna programska oprema, firmware
  sv: inbyggt system, inbäddat system, fast programvara, firmware
  see: Internet of Things, software

legacy system:
  bg: наследена система, мейнфрейм, остаряла система, стара система, COBOL
  cs: zastaralý systém, mainframe, sálový počítač, starý systém, COBOL
  da: ældre it-system, legacy-system, mainframe, gamle it-systemer, forældet system, legacy
  de: Altsystem, Legacy-System, Großrechner, Mainframe, veraltete Software, Altsysteme
  el: παλαιό σύστημα, κεντρικός υπολογιστής mainframe, mainframe
  en: legacy system, mainframe, modernisation of applications, legacy software, old systems, COBOL
  es: sistema heredado, mainframe, modernización de aplicaciones, legacy, COBOL
  et: pärandsüsteem, suurarvuti, mainframe, vana süsteem
  fi: vanha järjestelmä, perintöjärjestelmä, suurtietokone, legacy-järjestelmä, vanhentunut järjestelmä, mainframe
  fr: système hérité, système patrimonial, mainframe, legacy, ancien système, Cobol
  ga: córas oidhreachta, mórríomhaire, mórríomhairí
  hr: naslijeđeni sustav, mainframe, veliko računalo, stari sustav, COBOL
  hu: örökölt rendszer, elavult rendszer, nagyszámítógép, legacy rendszer, régi rendszer, mainframe
  it: sistema legacy, mainframe, modernizzazione applicativa, legacy, COBOL
  lt: pasenusi sistema, didysis kompiuteris, sena sistema, mainframe
  lv: mantota sistēma, novecojusi sistēma, lieldators, veca sistēma, mainframe
  mt: sistema legacy, mainframe
  nl: legacysysteem, verouderd systeem, mainframe, legacy, oude systemen
  pl: system odziedziczony, przestarzały system, mainframe, stary system, COBOL
  pt: sistema legado, mainframe, modernização de aplicações, legacy, COBOL
  ro: sistem moștenit, sistem învechit, mainframe, legacy, COBOL, sisteme învechite
  sk: zastaraný systém, sálový počítač, mainframe, starý systém, COBOL
  sl: podedovani sistem, zastareli sistem, mainframe, star sistem, COBOL
  sv: äldre system, stordator, legacysystem, gamla system, föråldrat system, mainframe, stordatorer
  see: IT architecture, cloud migration

IT asset management:
  bg: управление на ИТ активи, инвентаризация на ИТ
  cs: správa IT majetku, evidence IT majetku, CMDB, inventura počítačů
  da: it-aktivstyring, CMDB
  de: IT-Asset-Management, IT-Inventar, Inventarisierung, CMDB
  el: διαχείριση περιουσιακών στοιχείων πληροφορικής, CMDB
  en: IT asset management, IT inventory, CMDB
  es: gestión de activos informáticos, inventario informático, CMDB, inventario de equipos, parque informático
  et: IT-varahaldus, CMDB
  fi: IT-omaisuuden hallinta, CMDB
  fr: gestion du parc informatique, inventaire informatique, CMDB, inventaire du parc
  ga: bainistíocht sócmhainní TF, CMDB
  hr: upravljanje IT imovinom, CMDB
  hu: IT-eszközkezelés, informatikai eszköznyilvántartás, CMDB
  it: gestione degli asset IT, inventario informatico, CMDB, parco macchine IT, asset IT
  lt: IT turto valdymas, CMDB
  lv: IT aktīvu pārvaldība, CMDB
  mt: ġestjoni tal-assi tal-IT, CMDB
  nl: IT-assetmanagement, IT-inventaris, CMDB
  pl: zarządzanie zasobami IT, inwentaryzacja IT, CMDB, ewidencja sprzętu, inwentaryzacja sprzętu
  pt: gestão de ativos de TI, inventário informático, CMDB, parque informático, inventário de equipamentos
  ro: gestionarea activelor IT, inventar IT, CMDB
  sk: správa IT majetku, evidencia IT majetku, CMDB
  sl: upravljanje IT sredstev, popis IT opreme, CMDB
  sv: it-tillgångshantering, it-inventarie, CMDB
  see: device management, IT operations

printing service:
  bg: принтер, печат на документи, управление на печата, печатане, копиране, тонер, принтиране
  cs: tiskárna, tiskové služby, správa tisku, tisknout, kopírka, toner, tiskáren
  da: printer, printløsning, udskrivning, udskrive, kopimaskine
  de: Drucker, Druckdienst, Druckmanagement, Kopierer, Druckserver
  el: εκτυπωτής, υπηρεσίες εκτύπωσης, printer, τόνερ, ?εκτύπωση, φωτοαντιγραφικό
  en: printer, printing service, managed print, photocopier, printouts
  es: impresora, servicio de impresión, gestión de impresión, fotocopiadora, imprimir
  et: printer, printimisteenus, printimine, tooner, koopiamasin, printimisteenused, printimise
  fi: tulostin, tulostuspalvelu, kopiokone, tulostimet, tulostus, tulostuksen
  fr: imprimante, service d'impression, gestion d'impression, photocopieur, photocopie
  ga: printéir, seirbhís phriontála, printéirí, priontáil doiciméad, dúch printéara
  hr: printer, usluga ispisa, ispis, toner, fotokopiranje, kopirka
  hu: nyomtató, nyomtatási szolgáltatás, nyomtatni, fénymásoló
  it: stampante, servizio di stampa, fotocopiatrice, stampare
  lt: spausdintuvas, spausdinimo paslauga, kopijavimo aparatas, printeris
  lv: printeris, drukāšanas pakalpojums, drukāšana, kopētājs, toneris
  mt: printer, servizz ta' stampar, stampar tad-dokumenti, printers, fotokopji, toner
  nl: printer, printdienst, printbeheer, printen, afdrukken, kopieerapparaat
  pl: drukarka, usługi druku, zarządzanie drukiem, druk, drukowanie, ksero, toner, kserokopiarka
  pt: impressora, serviço de impressão, fotocópias, fotocopiadora, imprimir, impressão de documentos
  ro: imprimantă, servicii de imprimare, printare, copiator, xerox
  sk: tlačiareň, tlačové služby, správa tlače, tlač dokumentov, tlačiť, kopírka, toner
  sl: tiskalnik, storitve tiskanja, printer, kopiranje, toner, natisniti
  sv: skrivare, utskriftstjänst, skriva ut, kopiator, utskrift
  see: computer hardware, office software

web browser:
  bg: уеб браузър, браузър, Chrome, Firefox
  cs: webový prohlížeč, prohlížeč, internetový prohlížeč, Chrome, Firefox
  da: webbrowser, browser, Chrome, Firefox
  de: Webbrowser, Browser, Firefox, Chrome
  el: φυλλομετρητής, πρόγραμμα περιήγησης, browser, Firefox, Chrome
  en: web browser, browser, Firefox, ?Chrome
  es: navegador web, navegador, Firefox, ?Chrome
  et: veebibrauser, veebilehitseja, brauser, Chrome, Firefox
  fi: verkkoselain, selain, Chrome, Firefox, verkkoselaimen, selaimen
  fr: navigateur web, navigateur, Firefox, ?Chrome
  ga: brabhsálaí gréasáin, brabhsálaí, Chrome, Firefox
  hr: web preglednik, internetski preglednik, preglednik, Chrome, Firefox, preglednici
  hu: webböngésző, böngésző, Chrome, Firefox
  it: browser, browser web, Firefox, ?Chrome, navigatore web
  lt: interneto naršyklė, naršyklė, Chrome, Firefox
  lv: tīmekļa pārlūkprogramma, pārlūkprogramma, pārlūks, Chrome, Firefox
  mt: browser, web browser, Chrome, Firefox
  nl: webbrowser, browser, Firefox, Chrome
  pl: przeglądarka internetowa, przeglądarka, Chrome, Firefox, przeglądarek internetowych, przeglądarek
  pt: navegador web, navegador, browser, Firefox, ?Chrome, navegador de internet, browsers
  ro: browser, navigator web, Firefox, ?Chrome, browsere
  sk: webový prehliadač, internetový prehliadač, prehliadač, Chrome, Firefox
  sl: spletni brskalnik, brskalnik, Chrome, Firefox
  sv: webbläsare, browser, Chrome, Firefox
  see: website, search engine

agile development:
  bg: гъвкава разработка, аджайл, Scrum
  cs: agilní vývoj, agilní metodika, Scrum, agile
  da: agil udvikling, agil metode, Scrum
  de: agile Entwicklung, agile Methoden, Scrum
  el: ευέλικτη ανάπτυξη, μεθοδολογία agile, Scrum
  en: agile development, agile, Scrum
  es: desarrollo ágil, metodología ágil, Scrum, ?ágil
  et: agiilne arendus, agiilne metoodika, Scrum
  fi: ketterä kehitys, ketterät menetelmät, Scrum
  fr: développement agile, méthode agile, Scrum, ?agile, agilité, ?sprint
  ga: forbairt lúfar, Scrum
  hr: agilni razvoj, agilna metodologija, Scrum
  hu: agilis fejlesztés, agilis módszertan, Scrum
  it: sviluppo agile, metodologia agile, Scrum, ?agile
  lt: judrusis programavimas, agile metodika, Scrum
  lv: spējā izstrāde, agile metodika, Scrum
  mt: żvilupp agile, Scrum
  nl: agile ontwikkeling, agile werken, Scrum
  pl: programowanie zwinne, metodyka zwinna, Scrum, agile
  pt: desenvolvimento ágil, metodologia ágil, Scrum, ?ágil, metodologias ágeis
  ro: dezvoltare agilă, metodologie agile, Scrum, ?agile
  sk: agilný vývoj, agilná metodika, Scrum, agile
  sl: agilni razvoj, agilna metodologija, Scrum
  sv: agil utveckling, agila metoder, Scrum
  see: software development, project management

software requirement:
  bg: софтуерни изисквания, техническо задание, функционална спецификация
  cs: softwarové požadavky, technická specifikace, funkční specifikace
  da: kravspecifikation, softwarekrav
  de: Softwareanforderung, Anforderungsmanagement, Lastenheft, Pflichtenheft, Anforderungen
  el: απαιτήσεις λογισμικού, τεχνική προδιαγραφή, προδιαγραφές, απαιτήσεις συστήματος
  en: software requirements, technical specification, requirements engineering, ?specifications, ?requirements
  es: requisitos de software, especificación técnica, pliego técnico, ?requisitos, análisis de requisitos, ?especificaciones
  et: tarkvaranõuded, tehniline kirjeldus, lähteülesanne, tehniline spetsifikatsioon
  fi: ohjelmistovaatimukset, vaatimusmäärittely, tekninen erittely
  fr: cahier des charges, spécifications techniques, exigences logicielles, spécifications, expression de besoins
  ga: riachtanais bogearraí, sonraíocht theicniúil
  hr: softverski zahtjevi, tehnička specifikacija, specifikacija, ?zahtjevi
  hu: szoftverkövetelmény, műszaki specifikáció, követelményjegyzék
  it: requisiti software, specifica tecnica, capitolato tecnico, ?requisiti, analisi dei requisiti
  lt: programinės įrangos reikalavimai, techninė specifikacija, techninė užduotis, specifikacija
  lv: programmatūras prasības, tehniskā specifikācija, specifikācija, darba uzdevums
  mt: rekwiżiti tas-software, speċifikazzjoni teknika
  nl: softwarevereisten, programma van eisen, technische specificatie
  pl: wymagania oprogramowania, specyfikacja techniczna, specyfikacja wymagań, wymagania, specyfikacja
  pt: requisitos de software, especificação técnica, ?requisitos, ?especificações, análise de requisitos
  ro: cerințe software, specificație tehnică, caiet de sarcini, ?cerințe, ?specificații
  sk: softvérové požiadavky, technická špecifikácia, softvérových požiadaviek
  sl: programske zahteve, tehnična specifikacija, specifikacija, ?zahteve
  sv: kravspecifikation, programvarukrav, teknisk specifikation, krav på system
  see: software development, standard

software bug:
  bg: програмна грешка, отстраняване на грешки, бъг, ?грешка, грешка в програмата
  cs: softwarová chyba, ladění programu, bug, ?chyba, chyba v programu
  da: softwarefejl, fejlrettelse, bug, fejl i program, fejlmeddelelse, debugging
  de: Softwarefehler, Programmfehler, Fehlersuche, Debugging, Bug, ?Fehler, Fehlermeldung
  el: σφάλμα λογισμικού, αποσφαλμάτωση, bug, σφάλμα, debugging
  en: software bug, bug, debugging, bug tracker, software error
  es: error de software, depuración, bug, bugs
  et: tarkvaraviga, silumine, bugi, programmiviga, silumise
  fi: ohjelmistovirhe, virheenjäljitys, bugi, virheilmoitus, debuggaus, virheenjäljityksen, virheilmoituksen
  fr: bogue, bug informatique, débogage, bug, erreur logicielle
  ga: fabht bogearraí, dífhabhtú, fabht, fabhtanna, dífhabhtaithe
  hr: softverska pogreška, otklanjanje pogrešaka, bug, ?greška, ?pogreška
  hu: szoftverhiba, programhiba, hibakeresés, bug, hibaüzenet, ?hiba, szoftverhibák
  it: errore software, bug, debug, bug software, debugging
  lt: programinės įrangos klaida, programos klaida, programos derinimas, bug
  lv: programmatūras kļūda, atkļūdošana, kļūda programmā, bug
  mt: żball fis-software, bug, debugging, bugs, żbalji fis-software
  nl: softwarefout, bug, foutopsporing, ?fout, foutmelding, debuggen
  pl: błąd oprogramowania, debugowanie, usuwanie błędów, bug, ?błąd, błędy
  pt: erro de software, depuração, bug, bugs, erros de software, depurar
  ro: eroare software, depanare software, bug, erori software, buguri, debugging
  sk: softvérová chyba, ladenie programu, bug, ?chyba, chyba v programe
  sl: programska napaka, razhroščevanje, ?hrošč, bug, ?napaka
  sv: programfel, mjukvarufel, felsökning, bugg, felmeddelande, debugging
  see: software testing, ticket system

computer memory:
  bg: оперативна памет, RAM, памет на компютъра, RAM памет
  cs: operační paměť, RAM, ?paměť, paměť počítače
  da: arbejdshukommelse, RAM
  de: Arbeitsspeicher, Hauptspeicher, RAM
  el: μνήμη RAM, κύρια μνήμη, RAM
  en: computer memory, RAM, main memory, memory module, memory
  es: memoria RAM, memoria principal, RAM, ?memoria
  et: muutmälu, põhimälu, RAM
  fi: keskusmuisti, käyttömuisti, RAM
  fr: mémoire vive, mémoire RAM, RAM, barrette mémoire, ?mémoire
  ga: cuimhne ríomhaire, RAM
  hr: radna memorija, RAM, memorija, RAM memorija
  hu: operatív memória, RAM
  it: memoria RAM, memoria centrale, ?memoria, RAM
  lt: operatyvioji atmintis, RAM
  lv: operatīvā atmiņa, brīvpiekļuves atmiņa, RAM
  mt: memorja tal-kompjuter
  nl: werkgeheugen, intern geheugen, RAM
  pl: pamięć operacyjna, pamięć RAM, RAM, pamięć komputera
  pt: memória RAM, memória principal, RAM, ?memória
  ro: memorie RAM, memorie principală, RAM, ?memorie
  sk: operačná pamäť, RAM, pamäť počítača
  sl: delovni pomnilnik, RAM, pomnilnik, RAM pomnilnik
  sv: arbetsminne, internminne, RAM
  see: processor, server, cache

cache:
  bg: кеш, кеширане, кеш памет
  cs: mezipaměť, cache, kešování
  da: cache, mellemlager, caching
  de: Cache, Zwischenspeicher, Caching
  el: κρυφή μνήμη, προσωρινή μνήμη, cache
  en: cache, caching, in-memory cache, Redis
  es: caché, memoria caché, almacenamiento en caché
  et: vahemälu, puhverdamine, cache, puhverdamise
  fi: välimuisti, välimuistitus, välimuistituksen
  fr: cache, mémoire cache, mise en cache, vider le cache
  ga: taisce shealadach, taisciú, taiscithe
  hr: predmemorija, priručna memorija, cache
  hu: gyorsítótár, gyorsítótárazás, cache
  it: cache, memoria cache, caching
  lt: podėlis, spartinančioji atmintinė, kešas
  lv: kešatmiņa, kešdarbe
  mt: cache, memorja cache
  nl: cache, cachegeheugen, caching
  pl: pamięć podręczna, cache, buforowanie
  pt: memória cache, cache, armazenamento em cache
  ro: memorie cache, cache, stocare în cache
  sk: vyrovnávacia pamäť, cache
  sl: predpomnilnik, predpomnjenje
  sv: cacheminne, cache, mellanlagring
  see: computer memory, content delivery network

web server:
  bg: уеб сървър, Apache, Nginx
  cs: webový server, Apache, Nginx
  da: webserver, Apache, Nginx
  de: Webserver, Apache, Nginx
  el: διακομιστής ιστού, Apache, Nginx
  en: web server, Apache, Nginx
  es: servidor web, Apache, Nginx
  et: veebiserver, Apache, Nginx
  fi: verkkopalvelin, WWW-palvelin, Apache, Nginx, verkkopalvelimen, WWW-palvelimen
  fr: serveur web, Apache, Nginx
  ga: freastalaí gréasáin, Apache, Nginx
  hr: web poslužitelj, Apache, Nginx
  hu: webszerver, webkiszolgáló, Apache, Nginx
  it: server web, Apache, Nginx
  lt: žiniatinklio serveris, tinklo serveris, Apache, Nginx
  lv: tīmekļa serveris, Apache, Nginx
  mt: server tal-web, Apache, Nginx
  nl: webserver, Apache, Nginx
  pl: serwer WWW, serwer internetowy, Apache, Nginx
  pt: servidor web, Apache, Nginx
  ro: server web, Apache, Nginx
  sk: webový server, Apache, Nginx
  sl: spletni strežnik, Apache, Nginx
  sv: webbserver, Apache, Nginx
  see: server, web hosting

software localisation:
  bg: локализация на софтуер, преводачески софтуер
  cs: lokalizace softwaru, překladatelský software
  da: softwarelokalisering, oversættelsessoftware
  de: Softwarelokalisierung, Übersetzungssoftware, Mehrsprachigkeit, Lokalisierung
  el: τοπική προσαρμογή λογισμικού, μεταφραστικό λογισμικό, μετάφραση λογισμικού
  en: software localisation, localization, translation software
  es: localización de software, software de traducción
  et: tarkvara lokaliseerimine, tõlketarkvara
  fi: ohjelmiston lokalisointi, käännösohjelma
  fr: localisation de logiciels, logiciel de traduction
  ga: logánú bogearraí, bogearraí aistriúcháin
  hr: lokalizacija softvera, prevoditeljski softver
  hu: szoftverlokalizáció, fordítószoftver
  it: localizzazione software, software di traduzione
  lt: programinės įrangos lokalizavimas, vertimo programa
  lv: programmatūras lokalizācija, tulkošanas programmatūra
  mt: lokalizzazzjoni tas-software, software tat-traduzzjoni
  nl: softwarelokalisatie, vertaalsoftware
  pl: lokalizacja oprogramowania, oprogramowanie do tłumaczeń, tłumaczenie oprogramowania
  pt: localização de software, software de tradução
  ro: localizare software, software de traducere
  sk: lokalizácia softvéru, prekladateľský softvér
  sl: lokalizacija programske opreme, prevajalska programska oprema
  sv: programvarulokalisering, översättningsprogram
  see: machine translation, software development

digital accessibility:
  bg: цифрова достъпност, достъпност на уебсайт, WCAG, сайт за незрящи
  cs: digitální přístupnost, přístupnost webu, WCAG, web pro nevidomé
  da: digital tilgængelighed, webtilgængelighed, WCAG, tilgængelig hjemmeside, skærmlæser, tilgængelighedserklæring
  de: digitale Barrierefreiheit, barrierefreie Website, WCAG, barrierefreie Webseiten, BITV, Screenreader
  el: ψηφιακή προσβασιμότητα, προσβασιμότητα ιστοτόπων, WCAG, προσβάσιμη ιστοσελίδα, προσβασιμότητα ιστοσελίδων
  en: digital accessibility, web accessibility, WCAG, accessible website
  es: accesibilidad digital, accesibilidad web, WCAG, web accesible, accesibilidad de páginas
  et: digiligipääsetavus, veebi ligipääsetavus, WCAG
  fi: digitaalinen saavutettavuus, verkkosivujen saavutettavuus, WCAG, saavutettavuusseloste, ruudunlukija
  fr: accessibilité numérique, accessibilité web, RGAA, WCAG, site accessible, audit RGAA
  ga: inrochtaineacht dhigiteach, inrochtaineacht gréasáin, WCAG
  hr: digitalna pristupačnost, pristupačnost mrežnih stranica, WCAG, stranica za slijepe
  hu: digitális akadálymentesség, webes akadálymentesség, WCAG, akadálymentes honlap, képernyőolvasó
  it: accessibilità digitale, accessibilità web, WCAG, sito accessibile, dichiarazione di accessibilità, accessibilità siti
  lt: skaitmeninis prieinamumas, svetainių prieinamumas, WCAG
  lv: digitālā piekļūstamība, tīmekļa piekļūstamība, WCAG
  mt: aċċessibbiltà diġitali, aċċessibbiltà tal-web, WCAG
  nl: digitale toegankelijkheid, webtoegankelijkheid, WCAG, toegankelijke website, schermlezer, digitoegankelijk
  pl: dostępność stron internetowych, WCAG, strona dla niewidomych, dostępność stron
  pt: acessibilidade digital, acessibilidade web, WCAG, site acessível, sites acessíveis
  ro: accesibilitate digitală, accesibilitate web, WCAG, site accesibil
  sk: digitálna prístupnosť, prístupnosť webu, WCAG, web pre nevidiacich
  sl: digitalna dostopnost, dostopnost spletišč, WCAG, stran za slepe
  sv: digital tillgänglighet, WCAG, tillgänglig webbplats, skärmläsare, webbtillgänglighetsanalys
  see: user interface, website

IT infrastructure:
  bg: ИТ инфраструктура, информационна инфраструктура
  cs: IT infrastruktura, informační infrastruktura
  da: it-infrastruktur, digital infrastruktur
  de: IT-Infrastruktur, digitale Infrastruktur, Serverinfrastruktur
  el: υποδομή πληροφορικής, ψηφιακή υποδομή
  en: IT infrastructure, digital infrastructure
  es: infraestructura informática, infraestructura digital, infraestructura de TI
  et: IT-taristu, digitaristu
  fi: IT-infrastruktuuri, digitaalinen infrastruktuuri
  fr: infrastructure informatique, infrastructure numérique
  ga: bonneagar TF, bonneagar digiteach
  hr: IT infrastruktura, digitalna infrastruktura
  hu: informatikai infrastruktúra, IT-infrastruktúra, digitális infrastruktúra
  it: infrastruttura informatica, infrastruttura digitale, infrastruttura IT
  lt: IT infrastruktūra, skaitmeninė infrastruktūra
  lv: IT infrastruktūra, digitālā infrastruktūra
  mt: infrastruttura tal-IT, infrastruttura diġitali
  nl: IT-infrastructuur, digitale infrastructuur, ICT-infrastructuur
  pl: infrastruktura IT, infrastruktura informatyczna, infrastruktura cyfrowa, infrastruktura teleinformatyczna
  pt: infraestrutura informática, infraestrutura digital, infraestrutura de TI
  ro: infrastructură IT, infrastructură informatică, infrastructură digitală
  sk: IT infraštruktúra, digitálna infraštruktúra
  sl: IT infrastruktura, digitalna infrastruktura, informacijska infrastruktura
  sv: it-infrastruktur, digital infrastruktur, serverinfrastruktur
  see: infrastructure as a service, computer network, data centre

information system:
  bg: информационна система, компютърна система
  cs: informační systém, počítačový systém
  da: informationssystem, it-system, edb-system
  de: Informationssystem, IT-System, Fachanwendung, IT-Systeme
  el: πληροφοριακό σύστημα, σύστημα πληροφορικής, ολοκληρωμένο πληροφοριακό σύστημα
  en: information system, IT system, computer system
  es: sistema de información, sistema informático
  et: infosüsteem, IT-süsteem
  fi: tietojärjestelmä, IT-järjestelmä
  fr: système d'information, système informatique
  ga: córas faisnéise, córas ríomhaireachta
  hr: informacijski sustav, računalni sustav
  hu: információs rendszer, informatikai rendszer
  it: sistema informativo, sistema informatico
  lt: informacinė sistema, kompiuterinė sistema
  lv: informācijas sistēma, datorsistēma, IS
  mt: sistema tal-informazzjoni, sistema tal-IT
  nl: informatiesysteem, IT-systeem, computersysteem
  pl: system informacyjny, system informatyczny, system teleinformatyczny, systemy IT, systemy informatyczne
  pt: sistema de informação, sistema informático
  ro: sistem informațional, sistem informatic, sisteme informatice, sisteme informaționale
  sk: informačný systém, počítačový systém
  sl: informacijski sistem, računalniški sistem
  sv: informationssystem, it-system, datorsystem
  see: software, database, IT infrastructure

cloud management platform:
  bg: платформа за управление на облак, OpenStack
  cs: platforma pro správu cloudu, správa cloudu, OpenStack
  da: cloudstyring, cloudadministration, OpenStack
  de: Cloud-Management, Cloud-Verwaltung, OpenStack
  el: διαχείριση cloud, πλατφόρμα διαχείρισης νέφους, OpenStack
  en: cloud management platform, cloud management, OpenStack
  es: gestión de la nube, plataforma de gestión de nube, OpenStack
  et: pilvehaldus, pilvehalduse platvorm, OpenStack
  fi: pilvenhallinta, pilven hallinta-alusta, OpenStack
  fr: gestion du cloud, plateforme de gestion cloud, OpenStack
  ga: bainistíocht néil, OpenStack
  hr: upravljanje oblakom, OpenStack
  hu: felhőmenedzsment, felhőkezelő platform, OpenStack
  it: gestione del cloud, piattaforma di gestione cloud, OpenStack
  lt: debesijos valdymas, OpenStack
  lv: mākoņa pārvaldība, OpenStack
  mt: ġestjoni tal-cloud, OpenStack
  nl: cloudbeheer, cloudmanagement, OpenStack
  pl: zarządzanie chmurą, platforma zarządzania chmurą, OpenStack
  pt: gestão da nuvem, plataforma de gestão de nuvem, OpenStack
  ro: administrarea cloudului, platformă de management cloud, OpenStack
  sk: správa cloudu, platforma na správu cloudu, OpenStack
  sl: upravljanje oblaka, OpenStack
  sv: molnhantering, plattform för molnhantering, OpenStack
  see: infrastructure as a service, admin panel, multicloud

cloud cost management:
  bg: управление на облачните разходи, облачни разходи, FinOps
  cs: náklady na cloud, řízení nákladů na cloud, FinOps
  da: cloudomkostninger, styring af cloududgifter, FinOps
  de: Cloud-Kosten, Cloud-Kostenmanagement, FinOps
  el: κόστος cloud, διαχείριση κόστους νέφους, FinOps
  en: cloud cost management, cloud costs, FinOps, cloud bill, reduce cloud costs
  es: costes de la nube, gestión de costes de nube, FinOps
  et: pilvekulud, pilvekulude haldus, FinOps
  fi: pilvikustannukset, pilvikustannusten hallinta, FinOps
  fr: coûts du cloud, gestion des coûts cloud, FinOps, facture cloud, optimisation coûts cloud
  ga: costais néil, bainistíocht costas néil, FinOps
  hr: troškovi oblaka, upravljanje troškovima oblaka, FinOps
  hu: felhőköltségek, felhőköltség-kezelés, FinOps
  it: costi del cloud, gestione dei costi cloud, FinOps, spesa cloud, ottimizzazione costi cloud
  lt: debesijos išlaidos, debesijos sąnaudų valdymas, FinOps
  lv: mākoņa izmaksas, mākoņa izmaksu pārvaldība, FinOps
  mt: spejjeż tal-cloud, ġestjoni tal-ispejjeż tal-cloud, FinOps
  nl: cloudkosten, cloudkostenbeheer, FinOps
  pl: koszty chmury, zarządzanie kosztami chmury, FinOps, rachunek za chmurę
  pt: custos de nuvem, gestão de custos de nuvem, FinOps
  ro: costuri cloud, gestionarea costurilor cloud, FinOps
  sk: náklady na cloud, riadenie nákladov na cloud, FinOps
  sl: stroški oblaka, upravljanje stroškov oblaka, FinOps
  sv: molnkostnader, kostnadshantering för moln, FinOps
  see: cloud computing, cloud management platform

admin panel:
  bg: административен панел, контролен панел, админ панел
  cs: administrační rozhraní, ovládací panel, zákaznická administrace, administrace, zákaznický panel
  da: administrationspanel, kundeportal, Plesk, cPanel
  de: Verwaltungsoberfläche, Kundenportal, Control Panel, Plesk, cPanel, Kundenbereich
  el: πίνακας διαχείρισης
  en: admin panel, self-service portal, cPanel, Plesk, control panel hosting, backend administration
  es: panel de administración, portal de autoservicio, cPanel, Plesk, backoffice
  et: juhtpaneel, halduspaneel, iseteenindusportaal, admin paneel, iseteenindusportaali
  fi: ohjauspaneeli, hallintapaneeli, itsepalveluportaali, hallintanäkymä, Plesk, cPanel
  fr: panneau de contrôle, interface d'administration, portail libre-service, cPanel, Plesk, back-office, console d'administration
  ga: tairseach féinseirbhíse
  hr: upravljačka ploča, administracijsko sučelje, administracija
  hu: adminisztrációs felület, önkiszolgáló portál, Plesk, cPanel, ügyfélportál
  it: pannello di amministrazione, portale self-service, cPanel, Plesk, back office
  lt: valdymo pultas, administravimo sąsaja, savitarnos portalas
  lv: administrēšanas panelis, pašapkalpošanās portāls
  mt: portal self-service
  nl: beheerpaneel, selfserviceportaal, Plesk, cPanel, klantportaal, beheerdersportaal
  pl: panel administracyjny, portal samoobsługowy, panel klienta, panel administratora
  pt: painel de administração, portal de autosserviço, cPanel, Plesk, backoffice, back office
  ro: panou de administrare, portal de autoservire, cPanel, Plesk, backoffice
  sk: administračné rozhranie, samoobslužný portál, administrácia, administrácií
  sl: skrbniška plošča, upravljalna plošča, samopostrežni portal, administracija strani
  sv: administrationspanel, självbetjäningsportal, kundportal, Plesk, cPanel
  see: web hosting, user interface

machine image:
  bg: образ на виртуална машина, дисков образ, ISO образ
  cs: obraz virtuálního stroje, obraz disku, ISO obraz
  da: diskbillede, diskaftryk, VM-image
  de: VM-Image, Systemabbild, Datenträgerabbild, ISO-Image
  el: είδωλο εικονικής μηχανής, εικόνα δίσκου
  en: machine image, VM image, disk image, ISO image
  es: imagen de máquina virtual, imagen de disco, imagen ISO
  et: virtuaalmasina tõmmis, kettatõmmis
  fi: levykuva, virtuaalikoneen levykuva, levyvedos, levyvedoksen
  fr: image de machine virtuelle, image disque, image ISO
  ga: íomhá meaisín, íomhá diosca
  hr: slika virtualnog stroja, slika diska
  hu: virtuálisgép-kép, lemezkép, rendszerkép
  it: immagine di macchina virtuale, immagine disco, immagine ISO
  lt: virtualiosios mašinos atvaizdas, disko atvaizdas
  lv: virtuālās mašīnas attēls, diska attēls
  mt: immaġni ta' magna virtwali, immaġni tad-disk
  nl: machine-image, schijfkopie, schijfimage
  pl: obraz maszyny wirtualnej, obraz dysku, obraz ISO
  pt: imagem de máquina virtual, imagem de disco, imagem ISO
  ro: imagine de mașină virtuală, imagine de disc, imagine ISO
  sk: obraz virtuálneho stroja, obraz disku
  sl: slika navideznega stroja, slika diska
  sv: maskinavbildning, diskavbildning, skivavbildning
  see: virtual machine, operating system

server cluster:
  bg: сървърен клъстер, изчислителен клъстер
  cs: serverový cluster, výpočetní cluster, cluster
  da: serverklynge, beregningsklynge
  de: Servercluster, Rechencluster, Rechnerverbund
  el: συστοιχία διακομιστών, υπολογιστική συστοιχία
  en: server cluster, compute cluster
  es: cluster de servidores, clúster de computación, clúster
  et: serveriklaster, arvutusklaster
  fi: palvelinklusteri, laskentaklusteri
  fr: grappe de serveurs, cluster de calcul, grappe de calcul, ?cluster, clusters, ferme de serveurs
  ga: braisle freastalaithe, braisle ríomhaireachta
  hr: klaster poslužitelja, računalni klaster, cluster
  hu: szerverfürt, számítási klaszter, szerverfürtök
  it: cluster di server, cluster di calcolo
  lt: serverių telkinys, skaičiavimo klasteris
  lv: serveru klasteris, skaitļošanas klasteris
  mt: cluster ta' servers
  nl: servercluster, rekencluster
  pl: klaster serwerów, klaster obliczeniowy, klaster, klastry
  pt: cluster de servidores, cluster de computação
  ro: cluster de servere, cluster de calcul
  sk: klaster serverov, výpočtový klaster, cluster
  sl: gruča strežnikov, računska gruča, cluster, gruča
  sv: serverkluster, beräkningskluster
  see: high-performance computing, server, availability

performance test:
  bg: тест за производителност, тест за натоварване, бързодействие
  cs: výkonnostní test, zátěžový test, benchmark, rychlost aplikace
  da: ydelsestest, belastningstest
  de: Lasttest, Leistungstest
  el: δοκιμή επιδόσεων, δοκιμή φόρτου, load test
  en: performance test, load test
  es: prueba de rendimiento, prueba de carga
  et: jõudlustest, koormustest, jõudlustesti, koormustesti
  fi: suorituskykytesti, kuormitustesti
  fr: test de performance, test de charge, banc d'essai logiciel, stress test
  ga: tástáil feidhmíochta, tástáil ualaigh
  hr: test performansi, test opterećenja, brzina aplikacije
  hu: terheléses teszt, teljesítményvizsgálat
  it: test di prestazioni, test di carico
  lt: našumo testas, apkrovos testas
  lv: veiktspējas tests, slodzes tests
  mt: test tal-prestazzjoni, benchmark
  nl: prestatietest, belastingtest
  pl: test wydajności, test obciążeniowy, wydajność systemu
  pt: teste de desempenho, teste de carga
  ro: test de performanță, test de încărcare
  sk: výkonnostný test, záťažový test, rýchlosť aplikácie
  sl: preizkus zmogljivosti, obremenitveni test, hitrost aplikacije
  sv: belastningstest
  see: software testing, scalability

green IT:
  bg: зелени информационни технологии, енергийно ефективен център за данни
  cs: zelené IT, udržitelné IT, energeticky úsporné datové centrum
  da: grøn it, bæredygtig it
  de: Green IT, nachhaltige IT, grünes Rechenzentrum
  el: πράσινη πληροφορική, πράσινο κέντρο δεδομένων
  en: green IT, sustainable IT, green cloud, green data centre
  es: informática verde, TI sostenible, centro de datos verde, informática sostenible, sostenibilidad digital
  et: roheline IT, kestlik IT
  fi: vihreä IT, kestävä IT, vihreä ICT
  fr: numérique responsable, informatique verte, green IT, sobriété numérique, écoconception numérique, impact du numérique
  ga: TF ghlas, ríomhaireacht ghlas
  hr: zelena informatika, održivi IT, zeleni IT
  hu: zöld informatika, fenntartható IT
  it: informatica verde, green IT, IT sostenibile, sostenibilità digitale, informatica sostenibile
  lt: žaliosios IT, tvarios IT
  lv: zaļās informācijas tehnoloģijas, ilgtspējīgas IT
  mt: IT ekoloġika, IT sostenibbli
  nl: groene IT, duurzame IT, duurzaam datacenter
  pl: zielone IT, zrównoważone IT, zielona informatyka
  pt: informática verde, TI sustentável, centro de dados verde
  ro: IT verde, IT sustenabil
  sk: zelené IT, udržateľné IT
  sl: zelena informatika, trajnostni IT
  sv: grön it, hållbar it
  see: data centre, energy efficiency

server room:
  bg: сървърно помещение, сървърен шкаф, охлаждане на сървъри, сървърна стая, рак шкаф
  cs: serverovna, serverová skříň, rack, rackový
  da: serverrum, serverskab, rack, serverrack
  de: Serverraum, Rack, Rechenzentrumskühlung, Serverrack
  el: αίθουσα διακομιστών, ικρίωμα, rack, server room, καμπίνα rack
  en: server room, server rack, data centre cooling, server cabinet, racks
  es: sala de servidores, armario rack, refrigeración de centros de datos, rack, racks, cuarto de servidores
  et: serveriruum, serverikapp, rack
  fi: palvelinhuone, laiteräkki, palvelinkaappi, laiteräkin
  fr: salle serveur, salle informatique, baie serveur, rack, local informatique
  ga: seomra freastalaithe, raca freastalaí
  hr: poslužiteljska soba, serverska soba, serverski ormar, rack, rack ormar
  hu: szerverterem, szerverszoba, rackszekrény, szervertermek, szerverszobák
  it: sala server, armadio rack, sala CED, rack
  lt: serverinė, serverių spinta, serverių patalpa
  lv: serveru telpa, serveru skapis
  mt: kamra tas-servers, rack tas-servers
  nl: serverruimte, serverkast, rack, serverracks, serverhok
  pl: szafa serwerowa, szafa rack, pomieszczenie serwerowe, rack
  pt: sala de servidores, bastidor, rack, racks, sala técnica
  ro: cameră de servere, rack pentru servere, rack, rackuri, cameră server
  sk: serverovňa, serverová miestnosť, rack
  sl: strežniška soba, strežniška omara, rack omara
  sv: serverrum, serverskåp, serverrack, rack
  see: data centre, colocation

computer accessories:
  bg: монитор, клавиатура, компютърни аксесоари, мишка, екран за компютър
  cs: počítačové příslušenství, klávesnice, ?monitor, myš
  da: computertilbehør, computerskærm, tastatur, skærm, computermus, ?mus
  de: Computerzubehör, Bildschirm, Tastatur, ?Monitor, ?Maus, Computermaus
  el: περιφερειακά υπολογιστή, οθόνη υπολογιστή, πληκτρολόγιο, οθόνη, πληκτρολόγια, ποντίκι υπολογιστή
  en: computer accessories, peripherals, computer monitor, keyboard, ?mouse, ?monitor, computer screen
  es: periféricos, accesorios informáticos, teclado, monitor de ordenador, ?ratón, ?pantalla, ?monitor
  et: arvutitarvikud, kuvar, klaviatuur, monitor, ekraan, arvutihiir
  fi: tietokonetarvikkeet, oheislaitteet, näppäimistö, hiiri, näyttö, monitori
  fr: périphériques, accessoires informatiques, écran d'ordinateur, clavier, ?souris, ?écran, moniteur
  ga: forimeallaigh, méarchlár, monatóir ríomhaire, scáileán, luchóg ríomhaire, méarchláir, scáileáin
  hr: računalna oprema i pribor, tipkovnica, periferija računala, miš, monitor, zaslon
  hu: számítógép-tartozék, periféria, billentyűzet, egér, monitor, képernyő, perifériák
  it: periferiche, accessori per computer, tastiera, ?mouse, ?monitor, ?schermo, accessori PC
  lt: kompiuterių priedai, klaviatūra, kompiuterio monitorius, pelė, ekranas
  lv: datoru piederumi, tastatūra, datora monitors, monitors, datora pele, ekrāns, klaviatūra
  mt: aċċessorji tal-kompjuter, tastiera, skrin tal-kompjuter, maws, keyboard, monitor
  nl: computeraccessoires, randapparatuur, beeldscherm, toetsenbord, ?muis, schermen, monitor
  pl: akcesoria komputerowe, klawiatura, urządzenia peryferyjne, mysz, myszka, monitor, myszek
  pt: periféricos, acessórios informáticos, teclado, ?ecrã, ?mouse, ?rato, ?monitor
  ro: accesorii de calculator, periferice, tastatură, ?mouse, ?monitor, ?ecran
  sk: počítačové príslušenstvo, klávesnica, periférie, myš, monitor
  sl: računalniški dodatki, tipkovnica, periferne naprave, miška, monitor, zaslon
  sv: datortillbehör, bildskärm, tangentbord, skärm, ?mus
  see: computer hardware, computer

plugin:
  bg: плъгин, добавка за софтуер, разширение за браузър, разширение, приставка, разширения
  cs: plugin, zásuvný modul, rozšíření prohlížeče, ?doplněk, ?rozšíření, doplňky
  da: plugin, udvidelsesmodul, browserudvidelse, tilføjelsesprogram, add-on, ?udvidelse
  de: Plugin, Add-on, Browser-Erweiterung, ?Erweiterung, Plug-in
  el: πρόσθετο λογισμικού, επέκταση προγράμματος, plugin, πρόσθετο, add-on
  en: plugin, add-on, browser extension, plug-in, ?extension
  es: plugin, complemento de software, extensión de navegador, plugins, ?extensiones, add-on
  et: plugin, pistikprogramm, brauserilaiend, lisandmoodul, lisandmooduli
  fi: lisäosa, liitännäinen, selainlaajennus, plugin, laajennus, liitännäisen, selainlaajennuksen
  fr: plugin, module d'extension, extension de navigateur, plug-in, add-on
  ga: breiseán, forlíontán, breiseáin, forlíontáin
  hr: dodatak za preglednik, plugin, softverski dodatak, ekstenzija, ?dodaci, ?proširenje
  hu: beépülő modul, bővítmény, plugin, ?kiegészítő
  it: plugin, estensione del browser, componente aggiuntivo, plug-in, add-on
  lt: papildinys, naršyklės plėtinys, įskiepis, plėtinys
  lv: spraudnis, pārlūka paplašinājums, paplašinājumi
  mt: plugin, estensjoni tal-browser
  nl: plug-in, browserextensie, add-on, plugin, uitbreiding, extensie
  pl: wtyczka programu, plugin, rozszerzenie przeglądarki, wtyczka, ?dodatek, rozszerzenie, wtyczek
  pt: plugin, extensão do navegador, suplemento de software, plugins, ?extensões, add-on
  ro: plugin, extensie de browser, modul de extensie, pluginuri, ?extensii, add-on
  sk: plugin, zásuvný modul, rozšírenie prehliadača, doplnok prehliadača, ?rozšírenie
  sl: vtičnik za program, razširitev brskalnika, plugin, vtičnik, ?razširitev, dodatek za brskalnik
  sv: insticksprogram, plugin, webbläsartillägg, tillägg, add-on
  see: software, content management system

scripting:
  bg: скрипт, команден ред, bash, PowerShell
  cs: skript, skriptování, příkazový řádek, bash, PowerShell, terminál Linuxu
  da: script, kommandolinje, Bash, PowerShell, terminal
  de: Skript, Kommandozeile, Befehlszeile, Bash, PowerShell, ?Terminal
  el: δέσμη ενεργειών, γραμμή εντολών, script, scripts, Bash, PowerShell
  en: scripting, script, command line, CLI, bash, PowerShell, shell script
  es: script, línea de comandos, scripts, bash, PowerShell
  et: skript, käsurida, skripti
  fi: skripti, komentosarja, komentorivi, Bash, PowerShell
  fr: script, ligne de commande, bash, PowerShell
  ga: scriptiú, líne na n-orduithe, scriptithe
  hr: skripta, skriptiranje, naredbeni redak, bash, PowerShell
  hu: szkript, parancsfájl, parancssor, script, Bash, PowerShell, szkriptek
  it: script, riga di comando, bash, PowerShell, script shell
  lt: skriptas, komandų eilutė, PowerShell, komandų eilučių
  lv: skripts, komandrinda, PowerShell
  mt: script, linja tal-kmand
  nl: script, opdrachtregel, commandoregel, Bash, PowerShell
  pl: skrypt, wiersz poleceń, bash, PowerShell
  pt: script, linha de comandos, scripts, bash, PowerShell
  ro: script, linie de comandă, scripturi, bash, PowerShell
  sk: skript, skriptovanie, príkazový riadok, bash, PowerShell
  sl: skript, skriptni jezik, ukazna vrstica, bash, PowerShell
  sv: skript, kommandorad, script, Bash, PowerShell, terminal
  see: programming, IT automation

web scraping:
  bg: извличане на данни от уебсайтове, уеб скрейпинг, scraping, crawler
  cs: web scraping, stahování dat z webu, scraping, crawler
  da: web scraping, webhøst, scraping, crawler, webcrawler
  de: Web-Scraping, Webcrawler, Crawler, Webscraping, Daten auslesen
  el: web scraping, άντληση δεδομένων από ιστοσελίδες
  en: web scraping, web crawler, crawler, scraper, scrape websites
  es: web scraping, extracción de datos web, rastreador web, scraping, scraper, crawler
  et: veebikraapimine, veebikoukija, veebikraapimise
  fi: verkkoharavointi, web scraping, hakurobotti, crawler, datan kaavinta, verkkoharavoinnin
  fr: web scraping, moissonnage du web, robot d'indexation, scraping, scraper, crawler, extraction web
  ga: scríobadh gréasáin, crágálaí gréasáin
  hr: struganje weba, web scraping, scraping, crawler
  hu: webkaparás, web scraping, webes adatgyűjtés, crawler, adatkinyerés weboldalról
  it: web scraping, estrazione dati dal web, crawler, scraping, scraper, web crawler
  lt: duomenų rinkimas iš svetainių, web scraping
  lv: tīmekļa datu rasmošana, web scraping
  mt: web scraping
  nl: webscraping, webcrawler, scrapen, crawler, scraping
  pl: web scraping, pozyskiwanie danych z sieci, robot internetowy, scraping, scraper, crawler
  pt: web scraping, extração de dados da web, scraping, scraper, crawler
  ro: web scraping, extragerea datelor de pe web, scraping, crawler
  sk: web scraping, sťahovanie dát z webu, scraping, crawler
  sl: spletno strganje, web scraping, spletni pajek, scraping, crawler
  sv: webbskrapning, web scraping, webbspindel, skrapa webben, crawler, scraping
  see: data collection, website

code review:
  bg: преглед на код, качество на кода, статичен анализ
  cs: revize kódu, kvalita kódu, statická analýza kódu
  da: kodegennemgang, kodekvalitet, statisk kodeanalyse
  de: Code-Review, Codequalität, statische Codeanalyse
  el: επιθεώρηση κώδικα, ποιότητα κώδικα, στατική ανάλυση
  en: code review, code quality, static code analysis, linter
  es: revisión de código, calidad del código, análisis estático, SonarQube, revisar código
  et: koodi ülevaatus, koodi kvaliteet, staatiline koodianalüüs
  fi: koodikatselmointi, koodin laatu, staattinen analyysi, koodikatselmoinnin
  fr: revue de code, qualité du code, analyse statique, SonarQube, relecture de code
  ga: athbhreithniú cóid, caighdeán cóid
  hr: pregled koda, kvaliteta koda, statička analiza koda
  hu: kódellenőrzés, kódminőség, statikus kódelemzés
  it: revisione del codice, qualità del codice, analisi statica, code review, SonarQube
  lt: kodo peržiūra, kodo kokybė, statinė kodo analizė
  lv: koda pārskatīšana, koda kvalitāte, statiskā koda analīze
  mt: reviżjoni tal-kodiċi, kwalità tal-kodiċi
  nl: codereview, codekwaliteit, statische codeanalyse
  pl: przegląd kodu, jakość kodu, statyczna analiza kodu
  pt: revisão de código, qualidade do código, análise estática, SonarQube, rever código
  ro: revizuirea codului, calitatea codului, analiză statică
  sk: revízia kódu, kvalita kódu, statická analýza kódu
  sl: pregled kode, kakovost kode, statična analiza kode
  sv: kodgranskning, kodkvalitet, statisk kodanalys
  see: software testing, source code

software catalogue:
  bg: каталог на софтуер, повторно използване на софтуер
  cs: katalog softwaru, opětovné využití softwaru
  da: softwarekatalog, genbrug af software
  de: Softwarekatalog, Software-Verzeichnis, Softwarenachnutzung
  el: κατάλογος λογισμικού, επαναχρησιμοποίηση λογισμικού
  en: software catalogue, software reuse, public code
  es: catálogo de software, reutilización de software
  et: tarkvarakataloog, tarkvara taaskasutus
  fi: ohjelmistoluettelo, ohjelmistojen uudelleenkäyttö
  fr: catalogue de logiciels, réutilisation de logiciels
  ga: catalóg bogearraí, athúsáid bogearraí
  hr: katalog softvera, ponovna uporaba softvera
  hu: szoftverkatalógus, szoftver-újrafelhasználás
  it: catalogo del software, riuso del software, Developers Italia
  lt: programinės įrangos katalogas, pakartotinis programų naudojimas
  lv: programmatūras katalogs, programmatūras atkalizmantošana
  mt: katalgu tas-software, użu mill-ġdid tas-software
  nl: softwarecatalogus, hergebruik van software
  pl: katalog oprogramowania, ponowne wykorzystanie oprogramowania
  pt: catálogo de software, reutilização de software
  ro: catalog de software, reutilizarea software-ului
  sk: katalóg softvéru, opätovné použitie softvéru
  sl: katalog programske opreme, ponovna uporaba programske opreme
  sv: programvarukatalog, återanvändning av programvara
  see: open source software, software, service catalogue

service catalogue:
  bg: каталог на услугите, ИТ каталог
  cs: katalog služeb, katalog IT služeb
  da: servicekatalog, tjenestekatalog
  de: Servicekatalog, Dienstekatalog, Leistungskatalog
  el: κατάλογος υπηρεσιών
  en: service catalogue, service catalog, service portfolio
  es: catálogo de servicios, cartera de servicios
  et: teenuste kataloog, teenuskataloog
  fi: palveluluettelo, palvelukatalogi, palvelutarjotin, palvelutarjottimen
  fr: catalogue de services, offre de services
  ga: catalóg seirbhísí
  hr: katalog usluga
  hu: szolgáltatáskatalógus
  it: catalogo dei servizi, catalogo servizi
  lt: paslaugų katalogas
  lv: pakalpojumu katalogs
  mt: katalgu tas-servizzi
  nl: dienstencatalogus, servicecatalogus
  pl: katalog usług
  pt: catálogo de serviços, portefólio de serviços
  ro: catalog de servicii
  sk: katalóg služieb
  sl: katalog storitev
  sv: tjänstekatalog, tjänsteutbud
  see: digital service, data catalogue

digital service:
  bg: цифрова услуга, онлайн услуга, електронна услуга
  cs: digitální služba, online služba, digitálních služeb
  da: digital tjeneste, onlinetjeneste, digital service, digital løsning, onlineservice
  de: digitaler Dienst, Onlinedienst, Online-Service, ?Dienst
  el: ψηφιακή υπηρεσία, διαδικτυακές υπηρεσίες, ψηφιακές υπηρεσίες, ηλεκτρονικές υπηρεσίες, e-υπηρεσίες
  en: digital service, online service, e-service
  es: servicio digital, servicio en línea, servicios telemáticos, servicio online
  et: digiteenus, e-teenus, digiteenused
  fi: digitaalinen palvelu, verkkopalvelu, sähköinen palvelu, digipalvelu, nettipalvelu, digitaaliset palvelut, e-palvelu
  fr: service numérique, service en ligne, téléservice
  ga: seirbhís dhigiteach, seirbhís ar líne, seirbhísí digiteacha, seirbhísí ar líne
  hr: digitalna usluga, e-usluga, online usluga
  hu: digitális szolgáltatás, online szolgáltatás, e-szolgáltatás
  it: servizio digitale, servizio online, servizi telematici
  lt: skaitmeninė paslauga, elektroninė paslauga, internetinė paslauga, el. paslaugos, elektroninės paslaugos gyventojams
  lv: digitālais pakalpojums, e-pakalpojums, tiešsaistes pakalpojums, digitālie pakalpojumi, e-pakalpojumi valstī, elektroniskie pakalpojumi
  mt: servizz diġitali, servizz onlajn, servizzi elettroniċi
  nl: digitale dienst, onlinedienst, online dienst
  pl: usługa cyfrowa, usługa online, usługa elektroniczna
  pt: serviço digital, serviço em linha, serviços digitais, serviço online
  ro: serviciu digital, serviciu online, serviciu electronic, servicii digitale, servicii online, servicii electronice
  sk: digitálna služba, online služba, elektronická služba, digitálnych služieb, elektronických služieb
  sl: digitalna storitev, e-storitev, elektronska storitev, digitalne storitve, elektronske storitve
  sv: digital tjänst, onlinetjänst, nättjänst
  see: digital platform, e-government

public sector software:
  bg: софтуер за администрацията, софтуер за общини
  cs: software pro veřejnou správu, software pro obce
  da: kommunale it-systemer, software til det offentlige, kommunesystem, it til kommuner
  de: Fachverfahren, Verwaltungssoftware, kommunale Software, Behördensoftware, Software für Behörden
  el: λογισμικό δημόσιας διοίκησης, λογισμικό δήμων
  en: public sector software, government software, municipal software, software for councils, council software
  es: software para la administración, software municipal, software para ayuntamientos, programa para ayuntamientos
  et: avaliku sektori tarkvara, omavalitsuse tarkvara
  fi: julkishallinnon ohjelmisto, kuntien tietojärjestelmä, kuntaohjelmisto, ohjelmisto kunnille
  fr: logiciel pour collectivités, logiciel métier public, logiciel de mairie, logiciel communal
  ga: bogearraí don earnáil phoiblí
  hr: softver za javnu upravu, softver za općine
  hu: közigazgatási szoftver, önkormányzati szoftver, önkormányzati rendszer, ASP
  it: software per la pubblica amministrazione, software per comuni, software PA, gestionale comune
  lt: viešojo sektoriaus programinė įranga, savivaldybių programinė įranga
  lv: publiskā sektora programmatūra, pašvaldību programmatūra
  mt: software għas-settur pubbliku
  nl: overheidssoftware, gemeentesoftware, software voor overheden, software voor gemeenten, gemeentelijke software
  pl: oprogramowanie dla administracji, oprogramowanie dla gmin
  pt: software para a administração pública, software autárquico, software para câmaras municipais
  ro: software pentru administrația publică, software pentru primării, program pentru primărie, soft primărie
  sk: softvér pre verejnú správu, softvér pre obce
  sl: programska oprema za javno upravo, programska oprema za občine
  sv: programvara för offentlig sektor, kommunala it-system, system för kommuner, kommunsystem
  see: e-government, business software

IT strategy:
  bg: ИТ стратегия, облачна стратегия, дигитална стратегия
  cs: strategie IT, cloudová strategie, digitální strategie
  da: it-strategi, cloudstrategi, digitaliseringsstrategi
  de: IT-Strategie, Cloud-Strategie, Digitalstrategie
  el: στρατηγική πληροφορικής, στρατηγική cloud, ψηφιακή στρατηγική
  en: IT strategy, cloud strategy, digital strategy
  es: estrategia informática, estrategia digital, estrategia de nube
  et: IT-strateegia, pilvestrateegia, digistrateegia
  fi: IT-strategia, pilvistrategia, digistrategia
  fr: stratégie informatique, stratégie cloud, stratégie numérique, schéma directeur informatique, feuille de route
  ga: straitéis TF, straitéis néil, straitéis dhigiteach
  hr: IT strategija, strategija oblaka, digitalna strategija
  hu: informatikai stratégia, felhőstratégia, digitális stratégia, felhőstratégiák
  it: strategia informatica, strategia cloud, strategia digitale, piano triennale informatica, strategia IT
  lt: IT strategija, debesijos strategija, skaitmeninė strategija
  lv: IT stratēģija, mākoņa stratēģija, digitālā stratēģija
  mt: strateġija tal-IT, strateġija diġitali
  nl: IT-strategie, cloudstrategie, digitale strategie
  pl: strategia IT, strategia chmurowa, strategia cyfrowa, strategia informatyzacji
  pt: estratégia de TI, estratégia de nuvem, estratégia digital
  ro: strategie IT, strategie cloud, strategie digitală
  sk: IT stratégia, cloudová stratégia, digitálna stratégia
  sl: IT strategija, strategija oblaka, digitalna strategija
  sv: it-strategi, molnstrategi, digital strategi
  see: IT consulting, digital transformation

presentation software:
  bg: презентация, софтуер за презентации, онлайн дъска, PowerPoint
  cs: prezentace, prezentační software, online tabule, PowerPoint
  da: præsentation, præsentationsprogram, online whiteboard, PowerPoint, whiteboard, slides
  de: Präsentation, Präsentationssoftware, Online-Whiteboard, PowerPoint, Folien, Whiteboard
  el: παρουσίαση διαφανειών, λογισμικό παρουσιάσεων, PowerPoint, παρουσιάσεις
  en: presentation software, online whiteboard, slideshow, ?slides, PowerPoint, ?presentation, slide deck
  es: presentación de diapositivas, software de presentaciones, pizarra digital, PowerPoint, diapositivas, presentaciones
  et: esitlustarkvara, esitlusslaidid, digitahvel, PowerPoint, slaidid, esitlus
  fi: esitysgrafiikka, diaesitys, virtuaalitaulu, PowerPoint, ?esitys, presentaatio, ?diat
  fr: diaporama, logiciel de présentation, tableau blanc en ligne, PowerPoint, ?présentation, diapositives
  ga: bogearraí cur i láthair, clár bán ar líne, PowerPoint, cur i láthair, sleamhnáin
  hr: softver za prezentacije, prezentacija, digitalna ploča, PowerPoint
  hu: prezentációkészítő, diavetítés, online tábla, PowerPoint, prezentáció
  it: software di presentazione, diapositive, lavagna digitale, PowerPoint, presentazioni, slide, lavagna interattiva
  lt: pateikčių programa, pateiktis, skaitmeninė lenta, PowerPoint, prezentacija, skaidrės, pateikčių
  lv: prezentāciju programma, prezentācija, digitālā tāfele, PowerPoint, slaidi
  mt: software tal-preżentazzjonijiet, whiteboard onlajn, PowerPoint, preżentazzjoni
  nl: presentatiesoftware, diavoorstelling, online whiteboard, PowerPoint, presentaties, whiteboard, presentatie
  pl: program do prezentacji, prezentacja multimedialna, tablica online, PowerPoint, prezentacja, slajdy
  pt: software de apresentações, diapositivos, quadro branco digital, PowerPoint, apresentações, slides
  ro: software de prezentare, diapozitive, tablă digitală, PowerPoint, ?prezentări, ?prezentare, slide-uri
  sk: prezentačný softvér, prezentácia, online tabuľa, PowerPoint, prezentácií
  sl: programska oprema za predstavitve, diaprojekcija, spletna tabla, PowerPoint, prezentacija
  sv: presentationsprogram, bildspel, digital whiteboard, PowerPoint, presentation, whiteboard
  see: office software, collaboration software

property management software:
  bg: софтуер за управление на имоти, софтуер за етажна собственост
  cs: software pro správu nemovitostí, správa bytových domů
  da: software til ejendomsadministration
  de: Hausverwaltungssoftware, Immobiliensoftware, Software für Hausverwaltung
  el: λογισμικό διαχείρισης ακινήτων
  en: property management software, facility management software, CAFM, landlord software, property software
  es: software de gestión inmobiliaria, programa inmobiliario, software inmobiliario, programa de fincas
  et: kinnisvarahalduse tarkvara, kinnisvarahaldus
  fi: kiinteistönhallintaohjelmisto, kiinteistöjen hallintajärjestelmä
  fr: logiciel de gestion immobilière, gestion de patrimoine immobilier, logiciel syndic, logiciel de gestion locative
  ga: bogearraí bainistíochta maoine
  hr: softver za upravljanje nekretninama
  hu: ingatlankezelő szoftver
  it: software gestione immobiliare, gestionale condominio, gestionale immobiliare, software condominio
  lt: nekilnojamojo turto valdymo programa, pastatų ūkio valdymas
  lv: nekustamā īpašuma pārvaldības programma
  mt: software għall-ġestjoni tal-proprjetà
  nl: vastgoedsoftware, vastgoedbeheersoftware
  pl: program do zarządzania nieruchomościami
  pt: software de gestão imobiliária, software imobiliário, programa de condomínios, software de condomínios
  ro: software de administrare imobiliară, program pentru asociații de proprietari, program asociație de proprietari, soft imobiliar
  sk: softvér na správu nehnuteľností, správa bytových domov
  sl: programska oprema za upravljanje nepremičnin
  sv: fastighetssystem, programvara för fastighetsförvaltning
  see: business software, real estate

hospitality software:
  bg: хотелски софтуер, софтуер за ресторанти
  cs: hotelový software, software pro restaurace
  da: hotelsystem, restaurantsystem, hotelbookingsystem, restaurantbooking
  de: Hotelsoftware, Gastronomiesoftware, Hotelbuchungssystem, Restaurantsoftware
  el: λογισμικό ξενοδοχείων, λογισμικό εστιατορίων, πρόγραμμα εστιατορίου, PMS ξενοδοχείου, ξενοδοχειακό πρόγραμμα
  en: hospitality software, hotel software, restaurant software, restaurant till, hotel PMS
  es: software hotelero, software para restaurantes, programa para hoteles, TPV restaurante, PMS hotelero
  et: hotellitarkvara, restoranitarkvara, restorani kassasüsteem
  fi: hotellijärjestelmä, ravintolajärjestelmä, hotellivarausjärjestelmä, ravintolakassa
  fr: logiciel hôtelier, logiciel de restauration, PMS hôtelier, caisse restaurant, logiciel hôtel
  ga: bogearraí óstáin, bogearraí bialainne
  hr: hotelski softver, softver za ugostiteljstvo
  hu: szállodai szoftver, éttermi szoftver, vendéglátó szoftver, szállásfoglaló rendszer
  it: software per hotel, gestionale alberghiero, gestionale ristorante, gestionale hotel, software ristorante
  lt: viešbučių programa, restoranų programa, restorano kasos sistema
  lv: viesnīcu programmatūra, restorānu programmatūra
  mt: software għal-lukandi, software għar-ristoranti, POS tar-ristorant
  nl: hotelsoftware, horecasoftware, hotelboekingssysteem, restaurantsoftware
  pl: program hotelowy, program dla gastronomii
  pt: software hoteleiro, software para restaurantes, software para hotéis, software de hotelaria, software de restauração
  ro: software hotelier, software pentru restaurante, program hotel, program restaurant, soft restaurant
  sk: hotelový softvér, softvér pre reštaurácie
  sl: hotelska programska oprema, programska oprema za gostinstvo
  sv: hotellsystem, restaurangsystem, hotellbokningssystem, kassasystem restaurang
  see: booking system, hotel, restaurant

school management software:
  bg: електронен дневник, училищен софтуер, Школо, е-дневник
  cs: školní informační systém, elektronická žákovská knížka
  da: skoleadministration, skoleadministrativt system, Aula, skolesystem
  de: Schulverwaltungssoftware, Schulsoftware, digitales Klassenbuch, Schulcloud, Moodle für Schulen
  el: λογισμικό σχολείων, σχολική διαχείριση, πρόγραμμα φροντιστηρίου, myschool
  en: school management software, school administration software, digital class register, school software, school app
  es: software de gestión escolar, gestión académica, programa para colegios, plataforma escolar
  et: koolihalduse tarkvara, e-kool, õppeinfosüsteem, eKool, Stuudium, e-kooli
  fi: kouluhallinto-ohjelma, opintotietojärjestelmä, Wilma, koulun hallinto-ohjelma
  fr: logiciel de vie scolaire, espace numérique de travail, ENT, Pronote, logiciel scolaire
  ga: bogearraí riaracháin scoile
  hr: e-dnevnik, školski softver, imenik online
  hu: elektronikus napló, e-napló, iskolaadminisztrációs rendszer, KRÉTA, eKréta
  it: registro elettronico, software scolastico, gestionale scuola, Argo scuola
  lt: elektroninis dienynas, mokyklos valdymo sistema, Tamo, Mano dienynas
  lv: e-klase, skolvadības sistēma, elektroniskais žurnāls, Mykoob, elektroniskā dienasgrāmata
  mt: software għall-amministrazzjoni tal-iskejjel, MySchool
  nl: schooladministratie, leerlingvolgsysteem, schoolsoftware, Magister, Smartschool
  pl: dziennik elektroniczny, e-dziennik, oprogramowanie dla szkół, Librus, Vulcan
  pt: software de gestão escolar, sumários eletrónicos, software para escolas, Inovar escola, plataforma escolar
  ro: catalog electronic, software pentru școli, catalog online, program școală
  sk: školský informačný systém, elektronická žiacka knižka, EduPage
  sl: e-dnevnik, šolski informacijski sistem, eAsistent
  sv: skoladministrativt system, elevregister
  see: school, e-learning

membership software:
  bg: управление на членове, софтуер за сдружения
  cs: správa členů, evidence členů, software pro spolky
  da: medlemssystem, medlemsadministration, foreningssystem, medlemskartotek, foreningsprogram
  de: Vereinssoftware, Mitgliederverwaltung, Vereinsverwaltung
  el: διαχείριση μελών, λογισμικό συλλόγων
  en: membership software, membership management, association software
  es: gestión de socios, software para asociaciones, cuotas de socios
  et: liikmehaldus, liikmete register
  fi: jäsenrekisteri, jäsenhallinta, jäsenrekisteriohjelma, yhdistysohjelma
  fr: gestion des adhérents, logiciel associatif, adhérents, cotisations, adhésion en ligne
  ga: bainistíocht ballraíochta, bogearraí ballraíochta
  hr: upravljanje članstvom, evidencija članova
  hu: tagnyilvántartás, egyesületi szoftver
  it: gestione soci, gestionale associazioni
  lt: narių valdymas, narių registras
  lv: biedru pārvaldība, biedru reģistrs
  mt: ġestjoni tal-membri, software għall-għaqdiet
  nl: ledenadministratie, verenigingssoftware, ledenbeheer, ledenbestand
  pl: ewidencja członków, program dla stowarzyszeń
  pt: gestão de sócios, software para associações, quotas de sócios, programa de sócios
  ro: gestionarea membrilor, software pentru asociații
  sk: evidencia členov, správa členov
  sl: vodenje članstva, evidenca članov
  sv: medlemsregister, medlemssystem, föreningssystem, medlemshantering, föreningsprogram
  see: association, customer relationship management

product information management:
  bg: управление на продуктова информация, PIM
  cs: správa produktových informací, PIM
  da: produktinformationsstyring, PIM
  de: Produktinformationsmanagement, PIM
  el: διαχείριση πληροφοριών προϊόντων, PIM
  en: product information management
  es: gestión de información de productos, datos de productos, PIM
  et: tooteinfo haldus, PIM
  fi: tuotetiedon hallinta, PIM
  fr: gestion des informations produits, données produits, PIM
  ga: bainistíocht faisnéise táirgí, sonraí táirgí, PIM
  hr: upravljanje informacijama o proizvodima, PIM
  hu: termékinformáció-kezelés, PIM
  it: gestione informazioni di prodotto, PIM
  lt: produktų informacijos valdymas, produktų duomenys, PIM
  lv: produktu informācijas pārvaldība, PIM
  mt: ġestjoni tal-informazzjoni dwar il-prodotti, PIM
  nl: productinformatiebeheer, PIM
  pl: zarządzanie informacją produktową, PIM
  pt: gestão de informação de produtos, dados de produtos, PIM
  ro: managementul informațiilor despre produse, PIM
  sk: správa produktových informácií, PIM
  sl: upravljanje informacij o izdelkih, PIM
  sv: produktinformationshantering, PIM
  see: product catalogue, master data

scientific software:
  bg: научен софтуер, софтуер за изчисления
  cs: vědecký software, výzkumný software
  da: videnskabelig software, forskningssoftware
  de: Forschungssoftware, wissenschaftliche Software
  el: επιστημονικό λογισμικό, ερευνητικό λογισμικό
  en: scientific software, research software, scientific computing
  es: software científico, computación científica
  et: teadustarkvara, teadusarvutused
  fi: tieteellinen ohjelmisto, tieteellinen laskenta, tutkimusohjelmisto
  fr: logiciel scientifique, logiciel de recherche, calcul scientifique
  ga: bogearraí eolaíocha, bogearraí taighde
  hr: znanstveni softver, istraživački softver
  hu: tudományos szoftver, kutatási szoftver, tudományos számítás
  it: software scientifico, software di ricerca, calcolo scientifico
  lt: mokslinė programinė įranga, moksliniai skaičiavimai
  lv: zinātniskā programmatūra, zinātniskā skaitļošana
  mt: software xjentifiku, software tar-riċerka
  nl: wetenschappelijke software, onderzoekssoftware
  pl: oprogramowanie naukowe, obliczenia naukowe
  pt: software científico, computação científica
  ro: software științific, calcul științific
  sk: vedecký softvér, výskumný softvér
  sl: znanstvena programska oprema, raziskovalna programska oprema
  sv: vetenskaplig programvara, forskningsprogramvara
  see: high-performance computing, research, simulation

digital signage:
  bg: рекламен екран, информационен екран, информационен киоск
  cs: digital signage, informační kiosek, informační obrazovka, reklamní obrazovky, informačních obrazovek, reklamních obrazovek
  da: infoskærm, digital skiltning, informationsstander
  de: Digital Signage, Infobildschirm, Informationsterminal
  el: ψηφιακή σήμανση, οθόνη πληροφοριών, infokiosk, διαφημιστικές οθόνες
  en: digital signage, information screen, information kiosk, advertising screen, display screens
  es: cartelería digital, señalización digital, quiosco interactivo, pantallas publicitarias, tótem digital, digital signage
  et: infoekraan, digiekraan, infokiosk
  fi: infonäyttö, digitaalinen opaste, infokioski
  fr: affichage dynamique, borne interactive, écran d'information, écran publicitaire, panneau lumineux, borne tactile
  ga: comharthaíocht dhigiteach, scáileán faisnéise
  hr: digitalni zaslon, info kiosk, digitalno oglašavanje na zaslonima, reklamni zasloni
  hu: digitális kijelző, információs kijelző, információs kioszk
  it: segnaletica digitale, digital signage, totem informativo, schermi pubblicitari, pannelli informativi, totem
  lt: informacinis ekranas, skaitmeninis ekranas, informacinis kioskas, reklaminis ekranas
  lv: informācijas ekrāns, digitālais stends, informācijas kiosks, reklāmas ekrāns
  mt: sinjali diġitali, skrin tal-informazzjoni
  nl: digital signage, informatiescherm, informatiezuil
  pl: digital signage, ekran informacyjny, infokiosk, ekrany reklamowe, tablica informacyjna
  pt: sinalética digital, ecrã de informação, quiosque interativo, ecrãs publicitários, digital signage, mupi digital
  ro: afișaj digital, ecran informativ, infochioșc, ecrane publicitare, totem digital
  sk: digital signage, informačná obrazovka, informačný kiosk, informačných obrazoviek
  sl: digitalni prikazovalnik, informacijski zaslon, infotočka, digitalni zaslon, reklamni zaslon
  sv: digital skyltning, informationsskärm, informationskiosk
  see: marketing, content management system

proof of concept:
  bg: макет на приложение, доказване на концепция, пилотен проект, PoC
  cs: ověření konceptu, pilotní provoz, PoC
  da: proof of concept
  de: Proof of Concept, Machbarkeitsnachweis
  el: πρωτότυπο λογισμικού, απόδειξη ιδέας, πιλοτικό έργο, πιλοτική εφαρμογή, PoC
  en: proof of concept, mock-up, MVP, pilot project, PoC
  es: prueba de concepto
  et: kontseptsiooni tõendamine, pilootprojekt, PoC, pilootprojekti
  fi: soveltuvuusselvitys, konseptitodistus, POC, pilotti, soveltuvuusselvityksen, konseptitodistuksen
  fr: preuve de concept, maquette fonctionnelle
  ga: cruthúnas coincheapa
  hr: dokaz koncepta, pilot projekt, PoC
  hu: koncepcióigazolás
  it: proof of concept
  lt: koncepcijos patikrinimas, bandomasis projektas, prototipo kūrimas, PoC
  lv: koncepcijas pierādījums, pilotprojekts, PoC
  mt: prova tal-kunċett
  nl: proof of concept
  pl: weryfikacja koncepcji, PoC, pilotaż
  pt: prova de conceito, projeto piloto, POC, protótipo funcional
  ro: demonstrarea conceptului, proiect pilot, POC
  sk: overenie konceptu, pilotná prevádzka, PoC
  sl: dokaz koncepta, pilotni projekt, PoC
  sv: konceptvalidering, proof of concept
  see: product development, software development

remote work:
  bg: дистанционна работа, работа от вкъщи, хоум офис, home office, работа от разстояние, работа от дома
  cs: práce na dálku, práce z domova, home office, homeoffice, práce z domu
  da: fjernarbejde, hjemmearbejde, arbejde hjemmefra, hjemmekontor, hjemmearbejdsplads, hybridarbejde
  de: Homeoffice, Telearbeit, mobiles Arbeiten, Home-Office, Remote-Arbeit, von zuhause arbeiten, Heimarbeit
  el: τηλεργασία, εργασία από το σπίτι, δουλειά από σπίτι, home office, εξ αποστάσεως εργασία
  en: remote work, telework, home office, working from home, WFH
  es: teletrabajo, trabajo a distancia, trabajo remoto, trabajar desde casa
  et: kaugtöö, kodukontor, kodus töötamine, distantstöö, home office
  fi: etätyö, kotitoimisto, kotoa työskentely, hybridityö, etänä töissä
  fr: télétravail, travail à distance, télétravailler, télétravailleur, travail hybride, home office
  ga: cianobair, obair ón mbaile, cianoibriú, obair chianda, mol digiteach, cianoibrithe
  hr: rad na daljinu, rad od kuće, home office, rad od doma, remote posao
  hu: távmunka, otthoni munkavégzés, home office, otthonról dolgozni, hibrid munkavégzés, távmunkás, távmunkák
  it: telelavoro, lavoro agile, smart working, lavoro da casa, lavoro da remoto, smartworking
  lt: nuotolinis darbas, darbas iš namų, darbas nuotoliu, dirbti iš namų, home office
  lv: attālinātais darbs, tāldarbs, darbs no mājām, strādāt attālināti, home office
  mt: telexogħol, xogħol mid-dar, teleworking, ħidma mid-dar, work from home, xogħol remot
  nl: thuiswerken, telewerken, werken op afstand, hybride werken, thuiskantoor
  pl: praca zdalna, telepraca, home office, praca z domu, zdalna praca
  pt: teletrabalho, trabalho remoto, trabalhar em casa, trabalho à distância, home office
  ro: telemuncă, muncă la distanță, lucru de acasă, muncă de acasă, ?remote, lucru la distanță, home office
  sk: práca na diaľku, práca z domu, home office, homeoffice
  sl: delo na daljavo, delo od doma, home office, delo na domu, doma delo
  sv: distansarbete, hemarbete, jobba hemifrån, arbeta hemifrån, hemmakontor, hybridarbete
  see: digital workplace, virtual private network

software vendor:
  bg: софтуерна компания, производител на софтуер
  cs: softwarová firma, dodavatel softwaru
  da: softwareleverandør, softwarevirksomhed, softwarefirma, softwareselskab
  de: Softwarehersteller, Softwareanbieter, Softwarehaus, Softwarefirma, Softwareunternehmen
  el: εταιρεία λογισμικού, προμηθευτής λογισμικού, software house
  en: software vendor, software company, ISV, software provider, software supplier
  es: proveedor de software, empresa de software, fabricante de software
  et: tarkvaraettevõte, tarkvaratootja, tarkvarafirma
  fi: ohjelmistotoimittaja, ohjelmistoyritys, ohjelmistotalo, softatalo, ohjelmistoyrityksen
  fr: éditeur de logiciels, éditeur logiciel, éditeur SaaS
  ga: díoltóir bogearraí, comhlacht bogearraí
  hr: proizvođač softvera, softverska tvrtka
  hu: szoftvergyártó, szoftvercég, szoftverfejlesztő cég, szoftverházak
  it: fornitore di software, casa di software, software house, produttore di software, software houses
  lt: programinės įrangos tiekėjas, programinės įrangos įmonė, programavimo įmonė
  lv: programmatūras ražotājs, programmatūras uzņēmums, IT izstrādātājs
  mt: fornitur tas-software, kumpanija tas-software
  nl: softwareleverancier, softwarebedrijf, softwarehuis, softwaremaker, softwarebedrijven, softwarehuizen
  pl: producent oprogramowania, dostawca oprogramowania
  pt: fornecedor de software, empresa de software, casa de software, software house, produtor de software
  ro: furnizor de software, companie de software, firmă de software, producător de software
  sk: dodávateľ softvéru, softvérová firma
  sl: ponudnik programske opreme, programerska hiša
  sv: programvaruleverantör, programvaruföretag, mjukvaruföretag, mjukvaruleverantör, mjukvarubolag
  see: software, IT service provider

IT specialist:
  bg: ИТ специалист, системен администратор, айтист, компютърджия, системни администратори, IT специалист
  cs: IT specialista, správce systému, informatik, ajťák, správce sítě, informatici, IT technik
  da: it-specialist, systemadministrator, it-medarbejder, it-ekspert, it-tekniker, datatekniker
  de: IT-Fachkraft, Systemadministrator, Informatiker, IT-Experte, Fachinformatiker, ITler, Admin
  el: ειδικός πληροφορικής, διαχειριστής συστημάτων, τεχνικός πληροφορικής, πληροφορικάριος, system administrator
  en: IT specialist, system administrator, IT professional, IT technician, IT expert, IT staff
  es: informático, administrador de sistemas, especialista en TI, informáticos, técnico informático, administrador informático
  et: IT-spetsialist, süsteemiadministraator, IT-mees, admin, süsteemiadmin, IT-tugiisik
  fi: IT-asiantuntija, järjestelmäasiantuntija, järjestelmänvalvoja, IT-osaaja, atk-tukihenkilö, nörtti
  fr: informaticien, administrateur système, spécialiste informatique, admin système, technicien informatique
  ga: speisialtóir TF, riarthóir córais, riarthóir TF, teicneoir ríomhaireachta
  hr: informatičar, administrator sustava, IT stručnjak, sistem administrator, serviser računala
  hu: informatikus, rendszergazda, IT-szakember, IT-s
  it: informatico, amministratore di sistema, specialista IT, informatici, tecnico informatico, amministratori di sistema
  lt: IT specialistas, sistemų administratorius, IT darbuotojas, administratorius, sisadminas
  lv: IT speciālists, sistēmadministrators, administrators, IT darbinieks
  mt: speċjalista tal-IT, amministratur tas-sistemi, tekniku tal-IT, tekniku tal-kompjuters, IT administrator
  nl: IT-specialist, systeembeheerder, IT'er, informaticus, ICT'er, ?beheerder, ICT-specialist
  pl: informatyk, administrator systemów, specjalista IT, informatycy, admin, specjalista od komputerów
  pt: técnico de informática, administrador de sistemas, especialista em TI, informático, informáticos
  ro: specialist IT, administrator de sistem, informatician, IT-ist, informaticieni, administratori de sistem, IT-iști
  sk: IT špecialista, správca systému, informatik, ajťák, správca siete, IT technik, informatici
  sl: informatik, sistemski skrbnik, IT strokovnjak, računalničar, admin
  sv: it-specialist, systemadministratör, it-tekniker, it-expert, administratör, systemtekniker
  see: IT service provider, digital skills

IT leasing:
  bg: лизинг на техника, наем на компютри, втора употреба компютри
  cs: pronájem počítačů, repasované počítače, leasing IT
  da: it-leasing, leje af computere, brugte computere, leje computer, lease computere, leje bærbar
  de: IT-Leasing, Hardware mieten, gebrauchte Computer, Refurbished, Computer mieten, Laptop mieten
  el: μίσθωση εξοπλισμού πληροφορικής, ανακατασκευασμένοι υπολογιστές, refurbished υπολογιστές
  en: IT leasing, hardware rental, refurbished computers, device as a service, rent computers, refurbished laptop, laptop rental
  es: alquiler de equipos informáticos, renting informático, ordenadores reacondicionados, alquiler de ordenadores, renting de ordenadores, alquilar portátiles
  et: IT-seadmete rent, kasutatud arvutid, arvutite rent, taastatud arvuti, arvutite rendi
  fi: laiteleasing, tietokoneiden vuokraus, käytetyt tietokoneet, läppärin vuokraus, laitevuokraus, laitevuokrauksen
  fr: location de matériel informatique, leasing informatique, ordinateur reconditionné, louer un ordinateur, PC reconditionné
  ga: léasú TF, ríomhairí athchóirithe
  hr: najam računalne opreme, obnovljena računala, leasing računala
  hu: informatikai eszközbérlés, felújított számítógép, laptopbérlés, számítógép-bérlés, laptop bérlése
  it: noleggio hardware, leasing informatico, computer ricondizionati, noleggio computer, PC ricondizionati, noleggio PC
  lt: kompiuterių nuoma, atnaujinti kompiuteriai, naudoti kompiuteriai
  lv: datortehnikas noma, atjaunoti datori, datoru noma, lietoti datori
  mt: kiri ta' tagħmir tal-IT, kompjuters irranġati
  nl: IT-leasing, hardware huren, refurbished computers, laptop huren, computer huren, laptop leasen
  pl: wynajem sprzętu komputerowego, leasing sprzętu IT, komputery poleasingowe, leasing komputera
  pt: aluguer de equipamento informático, computadores recondicionados, alugar computadores, aluguer de computadores, renting informático
  ro: închiriere echipamente IT, calculatoare recondiționate, închiriere calculatoare, închiriere laptop, laptop recondiționat, laptopuri second hand
  sk: prenájom počítačov, repasované počítače
  sl: najem računalniške opreme, obnovljeni računalniki, leasing računalnikov
  sv: it-leasing, hyra datorer, begagnade datorer, hyra dator, leasa datorer, hyra laptop
  see: computer hardware, computer

mobile app development:
  bg: разработка на мобилни приложения, изработка на приложение, създаване на приложение
  cs: vývoj mobilních aplikací, tvorba aplikace, programování mobilních aplikací
  da: appudvikling, udvikling af mobilapps, udvikle app, få lavet app, apputvikler
  de: App-Entwicklung, Appentwicklung, App entwickeln, App programmieren, App erstellen
  el: ανάπτυξη εφαρμογών για κινητά, κατασκευή εφαρμογής κινητού
  en: mobile app development, app development, app developer, make an app, build an app
  es: desarrollo de aplicaciones móviles, desarrollo de apps, crear una app, hacer una app
  et: mobiilirakenduste arendus, äpiarendus, äpi tegemine
  fi: mobiilikehitys, mobiilisovellusten kehitys, sovelluksen teko, mobiilikehittäjä, sovelluksen kehittäminen, mobiilikehityksen
  fr: développement d'applications mobiles, développement mobile, créer une appli, développeur mobile, application sur mesure
  ga: forbairt aipeanna, forbairt aipeanna móibíleacha
  hr: razvoj mobilnih aplikacija, izrada mobilne aplikacije
  hu: mobilalkalmazás-fejlesztés, appfejlesztés, app készítése, appot fejleszteni, mobilfejlesztő
  it: sviluppo app, sviluppo di applicazioni mobili, creare app, realizzazione app
  lt: mobiliųjų programėlių kūrimas, programėlių kūrimas, aplikacijų kūrimas
  lv: mobilo lietotņu izstrāde, aplikāciju izstrāde, lietotņu izstrāde, aplikāciju izstrāžu, lietotņu izstrāžu
  mt: żvilupp ta' apps, żvilupp ta' applikazzjonijiet mobbli
  nl: app-ontwikkeling, apps ontwikkelen, app laten maken, app bouwen, appontwikkelaar
  pl: tworzenie aplikacji mobilnych, zrobienie aplikacji, zamówić aplikację
  pt: desenvolvimento de aplicações móveis, criar uma app, desenvolver aplicação, programador de apps, desenvolvimento de apps
  ro: dezvoltare aplicații mobile, creare aplicație, aplicații la comandă, dezvoltare aplicație mobilă
  sk: vývoj mobilných aplikácií, tvorba aplikácie
  sl: razvoj mobilnih aplikacij, izdelava mobilne aplikacije, izdelava aplikacije
  sv: apputveckling, utveckling av mobilappar, utveckla app, bygga app, apputvecklare
  see: mobile app, software development

cloud-native application:
  bg: облачно приложение, облачно базирани приложения
  cs: cloudová aplikace, cloud-native
  da: cloudapplikation, cloud native
  de: Cloud-Anwendung, Cloud-native, cloudnativ
  el: εφαρμογή cloud, cloud native
  en: cloud-native application, cloud native, cloud application
  es: aplicación en la nube, aplicación nativa de la nube, cloud native
  et: pilverakendus, pilvepõhine rakendus, pilverakendused
  fi: pilvisovellus, pilvinatiivi, pilvisovelluksen
  fr: application cloud, application native du cloud, cloud natif, cloud-native
  ga: feidhmchlár néil, néaldúchasach
  hr: aplikacija u oblaku, cloud native
  hu: felhőalkalmazás, felhőnatív
  it: applicazione cloud, cloud native
  lt: debesijos programa, debesijai pritaikyta programa
  lv: mākoņlietotne, mākoņa lietojumprogramma
  mt: applikazzjoni tal-cloud, cloud native
  nl: cloudapplicatie, cloud-native
  pl: aplikacja chmurowa, cloud native
  pt: aplicação na nuvem, nativo da nuvem, cloud-native
  ro: aplicație cloud, cloud native
  sk: cloudová aplikácia, cloud native
  sl: aplikacija v oblaku, cloud native
  sv: molnapplikation, molnbaserad applikation, cloud native
  see: cloud computing, microservice, software container

computer repair:
  bg: ремонт на компютри, компютърен сервиз, ремонт на лаптопи, сервиз за лаптопи, ремонт на компютър
  cs: oprava počítačů, servis počítačů, servis notebooků, oprava notebooku, oprava PC
  da: computerreparation, pc-reparation, reparere computer, computerhjælp, pc-hjælp
  de: Computerreparatur, PC-Reparatur, Computerhilfe, Laptop-Reparatur, Computer reparieren, PC-Hilfe
  el: επισκευή υπολογιστών, service υπολογιστών, επισκευή laptop
  en: computer repair, laptop repair, PC repair, fix computer, repair laptop
  es: reparación de ordenadores, reparar ordenador, técnico de ordenadores, arreglar ordenador
  et: arvutiremont, arvutite parandus, arvuti remont, sülearvuti remont, arvutiremondi
  fi: tietokoneen korjaus, tietokonehuolto, läppärin korjaus, tietokoneapu, tietokonehuollon, tietokoneavun
  fr: réparation d'ordinateur, dépannage informatique, réparateur informatique, dépanneur informatique
  ga: deisiú ríomhairí, deisiú ríomhaire, deisiúchán ríomhairí glúine
  hr: popravak računala, servis računala, servis laptopa, popravak laptopa, popravak kompjutera
  hu: számítógép-javítás, számítógépszerviz, laptopjavítás, laptopszerviz, számítógépes segítség
  it: riparazione computer, assistenza computer, riparare PC, tecnico PC
  lt: kompiuterių remontas, kompiuterių taisymas, kompiuterių servisas, nešiojamų kompiuterių remontas
  lv: datoru remonts, datoru serviss, portatīvo datoru remonts, datoru labošana
  mt: tiswija tal-kompjuters, tiswija ta' laptop, tiswija ta' kompjuter
  nl: computerreparatie, laptopreparatie, computerhulp, laptop repareren, computer repareren, pc-hulp
  pl: naprawa komputerów, serwis komputerowy, naprawa laptopa, serwis laptopów
  pt: reparação de computadores, arranjar computador, reparar computador, conserto de computadores
  ro: reparații calculatoare, service calculatoare, reparații laptop, service laptop, reparații PC, depanare calculatoare
  sk: oprava počítačov, servis počítačov, servis notebookov, oprava notebooku, oprava PC
  sl: popravilo računalnikov, servis računalnikov, servis prenosnikov, popravilo prenosnika
  sv: datorreparation, datorservice, laga dator, laga datorn, datorhjälp
  see: technical support, computer, repair

workforce scheduling:
  bg: график на смените, планиране на персонала, смени, график на работа
  cs: plánování směn, rozpis služeb, rozvrh směn, směny
  da: vagtplanlægning, vagtplan, vagtskema, arbejdsplan, skemalægning
  de: Dienstplan, Schichtplanung, Personaleinsatzplanung
  el: πρόγραμμα βαρδιών, προγραμματισμός προσωπικού, βάρδιες, πρόγραμμα προσωπικού
  en: workforce scheduling, shift planning, staff rota, staff scheduling, ?shifts, duty roster, rota
  es: planificación de turnos, cuadrante de personal, ?turnos, cuadrantes, turnos de trabajo
  et: vahetuste planeerimine, töögraafik, vahetuste graafik, tööajagraafik, vahetuste planeerimise
  fi: työvuorosuunnittelu, työvuorolista, työvuorot, vuorolista, vuorosuunnittelu, työlista
  fr: planification du personnel, planning des équipes, gestion des plannings, planning, emploi du temps
  ga: sceidealú foirne, uainchlár
  hr: raspored smjena, planiranje smjena, smjene, raspored rada
  hu: műszakbeosztás, munkaerő-beosztás, beosztás, műszakterv, beosztástervezés, szolgálati beosztás
  it: pianificazione dei turni, gestione turni, ?turni, turnistica, software turni
  lt: darbo grafikas, pamainų planavimas, pamainos, grafikų sudarymas
  lv: maiņu plānošana, darba grafiks, maiņu grafiks
  mt: ippjanar tax-xiftijiet, roster
  nl: personeelsplanning, dienstrooster, roosterplanning, rooster, werkrooster, planning personeel
  pl: grafik pracy, planowanie zmian, harmonogram pracy, grafik pracowników
  pt: planeamento de turnos, escala de serviço, ?turnos, escala de turnos, horários de trabalho, ?escalas
  ro: planificarea turelor, program de lucru pe ture, ?ture, program de ture, grafic de lucru
  sk: plánovanie zmien, rozpis služieb, zmeny v práci, rozvrh zmien
  sl: razpored dela, načrtovanje izmen, urnik dela, urniki, izmene
  sv: schemaläggning av personal, bemanningsplanering, schema, schemaläggning, arbetsschema, schemaprogram
  see: human resources software, time tracking

medical practice software:
  bg: софтуер за лекарски практики
  cs: software pro ordinace, ambulantní software
  da: lægesystem, lægepraksissystem
  de: Arztsoftware
  el: λογισμικό ιατρείου, πρόγραμμα ιατρείου
  en: medical practice software, GP software, practice software
  es: software para consultas médicas, software clínica, agenda médica, programa para clínicas
  et: perearstitarkvara, meditsiinitarkvara
  fi: vastaanotto-ohjelmisto
  fr: logiciel de cabinet médical, Doctolib, logiciel médecin, agenda médical
  ga: bogearraí cleachtais leighis
  hr: softver za ordinacije
  hu: orvosi szoftver, háziorvosi szoftver
  it: gestionale studio medico, agenda medico
  lt: gydytojo kabineto programa, medicinos programinė įranga
  lv: ārsta prakses programmatūra, medicīnas programmatūra
  mt: software mediku
  nl: praktijksoftware, huisartseninformatiesysteem, software voor huisartsen
  pl: program dla lekarzy, oprogramowanie medyczne, program do gabinetu
  pt: software para clínicas, software médico para clínicas, agenda médica, programa para clínicas
  ro: software medical, program pentru cabinete medicale, soft medical
  sk: ambulantný softvér, softvér pre lekárov
  sl: programska oprema za ordinacije
  sv: vårdcentralssystem, journalsystem för mottagning
  see: hospital information system, electronic health record

field service software:
  bg: управление на мобилни екипи, мобилни техници
  cs: řízení servisních techniků, servisní software
  da: field service, servicestyring
  de: Außendienstsoftware, Außendienst, Einsatzplanung
  el: διαχείριση συνεργείων πεδίου
  en: field service software, field service management, mobile workforce
  es: gestión de servicios de campo, partes de trabajo, técnicos de campo
  et: välitööde haldus, hooldustööde tarkvara
  fi: kenttähuolto, kenttätyön ohjaus, kenttähuollon
  fr: gestion des interventions, logiciel d'intervention, techniciens itinérants, planning d'intervention
  ga: bainistíocht seirbhíse allamuigh
  hr: upravljanje terenskim servisom, radni nalozi
  hu: terepi szolgáltatás, munkalapkezelés
  it: gestione interventi tecnici, assistenza sul campo
  lt: lauko darbuotojų valdymas, aptarnavimo komandų valdymas
  lv: izbraukuma servisa vadība, mobilo brigāžu vadība
  mt: ġestjoni tas-servizz fuq il-post
  nl: buitendienstsoftware, werkbonnen, field service
  pl: zarządzanie serwisem terenowym, zlecenia serwisowe
  pt: gestão de serviços de campo, ordens de trabalho, técnicos no terreno, folhas de obra
  ro: gestionarea intervențiilor, servicii pe teren
  sk: riadenie servisných technikov, servisný softvér
  sl: upravljanje terenskih storitev, delovni nalogi
  sv: fältservice, arbetsordersystem
  see: business software, maintenance

cloud broker:
  bg: облачен брокер, сравнение на облачни услуги
  cs: zprostředkovatel cloudu, srovnání cloudů
  da: cloudmægler, sammenligning af cloududbydere
  de: Cloud-Broker, Cloud-Vergleich
  el: μεσίτης cloud, σύγκριση παρόχων cloud, σύγκριση cloud
  en: cloud broker, cloud brokerage, cloud comparison
  es: intermediario de nube, comparativa de nubes
  et: pilvevahendaja, pilveteenuste võrdlus
  fi: pilvivälittäjä, pilvipalvelujen vertailu
  fr: courtier cloud, comparateur cloud
  ga: bróicéir néil, comparáid néalseirbhísí
  hr: posrednik za usluge u oblaku, usporedba oblaka
  hu: felhőbróker, felhőszolgáltatók összehasonlítása
  it: broker cloud, confronto cloud
  lt: debesijos brokeris, debesijos paslaugų palyginimas
  lv: mākoņpakalpojumu starpnieks, mākoņpakalpojumu salīdzinājums
  mt: sensar tal-cloud, paragun tal-cloud
  nl: cloudmakelaar, cloudvergelijking
  pl: broker chmury, porównanie chmur
  pt: corretor de nuvem, comparação de nuvens
  ro: broker cloud, comparație cloud
  sk: cloudový broker, porovnanie cloudov
  sl: posrednik oblačnih storitev, primerjava oblakov
  sv: molnmäklare, jämförelse av molntjänster
  see: cloud provider, digital marketplace, multicloud

front-end and back-end:
  bg: фронтенд, бекенд, JavaScript
  cs: frontend, backend, JavaScript
  da: frontend, backend, JavaScript, front-end, back-end, React
  de: Frontend, Backend, JavaScript, React, Front-End
  el: frontend, backend, JavaScript, web development
  en: front-end, back-end, full-stack, JavaScript
  es: frontend, backend, JavaScript, front-end, back-end, PHP, full stack
  et: esirakendus, tagarakendus, JavaScript, veebiprogrammeerimine, esirakendused, tagarakendused, veebiprogrammeerimise
  fi: frontend, backend, JavaScript, front-end, back-end, React
  fr: frontend, backend, JavaScript, front-end, back-end, PHP, fullstack
  ga: frontend, backend, JavaScript
  hr: frontend, backend, JavaScript
  hu: frontend, backend, JavaScript, front-end, back-end, React
  it: frontend, backend, JavaScript, front-end, back-end, full stack, PHP
  lt: frontend, backend, JavaScript, web programavimas
  lv: frontend, backend, JavaScript, web programmēšana
  mt: frontend, backend, JavaScript
  nl: frontend, backend, JavaScript, front-end, back-end, React
  pl: frontend, backend, JavaScript
  pt: frontend, backend, JavaScript, front-end, back-end, PHP, full stack
  ro: frontend, backend, JavaScript, front-end, back-end, PHP, full stack
  sk: frontend, backend, JavaScript
  sl: frontend, backend, JavaScript
  sv: frontend, backend, JavaScript, front-end, back-end, React
  see: web design, software development

instance type:
  bg: тип инстанция, размер на виртуална машина
  cs: typ instance, velikost virtuálního stroje
  da: instanstype, størrelse på virtuel maskine
  de: Instanztyp, Instanz, VM-Größe
  el: τύπος στιγμιοτύπου, μέγεθος εικονικής μηχανής
  en: instance type, cloud instance, VM size, flavor
  es: tipo de instancia, tamaño de máquina virtual
  et: virtuaalmasina suurus, instantsi tüüp
  fi: instanssityyppi, virtuaalikoneen koko
  fr: type d'instance, instance cloud, gabarit de machine
  ga: cineál ásc, méid meaisín fhíorúil
  hr: vrsta instance, veličina virtualnog stroja
  hu: példánytípus, virtuális gép mérete
  it: tipo di istanza, istanza cloud
  lt: egzemplioriaus tipas, virtualiosios mašinos dydis
  lv: instances tips, virtuālās mašīnas izmērs
  mt: tip ta' istanza, daqs tal-magna virtwali
  nl: instancetype, cloudinstance, VM-grootte
  pl: typ instancji, instancja w chmurze, rozmiar maszyny wirtualnej
  pt: tipo de instância, instância na nuvem
  ro: tip de instanță, instanță cloud
  sk: typ inštancie, veľkosť virtuálneho stroja
  sl: vrsta instance, velikost navideznega stroja
  sv: instanstyp, storlek på virtuell maskin
  see: virtual machine, infrastructure as a service

public computer:
  bg: компютър за обществено ползване, интернет клуб
  cs: veřejný počítač, internetová kavárna, internetových kaváren
  da: offentlig computer, internetcafé
  de: öffentlicher Computer, Internetcafé, Internetplatz
  el: δημόσιος υπολογιστής, ίντερνετ καφέ
  en: public computer, internet café, computer room
  es: ordenador público, cibercafé, aula de informática, locutorio, telecentro
  et: avalik arvuti, avalik internetipunkt, internetikohvik
  fi: asiakaskone, yleisökone, nettikahvila
  fr: ordinateur public, cybercafé, espace public numérique, cyber-base, accès ordinateur
  ga: ríomhaire poiblí, caife idirlín
  hr: javno računalo, internet kafić
  hu: nyilvános számítógép, internetkávézó
  it: computer pubblico, internet point
  lt: viešasis kompiuteris, viešoji interneto prieiga, interneto kavinė
  lv: publiskais dators, interneta kafejnīca
  mt: kompjuter pubbliku, internet café
  nl: openbare computer, internetcafé
  pl: publiczny komputer, kawiarenka internetowa, internet w bibliotece, kawiarenek internetowych
  pt: computador público, espaço internet, cibercafé
  ro: calculator public, internet café
  sk: verejný počítač, internetová kaviareň
  sl: javni računalnik, internetna kavarna, e-točka
  sv: allmän dator, publik dator, internetkafé, låna dator
  see: public wifi, library, digital divide

website builder:
  bg: конструктор на сайтове, създаване на сайт, Wix, направи си сайт
  cs: tvorba webu zdarma, editor webových stránek, Wix, Webnode
  da: hjemmesideprogram, lav egen hjemmeside, Wix, hjemmesidebygger
  de: Homepage-Baukasten, Website-Baukasten, Website-Builder, Homepage erstellen, Wix, Jimdo
  el: κατασκευή ιστοσελίδας χωρίς κώδικα, εργαλείο δημιουργίας ιστοσελίδων, φτιάξε ιστοσελίδα, Wix
  en: website builder, site builder, WordPress, build a website, Wix, make a website, Squarespace
  es: creador de páginas web, constructor de sitios web, crear web, Wix, hacer una web
  et: kodulehe tegemine, kodulehe tööriist, tee ise koduleht, Wix
  fi: kotisivukone, kotisivutyökalu, Wix, tee kotisivut
  fr: créateur de site web, création de site internet, créer un site, Wix, site vitrine, création de sites
  ga: tógálaí suíomhanna gréasáin
  hr: alat za izradu web stranica, Wix
  hu: honlapszerkesztő, weboldalkészítő, Wix, honlapot készíteni
  it: creatore di siti web, crea sito web, Wix, costruire un sito
  lt: svetainių kūrimo įrankis, svetainių konstruktorius, pasidaryk svetainę, Wix
  lv: mājaslapu veidotājs, mājaslapas izveide, izveido mājaslapu, Wix, mājaslapas izveižu
  mt: għodda għall-ħolqien ta' siti web
  nl: websitebouwer, website maken, Wix, sitebuilder, zelf website maken
  pl: kreator stron internetowych, kreator www, Wix, zrób stronę
  pt: criador de sites, construtor de sites, Wix, site grátis
  ro: constructor de site-uri, creare site web, site gratuit, Wix, creez site
  sk: tvorba webu zdarma, editor webových stránok, Wix, Webnode
  sl: orodje za izdelavo spletnih strani, Wix
  sv: hemsideverktyg, skapa hemsida, Wix, bygga egen hemsida
  see: web hosting, content management system, website
