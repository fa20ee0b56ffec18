// Keeps the values of templates, and converts them from and to JSON.
#include "features/toolbox/kubectl/go-template/value.hpp"

#include "features/toolbox/kubectl/flags.hpp"
#include "features/toolbox/kubectl/go_format.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {

struct Value::Cell {
  enum class Kind { kScalar, kList, kMap };

  // Does not recurse, since a loop can nest lists a million deep.
  ~Cell() {
    for (move_children_to(items); !items.empty();) {
      const Value last = std::move(items.back());
      items.pop_back();
      if (last.cell_.use_count() == 1) last.cell_->move_children_to(items);
    }
  }
  void move_children_to(List& list) {
    for (auto& [name, member] : members) list.push_back(std::move(member));
    if (&list != &items) std::ranges::move(items, std::back_inserter(list));
  }

  Kind kind = Kind::kScalar;
  Json scalar;
  List items;
  Map members;
  std::string_view type;
};

Value::Value(std::string text) : cell_(std::make_shared<Cell>()) {
  cell_->scalar = std::move(text);
}

Value::Value(List items) : cell_(std::make_shared<Cell>()) {
  cell_->kind = Cell::Kind::kList;
  cell_->items = std::move(items);
}

Value::Value(Map members) : cell_(std::make_shared<Cell>()) {
  cell_->kind = Cell::Kind::kMap;
  cell_->members = std::move(members);
}

Value Value::from(const Json& json) {
  Value value;
  value.cell_ = std::make_shared<Cell>();
  if (json.is_array()) {
    value.cell_->kind = Cell::Kind::kList;
    for (const Json& item : json) value.cell_->items.push_back(from(item));
  } else if (json.is_object()) {
    value.cell_->kind = Cell::Kind::kMap;
    for (const auto& [name, member] : json.get_ref<const Json::object_t&>()) value.cell_->members[name] = from(member);
  } else {
    value.cell_->scalar = json;
  }
  return value;
}

Value Value::as_type(std::string_view type, const std::string& text) && {
  cell_->type = type;
  if (!text.empty()) cell_->scalar = text;
  return std::move(*this);
}

bool Value::is_list() const {
  return cell_ && cell_->kind == Cell::Kind::kList;
}

bool Value::is_map() const {
  return cell_ && cell_->kind == Cell::Kind::kMap;
}

bool Value::is_true() const {
  if (scalar().is_number()) return scalar() != 0;
  if (scalar().is_boolean()) return scalar().get<bool>();
  return !text().empty() || !items().empty() || !members().empty();
}

std::string_view Value::named_type() const {
  return cell_ ? cell_->type : "";
}

std::string Value::type_name() const {
  if (!named_type().empty()) return std::string(named_type());
  if (is_list()) return go_type_name(Json::array());
  return go_type_name(is_map() ? Json::object() : scalar());
}

const Json& Value::scalar() const {
  static const Json kNull;
  return cell_ ? cell_->scalar : kNull;
}

const std::string& Value::text() const {
  static const std::string kEmpty;
  return scalar().is_string() ? scalar().get_ref<const std::string&>() : kEmpty;
}

const List& Value::items() const {
  static const List kEmpty;
  return cell_ ? cell_->items : kEmpty;
}

const Map& Value::members() const {
  static const Map kEmpty;
  return cell_ ? cell_->members : kEmpty;
}

Value Value::member(const std::string& name) const {
  const auto found = members().find(name);
  if (found != members().end()) return found->second;
  return named_type() == kStringMap ? Value("") : from(nullptr);
}

Map& Value::changeable_members() const {
  if (!is_map()) give_up("assignment to entry in nil map");
  return cell_->members;
}

Json Value::to_json(std::size_t& bytes, int depth) const {
  constexpr int kMaxDepth = 200;
  bytes += kElementBytes / 4 + text().size();
  if (depth > kMaxDepth || bytes > kMaxValueBytes) give_up("kubeloop: a value is too large or nested too deeply");
  if (!scalar().is_null() || is_null()) return scalar();
  Json json = is_map() ? Json::object() : Json::array();
  for (const Value& item : items()) json.push_back(item.to_json(bytes, depth + 1));
  for (const auto& [name, value] : members()) {
    bytes += name.size();
    json[name] = value.to_json(bytes, depth + 1);
  }
  return json;
}

std::string Value::printed() const {
  std::size_t bytes = 0;
  return go_text(to_json(bytes));
}

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
