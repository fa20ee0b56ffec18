// An object is borrowed if its name is a word of the manifests. That needs no list of the fields that refer to objects,
// and finds a Service in an address too.
#include "features/manifests/check/neighbours.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;
using BorrowedKey = std::tuple<std::string, std::string, std::string>;  // kind, namespace and name

bool may_name_an_object(const std::string& key) {
  return key != "metadata" && key != "selector" && key != "apiVersion" && key != "apiGroups" && key != "image";
}

struct MentionedNames {
  std::set<std::string> values;     // whole ones
  std::set<std::string> words;      // within values
  std::set<std::string> qualified;  // "SERVICE.NAMESPACE"
  std::set<std::string> namespaces;

  void add_object(const json& object, const std::string& space) {
    const std::string& kind = api::text_at(object, "kind");
    if (kind == "CustomResourceDefinition") return;
    const std::string written = text_at(object, {"metadata", "namespace"});
    values.insert(*namespaces.insert(written.empty() ? space : written).first);
    // The CRDs of deployers would only reject what a patch or a variable of theirs still has to complete.
    if (is_deployer(object)) return;
    values.insert(concatenated({kind, ".", api::group_of(api::text_at(object, "apiVersion"))}));
    for (const auto& [key, member] : object.items()) {
      if (may_name_an_object(key)) add_value(member);
    }
  }

  void add_value(const json& value) {
    constexpr std::size_t kMaxNameBytes = 253;
    if (value.is_structured()) {
      for (const auto& item : value.items()) {
        if (may_name_an_object(item.key())) add_value(item.value());
      }
    }
    if (!value.is_string()) return;
    std::string text = value.get<std::string>();
    if (text.size() <= kMaxNameBytes) values.insert(text);
    const auto is_separator = [](char c) { return !is_digit(c) && c != '-' && c != '.' && (c < 'a' || c > 'z'); };
    std::ranges::replace_if(text, is_separator, ' ');
    for (const auto host : split(text, ' ')) {
      const std::size_t dot = host.find('.');
      words.emplace(host.substr(0, dot));
      if (dot != std::string_view::npos) qualified.emplace(host.substr(0, host.find('.', dot + 1)));
    }
  }
};

bool is_in_a_namespace(const std::string& kind) {
  return kind == "Secret" || kind == "ConfigMap" || kind == "Service" || kind == "ServiceAccount" || kind == "Role" ||
         kind == "PersistentVolumeClaim";
}

BorrowedKey key_of_shared(const std::string& kind, const std::string& space, const std::string& name) {
  return {kind, !is_in_a_namespace(kind) ? "" : space.empty() ? "default" : space, name};
}

BorrowedKey key_of_present(const json& object, const std::string& default_space) {
  const std::string& kind = api::text_at(object, "kind");
  const std::string written = text_at(object, {"metadata", "namespace"});
  const std::string& space = written.empty() ? default_space : written;
  if (const auto secret = declared_secret(object)) return key_of_shared("Secret", space, secret->name);
  if (kind == "CustomResourceDefinition")
    return {kind, "", text_at(object, {"spec", "names", "kind"}) + "." + text_at(object, {"spec", "group"})};
  return key_of_shared(kind, space, text_at(object, {"metadata", "name"}));
}

json borrowed_form(const SharedObject& shared, const BorrowedKey& key, const std::vector<json>& own) {
  json object = json::parse(shared.text);
  if (const auto secret = declared_secret(object)) return placeholder_secret(*secret, own);
  object["metadata"].erase("namespace");
  if (!std::get<1>(key).empty()) object["metadata"]["namespace"] = std::get<1>(key);
  // Its webhook belongs to the other application.
  if (shared.kind == "CustomResourceDefinition" && object["spec"].is_object()) object["spec"].erase("conversion");
  return object;
}

}  // namespace

Neighbours::Neighbours(const std::vector<FoundApplication>& applications) : applications_(applications) {
  for (std::size_t i = 0; i < applications.size(); ++i) {
    for (const SharedObject& object : applications[i].contents.shared) by_name_.emplace(object.name, Offer{i, &object});
  }
}

bool Neighbours::may_lend(std::size_t lender, std::size_t borrower) const {
  const FoundApplication& from = applications_[lender];
  const FoundApplication& to = applications_[borrower];
  const bool are_clusters_known = from.application.deployer && to.application.deployer &&
                                  !from.application.cluster.empty() && !to.application.cluster.empty();
  if (lender == borrower || (are_clusters_known && from.application.cluster != to.application.cluster)) return false;
  const auto& workloads = from.contents.workloads;
  return std::ranges::find_first_of(workloads, to.contents.workloads) == workloads.end();
}

std::vector<BorrowedObject> Neighbours::objects_for(std::size_t index, const std::vector<json>& own,
                                                    const std::vector<json>& declared, const std::string& space) const {
  const std::string default_space = space.empty() ? "default" : space;
  MentionedNames mentioned;
  std::set<BorrowedKey> present;
  for (const json& object : own) mentioned.add_object(object, default_space);
  for (const json& object : own) present.insert(key_of_present(object, default_space));
  for (const char* name : {"default", "kube-system"}) present.emplace("Namespace", "", name);
  for (const json& object : declared) present.insert(key_of_present(object, default_space));
  const auto nearness = [&](const Offer& offer) {
    return shared_segments(applications_[offer.application].application.place(),
                           applications_[index].application.place());
  };
  std::vector<BorrowedObject> borrowed;
  for (int round = 0; round < 2; ++round) {  // a borrowed PVC names its class or volume
    std::map<BorrowedKey, Offer> chosen;
    std::set<std::string> names = mentioned.words;
    names.insert(mentioned.values.begin(), mentioned.values.end());
    for (const auto& name : names) {
      for (auto [entry, last] = by_name_.equal_range(name); entry != last; ++entry) {
        const Offer& offer = entry->second;
        const BorrowedKey key = key_of_shared(offer.object->kind, offer.object->namespace_, name);
        const std::string& its_space = std::get<1>(key);
        const bool is_near = its_space.empty() || mentioned.namespaces.contains(its_space);
        const bool is_meant = offer.object->kind == "Service"
                                  ? is_near || mentioned.qualified.contains(name + "." + its_space)
                                  : is_near && mentioned.values.contains(name);
        if (!is_meant || present.contains(key)) continue;
        if (offer.object->kind != "Namespace" && !may_lend(offer.application, index)) continue;
        Offer& best = chosen.emplace(key, offer).first->second;
        if (nearness(offer) > nearness(best)) best = offer;
      }
    }
    for (const auto& [key, offer] : chosen) {
      const auto& [kind, its_space, name] = key;
      present.insert(key);
      borrowed.push_back({borrowed_form(*offer.object, key, own),
                          fmt::format("{} {}{}{} from {}", kind, its_space, before_any("/", its_space), name,
                                      applications_[offer.application].application.name)});
      if (kind == "PersistentVolumeClaim") mentioned.add_object(borrowed.back().object, default_space);
    }
  }
  return borrowed;
}

}  // namespace kubeloop::simulator
