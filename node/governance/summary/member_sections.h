/* The sections "mirrors" and "identities" as governors see them. Each is a list whose items are
 * about one member, so commands fetch, compare and print both alike. */
#ifndef FC_NODE_GOVERNANCE_SUMMARY_MEMBER_SECTIONS_H
#define FC_NODE_GOVERNANCE_SUMMARY_MEMBER_SECTIONS_H

#include <stdio.h>

#include "node/control/cli/client.h"
#include "store/derived/offers/issuers/identities.h"
#include "store/derived/offers/issuers/mirrors.h"

enum fc_member_section_kind { FC_SECTION_MIRRORS, FC_SECTION_IDENTITIES };

const char *fc_member_section_name(enum fc_member_section_kind kind);

/* These two return false if the name, or the proposed rule, is about neither section. */
bool fc_member_section_named(const char *name, enum fc_member_section_kind *out);
bool fc_member_section_proposed(const struct fc_takedown *takedown,
                                enum fc_member_section_kind *out);

struct fc_member_section { /* set `kind`; the rest starts as zero */
    enum fc_member_section_kind kind;
    enum fc_issuers_state state;
    uint32_t count;
    struct fc_mirrors mirrors;
    struct fc_identities identities;
    struct fc_error problem; /* why it is unavailable or malformed; safe for a terminal */
};

void fc_member_section_finish(struct fc_member_section *section);

/* Each of these three fills the section, and returns whether it can be used. A section that the
 * rules do not have can, and is empty. */
bool fc_member_section_parse(struct fc_member_section *section, struct fc_span data);
bool fc_member_section_fetch(struct fc_member_section *section, struct fc_client *client,
                             const struct fc_hash *manifest);
bool fc_member_section_fetch_in_force(struct fc_member_section *section, struct fc_client *client,
                                      const struct fc_ledger *ledger);

const struct fc_hash *fc_member_section_participant(const struct fc_member_section *section,
                                                    uint32_t index);

/* Appends an item as JSON on one line. */
void fc_member_section_write_item(const struct fc_member_section *section, uint32_t index,
                                  struct fc_buf *out);

/* Prints an item and any warnings about it. Its first line begins with `label`. */
void fc_member_section_print_item(const struct fc_member_section *section, uint32_t index,
                                  const struct fc_ledger *ledger, const char *label, FILE *out);

/* Prints the items that differ between two versions. Returns how many there are. `out` may be
 * NULL. */
uint32_t fc_member_section_compare(const struct fc_member_section *before,
                                   const struct fc_member_section *after,
                                   const struct fc_ledger *ledger, FILE *out);

#endif
