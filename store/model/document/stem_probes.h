/* Sample words for detecting that the Snowball stemming library has changed. The search index
 * stores stems, so it must be rebuilt when they change, but Snowball cannot report its version. The
 * stems of these words serve as its fingerprint instead.
 *
 * Each language's list has common inflections, and any words that are known to be stemmed
 * differently by releases 2.2, 3.0 and 3.1. The words are in lower case and without accents, as the
 * stemmer always receives them. Editing a list makes every node rebuild its index. */
#ifndef FC_STORE_MODEL_DOCUMENT_STEM_PROBES_H
#define FC_STORE_MODEL_DOCUMENT_STEM_PROBES_H

static const struct {
    const char *language, *words;
} stem_probes[] = {
    {"en", "emergency organic added university archaeologist organized internal interval "
           "services running studies generously skies"},
    {"de", "asset bucket bioenergie saen schulerinnen systeme hauser leistungen ergebnisse "
           "verwaltung freundlichsten handeln"},
    {"fr", "punaises francaise palais bijoux donnees hopitaux nationales logements utilisation "
           "finissaient"},
    {"nl", "datalacune burgerschap weinig alternatief aanvoerketen aanlegplaats huizen bomen "
           "scholen wegen kinderen mogelijkheden gemeenten gebouwen"},
    {"it", "servizi ospedali nazionali abitazioni rapidamente pubblicando divano parlarono"},
    {"es", "acreditacion servicios hospitales nacionales rapidamente publicando ciudades"},
    {"pt", "servicos hospitais nacionais rapidamente publicando cidades informacoes"},
    {"da", "brobizz eucc husene tjenester kommunernes muligheder offentligt bygningen"},
    {"sv", "valet brutet apoteket dataset arbetslivet husen kommunernas mojligheter bilarna"},
    {"no", "metavers husene tjenester kommunenes muligheter offentlig bygningen"},
    {"fi", "satovahinko hackathon munchen taloissa palveluiden kunnille sairaalat kaupungissa"},
    {"hu", "hazakban szolgaltatasok korhazak varosokbol adatokkal emberek kulccsal"},
    {"ro", "serviciilor spitalele nationale oraselor publicand informatiile"},
    {"el", "υπηρεσιεσ νοσοκομεια δεδομενων πολεισ δημοσιευοντασ ανθρωπουσ"},
    {"ga", "seirbhisi bhfoirgneamh gcathair eolaiocht naisiunta foilsitear"},
    {"lt", "criteria kompiuteryje buhalteriai moterys paslaugos ligoninems miestuose"},
    {"tr", "hizmetleri hastanelerde sehirlerden verilerin kitabi evlerimiz"},
    {"ru", "услуги больницами данных городах публикуя национальные"},
    {"ca", "serveis hospitals nacionals rapidament publicant ciutats"},
};

#endif
