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
    FC_CODES_LICENSE_WORD, /* words in terms of use, for fc_licenses_in */
    FC_CODES_SCHEME,       /* certification schemes, and their editions: "iso-27001:2022" */
    FC_CODES_CATEGORY,     /* service categories: "object-storage" */
    FC_CODES_LIFECYCLE,    /* statuses of offers that are not current: "withdrawn" */
    FC_CODES_PRICE_TERM,   /* periods, units and types of prices: "month", "GB", "once" */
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
/* The licences that a text names, by name or by URL. Initialise it with zeros. */
struct fc_license_mentions {
    const struct fc_code *codes[8]; /* if there are more, a closed one replaces the last */
    unsigned count;
    /* Not NULL if the text also restricts the use in words: "all rights reserved". */
    const struct fc_code *restriction;
};
/* Adds the licences that a text mentions to `found`. An open licence that its sentence denies is
 * left out. Thread-safe. */
void fc_licenses_in(struct fc_span text, struct fc_license_mentions *found);
/* Whether `code` is a version of the family `broader`. */
bool fc_code_narrows(const struct fc_code *code, const struct fc_code *broader);
/* Returns the code of the code's family, or NULL if it has none. */
const struct fc_code *fc_code_broader(enum fc_code_list list, const struct fc_code *code);
/* The scheme that a code of FC_CODES_SCHEME is an edition of, else the code itself. */
const struct fc_code *fc_code_without_edition(const struct fc_code *scheme);
/* Iterates over all codes of a list, in the order of its file. `*position` starts at 0. */
const struct fc_code *fc_code_each(enum fc_code_list list, size_t *position);
/* Iterates over the codes of a list that have an IRI. `*position` starts at 0; NULL ends it. */
const struct fc_code *fc_code_next(enum fc_code_list list, size_t *position);
/* Changes whenever a result of fc_code_find may; part of the index version. */
uint64_t fc_codes_version(void);

/* In WGS 84 degrees. If west > east, the box crosses the antimeridian. */
struct fc_bbox {
    double west, south, east, north;
};
/* The bounding box of a geometry in WKT, GeoJSON or GML, or of a schema.org box. False if the text
 * is none of these, or if its coordinates are not degrees. */
bool fc_bbox_parse(struct fc_span text, struct fc_bbox *out);
/* Writes a box for each polygon, line and point of a geometry. Returns their number, which may
 * exceed the capacity, or 0 if fc_bbox_parse would fail. */
size_t fc_bbox_parts(struct fc_span text, struct fc_bbox *out, size_t capacity);
/* The box around one or more boxes. */
struct fc_bbox fc_bbox_around(const struct fc_bbox *boxes, size_t count);

/* A WKT polygon, or one on each side of the antimeridian. */
struct fc_bbox_wkt {
    char text[400];
};
struct fc_bbox_wkt fc_bbox_wkt(const struct fc_bbox *box);

#endif
