#include <stdlib.h>

#include "sim/import/import.h"
#include "sim/topology/priv.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_edge_list(struct fc_topology *one)
{
    struct fc_topology two;
    struct fc_buf text = {0};
    for (uint32_t i = 0; i < one->node_count; i++) { /* an edge list does not keep these */
        one->sites[i].country[0] = 0;
        one->sites[i].placed = false;
        one->sites[i].hub = FC_TOPOLOGY_NONE;
    }
    if (fc_edge_list_write(one, &text, NULL) != FC_OK ||
        fc_import_bytes(fc_buf_span(&text), "again", NULL, 0, &two, NULL) != FC_OK)
        abort();
    struct fc_hash a = fc_topology_digest(one), b = fc_topology_digest(&two);
    if (!fc_hash_eq(&a, &b))
        abort();
    fc_topology_finish(&two);
    fc_buf_finish(&text);
}

/* Reads a topology in any format. Written as an edge list and read again, it is the same. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_topology topology;
    struct fc_topology_fault fault;
    if (fc_import_bytes(fc_span(data, size), "fuzz", NULL, 0, &topology, &fault) != FC_OK)
        return 0;
    if (!topology.whole)
        check_edge_list(&topology);
    fc_topology_finish(&topology);
    return 0;
}
