// `kubeadm token`: bootstrap tokens, which are Secrets in kube-system, and the command with which a node joins.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubeadm/commands.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::string_view kTokenLetters = "0123456789abcdefghijklmnopqrstuvwxyz";
constexpr std::size_t kTokenIdLength = 6, kTokenSecretLength = 16;

bool is_token_part(std::string_view text, std::size_t length) {
  return text.size() == length && text.find_first_not_of(kTokenLetters) == std::string_view::npos;
}

// Unlike the other commands, these look where kubectl does first.
std::string token_kubeconfig(const KubeadmRun& run) {
  const std::string usual = kubectl::kubeconfig_paths(run.shell, run.flags).at(0);
  const bool is_usable = run.flags.has("kubeconfig") || run.shell.find_file(usual);
  return is_usable || !run.disk.has(kAdminKubeconfig) ? usual : kAdminKubeconfig;
}

Words listed_words(const std::string& list) {
  Words words;
  for (const auto word : split(list, ',')) words.emplace_back(word);
  std::erase(words, "");
  return words;
}

// As `kubeadm token list -o json` shows it.
Json token_in(const Json& secret) {
  const auto field = [&](const std::string& key) {
    return crypto::base64_decode(text_at(secret, "data." + key)).value_or("");
  };
  Json token = {{"apiVersion", "output.kubeadm.k8s.io/v1alpha3"}, {"kind", "BootstrapToken"}};
  token["token"] = field("token-id") + "." + field("token-secret");
  if (!field("description").empty()) token["description"] = field("description");
  if (!field("expiration").empty()) token["expires"] = field("expiration");
  if (!field("auth-extra-groups").empty()) token["groups"] = listed_words(field("auth-extra-groups"));
  for (const std::string usage : {"authentication", "signing"}) {
    if (field("usage-bootstrap-" + usage) == "true") token["usages"].push_back(usage);
  }
  return token;
}

Words token_row(const Json& token, WallTime now) {
  const auto joined = [&](const char* field) {
    return token.contains(field) ? fmt::format("{}", fmt::join(token[field].get<Words>(), ",")) : "<none>";
  };
  const auto expires = api::parse_time(text_at(token, "expires"));
  return {text_at(token, "token"),
          expires ? short_duration(*expires - now) : "<forever>",
          expires ? api::format_time(*expires) : "<never>",
          joined("usages"),
          token.value("description", "<none>"),
          joined("groups")};
}

}  // namespace

BootstrapToken::BootstrapToken(const std::string& text)
    : id(text.substr(0, text.find('.'))), secret(text.substr(text.find('.') + 1)) {
  if (!is_token_part(id, kTokenIdLength) || !is_token_part(secret, kTokenSecretLength))
    give_up(fmt::format(R"(the bootstrap token {:?} was not of the form "[a-z0-9]{{6}}.[a-z0-9]{{16}}")", text));
}

std::string random_token(const KubeadmRun& run) {
  return run.random_word(kTokenIdLength + kTokenSecretLength, kTokenLetters).insert(kTokenIdLength, ".");
}

Json store_token(const KubeadmRun& run, ApiSession& api, const BootstrapToken& token) {
  Json secret = {{"apiVersion", "v1"}, {"kind", "Secret"}, {"type", "bootstrap.kubernetes.io/token"}};
  secret["metadata"]["name"] = "bootstrap-token-" + token.id;
  Json& data = secret["stringData"];
  data = {{"token-id", token.id}, {"token-secret", token.secret}};
  if (token.lifetime > 0s) data["expiration"] = api::format_time(run.disk.now + token.lifetime);
  if (!token.description.empty()) data["description"] = token.description;
  if (!token.groups.empty()) data["auth-extra-groups"] = fmt::format("{}", fmt::join(token.groups, ","));
  for (const auto& group : token.groups) {
    if (!group.starts_with("system:bootstrappers:"))
      give_up(fmt::format("bootstrap group {:?} is invalid (must begin with system:bootstrappers:)", group));
  }
  for (const auto& usage : token.usages) {
    if (usage != "signing" && usage != "authentication") give_up("invalid bootstrap token usage string: " + usage);
    data["usage-bootstrap-" + usage] = "true";
  }
  if (!api.find(fmt::format("{}/bootstrap-token-{}", kSystemSecrets, token.id)).is_null())
    give_up(fmt::format("a token with id {:?} already exists", token.id));
  return api.write("POST", kSystemSecrets, secret);
}

