// Tests the command line that kubeloop prints so that the user can repeat a run.
#include "kubeloop/run/run.hpp"

#include <doctest/doctest.h>

namespace kubeloop::cli {
namespace {

TEST_CASE("the command that repeats a run has all options that affect it") {
  RunCommand command;
  simulator::Scenario scenario;
  CHECK(repeating_command(command, "a.yaml", scenario, false, 3, std::nullopt) ==
        "kubeloop run a.yaml --time real --seed 3");
  command.draws_faults = true;
  CHECK(repeating_command(command, "a b.yaml", scenario, true, 3, 4) ==
        "kubeloop run 'a b.yaml' --time virtual --seed 3 --shuffle 4 --faults");
  command.fault_areas = {"node", "api"};
  command.is_wire = true;
  command.has_sqlite = true;
  scenario.parameters = {{"replicas", "3"}, {"image", "a b"}};
  CHECK(repeating_command(command, "a.yaml", scenario, true, 3, std::nullopt) ==
        "kubeloop run a.yaml --time virtual --seed 3 --fault-areas node,api --wire --sqlite --set "
        "replicas=3 --set 'image=a b'");
}

}  // namespace
}  // namespace kubeloop::cli
