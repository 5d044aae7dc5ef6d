/* Dialects are formats that are recognised by the shape of a document
 * (store/model/description/subject.c), and not by a namespace. A dialect's table applies only to
 * documents in that format.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. FC_PROP_SECTION marks a nested object whose members count as
 * those of the asset itself. */
#include "store/model/vocabulary/tables.h"

/* Assets of Ocean Protocol and Pontus-X (DDO 4 and 5). */
static const struct fc_vocabulary_row ocean_properties[] = {
    {FC_PROP_SECTION, "metadata stats"},
    {FC_PROP_OWNER, "copyrightHolder"},
    {FC_PROP_SERVICE, "services"},
    {FC_PROP_CURRENCY, "tokenSymbol"},
    {FC_PROP_IGNORED, "version files nft datatokens event purgatory credentials indexedMetadata "
                      "container consumerParameters compute"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_ocean = {
    .title = "Ocean Protocol and Pontus-X",
    .namespaces = "",
    .properties = ocean_properties,
};

/* An asset has its Gaia-X description in a node of its own, and its format and place in another. */
static const struct fc_vocabulary_row envited_x_properties[] = {
    {FC_PROP_SECTION, "hasServiceOffering hasResourceDescription hasDataResource "
                      "hasSoftwareResource hasCodeArtifact hasDataResourceExtension "
                      "hasDomainSpecification hasGeoreference"},
    {FC_PROP_PLACE, "hasProjectLocation"},
    {FC_PROP_FORMAT, "hasFormat"},
    {FC_PROP_LABEL, "formatType"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_envited_x = {
    .title = "ENVITED-X",
    .namespaces = "",
    .properties = envited_x_properties,
};
