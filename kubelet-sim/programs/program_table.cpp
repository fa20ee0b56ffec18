// Reads the rows of programs.inc, and finds a program's function and options.
#include "kubelet-sim/programs/program_table.hpp"

#include <unordered_map>

#include "kubelet-sim/programs/servers/nginx_tls.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/base/missing_feature.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are the names that these lines declare
#define PROGRAM(names, command, options) Command command;
#define IMAGE_PROGRAM(names, command) Command command;
// NOLINTEND(bugprone-macro-parentheses)
#include "kubelet-sim/programs/programs.inc"
#undef PROGRAM
#undef IMAGE_PROGRAM

// The word for "no function" must compile as a function, but no row keeps it.
int none(Shell& shell, const Words& /*line*/) {
  return not_simulated(shell);
}

// Applications have programs of that name too, such as Calico's /opt/cni/bin/install.
int play_any_install(Shell& shell, const Words& line) {
  const bool is_usual = line[0] == "install" || line[0] == "/usr/bin/install" || line[0] == "/bin/install";
  return is_usual ? play_install_files(shell, line) : play_program(shell, line);
}

int refuse_without_toolbox(Shell& shell, const Words& line) {
  const std::string text = "kubeloop: " + missing_feature(std::string(base_name(line[0])), "toolbox").error().message();
  shell.process().session->note_gap(text);
  return as_fact(shell, shell.fail(text));
}

namespace {

constexpr const char* own_syntax = nullptr;
#define PROGRAM(names, command, options) {names, std::string_view(#command) == "none" ? nullptr : (command), options},
#define IMAGE_PROGRAM(names_, command) {.names = (names_), .image_program = (command)},
constexpr ProgramRow kProgramRows[] = {
#include "kubelet-sim/programs/programs.inc"
};
#undef PROGRAM
#undef IMAGE_PROGRAM

using ProgramsByName = std::unordered_map<std::string_view, ProgramRow>;

void merge_program_row(ProgramsByName& programs, const ProgramRow& row) {
  for (const auto name : split(row.names, ' ')) {
    ProgramRow& known = programs[name];
    if (row.command) known.command = row.command;
    if (row.options) known.options = row.options;
    if (row.image_program) known.image_program = row.image_program;
  }
}

ProgramsByName& programs_by_name() {
  static ProgramsByName programs = [] {
    ProgramsByName all;
    for (const ProgramRow& row : kProgramRows) merge_program_row(all, row);
    return all;
  }();
  return programs;
}

// An empty row for an unknown name.
const ProgramRow& row_of_program(std::string_view name) {
  static constexpr ProgramRow kUnknown;
  const ProgramsByName& programs = programs_by_name();
  const auto found = programs.find(name);
  return found == programs.end() ? kUnknown : found->second;
}

CommandFunction find_command(std::string_view name) {
  if (const CommandFunction command = row_of_program(name).command) return command;
  return name.ends_with("entrypoint.sh") ? play_wrapper : nullptr;
}

Words next_words_of_program(Shell& shell, const Words& words) {
  const auto next_words = toolbox_programs().next_words;
  return next_words ? next_words(shell, words) : Words();
}

TlsPointer tls_of_server(Process& server, std::int64_t port) {
  if (server.line.empty() || port == 0) return nullptr;
  if (server.line[0].starts_with("nginx: master")) return tls_of_nginx(server, port);
  const auto find_tls = toolbox_programs().find_tls;
  return find_tls ? find_tls(server, port) : nullptr;
}

}  // namespace

const Programs kAllPrograms{.find_command = find_command,
                            .find_options = [](std::string_view name) { return row_of_program(name).options; },
                            .play_other = play_program,
                            .play_unknown_script = [](Shell& shell) { return run_unknown_server(shell); },
                            .next_words = next_words_of_program,
                            .find_tls = tls_of_server};

CommandFunction find_image_program(std::string_view name) {
  return row_of_program(name).image_program;
}

void add_program_row(const ProgramRow& row) {
  merge_program_row(programs_by_name(), row);
}

ToolboxPrograms& toolbox_programs() {
  static ToolboxPrograms programs;
  return programs;
}

}  // namespace kubeloop::kubelet_sim
