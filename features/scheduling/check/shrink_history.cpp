// Delta debugging on the steps, then on the fields of each, until nothing more can go. Declared in histories.hpp.
#include <algorithm>
#include <array>

#include "features/scheduling/check/histories.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Without these, a step is refused or means something else.
constexpr std::array kKeptHistoryKeys = {
    "accessModes", "allocatable", "apiVersion", "app", "containerPort", "containers", "cpu", "csi", "driver",
    "effect", "image", "key", "kind", "labelSelector", "maxSkew", "name", "object", "operator", "pods", "pool",
    "replicas", "selector", "storage", "subresource", "topologyKey", "values", "volumeHandle", "whenUnsatisfiable"};

class HistoryShrinker {
 public:
  HistoryShrinker(json steps, const std::function<Result<bool>(const json&)>& still_fails)
      : steps_(std::move(steps)), still_fails_(still_fails) {}

  Result<json> run() {
    for (json before; before != steps_ && !error_;) {
      before = steps_;
      remove_steps();
      for (std::size_t i = 0; i < steps_.size(); ++i) {
        if (!steps_[i].contains("apply")) continue;
        simplify_deployment(i);
        remove_fields(json::json_pointer() / i / "apply");
      }
    }
    return error_ ? failure(*error_) : Result<json>(std::move(steps_));
  }

 private:
  bool take(json trial) {
    if (error_ || trial == steps_ || !tried_.insert(trial.dump()).second) return false;
    const auto fails = still_fails_(trial);
    if (!fails) error_ = fails.error();
    if (fails && *fails) steps_ = std::move(trial);
    return fails && *fails;
  }

  // From the end, because later steps name the objects of earlier ones.
  void remove_steps() {
    for (auto size = std::max<std::ptrdiff_t>(std::ssize(steps_) / 4, 1); size > 0; size /= 2) {
      for (auto end = std::ssize(steps_) - 1; end > 0; end -= size) {
        take(without_steps(std::max<std::ptrdiff_t>(end - size, 0), end));
      }
    }
  }

  // Once there are pods, steps that had a rest between them keep one. Otherwise the failure would depend on a race.
  [[nodiscard]] json without_steps(std::ptrdiff_t begin, std::ptrdiff_t end) const {
    const json& rest = steps_.back();
    const auto first = steps_.begin() + begin, last = steps_.begin() + end;
    json trial(steps_.begin(), first);
    const bool has_pods = size_of_history(trial).pods > 0;
    const bool had_rest = std::find(first, last, rest) != last;
    if (has_pods && had_rest && trial.back() != rest && *last != rest) trial.push_back(rest);
    trial.insert(trial.end(), last, steps_.end());
    return trial;
  }

  void simplify_deployment(std::size_t index) {
    const json deployment = steps_[index]["apply"];
    if (deployment["kind"] != "Deployment") return;
    json trial = steps_;
    json& pod = trial[index]["apply"] = deployment["spec"]["template"];
    pod.update({{"apiVersion", "v1"}, {"kind", "Pod"}});
    pod["metadata"]["name"] = deployment["metadata"]["name"];
    if (take(std::move(trial))) return;
    for (std::int64_t replicas = 1; replicas < api::number_at(deployment["spec"], "replicas"); ++replicas) {
      trial = steps_;
      trial[index]["apply"]["spec"]["replicas"] = replicas;
      if (take(std::move(trial))) return;
    }
  }

  void remove_fields(const json::json_pointer& place) {
    const json value = steps_[place];
    if (value.is_array()) {
      for (std::size_t i = value.size(); i-- > 0;) {
        json trial = steps_;
        trial[place].erase(i);
        if (trial[place].empty() || !take(std::move(trial))) remove_fields(place / i);
      }
    }
    if (!value.is_object()) return;
    for (const auto& [key, inner] : value.items()) {
      json trial = steps_;
      trial[place].erase(key);
      const bool is_frame = place.back() == "apply" && (key == "metadata" || key == "status");
      const bool is_kept = is_frame || trial[place].empty() || std::ranges::count(kKeptHistoryKeys, key) > 0;
      if (is_kept || !take(std::move(trial))) remove_fields(place / key);
    }
  }

  json steps_;
  const std::function<Result<bool>(const json&)>& still_fails_;
  std::set<std::string> tried_;
  std::optional<Status> error_;
};

}  // namespace

Result<json> shrink_history(json steps, const std::function<Result<bool>(const json&)>& still_fails) {
  return HistoryShrinker(std::move(steps), still_fails).run();
}

HistorySize size_of_history(const json& steps) {
  HistorySize size;
  std::set<std::string> nodes;
  for (const json& step : steps) {
    const json& object = api::member_of(step, "apply");
    const std::string& kind = api::text_at(object, "kind");
    const bool has_returned = kind == "Node" && !nodes.insert(api::text_at(object["metadata"], "name")).second;
    if (kind == "Pod") ++size.pods;
    if (kind == "Deployment") size.pods += api::number_at(object["spec"], "replicas");
    if (has_returned || step.contains("patch") || step.contains("delete") || step.contains("scale")) ++size.changes;
  }
  size.nodes = std::ssize(nodes);
  return size;
}

}  // namespace kubeloop::simulator
