// Parses the directives of a format, and applies each to the scalars in its argument.
#include "features/toolbox/kubectl/go_format.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/flags.hpp"
#include "libs/api/field_error.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace go_format {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxFieldWidth = 10'000, kMaxFormattedBytes = 16 << 20;

// "%-8.2f"
struct Directive {
  std::string_view flags;
  std::size_t width = 0;
  std::optional<std::size_t> precision;
  char verb = 'v';
};

std::string_view take_any_of(std::string_view& rest, std::string_view characters) {
  const auto taken = rest.substr(0, rest.find_first_not_of(characters));
  rest.remove_prefix(taken.size());
  return taken;
}

// `rest` begins after the "%". The verb is 0 if it is missing.
Directive take_directive(std::string_view& rest) {
  Directive directive{take_any_of(rest, "+-# 0")};
  directive.width = leading_number<std::size_t>(take_any_of(rest, "0123456789"));
  if (rest.starts_with('.')) {
    rest.remove_prefix(1);
    directive.precision = leading_number<std::size_t>(take_any_of(rest, "0123456789"));
  }
  directive.verb = rest.empty() ? '\0' : rest.front();
  rest.remove_prefix(rest.empty() ? 0 : 1);
  if (directive.flags.contains('#') || directive.verb == '*' || directive.verb == '[' || directive.verb == 'U')
    give_up("kubeloop: #, *, [N] and %U in the format of printf are not simulated");
  if (std::max(directive.width, directive.precision.value_or(0)) > kMaxFieldWidth)
    give_up("kubeloop: a width or precision in the format of printf is too large");
  return directive;
}

std::string shortest_float(double number) {
  constexpr double kLeastPlain = 1e-4, kLeastWithExponent = 1e6;
  const bool is_plain = number == 0 || (std::abs(number) >= kLeastPlain && std::abs(number) < kLeastWithExponent);
  std::array<char, 40> digits{};
  const auto form = is_plain ? std::chars_format::fixed : std::chars_format::scientific;
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), number, form).ptr};
}

// These three return nothing if the verb does not fit the type.
std::optional<std::string> formatted_float(const Directive& how, double number) {
  if (how.verb == 'f' || how.verb == 'F') return fmt::format("{:.{}f}", number, how.precision.value_or(6));
  if (how.verb == 'e') return fmt::format("{:.{}e}", number, how.precision.value_or(6));
  if (how.verb != 'g' && how.verb != 'v') return std::nullopt;
  return how.precision ? fmt::format("{:.{}g}", number, *how.precision) : shortest_float(number);
}

std::optional<std::string> formatted_integer(const Directive& how, std::int64_t number) {
  if (how.verb == 'c' || how.verb == 'q') {
    std::string character;
    append_utf8(character, static_cast<char32_t>(number));
    return how.verb == 'c' ? character : "'" + character + "'";
  }
  if (!std::string_view("vdxob").contains(how.verb)) return std::nullopt;
  const std::size_t digits = how.precision.value_or(1) + (number < 0 ? 1 : 0);
  return fmt::format(fmt::runtime(fmt::format("{{:0{{}}{}}}", how.verb == 'v' ? 'd' : how.verb)), number, digits);
}

std::optional<std::string> formatted_string(const Directive& how, std::string text) {
  if (how.precision) {
    std::size_t end = 0;
    for (std::size_t left = *how.precision; end < text.size(); ++end) {
      if (!is_utf8_continuation(text[end]) && left-- == 0) break;
    }
    text.resize(end);
  }
  if (how.verb == 's' || how.verb == 'v') return text;
  if (how.verb == 'q') return api::go_quoted(text);
  if (how.verb != 'x') return std::nullopt;
  std::string digits;
  for (const char c : text) digits += fmt::format("{:02x}", static_cast<unsigned char>(c));
  return digits;
}

