/* Keywords of ISO records, and the themes that follow from them. */
#include "node/formats/convert/iso/internal.h"
#include "store/util/ascii.h"

#define DATA_THEME "http://publications.europa.eu/resource/authority/data-theme/"
#define DCAT_AP    "http://data.europa.eu/r5r/"

/* The themes of the INSPIRE directive. Older records only name them, so some of their names in
 * English, German, French, Dutch, Spanish and Italian follow. */
static const char *const themes[][2] = {
    {"rs", "Coordinate reference systems|Koordinatenreferenzsysteme|Référentiels de "
           "coordonnées|Sistemas de coordenadas de referencia|Sistemi di coordinate"},
    {"gg", "Geographical grid systems|Geografische Gittersysteme|Systèmes de maillage "
           "géographique|Geografisch rastersysteem"},
    {"gn", "Geographical names|Geografische Bezeichnungen|Dénominations géographiques|Geografische "
           "namen|Nombres geográficos|Nomi geografici"},
    {"au", "Administrative units|Verwaltungseinheiten|Unités administratives|Administratieve "
           "eenheden|Unidades administrativas|Unità amministrative"},
    {"ad", "Addresses|Adressen|Adresses|Direcciones|Indirizzi"},
    {"cp", "Cadastral parcels|Flurstücke/Grundstücke "
           "(Katasterparzellen)|Flurstücke/Grundstücke|Parcelles cadastrales|Kadastrale "
           "percelen|Parcelas catastrales|Parcelle catastali"},
    {"tn", "Transport networks|Verkehrsnetze|Réseaux de transport|Vervoersnetwerken|Redes de "
           "transporte|Reti di trasporto"},
    {"hy", "Hydrography|Gewässernetz|Hydrographie|Hydrografie|Hidrografía|Idrografia"},
    {"ps", "Protected sites|Schutzgebiete|Sites protégés|Beschermde gebieden|Lugares "
           "protegidos|Siti protetti"},
    {"el", "Elevation|Höhe|Altitude|Hoogte|Elevaciones|Elevazione"},
    {"lc", "Land cover|Bodenbedeckung|Occupation des terres|Bodemgebruik|Cubierta "
           "terrestre|Copertura del suolo"},
    {"oi",
     "Orthoimagery|Orthofotografie|Ortho-imagerie|Orthobeeldvorming|Ortoimágenes|Orto immagini"},
    {"ge", "Geology|Geologie|Géologie|Geología|Geologia"},
    {"su", "Statistical units|Statistische Einheiten|Unités statistiques|Statistische "
           "eenheden|Unidades estadísticas|Unità statistiche"},
    {"bu", "Buildings|Gebäude|Bâtiments|Gebouwen|Edificios|Edifici"},
    {"so", "Soil|Boden|Sols|Bodem|Suelo|Suolo"},
    {"lu",
     "Land use|Bodennutzung|Usage des sols|Landgebruik|Uso del suelo|Utilizzo del territorio"},
    {"hh",
     "Human health and safety|Gesundheit und Sicherheit|Santé et sécurité des personnes|Menselijke "
     "gezondheid en veiligheid|Salud y seguridad humanas|Salute umana e sicurezza"},
    {"us",
     "Utility and governmental services|Versorgungswirtschaft und staatliche Dienste|Services "
     "d'utilité publique et services publics|Nutsdiensten en overheidsdiensten"},
    {"ef", "Environmental monitoring facilities|Umweltüberwachung|Installations de suivi "
           "environnemental|Milieubewakingsvoorzieningen|Impianti di monitoraggio ambientale"},
    {"pf", "Production and industrial facilities|Produktions- und Industrieanlagen|Lieux de "
           "production et sites industriels|Faciliteiten voor productie en industrie"},
    {"af", "Agricultural and aquaculture facilities|Landwirtschaftliche Anlagen und "
           "Aquakulturanlagen|Installations agricoles et aquacoles"},
    {"pd", "Population distribution — demography|Population distribution - demography|Verteilung "
           "der Bevölkerung — Demografie|Répartition de la population — démographie"},
    {"am", "Area management/restriction/regulation zones and reporting "
           "units|Bewirtschaftungsgebiete/Schutzgebiete/geregelte Gebiete und "
           "Berichterstattungseinheiten|Zones de gestion, de restriction ou de réglementation et "
           "unités de déclaration"},
    {"nz", "Natural risk zones|Gebiete mit naturbedingten Risiken|Zones à risque naturel|Gebieden "
           "met natuurrisico's|Zonas de riesgos naturales|Zone a rischio naturale"},
    {"ac",
     "Atmospheric conditions|Atmosphärische Bedingungen|Conditions atmosphériques|Atmosferische "
     "omstandigheden|Condiciones atmosféricas|Condizioni atmosferiche"},
    {"mf", "Meteorological geographical features|Meteorologisch-geografische "
           "Kennwerte|Caractéristiques géographiques météorologiques"},
    {"of", "Oceanographic geographical features|Ozeanografisch-geografische "
           "Kennwerte|Caractéristiques géographiques océanographiques"},
    {"sr",
     "Sea regions|Meeresregionen|Régions maritimes|Zeegebieden|Regiones marinas|Regioni marine"},
    {"br",
     "Bio-geographical regions|Biogeografische Regionen|Régions biogéographiques|Biogeografische "
     "gebieden|Regiones biogeográficas|Regioni biogeografiche"},
    {"hb", "Habitats and biotopes|Lebensräume und Biotope|Habitats et biotopes|Habitats en "
           "biotopen|Hábitats y biotopos|Habitat e biotopi"},
    {"sd", "Species distribution|Verteilung der Arten|Répartition des espèces|Spreiding van "
           "soorten|Distribución de las especies|Distribuzione delle specie"},
    {"er", "Energy resources|Energiequellen|Sources d'énergie|Energiebronnen|Recursos "
           "energéticos|Risorse energetiche"},
    {"mr", "Mineral resources|Mineralische Bodenschätze|Ressources minérales|Minerale "
           "bronnen|Recursos minerales|Risorse minerarie"}};

