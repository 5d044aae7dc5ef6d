#include "store/util/json/strict.h"

#include "store/util/json/inside.h"
#include "store/util/json/syntax_error.h"
#include "store/util/pack.h"

static void parse_whole(struct fc_json_loader *loader)
{
    struct fc_json_parser *parser = &loader->parser;
    struct fc_json_view top;
    const uint8_t first = fc_json_parser_peek(parser);
    if (first != '{' && first != '[')
        (void)fc_json_parser_fail(parser, FC_JSON_EXPECTED_CONTAINER);
    else if (fc_json_loader_read(loader, &top) && fc_json_parser_peek(parser) != 0)
        (void)fc_json_parser_fail(parser, FC_JSON_EXPECTED_END);
}

enum fc_err fc_strict_check(struct fc_span text, struct fc_error *error)
{
    if (text.len == 0)
        text = fc_span_str("");
    fc_error_clear(error);
    if (!fc_utf8_valid(text))
        return fc_json_encoding_error(text, error);

    struct fc_arena arena = {};
    struct fc_json_loader loader = {
        .parser = {.at = text.data,
                   .end = text.data + text.len,
                   .arena = &arena,
                   .refuses_nul = true},
        .tree = FC_JSON_TREE_IN_PLACE,
        .duplicates = FC_JSON_REFUSE,
        .depth_max = FC_JSON_VALUE_DEPTH_MAX - 1, /* here, a scalar does not count as a level */
        .values_max = SIZE_MAX,
    };
    parse_whole(&loader);
    enum fc_err err = loader.parser.err;
    if (err == FC_E_JSON) {
        err = fc_json_syntax_error(&loader.parser, text, error);
    } else if (err == FC_E_BOUND) {
        fc_json_depth_error(&loader.parser, text, loader.depth_max, error);
        err = FC_E_JSON;
    }
    fc_arena_finish(&arena);
    return err;
}
