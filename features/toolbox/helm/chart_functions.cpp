// The functions that need more than their arguments (templates, the cluster, time, randomness), and the methods of the
// built-in objects.
#include <algorithm>

#include "features/toolbox/helm/functions.hpp"
#include "features/toolbox/helm/versions.hpp"
#include "kubelet-sim/traffic/reach.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

// A chart may mention them, as long as it does not call them.
constexpr std::string_view kUnsimulatedFunctions =
    "abbrev abbrevboth add1f ago b32dec b32enc bcrypt biggest buildCustomCert chunk dateModify decryptAES "
    "derivePassword "
    "duration durationRound encryptAES fromToml genCAWithKey genPrivateKey genSelfSignedCertWithKey "
    "genSignedCertWithKey "
    "getHostByName htmlDate htmlDateInZone htpasswd initials maxf minf osBase osClean osDir osExt osIsAbs seq shuffle "
    "swapcase toDate toDecimal toToml toYamlPretty urlJoin wrap wrapWith";
// Our functions always report their errors, so mustMerge and the like are only other names.
constexpr std::string_view kFunctionsWithMust =
    "Append Chunk Compact DateModify DeepCopy First Has Initial Last Merge MergeOverwrite Prepend Push RegexFind "
    "RegexFindAll RegexMatch RegexReplaceAll RegexReplaceAllLiteral RegexSplit Rest Reverse Slice ToDate ToJson "
    "ToPrettyJson ToRawJson ToToml ToYaml Uniq Without";
constexpr Function kUnsimulated = {"this function", "a*",
                                   [](const Call&) -> Value { give_up("kubeloop: it is not simulated"); }};

// The linter has no values but the defaults, and so goes on.
Value fail_with(const Call& call) {
  if (ChartEngine::of(call).settings.is_linting) return "";
  throw Refusal{call.text(0), kubectl::go_template::kTemplateFails, call.text(0)};
}

Value required_value(const Call& call) {
  return call[1].is_null() || call[1].scalar() == "" ? fail_with(call) : call[1];
}

Value included(const Call& call) {
  std::string output;
  call.engine.run(call.text(0), call[1].is_null() ? Value() : call[1], output);
  return output;
}

Value looked_up(const Call& call) {
  const auto& lookup = ChartEngine::of(call).settings.lookup;
  return lookup ? Value::from(lookup(call.text(0), call.text(1), call.text(2), call.text(3))) : Map();
}

Value parsed_version(const Call& call) {
  const auto version = Version::parse(call.text(0));
  if (!version) give_up("invalid semantic version");
  const auto& [major, minor, patch] = version->numbers;
  const std::string text = call.text(0).substr(0, call.text(0).find('+'));
  const std::string pre_release = version->is_release ? "" : text.substr(text.find('-') + 1);
  const std::string build = call.text(0).substr(text.size());
  return Value(Map{{"Major", major},
                   {"Minor", minor},
                   {"Patch", patch},
                   {"Prerelease", pre_release},
                   {"Metadata", build.substr(build.empty() ? 0 : 1)},
                   {"Original", call[0]}})
      .as_type("Version",
               fmt::format("{}.{}.{}{}{}", major, minor, patch, before_any("-", pre_release), pre_release) + build);
}

Value compared_versions(const Call& call) {
  const auto order = Version::parse(call.text(0)) <=> Version::parse(call.text(1));
  return int{order > 0} - int{order < 0};
}

Value parsed_url(const Call& call) {
  std::string_view rest = call.text(0);
  Map parts{{"opaque", ""}};
  for (const auto& [name, mark] : {std::pair("fragment", '#'), std::pair("query", '?')}) {
    parts[name] = std::string(rest.contains(mark) ? rest.substr(rest.find(mark) + 1) : "");
    rest = rest.substr(0, rest.find(mark));
  }
  if (rest.contains('%') || (rest.contains(':') && !rest.contains("://")))
    give_up("kubeloop: this form of URL is not simulated");
  const auto url = rest.contains("://") ? traffic::WebAddress::parse(rest) : traffic::WebAddress();
  const std::size_t path = rest.contains("://") ? rest.find('/', rest.find("://") + 3) : 0;
  parts.insert({{"scheme", url.scheme},
                {"host", url.authority()},
                {"hostname", url.host},
                {"userinfo", url.user},
                {"path", std::string(path == rest.npos ? "" : rest.substr(path))}});
  return parts;
}

Rng& chart_rng(const Call& call) {
  return ChartEngine::of(call).shell.container().rng;
}

// Of the characters from `first` to `last` in "0-9A-Za-z".
std::string random_text(const Call& call, std::size_t first, std::size_t last) {
  constexpr std::string_view kAlphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  const auto length = std::clamp<std::int64_t>(call.integer(0), 0, INT32_MAX);
  call.engine.count(static_cast<std::size_t>(length));
  return chart_rng(call).word(static_cast<std::size_t>(length), kAlphabet.substr(first, last - first + 1));
}

