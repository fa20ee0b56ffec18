// Turns the events of `kubectl get --watch --output-watch-events` into objects that say when they arrive and leave.
// Events have no time of their own, so it is read from their objects. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {

// `object` must still have all its fields.
DumpEvent read_dump_event(std::string type, const nlohmann::json& object);

class WatchHistory {
 public:
  // Call it before the first event of each file.
  void begin_watch();
  // `object` has only the imported fields.
  void add(const DumpEvent& event, nlohmann::json object);
  std::size_t size() const { return versions_.size(); }

  // Adds all versions to the dump, in the place of the objects with the same names.
  void move_into(Dump& dump);

 private:
  struct Version {
    nlohmann::json object;
    std::optional<WallTime> arrives, leaves;  // without the first, it was there when the watch began
  };

  void add_pod(const DumpEvent& event, WallTime time, const std::string& key, nlohmann::json pod);
  void note_new(const DumpEvent& event, WallTime time, const std::string& key, nlohmann::json object);

  std::vector<Version> versions_;
  std::map<std::string, std::size_t> present_;  // positions in versions_, by dump_key()
  WallTime clock_{};                            // the latest time in this watch so far
  // A watch begins with an ADDED for each object that exists, and nothing marks the end of those.
  bool is_in_first_list_ = true;
  std::size_t first_unlisted_ = 0;
};

}  // namespace kubeloop::simulator
