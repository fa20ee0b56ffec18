// One step on the stage of the page (docs/guides/ui.md): a sentence, what to show with it, and what it changes in the
// picture.
// The picture is a map from keys to cards, which only `clears` and `sets` change. page/model/types.js describes the
// same data for the page.
#pragma once
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

struct Moment;

// The keys that begin so are no objects: "@off/scheduler" and "@off/nodes/node-1" exist while that does not run.
inline constexpr std::string_view kOffKey = "@off/";

struct StageStep {
  WallTime time{};
  // ask, gate, write, refusal, watch, filter, score, deed or remark; a step of the kind "state" has no sentence.
  // The short story has question, story and answer (short_story.hpp).
  std::string kind = "state";
  std::string actor;  // as in the flow log
  std::string text;
  std::string about;           // "pods/default/web"
  bool is_quiet = false;       // shown only on demand: heartbeats, Events, the start of the cluster
  std::uint64_t revision = 0;  // of the write that the step is, or leads to
  std::uint64_t cause = 0;     // the revision that the actor has reacted to
  nlohmann::json details = nlohmann::json::object();  // further members of the step's JSON
  bool clears = false;                                // removes all objects, before `sets` apply
  std::map<std::string, nlohmann::json> sets;         // null removes the key
};

// The step as one line of JSON, in ASCII. Times are microseconds since 1970.
std::string step_text(StageStep step);
std::int64_t stage_time(WallTime time);

// Cuts a very long text.
std::string bounded_caption(const std::string& text);
// Begins with a capital letter, and ends with a full stop.
std::string full_sentence(const std::string& subject, const std::string& predicate);
// The sentence of a moment; "" if it has none.
std::string caption_of(const Moment& moment);
// A step without an actor.
StageStep remark_step(WallTime time, std::string text);
// `name` is that of a daemon, or "nodes/NAME".
StageStep switch_step(WallTime time, const std::string& name, bool is_on);
// Begins a wait about the step's object, which its rule allows `length`, and which is over after `longest`.
void add_wait(StageStep& step, const char* rule, Duration length, Duration longest);

}  // namespace kubeloop::simulator
