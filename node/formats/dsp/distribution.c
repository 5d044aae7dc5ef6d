/* Distributions of a dataset. They are copied from the document, with the format and access service
 * that the protocol also requires. A service's endpoint is for contract negotiation, so a file's
 * URL is not one: the service of a plain file has only an identifier. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "node/formats/dsp/compaction.h"
#include "node/formats/dsp/writing.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"

enum { DISTRIBUTIONS_MAX = 256, FORMAT_BYTES_MAX = 256, DESCRIBED_BYTES_MAX = 1024 * 1024 };

static const char *url_of(const char *text)
{
    return text && strlen(text) <= FC_DSP_IRI_BYTES_MAX && fc_iri_ok(text) ? text : NULL;
}

/* Starts an object in a separate writer, so that it can nest as deeply as the dataset itself. */
static struct fc_json *begin(struct fc_dsp_writing *w)
{
    struct fc_json *around = w->json;
    w->json = fc_json_create();
    fc_json_object(w->json, NULL);
    return around;
}

static void end(struct fc_dsp_writing *w, struct fc_json *around, const char *key)
{
    struct fc_buf text = {0};
    fc_json_end(w->json);
    enum fc_err err = fc_json_write(w->json, &text);
    fc_json_destroy(w->json);
    w->json = around;
    w->err = w->err == FC_OK ? err : w->err;
    if (err == FC_OK)
        fc_json_made(w->json, key, fc_buf_span(&text));
    fc_buf_finish(&text);
}

/* -- formats ----------------------------------------------------------------------------------- */

/* Whether a single term of the protocol expresses the value without loss. */
static bool is_word(const struct fc_dsp_value *value)
{
    return fc_dsp_only(value) &&
           (fc_dsp_is_reference(value) || (value->text && !value->type && !value->language));
}

static void write_scheme(struct fc_dsp_writing *w, const char *address)
{
    char scheme[32];
    size_t len = strcspn(address, ":");
    len = len < sizeof scheme ? len : sizeof scheme - 1;
    for (size_t i = 0; i < len; i++)
        scheme[i] = (char)tolower((unsigned char)address[i]);
    fc_json_span(w->json, "format", fc_span(scheme, len));
}

static bool write_format_name(struct fc_dsp_writing *w, const char *text)
{
    bool fine = text && strlen(text) <= FORMAT_BYTES_MAX && !fc_dsp_form_is_taken(text);
    if (fine)
        fc_rdf_json_iri(w->json, "format", text);
    return fine;
}

/* The format as published, because a provider knows its transfer types by those names; else the
 * description's. `about` may be NULL. */
