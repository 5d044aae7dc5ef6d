/* Converter for Croissant, the MLCommons description of machine-learning datasets. It is JSON-LD
 * with schema.org terms, so only its base IRI needs special treatment. */
#include "node/formats/convert/json_map/skim.h"
#include "node/formats/convert/schema_org_documents.h"

/* Accepts a typed object with Croissant's context, unless its type is from DCAT. */
static bool detect(struct fc_span text)
{
    const struct fc_span context = fc_json_skim_member(text, "@context");
    const struct fc_span type = context.len > 0 ? fc_json_skim_member(text, "@type") : context;
    return type.len > 0 && fc_span_contains(context, "mlcommons.org/croissant") &&
           !fc_span_contains(type, "dcat");
}

/* Reads the file as JSON-LD. Croissant's ids are relative names such as "train.csv", which many
 * datasets use. So they are resolved against a base IRI made from a hash of the dataset's URL and
 * name, and two datasets share no node. */
static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    enum { HASH_BYTES = 16 };
    char hex[(2 * HASH_BYTES) + 1], base[80];
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.croissant");
    fc_hasher_add(&hasher, fc_json_skim_member(file->bytes, "url"));
    fc_hasher_add(&hasher, fc_json_skim_member(file->bytes, "name"));
    const struct fc_hash hash = fc_hasher_end(&hasher);
    fc_hex(hash.b, HASH_BYTES, hex);
    fc_rdf_snprintf(base, sizeof base, "urn:fedcat:croissant:%s/", hex);
    return fc_catalogue_add(catalogue, file->name, FC_RDF_JSON_LD, file->bytes, base, error);
}

const struct fc_converter fc_croissant_converter = {"croissant", detect, convert};
