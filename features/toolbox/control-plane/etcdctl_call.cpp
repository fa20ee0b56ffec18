// Reads the flags and variables of etcdctl and etcdutl, connects as they say, and prints tables.
#include "features/toolbox/control-plane/etcdctl_call.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/api/flags/given_flags.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::etcdctl {
namespace {

// Those of all its commands. Each has a variable.
constexpr std::string_view kEtcdctlFlags =
    "cacert cert command-timeout debug dial-timeout endpoints hex insecure-discovery insecure-skip-tls-verify "
    "insecure-transport keepalive-time keepalive-timeout key write-out";
constexpr std::string_view kSwitches =
    "cluster count-only debug from-key help hex insecure-discovery insecure-skip-tls-verify insecure-transport "
    "keys-only mark-compacted prefix print-value-only skip-hash-check version";
constexpr std::size_t kMaxEndpoints = 100;

bool is_flag_among(std::string_view names, std::string_view name) {
  return !name.empty() && std::ranges::count(split(names, ' '), name) > 0;
}

std::string set_flag(Call& call, const std::string& name, std::string value) {
  auto invalid = fmt::format(R"(invalid argument "{}" for "--{}" flag)", value, name);
  if (is_flag_among(kSwitches, name)) {
    const auto is_on = api::parse_go_bool(value);
    if (!is_on) return invalid;
    value = *is_on ? "true" : "false";
  }
  if (name.ends_with("-timeout") && !parse_go_duration(value)) return invalid;
  const bool is_number = !value.empty() && value.size() < 19 && std::ranges::all_of(value, is_digit);
  if (is_flag_among("bump-revision limit rev", name) && !is_number) return invalid;
  if (is_flag_among("cacert cert key", name) && value.empty()) return "empty string is passed to --" + name + " option";
  if (name == "endpoints" && call.flags.contains(name)) value = call.flags[name] + "," + value;
  if (name == "endpoints" && split(value, ',').size() > kMaxEndpoints) return "kubeloop: more than 100 endpoints";
  call.flags[name] = std::move(value);
  return "";
}

std::string read_etcdctl_variables(Call& call) {
  for (const auto flag : split(kEtcdctlFlags, ' ')) {
    std::string name = "ETCDCTL_";
    for (const char c : flag) name += c == '-' ? '_' : static_cast<char>(c - 'a' + 'A');
    const auto& variables = call.shell.scope().variables;
    const auto found = variables.find(name);
    if (found == variables.end() || !found->second.is_exported || found->second.value.empty()) continue;
    if (call.flags.contains(flag))
      return fmt::format("conflicting environment variable {} is shadowed by the flag --{}; unset one", name, flag);
    if (auto problem = set_flag(call, std::string(flag), found->second.value); !problem.empty()) return problem;
  }
  return "";
}

std::uint64_t id_of_text(std::string_view text) {
  std::uint64_t id = 0;
  for (const char byte : crypto::sha256(text).substr(0, sizeof id)) id = id << 8U | static_cast<unsigned char>(byte);
  return id;
}

}  // namespace

std::string read_line(Call& call, const Words& line) {
  bool has_only_operands = false;
  for (std::size_t i = 1; i < line.size(); ++i) {
    std::string word = line[i];
    if (has_only_operands || word.size() < 2 || word[0] != '-') {
      call.operands.push_back(std::move(word));
      continue;
    }
    has_only_operands = word == "--";
    if (has_only_operands) continue;
    if (word == "-h") word = "--help";
    if (word.starts_with("-w")) word.replace(0, 2, word.size() == 2 || word[2] == '=' ? "--write-out" : "--write-out=");
    if (word[1] != '-') return fmt::format("unknown shorthand flag: '{}' in {}", word[1], word);
    const auto equals = word.find('=');
    const std::string name = word.substr(0, equals).substr(2);
    std::string value = equals == std::string::npos ? "true" : word.substr(equals + 1);
    if (equals == std::string::npos && !is_flag_among(kSwitches, name)) {
      if (++i == line.size()) return "flag needs an argument: " + word;
      value = line[i];
    }
    if (auto problem = set_flag(call, name, std::move(value)); !problem.empty()) return problem;
  }
  return call.is_etcdutl ? "" : read_etcdctl_variables(call);
}

