// Puts a cluster together from generated_parts.hpp. Declared in cases.hpp.
#include <fmt/format.h>

#include "features/scheduling/cases/cases.hpp"
#include "features/scheduling/cases/generated_parts.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr int kGeneratedApps = 8, kGeneratedZones = 3, kUsualReplicas = 2;
constexpr int kWaves = 3;  // after the start, ten minutes apart
constexpr WallTime kGeneratedStart = std::chrono::sys_days(std::chrono::year(2026) / 3 / 1);

class ClusterGenerator {
 public:
  explicit ClusterGenerator(std::uint64_t seed) : rng_(seed) {}

  std::vector<json> make(int nodes, int pods) {
    for (const json& one : parts_["common"]) objects_.push_back(one);
    for (int number = 0; number < nodes; ++number) {
      json& metadata = add("node", number, 1)["metadata"];
      if (number > 0 && number == nodes - 1) metadata["annotations"][kArrivesAnnotation] = time_of(2);
    }
    for (int number = 0; number < pods; ++number) {
      json& metadata = add("pod", number, rng_.below(3) == 0 ? 2 : 1)["metadata"];
      const int wave = std::max(0, (number * 2 * kWaves / pods) - kWaves + 1);
      // Four pods share a second, so that priority orders them.
      metadata["creationTimestamp"] =
          wave > 0 ? time_of(wave) : api::format_time(kGeneratedStart - std::chrono::seconds((pods - number) / 4));
      if (metadata.contains("ownerReferences")) ++replicas_[words_.at("$set")];
      if (wave > 0) metadata["annotations"][kArrivesAnnotation] = time_of(wave);
      if (rng_.below(4) == 0) metadata["annotations"][kLeavesAnnotation] = time_of(kWaves + 1);
    }
    for (const auto& [set, count] : replicas_) {
      words_ = {{"$set", set}, {"$replicas", std::to_string(count)}};
      append(parts_["controller"]);
    }
    return std::move(objects_);
  }

 private:
  static std::string time_of(int wave) { return api::format_time(kGeneratedStart + (wave * 10min)); }

  // The first trait is taken in turn, so that none is missing.
  json& add(const std::string& sort, int number, int trait_count) {
    words_ = {{"$self", fmt::format("{}-{:03}", sort, number)},
              {"$number", std::to_string(number + 1)},
              {"$zone", fmt::format("zone-{}", number % kGeneratedZones)}};
    for (const char* word : {"$app", "$other"}) words_[word] = fmt::format("app-{}", rng_.below(kGeneratedApps));
    words_["$set"] = fmt::format("{}-{}", words_["$app"], number / (kGeneratedApps * kUsualReplicas));
    const json& traits = parts_[sort + "Traits"];
    json made = parts_[sort];
    for (int i = 0; i < trait_count; ++i) {
      const json& trait =
          traits[i == 0 ? static_cast<std::size_t>(number) % traits.size() : rng_.below(traits.size() / 2)];
      made[0].merge_patch(trait[0]);
      made.insert(made.end(), trait.begin() + 1, trait.end());
    }
    return append(std::move(made));
  }

  // Fills in the words, and returns the first of these objects.
  json& append(json made) {
    for (std::vector<json*> open = {&made}; !open.empty();) {
      json& value = *open.back();
      open.pop_back();
      if (value.is_string()) value = filled(value);
      if (!value.is_structured()) continue;
      for (json& inner : value) open.push_back(&inner);
    }
    objects_.insert(objects_.end(), made.rbegin(), made.rend());
    return objects_.back();
  }

  json filled(const std::string& pattern) {
    const auto choices = split(pattern, '|');
    std::string text(choices[rng_.below(choices.size())]);
    for (const auto& [word, value] : words_) {
      if (const auto at = text.find(word); at != std::string::npos) text.replace(at, word.size(), value);
    }
    return text.starts_with('#') ? json(leading_number<std::int64_t>(text.substr(1))) : json(text);
  }

  Rng rng_;
  json parts_ = api::parse_yaml(kGeneratedParts, "generated_parts.hpp").value().front().value;
  std::map<std::string, std::string> words_;
  std::map<std::string, int> replicas_;  // by ReplicaSet
  std::vector<json> objects_;
};

}  // namespace

std::vector<json> generate_cluster(std::uint64_t seed, int nodes, int pods) {
  return ClusterGenerator(seed).make(nodes, pods);
}

}  // namespace kubeloop::simulator
