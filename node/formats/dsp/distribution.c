/* Writes a dataset's distributions for the Dataspace Protocol. They are copied from the document,
 * with the format and access service that the protocol also requires. A service's endpoint is for
 * contract negotiation, so a file's URL is not one: the service of a plain file has only an
 * identifier.
 *
 * The document is available in two forms: as a tree of its own statements (struct fc_dsp_value),
 * and as its description (`about`), which is the same for all vocabularies. Distributions come from
 * the tree's "distribution" property, or else from the description. If none has a location, meaning
 * a file's URL or an endpoint, one more is made from the document's own address. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "node/formats/dsp/compaction.h"
#include "node/formats/dsp/writing.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"

enum { DISTRIBUTIONS_MAX = 256, FORMAT_BYTES_MAX = 256, DESCRIBED_BYTES_MAX = 1024 * 1024 };

static const char *valid_url_or_null(const char *text)
{
    return text && strlen(text) <= FC_DSP_IRI_BYTES_MAX && fc_iri_ok(text) ? text : nullptr;
}

/* Starts an object in a separate JSON writer, so that it can nest as deeply as the dataset itself.
 * Returns the previous writer, for end_object. */
static struct fc_json *begin_object(struct fc_dsp_writing *writer)
{
    struct fc_json *outer = writer->json;
    writer->json = fc_json_create();
    fc_json_object(writer->json, nullptr);
    return outer;
}

/* Ends the object, and inserts its finished JSON into `outer` under `key`. */
static void end_object(struct fc_dsp_writing *writer, struct fc_json *outer, const char *key)
{
    struct fc_buf text = {};
    fc_json_end(writer->json);
    enum fc_err err = fc_json_write(writer->json, &text);
    fc_json_destroy(writer->json);
    writer->json = outer;
    if (writer->err == FC_OK)
        writer->err = err;
    if (err == FC_OK)
        fc_json_made(writer->json, key, fc_buf_span(&text));
    fc_buf_finish(&text);
}

/* Whether there is exactly one value, which is a bare identifier or a plain string. One JSON string
 * then expresses it without loss. */
static bool is_plain_term(const struct fc_dsp_value *value)
{
    return fc_dsp_only(value) &&
           (fc_dsp_is_reference(value) || (value->text && !value->type && !value->language));
}

/* Writes the URL's scheme, such as "https", as the format. */
static void write_scheme(struct fc_dsp_writing *writer, const char *address)
{
    char scheme[32];
    size_t len = strcspn(address, ":");
    len = len < sizeof scheme ? len : sizeof scheme - 1;
    for (size_t i = 0; i < len; i++)
        scheme[i] = (char)tolower((unsigned char)address[i]);
    fc_json_span(writer->json, "format", fc_span(scheme, len));
}

/* Writes `text` as the format, unless it is NULL, too long or a term of the protocol. Returns
 * whether it did. */
static bool write_format_name(struct fc_dsp_writing *writer, const char *text)
{
    bool is_usable = text && strlen(text) <= FORMAT_BYTES_MAX && !fc_dsp_form_is_taken(text);
    if (is_usable)
        fc_rdf_json_iri(writer->json, "format", text);
    return is_usable;
}

/* Writes the format as it was published, because a provider knows its transfer types by those
 * names. Falls back to the format in `about`, which may be NULL, and then to the URL's scheme. */
