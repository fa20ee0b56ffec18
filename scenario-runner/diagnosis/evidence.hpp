// What a diagnosis reads. The rules are pure: what they ask for and is not there yet is noted and seems empty. Their
// caller fetches it, and runs them again.
#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "clusters/spec/cluster_view.hpp"
#include "libs/base/text.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"

namespace kubeloop::simulator::diagnosis {

// A value within an object, which knows its place there. The value may be missing. The object must outlive it.
class Part {
 public:
  Part();
  explicit Part(const nlohmann::json& object) : object_(&object), value_(&object) {}

  Part operator[](const std::string& key) const;
  // The pointer may have the name of an element in place of its index.
  [[nodiscard]] Part below(const std::string& pointer) const;
  // The elements of a list, or the members of a map.
  [[nodiscard]] std::vector<Part> items() const;
  // The element of a list that has this member; a missing one with the place of the list if there is none.
  [[nodiscard]] Part find(const std::string& member, const std::string& text) const;
  [[nodiscard]] Part object() const { return Part(*object_); }

  explicit operator bool() const { return !value_->is_null(); }
  const nlohmann::json& operator*() const { return *value_; }
  [[nodiscard]] const std::string& text() const;
  [[nodiscard]] std::string shown() const { return value_->is_string() ? text() : value_->dump(); }
  [[nodiscard]] std::int64_t number(std::int64_t otherwise = 0) const;
  [[nodiscard]] std::string key() const;

  // Of the object.
  [[nodiscard]] const std::string& kind() const;
  [[nodiscard]] const std::string& name() const;
  [[nodiscard]] const std::string& space() const;
  [[nodiscard]] const std::string& uid() const;

  operator FaultyField() const { return {kind(), space(), name(), pointer_}; }

 private:
  const nlohmann::json *object_, *value_;
  std::string pointer_;
};

class Evidence {
 public:
  Evidence(WallTime now, std::vector<Part> manifests, std::vector<Part> inert, bool is_thorough)
      : now_(now), manifests_(std::move(manifests)), inert_(std::move(inert)), is_thorough_(is_thorough) {}
  // As the user wrote them, without defaults.
  [[nodiscard]] const std::vector<Part>& manifests() const { return manifests_; }
  // Whether to look for the warnings that need requests of their own.
  [[nodiscard]] bool is_thorough() const { return is_thorough_; }
  // The manifests that have had no effect: refused ones, and custom resources.
  [[nodiscard]] const std::vector<Part>& inert() const { return inert_; }
  [[nodiscard]] WallTime now() const { return now_; }

  // `plural` is built in, and `space` is "" for a resource without namespaces.
  std::vector<Part> list(const std::string& plural, const std::string& space);
  Part find(const std::string& plural, const std::string& space, const std::string& name);
  std::vector<std::string> names(const std::string& plural, const std::string& space);
  std::vector<Part> owned_by(const Part& owner, const std::string& plural);
  // The message of the object's latest Event with this reason that contains `words`; "" if there is none.
  std::string event(const Part& object, std::string_view reason, std::string_view words = "",
                    const std::string& container = "");
  // The reasons of the current decisions about the object that have this outcome.
  std::vector<nlohmann::json> reasons(const Part& object, std::string_view outcome);
  // The response to a GET; "" if it fails.
  const std::string& answer(const std::string& target);

  [[nodiscard]] bool is_complete() const { return wanted_lists_.empty() && wanted_answers_.empty(); }
  // Fails if a list cannot be read.
  awaitable<Result<void>> fetch(client::ApiClient& client);
  // Takes the lists and the decisions from these instead. Every other GET fails.
  void fill(const ListStored& list_stored, const StoredDecisions& decisions = nullptr);

 private:
  using ListKey = std::pair<std::string, std::string>;
  struct List {
    std::map<std::string, nlohmann::json> objects;              // by name
    std::multimap<std::string, const nlohmann::json*> related;  // by the uid of their owner, or an Event's object
  };
  const List& read(const std::string& plural, const std::string& space);
  void add_list(const ListKey& key, nlohmann::json items);

  WallTime now_;
  std::vector<Part> manifests_;
  std::vector<Part> inert_;
  bool is_thorough_;
  std::map<ListKey, List> lists_;
  std::map<std::string, std::string> answers_;
  std::set<ListKey> wanted_lists_;
  std::set<std::string> wanted_answers_;
};

}  // namespace kubeloop::simulator::diagnosis
