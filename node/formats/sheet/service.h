/* Parses and renders the cells that describe a service. A certificate, a company or a price plan is
 * a node in the entry, and one item of text in a cell. The model owns all strings that are
 * allocated here. Functions that make a value return false after reporting an error. */
#ifndef FC_NODE_FORMATS_SHEET_SERVICE_H
#define FC_NODE_FORMATS_SHEET_SERVICE_H

#include "node/formats/sheet/price_text.h"
#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/service_terms.h"
#include "node/formats/sheet/words/country_names.h"
#include "node/formats/sheet/words/service_words.h"

/* One element of the list in a cell (or its whole text, if the field is not a list), with the
 * context needed to parse it and report problems. */
struct fc_sheet_item {
    struct fc_sheet_reading *reading;
    enum fc_sheet_field_id field;
    const struct fc_sheet_cell *cell;
    const char *text;
    /* Remarks outside its text that qualify it, or NULL: one from its heading or number format, and
     * one from another line. */
    const char *column_remark, *remark;
    struct fc_sheet_item *next;
};

/* Converts an item to an RDF value. If a part of its text is not understood, the parser sets
 * `*remainder` to that part instead, and remainder.c makes the value with an *_as_text function. */
typedef bool fc_sheet_parser(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                             struct fc_span *remainder);

#define FC_SHEET_CERTIFICATE_EXAMPLE                                                               \
    "ISO 27001 (auditor: NAME, from 2026-01-31, until 2029-01-30, https://…)"
#define FC_SHEET_PLAN_EXAMPLE "Pro: 500 EUR/month + 100 EUR once"
#define FC_SHEET_TARIFF_EXAMPLE                                                                    \
    "40 EUR/month + 1 EUR/TB (over 20 TB) + 60 EUR once (minimum term 12 months, in FI)"
#define FC_SHEET_UNIT_REMEDY "write it like month, hour, user-month, GB-month, 100 GB or once"

/* Local names of properties, with a space on each side. The first list has those whose value is a
 * country. The second has those that link to a node, such as an address, that has a country. */
#define FC_SHEET_COUNTRY_NAMES                                                                     \
    " countryCode country addressCountry governingLawCountries applicableJurisdiction "
#define FC_SHEET_ADDRESS_NAMES " location legalAddress headquartersAddress address "

/* -- service_nodes.c --------------------------------------------------------------------------- */

/* Whether the predicate's local name is in `names`, a list such as " name title ". */
bool fc_sheet_has_predicate(const struct fc_sheet_statement *statement, const char *names);

/* The text of a literal, else a node's name or IRI, else "". */
const char *fc_sheet_text_of(const struct fc_sheet_statement *value);

/* Finds the node's first statement whose predicate is in `names`, and returns the text of its
 * value. Returns "" if there is none, or if `node` is NULL. */
const char *fc_sheet_property_text(const struct fc_sheet_node *node, const char *names);

/* The text with ordinary spaces in place of no-break spaces. */
const char *fc_sheet_plain_spaces(struct fc_sheet_model *model, const char *text);

/* Adds a plain literal, unless the text is NULL or empty. */
void fc_sheet_add_text(struct fc_sheet_model *model, struct fc_sheet_node *node,
                       const char *predicate, const char *text);

/* Appends a word that no code list knows. Text that a lookup would still accept needs it, because
 * lookups ignore signs. */
const char *fc_sheet_mark_unclear(struct fc_sheet_model *model, const char *text);

/* -- price_units.c ----------------------------------------------------------------------------- */

/* Writes a unit's standard form: "month" for "pro Monat", or "GB-month" for "€/GB/mois". Returns
 * false if a word is unknown. */
bool fc_sheet_normalise_unit(struct fc_span text, char out[FC_LOCAL_BYTES]);

/* Also accepts one whole number in it: "100 GB-month" for "per 100 GB per month", or "12 month". */
bool fc_sheet_normalise_counted_unit(struct fc_span text, char out[FC_LOCAL_BYTES]);

/* Whether a unit has a sign or ends in a preposition, as "month ?" and "month ZA" do. The code list
 * ignores both. */
bool fc_sheet_unit_has_loose_end(struct fc_span text);

/* Whether the text means "on request", in any language. */
bool fc_sheet_is_on_request(const char *text);

/* Whether a unit means that the price is due only once. */
bool fc_sheet_is_once(const char *text);

/* -- price_conditions.c ------------------------------------------------------------------------ */

/* These two read the node of a plan or a fee, which may be NULL. The amount is "" if it has none.
 */
struct fc_sheet_conditions fc_sheet_conditions_of(const struct fc_sheet_node *node);
const char *fc_sheet_amount_of(const struct fc_sheet_node *node);

/* The amount of a price specification that is due once; otherwise "". `node` may be NULL. */
const char *fc_sheet_render_fee(const struct fc_sheet_node *node);

/* Leaves the node with a plain schema:price. */
void fc_sheet_clear_conditions(struct fc_sheet_node *node);

/* Adds conditions to a plain price. Does nothing unless its amount is a number. */
void fc_sheet_set_conditions(struct fc_sheet_model *model, struct fc_sheet_node *node,
                             struct fc_sheet_conditions conditions);

/* Returns a charge as a cell shows it: "from 9 EUR/month excl. VAT" for "9 EUR/month". */
const char *fc_sheet_with_conditions(struct fc_sheet_model *model, const char *charge,
                                     struct fc_sheet_conditions conditions);

