// Turns writes into requests, and their answers into events, expectations and the outcome.
#include "controller-manager/framework/runner.hpp"

#include <algorithm>
#include <numeric>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "libs/base/invariant.hpp"
#include "libs/client/json_slices.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;

constexpr std::size_t kMostWritesAtOnce = 500;
constexpr int kMostUpdateTries = 5;

// Source: NamespaceTerminatingCause in Kubernetes' core API, set by the admission plugin NamespaceLifecycle.
bool is_namespace_terminating(const Status& refusal) {
  return std::ranges::count(refusal.causes(), "NamespaceTerminating", &StatusCause::reason) > 0;
}

bool creates_objects(const Sequence& sequence) {
  return std::ranges::count(sequence, Write::Verb::kCreate, &Write::verb) > 0;
}

// The hub may answer a write that has removed the object with the object's last state.
bool was_removed(const Write& write, const api::ObjectMeta& answer) {
  if (answer.deletionTimestamp.empty()) return write.verb == Write::Verb::kDelete;
  return answer.finalizers.empty() && answer.deletionGracePeriodSeconds.value_or(0) == 0;
}

std::string target_of(const Write& write) {
  return write.subresource.empty() ? write.path : write.path + "/" + write.subresource;
}

// A change has a long list as kept_text(). The list that this replaces is not worth parsing.
json document_to_change(const api::Object& original, const json& change) {
  const auto list = std::find_if(change.begin(), change.end(), [](const json& value) { return value.is_binary(); });
  if (!change.is_object() || list == change.end()) return original.copy_document();
  std::string text;
  original.append_to(text);
  if (const auto replaced = client::find_member(text, list.key()); !replaced.empty())
    text.replace(static_cast<std::size_t>(replaced.data() - text.data()), replaced.size(), "null");
  return api::parse_document(text);
}

// The body of an update, without what the hub keeps anyway, which is most of the text.
Result<json> updated_object(const api::Object& original, const Write& write) {
  json object = document_to_change(original, write.body);
  if (!api::member_of(object, "metadata").is_object())
    return failure(500, "InternalError", "the object cannot be read");
  json& metadata = object["metadata"];
  if (!write.uid.empty() && metadata["uid"] != write.uid)
    return failure(404, "NotFound", write.key + " has been replaced");
  if (!write.revision.empty() && metadata["resourceVersion"] != write.revision)
    return failure(409, "Conflict", write.key + " has changed since it was read");
  metadata.erase("managedFields");
  if (write.subresource == "status") object.erase("spec");
  if (write.body.is_array()) return api::apply_json_patch(std::move(object), write.body);
  if (!write.is_strategic) return api::apply_merge_patch(std::move(object), write.body);
  for (const auto& kind : api::Schema::builtin().kinds()) {
    if (kind->plural == write.plural) return api::apply_strategic_merge(std::move(object), write.body, *kind->type);
  }
  return failure(415, "UnsupportedMediaType", "a strategic merge patch needs a built-in kind");
}

// A plan says what holds once its writes are done. After a failure, nothing is settled.
void note_retry(std::vector<Decision>& decisions) {
  const auto needs_success = [](const Decision& decision) {
    return decision.outcome == Decision::Outcome::kSettled || decision.rule() == "waits-writes";
  };
  const auto first = std::ranges::find_if(decisions, needs_success);
  if (first == decisions.end()) return;
  first->outcome = Decision::Outcome::kWaits;
  first->reason = Reason("waits-retry");
  std::erase_if(decisions, needs_success);
}

// If the caller is cancelled, the tasks are cancelled and joined first.
awaitable<void> run_all(const Env& env, std::vector<awaitable<void>> tasks) {
  TaskGroup group(env);
  for (auto& task : tasks) group.spawn("write", std::move(task));
  tasks.clear();
  std::exception_ptr error;
  try {
    co_await group.join();
  } catch (...) {
    error = std::current_exception();
  }
  if (!error) co_return;
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await group.stop_and_join();
  std::rethrow_exception(error);
}

}  // namespace

std::vector<std::int64_t> slow_start_batches(std::int64_t count) {
  std::vector<std::int64_t> batches;
  for (std::int64_t batch = 1; count > 0; batch *= 2) {
    batches.push_back(std::min(batch, count));
    count -= batches.back();
  }
  return batches;
}

