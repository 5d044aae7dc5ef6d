#include "store/util/dictionary.h"

struct fc_span fc_dictionary_1(void)
{
    static const uint8_t bytes[] = {
#embed "dictionary_1.zdict"
    };
    return fc_span(bytes, sizeof bytes);
}
