// Adds to a YAML document that a person has written, and keeps every byte of it, so also its comments. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <vector>

namespace kubeloop::simulator {

struct CommentedEntry {
  std::string comment;  // one line, without "#"
  std::string text;     // a value in flow style
};

// A value on one line: {name: db, keys: [user, "1"]}. The members `first` come before the others.
std::string flow_yaml(const nlohmann::json& value, const std::vector<std::string>& first = {});

// Adds the entries to the list with this key, and makes the list if it is missing. Nothing if the result would not be
// read as the old document with these entries, as can happen with anchors.
std::optional<std::string> with_list_entries(const std::string& text, const std::string& key,
                                             const std::vector<CommentedEntry>& entries);

}  // namespace kubeloop::simulator
