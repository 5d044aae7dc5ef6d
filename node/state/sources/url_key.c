#include "node/state/sources/url_key.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "store/util/ascii.h"

enum {
    NAME_BYTES = 64,
    /* A value of this length with a digit in it is taken to be unique. */
    UNIQUE_VALUE_BYTES_MIN = 12,
    /* Azure Functions call their key "code". Shorter codes are those of countries or themes. */
    SECRET_CODE_BYTES_MIN = 24,
};

/* -- recognising a key ------------------------------------------------------------------------- */

/* Writes a parameter's name as lower-case letters alone, so that "api_key", "Api-Key" and
 * "%24apiKey" are the same. */
static struct fc_span fold_name(struct fc_span name, char out[NAME_BYTES])
{
    size_t len = 0;
    for (size_t i = 0; i < name.len && len < NAME_BYTES; i++)
        if (name.data[i] == '%')
            i += 2;
        else if (fc_ascii_letter(name.data[i]))
            out[len++] = (char)tolower(name.data[i]);
    return fc_span(out, len);
}

static bool ends_with_one_of(struct fc_span name, const char *const *endings)
{
    for (size_t i = 0; endings[i]; i++)
        if (fc_span_ends(name, endings[i]))
            return true;
    return false;
}

/* A filter must not be taken for a key, because the harvest without the credential would then read
 * the whole catalogue. That is why "datasetKey" is none, although "accessKey" is one. */
static bool is_secret(const struct fc_url_parameter *parameter)
{
    static const char *const names[] = {"key",   "auth",  "sig",   "pass",   "pwd",    "jwt",
                                        "appid", "wskey", "rlkey", "bearer", "ticket", nullptr};
    static const char *const endings[] = {
        "token",         "secret",      "password",     "passwd",         "passcode",
        "signature",     "credential",  "sessionid",    "credentials",    "accesskeyid",
        "authorization", "accesscode",  "apikey",       "appkey",         "accesskey",
        "authkey",       "secretkey",   "userkey",      "clientkey",      "servicekey",
        "privatekey",    "consumerkey", "developerkey", "accountkey",     "licensekey",
        "licencekey",    "resourcekey", "securitykey",  "sessionkey",     "subscriptionkey",
        "sharekey",      "readkey",     "authcode",     "applicationkey", nullptr};
    static const char *const cursors[] = {"pagetoken",       "nexttoken", "continuationtoken",
                                          "resumptiontoken", "skiptoken", nullptr};
    char folded[NAME_BYTES];
    const struct fc_span name = fold_name(parameter->name, folded);
    if (parameter->value.len == 0 || ends_with_one_of(name, cursors))
        return false;
    if (fc_ascii_eq(name, "code"))
        return parameter->value.len >= SECRET_CODE_BYTES_MIN;
    return fc_span_is_one_of(name, names) || ends_with_one_of(name, endings);
}

bool fc_url_has_key(const char *url)
{
    struct fc_url_parameter parameter;
    for (struct fc_span query = fc_url_query(url); fc_url_next_parameter(&query, &parameter);)
        if (is_secret(&parameter))
            return true;
    return false;
}

void fc_url_key_extract(char *url, char key[FC_URL_BYTES])
{
    struct fc_url_parameter parameter;
    if (!fc_url_has_key(url))
        return;
    key[0] = '\0';
    for (struct fc_span query = fc_url_query(url); fc_url_next_parameter(&query, &parameter);) {
        const size_t used = strlen(key);
        if (is_secret(&parameter))
            (void)snprintf(key + used, FC_URL_BYTES - used, "%s%.*s", used > 0 ? "&" : "",
                           (int)parameter.whole.len, (const char *)parameter.whole.data);
    }
    fc_url_key_scrub_text(key, url);
}

bool fc_url_key_add(const char *url, const char *key, char out[FC_URL_BYTES])
{
    const size_t len = strcspn(url, "#");
    return snprintf(out, FC_URL_BYTES, "%.*s%c%s%s", (int)len, url,
                    memchr(url, '?', len) ? '&' : '?', key, url + len) < FC_URL_BYTES;
}

/* -- taking it out of a text ------------------------------------------------------------------- */

/* What separates two parameters in a URL, in XML and in JSON. */
static const char *const ampersands[] = {"&amp;", "&#38;", "&#x26;", "\\u0026", "&", nullptr};

