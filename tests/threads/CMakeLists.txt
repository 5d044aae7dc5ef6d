# The daemon under ThreadSanitizer. tests/unit names the unit tests of this build.
target_sources(fedcat PRIVATE note_names.c)
target_link_options(fedcat PRIVATE -Wl,--wrap=pthread_setname_np)
fc_add_test(all_threads COMMAND ${checked} ${CMAKE_CURRENT_SOURCE_DIR}/all_threads NEEDS fedcat
            PACKAGES dnsmasq pyzmq)
