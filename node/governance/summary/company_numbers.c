#include "node/governance/summary/company_numbers.h"

#include "store/util/ascii.h"

enum { SIREN_LENGTH = 9, LEI_LENGTH = 20, UEI_LENGTH = 12 };

static const char *const wrong_check_digit = "its check digit is wrong";

/* The Luhn algorithm. */
static const char *siren_flaw(struct fc_span text)
{
    unsigned sum = 0;
    if (text.len != SIREN_LENGTH || !fc_span_is_made_of(text, "0123456789"))
        return "a SIREN has 9 digits";
    for (size_t i = 0; i < text.len; i++) {
        const unsigned digit = (unsigned)(text.data[i] - '0') << (i % 2);
        sum += (digit / 10) + (digit % 10);
    }
    return sum % 10 == 0 ? nullptr : wrong_check_digit;
}

/* ISO 7064, MOD 97-10. */
static const char *lei_flaw(struct fc_span text)
{
    unsigned rest = 0;
    if (text.len != LEI_LENGTH)
        return "an LEI has 20 characters";
    for (size_t i = 0; i < text.len; i++) {
        const unsigned c = text.data[i];
        if (fc_ascii_digit(text.data[i]))
            rest = ((rest * 10) + c - '0') % 97;
        else
            rest = ((rest * 100) + c - 'A' + 10) % 97;
    }
    return rest == 1 ? nullptr : wrong_check_digit;
}

static const char *uei_flaw(struct fc_span text)
{
    if (text.len == UEI_LENGTH && fc_span_is_made_of(text, "0123456789ABCDEFGHJKLMNPQRSTUVWXYZ"))
        return nullptr;
    return "a UEI has 12 characters, and no I or O";
}

const char *fc_company_number_flaw(struct fc_span number)
{
    const struct fc_span kind = fc_span_take(&number, ':');
    if (fc_span_eq(kind, fc_span_str("siren")))
        return siren_flaw(number);
    if (fc_span_eq(kind, fc_span_str("lei")))
        return lei_flaw(number);
    return fc_span_eq(kind, fc_span_str("uei")) ? uei_flaw(number) : nullptr;
}
