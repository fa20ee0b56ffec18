// The step `apply`: creates an object, or patches the one that exists.
#pragma once
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "libs/client/api_client.hpp"
#include "scenario-runner/language/apply_mode.hpp"

namespace kubeloop::simulator {

// Whether a client-side `kubectl apply` fails, because its copy of the manifest does not fit into the annotations.
bool is_too_large_to_annotate(const nlohmann::json& manifest);

enum class ApplyRequest : std::uint8_t {
  kClientSide,  // creates, or patches
  kServerSide,  // but an object that was last written otherwise is patched, so that it loses the fields it should
  kReplace,     // creates, or sends the whole object
  kCreate,      // fails if the object exists
};

struct ApplyOptions {
  ApplyRequest request = ApplyRequest::kClientSide;
  bool is_strict = false;  // an unknown field is an error, as it is for kubectl
  std::string manager{};   // for kServerSide
  bool forces_conflicts = false;
};

class Applier {
 public:
  // `env` and `client` must outlive this.
  Applier(const Env& env, client::ApiClient& client, ApplyMode mode = ApplyMode::kKubectl)
      : env_(env), client_(client), mode_(mode) {}

  awaitable<Result<void>> apply(const nlohmann::json& object);
  // As a tool that deploys applications does it. Here, a manifest may be too large to annotate.
  awaitable<Result<void>> deploy(const nlohmann::json& object, const ApplyOptions& options);

 private:
  awaitable<Result<void>> write(const nlohmann::json& object, ApplyOptions options, bool may_be_large);

  const Env& env_;
  client::ApiClient& client_;
  ApplyMode mode_;
  // By "RESOURCE/NAMESPACE/NAME". The value is the manifest if no annotation has it, and else null.
  std::map<std::string, nlohmann::json> applied_;
  std::set<std::string> written_by_client_;  // the keys of those that no server-side apply owns
};

}  // namespace kubeloop::simulator
