// How CustomResourceDefinitions are written: their defaults, validation and warnings. Pure.
#pragma once
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

const Strategy& definition_strategy();

}  // namespace kubeloop::apiserver
