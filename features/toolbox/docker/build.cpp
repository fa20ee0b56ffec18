// `build`: carries out the instructions of a Dockerfile. Each that changes files gets a container of its own, and what
// has changed there becomes a layer.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/docker/copying.hpp"
#include "features/toolbox/docker/dockerfile.hpp"
#include "kubelet-sim/runtime/unchecked.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/archive/tar_header.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

constexpr std::size_t kMaxDockerfileBytes = 128 << 10;
constexpr std::size_t kMaxSteps = 300;
constexpr std::size_t kMaxSettingBytes = 256 << 10;  // in all variables and settings, when they are expanded
constexpr std::size_t kMaxBuildOutput = 1 << 20;
constexpr auto kBuildTimeout = 5min;

// The options of busybox's adduser and addgroup in the words of useradd and groupadd.
Words in_words_of_shadow(Shell& shell, Words line) {
  static const std::map<std::string, std::string> kLetters = {
      {"h", "-d"}, {"g", "-c"}, {"G", "-g"}, {"s", "-s"}, {"u", "-u"}};
  const std::string program(base_name(line[0]));
  line[0] = "busybox " + program;
  const CommandLine options(shell, line);
  line = {program};
  for (const auto& [letter, value] : options.options) {
    if (letter == "S" || letter == "H") {
      line.emplace_back(letter == "S" ? "-r" : "-M");
    } else {
      line.insert(line.end(), {program == "addgroup" ? "-g" : kLetters.at(letter), value});
    }
  }
  line.insert(line.end(), options.operands.begin(), options.operands.end());
  return line;
}

// In a pod these programs are only assumed to succeed. A build needs their effect for USER and --chown.
void add_account_programs(Machine& machine, Container& inside) {
  static constexpr std::pair<NodeProgram*, const char*> kPrograms[] = {{run_useradd, "useradd"},
                                                                       {run_useradd, "adduser"},
                                                                       {run_groupadd, "groupadd"},
                                                                       {run_groupadd, "addgroup"},
                                                                       {run_usermod, "usermod"}};
  const bool is_debian = inside.image && inside.image->programs.contains("apt-get");
  for (const auto& [run, name] : kPrograms) {
    for (const std::string folder : {"/bin/", "/usr/bin/"}) {
      auto file = inside.files->find(folder + name);
      if (!file && is_debian) file = inside.files->find("/")->add(folder + name, File::Kind::kProgram);
      if (!file) continue;
      file->run = [&machine, program = run](Shell& shell, const Words& line) {
        const bool is_busybox = shell.has_busybox() && base_name(line[0]).starts_with("add");
        const Words words = is_busybox ? in_words_of_shadow(shell, line) : line;
        const bool joins_group = base_name(line[0]) == "addgroup" && CommandLine(shell, words).operands.size() == 2;
        return joins_group ? run_useradd(machine, shell, {"adduser", line[line.size() - 2], line.back()})
                           : program(machine, shell, words);
      };
    }
  }
}

class Builder {
 public:
  explicit Builder(Engine& engine)
      : engine_(engine), shell_(engine.shell), disk_(engine.machine.runtime.kernel().new_disk()) {
    const Words& given = engine.operands(engine.is_podman ? 0 : 1, 1);
    folder_ = given.empty() ? "." : given[0];
    if (folder_ == "-" || folder_.contains("://")) engine.give_up("only a directory can be the build context here");
    if (!shell_.has_folder(folder_)) engine.give_up("the build context " + folder_ + " is not a directory");
    for (const auto& pair : engine.options.values("build-arg")) {
      const auto value = pair.contains('=') ? pair.substr(pair.find('=') + 1) : shell_.value_of(pair);
      if (value) given_[pair.substr(0, pair.find('='))] = valid_utf8(*value);
    }
    for (const std::string prefix : {"TARGET", "BUILD"})
      globals_.insert({{prefix + "PLATFORM", "linux/amd64"}, {prefix + "OS", "linux"}, {prefix + "ARCH", "amd64"}});
    const std::string ignored = read_first_of(".containerignore", ".dockerignore");
    for (const auto line : split(ignored, '\n')) {
      if (!trim(line).empty() && !line.starts_with('#')) ignored_.emplace_back(trim(line));
    }
  }

