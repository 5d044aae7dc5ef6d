/* Code lists: one code for each licence, file format, language and so on, however a document writes
 * it (an IRI of any authority, a code, a media type or a name). */
#ifndef FC_STORE_MODEL_CODES_CODES_H
#define FC_STORE_MODEL_CODES_CODES_H

#include "store/util/bytes.h"

enum fc_code_list {
    FC_CODES_LICENSE,      /* SPDX identifiers, else the EU licence table: "CC-BY-4.0" */
    FC_CODES_FORMAT,       /* the EU file type table: "CSV" */
    FC_CODES_LANGUAGE,     /* ISO 639-1, else ISO 639-3: "ca" */
    FC_CODES_FREQUENCY,    /* the EU frequency table: "ANNUAL" */
    FC_CODES_ACCESS,       /* the EU access right table: "PUBLIC", "RESTRICTED", "NON_PUBLIC" */
    FC_CODES_LEGISLATION,  /* EU acts by year and number: "2023/138" */
    FC_CODES_HVD_CATEGORY, /* high-value datasets: "geospatial", "mobility", ... */
    FC_CODES_LICENSE_WORD, /* words in terms of use, for fc_license_mentions_add */
    FC_CODES_SCHEME,       /* certification schemes (schemes.h): "iso-27001:2022" */
    FC_CODES_CATEGORY,     /* service categories: "object-storage" */
    FC_CODES_LIFECYCLE,    /* statuses of offers that are not current: "withdrawn" */
    FC_CODES_PRICE_TERM,   /* periods, units and types of prices: "month", "GB", "once" */
    FC_CODES_STATUS,       /* other statuses: "current", "unavailable" and "unknown" */
};

/* An item of a code list. Codes are static, so they can be compared by address. */
struct fc_code {
    const char *code;
    const char *name; /* in English, short enough for a list: "CC BY 4.0" */
    const char *iri;  /* the preferred IRI; may be NULL */
    /* The broader code that a filter also finds it by: "CC-BY" for every version. May be NULL. */
    const char *family;
    bool open; /* a licence that conforms to the Open Definition */
};

/* Returns the code that the whole text names, or NULL. Thread-safe, and fast enough to call for
 * every value. */
const struct fc_code *fc_code_find(enum fc_code_list list, struct fc_span text);

/* Whether `broader` is the family of `code`, as "CC-BY" is that of "CC-BY-4.0". */
bool fc_code_is_in_family(const struct fc_code *code, const struct fc_code *broader);

/* Returns the code of the code's family, or NULL if it has none. */
const struct fc_code *fc_code_broader(enum fc_code_list list, const struct fc_code *code);

/* Iterates over all codes of a list, in the order of its file. `*position` starts at 0. */
const struct fc_code *fc_code_each(enum fc_code_list list, size_t *position);

/* Iterates over the codes of a list that have an IRI. `*position` starts at 0; NULL ends it. */
const struct fc_code *fc_code_next_with_iri(enum fc_code_list list, size_t *position);

/* Changes whenever a result of fc_code_find may; part of the index version. */
uint64_t fc_codes_version(void);

#endif
