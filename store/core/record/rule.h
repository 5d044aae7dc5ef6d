/* Rules of the federation (protocol.md, section 11.10).
 *
 * A rule is encoded as a takedown record whose reason ends in a tag, "[rule SERIAL: STATEMENT]",
 * such as "spam [rule 1: block this key]". Releases that do not know rules therefore sign, forward
 * and keep it like any other takedown.
 *
 * A rule's "subject" is the participant and the key hash in the record. Each subject has its own
 * serial numbers. A "section" is a named part of the federation's settings, such as its shapes or
 * its privacy. */
#ifndef FC_STORE_CORE_RECORD_RULE_H
#define FC_STORE_CORE_RECORD_RULE_H

#include "store/core/record/record.h"

enum fc_rule_kind {
    FC_RULE_BLOCK = 1, /* withholds every version of the key, and its parts */
    FC_RULE_LIFT,      /* ends a block */
    FC_RULE_SECTION,   /* names the data of a section (store/core/rules/section.h) */
    FC_RULE_UNKNOWN,   /* a statement of a later release: kept, without effect */
};

struct fc_rule {
    enum fc_rule_kind kind;
    uint64_t serial;          /* 1 to FC_NUMBER_MAX */
    struct fc_span statement; /* as it was written; the writer ignores it */
    struct fc_span section;   /* its name, for FC_RULE_SECTION */
    struct fc_span reason;    /* without the tag */
};

/* Reads the tag of a takedown's reason; spans borrow from `text`. Returns false if there is none,
 * and `out->reason` is then all of the text. */
bool fc_rule_read(struct fc_span text, struct fc_rule *out);

/* Like fc_rule_read, but for showing a record to people. A rule is still a takedown, so it
 * withholds the document whose commitment (salted hash) it names. A harmless-looking tag must not
 * disguise that. If a rule other than a block could withhold a member's document, this function
 * therefore returns false, so that it is shown as a plain takedown. */
bool fc_rule_shown(const struct fc_takedown *takedown, struct fc_rule *out);

/* Appends the reason with its tag. Returns FC_E_BOUND if that is longer than FC_TEXT_BYTES_MAX,
 * FC_E_ARG if it would be read back as a different rule, or FC_E_NOMEM. */
enum fc_err fc_rule_write(const struct fc_rule *rule, struct fc_buf *out);

/* Returns the commitment to put into a lift. Every takedown must name one, and this one matches no
 * document. */
struct fc_hash fc_rule_no_content(void);

/* Returns the key hash under which an entry is blocked: its own, or for a part its main entry's. */
struct fc_hash fc_rule_subject(struct fc_span key, const struct fc_hash *key_hash);

#endif
