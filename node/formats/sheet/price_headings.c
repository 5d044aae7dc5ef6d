#include "node/formats/sheet/price_headings.h"

#include <stdio.h>
#include <strings.h>

enum { PARTS = 2 };

static const struct {
    const char *language, *part, *name; /* the name has the form "|Tax|" */
} headings[] = {
#include "price_headings.inc"
};

enum { HEADINGS = sizeof headings / sizeof headings[0] };
static_assert(HEADINGS == FC_HEADING_LANGUAGES * PARTS,
              "price_headings.txt must list every part in every language");

enum fc_price_part fc_price_heading_find(const char *text)
{
    char name[FC_HEADING_BYTES];
    (void)snprintf(name, sizeof name, "|%s|", text);
    for (size_t i = 0; i < HEADINGS; i++)
        if (strcasecmp(headings[i].name, name) == 0)
            return (enum fc_price_part)(FC_PRICE_PART_TAX + (i % PARTS));
    return FC_PRICE_PART_NONE;
}

char *fc_price_heading_write(enum fc_price_part part, int language, char out[FC_HEADING_BYTES])
{
    const char *name = headings[((size_t)language * PARTS) + part - FC_PRICE_PART_TAX].name + 1;
    (void)snprintf(out, FC_HEADING_BYTES, "%.*s", (int)strcspn(name, "|"), name);
    return out;
}
