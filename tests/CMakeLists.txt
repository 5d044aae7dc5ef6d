# unit/FLOOR/ROOM/test_*.c is one cmocka program each; fuzz/fuzz_<decoder>.c replays its corpus as a
# test, and is a libFuzzer program with FEDCAT_FUZZ; bench/ has the benchmarks.
pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)

file(GLOB support CONFIGURE_DEPENDS support/*.c)
add_library(fc_test_support STATIC ${support})
target_link_libraries(fc_test_support PUBLIC fc_node fc_sim fc_net fc_transport fc_lmdb fc_credential
                      fc_store PkgConfig::CMOCKA PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::MSGPACK)
target_compile_definitions(fc_test_support PUBLIC FEDCAT_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                           FEDCAT_BINARY_DIR="${PROJECT_BINARY_DIR}")

if(FEDCAT_TESTS)
    set(unit_timeout_s 300)
    if(FEDCAT_SANITIZE)
        set(unit_timeout_s 900)
    endif()
    file(GLOB units CONFIGURE_DEPENDS unit/*/*/test_*.c)
    if(FEDCAT_SANITIZE)
        # How federations of a hundred nodes come out, which takes ten times as long here. What they
        # run of views and spreads is run by smaller tests too, down to the line.
        list(FILTER units EXCLUDE REGEX "/test_(view_registry|view_hyparview|spread_world)\\.c$")
    endif()
    foreach(source ${units})
        get_filename_component(name ${source} NAME_WE)
        add_executable(${name} ${source})
        target_link_libraries(${name} PRIVATE fc_test_support)
        if(name MATCHES "_powercut$")
            # Its write() and fsync() stand before libc's, also for the libraries it loads.
            target_sources(${name} PRIVATE support/powercut/iolog.c)
            set_target_properties(${name} PROPERTIES ENABLE_EXPORTS ON)
        endif()
        if(name MATCHES "_nomem$")
            # Its allocator stands before libc's in the libraries under test.
            target_link_options(${name} PRIVATE -Wl,--wrap=malloc,--wrap=calloc,--wrap=realloc)
        endif()
        add_test(NAME ${name} COMMAND ${name} WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
        set_tests_properties(${name} PROPERTIES TIMEOUT ${unit_timeout_s})
    endforeach()

    # The store and its readers once more, watched by ThreadSanitizer.
    if(NOT FEDCAT_SANITIZE AND NOT FEDCAT_FUZZ)
        file(GLOB store_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/store/*/*.c)
        list(FILTER store_sources EXCLUDE REGEX "/credential/|/concepts/compile\\.c$")
        add_executable(test_reader_tsan unit/store/replica/test_reader.c support/keys.c
                       support/replica.c support/kv_fault.c support/tempdir.c ${store_sources})
        set_source_files_properties(${PROJECT_SOURCE_DIR}/store/base/dictionary.c PROPERTIES
            COMPILE_DEFINITIONS FC_DICTIONARY_1="${PROJECT_SOURCE_DIR}/store/base/dictionary_1.zdict")
        set_source_files_properties(${PROJECT_SOURCE_DIR}/store/concepts/concepts.c PROPERTIES
            COMPILE_DEFINITIONS "FC_CONCEPTS_TABLE=\"${PROJECT_BINARY_DIR}/store/concepts.table\";FC_CONCEPTS_HEADER=\"${PROJECT_BINARY_DIR}/store/concepts.table.h\"")
        add_dependencies(test_reader_tsan fc_store) # which makes that table
        target_compile_options(test_reader_tsan PRIVATE -fsanitize=thread -g)
        target_link_options(test_reader_tsan PRIVATE -fsanitize=thread)
        get_target_property(store_libraries fc_store LINK_LIBRARIES)
        target_link_libraries(test_reader_tsan PRIVATE ${store_libraries} PkgConfig::LMDB
            PkgConfig::CMOCKA Threads::Threads)
        add_test(NAME test_reader_tsan COMMAND test_reader_tsan)
        set_tests_properties(test_reader_tsan PROPERTIES TIMEOUT ${unit_timeout_s})
    endif()

    # An independent peer, made with czmq.
    pkg_check_modules(CZMQ REQUIRED IMPORTED_TARGET libczmq)
    target_link_libraries(test_transport_czmq PRIVATE PkgConfig::CZMQ)

    file(GLOB fuzzers CONFIGURE_DEPENDS fuzz/fuzz_*.c)
    foreach(source ${fuzzers})
        get_filename_component(name ${source} NAME_WE)
        if(FEDCAT_FUZZ)
            add_executable(${name} ${source})
            target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
            target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        else()
            add_executable(${name} ${source} fuzz/replay.c)
            add_test(NAME ${name} COMMAND ${name} ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/${name})
        endif()
        target_link_libraries(${name} PRIVATE fc_test_support)
    endforeach()
endif()

# The simulator against the node's own code: hundreds of random federations; and, to test the test,
# one for each rule that broken/ breaks.
if(FEDCAT_TESTS AND NOT FEDCAT_SANITIZE)
    add_test(NAME sim_check COMMAND fedcat-sim check --count 200 --quiet)
    add_test(NAME sim_check_on_disk COMMAND fedcat-sim check --first 20000 --count 50 --store lmdb --quiet)
    set_tests_properties(sim_check sim_check_on_disk PROPERTIES TIMEOUT 900)
    foreach(script scenarios commands files once_broken)
        add_test(NAME sim_${script} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/sim/${script}
                                            $<TARGET_FILE:fedcat-sim>)
        set_tests_properties(sim_${script} PROPERTIES TIMEOUT 600)
    endforeach()
    add_test(NAME sim_examples COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/sim/examples $<TARGET_FILE:fedcat-sim>
                                       ${PROJECT_SOURCE_DIR}/node/packaging/fedcat-sim.1)
    set_tests_properties(sim_examples PROPERTIES TIMEOUT 600)
    set(broken_sync sync.c)
    set(broken_graft graft.c)
    set(broken_signature signature.c)
    set(broken_root root_load.c root_apply.c)
    set(broken_frozen frozen.c)
    set(broken_takedown takedown.c)
    set(broken_taken_back taken_back.c)
    set(broken_aside aside.c)
    set(wrap_sync -Wl,--wrap=fc_sync_run)
    set(wrap_graft -Wl,--wrap=fc_tree_ask,--wrap=fc_tree_repair)
    set(wrap_signature -Wl,--wrap=fc_memo_verifier)
    set(wrap_frozen -Wl,--wrap=fc_frozen_prefers)
    set(wrap_taken_back -Wl,--wrap=fc_frozen_by)
    set(wrap_aside -Wl,--wrap=fc_frozen_out)
    set(first_taken_back 5000147) # it takes rare circumstances
    set(first_aside 5321766)
    foreach(rule sync graft signature root frozen takedown taken_back aside)
        list(TRANSFORM broken_${rule} PREPEND broken/ OUTPUT_VARIABLE sources)
        add_executable(broken_${rule} ${PROJECT_SOURCE_DIR}/sim/main.c ${sources})
        target_link_libraries(broken_${rule} PRIVATE fc_sim)
        target_link_options(broken_${rule} PRIVATE ${wrap_${rule}})
        target_compile_options(broken_${rule} PRIVATE -Wno-missing-prototypes)
        add_test(NAME sim_check_broken_${rule}
                 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/broken/run $<TARGET_FILE:broken_${rule}> 1000
                         ${first_${rule}})
        set_tests_properties(sim_check_broken_${rule} PROPERTIES TIMEOUT 600)
    endforeach()
elseif(FEDCAT_TESTS)
    add_test(NAME sim_check COMMAND fedcat-sim check --count 15 --quiet)
    set_tests_properties(sim_check PROPERTIES TIMEOUT 900)
endif()

if(FEDCAT_TESTS AND NOT FEDCAT_SANITIZE)
    add_test(NAME build_folder COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tools/build_folder)
    set_tests_properties(build_folder PROPERTIES TIMEOUT 300)

    # api/ holds every operation of the API against its own description, with public tools.
    add_test(NAME api_description COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/api/run)
    set_tests_properties(api_description PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
                         ENVIRONMENT "FEDCAT=$<TARGET_FILE:fedcat>")

    # ... and types what docs/api.md shows, beside clients that were written from it.
    add_test(NAME api_typed COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/api/typed)
    set_tests_properties(api_typed PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
                         ENVIRONMENT "FEDCAT=$<TARGET_FILE:fedcat>")

    # found/ reads feeds, previews and sitemaps with tools of others.
    add_test(NAME found COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/found/run)
    set_tests_properties(found PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
                         ENVIRONMENT "FEDCAT=$<TARGET_FILE:fedcat>")

    # page/ looks at the report in a browser, with what its package-lock.json names.
    add_executable(make_sample page/make_sample.c)
    target_link_libraries(make_sample PRIVATE fc_test_support)
    add_test(NAME page_report COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/page/run $<TARGET_FILE:fedcat-sim>
                                      $<TARGET_FILE:make_sample>)
    set_tests_properties(page_report PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77)

    # ... and at the page of a running node, after its checker of proofs was held against the vectors.
    add_test(NAME page_node COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/page/run-web)
    set_tests_properties(page_node PROPERTIES TIMEOUT 900 SKIP_RETURN_CODE 77
                         ENVIRONMENT "FEDCAT=$<TARGET_FILE:fedcat>")

    # follow/ checks a federation's changes as a website does, with the package for them.
    add_test(NAME follow COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/follow/run
                                 ${PROJECT_BINARY_DIR}/node/packaging/fedcat-verify.tgz)
    set_tests_properties(follow PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77 COST 100
                         ENVIRONMENT "FEDCAT=$<TARGET_FILE:fedcat>")

    # rdf/ holds DCAT-AP to the published shapes, and exports to what came in, with what its
    # package-lock.json names.
    add_test(NAME rdf_dcat COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/rdf/run)
    add_test(NAME rdf_rounds COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/rdf/rounds)
    set_tests_properties(rdf_dcat rdf_rounds PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
                         ENVIRONMENT "FEDCAT=$<TARGET_FILE:fedcat>")
endif()

# e2e/test_*.sh drive the real program.
if(FEDCAT_TESTS)
    add_executable(age_index tools/age_index.c)
    target_link_libraries(age_index PRIVATE fc_lmdb)
    add_library(skew MODULE tools/skew.c)
    set(skew $<TARGET_FILE:skew>)
    if(FEDCAT_SANITIZE)
        set(skew "")
    endif()
    file(GLOB scripts CONFIGURE_DEPENDS e2e/test_*.sh)
    foreach(script ${scripts})
        get_filename_component(name ${script} NAME_WE)
        add_test(NAME e2e_${name} COMMAND bash ${script})
        set_tests_properties(
            e2e_${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 ENVIRONMENT
            "FEDCAT=$<TARGET_FILE:fedcat>;AGE_INDEX=$<TARGET_FILE:age_index>;SKEW=${skew}")
    endforeach()
endif()

# release/ has nodes of the first release, built from the history, in one federation with today's.
if(FEDCAT_TESTS AND NOT FEDCAT_SANITIZE)
    set(released ${PROJECT_BINARY_DIR}/released/fedcat)
    add_test(NAME release_build COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/release/build ${released})
    set_tests_properties(release_build PROPERTIES FIXTURES_SETUP released PROCESSORS 2)
    add_test(NAME release_old_founds COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/release/together old)
    add_test(NAME release_new_founds COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/release/together new)
    set_tests_properties(release_old_founds release_new_founds PROPERTIES FIXTURES_REQUIRED released)
    add_test(NAME release_clock COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/e2e/test_clock.sh)
    set_tests_properties(release_clock PROPERTIES FIXTURES_REQUIRED released)
    add_test(NAME release_stored COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/release/stored)
    add_test(NAME release_answers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/release/answers)
    set_tests_properties(release_answers PROPERTIES FIXTURES_REQUIRED released)
    set_tests_properties(release_build release_old_founds release_new_founds release_stored release_answers
        release_clock PROPERTIES
        TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT
        "FEDCAT=$<TARGET_FILE:fedcat>;RELEASED=${released};SKEW=$<TARGET_FILE:skew>")
endif()

if(FEDCAT_BENCH)
    add_subdirectory(bench)
endif()

# The longest begin first, so that none of them runs on alone at the end.
foreach(name release_build page_node sim_check sim_check_on_disk test_spread_world sim_scenarios sim_commands
             test_replica_crash e2e_test_kill e2e_test_http_limits e2e_test_dsp_large
             e2e_test_governance page_report)
    if(TEST ${name})
        set_tests_properties(${name} PROPERTIES COST 100)
    endif()
endforeach()
