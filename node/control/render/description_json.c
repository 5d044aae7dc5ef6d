/* The description as JSON. */
#include <stdio.h>

#include "node/control/render/attestations.h"
#include "node/control/render/citation.h"
#include "node/control/render/description.h"

struct writer {
    struct fc_json *json;
    const char *language; /* the document's own */
    const struct fc_files *files;
    enum fc_err err; /* of files->extend_json */
};

static void put_text(const struct writer *to, const char *key, const char *text)
{
    if (text)
        fc_json_text(to->json, key, text);
}

static void put_own_text(const struct writer *to, const char *key, struct fc_desc_texts texts)
{
    const struct fc_desc_text *text = fc_desc_text_for(texts, NULL, to->language);
    put_text(to, key, text ? text->text : NULL);
}

static void put_strings(const struct writer *to, const char *key, struct fc_desc_strings strings)
{
    if (strings.count == 0)
        return;
    fc_json_array(to->json, key);
    for (uint32_t i = 0; i < strings.count; i++)
        fc_json_text(to->json, NULL, strings.items[i]);
    fc_json_end(to->json);
}

static void put_texts(const struct writer *to, const char *key, struct fc_desc_texts texts)
{
    if (texts.count == 0)
        return;
    fc_json_array(to->json, key);
    for (uint32_t i = 0; i < texts.count; i++) {
        fc_json_object(to->json, NULL);
        put_text(to, "text", texts.items[i].text);
        put_text(to, "language", texts.items[i].language);
        fc_json_end(to->json);
    }
    fc_json_end(to->json);
}

/* Opens the value's object. */
static void begin_value(const struct writer *to, const struct fc_desc_value *value, bool is_theme)
{
    const struct fc_code *code = value->code;
    fc_json_object(to->json, NULL);
    put_text(to, "name", fc_desc_value_name(value, NULL, to->language));
    put_text(to, "code", code ? code->code : NULL);
    put_text(to, "iri", value->iri || !code ? value->iri : code->iri);
    if (is_theme)
        put_text(to, "data_theme", fc_desc_data_theme(value));
    if (code && code->open)
        fc_json_bool(to->json, "open", true);
    put_texts(to, "labels", value->labels);
}

static void put_values(const struct writer *to, const char *key, struct fc_desc_values values)
{
    if (values.count == 0)
        return;
    fc_json_array(to->json, key);
    for (uint32_t i = 0; i < values.count; i++) {
        begin_value(to, &values.items[i], strcmp(key, "themes") == 0);
        fc_json_end(to->json);
    }
    fc_json_end(to->json);
}

static void put_agent(const struct writer *to, const char *key, const struct fc_desc_agent *agent)
{
    if (!agent->iri && agent->names.count == 0 && !agent->country && !agent->email &&
        !agent->phone && !agent->url)
        return;
    fc_json_object(to->json, key);
    put_own_text(to, "name", agent->names);
    put_texts(to, "names", agent->names);
    put_text(to, "iri", agent->iri);
    put_text(to, "country", agent->country);
    put_text(to, "email", agent->email);
    put_text(to, "phone", agent->phone);
    put_text(to, "url", agent->url);
    fc_json_end(to->json);
}

static void put_agents(const struct writer *to, const char *key, struct fc_desc_agents agents)
{
    if (agents.count == 0)
        return;
    fc_json_array(to->json, key);
    for (uint32_t i = 0; i < agents.count; i++)
        put_agent(to, NULL, &agents.items[i]);
    fc_json_end(to->json);
}

static void put_flag(const struct writer *to, const char *key, enum fc_desc_flag flag)
{
    if (flag != FC_DESC_UNKNOWN)
        fc_json_bool(to->json, key, flag == FC_DESC_YES);
}

/* -- an offer's terms -------------------------------------------------------------------------- */

