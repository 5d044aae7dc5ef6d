/* Namespace IRIs for Linked Data Event Streams. */
#ifndef FC_NODE_FORMATS_DCAT_AP_LDES_NAMES_H
#define FC_NODE_FORMATS_DCAT_AP_LDES_NAMES_H

#define FC_LDES "https://w3id.org/ldes#"
#define FC_TREE "https://w3id.org/tree#"
#define FC_AS   "https://www.w3.org/ns/activitystreams#"

#endif
