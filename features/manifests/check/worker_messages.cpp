// A worker's message begins with what its job has read.
#include "features/manifests/check/worker_messages.hpp"

#include <set>

#include "clusters/flow/input_observer.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "scenario-runner/sweep/worker_pool.hpp"

namespace kubeloop::simulator {
namespace {

struct RecordedInputs final : InputObserver {
  void take_document(const nlohmann::json& document) override {
    if (api::text_at(document, "kind") == "CustomResourceDefinition") return;  // large, and never confidential
    documents.insert(document.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
  void take_faulty_text(std::string_view text) override { faulty_texts.emplace(text); }

  void carry(WorkerMessage& message) {
    message.carry(documents);
    message.carry(faulty_texts);
  }

  std::set<std::string> documents;
  std::set<std::string> faulty_texts;
};

}  // namespace

Result<void> run_message_jobs(const WorkerSettings& settings, const std::string& what, std::size_t count,
                              const std::function<void(std::size_t, WorkerMessage&)>& work,
                              const std::function<void(std::size_t, Result<WorkerMessage>)>& on_result) {
  WorkerJobs jobs{.count = count, .workers = settings.workers, .forks_each = true, .has_quit = settings.has_quit};
  jobs.work = [&work](std::size_t job) {
    RecordedInputs inputs;
    input_observer = &inputs;
    WorkerMessage result;
    work(job, result);
    input_observer = nullptr;
    WorkerMessage message;
    inputs.carry(message);
    return crypto::base64_encode(message.bytes + result.bytes);
  };
  std::size_t done = 0;
  jobs.on_result = [&](std::size_t job, const Result<std::string>& line) {
    if (settings.on_progress) settings.on_progress(what, ++done, count);
    auto bytes = line ? crypto::base64_decode(*line) : line;
    if (!bytes) return on_result(job, failure(bytes.error()));
    WorkerMessage message{std::move(*bytes), true};
    RecordedInputs inputs;
    inputs.carry(message);
    if (input_observer != nullptr) {
      for (const auto& text : inputs.documents) input_observer->take_document(nlohmann::json::parse(text));
      for (const auto& text : inputs.faulty_texts) input_observer->take_faulty_text(text);
    }
    on_result(job, std::move(message));
  };
  return run_in_workers(jobs);
}

}  // namespace kubeloop::simulator
