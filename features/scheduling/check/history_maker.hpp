// The state of one history while it is generated. It knows what its steps have made, but not what the scheduler does.
#pragma once
#include <initializer_list>
#include <map>

#include "features/scheduling/check/histories.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::simulator {

class HistoryMaker {
 public:
  HistoryMaker(const HistoryOptions& options, std::int64_t number);
  GeneratedHistory make();

 private:
  using json = nlohmann::json;
  static constexpr const char* kZoneKey = "topology.kubernetes.io/zone";
  static constexpr const char* kHostKey = "kubernetes.io/hostname";
  static constexpr const char* kDriver = "example.com";

  // generate_history.cpp: nodes and changes.
  void add_classes();
  json new_node(const std::string& name);
  json new_taints();
  void add_node();
  void change_node();
  void remove_node();
  void change_pod();
  void change_deployment();
  void change_something();

  // generate_pods.cpp
  void add_pods();
  void add_pod(const std::string& gang = "");
  void add_gang();
  void add_deployment();
  void add_group(const std::string& name, int minimum);
  json new_pod(bool is_template);
  void add_requests(json& spec);
  void add_node_choice(json& spec);
  void add_neighbours(json& pod);
  json new_spread(const json& labels);
  void add_claims(json& spec);
  std::string add_volume_claim(const std::string& mode, const json& changes);
  json zone_affinity();

  bool has(const char* field) const { return fields_.contains(field); }
  // Whether to use the field now.
  bool uses(const char* field, int percent);
  bool chance(int percent) { return rng_.below(100) < static_cast<std::uint64_t>(percent); }
  int between(int low, int high) { return low + static_cast<int>(rng_.below(high - low + 1)); }
  std::string pick(std::initializer_list<const char*> words) { return words.begin()[rng_.below(words.size())]; }
  template <class Map>
  auto any_of(Map& map) {
    return std::next(map.begin(), static_cast<std::ptrdiff_t>(rng_.below(map.size())));
  }
  std::string new_name(const std::string& kind) { return kind + "-" + std::to_string(++numbers_[kind]); }
  void apply(const char* version, const char* kind, const std::string& name, json object);
  void patch(const std::string& object, json with, const char* subresource = nullptr);
  void rest();

  const HistoryOptions& options_;
  Rng rng_;
  std::set<std::string> fields_;
  bool is_roomy_ = false;  // few pods request anything, so that the other rules decide
  int slow_percent_ = 0;   // of the pods, which keep terminating
  GeneratedHistory made_{json::array(), {}};
  std::map<std::string, int> numbers_;
  std::map<std::string, json> nodes_, removed_nodes_, pods_;  // as they were made or last changed
  std::set<std::string> deployments_, slow_pods_;
  std::vector<json> delayed_;  // steps that come later
  std::string exclusive_claim_, newest_pod_;
};

}  // namespace kubeloop::simulator
