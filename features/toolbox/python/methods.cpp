// The methods of Python's texts, lists, dicts and files.
#include <algorithm>
#include <cctype>

#include "features/toolbox/python/library.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

constexpr const char* kBlanks = " \t\n\r\f\v";
constexpr std::size_t kNowhere = std::string::npos;

const std::string& own_text(Call& call) {
  return call.machine.text(call.self);
}

// For methods that would need the tables of Unicode.
std::string ascii_only(std::string text) {
  if (std::ranges::any_of(text, [](char c) { return (c & 0x80) != 0; }))
    throw Obstacle{"it examines letters beyond ASCII"};
  return text;
}

Value like_self(Call& call, std::string_view text) {
  return call.machine.make(call.self.type, std::string(text));
}

template <bool kLeft, bool kRight>
Value without_ends(Call& call) {
  std::string_view text = own_text(call);
  const std::string signs = ascii_only(call.text_or(0, kBlanks));
  call.machine.shell.scan(text.size() * (signs.size() / 32));
  if (kLeft) text.remove_prefix(std::min(text.find_first_not_of(signs), text.size()));
  return like_self(call, kRight ? text.substr(0, text.find_last_not_of(signs) + 1) : text);
}

// `is_upper` gets the character before.
Value with_python_case(Call& call, bool (*is_upper)(int before)) {
  std::string text = ascii_only(own_text(call));
  int before = -1;
  for (char& c : text) c = static_cast<char>(is_upper(std::exchange(before, c)) ? std::toupper(c) : std::tolower(c));
  return like_self(call, text);
}

Value consists_of(Call& call, int (*is_in_class)(int)) {
  const std::string text = ascii_only(own_text(call));
  return boolean(!text.empty() && std::ranges::all_of(text, is_in_class));
}

Value split_at(Call& call, const std::string& separator, Whole most) {
  const std::string_view text = own_text(call);
  if (separator.empty()) call.machine.raise("ValueError", "empty separator");
  Value parts = call.machine.make(Type::kList);
  for (std::size_t at = 0;; --most) {
    const std::size_t end = most == 0 ? kNowhere : call.machine.search(text, separator, at);
    call.machine.append(parts, like_self(call, text.substr(at, end - at)));
    if (end == kNowhere) return parts;
    at = end + separator.size();
  }
}

Whole most_splits(Call& call, std::size_t parameter) {
  return std::max<Whole>(call.whole_or(parameter, -1), -1);
}

Value split_text(Call& call) {
  Whole most = most_splits(call, 1);
  if (!call[0].is_none()) return split_at(call, call.text(0), most);
  const std::string_view text = own_text(call);
  Value parts = call.machine.make(Type::kList);
  for (auto at = text.find_first_not_of(kBlanks); at != kNowhere; --most) {
    const auto end = most == 0 ? kNowhere : text.find_first_of(kBlanks, at);
    call.machine.append(parts, like_self(call, text.substr(at, end - at)));
    at = text.find_first_not_of(kBlanks, end);
  }
  return parts;
}

Value joined_texts(Machine& machine, const std::string& separator, const Value& parts) {
  Value all = machine.str("");
  Whole count = 0;
  machine.for_each(parts, [&](const Value& one) {
    if (one.type != Type::kStr) {
      machine.raise("TypeError",
                    "sequence item " + std::to_string(count) + ": expected str instance, " + type_name(one) + " found");
    }
    if (count++ > 0) machine.append_text(all, separator);
    return machine.append_text(all, machine.text(one)), true;
  });
  return all;
}

Value split_from_right(Call& call) {
  Machine& machine = call.machine;
  Value parts = split_at(call, call.text(0), -1);
  const Whole most = most_splits(call, 1), joined = machine.length(parts) - most;
  if (most < 0 || joined < 2) return parts;
  const Value first = joined_texts(machine, call.text(0), machine.slice(parts, {}, integer(joined), {}));
  return machine.calculate("+", machine.make(Type::kList, "", {first}), machine.slice(parts, integer(joined), {}, {}));
}

Value split_lines(Call& call) {
  Value rows = split_at(call, "\n", -1);
  if (rows->items.back()->text.empty()) rows->items.pop_back();
  for (const Value& row : rows->items) {
    if (row->text.ends_with('\r')) row->text.pop_back();
  }
  return rows;
}

Value partitioned(Call& call) {
  const Value parts = split_at(call, call.text(0), 1), nothing = like_self(call, "");
  const bool is_found = parts->items.size() == 2;
  return call.machine.make(Type::kTuple, "",
                           {parts->items[0], is_found ? call[0] : nothing, is_found ? parts->items[1] : nothing});
}

Value with_replacements(Call& call) {
  if (call.text(0).empty()) throw Obstacle{"it replaces an empty text"};
  return joined_texts(call.machine, call.text(1), split_at(call, call.text(0), most_splits(call, 2)));
}

