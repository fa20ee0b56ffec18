// Makes the values of a Python program, reads them, and counts their memory.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "features/toolbox/python/library.hpp"

namespace kubeloop::kubelet_sim::python {

Value boolean(bool is_true) {
  Value value = integer(is_true ? 1 : 0);
  value.type = Type::kBool;
  return value;
}

Value integer(Whole number) {
  Value value;
  value.type = Type::kInt;
  value.whole = number;
  return value;
}

Value floating(double number) {
  Value value;
  value.type = Type::kFloat;
  value.real = number;
  return value;
}

std::string type_name(const Value& value) {
  static constexpr std::array kNames = {
      "NoneType", "bool",  "int",           "float", "str",       "bytes",    "bytearray",
      "list",     "tuple", "dict",          "range", "generator", "function", "builtin_function_or_method",
      "module",   "error", "TextIOWrapper", "scope"};
  return value.type == Type::kError ? value->text : kNames[static_cast<std::size_t>(value.type)];
}

Heap::~Heap() {
  std::vector<std::vector<Value>> all;
  all.reserve(objects.size());
  for (Object* object : objects) all.push_back(std::exchange(object->items, {}));
}

Object::~Object() {
  heap.objects.erase(place);
  heap.bytes -= counted;
  heap.pretended_bytes -= counted_as_pretended;
  if (items.empty()) return;
  heap.dying.push_back(std::move(items));
  if (std::exchange(heap.is_freeing, true)) return;
  while (!heap.dying.empty()) {
    const auto last = std::move(heap.dying.back());
    heap.dying.pop_back();
  }
  heap.is_freeing = false;
}

void Object::recount() {
  constexpr Whole kPointerBytes = 8;  // what Python needs for an item of a list
  const Whole bytes = static_cast<Whole>(sizeof(Object) + text.size() + items.size() * sizeof(Value)) + index_bytes;
  const Whole pretended = pretended_size * (items.empty() ? 1 : kPointerBytes);
  heap.bytes += bytes - std::exchange(counted, bytes);
  heap.pretended_bytes += pretended - std::exchange(counted_as_pretended, pretended);
}

void Machine::count(const Value& changed) {
  constexpr Whole kReportedStep = 32 << 10, kLevelBytes = 1024;
  changed->recount();
  const Whole kept = heap_.bytes + deepest_ * kLevelBytes;
  if (std::abs(kept - reported_bytes_) + std::abs(heap_.pretended_bytes - reported_as_pretended_) < kReportedStep)
    return;
  reported_bytes_ = kept;
  reported_as_pretended_ = heap_.pretended_bytes;
  shell.set_memory(static_cast<std::size_t>(kept));
  shell.process().pretend_memory(heap_.pretended_bytes);
  if (shell.container().is_oom_killed()) shell.process().run_out_of_memory();
}

void Machine::check_size(std::size_t bytes) {
  if (bytes > kMaxValueBytes) throw Obstacle{"it works with the content of a very large value"};
}

Value Machine::make(Type type, std::string text, std::vector<Value> items) {
  shell.scan(20 + text.size() / 4 + items.size());
  Value value;
  value.type = type;
  value.object = std::make_shared<Object>(heap_);
  value->text = std::move(text);
  value->items = std::move(items);
  count(value);
  return value;
}

Value Machine::list_of(const Value& source, Type type) {
  Value list = make(type);
  for_each(source, [&](const Value& one) { return append(list, one), true; });
  return list;
}

void Machine::append(const Value& list, Value item) {
  shell.scan(10);
  items(list).push_back(std::move(item));
  count(list);
}

void Machine::append_text(const Value& text, std::string_view more) {
  shell.scan(10 + more.size() / 4);
  check_size(text->text.size() + more.size());
  text->text += more;
  count(text);
}

std::string& Machine::text(const Value& value) {
  if (!value.has_text()) raise("TypeError", "must be str, not " + type_name(value));
  std::string& own = value->text;
  if (const auto size = static_cast<std::size_t>(value->pretended_size); size > 0) {
    check_size(own.empty() ? SIZE_MAX : size);
    while (own.size() < size) own.append(own, 0, size - own.size());
    value->pretended_size = 0;
    count(value);
  }
  shell.scan(own.size() / 4);
  return own;
}

std::vector<Value>& Machine::items(const Value& value) {
  if (!value.has_items()) raise("TypeError", fmt::format("'{}' object is not a sequence", type_name(value)));
  auto& own = value->items;
  if (const auto size = static_cast<std::size_t>(value->pretended_size); size > 0) {
    check_size(size * sizeof(Value) / 2);
    shell.scan(size);
    own.reserve(size);
    for (std::size_t i = 0; own.size() < size; ++i) own.push_back(own[i]);
    value->pretended_size = 0;
    count(value);
  }
  return own;
}

Whole Machine::whole(const Value& value) {
  if (!value.is_whole())
    raise("TypeError", fmt::format("'{}' object cannot be interpreted as an integer", type_name(value)));
  return value.whole;
}

double Machine::real(const Value& value) {
  if (!value.is_number()) raise("TypeError", "must be real number, not " + type_name(value));
  return value.is_whole() ? static_cast<double>(value.whole) : value.real;
}

void Machine::raise(std::string type, std::string_view message) {
  Value error = make(Type::kError, std::move(type));
  if (!message.empty()) error->items.push_back(str(message));
  throw Raised{std::move(error)};
}

NestingLevel Machine::descend() {
  shell.process().work(kCommandCost / 10);
  if (depth_ >= kMaxDepth) {
    shell.container().guess("a deep recursion in Python is assumed to be endless");  // Python allows 1000 calls
    raise("RecursionError", "maximum recursion depth exceeded");
  }
  deepest_ = std::max(deepest_, depth_);
  return NestingLevel(depth_);
}

}  // namespace kubeloop::kubelet_sim::python
