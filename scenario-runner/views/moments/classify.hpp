// Says what a write means, from the states of its object before and after it. Pure. classify.cpp has the writes of
// whole objects, classify_status.cpp those of a status, consequences.cpp what follows from a write without another one.
#pragma once
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/codec/nested_member.hpp"
#include "scenario-runner/views/moments/moment.hpp"

namespace kubeloop::simulator {

struct ObjectWrite {
  ObjectParts name;
  std::string actor;
  std::string verb;
  nlohmann::json before;  // null: it is new
  nlohmann::json after;   // null: it is gone
};

// A moment without its time and its cause. Empty members are those of the write.
struct DraftMoment {
  MomentKind kind;
  nlohmann::json facts = nlohmann::json::object();
  std::string actor{};
  std::string key{};
};

// At least one, unless the write only shortens a grace period. The last one is the write itself.
std::vector<DraftMoment> classify_write(const ObjectWrite& write);
std::vector<DraftMoment> classify_status(const ObjectWrite& write);
DraftMoment classify_slice(const ObjectWrite& write);

// The objects as they are after the write.
struct KnownObjects {
  // Null if there is none.
  std::function<nlohmann::json(const std::string& key)> find;
  // Lists the objects whose key begins with `prefix`, and whose JSON contains `text`.
  std::function<std::vector<nlohmann::json>(const std::string& prefix, const std::string& text)> list;
};
// The waits that a write begins, and what it does not cause although people expect it to.
std::vector<DraftMoment> consequences_of(const ObjectWrite& write, const KnownObjects& known);

// The fields in which two values differ, as [{path, from, to}]. A list whose elements have no names is one field.
nlohmann::json differing_fields(const nlohmann::json& before, const nlohmann::json& after, const std::string& path);

using api::nested;

// Whether it only shows a static pod in the API.
bool is_mirror_pod(const nlohmann::json& pod);

}  // namespace kubeloop::simulator
