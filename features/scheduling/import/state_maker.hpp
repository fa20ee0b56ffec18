// Turns the objects of a settled dump, one by one, into the first contents of the store. Fills in what the import has
// dropped (uids, addresses, the status of containers), so that the kubelets find their pods running. Admission does not
// see the objects: they have been admitted once.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {

class StateMaker {
 public:
  // `release` is that of the dump. With `validates`, the objects are validated like any other. `options` must outlive
  // the maker.
  StateMaker(const StateOptions& options, KubernetesRelease release, bool validates)
      : options_(options), release_(release), validates_(validates) {}

  // For all definitions, before the first add().
  void learn_kinds(const nlohmann::json& object);
  // In the order of the dump, which has nodes before pods, and pods before their claims.
  Result<void> add(nlohmann::json object);
  StartState finish(StateHeader header);

 private:
  struct Network {
    std::string address, prefix;
    int pods = 0;
  };

  Result<void> add_built_in(nlohmann::json object, bool validates);
  Result<void> add_custom(nlohmann::json object);
  void store(const api::KindInfo& kind, std::string key, nlohmann::json object);
  void complete_time(nlohmann::json& time, const nlohmann::json& otherwise);
  void complete_metadata(nlohmann::json& object, bool has_generation);
  void complete_node(nlohmann::json& node);
  Result<void> complete_pod(nlohmann::json& pod);
  void complete_device_claim(nlohmann::json& claim) const;

  const StateOptions& options_;
  KubernetesRelease release_;
  bool validates_;
  StartState state_;
  std::vector<std::pair<WallTime, apiserver::Change>> later_;
  Definitions definitions_;
  std::map<std::string, std::string> storage_versions_;  // by the name of the definition
  std::map<std::string, Network> networks_;              // by node
  std::set<std::string> device_users_;                   // the keys of the pods with claims that keep their nodes
  std::set<std::string> passing_pods_;                   // the keys of those that arrive or leave
  std::vector<nlohmann::json> additions_;                // what the last object needs besides itself
};

}  // namespace kubeloop::simulator
