// `kubeadm certs` and `kubeadm kubeconfig`, the certificates that init and join make, and how control-plane nodes share
// their authorities.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubeadm/commands.hpp"
#include "features/toolbox/kubeadm/objects.hpp"
#include "libs/base/crypto/aes.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::string_view kKeyDigits = "0123456789abcdef";
constexpr std::size_t kCertificateKeyDigits = 64;
// Below the folder of certificates. In the Secret, a slash is a dash.
constexpr std::array<const char*, 8> kSharedFiles = {
    "ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "etcd/ca.crt", "etcd/ca.key", "sa.key", "sa.pub"};

std::string secret_key_of(std::string file) {
  std::ranges::replace(file, '/', '-');
  return file;
}

crypto::AesKey certificate_key_from(const std::string& digits) {
  if (digits.size() != kCertificateKeyDigits || digits.find_first_not_of(kKeyDigits) != std::string::npos)
    give_up("certificateKey: Invalid value: it must be an AES key of 32 bytes in hexadecimal digits");
  crypto::AesKey key;
  for (std::size_t i = 0; i < digits.size(); i += 2)
    key.bytes += static_cast<char>(kKeyDigits.find(digits[i]) * 16 + kKeyDigits.find(digits[i + 1]));
  return key;
}

std::vector<CertificateKind> kinds_by_name(bool are_authorities) {
  std::vector<CertificateKind> kinds;
  for (const auto& kind : certificate_kinds()) {
    if (kind.is_authority() == are_authorities) kinds.push_back(kind);
  }
  std::ranges::sort(kinds, {}, &CertificateKind::name);
  return kinds;
}

// Its authority's key is not on the node.
bool is_managed_elsewhere(const KubeadmRun& run, const CertificateKind& kind) {
  const auto* authority = kind.is_authority() ? &kind : find_certificate_kind(kind.authority);
  return !run.disk.has(fmt::format("{}/{}.key", run.configuration.pki_folder(), authority->file));
}

Words expiration_row(const KubeadmRun& run, const CertificateKind& kind) {
  const auto pem = run.pki.certificate(kind);
  if (!pem) {
    Words row(kind.is_authority() ? 4 : 5);
    row[0] = fmt::format("!MISSING! {}", kind.name);
    return row;
  }
  const auto facts = value_or_give_up(crypto::read_certificate(*pem), run.pki.path(kind) + ": ");
  Words row = {std::string(kind.name), node_time_text(facts.not_after, "%b %d, %Y %H:%M UTC"),
               short_duration(facts.not_after - run.disk.now)};
  if (!kind.is_authority()) row.emplace_back(kind.authority);
  row.emplace_back(is_managed_elsewhere(run, kind) ? "yes" : "no");
  return row;
}

// Why a certificate that exists cannot be kept; "" if it can.
std::string flaw_of(const KubeadmRun& run, const CertificateKind& kind, const std::string& pem) {
  if (!run.plan.has_keys()) return "";
  const auto* authority = kind.is_authority() ? &kind : find_certificate_kind(kind.authority);
  const std::string ca_pem = run.disk.read(run.pki.path(*authority));
  const std::string host = kind.name == "apiserver" ? run.configuration.address : "";
  if (auto error = crypto::verification_error(pem, ca_pem, run.disk.now, host); !error.empty()) return error;
  if (kind.is_kubeconfig() || kind.is_authority()) return "";
  const auto key = run.disk.find(fmt::format("{}/{}.key", run.configuration.pki_folder(), kind.file));
  return key && crypto::is_key_of(pem, *key) ? "" : "its key is missing, or belongs to another certificate";
}

}  // namespace

void ensure_certificate(KubeadmRun& run, const CertificateKind& kind) {
  if (const auto pem = run.pki.certificate(kind)) {
    if (const auto flaw = flaw_of(run, kind, *pem); !flaw.empty())
      give_up(fmt::format("{} exists already but is invalid: {}", run.pki.path(kind), flaw));
    if (kind.is_kubeconfig())
      return run.say(fmt::format("[kubeconfig] Using existing kubeconfig file: {:?}", run.pki.path(kind)));
    return run.say(fmt::format("[certs] Using existing {} certificate {}", kind.file,
                               kind.is_authority() ? "authority" : "and key on disk"));
  }
  run.pki.create(kind);
  if (kind.is_kubeconfig()) return run.say(fmt::format("[kubeconfig] Writing {:?} kubeconfig file", kind.name));
  run.say(fmt::format("[certs] Generating {:?} certificate and key", kind.file));
  const auto facts = crypto::read_certificate(run.disk.read(run.pki.path(kind)));
  if (!facts || facts->dns_names.empty()) return;
  run.say(fmt::format("[certs] {} serving cert is signed for DNS names [{}] and IPs [{}]", kind.file,
                      fmt::join(facts->dns_names, " "), fmt::join(facts->ip_addresses, " ")));
}

void check_expiration(KubeadmRun& run) {
  run.allow_operands(0);
  run.fetch_configuration_if_possible("check-expiration");
  std::vector<Words> rows = {
      {"CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"}};
  for (const auto& kind : kinds_by_name(false)) rows.push_back(expiration_row(run, kind));
  run.say(aligned_rows(rows));
  rows = {{"CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"}};
  for (const auto& kind : kinds_by_name(true)) rows.push_back(expiration_row(run, kind));
  run.shell.print(aligned_rows(rows));
}

