#include "node/ingest/crawl/media_type.h"

#include <string.h>

#include "store/util/ascii.h"

enum { HEAD_BYTES = 1024 };

/* Unambiguous media types. Others ("text/plain", "application/octet-stream") are used for files of
 * any kind. */
static const struct {
    const char *type;
    enum fc_rdf_syntax syntax;
} types[] = {{"text/turtle", FC_RDF_TURTLE},
             {"application/x-turtle", FC_RDF_TURTLE},
             {"application/ld+json", FC_RDF_JSON_LD},
             {"application/rdf+xml", FC_RDF_XML},
             {"application/n-triples", FC_RDF_NTRIPLES},
             {"application/n-quads", FC_RDF_NQUADS},
             {"application/trig", FC_RDF_TRIG}};

enum fc_rdf_syntax fc_media_type_syntax(const char *type)
{
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
        if (strcmp(type, types[i].type) == 0)
            return types[i].syntax;
    return 0;
}

static struct fc_span skip_bom_and_blanks(struct fc_span body)
{
    if (body.len >= 3 && memcmp(body.data, "\xef\xbb\xbf", 3) == 0)
        body = fc_span(body.data + 3, body.len - 3);
    while (body.len > 0 && memchr(" \t\r\n", body.data[0], 4))
        body = fc_span(body.data + 1, body.len - 1);
    return body;
}

bool fc_media_is_html(const char *type, struct fc_span body)
{
    struct fc_span text = skip_bom_and_blanks(body);
    bool xhtml = fc_ascii_begins(text, "<?xml") &&
                 memmem(text.data, text.len < HEAD_BYTES ? text.len : HEAD_BYTES, "<html", 5);
    if (xhtml || fc_ascii_begins(text, "<!doctype html") || fc_ascii_begins(text, "<html"))
        return true;
    /* The media type decides only for markup that does not look like RDF/XML. */
    return strcmp(type, "text/html") == 0 && fc_ascii_begins(text, "<") &&
           !fc_ascii_begins(text, "<?xml") && !fc_ascii_begins(text, "<rdf:");
}

/* The content overrides a contradicting media type, which servers derive from the file extension.
 */
enum fc_rdf_syntax fc_media_detect_syntax(const char *type, const char *url, struct fc_span body)
{
    struct fc_span text = skip_bom_and_blanks(body);
    bool xml = fc_ascii_begins(text, "<?xml") || fc_ascii_begins(text, "<rdf:");
    bool json = fc_ascii_begins(text, "{") || fc_ascii_begins(text, "[");
    if (fc_media_is_html(type, body))
        return 0;
    if (xml)
        return FC_RDF_XML;
    enum fc_rdf_syntax syntax = fc_media_type_syntax(type);
    /* Trust the media type, unless it claims XML or JSON-LD and the content does not begin that
     * way. */
    if (syntax && syntax != FC_RDF_XML && (syntax != FC_RDF_JSON_LD || json))
        return syntax;
    return json ? FC_RDF_JSON_LD : fc_rdf_guess(url, body);
}
