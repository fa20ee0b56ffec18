// Collects the paths of the command line, and compares files by their identity.
#include "kubeloop/results/named_paths.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "libs/base/text.hpp"

namespace kubeloop::cli {
namespace {

std::vector<std::string> named_paths;

// Without links, whether the file exists or not.
std::filesystem::path resolved_named_path(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
}

void note_option_value(const OptionHelp& option, const std::string& value) {
  if (option.value.starts_with("FORMAT=FILE")) {
    if (value.contains('=')) note_named_path(value.substr(value.find('=') + 1));
  } else if (option.value.starts_with("FILE") || option.value.starts_with("DIR") || option.value.starts_with("PATH")) {
    note_named_path(value);
    if (!value.contains(',')) return;
    for (const auto part : split(value, ',')) note_named_path(std::string(part));  // as Helm reads --values
  }
}

}  // namespace

void note_named_paths(const CommandHelp& program, const std::vector<std::string>& arguments) {
  const CommandHelp* command = &program;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    const std::string name = word.substr(0, word.starts_with("--") ? word.find('=') : 2);  // -fFILE
    const auto option = std::ranges::find_if(
        command->options, [&name](const OptionHelp& known) { return std::ranges::count(known.words, name) > 0; });
    if (const CommandHelp* inner = command->find(word)) {
      command = inner;
    } else if (option == command->options.end()) {
      note_named_path(word);
    } else if (name != word) {
      note_option_value(*option, word.substr(name.size() + (word[name.size()] == '=' ? 1 : 0)));
    } else if (!option->value.empty() && i + 1 < arguments.size() &&
               (arguments[i + 1] == "-" || !arguments[i + 1].starts_with('-'))) {
      note_option_value(*option, arguments[++i]);
    }
  }
}

void note_named_path(const std::string& path) {
  if (!path.empty()) named_paths.push_back(path == "-" ? "/dev/stdin" : path);
}

bool is_named_elsewhere(const std::string& path) {
  const auto resolved = resolved_named_path(path);
  bool is_own_mention_left = true;
  for (const std::string& named : named_paths) {
    if (named == path && std::exchange(is_own_mention_left, false)) continue;
    std::error_code ignored;
    if (std::filesystem::equivalent(named, path, ignored) || resolved_named_path(named) == resolved) return true;
  }
  return false;
}

bool is_in_named_directory(const std::string& path) {
  std::error_code ignored;
  // A link counts where it is, and where it leads.
  const auto place = resolved_named_path(std::filesystem::absolute(path, ignored).parent_path());
  const auto target = resolved_named_path(path).parent_path();
  return std::ranges::any_of(named_paths, [&](const std::string& named) {
    const auto directory = std::filesystem::canonical(named, ignored);
    const auto holds = [&directory](const std::filesystem::path& inner) {
      return std::mismatch(directory.begin(), directory.end(), inner.begin(), inner.end()).first == directory.end();
    };
    return !directory.empty() && (holds(place) || holds(target));
  });
}

}  // namespace kubeloop::cli
