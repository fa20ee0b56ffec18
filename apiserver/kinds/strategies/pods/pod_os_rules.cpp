// Functions that the schema's rules call (see rule_functions.hpp) for the operating system of a pod: the fields that
// only one of them has, and the options of Windows. Source: k8s.io/kubernetes/pkg/apis/core/validation.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/codec/nested_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

// `names` are paths below `owner`. Of `hostPID` and `hostIPC` only true counts, and only that is stored.
void refuse_fields(const FieldValue& owner, std::initializer_list<std::string_view> names, const char* why,
                   FieldErrors& errors) {
  for (const std::string_view name : names) {
    if (!api::json_at(*owner.value, name).is_null()) errors.push_back(field::forbidden(owner.path(name), why));
  }
}

void refuse_linux_fields(const FieldValue& spec, FieldErrors& errors) {
  constexpr const char* kWhy = "cannot be set for a windows pod";
  refuse_fields(spec,
                {"securityContext.appArmorProfile", "securityContext.seLinuxOptions", "hostUsers", "hostPID", "hostIPC",
                 "securityContext.seccompProfile", "securityContext.fsGroup", "securityContext.fsGroupChangePolicy",
                 "securityContext.sysctls", "shareProcessNamespace", "securityContext.runAsUser",
                 "securityContext.runAsGroup", "securityContext.supplementalGroups",
                 "securityContext.supplementalGroupsPolicy", "securityContext.seLinuxChangePolicy"},
                kWhy, errors);
  visit_containers(spec, [&](const FieldValue& container) {
    refuse_fields(FieldValue(container, "securityContext"),
                  {"appArmorProfile", "seLinuxOptions", "seccompProfile", "capabilities", "readOnlyRootFilesystem",
                   "privileged", "allowPrivilegeEscalation", "procMount", "runAsUser", "runAsGroup"},
                  kWhy, errors);
  });
}

void refuse_windows_fields(const FieldValue& spec, FieldErrors& errors) {
  auto refuse = [&](const FieldValue& owner) {
    refuse_fields(owner, {"securityContext.windowsOptions"}, "windows options cannot be set for a linux pod", errors);
  };
  refuse(spec);
  visit_containers(spec, refuse);
}

const Json& host_process_of(const Json& owner) {
  return member(member(member(owner, "securityContext"), "windowsOptions"), "hostProcess");
}

bool is_windows_domain(std::string_view domain) {
  constexpr std::size_t kLongestNetBiosName = 15;
  const bool is_net_bios = !domain.empty() && domain.size() <= kLongestNetBiosName && domain[0] != '.' &&
                           domain.find_first_of("/:*?\"<>|") == domain.npos;
  auto is_label = [](std::string_view part) { return api::check_dns1123_label(to_lower(part)).empty(); };
  return is_net_bios || (!domain.empty() && std::ranges::all_of(split(domain, '.'), is_label));
}

// For a name such as DOMAIN\user.
api::Messages problems_of_windows_user(std::string_view name) {
  constexpr std::size_t kDomainLimit = 256, kLongestUser = 104;
  if (name.empty()) return {" cannot be an empty string"};
  if (std::ranges::any_of(name, [](unsigned char c) { return std::iscntrl(c) != 0; })) {
    return {" cannot contain control characters"};
  }
  if (std::ranges::count(name, '\\') > 1) return {" cannot contain more than one backslash"};
  api::Messages problems;
  std::string_view user = name;
  if (const auto slash = name.find('\\'); slash != name.npos) {
    user.remove_prefix(slash + 1);
    if (slash >= kDomainLimit) problems.emplace_back("'s Domain length must be under 256 characters");
    if (!is_windows_domain(name.substr(0, slash))) {
      problems.emplace_back("'s Domain doesn't match the NetBios nor the DNS format");
    }
  }
  if (user.empty()) problems.emplace_back("'s User cannot be empty");
  if (user.size() > kLongestUser) problems.emplace_back("'s User length must not be longer than 104 characters");
  if (!user.empty() && user.find_first_not_of(". ") == user.npos) {
    problems.emplace_back("'s User cannot contain only periods or spaces");
  }
  if (user.find_first_of("\"/:;|=,+*?<>@[]") != user.npos) {
    problems.emplace_back(R"('s User cannot contain the following characters: "/\:;|=,+*?<>@[])");
  }
  return problems;
}

}  // namespace

// For an unknown name, Kubernetes reports the path of `os`, not of `os.name`.
void check_os_name(const FieldValue& os, Findings& findings) {
  const auto& name = text_at(*os.value, "name");
  if (name.empty()) {
    findings.errors.push_back(field::required(os.path("name")));
  } else if (name == "linux") {
    refuse_windows_fields(*os.up, findings.errors);
  } else if (check_one_of(name, {"linux", "windows"}, os.path(), findings.errors)) {
    refuse_linux_fields(*os.up, findings.errors);
  }
}

void check_windows_user(const FieldValue& name, Findings& findings) {
  if (!name.value->is_string()) return;
  for (const auto& problem : problems_of_windows_user(name.value->get_ref<const std::string&>())) {
    findings.errors.push_back(field::invalid(name.path(), *name.value, "runAsUserName" + problem));
  }
}

// Called for a field of the spec. Either all containers are processes of the host, or none is.
void check_host_processes(const FieldValue& at, Findings& findings) {
  const FieldValue& spec = *at.up;
  const Json& of_pod = host_process_of(*spec.value);
  bool has_some = false, has_others = false;
  visit_containers(spec, [&](const FieldValue& container) {
    const Json& own = host_process_of(*container.value);
    if (!own.is_null() && !of_pod.is_null() && own != of_pod) {
      findings.errors.push_back(
          field::invalid(container.path("securityContext.windowsOptions.hostProcess"), own,
                         "pod hostProcess value must be identical if both are specified, was " + of_pod.dump()));
    }
    const bool is_host_process = (own.is_null() ? of_pod : own) == true;
    has_some |= is_host_process;
    has_others |= !is_host_process;
  });
  if (has_some && has_others) {
    findings.errors.push_back(field::invalid(
        spec.path(), "",
        "If pod contains any hostProcess containers then all containers must be HostProcess containers"));
  }
  if (has_some && member(*spec.value, "hostNetwork") != true) {
    findings.errors.push_back(field::invalid(spec.path("hostNetwork"), false,
                                             "hostNetwork must be true if pod contains any hostProcess containers"));
  }
}

}  // namespace kubeloop::apiserver
