// What a plan wants done, as data: writes, events, and when to plan again. A PlanController carries it out.
#pragma once
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "libs/api/resource.hpp"
#include "libs/api/views/core.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::controller_manager {

// A value at a path such as "status.phase". In a patch, null removes the field.
struct FieldAt {
  const char* path;
  nlohmann::json value;
};
using Fields = std::vector<FieldAt>;

nlohmann::json document_of(const Fields& fields);

// The value of a label, an annotation or the like; "" when there is none.
std::string entry_of(const api::StringMap& map, const std::string& key);

struct Effects {
  struct Write {
    std::string method, path, body;
  };
  struct Event {
    api::ObjectReference about;
    std::string type, reason, message;
  };
  struct Absent {
    std::string path;
    std::string uid;  // "" = any object at this path
  };

  // An object that the informers lack. They may be late, so nothing is done unless the hub lacks it too.
  std::optional<Absent> absent;
  std::vector<Write> writes;        // sent in order, until one fails
  std::vector<Event> events;        // recorded after the writes have succeeded
  std::optional<Event> on_refusal;  // recorded instead if the hub refuses a write, with its message appended
  std::optional<Duration> again_after;

  Effects() = default;

  Effects& create(const api::Resource& kind, const std::string& namespace_, const std::string& name,
                  const Fields& fields);
  // Patches and deletions apply only to this revision of the object, so a plan that read an old one does no harm.
  Effects& patch(const api::Resource& kind, const api::ObjectMeta& object, const Fields& fields,
                 std::string_view subresource = "");
  Effects& remove(const api::Resource& kind, const api::ObjectMeta& object);
  // Deletes the object if no time is `left`, and otherwise plans again when it is due.
  Effects& remove_after(Duration left, const api::Resource& kind, const api::ObjectMeta& object);

  Effects& normal(api::ObjectReference about, std::string reason, std::string message);
  Effects& warning(api::ObjectReference about, std::string reason, std::string message);
};

// For a patch that is right for every revision of the object.
api::ObjectMeta any_revision(api::ObjectMeta object);

}  // namespace kubeloop::controller_manager
