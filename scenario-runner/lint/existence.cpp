// Lint pass that warns of steps that use an object or a namespace before anything can have created it, and of objects
// that are listed twice in one step.
#include "scenario-runner/lint/lint_passes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/fields.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Steps that need an existing object.
bool names_an_object(const ListedStep& step) {
  static const std::set<std::string> kSteps = {"wait", "assert", "sustained", "delete", "patch", "scale", "undo"};
  return kSteps.contains(step.name) && step.value->is_object();
}

bool is_true(const json& value, const char* key) {
  auto it = value.find(key);
  return it != value.end() && *it == true;
}

class ExistenceLint {
 public:
  ExistenceLint(Source& source, const Inventory& inventory) : source_(source), inventory_(inventory) {}

  void check_named(std::size_t index) {
    const auto& step = inventory_.steps[index];
    auto path = parse_object_path(step.text("object"));
    if (path) source_.bind_kind(*path, step.pointer);
    const auto* kind = path ? find_served_kind(*path) : nullptr;
    if (!kind) return;
    std::string namespace_ = kind->is_namespaced && path->namespace_.empty() ? "default" : path->namespace_;
    if (may_exist(inventory_, *kind, namespace_, path->name, index)) return;
    bool is_absent = is_true(*step.value, "absent");
    if (is_absent && step.name == "assert") return;  // the assertion may be there to show this
    if (step.value->contains("event")) return;       // a check for events does not need the object itself
    std::string at = step.pointer + "/object";
    if (is_absent) {
      source_.warn("KL311", at, step.text("object") + " is never created, so it is absent from the beginning",
                   nearest(*kind, *path, namespace_));
      return;
    }
    const auto* later = find_later(*kind, namespace_, path->name, index);
    if (later) {
      std::string where = fmt::format("it is created in line {}, after this", inventory_.steps[later->step].line);
      source_.warn("KL304", at, step.text("object") + " does not exist yet", where);
    } else {
      source_.warn("KL304", at, "nothing creates " + step.text("object"), nearest(*kind, *path, namespace_));
    }
  }

  // `check` is the value of logs, exec-in or reaches.
  void check_asked_pod(const ListedStep& check, std::size_t index) {
    const auto& kind = *find_served_kind("pod");
    ObjectPath path{"pod", check.text("namespace").empty() ? "default" : check.text("namespace"), check.text("pod")};
    if (path.name.empty() || may_exist(inventory_, kind, path.namespace_, path.name, index)) return;
    source_.warn("KL304", check.pointer + "/pod", "no earlier step creates " + path.text(),
                 nearest(kind, path, path.namespace_));
  }

  void check_duplicates() {
    std::set<std::tuple<std::size_t, std::string, std::string, std::string>> seen;
    for (const auto& object : inventory_.objects) {
      if (object.name.empty()) continue;
      if (seen.emplace(object.step, object.kind->group_kind(), object.namespace_, object.name).second) continue;
      source_.warn("KL214", object.pointer,
                   fmt::format("{} {} is listed twice in this step: the second is merged into the first",
                               object.kind->kind, object.name));
    }
  }

  void check_namespaces() {
    const auto* kind = find_served_kind("namespace");
    for (const auto& object : inventory_.objects) {
      if (!kind || object.namespace_.empty()) continue;
      // A namespace that is created in the same step counts as well.
      if (may_exist(inventory_, *kind, "", object.namespace_, object.step)) continue;
      const auto* later = find_later(*kind, "", object.namespace_, object.step);
      std::string suggestion =
          later ? fmt::format("it is created in line {}, after this", inventory_.steps[later->step].line) : "";
      if (suggestion.empty()) suggestion = did_you_mean(object.namespace_, namespaces());
      std::string at = object.pointer + "/metadata/namespace";
      source_.warn("KL216", at, "nothing creates the namespace \"" + object.namespace_ + "\"", suggestion);
    }
  }

 private:
  const CreatedObject* find_later(const api::KindInfo& kind, const std::string& namespace_, const std::string& name,
                                  std::size_t step) const {
    for (const auto& made : inventory_.objects) {
      bool is_it = made.kind->full_name == kind.full_name && made.namespace_ == namespace_ && is_named(name, made.name);
      if (is_it && made.step > step) return &made;
    }
    return nullptr;
  }

  // The path of an object of the same kind with the same name in another namespace, or with a similar name.
  std::string nearest(const api::KindInfo& kind, const ObjectPath& path, const std::string& namespace_) const {
    std::vector<std::string> names;
    for (const auto& made : inventory_.objects) {
      if (made.kind->full_name != kind.full_name || made.name.empty()) continue;
      if (made.namespace_ == namespace_) names.push_back(made.name);
      ObjectPath elsewhere = path;
      elsewhere.namespace_ = made.namespace_;
      if (made.name == path.name) return elsewhere.text();
    }
    ObjectPath better = path;
    better.name = did_you_mean(path.name, names);
    return better.name.empty() ? "" : better.text();
  }

  std::vector<std::string> namespaces() const {
    std::vector<std::string> names = {"default", "kube-system"};
    for (const auto& made : inventory_.objects) {
      if (builtin_name(*made.kind) == "Namespace") names.push_back(made.name);
    }
    return names;
  }

  Source& source_;
  const Inventory& inventory_;
};

}  // namespace

void check_existence(Source& source, const Inventory& inventory) {
  ExistenceLint checker(source, inventory);
  for (std::size_t i = 0; i < inventory.steps.size(); ++i) {
    const auto& step = inventory.steps[i];
    if (step.name == "exec-in") checker.check_asked_pod(step, i);
    if (!names_an_object(step)) continue;
    checker.check_named(i);
    for (const char* key : {"logs", "exec-in", "reaches"}) {
      if (step.value->contains(key)) checker.check_asked_pod({key, step.pointer + "/" + key, &step.value->at(key)}, i);
    }
  }
  checker.check_duplicates();
  checker.check_namespaces();
}

}  // namespace kubeloop::simulator
