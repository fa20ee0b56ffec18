// Diagnoses the objects of a manifest file in the learner's own cluster, and keeps doing so while the learner works on
// the remedy. It changes nothing: it learns what the API server rejects from dry runs.
#pragma once
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "features/labs/virtual-time/virtual_lab.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::playground {

class LiveDiagnosis {
 public:
  // `lab` must outlive this.
  explicit LiveDiagnosis(lab::VirtualLab& lab) : lab_(lab) {}

  // Goes on until it is cancelled.
  awaitable<void> run();
  // Begins with the file of this name in the work directory, which kubectl is about to apply. "" ends the diagnosis.
  // It also ends when everything has been ready for two minutes.
  void watch(std::string name);
  // A command has ended.
  void note_activity();
  // The diagnosis, if it has changed since the last call. features/playground/page/types.js describes it as Diagnosis.
  std::optional<nlohmann::json> take_news();

 private:
  enum class Admission { kAccepted, kNotApplied, kRejected, kImmutable };
  struct ManifestFile {
    std::string text;
    std::vector<simulator::FileFinding> findings{};
    simulator::ApplyStep content{};
    std::vector<simulator::Patient> patients{};  // one for each object of `content`
    std::vector<Admission> admissions{};         // likewise
    simulator::Diagnosis earlier{};
    Duration reaction{};  // the longest reaction_time() of its objects
  };

  awaitable<Result<nlohmann::json>> look(std::string name);
  awaitable<Result<void>> read_file(std::string name);
  awaitable<Admission> try_to_apply(simulator::Patient& patient);
  void finish(simulator::Diagnosis& found);

  lab::VirtualLab& lab_;
  std::string watched_;
  int watches_ = 0;  // counts the calls of watch(), so that a look which one has overtaken is dropped
  std::optional<ManifestFile> file_;
  Instant active_at_{};
  Instant unready_at_{};
  Instant due_{};
  nlohmann::json latest_;
  bool has_news_ = false;
};

}  // namespace kubeloop::playground
