#include "store/search/parse/localised_names.h"

#include <string.h>

#include "store/util/text/name_list.h"

/* `facet.name.*` and `field.*` from node/web/i18n, if they are a single word. */
static const struct {
    enum fc_query_field field;
    const char *names;
} fields[] = {
    {FC_QUERY_NAME, "|ainm|ime|isem|naam|name|namn|navn|nazev|naziv|nazov|nazwa|nev|nimi|nom|"
                    "nombre|nome|nosaukums|nume|pavadinimas|ονομα|име|"},
    {FC_QUERY_KEYWORD, "|atslegvardi|avainsanat|eochairfhocail|keywords|kulcsszavak|marksonad|"
                       "nogleord|nyckelord|raktazodziai|stichworter|trefwoorden|"},
    {FC_QUERY_DESCRIPTION, "|apraksts|aprasymas|beschreibung|beschrijving|beskrivelse|beskrivning|"
                           "descricao|descriere|descripcion|description|descrizione|deskrizzjoni|"
                           "kirjeldus|kuvaus|leiras|opis|popis|περιγραφη|описание|"},
    {FC_QUERY_KIND, "|art|cineal|druh|genre|kind|laji|liik|rodzaj|rusis|soort|tip|tipo|tipus|typ|"
                    "type|veids|vrsta|ειδοσ|вид|"},
    {FC_QUERY_COUNTRY, "|country|drzava|kraj|krajina|land|maa|orszag|paese|pais|pajjiz|pays|riik|"
                       "salis|tara|tir|valsts|zeme|χωρα|държава|"},
    {FC_QUERY_THEME, "|aihe|emne|teama|teema|tema|temat|thema|theme|θεμα|тема|"},
    {FC_QUERY_LANGUAGE, "|idioma|jazyk|jezik|jezyk|kalba|keel|kieli|language|langue|limba|lingua|"
                        "lingwa|nyelv|sprache|sprak|sprog|taal|teanga|valoda|γλωσσα|език|"},
    {FC_QUERY_LABEL,
     "|certificaciones|certificacoes|certificari|certifications|certificazioni|certificeringen|"
     "certificeringer|certifieringar|certifikace|certifikacie|certifikati|certifikazzjonijiet|"
     "certyfikaty|cimke|deimhnithe|eticheta|keurmerk|label|lipead|maerkning|marchio|margis|"
     "markejums|markning|merkki|oznaceni|oznacenie|oznaczenie|oznaka|sello|selo|sertifikacija|"
     "sertifikavimas|sertifioinnit|sertifitseeringud|tanusitasok|tikketta|zenklas|zertifikate|"
     "πιστοποιησεισ|σημα|знак|сертификати|"},
    {FC_QUERY_STATE, "|allapot|busena|estado|etat|olek|stadas|stan|stanje|stare|stat|state|stato|"
                     "status|stav|stavoklis|tila|zustand|κατασταση|състояние|"},
    {FC_QUERY_PROVIDER,
     "|aanbieder|anbieter|dostawca|fornecedor|fornitore|fornitur|fournisseur|furnizor|leverantor|"
     "pakkuja|ponudnik|poskytovatel|proveedor|provider|pruzatelj|sniedzejs|solathrai|szolgaltato|"
     "tarjoaja|teikejas|udbyder|παροχοσ|доставчик|"},
    {FC_QUERY_ACCESS,
     "|acces|acceso|access|accesso|acesso|adgang|atkomst|dostep|dostop|hozzaferes|juurdepaas|"
     "kayttooikeus|piekluve|prieiga|pristup|rochtain|toegang|zugang|προσβαση|достъп|"},
    {FC_QUERY_FORMAT, "|formaat|formaid|format|formatas|formato|formats|formatum|tiedostomuoto|"
                      "vorming|μορφοτυποσ|формат|"},
    {FC_QUERY_LEGISLATION,
     "|jogszabalyok|lagstiftning|lainsaadanto|legislacao|legislacion|legislatie|legislation|"
     "legizlazzjoni|lovgivning|normativa|oigusaktid|przepisy|reachtaiocht|rechtsgrundlage|"
     "wetgeving|zakonodaja|zakonodavstvo|νομοθεσια|законодателство|"},
    {FC_QUERY_LICENSE, "|ceadunas|licenc|licenca|licence|licencia|licencija|licencja|licens|"
                       "licenta|licentie|licenza|licenzja|lisenssi|litsents|lizenz|лиценз|"},
    {FC_QUERY_PRICE, "|ar|cena|cijena|hind|hinta|kaina|praghas|precio|preco|preis|pret|prezz|"
                     "prezzo|price|prijs|pris|prix|τιμη|цена|"},
    {FC_QUERY_RESTRICTED, "|korlatozott|rajoitettu|restricted|srianta|"},
};

/* `state.*` there. */
static const struct {
    const char *state, *names;
} states[] = {
    {"active", "|actief|actif|activ|active|activo|aktiv|aktivne|aktivni|aktivno|aktywne|ativo|"
               "attiv|attivo|dejavno|galiojantis|gniomhach|kehtiv|speka|voimassa|σε ισχυ|активно|"},
    {"deprecated", "|deconseille|deprecated|desaconsejado|desaconselhado|elavult|foraeldet|"
                   "foraldrad|iganenud|mhux irrakkomandat|neberekomenduojamas|nerecomandat|ni "
                   "mholtar a thuilleadh|przestarzale|sconsigliato|vairs "
                   "neiesaka|vanhentunut|veraltet|verouderd|zastarale|zastarane|zastarelo|"
                   "zastarjelo|δεν συνισταται πλεον|остаряло|"},
    {"ended", "|afsluttet|avslutad|beeindigd|beendet|criochnaithe|ended|finalizado|incheiat|"
              "izbeigts|koncano|lopetatud|megszunt|mitmum|nutrauktas|paattynyt|terminado|terminato|"
              "termine|ukoncene|ukonceno|zakonczone|zavrseno|τερματιστηκε|прекратено|"},
    {"revoked", "|aisghairthe|aterkallad|atsauktas|atsaukts|ingetrokken|odvolane|odvolano|opozvano|"
                "peruttu|preklicano|revocado|revocat|revocato|revogado|revokat|revoked|revoque|"
                "tilbagekaldt|tuhistatud|uniewaznione|visszavont|widerrufen|ανακληθηκε|оттеглено|"},
    {"contested", "|apstridets|contestado|contestat|contestato|conteste|contested|en disputa|faoi "
                  "dhiospoid|gincijamas|ikkontestat|kiistanalainen|omstreden|omstridt|omtvistad|"
                  "sporne|sporno|umstritten|vaidlusalune|vitatott|αμφισβητειται|спорно|"},
};

enum fc_err fc_field_named(struct fc_span text, enum fc_query_field *field)
{
    char name[FC_LISTED_NAME_BYTES];
    bool is_name = fc_listed_name(text, name);
    for (size_t i = 0; is_name && i < sizeof fields / sizeof fields[0]; i++)
        if (strstr(fields[i].names, name)) {
            *field = fields[i].field;
            return FC_OK;
        }
    return FC_E_MISSING;
}

const char *fc_state_named(struct fc_span text)
{
    char name[FC_LISTED_NAME_BYTES];
    bool is_name = fc_listed_name(text, name);
    for (size_t i = 0; is_name && i < sizeof states / sizeof states[0]; i++)
        if (strstr(states[i].names, name))
            return states[i].state;
    return NULL;
}
