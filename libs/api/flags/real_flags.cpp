// Applies real_flag_table.hpp to a command line.
#include "libs/api/flags/real_flags.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

#include "libs/api/flags/feature_gates.hpp"
#include "libs/api/flags/real_flag_table.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::api {
namespace {

bool is_listed_in(std::string_view words, std::string_view word) {
  return !word.empty() && std::ranges::count(split(words, ' '), word) > 0;
}

std::unexpected<Status> refused_flag(std::string message) {
  return failure(400, "BadRequest", std::move(message));
}

// What the value should have been, or "".
std::string_view missed_type(real_flag_table::ValueType type, const GivenFlag& flag) {
  using enum real_flag_table::ValueType;
  if (type == kSwitch) return parse_go_bool(flag.value.value_or("true")) ? "" : "true or false";
  if (!flag.value) return "a value";
  const std::string& text = *flag.value;
  if (type == kDuration) return parse_go_duration(text) ? "" : "a duration such as 50s";
  if (type == kText) return "";
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && *end == 0 ? "" : "a number";
}

// What add_release_flag() will make of the flags. It reports a value that is wrong.
KubernetesRelease release_of_flags(const GivenFlags& given) {
  const KubernetesRelease usual = node_mode() ? nearest_release(node_mode()->version) : KubernetesRelease();
  return parse_release(last_value(given, "kubernetes-version")).value_or(usual);
}

std::string values_in_release(std::string_view values, KubernetesRelease release) {
  if (values.starts_with("RELEASE")) return fmt::format("{0} kube={0}", release.text());
  if (values.starts_with("PREVIOUS")) return fmt::format("{0} kube={0}", KubernetesRelease{release.minor - 1}.text());
  return std::string(values);
}

Result<void> check_fixed_flag(const real_flag_table::FixedFlags& row, const GivenFlag& flag,
                              KubernetesRelease release) {
  const std::string values = values_in_release(row.values, release);
  const std::string value = flag.value.value_or("true");
  const auto fixed_switch = values == "0" ? std::nullopt : parse_go_bool(values);
  if (is_listed_in(values, value) || (fixed_switch && parse_go_bool(value) == fixed_switch)) return {};
  if (values.empty()) return refused_flag(fmt::format("--{} is not simulated", flag.name));
  return refused_flag(fmt::format("--{}={} is not simulated; kubeloop behaves as with {}", flag.name, value,
                                  split(values, ' ').front()));
}

// True if the table has the flag, and accepts it.
Result<bool> is_accepted_by_table(RealProgram program, const GivenFlag& flag, KubernetesRelease release) {
  for (const auto& [name, gate] : real_flag_table::kGatedFlags) {
    if (name == flag.name && !FeatureGates(release).is_on(gate)) return false;
  }
  const auto has_flag = [&](const auto& row) { return (row.programs & program) && is_listed_in(row.names, flag.name); };
  const auto* tuning = std::ranges::find_if(real_flag_table::kTuning, has_flag);
  const auto* fixed = std::ranges::find_if(real_flag_table::kFixed, has_flag);
  const bool is_tuning = tuning != std::end(real_flag_table::kTuning);
  if (!is_tuning && fixed == std::end(real_flag_table::kFixed)) return false;
  if (flag.value == "") return true;
  if (is_tuning) {
    const auto missed = missed_type(tuning->type, flag);
    if (missed.empty()) return true;
    return refused_flag(fmt::format("--{} needs {}", flag.name, missed));
  }
  if (auto same = check_fixed_flag(*fixed, flag, release); !same) return failure(same.error());
  return true;
}

// The value as our parsers want it, without the items that mean nothing to us.
Result<std::string> own_flag_value(const std::string& name, const std::string& value) {
  for (const auto& row : real_flag_table::kZeroValues) {
    if (is_listed_in(row.names, name) && parse_go_duration(value) == 0s) return std::string(row.replacement);
  }
  auto items = split(value, ',');
  for (const auto& row : real_flag_table::kForeignItems) {
    if (row.flag != name) continue;
    const auto is_foreign = [&row](std::string_view item) {
      return item.starts_with(row.prefix) && is_listed_in(row.items, item.substr(row.prefix.size()));
    };
    const auto found = std::ranges::find_if(items, is_foreign);
    if (found != items.end() && row.treatment == real_flag_table::Treatment::kNotSimulated) {
      return refused_flag(fmt::format("--{}: {} is not simulated", name, *found));
    }
    std::erase_if(items, is_foreign);
  }
  return fmt::format("{}", fmt::join(items, ","));
}

void add_own_flag(GivenFlags& flags, GivenFlag flag) {
  const auto earlier = std::ranges::find(flags, flag.name, &GivenFlag::name);
  if (earlier == flags.end() || is_listed_in(real_flag_table::kRepeatable, flag.name)) {
    flags.push_back(std::move(flag));
  } else if (!is_listed_in(real_flag_table::kLists, flag.name) || !flag.value) {
    *earlier = std::move(flag);
  } else {
    const std::string before = earlier->value.value_or("");
    const bool has_both = !before.empty() && !flag.value->empty();
    earlier->value = concatenated({before, has_both ? "," : "", *flag.value});
  }
}

bool is_declared_in(const CommandHelp& own, const GivenFlag& flag) {
  return std::ranges::any_of(
      own.options, [word = "--" + flag.name](const auto& option) { return std::ranges::count(option.words, word); });
}

Result<void> check_idle_files(const GivenFlags& given) {
  for (const auto name : split(real_flag_table::kIdleFiles, ' ')) {
    const std::string path = last_value(given, name);
    if (path.empty()) continue;
    if (const auto bytes = read_user_bytes(path); !bytes) return failure(bytes.error());
  }
  return {};
}

}  // namespace

