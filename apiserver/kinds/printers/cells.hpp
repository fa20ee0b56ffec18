// Helpers for the printers, which make the rows that `kubectl get` shows. They read members of an object and format
// ages, lists, containers and selectors. All lookups tolerate members that are missing or have another type. Pure.
#pragma once
#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "apiserver/kinds/printers/table.hpp"
#include "libs/api/codec/nested_member.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::apiserver::cells {

using Path = api::MemberPath;

inline constexpr const char* kNone = "<none>";
inline constexpr const char* kUnknown = "<unknown>";

// The string, number or boolean at the path; "", 0 or false when there is none.
std::string text(const nlohmann::json& object, Path path);
std::int64_t number(const nlohmann::json& object, Path path);
bool flag(const nlohmann::json& object, Path path);
// The number of elements or members of the value at the path.
std::int64_t size(const nlohmann::json& object, Path path);
// The string at the path, or `other` when it is empty.
std::string text_or(const nlohmann::json& object, Path path, std::string_view other);

// The time from `timestamp` to `now` in short form ("5m3s"); "<unknown>" when it is not a time.
std::string since(std::string_view timestamp, WallTime now);
std::string age(const nlohmann::json& object, WallTime now);
std::string name(const nlohmann::json& object);

// The element of status.conditions with that type; a null value when there is none.
const nlohmann::json& condition(const nlohmann::json& object, std::string_view type);
// Whether that condition is True.
bool is_true(const nlohmann::json& object, std::string_view type);

// Descriptions of columns that many kinds have.
inline constexpr std::string_view kNameText = "The name of the object, unique within its namespace and kind.";
inline constexpr std::string_view kContainersText = "The names of the containers in the pod template.";
inline constexpr std::string_view kImagesText = "The images that those containers run.";
inline constexpr std::string_view kSelectorText = "The labels by which the object finds its pods.";

// Columns that most kinds have, for name() and age().
inline constexpr TableColumn kNameColumn{"Name", "string", "name", kNameText, 0};
inline constexpr TableColumn kAgeColumn{"Age", "string", "", "How long ago the object was created.", 0};

// Cells of workloads: the names and the images of the template's containers, each joined by commas.
void add_containers(const nlohmann::json& workload, nlohmann::json& row);
// The labels at the path, "app=web,tier=a"; "<none>" when there are none.
std::string labels(const nlohmann::json& object, Path path);
// The workload's selector, "app=web,tier in (a,b)"; `none` when it is empty, "<error>" when it is invalid.
std::string selector(const nlohmann::json& workload, const char* none);

// A list in one cell: the first three items, then " + N more...". Source: formatEndpoints and listWithMoreString in
// Kubernetes' printers.
class ShortList {
 public:
  void add(const std::string& item) {
    if (count_ < kShown) text_ += (count_ == 0 ? "" : ",") + item;
    ++count_;
  }
  // `empty` when there are no items.
  std::string text(const std::string& empty) const {
    if (count_ > kShown) return fmt::format("{} + {} more...", text_, count_ - kShown);
    return text_.empty() ? empty : text_;
  }

 private:
  static constexpr int kShown = 3;
  std::string text_;
  int count_ = 0;
};

}  // namespace kubeloop::apiserver::cells
