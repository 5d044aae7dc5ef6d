/* Writes an entry's description as JSON. The put_* functions omit a member whose value is NULL or
 * empty. */
#include <stdio.h>

#include "node/control/render/attestations.h"
#include "node/control/render/buyer_filters_json.h"
#include "node/control/render/citation.h"
#include "node/control/render/description.h"
#include "node/control/render/price_json.h"
#include "store/model/codes/schemes.h"
#include "store/model/description/machine_json.h"
#include "store/model/description/origin.h"

struct writer {
    struct fc_json *json;
    const char *language; /* the document's own */
    const struct fc_files *files;
    enum fc_err err; /* of files->extend_json */
};

static void put_text(const struct writer *writer, const char *key, const char *text)
{
    if (text)
        fc_json_text(writer->json, key, text);
}

/* Writes the one text that best matches the document's own language. */
static void put_own_text(const struct writer *writer, const char *key, struct fc_desc_texts texts)
{
    const struct fc_desc_text *text = fc_desc_text_for(texts, nullptr, writer->language);
    put_text(writer, key, text ? text->text : nullptr);
}

static void put_strings(const struct writer *writer, const char *key,
                        struct fc_desc_strings strings)
{
    if (strings.count == 0)
        return;
    fc_json_array(writer->json, key);
    for (uint32_t i = 0; i < strings.count; i++)
        fc_json_text(writer->json, nullptr, strings.items[i]);
    fc_json_end(writer->json);
}

static void put_texts(const struct writer *writer, const char *key, struct fc_desc_texts texts)
{
    if (texts.count == 0)
        return;
    fc_json_array(writer->json, key);
    for (uint32_t i = 0; i < texts.count; i++) {
        fc_json_object(writer->json, nullptr);
        put_text(writer, "text", texts.items[i].text);
        put_text(writer, "language", texts.items[i].language);
        fc_json_end(writer->json);
    }
    fc_json_end(writer->json);
}

/* Writes a value, such as a licence or a format, as an object that is left open for more members.
 * `value->code` is its entry in a known code list, if it has one. A theme also gets the EU data
 * theme that it corresponds to. */
static void begin_value(const struct writer *writer, const struct fc_desc_value *value,
                        bool is_theme)
{
    const struct fc_code *code = value->code;
    fc_json_object(writer->json, nullptr);
    put_text(writer, "name", fc_desc_value_name(value, nullptr, writer->language));
    put_text(writer, "code", code ? code->code : nullptr);
    put_text(writer, "iri", code && !value->iri ? code->iri : value->iri);
    if (is_theme)
        put_text(writer, "data_theme", fc_desc_data_theme(value));
    /* Here "open" means an open licence. */
    if (code && code->open)
        fc_json_bool(writer->json, "open", true);
    put_texts(writer, "labels", value->labels);
}

static void put_values(const struct writer *writer, const char *key, struct fc_desc_values values)
{
    if (values.count == 0)
        return;
    fc_json_array(writer->json, key);
    for (uint32_t i = 0; i < values.count; i++) {
        begin_value(writer, &values.items[i], strcmp(key, "themes") == 0);
        fc_json_end(writer->json);
    }
    fc_json_end(writer->json);
}

static void put_agent(const struct writer *writer, const char *key,
                      const struct fc_desc_agent *agent)
{
    if (!agent->iri && agent->names.count == 0 && !agent->country && !agent->email &&
        !agent->phone && !agent->url)
        return;
    fc_json_object(writer->json, key);
    put_own_text(writer, "name", agent->names);
    put_texts(writer, "names", agent->names);
    put_text(writer, "iri", agent->iri);
    put_text(writer, "country", agent->country);
    put_text(writer, "email", agent->email);
    put_text(writer, "phone", agent->phone);
    put_text(writer, "url", agent->url);
    fc_json_end(writer->json);
}

static void put_agents(const struct writer *writer, const char *key, struct fc_desc_agents agents)
{
    if (agents.count == 0)
        return;
    fc_json_array(writer->json, key);
    for (uint32_t i = 0; i < agents.count; i++)
        put_agent(writer, nullptr, &agents.items[i]);
    fc_json_end(writer->json);
}

static void put_flag(const struct writer *writer, const char *key, enum fc_desc_flag flag)
{
    if (flag != FC_DESC_UNKNOWN)
        fc_json_bool(writer->json, key, flag == FC_DESC_YES);
}

/* -- an offer's terms -------------------------------------------------------------------------- */

/* Writes "certifications": first those that a trusted issuer attests, then those that the document
 * merely claims. */
