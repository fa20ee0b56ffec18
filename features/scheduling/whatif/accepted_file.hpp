// The file of weaknesses that a team has accepted: YAML of format 1, which `whatif --update-accepted` writes and people
// edit. docs/reference/whatif.md describes it. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "features/scheduling/whatif/weakness.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxAcceptedWeaknesses = 20'000;

// 400 with the line of the first mistake. `path` is for that message.
Result<std::vector<AcceptedWeakness>> parse_accepted_file(std::string_view text, const std::string& path);

struct AcceptedUpdate {
  struct Removal {
    AcceptedWeakness entry;
    bool is_comment_now = false;
  };
  std::string bytes;  // of the file
  std::size_t added = 0;
  std::size_t all = 0;
  std::vector<Removal> removed{};
};

// Adds the `needed` entries to a file, or sets their worst value, and removes the `obsolete` ones. All other text
// stays. An obsolete entry becomes a comment if it has one, or if its reason may belong to an entry that is added.
// `bytes` is empty for a new file. 400 if the file has a mistake, or cannot be changed without losing text.
Result<AcceptedUpdate> update_accepted_file(const std::string& bytes, const std::string& path,
                                            const std::vector<AcceptedWeakness>& needed,
                                            const std::vector<AcceptedWeakness>& obsolete);

}  // namespace kubeloop::simulator
