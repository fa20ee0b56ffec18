// What is wrong in a cluster, for `kubeloop explain` and the web UI: chooses the objects to diagnose, and writes the
// result (`Problems` in the page's types.js). Pure.
#pragma once
#include <array>
#include <span>

#include "apiserver/request/present_decisions.hpp"
#include "clusters/flow/flow_text.hpp"
#include "clusters/flow/object_record.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxSuspects = 200;

// Whether every cluster has the object, or keeps it for itself.
bool is_system_object(const ObjectParts& name, const nlohmann::json& object);

// Collects the objects that may have a problem. Beyond kMaxSuspects, it leaves out first those that belong to a
// workload, and then those that look well.
class Suspects {
 public:
  // The resources whose objects consider() expects.
  static std::span<const char* const> resources();

  void consider(const std::string& plural, const nlohmann::json& object);
  [[nodiscard]] std::vector<Patient> patients() const;
  // `found` is the diagnosis of patients(). Lists only the objects that have a cause.
  [[nodiscard]] nlohmann::json problems(const Diagnosis& found) const;

 private:
  enum Rank : std::uint8_t { kUnready, kOther, kOwned };
  std::array<std::vector<Patient>, 3> ranked_;
  std::set<std::string> owned_;  // keys
};

// As diagnosis_json(), with the key of each object and of each field's object.
nlohmann::json keyed_diagnosis(const Diagnosis& found);

// The latest state of each object that exists, by its key.
using ChangesByObject = std::map<std::string, const RecordedChange*>;
// Diagnoses recorded objects, so without logs and connection tests. Adds the bytes that it has parsed to `cost`.
nlohmann::json recorded_problems(const ChangesByObject& stored, const apiserver::PresentDecisions& decisions,
                                 WallTime now, std::size_t& cost);

}  // namespace kubeloop::simulator
