// Reads and writes the files of a learner's history.
#include "features/labs/learner/history.hpp"

#include <filesystem>

#include "features/labs/results/results.hpp"
#include "libs/api/time.hpp"
#include "libs/base/user_file.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxHistoryFileBytes = 4096;
constexpr std::int64_t kSecondsPerHour = 3600;
constexpr const char* kNewerHistory = "NewerFormat";

Result<LabHistory> parse_history_file(const std::string& path) {
  const auto text = read_user_file(path, {.max_bytes = kMaxHistoryFileBytes, .pipes = Pipes::kRefuse});
  const auto file = nlohmann::json::parse(text.value_or(""), nullptr, false);
  auto entry = parse_history(file, path);
  if (entry) return entry;
  if (file.contains("format") && file["format"].is_number() && file["format"] > kHistoryFormat)
    return failure(400, kNewerHistory, entry.error().message());
  return failure(500, "InternalError", path + " is damaged; the history of this lab is reset");
}

Result<LabHistory> history_of_best_result(const std::string& path) {
  const auto best = parse_outcome(read_file(path).value_or(""));
  if (!best) return failure(404, "NotFound", "");
  const auto finished = api::parse_time(best->finished).value_or(WallTime());
  return LabHistory{.last_used = finished.time_since_epoch() / std::chrono::seconds(1),
                    .percent = best->percent(),
                    .is_solved = best->is_passed(),
                    .best = best->percent(),
                    .was_solved = best->is_passed()};
}

void make_room_in_history(const fs::path& folder) {
  std::error_code ignored;
  fs::create_directories(folder, ignored);
  std::multimap<fs::file_time_type, fs::path> files;
  for (const auto& entry : fs::directory_iterator(folder, ignored))
    files.emplace(entry.last_write_time(ignored), entry.path());
  for (; files.size() >= kMaxHistoryLabs; files.erase(files.begin())) fs::remove(files.begin()->second, ignored);
}

}  // namespace

std::string best_result_file(const std::string& state_folder, const std::string& id) {
  return state_folder + "/best-results/" + id + ".json";
}

HistoryStore::HistoryStore(std::string state_folder, std::int64_t now, Warn warn)
    : state_folder_(std::move(state_folder)), now_(now), warn_(std::move(warn)) {}

// With a dot, so that no cluster can have the name of the folder.
std::string HistoryStore::file_of(const std::string& id) const {
  return state_folder_ + "/lab.history/" + id + ".json";
}

// 404 for a lab that was not seen. Warns of other errors.
Result<LabHistory> HistoryStore::read(const std::string& id) const {
  if (!path_exists(file_of(id))) return history_of_best_result(best_result_file(state_folder_, id));
  auto entry = parse_history_file(file_of(id));
  if (!entry) warn_(entry.error().message());
  if (entry) expire_help(*entry, now_);
  return entry;
}

std::optional<LabHistory> HistoryStore::find(const std::string& id) const {
  const auto entry = read(id);
  if (!entry && entry.error().code() == 404) return std::nullopt;
  return entry.value_or(LabHistory());
}

History HistoryStore::of_labs(const Catalogue& catalogue) const {
  History history;
  for (const auto& [id, lab] : catalogue.labs) {
    if (const auto entry = find(id)) history.emplace(id, *entry);
  }
  return history;
}

void HistoryStore::update(const std::string& id, const std::function<void(LabHistory&)>& change) const {
  const auto before = read(id);
  if (!before && before.error().reason() == kNewerHistory) return;
  LabHistory entry = before.value_or(LabHistory());
  change(entry);
  const std::string path = file_of(id);
  if (!path_exists(path)) {
    make_room_in_history(fs::path(path).parent_path());
  } else if (before == entry && now_ - entry.last_used < kSecondsPerHour) {
    return;  // the time alone is not worth an fsync at each command
  }
  entry.last_used = now_;
  if (const auto written = write_file(path, history_json(entry).dump(2) + "\n"); !written)
    warn_("the history of this lab was not saved: " + written.error().message());
}

}  // namespace kubeloop::lab
