// Functions that the schema's rules call (see rule_functions.hpp) for how containers use the volumes of their pod: as
// mounts, as devices, and as files with variables. Source: k8s.io/kubernetes/pkg/apis/core/validation.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

// Whether the pod has a volume of this name in which no errors have been found.
bool is_volume(const FieldValue& at, const std::string& name, Findings& findings) {
  const FieldValue* spec = &at;
  while (spec != nullptr && member(*spec->value, "volumes").is_null()) spec = spec->up;
  if (spec == nullptr) return false;
  auto i = position_of(member(*spec->value, "volumes"), name, findings);
  if (!i) return false;
  const auto path = findings.errors.empty() ? "" : indexed(spec->path("volumes"), *i);
  return std::ranges::none_of(findings.errors, [&](const auto& one) { return one.field.starts_with(path); });
}

void check_named_volume(const FieldValue& item, Findings& findings) {
  auto name = text_at(*item.value, "name");
  if (name.empty()) findings.errors.push_back(field::required(item.path("name")));
  if (!is_volume(item, name, findings)) findings.errors.push_back(field::not_found(item.path("name"), name));
}

void check_mount_options(const FieldValue& mounts, const Json& mount, FieldErrors& errors) {
  const auto& propagation = member(mount, "mountPropagation");
  if (propagation.is_string()) {
    const auto path = mounts.path("mountPropagation");
    bool is_privileged = member(member(*mounts.up->value, "securityContext"), "privileged") == true;
    check_one_of(propagation, {"Bidirectional", "HostToContainer", "None"}, path, errors);
    if (propagation == "Bidirectional" && !is_privileged) {
      errors.push_back(
          field::forbidden(path, "Bidirectional mount propagation is available only to privileged containers"));
    }
  }
  const auto& recursive = member(mount, "recursiveReadOnly");
  if (!recursive.is_string()) return;
  const auto path = mounts.path("recursiveReadOnly");
  if (!check_one_of(recursive, {"Disabled", "Enabled", "IfPossible"}, path, errors) || recursive == "Disabled") return;
  if (member(mount, "readOnly") != true) {
    errors.push_back(field::forbidden(path, "may only be specified when readOnly is true"));
  }
  if (propagation.is_string() && propagation != "None") {
    errors.push_back(field::forbidden(path, "may only be specified when mountPropagation is None or not specified"));
  }
}

std::set<std::string_view> texts_of(const Json& list, const char* name) {
  std::set<std::string_view> texts;
  for (const Json& item : list) texts.insert(text_at(item, name));
  return texts;
}

// A volume is either mounted or used as a device, and so is a path.
class OtherUses {
 public:
  OtherUses(const FieldValue& container, const char* list, const char* path_name)
      : list_(list),
        names_(texts_of(member(*container.value, list), "name")),
        paths_(texts_of(member(*container.value, list), path_name)) {}

  void check(const FieldValue& item, const char* path_name, FieldErrors& errors) const {
    const auto &name = text_at(*item.value, "name"), &path = text_at(*item.value, path_name);
    if (names_.contains(name)) {
      errors.push_back(field::invalid(item.path("name"), name, fmt::format("must not already exist in {}", list_)));
    }
    if (paths_.contains(path)) {
      errors.push_back(
          field::invalid(item.path(path_name), path, fmt::format("must not already exist as a path in {}", list_)));
    }
  }

 private:
  const char* list_;
  std::set<std::string_view> names_, paths_;
};

}  // namespace

void check_volume_mounts(const FieldValue& mounts, Findings& findings) {
  auto& errors = findings.errors;
  const OtherUses devices(*mounts.up, "volumeDevices", "devicePath");
  std::set<std::string> paths;
  for (std::size_t i = 0; i < mounts.value->size(); ++i) {
    const FieldValue at(mounts, i);
    const Json& mount = *at.value;
    check_named_volume(at, findings);
    auto mount_path = text_at(mount, "mountPath");
    if (mount_path.empty()) errors.push_back(field::required(at.path("mountPath")));
    if (!paths.insert(mount_path).second) {
      errors.push_back(field::invalid(at.path("mountPath"), mount_path, "must be unique"));
    }
    devices.check(at, "mountPath", errors);
    auto sub_path = text_at(mount, "subPath"), expression = text_at(mount, "subPathExpr");
    if (!sub_path.empty()) add_errors(errors, mounts.path("subPath"), sub_path, api::check_descending_path(sub_path));
    if (!expression.empty()) {
      if (!sub_path.empty()) {
        errors.push_back(
            field::invalid(at.path("subPathExpr"), expression, "subPathExpr and subPath are mutually exclusive"));
      }
      add_errors(errors, mounts.path("subPathExpr"), expression, api::check_descending_path(expression));
    }
    check_mount_options(mounts, mount, errors);
  }
}

void check_volume_devices(const FieldValue& devices, Findings& findings) {
  if (devices.value->empty()) return;
  auto& errors = findings.errors;
  const OtherUses mounts(*devices.up, "volumeMounts", "mountPath");
  const Json& volumes = devices.find_in_parents("volumes");
  std::set<std::string> names, paths;
  for (std::size_t i = 0; i < devices.value->size(); ++i) {
    const FieldValue at(devices, i);
    const auto &name = text_at(*at.value, "name"), &path = text_at(*at.value, "devicePath");
    auto refuse = [&](const char* what, const char* why) {
      errors.push_back(field::invalid(at.path(what), text_at(*at.value, what), why));
    };
    if (!name.empty() && !names.insert(name).second) refuse("name", "must be unique");
    check_named_volume(at, findings);
    if (const auto found = position_of(volumes, name, findings); found && is_volume(at, name, findings)) {
      const bool is_claim = volumes[*found].contains("persistentVolumeClaim") || volumes[*found].contains("ephemeral");
      if (!is_claim)
        refuse("name", "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
    }
    if (path.empty()) errors.push_back(field::required(at.path("devicePath")));
    if (!api::check_no_backsteps(path).empty()) {
      refuse("devicePath", "can not contain backsteps ('..')");
    } else if (!paths.insert(path).second) {
      refuse("devicePath", "must be unique");
    }
    mounts.check(at, "devicePath", errors);
  }
}

// Checks the volumes from whose files environment variables are read.
void check_file_volumes(const FieldValue& spec, Findings& findings) {
  const Json& volumes = member(*spec.value, "volumes");
  visit_containers(spec, [&](const FieldValue& container) {
    const FieldValue env(container, "env");
    for (std::size_t i = 0; i < env.value->size(); ++i) {
      const auto& file = member(member((*env.value)[i], "valueFrom"), "fileKeyRef");
      if (file.is_null()) continue;
      const auto& name = text_at(file, "volumeName");
      const auto path = FieldValue(env, i).path("valueFrom.fileKeyRef.volumeName");
      if (const auto found = position_of(volumes, name, findings); !found) {
        findings.errors.push_back(field::not_found(path, name));
      } else if (!volumes[*found].contains("emptyDir")) {
        findings.errors.push_back(field::invalid(path, name, "referenced volume must be of type emptyDir"));
      }
    }
  });
}

}  // namespace kubeloop::apiserver
