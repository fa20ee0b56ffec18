// The formats of SBOMs, and `bom`, which writes and shows them.
#include "features/toolbox/security/sbom.hpp"

#include <fmt/format.h>

#include "kubelet-sim/runtime/image_store.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/os/archive/tar_header.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kSbomComment = "Simulated by kubeloop: these are not the packages of the real image.";

[[noreturn]] void reject_sbom_input(Shell& shell, const std::string& why) {
  shell.process().exit(shell.fail(fmt::format("{}: {}", base_name(shell.process().line.at(0)), why)));
}

std::string text_of_sbom_input(Shell& shell, const std::string& path) {
  const auto stream = path == "-" ? shell.input() : shell.open(path);
  if (!stream) reject_sbom_input(shell, fmt::format("open {}: {}", path, stream.error()));
  return shell.read_all(**stream);
}

Sbom sbom_by_base(Shell& shell, const std::string& name, const std::string& base) {
  const auto release = base == "scratch" ? ImageRelease() : release_of_image(base);
  if (!release || release->is_guessed) {
    reject_sbom_input(shell, fmt::format("the packages of {} are not simulated; kubeloop has lists for common images, "
                                         "such as alpine, debian, nginx and registry.k8s.io/kube-apiserver",
                                         base));
  }
  if (normalized_image(name) != normalized_image(base))
    shell.fail(fmt::format("kubeloop: only the packages of the base image {} are listed", base));
  return {name, *release};
}

std::string package_url(const Sbom& sbom, const ImagePackage& package) {
  const std::string& system = sbom.release.system;
  const std::string type = system == "alpine" ? "apk/alpine" : "deb/" + system;
  return fmt::format("pkg:{}/{}@{}", sbom.release.code_name.empty() && system != "alpine" ? "generic" : type,
                     package.name, package.version);
}

nlohmann::json cyclonedx_document(const Sbom& sbom, const std::string& created) {
  nlohmann::json document = {{"bomFormat", "CycloneDX"}, {"specVersion", "1.6"}, {"version", 1}};
  document["metadata"]["timestamp"] = created;
  document["metadata"]["component"] = {{"type", "container"}, {"name", sbom.name}, {"description", kSbomComment}};
  auto& components = document["components"] = nlohmann::json::array();
  for (const auto& one : sbom.release.packages)
    components.push_back(
        {{"type", "library"}, {"name", one.name}, {"version", one.version}, {"purl", package_url(sbom, one)}});
  return document;
}

nlohmann::json spdx_document(const Sbom& sbom, const std::string& tool, const std::string& created) {
  nlohmann::json document = {{"spdxVersion", "SPDX-2.3"},
                             {"dataLicense", "CC0-1.0"},
                             {"SPDXID", "SPDXRef-DOCUMENT"},
                             {"name", sbom.name},
                             {"comment", kSbomComment}};
  document["documentNamespace"] = fmt::format("https://sbom.example/{:x}", fnv1a(sbom.name + created));
  document["creationInfo"] = {{"created", created}, {"creators", Words{"Tool: " + tool}}};
  auto& packages = document["packages"] = nlohmann::json::array();
  for (const auto& one : sbom.release.packages) {
    nlohmann::json package = {{"SPDXID", fmt::format("SPDXRef-Package-{}", packages.size() + 1)},
                              {"name", one.name},
                              {"versionInfo", one.version},
                              {"downloadLocation", "NONE"}};
    package["externalRefs"][0] = {{"referenceCategory", "PACKAGE-MANAGER"},
                                  {"referenceType", "purl"},
                                  {"referenceLocator", package_url(sbom, one)}};
    packages.push_back(std::move(package));
  }
  return document;
}

std::string spdx_tags(const nlohmann::json& document, const std::string& tool, const std::string& created) {
  using api::text_at;
  std::string text = fmt::format(
      "SPDXVersion: SPDX-2.3\nDataLicense: CC0-1.0\nSPDXID: SPDXRef-DOCUMENT\nDocumentName: {}\nDocumentNamespace: {}\n"
      "Creator: Tool: {}\nCreated: {}\nDocumentComment: <text>{}</text>\n",
      text_at(document, "name"), text_at(document, "documentNamespace"), tool, created, kSbomComment);
  for (const auto& package : document["packages"]) {
    text += fmt::format(
        "\nPackageName: {}\nSPDXID: {}\nPackageVersion: {}\nPackageDownloadLocation: NONE\n"
        "ExternalRef: PACKAGE-MANAGER purl {}\n",
        text_at(package, "name"), text_at(package, "SPDXID"), text_at(package, "versionInfo"),
        text_at(package["externalRefs"][0], "referenceLocator"));
  }
  return text;
}

Sbom sbom_of_tags(std::string_view text) {
  Sbom sbom{.is_simulated = text.contains(kSbomComment)};
  auto& packages = sbom.release.packages;
  for (const auto line : split(text, '\n')) {
    const std::string value(trim(line.substr(line.find(':') + 1)));
    if (line.starts_with("DocumentName:")) sbom.name = value;
    if (line.starts_with("PackageName:")) packages.push_back({value, ""});
    if (line.starts_with("PackageVersion:") && !packages.empty()) packages.back().version = value;
  }
  return sbom;
}