static void put_certificates(const struct writer *writer, const struct fc_description *about)
{
    const struct fc_desc_certificates claimed = about->certificates;
    bool has_certificates = claimed.count > 0;
    for (uint32_t i = 0; i < about->attestations.count; i++)
        has_certificates |= fc_attestation_is_certification(&about->attestations.items[i]);
    if (!has_certificates)
        return;

    fc_json_array(writer->json, "certifications");
    fc_attested_certifications_json(writer->json, about->attestations, writer->files->now_ms);
    for (uint32_t i = 0; i < claimed.count; i++) {
        const struct fc_desc_certificate *certificate = &claimed.items[i];
        /* "scheme" is the general code. "edition" is written only if the certificate names a
         * particular edition of that scheme. */
        const struct fc_code *scheme =
            certificate->scheme ? fc_code_without_edition(certificate->scheme) : nullptr;
        begin_value(writer, &certificate->name, false);
        put_text(writer, "scheme", scheme ? scheme->code : nullptr);
        put_text(writer, "edition",
                 scheme != certificate->scheme ? certificate->scheme->code : nullptr);
        put_text(writer, "text", fc_desc_value_name(&certificate->name, nullptr, writer->language));
        put_text(writer, "auditor", certificate->auditor);
        put_text(writer, "url", certificate->url);
        put_text(writer, "valid_from", certificate->valid_from);
        put_text(writer, "valid_until", certificate->valid_until);
        put_text(writer, "basis", "claimed");
        put_text(
            writer, "state",
            fc_desc_validity_name(fc_desc_certificate_state(certificate, writer->files->now_ms)));
        const struct fc_attestation *withdrawal = fc_attestations_find_withdrawal(
            about->attestations, certificate->scheme, writer->files->now_ms);
        put_text(writer, "withdrawn_by", withdrawal ? withdrawal->issuer_name : nullptr);
        fc_json_end(writer->json);
    }
    fc_json_end(writer->json);
}

/* `roles` has one bit for each enum fc_jurisdiction_role. */
static void put_roles(const struct writer *writer, const char *key, unsigned roles)
{
    if (roles == 0)
        return;
    fc_json_array(writer->json, key);
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        if (roles & (1u << role))
            fc_json_text(writer->json, nullptr,
                         fc_jurisdiction_role_name((enum fc_jurisdiction_role)role));
    fc_json_end(writer->json);
}

static void put_jurisdictions(const struct writer *writer,
                              const struct fc_desc_jurisdictions *jurisdictions)
{
    put_roles(writer, "jurisdictions_none", jurisdictions->none);
    put_roles(writer, "jurisdictions_unstated", jurisdictions->unstated);
    if (jurisdictions->count == 0)
        return;
    fc_json_array(writer->json, "jurisdictions");
    for (uint32_t i = 0; i < jurisdictions->count; i++) {
        fc_json_object(writer->json, nullptr);
        put_text(writer, "role", fc_jurisdiction_role_name(jurisdictions->items[i].role));
        put_text(writer, "country", jurisdictions->items[i].country);
        put_text(writer, "party", jurisdictions->items[i].party);
        fc_json_end(writer->json);
    }
    fc_json_end(writer->json);
}

static void put_exit_terms(const struct writer *writer, const struct fc_description *about)
{
    if (!fc_desc_has_exit_terms(about))
        return;
    fc_json_object(writer->json, "exit");
    for (unsigned term = 0; term < FC_EXIT_TERMS; term++)
        put_strings(writer, fc_exit_term_name((enum fc_exit_term)term), about->exit_terms[term]);
    fc_json_end(writer->json);
}

/* Writes the operands of `group` as an array. An operand is either a comparison or another group,
 * such as "and", which is written as a nested array.
 * NOLINTNEXTLINE(misc-no-recursion): the description bounds the depth */
static void put_constraints(const struct writer *writer, const char *key,
                            const struct fc_desc_constraint *group)
{
    fc_json_array(writer->json, key);
    for (uint32_t i = 0; i < group->count; i++) {
        const struct fc_desc_constraint *constraint = &group->operands[i];
        fc_json_object(writer->json, nullptr);
        put_text(writer, "left", constraint->left);
        put_text(writer, "operator", constraint->relation);
        put_strings(writer, "right", constraint->right);
        if (constraint->logic != FC_CONSTRAINT_SIMPLE)
            put_constraints(writer, fc_constraint_logic_name(constraint->logic), constraint);
        fc_json_end(writer->json);
    }
    fc_json_end(writer->json);
}