/* -- service_lists.c --------------------------------------------------------------------------- */

/* Returns the length of a list's next item, and sets `*separator` to the length of the separator
 * after it. Separators in brackets do not count. A comma, a slash or "and" counts only between
 * recognised values. */
size_t fc_sheet_item_length(struct fc_sheet_items *items, size_t *separator);

/* Whether an item is a listed scheme, a country, or a company with a country, as its type asks. */
bool fc_sheet_is_known_item(enum fc_sheet_value_type type, struct fc_span item);

/* Splits "NAME (DETAILS)". Returns false if the text does not end with brackets. */
bool fc_sheet_split_brackets(struct fc_span text, struct fc_span *name, struct fc_span *details);

/* Whether the text is like "Inc." or "GmbH", which may follow a comma within a name. */
bool fc_sheet_is_legal_form(struct fc_span text);

struct fc_sheet_company {
    struct fc_span name, countries; /* either may be empty */
};

/* Splits "Acme (US, DE)" or "Acme, Germany" into spans of `text`. */
struct fc_sheet_company fc_sheet_split_company(struct fc_span text);

/* -- service_meanings.c ------------------------------------------------------------------------ */

/* Whether the text means "none", and the field stores that as a value, as in "no
 * subcontractors". */
bool fc_sheet_is_none(enum fc_sheet_field_id field, const char *text);

/* Whether an item says that the field has no value: "n/a", or "active" as a status. */
bool fc_sheet_service_value_is_empty(enum fc_sheet_field_id field, const char *item);

/* Whether a value or an item of the field is a marker (unread_columns.h), which applying a column
 * leaves alone. */
#define FC_SHEET_MARKER_START "unknown place or party in the column \""
bool fc_sheet_is_unread_marker(enum fc_sheet_field_id field, const char *text);

/* These find a status or a usage rule by its name in any language, or return NULL. */
const struct fc_code *fc_sheet_find_status(const char *text);
const struct fc_service_rule *fc_sheet_find_rule(const char *text);

/* Translates one item into the locale's language. Returns NULL if it has no translation. */
const char *fc_sheet_service_value_to_local(struct fc_sheet_model *model,
                                            const struct fc_sheet_locale *locale,
                                            enum fc_sheet_field_id field, const char *item);

/* Translates one item back into English. Returns `item` if it has no translation. */
const char *fc_sheet_service_value_from_local(struct fc_sheet_model *model,
                                              enum fc_sheet_field_id field, const char *item);

/* -- service_text.c ---------------------------------------------------------------------------- */

/* Returns the text that a cell shows for one value, or "" if it cannot be shown. `field` must be
 * one for which fc_sheet_is_service_value is true. */
const char *fc_sheet_render_service_value(struct fc_sheet_model *model,
                                          enum fc_sheet_field_id field,
                                          const struct fc_sheet_statement *value);

/* Returns the link to the plan that an export shows under "Price": the first without a name, or
 * else the first. Returns NULL if there is no plan. */
struct fc_sheet_statement *fc_sheet_main_plan(const struct fc_sheet_node *subject);

/* -- certificates.c, companies.c, countries.c, price_plans.c ----------------------------------- */

fc_sheet_parser fc_sheet_parse_certificate, fc_sheet_parse_company, fc_sheet_parse_country,
    fc_sheet_parse_price, fc_sheet_parse_plan, fc_sheet_parse_unit;

bool fc_sheet_certificate_as_text(const struct fc_sheet_item *item,
                                  struct fc_sheet_statement *value);
bool fc_sheet_company_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_plan_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_price_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_country_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value);

/* Whether two texts give one company the same countries, in any order. */
bool fc_sheet_is_same_company(const char *a, const char *b);

/* Whether a published company promises more than `shown`, its text in a cell, would today. */
bool fc_sheet_company_is_misread(const struct fc_sheet_statement *value, const char *shown);

/* Whether the column "Price" may describe this plan. An unnamed plan always qualifies. A named one
 * does only if all plans are named and `others`, the cells of "Other plans", do not list it. */
bool fc_sheet_may_be_main_plan(struct fc_sheet_model *model, const struct fc_sheet_cell *others,
                               const struct fc_sheet_node *plan);

/* -- service_values.c -------------------------------------------------------------------------- */

fc_sheet_parser fc_sheet_parse_category, fc_sheet_parse_link, fc_sheet_parse_note,
    fc_sheet_parse_rule, fc_sheet_parse_status;

bool fc_sheet_category_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value);

/* If `added` is an edit of `old`, gives it the statements of `old` that no cell shows. */
void fc_sheet_copy_hidden_details(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                  const struct fc_sheet_node *old, struct fc_sheet_node *added);

/* -- remarks.c --------------------------------------------------------------------------------- */

/* Returns the items of all the cells as a list, without those that are remarks on others. */
const struct fc_sheet_item *fc_sheet_list_items(struct fc_sheet_reading *reading,
                                                enum fc_sheet_field_id field,
                                                const struct fc_sheet_cell *cells);

/* Returns the remark in the heading or the number format of a field's cell, or "". */
const char *fc_sheet_column_remark(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                                   const struct fc_sheet_cell *cell);

/* -- remainder.c ------------------------------------------------------------------------------- */

/* Converts an item of any field to an RDF value. */
bool fc_sheet_read_value(const struct fc_sheet_item *item, struct fc_sheet_statement *value);

#endif