Value random_integer(const Call& call) {
  if (call.integer(1) <= call.integer(0)) give_up("invalid argument to Intn");
  const auto least = static_cast<std::uint64_t>(call.integer(0));
  return static_cast<std::int64_t>(least + chart_rng(call).below(static_cast<std::uint64_t>(call.integer(1)) - least));
}

// genCA NAME DAYS, genSelfSignedCert NAME IPS HOSTS DAYS, or genSignedCert with a CA after those. The keys are P-256.
Value generated_certificate(const Call& call) {
  constexpr std::size_t kCostInBytes = 64 << 10;
  constexpr std::int64_t kMaxDays = 36'500;
  call.engine.count(kCostInBytes);
  const bool is_ca = call.values.size() == 2;
  const WallTime now = ChartEngine::of(call).shell.process().wall();
  crypto::CertificateOrder order{
      .subject = {{"CN", call.text(0)}},
      .extensions = {{"basicConstraints", is_ca ? "critical,CA:TRUE" : "critical,CA:FALSE"},
                     {"extendedKeyUsage", "serverAuth,clientAuth"}},
      .not_before = now,
      .not_after = now + 24h * std::clamp<std::int64_t>(call.integer(is_ca ? 1 : 3), 0, kMaxDays)};
  Words names;
  for (std::size_t i = 1; !is_ca && i <= 2; ++i) {
    for (const Value& name : call[i].items()) names.push_back((i == 1 ? "IP:" : "DNS:") + name.text());
  }
  if (!names.empty()) order.extensions.emplace_back("subjectAltName", fmt::format("{}", fmt::join(names, ",")));
  const Value& issuer = call.values.back();
  const crypto::SeededRandomness seeded{Rng(chart_rng(call).next())};
  const auto made = crypto::issue_certificate(order, {issuer.member("Cert").text(), issuer.member("Key").text()});
  if (!made) give_up(made.error().message());
  return Map{{"Cert", made->certificate_pem}, {"Key", made->key_pem}};
}

Value present_time(const Call& call) {
  const WallTime now = ChartEngine::of(call).shell.process().wall();
  return Value(Map{{"Unix", now.time_since_epoch() / 1s}}).as_type("Time", format_date(now, "%F %T +0000 UTC"));
}

// date LAYOUT TIME, or dateInZone with a zone after those.
Value time_in_layout(const Call& call) {
  constexpr std::pair<std::string_view, std::string_view> kLayouts[] = {
      {"2006", "%Y"}, {"January", "%B"}, {"Jan", "%b"},  {"Monday", "%A"},     {"Mon", "%a"},
      {"MST", "UTC"}, {"Z07:00", "Z"},   {"Z0700", "Z"}, {"-07:00", "+00:00"}, {"-0700", "+0000"},
      {"01", "%m"},   {"02", "%d"},      {"03", "%I"},   {"04", "%M"},         {"05", "%S"},
      {"06", "%y"},   {"15", "%H"},      {"_2", "%e"},   {"PM", "%p"},         {"%", "%%"}};
  if (call.values.size() > 2 && call.text(2) != "UTC") give_up("kubeloop: only the time zone UTC is simulated");
  std::string format;
  for (std::string_view rest = call.text(0); !rest.empty();) {
    const auto* known = std::ranges::find_if(kLayouts, [&](const auto& row) { return rest.starts_with(row.first); });
    const bool is_known = known != std::end(kLayouts);
    const bool is_other_layout = (rest[0] >= '1' && rest[0] <= '5') || rest.starts_with("pm") ||
                                 rest.starts_with("07") || rest.starts_with("002") || rest.starts_with(".9");
    if (!is_known && is_other_layout) give_up("kubeloop: this layout is not simulated");
    format += is_known ? known->second : rest.substr(0, 1);
    rest.remove_prefix(is_known ? known->first.size() : 1);
  }
  const Value time = call[1].is_map() || call[1].scalar().is_number_integer() ? call[1] : present_time(call);
  const Json seconds = (time.is_map() ? time.member("Unix") : time).scalar();
  return format_date(WallTime(std::chrono::seconds(seconds.is_number() ? seconds.get<std::uint32_t>() : 0)), format);
}

Value matching_files(const Call& call) {
  Map files = call[0].members();
  std::erase_if(files, [&](const auto& file) { return !matches_glob(call.text(1), file.first); });
  return Value(std::move(files)).as_type("Files");
}

