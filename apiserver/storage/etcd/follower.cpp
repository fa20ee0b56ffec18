// Keeps the mirror up to date: lists the keys below the prefix, then watches all of etcd from that revision on. A watch
// that has broken or hangs is opened again. If events have been compacted meanwhile, or etcd has been restored from a
// backup, it lists again.
#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "apiserver/storage/etcd/driver_state.hpp"
#include "apiserver/storage/pending_answer.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

using ErrorKind = etcd::Error::Kind;

// etcd 3.4 walks through all remaining keys for each page, so pages should be few.
constexpr std::uint64_t kFirstPageKeys = 500;
constexpr std::uint64_t kFewestPageKeys = 10;
constexpr std::uint64_t kMostPageKeys = 10'000;
constexpr std::uint64_t kPageBytes = 24u << 20;  // the aim, judged by the page before
constexpr Duration kPageLimit = std::chrono::seconds(30);

constexpr std::size_t kDecodedBytesPerTurn = 256 * 1024;  // of the event loop
constexpr std::size_t kBytesOfAnyKey = 1024;              // what a key costs whatever its value is
constexpr Duration kPauseBeforeFollowing = std::chrono::milliseconds(100);
constexpr Duration kWatchPoll = std::chrono::milliseconds(500);
// How long a watch may deliver nothing although etcd is known to be further. It doubles while that goes on.
constexpr Duration kLeastPatience = std::chrono::seconds(1);
constexpr Duration kMostPatience = std::chrono::seconds(16);
constexpr std::size_t kMostReportedKeys = 10;  // that cannot be decoded, at one time

// A key as etcd must have it at the position of the mirror, unless its history has become another one.
struct Witness {
  std::string key;
  Revision revision = 0;  // 0: absent
  std::size_t value_hash = 0;

  static Witness of(const etcd::KeyValue& entry) {
    return {entry.key, entry.mod_revision, std::hash<std::string>()(entry.value)};
  }
  bool is_among(const std::vector<etcd::KeyValue>& found) const {
    if (found.empty()) return revision == 0;
    return found.front().mod_revision == revision && of(found.front()).value_hash == value_hash;
  }
};

using ListedPage = etcd::Answer<etcd::RangeResponse>;
using PendingPage = PendingAnswer<ListedPage>;

awaitable<void> fetch_page(DriverPtr driver, etcd::RangeRequest request, std::shared_ptr<PendingPage> pending) {
  auto page = co_await driver->client->range(std::move(request), driver->after(kPageLimit));
  pending->give(Result<ListedPage>(std::in_place, std::move(page)));
}

std::uint64_t keys_of_page_after(const std::vector<etcd::KeyValue>& page) {
  std::uint64_t bytes = 1;
  for (const auto& entry : page) bytes += entry.key.size() + entry.value.size();
  return std::clamp<std::uint64_t>(kPageBytes * page.size() / bytes, kFewestPageKeys, kMostPageKeys);
}

class Follower {
 public:
  explicit Follower(DriverPtr driver) : driver_(std::move(driver)), state_(*driver_) {}

  awaitable<void> run() {
    for (;;) {
      needs_list_ |= state_.is_restored;
      has_watched_ = false;
      auto step = needs_list_ ? list() : watch();
      const auto outcome = co_await std::move(step);
      state_.is_following = false;
      if (outcome) continue;
      if (outcome.error().kind == ErrorKind::kCompacted && !needs_list_) {
        state_.env.log.warning(
            "etcd has compacted changes after revision {} that this server has not seen; all objects are read again",
            state_.mirror.position());
        needs_list_ = true;
        continue;
      }
      // A watch breaks whenever a member is restarted. That is a problem only if the next one fails too.
      if (!has_watched_) report(outcome.error().message);
      co_await sleep_for(state_.env, kPauseBeforeFollowing);
    }
  }

 private:
  // Once the hub runs, it logs by itself what makes the store unhealthy.
  void report(const std::string& problem) {
    const bool is_first = state_.unfollowed.empty();
    if (is_first && !state_.is_loaded) state_.env.log.error("etcd cannot be read: {}; trying again", problem);
    state_.unfollowed = problem;
  }

  void report_damage(const Mirror& mirror, const etcd::KeyValue& entry, const Update& update) const {
    if (update.content || mirror.damaged().size() > kMostReportedKeys) return;
    if (mirror.damaged().size() == kMostReportedKeys) {
      return state_.env.log.error("further values in etcd cannot be decoded either");
    }
    state_.env.log.error(
        "the value of {} in etcd cannot be decoded: {}; requests that need it fail until it is replaced or deleted",
        printable_line(entry.key), update.content.error().message());
  }

