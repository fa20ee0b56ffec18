// The JSON values of jq, whose objects keep the order of their keys, and how they are read, printed and compared.
#pragma once
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim::jq {

inline constexpr int kMaxValueDepth = 256;
inline constexpr std::size_t kMaxTextBytes = 16 << 20;

enum class Kind { kNull, kFalse, kTrue, kNumber, kString, kArray, kObject };  // in the order of `sort`

struct Content;
// Nobody changes its content once it has been passed on.
struct Value {
  Kind kind = Kind::kNull;
  double number = 0;
  std::shared_ptr<Content> content;

  Content* operator->() const { return content.get(); }
  bool is_true() const { return kind > Kind::kFalse; }
  bool has_items() const { return kind >= Kind::kArray; }
  std::string_view type() const;
};
struct Content {
  explicit Content(std::shared_ptr<Space> space) : memory(std::move(space)) {}
  std::string text;
  std::vector<Value> keys, items;  // an object has a key for each item
  int depth = 0;
  Allocation memory;
};
inline Value truth(bool is_true) {
  return {is_true ? Kind::kTrue : Kind::kFalse};
}
inline Value number(double value) {
  return {Kind::kNumber, value};
}

// An error that `try` and `?` catch. Nothing may use CPU time inside a catch block (kernel/fiber.hpp).
struct Failure {
  Value message;
};

struct Style {
  int indent = 0;  // 0: one line
  bool sorts_keys = false;
};

// All of it uses the CPU time and memory of the shell's process.
class Values {
 public:
  explicit Values(Shell& own) : shell(own) {}

  Value make(Kind kind, std::string text = "");
  Value string(std::string_view text) { return make(Kind::kString, std::string(text)); }
  Value array(std::initializer_list<Value> items);
  Value copy(const Value& collection);
  void add(const Value& array, Value item);
  void put(const Value& object, const Value& key, Value item);
  std::optional<std::size_t> position(const Value& object, const Value& key);
  [[noreturn]] void fail(std::string_view message) { throw Failure{string(message)}; }
  // "string (\"a\")"
  std::string described(const Value& value);

  int compare(const Value& a, const Value& b);
  Value sorted_keys(const Value& object);
  std::string json(const Value& value, Style style = {});
  std::string text(const Value& value) { return value.kind == Kind::kString ? value->text : json(value); }

  // jq_operators.cpp
  Value index(const Value& owner, const Value& key);
  Value slice(const Value& owner, const Value& from, const Value& to);
  Value calculate(std::string_view sign, const Value& a, const Value& b);
  // Without `item`, what the path leads to is removed.
  Value with_path(const Value& owner, std::span<const Value> path, const std::optional<Value>& item);

  Shell& shell;

 private:
  void count(const Value& value);
  void print(const Value& value, Style style, int depth, std::string& all);
};

// Reads values one after the other, from a text and then from a stream if there is one.
class Reader {
 public:
  Reader(Values& values, std::string text, Stream* stream = nullptr)
      : values_(values), text_(std::move(text)), stream_(stream) {}
  std::optional<Value> next();

 private:
  char peek();  // 0 at the end
  bool takes(char c);
  Value read_value(int depth);
  Value read_string();

  Values& values_;
  std::string text_;
  Stream* stream_;
  std::size_t at_ = 0;
};
// The content of a JSON string, given without its quotes. Nothing if it is invalid.
std::optional<std::string> string_content(std::string_view text);

}  // namespace kubeloop::kubelet_sim::jq
