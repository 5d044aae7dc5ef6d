# The program fedcat-sim: the same protocol code under a virtual clock and network.
file(GLOB sources CONFIGURE_DEPENDS */*.c run/*/*.c)
# The scenarios that come with the program: within it, and as files to start one's own from.
file(GLOB scenarios CONFIGURE_DEPENDS scenarios/*.yaml)
fc_embed_texts(scenario/shipped.c scenarios/*.yaml)
install(FILES ${scenarios} DESTINATION ${CMAKE_INSTALL_DATADIR}/fedcat/scenarios COMPONENT sim)
# The shipped modules are compiled in; their sources and header are installed to build one's own.
file(GLOB protocols CONFIGURE_DEPENDS protocols/*.c)
foreach(protocol ${protocols})
    get_filename_component(name ${protocol} NAME_WE)
    set_property(SOURCE ${protocol} PROPERTY COMPILE_DEFINITIONS fedcat_module=fc_protocol_${name})
endforeach()
install(FILES ${protocols} DESTINATION ${CMAKE_INSTALL_DATADIR}/fedcat/modules COMPONENT sim)
install(FILES protocols/fedcat_module.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT sim)
# The core's tests run it in fc_world, so that links no more than the core.
file(GLOB world_sources CONFIGURE_DEPENDS world/*.c light/*.c network/*.c)
list(REMOVE_ITEM sources ${world_sources})
add_library(fc_world STATIC ${world_sources})
target_link_libraries(fc_world PUBLIC fc_core fc_verify PRIVATE fc_lmdb m)
add_library(fc_sim STATIC ${sources})
if(FEDCAT_SANITIZE AND NOT FEDCAT_FUZZ) # optimising it would take longer than the tests spend in it
    target_compile_options(fc_sim PRIVATE -O0)
endif()
# Fused multiply-add would make traces differ between processors: see network/distributions.h.
target_compile_options(fc_world PRIVATE -ffp-contract=off)
target_compile_options(fc_sim PRIVATE -ffp-contract=off)
target_link_libraries(fc_sim PUBLIC fc_world fc_store fc_config PRIVATE ${CMAKE_DL_LIBS} fc_lmdb
                      PkgConfig::IGRAPH m PkgConfig::JANSSON PkgConfig::EXPAT)
target_link_libraries(fc_sim PRIVATE fc_json PkgConfig::ARCHIVE)
add_custom_target(fc_sim_commit BYPRODUCTS commit.c VERBATIM
                  COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR}
                          -DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/commit.c
                          -P ${CMAKE_CURRENT_SOURCE_DIR}/commit.cmake
                  COMMENT "Generating the commit of fedcat-sim")
add_executable(fedcat-sim main.c ${CMAKE_CURRENT_BINARY_DIR}/commit.c)
add_dependencies(fedcat-sim fc_sim_commit)
target_link_libraries(fedcat-sim PRIVATE fc_sim)
if(NOT FEDCAT_SANITIZE) # which has an allocator of its own
    target_link_libraries(fedcat-sim PRIVATE PkgConfig::JEMALLOC)
endif()
set_target_properties(fedcat-sim PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
install(FILES completion.bash DESTINATION share/bash-completion/completions RENAME fedcat-sim COMPONENT sim)
file(GLOB asset_licences assets/LICENSE.* assets/NOTICE.* assets/README.md)
install(FILES ${asset_licences} DESTINATION share/doc/fedcat-sim/assets COMPONENT sim)
install(TARGETS fedcat-sim RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT sim)
