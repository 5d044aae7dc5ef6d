/* The audience is checked in two steps. fc_http_check_write_query runs before the handler: it reads
 * "for" and "public", and refuses look-alikes such as "group=partners". "public=false" without a
 * group is a mistake only if the write would publish something to everyone, so it is checked later,
 * in fc_http_write.
 *
 * If the request names no audience, the handler's `audience.otherwise` applies: a new document
 * becomes public (FC_AUDIENCE_PUBLIC_IF_NEW), or an edited entry keeps the audience that it has
 * (FC_AUDIENCE_UNCHANGED). */
#include "node/http/server/write.h"

#include <stdio.h>

#include "node/http/server/inside.h"
#include "store/util/ascii.h"
#include "store/util/text/audience_words.h"
#include "store/util/text/words.h"

static bool is_write_with_access(const struct fc_http_call *call, enum fc_http_access access)
{
    return call->method != FC_HTTP_GET && (call->route->flags & FC_HTTP_ACCESS_MASK) == access;
}

/* Whether a parameter's name looks like a mistake for "for". It does if it is one of the words
 * below, or at most one typing error away from "for". Such a parameter is refused whatever its
 * value. Only the letters are compared, in lower case, so that "for[]" and an "&amp;for" from HTML
 * are recognised too. */
static bool resembles_for(struct fc_span name)
{
    static const char *const words[] = {"group",  "groups", "forgroup", "groupname",
                                        "ampfor", "to",     nullptr};
    char letters[FC_HTTP_QUOTED_NAME_BYTES] = "";
    size_t len = 0;
    for (size_t i = 0; i < name.len && len + 1 < sizeof letters; i++)
        if (fc_ascii_letter(name.data[i]))
            letters[len++] = (char)(name.data[i] | ('a' - 'A'));
    return fc_is_one_of(letters, words) ||
           fc_word_edits(fc_span(letters, len), fc_span_str("for"), 1) <= 1;
}

static void refuse_parameter(struct fc_http_call *call, struct fc_span name)
{
    fc_http_fail(call, 400, "QUERY",
                 "\"%.*s\" does not restrict an offer; nothing was changed. To publish to a group, "
                 "use \"for=GROUP\"; to publish to everyone, omit it.",
                 (int)fc_utf8_fit(name, FC_HTTP_QUOTED_NAME_BYTES), (const char *)name.data);
}

bool fc_http_refuse_mistake_for_group(struct fc_http_call *call, struct fc_span name,
                                      struct fc_span value)
{
    /* Besides near misses of "for", this catches parameters whose name and value ask for secrecy,
     * such as "public=false". */
    if (fc_span_eq(name, fc_span_str("for")) ||
        !(resembles_for(name) || fc_audience_asks_secrecy(fc_audience_label_of(name), value)))
        return false;
    refuse_parameter(call, name);
    return true;
}

bool fc_http_refuse_public_false(struct fc_http_call *call)
{
    struct fc_span value;
    /* This reuses the general check on each value of "public". It refuses a value that asks for
     * secrecy, such as "false". */
    for (size_t i = 0; !call->audience.group[0] && fc_http_query_at(call, "public", i, &value); i++)
        if (fc_http_refuse_mistake_for_group(call, fc_span_str("public"), value))
            return true;
    return false;
}

/* Reads the group from the path or from "for". Returns an error message, or NULL. */
static const char *read_group(struct fc_http_call *call, struct fc_api_audience *out)
{
    struct fc_span group = fc_http_param(call, "group"), other;
    const bool in_path = group.len > 0;
    if (!in_path && !fc_http_query(call, "for", &group))
        return nullptr;
    if (is_write_with_access(call, FC_HTTP_SIGNED_BODY))
        return "\"for\" cannot restrict what is already signed; nothing was changed.";
    const bool is_name =
        group.len > 0 && group.len < sizeof out->group && !memchr(group.data, 0, group.len);
    /* If the path names the group, even the first "for" is one too many. */
    const bool has_second = fc_http_query_at(call, "for", in_path ? 0 : 1, &other);
    if (!is_name || has_second)
        return in_path ? "The path must name one group, without \"for\"."
                       : "\"for\" must be the name of one group.";
    memcpy(out->group, group.data, group.len);
    return out->is_public ? "\"public\" cannot be combined with a group." : nullptr;
}

/* Answers 400 and returns true if any parameter looks like a mistake for "for".
 *
 * A publisher's "public=false" is skipped. It does no harm in an edit of a restricted offer, and
 * the kind of change is not known yet. fc_http_refuse_public_false checks it later. */
static bool refuse_mistakes(struct fc_http_call *call)
{
    for (size_t i = 0; i < call->field_count; i++) {
        const struct fc_span name = call->fields[i].name, value = call->fields[i].value;
        bool is_public;
        /* The value is parsed only to check that it is a boolean. `call->audience.is_public`
         * already holds the value of the first "public" parameter. */
        const bool is_public_false =
            fc_span_eq(name, fc_span_str("public")) && fc_http_parse_bool(value, &is_public) &&
            is_write_with_access(call, FC_HTTP_PUBLISHER) && !call->audience.is_public;
        if (!is_public_false && fc_http_refuse_mistake_for_group(call, name, value))
            return true;
    }
    return false;
}

/* Reads `call->audience`. Returns false if it has answered the call. */
static bool read_audience(struct fc_http_call *call)
{
    struct fc_api_audience *audience = &call->audience;
    struct fc_span value;
    if (fc_http_query(call, "public", &value))
        (void)fc_http_parse_bool(value, &audience->is_public); /* an error is reported below */
    const char *problem = read_group(call, audience);
    if (problem) {
        fc_http_fail(call, 400, "QUERY", "%s", problem);
        return false;
    }
    /* If a group is named, a look-alike parameter is merely unknown. */
    return (audience->group[0] || !refuse_mistakes(call)) &&
           fc_http_query_bool(call, "public", &audience->is_public);
}

void fc_http_check_write_query(struct fc_http_call *call)
{
    static const char *const none[] = {nullptr};
    if (call->outcome != FC_HTTP_NOTHING || call->method == FC_HTTP_GET ||
        is_write_with_access(call, FC_HTTP_READER))
        return;
    const bool has_audience = is_write_with_access(call, FC_HTTP_PUBLISHER) ||
                              is_write_with_access(call, FC_HTTP_SIGNED_BODY);
    if (has_audience && !read_audience(call))
        return;
    /* An unknown parameter, such as "dry_run=true", may have been meant to limit the change. */
    (void)fc_http_query_only(call, call->route->parameters ? call->route->parameters : none);
}

const struct fc_api_audience *fc_http_audience(struct fc_http_call *call)
{
    return &call->audience;
}

void fc_http_resulting_group(struct fc_http_call *call, struct fc_span former,
                             char out[FC_RESTRICTED_NAME_BYTES_MAX + 1])
{
    const struct fc_api_audience *requested = fc_http_audience(call);
    const bool keeps_group = former.len > 0 && !requested->group[0] && !requested->is_public;
    const struct fc_span group = keeps_group ? former : fc_span_str(requested->group);
    (void)snprintf(out, sizeof requested->group, "%.*s", (int)group.len, (const char *)group.data);
}
