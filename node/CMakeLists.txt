# The program fedcat. Everything but its main is a library, so that tests reach it.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
list(FILTER sources EXCLUDE REGEX "/node/(main|http/v1/compile)\\.c$")
add_library(fc_node STATIC ${sources})
if((FEDCAT_SANITIZE OR FEDCAT_TSAN) AND NOT FEDCAT_FUZZ)
    # Optimising these would take longer than the tests spend in them.
    list(FILTER sources EXCLUDE REGEX "/node/formats/")
    set_source_files_properties(${sources} PROPERTIES COMPILE_OPTIONS -O0)
endif()
# The description of the API, with its shared parts copied to where they are used.
add_executable(fc-openapi http/v1/compile.c)
target_link_libraries(fc-openapi PRIVATE fc_json)
set(openapi_source ${CMAKE_CURRENT_SOURCE_DIR}/http/v1/openapi.json)
set(openapi ${CMAKE_CURRENT_BINARY_DIR}/openapi.json)
add_custom_command(OUTPUT ${openapi} COMMAND fc-openapi ${openapi_source} ${openapi}
                   DEPENDS fc-openapi ${openapi_source} VERBATIM)
set_source_files_properties(http/v1/openapi.c PROPERTIES OBJECT_DEPENDS ${openapi}
                            COMPILE_DEFINITIONS FC_OPENAPI="${openapi}")
fc_compile_tables(formats/convert/iso/mapping.c inspire_themes)
fc_compile_tables(formats/sheet/headings.c headings attribute_headings)
fc_compile_tables(formats/sheet/machine_headings.c machine_headings)
fc_compile_tables(formats/sheet/price_headings.c price_headings)
fc_compile_tables(formats/sheet/translation.c code_names)
fc_compile_tables(formats/sheet/words/service_words.c service_words)
fc_compile_tables(formats/sheet/words/price_words.c price_words)
fc_compile_tables(formats/sentence/lexicon.c sentence_words number_words common_words place_words)
fc_compile_tables(formats/table/number_format.c locale_currencies)
fc_compile_tables(formats/table/formula.c total_labels)
fc_compile_tables(formats/register/words.c register_words)
fc_embed_texts(formats/lists/mappings.c formats/lists/mappings/*.jq)
# The page, as files within the program.
file(GLOB_RECURSE web CONFIGURE_DEPENDS web/*)
set(europe ${PROJECT_SOURCE_DIR}/sim/assets/europe.json)
set(web_out ${CMAKE_CURRENT_BINARY_DIR}/web)
add_custom_command(
    OUTPUT ${web_out}/web_assets.inc ${web_out}/web_version.inc ${web_out}/index.html
    COMMAND ${CMAKE_COMMAND} -D WEB=${CMAKE_CURRENT_SOURCE_DIR}/web -D EUROPE=${europe}
            -D OUT=${web_out} -P ${CMAKE_CURRENT_SOURCE_DIR}/web_assets.cmake
    DEPENDS ${web} ${europe} web_assets.cmake
    VERBATIM)
add_custom_target(fc_web DEPENDS ${web_out}/web_assets.inc)
add_dependencies(fc_node fc_web)
set_source_files_properties(control/i18n/files.c http/page/assets.c PROPERTIES
    OBJECT_DEPENDS "${web_out}/web_assets.inc;${web_out}/web_version.inc;${web_out}/index.html"
    COMPILE_DEFINITIONS "FC_WEB_FILES=\"${web_out}/web_assets.inc\";FC_WEB_VERSION_FILE=\"${web_out}/web_version.inc\"")
foreach(package idiomorph noble-hashes noble-ed25519)
    install(FILES web/vendor/${package}/LICENSE DESTINATION share/doc/fedcat/web
            RENAME LICENSE.${package} COMPONENT node)
endforeach()
install(FILES web/names/LICENSE DESTINATION share/doc/fedcat/web RENAME LICENSE.unicode-cldr
        COMPONENT node)
install(FILES web/README.md ${PROJECT_SOURCE_DIR}/sim/assets/LICENSE.world-atlas
        DESTINATION share/doc/fedcat/web COMPONENT node)
target_link_libraries(fc_node PUBLIC fc_core fc_transport fc_scrub fc_lmdb fc_search fc_rdf fc_store fc_config
                      PRIVATE PkgConfig::SODIUM PkgConfig::ZLIB PkgConfig::CRYPTO PkgConfig::EXPAT
                              fc_libarchive fc_libcurl fc_libczmq fc_libgnutls fc_libmicrohttpd
                              fc_libsystemd fc_libuchardet fc_libzmq resolv m)
list(JOIN lazy_libraries "\",\"" sonames)
set_source_files_properties(daemon/loop/start.c PROPERTIES
                            COMPILE_DEFINITIONS FC_LAZY_LIBRARIES="${sonames}")
add_executable(fedcat main.c)
target_link_libraries(fedcat PRIVATE fc_node)
set_target_properties(fedcat PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
install(TARGETS fedcat RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT node)