// One turn of one key.
struct Runner::Turn {
  std::string key;
  client::Cause cause;
  api::ObjectReference subject{};
  Outcome outcome{};

  Event complete(Event event) const {
    if (event.about.name.empty()) event.about = subject;
    return event;
  }
};

Runner::Runner(const ControllerContext& context, client::WorkQueue& queue, const char* event_source,
               std::optional<client::RetryDelays> repeats)
    : context_(context),
      client_(context.client),
      queue_(queue),
      events_(context.env.child("events"), context.tasks, context.client, event_source, ""),
      decisions_(context.env.child("decisions"), context.tasks,
                 context.client.as({context.client.identity().actor, "", {}}), !context.options.skips_normal_events) {
  if (!repeats) return;
  repeats_.emplace(context.env.child("repeats"), *repeats);
  context.tasks.spawn("repeats", repeat_findings());
}

void Runner::rely_on(AnyInformer& informer) {
  if (!informers_.emplace(informer.kind().plural, &informer).second) return;
  informer.add_metadata_handler([this](const auto* before, const auto* after, std::uint64_t revision) {
    for (const auto& key :
         expectations_.observe((after ? after : before)->uid, after ? revision : Expectations::kGone)) {
      if (auto held = held_.extract(key)) queue_.add(key, std::max(held.mapped().revision, revision));
    }
  });
}

bool Runner::holds_back(const std::string& key, client::Cause cause) {
  if (!expectations_.is_waiting(key)) return false;
  held_[key].fold(cause);
  return true;
}

awaitable<void> Runner::expire_expectations() {
  // An informer that lists anew never sees an object that has come and gone. For one that it has, an event will come.
  const Expectations::IsLost is_lost = [this](const std::string& uid, const Expectations::Expected& write) {
    const auto& informer = *informers_.at(write.plural);
    const auto* shown = informer.find_metadata(write.object);
    return informer.revision() >= write.revision && !(shown && shown->uid == uid);
  };
  while (true) {
    must_hold(held_.empty() || !expectations_.is_empty(), "a key is held back only for an unseen write");
    while (expectations_.is_empty()) co_await expected_.wait();
    co_await sleep_for(context_.env, 1s);
    for (const auto& key : expectations_.expire(context_.env.clock.now(), is_lost)) {
      queue_.add(key, held_[key]);
      held_.erase(key);
    }
  }
}

awaitable<Result<void>> Runner::carry_out(std::string key, Effects effects, client::Cause cause) {
  must_hold(!expectations_.is_waiting(key), "a plan is carried out only when the writes of the last one are seen");
  // The caches move on while the writes are under way.
  const Reason seen = effects.writes.empty() && !effects.then ? Reason() : seen_revisions();
  sign_reasons(effects, key, seen);
  std::vector<Decision> decisions;
  Turn turn{std::move(key), cause};
  Result<void> result;
  if (effects.absent && !effects.writes.empty()) result = co_await confirm(*effects.absent, false, cause);
  if (effects.alive && result) result = co_await confirm(*effects.alive, true, cause);
  if (!result) co_return result;
  if (effects.findings.empty()) last_findings_.erase(turn.key);
  while (true) {
    if (!effects.subject.name.empty()) turn.subject = effects.subject;
    turn.cause.fold(effects.cause);
    if (effects.again_after) queue_.add_after(turn.key, *effects.again_after, client::Cause());
    record_events(effects, turn);
    std::ranges::move(effects.decisions, std::back_inserter(decisions));
    turn.outcome = {std::vector<int>(effects.writes.size()), effects.error, "", {}};
    if (!effects.writes.empty()) co_await send_all(effects, turn);
    if (turn.outcome.error && result) result = failure(*turn.outcome.error);
    if (!effects.then) break;
    turn.outcome.now = context_.env.clock.wall();
    effects = effects.then(turn.outcome);
  }
  // A conflict only means that the plan was made too early.
  if (!result && result.error().reason() != "Conflict") note_retry(decisions);
  decisions_.state(turn.key, std::move(decisions), turn.cause, [&] { return seen ? seen : seen_revisions(); });
  co_return result;
}

void Runner::record(const std::string& key, std::vector<Decision> decisions, client::Cause cause) {
  decisions_.state(key, std::move(decisions), cause, [this] { return seen_revisions(); });
}

Reason Runner::seen_revisions() const {
  Reason seen;
  for (const auto& [plural, informer] : read_) seen.with(plural, static_cast<std::int64_t>(informer->revision()));
  return seen;
}

