// A value in a template. As in Go, copies of a map are the same map, so that a function can change it for all who hold
// it. Everything else is immutable.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

namespace kubeloop::kubelet_sim::kubectl::go_template {

using Json = nlohmann::json;

class Value;
using List = std::vector<Value>;
using Map = std::map<std::string, Value>;

inline constexpr std::size_t kMaxValueBytes = 16 << 20;  // of one text, or of a tree that is printed or copied
inline constexpr std::size_t kElementBytes = 64;         // what an element of a list or map counts
inline constexpr std::string_view kStringMap = "map[string]string";  // a named type whose missing members are ""

class Value {
 public:
  Value() = default;  // absent: Go's invalid reflect.Value, whose fields are absent too
  template <typename Number>
    requires std::is_arithmetic_v<Number>
  Value(Number number) : Value(from(number)) {}
  Value(std::string text);
  Value(const char* text) : Value(std::string(text)) {}
  Value(List items);
  Value(Map members);
  static Value from(const Json& json);

  // Gives a new value a named Go type, which may have methods (engine.hpp). It is printed as `text`, if there is one.
  Value as_type(std::string_view type, const std::string& text = "") &&;

  bool is_absent() const { return !cell_; }
  bool is_null() const { return !is_list() && !is_map() && scalar().is_null(); }  // or absent
  bool is_string() const { return !is_map() && scalar().is_string(); }
  bool is_list() const;
  bool is_map() const;
  bool is_true() const;
  bool is_new() const { return cell_.use_count() == 1; }  // nobody else holds it
  std::string_view named_type() const;                    // "" for plain data
  std::string type_name() const;                          // as %T

  // For a value of another type, these are null or empty.
  const Json& scalar() const;
  const std::string& text() const;
  const List& items() const;
  const Map& members() const;
  Value member(const std::string& name) const;  // null if there is none

  // Gives up (flags.hpp) unless this is a map. Whoever may create a cycle uses Engine::change() instead.
  Map& changeable_members() const;

  // Both give up if the tree is too large or too deep, as it is with a cycle. `bytes` grows by its size.
  Json to_json(std::size_t& bytes, int depth = 0) const;
  std::string printed() const;  // as %v

 private:
  struct Cell;
  std::shared_ptr<Cell> cell_;
};

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
