#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "store/model/codes/bbox.h"
#include "store/model/codes/codes.h"

#define EPSG "http://www.opengis.net/def/crs/EPSG/0/"
#define BOX  "4.5 50 6 52.25"

static const char *const rows[][2] = {
    {BOX, "POLYGON((4.5 50, 6 50, 6 52.25, 4.5 52.25, 4.5 50))"},
    {BOX, "\n multipolygon Z (((4.5 50 900,6 50 1e3)),((6 5.225E1 0)))"},
    {BOX, "GEOMETRYCOLLECTION(POINT(6 50), POINT(4.5 52.25))"},
    {BOX, "<" EPSG "4326> LINESTRING(50 4.5, 52.25 6)"},
    {BOX, "<http://www.opengis.net/def/crs/OGC/1.3/CRS84> LINESTRING(4.5 50, 6 52.25)"},
    {BOX, "SRID=4326;LINESTRING(4.5 50, 6 52.25)"},
    {BOX, "ENVELOPE(4.5, 6, 52.25, 50)"},
    {BOX, "{\"coordinates\": [[[4.5, 50, 300], [6, 52.25, 300]]], \"type\": \"Polygon\"}"},
    {BOX, "{\"type\":\"Feature\",\"bbox\":[4.5,50,0,6,52.25,10]}"},
    {BOX, "<gml:Envelope srsName=\"" EPSG "4258\"><gml:lowerCorner>50 4.5</gml:lowerCorner>"
          "<gml:upperCorner>52.25 6</gml:upperCorner></gml:Envelope>"},
    {BOX, "<LinearRing><posList srsDimension='3'>4.5 50 1 6 52.25 1</posList></LinearRing>"},
    {BOX, "50 4.5 52.25 6"},
    {BOX, "50,4.5 52.25,6"},
    {"-3.7 40.4 -3.7 40.4", "POINT(-3.7 40.4)"},
    {"177 -20 -178 -16", "-20 177 -16 -178"},
    {"177 -20 -178 -16", "{\"bbox\": [177, -20, -178, -16]}"},
    {"172 -20 -170 -10", "POLYGON((172 -20,-170 -20,-170 -10,172 -10,172 -20))"},
    {"172 -20 -170 -10", "MULTIPOLYGON(((172 -20,180 -20,180 -10,172 -20)),"
                         "((-180 -20,-170 -20,-170 -10,-180 -20)))"},
    {"172 -20 -170 -10", "BOX(172 -20,190 -10)"},
    {"-170 -20 172 -10", "POLYGON((172 -20,172 -10,-170 -10,-170 -20,172 -20))"},
    {"-180 -90 180 90", "POLYGON((180 -90,-180 -90,-180 90,180 90,180 -90))"},
    {"-180 -90 180 90", "ENVELOPE(0, 360, 90, -90)"},
    {"-180 -90 180 90", "BOX(-180.25 -90.25,180.25 90.25)"},
    {"none", "<" EPSG "25832> POINT(5 50)"},
    {"none", "{\"crs\":{\"properties\":{\"name\":\"EPSG:3857\"}},\"coordinates\":[5,50]}"},
    {"none", "POINT(500000 5700000)"},
    {"none", "POINT(1e999 0)"},
    {"none", "POLYGON((1 2, 3))"},
    {"none", "POLYGON EMPTY"},
    {"none", "Paris (75 1)"},
    {"none", "2019-2020"},
    {"none", "50 4 52"},
};

static void geometries_have_a_bounding_box(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_bbox box;
        char found[128] = "none";
        if (fc_bbox_parse(fc_span_str(rows[i][1]), &box)) {
            (void)snprintf(found, sizeof found, "%g %g %g %g", box.west, box.south, box.east,
                           box.north);
        }
        if (strcmp(found, rows[i][0]) != 0)
            fail_msg("%s: %s", rows[i][1], found);
    }
}

static void each_part_has_its_own_box(void **state)
{
    static const char *const texts[] = {
        "MULTIPOLYGON(((1 2,3 2,3 4,1 2),(2 2.5,2.5 2.5,2.5 3,2 2.5)),((50 -20,51 -20,51 -19,50 "
        "-20)))",
        "GEOMETRYCOLLECTION(LINESTRING(1 2,3 4),LINESTRING(50 -20,51 -19))",
        "{\"bbox\":[1,-20,51,4],\"coordinates\":[[[1,2],[3,4]],[[50,-20],[51,-19]]]}",
        "<MultiSurface><posList>1 2 3 2 3 4 1 2</posList>"
        "<posList>50 -20 51 -20 51 -19 50 -20</posList></MultiSurface>"};
    static const struct fc_bbox expected[] = {{1, 2, 3, 4}, {50, -20, 51, -19}};
    struct fc_bbox parts[2];
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_int_equal(fc_bbox_parts(fc_span_str(texts[i]), parts, 2), 2);
        assert_memory_equal(parts, expected, sizeof parts);
    }
    assert_int_equal(fc_bbox_parts(fc_span_str("MULTIPOINT(1 2,3 4,5 6)"), parts, 2), 3);
}

static void truncated_geometries_give_degrees_or_nothing(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        for (size_t len = 1; len < strlen(rows[i][1]); len++) {
            struct fc_bbox box;
            char *text = malloc(len); /* without a NUL, for the sanitizers */
            assert_non_null(text);
            memcpy(text, rows[i][1], len);
            if (fc_bbox_parse(fc_span(text, len), &box))
                assert_true(-90 <= box.south && box.south <= box.north && box.north <= 90);
            free(text);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(geometries_have_a_bounding_box),
        cmocka_unit_test(each_part_has_its_own_box),
        cmocka_unit_test(truncated_geometries_give_degrees_or_nothing),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
