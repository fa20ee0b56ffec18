// kubectl explain: finds the kind and the field that are meant, and fetches the server's OpenAPI v3 document.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/schema_text.hpp"
#include "features/toolbox/kubectl/verbs.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/counted_bytes.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// Takes "pods", or "deployments.apps" with its group, from the beginning of `subject`.
Kind take_explained_kind(Invocation& run, std::string_view& subject) {
  const std::string word(subject.substr(0, subject.find('.')));
  const auto named = run.kinds_named(word);
  if (named.size() > 1) give_up(fmt::format("the server doesn't have a resource type \"{}\"", word));
  for (const auto& kind : run.all_kinds()) {
    const std::string name = kind.with_group(kind.plural);
    if (kind.group.empty() || !kind.is_preferred || run.flags.has("api-version")) continue;
    if (subject != name && !subject.starts_with(name + ".")) continue;
    subject.remove_prefix(name.size());
    return kind;
  }
  subject.remove_prefix(word.size());
  return named.at(0);
}

Kind in_api_version(Kind kind, const std::string& version) {
  if (std::ranges::count(version, '/') > 1) give_up("unexpected GroupVersion string: " + version);
  const auto slash = version.find('/');
  kind.group = slash == version.npos ? "" : version.substr(0, slash);
  kind.version = version.substr(slash + 1);
  return kind;
}

}  // namespace

void explain_kind(Invocation& run, const Words& words) {
  if (words.empty()) {
    give_up(
        "You must specify the type of resource to explain. Use \"kubectl api-resources\" for a complete list of "
        "supported resources.");
  }
  if (words.size() > 1) give_up("We accept only this format: explain RESOURCE");
  if (run.flags.value("output", "plaintext") != "plaintext")
    give_up("kubeloop: of the output formats of explain, only plaintext is simulated");
  std::string_view subject = words[0];
  Kind kind = take_explained_kind(run, subject);
  if (const auto version = run.flags.value("api-version"); !version.empty()) kind = in_api_version(kind, version);
  Words path;
  for (const auto name : split(trim(subject, "."), '.')) {
    if (name.contains('[')) give_up("invalid jsonpath syntax, all nodes must be field nodes");
    if (!name.empty()) path.emplace_back(name);
  }
  const Json document =
      run.api.find(fmt::format("/openapi/v3/{}/{}", kind.group.empty() ? "api" : "apis", kind.api_version()));
  if (document.is_null())
    give_up(fmt::format("couldn't find resource for \"{}/{}, Resource={}\"", kind.group, kind.version, kind.plural));
  const Json& schema = schema_of_kind(document, kind);
  if (!kind.group.empty()) run.shell.print(fmt::format("GROUP:      {}\n", kind.group));
  run.shell.print(fmt::format("KIND:       {}\nVERSION:    {}\n\n", kind.name, kind.version));
  const std::string text = explained_schema(document, schema, path, run.flags.is_on("recursive"));
  run.shell.scan(text.size() * kBytesOfWord);
  run.shell.print(text);
}

}  // namespace kubeloop::kubelet_sim::kubectl
