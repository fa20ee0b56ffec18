// Turns Python's values into text: str(), repr(), format(), the operator % and str.format().
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "features/toolbox/python/library.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

constexpr std::size_t kMaxFormatBytes = 64 << 10;
constexpr int kMaxFieldWidth = 10'000;

std::string real_text(double number) {
  const std::string text = std::isnan(number) ? "nan" : fmt::format("{}", number);
  return text.find_first_of(".en") == std::string::npos ? text + ".0" : text;
}

std::string quoted_text(std::string_view text, bool is_bytes) {
  constexpr std::string_view kMeanings = "\n\t\r\\", kLetters = "ntr\\";
  const char quote = text.contains('\'') && !text.contains('"') ? '"' : '\'';
  std::string all = is_bytes ? std::string{'b', quote} : std::string{quote};
  for (const char c : text) {
    const auto code = static_cast<unsigned char>(c);
    if (c == quote || kMeanings.contains(c)) {
      all += {'\\', c == quote ? c : kLetters[kMeanings.find(c)]};
    } else if (code < ' ' || code == 0x7f || (is_bytes && code > 0x7f)) {
      all += fmt::format("\\x{:02x}", code);
    } else {
      all += c;
    }
  }
  return all + quote;
}

// "*>+10,.2f"
struct FieldLayout {
  char fill = ' ', align = 0, sign = 0, separator = 0, kind = 0;
  int width = 0, precision = -1;
};

char take_one_of(std::string_view& text, std::string_view signs) {
  if (text.empty() || !signs.contains(text[0])) return 0;
  return std::exchange(text, text.substr(1))[0];
}

void take_width_and_precision(std::string_view& text, FieldLayout& layout) {
  auto number = [&] {
    int value = 0;
    while (const char digit = take_one_of(text, "0123456789")) {
      value = value * 10 + (digit - '0');
      if (value > kMaxFieldWidth) throw Obstacle{"it formats a very wide field"};
    }
    return value;
  };
  layout.width = number();
  layout.separator = take_one_of(text, ",_");
  if (take_one_of(text, ".") != 0) layout.precision = number();
}

FieldLayout read_layout(std::string_view text, bool is_number) {
  const std::string written(text);
  FieldLayout layout;
  if (text.size() > 1 && std::string_view("<>^=").contains(text[1]))
    layout.fill = std::exchange(text, text.substr(1))[0];
  layout.align = take_one_of(text, "<>^=");
  layout.sign = take_one_of(text, "+- ");
  if (take_one_of(text, "0") != 0) {
    layout.fill = '0';
    if (layout.align == 0 && is_number) layout.align = '=';
  }
  take_width_and_precision(text, layout);
  layout.kind = take_one_of(text, "sdxXobfeEg%");
  if (!text.empty()) throw Obstacle{"it uses the format " + written};
  return layout;
}

// Without a sign.
std::string digits_of(Machine& machine, const Value& number, const FieldLayout& layout) {
  const char kind = layout.kind == 0 && number.is_whole() ? 'd' : layout.kind;
  if (number.is_whole() && std::string_view("dxXob").contains(kind)) {
    const auto bits = static_cast<std::uint64_t>(number.whole);
    return fmt::format(fmt::runtime(std::string("{:") + kind + "}"), number.whole < 0 ? 0 - bits : bits);
  }
  const double size = std::fabs(machine.real(number));
  const int precision = layout.precision < 0 ? 6 : layout.precision;
  if (kind == 0 && layout.precision < 0) return real_text(size);
  if (kind == 0) throw Obstacle{"it formats a number with a precision and no type"};
  if (kind == '%') return fmt::format("{:.{}f}%", size * 100, precision);
  if (!std::string_view("feEg").contains(kind))
    machine.raise("ValueError",
                  fmt::format("Unknown format code '{}' for object of type '{}'", kind, type_name(number)));
  return fmt::format(fmt::runtime(std::string("{:.{}") + kind + "}"), size, precision);
}