void renew_certificates(KubeadmRun& run) {
  run.allow_operands(1);
  const std::string wanted = run.flags.operands.empty() ? "" : run.flags.operands[0];
  std::vector<CertificateKind> kinds = kinds_by_name(false);
  std::string names = "all";
  for (const auto& kind : kinds) names += fmt::format(", {}", kind.name);
  std::erase_if(kinds, [&](const CertificateKind& kind) { return wanted != "all" && kind.name != wanted; });
  if (kinds.empty()) give_up(fmt::format("invalid subcommand {:?}; it is one of: {}", wanted, names));
  run.fetch_configuration_if_possible("renew");
  for (const auto& kind : kinds) {
    if (!run.disk.has(run.pki.path(kind))) {
      run.say(fmt::format("MISSING! certificate {}", kind.purpose));
    } else if (is_managed_elsewhere(run, kind)) {
      run.say(fmt::format("Detected external {}, certificate {} can't be renewed", kind.authority, kind.purpose));
    } else {
      run.pki.renew(kind);
      run.say(fmt::format("certificate {} renewed", kind.purpose));
    }
  }
  if (wanted != "all") return;
  run.say(
      "\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler "
      "and etcd, so that they can use the new certificates.");
}

void generate_requests(KubeadmRun& run) {
  run.allow_operands(0);
  const std::string pki = run.configuration.pki_folder();
  run.say("generating keys and CSRs in " + pki);
  std::vector<CertificateKind> kubeconfigs;
  for (const auto& kind : certificate_kinds()) {
    if (kind.is_kubeconfig()) kubeconfigs.push_back(kind);
    if (kind.is_kubeconfig() || kind.is_authority()) continue;
    run.pki.create_request(kind, pki);
    run.say(fmt::format("  {}", kind.file));
  }
  const std::string folder = run.shell.absolute(run.flags.value("kubeconfig-dir", "/etc/kubernetes"));
  const std::string kubelet = "system:node:" + run.configuration.node;
  kubeconfigs.push_back({"kubelet.conf", "", "ca", kubelet, "system:nodes", "clientAuth", ""});
  run.say("generating keys and CSRs in " + folder);
  for (const auto& kind : kubeconfigs) {
    run.pki.create_request(kind, folder);
    run.say(fmt::format("  {}", kind.name));
  }
}

std::string random_certificate_key(const KubeadmRun& run) {
  return run.random_word(kCertificateKeyDigits, kKeyDigits);
}

void print_certificate_key(KubeadmRun& run) {
  run.say(random_certificate_key(run));
}

void print_user_kubeconfig(KubeadmRun& run) {
  run.allow_operands(0);
  const std::string user = run.flags.required("client-name");
  run.fetch_configuration_if_possible("");
  if (run.flags.has("validity-period"))
    run.configuration.cluster["certificateValidityPeriod"] = run.flags.value("validity-period");
  run.shell.print(run.pki.kubeconfig_of(user, run.flags.all("org"), run.configuration.endpoint()));
}

void upload_certificates(KubeadmRun& run, ApiSession& api, const std::string& key) {
  if (!run.plan.has_keys()) give_up("kubeloop: virtual time has no keys that could be uploaded");
  const crypto::AesKey cipher = certificate_key_from(key);
  Json secret = {{"apiVersion", "v1"}, {"kind", "Secret"}};
  for (const char* file : kSharedFiles) {
    const std::string text = run.disk.read(run.configuration.pki_folder() + "/" + file);
    secret["data"][secret_key_of(file)] = crypto::base64_encode(cipher.encrypt(text, "").value_or(""));
  }
  BootstrapToken owner(random_token(run));
  owner.lifetime = 2h;
  owner.description = "Proxy for managing TTL for the kubeadm-certs secret";
  owner.usages = owner.groups = Words();
  const Json stored = store_token(run, api, owner);
  secret["metadata"] = {{"name", "kubeadm-certs"}, {"namespace", "kube-system"}};
  secret["metadata"]["ownerReferences"][0] = {{"apiVersion", "v1"},
                                              {"kind", "Secret"},
                                              {"name", text_at(stored, "metadata.name")},
                                              {"uid", text_at(stored, "metadata.uid")}};
  auto objects = rights_of_joining_nodes("kubeadm:kubeadm-certs", "secrets", "kubeadm-certs");
  objects.push_back(secret);
  create_or_update(api, objects);
}

void download_certificates(KubeadmRun& run, ApiSession& api, const std::string& key) {
  const crypto::AesKey cipher = certificate_key_from(key);
  Json secret;
  const auto refusal = kubectl::refusal_of([&] { secret = api.get(std::string(kSystemSecrets) + "/kubeadm-certs"); });
  if (refusal) {
    give_up(
        fmt::format("error downloading certs: {}. The Secret might have expired; `kubeadm init phase upload-certs "
                    "--upload-certs` on a control-plane node makes a new one",
                    refusal->message));
  }
  for (const char* file : kSharedFiles) {
    const auto sealed = crypto::base64_decode(json_at(secret, "data").value(secret_key_of(file), ""));
    const auto text = cipher.decrypt(sealed.value_or(""), "");
    if (!text) give_up("error decoding secret data with provided key: cipher: message authentication failed");
    run.disk.write(run.configuration.pki_folder() + "/" + file, *text,
                   std::string_view(file).ends_with(".crt") ? 0644 : 0600);
  }
}

}  // namespace kubeloop::kubelet_sim::kubeadm
