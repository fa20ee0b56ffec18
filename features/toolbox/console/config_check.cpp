// Walks a document beside its schema.
#include "features/toolbox/console/config_check.hpp"

#include <fmt/format.h>

#include <deque>
#include <map>
#include <sstream>

#include "features/toolbox/console/config_schemas.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

struct ConfigField {
  char type = 's';      // 'o' has members
  char collection = 0;  // '[' or '*'
  std::string members;  // their key in the table
};
using ConfigTable = std::map<std::string, std::map<std::string, ConfigField>>;  // by a path such as "/Kind/etcd"

ConfigTable read_config_schemas() {
  ConfigTable table;
  std::istringstream words{std::string(kConfigSchemas)};
  for (std::string word, name, path; words >> word;) {
    if (word == "{") {
      ConfigField& field = table[path][name];
      field.type = 'o';
      field.members = path += "/" + name;
    } else if (word == "}") {
      path.resize(path.rfind('/'));
    } else if (word.starts_with('$') && !path.empty()) {
      table[path].insert(table.at("/" + word).begin(), table.at("/" + word).end());
    } else {
      name = word.substr(0, word.find_first_of("[*:"));
      table[path][name] = {word.contains(':') ? word.back() : 's', word[name.size()] == ':' ? '\0' : word[name.size()]};
    }
  }
  return table;
}

// Whether the value fits, and Go's name of the type.
std::pair<bool, std::string> fit_of(const ConfigField& field, const json& value) {
  const std::map<char, std::pair<bool, std::string>> fits = {{'s', {value.is_string(), "string"}},
                                                             {'d', {value.is_string(), "string"}},
                                                             {'b', {value.is_boolean(), "bool"}},
                                                             {'i', {value.is_number_integer(), "int32"}},
                                                             {'f', {value.is_number(), "float64"}},
                                                             {'o', {value.is_object(), "struct"}},
                                                             {'x', {true, ""}}};
  const auto& plain = fits.at(field.type);
  if (field.collection == '[') return {value.is_array(), "[]" + plain.second};
  return field.collection == '*' ? std::pair(value.is_object(), "map[string]" + plain.second) : plain;
}

std::string type_error(const ConfigField& field, const json& value, const std::string& path) {
  if (const auto [fits, type] = fit_of(field, value); !fits)
    return fmt::format("json: cannot unmarshal {} into Go struct field {} of type {}",
                       value.is_boolean() ? "bool" : value.type_name(), path, type);
  return field.type == 'd' && !parse_go_duration(value.get<std::string>())
             ? fmt::format("time: invalid duration {:?}", value.get<std::string>())
             : "";
}

}  // namespace

ConfigFindings check_config_fields(const std::string& kind, const json& document) {
  static const ConfigTable kTable = read_config_schemas();
  ConfigFindings found;
  std::deque<std::tuple<ConfigField, const json*, std::string>> open = {{kTable.at("").at(kind), &document, ""}};
  for (; !open.empty() && found.error.empty(); open.pop_front()) {
    const auto& [field, value, path] = open.front();
    if (!value->is_null()) found.error = type_error(field, *value, kind + path);
    if (!found.error.empty() || (field.collection == 0 && field.type != 'o')) continue;
    for (const auto& item : value->items()) {
      const std::string inner = path + "." + item.key();
      if (field.collection != 0) {
        open.emplace_back(ConfigField{field.type, 0, field.members}, &item.value(), path);
      } else if (const auto& known = kTable.at(field.members); known.contains(item.key())) {
        open.emplace_back(known.at(item.key()), &item.value(), inner);
      } else {
        found.unknown += fmt::format("{} unknown field {:?}", found.unknown.empty() ? "strict decoding error:" : ",",
                                     inner.substr(1));
      }
    }
  }
  return found;
}

}  // namespace kubeloop::kubelet_sim
