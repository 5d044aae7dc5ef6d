/* Reads the certificates that an offer claims, each with its auditor, link, dates and scheme. A
 * scheme is the standard that is certified, such as ISO 27001, as an item of a code list.
 *
 * Documents claim them in four ways: as a Gaia-X label level, under a property for certifications,
 * as a product characteristic (the DOME marketplace), or as answers in a questionnaire (the UK's
 * G-Cloud). */
#include <stdio.h>

#include "store/model/codes/schemes.h"
#include "store/model/description/describer.h"
#include "store/model/description/services/name_hints.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

struct claims {
    struct fc_desc_list names;        /* struct fc_desc_value, as the document gives them */
    struct fc_desc_list certificates; /* struct fc_desc_certificate; one name may list several */
};

static const struct fc_code *find_scheme(struct fc_describer *describer, struct fc_span text)
{
    return fc_desc_cache_code(describer->cache, FC_CODES_SCHEME, text);
}

static struct fc_desc_value value_named(struct fc_describer *describer, const char *text)
{
    struct fc_desc_text *label = text ? fc_desc_alloc(describer, sizeof *label) : nullptr;
    if (!label)
        return (struct fc_desc_value){};
    *label = (struct fc_desc_text){text, nullptr};
    return (struct fc_desc_value){.labels = {label, 1}};
}

/* Whether a text names a scheme, but also has words that may deny it: "ISO 27001 planned". */
static bool is_qualified(const char *text)
{
    const struct fc_scheme_name name = fc_scheme_read(fc_span_str(text));
    return name.is_mentioned && !name.code;
}

/* Returns the scheme that one of a certificate's labels names, unless another qualifies it. The IRI
 * is consulted only if there are no labels, because a label could contradict it. */
static const struct fc_code *scheme_of(struct fc_describer *describer,
                                       const struct fc_desc_value *name)
{
    const struct fc_code *scheme = nullptr;
    for (uint32_t i = 0; i < name->labels.count; i++) {
        const char *text = name->labels.items[i].text;
        const struct fc_code *named = find_scheme(describer, fc_span_str(text));
        if (!named && is_qualified(text))
            return nullptr;
        scheme = scheme ? scheme : named;
    }
    if (name->labels.count > 0 || !name->iri)
        return scheme;
    scheme = find_scheme(describer, fc_span_str(name->iri));
    return scheme ? scheme : find_scheme(describer, fc_span_str(fc_iri_local(name->iri)));
}

/* Converts the certificate's dates to day numbers, and appends it. A date such as "2024" stands for
 * its first day as a start, and for its last day as an end. A missing date leaves that end open. */
static void append_certificate(struct fc_describer *describer, struct claims *claims,
                               struct fc_desc_certificate certificate)
{
    if (!fc_desc_day(certificate.valid_from, false, &certificate.first_day))
        certificate.first_day = INT32_MIN;
    if (!fc_desc_day(certificate.valid_until, true, &certificate.last_day))
        certificate.last_day = INT32_MAX;
    fc_desc_append(describer, &claims->certificates, &certificate, sizeof certificate);
}

/* Returns the length of the first item of "A, B and C". Sets `*separator_len` to the length of the
 * separator after it. A slash separates too, except in "ISO/IEC". */
static size_t item_length(const char *text, size_t *separator_len)
{
    size_t len = 0;
    for (; text[len]; len++) {
        const bool slash = text[len] == '/' && strncmp(text + len, "/IEC", 4) != 0;
        *separator_len = strncmp(text + len, " and ", 5) == 0 ? 5 : 1;
        if (slash || *separator_len > 1 || strchr(",;&+", text[len]))
            return len;
    }
    *separator_len = 0;
    return len;
}

/* Adds each scheme of a name such as "ISO 27001, 27017 and 27018". Adds nothing and returns false
 * unless every item is a scheme, because any other item could be "in progress". */
static bool add_scheme_list(struct fc_describer *describer, struct claims *claims,
                            struct fc_desc_certificate certificate)
{
    const uint32_t count_before = claims->certificates.count;
    const char *text =
        certificate.name.labels.count > 0 ? certificate.name.labels.items[0].text : "";
    for (size_t len, separator_len; *text; text += len + separator_len) {
        len = item_length(text, &separator_len);
        const struct fc_span item = fc_ascii_trim(fc_span(text, len));
        if (item.len == 0)
            continue;
        certificate.scheme = find_scheme(describer, item);
        if (!certificate.scheme || !fc_desc_spend_budget(describer)) {
            claims->certificates.count = count_before;
            return false;
        }
        certificate.name = value_named(describer, certificate.scheme->name);
        append_certificate(describer, claims, certificate);
    }
    return claims->certificates.count > count_before;
}

/* Adds the certificate, or one for each scheme if its name lists several. Skips it if it is
 * unnamed. Returns false if its name mentions a scheme that it does not count for. */
