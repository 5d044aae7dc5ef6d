#include "store/model/document/country.h"

#include <pthread.h>
#include <string.h>

#include "store/model/document/text.h"
#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

/* Names are folded (fc_fold), each between two bars; their order does not matter. */
struct country {
    char alpha2[3], alpha3[4];
    const char *names;
};
static const struct country countries[] = {
    {"AD", "AND", "|andora|andorra|andorre|ανδορα|андора|андорра|"},
    {"AE", "ARE",
     "|aontas na neimiriochtai arabacha|apvienotie arabu emirati|araabia "
     "uhendemiraadid|arabiemiirikunnat|de forenede arabiske emirater|egyesult arab "
     "emirsegek|emirados arabes unidos|emiratele arabe unite|emirati arabi uniti|emiratos arabes "
     "unidos|emirats arabes unis|forenade arabemiraten|jungtiniai arabu emyratai|l-emirati gharab "
     "maghquda|spojene arabske emiraty|ujedinjeni arapski emirati|united arab emirates|vereinigte "
     "arabische emirate|verenigde arabische emiraten|zdruzeni arabski emirati|zjednoczone emiraty "
     "arabskie|ηνωμενα αραβικα εμιρατα|обединени арабски емирства|"},
    {"AF", "AFG",
     "|afeganistao|afganistan|afganistana|afganistanas|afganisztan|afghanistan|an "
     "afganastain|l-afganistan|αφγανισταν|афганистан|"},
    {"AG", "ATG",
     "|antigua & barbuda|antigua a barbuda|antigua agus barbuda|antigua e barbuda|antigua en "
     "barbuda|antigua es barbuda|antigua i barbuda|antigua ja barbuda|antigua och barbuda|antigua "
     "og barbuda|antigua si barbuda|antigua u barbuda|antigua und barbuda|antigua y "
     "barbuda|antigua-et-barbuda|antigva i barbuda|antigva in barbuda|antigva ir barbuda|antigva "
     "un barbuda|αντιγκουα και μπαρμπουντα|антигуа и барбуда|"},
    {"AI", "AIA", "|angaile|angilija|angilja|anguila|anguilla|angvila|ανγκουιλα|ангуила|"},
    {"AL", "ALB",
     "|albaania|albania|albanie|albanien|albanija|albansko|an "
     "albain|arnavutluk|l-albanija|shqiperi|αλβανια|албания|албанија|албанія|"},
    {"AM", "ARM",
     "|an "
     "airmein|armeenia|armeni|armenia|armenie|armenien|armenija|armensko|ermenistan|jermenija|l-"
     "armenja|ormenyorszag|αρμενια|армения|вірменія|ерменија|јерменија|"},
    {"AO", "AGO", "|angola|l-angola|αγκολα|ангола|"},
    {"AQ", "ATA",
     "|antarctica|antarctique|antarktida|antarktika|antarktis|antarktisz|antarktyda|antartaice|"
     "antartida|antartide|l-antartika|ανταρκτικη|антарктика|"},
    {"AR", "ARG",
     "|an "
     "airgintin|argentiina|argentina|argentine|argentinie|argentinien|argentyna|l-argentina|"
     "αργεντινη|аржентина|"},
    {"AS", "ASM",
     "|ameerika samoa|american samoa|americka samoa|amerikaans-samoa|amerikai szamoa|amerikan "
     "samoa|amerikanisch-samoa|amerikansk samoa|amerikanska samoa|amerikos samoa|ameriska "
     "samoa|asv samoa|is-samoa amerikana|samo mheiricea|samoa americaines|samoa americana|samoa "
     "americane|samoa amerykanskie|αμερικανικη σαμοα|американска самоа|"},
    {"AT", "AUT",
     "|an "
     "ostair|austri|austria|austrija|austurriki|ausztria|autriche|avstrija|avusturya|awstria|"
     "eistraich|itavalta|l-awstrija|oostenrijk|osterreich|osterrike|ostrig|rakousko|rakusko|"
     "republic of austria|republik osterreich|αυστρια|австрия|австрија|австрія|аустрија|"},
    {"AU", "AUS",
     "|an "
     "astrail|astralia|austraalia|australi|australia|australie|australien|australija|ausztralia|"
     "avstralija|avustralya|awstralia|l-awstralja|αυστραλια|австралия|австралија|австралія|"
     "аустралија|"},
    {"AW", "ABW", "|aruba|αρουμπα|аруба|"},
    {"AX", "ALA",
     "|ahvenamaa|ahvenanmaa|aland|aland adalari|aland "
     "islands|aland-szigetek|alandinselen|alandinseln|alandseyjar|alandski otoci|alandski "
     "otoki|alandu salos|alandy|il-gzejjer aland|iles aland|ilhas aland|illas aland|illes "
     "aland|insulele aland|ishujt alande|islas aland|isole aland|oileain aland|olandes "
     "salas|olandska ostrva|wyspy alandzkie|ynysoedd aland|νησοι ολαντ|аландські острови|оландска "
     "острва|оландски острови|"},
    {"AZ", "AZE",
     "|acerbaixan|an "
     "asarbaiseain|aserbaidschan|aserbaidsjan|aserbaidzaan|aserbaijan|aserbajdsjan|azerbaidjan|"
     "azerbaidzan|azerbaidzana|azerbaidzanas|azerbaigian|azerbaijan|azerbaijao|azerbaiyan|"
     "azerbajdzan|azerbajdzjan|azerbajdzsan|azerbajxhan|azerbaycan|azerbeidzjan|azerbejdzan|l-"
     "azerbajgan|αζερμπαιτζαν|азербаиджан|азербејџан|"},
    {"BA", "BIH",
     "|an bhoisnia agus an heirseagaivein|bosna a hercegovina|bosna i hercegovina|bosna in "
     "hercegovina|bosna-hersek|bosnia|bosnia & herzegovina|bosnia a herzegovina|bosnia e "
     "hercegovina|bosnia e herzegovina|bosnia ed erzegovina|bosnia i hercegovina|bosnia i "
     "hercegowina|bosnia ja hertsegoviina|bosnia ja hertsegovina|bosnia og hersegovina|bosnia si "
     "hertegovina|bosnia y herzegovina|bosnia-hercegovina|bosnia-herzegovina|bosnie en "
     "herzegovina|bosnie-herzegovine|bosnien an herzegowina|bosnien och hercegovina|bosnien und "
     "herzegowina|bosnien-hercegovina|bosnija ir hercegovina|bosnija un "
     "hercegovina|bosnje-hercegovine|bosznia-hercegovina|il-boznija-herzegovina|βοσνια - "
     "ερζεγοβινη|босна и херцеговина|боснія і герцеговина|"},
    {"BB", "BRB", "|barbade|barbados|barbadosa|barbadosas|μπαρμπειντοσ|барбадос|"},
    {"BD", "BGD",
     "|an "
     "bhanglaideis|banglades|bangladesa|bangladesas|bangladesch|bangladesh|bangladesz|il-"
     "bangladesh|μπανγκλαντεσ|бангладеш|"},
    {"BE", "BEL",
     "|an "
     "bheilg|belcika|belgia|belgica|belgicko|belgie|belgien|belgija|belgika|belgio|belgique|"
     "belgium|belgjike|belsch|belxica|gwlad belg|il-belgju|βελγιο|белгия|белгија|бельгія|"},
    {"BF", "BFA",
     "|buircine faso|burkina fasas|burkina faso|burkinafaso|burquina faso|il-burkina "
     "faso|μπουρκινα φασο|буркина фасо|"},
    {"BG", "BGR",
     "|an "
     "bhulgair|bolgarija|bugarska|bulgaaria|bulgaria|bulgarie|bulgarien|bulgarija|bulgarije|"
     "bulgaristan|bulharsko|bullgari|bwlgaria|il-bulgarija|βουλγαρια|болгарія|бугарија|бугарска|"
     "българия|"},
    {"BH", "BHR",
     "|bahrain|bahrajn|bahrein|bahreina|bahreinas|bairein|barein|il-bahrain|μπαχρειν|бахреин|"},
    {"BI", "BDI", "|an bhuruin|burundi|burundija|burundis|il-burundi|μπουρουντι|бурунди|"},
    {"BJ", "BEN", "|beinin|benin|benina|beninas|il-benin|μπενιν|бенин|"},
    {"BL", "BLM",
     "|s:t barthelemy|saint barthelemy|saint-barthelemy|san bartolome|sao bartolomeu|sen "
     "bartelemi|senbartelmi|st. barthelemy|svaty bartolomej|sveti bartolomej|αγιοσ "
     "βαρθολομαιοσ|сен бартелеми|"},
    {"BM", "BMU",
     "|beirmiuda|bermuda|bermudas|bermudes|bermudi|bermudu salas|bermudy|βερμουδεσ|бермудски "
     "острови|"},
    {"BN", "BRN",
     "|bruine|brunei|brunei darussalam|brunej|bruneja|brunejus|il-brunei|μπρουνει|брунеи "
     "даруссалам|"},
    {"BO", "BOL",
     "|an bholaiv|boliivia|bolivia|bolivie|bolivien|bolivija|boliwia|il-bolivja|βολιβια|боливия|"},
    {"BQ", "BES",
     "|an isiltir chairibeach|caraibi olandesi|caribbean netherlands|caribe neerlandes|caribisch "
     "nederland|de tidligere nederlandske antiller|holland karib-terseg|in-netherlands "
     "tal-karibew|insulele caraibe olandeze|karibian alankomaat|karibische niederlande|karibiska "
     "nederlanderna|karibske holandsko|karibske nizozemsko|karibu nyderlandai|kariibi "
     "madalmaad|karipski otoci nizozemske|niderlandes karibu salas|niderlandy "
     "karaibskie|nizozemski karibi|paises baixos caribenhos|pays-bas caribeens|ολλανδια "
     "καραιβικησ|карибска нидерландия|"},
    {"BR", "BRA",
     "|an "
     "bhrasail|brasiilia|brasil|brasile|brasilia|brasilien|brazil|brazilia|brazilie|brazilija|"
     "brazylia|bresil|brezilya|il-brazil|βραζιλια|бразил|бразилия|бразилія|"},
    {"BS", "BHS",
     "|bahama|bahama-szigetek|bahamas|bahama’s|bahami|bahamos|bahamu salas|bahamy|il-bahamas|na "
     "bahamai|μπαχαμεσ|бахамски острови|"},
    {"BT", "BTN", "|an bhutain|bhoutan|bhutan|butan|butana|butanas|butao|il-bhutan|μπουταν|бутан|"},
    {"BV", "BVT",
     "|bouvet island|bouvet-sziget|bouveteiland|bouvetinsel|bouvetoen|bouveton|bouvetov "
     "ostrov|bouvetov otok|bouvetuv ostrov|bouvet’ saar|bouvet’nsaari|buve sala|gzira bouvet|ile "
     "bouvet|ilha bouvet|insula bouvet|isla bouvet|isola bouvet|oilean bouvet|otok bouvet|wyspa "
     "bouveta|νησοσ μπουβε|остров буве|"},
    {"BW", "BWA",
     "|an bhotsuain|bocvana|botsuana|botsvana|botswana|il-botswana|μποτσουανα|ботсвана|"},
    {"BY", "BLR",
     "|an "
     "bhealaruis|baltarusija|baltkrievija|belarus|belarusz|belarws|belorusija|belorusko|bialorus|"
     "bielorrusia|bielorrussia|bielorusko|bielorussia|bielorussie|bjellorusi|bjelorusija|hvita-"
     "russland|il-belarussja|valgevene|valko-venaja|waissrussland|λευκορωσια|беларус|белорусија|"
     "білорусь|"},
    {"BZ", "BLZ", "|an bheilis|belice|beliza|belizas|belize|il-belize|μπελιζ|белиз|"},
    {"CA", "CAN", "|canada|ceanada|il-kanada|kanada|καναδασ|канада|"},
    {"CC", "CCK",
     "|cocos (keeling) islands|cocos islands|cocoseilanden|cocosoerne|gzejjer cocos (keeling)|iles "
     "cocos|ilhas cocos (keeling)|insulele cocos (keeling)|islas cocos|isole cocos "
     "(keeling)|kokosinseln|kokosoarna|kokosove ostrovy|kokosovi (keelingovi) otoci|kokosovi "
     "otoki|kokosu (kilinga) salas|kokosu (kilingo) salos|kokusz "
     "(keeling)-szigetek|kookossaared|kookossaaret (keelingsaaret)|oileain cocos (keeling)|wyspy "
     "kokosowe|νησοι κοκοσ (κιλινγκ)|кокосови острови (острови киилинг)|"},
    {"CD", "COD",
     "|congo - kinshasa|congo-kinshasa|demokraticna republika kongo|demokratyczna republika "
     "konga|ir-repubblika demokratika tal-kongo|kongas-kinsasa|kongo (kinsasa)|kongo - "
     "kinshasa|kongo dv|kongo – kinshasa|kongo-kinshasa|kongon demokraattinen tasavalta|konzska "
     "demokraticka republika|poblacht dhaonlathach an chongo|republica democratica del "
     "congo|κονγκο - κινσασα|конго (киншаса)|"},
    {"CF", "CAF",
     "|centraal-afrikaanse republiek|central african republic|centralafrikanska "
     "republiken|centralafrikas republika|centrines afrikos respublika|den centralafrikanske "
     "republik|ir-repubblika centru-afrikana|kesk-aafrika vabariik|keski-afrikan "
     "tasavalta|kozep-afrikai koztarsasag|poblacht na hafraice lair|repubblica "
     "centrafricana|republica centrafricana|republica centro-africana|republica "
     "centroafricana|republika srodkowoafrykanska|republique centrafricaine|srednjeafriska "
     "republika|srednjoafricka republika|stredoafricka republika|zentralafrikanische "
     "republik|κεντροαφρικανικη δημοκρατια|централноафриканска република|"},
    {"CG", "COG",
     "|congo|congo - brazzaville|congo-brazzaville|il-kongo - "
     "brazzaville|kongas-brazavilis|kongo|kongo (brazavila)|kongo - brazzaville|kongo "
     "vabariik|kongo – brazzaville|kongo-brazzaville|kongon tasavalta|konzska republika|republica "
     "do congo|κονγκο - μπραζαβιλ|конго (бразавил)|"},
    {"CH", "CHE",
     "|an "
     "eilveis|elvetia|isvicre|l-izvizzera|schwaiz|schweiz|suica|suissa|suisse|suitza|suiza|svajc|"
     "svajcarska|svajciarsko|sveicarija|sveice|sveits|sveitsi|svica|svicarska|sviss|svizzera|"
     "svycarsko|swiss confederation|switzerland|szwajcaria|y "
     "swistir|zvicer|zwitserland|ελβετια|швајцарија|швајцарска|швеицария|швеицарія|"},
    {"CI", "CIV",
     "|costa do marfim|costa d’avorio|cote d'ivoire|cote d’ivoire|dramblio kaulo "
     "krantas|elefantcsontpart|elevandiluurannik|elfenbenskusten|elfenbenskysten|il-kosta "
     "tal-avorju|ivoorkust|kotdivuara|norsunluurannikko|obala bjelokosti|pobrezi "
     "slonoviny|pobrezie slonoviny|slonokoscena obala|ακτη ελεφαντοστου|кот д’ивоар|"},
    {"CK", "COK",
     "|cook islands|cook-szigetek|cookeilanden|cooki "
     "saared|cookinsaaret|cookinseln|cookoarna|cookoerne|cookove ostrovy|cookovi otoci|cookovi "
     "otoki|cookovy ostrovy|gzejjer cook|iles cook|ilhas cook|insulele cook|islas cook|isole "
     "cook|kuka salas|kuko salos|oileain cook|wyspy cooka|νησοι κουκ|острови кук|"},
    {"CL", "CHL", "|an tsile|chile|chili|cile|ic-cili|tsiili|χιλη|чили|"},
    {"CM", "CMR",
     "|camaroes|camarun|cameroon|cameroun|camerun|il-kamerun|kameroen|kamerun|kameruna|kamerunas|"
     "καμερουν|камерун|"},
    {"CN", "CHN",
     "|an "
     "tsin|china|chine|chiny|cin|cina|hiina|ic-cina|kiina|kina|kine|kinija|kitajska|tsieina|txina|"
     "xina|κινα|кина|китаи|"},
    {"CO", "COL",
     "|an "
     "choloim|colombia|colombie|columbia|il-kolombja|kolumbia|kolumbie|kolumbien|kolumbija|"
     "κολομβια|колумбия|"},
    {"CR", "CRI",
     "|costa rica|costa rice|il-costa rica|kosta rika|kostarika|kostaryka|κοστα ρικα|коста рика|"},
    {"CU", "CUB", "|cuba|kuba|kuuba|κουβα|куба|"},
    {"CV", "CPV",
     "|cabo verde|cap-vert|cape verde|capo verde|capul verde|kaapverdie|kaboverde|kap "
     "verde|kapverdy|poblacht cabo verde|republika zielonego przyladka|roheneemesaared|zaliasis "
     "kysulys|zelenortska republika|zelenortski otoki|zold-foki koztarsasag|πρασινο ακρωτηριο|кабо "
     "верде|"},
    {"CW", "CUW", "|curacao|curaso|curazao|kirasao|kiurasao|κουρασαο|кюрасао|"},
    {"CX", "CXR",
     "|bozicni otok|christmas island|christmaseiland|il-gzira christmas|ile christmas|ilha "
     "christmas|insula christmas|isla de navidad|isola "
     "christmas|joulusaar|joulusaari|juleoen|julon|kaledu sala|karacsony-sziget|oilean na "
     "nollag|vanocni ostrov|vianocny ostrov|weihnachtsinsel|wyspa bozego narodzenia|ziemsvetku "
     "sala|νησοσ των χριστουγεννων|остров рождество|"},
    {"CY", "CYP",
     "|an "
     "chipir|chipre|chypre|cipar|ciper|cipro|cipru|ciprus|cypern|cypr|cyprus|kibris|kipar|kipra|"
     "kipras|kupros|kypr|kypros|kypur|qipro|xipre|zipre|zypern|κυπροσ|кипар|кипър|кіпр|"},
    {"CZ", "CZE",
     "|an tseicia|cechia|cehia|cehija|ceki|cekija|cekya|ceska|ceska "
     "republika|cesko|chequia|csehorszag|czech republic|czechia|czechy|ir-repubblika "
     "ceka|republique tcheque|tchequia|tchequie|tekkland|tjeckien|tjekkiet|tschechien|tschechische "
     "republik|tsehhi|tsekki|tsiecia|tsjechie|tsjekkia|txekia|txequia|τσεχια|чехия|чехія|чешка|"},
    {"DE", "DEU",
     "|alemana|alemanha|alemania|alemanya|allemagne|almanya|an ghearmain|bundesrepublik "
     "deutschland|daitschland|deutschland|duitsland|federal republic of "
     "germany|germania|germany|gjermani|il-germanja|nemacka|nemcija|nemecko|nemetorszag|niemcy|"
     "njemacka|saksa|saksamaa|tyskland|vacija|vokietija|yr "
     "almaen|þyskaland|γερμανια|германия|германија|немачка|німеччина|"},
    {"DJ", "DJI",
     "|djibouti|djibuti|dschibuti|dzibuti|dzibutija|dzibutis|dzibutsko|dzsibuti|gibuti|il-djibouti|"
     "yibuti|τζιμπουτι|джибути|"},
    {"DK", "DNK",
     "|an "
     "danmhairg|danemarca|danemark|dania|danija|danimarca|danimarka|danimarke|danmark|danmork|"
     "danska|dansko|denemarken|denmarc|denmark|dinamarca|id-danimarka|taani|tanska|δανια|дания|"
     "данска|данія|"},
    {"DM", "DMA", "|doiminice|dominica|dominika|dominique|ντομινικα|доминика|"},
    {"DO", "DOM",
     "|an phoblacht dhoiminiceach|den dominikanske republik|dominicaanse republiek|dominican "
     "republic|dominikaani vabariik|dominikaaninen tasavalta|dominikai "
     "koztarsasag|dominikana|dominikanische republik|dominikanska republika|dominikanska "
     "republiken|dominikos respublika|ir-repubblika dominicana|repubblica dominicana|republica "
     "dominicana|republique dominicaine|δομινικανη δημοκρατια|доминиканска република|"},
    {"DZ", "DZA",
     "|algeria|algerie|algerien|algeriet|algerije|algieria|alzeeria|alzir|alzirija|alzirsko|"
     "alzyras|an ailgeir|argelia|l-algerija|αλγερια|алжир|"},
    {"EC", "ECU",
     "|eacuador|ecuador|ekvador|ekvadora|ekvadoras|ekwador|equador|equateur|l-ekwador|ισημερινοσ|"
     "еквадор|"},
    {"EE", "EST",
     "|an "
     "eastoin|eesti|eistland|estija|estland|estoni|estonia|estonie|estonija|estonsko|estonya|"
     "esztorszag|igaunija|l-estonja|viro|εσθονια|естония|естонија|естонія|"},
    {"EG", "EGY",
     "|agypten|an "
     "eigipt|egipat|egipt|egiptas|egipte|egipto|egiptus|egito|egitto|egjipt|egyiptom|egypt|"
     "egyptaland|egypte|egypten|egypti|exipto|l-egittu|misir|yr "
     "aifft|αιγυπτοσ|египат|египет|єгипет|"},
    {"EH", "ESH",
     "|an sahara thiar|is-sahara "
     "tal-punent|laane-sahara|lansi-sahara|nyugat-szahara|rietumsahara|saara ocidental|sahara "
     "occidental|sahara occidentala|sahara occidentale|sahara zachodnia|vakaru "
     "sachara|vastsahara|vestsahara|westelijke sahara|western sahara|westsahara|zahodna "
     "sahara|zapadna sahara|zapadni sahara|δυτικη σαχαρα|западна сахара|"},
    {"ER", "ERI",
     "|an eiritre|eritrea|eritreea|eritreia|eritreja|erythree|erytrea|l-eritrea|ερυθραια|еритрея|"},
    {"ES", "ESP",
     "|an "
     "spainn|espagne|espainia|espana|espanha|espanja|espanya|hispaania|hiszpania|ispanija|ispanya|"
     "kingdom of spain|reino de "
     "espana|sbaen|spagna|spain|spanelsko|spania|spanielsko|spanien|spanija|spanja|spanje|"
     "spanjolska|spann|spanyolorszag|ισπανια|испания|шпанија|іспанія|"},
    {"ET", "ETH",
     "|an "
     "aetoip|athiopien|ethiopia|ethiopie|etioopia|etiopia|etiopie|etiopien|etiopija|l-etjopja|"
     "αιθιοπια|етиопия|"},
    {"EU", "EUR",
     "|an taontas eorpach|den europaeiske union|eiropas savieniba|euroopa liit|euroopan "
     "unioni|europai unio|europaische union|europe|european union|europeiska unionen|europese "
     "unie|europos sajunga|europska unia|europska unija|evropska unie|evropska unija|unia "
     "europejska|uniao europeia|union europea|union europeenne|unione europea|uniunea "
     "europeana|unjoni ewropea|ευρωπαικη ενωση|европеиски съюз|"},
    {"FI", "FIN",
     "|an "
     "fhionlainn|finland|finlanda|finlande|finlandia|finlandiya|finnland|finnorszag|finska|finsko|"
     "il-finlandja|somija|soome|suomi|suomija|y ffindir|φινλανδια|финландия|финска|фінляндія|"},
    {"FJ", "FJI", "|fidji|fidschi|fidsi|fidzi|fidzis|fidzsi|figi|fiji|fiyi|φιτζι|фиджи|"},
    {"FK", "FLK",
     "|falkland islands|falkland-szigetek|falklandeilanden|falklandi "
     "saared|falklandinsaaret|falklandinseln|falklandske ostrovy|falklandski otoci|falklandski "
     "otoki|falklandsoarna|falklandsoerne|falklandy|folklando salos|folklenda salas|il-gzejjer "
     "falkland|iles malouines|ilhas malvinas|insulele falkland|islas malvinas|isole "
     "falkland|oileain fhaclainne|νησοι φοκλαντ|фолкландски острови|"},
    {"FM", "FSM",
     "|an "
     "mhicrineis|il-mikronezja|micronesia|micronesie|micronezia|mikroneesia|mikronesia|mikronesie|"
     "mikronesien|mikronezia|mikronezija|mikronezja|μικρονησια|микронезия|"},
    {"FO", "FRO",
     "|faari saared|faereyjar|faeroer|faeroerne|faeroyene|faerske ostrovy|fareru "
     "salos|faroarna|faroe adalari|faroe islands|faroe uharteak|faroer|farsaaret|farska "
     "ostrva|farski otoci|feroer szigetek|ferski otoki|feru salas|il-gzejjer faeroe|iles "
     "feroe|ilhas faroe|illas feroe|illes feroe|insulele feroe|ishujt faroe|islas feroe|isole faer "
     "oer|oileain fharo|wyspy owcze|ynysoedd ffaro|νησοι φεροεσ|фарерські острови|фарска "
     "острва|фарски острови|фарьорски острови|"},
    {"FR", "FRA",
     "|an "
     "fhrainc|ffrainc|frakkland|franca|france|francia|franciaorszag|francie|francija|francja|"
     "francuska|francuzsko|frankraich|frankreich|frankrig|frankrijk|frankrike|fransa|franta|"
     "frantzia|franza|french republic|prancuzija|prantsusmaa|ranska|republique "
     "francaise|γαλλια|франция|франција|француска|франція|"},
    {"GA", "GAB", "|an ghabuin|gabao|gabon|gabona|gabonas|gabun|il-gabon|γκαμπον|габон|"},
    {"GB", "GBR",
     "|an riocht aontaithe|apvienota karaliste|birlesik "
     "krallik|bk|bretland|britannia|du|eb|egyesult kiralysag|england|erresuma batua|gb|great "
     "britain|groussbritannien|ir-renju unit|iso-britannia|jk|jungtine karalyste|mb|mbreteria e "
     "bashkuar|northern ireland|r.-u.|ra|regatul unit|regne unit|regno unito|reino "
     "unido|royaume-uni|ru|scotland|spojene kralovstvi|spojene "
     "kralovstvo|storbritannia|storbritannien|u.k.|uhendkuningriik|ujedinjeno "
     "kraljevstvo|uk|united kingdom|vereinigtes konigreich|verenigd koninkrijk|vk|wales|wielka "
     "brytania|wlk. bryt.|y deyrnas unedig|zdruzeno kraljestvo|zk|ηβ|ηνωμενο βασιλειο|велика "
     "британія|обединеното кралство|обединето кралство|ок|ук|уједињено краљевство|"},
    {"GD", "GRD", "|granada|greanada|grenada|grenade|γρεναδα|гренада|"},
    {"GE", "GEO",
     "|an "
     "tseoirsia|georgia|georgie|georgien|gjeorgji|gruusia|gruzia|gruzie|gruzija|gruzinsko|gruzja|"
     "gurcistan|il-georgia|xeorxia|γεωργια|грузия|грузија|грузія|"},
    {"GF", "GUF",
     "|francia guyana|francijas gviana|francoska gvajana|francouzska guyana|francuska "
     "gijana|francuzska guyana|frans-guyana|fransk guyana|franska "
     "guyana|franzosisch-guayana|french guiana|guain na fraince|guayana francesa|guiana "
     "francesa|gujana francuska|guyana francese|guyana franceza|guyane francaise|il-guyana "
     "franciza|prancuzijos gviana|prantsuse guajaana|ranskan guayana|γαλλικη γουιανα|френска "
     "гвиана|"},
    {"GG", "GGY",
     "|geansai|gernsej|gernsija|gernsis|gernzi|guernesey|guernsey|ynys y "
     "garn|γκερνζι|гернзи|гернсі|гърнзи|"},
    {"GH", "GHA", "|gana|ghana|il-ghana|γκανα|гана|"},
    {"GI", "GIB",
     "|cebelitarik|gibilta|gibilterra|gibraltar|gibraltaras|gibraltars|giobraltar|gjibraltar|"
     "xibraltar|γιβραλταρ|гибралтар|гібралтар|"},
    {"GL", "GRL",
     "|an "
     "ghraonlainn|graenland|greenland|grenland|grenlande|grenlandia|grenlandija|groenland|"
     "groenlanda|groenlandia|gronland|gronlanti|gronsko|groonimaa|yr ynys "
     "las|γροιλανδια|гренланд|гренландия|гренландія|"},
    {"GM", "GMB", "|an ghaimbia|gambia|gambie|gambija|il-gambja|γκαμπια|гамбия|"},
    {"GN", "GIN",
     "|an ghuine|guine|guinea|guinee|guineea|gvineja|gwinea|il-guinea|γουινεα|гвинея|"},
    {"GP", "GLP",
     "|guadaluip|guadalupa|guadalupe|guadeloupe|guadelupa|gvadelup|gvadelupa|gwadelupa|γουαδελουπη|"
     "гваделупа|"},
    {"GQ", "GNQ",
     "|aekvatorialguinea|an ghuine "
     "mheanchiorclach|aquatorialguinea|egyenlitoi-guinea|ekvatoriaal-guinea|ekvatoriala "
     "gvineja|ekvatorialguinea|ekvatorialna gvineja|ekvatorska "
     "gvineja|equatoriaal-guinea|equatorial guinea|guine equatorial|guinea ecuatorial|guinea "
     "equatoriale|guinee equatoriale|guineea ecuatoriala|gwinea rownikowa|il-guinea "
     "ekwatorjali|paivantasaajan guinea|pusiaujo gvineja|rovnikova guinea|ισημερινη "
     "γουινεα|екваториална гвинея|"},
    {"GR", "GRC",
     "|an "
     "ghreig|ellada|gorogorszag|graekenland|graikija|grcija|grcka|grece|grecia|grecja|grecko|"
     "greece|grekland|greqi|grezia|griechenland|griekenland|griekija|griicheland|grikkland|gwlad "
     "groeg|hellas|hellenic "
     "republic|il-grecja|kreeka|kreikka|recko|yunanistan|ελλαδα|греція|грција|грчка|гърция|"},
    {"GS", "SGS",
     "|an tseoirsia theas agus oileain sandwich theas|deli-georgia es "
     "deli-sandwich-szigetek|dienviddzordzija un dienvidsendvicu salas|etela-georgia ja etelaiset "
     "sandwichinsaaret|georgia de sud si insulele sandwich de sud|georgia del sud e sandwich "
     "australi|georgia poludniowa i sandwich poludniowy|georgie du sud-et-les iles sandwich du "
     "sud|il-georgia tan-nofsinhar u l-gzejjer sandwich tan-nofsinhar|ilhas georgia do sul e "
     "sandwich do sul|islas georgia del sur y sandwich del sur|jizni georgie a jizni sandwichovy "
     "ostrovy|juzna georgia a juzne sandwichove ostrovy|juzna georgia i otoci juzni sandwich|juzna "
     "georgia in juzni sandwichevi otoki|louna-georgia ja louna-sandwichi saared|pietu dzordzija "
     "ir pietu sandvico salos|south georgia & south sandwich islands|south georgia og de sydlige "
     "sandwichoer|sudgeorgien und die sudlichen sandwichinseln|sydgeorgien och "
     "sydsandwichoarna|zuid-georgia en zuidelijke sandwicheilanden|νησοι νοτια γεωργια και νοτιεσ "
     "σαντουιτσ|южна джорджия и южни сандвичеви острови|"},
    {"GT", "GTM", "|guatamala|guatemala|gvatemala|gwatemala|il-gwatemala|γουατεμαλα|гватемала|"},
    {"GU", "GUM", "|guam|guama|guamas|gvam|γκουαμ|гуам|"},
    {"GW", "GNB",
     "|bisau gvineja|bissau-guinea|guine "
     "bissau|guine-bissau|guinea-bisau|guinea-bissau|guinee-bissau|guineea-bissau|gvineja "
     "bisau|gvineja bissau|gvineja-bisava|gwinea bissau|il-guinea-bissau|γουινεα "
     "μπισαου|гвинея-бисау|"},
    {"GY", "GUY", "|an ghuain|gajana|guiana|gujana|guyana|gvajana|il-guyana|γουιανα|гаяна|"},
    {"HK", "HKG",
     "|hong kong|hong kong sar china|hong kong, rae da china|hongkong|hongkong kkt|hongkong "
     "sar|hongkong sar van china|hongkong – kiinan erityishallintoalue|hongkong – oao "
     "ciny|hongkong – zao ciny|hongkongi erihalduspiirkond|ir-regjun amministrattiv specjali ta’ "
     "hong kong tar-repubblika tal-poplu tac-cina|kinas ipasas parvaldes apgabals honkonga|posebno "
     "upravno obmocje ljudske republike kitajske hongkong|pup hong kong kina|r.a.s. chinoise de "
     "hong kong|r.a.s. hong kong, china|rae de hong kong (china)|ras di hong kong|sainreigiun "
     "riarachain hong cong, daonphoblacht na sine|sar hongkong|sonderverwaltungsregion "
     "hongkong|sra hongkong (chiny)|ypatingasis administracinis kinijos regionas honkongas|χονγκ "
     "κονγκ εδπ κινασ|хонконг, сар на китаи|"},
    {"HM", "HMD",
     "|heard & mcdonald islands|heard en mcdonaldeilanden|heard island og mcdonald islands|heard "
     "ja mcdonaldinsaaret|heard und mcdonaldinseln|heard-sziget es mcdonald-szigetek|heardi ja "
     "mcdonaldi saared|heardon och mcdonaldoarna|heardov ostrov a macdonaldove ostrovy|heardov "
     "otok in mcdonaldovi otoki|hearduv ostrov a mcdonaldovy ostrovy|herda sala un makdonalda "
     "salas|herdo ir makdonaldo salos|il-gzejjer heard u l-gzejjer mcdonald|iles "
     "heard-et-macdonald|ilhas heard e mcdonald|insula heard si insulele mcdonald|islas heard y "
     "mcdonald|isole heard e mcdonald|oilean heard agus oileain mcdonald|otoci heard i "
     "mcdonald|wyspy heard i mcdonalda|νησοι χερντ και μακντοναλντ|острови хърд и макдоналд|"},
    {"HN", "HND", "|honduras|hondurasa|il-honduras|ονδουρα|хондурас|"},
    {"HR", "HRV",
     "|an "
     "chroit|chorvatsko|chorwacja|croacia|croatia|croatie|croazia|hirvatistan|horvaatia|horvatija|"
     "horvatorszag|hrvaska|hrvatska|il-kroazja|kroaci|kroatia|kroatie|kroatien|kroatija|kroazia|"
     "κροατια|хорватія|хрватска|хърватия|"},
    {"HT", "HTI", "|haiti|haitis|il-haiti|αιτη|хаити|"},
    {"HU", "HUN",
     "|an "
     "ungair|hongarije|hongria|hongrie|hungari|hungaria|hungary|hungria|hwngari|l-ungerija|"
     "macaristan|madarska|madarsko|madzarska|magyarorszag|ungari|ungaria|ungarija|ungarn|ungern|"
     "ungheria|ungverjaland|unkari|vengrija|wegry|ουγγαρια|мађарска|угорщина|унгария|унгарија|"},
    {"ID", "IDN",
     "|an "
     "indineis|indoneesia|indonesia|indonesie|indonesien|indonezia|indonezija|indonezja|l-"
     "indonezja|ινδονησια|индонезия|"},
    {"IE", "IRL",
     "|airija|eire|ierland|iirimaa|ireland|irija|irland|irlanda|irlande|irlandia|irlanti|irorszag|"
     "irska|irsko|iwerddon|l-irlanda|republic of ireland|ιρλανδια|ирландия|ирска|ірландія|"},
    {"IL", "ISR",
     "|iisrael|iosrael|israel|israele|israil|izrael|izraela|izraelis|ισραηλ|израел|ізраіль|"},
    {"IM", "IMN",
     "|ile de man|ilha de man|illa de man|insula man|ishulli i manit|isla de man|isle of man|isola "
     "di man|man|man adasi|man uhartea|man-sziget|mani saar|mansaari|menas sala|meno "
     "sala|mon|oilean mhanann|ostrov man|ostrvo man|otok man|wyspa man|ynys manaw|νησοσ του "
     "μαν|острво ман|остров ман|острів мен|"},
    {"IN", "IND",
     "|an "
     "india|hindistan|inde|indi|india|indie|indien|indija|indland|intia|l-indja|ινδια|индия|индија|"
     "індія|"},
    {"IO", "IOT",
     "|brit indiai-oceani terulet|britanski indijskooceanski teritorij|britansko ozemlje v "
     "indijskem oceanu|briti india ookeani ala|britisches territorium im indischen ozean|british "
     "indian ocean territory|brits indische oceaanterritorium|britske indickooceanske "
     "uzemi|britske indickooceanske uzemie|brittilainen intian valtameren alue|brittiska "
     "territoriet i indiska oceanen|brytyjskie terytorium oceanu indyjskiego|crioch aigean indiach "
     "na breataine|det britiske territorium i det indiske ocean|indijas okeana britu "
     "teritorija|indijos vandenyno britu sritis|teritoriul britanic din oceanul indian|territoire "
     "britannique de l'ocean indien|territoire britannique de l’ocean indien|territorio britanico "
     "del oceano indico|territorio britanico do oceano indico|territorio britannico dell’oceano "
     "indiano|βρετανικα εδαφη ινδικου ωκεανου|британска територия в индииския океан|"},
    {"IQ", "IRQ", "|an iaraic|iraak|irak|iraka|irakas|iraq|iraque|l-iraq|ιρακ|ирак|"},
    {"IR", "IRN", "|an iarain|ira|iraan|iran|irana|iranas|l-iran|ιραν|иран|"},
    {"IS", "ISL",
     "|an ioslainn|gwlad yr "
     "ia|iceland|ijsland|island|islanda|islande|islandia|islandija|islanti|izland|izlanda|l-"
     "izlanda|ισλανδια|исланд|исландия|ісландія|"},
    {"IT", "ITA",
     "|an "
     "iodail|itaalia|itali|italia|italie|italien|italija|italy|italya|l-italja|olaszorszag|"
     "repubblica italiana|taliansko|wlochy|yr eidal|ιταλια|италия|италија|італія|"},
    {"JE", "JEY",
     "|dzersija|dzersis|dzerzi|geirsi|jersey|xhersej|τζερζι|джерсі|джърси|џерзи|џерси|"},
    {"JM", "JAM", "|giamaica|iamaice|il-gamajka|jamaica|jamaika|jamaique|jamajka|τζαμαικα|ямаика|"},
    {"JO", "JOR",
     "|an "
     "iordain|giordania|il-gordan|iordania|jordaania|jordan|jordania|jordanie|jordanien|jordanija|"
     "jordansko|ιορδανια|иордания|"},
    {"JP", "JPN",
     "|an "
     "tseapain|giappone|il-gappun|jaapan|japan|japana|japani|japao|japo|japon|japoni|japonia|"
     "japonija|japonska|japonsko|japonya|xapon|ιαπωνια|япония|японія|јапан|јапонија|"},
    {"KE", "KEN", "|an cheinia|il-kenja|keenia|kena|kenia|kenija|kenya|quenia|κενυα|кения|"},
    {"KG", "KGZ",
     "|an "
     "chirgeastain|il-kirgizistan|kargazstan|kirghizistan|kirghizstan|kirgisia|kirgisistan|"
     "kirgistan|kirgizie|kirgizija|kirgizistan|kirgizisztan|kirgizsko|kirgizstana|kirguistan|"
     "korgozstan|kyrgyzstan|quirguistao|κιργισταν|киргизстан|"},
    {"KH", "KHM",
     "|an "
     "chamboid|cambodge|cambodgia|cambodia|cambodja|cambogia|camboja|camboya|il-kambodja|kambodja|"
     "kambodscha|kambodza|kambodzsa|καμποτζη|камбоджа|"},
    {"KI", "KIR", "|ciribeas|kiribati|kiribatis|quiribati|κιριμπατι|кирибати|"},
    {"KM", "COM",
     "|comoras|comore|comore-szigetek|comoren|comorerne|comores|comoros|komoorid|komorai|komoren|"
     "komorerna|komori|komorit|komoru salas|komory|oileain chomora|κομορεσ|коморски острови|"},
    {"KN", "KNA",
     "|s:t kitts och nevis|saint kitts e nevis|saint kitts en nevis|saint kitts es nevis|saint "
     "kitts i nevis|saint kitts ja nevis|saint kitts og nevis|saint kitts si nevis|saint kitts u "
     "nevis|saint-christophe-et-nieves|san criostoir-nimheas|san cristobal y nieves|sao cristovao "
     "e nevis|sent kitsas ir nevis|sentkitsa un nevisa|st. kitts & nevis|st. kitts und nevis|svaty "
     "kristof a nevis|svaty krystof a nevis|sveti kristof in nevis|sveti kristofor i nevis|σεν "
     "κιτσ και νεβισ|сеинт китс и невис|"},
    {"KP", "PRK",
     "|an choire thuaidh|corea del nord|corea del norte|coree du nord|coreea de nord|coreia do "
     "norte|eszak-korea|il-korea ta’ fuq|korea polnocna|noord-korea|nordkorea|north "
     "korea|pohja-korea|pohjois-korea|severna korea|severna koreja|severni korea|siaures "
     "koreja|sjeverna koreja|ziemelkoreja|βορεια κορεα|северна корея|"},
    {"KR", "KOR",
     "|an choire theas|corea del sud|corea del sur|corea do sur|coree du sud|coreea de sud|coreia "
     "do sul|de corea|del-korea|dienvidkoreja|etela-korea|guney kore|hego korea|il-korea "
     "t'isfel|il-korea t’isfel|jizni korea|juzna korea|juzna koreja|kore e jugut|korea "
     "poludniowa|louna-korea|pietu koreja|republic of korea|sor-korea|south "
     "korea|sudkorea|suður-korea|sydkorea|zuid-korea|νοτια κορεα|південна корея|южна корея|јужна "
     "кореја|"},
    {"KW", "KWT",
     "|cuait|il-kuwajt|koeweit|koweit|kuvait|kuvajt|kuveit|kuveita|kuveitas|kuwait|kuweit|kuwejt|"
     "κουβειτ|кувеит|"},
    {"KY", "CYM",
     "|cayman islands|caymanoarna|caymanoerne|caymansaaret|il-gzejjer cayman|iles caimans|ilhas "
     "cayman|insulele cayman|islas caiman|isole "
     "cayman|kaaimaneilanden|kaimaninseln|kaimanisaared|kaimanu salas|kaimanu "
     "salos|kajman-szigetek|kajmanie ostrovy|kajmanji otoki|kajmanske ostrovy|kajmanski "
     "otoci|kajmany|oileain cayman|νησοι κειμαν|каиманови острови|"},
    {"KZ", "KAZ",
     "|an "
     "chasacstain|cazaquistao|il-kazakistan|kasachstan|kasahstan|kasakhstan|kazachstan|"
     "kazachstanas|kazahstan|kazahstana|kazahsztan|kazajistan|kazakhstan|kazakistan|kazakstan|"
     "καζακσταν|казахстан|"},
    {"LA", "LAO", "|il-laos|laos|laosa|laosas|laosz|λαοσ|лаос|"},
    {"LB", "LBN",
     "|an liobain|il-libanu|lebanon|liban|libana|libanas|libano|libanon|liibanon|λιβανοσ|ливан|"},
    {"LC", "LCA",
     "|s:t lucia|saint lucia|sainte-lucie|santa lucia|sent lusija|sentlusija|sfanta lucia|st. "
     "lucia|svata lucia|svata lucie|sveta lucija|αγια λουκια|сеинт лусия|"},
    {"LI", "LIE",
     "|il-liechtenstein|lichtenstajnsko|lichtensteinas|lichtenstejnsko|lichtinstein|liechtenstein|"
     "lihtenshtajn|lihtenstajn|lihtensteina|λιχτενσταιν|лихтенштајн|лихтенщаин|ліхтенштеин|"},
    {"LK", "LKA", "|is-sri lanka|sri lanca|sri lanka|srilanka|σρι λανκα|шри ланка|"},
    {"LR", "LBR", "|an libeir|il-liberja|libeeria|liberia|liberie|liberija|λιβερια|либерия|"},
    {"LS", "LSO", "|il-lesoto|leosota|lesotas|lesotho|lesoto|λεσοτο|лесото|"},
    {"LT", "LTU",
     "|an "
     "liotuain|il-litwanja|leedu|liettua|lietuva|litauen|lithaen|lithuania|lithwania|litouwen|"
     "lituani|lituania|lituanie|litva|litvania|litvanija|litvanya|litwa|λιθουανια|литва|"
     "литванија|"},
    {"LU", "LUX",
     "|grand duchy of "
     "luxembourg|il-lussemburgu|letzebuerg|liuksemburgas|lucembursko|lucsamburg|luksemburg|"
     "luksemburga|lussemburgo|luxemborg|luxembourg|luxemburg|luxemburgo|luxembursko|luxenburgo|"
     "lwcsembwrg|λουξεμβουργο|луксембург|люксембург|"},
    {"LV", "LVA",
     "|an "
     "laitvia|il-latvja|latfia|lati|latvia|latvija|letland|letoni|letonia|letonija|letonya|"
     "lettland|lettonia|lettonie|lettorszag|lotwa|lotyssko|λετονια|латвия|латвија|латвія|"
     "летонија|"},
    {"LY", "LBY", "|an libia|il-libja|libia|libie|libija|libya|libye|libyen|liibua|λιβυη|либия|"},
    {"MA", "MAR",
     "|fas|il-marokk|maraco|maroc|marocco|marocko|marok|maroka|marokas|marokko|maroko|marroc|"
     "marrocos|marruecos|morocco|moroco|μαροκο|марокко|мароко|"},
    {"MC", "MCO", "|monaco|monakas|monako|μονακο|монако|"},
    {"MD", "MDA",
     "|an "
     "mholdoiv|il-moldova|moldavi|moldavia|moldavie|moldavien|moldavija|moldavsko|moldawia|"
     "moldawien|moldofa|moldova|republic of moldova|republica moldova|republik "
     "moldau|μολδαβια|молдавија|молдова|"},
    {"ME", "MNE",
     "|cerna hora|cierna hora|crna gora|czarnogora|il-montenegro|juodkalnija|karadag|mal i "
     "zi|melnkalne|montaineagro|montenegro|muntenegru|svartfjallaland|μαυροβουνιο|црна гора|черна "
     "гора|чорногорія|"},
    {"MF", "MAF",
     "|francoski sveti martin|saint martin|saint-martin|san martin|sao martinho|sen "
     "martenas|senmartena|sfantul martin|st. martin|svaty martin (fr.)|svaty martin "
     "(francie)|αγιοσ μαρτινοσ (γαλλικο τμημα)|сен мартен|"},
    {"MG", "MDG",
     "|madagascar|madagaskar|madagaskara|madagaskaras|madagaszkar|μαδαγασκαρη|мадагаскар|"},
    {"MH", "MHL",
     "|gzejjer marshall|iles marshall|ilhas marshall|insulele marshall|islas marshall|isole "
     "marshall|marsala salas|marsalo salos|marsalovi otoci|marshall "
     "islands|marshall-szigetek|marshalleilanden|marshalli "
     "saared|marshallinsaaret|marshallinseln|marshalloarna|marshalloerne|marshallove "
     "ostrovy|marshallovi otoki|marshallovy ostrovy|oileain marshall|wyspy marshalla|νησοι "
     "μαρσαλ|маршалови острови|"},
    {"MK", "MKD",
     "|an mhacadoin thuaidh|eszak-macedonia|gogledd macedonia|il-macedonja ta' fuq|il-macedonja "
     "ta’ fuq|ipar mazedonia|kuzey makedonya|macedoine du nord|macedonia|macedonia de "
     "nord|macedonia del nord|macedonia del norte|macedonia do norte|macedonia polnocna|maqedonia "
     "e veriut|noord-macedonie|nord-makedonia|nordmakedonien|nordmazedonien|north "
     "macedonia|norður-makedonia|pohja-makedoonia|pohjois-makedonia|severna makedonija|severne "
     "macedonsko|severni makedonie|siaures makedonija|sjeverna makedonija|ziemelmakedonija|βορεια "
     "μακεδονια|північна македонія|северна македония|северна македонија|"},
    {"ML", "MLI", "|il-mali|maili|mali|malis|μαλι|мали|"},
    {"MM", "MMR",
     "|il-myanmar/burma|maenmar (burma)|mianmar|mianmar (birmania)|mianmaras (birma)|mjanma "
     "(birma)|mjanmar (burma)|mjanmarsko|myanmar|myanmar (barma)|myanmar (birma)|myanmar "
     "(birmania)|myanmar (birmanie)|myanmar (burma)|μιανμαρ (βιρμανια)|мианмар (бирма)|"},
    {"MN", "MNG",
     "|an "
     "mhongoil|il-mongolja|mongolei|mongolia|mongolie|mongoliet|mongolija|mongolsko|mongoolia|"
     "μογγολια|монголия|"},
    {"MO", "MAC",
     "|ir-regjun amministrattiv specjali tal-macao tar-repubblika tal-poplu tac-cina|ktr ipasais "
     "administrativais regions makao|macao|macao sar|macao sar china|macao – kiinan "
     "erityishallintoalue|macao – oao ciny|macao – zao ciny|macau|macau erihalduspiirkond|macau "
     "sar van china|macau, rae da china|makao kkt|posebno upravno obmocje kitajske makav|pup makao "
     "kina|r.a.s. chinoise de macao|r.a.s. macao, china|rae de macao (china)|ras di "
     "macao|sainreigiun riarachain macao, daonphoblacht na sine|sar macao|sonderverwaltungsregion "
     "macau|sra makau (chiny)|ypatingasis administracinis kinijos regionas makao|μακαο εδπ "
     "κινασ|макао, сар на китаи|"},
    {"MP", "MNP",
     "|eszaki mariana-szigetek|gzejjer mariana tat-tramuntana|iles mariannes du nord|ilhas "
     "marianas do norte|insulele mariane de nord|islas marianas del norte|isole marianne "
     "settentrionali|marianos siaurines salos|mariany polnocne|na hoileain mhairianacha "
     "thuaidh|noordelijke marianen|nordliche marianen|nordmarianerna|nordmarianerne|northern "
     "mariana islands|pohja-mariaanid|pohjois-mariaanit|severne mariany|severni marianski "
     "otoki|severni mariany|sjevernomarijanski otoci|ziemelu marianas salas|νησοι βορειεσ "
     "μαριανεσ|северни мариански острови|"},
    {"MQ", "MTQ", "|martinica|martinik|martinika|martinique|martynika|μαρτινικα|мартиника|"},
    {"MR", "MRT",
     "|an "
     "mharatain|il-mauritania|mauretania|mauretanien|mauretanija|mauritaania|mauritania|mauritanie|"
     "mauritanija|mavretanija|μαυριτανια|мавритания|"},
    {"MS", "MSR", "|montsarat|montseratas|montserrat|montserrata|μονσερατ|монтсерат|"},
    {"MT", "MLT", "|malta|malte|μαλτα|малта|мальта|"},
    {"MU", "MUS",
     "|maurice|mauricija|mauricijus|mauricio|mauricius|mauritius|mavricij|oilean "
     "mhuiris|μαυρικιοσ|мавриции|"},
    {"MV", "MDV",
     "|il-maldivi|maldiivid|maldiv-szigetek|maldivas|maldive|maldiven|maldiverna|maldiverne|"
     "maldives|maldivi|maldivija|maldivy|maldyvai|malediivit|malediven|maledivy|malediwy|oileain "
     "mhaildive|μαλδιβεσ|малдиви|"},
    {"MW", "MWI", "|an mhalaiv|il-malawi|malaui|malavi|malavija|malavis|malawi|μαλαουι|малави|"},
    {"MX", "MEX",
     "|il-messiku|mehhiko|mehika|meicsiceo|meksika|meksiko|meksyk|messico|mexic|mexico|mexiko|"
     "mexique|μεξικο|мексико|"},
    {"MY", "MYS",
     "|an "
     "mhalaeisia|il-malasja|malaisia|malaisie|malaizija|malajsie|malajzia|malasia|malaysia|"
     "maleisie|malesia|malezija|malezja|μαλαισια|малаизия|"},
    {"MZ", "MOZ",
     "|il-mozambique|mocambique|mosaimbic|mosambiik|mosambik|mozambic|mozambico|mozambik|mozambika|"
     "mozambikas|mozambique|μοζαμβικη|мозамбик|"},
    {"NA", "NAM", "|an namaib|in-namibja|namibia|namibie|namibija|namiibia|ναμιμπια|намибия|"},
    {"NC", "NCL",
     "|an nua-chaladoin|jaunkaledonija|naujoji kaledonija|neukaledonien|new "
     "caledonia|nieuw-caledonie|noua caledonie|nouvelle-caledonie|nova caledonia|nova "
     "kaledonia|nova kaledonie|nova kaledonija|nowa kaledonia|nueva caledonia|nuova caledonia|ny "
     "kaledonien|nya kaledonien|uj-kaledonia|uus-kaledoonia|uusi-kaledonia|νεα καληδονια|нова "
     "каледония|"},
    {"NE", "NER", "|an nigir|in-niger|niger|nigera|nigeris|νιγηρασ|нигер|"},
    {"NF", "NFK",
     "|gzira norfolk|ile norfolk|ilha norfolk|insula norfolk|isla norfolk|isola "
     "norfolk|norfolk|norfolk island|norfolk-sziget|norfolkas "
     "sala|norfolkinsaari|norfolkinsel|norfolko sala|norfolkon|norfolski otok|oilean norfolk|otok "
     "norfolk|νησοσ νορφολκ|остров норфолк|"},
    {"NG", "NGA", "|an nigeir|in-nigerja|nigeeria|nigeria|nigerie|nigerija|νιγηρια|нигерия|"},
    {"NI", "NIC", "|in-nikaragwa|nicaragua|nicearagua|nikaragua|nikaragva|νικαραγουα|никарагуа|"},
    {"NL", "NLD",
     "|alankomaat|an "
     "isiltir|herbehereak|holande|holandia|holandija|holandsko|holland|hollanda|hollandia|in-"
     "netherlands|kingdom of the "
     "netherlands|nederland|nederlandene|nederlanderna|netherlands|niderlande|niederlande|"
     "nizozemska|nizozemsko|nyderlandai|paesi bassi|paises baixos|paises bajos|paisos "
     "baixos|pays-bas|tarile de jos|the netherlands|yr iseldiroedd|κατω "
     "χωρεσ|нидерландия|нідерланди|холандија|"},
    {"NO", "NOR",
     "|an "
     "iorua|in-norvegja|noorwegen|noregur|norge|norja|norra|norsko|noruega|norvec|norvege|norvegia|"
     "norvegija|norvegji|norveska|norway|norwegen|norwegia|norwy|νορβηγια|норвегия|норвегія|"
     "норвешка|"},
    {"NP", "NPL", "|in-nepal|neipeal|nepal|nepala|nepalas|νεπαλ|непал|"},
    {"NR", "NRU", "|naru|nauru|ναουρου|науру|"},
    {"NU", "NIU", "|niue|niuje|νιουε|ниуе|"},
    {"NZ", "NZL",
     "|an nua-shealainn|jaunzelande|naujoji zelandija|neiseiland|neuseeland|new "
     "zealand|nieuw-zeeland|noua zeelanda|nouvelle-zelande|nova zelanda|nova zelandia|nova "
     "zelandija|novi zeland|novy zeland|nowa zelandia|nueva zelanda|nuova zelanda|nya "
     "zeeland|nyja-sjaland|seland newydd|uj-zeland|uus-meremaa|uusi-seelanti|yeni zelanda|zeelanda "
     "berria|zelande e re|νεα ζηλανδια|нов зеланд|нова зеландия|нова зеландія|нови зеланд|"},
    {"OM", "OMN", "|l-oman|oma|omaan|oman|omana|omanas|ομαν|оман|"},
    {"PA", "PAN", "|il-panama|panama|παναμασ|панама|"},
    {"PE", "PER", "|il-peru|peiriu|perou|peru|peruu|περου|перу|"},
    {"PF", "PYF",
     "|francia polinezia|francijas polinezija|francoska polinezija|francouzska polynesie|francuska "
     "polinezija|francuzska polynezia|frans-polynesie|fransk polynesien|franska "
     "polynesien|franzosisch-polynesien|french polynesia|polaineis na fraince|polinesia "
     "francesa|polinesia francese|polinezia franceza|polinezja franciza|polinezja "
     "francuska|polynesie francaise|prancuzijos polinezija|prantsuse poluneesia|ranskan "
     "polynesia|γαλλικη πολυνησια|френска полинезия|"},
    {"PG", "PNG",
     "|nua-ghuine phapua|paapua uus-guinea|papoea-nieuw-guinea|papouasie-nouvelle-guinee|papua "
     "naujoji gvineja|papua new guinea|papua nova gvineja|papua nueva guinea|papua nuova "
     "guinea|papua ny guinea|papua nya guinea|papua "
     "uj-guinea|papua-jaungvineja|papua-neuguinea|papua-noua guinee|papua-nova guine|papua-nova "
     "guinea|papua-nowa gwinea|papua-uusi-guinea|παπουα νεα γουινεα|папуа-нова гвинея|"},
    {"PH", "PHL",
     "|filipiinid|filipijnen|filipinai|filipinas|filipine|filipini|filipiny|filippiinit|filippine|"
     "filippinerna|filippinerne|fulop-szigetek|il-filippini|na hoileain "
     "fhilipineacha|philippinen|philippines|φιλιππινεσ|филипини|"},
    {"PK", "PAK",
     "|an "
     "phacastain|il-pakistan|pakistan|pakistana|pakistanas|pakisztan|paquistao|πακισταν|пакистан|"},
    {"PL", "POL",
     "|an pholainn|gwlad "
     "pwyl|il-polonja|lengyelorszag|lenkija|poland|polen|polija|poljska|polland|pologne|poloni|"
     "polonia|polonya|polska|polsko|poola|puola|republic of poland|rzeczpospolita "
     "polska|πολωνια|полска|полша|польща|пољска|"},
    {"PM", "SPM",
     "|s:t pierre och miquelon|saint pierre a miquelon|saint pierre og miquelon|saint pierre u "
     "miquelon|saint-pierre a miquelon|saint-pierre e miquelon|saint-pierre en "
     "miquelon|saint-pierre es miquelon|saint-pierre i miquelon|saint-pierre ja "
     "miquelon|saint-pierre si miquelon|saint-pierre-et-miquelon|san pedro y miquelon|san pierre "
     "agus miquelon|sao pedro e miquelao|sen pjeras ir mikelonas|senpjera un mikelona|st. pierre & "
     "miquelon|st. pierre und miquelon|sveta peter in mihael|sveti petar i mikelon|σεν πιερ και "
     "μικελον|сен пиер и микелон|"},
    {"PN", "PCN",
     "|gzejjer pitcairn|iles pitcairn|ilhas pitcairn|insulele pitcairn|islas pitcairn|isole "
     "pitcairn|oileain pitcairn|pitcairn|pitcairn "
     "islands|pitcairn-szigetek|pitcairneilanden|pitcairni "
     "saared|pitcairninseln|pitcairnoarna|pitcairnove ostrovy|pitcairnovi otoci|pitcairnovy "
     "ostrovy|pitkernas salas|pitkerno salos|νησοι πιτκερν|острови питкерн|"},
    {"PR", "PRI",
     "|porto rice|porto rico|portorico|portoriko|portoryko|puerto rico|puerto "
     "rikas|puertoriko|πουερτο ρικο|пуерто рико|"},
    {"PS", "PSE",
     "|de palaestinensiske omrader|it-territorji palestinjani|na criocha "
     "palaistineacha|palastina|palastinensische autonomiegebiete|palestiina "
     "alad|palestiinalaisalue|palestijnse gebieden|palestina|palestinas "
     "teritorijas|palestine|palestinian territories|palestinos teritorija|palestinska "
     "territorierna|palestinska uzemi|palestinske uzemia|palestinsko ozemlje|palestinsko "
     "podrucje|palesztin autonomia|teritoriile palestiniene|territoires palestiniens|territori "
     "palestinesi|territorios palestinos|terytoria palestynskie|παλαιστινιακα εδαφη|палестински "
     "територии|"},
    {"PT", "PRT",
     "|an "
     "phortaingeil|il-portugall|portekiz|portiwgal|portogallo|portugal|portugale|portugali|"
     "portugalia|portugalija|portugalska|portugalsko|πορτογαλια|португалия|португалија|"
     "португалія|"},
    {"PW", "PLW", "|belau|oileain palau|palaos|palau|palav|παλαου|палау|"},
    {"PY", "PRY",
     "|il-paragwaj|paragua|paraguai|paraguaj|paraguay|paragvaj|paragvaja|paragvajus|paragwaj|"
     "παραγουαη|парагваи|"},
    {"QA", "QAT", "|catar|il-qatar|katar|katara|kataras|qatar|καταρ|катар|"},
    {"RE", "REU", "|la reunion|reinjona|reuniao|reunion|reunjonas|riunione|ρεινιον|реюнион|"},
    {"RO", "ROU",
     "|an "
     "romain|errumania|ir-rumanija|roemenie|romania|romanya|romenia|romunija|roumanie|rumaenien|"
     "rumani|rumania|rumanien|rumanija|rumeenia|rumenia|rumunia|rumunija|rumunjska|rumunsko|"
     "rwmania|ρουμανια|романија|румунија|румунія|румъния|"},
    {"RS", "SRB",
     "|an "
     "tseirbia|is-serbja|serbi|serbia|serbie|serbien|serbija|servia|servie|sirbistan|srbija|srbsko|"
     "szerbia|σερβια|сербія|србија|сърбия|"},
    {"RU", "RUS",
     "|an "
     "ruis|errusia|ir-russja|krievija|oroszorszag|rosja|rusi|rusia|rusija|rusko|rusland|russia|"
     "russian "
     "federation|russie|russland|rusya|rwsia|ryssland|venaja|venemaa|ρωσια|росія|русия|русија|"},
    {"RW", "RWA", "|ir-rwanda|ruanda|rwanda|ρουαντα|руанда|"},
    {"SA", "SAU",
     "|an araib shadach|arabia saudi|arabia saudita|arabia saudyjska|arabie saoudite|l-arabja "
     "sawdija|saoedi-arabie|sauda arabija|saudi araabia|saudi "
     "arabia|saudi-arabia|saudi-arabien|saudiarabien|saudijska arabija|saudo arabija|saudova "
     "arabija|saudska arabia|saudska arabie|szaud-arabia|σαουδικη αραβια|саудитска арабия|"},
    {"SB", "SLB",
     "|il-gzejjer solomon|iles salomon|ilhas salomao|insulele solomon|islas salomon|isole "
     "salomone|oileain sholaimh|saalomoni saared|salamon-szigetek|salamounovy ostrovy|salamunove "
     "ostrovy|saliamono salos|salomonen|salomonoarna|salomonoerne|salomonovi otoci|salomonovi "
     "otoki|salomonsaaret|salomonseilanden|solomon islands|wyspy salomona|zalamana salas|νησοι "
     "σολομωντοσ|соломонови острови|"},
    {"SC", "SYC",
     "|is-seychelles|na seiseil|seicheles|seiseliai|seisellid|seiselu "
     "salas|sejseli|seszele|seychelle-szigetek|seychellen|seychellerna|seychellerne|seychelles|"
     "seychellit|seychely|σευχελλεσ|сеишели|"},
    {"SD", "SDN",
     "|an tsudain|is-sudan|soedan|soudan|sudaan|sudan|sudana|sudanas|sudao|szudan|σουδαν|судан|"},
    {"SE", "SWE",
     "|an "
     "tsualainn|isvec|l-izvezja|rootsi|ruotsi|schweden|suecia|suede|suedi|suedia|svedija|"
     "svedorszag|svedska|svedsko|sverige|svezia|sviþjoð|sweden|szwecja|zviedrija|zweden|σουηδια|"
     "шведска|швеция|швеція|"},
    {"SG", "SGP",
     "|singapor|singapore|singapour|singapur|singapura|singapuras|singeapor|szingapur|σιγκαπουρη|"
     "сингапур|сінгапур|"},
    {"SH", "SHN",
     "|s:t helena|saint helena|sainte-helene|san heilin|santa elena|santa helena|sant’elena|sfanta "
     "elena|sint-helena|st. helena|sv. elenos sala|sv.helenas sala|svata helena|sveta helena|szent "
     "ilona|wyspa swietej heleny|αγια ελενη|света елена|"},
    {"SI", "SVN",
     "|an "
     "tsloivein|eslovenia|is-slovenja|slloveni|slofenia|sloveenia|slovenia|slovenie|slovenien|"
     "slovenija|slovenya|slovinsko|slowenia|slowenien|szlovenia|σλοβενια|словения|словенија|"
     "словенія|"},
    {"SJ", "SJM",
     "|huippuvuoret ja jan mayen|spicberky a jan mayen|spitsbergen en jan mayen|spitzbergen und "
     "jan mayen|svalbara un jana majena sala|svalbard & jan mayen|svalbard a jan mayen|svalbard "
     "agus jan mayen|svalbard e jan mayen|svalbard es jan mayen|svalbard et jan mayen|svalbard i "
     "jan mayen|svalbard in jan mayen|svalbard ja jan mayen|svalbard och jan mayen|svalbard og jan "
     "mayen|svalbard si jan mayen|svalbard u jan mayen|svalbard y jan mayen|svalbardas ir janas "
     "majenas|σβαλμπαρντ και γιαν μαγιεν|свалбард и ян маиен|"},
    {"SK", "SVK",
     "|an "
     "tslovaic|eslovakia|eslovaquia|is-slovakkja|sllovaki|slofacia|slovacchia|slovacia|slovacka|"
     "slovak "
     "republic|slovakia|slovakien|slovakiet|slovakija|slovakkia|slovakya|slovaquie|slovaska|"
     "slovenska "
     "republika|slovensko|slowacja|slowakei|slowakije|szlovakia|σλοβακια|словакия|словачка|"
     "словаччина|"},
    {"SL", "SLE",
     "|serra leoa|siarra leon|siera leone|sierra leona|sierra leone|sijera leone|sjerraleone|σιερα "
     "λεονε|сиера леоне|"},
    {"SM", "SMR",
     "|saint-marin|san mairine|san marinas|san marino|san-marino|sanmarino|αγιοσ μαρινοσ|сан "
     "марино|сан-марино|"},
    {"SN", "SEN",
     "|an tseineagail|is-senegal|senegal|senegala|senegalas|szenegal|σενεγαλη|сенегал|"},
    {"SO", "SOM",
     "|an "
     "tsomail|is-somalja|somaalia|somalia|somalie|somalija|somalis|somalsko|szomalia|σομαλια|"
     "сомалия|"},
    {"SR", "SUR", "|is-suriname|suranam|surinam|surinama|surinamas|suriname|σουριναμ|суринам|"},
    {"SS", "SSD",
     "|an tsudain theas|del-szudan|dienvidsudana|etela-sudan|is-sudan t’isfel|jizni sudan|juzni "
     "sudan|juzny sudan|louna-sudaan|pietu sudanas|soudan du sud|south sudan|sud sudan|sudan del "
     "sur|sudan poludniowy|sudanul de sud|sudao do sul|sudsudan|sydsudan|zuid-soedan|νοτιο "
     "σουδαν|южен судан|"},
    {"ST", "STP",
     "|san tome ir prinsipe|santo tome y principe|santome un prinsipi|sao tome & principe|sao tome "
     "agus principe|sao tome e principe|sao tome en principe|sao tome es principe|sao tome ja "
     "principe|sao tome och principe|sao tome og principe|sao tome si principe|sao tome u "
     "principe|sao tome und principe|sao tome-et-principe|svaty tomas a princov ostrov|svaty tomas "
     "a princuv ostrov|sveti toma i princip|sveti tomaz in princ|wyspy swietego tomasza i "
     "ksiazeca|σαο τομε και πρινσιπε|сао томе и принсипи|"},
    {"SV", "SLV",
     "|an tsalvadoir|el salvador|salvador|salvadora|salvadoras|salwador|ελ σαλβαδορ|салвадор|"},
    {"SX", "SXM",
     "|nizozemski sveti martin|saint-martin (partie neerlandaise)|sint maarten|sint "
     "martenas|sint-maarten|sintmartena|svaty martin (hol.)|svaty martin (nizozemsko)|αγιοσ "
     "μαρτινοσ (ολλανδικο τμημα)|синт мартен|"},
    {"SY", "SYR",
     "|an tsiria|is-sirja|siria|sirija|suuria|syria|syrie|syrien|syyria|sziria|συρια|сирия|"},
    {"SZ", "SWZ",
     "|essuatini|esuaitini|esuatini|esvatini|eswatini|l-eswatini|svaasimaa|svatini|svazilandas|"
     "szvazifold|εσουατινι|есватини|"},
    {"TC", "TCA",
     "|il-gzejjer turks u caicos|iles turques-et-caiques|ilhas turcas e caicos|insulele turks si "
     "caicos|islas turcas y caicos|isole turks e caicos|oileain na dturcach agus caicos|otoci "
     "turks i caicos|otoki turks in caicos|terksas un kaikosas salas|terkso ir kaikoso salos|turks "
     "& caicos islands|turks a caicos|turks i caicos|turks ja caicos|turks- en "
     "caicoseilanden|turks- es caicos-szigetek|turks- ja caicossaaret|turks- och "
     "caicosoarna|turks- og caicosoerne|turks- und caicosinseln|νησοι τερκσ και καικοσ|острови "
     "търкс и каикос|"},
    {"TD", "TCD",
     "|cad|cada|cadas|chad|chade|ciad|csad|czad|ic-chad|sead|tchad|tsaad|tsad|tschad|tsjaad|τσαντ|"
     "чад|"},
    {"TF", "ATF",
     "|criocha francacha dheisceart an domhain|de franske besiddelser i det sydlige indiske ocean "
     "og antarktis|francia deli teruletek|francijas dienvidjuru teritorija|francosko juzno "
     "ozemlje|francouzska jizni uzemi|francuski juzni teritoriji|francuskie terytoria poludniowe i "
     "antarktyczne|francuzske juzne a antarkticke uzemia|franse gebieden in de zuidelijke indische "
     "oceaan|franska sydterritorierna|franzosische sud- und antarktisgebiete|french southern "
     "territories|it-territorji francizi tan-nofsinhar|prancuzijos pietu sritys|prantsuse "
     "lounaalad|ranskan etelaiset ja antarktiset alueet|teritoriile australe si antarctice "
     "franceze|terre australi francesi|terres australes francaises|territorios australes "
     "franceses|territorios franceses do sul|γαλλικα νοτια εδαφη|френски южни територии|"},
    {"TG", "TGO", "|it-togo|toga|togas|togo|τογκο|того|"},
    {"TH", "THA",
     "|an "
     "tealainn|it-tajlandja|tai|tailandas|tailandia|taizeme|tajland|tajlandia|tajska|thaifold|"
     "thailand|thailanda|thailande|thailandia|thaimaa|thajsko|ταιλανδη|таиланд|"},
    {"TJ", "TJK",
     "|an "
     "taidsiceastain|it-tagikistan|tadjikistan|tadjiquistao|tadschikistan|tadsjikistan|tadzikija|"
     "tadzikistan|tadzikistana|tadzjikistan|tadzsikisztan|tadzykistan|tagikistan|tajikistan|"
     "tayikistan|τατζικισταν|таджикистан|"},
    {"TK", "TKL", "|it-tokelau|tocala|tokelau|tokelauoarna|tokelav|τοκελαου|токелау|"},
    {"TL", "TLS",
     "|austrumtimora|ida-timor|ita-timor|kelet-timor|oost-timor|osttimor|rytu timoras|timor "
     "est|timor leste|timor oriental|timor wschodni|timor-leste|tiomor thoir|vychodni "
     "timor|vychodny timor|τιμορ-λεστε|тимор лесте|"},
    {"TM", "TKM",
     "|an "
     "tuircmeanastain|it-turkmenistan|turcomenistao|turkmenistan|turkmenistana|turkmenistanas|"
     "turkmenisztan|turkmensko|τουρκμενισταν|туркменистан|"},
    {"TN", "TUN",
     "|an "
     "tuineis|it-tunezija|tiwnisia|tuneesia|tunesie|tunesien|tunez|tunezia|tunezja|tunis|tunisas|"
     "tunisia|tunisie|tunisien|tunisija|tunisko|tunizi|tunizija|tunus|τυνησια|тунис|туніс|"},
    {"TO", "TON", "|tonga|τονγκα|тонга|"},
    {"TR", "TUR",
     "|an "
     "tuirc|it-turkija|tierkei|torokorszag|turchia|turcia|turcija|turcja|turecko|turgi|turkei|"
     "turkey|turkia|turkiet|turkija|turkije|turkiye|turkki|turqi|turquia|turquie|turska|twrci|"
     "tyrkia|tyrkiet|tyrkland|τουρκια|туреччина|турска|турция|турција|"},
    {"TT", "TTO",
     "|oilean na trionoide agus tobaga|trinidad & tobago|trinidad a tobago|trinidad e "
     "tobago|trinidad en tobago|trinidad es tobago|trinidad i tobago|trinidad in tobago|trinidad "
     "ja tobago|trinidad och tobago|trinidad og tobago|trinidad si tobago|trinidad u "
     "tobago|trinidad und tobago|trinidad y tobago|trinidada un tobago|trinidadas ir "
     "tobagas|trinite-et-tobago|trynidad i tobago|τρινινταντ και τομπαγκο|тринидад и тобаго|"},
    {"TV", "TUV", "|tuvalu|τουβαλου|тувалу|"},
    {"TW", "TWN",
     "|an teavain|it-tajwan|taivana|taivanas|taiwan|tajvan|tajwan|tchaj-wan|ταιβαν|таиван|"},
    {"TZ", "TZA",
     "|an tansain|it-tanzanija|tansaania|tansania|tanzania|tanzanie|tanzanija|τανζανια|танзания|"},
    {"UA", "UKR",
     "|an "
     "ucrain|l-ukrajna|oekraine|ucraina|ucrania|ukrain|ukraina|ukraine|ukrajina|ukrajna|ukrayna|"
     "wcrain|ουκρανια|украина|украіна|украјина|"},
    {"UG", "UGA", "|l-uganda|oeganda|ouganda|uganda|ουγκαντα|уганда|"},
    {"UM", "UMI",
     "|amerikanische uberseeinseln|amerikanske oversoiske oer|asv mazas aizjuras salas|az usa "
     "lakatlan kulbirtokai|dalekie wyspy mniejsze stanow zjednoczonych|il-gzejjer minuri mbieghda "
     "tal-istati uniti|iles mineures eloignees des etats-unis|ilhas menores distantes dos "
     "eua|insulele indepartate ale s.u.a.|islas menores alejadas de ee. uu.|isole minori esterne "
     "degli stati uniti|jungtiniu valstiju mazosios tolimosios salos|kleine afgelegen eilanden van "
     "de verenigde staten|mali udaljeni otoci sad-a|mensi odlehle ostrovy usa|mensie odlahle "
     "ostrovy usa|oileain imeallacha s.a.m.|stranski zunanji otoki zdruzenih drzav|u.s. outlying "
     "islands|uhendriikide hajasaared|usa:s yttre oar|yhdysvaltain erillissaaret|απομακρυσμενεσ "
     "νησιδεσ ηπα|отдалечени острови на сащ|"},
    {"US", "USA",
     "|abd|aeb|ameerika uhendriigid|amerika birlesik devletleri|amerikas savienotas "
     "valstis|ameriketako estatu batuak|asv|bandarikin|bna|e.-u.|ee. uu.|egyesult allamok|estados "
     "unidos|estats units|etats-unis|eua|jav|jungtines valstijos|l-istati "
     "uniti|s.u.a.|sad|sam|shba|sjedinjene americke drzave|sjedinjene drzave|spojene staty|stait "
     "aontaithe mheiricea|stany zjednoczone|statele unite ale americii|stati "
     "uniti|u.s.a.|uda|united states|united states of america|us|usa|vereenegt staaten|vereinigte "
     "staaten|verenigde staten|vs|yhdysvallat|yr unol daleithiau|zda|zdruzene drzave "
     "amerike|ηνωμενεσ πολιτειεσ|ηπα|сад|сащ|соединети американски држави|сполучені "
     "штати|сша|съединени щати|сједињене државе|"},
    {"UY", "URY",
     "|l-urugwaj|uragua|uruguai|uruguaj|uruguay|urugvaj|urugvaja|urugvajus|urugwaj|ουρουγουαη|"
     "уругваи|"},
    {"UZ", "UZB",
     "|an "
     "uisbeiceastain|l-uzbekistan|oezbekistan|ouzbekistan|usbekistan|uzbegisztan|uzbekistan|"
     "uzbekistana|uzbekistanas|uzbequistao|ουζμπεκισταν|узбекистан|"},
    {"VA", "VAT",
     "|cathair na vatacaine|cidade do vaticano|citta del vaticano|ciudad del vaticano|ciutat del "
     "vatica|etat de la cite du vatican|l-istat tal-belt tal-vatikan|statul cetatii "
     "vaticanului|vaticaanstad|vatican|vatican city|vatikaani|vatikan|vatikanið|vatikano "
     "hiria|vatikano miesto valstybe|vatikans|vatikanstad|vatikanstadt|vatikanstaten|watykan|y "
     "fatican|βατικανο|ватикан|"},
    {"VC", "VCT",
     "|s:t vincent och grenadinerna|saint vincent e grenadine|saint vincent en de grenadines|saint "
     "vincent es a grenadine-szigetek|saint vincent i grenadyny|saint vincent ja grenadiinid|saint "
     "vincent ja grenadiinit|saint vincent og grenadinerne|saint vincent si grenadinele|saint "
     "vincent u l-grenadini|saint-vincent-et-les grenadines|san uinseann agus na greanaidini|san "
     "vicente y las granadinas|sao vicente e granadinas|sentvinsenta un grenadinas|st. vincent & "
     "grenadines|st. vincent und die grenadinen|svaty vincenc a grenadiny|svaty vincent a "
     "grenadiny|sventasis vincentas ir grenadinai|sveti vincencij in grenadine|sveti vincent i "
     "grenadini|αγιοσ βικεντιοσ και γρεναδινεσ|сеинт винсънт и гренадини|"},
    {"VE", "VEN",
     "|il-venezwela|veiniseala|venecuela|venesuela|venezuela|wenezuela|βενεζουελα|венецуела|"},
    {"VG", "VGB",
     "|brit virgin-szigetek|britanski deviski otoki|britanski djevicanski otoci|briti "
     "neitsisaared|britische jungferninseln|british virgin islands|britse maagdeneilanden|britske "
     "panenske ostrovy|brittilaiset neitsytsaaret|brittiska jungfruoarna|britu "
     "virdzinas|brytyjskie wyspy dziewicze|de britiske jomfruoer|didziosios britanijos mergeliu "
     "salos|il-gzejjer vergni brittanici|iles vierges britanniques|ilhas virgens "
     "britanicas|insulele virgine britanice|islas virgenes britanicas|isole vergini "
     "britanniche|oileain bhriotanacha na maighdean|βρετανικεσ παρθενεσ νησοι|британски вирджински "
     "острови|"},
    {"VI", "VIR",
     "|americke panenske ostrovy|americki djevicanski otoci|amerikaanse maagdeneilanden|amerikai "
     "virgin-szigetek|amerikanische jungferninseln|amerikanska jungfruoarna|ameriski deviski "
     "otoki|asv virdzinas|de amerikanske jomfruoer|il-gzejjer vergni tal-istati uniti|iles vierges "
     "des etats-unis|ilhas virgens americanas|insulele virgine americane|islas virgenes de ee. "
     "uu.|isole vergini americane|jungtiniu valstiju mergeliu salos|oileain mheiriceanacha na "
     "maighdean|u.s. virgin islands|usa neitsisaared|wyspy dziewicze stanow "
     "zjednoczonych|yhdysvaltain neitsytsaaret|αμερικανικεσ παρθενεσ νησοι|американски вирджински "
     "острови|"},
    {"VN", "VNM",
     "|il-vjetnam|viet "
     "nam|vietna|vietnam|vietnamas|vijetnam|vitneam|vjetnama|wietnam|βιετναμ|виетнам|"},
    {"VU", "VUT", "|vanuatu|βανουατου|вануату|"},
    {"WF", "WLF",
     "|vailis agus futuna|volisa un futunas salas|volisas ir futuna|wallis & futuna|wallis a "
     "futuna|wallis e futuna|wallis en futuna|wallis es futuna|wallis i futuna|wallis in "
     "futuna|wallis ja futuna|wallis og futuna|wallis si futuna|wallis u futuna|wallis und "
     "futuna|wallis y futuna|wallis- och futunaoarna|wallis-et-futuna|γουαλισ και φουτουνα|уолис и "
     "футуна|"},
    {"WS", "WSM", "|samo|samoa|szamoa|σαμοα|самоа|"},
    {"XK", "XKX",
     "|an chosaiv|il-kosovo|kosova|kosovas|kosove|kosovo|kosowo|koszovo|κοσσυφοπεδιο|косово|"},
    {"YE", "YEM", "|eimin|iemen|il-jemen|jeemen|jemen|jemena|jemenas|yemen|υεμενη|иемен|"},
    {"YT", "MYT", "|majota|majotas|majotta|mayotte|μαγιοτ|маиот|"},
    {"ZA", "ZAF",
     "|africa de sud|africa do sul|afrika e jugut|afrique du sud|an afraic theas|de "
     "affrica|del-afrikai koztarsasag|dienvidafrikas republika|etela-afrikka|guney "
     "afrika|hegoafrika|jihoafricka republika|juzna afrika|juznoafricka republika|juznoafriska "
     "republika|l-afrika t'isfel|l-afrika t’isfel|louna-aafrika vabariik|pietu afrika|republika "
     "poludniowej afryki|sor-afrika|south "
     "africa|sud-africa|sudafrica|sudafrika|surafrica|suður-afrika|sydafrika|zuid-afrika|νοτια "
     "αφρικη|південно-африканська республіка|южна африка|јужноафриканска република|јужноафричка "
     "република|"},
    {"ZM", "ZMB", "|an tsaimbia|iz-zambja|sambia|zambia|zambie|zambija|ζαμπια|замбия|"},
    {"ZW", "ZWE",
     "|an tsiombaib|iz-zimbabwe|simbabwe|zimbabue|zimbabve|zimbabwe|ζιμπαμπουε|зимбабве|"},
};
enum { COUNTRIES = sizeof countries / sizeof countries[0], NAME_BYTES_MAX = 120 };

