# This folder mirrors the source tree; each test_*.c is one cmocka test with its own main(). They are
# linked into one program for each group, because linking hundreds takes longer than running them.
file(GLOB_RECURSE units CONFIGURE_DEPENDS test_*.c)
# These replace functions of a library, or take arguments, and so are programs of their own.
string(CONCAT alone "_(powercut|nomem|czmq)$|"
       "^test_(index_version|kv_mem|route_access|settings_reference|vectors|rdf_w3c)$")
set(concurrent test_call_queue test_index_readers test_reader test_thread_pool)
# Federations of a hundred nodes take ten times as long under sanitizers, and smaller tests cover the
# same lines.
set(large test_view_registry test_view_hyparview test_spread_world)

function(add_unit_program program group)
    add_executable(${program} ${ARGN})
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
    target_compile_options(${program} PRIVATE -O0) # halves the time to compile
    # The core's tests link only the core. Some of them are a ZeroMQ peer themselves.
    target_link_libraries(${program} PRIVATE $<$<STREQUAL:${group},core>:PkgConfig::ZMQ>
                          $<IF:$<STREQUAL:${group},core>,fc_test_helpers,fc_test_support>)
endfunction()

foreach(source ${units})
    get_filename_component(name ${source} NAME_WE)
    file(RELATIVE_PATH path ${CMAKE_CURRENT_SOURCE_DIR} ${source})
    string(REGEX MATCH "^[a-z]+" group ${path})
    if(path MATCHES "^(net|store/(kv|core))/")
        set(group core)
    endif()
    if((FEDCAT_TSAN AND NOT name IN_LIST concurrent) OR (FEDCAT_SANITIZE AND name IN_LIST large))
        continue()
    endif()
    # CI runs a test once, with the sanitizers, unless it does less there or must also pass without
    # the public data. Those that it also runs without sanitizers get a program of their own in that
    # build, so that the others need not be compiled.
    file(STRINGS ${source} differs REGEX "SANITIZED|support/data[.]h")
    set(labels ${unit_labels})
    set(program unit_${group})
    if(NOT FEDCAT_SANITIZE AND NOT FEDCAT_TSAN AND
       (differs OR name IN_LIST large OR name STREQUAL test_run))
        set(labels "")
        set(program unit_${group}_plain)
    elseif(name STREQUAL test_run) # means over many simulations; sim_check runs the same code
        set(labels nightly)
    endif()
    if(name MATCHES "${alone}")
        add_unit_program(${name} ${group} ${source})
        fc_add_test(${name} COMMAND ${name} LABELS ${labels})
    else()
        if(NOT TARGET ${program})
            add_unit_program(${program} ${group} main.c)
            target_compile_definitions(${program} PRIVATE
                                       UNIT_TESTS="${CMAKE_CURRENT_BINARY_DIR}/${program}.inc")
            list(APPEND programs ${program})
        endif()
        target_sources(${program} PRIVATE ${source})
        set_source_files_properties(${source} PROPERTIES COMPILE_DEFINITIONS main=${name}_main
                                    COMPILE_OPTIONS -Wno-missing-prototypes)
        string(APPEND list_${program} "UNIT(${name})\n")
        if(FEDCAT_TSAN)
            fc_add_test(${name} COMMAND ${checked} $<TARGET_FILE:${program}> ${name}
                        NEEDS ${program})
        else()
            fc_add_test(${name} COMMAND ${program} ${name} LABELS ${labels})
        endif()
    endif()
    if(name MATCHES "_powercut$")
        # Its write() and fsync() replace libc's, also for the libraries it loads.
        target_sources(${name} PRIVATE ../support/powercut/iolog.c)
        set_target_properties(${name} PROPERTIES ENABLE_EXPORTS ON)
    elseif(name MATCHES "_nomem$")
        # Its allocator replaces libc's in the libraries under test.
        target_link_options(${name} PRIVATE -Wl,--wrap=malloc,--wrap=calloc,--wrap=realloc)
    elseif(name MATCHES "_czmq$")
        # An independent peer.
        target_link_libraries(${name} PRIVATE PkgConfig::CZMQ PkgConfig::ZMQ)
    endif()
endforeach()
foreach(program ${programs})
    file(CONFIGURE OUTPUT ${program}.inc CONTENT "${list_${program}}" @ONLY)
endforeach()
