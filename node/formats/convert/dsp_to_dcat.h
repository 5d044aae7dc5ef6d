/* Conversion of a connector's catalogue response to DCAT statements. Ids are kept as described in
 * node/formats/dsp/upstream_ids.h. The provider is added to every dataset, since each becomes a
 * separate entry. */
#ifndef FC_NODE_FORMATS_CONVERT_DSP_TO_DCAT_H
#define FC_NODE_FORMATS_CONVERT_DSP_TO_DCAT_H

#include "node/formats/convert/converter.h"

/* Adds a Dataspace Protocol Catalog of any version, with its nested catalogues; datasets that were
 * already added are skipped. `connector` is the URL that qualifies ids which are not IRIs. `name`
 * and the errors are as for fc_catalogue_add. Returns FC_E_FORMAT, with a message in `error`, if
 * the response is not a catalogue. */
enum fc_err fc_dsp_to_dcat_read(struct fc_catalogue *catalogue, const char *name,
                                const char *connector, struct fc_span response,
                                struct fc_error *error);

/* Whether the text is such a response, whole: a catalogue with a participantId or with one of the
 * protocol's contexts. */
bool fc_dsp_to_dcat_detect(struct fc_span text);

/* Like fc_dsp_to_dcat_read, for a response that was saved in a file. Ids that are not IRIs are
 * resolved against `file->base`. If that is NULL, they are qualified with the endpoint of the
 * catalogue's or the dataset's service. */
enum fc_err fc_dsp_to_dcat_read_saved(struct fc_catalogue *catalogue,
                                      const struct fc_catalogue_file *file, struct fc_error *error);

/* The endpoint of a service, expanded or as written; NULL if it has none. */
const char *fc_dsp_to_dcat_endpoint(const struct fc_json_value *service);

/* The length of a connector's URL without the trailing protocol version. */
size_t fc_dsp_to_dcat_connector_len(const char *address);

#endif
