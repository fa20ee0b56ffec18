// Names the features that scenarios and clusters use.
#include "features/register.hpp"

#include "features/manifests/register.hpp"
#include "features/scheduling/register.hpp"
#include "features/toolbox/register.hpp"
#include "features/web/register.hpp"

void kubeloop::register_features() {
  register_toolbox();
  register_web();
  register_manifests();
  register_scheduling();
}
