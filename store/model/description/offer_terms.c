#include "store/model/description/offer_terms.h"

#include "store/util/date.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

#define NAME(id, name) name,

bool fc_desc_day(const char *date, bool last, int32_t *day)
{
    struct fc_date parsed;
    if (!date || !fc_date_parse(fc_span_str(date), FC_DATE_ISO8601, &parsed))
        return false;
    const int32_t year = (int32_t)parsed.year;
    const int32_t month = parsed.precision == FC_DATE_YEAR ? 1 : (int32_t)parsed.month;
    if (parsed.precision >= FC_DATE_DAY)
        *day = fc_date_days(year, month, (int32_t)parsed.day);
    else if (!last)
        *day = fc_date_days(year, month, 1);
    else if (parsed.precision == FC_DATE_YEAR || month == 12)
        *day = fc_date_days(year, 12, 31);
    else
        *day = fc_date_days(year, month + 1, 1) - 1;
    return true;
}

bool fc_desc_moment(const char *date, bool last, int64_t *ms)
{
    struct fc_date parsed;
    int32_t day;
    if (!fc_desc_day(date, last, &day) ||
        !fc_date_parse(fc_span_str(date), FC_DATE_ISO8601, &parsed))
        return false;
    if (parsed.precision == FC_DATE_TIME)
        *ms = fc_date_ms(&parsed);
    else
        *ms = ((int64_t)day * DAY_MS) + (last ? DAY_MS - 1 : 0);
    return true;
}

enum fc_desc_validity fc_desc_period_state(const char *from, const char *until, uint64_t now_ms)
{
    int64_t ms;
    if (fc_desc_moment(until, true, &ms) && ms < (int64_t)now_ms)
        return FC_VALIDITY_EXPIRED;
    if (fc_desc_moment(from, false, &ms) && ms > (int64_t)now_ms)
        return FC_VALIDITY_NOT_YET;
    return FC_VALIDITY_CURRENT;
}

enum fc_desc_validity fc_desc_certificate_state(const struct fc_desc_certificate *certificate,
                                                uint64_t now_ms)
{
    const int64_t today = (int64_t)(now_ms / DAY_MS);
    if (certificate->last_day < today)
        return FC_VALIDITY_EXPIRED;
    if (certificate->inactive)
        return FC_VALIDITY_INACTIVE;
    return certificate->first_day > today ? FC_VALIDITY_NOT_YET : FC_VALIDITY_CURRENT;
}

const char *fc_desc_validity_name(enum fc_desc_validity state)
{
    static const char *const names[] = {"current", "expired", "not_yet_valid", "inactive"};
    return names[state];
}

const char *fc_jurisdiction_role_name(enum fc_jurisdiction_role role)
{
    static const char *const names[] = {FC_JURISDICTION_ROLE_TABLE(NAME)};
    return names[role];
}

const char *fc_unread_fact_name(enum fc_unread_fact fact)
{
    static const char *const names[] = {nullptr, FC_UNREAD_FACT_TABLE(NAME)};
    return names[fact];
}

const char *fc_exit_term_name(enum fc_exit_term term)
{
    static const char *const names[] = {FC_EXIT_TERM_TABLE(NAME)};
    return names[term];
}

const char *fc_constraint_logic_name(enum fc_constraint_logic logic)
{
    static const char *const names[] = {nullptr, "and", "or", "xone"};
    return names[logic];
}
