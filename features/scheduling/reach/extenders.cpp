// Finds out whether the extenders of a configuration have taken part in a test. Declared in reach.hpp.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "clusters/cluster/component_instance.hpp"
#include "clusters/sim_loop.hpp"
#include "features/scheduling/reach/reach.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/absolute_url.hpp"
#include "scheduler/extenders/extender_spec.hpp"

namespace kubeloop::scheduling {
namespace {

// It has the members of the calls filter, prioritize and preempt.
constexpr std::string_view kTrialCall =
    R"({"Pod":{"metadata":{"name":"kubeloop-trial","namespace":"default","uid":"kubeloop-trial"},)"
    R"("spec":{"containers":[{"name":"main","image":"none","resources":{}}]},"status":{}},)"
    R"("Nodes":{"metadata":{},"items":[]},"NodeNames":[],"NodeNameToVictims":{},"NodeNameToMetaVictims":{}})";

// Sets `problem` unless the extender answers with JSON.
awaitable<void> try_extender_call(http::Transport* extender, std::string target, std::string* problem) {
  http::Request request("POST", std::move(target));
  request.headers.add("Content-Type", "application/json");
  request.body = kTrialCall;
  const auto response = co_await extender->send(std::move(request));
  if (!response) {
    *problem = response.error().message();
  } else if (response->code != 200) {
    *problem = "its status code is " + std::to_string(response->code);
  } else if (!nlohmann::json::accept(response->text())) {
    *problem = "its answer is no JSON";
  }
}

// Returns why a call fails whose failure the scheduler would ignore, or "".
std::string hidden_failure_of(const scheduler::ExtenderSpec& extender) {
  const auto url = http::parse_absolute_url(extender.urlPrefix);
  if (!url) return url.error().message();
  simulator::SimLoop loop;
  NoFaults no_faults;
  const Env env(loop.executor(), loop, Rng(1), Log(), no_faults);
  const auto transport = simulator::connect_real_extender(env, extender);
  for (const std::string* verb : {&extender.filterVerb, &extender.prioritizeVerb, &extender.preemptVerb}) {
    if (verb->empty() || !(extender.ignorable || verb == &extender.prioritizeVerb)) continue;
    std::string problem;
    TaskGroup tasks(env);
    const std::string target = url->target.substr(0, url->target.find_last_not_of('/') + 1) + "/" + *verb;
    tasks.spawn("extender", try_extender_call(transport.get(), target, &problem));
    loop.run_until(Instant::max(), [&tasks] { return tasks.live() == 0; });
    if (!problem.empty()) return "the call " + *verb + " fails, and the scheduler goes on without it: " + problem;
  }
  return "";
}

}  // namespace

std::vector<simulator::LeftOut> idle_extenders(const Reach& reach, const nlohmann::json& configuration) {
  std::vector<simulator::LeftOut> entries;
  for (int number = 0; const nlohmann::json& written : api::member_of(configuration, kExtendersSetting)) {
    const auto extender = api::view_of<scheduler::ExtenderSpec>(written);
    const auto is_requested = [&reach](const auto& resource) { return reach.resources.contains(resource.name); };
    const auto& managed = extender.managedResources;
    const bool was_asked = managed.empty() || std::ranges::any_of(managed, is_requested);
    // Its URL may have credentials.
    simulator::LeftOut entry{.subject = "extender " + std::to_string(++number), .cause = "idle-extender"};
    entry.text = was_asked ? hidden_failure_of(extender) : "no bound pod requests one of its managedResources";
    entry.remedy = was_asked ? "start the extender before the test" : "test it with pods that do";
    if (!entry.text.empty()) entries.push_back(std::move(entry));
  }
  return entries;
}

}  // namespace kubeloop::scheduling
