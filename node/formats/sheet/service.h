/* The cells that describe a service. A certificate, a company or a price plan is a node in the
 * entry, and one item of text in a cell. Strings live in the model. A parser returns false after it
 * has reported an error. */
#ifndef FC_NODE_FORMATS_SHEET_SERVICE_H
#define FC_NODE_FORMATS_SHEET_SERVICE_H

#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/service_terms.h"
#include "node/formats/sheet/service_words.h"

/* An item of a cell that is being converted. */
struct fc_sheet_item {
    struct fc_sheet_reading *reading;
    enum fc_sheet_field_id field;
    const struct fc_sheet_cell *cell;
    const char *text;
};

/* The local names of the properties that give a country, and of those that lead to one. */
#define FC_SHEET_COUNTRY_NAMES                                                                     \
    " countryCode country addressCountry governingLawCountries applicableJurisdiction "
#define FC_SHEET_ADDRESS_NAMES " location legalAddress headquartersAddress address "

/* -- service_nodes.c --------------------------------------------------------------------------- */

/* Whether the predicate has one of the local names, which are each between spaces. */
bool fc_sheet_has_name(const struct fc_sheet_statement *statement, const char *names);
/* The text of a literal, else a node's name or IRI, else "". */
const char *fc_sheet_text_of(const struct fc_sheet_statement *value);
/* That text of a node's first statement with one of the names; "". `node` may be NULL. */
const char *fc_sheet_text_named(const struct fc_sheet_node *node, const char *names);
/* The text with ordinary spaces in place of no-break spaces. */
const char *fc_sheet_plain_spaces(struct fc_sheet_model *model, const char *text);
/* Adds a plain literal, unless the text is NULL or empty. */
void fc_sheet_add_text(struct fc_sheet_model *model, struct fc_sheet_node *node,
                       const char *predicate, const char *text);
/* Warns that an item is published as it was typed, and says what to write instead. */
void fc_sheet_report_unclear(const struct fc_sheet_item *item, const char *cause,
                             const char *remedy);

/* -- price_units.c ----------------------------------------------------------------------------- */

/* Writes "month" for "pro Monat", or "GB-month" for "€/GB/mois". False: a word is unknown. */
bool fc_sheet_price_unit(struct fc_span text, char out[FC_LOCAL_BYTES]);
/* Writes the part of "250 €/month" before its unit, and returns the unit; "" if there is none. */
const char *fc_sheet_split_price(const char *text, char amount[FC_LOCAL_BYTES]);
bool fc_sheet_is_on_request(const char *text);
bool fc_sheet_is_once(const char *text);

/* -- service_lists.c --------------------------------------------------------------------------- */

/* The length of a list's next item, and of the separator after it. Separators in brackets do not
 * count. A comma, a slash or "and" separates only items that the list's type knows. */
size_t fc_sheet_item_length(struct fc_sheet_items *items, size_t *separator);
/* Splits "NAME (DETAILS)". False: the text does not end with brackets. */
bool fc_sheet_split_brackets(struct fc_span text, struct fc_span *name, struct fc_span *details);
/* The code of a country, or "EU" or "EEA"; NULL. */
const char *fc_sheet_country(struct fc_span text);
/* Whether the text is like "Inc." or "GmbH", which may follow a comma within a name. */
bool fc_sheet_is_legal_form(struct fc_span text);
struct fc_sheet_company {
    struct fc_span name, countries; /* either may be empty */
};
struct fc_sheet_company fc_sheet_split_company(struct fc_span text);

/* -- service_meanings.c ------------------------------------------------------------------------ */

/* Whether the field takes "none", and the text says that. */
bool fc_sheet_is_none(enum fc_sheet_field_id field, const char *text);
/* Whether an item says that the field has no value: "n/a", or "active" as a status. */
bool fc_sheet_service_value_is_empty(enum fc_sheet_field_id field, const char *item);
/* NULL: the text is not in the list. */
const struct fc_code *fc_sheet_find_status(const char *text);
const struct fc_service_rule *fc_sheet_find_rule(const char *text);
/* The same for one item as fc_sheet_to_local, or NULL; and as fc_sheet_from_local. */
const char *fc_sheet_service_value_to_local(struct fc_sheet_model *model,
                                            const struct fc_sheet_locale *locale,
                                            enum fc_sheet_field_id field, const char *item);
const char *fc_sheet_service_value_from_local(struct fc_sheet_model *model,
                                              enum fc_sheet_field_id field, const char *item);

/* -- service_text.c ---------------------------------------------------------------------------- */

/* As fc_sheet_shown_value, for the fields of fc_sheet_is_service_value. */
const char *fc_sheet_show_service_value(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                        const struct fc_sheet_statement *value);
/* The amount of a price specification that is due once; otherwise "". `node` may be NULL. */
const char *fc_sheet_show_fee(const struct fc_sheet_node *node);
/* The plan that an export shows under "Price": the first without a name, else the first; NULL. */
struct fc_sheet_statement *fc_sheet_main_plan(const struct fc_sheet_node *subject);

/* -- certificates.c, countries.c, price_plans.c ------------------------------------------------ */

bool fc_sheet_parse_certificate(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_country(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_company(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_fee(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
bool fc_sheet_parse_plan(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
/* The listed form of the item, which is a unit; or else, with a warning, its text. */
const char *fc_sheet_read_unit(const struct fc_sheet_item *item);
/* Whether the columns for the price may stand for this plan, given the cells of "Other plans". */
bool fc_sheet_may_be_main_plan(struct fc_sheet_model *model, const struct fc_sheet_cell *others,
                               const struct fc_sheet_node *plan);

/* -- service_values.c -------------------------------------------------------------------------- */

/* As fc_sheet_parse, for the fields of fc_sheet_is_service_value. */
bool fc_sheet_parse_service_value(const struct fc_sheet_item *item,
                                  struct fc_sheet_statement *value);
/* If `added` is an edit of `old`, gives it the statements of `old` that no cell shows. */
void fc_sheet_keep_details(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                           const struct fc_sheet_node *old, struct fc_sheet_node *added);

#endif