static void write_format(struct fc_dsp_writing *w, const struct fc_dsp_value *distribution,
                         const struct fc_desc_distribution *about, const char *address)
{
    static const char *const names[] = {"format", "mediaType", "encodingFormat"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (write_format_name(w, fc_dsp_name(fc_dsp_values(distribution, names[i]))))
            return;
    for (uint32_t i = 0; about && i < about->formats.count; i++) {
        const struct fc_desc_value *format = &about->formats.items[i];
        if (write_format_name(w, format->code ? format->code->code
                                              : fc_desc_value_name(format, NULL, NULL))) {
            return;
        }
    }
    write_scheme(w, address ? address : "https:");
}

/* -- services ---------------------------------------------------------------------------------- */

static const struct fc_dsp_value *endpoint_of(const struct fc_dsp_value *service)
{
    /* EDC used the second name until 2025 */
    const struct fc_dsp_value *found = fc_dsp_values(service, "endpointURL");
    return found ? found : fc_dsp_values(service, "endpointUrl");
}

/* A service must be distinct from its dataset: if it has no identifier, or the dataset's, one is
 * derived from the dataset's. */
static const char *service_id(struct fc_dsp_writing *w, const char *id)
{
    return id && strcmp(id, w->key) != 0 && fc_dsp_form_id_ok(id)
               ? id
               : fc_dsp_scratch_join(&w->scratch, w->key,
                                     strchr(w->key, '#') ? "-access" : "#access");
}

/* Records the service for the catalogue, which lists the services of its datasets. */
static void note_service(struct fc_dsp_writing *w, const char *id, const char *endpoint)
{
    struct fc_dsp_service *service = fc_dsp_scratch_take(&w->scratch, sizeof *service);
    if (service) {
        *service = (struct fc_dsp_service){w->services, id, endpoint};
        w->services = service;
    }
}

static void write_service(struct fc_dsp_writing *w, const struct fc_dsp_value *service,
                          const char *id, const char *endpoint)
{
    static const char *const plain[] = {FC_DCAT "endpointURL", FC_DCAT "endpointDescription", NULL};
    static const char *const other[] = {FC_DCAT "endpointURL", NULL};
    const struct fc_dsp_value *about = fc_dsp_only(fc_dsp_values(service, "endpointDescription"));
    bool text = about && about->text && !about->type && !about->language;
    id = service_id(w, id);
    struct fc_json *around = begin(w);
    fc_rdf_json_iri(w->json, "@id", id);
    fc_json_text(w->json, "@type", "DataService");
    if (text)
        fc_json_text(w->json, "endpointDescription", about->text);
    fc_json_text(w->json, "endpointURL", endpoint);
    if (service) {
        fc_dsp_write_types(w, service, FC_DCAT "DataService");
        fc_dsp_write_rest(w, service, text ? plain : other);
    }
    end(w, around, "accessService");
    note_service(w, id, endpoint);
}

/* The endpoint of a service that is a separate entry; NULL if unknown. */
static const char *ask_elsewhere(struct fc_dsp_writing *w, const struct fc_dsp_value *service)
{
    const struct fc_dsp_entries *entries = w->offer->entries;
    struct fc_buf found = {0};
    const char *endpoint = NULL;
    if (!entries || !service || !service->id)
        return NULL;
    enum fc_err err = entries->endpoint(entries->ctx, service->id, &found);
    fc_buf_append(&found, "", 1);
    if (err == FC_OK && !found.failed)
        endpoint = fc_dsp_scratch_join(&w->scratch, (const char *)found.data, "");
    w->err = err == FC_E_MISSING ? w->err : err;
    fc_buf_finish(&found);
    return url_of(endpoint);
}

/* -- distributions ----------------------------------------------------------------------------- */

/* Writes the policies that apply only to this distribution. */
static void write_policies(struct fc_dsp_writing *w, const struct fc_dsp_value *distribution)
{
    struct fc_dsp_policies policies;
    enum fc_err err =
        fc_dsp_policies_write(&w->scratch, distribution, &w->own, w->offer->key, &policies);
    w->err = w->err == FC_OK ? err : w->err;
    if (policies.written > 0)
        fc_json_made(w->json, "hasPolicy", fc_buf_span(&policies.offers));
    if (policies.left_out.len > 0)
        fc_json_made(w->json, "urn:fedcat:policyLeftOut", fc_buf_span(&policies.left_out));
    fc_dsp_policies_finish(&policies);
}

static const char *const files[] = {"accessURL", "downloadURL", "landingPage", "contentUrl", NULL};

/* Writes dcat:accessURL for a file whose URL is only under another term. */
static void write_file(struct fc_dsp_writing *w, const struct fc_dsp_value *distribution,
                       const char *file)
{
    bool said = false;
    for (const struct fc_dsp_property *p = distribution->properties; p; p = p->next) {
        said =
            said || (p->name && p->values &&
                     (strcmp(p->local, "accessURL") == 0 || strcmp(p->local, "downloadURL") == 0));
    }
    if (!said) {
        fc_json_object(w->json, "dcat:accessURL");
        fc_rdf_json_iri(w->json, "@id", file);
        fc_json_end(w->json);
    }
}

/* Returns true if the distribution has a location. `about` is its description, or NULL. */
static bool write_distribution(struct fc_dsp_writing *w, const struct fc_dsp_value *distribution,
                               const struct fc_desc_distribution *about)
{
    static const char *const whole[] = {"accessService", "hasPolicy", "servicePolicy",
                                        "policy",        NULL,        NULL};
    const char *elsewhere[sizeof whole / sizeof whole[0]];
    const struct fc_dsp_value *service = fc_dsp_values(distribution, "accessService");
    const char *own = w->node->source->id; /* a dataset may be its own service */
    bool self = service && service->id && own && strcmp(service->id, own) == 0;
    const char *endpoint = url_of(fc_dsp_name(endpoint_of(self ? w->node : service)));
    endpoint = endpoint ? endpoint : ask_elsewhere(w, service);
    const char *file = url_of(fc_dsp_name(fc_dsp_values(distribution, "accessURL")));
    file = file ? file : url_of(fc_dsp_name(fc_dsp_values(distribution, "downloadURL")));
    if (!file && !endpoint && about && about->download_urls.count + about->access_urls.count > 0)
        file = url_of(fc_desc_distribution_url(about));
    memcpy(elsewhere, whole, sizeof whole);
    elsewhere[4] = is_word(fc_dsp_values(distribution, "format")) ? FC_DCT "format" : NULL;
    struct fc_json *around = begin(w);
    if (distribution->id && fc_dsp_form_id_ok(distribution->id))
        fc_rdf_json_iri(w->json, "@id", distribution->id);
    fc_json_text(w->json, "@type", "Distribution");
    write_format(w, distribution, about, endpoint ? endpoint : file);
    if (endpoint)
        write_service(w, service, service->id ? service->id : endpoint, endpoint);
    else
        fc_rdf_json_iri(w->json, "accessService", service_id(w, service ? service->id : NULL));
    if (file)
        write_file(w, distribution, file);
    write_policies(w, distribution);
    fc_dsp_write_types(w, distribution, FC_DCAT "Distribution");
    fc_dsp_write_rest(w, distribution, elsewhere);
    end(w, around, NULL);
    return endpoint || file;
}

/* Whether a URL is that of a file or web page rather than a service. */
static bool is_files(const struct fc_dsp_value *node, const char *address, unsigned depth)
{
    for (const struct fc_dsp_property *p = node->properties; p; p = p->next) {
        for (const struct fc_dsp_value *value = p->values; value; value = value->next) {
            const char *text = fc_dsp_is_any(p->local, files) ? fc_dsp_name(value) : NULL;
            if ((text && strcmp(text, address) == 0) ||
                (depth > 0 && is_files(value, address, depth - 1))) {
                return true;
            }
        }
    }
    return false;
}

/* Writes a distribution for a document that has only a URL. */
static void write_address(struct fc_dsp_writing *w, const char *address)
{
    fc_json_object(w->json, NULL);
    fc_json_text(w->json, "@type", "Distribution");
    write_format(w, w->node, NULL, address);
    if (is_files(w->node, address, 2)) {
        fc_rdf_json_iri(w->json, "accessService", service_id(w, NULL));
        write_file(w, &(struct fc_dsp_value){.kind = FC_DSP_NODE}, address);
    } else {
        write_service(w, NULL, NULL, address);
    }
    fc_json_end(w->json);
}

static const struct fc_desc_distribution *description_of(const struct fc_description *about,
                                                         const struct fc_stmt_node *node)
{
    for (uint32_t i = 0; i < about->distribution_count; i++)
        if (about->distributions[i].node == node)
            return &about->distributions[i];
    return NULL;
}

/* False, and reported, once there are too many. */
static bool count_distribution(struct fc_dsp_writing *w, size_t *count)
{
    char why[80];
    if ((*count)++ == DISTRIBUTIONS_MAX) {
        snprintf(why, sizeof why, "those beyond the limit of %d", DISTRIBUTIONS_MAX);
        fc_dsp_leave_out(w, FC_DCAT "distribution", why);
    }
    return *count <= DISTRIBUTIONS_MAX;
}

/* Writes the files of a vocabulary that has no "distribution" property. */
static bool write_described(struct fc_dsp_writing *w, size_t *count)
{
    const struct fc_document *document = &w->offer->document;
    const struct fc_dsp_value none = {.kind = FC_DSP_NODE};
    size_t weight = 0;
    bool had = false;
    for (uint32_t i = 0; i < document->about.distribution_count; i++) {
        const struct fc_desc_distribution *about = &document->about.distributions[i];
        if (about->service || about->download_urls.count + about->access_urls.count == 0 ||
            about->node == w->node->source || !count_distribution(w, count)) {
            continue;
        }
        const struct fc_dsp_value *tree =
            fc_dsp_frame(&w->scratch, &document->statements, about->node, FC_DSP_FRAME_PART);
        weight += fc_dsp_weight(tree);
        if (weight > DESCRIBED_BYTES_MAX || (tree && tree->unknown == fc_dsp_too_large)) {
            fc_dsp_leave_out(w, FC_DCAT "distribution", "the remaining ones are too large");
            break;
        }
        had = write_distribution(w, tree ? tree : &none, about) || had;
    }
    return had;
}

bool fc_dsp_write_distributions(struct fc_dsp_writing *w)
{
    const struct fc_document *document = &w->offer->document;
    const struct fc_dsp_value *one = fc_dsp_values(w->node, "distribution");
    size_t count = 0;
    bool had = false;
    if (w->offer->has_parts)
        fc_dsp_leave_out(w, FC_DCAT "distribution", "those in the dataset's further parts");
    fc_json_array(w->json, "distribution");
    for (; one; one = one->next)
        if (one->unknown == fc_dsp_too_large) /* its policy may be among what is missing */
            fc_dsp_leave_out(w, FC_DCAT "distribution", one->unknown);
        else if (one->source && !fc_dsp_is_reference(one) && count_distribution(w, &count))
            had = write_distribution(w, one, description_of(&document->about, one->source)) || had;
    if (count == 0)
        had = write_described(w, &count);
    if (!had && url_of(document->endpoint)) {
        write_address(w, document->endpoint);
        had = true;
    }
    fc_json_end(w->json);
    return had;
}
