// Tests the checker "watch-guarantees": it accepts watches that keep every guarantee, and reports the first breach of
// each other watch.
#include "tests/clusters/checkers_world.hpp"

namespace kubeloop::simulator {
namespace {

const std::string kTitle = "watch-guarantees: the watch of pods by test (from 1) ";

// Creates three pods at revisions 1, 2 and 4, and a node at 3. Pod b changes its label from app=web to app=db at 5, and
// is deleted at 6.
struct WatchWorld : CheckersWorld {
  WatchWorld() {
    RestScope nothing;
    nothing.has_controllers = false;
    checkers.set_rest_scope(nothing);
    put("pods", pod("a"));
    put("pods", pod("b"));
    put("nodes", node("node-1"));
    put("pods", pod("c"));
    auto moved = pod("b");
    moved["metadata"]["labels"]["app"] = "db";
    put("pods", moved);
    remove("pods", "b");
  }
  // Sends DELETED as the hub does for an object that no longer matches the selector: with the content of revision
  // `state` and the resourceVersion `at`.
  void send_deleted(std::uint64_t stream, apiserver::Revision state, apiserver::Revision at) {
    const auto& change = history.at(state - 1);
    send_text(stream, "DELETED", api::Object(change.object->stored(), at).text(), at);
  }
};

TEST_CASE("a watch from a revision receives every later commit, in order") {
  WatchWorld world;
  auto watch = world.open_watch("pods", "1");
  world.send_event(watch, "ADDED", 2);
  world.bookmark(watch, 3);
  world.send_event(watch, "ADDED", 4);
  world.send_event(watch, "MODIFIED", 5);
  world.send_event(watch, "DELETED", 6);
  world.bookmark(watch, 6);
  world.advance(1min);
  world.rest();
  CHECK(world.found() == "");
}

TEST_CASE("selectors: an object that starts to match is ADDED, one that stops is DELETED in its old state") {
  WatchWorld world;
  auto watch = world.open_watch("pods", "1", "default", "app=web");
  world.send_event(watch, "ADDED", 2);
  world.send_event(watch, "ADDED", 4);
  world.send_deleted(watch, 2, 5);
  auto db = world.open_watch("pods", "1", "", "app=db");
  world.send_event(db, "ADDED", 5);
  world.send_event(db, "DELETED", 6);
  auto named = world.open_watch("pods", "0", "", "", "metadata.name=c");
  world.send_event(named, "ADDED", 4);
  world.bookmark(named, 6, true);
  auto elsewhere = world.open_watch("pods", "1", "other");
  world.bookmark(elsewhere, 6);
  world.advance(1min);
  world.rest();
  CHECK(world.found() == "");
}

TEST_CASE("selectors: wrong events for an object that stops matching, and for one that never matched") {
  WatchWorld world;
  auto watch = world.open_watch("pods", "4", "", "app=web");
  world.send_event(watch, "MODIFIED", 5);
  auto other = world.open_watch("pods", "4", "", "app=web");
  world.send_deleted(other, 5, 5);
  auto stranger = world.open_watch("pods", "2", "", "app=db");
  world.send_event(stranger, "ADDED", 4);
  CHECK(
      world.found() ==
      "watch-guarantees: the watch of pods by test (from 4) received MODIFIED for revision 5 of pods/default/b, "
      "expected DELETED\n"
      "watch-guarantees: the watch of pods by test (from 4) received revision 5 of pods/default/b in a different state "
      "than was committed\n"
      "watch-guarantees: the watch of pods by test (from 2) received ADDED of revision 4, which it does not select: a "
      "commit of pods/default/c\n");
}

TEST_CASE("each kind of violation in a stream") {
  WatchWorld world;
  auto watch = world.open_watch("pods", "1");
  std::string expected;
  SUBCASE("an event is left out") {
    world.send_event(watch, "ADDED", 4);
    expected = "received revision 4, but not revision 2 of pods/default/b";
  }
  SUBCASE("an event comes twice") {
    world.send_event(watch, "ADDED", 2);
    world.send_event(watch, "ADDED", 2);
    expected = "received ADDED of revision 2 again, the last was 2";
  }
  SUBCASE("events come in the wrong order") {
    world.send_event(watch, "ADDED", 2);
    world.send_event(watch, "ADDED", 4);
    world.send_event(watch, "DELETED", 6);
    expected = "received revision 6, but not revision 5 of pods/default/b";
  }
  SUBCASE("an older event comes later") {
    world.send_event(watch, "ADDED", 2);
    world.send_event(watch, "ADDED", 4);
    world.send_event(watch, "ADDED", 1);
    expected = "received ADDED of revision 1 after revision 4";
  }
  SUBCASE("a bookmark comes before the event of its revision") {
    world.send_event(watch, "ADDED", 2);
    world.bookmark(watch, 4);
    expected = "got a bookmark of revision 4 before revision 4 of pods/default/c";
  }
  SUBCASE("a bookmark has an older revision") {
    world.send_event(watch, "ADDED", 2);
    world.send_event(watch, "ADDED", 4);
    world.bookmark(watch, 3);
    expected = "got a bookmark of revision 3 after 4";
  }
  SUBCASE("a bookmark has a revision that does not exist yet") {
    world.bookmark(watch, 7);
    expected = "got a bookmark of revision 7, but 6 is the last that is durable";
  }
  SUBCASE("an event is not newer than the last bookmark") {
    auto later = world.open_watch("pods", "1");
    world.send_event(watch, "ADDED", 2);
    world.bookmark(watch, 3);
    world.send_event(watch, "ADDED", 3);
    world.checkers.watch_ended(later, world.now);
    expected = "received ADDED of revision 3 again, the last was 3";
  }
  SUBCASE("an event without a commit") {
    world.send_text(watch, "ADDED", R"({"metadata":{"name":"x","namespace":"default","resourceVersion":"9"}})", 9);
    expected = "received revision 9, but not revision 2 of pods/default/b";
  }
  SUBCASE("an event has the wrong type") {
    world.send_event(watch, "MODIFIED", 2);
    expected = "received MODIFIED for revision 2 of pods/default/b, expected ADDED";
  }
  SUBCASE("an event has another content") {
    auto text = world.text_at(2);
    text[text.find("Pending")] = 'p';
    world.send_text(watch, "ADDED", text, 2);
    expected = "received revision 2 of pods/default/b in a different state than was committed";
  }
  SUBCASE("the events end too early") {
    world.send_event(watch, "ADDED", 2);
    world.advance(31s);
    world.rest();
    expected = "never received revision 4 of pods/default/c";
  }
  CHECK(world.found() == kTitle + expected + "\n");
  auto count = world.checkers.count();
  world.send_event(watch, "ADDED", 1);  // only the first violation of a stream is reported
  CHECK(world.checkers.count() == count);
}

TEST_CASE("an event of a commit that is not durable") {
  WatchWorld world;
  auto watch = world.open_watch("pods", "6");
  world.send_text(watch, "ADDED", R"({"metadata":{"name":"x","namespace":"default","resourceVersion":"7"}})", 7);
  CHECK(world.found() ==
        "watch-guarantees: the watch of pods by test (from 6) received ADDED of revision 7, which is not durable: of "
        "pods/default/x\n");
}

TEST_CASE("a watch may resume after its last revision, and after ERROR no event is missed") {
  WatchWorld world;
  auto watch = world.open_watch("pods", "1");
  world.send_event(watch, "ADDED", 2);
  world.checkers.watch_ended(watch, world.now);
  auto resumed = world.open_watch("pods", "2");
  world.send_event(resumed, "ADDED", 4);
  world.send_text(resumed, "ERROR", R"({"kind":"Status","code":410})", 0);
  auto future = world.open_watch("pods", "9");
  world.bookmark(future, 9);
  for (const char* name : {"g", "h", "i", "j"}) world.put("pods", pod(name));  // 7 to 10
  world.send_event(future, "ADDED", 10);
  world.advance(1min);
  world.rest();
  CHECK(world.found() == "");
}

TEST_CASE("a watch without a revision begins with the existing objects") {
  WatchWorld world;
  const std::string title = "watch-guarantees: the watch of pods by test (from the beginning) ";
  auto watch = world.open_watch("pods", "");
  std::string expected;
  SUBCASE("all objects, then the changes") {
    world.send_event(watch, "ADDED", 1);
    world.send_event(watch, "ADDED", 4);
    auto later = world.put("pods", pod("d"));
    world.bookmark(watch, 6, true);
    world.send_event(watch, "ADDED", later);
  }
  SUBCASE("the state of an earlier revision") {
    world.send_event(watch, "ADDED", 1);
    world.send_event(watch, "ADDED", 5);
    world.send_event(watch, "ADDED", 4);
    world.bookmark(watch, 5, true);
    world.send_event(watch, "DELETED", 6);
  }
  SUBCASE("an object is missing") {
    world.send_event(watch, "ADDED", 1);
    world.bookmark(watch, 6, true);
    expected = "begins as of revision 6 without pods/default/c, which was at 4";
  }
  SUBCASE("an object too many") {
    world.send_event(watch, "ADDED", 1);
    world.send_event(watch, "ADDED", 5);
    world.send_event(watch, "ADDED", 4);
    world.bookmark(watch, 6, true);
    expected = "begins as of revision 6 with pods/default/b at 5, which does not exist or is not selected";
  }
  SUBCASE("an object in an older state") {
    world.send_event(watch, "ADDED", 1);
    world.send_event(watch, "ADDED", 2);
    world.send_event(watch, "ADDED", 4);
    world.bookmark(watch, 5, true);
    expected = "begins as of revision 5 with pods/default/b at 2, it was at 5";
  }
  SUBCASE("an object twice") {
    world.send_event(watch, "ADDED", 1);
    world.send_event(watch, "ADDED", 1);
    expected = "begins with pods/default/a twice";
  }
  SUBCASE("an object with another content") {
    auto text = world.text_at(4);
    text[text.find("Pending")] = 'p';
    world.send_text(watch, "ADDED", text, 4);
    expected = "begins with pods/default/c in a different state than was committed at revision 4";
  }
  SUBCASE("a revision that does not exist yet") {
    world.bookmark(watch, 7, true);
    expected = "begins as of revision 7, but 6 is the last that is durable";
  }
  CHECK(world.found() == (expected.empty() ? "" : title + expected + "\n"));
}

TEST_CASE("events that the checker's log no longer holds do not count as missed") {
  CheckersWorld world;
  world.put("pods", pod("a"));
  auto late = world.open_watch("pods", "1");
  const auto pending = world.make("pods", pod("a", "", "Pending")), plain = world.make("pods", pod("a"));
  for (std::size_t i = 0; i < WatchLog::kMaxEntries + 10; ++i) world.commit(i % 2 ? plain : pending);
  world.send_event(late, "MODIFIED", 5);  // the log no longer holds 2, 3 and 4
  CHECK(world.found() == "");
  world.send_event(late, "MODIFIED", 13);
  CHECK(world.found() == kTitle + "received revision 13, but not revision 12 of pods/default/a\n");
}

}  // namespace
}  // namespace kubeloop::simulator