static void write_format(struct fc_dsp_writing *writer, const struct fc_dsp_value *distribution,
                         const struct fc_desc_distribution *about, const char *address)
{
    static const char *const names[] = {"format", "mediaType", "encodingFormat"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (write_format_name(writer, fc_dsp_name(fc_dsp_values(distribution, names[i]))))
            return;
    for (uint32_t i = 0; about && i < about->formats.count; i++) {
        const struct fc_desc_value *format = &about->formats.items[i];
        const char *name =
            format->code ? format->code->code : fc_desc_value_name(format, nullptr, nullptr);
        if (write_format_name(writer, name))
            return;
    }
    write_scheme(writer, address ? address : "https:");
}

static const struct fc_dsp_value *endpoint_of(const struct fc_dsp_value *service)
{
    /* The Eclipse Dataspace Connector used the second name until 2025. */
    const struct fc_dsp_value *found = fc_dsp_values(service, "endpointURL");
    return found ? found : fc_dsp_values(service, "endpointUrl");
}

/* A service must be distinct from its dataset: if it has no identifier, or the dataset's, one is
 * derived from the dataset's. */
static const char *service_id(struct fc_dsp_writing *writer, const char *id)
{
    if (id && strcmp(id, writer->key) != 0 && fc_dsp_form_id_ok(id))
        return id;
    const char *suffix = strchr(writer->key, '#') ? "-access" : "#access";
    return fc_dsp_scratch_join(&writer->scratch, writer->key, suffix);
}

/* Records the service for the catalogue, which lists the services of its datasets. */
static void record_service(struct fc_dsp_writing *writer, const char *id, const char *endpoint)
{
    struct fc_dsp_service *service = fc_dsp_scratch_take(&writer->scratch, sizeof *service);
    if (service) {
        *service = (struct fc_dsp_service){writer->services, id, endpoint};
        writer->services = service;
    }
}

/* Writes "accessService" as a full object. `service` is its node in the document, or NULL. The two
 * lists name the properties that are written here, so that fc_dsp_write_rest skips them. */
static void write_service(struct fc_dsp_writing *writer, const struct fc_dsp_value *service,
                          const char *id, const char *endpoint)
{
    static const char *const endpoint_and_description[] = {FC_DCAT "endpointURL",
                                                           FC_DCAT "endpointDescription", nullptr};
    static const char *const endpoint_only[] = {FC_DCAT "endpointURL", nullptr};
    const struct fc_dsp_value *description =
        fc_dsp_only(fc_dsp_values(service, "endpointDescription"));
    bool is_plain_text =
        description && description->text && !description->type && !description->language;
    id = service_id(writer, id);

    struct fc_json *outer = begin_object(writer);
    fc_rdf_json_iri(writer->json, "@id", id);
    fc_json_text(writer->json, "@type", "DataService");
    if (is_plain_text)
        fc_json_text(writer->json, "endpointDescription", description->text);
    fc_json_text(writer->json, "endpointURL", endpoint);
    if (service) {
        fc_dsp_write_types(writer, service, FC_DCAT "DataService");
        fc_dsp_write_rest(writer, service,
                          is_plain_text ? endpoint_and_description : endpoint_only);
    }
    end_object(writer, outer, "accessService");
    record_service(writer, id, endpoint);
}

/* The endpoint of a service that is a separate entry; NULL if unknown. */
static const char *look_up_endpoint(struct fc_dsp_writing *writer,
                                    const struct fc_dsp_value *service)
{
    const struct fc_dsp_entries *entries = writer->offer->entries;
    struct fc_buf found = {};
    const char *endpoint = nullptr;
    if (!entries || !service || !service->id)
        return nullptr;
    enum fc_err err = entries->endpoint(entries->ctx, service->id, &found);
    fc_buf_append(&found, "", 1);
    if (err == FC_OK)
        err = fc_buf_check(&found);
    if (err == FC_OK)
        endpoint = fc_dsp_scratch_join(&writer->scratch, (const char *)found.data, "");
    if (writer->err == FC_OK && err != FC_E_MISSING)
        writer->err = err;
    fc_buf_finish(&found);
    return valid_url_or_null(endpoint);
}

/* Writes the policies that apply only to this distribution. Both results are finished JSON arrays:
 * `offers` has the converted policies, and `left_out` has the reason for each of the others. */
static void write_policies(struct fc_dsp_writing *writer, const struct fc_dsp_value *distribution)
{
    struct fc_dsp_policies policies;
    enum fc_err err = fc_dsp_policies_write(&writer->scratch, distribution, &writer->own,
                                            writer->offer->key, &policies);
    if (writer->err == FC_OK)
        writer->err = err;
    if (policies.written > 0)
        fc_json_made(writer->json, "hasPolicy", fc_buf_span(&policies.offers));
    if (policies.left_out.len > 0)
        fc_json_made(writer->json, "urn:fedcat:policyLeftOut", fc_buf_span(&policies.left_out));
    fc_dsp_policies_finish(&policies);
}

static const char *const file_properties[] = {"accessURL", "downloadURL", "landingPage",
                                              "contentUrl", nullptr};

/* Writes dcat:accessURL for a file whose URL is only under another term. */
static void write_access_url(struct fc_dsp_writing *writer, const struct fc_dsp_value *distribution,
                             const char *file)
{
    for (const struct fc_dsp_property *property = distribution->properties; property;
         property = property->next) {
        if (!property->name || !property->values)
            continue;
        if (strcmp(property->local, "accessURL") == 0 ||
            strcmp(property->local, "downloadURL") == 0)
            return;
    }
    fc_json_object(writer->json, "dcat:accessURL");
    fc_rdf_json_iri(writer->json, "@id", file);
    fc_json_end(writer->json);
}

/* Writes one distribution, and returns whether it has a location. `about` is its description, or
 * NULL. */
static bool write_distribution(struct fc_dsp_writing *writer,
                               const struct fc_dsp_value *distribution,
                               const struct fc_desc_distribution *about)
{
    /* Find the service's endpoint: on the service's node, or else in the service's own entry. */
    const struct fc_dsp_value *service = fc_dsp_values(distribution, "accessService");
    const char *dataset_id = writer->node->source->id; /* a dataset may be its own service */
    bool is_own_service =
        service && service->id && dataset_id && strcmp(service->id, dataset_id) == 0;
    const char *endpoint =
        valid_url_or_null(fc_dsp_name(endpoint_of(is_own_service ? writer->node : service)));
    if (!endpoint)
        endpoint = look_up_endpoint(writer, service);

    /* Find the file's URL. The description is the last resort for a distribution that has no
     * location yet. */
    const char *file = valid_url_or_null(fc_dsp_name(fc_dsp_values(distribution, "accessURL")));
    if (!file)
        file = valid_url_or_null(fc_dsp_name(fc_dsp_values(distribution, "downloadURL")));
    if (!file && !endpoint && about && about->download_urls.count + about->access_urls.count > 0)
        file = valid_url_or_null(fc_desc_distribution_url(about));

    struct fc_json *outer = begin_object(writer);
    if (distribution->id && fc_dsp_form_id_ok(distribution->id))
        fc_rdf_json_iri(writer->json, "@id", distribution->id);
    fc_json_text(writer->json, "@type", "Distribution");
    write_format(writer, distribution, about, endpoint ? endpoint : file);
    if (endpoint)
        write_service(writer, service, service->id ? service->id : endpoint, endpoint);
    else
        fc_rdf_json_iri(writer->json, "accessService",
                        service_id(writer, service ? service->id : nullptr));
    if (file)
        write_access_url(writer, distribution, file);
    write_policies(writer, distribution);
    fc_dsp_write_types(writer, distribution, FC_DCAT "Distribution");

    /* Copy all properties except those in `written`. The original dct:format counts as written only
     * if it was one plain term, which the protocol's "format" expresses in full. Otherwise `format`
     * is NULL, and merely ends the list early. */
    const char *format =
        is_plain_term(fc_dsp_values(distribution, "format")) ? FC_DCT "format" : nullptr;
    const char *const written[] = {"accessService", "hasPolicy", "servicePolicy",
                                   "policy",        format,      nullptr};
    fc_dsp_write_rest(writer, distribution, written);
    end_object(writer, outer, nullptr);
    return endpoint || file;
}

/* Whether a URL is that of a file or web page rather than a service: it is a value of one of the
 * `file_properties`, on the node or up to `depth` levels below it. */
static bool is_file_url(const struct fc_dsp_value *node, const char *address, unsigned depth)
{
    for (const struct fc_dsp_property *property = node->properties; property;
         property = property->next) {
        for (const struct fc_dsp_value *value = property->values; value; value = value->next) {
            const char *text =
                fc_dsp_is_any(property->local, file_properties) ? fc_dsp_name(value) : nullptr;
            if ((text && strcmp(text, address) == 0) ||
                (depth > 0 && is_file_url(value, address, depth - 1))) {
                return true;
            }
        }
    }
    return false;
}

/* Writes a distribution for a document that has only a URL. */
static void write_url_distribution(struct fc_dsp_writing *writer, const char *address)
{
    fc_json_object(writer->json, nullptr);
    fc_json_text(writer->json, "@type", "Distribution");
    write_format(writer, writer->node, nullptr, address);
    if (is_file_url(writer->node, address, 2)) {
        fc_rdf_json_iri(writer->json, "accessService", service_id(writer, nullptr));
        /* An empty node has no URL of its own, so the access URL is always written. */
        write_access_url(writer, &(struct fc_dsp_value){.kind = FC_DSP_NODE}, address);
    } else {
        write_service(writer, nullptr, nullptr, address);
    }
    fc_json_end(writer->json);
}

/* Returns the description of the distribution that is this node of the document, or NULL. */
static const struct fc_desc_distribution *description_of(const struct fc_description *about,
                                                         const struct fc_stmt_node *node)
{
    for (uint32_t i = 0; i < about->distribution_count; i++)
        if (about->distributions[i].node == node)
            return &about->distributions[i];
    return nullptr;
}

/* Counts one more distribution, and returns whether it is within the limit. The first one beyond it
 * is reported. */
static bool count_distribution(struct fc_dsp_writing *writer, size_t *count)
{
    char why[80];
    if ((*count)++ == DISTRIBUTIONS_MAX) {
        snprintf(why, sizeof why, "those beyond the limit of %d", DISTRIBUTIONS_MAX);
        fc_dsp_leave_out(writer, FC_DCAT "distribution", why);
    }
    return *count <= DISTRIBUTIONS_MAX;
}

/* Writes the files of a document whose vocabulary has no "distribution" property. Returns whether
 * any has a location. */
static bool write_from_description(struct fc_dsp_writing *writer, size_t *count)
{
    const struct fc_document *document = &writer->offer->document;
    const struct fc_dsp_value none = {.kind = FC_DSP_NODE};
    size_t total_bytes = 0;
    bool has_location = false;
    for (uint32_t i = 0; i < document->about.distribution_count; i++) {
        const struct fc_desc_distribution *about = &document->about.distributions[i];
        const bool has_url = about->download_urls.count + about->access_urls.count > 0;
        /* Skip services, files without a URL, and the dataset itself. */
        if (about->service || !has_url || about->node == writer->node->source)
            continue;
        if (!count_distribution(writer, count))
            continue;
        /* Build a tree for this file's node alone. fc_dsp_weight gives its size in bytes, and
         * `unknown` says why a tree is incomplete. */
        const struct fc_dsp_value *tree =
            fc_dsp_frame(&writer->scratch, &document->statements, about->node, FC_DSP_FRAME_PART);
        total_bytes += fc_dsp_weight(tree);
        if (total_bytes > DESCRIBED_BYTES_MAX || (tree && tree->unknown == fc_dsp_too_large)) {
            fc_dsp_leave_out(writer, FC_DCAT "distribution", "the remaining ones are too large");
            break;
        }
        if (write_distribution(writer, tree ? tree : &none, about))
            has_location = true;
    }
    return has_location;
}

bool fc_dsp_write_distributions(struct fc_dsp_writing *writer)
{
    const struct fc_document *document = &writer->offer->document;
    const struct fc_dsp_value *each = fc_dsp_values(writer->node, "distribution");
    size_t count = 0;
    bool has_location = false;
    /* A very large dataset keeps distributions in further entries, its parts, which are not
     * read. */
    if (writer->offer->has_parts)
        fc_dsp_leave_out(writer, FC_DCAT "distribution", "those in the dataset's further parts");
    fc_json_array(writer->json, "distribution");
    for (; each; each = each->next) {
        /* Omit a distribution that framing had to truncate, because its policy may be among what is
         * missing. */
        if (each->unknown == fc_dsp_too_large) {
            fc_dsp_leave_out(writer, FC_DCAT "distribution", each->unknown);
            continue;
        }
        /* Skip literals and mere references, which describe nothing. */
        if (!each->source || fc_dsp_is_reference(each) || !count_distribution(writer, &count))
            continue;
        if (write_distribution(writer, each, description_of(&document->about, each->source)))
            has_location = true;
    }

    if (count == 0)
        has_location = write_from_description(writer, &count);
    if (!has_location && valid_url_or_null(document->endpoint)) {
        write_url_distribution(writer, document->endpoint);
        has_location = true;
    }
    fc_json_end(writer->json);
    return has_location;
}