template <bool kIsStart>
Value has_end(Call& call) {
  const std::string& text = own_text(call);
  auto lacks = [&](const Value& one) {
    return kIsStart ? !text.starts_with(call.machine.text(one)) : !text.ends_with(call.machine.text(one));
  };
  return boolean(call[0].type == Type::kTuple ? !call.machine.for_each(call[0], lacks) : !lacks(call[0]));
}

template <bool kMustExist>
Value text_position(Call& call) {
  const std::string_view text = own_text(call);
  const std::size_t at = call.machine.search(text, call.text(0));
  if (kMustExist && at == kNowhere) call.machine.raise("ValueError", "substring not found");
  return integer(at == kNowhere ? -1 : count_characters(text.substr(0, at)));
}

template <char kAlign>
Value padded(Call& call) {
  const std::string layout = call.text_or(1, " ") + kAlign + std::to_string(std::max<Whole>(call.whole(0), 1));
  return call.whole(0) < 1 ? call.self : call.machine.str(call.machine.formatted(call.self, layout));
}

Value zero_filled(Call& call) {
  std::string text = own_text(call);
  const auto room = static_cast<std::size_t>(std::max(call.whole(0), count_characters(text)) - count_characters(text));
  call.machine.check_size(room);
  return like_self(call, text.insert(text.starts_with('-') || text.starts_with('+') ? 1 : 0, room, '0'));
}

Value list_position(Call& call) {
  Whole at = 0;
  if (call.machine.for_each(call.self,
                            [&](const Value& one) { return call.machine.compare("!=", one, call[0]) && ++at > 0; }))
    call.machine.raise("ValueError", call.machine.quoted(call[0]) + " is not in list");
  return integer(at);
}

Value list_count(Call& call) {
  return integer(std::ranges::count_if(call.machine.items(call.self),
                                       [&](const Value& one) { return call.machine.compare("==", one, call[0]); }));
}

Value list_pop(Call& call) {
  if (call.machine.length(call.self) == 0) call.machine.raise("IndexError", "pop from empty list");
  const Value at = integer(call.whole_or(0, -1));
  Value taken = call.machine.item(call.self, at);
  call.machine.remove_item(call.self, at);
  return taken;
}

Value list_insert(Call& call) {
  auto& all = call.machine.items(call.self);
  const Whole at = call.whole(0) < 0 ? call.whole(0) + std::ssize(all) : call.whole(0);
  call.machine.shell.scan(all.size());
  all.insert(all.begin() + std::clamp<Whole>(at, 0, std::ssize(all)), call[1]);
  call.machine.count(call.self);
  return {};
}

Value list_extend(Call& call) {
  const Value more = call.machine.list_of(call[0]);
  for (const Value& one : more->items) call.machine.append(call.self, one);
  return {};
}

// The owner of the method gets the content of `other`.
Value become(Call& call, const Value& other) {
  call.self->text = other->text;
  call.self->items = other->items;
  call.self->index.clear();
  call.self->index_bytes = 0;
  call.self->pretended_size = other->pretended_size;
  call.machine.count(call.self);
  return {};
}

Value cleared(Call& call) {
  return become(call, call.machine.make(call.self.type));
}

Value dict_view(Call& call, const std::string& name) {
  Value view = call.machine.make(Type::kList, name);
  const auto& all = call.self->items;
  for (std::size_t i = 0; i < all.size(); i += 2) {
    call.machine.append(view, name == "dict_items" ? call.machine.make(Type::kTuple, "", {all[i], all[i + 1]})
                                                   : all[name == "dict_keys" ? i : i + 1]);
  }
  return view;
}

Value dict_pop(Call& call) {
  if (call.given > 1 && !call.machine.find(call.self, call[0])) return call[1];
  Value taken = call.machine.item(call.self, call[0]);
  call.machine.remove_item(call.self, call[0]);
  return taken;
}

Value dict_default(Call& call) {
  if (!call.machine.find(call.self, call[0])) call.machine.set_item(call.self, call[0], call[1]);
  return call.machine.item(call.self, call[0]);
}

Value dict_copy(Call& call) {
  Value copy = call.machine.make(Type::kDict);
  update_dict(call, copy, call.self);
  return copy;
}

template <bool kIsOneLine>
Value file_read(Call& call) {
  return call.machine.make(call.self->text.contains('b') ? Type::kBytes : Type::kStr,
                           read_file(call.machine, call.self, kIsOneLine));
}

Value file_write(Call& call) {
  const Value& data = call[0];
  if (!data.has_text() || (data.is_bytes() && !call.self->text.contains('b')))
    call.machine.raise("TypeError", "write() argument must be str, not " + type_name(data));
  if (data->pretended_size == 0 || data->text.empty())
    return write_file(call.machine, call.self, call.text(0)), integer(call.machine.length(data));
  std::string piece = data->text;
  while (piece.size() < kPipeBytes) piece += piece;
  for (Whole left = data->pretended_size; left > 0; left -= std::ssize(piece))
    write_file(call.machine, call.self, std::string_view(piece).substr(0, static_cast<std::size_t>(left)));
  return integer(data->pretended_size);
}