  StoredImage build() {
    Dockerfile file = engine_.checked(parse_dockerfile(dockerfile_text()));
    if (file.stages.empty()) engine_.give_up("the Dockerfile has no FROM");
    if (const std::string target = to_lower(engine_.options.value("target")); !target.empty()) {
      const auto last = std::ranges::find(file.stages, target, &Stage::name);
      if (last == file.stages.end()) engine_.give_up("the Dockerfile has no stage " + target);
      file.stages.erase(last + 1, file.stages.end());
    }
    steps_ = file.arguments.size();
    for (const Stage& stage : file.stages) steps_ += 1 + stage.steps.size();
    if (steps_ > kMaxSteps) engine_.give_up(fmt::format("the Dockerfile has more than {} instructions", kMaxSteps));
    stage_.arguments = globals_;
    for (const Instruction& step : file.arguments) carry_out(step);
    globals_ = stage_.arguments;
    for (const Stage& stage : file.stages) build_stage(stage);
    engine_.step.clear();
    for (const auto& pair : engine_.options.values("label")) {
      const std::size_t equals = std::min(pair.find('='), pair.size());
      setting("Labels")[valid_utf8(pair.substr(0, equals))] =
          valid_utf8(pair.substr(std::min(equals + 1, pair.size())));
    }
    return stage_.image;
  }

 private:
  struct BuiltStage {
    std::string name;
    StoredImage image;
    Variables arguments;
    Words shell = {"/bin/sh", "-c"};
    Guess skipped_program;
    bool has_own_command = false;
  };
  struct Kind {
    void (Builder::*run)(const Instruction&);
    std::string_view flags;  // those that are simulated
  };

  std::string read(const std::string& path) const {
    const auto input = path == "-" ? shell_.input() : shell_.open(path);
    if (!input) engine_.give_up(fmt::format("open {}: {}", path, input.error()));
    const std::string text = shell_.read_exactly(**input, kMaxDockerfileBytes + 1);
    if (text.size() > kMaxDockerfileBytes)
      engine_.give_up(fmt::format("{} is larger than {} KiB", path, kMaxDockerfileBytes >> 10));
    return valid_utf8(text);
  }
  // Of the build context; "" if it has neither.
  std::string read_first_of(const char* of_podman, const char* usual) const {
    const bool has_own = engine_.is_podman && shell_.find_file(path_below(folder_, of_podman));
    const std::string path = path_below(folder_, has_own ? of_podman : usual);
    return shell_.find_file(path) ? read(path) : "";
  }
  std::string dockerfile_text() const {
    if (engine_.options.has('f')) return read(engine_.options.value('f'));
    const std::string text = read_first_of("Containerfile", "Dockerfile");
    return text.empty() ? read(path_below(folder_, "Dockerfile")) : text;
  }

  nlohmann::json& setting(const char* key) { return stage_.image.config["config"][key]; }

  // ENV hides ARG.
  Variables variables() const {
    Variables all = stage_.image.layers.empty() ? Variables() : stage_.image.variables();
    all.insert(stage_.arguments.begin(), stage_.arguments.end());
    return all;
  }
  void count_setting(std::size_t bytes) {
    setting_bytes_ += bytes;
    if (setting_bytes_ > kMaxSettingBytes)
      engine_.give_up(fmt::format("the variables and settings have more than {} KiB", kMaxSettingBytes >> 10));
  }
  // With the variables from before the present instruction.
  std::string expanded(std::string_view word) {
    std::string text = engine_.checked(expand_word(word, variables_));
    count_setting(text.size());
    return text;
  }
  Words expanded_words(const Instruction& step) {
    Words words = step.list.value_or(quoted_words(step.text));
    for (auto& word : words) word = expanded(word);
    return words;
  }

  void announce(const Instruction& step, std::string_view flags) {
    engine_.step = fmt::format("line {} of the Dockerfile: ", step.line);
    shell_.print(fmt::format("{} {}/{}{} {}\n", engine_.is_podman ? "STEP" : "Step", ++done_, steps_,
                             engine_.is_podman ? ":" : " :", step.written));
    for (const auto& [flag, value] : step.flags) {
      if (flags != "*" && std::ranges::count(split(flags, ' '), flag) == 0)
        engine_.give_up("the flag --" + flag + " is unknown or not simulated");
    }
    check_time();
  }
  void check_time() const {
    if (shell_.process().now() >= deadline_)
      engine_.give_up(fmt::format("the build has not ended within {} minutes", kBuildTimeout.count()));
  }

