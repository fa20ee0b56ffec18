// Compares texts with what a scenario expects, and shortens them for messages.
#include "scenario-runner/language/text_check.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"
#include "scenario-runner/language/pattern.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxCommandShown = 120;
constexpr std::size_t kMaxQuotedBytes = 300;
constexpr std::size_t kLongTextBytes = 8192;

std::string in_quotes(std::string_view text) {
  return json(text).dump(-1, ' ', false, json::error_handler_t::replace);
}

// In a long text, ^ and $ also match at the ends of each line.
bool has_match(std::string_view text, const Pattern& pattern) {
  auto is_found_in = [&pattern](std::string_view part) { return pattern.is_found_in(part); };
  if (text.size() > kLongTextBytes && std::ranges::any_of(split(text, '\n'), is_found_in)) return true;
  return is_found_in(text);
}

}  // namespace

std::string check_text(const TextCheck& check, const std::string& text, const std::string& name) {
  if (check.equals && trim(text, "\n") != trim(*check.equals, "\n"))
    return name + " is not " + in_quotes(*check.equals);
  for (const auto& part : check.contains) {
    if (!text.contains(part)) return name + " does not contain " + in_quotes(part);
  }
  for (const auto& part : check.lacks) {
    if (text.contains(part)) return name + " must not contain " + in_quotes(part);
  }
  if (!check.matches) return "";
  const auto pattern = Pattern::parse(*check.matches);
  try {
    return pattern && has_match(text, *pattern) ? "" : name + " does not match /" + *check.matches + "/";
  } catch (const PatternTooCostly& error) {
    return error.what();
  }
}

std::string check_command(const CommandCheck& check, int exit_code, const std::string& out, const std::string& err) {
  if (exit_code != check.exit_code) return fmt::format("exit code {}, expected {}", exit_code, check.exit_code);
  std::string problem = check_text(check.out, out, "stdout");
  return problem.empty() ? check_text(check.err, err, "stderr") : problem;
}

std::string describe(const TextCheck& check) {
  std::vector<std::string> parts;
  if (check.equals) parts.push_back("is " + quoted_end(*check.equals));
  for (const auto& part : check.contains) parts.push_back("contains " + quoted_end(part));
  for (const auto& part : check.lacks) parts.push_back("lacks " + quoted_end(part));
  if (check.matches) parts.push_back("matches /" + *check.matches + "/");
  return fmt::format("{}", fmt::join(parts, " and "));
}

std::string describe(const CommandCheck& check) {
  std::string line = fmt::format("{}", fmt::join(check.command, " "));
  std::ranges::replace(line, '\n', ' ');
  if (line.size() <= kMaxCommandShown) return line;
  return std::string(utf8_prefix(line, kMaxCommandShown)) + "...";
}

std::string end_of_text(std::string_view text, std::size_t bytes) {
  text = trim(text, "\n");
  bool is_cut = text.size() > bytes;
  if (is_cut) text.remove_prefix(text.size() - bytes);
  return (is_cut ? "..." : "") + json::parse(in_quotes(text)).get<std::string>();
}

std::string quoted_end(std::string_view text) {
  return in_quotes(end_of_text(text, kMaxQuotedBytes));
}

}  // namespace kubeloop::simulator