std::string ca_hash(const std::string& ca_pem) {
  return "sha256:" + crypto::sha256_hex(crypto::public_key_der(ca_pem).value_or(ca_pem));
}

std::string join_command(const std::string& endpoint, const std::string& token, const std::string& ca_pem,
                         const std::string& certificate_key, std::string_view separator) {
  std::string text = fmt::format("kubeadm join {} --token {}{}--discovery-token-ca-cert-hash {}", endpoint, token,
                                 separator, ca_hash(ca_pem));
  if (!certificate_key.empty())
    text += fmt::format("{}--control-plane --certificate-key {}", separator, certificate_key);
  return text;
}

void create_token(KubeadmRun& run) {
  run.allow_operands(1);
  const auto& flags = run.flags;
  BootstrapToken token(flags.operands.empty() ? random_token(run) : flags.operands[0]);
  token.lifetime = flags.duration("ttl", token.lifetime);
  token.description = flags.value("description");
  if (flags.has("usages")) token.usages = listed_words(flags.value("usages"));
  if (flags.has("groups")) token.groups = listed_words(flags.value("groups"));
  if (flags.has("certificate-key") && !flags.is_on("print-join-command"))
    give_up("cannot use --certificate-key without --print-join-command");
  ApiSession api = run.session(token_kubeconfig(run));
  store_token(run, api, token);
  if (!flags.is_on("print-join-command")) return run.say(token.text());
  const auto access = kubectl::access_by_kubeconfig(run.shell, token_kubeconfig(run));
  run.say(join_command(std::string(base_name(access.server)), token.text(), access.ca, flags.value("certificate-key"),
                       " "));
}

void list_tokens(KubeadmRun& run) {
  run.allow_operands(0);
  const std::string format = run.flags.value("output", "text");
  if (format != "text" && format != "json" && format != "yaml")
    give_up("kubeloop: only the formats text, json and yaml are simulated");
  const Json secrets = run.session(token_kubeconfig(run))
                           .get(std::string(kSystemSecrets) + "?fieldSelector=type%3Dbootstrap.kubernetes.io%2Ftoken");
  std::vector<Words> rows = {{"TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"}};
  Words documents;
  for (const Json& secret : json_at(secrets, "items")) {
    const Json token = token_in(secret);
    rows.push_back(token_row(token, run.disk.now));
    documents.push_back(format == "json" ? kubectl::json_text(token, 4) + "\n" : api::to_yaml(token));
  }
  if (documents.empty()) return;
  run.shell.print(format == "text" ? aligned_rows(rows)
                                   : fmt::format("{}", fmt::join(documents, format == "yaml" ? "---\n" : "")));
}

void delete_tokens(KubeadmRun& run) {
  if (run.flags.operands.empty()) give_up("missing argument; 'token delete' is missing token of form [a-z0-9]{6}");
  ApiSession api = run.session(token_kubeconfig(run));
  for (const auto& text : run.flags.operands) {
    const std::string id = is_token_part(text, kTokenIdLength) ? text : BootstrapToken(text).id;
    const auto refusal =
        kubectl::refusal_of([&] { api.send("DELETE", fmt::format("{}/bootstrap-token-{}", kSystemSecrets, id)); });
    if (refusal) give_up(fmt::format("failed to delete bootstrap token {:?}: {}", id, refusal->message));
    run.say(fmt::format("bootstrap token {:?} deleted", id));
  }
}

void generate_token(KubeadmRun& run) {
  run.say(random_token(run));
}

}  // namespace kubeloop::kubelet_sim::kubeadm
