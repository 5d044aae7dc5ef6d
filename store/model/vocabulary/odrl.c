/* ODRL 2.2 (w3.org/TR/odrl-vocab), the vocabulary of usage policies.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. Namespaces are written without "http:" or "https:". */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row odrl_properties[] = {
    {FC_PROP_POLICY, "hasPolicy"},
    {FC_PROP_POLICY_ID, "uid"},
    {FC_PROP_PERMISSION, "permission"},
    {FC_PROP_PROHIBITION, "prohibition"},
    {FC_PROP_OBLIGATION, "obligation duty"},
    {FC_PROP_ACTION, "action"},
    {FC_PROP_CONSTRAINT, "constraint refinement and andSequence"},
    {FC_PROP_ANY_OF, "or"},
    {FC_PROP_ONE_OF, "xone"},
    {FC_PROP_LEFT_OPERAND, "leftOperand"},
    {FC_PROP_OPERATOR, "operator"},
    {FC_PROP_RIGHT_OPERAND, "rightOperand rightOperandReference"},
    {FC_PROP_UNIT, "unit"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_odrl = {
    .title = "ODRL",
    .namespaces = "//www.w3.org/ns/odrl/2/",
    .properties = odrl_properties,
};
