/* DCMI Metadata Terms and the fifteen elements (dublincore.org/specifications/dublin-core).
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. The values of FC_PROP_OTHER are searched but not shown, and
 * those of FC_PROP_IGNORED are not even searched. Namespaces are written without "http:" or
 * "https:". */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row dublin_core_properties[] = {
    {FC_PROP_TITLE, "title"},
    {FC_PROP_ALTERNATIVE_TITLE, "alternative"},
    {FC_PROP_DESCRIPTION, "description abstract"},
    {FC_PROP_THEME, "subject"},
    {FC_PROP_IDENTIFIER, "identifier"},
    {FC_PROP_SOURCE, "source"},
    {FC_PROP_LANGUAGE, "language"},
    {FC_PROP_PUBLISHER, "publisher"},
    {FC_PROP_OWNER, "rightsHolder"},
    {FC_PROP_CREATOR, "creator"},
    {FC_PROP_FORMAT, "format"},
    {FC_PROP_LICENSE, "license"},
    {FC_PROP_NATURE, "type"},
    {FC_PROP_RIGHTS, "rights"},
    {FC_PROP_ACCESS_RIGHTS, "accessRights"},
    {FC_PROP_STANDARD, "conformsTo"},
    {FC_PROP_AUDIENCE, "audience"},
    {FC_PROP_PLACE, "spatial coverage"},
    {FC_PROP_PERIOD, "temporal"},
    {FC_PROP_FREQUENCY, "accrualPeriodicity"},
    {FC_PROP_ISSUED, "issued"},
    {FC_PROP_RELEASED, "available created date"},
    {FC_PROP_MODIFIED, "modified"},
    {FC_PROP_VALIDITY, "valid"},
    {FC_PROP_OTHER, "accrualMethod accrualPolicy bibliographicCitation contributor "
                    "dateAccepted dateCopyrighted dateSubmitted educationLevel extent "
                    "hasFormat hasPart hasVersion instructionalMethod isFormatOf "
                    "isPartOf isReferencedBy isReplacedBy isRequiredBy isVersionOf "
                    "mediator medium provenance references relation replaces requires "
                    "tableOfContents"},
    {0},
};

static const struct fc_vocabulary_row dublin_core_classes[] = {
    {FC_CLASS_PARTICIPANT, "Agent"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_dublin_core = {
    .title = "Dublin Core",
    .namespaces = "//purl.org/dc/terms/ //purl.org/dc/elements/1.1/",
    .properties = dublin_core_properties,
    .classes = dublin_core_classes,
    .complete = true, /* all its names are listed, so any other is a misspelling */
};
