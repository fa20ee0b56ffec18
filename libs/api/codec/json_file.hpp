// Parses the JSON files that kubeloop has written and users pass around, with a message for what editors and mail
// programs do to them. Pure.
#pragma once
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <string_view>

#include "libs/base/invisible_characters.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

// 400 with the line and the cause. The message does not quote the text.
inline Result<nlohmann::json> parse_json_file(std::string_view text) {
  auto refuse = [](std::string why) { return failure(400, "BadRequest", std::move(why)); };
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos) return refuse("the file is empty");
  try {
    return nlohmann::json::parse(text);
  } catch (const nlohmann::json::parse_error& error) {
    if (error.byte > text.size()) return refuse("the JSON ends too early; is the file cut off?");
    const auto line = 1 + std::ranges::count(text.substr(0, error.byte - 1), '\n');
    const auto* invisible = find_invisible_character(text.substr(error.byte - 1, 3));
    if (invisible) return refuse(fmt::format("line {} has {} in the place of a space", line, invisible->name));
    return refuse(fmt::format("line {} is not valid JSON", line));
  } catch (const nlohmann::json::out_of_range&) {
    return refuse("a number is too large");
  }
}

}  // namespace kubeloop::api
