#include "store/util/text/value_name.h"

#include <string.h>

#include "store/util/text/name_list.h"

struct value {
    const char *code, *names;
};

/* From Unicode CLDR, in the page's languages and a few more. */
static const struct value languages[] = {
    {"ar", "|araabia|arab|araba|arabcina|arabe|arabia|arabic|arabisch|arabisk|arabiska|arabo|"
           "arabscina|arabski|arabstina|arabu|araibis|arapca|arapski|gharbi|αραβικα|арабски|"
           "арабскии|арабська|العربية|"},
    {"be",
     "|baltarusiu|baltkrievu|bealaruisis|belarus|belarusa|belarusca|belarusian|belarusisk|"
     "belarusiska|belarussisch|belarussu|belarusz|beloruscina|belorustina|bialoruski|bielorruso|"
     "bielorrusso|bielorusse|bielorusso|bielorustina|bjeloruski|hviterussisk|valgevene|valkovenaja|"
     "vitryska|λευκορωσικα|беларуская|беларуски|белорусскии|білоруська|"},
    {"bg", "|bolgar|bolgarscina|bugarski|bulgaaria|bulgaars|bulgairis|bulgar|bulgara|bulgarca|"
           "bulgare|bulgaria|bulgarian|bulgarisch|bulgariska|bulgaro|bulgarsk|bulgarski|bulgaru|"
           "bulharcina|bulharstina|βουλγαρικα|болгарскии|болгарська|български|"},
    {"br", "|bretao|breto|breton|bretona|bretonca|bretoncina|bretone|bretoni|bretonisch|bretons|"
           "bretonscina|bretonsk|bretonska|bretonski|bretonstina|bretonu|bretooni|brezhoneg|"
           "briotainis|βρετονικα|бретонски|бретонскии|бретонська|"},
    {"bs", "|boisnis|bosanscina|bosanski|bosenstina|bosnakca|bosnia|bosniaca|bosniacki|bosniaco|"
           "bosniactina|bosnian|bosniaque|bosniesu|bosnio|bosnisch|bosnisk|bosniska|bosniu|bosnyak|"
           "boznijaku|βοσνιακα|босненски|босниискии|босніиська|"},
    {"ca", "|catala|catalaans|catalan|catalana|catalano|catalansk|catalao|cataloinis|katalaani|"
           "katalan|katalanca|katalancina|katalanisch|katalansk|katalanska|katalanstina|katalanu|"
           "katalonscina|katalonski|katalonu|καταλανικα|каталанскии|каталонски|каталонська|"},
    {"cs", "|ceco|ceha|cehu|cek|cekce|ceku|cescina|ceski|cestina|checo|cseh|czech|czeski|seicis|"
           "tcheco|tcheque|tjeckiska|tjekkisk|tschechisch|tsehhi|tsekki|tsjechisch|tsjekkisk|txec|"
           "τσεχικα|чеська|чешки|чешскии|"},
    {"cy", "|breatnais|cymraeg|gal "
           "les|galce|gales|galeza|gallese|gallois|komri|kymri|valizanscina|valu|velsiesu|velski|"
           "velstina|walesi|walesiska|walestina|walijski|walisisch|walisisk|welsh|ουαλικα|"
           "валлиискии|валліиська|уелски|"},
    {"da", "|dan|danca|dancina|danes|danese|daneza|danisch|danish|daniz|danmhairgis|danois|"
           "danscina|dansk|danska|danski|danstina|danu|deens|dinamarques|dunski|taani|tanska|"
           "δανικα|данська|датски|датскии|"},
    {"de", "|aleman|alemany|alemao|allemand|almanca|deutsch|duits|gearmainis|german|germana|"
           "germaniz|nemcina|nemet|nemscina|niemiecki|njemacki|saksa|tedesco|tysk|tyska|vacu|"
           "vokieciu|γερμανικα|немецкии|немски|німецька|"},
    {"el", "|gorog|graesk|graiku|grcki|greaca|grec|grecki|greco|grectina|greek|grego|greigis|"
           "grekiska|gresk|griechisch|grieg|griego|grieks|grieku|grscina|kreeka|kreikka|rectina|"
           "yunanca|ελληνικα|грецька|греческии|гръцки|"},
    {"en", "|angielski|anglais|angles|anglescina|anglictina|anglu|angol|bearla|engels|engelsk|"
           "engelska|englanti|engleski|engleza|englisch|english|ingilizce|ingles|inglese|inglise|"
           "ingliz|αγγλικα|англииски|англиискии|англіиська|"},
    {"es",
     "|espagnol|espanhol|espanja|espanol|espanyol|hispaania|hiszpanski|ispanu|ispanyolca|spaans|"
     "spagnolo|spainnis|spanelstina|spanielcina|spaniola|spanisch|spanish|spanjol|spanjolski|"
     "spanscina|spansk|spanska|spanu|spanyol|ισπανικα|испански|испанскии|іспанська|"},
    {"et", "|eastoinis|eesti|estisch|estisk|estnisch|estniska|estona|estonca|estoncina|estone|"
           "estonia|estonian|estoniano|estonien|estonio|estonjan|estonscina|estonski|estonstina|"
           "estu|eszt|igaunu|viro|εσθονικα|естонски|естонська|эстонскии|"},
    {"eu",
     "|basc|basca|bascais|basco|bask|baskca|baski|baskictina|baskijski|baskisch|baskisk|baskiska|"
     "baskovscina|basku|basque|baszk|euskara|euskera|βασκικα|баски|баскскии|баскська|"},
    {"fa", "|farsca|parsia|peirsis|persa|persan|persana|persia|persian|persiano|persiesu|persisch|"
           "persisk|persiska|persjan|perski|perstina|persu|perzijscina|perzijski|perzisch|perzsa|"
           "perzstina|περσικα|персидскии|персииски|перська|فارسی|"},
    {"fi", "|fince|fincina|fines|finlandes|finlandese|finlandeza|finlandiz|finn|finnisch|finnish|"
           "finnois|fins|finscina|finsk|finska|finski|finstina|fionlainnis|somu|soome|suomi|suomiu|"
           "φινλανδικα|фински|финскии|фінська|"},
    {"fo", "|faari|faercina|faeroers|faerosk|faeroysk|faerstina|farerski|fareru|faroe "
           "dili|faroese|farois|faroisch|faroiska|feroeri|feroes|feroeza|feroien|ferojski|ferscina|"
           "feru|foroyskt|φεροικα|фарерскии|фарерська|фарьорски|"},
    {"fr", "|fraincis|francais|frances|francese|franceza|francia|franciz|francoscina|francouzstina|"
           "francu|francuski|francuzstina|frans|fransizca|fransk|franska|franzosisch|french|"
           "prancuzu|prantsuse|ranska|γαλλικα|французскии|французька|френски|"},
    {"fy",
     "|bati frizcesi|freaslainnis iartharach|fries|frisian tal punent|frisio ocidental|friso "
     "occidental|frison occidental|frisone occidentale|fristina zapadni|frizona "
     "occidentala|frysk|laanefriisi|lansifriisi|nyugati friz|rietumfrizu|vakaru "
     "fryzu|vastfrisiska|vestfrisisk|western frisian|westfriesisch|zachodniofryzyjski|zahodna "
     "frizijscina|zapadna frizstina|zapadnofrizijski|δυτικα "
     "φριζικα|западнофризииски|западнофризскии|західнофризька|"},
    {"ga", "|airiu|gaeilge|iers|iiri|ir|ircina|irisch|irish|iriska|irlandaca|irlandais|irlandes|"
           "irlandese|irlandeza|irlandiz|irlandzki|irscina|irsk|irski|irstina|iru|ιρλανδικα|"
           "ирландски|ирландскии|ірландська|"},
    {"gd",
     "|gaeilge na halban|gaeli|gaelic escoces|gaelica scotiana|gaelico escoces|gaelico "
     "scozzese|gaelique ecossais|gaidhlig|galisch schottland|galliku skocciz|iskoc gaelcesi|schots "
     "gaelisch|scottish gaelic|skociai kelta|skotsk gaelisk|skotsk galiska|skotska "
     "gaelcina|skotska gaelstina|skotska gelscina|skotski gaelski|skotu gelu|szkocki "
     "gaelicki|σκωτικα κελτικα|гэльскии|шотландски келтски|шотландська гельська|"},
    {"gl",
     "|gailisis|galeegi|galego|galicia|galician|galiciana|galicien|galicijcina|galicijscina|"
     "galicijski|galicijstina|galicisch|galicisk|galiciska|galicjan|galicyaca|galicyjski|galisiesu|"
     "galisisk|galisu|galiziano|gallec|gallego|γαλικιανα|галисииски|галисиискии|галісіиська|"},
    {"he", "|eabhrais|ebraica|ebraico|ebrajk|heber|hebraico|hebraisch|hebraisk|hebrajski|hebraju|"
           "hebreeuws|hebreiska|hebrejcina|hebrejscina|hebrejski|hebrejstina|hebreo|hebreu|hebrew|"
           "heebrea|heprea|ibranice|ivrits|εβραικα|иврит|іврит|עברית|"},
    {"hi", "|hindcina|hindi|hindijscina|hindski|hindstina|hintce|hionduis|χιντι|гінді|хинди|हनद|"},
    {"hr", "|chorvatcina|chorvatstina|chorwacki|croat|croata|croate|croatian|croato|croitis|"
           "hirvatca|horvaadi|horvat|horvatu|hrvascina|hrvatski|kroat|kroatia|kroatisch|kroatisk|"
           "kroatiska|kroatu|κροατικα|хорватскии|хорватська|хърватски|"},
    {"hu", "|hongaars|hongares|hongrois|hungarian|hungaro|macarca|madarcina|madarski|madarstina|"
           "madzarscina|maghiara|magyar|ungairis|ungari|ungarisch|ungarsk|ungaru|ungeriz|ungerska|"
           "ungherese|unkari|vengru|wegierski|ουγγρικα|венгерскии|угорська|унгарски|"},
    {"is",
     "|icelandic|ijslands|ioslainnis|islandais|islandcina|islandes|islandese|islandeza|islandi|"
     "islandiesu|islandisch|islandscina|islandsk|islandska|islandski|islandstina|islandu|islandzki|"
     "islanti|islenska|izlandaca|izlandi|izlandiz|ισλανδικα|исландски|исландскии|ісландська|"},
    {"it", "|iodailis|itaalia|italia|italiaans|italian|italiana|italiano|italien|italienisch|"
           "italiensk|italienska|italijanscina|italstina|italu|italyanca|olasz|taliancina|"
           "talijanski|taljan|wloski|ιταλικα|италиански|итальянскии|італіиська|"},
    {"ja", "|gappuniz|giapponese|jaapani|japan|japanese|japani|japanisch|japans|japansk|japanska|"
           "japanski|japanu|japonais|japonca|japoncina|japones|japoneza|japonscina|japonski|"
           "japonstina|japonu|seapainis|ιαπωνικα|японски|японскии|японська|日 本 語|"},
    {"ko", "|coireis|corea|coreano|coreeana|coreen|korea|koreaans|koreai|korean|koreanisch|"
           "koreansk|koreanska|koreanski|korece|korejcina|korejieciu|korejiesu|korejscina|korejski|"
           "korejstina|κορεατικα|кореиски|кореискии|кореиська|한국어|"},
    {"ku", "|coirdis|curdo|koerdisch|kurd|kurda|kurdcina|kurde|kurdi|kurdisch|kurdish|kurdisk|"
           "kurdiska|kurdo|kurdscina|kurdski|kurdstina|kurdu|kurdyjski|κουρδικα|кюрдски|"},
    {"la", "|lacinski|ladina|laidin|latein|latijn|latim|latin|latina|latince|latincina|latino|"
           "latinscina|latinski|latinu|llati|lotynu|λατινικα|латински|латинскии|латинська|"},
    {"lb", "|letseburgi|letzebuergesch|liuksemburgieciu|lucemburstina|lucsambuirgis|luksemburgca|"
           "luksemburgiesu|luksemburscina|luksemburski|lussemburghese|lussemburgiz|luxembourgeois|"
           "luxembourgish|luxembourgsk|luxemburcina|luxemburg|luxemburgheza|luxemburgi|"
           "luxemburgisch|luxemburgiska|luxemburgs|luxemburgsk|luxemburgues|λουξεμβουργιανα|"
           "люксембургски|люксембургскии|люксембурзька|"},
    {"lt", "|leedu|liettua|lietuviesu|lietuviu|liotuainis|litauisch|litauisk|litauiska|litavski|"
           "litevstina|litewski|lithuanian|litouws|litovcina|litovscina|litua|lituaniana|lituanien|"
           "lituano|litvan|litvanca|litwan|λιθουανικα|литовски|литовскии|литовська|"},
    {"lv", "|laitvis|lati|latvia|latvian|latviesu|latvijscina|latvijski|latvisk|latviu|latvjan|"
           "letao|leto|leton|letona|letonca|lets|lett|lettisch|lettisk|lettiska|letton|lettone|"
           "lotewski|lotystina|λετονικα|латвииски|латиська|латышскии|"},
    {"mk", "|macadoinis|macedon|macedoncina|macedone|macedoneana|macedoni|macedonian|macedonien|"
           "macedonio|macedonisch|macedonjan|macedonski|makedonca|makedonia|makedoniesu|"
           "makedonscina|makedonsk|makedonska|makedonski|makedonstina|makedonu|makedoonia|"
           "mazedonisch|σλαβομακεδονικα|македонски|македонскии|македонська|"},
    {"mt", "|malta|maltaca|maltai|maltais|maltanski|maltcina|maltees|maltes|maltescina|maltese|"
           "maltesisch|maltesisk|maltesiska|malteski|malteza|malti|maltieciu|maltiesu|maltstina|"
           "μαλτεζικα|малтииски|мальтиискии|мальтіиська|"},
    {"nb", "|bocmal|bokmal|bokmal noruegues|bokmal norvegiz|knjizna norvescina|noors "
           "bokmal|norcina bokmal|norjan bokmal|norra bokmal|norsk bokmal|norskt bokmal|norstina "
           "bokmal|noruec bokmal|noruego bokmal|norvecce bokmal|norveg bokmal|norvegese "
           "bokmal|norvegiana bokmal|norvegien bokmal|norvegu bukmolas|norvegu bukmols|norveski "
           "bokmal|norwegian bokmal|norwegisch bokmal|norweski bokmal|νορβηγικα μποκμαλ|норвежки "
           "букмол|норвежскии букмол|норвезька букмол|"},
    {"nl", "|dutch|felemenkce|holandcina|holandes|holandiesu|holland|hollandi|hollanti|nederlands|"
           "nederlandsk|nederlandska|neerlandais|neerlandes|neerlandeza|niderlandzki|"
           "niederlandisch|nizozemscina|nizozemski|nizozemstina|olandese|olandiz|olandu|ollainnis|"
           "ολλανδικα|нидерландски|нидерландскии|нідерландська|"},
    {"nn", "|jaunnorvegu|naujoji norvegu|ninorsk norvegiz|noors nynorsk|norcina nynorsk|norjan "
           "nynorsk|norsk nynorsk|norstina nynorsk|noruec nynorsk|noruego nynorsk|norvecce "
           "nynorsk|norveg nynorsk|norvegese nynorsk|norvegiana nynorsk|norvegien nynorsk|norveski "
           "nynorsk|norwegian nynorsk|norwegisch nynorsk|norweski nynorsk|novonorvescina|nua "
           "ioruais|nynorsk|nynorsk noruegues|nynorska|uusnorra|νορβηγικα νινορσκ|норвежки "
           "нюношк|норвезька нюношк|нюнорск|"},
    {"no", "|ioruais|noors|norcina|norja|norra|norsk|norska|norstina|noruec|noruego|noruegues|"
           "norvecce|norveg|norvegese|norvegiana|norvegien|norvegiz|norvegu|norvescina|norveski|"
           "norwegian|norwegisch|norweski|νορβηγικα|норвежки|норвежскии|норвезька|"},
    {"oc", "|occita|occitaans|occitan|occitana|occitanico|occitano|occitansk|occitanska|ocitaru|"
           "ocsatainis|okcitancina|okcitanscina|okcitanski|okcitanstina|oksitaani|oksitan "
           "dili|oksitansk|oksitanu|oksytanski|okszitan|okzitanisch|οξιτανικα|окситански|"
           "окситанскии|окситанська|"},
    {"pl", "|lehce|lengyel|lenku|polacco|polaco|polainnis|polish|poljscina|poljski|pollakk|"
           "polnisch|polonais|polones|poloneza|polsk|polska|polski|polstina|polu|poola|pools|puola|"
           "πολωνικα|полски|польскии|польська|"},
    {"pt", "|portaingeilis|portekizce|portoghese|portugais|portugal|portugalcina|portugali|"
           "portugalscina|portugalski|portugalstina|portugalu|portugees|portugheza|portugiesisch|"
           "portugisisk|portugisiska|portugiz|portugues|portuguese|πορτογαλικα|португалски|"
           "португальскии|португальська|"},
    {"rm", "|raetoromansk|ratoromanisch|ratoromanska|reto "
           "romaans|retoromaani|retoroman|retoromancina|retoromanscina|retoromanski|retoromanstina|"
           "retoromanu|romanche|romancio|romansa|romansh|romansi|romanz|ρομανικα|реторомански|"},
    {"ro",
     "|roemeens|romainis|roman|romana|romanes|romania|romanian|romeno|romunscina|roumain|rumaensk|"
     "rumanisch|rumano|rumanska|rumanu|rumeenia|rumen|rumence|rumeno|rumensk|rumuncina|rumunjski|"
     "rumunski|rumunstina|rumunu|ρουμανικα|румунська|румънски|румынскии|"},
    {"ru", "|krievu|orosz|rosyjski|ruisis|rus|rusa|rusca|ruscina|ruski|ruso|russe|russian|russisch|"
           "russisk|russo|russu|rustina|rusu|ryska|venaja|vene|ρωσικα|росіиська|руски|русскии|"},
    {"se", "|eszaki szami|noord samisch|nordsamisch|nordsamisk|nordsamiska|northern "
           "sami|pohjasaami|pohjoissaame|polnocnolaponski|saamcina severna|saimis an "
           "tuaiscirt|same du nord|sami de nord|sami del nord|sami septentrional|sami "
           "setentrional|sami tat tramuntana|samstina severni|severna samijscina|siaures "
           "samiu|sjeverni sami|ziemelsamu|βορεια σαμι|северносаамски|"},
    {"sk",
     "|eslovac|eslovaco|slovaca|slovacco|slovacki|slovaicis|slovak|slovakca|slovaki|slovakisk|"
     "slovakiska|slovakk|slovakki|slovaku|slovaque|slovascina|slovencina|slovenstina|slowaaks|"
     "slowacki|slowakisch|szlovak|σλοβακικα|словацкии|словацька|словашки|"},
    {"sl", "|eslove|esloveno|sloiveinis|sloveeni|sloveens|sloven|slovena|slovence|slovene|"
           "slovenian|sloveno|slovenscina|slovensk|slovenska|slovenski|slovenu|slovincina|"
           "slovinstina|slowenisch|slowenski|szloven|σλοβενικα|словенски|словенскии|словенська|"},
    {"sq", "|albaania|albainis|alban|albanais|albancina|albanees|albanes|albanese|albaneza|albania|"
           "albanian|albanisch|albaniz|albanscina|albansk|albanska|albanski|albanstina|albanu|"
           "arnavutca|shqip|αλβανικα|албански|албанскии|албанська|"},
    {"sr", "|sarba|seirbis|serb|serbe|serbi|serbia|serbian|serbio|serbisch|serbisk|serbiska|serbo|"
           "serbski|serbu|servio|servisch|sirpca|srbcina|srbscina|srbstina|srpski|szerb|σερβικα|"
           "сербскии|сербська|српски|сръбски|"},
    {"sv", "|isvecce|rootsi|ruotsi|schwedisch|sualainnis|suec|sueco|suedeza|suedois|sved|svedcina|"
           "svedese|svedscina|svedski|svedstina|svedu|svensk|svenska|swedish|szwedzki|zvediz|"
           "zviedru|zweeds|σουηδικα|шведски|шведскии|шведська|"},
    {"tr",
     "|tork|torok|tuircis|turc|turca|turco|turecki|turectina|turgi|turkce|turkisch|turkish|"
     "turkiska|turkki|turks|turku|turscina|turski|tyrkisk|τουρκικα|турецкии|турецька|турски|"},
    {"uk",
     "|oekraiens|ucraineana|ucraines|ucrainis|ucraino|ucraniano|ukraina|ukrainian|ukrainieciu|"
     "ukrainien|ukrainisch|ukrainsk|ukrainska|ukrainski|ukrainu|ukrajincina|ukrajinscina|"
     "ukrajinski|ukrajinstina|ukran|ukraynaca|ukren|ουκρανικα|украински|украинскии|украінська|"},
    {"ur", "|ourdou|urdcina|urdski|urdstina|urdu|urduis|urdujscina|ουρντου|урду|"},
    {"vi", "|vietnam|vietnamcina|vietnamees|vietnamese|vietnamesisch|vietnamesisk|vietnamesiska|"
           "vietnameza|vietnami|vietnamieciu|vietnamien|vietnamita|vietnamscina|vietnamstina|"
           "vijetnamski|vitneaimis|vjetnamiesu|vjetnamiz|wietnamski|βιετναμικα|виетнамски|"},
    {"zh", "|chinees|chines|chinese|chinesisch|chineza|chino|chinois|chinski|cince|cinese|ciniz|"
           "cinstina|hiina|kiina|kinai|kinesisk|kinesiska|kineski|kiniesu|kinu|kitajscina|sinis|"
           "xines|κινεζικα|китаиски|китаискии|китаиська|中 文|"},
};

