// `openssl x509`, `req` and `verify`: show, request, sign and check certificates.
#include <fmt/format.h>

#include "features/toolbox/kubeadm/openssl_run.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/describing.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::int64_t kMostValidDays = 73'000;

// What `req` asks for without -subj: the field, the question and the default.
constexpr std::array<std::array<const char*, 3>, 7> kSubjectQuestions = {{
    {"C", "Country Name (2 letter code)", "AU"},
    {"ST", "State or Province Name (full name)", "Some-State"},
    {"L", "Locality Name (eg, city)", ""},
    {"O", "Organization Name (eg, company)", "Internet Widgits Pty Ltd"},
    {"OU", "Organizational Unit Name (eg, section)", ""},
    {"CN", "Common Name (e.g. server FQDN or YOUR name)", ""},
    {"emailAddress", "Email Address", ""},
}};

std::pair<std::string, std::string> split_at_equals(std::string_view text) {
  const auto equals = text.find('=');
  if (equals == std::string_view::npos) give_up(fmt::format("Missing '=' after {:?}", text));
  std::string name(text.substr(0, equals));
  std::erase(name, ' ');
  return {name, std::string(text.substr(equals + 1))};
}

crypto::Attributes subject_in(const std::string& text) {
  if (!text.starts_with('/'))
    give_up("req: subject name is expected to be in the format /type0=value0/type1=value1/type2=...");
  crypto::Attributes subject;
  for (const auto part : split(text, '/')) {
    if (!part.empty() && !part.ends_with('=')) subject.push_back(split_at_equals(part));
  }
  return subject;
}

crypto::Attributes asked_subject(Shell& shell) {
  crypto::Attributes subject;
  for (const auto& [field, question, usual] : kSubjectQuestions) {
    shell.write(2, fmt::format("{} [{}]:", question, usual));
    const auto line = shell.read_line();
    if (!line) give_up("\nError making certificate request: the input has ended; -subj gives the subject");
    const std::string typed = line->substr(0, line->find_first_of("\r\n")), answer = typed.empty() ? usual : typed;
    if (!answer.empty() && answer != ".") subject.emplace_back(field, answer);
  }
  return subject;
}

// "20260131120000Z", also with two digits for the year, or "today".
WallTime time_in_option(const OpensslRun& run, const char* name, WallTime otherwise) {
  if (!run.has(name)) return otherwise;
  std::string text = run.value(name);
  if (text == "today") return run.shell.process().wall();
  if (text.size() == 13) text.insert(0, "20");
  const auto part = [&](std::size_t at) { return text.substr(at, 2); };
  const bool is_in_range = text.size() == 15 && text >= "1970" && text < "2255";
  const auto time = is_in_range ? api::parse_time(fmt::format("{}{}-{}-{}T{}:{}:{}", part(0), part(2), part(4), part(6),
                                                              part(8), part(10), text.substr(12)))
                                : std::nullopt;
  if (!time) give_up(fmt::format("-{}: {:?} is not of the form [CC]YYMMDDHHMMSSZ", name, run.value(name)));
  return *time;
}

// Where the authority keeps its last serial number; "" if it keeps none.
std::string serial_file_of(const OpensslRun& run) {
  if (!run.has("req") || !run.has("CA") || run.has("set_serial")) return "";
  const std::string authority = run.value("CA");
  const std::string path = run.value("CAserial", authority.substr(0, authority.rfind('.')) + ".srl");
  return run.has("CAcreateserial") || run.has("CAserial") || run.shell.find_file(path) ? path : "";
}

std::string next_serial(const OpensslRun& run, const std::string& path) {
  std::string digits = "0" + to_lower(trim(run.read(path)));
  auto last = digits.rbegin();
  for (; *last == 'f'; ++last) *last = '0';
  *last = *last == '9' ? 'a' : static_cast<char>(*last + 1);
  return "0x" + digits;
}

