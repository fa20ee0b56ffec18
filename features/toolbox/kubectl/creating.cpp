// The kinds that kubectl create makes from flags. A dry run on the client needs no server.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/names.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

std::map<std::string, std::string> data_from_flags(Invocation& run) {
  if (run.flags.has("from-env-file") && (run.flags.has("from-file") || run.flags.has("from-literal")))
    give_up("from-env-file cannot be combined with from-file or from-literal");
  std::map<std::string, std::string> data;
  const auto add = [&](std::string_view key, std::string_view value) {
    run.shell.use_memory(2 * value.size() + sizeof(Json));
    if (const auto problems = api::check_config_key(key); !problems.empty())
      give_up(fmt::format("\"{}\" is not a valid key name: {}", key, fmt::join(problems, ",")));
    if (!data.emplace(key, value).second)
      give_up(fmt::format("cannot add key \"{}\", another key by that name already exists", key));
  };
  const auto add_pair = [&](std::string_view pair) {
    const auto equals = pair.find('=');
    if (equals == 0 || equals == pair.npos) give_up(fmt::format("invalid literal source {}, expected key=value", pair));
    add(pair.substr(0, equals), pair.substr(equals + 1));
  };
  for (const auto& pair : run.flags.all("from-literal")) add_pair(pair);
  for (const auto& source : list_in_flag(run.flags, "from-file")) {
    const auto equals = source.find('=');
    const std::string path = source.substr(equals + 1);
    const auto file = run.shell.find_file(path);
    if (!run.shell.has_file(path) && !path.starts_with("/dev/"))
      give_up(fmt::format("error reading {}: no such file or directory", path));
    if (!file || !file->is_folder()) {
      add(equals == source.npos ? std::string(base_name(path)) : source.substr(0, equals), read_file(run.shell, path));
      continue;
    }
    if (equals != source.npos) give_up("cannot give a key name for a directory path");
    for (const auto& name : run.shell.names_in(path)) {
      const auto entry = run.shell.find_file(path_below(path, name), false);
      if (entry && entry->kind == File::Kind::kRegular) add(name, read_file(run.shell, path_below(path, name)));
    }
  }
  for (const auto& path : list_in_flag(run.flags, "from-env-file")) {
    const std::string text = read_file(run.shell, path);
    run.shell.use_memory(static_cast<std::size_t>(std::ranges::count(text, '\n')) * sizeof(std::string_view));
    for (auto line : split(text, '\n')) {
      line.remove_prefix(std::min(line.find_first_not_of(" \t\r"), line.size()));
      if (line.ends_with('\r')) line.remove_suffix(1);
      if (line.empty() || line[0] == '#') continue;
      line.contains('=') ? add_pair(line) : add(line, run.shell.variable(line));
    }
  }
  return data;
}

void append_content_hash(const Invocation& run, Target& target) {
  if (!run.flags.is_on("append-hash")) return;
  Json content{
      {"kind", target.kind.name}, {"name", target.name}, {"data", target.manifest.value("data", Json::object())}};
  if (target.kind.name == "Secret") content["type"] = text_at(target.manifest, "type");
  if (target.manifest.contains("binaryData")) content["binaryData"] = target.manifest["binaryData"];
  target.name += "-" + content_hash(content);
  target.manifest["metadata"]["name"] = target.name;
}

void create_secret(Invocation& run, const Words& words, const std::string& type,
                   const std::map<std::string, std::string>& data) {
  Target secret = new_object(run, words, "", "Secret");
  if (!type.empty()) secret.manifest["type"] = type;
  for (const auto& [key, value] : data) secret.manifest["data"][key] = crypto::base64_encode(value);
  append_content_hash(run, secret);
  create_from_flags(run, secret, "secret");
}

void copy_job_template(Invocation& run, Json& job) {
  const Target source = run.fetch(run.targets({run.flags.value("from")}).at(0)).at(0);
  if (source.kind.name != "CronJob") give_up("unknown object type " + source.kind.name);
  const Json& pattern = json_at(source.manifest, "spec.jobTemplate");
  for (const char* part : {"labels", "annotations"}) {
    if (json_at(pattern, "metadata").contains(part)) job["metadata"][part] = pattern["metadata"][part];
  }
  job["metadata"]["annotations"]["cronjob.kubernetes.io/instantiate"] = "manual";
  const Json owner{{"apiVersion", "batch/v1"},
                   {"kind", "CronJob"},
                   {"name", source.name},
                   {"uid", text_at(source.manifest, "metadata.uid")},
                   {"controller", true}};
  job["metadata"]["ownerReferences"] = Json::array({owner});
  job["spec"] = json_at(pattern, "spec");
}

}  // namespace