  // An earlier stage by its name or number, or else an image.
  BuiltStage source_named(const std::string& name) const {
    for (std::size_t i = stages_.size(); i-- > 0;) {
      if (!name.empty() && (stages_[i].name == to_lower(name) || std::to_string(i) == name)) return stages_[i];
    }
    return {.image = name == "scratch" ? StoredImage::of_base(name) : engine_.pulled_image(name)};
  }

  void build_stage(const Stage& stage) {
    announce(stage.from, "platform");
    variables_ = globals_;
    if (const std::string platform = expanded(stage.from.flag("platform").value_or("linux"));
        platform != "linux" && platform != "linux/amd64")
      engine_.give_up("the platform " + platform + " is not simulated");
    stage_ = source_named(expanded(stage.image));
    stage_.name = stage.name;
    stage_.has_own_command = false;
    for (const Instruction& step : stage.steps) carry_out(step);
    stages_.push_back(stage_);
  }

  void carry_out(const Instruction& step) {
    static const std::map<std::string, Kind> kKinds = {{"add", {&Builder::copy, "chown chmod link"}},
                                                       {"arg", {&Builder::declare_arguments}},
                                                       {"cmd", {&Builder::set_command}},
                                                       {"copy", {&Builder::copy, "from chown chmod link"}},
                                                       {"entrypoint", {&Builder::set_command}},
                                                       {"env", {&Builder::set_pairs}},
                                                       {"expose", {&Builder::expose}},
                                                       {"healthcheck", {&Builder::skip_health_check, "*"}},
                                                       {"label", {&Builder::set_pairs}},
                                                       {"maintainer", {&Builder::set_text}},
                                                       {"run", {&Builder::run}},
                                                       {"shell", {&Builder::set_shell}},
                                                       {"stopsignal", {&Builder::set_text}},
                                                       {"user", {&Builder::set_text}},
                                                       {"volume", {&Builder::add_volumes}},
                                                       {"workdir", {&Builder::set_folder}}};
    const auto kind = kKinds.find(step.name);
    announce(step, kind == kKinds.end() ? "*" : kind->second.flags);
    if (kind == kKinds.end()) engine_.give_up(step.written.substr(0, step.name.size()) + " is not simulated");
    variables_ = variables();
    const std::size_t layers = stage_.image.layers.size();
    (this->*kind->second.run)(step);
    if (layers == 0) return;  // before the first FROM
    std::string written = step.written;
    // As in a real image, the history gives away the arguments that a command has seen.
    for (const auto& [name, value] : step.name == "run" ? stage_.arguments : Variables())
      written.insert(step.name.size(), fmt::format(" {}={}", name, value));
    count_setting(written.size() - step.written.size());
    nlohmann::json made = {{"created", api::format_time(engine_.now())}, {"created_by", written}};
    if (stage_.image.layers.size() == layers) made["empty_layer"] = true;
    stage_.image.config["created"] = made["created"];
    stage_.image.config["history"].push_back(std::move(made));
  }

  void declare_arguments(const Instruction& step) {
    for (const auto& word : quoted_words(step.text)) {
      const std::string name = word.substr(0, word.find('='));
      if (given_.contains(name)) {
        stage_.arguments[name] = given_[name];
      } else if (word.contains('=')) {
        stage_.arguments[name] = expanded(word.substr(name.size() + 1));
      } else if (globals_.contains(name)) {
        stage_.arguments[name] = globals_[name];
      }
    }
  }

  // "NAME=VALUE ..." or "NAME VALUE".
  void set_pairs(const Instruction& step) {
    Words words = quoted_words(step.text);
    if (!words[0].contains('=') && words.size() > 1)
      words = {fmt::format("{}={}", words[0], trim(step.text.substr(words[0].size())))};
    Words environment = stage_.image.words("Env");
    for (const auto& word : words) {
      const std::string name = expanded(word.substr(0, word.find('=')));
      if (!word.contains('=') || name.empty()) engine_.give_up(word + " must have the form NAME=VALUE");
      const std::string value = expanded(word.substr(word.find('=') + 1));
      shell_.scan(environment.size() + kTarBlock);
      if (step.name == "label") {
        setting("Labels")[name] = value;
        continue;
      }
      const auto old = std::ranges::find_if(
          environment, [prefix = name + "="](const auto& pair) { return pair.starts_with(prefix); });
      (old == environment.end() ? environment.emplace_back() : *old) = name + "=" + value;
    }
    setting("Env") = environment;
  }

