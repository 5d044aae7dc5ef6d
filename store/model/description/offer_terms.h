/* The parts of a description (description.h) by which a buyer chooses between offers: certificates,
 * foreign law, terms for leaving and usage policies. All of it is claimed by the provider,
 * and not verified. The *_name functions return the static names that the API uses. */
#ifndef FC_STORE_MODEL_DESCRIPTION_OFFER_TERMS_H
#define FC_STORE_MODEL_DESCRIPTION_OFFER_TERMS_H

#include "store/model/description/values.h"

/* -- certificates ------------------------------------------------------------------------------ */

struct fc_desc_certificate {
    struct fc_desc_value name; /* as the document gives it, without a code */
    /* the certified standard, such as ISO 27001; NULL if it is not in the code list */
    const struct fc_code *scheme;
    const char *auditor, *url;
    const char *valid_from, *valid_until;
    int32_t first_day, last_day; /* since 1970, both included; INT32_MIN and INT32_MAX if open */
    bool inactive;               /* its status is not a good one, or a date cannot be read */
};

struct fc_desc_certificates {
    const struct fc_desc_certificate *items;
    uint32_t count;
};

enum fc_desc_validity {
    FC_VALIDITY_CURRENT,
    FC_VALIDITY_EXPIRED,
    FC_VALIDITY_NOT_YET,
    FC_VALIDITY_INACTIVE
};

enum fc_desc_validity fc_desc_certificate_state(const struct fc_desc_certificate *certificate,
                                                uint64_t now_ms);
const char *fc_desc_validity_name(enum fc_desc_validity state);

/* Returns the state of a period between two ISO 8601 dates, either of which may be NULL. An end
 * without a time includes its whole day, month or year. */
enum fc_desc_validity fc_desc_period_state(const char *from, const char *until, uint64_t now_ms);

/* Gives the first or last day that a date such as "2026-03" covers, in days since 1970. Returns
 * false if it is NULL or not a date. */
bool fc_desc_day(const char *date, bool last, int32_t *day);

/* The same for its first or last millisecond. */
bool fc_desc_moment(const char *date, bool last, int64_t *ms);

/* -- foreign law ------------------------------------------------------------------------------- */

/* The ways in which an offer comes under a country's law: X(id, name in the API). The seat is the
 * provider's registered office, the parent its parent company, and a transfer is one of data to
 * that country. */
#define FC_JURISDICTION_ROLE_TABLE(X)                                                              \
    X(SEAT, "seat")                                                                                \
    X(HEADQUARTERS, "headquarters")                                                                \
    X(PARENT, "parent")                                                                            \
    X(SUBCONTRACTOR, "subcontractor")                                                              \
    X(TRANSFER, "transfer")                                                                        \
    X(LAW, "governing_law")

enum fc_jurisdiction_role {
#define FC_JURISDICTION_ID(id, name) FC_JURISDICTION_##id,
    FC_JURISDICTION_ROLE_TABLE(FC_JURISDICTION_ID)
#undef FC_JURISDICTION_ID
};

enum { FC_JURISDICTION_ROLES = FC_JURISDICTION_LAW + 1 };
const char *fc_jurisdiction_role_name(enum fc_jurisdiction_role role);

struct fc_desc_jurisdiction {
    enum fc_jurisdiction_role role;
    const char *country; /* a code, "EU" or "EEA"; NULL if unknown */
    const char *party;   /* the name of the parent or subcontractor; may be NULL */
};

struct fc_desc_jurisdictions {
    const struct fc_desc_jurisdiction *items; /* sorted by role */
    uint32_t count;
    uint8_t none;     /* a bit for each role that the document explicitly denies */
    uint8_t unstated; /* a bit for each role that an offer is silent about */
    bool complete;    /* seat and headquarters are stated, and no stated country is unknown */
};

/* -- what was not understood ------------------------------------------------------------------- */

/* The facts that a statement can put in doubt: X(id, name in the API). */
#define FC_UNREAD_FACT_TABLE(X)                                                                    \
    X(HOSTING, "hosting")                                                                          \
    X(JURISDICTION, "jurisdiction")                                                                \
    X(CERTIFICATE, "certificate")                                                                  \
    X(PRICE, "price")                                                                              \
    X(LIFECYCLE, "lifecycle")

enum fc_unread_fact {
    FC_UNREAD_NONE,
#define FC_UNREAD_ID(id, name) FC_UNREAD_##id,
    FC_UNREAD_FACT_TABLE(FC_UNREAD_ID)
#undef FC_UNREAD_ID
};

const char *fc_unread_fact_name(enum fc_unread_fact fact);

enum { FC_UNREAD_LISTED_MAX = 50 };

/* A statement that counts against the offer, because its meaning or its role is not known. */
struct fc_desc_unread {
    enum fc_unread_fact fact;
    const char *path; /* the properties that lead to it: "storageConfiguration/mirror/country" */
    const char *text;
};

struct fc_desc_unreads {
    const struct fc_desc_unread *items;
    uint32_t count;
};

/* -- leaving ----------------------------------------------------------------------------------- */

/* X(id, name in the API). The periods are those of the Data Act, Article 25. */
#define FC_EXIT_TERM_TABLE(X)                                                                      \
    X(MEANS, "means")                                                                              \
    X(REQUEST, "request")                                                                          \
    X(FORMATS, "formats")                                                                          \
    X(CHARGES, "charges")                                                                          \
    X(NOTICE, "notice_period")                                                                     \
    X(TRANSITION, "transition_period")                                                             \
    X(RETRIEVAL, "retrieval_period")                                                               \
    X(DELETION_TIME, "deletion_time")                                                              \
    X(DELETION_METHODS, "deletion_methods")                                                        \
    X(DOCUMENTATION, "documentation")

enum fc_exit_term {
#define FC_EXIT_TERM_ID(id, name) FC_EXIT_TERM_##id,
    FC_EXIT_TERM_TABLE(FC_EXIT_TERM_ID)
#undef FC_EXIT_TERM_ID
};

enum { FC_EXIT_TERMS = FC_EXIT_TERM_DOCUMENTATION + 1 };
const char *fc_exit_term_name(enum fc_exit_term term);

/* -- usage policies (ODRL) --------------------------------------------------------------------- */

enum fc_constraint_logic {
    FC_CONSTRAINT_SIMPLE,
    FC_CONSTRAINT_AND,
    FC_CONSTRAINT_OR,
    FC_CONSTRAINT_XONE /* exactly one operand must hold */
};

/* A simple constraint compares `left` with `right`. The others combine `count` operands. */
struct fc_desc_constraint {
    enum fc_constraint_logic logic;
    const char *left, *relation; /* local names: "spatial", "isPartOf" */
    struct fc_desc_strings right;
    const struct fc_desc_constraint *operands;
    uint32_t count;
};

const char *fc_constraint_logic_name(enum fc_constraint_logic logic); /* "and", "or", "xone" */

struct fc_desc_rule {
    const char *kind; /* permission, prohibition or obligation */
    const char *action;
    /* The rule's constraints, as the operands of one FC_CONSTRAINT_AND. An unconditional rule has
     * no operands. */
    struct fc_desc_constraint constraint;
    struct fc_desc_strings texts; /* one for each operand: "permission use purpose eq x" */
};

struct fc_desc_policy {
    const struct fc_desc_rule *rules;
    uint32_t count;
    /* A buyer chooses one of the policies that have this flag. The other policies always apply. */
    bool alternative;
};

struct fc_desc_policies {
    const struct fc_desc_policy *items;
    uint32_t count;
};

#endif