constexpr Native kMethodFunctions[] = {
    {"str.strip", "chars?", without_ends<true, true>},
    {"str.lstrip", "chars?", without_ends<true, false>},
    {"str.rstrip", "chars?", without_ends<false, true>},
    {"str.upper", "", [](Call& c) { return with_python_case(c, [](int) { return true; }); }},
    {"str.lower", "", [](Call& c) { return with_python_case(c, [](int) { return false; }); }},
    {"str.capitalize", "", [](Call& c) { return with_python_case(c, [](int before) { return before < 0; }); }},
    {"str.title", "",
     [](Call& c) { return with_python_case(c, [](int before) { return std::isalpha(before) == 0; }); }},
    {"str.isdigit", "", [](Call& c) { return consists_of(c, [](int x) { return std::isdigit(x); }); }},
    {"str.isalpha", "", [](Call& c) { return consists_of(c, [](int x) { return std::isalpha(x); }); }},
    {"str.isalnum", "", [](Call& c) { return consists_of(c, [](int x) { return std::isalnum(x); }); }},
    {"str.isspace", "", [](Call& c) { return consists_of(c, [](int x) { return std::isspace(x); }); }},
    {"str.split", "sep? maxsplit?", split_text},
    {"str.rsplit", "sep maxsplit?", split_from_right},
    {"str.splitlines", "", split_lines},
    {"str.partition", "sep", partitioned},
    {"str.join", "iterable", [](Call& c) { return joined_texts(c.machine, own_text(c), c[0]); }},
    {"str.replace", "old new count?", with_replacements},
    {"str.startswith", "prefix", has_end<true>},
    {"str.endswith", "suffix", has_end<false>},
    {"str.find", "sub", text_position<false>},
    {"str.index", "sub", text_position<true>},
    {"str.count", "sub", [](Call& c) { return integer(c.machine.length(split_at(c, c.text(0), -1)) - 1); }},
    {"str.ljust", "width fillchar?", padded<'<'>},
    {"str.rjust", "width fillchar?", padded<'>'>},
    {"str.zfill", "width", zero_filled},
    {"str.format", "* **",
     [](Call& c) { return c.machine.brace_format(c.self, {c.rest.begin(), c.rest.end()}, c.keywords); }},
    {"str.encode", "encoding?", [](Call& c) { return c.machine.make(Type::kBytes, own_text(c)); }},
    {"bytes.decode", "encoding?", [](Call& c) { return c.machine.str(own_text(c)); }},
    {"bytearray.extend", "bytes", [](Call& c) { return become(c, c.machine.calculate("+", c.self, c[0])); }},
    {"list.append", "object", [](Call& c) { return c.machine.append(c.self, c[0]), Value(); }},
    {"list.extend", "iterable", list_extend},
    {"list.insert", "index object", list_insert},
    {"list.pop", "index?", list_pop},
    {"list.remove", "value", [](Call& c) { return c.machine.remove_item(c.self, list_position(c)), Value(); }},
    {"list.index", "value", list_position},
    {"list.count", "value", list_count},
    {"list.sort", "key? reverse?",
     [](Call& c) { return become(c, sorted_list(c.machine, c.self, c[0], c.machine.is_true(c[1]))); }},
    {"list.reverse", "", [](Call& c) { return become(c, c.machine.slice(c.self, {}, {}, integer(-1))); }},
    {"list.copy", "", [](Call& c) { return c.machine.list_of(c.self); }},
    {"list.clear", "", cleared},
    {"dict.get", "key default?", [](Call& c) { return c.machine.find(c.self, c[0]).value_or(c[1]); }},
    {"dict.keys", "", [](Call& c) { return dict_view(c, "dict_keys"); }},
    {"dict.values", "", [](Call& c) { return dict_view(c, "dict_values"); }},
    {"dict.items", "", [](Call& c) { return dict_view(c, "dict_items"); }},
    {"dict.pop", "key default?", dict_pop},
    {"dict.setdefault", "key default?", dict_default},
    {"dict.update", "other? **", [](Call& c) { return update_dict(c, c.self, c[0]), Value(); }},
    {"dict.copy", "", dict_copy},
    {"dict.clear", "", cleared},
    {"file.read", "", file_read<false>},
    {"file.readline", "", file_read<true>},
    {"file.readlines", "", [](Call& c) { return c.machine.list_of(c.self); }},
    {"file.write", "text", file_write},
    {"file.flush", "", [](Call& c) { return write_file(c.machine, c.self, ""), Value(); }},
    {"file.close", "", [](Call& c) { return c.self->stream = nullptr, Value(); }},
};

}  // namespace

std::span<const Native> method_functions() {
  return kMethodFunctions;
}

}  // namespace kubeloop::kubelet_sim::python
