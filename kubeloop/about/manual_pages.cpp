// Finds and lists the pages of the manual.
#include "kubeloop/about/manual_pages.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace kubeloop::cli {
namespace {

constexpr std::string_view kManualRoot = "docs/", kPageExtension = ".md";

struct ManualSection {
  std::string_view directory, heading;
};
constexpr ManualSection kManualSections[] = {
    {"docs/tutorials/", "Tutorials"}, {"docs/guides/", "Guides"}, {"docs/reference/", "Reference"}};

std::string_view without_extension(std::string_view path) {
  if (path.ends_with(kPageExtension)) path.remove_suffix(kPageExtension.size());
  return path;
}

std::string topic_of(const BuiltInFile& page, const std::vector<std::string>& commands) {
  const std::string_view path = without_extension(page.path);
  const std::string name(path.substr(path.rfind('/') + 1));
  return std::ranges::count(commands, name) > 0 ? std::string(path.substr(kManualRoot.size())) : name;
}

// A page begins with "# TITLE".
std::string_view title_of(const BuiltInFile& page) {
  const std::string_view line = page.text.substr(0, page.text.find('\n'));
  return line.substr(line.find(' ') + 1);
}

}  // namespace

const BuiltInFile* find_manual_file(std::string_view topic) {
  topic = topic.substr(0, topic.find('#'));
  while (topic.starts_with("../")) topic.remove_prefix(3);
  if (topic == "manual") topic = "README";
  const std::string ending = fmt::format("/{}", without_extension(topic));
  for (const auto& file : manual_files()) {
    if (fmt::format("/{}", without_extension(file.path)).ends_with(ending)) return &file;
  }
  return nullptr;
}

std::vector<std::string> manual_topics(const std::vector<std::string>& commands) {
  std::vector<std::string> topics;
  for (const auto& section : kManualSections) {
    for (const auto& file : manual_files()) {
      if (file.path.starts_with(section.directory)) topics.push_back(topic_of(file, commands));
    }
  }
  return topics;
}

std::string manual_contents(const std::vector<std::string>& commands) {
  std::string text = "`kubeloop help TOPIC` shows a page of the manual, and `kubeloop help manual` its index.\n";
  for (const auto& [directory, heading] : kManualSections) {
    text += fmt::format("\n{}:\n", heading);
    for (const auto& file : manual_files()) {
      if (file.path.starts_with(directory))
        text += fmt::format("  {:<25} {}\n", topic_of(file, commands), title_of(file));
    }
  }
  return text;
}

}  // namespace kubeloop::cli
