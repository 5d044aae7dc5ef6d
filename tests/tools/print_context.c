/* Prints the program's own copy of a published JSON-LD context, for tests that have no other.
 *   print_context URL */
#include <stdio.h>

#include "store/rdf/contexts/built_in.h"

int main(int argc, char **argv)
{
    struct fc_buf text = {};
    bool printed = argc == 2 &&
                   fc_contexts_find_built_in(fc_span_str(argv[1]), false, &text) == FC_OK &&
                   fwrite(text.data, 1, text.len, stdout) == text.len;
    fc_buf_finish(&text);
    return printed ? 0 : 1;
}