/* Codes in use besides the standard's: the EU's own, and informal ones. */
static const char *const others[][2] = {{"EL", "GR"}, {"UK", "GB"}, {"ROM", "RO"}, {"KOS", "XK"}};

static const char *by_code(const char *code)
{
    size_t len = strlen(code);
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (strcmp(others[i][0], code) == 0)
            return others[i][1];
    for (size_t i = 0; i < COUNTRIES && len == 2; i++) /* the common case */
        if (countries[i].alpha2[0] == code[0] && countries[i].alpha2[1] == code[1])
            return countries[i].alpha2;
    for (size_t i = 0; i < COUNTRIES && len == 3; i++)
        if (strcmp(countries[i].alpha3, code) == 0)
            return countries[i].alpha2;
    return NULL;
}

const char *fc_country_alpha3(const char *alpha2)
{
    for (size_t i = 0; i < COUNTRIES; i++)
        if (strcmp(countries[i].alpha2, alpha2) == 0)
            return countries[i].alpha3[0] ? countries[i].alpha3 : NULL;
    return NULL;
}

const char *fc_country_names(size_t number)
{
    return number < COUNTRIES ? countries[number].names : NULL;
}

/* A hash table of all names, filled on first use and constant afterwards. */
enum { SLOTS = 16384 };
static pthread_once_t once = PTHREAD_ONCE_INIT;
static struct slot {
    uint16_t country, offset; /* of the name in its names; 0: the slot is free */
} slots[SLOTS];

