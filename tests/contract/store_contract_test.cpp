// Tests the Store interface: the same tests run against every implementation (store_stages.hpp). Where they ask for
// shared(), they test what shared_store.hpp says instead.
#include <fmt/format.h>

#include <map>

#include "tests/contract/store_stages.hpp"
#include "tests/storage/sample_pods.hpp"

namespace kubeloop::apiserver {
namespace {

using Changes = std::vector<Change>;

Changes all_after(StoreStage& stage, Revision revision) {
  Changes out;
  while (revision < stage.store().current()) {
    auto page = stage.get(stage.store().changes_after(revision, 3));
    REQUIRE_MESSAGE(page, page.error().message());
    REQUIRE(!page->empty());
    REQUIRE(page->size() <= 3);
    for (Change& change : *page) {
      REQUIRE(change.revision > revision);
      revision = change.revision;
      out.push_back(std::move(change));
    }
  }
  return out;
}

// The error code of change_at(); 0 if it returns a change.
int read_error(StoreStage& stage, Revision revision, const std::string& name) {
  auto change = stage.get(stage.store().change_at(revision, map_key(name)));
  return change ? 0 : change.error().code();
}

}  // namespace

TEST_CASE("a write succeeds only if the key has the revision that the writer expects") {
  with_each_store([](StoreStage& stage) {
    Store& store = stage.store();
    CHECK(store.current() == (store.shared() ? 1 : 0));
    auto first = stage.put("web", 0);
    CHECK(first == store.current());
    auto again = stage.get(store.commit(put_map("web", 0)));
    REQUIRE(!again);
    CHECK(again.error().code() == 409);
    CHECK(again.error().reason() == "Conflict");
    auto second = stage.put("web", first);
    CHECK(second == first + 1);
    auto stale = stage.get(store.commit(put_map("web", first)));
    REQUIRE(!stale);
    CHECK(stale.error().code() == 409);
    auto stale_delete = stage.get(store.commit(delete_map("web", first)));
    CHECK(!stale_delete);
    auto third = stage.remove("web", second);
    auto nothing = stage.get(store.commit(delete_map("web", 0)));
    REQUIRE(!nothing);
    CHECK(nothing.error().code() == 409);
    CHECK(store.current() == third);
    CHECK(stage.put("web", 0) == third + 1);
  });
}

TEST_CASE("changes are returned in order, with the revisions that they replace") {
  with_each_store([](StoreStage& stage) {
    auto r1 = stage.put("a", 0, "one");
    auto r2 = stage.put("b", 0, "two");
    auto r3 = stage.put("a", r1, "three");
    auto r4 = stage.remove("a", r3);
    auto r5 = stage.put("a", 0, "five");
    auto changes = all_after(stage, r1 - 1);
    REQUIRE(changes.size() == 5);
    CHECK(changes[0].key == map_key("a"));
    CHECK(changes[0].previous == 0);
    CHECK(changes[0].create_revision == r1);
    CHECK(changes[1].revision == r2);
    CHECK(changes[2].previous == r1);
    CHECK(changes[2].create_revision == r1);
    CHECK(changes[3].kind == Change::Kind::kDelete);
    CHECK(changes[3].previous == r3);
    CHECK(changes[3].revision == r4);
    CHECK(changes[4].previous == 0);
    CHECK(changes[4].create_revision == r5);
    Write same = put_map("a", r1, "three");
    CHECK(text_of(*changes[2].object) == text_of(*same.object));
    CHECK(is_same(*changes[2].header, *same.header));
    CHECK(all_after(stage, r3).size() == 2);
    auto one = stage.get(stage.store().change_at(r3, map_key("a")));
    REQUIRE(one);
    CHECK(text_of(*one->object) == text_of(*same.object));
    CHECK(read_error(stage, r5 + 1, "a") == 504);
  });
}

namespace {

awaitable<void> follow(Store* store, Revision from, std::size_t wanted, std::vector<Revision>* seen) {
  while (seen->size() < wanted) {
    auto changes = co_await store->changes_after(from, 7);
    REQUIRE(changes);
    for (const Change& change : *changes) {
      CHECK(change.revision <= store->current());  // only durable changes are returned
      seen->push_back(change.revision);
      from = change.revision;
    }
  }
}

awaitable<void> write_some(Store* store, std::string prefix, int count) {
  for (int i = 0; i < count; ++i) {
    auto revision = co_await store->commit(put_map(fmt::format("{}-{}", prefix, i), 0));
    CHECK(revision);
  }
}

struct Counter {
  Revision revision = 0;
  int count = 0;
};
using Counters = std::map<std::string, Counter>;

// Increments the counter in a ConfigMap `times` times, each time based on its last known value.
awaitable<void> count_up(Store* store, Counters* known, std::string name, int times, int* conflicts, Revision origin) {
  while (times > 0) {
    Counter before = (*known)[name];
    auto result = co_await store->commit(put_map(name, before.revision, std::to_string(before.count + 1)));
    if (result) {
      Counter& now = (*known)[name];
      if (*result > now.revision) now = Counter{*result, before.count + 1};
      --times;
      continue;
    }
    REQUIRE(result.error().code() == 409);
    ++*conflicts;
    // A conflict is reported only after the other write is durable, so the new value can be read now.
    auto changes = co_await store->changes_after(std::max(before.revision, origin), 1000);
    REQUIRE(changes);
    for (const Change& change : *changes) {
      auto map = nlohmann::json::parse(text_of(*change.object));
      Counter& now = (*known)[change.header->name];
      if (change.revision > now.revision)
        now = Counter{change.revision, std::stoi(map["data"]["text"].get<std::string>())};
    }
  }
}

// The state that a reader derives from a store: its base and all later changes.
std::map<std::string, Revision> state_of(StoreStage& stage) {
  std::map<std::string, Revision> state;
  auto base = stage.get(stage.store().base());
  REQUIRE(base);
  Revision last = 0;
  for (const Change& change : base->changes) {
    CHECK(change.kind == Change::Kind::kPut);
    CHECK(change.revision > last);
    CHECK(change.revision <= base->revision);
    CHECK(!state.contains(change.key));
    last = change.revision;
    state[change.key] = change.revision;
  }
  for (const Change& change : all_after(stage, base->revision)) {
    if (change.kind == Change::Kind::kDelete) {
      state.erase(change.key);
    } else if (change.kind == Change::Kind::kPut) {
      state[change.key] = change.revision;
    }
  }
  return state;
}

// In etcd, a compaction is noted in a key.
Revision revisions_of_compaction(StoreStage& stage) {
  return stage.store().shared() ? 1 : 0;
}

void check_expiry_by_store(StoreStage& stage) {
  const std::int64_t soon = (stage.env().clock.wall() + 5s).time_since_epoch() / 1ms;
  const auto kept = stage.get(stage.store().commit(put_map("kept", 0, "", soon)));
  REQUIRE(kept);
  stage.put("kept", *kept);
  REQUIRE(stage.get(stage.store().commit(put_map("event", 0, "", soon))));
  stage.restart();
  while (state_of(stage).contains(map_key("event"))) {
    REQUIRE(stage.get(stage.store().changes_after(stage.store().current(), 1)));
  }
  CHECK(state_of(stage).contains(map_key("kept")));
}

}  // namespace

TEST_CASE("changes_after waits for new changes and misses none") {
  with_each_store([](StoreStage& stage) {
    std::vector<Revision> seen, seen_late;
    const Revision origin = stage.store().current();
    stage.spawn(follow(&stage.store(), origin, 40, &seen));
    stage.spawn(write_some(&stage.store(), "a", 20));
    stage.spawn(write_some(&stage.store(), "b", 20));
    stage.finish();
    stage.spawn(follow(&stage.store(), origin, 40, &seen_late));
    stage.finish();
    REQUIRE(seen.size() == 40);
    for (std::size_t i = 0; i < seen.size(); ++i) CHECK(seen[i] == origin + i + 1);
    CHECK(seen_late == seen);
  });
}

TEST_CASE("fifty writers on five keys lose no update") {
  with_each_store([](StoreStage& stage) {
    Counters known;
    int conflicts = 0;
    const Revision origin = stage.store().current();
    for (int i = 0; i < 50; ++i) {
      stage.spawn(count_up(&stage.store(), &known, fmt::format("counter-{}", i % 5), 8, &conflicts, origin));
    }
    stage.finish();
    CHECK(conflicts > 0);
    CHECK(stage.store().current() == origin + 400);
    for (const auto& [name, counter] : known) CHECK(counter.count == 80);
    CHECK(known.size() == 5);
  });
}

TEST_CASE("compaction drops superseded changes and keeps the current state") {
  with_each_store([](StoreStage& stage) {
    Revision a = stage.put("a", 0), gone = stage.put("gone", 0);
    Revision still = stage.put("still", 0);
    for (int i = 0; i < 20; ++i) a = stage.put("a", a);
    Revision old_a = a;
    Revision removed = stage.remove("gone", gone);
    a = stage.put("a", a);
    auto before = state_of(stage);
    auto target = removed;
    CHECK(stage.get(stage.store().compact(target)));
    CHECK(stage.store().compacted() == target);

    auto early = stage.get(stage.store().changes_after(target - 1, 10));
    if (stage.store().shared()) {
      CHECK(early);  // they have arrived before
    } else {
      REQUIRE(!early);
      CHECK(early.error().code() == 410);
      CHECK(early.error().reason() == "Expired");
      CHECK(early.error().message() == fmt::format("too old resource version: {} ({})", target - 1, target));
    }
    auto later = all_after(stage, target);
    REQUIRE(later.size() == 1 + revisions_of_compaction(stage));
    CHECK(later[0].previous == old_a);
    CHECK(read_error(stage, gone, "gone") == 410);
    CHECK(read_error(stage, removed, "gone") == 410);
    CHECK(read_error(stage, old_a, "a") == 0);  // the state at the compacted revision
    CHECK(read_error(stage, still, "still") == 0);
    CHECK(state_of(stage) == before);
    CHECK(stage.get(stage.store().compact(target - 3)));  // backwards: nothing to do
    CHECK(stage.store().compacted() == target);

    stage.restart();
    CHECK(stage.store().compacted() == target);
    CHECK(state_of(stage) == before);
    CHECK(read_error(stage, gone, "gone") == 410);
    auto conflict = stage.get(stage.store().commit(put_map("still", 0)));
    CHECK(!conflict);
    CHECK(stage.put("still", still) == a + 1 + revisions_of_compaction(stage));
  });
}

TEST_CASE("revisions continue after a restart, even if the newest rows were compacted away") {
  with_each_store([](StoreStage& stage) {
    Revision last = stage.put("web", 0);
    last = stage.remove("web", last);
    CHECK(stage.get(stage.store().compact(last + 100)));  // it stops at the latest revision
    CHECK(stage.store().compacted() == last);
    stage.restart();
    CHECK(stage.store().compacted() == last);
    last += revisions_of_compaction(stage);
    CHECK(stage.store().current() == last);
    CHECK(state_of(stage).empty());
    CHECK(stage.put("web", 0) == last + 1);
    stage.restart();
    CHECK(stage.store().current() == last + 1);
    CHECK(state_of(stage).size() == 1);
  });
}

TEST_CASE("a key keeps its expiry, even over a restart, until it is written without one") {
  with_each_store([](StoreStage& stage) {
    if (stage.store().shared()) return check_expiry_by_store(stage);
    auto first = stage.get(stage.store().commit(put_map("event", 0, "", 1'767'225'600'000)));
    REQUIRE(first);
    stage.restart();
    auto changes = all_after(stage, 0);
    REQUIRE(changes.size() == 1);
    CHECK(changes[0].expires_at_ms == 1'767'225'600'000);
    CHECK(stage.get(stage.store().compact(*first)));
    stage.restart();
    auto base = stage.get(stage.store().base());
    REQUIRE(base);
    REQUIRE(base->changes.size() == 1);
    CHECK(base->changes[0].expires_at_ms == 1'767'225'600'000);
    stage.put("event", *first);
    CHECK(all_after(stage, *first)[0].expires_at_ms == 0);
  });
}

TEST_CASE("compaction and writes run at the same time") {
  with_each_store([](StoreStage& stage) {
    const Revision origin = stage.store().current();
    stage.spawn(write_some(&stage.store(), "first", 30));
    stage.finish();
    Revision revision = 1;
    for (int i = 0; i < 30; ++i)
      revision = stage.remove(fmt::format("first-{}", i), origin + static_cast<Revision>(i + 1));
    CHECK(state_of(stage).empty());  // a watch of etcd has then caught up; one that is compacted away refuses writes
    auto compaction = [](Store* store, Revision target) -> awaitable<void> {
      auto done = co_await store->compact(target);
      CHECK(done);
      CHECK(store->compacted() >= target);
    };
    stage.spawn(compaction(&stage.store(), revision - 10));
    if (stage.store().shared()) stage.finish();  // of two at the same time, only one would count
    stage.spawn(write_some(&stage.store(), "second", 25));
    stage.spawn(compaction(&stage.store(), revision));
    stage.finish();
    CHECK(stage.store().compacted() == revision);
    CHECK(state_of(stage).size() == 25);
    stage.restart();
    CHECK(state_of(stage).size() == 25);
    CHECK(stage.store().current() == revision + 25 + 2 * revisions_of_compaction(stage));
  });
}

}  // namespace kubeloop::apiserver
