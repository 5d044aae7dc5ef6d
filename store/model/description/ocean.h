/* What Ocean Protocol's indexer adds to an asset: its state and its prices. Older indexers put them
 * into the asset itself, and newer ones into its "indexedMetadata". */
#ifndef FC_STORE_MODEL_DESCRIPTION_OCEAN_H
#define FC_STORE_MODEL_DESCRIPTION_OCEAN_H

#include "store/model/description/describer.h"

/* Returns why the asset is no longer current, or NULL if it still is. */
const struct fc_code *fc_ocean_lifecycle(const struct fc_stmt_node *asset);

/* The prices of the main subject's services, as a list of struct fc_charge that have only an
 * amount and a currency. An older indexer's single price is read like any offer's. */
struct fc_desc_list fc_ocean_service_prices(struct fc_describer *describer);

#endif
