// The member "format" of the JSON files that kubeloop writes and later reads again. Its number grows when an older
// kubeloop would misread the file. A file without it has format 1.
#pragma once
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::api {

// 400 unless the format of `file` is between 1 and `newest`. The message begins with `name`.
inline Result<void> check_format_mark(const nlohmann::json& file, std::string_view name, int newest) {
  const auto mark = file.find("format");
  if (mark == file.end()) return {};
  if (!mark->is_number() || *mark < 1) {
    return failure(400, "BadRequest", fmt::format("{} is damaged: its \"format\" is not a positive number", name));
  }
  if (*mark <= newest) return {};
  return failure(400, "BadRequest",
                 fmt::format("{} has format {}, and this kubeloop reads up to format {}; use the newer kubeloop that "
                             "wrote it",
                             name, mark->dump(), newest));
}

}  // namespace kubeloop::api