std::string padded_field(const Directive& how, std::string text, bool is_number) {
  if (is_number && !text.starts_with('-')) {
    if (how.flags.contains('+') && how.verb != 'v') {
      text.insert(0, "+");
    } else if (how.flags.contains(' ')) {
      text.insert(0, " ");
    }
  }
  const std::size_t missing = how.width - std::min(how.width, utf8_length(text));
  if (how.flags.contains('-')) return text.append(missing, ' ');
  if (!how.flags.contains('0')) return text.insert(0, missing, ' ');
  const bool has_sign = is_number && !text.empty() && std::string_view("+- ").contains(text[0]);
  return text.insert(has_sign ? 1 : 0, missing, '0');
}

std::string formatted_scalar(Directive how, const json& value) {
  const char verb = how.verb;
  const bool is_upper = verb == 'X' || verb == 'E' || verb == 'G';
  if (is_upper) how.verb = static_cast<char>(verb - 'A' + 'a');
  std::optional<std::string> text;
  if (value.is_string()) {
    text = formatted_string(how, value.get<std::string>());
  } else if (value.is_number_integer()) {
    text = formatted_integer(how, value.get<std::int64_t>());
  } else if (value.is_number()) {
    text = formatted_float(how, value.get<double>());
  } else if (value.is_boolean() && (verb == 'v' || verb == 't')) {
    text = value.dump();
  } else if (value.is_null()) {
    return verb == 'v' ? padded_field(how, "<nil>", false) : fmt::format("%!{}(<nil>)", verb);
  }
  if (!text) return fmt::format("%!{}({}={})", verb, go_type_name(value), go_text(value));
  return padded_field(how, is_upper ? with_case(*text, true) : *text, value.is_number());
}

void append_formatted(std::string& out, const Directive& how, const json& value) {
  if (out.size() > kMaxFormattedBytes) give_up("kubeloop: the formatted text is too large");
  if (!value.is_structured()) {
    out += formatted_scalar(how, value);
    return;
  }
  out += value.is_object() ? "map[" : "[";
  for (auto part = value.begin(); part != value.end(); ++part) {
    if (part != value.begin()) out += ' ';
    if (value.is_object()) out += formatted_scalar(how, part.key()) + ":";
    append_formatted(out, part->is_null() ? Directive() : how, *part);
  }
  out += ']';
}

}  // namespace
}  // namespace go_format

std::string go_text(const nlohmann::json& value) {
  if (value.is_string()) return value.get<std::string>();
  std::string out;
  go_format::append_formatted(out, {}, value);
  return out;
}

std::string go_type_name(const nlohmann::json& value) {
  if (value.is_object()) return "map[string]interface {}";
  if (value.is_array()) return "[]interface {}";
  if (value.is_number_unsigned()) return "int64";  // as the parser stores the numbers of an object
  if (value.is_number_integer()) return "int";
  if (value.is_number()) return "float64";
  if (value.is_boolean()) return "bool";
  return value.is_string() ? "string" : "<nil>";
}

std::string go_printf(std::string_view format, const std::vector<const nlohmann::json*>& arguments) {
  std::string out;
  auto next = arguments.begin();
  for (auto percent = format.find('%'); percent != format.npos; percent = format.find('%')) {
    out += format.substr(0, percent);
    format.remove_prefix(percent + 1);
    auto directive = go_format::take_directive(format);
    if (directive.verb == '%') {
      out += '%';
    } else if (directive.verb == '\0') {
      out += "%!(NOVERB)";
    } else if (next == arguments.end()) {
      out += fmt::format("%!{}(MISSING)", directive.verb);
    } else if (directive.verb == 'T') {
      out += go_format::padded_field(directive, go_type_name(**next++), false);
    } else {
      go_format::append_formatted(out, directive, **next++);
    }
  }
  out += format;
  for (auto extra = next; extra != arguments.end(); ++extra) {
    out += extra == next ? "%!(EXTRA " : ", ";
    if (!(*extra)->is_null()) out += go_type_name(**extra) + "=";
    go_format::append_formatted(out, {}, **extra);
  }
  return next == arguments.end() ? out : out + ")";
}

}  // namespace kubeloop::kubelet_sim::kubectl
