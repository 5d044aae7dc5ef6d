# The tests of the build with ThreadSanitizer. Each runs through ./checked.
target_sources(fedcat PRIVATE note_names.c)
target_link_options(fedcat PRIVATE -Wl,--wrap=pthread_setname_np)
set(checked ${CMAKE_CURRENT_SOURCE_DIR}/checked)
foreach(name test_call_queue test_index_readers test_reader test_thread_pool)
    fc_add_test(${name} COMMAND ${checked} $<TARGET_FILE:${name}> NEEDS ${name})
endforeach()
fc_add_test(all_threads COMMAND ${checked} ${CMAKE_CURRENT_SOURCE_DIR}/all_threads NEEDS fedcat
            PACKAGES dnsmasq pyzmq COST 100)
