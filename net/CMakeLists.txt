# fc_core decides what is authentic (threat-model.md): the protocol as a step function, and
# the replica. It links no parser of documents, no database and no network library.
file(GLOB sources CONFIGURE_DEPENDS */*.c)
list(FILTER sources EXCLUDE REGEX "/transport/")
add_library(fc_core STATIC ${sources})
target_link_libraries(fc_core PUBLIC fc_replica PRIVATE m)

file(GLOB transport_sources CONFIGURE_DEPENDS transport/*.c)
add_library(fc_transport STATIC ${transport_sources})
target_link_libraries(fc_transport PUBLIC fc_core PRIVATE fc_libzmq)