static void put_certificates(const struct writer *to, const struct fc_description *about)
{
    const struct fc_desc_certificates all = about->certificates;
    bool any = all.count > 0;
    for (uint32_t i = 0; i < about->attestations.count; i++)
        any |= fc_attestation_is_certificate(&about->attestations.items[i]);
    if (!any)
        return;
    fc_json_array(to->json, "certifications");
    fc_attested_certifications_json(to->json, about->attestations, to->files->now_ms);
    for (uint32_t i = 0; i < all.count; i++) {
        const struct fc_desc_certificate *one = &all.items[i];
        const struct fc_code *scheme = one->scheme ? fc_code_without_edition(one->scheme) : NULL;
        begin_value(to, &one->name, false);
        put_text(to, "scheme", scheme ? scheme->code : NULL);
        put_text(to, "edition", scheme != one->scheme ? one->scheme->code : NULL);
        put_text(to, "text", fc_desc_value_name(&one->name, NULL, to->language));
        put_text(to, "auditor", one->auditor);
        put_text(to, "url", one->url);
        put_text(to, "valid_from", one->valid_from);
        put_text(to, "valid_until", one->valid_until);
        put_text(to, "basis", "claimed");
        put_text(to, "state",
                 fc_desc_validity_name(fc_desc_certificate_state(one, to->files->now_ms)));
        fc_json_end(to->json);
    }
    fc_json_end(to->json);
}

static void put_roles(const struct writer *to, const char *key, unsigned roles)
{
    if (roles == 0)
        return;
    fc_json_array(to->json, key);
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        if (roles >> role & 1)
            fc_json_text(to->json, NULL,
                         fc_jurisdiction_role_name((enum fc_jurisdiction_role)role));
    fc_json_end(to->json);
}

static void put_jurisdictions(const struct writer *to, const struct fc_desc_jurisdictions *all)
{
    put_roles(to, "jurisdictions_none", all->none);
    put_roles(to, "jurisdictions_unstated", all->unstated);
    if (all->count == 0)
        return;
    fc_json_array(to->json, "jurisdictions");
    for (uint32_t i = 0; i < all->count; i++) {
        fc_json_object(to->json, NULL);
        put_text(to, "role", fc_jurisdiction_role_name(all->items[i].role));
        put_text(to, "country", all->items[i].country);
        put_text(to, "party", all->items[i].party);
        fc_json_end(to->json);
    }
    fc_json_end(to->json);
}

static void put_exit_terms(const struct writer *to, const struct fc_description *about)
{
    if (!fc_desc_has_exit_terms(about))
        return;
    fc_json_object(to->json, "exit");
    for (unsigned term = 0; term < FC_EXIT_TERMS; term++)
        put_strings(to, fc_exit_term_name((enum fc_exit_term)term), about->exit_terms[term]);
    fc_json_end(to->json);
}

static void put_charge(const struct writer *to, const struct fc_desc_charge *charge)
{
    fc_json_object(to->json, NULL);
    put_text(to, "name", charge->name);
    put_text(to, "type", fc_charge_type_name(charge->type));
    put_text(to, "amount", charge->amount);
    if (charge->on_request)
        fc_json_bool(to->json, "on_request", true);
    put_text(to, "currency", charge->currency);
    put_text(to, "unit", charge->unit);
    put_text(to, "period", charge->period);
    if (charge->periods > 1)
        fc_json_uint(to->json, "periods", charge->periods);
    fc_json_end(to->json);
}

static void put_plans(const struct writer *to, struct fc_desc_plans plans)
{
    if (plans.count == 0)
        return;
    fc_json_array(to->json, "prices");
    for (uint32_t i = 0; i < plans.count; i++) {
        fc_json_object(to->json, NULL);
        put_text(to, "name", plans.items[i].name);
        fc_json_bool(to->json, "free", fc_desc_plan_is_free(&plans.items[i]));
        fc_json_array(to->json, "components");
        for (uint32_t k = 0; k < plans.items[i].count; k++)
            put_charge(to, &plans.items[i].charges[k]);
        fc_json_end(to->json);
        fc_json_end(to->json);
    }
    fc_json_end(to->json);
}

/* NOLINTNEXTLINE(misc-no-recursion): the description bounds the depth */
static void put_constraints(const struct writer *to, const char *key,
                            const struct fc_desc_constraint *group)
{
    fc_json_array(to->json, key);
    for (uint32_t i = 0; i < group->count; i++) {
        const struct fc_desc_constraint *one = &group->operands[i];
        fc_json_object(to->json, NULL);
        put_text(to, "left", one->left);
        put_text(to, "operator", one->relation);
        put_strings(to, "right", one->right);
        if (one->logic != FC_CONSTRAINT_SIMPLE)
            put_constraints(to, fc_constraint_logic_name(one->logic), one);
        fc_json_end(to->json);
    }
    fc_json_end(to->json);
}