  // Whether others should run now, after the work on this entry.
  bool is_turn_over(const etcd::KeyValue& entry) {
    bytes_in_turn_ += kBytesOfAnyKey + entry.value.size();
    if (bytes_in_turn_ < kDecodedBytesPerTurn) return false;
    bytes_in_turn_ = 0;
    return true;
  }

  awaitable<Update> decode(std::string key, const etcd::KeyValue& entry) {
    auto work = [&] { return state_.codec.decode(key, entry.value, entry.mod_revision); };
    Update update;
    update.content = co_await run_aside(state_.worker, entry.value.size(), work);
    update.create_revision = entry.create_revision;
    update.key = std::move(key);
    co_return update;
  }

  void note_compaction(const etcd::KeyValue& entry) {
    const auto revision = leading_number<Revision>(entry.value);
    if (revision < entry.mod_revision) state_.compacted = std::max(state_.compacted, revision);
  }

  std::shared_ptr<PendingPage> ask_for_page(const etcd::RangeRequest& request) {
    auto pending = std::make_shared<PendingPage>();
    state_.tasks.spawn("page", fetch_page(driver_, request, pending));
    return pending;
  }

  // Adds the keys of one page. Those that the mirror has at the same revision are not decoded again.
  awaitable<void> load_page(const std::vector<etcd::KeyValue>& page, Mirror& fresh, Witness& newest) {
    for (const auto& entry : page) {
      if (entry.mod_revision > newest.revision) newest = Witness::of(entry);
      auto key = state_.codec.hub_key(entry.key);
      if (!key) continue;
      Update update;
      if (auto known = state_.is_restored ? std::nullopt : state_.mirror.content_at(*key, entry.mod_revision)) {
        update = Update{std::move(*key), false, entry.create_revision, std::move(*known)};
      } else {
        update = co_await decode(std::move(*key), entry);
      }
      report_damage(fresh, entry, update);
      fresh.load(std::move(update), entry.mod_revision);
      if (is_turn_over(entry)) co_await yield(state_.env);
    }
  }

  // etcd prepares the next page while this one is decoded.
  awaitable<etcd::Answer<void>> list() {
    etcd::RangeRequest request;
    request.keys = etcd::KeyRange::only(std::string(kCompactionKey));
    const Revision before = state_.heard;
    const auto compaction = co_await state_.client->range(request, state_.after(kReadLimit));
    if (!compaction) co_return std::unexpected(compaction.error());
    state_.hear(compaction->revision, before);
    const bool was_restored = state_.is_restored;
    Mirror fresh;
    Witness newest{request.keys.key};
    if (!compaction->found.empty()) newest = Witness::of(compaction->found.front());
    request.keys = etcd::KeyRange::with_prefix(state_.codec.root());
    request.revision = compaction->revision;
    request.limit = std::min(kFirstPageKeys, most_page_keys_);
    for (auto pending = ask_for_page(request); pending;) {
      auto waited = co_await PendingPage::wait(std::exchange(pending, nullptr));
      const ListedPage& page = *waited;
      if (!page) {
        most_page_keys_ = std::max(kFewestPageKeys, request.limit / 2);  // its size may have been the cause
        co_return std::unexpected(page.error());
      }
      if (page->has_more && !page->found.empty()) {
        request.keys.key = page->found.back().key + '\0';
        request.limit = std::min(keys_of_page_after(page->found), most_page_keys_);
        pending = ask_for_page(request);
        co_await yield(state_.env);
      }
      co_await load_page(page->found, fresh, newest);
    }
    if (state_.is_restored != was_restored) co_return etcd::Answer<void>();  // during this list, so it is void
    fresh.finish_loading(request.revision);
    witness_ = std::move(newest);
    replace_mirror(std::move(fresh), compaction->found);
    co_return etcd::Answer<void>();
  }

  void replace_mirror(Mirror fresh, const std::vector<etcd::KeyValue>& compaction) {
    state_.mirror = std::move(fresh);
    state_.heard = state_.is_restored ? state_.mirror.position() : std::max(state_.heard, state_.mirror.position());
    state_.compacted = 0;
    state_.compaction_version = 0;
    for (const auto& entry : compaction) {
      note_compaction(entry);
      state_.compaction_version = entry.version;
    }
    state_.own_puts.clear();
    state_.is_restored = false;
    state_.needs_new_base = state_.has_reader;
    state_.is_loaded = true;
    state_.changed.notify();
    needs_list_ = false;
    most_page_keys_ = kMostPageKeys;
  }

