// Reads openssl's options, files and configuration, and writes its results.
#include "features/toolbox/kubeadm/openssl_run.hpp"

#include <fmt/format.h>

#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::size_t kMaxOpensslInputBytes = 1 << 20, kMaxOpensslWords = 200, kMaxSectionEntries = 200;
// OpenSSL computes on the event loop. Each run is charged about ten times that, so that a loop leaves time for others.
constexpr Duration kOpensslCost = 20ms, kRsaKeyPause = 500ms, kLongRsaKeyPause = 5s;

}  // namespace

OpensslRun::OpensslRun(Shell& in, const Words& line, std::string_view known) : shell(in) {
  if (line.size() > kMaxOpensslWords) give_up("kubeloop: the command line has too many words");
  const auto names = split(known, ' ');
  for (std::size_t i = 2; i < line.size(); ++i) {
    const std::string& word = line[i];
    if (word.size() < 2 || word[0] != '-') {
      operands.push_back(word);
      continue;
    }
    const auto equals = word.find('=');
    const std::string name = word.substr(0, equals).substr(word[1] == '-' ? 2 : 1);
    const bool takes_value = std::ranges::count(names, name + "=") > 0;
    if (!takes_value && std::ranges::count(names, name) == 0) {
      give_up(
          fmt::format("{0}: the option -{1} is unknown or not simulated\n{0}: These are: {2}", line[1], name, known));
    }
    if (takes_value && equals == std::string::npos && i + 1 == line.size())
      give_up(fmt::format("{}: Option -{} needs a value", line[1], name));
    options.emplace_back(name, !takes_value ? "" : equals != std::string::npos ? word.substr(equals + 1) : line[++i]);
  }
  shell.process().work(kOpensslCost);
}

bool OpensslRun::has(std::string_view name) const {
  return std::ranges::any_of(options, [&](const auto& option) { return option.first == name; });
}

std::string OpensslRun::value(std::string_view name, std::string otherwise) const {
  for (const auto& [given, text] : options) {
    if (given == name) otherwise = text;
  }
  return otherwise;
}

std::int64_t OpensslRun::number(std::string_view name, std::int64_t otherwise) const {
  if (!has(name)) return otherwise;
  const std::string text = value(name);
  const auto parsed = parse_number<std::int64_t>(text);
  if (!parsed) give_up(fmt::format("Can't parse {:?} as a number", text));
  return *parsed;
}

std::string OpensslRun::read(const std::string& path) const {
  const auto stream = path.empty() || path == "-" ? FileResult<StreamPointer>(shell.input()) : shell.open(path);
  if (!stream) give_up(fmt::format("Can't open {:?} for reading, {}", path, stream.error()));
  std::string text = shell.read_exactly(**stream, kMaxOpensslInputBytes + 1);
  if (text.size() > kMaxOpensslInputBytes) give_up("kubeloop: openssl reads at most 1 MiB");
  shell.scan(text.size() * 10);
  return text;
}

std::string OpensslRun::read_pem(std::string_view type) const {
  std::string text = read(value("in"));
  if (to_lower(value("inform")) != "der") return text;
  return fmt::format("-----BEGIN {0}-----\n{1}-----END {0}-----\n", type, base64_lines(text));
}

void OpensslRun::put_pem(const std::string& pem) {
  if (to_lower(value("outform")) != "der") return put(pem);
  const auto body = pem.find('\n') + 1;
  put(crypto::base64_decode(pem.substr(body, pem.find("-----END") - body)).value_or(""));
}

void OpensslRun::write(const std::string& path, std::string_view text, int mode) const {
  if (path.empty() || path == "-") return shell.print(text);
  const bool is_new = !shell.find_file(path);
  if (!shell.write_file(path, text)) give_up(fmt::format("Can't open {:?} for writing", path));
  if (const auto file = shell.find_file(path); file && is_new) file->mode &= mode;
}

void OpensslRun::need_randomness() const {
  if (crypto::is_randomness_seeded()) return;
  const Kernel& kernel = shell.container().kernel;
  const bool has_keys = kernel.control_plane != nullptr && kernel.control_plane->plan.has_keys();
  if (!has_keys && dynamic_cast<const RealClock*>(&kernel.clock) == nullptr)
    give_up("kubeloop: this needs random numbers of the system, which virtual time does not have");
}

std::string OpensslRun::make_key(const std::string& kind, std::int64_t bits) const {
  need_randomness();
  const int size = static_cast<int>(std::clamp<std::int64_t>(bits, 0, crypto::kMostRsaBits + 1));
  std::string key = value_or_give_up(crypto::make_private_key(kind, size));
  if (kind == "RSA") shell.process().sleep(size > 2048 ? kLongRsaKeyPause : kRsaKeyPause);
  return key;
}

OpensslConfiguration::OpensslConfiguration(std::string_view text) {
  std::string section;
  for (const auto whole : split(text, '\n')) {
    const std::string line(trim(whole.substr(0, whole.find('#'))));
    const auto equals = line.find('=');
    if (line.starts_with('[')) {
      section = trim(line.substr(1, line.find(']') - 1));
      sections_[section];
    } else if (equals != std::string::npos) {
      if (sections_[section].size() == kMaxSectionEntries) give_up("kubeloop: a section has more than 200 entries");
      sections_[section].emplace_back(trim(line.substr(0, equals)), trim(line.substr(equals + 1)));
    }
  }
}

std::string OpensslConfiguration::value(const std::string& section, std::string_view name) const {
  if (!sections_.contains(section)) return "";
  for (const auto& [key, text] : sections_.at(section)) {
    if (key == name) return text;
  }
  return "";
}

crypto::Attributes OpensslConfiguration::entries(const std::string& section) const {
  const auto entries_of = [&](const std::string& name) -> const crypto::Attributes& {
    if (!sections_.contains(name)) give_up(fmt::format("Error: the configuration has no section {:?}", name));
    return sections_.at(name);
  };
  crypto::Attributes all = entries_of(section);
  for (auto& [key, text] : all) {
    if (key != "subjectAltName" || !text.starts_with('@')) continue;
    std::string names;
    for (const auto& [kind, host] : entries_of(text.substr(1)))
      names += fmt::format("{}{}:{}", names.empty() ? "" : ",", kind.substr(0, kind.find('.')), host);
    text = names;
  }
  return all;
}

std::string base64_lines(std::string_view bytes) {
  constexpr std::size_t kBytesInLine = 48;
  std::string text;
  for (std::size_t at = 0; at < bytes.size(); at += kBytesInLine)
    text += crypto::base64_encode(bytes.substr(at, kBytesInLine)) + "\n";
  return text;
}

}  // namespace kubeloop::kubelet_sim::kubeadm