/* The slot that has this name, given with its closing bar, else the free one for it. */
static struct slot *slot_of(const char *name, size_t len)
{
    size_t at = fc_quick_hash(0, fc_span(name, len)) % SLOTS;
    while (slots[at].offset &&
           strncmp(countries[slots[at].country].names + slots[at].offset, name, len) != 0)
        at = (at + 1) % SLOTS;
    return &slots[at];
}

static void fill_slots(void)
{
    for (size_t i = 0; i < COUNTRIES; i++) {
        const char *names = countries[i].names, *bar;
        for (const char *name = names + 1; (bar = strchr(name, '|')); name = bar + 1) {
            struct slot *slot = slot_of(name, (size_t)(bar - name) + 1);
            if (!slot->offset)
                *slot = (struct slot){(uint16_t)i, (uint16_t)(name - names)};
        }
    }
}

const char *fc_country_named(struct fc_span text)
{
    char name[NAME_BYTES_MAX + 3] = "|";
    size_t len = fc_fold(text, name + 1, NAME_BYTES_MAX);
    if (len < 3 || memchr(name + 1, '|', len))
        return NULL;
    name[len + 1] = '|';
    pthread_once(&once, fill_slots);
    const struct slot *slot = slot_of(name + 1, len + 1);
    return slot->offset ? countries[slot->country].alpha2 : NULL;
}

static bool is_blank(uint8_t c)
{
    return c <= ' ';
}

const char *fc_country_find(struct fc_span text)
{
    char said[256], code[4];
    while (text.len > 0 && is_blank(text.data[0]))
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && is_blank(text.data[text.len - 1]))
        text.len--;
    if (text.len == 0 || text.len >= sizeof said || memchr(text.data, '\0', text.len))
        return NULL;
    memcpy(said, text.data, text.len);
    said[text.len] = '\0';
    const char *coded = fc_country_code(said, code) ? by_code(code) : NULL;
    if (coded)
        return coded; /* otherwise it may still be a name, like the Estonian "Tai" */
    return fc_country_named(fc_span_str(fc_iri_ok(said) ? fc_iri_local(said) : said));
}