static void put_policies(const struct writer *writer, struct fc_desc_policies policies)
{
    if (policies.count == 0)
        return;
    fc_json_array(writer->json, "policies");
    for (uint32_t i = 0; i < policies.count; i++) {
        const struct fc_desc_policy *policy = &policies.items[i];
        fc_json_object(writer->json, nullptr);
        fc_json_bool(writer->json, "alternative", policy->alternative);
        fc_json_array(writer->json, "rules");
        for (uint32_t k = 0; k < policy->count; k++) {
            fc_json_object(writer->json, nullptr);
            put_text(writer, "kind", policy->rules[k].kind);
            put_text(writer, "action", policy->rules[k].action);
            put_constraints(writer, "constraints", &policy->rules[k].constraint);
            fc_json_end(writer->json);
        }
        fc_json_end(writer->json);
        fc_json_end(writer->json);
    }
    fc_json_end(writer->json);
}

/* -- files ------------------------------------------------------------------------------------- */

static void put_file(void *ctx, const struct fc_desc_distribution *file)
{
    struct writer *writer = ctx;
    bool is_download;
    fc_json_object(writer->json, nullptr);
    put_own_text(writer, "title", file->titles);
    put_text(writer, "url", fc_files_url(file, &is_download));
    fc_json_bool(writer->json, "download", is_download);
    fc_json_bool(writer->json, "service", file->service);
    put_values(writer, "formats", file->formats);
    if (file->bytes > 0)
        fc_json_uint(writer->json, "bytes", file->bytes);
    put_values(writer, "licenses", file->licenses);
    put_strings(writer, "conditions", file->conditions);
    put_policies(writer, file->policies);
    put_text(writer, "lifecycle", file->lifecycle ? file->lifecycle->code : nullptr);
    put_text(writer, "modified", file->modified);
    put_text(writer, "iri", file->iri);
    put_texts(writer, "titles", file->titles);
    put_texts(writer, "descriptions", file->descriptions);
    put_strings(writer, "download_urls", file->download_urls);
    put_strings(writer, "access_urls", file->access_urls);
    put_strings(writer, "documentation", file->documentation);
    if (writer->files->extend_json && writer->err == FC_OK)
        writer->err = writer->files->extend_json(writer->files->extend_ctx, writer->json, file,
                                                 writer->language);
    fc_json_end(writer->json);
}

enum fc_err fc_description_files_json(struct fc_json *json, struct fc_files *files)
{
    struct writer writer = {json, files->about->language, files, FC_OK};
    char cursor[FC_FILES_CURSOR_BYTES];
    fc_json_array(json, "files");
    enum fc_err err = fc_files_list(files, put_file, &writer);
    fc_json_end(json);
    put_text(&writer, "files_next", files->more ? fc_files_cursor(files->at, cursor) : nullptr);
    if (files->missing > 0)
        fc_json_uint(json, "missing_parts", files->missing);
    return err == FC_OK ? writer.err : err;
}

/* -- the description --------------------------------------------------------------------------- */

static void put_identity(const struct writer *writer, const struct fc_description *about)
{
    put_text(writer, "kind", about->kind);
    put_text(writer, "language", about->language);
    put_own_text(writer, "title", about->titles);
    put_texts(writer, "titles", about->titles);
    put_texts(writer, "alternative_titles", about->alternative_titles);
    put_texts(writer, "descriptions", about->descriptions);
    put_texts(writer, "keywords", about->keywords);
    put_strings(writer, "identifiers", about->identifiers);
    put_strings(writer, "sources", about->sources);
    put_text(writer, "version", about->version);
    put_agent(writer, "provider", &about->provider);
    if (about->several_providers)
        put_agents(writer, "providers", about->providers);
    put_agent(writer, "publisher", &about->publisher);
    put_agents(writer, "creators", about->creators);
    put_agents(writer, "contacts", about->contacts);
    put_text(writer, "country", about->country);
    put_text(writer, "street", about->street);
    put_text(writer, "postcode", about->postcode);
    put_text(writer, "locality", about->locality);
    put_strings(writer, "registration_numbers", about->registration_numbers);
}

