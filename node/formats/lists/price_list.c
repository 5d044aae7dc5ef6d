#include "node/formats/lists/price_list.h"

#include <stdlib.h>

#include "store/util/append.h"
#include "store/util/list.h"

static void finish_notes(struct fc_list_notes *notes)
{
    for (size_t i = 0; i < notes->count; i++) {
        free(notes->items[i].place);
        free(notes->items[i].text);
    }
    free(notes->items);
}

void fc_price_list_finish(struct fc_price_list *list)
{
    free(list->cache_path);
    list->cache_path = nullptr;
    fc_buf_finish(&list->responses);
    fc_buf_finish(&list->law_summary);
    fc_buf_finish(&list->columns);
    fc_buf_finish(&list->register_sheet);
    finish_notes(&list->failures);
    finish_notes(&list->skips);
    finish_notes(&list->warnings);
    *list = (struct fc_price_list){.settings = list->settings};
}

enum fc_err fc_price_list_add(struct fc_price_list *list, const char *url, struct fc_span json,
                              struct fc_error *error)
{
    if (list->responses.len + json.len > FC_LIST_INPUT_BYTES_MAX)
        return fc_error_set(error, FC_E_BOUND,
                            "the list is larger than the limit of %d MiB: divide it, for example "
                            "with a filter by region in its URL",
                            FC_LIST_INPUT_BYTES_MAX >> 20);
    fc_buf_append(&list->responses, url, strlen(url) + 1);
    fc_buf_put(&list->responses, json);
    fc_buf_append(&list->responses, "", 1);
    list->response_count++;
    return fc_buf_check(&list->responses);
}

bool fc_price_list_next(struct fc_span *rest, const char **url, struct fc_span *json)
{
    if (rest->len == 0)
        return false;
    *url = (const char *)fc_span_take(rest, '\0').data;
    *json = fc_span_take(rest, '\0');
    return true;
}

/* A note that cannot be kept is left out. */
static void add_note(struct fc_list_notes *notes, const char *place, const char *text)
{
    const struct fc_list_note note = {strdup(place), strdup(text), 1};
    if (note.place && note.text && fc_list_room_of(notes->items, notes->count)) {
        notes->items[notes->count++] = note;
    } else {
        free(note.place);
        free(note.text);
    }
}

static bool count_again(struct fc_list_notes *notes, const char *text)
{
    for (size_t i = 0; i < notes->count; i++) {
        if (strcmp(notes->items[i].text, text) == 0) {
            notes->items[i].count++;
            return true;
        }
    }
    return false;
}

static void count_note(struct fc_list_notes *notes, const char *text, const char *overflow)
{
    if (count_again(notes, text))
        return;
    if (notes->count < FC_LIST_NOTES_KEPT)
        add_note(notes, "", text);
    else if (!count_again(notes, overflow))
        add_note(notes, "", overflow);
}

void fc_price_list_fail(struct fc_price_list *list, const char *record, const char *text)
{
    if (list->failed++ < FC_LIST_FAILURES_KEPT)
        add_note(&list->failures, record, text);
}

void fc_price_list_skip(struct fc_price_list *list, const char *reason)
{
    count_note(&list->skips, reason, "other reasons");
}

void fc_price_list_warn(struct fc_price_list *list, const char *text)
{
    count_note(&list->warnings, text, "there are further warnings");
}

void fc_price_list_json(struct fc_json *json, const struct fc_price_list *list)
{
    if (list->is_register) {
        fc_json_uint(json, "waiting_rows", list->waiting_rows);
        fc_json_uint(json, "ended_rows", list->ended_rows);
    }
    fc_json_object(json, "skipped_records");
    for (size_t i = 0; i < list->skips.count; i++)
        fc_json_uint(json, list->skips.items[i].text, list->skips.items[i].count);
    fc_json_end(json);
    fc_json_array(json, "warnings");
    for (size_t i = 0; i < list->warnings.count; i++)
        fc_json_text(json, nullptr, list->warnings.items[i].text);
    fc_json_end(json);
}
