/* Files of CKAN packages: saved responses and dumps. */
#include <stdio.h>

#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/json_map/sequence.h"
#include "node/formats/convert/json_map/skim.h"
#include "store/rdf/graph/iri.h"

static bool has(struct fc_span object, const char *name)
{
    return fc_json_skim_member(object, name).len > 0;
}

/* The first item of an array, which may be missing; any other text itself. */
static struct fc_span first_of(struct fc_span text)
{
    struct fc_json_skim skim;
    if (fc_json_skim_open(&skim, text) && !skim.object && !fc_json_skim_next(&skim, NULL, &text))
        return fc_span(NULL, 0);
    return text;
}

/* The package or the array of packages in a response, its result or a dump. */
static struct fc_span packages_in(struct fc_span text)
{
    struct fc_span inner = fc_json_skim_member(text, "result");
    if (inner.len > 0) /* DKAN wraps the list in another one */
        text = fc_span_begins(first_of(inner), fc_span_str("[")) ? first_of(inner) : inner;
    inner = fc_json_skim_member(text, "results");
    return inner.len > 0 ? inner : text;
}

bool fc_ckan_is_dkan(struct fc_span response)
{
    const struct fc_span first = first_of(packages_in(response));
    return fc_span_eq(fc_json_skim_member(first, "state"), fc_span_str("\"Active\"")) &&
           fc_span_eq(fc_json_skim_member(first, "type"), fc_span_str("\"Dataset\""));
}

static bool is(struct fc_span text)
{
    const struct fc_span first = first_of(packages_in(text));
    if (first.len == 0)
        return has(text, "success") && has(text, "help");
    return !has(first, "@context") && (has(first, "name") || has(text, "success")) &&
           (has(first, "metadata_modified") || has(first, "num_resources") ||
            (has(first, "resources") &&
             (has(first, "owner_org") || has(first, "notes") || has(text, "success"))));
}

/* A base URL that names a portal, and not the file, wins over the address in the response. */
static struct fc_span site_of(const char *base, const char *help)
{
    const char *host = base ? strstr(base, "://") : NULL;
    if (host && fc_ckan_site(base).len > 0)
        return fc_ckan_site(base);
    const char *last = host ? strrchr(host + 3, '/') : NULL;
    if (host && !strpbrk(base, "?#") && (!last || !strchr(last, '.')))
        return fc_span(base, strlen(base) - (last && !last[1]));
    return fc_iri_is_absolute(fc_span_str(help)) && fc_rdf_iri_ok(fc_span_str(help))
               ? fc_ckan_site(help)
               : fc_span(NULL, 0);
}

static void add_value(struct fc_json_map *map, const struct fc_catalogue_file *file,
                      struct fc_json_sequence *sequence, struct fc_span value)
{
    char help[512];
    uint64_t count;
    struct fc_span text;
    struct fc_json_skim skim;
    fc_json_skim_text(fc_json_skim_member(value, "help"), help, sizeof help);
    const struct fc_span site = site_of(file->base, help), packages = packages_in(value);
    bool list = fc_json_skim_open(&skim, packages) && !skim.object;
    for (text = packages; !list || fc_json_skim_next(&skim, NULL, &text);) {
        const struct fc_json_view *package = fc_json_sequence_load(sequence, map, text);
        const size_t hidden = map->catalogue->inventory.deleted.count;
        if (package)
            fc_ckan_package_add(map, site, package);
        if (map->catalogue->inventory.deleted.count > hidden) /* unnamed: reports are public */
            fc_catalogue_leave_out(map->catalogue, "a package that is not a public dataset");
        if (!list)
            break;
    }
    sequence->broken = list && skim.broken ? skim.at : NULL;
    if (fc_json_skim_count(fc_json_skim_member(fc_json_skim_member(value, "result"), "count"),
                           &count)) {
        size_t left_out = map->catalogue->inventory.deleted.count;
        fc_json_sequence_total(map, count > left_out ? count - left_out : 0);
    }
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *fault)
{
    return fc_json_sequence_convert(catalogue, file, add_value, fault);
}

const struct fc_converter fc_ckan_converter = {"ckan", is, convert};
