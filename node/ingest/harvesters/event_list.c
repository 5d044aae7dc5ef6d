#include "node/ingest/harvesters/event_list.h"

#include "store/util/append.h"
#include "store/util/url.h"

static bool is_named(const struct fc_url_parameter *parameter, const char *name)
{
    return parameter->value.data && fc_span_eq(parameter->name, fc_span_str(name));
}

void fc_event_list_url(const char *url, unsigned size, const char *type, const char *last,
                       struct fc_buf *out)
{
    struct fc_span query = fc_url_query(url);
    struct fc_url_parameter parameter;
    fc_buf_append(out, url, (size_t)((const char *)query.data - url));
    fc_buf_format(out, "?page=0&size=%u", size);
    while (fc_url_next_parameter(&query, &parameter)) {
        if (is_named(&parameter, "page") || is_named(&parameter, "size") ||
            (type && is_named(&parameter, "type")) ||
            (last[0] && is_named(&parameter, "lastReceivedID")))
            continue;
        fc_buf_text(out, "&");
        fc_buf_append(out, parameter.whole.data, parameter.whole.len);
    }
    if (type) {
        fc_buf_text(out, "&type=");
        fc_percent_encode(fc_span_str(type), out);
    }
    if (last[0]) {
        fc_buf_text(out, "&lastReceivedID=");
        fc_percent_encode(fc_span_str(last), out);
    }
    fc_buf_append(out, "", 1);
}

enum fc_err fc_event_list_parse(struct fc_span body, struct fc_event_list *list,
                                struct fc_error *error)
{
    struct fc_error parse_error = {};
    *list = (struct fc_event_list){.count = 0};
    enum fc_err err = fc_json_parse(body, &list->events, &parse_error);
    if (err == FC_E_JSON) {
        return fc_error_set(error, FC_E_FORMAT,
                            "the response is not valid JSON: line %u, column %u: %s",
                            parse_error.line, parse_error.column, parse_error.text);
    }
    if (err == FC_OK && fc_json_kind(list->events) != FC_JSON_ARRAY)
        return fc_error_set(error, FC_E_FORMAT, "the response is not a list of credentials events");
    list->count = fc_json_count(list->events);
    if (list->count > 0) {
        const char *id = fc_json_get_text(fc_json_at(list->events, list->count - 1), "id");
        list->last = id && id[0] ? id : nullptr;
    }
    return err;
}

static enum fc_err visit_pointers(const struct fc_ces_event *event,
                                  const struct fc_event_visitor *visitor)
{
    enum fc_err err = FC_OK;
    if (visitor->wants_pointers && !visitor->wants_pointers(visitor->ctx, event->id))
        return FC_OK;
    for (size_t i = 0; i < event->pointer_count && err == FC_OK; i++) {
        struct fc_ces_pointer pointer;
        struct fc_error why;
        if (fc_ces_pointer_read(event, i, &pointer, &why) == FC_OK)
            err = visitor->pointer ? visitor->pointer(visitor->ctx, event->id, &pointer) : FC_OK;
        else if (visitor->invalid)
            visitor->invalid(visitor->ctx, event->id, pointer.iri, why.text);
    }
    return err;
}

static enum fc_err visit_event(const struct fc_json_value *value,
                               const struct fc_event_visitor *visitor)
{
    struct fc_ces_event event;
    struct fc_error why;
    enum fc_err err = fc_ces_event_read(value, &event, &why);
    if (err == FC_E_FORMAT) {
        if (visitor->invalid)
            visitor->invalid(visitor->ctx, event.id, nullptr, why.text);
        err = FC_OK;
    } else if (err == FC_OK && event.content.len == 0) {
        err = visit_pointers(&event, visitor);
    } else if (err == FC_OK && visitor->document) {
        err = visitor->document(visitor->ctx, event.id, fc_buf_span(&event.content));
    }
    fc_ces_event_finish(&event);
    return err;
}

enum fc_err fc_event_list_walk(const struct fc_event_list *list,
                               const struct fc_event_visitor *visitor)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < list->count && err == FC_OK; i++)
        err = visit_event(fc_json_at(list->events, i), visitor);
    return err;
}