std::string check_flags(const Call& call, std::string_view known) {
  for (const auto& [name, value] : call.flags) {
    const bool is_global = call.is_etcdutl ? name == "write-out" : is_flag_among(kEtcdctlFlags, name);
    if (!is_global && !is_flag_among(known, name)) return "unknown flag: --" + name;
  }
  return is_flag_among("fields json protobuf simple table", call.format()) ? "" : "unsupported output format";
}

std::string Call::value(std::string_view flag, std::string otherwise) const {
  const auto found = flags.find(flag);
  if (found == flags.end()) return otherwise;
  return found->second;
}

int Call::fail(std::string_view text, int code) const {
  return shell.fail(fmt::format("Error: {}", text), code);
}

int Call::refuse_format() const {
  return fail(fmt::format("kubeloop: the output format {} is not simulated for this command", format()), kBadFeature);
}

Words Call::endpoints() const {
  const std::string list = value("endpoints", "127.0.0.1:2379");
  Words all;
  for (const auto endpoint : split(list, ',')) all.emplace_back(endpoint);
  return all;
}

std::expected<EtcdMember, std::string> Call::dial(const std::string& endpoint) const {
  const EtcdClientFiles files{value("cacert"), value("cert"), value("key"), is_on("insecure-skip-tls-verify")};
  return dial_etcd(shell, endpoint, files);
}

void Call::time_out(const std::string& endpoint, const std::string& error) const {
  shell.process().sleep(std::clamp(parse_go_duration(value("command-timeout")).value_or(5s), Duration(), kLongestRun));
  const auto cause = "rpc error: code = DeadlineExceeded desc = latest balancer error: last connection error: " + error;
  shell.write(2,
              fmt::format(R"({{"level":"warn","ts":"{}","logger":"etcd-client",)"
                          R"("msg":"retrying of unary invoker failed","target":{},"error":{}}})"
                          "\n",
                          api::format_micro_time(shell.process().wall()), json_string(endpoint), json_string(cause)));
}

std::expected<EtcdMember, int> Call::connect() const {
  const Words all = endpoints();
  std::string error;
  for (const auto& endpoint : all) {
    auto member = dial(endpoint);
    if (member) return std::move(*member);
    error = member.error();
  }
  time_out(all.back(), error);
  return std::unexpected(fail(kDeadline));
}

void Call::print_rows(const std::vector<Words>& rows) const {
  if (format() != "table") {
    for (std::size_t i = 1; i < rows.size(); ++i) shell.print(fmt::format("{}\n", fmt::join(rows[i], ", ")));
    return;
  }
  std::vector<std::size_t> widths(rows.front().size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string rule = "+";
  for (const auto width : widths) rule += std::string(width + 2, '-') + "+";
  std::string text = rule + "\n";
  for (const auto& row : rows) {
    const bool is_heading = &row == &rows.front();
    for (std::size_t i = 0; i < row.size(); ++i)
      text += is_heading ? fmt::format("| {:^{}} ", row[i], widths[i]) : fmt::format("| {:>{}} ", row[i], widths[i]);
    text += is_heading ? "|\n" + rule + "\n" : "|\n";
  }
  shell.print(text + rule + "\n");
}

std::uint64_t member_id(const EtcdMember& member) {
  return id_of_text(member.name + " " + member.peer_urls);
}

std::string json_header(const Call& call, const EtcdMember& member, std::uint64_t revision) {
  const auto members = etcd_members(call.shell, member.store);
  const auto cluster = id_of_text(members.empty() ? member.peer_urls : members.front().peer_urls);
  return fmt::format(R"({{"cluster_id":{},"member_id":{},{}"raft_term":{}}})", cluster, member_id(member),
                     revision == 0 ? "" : fmt::format(R"("revision":{},)", revision), kRaftTerm);
}

std::string json_string(const std::string& text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string size_text(std::uint64_t bytes) {
  if (bytes < 1000) return fmt::format("{} B", bytes);
  double size = static_cast<double>(bytes) / 1000;
  std::string_view units = "kMG";
  for (; size >= 1000 && units.size() > 1; units.remove_prefix(1)) size /= 1000;
  return fmt::format("{:.{}f} {}B", size, size < 10 ? 1 : 0, units.front());
}

std::vector<std::uint64_t> numbers_in(std::string_view line, std::size_t count) {
  std::vector<std::uint64_t> numbers;
  for (const auto word : split(line, ' ')) numbers.push_back(leading_number<std::uint64_t>(word));
  numbers.resize(std::max(numbers.size(), count));
  return numbers;
}

}  // namespace kubeloop::kubelet_sim::etcdctl
