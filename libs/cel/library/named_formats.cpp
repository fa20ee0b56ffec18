// Kubernetes' library of formats: format.dns1123Label().validate(text) gives what is wrong with a text.
#include <utility>

#include "libs/api/names.hpp"
#include "libs/base/url_text.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/string_formats.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::string_view kNamedFormatType = "kubernetes.NamedFormat";
constexpr double kEstimatedPatternSize = 128;

struct NamedFormat {
  std::string_view name;
  api::Messages (*check)(std::string_view text);
  std::uint64_t pattern_size;  // for the cost
};

template <api::Messages (*kCheck)(std::string_view)>
api::Messages check_as_prefix(std::string_view text) {
  return kCheck(api::mask_trailing_dash(text));
}

api::Messages check_uri_format(std::string_view text) {
  const auto url = parse_request_uri(text);
  if (url) return {};
  return {url.error()};
}

api::Messages check_string_format(std::string_view format, std::string_view text, const char* message) {
  if (find_string_format(format)(text)) return {};
  return {message};
}

constexpr NamedFormat kNamedFormats[] = {
    {"dns1123Label", api::check_dns1123_label, 30},
    {"dns1123Subdomain", api::check_dns1123_subdomain, 60},
    {"dns1035Label", api::check_dns1035_label, 30},
    {"qualifiedName", api::check_qualified_name, 60},
    {"dns1123LabelPrefix", check_as_prefix<api::check_dns1123_label>, 30},
    {"dns1123SubdomainPrefix", check_as_prefix<api::check_dns1123_subdomain>, 60},
    {"dns1035LabelPrefix", check_as_prefix<api::check_dns1035_label>, 30},
    {"labelValue", api::check_label_value, 40},
    {"uri", check_uri_format, 1103},
    {"uuid", [](std::string_view text) { return check_string_format("uuid", text, "does not match the UUID format"); },
     70},
    {"byte", [](std::string_view text) { return check_string_format("byte", text, "invalid base64"); }, 84},
    {"date", [](std::string_view text) { return check_string_format("date", text, "invalid date"); }, 71},
    {"datetime", [](std::string_view text) { return check_string_format("datetime", text, "invalid datetime"); }, 71},
};

struct FormatValue final : Opaque {
  explicit FormatValue(const NamedFormat& named) : format(named) {}
  std::string_view type_name() const override { return kNamedFormatType; }
  bool equals(const Opaque& other) const override { return &format == &static_cast<const FormatValue&>(other).format; }

  const NamedFormat& format;
};

Value format_by_name(const Call& call) {
  for (const NamedFormat& format : kNamedFormats) {
    if (format.name == call[0].as_string()) return Value::optional(Value::opaque<FormatValue>(format));
  }
  return Value::none();
}

template <std::size_t kIndex>
Value format_at(const Call&) {
  return Value::opaque<FormatValue>(kNamedFormats[kIndex]);
}

template <std::size_t... kIndexes>
void declare_each_format(Library& library, const TypePtr& type, std::index_sequence<kIndexes...>) {
  (library.function("format." + std::string(kNamedFormats[kIndexes].name), {}, type, format_at<kIndexes>), ...);
}

Value validate_with_format(const Call& call) {
  const api::Messages messages = call[0].as<FormatValue>()->format.check(call[1].as_string());
  return messages.empty() ? Value::none() : Value::optional(string_list(messages));
}

CallEstimate estimate_validation(Estimates arguments) {
  return {arguments[1].size.scaled(kCharacterCost).scaled(kEstimatedPatternSize * kPatternCharacterCost)};
}

std::uint64_t count_validation(const Call& call, const Value&) {
  const auto* format = call[0].as<FormatValue>();
  return format ? search_cost(cost_size(call[1]), format->format.pattern_size) : 1;
}

}  // namespace

void declare_named_formats(Library& library) {
  const TypePtr format = opaque_type(std::string(kNamedFormatType));
  library.function("format.named", {string_type()}, optional_type(format), format_by_name);
  library.member("validate", {format, string_type()}, optional_type(list_type(string_type())), validate_with_format,
                 {estimate_validation, count_validation});
  declare_each_format(library, format, std::make_index_sequence<std::size(kNamedFormats)>());
}

}  // namespace kubeloop::cel