// By the authority of -CA, or else with `own_key`.
std::string signed_certificate(const OpensslRun& run, crypto::CertificateOrder order, const std::string& own_key) {
  for (const char* digest : {"md5", "sha1", "sha384", "sha512"}) {
    if (run.has(digest)) give_up(fmt::format("kubeloop: signing with -{} is not simulated", digest));
  }
  run.need_randomness();
  const WallTime now = run.shell.process().wall();
  const auto days = run.number("days", 30);
  if (days < -1 || days > kMostValidDays) give_up(fmt::format("-days must be between -1 and {}", kMostValidDays));
  order.not_before = time_in_option(run, "not_before", now);
  order.not_after = time_in_option(run, "not_after", now + days * 24h);
  const std::string serial_file = serial_file_of(run);
  order.serial = run.shell.find_file(serial_file) && !serial_file.empty() ? next_serial(run, serial_file)
                                                                          : run.value("set_serial");
  order.copies_extensions = run.value("copy_extensions").starts_with("copy");
  crypto::Credential issuer = {"", own_key};
  if (run.has("CA")) issuer = {run.read(run.value("CA")), run.read(run.value("CAkey", run.value("CA")))};
  if (run.has("CA") && issuer.certificate_pem.empty()) give_up("Could not read CA certificate from " + run.value("CA"));
  if (issuer.key_pem.empty()) give_up("We need a private key to sign with, use -key or -CAkey or -CA with private key");
  std::string pem = value_or_give_up(crypto::issue_certificate(order, issuer)).certificate_pem;
  if (!serial_file.empty()) {
    const std::string line = value_or_give_up(crypto::certificate_part(pem, "serial"));
    run.write(serial_file, line.substr(line.find('=') + 1), 0666);
  }
  return pem;
}

std::string certificate_for_request(const OpensslRun& run) {
  crypto::CertificateOrder order;
  order.request_pem = run.read_pem("CERTIFICATE REQUEST");
  const std::string subject = value_or_give_up(crypto::request_part(order.request_pem, "subject"));
  if (run.has("extfile")) {
    const OpensslConfiguration configuration(run.read(run.value("extfile")));
    order.extensions = configuration.entries(run.value("extensions", configuration.value("", "extensions")));
  }
  const std::string key_file = run.value("signkey", run.value("key"));
  std::string pem = signed_certificate(run, order, key_file.empty() ? "" : run.read(key_file));
  run.shell.write(2, "Certificate request self-signature ok\n" + subject);
  return pem;
}

// "O = "a, b", CN = c" becomes "CN=c,O=a\, b".
std::string in_rfc_2253(std::string_view name) {
  std::string result, entry;
  bool is_quoted = false, is_value = false;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const std::string_view rest = name.substr(i);
    if (!is_value && rest.starts_with(" = ")) {
      entry += '=';
      is_value = true;
      i += 2;
    } else if (!is_quoted && (rest.starts_with(", ") || rest.starts_with(" + "))) {
      const bool is_joined = rest.starts_with(" + ");
      result.insert(0, (is_joined ? "+" : ",") + std::exchange(entry, ""));
      is_value = false;
      i += is_joined ? 2 : 1;
    } else if (rest.starts_with('"')) {
      is_quoted = !is_quoted;
    } else if (rest.starts_with('\\')) {
      entry += rest.substr(0, 2);
      ++i;
    } else {
      const bool is_at_edge = (entry.ends_with('=') && name[i] == '#') ||
                              (name[i] == ' ' && (entry.ends_with('=') || rest.starts_with(" \"")));
      if (is_quoted && (is_at_edge || std::string_view(",+<>;").contains(name[i]))) entry += '\\';
      entry += name[i];
    }
  }
  return entry + result;
}

