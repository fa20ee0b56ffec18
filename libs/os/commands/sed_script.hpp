// A script of sed, as a list of commands. sed.cpp runs it.
#pragma once
#include <cstdint>

#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {

struct SedAddress {
  enum class Kind { kNone, kLine, kLast, kMatch, kStep, kFollowing } kind = Kind::kNone;
  std::int64_t line = 0, step = 0;
  std::optional<RegularExpression> expression;
};

struct SedCommand {
  SedAddress from, to;
  bool is_negated = false, is_active = false;  // active: between `from` and `to`
  std::int64_t active_until = 0;
  char name = 0;
  std::optional<RegularExpression> expression;  // s
  std::string text;                             // the replacement, the text of a, i and c, or a label
  std::string signs;                            // y
  bool is_everywhere = false, is_printed = false;
  std::int64_t number = 1;  // which match to replace; the exit code of q
  std::size_t end = 0;      // {: the position of its }
};

struct SedScript {
  std::vector<SedCommand> commands;
  std::string error;
};

// `payer` uses the CPU time for the regular expressions.
SedScript parse_sed(Process& payer, std::string_view text, bool is_extended);

}  // namespace kubeloop::kubelet_sim
