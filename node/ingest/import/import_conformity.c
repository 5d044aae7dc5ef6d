#include "node/ingest/import/import_conformity.h"

#include <inttypes.h>

#include "node/formats/dcat_import/split.h"
#include "node/ingest/publish/conformity.h"
#include "store/core/record/part.h"
#include "store/util/hash_map.h"

enum { ENTRIES_SHOWN = 50 };

struct checking {
    struct fc_conformity check;
    struct fc_hash_map places; /* of the next entry's parts, by H(key) */
    struct fc_buf parts;
};
struct place {
    size_t start, len;
};

static enum fc_err keep_part(struct checking *checking, struct fc_span key, struct fc_span document)
{
    const struct fc_hash hash = fc_key_hash(key);
    const struct place place = {checking->parts.len, document.len};
    fc_buf_append(&checking->parts, document.data, document.len);
    if (checking->parts.failed)
        return FC_E_NOMEM;
    return fc_hash_map_add(&checking->places, fc_span(hash.b, sizeof hash.b), &place, sizeof place);
}

static enum fc_err read_part(void *ctx, struct fc_span key, struct fc_buf *content)
{
    const struct checking *checking = ctx;
    const struct fc_hash hash = fc_key_hash(key);
    const struct place *place = fc_hash_map_get(&checking->places, fc_span(hash.b, sizeof hash.b));
    if (!place)
        return FC_E_MISSING;
    fc_buf_append(content, checking->parts.data + place->start, place->len);
    return fc_buf_check(content);
}

static enum fc_err check_entry(void *ctx, const char *iri, struct fc_span document)
{
    struct checking *checking = ctx;
    struct fc_conformity *check = &checking->check;
    const struct fc_judge_input input = {document, fc_span_str(iri), read_part, checking};
    bool refused;
    if (fc_part_is(input.key))
        return keep_part(checking, input.key, document);
    enum fc_err err = fc_conformity_check(check, iri, &input, &refused);
    if (err == FC_OK && refused && check->failed <= ENTRIES_SHOWN)
        fc_cli_warn(check->cli, "%s: %s", iri, (const char *)check->problems.data);
    fc_hash_map_finish(&checking->places);
    fc_buf_clear(&checking->parts);
    return err == FC_OK && fc_conformity_is_done(check) ? FC_E_CLOSED : err;
}

/* The import itself reports entries that cannot become documents. */
static void ignore_fault(void *ctx, const char *name, const char *text)
{
    (void)ctx;
    (void)name;
    (void)text;
}

enum fc_exit fc_import_check_conformity(struct fc_cli *cli, struct fc_client *client,
                                        const struct fc_rdf *catalogue, bool strict)
{
    struct checking checking = {0};
    const struct fc_dcat_split split = {
        .ctx = &checking, .each = check_entry, .fault = ignore_fault};
    const struct fc_conformity *check = &checking.check;
    enum fc_exit status = fc_conformity_init(&checking.check, cli, client, strict);
    enum fc_err err = check->judge ? fc_dcat_split(catalogue, &split) : FC_OK;
    if (err != FC_OK && err != FC_E_CLOSED) {
        status = fc_cli_fail(cli, err, "cannot check the entries against the rules");
    } else if (strict && check->failed > 0) {
        fc_cli_warn(cli,
                    "%" PRIu64 " of %" PRIu64 " %s %s not conform%s; nothing was imported. Fix the "
                    "input or omit --strict",
                    check->failed, check->seen, fc_cli_entries(check->seen),
                    check->failed == 1 ? "does" : "do",
                    check->failed > ENTRIES_SHOWN ? " (fedcat validate lists them all)" : "");
        status = FC_EXIT_REFUSED;
    } else {
        fc_conformity_warn(check);
    }
    fc_conformity_finish(&checking.check);
    fc_hash_map_finish(&checking.places);
    fc_buf_finish(&checking.parts);
    return status;
}
