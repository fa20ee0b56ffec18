// Builds lists, maps and messages, as literals and step by step in macros.
#include <fmt/format.h>

#include "libs/cel/library/costs.hpp"
#include "libs/cel/library/messages.hpp"
#include "libs/cel/library/patch_types.hpp"
#include "libs/cel/run/node.hpp"
#include "libs/cel/values/comparison.hpp"
#include "libs/cel/values/printing.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

// What the item adds, or its error; nothing for an empty optional. `key` is null in a list.
std::optional<Value> evaluate_item(const Item& item, const Value* key, Frame& frame) {
  Value value = item.node->evaluate(frame);
  if (!item.is_optional || value.is_error()) return value;
  if (value.has_value()) return value.value();
  if (value.is(Kind::kOptional)) return std::nullopt;
  const std::string what = key ? fmt::format("entry '{}'", plain_text(*key)) : "list element";
  return Value::error(fmt::format("cannot initialize optional {} from non-optional value {}", what, plain_text(value)));
}

class ListNode final : public Node {
 public:
  ListNode(std::vector<Item> items, std::uint64_t cost) : items_(std::move(items)), cost_(cost) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.charge(cost_);
    frame.meter.allocate_items(items_.size());
    std::vector<Value> values;
    values.reserve(items_.size());
    for (const Item& item : items_) {
      auto value = evaluate_item(item, nullptr, frame);
      if (value && value->is_error()) return std::move(*value);
      if (value) values.push_back(std::move(*value));
    }
    return Value::list(std::move(values));
  }

 private:
  std::vector<Item> items_;
  std::uint64_t cost_;
};

class MapNode final : public Node {
 public:
  MapNode(std::vector<Item> items, std::uint64_t cost) : items_(std::move(items)), cost_(cost) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.charge(cost_);
    Value map = Representation::empty_map();
    for (std::size_t i = 0; i < items_.size(); i += 2) {
      Value key = items_[i].node->evaluate(frame);
      if (key.is_error()) return key;
      auto value = evaluate_item(items_[i + 1], &key, frame);
      if (value && value->is_error()) return std::move(*value);
      if (value) {
        Representation::map(map).set(std::move(key), std::move(*value), frame.meter);
      } else {
        Representation::map(map).erase(key, frame.meter);
      }
    }
    return unless_too_deep(std::move(map));
  }

 private:
  std::vector<Item> items_;
  std::uint64_t cost_;
};

class MessageNode final : public Node {
 public:
  MessageNode(std::string_view name, std::vector<std::string> fields, std::vector<Item> items)
      : name_(name), type_(find_message_type(name)), fields_(std::move(fields)), items_(std::move(items)) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.charge(kMessageCost);
    frame.meter.allocate_items(items_.size());
    std::vector<MessageField> values;
    for (std::size_t i = 0; i < items_.size(); ++i) {
      const Value name = Value::borrowed_string(fields_[i]);
      auto value = evaluate_item(items_[i], &name, frame);
      if (value && value->is_error()) return std::move(*value);
      if (value) values.push_back({fields_[i], std::move(*value)});
    }
    return type_ ? type_->make(values) : make_patch_value(name_, values, frame.meter);
  }

 private:
  std::string name_;
  const MessageType* type_;  // null for a type of mutations
  std::vector<std::string> fields_;
  std::vector<Item> items_;
};

// The accumulator and the call cost 1 each.
constexpr std::uint64_t kAccumulationCost = 2;

class AppendNode final : public Node {
 public:
  AppendNode(std::size_t slot, NodePtr item) : slot_(slot), item_(std::move(item)) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.charge(kAccumulationCost + (item_->constant() ? 0 : kListCost));
    Value item = item_->evaluate(frame);
    Value list = std::move(frame.locals[slot_]);
    if (list.is_error()) return list;
    if (item.is_error()) return item;
    Representation::list(list).append(std::move(item));
    return list;
  }

 private:
  std::size_t slot_;
  NodePtr item_;
};

class InsertNode final : public Node {
 public:
  InsertNode(std::size_t slot, std::vector<NodePtr> operands) : slot_(slot), operands_(std::move(operands)) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.charge(kAccumulationCost);
    const Value& map = frame.locals[slot_];
    if (map.is_error()) return map;
    Value first = operands_[0]->evaluate(frame);
    if (first.is_error()) return first;
    if (operands_.size() == 2) return insert(map, std::move(first), operands_[1]->evaluate(frame), frame.meter);
    if (!first.is(Kind::kMap)) {
      return Value::error(fmt::format("no such overload: cel.@mapInsert(map, {})", first.type_name()));
    }
    for (auto& [key, value] : entries_of(first, frame.meter)) {
      Value outcome = insert(map, std::move(key), std::move(value), frame.meter);
      if (outcome.is_error()) return outcome;
    }
    return map;
  }

 private:
  static Value insert(const Value& map, Value key, Value value, Meter& meter) {
    if (value.is_error()) return value;
    ComputedMap& entries = Representation::map(map);
    if (entries.contains(key, meter)) {
      return Value::error(fmt::format("insert failed: key {} already exists", plain_text(key)));
    }
    entries.set(std::move(key), std::move(value), meter);
    return map;
  }

  std::size_t slot_;
  std::vector<NodePtr> operands_;
};

}  // namespace

NodePtr make_list(std::vector<Item> items, std::uint64_t cost) {
  return std::make_unique<ListNode>(std::move(items), cost);
}

NodePtr make_map(std::vector<Item> items, std::uint64_t cost) {
  return std::make_unique<MapNode>(std::move(items), cost);
}

NodePtr make_message(std::string_view name, std::vector<std::string> fields, std::vector<Item> items) {
  return std::make_unique<MessageNode>(name, std::move(fields), std::move(items));
}

NodePtr make_append(std::size_t slot, NodePtr item) {
  return std::make_unique<AppendNode>(slot, std::move(item));
}

NodePtr make_insert(std::size_t slot, std::vector<NodePtr> operands) {
  return std::make_unique<InsertNode>(slot, std::move(operands));
}

}  // namespace kubeloop::cel
