/* A SHACL validation result, described for people: English sentences, and a stable code with
 * parameters from which the web page can phrase it in another language. It holds no references to a
 * graph. */
#ifndef FC_STORE_RDF_SHACL_REPORT_VIOLATION_H
#define FC_STORE_RDF_SHACL_REPORT_VIOLATION_H

#include "store/rdf/shacl/report/short_names.h"
#include "store/rdf/shacl/validator.h"
#include "store/util/arena.h"
#include "store/util/json/json.h"

struct fc_violation { /* a string is NULL where it does not apply */
    /* These depend on the shapes alone, so they are equal for the same mistake in different
     * entries. The exception is the code "closed", whose `path` and `property` come from the
     * data. */
    const char *code; /* the constraint's parameter in snake case: "min_count"; never NULL */
    enum fc_shacl_severity severity;
    const char *shape;    /* the IRI of the shape that was violated */
    const char *path;     /* the property's IRI, or a complex path in SPARQL syntax */
    const char *property; /* the same for display: "dct:title" */
    const char *label;    /* sh:name */
    const char *message;  /* sh:message */
    const char *limit;    /* a count, length, bound or pattern */
    /* What the constraint allows or refers to: classes, datatypes, the node kind, languages, the
     * members of a list, the required value, or the property that is compared. An IRI is given as a
     * short name, and a literal as its text. */
    const char *const *allowed;
    /* The length of `allowed`, and the number of further items that were left out of it. */
    size_t allowed_count, allowed_more;
    const char *expected; /* what is allowed: "at least one value"; never NULL */
    const char *fix;      /* a full sentence; never NULL */

    /* The remaining members come from the data. `focus` is the node that was validated. */
    const char *focus;       /* its IRI or literal text; NULL for a blank node */
    const char *focus_class; /* "dcat:Distribution" */
    /* The offending value, in the same form as `focus`. A long one ends with an ellipsis. For
     * "unique_lang", the language. */
    const char *value;
    uint64_t found;      /* values counted, or alternatives matched */
    const char *problem; /* "dct:title is missing"; never NULL */
};

/* Describes one result of validating `data`. `names` may be NULL. The strings are allocated in the
 * arena. Fails with FC_E_NOMEM, or with FC_E_BOUND at the arena's limit. */
enum fc_err fc_violation_describe(const struct fc_shacl_result *result, const struct fc_rdf *data,
                                  const struct fc_short_names *names, struct fc_arena *arena,
                                  struct fc_violation *out);

/* "violation", "warning" or "info" */
const char *fc_violation_severity_name(enum fc_shacl_severity severity);

/* Writes the members into an open object, by the names above. `allowed` is always an array. */
void fc_violation_write_members(struct fc_json *json, const struct fc_violation *violation);

/* Writes the violation as an object of its own. */
void fc_violation_json(struct fc_json *json, const char *key, const struct fc_violation *violation);

#endif
