// Decides which records to write, and when.
#include "kubelet-sim/persistence.hpp"

#include <filesystem>
#include <fstream>

#include "libs/base/missing_feature.hpp"
#include "libs/base/whole_files.hpp"
#include "libs/os/kernel/call_record.hpp"
#include "libs/os/kernel/saved_files.hpp"
#include "libs/os/kernel/volume_past.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kSavePeriod = 250ms, kSaveRetryPeriod = 1s;
constexpr std::uint64_t kAsLoaded = 1;  // the version of a record that is still as the last run has left it
constexpr std::uint64_t kRoundsPerLogSave = 20;
// So that looking for changes, and copying large volumes, take a small part of the time.
constexpr Duration kSavePausePerFile = 2us, kSavePausePerByte = 20ns;

bool has_own_state(const PodRuntime& pod) {
  if (pod.is_resumed || pod.has_own_files) return true;
  for (const auto& [name, records] : pod.containers) {
    for (const auto& record : records) {
      const Container& inside = *record.inside;
      if (inside.was_entered || (inside.files && inside.files->has_used_volume)) return true;
      if (inside.calls && !inside.calls->is_empty()) return true;
    }
  }
  return false;
}

std::size_t text_bytes_in(const nlohmann::json& value) {
  if (value.is_primitive()) return value.is_string() ? value.get_ref<const std::string&>().size() : 0;
  constexpr std::size_t kBytesPerValue = 50;
  std::size_t sum = 0;
  for (const auto& part : value) sum += kBytesPerValue + text_bytes_in(part);
  return sum;
}

// Errors show at the first save.
void open_records_directory(const std::string& directory) {
  std::error_code ignored;
  std::filesystem::create_directories(directory, ignored);
  for (const auto& entry : std::filesystem::directory_iterator(directory, ignored)) {
    if (entry.path().filename().string().starts_with(kDraftPrefix)) std::filesystem::remove(entry.path(), ignored);
  }
  const std::ofstream mark(directory + kRunningMark);
}

}  // namespace

Persistence::Persistence(const Env& env, Runtime& runtime, PersistenceOptions options)
    : env_(env), runtime_(runtime), options_(std::move(options)), index_(nlohmann::json::object()) {
  if (has_directory()) open_records_directory(options_.directory);
  if (has_directory()) runtime_.kernel().saves = 0;
  if (auto index = options_.records.extract(kIndexRecord)) index_ = std::move(index.mapped());
  Volumes& volumes = runtime_.volumes();
  volumes.last_claims = index_.value("lastClaims", volumes.last_claims);
  for (const auto& [name, record] : options_.records) {
    stored_[name].version.files = kAsLoaded;
    if (name.starts_with(kNodeRecord) || name.starts_with(kPodRecord)) continue;
    restore_file(*volumes.disk(name), record.at("root"));
    stored_[name].version.files = hash_of_changes(*volumes.disk(name), visited_);
  }
  for (const auto& [name, root] : volumes.disks()) options_.records.erase(name);
  resume_pods();
}

void Persistence::resume_pods() {
  nlohmann::json& pods = options_.handover;
  if (const auto& last_run = pods.is_null() ? index_ : pods; last_run.contains(kCallsRecordedSince))
    runtime_.trust_calls_since(WallTime(Duration(last_run.at(kCallsRecordedSince).get<std::int64_t>())));
  if (!pods.is_null()) {
    kubelets_ = {{"began", pods.at("began")}, {"silent", pods["silent"]}};
    return runtime_.resume_from(std::move(pods));
  }
  if (options_.is_lab) kubelets_ = index_.value("kubelets", nlohmann::json());
  for (const auto& [name, record] : options_.records) {
    if (name.starts_with(kPodRecord)) pods.update(record, /*merge_objects=*/true);
  }
  if (pods.is_null()) return;
  pods["claims"] = nlohmann::json::array();
  pods["at"] = index_.value("at", std::int64_t{0});
  pods["isLab"] = options_.is_lab;
  runtime_.resume_from(std::move(pods));
}

const nlohmann::json& Persistence::saved_machine(const std::string& node) const {
  static const nlohmann::json kNone;
  if (options_.records.empty()) return kNone;
  const auto found = options_.records.find(record_name(kNodeRecord, node));
  return found == options_.records.end() ? kNone : found->second;
}

void Persistence::follow(const NodeMachine& machine) {
  const std::string name = record_name(kNodeRecord, machine.node.name);
  machines_[name] = &machine;
  if (options_.records.erase(name) > 0 && !options_.is_lab)
    stored_[name].version.files = machine.hash_of_state(false, visited_);
}

