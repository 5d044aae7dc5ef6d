# The commands of the runbooks. tests/release registers the script that needs a released program.
fc_add_test(runbook_pages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/pages)
foreach(script alerts copied_machine dead_machine erasure governors stolen_keys)
    fc_add_script(runbook_${script} ${script} LABELS ${unsanitized_labels})
endforeach()
if(NOT FEDCAT_SANITIZE) # AddressSanitizer does not allow a preloaded library
    fc_add_script(runbook_held_back held_back NEEDS skew ENVIRONMENT SKEW=$<TARGET_FILE:skew>)
endif()