// Gives a line "subject=NAME" or "issuer=NAME" the form of -nameopt. Other parts stay as they are.
std::string with_name_option(const OpensslRun& run, std::string_view part, const std::string& text) {
  const std::string form = to_lower(run.value("nameopt", "oneline"));
  if (form != "oneline" && form != "rfc2253") give_up("kubeloop: of -nameopt, only oneline and RFC2253 are simulated");
  if (form != "oneline" && part == "text") give_up("kubeloop: -nameopt is not simulated together with -text");
  if (form == "oneline" || (part != "subject" && part != "issuer")) return text;
  return fmt::format("{}={}\n", part, in_rfc_2253(trim(std::string_view(text).substr(part.size() + 1), "\n")));
}

// In the order of the options. Returns the exit code.
int show_certificate(OpensslRun& run, const std::string& pem) {
  const auto put_part = [&](std::string_view part, const std::string& detail = "") {
    run.put(with_name_option(run, part, value_or_give_up(crypto::certificate_part(pem, part, detail))));
  };
  std::string digest = "SHA1";
  for (const auto& [name, value] : run.options) {
    if (name.starts_with("sha") || name == "md5") digest = name;
  }
  for (const auto& [name, value] : run.options) {
    if (name == "dates") put_part("startdate");
    if (name == "dates") put_part("enddate");
    if (name == "fingerprint") put_part(name, digest);
    const auto plain = split("text subject issuer serial startdate enddate pubkey modulus hash ext", ' ');
    if (std::ranges::count(plain, name) > 0) put_part(name, value);
  }
  bool expires = false;
  if (run.has("checkend")) {
    const auto left = value_or_give_up(crypto::read_certificate(pem)).not_after - run.shell.process().wall();
    expires = left < 0s || left / 1s < run.number("checkend", 0);
    run.put(expires ? "Certificate will expire\n" : "Certificate will not expire\n");
  } else if (!run.has("noout")) {
    run.put_pem(value_or_give_up(crypto::certificate_part(pem, "")));
  }
  run.finish();
  return expires ? 1 : 0;
}

// That of -key, or a new one, which is then written to the file of -keyout.
std::string key_for_request(const OpensslRun& run, const OpensslConfiguration& configuration) {
  if (run.has("key")) return run.read(run.value("key"));
  if (!run.has("nodes") && !run.has("noenc") && configuration.value("req", "encrypt_key") != "no")
    give_up("kubeloop: keys with a pass phrase are not simulated; add -nodes");
  const std::string wanted = to_lower(run.value("newkey", "rsa")), curve = run.value("pkeyopt", ":P-256");
  const std::string kind = wanted.starts_with("rsa") ? "RSA"
                           : wanted == "ed25519"     ? "ED25519"
                           : wanted == "ec"          ? curve.substr(curve.find(':') + 1)
                                                     : wanted;
  if (run.has("pkeyopt") && !curve.starts_with("ec_paramgen_curve:"))
    give_up("kubeloop: -pkeyopt " + curve + " is not simulated; use -newkey rsa:BITS");
  const std::string bits = configuration.value("req", "default_bits");
  if (wanted == "rsa" && !bits.empty() && bits != "2048")
    give_up("kubeloop: default_bits is not simulated; add -newkey rsa:" + bits);
  std::string key = run.make_key(kind, wanted.contains(':') ? first_number(wanted) : 2048);
  run.write(run.value("keyout", "privkey.pem"), key, 0600);
  return key;
}