static void put_policies(const struct writer *to, struct fc_desc_policies policies)
{
    if (policies.count == 0)
        return;
    fc_json_array(to->json, "policies");
    for (uint32_t i = 0; i < policies.count; i++) {
        const struct fc_desc_policy *policy = &policies.items[i];
        fc_json_object(to->json, NULL);
        fc_json_bool(to->json, "alternative", policy->alternative);
        fc_json_array(to->json, "rules");
        for (uint32_t k = 0; k < policy->count; k++) {
            fc_json_object(to->json, NULL);
            put_text(to, "kind", policy->rules[k].kind);
            put_text(to, "action", policy->rules[k].action);
            put_constraints(to, "constraints", &policy->rules[k].constraint);
            fc_json_end(to->json);
        }
        fc_json_end(to->json);
        fc_json_end(to->json);
    }
    fc_json_end(to->json);
}

/* -- files ------------------------------------------------------------------------------------- */

static void put_file(void *ctx, const struct fc_desc_distribution *file)
{
    struct writer *to = ctx;
    bool download;
    fc_json_object(to->json, NULL);
    put_own_text(to, "title", file->titles);
    put_text(to, "url", fc_files_url(file, &download));
    fc_json_bool(to->json, "download", download);
    fc_json_bool(to->json, "service", file->service);
    put_values(to, "formats", file->formats);
    if (file->bytes > 0)
        fc_json_uint(to->json, "bytes", file->bytes);
    put_values(to, "licenses", file->licenses);
    put_strings(to, "conditions", file->conditions);
    put_policies(to, file->policies);
    put_text(to, "lifecycle", file->lifecycle ? file->lifecycle->code : NULL);
    put_text(to, "modified", file->modified);
    put_text(to, "iri", file->iri);
    put_texts(to, "titles", file->titles);
    put_texts(to, "descriptions", file->descriptions);
    put_strings(to, "download_urls", file->download_urls);
    put_strings(to, "access_urls", file->access_urls);
    put_strings(to, "documentation", file->documentation);
    if (to->files->extend_json && to->err == FC_OK)
        to->err = to->files->extend_json(to->files->extend_ctx, to->json, file, to->language);
    fc_json_end(to->json);
}

enum fc_err fc_description_files_json(struct fc_json *json, struct fc_files *files)
{
    struct writer to = {json, files->about->language, files, FC_OK};
    char cursor[FC_FILES_CURSOR_BYTES];
    fc_json_array(json, "files");
    enum fc_err err = fc_files_list(files, put_file, &to);
    fc_json_end(json);
    put_text(&to, "files_next", files->more ? fc_files_cursor(files->at, cursor) : NULL);
    if (files->missing > 0)
        fc_json_uint(json, "missing_parts", files->missing);
    return err == FC_OK ? to.err : err;
}

/* -- the whole --------------------------------------------------------------------------------- */

static void put_identity(const struct writer *to, const struct fc_description *about)
{
    put_text(to, "kind", about->kind);
    put_text(to, "language", about->language);
    put_own_text(to, "title", about->titles);
    put_texts(to, "titles", about->titles);
    put_texts(to, "alternative_titles", about->alternative_titles);
    put_texts(to, "descriptions", about->descriptions);
    put_texts(to, "keywords", about->keywords);
    put_strings(to, "identifiers", about->identifiers);
    put_strings(to, "sources", about->sources);
    put_text(to, "version", about->version);
    put_agent(to, "provider", &about->provider);
    if (about->several_providers)
        put_agents(to, "providers", about->providers);
    put_agent(to, "publisher", &about->publisher);
    put_agents(to, "creators", about->creators);
    put_agents(to, "contacts", about->contacts);
    put_text(to, "country", about->country);
    put_text(to, "street", about->street);
    put_text(to, "postcode", about->postcode);
    put_text(to, "locality", about->locality);
    put_strings(to, "registration_numbers", about->registration_numbers);
}

