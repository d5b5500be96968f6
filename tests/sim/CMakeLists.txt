# SPDX-License-Identifier: Apache-2.0
# The simulated network, nodes on it, and the tests that use them. A test's name
# is the property that it holds; "test_sim_<property> SEED" replays one seed.
add_library(assay_sim STATIC
  gossip_node.c gossip_node.h gossip_run.c gossip_run.h overlay.c overlay.h
  sim.c sim.h)
target_include_directories(assay_sim PUBLIC "${PROJECT_SOURCE_DIR}")
target_link_libraries(assay_sim
  PRIVATE assay_options
  PUBLIC assay_protocol)

if(ASSAY_TESTS)
  # With sanitizers, a simulation takes several times as long.
  if(ASSAY_SANITIZE OR CMAKE_BUILD_TYPE STREQUAL "Debug")
    set(ASSAY_SIM_NODES 200)
    set(ASSAY_SIM_SEEDS 1)
    set(ASSAY_SIM_FAULT_SEEDS 12)
  else()
    set(ASSAY_SIM_NODES 1000)
    set(ASSAY_SIM_SEEDS 5)
    set(ASSAY_SIM_FAULT_SEEDS 200)
  endif()

  assay_test(NAME sim_alliance SOURCES test_sim_alliance.c LIBS assay_sim
    TIMEOUT 300)
  target_compile_definitions(test_sim_alliance PRIVATE SIM_ALLIANCE_SEEDS=1)
  assay_test(NAME sim_faults SOURCES test_sim_faults.c LIBS assay_sim
    TIMEOUT 300)
  target_compile_definitions(test_sim_faults PRIVATE
    SIM_FAULTS_SEEDS=${ASSAY_SIM_FAULT_SEEDS})
  assay_test(NAME sim_flood SOURCES test_sim_flood.c LIBS assay_sim
    TIMEOUT 300 LABELS extra)
  target_compile_definitions(test_sim_flood PRIVATE
    SIM_FLOOD_NODES=${ASSAY_SIM_NODES})
  if(ASSAY_SIM_NODES EQUAL 1000)
    assay_test(NAME sim_flood_large SOURCES test_sim_flood.c LIBS assay_sim
      TIMEOUT 900 LABELS extra)
    target_compile_definitions(test_sim_flood_large PRIVATE
      SIM_FLOOD_NODES=10000)
  endif()
  assay_test(NAME sim_network SOURCES test_sim_network.c LIBS assay_sim)
  assay_test(NAME sim_overlay SOURCES test_sim_overlay.c LIBS assay_sim
    TIMEOUT 300 LABELS extra)
  target_compile_definitions(test_sim_overlay PRIVATE
    SIM_OVERLAY_SEEDS=${ASSAY_SIM_SEEDS})
endif()