std::string content_hash(const Json& content) {
  constexpr std::size_t kHashLength = 10;
  std::string hash = crypto::sha256_hex(api::html_escaped_json(json_text(content))).substr(0, kHashLength);
  for (char& digit : hash) {
    if (const auto at = std::string_view("013ae").find(digit); at != std::string_view::npos) digit = "ghkmt"[at];
  }
  return hash;
}

void create_config_map(Invocation& run, const Words& words) {
  Target map = new_object(run, words, "", "ConfigMap");
  for (const auto& [key, value] : data_from_flags(run)) {
    const bool is_text = Json::parse(json_text(value)) == value;  // printing replaces what is not UTF-8
    map.manifest[is_text ? "data" : "binaryData"][key] = is_text ? value : crypto::base64_encode(value);
  }
  append_content_hash(run, map);
  create_from_flags(run, map, "configmap:");
}

void create_generic_secret(Invocation& run, const Words& words) {
  create_secret(run, words, run.flags.value("type"), data_from_flags(run));
}

void create_tls_secret(Invocation& run, const Words& words) {
  std::map<std::string, std::string> data;
  for (const auto& [flag, key] : {std::pair("cert", "tls.crt"), std::pair("key", "tls.key")}) {
    data[key] = read_file(run.shell, run.flags.required(flag));
    if (!data[key].contains("-----BEGIN "))
      give_up(fmt::format("tls: failed to find any PEM data in {} input", flag[0] == 'c' ? "certificate" : "key"));
  }
  create_secret(run, words, "kubernetes.io/tls", data);
}

void create_registry_secret(Invocation& run, const Words& words) {
  if (run.flags.has("from-file")) {
    auto data = data_from_flags(run);
    if (data.size() == 1 && !run.flags.value("from-file").contains('='))
      data = {{".dockerconfigjson", data.begin()->second}};
    return create_secret(run, words, "kubernetes.io/dockerconfigjson", data);
  }
  const std::string user = run.flags.value("docker-username"), password = run.flags.value("docker-password");
  if (user.empty() || password.empty())
    give_up(
        "either --from-file or the combination of --docker-username, --docker-password and --docker-server is "
        "required");
  const std::string mail =
      run.flags.has("docker-email") ? ",\"email\":" + json_text(run.flags.value("docker-email")) : "";
  const auto config =
      fmt::format(R"({{"auths":{{{}:{{"username":{},"password":{}{},"auth":"{}"}}}}}})",
                  json_text(run.flags.value("docker-server", "https://index.docker.io/v1/")), json_text(user),
                  json_text(password), mail, crypto::base64_encode(user + ":" + password));
  create_secret(run, words, "kubernetes.io/dockerconfigjson", {{".dockerconfigjson", config}});
}

void create_namespace(Invocation& run, const Words& words) {
  create_object(run, new_object(run, words, "", "Namespace"), "kubectl-create");
}

void create_account(Invocation& run, const Words& words) {
  create_from_flags(run, new_object(run, words, "", "ServiceAccount"), "serviceaccount:");
}

void create_job(Invocation& run, const Words& words) {
  Target job = new_object(run, words, "batch", "Job");
  if (run.flags.has("from") == run.flags.has("image")) give_up("either --image or --from must be specified");
  if (run.flags.has("from")) {
    if (!run.flags.command.empty()) give_up("cannot specify --from and command");
    copy_job_template(run, job.manifest);
  } else {
    Json& pod = job.manifest["spec"]["template"];
    pod["spec"]["containers"].push_back(new_container(run, job.name, run.flags.value("image")));
    pod["spec"]["restartPolicy"] = "Never";
  }
  create_from_flags(run, job, "job:");
}

void create_deployment(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "apps", "Deployment");
  run.flags.required("image");
  const Words images = list_in_flag(run.flags, "image");
  if (images.size() > 1 && !run.flags.command.empty()) give_up("cannot specify multiple --image options and command");
  const Json labels{{"app", made.name}};
  made.manifest["metadata"]["labels"] = labels;
  Json& spec = made.manifest["spec"];
  spec = {{"replicas", run.flags.number("replicas", 1)}, {"selector", {{"matchLabels", labels}}}};
  spec["template"]["metadata"]["labels"] = labels;
  Json& containers = spec["template"]["spec"]["containers"];
  for (const auto& image : images) {
    std::string name(base_name(image));
    name = name.substr(0, name.find_first_of(":@"));
    if (name.find_first_of("_.") != name.npos) name += "-" + random_name_suffix(run.shell);
    std::ranges::replace_if(name, [](char c) { return c == '_' || c == '.'; }, '-');
    containers.push_back(new_container(run, name, image));
  }
  if (run.flags.number("port", -1) >= 0) containers[0]["ports"][0]["containerPort"] = run.flags.number("port", 0);
  create_from_flags(run, made, "deployment:");
}

}  // namespace kubeloop::kubelet_sim::kubectl
