// Registers all features before the tests of a program run, as the main function of kubeloop does.
#include "features/register.hpp"

namespace {

[[maybe_unused]] const bool kHasFeatures = (kubeloop::register_features_and_commands(), true);

}  // namespace
