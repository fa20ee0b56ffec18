// Finds and lists the pages of the manual.
#include "kubeloop/about/manual_pages.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"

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

constexpr std::size_t kMostFoundPages = 8, kFoundWidth = 100, kFoundIndent = 4;
constexpr int kTitleWeight = 100;

struct FoundPage {
  const BuiltInFile* page = nullptr;
  int weight = 0;
  std::string_view line;
};

FoundPage search_page(const BuiltInFile& page, const std::vector<std::string>& words) {
  const auto has_words = [&words](std::string_view line) {
    const std::string lower = to_lower(line);
    return std::ranges::all_of(words, [&lower](const std::string& word) { return lower.contains(to_lower(word)); });
  };
  FoundPage found{.page = &page, .weight = has_words(title_of(page)) ? kTitleWeight : 0};
  for (const auto line : split(page.text.substr(page.text.find('\n') + 1), '\n')) {
    if (!has_words(line)) continue;
    ++found.weight;
    if (found.line.empty()) found.line = trim(line, " |#");
  }
  return found;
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

std::string search_manual(const std::vector<std::string>& words, const std::vector<std::string>& commands) {
  std::vector<FoundPage> pages;
  for (const auto& section : kManualSections) {
    for (const auto& file : manual_files()) {
      if (file.path.starts_with(section.directory)) pages.push_back(search_page(file, words));
    }
  }
  std::erase_if(pages, [](const FoundPage& found) { return found.weight == 0; });
  std::ranges::stable_sort(pages, std::greater(), &FoundPage::weight);
  pages.resize(std::min(pages.size(), kMostFoundPages));
  std::string text;
  for (const auto& [page, weight, line] : pages) {
    text += fmt::format("kubeloop help {:<25} # {}\n", topic_of(*page, commands), title_of(*page));
    if (!line.empty()) text += wrap_words(std::string(kFoundIndent, ' '), line, kFoundIndent, kFoundWidth);
  }
  return text;
}

}  // namespace kubeloop::cli