/* ISO topic categories, and the nearest EU data themes. */
static const char *const topics[][2] = {{"farming", "AGRI"},
                                        {"biota", "ENVI"},
                                        {"boundaries", "REGI"},
                                        {"climatologyMeteorologyAtmosphere", "ENVI"},
                                        {"economy", "ECON"},
                                        {"elevation", "REGI"},
                                        {"environment", "ENVI"},
                                        {"geoscientificInformation", "ENVI"},
                                        {"health", "HEAL"},
                                        {"imageryBaseMapsEarthCover", "REGI"},
                                        {"intelligenceMilitary", "JUST"},
                                        {"inlandWaters", "ENVI"},
                                        {"location", "REGI"},
                                        {"oceans", "ENVI"},
                                        {"planningCadastre", "REGI"},
                                        {"society", "SOCI"},
                                        {"structure", "REGI"},
                                        {"transportation", "TRAN"},
                                        {"utilitiesCommunication", "ENER"}};

static const char *theme_named(const char *name)
{
    for (size_t i = 0; i < sizeof themes / sizeof themes[0]; i++) {
        for (const char *at = themes[i][1]; *at;) {
            size_t len = strcspn(at, "|");
            if (fc_ascii_eq(fc_span(at, len), name))
                return themes[i][0];
            at += len + (at[len] != 0);
        }
    }
    return NULL;
}

static const char *property_of(const char *concept)
{
    if (strstr(concept, "data.europa.eu/bna/"))
        return DCAT_AP "hvdCategory";
    if (strstr(concept, "data.europa.eu/eli/"))
        return DCAT_AP "applicableLegislation";
    bool theme = strstr(concept, "inspire.ec.europa.eu/theme/") || strstr(concept, "/data-theme/");
    return theme ? FC_DCAT "theme" : FC_DCT "subject";
}

void fc_iso_keywords(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    bool inspire = strcasestr(fc_iso_value_at(node, "thesaurusName/*/title"), "INSPIRE");
    (void)rule;
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, "keyword"); *at; at++) {
        const char *concept =
            fc_xml_is_url(fc_iso_value(*at)) ? fc_iso_value(*at) : fc_iso_href(*at);
        if (concept != fc_iso_value(*at))
            fc_iso_add_texts(map, subject, FC_DCAT "keyword", *at);
        if (fc_xml_is_url(concept))
            fc_xml_add_iri(map, subject, property_of(concept), concept);
        const char *in_gemet = strstr(concept, "/inspire-theme/");
        if (in_gemet && strlen(in_gemet) == strlen("/inspire-theme/xx")) {
            fc_xml_add_iri(map, subject, FC_DCAT "theme",
                           fc_xml_format(map, FC_ISO_INSPIRE "theme%s", strrchr(concept, '/')));
        }
        const struct fc_xml_node *const *name = fc_xml_select(map, *at, "*,*/textGroup/*");
        for (; inspire && *name && !strstr(concept, "inspire.ec.europa.eu/"); name++) {
            const char *theme = theme_named((*name)->text);
            if (theme) {
                fc_xml_add_iri(map, subject, FC_DCAT "theme",
                               fc_xml_format(map, FC_ISO_INSPIRE "theme/%s", theme));
            }
        }
    }
}

void fc_iso_topic(struct fc_xml_map *map, struct fc_xml_subject *subject,
                  const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *topic = fc_iso_value(node);
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        if (strcasecmp(topic, topics[i][0]) == 0) {
            fc_xml_add_iri(map, subject, rule->property,
                           fc_xml_format(map, FC_ISO_INSPIRE "metadata-codelist/TopicCategory/%s",
                                         topics[i][0]));
            fc_xml_add_iri(map, subject, FC_DCAT "theme",
                           fc_xml_format(map, DATA_THEME "%s", topics[i][1]));
            return;
        }
    }
    fc_xml_add_text(map, subject, FC_DCAT "keyword", topic, NULL);
}
