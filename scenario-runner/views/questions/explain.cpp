// Asks the API server, the scheduler and the kubelets about an object, and puts their answers together.
#include "scenario-runner/views/questions/explain.hpp"

#include <fmt/format.h>

#include "clusters/cluster/cluster.hpp"
#include "clusters/flow/flow_record.hpp"
#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/diagnosis/custom_resource.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/served_kinds.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/questions/answers.hpp"
#include "scenario-runner/views/questions/decisions.hpp"
#include "scheduler/explain/explanation.hpp"

namespace kubeloop::simulator {
namespace {

// `word` is NAME for a pod, or KIND/NAME.
Result<Patient> patient_named(const std::string& word, const std::string& namespace_) {
  const auto slash = word.find('/');
  const auto resource = find_resource(slash == std::string::npos ? "pod" : word.substr(0, slash));
  if (!resource) return failure(resource.error());
  const nlohmann::json metadata = {{"name", word.substr(slash + 1)},
                                   {"namespace", resource->is_namespaced ? namespace_ : ""}};
  return Patient{
      .manifest = {{"apiVersion", resource->api_version()}, {"kind", resource->kind}, {"metadata", metadata}},
      .may_be_gone = true};
}

// The diagnosis and the scheduler both say what is wrong and what helps. Keeps the words of the one that knows more.
void remove_repetitions(ObjectDiagnosis& pod, nlohmann::json& decision) {
  const std::string state = api::text_at(decision, "state");
  const bool has_groups = state == "Unschedulable" && api::member_of(decision, "refused").size() > 1;
  if (has_groups || state == "Nominated" || state == "Queued" || state == "Binding" || state == "Error") {
    for (auto& cause : pod.causes) {
      if (!cause.is_warning && !cause.remedy.contains("did you mean")) cause.remedy.clear();
    }
  } else {
    decision.erase("remedy");
  }
  if (state == "Scheduled" && decision.contains("nodes"))
    decision["summary"] = fmt::format("{} is on {}.", api::text_at(decision, "pod"), api::text_at(decision, "node"));
  const bool is_advised = state == "Unschedulable" || state == "Nominated";
  if (!is_advised || has_groups || !decision.contains("refused")) return;
  for (auto& group : decision["refused"]) group.erase("remedy");
}

struct DecisionsAnswer {
  nlohmann::json list;  // null if they could not be read
  std::string text;
};

// Pods and custom resources have explanations of their own, and seldom a decision. For them, having none gets no text.
awaitable<DecisionsAnswer> decisions_of_object(const AskedCluster& cluster, client::ApiClient& client,
                                               api::Resource resource, std::string namespace_, std::string name) {
  const ObjectParts object{view_name_of(resource), namespace_or_default(resource, namespace_), std::move(name)};
  const std::string key =
      concatenated({object.resource, before_any("/", object.namespace_), object.namespace_, "/", object.name});
  const WallTime now = cluster.env.clock.wall();
  auto list = co_await ask_for_decisions(client, key, now);
  DecisionsAnswer answer;
  if (!list) {
    if (cluster.note) cluster.note("note: the decisions cannot be read: " + list.error().message());
    co_return answer;
  }
  const bool may_be_silent = object.resource == "pods" || object.resource.contains('.');
  if (!list->empty() || !may_be_silent) answer.text = decisions_text(*list, object_in_words(object), now);
  answer.list = std::move(*list);
  co_return answer;
}

// `decision` is the scheduler's answer, or "": as YAML for that output, and otherwise as JSON. `found` is empty for a
// kind that has no diagnosis.
std::string explanation(Diagnosis found, const std::string& decision, const nlohmann::json& guesses,
                        const DecisionsAnswer& decided, const std::string& output) {
  nlohmann::json document = nlohmann::json::object();
  if (!found.objects.empty()) document["diagnosis"] = nlohmann::json(diagnosis_json(found).front());
  if (!decided.list.is_null()) document["decisions"] = decided.list;
  if (found.objects.size() > 1) {
    document["owned"] = nlohmann::json(diagnosis_json(found));
    document["owned"].erase(0);
  }
  if (!guesses.empty()) document["guesses"] = guesses;
  if (output == "yaml") return decision + api::to_yaml(document);
  if (output == "json") {
    if (const auto rest = nlohmann::json::parse(decision, nullptr, false); rest.is_object()) document.update(rest);
    return document.dump(2) + "\n";
  }
  if (found.objects.empty()) return decided.text;
  const std::string decisions = decided.text.empty() ? "" : "\n" + decided.text;
  found.objects.front().image_guesses.clear();  // so that each guess is listed
  auto parsed = nlohmann::json::parse(decision, nullptr, false);
  if (!parsed.is_object()) return diagnosis_text(found) + decisions;
  ObjectDiagnosis& pod = found.objects.front();
  pod.guesses.clear();
  if (!pod.is_ready()) remove_repetitions(pod, parsed);
  const bool is_notable = !pod.causes.empty() || !pod.unchecked.empty() || pod.state.contains(" restart");
  return (is_notable ? diagnosis_text(found) + "\n" : "") + scheduler::render_explanation(parsed, output) +
         decisions + guesses_text(guesses);
}

// The end of the message for a missing pod, if a workload has its name; otherwise "".
awaitable<std::string> workload_hint(const AskedCluster& cluster, client::ApiClient& client,
                                     scheduler::Question question) {
  std::vector<Patient> workloads;
  for (const std::string kind : {"deployment/", "statefulset/", "daemonset/", "job/"})
    workloads.push_back(patient_named(kind + question.pod, question.namespace_).value());
  const auto found = co_await diagnose(client, workloads, cluster.env.clock.wall());
  if (!found || found->objects.empty()) co_return "";
  co_return fmt::format("; did you mean \"{}/{}\"?", to_lower(found->objects.front().kind), question.pod);
}

// "the client NAME bound it to NODE ..." if the flow log says that somebody else than our scheduler did; otherwise "".
awaitable<std::string> external_binding(http::Transport& hub, client::ApiClient& client, scheduler::Question question) {
  const auto text = co_await client.get(api::kPods, question.namespace_, question.pod, client::Cause());
  const nlohmann::json pod = api::parse_document(text.value_or("{}"));
  const nlohmann::json& spec = api::member_of(pod, "spec");
  if (api::text_at(spec, "nodeName").empty()) co_return "";
  const auto created = api::parse_time(api::text_at(api::member_of(pod, "metadata"), "creationTimestamp"));
  std::string binder;
  const TakeFlowLine take = [&](std::string_view line) {
    const auto event = parse_flow_event(line);
    if (event && event->time >= created.value_or(WallTime())) binder = is_external(*event) ? event->actor() : "";
    return true;
  };
  const std::string binding = fmt::format("pods/{}/{}/binding", question.namespace_, question.pod);
  std::ignore = co_await read_flow_lines(hub, "kinds=commit&object=" + http::url_encode(binding), take);
  if (binder.empty()) co_return "";
  co_return fmt::format("the client {} bound it to {}, and its schedulerName is {}", binder,
                        api::text_at(spec, "nodeName"), api::text_at(spec, "schedulerName"));
}

awaitable<Result<std::string>> explain_custom_resource(const AskedCluster& cluster, scheduler::Question question) {
  client::ApiClient client(cluster.hub, {.actor = "kubeloop"});
  const auto slash = question.pod.find('/');
  const ObjectPath path{question.pod.substr(0, slash), question.namespace_, question.pod.substr(slash + 1)};
  const auto served = co_await with_served_kind(client, path);
  if (!served) co_return failure(served.error());
  if (!served->custom) co_return failure(400, "BadRequest", no_such_kind(path.kind));
  const auto found = co_await diagnose_custom_resource(client, *served, cluster.env.clock.wall());
  if (!found) co_return failure(found.error());
  const auto decided =
      co_await decisions_of_object(cluster, client, served->custom->resource(), path.namespace_, path.name);
  co_return explanation(*found, "", nullptr, decided, question.output);
}

}  // namespace

nlohmann::json pod_like(const nlohmann::json& manifest) {
  using api::member_of;
  const bool is_pod = member_of(manifest, "kind") == "Pod";
  const auto& given = is_pod ? manifest : api::pod_template_of(manifest);
  if (!member_of(given, "spec").is_object()) return nullptr;
  nlohmann::json pod = {{"apiVersion", "v1"}, {"kind", "Pod"}, {"spec", given["spec"]}};
  pod["metadata"] = {{"generateName", "capacity-"}, {"labels", member_of(member_of(given, "metadata"), "labels")}};
  // A pod that `kubectl get` has printed names the node that it got, not one that it demands.
  if (member_of(member_of(given, "metadata"), "uid").is_string()) pod["spec"].erase("nodeName");
  for (const auto& claim : member_of(member_of(manifest, "spec"), "volumeClaimTemplates")) {
    nlohmann::json& volumes = pod["spec"]["volumes"];
    if (!volumes.is_array()) volumes = nlohmann::json::array();
    nlohmann::json volume = {{"name", member_of(member_of(claim, "metadata"), "name")}};
    std::erase_if(volumes.get_ref<nlohmann::json::array_t&>(),
                  [&volume](const nlohmann::json& other) { return member_of(other, "name") == volume["name"]; });
    volume["ephemeral"]["volumeClaimTemplate"]["spec"] = member_of(claim, "spec");
    volumes.push_back(std::move(volume));
  }
  return pod;
}

awaitable<Result<std::string>> explain_object(const AskedCluster& cluster, scheduler::Question question) {
  const auto patient = patient_named(question.pod, question.namespace_);
  const bool is_custom = !patient && find_served_kind(question.pod.substr(0, question.pod.find('/'))) == nullptr;
  if (!patient && !is_custom) co_return failure(patient.error());
  const bool is_pod = patient && patient->manifest["kind"] == "Pod";
  const bool asks_scheduler = !question.node.empty() || question.wants_all_filters || question.wants_changes;
  if (asks_scheduler && !is_pod) co_return failure(400, "", "--node, --all-filters and --would-fit need a pod");
  if (is_custom) co_return co_await explain_custom_resource(cluster, question);
  client::ApiClient client(cluster.hub, {.actor = "kubeloop"});
  const api::Resource resource = find_resource(api::text_at(patient->manifest, "kind")).value();
  const std::string name = patient->manifest["metadata"]["name"];
  if (!can_diagnose(std::string(resource.plural))) {
    const std::string space = http::url_encode(namespace_or_default(resource, question.namespace_));
    const auto stored = co_await client.get(resource, space, http::url_encode(name), client::Cause());
    if (!stored) co_return stored;
    const auto decided = co_await decisions_of_object(cluster, client, resource, question.namespace_, name);
    co_return explanation(Diagnosis(), "", nullptr, decided, question.output);
  }
  const std::vector<Patient> patients(1, *patient);
  auto found = co_await diagnose(client, patients, cluster.env.clock.wall());
  if (!found) co_return failure(found.error());
  Result<std::string> decision;
  nlohmann::json guesses;
  bool wants_decision = is_pod && (cluster.reaches_scheduler || asks_scheduler);
  if (is_pod) question.pod = name;
  if (is_pod && !asks_scheduler && !found->objects.empty()) {
    const std::string binding = co_await external_binding(cluster.hub, client, question);
    if (!binding.empty()) found->objects.front().state += "; " + binding;
    if (!binding.empty() && question.output != "json" && question.output != "yaml") wants_decision = false;
  }
  if (wants_decision) {
    scheduler::Question asked = question;
    if (asked.output != "yaml") asked.output = "json";
    decision = co_await cluster.ask_scheduler(http::Request("GET", asked.target(scheduler::kExplainPath)));
    if (!decision && decision.error().code() == 404 && found->objects.empty()) {
      const std::string hint = co_await workload_hint(cluster, client, question);
      decision.error().message() += hint;
    }
    if (!decision && (asks_scheduler || found->is_ready())) co_return decision;
    if (!decision) cluster.note("note: " + decision.error().message());
    guesses = co_await ask_kubelet_for_guesses(cluster.hub, question.namespace_, question.pod);
  }
  if (found->objects.empty()) co_return failure(404, "NotFound", question.pod + " does not exist");
  const auto decided = co_await decisions_of_object(cluster, client, resource, question.namespace_, name);
  co_return explanation(*found, decision.value_or(""), guesses, decided, question.output);
}

awaitable<Result<std::string>> answer_explain_step(const Env& env, Cluster& cluster, std::string target) {
  const auto question = scheduler::Question::in(http::parse_url(target));
  if (!question.pod.contains('/')) co_return co_await cluster.ask_scheduler(target);
  AskedCluster asked{env, cluster.admin()};
  asked.ask_scheduler = [&cluster](const http::Request& request) { return cluster.ask_scheduler(request.target); };
  asked.note = [](const std::string&) {};
  co_return co_await explain_object(asked, question);
}

awaitable<Result<std::string>> explain_capacity(const AskedCluster& cluster, scheduler::Question question,
                                                std::string manifests, std::string file) {
  const auto documents = parse_manifests(manifests, file);
  if (!documents) co_return failure(documents.error());
  auto found =
      std::ranges::find_if(*documents, [](const auto& one) { return pod_like(one->document.value).is_object(); });
  if (found == documents->end()) co_return failure(400, "", file + ": has neither a Pod nor a pod template");
  const auto& own = api::member_of(api::member_of((*found)->document.value, "metadata"), "namespace");
  const auto namespace_ = http::url_encode(own.is_string() ? own.get<std::string>() : question.namespace_);
  client::ApiClient client(cluster.hub, {.actor = "kubeloop"});
  // A dry run adds defaults, the priority and default requests.
  auto pod =
      co_await client.raw("POST", api::kPods.path(namespace_, "") + "?dryRun=All&fieldValidation=Strict",
                          "application/json", api::json_text(pod_like((*found)->document.value)), client::Cause());
  if (!pod) co_return pod;
  http::Request request("POST", question.target(scheduler::kCapacityPath));
  request.body = std::move(*pod);
  co_return co_await cluster.ask_scheduler(std::move(request));
}

}  // namespace kubeloop::simulator
