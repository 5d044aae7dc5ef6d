#include "node/http/v1/openapi.h"

struct fc_span fc_openapi(void)
{
    static const uint8_t bytes[] = {
#embed FC_OPENAPI
    };
    return fc_span(bytes, sizeof bytes);
}
