// Finds the sources of COPY by their patterns, and copies them into the files of a build.
#include "features/toolbox/docker/copying.hpp"

#include <fmt/format.h>

#include "libs/base/text.hpp"
#include "libs/os/archive/tar_header.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

// Whether the pattern matches the absolute path, or with `or_parent` a directory above it. "**" matches any
// directories.
bool matches_path(const Engine& engine, const std::string& pattern, const std::string& path, bool or_parent) {
  const std::string whole = absolute_path("/", pattern);
  const auto names = split(path, '/');
  std::set<std::size_t> matched = {0};  // the possible numbers of names
  for (const auto part : split(whole, '/')) {
    std::set<std::size_t> next;
    for (std::size_t at = *matched.begin(); at <= names.size(); ++at) {
      if (part == "**") next.insert(at);
      if (at < names.size() && matched.contains(at) && matches_pattern(part, names[at], &engine.shell.process()))
        next.insert(at + 1);
    }
    engine.shell.scan(path.size());
    if (next.empty()) return false;
    matched = std::move(next);
  }
  return or_parent || matched.contains(names.size());
}

class Copier {
 public:
  Copier(const Engine& engine, const CopyPlan& plan, FileSystem& files) : engine_(engine), plan_(plan), files_(files) {}

  void copy_all() {
    Words paths;
    for (const auto& source : plan_.sources) {
      if (plan_.is_add && (source.contains("://") || source.starts_with("git@")))
        engine_.give_up("ADD from the network is not simulated");
      if (!has_wildcards(source)) {
        paths.push_back(absolute_path("/", source));
        continue;
      }
      for (const auto& [path, listed] : list_files(engine_, *plan_.top, plan_.stage != nullptr)) {
        if (matches_path(engine_, source, path, false) && !is_ignored(path)) paths.push_back(path);
      }
    }
    if (paths.empty()) engine_.give_up("no source files were found");
    if (paths.size() > 1 && !plan_.target.ends_with('/') && !is_target_a_folder())
      engine_.give_up("with more than one source file, the destination must be a directory and end with a /");
    for (const auto& path : paths) copy_source(path);
  }

 private:
  bool is_target_a_folder() const {
    const auto target = files_.find(absolute_path("/", plan_.target));
    return target && target->is_folder();
  }

  bool is_ignored(const std::string& path) const {
    bool is_ignored = false;
    for (const std::string& pattern : plan_.ignored) {
      const bool is_exception = pattern.starts_with('!');
      if (matches_path(engine_, pattern.substr(is_exception ? 1 : 0), path, true)) is_ignored = !is_exception;
    }
    return is_ignored && path != "/";
  }

  // No compiler runs here, so what one would have written is a program without bytes.
  FilePointer assumed_program(const std::string& path) const {
    const Container* stage = plan_.stage;
    if (!stage || (!stage->has_every_program && !stage->image->has_program(path))) return nullptr;
    if (stage->has_every_program)
      engine_.shell.fail("kubeloop: " + path + " is assumed to be a program that the other stage has made");
    return std::make_shared<File>(File::Kind::kProgram, nullptr, engine_.now());
  }

  void copy_source(const std::string& path) {
    FilePointer source = FileSystem(plan_.top).find(path);
    if (!source) source = assumed_program(path);
    FileList below = source ? list_files(engine_, *source, plan_.stage && path == "/") : FileList();
    std::erase_if(below, [&](const auto& entry) { return is_ignored(absolute_path("/", path + entry.first)); });
    if (!source || (is_ignored(path) && below.empty()))
      engine_.give_up(path +
                      (plan_.stage ? ": not found" : ": not found in the build context, or excluded by .dockerignore"));
    const std::string target = absolute_path("/", plan_.target);
    if (source->is_folder()) {
      make_folder(engine_, files_, target, plan_.owner.value_or(Credentials()));
      for (const auto& [inner, listed] : below) place(*listed.file, inner, absolute_path("/", target + inner));
      return;
    }
    const auto entries = tar_entries(source->text());
    if (plan_.is_add && (source->text().starts_with("\x1f\x8b") || (entries && !entries->empty())))
      engine_.give_up("ADD of an archive is not simulated; COPY it, and RUN tar");
    const bool goes_into = plan_.target.ends_with('/') || is_target_a_folder();
    place(*source, path, goes_into ? absolute_path(target, base_name(path)) : target);
  }

  void place(const File& source, const std::string& from, const std::string& path) {
    const Credentials owner =
        plan_.owner.value_or(plan_.stage ? Credentials{source.user, source.group} : Credentials());
    const std::string folder =
        make_folder(engine_, files_, absolute_path(path, source.is_folder() ? "." : ".."), owner);
    const auto file = source.is_folder() ? files_.find(folder) : files_.find(folder)->add(base_name(path), source.kind);
    const bool is_nameless = source.kind == File::Kind::kProgram && source.text().empty();
    check_image_size(engine_, bytes_ += kTarBlock + source.text().size());
    if (!file->set_text(is_nameless ? std::string(base_name(from)) : source.text(), source.modified))
      engine_.give_up(std::string(kNoSpace));
    const auto mode = plan_.mode.empty() ? source.mode : changed_mode(source.mode, plan_.mode, source.is_folder());
    if (!mode) engine_.give_up("invalid --chmod " + plan_.mode);
    file->mode = *mode;
    file->user = owner.user;
    file->group = owner.group;
  }

  const Engine& engine_;
  const CopyPlan& plan_;
  FileSystem& files_;
  std::size_t bytes_ = 0;
};

}  // namespace

void copy_files(const Engine& engine, const CopyPlan& plan, FileSystem& files) {
  Copier(engine, plan, files).copy_all();
}

std::string make_folder(const Engine& engine, FileSystem& files, const std::string& path, const Credentials& owner) {
  std::string made = "/";
  for (const auto name : split(path, '/')) {
    const auto entry = files.look_up(absolute_path(made, name));
    if (!entry || (entry->file && !entry->file->is_folder()))
      engine.give_up(fmt::format("{}: {}", absolute_path(made, name), entry ? kNotFolder : entry.error()));
    made = entry->path;
    if (entry->file) continue;
    const auto folder = files.create(made, File::Kind::kFolder, Credentials(), engine.now());
    if (!folder) engine.give_up(fmt::format("{}: {}", made, folder.error()));
    (*folder)->user = owner.user;
    (*folder)->group = owner.group;
  }
  engine.shell.process().work(kCommandCost + kNameCost * std::exchange(files.unpaid_names, 0));
  return made;
}

}  // namespace kubeloop::kubelet_sim::docker
