/* Linked with all of fc_core: fails if that loads a library for parsing or searching documents. */
#include <link.h>
#include <stdio.h>
#include <string.h>

static int is_foreign(struct dl_phdr_info *library, size_t size, void *ctx)
{
    static const char *const names[] = {"libicu",     "libexpat",    "libstemmer",
                                        "libjansson", "libutf8proc", "libroaring"};
    (void)size;
    (void)ctx;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (strstr(library->dlpi_name, names[i]))
            return printf("the core links %s\n", library->dlpi_name);
    return 0;
}

int main(void)
{
    return dl_iterate_phdr(is_foreign, nullptr) != 0;
}
