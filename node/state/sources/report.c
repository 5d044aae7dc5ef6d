/* Harvest reports of a source: the latest with all its errors, earlier ones with counts only. */
#include <stdlib.h>

#include "node/state/home/state_file.h"
#include "node/state/sources/source.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"

enum { REPORT_BYTES_MAX = 16 * 1024 * 1024 };
static const char file_name[] = "report.json";

enum fc_err fc_source_read_report(const struct fc_home *home, const char *name, struct fc_buf *out)
{
    char *path = fc_source_path(home, name, file_name);
    const size_t start = out->len;
    enum fc_err err = path ? fc_file_read(path, REPORT_BYTES_MAX, out) : FC_E_NOMEM;
    free(path);

    /* The reports of earlier releases quote a URL with its key. */
    struct fc_source source;
    char key[FC_URL_BYTES];
    if (err == FC_OK && out->len > start && fc_source_find(home, name, &source) == FC_OK)
        out->len = start + fc_url_key_scrub(fc_source_exposed_key(&source, key), out->data + start,
                                            out->len - start);
    return err;
}

enum fc_err fc_source_load_report(const struct fc_home *home, const char *name,
                                  struct fc_json_value **report)
{
    struct fc_buf text = {};
    *report = nullptr;
    enum fc_err err = fc_source_read_report(home, name, &text);
    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&text), report, nullptr);
    fc_buf_finish(&text);
    return err;
}

/* Copies a harvest's JSON object without the contents of its lists, which quote keys and values.
 * There are two uses.
 *
 * To shorten an earlier harvest, pass NULL for `erased`. The lists are then left out.
 *
 * To erase a report, pass a flag. The lists are then written empty. If any of them had items,
 * `*erased` is set and the object is marked with "details_erased". */
static enum fc_err put_counts(struct fc_json *json, const struct fc_json_value *harvest,
                              bool *erased)
{
    const struct fc_json_value *value;
    void *cursor = nullptr;
    bool had_items = false;
    enum fc_err err = FC_OK;

    fc_json_object(json, nullptr);
    while (err == FC_OK) {
        const char *key = fc_json_next(harvest, &cursor, &value);
        if (!key)
            break;
        struct fc_buf text = {};
        if (fc_json_kind(value) != FC_JSON_ARRAY) {
            err = fc_json_dump(value, &text);
            fc_json_made(json, key, fc_buf_span(&text)); /* inserts serialised JSON */
        } else if (erased) {
            had_items = had_items || fc_json_count(value) > 0;
            fc_json_array(json, key);
            fc_json_end(json);
        }
        fc_buf_finish(&text);
    }
    if (had_items) {
        *erased = true;
        fc_json_bool(json, "details_erased", true);
    }
    fc_json_end(json);
    return err;
}

enum fc_err fc_source_add_report(const struct fc_home *home, const char *name,
                                 struct fc_span harvest)
{
    struct fc_json_value *value;
    struct fc_json *json = fc_json_create();
    enum fc_err err = fc_source_load_report(home, name, &value);
    /* If the old report is missing, too large or damaged, start a new one. */
    if (err == FC_E_MISSING || err == FC_E_BOUND || err == FC_E_JSON)
        err = FC_OK;

    const struct fc_json_value *list = fc_json_get(value, "harvests");
    fc_json_object(json, nullptr);
    fc_json_array(json, "harvests");
    fc_json_made(json, nullptr, harvest); /* inserts serialised JSON */
    for (size_t i = 0; i < fc_json_count(list) && i < FC_SOURCE_REPORTS - 1 && err == FC_OK; i++)
        err = put_counts(json, fc_json_at(list, i), nullptr);
    fc_json_end(json);
    fc_json_end(json);
    fc_json_free(value);

    if (err == FC_OK)
        return fc_state_file_save(fc_source_path(home, name, file_name), json, 0600);
    fc_json_destroy(json);
    return err;
}

enum fc_err fc_source_erase_report(const struct fc_home *home, const char *name, bool *changed)
{
    struct fc_json_value *value;
    enum fc_err err = fc_source_load_report(home, name, &value);
    *changed = err == FC_E_JSON || err == FC_E_BOUND;
    if (*changed) { /* the report is unreadable */
        char *path = fc_source_path(home, name, file_name);
        err = path ? fc_directory_remove(path) : FC_E_NOMEM;
        free(path);
        return err;
    }

    const struct fc_json_value *list = fc_json_get(value, "harvests");
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "harvests");
    for (size_t i = 0; i < fc_json_count(list) && err == FC_OK; i++)
        err = put_counts(json, fc_json_at(list, i), changed);
    fc_json_end(json);
    fc_json_end(json);
    fc_json_free(value);

    if (err == FC_OK && *changed)
        return fc_state_file_save(fc_source_path(home, name, file_name), json, 0600);
    fc_json_destroy(json);
    return err;
}