void Runner::sign_reasons(Effects& effects, const std::string& key, const Reason& seen) {
  for (auto& sequence : effects.writes) {
    for (auto& write : sequence) {
      if (write.reason) write.reason.with("key", key).with("seen", seen);
    }
  }
}

awaitable<Result<void>> Runner::confirm(const Effects::ObjectAt& object, bool is_alive, client::Cause cause) {
  const auto text = co_await client_.raw("GET", object.path, "", "", cause);
  if (!text && text.error().code() != 404) co_return failure(text.error());
  const auto live = api::decode_view<api::AnyObject>(text.value_or("{}"));
  if (!live) co_return failure(live.error());
  const bool exists = text && (object.uid.empty() || object.uid == live->metadata.uid);
  if (is_alive ? exists && live->metadata.deletionTimestamp.empty() : !exists) co_return Result<void>();
  co_return failure(409, "Conflict", "the informer has not seen the last change of " + object.path + " yet");
}

bool Runner::is_skipped(const Event& event) const {
  return context_.options.skips_normal_events && event.type == "Normal";
}

void Runner::record(const Event& event, client::Cause cause) {
  if (!paid_events_.would_drop(event.about, event.type, context_.env.clock.wall()))
    context_.paced.spend_token(context_.client.identity().actor);
  if (!is_skipped(event)) record_finding(event, cause);
}

void Runner::record_finding(const Event& event, client::Cause cause) {
  events_.event(event.about, event.type, event.reason, event.message, cause);
}

void Runner::record_events(const Effects& effects, const Turn& turn) {
  for (const auto& event : effects.events) record(turn.complete(event), turn.cause);
  if (effects.findings.empty()) return;
  Findings found;
  for (const auto& event : effects.findings) {
    found.text += event.about.uid + event.message;
    if (!is_skipped(event)) found.events.push_back(turn.complete(event));
  }
  auto& last = last_findings_[turn.key];
  if (last.text == found.text && !effects.changes_anything()) return;
  last = std::move(found);
  for (const auto& event : last.events) record_finding(event, turn.cause);
  if (!repeats_ || last.events.empty()) return;
  repeats_->forget(turn.key);
  repeats_->add_rate_limited(turn.key, client::Cause());
}

// Whatever could change a finding has its key planned again, so a repeat needs no plan.
awaitable<void> Runner::repeat_findings() {
  while (true) {
    const auto due = co_await repeats_->take();
    const auto found = last_findings_.find(due.name);
    if (found == last_findings_.end() || found->second.events.empty()) {
      repeats_->forget(due.name);
    } else {
      for (const auto& event : found->second.events) record_finding(event, client::Cause());
      repeats_->add_rate_limited(due.name, client::Cause());
    }
    repeats_->done(due.name);
  }
}

awaitable<void> Runner::send_all(const Effects& effects, Turn& turn) {
  const auto& sequences = effects.writes;
  auto& codes = turn.outcome.codes;
  if (sequences.size() == 1) co_return co_await send_sequence(sequences[0], codes[0], turn);
  const std::int64_t batched = std::reduce(effects.batches.begin(), effects.batches.end());
  std::vector<std::size_t> slow, others;
  for (std::size_t i = 0; i < sequences.size(); ++i) {
    const bool is_slow = batched > 0 ? std::cmp_less(i, batched) : creates_objects(sequences[i]);
    (is_slow ? slow : others).push_back(i);
  }
  const auto sizes = batched > 0 ? effects.batches : slow_start_batches(std::ssize(slow));

  std::vector<awaitable<void>> batch;
  for (const std::size_t i : others) {
    batch.push_back(send_sequence(sequences[i], codes[i], turn));
    if (batch.size() < kMostWritesAtOnce && i != others.back()) continue;
    co_await run_all(context_.env, std::move(batch));
    batch.clear();
  }
  auto next = slow.begin();
  for (const std::int64_t size : sizes) {
    for (; std::ssize(batch) < size; ++next) batch.push_back(send_sequence(sequences[*next], codes[*next], turn));
    co_await run_all(context_.env, std::move(batch));
    batch.clear();
    if (std::any_of(next - size, next, [&](std::size_t i) { return codes[i] != 200; })) break;
  }
}