std::string laid_out(Machine& machine, const Value& value, const FieldLayout& layout) {
  std::string sign, text;
  if (value.is_number()) {
    text = digits_of(machine, value, layout);
    if (layout.sign == '+' || layout.sign == ' ') sign = layout.sign;
    if (std::signbit(machine.real(value)) && !std::isnan(machine.real(value))) sign = "-";
    auto at = std::min(text.find_first_not_of("0123456789"), text.size());
    while (layout.separator != 0 && at > 3) text.insert(at -= 3, 1, layout.separator);
  } else if (value.type != Type::kStr) {
    machine.raise("TypeError", fmt::format("unsupported format string passed to {}.__format__", type_name(value)));
  } else if (layout.kind != 0 && layout.kind != 's') {
    machine.raise("ValueError", fmt::format("Unknown format code '{}' for object of type 'str'", layout.kind));
  } else {
    text = machine.text(layout.precision < 0 ? value : machine.slice(value, {}, integer(layout.precision), {}));
  }
  const auto room = static_cast<std::size_t>(std::max<Whole>(0, layout.width - count_characters(sign + text)));
  const char align = layout.align != 0 ? layout.align : value.is_number() ? '>' : '<';
  if (align == '=') return sign + std::string(room, layout.fill) + text;
  const std::size_t before = align == '>' ? room : align == '^' ? room / 2 : 0;
  return std::string(before, layout.fill) + sign + text + std::string(room - before, layout.fill);
}

// Reads "-10.2f".
FieldLayout take_percent_layout(std::string_view& text) {
  FieldLayout layout{.align = '>'};
  while (const char flag = take_one_of(text, "-+ 0")) {
    if (flag == '+' || flag == ' ') layout.sign = flag;
    if (flag == '-' || (flag == '0' && layout.align != '<')) {
      layout.align = flag == '-' ? '<' : '=';
      layout.fill = flag == '-' ? ' ' : '0';
    }
  }
  take_width_and_precision(text, layout);
  layout.kind = take_one_of(text, "srdixXofeEg%");
  if (layout.kind == 0) throw Obstacle{"it uses a rare format after %"};
  return layout;
}

std::string percent_field(Machine& machine, Value value, FieldLayout layout) {
  if (layout.kind == 's' || layout.kind == 'r') {
    value = machine.str(std::exchange(layout.kind, 's') == 's' ? machine.shown(value) : machine.quoted(value));
  } else if (layout.kind == 'd' || layout.kind == 'i') {
    if (!value.is_number())
      machine.raise("TypeError",
                    fmt::format("%{} format: a real number is required, not {}", layout.kind, type_name(value)));
    if (!value.is_whole()) value = integer(truncated(machine, value.real));
    layout.kind = 'd';
  } else {
    machine.real(value);
  }
  return laid_out(machine, value, layout);
}

}  // namespace

std::string Machine::shown(const Value& value) {
  const NestingLevel level = descend();
  if (value.type == Type::kStr) return text(value);
  if (value.type != Type::kError) return quoted(value);
  if (value->items.size() != 1) return value->items.empty() ? "" : quoted(make(Type::kTuple, "", value->items));
  return value->text == "KeyError" ? quoted(value->items[0]) : shown(value->items[0]);
}

