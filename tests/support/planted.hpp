// Activates the mistakes that are planted in our own code (libs/base/planted.hpp). Only programs that are linked with
// kubeloop_mistakes in tests/CMakeLists.txt contain them: test_simulation, and kubeloop-with-mistakes, the
// same as `kubeloop` but for the mistake that the environment variable KUBELOOP_MISTAKE names.
#pragma once
#include <string>

namespace kubeloop {

// Activates a mistake for the lifetime of this object. At most one is active.
class PlantedMistake {
 public:
  explicit PlantedMistake(std::string name);
  ~PlantedMistake();
  PlantedMistake(const PlantedMistake&) = delete;
};

}  // namespace kubeloop