void Persistence::follow_disk(const std::string& node, const FilePointer& root) {
  const std::string name = record_name(kNodeRecord, node);
  node_disks_[name] = root;
  mark_original(*root);
  if (const auto saved = options_.records.extract(name)) restore_file(*root, saved.mapped().at("root"));
}

Result<void> check_saved_machines(const SavedRecords& records) {
  if (node_machines().make) return {};
  for (const auto& [name, record] : records) {
    if (name.starts_with(kNodeRecord) && record.size() > 1) return missing_feature("the saved " + name, "toolbox");
  }
  return {};
}

Persistence::Version Persistence::version_of(const PodRuntime& pod) {
  Version version{kAsLoaded + 1};
  const auto add = [&version](std::uint64_t part) { version.files = mixed_hash(version.files, part); };
  for (const auto& [name, root] : pod.volumes) {
    if (ends_with_pod(*pod.spec, name)) add(hash_of_changes(*root, visited_));
  }
  for (const auto& [name, records] : pod.containers) {
    for (const auto& record : records) {
      const Container& inside = *record.inside;
      const auto root = inside.files ? inside.files->mounts().at("/").root : nullptr;
      add(root ? hash_of_changes(*root, visited_) : 0);
      if (const auto past = inside.files ? inside.files->past : nullptr) {
        add(past->files.size());
        for (const auto& [place, runs] : past->rounds) add(runs.size());
      }
      add(static_cast<std::uint64_t>(record.attempt));
      for (const bool flag : {inside.has_ended(), inside.has_every_program, inside.is_removed}) add(flag ? 1 : 0);
      add(std::bit_width(inside.log.end()));  // the first lines of a log matter most
      add(inside.calls ? inside.calls->version() : 0);
      version.logs += inside.log.end() + (inside.calls ? inside.calls->size() : 0);
    }
  }
  return version;
}

SavedRecords Persistence::find_changes(Urgency urgency) {
  SavedRecords changes;
  ++round_;
  visited_ = 0;
  const Instant now = env_.clock.now();
  const auto offer = [&](const std::string& name, Version version, const std::function<nlohmann::json()>& record) {
    Stored& stored = stored_[name];
    stored.round = round_;
    const bool has_new_logs = urgency != Urgency::kFiles && version.logs != stored.version.logs;
    if (version.files == stored.version.files && !has_new_logs && !stored.is_stale) return;
    if (now < stored.due && urgency != Urgency::kEverything) return;
    has_unsaved_work_ |= stored.version.files != version.files && stored.version.files != kAsLoaded;
    stored.version = version;
    stored.is_stale = false;
    stored.due = now + kSavePausePerByte * static_cast<std::int64_t>(text_bytes_in(changes[name] = record()));
  };
  if (phase == Phase::kRunning) {
    std::erase_if(options_.records, [](const auto& one) { return one.first.starts_with(kPodRecord); });
    if (urgency != Urgency::kFiles) runtime_.volumes().forget_deleted();
    runtime_.for_each_resumable_pod([&](const PodRuntime& pod) {
      constexpr std::size_t kFilesPerPod = 10;  // as costly to look at
      visited_ += kFilesPerPod;
      if (options_.is_lab || has_own_state(pod) || runtime_.has_earlier_writers(pod.uid))
        offer(record_name(kPodRecord, pod.uid), version_of(pod), [&] { return runtime_.saved_pod(pod); });
    });
  }
  for (const auto& one : options_.records) offer(one.first, {kAsLoaded}, [&one] { return one.second; });
  for (const auto& one : machines_) {
    const NodeMachine& machine = *one.second;
    const Version version{machine.hash_of_state(options_.is_lab, visited_),
                          options_.is_lab ? machine.last_journal_number() : 0};
    if (version.files != 0) offer(one.first, version, [&] { return machine.saved(options_.is_lab); });
  }
  const auto offer_disk = [&](const std::string& name, File& root) {
    offer(name, {hash_of_changes(root, visited_)}, [&root] { return nlohmann::json{{"root", saved_file(root)}}; });
  };
  for (const auto& [name, root] : node_disks_) offer_disk(name, *root);
  for (const auto& [name, root] : runtime_.volumes().disks()) {
    if (!root->entries().empty()) offer_disk(name, *root);
  }
  for (const auto& [name, stored] : stored_) {
    if (stored.round != round_) changes[name] = nullptr;
  }
  std::erase_if(stored_, [this](const auto& one) { return one.second.round != round_; });
  add_index(changes, urgency);
  return changes;
}

