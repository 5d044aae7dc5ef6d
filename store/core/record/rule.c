#include "store/core/record/rule.h"

#include <inttypes.h>
#include <stdio.h>

#include "store/core/record/part.h"

static const char tag_prefix[] = "[rule ";
static const char *const statements[] = {[FC_RULE_BLOCK] = "block this key",
                                         [FC_RULE_LIFT] = "lift the block",
                                         [FC_RULE_SECTION] = "section "};

/* Parses a serial number without leading zeros. Returns its length, or 0 if it is invalid. */
static size_t read_serial(struct fc_span text, uint64_t *serial)
{
    size_t digits = 0;
    *serial = 0;
    for (; digits < text.len && text.data[digits] >= '0' && text.data[digits] <= '9'; digits++) {
        *serial = *serial * 10 + (uint64_t)(text.data[digits] - '0');
        if (*serial == 0 || *serial > FC_NUMBER_MAX)
            return 0;
    }
    return digits;
}

static void read_statement(struct fc_span text, struct fc_rule *rule)
{
    struct fc_span section = fc_span_str(statements[FC_RULE_SECTION]);
    rule->statement = text;
    rule->kind = FC_RULE_UNKNOWN;
    if (fc_span_eq(text, fc_span_str(statements[FC_RULE_BLOCK]))) {
        rule->kind = FC_RULE_BLOCK;
    } else if (fc_span_eq(text, fc_span_str(statements[FC_RULE_LIFT]))) {
        rule->kind = FC_RULE_LIFT;
    } else if (text.len > section.len && fc_span_begins(text, section)) {
        rule->kind = FC_RULE_SECTION;
        rule->section = fc_span_from(text, section.len);
    }
}

bool fc_rule_read(struct fc_span text, struct fc_rule *out)
{
    *out = (struct fc_rule){.reason = text};
    if (text.len == 0 || text.data[text.len - 1] != ']')
        return false;

    size_t start = text.len - 1;
    while (start > 0 && text.data[start] != '[')
        start--;
    struct fc_span tag = fc_span(text.data + start, text.len - 1 - start);
    /* The tag is the whole text, or follows a non-empty reason and a space. */
    if (!fc_span_begins(tag, fc_span_str(tag_prefix)) ||
        (start > 0 && (start == 1 || text.data[start - 1] != ' ')))
        return false;

    uint64_t serial;
    tag = fc_span_from(tag, sizeof tag_prefix - 1);
    size_t digits = read_serial(tag, &serial);
    if (digits == 0 || !fc_span_begins(fc_span_from(tag, digits), fc_span_str(": ")))
        return false;
    *out = (struct fc_rule){.serial = serial, .reason = fc_span(text.data, start ? start - 1 : 0)};
    read_statement(fc_span_from(tag, digits + 2), out);
    return true;
}

enum fc_err fc_rule_write(const struct fc_rule *rule, struct fc_buf *out)
{
    char tag[64];
    struct fc_rule parsed;
    size_t start = out->len;
    if (rule->kind < FC_RULE_BLOCK || rule->kind > FC_RULE_SECTION)
        return FC_E_ARG;

    snprintf(tag, sizeof tag, "%s%s%" PRIu64 ": %s", rule->reason.len ? " " : "", tag_prefix,
             rule->serial, statements[rule->kind]);
    fc_buf_append(out, rule->reason.data, rule->reason.len);
    fc_buf_append(out, tag, strlen(tag));
    fc_buf_append(out, rule->section.data, rule->section.len);
    fc_buf_append(out, "]", 1);
    if (out->failed)
        return FC_E_NOMEM;

    struct fc_span text = fc_span_from(fc_buf_span(out), start);
    if (text.len > FC_TEXT_BYTES_MAX)
        return FC_E_BOUND;
    bool round_trips = fc_rule_read(text, &parsed) && parsed.kind == rule->kind &&
                       fc_span_eq(parsed.section, rule->section);
    return round_trips ? FC_OK : FC_E_ARG;
}

struct fc_hash fc_rule_no_content(void)
{
    return fc_hash("fedcat.rules.1", fc_span("", 0));
}

struct fc_hash fc_rule_subject(struct fc_span key, const struct fc_hash *key_hash)
{
    struct fc_span main_key = fc_part_whole(key);
    return main_key.len > 0 ? fc_key_hash(main_key) : *key_hash;
}

bool fc_rule_shown(const struct fc_takedown *takedown, struct fc_rule *out)
{
    const struct fc_hash no_content = fc_rule_no_content();
    /* Apart from a block, a rule is shown as such only if it cannot withhold a member's document:
     * it names no content, or its subject is the federation itself. */
    if (fc_rule_read(takedown->reason, out) &&
        (out->kind == FC_RULE_BLOCK || fc_hash_eq(&takedown->commitment, &no_content) ||
         fc_hash_eq(&takedown->participant, &takedown->federation)))
        return true;
    *out = (struct fc_rule){.reason = takedown->reason};
    return false;
}
