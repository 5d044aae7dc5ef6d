#include "store/model/description/datasets/openness.h"

bool fc_openness_has_unlicensed_file(const struct fc_description *about)
{
    if (about->own_licenses.count > 0)
        return false;
    for (uint32_t i = 0; i < about->distribution_count; i++)
        if (!about->distributions[i].service && about->distributions[i].licenses.count == 0)
            return true;
    return false;
}

enum fc_openness fc_openness_of(const struct fc_description *about)
{
    if (about->licenses.count == 0)
        return FC_OPENNESS_UNKNOWN;
    uint32_t open_count = 0;
    for (uint32_t i = 0; i < about->licenses.count; i++)
        if (about->licenses.items[i].code && about->licenses.items[i].code->open)
            open_count++;

    /* A file without any licence is not open, whatever the other files are. */
    if (open_count == about->licenses.count && !fc_openness_has_unlicensed_file(about))
        return FC_OPENNESS_OPEN;
    return open_count > 0 ? FC_OPENNESS_PARTLY : FC_OPENNESS_CLOSED;
}