  void set_text(const Instruction& step) {
    if (step.name == "maintainer") stage_.image.config["author"] = step.text;
    if (step.name == "user") setting("User") = expanded(step.text);
    if (step.name != "stopsignal") return;
    setting("StopSignal") = expanded(step.text);
    shell_.fail("kubeloop: STOPSIGNAL is recorded, but simulated containers are always stopped with SIGTERM");
  }

  void skip_health_check(const Instruction& /*step*/) {
    shell_.fail("kubeloop: HEALTHCHECK is left out of the image; Kubernetes ignores it, and uses a pod's probes");
  }

  void expose(const Instruction& step) {
    for (const auto& word : quoted_words(fmt::format("{}", fmt::join(expanded_words(step), " ")))) {
      const std::string port = to_lower(word.contains('/') ? word : word + "/tcp");
      const auto parts = split(port, '/');
      if (!parse_number<std::uint16_t>(parts[0]) || (parts[1] != "tcp" && parts[1] != "udp" && parts[1] != "sctp"))
        engine_.give_up("the port " + word + " is invalid or not simulated");
      setting("ExposedPorts")[port] = nlohmann::json::object();
    }
  }

  void add_volumes(const Instruction& step) {
    const Words paths = expanded_words(step);
    change_files([&](Container& inside) {
      for (const auto& path : paths) make_folder(engine_, *inside.files, absolute_path("/", path), Credentials());
    });
    for (const auto& path : paths) setting("Volumes")[path] = nlohmann::json::object();
  }

  void set_shell(const Instruction& step) {
    if (!step.list || step.list->empty()) engine_.give_up("SHELL takes a JSON list");
    stage_.shell = *step.list;
  }

  Words command_line_of(const Instruction& step) const {
    if (step.list) return *step.list;
    std::string script = step.text;
    for (const auto& [end, text] : step.here_documents) script += "\n" + text + end;
    if (step.here_documents.size() == 1 && quoted_words(step.text).size() == 1) script = step.here_documents[0].text;
    if (script.starts_with("#!")) engine_.give_up("a here-document that begins with #! is not simulated");
    Words line = stage_.shell;
    line.push_back(std::move(script));
    return line;
  }

  void set_command(const Instruction& step) {
    stage_.has_own_command |= step.name == "cmd";
    if (!stage_.has_own_command) stage_.image.config["config"].erase("Cmd");
    setting(step.name == "cmd" ? "Cmd" : "Entrypoint") = command_line_of(step);
  }

  void set_folder(const Instruction& step) {
    const std::string path = absolute_path(absolute_path("/", stage_.image.text("WorkingDir")), expanded(step.text));
    change_files([&](Container& inside) {
      const auto user = find_image_user(*inside.files, stage_.image.text("User"));
      make_folder(engine_, *inside.files, path, user.value_or(ImageUser()).credentials);
    });
    setting("WorkingDir") = valid_utf8(path);
  }

  void copy(const Instruction& step) {
    if (!step.here_documents.empty()) engine_.give_up("a here-document is simulated only for RUN");
    CopyPlan plan{.sources = expanded_words(step),
                  .mode = expanded(step.flag("chmod").value_or("")),
                  .is_add = step.name == "add"};
    if (plan.sources.size() < 2) engine_.give_up("a source and a destination are needed");
    const std::string target = plan.sources.back();
    plan.sources.pop_back();
    plan.target = absolute_path(absolute_path("/", stage_.image.text("WorkingDir")), target);
    if (target.ends_with('/') || base_name(target) == ".") plan.target += '/';
    const auto from = step.flag("from");
    const auto stage = from ? engine_.new_container(source_named(expanded(*from)).image, "build") : nullptr;
    plan.stage = stage.get();
    plan.top = stage ? stage->files->find("/") : shell_.find_file(folder_);
    if (!plan.top) engine_.give_up("the build context is gone");
    if (!stage) plan.ignored = ignored_;
    change_files([&](Container& inside) {
      if (const std::string owner = expanded(step.flag("chown").value_or("")); !owner.empty()) {
        plan.owner = engine_.checked(find_image_user(*inside.files, owner)).credentials;
        if (parse_number<std::uint32_t>(owner)) plan.owner->group = plan.owner->user;
      }
      copy_files(engine_, plan, *inside.files);
    });
  }