crypto::CertificateOrder order_of_request(const OpensslRun& run, bool is_certificate) {
  const OpensslConfiguration configuration(run.has("config") ? run.read(run.value("config")) : "");
  crypto::CertificateOrder order;
  order.key_pem = key_for_request(run, configuration);
  if (run.has("subj")) {
    order.subject = subject_in(run.value("subj"));
  } else if (configuration.value("req", "prompt") == "no") {
    order.subject = configuration.entries(configuration.value("req", "distinguished_name"));
  } else {
    order.subject = asked_subject(run.shell);
  }
  for (const auto& [name, value] : run.options) {
    if (name == "addext") order.extensions.push_back(split_at_equals(value));
  }
  const std::string usual = configuration.value("req", is_certificate ? "x509_extensions" : "req_extensions");
  const std::string section = run.value("extensions", run.value("reqexts", usual));
  if (run.has("config") && !section.empty()) {
    for (auto& entry : configuration.entries(section)) order.extensions.push_back(std::move(entry));
  } else if (!section.empty() && (section != "v3_ca" || !is_certificate)) {
    give_up("kubeloop: the section " + section + " of the default configuration is not simulated; add -config");
  } else if (is_certificate) {
    order.extensions.emplace_back("basicConstraints", "critical,CA:TRUE");
  }
  return order;
}

}  // namespace

int run_openssl_x509(OpensslRun& run) {
  if (run.has("req")) return show_certificate(run, certificate_for_request(run));
  if (run.has("CA") || run.has("signkey") || run.has("key"))
    give_up("kubeloop: only a request can be signed; add -req");
  const std::string pem = run.read_pem("CERTIFICATE");
  if (!crypto::read_certificate(pem))
    give_up(fmt::format("Could not read certificate from {}\nUnable to load certificate", run.value("in", "<stdin>")));
  return show_certificate(run, pem);
}

int run_openssl_req(OpensslRun& run) {
  if (run.has("x509") || run.has("CA")) {
    if (run.has("in")) give_up("kubeloop: `openssl x509 -req` signs an existing request");
    const auto order = order_of_request(run, true);
    return show_certificate(run, signed_certificate(run, order, order.key_pem));
  }
  const bool is_new = run.has("new") || run.has("newkey");
  if (is_new) run.need_randomness();
  if (!is_new && (run.has("subj") || run.has("addext")))
    give_up("kubeloop: changing a request is not simulated; add -new");
  const std::string pem = is_new ? value_or_give_up(crypto::make_request(order_of_request(run, false)))
                                 : run.read_pem("CERTIFICATE REQUEST");
  const std::string plain = value_or_give_up(crypto::request_part(pem, ""));
  if (run.has("verify")) run.shell.write(2, value_or_give_up(crypto::request_part(pem, "verify")));
  for (const char* part : {"pubkey", "text", "subject", "modulus"}) {
    if (run.has(part)) run.put(with_name_option(run, part, value_or_give_up(crypto::request_part(pem, part))));
  }
  if (!run.has("noout")) run.put_pem(plain);
  run.finish();
  return 0;
}

int run_openssl_verify(OpensslRun& run) {
  constexpr int kNotVerified = 2;
  const std::string authorities = run.has("CAfile") ? run.read(run.value("CAfile")) : "";
  const std::string others = run.has("untrusted") ? run.read(run.value("untrusted")) : "";
  const WallTime now = run.shell.process().wall();
  int code = 0;
  for (const auto& path : run.operands.empty() ? Words{"-"} : run.operands) {
    const std::string pem = run.read(path), name = path == "-" ? "stdin" : path;
    const auto facts =
        value_or_give_up(crypto::read_certificate(pem), "Could not read certificate from " + name + ": ");
    const std::string error = crypto::verification_error(pem + others, authorities, now);
    if (error.empty()) {
      run.shell.print(name + ": OK\n");
      continue;
    }
    const auto [number, reason] = error.contains(" is after ")    ? std::pair(10, "certificate has expired")
                                  : error.contains(" is before ") ? std::pair(9, "certificate is not yet valid")
                                  : facts.subject == facts.issuer
                                      ? std::pair(18, "self-signed certificate")
                                      : std::pair(20, "unable to get local issuer certificate");
    code = run.shell.fail(fmt::format("{}\nerror {} at 0 depth lookup: {}\nerror {}: verification failed",
                                      facts.subject, number, reason, name),
                          kNotVerified);
  }
  return code;
}

}  // namespace kubeloop::kubelet_sim::kubeadm
