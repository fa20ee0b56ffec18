// Joins the addresses that the diagnosis finds in settings with the operands of the usual network clients.
#include "features/manifests/provided/service_addresses.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "scenario-runner/diagnosis/addresses.hpp"
#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using diagnosis::WrittenAddress;
using nlohmann::json;

// The first operand of these programs is a host, and that of the next ones follows -h or --host.
constexpr std::string_view kHostClients = "nc ncat netcat nslookup dig ping telnet getent curl wget";
constexpr std::string_view kDatabaseClients = "pg_isready psql mysql mysqladmin mariadb mariadb-admin redis-cli";
// NAME.LABEL is taken for a Service in the namespace LABEL, unless LABEL is as short as most domains, or one of these.
constexpr std::string_view kLongDomains =
    "arpa cloud corp home info internal link local localdomain localhost network online site space tech";

bool is_one_of_words(std::string_view list, std::string_view word) {
  return std::ranges::count(split(list, ' '), word) > 0;
}

// `words` are one command of a script.
std::optional<WrittenAddress> address_in_command(const std::vector<std::string_view>& words) {
  const auto names = [](std::string_view list) {
    return [list](std::string_view word) { return is_one_of_words(list, word.substr(word.rfind('/') + 1)); };
  };
  auto word = std::ranges::find_if(words, names(kDatabaseClients));
  if (word != words.end()) {
    word = std::find_if(word, words.end(), names("-h --host"));
  } else {
    word = std::ranges::find_if(words, names(kHostClients));
  }
  if (word == words.end()) return std::nullopt;
  const auto operand = std::find_if(word + 1, words.end(), [](std::string_view next) {
    return !next.starts_with('-') && !is_digit(next.front()) && next != "hosts";
  });
  if (operand == words.end()) return std::nullopt;
  // The namespace is often read from a file: db.$(cat ...).svc
  const std::string_view host = operand->substr(0, std::min(operand->find(".$"), operand->find_first_of(":/")));
  if (!diagnosis::is_remote_host_name(host) || operand->contains("://")) return std::nullopt;
  const std::string_view port = operand + 1 == words.end() ? "" : operand[1];
  return WrittenAddress{std::string(host), parse_number<std::uint16_t>(port).value_or(0), true};
}

std::vector<WrittenAddress> addresses_in_script(std::string script) {
  std::vector<WrittenAddress> found;
  std::ranges::replace_if(script, [](char c) { return std::string_view(";&|>\n").contains(c); }, '\n');
  std::ranges::replace_if(script, [](char c) { return std::string_view("\t\"'`=()").contains(c); }, ' ');
  for (const std::string_view command : split(script, '\n')) {
    auto words = split(command, ' ');
    std::erase(words, "");
    if (words.empty() || words.front().starts_with('#') || is_one_of_words("echo printf apk apt apt-get", words[0]))
      continue;
    if (auto address = address_in_command(words)) found.push_back(std::move(*address));
    const std::string socket = diagnosis::text_after(command, "/dev/tcp/", "/");
    if (diagnosis::is_remote_host_name(socket)) found.push_back({socket, 0, true});
  }
  return found;
}

std::vector<WrittenAddress> addresses_in_container(const diagnosis::PodCase& pod, const Part& container) {
  std::string script;
  for (const char* list : {"command", "args"}) {
    for (const Part& word : container[list].items()) script += word.text() + " ";
  }
  std::vector<WrittenAddress> found = addresses_in_script(script);
  for (const diagnosis::Setting& setting : diagnosis::settings_of(pod, container)) {
    const auto is_expanded = [&](const char* sign) { return script.contains(sign + setting.name); };
    const bool is_in_script = !setting.name.empty() && (is_expanded("$") || is_expanded("${") || is_expanded("$("));
    for (WrittenAddress& address : diagnosis::addresses_in(setting.name, setting.value.text(), setting.is_file)) {
      if (address.is_certain || is_in_script) found.push_back(std::move(address));
    }
    if (setting.name.ends_with(".sh"))
      std::ranges::move(addresses_in_script(setting.value.text()), std::back_inserter(found));
  }
  return found;
}

}  // namespace

ServiceAddresses::ServiceAddresses(const std::vector<json>& manifests)
    : manifests_(manifests), evidence_(WallTime(), {}, {}, false) {
  for (const json& manifest : manifests) namespaces_.insert(Part(manifest).space());
}

std::optional<ServiceAddress> ServiceAddresses::service_at(std::string_view host, int port,
                                                           const std::string& own_namespace) const {
  constexpr std::size_t kUsualDomainLetters = 3;
  const bool is_qualified = diagnosis::has_service_domain(host);
  const auto labels = split(is_qualified ? host.substr(0, host.rfind(".svc")) : host, '.');
  const std::string last(labels.back());
  if (labels.size() == 1) return ServiceAddress{own_namespace, last, port};
  const bool may_be_namespace =
      labels.size() == 2 && last.size() > kUsualDomainLetters && !is_one_of_words(kLongDomains, last);
  if (!is_qualified && !namespaces_.contains(last) && !may_be_namespace) return std::nullopt;
  // POD.SERVICE is the address of one pod of a StatefulSet.
  const auto is_it = [&](const json& manifest) {
    return Part(manifest).kind() == "Service" && Part(manifest).name() == last;
  };
  if (!is_qualified && !namespaces_.contains(last) && std::ranges::any_of(manifests_, is_it)) return std::nullopt;
  return ServiceAddress{last, std::string(labels[labels.size() - 2]), port};
}

std::vector<ServiceAddress> ServiceAddresses::in_pod(const Part& spec) {
  const ListStored list_config_maps = [this](const std::string& plural, const std::string& space) {
    json listed = json::array();
    for (const json& manifest : manifests_) {
      if (plural == "configmaps" && Part(manifest).kind() == "ConfigMap" && Part(manifest).space() == space)
        listed.push_back(manifest);
    }
    return listed;
  };
  std::set<std::string> aliases;
  for (const Part& entry : spec["hostAliases"].items()) {
    for (const Part& name : entry["hostnames"].items()) aliases.insert(name.text());
  }
  std::vector<ServiceAddress> services;
  for (const Part& container : diagnosis::container_parts(spec)) {
    auto addresses = addresses_in_container({evidence_, spec}, container);
    while (!evidence_.is_complete()) {
      evidence_.fill(list_config_maps);
      addresses = addresses_in_container({evidence_, spec}, container);
    }
    for (const WrittenAddress& address : addresses) {
      auto service = service_at(address.host, address.port, spec.space());
      if (service && !aliases.contains(address.host)) services.push_back(std::move(*service));
    }
  }
  return services;
}

}  // namespace kubeloop::simulator
