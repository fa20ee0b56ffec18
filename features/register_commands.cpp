// Names the features that have commands, in the order of the help. Declared in register.hpp.
#include "features/labs/commands/register.hpp"
#include "features/manifests/commands/register.hpp"
#include "features/operators/commands/register.hpp"
#include "features/register.hpp"
#include "features/scheduling/commands/register.hpp"
#include "features/toolbox/commands/register.hpp"
#include "features/web/commands/register.hpp"

void kubeloop::register_features_and_commands() {
  register_features();
  cli::CommandFeatures& features = cli::command_features();
  features = {};
  cli::register_toolbox_commands(features);
  cli::register_web_commands(features);
  cli::register_manifests_commands(features);
  cli::register_labs_commands(features);
  cli::register_operators_commands(features);
  cli::register_scheduling_commands(features);
}