int generate_bom(Machine& machine, Shell& shell, const CommandLine& options) {
  if (options.values('i').size() + options.values("image-archive").size() != 1 || options.operands.size() > 1)
    return shell.fail("bom: give one --image or --image-archive; directories and several images are not simulated");
  Sbom sbom = options.has('i') ? sbom_of_image(machine, shell, options.value('i'))
                               : sbom_of_archive(shell, options.value("image-archive"));
  sbom.name = options.value("name", sbom.name);
  const char* format = options.value("format") == "json" ? "spdx-json" : "spdx";
  shell.fail(kSbomComment);
  return write_result(shell, options, sbom_text(sbom, format, "bom", shell.process().wall())) ? 0 : 1;
}

}  // namespace

Sbom sbom_of_image(Machine& machine, Shell& shell, const std::string& image) {
  if (const std::string error = image_name_error(image); !error.empty()) reject_sbom_input(shell, image + ": " + error);
  api::Container wanted;
  wanted.image = normalized_image(image);
  auto built = machine.runtime.built_image(machine.node.name, wanted.image);
  if (!built) built = machine.runtime.registry().find(wanted.image);
  if (!built && machine.runtime.behaviour(api::Pod(), wanted).pulls.back().error != PullError::kNone)
    reject_sbom_input(shell, image + " is assumed not to exist");
  return sbom_by_base(shell, image, built ? built->base() : image);
}

Sbom sbom_of_archive(Shell& shell, const std::string& path) {
  const std::string archive = text_of_sbom_input(shell, path);
  for (const TarEntry& file : tar_entries(archive).value_or(std::vector<TarEntry>())) {
    const auto layer = tar_entries(file.data);
    if (layer && !layer->empty() && layer->front().header.name == kBaseEntry)
      return sbom_by_base(shell, path, std::string(layer->front().data.substr(0, kMaxPathBytes)));
  }
  reject_sbom_input(shell, path + " is not an uncompressed archive from `docker save` or `podman save`");
}

Sbom read_sbom(Shell& shell, const std::string& path) {
  const std::string text = text_of_sbom_input(shell, path);
  shell.scan(text.size());
  if (text.contains("SPDXVersion:")) return sbom_of_tags(text);
  const auto document = api::parse_json(text);
  const bool is_spdx = document && document->contains("spdxVersion");
  if (!is_spdx && !(document && document->contains("bomFormat")))
    reject_sbom_input(
        shell, path + " is neither SPDX nor CycloneDX in JSON" + (document ? "" : ": " + document.error().message()));
  const auto& subject = is_spdx ? *document : api::member_of(api::member_of(*document, "metadata"), "component");
  Sbom sbom{.name = api::text_at(subject, "name"), .is_simulated = text.contains(kSbomComment)};
  for (const auto& one : api::member_of(*document, is_spdx ? "packages" : "components"))
    sbom.release.packages.push_back(
        {api::text_at(one, "name"), api::text_at(one, is_spdx ? "versionInfo" : "version")});
  return sbom;
}

std::string sbom_text(const Sbom& sbom, std::string_view format, const std::string& tool, WallTime now) {
  const std::string created = node_time_text(now, "%FT%TZ");
  const auto document = format == "cyclonedx" ? cyclonedx_document(sbom, created) : spdx_document(sbom, tool, created);
  if (format == "spdx") return spdx_tags(document, tool, created);
  return document.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

bool write_result(Shell& shell, const CommandLine& options, const std::string& text) {
  if (options.has('o')) return shell.write_file(options.value('o'), text);
  shell.print(text);
  return true;
}

int run_bom(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& words = options.operands;
  if (words == Words{"version"}) return run_bom(machine, shell, {line[0], "--version"});
  if (!words.empty() && words[0] == "generate") return generate_bom(machine, shell, options);
  const bool is_outline = words.size() == 3 && words[0] == "document" && words[1] == "outline";
  const bool is_query =
      words.size() == 4 && words[0] == "document" && words[1] == "query" && words[3].starts_with("name:");
  if (!is_outline && !is_query) {
    return shell.fail(
        "bom: other commands than these are not simulated:\n  bom generate --image IMAGE [-o FILE]\n"
        "  bom document outline FILE\n  bom document query FILE name:TEXT",
        2);
  }
  const Sbom sbom = read_sbom(shell, words[2]);
  if (is_outline) shell.print(fmt::format("SPDX Document {}\n", sbom.name));
  // The lines of a query are values, which scripts count and compare.
  if (sbom.is_simulated) shell.write(is_outline ? 1 : 2, fmt::format("  {}\n", kSbomComment));
  for (const auto& [name, version] : sbom.release.packages) {
    if (is_outline) shell.print(fmt::format("  CONTAINS PACKAGE {}@{}\n", name, version));
    if (is_query && name.contains(trim(words[3].substr(words[3].find(':') + 1), "\"")))
      shell.print(name + (options.value("fields").contains("version") ? " " + version : "") + "\n");
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
