/* Any text as a number format's code, applied to numbers of every sign and size. */
#include <math.h>
#include <stdlib.h>

#include "node/formats/table/number_format.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const double values[] = {0, 1, -1, 0.9995, 2000, 123456789, 1e-300, -1e308, NAN};
    struct fc_format_section section;
    struct fc_shown shown;
    char *code = strndup(size > 0 ? (const char *)data : "", size), *end;
    if (!code)
        abort();
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++) {
        fc_number_format_show(code, values[i], i % 2 ? "CAD" : "", &shown);
        if (shown.kind != FC_SHOWN_AS_NUMBER)
            continue;
        (void)strtod(shown.number, &end);
        if (end == shown.number || *end ||
            !strstr(shown.text, shown.number + (shown.number[0] == '-')))
            abort();
    }
    (void)fc_number_format_changes_text(code, &section);
    free(code);
    return 0;
}
