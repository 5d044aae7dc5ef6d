#include "sim/report/assets.h"

/* The build names the directory, so that the build directory may be anywhere. */
#define PART(file) ".incbin \"" FC_ASSETS "/" file "\"\n"
#define ASSET(name, parts)                                                                         \
    __asm__(".pushsection .rodata\n"                                                               \
            "fc_asset_" #name "_first:\n"                                                          \
            parts                                                                                  \
            "fc_asset_" #name "_last:\n"                                                           \
            ".byte 0\n"                                                                            \
            ".popsection\n"                                                                        \
            ".globl fc_asset_" #name "_first\n"                                                    \
            ".globl fc_asset_" #name "_last\n");                                                   \
    extern const uint8_t fc_asset_##name##_first[];                                                \
    extern const uint8_t fc_asset_##name##_last[];                                                 \
    struct fc_span fc_asset_##name(void)                                                           \
    {                                                                                              \
        return fc_span(fc_asset_##name##_first,                                                    \
                       (size_t)(fc_asset_##name##_last - fc_asset_##name##_first));                \
    }

ASSET(page_css, PART("page.css"))
ASSET(page_html, PART("page.html"))
ASSET(echarts, PART("echarts.min.js"))
ASSET(europe, PART("europe.json"))
ASSET(scripts, PART("data.js") PART("plots.js") PART("run.js") PART("freshness.js")
                   PART("cables.js") PART("periods.js") PART("map.js") PART("sweep.js") PART("page.js"))