  // Checks that etcd still has the mirror's position, with the same history. That also keeps a watch from beginning
  // right at the compacted revision, where etcd before 3.4.34 leaves out deletions.
  awaitable<etcd::Answer<void>> check_history() {
    etcd::RangeRequest request;
    request.keys = etcd::KeyRange::only(witness_.key);
    request.revision = state_.mirror.position();
    const auto answer = co_await state_.client->range(std::move(request), state_.after(kReadLimit));
    if (!answer && answer.error().kind != ErrorKind::kFutureRevision) co_return std::unexpected(answer.error());
    if (!answer || !witness_.is_among(answer->found)) state_.note_restore();
    co_return etcd::Answer<void>();
  }

  awaitable<etcd::Answer<void>> watch() {
    const auto checked = co_await check_history();
    if (!checked || state_.is_restored) co_return checked;
    auto keys = etcd::KeyRange::everything();
    auto opened =
        co_await state_.client->watch(std::move(keys), state_.mirror.position() + 1, state_.after(kReadLimit));
    if (!opened) co_return std::unexpected(opened.error());
    state_.is_following = !state_.is_restored;
    state_.changed.notify();
    for (Duration stalled{}; !state_.is_restored;) {
      const bool was_behind = state_.heard > state_.mirror.position();
      const auto events = co_await (*opened)->next(state_.after(kWatchPoll));
      if (!events) co_return std::unexpected(events.error());
      has_watched_ = true;
      state_.unfollowed.clear();
      if (!events->empty()) patience_ = kLeastPatience;
      stalled = events->empty() && was_behind ? stalled + kWatchPoll : Duration::zero();
      if (stalled >= patience_) {
        patience_ = std::min(2 * patience_, kMostPatience);
        break;
      }
      const auto taken = co_await take_events(*events);
      if (!taken) co_return taken;
    }
    co_return etcd::Answer<void>();
  }

  awaitable<etcd::Answer<void>> take_events(std::span<const etcd::Event> events) {
    std::vector<Update> updates;
    bytes_in_turn_ = 0;
    for (std::size_t i = 0; i < events.size() && !state_.is_restored; ++i) {
      const etcd::KeyValue& entry = events[i].entry;
      const Revision revision = entry.mod_revision;
      if (revision != state_.mirror.position() + 1) co_return etcd::error(ErrorKind::kCompacted, "a gap in the watch");
      const bool is_delete = events[i].kind == etcd::Event::Kind::kDelete;
      if (!is_delete) witness_ = Witness::of(entry);
      if (is_delete && entry.key == witness_.key) witness_.revision = 0;
      if (!is_delete && entry.key == kCompactionKey) note_compaction(entry);
      if (auto key = state_.codec.hub_key(entry.key)) {
        Update update;
        if (is_delete) {
          update = Update{std::move(*key), true};
        } else if (auto own = take_own_put(entry)) {
          update = Update{std::move(*key), false, entry.create_revision, std::move(*own)};
        } else {
          update = co_await decode(std::move(*key), entry);
          report_damage(state_.mirror, entry, update);
        }
        updates.push_back(std::move(update));
      }
      if (i + 1 == events.size() || events[i + 1].entry.mod_revision != revision) {
        state_.mirror.apply(revision, std::exchange(updates, {}));
        state_.heard = std::max(state_.heard, revision);
        state_.changed.notify();
      }
      if (is_turn_over(entry)) co_await yield(state_.env);
    }
    co_return etcd::Answer<void>();
  }

  // The object that this server has written, if the entry is the put of it. `witness_` is that of the entry.
  std::optional<Content> take_own_put(const etcd::KeyValue& entry) {
    std::optional<Content> content;
    auto [it, end] = state_.own_puts.equal_range(entry.key);
    while (it != end) {
      const OwnPut& put = *it->second;
      const bool is_past = put.revision != 0 && put.revision <= entry.mod_revision;
      const bool may_be_it = put.revision == 0 || put.revision == entry.mod_revision;
      const bool is_it = !content && may_be_it && put.value_hash == witness_.value_hash;
      if (is_it) {
        if (put.revision == 0) put.object->set_revision(entry.mod_revision);
        content = Content{put.header, put.object};
      }
      it = is_it || is_past ? state_.own_puts.erase(it) : std::next(it);
    }
    return content;
  }

  DriverPtr driver_;
  DriverState& state_;
  Witness witness_;
  bool needs_list_ = true;
  bool has_watched_ = false;  // the present watch has worked
  std::uint64_t most_page_keys_ = kMostPageKeys;
  Duration patience_ = kLeastPatience;
  std::size_t bytes_in_turn_ = 0;
};

}  // namespace

awaitable<void> follow_etcd(DriverPtr driver) {
  Follower follower(std::move(driver));
  co_await follower.run();
}

}  // namespace kubeloop::apiserver::etcd_driver