void Persistence::add_index(SavedRecords& changes, Urgency urgency) {
  bool is_due = !changes.empty() || !problem_.empty();
  if (options_.is_lab) {
    const nlohmann::json kubelets = describe_kubelets();
    is_due |= std::exchange(index_["kubelets"], kubelets) != kubelets;
  }
  // Pods go on from the time in the index, so that must keep up with them.
  const bool has_pods = !stored_.empty() && stored_.rbegin()->first.starts_with(kPodRecord);
  is_due |= urgency == Urgency::kEverything ? !index_.empty() : urgency == Urgency::kLogsToo && has_pods;
  if (phase == Phase::kRunning) {
    is_due |= index_.erase(kCallsRecordedSince) > 0;
    if (urgency == Urgency::kEverything) runtime_.for_each_resumable_pod([&](const PodRuntime&) { is_due = true; });
    if (has_finished_) index_[kCallsRecordedSince] = runtime_.calls_recorded_since().time_since_epoch().count();
  }
  if (!is_due) return;
  if (phase == Phase::kRunning) index_["at"] = env_.clock.wall().time_since_epoch().count();
  index_["lastClaims"] = runtime_.volumes().last_claims;
  auto& names = index_["records"] = nlohmann::json::array();
  for (const auto& [name, stored] : stored_) names.push_back(name);
  changes[kIndexRecord] = index_;
}

void Persistence::begin_writing(SavedRecords changes) {
  if (changes.empty()) return;
  for (const auto& [name, record] : changes) being_written_.push_back(name);
  const std::string replaced = phase == Phase::kRunning ? options_.handover_path : "";
  writing_ = std::async(std::launch::async, [directory = options_.directory, replaced, all = std::move(changes)] {
    auto written = write_records(directory, all);
    if (written && !replaced.empty() && std::remove(replaced.c_str()) == 0)
      written = sync_path(std::filesystem::path(replaced).parent_path());
    return written;
  });
}

void Persistence::end_writing() {
  if (!writing_.valid()) return;
  const auto written = writing_.get();
  for (const auto& name : std::exchange(being_written_, {})) {
    if (!written && name != kIndexRecord) stored_[name].is_stale = true;
  }
  const bool has_worked = problem_.empty();
  problem_ = written ? "" : "the files of nodes and volumes cannot be saved: " + written.error().message();
  has_unsaved_work_ &= !written;
  if (has_worked && written) return;
  const std::string running = options_.directory + kRunningMark, unsaved = options_.directory + kUnsavedMark;
  std::error_code ignored;  // /readyz says it too
  if (written) std::filesystem::rename(unsaved, running, ignored);
  if (has_unsaved_work_) std::filesystem::rename(running, unsaved, ignored);
  if (written) env_.log.info("the files of nodes and volumes are saved again");
  if (has_worked) env_.log.error("{}", problem_);
}

awaitable<void> Persistence::wait_for_replay() {
  const Instant began = env_.clock.now();
  Instant worked_at = began;
  for (Instant now = began; runtime_.awaits_replay(now - began, now - worked_at);) {
    const std::uint64_t steps = runtime_.kernel().catch_up_steps;
    co_await sleep_for(env_, 5ms);
    now = env_.clock.now();
    if (runtime_.kernel().catch_up_steps != steps) worked_at = now;
  }
}

awaitable<void> Persistence::keep_saving() {
  for (;;) {
    const Duration period = problem_.empty() ? kSavePeriod : kSaveRetryPeriod;
    co_await sleep_for(env_, period + kSavePausePerFile * static_cast<std::int64_t>(visited_));
    if (phase == Phase::kCatchingUp || (writing_.valid() && writing_.wait_for(0s) != std::future_status::ready))
      continue;
    const bool has_worked = problem_.empty();
    end_writing();
    ++*runtime_.kernel().saves;
    begin_writing(find_changes(round_ % kRoundsPerLogSave == 0 ? Urgency::kLogsToo : Urgency::kFiles));
    // That failure is a period old. /readyz must not begin to report it after the disk has recovered.
    if (has_worked && !problem_.empty()) end_writing();
  }
}

Result<void> Persistence::save_now(bool rewrites) {
  if (!has_directory()) return {};
  end_writing();
  for (auto& [name, stored] : stored_) stored.is_stale |= rewrites;
  if (phase != Phase::kCatchingUp) begin_writing(find_changes(Urgency::kEverything));
  end_writing();
  if (!problem_.empty()) return failure(500, "InternalError", problem_);
  return {};
}

void Persistence::finish() {
  if (std::exchange(has_finished_, true)) return;
  if (phase == Phase::kCatchingUp) {
    runtime_.restore_adopted();
    phase = Phase::kWaitingForPods;
  }
  if (has_directory()) {
    std::error_code ignored;  // then `kubeloop stop` reports a failure
    if (save_now(false)) std::filesystem::remove(options_.directory + kRunningMark, ignored);
  } else {
    stored_.clear();
    options_.records = find_changes(Urgency::kEverything);
  }
  options_.directory.clear();  // nothing is saved after this
}

}  // namespace kubeloop::kubelet_sim
