// Decides what a written import holds of custom resources and of their definitions. Nobody knows which of their parts
// are passwords, so only what is on a list stays. Pure.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {

// By kind, such as "Database.example.com".
struct DroppedContent {
  std::map<std::string, std::size_t> emptied;           // how many objects of a kind that is not on the list
  std::map<std::string, std::set<std::string>> fields;  // "spec.extra", of a kind that is on the list

  // A line for each kind, which names the remedy.
  [[nodiscard]] std::vector<std::string> warnings() const;
};

// The kinds in kept_fields.cpp keep the listed fields, and their definitions the structure of these. Other kinds keep
// what strip_custom_objects() leaves. `whole_kinds` keep all; each is a kind or a plural, with or without its group.
// 400, without any change, for one that the dump does not define.
Result<DroppedContent> drop_unlisted_content(Dump& dump, const std::vector<std::string>& whole_kinds);

}  // namespace kubeloop::simulator