static size_t ampersand_len_at_start(struct fc_span text)
{
    for (size_t i = 0; ampersands[i]; i++)
        if (fc_span_has_at(text, 0, ampersands[i]))
            return strlen(ampersands[i]);
    return 0;
}

static size_t ampersand_len_at_end(struct fc_span text)
{
    for (size_t i = 0; ampersands[i]; i++)
        if (fc_span_ends(text, ampersands[i]))
            return strlen(ampersands[i]);
    return 0;
}

/* Returns how many bytes at the start of `text` spell `value`, or 0. A server may have
 * percent-encoded the value differently from whoever typed it. */
static size_t match_value(struct fc_span text, struct fc_span value)
{
    size_t at = 0;
    for (size_t i = 0; i < value.len; i++) {
        const bool is_escaped = at + 2 < text.len && text.data[at] == '%' &&
                                fc_ascii_hex(text.data[at + 1]) == value.data[i] / 16 &&
                                fc_ascii_hex(text.data[at + 2]) == value.data[i] % 16;
        if (is_escaped)
            at += 3;
        else if (at < text.len && text.data[at] == value.data[i])
            at++;
        else
            return 0;
    }
    return at;
}

/* Returns the length of "NAME=VALUE" at the start of `text`, or 0 if the value is another. */
static size_t match_parameter(struct fc_span text, struct fc_span name, struct fc_span value)
{
    if (!fc_span_has_at(text, name.len, "="))
        return 0;
    const size_t value_len = match_value(fc_span_from(text, name.len + 1), value);
    const size_t len = name.len + 1 + value_len;
    const bool goes_on = len < text.len && fc_ascii_alnum(text.data[len]);
    return value_len > 0 && !goes_on ? len : 0;
}

/* Removes the parameter wherever it follows "?" or "&", together with one separator. */
static size_t remove_parameter(uint8_t *text, size_t len, struct fc_span name, struct fc_span value)
{
    size_t kept = 0, at = 0;
    while (at < len) {
        const uint8_t *found = memmem(text + at, len - at, name.data, name.len);
        const size_t next = found ? (size_t)(found - text) : len;
        if (kept < at)
            memmove(text + kept, text + at, next - at);
        kept += next - at;
        at = next;
        if (!found)
            break;

        const size_t match = match_parameter(fc_span(found, len - at), name, value);
        const size_t before = ampersand_len_at_end(fc_span(text, kept));
        const size_t after = ampersand_len_at_start(fc_span(found + match, len - at - match));
        const bool is_first = kept > 0 && text[kept - 1] == '?';
        if (match == 0 || (before == 0 && !is_first)) {
            text[kept++] = text[at++];
        } else if (is_first && after > 0) {
            at += match + after;
        } else {
            kept -= is_first ? 1 : before;
            at += match;
        }
    }
    return kept;
}

static void overwrite_value(uint8_t *text, size_t len, struct fc_span value)
{
    bool has_digit = false;
    for (size_t i = 0; i < value.len; i++)
        has_digit = has_digit || fc_ascii_digit(value.data[i]);
    if (value.len < UNIQUE_VALUE_BYTES_MIN || !has_digit)
        return;
    for (uint8_t *at = text; (at = memmem(at, len - (size_t)(at - text), value.data, value.len));) {
        memset(at, '0', value.len); /* digits are valid in a JSON number and in a name */
        *at = '1';
        at += value.len;
    }
}

size_t fc_url_key_scrub(const char *key, uint8_t *text, size_t len)
{
    for (struct fc_span rest = fc_span_str(key); rest.len > 0 && len > 0;) {
        struct fc_span typed = fc_span_take(&rest, '&');
        const struct fc_span name = fc_span_take(&typed, '=');
        struct fc_buf decoded = {};
        const struct fc_span value =
            fc_percent_decode(typed, false, &decoded) == FC_OK ? fc_buf_span(&decoded) : typed;
        len = remove_parameter(text, len, name, value);
        overwrite_value(text, len, value);
        overwrite_value(text, len, typed);
        fc_buf_finish(&decoded);
    }
    return len;
}

void fc_url_key_scrub_text(const char *key, char *text)
{
    text[fc_url_key_scrub(key, (uint8_t *)text, strlen(text))] = '\0';
}
