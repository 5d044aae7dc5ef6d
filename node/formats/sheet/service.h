/* Parses and renders the cells that describe a service. A certificate, a company or a price plan is
 * a node in the entry, and one item of text in a cell. The model owns all strings that are
 * allocated here. The fc_sheet_parse_* functions return false after reporting an error. */
#ifndef FC_NODE_FORMATS_SHEET_SERVICE_H
#define FC_NODE_FORMATS_SHEET_SERVICE_H

#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/service_terms.h"
#include "node/formats/sheet/service_words.h"

/* One element of the list in a cell (or its whole text, if the field is not a list), with the
 * context needed to parse it and report problems. */
struct fc_sheet_item {
    struct fc_sheet_reading *reading;
    enum fc_sheet_field_id field;
    const struct fc_sheet_cell *cell;
    const char *text;
};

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

/* Warns that an item is published as it was typed, and says what to write instead. */
void fc_sheet_report_unclear(const struct fc_sheet_item *item, const char *cause,
                             const char *remedy);

/* -- price_units.c ----------------------------------------------------------------------------- */

/* Writes a unit's standard form: "month" for "pro Monat", or "GB-month" for "€/GB/mois". Returns
 * false if a word is unknown. */
bool fc_sheet_normalise_unit(struct fc_span text, char out[FC_LOCAL_BYTES]);

/* Writes the part of "250 €/month" before its unit, and returns the unit; "" if there is none. */
const char *fc_sheet_split_price(const char *text, char amount[FC_LOCAL_BYTES]);

/* Whether the text means "on request", in any language. */
bool fc_sheet_is_on_request(const char *text);

/* Whether a unit means that the price is due only once. */
bool fc_sheet_is_once(const char *text);

/* -- service_lists.c --------------------------------------------------------------------------- */

/* Returns the length of a list's next item, and sets `*separator` to the length of the separator
 * after it. Separators in brackets do not count. A comma, a slash or "and" counts only between
 * recognised values. */
size_t fc_sheet_item_length(struct fc_sheet_items *items, size_t *separator);

/* Splits "NAME (DETAILS)". Returns false if the text does not end with brackets. */
bool fc_sheet_split_brackets(struct fc_span text, struct fc_span *name, struct fc_span *details);

/* Returns the code of the country that the text names, or "EU" or "EEA". Returns NULL if it names
 * none. */
const char *fc_sheet_find_country(struct fc_span text);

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

/* The amount of a price specification that is due once; otherwise "". `node` may be NULL. */
const char *fc_sheet_render_fee(const struct fc_sheet_node *node);

/* Returns the link to the plan that an export shows under "Price": the first without a name, or
 * else the first. Returns NULL if there is no plan. */
struct fc_sheet_statement *fc_sheet_main_plan(const struct fc_sheet_node *subject);

/* -- certificates.c, countries.c, price_plans.c ------------------------------------------------ */

bool fc_sheet_parse_certificate(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_country(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_company(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_fee(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_plan(const struct fc_sheet_item *item, struct fc_sheet_statement *value);

/* Returns the standard form of a price unit. For an unknown one, it warns and returns the item's
 * text. */
const char *fc_sheet_read_unit(const struct fc_sheet_item *item);

/* Whether the column "Price" may describe this plan. An unnamed plan always qualifies. A named one
 * does only if all plans are named and `others`, the cells of "Other plans", do not list it. */
bool fc_sheet_may_be_main_plan(struct fc_sheet_model *model, const struct fc_sheet_cell *others,
                               const struct fc_sheet_node *plan);

/* -- service_values.c -------------------------------------------------------------------------- */

/* Converts an item to an RDF value. Its field must be one for which fc_sheet_is_service_value is
 * true. */
bool fc_sheet_parse_service_value(const struct fc_sheet_item *item,
                                  struct fc_sheet_statement *value);

/* If `added` is an edit of `old`, gives it the statements of `old` that no cell shows. */
void fc_sheet_copy_hidden_details(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                  const struct fc_sheet_node *old, struct fc_sheet_node *added);

#endif
