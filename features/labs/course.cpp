// Orders the labs of directories by their structure.json, and tells labs of one name apart.
#include "features/labs/course.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "features/labs/killercoda/scenario.hpp"
#include "features/labs/lab.hpp"
#include "libs/api/codec/json_file.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/input_files.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxCourseItems = 1000;  // in one structure.json

// Absolute, and with a "/" at its end, so that it is a prefix of all that lies below it.
std::string directory_key(const fs::path& directory) {
  std::error_code ignored;
  return (fs::absolute(directory, ignored) / "").lexically_normal();
}

std::string name_of_lab(const std::string& directory) {
  std::error_code ignored;
  return fs::weakly_canonical(directory, ignored).filename();
}

// Reads one directory of labs.
class CourseReader {
 public:
  CourseReader(const std::string& root, std::vector<std::string>& warnings)
      : root_(directory_key(root)), warnings_(warnings) {
    for (auto& directory : lab_folders(root, &warnings)) {
      if (killercoda::is_scenario(directory)) {
        scenarios_.insert(directory_key(directory));
      } else {
        entries.push_back({.directory = std::move(directory)});
      }
    }
    visit(root, false, 0);
    const auto unlisted =
        std::ranges::count_if(scenarios_, [this](const auto& key) { return !visited_.contains(key); });
    if (unlisted > 0)
      warnings.push_back(fmt::format(
          "{}: a structure.json leaves out {} of its scenarios; `lab start` takes their paths", root, unlisted));
  }

  std::vector<CourseEntry> entries;

 private:
  void visit(const fs::path& directory, bool is_ordered, int depth) {
    const std::string key = directory_key(directory);
    if (depth > 2 * kMaxLabDepth || !visited_.insert(key).second) return;
    if (scenarios_.contains(key))
      entries.push_back({.directory = directory, .position = is_ordered ? entries.size() + 1 : 0});
    const fs::path structure = directory / "structure.json";
    if (const nlohmann::json items = read_items(structure); items.is_array()) {
      for (const auto& item : items) visit_item(structure, item, depth + 1);
      return;
    }
    for (auto below = scenarios_.upper_bound(key); below != scenarios_.end() && below->starts_with(key); ++below)
      visit(directory / below->substr(key.size(), below->find('/', key.size()) - key.size()), is_ordered, depth + 1);
  }

  // Null if there is no such file, or it cannot be used.
  nlohmann::json read_items(const std::string& path) {
    std::error_code ignored;
    if (!fs::is_regular_file(fs::symlink_status(path, ignored))) return nullptr;
    const auto text = simulator::read_referenced_file(path);
    const auto root = text ? api::parse_json_file(*text) : failure(text.error());
    nlohmann::json items = root ? api::member_of(*root, "items") : nlohmann::json();
    if (items.is_array() && items.size() <= kMaxCourseItems) return items;
    const std::string problem =
        root ? fmt::format("\"items\" must be a list of at most {} entries", kMaxCourseItems) : root.error().message();
    warnings_.push_back(fmt::format("{} is ignored: {}", path, problem));
    return nullptr;
  }

  // A course may name scenarios of the courses beside it.
  void visit_item(const fs::path& structure, const nlohmann::json& item, int depth) {
    const std::string& path = api::text_at(item, "path");
    const fs::path target = (structure.parent_path() / fs::path(path).relative_path()).lexically_normal();
    const std::string key = directory_key(target);
    const bool is_inside = !path.contains('\0') && key.starts_with(directory_key(root_ + ".."));
    if (is_inside && killercoda::is_scenario(target)) scenarios_.insert(key);
    std::error_code ignored;
    const bool is_course = is_inside && key.starts_with(root_) && fs::is_directory(target, ignored);
    if (path.empty() || (!is_course && !scenarios_.contains(key))) {
      warnings_.push_back(
          fmt::format("{}: the path {:?} leads to no scenario of this course", structure.string(), path));
      return;
    }
    visit(target, true, depth);
    const std::string& title = api::text_at(item, "title");
    if (title.empty()) return;
    for (auto& entry : entries) {
      if (entry.title.empty() && directory_key(entry.directory) == key) entry.title = title;
    }
  }

  std::string root_;
  std::vector<std::string>& warnings_;
  std::set<std::string> scenarios_;  // by directory_key()
  std::set<std::string> visited_;
};

bool replaces_lab(const CourseEntry& later, const CourseEntry& earlier) {
  if (later.id != earlier.id) return false;
  std::error_code ignored;
  return !killercoda::is_scenario(later.directory) || !killercoda::is_scenario(earlier.directory) ||
         fs::equivalent(later.directory, earlier.directory, ignored);
}

void make_ids_unique(std::vector<CourseEntry>& entries) {
  std::map<std::string, std::map<std::string, CourseEntry*>> namesakes;  // by id, and then by directory_key()
  for (auto& entry : entries) namesakes[entry.id][directory_key(entry.directory)] = &entry;
  std::set<std::string> given;
  for (const auto& [id, group] : namesakes) {
    const std::string& first = group.begin()->first;
    const std::string common(first.begin(), std::ranges::mismatch(first, group.rbegin()->first).in1);
    const std::size_t start = common.rfind('/') + 1;
    for (const auto& [key, entry] : group) {
      const std::size_t end = key.find('/', start);
      const bool has_prefix = end < key.size() - 1;
      const std::string name = has_prefix ? key.substr(start, end - start) + "-" + id : id;
      entry->id = id_of_name(name);
      for (int number = 2; (entry->id != id && namesakes.contains(entry->id)) || given.contains(entry->id); ++number)
        entry->id = id_of_name(fmt::format("{}-{}", name, number));
      given.insert(entry->id);
    }
  }
}

}  // namespace

Course find_course(const std::vector<std::string>& directories) {
  Course course;
  std::size_t found = 0;
  for (const auto& directory : directories) {
    auto entries = CourseReader(directory, course.warnings).entries;
    for (auto& entry : entries) {
      entry.id = id_of_name(name_of_lab(entry.directory));
      if (entry.position > 0) entry.position += found;
      std::erase_if(course.entries, [&entry](const CourseEntry& earlier) { return replaces_lab(entry, earlier); });
    }
    found += entries.size();
    std::ranges::move(entries, std::back_inserter(course.entries));
  }
  make_ids_unique(course.entries);
  return course;
}

std::string id_of_name(const std::string& name) {
  constexpr std::size_t kKeptBytes = 35;
  std::string id = to_lower(name);
  if (check_lab_id(id)) return id;
  std::ranges::replace_if(id, [](char c) { return !is_digit(c) && (c < 'a' || c > 'z'); }, '-');
  const std::string_view kept = trim(std::string_view(id).substr(0, kKeptBytes), "-");
  return fmt::format("{}{}{:04x}", kept, before_any("-", kept), fnv1a(name) & 0xffff);
}

}  // namespace kubeloop::lab
