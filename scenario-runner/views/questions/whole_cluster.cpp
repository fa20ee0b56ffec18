// Lists the objects of a cluster, diagnoses those that may have a problem, and sums up the result.
#include "scenario-runner/views/questions/whole_cluster.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/word_wrap.hpp"
#include "scenario-runner/views/questions/problems.hpp"

namespace kubeloop::simulator {
namespace {

struct ClusterFindings {
  Diagnosis problems;
  std::int64_t unexamined = 0;  // objects beyond kMaxSuspects
};

ClusterFindings findings_among(const Suspects& suspects, Diagnosis found) {
  const nlohmann::json listed = suspects.problems(found);
  std::set<std::string> wanted;
  for (const auto& object : api::member_of(listed, "objects")) {
    if (object.contains("owned")) continue;
    const auto text = [&object](std::string_view member) { return api::text_at(object, member); };
    wanted.insert(diagnosed_object_name(ObjectDiagnosis{text("kind"), text("namespace"), text("name")}));
  }
  std::erase_if(found.objects, [&wanted](const auto& one) { return !wanted.contains(diagnosed_object_name(one)); });
  std::ranges::stable_sort(found.objects, {}, &ObjectDiagnosis::is_ready);
  return {std::move(found), api::number_at(listed, "unexamined")};
}

// A Service, for example, has the cause of its workload. Only the first object with a cause tells it in full.
void shorten_repeated_causes(std::vector<ObjectDiagnosis>& objects) {
  std::map<std::string, std::string> first_objects;  // by the cause and its field
  for (auto& object : objects) {
    const std::string name = diagnosed_object_name(object);
    for (auto& cause : object.causes) {
      if (cause.fields.empty()) continue;
      const std::string key = cause.text + faulty_field_name(cause.fields[0]);
      const std::string& first = first_objects.emplace(key, name).first->second;
      if (first == name) continue;
      const std::string text = "the same as for " + first;
      cause = RootCause{.rule = cause.rule, .text = text, .is_warning = cause.is_warning, .is_repetition = true};
    }
  }
}

std::string cluster_findings_text(ClusterFindings findings, const std::string& namespace_) {
  constexpr std::size_t kLineWidth = 100;
  auto& objects = findings.problems.objects;
  const auto warned = std::ranges::count_if(objects, &ObjectDiagnosis::is_ready);
  const auto unready = std::ssize(objects) - warned;
  const std::string place = namespace_.empty() ? "the cluster" : "the namespace " + namespace_;
  std::vector<std::string> counts;
  if (unready > 0) counts.push_back(fmt::format("{} object{} not ready", unready, unready == 1 ? " is" : "s are"));
  if (warned > 0) counts.push_back(fmt::format("{} object{} a warning", warned, warned == 1 ? " has" : "s have"));
  std::string text = objects.empty() ? fmt::format("Found nothing wrong in {}.\n", place)
                                     : fmt::format("In {}, {}.\n", place, fmt::join(counts, ", and "));
  shorten_repeated_causes(objects);
  for (auto& object : objects) {
    object.guesses.clear();
    object.image_guesses.clear();
    Diagnosis one;
    one.objects.push_back(std::move(object));
    text += "\n" + diagnosis_text(one);
  }
  std::string limits = "Custom resources were not examined; name one as KIND/NAME.";
  if (findings.unexamined > 0) {
    limits += fmt::format(" Nor were {} objects beyond the first {}; choose a namespace with -n.", findings.unexamined,
                          kMaxSuspects);
  }
  return text + "\n" + wrap_words("", limits, 0, kLineWidth);
}

}  // namespace

awaitable<Result<std::string>> explain_cluster(const AskedCluster& cluster, std::string namespace_,
                                               std::string output) {
  client::ApiClient client(cluster.hub, {.actor = "kubeloop"});
  const std::string encoded = http::url_encode(namespace_);
  if (!namespace_.empty()) {
    const auto known = co_await client.raw("GET", api::kNamespaces.path("", encoded), "", "", client::Cause());
    if (!known) co_return known;
  }
  Suspects suspects;
  for (const std::string plural : Suspects::resources()) {
    const api::Resource resource = find_resource(plural).value();
    if (!resource.is_namespaced && !namespace_.empty()) continue;
    const auto text = co_await client.raw("GET", resource.path(encoded, ""), "", "", client::Cause());
    if (!text) co_return text;
    const nlohmann::json list = api::parse_document(*text);
    for (const auto& object : api::member_of(list, "items")) suspects.consider(plural, object);
  }
  const std::vector<Patient> patients = suspects.patients();
  auto found = co_await diagnose(client, patients, cluster.env.clock.wall());
  if (!found) co_return failure(found.error());
  ClusterFindings findings = findings_among(suspects, std::move(*found));
  if (output != "json" && output != "yaml") co_return cluster_findings_text(std::move(findings), namespace_);
  nlohmann::json document;
  document["objects"] = nlohmann::json(diagnosis_json(findings.problems));
  document["unexamined"] = findings.unexamined;
  co_return output == "yaml" ? api::to_yaml(document) : document.dump(2) + "\n";
}

}  // namespace kubeloop::simulator
