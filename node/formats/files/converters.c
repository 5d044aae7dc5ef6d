/* The list of converters, more specific ones first. */
#include "node/formats/files/converter.h"

const struct fc_converter *const fc_converters[] = {
    NULL,
};
