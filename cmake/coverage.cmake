# Makes all programs count which lines run, for tools/coverage. With %c the counters are a mapped file, so a daemon that
# is killed counts too. With %m all processes of a program share that file, so they must count atomically. The path is
# compiled in, because some daemons start with an empty environment.
set(counters -fprofile-instr-generate=${CMAKE_BINARY_DIR}/profiles/%m%c.profraw)
add_compile_options(${counters} -fcoverage-mapping -fprofile-update=atomic -mllvm=-runtime-counter-relocation)
add_link_options(${counters})