/* As the page shows them (`kind.*` in node/web/i18n). */
static const struct value kinds[] = {
    {"service",
     "|dienst|dienste|diensten|pakalpojums|palvelu|palvelut|paslauga|seirbhis|service|services|"
     "servicio|servicios|serviciu|servico|servizi|servizio|servizz|sluzba|sluzby|storitev|"
     "szolgaltatas|szolgaltatasok|teenus|tjanst|tjanster|tjeneste|usluga|uslugi|υπηρεσια|услуга|"},
    {"data service",
     "|adatszolgaltatas|andmeteenus|data "
     "service|datadienst|datapalvelu|datatjanst|datatjeneste|datendienst|datova sluzba|datu "
     "pakalpojums|duomenu paslauga|podatkovna storitev|podatkovna usluga|seirbhis sonrai|service "
     "de donnees|servicio de datos|serviciu de date|servico de dados|servizio di dati|servizz ta "
     "data|usluga danych|υπηρεσια δεδομενων|услуга за данни|"},
    {"dataset",
     "|adatkeszlet|andmestik|conjunto de dados|conjunto de datos|conjuntos de datos|data set|data "
     "sets|datamangd|datamangder|datasaet|dataset|datasets|datensatz|datensatze|datova sada|datove "
     "sady|datu kopa|duomenu rinkinys|insiemi di dati|jeu de donnees|jeux de donnees|nabor "
     "podatkov|set de date|set di dati|sett ta data|skup podataka|subor udajov|tacar "
     "sonrai|tietoaineisto|tietoaineistot|zbior danych|zbiory danych|συνολο δεδομενων|набор от "
     "данни|"},
    {"participant", "|dalibnieks|dalyvis|deelnemer|deltagare|deltager|osaleja|osallistuja|"
                    "partecipant|partecipante|participant|participante|rannphairti|resztvevo|"
                    "sudionik|teilnehmer|ucastnik|uczestnik|udelezenec|συμμετεχων|участник|"},
    {"resource", "|acmhainn|eroforras|hulpbron|isteklius|recurso|resource|ressource|ressurss|"
                 "resurs|resursa|resurss|resurssi|risorsa|rizorsa|vir|zasob|zdroj|ποροσ|ресурс|"},
    {"compliance",
     "|atbilstiba|atitiktis|comhlionadh|compliance|conformidad|conformidade|conformita|"
     "conformitate|conformite|conformiteit|konformita|konformitat|megfeleloseg|nouetele "
     "vastavus|overholdelse af regler|regelefterlevnad|shoda s pravidly|skladnost|sulad s "
     "pravidlami|uskladenost|vaatimustenmukaisuus|zgodnosc|συμμορφωση|съответствие|"},
    {"credential",
     "|apliecinajums|atestat|attest|attestation|attestato|credencial|credential|dintiur|igazolas|"
     "intyg|kredenzjali|liudijimas|nachweis|osvedcenie|poswiadczenie|potrdilo|potvrda|potvrzeni|"
     "todistus|tunnistus|διαπιστευτηριο|удостоверение|"},
    {"other", "|altceva|altro|anderes|andet|annat|autre|cits|drugo|egyeb|eile|ine|inne|jine|kita|"
              "muu|ohrajn|ostalo|other|otro|outro|overig|αλλο|друго|"},
    {"did",
     "|aitheantas did|azonosito did|did|identidad did|identidade did|identita did|identitat "
     "did|identitate did|identite did|identiteet did|identiteetti did|identiteit did|identitet "
     "did|identiteta did|identity did|tapatybe did|tozsamosc did|ταυτοτητα did|самоличност did|"},
};
enum {
    LANGUAGES = sizeof languages / sizeof languages[0],
    KINDS = sizeof kinds / sizeof kinds[0],
};

static const char *find(const struct value *list, size_t count, struct fc_span text)
{
    char name[FC_LISTED_NAME_BYTES];
    bool is_name = fc_listed_name(text, name);
    for (size_t i = 0; is_name && i < count; i++)
        if (strstr(list[i].names, name))
            return list[i].code;
    return NULL;
}

const char *fc_language_named(struct fc_span text)
{
    return find(languages, LANGUAGES, text);
}

const char *fc_kind_named(struct fc_span text)
{
    return find(kinds, KINDS, text);
}

const char *fc_value_names(size_t number)
{
    if (number < LANGUAGES)
        return languages[number].names;
    return number < LANGUAGES + KINDS ? kinds[number - LANGUAGES].names : NULL;
}
