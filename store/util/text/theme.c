#include "store/util/text/theme.h"

#include <string.h>

#include "store/util/text/name_list.h"

static const struct {
    char code[5];
    const char *english, *names;
} themes[] = {
    {"agri", "Agriculture, fisheries, forestry and food",
     "|agricoltura|agricoltura pesca alimentazione|agricoltura pesca e alimentazione|agricoltura "
     "pesca silvicoltura e prodotti alimentari|agricultura|agricultura pesca "
     "alimentacao|agricultura pesca alimentacion|agricultura pesca silvicultura e "
     "alimentos|agricultura pesca silvicultura y alimentacion|agricultura pescas silvicultura e "
     "alimentacao|agricultura pescuit alimentatie|agricultura pescuit silvicultura si "
     "alimente|agricultura y pesca|agriculture|agriculture fisheries food|agriculture fisheries "
     "forestry and food|agriculture forestry and fishery|agriculture peche "
     "alimentation|agriculture peche sylviculture et alimentation|agrikoltura|agrikoltura sajd "
     "forestrija u ikel|agrikoltura sajd "
     "ikel|alimentation|ernahrung|farming|fisheries|food|forestry|jordbruk|jordbruk fiske "
     "livsmedel|jordbruk fiske skogsbruk och livsmedel|kmetijstvo|kmetijstvo ribistvo gozdarstvo "
     "in prehrana|kmetijstvo ribistvo hrana|land und forstwirtschaft|landbouw|landbouw visserij "
     "bosbouw en voeding|landbouw visserij en voeding|landbouw visserij voeding|landbrug|landbrug "
     "fiskeri fodevarer|landbrug fiskeri skovbrug og fodevarer|landwirtschaft|landwirtschaft "
     "fischerei ernahrung|landwirtschaft fischerei forstwirtschaft und "
     "nahrungsmittel|lauksaimnieciba|lauksaimnieciba zivsaimnieciba mezsaimnieciba un "
     "partika|lauksaimnieciba zivsaimnieciba partika|maatalous|maatalous kalastus "
     "elintarvikkeet|maatalous kalastus metsatalous ja elintarvikkeet|medio "
     "rural|mezogazdasag|mezogazdasag halaszat elelmiszer|mezogazdasag halaszat erdeszet es "
     "elelmiszer|poljoprivreda|poljoprivreda ribarstvo hrana|poljoprivreda ribarstvo sumarstvo i "
     "hrana|pollumajandus|pollumajandus kalandus metsandus ja toiduained|pollumajandus kalandus "
     "toit|polnohospodarstvo|polnohospodarstvo rybne hospodarstvo lesnictvo a "
     "potraviny|polnohospodarstvo rybolov potraviny|rolnictwo|rolnictwo rybolowstwo lesnictwo i "
     "zywnosc|rolnictwo rybolowstwo zywnosc|talmhaiocht|talmhaiocht iascach bia|talmhaiocht "
     "iascach foraoiseacht agus bia|zemedelstvi|zemedelstvi rybolov lesnictvi a vyziva|zemedelstvi "
     "rybolov potraviny|zemes ukis|zemes ukis zuvininkyste maistas|zemes ukis zuvininkyste "
     "miskininkyste ir maistas|γεωργια|γεωργια αλιεια δασοκομια και τροφιμα|γεωργια αλιεια "
     "τροφιμα|земеделие|земеделие рибарство храни|селско стопанство|селско стопанство рибарство "
     "горско стопанство и храни|"},
    {"econ", "Economy and finance",
     "|business and economy|economia|economia e financas|economia e finanze|economia y "
     "finanzas|economics|economie|economie en financien|economie et finance|economie et "
     "finances|economie si finante|economy|economy and finance|ekonomi|ekonomi och finans|ekonomi "
     "och finanser|ekonomija i financije|ekonomija u finanzi|ekonomika|ekonomika ir "
     "finansai|ekonomika un "
     "finanses|financas|finance|finances|financie|financien|financije|finanse|finante|finanze|"
     "finanzen|gazdasag|gazdasag es penzugy|gazdasag es penzugyek|geilleagar|geilleagar agus "
     "airgeadas|gospodarka|gospodarka i finanse|gospodarstvo|gospodarstvo i financije|gospodarstvo "
     "in finance|hacienda|hospodarstvi|hospodarstvi a finance|hospodarstvo|hospodarstvo a "
     "financie|majandus|majandus ja rahandus|okonomi|okonomi og finans|okonomi og "
     "finanser|penzugy|talous|talous ja raha asiat|talous ja rahoitus|wirtschaft|wirtschaft und "
     "finanzen|οικονομια|οικονομια και χρηματοοικονομικα|икономика|икономика и финанси|финанси|"},
    {"educ", "Education, culture and sport",
     "|bildung|bildung kultur sport|bildung kultur und sport|bildung und kultur|cultura|cultura y "
     "ocio|culture|culture and sport|culture et sport|cultuur|cultuur en "
     "recreatie|educacao|educacao cultura desporto|educacao cultura e desporto|educacion|educacion "
     "cultura deporte|educacion cultura y deporte|educacion cultura y deportes|educatie|educatie "
     "cultura si sport|educatie cultura sport|education|education and culture|education culture "
     "and sport|education culture et sport|education culture sport|edukacja|edukacja kultura i "
     "sport|edukacja kultura sport|edukazzjoni|edukazzjoni kultura sport|edukazzjoni kultura u "
     "sport|haridus|haridus kultuur ja sport|haridus kultuur sport|istruzione|istruzione cultura e "
     "sport|istruzione cultura sport|izglitiba|izglitiba kultura sports|izglitiba kultura un "
     "sports|izobrazevanje|izobrazevanje kultura in sport|izobrazevanje kultura "
     "sport|koulutus|koulutus kulttuuri ja urheilu|koulutus kulttuuri "
     "urheilu|kulttuuri|kultur|kultur freizeit sport und tourismus|kultur og "
     "fritid|kultura|kultuur|obrazovanje|obrazovanje kultura i sport|obrazovanje kultura "
     "sport|oideachas|oideachas cultur agus sport|oideachas cultur sport|oktatas|oktatas kultura "
     "es sport|oktatas kultura sport|onderwijs|onderwijs cultuur en sport|onderwijs cultuur "
     "sport|opetus kulttuuri ja liikunta|oswiata kultura i sport|sport|svietimas|svietimas kultura "
     "ir sportas|svietimas kultura sportas|uddannelse|uddannelse kultur og sport|uddannelse kultur "
     "sport|utbildning|utbildning kultur och sport|utbildning kultur sport|vzdelavani|vzdelavani "
     "kultura a sport|vzdelavani kultura sport|vzdelavanie|vzdelavanie kultura a sport|vzdelavanie "
     "kultura sport|εκπαιδευση|εκπαιδευση πολιτισμοσ και αθλητισμοσ|παιδεια πολιτισμοσ "
     "αθλητισμοσ|παιδεια πολιτιστικα θεματα και "
     "αθλητισμοσ|πολιτισμοσ|култура|образование|образование култура и спорт|образование култура "
     "спорт|"},
    {"ener", "Energy",
     "|energeetika|energetika|energetyka|energi|energia|energiaugy|energie|energija|energy|"
     "fuinneamh|ενεργεια|енергетика|енергия|"},
    {"envi", "Environment",
     "|ambiente|ambjent|an comhshaol|aplinka|climate and "
     "environment|comhshaol|environment|environment and climate|environnement|environnement et "
     "climat|keskkond|kornyezet|kornyezetvedelem|medio ambiente|medioambiente|mediu|meio "
     "ambiente|milieu|miljo|miljo och klimat|miljo og klima|natur und umwelt|nature and "
     "environment|natuur en milieu|okolis|okolje|srodowisko|umwelt|umwelt und klima|umwelt und "
     "natur|vide|ymparisto|ymparisto ja luonto|zivotne prostredie|zivotni "
     "prostredi|περιβαλλον|околна среда|"},
    {"gove", "Government and public sector",
     "|administracao publica|administracja|administracja publiczna|administratie "
     "publica|administration|administration publique|avalik sektor|bestuur|den offentlige "
     "sektor|forvaltning og offentlig sektor|gobierno|gobierno sector publico|gobierno y sector "
     "publico|gouvernement et secteur public|gouvernement secteur public|government|government and "
     "public sector|government public sector|governo|governo e setor publico|governo e settore "
     "pubblico|governo setor publico|governo settore pubblico|guvern sector public|guvern si "
     "sector public|gvern|gvern settur pubbliku|gvern u settur pubbliku|hallinto ja julkinen "
     "sektori|javna uprava|javni sektor|julkinen hallinto|julkinen sektori|kormanyzat|kormanyzat "
     "es kozszfera|kormanyzat kozszfera|kozigazgatas|offentliche verwaltung|offentliche verwaltung "
     "haushalt und steuern|offentlig forvaltning|offentlig sektor|overheid|overheid en publieke "
     "sector|politics and administration|politics and government|politik und verwaltung|pubblica "
     "amministrazione|public administration|public sector|regering och offentlig sektor|regering "
     "og offentlig sektor|regeringen och den offentliga sektorn|regierung|regierung offentlicher "
     "sektor|regierung und offentlicher sektor|rialtas|rialtas agus an earnail phoibli|rialtas "
     "earnail phoibli|riigivalitsemine|rzad i sektor publiczny|secteur public|sector "
     "publico|valdiba publiskais sektors|valdiba un publiskais sektors|valdiba un sabiedriskais "
     "sektors|valdzia viesasis sektorius|valitsus ja avalik sektor|valsts parvalde|valtioneuvosto "
     "ja julkinen sektori|verejna sprava|verwaltung|viesasis sektorius|vlada a verejny "
     "sektor|vlada i javni sektor|vlada in javni sektor|vyriausybe ir viesasis sektorius|δημοσια "
     "διοικηση|κυβερνηση δημοσιοσ τομεασ|κυβερνηση και δημοσιοσ τομεασ|правителство и публичен "
     "сектор|правителство публичен сектор|публичен сектор|управление и публичен сектор|"},
    {"heal", "Health",
     "|egeszseg|egeszsegugy|gesundheit|gesundheitswesen|gezondheid|halsa|halsa och "
     "sjukvard|health|health care|healthcare|ochrona zdrowia|public "
     "health|sahha|salud|salute|sanatate|sanidad|sanita|sante|sante "
     "publique|saude|slainte|sundhed|sveikata|terveys|tervis|tervishoid|veseliba|zdravi|zdravie|"
     "zdravje|zdravlje|zdravotnictvi|zdravotnictvo|zdravstvo|zdrowie|zorg en "
     "gezondheid|υγεια|здраве|здравеопазване|"},
    {"intr", "International issues",
     "|assuntos internacionais|asuntos internacionales|chestiuni internationale|cursai "
     "idirnaisiunta|internationaal|international|international issues|internationale "
     "forhold|internationale sporgsmal|internationale themen|internationale "
     "vraagstukken|internationale zaken|internationales|internationella fragor|kansainvaliset "
     "asiat|kansainvaliset kysymykset|kwestie miedzynarodowe|kwistjonijiet "
     "internazzjonali|mednarodna vprasanja|mednarodne zadeve|medunarodna pitanja|medzinarodne "
     "otazky|medzinarodne zalezitosti|mezinarodni otazky|mezinarodni zalezitosti|nemzetkozi "
     "kerdesek|nemzetkozi ugyek|probleme internationale|questions internationales|questoes "
     "internacionais|rahvusvahelised kusimused|saincheisteanna idirnaisiunta|starptautiski "
     "jautajumi|starptautiskie jautajumi|tarptautiniai klausimai|tematiche internazionali|διεθνη "
     "θεματα|международни въпроси|"},
    {"just", "Justice, legal system and public safety",
     "|avalik turvalisus|bezpieczenstwo publiczne|ceartas agus sabhailteacht|ceartas coras dli "
     "agus sabhailteacht phoibli|giustizia|giustizia e sicurezza|giustizia sistema giuridico e "
     "sicurezza pubblica|gustizzja sistema legali u sikurezza pubblika|gustizzja u "
     "sikurezza|igazsagugy|igazsagugy es biztonsag|igazsagugy jogrendszer es "
     "kozbiztonsag|justica|justica e seguranca|justica sistema judiciario e seguranca "
     "publica|justice|justice and public safety|justice and safety|justice et securite|justice "
     "legal system and public safety|justice systeme juridique et securite "
     "publique|justicia|justicia sistema judicial y seguridad publica|justicia y "
     "seguridad|justitie|justitie en veiligheid|justitie rechtsstelsel en openbare "
     "veiligheid|justitie si siguranta|justitie sistem juridic si siguranta publica|justits "
     "retssystem og offentlig sikkerhed|justiz|justiz rechtssystem und offentliche "
     "sicherheit|justiz und sicherheit|kozbiztonsag|law and justice|legislacion y "
     "justicia|offentliche sicherheit|oigus ja turvalisus|oigusemoistmine oigussusteem ja avalik "
     "turvalisus|oikeus ja turvallisuus|oikeus oikeusjarjestelma ja yleinen turvallisuus|openbare "
     "veiligheid|pravosodje|pravosodje in varnost|pravosodje pravni sistem in javna "
     "varnost|pravosude|pravosude i sigurnost|pravosude pravni sustav i javna sigurnost|public "
     "safety|rattsvasen och sakerhet|rattsvasende och allman sakerhet|rattvisa rattsliga system "
     "och allman sakerhet|recht und justiz|retfaerdighed retssystem og offentlig "
     "sikkerhed|retsvaesen og sikkerhed|sabiedriska drosiba|securite publique|seguranca "
     "publica|seguridad publica|sicurezza pubblica|spravedlnost a bezpecnost|spravedlnost pravni "
     "system a verejna bezpecnost|spravodlivost a bezpecnost|spravodlivost pravny system a verejna "
     "bezpecnost|sprawiedliwosc i bezpieczenstwo|sprawiedliwosc ustroj sadow i bezpieczenstwo "
     "publiczne|teisingumas ir saugumas|teisingumas teises sistema ir visuomenes sauga|tieslietas "
     "tiesibu sistema un sabiedriska drosiba|tieslietas un drosiba|veiligheid en recht|verejna "
     "bezpecnost|visuomenes sauga|yleinen turvallisuus|δικαιοσυνη|δικαιοσυνη και "
     "ασφαλεια|δικαιοσυνη νομικο συστημα και δημοσια ασφαλεια|правосъдие|правосъдие и "
     "сигурност|правосъдие съдебна система и обществена безопасност|"},
    {"regi", "Regions and cities",
     "|alueet ja kaupungit|cities|geographie geologie und geobasisdaten|piirkonnad ja "
     "linnad|regije i gradovi|regije in mesta|regio s en steden|regioes e cidades|regiok es "
     "varosok|regionai ir miestai|regionen und stadte|regioner och stader|regioner og "
     "byer|regiones|regiones y ciudades|regioni e citta|regioni un pilsetas|regions|regions and "
     "cities|regions et villes|regiony a mesta|regiony i miasta|regiuni si orase|regjuni u "
     "bliet|reigiuin agus cathracha|ruimte en infrastructuur|stadte und "
     "regionen|stadtplanung|territoire|territoires|urban planning and housing|urbanismo e "
     "infraestructuras|villes et regions|περιφερειεσ και πολεισ|региони и градове|"},
    {"soci", "Population and society",
     "|befolkning|befolkning och samhalle|befolkning og samfund|bevolkerung|bevolkerung und "
     "gesellschaft|bevolking|bevolking en samenleving|daonra|daonra agus "
     "sochai|demografia|gesellschaft|gyventojai|gyventojai ir visuomene|iedzivotaji|iedzivotaji un "
     "sabiedriba|ludnosc|ludnosc i spoleczenstwo|nepesseg|nepesseg es "
     "tarsadalom|obyvatelstvo|obyvatelstvo a spolecnost|obyvatelstvo a spolocnost|poblacion y "
     "sociedad|popolazione|popolazione e societa|popolazzjoni|popolazzjoni u "
     "socjeta|populacao|populacao e sociedade|populace a spolecnost|populacia a "
     "spolocnost|populatie|populatie si societate|population|population and society|population et "
     "societe|prebivalstvo|prebivalstvo in druzba|rahvastik|rahvastik ja "
     "uhiskond|social|sociedad|sociedad y bienestar|societe|society|society and "
     "demographics|soziales|spoleczenstwo|stanovnistvo|stanovnistvo i "
     "drustvo|tarsadalom|vaesto|vaesto ja yhteiskunta|πληθυσμοσ|πληθυσμοσ και "
     "κοινωνια|население|население и общество|"},
    {"tech", "Science and technology",
     "|ciencia|ciencia e tecnologia|ciencia y tecnologia|eolaiocht|eolaiocht agus "
     "teicneolaiocht|mokslas|mokslas ir technologijos|nauka|nauka i technika|nauka i "
     "technologia|recherche|science|science and research|science and technology|science et "
     "technologie|sciences et technologies|scienza|scienza e tecnologia|stiinta|stiinta si "
     "tehnologie|teadus|teadus ja tehnoloogia|technologia|technologie|technology|technology and "
     "science|tecnologia|tiede|tiede ja teknologia|tudomany|tudomany es technologia|veda|veda a "
     "technika|veda a technologie|vetenskap|vetenskap och teknik|videnskab|videnskab og "
     "teknologi|wetenschap|wetenschap en technologie|wissenschaft|wissenschaft und "
     "forschung|wissenschaft und technik|wissenschaft und technologie|xjenza|xjenza u "
     "teknologija|zinatne|zinatne un tehnologija|zinatne un tehnologijas|znanost|znanost i "
     "tehnologija|znanost in tehnologija|επιστημη|επιστημη και τεχνολογια|наука|наука и "
     "технологии|"},
    {"tran", "Transport",
     "|doprava|iompar|kozlekedes|liikenne|mobilidade|mobilita|mobilitat|mobilite|mobiliteit|"
     "mobility|movilidad|prijevoz|promet|szallitas|traffic|trafik|transport|transport and "
     "mobility|transport and traffic|transport und "
     "verkehr|transportas|transportation|transporte|transporte y "
     "movilidad|transporter|transportes|transports|transports et "
     "mobilite|transporturi|trasport|trasporti|trasporto|verkeer|verkeer en "
     "vervoer|verkehr|verkehr und mobilitat|vervoer|μεταφορα|μεταφορεσ|транспорт|"},
};
enum { THEMES = sizeof themes / sizeof themes[0] };

static int place_of(struct fc_span code)
{
    for (int i = 0; i < THEMES; i++)
        if (fc_span_eq(code, fc_span_str(themes[i].code)))
            return i;
    return -1;
}

const char *fc_theme_english(struct fc_span code)
{
    int place = place_of(code);
    return place < 0 ? NULL : themes[place].english;
}

bool fc_theme_names(size_t number, const char **code, const char **names)
{
    if (number >= THEMES)
        return false;
    *code = themes[number].code;
    *names = themes[number].names;
    return true;
}

const char *fc_theme_find(struct fc_span text)
{
    char name[FC_LISTED_NAME_BYTES];
    if (!fc_listed_name(text, name))
        return NULL;
    int place = place_of(fc_span(name + 1, strlen(name) - 2));
    for (int i = 0; place < 0 && i < THEMES; i++)
        if (strstr(themes[i].names, name))
            place = i;
    return place < 0 ? NULL : themes[place].code;
}
