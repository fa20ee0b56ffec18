// Gives each chart its built-in objects, runs the templates, and sorts their documents.
#include "features/toolbox/helm/rendering.hpp"

#include <algorithm>

#include "features/toolbox/helm/functions.hpp"
#include "features/toolbox/helm/versions.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

// Other kinds follow, by their names.
constexpr std::string_view kInstallOrder =
    "PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget "
    "ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim "
    "CustomResourceDefinition ClusterRole ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList "
    "RoleBinding RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet Deployment "
    "HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration "
    "ValidatingWebhookConfiguration";
constexpr std::string_view kHookEvents =
    "pre-install post-install pre-delete post-delete pre-upgrade post-upgrade pre-rollback post-rollback test "
    "test-success";

struct ChartTemplate {
  std::string path;
  std::string base_path;
  const std::string* text;
  Value context;
};

// With the names of Go's fields: "appVersion" becomes "AppVersion".
Json with_field_names(const Json& object, Json fields) {
  for (const auto& [name, value] : object.items()) {
    const bool is_acronym = name == "url" || name == "apiVersion";
    const std::size_t capitals = std::min<std::size_t>(is_acronym ? 3 : 1, name.size());
    Json& field = fields[with_case(name.substr(0, capitals), true) + name.substr(capitals)] = value;
    if (!value.is_array() || (name != "maintainers" && name != "dependencies")) continue;
    for (Json& item : field) item = item.is_object() ? with_field_names(item, Json::object()) : item;
  }
  return fields;
}

Value chart_object(const Chart& chart, bool is_root) {
  Json fields = {{"IsRoot", is_root}, {"Deprecated", false}, {"Annotations", Json::object()}};
  for (const auto name : split("AppVersion Condition Description Home Icon KubeVersion Tags Type", ' '))
    fields[std::string(name)] = "";
  for (const char* name : {"Dependencies", "Keywords", "Maintainers", "Sources"}) fields[name] = Json::array();
  Map members = Value::from(with_field_names(chart.metadata, std::move(fields))).members();
  members["Annotations"] = Value(members["Annotations"].members()).as_type(kubectl::go_template::kStringMap);
  return members;
}

// The built-in objects of templates, such as .Release, that a chart and its subcharts share.
Map release_objects(const RenderSettings& settings) {
  const auto version = Version::parse(settings.kube_version);
  if (!version) give_up(fmt::format("invalid kube version '{}'", settings.kube_version));
  Value kube = Map{{"Version", settings.kube_version},
                   {"GitVersion", settings.kube_version},
                   {"Major", std::to_string(version->numbers[0])},
                   {"Minor", std::to_string(version->numbers[1])}};
  // Charts recognise Helm 3 and later by how this is printed.
  Value helm = Value(Map{{"Version", kHelmVersion}})
                   .as_type("BuildInfo", fmt::format("{{{} kubeloop clean go1.26 v1.36}}", kHelmVersion));
  Value capabilities = Map{{"KubeVersion", std::move(kube).as_type("KubeVersion", settings.kube_version)},
                           {"APIVersions", Value::from(settings.api_versions).as_type("VersionSet")},
                           {"HelmVersion", helm}};
  const std::string text =
      fmt::format("&{{{} [{}] {}}}", settings.kube_version, fmt::join(settings.api_versions, " "), helm.text());
  return {{"Capabilities", std::move(capabilities).as_type("Capabilities", text)},
          {"Release", Map{{"Name", settings.release_name},
                          {"Namespace", settings.namespace_},
                          {"Service", "Helm"},
                          {"Revision", settings.revision},
                          {"IsUpgrade", settings.is_upgrade},
                          {"IsInstall", !settings.is_upgrade}}}};
}

// Returns the context of the chart's templates. `parent` is the path of the chart above, with "/charts/".
Value collect_templates(const Chart& chart, const std::string& parent, const Value& values, Map objects,
                        std::vector<ChartTemplate>& found) {
  const std::string path = parent + chart.name();
  Map subcharts;
  for (const Chart& subchart : chart.subcharts)
    subcharts[subchart.name()] =
        collect_templates(subchart, path + "/charts/", values.member(subchart.name()), objects, found);
  objects.insert({{"Chart", chart_object(chart, parent.empty())},
                  {"Values", values},
                  {"Subcharts", std::move(subcharts)},
                  {"Files", Value::from(chart.other_files()).as_type("Files")}});
  const Value context = std::move(objects);
  const bool is_library = text_at(chart.metadata, "type") == "library";
  for (const auto& [name, text] : *chart.files) {
    if (name.starts_with("templates/") && (!is_library || base_name(name).starts_with('_')))
      found.push_back({path + "/" + name, path + "/templates", &text, context});
  }
  return context;
}

