// Packs and unpacks events of the flow log. Requests and texts are numbered from 1 as they appear: the first use has
// the number followed by the value, later ones have only the number. 0 means none.
#include "apiserver/request/flow_block.hpp"

#include <boost/unordered/unordered_flat_map.hpp>

#include <algorithm>

#include "libs/base/packed_pairs.hpp"

namespace kubeloop::apiserver {
namespace {

using SharedFlowText = std::shared_ptr<const std::string>;

// The first number of an event is its kind, and these bits for what follows the members that every event has.
enum FlowParts : std::uint8_t { kFlowKindBits = 7, kFlowHasTexts = 8, kFlowHasResults = 16 };

std::uint64_t flow_microseconds(WallTime time) {
  return std::chrono::duration_cast<std::chrono::microseconds>(time.time_since_epoch()).count();
}

class FlowPacker {
 public:
  FlowPacker(std::string& out, std::vector<const char*>& stages) : out_(out), stages_(stages) {}

  void add(const FlowEvent& event) {
    const bool has_texts = event.object || event.data;
    const bool has_results = event.revision != 0 || event.previous != 0 || event.code != 0;
    number(static_cast<unsigned>(event.kind) | (has_texts ? kFlowHasTexts : 0) | (has_results ? kFlowHasResults : 0));
    const std::uint64_t time = flow_microseconds(event.time);
    number(time - std::exchange(time_, time));  // wraps if the clock was set back
    request(event.request.get());
    stage(event.stage);
    number(static_cast<std::uint64_t>(event.duration_us + 1));
    if (has_texts) {
      text(event.object.get());
      text(event.data.get());
    }
    if (has_results) {
      for (const auto one : {event.revision, event.previous, static_cast<std::uint64_t>(event.code)}) number(one);
      if (event.kind == FlowKind::kCommit) number(event.inferred_cause * 2 + (event.is_heartbeat ? 1 : 0));
    }
  }

 private:
  void number(std::uint64_t value) { pack(out_, value); }
  void stage(const char* name) {
    const auto known = std::ranges::find(stages_, name);
    number(static_cast<std::uint64_t>(known - stages_.begin()));
    if (known == stages_.end()) stages_.push_back(name);
  }
  void text(const std::string* value) {
    if (!value) return number(0);
    const auto [known, is_new] = texts_.try_emplace(*value, texts_.size() + 1);
    number(known->second);
    if (is_new) pack(out_, *value);
  }
  void request(const FlowRequest* value) {
    if (!value) return number(0);
    if (value == last_request_) return number(last_number_);
    const auto [known, is_new] = requests_.try_emplace(value, requests_.size() + 1);
    last_request_ = value;
    last_number_ = known->second;
    number(known->second);
    if (!is_new) return;
    pack(out_, value->id);
    pack(out_, value->cause);
    for (const auto* one : {&value->actor, &value->verb, &value->object}) text(one);
  }

  std::string& out_;
  std::vector<const char*>& stages_;
  std::uint64_t time_ = 0;
  const FlowRequest* last_request_ = nullptr;
  std::size_t last_number_ = 0;
  boost::unordered_flat_map<std::string_view, std::size_t, std::hash<std::string_view>> texts_;
  boost::unordered_flat_map<const FlowRequest*, std::size_t> requests_;
};

class FlowUnpacker {
 public:
  FlowUnpacker(std::string_view bytes, const std::vector<const char*>& stages) : in_(bytes), stages_(stages) {}

  FlowEvent next() {
    FlowEvent event;
    const std::uint64_t parts = in_.number();
    event.kind = static_cast<FlowKind>(parts & kFlowKindBits);
    time_ += in_.number();
    event.time = WallTime(std::chrono::microseconds(time_));
    event.request = request();
    event.stage = stages_[in_.number()];
    event.duration_us = static_cast<std::int64_t>(in_.number()) - 1;
    if ((parts & kFlowHasTexts) != 0) {
      event.object = text();
      event.data = text();
    }
    if ((parts & kFlowHasResults) != 0) {
      event.revision = in_.number();
      event.previous = in_.number();
      event.code = static_cast<std::int32_t>(in_.number());
      if (event.kind == FlowKind::kCommit) {
        const std::uint64_t both = in_.number();
        event.inferred_cause = both / 2;
        event.is_heartbeat = both % 2 != 0;
      }
    }
    return event;
  }

 private:
  SharedFlowText text() {
    const std::uint64_t number = in_.number();
    if (number == texts_.size()) texts_.push_back(std::make_shared<const std::string>(in_.text()));
    return texts_[number];
  }
  FlowRequestPtr request() {
    const std::uint64_t number = in_.number();
    if (number == requests_.size()) {
      const std::string id(in_.text());
      const std::string cause(in_.text());
      const auto actor = text(), verb = text(), object = text();
      requests_.push_back(std::make_shared<const FlowRequest>(id, *actor, *verb, *object, cause));
    }
    return requests_[number];
  }

  Unpacker in_;
  const std::vector<const char*>& stages_;
  std::uint64_t time_ = 0;
  std::vector<SharedFlowText> texts_{nullptr};
  std::vector<FlowRequestPtr> requests_{nullptr};
};

}  // namespace

FlowBlock::FlowBlock(const std::deque<FlowEvent>& events, std::size_t count)
    : first_(events.front().seq), end_(first_ + count) {
  constexpr std::size_t kUsualBytes = 32;  // of an event
  packed_.reserve(count * kUsualBytes);
  FlowPacker packer(packed_, stages_);
  for (std::size_t i = 0; i < count; ++i) packer.add(events[i]);
  packed_.shrink_to_fit();
}

std::vector<FlowEvent> FlowBlock::unpack() const {
  FlowUnpacker unpacker(packed_, stages_);
  std::vector<FlowEvent> events;
  events.reserve(end_ - first_);
  for (std::uint64_t number = first_; number < end_; ++number) events.emplace_back(unpacker.next()).seq = number;
  return events;
}

}  // namespace kubeloop::apiserver