std::string Machine::quoted(const Value& value) {
  const NestingLevel level = descend();
  if (value.is_none()) return "None";
  if (value.type == Type::kBool) return value.whole != 0 ? "True" : "False";
  if (value.is_number()) return value.is_whole() ? std::to_string(value.whole) : real_text(value.real);
  if (value.has_text()) {
    const std::string all = quoted_text(text(value), value.is_bytes());
    return value.type == Type::kByteArray ? "bytearray(" + all + ")" : all;
  }
  if (value.type == Type::kNative) {
    const bool is_class = is_error_class(value->text) ||
                          is_among(value->text, "NoneType bool int float str bytes bytearray list tuple dict range");
    return is_class ? "<class '" + value->text + "'>" : "<built-in function " + value->text + ">";
  }
  const bool is_dict = value.type == Type::kDict, is_list = value.type == Type::kList;
  if (!is_dict && !value.has_items() && value.type != Type::kError && value.type != Type::kRange)
    return "<" + type_name(value) + ">";
  const std::string_view brackets = is_dict ? "{}" : is_list ? "[]" : "()";
  if (std::ranges::count(shown_, value.object.get()) > 0) return fmt::format("{}...{}", brackets[0], brackets[1]);
  const auto& parts = value.has_items() ? items(value) : value->items;
  const std::size_t size = value.type == Type::kRange && parts[2].whole == 1 ? 2 : parts.size();
  const Value all = str(brackets.substr(0, 1));
  shown_.push_back(value.object.get());
  for (std::size_t i = 0; i < size; ++i)
    append_text(all, (i == 0 ? "" : is_dict && i % 2 == 1 ? ": " : ", ") + quoted(parts[i]));
  shown_.pop_back();
  shell.scan(all->text.size());
  all->text += value.type == Type::kTuple && size == 1 ? ",)" : brackets.substr(1);
  if (is_list && !value->text.empty()) return value->text + "(" + all->text + ")";
  return is_dict || value.has_items() ? all->text : type_name(value) + all->text;
}

std::string Machine::formatted(const Value& value, std::string_view layout, std::string_view conversion) {
  if (!conversion.empty()) return formatted(str(conversion == "s" ? shown(value) : quoted(value)), layout);
  return layout.empty() ? shown(value) : laid_out(*this, value, read_layout(layout, value.is_number()));
}

Value Machine::percent_format(const Value& format, const Value& values) {
  const Value all = values.type == Type::kTuple ? values : make(Type::kTuple, "", {values});
  Value result = str("");
  Whole used = 0;
  for (std::string_view rest = text(format); !rest.empty();) {
    const auto plain = rest.substr(0, rest.find('%'));
    append_text(result, plain);
    rest.remove_prefix(plain.size());
    if (take_one_of(rest, "%") == 0) break;
    std::optional<Value> value;
    if (rest.starts_with('(') && rest.contains(')')) {
      value = item(values, str(rest.substr(1, rest.find(')') - 1)));
      rest.remove_prefix(rest.find(')') + 1);
    }
    const FieldLayout layout = take_percent_layout(rest);
    if (layout.kind != '%' && !value) {
      if (used == length(all)) raise("TypeError", fmt::format("not enough arguments for format string (got {})", used));
      value = item(all, integer(used++));
    }
    append_text(result, layout.kind == '%' ? "%" : percent_field(*this, *value, layout));
  }
  if (used < length(all) && values.type != Type::kDict)
    raise("TypeError", "not all arguments converted during string formatting");
  return result;
}

Value Machine::brace_format(const Value& format, const std::vector<Value>& values, const Keywords& keywords) {
  if (text(format).size() > kMaxFormatBytes) throw Obstacle{"it uses a very long format"};
  Value result = str("");
  std::size_t used = 0;
  for (const Field& field : fields_of(format->text)) {
    append_text(result, field.before);
    if (!field.is_present) break;
    if (field.source.find_first_of(".[") != std::string::npos) throw Obstacle{"it formats the field " + field.source};
    const Value* value = nullptr;
    if (field.source.size() < 4 && std::ranges::all_of(field.source, is_digit)) {
      const std::size_t at = field.source.empty() ? used++ : std::stoul(field.source);
      if (at >= values.size())
        raise("IndexError", fmt::format("Replacement index {} out of range for positional args tuple", at));
      value = &values[at];
    }
    shell.scan(keywords.size());
    for (const auto& [name, one] : keywords) value = name == field.source ? &one : value;
    if (!value) raise("KeyError", field.source);
    append_text(result, formatted(*value, field.layout, field.conversion));
  }
  return result;
}

}  // namespace kubeloop::kubelet_sim::python
