// Decides when a scheduler that is a program sees the custom objects of an imported cluster. The pods of a replay
// arrive one after the other, and a PodGroup that was there from the start would hold quota before it was submitted.
//
// An object belongs to a workload if it has a namespace, and is a PodGroup, has an owner, or is named by a pod's label,
// annotation or owner. It arrives with the first pod that names it or that was created no earlier. Any other object,
// such as a queue or a quota, is configuration, and is there from the start. Pure.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::simulator {

class ArrivingObjects {
 public:
  // Keeps the objects that arrive later, and returns the others. `pods` are those among them.
  std::vector<apiserver::Change> hold_back(std::vector<apiserver::Change> objects,
                                           const std::vector<std::shared_ptr<api::Pod>>& pods);
  // Each object is returned once, in the order of creation.
  std::vector<apiserver::Change> take_with(const api::Pod& pod);
  std::vector<apiserver::Change> take_all();

 private:
  std::multimap<std::string, apiserver::Change> held_;  // by creationTimestamp
};

}  // namespace kubeloop::simulator
