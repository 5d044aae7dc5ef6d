#include "store/util/text/iso639.h"

#include <stdlib.h>
#include <strings.h>

/* Sorted by the three-letter code. */
static const struct fc_iso639 languages[] = {
#include "iso639.inc"
};

enum { LANGUAGES = sizeof languages / sizeof languages[0] };

static int compare(const void *alpha3, const void *row)
{
    return strcasecmp(alpha3, ((const struct fc_iso639 *)row)->alpha3);
}

const char *fc_iso639_alpha2(const char *alpha3)
{
    const struct fc_iso639 *row = bsearch(alpha3, languages, LANGUAGES, sizeof *row, compare);
    return row ? row->alpha2 : nullptr;
}

const struct fc_iso639 *fc_iso639_at(size_t number)
{
    return number < LANGUAGES ? &languages[number] : nullptr;
}
