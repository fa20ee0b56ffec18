// Set operations on trees of fields, and their JSON form.
#include "libs/api/apply/field_set.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>

namespace kubeloop::api {
namespace {

using nlohmann::json;

constexpr int kMaxFieldDepth = 100;

FieldSet read_part(const json& fields, int depth) {
  FieldSet out;
  if (!fields.is_object() || depth > kMaxFieldDepth) return out;
  for (const auto& [step, part] : fields.items()) {
    if (step == ".") {
      out.has_itself = true;
    } else if (part.is_object() && part.empty()) {
      out.inside[step].has_itself = true;
    } else {
      out.put(step, read_part(part, depth + 1));
    }
  }
  return out;
}

bool read_plain_part(PlainJson& text, FieldSet& out, int depth) {
  if (depth > kMaxFieldDepth || !text.take('{')) return false;
  if (text.take('}')) return true;
  do {
    std::string_view name;
    if (text.peek() != '"' || !text.string(name)) return false;
    if (name == ".") {
      out.has_itself = true;
      FieldSet nothing;
      if (!text.take(':') || !read_plain_part(text, nothing, depth + 1)) return false;
      continue;
    }
    FieldSet& part = out.inside.emplace_hint(out.inside.end(), std::string(name), FieldSet())->second;
    if (!text.take(':') || !read_plain_part(text, part, depth + 1)) return false;
    if (part.inside.empty()) part.has_itself = true;
  } while (text.take(','));
  return text.take('}');
}

void append_paths(const FieldSet& set, const std::string& path, std::vector<std::string>& out) {
  for (const auto& [step, part] : set.inside) {
    if (part.has_itself) out.push_back(path + shown_step(step));
  }
  for (const auto& [step, part] : set.inside) append_paths(part, path + shown_step(step), out);
}

}  // namespace

std::string shown_step(const std::string& step) {
  if (step.size() < 2) return step;
  std::string text = step.substr(2);
  if (step[0] == 'f') return "." + text;
  if (step[0] == 'v') return "[=" + text + "]";
  std::string keys;
  const json parsed = json::parse(text, nullptr, false);
  for (const auto& [name, value] : parsed.items()) {
    keys += fmt::format("{}{}={}", keys.empty() ? "" : ",", name, value.dump());
  }
  return "[" + keys + "]";
}

const FieldSet& FieldSet::at(std::string_view step) const {
  static const FieldSet kNone;
  auto it = inside.find(step);
  return it == inside.end() ? kNone : it->second;
}

void FieldSet::put(std::string step, FieldSet part) {
  if (!part.is_empty()) inside.insert_or_assign(std::move(step), std::move(part));
}

void FieldSet::add(const FieldSet& other) {
  has_itself = has_itself || other.has_itself;
  std::vector<std::pair<std::string, FieldSet>> added;  // each single insertion would move all steps behind it
  for (const auto& [step, part] : other.inside) {
    if (const auto it = inside.find(step); it != inside.end()) {
      it->second.add(part);
    } else {
      added.emplace_back(step, part);
    }
  }
  if (added.empty()) return;
  // Boost 1.81 loses keys when it inserts a range that is moved.
  auto steps = inside.extract_sequence();
  const auto first_added =
      steps.insert(steps.end(), std::make_move_iterator(added.begin()), std::make_move_iterator(added.end()));
  std::inplace_merge(steps.begin(), first_added, steps.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
  inside.adopt_sequence(boost::container::ordered_unique_range, std::move(steps));
}

void FieldSet::remove(const FieldSet& other) {
  if (other.has_itself) has_itself = false;
  for (const auto& [step, part] : other.inside) {
    if (const auto it = inside.find(step); it != inside.end()) it->second.remove(part);
  }
  const auto is_gone = [](const auto& entry) { return entry.second.is_empty(); };
  inside.erase(std::remove_if(inside.begin(), inside.end(), is_gone), inside.end());
}

FieldSet FieldSet::common_with(const FieldSet& other) const {
  FieldSet out;
  out.has_itself = has_itself && other.has_itself;
  for (const auto& [step, part] : inside) out.put(step, part.common_with(other.at(step)));
  return out;
}

std::vector<std::string> FieldSet::paths() const {
  std::vector<std::string> out;
  append_paths(*this, "", out);
  return out;
}

FieldSet FieldSet::read(const json& fields) {
  return read_part(fields, 0);
}

bool FieldSet::read_plain(PlainJson& text) {
  return read_plain_part(text, *this, 0);
}

void FieldSet::append_to(std::string& out) const {
  out += '{';
  if (has_itself && !inside.empty()) out += R"(".":{})";
  for (const auto& [step, part] : inside) {
    if (out.back() != '{') out += ',';
    append_name(out, step);
    part.append_to(out);
  }
  out += '}';
}

}  // namespace kubeloop::api
