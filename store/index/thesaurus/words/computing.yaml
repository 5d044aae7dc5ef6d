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
  nl: cloudcomputing, clouddiensten, cloud, in de cloud, cloudoplossing, cloudplatform
  pl: chmura obliczeniowa, usługi chmurowe, ?chmura, cloud, cloud computing, chmury obliczeniowej, w chmurze
  pt: computação em nuvem, serviços em nuvem, ?nuvem, cloud, serviços cloud
  ro: cloud computing, servicii cloud, cloud, nor informatic, serviciu cloud
  sk: cloud computing, cloudové služby, cloud, v cloude, cloudový
  sl: računalništvo v oblaku, storitve v oblaku, ?oblak, cloud, oblačne storitve, oblačno računalništvo, v oblaku
  sv: molntjänster, molnbaserade tjänster, ?moln, molnet, cloud, molnlösning
  see: cloud provider, infrastructure as a service, hosting, virtual machine

cloud provider:
  bg: доставчик на облачни услуги, облачен доставчик, клауд доставчик
  cs: poskytovatel cloudu, poskytovatel cloudových služeb, cloudová firma
  da: cloududbyder, cloudleverandør, cloudoperatør
  de: Cloud-Anbieter, Cloudanbieter, Cloud-Provider
  el: πάροχος cloud, πάροχος υπηρεσιών νέφους, cloud provider
  en: cloud provider, cloud service provider, CSP, cloud host, cloud company
  es: proveedor de nube, proveedor cloud
  et: pilveteenuse pakkuja, pilveteenuse osutaja
  fi: pilvipalveluntarjoaja, pilvitoimittaja, pilvioperaattori
  fr: fournisseur cloud, fournisseur de services cloud, hébergeur cloud
  ga: soláthraí néalseirbhísí, soláthraí néil, cuideachta néil
  hr: pružatelj usluga u oblaku, davatelj usluga u oblaku, cloud provider
  hu: felhőszolgáltató, cloud szolgáltató
  it: fornitore cloud, provider cloud
  lt: debesijos paslaugų teikėjas, debesų paslaugų teikėjas, debesijos tiekėjas
  lv: mākoņpakalpojumu sniedzējs, mākoņa pakalpojumu sniedzējs, mākoņa piegādātājs
  mt: fornitur tas-servizzi tal-cloud, fornitur tal-cloud
  nl: cloudprovider, cloudaanbieder, cloudleverancier
  pl: dostawca chmury, dostawca usług chmurowych, operator chmury, firma chmurowa
  pt: fornecedor de nuvem, prestador de serviços em nuvem, fornecedor cloud, provedor de nuvem
  ro: furnizor de cloud, furnizor de servicii cloud
  sk: poskytovateľ cloudu, poskytovateľ cloudových služieb, cloudová firma
  sl: ponudnik storitev v oblaku, ponudnik oblaka, oblačni ponudnik
  sv: molnleverantör, molntjänstleverantör, molnoperatör
  see: cloud computing, IT service provider, hyperscaler, AWS

hyperscaler:
  bg: hyperscaler
  cs: hyperscaler
  da: hyperscaler
  de: hyperscaler
  el: hyperscaler
  en: hyperscaler
  es: hyperscaler
  et: hyperscaler
  fi: hyperscaler
  fr: hyperscaler
  ga: hyperscaler
  hr: hyperscaler
  hu: hyperscaler
  it: hyperscaler
  lt: hyperscaler
  lv: hyperscaler
  mt: hyperscaler
  nl: hyperscaler
  pl: hyperscaler
  pt: hyperscaler
  ro: hyperscaler
  sk: hyperscaler
  sl: hyperscaler
  sv: hyperscaler
  see: cloud provider
  broader: cloud provider

AWS:
  bg: AWS, Amazon Web Services
  cs: AWS, Amazon Web Services
  da: AWS, Amazon Web Services
  de: AWS, Amazon Web Services
  el: AWS, Amazon Web Services
  en: AWS, Amazon Web Services
  es: AWS, Amazon Web Services
  et: AWS, Amazon Web Services
  fi: AWS, Amazon Web Services
  fr: AWS, Amazon Web Services
  ga: AWS, Amazon Web Services
  hr: AWS, Amazon Web Services
  hu: AWS, Amazon Web Services
  it: AWS, Amazon Web Services
  lt: AWS, Amazon Web Services
  lv: AWS, Amazon Web Services
  mt: AWS, Amazon Web Services
  nl: AWS, Amazon Web Services
  pl: AWS, Amazon Web Services
  pt: AWS, Amazon Web Services
  ro: AWS, Amazon Web Services
  sk: AWS, Amazon Web Services
  sl: AWS, Amazon Web Services
  sv: AWS, Amazon Web Services
  see: cloud provider
  broader: cloud provider

Microsoft Azure:
  bg: Microsoft Azure, ?Azure
  cs: Microsoft Azure, ?Azure
  da: Microsoft Azure, ?Azure
  de: Microsoft Azure, ?Azure
  el: Microsoft Azure, ?Azure
  en: Microsoft Azure, ?Azure
  es: Microsoft Azure, ?Azure
  et: Microsoft Azure, ?Azure
  fi: Microsoft Azure, ?Azure
  fr: Microsoft Azure, ?Azure
  ga: Microsoft Azure, ?Azure
  hr: Microsoft Azure, ?Azure
  hu: Microsoft Azure, ?Azure
  it: Microsoft Azure, ?Azure
  lt: Microsoft Azure, ?Azure
  lv: Microsoft Azure, ?Azure
  mt: Microsoft Azure, ?Azure
  nl: Microsoft Azure, ?Azure
  pl: Microsoft Azure, ?Azure
  pt: Microsoft Azure, ?Azure
  ro: Microsoft Azure, ?Azure
  sk: Microsoft Azure, ?Azure
  sl: Microsoft Azure, ?Azure
  sv: Microsoft Azure, ?Azure
  see: cloud provider
  broader: cloud provider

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
  broader: cloud computing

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
  see: cloud computing, hybrid cloud, on premises, public cloud
  broader: cloud computing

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
  see: cloud computing, multicloud, private cloud, public cloud
  broader: cloud computing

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
  see: hybrid cloud, cloud computing, cloud management platform, cloud broker
  broader: cloud computing

sovereign cloud:
  bg: суверенен облак, европейски облак
  cs: suverénní cloud, národní cloud, evropský cloud
  da: suveræn cloud, europæisk cloud, sovereign cloud
  de: souveräne Cloud, europäische Cloud, EU-Cloud, Sovereign Cloud
  el: κυρίαρχο νέφος, ευρωπαϊκό νέφος, κυρίαρχο cloud, ευρωπαϊκό cloud, εθνικό cloud
  en: sovereign cloud, European cloud, trusted cloud, EU cloud, sovereign hosting, national cloud
  es: nube soberana, nube europea, cloud soberana, cloud europeo
  et: suveräänne pilv, Euroopa pilv, Euroopa pilveteenus
  fi: suvereeni pilvi, eurooppalainen pilvi
  fr: cloud souverain, cloud de confiance, cloud européen, hébergement souverain
  ga: néal ceannasach, néal Eorpach
  hr: suvereni oblak, europski oblak
  hu: szuverén felhő, európai felhő
  it: cloud sovrano, cloud europeo, cloud nazionale
  lt: suvereni debesija, Europos debesija, Europos debesis
  lv: suverēnais mākonis, Eiropas mākonis
  mt: cloud sovran, cloud Ewropew
  nl: soevereine cloud, Europese cloud, sovereign cloud
  pl: suwerenna chmura, chmura europejska, chmura narodowa
  pt: nuvem soberana, nuvem europeia, cloud soberana, cloud europeia
  ro: cloud suveran, cloud european
  sk: suverénny cloud, európsky cloud
  sl: suvereni oblak, evropski oblak
  sv: suverän molntjänst, suveränt moln, europeiskt moln, sovereign cloud
  see: cloud computing, digital sovereignty, government cloud, data residency, European provider, data sovereignty
  broader: cloud computing
  see bg: български облак
  see cs: český cloud
  see da: dansk cloud
  see de: deutsche Cloud
  see es: nube española
  see fi: suomalainen pilvi, kotimainen pilvi
  see fr: cloud français
  see hr: CDU, hrvatski oblak
  see hu: magyar felhőszolgáltatás
  see it: cloud italiano, PSN, Polo Strategico Nazionale
  see lt: Lietuviška debesija
  see pl: polska chmura
  see pt: nuvem portuguesa
  see ro: cloud românesc
  see sk: slovenský cloud
  see sl: slovenski oblak
  see sv: svenskt moln

government cloud:
  bg: държавен облак
  cs: vládní cloud
  da: statslig cloud
  de: Bundescloud, Verwaltungscloud
  el: κυβερνητικό νέφος
  en: government cloud
  es: nube gubernamental
  et: riigipilv
  fi: valtion pilvi
  fr: cloud gouvernemental
  ga: néal rialtais
  hr: državni oblak
  hu: kormányzati felhő, állami felhő
  it: cloud della pubblica amministrazione
  lt: valstybės debesija
  lv: valsts mākonis
  mt: cloud tal-gvern
  nl: rijkscloud, overheidscloud
  pl: chmura rządowa
  pt: nuvem governamental
  ro: cloud guvernamental
  sk: vládny cloud
  sl: državni oblak
  sv: statligt moln
  see: sovereign cloud, e-government, cloud security certification, for the public sector, public sector software
  broader: cloud computing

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
  fr: souveraineté numérique, ?souveraineté, ?souverain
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
  see fr: dépendance aux GAFAM

vendor lock-in:
  bg: зависимост от доставчик, обвързване с доставчик
  cs: závislost na dodavateli, vendor lock-in, uzamčení u dodavatele
  da: leverandørafhængighed, vendor lock-in, lock-in, leverandørbinding, afhængighed af leverandør
  de: Anbieterabhängigkeit, Vendor-Lock-in, Herstellerbindung, Lock-in, ?Abhängigkeit
  el: εξάρτηση από προμηθευτή, εγκλωβισμός σε πάροχο, vendor lock-in, κλείδωμα σε προμηθευτή
  en: vendor lock-in, lock-in, supplier dependency, vendor dependency
  es: dependencia del proveedor, vendor lock-in, ?cautividad, cliente cautivo
  et: tarnijasõltuvus, müüjalukustus, vendor lock-in
  fi: toimittajaloukku, toimittajariippuvuus, lukkiutuminen, vendor lock-in, toimittajariippuvuuden, lukkiutumisen
  fr: dépendance fournisseur, enfermement propriétaire, lock-in, verrouillage propriétaire, dépendance technologique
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
  see: interoperability, digital sovereignty, cloud migration, provider switching
  see fr: réversibilité

infrastructure as a service:
  bg: инфраструктура като услуга, IaaS
  cs: infrastruktura jako služba, IaaS
  da: infrastruktur som tjeneste, IaaS, cloudinfrastruktur
  de: Infrastructure as a Service, IaaS, Cloud-Infrastruktur, Infrastruktur mieten
  el: υποδομή ως υπηρεσία, IaaS, υποδομές cloud
  en: infrastructure as a service, IaaS, cloud infrastructure
  es: infraestructura como servicio, IaaS
  et: taristu teenusena, IaaS
  fi: infrastruktuuri palveluna, IaaS, pilvi-infrastruktuuri
  fr: infrastructure en tant que service, IaaS, infrastructure cloud, infrastructure à la demande
  ga: bonneagar mar sheirbhís, IaaS
  hr: infrastruktura kao usluga, IaaS
  hu: infrastruktúra mint szolgáltatás, IaaS, felhőinfrastruktúra, felhőinfrastruktúrai
  it: infrastruttura come servizio, IaaS
  lt: infrastruktūra kaip paslauga, IaaS
  lv: infrastruktūra kā pakalpojums, IaaS
  mt: infrastruttura bħala servizz, IaaS
  nl: infrastructuur als dienst, IaaS, cloudinfrastructuur
  pl: infrastruktura jako usługa, IaaS, infrastruktura w chmurze
  pt: infraestrutura como serviço, IaaS
  ro: infrastructură ca serviciu, IaaS
  sk: infraštruktúra ako služba, IaaS
  sl: infrastruktura kot storitev, IaaS
  sv: infrastruktur som tjänst, IaaS, molninfrastruktur
  see: cloud computing, virtual machine, server
  broader: cloud computing

platform as a service:
  bg: платформа като услуга, PaaS
  cs: platforma jako služba, PaaS
  da: platform som tjeneste, PaaS
  de: Platform as a Service, PaaS, Plattform als Dienst
  el: πλατφόρμα ως υπηρεσία, PaaS
  en: platform as a service, PaaS, application platform
  es: plataforma como servicio, PaaS
  et: platvorm teenusena, PaaS
  fi: alusta palveluna, sovellusalusta, PaaS
  fr: plateforme en tant que service, PaaS, plateforme à la demande
  ga: ardán mar sheirbhís, PaaS
  hr: platforma kao usluga, PaaS
  hu: platform mint szolgáltatás, PaaS
  it: piattaforma come servizio, PaaS
  lt: platforma kaip paslauga, PaaS
  lv: platforma kā pakalpojums, PaaS
  mt: pjattaforma bħala servizz, PaaS
  nl: platform als dienst, PaaS
  pl: platforma jako usługa, PaaS, platforma w chmurze
  pt: plataforma como serviço, PaaS
  ro: platformă ca serviciu, PaaS
  sk: platforma ako služba, PaaS
  sl: platforma kot storitev, PaaS
  sv: plattform som tjänst, PaaS
  see: cloud computing, serverless computing, container orchestration
  see da: udviklingsplatform
  see de: Entwicklungsplattform
  see el: πλατφόρμα cloud
  see fi: kehitysalusta
  see fr: hébergement d'applications
  see hu: fejlesztői platform
  see nl: ontwikkelplatform
  see sv: utvecklingsplattform
  broader: cloud computing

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
  broader: cloud computing

serverless computing:
  bg: безсървърни изчисления, функция като услуга, FaaS, serverless
  cs: serverless, bezserverové výpočty, FaaS
  da: serverless, serverløs databehandling, FaaS
  de: Serverless, serverloses Computing, FaaS, serverlos
  el: υπολογιστική χωρίς διακομιστή, serverless, FaaS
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
  pl: przetwarzanie bezserwerowe, serverless, FaaS, funkcje bezserwerowe, bezserwerowe
  pt: computação sem servidor, serverless, FaaS
  ro: calcul fără server, serverless, FaaS
  sk: serverless, bezserverové výpočty, FaaS
  sl: brezstrežniško računalništvo, serverless, FaaS
  sv: serverlös, serverless, FaaS
  see: platform as a service, cloud computing
  broader: cloud computing
  see de: Lambda, Cloud Functions
  see el: lambda

server:
  bg: сървър, сървъри, сървърен, server, сървърни
  cs: server, servery, serverový
  da: server, servere
  de: Server, Serversystem
  el: διακομιστής, εξυπηρετητής, server, σέρβερ, servers
  en: server
  es: servidor, servidor de empresa
  et: server
  fi: palvelin, serveri, palvelimet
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
  ro: server, servere
  sk: server, servery, serverový
  sl: strežnik, server, strežniški, serverji
  sv: server, servrar, serverlösning
  see: dedicated server, virtual machine, hosting
  see et: serveriteenus, serveriteenused
  see fi: palvelintila
  see sv: serverdrift

dedicated server:
  bg: нает сървър, самостоятелен сървър, физически сървър, dedicated server
  cs: dedikovaný server, fyzický server, bare metal, dedikáč
  da: dedikeret server, fysisk server, bare metal
  de: dedizierter Server, Root-Server, Bare Metal, Dedicated Server
  el: αποκλειστικός διακομιστής, dedicated server, αποκλειστικός server
  en: dedicated server, bare metal, physical server, root server
  es: servidor dedicado, servidor físico, bare metal, baremetal
  et: pühendatud server, füüsiline server, dedicated server
  fi: dedikoitu palvelin, fyysinen palvelin, bare metal
  fr: serveur dédié, serveur physique, bare metal, baremetal
  ga: freastalaí tiomnaithe, freastalaí fisiciúil
  hr: namjenski poslužitelj, fizički poslužitelj, dedicirani server, dedicated server, bare metal
  hu: dedikált szerver, fizikai szerver, bare metal
  it: server dedicato, server fisico, bare metal, baremetal
  lt: dedikuotas serveris, fizinis serveris, dedikuoti serveriai
  lv: dedicētais serveris, fiziskais serveris, dedicated serveris
  mt: server iddedikat, server fiżiku
  nl: dedicated server, fysieke server, bare metal
  pl: serwer dedykowany, serwer fizyczny, dedyk, bare metal
  pt: servidor dedicado, servidor físico, bare metal, baremetal
  ro: server dedicat, server fizic, servere dedicate, bare metal
  sk: dedikovaný server, fyzický server, bare metal
  sl: namenski strežnik, fizični strežnik, bare metal, fizični server
  sv: dedikerad server, fysisk server, bare metal
  see: server, hosting, colocation, virtual machine, game server
  broader: server
  see bg: сървър под наем, наем на сървър
  see cs: pronájem serveru
  see da: egen server, leje server
  see de: Mietserver, eigener Server, Server mieten
  see et: rendiserver, serverirent, serverirendi
  see fi: oma palvelin, vuokrapalvelin, vuokrapalvelimen
  see hr: najam servera
  see hu: saját szerver, szerverbérlés
  see lt: serverių nuoma
  see lv: serveru noma
  see nl: eigen server, server huren
  see sk: prenájom servera
  see sl: najem strežnika
  see sv: egen server, hyra server

virtual machine:
  bg: виртуална машина, виртуален сървър, VM, VPS, виртуални сървъри, виртуалка
  cs: virtuální stroj, virtuální server, VM, VPS, virtuálka, virtuály
  da: virtuel maskine, virtuel server, VM, VPS, virtual machine, cloudserver
  de: virtuelle Maschine, virtueller Server, VM, VPS, VMs, vServer, VServer mieten, Cloud-Server
  el: εικονική μηχανή, εικονικός διακομιστής, VM, VPS, VPS server, virtual machine
  en: virtual machine, virtual server, VM, VPS, VMs, virtual private server, cloud server, cloud instance
  es: máquina virtual, servidor virtual, VM, VPS, servidor privado virtual
  et: virtuaalmasin, virtuaalserver, VM, VPS
  fi: virtuaalikone, virtuaalipalvelin, VM, VPS, virtuaalipalvelimet, virtual machine, pilvipalvelin, pilvipalvelimen
  fr: machine virtuelle, serveur virtuel, VM, VPS, serveur privé virtuel, instance cloud
  ga: meaisín fíorúil, freastalaí fíorúil, VM, VPS, meaisíní fíorúla
  hr: virtualni stroj, virtualni poslužitelj, VM, VPS, virtualka, virtualni server
  hu: virtuális gép, virtuális szerver, VM, VPS, VPS-bérlés, felhőszerver
  it: macchina virtuale, server virtuale, VM, VPS, VM cloud, server privato virtuale, istanza cloud
  lt: virtualioji mašina, virtualus serveris, VM, VPS, virtualūs serveriai
  lv: virtuālā mašīna, virtuālais serveris, VM, VPS, virtuālie serveri
  mt: magna virtwali, server virtwali, VM, VPS, virtual machine
  nl: virtuele machine, virtuele server, VM, VPS, virtuele machines, virtual machine, vserver, cloudserver, cloudinstance
  pl: maszyna wirtualna, serwer wirtualny, VM, VPS, wirtualka, wirtualne maszyny, serwer VPS, instancja w chmurze
  pt: máquina virtual, servidor virtual, VM, VPS, máquinas virtuais, servidor privado virtual, instância na nuvem
  ro: mașină virtuală, server virtual, VM, VPS, servere virtuale, server VPS, instanță cloud
  sk: virtuálny stroj, virtuálny server, VM, VPS, virtuálka
  sl: navidezni stroj, virtualni strežnik, VM, VPS, virtualka, virtualni stroj, navidezni strežnik
  sv: virtuell maskin, virtuell server, VM, VPS, virtuella servrar, VPS-server, molnserver
  see: infrastructure as a service, server, virtualization, instance type, dedicated server, cloud computing
  broader: server

virtualization:
  bg: виртуализация
  cs: virtualizace, virtualizovat
  da: virtualisering, virtualisere
  de: Virtualisierung, virtualisieren
  el: εικονικοποίηση, virtualization
  en: virtualization, virtualisation
  es: virtualización, virtualizar
  et: virtualiseerimine, virtualiseerima, virtualiseerimise
  fi: virtualisointi, virtualisoida, virtualisoinnin
  fr: virtualisation
  ga: fíorúlú, fíorúlaithe
  hr: virtualizacija
  hu: virtualizáció, virtualizálás
  it: virtualizzazione
  lt: virtualizacija, virtualizavimas
  lv: virtualizācija, virtualizēšana
  mt: virtwalizzazzjoni
  nl: virtualisatie, virtualiseren
  pl: wirtualizacja, wirtualizować
  pt: virtualização, virtualizar
  ro: virtualizare
  sk: virtualizácia
  sl: virtualizacija
  sv: virtualisering, virtualisera
  see: virtual machine, hypervisor, VMware, Proxmox, server

hypervisor:
  bg: хипервайзор
  cs: hypervizor
  da: hypervisor
  de: Hypervisor
  el: hypervisor
  en: hypervisor
  es: hipervisor
  et: hüperviisor
  fi: hypervisor
  fr: hyperviseur
  ga: hipearmhaoirseoir, hipearmhaoirseoirí, hipearmhaoirseora
  hr: hipervizor
  hu: hipervizor
  it: hypervisor
  lt: hipervizorius
  lv: hipervizors
  mt: hypervisor
  nl: hypervisor
  pl: hipernadzorca, hypervisor
  pt: hipervisor
  ro: hipervizor
  sk: hypervízor
  sl: hipervizor
  sv: hypervisor
  see: virtualization, VMware, Proxmox
  broader: virtualization

VMware:
  bg: VMware
  cs: VMware
  da: VMware
  de: VMware
  el: VMware
  en: VMware
  es: VMware
  et: VMware
  fi: VMware
  fr: VMware
  ga: VMware
  hr: VMware
  hu: VMware
  it: VMware
  lt: VMware
  lv: VMware
  mt: VMware
  nl: VMware
  pl: VMware
  pt: VMware
  ro: VMware
  sk: VMware
  sl: VMware
  sv: VMware
  see: virtualization, hypervisor, virtual machine, Proxmox
  broader: virtualization

Proxmox:
  bg: Proxmox
  cs: Proxmox
  da: Proxmox
  de: Proxmox
  el: Proxmox
  en: Proxmox
  es: Proxmox
  et: Proxmox
  fi: Proxmox
  fr: Proxmox
  ga: Proxmox
  hr: Proxmox
  hu: Proxmox
  it: Proxmox
  lt: Proxmox
  lv: Proxmox
  mt: Proxmox
  nl: Proxmox
  pl: Proxmox
  pt: Proxmox
  ro: Proxmox
  sk: Proxmox
  sl: Proxmox
  sv: Proxmox
  see: virtualization, hypervisor, virtual machine, VMware
  broader: virtualization

software container:
  bg: софтуерен контейнер, контейнеризация, ?контейнер
  cs: kontejnerizace, softwarový kontejner, ?kontejner
  da: softwarecontainer, containerteknologi, ?container
  de: Software-Container, Containerisierung, ?Container
  el: κοντέινερ λογισμικού, ?κοντέινερ, container, containers
  en: software container, containerization, ?container
  es: contenedor de software, contenerización, ?contenedor
  et: tarkvarakonteiner, konteineriseerimine, ?konteiner, container, konteineriseerimise
  fi: ohjelmistokontti, konttiteknologia, ?kontti
  fr: conteneur logiciel, conteneurisation, ?conteneur, container
  ga: coimeádán bogearraí, ?coimeádán, coimeádáin bogearraí, ?coimeádáin
  hr: softverski kontejner, kontejnerizacija, ?kontejner
  hu: szoftverkonténer, konténerizáció, ?konténer
  it: container software, containerizzazione, ?container, containers, contenitori software
  lt: programinis konteineris, konteinerizacija, ?konteineris, konteineriai, konteinerizavimas
  lv: programmatūras konteiners, konteinerizācija, ?konteiners
  mt: container tas-software, ?container
  nl: softwarecontainer, containerisatie, ?container
  pl: kontener aplikacji, konteneryzacja, ?kontener
  pt: contentor de software, ?contentor, contêiner, containers
  ro: container software, containerizare, ?container, containere
  sk: kontajnerizácia, softvérový kontajner, ?kontajner
  sl: programski vsebnik, kontejnerizacija, ?vsebnik, kontejner za aplikacije
  sv: programvarucontainer, containerteknik, ?container, containrar
  see: container orchestration, virtual machine, Docker, Podman, Kubernetes
  see en: container hosting

Docker:
  bg: Docker
  cs: Docker
  da: Docker, Docker-container
  de: Docker, Docker-Container
  el: Docker
  en: Docker
  es: Docker, contenedores Docker
  et: Docker
  fi: Docker, Docker-kontti
  fr: Docker, conteneurs Docker
  ga: Docker
  hr: Docker
  hu: Docker, Docker-konténer
  it: Docker
  lt: Docker
  lv: Docker
  mt: Docker
  nl: Docker, Docker-container
  pl: Docker
  pt: Docker
  ro: Docker
  sk: Docker
  sl: Docker
  sv: Docker, Docker-container
  see: software container, Podman, Kubernetes, container orchestration, container registry
  broader: software container

Podman:
  bg: Podman
  cs: Podman
  da: Podman
  de: Podman
  el: Podman
  en: Podman
  es: Podman
  et: Podman
  fi: Podman
  fr: Podman
  ga: Podman
  hr: Podman
  hu: Podman
  it: Podman
  lt: Podman
  lv: Podman
  mt: Podman
  nl: Podman
  pl: Podman
  pt: Podman
  ro: Podman
  sk: Podman
  sl: Podman
  sv: Podman
  see: software container, Docker
  broader: software container

container orchestration:
  bg: оркестрация на контейнери
  cs: orchestrace kontejnerů
  da: containerorkestrering
  de: Container-Orchestrierung
  el: ενορχήστρωση κοντέινερ, ορχήστρωση κοντέινερ
  en: container orchestration
  es: orquestación de contenedores
  et: konteinerite orkestreerimine, konteinerite orkestreerimise
  fi: konttien orkestrointi
  fr: orchestration de conteneurs
  ga: ceolfhoireann coimeádán
  hr: orkestracija kontejnera
  hu: konténer-orkesztráció
  it: orchestrazione di container
  lt: konteinerių orkestravimas
  lv: konteineru orķestrēšana
  mt: orkestrazzjoni tal-containers
  nl: containerorkestratie
  pl: orkiestracja kontenerów
  pt: orquestração de contentores, orquestração de contêineres
  ro: orchestrarea containerelor
  sk: orchestrácia kontajnerov
  sl: orkestracija vsebnikov
  sv: containerorkestrering
  see: Kubernetes, software container, platform as a service, Docker
  broader: software container

Kubernetes:
  bg: Kubernetes, K8s
  cs: Kubernetes, K8s
  da: Kubernetes, K8s
  de: Kubernetes, K8s
  el: Kubernetes, K8s
  en: Kubernetes, K8s, managed Kubernetes
  es: Kubernetes, K8s, Kubernetes gestionado, clúster Kubernetes
  et: Kubernetes, K8s
  fi: Kubernetes, K8s
  fr: Kubernetes, K8s, Kubernetes managé, cluster Kubernetes
  ga: Kubernetes, K8s
  hr: Kubernetes, K8s
  hu: Kubernetes, K8s
  it: Kubernetes, K8s, cluster Kubernetes, Kubernetes gestito
  lt: Kubernetes, K8s
  lv: Kubernetes, K8s
  mt: Kubernetes, K8s
  nl: Kubernetes, K8s
  pl: Kubernetes, K8s, klaster Kubernetes
  pt: Kubernetes, K8s, cluster Kubernetes
  ro: Kubernetes, K8s, cluster Kubernetes
  sk: Kubernetes, K8s
  sl: Kubernetes, K8s
  sv: Kubernetes, K8s
  see: container orchestration, software container, Docker
  broader: container orchestration

hosting:
  bg: хостинг, хоствам, hosting
  cs: hosting, serverhosting, ?hostování, hosting serveru
  da: hosting, hostingudbyder, hostingfirma
  de: Hosting, Hoster, gehostet
  el: φιλοξενία, hosting, φιλοξενία δεδομένων, χόστινγκ
  en: hosting, hosting provider, hosting company
  es: alojamiento informático, hosting, ?alojamiento, hospedaje, alojamiento de servidores
  et: serverimajutus, hosting, majutusteenus, majutusteenused
  fi: hosting, hostaus, palvelintilan vuokraus, hostauksen
  fr: hébergement informatique, hébergeur, ?hébergement
  ga: óstáil, óstáil sonraí, hosting, óstála
  hr: hosting, usluge hostinga, ?udomljavanje
  hu: hosting, tárhelyszolgáltató, hoszting, szerverhoszting
  it: hosting, servizi di hosting, ospitare
  lt: priegloba, hostingas, talpinimas
  lv: hostings, mitināšana, izvietošana serverī
  mt: hosting, servizz ta' hosting
  nl: hosting, hostingprovider, hosten, gehost, hostingbedrijf, hostingbedrijven
  pl: hosting, usługi hostingowe, hostować
  pt: hosting, alojamento informático, alojamento de servidores, hospedagem, ?hospedar
  ro: găzduire, hosting, găzduire servere
  sk: hosting, hostovanie
  sl: hosting, gostovanje v podatkovnem centru, ?gostovanje
  sv: hosting, hosta
  see: web hosting, server, data centre, cloud computing, dedicated server
  see fi: ylläpitopalvelu
  see ga: óstach
  see pl: host
  see sv: drift av servrar, driftpartner

web hosting:
  bg: уеб хостинг, хостинг на сайт, хостинг за сайт, хостинг план
  cs: webhosting, hosting webu, hosting stránek
  da: webhotel, webhosting, webplads
  de: Webhosting, Webspace, Website hosten, Webhoster, Webspace mieten, Webpaket
  el: φιλοξενία ιστοσελίδων, web hosting, φιλοξενία site
  en: web hosting, website hosting, webspace, webhosting, host a website
  es: alojamiento web, hospedaje web, hosting web, alojar página web
  et: veebimajutus, kodulehe majutus, veebihosting, hostimine, hostimise, veebiserveri majutus
  fi: webhotelli, verkkosivujen hosting, webhosting, kotisivutila, verkkosivutila
  fr: hébergement web, hébergement de site, hébergeur web
  ga: óstáil gréasáin, óstáil suíomh gréasáin, óstáil suímh
  hr: web hosting, udomljavanje web stranica, hosting stranica, webhosting
  hu: webtárhely, tárhely, weboldal tárhely, webhoszting, tárhelybérlés
  it: hosting web, spazio web, hosting sito
  lt: svetainių talpinimas, interneto svetainių priegloba, svetainės priegloba, svetainių hostingas
  lv: tīmekļa vietņu mitināšana, web hostings, mājaslapas hostings, mājas lapas hostings
  mt: web hosting, hosting tas-siti web, hosting tal-websajt, hosting ta' website
  nl: webhosting, webruimte, webhoster, website hosten, webruimte huren
  pl: hosting stron, hosting www, serwer na stronę, hosting strony internetowej
  pt: alojamento web, hospedagem de sites, alojamento de sites, hospedagem web
  ro: găzduire web, hosting web, hosting site
  sk: webhosting, hosting webu, hosting stránky
  sl: spletno gostovanje, gostovanje spletnih strani, gostovanje strani, web hosting
  sv: webbhotell, webbhosting, webbhotellstjänst, webhotell, webbhost
  see: hosting, website, domain name
  broader: hosting
  see bg: WordPress хостинг
  see cs: hosting WordPress
  see en: WordPress hosting
  see es: hosting WordPress
  see fr: hébergement WordPress
  see hr: hosting WordPress
  see it: hosting WordPress
  see pl: hosting WordPress
  see pt: alojamento WordPress
  see ro: găzduire WordPress
  see sk: hosting WordPress
  see sl: hosting WordPress, gostovanje domene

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
  sv: datacenter, datahall, datacentral, datorhall, serverhallar, datacentrum, serverhall
  see: colocation, hosting, server

colocation:
  bg: колокация, колокиране на сървъри, колокейшън, наем на шкаф
  cs: kolokace, serverhousing, umístění serveru, pronájem racku
  da: colocation, serverhousing, rackplads, leje rack
  de: Colocation, Serverhousing, Server unterstellen, Housing, Rack mieten
  el: συνεγκατάσταση, colocation, φιλοξενία εξοπλισμού
  en: colocation, server housing, rack space, co-location, colo
  es: colocation, coubicación, housing, alojamiento en rack, housing de servidores
  et: serveriruumi rent, kolokatsioon
  fi: konesalipalvelut, laitetilapalvelu, colocation, palvelimen sijoitus, räkkipaikka, palvelinhotelli, laitepaikka
  fr: colocation de serveurs, hébergement sec, colocalisation, housing informatique, location de baie, hébergement de serveurs
  ga: comhlonnú, comhshuíomh freastalaithe, comhlonnaithe
  hr: kolokacija, smještaj poslužitelja, smještaj servera, najam racka
  hu: szerverelhelyezés, kolokáció, rackbérlés, szerverhely, szerver elhelyezés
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
  sv: samlokalisering, colocation, rackplats, hyra rack, serverplats, serverhotell
  see: data centre, dedicated server, server rack, hosting, server room
  broader: hosting

on premises:
  bg: локална инсталация, на място при клиента, собствен сървър, сървър във фирмата, on-premise
  cs: on-premise, vlastní infrastruktura, vlastní server, server ve firmě
  da: on-premises, lokal installation, on-prem, i eget hus, egne servere, selvhostet
  de: On-Premises, eigene Infrastruktur, lokale Installation, On-Prem, im eigenen Haus, lokal installiert, Inhouse, selbst gehostet, selbst hosten, eigener Server
  el: εντός εγκαταστάσεων, on-premises, τοπική εγκατάσταση, ιδιόκτητη υποδομή
  en: on premises, on-premise, self-hosted, own servers, on site installation
  es: instalación local, on premise, en casa del cliente, instalación propia, autoalojado, servidores propios
  et: kohapealne taristu, on-premise, oma taristu
  fi: paikallinen asennus, oma konesali, on-premises, omat palvelimet, omissa tiloissa, on-prem, itsehostattu
  fr: auto-hébergé, on premise, sur site, auto-hébergement
  ga: ar an láthair, féinóstáilte
  hr: lokalna infrastruktura, on-premise, vlastiti server, server u firmi
  hu: helyben telepített, on-premise, on-prem, házon belüli
  it: installazione locale, on premise, self-hosted
  lt: vietinė infrastruktūra, on-premise, nuosava infrastruktūra
  lv: lokālā infrastruktūra, on-premise, savos serveros, sava infrastruktūra
  mt: fuq il-post, on-premise
  nl: on-premises, lokale installatie, eigen beheer, on-premise, on-prem, lokaal geïnstalleerd, in eigen huis, zelf hosten, zelf gehost
  pl: infrastruktura lokalna, on-premise, własny serwer, serwer w firmie, na własnym serwerze
  pt: instalação local, on premise, instalação própria
  ro: infrastructură locală, on-premise, server propriu
  sk: vlastná infraštruktúra, on-premise, vlastný server, server vo firme
  sl: lokalna namestitev, on-premise, lastni strežnik, strežnik v podjetju, lokalne namestitve
  sv: lokal installation, egen drift, on-premise, on-prem, lokalt installerad, i egna lokaler
  see: private cloud, data centre

high-performance computing:
  bg: високопроизводителни изчисления, суперкомпютър, HPC, суперкомпютри
  cs: vysoce výkonné počítání, superpočítač, HPC
  da: supercomputer, high performance computing, HPC
  de: Hochleistungsrechnen, Supercomputer, Höchstleistungsrechner, HPC, Großrechenanlage
  el: υπολογιστική υψηλών επιδόσεων, υπερυπολογιστής, HPC, υπερυπολογιστική, supercomputer
  en: high-performance computing, supercomputer, supercomputing, HPC
  es: computación de alto rendimiento, supercomputador, superordenador, HPC, supercomputación, cálculo intensivo
  et: kõrgjõudlusega andmetöötlus, superarvuti, HPC
  fi: suurteholaskenta, supertietokone, HPC
  fr: calcul haute performance, supercalculateur, calcul intensif, HPC, superordinateur
  ga: ríomhaireacht ardfheidhmíochta, sárríomhaire, HPC, sárríomhairí, sár-ríomhaire
  hr: računalstvo visokih performansi, superračunalo, HPC
  hu: nagy teljesítményű számítástechnika, szuperszámítógép, HPC
  it: calcolo ad alte prestazioni, supercomputer, supercalcolo, HPC, supercomputing
  lt: didelio našumo kompiuterija, superkompiuteris, HPC, superkompiuteriai
  lv: augstas veiktspējas skaitļošana, superdators, HPC
  mt: computing ta' prestazzjoni għolja, superkompjuter, HPC, superkompjuters
  nl: high-performance computing, supercomputer, HPC, supercomputing
  pl: obliczenia wielkiej skali, superkomputer, HPC, obliczenia dużej mocy
  pt: computação de alto desempenho, supercomputador, HPC, supercomputação, computação avançada
  ro: calcul de înaltă performanță, supercalculator, HPC, supercomputer, supercomputere
  sk: vysokovýkonné počítanie, superpočítač, HPC
  sl: visokozmogljivo računalništvo, superračunalnik, HPC
  sv: högpresterande datorsystem, superdator, HPC, superdatorer
  see: computing power, graphics processor, quantum computing, scientific computing, GPU server
  see da: regnetid
  see de: Rechenzeit
  see en: number crunching
  see es: MareNostrum
  see fi: CSC
  see ga: ICHEC
  see hr: Supek
  see it: Leonardo supercomputer
  see nl: rekentijd
  see pt: Deucalion
  see sl: Vega
  see sv: beräkningsresurser

computing power:
  bg: изчислителна мощност, изчислителни ресурси
  cs: výpočetní výkon, výpočetní kapacita, výkon počítače
  da: regnekraft, computerkraft, beregningskraft, regnekapacitet
  de: Rechenleistung, Rechenkapazität, Rechenressourcen
  el: υπολογιστική ισχύς, υπολογιστικοί πόροι
  en: computing power, compute, computing capacity
  es: potencia de cálculo, capacidad de cómputo, capacidad de cálculo, potencia informática
  et: arvutusvõimsus, arvutusressurss
  fi: laskentateho, laskentakapasiteetti, laskentaresurssit
  fr: puissance de calcul, ressources de calcul, puissance informatique, capacité de calcul
  ga: cumhacht ríomhaireachta, acmhainn ríomhaireachta
  hr: računalna snaga, računalni resursi
  hu: számítási teljesítmény, számítási kapacitás, számítási erőforrás
  it: potenza di calcolo, capacità di calcolo
  lt: skaičiavimo galia, skaičiavimo ištekliai
  lv: skaitļošanas jauda, skaitļošanas resursi
  mt: qawwa tal-computing, kapaċità tal-computing
  nl: rekenkracht, rekencapaciteit, compute
  pl: moc obliczeniowa, zasoby obliczeniowe, wydajność obliczeniowa
  pt: poder de computação, capacidade de computação, capacidade de cálculo, potência de cálculo
  ro: putere de calcul, capacitate de calcul
  sk: výpočtový výkon, výpočtová kapacita, výkon počítača
  sl: računska moč, računske zmogljivosti
  sv: beräkningskraft, beräkningskapacitet, datorkraft, datorresurser
  see: high-performance computing, processor, server
  see fi: laskenta
  see nl: rekenen
  see sv: beräkningar

processor:
  bg: процесор, CPU
  cs: procesor, CPU
  da: processor, CPU
  de: Prozessor, CPU
  el: επεξεργαστής, CPU
  en: processor, CPU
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
  see de: Rechenkern
  see en: vCPU
  broader: computer hardware

graphics processor:
  bg: графичен процесор, видеокарта, GPU, видеокарти
  cs: grafický procesor, grafická karta, GPU, grafika GPU
  da: grafikprocessor, grafikkort, GPU
  de: Grafikprozessor, Grafikkarte, GPU, GPUs
  el: επεξεργαστής γραφικών, κάρτα γραφικών, GPU, GPUs
  en: graphics processor, graphics card, GPU
  es: procesador gráfico, tarjeta gráfica, GPU
  et: graafikaprotsessor, graafikakaart, GPU, videokaart, graafikakaardid, videokaardi
  fi: grafiikkasuoritin, näytönohjain, GPU, näytönohjaimet, grafiikkasuorittimen
  fr: processeur graphique, carte graphique, GPU
  ga: próiseálaí grafaice, cárta grafaice, GPU
  hr: grafički procesor, grafička kartica, GPU
  hu: grafikus processzor, videokártya, GPU, grafikus kártya
  it: processore grafico, scheda grafica, GPU, scheda video
  lt: grafikos procesorius, vaizdo plokštė, GPU
  lv: grafiskais procesors, videokarte, GPU, grafiskā karte, videokaršu
  mt: proċessur tal-grafika, GPU, graphics card, kard tal-grafika
  nl: grafische processor, grafische kaart, GPU, videokaart
  pl: procesor graficzny, karta graficzna, GPU
  pt: processador gráfico, placa gráfica, GPU, placa de vídeo
  ro: procesor grafic, placă video, GPU, placă grafică
  sk: grafický procesor, grafická karta, GPU, grafika GPU
  sl: grafični procesor, grafična kartica, GPU
  sv: grafikprocessor, grafikkort, GPU, grafikkortet
  see: GPU server, high-performance computing, processor, artificial intelligence, Nvidia
  broader: computer hardware

GPU server:
  bg: GPU сървър
  cs: GPU server
  da: GPU-server
  de: GPU-Server
  el: GPU server
  en: GPU server, GPU cloud
  es: servidor GPU
  et: GPU server
  fi: GPU-palvelin
  fr: serveur GPU
  ga: freastalaí GPU
  hr: GPU server
  hu: GPU-szerver
  it: server GPU
  lt: GPU serveris
  lv: GPU serveris
  mt: GPU server
  nl: GPU-server
  pl: serwer GPU, GPU w chmurze
  pt: servidor GPU
  ro: server GPU
  sk: GPU server
  sl: strežnik GPU
  sv: GPU-server
  see: graphics processor, server, high-performance computing, Nvidia, model training
  broader: server

Nvidia:
  bg: Nvidia
  cs: Nvidia
  da: Nvidia
  de: Nvidia
  el: Nvidia
  en: Nvidia
  es: Nvidia
  et: Nvidia
  fi: Nvidia
  fr: Nvidia
  ga: Nvidia
  hr: Nvidia
  hu: Nvidia
  it: Nvidia
  lt: Nvidia
  lv: Nvidia
  mt: Nvidia
  nl: Nvidia
  pl: Nvidia
  pt: Nvidia
  ro: Nvidia
  sk: Nvidia
  sl: Nvidia
  sv: Nvidia
  see: graphics processor, GPU server
  broader: graphics processor

quantum computing:
  bg: квантови изчисления, квантов компютър
  cs: kvantové počítání, kvantový počítač, kvantové počítače
  da: kvantecomputer
  de: Quantencomputing, Quantencomputer
  el: κβαντική υπολογιστική, κβαντικός υπολογιστής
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
  see da: kvanteteknologi
  see el: quantum

computer:
  bg: компютър, компютри, PC, компютърен, компютърни
  cs: počítač, PC, počítačový
  da: computer, PC
  de: Computer, Rechner, PC, PCs
  el: υπολογιστής, PC, κομπιούτερ, Η/Υ
  en: computer, PC, computers
  es: ordenador, computadora, PC
  et: arvuti, raal, PC, raali
  fi: tietokone, PC
  fr: ordinateur, PC, ordi
  ga: ríomhaire, ríomhairí, PC
  hr: računalo, kompjuter, PC
  hu: számítógép, PC
  it: computer, PC, ?calcolatore
  lt: kompiuteris, kompiuteriai, PC
  lv: dators, PC, kompis
  mt: kompjuter, kompjuters, PC, computer
  nl: computer, pc
  pl: komputer, pecet, PC
  pt: computador, PC
  ro: calculator, PC, computer, computere
  sk: počítač, PC, počítačový
  sl: računalnik, PC, računalniški
  sv: dator, PC, datorer
  see: computer hardware, operating system, laptop
  broader: computer hardware
  see bg: настолен компютър
  see da: stationær computer
  see en: desktop computer
  see fi: pöytäkone
  see hu: asztali gép
  see lt: kompas
  see sv: stationär dator

laptop:
  bg: лаптоп
  cs: laptop, notebook
  da: laptop, bærbar computer
  de: Laptop, Notebook
  el: laptop, φορητός υπολογιστής, λάπτοπ
  en: laptop, notebook computer
  es: laptop, portátil, ordenador portátil
  et: laptop, sülearvuti, läpakas
  fi: kannettava tietokone, läppäri
  fr: laptop, ordinateur portable
  ga: laptop, ríomhaire glúine
  hr: laptop, prijenosno računalo
  hu: laptop, notebook
  it: laptop, notebook, portatile, pc portatile
  lt: laptopas, nešiojamasis kompiuteris
  lv: laptops, klēpjdators
  mt: laptop, laptops
  nl: laptop, notebook
  pl: laptop, notebook
  pt: laptop, notebook, portátil, portáteis, computador portátil
  ro: laptop, laptopuri
  sk: laptop, notebook
  sl: laptop, prenosnik, prenosni računalnik
  sv: laptop, bärbar dator
  see: computer
  broader: computer

computer hardware:
  bg: хардуер, компютърна техника, ?техника, hardware
  cs: hardware, výpočetní technika, železo počítače
  da: hardware, it-udstyr, computerudstyr, it-hardware
  de: Hardware, IT-Geräte, EDV-Ausstattung, EDV-Geräte
  el: υλικό υπολογιστών, εξοπλισμός πληροφορικής, hardware, υλικό πληροφορικής
  en: hardware, IT equipment, computer hardware, IT hardware, computer equipment
  es: hardware, equipos informáticos, material informático
  et: riistvara, arvutitehnika, arvutiseadmed, IT-seadmed
  fi: laitteisto, tietotekniikkalaitteet, IT-laitteet, hardware, tietokonelaitteet, IT-laite
  fr: matériel informatique, équipement informatique, hardware, matériel info
  ga: crua-earraí, trealamh ríomhaireachta, trealamh TF, hardware
  hr: hardver, računalna oprema, hardware, oprema računala
  hu: hardver, informatikai eszköz, számítástechnikai eszköz
  it: hardware, apparecchiature informatiche, materiale informatico, attrezzature informatiche
  lt: techninė įranga, kompiuterinė įranga, kompiuterių įranga, aparatinė įranga, kompiuterinė technika
  lv: aparatūra, datortehnika, datoru tehnika, IT aprīkojums, hardware
  mt: hardware, tagħmir tal-IT, ħardwer, tagħmir tal-kompjuter
  nl: hardware, computerapparatuur, IT-apparatuur
  pl: sprzęt komputerowy, sprzęt IT, hardware, ?sprzęt
  pt: hardware, equipamento informático, material informático
  ro: hardware, echipamente IT, componente PC, echipamente de calcul
  sk: hardvér, výpočtová technika, hardware
  sl: strojna oprema, računalniška oprema, hardver, hardware
  sv: hårdvara, it-utrustning, datorutrustning, it-hårdvara
  see: computer, server
  see cs: technika
  see de: Endgeräte
  see el: ηλεκτρονικός εξοπλισμός
  see fr: parc informatique
  see nl: apparatuur
  see sk: technika
  see sv: datorer och skärmar

operating system:
  bg: операционна система, ОС
  cs: operační systém, OS
  da: operativsystem, styresystem
  de: Betriebssystem
  el: λειτουργικό σύστημα
  en: operating system, OS
  es: sistema operativo
  et: operatsioonisüsteem, opsüsteem
  fi: käyttöjärjestelmä
  fr: système d'exploitation
  ga: córas oibriúcháin, córais oibriúcháin
  hr: operacijski sustav, OS
  hu: operációs rendszer
  it: sistema operativo
  lt: operacinė sistema
  lv: operētājsistēma
  mt: sistema operattiva, operating system
  nl: besturingssysteem, OS
  pl: system operacyjny, OS
  pt: sistema operativo, sistema operacional
  ro: sistem de operare, sisteme de operare
  sk: operačný systém, OS
  sl: operacijski sistem, OS
  sv: operativsystem
  see: Linux, Microsoft Windows, software, server, Ubuntu, macOS

Linux:
  bg: Linux
  cs: Linux
  da: Linux
  de: Linux
  el: Linux
  en: Linux
  es: Linux
  et: Linux
  fi: Linux
  fr: Linux
  ga: Linux
  hr: Linux
  hu: Linux
  it: Linux
  lt: Linux
  lv: Linux
  mt: Linux
  nl: Linux
  pl: Linux
  pt: Linux
  ro: Linux
  sk: Linux
  sl: Linux
  sv: Linux
  see: operating system, Ubuntu, Microsoft Windows, macOS
  broader: operating system

Microsoft Windows:
  bg: Microsoft Windows, ?Windows
  cs: Microsoft Windows, ?Windows
  da: Microsoft Windows, ?Windows
  de: Microsoft Windows, ?Windows
  el: Microsoft Windows, ?Windows
  en: Microsoft Windows, ?Windows
  es: Microsoft Windows, ?Windows
  et: Microsoft Windows, ?Windows
  fi: Microsoft Windows, ?Windows
  fr: Microsoft Windows, ?Windows
  ga: Microsoft Windows, ?Windows
  hr: Microsoft Windows, ?Windows
  hu: Microsoft Windows, ?Windows
  it: Microsoft Windows, ?Windows
  lt: Microsoft Windows, ?Windows
  lv: Microsoft Windows, ?Windows
  mt: Microsoft Windows, ?Windows
  nl: Microsoft Windows, ?Windows
  pl: Microsoft Windows, ?Windows
  pt: Microsoft Windows, ?Windows
  ro: Microsoft Windows, ?Windows
  sk: Microsoft Windows, ?Windows
  sl: Microsoft Windows, ?Windows
  sv: Microsoft Windows, ?Windows
  see: operating system, Linux, Ubuntu, macOS
  broader: operating system

macOS:
  bg: macOS
  cs: macOS
  da: macOS
  de: macOS
  el: macOS
  en: macOS
  es: macOS
  et: macOS
  fi: macOS
  fr: macOS
  ga: macOS
  hr: macOS
  hu: macOS
  it: macOS
  lt: macOS
  lv: macOS
  mt: macOS
  nl: macOS
  pl: macOS
  pt: macOS
  ro: macOS
  sk: macOS
  sl: macOS
  sv: macOS
  see: operating system, Linux, Microsoft Windows, Ubuntu
  broader: operating system

Ubuntu:
  bg: Ubuntu
  cs: Ubuntu
  da: Ubuntu
  de: Ubuntu
  el: Ubuntu
  en: Ubuntu
  es: Ubuntu
  et: Ubuntu
  fi: Ubuntu
  fr: Ubuntu
  ga: Ubuntu
  hr: Ubuntu
  hu: Ubuntu
  it: Ubuntu
  lt: Ubuntu
  lv: Ubuntu
  mt: Ubuntu
  nl: Ubuntu
  pl: Ubuntu
  pt: Ubuntu
  ro: Ubuntu
  sk: Ubuntu
  sl: Ubuntu
  sv: Ubuntu
  see: Linux, operating system, Microsoft Windows, macOS
  broader: Linux

software:
  bg: софтуер, програма за компютър, ?програма, софтуерен, software, програмен продукт, софтуерни
  cs: software, počítačový program, ?program, ?programy, softwarový, programové vybavení
  da: software, computerprogram, ?program, it-løsning
  de: Software, Computerprogramm, ?Programm, Softwarelösung, Softwareprogramm
  el: λογισμικό, πρόγραμμα υπολογιστή, software, ?πρόγραμμα
  en: software, computer program, software product
  es: software, programa informático, programa de ordenador, soporte lógico, ?programa, ?programas
  et: tarkvara, arvutiprogramm, ?programm, softvara
  fi: ohjelmisto, tietokoneohjelma, ?ohjelma, softa
  fr: logiciel, programme informatique, ?programme, progiciel
  ga: bogearraí, ríomhchlár, ríomhchláir, software, clár ríomhaire, bogearra
  hr: softver, računalni program, ?program, software, programska podrška
  hu: szoftver, számítógépes program, ?program, számítógépprogram, ?programok, számítógépprogramok
  it: software, programma informatico, programma per computer, ?programma, ?programmi
  lt: programinė įranga, kompiuterio programa, programinė, softas, software
  lv: programmatūra, datorprogramma, ?programma, software, softs
  mt: software, programm tal-kompjuter, softwer, ?programm
  nl: software, computerprogramma, programmatuur, ?programma, softwareoplossing
  pl: oprogramowanie, program komputerowy, ?program, soft, software
  pt: software, programa informático, programa de computador, ?programa, ?programas
  ro: software, program de calculator, soft, programe de calculator, ?program, ?programe
  sk: softvér, počítačový program, ?program, ?programy, software, softvérový
  sl: programska oprema, računalniški program, ?program, softver, software, programje
  sv: programvara, mjukvara, datorprogram, ?program, software
  see: application, open source software, business software

application:
  bg: приложение, софтуерно приложение, приложения, апликация
  cs: aplikace, appka
  da: applikation, ?anvendelse
  de: Applikation, Softwareanwendung, ?Anwendung, Anwendungssoftware
  el: εφαρμογή, app
  en: software application, ?application
  es: aplicación informática, ?aplicación, ?aplicaciones
  et: rakendus, rakendused
  fi: sovellus, sovellukset
  fr: application
  ga: feidhmchlár, feidhmchláir, app
  hr: aplikacija, app
  hu: alkalmazás, applikáció
  it: applicazione
  lt: taikomoji programa, aplikacija, app
  lv: lietojumprogramma, aplikācija, app
  mt: ?applikazzjoni, application
  nl: applicatie, ?toepassing, applicaties
  pl: aplikacja, apka, apek
  pt: aplicação informática, ?aplicação, ?aplicações, aplicativo
  ro: aplicație, aplicații, aplicație informatică
  sk: aplikácia, appka, aplikácií
  sl: aplikacija, app
  sv: applikation, ?tillämpning
  see: software, mobile app, web application

web application:
  bg: уеб приложение
  cs: webová aplikace, aplikace na web
  da: webapplikation, webapp
  de: Webanwendung
  el: διαδικτυακή εφαρμογή, web app
  en: web application, web app
  es: aplicación web, webapp
  et: veebirakendus, veebirakendused
  fi: verkkosovellus, web-sovellus, verkkosovelluksen, web-sovelluksen
  fr: application web, applis web, appli web
  ga: feidhmchlár gréasáin
  hr: web aplikacija
  hu: webalkalmazás
  it: applicazione web, web app
  lt: žiniatinklio programa, programos internete
  lv: tīmekļa lietotne
  mt: applikazzjoni tal-web
  nl: webapplicatie, webapp
  pl: aplikacja internetowa, aplikacja webowa
  pt: aplicação web, web app
  ro: aplicație web, aplicații web
  sk: webová aplikácia
  sl: spletna aplikacija
  sv: webbapplikation, webbapp
  see: application, website, software as a service

mobile app:
  bg: мобилно приложение, приложение за телефон
  cs: mobilní aplikace, aplikace do mobilu, aplikace na telefon
  da: app, mobilapp, mobilapplikation
  de: App, mobile App, Handy-App, Apps, Handyapp
  el: εφαρμογή για κινητά, mobile app
  en: mobile app, app, smartphone app, phone app
  es: aplicación móvil, app, apps
  et: mobiilirakendus, äpp, mobiiliäpp, nutirakendus, mobiilirakendused
  fi: mobiilisovellus, puhelinsovellus, älypuhelinsovellus, appi, mobiiliappi
  fr: application mobile, appli, applis, application smartphone, app
  ga: aip, aip mhóibíleach, aipeanna, feidhmchlár móibíleach
  hr: mobilna aplikacija, aplikacija za mobitel
  hu: mobilalkalmazás, mobilapp, app, applikációk, telefonos alkalmazás
  it: app, applicazione mobile, applicazione per smartphone, app mobile
  lt: mobilioji programėlė, programėlė, mobili aplikacija
  lv: mobilā lietotne, lietotne, mobilā aplikācija
  mt: app, applikazzjoni mobbli, apps, applikazzjoni tal-mowbajl
  nl: app, mobiele app, telefoonapp
  pl: aplikacja mobilna, aplikacja na telefon, apka na telefon
  pt: aplicação móvel, app, apps, aplicativo móvel, aplicação de telemóvel, aplicações móveis
  ro: aplicație mobilă, aplicații mobile, aplicație de telefon, app, aplicații telefon
  sk: mobilná aplikácia, aplikácia do mobilu, aplikácia na telefón
  sl: mobilna aplikacija, aplikacija za telefon
  sv: app, mobilapp, mobilapplikation
  see: application, smartphone, Android, iOS
  see fi: iPhone-sovellus
  see fr: application Android

Android:
  bg: Android
  cs: Android
  da: Android
  de: Android
  el: Android
  en: Android
  es: Android
  et: Android
  fi: Android
  fr: Android
  ga: Android
  hr: Android
  hu: Android
  it: Android
  lt: Android
  lv: Android
  mt: Android
  nl: Android
  pl: Android
  pt: Android
  ro: Android
  sk: Android
  sl: Android
  sv: Android
  see: mobile app, smartphone, iOS, tablet computer, iPhone
  broader: operating system

iOS:
  bg: iOS
  cs: iOS
  da: iOS
  de: iOS
  el: iOS
  en: iOS
  es: iOS
  et: iOS
  fi: iOS
  fr: iOS
  ga: iOS
  hr: iOS
  hu: iOS
  it: iOS
  lt: iOS
  lv: iOS
  mt: iOS
  nl: iOS
  pl: iOS
  pt: iOS
  ro: iOS
  sk: iOS
  sl: iOS
  sv: iOS
  see: mobile app, Android
  broader: operating system

website:
  bg: уебсайт, интернет страница, сайт, уебстраница, уеб сайт, уеб страница
  cs: webové stránky, web, internetové stránky, webovky, ?stránky, webová stránka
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
  pl: strona internetowa, witryna, strona www, strona, serwis internetowy
  pt: sítio web, página web, site, ?sítio, website, página de internet
  ro: site web, pagină web, site, site-uri, site de internet, website, pagină de internet
  sk: webová stránka, webové sídlo, internetová stránka, web, webovka, ?stránka
  sl: spletna stran, spletišče, spletno mesto, splet, ?stran
  sv: webbplats, webbsida, hemsida, webbsajt, sajt, webbplatser
  see: web hosting, content management system, web design
  see bg: www
  see cs: www
  see pl: WWW
  see sk: www
  see sl: www

open source software:
  bg: софтуер с отворен код, свободен софтуер, отворен код, open source, отворен код софтуер
  cs: open source, svobodný software, otevřený software, opensource
  da: open source, fri software, open source-software, åben kildekode
  de: Open Source, freie Software, quelloffen, Open-Source-Software, OSS, FOSS
  el: λογισμικό ανοικτού κώδικα, ελεύθερο λογισμικό, ανοικτός κώδικας, open source, ανοιχτός κώδικας, ΕΛΛΑΚ, ΕΛ/ΛΑΚ
  en: open source software, open source, free software, FOSS, opensource, libre software, FLOSS
  es: código abierto, software libre, software de fuentes abiertas, open source, opensource, software de código abierto, fuentes abiertas
  et: avatud lähtekood, vaba tarkvara, avatud lähtekoodiga tarkvara, open source, avatud kood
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
  see et: vabavara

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
  see: code repository, open source software, programming, code review

code repository:
  bg: хранилище за код
  cs: repozitář kódu, ?repozitář
  da: koderepositorium, repo
  de: Code-Repository, Repo
  el: αποθετήριο κώδικα
  en: code repository, git hosting
  es: repositorio de código, repositorio Git
  et: koodihoidla
  fi: koodivarasto, repo
  fr: dépôt de code, forge logicielle, dépôt Git
  ga: stór cóid
  hr: repozitorij koda, ?repozitorij
  hu: kódtár
  it: repository di codice, repository Git
  lt: kodo saugykla
  lv: koda repozitorijs
  mt: repożitorju tal-kodiċi
  nl: coderepository, repo
  pl: repozytorium kodu, ?repozytorium, ?repozytoria
  pt: repositório de código
  ro: depozit de cod
  sk: repozitár kódu, ?repozitár
  sl: repozitorij kode, ?repozitorij
  sv: kodförråd, repo
  see: version control, Git, GitLab, source code, software development, GitHub

version control:
  bg: контрол на версиите
  cs: správa verzí
  da: versionsstyring, versionskontrol
  de: Versionsverwaltung, Versionskontrolle
  el: έλεγχος εκδόσεων
  en: version control
  es: control de versiones
  et: versioonihaldus
  fi: versionhallinta
  fr: gestion de versions
  ga: rialú leaganacha
  hr: upravljanje verzijama
  hu: verziókezelés
  it: controllo di versione
  lt: versijų valdymas
  lv: versiju kontrole
  mt: kontroll tal-verżjonijiet
  nl: versiebeheer, versiecontrole
  pl: kontrola wersji
  pt: controlo de versões, controle de versão
  ro: controlul versiunilor
  sk: správa verzií
  sl: upravljanje različic
  sv: versionshantering, versionskontroll
  see: code repository, Git, GitHub, GitLab

Git:
  bg: Git
  cs: Git
  da: Git
  de: Git
  el: Git
  en: Git
  es: Git
  et: Git
  fi: Git
  fr: Git
  ga: Git
  hr: Git
  hu: Git
  it: Git
  lt: Git
  lv: Git
  mt: Git
  nl: Git
  pl: Git
  pt: Git
  ro: Git
  sk: Git
  sl: Git
  sv: Git
  see: code repository, version control, GitHub, GitLab
  broader: version control

GitHub:
  bg: GitHub
  cs: GitHub
  da: GitHub
  de: GitHub
  el: GitHub
  en: GitHub
  es: GitHub
  et: GitHub
  fi: GitHub
  fr: GitHub
  ga: GitHub
  hr: GitHub
  hu: GitHub
  it: GitHub
  lt: GitHub
  lv: GitHub
  mt: GitHub
  nl: GitHub
  pl: GitHub
  pt: GitHub
  ro: GitHub
  sk: GitHub
  sl: GitHub
  sv: GitHub
  see: code repository, Git, version control, GitLab
  broader: code repository

GitLab:
  bg: GitLab
  cs: GitLab
  da: GitLab
  de: GitLab
  el: GitLab
  en: GitLab
  es: GitLab
  et: GitLab
  fi: GitLab
  fr: GitLab
  ga: GitLab
  hr: GitLab
  hu: GitLab
  it: GitLab
  lt: GitLab
  lv: GitLab
  mt: GitLab
  nl: GitLab
  pl: GitLab
  pt: GitLab
  ro: GitLab
  sk: GitLab
  sl: GitLab
  sv: GitLab
  see: code repository, Git, version control, GitHub
  broader: code repository

programming:
  bg: програмиране, програмирам, кодиране
  cs: programování, programovat, kódování
  da: programmering, kodning, programmere
  de: Programmierung, Programmieren, coden, Coding
  el: προγραμματισμός
  en: programming, coding
  es: programación informática, programación, programar
  et: programmeerimine, programmeerima, kodeerimine, programmeerimise
  fi: ohjelmointi, koodaus, ohjelmoida, koodata
  fr: programmation informatique, coder, programmation, programmer
  ga: ríomhchlárú, códú, ríomhchláraigh
  hr: programiranje, programirati, kodiranje
  hu: programozás, programozni, kódolás
  it: programmazione informatica, coding, programmare, programmazione
  lt: programavimas, kodavimas
  lv: programmēšana, programmēt, kodēšana
  mt: programmar, coding, ipprogrammar
  nl: programmeren, coderen, coding
  pl: programowanie, programować, kodowanie
  pt: programação informática, programação, programar, programações
  ro: programare informatică, ?programare
  sk: programovanie, programovať, kódovanie
  sl: programiranje, programirati, kodiranje
  sv: programmering, kodning, koda, programmera
  see: software development, source code, programming language, Python, Java
  see el: κώδικας
  see en: learn to code
  see ga: cláir
  broader: software development

programming language:
  bg: език за програмиране
  cs: programovací jazyk
  da: programmeringssprog
  de: Programmiersprache
  el: γλώσσα προγραμματισμού
  en: programming language
  es: lenguaje de programación
  et: programmeerimiskeel
  fi: ohjelmointikieli
  fr: langage de programmation
  ga: teanga ríomhchlárúcháin
  hr: programski jezik
  hu: programozási nyelv
  it: linguaggio di programmazione
  lt: programavimo kalba
  lv: programmēšanas valoda
  mt: lingwa tal-ipprogrammar
  nl: programmeertaal
  pl: język programowania
  pt: linguagem de programação
  ro: limbaj de programare
  sk: programovací jazyk
  sl: programski jezik
  sv: programmeringsspråk
  see: programming, Python, Java

Python:
  bg: ?Python
  cs: ?Python
  da: ?Python
  de: ?Python
  el: ?Python
  en: ?Python
  es: ?Python
  et: ?Python
  fi: ?Python
  fr: ?Python
  ga: ?Python
  hr: ?Python
  hu: ?Python
  it: ?Python
  lt: ?Python
  lv: ?Python
  mt: ?Python
  nl: ?Python
  pl: ?Python
  pt: ?Python
  ro: ?Python
  sk: ?Python
  sl: ?Python
  sv: ?Python
  see: programming language, programming, Java
  broader: programming language

Java:
  bg: ?Java
  cs: ?Java
  da: ?Java
  de: ?Java
  el: ?Java
  en: ?Java
  es: ?Java
  et: ?Java
  fi: ?Java
  fr: ?Java
  ga: ?Java
  hr: ?Java
  hu: ?Java
  it: ?Java
  lt: ?Java
  lv: ?Java
  mt: ?Java
  nl: ?Java
  pl: ?Java
  pt: ?Java
  ro: ?Java
  sk: ?Java
  sl: ?Java
  sv: ?Java
  see: programming language, programming, Python
  broader: programming language

software development:
  bg: разработка на софтуер, софтуерна разработка, разработка на приложения
  cs: vývoj softwaru, softwarový vývoj, programování aplikací, vývoj aplikací
  da: softwareudvikling, systemudvikling, udvikle software
  de: Softwareentwicklung, Software-Entwicklung, Anwendungsentwicklung, Software entwickeln, Software programmieren
  el: ανάπτυξη λογισμικού, ανάπτυξη εφαρμογών, software development, κατασκευή λογισμικού, κατασκευή εφαρμογών
  en: software development, application development, develop software, software project
  es: desarrollo de software, desarrollo de aplicaciones, desarrollo informático
  et: tarkvaraarendus, tarkvara arendamine, programmi tegemine
  fi: ohjelmistokehitys, sovelluskehitys, ohjelmiston kehittäminen, ohjelmistokehityksen, sovelluskehityksen
  fr: développement logiciel, développement d'applications, développement informatique
  ga: forbairt bogearraí, forbairt TF
  hr: razvoj softvera, razvoj aplikacija, izrada aplikacija, izrada softvera
  hu: szoftverfejlesztés, alkalmazásfejlesztés, szoftvert fejleszteni, programfejlesztés
  it: sviluppo software, sviluppo di applicazioni, sviluppo informatico
  lt: programinės įrangos kūrimas, programų kūrimas, programinės įrangos vystymas, programavimo paslaugos, IT sprendimų kūrimas
  lv: programmatūras izstrāde, programmatūras izveide, programmu izstrāde, IT izstrāde, programmēšanas pakalpojumi, programmatūras izstrāžu, programmatūras izveižu
  mt: żvilupp ta' software, żvilupp ta' softwer, software development
  nl: softwareontwikkeling, applicatieontwikkeling, software ontwikkelen
  pl: tworzenie oprogramowania, rozwój oprogramowania, pisanie programów, programowanie aplikacji
  pt: desenvolvimento de software, desenvolvimento de aplicações, desenvolvimento informático
  ro: dezvoltare software, dezvoltare de aplicații, dezvoltare de software
  sk: vývoj softvéru, vývoj aplikácií, programovanie aplikácií
  sl: razvoj programske opreme, razvoj aplikacij, izdelava programov
  sv: programvaruutveckling, systemutveckling, mjukvaruutveckling, utveckla system
  see: programming, DevOps, software, custom software, software vendor, software developer
  see et: arendus
  see fi: ohjelmistokehitysprojekti

custom software:
  bg: софтуер по поръчка
  cs: software na míru
  da: skræddersyet software
  de: Individualsoftware
  el: λογισμικό κατά παραγγελία
  en: custom software, bespoke software
  es: software a medida, desarrollo a medida
  et: eritellimustarkvara
  fi: räätälöity ohjelmisto
  fr: développement sur mesure
  ga: bogearraí saincheaptha
  hr: softver po mjeri
  hu: egyedi szoftver
  it: software su misura
  lt: individuali programinė įranga
  lv: pasūtījuma programmatūra
  mt: software personalizzat
  nl: software laten maken, maatwerksoftware
  pl: oprogramowanie na zamówienie
  pt: software à medida, software sob medida
  ro: software la comandă
  sk: softvér na mieru
  sl: softver po meri
  sv: skräddarsydd programvara
  see: software development
  broader: software development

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
  sv: programmerare, programvaruutvecklare, systemutvecklare, utvecklare, developer, mjukvaruutvecklare
  see: software development, programming
  broader: IT specialist

web design:
  bg: уеб дизайн
  cs: webdesign
  da: webdesign
  de: Webdesign
  el: σχεδιασμός ιστοσελίδων, web design
  en: web design, website design
  es: diseño web
  et: veebidisain, kodulehe disain
  fi: verkkosuunnittelu
  fr: conception de sites web, webdesign, web design, refonte de site
  ga: dearadh gréasáin, dearadh suíomhanna gréasáin
  hr: web dizajn
  hu: webdesign, webdizájn
  it: web design
  lt: tinklalapių dizainas, web dizainas
  lv: tīmekļa dizains, web dizains
  mt: disinn tal-web, disinn ta' websajt, web design
  nl: webdesign
  pl: zaprojektować stronę, webdesign
  pt: web design
  ro: web design
  sk: webdizajn
  sl: spletno oblikovanje
  sv: webbdesign
  see: web development, website, user interface, web agency, front-end
  see bg: уеб дизайнер, нов сайт
  see cs: webdesigner, nový web
  see en: webmaster
  see es: webmaster
  see fi: web-suunnittelija
  see fr: webmaster
  see ga: dearthóir gréasáin
  see hr: web dizajner, nova web stranica
  see it: siti web professionali, webmaster
  see nl: webdesigner
  see pt: webdesigner, webmaster
  see ro: webdesigner
  see sk: webdizajnér
  see sl: spletni oblikovalec, nova spletna stran

web development:
  bg: изработка на уебсайт, изработка на сайт, направа на сайт, създаване на сайт
  cs: tvorba webu, tvorba webových stránek, tvorba stránek
  da: webudvikling, få lavet hjemmeside, webbureau
  de: Webentwicklung, Website erstellen, Homepage erstellen
  el: κατασκευή ιστοσελίδων, δημιουργία ιστοσελίδων, κατασκευή site, web development
  en: web development, build a website, make a website
  es: desarrollo web, hacer página web, crear página web, crear web, hacer una web
  et: veebiarendus, kodulehtede valmistamine, kodulehe tegemine, veebiarendaja, veebiprogrammeerimine
  fi: verkkokehitys, verkkokehityksen, nettisivujen teko, kotisivujen teko
  fr: développement web, création de site internet, créer un site, création de sites
  ga: forbairt gréasáin, cruthú suímh
  hr: izrada web stranica
  hu: webfejlesztés, honlapkészítés, weboldalkészítés, honlap készítése, honlapot készíteni, webfejlesztő
  it: sviluppo web, realizzazione siti web, creazione siti web, crea sito web, costruire un sito
  lt: svetainių kūrimas, puslapių kūrimas, interneto puslapių kūrimas, web programavimas
  lv: mājaslapu izstrāde, mājas lapu izstrāde, mājas lapas izveide, mājaslapu izstrāžu, mājaslapas izveide, mājaslapas izveižu, web programmēšana
  mt: żvilupp tal-web, ħolqien ta' websajt, web developer
  nl: webontwikkeling, website laten maken, website maken, webbureau
  pl: projektowanie stron, tworzenie stron internetowych, zrobienie strony
  pt: desenvolvimento web, criar site, fazer um site, criação de sites
  ro: dezvoltare web, creare site, creare site-uri, realizare site-uri, creare site web, creez site
  sk: tvorba webových stránok, tvorba webu, tvorba stránok
  sl: izdelava spletnih strani
  sv: webbutveckling, bygga hemsida, skapa hemsida
  see: web design, website builder, front-end, JavaScript, PHP
  broader: software development

application programming interface:
  bg: API, приложен програмен интерфейс, програмен интерфейс, API интерфейс
  cs: API, aplikační programové rozhraní, programové rozhraní, rozhraní API
  da: API, programmeringsgrænseflade, API'er, ?snitflade
  de: API, Programmierschnittstelle, ?Schnittstelle, APIs
  el: API, διεπαφή προγραμματισμού εφαρμογών, διεπαφή προγραμματισμού, APIs
  en: API, application programming interface, programming interface
  es: API, interfaz de programación, APIs, interfaz de aplicaciones
  et: API, rakendusliides, programmiliides, rajapinnad, andmeliidestus
  fi: API, ohjelmointirajapinta, rajapinta, API-rajapinta
  fr: API, interface de programmation, APIs, interface applicative
  ga: API, comhéadan feidhmchláir, APIanna
  hr: API, aplikacijsko programsko sučelje, programsko sučelje, API sučelje
  hu: API, alkalmazásprogramozási felület, programozási felület, ?interfész, API-k
  it: API, interfaccia di programmazione, interfacce API
  lt: API, taikomųjų programų sąsaja, programavimo sąsaja, programinė sąsaja
  lv: API, lietojumprogrammas saskarne, programmsaskarne, ?saskarne
  mt: API, interfaċċa għall-ipprogrammar, APIs
  nl: API, programmeerinterface, API's, ?koppeling, ?interface
  pl: API, interfejs programistyczny, interfejs API
  pt: API, interface de programação, APIs
  ro: API, interfață de programare
  sk: API, aplikačné programové rozhranie, programové rozhranie, rozhranie API
  sl: API, programski vmesnik, aplikacijski programski vmesnik, vmesnik API
  sv: API, programmeringsgränssnitt, applikationsprogrammeringsgränssnitt, API:er, ?gränssnitt
  see: web service, system integration, API management, REST API

web service:
  bg: уеб услуга
  cs: webová služba, webových služeb
  da: webservice, webtjeneste
  de: Webservice, Webdienst
  el: υπηρεσία ιστού, διαδικτυακή υπηρεσία, web service
  en: web service
  es: servicio web
  et: veebiteenus, veebiteenused
  fi: web-palvelu, verkkopalvelurajapinta, web service
  fr: service web, webservice
  ga: seirbhís gréasáin
  hr: web usluga, web servis
  hu: webszolgáltatás
  it: servizio web, web service
  lt: žiniatinklio paslauga, saityno paslauga
  lv: tīmekļa pakalpe, tīmekļa pakalpojums
  mt: servizz tal-web
  nl: webservice, webdienst
  pl: usługa sieciowa, web service
  pt: serviço web
  ro: serviciu web
  sk: webová služba, webových služieb
  sl: spletna storitev, spletne storitve
  sv: webbtjänst, web service
  see: application programming interface, interoperability, REST API
  broader: application programming interface

REST API:
  bg: REST API, RESTful, ?REST
  cs: REST API, RESTful, ?REST
  da: REST API, RESTful, ?REST, REST-API
  de: REST API, RESTful, ?REST, REST-API
  el: REST API, RESTful, ?REST
  en: REST API, RESTful, ?REST
  es: REST API, RESTful, ?REST, API REST
  et: REST API, RESTful, ?REST
  fi: REST API, RESTful, ?REST, REST-rajapinta
  fr: REST API, RESTful, ?REST, API REST
  ga: REST API, RESTful, ?REST
  hr: REST API, RESTful, ?REST
  hu: REST API, RESTful, ?REST
  it: REST API, RESTful, ?REST, API REST
  lt: REST API, RESTful, ?REST
  lv: REST API, RESTful, ?REST
  mt: REST API, RESTful, ?REST
  nl: REST API, RESTful, ?REST, REST-API
  pl: REST API, RESTful, ?REST, API REST
  pt: REST API, RESTful, ?REST, API REST
  ro: REST API, RESTful, ?REST
  sk: REST API, RESTful, ?REST
  sl: REST API, RESTful, ?REST
  sv: REST API, RESTful, ?REST, REST-API
  see: web service, application programming interface
  broader: application programming interface

API management:
  bg: управление на API
  cs: správa API
  da: API-styring
  de: API-Management
  el: διαχείριση API
  en: API management
  es: gestión de API
  et: API haldus
  fi: API-hallinta, rajapintahallinta
  fr: gestion des API
  ga: bainistíocht API
  hr: upravljanje API-jem
  hu: API-kezelés
  it: gestione delle API
  lt: API valdymas
  lv: API pārvaldība
  mt: ġestjoni tal-API
  nl: API-beheer
  pl: zarządzanie API
  pt: gestão de API
  ro: gestionarea API
  sk: správa API
  sl: upravljanje API
  sv: API-hantering
  see: application programming interface, system integration, API gateway
  see en: API catalogue

API gateway:
  bg: API шлюз
  cs: API brána
  da: API-gateway
  de: API-Gateway
  el: πύλη API, API gateway
  en: API gateway
  es: pasarela de API
  et: API lüüs
  fi: API-yhdyskäytävä
  fr: passerelle API
  ga: geata API
  hr: API pristupnik
  hu: API-átjáró
  it: API gateway
  lt: API sietuvas
  lv: API vārteja
  mt: API gateway
  nl: API-gateway
  pl: brama API
  pt: gateway de API
  ro: gateway API
  sk: API brána
  sl: prehod API
  sv: API-gateway
  see: API management
  broader: API management

software library:
  bg: софтуерна библиотека, програмна библиотека
  cs: softwarová knihovna, softwarových knihoven
  da: softwarebibliotek, programbibliotek, kodebibliotek
  de: Softwarebibliothek, Programmbibliothek
  el: βιβλιοθήκη λογισμικού
  en: software library
  es: biblioteca de software, librería de software
  et: tarkvarateek
  fi: ohjelmistokirjasto
  fr: bibliothèque logicielle, librairie logicielle
  ga: leabharlann bogearraí
  hr: programska biblioteka
  hu: szoftverkönyvtár, programkönyvtár, programozói könyvtár
  it: libreria software
  lt: programų biblioteka
  lv: programmatūras bibliotēka
  mt: librerija tas-software
  nl: softwarebibliotheek, library, codebibliotheek
  pl: biblioteka programistyczna, biblioteka kodu
  pt: biblioteca de software
  ro: bibliotecă software
  sk: softvérová knižnica
  sl: programska knjižnica
  sv: programbibliotek, kodbibliotek
  see: software development, software package, SDK, software framework

SDK:
  bg: SDK
  cs: SDK
  da: SDK
  de: SDK
  el: SDK
  en: SDK, development kit
  es: SDK, kit de desarrollo
  et: SDK
  fi: SDK
  fr: SDK, kit de développement
  ga: SDK
  hr: SDK
  hu: SDK
  it: SDK, kit di sviluppo
  lt: SDK
  lv: SDK
  mt: SDK
  nl: SDK, ontwikkelkit
  pl: SDK
  pt: SDK, kit de desenvolvimento
  ro: SDK
  sk: SDK
  sl: SDK
  sv: SDK
  see: software library, software framework
  broader: software library

software framework:
  bg: фреймуърк
  cs: framework
  da: framework
  de: Framework, Softwareframework
  el: framework, πλαίσιο λογισμικού
  en: ?framework, software framework
  es: framework
  et: tarkvararaamistik
  fi: framework, ohjelmistokehys, ohjelmistokehyksen
  fr: framework
  ga: creat bogearraí
  hr: razvojni okvir
  hu: framework, keretrendszer
  it: framework
  lt: programavimo karkasas
  lv: izstrādes ietvars
  mt: framework
  nl: framework
  pl: framework
  pt: framework
  ro: framework
  sk: framework
  sl: programsko ogrodje
  sv: framework, ramverk för programvara, programvaruramverk
  see: software library, SDK

software package:
  bg: софтуерен пакет
  cs: softwarový balíček
  da: softwarepakke
  de: Softwarepaket
  el: πακέτο λογισμικού
  en: software package
  es: paquete de software
  et: tarkvarapakett
  fi: ohjelmistopaketti
  fr: paquet logiciel
  ga: pacáiste bogearraí
  hr: softverski paket
  hu: szoftvercsomag
  it: pacchetto software
  lt: programinės įrangos paketas
  lv: programmatūras pakotne
  mt: pakkett ta' software
  nl: softwarepakket
  pl: pakiet oprogramowania, paczka oprogramowania
  pt: pacote de software
  ro: pachet software
  sk: softvérový balík
  sl: programski paket
  sv: programpaket
  see: software library, software container, container registry, package registry
  see cs: npm
  see de: Paketverwaltung, Pakete installieren, npm
  see et: paketihaldus
  see fi: paketinhallinta
  see hu: csomagkezelő
  see nl: npm, pakketbeheer
  see pl: npm
  see sv: pakethantering

container registry:
  bg: container registry
  cs: container registry
  da: container registry
  de: Container-Registry
  el: container registry
  en: container registry
  es: registro de contenedores
  et: container registry
  fi: container registry
  fr: registre de conteneurs
  ga: container registry
  hr: container registry
  hu: container registry
  it: registro dei container
  lt: container registry
  lv: container registry
  mt: container registry
  nl: containerregister
  pl: rejestr kontenerów
  pt: registo de contentores
  ro: container registry
  sk: container registry
  sl: container registry
  sv: container registry
  see: software container, package registry, software package, Docker
  broader: package registry

package registry:
  bg: регистър на пакети
  cs: registr balíčků
  da: pakkeregister, pakkeregistre
  de: Paketregister
  el: μητρώο πακέτων
  en: package registry
  es: registro de paquetes
  et: paketiregister
  fi: pakettirekisteri
  fr: registre de paquets
  ga: clárlann pacáistí
  hr: registar paketa
  hu: csomagregiszter
  it: registro dei pacchetti
  lt: paketų saugykla
  lv: pakotņu reģistrs
  mt: reġistru tal-pakketti
  nl: pakketregister
  pl: rejestr pakietów
  pt: registo de pacotes
  ro: registru de pachete
  sk: register balíčkov
  sl: register paketov
  sv: paketregister
  see: software package, container registry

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
  see: software container, IT architecture, cloud application, cloud native
  broader: software architecture

IT architecture:
  bg: ИТ архитектура
  cs: architektura IT
  da: it-arkitektur
  de: IT-Architektur
  el: αρχιτεκτονική πληροφορικής
  en: IT architecture
  es: arquitectura de TI
  et: IT-arhitektuur
  fi: IT-arkkitehtuuri
  fr: architecture informatique
  ga: ailtireacht TF
  hr: IT arhitektura
  hu: IT-architektúra
  it: architettura informatica
  lt: IT architektūra
  lv: IT arhitektūra
  mt: arkitettura tal-IT
  nl: IT-architectuur
  pl: architektura IT
  pt: arquitetura de TI
  ro: arhitectură IT
  sk: architektúra IT
  sl: arhitektura IT
  sv: it-arkitektur
  see: system integration, microservice, software architecture, enterprise architecture, legacy system
  see el: σχεδίαση συστημάτων
  see et: IT arhitekt
  see fr: architecte informatique
  see lt: IT architektas

software architecture:
  bg: софтуерна архитектура
  cs: softwarová architektura
  da: softwarearkitektur
  de: Softwarearchitektur
  el: αρχιτεκτονική λογισμικού
  en: software architecture
  es: arquitectura de software
  et: tarkvaraarhitektuur
  fi: ohjelmistoarkkitehtuuri
  fr: architecture logicielle
  ga: ailtireacht bogearraí
  hr: arhitektura softvera
  hu: szoftverarchitektúra, szoftverarchitektúrák
  it: architettura software
  lt: programinės įrangos architektūra
  lv: programmatūras arhitektūra
  mt: arkitettura tas-software
  nl: softwarearchitectuur
  pl: architektura oprogramowania
  pt: arquitetura de software
  ro: arhitectură software
  sk: softvérová architektúra
  sl: arhitektura programske opreme
  sv: programvaruarkitektur
  see: IT architecture, enterprise architecture
  broader: IT architecture

enterprise architecture:
  bg: корпоративна архитектура
  cs: podniková architektura, podniková IT architektura
  da: enterprise-arkitektur
  de: Unternehmensarchitektur
  el: επιχειρησιακή αρχιτεκτονική
  en: enterprise architecture
  es: arquitectura empresarial
  et: ettevõtte arhitektuur
  fi: kokonaisarkkitehtuuri
  fr: architecture d'entreprise
  ga: ailtireacht fiontair
  hr: poslovna arhitektura
  hu: vállalati architektúra
  it: architettura aziendale
  lt: organizacijos architektūra
  lv: uzņēmuma arhitektūra
  mt: arkitettura tal-intrapriża
  nl: enterprise-architectuur
  pl: architektura korporacyjna
  pt: arquitetura empresarial
  ro: arhitectură de întreprindere
  sk: podniková architektúra
  sl: poslovna arhitektura
  sv: verksamhetsarkitektur
  see: IT architecture, software architecture
  broader: IT architecture

DevOps:
  bg: DevOps
  cs: DevOps
  da: DevOps
  de: DevOps
  el: DevOps
  en: DevOps
  es: DevOps
  et: DevOps
  fi: DevOps
  fr: DevOps
  ga: DevOps
  hr: DevOps
  hu: DevOps
  it: DevOps
  lt: DevOps
  lv: DevOps
  mt: DevOps
  nl: DevOps
  pl: DevOps
  pt: DevOps
  ro: DevOps
  sk: DevOps
  sl: DevOps
  sv: DevOps
  see: software development, IT automation, software deployment, continuous integration
  see pl: deployment

continuous integration:
  bg: непрекъсната интеграция, CI/CD
  cs: průběžná integrace, CI/CD
  da: kontinuerlig integration, CI/CD
  de: kontinuierliche Integration, CI/CD
  el: συνεχής ενσωμάτωση, CI/CD
  en: continuous integration, continuous delivery, CI/CD
  es: integración continua, entrega continua, CI/CD, pipeline CI
  et: pidevintegratsioon, CI/CD
  fi: jatkuva integraatio, CI/CD
  fr: intégration continue, déploiement continu, CI CD, pipeline CI
  ga: comhtháthú leanúnach, CI/CD
  hr: kontinuirana integracija, CI/CD
  hu: folyamatos integráció, CI/CD
  it: integrazione continua, CI CD, continuous integration
  lt: nuolatinis integravimas, CI/CD
  lv: nepārtrauktā integrācija, CI/CD
  mt: integrazzjoni kontinwa, CI/CD
  nl: continue integratie, CI/CD
  pl: ciągła integracja, CI/CD, integracja ciągła
  pt: integração contínua, CI/CD, entrega contínua
  ro: integrare continuă, CI/CD
  sk: priebežná integrácia, CI/CD
  sl: neprekinjena integracija, CI/CD
  sv: kontinuerlig integration, CI/CD
  see: DevOps
  broader: DevOps

software testing:
  bg: тестване на софтуер, софтуерно тестване, ?тестване, QA
  cs: testování softwaru, testování aplikací, ?testování, QA
  da: softwaretest, test af software, ?teste
  de: Softwaretest, Softwaretests, ?testen
  el: δοκιμή λογισμικού, έλεγχος λογισμικού, testing
  en: software testing, QA
  es: pruebas de software, testing, test de software, QA
  et: tarkvara testimine, ?testimine, ?testimise
  fi: ohjelmistotestaus, ?testata, ohjelmistotestauksen
  fr: test logiciel, tests logiciels, recette informatique, recette applicative
  ga: tástáil bogearraí
  hr: testiranje softvera, ?testiranje, QA
  hu: szoftvertesztelés, ?tesztelés, ?tesztelni
  it: test del software, collaudo del software
  lt: programinės įrangos testavimas, programų testavimas, ?testavimas, QA
  lv: programmatūras testēšana, ?testēšana, QA
  mt: ittestjar tas-software, testing
  nl: softwaretesten, ?testen
  pl: testowanie oprogramowania, testy oprogramowania, ?testowanie, QA
  pt: teste de software, testes de software
  ro: testare software, testarea aplicațiilor, QA
  sk: testovanie softvéru, ?testovanie, QA
  sl: testiranje programske opreme, ?testiranje, QA
  sv: programvarutestning, mjukvarutestning, ?testa, mjukvarutest
  see: software development, test environment, software bug, code review
  see bg: тестер
  see cs: tester
  see de: Softwarequalität
  see en: tester, software quality assurance
  see es: tester
  see et: testija
  see fi: testaaja
  see fr: testeur logiciel
  see hr: tester
  see hu: tesztelő
  see it: software tester
  see lt: testuotojas
  see lv: testētājs
  see nl: tester
  see pl: tester
  see pt: tester
  see sk: tester
  see sl: tester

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
  pl: środowisko testowe, sandbox, ?piaskownica, środowisko próbne
  pt: ambiente de teste, ambiente de testes, sandbox
  ro: mediu de testare, sandbox
  sk: testovacie prostredie, sandbox
  sl: testno okolje, sandbox, ?peskovnik
  sv: testmiljö, sandbox, ?sandlåda
  see: software testing, development environment
  see pl: środowisko deweloperskie

development environment:
  bg: среда за разработка, IDE
  cs: vývojové prostředí, IDE
  da: udviklingsmiljø, IDE
  de: Entwicklungsumgebung, IDE
  el: περιβάλλον ανάπτυξης, IDE
  en: development environment, IDE
  es: entorno de desarrollo
  et: arenduskeskkond, IDE, arenduskeskkonna
  fi: kehitysympäristö, IDE
  fr: environnement de développement, IDE
  ga: timpeallacht forbartha, IDE
  hr: razvojno okruženje, ?IDE
  hu: fejlesztőkörnyezet, ?IDE, fejlesztőkörnyezeti
  it: ambiente di sviluppo, IDE
  lt: programavimo aplinka, kūrimo aplinka, IDE
  lv: izstrādes vide, IDE
  mt: ambjent tal-iżvilupp, IDE
  nl: ontwikkelomgeving, IDE, ontwikkelingsomgeving
  pl: środowisko programistyczne, IDE
  pt: ambiente de desenvolvimento, IDE
  ro: mediu de dezvoltare, IDE
  sk: vývojové prostredie, IDE
  sl: razvojno okolje, IDE
  sv: utvecklingsmiljö, IDE
  see: software development, test environment, developer tools
  see da: VS Code
  see de: VS Code
  see es: VS Code
  see fi: VS Code
  see fr: VS Code
  see hu: VS Code
  see it: Visual Studio
  see nl: VS Code
  see pl: Visual Studio
  see sv: VS Code

low-code:
  bg: low-code
  cs: low-code
  da: low-code
  de: Low-Code
  el: low-code, χαμηλού κώδικα
  en: low-code
  es: low code
  et: vähese koodiga arendus, low-code
  fi: vähäkoodi, low-code
  fr: low-code, lowcode
  ga: ísealchód, low-code
  hr: low-code
  hu: low-code
  it: low code
  lt: low-code
  lv: low-code
  mt: low-code
  nl: low-code
  pl: low-code
  pt: low code
  ro: low-code
  sk: low-code
  sl: low-code
  sv: low-code, lågkod
  see: software development, workflow, no-code

no-code:
  bg: no-code, разработка без код
  cs: no-code, vývoj bez programování
  da: no-code
  de: No-Code
  el: no-code, ανάπτυξη χωρίς κώδικα
  en: no-code
  es: no code, nocode, desarrollo sin código
  et: no-code, koodivaba
  fi: no-code
  fr: no-code, nocode, développement sans code
  ga: gan chód
  hr: no-code, razvoj bez kodiranja
  hu: no-code, kód nélküli fejlesztés
  it: no code, nocode, sviluppo senza codice
  lt: no-code, kūrimas be programavimo
  lv: no-code, izstrāde bez koda
  mt: no-code
  nl: no-code
  pl: no-code, programowanie bez kodu
  pt: no code, desenvolvimento sem código
  ro: no-code, dezvoltare fără cod
  sk: no-code, vývoj bez kódu
  sl: no-code, razvoj brez kode
  sv: no-code
  see: low-code
  broader: low-code

software deployment:
  bg: внедряване на софтуер, ?внедряване
  cs: nasazení softwaru, ?implementace, ?nasazení, ?implementovat
  da: softwareudrulning, ?idriftsættelse, deployment, udrulle
  de: Softwareverteilung, ?Bereitstellung, Deployment, Rollout
  el: διάθεση λογισμικού, deployment
  en: software deployment, ?provisioning, rollout, deployment
  es: despliegue de software, desplegar
  et: tarkvara juurutamine
  fi: ohjelmiston käyttöönotto, julkaisu tuotantoon, deployment
  fr: déploiement logiciel, déployer, télédistribution
  ga: imscaradh bogearraí
  hr: implementacija softvera, ?implementacija, uvođenje softvera
  hu: szoftverbevezetés, ?bevezetés
  it: distribuzione software, deploy, deployment
  lt: programinės įrangos diegimas, programų diegimas, diegti
  lv: programmatūras ieviešana
  mt: skjerament tas-software
  nl: software-uitrol, software-implementatie, deployment, uitrollen
  pl: wdrożenie oprogramowania, ?wdrożenie, ?wdrażanie, ?wdrożyć
  pt: implantação de software, deploy
  ro: implementare software, deploy
  sk: nasadenie softvéru, ?implementácia, ?nasadenie, ?implementácií
  sl: uvajanje programske opreme, ?uvedba, ?implementacija
  sv: driftsättning, utrullning av programvara, deploy, utrullning
  see: DevOps, software update, cloud migration, software installation

software installation:
  bg: инсталиране на софтуер, инсталация на програма
  cs: instalace softwaru, instalace programu
  da: installation af software, installere program
  de: Softwareinstallation, Software installieren
  el: εγκατάσταση λογισμικού, εγκατάσταση προγράμματος
  en: software installation, install software
  es: instalación de software, instalar programa, instalar software
  et: tarkvara paigaldus
  fi: ohjelmiston asennus, asentaa ohjelma
  fr: installation de logiciel
  ga: suiteáil bogearraí
  hr: instalacija softvera, instalirati program
  hu: szoftvertelepítés, telepíteni, program telepítése
  it: installazione software
  lt: programos įdiegimas
  lv: programmas instalēšana, instalēt, programmatūras uzstādīšana
  mt: installazzjoni tas-software
  nl: software-installatie, software installeren
  pl: instalacja oprogramowania
  pt: instalação de software, instalar programa, instalar software
  ro: instalare software, instalare program
  sk: inštalácia softvéru, inštalácia programu
  sl: namestitev programske opreme, namestiti program
  sv: programvaruinstallation, installera program
  see: software deployment

software update:
  bg: актуализация на софтуер, обновяване на софтуер, ?надграждане, ъпдейт, ?актуализация, ?обновяване, ?обновление
  cs: aktualizace softwaru, upgrade, nová verze, ?aktualizace, update, ?aktualizovat
  da: softwareopdatering, opgradering, ?opdatering, ?opdatere
  de: Software-Update, Upgrade, Updates, ?Aktualisierung, ?aktualisieren, Softwareaktualisierung
  el: ενημέρωση λογισμικού, αναβάθμιση λογισμικού, ?αναβάθμιση, νέα έκδοση
  en: upgrade, new version, update, updates, software update
  es: actualización de software, parche, ?actualización, upgrade, actualizar, actualizaciones
  et: tarkvarauuendus, tarkvara uuendamine, versiooniuuendus, update, tarkvarauuendused, versiooniuuendused
  fi: ?päivitys, ?päivitykset, versiopäivitys, ?päivittää, versiopäivityksen, ohjelmistopäivitys, ohjelmistopäivityksen
  fr: mise à jour logicielle, mise à niveau, correctif, ?mise à jour, patch, upgrade
  ga: nuashonrú bogearraí, uasghrádú, ?paiste, ?nuashonrú, ?nuashonruithe, uasghrádaithe
  hr: ažuriranje softvera, nadogradnja, zakrpa, ?ažuriranje, ?ažurirati, update
  hu: szoftverfrissítés, verziófrissítés, ?frissítés, ?frissíteni, szoftver frissítése
  it: aggiornamento software, patch, upgrade, ?aggiornamento
  lt: programinės įrangos atnaujinimas, naujinimas, atnaujinimai, nauja versija
  lv: programmatūras atjauninājums, jauninājums, atjauninājumi, programmas atjaunināšana, jaunā versija
  mt: aġġornament tas-software, ?aġġornament, update
  nl: upgrade, patch, updates, updaten, ?bijwerken, software-update
  pl: aktualizacja oprogramowania, ?aktualizacja, update, zaktualizować program
  pt: atualização de software, ?atualização, ?atualizações, upgrade, patch, atualizar
  ro: actualizare software, upgrade, ?update, actualizări software, ?actualizare, ?actualizări
  sk: aktualizácia softvéru, upgrade, ?aktualizácia, update, ?aktualizovať, ?aktualizácií
  sl: posodobitev programske opreme, nadgradnja, ?posodobitev, ?posodobitve, update
  sv: programvaruuppdatering, uppgradering, ?uppdatering, ?uppdatera, programuppdatering
  see: IT maintenance, software deployment, security update, patch management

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
  fr: migration vers le cloud, migration cloud, migrer vers cloud, passage au cloud, move to cloud, passer au cloud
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
  see en: lift and shift

digital transformation:
  bg: цифрова трансформация, цифровизация, дигитализация, дигитализиране
  cs: digitální transformace, digitalizace, digitalizovat
  da: digital transformation, digitalisering, digital omstilling, digitalisere, digitaliseringsprojekt
  de: digitale Transformation, Digitalisierung, digitalisieren, digitaler Wandel
  el: ψηφιακός μετασχηματισμός, ψηφιοποίηση, ψηφιακή μετάβαση, ψηφιακός εκσυγχρονισμός
  en: digital transformation, digitalisation, digitization, digitisation, go digital
  es: transformación digital, digitalización, digitalizar, digitalización de empresas
  et: digipööre, digitaliseerimine, digiüleminek, digitaliseerima, digimuutus, digitaliseerimise
  fi: digitaalinen murros, digitalisaatio, digitalisointi, digitalisoida, digimuutos, digitalisoinnin
  fr: transformation numérique, numérisation, transition numérique, digitalisation, transformation digitale, virage numérique
  ga: claochlú digiteach, digitiú, trasdul digiteach, digitithe
  hr: digitalna transformacija, digitalizacija, digitalizirati
  hu: digitális átalakulás, digitalizáció, digitális transzformáció, digitalizálni, digitalizálás, digitális átállás
  it: trasformazione digitale, digitalizzazione, digitalizzazione aziendale, innovazione digitale
  lt: skaitmeninė transformacija, skaitmeninimas, skaitmenizacija, skaitmenizavimas, skaitmenizuoti
  lv: digitālā transformācija, digitalizācija, digitalizēt, digitālā pāreja
  mt: trasformazzjoni diġitali, diġitalizzazzjoni, diġitalizzar, bidla diġitali
  nl: digitale transformatie, digitalisering, digitalisatie
  pl: transformacja cyfrowa, cyfryzacja, digitalizacja, cyfrowa transformacja
  pt: transformação digital, digitalização, transição digital, digitalizar empresa, digitalização de empresas
  ro: transformare digitală, digitalizare, digitalizarea firmei, digitalizare firme
  sk: digitálna transformácia, digitalizácia, digitalizovať, digitalizácií
  sl: digitalna preobrazba, digitalizacija, digitaliziranje, digitalizirati
  sv: digital omställning, digitalisering, digital transformation, digitalisera, digital förändring
  see: IT consulting, information technology, IT strategy, digital strategy
  see bg: дигитален, цифров, дигитални
  see cs: digitální
  see en: going paperless
  see es: kit digital
  see fi: digitointi
  see hr: digitalni
  see pl: transformacja
  see sk: digitálny
  see sl: digitalni

information technology:
  bg: информационни технологии, информатика, ИТ, ИКТ, IT, компютърни технологии
  cs: informační technologie, informatika, IT, ICT, počítače a IT
  da: informationsteknologi, informatik, it, IKT, EDB, informationsteknik
  de: Informationstechnik, Informatik, IKT, IT, EDV, Informationstechnologie
  el: πληροφορική, τεχνολογία πληροφοριών, ΤΠΕ, IT, τεχνολογίες πληροφορικής, υπολογιστές και πληροφορική
  en: information technology, informatics, ICT, computing
  es: informática, tecnologías de la información, TIC, TI, tecnología informática, IT
  et: infotehnoloogia, informaatika, IKT, IT, infotehnoloogiline, infotehnoloogilise
  fi: tietotekniikka, informaatioteknologia, ICT, IT, ATK, tietotekninen, tietoteknisen
  fr: informatique, technologies de l'information, TIC, IT, ?numérique
  ga: teicneolaíocht faisnéise, TFC, TF, IT, ríomhaireacht
  hr: informacijska tehnologija, informatika, IKT, IT, ICT, informatički
  hu: informatika, információtechnológia, számítástechnika, IKT, IT, számítógépes technológia, informatikai
  it: informatica, tecnologia dell'informazione, TIC, IT, ICT, informatiche
  lt: informacinės technologijos, informatika, IRT, IT, kompiuterija
  lv: informācijas tehnoloģijas, informātika, IKT, IT
  mt: teknoloġija tal-informazzjoni, informatika, ICT
  nl: informatietechnologie, informatica, ICT, IT
  pl: technologia informacyjna, informatyka, teleinformatyka, ICT, IT, informatyczny, komputeryzacja
  pt: informática, tecnologias da informação, TIC, TI, IT
  ro: tehnologia informației, informatică, TIC, IT, tehnologii informatice
  sk: informačné technológie, informatika, IKT, IT, ICT
  sl: informacijska tehnologija, informatika, IKT, IT, ICT
  sv: informationsteknik, informatik, datateknik, IKT, IT, ADB
  see: software, digital transformation, IT service provider, computer science, digital skills
  see bg: информационен
  see cs: výpočetní
  see en: tech
  see fr: DSI
  see lt: technologijos
  see mt: teknoloġija
  see nl: automatiseringsafdeling
  see sk: výpočtový

computer science:
  bg: компютърни науки
  cs: počítačová věda
  da: datalogi
  de: Computerwissenschaft
  el: επιστήμη υπολογιστών
  en: computer science
  es: ciencias de la computación
  et: arvutiteadus
  fi: tietojenkäsittelytiede
  fr: science informatique
  ga: ríomheolaíocht, ríomheolaíochta
  hr: računalstvo
  hu: számítástudomány
  it: scienze informatiche
  lt: kompiuterių mokslas
  lv: datorzinātne
  mt: xjenza tal-kompjuter
  nl: computerwetenschappen
  pl: nauki komputerowe
  pt: ciência da computação
  ro: știința calculatoarelor
  sk: počítačová veda
  sl: računalništvo
  sv: datalogi
  see: information technology

IT service provider:
  bg: доставчик на ИТ услуги, ИТ услуги, ИТ компания, IT фирма, компютърна фирма, IT услуги
  cs: poskytovatel IT služeb, IT služby, IT firma, IT společnost, IT služeb
  da: it-leverandør, it-tjenester, it-serviceudbyder, it-firma, it-partner, it-selskab, it-virksomhed
  de: IT-Dienstleister, IT-Dienstleistungen, Systemhaus, IT-Firma, IT-Service-Anbieter, IT-Unternehmen, IT-Partner
  el: πάροχος υπηρεσιών πληροφορικής, υπηρεσίες πληροφορικής, εταιρεία πληροφορικής, υπηρεσίες IT
  en: IT service provider, IT services, IT company, IT provider, IT firm, IT contractor
  es: proveedor de servicios informáticos, servicios informáticos, servicios de TI, empresa informática, proveedor informático
  et: IT-teenuse pakkuja, IT-teenused, IT-firma, IT-ettevõte, IT teenus
  fi: IT-palveluntarjoaja, IT-palvelut, IT-yritys, IT-talo, IT-kumppani, IT-yrityksen
  fr: prestataire informatique, services informatiques, ESN, SSII, société informatique, entreprise informatique
  ga: soláthraí seirbhísí TF, seirbhísí TF, comhlacht TF, comhlacht ríomhaireachta
  hr: pružatelj IT usluga, IT usluge, informatičke usluge, IT tvrtka, informatička tvrtka, IT firma
  hu: informatikai szolgáltató, informatikai szolgáltatások, IT-szolgáltató, IT-cég, informatikai cég, IT-partner
  it: fornitore di servizi informatici, servizi informatici, servizi IT, azienda informatica, società informatica, assistenza IT
  lt: IT paslaugų teikėjas, IT paslaugos, IT įmonė, IT kompanija, IT aptarnavimas
  lv: IT pakalpojumu sniedzējs, IT pakalpojumi, IT uzņēmums, IT kompānija, IT serviss
  mt: fornitur ta' servizzi tal-IT, servizzi tal-IT, kumpanija tal-IT
  nl: IT-dienstverlener, IT-diensten, ICT-dienstverlener, IT-bedrijf, ICT-bedrijf, IT-partner, ICT-diensten
  pl: dostawca usług IT, usługi informatyczne, usługi IT, firma informatyczna, firma IT, obsługa informatyczna
  pt: prestador de serviços informáticos, serviços informáticos, serviços de TI, empresa de informática, empresa de TI
  ro: furnizor de servicii IT, servicii IT, servicii informatice, firmă IT, companie IT
  sk: poskytovateľ IT služieb, IT služby, IT firma, IT služieb
  sl: ponudnik IT storitev, IT storitve, informacijske storitve, IT podjetje, računalniško podjetje
  sv: it-leverantör, it-tjänster, it-företag, it-partner, it-bolag, it-konsultbolag
  see: managed service, IT consulting, cloud provider
  see cs: správa počítačů
  see es: empresa tecnológica
  see mt: support tal-IT
  see sk: správa počítačov

IT consulting:
  bg: ИТ консултации, консултантски ИТ услуги, IT консултант
  cs: IT poradenství, IT konzultace, IT konzultant, IT poradce
  da: it-rådgivning, it-konsulent, it-konsulenthus
  de: IT-Beratung, IT-Berater, IT-Consulting, IT-Consultant
  el: συμβουλευτικές υπηρεσίες πληροφορικής, σύμβουλος πληροφορικής, IT consulting
  en: IT consulting, IT consultancy, tech consultant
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
  see de: Cloud-Beratung
  see en: cloud consulting
  broader: consulting

managed service:
  bg: управлявана услуга, управлявани услуги, managed services
  cs: řízené služby, spravovaná služba, managed services, řízených služeb, spravovaných služeb
  da: managed services, driftsaftale, MSP
  de: Managed Service, Managed Services, MSP
  el: διαχειριζόμενη υπηρεσία, διαχειριζόμενες υπηρεσίες, managed services, MSP
  en: managed service, managed services, MSP, managed IT
  es: servicio gestionado, servicios gestionados, servicio administrado, MSP
  et: hallatud teenus, hallatavad teenused, managed services
  fi: hallinnoitu palvelu, hallitut palvelut, managed service
  fr: service managé, services managés, infogérance, infogérance informatique, services gérés, infogéreur
  ga: seirbhís bhainistithe
  hr: upravljana usluga, upravljane usluge, managed services
  hu: menedzselt szolgáltatás, felügyelt szolgáltatás, MSP, managed service
  it: servizio gestito, servizi gestiti, managed services, MSP
  lt: valdomos paslaugos, valdoma paslauga, IT aptarnavimas įmonėms, managed services
  lv: pārvaldīts pakalpojums, pārvaldītie pakalpojumi, managed services
  mt: servizz ġestit, servizzi ġestiti
  nl: managed service, beheerde dienst, managed services, MSP
  pl: usługi zarządzane, usługa zarządzana, zarządzana infrastruktura, managed services
  pt: serviço gerido, serviços geridos, managed services, serviços gerenciados
  ro: servicii gestionate, serviciu administrat, managed services
  sk: spravované služby, riadená služba, managed services, spravovaných služieb, riadených služieb
  sl: upravljana storitev, upravljane storitve, managed services
  sv: hanterade tjänster, managerade tjänster, MSP, managed services
  see: IT service provider, IT operations, IT outsourcing, managed hosting
  broader: IT service provider
  see da: hosted it
  see et: IT partner
  see fi: palvelinylläpito
  see hr: održavanje računala
  see lt: IT nuoma
  see sl: vzdrževanje računalnikov
  see sv: it-outsourcingpartner

IT outsourcing:
  bg: ИТ аутсорсинг
  cs: IT outsourcing
  da: it-outsourcing, outsourcet drift
  de: IT-Outsourcing
  el: εξωτερική ανάθεση πληροφορικής
  en: IT outsourcing
  es: externalización informática, outsourcing informático
  et: IT sisseostmine, IT sisseost
  fi: IT-ulkoistus, ulkoistettu IT, IT-ulkoistuksen
  fr: externalisation informatique
  ga: seachfhoinsiú TF
  hr: vanjsko upravljanje IT-jem
  hu: IT-kiszervezés, kiszervezett üzemeltetés
  it: outsourcing informatico, outsourcing IT
  lt: IT užsakomosios paslaugos
  lv: IT ārpakalpojumi, IT outsourcing
  mt: esternalizzazzjoni tal-IT
  nl: IT-uitbesteding
  pl: outsourcing IT
  pt: externalização informática, outsourcing de TI
  ro: externalizare IT, outsourcing IT
  sk: IT outsourcing
  sl: zunanje izvajanje IT
  sv: it-outsourcing
  see: managed service, outsourcing, IT operations
  broader: outsourcing

IT operations:
  bg: експлоатация на ИТ, системна администрация, ИТ операции
  cs: provoz IT, správa systémů, správa serverů
  da: it-drift, systemadministration, serverdrift, serveradministration, drift af servere
  de: Systemadministration, Systembetrieb, Serverbetrieb, IT-Administration, Serververwaltung, Serveradministration, IT-Betrieb
  el: διαχείριση συστημάτων, λειτουργία πληροφορικών συστημάτων, διαχείριση πληροφοριακών συστημάτων
  en: IT operations, system administration
  es: operaciones de TI, administración de sistemas, explotación de sistemas, operación de sistemas
  et: IT-haldus, süsteemihaldus, IT administreerimine
  fi: IT-ylläpito, järjestelmäylläpito, järjestelmänvalvonta, palvelinten ylläpito, ?ylläpito, IT-ylläpidon
  fr: exploitation informatique, administration système, exploitation IT
  ga: oibríochtaí TF, riarachán córas
  hr: administracija sustava, IT operacije, upravljanje sustavima
  hu: IT-üzemeltetés, rendszerüzemeltetés, szerverüzemeltetés, ?üzemeltetés, rendszeradminisztráció
  it: amministrazione di sistema, gestione operativa IT, gestione sistemi
  lt: IT ūkio priežiūra, sistemų administravimas, IT administravimas, sisteminis administravimas
  lv: IT uzturēšana, sistēmu administrēšana, IT administrēšana
  mt: operazzjonijiet tal-IT, amministrazzjoni tas-sistemi
  nl: systeembeheer, serverbeheer, IT-operaties, beheer van servers, systeemadministratie, server beheren, IT-beheer, ICT-beheer
  pl: administracja systemami, eksploatacja systemów, utrzymanie IT, administrowanie serwerami
  pt: administração de sistemas, operações de TI
  ro: administrare de sistem, operațiuni IT, administrare servere
  sk: prevádzka IT, správa systémov, správa serverov
  sl: sistemska administracija, upravljanje sistemov, delovanje IT
  sv: it-drift, systemadministration, systemdrift, serveradministration, ?drift, serverhantering
  see: managed service, IT monitoring, IT maintenance, system administrator, IT outsourcing
  see bg: администратор
  see cs: administrátor, správa počítačové sítě
  see de: Administration
  see hr: administrator
  see pl: administrator
  see sk: administrátor
  see sl: administrator

IT maintenance:
  bg: поддръжка на софтуер, техническо обслужване на ИТ
  cs: údržba softwaru, údržba IT
  da: softwarevedligeholdelse, it-vedligeholdelse, systemvedligehold, vedligehold af it
  de: Softwarewartung, Softwarepflege, IT-Wartung
  el: συντήρηση λογισμικού, συντήρηση συστημάτων, συντήρηση υπολογιστών
  en: IT maintenance, software maintenance, system maintenance, computer maintenance
  es: mantenimiento informático, mantenimiento de software
  et: tarkvara hooldus, süsteemihooldus, IT hooldus, arvutihooldus
  fi: ohjelmiston ylläpito, järjestelmähuolto, IT-huolto, järjestelmähuollon, IT-huollon
  fr: maintenance informatique, maintenance logicielle, maintenance applicative, TMA
  ga: cothabháil bogearraí, cothabháil TF
  hr: održavanje softvera, održavanje sustava
  hu: szoftverkarbantartás, rendszerkarbantartás, szoftverkövetés, informatikai karbantartás
  it: manutenzione software, manutenzione informatica
  lt: programinės įrangos priežiūra, sistemų priežiūra, IT priežiūra, kompiuterių priežiūra
  lv: programmatūras uzturēšana, sistēmu uzturēšana, IT apkope, datoru apkope, datoru apkopju
  mt: manutenzjoni tas-software, manutenzjoni tal-IT
  nl: softwareonderhoud, systeemonderhoud, IT-onderhoud
  pl: konserwacja oprogramowania, utrzymanie oprogramowania
  pt: manutenção de software, manutenção informática
  ro: mentenanță software, mentenanță IT, întreținere software, întreținere calculatoare, mentenanță calculatoare
  sk: údržba softvéru, údržba IT
  sl: vzdrževanje programske opreme, vzdrževanje sistemov
  sv: programvaruunderhåll, systemunderhåll, systemförvaltning, it-underhåll
  see: technical support, software update, IT operations
  see el: συμβόλαιο συντήρησης
  see fr: contrat de maintenance

technical support:
  bg: техническа поддръжка, помощ за потребители, хелпдеск, ?поддръжка, съпорт, helpdesk, компютърна помощ
  cs: technická podpora, helpdesk, uživatelská podpora, ?podpora, support, pomoc s počítačem, zákaznická podpora
  da: teknisk support, helpdesk, it-support, support, it-hjælp, ?hjælp, servicedesk
  de: technischer Support, Helpdesk, IT-Support, Support, ?Hilfe, Kundensupport
  el: τεχνική υποστήριξη, helpdesk, υποστήριξη χρηστών, ?υποστήριξη, support
  en: technical support, helpdesk, help desk, service desk, tech support, IT support, ?support
  es: soporte técnico, asistencia técnica, servicio de asistencia, soporte informático, asistencia informática, helpdesk, ?soporte
  et: tehniline tugi, kasutajatugi, IT-tugi, klienditugi, helpdesk, arvutiabi, kasutajatoe teenus
  fi: tekninen tuki, IT-tuki, käyttäjätuki, helpdesk, helpdesk-palvelu, ?tuki, ?apu
  fr: support technique, assistance technique, support informatique, centre de services, helpdesk, hotline informatique
  ga: tacaíocht theicniúil, deasc chabhrach, helpdesk, cabhair theicniúil, ?tacaíocht, ?tacaíochta
  hr: tehnička podrška, korisnička podrška, helpdesk, ?podrška, support, ?pomoć, informatička podrška
  hu: műszaki támogatás, helpdesk, terméktámogatás, ügyféltámogatás, support, ?segítség, IT-support
  it: supporto tecnico, assistenza tecnica, helpdesk, help desk, assistenza informatica, supporto informatico
  lt: techninė pagalba, pagalbos tarnyba, techninis palaikymas, pagalba vartotojams, helpdesk, IT pagalba, klientų palaikymas
  lv: tehniskais atbalsts, lietotāju atbalsts, palīdzības dienests, helpdesk, IT atbalsts, klientu atbalsts, palīdzība lietotājiem
  mt: appoġġ tekniku, helpdesk, support, sapport tekniku, għajnuna teknika
  nl: technische ondersteuning, helpdesk, servicedesk, support, IT-hulp, ?hulp, klantensupport
  pl: wsparcie techniczne, pomoc techniczna, helpdesk, ?pomoc, support, ?wsparcie
  pt: suporte técnico, apoio técnico, assistência técnica, helpdesk, suporte informático, apoio informático, suporte de TI
  ro: suport tehnic, asistență tehnică, helpdesk, help desk, suport IT, asistență IT
  sk: technická podpora, helpdesk, používateľská podpora, ?podpora, support, pomoc s počítačom, zákaznícka podpora
  sl: tehnična podpora, tehnična pomoč, podpora uporabnikom, ?podpora, helpdesk, ?pomoč, support
  sv: teknisk support, it-support, helpdesk, kundsupport, support, it-hjälp, ?hjälp
  see: ticket system, IT maintenance, technical documentation, customer service
  see el: τεχνικός υπολογιστών
  see fr: dépannage à distance
  see pl: serwisant

ticket system:
  bg: система за заявки, тикет система, тикет, заявка за поддръжка
  cs: tiketovací systém, správa požadavků, tikety, požadavky uživatelů
  da: ticketsystem, sagsstyring for support, sagssystem, helpdesksystem
  de: Ticketsystem, Helpdesk-Software
  el: σύστημα διαχείρισης αιτημάτων, ticketing, ticket
  en: ticket system, ticketing system, issue tracking, support tickets, issue tracker
  es: sistema de tickets, gestión de incidencias, ticketing, tickets de soporte, gestor de incidencias
  et: piletisüsteem, pöördumiste haldus, helpdesk tarkvara
  fi: tikettijärjestelmä, palvelupyyntö, tiketit, tiketöinti
  fr: système de tickets, ticketing, outil de ticketing, gestion des tickets
  ga: córas ticéad, rianú saincheisteanna
  hr: sustav prijava, ticketing sustav, ticket, tiket
  hu: hibajegykezelő, hibabejelentő rendszer, hibajegy, ticketing
  it: sistema di ticketing, gestione dei ticket, ticketing, ticket di assistenza, software helpdesk
  lt: užklausų valdymo sistema, incidentų registravimas, helpdesk sistema, bilietų sistema
  lv: pieteikumu sistēma, pieteikumu pārvaldība, helpdesk sistēma
  mt: sistema tat-tickets
  nl: ticketsysteem, meldingensysteem, helpdesksoftware
  pl: system zgłoszeń, obsługa zgłoszeń, ticket, zgłoszenia
  pt: sistema de tickets, gestão de incidentes, ticketing, tickets de suporte
  ro: sistem de tichete, gestionarea incidentelor, ticketing, tichete de suport
  sk: tiketovací systém, správa požiadaviek, tiket
  sl: sistem zahtevkov, upravljanje zahtevkov, zahtevek, ticket, zahtevka
  sv: ärendehanteringssystem, ärendesystem, ärenden, helpdesksystem
  see: technical support, IT monitoring, Jira, IT service management, software bug
  see de: Störungsmeldung
  see el: σύστημα εισιτηρίων
  see fi: asiakaspalvelujärjestelmä
  see fr: GLPI
  see nl: Topdesk

Jira:
  bg: Jira
  cs: Jira
  da: Jira
  de: Jira
  el: Jira
  en: Jira
  es: Jira
  et: Jira
  fi: Jira
  fr: Jira
  ga: Jira
  hr: Jira
  hu: Jira
  it: Jira
  lt: Jira
  lv: Jira
  mt: Jira
  nl: Jira
  pl: Jira
  pt: Jira
  ro: Jira
  sk: Jira
  sl: Jira
  sv: Jira
  see: ticket system, project management, IT service management, task management
  broader: ticket system

technical documentation:
  bg: техническа документация, документация
  cs: technická dokumentace, dokumentace
  da: teknisk dokumentation
  de: technische Dokumentation
  el: τεχνική τεκμηρίωση, τεκμηρίωση
  en: technical documentation, documentation
  es: documentación técnica
  et: tehniline dokumentatsioon, dokumentatsioon
  fi: tekninen dokumentaatio
  fr: documentation technique
  ga: doiciméadacht theicniúil
  hr: tehnička dokumentacija, dokumentacija
  hu: műszaki dokumentáció, ?leírás
  it: documentazione tecnica
  lt: techninė dokumentacija, dokumentacija
  lv: tehniskā dokumentācija, dokumentācija
  mt: dokumentazzjoni teknika
  nl: technische documentatie
  pl: dokumentacja techniczna, dokumentacja
  pt: documentação técnica
  ro: documentație tehnică
  sk: technická dokumentácia, dokumentácia
  sl: tehnična dokumentacija, dokumentacija
  sv: teknisk dokumentation
  see: technical support, user manual, tutorial

user manual:
  bg: ръководство за потребителя, наръчник, инструкция, упътване за употреба, ръководство за употреба, упътване
  cs: uživatelská příručka, návod k použití, návod, manuál, uživatelských příruček
  da: brugervejledning, manual, brugsanvisning, instruktionsbog
  de: Benutzerhandbuch, Anleitung, Handbuch, Bedienungsanleitung, Gebrauchsanweisung
  el: εγχειρίδιο χρήσης, οδηγός χρήσης, εγχειρίδιο, οδηγίες χρήσης, manual
  en: user manual, user guide, ?manual, ?instructions
  es: manual de usuario, guía de usuario, ?manual, instrucciones de uso
  et: kasutusjuhend, kasutusjuhendid, manuaal, manuaali
  fi: käyttöohje, käyttöopas, ohjekirja, manuaali, käyttöoppaan
  fr: manuel d'utilisation, guide d'utilisation, mode d'emploi, notice, manuel
  ga: lámhleabhar úsáideora, treoir úsáideora, lámhleabhar, treoracha úsáide, lámhleabhair
  hr: korisnički priručnik, upute za uporabu, ?upute, priručnik, upute za korištenje
  hu: felhasználói kézikönyv, használati útmutató, használati utasítás, kézikönyv
  it: manuale utente, guida utente, ?manuale, istruzioni per l'uso
  lt: naudotojo vadovas, naudojimo instrukcija, instrukcija, vartotojo vadovas
  lv: lietotāja rokasgrāmata, lietošanas pamācība, instrukcija
  mt: manwal tal-utent, gwida għall-utent, manwal, istruzzjonijiet tal-użu
  nl: gebruikershandleiding, handleiding, gebruiksaanwijzing, instructies
  pl: instrukcja obsługi, podręcznik użytkownika, instrukcja
  pt: manual do utilizador, guia do utilizador, ?manual, ?manuais, instruções de utilização, manual do usuário
  ro: manual de utilizare, ghid de utilizare, ?manuale, instrucțiuni de utilizare
  sk: používateľská príručka, návod na použitie, návod, manuál, používateľských príručiek
  sl: uporabniški priročnik, navodila za uporabo, priročnik za uporabo, manual
  sv: användarhandbok, bruksanvisning, handbok, användarmanual, instruktioner, manual
  see: technical documentation
  broader: technical documentation

IT monitoring:
  bg: мониторинг на системи, наблюдение на сървъри, ?мониторинг
  cs: monitoring systémů, monitoring serverů, dohled nad systémy, ?monitoring, ?dohled
  da: systemovervågning, serverovervågning, it-overvågning, overvåge servere, ?overvågning, ?monitorering
  de: Systemüberwachung, ?Monitoring, Server-Monitoring, Serverüberwachung, ?überwachen, IT-Überwachung
  el: παρακολούθηση συστημάτων, παρακολούθηση διακομιστών, ?monitoring
  en: IT monitoring, system monitoring, server monitoring, observability, ?monitoring
  es: monitorización de sistemas, supervisión de sistemas, observabilidad, ?monitorización, ?monitoreo
  et: süsteemiseire, serverite seire, ?monitooring
  fi: järjestelmien valvonta, palvelinvalvonta, IT-valvonta, ?monitorointi, palvelinten valvonta, ?monitoroinnin
  fr: supervision informatique, ?monitoring, observabilité, ?supervision, outil de monitoring
  ga: monatóireacht córais, monatóireacht freastalaithe
  hr: nadzor sustava, nadzor poslužitelja, ?monitoring
  hu: rendszerfelügyelet, szerverfelügyelet, ?monitorozás, ?monitoring, szerverek figyelése, rendszerfelügyeleti, szerverfelügyeleti
  it: monitoraggio dei sistemi, monitoraggio server, osservabilità, monitoraggio IT
  lt: sistemų stebėsena, serverių stebėjimas, ?monitoringas, IT stebėsena
  lv: sistēmu uzraudzība, serveru uzraudzība, ?monitorings
  mt: monitoraġġ tas-sistemi, monitoraġġ tas-servers
  nl: systeembewaking, servermonitoring, IT-monitoring, ?monitoring, servers bewaken, systeemmonitoring
  pl: monitorowanie systemów, monitoring serwerów, monitoring IT, ?monitoring, ?monitorowanie
  pt: monitorização de sistemas, monitorização de servidores, observabilidade, ?monitorização, ?monitoramento
  ro: monitorizarea sistemelor, monitorizare servere, monitorizare IT
  sk: monitorovanie systémov, monitoring serverov, ?monitoring
  sl: nadzor sistemov, spremljanje strežnikov, ?monitoring
  sv: systemövervakning, serverövervakning, it-övervakning, övervaka servrar, ?övervakning, ?monitorering
  see: IT operations, logging, availability, Grafana, Zabbix

Grafana:
  bg: Grafana
  cs: Grafana
  da: Grafana
  de: Grafana
  el: Grafana
  en: Grafana
  es: Grafana
  et: Grafana
  fi: Grafana
  fr: Grafana
  ga: Grafana
  hr: Grafana
  hu: Grafana
  it: Grafana
  lt: Grafana
  lv: Grafana
  mt: Grafana
  nl: Grafana
  pl: Grafana
  pt: Grafana
  ro: Grafana
  sk: Grafana
  sl: Grafana
  sv: Grafana
  see: IT monitoring, Zabbix
  broader: IT monitoring

Zabbix:
  bg: Zabbix
  cs: Zabbix
  da: Zabbix
  de: Zabbix
  el: Zabbix
  en: Zabbix
  es: Zabbix
  et: Zabbix
  fi: Zabbix
  fr: Zabbix
  ga: Zabbix
  hr: Zabbix
  hu: Zabbix
  it: Zabbix
  lt: Zabbix
  lv: Zabbix
  mt: Zabbix
  nl: Zabbix
  pl: Zabbix
  pt: Zabbix
  ro: Zabbix
  sk: Zabbix
  sl: Zabbix
  sv: Zabbix
  see: IT monitoring, Grafana
  broader: IT monitoring

logging:
  bg: системни дневници, лог файл, логове, журнал на събитията
  cs: logování, systémové protokoly, log, záznam událostí, protokolování
  da: logning, logfil, systemlog, logs
  de: Logging, Logdatei, Protokollierung, Protokolldatei, Logs, Logfiles, ?Protokolle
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
  bg: висока наличност, наличност на услугата, ?наличност, uptime
  cs: dostupnost služby, vysoká dostupnost, ?dostupnost, uptime
  da: oppetid, høj tilgængelighed, driftsstabilitet, tilgængelig tjeneste, driftstid
  de: ?Verfügbarkeit, Hochverfügbarkeit, Uptime, Betriebszeit, hochverfügbar
  el: διαθεσιμότητα υπηρεσίας, υψηλή διαθεσιμότητα, ?διαθεσιμότητα, uptime
  en: high availability, uptime, service availability, always available, highly available
  es: alta disponibilidad, disponibilidad del servicio, ?disponibilidad, uptime
  et: kõrgkäideldavus, käideldavus, teenuse kättesaadavus, uptime
  fi: korkea käytettävyys, käytettävyysaika, ?saatavuus, uptime, käytettävyysajan
  fr: haute disponibilité, taux de disponibilité, ?disponibilité, uptime, haute dispo, hautement disponible
  ga: ard-infhaighteacht, infhaighteacht seirbhíse, aga fónaimh, ?infhaighteacht
  hr: visoka dostupnost, dostupnost usluge, ?dostupnost, uptime
  hu: magas rendelkezésre állás, rendelkezésre állás, üzemidő, ?elérhetőség, uptime
  it: alta disponibilità, disponibilità del servizio, ?disponibilità, uptime, affidabilità del servizio
  lt: didelis prieinamumas, paslaugos pasiekiamumas, uptime, ?pasiekiamumas
  lv: augsta pieejamība, pakalpojuma pieejamība, uptime
  mt: disponibbiltà għolja, disponibbiltà tas-servizz, ?disponibbiltà
  nl: hoge beschikbaarheid, uptime, beschikbaarheid van dienst, ?beschikbaarheid, bedrijfszekerheid, hoog beschikbaar
  pl: wysoka dostępność, dostępność usługi, uptime
  pt: alta disponibilidade, disponibilidade do serviço, ?disponibilidade, uptime
  ro: disponibilitate ridicată, disponibilitatea serviciului, ?disponibilitate, uptime
  sk: vysoká dostupnosť, dostupnosť služby, ?dostupnosť, uptime
  sl: visoka razpoložljivost, razpoložljivost storitve, ?razpoložljivost, uptime
  sv: hög tillgänglighet, drifttid, tjänstetillgänglighet, upptid, ?tillgänglighet
  see: IT monitoring, service outage, scalability, fault tolerance
  see fi: vikasietoisuuden
  see hu: elérhető
  see pl: niezawodność systemu, SLA 99
  see ro: redundanță

service outage:
  bg: прекъсване на услугата, срив на системата, авария на системата, ?срив, ?не работи, ?повреда
  cs: výpadek služby, výpadek systému, výpadek, ?porucha, ?nefunguje, výpadky
  da: systemnedbrud, nedetid, nedbrud, driftsforstyrrelse, server nede, driftsstop
  de: Systemausfall, Ausfallzeit, Serviceausfall, ?Störung, ?Ausfall, Downtime, Serverausfall
  el: διακοπή υπηρεσίας, βλάβη συστήματος, ?βλάβη, ?εκτός λειτουργίας, downtime
  en: service outage, downtime, system failure, ?outage, system down
  es: interrupción del servicio, caída del servicio, avería del sistema, ?caída, avería informática, incidencia informática
  et: teenusekatkestus, süsteemirike, ?seisak, ?rike, ?katkestus, teenus maas, teenusekatkestused
  fi: käyttökatko, palvelukatko, järjestelmävika, katkos, häiriöt, katkoksen
  fr: panne informatique, interruption de service, indisponibilité, ?panne, incident informatique
  ga: briseadh seirbhíse, aga neamhfhónaimh, ?briseadh, ?as feidhm, cliseadh córais
  hr: prekid usluge, ispad sustava, ispad, ?kvar, ?ne radi
  hu: szolgáltatáskiesés, üzemzavar, leállás, ?kiesés, szerverleállás, ?kimaradás
  it: interruzione del servizio, disservizio, guasto del sistema, ?guasto, ?down, ?malfunzionamento
  lt: paslaugos sutrikimas, sistemos gedimas, prastova, ?gedimas, ?neveikia, ?sutrikimas
  lv: pakalpojuma pārtraukums, sistēmas atteice, dīkstāve, ?bojājums, ?nestrādā, ?traucējumi
  mt: interruzzjoni tas-servizz, ħsara fis-sistema, ?ħsara, sistema wieqfa, downtime
  nl: storing, dienstonderbreking, downtime, uitval, server down, ?panne
  pl: awaria systemu, przerwa w działaniu, przestój, ?awaria, ?nie działa, niedostępność
  pt: interrupção do serviço, falha do sistema, avaria informática, serviço em baixo, falha de serviço
  ro: întreruperea serviciului, defecțiune de sistem, ?avarie, serviciu picat, probleme tehnice
  sk: výpadok služby, výpadok systému, výpadok, ?porucha, ?nefunguje, výpadku
  sl: izpad storitve, izpad sistema, izpad, ?okvara, ?ne deluje
  sv: driftstörning, driftavbrott, systemfel, ?avbrott, driftstopp, serverkrasch, nertid
  see: availability, technical support
  see da: driftsstatus
  see en: service status
  see fr: bug général

scalability:
  bg: мащабируемост, скалируемост, скалиране
  cs: škálovatelnost, škálování, škálovat, škálovatelný
  da: skalerbarhed, skalere
  de: Skalierbarkeit, Skalierung, skalieren
  el: κλιμάκωση συστημάτων, κλιμακωσιμότητα, κλιμακούμενος, επεκτασιμότητα
  en: scalability, scalable
  es: escalabilidad, escalable
  et: skaleeritavus
  fi: skaalautuvuus, skaalautuva, skaalata, skaalautuvuuden
  fr: évolutivité, scalable, montée en charge, scalabilité
  ga: inscálaitheacht
  hr: skalabilnost, skaliranje, skalabilan
  hu: skálázhatóság, skálázható, skálázás
  it: scalabilità
  lt: plečiamumas, mastelio keitimas, išplečiamumas, skalavimas
  lv: mērogojamība
  mt: skalabbiltà
  nl: schaalbaarheid, schaalbaar, opschalen, schalen
  pl: skalowalność, skalowanie, skalowalny
  pt: escalabilidade, escalável
  ro: scalabilitate
  sk: škálovateľnosť, škálovanie, škálovateľný
  sl: razširljivost, skaliranje, skalabilen, skalabilnost
  sv: skalbarhet, skala upp, skalbar
  see: cloud computing, availability, load balancer, autoscaling, performance test

autoscaling:
  bg: автоматично мащабиране
  cs: automatické škálování
  da: automatisk skalering
  de: Autoscaling
  el: αυτόματη κλιμάκωση
  en: autoscaling
  es: escalado automático, autoescalado
  et: automaatne skaleerimine
  fi: automaattinen skaalaus
  fr: autoscaling, mise à l'échelle automatique
  ga: uathscálú, uathscálaithe
  hr: automatsko skaliranje
  hu: automatikus skálázás
  it: autoscaling, ridimensionamento automatico
  lt: automatinis mastelio keitimas
  lv: automātiska mērogošana
  mt: skalar awtomatiku
  nl: autoscaling
  pl: automatyczne skalowanie, autoskalowanie
  pt: autoscaling, dimensionamento automático
  ro: autoscaling, scalare automată
  sk: automatické škálovanie
  sl: samodejno skaliranje
  sv: automatisk skalning
  see: scalability
  broader: scalability

IT automation:
  bg: автоматизация на ИТ
  cs: automatizace IT
  da: it-automatisering
  de: IT-Automatisierung
  el: αυτοματοποίηση πληροφορικής, αυτοματοποίηση υποδομών
  en: IT automation
  es: automatización de TI
  et: IT automatiseerimine
  fi: IT-automaatio
  fr: automatisation informatique
  ga: uathoibriú TF
  hr: automatizacija IT-ja
  hu: IT-automatizálás
  it: automazione IT
  lt: IT automatizavimas
  lv: IT automatizācija
  mt: awtomazzjoni tal-IT
  nl: IT-automatisering
  pl: automatyzacja IT, automatyzacja infrastruktury
  pt: automatização de TI, automação de TI
  ro: automatizare IT
  sk: automatizácia IT
  sl: avtomatizacija IT
  sv: it-automatisering
  see: DevOps, workflow, IT operations, infrastructure as code, Terraform, Ansible
  broader: automation
  see nl: automatisch uitrollen

infrastructure as code:
  bg: инфраструктура като код
  cs: infrastruktura jako kód, IaC
  da: infrastruktur som kode
  de: Infrastructure as Code
  el: υποδομή ως κώδικας
  en: infrastructure as code
  es: infraestructura como código, infrastructure as code
  et: taristu koodina
  fi: infrastruktuuri koodina
  fr: infrastructure as code, IaC
  ga: bonneagar mar chód
  hr: infrastruktura kao kod, IaC
  hu: infrastruktúra mint kód
  it: infrastruttura come codice, infrastructure as code
  lt: infrastruktūra kaip kodas
  lv: infrastruktūra kā kods
  mt: infrastruttura bħala kodiċi
  nl: infrastructuur als code
  pl: infrastruktura jako kod, IaC
  pt: infraestrutura como código
  ro: infrastructură ca și cod
  sk: infraštruktúra ako kód, IaC
  sl: infrastruktura kot koda, IaC
  sv: infrastruktur som kod
  see: IT automation, Terraform, Ansible
  broader: IT automation

Terraform:
  bg: Terraform
  cs: Terraform
  da: Terraform
  de: Terraform
  el: Terraform
  en: Terraform
  es: Terraform
  et: Terraform
  fi: Terraform
  fr: Terraform
  ga: Terraform
  hr: Terraform
  hu: Terraform
  it: Terraform
  lt: Terraform
  lv: Terraform
  mt: Terraform
  nl: Terraform
  pl: Terraform
  pt: Terraform
  ro: Terraform
  sk: Terraform
  sl: Terraform
  sv: Terraform
  see: IT automation, infrastructure as code, Ansible
  broader: infrastructure as code

Ansible:
  bg: Ansible
  cs: Ansible
  da: Ansible
  de: Ansible
  el: Ansible
  en: Ansible
  es: Ansible
  et: Ansible
  fi: Ansible
  fr: Ansible
  ga: Ansible
  hr: Ansible
  hu: Ansible
  it: Ansible
  lt: Ansible
  lv: Ansible
  mt: Ansible
  nl: Ansible
  pl: Ansible
  pt: Ansible
  ro: Ansible
  sk: Ansible
  sl: Ansible
  sv: Ansible
  see: IT automation, infrastructure as code, Terraform
  broader: infrastructure as code

booking system:
  bg: онлайн резервация, система за резервации, ?резервация, ?резервирам, ?букинг
  cs: rezervační systém, online rezervace, ?rezervace, ?rezervovat
  da: bookingsystem, online booking, ?booking, ?booke, ?reservation, ?reservere
  de: Buchungssystem, Reservierungssystem, Buchungssoftware, ?Reservierung, ?reservieren, ?Buchung, Online-Buchung
  el: σύστημα κρατήσεων, ηλεκτρονική κράτηση, ?κρατήσεις, online κρατήσεις, σύστημα ραντεβού
  en: booking system, online booking, reservation system, book online, ?reservations, ?booking
  es: sistema de reservas, reserva online, ?reservar, software de reservas
  et: broneerimissüsteem, veebibroneering, ?broneering, ?broneerimine, ?broneerima, ?broneerimise
  fi: varausjärjestelmä, verkkovaraus, ?varaus, ?varata, varauskalenteri, nettivaraus, verkkovarauksen
  fr: système de réservation, réservation en ligne, ?réserver, logiciel de réservation
  ga: córas áirithinte, áirithint ar líne, ?áirithint, ?in áirithe, ?áirithintí
  hr: rezervacijski sustav, online rezervacija, ?rezervacija, ?rezervirati, ?booking
  hu: foglalási rendszer, online foglalás, ?foglalás, ?foglalni, időpontfoglaló
  it: prenotazione online, sistema di prenotazione, ?prenotare, software prenotazioni
  lt: rezervavimo sistema, ?rezervacija, ?rezervuoti
  lv: pieraksts tiešsaistē, rezervēšanas sistēma, ?rezervācija, ?rezervēt, tiešsaistes pieraksts
  mt: prenotazzjoni onlajn, sistema ta' prenotazzjoni, ?booking, ?ibbukkja, ?prenotazzjoni
  nl: online reserveren, reserveringssysteem, ?reserveren, boekingssysteem, afsprakensysteem
  pl: rezerwacja online, system rezerwacji, ?rezerwacja, ?rezerwować, ?bookowanie
  pt: marcação online, sistema de reservas, agendamento online, ?reservar, marcações online, sistema de marcações, reservas online
  ro: sistem de rezervări, rezervare online, ?rezervări, ?rezervare, rezervări online, program de rezervări
  sk: rezervačný systém, online rezervácia, ?rezervácia, ?rezervovať, ?rezervácií
  sl: rezervacijski sistem, spletna rezervacija, ?rezervacija, ?rezervirati
  sv: bokningssystem, onlinebokning, ?bokning, ?reservation, ?reservera, ?boka
  see: digital calendar, online form, appointment, hotel software
  see cs: objednávkový systém
  see da: bestille online
  see hu: asztalfoglalás
  see lt: registracija internetu

system integration:
  bg: системна интеграция, интеграция на системи, ?интеграция, свързване на системи
  cs: systémová integrace, integrace systémů, integrátor, propojení systémů, napojení systémů
  da: systemintegration, integration af systemer, integrere systemer, integrationer
  de: Systemintegration, Systemintegrator, ?integrieren, Systeme verbinden, Schnittstellenintegration
  el: ολοκλήρωση συστημάτων, ενοποίηση συστημάτων, ?ολοκλήρωση, διασύνδεση συστημάτων
  en: system integration, software integration
  es: integración de sistemas, integrador de sistemas, integración de software
  et: süsteemide integreerimine, süsteemiintegratsioon, liidestamine, ?integratsioon, süsteemide integreerimise, liidestamise
  fi: järjestelmäintegraatio, integraatiopalvelu, ?integroida, integraatiot, järjestelmien yhdistäminen
  fr: intégration de systèmes, intégrateur, intégration logicielle, intégrateur de solutions, EAI
  ga: comhtháthú córas
  hr: integracija sustava, sistemska integracija, ?integracija, integrator
  hu: rendszerintegráció, rendszerintegrátor, ?integráció, rendszerek összekapcsolása, ?integrálni
  it: integrazione di sistemi, system integrator, integrazione software
  lt: sistemų integravimas, sistemų integracija, ?integracija, sistemų sujungimas
  lv: sistēmu integrācija, ?integrācija, sistēmu sasaiste, sistēmu sasaisšu
  mt: integrazzjoni tas-sistemi
  nl: systeemintegratie, systeemkoppeling, systemen koppelen, ?integreren
  pl: integracja systemów, integrator systemów, ?integracja, integrator, integracja aplikacji
  pt: integração de sistemas, integrador de sistemas, integração de software
  ro: integrare de sisteme, integrarea sistemelor, integrare software
  sk: systémová integrácia, integrácia systémov, integrátor, prepojenie systémov
  sl: sistemska integracija, povezovanje sistemov, ?integracija, integrator, integracija sistemov
  sv: systemintegration, integrera system, integrationer, koppla ihop system
  see: interoperability, application programming interface, middleware

interoperability:
  bg: оперативна съвместимост
  cs: interoperabilita
  da: interoperabilitet, interoperabel
  de: Interoperabilität, interoperabel
  el: διαλειτουργικότητα, διαλειτουργικός
  en: interoperability
  es: interoperabilidad
  et: koostalitlusvõime, koosvõime
  fi: yhteentoimivuus, yhteentoimivuuden
  fr: interopérabilité, interopérable
  ga: idir-inoibritheacht
  hr: interoperabilnost
  hu: interoperabilitás, együttműködési képesség
  it: interoperabilità, interoperabile
  lt: sąveikumas, ?sąveika
  lv: sadarbspēja
  mt: interoperabbiltà
  nl: interoperabiliteit, interoperabel, uitwisselbaarheid
  pl: interoperacyjność
  pt: interoperabilidade, interoperável
  ro: interoperabilitate
  sk: interoperabilita
  sl: interoperabilnost
  sv: interoperabilitet, interoperabel
  see: system integration, vendor lock-in, compatibility

compatibility:
  bg: съвместимост, съвместим
  cs: kompatibilita, kompatibilní
  da: kompatibilitet, kompatibel
  de: Kompatibilität, kompatibel
  el: συμβατότητα, συμβατός
  en: compatibility
  es: compatibilidad, compatible
  et: ühilduvus
  fi: yhteensopivuus, yhteensopiva, yhteensopivuuden
  fr: compatibilité, compatible
  ga: comhoiriúnacht
  hr: kompatibilnost, kompatibilan
  hu: kompatibilitás, kompatibilis
  it: compatibilità, compatibile
  lt: suderinamumas, suderinamas
  lv: savietojamība, saderība
  mt: kompatibbiltà
  nl: compatibiliteit, compatibel
  pl: kompatybilność, kompatybilny, zgodność systemów
  pt: compatibilidade, compatível, compatíveis
  ro: compatibilitate
  sk: kompatibilita, kompatibilný
  sl: kompatibilnost, združljivost, združljiv
  sv: kompatibilitet, kompatibel
  see: interoperability

middleware:
  bg: междинен софтуер
  cs: middleware
  da: middleware
  de: Middleware
  el: ενδιάμεσο λογισμικό
  en: middleware
  es: middleware
  et: vahevara
  fi: väliohjelmisto
  fr: intergiciel, middleware
  ga: meánearraí
  hr: posrednički softver, middleware
  hu: köztes szoftver, middleware
  it: middleware
  lt: tarpinė programinė įranga
  lv: starpprogrammatūra
  mt: middleware
  nl: middleware
  pl: oprogramowanie pośredniczące, middleware
  pt: middleware
  ro: middleware
  sk: middleware
  sl: vmesna programska oprema
  sv: mellanprogramvara
  see: system integration, message broker, application server

application server:
  bg: сървър за приложения
  cs: aplikační server
  da: applikationsserver
  de: Anwendungsserver, Applikationsserver
  el: διακομιστής εφαρμογών
  en: application server
  es: servidor de aplicaciones
  et: rakendusserver
  fi: sovelluspalvelin, sovelluspalvelimen
  fr: serveur d'applications
  ga: freastalaí feidhmchlár
  hr: aplikacijski poslužitelj
  hu: alkalmazásszerver
  it: server applicativo
  lt: taikomųjų programų serveris
  lv: lietojumprogrammu serveris
  mt: server tal-applikazzjonijiet
  nl: applicatieserver
  pl: serwer aplikacji
  pt: servidor de aplicações
  ro: server de aplicații
  sk: aplikačný server
  sl: aplikacijski strežnik
  sv: applikationsserver
  see: middleware
  broader: server

message broker:
  bg: опашка за съобщения, брокер на съобщения
  cs: fronta zpráv, zprostředkovatel zpráv
  da: meddelelseskø, message broker
  de: Message Broker, Nachrichtenwarteschlange
  el: ουρά μηνυμάτων, message broker
  en: message broker, message queue
  es: cola de mensajes, intermediario de mensajes
  et: sõnumijärjekord, sõnumivahendaja, sõnumijärjekorra
  fi: viestijono, viestinvälittäjä
  fr: file de messages, courtier de messages, bus de messages, file d'attente messages
  ga: scuaine teachtaireachtaí, bróicéir teachtaireachtaí
  hr: red poruka, posrednik poruka
  hu: üzenetsor, üzenetközvetítő
  it: coda di messaggi, broker di messaggi
  lt: pranešimų eilė, pranešimų tarpininkas
  lv: ziņojumu rinda, ziņojumu starpnieks
  mt: kju tal-messaġġi, message broker
  nl: berichtenwachtrij, message broker
  pl: kolejka komunikatów, broker komunikatów, system kolejkowy
  pt: fila de mensagens, intermediário de mensagens
  ro: coadă de mesaje, broker de mesaje
  sk: front správ, sprostredkovateľ správ
  sl: sporočilna vrsta, posrednik sporočil
  sv: meddelandekö, meddelandeförmedlare
  see: middleware, data streaming, Apache Kafka
  broader: middleware
  see en: event bus

Apache Kafka:
  bg: Apache Kafka, ?Kafka
  cs: Apache Kafka, ?Kafka
  da: Apache Kafka, ?Kafka
  de: Apache Kafka, ?Kafka
  el: Apache Kafka, ?Kafka
  en: Apache Kafka, ?Kafka
  es: Apache Kafka, ?Kafka
  et: Apache Kafka, ?Kafka
  fi: Apache Kafka, ?Kafka
  fr: Apache Kafka, ?Kafka
  ga: Apache Kafka, ?Kafka
  hr: Apache Kafka, ?Kafka
  hu: Apache Kafka, ?Kafka
  it: Apache Kafka, ?Kafka
  lt: Apache Kafka, ?Kafka
  lv: Apache Kafka, ?Kafka
  mt: Apache Kafka, ?Kafka
  nl: Apache Kafka, ?Kafka
  pl: Apache Kafka, ?Kafka
  pt: Apache Kafka, ?Kafka
  ro: Apache Kafka, ?Kafka
  sk: Apache Kafka, ?Kafka
  sl: Apache Kafka, ?Kafka
  sv: Apache Kafka, ?Kafka
  see: message broker
  broader: message broker

batch processing:
  bg: пакетна обработка
  cs: dávkové zpracování
  da: batchbehandling
  de: Stapelverarbeitung, Batch-Verarbeitung
  el: μαζική επεξεργασία
  en: batch processing, batch job
  es: procesamiento por lotes, proceso batch
  et: pakktöötlus
  fi: eräajo, eräkäsittely
  fr: traitement par lots, traitement batch
  ga: baiscphróiseáil, baiscphróiseála
  hr: skupna obrada
  hu: kötegelt feldolgozás
  it: elaborazione batch, elaborazione a lotti, ?batch
  lt: paketinis apdorojimas
  lv: pakešapstrāde, pakešapstrāžu
  mt: ipproċessar f'lottijiet, batch processing
  nl: batchverwerking
  pl: przetwarzanie wsadowe
  pt: processamento em lote, processamento batch
  ro: procesare pe loturi, procesare batch
  sk: dávkové spracovanie
  sl: paketna obdelava
  sv: batchbearbetning, satsvis bearbetning
  see: data processing, high-performance computing, job scheduling
  broader: data processing

job scheduling:
  bg: планиране на задачи
  cs: plánování úloh
  da: jobplanlægning
  de: Job-Scheduling
  el: χρονοπρογραμματισμός εργασιών
  en: cron job, job scheduling
  es: planificación de tareas, cron, tareas programadas
  et: tööde ajastamine, tööde ajastamise
  fi: töiden ajastus
  fr: ordonnancement de tâches, cron, ordonnanceur
  ga: sceidealú jabanna
  hr: raspoređivanje poslova
  hu: feladatütemezés
  it: cron, pianificazione dei job
  lt: užduočių planavimas
  lv: uzdevumu plānošana
  mt: skedar tal-kompiti
  nl: taakplanning
  pl: harmonogramowanie zadań
  pt: agendamento de tarefas, cron, tarefas agendadas
  ro: planificarea sarcinilor, cron
  sk: plánovanie úloh
  sl: razporejanje opravil
  sv: jobbschemaläggning
  see: batch processing

distributed computing:
  bg: разпределени изчисления, разпределена система
  cs: distribuované výpočty, distribuovaný systém
  da: distribueret databehandling, distribueret system
  de: verteiltes Rechnen, verteiltes System
  el: κατανεμημένη υπολογιστική, κατανεμημένο σύστημα
  en: distributed computing, distributed system
  es: computación distribuida, sistema distribuido
  et: hajusarvutus, hajussüsteem
  fi: hajautettu laskenta, hajautettu järjestelmä
  fr: calcul distribué, système distribué
  ga: ríomhaireacht dháilte, córas dáilte
  hr: distribuirano računalstvo, raspodijeljeni sustav
  hu: elosztott számítástechnika, elosztott rendszer
  it: calcolo distribuito, sistema distribuito
  lt: paskirstytieji skaičiavimai, paskirstytoji sistema
  lv: dalītā skaitļošana, izkliedētā sistēma
  mt: computing distribwit, sistema distribwita
  nl: gedistribueerd rekenen, gedistribueerd systeem
  pl: przetwarzanie rozproszone, system rozproszony
  pt: computação distribuída, sistema distribuído
  ro: calcul distribuit, sistem distribuit
  sk: distribuované výpočty, distribuovaný systém
  sl: porazdeljeno računalništvo, porazdeljeni sistem
  sv: distribuerad databehandling, distribuerat system
  see: high-performance computing, cloud federation, parallel computing, blockchain

parallel computing:
  bg: паралелни изчисления
  cs: paralelní výpočty
  da: parallelle beregninger
  de: Parallelrechnen
  el: παράλληλη επεξεργασία
  en: parallel computing
  es: computación paralela
  et: paralleelarvutus
  fi: rinnakkaislaskenta
  fr: calcul parallèle
  ga: ríomhaireacht chomhthreomhar
  hr: paralelno računanje
  hu: párhuzamos számítás
  it: calcolo parallelo
  lt: lygiagretieji skaičiavimai
  lv: paralēlā skaitļošana
  mt: computing parallel
  nl: parallel rekenen
  pl: obliczenia równoległe
  pt: computação paralela
  ro: calcul paralel
  sk: paralelné výpočty
  sl: vzporedno računanje
  sv: parallellberäkning
  see: distributed computing, high-performance computing

cloud federation:
  bg: федерация от облаци, федеративен облак
  cs: federace cloudů, federovaný cloud
  da: føderation af clouds, fødereret cloud
  de: Cloud-Föderation, föderierte Cloud
  el: ομοσπονδία νεφών, ομόσπονδο νέφος
  en: cloud federation, federated cloud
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
  see: sovereign cloud, edge computing, data space, distributed computing
  broader: cloud computing
  see de: Cloud-Edge-Kontinuum
  see en: cloud-edge continuum

cloud region:
  bg: облачен регион
  cs: cloudový region
  da: cloudregion
  de: Cloud-Region
  el: περιοχή νέφους
  en: cloud region
  es: región de nube
  et: pilveregioon
  fi: pilvialue
  fr: région cloud
  ga: réigiún néil
  hr: regija oblaka
  hu: felhőrégió
  it: regione cloud
  lt: debesijos regionas
  lv: mākoņa reģions
  mt: reġjun tal-cloud
  nl: cloudregio
  pl: region chmury
  pt: região de nuvem
  ro: regiune cloud
  sk: cloudový región
  sl: regija oblaka
  sv: molnregion
  see: data centre, cloud provider, availability zone, data residency, server location
  see fi: palvelinsijainnin

availability zone:
  bg: зона на наличност
  cs: zóna dostupnosti
  da: tilgængelighedszone
  de: Verfügbarkeitszone
  el: ζώνη διαθεσιμότητας
  en: availability zone
  es: zona de disponibilidad
  et: käideldavustsoon
  fi: käytettävyysvyöhyke
  fr: zone de disponibilité
  ga: crios infhaighteachta
  hr: zona dostupnosti
  hu: rendelkezésre állási zóna
  it: zona di disponibilità
  lt: prieinamumo zona
  lv: pieejamības zona
  mt: żona ta' disponibbiltà
  nl: beschikbaarheidszone
  pl: strefa dostępności
  pt: zona de disponibilidade
  ro: zonă de disponibilitate
  sk: zóna dostupnosti
  sl: območje razpoložljivosti
  sv: tillgänglighetszon
  see: cloud region

multi-tenancy:
  bg: споделена облачна архитектура, multi-tenant
  cs: multitenance, víceklientská architektura
  da: multitenancy, multi-tenant
  de: Mandantenfähigkeit, mandantenfähig, Multi-Tenancy
  el: πολυμίσθωση, multi-tenancy
  en: multi-tenancy, multi-tenant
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
  see en: tenant isolation

virtual desktop:
  bg: виртуален работен плот, VDI
  cs: virtuální plocha, VDI
  da: virtuelt skrivebord, VDI, virtuel arbejdsplads
  de: virtueller Desktop, virtueller Arbeitsplatz, VDI, Virtual Desktop, Cloud-PC
  el: εικονική επιφάνεια εργασίας, VDI
  en: virtual desktop, desktop as a service, VDI, DaaS, virtual workplace
  es: escritorio virtual, VDI, DaaS
  et: virtuaalne töölaud, VDI
  fi: virtuaalityöpöytä, VDI, virtuaalinen työasema, virtuaalityöpöydän
  fr: bureau virtuel, poste de travail virtuel, VDI
  ga: deasc fhíorúil, VDI
  hr: virtualna radna površina, VDI
  hu: virtuális asztal, VDI
  it: desktop virtuale, VDI, DaaS
  lt: virtualus darbalaukis, VDI
  lv: virtuālā darbvirsma, VDI
  mt: desktop virtwali, VDI
  nl: virtuele desktop, virtuele werkplek, VDI, cloudwerkplek
  pl: wirtualny pulpit, VDI
  pt: ambiente de trabalho virtual, VDI, desktop virtual
  ro: desktop virtual, VDI, desktopuri virtuale
  sk: virtuálna plocha, VDI
  sl: navidezno namizje, VDI
  sv: virtuellt skrivbord, virtuell arbetsplats, VDI
  see: digital workplace, remote maintenance, virtual machine, remote desktop
  see da: terminalserver
  see et: kaugarvuti
  see sl: oddaljena pomoč namizje
  see sv: terminalserver

remote desktop:
  bg: remote desktop, RDP, отдалечен работен плот
  cs: remote desktop, RDP, vzdálená plocha
  da: remote desktop, fjernskrivebord
  de: Remotedesktop, Remote-Desktop
  el: remote desktop, απομακρυσμένη επιφάνεια εργασίας, απομακρυσμένος υπολογιστής
  en: remote desktop
  es: escritorio remoto
  et: remote desktop, kaugtöölaud, kaugtöölaua
  fi: remote desktop, etätyöpöytä
  fr: bureau à distance
  ga: remote desktop, cianduasc
  hr: remote desktop, RDP, udaljena radna površina
  hu: remote desktop, távoli asztal
  it: desktop remoto
  lt: remote desktop, nuotolinis darbalaukis
  lv: remote desktop, attālā darbvirsma
  mt: remote desktop, desktop remot
  nl: remote desktop, extern bureaublad
  pl: remote desktop, RDP, zdalny pulpit, pulpit zdalny
  pt: ambiente de trabalho remoto, desktop remoto, área de trabalho remota
  ro: desktop la distanță
  sk: remote desktop, RDP, vzdialená plocha
  sl: remote desktop, RDP, oddaljeno namizje
  sv: remote desktop, fjärrskrivbord
  see: virtual desktop, remote maintenance
  broader: remote access

remote maintenance:
  bg: отдалечена поддръжка, дистанционна поддръжка
  cs: vzdálená správa, vzdálená podpora
  da: fjernsupport, fjernvedligeholdelse, fjernhjælp
  de: Fernwartung, Remote-Support
  el: απομακρυσμένη υποστήριξη, remote support
  en: remote maintenance, remote support, remote assistance
  es: asistencia remota, mantenimiento remoto, asistencia a distancia, telemantenimiento
  et: kaughooldus, kaugtugi, kaugtoe
  fi: etähuolto, etätuki, etähallinta, etähuollon
  fr: télémaintenance, assistance à distance, maintenance à distance, télé-assistance
  ga: cianchothabháil, ciantacaíocht, cianchothabhála, ciantacaíochta
  hr: daljinsko održavanje, udaljena podrška, daljinska podrška
  hu: távkarbantartás, távsegítség, távoli segítség
  it: manutenzione remota, assistenza remota, teleassistenza
  lt: nuotolinė priežiūra, nuotolinė pagalba
  lv: attālinātā apkope, attālinātais atbalsts, attālā palīdzība
  mt: manutenzjoni mill-bogħod, appoġġ mill-bogħod
  nl: onderhoud op afstand, hulp op afstand
  pl: zdalna pomoc, zdalne wsparcie, zdalny serwis
  pt: manutenção remota, assistência remota, assistência à distância, suporte remoto
  ro: asistență la distanță, mentenanță la distanță, suport la distanță
  sk: vzdialená správa, vzdialená podpora
  sl: vzdrževanje na daljavo, podpora na daljavo, oddaljena pomoč
  sv: fjärrsupport, fjärrunderhåll, fjärrhjälp
  see: virtual desktop, technical support, remote access, TeamViewer, remote desktop
  broader: technical support
  see bg: AnyDesk
  see cs: AnyDesk
  see hr: AnyDesk
  see pl: AnyDesk
  see sk: AnyDesk
  see sl: AnyDesk

remote access:
  bg: отдалечен достъп
  cs: vzdálený přístup
  da: fjernadgang, fjernstyre computer
  de: Fernzugriff, Remotezugriff, Fernsteuerung PC
  el: απομακρυσμένη πρόσβαση
  en: remote access
  es: acceso remoto
  et: kaugjuurdepääs
  fi: etäkäyttö, etäyhteys
  fr: accès à distance, prise en main
  ga: cianrochtain
  hr: udaljeni pristup
  hu: távoli hozzáférés, távelérés
  it: accesso remoto, controllo remoto PC
  lt: nuotolinė prieiga, prisijungimas per atstumą
  lv: attālā piekļuve
  mt: aċċess mill-bogħod
  nl: toegang op afstand, overnemen op afstand, externe toegang
  pl: zdalny dostęp
  pt: acesso remoto
  ro: acces de la distanță, conectare de la distanță
  sk: vzdialený prístup
  sl: oddaljeni dostop
  sv: fjärråtkomst, fjärrstyra datorn
  see: remote maintenance, remote desktop, virtual private network, TeamViewer

TeamViewer:
  bg: TeamViewer
  cs: TeamViewer
  da: TeamViewer
  de: TeamViewer
  el: TeamViewer
  en: TeamViewer
  es: TeamViewer
  et: TeamViewer
  fi: TeamViewer
  fr: TeamViewer
  ga: TeamViewer
  hr: TeamViewer
  hu: TeamViewer
  it: TeamViewer
  lt: TeamViewer
  lv: TeamViewer
  mt: TeamViewer
  nl: TeamViewer
  pl: TeamViewer
  pt: TeamViewer
  ro: TeamViewer
  sk: TeamViewer
  sl: TeamViewer
  sv: TeamViewer
  see: remote maintenance, remote access
  broader: remote maintenance

digital workplace:
  bg: дигитално работно място, цифрово работно място
  cs: digitální pracoviště, digitální pracovní prostředí
  da: digital arbejdsplads, digitalt arbejdsmiljø
  de: digitaler Arbeitsplatz, Digital Workplace, Modern Workplace
  el: ψηφιακός χώρος εργασίας, ψηφιακό γραφείο
  en: digital workplace, digital workspace, modern workplace, online workspace
  es: puesto de trabajo digital, espacio de trabajo digital, puesto digital
  et: digitaalne töökoht, digitaalne töökeskkond
  fi: digitaalinen työpaikka, digitaalinen työympäristö
  fr: environnement de travail numérique, poste de travail numérique, digital workplace
  ga: ionad oibre digiteach, spás oibre digiteach
  hr: digitalno radno mjesto, digitalni radni prostor
  hu: digitális munkahely, digitális munkakörnyezet
  it: postazione di lavoro digitale, digital workplace, spazio di lavoro digitale
  lt: skaitmeninė darbo vieta, skaitmeninė darbo aplinka
  lv: digitālā darbvieta, digitālā darba vide
  mt: post tax-xogħol diġitali
  nl: digitale werkplek, digitale werkomgeving, online werkplek, moderne werkplek
  pl: cyfrowe miejsce pracy, cyfrowe środowisko pracy
  pt: local de trabalho digital, posto de trabalho digital, posto digital
  ro: loc de muncă digital, spațiu de lucru digital
  sk: digitálne pracovisko, digitálne pracovné prostredie
  sl: digitalno delovno mesto, digitalno delovno okolje
  sv: digital arbetsplats, digital arbetsmiljö
  see: collaboration software, office software, virtual desktop, Microsoft 365, remote work
  see fr: espace de travail, poste de travail
  see it: postazione di lavoro
  see pl: narzędzia do pracy

business software:
  bg: бизнес софтуер, софтуер за фирми, корпоративен софтуер, програма за фирми
  cs: podnikový software, firemní software, podnikový informační systém, program pro firmy
  da: erhvervssoftware, virksomhedssoftware, forretningssystem, brancheløsning, virksomhedssystem
  de: Unternehmenssoftware, Business-Software, Geschäftsanwendung, Firmensoftware, Branchensoftware, Businesssoftware
  el: επιχειρησιακό λογισμικό, λογισμικό επιχειρήσεων, πρόγραμμα για επιχειρήσεις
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
  see el: εμπορική διαχείριση

enterprise resource planning:
  bg: ERP, планиране на ресурсите, ERP система, ERP софтуер
  cs: ERP, plánování podnikových zdrojů, ERP systém, informační systém ERP
  da: ERP, ERP-system, virksomhedsressourceplanlægning
  de: ERP, ERP-System, ERP-Software
  el: ERP, σύστημα ERP, ενδοεπιχειρησιακός σχεδιασμός, εμπορολογιστικό πρόγραμμα
  en: ERP, enterprise resource planning, ERP system, ERP software
  es: ERP, planificación de recursos empresariales, sistema ERP, programa ERP
  et: ERP, majandustarkvara, ettevõtte ressursiplaneerimine, ettevõtte ressursiplaneerimise
  fi: ERP, toiminnanohjaus, toiminnanohjausjärjestelmä, ERP-järjestelmä, toiminnanohjauksen
  fr: ERP, progiciel de gestion intégré, PGI, logiciel ERP
  ga: ERP, pleanáil acmhainní fiontair
  hr: ERP, planiranje resursa poduzeća, ERP sustav, ERP program
  hu: ERP, vállalatirányítási rendszer, integrált vállalatirányítás, ERP-rendszer, vállalatirányítási szoftver
  it: ERP, sistema ERP, gestionale ERP, software ERP
  lt: ERP, verslo valdymo sistema, išteklių planavimo sistema
  lv: ERP, uzņēmuma resursu vadība, resursu vadības sistēma
  mt: ERP, ippjanar tar-riżorsi tal-intrapriża
  nl: ERP, ERP-systeem, ERP-software
  pl: ERP, system ERP, planowanie zasobów przedsiębiorstwa, oprogramowanie ERP, program ERP
  pt: ERP, sistema ERP, planeamento de recursos empresariais
  ro: ERP, sistem ERP, planificarea resurselor întreprinderii, program ERP
  sk: ERP, ERP systém, plánovanie podnikových zdrojov
  sl: ERP, sistem ERP, celovita programska rešitev, ERP sistem, poslovni informacijski sistem
  sv: ERP, ERP-system, resursplaneringssystem, affärssystemet
  see: business software, accounting software, inventory, SAP, Odoo, inventory software
  see da: Navision, økonomisystem, Business Central
  see fi: Netvisor
  see lt: Navision, Rivilė
  see lv: Horizon
  see nl: Exact
  see pt: PHC, Primavera ERP
  broader: business software

SAP:
  bg: ?SAP
  cs: ?SAP
  da: ?SAP
  de: ?SAP
  el: ?SAP
  en: ?SAP, SAP ERP
  es: ?SAP
  et: ?SAP
  fi: ?SAP
  fr: ?SAP
  ga: ?SAP
  hr: ?SAP
  hu: ?SAP
  it: ?SAP
  lt: ?SAP
  lv: ?SAP
  mt: ?SAP
  nl: SAP ERP
  pl: ?SAP
  pt: ?SAP
  ro: ?SAP
  sk: ?SAP
  sl: ?SAP
  sv: ?SAP
  see: enterprise resource planning, inventory software, Odoo
  broader: enterprise resource planning

Odoo:
  bg: Odoo
  cs: Odoo
  da: Odoo
  de: Odoo
  el: Odoo
  en: Odoo
  es: Odoo
  et: Odoo
  fi: Odoo
  fr: Odoo
  ga: Odoo
  hr: Odoo
  hu: Odoo
  it: Odoo
  lt: Odoo
  lv: Odoo
  mt: Odoo
  nl: Odoo
  pl: Odoo
  pt: Odoo
  ro: Odoo
  sk: Odoo
  sl: Odoo
  sv: Odoo
  see: enterprise resource planning, SAP, inventory software
  broader: enterprise resource planning

customer relationship management:
  bg: CRM, управление на клиенти, връзки с клиенти, CRM система
  cs: CRM, řízení vztahů se zákazníky, systém CRM
  da: CRM, kundestyring, kundehåndtering, CRM-system, kundesystem
  de: CRM, Kundenverwaltung, Kundenbeziehungsmanagement, Kundenmanagement, CRM-System, CRM-Software
  el: CRM, διαχείριση πελατών, διαχείριση πελατειακών σχέσεων, λογισμικό CRM
  en: CRM, customer relationship management, customer management, customer database software, CRM software
  es: CRM, gestión de clientes, gestión de relaciones con clientes, software CRM, relación con clientes
  et: CRM, kliendihaldus, kliendisuhete haldus, kliendihaldustarkvara
  fi: CRM, asiakkuudenhallinta, asiakashallinta, CRM-järjestelmä, asiakashallintajärjestelmä
  fr: CRM, GRC, gestion de la relation client, gestion des clients, relation client, logiciel CRM
  ga: CRM, bainistíocht caidrimh custaiméirí
  hr: CRM, upravljanje odnosima s klijentima, upravljanje kupcima, CRM sustav
  hu: CRM, ügyfélkapcsolat-kezelés, ügyfélkezelés, CRM-rendszer, ügyfélnyilvántartás
  it: CRM, gestione clienti, gestione delle relazioni con i clienti, software CRM, relazione con clienti
  lt: CRM, ryšių su klientais valdymas, klientų valdymas, klientų duomenų valdymas
  lv: CRM, klientu attiecību pārvaldība, klientu pārvaldība
  mt: CRM, ġestjoni tar-relazzjonijiet mal-klijenti, software tal-klijenti
  nl: CRM, klantbeheer, klantrelatiebeheer, relatiebeheer, CRM-systeem, CRM-software
  pl: CRM, zarządzanie relacjami z klientami, zarządzanie klientami, system CRM, program CRM
  pt: CRM, gestão de clientes, gestão da relação com o cliente, software CRM, relação com clientes
  ro: CRM, gestionarea clienților, managementul relațiilor cu clienții, program CRM
  sk: CRM, riadenie vzťahov so zákazníkmi, správa zákazníkov, systém CRM
  sl: CRM, upravljanje odnosov s strankami, CRM sistem
  sv: CRM, kundhantering, kundrelationshantering, CRM-system, kundsystem
  see: business software, marketing software, call centre, Salesforce, membership software
  broader: business software
  see bg: база клиенти
  see cs: databáze zákazníků
  see da: kundekartotek
  see el: πελατολόγιο
  see et: kliendibaas, kliendibaasi
  see hr: baza kupaca
  see lv: klientu datu bāze
  see pl: baza kontaktów
  see sk: databáza zákazníkov
  see sv: säljstöd

Salesforce:
  bg: Salesforce
  cs: Salesforce
  da: Salesforce
  de: Salesforce
  el: Salesforce
  en: Salesforce
  es: Salesforce
  et: Salesforce
  fi: Salesforce
  fr: Salesforce
  ga: Salesforce
  hr: Salesforce
  hu: Salesforce
  it: Salesforce
  lt: Salesforce
  lv: Salesforce
  mt: Salesforce
  nl: Salesforce
  pl: Salesforce
  pt: Salesforce
  ro: Salesforce
  sk: Salesforce
  sl: Salesforce
  sv: Salesforce
  see: customer relationship management
  broader: customer relationship management

accounting software:
  bg: счетоводен софтуер, счетоводна програма, счетоводна програма онлайн, програма за счетоводство
  cs: účetní software, účetní program, účetní systém, účetnictví online
  da: regnskabsprogram, bogføringsprogram, regnskabssystem, bogføringssystem
  de: Buchhaltungssoftware, Buchhaltungsprogramm, Buchhaltungssystem
  el: λογιστικό πρόγραμμα, λογισμικό λογιστικής, λογιστικό λογισμικό
  en: accounting software, bookkeeping software, accounting program
  es: software de contabilidad, programa de contabilidad, programa contable, software contable
  et: raamatupidamistarkvara, raamatupidamisprogramm
  fi: kirjanpito-ohjelma, taloushallinto-ohjelmisto, kirjanpito-ohjelmisto, taloushallinto-ohjelma
  fr: logiciel de comptabilité, logiciel comptable, logiciel compta, compta en ligne
  ga: bogearraí cuntasaíochta
  hr: računovodstveni program, računovodstveni softver, program za knjigovodstvo, računovodstvo online, knjigovodstveni program
  hu: könyvelőprogram, számviteli szoftver, könyvelőszoftver, könyvelési program, könyvelőprogramok
  it: software di contabilità, programma di contabilità, gestionale contabilità
  lt: buhalterinė programa, apskaitos programa
  lv: grāmatvedības programma, grāmatvedības programmatūra
  mt: software tal-kontabbiltà, softwer tal-kontabilità, accounting software
  nl: boekhoudsoftware, boekhoudprogramma, boekhoudpakket, online boekhouden, boekhoudsysteem
  pl: program księgowy, oprogramowanie księgowe, program do księgowości, księgowość online
  pt: software de contabilidade, programa de contabilidade, programa contabilístico
  ro: software de contabilitate, program de contabilitate, soft contabilitate
  sk: účtovný softvér, účtovný program, účtovníctvo online, účtovný systém
  sl: računovodski program, računovodska programska oprema, računovodstvo online
  sv: bokföringsprogram, ekonomisystem, redovisningsprogram, bokföringssystem
  see: enterprise resource planning, invoicing software, accounting
  broader: business software
  see cs: Pohoda
  see da: Dinero, e-conomic
  see de: DATEV, Lexware
  see el: απλογραφικά βιβλία
  see fi: Procountor
  see lt: Finvalda
  see lv: Jumis
  see ro: Saga contabilitate
  see sl: Vasco, Pantheon
  see sv: Fortnox, Visma

invoicing software:
  bg: софтуер за фактуриране, програма за фактури, онлайн фактуриране, издаване на фактури, фактури онлайн
  cs: fakturační software, fakturační program, fakturace online, vystavování faktur
  da: faktureringsprogram, fakturaprogram, fakturere, sende faktura, faktureringssystem
  de: Rechnungsprogramm, Rechnungssoftware, Fakturierung, Rechnungen schreiben, Rechnungen erstellen
  el: πρόγραμμα τιμολόγησης, λογισμικό τιμολόγησης, έκδοση τιμολογίων, τιμολόγηση online
  en: invoicing software, billing software, online invoicing, create invoices
  es: programa de facturación, software de facturación, facturación online, facturar online
  et: arveldustarkvara, arveprogramm, arvete tegemine, arve koostamine, arvete tegemise
  fi: laskutusohjelma, laskutusohjelmisto, laskuttaa, laskun tekeminen
  fr: logiciel de facturation, facturation en ligne, outil de facturation
  ga: bogearraí sonrascaithe, bogearraí billeála
  hr: program za fakturiranje, program za izdavanje računa, izdavanje računa, računi online
  hu: számlázóprogram, számlázó szoftver, online számlázás, számlakészítő, számlázóprogramok
  it: software di fatturazione, programma per fatture, fatturazione online
  lt: sąskaitų išrašymo programa, sąskaitų programa, sąskaitų faktūrų programa
  lv: rēķinu programma, rēķinu izrakstīšanas programma, rēķinu sagatavošana
  mt: software tal-fatturazzjoni
  nl: facturatiesoftware, factuurprogramma, facturen maken, facturatieprogramma, factureren
  pl: program do fakturowania, program do faktur, fakturowanie online
  pt: software de faturação, programa de faturação, faturação online, programa de faturas, emitir faturas
  ro: software de facturare, program de facturare, facturare online
  sk: fakturačný softvér, fakturačný program, fakturácia online, vystavovanie faktúr
  sl: program za izdajo računov, program za fakturiranje, izdaja računov, računi online, izstavljanje računov
  sv: faktureringsprogram, fakturaprogram, fakturera, skapa faktura, faktureringssystem
  see: accounting software, invoice, e-invoicing
  broader: business software
  see cs: iDoklad
  see el: myDATA
  see es: Verifactu
  see hr: Solo program, fiskalizacija
  see hu: számlázz
  see lt: i.SAF
  see pl: KSeF
  see pt: software certificado
  see sk: SuperFaktúra
  see sl: Minimax

human resources software:
  bg: софтуер за човешки ресурси, HR софтуер
  cs: personální software, HR systém
  da: HR-system, personalesystem, HR-software, personaleadministrationssystem
  de: Personalsoftware, Personalverwaltung, HR-Software
  el: λογισμικό ανθρώπινου δυναμικού, HRMS, πρόγραμμα HR
  en: human resources software, HR software, HRIS, staff software
  es: software de recursos humanos, software RRHH
  et: personalitarkvara
  fi: HR-järjestelmä, henkilöstöhallinnon ohjelmisto, henkilöstöjärjestelmä
  fr: logiciel RH, SIRH, logiciel ressources humaines
  ga: bogearraí acmhainní daonna
  hr: program za ljudske resurse, HR softver
  hu: HR-szoftver, személyügyi szoftver, HR-rendszer
  it: software risorse umane, gestionale HR
  lt: personalo valdymo programa, personalo programa
  lv: personāla vadības programma, personāla programma
  mt: software tar-riżorsi umani
  nl: HR-software, personeelssysteem, HR-systeem
  pl: program kadrowo-płacowy, oprogramowanie HR, system kadrowy, program kadrowy, HRM
  pt: software de recursos humanos, software de RH
  ro: software de resurse umane
  sk: personálny softvér, HR systém
  sl: kadrovski program, kadrovski sistem
  sv: HR-system, personalsystem, HR-program
  see: business software, time tracking, payroll software, human resources, payroll, workforce scheduling
  broader: business software
  see es: portal del empleado
  see fr: logiciel congés
  see hr: kadrovska evidencija
  see hu: bérlista
  see nl: personeelsadministratie
  see ro: Revisal
  see sv: personaladministration

payroll software:
  bg: програма за заплати, софтуер ТРЗ
  cs: mzdový software, mzdový program
  da: lønsystem, lønprogram
  de: Lohnsoftware
  el: πρόγραμμα μισθοδοσίας
  en: payroll software
  es: software de nóminas, programa de nóminas
  et: palgaarvestuse tarkvara, palgaprogramm
  fi: palkanlaskentaohjelma, palkkaohjelma
  fr: logiciel de paie
  ga: bogearraí párolla
  hr: program za plaće, obračun plaća program
  hu: bérszámfejtő program, bérprogram, bérprogramok
  it: software paghe, programma paghe
  lt: darbo užmokesčio programa, algų programa
  lv: algu aprēķina programma, algu programma
  mt: software tal-pagi
  nl: salarissoftware, salarispakket
  pl: program płacowy
  pt: programa de salários
  ro: software de salarizare, program de salarii, program salarizare
  sk: mzdový softvér, mzdový program
  sl: program za obračun plač, obračun plač program
  sv: lönesystem, löneprogram
  see: human resources software, payroll, human resources
  broader: human resources software

time tracking:
  bg: отчитане на работното време, присъствена форма, отчет на часове
  cs: docházkový systém, evidence pracovní doby, docházka, výkaz práce, docházek
  da: tidsregistrering, timeregistrering, timeseddel, registrere arbejdstid, timesedler
  de: Zeiterfassung, Arbeitszeiterfassung, Zeiterfassungssystem, Stundenzettel
  el: καταγραφή ωρών εργασίας, ωρομέτρηση προσωπικού, ψηφιακή κάρτα εργασίας, ωρομέτρηση, παρουσιολόγιο
  en: time tracking, time recording, timesheet, attendance tracking
  es: control horario, registro de jornada, fichar, fichaje, control de presencia, registro horario
  et: tööaja arvestus, ajaarvestus, töötundide arvestus
  fi: työajanseuranta, tuntikirjaus, leimausjärjestelmä, työaikaseuranta, tuntikirjauksen
  fr: suivi du temps de travail, gestion des temps, feuille de temps, pointage
  ga: taifeadadh ama, rianú ama
  hr: evidencija radnog vremena, evidencija rada, karnet sati
  hu: munkaidő-nyilvántartás, jelenléti ív, munkaidő-nyilvántartó, munkaidő mérése
  it: rilevazione presenze, registrazione orario di lavoro, timbratura, ?cartellino
  lt: darbo laiko apskaita, darbo laiko žymėjimas, tabelis, darbo valandų apskaita
  lv: darba laika uzskaite, darba stundu uzskaite, tabele
  mt: reġistrazzjoni tal-ħin tax-xogħol
  nl: tijdregistratie, urenregistratie, uren bijhouden, urenstaat, tijdsregistratie, urenbriefje
  pl: rejestracja czasu pracy, ewidencja czasu pracy, RCP, lista obecności, czas pracy pracowników
  pt: registo de tempos de trabalho, controlo de assiduidade, controlo de ponto, picar o ponto, registo de horas
  ro: pontaj, evidența timpului de lucru, pontaj electronic, fișă de pontaj, condică de prezență
  sk: evidencia pracovného času, dochádzkový systém, dochádzka, výkaz práce, dochádzok
  sl: evidenca delovnega časa, beleženje delovnega časa
  sv: tidrapportering, tidredovisning, tidrapport, tidrapporteringssystem, rapportera tid
  see: human resources software, project management, time clock, workforce scheduling
  see hr: radni sati zaposlenika
  see it: badge presenze
  see sl: delovni čas zaposlenih

time clock:
  bg: терминал за работно време
  cs: píchačky
  da: stempelur
  de: Stechuhr, Stempeluhr
  el: ρολόι παρουσίας
  en: time clock
  es: reloj de fichar
  et: tööajaterminal
  fi: kellokortti
  fr: pointeuse, badgeuse
  ga: clog ama
  hr: terminal za evidenciju rada
  hu: blokkolóóra, blokkolóórák
  it: timbracartellino
  lt: darbo laiko terminalas
  lv: darba laika terminālis
  mt: punch clock
  nl: prikklok
  pl: rejestrator czasu pracy
  pt: relógio de ponto
  ro: aparat de pontaj
  sk: dochádzkový terminál
  sl: registrator časa, ura za evidenco
  sv: stämpelklocka
  see: time tracking
  broader: time tracking

project management:
  bg: управление на проекти
  cs: řízení projektů, projektové řízení
  da: projektstyring, projektledelse, projektværktøj, projektplanlægning
  de: Projektmanagement, Projektverwaltung, Projektplanung
  el: διαχείριση έργων, project management
  en: project management, project planning
  es: gestión de proyectos, gestor de proyectos
  et: projektijuhtimine, projektihaldus, projektide haldamine, projektijuhtimise
  fi: projektinhallinta, projektijohtaminen, projektityökalu
  fr: gestion de projet, gestion de projets, suivi de projet
  ga: bainistíocht tionscadal
  hr: upravljanje projektima, projektni menadžment
  hu: projektmenedzsment, projektkezelés, projektvezetés
  it: gestione dei progetti, gestione progetti, project management
  lt: projektų valdymas
  lv: projektu vadība
  mt: ġestjoni tal-proġetti, project management
  nl: projectmanagement, projectbeheer, projectplanning
  pl: zarządzanie projektami
  pt: gestão de projetos, gerenciamento de projetos
  ro: managementul proiectelor, gestionarea proiectelor
  sk: projektové riadenie, riadenie projektov
  sl: projektno vodenje, upravljanje projektov
  sv: projektledning, projekthantering, projektplanering, projektverktyg
  see: collaboration software, time tracking, task management, Jira, kanban, agile development
  see bg: мениджър на проекти, ръководител проект
  see cs: projektový manažer, úkoly
  see es: jefe de proyecto
  see et: projektijuht
  see fr: chef de projet
  see ga: bainisteoir tionscadail, tascanna
  see hr: voditelj projekta, zadaci
  see it: project manager
  see lt: projektų vadovas
  see lv: projektu vadītājs
  see mt: maniġer tal-proġett
  see pl: projekty i zadania, kierownik projektu
  see pt: gestor de projetos
  see ro: manager de proiect
  see sk: projektový manažér
  see sl: projektni vodja, vodja projekta, naloge

task management:
  bg: управление на задачи
  cs: správa úkolů
  da: opgavestyring
  de: Aufgabenverwaltung, Aufgabenplaner
  el: διαχείριση εργασιών
  en: task management
  es: gestión de tareas
  et: ülesannete haldus
  fi: tehtävienhallinta, tehtävälista
  fr: gestion des tâches
  ga: bainistíocht tascanna
  hr: upravljanje zadacima
  hu: feladatkezelés, teendőlista
  it: gestione attività
  lt: užduočių valdymas, užduočių programa
  lv: uzdevumu pārvaldība, uzdevumu saraksts
  mt: ġestjoni tal-kompiti
  nl: taakbeheer, takenlijst
  pl: zarządzanie zadaniami, lista zadań
  pt: gestão de tarefas
  ro: gestionarea sarcinilor
  sk: správa úloh
  sl: upravljanje nalog
  sv: uppgiftshantering
  see: project management, Jira

collaboration software:
  bg: софтуер за съвместна работа
  cs: software pro spolupráci, groupware, spolupráce online
  da: samarbejdsværktøj, samarbejdssoftware, groupware, samarbejde online, samarbejdsplatform
  de: Kollaborationssoftware, Groupware
  el: λογισμικό συνεργασίας, εργαλεία συνεργασίας, συνεργατικά εργαλεία
  en: collaboration software, groupware, collaboration tool, work together online, online collaboration
  es: software colaborativo, herramienta de colaboración, trabajo colaborativo, colaboración online
  et: koostöötarkvara, rühmatöö tarkvara
  fi: yhteistyöohjelmisto, ryhmätyöohjelmisto, yhteistyöalusta, tiimityökalu
  fr: outil collaboratif, logiciel collaboratif, travail collaboratif, groupware, plateforme collaborative, collaboration en ligne
  ga: bogearraí comhoibrithe, uirlis chomhoibrithe, grúpearraí
  hr: softver za suradnju, alat za suradnju, suradnja online
  hu: csoportmunka-szoftver, együttműködési eszköz, együttműködés online
  it: software di collaborazione, strumenti collaborativi, groupware, lavoro collaborativo, collaborazione online
  lt: bendradarbiavimo programinė įranga, bendradarbiavimo įrankis
  lv: sadarbības programmatūra, sadarbības rīks, grupdarba programmatūra
  mt: software ta' kollaborazzjoni, għodda ta' kollaborazzjoni
  nl: samenwerkingssoftware, samenwerkingstool, groupware, samenwerkingsplatform, ?samenwerken
  pl: oprogramowanie do współpracy, współpraca online
  pt: software colaborativo, ferramenta de colaboração, trabalho colaborativo, colaboração online
  ro: software de colaborare, instrument de colaborare, colaborare online
  sk: softvér na spoluprácu, groupware, spolupráca online
  sl: programska oprema za sodelovanje, orodje za sodelovanje, sodelovanje online
  sv: samarbetsverktyg, samarbetsprogram, grupprogramvara, samarbetsyta, samarbetsplattform
  see: digital workplace, video conferencing, file sharing, Microsoft Teams, Slack, cloud drive
  see bg: екипна работа, работа в екип
  see cs: týmová spolupráce
  see de: Teamarbeit
  see en: teamwork
  see es: trabajo en equipo
  see fi: tiimityö
  see hr: timski rad
  see hu: csapatmunka, közös munka
  see lt: komandinis darbas
  see pl: praca zespołowa, praca grupowa, praca w grupie
  see pt: trabalho em equipa
  see ro: lucru în echipă
  see sk: tímová spolupráca
  see sl: skupinsko delo

Microsoft Teams:
  bg: Microsoft Teams, ?Teams
  cs: Microsoft Teams, ?Teams
  da: Microsoft Teams, ?Teams
  de: Microsoft Teams, ?Teams
  el: Microsoft Teams, ?Teams
  en: Microsoft Teams, ?Teams
  es: Microsoft Teams, ?Teams
  et: Microsoft Teams, ?Teams
  fi: Microsoft Teams, ?Teams
  fr: Microsoft Teams, ?Teams
  ga: Microsoft Teams, ?Teams
  hr: Microsoft Teams, ?Teams
  hu: Microsoft Teams, ?Teams
  it: Microsoft Teams, ?Teams
  lt: Microsoft Teams, ?Teams
  lv: Microsoft Teams, ?Teams
  mt: Microsoft Teams, ?Teams
  nl: Microsoft Teams, ?Teams
  pl: Microsoft Teams, ?Teams
  pt: Microsoft Teams, ?Teams
  ro: Microsoft Teams, ?Teams
  sk: Microsoft Teams, ?Teams
  sl: Microsoft Teams, ?Teams
  sv: Microsoft Teams, ?Teams
  see: collaboration software, video conferencing, Slack
  broader: collaboration software

Slack:
  bg: ?Slack
  cs: ?Slack
  da: ?Slack
  de: ?Slack
  el: ?Slack
  en: ?Slack
  es: ?Slack
  et: ?Slack
  fi: ?Slack
  fr: ?Slack
  ga: ?Slack
  hr: ?Slack
  hu: ?Slack
  it: ?Slack
  lt: ?Slack
  lv: ?Slack
  mt: ?Slack
  nl: ?Slack
  pl: ?Slack
  pt: ?Slack
  ro: ?Slack
  sk: ?Slack
  sl: ?Slack
  sv: ?Slack
  see: collaboration software, Microsoft Teams
  broader: collaboration software

office software:
  bg: офис пакет, офис софтуер, ?Office
  cs: kancelářský balík, kancelářský software, ?Office
  da: kontorpakke, kontorprogram, ?Office
  de: Office-Paket, Bürosoftware, ?Office
  el: σουίτα γραφείου, εφαρμογές γραφείου, ?Office
  en: office software, office suite
  es: paquete ofimático, ofimática, ?Office
  et: kontoritarkvara, ?Office, kontoriprogrammid
  fi: toimisto-ohjelmisto, toimisto-ohjelmat, ?Office
  fr: suite bureautique, bureautique
  ga: bogearraí oifige, ?Office
  hr: uredski paket, uredski softver, ?Office
  hu: irodai programcsomag, irodai szoftver, ?Office
  it: suite per ufficio, software per ufficio, ?Office
  lt: biuro programų paketas, raštinės programos, ?Office, biuro programos
  lv: biroja programmatūra, biroja programmu pakotne, ?Office, biroja programmas
  mt: software tal-uffiċċju, ?Office, softwer tal-uffiċċju
  nl: kantoorsoftware, kantoorpakket, ?Office
  pl: pakiet biurowy, oprogramowanie biurowe, ?Office
  pt: software de escritório, pacote de escritório, ?Office
  ro: suită de birou, software de birou, ?Office
  sk: kancelársky balík, kancelársky softvér, ?Office
  sl: pisarniški paket, pisarniška programska oprema, ?Office
  sv: kontorsprogram, kontorspaket, ?Office
  see: word processor, spreadsheet, Microsoft Office, collaboration software, document management, LibreOffice, Microsoft 365
  see cs: Open Office
  see lt: Word redaktorius
  see pl: OpenOffice
  see sl: Word in Excel

word processor:
  bg: текстообработка
  cs: textový editor
  da: tekstbehandling
  de: Textverarbeitungsprogramm, Textverarbeitung
  el: επεξεργαστής κειμένου, κειμενογράφος
  en: word processing, word processor
  es: procesador de textos
  et: tekstitöötlus
  fi: tekstinkäsittely
  fr: traitement de texte
  ga: próiseálaí focal, próiseáil focal
  hr: obrada teksta
  hu: szövegszerkesztő
  it: elaborazione testi, videoscrittura
  lt: tekstų rengyklė
  lv: teksta apstrāde
  mt: word processor
  nl: tekstverwerking
  pl: edytor tekstu
  pt: processador de texto
  ro: procesare de text
  sk: textový editor
  sl: urejevalnik besedil
  sv: ordbehandling
  see: office software, text document, LibreOffice, Microsoft Office, Microsoft 365, Microsoft Word
  broader: office software

Microsoft 365:
  bg: Microsoft 365, Office 365
  cs: Microsoft 365, Office 365
  da: Microsoft 365, Office 365
  de: Microsoft 365, Office 365
  el: Microsoft 365, Office 365
  en: Microsoft 365, Office 365
  es: Microsoft 365, Office 365
  et: Microsoft 365, Office 365
  fi: Microsoft 365, Office 365
  fr: Microsoft 365, Office 365
  ga: Microsoft 365, Office 365
  hr: Microsoft 365, Office 365
  hu: Microsoft 365, Office 365
  it: Microsoft 365, Office 365
  lt: Microsoft 365, Office 365
  lv: Microsoft 365, Office 365
  mt: Microsoft 365, Office 365
  nl: Microsoft 365, Office 365
  pl: Microsoft 365, Office 365
  pt: Microsoft 365, Office 365
  ro: Microsoft 365, Office 365
  sk: Microsoft 365, Office 365
  sl: Microsoft 365, Office 365
  sv: Microsoft 365, Office 365
  see: office software, digital workplace, Microsoft Office, word processor, LibreOffice
  broader: office software

Microsoft Office:
  bg: Microsoft Office
  cs: Microsoft Office
  da: Microsoft Office
  de: Microsoft Office
  el: Microsoft Office
  en: Microsoft Office
  es: Microsoft Office
  et: Microsoft Office
  fi: Microsoft Office
  fr: Microsoft Office
  ga: Microsoft Office
  hr: Microsoft Office
  hu: Microsoft Office
  it: Microsoft Office
  lt: Microsoft Office
  lv: Microsoft Office
  mt: Microsoft Office
  nl: Microsoft Office
  pl: Microsoft Office
  pt: Microsoft Office
  ro: Microsoft Office
  sk: Microsoft Office
  sl: Microsoft Office
  sv: Microsoft Office
  see: office software, word processor, LibreOffice, Microsoft 365
  broader: office software

LibreOffice:
  bg: LibreOffice
  cs: LibreOffice
  da: LibreOffice
  de: LibreOffice
  el: LibreOffice
  en: LibreOffice
  es: LibreOffice
  et: LibreOffice
  fi: LibreOffice
  fr: LibreOffice
  ga: LibreOffice
  hr: LibreOffice
  hu: LibreOffice
  it: LibreOffice
  lt: LibreOffice
  lv: LibreOffice
  mt: LibreOffice
  nl: LibreOffice
  pl: LibreOffice
  pt: LibreOffice
  ro: LibreOffice
  sk: LibreOffice
  sl: LibreOffice
  sv: LibreOffice
  see: office software, word processor, Microsoft Office, Microsoft 365
  broader: office software

content management system:
  bg: система за управление на съдържание, CMS
  cs: redakční systém, systém pro správu obsahu, CMS
  da: indholdsstyring, indholdsstyringssystem, CMS, CMS-system
  de: Content-Management-System, Redaktionssystem, Inhaltsverwaltung, CMS
  el: σύστημα διαχείρισης περιεχομένου, διαχείριση περιεχομένου, CMS
  en: content management system, content management, CMS, web CMS
  es: sistema de gestión de contenidos, gestor de contenidos, CMS, gestor web
  et: sisuhaldussüsteem, sisuhaldus, CMS
  fi: sisällönhallintajärjestelmä, julkaisujärjestelmä, CMS, sisällönhallinta
  fr: système de gestion de contenu, gestion de contenu, CMS, gestionnaire de contenu
  ga: córas bainistíochta ábhair, CMS, bainistíocht ábhair
  hr: sustav za upravljanje sadržajem, upravljanje sadržajem, CMS, CMS sustav
  hu: tartalomkezelő rendszer, tartalomkezelés, CMS
  it: sistema di gestione dei contenuti, gestione dei contenuti, CMS
  lt: turinio valdymo sistema, turinio valdymas, TVS, CMS
  lv: satura pārvaldības sistēma, satura vadības sistēma, CMS
  mt: sistema ta' ġestjoni tal-kontenut, CMS
  nl: contentmanagementsysteem, contentbeheer, CMS
  pl: system zarządzania treścią, zarządzanie treścią, CMS, system CMS
  pt: sistema de gestão de conteúdos, gestão de conteúdos, CMS, gestor de conteúdos
  ro: sistem de gestionare a conținutului, gestionarea conținutului, CMS
  sk: systém na správu obsahu, redakčný systém, CMS
  sl: sistem za upravljanje vsebin, upravljanje vsebin, CMS, CMS sistem
  sv: innehållshanteringssystem, publiceringssystem, CMS
  see: website, document management, WordPress, Drupal, Joomla, TYPO3
  see da: Umbraco
  see sv: Sitevision

WordPress:
  bg: WordPress
  cs: WordPress
  da: WordPress
  de: WordPress
  el: WordPress
  en: WordPress
  es: WordPress
  et: WordPress
  fi: WordPress
  fr: WordPress
  ga: WordPress
  hr: WordPress
  hu: WordPress
  it: WordPress
  lt: WordPress
  lv: WordPress
  mt: WordPress
  nl: WordPress
  pl: WordPress
  pt: WordPress
  ro: WordPress
  sk: WordPress
  sl: WordPress
  sv: WordPress
  see: content management system, web hosting, website builder, Joomla, Drupal
  broader: content management system

Drupal:
  bg: Drupal
  cs: Drupal
  da: Drupal
  de: Drupal
  el: Drupal
  en: Drupal
  es: Drupal
  et: Drupal
  fi: Drupal
  fr: Drupal
  ga: Drupal
  hr: Drupal
  hu: Drupal
  it: Drupal
  lt: Drupal
  lv: Drupal
  mt: Drupal
  nl: Drupal
  pl: Drupal
  pt: Drupal
  ro: Drupal
  sk: Drupal
  sl: Drupal
  sv: Drupal
  see: content management system, WordPress, Joomla
  broader: content management system

Joomla:
  bg: Joomla
  cs: Joomla
  da: Joomla
  de: Joomla
  el: Joomla
  en: Joomla
  es: Joomla
  et: Joomla
  fi: Joomla
  fr: Joomla
  ga: Joomla
  hr: Joomla
  hu: Joomla
  it: Joomla
  lt: Joomla
  lv: Joomla
  mt: Joomla
  nl: Joomla
  pl: Joomla
  pt: Joomla
  ro: Joomla
  sk: Joomla
  sl: Joomla
  sv: Joomla
  see: content management system, WordPress, Drupal
  broader: content management system

TYPO3:
  bg: TYPO3
  cs: TYPO3
  da: TYPO3
  de: TYPO3
  el: TYPO3
  en: TYPO3
  es: TYPO3
  et: TYPO3
  fi: TYPO3
  fr: TYPO3
  ga: TYPO3
  hr: TYPO3
  hu: TYPO3
  it: TYPO3
  lt: TYPO3
  lv: TYPO3
  mt: TYPO3
  nl: TYPO3
  pl: TYPO3
  pt: TYPO3
  ro: TYPO3
  sk: TYPO3
  sl: TYPO3
  sv: TYPO3
  see: content management system
  broader: content management system

online shop:
  bg: онлайн магазин, интернет магазин, е-магазин, магазин онлайн
  cs: internetový obchod, e-shop, eshop, online obchod
  da: webshop, netbutik, internetbutik, onlinebutik, e-handelsløsning
  de: Onlineshop, Webshop, Internetshop, Shopsystem, Shopsoftware
  el: ηλεκτρονικό κατάστημα, e-shop, eshop, online κατάστημα, διαδικτυακό κατάστημα
  en: online shop, online store, webshop, webstore
  es: tienda online, tienda en línea
  et: e-pood, veebipood, e-poe platvorm, e-poed, internetipood, netipood
  fi: verkkokauppa, nettikauppa, webshop, verkkokauppa-alusta
  fr: boutique en ligne, site marchand, site e-commerce
  ga: siopa ar líne, siopaí ar líne, siopa gréasáin
  hr: web trgovina, internetska trgovina, e-trgovina, webshop, online trgovina, internet trgovina
  hu: webáruház, webshop, internetes bolt, online bolt
  it: negozio online, shop online
  lt: elektroninė parduotuvė, internetinė parduotuvė, el. parduotuvė, e. parduotuvė
  lv: interneta veikals, e-veikals, internetveikals, online veikals
  mt: ħanut onlajn, online shop, ħanut online, ħwienet onlajn
  nl: webwinkel, webshop, onlinewinkel, e-shop, online winkel, webwinkelsoftware
  pl: sklep internetowy, sklep online, e-sklep
  pt: loja online, loja em linha
  ro: magazin online
  sk: internetový obchod, e-shop, eshop, online obchod
  sl: spletna trgovina, e-trgovina, webshop
  sv: webbutik, nätbutik, webshop, webbshop
  see: e-commerce, digital marketplace, point of sale
  broader: e-commerce
  see sl: nakup prek spleta

e-commerce:
  bg: e-commerce, електронна търговия, онлайн пазаруване
  cs: e-commerce, elektronický obchod, nakupování online
  da: e-handel
  de: E-Commerce, Onlinehandel
  el: ηλεκτρονικό εμπόριο
  en: e-commerce, ecommerce, sell online
  es: e-commerce, ecommerce, comercio electrónico, vender online, comprar por internet
  et: e-kaubandus
  fi: sähköinen kaupankäynti
  fr: e-commerce, ecommerce, commerce électronique, vente en ligne
  ga: ríomhthráchtáil, ríomhthrádáil, ríomhthráchtála, siopadóireacht ar líne
  hr: e-commerce
  hu: e-kereskedelem, elektronikus kereskedelem, e-kereskedelmi
  it: e-commerce, ecommerce, commercio elettronico, vendere online, acquisti online
  lt: elektroninė prekyba, el. prekyba
  lv: e-komercija
  mt: e-commerce, kummerċ elettroniku, xiri onlajn
  nl: e-commerce
  pl: e-commerce, ecommerce, handel elektroniczny, zakupy online
  pt: e-commerce, ecommerce, comércio eletrónico, vender online, compras online
  ro: e-commerce, ecommerce, comerț electronic, vânzări online, cumpărături online
  sk: e-commerce, elektronický obchod, nakupovanie online
  sl: e-commerce, elektronsko poslovanje, spletno nakupovanje
  sv: e-handel, handla på nätet
  see: online shop

point of sale:
  bg: касов софтуер, POS система
  cs: pokladní systém, ?pokladna, POS
  da: kassesystem, POS, kasseterminal
  de: Kassensystem, Kassensoftware, POS, Kassenterminal
  el: ταμειακό σύστημα, POS
  en: point of sale, POS, POS system, checkout system
  es: terminal punto de venta, TPV, software TPV, punto de venta
  et: kassasüsteem, POS, ?kassa, kassatarkvara
  fi: kassajärjestelmä, kassaohjelma, ?kassa, kassapääte
  fr: logiciel de caisse, système d'encaissement, terminal de vente
  ga: pointe díola, POS
  hr: POS sustav, POS, ?blagajna
  hu: kasszarendszer, POS
  it: punto cassa, POS, software cassa
  lt: kasos sistema, POS, ?kasa
  lv: kases sistēma, POS, ?kase
  mt: punt tal-bejgħ, POS
  nl: kassasysteem, kassasoftware, POS, kassaterminal
  pl: system POS, system sprzedaży, ?kasa, POS
  pt: ponto de venda, POS, TPV, software POS, frente de caixa
  ro: punct de vânzare, POS, program casă de marcat, software POS
  sk: pokladničný systém, POS
  sl: blagajniški sistem, POS, ?blagajna
  sv: kassasystem, ?kassa, kassaterminal
  see: online shop, retail, cash register
  see sk: eKasa

cash register:
  bg: касов апарат, ?каса, фискално устройство
  cs: registrační pokladna, pokladen, registračních pokladen
  da: kasseapparat
  de: Registrierkasse, ?Kasse
  el: ταμειακή μηχανή, ταμειακή, φορολογικός μηχανισμός
  en: cash register, ?till
  es: caja registradora, ?caja
  et: kassaaparaat, kassaaparaadid
  fi: kassakone
  fr: caisse enregistreuse, caisses
  ga: scipéad airgid, scipéad, scipéid airgid
  hr: fiskalna blagajna, fiskalna kasa
  hu: pénztárgép, kassza, online pénztárgép
  it: registratore di cassa, ?cassa, registratore telematico
  lt: kasos aparatas
  lv: kases aparāts
  mt: cash register, cash registers
  nl: kassa, kassa's
  pl: kasa fiskalna, kasa online
  pt: caixa registadora
  ro: casă de marcat
  sk: registračná pokladnica, pokladňa, pokladnica
  sl: davčna blagajna
  sv: kassaregister, kassaapparat
  see: point of sale
  broader: point of sale

inventory software:
  bg: складов софтуер, управление на склад, складова програма
  cs: skladový systém, správa skladu, skladové hospodářství, skladový program, WMS skladu
  da: lagersystem
  de: Bestandsverwaltung, Lagersoftware, Warenwirtschaft, Warenwirtschaftssystem, Wawi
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
  see: enterprise resource planning, warehouse, logistics, SAP, Odoo
  broader: business software

marketing software:
  bg: маркетингов софтуер
  cs: marketingový software
  da: marketingsoftware
  de: Marketing-Software
  el: λογισμικό μάρκετινγκ
  en: marketing software
  es: software de marketing
  et: turundustarkvara
  fi: markkinointiohjelmisto
  fr: logiciel de marketing
  ga: bogearraí margaíochta
  hr: marketinški softver
  hu: marketingszoftver
  it: software di marketing
  lt: rinkodaros programinė įranga
  lv: mārketinga programmatūra
  mt: software tal-kummerċjalizzazzjoni
  nl: marketingsoftware
  pl: oprogramowanie marketingowe
  pt: software de marketing
  ro: software de marketing
  sk: marketingový softvér
  sl: trženjska programska oprema
  sv: marknadsföringsprogram
  see: customer relationship management, newsletter, marketing, search engine optimisation, online marketing, email marketing
  broader: business software
  see es: mailing
  see pt: mailing

search engine optimisation:
  bg: SEO, оптимизация за търсачки
  cs: SEO
  da: SEO, søgemaskineoptimering
  de: SEO, Suchmaschinenoptimierung
  el: SEO
  en: SEO, search engine optimisation, search engine optimization
  es: SEO, posicionamiento web
  et: SEO, kodulehe optimeerimine
  fi: SEO, hakukoneoptimointi, hakukoneoptimoinnin
  fr: SEO, référencement web, référencement
  ga: SEO
  hr: SEO
  hu: SEO, keresőoptimalizálás
  it: SEO, posizionamento Google
  lt: SEO
  lv: SEO
  mt: SEO
  nl: SEO, zoekmachineoptimalisatie
  pl: SEO, pozycjonowanie stron
  pt: SEO, otimização de sites
  ro: SEO, optimizare SEO
  sk: SEO
  sl: SEO
  sv: SEO, sökmotoroptimering
  see: marketing software, online marketing, email marketing
  broader: online marketing

online marketing:
  bg: дигитален маркетинг, онлайн реклама
  cs: digitální marketing, online marketing, reklama na internetu
  da: digital markedsføring, online markedsføring
  de: Online-Marketing, digitales Marketing
  el: ψηφιακό μάρκετινγκ, digital marketing
  en: digital marketing, online marketing
  es: marketing digital, marketing online
  et: digiturundus, e-turundus
  fi: digitaalinen markkinointi
  fr: marketing numérique, marketing digital
  ga: margaíocht dhigiteach, margaíocht ar líne
  hr: digitalni marketing, internet marketing, oglašavanje na internetu
  hu: digitális marketing
  it: marketing digitale, web marketing
  lt: skaitmeninė rinkodara, skaitmeninis marketingas, interneto marketingas
  lv: digitālais mārketings, interneta mārketings, digitālā reklāma
  mt: marketing diġitali, digital marketing, reklami onlajn
  nl: digitale marketing, onlinemarketing
  pl: marketing cyfrowy, marketing internetowy, reklama internetowa
  pt: marketing digital
  ro: marketing digital, promovare online
  sk: digitálny marketing, online marketing, reklama na internete
  sl: digitalno trženje, digitalni marketing, oglaševanje na spletu, spletno oglaševanje
  sv: digital marknadsföring, onlinemarknadsföring
  see: marketing software, marketing, search engine optimisation, email marketing
  broader: marketing

workflow:
  bg: работен поток, работен процес, workflow
  cs: workflow, pracovní postup, postupy práce
  da: workflow, arbejdsgang
  de: Workflow, Arbeitsablauf, Workflows, Abläufe
  el: ροή εργασιών, ροές εργασίας, workflow
  en: workflow
  es: flujo de trabajo, workflow
  et: töövoog, töövood
  fi: työnkulku, työnkulut
  fr: flux de travail, workflow
  ga: sreabhadh oibre
  hr: tijek rada, radni tijek, workflow
  hu: munkafolyamat, munkafolyamatok
  it: flusso di lavoro, workflow, workflow aziendale
  lt: darbo eiga
  lv: darbplūsma, darba plūsma
  mt: fluss tax-xogħol
  nl: workflow, werkstroom, werkproces
  pl: przepływ pracy, obieg pracy, workflow
  pt: fluxo de trabalho, workflow
  ro: flux de lucru, fluxuri de lucru, workflow
  sk: pracovný postup, workflow
  sl: delovni tok, potek dela, workflow
  sv: arbetsflöde
  see: business process, document management, IT automation, robotic process automation, process automation
  see en: approval process
  see fr: circuit de validation
  see pl: obieg dokumentów

robotic process automation:
  bg: RPA
  cs: RPA
  da: RPA
  de: RPA
  el: RPA
  en: RPA, robotic process automation
  es: RPA
  et: RPA
  fi: RPA, ohjelmistorobotiikka
  fr: RPA
  ga: RPA
  hr: RPA
  hu: RPA
  it: RPA
  lt: RPA
  lv: RPA
  mt: RPA
  nl: RPA
  pl: RPA
  pt: RPA
  ro: RPA
  sk: RPA
  sl: RPA
  sv: RPA
  see: workflow, process automation
  broader: process automation

process automation:
  bg: автоматизация на процеси
  cs: automatizace procesů
  da: procesautomatisering, automatisere processer
  de: Prozessautomatisierung
  el: αυτοματοποίηση διαδικασιών
  en: process automation, workflow automation
  es: automatización de procesos, automatizar procesos
  et: protsesside automatiseerimine, protsesside automatiseerimise
  fi: prosessiautomaatio, prosessien automatisointi
  fr: automatisation des processus, automatisation de tâches
  ga: uathoibriú próiseas
  hr: automatizacija procesa
  hu: folyamatautomatizálás, folyamatok automatizálása
  it: automazione dei processi
  lt: procesų automatizavimas, automatizavimas procesų
  lv: procesu automatizācija
  mt: awtomazzjoni tal-proċessi
  nl: procesautomatisering, processen automatiseren
  pl: automatyzacja procesów
  pt: automatização de processos, automatizar processos
  ro: automatizarea proceselor
  sk: automatizácia procesov
  sl: avtomatizacija procesov
  sv: processautomatisering, automatisera processer
  see: workflow, automation, robotic process automation
  broader: automation

business process:
  bg: бизнес процес, ?процеси
  cs: podnikový proces, firemní procesy, ?procesy
  da: forretningsproces, ?processer, arbejdsproces
  de: Geschäftsprozess, ?Prozesse
  el: επιχειρησιακή διαδικασία, επιχειρησιακές διαδικασίες, ?διαδικασίες
  en: business process, ?processes
  es: proceso de negocio, procesos empresariales, ?procesos, ?proceso
  et: äriprotsess, ?protsessid, tööprotsess
  fi: liiketoimintaprosessi, ?prosessit
  fr: processus métier, process, ?processus, processus d'entreprise
  ga: próiseas gnó
  hr: poslovni proces, ?procesi
  hu: üzleti folyamat, ?folyamatok, üzleti folyamatok
  it: processo aziendale, ?processi
  lt: verslo procesas, ?procesai
  lv: biznesa process, ?procesi
  mt: proċess tan-negozju
  nl: bedrijfsproces, bedrijfsprocessen, ?processen
  pl: proces biznesowy, ?proces
  pt: processo de negócio, processos empresariais, ?processos, ?processo
  ro: proces de afaceri, ?procese, procese de afaceri, procese interne
  sk: podnikový proces, firemné procesy, ?procesy
  sl: poslovni proces, ?procesi
  sv: affärsprocess, ?processer, arbetsprocess, verksamhetsprocess
  see: workflow, business software, business process management
  see en: process mining

business process management:
  bg: BPM, управление на бизнес процеси
  cs: BPM, řízení procesů
  da: BPM, processtyring
  de: BPM, Prozessmanagement
  el: BPM, διαχείριση διαδικασιών
  en: BPM, business process management, process management
  es: BPM, gestión de procesos
  et: BPM, protsessijuhtimine, protsessijuhtimise
  fi: BPM, prosessinhallinta
  fr: BPM, gestion des processus
  ga: BPM, bainistíocht próiseas gnó
  hr: BPM, upravljanje procesima
  hu: BPM, folyamatmenedzsment
  it: BPM, gestione dei processi
  lt: BPM, procesų valdymas
  lv: BPM, procesu vadība
  mt: BPM, ġestjoni tal-proċessi
  nl: BPM, procesmanagement
  pl: BPM, zarządzanie procesami
  pt: BPM, gestão de processos
  ro: BPM, managementul proceselor
  sk: BPM, riadenie procesov
  sl: BPM, upravljanje procesov
  sv: BPM, processhantering
  see: business process

digital calendar:
  bg: дигитален календар, споделен календар
  cs: sdílený kalendář, elektronický kalendář
  da: delt kalender, digital kalender, dele kalender
  de: Online-Kalender, gemeinsamer Kalender, Terminkalender, Kalender teilen, Terminplaner
  el: ψηφιακό ημερολόγιο, κοινόχρηστο ημερολόγιο, κοινό ημερολόγιο, ατζέντα
  en: digital calendar, shared calendar, online calendar, scheduling app
  es: calendario compartido, agenda digital, calendario digital, agenda compartida, agenda online
  et: jagatud kalender, digitaalne kalender
  fi: jaettu kalenteri, sähköinen kalenteri, yhteinen kalenteri
  fr: agenda partagé, agenda en ligne, calendrier partagé, agenda électronique
  ga: féilire digiteach, féilire comhroinnte
  hr: dijeljeni kalendar, digitalni kalendar
  hu: megosztott naptár, online naptár, naptármegosztás
  it: calendario condiviso, agenda digitale, calendario online, agenda online
  lt: bendrinamas kalendorius, elektroninis kalendorius, bendras kalendorius
  lv: koplietojams kalendārs, digitālais kalendārs, kopīgs kalendārs
  mt: kalendarju diġitali, kalendarju kondiviż
  nl: gedeelde agenda, online agenda, digitale kalender, agenda delen, agendabeheer
  pl: kalendarz współdzielony, kalendarz online, wspólny kalendarz
  pt: calendário partilhado, agenda digital, calendário online
  ro: calendar partajat, calendar digital, agendă online, agendă electronică
  sk: zdieľaný kalendár, elektronický kalendár
  sl: skupni koledar, digitalni koledar
  sv: delad kalender, digital kalender, planeringskalender
  see: booking system, collaboration software
  broader: calendar
  see bg: Google календар
  see cs: kalendář Google
  see fi: Google-kalenteri
  see hr: Google kalendar
  see hu: Google Naptár
  see lt: Google kalendorius
  see sk: Google kalendár
  see sl: Google koledar

online form:
  bg: онлайн формуляр, електронен формуляр, е-формуляр
  cs: online formulář, elektronický formulář
  da: online formular, digital blanket, webformular, onlineskema
  de: Online-Formular, Web-Formular, Onlineformular, Webformular
  el: ηλεκτρονική φόρμα, ηλεκτρονικό έντυπο, ?φόρμα, online φόρμα
  en: online form, web form, electronic form
  es: formulario en línea, formulario electrónico, formulario online
  et: veebivorm, e-vorm, online vorm
  fi: verkkolomake, sähköinen lomake, nettilomake, e-lomake
  fr: formulaire en ligne, formulaire électronique
  ga: foirm ar líne, foirm leictreonach, foirmeacha ar líne
  hr: online obrazac, elektronički obrazac, obrazac na internetu
  hu: online űrlap, elektronikus űrlap, webes űrlap
  it: modulo online, modulo elettronico
  lt: internetinė forma, elektroninė forma, ?forma
  lv: tiešsaistes veidlapa, elektroniskā veidlapa, online forma, veidlapas tiešsaistē
  mt: formola onlajn, formola elettronika, formola online, online form
  nl: onlineformulier, webformulier, elektronisch formulier
  pl: formularz online, formularz elektroniczny
  pt: formulário online, formulário eletrônico
  ro: formular online, formular electronic, formulare online
  sk: online formulár, elektronický formulár
  sl: spletni obrazec, elektronski obrazec, obrazec na spletu
  sv: webbformulär, e-formulär, onlineformulär
  see: booking system, online survey
  see fr: créer un formulaire
  see hu: Google Űrlapok

online survey:
  bg: онлайн анкета, онлайн въпросник
  cs: online dotazník, dotazník online
  da: spørgeskemaværktøj
  de: Online-Umfrage, Umfragetool
  el: διαδικτυακό ερωτηματολόγιο
  en: survey tool, online survey, online questionnaire
  es: encuesta en línea, encuesta online
  et: veebiküsitlus, veebiküsitlused
  fi: verkkokysely, kyselytyökalu
  fr: sondage en ligne
  ga: suirbhé ar líne
  hr: online anketa, online upitnik
  hu: online kérdőív, kérdőívkészítő
  it: questionario online
  lt: internetinė apklausa, anketa internetu
  lv: tiešsaistes aptauja, anketa internetā
  mt: stħarriġ onlajn
  nl: online-enquête, enquêtetool, online vragenlijst
  pl: ankieta internetowa, ankieta online
  pt: inquérito online
  ro: chestionar online, chestionare online
  sk: online dotazník, dotazník online
  sl: spletna anketa, spletni vprašalnik
  sv: webbenkät, enkätverktyg
  see: online form, survey
  broader: survey

call centre:
  bg: кол център, център за обслужване на клиенти, клиентски център, контактен център
  cs: call centrum, callcentrum, zákaznické centrum
  da: callcenter, kundecenter, kontaktcenter, callcentre, kundecentre
  de: Callcenter, Contact-Center
  el: τηλεφωνικό κέντρο, call center, κέντρο κλήσεων, τηλεφωνική εξυπηρέτηση
  en: call centre, contact centre, call center, callcenter
  es: centro de llamadas, centro de contacto, call center, contact center
  et: kõnekeskus, kontaktikeskus, call center
  fi: puhelinpalvelukeskus, yhteyskeskus, call center, asiakaspalvelukeskus, puhelinpalvelukeskuksen, yhteyskeskuksen
  fr: centre d'appels, centre de contact, call center, plateforme téléphonique
  ga: lárionad glaonna, ionad glaonna
  hr: pozivni centar, call centar, korisnički centar
  hu: telefonos ügyfélszolgálat, call center, kapcsolati központ, callcenter
  it: call center, callcenter, contact center
  lt: skambučių centras, kontaktų centras, call center
  lv: zvanu centrs, kontaktu centrs, call center
  mt: call centre, ċentru tat-telefonati
  nl: callcenter, contactcenter, klantcontact
  pl: call center, centrum obsługi klienta, call centre
  pt: centro de atendimento telefónico, call center, callcenter, contact center
  ro: centru de apeluri, call center, callcenter, contact center
  sk: call centrum, callcentrum
  sl: klicni center, kontaktni center
  sv: callcenter, kontaktcenter, telefonkundtjänst, callcentrum, kontaktcentrum
  see: technical support, customer relationship management, telephone system, customer service
  see cs: zákaznická linka, zákaznických linek
  see de: Kundenhotline
  see en: customer hotline
  see es: teleoperador
  see et: infotelefon klientidele
  see fr: téléconseiller
  see it: centralinista
  see ro: operator telefonic
  see sk: zákaznícka linka, zákazníckych liniek

customer service:
  bg: обслужване на клиенти
  cs: zákaznický servis, péče o zákazníky
  da: kundeservice, kundesupport
  de: Kundenservice, Kundendienst
  el: εξυπηρέτηση πελατών, υποστήριξη πελατών
  en: customer service
  es: atención al cliente
  et: klienditeenindus
  fi: asiakaspalvelu
  fr: service client
  ga: seirbhís do chustaiméirí, cúram custaiméirí
  hr: služba za korisnike, korisnička služba, podrška kupcima
  hu: ügyfélszolgálat, ügyfélszolgálatok
  it: servizio clienti, assistenza clienti
  lt: klientų aptarnavimas
  lv: klientu apkalpošana
  mt: servizz għall-klijenti, customer care
  nl: klantenservice, klantendienst
  pl: biuro obsługi klienta, obsługa klienta
  pt: apoio ao cliente, atendimento ao cliente
  ro: serviciu clienți, relații clienți
  sk: zákaznícky servis, starostlivosť o zákazníkov
  sl: storitve za stranke, pomoč strankam, podpora strankam
  sv: kundtjänst, kundservice
  see: call centre, technical support

user interface:
  bg: потребителски интерфейс, UI, ?интерфейс
  cs: uživatelské rozhraní, ?rozhraní
  da: brugerflade, brugergrænseflade, UI
  de: Benutzeroberfläche, Bedienoberfläche, ?Bedienung, GUI, ?Oberfläche
  el: διεπαφή χρήστη, ?διεπαφή, UI
  en: user interface, UI, GUI, ?interface
  es: interfaz de usuario, ?interfaz, interfaz gráfica, UI
  et: kasutajaliides, UI
  fi: käyttöliittymä, UI
  fr: interface utilisateur, ?interface, design d'interface, UI
  ga: comhéadan úsáideora, ?comhéadan, UI
  hr: korisničko sučelje, ?sučelje, UI sučelje
  hu: felhasználói felület, kezelőfelület, UI, kezelőfelületek
  it: interfaccia utente, ?interfaccia, UI, interfaccia grafica
  lt: naudotojo sąsaja, vartotojo sąsaja, UI, ?sąsaja
  lv: lietotāja saskarne, UI, lietotāja interfeiss, saskarnes dizains
  mt: interfaċċa tal-utent, ?interfaċċa, UI
  nl: gebruikersinterface, gebruikersomgeving, ?UI
  pl: interfejs użytkownika, UI, ?interfejs
  pt: interface do utilizador, ?interface, interface gráfica, UI
  ro: interfață de utilizator, interfață utilizator, ?interfață, interfață grafică, UI
  sk: používateľské rozhranie, ?rozhranie
  sl: uporabniški vmesnik, UI vmesnik, ?vmesnik
  sv: användargränssnitt, UI
  see: web design, user experience
  see fi: käyttäjäystävällisyys
  see lt: dizainas vartotojui
  see nl: bediening
  see pl: użyteczność, ergonomia

user experience:
  bg: UX, потребителско изживяване
  cs: UX, uživatelská zkušenost, použitelnost
  da: UX, brugeroplevelse
  de: UX, Benutzererlebnis
  el: UX, εμπειρία χρήστη, χρηστικότητα
  en: UX, user experience, usability
  es: UX, experiencia de usuario, usabilidad
  et: UX, kasutajakogemus, kasutatavus
  fi: UX, käyttäjäkokemus, käyttäjäkokemuksen, käytettävyys
  fr: UX, expérience utilisateur, ergonomie logicielle
  ga: UX, taithí úsáideora
  hr: UX, korisničko iskustvo, upotrebljivost
  hu: UX, felhasználói élmény, használhatóság
  it: UX, esperienza utente, usabilità
  lt: UX, naudotojo patirtis
  lv: UX, lietotāja pieredze, lietojamība
  mt: UX, esperjenza tal-utent
  nl: UX, gebruikerservaring, gebruiksvriendelijkheid
  pl: UX, doświadczenie użytkownika
  pt: UX, experiência do utilizador, usabilidade
  ro: UX, experiența utilizatorului
  sk: UX, používateľská skúsenosť, použiteľnosť
  sl: UX, uporabniška izkušnja, uporabnost
  sv: UX, användarupplevelse, användbarhet
  see: user interface, easy to use

digital marketplace:
  bg: дигитален пазар, онлайн пазар, маркетплейс
  cs: digitální tržiště, online tržiště, marketplace
  da: digital markedsplads, online markedsplads, markedsplads
  de: digitaler Marktplatz, Online-Marktplatz, Cloud-Marktplatz, ?Marktplatz, Marketplace
  el: ψηφιακή αγορά, ηλεκτρονική αγορά, marketplace
  en: digital marketplace, online marketplace, cloud marketplace, marketplace
  es: mercado digital, marketplace, mercado online
  et: digitaalne turuplats, veebiturg, kauplemisplatvorm, veebituru
  fi: digitaalinen markkinapaikka, verkkomarkkinapaikka, markkinapaikka
  fr: place de marché en ligne, place de marché numérique, marketplace, places de marché
  ga: margadh digiteach, margadh ar líne
  hr: digitalno tržište, internetska tržnica, marketplace
  hu: digitális piactér, online piactér, piactér
  it: marketplace, mercato digitale, piattaforma di vendita
  lt: skaitmeninė prekyvietė, elektroninė prekyvietė, marketplace, prekyvietė, prekyviečių
  lv: digitālā tirdzniecības vieta, tiešsaistes tirdzniecības vieta, tirdzniecības platforma, marketplace
  mt: suq diġitali, suq onlajn, marketplace
  nl: digitale marktplaats, online marktplaats, marktplaats, marketplace
  pl: platforma handlowa, internetowa platforma handlowa, marketplace
  pt: mercado digital, mercado em linha, marketplace, mercado online
  ro: piață digitală, piață online, marketplace
  sk: digitálne trhovisko, online trhovisko, marketplace
  sl: digitalna tržnica, spletna tržnica, marketplace
  sv: digital marknadsplats, marknadsplats online, marknadsplats
  see: online shop, digital platform, app store, cloud broker
  broader: digital platform
  see bg: OLX
  see cs: Aukro
  see hr: Njuškalo
  see pl: Allegro
  see sl: Bolha

app store:
  bg: магазин за приложения
  cs: obchod s aplikacemi
  da: app store, appbutik
  de: App-Store
  el: app store, κατάστημα εφαρμογών
  en: app store
  es: app store, tienda de aplicaciones
  et: rakenduste pood, äppide pood
  fi: app store, sovelluskauppa
  fr: app store, magasin d'applications
  ga: siopa aipeanna, siopa aipeanna gréasáin
  hr: trgovina aplikacija
  hu: app store, alkalmazásbolt, alkalmazásboltok
  it: app store, negozio di applicazioni
  lt: app store, programėlių parduotuvė
  lv: lietotņu veikals
  mt: app store
  nl: app store, appstore, appwinkel
  pl: sklep z aplikacjami
  pt: app store, loja de aplicações
  ro: app store, magazin de aplicații
  sk: obchod s aplikáciami
  sl: trgovina z aplikacijami
  sv: app store, appbutik
  see: digital marketplace, mobile app
  broader: digital marketplace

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
  see: web portal, digital marketplace, digital service

web portal:
  bg: уеб портал, интернет портал, портал
  cs: webový portál, internetový portál, portál
  da: webportal, internetportal, portal
  de: Webportal, Internetportal, Portal, Onlineportal
  el: διαδικτυακή πύλη, πύλη πληροφοριών, πύλη, portal
  en: web portal, online portal, ?portal
  es: portal web, portal en línea, ?portal
  et: veebiportaal, portaal, portaalid, veebiportaali
  fi: verkkoportaali, portaali
  fr: portail web, portail internet, ?portail
  ga: tairseach gréasáin, tairseach ar líne, tairseach, tairseacha
  hr: web portal, internetski portal, portal
  hu: webportál, internetes portál, portál
  it: portale web, portale online, ?portale
  lt: interneto portalas, portalas
  lv: tīmekļa portāls, interneta portāls, portāls
  mt: portal web, portal onlajn, portal, portals
  nl: webportaal, internetportaal, portaal
  pl: portal internetowy, portal, serwis www
  pt: portal web, portal em linha, ?portal, ?portais
  ro: portal web, portal online, ?portal, ?portaluri
  sk: webový portál, internetový portál, portál
  sl: spletni portal, internetni portal, portal
  sv: webbportal, internetportal, portal
  see: website, digital platform, intranet, extranet
  see lt: savitarnos svetainė

intranet:
  bg: интранет
  cs: intranet
  da: intranet
  de: Intranet
  el: intranet, ενδοδίκτυο
  en: intranet
  es: intranet
  et: intranet, siseveeb, siseportaal
  fi: intranet
  fr: intranet
  ga: inlíon, suíomh inlín
  hr: intranet
  hu: intranet
  it: intranet
  lt: intranetas
  lv: intranets, iekštīkls
  mt: intranet
  nl: intranet
  pl: intranet
  pt: intranet
  ro: intranet
  sk: intranet
  sl: intranet
  sv: intranät
  see: web portal

software licence:
  bg: софтуерен лиценз, лиценз за софтуер
  cs: softwarová licence, licence na software
  da: softwarelicens, programlicens, købe licens
  de: Softwarelizenz, Lizenz kaufen
  el: άδεια λογισμικού, άδεια χρήσης λογισμικού
  en: software licence, software license
  es: licencia de software
  et: tarkvaralitsents, tarkvaralitsentsi
  fi: ohjelmistolisenssi
  fr: licence logicielle, licence de logiciel
  ga: ceadúnas bogearraí
  hr: softverska licencija, licencija za softver, licenca za softver
  hu: szoftverlicenc, licencvásárlás
  it: licenza software
  lt: programinės įrangos licencija, programų licencijos
  lv: programmatūras licence, programmu licences
  mt: liċenzja tas-software
  nl: softwarelicentie, licentie kopen
  pl: licencja na oprogramowanie, licencja oprogramowania
  pt: licença de software
  ro: licență software
  sk: softvérová licencia, licencia na softvér
  sl: licenca za programsko opremo, programska licenca
  sv: programvarulicens, köpa licens, programlicens
  see: software, open source software, licence, licence management, licence key
  broader: licence
  see bg: лиценз за Windows
  see cs: licence Windows
  see el: κλειδί προϊόντος
  see et: litsentsivõtme
  see fi: lisenssiavaimen
  see hr: licenca za Windows
  see ro: licențe Windows
  see sk: licencia Windows
  see sl: licenca za Windows
  see sv: licensnycklar

computer-aided design:
  bg: CAD, автоматизирано проектиране
  cs: CAD, počítačem podporované projektování
  da: CAD, computerstøttet design, CAD-program
  de: CAD, rechnerunterstütztes Konstruieren, Konstruktionssoftware, CAD-Software, CAD-Programm
  el: CAD, σχεδίαση με υπολογιστή
  en: CAD, computer-aided design, CAD software
  es: CAD, diseño asistido por ordenador, diseño por ordenador
  et: CAD, raalprojekteerimine, projekteerimistarkvara, raalprojekteerimise
  fi: CAD, tietokoneavusteinen suunnittelu, CAD-ohjelma
  fr: CAO, conception assistée par ordinateur, DAO
  ga: CAD, dearadh ríomhchuidithe
  hr: CAD, računalno potpomognuto projektiranje, crtanje nacrta
  hu: CAD, számítógéppel segített tervezés, tervezőprogram, CAD-szoftver, tervezőprogramok
  it: CAD, progettazione assistita da computer, software CAD
  lt: CAD, kompiuterinis projektavimas, braižymo programa, projektavimo programa
  lv: CAD, datorizētā projektēšana, projektēšanas programma
  mt: CAD, disinn megħjun mill-kompjuter
  nl: CAD, computerondersteund ontwerpen, CAD-software, CAD-tekenen
  pl: CAD, projektowanie wspomagane komputerowo, program do projektowania
  pt: CAD, desenho assistido por computador
  ro: CAD, proiectare asistată de calculator
  sk: CAD, počítačom podporované navrhovanie
  sl: CAD, računalniško podprto načrtovanje, risanje načrtov
  sv: CAD, datorstödd konstruktion, CAD-program
  see: simulation, image processing, 3D modelling, AutoCAD, 3D model
  see bg: чертане
  see cs: program na kreslení
  see da: tegneprogram
  see en: design software
  see fi: piirto-ohjelma
  see fr: logiciel 3D
  see nl: tekenprogramma
  see sk: program na kreslenie
  see sv: ritprogram

3D modelling:
  bg: 3D моделиране
  cs: 3D modelování
  da: 3D-modellering
  de: 3D-Modellierung
  el: 3D σχεδίαση, τρισδιάστατη μοντελοποίηση, τρισδιάστατη σχεδίαση
  en: 3D modelling, 3D design
  es: modelado 3D, diseño 3D
  et: 3D modelleerimine, 3D joonestamine
  fi: 3D-mallinnus, 3D-mallinnuksen
  fr: modélisation 3D
  ga: samhaltú 3T, dearadh 3T
  hr: 3D modeliranje
  hu: 3D modellezés
  it: modellazione 3D, disegno 3D
  lt: 3D modeliavimas
  lv: 3D modelēšana, 3D projektēšana
  mt: disinn 3D
  nl: 3D-modellering
  pl: modelowanie 3D, projektowanie 3D
  pt: modelação 3D, desenho 3D, modelagem 3D
  ro: modelare 3D, proiectare 3D, desenare 3D
  sk: 3D modelovanie
  sl: 3D modeliranje
  sv: 3D-modellering
  see: computer-aided design, AutoCAD, 3D model

AutoCAD:
  bg: AutoCAD
  cs: AutoCAD
  da: AutoCAD
  de: AutoCAD
  el: AutoCAD
  en: AutoCAD
  es: AutoCAD
  et: AutoCAD
  fi: AutoCAD
  fr: AutoCAD
  ga: AutoCAD
  hr: AutoCAD
  hu: AutoCAD
  it: AutoCAD
  lt: AutoCAD
  lv: AutoCAD
  mt: AutoCAD
  nl: AutoCAD
  pl: AutoCAD
  pt: AutoCAD
  ro: AutoCAD
  sk: AutoCAD
  sl: AutoCAD
  sv: AutoCAD
  see: computer-aided design, 3D modelling, 3D model
  broader: computer-aided design

graphic design:
  bg: графичен дизайн, графичен дизайнер
  cs: grafický design, grafik, grafici
  da: grafisk design
  de: Grafikdesign
  el: γραφιστική, γραφίστας
  en: graphic design
  es: diseño gráfico
  et: graafiline disain, kujundus, kujundaja, graafiline disainer
  fi: graafinen suunnittelu, graafikko, mainosgrafiikka
  fr: graphisme
  ga: dearadh grafach, dearthóir grafach
  hr: grafički dizajn, grafičar, grafika, grafički dizajner
  hu: grafikai tervezés, grafikus, arculattervezés
  it: grafica
  lt: grafinis dizainas, maketavimas
  lv: grafiskais dizains, maketēšana
  mt: disinn grafiku, disinjatur grafiku, graphic designer
  nl: grafisch ontwerp
  pl: grafika komputerowa, grafik, projekt graficzny, graficy
  pt: design gráfico
  ro: design grafic, grafician, designer grafic
  sk: grafický dizajn, grafik, grafici
  sl: grafično oblikovanje, grafik, grafični oblikovalec
  sv: grafisk formgivning
  see: image processing, photo, video editing, photo editing, Photoshop
  see bg: Photoshop, дизайнер
  see cs: grafický software, Photoshop
  see de: Grafiksoftware
  see el: Photoshop
  see et: Photoshop
  see ga: Photoshop
  see hr: Photoshop
  see lt: Photoshop, dizaineris
  see lv: dizainers, Photoshop
  see mt: Photoshop
  see pt: Photoshop
  see ro: Photoshop
  see sk: grafický softvér, Photoshop
  see sl: Photoshop

photo editing:
  bg: обработка на снимки, редактиране на изображения
  cs: úprava fotografií, úprava fotek, úprava obrázků
  da: billedredigering, fotoredigering, redigere billeder
  de: Fotoretusche, Bildbearbeitung, Bilder bearbeiten, Fotobearbeitung
  el: επεξεργασία φωτογραφιών
  en: photo editing, photo editor, edit photos, photo retouching, image editing
  es: edición de imágenes, retoque fotográfico, edición de fotos, editar imágenes
  et: fototöötlus
  fi: valokuvien muokkaus, kuvien muokkaus, kuvanmuokkaus, kuvanmuokkauksen
  fr: retouche photo, édition d'images
  ga: eagarthóireacht íomhánna
  hr: uređivanje slika, obrada fotografija
  hu: képszerkesztés, fotószerkesztés, fényképek szerkesztése
  it: fotoritocco, modifica immagini, ritocco foto
  lt: nuotraukų redagavimas, vaizdų redagavimas
  lv: attēlu rediģēšana, fotoattēlu apstrāde, fotoattēlu apstrāžu
  mt: editjar tal-immaġnijiet
  nl: fotobewerking, beeldbewerking, foto's bewerken
  pl: edycja zdjęć, obróbka zdjęć, edycja obrazu
  pt: edição de imagem, edição de fotografias, editar fotos, editor de imagem
  ro: editare foto, editare de imagini, editare poze
  sk: úprava fotografií, úprava fotiek, úprava obrázkov
  sl: urejanje slik, obdelava fotografij, urejanje fotografije
  sv: bildredigering, fotoredigering, redigera bilder
  see: graphic design, image processing, image analysis
  broader: image processing

video editing:
  bg: видеомонтаж, монтаж на видео, видео монтаж, програма за видео
  cs: střih videa, program na video, editace videa
  da: videoredigering, redigere video, klippe film, videoklipning
  de: Videobearbeitung, Videoschnitt, Videos schneiden, Videos bearbeiten, Schnittprogramm
  el: επεξεργασία βίντεο, μοντάζ βίντεο, μοντάζ, επεξεργασία video
  en: video editing, video editor, edit videos
  es: edición de vídeo, editar vídeos, editor de vídeo, montaje de vídeo
  et: videotöötlus, videomontaaž, video monteerimine
  fi: videoeditointi, videoiden muokkaus, videon leikkaus, editoida video, videoeditoinnin
  fr: montage vidéo, monter une vidéo, logiciel de montage
  ga: eagarthóireacht físe, eagarthóireacht físeán
  hr: uređivanje videozapisa, montaža videa, program za video
  hu: videószerkesztés, videóvágás, videót vágni, vágóprogram, vágóprogramok
  it: montaggio video, editing video, montare video
  lt: vaizdo įrašų montavimas, vaizdo montažas, video montavimas, video montažas
  lv: video montāža, video rediģēšana, video montēšana
  mt: editjar tal-vidjo, video editing
  nl: videobewerking, videomontage, video's bewerken, filmpjes monteren, video monteren
  pl: montaż wideo, edycja wideo, montaż filmów, edytor wideo, program do montażu
  pt: edição de vídeo, editar vídeo, editor de vídeo, montagem de vídeo
  ro: editare video, montaj video, editare filme
  sk: strih videa, program na video
  sl: urejanje videa, videomontaža, montaža videa, video montaža, program za video
  sv: videoredigering, redigera video, klippa film, videoklippning
  see: image processing, video streaming, video production, rendering, transcoding, graphic design
  see bg: рендиране
  see cs: renderování, střihač
  see et: renderdamine, renderdamise
  see fi: renderöinti
  see fr: monteur vidéo
  see hr: renderiranje, montažer
  see hu: renderelés
  see it: videomaker
  see lv: renderēšana
  see pt: renderização
  see ro: randare
  see sk: renderovanie, strihač
  see sl: upodabljanje

video production:
  bg: видео продукция
  cs: videoprodukce
  da: videoproduktion
  de: Videoproduktion
  el: παραγωγή βίντεο
  en: video production
  es: producción de vídeo
  et: videotootmine, videotootmise
  fi: videotuotanto
  fr: production vidéo
  ga: léiriú físe, scannánú, scannánaithe
  hr: videoprodukcija
  hu: videókészítés
  it: produzione video
  lt: filmavimas
  lv: filmēšana, video veidošana
  mt: produzzjoni tal-vidjo, iffilmjar
  nl: videoproductie
  pl: produkcja wideo
  pt: produção de vídeo
  ro: producție video
  sk: videoprodukcia
  sl: video produkcija
  sv: videoproduktion
  see: video editing

game server:
  bg: сървър за игри
  cs: herní server
  da: spilserver
  de: Gameserver
  el: διακομιστής παιχνιδιών, game server
  en: game server, game hosting
  es: servidor de juegos
  et: mänguserver
  fi: pelipalvelin, pelipalvelimen
  fr: serveur de jeu
  ga: freastalaí cluichí
  hr: poslužitelj igara
  hu: játékszerver
  it: server di gioco
  lt: žaidimų serveris
  lv: spēļu serveris
  mt: server tal-logħob
  nl: gameserver, spelserver
  pl: serwer gier
  pt: servidor de jogos
  ro: server de jocuri, servere de jocuri
  sk: herný server
  sl: igralni strežnik
  sv: spelserver
  see: game, dedicated server
  see bg: Minecraft сървър, онлайн игри
  see cs: Minecraft server, online hry
  see el: Minecraft
  see en: Minecraft server
  see hr: Minecraft server, online igre
  see lt: Minecraft serveris
  see lv: Minecraft serveris
  see pl: serwer Minecraft, gry online
  see pt: servidor Minecraft
  see ro: server Minecraft
  see sk: Minecraft server, online hry
  see sl: Minecraft strežnik, spletne igre
  broader: server

blockchain:
  bg: блокчейн, блокчейн технология
  cs: blockchain
  da: blockchain, blockchainteknologi
  de: Blockchain
  el: αλυσίδα συστοιχιών, blockchain, μπλοκτσέιν
  en: blockchain
  es: cadena de bloques, blockchain
  et: plokiahel, blockchain, plokiahela tehnoloogia
  fi: lohkoketju, blockchain
  fr: chaîne de blocs, blockchain
  ga: blocshlabhra, blockchain
  hr: lanac blokova, blockchain
  hu: blokklánc, blockchain, blockchainok
  it: blockchain
  lt: blokų grandinė, blockchain, blokų grandinės technologija
  lv: blokķēde, blockchain, blokķēžu
  mt: blockchain, katina tal-blokok
  nl: blockchain
  pl: łańcuch bloków, blockchain, technologia blockchain
  pt: cadeia de blocos, blockchain
  ro: blockchain
  sk: blockchain
  sl: veriga podatkovnih blokov, blockchain, veriga blokov
  sv: blockkedja, blockchain
  see: distributed computing, cryptocurrency, smart contract, distributed ledger, web3
  broader: distributed ledger

distributed ledger:
  bg: разпределен регистър
  cs: distribuovaná účetní kniha
  da: distribueret hovedbog
  de: Distributed Ledger
  el: κατανεμημένο καθολικό
  en: distributed ledger, DLT
  es: registro distribuido
  et: hajusraamat, hajusraamatu
  fi: hajautettu tilikirja
  fr: registre distribué
  ga: mórleabhar dáilte
  hr: distribuirani zapisi
  hu: elosztott főkönyv
  it: registro distribuito
  lt: paskirstytasis registras
  lv: sadalītā virsgrāmata
  mt: reġistru distribwit
  nl: gedistribueerd grootboek
  pl: rozproszony rejestr
  pt: registo distribuído
  ro: registru distribuit
  sk: distribuovaná účtovná kniha
  sl: razpršena evidenca
  sv: distribuerad liggare
  see: blockchain, smart contract

smart contract:
  bg: smart contract, умен договор
  cs: chytrý kontrakt
  da: smart contract, smart kontrakt
  de: Smart Contract
  el: smart contract, έξυπνη σύμβαση, έξυπνα συμβόλαια
  en: smart contract
  es: smart contract, contrato inteligente
  et: nutileping
  fi: älysopimus, älysopimuksen
  fr: smart contract, contrat intelligent
  ga: conradh cliste
  hr: pametni ugovor
  hu: okosszerződés
  it: smart contract, contratto intelligente
  lt: išmanioji sutartis
  lv: viedais līgums, viedie līgumi
  mt: smart contract, kuntratt intelliġenti
  nl: smart contract, slim contract
  pl: smart contract, inteligentny kontrakt
  pt: smart contract, contrato inteligente
  ro: smart contract, contract inteligent
  sk: inteligentná zmluva
  sl: pametna pogodba
  sv: smart kontrakt
  see: blockchain, distributed ledger

digital skills:
  bg: цифрови умения, дигитални компетентности, компютърна грамотност
  cs: digitální dovednosti, digitální kompetence
  da: digitale færdigheder, digitale kompetencer, digital dannelse
  de: digitale Kompetenzen, digitale Fähigkeiten, Digitalkompetenz
  el: ψηφιακές δεξιότητες, ψηφιακός γραμματισμός
  en: digital skills, digital literacy, computer skills, learn computer
  es: competencias digitales, alfabetización digital, aprender informática
  et: digioskused, digipädevus, arvutioskus
  fi: digitaidot, digitaalinen osaaminen, digiosaaminen
  fr: compétences numériques, culture numérique, apprendre l'informatique
  ga: scileanna digiteacha, litearthacht dhigiteach, scileanna ríomhaireachta
  hr: digitalne vještine, digitalna pismenost
  hu: digitális készségek, digitális kompetencia, digitális írástudás
  it: competenze digitali, alfabetizzazione digitale, imparare il computer
  lt: skaitmeniniai įgūdžiai, skaitmeninis raštingumas, kompiuterinis raštingumas, skaitmeninės kompetencijos
  lv: digitālās prasmes, digitālā pratība, datorprasmes, digitālās kompetences
  mt: ħiliet diġitali, litteriżmu diġitali, ħiliet tal-kompjuter
  nl: digitale vaardigheden, digitale geletterdheid, digivaardig
  pl: umiejętności cyfrowe, kompetencje cyfrowe, obsługa komputera
  pt: competências digitais, literacia digital, competência digital, aprender informática
  ro: competențe digitale, alfabetizare digitală, învăț calculatorul
  sk: digitálne zručnosti, digitálna gramotnosť
  sl: digitalne spretnosti, digitalna pismenost
  sv: digital kompetens, digitala färdigheter, datorvana
  see: e-learning, information technology, IT training, media literacy
  see el: ECDL
  see fr: médiation numérique, conseiller numérique, Pix
  see it: facilitazione digitale
  see mt: ECDL

IT training:
  bg: ИТ обучение, компютърен курс, компютърни курсове
  cs: IT školení, kurz počítačů, počítačové kurzy
  da: it-kursus, edb-kursus, computerkursus
  de: IT-Schulung, Computerkurs
  el: εκπαίδευση πληροφορικής, μαθήματα υπολογιστών
  en: IT training, computer course
  es: formación informática, curso de informática
  et: IT-koolitus, arvutikoolitus, arvutikursus, arvutikoolitused
  fi: IT-koulutus, tietokonekurssi, atk-kurssi, IT-koulutuksen
  fr: formation informatique
  ga: oiliúint TF, cúrsa ríomhaireachta
  hr: informatička edukacija, informatički tečaj, tečaj računala
  hu: informatikai képzés, számítógépes tanfolyam, informatikai tanfolyam
  it: formazione informatica, corso di informatica
  lt: IT mokymai, kompiuterių kursai
  lv: IT apmācība, datorkursi
  mt: taħriġ fl-IT, kors tal-kompjuter
  nl: IT-training, computerles, computercursus
  pl: szkolenie informatyczne, kurs komputerowy
  pt: formação informática, curso de informática
  ro: cursuri IT, curs calculator, cursuri de calculator
  sk: IT školenie, počítačový kurz, počítačové kurzy
  sl: IT izobraževanje, računalniški tečaj, tečaj računalništva
  sv: it-utbildning, datorkurs, datakurs
  see: digital skills, course
  broader: course

embedded system:
  bg: вградена система
  cs: vestavěný systém
  da: indlejret system, embedded
  de: eingebettetes System, Embedded System
  el: ενσωματωμένο σύστημα
  en: embedded system
  es: sistema embebido, sistemas empotrados
  et: manussüsteem, sardsüsteem
  fi: sulautettu järjestelmä
  fr: système embarqué, informatique embarquée
  ga: córas leabaithe
  hr: ugrađeni sustav, ugradbeni sustav
  hu: beágyazott rendszer
  it: sistema embedded, sistema integrato, embedded
  lt: įterptinė sistema, įterptoji sistema
  lv: iegultā sistēma
  mt: sistema integrata
  nl: embedded systeem, ingebed systeem
  pl: system wbudowany
  pt: sistema embebido, sistema embarcado
  ro: sistem încorporat, sistem embedded, embedded, sisteme încorporate
  sk: vstavaný systém, zabudovaný systém
  sl: vgrajeni sistem
  sv: inbyggt system, inbäddat system
  see: Internet of Things, software, firmware

firmware:
  bg: фърмуер, вграден софтуер
  cs: firmware, vestavěný software
  da: firmware, indlejret software, embedded software
  de: Firmware
  el: firmware, υλικολογισμικό
  en: firmware, embedded software
  es: firmware, software embebido
  et: firmware, püsivara
  fi: firmware, laiteohjelmisto, sulautettu ohjelmisto
  fr: firmware, micrologiciel, logiciel embarqué
  ga: dochtearraí
  hr: firmver, ugrađeni softver
  hu: firmware, beágyazott szoftver
  it: firmware
  lt: firmware, mikroprograminė įranga
  lv: firmware, aparātprogrammatūra, iegultā programmatūra
  mt: firmware
  nl: firmware, embedded software
  pl: firmware, oprogramowanie układowe, oprogramowanie wbudowane
  pt: firmware, software embebido
  ro: firmware
  sk: firmvér
  sl: firmware, vdelana programska oprema, strojna programska oprema
  sv: firmware, fast programvara
  see: embedded system

legacy system:
  bg: наследена система, остаряла система, стара система
  cs: zastaralý systém, starý systém
  da: ældre it-system, legacy-system, gamle it-systemer, forældet system, legacy
  de: Altsystem, Legacy-System, veraltete Software, Altsysteme
  el: παλαιό σύστημα
  en: legacy system, legacy software, old systems
  es: sistema heredado, legacy
  et: pärandsüsteem, vana süsteem
  fi: vanha järjestelmä, perintöjärjestelmä, legacy-järjestelmä, vanhentunut järjestelmä
  fr: système hérité, système patrimonial, legacy, ancien système
  ga: córas oidhreachta
  hr: naslijeđeni sustav, stari sustav
  hu: örökölt rendszer, elavult rendszer, legacy rendszer, régi rendszer
  it: sistema legacy, legacy
  lt: pasenusi sistema, sena sistema
  lv: mantota sistēma, novecojusi sistēma, veca sistēma
  mt: sistema legacy
  nl: legacysysteem, verouderd systeem, legacy, oude systemen
  pl: system odziedziczony, przestarzały system, stary system
  pt: sistema legado, legacy
  ro: sistem moștenit, sistem învechit, legacy, sisteme învechite
  sk: zastaraný systém, starý systém
  sl: podedovani sistem, zastareli sistem, star sistem
  sv: äldre system, legacysystem, gamla system, föråldrat system
  see: IT architecture, cloud migration, mainframe, COBOL, application modernisation
  see bg: COBOL
  see cs: COBOL
  see hr: COBOL
  see pt: modernização de aplicações, COBOL
  see ro: COBOL
  see sk: COBOL
  see sl: COBOL

mainframe:
  bg: мейнфрейм
  cs: mainframe, sálový počítač
  da: mainframe
  de: Mainframe, Großrechner
  el: κεντρικός υπολογιστής mainframe, mainframe
  en: mainframe
  es: mainframe
  et: mainframe, suurarvuti
  fi: mainframe, suurtietokone
  fr: mainframe
  ga: mórríomhaire, mórríomhairí
  hr: mainframe, veliko računalo
  hu: mainframe, nagyszámítógép
  it: mainframe
  lt: mainframe, didysis kompiuteris
  lv: mainframe, lieldators
  mt: mainframe
  nl: mainframe
  pl: mainframe
  pt: mainframe
  ro: mainframe
  sk: mainframe, sálový počítač
  sl: mainframe
  sv: mainframe, stordator, stordatorer
  see: legacy system
  broader: computer

IT asset management:
  bg: управление на ИТ активи, инвентаризация на ИТ
  cs: správa IT majetku, evidence IT majetku, inventura počítačů
  da: it-aktivstyring
  de: IT-Asset-Management, IT-Inventar
  el: διαχείριση περιουσιακών στοιχείων πληροφορικής
  en: IT asset management, IT inventory
  es: gestión de activos informáticos, inventario informático, inventario de equipos
  et: IT-varahaldus
  fi: IT-omaisuuden hallinta
  fr: gestion du parc informatique, inventaire informatique, inventaire du parc
  ga: bainistíocht sócmhainní TF
  hr: upravljanje IT imovinom
  hu: IT-eszközkezelés, informatikai eszköznyilvántartás
  it: gestione degli asset IT, inventario informatico, asset IT
  lt: IT turto valdymas
  lv: IT aktīvu pārvaldība
  mt: ġestjoni tal-assi tal-IT
  nl: IT-assetmanagement, IT-inventaris
  pl: zarządzanie zasobami IT, inwentaryzacja IT, ewidencja sprzętu, inwentaryzacja sprzętu
  pt: gestão de ativos de TI, inventário informático, inventário de equipamentos
  ro: gestionarea activelor IT, inventar IT
  sk: správa IT majetku, evidencia IT majetku
  sl: upravljanje IT sredstev, popis IT opreme
  sv: it-tillgångshantering, it-inventarie
  see: device management, IT operations, CMDB
  see de: Inventarisierung
  see es: parque informático
  see it: parco macchine IT
  see pt: parque informático

CMDB:
  bg: CMDB
  cs: CMDB
  da: CMDB
  de: CMDB
  el: CMDB
  en: CMDB
  es: CMDB
  et: CMDB
  fi: CMDB
  fr: CMDB
  ga: CMDB
  hr: CMDB
  hu: CMDB
  it: CMDB
  lt: CMDB
  lv: CMDB
  mt: CMDB
  nl: CMDB
  pl: CMDB
  pt: CMDB
  ro: CMDB
  sk: CMDB
  sl: CMDB
  sv: CMDB
  see: IT asset management

printing service:
  bg: печат на документи, управление на печата, печатане, принтиране
  cs: tiskové služby, správa tisku, tisknout
  da: printløsning, udskrivning, udskrive
  de: Druckdienst, Druckmanagement
  el: υπηρεσίες εκτύπωσης, ?εκτύπωση
  en: printing service, managed print, printouts
  es: servicio de impresión, gestión de impresión, imprimir
  et: printimisteenus, printimine, printimisteenused, printimise
  fi: tulostuspalvelu, tulostus, tulostuksen
  fr: service d'impression, gestion d'impression
  ga: seirbhís phriontála, priontáil doiciméad
  hr: usluga ispisa, ispis
  hu: nyomtatási szolgáltatás, nyomtatni
  it: servizio di stampa, stampare
  lt: spausdinimo paslauga
  lv: drukāšanas pakalpojums, drukāšana
  mt: servizz ta' stampar, stampar tad-dokumenti
  nl: printdienst, printbeheer, printen, afdrukken
  pl: usługi druku, zarządzanie drukiem, druk, drukowanie
  pt: serviço de impressão, imprimir, impressão de documentos
  ro: servicii de imprimare, printare
  sk: tlačové služby, správa tlače, tlač dokumentov, tlačiť
  sl: storitve tiskanja, natisniti
  sv: utskriftstjänst, skriva ut, utskrift
  see: printer, photocopier, office software, computer hardware
  see bg: копиране, тонер
  see cs: toner
  see de: Druckserver
  see el: τόνερ
  see et: tooner
  see fr: photocopie
  see ga: dúch printéara
  see hr: toner, fotokopiranje
  see lv: toneris
  see mt: fotokopji, toner
  see pl: toner
  see pt: fotocópias
  see sk: toner
  see sl: kopiranje, toner

printer:
  bg: принтер
  cs: tiskárna, tiskáren
  da: printer
  de: Drucker
  el: εκτυπωτής, printer
  en: printer
  es: impresora
  et: printer
  fi: tulostin, tulostimet
  fr: imprimante
  ga: printéir, printéirí
  hr: printer
  hu: nyomtató
  it: stampante
  lt: spausdintuvas, printeris
  lv: printeris
  mt: printer, printers
  nl: printer
  pl: drukarka
  pt: impressora
  ro: imprimantă
  sk: tlačiareň
  sl: tiskalnik, printer
  sv: skrivare
  see: printing service, photocopier
  broader: computer hardware

photocopier:
  bg: копирна машина
  cs: kopírka
  da: kopimaskine
  de: Kopierer
  el: φωτοαντιγραφικό
  en: photocopier
  es: fotocopiadora
  et: koopiamasin
  fi: kopiokone
  fr: photocopieur
  ga: fótachóipeálaí
  hr: kopirka
  hu: fénymásoló
  it: fotocopiatrice
  lt: kopijavimo aparatas
  lv: kopētājs
  mt: magna tal-fotokopji
  nl: kopieerapparaat
  pl: kserokopiarka, ksero
  pt: fotocopiadora
  ro: copiator, xerox
  sk: kopírka
  sl: fotokopirni stroj
  sv: kopiator
  see: printing service, printer

web browser:
  bg: уеб браузър, браузър
  cs: webový prohlížeč, prohlížeč, internetový prohlížeč
  da: webbrowser, browser
  de: Webbrowser, Browser
  el: φυλλομετρητής, πρόγραμμα περιήγησης, browser
  en: web browser, browser
  es: navegador web, navegador
  et: veebibrauser, veebilehitseja, brauser
  fi: verkkoselain, selain, verkkoselaimen, selaimen
  fr: navigateur web, navigateur
  ga: brabhsálaí gréasáin, brabhsálaí
  hr: web preglednik, internetski preglednik, preglednik, preglednici
  hu: webböngésző, böngésző
  it: browser, browser web, navigatore web
  lt: interneto naršyklė, naršyklė
  lv: tīmekļa pārlūkprogramma, pārlūkprogramma, pārlūks
  mt: browser, web browser
  nl: webbrowser, browser
  pl: przeglądarka internetowa, przeglądarka, przeglądarek internetowych, przeglądarek
  pt: navegador web, navegador, browser, navegador de internet, browsers
  ro: browser, navigator web, browsere
  sk: webový prehliadač, internetový prehliadač, prehliadač
  sl: spletni brskalnik, brskalnik
  sv: webbläsare, browser
  see: website, search engine, Firefox, Google Chrome, browser extension

Firefox:
  bg: Firefox
  cs: Firefox
  da: Firefox
  de: Firefox
  el: Firefox
  en: Firefox
  es: Firefox
  et: Firefox
  fi: Firefox
  fr: Firefox
  ga: Firefox
  hr: Firefox
  hu: Firefox
  it: Firefox
  lt: Firefox
  lv: Firefox
  mt: Firefox
  nl: Firefox
  pl: Firefox
  pt: Firefox
  ro: Firefox
  sk: Firefox
  sl: Firefox
  sv: Firefox
  see: web browser, Google Chrome
  broader: web browser

Google Chrome:
  bg: Google Chrome, ?Chrome
  cs: Google Chrome, ?Chrome
  da: Google Chrome, ?Chrome
  de: Google Chrome, ?Chrome
  el: Google Chrome, ?Chrome
  en: Google Chrome, ?Chrome
  es: Google Chrome, ?Chrome
  et: Google Chrome, ?Chrome
  fi: Google Chrome, ?Chrome
  fr: Google Chrome, ?Chrome
  ga: Google Chrome, ?Chrome
  hr: Google Chrome, ?Chrome
  hu: Google Chrome, ?Chrome
  it: Google Chrome, ?Chrome
  lt: Google Chrome, ?Chrome
  lv: Google Chrome, ?Chrome
  mt: Google Chrome, ?Chrome
  nl: Google Chrome, ?Chrome
  pl: Google Chrome, ?Chrome
  pt: Google Chrome, ?Chrome
  ro: Google Chrome, ?Chrome
  sk: Google Chrome, ?Chrome
  sl: Google Chrome, ?Chrome
  sv: Google Chrome, ?Chrome
  see: web browser, Firefox
  broader: web browser

agile development:
  bg: гъвкава разработка, аджайл
  cs: agilní vývoj, agilní metodika, agile
  da: agil udvikling, agil metode
  de: agile Entwicklung, agile Methoden
  el: ευέλικτη ανάπτυξη, μεθοδολογία agile
  en: agile development, agile
  es: desarrollo ágil, metodología ágil, ?ágil
  et: agiilne arendus, agiilne metoodika
  fi: ketterä kehitys, ketterät menetelmät
  fr: développement agile, méthode agile, ?agile, agilité
  ga: forbairt lúfar
  hr: agilni razvoj, agilna metodologija
  hu: agilis fejlesztés, agilis módszertan
  it: sviluppo agile, metodologia agile, ?agile
  lt: judrusis programavimas, agile metodika
  lv: spējā izstrāde, agile metodika
  mt: żvilupp agile
  nl: agile ontwikkeling, agile werken
  pl: programowanie zwinne, metodyka zwinna, agile
  pt: desenvolvimento ágil, metodologia ágil, ?ágil, metodologias ágeis
  ro: dezvoltare agilă, metodologie agile, ?agile
  sk: agilný vývoj, agilná metodika, agile
  sl: agilni razvoj, agilna metodologija
  sv: agil utveckling, agila metoder
  see: software development, project management, Scrum
  broader: software development

Scrum:
  bg: Scrum
  cs: Scrum
  da: Scrum
  de: Scrum
  el: Scrum
  en: Scrum
  es: Scrum
  et: Scrum
  fi: Scrum
  fr: Scrum
  ga: Scrum
  hr: Scrum
  hu: Scrum
  it: Scrum
  lt: Scrum
  lv: Scrum
  mt: Scrum
  nl: Scrum
  pl: Scrum
  pt: Scrum
  ro: Scrum
  sk: Scrum
  sl: Scrum
  sv: Scrum
  see: agile development
  broader: agile development

software requirement:
  bg: софтуерни изисквания
  cs: softwarové požadavky
  da: kravspecifikation, softwarekrav
  de: Softwareanforderung, Lastenheft, ?Anforderungen
  el: απαιτήσεις λογισμικού, ?προδιαγραφές, απαιτήσεις συστήματος
  en: software requirements, ?requirements
  es: requisitos de software, ?requisitos
  et: tarkvaranõuded, lähteülesanne
  fi: ohjelmistovaatimukset, vaatimusmäärittely
  fr: cahier des charges, exigences logicielles, ?spécifications, expression de besoins
  ga: riachtanais bogearraí
  hr: softverski zahtjevi, ?specifikacija, ?zahtjevi
  hu: szoftverkövetelmény, követelményjegyzék
  it: requisiti software, ?requisiti
  lt: programinės įrangos reikalavimai, techninė užduotis, ?specifikacija
  lv: programmatūras prasības, ?specifikācija, darba uzdevums
  mt: rekwiżiti tas-software
  nl: softwarevereisten, programma van eisen
  pl: wymagania oprogramowania, specyfikacja wymagań, ?wymagania, ?specyfikacja
  pt: requisitos de software, ?requisitos
  ro: cerințe software, caiet de sarcini, ?cerințe
  sk: softvérové požiadavky, softvérových požiadaviek
  sl: programske zahteve, ?specifikacija, ?zahteve
  sv: kravspecifikation, programvarukrav, krav på system
  see: software development, standard, technical specification
  see de: Anforderungsmanagement
  see en: requirements engineering
  see es: análisis de requisitos
  see it: analisi dei requisiti
  see pt: análise de requisitos

technical specification:
  bg: техническо задание, функционална спецификация
  cs: technická specifikace, funkční specifikace
  da: teknisk specifikation
  de: Pflichtenheft
  el: τεχνική προδιαγραφή
  en: technical specification, ?specifications
  es: especificación técnica, pliego técnico, ?especificaciones
  et: tehniline kirjeldus, tehniline spetsifikatsioon
  fi: tekninen erittely
  fr: spécifications techniques
  ga: sonraíocht theicniúil
  hr: tehnička specifikacija
  hu: műszaki specifikáció
  it: specifica tecnica, capitolato tecnico
  lt: techninė specifikacija
  lv: tehniskā specifikācija
  mt: speċifikazzjoni teknika
  nl: technische specificatie
  pl: specyfikacja techniczna
  pt: especificação técnica, ?especificações
  ro: specificație tehnică, ?specificații
  sk: technická špecifikácia
  sl: tehnična specifikacija
  sv: teknisk specifikation
  see: software requirement, standard

software bug:
  bg: програмна грешка, бъг, ?грешка, грешка в програмата
  cs: softwarová chyba, bug, ?chyba, chyba v programu
  da: softwarefejl, bug, fejl i program
  de: Softwarefehler, Programmfehler, Bug, ?Fehler
  el: σφάλμα λογισμικού, bug, ?σφάλμα
  en: software bug, bug, software error
  es: error de software, bug, bugs
  et: tarkvaraviga, bugi, programmiviga
  fi: ohjelmistovirhe, bugi, virheilmoituksen
  fr: bogue, bug informatique, bug, erreur logicielle
  ga: fabht bogearraí, fabht, fabhtanna
  hr: softverska pogreška, bug, ?greška, ?pogreška
  hu: szoftverhiba, programhiba, bug, ?hiba, szoftverhibák
  it: errore software, bug, bug software
  lt: programinės įrangos klaida, programos klaida, bug
  lv: programmatūras kļūda, kļūda programmā, bug
  mt: żball fis-software, bug, bugs, żbalji fis-software
  nl: softwarefout, bug, ?fout
  pl: błąd oprogramowania, bug, ?błąd, ?błędy
  pt: erro de software, bug, bugs, erros de software
  ro: eroare software, bug, erori software, buguri
  sk: softvérová chyba, bug, ?chyba, chyba v programe
  sl: programska napaka, ?hrošč, bug, ?napaka
  sv: programfel, mjukvarufel, bugg
  see: software testing, ticket system, debugging
  see da: fejlmeddelelse
  see de: Fehlermeldung
  see en: bug tracker
  see fi: virheilmoitus
  see hu: hibaüzenet
  see nl: foutmelding
  see sv: felmeddelande

debugging:
  bg: отстраняване на грешки
  cs: ladění programu
  da: debugging, fejlrettelse
  de: Debugging, Fehlersuche
  el: debugging, αποσφαλμάτωση
  en: debugging
  es: depuración
  et: silumine, silumise
  fi: debuggaus, virheenjäljitys, virheenjäljityksen
  fr: débogage
  ga: dífhabhtú, dífhabhtaithe
  hr: otklanjanje pogrešaka
  hu: hibakeresés
  it: debug, debugging
  lt: programos derinimas
  lv: atkļūdošana
  mt: debugging
  nl: debuggen, foutopsporing
  pl: debugowanie, usuwanie błędów
  pt: depuração, depurar
  ro: debugging, depanare software
  sk: ladenie programu
  sl: razhroščevanje
  sv: debugging, felsökning
  see: software bug

computer memory:
  bg: оперативна памет, RAM, памет на компютъра, RAM памет
  cs: operační paměť, RAM, ?paměť, paměť počítače
  da: arbejdshukommelse, RAM
  de: Arbeitsspeicher, Hauptspeicher, RAM
  el: μνήμη RAM, κύρια μνήμη, RAM
  en: computer memory, RAM, main memory, ?memory
  es: memoria RAM, memoria principal, RAM, ?memoria
  et: muutmälu, põhimälu, RAM
  fi: keskusmuisti, käyttömuisti, RAM
  fr: mémoire vive, mémoire RAM, RAM, ?mémoire
  ga: cuimhne ríomhaire, RAM
  hr: radna memorija, RAM, ?memorija, RAM memorija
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
  sl: delovni pomnilnik, RAM, ?pomnilnik, RAM pomnilnik
  sv: arbetsminne, internminne, RAM
  see: processor, server, cache
  see en: memory module
  see fr: barrette mémoire
  broader: computer hardware

cache:
  bg: кеш, кеширане, кеш памет
  cs: mezipaměť, cache, kešování
  da: cache, mellemlager, caching
  de: Cache, Zwischenspeicher, Caching
  el: κρυφή μνήμη, προσωρινή μνήμη, cache
  en: cache, caching, in-memory cache
  es: caché, memoria caché, almacenamiento en caché
  et: vahemälu, puhverdamine, cache, puhverdamise
  fi: välimuisti, välimuistitus, välimuistituksen
  fr: cache, mémoire cache, mise en cache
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
  see: computer memory, content delivery network, Redis
  see fr: vider le cache

Redis:
  bg: Redis
  cs: Redis
  da: Redis
  de: Redis
  el: Redis
  en: Redis
  es: Redis
  et: Redis
  fi: Redis
  fr: Redis
  ga: Redis
  hr: Redis
  hu: Redis
  it: Redis
  lt: Redis
  lv: Redis
  mt: Redis
  nl: Redis
  pl: Redis
  pt: Redis
  ro: Redis
  sk: Redis
  sl: Redis
  sv: Redis
  see: cache, NoSQL database
  broader: cache

web server:
  bg: уеб сървър
  cs: webový server
  da: webserver
  de: Webserver
  el: διακομιστής ιστού
  en: web server
  es: servidor web
  et: veebiserver
  fi: verkkopalvelin, WWW-palvelin, verkkopalvelimen, WWW-palvelimen
  fr: serveur web
  ga: freastalaí gréasáin
  hr: web poslužitelj
  hu: webszerver, webkiszolgáló
  it: server web
  lt: žiniatinklio serveris, tinklo serveris
  lv: tīmekļa serveris
  mt: server tal-web
  nl: webserver
  pl: serwer WWW, serwer internetowy
  pt: servidor web
  ro: server web
  sk: webový server
  sl: spletni strežnik
  sv: webbserver
  see: server, web hosting, Nginx, Apache HTTP Server
  broader: server

Nginx:
  bg: Nginx
  cs: Nginx
  da: Nginx
  de: Nginx
  el: Nginx
  en: Nginx
  es: Nginx
  et: Nginx
  fi: Nginx
  fr: Nginx
  ga: Nginx
  hr: Nginx
  hu: Nginx
  it: Nginx
  lt: Nginx
  lv: Nginx
  mt: Nginx
  nl: Nginx
  pl: Nginx
  pt: Nginx
  ro: Nginx
  sk: Nginx
  sl: Nginx
  sv: Nginx
  see: web server, Apache HTTP Server
  broader: web server

Apache HTTP Server:
  bg: Apache HTTP Server, Apache
  cs: Apache HTTP Server, Apache
  da: Apache HTTP Server, Apache
  de: Apache HTTP Server, Apache
  el: Apache HTTP Server, Apache
  en: Apache HTTP Server, Apache
  es: Apache HTTP Server, Apache
  et: Apache HTTP Server, Apache
  fi: Apache HTTP Server, Apache
  fr: Apache HTTP Server, Apache
  ga: Apache HTTP Server, Apache
  hr: Apache HTTP Server, Apache
  hu: Apache HTTP Server, Apache
  it: Apache HTTP Server, Apache
  lt: Apache HTTP Server, Apache
  lv: Apache HTTP Server, Apache
  mt: Apache HTTP Server, Apache
  nl: Apache HTTP Server, Apache
  pl: Apache HTTP Server, Apache
  pt: Apache HTTP Server, Apache
  ro: Apache HTTP Server, Apache
  sk: Apache HTTP Server, Apache
  sl: Apache HTTP Server, Apache
  sv: Apache HTTP Server, Apache
  see: web server, Nginx
  broader: web server

software localisation:
  bg: локализация на софтуер
  cs: lokalizace softwaru
  da: softwarelokalisering
  de: Softwarelokalisierung, ?Lokalisierung
  el: τοπική προσαρμογή λογισμικού, μετάφραση λογισμικού
  en: software localisation, ?localization
  es: localización de software
  et: tarkvara lokaliseerimine
  fi: ohjelmiston lokalisointi
  fr: localisation de logiciels
  ga: logánú bogearraí
  hr: lokalizacija softvera
  hu: szoftverlokalizáció
  it: localizzazione software
  lt: programinės įrangos lokalizavimas
  lv: programmatūras lokalizācija
  mt: lokalizzazzjoni tas-software
  nl: softwarelokalisatie
  pl: lokalizacja oprogramowania, tłumaczenie oprogramowania
  pt: localização de software
  ro: localizare software
  sk: lokalizácia softvéru
  sl: lokalizacija programske opreme
  sv: programvarulokalisering
  see: machine translation, software development
  broader: translation
  see de: Mehrsprachigkeit

digital accessibility:
  bg: цифрова достъпност, достъпност на уебсайт, сайт за незрящи
  cs: digitální přístupnost, přístupnost webu, web pro nevidomé
  da: digital tilgængelighed, webtilgængelighed, tilgængelig hjemmeside
  de: digitale Barrierefreiheit, barrierefreie Website, barrierefreie Webseiten
  el: ψηφιακή προσβασιμότητα, προσβασιμότητα ιστοτόπων, προσβάσιμη ιστοσελίδα, προσβασιμότητα ιστοσελίδων
  en: digital accessibility, web accessibility, accessible website
  es: accesibilidad digital, accesibilidad web, web accesible, accesibilidad de páginas
  et: digiligipääsetavus, veebi ligipääsetavus
  fi: digitaalinen saavutettavuus, verkkosivujen saavutettavuus
  fr: accessibilité numérique, accessibilité web, site accessible
  ga: inrochtaineacht dhigiteach, inrochtaineacht gréasáin
  hr: digitalna pristupačnost, pristupačnost mrežnih stranica, stranica za slijepe
  hu: digitális akadálymentesség, webes akadálymentesség, akadálymentes honlap
  it: accessibilità digitale, accessibilità web, sito accessibile, accessibilità siti
  lt: skaitmeninis prieinamumas, svetainių prieinamumas
  lv: digitālā piekļūstamība, tīmekļa piekļūstamība
  mt: aċċessibbiltà diġitali, aċċessibbiltà tal-web
  nl: digitale toegankelijkheid, webtoegankelijkheid, toegankelijke website, digitoegankelijk
  pl: dostępność stron internetowych, strona dla niewidomych, dostępność stron, dostępność cyfrowa
  pt: acessibilidade digital, acessibilidade web, site acessível, sites acessíveis
  ro: accesibilitate digitală, accesibilitate web, site accesibil
  sk: digitálna prístupnosť, prístupnosť webu, web pre nevidiacich
  sl: digitalna dostopnost, dostopnost spletišč, stran za slepe
  sv: digital tillgänglighet, tillgänglig webbplats, webbtillgänglighet
  see: user interface, website, WCAG, accessibility, screen reader
  broader: accessibility
  see da: tilgængelighedserklæring
  see de: BITV
  see fi: saavutettavuusseloste
  see fr: RGAA, audit RGAA
  see it: dichiarazione di accessibilità
  see sv: webbtillgänglighetsanalys

WCAG:
  bg: WCAG
  cs: WCAG
  da: WCAG
  de: WCAG
  el: WCAG
  en: WCAG
  es: WCAG
  et: WCAG
  fi: WCAG
  fr: WCAG
  ga: WCAG
  hr: WCAG
  hu: WCAG
  it: WCAG
  lt: WCAG
  lv: WCAG
  mt: WCAG
  nl: WCAG
  pl: WCAG
  pt: WCAG
  ro: WCAG
  sk: WCAG
  sl: WCAG
  sv: WCAG
  see: digital accessibility
  broader: digital accessibility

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
  see: infrastructure as a service, computer network, data centre, information system

information system:
  bg: информационна система, компютърна система
  cs: informační systém, počítačový systém
  da: informationssystem, it-system, edb-system
  de: Informationssystem, IT-System, IT-Systeme, Fachanwendung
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
  bg: платформа за управление на облак
  cs: platforma pro správu cloudu, správa cloudu
  da: cloudstyring, cloudadministration
  de: Cloud-Management, Cloud-Verwaltung
  el: διαχείριση cloud, πλατφόρμα διαχείρισης νέφους
  en: cloud management platform, cloud management
  es: gestión de la nube, plataforma de gestión de nube
  et: pilvehaldus, pilvehalduse platvorm
  fi: pilvenhallinta, pilven hallinta-alusta
  fr: gestion du cloud, plateforme de gestion cloud
  ga: bainistíocht néil
  hr: upravljanje oblakom
  hu: felhőmenedzsment, felhőkezelő platform
  it: gestione del cloud, piattaforma di gestione cloud
  lt: debesijos valdymas
  lv: mākoņa pārvaldība
  mt: ġestjoni tal-cloud
  nl: cloudbeheer, cloudmanagement
  pl: zarządzanie chmurą, platforma zarządzania chmurą
  pt: gestão da nuvem, plataforma de gestão de nuvem
  ro: administrarea cloudului, platformă de management cloud
  sk: správa cloudu, platforma na správu cloudu
  sl: upravljanje oblaka
  sv: molnhantering, plattform för molnhantering
  see: infrastructure as a service, admin panel, multicloud, OpenStack, cloud cost management

OpenStack:
  bg: OpenStack
  cs: OpenStack
  da: OpenStack
  de: OpenStack
  el: OpenStack
  en: OpenStack
  es: OpenStack
  et: OpenStack
  fi: OpenStack
  fr: OpenStack
  ga: OpenStack
  hr: OpenStack
  hu: OpenStack
  it: OpenStack
  lt: OpenStack
  lv: OpenStack
  mt: OpenStack
  nl: OpenStack
  pl: OpenStack
  pt: OpenStack
  ro: OpenStack
  sk: OpenStack
  sl: OpenStack
  sv: OpenStack
  see: cloud management platform
  broader: cloud management platform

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
  cs: administrační rozhraní, ovládací panel, zákaznická administrace, ?administrace
  da: administrationspanel
  de: Verwaltungsoberfläche, Control Panel
  el: πίνακας διαχείρισης
  en: admin panel, control panel hosting, backend administration
  es: panel de administración, ?backoffice
  et: juhtpaneel, halduspaneel, admin paneel
  fi: ohjauspaneeli, hallintapaneeli, hallintanäkymä
  fr: panneau de contrôle, interface d'administration, ?back-office, console d'administration
  ga: painéal riaracháin
  hr: upravljačka ploča, administracijsko sučelje, ?administracija
  hu: adminisztrációs felület
  it: pannello di amministrazione, ?back office
  lt: valdymo pultas, administravimo sąsaja
  lv: administrēšanas panelis
  mt: pannell tal-amministrazzjoni
  nl: beheerpaneel, beheerdersportaal
  pl: panel administracyjny, panel administratora
  pt: painel de administração, ?backoffice, ?back office
  ro: panou de administrare, ?backoffice
  sk: administračné rozhranie, ?administrácia, ?administrácií
  sl: skrbniška plošča, upravljalna plošča, administracija strani
  sv: administrationspanel
  see: web hosting, user interface, customer portal, cloud management platform

customer portal:
  bg: клиентски портал
  cs: zákaznický panel, zákaznický portál
  da: kundeportal
  de: Kundenportal, Kundenbereich
  el: πύλη πελατών
  en: self-service portal, customer portal
  es: portal de autoservicio
  et: iseteenindusportaal, iseteenindusportaali
  fi: itsepalveluportaali
  fr: portail libre-service
  ga: tairseach féinseirbhíse
  hr: korisnički portal
  hu: önkiszolgáló portál, ügyfélportál
  it: portale self-service
  lt: savitarnos portalas
  lv: pašapkalpošanās portāls
  mt: portal self-service
  nl: selfserviceportaal, klantportaal
  pl: portal samoobsługowy, panel klienta
  pt: portal de autosserviço
  ro: portal de autoservire
  sk: samoobslužný portál
  sl: samopostrežni portal
  sv: självbetjäningsportal, kundportal
  see: admin panel, self-service
  broader: web portal

machine image:
  bg: образ на виртуална машина
  cs: obraz virtuálního stroje
  da: VM-image
  de: VM-Image, Systemabbild
  el: είδωλο εικονικής μηχανής
  en: machine image, VM image
  es: imagen de máquina virtual
  et: virtuaalmasina tõmmis
  fi: virtuaalikoneen levykuva
  fr: image de machine virtuelle
  ga: íomhá meaisín
  hr: slika virtualnog stroja
  hu: virtuálisgép-kép, rendszerkép
  it: immagine di macchina virtuale
  lt: virtualiosios mašinos atvaizdas
  lv: virtuālās mašīnas attēls
  mt: immaġni ta' magna virtwali
  nl: machine-image
  pl: obraz maszyny wirtualnej
  pt: imagem de máquina virtual
  ro: imagine de mașină virtuală
  sk: obraz virtuálneho stroja
  sl: slika navideznega stroja
  sv: maskinavbildning
  see: virtual machine, operating system, disk image
  see bg: ISO образ
  see cs: ISO obraz
  see de: ISO-Image
  see en: ISO image
  see es: imagen ISO
  see fr: image ISO
  see it: immagine ISO
  see pl: obraz ISO
  see pt: imagem ISO
  see ro: imagine ISO
  broader: disk image

disk image:
  bg: дисков образ
  cs: obraz disku
  da: diskbillede, diskaftryk
  de: Datenträgerabbild
  el: εικόνα δίσκου
  en: disk image
  es: imagen de disco
  et: kettatõmmis
  fi: levykuva, levyvedos, levyvedoksen
  fr: image disque
  ga: íomhá diosca
  hr: slika diska
  hu: lemezkép
  it: immagine disco
  lt: disko atvaizdas
  lv: diska attēls
  mt: immaġni tad-disk
  nl: schijfkopie, schijfimage
  pl: obraz dysku
  pt: imagem de disco
  ro: imagine de disc
  sk: obraz disku
  sl: slika diska
  sv: diskavbildning, skivavbildning
  see: machine image

server cluster:
  bg: сървърен клъстер, изчислителен клъстер
  cs: serverový cluster, výpočetní cluster, ?cluster
  da: serverklynge, beregningsklynge
  de: Servercluster, Rechencluster, Rechnerverbund
  el: συστοιχία διακομιστών, υπολογιστική συστοιχία
  en: server cluster, compute cluster
  es: cluster de servidores, clúster de computación, ?clúster
  et: serveriklaster, arvutusklaster
  fi: palvelinklusteri, laskentaklusteri
  fr: grappe de serveurs, cluster de calcul, grappe de calcul, ?cluster, ?clusters, ferme de serveurs
  ga: braisle freastalaithe, braisle ríomhaireachta
  hr: klaster poslužitelja, računalni klaster, ?cluster
  hu: szerverfürt, számítási klaszter, szerverfürtök
  it: cluster di server, cluster di calcolo
  lt: serverių telkinys, skaičiavimo klasteris
  lv: serveru klasteris, skaitļošanas klasteris
  mt: cluster ta' servers
  nl: servercluster, rekencluster
  pl: klaster serwerów, klaster obliczeniowy, ?klaster, ?klastry
  pt: cluster de servidores, cluster de computação
  ro: cluster de servere, cluster de calcul
  sk: klaster serverov, výpočtový klaster, ?cluster
  sl: gruča strežnikov, računska gruča, ?cluster, ?gruča
  sv: serverkluster, beräkningskluster
  see: high-performance computing, server, availability
  broader: server

performance test:
  bg: тест за производителност
  cs: výkonnostní test
  da: ydelsestest
  de: Leistungstest
  el: δοκιμή επιδόσεων
  en: performance test
  es: prueba de rendimiento
  et: jõudlustest, jõudlustesti
  fi: suorituskykytesti
  fr: test de performance
  ga: tástáil feidhmíochta
  hr: test performansi
  hu: teljesítményvizsgálat
  it: test di prestazioni
  lt: našumo testas
  lv: veiktspējas tests
  mt: test tal-prestazzjoni
  nl: prestatietest
  pl: test wydajności
  pt: teste de desempenho
  ro: test de performanță
  sk: výkonnostný test
  sl: preizkus zmogljivosti
  sv: prestandatest för programvara
  see: software testing, scalability, load test
  see bg: бързодействие
  see cs: benchmark, rychlost aplikace
  see fr: banc d'essai logiciel, stress test
  see hr: brzina aplikacije
  see mt: benchmark
  see pl: wydajność systemu
  see sk: rýchlosť aplikácie
  see sl: hitrost aplikacije
  broader: software testing

load test:
  bg: тест за натоварване
  cs: zátěžový test
  da: belastningstest
  de: Lasttest
  el: δοκιμή φόρτου, load test
  en: load test
  es: prueba de carga
  et: koormustest, koormustesti
  fi: kuormitustesti
  fr: test de charge
  ga: tástáil ualaigh
  hr: test opterećenja
  hu: terheléses teszt
  it: test di carico
  lt: apkrovos testas
  lv: slodzes tests
  mt: test tat-tagħbija
  nl: belastingtest
  pl: test obciążeniowy
  pt: teste de carga
  ro: test de încărcare
  sk: záťažový test
  sl: obremenitveni test
  sv: belastningstest
  see: performance test
  broader: performance test

green IT:
  bg: зелени информационни технологии
  cs: zelené IT, udržitelné IT
  da: grøn it, bæredygtig it
  de: Green IT, nachhaltige IT
  el: πράσινη πληροφορική
  en: green IT, sustainable IT
  es: informática verde, TI sostenible, informática sostenible, sostenibilidad digital
  et: roheline IT, kestlik IT
  fi: vihreä IT, kestävä IT, vihreä ICT
  fr: numérique responsable, informatique verte, green IT, sobriété numérique
  ga: TF ghlas, ríomhaireacht ghlas
  hr: zelena informatika, održivi IT, zeleni IT
  hu: zöld informatika, fenntartható IT
  it: informatica verde, green IT, IT sostenibile, sostenibilità digitale, informatica sostenibile
  lt: žaliosios IT, tvarios IT
  lv: zaļās informācijas tehnoloģijas, ilgtspējīgas IT
  mt: IT ekoloġika, IT sostenibbli
  nl: groene IT, duurzame IT
  pl: zielone IT, zrównoważone IT, zielona informatyka
  pt: informática verde, TI sustentável
  ro: IT verde, IT sustenabil
  sk: zelené IT, udržateľné IT
  sl: zelena informatika, trajnostni IT
  sv: grön it, hållbar it
  see: data centre, energy efficiency
  see bg: енергийно ефективен център за данни
  see cs: energeticky úsporné datové centrum
  see de: grünes Rechenzentrum
  see el: πράσινο κέντρο δεδομένων
  see en: green cloud, green data centre
  see es: centro de datos verde
  see fr: écoconception numérique, impact du numérique
  see nl: duurzaam datacenter
  see pt: centro de dados verde

server room:
  bg: сървърно помещение, сървърна стая
  cs: serverovna
  da: serverrum
  de: Serverraum
  el: αίθουσα διακομιστών, server room
  en: server room
  es: sala de servidores, cuarto de servidores
  et: serveriruum
  fi: palvelinhuone
  fr: salle serveur, salle informatique, local informatique
  ga: seomra freastalaithe
  hr: poslužiteljska soba, serverska soba
  hu: szerverterem, szerverszoba, szervertermek, szerverszobák
  it: sala server, sala CED
  lt: serverinė, serverių patalpa
  lv: serveru telpa
  mt: kamra tas-servers
  nl: serverruimte, serverhok
  pl: pomieszczenie serwerowe
  pt: sala de servidores, sala técnica
  ro: cameră de servere, cameră server
  sk: serverovňa, serverová miestnosť
  sl: strežniška soba
  sv: serverrum
  see: data centre, colocation, server rack
  see bg: охлаждане на сървъри
  see de: Rechenzentrumskühlung
  see en: data centre cooling
  see es: refrigeración de centros de datos

server rack:
  bg: сървърен шкаф, рак шкаф
  cs: rack, rackový, serverová skříň
  da: rack, serverrack, serverskab
  de: Rack, Serverrack, Serverschrank
  el: rack, καμπίνα rack, ικρίωμα
  en: server rack, racks, server cabinet
  es: armario rack, rack, racks
  et: rack, serverikapp
  fi: laiteräkki, palvelinkaappi, laiteräkin
  fr: rack, baie serveur
  ga: raca freastalaí
  hr: rack, rack ormar, serverski ormar
  hu: rackszekrény
  it: armadio rack, rack
  lt: serverių spinta
  lv: serveru skapis
  mt: rack tas-servers
  nl: rack, serverracks, serverkast
  pl: szafa rack, rack, szafa serwerowa
  pt: rack, racks, bastidor
  ro: rack pentru servere, rack, rackuri
  sk: rack, serverová skriňa
  sl: rack omara, strežniška omara
  sv: serverrack, rack, serverskåp
  see: server room, colocation

computer accessories:
  bg: компютърни аксесоари
  cs: počítačové příslušenství
  da: computertilbehør
  de: Computerzubehör
  el: περιφερειακά υπολογιστή
  en: computer accessories, peripherals
  es: periféricos, accesorios informáticos
  et: arvutitarvikud
  fi: tietokonetarvikkeet, oheislaitteet
  fr: périphériques, accessoires informatiques
  ga: forimeallaigh
  hr: računalna oprema i pribor, periferija računala
  hu: számítógép-tartozék, periféria, perifériák
  it: periferiche, accessori per computer, accessori PC
  lt: kompiuterių priedai
  lv: datoru piederumi
  mt: aċċessorji tal-kompjuter
  nl: computeraccessoires, randapparatuur
  pl: akcesoria komputerowe, urządzenia peryferyjne
  pt: periféricos, acessórios informáticos
  ro: accesorii de calculator, periferice
  sk: počítačové príslušenstvo, periférie
  sl: računalniški dodatki, periferne naprave
  sv: datortillbehör
  see: computer hardware, computer monitor, computer keyboard, computer mouse, computer
  broader: computer hardware

computer keyboard:
  bg: клавиатура
  cs: klávesnice
  da: tastatur
  de: Tastatur
  el: πληκτρολόγιο, πληκτρολόγια
  en: keyboard, computer keyboard
  es: teclado
  et: klaviatuur
  fi: näppäimistö
  fr: clavier
  ga: méarchlár, méarchláir
  hr: tipkovnica
  hu: billentyűzet
  it: tastiera
  lt: klaviatūra
  lv: tastatūra, klaviatūra
  mt: tastiera, keyboard
  nl: toetsenbord
  pl: klawiatura
  pt: teclado
  ro: tastatură
  sk: klávesnica
  sl: tipkovnica
  sv: tangentbord
  see: computer accessories, computer monitor, computer mouse
  broader: computer accessories

computer mouse:
  bg: мишка
  cs: myš
  da: computermus, ?mus
  de: ?Maus, Computermaus
  el: ποντίκι υπολογιστή
  en: ?mouse, computer mouse
  es: ?ratón
  et: arvutihiir
  fi: hiiri
  fr: ?souris
  ga: luchóg ríomhaire
  hr: miš
  hu: egér
  it: ?mouse
  lt: pelė
  lv: datora pele
  mt: maws
  nl: ?muis
  pl: mysz, myszka, myszek
  pt: ?mouse, ?rato
  ro: ?mouse
  sk: myš
  sl: miška
  sv: ?mus
  see: computer accessories, computer monitor, computer keyboard
  broader: computer accessories

computer monitor:
  bg: монитор, екран за компютър
  cs: ?monitor
  da: computerskærm, skærm
  de: Bildschirm, ?Monitor
  el: οθόνη υπολογιστή, οθόνη
  en: computer monitor, ?monitor, computer screen
  es: monitor de ordenador, ?pantalla, ?monitor
  et: kuvar, monitor, ekraan
  fi: näyttö, monitori
  fr: écran d'ordinateur, ?écran, moniteur
  ga: monatóir ríomhaire, scáileán, scáileáin
  hr: monitor, zaslon
  hu: monitor, képernyő
  it: ?monitor, ?schermo
  lt: kompiuterio monitorius, ekranas
  lv: datora monitors, monitors, ekrāns
  mt: skrin tal-kompjuter, monitor
  nl: beeldscherm, schermen, monitor
  pl: monitor
  pt: ?ecrã, ?monitor
  ro: ?monitor, ?ecran
  sk: monitor
  sl: monitor, zaslon
  sv: bildskärm, skärm
  see: computer accessories, computer keyboard, computer mouse
  broader: computer accessories

plugin:
  bg: плъгин, добавка за софтуер, ?разширение, приставка, ?разширения
  cs: plugin, zásuvný modul, ?doplněk, ?rozšíření, doplňky
  da: plugin, udvidelsesmodul, tilføjelsesprogram, add-on, ?udvidelse
  de: Plugin, Add-on, ?Erweiterung, Plug-in
  el: πρόσθετο λογισμικού, επέκταση προγράμματος, plugin, πρόσθετο, add-on
  en: plugin, add-on, plug-in, ?extension
  es: plugin, complemento de software, plugins, ?extensiones, add-on
  et: plugin, pistikprogramm, lisandmoodul, lisandmooduli
  fi: lisäosa, liitännäinen, plugin, ?laajennus, liitännäisen
  fr: plugin, module d'extension, plug-in, add-on
  ga: breiseán, forlíontán, breiseáin, forlíontáin
  hr: plugin, softverski dodatak, ekstenzija, ?dodaci, ?proširenje
  hu: beépülő modul, bővítmény, plugin, ?kiegészítő
  it: plugin, componente aggiuntivo, plug-in, add-on
  lt: papildinys, įskiepis, plėtinys
  lv: spraudnis, ?paplašinājumi
  mt: plugin
  nl: plug-in, add-on, plugin, ?uitbreiding, extensie
  pl: wtyczka programu, plugin, wtyczka, ?dodatek, ?rozszerzenie, wtyczek
  pt: plugin, suplemento de software, plugins, ?extensões, add-on
  ro: plugin, modul de extensie, pluginuri, ?extensii, add-on
  sk: plugin, zásuvný modul, ?rozšírenie
  sl: vtičnik za program, plugin, vtičnik, ?razširitev
  sv: insticksprogram, plugin, ?tillägg, add-on
  see: software, content management system, browser extension

browser extension:
  bg: разширение за браузър
  cs: rozšíření prohlížeče
  da: browserudvidelse
  de: Browser-Erweiterung
  el: επέκταση προγράμματος περιήγησης
  en: browser extension
  es: extensión de navegador
  et: brauserilaiend
  fi: selainlaajennus, selainlaajennuksen
  fr: extension de navigateur
  ga: eisínteacht brabhsálaí
  hr: dodatak za preglednik
  hu: böngészőbővítmény
  it: estensione del browser
  lt: naršyklės plėtinys
  lv: pārlūka paplašinājums
  mt: estensjoni tal-browser
  nl: browserextensie
  pl: rozszerzenie przeglądarki
  pt: extensão do navegador
  ro: extensie de browser
  sk: rozšírenie prehliadača, doplnok prehliadača
  sl: razširitev brskalnika, dodatek za brskalnik
  sv: webbläsartillägg
  see: plugin, web browser
  broader: plugin

scripting:
  bg: скрипт
  cs: skript, skriptování
  da: script
  de: Skript
  el: δέσμη ενεργειών, script, scripts
  en: scripting, script, shell script
  es: script, scripts
  et: skript, skripti
  fi: skripti, komentosarja
  fr: script
  ga: scriptiú, scriptithe
  hr: skripta, skriptiranje
  hu: szkript, parancsfájl, script, szkriptek
  it: script, script shell
  lt: skriptas
  lv: skripts
  mt: script
  nl: script
  pl: skrypt
  pt: script, scripts
  ro: script, scripturi
  sk: skript, skriptovanie
  sl: skript, skriptni jezik
  sv: skript, script
  see: programming, IT automation, PowerShell, Bash, command line
  see cs: terminál Linuxu
  see da: terminal
  see sv: terminal

PowerShell:
  bg: PowerShell
  cs: PowerShell
  da: PowerShell
  de: PowerShell
  el: PowerShell
  en: PowerShell
  es: PowerShell
  et: PowerShell
  fi: PowerShell
  fr: PowerShell
  ga: PowerShell
  hr: PowerShell
  hu: PowerShell
  it: PowerShell
  lt: PowerShell
  lv: PowerShell
  mt: PowerShell
  nl: PowerShell
  pl: PowerShell
  pt: PowerShell
  ro: PowerShell
  sk: PowerShell
  sl: PowerShell
  sv: PowerShell
  see: scripting, command line, Bash
  broader: scripting

Bash:
  bg: ?Bash
  cs: ?Bash
  da: ?Bash
  de: ?Bash
  el: ?Bash
  en: ?Bash
  es: ?Bash
  et: ?Bash
  fi: ?Bash
  fr: ?Bash
  ga: ?Bash
  hr: ?Bash
  hu: ?Bash
  it: ?Bash
  lt: ?Bash
  lv: ?Bash
  mt: ?Bash
  nl: ?Bash
  pl: ?Bash
  pt: ?Bash
  ro: ?Bash
  sk: ?Bash
  sl: ?Bash
  sv: ?Bash
  see: scripting, command line, PowerShell
  broader: scripting

command line:
  bg: команден ред
  cs: příkazový řádek
  da: kommandolinje
  de: Kommandozeile, Befehlszeile
  el: γραμμή εντολών
  en: CLI, command line
  es: línea de comandos
  et: käsurida
  fi: komentorivi
  fr: ligne de commande
  ga: líne na n-orduithe
  hr: naredbeni redak
  hu: parancssor
  it: riga di comando
  lt: komandų eilutė, komandų eilučių
  lv: komandrinda
  mt: linja tal-kmand
  nl: opdrachtregel, commandoregel
  pl: wiersz poleceń
  pt: linha de comandos
  ro: linie de comandă
  sk: príkazový riadok
  sl: ukazna vrstica
  sv: kommandorad
  see: scripting, Bash, PowerShell

web scraping:
  bg: извличане на данни от уебсайтове, уеб скрейпинг, scraping
  cs: web scraping, stahování dat z webu, scraping
  da: web scraping, webhøst, scraping
  de: Web-Scraping, Webscraping, Daten auslesen
  el: web scraping, άντληση δεδομένων από ιστοσελίδες
  en: web scraping, scraper, scrape websites
  es: web scraping, extracción de datos web, scraping, scraper
  et: veebikraapimine, veebikraapimise
  fi: verkkoharavointi, web scraping, datan kaavinta, verkkoharavoinnin
  fr: web scraping, moissonnage du web, scraping, scraper, extraction web
  ga: scríobadh gréasáin
  hr: struganje weba, web scraping, scraping
  hu: webkaparás, web scraping, webes adatgyűjtés, adatkinyerés weboldalról
  it: web scraping, estrazione dati dal web, scraping, scraper
  lt: duomenų rinkimas iš svetainių, web scraping
  lv: tīmekļa datu rasmošana, web scraping
  mt: web scraping
  nl: webscraping, scrapen, scraping
  pl: web scraping, pozyskiwanie danych z sieci, scraping, scraper
  pt: web scraping, extração de dados da web, scraping, scraper
  ro: web scraping, extragerea datelor de pe web, scraping
  sk: web scraping, sťahovanie dát z webu, scraping
  sl: spletno strganje, web scraping, scraping
  sv: webbskrapning, web scraping, skrapa webben, scraping
  see: data collection, website, web crawler

web crawler:
  bg: crawler
  cs: crawler
  da: crawler, webcrawler
  de: Webcrawler, Crawler
  el: web crawler
  en: web crawler, crawler
  es: crawler, rastreador web
  et: veebikoukija
  fi: crawler, hakurobotti
  fr: crawler, robot d'indexation
  ga: crágálaí gréasáin
  hr: crawler
  hu: crawler
  it: crawler, web crawler
  lt: web crawler
  lv: web crawler
  mt: web crawler
  nl: webcrawler, crawler
  pl: crawler, robot internetowy
  pt: crawler
  ro: crawler
  sk: crawler
  sl: crawler, spletni pajek
  sv: crawler, webbspindel
  see: web scraping, search engine

code review:
  bg: преглед на код
  cs: revize kódu
  da: kodegennemgang
  de: Code-Review
  el: επιθεώρηση κώδικα
  en: code review
  es: revisión de código, revisar código
  et: koodi ülevaatus
  fi: koodikatselmointi, koodikatselmoinnin
  fr: revue de code, relecture de code
  ga: athbhreithniú cóid
  hr: pregled koda
  hu: kódellenőrzés
  it: revisione del codice, code review
  lt: kodo peržiūra
  lv: koda pārskatīšana
  mt: reviżjoni tal-kodiċi
  nl: codereview
  pl: przegląd kodu
  pt: revisão de código, rever código
  ro: revizuirea codului
  sk: revízia kódu
  sl: pregled kode
  sv: kodgranskning
  see: software testing, source code, static code analysis, code quality, SonarQube
  see en: linter
  see pt: SonarQube

static code analysis:
  bg: статичен анализ
  cs: statická analýza kódu
  da: statisk kodeanalyse
  de: statische Codeanalyse
  el: στατική ανάλυση
  en: static code analysis
  es: análisis estático
  et: staatiline koodianalüüs
  fi: staattinen analyysi
  fr: analyse statique
  ga: anailís statach cóid
  hr: statička analiza koda
  hu: statikus kódelemzés
  it: analisi statica
  lt: statinė kodo analizė
  lv: statiskā koda analīze
  mt: analiżi statika tal-kodiċi
  nl: statische codeanalyse
  pl: statyczna analiza kodu
  pt: análise estática
  ro: analiză statică
  sk: statická analýza kódu
  sl: statična analiza kode
  sv: statisk kodanalys
  see: code review, code quality

code quality:
  bg: качество на кода
  cs: kvalita kódu
  da: kodekvalitet
  de: Codequalität
  el: ποιότητα κώδικα
  en: code quality
  es: calidad del código
  et: koodi kvaliteet
  fi: koodin laatu
  fr: qualité du code
  ga: caighdeán cóid
  hr: kvaliteta koda
  hu: kódminőség
  it: qualità del codice
  lt: kodo kokybė
  lv: koda kvalitāte
  mt: kwalità tal-kodiċi
  nl: codekwaliteit
  pl: jakość kodu
  pt: qualidade do código
  ro: calitatea codului
  sk: kvalita kódu
  sl: kakovost kode
  sv: kodkvalitet
  see: code review, static code analysis

software catalogue:
  bg: каталог на софтуер
  cs: katalog softwaru
  da: softwarekatalog
  de: Softwarekatalog, Software-Verzeichnis
  el: κατάλογος λογισμικού
  en: software catalogue
  es: catálogo de software
  et: tarkvarakataloog
  fi: ohjelmistoluettelo
  fr: catalogue de logiciels
  ga: catalóg bogearraí
  hr: katalog softvera
  hu: szoftverkatalógus
  it: catalogo del software
  lt: programinės įrangos katalogas
  lv: programmatūras katalogs
  mt: katalgu tas-software
  nl: softwarecatalogus
  pl: katalog oprogramowania
  pt: catálogo de software
  ro: catalog de software
  sk: katalóg softvéru
  sl: katalog programske opreme
  sv: programvarukatalog
  see: open source software, software, service catalogue, software reuse
  see en: public code
  see it: Developers Italia

software reuse:
  bg: повторно използване на софтуер
  cs: opětovné využití softwaru
  da: genbrug af software
  de: Softwarenachnutzung
  el: επαναχρησιμοποίηση λογισμικού
  en: software reuse
  es: reutilización de software
  et: tarkvara taaskasutus
  fi: ohjelmistojen uudelleenkäyttö
  fr: réutilisation de logiciels
  ga: athúsáid bogearraí
  hr: ponovna uporaba softvera
  hu: szoftver-újrafelhasználás
  it: riuso del software
  lt: pakartotinis programų naudojimas
  lv: programmatūras atkalizmantošana
  mt: użu mill-ġdid tas-software
  nl: hergebruik van software
  pl: ponowne wykorzystanie oprogramowania
  pt: reutilização de software
  ro: reutilizarea software-ului
  sk: opätovné použitie softvéru
  sl: ponovna uporaba programske opreme
  sv: återanvändning av programvara
  see: software catalogue, open source software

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
  fr: catalogue de services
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
  sv: tjänstekatalog
  see: digital service, data catalogue, software catalogue
  see fr: offre de services
  see sv: tjänsteutbud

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
  lt: skaitmeninė paslauga, elektroninė paslauga, internetinė paslauga, el. paslaugos
  lv: digitālais pakalpojums, e-pakalpojums, tiešsaistes pakalpojums, digitālie pakalpojumi, elektroniskie pakalpojumi
  mt: servizz diġitali, servizz onlajn, servizzi elettroniċi
  nl: digitale dienst, onlinedienst, online dienst
  pl: usługa cyfrowa, usługa online, usługa elektroniczna
  pt: serviço digital, serviço em linha, serviços digitais, serviço online
  ro: serviciu digital, serviciu online, serviciu electronic, servicii digitale, servicii online, servicii electronice
  sk: digitálna služba, online služba, elektronická služba, digitálnych služieb, elektronických služieb
  sl: digitalna storitev, e-storitev, elektronska storitev, digitalne storitve, elektronske storitve
  sv: digital tjänst, onlinetjänst, nättjänst
  see: digital platform, e-government, service catalogue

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
  hu: közigazgatási szoftver, önkormányzati szoftver, önkormányzati rendszer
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
  see: e-government, business software, government cloud
  see hu: ASP

IT strategy:
  bg: ИТ стратегия
  cs: strategie IT
  da: it-strategi
  de: IT-Strategie
  el: στρατηγική πληροφορικής
  en: IT strategy
  es: estrategia informática
  et: IT-strateegia
  fi: IT-strategia
  fr: stratégie informatique, schéma directeur informatique
  ga: straitéis TF
  hr: IT strategija
  hu: informatikai stratégia
  it: strategia informatica, strategia IT
  lt: IT strategija
  lv: IT stratēģija
  mt: strateġija tal-IT
  nl: IT-strategie
  pl: strategia IT, strategia informatyzacji
  pt: estratégia de TI
  ro: strategie IT
  sk: IT stratégia
  sl: IT strategija
  sv: it-strategi
  see: IT consulting, digital transformation, cloud strategy, digital strategy
  see fr: feuille de route
  see it: piano triennale informatica

cloud strategy:
  bg: облачна стратегия
  cs: cloudová strategie
  da: cloudstrategi
  de: Cloud-Strategie
  el: στρατηγική cloud
  en: cloud strategy
  es: estrategia de nube
  et: pilvestrateegia
  fi: pilvistrategia
  fr: stratégie cloud
  ga: straitéis néil
  hr: strategija oblaka
  hu: felhőstratégia, felhőstratégiák
  it: strategia cloud
  lt: debesijos strategija
  lv: mākoņa stratēģija
  mt: strateġija tal-cloud
  nl: cloudstrategie
  pl: strategia chmurowa
  pt: estratégia de nuvem
  ro: strategie cloud
  sk: cloudová stratégia
  sl: strategija oblaka
  sv: molnstrategi
  see: IT strategy, cloud computing, digital strategy
  broader: IT strategy

digital strategy:
  bg: дигитална стратегия
  cs: digitální strategie
  da: digitaliseringsstrategi
  de: Digitalstrategie
  el: ψηφιακή στρατηγική
  en: digital strategy
  es: estrategia digital
  et: digistrateegia
  fi: digistrategia
  fr: stratégie numérique
  ga: straitéis dhigiteach
  hr: digitalna strategija
  hu: digitális stratégia
  it: strategia digitale
  lt: skaitmeninė strategija
  lv: digitālā stratēģija
  mt: strateġija diġitali
  nl: digitale strategie
  pl: strategia cyfrowa
  pt: estratégia digital
  ro: strategie digitală
  sk: digitálna stratégia
  sl: digitalna strategija
  sv: digital strategi
  see: IT strategy, digital transformation, cloud strategy

presentation software:
  bg: софтуер за презентации
  cs: prezentační software
  da: præsentationsprogram
  de: Präsentationssoftware
  el: λογισμικό παρουσιάσεων
  en: presentation software
  es: software de presentaciones
  et: esitlustarkvara
  fi: esitysgrafiikka
  fr: logiciel de présentation
  ga: bogearraí cur i láthair
  hr: softver za prezentacije
  hu: prezentációkészítő
  it: software di presentazione
  lt: pateikčių programa
  lv: prezentāciju programma
  mt: software tal-preżentazzjonijiet
  nl: presentatiesoftware
  pl: program do prezentacji
  pt: software de apresentações
  ro: software de prezentare
  sk: prezentačný softvér
  sl: programska oprema za predstavitve
  sv: presentationsprogram
  see: office software, collaboration software, online whiteboard, PowerPoint, slide presentation
  broader: office software

online whiteboard:
  bg: онлайн дъска
  cs: online tabule
  da: online whiteboard, whiteboard
  de: Online-Whiteboard, Whiteboard
  el: διαδικτυακός πίνακας
  en: online whiteboard
  es: pizarra digital
  et: digitahvel
  fi: virtuaalitaulu
  fr: tableau blanc en ligne
  ga: clár bán ar líne
  hr: digitalna ploča
  hu: online tábla
  it: lavagna digitale, lavagna interattiva
  lt: skaitmeninė lenta
  lv: digitālā tāfele
  mt: whiteboard onlajn
  nl: online whiteboard, whiteboard
  pl: tablica online
  pt: quadro branco digital
  ro: tablă digitală
  sk: online tabuľa
  sl: spletna tabla
  sv: digital whiteboard, whiteboard
  see: presentation software, collaboration software, slide presentation, PowerPoint
  broader: collaboration software

PowerPoint:
  bg: PowerPoint
  cs: PowerPoint
  da: PowerPoint
  de: PowerPoint
  el: PowerPoint
  en: PowerPoint
  es: PowerPoint
  et: PowerPoint
  fi: PowerPoint
  fr: PowerPoint
  ga: PowerPoint
  hr: PowerPoint
  hu: PowerPoint
  it: PowerPoint
  lt: PowerPoint
  lv: PowerPoint
  mt: PowerPoint
  nl: PowerPoint
  pl: PowerPoint
  pt: PowerPoint
  ro: PowerPoint
  sk: PowerPoint
  sl: PowerPoint
  sv: PowerPoint
  see: presentation software, slide presentation, online whiteboard
  broader: presentation software

slide presentation:
  bg: презентация
  cs: prezentace
  da: præsentation, slides
  de: Präsentation, Folien
  el: παρουσίαση διαφανειών, παρουσιάσεις
  en: slideshow, ?slides, ?presentation, slide deck
  es: presentación de diapositivas, diapositivas, presentaciones
  et: esitlusslaidid, slaidid, esitlus
  fi: diaesitys, ?esitys, presentaatio, ?diat
  fr: diaporama, ?présentation, diapositives
  ga: cur i láthair, sleamhnáin
  hr: prezentacija
  hu: diavetítés, prezentáció
  it: diapositive, presentazioni, slide
  lt: pateiktis, prezentacija, skaidrės, pateikčių
  lv: prezentācija, slaidi
  mt: preżentazzjoni
  nl: diavoorstelling, presentaties, presentatie
  pl: prezentacja multimedialna, prezentacja, slajdy
  pt: diapositivos, apresentações, slides
  ro: diapozitive, ?prezentări, ?prezentare, slide-uri
  sk: prezentácia, prezentácií
  sl: diaprojekcija, prezentacija
  sv: bildspel, presentation
  see: presentation software, online whiteboard, PowerPoint

property management software:
  bg: софтуер за управление на имоти, софтуер за етажна собственост
  cs: software pro správu nemovitostí
  da: software til ejendomsadministration
  de: Hausverwaltungssoftware, Immobiliensoftware, Software für Hausverwaltung
  el: λογισμικό διαχείρισης ακινήτων
  en: property management software, landlord software, property software
  es: software de gestión inmobiliaria, programa inmobiliario, software inmobiliario, programa de fincas
  et: kinnisvarahalduse tarkvara
  fi: kiinteistönhallintaohjelmisto, kiinteistöjen hallintajärjestelmä
  fr: logiciel de gestion immobilière, logiciel syndic, logiciel de gestion locative
  ga: bogearraí bainistíochta maoine
  hr: softver za upravljanje nekretninama
  hu: ingatlankezelő szoftver
  it: software gestione immobiliare, gestionale condominio, gestionale immobiliare, software condominio
  lt: nekilnojamojo turto valdymo programa
  lv: nekustamā īpašuma pārvaldības programma
  mt: software għall-ġestjoni tal-proprjetà
  nl: vastgoedsoftware, vastgoedbeheersoftware
  pl: program do zarządzania nieruchomościami
  pt: software de gestão imobiliária, software imobiliário, programa de condomínios, software de condomínios
  ro: software de administrare imobiliară, program pentru asociații de proprietari, program asociație de proprietari, soft imobiliar
  sk: softvér na správu nehnuteľností
  sl: programska oprema za upravljanje nepremičnin
  sv: fastighetssystem, programvara för fastighetsförvaltning
  see: business software, real estate
  see cs: správa bytových domů
  see en: facility management software, CAFM
  see et: kinnisvarahaldus
  see fr: gestion de patrimoine immobilier
  see lt: pastatų ūkio valdymas
  see sk: správa bytových domov
  broader: business software

hotel software:
  bg: хотелски софтуер
  cs: hotelový software
  da: hotelsystem, hotelbookingsystem
  de: Hotelsoftware, Hotelbuchungssystem
  el: λογισμικό ξενοδοχείων, PMS ξενοδοχείου, ξενοδοχειακό πρόγραμμα
  en: hotel software, hotel PMS
  es: software hotelero, programa para hoteles, PMS hotelero
  et: hotellitarkvara
  fi: hotellijärjestelmä, hotellivarausjärjestelmä
  fr: logiciel hôtelier, PMS hôtelier, logiciel hôtel
  ga: bogearraí óstáin
  hr: hotelski softver
  hu: szállodai szoftver, szállásfoglaló rendszer
  it: software per hotel, gestionale alberghiero, gestionale hotel
  lt: viešbučių programa
  lv: viesnīcu programmatūra
  mt: software għal-lukandi
  nl: hotelsoftware, hotelboekingssysteem
  pl: program hotelowy
  pt: software hoteleiro, software para hotéis, software de hotelaria
  ro: software hotelier, program hotel
  sk: hotelový softvér
  sl: hotelska programska oprema
  sv: hotellsystem, hotellbokningssystem
  see: booking system, hotel, restaurant, restaurant software
  see da: restaurantbooking
  see en: hospitality software
  broader: business software

restaurant software:
  bg: софтуер за ресторанти
  cs: software pro restaurace
  da: restaurantsystem
  de: Gastronomiesoftware, Restaurantsoftware
  el: λογισμικό εστιατορίων, πρόγραμμα εστιατορίου
  en: restaurant software, restaurant till
  es: software para restaurantes, TPV restaurante
  et: restoranitarkvara, restorani kassasüsteem
  fi: ravintolajärjestelmä, ravintolakassa
  fr: logiciel de restauration, caisse restaurant
  ga: bogearraí bialainne
  hr: softver za ugostiteljstvo
  hu: éttermi szoftver, vendéglátó szoftver
  it: gestionale ristorante, software ristorante
  lt: restoranų programa, restorano kasos sistema
  lv: restorānu programmatūra
  mt: software għar-ristoranti, POS tar-ristorant
  nl: horecasoftware, restaurantsoftware
  pl: program dla gastronomii
  pt: software para restaurantes, software de restauração
  ro: software pentru restaurante, program restaurant, soft restaurant
  sk: softvér pre reštaurácie
  sl: programska oprema za gostinstvo
  sv: restaurangsystem, kassasystem restaurang
  see: hotel software, restaurant, point of sale
  broader: business software

school management software:
  bg: училищен софтуер
  cs: školní informační systém
  da: skoleadministration, skoleadministrativt system, skolesystem
  de: Schulverwaltungssoftware, Schulsoftware
  el: λογισμικό σχολείων, σχολική διαχείριση, πρόγραμμα φροντιστηρίου
  en: school management software, school administration software, school software, school app
  es: software de gestión escolar, gestión académica, programa para colegios, plataforma escolar
  et: koolihalduse tarkvara, õppeinfosüsteem
  fi: kouluhallinto-ohjelma, opintotietojärjestelmä, koulun hallinto-ohjelma
  fr: logiciel de vie scolaire, logiciel scolaire
  ga: bogearraí riaracháin scoile
  hr: školski softver
  hu: iskolaadminisztrációs rendszer
  it: software scolastico, gestionale scuola
  lt: mokyklos valdymo sistema
  lv: skolvadības sistēma
  mt: software għall-amministrazzjoni tal-iskejjel
  nl: schooladministratie, schoolsoftware
  pl: oprogramowanie dla szkół
  pt: software de gestão escolar, software para escolas, plataforma escolar
  ro: software pentru școli, program școală
  sk: školský informačný systém
  sl: šolski informacijski sistem
  sv: skoladministrativt system
  see: school, e-learning, digital class register
  see bg: Школо
  see da: Aula
  see de: Schulcloud, Moodle für Schulen
  see el: myschool
  see et: e-kool, eKool, Stuudium, e-kooli
  see fi: Wilma
  see fr: espace numérique de travail, ENT, Pronote
  see hu: KRÉTA, eKréta
  see it: Argo scuola
  see lt: Tamo, Mano dienynas
  see lv: e-klase, Mykoob
  see mt: MySchool
  see nl: leerlingvolgsysteem, Magister, Smartschool
  see pl: Librus, Vulcan
  see pt: Inovar escola
  see sk: EduPage
  see sl: eAsistent
  see sv: elevregister

digital class register:
  bg: електронен дневник, е-дневник
  cs: elektronická žákovská knížka
  da: elektronisk protokol
  de: digitales Klassenbuch
  el: ηλεκτρονικό απουσιολόγιο
  en: digital class register
  es: cuaderno digital del profesor
  et: e-päevik
  fi: sähköinen päiväkirja
  fr: cahier de textes numérique
  ga: rolla leictreonach
  hr: e-dnevnik, imenik online
  hu: elektronikus napló, e-napló
  it: registro elettronico
  lt: elektroninis dienynas
  lv: elektroniskais žurnāls, elektroniskā dienasgrāmata
  mt: reġistru diġitali tal-klassi
  nl: digitaal klassenboek
  pl: dziennik elektroniczny, e-dziennik
  pt: sumários eletrónicos
  ro: catalog electronic, catalog online
  sk: elektronická žiacka knižka
  sl: e-dnevnik
  sv: digital klassbok
  see: school management software
  broader: school management software

membership software:
  bg: управление на членове, софтуер за сдружения
  cs: správa členů, evidence členů, software pro spolky
  da: medlemssystem, medlemsadministration, foreningssystem, medlemskartotek, foreningsprogram
  de: Vereinssoftware, Mitgliederverwaltung, Vereinsverwaltung
  el: διαχείριση μελών, λογισμικό συλλόγων
  en: membership software, membership management, association software
  es: gestión de socios, software para asociaciones
  et: liikmehaldus, liikmete register
  fi: jäsenrekisteri, jäsenhallinta, jäsenrekisteriohjelma, yhdistysohjelma
  fr: gestion des adhérents, logiciel associatif
  ga: bainistíocht ballraíochta, bogearraí ballraíochta
  hr: upravljanje članstvom, evidencija članova
  hu: tagnyilvántartás, egyesületi szoftver
  it: gestione soci, gestionale associazioni
  lt: narių valdymas, narių registras
  lv: biedru pārvaldība, biedru reģistrs
  mt: ġestjoni tal-membri, software għall-għaqdiet
  nl: ledenadministratie, verenigingssoftware, ledenbeheer, ledenbestand
  pl: ewidencja członków, program dla stowarzyszeń
  pt: gestão de sócios, software para associações, programa de sócios
  ro: gestionarea membrilor, software pentru asociații
  sk: evidencia členov, správa členov
  sl: vodenje članstva, evidenca članov
  sv: medlemsregister, medlemssystem, föreningssystem, medlemshantering, föreningsprogram
  see: association, customer relationship management
  see es: cuotas de socios
  see fr: adhérents, cotisations, adhésion en ligne
  see pt: quotas de sócios

product information management:
  bg: управление на продуктова информация, PIM
  cs: správa produktových informací, PIM
  da: produktinformationsstyring, PIM
  de: Produktinformationsmanagement, PIM
  el: διαχείριση πληροφοριών προϊόντων, PIM
  en: product information management, PIM
  es: gestión de información de productos, PIM
  et: tooteinfo haldus, PIM
  fi: tuotetiedon hallinta, PIM
  fr: gestion des informations produits, PIM
  ga: bainistíocht faisnéise táirgí, PIM
  hr: upravljanje informacijama o proizvodima, PIM
  hu: termékinformáció-kezelés, PIM
  it: gestione informazioni di prodotto, PIM
  lt: produktų informacijos valdymas, PIM
  lv: produktu informācijas pārvaldība, PIM
  mt: ġestjoni tal-informazzjoni dwar il-prodotti, PIM
  nl: productinformatiebeheer, PIM
  pl: zarządzanie informacją produktową, PIM
  pt: gestão de informação de produtos, PIM
  ro: managementul informațiilor despre produse, PIM
  sk: správa produktových informácií, PIM
  sl: upravljanje informacij o izdelkih, PIM
  sv: produktinformationshantering, PIM
  see: product catalogue, master data, product data

scientific software:
  bg: научен софтуер, софтуер за изчисления
  cs: vědecký software, výzkumný software
  da: videnskabelig software, forskningssoftware
  de: Forschungssoftware, wissenschaftliche Software
  el: επιστημονικό λογισμικό, ερευνητικό λογισμικό
  en: scientific software, research software
  es: software científico
  et: teadustarkvara
  fi: tieteellinen ohjelmisto, tutkimusohjelmisto
  fr: logiciel scientifique, logiciel de recherche
  ga: bogearraí eolaíocha, bogearraí taighde
  hr: znanstveni softver, istraživački softver
  hu: tudományos szoftver, kutatási szoftver
  it: software scientifico, software di ricerca
  lt: mokslinė programinė įranga
  lv: zinātniskā programmatūra
  mt: software xjentifiku, software tar-riċerka
  nl: wetenschappelijke software, onderzoekssoftware
  pl: oprogramowanie naukowe
  pt: software científico
  ro: software științific
  sk: vedecký softvér, výskumný softvér
  sl: znanstvena programska oprema, raziskovalna programska oprema
  sv: vetenskaplig programvara, forskningsprogramvara
  see: high-performance computing, research, simulation, scientific computing

digital signage:
  bg: рекламен екран, информационен екран
  cs: digital signage, informační obrazovka, reklamní obrazovky, informačních obrazovek, reklamních obrazovek
  da: infoskærm, digital skiltning
  de: Digital Signage, Infobildschirm
  el: ψηφιακή σήμανση, οθόνη πληροφοριών, διαφημιστικές οθόνες
  en: digital signage, information screen, advertising screen, display screens
  es: cartelería digital, señalización digital, pantallas publicitarias, tótem digital, digital signage
  et: infoekraan, digiekraan
  fi: infonäyttö, digitaalinen opaste
  fr: affichage dynamique, écran d'information, écran publicitaire
  ga: comharthaíocht dhigiteach, scáileán faisnéise
  hr: digitalni zaslon, digitalno oglašavanje na zaslonima, reklamni zasloni
  hu: digitális kijelző, információs kijelző
  it: segnaletica digitale, digital signage, schermi pubblicitari
  lt: informacinis ekranas, skaitmeninis ekranas, reklaminis ekranas
  lv: informācijas ekrāns, digitālais stends, reklāmas ekrāns
  mt: sinjali diġitali, skrin tal-informazzjoni
  nl: digital signage, informatiescherm
  pl: digital signage, ekran informacyjny, ekrany reklamowe
  pt: sinalética digital, ecrã de informação, ecrãs publicitários, digital signage, mupi digital
  ro: afișaj digital, ecran informativ, ecrane publicitare, totem digital
  sk: digital signage, informačná obrazovka, informačných obrazoviek
  sl: digitalni prikazovalnik, informacijski zaslon, digitalni zaslon, reklamni zaslon
  sv: digital skyltning, informationsskärm
  see: marketing, content management system, information kiosk
  see fr: panneau lumineux
  see it: pannelli informativi, totem
  see sl: infotočka

information kiosk:
  bg: информационен киоск
  cs: informační kiosek
  da: informationsstander
  de: Informationsterminal, Infosäule, Infostele, Infoterminal
  el: infokiosk
  en: information kiosk
  es: quiosco interactivo, tótem informativo
  et: infokiosk
  fi: infokioski
  fr: borne interactive, borne tactile, borne d'information
  ga: both faisnéise
  hr: info kiosk
  hu: információs kioszk
  it: totem informativo
  lt: informacinis kioskas
  lv: informācijas kiosks
  mt: kjosk tal-informazzjoni
  nl: informatiezuil, infozuil
  pl: infokiosk
  pt: quiosque interativo
  ro: infochioșc
  sk: informačný kiosk
  sl: informacijski kiosk
  sv: informationskiosk
  see: digital signage, information board

proof of concept:
  bg: доказване на концепция, PoC
  cs: ověření konceptu, PoC
  da: proof of concept
  de: Proof of Concept, Machbarkeitsnachweis
  el: απόδειξη ιδέας, PoC
  en: proof of concept, PoC
  es: prueba de concepto
  et: kontseptsiooni tõendamine, PoC
  fi: soveltuvuusselvitys, konseptitodistus, POC, soveltuvuusselvityksen, konseptitodistuksen
  fr: preuve de concept
  ga: cruthúnas coincheapa
  hr: dokaz koncepta, PoC
  hu: koncepcióigazolás
  it: proof of concept
  lt: koncepcijos patikrinimas, PoC
  lv: koncepcijas pierādījums, PoC
  mt: prova tal-kunċett
  nl: proof of concept
  pl: weryfikacja koncepcji, PoC
  pt: prova de conceito, POC
  ro: demonstrarea conceptului, POC
  sk: overenie konceptu, PoC
  sl: dokaz koncepta, PoC
  sv: konceptvalidering, proof of concept
  see: product development, software development, pilot project
  see bg: макет на приложение
  see el: πρωτότυπο λογισμικού
  see en: mock-up, MVP
  see fr: maquette fonctionnelle
  see lt: prototipo kūrimas
  see pt: protótipo funcional

pilot project:
  bg: пилотен проект
  cs: pilotní provoz
  da: pilotprojekt
  de: Pilotprojekt
  el: πιλοτικό έργο, πιλοτική εφαρμογή
  en: pilot project
  es: proyecto piloto
  et: pilootprojekt, pilootprojekti
  fi: pilotti
  fr: projet pilote
  ga: tionscadal píolótach
  hr: pilot projekt
  hu: kísérleti projekt
  it: progetto pilota
  lt: bandomasis projektas
  lv: pilotprojekts
  mt: proġett pilota
  nl: proefproject
  pl: pilotaż
  pt: projeto piloto
  ro: proiect pilot
  sk: pilotná prevádzka
  sl: pilotni projekt
  sv: pilotprojekt
  see: proof of concept

remote work:
  bg: дистанционна работа, работа от вкъщи, хоум офис, home office, работа от разстояние, работа от дома
  cs: práce na dálku, práce z domova, home office, homeoffice, práce z domu
  da: fjernarbejde, hjemmearbejde, arbejde hjemmefra, hjemmekontor, hjemmearbejdsplads
  de: Homeoffice, Telearbeit, mobiles Arbeiten, Home-Office, Remote-Arbeit, von zuhause arbeiten, Heimarbeit
  el: τηλεργασία, εργασία από το σπίτι, δουλειά από σπίτι, home office, εξ αποστάσεως εργασία
  en: remote work, telework, home office, working from home, WFH
  es: teletrabajo, trabajo a distancia, trabajo remoto, trabajar desde casa
  et: kaugtöö, kodukontor, kodus töötamine, distantstöö, home office
  fi: etätyö, kotitoimisto, kotoa työskentely, etänä töissä
  fr: télétravail, travail à distance, télétravailler, télétravailleur, home office
  ga: cianobair, obair ón mbaile, cianoibriú, obair chianda, cianoibrithe
  hr: rad na daljinu, rad od kuće, home office, rad od doma, remote posao
  hu: távmunka, otthoni munkavégzés, home office, otthonról dolgozni, távmunkás, távmunkák
  it: telelavoro, lavoro agile, smart working, lavoro da casa, lavoro da remoto, smartworking
  lt: nuotolinis darbas, darbas iš namų, darbas nuotoliu, dirbti iš namų, home office
  lv: attālinātais darbs, tāldarbs, darbs no mājām, strādāt attālināti, home office
  mt: telexogħol, xogħol mid-dar, teleworking, ħidma mid-dar, work from home, xogħol remot
  nl: thuiswerken, telewerken, werken op afstand, thuiskantoor
  pl: praca zdalna, telepraca, home office, praca z domu, zdalna praca
  pt: teletrabalho, trabalho remoto, trabalhar em casa, trabalho à distância, home office
  ro: telemuncă, muncă la distanță, lucru de acasă, muncă de acasă, ?remote, lucru la distanță, home office
  sk: práca na diaľku, práca z domu, home office, homeoffice
  sl: delo na daljavo, delo od doma, home office, delo na domu, doma delo
  sv: distansarbete, hemarbete, jobba hemifrån, arbeta hemifrån, hemmakontor
  see: digital workplace, virtual private network, hybrid work
  see ga: mol digiteach

software vendor:
  bg: софтуерна компания, производител на софтуер
  cs: softwarová firma, dodavatel softwaru
  da: softwareleverandør, softwarevirksomhed, softwarefirma, softwareselskab, softwarehus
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
  pl: producent oprogramowania, dostawca oprogramowania, software house
  pt: fornecedor de software, empresa de software, casa de software, software house, produtor de software
  ro: furnizor de software, companie de software, firmă de software, producător de software
  sk: dodávateľ softvéru, softvérová firma
  sl: ponudnik programske opreme, programerska hiša
  sv: programvaruleverantör, programvaruföretag, mjukvaruföretag, mjukvaruleverantör, mjukvarubolag
  see: software, IT service provider, software development

IT specialist:
  bg: ИТ специалист, айтист, компютърджия, IT специалист
  cs: IT specialista, informatik, ajťák, informatici, IT technik
  da: it-specialist, it-medarbejder, it-ekspert, it-tekniker, datatekniker
  de: IT-Fachkraft, Informatiker, IT-Experte, Fachinformatiker, ITler
  el: ειδικός πληροφορικής, τεχνικός πληροφορικής, πληροφορικάριος
  en: IT specialist, IT professional, IT technician, IT expert, IT staff
  es: informático, especialista en TI, informáticos, técnico informático
  et: IT-spetsialist, IT-mees, IT-tugiisik
  fi: IT-asiantuntija, järjestelmäasiantuntija, IT-osaaja, atk-tukihenkilö
  fr: informaticien, spécialiste informatique, technicien informatique
  ga: speisialtóir TF, teicneoir ríomhaireachta
  hr: informatičar, IT stručnjak
  hu: informatikus, IT-szakember, IT-s
  it: informatico, specialista IT, informatici, tecnico informatico
  lt: IT specialistas, IT darbuotojas
  lv: IT speciālists, IT darbinieks
  mt: speċjalista tal-IT, tekniku tal-IT, tekniku tal-kompjuters
  nl: IT-specialist, IT'er, informaticus, ICT'er, ICT-specialist
  pl: informatyk, specjalista IT, informatycy, specjalista od komputerów
  pt: técnico de informática, especialista em TI, informático, informáticos
  ro: specialist IT, informatician, IT-ist, informaticieni, IT-iști
  sk: IT špecialista, informatik, ajťák, IT technik, informatici
  sl: informatik, IT strokovnjak, računalničar
  sv: it-specialist, it-tekniker, it-expert, systemtekniker
  see: IT service provider, digital skills, system administrator
  see fi: nörtti
  see hr: serviser računala
  see lt: administratorius
  see lv: administrators
  see sv: administratör

system administrator:
  bg: системен администратор, системни администратори, сисадмин
  cs: správce systému, správce sítě
  da: systemadministrator
  de: Systemadministrator, Admin
  el: διαχειριστής συστημάτων, system administrator
  en: system administrator, sysadmin
  es: administrador de sistemas, administrador informático, sysadmin
  et: süsteemiadministraator, admin, süsteemiadmin
  fi: järjestelmänvalvoja, sysadmin
  fr: administrateur système, admin système, sysadmin, administrateur systèmes
  ga: riarthóir córais, riarthóir TF
  hr: administrator sustava, sistem administrator, sistemac
  hu: rendszergazda
  it: amministratore di sistema, amministratori di sistema, sistemista
  lt: sistemų administratorius, sisadminas
  lv: sistēmadministrators
  mt: amministratur tas-sistemi, IT administrator
  nl: systeembeheerder, ?beheerder
  pl: administrator systemów, admin
  pt: administrador de sistemas, sysadmin
  ro: administrator de sistem, administratori de sistem, sysadmin
  sk: správca systému, správca siete
  sl: sistemski skrbnik, admin, sysadmin
  sv: systemadministratör
  see: IT specialist, IT operations
  broader: IT specialist

IT leasing:
  bg: лизинг на техника, наем на компютри
  cs: pronájem počítačů, leasing IT
  da: it-leasing, leje af computere, leje computer, lease computere, leje bærbar
  de: IT-Leasing, Hardware mieten, Computer mieten, Laptop mieten
  el: μίσθωση εξοπλισμού πληροφορικής
  en: IT leasing, hardware rental, device as a service, rent computers, laptop rental
  es: alquiler de equipos informáticos, renting informático, alquiler de ordenadores, renting de ordenadores, alquilar portátiles
  et: IT-seadmete rent, arvutite rent, arvutite rendi
  fi: laiteleasing, tietokoneiden vuokraus, läppärin vuokraus, laitevuokraus, laitevuokrauksen
  fr: location de matériel informatique, leasing informatique, louer un ordinateur
  ga: léasú TF
  hr: najam računalne opreme, leasing računala
  hu: informatikai eszközbérlés, laptopbérlés, számítógép-bérlés, laptop bérlése
  it: noleggio hardware, leasing informatico, noleggio computer, noleggio PC
  lt: kompiuterių nuoma
  lv: datortehnikas noma, datoru noma
  mt: kiri ta' tagħmir tal-IT
  nl: IT-leasing, hardware huren, laptop huren, computer huren, laptop leasen
  pl: wynajem sprzętu komputerowego, leasing sprzętu IT, leasing komputera
  pt: aluguer de equipamento informático, alugar computadores, aluguer de computadores, renting informático
  ro: închiriere echipamente IT, închiriere calculatoare, închiriere laptop
  sk: prenájom počítačov
  sl: najem računalniške opreme, leasing računalnikov
  sv: it-leasing, hyra datorer, hyra dator, leasa datorer, hyra laptop
  see: computer hardware, computer, refurbished computer
  see de: Refurbished
  broader: leasing

refurbished computer:
  bg: втора употреба компютри
  cs: repasované počítače
  da: brugte computere
  de: gebrauchte Computer
  el: ανακατασκευασμένοι υπολογιστές, refurbished υπολογιστές
  en: refurbished computers, refurbished laptop
  es: ordenadores reacondicionados
  et: kasutatud arvutid, taastatud arvuti
  fi: käytetyt tietokoneet
  fr: ordinateur reconditionné, PC reconditionné
  ga: ríomhairí athchóirithe
  hr: obnovljena računala
  hu: felújított számítógép
  it: computer ricondizionati, PC ricondizionati
  lt: atnaujinti kompiuteriai, naudoti kompiuteriai
  lv: atjaunoti datori, lietoti datori
  mt: kompjuters irranġati
  nl: refurbished computers
  pl: komputery poleasingowe
  pt: computadores recondicionados
  ro: calculatoare recondiționate, laptop recondiționat, laptopuri second hand
  sk: repasované počítače
  sl: obnovljeni računalniki
  sv: begagnade datorer
  see: IT leasing, second-hand goods
  broader: computer

mobile app development:
  bg: разработка на мобилни приложения, изработка на приложение, създаване на приложение
  cs: vývoj mobilních aplikací, tvorba aplikace, programování mobilních aplikací
  da: appudvikling, udvikling af mobilapps, udvikle app, få lavet app, apputvikler
  de: App-Entwicklung, Appentwicklung, App entwickeln, App programmieren, App erstellen
  el: ανάπτυξη εφαρμογών για κινητά, κατασκευή εφαρμογής κινητού
  en: mobile app development, app development, make an app, build an app, app developer
  es: desarrollo de aplicaciones móviles, desarrollo de apps, crear una app, hacer una app
  et: mobiilirakenduste arendus, äpiarendus, äpi tegemine
  fi: mobiilikehitys, mobiilisovellusten kehitys, sovelluksen teko, sovelluksen kehittäminen, mobiilikehityksen, mobiilikehittäjä
  fr: développement d'applications mobiles, développement mobile, créer une appli, développeur mobile
  ga: forbairt aipeanna, forbairt aipeanna móibíleacha
  hr: razvoj mobilnih aplikacija, izrada mobilne aplikacije
  hu: mobilalkalmazás-fejlesztés, appfejlesztés, app készítése, appot fejleszteni, mobilfejlesztő
  it: sviluppo app, sviluppo di applicazioni mobili, creare app, realizzazione app
  lt: mobiliųjų programėlių kūrimas, programėlių kūrimas, aplikacijų kūrimas
  lv: mobilo lietotņu izstrāde, aplikāciju izstrāde, lietotņu izstrāde, aplikāciju izstrāžu, lietotņu izstrāžu
  mt: żvilupp ta' apps, żvilupp ta' applikazzjonijiet mobbli
  nl: app-ontwikkeling, apps ontwikkelen, app laten maken, app bouwen, appontwikkelaar
  pl: tworzenie aplikacji mobilnych, zrobienie aplikacji, zamówić aplikację
  pt: desenvolvimento de aplicações móveis, criar uma app, desenvolver aplicação, desenvolvimento de apps, programador de apps
  ro: dezvoltare aplicații mobile, creare aplicație, aplicații la comandă, dezvoltare aplicație mobilă
  sk: vývoj mobilných aplikácií, tvorba aplikácie
  sl: razvoj mobilnih aplikacij, izdelava mobilne aplikacije, izdelava aplikacije
  sv: apputveckling, utveckling av mobilappar, utveckla app, bygga app, apputvecklare
  see: mobile app, software development
  broader: software development
  see fr: application sur mesure

cloud application:
  bg: облачно приложение, облачно базирани приложения
  cs: cloudová aplikace
  da: cloudapplikation
  de: Cloud-Anwendung
  el: εφαρμογή cloud
  en: cloud application
  es: aplicación en la nube
  et: pilverakendus, pilvepõhine rakendus, pilverakendused
  fi: pilvisovellus, pilvisovelluksen
  fr: application cloud
  ga: feidhmchlár néil
  hr: aplikacija u oblaku
  hu: felhőalkalmazás
  it: applicazione cloud
  lt: debesijos programa
  lv: mākoņlietotne, mākoņa lietojumprogramma
  mt: applikazzjoni tal-cloud
  nl: cloudapplicatie
  pl: aplikacja chmurowa
  pt: aplicação na nuvem
  ro: aplicație cloud
  sk: cloudová aplikácia
  sl: aplikacija v oblaku
  sv: molnapplikation, molnbaserad applikation
  see: cloud computing, software as a service, cloud native, microservice, software container

cloud native:
  bg: cloud native
  cs: cloud-native
  da: cloud native
  de: Cloud-native, cloudnativ
  el: cloud native
  en: cloud-native application, cloud native
  es: cloud native, aplicación nativa de la nube
  et: cloud native
  fi: pilvinatiivi
  fr: cloud natif, cloud-native, application native du cloud
  ga: néaldúchasach
  hr: cloud native
  hu: felhőnatív
  it: cloud native
  lt: debesijai pritaikyta programa
  lv: cloud native
  mt: cloud native
  nl: cloud-native
  pl: cloud native
  pt: cloud-native, nativo da nuvem
  ro: cloud native
  sk: cloud native
  sl: cloud native
  sv: cloud native
  see: cloud application, microservice, software container
  broader: cloud application

computer repair:
  bg: ремонт на компютри, компютърен сервиз, ремонт на лаптопи, сервиз за лаптопи, ремонт на компютър
  cs: oprava počítačů, servis počítačů, servis notebooků, oprava notebooku, oprava PC
  da: computerreparation, pc-reparation, reparere computer, computerhjælp, pc-hjælp
  de: Computerreparatur, PC-Reparatur, Laptop-Reparatur, Computer reparieren, Computerhilfe, PC-Hilfe
  el: επισκευή υπολογιστών, service υπολογιστών, επισκευή laptop
  en: computer repair, laptop repair, PC repair, fix computer, repair laptop
  es: reparación de ordenadores, reparar ordenador, arreglar ordenador
  et: arvutiremont, arvutite parandus, arvuti remont, sülearvuti remont, arvutiremondi
  fi: tietokoneen korjaus, tietokonehuolto, läppärin korjaus, tietokonehuollon, tietokoneapu
  fr: réparation d'ordinateur, dépannage informatique, réparateur informatique, dépanneur informatique
  ga: deisiú ríomhairí, deisiú ríomhaire, deisiúchán ríomhairí glúine
  hr: popravak računala, servis računala, servis laptopa, popravak laptopa, popravak kompjutera
  hu: számítógép-javítás, számítógépszerviz, laptopjavítás, laptopszerviz, számítógépes segítség
  it: riparazione computer, assistenza computer, riparare PC
  lt: kompiuterių remontas, kompiuterių taisymas, kompiuterių servisas, nešiojamų kompiuterių remontas
  lv: datoru remonts, datoru serviss, portatīvo datoru remonts, datoru labošana
  mt: tiswija tal-kompjuters, tiswija ta' laptop, tiswija ta' kompjuter
  nl: computerreparatie, laptopreparatie, laptop repareren, computer repareren, computerhulp, pc-hulp
  pl: naprawa komputerów, serwis komputerowy, naprawa laptopa, serwis laptopów
  pt: reparação de computadores, arranjar computador, reparar computador, conserto de computadores
  ro: reparații calculatoare, service calculatoare, reparații laptop, service laptop, reparații PC, depanare calculatoare
  sk: oprava počítačov, servis počítačov, servis notebookov, oprava notebooku, oprava PC
  sl: popravilo računalnikov, servis računalnikov, servis prenosnikov, popravilo prenosnika
  sv: datorreparation, datorservice, laga dator, laga datorn, datorhjälp
  see: technical support, computer, repair
  broader: repair
  see es: técnico de ordenadores
  see fi: tietokoneavun
  see it: tecnico PC

workforce scheduling:
  bg: график на смените, планиране на персонала, график на работа
  cs: plánování směn, rozpis služeb, rozvrh směn
  da: vagtplanlægning, vagtplan, vagtskema, arbejdsplan, skemalægning
  de: Dienstplan, Schichtplanung, Personaleinsatzplanung
  el: πρόγραμμα βαρδιών, προγραμματισμός προσωπικού, πρόγραμμα προσωπικού
  en: workforce scheduling, shift planning, staff rota, staff scheduling, duty roster, rota
  es: planificación de turnos, cuadrante de personal, cuadrantes
  et: vahetuste planeerimine, töögraafik, vahetuste graafik, tööajagraafik, vahetuste planeerimise
  fi: työvuorosuunnittelu, työvuorolista, vuorolista, vuorosuunnittelu, työlista
  fr: planification du personnel, planning des équipes, gestion des plannings, ?planning, ?emploi du temps
  ga: sceidealú foirne, uainchlár
  hr: raspored smjena, planiranje smjena, raspored rada
  hu: műszakbeosztás, munkaerő-beosztás, ?beosztás, műszakterv, beosztástervezés, szolgálati beosztás
  it: pianificazione dei turni, gestione turni, turnistica, software turni
  lt: darbo grafikas, pamainų planavimas, grafikų sudarymas
  lv: maiņu plānošana, darba grafiks, maiņu grafiks
  mt: ippjanar tax-xiftijiet, roster
  nl: personeelsplanning, dienstrooster, roosterplanning, ?rooster, werkrooster, planning personeel
  pl: grafik pracy, planowanie zmian, harmonogram pracy, grafik pracowników
  pt: planeamento de turnos, escala de serviço, escala de turnos, ?escalas
  ro: planificarea turelor, program de lucru pe ture, program de ture, grafic de lucru
  sk: plánovanie zmien, rozpis služieb, rozvrh zmien
  sl: razpored dela, načrtovanje izmen, urnik dela, ?urniki
  sv: schemaläggning av personal, bemanningsplanering, ?schema, schemaläggning, arbetsschema, schemaprogram
  see: human resources software, time tracking, shift work
  see bg: смени
  see cs: směny
  see fi: työvuorot
  see pt: horários de trabalho
  see sk: zmeny v práci
  see sl: izmene

medical practice software:
  bg: софтуер за лекарски практики
  cs: software pro ordinace, ambulantní software
  da: lægesystem, lægepraksissystem
  de: Arztsoftware, Praxissoftware, Praxisverwaltungssystem, Arztpraxissoftware
  el: λογισμικό ιατρείου, πρόγραμμα ιατρείου
  en: medical practice software, GP software, practice software, practice management software
  es: software para consultas médicas, software clínica, programa para clínicas
  et: perearstitarkvara
  fi: vastaanotto-ohjelmisto
  fr: logiciel de cabinet médical, logiciel médecin
  ga: bogearraí cleachtais leighis
  hr: softver za ordinacije
  hu: orvosi szoftver, háziorvosi szoftver
  it: gestionale studio medico
  lt: gydytojo kabineto programa
  lv: ārsta prakses programmatūra
  mt: software mediku
  nl: praktijksoftware, huisartseninformatiesysteem, software voor huisartsen, huisartsinformatiesysteem
  pl: program dla lekarzy, oprogramowanie medyczne, program do gabinetu
  pt: software para clínicas, software médico para clínicas, programa para clínicas
  ro: software medical, program pentru cabinete medicale, soft medical
  sk: ambulantný softvér, softvér pre lekárov
  sl: programska oprema za ordinacije
  sv: vårdcentralssystem, journalsystem för mottagning
  see: hospital information system, electronic health record
  see es: agenda médica
  see et: meditsiinitarkvara
  see fr: Doctolib, agenda médical
  see it: agenda medico
  see lt: medicinos programinė įranga
  see lv: medicīnas programmatūra
  see pt: agenda médica

field service software:
  bg: управление на мобилни екипи
  cs: řízení servisních techniků, servisní software
  da: field service, servicestyring
  de: Außendienstsoftware, ?Einsatzplanung
  el: διαχείριση συνεργείων πεδίου
  en: field service software, field service management
  es: gestión de servicios de campo
  et: välitööde haldus, hooldustööde tarkvara
  fi: kenttähuolto, kenttätyön ohjaus, kenttähuollon
  fr: gestion des interventions, logiciel d'intervention, planning d'intervention
  ga: bainistíocht seirbhíse allamuigh
  hr: upravljanje terenskim servisom
  hu: terepi szolgáltatás, munkalapkezelés
  it: gestione interventi tecnici, assistenza sul campo
  lt: lauko darbuotojų valdymas, aptarnavimo komandų valdymas
  lv: izbraukuma servisa vadība, mobilo brigāžu vadība
  mt: ġestjoni tas-servizz fuq il-post
  nl: buitendienstsoftware, field service
  pl: zarządzanie serwisem terenowym
  pt: gestão de serviços de campo
  ro: gestionarea intervențiilor, servicii pe teren
  sk: riadenie servisných technikov, servisný softvér
  sl: upravljanje terenskih storitev
  sv: fältservice, arbetsordersystem
  see: business software, maintenance
  see bg: мобилни техници
  see de: Außendienst
  see en: mobile workforce
  see es: partes de trabajo, técnicos de campo
  see fr: techniciens itinérants
  see hr: radni nalozi
  see nl: werkbonnen
  see pl: zlecenia serwisowe
  see pt: ordens de trabalho, técnicos no terreno, folhas de obra
  see sl: delovni nalogi
  broader: business software

cloud broker:
  bg: облачен брокер
  cs: zprostředkovatel cloudu
  da: cloudmægler
  de: Cloud-Broker
  el: μεσίτης cloud
  en: cloud broker, cloud brokerage
  es: intermediario de nube
  et: pilvevahendaja
  fi: pilvivälittäjä
  fr: courtier cloud
  ga: bróicéir néil
  hr: posrednik za usluge u oblaku
  hu: felhőbróker
  it: broker cloud
  lt: debesijos brokeris
  lv: mākoņpakalpojumu starpnieks
  mt: sensar tal-cloud
  nl: cloudmakelaar
  pl: broker chmury
  pt: corretor de nuvem
  ro: broker cloud
  sk: cloudový broker
  sl: posrednik oblačnih storitev
  sv: molnmäklare
  see: cloud provider, digital marketplace, multicloud, cloud comparison

cloud comparison:
  bg: сравнение на облачни услуги
  cs: srovnání cloudů
  da: sammenligning af cloududbydere
  de: Cloud-Vergleich
  el: σύγκριση παρόχων cloud, σύγκριση cloud
  en: cloud comparison
  es: comparativa de nubes
  et: pilveteenuste võrdlus
  fi: pilvipalvelujen vertailu
  fr: comparateur cloud
  ga: comparáid néalseirbhísí
  hr: usporedba oblaka
  hu: felhőszolgáltatók összehasonlítása
  it: confronto cloud
  lt: debesijos paslaugų palyginimas
  lv: mākoņpakalpojumu salīdzinājums
  mt: paragun tal-cloud
  nl: cloudvergelijking
  pl: porównanie chmur
  pt: comparação de nuvens
  ro: comparație cloud
  sk: porovnanie cloudov
  sl: primerjava oblakov
  sv: jämförelse av molntjänster
  see: cloud broker, price comparison
  broader: provider comparison

front-end:
  bg: фронтенд
  cs: frontend
  da: frontend, front-end
  de: Frontend, Front-End
  el: frontend
  en: front-end
  es: frontend, front-end
  et: esirakendus, esirakendused
  fi: frontend, front-end
  fr: frontend, front-end
  ga: frontend
  hr: frontend
  hu: frontend, front-end
  it: frontend, front-end
  lt: frontend
  lv: frontend
  mt: frontend
  nl: frontend, front-end
  pl: frontend
  pt: frontend, front-end
  ro: frontend, front-end
  sk: frontend
  sl: frontend
  sv: frontend, front-end
  see: web development, back-end, JavaScript, user interface, web design, software development, PHP
  see da: React
  see de: React
  see en: full-stack
  see es: full stack
  see et: veebiprogrammeerimise
  see fi: React
  see fr: fullstack
  see hu: React
  see it: full stack
  see nl: React
  see pt: full stack
  see ro: full stack
  see sv: React

back-end:
  bg: бекенд
  cs: backend
  da: backend, back-end
  de: Backend
  el: backend
  en: back-end
  es: backend, back-end
  et: tagarakendus, tagarakendused
  fi: backend, back-end
  fr: backend, back-end
  ga: backend
  hr: backend
  hu: backend, back-end
  it: backend, back-end
  lt: backend
  lv: backend
  mt: backend
  nl: backend, back-end
  pl: backend
  pt: backend, back-end
  ro: backend, back-end
  sk: backend
  sl: backend
  sv: backend, back-end
  see: front-end, JavaScript, PHP

JavaScript:
  bg: JavaScript
  cs: JavaScript
  da: JavaScript
  de: JavaScript
  el: JavaScript
  en: JavaScript
  es: JavaScript
  et: JavaScript
  fi: JavaScript
  fr: JavaScript
  ga: JavaScript
  hr: JavaScript
  hu: JavaScript
  it: JavaScript
  lt: JavaScript
  lv: JavaScript
  mt: JavaScript
  nl: JavaScript
  pl: JavaScript
  pt: JavaScript
  ro: JavaScript
  sk: JavaScript
  sl: JavaScript
  sv: JavaScript
  see: programming language, front-end, web development, back-end, PHP
  broader: programming language

PHP:
  bg: PHP
  cs: PHP
  da: PHP
  de: PHP
  el: PHP
  en: PHP
  es: PHP
  et: PHP
  fi: PHP
  fr: PHP
  ga: PHP
  hr: PHP
  hu: PHP
  it: PHP
  lt: PHP
  lv: PHP
  mt: PHP
  nl: PHP
  pl: PHP
  pt: PHP
  ro: PHP
  sk: PHP
  sl: PHP
  sv: PHP
  see: programming language, web development, front-end, back-end, JavaScript
  broader: programming language

instance type:
  bg: тип инстанция, размер на виртуална машина
  cs: typ instance, velikost virtuálního stroje
  da: instanstype, størrelse på virtuel maskine
  de: Instanztyp, VM-Größe
  el: τύπος στιγμιοτύπου, μέγεθος εικονικής μηχανής
  en: instance type, VM size, flavor
  es: tipo de instancia, tamaño de máquina virtual
  et: virtuaalmasina suurus, instantsi tüüp
  fi: instanssityyppi, virtuaalikoneen koko
  fr: type d'instance, gabarit de machine
  ga: cineál ásc, méid meaisín fhíorúil
  hr: vrsta instance, veličina virtualnog stroja
  hu: példánytípus, virtuális gép mérete
  it: tipo di istanza
  lt: egzemplioriaus tipas, virtualiosios mašinos dydis
  lv: instances tips, virtuālās mašīnas izmērs
  mt: tip ta' istanza, daqs tal-magna virtwali
  nl: instancetype, VM-grootte
  pl: typ instancji, rozmiar maszyny wirtualnej
  pt: tipo de instância
  ro: tip de instanță
  sk: typ inštancie, veľkosť virtuálneho stroja
  sl: vrsta instance, velikost navideznega stroja
  sv: instanstyp, storlek på virtuell maskin
  see: virtual machine, infrastructure as a service
  see de: Instanz

public computer:
  bg: компютър за обществено ползване
  cs: veřejný počítač
  da: offentlig computer
  de: öffentlicher Computer, Internetplatz, öffentliche PCs
  el: δημόσιος υπολογιστής
  en: public computer
  es: ordenador público, telecentro, ordenadores de uso público
  et: avalik arvuti, avalik internetipunkt
  fi: asiakaskone, yleisökone
  fr: ordinateur public, accès ordinateur, espace public numérique
  ga: ríomhaire poiblí
  hr: javno računalo
  hu: nyilvános számítógép
  it: computer pubblico
  lt: viešasis kompiuteris, viešoji interneto prieiga
  lv: publiskais dators
  mt: kompjuter pubbliku
  nl: openbare computer, publieke computer
  pl: publiczny komputer
  pt: computador público
  ro: calculator public
  sk: verejný počítač
  sl: javni računalnik, e-točka
  sv: allmän dator, publik dator, låna dator
  see: public wifi, library, digital divide, internet cafe, computer room
  see fr: cyber-base
  see pl: internet w bibliotece
  see pt: espaço internet

internet cafe:
  bg: интернет клуб
  cs: internetová kavárna, internetových kaváren
  da: internetcafé
  de: Internetcafé
  el: ίντερνετ καφέ
  en: internet café, internet cafe
  es: cibercafé
  et: internetikohvik
  fi: nettikahvila
  fr: cybercafé
  ga: caife idirlín
  hr: internet kafić
  hu: internetkávézó
  it: internet point
  lt: interneto kavinė
  lv: interneta kafejnīca
  mt: internet café
  nl: internetcafé
  pl: kawiarenka internetowa, kawiarenek internetowych, kafejka internetowa
  pt: cibercafé
  ro: internet café
  sk: internetová kaviareň
  sl: internetna kavarna
  sv: internetkafé
  see: public computer, call shop

website builder:
  bg: конструктор на сайтове, направи си сайт
  cs: editor webových stránek
  da: hjemmesideprogram, lav egen hjemmeside, hjemmesidebygger
  de: Homepage-Baukasten, Website-Baukasten, Website-Builder
  el: κατασκευή ιστοσελίδας χωρίς κώδικα, εργαλείο δημιουργίας ιστοσελίδων, φτιάξε ιστοσελίδα
  en: website builder, site builder
  es: creador de páginas web, constructor de sitios web
  et: kodulehe tööriist, tee ise koduleht
  fi: kotisivukone, kotisivutyökalu, tee kotisivut
  fr: créateur de site web
  ga: tógálaí suíomhanna gréasáin
  hr: alat za izradu web stranica
  hu: honlapszerkesztő, weboldalkészítő
  it: creatore di siti web
  lt: svetainių kūrimo įrankis, svetainių konstruktorius, pasidaryk svetainę
  lv: mājaslapu veidotājs, izveido mājaslapu
  mt: għodda għall-ħolqien ta' siti web
  nl: websitebouwer, sitebuilder, zelf website maken
  pl: kreator stron internetowych, kreator www, zrób stronę
  pt: criador de sites, construtor de sites
  ro: constructor de site-uri
  sk: editor webových stránok
  sl: orodje za izdelavo spletnih strani
  sv: hemsideverktyg, bygga egen hemsida
  see: web hosting, content management system, website, web development, WordPress
  see cs: tvorba webu zdarma, Webnode
  see de: Jimdo
  see en: Squarespace
  see fr: site vitrine
  see pt: site grátis
  see ro: site gratuit
  see sk: tvorba webu zdarma, Webnode
