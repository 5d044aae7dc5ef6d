#include "sim/report/assets.h"

struct fc_span fc_asset_page_css(void)
{
    static const uint8_t bytes[] = {
#embed "../assets/page.css"
    };
    return fc_span(bytes, sizeof bytes);
}

struct fc_span fc_asset_page_html(void)
{
    static const uint8_t bytes[] = {
#embed "../assets/page.html"
    };
    return fc_span(bytes, sizeof bytes);
}

struct fc_span fc_asset_echarts(void)
{
    static const uint8_t bytes[] = {
#embed "../assets/echarts.min.js"
    };
    return fc_span(bytes, sizeof bytes);
}

struct fc_span fc_asset_europe(void)
{
    static const uint8_t bytes[] = {
#embed "../assets/europe.json"
    };
    return fc_span(bytes, sizeof bytes);
}

struct fc_span fc_asset_scripts(void)
{
    static const uint8_t bytes[] = {
#embed "../assets/data.js" suffix(,)
#embed "../assets/plots.js" suffix(,)
#embed "../assets/run.js" suffix(,)
#embed "../assets/freshness.js" suffix(,)
#embed "../assets/cables.js" suffix(,)
#embed "../assets/periods.js" suffix(,)
#embed "../assets/map.js" suffix(,)
#embed "../assets/sweep.js" suffix(,)
#embed "../assets/page.js" suffix(,)
    };
    return fc_span(bytes, sizeof bytes);
}
