/* Converter for files of CKAN packages (CKAN's word for datasets). A file holds one or more JSON
 * values, each in one of these forms:
 *
 * - a saved API response, {"help": URL, "success": true, "result": ...}, whose result is a package,
 *   an array of packages, or {"count": N, "results": [...]};
 * - a dump: an array of packages, or a single package.
 *
 * DKAN is another portal software that imitates this API. The file is "skimmed": values are found
 * as spans of unparsed JSON, quotes included, and only one package at a time is parsed. */
#include <stdio.h>

#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/json_map/sequence.h"
#include "node/formats/convert/json_map/skim.h"
#include "store/rdf/graph/iri.h"

static bool has_member(struct fc_span object, const char *name)
{
    return fc_json_skim_member(object, name).len > 0;
}

/* Returns the first item of an array, or an empty span if it has none. Any other text is returned
 * unchanged. */
static struct fc_span first_item(struct fc_span text)
{
    struct fc_json_skim skim;
    if (fc_json_skim_open(&skim, text) && !skim.is_object &&
        !fc_json_skim_next(&skim, nullptr, &text))
        return fc_span(nullptr, 0);
    return text;
}

/* The package or the array of packages in a response, its result or a dump. */
static struct fc_span packages_in(struct fc_span text)
{
    struct fc_span inner = fc_json_skim_member(text, "result");
    if (inner.len > 0) /* DKAN wraps the list in another one */
        text = fc_span_begins(first_item(inner), fc_span_str("[")) ? first_item(inner) : inner;
    inner = fc_json_skim_member(text, "results");
    return inner.len > 0 ? inner : text;
}

bool fc_ckan_is_dkan(struct fc_span response)
{
    const struct fc_span first = first_item(packages_in(response));
    return fc_span_eq(fc_json_skim_member(first, "state"), fc_span_str("\"Active\"")) &&
           fc_span_eq(fc_json_skim_member(first, "type"), fc_span_str("\"Dataset\""));
}

/* CKAN's JSON does not name its format, so the first package is checked for typical members. A
 * response of the API, which has "success", needs less evidence, and may have no packages at
 * all. */
static bool detect(struct fc_span text)
{
    const struct fc_span first = first_item(packages_in(text));
    if (first.len == 0)
        return has_member(text, "success") && has_member(text, "help");
    if (has_member(first, "@context"))
        return false;
    if (!has_member(first, "name") && !has_member(text, "success"))
        return false;
    if (has_member(first, "metadata_modified") || has_member(first, "num_resources"))
        return true;
    return has_member(first, "resources") &&
           (has_member(first, "owner_org") || has_member(first, "notes") ||
            has_member(text, "success"));
}

/* Returns the portal's URL, or an empty span. It tries three things in turn: the part of `base`
 * before "/api/", if that is the URL of an API action; `base` itself, if it does not look like the
 * URL of a file; and the part of the response's `help` URL before "/api/". */
static struct fc_span site_of(const char *base, const char *help)
{
    const char *host = base ? strstr(base, "://") : nullptr;
    if (host && fc_ckan_site(base).len > 0)
        return fc_ckan_site(base);

    if (host && !strpbrk(base, "?#")) {
        const char *last_slash = strrchr(host + strlen("://"), '/');
        if (last_slash && !last_slash[1]) /* drop the trailing slash */
            return fc_span(base, strlen(base) - 1);
        if (!last_slash || !strchr(last_slash, '.')) /* no file name */
            return fc_span_str(base);
    }

    if (fc_iri_is_absolute(fc_span_str(help)) && fc_rdf_iri_ok(fc_span_str(help)))
        return fc_ckan_site(help);
    return fc_span(nullptr, 0);
}

static void add_package(struct fc_json_map *map, struct fc_json_sequence *sequence,
                        struct fc_span site, struct fc_span text)
{
    const struct fc_json_view *package = fc_json_sequence_load(sequence, map, text);
    const size_t deleted_before = map->catalogue->inventory.deleted.count;
    if (package)
        fc_ckan_package_add(map, site, package);
    /* fc_ckan_package_add leaves out a package that is not public, and lists it as deleted in the
     * inventory (the catalogue's account of the source's records). Reports are public, so this one
     * does not name the package. */
    if (map->catalogue->inventory.deleted.count > deleted_before)
        fc_catalogue_report_omission(map->catalogue, "a package that is not a public dataset");
}

/* Adds the packages in one top-level JSON value of the file: a response, an array or a package. */
static void add_value(struct fc_json_map *map, const struct fc_catalogue_file *file,
                      struct fc_json_sequence *sequence, struct fc_span value)
{
    char help[512];
    uint64_t count;
    struct fc_span text;
    struct fc_json_skim skim;
    fc_json_skim_text(fc_json_skim_member(value, "help"), help, sizeof help);
    const struct fc_span site = site_of(file->base, help), packages = packages_in(value);
    bool is_list = fc_json_skim_open(&skim, packages) && !skim.is_object;
    if (is_list)
        while (fc_json_skim_next(&skim, nullptr, &text))
            add_package(map, sequence, site, text);
    else
        add_package(map, sequence, site, packages);

    sequence->malformed_at = is_list && skim.broken ? skim.at : nullptr;
    /* A search response says how many packages match on all pages; don't expect those left out. */
    if (fc_json_skim_count(fc_json_skim_member(fc_json_skim_member(value, "result"), "count"),
                           &count)) {
        size_t left_out = map->catalogue->inventory.deleted.count;
        fc_json_sequence_add_total(map, count > left_out ? count - left_out : 0);
    }
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    return fc_json_sequence_convert(catalogue, file, add_value, error);
}

const struct fc_converter fc_ckan_converter = {"ckan", detect, convert};
