// Parses only some members of a document. Building a tree takes several times as long as passing over its text.
// json_text.cpp implements it. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string_view>
#include <vector>

namespace kubeloop::api {

// A member, and those of its own that are wanted; none: all. They also apply to each element of a list.
struct SelectedMember {
  std::string_view name;
  std::vector<SelectedMember> members{};
};

// As parse_document(), but members that are not selected may be missing.
nlohmann::json parse_selected_members(std::string_view text, const std::vector<SelectedMember>& members);

}  // namespace kubeloop::api