Value lines_of_file(const Call& call) {
  const Value file = call[0].member(call.text(1));
  List lines;
  for (const auto line : split(file.text(), '\n')) {
    call.engine.count();
    lines.emplace_back(std::string(line));
  }
  if (lines.back().text().empty()) lines.pop_back();
  return lines;
}

template <bool kEncodes>
Value files_as_data(const Call& call) {
  Json data = Json::object();
  for (const auto& [path, file] : call[0].members())
    data[std::string(base_name(path))] = kEncodes ? crypto::base64_encode(file.text()) : file.text();
  const std::string text = api::to_yaml(data);
  return text.substr(0, text.size() - 1);
}

Value has_api_version(const Call& call) {
  return std::ranges::count(call[0].items(), call.text(1), &Value::text) > 0;
}

constexpr Function kChartFunctions[] = {
    {"include", "sa", included},
    {"tpl", "sm",
     [](const Call& call) { return Value(replaced(call.engine.run_source(call.text(0), call[1]), "<no value>", "")); }},
    {"required", "sa", required_value},
    {"fail", "s", fail_with},
    {"lookup", "ssss", looked_up},
    {"semver", "s", parsed_version},
    {"semverCompare", "ss", [](const Call& call) { return Value(satisfies(call.text(1), call.text(0))); }},
    {"urlParse", "s", parsed_url},
    {"randAlphaNum", "i", [](const Call& call) { return Value(random_text(call, 0, 61)); }},
    {"randAscii", "i", [](const Call& call) { return Value(random_text(call, 0, 61)); }},
    {"randAlpha", "i", [](const Call& call) { return Value(random_text(call, 10, 61)); }},
    {"randNumeric", "i", [](const Call& call) { return Value(random_text(call, 0, 9)); }},
    {"randBytes", "i", [](const Call& call) { return Value(crypto::base64_encode(random_text(call, 0, 61))); }},
    {"randInt", "ii", random_integer},
    {"uuidv4", "", [](const Call& call) { return Value(chart_rng(call).uuid()); }},
    {"genCA", "si", generated_certificate},
    {"genSelfSignedCert", "saai", generated_certificate},
    {"genSignedCert", "saaim", generated_certificate},
    {"now", "", present_time},
    {"date", "sa", time_in_layout},
    {"dateInZone", "sas", time_in_layout},
    {"unixEpoch", "m", [](const Call& call) { return Value(call[0].member("Unix").printed()); }},
    {"Time.UTC", "a", [](const Call& call) { return call[0]; }},
    {"Time.Format", "as", [](const Call& call) { return time_in_layout({call.engine, {call[1], call[0]}}); }},
    {"Version.String", "a", [](const Call& call) { return Value(call[0].text()); }},
    {"KubeVersion.String", "a", [](const Call& call) { return Value(call[0].text()); }},
    {"Version.Compare", "am", compared_versions},
    {"Files.Get", "as", [](const Call& call) { return Value(call[0].member(call.text(1)).text()); }},
    {"Files.GetBytes", "as", [](const Call& call) { return Value(call[0].member(call.text(1)).text()); }},
    {"Files.Glob", "as", matching_files},
    {"Files.Lines", "as", lines_of_file},
    {"Files.AsConfig", "a", files_as_data<false>},
    {"Files.AsSecrets", "a", files_as_data<true>},
    {"VersionSet.Has", "as", has_api_version}};

kubectl::go_template::Options paid_by(Shell& shell) {
  constexpr std::size_t kScansPerStep = 50;
  return {.on_step = [&shell](std::size_t bytes) { shell.scan(kScansPerStep + bytes); }};
}

}  // namespace

ChartEngine::ChartEngine(Shell& own_shell, const RenderSettings& given)
    : Engine(paid_by(own_shell), {.source_bytes = kMaxChartBytes, .produced_bytes = kMaxRenderedBytes}),
      shell(own_shell),
      settings(given) {
  rejects_fields_of_null = true;
}

const Function* ChartEngine::find_function(std::string_view name) const {
  static const auto kByName = [] {
    std::map<std::string, const Function*, std::less<>> all;
    for (const auto unsimulated : split(kUnsimulatedFunctions, ' ')) all[std::string(unsimulated)] = &kUnsimulated;
    for (const auto table : {text_functions(), data_functions(), std::span<const Function>(kChartFunctions)}) {
      for (const Function& function : table) all[std::string(function.name)] = &function;
    }
    for (const auto base : split(kFunctionsWithMust, ' '))
      all[concatenated({"must", base})] = all.at(to_lower(base.substr(0, 1)).append(base.substr(1)));
    for (const char* of_kubectl : {"exists", "base64decode"}) all[of_kubectl] = nullptr;
    return all;
  }();
  const auto found = kByName.find(name);
  return found == kByName.end() ? Engine::find_function(name) : found->second;
}

}  // namespace kubeloop::kubelet_sim::helm
