enable_language(C)

# Only RelWithDebInfo, the type of the preset `release`, optimises the tests and builds the benchmarks.
if(NOT CMAKE_BUILD_TYPE STREQUAL RelWithDebInfo)
  add_compile_options(-O0)  # a test's own code is compiled more often than it runs
  if(LINUX)
    # The linker keeps the first copy of a template. With the library first, that is its optimised JSON and arithmetic code.
    target_link_options(sawt_record INTERFACE
      "$<BUILD_INTERFACE:LINKER:--whole-archive,$<TARGET_FILE:sawt_record>,--no-whole-archive>")
  endif()
endif()

# `./dev test` runs the tests labelled `basic`. They need only the target basic_programs, Node.js and Chromium. All others are `extended`.
set(basic_tests unit counting documents privacy releases lifecycle transfer
  formats_commands kill_program kill_secret_close backup
  "plan_.*" "workspaces_.*" "docs_.*" edited_agenda wifi_password strangers input_files desktop
  connection_check built_in_pages following language_fallback scale_labels "script_.*" browser_main_job)
# These match a pattern above, but need other tools or search many states.
set(not_basic plan_pairs plan_schemas docs_catalogues docs_browsers plan_rounds_search plan_attendance_grid plan_assistant_effects plan_revisions
  plan_editions plan_register_history)
list(JOIN basic_tests | basic_pattern)

# What some tests need besides the build requirements, as PATTERN:TOOLS. Without a tool, run_test.sh reports a skip that names it.
set(test_tools "nodes_.*:postgresql" "nodes_operator:openssl nginx haproxy" "online|online_tunnel:ip openssl" "online_tunnel:ssh sshd caddy pebble"
  plan_schemas:xmllint docs_catalogues:translate-toolkit "docs_schema|plan_register_.*|workspaces_reviews|script_.*|browser_.*:npm-packages"
  "browser_.*:chromium" counting_quartiles:python3)

# Whether one of the arguments is a test file with long cases; see support/long_cases.mjs.
function(has_long_cases result)
  set(${result} OFF PARENT_SCOPE)
  foreach(word IN LISTS ARGN)
    if(word MATCHES "^/.*\\.m?js$")
      file(STRINGS ${word} imports REGEX "/long_cases\\.mjs';$")
      if(imports)
        set(${result} ON PARENT_SCOPE)
      endif()
    endif()
  endforeach()
endfunction()

# CTest starts the longest tests first, and records their times in this file. A new build begins with the times of an earlier run.
set(times ${CMAKE_BINARY_DIR}/Testing/Temporary/CTestCostData.txt)
if(NOT EXISTS ${times})
  configure_file(times.txt ${times} COPYONLY)
endif()

# Every test runs through run_test.sh, which fails it on a sanitizer report or an unexpected skip, and fills in the
# placeholders {seed} and {SHORT/FULL}. Overriding the command means that no test can be added without it.
function(add_test)
  cmake_parse_arguments(PARSE_ARGV 0 test "" "NAME;WORKING_DIRECTORY" COMMAND)
  list(POP_FRONT test_COMMAND program)
  if(TARGET ${program})
    set(program $<TARGET_FILE:${program}>)
  endif()
  if(NOT test_WORKING_DIRECTORY)
    set(test_WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
  endif()
  set(tools "")
  foreach(row IN LISTS test_tools)
    string(REPLACE ":" ";" row "${row}")
    list(POP_FRONT row pattern)
    if(test_NAME MATCHES "^(${pattern})$")
      string(APPEND tools " ${row}")
    endif()
  endforeach()
  if(tools MATCHES postgresql AND NOT SAWT_POSTGRES)
    set(program sh)
    set(test_COMMAND -c "echo skipped: SAWT_POSTGRES is off && exit 77")
  endif()
  set(environment "SAWT_TEST_TOOLS=${tools}")
  if(tools MATCHES "postgresql|openssl")
    list(APPEND environment SAWT_REAL_DATE=1)  # see support/server_clock.mjs
  endif()
  _add_test(NAME ${test_NAME} WORKING_DIRECTORY ${test_WORKING_DIRECTORY}
    COMMAND env ${environment} ${PROJECT_SOURCE_DIR}/tests/run_test.sh ${test_NAME} ${program} ${test_COMMAND})
  set_tests_properties(${test_NAME} PROPERTIES SKIP_RETURN_CODE 77)

  set(label extended)
  if(test_NAME MATCHES "^(${basic_pattern})$" AND NOT test_NAME IN_LIST not_basic)
    set(label basic)
  endif()
  has_long_cases(is_partly_long ${test_COMMAND})
  if(is_partly_long)
    list(APPEND label extended)
  endif()
  set_tests_properties(${test_NAME} PROPERTIES LABELS "${label}")
endfunction()

# Every test program links sawt_catch, which compiles Catch2's main once and serves versions 2 and 3.
find_package(Catch2 REQUIRED)
add_library(sawt_catch STATIC catch_main.cpp)
target_include_directories(sawt_catch PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sawt_catch PUBLIC Catch2::Catch2)
target_compile_options(sawt_catch PRIVATE -fno-sanitize=all)

# The headers of nearly every test, parsed once.
add_library(sawt_test_headers OBJECT headers.cpp)
target_link_libraries(sawt_test_headers PRIVATE sawt::sawt sawt_catch sawt_options)
sawt_precompile(sawt_test_headers PRIVATE <tests/catch.hpp> <nlohmann/json.hpp> <boost/multiprecision/cpp_int.hpp>)

foreach(folder unit counting install core formats downloads log fuzz kill faults room sim nodes net hall cli lifecycle images transfer workspaces online releases plain plan documents privacy docs vectors load)
  add_subdirectory(${folder})
  set_property(DIRECTORY ${folder} PROPERTY LABELS ${folder})  # the areas of `./dev test quick`
endforeach()

if(NOT SAWT_SANITIZE MATCHES thread)
  include(scripts.cmake)
endif()

# Preloaded into the programs that tests start; see support/program.mjs.
add_library(test_preload MODULE support/clock_shift.c)
target_link_libraries(test_preload PRIVATE ${CMAKE_DL_LIBS})
set_target_properties(test_preload PROPERTIES C_STANDARD 11 UNITY_BUILD OFF COMPILE_OPTIONS "-Wall;-Wextra" LINK_OPTIONS "")

add_custom_target(basic_programs)
add_dependencies(basic_programs sawt unit_tests counting_tests fault_shim test_preload)

if(NOT CMAKE_BUILD_TYPE STREQUAL RelWithDebInfo)
  add_subdirectory(bench EXCLUDE_FROM_ALL)  # no test runs them, and their figures need an optimised build
else()
  add_subdirectory(bench)
endif()
