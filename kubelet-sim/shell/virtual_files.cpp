// Keeps the histories of files, so that appending to a long file costs no more than the new text.
#include "kubelet-sim/shell/virtual_files.hpp"

#include <algorithm>

namespace kubeloop::kubelet_sim {

void VirtualFiles::add(const std::string& path, Change change) {
  auto& [history, hash] = histories_[path];
  last_at_ = std::max(last_at_, change.at);
  auto mixed = [&] { return hash * (std::hash<std::string>()(path) | 1); };
  fingerprint_ ^= mixed();
  if (change.kind != Kind::kAppend) hash = static_cast<std::size_t>(change.kind) + 1;
  for (char c : change.text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  fingerprint_ ^= mixed();

  auto after = std::ranges::upper_bound(history, change.at, {}, &Change::at);
  Change* last = after == history.begin() ? nullptr : &*std::prev(after);
  if (!last || last->at != change.at || last->job != change.job) {
    history.insert(after, std::move(change));
  } else if (change.kind == Kind::kAppend && last->kind <= Kind::kAppend) {
    last->text += change.text;
  } else {
    *last = std::move(change);
  }
}

void VirtualFiles::write(const std::string& path, Duration at, std::string text, int job) {
  add(path, {at, Kind::kWrite, job, std::move(text)});
}

void VirtualFiles::append(const std::string& path, Duration at, std::string_view text, int job) {
  add(path, {at, Kind::kAppend, job, std::string(text)});
}

void VirtualFiles::remove(const std::string& path, Duration at, int job) {
  add(path, {at, Kind::kRemove, job, ""});
}

void VirtualFiles::make_folder(const std::string& path, Duration at, int job) {
  add(path, {at, Kind::kFolder, job, ""});
}

void VirtualFiles::forget_after(Duration at, int job) {
  for (auto& [path, history] : histories_) {
    std::erase_if(history.changes, [&](const Change& change) { return change.job == job && change.at > at; });
  }
}

VirtualFiles::State VirtualFiles::state(const std::string& path, Duration at) const {
  auto it = histories_.find(path);
  if (it == histories_.end()) return State::kUntouched;
  const auto& history = it->second.changes;
  auto after = std::ranges::upper_bound(history, at, {}, &Change::at);
  if (after == history.begin()) return State::kUntouched;
  Kind kind = std::prev(after)->kind;
  return kind == Kind::kRemove ? State::kRemoved : kind == Kind::kFolder ? State::kFolder : State::kFile;
}

std::string VirtualFiles::text(const std::string& path, Duration at) const {
  auto it = histories_.find(path);
  if (it == histories_.end()) return "";
  const auto& history = it->second.changes;
  auto end = std::ranges::upper_bound(history, at, {}, &Change::at), begin = end;
  while (begin != history.begin() && std::prev(begin)->kind == Kind::kAppend) --begin;
  std::string all = begin == history.begin() ? "" : std::prev(begin)->text;
  for (; begin != end; ++begin) all += begin->text;
  return all;
}

std::vector<VirtualFiles::Growth> VirtualFiles::growth(const std::string& path, Duration after) const {
  std::vector<Growth> all;
  auto it = histories_.find(path);
  if (it == histories_.end()) return all;
  for (const auto& change : it->second.changes) {
    if (change.at > after && !change.text.empty()) all.push_back({change.at, change.text});
  }
  return all;
}

std::vector<std::string> VirtualFiles::names_in(const std::string& folder) const {
  std::string prefix = folder == "/" ? folder : folder + "/";
  std::vector<std::string> names;
  for (auto it = histories_.lower_bound(prefix); it != histories_.end() && it->first.starts_with(prefix); ++it) {
    std::string name = it->first.substr(prefix.size(), it->first.find('/', prefix.size()) - prefix.size());
    if (!name.empty() && (names.empty() || names.back() != name)) names.push_back(std::move(name));
  }
  return names;
}

std::vector<FileChange> VirtualFiles::changes(Duration end) const {
  // Each change contains the whole text, which is much for a log with many lines: then only some changes are listed.
  constexpr std::size_t kMost = 16'000'000;
  std::size_t bytes = 0;
  for (const auto& [path, history] : histories_) {
    std::size_t size = 0;
    for (const auto& change : history.changes) bytes += size += change.text.size();
  }
  std::size_t step = bytes / kMost + 1;
  std::vector<FileChange> all;
  for (const auto& [path, one] : histories_) {
    const auto& history = one.changes;
    std::string text;
    for (std::size_t i = 0; i < history.size() && history[i].at <= end; ++i) {
      const auto& change = history[i];
      if (change.kind != Kind::kAppend) text.clear();
      text += change.text;
      if (i % step != 0 && i + 1 < history.size()) continue;
      FileChange listed;
      listed.at = change.at;
      listed.path = path;
      listed.exists = change.kind != Kind::kRemove;
      listed.is_folder = change.kind == Kind::kFolder;
      listed.text = text;
      all.push_back(std::move(listed));
    }
  }
  std::ranges::stable_sort(all, {}, &FileChange::at);
  return all;
}

}  // namespace kubeloop::kubelet_sim
