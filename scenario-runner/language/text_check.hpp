// What a scenario expects of a text, such as a log, and of a command's exit code and output; and the pure functions
// that compare. Used by the checks `logs` and `exec-in`, and by the step `exec`.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

// Conditions that are not set are not checked.
struct TextCheck {
  std::vector<std::string> contains, lacks;
  std::optional<std::string> matches;  // ECMAScript regular expression, searched anywhere
  std::optional<std::string> equals;   // newlines at both ends are ignored
};

// A command, and how it must end.
struct CommandCheck {
  std::vector<std::string> command;
  std::string stdin_text;
  Duration within{};
  int exit_code = 0;
  TextCheck out, err;
};

// Returns "" when `text` meets the check, else the difference. `name` is what messages call the text, such as "stdout".
std::string check_text(const TextCheck& check, const std::string& text, const std::string& name);
// The same for the end of a command.
std::string check_command(const CommandCheck& check, int exit_code, const std::string& out, const std::string& err);

// contains "ready" and lacks "error"; "" when there is no condition.
std::string describe(const TextCheck& check);
// The command on one line, shortened when it is long.
std::string describe(const CommandCheck& check);

// The last `bytes` of a text as valid UTF-8, which reports require, without newlines at both ends.
std::string end_of_text(std::string_view text, std::size_t bytes);
// The end of a text in quotes and on one line, short enough for a sentence.
std::string quoted_end(std::string_view text);

}  // namespace kubeloop::simulator