awaitable<void> Runner::send_sequence(const Sequence& sequence, int& code, Turn& turn) {
  for (const Write& write : sequence) {
    if (write.fault_point) co_await context_.env.faults.reach(write.fault_point);
    auto answer = co_await send(write, turn.cause);
    code = answer ? note_success(write, std::move(*answer), turn) : note_failure(write, answer.error(), turn);
    if (code != 200) break;
  }
}

awaitable<Result<std::string>> Runner::send(const Write& write, client::Cause cause) {
  using enum Write::Verb;
  if (write.verb == kUpdate) return send_update(write, cause);
  const char* method = write.verb == kCreate ? "POST" : "DELETE";
  const char* type = "application/json";
  if (write.verb == kPatch) {
    method = "PATCH";
    type = write.is_strategic ? "application/strategic-merge-patch+json" : "application/merge-patch+json";
  }
  return client_.because(write.reason).raw(method, target_of(write), type, api::json_text(write.body), cause);
}

// The hub is read only in two cases. The texts of pods and nodes are not kept, because they are many and hardly ever
// updated. And an update that is right for any revision is repeated on the live object after a conflict.
awaitable<Result<std::string>> Runner::send_update(const Write& write, client::Cause cause) {
  api::ObjectPtr original = write.original;
  if (const auto it = informers_.find(write.plural); !original && it != informers_.end() && it->second->keeps_texts()) {
    original = it->second->find_original(write.key);
    if (!original) co_return failure(404, "NotFound", write.key + " is gone");
  }
  const std::string source = write.subresource == "scale" ? target_of(write) : write.path;
  auto writer = client_.because(write.reason);
  for (int tries = 1;; ++tries) {
    if (!original) {
      auto live = co_await client_.raw("GET", source, "", "", cause);
      if (!live) co_return live;
      original = api::Object::received(std::move(*live));
    }
    const auto object = updated_object(*std::exchange(original, nullptr), write);
    if (!object) co_return failure(object.error());
    auto answer = co_await writer.raw("PUT", target_of(write), "application/json", api::json_text(*object), cause);
    if (answer || answer.error().code() != 409 || !write.revision.empty() || tries == kMostUpdateTries)
      co_return answer;
  }
}

int Runner::note_success(const Write& write, std::string answer, Turn& turn) {
  const auto object = api::decode_view<api::AnyObject>(answer).value_or(api::AnyObject()).metadata;
  expect(write, was_removed(write, object) ? nullptr : &object, turn);
  const auto name = write.verb == Write::Verb::kCreate ? object.name : write.key.substr(write.key.find('/') + 1);
  for (Event event : write.on_success) {
    if (const auto at = event.message.find("{}"); at != std::string::npos) event.message.replace(at, 2, name);
    record(turn.complete(std::move(event)), turn.cause);
  }
  turn.outcome.answer = std::move(answer);
  return 200;
}

int Runner::note_failure(const Write& write, const Status& error, Turn& turn) {
  const bool is_deletion = write.verb == Write::Verb::kDelete;
  if (error.code() == 404 || (is_deletion && write.revision.empty() && client::is_gone(error))) {
    expect(write, nullptr, turn);
    return is_deletion ? 200 : 404;
  }
  // The owner is deleted together with its namespace.
  if (is_namespace_terminating(error)) return error.code();
  if (!turn.outcome.error) turn.outcome.error = error;
  if (error.code() == 409) return error.code();
  for (Event event : write.on_failure) {
    event.message += error.message();
    record(turn.complete(std::move(event)), turn.cause);
  }
  return error.code();
}

// `answer` is null if the object is gone. The event may have been faster than the answer.
void Runner::expect(const Write& write, const api::ObjectMeta* answer, const Turn& turn) {
  const auto informer = informers_.find(write.plural);
  if (informer == informers_.end()) return;
  const auto& uid = answer ? answer->uid : write.uid;
  const auto revision = answer ? answer->revision() : Expectations::kGone;
  std::string object = answer ? key_in(*answer) : write.key;
  const auto* shown = informer->second->find_metadata(object);
  const bool is_unseen =
      shown && shown->uid == uid ? shown->revision() < revision : answer && write.verb == Write::Verb::kCreate;
  if (!is_unseen) return;
  expectations_.expect(uid, {turn.key, write.plural, revision, context_.env.clock.now(), std::move(object)});
  expected_.notify();
}

}  // namespace kubeloop::controller_manager