// The output of each template, by its path.
ChartFiles run_templates(Shell& shell, const Chart& chart, const Json& values, const RenderSettings& settings) {
  std::vector<ChartTemplate> templates;
  collect_templates(chart, "", Value::from(values), release_objects(settings), templates);
  // A parent comes after its subcharts, so that its definitions win.
  std::ranges::sort(templates, std::greater(), [](const auto& one) {
    return std::pair(std::ranges::count(one.path, '/'), std::string_view(one.path));
  });
  ChartEngine engine(shell, settings);
  for (const auto& one : templates) {
    engine.count(one.text->size());
    engine.add(one.path, *one.text);
  }
  ChartFiles outputs;
  std::size_t bytes = 0;
  for (const auto& one : templates) {
    if (base_name(one.path).starts_with('_')) continue;
    one.context.changeable_members()["Template"] = Map{{"Name", one.path}, {"BasePath", one.base_path}};
    std::string output;
    engine.run(one.path, one.context, output);
    bytes += output.size();
    if (bytes > kMaxManifestTextBytes)
      give_up(fmt::format("kubeloop: the chart's manifests have more than {} MiB", kMaxManifestTextBytes >> 20));
    outputs[one.path] = replaced(output, "<no value>", "");
  }
  return outputs;
}

void add_document(Shell& shell, const std::string& source, std::string_view text, Rendered& rendered) {
  static const auto kEvents = split(kHookEvents, ' ');
  if (text.empty()) return;
  shell.take_step();
  const Json object = parse_yaml_value(text, source);
  if (!object.is_object() && !object.is_null())
    give_up(fmt::format("YAML parse error on {}: a document is not a map", source));
  Hook hook = Hook::of(object);
  for (std::string& event : hook.events) {
    if (std::ranges::count(kEvents, event) == 0)
      return void(shell.fail("level=INFO msg=\"skipping unknown hook\" hookTypes=" + event));
    if (event == "test-success") event = "test";
  }
  auto& documents = hook.events.empty() ? rendered.objects : rendered.hooks;
  documents.push_back({source, std::string(text), std::move(hook)});
}

}  // namespace

Rendered render_chart(Shell& shell, const Chart& chart, const Json& values, const RenderSettings& settings) {
  const std::string constraint = text_at(chart.metadata, "kubeVersion");
  if (!settings.is_linting && !constraint.empty() && !satisfies(settings.kube_version, constraint))
    give_up(fmt::format("chart requires kubeVersion: {} which is incompatible with Kubernetes {}", constraint,
                        settings.kube_version));
  Rendered rendered;
  for (const auto& [source, output] : run_templates(shell, chart, values, settings)) {
    if (source.ends_with("NOTES.txt")) {
      if (settings.shows_subchart_notes || source == chart.name() + "/templates/NOTES.txt")
        rendered.notes += (rendered.notes.empty() ? "" : "\n") + output;
      continue;
    }
    for (std::string_view rest = output; !trim(rest).empty();) {
      rest.remove_prefix(rest.find_first_not_of(" \t\r\n"));
      const std::size_t end = rest.starts_with("---") ? 0 : rest.find("\n---");
      add_document(shell, source, end == rest.npos ? rest : trim(rest.substr(0, end)), rendered);
      rest.remove_prefix(end == rest.npos ? rest.size() : rest.find("---", end) + 3);
    }
  }
  static const auto kKinds = split(kInstallOrder, ' ');
  for (auto* documents : {&rendered.objects, &rendered.hooks}) {
    std::ranges::stable_sort(*documents, {}, [](const Document& document) {
      return std::pair(std::ranges::find(kKinds, document.hook.kind), std::string_view(document.hook.kind));
    });
  }
  return rendered;
}

std::vector<Document> crds_of(const Chart& chart, const std::string& prefix) {
  std::vector<Document> crds;
  for (const auto& [path, text] : *chart.files) {
    if (path.starts_with("crds/") && (path.ends_with(".yaml") || path.ends_with(".yml") || path.ends_with(".json")))
      crds.push_back({prefix + chart.name() + "/" + path, text});
  }
  for (const Chart& subchart : chart.subcharts)
    std::ranges::move(crds_of(subchart, prefix + chart.name() + "/charts/"), std::back_inserter(crds));
  return crds;
}

std::string manifest_text(const std::vector<Document>& documents) {
  std::string text;
  for (const Document& document : documents)
    text += fmt::format("---\n# Source: {}\n{}\n", document.source, document.text);
  return text;
}

}  // namespace kubeloop::kubelet_sim::helm
