#include "node/http/syntax/framing.h"

#include <string.h>

#include "store/util/ascii.h"

enum { LINE_END_BYTES = 2 };

static bool refuse(struct fc_http_framing *framing, const char *fault)
{
    if (!framing->fault) {
        framing->fault = fault;
        framing->code = "REQUEST";
        framing->status = 400;
    }
    return false;
}

static bool refuse_line(struct fc_http_framing *framing)
{
    return refuse(framing, "The request line and header lines must end in CR LF, must not be "
                           "folded, and must not contain NUL.");
}

/* RFC 9110, 5.6.2 */
static bool is_token(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i], letter = c | 0x20;
        if (!(letter >= 'a' && letter <= 'z') && !(c >= '0' && c <= '9') &&
            (c == 0 || !strchr("!#$%&'*+-.^_`|~", c))) {
            return false;
        }
    }
    return text.len > 0;
}

/* No control character; of blanks those in `blanks` only. */
static bool is_clean(struct fc_span text, const char *blanks)
{
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == 0x7f || (c <= ' ' && (c == 0 || !strchr(blanks, c)))) {
            return false;
        }
    }
    return true;
}

/* Whether `next` lies behind what was looked at last, with so many bytes between. */
static bool follows(struct fc_http_framing *framing, struct fc_span next, size_t between)
{
    bool right = !framing->at.data || framing->at.data + framing->at.len + between == next.data;
    if (framing->at.data) {
        framing->at = next;
    }
    return right;
}

void fc_http_framing_line(struct fc_http_framing *framing, struct fc_span method,
                          struct fc_span target, struct fc_span version, bool in_place)
{
    *framing = (struct fc_http_framing){.begin = method.data};
    framing->old = fc_ascii_eq(version, "HTTP/1.0");
    framing->host_wanted = !framing->old;
    if (!is_token(method) || !is_clean(target, "")) {
        (void)refuse(framing, "The request line must be a method, a target without spaces and a "
                              "version, separated by single spaces.");
    }
    if (in_place) {
        framing->at = fc_span(method.data, method.len + 1 + target.len);
        if (!follows(framing, version, 1)) {
            (void)refuse_line(framing);
        }
    }
}

static bool take_coding(struct fc_http_framing *framing, struct fc_span value)
{
    framing->codings++;
    framing->one_chunked = fc_ascii_eq(value, "chunked");
    if (framing->codings > 1) {
        return refuse(framing, "The request has more than one Transfer-Encoding header.");
    }
    if (framing->old) {
        return refuse(framing, "Transfer-Encoding is not allowed in HTTP/1.0.");
    }
    if (!framing->one_chunked) {
        (void)refuse(framing, "The only supported transfer coding is \"chunked\".");
        framing->code = "CODING";
        framing->status = 501;
        return false;
    }
    return true;
}

bool fc_http_framing_field(struct fc_http_framing *framing, struct fc_span name,
                           struct fc_span value)
{
    if (framing->fault) {
        return false;
    }
    if (!follows(framing, name, LINE_END_BYTES)) {
        return refuse_line(framing);
    }
    if (framing->at.data) {
        framing->at = value;
    }
    if (!is_token(name)) {
        return refuse(framing, "A header name must consist of letters, digits and \"-\", followed "
                               "directly by a colon.");
    }
    if (!is_clean(value, " \t")) {
        return refuse(framing, "A header value contains a control character.");
    }
    if (fc_ascii_eq(name, "Host") && framing->hosts++ > 0) {
        return refuse(framing, "The request has more than one Host header.");
    }
    if (fc_ascii_eq(name, "Content-Length") && framing->lengths++ > 0) {
        return refuse(framing, "The request has more than one Content-Length header.");
    }
    return !fc_ascii_eq(name, "Transfer-Encoding") || take_coding(framing, value);
}

bool fc_http_framing_end(struct fc_http_framing *framing, size_t head_bytes)
{
    if (framing->fault) {
        return false;
    }
    if (!follows(framing, fc_span(framing->begin + head_bytes, 0), 2 * LINE_END_BYTES)) {
        return refuse_line(framing);
    }
    if (framing->lengths > 0 && framing->codings > 0) {
        return refuse(framing,
                      "A request must not have both Content-Length and Transfer-Encoding.");
    }
    if (framing->host_wanted && framing->hosts == 0) {
        return refuse(framing, "An HTTP/1.1 request must have a Host header.");
    }
    return true;
}

bool fc_http_framing_chunked(const struct fc_http_framing *framing)
{
    return framing->codings == 1 && framing->one_chunked;
}
