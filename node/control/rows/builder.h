/* State and helpers for the functions that build fact rows. Private to this folder.
 *
 * A fact row is a label with a list of items, such as "Licence: CC BY 4.0". Rows are built one at a
 * time: a function adds items to the builder, and fact_rows.c then turns them into a row. A "card"
 * is the summary of an entry in a list of search results. A "message" is a text of the user
 * interface in the reader's language, which is looked up by a key.
 *
 * A returned string is static, one of the arguments, or in the builder's arena; the caller never
 * frees it. If memory runs out, the helpers set `failed` and return an empty or incomplete
 * string. */
#ifndef FC_NODE_CONTROL_ROWS_BUILDER_H
#define FC_NODE_CONTROL_ROWS_BUILDER_H

#include "node/control/rows/fact_rows.h"

struct fc_row_builder {
    const struct fc_description *description; /* the facts extracted from the entry */
    const char *language;                     /* the document's own language */
    const struct fc_hash *feed;               /* the participant that has the entry; may be NULL */
    const struct fc_row_reader *reader;
    struct fc_arena *arena;
    /* Growing arrays for the row being built: its items (struct fc_row_item), the texts that it
     * adds to the card (const char *), and the certificates that it adds to the card (struct
     * fc_row_item). */
    struct fc_buf items, card, card_items;
    struct fc_buf sources; /* of the row being built (struct fc_row_item) */
    /* For the entry's line in the table of machines. The first two hold struct fc_row_item, and
     * the third const char *. */
    struct fc_buf marks, certificate_marks, remarks;
    const char *basis; /* a sentence on the evidence for the row being built, or NULL */
    bool failed;       /* out of memory */
};

/* Copies text into the arena. */
const char *fc_row_copy_text(struct fc_row_builder *builder, struct fc_span text);

/* Copies a buffer into the arena, and frees the buffer. */
const char *fc_row_take_buf(struct fc_row_builder *builder, struct fc_buf *text);

/* Returns the message "<prefix>.<code>", or NULL if there is none. */
const char *fc_row_message(const struct fc_row_builder *builder, const char *prefix,
                           const char *code);

/* Returns the message `key`, with `text` in place of its first placeholder, such as "{date}".
 * Returns `text` itself if there is no such message. */
const char *fc_row_format_message(struct fc_row_builder *builder, const char *key,
                                  const char *text);

/* Joins two strings with a separator. If one of them is NULL, returns the other. */
const char *fc_row_join(struct fc_row_builder *builder, const char *first, const char *separator,
                        const char *second);

/* Formats a date for the reader. Returns NULL if `date` is NULL. */
const char *fc_row_format_date(struct fc_row_builder *builder, const char *date);

/* Formats country codes and place names as a list: "Ireland, Malta and Finland". */
const char *fc_row_format_places(struct fc_row_builder *builder, struct fc_desc_strings places);

/* The path of an entry's page. */
const char *fc_row_entry_path(struct fc_row_builder *builder, const struct fc_hash *participant,
                              const char *key);
/* Adds an item to the row being built. */
void fc_row_add(struct fc_row_builder *builder, struct fc_row_item item);

/* Adds an item to the row, unless `text` is NULL or empty. A URL becomes a link. */
void fc_row_add_text(struct fc_row_builder *builder, const char *text);

/* Shortens text to fit a card. `more_count` is the number of further values that the card omits.
 * Unless it is 0, it is appended, as in "ISO 27001 +2". */
const char *fc_row_card_text(struct fc_row_builder *builder, const char *text, uint32_t more_count);

/* Adds the result of fc_row_card_text to the row's card texts. */
void fc_row_add_card(struct fc_row_builder *builder, const char *text, uint32_t more_count);

/* These add to the entry's line in the table of machines, unless there is nothing to show. */
void fc_row_add_mark(struct fc_row_builder *builder, struct fc_row_item mark);
void fc_row_add_remark(struct fc_row_builder *builder, const char *text);

/* Each of the remaining functions adds the items of one row. These are in offer_rows.c. */
void fc_row_hosting(struct fc_row_builder *builder);
void fc_row_jurisdictions(struct fc_row_builder *builder);
/* Adds nothing: whether an earlier item has the country of the one at `at`. */
bool fc_row_repeats_country(const struct fc_desc_jurisdiction *items, uint32_t at);
void fc_row_not_understood(struct fc_row_builder *builder);
void fc_row_exit_terms(struct fc_row_builder *builder);
void fc_row_categories(struct fc_row_builder *builder);

/* machine_rows.c */
void fc_row_attribute(struct fc_row_builder *builder, enum fc_attribute attribute);
void fc_row_flavours(struct fc_row_builder *builder);
void fc_row_variant_of(struct fc_row_builder *builder);
const char *fc_row_attribute_text(struct fc_row_builder *builder, enum fc_attribute attribute,
                                  const struct fc_attribute_value *value); /* adds nothing */

/* machine_line.c: sets the cells of `rows`, whose list is complete, and adds marks and remarks. */
void fc_row_machine_line(struct fc_row_builder *builder, struct fc_fact_rows *rows);

/* origin_rows.c */
void fc_row_origin(struct fc_row_builder *builder);
struct fc_row_item fc_row_origin_item(struct fc_row_builder *builder); /* adds nothing */
/* Returns who states the entry's facts, as "Stated by Hub X, not by the provider". */
const char *fc_row_stated_by(struct fc_row_builder *builder);
/* Returns the same as a row's basis, which adds that nobody has checked the row. */
const char *fc_row_claim_basis(struct fc_row_builder *builder);
/* Sets the basis of the row being built to who states it and, for a copy, adds its sources. */
void fc_row_cite(struct fc_row_builder *builder);
/* The entry's web pages, without those that a copy cites for its law: they sell nothing. */
void fc_row_homepages(struct fc_row_builder *builder);

/* price_rows.c */
void fc_row_price(struct fc_row_builder *builder);
void fc_row_monthly(struct fc_row_builder *builder);
/* Sets the cells about cost, and adds its marks and remarks. */
void fc_row_cost_cells(struct fc_row_builder *builder, struct fc_row_item cells[FC_MACHINE_CELLS]);

/* certificate_rows.c */
void fc_row_certificates(struct fc_row_builder *builder);
void fc_row_provider_attestations(struct fc_row_builder *builder);
void fc_row_invalid_attestations(struct fc_row_builder *builder);

/* link_rows.c */
void fc_row_assembled_from(struct fc_row_builder *builder);
void fc_row_unresolved(struct fc_row_builder *builder);

/* policy_rows.c */
void fc_row_policies(struct fc_row_builder *builder, struct fc_desc_policies policies);

#endif