static bool add_claim(struct fc_describer *describer, struct claims *claims,
                      struct fc_desc_certificate certificate)
{
    if (!certificate.name.iri && certificate.name.labels.count == 0)
        return true;
    fc_desc_append(describer, &claims->names, &certificate.name, sizeof certificate.name);
    if (!certificate.scheme)
        certificate.scheme = scheme_of(describer, &certificate.name);
    if (!certificate.scheme && add_scheme_list(describer, claims, certificate))
        return true;
    append_certificate(describer, claims, certificate);
    for (uint32_t i = 0; !certificate.scheme && i < certificate.name.labels.count; i++)
        if (is_qualified(certificate.name.labels.items[i].text))
            return false;
    return true;
}

static const char *auditor_of(struct fc_describer *describer, const struct fc_desc_node *node)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, FC_PROP_AUDITOR);
    if (objects.count == 0)
        objects = fc_desc_objects_of(describer, node, FC_PROP_ISSUER);
    if (objects.count == 0)
        return nullptr;
    const struct fc_desc_texts names =
        fc_desc_names(describer, fc_desc_node_of(describer, objects.items));
    return names.count > 0 ? names.items[0].text : fc_desc_scalar(describer, objects.items);
}

/* Voids the certificate, which might otherwise never end. An empty text states nothing. */
static void leave_unread(struct fc_desc_object *object, struct fc_desc_certificate *certificate)
{
    if (object->node || object->len > 0) {
        object->unread = FC_UNREAD_CERTIFICATE;
        certificate->inactive = true;
    }
}

static const char *read_date(struct fc_describer *describer, const struct fc_desc_node *node,
                             enum fc_property property, struct fc_desc_certificate *certificate)
{
    const bool is_end = property == FC_PROP_VALID_UNTIL || property == FC_PROP_END;
    const char *date = fc_desc_read_date(describer, node, property, is_end);
    const struct fc_desc_objects objects =
        date ? (struct fc_desc_objects){} : fc_desc_objects_of(describer, node, property);
    for (uint32_t i = 0; i < objects.count; i++)
        leave_unread(&objects.items[i], certificate);
    return date;
}

/* Reads the status, and the validity from "valid from" and "valid until", or else from the start
 * and end of a nested period or of the node itself. Of several dates, the earliest start and the
 * latest end count. */
static void read_validity(struct fc_describer *describer, const struct fc_desc_node *node,
                          struct fc_desc_certificate *out)
{
    struct fc_desc_objects periods = fc_desc_objects_of(describer, node, FC_PROP_VALIDITY);
    const struct fc_desc_node *period = periods.count > 0 ? periods.items[0].node : node;
    out->inactive = fc_desc_status(describer, node, FC_UNREAD_CERTIFICATE) != nullptr;
    out->valid_from = read_date(describer, node, FC_PROP_VALID_FROM, out);
    out->valid_until = read_date(describer, node, FC_PROP_VALID_UNTIL, out);
    if (!out->valid_from)
        out->valid_from = read_date(describer, period, FC_PROP_START, out);
    if (!out->valid_until)
        out->valid_until = read_date(describer, period, FC_PROP_END, out);

    const struct fc_desc_objects unknown = fc_desc_objects_of(describer, node, FC_PROP_OTHER);
    for (uint32_t i = 0; i < unknown.count; i++)
        if (fc_name_hints_at_validity(unknown.items[i].name->local))
            leave_unread(&unknown.items[i], out);
}

/* Adds the certificate that is the value of a property for certifications. The value is a name, an
 * IRI, or a node with details. */
static void add_stated(struct fc_describer *describer, struct claims *claims,
                       struct fc_desc_object *object)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    struct fc_desc_certificate certificate = {};
    if (!fc_desc_value(describer, object, FC_DESC_NO_CODES, &certificate.name))
        return;
    if (node && node != describer->subject) {
        certificate.url = fc_desc_first_scalar(describer, node, FC_PROP_URL);
        certificate.auditor = auditor_of(describer, node);
        read_validity(describer, node, &certificate);
    }
    if (!fc_desc_is_web_url(certificate.url))
        certificate.url = fc_desc_is_web_url(certificate.name.iri) ? certificate.name.iri : nullptr;
    if (!add_claim(describer, claims, certificate))
        object->unread = FC_UNREAD_CERTIFICATE;
}

/* Gaia-X writes a level as "L2". */
static void add_label_level(struct fc_describer *describer, struct claims *claims,
                            struct fc_desc_object *object)
{
    struct fc_desc_certificate certificate = {};
    const char *level = fc_desc_scalar(describer, object);
    const char *name =
        level ? fc_desc_printf(describer, "Gaia-X Label Level %.40s", level) : nullptr;
    if (name && fc_desc_value(describer, object, FC_DESC_NO_CODES, &certificate.name)) {
        certificate.scheme = find_scheme(describer, fc_span_str(name));
        add_claim(describer, claims, certificate);
    }
}

/* DOME gives a certificate as a characteristic that is named after the scheme, with the address of
 * its PDF as the value. */
