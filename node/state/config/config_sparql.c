#include "node/state/config/config_sparql.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/strict.h"
#include "store/util/url.h"

/* An array initialiser with the addresses of all text members. */
#define TEXTS(s)                                                                                   \
    {&(s)->update,        &(s)->query,      &(s)->graph_store, &(s)->user,                         \
     &(s)->password_file, &(s)->token_file, &(s)->graph_prefix}
enum { TEXT_COUNT = 7 };

const char *fc_config_sparql_problem(const struct fc_config_sparql *sparql)
{
    if ((sparql->update != nullptr) == (sparql->graph_store != nullptr))
        return "sparql needs exactly one of update and graph_store";
    if (sparql->query && !sparql->update)
        return "sparql.query is used only with sparql.update; remove it";
    if ((sparql->user != nullptr) != (sparql->password_file != nullptr))
        return "sparql.user and sparql.password_file go together; set both or neither";
    if (sparql->user && sparql->token_file)
        return "sparql takes either user and password_file, or token_file";
    return nullptr;
}

bool fc_config_sparql_normalise_prefix(const char *text, char out[FC_CONFIG_GRAPH_PREFIX_BYTES + 1])
{
    struct fc_buf iri_buf = {};
    /* After "https://host:", a graph's name would be read as a port, so add a slash. */
    const bool ends_in_host =
        fc_url_split(fc_span_str(text)).authority.len > 0 && !*fc_url_path(text);
    const int len = snprintf(out, FC_CONFIG_GRAPH_PREFIX_BYTES + 1, "%s%s",
                             (const char *)fc_iri_strict(fc_span_str(text), &iri_buf).data,
                             ends_in_host ? "/" : "");
    fc_buf_finish(&iri_buf);
    return len <= FC_CONFIG_GRAPH_PREFIX_BYTES;
}

bool fc_config_sparql_prefix_is_valid(const char *text)
{
    char prefix[FC_CONFIG_GRAPH_PREFIX_BYTES + 1];
    return fc_rdf_iri_ok(fc_span_str(text)) && strchr(":/", text[strlen(text) - 1]) &&
           fc_config_sparql_normalise_prefix(text, prefix);
}

bool fc_config_sparql_equal(const struct fc_config_sparql *a, const struct fc_config_sparql *b)
{
    char *const *a_texts[TEXT_COUNT] = TEXTS(a);
    char *const *b_texts[TEXT_COUNT] = TEXTS(b);
    for (unsigned i = 0; i < TEXT_COUNT; i++)
        if (strcmp(*a_texts[i] ? *a_texts[i] : "", *b_texts[i] ? *b_texts[i] : "") != 0)
            return false;
    return a->allow_private == b->allow_private;
}

enum fc_err fc_config_sparql_copy(const struct fc_config_sparql *from, struct fc_config_sparql *to)
{
    char **texts[TEXT_COUNT] = TEXTS(to);
    enum fc_err err = FC_OK;
    *to = *from;
    for (unsigned i = 0; i < TEXT_COUNT; i++) {
        if (*texts[i]) {
            *texts[i] = strdup(*texts[i]);
            err = *texts[i] ? err : FC_E_NOMEM;
        }
    }
    return err;
}

void fc_config_sparql_finish(struct fc_config_sparql *sparql)
{
    char **texts[TEXT_COUNT] = TEXTS(sparql);
    for (unsigned i = 0; i < TEXT_COUNT; i++)
        free(*texts[i]);
    *sparql = (struct fc_config_sparql){};
}
