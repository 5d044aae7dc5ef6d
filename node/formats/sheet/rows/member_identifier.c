/* The identifier is a dct:identifier, and not the publisher's IRI. Nodes group offers by that IRI
 * if there is one, so new offers would no longer be listed together with those that lack it. */
#include "node/formats/sheet/rows/member_identifier.h"

#include "store/model/description/origin.h"
#include "store/rdf/graph/names.h"

static struct fc_sheet_node *publisher_of(const struct fc_sheet_model *model)
{
    const struct fc_sheet_statement *link =
        fc_sheet_first_link(model->subject, &fc_sheet_fields[FC_COL_PUBLISHER].property);
    return link ? link->node : nullptr;
}

const char *fc_sheet_publisher_name(const struct fc_sheet_model *model)
{
    const struct fc_sheet_node *publisher = publisher_of(model);
    const struct fc_sheet_statement *name = publisher ? fc_sheet_label(publisher) : nullptr;
    return name ? name->text : "";
}

const char *fc_sheet_default_publisher(const struct fc_sheet_reading *reading)
{
    const struct fc_sheet_options *options = reading->options;
    const struct fc_sheet_node *publisher = publisher_of(&reading->model);
    char identifier[FC_MEMBER_IDENTIFIER_BYTES];
    if (!publisher || !options->participant)
        return options->publisher;
    (void)fc_member_identifier(options->participant, identifier);
    for (const struct fc_sheet_statement *each = publisher->first; each; each = each->next)
        if (!each->node && strcmp(each->text, identifier) == 0)
            return fc_sheet_publisher_name(&reading->model);
    return options->publisher;
}

static bool is_same_name(const char *a, const char *b)
{
    return fc_origin_mark_of_name(fc_span_str(a)) == fc_origin_mark_of_name(fc_span_str(b));
}

static void remove_identifiers(struct fc_sheet_node *publisher)
{
    for (const struct fc_sheet_statement *each = publisher->first; each; each = each->next)
        if (!each->node && strcmp(each->predicate, FC_DCT "identifier") == 0 &&
            fc_is_member_identifier(each->text))
            fc_sheet_remove_statement(publisher, each);
}

void fc_sheet_update_member_identifier(struct fc_sheet_reading *reading, const char *name_before)
{
    const struct fc_sheet_options *options = reading->options;
    struct fc_sheet_model *model = &reading->model;
    struct fc_sheet_node *publisher = publisher_of(model);
    /* An entry is never rewritten for the identifier alone. A price list's entries are compared as
     * a whole, so they get none. */
    const bool is_written = reading->is_new || reading->change_count > 0;
    if (!publisher || !is_written || options->is_listed)
        return;

    const char *name = fc_sheet_publisher_name(model);
    const bool is_member =
        options->participant && options->publisher && is_same_name(name, options->publisher);
    if (is_member || !is_same_name(name, name_before))
        remove_identifiers(publisher);
    if (!is_member)
        return;
    char identifier[FC_MEMBER_IDENTIFIER_BYTES];
    const char *text = fc_sheet_copy_text(
        model, fc_span_str(fc_member_identifier(options->participant, identifier)));
    fc_sheet_add_statement(model, publisher, FC_DCT "identifier", fc_sheet_literal(text, "", ""));
}