static void add_characteristic(struct fc_describer *describer, struct claims *claims,
                               const struct fc_desc_node *node)
{
    static const char prefix[] = "Compliance:";
    struct fc_desc_objects titles = fc_desc_objects_of(describer, node, FC_PROP_TITLE);
    struct fc_desc_objects values =
        fc_desc_objects_of(describer, node, FC_PROP_CHARACTERISTIC_VALUE);
    const char *name = titles.count > 0 ? titles.items[0].text : nullptr;
    if (!name || values.count == 0)
        return;
    if (strncmp(name, prefix, strlen(prefix)) == 0)
        name += strlen(prefix);
    struct fc_desc_certificate certificate = {.scheme = find_scheme(describer, fc_span_str(name))};
    const char *value = certificate.scheme ? fc_desc_scalar(describer, values.items) : nullptr;
    if (!fc_desc_is_web_url(value) && fc_desc_flag(value) != FC_DESC_YES)
        return;
    certificate.name = value_named(describer, name);
    certificate.url = fc_desc_is_web_url(value) ? value : nullptr;
    read_validity(describer, node, &certificate);
    add_claim(describer, claims, certificate);
}

static const char *gcloud_answer(struct fc_describer *describer, const char *question,
                                 const char *suffix)
{
    char name[64];
    (void)snprintf(name, sizeof name, "%s%s", question, suffix);
    return fc_stmt_text(fc_stmt_values_named(describer->subject->source, name));
}

/* G-Cloud asks a yes-or-no question for each scheme, and then who issued the certificate and when.
 */
static void add_gcloud_answers(struct fc_describer *describer, struct claims *claims)
{
    static const char *const questions[][2] = {
        {"standardsISOIEC27001", "ISO/IEC 27001"},
        {"standardsISO28000", "ISO 28000"},
        {"standardsCSASTAR", "CSA STAR"},
        {"standardsPCI", "PCI DSS"},
        {"standardsCyberEssentials", "Cyber Essentials"},
        {"standardsCyberEssentialsPlus", "Cyber Essentials Plus"}};
    for (size_t i = 0; i < sizeof questions / sizeof questions[0]; i++) {
        const char *question = questions[i][0];
        if (fc_desc_flag(gcloud_answer(describer, question, "")) != FC_DESC_YES)
            continue;
        add_claim(describer, claims,
                  (struct fc_desc_certificate){
                      .name = value_named(describer, questions[i][1]),
                      .auditor = gcloud_answer(describer, question, "Who"),
                      .valid_from =
                          fc_desc_iso_date(describer, gcloud_answer(describer, question, "When"))});
    }
}

/* Several certificates may share a link, so the name tells them apart. */
static int compare_names(const void *a, const void *b)
{
    const struct fc_desc_value *left = a, *right = b;
    return fc_desc_compare(left->labels.count > 0 ? left->labels.items[0].text : left->iri,
                           right->labels.count > 0 ? right->labels.items[0].text : right->iri);
}

static int compare_certificates(const void *a, const void *b)
{
    const struct fc_desc_certificate *left = a, *right = b;
    const char *const pairs[][2] = {{left->valid_until, right->valid_until},
                                    {left->valid_from, right->valid_from},
                                    {left->auditor, right->auditor},
                                    {left->url, right->url}};
    int order = compare_names(&left->name, &right->name);
    for (size_t i = 0; order == 0 && i < sizeof pairs / sizeof pairs[0]; i++)
        order = fc_desc_compare(pairs[i][0], pairs[i][1]);
    return order != 0 ? order : (int)left->inactive - (int)right->inactive;
}

void fc_describe_certificates(struct fc_describer *describer)
{
    struct claims claims = {};
    struct fc_desc_objects objects =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_LABEL_LEVEL);
    for (uint32_t i = 0; i < objects.count; i++)
        add_label_level(describer, &claims, &objects.items[i]);
    objects = fc_desc_objects_of(describer, describer->subject, FC_PROP_CERTIFICATION);
    for (uint32_t i = 0; i < objects.count; i++)
        add_stated(describer, &claims, &objects.items[i]);
    objects = fc_desc_objects_of(describer, describer->subject, FC_PROP_CHARACTERISTIC);
    for (uint32_t i = 0; i < objects.count; i++)
        add_characteristic(describer, &claims, fc_desc_node_of(describer, &objects.items[i]));
    /* FC_PROP_CERTIFIED_FLAG stands for G-Cloud's yes-or-no questions. */
    if (fc_desc_has(describer->subject, FC_PROP_CERTIFIED_FLAG))
        add_gcloud_answers(describer, &claims);

    /* An entry that is itself an inactive certificate counts as withdrawn. */
    if (fc_stmt_has_type_named(describer->subject->source, "Certification") &&
        fc_desc_status(describer, describer->subject, FC_UNREAD_CERTIFICATE))
        describer->result->lifecycle = fc_code_find(FC_CODES_LIFECYCLE, fc_span_str("withdrawn"));
    if (describer->failed)
        return;

    fc_desc_dedup(describer, &claims.names, sizeof(struct fc_desc_value), compare_names);
    fc_desc_dedup(describer, &claims.certificates, sizeof(struct fc_desc_certificate),
                  compare_certificates);
    describer->result->certifications =
        (struct fc_desc_values){claims.names.items, claims.names.count};
    describer->result->certificates =
        (struct fc_desc_certificates){claims.certificates.items, claims.certificates.count};
}