Result<GivenFlags> own_flags(RealProgram program, const CommandHelp& own, const GivenFlags& given) {
  const KubernetesRelease release = release_of_flags(given);
  GivenFlags kept, unknown;
  for (GivenFlag flag : given) {
    if (!is_declared_in(own, flag)) {
      const auto is_accepted = is_accepted_by_table(program, flag, release);
      if (!is_accepted) return failure(is_accepted.error());
      if (!*is_accepted) unknown.push_back(std::move(flag));
      continue;
    }
    if (flag.value) {
      auto value = own_flag_value(flag.name, *flag.value);
      if (!value) return failure(value.error());
      flag.value = std::move(*value);
    }
    add_own_flag(kept, std::move(flag));
  }
  std::erase_if(kept, [](const GivenFlag& flag) { return flag.value == ""; });
  // Before the others, so that the parser takes none of them for the value of a flag that lacks one.
  kept.insert(kept.begin(), unknown.begin(), unknown.end());
  return kept;
}

Result<GivenFlags> own_flags_on_node(RealProgram program, const CommandHelp& own, GivenFlags given) {
  std::erase_if(given, [program](const GivenFlag& flag) {
    const bool is_known = program == kRealApiserver || flag.name == "tls-min-version";
    return is_known && is_listed_in(real_flag_table::kIdleOnNodes, flag_words({flag}).front());
  });
  const KubernetesRelease release = release_of_flags(given);
  for (const auto& flag : given) {
    if (flag.name.empty())
      return refused_flag(fmt::format("this command does not take any arguments, got \"{}\"", flag.value.value_or("")));
    const bool is_real = is_declared_in(own, flag)
                             ? !is_listed_in(real_flag_table::kOwnOnly, flag.name)
                             : flag.name == "help" || is_accepted_by_table(program, flag, release).value_or(true);
    if (!is_real) return refused_flag("unknown flag: --" + flag.name);
  }
  return own_flags(program, own, given);
}

std::optional<int> parse_as(RealProgram program, CommandLine& line, int argc, char** argv) {
  const auto given = split_flags(std::vector<std::string>(argv + 1, argv + argc));
  const auto own = line.describe();
  const auto flags = node_mode() ? own_flags_on_node(program, own, given) : own_flags(program, own, given);
  if (!flags) return line.refuse(flags.error().message());
  if (const auto found = node_mode() ? check_idle_files(given) : Result<void>(); !found)
    return line.refuse(found.error().message());
  auto words = flag_words(*flags);
  std::vector<char*> pointers{argv[0]};
  for (auto& word : words) pointers.push_back(word.data());
  return line.parse(static_cast<int>(pointers.size()), pointers.data());
}

}  // namespace kubeloop::api
