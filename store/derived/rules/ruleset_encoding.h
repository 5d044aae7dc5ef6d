/* The encoding of a rule set (docs/reference/protocol.md, section 11.11): the data of the section
 * "validation" of the federation's rules. It is a list of files, ordered by name. */
#ifndef FC_STORE_DERIVED_RULES_RULESET_ENCODING_H
#define FC_STORE_DERIVED_RULES_RULESET_ENCODING_H

#include "store/util/bytes.h"

#define FC_RULESET_SECTION "validation"

enum {
    FC_RULESET_FILES_MAX = 1024,
    FC_RULESET_NAME_BYTES_MAX = 128,
    FC_RULESET_URL_BYTES_MAX = 1024,
};

enum fc_ruleset_role {
    FC_RULESET_SHAPES = 1, /* SHACL shapes */
    FC_RULESET_VOCABULARY, /* statements that are added to every entry, such as code lists */
    FC_RULESET_CONTEXT,    /* a JSON-LD context */
};
const char *fc_ruleset_role_name(enum fc_ruleset_role role); /* "shapes", "vocabulary", "context" */

/* The kinds of entries (store/model/description/description.h), as bits of a set. */
enum { FC_RULESET_KINDS = 9, FC_RULESET_EVERY_KIND = (1 << FC_RULESET_KINDS) - 1 };
const char *fc_ruleset_kind_name(unsigned index);
/* The index of a kind; "data-service" is accepted for "data service". -1: unknown. */
int fc_ruleset_kind_index(struct fc_span name);

struct fc_ruleset_file { /* spans are borrowed */
    struct fc_span name; /* unique in the rule set; see fc_ruleset_name_ok */
    enum fc_ruleset_role role;
    struct fc_span media_type; /* text/turtle, application/ld+json, application/rdf+xml, ... */
    struct fc_span url;        /* a context's URL; otherwise the base IRI, which may be empty */
    unsigned kinds;            /* the kinds that it applies to; every kind for a context */
    struct fc_span content;
};
/* ASCII letters, digits, ".", "_" and "-", and no "." or "-" at the start. */
bool fc_ruleset_name_ok(struct fc_span name);

struct fc_ruleset_files {
    struct fc_ruleset_file *items;
    uint32_t count;
};
/* The files borrow from `data`. FC_E_VERSION: a later release wrote it. FC_E_FORMAT, FC_E_BOUND,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_ruleset_decode(struct fc_span data, struct fc_ruleset_files *out);
/* Appends the encoding. FC_E_FORMAT, FC_E_BOUND: the decoder would refuse it. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_ruleset_encode(const struct fc_ruleset_files *files, struct fc_buf *out);
void fc_ruleset_files_finish(struct fc_ruleset_files *files);

/* NULL: there is no such file. */
const struct fc_ruleset_file *fc_ruleset_files_find(const struct fc_ruleset_files *files,
                                                    struct fc_span name);
/* Adds a file in order, or replaces the one with its name. FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_ruleset_files_put(struct fc_ruleset_files *files,
                                             const struct fc_ruleset_file *file);
/* False: there is no such file. */
bool fc_ruleset_files_remove(struct fc_ruleset_files *files, struct fc_span name);

#endif
