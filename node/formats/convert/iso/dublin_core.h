/* The part of csw:Record's mapping that other Dublin Core records need too. */
#ifndef FC_NODE_FORMATS_CONVERT_ISO_DUBLIN_CORE_H
#define FC_NODE_FORMATS_CONVERT_ISO_DUBLIN_CORE_H

#include "node/formats/convert/xml_map/xml_map.h"

/* A rule callback that adds an ows:BoundingBox as dct:spatial. It does not use the map's `ctx`. */
fc_xml_callback fc_iso_map_corners;

#endif
