// kube-webhook-certgen, which the charts of ingress-nginx and kube-prometheus-stack run in Jobs. `create` puts a new
// certificate into a Secret, and `patch` writes its authority into webhook configurations or an APIService.
#include <fmt/format.h>

#include "features/toolbox/kubectl/api_session.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/seeded_certificates.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace kubectl {
namespace {

constexpr std::string_view kCertgenFlags =
    "kubeconfig= log-level= log-format= namespace= secret-name= secret-type= ca-name= cert-name= key-name= host= "
    "webhook-name= apiservice-name= patch-validating patch-mutating patch-failure-policy=";

void certgen_log(Shell& shell, const std::string& level, const std::string& message) {
  shell.fail(json_text({{"level", level}, {"msg", message}, {"time", api::format_time(shell.process().wall())}}));
}

std::string certgen_secrets(const Flags& flags) {
  return "/api/v1/namespaces/" + http::url_encode(flags.required("namespace")) + "/secrets";
}

void certgen_create(Shell& shell, const Flags& flags, ApiSession& session) {
  constexpr Duration kSigningCost = 10ms;
  const std::string name = flags.required("secret-name"), hosts = flags.required("host");
  if (!session.find(certgen_secrets(flags) + "/" + http::url_encode(name)).is_null())
    return certgen_log(shell, "info", "secret already exists");
  certgen_log(shell, "info", "no secret found");
  certgen_log(shell, "info", "creating new secret");
  Words names, addresses;
  for (auto host : split(hosts, ',')) (api::parse_ip(host) ? addresses : names).emplace_back(host);
  shell.process().work(kSigningCost);
  const crypto::Validity validity(shell.process().wall() - 5min, std::chrono::years(100));
  const auto made = crypto::make_seeded_certificates(shell.container().rng, names, addresses, validity);
  if (!made) give_up(made.error().message());
  Json secret{{"apiVersion", "v1"}, {"kind", "Secret"}, {"type", flags.value("secret-type", "Opaque")}};
  secret["metadata"]["name"] = name;
  secret["data"][flags.value("ca-name", "ca")] = crypto::base64_encode(made->ca_pem);
  secret["data"][flags.value("cert-name", "cert")] = crypto::base64_encode(made->server.certificate_pem);
  secret["data"][flags.value("key-name", "key")] = crypto::base64_encode(made->server.key_pem);
  session.write("POST", certgen_secrets(flags), secret);
}

// It reads and updates, because the charts' roles allow no patch.
void certgen_patch(Shell& shell, const Flags& flags, ApiSession& session) {
  const std::string name = flags.required("secret-name"), policy = flags.value("patch-failure-policy");
  const std::string webhook = flags.value("webhook-name"), service = flags.value("apiservice-name");
  if (webhook.empty() && service.empty()) give_up("no objects to patch: set --webhook-name or --apiservice-name");
  if (!policy.empty() && policy != "Ignore" && policy != "Fail")
    give_up(fmt::format("patch-failure-policy {} is not valid", policy));
  const Json secret = session.get(certgen_secrets(flags) + "/" + http::url_encode(name));
  const Json& ca = api::member_of(json_at(secret, "data"), flags.value("ca-name", "ca"));
  if (ca.is_null()) give_up(fmt::format("the secret '{}' has no certificate authority", name));
  if (!service.empty()) {
    const auto path = "/apis/apiregistration.k8s.io/v1/apiservices/" + http::url_encode(service);
    Json object = session.get(path);
    object["spec"].update({{"caBundle", ca}, {"insecureSkipTLSVerify", false}});
    session.write("PUT", path, object);
    certgen_log(shell, "info", "patched APIService");
  }
  if (webhook.empty()) return;
  certgen_log(shell, "info",
              fmt::format("patching webhook configurations '{}' mutating={}, validating={}, failurePolicy={}", webhook,
                          flags.is_on("patch-mutating", true), flags.is_on("patch-validating", true), policy));
  for (const std::string kind : {"validating", "mutating"}) {
    if (!flags.is_on("patch-" + kind, true)) continue;
    const auto path = fmt::format("/apis/admissionregistration.k8s.io/v1/{}webhookconfigurations/{}", kind,
                                  http::url_encode(webhook));
    Json object = session.get(path);
    for (Json& hook : object["webhooks"]) {
      shell.use_memory(json_text(ca).size());
      hook["clientConfig"]["caBundle"] = ca;
      if (!policy.empty()) hook["failurePolicy"] = policy;
    }
    session.write("PUT", path, object);
  }
  certgen_log(shell, "info", "Patched hook(s)");
}

void run_certgen(Shell& shell, const Words& line) {
  const Flags flags(line, kCertgenFlags);
  const std::string verb = flags.operands.size() == 1 ? flags.operands[0] : "";
  if (verb != "create" && verb != "patch") give_up("kubeloop: of kube-webhook-certgen, create and patch are simulated");
  ApiSession session(shell, flags);
  verb == "create" ? certgen_create(shell, flags, session) : certgen_patch(shell, flags, session);
}

}  // namespace
}  // namespace kubectl

int play_webhook_certgen(Shell& shell, const Words& line) {
  const auto refusal = kubectl::refusal_of([&] { kubectl::run_certgen(shell, line); });
  if (refusal) kubectl::certgen_log(shell, "fatal", refusal->message);
  return refusal ? 1 : 0;
}

}  // namespace kubeloop::kubelet_sim
