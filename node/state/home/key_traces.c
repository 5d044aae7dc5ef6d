#include "node/state/home/key_traces.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/home/counter.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/state_file.h"
#include "store/util/list.h"

enum { FILE_BYTES = 16 * 1024 * 1024 };
static const char file_name[] = "feed-keys.json";
#define KEY_PREFIX     "feed-"
#define COUNTER_SUFFIX ".count0"

struct traces {
    struct fc_key_trace *list;
    size_t count, cap;
    bool file_is_stale; /* a counter shows a key that the file does not list */
};

static int compare_names(const void *a, const void *b)
{
    return strcmp(((const struct fc_key_trace *)a)->name, ((const struct fc_key_trace *)b)->name);
}

static void sort_by_name(struct traces *traces)
{
    if (traces->count > 1)
        qsort(traces->list, traces->count, sizeof *traces->list, compare_names);
}

static enum fc_err append_trace(struct traces *traces, const struct fc_key_trace *trace)
{
    if (!fc_list_room(traces->list, traces->count, traces->cap))
        return FC_E_NOMEM;
    traces->list[traces->count++] = *trace;
    return FC_OK;
}

/* A missing or damaged file lists nothing. */
static enum fc_err read_file(const struct fc_home *home, struct traces *traces)
{
    struct fc_json_value *file = nullptr;
    if (fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &file) != FC_OK)
        return FC_OK;

    const struct fc_json_value *value;
    void *iterator = nullptr;
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        const char *name = fc_json_next(file, &iterator, &value);
        if (!name)
            break;
        struct fc_key_trace trace;
        const char *hex = fc_json_as_text(value);
        (void)snprintf(trace.name, sizeof trace.name, "%s", name);
        if (fc_home_name_fits(name) && hex &&
            fc_unhex(hex, trace.key.b, sizeof trace.key.b) == FC_OK)
            err = append_trace(traces, &trace);
    }
    fc_json_free(file);
    sort_by_name(traces);
    return err;
}

/* Reads a trace from a counter file, keys/feed-NAME.key.count0. Returns false if the counter is
 * unreadable, or its key has never signed (`serial` is 0). */
static bool read_counter(const struct fc_directory_entry *file, struct fc_key_trace *trace)
{
    const size_t name_len = strlen(file->name) - strlen(KEY_PREFIX ".key" COUNTER_SUFFIX);
    if (name_len >= sizeof trace->name)
        return false;
    (void)snprintf(trace->name, sizeof trace->name, "%.*s", (int)name_len,
                   file->name + strlen(KEY_PREFIX));

    char *key_path = strndup(file->path, strlen(file->path) - strlen(COUNTER_SUFFIX));
    struct fc_counter_state last;
    const bool has_signed = key_path && fc_counter_peek_key(key_path, &trace->key) &&
                            fc_counter_peek(key_path, &trace->key, &last) && last.serial > 0;
    free(key_path);
    return has_signed;
}

/* Merges the traces in feed-keys.json with those of the counters. For the same name, the counter
 * wins. */
static enum fc_err collect_traces(const struct fc_home *home, struct traces *traces)
{
    struct fc_directory counters = {};
    enum fc_err err = read_file(home, traces);
    const size_t listed_count = traces->count;
    if (err == FC_OK &&
        fc_home_list(home, "keys", KEY_PREFIX "?*.key" COUNTER_SUFFIX, &counters) == FC_E_NOMEM)
        err = FC_E_NOMEM;

    for (size_t i = 0; i < counters.count && err == FC_OK; i++) {
        struct fc_key_trace trace;
        if (!read_counter(&counters.entries[i], &trace) || !fc_home_name_fits(trace.name))
            continue;
        struct fc_key_trace *known = listed_count > 0 ? bsearch(&trace, traces->list, listed_count,
                                                                sizeof trace, compare_names)
                                                      : nullptr;
        if (!known || !fc_key_eq(&known->key, &trace.key))
            traces->file_is_stale = true;
        if (known)
            *known = trace;
        else
            err = append_trace(traces, &trace);
    }

    fc_directory_finish(&counters);
    sort_by_name(traces);
    return err;
}

enum fc_err fc_key_traces_list(const struct fc_home *home, struct fc_key_trace **traces,
                               size_t *count)
{
    struct traces found = {};
    const enum fc_err err = collect_traces(home, &found);
    *traces = found.list;
    *count = found.count;
    return err;
}

static enum fc_err save_traces(const struct fc_home *home, const struct traces *traces)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    for (size_t i = 0; i < traces->count; i++)
        fc_json_key(json, traces->list[i].name, &traces->list[i].key);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0600);
}

enum fc_err fc_key_traces_update(const struct fc_home *home)
{
    struct traces traces = {};
    enum fc_err err = collect_traces(home, &traces);
    if (err == FC_OK && traces.file_is_stale)
        err = save_traces(home, &traces);
    free(traces.list);
    return err;
}

enum fc_err fc_key_traces_add(const struct fc_home *home, const char *name)
{
    struct traces traces = {};
    struct fc_keyfile file;
    struct fc_key_trace trace;
    enum fc_err err = fc_home_key_read(home, "feed", name, &file);
    if (err != FC_OK)
        return err;
    trace.key = file.public_key;
    fc_keyfile_wipe(&file);
    (void)snprintf(trace.name, sizeof trace.name, "%s", name);

    err = collect_traces(home, &traces);
    size_t at = 0;
    while (at < traces.count && strcmp(traces.list[at].name, name) != 0)
        at++;
    if (at < traces.count)
        traces.list[at] = trace;
    else if (err == FC_OK)
        err = append_trace(&traces, &trace);
    if (err == FC_OK)
        err = save_traces(home, &traces);
    free(traces.list);
    return err;
}
