/* Units for the axes of figures. */
#ifndef FC_SIM_STUDY_UNITS_H
#define FC_SIM_STUDY_UNITS_H

#include "store/util/bytes.h"

struct fc_axis_unit {
    double size;      /* how many base units it is: 1000 for "ms", if values are in microseconds */
    const char *name; /* "" for plain numbers */
};

/* Returns the unit that suits most of a measure's values. `base` is the unit that they are in:
 * "us", "B", or "share" for a fraction of 1. Anything else means plain numbers. */
struct fc_axis_unit fc_unit_of_measure(const char *base, const double *values, uint32_t count);

/* Reads the values of a scenario key ("500 ms", "2s") as numbers in one unit. False if they are not
 * all quantities of one kind. */
bool fc_unit_read_values(const char *key, const char *const *texts, uint32_t count, double *out,
                         struct fc_axis_unit *unit);

#endif