  void run(const Instruction& step) {
    const Words line = command_line_of(step);
    if (line.empty()) engine_.give_up("RUN needs a command");
    change_files([&](Container& inside) {
      engine_.set_user(inside, stage_.image.text("User"), variables_);
      if (const std::string error = exec_error(inside, line[0]); !error.empty()) engine_.give_up(error);
      inside.is_meant_to_end = true;
      inside.skipped_program = stage_.skipped_program;
      const auto first = inside.start(command_body(line));
      first->after_body = excuse_failure;
      follow_log(shell_, inside, 0, deadline_, kMaxBuildOutput - output_bytes_);
      output_bytes_ += inside.log.end();
      if (output_bytes_ > kMaxBuildOutput)
        engine_.give_up(fmt::format("the build has printed more than {} MiB", kMaxBuildOutput >> 20));
      check_time();
      if (first->exit_code() != 0)
        engine_.give_up(fmt::format("the command '{}' returned a non-zero code: {}", fmt::join(line, " "),
                                    first->exit_code().value_or(1)));
      for (const auto& guess : inside.guesses) {
        if (!inside.log.text().contains(guess)) shell_.fail("kubeloop: " + guess);
      }
      stage_.skipped_program = inside.skipped_program;
      inside.has_every_program |= inside.skipped_program != nullptr;
    });
  }

  void change_files(const std::function<void(Container&)>& change) {
    StoredImage& image = stage_.image;
    const auto inside = engine_.new_container(image, "build");
    add_account_programs(engine_.machine, *inside);
    const auto root = inside->files->find("/");
    const FileList before = list_files(engine_, *root, /*is_system=*/true);
    const bool had_every_program = inside->has_every_program;
    change(*inside);
    std::string layer = pack_changes(engine_, before, list_files(engine_, *root, /*is_system=*/true));
    if (inside->has_every_program && !had_every_program) layer += tar_entry_bytes({kAnyProgramEntry}, "");
    if (layer.empty()) return;
    if (image.layers.size() == kMaxImageLayers)
      engine_.give_up(fmt::format("an image has at most {} layers", kMaxImageLayers));
    image.layers.push_back(engine_.new_file(disk_, layer + std::string(2 * kTarBlock, '\0')));
    check_image_size(engine_, image.layer_bytes());
    image.config["rootfs"]["diff_ids"].push_back("sha256:" + crypto::sha256_hex(image.layers.back()->text()));
  }

  Engine& engine_;
  Shell& shell_;
  FilePointer disk_;  // holds the new layers
  Instant deadline_ = shell_.process().now() + kBuildTimeout;
  std::string folder_;  // the build context
  Words ignored_;
  Variables given_;      // with --build-arg
  Variables globals_;    // the arguments before the first FROM
  Variables variables_;  // those that the present instruction sees
  std::vector<BuiltStage> stages_;
  BuiltStage stage_;
  std::size_t steps_ = 0;
  std::size_t done_ = 0;
  std::size_t setting_bytes_ = 0;
  std::size_t output_bytes_ = 0;
};

}  // namespace

int build_image(Engine& engine) {
  Words names = engine.options.values('t');
  for (auto& name : names) name = engine.new_name(name);
  Shell& shell = engine.shell;
  const auto output = shell.process().streams[1];
  if (engine.options.has('q')) shell.process().streams[1] = std::make_shared<Stream>();
  const StoredImage image = Builder(engine).build();
  for (const auto& name : names.empty() ? Words{""} : names) engine.name_image(name, image);
  if (!engine.is_podman) shell.print("Successfully built " + image.id().substr(0, kShortId) + "\n");
  for (const auto& name : names) shell.print("Successfully tagged " + engine.shown_name(name) + "\n");
  shell.process().streams[1] = output;
  if (engine.is_podman || engine.options.has('q')) shell.print((engine.is_podman ? "" : "sha256:") + image.id() + "\n");
  return 0;
}

}  // namespace kubeloop::kubelet_sim::docker
