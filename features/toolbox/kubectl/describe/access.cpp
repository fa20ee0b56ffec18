// Describes service accounts, the objects of RBAC, and CertificateSigningRequests.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/request_names.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

// `secrets` is null if they cannot be listed.
void add_secret_names(Page& page, std::string_view title, const Json& references, const Json& secrets) {
  Words names = page.filled_for_each("{name}", references);
  for (auto& name : names) {
    if (!secrets.is_null() && element_with(secrets, "metadata.name", name).is_null()) name += " (not found)";
  }
  page.add_column(title, names);
}

bool is_token_of(const Json& secret, const Json& account) {
  const Json& annotations = json_at(secret, "metadata.annotations");
  return text_at(secret, "type") == "kubernetes.io/service-account-token" &&
         api::text_at(annotations, "kubernetes.io/service-account.name") == text_at(account, "metadata.name") &&
         api::text_at(annotations, "kubernetes.io/service-account.uid") == text_at(account, "metadata.uid");
}

// "deployments.apps/scale"
std::string resource_with_group(std::string resource, const std::string& group) {
  return resource.insert(std::min(resource.find('/'), resource.size()), concatenated({before_any(".", group), group}));
}

// A row for each resource and name with all its verbs, and one for each URL and verb.
Json role_rows(const Json& rules) {
  constexpr std::size_t kMaxGrants = 100'000;  // a rule multiplies its groups, resources, names and verbs
  std::map<std::array<std::string, 3>, Words> verbs_by_resource;
  Json rows = Json::array();
  std::size_t grants = 0;
  const auto count_of = [](const Json& rule, const char* field) {
    return std::max<std::size_t>(json_at(rule, field).size(), 1);
  };
  for (const Json& rule : rules) {
    std::size_t product = 1;
    for (const char* field : {"apiGroups", "resources", "resourceNames", "nonResourceURLs", "verbs"})
      product = std::min(product * count_of(rule, field), kMaxGrants);
    grants += product;
    if (grants >= kMaxGrants) give_up("kubeloop: the role has too many rules to be described");
    Words names = element_texts(json_at(rule, "resourceNames"));
    names.resize(count_of(rule, "resourceNames"));
    for (const auto& verb : element_texts(json_at(rule, "verbs"))) {
      for (const Json& url : json_at(rule, "nonResourceURLs")) rows.push_back({{"url", url}, {"verbs", Words{verb}}});
      for (const auto& group : element_texts(json_at(rule, "apiGroups"))) {
        for (const auto& resource : element_texts(json_at(rule, "resources"))) {
          for (const auto& name : names) {
            Words& verbs = verbs_by_resource[{group, resource, name}];
            if (std::ranges::count(verbs, verb) == 0) verbs.push_back(verb);
          }
        }
      }
    }
  }
  for (const auto& [key, verbs] : verbs_by_resource) {
    const auto& [group, resource, name] = key;
    rows.push_back({{"group", group},
                    {"resource", resource},
                    {"shown", resource_with_group(resource, group)},
                    {"name", name},
                    {"verbs", verbs}});
  }
  return rows;
}

std::string signing_status(const Json& request) {
  const auto has = [&](const std::string& type) {
    return !element_with(json_at(request, "status.conditions"), "type", type).is_null();
  };
  std::string status = has("Approved") ? "Approved" : "Pending";
  if (has("Denied")) status = "Denied";
  if (has("Failed")) status += ",Failed";
  return text_at(request, "status.certificate").empty() ? status : status + ",Issued";
}

void add_requested_names(Page& page, crypto::RequestNames names) {
  constexpr std::pair<const char*, const char*> kAttributes[] = {{"O", "Organization"},
                                                                 {"OU", "Organizational Unit"},
                                                                 {"C", "Country"},
                                                                 {"L", "Locality"},
                                                                 {"ST", "Province"},
                                                                 {"street", "StreetAddress"},
                                                                 {"postalCode", "PostalCode"}};
  constexpr std::pair<const char*, const char*> kAlternatives[] = {
      {"DNS", "DNS Names"}, {"email", "Email Addresses"}, {"URI", "URIs"}, {"IP", "IP Addresses"}};
  const auto last_of = [](const Words& values) { return values.empty() ? "" : values.back(); };
  const auto add_list = [&](const char* title, const Words& values) {
    if (!values.empty()) page.add_text(fmt::format("\t{}:\t{}\n", title, joined(values, "\n\t\t")));
  };
  page.add_text(fmt::format("Subject:\n\tCommon Name:\t{}\n\tSerial Number:\t{}\n", last_of(names.subject["CN"]),
                            last_of(names.subject["serialNumber"])));
  for (const auto& [key, title] : kAttributes) add_list(title, names.subject[key]);
  if (!names.alternatives.empty()) page.add_text("Subject Alternative Names:\n");
  for (const auto& [key, title] : kAlternatives) add_list(title, names.alternatives[key]);
}

}  // namespace

void add_service_account(Page& page, const Json& account) {
  Json secrets;
  refusal_of([&] { secrets = page.list(collection_beside(account, "/api/v1", "secrets")); });
  page.add_name_and_labels(account);
  add_secret_names(page, "Image pull secrets", json_at(account, "imagePullSecrets"), secrets);
  add_secret_names(page, "Mountable secrets", json_at(account, "secrets"), secrets);
  Words tokens;
  for (const Json& secret : secrets) {
    if (is_token_of(secret, account)) tokens.push_back(text_at(secret, "metadata.name"));
  }
  page.add_column("Tokens", tokens);
}

void add_role(Page& page, const Json& role) {
  page.add("Name:\t{metadata.name}\n", role);
  page.add(kLabelLines, role);
  page.add_text(
      "PolicyRule:\n  Resources\tNon-Resource URLs\tResource Names\tVerbs\n"
      "  ---------\t-----------------\t--------------\t-----\n");
  page.add_table("", "  {shown}\t[{url}]\t[{name}]\t{verbs}\n",
                 sorted_by(page, "{verbs}[{group}][{resource}][{name}][{url}]", role_rows(json_at(role, "rules"))));
}

void add_role_binding(Page& page, const Json& binding) {
  page.add("Name:\t{metadata.name}\n", binding);
  page.add(kLabelLines, binding);
  page.add(
      "Role:\n  Kind:\t{roleRef.kind}\n  Name:\t{roleRef.name}\n"
      "Subjects:\n  Kind\tName\tNamespace\n  ----\t----\t---------\n",
      binding);
  page.add_table("", "  {kind}\t{name}\t{namespace}\n", json_at(binding, "subjects"));
}

void add_signing_request(Page& page, const Json& request) {
  auto names = crypto::read_request_names(crypto::base64_decode(text_at(request, "spec.request")).value_or(""));
  if (!names) give_up("Error parsing CSR: " + names.error().message());
  page.add("Name:\t{name}\nLabels:\t{labels:commas|<none>}\nAnnotations:\t{annotations:commas|<none>}\n",
           json_at(request, "metadata"));
  page.add(kCreationLine, request);
  page.add("Requesting User:\t{spec.username}\n?Signer:\t{spec.signerName}\n", request);
  if (const auto seconds = integer_at(request, "spec.expirationSeconds"); seconds > 0)
    page.add_text(fmt::format("Requested Duration:\t{}\n", api::human_duration(std::chrono::seconds(seconds))));
  page.add_text(fmt::format("Status:\t{}\n", signing_status(request)));
  add_requested_names(page, std::move(*names));
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
