/* Units for the axes of figures. */
#ifndef FC_SIM_STUDY_UNITS_H
#define FC_SIM_STUDY_UNITS_H

#include "store/util/bytes.h"

struct fc_axis_unit {
    double size;      /* in the base unit */
    const char *name; /* "" for plain numbers */
};

/* The unit that suits most of a measure's values; `base` is as in struct fc_measure_label. */
struct fc_axis_unit fc_unit_of_measure(const char *base, const double *values, uint32_t count);

/* Reads the values of a scenario key ("500 ms", "2s") as numbers in one unit. False if they are not
 * all quantities of one kind. */
bool fc_unit_read_values(const char *key, const char *const *texts, uint32_t count, double *out,
                         struct fc_axis_unit *unit);

#endif