static void put_terms(const struct writer *writer, const struct fc_description *about)
{
    put_values(writer, "licenses", about->licenses);
    put_values(writer, "access_rights", about->access_rights);
    put_values(writer, "rights", about->rights);
    put_strings(writer, "terms", about->terms);
    put_strings(writer, "conditions", about->conditions);
    put_policies(writer, about->policies);
    put_text(writer, "offer_id", about->offer_id);
    fc_prices_json(writer->json, about, writer->files->now_ms);
    fc_machine_json(writer->json, about, false);
    if (about->provenance)
        put_text(writer, "origin", fc_offer_origin_name(about->provenance->origin));
    if (about->provenance && about->provenance->origin == FC_OFFER_COPY)
        put_text(writer, "copied_by", about->provenance->signer);
    if (about->provenance && about->list)
        fc_list_json(writer->json, "list", &about->provenance->list,
                     fc_list_state(about->provenance->list.check, writer->files->now_ms, nullptr));
    put_flag(writer, "free", about->free);
    put_flag(writer, "personal_data", about->personal_data);
    put_certificates(writer, about);
    fc_attestations_json(writer->json, about->attestations, writer->files->now_ms);
    put_values(writer, "data_protection", about->data_protection);
    put_strings(writer, "hosting", about->hosting);
    put_strings(writer, "site_codes", about->site_codes);
    if (about->hosting_incomplete && about->hosting.count + about->site_codes.count > 0)
        fc_json_bool(writer->json, "hosting_incomplete", true);
    put_jurisdictions(writer, &about->jurisdictions);
    put_exit_terms(writer, about);
    put_values(writer, "categories", about->categories);
    put_text(writer, "lifecycle", about->lifecycle ? about->lifecycle->code : nullptr);
}

static void put_bbox(const struct writer *writer, const char *key, const struct fc_bbox *box)
{
    char text[128];
    if (!box)
        return;
    snprintf(text, sizeof text, "[%.9g,%.9g,%.9g,%.9g]", box->west, box->south, box->east,
             box->north);
    fc_json_made(writer->json, key, fc_span_str(text)); /* inserts `text` as raw JSON */
}

static void put_coverage(const struct writer *writer, const struct fc_description *about)
{
    put_values(writer, "places", about->places);
    put_bbox(writer, "bbox", about->bbox);
    if (about->area_count > 1) {
        fc_json_array(writer->json, "areas");
        for (uint32_t i = 0; i < about->area_count; i++)
            put_bbox(writer, nullptr, &about->areas[i]);
        fc_json_end(writer->json);
    }
    if (about->period_count > 0) {
        fc_json_array(writer->json, "periods");
        for (uint32_t i = 0; i < about->period_count; i++) {
            fc_json_object(writer->json, nullptr);
            put_text(writer, "start", about->periods[i].start);
            put_text(writer, "end", about->periods[i].end);
            fc_json_end(writer->json);
        }
        fc_json_end(writer->json);
    }
    put_text(writer, "issued", about->issued);
    put_text(writer, "modified", about->modified);
    put_text(writer, "valid_from", about->valid_from);
    put_text(writer, "valid_until", about->valid_until);
    put_values(writer, "frequencies", about->frequencies);
    put_values(writer, "languages", about->languages);
    put_values(writer, "themes", about->themes);
    put_values(writer, "legislation", about->legislation);
    put_values(writer, "hvd_categories", about->hvd_categories);
    put_values(writer, "standards", about->standards);
    put_values(writer, "audiences", about->audiences);
}

enum fc_err fc_description_json(struct fc_json *json, const char *key, struct fc_files *files)
{
    const struct fc_description *about = files->about;
    const struct writer writer = {json, about->language, files, FC_OK};
    struct fc_buf citation = {};
    fc_json_object(json, key);
    put_identity(&writer, about);
    put_terms(&writer, about);
    put_coverage(&writer, about);
    put_values(&writer, "formats", about->formats);
    put_strings(&writer, "endpoints", about->endpoints);
    put_strings(&writer, "homepages", about->homepages);
    put_strings(&writer, "documentation", about->documentation);
    put_text(&writer, "connector", about->connector);
    enum fc_err err = fc_description_files_json(json, files);
    fc_citation_write(about, nullptr, files->key, &citation);
    if (citation.len > 0)
        fc_json_span(json, "citation", fc_buf_span(&citation));
    /* These say which linked entries added statements to the description, which links added none,
     * and whether a limit kept some links from being followed. */
    put_strings(&writer, "assembled_from", about->assembled_from);
    put_strings(&writer, "unresolved", about->unresolved);
    if (about->links_cut)
        fc_json_bool(json, "links_cut", true);
    put_strings(&writer, "other_issuers", about->other_issuers);
    put_strings(&writer, "warnings", about->warnings);
    if (err == FC_OK)
        err = fc_buyer_filters_json(json, about, files->status, files->now_ms);
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_buf_check(&citation);
    fc_buf_finish(&citation);
    return err;
}