static void put_terms(const struct writer *to, const struct fc_description *about)
{
    const struct fc_desc_price *price = &about->price;
    put_values(to, "licenses", about->licenses);
    put_values(to, "access_rights", about->access_rights);
    put_values(to, "rights", about->rights);
    put_strings(to, "terms", about->terms);
    put_strings(to, "conditions", about->conditions);
    put_policies(to, about->policies);
    put_text(to, "offer_id", about->offer_id);
    if (price->amount || price->details) {
        fc_json_object(to->json, "price");
        put_text(to, "amount", price->amount);
        put_text(to, "currency", price->currency);
        put_text(to, "unit", price->unit);
        put_text(to, "details", price->details);
        fc_json_end(to->json);
    }
    put_plans(to, about->plans);
    put_flag(to, "free", about->free);
    put_flag(to, "personal_data", about->personal_data);
    put_certificates(to, about);
    fc_attestations_json(to->json, about->attestations, to->files->now_ms);
    put_values(to, "data_protection", about->data_protection);
    put_strings(to, "hosting", about->hosting);
    put_strings(to, "site_codes", about->site_codes);
    if (about->hosting_incomplete && about->hosting.count + about->site_codes.count > 0)
        fc_json_bool(to->json, "hosting_incomplete", true);
    put_jurisdictions(to, &about->jurisdictions);
    put_exit_terms(to, about);
    put_values(to, "categories", about->categories);
    put_text(to, "lifecycle", about->lifecycle ? about->lifecycle->code : NULL);
}

static void put_bbox(const struct writer *to, const char *key, const struct fc_bbox *box)
{
    char text[128];
    if (!box)
        return;
    snprintf(text, sizeof text, "[%.9g,%.9g,%.9g,%.9g]", box->west, box->south, box->east,
             box->north);
    fc_json_made(to->json, key, fc_span_str(text));
}

static void put_coverage(const struct writer *to, const struct fc_description *about)
{
    put_values(to, "places", about->places);
    put_bbox(to, "bbox", about->bbox);
    if (about->area_count > 1) {
        fc_json_array(to->json, "areas");
        for (uint32_t i = 0; i < about->area_count; i++)
            put_bbox(to, NULL, &about->areas[i]);
        fc_json_end(to->json);
    }
    if (about->period_count > 0) {
        fc_json_array(to->json, "periods");
        for (uint32_t i = 0; i < about->period_count; i++) {
            fc_json_object(to->json, NULL);
            put_text(to, "start", about->periods[i].start);
            put_text(to, "end", about->periods[i].end);
            fc_json_end(to->json);
        }
        fc_json_end(to->json);
    }
    put_text(to, "issued", about->issued);
    put_text(to, "modified", about->modified);
    put_text(to, "valid_from", about->valid_from);
    put_text(to, "valid_until", about->valid_until);
    put_values(to, "frequencies", about->frequencies);
    put_values(to, "languages", about->languages);
    put_values(to, "themes", about->themes);
    put_values(to, "legislation", about->legislation);
    put_values(to, "hvd_categories", about->hvd_categories);
    put_values(to, "standards", about->standards);
    put_values(to, "audiences", about->audiences);
}

enum fc_err fc_description_json(struct fc_json *json, const char *key, struct fc_files *files)
{
    const struct fc_description *about = files->about;
    const struct writer to = {json, about->language, files, FC_OK};
    struct fc_buf citation = {0};
    fc_json_object(json, key);
    put_identity(&to, about);
    put_terms(&to, about);
    put_coverage(&to, about);
    put_values(&to, "formats", about->formats);
    put_strings(&to, "endpoints", about->endpoints);
    put_strings(&to, "homepages", about->homepages);
    put_strings(&to, "documentation", about->documentation);
    put_text(&to, "connector", about->connector);
    enum fc_err err = fc_description_files_json(json, files);
    fc_citation_write(about, NULL, files->key, &citation);
    if (citation.len > 0)
        fc_json_span(json, "citation", fc_buf_span(&citation));
    put_strings(&to, "assembled_from", about->assembled_from);
    put_strings(&to, "unresolved", about->unresolved);
    if (about->links_cut)
        fc_json_bool(json, "links_cut", true);
    put_strings(&to, "other_issuers", about->other_issuers);
    put_strings(&to, "warnings", about->warnings);
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_buf_check(&citation);
    fc_buf_finish(&citation);
    return err;
}
