// The command line of Argo CD, as far as its pods need it to start: it makes the password of its Redis, and runs Dex.
#include "features/toolbox/kubectl/api_session.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/http/url.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

int play_argocd(Shell& shell, const Words& line) {
  if (has_word(line, "rundex")) return run_unknown_server(shell);
  if (!has_word(line, "redis-initial-password")) return play_program(shell, line);
  const auto refusal = kubectl::refusal_of([&] {
    kubectl::ApiSession session(shell, kubectl::Flags({line[0]}, kubectl::ApiSession::kFlags));
    const std::string secrets = "/api/v1/namespaces/" + http::url_encode(session.own_namespace) + "/secrets";
    if (!session.find(secrets + "/argocd-redis").is_null()) return;
    kubectl::Json secret{{"apiVersion", "v1"}, {"kind", "Secret"}};
    secret["metadata"]["name"] = "argocd-redis";
    secret["data"]["auth"] =
        crypto::base64_encode(shell.container().rng.word(16, "0123456789abcdefghijklmnopqrstuvwxyz"));
    session.write("POST", secrets, secret);
  });
  if (refusal) return shell.fail(refusal->text);
  shell.print("Argo CD Redis secret state confirmed: secret name argocd-redis.\n");
  return 0;
}

}  // namespace kubeloop::kubelet_sim
