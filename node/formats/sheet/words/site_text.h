/* Reads where a site or an office is: a country, perhaps with a town. */
#ifndef FC_NODE_FORMATS_SHEET_WORDS_SITE_TEXT_H
#define FC_NODE_FORMATS_SHEET_WORDS_SITE_TEXT_H

#include "store/util/bytes.h"

struct fc_sheet_site {
    const char *country; /* a static code, or NULL if the text is not understood */
    struct fc_span town; /* points into the text; may be empty */
};

/* Reads "DE", "Roubaix (France)", "Frankfurt am Main, Deutschland" or "Germany (Berlin)". */
struct fc_sheet_site fc_sheet_read_site(struct fc_span text);

/* Whether the text is a site, a listed town, or anything with a country in brackets. */
bool fc_sheet_names_place(struct fc_span text);

/* Returns the code to write in brackets after a town, so that fc_sheet_read_site finds `country`
 * again: "DE" for Berlin, but "DEU" for a town that is not listed. */
const char *fc_sheet_code_after_town(struct fc_span town, const char *country);

#endif
